use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::ceph::health::unless_muted;
use crate::cluster::mon::{Mon, deployment, mons, own, places};
use crate::cure::ceph_commands::set_option;
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, Settled, both, known};
use crate::findings::changed_options;
use crate::objects::ceph::HealthCheck;
use crate::route::mon::exits::failed_with;
use crate::say;
use crate::shell::{Command, Effect};

check! {
    /// # What it finds
    /// A mon's disk is full or low on space, or its store is too big.
    ///
    /// # What it looks at
    /// The disk that holds a monitor's store: Ceph's `MON_DISK_LOW` (at most 30% free), `MON_DISK_CRIT` (at most 5%)
    /// and `MON_DISK_BIG` (a store of more than 15 GiB), by monitor; and monitors that exited because there was no
    /// space left.
    ///
    /// If Ceph warns although more than 30% is free, it looks for who changed `mon_data_avail_warn`.
    ///
    /// # Why it matters
    /// A monitor shuts itself down at 5%, and does not start again below that. Monitors on the same kind of disk fill
    /// up at the same time: when the second of three does, quorum is lost. The store grows while placement groups are
    /// not clean, as every map since then is kept.
    ///
    /// # Confirm by hand
    /// `ceph health detail`, and `kubectl -n <ns> exec deploy/rook-ceph-mon-<id> -c mon -- df -h /var/lib/ceph/mon`.
    ///
    /// # Fix
    /// Free up space on the filesystem of `dataDirHostPath` (unused images, old logs and crash dumps), or expand the
    /// monitor's volume; never delete anything in its `store.db`. For a large store: get the placement groups clean,
    /// then compact the monitors one at a time.
    ///
    /// # References
    /// Ceph: "Health checks", MON_DISK_LOW, MON_DISK_CRIT, MON_DISK_BIG; options mon_data_avail_crit, mon_data_size_warn.
    "MON009" "mon-disk-low" Mon,
    needs: [Discovery, CephClusters, CephHealth, MonPods, Objects, Logs],
    breaks: MonStore,
}

const CODES: &[(&str, Severity)] =
    &[("MON_DISK_CRIT", Severity::Critical), (LOW, Severity::Warning), (BIG, Severity::Warning)];
const LOW: &str = "MON_DISK_LOW";
const BIG: &str = "MON_DISK_BIG";

/// Last log lines of a monitor whose disk is full.
const FULL: &[&str] = &["levels of available", "No space left on device"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = own(facts)?;
    let (ended, health) = both(failed_with(facts, FULL), facts.ceph_health().settled())?;
    let mons = mons(facts)?;
    let ends = ended.seen.into_iter().map(|(failed, words)| {
        let summary = say!("mon.{} is not running: its disk is full on node {}", failed.mon.id, failed.mon.pod.node);
        runs_full(cluster, failed.mon.id, Some(&failed.mon), Severity::Critical, summary)
            .evidence([words, Evidence::pod_row(failed.mon.pod, &cluster.ns)])
    });
    let mut findings: Vec<Finding> = ends.collect();
    let mut gaps = ended.blind;
    let health = known(health, &mut gaps);
    let raised = CODES.iter().filter_map(|(code, severity)| Some((*code, *severity, health?.checks.get(*code)?)));
    for finding in raised.flat_map(|(code, severity, check)| reported(cluster, &mons, code, severity, check)) {
        findings.push(by_threshold(facts, finding)?);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// One finding for each monitor that the code names.
fn reported(cluster: &Cluster, mons: &[Mon<'_>], code: &str, severity: Severity, check: &HealthCheck) -> Vec<Finding> {
    let severity = unless_muted(check, severity);
    let named: Vec<(&str, &str)> = check.details().filter_map(|detail| Some((id(detail)?, detail))).collect();
    if named.is_empty() {
        let summary = say!("{}: {}", code, check.summary.message);
        let remedy =
            Remedy::advice(say!("free up space on the monitors' filesystems. Delete nothing in a monitor's store.db"));
        return vec![Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy).detail(code)];
    }
    let finding = |(id, detail): (&str, &str)| {
        let mon = mons.iter().find(|mon| mon.id == id);
        let quoted = Evidence::ceph("health detail", format!("{code}: {detail}"));
        if code == BIG {
            let summary = say!("a monitor's store is large: {}", detail);
            let remedy = Remedy::proved(say!(
                "get the placement groups clean (until then every map is kept), then compact the stores one at a time"
            ))
            .step(
                ceph_call(Effect::Changes, cluster, &format!("tell mon.{id} compact"))
                    .when("when all placement groups are clean"),
            );
            let finding = Finding::new(severity, deployment(&cluster.ns, id), summary, remedy);
            return finding.detail(code).at(places(id, mon.and_then(|mon| mon.node))).evidence([quoted]);
        }
        let summary = say!("the disk holding a monitor's store is filling up: {}", detail).with_headline(say!(
            "the data disk of mon.{} is filling up (Ceph: {})",
            id,
            detail
        ));
        runs_full(cluster, id, mon, severity, summary).detail(code).evidence([quoted])
    };
    named.into_iter().map(finding).collect()
}

/// Where more is free than Ceph wants by default, it is the threshold that someone has changed.
fn by_threshold(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    const DEFAULT: u32 = 30;
    let free =
        |evidence: &Evidence| evidence.excerpt.split_once(" has ")?.1.strip_suffix("% avail")?.parse::<u32>().ok();
    match finding.evidence.iter().find_map(free) {
        Some(free) if free > DEFAULT && finding.detail.as_deref() == Some(LOW) => changed_options::blamed(
            facts,
            LOW,
            say!("Ceph warns about a monitor disk that has enough space"),
            None,
            finding,
        ),
        _ => Ok(finding),
    }
}

/// The monitor in `mon.b has 21% avail`.
fn id(detail: &str) -> Option<&str> {
    detail.strip_prefix("mon.")?.split_whitespace().next()
}

fn runs_full(cluster: &Cluster, id: &str, mon: Option<&Mon<'_>>, severity: Severity, summary: Text) -> Finding {
    let ns = &cluster.ns;
    let place = match mon.and_then(|mon| mon.node) {
        Some(node) => say!("dataDirHostPath on node {}", node),
        None => say!("dataDirHostPath"),
    };
    let remedy = Remedy::proved(say!(
        "free up space on the filesystem of {} (unused images, old logs, crash dumps, but not the monitor's store.db), or expand the volume of mon.{}. If there is enough space, lower mon_data_avail_warn (30 %); a monitor shuts down at 5 % free",
        place,
        id
    ));
    let node = mon.and_then(|mon| mon.node).unwrap_or("its node");
    let grow = json!({"spec": {"resources": {"requests": {"storage": "<size>"}}}});
    let grow = Mutation::patch(Object::new("pvc", ns, &format!("rook-ceph-mon-{id}")), grow);
    let lower = set_option(cluster, "mon", "mon_data_avail_warn", 15).when("if there is room enough");
    let remedy = remedy
        .step(Command::changes("crictl rmi --prune").on(node).when("if the node can pull its images again"))
        .step(Command::from(grow).when("if the monitor has a PVC"))
        .steps((severity < Severity::Critical).then_some(lower));
    let remedy = remedy.step(if mon.is_some_and(Mon::runs) {
        Command::reads(format!(
            "kubectl -n {ns} exec deploy/rook-ceph-mon-{id} -c mon -- df -h /var/lib/ceph/mon/ceph-{id}"
        ))
    } else {
        Command::reads("df -h").on(node)
    });
    Finding::new(severity, deployment(ns, id), summary, remedy).at(places(id, mon.and_then(|mon| mon.node)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn details_name_a_monitor() {
        for (detail, named) in [
            ("mon.b has 21% avail", Some("b")),
            ("mon.a is 15 MiB >= mon_data_size_warn (1 MiB)", Some("a")),
            ("mons are low", None),
        ] {
            assert_eq!(id(detail), named);
        }
    }
}
