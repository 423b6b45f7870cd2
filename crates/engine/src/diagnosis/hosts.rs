//! Fits the host steps of a remedy to the node's system. Checks and facts write them for systemd and kubeadm.

mod system;
mod talos;

use std::collections::BTreeSet;

use self::system::System;
use crate::check::{Finding, Place, Severity};
use crate::facts::{Fact, Facts, Gap, both};
use crate::objects::kube::{ConfigMap, Node};
use crate::say;
use crate::shell::{Command, RunsOn, quoted};

/// At most this many nodes are read.
const NODES: usize = 4;

/// The nodes of the faults, or else any node; and the settings of Cilium.
pub(super) fn wants<'f>(facts: &Facts<'_>, findings: impl Iterator<Item = &'f Finding>) -> BTreeSet<Fact> {
    let (facts, faults) = (facts.fresh(), Vec::from_iter(findings.filter(|it| it.severity > Severity::Info)));
    let (Ok(rows), false) = (facts.nodes(), faults.is_empty()) else { return BTreeSet::new() };
    let named: BTreeSet<&str> = faults.iter().flat_map(|it| &it.at).filter_map(Place::as_node).collect();
    let nodes = rows.iter().filter(|row| named.is_empty() || named.contains(row.name.as_str()));
    let nodes = nodes.take(named.len().clamp(1, NODES));
    match both(facts.each(nodes, |facts, row| facts.object::<Node>("", &row.name)), cilium_as_proxy(&facts)) {
        Err(Gap::Wanted(wanted)) => wanted,
        _ => BTreeSet::new(),
    }
}

pub(super) fn adapt(facts: &Facts<'_>, finding: &mut Finding) {
    if finding.remedy.steps.iter().all(|it| it.runs_on == RunsOn::Workstation && !is_for_kube_proxy(it)) {
        return;
    }
    let (nodes, rows) = (facts.at_hand::<Node>(), facts.nodes().unwrap_or_default());
    let common = nodes.first().map(|it| System::of(it)).filter(|first| nodes.iter().all(|it| System::of(it) == *first));
    replace_kube_proxy(facts, common, finding);
    finding.remedy.edit_steps(|steps| {
        for step in steps {
            let RunsOn::Host(host) = &step.runs_on else { continue };
            // A host may be described, as in "each node"; others, such as "a host of Ceph", are no nodes.
            let (name, address) = match rows.iter().find(|it| it.name == *host) {
                Some(row) => (quoted(&row.name), quoted(if row.address.is_empty() { &row.name } else { &row.address })),
                None if host.contains("node") => ("<node>".to_owned(), "<node>".to_owned()),
                None => continue,
            };
            let is_down = rows.iter().any(|it| it.name == *host && !it.is_ready());
            if let Some(system) = nodes.iter().find(|it| it.metadata.name == *host).map(|it| System::of(it)).or(common)
            {
                *step = system.adapted(step.clone(), &system::Host { name, address, is_down });
            }
        }
    });
}

fn is_for_kube_proxy(step: &Command) -> bool {
    step.text.contains("k8s-app=kube-proxy") || step.text == "systemctl restart kube-proxy"
}

fn replace_kube_proxy(facts: &Facts<'_>, system: Option<System>, finding: &mut Finding) {
    let has_pods =
        || facts.daemon_sets().map_or(true, |all| all.iter().any(|it| it.metadata.name.ends_with("kube-proxy")));
    let Some(at) = finding.remedy.steps.iter().position(is_for_kube_proxy).filter(|_| !has_pods()) else { return };
    let node = finding
        .at
        .iter()
        .filter_map(Place::as_node)
        .find(|node| finding.remedy.steps[at].text.ends_with(&format!("={node}")));
    let node = node.unwrap_or("<node>");
    let restart = |ns, label| {
        Command::disrupts(format!("kubectl -n {ns} delete pod -l {label} --field-selector spec.nodeName={node}"))
    };
    let (router, step) = match (cilium_as_proxy(facts), system) {
        (Ok(Some(ns)), _) => ("Cilium", restart(ns, "k8s-app=cilium")),
        (_, Some(System::OpenShift)) => ("OVN-Kubernetes", restart("openshift-ovn-kubernetes", "app=ovnkube-node")),
        // One process is the kubelet and the proxy.
        (_, Some(System::K3s { .. })) => ("k3s", Command::disrupts("systemctl restart kubelet").on(node)),
        (_, Some(System::MicroK8s)) => ("kubelite", Command::disrupts("systemctl restart kubelet").on(node)),
        _ => return,
    };
    if finding.remedy.summary.template.starts_with("restart kube-proxy") {
        finding.remedy.summary = say!(
            "restart {} on {}, which routes Services here; or look for a firewall rule that drops traffic to ClusterIPs",
            router,
            node
        );
    }
    finding.remedy.edit_steps(|steps| {
        if steps.iter().all(|it| !it.text.contains("k8s-app=cilium")) || router != "Cilium" {
            steps[at] = step.when("if pods answer from there, and their Services do not");
        }
        steps.retain(|it| !is_for_kube_proxy(it));
    });
}

/// The namespace of a Cilium that replaces kube-proxy.
fn cilium_as_proxy<'s>(facts: &Facts<'s>) -> Result<Option<&'s str>, Gap> {
    let sets = facts.daemon_sets().unwrap_or_default();
    let Some(ns) = sets.iter().find(|it| it.metadata.name == "cilium").map(|it| &it.metadata.namespace) else {
        return Ok(None);
    };
    let mode = facts.object::<ConfigMap>(ns, "cilium-config")?.and_then(|it| it.data.get("kube-proxy-replacement"));
    Ok(mode.is_some_and(|it| it == "true" || it == "strict").then_some(ns))
}
