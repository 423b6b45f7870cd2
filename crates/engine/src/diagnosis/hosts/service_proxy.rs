//! Fits advice about kube-proxy to whatever routes Services in this cluster.

use super::system::System;
use crate::action::{Mutation, Pods};
use crate::check::{Finding, Place};
use crate::facts::{Facts, Gap};
use crate::objects::kube::ConfigMap;
use crate::say;
use crate::shell::Command;

pub(super) fn is_mentioned(finding: &Finding) -> bool {
    finding.remedy.steps.iter().any(|it| it.text.contains("kube-proxy"))
}

fn is_restart(step: &Command) -> bool {
    restarts(step, "kube-proxy") || step.text == "systemctl restart kube-proxy"
}

fn restarts(step: &Command, app: &str) -> bool {
    matches!(step.writes(), [Mutation::RestartPods(pods)] if pods.label == "k8s-app" && pods.apps == [app])
}

pub(super) fn adapt(facts: &Facts<'_>, system: Option<System>, finding: &mut Finding) {
    let at = finding.remedy.steps.iter().position(is_restart);
    let is_target = |node: &&str| {
        at.is_none_or(|at| matches!(finding.remedy.steps[at].writes(), [Mutation::RestartPods(it)] if it.node.as_deref() == Some(node)))
    };
    let node = finding.at.iter().filter_map(Place::as_node).find(is_target).unwrap_or("<node>");
    let Some(Proxy { replacement, restart }) = proxy(facts, system, node).filter(|_| is_mentioned(finding)) else {
        return;
    };
    let (summary, steps) = (&finding.remedy.summary, &finding.remedy.steps);
    let only_restarts =
        at.is_some_and(|at| steps[at].acts_now()) && steps.iter().all(|it| it.only_reads() || is_restart(it));
    match replacement {
        Some(name) if only_restarts => {
            finding.remedy.summary = say!(
                "restart {} on {}, which routes Services here; or look for a firewall rule that drops traffic to ClusterIPs",
                name,
                node
            );
        }
        Some(name) => {
            finding.remedy.summary = say!("{} (here {} routes Services)", summary, name);
        }
        None => {}
    }
    let Some(at) = at else { return };
    if replacement != Some("Cilium") || finding.remedy.steps.iter().all(|it| !restarts(it, "cilium")) {
        finding.remedy.steps[at] = restart.when("if pods answer from there, and their Services do not");
    }
    finding.remedy.steps.retain(|it| !is_restart(it));
}

struct Proxy {
    /// `None` for a kube-proxy that only runs in another way.
    replacement: Option<&'static str>,
    restart: Command,
}

/// `None` where kube-proxy runs as kubeadm installs it, or that is not known.
fn proxy(facts: &Facts<'_>, system: Option<System>, node: &str) -> Option<Proxy> {
    let delete = |ns, label, app| Command::from(Mutation::RestartPods(Pods::new(ns, label, &[app], Some(node))));
    let on_node = |text| Command::disrupts(text).on(node);
    let daemon_set = facts.daemon_sets().ok()?.iter().find(|it| it.metadata.name.ends_with("kube-proxy"));
    let (replacement, restart) = match (daemon_set, cilium(facts).ok()?, system) {
        (Some(set), _, Some(System::OpenShift)) => (None, delete(set.metadata.namespace.as_str(), "app", "kube-proxy")),
        (Some(_), ..) => return None,
        (_, Some(ns), _) => (Some("Cilium"), delete(ns, "k8s-app", "cilium")),
        (.., Some(System::OpenShift)) => {
            (Some("OVN-Kubernetes"), delete("openshift-ovn-kubernetes", "app", "ovnkube-node"))
        }
        // One process is the kubelet and the proxy.
        (.., Some(System::K3s { .. })) => (Some("k3s"), on_node("systemctl restart kubelet")),
        (.., Some(System::MicroK8s)) => (Some("kubelite"), on_node("systemctl restart kubelet")),
        // A static pod: deleting its mirror pod restarts nothing.
        (.., Some(System::Rke2 { .. })) => (None, on_node("crictl ps -q --name kube-proxy | xargs crictl stop")),
        _ => return None,
    };
    Some(Proxy { replacement, restart })
}

/// The namespace of a Cilium that replaces kube-proxy.
pub(super) fn cilium<'s>(facts: &Facts<'s>) -> Result<Option<&'s str>, Gap> {
    let sets = facts.daemon_sets().unwrap_or_default();
    let Some(ns) = sets.iter().find(|it| it.metadata.name == "cilium").map(|it| &it.metadata.namespace) else {
        return Ok(None);
    };
    let mode = facts.object::<ConfigMap>(ns, "cilium-config")?.and_then(|it| it.data.get("kube-proxy-replacement"));
    Ok(mode.is_some_and(|it| it == "true" || it == "strict").then_some(ns))
}
