//! One cause for several of Ceph's health codes, from the numbers in them. It quotes the codes, so they are not reported again.

use std::collections::BTreeSet;

use super::Found;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::checks::ceph::{health_code, pool_unplaceable};
use crate::facts::Facts;
use crate::objects::ceph::Health;
use crate::say;
use crate::shell::Command;
use crate::state::State;

pub(super) fn find(facts: &Facts<'_>, findings: &[Found]) -> Option<Found> {
    let (cluster, health) = (ObjectRef::cluster(facts.cluster().ok()?), facts.ceph_health().ok()?);
    // With the tree, the checks name the host and the pools.
    if facts.osd_tree().is_ok() || findings.iter().any(|(check, _)| **check == pool_unplaceable::CHECK) {
        return None;
    }
    let host = one_host(cluster.clone(), health).map(|it| (&health_code::CHECK, it));
    host.or_else(|| one_osd(cluster, health).map(|it| (&pool_unplaceable::CHECK, it)))
}

fn numbers(health: &Health, code: &str) -> Vec<u32> {
    let words = health.raised(code).into_iter().flat_map(|it| it.summary.message.split([' ', '(', '/']));
    words.filter_map(|it| it.parse().ok()).collect()
}

fn quote(health: &Health, code: &str) -> Option<Evidence> {
    let check = health.raised(code)?;
    Some(Evidence::ceph("health detail", format!("[{}] {code}: {}", check.severity, check.summary.message)))
}

/// `1 host (2 osds) down` beside `2 osds down`, and perhaps `1/3 mons down`.
fn one_host(cluster: ObjectRef, health: &Health) -> Option<Finding> {
    let [1, osds] = numbers(health, "OSD_HOST_DOWN")[..] else { return None };
    (numbers(health, "OSD_DOWN") == [osds]).then_some(())?;
    let has_mon = numbers(health, "MON_DOWN").first() == Some(&1);
    let summary = match has_mon {
        true => {
            say!("all OSDs of one host and a monitor are down, probably because that host or its network has failed")
        }
        false => say!("all OSDs of one host are down"),
    };
    let remedy = Remedy::proved(say!("check the power and the network of that host, then the logs of its OSDs"))
        .step(Command::reads("ceph osd tree down").on("a host or pod with Ceph's CLI").note("it names the host"));
    let codes = ["OSD_HOST_DOWN"].into_iter().chain(has_mon.then_some("MON_DOWN")).chain(["OSD_DOWN", "OSD_ROOT_DOWN"]);
    let finding = Finding::warning(cluster, summary, remedy).detail("OSD_HOST_DOWN").denies(State::OsdHeard);
    let finding = finding.evidence(codes.filter_map(|it| quote(health, it)));
    Some(if has_mon { finding.inferred() } else { finding.symptom() })
}

/// Every undersized PG has the same single OSD, and none is down.
fn one_osd(cluster: ObjectRef, health: &Health) -> Option<Finding> {
    /// Fewer can be on one OSD by chance.
    const PGS: usize = 5;
    let undersized: Vec<&str> =
        health.raised("PG_DEGRADED")?.details().filter(|it| it.contains("undersized")).collect();
    let acting: BTreeSet<&str> =
        undersized.iter().filter_map(|it| it.split_once("acting [")?.1.strip_suffix(']')).collect();
    let osd: u32 = acting.first().filter(|_| acting.len() == 1 && undersized.len() >= PGS)?.parse().ok()?;
    (!health.checks.contains_key("OSD_DOWN")).then_some(())?;
    let summary =
        say!("every listed PG is only on osd.{}, probably because its pool has more replicas than there are OSDs", osd);
    let remedy =
        Remedy::proved(say!("add OSDs on other hosts. On a test cluster, lower replicated.size of the pool instead"));
    let severity = if health.raised("PG_AVAILABILITY").is_some() { Severity::Critical } else { Severity::Warning };
    let codes = ["PG_AVAILABILITY", "PG_DEGRADED"].into_iter().filter_map(|it| quote(health, it));
    Some(
        Finding::new(severity, cluster, summary, remedy)
            .inferred()
            .evidence([Evidence::ceph("health detail", undersized[0])])
            .evidence(codes),
    )
}
