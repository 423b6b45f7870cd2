use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::ovn::{app_of, central, central_object, namespace};
use crate::facts::{Facts, Gap, both};
use crate::lang::listed;
use crate::objects::kube::{DaemonSet, PodSpec};
use crate::products::kube_ovn::{CNI, OVS, OVS_DPDK};
use crate::say;

check! {
    /// # What it finds
    /// Kube-OVN pods lack probes, resource requests or enough time to shut down.
    ///
    /// # What it looks at
    /// The pod templates of ovs-ovn, kube-ovn-cni and ovn-central: a readiness and a liveness probe, requests for CPU
    /// and memory, and a `terminationGracePeriodSeconds` that is not shorter than Kubernetes' own 30 s.
    ///
    /// # Why it matters
    /// This is informational. Without probes a dead data plane stays in service; without requests the network is the
    /// first to be starved or evicted; with a short grace period, the databases and OVS are killed in the middle of
    /// their work and start with leftover state. DaemonSet pods are not drained: they go down with the node, so
    /// anything that uses the network must leave first.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get daemonset ovs-ovn kube-ovn-cni -o yaml`.
    ///
    /// # Fix
    /// Use the probes, requests and timings from that version's own manifest. Before maintenance, drain the node and
    /// wait until its OSDs are down as planned, and only then stop or restart it; one node at a time.
    ///
    /// # References
    /// Kube-OVN: dist/images/install.sh and charts/kube-ovn; operation manual, "Change worker node".
    "OVN010" "not-hardened" Ovn,
    needs: [Discovery, DaemonSets, Objects],
    breaks: Advised,
    is_risk: true,
}

/// The Kubernetes default for a pod that sets none.
const DEFAULT_GRACE: i64 = 30;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let (sets, central) = both(facts.daemon_sets(), central(facts, ns))?;
    let is_it = |set: &&DaemonSet| {
        set.metadata.namespace == ns && app_of(set).is_some_and(|app| [OVS, OVS_DPDK, CNI].contains(&app))
    };
    let sets =
        sets.iter().filter(is_it).map(|set| (ObjectRef::of::<DaemonSet>(&set.metadata), &set.spec.template.spec));
    // Its pods are read anyway, and all have the same spec.
    let central = central.first().map(|pod| (central_object(ns, central), &pod.spec));
    let findings = sets.chain(central).filter_map(|(object, pod)| {
        let lacks = lacks(pod);
        (!lacks.is_empty()).then(|| finding(&object, &lacks))
    });
    Ok(Answered::judged(findings.collect()))
}

/// Settings the pod lacks, and the field that shows each.
fn lacks(pod: &PodSpec) -> Vec<(Text, &'static str)> {
    let Some(container) = pod.containers.first() else { return Vec::new() };
    let grace = pod.termination_grace_period_seconds.unwrap_or(DEFAULT_GRACE);
    [
        (container.readiness_probe.is_none(), say!("a readiness probe"), "containers[0].readinessProbe"),
        (container.liveness_probe.is_none(), say!("a liveness probe"), "containers[0].livenessProbe"),
        (container.resources.requests.is_empty(), say!("resource requests"), "containers[0].resources.requests"),
        (grace < DEFAULT_GRACE, say!("time for a graceful shutdown"), "terminationGracePeriodSeconds"),
    ]
    .into_iter()
    .filter_map(|(lacks, what, field)| lacks.then_some((what, field)))
    .collect()
}

fn finding(object: &ObjectRef, lacks: &[(Text, &'static str)]) -> Finding {
    let what = listed(lacks.iter().map(|(what, _)| what));
    let remedy = Remedy::advice(say!(
        "copy the settings for {} from this version's manifest; before maintenance, drain the node first, as DaemonSet pods are not drained",
        object.name
    ));
    Finding::info(object.clone(), say!("{} lacks {}", object.name, what), remedy)
        .evidence(lacks.iter().map(|(_, field)| Evidence::field(object, *field, "absent or too short")))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn what_a_pod_lacks_is_named() {
        let probe = json!({"exec": {"command": ["true"]}});
        let whole = json!({"readinessProbe": probe, "livenessProbe": probe, "resources": {"requests": {"cpu": "1"}}});
        for (container, grace, expected) in [
            (whole.clone(), None, 0),
            (whole.clone(), Some(120), 0),
            (whole, Some(0), 1),
            (json!({"resources": {"limits": {"cpu": "1"}}}), None, 3),
        ] {
            let mut pod = json!({"containers": [container]});
            if let Some(grace) = grace {
                pod["terminationGracePeriodSeconds"] = json!(grace);
            }
            let pod: PodSpec = serde_json::from_value(pod).unwrap();
            assert_eq!(lacks(&pod).len(), expected, "{grace:?}");
        }
    }
}
