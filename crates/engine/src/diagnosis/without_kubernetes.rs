//! For Ceph on plain hosts: fixes in terms of hosts and units, and no list of missing Kubernetes objects.

use super::Outcome;
use crate::check::{Finding, Place, Remedy, Text};
use crate::facts::Fact;
use crate::say;
use crate::shell::{Command, Platform, RunsOn, quoted};

const WORDS: [&str; 16] = [
    "datadirhostpath",
    "pod",
    "deployment",
    "rook",
    "operator",
    "kubectl",
    "kubernetes",
    "cephcluster",
    "cephfilesystem",
    "cephblockpool",
    "cephobjectstore",
    "configmap",
    "pvc",
    "multus",
    "toolbox",
    "spec",
];

fn names_kubernetes(text: &str) -> bool {
    text.to_lowercase()
        .split(|c: char| !c.is_alphanumeric())
        .any(|it| WORDS.contains(&it) || WORDS.contains(&it.trim_end_matches('s')))
}

pub(super) fn drop_gaps(outcomes: &mut [Outcome]) {
    outcomes.iter_mut().for_each(|it| it.blind.retain(|gap| matches!(gap.fact, Fact::Ceph { .. })));
}

/// Advice that needs Kubernetes is replaced whole, with its changes: a part of it may lack its warnings.
pub(super) fn adapt(Finding { remedy, at, evidence, .. }: &mut Finding) {
    if names_kubernetes(&remedy.summary.english()) && remedy.summary.remove_risky() {
        remedy.steps.retain(Command::only_reads);
    }
    let is_cut = names_kubernetes(&remedy.summary.english());
    let mut is_whole = !is_cut;
    remedy.steps.retain(|step| {
        let applies = step.platform() == Platform::Any;
        is_whole &= applies || step.only_reads();
        applies && (is_whole || step.only_reads())
    });
    for step in remedy.steps.iter_mut().filter(|it| it.runs_on == RunsOn::ExternalCeph) {
        // A change still names its place, as this shell may reach another cluster.
        step.runs_on =
            if step.only_reads() { RunsOn::Workstation } else { RunsOn::Host("a host of this cluster".into()) };
    }
    remedy.steps.extend(at.iter().find_map(journal).filter(|_| is_cut));
    if is_cut {
        let by_code = evidence
            .iter()
            .filter(|it| it.source().is_ceph())
            .flat_map(|it| it.excerpt.split([' ', ':']))
            .find_map(fix_of_code);
        let summary = match by_code {
            Some(fix) => fix,
            None if at.is_empty() => say!("correct what the evidence names; no steps are known for plain hosts"),
            None => say!("check the host, the unit and the journal of each daemon that is named"),
        };
        *remedy = Remedy { basis: remedy.basis, ..Remedy::guided(summary).steps(remedy.steps.clone()) };
    }
}

/// For the health codes whose usual fix is a setting of Rook.
fn fix_of_code(code: &str) -> Option<Text> {
    Some(match code {
        "OSD_FULL" | "OSD_BACKFILLFULL" | "OSD_NEARFULL" => {
            say!("add OSDs or delete data. If other OSDs are far emptier, check the balancer")
        }
        "POOL_FULL" | "POOL_NEAR_FULL" => {
            say!("raise the quota of the pool if it has one; otherwise add OSDs or delete data")
        }
        "MON_DISK_CRIT" => say!("free space on the host of that mon, but delete nothing under /var/lib/ceph"),
        "OSD_UNREACHABLE" => say!(
            "compare public_network with the addresses in `ceph osd dump`. If they are IPv6 and agree, upgrade Ceph"
        ),
        "MDS_CACHE_OVERSIZED" | "MDS_CLIENT_RECALL_MANY" => {
            say!("raise mds_cache_memory_limit if the host has the memory")
        }
        "MDS_CLIENT_LATE_RELEASE" | "MDS_CLIENT_OLDEST_TID" => {
            say!("remount the filesystem on the client that is named")
        }
        "POOL_TOO_FEW_PGS" | "POOL_TOO_MANY_PGS" => {
            say!("set pg_autoscale_mode of the pool to on, at a quiet time: it moves data")
        }
        "MGR_DOWN" | "MON_DOWN" | "MDS_ALL_DOWN" | "FS_WITH_FAILED_MDS" | "MDS_UP_LESS_THAN_MAX" | "OSD_DOWN" => {
            say!("check that the host and its network are up, read the daemon's journal, and start its unit")
        }
        _ => return None,
    })
}

/// The unit is `ceph-osd@3` with packages, and `ceph-FSID@osd.3` with cephadm.
fn journal(place: &Place) -> Option<Command> {
    let Place::Daemon(name) = place else { return None };
    let unit = quoted(&format!("ceph*{}.service", name.replacen('.', "?", 1)));
    Some(Command::reads(format!("journalctl -n 100 -u {unit}")).on(format!("the host of {name}")))
}
