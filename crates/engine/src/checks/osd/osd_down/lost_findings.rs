//! Findings and remedies for unhealthy OSDs.

use std::collections::BTreeSet;

use super::lost::{Lost, Sight};
use crate::action::Mutation;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::checks::osd::{meanwhile, restart_osds};
use crate::cluster::names::list;
use crate::cluster::osd::osds::names;
use crate::facts::{Cluster, Facts, Gap};
use crate::findings::scaled::ScaledToZero;
use crate::lang::{Told, listed};
use crate::objects::kube::Deployment;
use crate::say;
use crate::shell::Command;

/// Someone works on the node: its OSDs come back when it may take pods again.
pub(crate) fn while_cordoned(finding: Finding, host: &str) -> Finding {
    let remedy =
        Remedy::guided(say!("when the work on {} is done, uncordon it; the OSDs then come back on their own", host))
            .step(Mutation::uncordon(host).into());
    let line = Evidence::field(&ObjectRef::node(host), "spec.unschedulable", "true");
    Finding { remedy, ..finding }.evidence([line])
}

/// The pods of a node that is not Ready keep their last status, so `Running` says nothing there.
pub(crate) fn on_lost_node(finding: Finding, osds: &[&Lost<'_>], host: &str) -> Finding {
    let names = names(osds.iter().map(|osd| osd.id));
    Finding { summary: say!("{} down on {}", names, host).with_headline(are_down(osds, &host)).into(), ..finding }
}

fn are_down(osds: &[&Lost<'_>], host: &impl Told) -> Text {
    let names = listed(osds.iter().map(|osd| format!("osd.{}", osd.id)));
    match osds.len() {
        1 => say!("{} on {} is down", names, *host),
        2 | 3 => say!("{} on {} are down", names, *host),
        count => say!("{} OSDs on {} are down", count, *host),
    }
}

pub(crate) fn summary(sight: &Sight<'_>, osds: &[&Lost<'_>], host: &str) -> Text {
    let host = if host.is_empty() { say!("an unknown host") } else { say!("{}", host) };
    let names = names(osds.iter().map(|osd| osd.id));
    let states: BTreeSet<&str> = osds.iter().flat_map(|osd| osd.states()).collect();
    let states = list(states);
    let down = osds.iter().any(|osd| osd.ceph.is_some());
    if osds.iter().all(|osd| osd.is_starting) {
        say!("{} starting on {} (pod {})", names, host, states)
    } else if osds.iter().any(|osd| osd.is_unheard()) {
        say!("Ceph has marked {} down, although the pod on {} is running", names, host)
    } else if down && states.is_empty() {
        say!("{} down on {}", names, host).with_headline(are_down(osds, &host))
    } else if down {
        say!("{} down on {} (pod {})", names, host, states).with_headline(say!(
            "{} (pod {})",
            are_down(osds, &host),
            states
        ))
    } else if sight.status.is_some() {
        say!("{} up in Ceph, but not Ready on {} (pod {})", names, host, states)
    } else {
        say!("{} not Ready on {} (pod {})", names, host, states)
    }
}

pub(crate) fn evidence(cluster: &Cluster, sight: &Sight<'_>, osd: &Lost<'_>) -> Vec<Evidence> {
    let ceph = osd.ceph.map(|node| {
        let within = if node.reweight > 0.0 { "in" } else { "out" };
        let buckets = ["host", "rack", "zone", "datacenter"].into_iter().filter_map(|kind| {
            let name = sight.tree?.bucket_of(osd.id, kind)?;
            Some(format!(", {kind} {name}"))
        });
        Evidence::ceph("osd tree", format!("osd.{} {}, {within}{}", osd.id, node.status, buckets.collect::<String>()))
    });
    let rows = osd.pods.iter().flat_map(|pods| pods.rows.iter());
    ceph.into_iter().chain(rows.map(|row| Evidence::pod_row(row, &cluster.ns))).collect()
}

pub(crate) fn remedy(cluster: &Cluster, osds: &[&Lost<'_>]) -> Remedy {
    let Some(first) = osds.iter().find(|osd| !osd.is_starting) else {
        return Remedy::advice(say!("wait a few minutes; do not take down any other OSD in the meantime"));
    };
    if first.pods.is_none() && cluster.external {
        return Remedy::advice(say!("check the host of the OSD and its journal, then start its unit"));
    }
    if first.pods.is_none() {
        return Remedy::guided(say!("fix what keeps the OSD's Deployment from creating its pod"));
    }
    if first.is_unheard() {
        let remedy = say!(
            "check the storage network: the OSD is running, but its peers get no response from it. Then restart the OSD"
        );
        return Remedy::guided(remedy).step(restart_osds(cluster, [first.id]).when("when the storage network works"));
    }
    let remedy = Remedy::guided(say!("fix what keeps the pod from running; the OSD then rejoins automatically"));
    // Where several are down, each may hold the last copy of something.
    if osds.len() == 1 { meanwhile(remedy, cluster, first.id) } else { remedy }
}

/// The finding with its cause, if all of its OSDs are scaled to 0.
pub(crate) fn scaled_down(facts: &Facts<'_>, osds: &[&Lost<'_>], finding: Finding) -> Result<Finding, Gap> {
    let Cluster { ns, external, .. } = facts.cluster()?;
    let without_pod = osds.iter().filter(|osd| osd.pods.is_none() && !external);
    let read =
        facts.each(without_pod, |facts, osd| facts.object::<Deployment>(ns, &format!("rook-ceph-osd-{}", osd.id)))?;
    let scaled = read.seen.iter().filter_map(|(_, it)| Some((&(*it)?.metadata.name, ScaledToZero::of((*it)?)?)));
    let scaled: Vec<(&String, ScaledToZero<'_>)> = scaled.collect();
    let Some((_, first)) = scaled.first().filter(|_| scaled.len() == osds.len()) else { return Ok(finding) };
    let summary = match scaled.len() {
        1 => say!("its Deployment is scaled to 0"),
        _ => say!("their Deployments are scaled to 0"),
    };
    let summary = finding.summary.because(first.attributed(facts, summary));
    let scale = Command::of(scaled.iter().map(|(name, _)| Mutation::scale(ns, name, 1)));
    let remedy = Remedy::proved(say!("scale the OSD's Deployment back to one replica"))
        .step(scale.when("if no maintenance is going on"));
    let evidence = scaled.iter().map(|(_, it)| it.evidence.clone()).chain(finding.evidence).collect();
    Ok(Finding { summary, remedy, evidence, ..finding }.since(first.at))
}
