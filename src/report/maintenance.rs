//! Findings explained by maintenance, so no alert fires for them: while `noout` is set cluster-wide, the flags themselves,
//! and one node that is down with its daemons.

use std::collections::BTreeSet;

use super::{Finding, Report};
use crate::check::Severity;
use crate::checks::ceph::health_code;
use crate::diagnosis::Placed;

/// Checks that report a node that is down or drained.
const NODE: &[&str] = &["NODE001", "NODE011", "OSD007"];

/// The root causes that maintenance explains; empty if no maintenance is in progress.
pub(super) fn explained(report: &Report) -> Vec<&Finding> {
    if report.vitals.as_ref().and_then(|vitals| vitals.maintenance) != Some(true) {
        return Vec::new();
    }
    let away = away(report);
    let of_node = |root: &Finding| {
        let is_of_one_node = matches!(
            report.health.get(&root.id),
            Some(Health::OsdsDown(_) | Health::HostsDown { .. } | Health::PgsDegraded | Health::MonsDown(1))
        );
        away.is_some_and(|any| NODE.contains(&&*root.code) || (any && is_of_one_node))
    };
    report.roots().filter(|root| is_flag(report, root) || of_node(root)).collect()
}

/// Flags that hold OSDs. Those that stop all clients are no maintenance.
fn is_flag(report: &Report, root: &Finding) -> bool {
    let holds_osds = report.health.get(&root.id) == Some(&Health::Flags { stop_clients: false });
    root.severity < Severity::Critical && (root.code == "OSD011" || holds_osds)
}

/// Whether a node is away; none if it is more than one, or took along what must not stop.
fn away(report: &Report) -> Option<bool> {
    let counted = || report.findings.iter().filter(|finding| finding.suppressed.is_none());
    let of_nodes = counted().filter(|finding| NODE.contains(&&*finding.code));
    let nodes: BTreeSet<&str> =
        of_nodes.flat_map(|finding| &finding.at).filter_map(|place| place.strip_prefix("node:")).collect();
    let stops = counted().any(|finding| finding.severity == Severity::Critical && finding.code != "NODE001");
    let health = Vec::from_iter(counted().filter_map(|it| report.health.get(&it.id)));
    let down = health.iter().find_map(|it| if let Health::OsdsDown(osds) = it { Some(*osds) } else { None });
    let one_host = match health.iter().find(|it| matches!(it, Health::HostsDown { .. })) {
        Some(Health::HostsDown { hosts, osds }) => *hosts == 1 && down == Some(*osds),
        _ => down.is_none_or(|osds| osds == 1),
    } && !health.contains(&&Health::Unreadable);
    (nodes.len() <= 1 && !stops && one_host).then_some(!nodes.is_empty())
}

/// What a warning of Ceph states, as far as maintenance can explain it. Only CEPH001 repeats these, if only the operator was queried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Health {
    Flags {
        stop_clients: bool,
    },
    OsdsDown(u64),
    HostsDown {
        hosts: u64,
        osds: u64,
    },
    MonsDown(u64),
    PgsDegraded,
    /// OSDs or hosts are down, and the message does not say how many.
    Unreadable,
}

impl Health {
    /// From Ceph's own message, which the finding quotes after its code.
    pub(super) fn of(Placed { check, finding, .. }: &Placed) -> Option<Self> {
        let code = finding.detail.as_deref().filter(|_| **check == health_code::CHECK)?;
        let (_, message) = finding.evidence.iter().find_map(|it| it.excerpt.split_once(&format!("] {code}: ")))?;
        let numbers = Vec::from_iter(message.split(|c: char| !c.is_ascii_digit()).filter_map(|it| it.parse().ok()));
        Some(match (code, &numbers[..]) {
            // `pauserd,pausewr,noout flag(s) set`
            ("OSDMAP_FLAGS" | "OSD_FLAGS", _) => Self::Flags { stop_clients: message.contains("pause") },
            // `2 osds down`
            ("OSD_DOWN", &[osds]) => Self::OsdsDown(osds),
            // `1 host (2 osds) down`
            ("OSD_HOST_DOWN", &[hosts, osds]) => Self::HostsDown { hosts, osds },
            ("OSD_DOWN" | "OSD_HOST_DOWN", _) => Self::Unreadable,
            // `1/3 mons down, quorum a,c`
            ("MON_DOWN", &[mons, ..]) => Self::MonsDown(mons),
            ("PG_DEGRADED", _) => Self::PgsDegraded,
            _ => return None,
        })
    }
}
