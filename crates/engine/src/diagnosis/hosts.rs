//! Fits the host steps of a remedy to the node's system. Checks and facts write them for systemd and kubeadm.

mod service_proxy;
mod system;
mod talos;

use std::collections::BTreeSet;

use self::system::System;
use crate::check::{Finding, Place, Severity};
use crate::facts::{Fact, Facts, Gap, both};
use crate::objects::kube::Node;
use crate::shell::{RunsOn, quoted};

/// At most this many nodes are read.
const NODES: usize = 4;

/// The nodes of the faults, or else any node; and the settings of Cilium.
pub(super) fn wants<'f>(facts: &Facts<'_>, findings: impl Iterator<Item = &'f Finding>) -> BTreeSet<Fact> {
    let (facts, faults) = (facts.fresh(), Vec::from_iter(findings.filter(|it| it.severity > Severity::Info)));
    let (Ok(rows), false) = (facts.nodes(), faults.is_empty()) else { return BTreeSet::new() };
    let named: BTreeSet<&str> = faults.iter().flat_map(|it| &it.at).filter_map(Place::as_node).collect();
    let nodes = rows.iter().filter(|row| named.is_empty() || named.contains(row.name.as_str()));
    let nodes = nodes.take(named.len().clamp(1, NODES));
    match both(facts.each(nodes, |facts, row| facts.object::<Node>("", &row.name)), service_proxy::cilium(&facts)) {
        Err(Gap::Wanted(wanted)) => wanted,
        _ => BTreeSet::new(),
    }
}

pub(super) fn adapt(facts: &Facts<'_>, finding: &mut Finding) {
    if finding.remedy.steps.iter().all(|it| it.runs_on == RunsOn::Workstation) && !service_proxy::is_mentioned(finding)
    {
        return;
    }
    let (nodes, rows) = (facts.at_hand::<Node>(), facts.nodes().unwrap_or_default());
    let common = nodes.first().map(|it| System::of(it)).filter(|first| nodes.iter().all(|it| System::of(it) == *first));
    // Servers and agents have different units, and the same proxy.
    service_proxy::adapt(facts, nodes.first().map(|it| System::of(it)), finding);
    for step in &mut finding.remedy.steps {
        let RunsOn::Host(host) = &step.runs_on else { continue };
        // A host may be described, as in "each node"; others, such as "a host of Ceph", are no nodes.
        let (name, address) = match rows.iter().find(|it| it.name == *host) {
            Some(row) => (quoted(&row.name), quoted(if row.address.is_empty() { &row.name } else { &row.address })),
            None if host.contains("node") => ("<node>".to_owned(), "<node>".to_owned()),
            None => continue,
        };
        let is_down = rows.iter().any(|it| it.name == *host && !it.is_ready());
        if let Some(system) = nodes.iter().find(|it| it.metadata.name == *host).map(|it| System::of(it)).or(common) {
            *step = system.adapted(step.clone(), &system::Host { name, address, is_down });
        }
    }
}
