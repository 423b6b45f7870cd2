mod records;
mod usage;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::net::networks::{StorageNetwork, network, storage_networks};
use crate::cluster::ovn::namespace;
use crate::facts::{Cluster, Facts, Gap, both};
use crate::findings::sandbox::{failures, without_address};
use crate::objects::kube::{Event, Pod};
use crate::objects::kube_ovn::Subnet;
use crate::say;

check! {
    /// # What it finds
    /// A Kube-OVN Subnet has no free address for new pods.
    ///
    /// # What it looks at
    /// The counts in the status of Kube-OVN's Subnets (`v4availableIPs`, `v6availableIPs`): those that have no free
    /// address, and the pods stuck with `no address allocated to pod` that would get their address from them. The
    /// pods of all namespaces show who holds the addresses, and the IP objects which are leaked or kept for others.
    ///
    /// # Why it matters
    /// A new pod gets no address, and stays in ContainerCreating until another releases one. Running pods keep theirs,
    /// so it first shows after a restart or a drain. A full Subnet that no pod is waiting for is a warning if it
    /// is the default one or Rook uses it, and otherwise informational: small ones are meant to be full.
    ///
    /// # Confirm by hand
    /// `kubectl get subnets.kubeovn.io` (columns V4AVAILABLE, V6AVAILABLE), and events AcquireAddressFailed with
    /// `NoAvailableAddress`.
    ///
    /// # Fix
    /// Take addresses out of `excludeIps`, widen `cidrBlock` with the same first address, give the namespace another
    /// Subnet, or scale down the workload that holds the addresses. Running pods keep their old mask, and reach the
    /// new addresses through the gateway. Do not delete IP objects: the address of a running pod would be assigned
    /// twice, and kube-ovn-controller collects those of deleted pods.
    ///
    /// # References
    /// Kube-OVN: user guide, "Subnet"; pkg/ipam (NoAvailableAddress); kube-ovn #5910 (counts that stay at 0).
    "OVN008" "subnet-exhausted" Ovn,
    needs: [Discovery, DaemonSets, Subnets, SandboxEvents, Objects, CephClusters, NetworkAttachments],
    breaks: Addresses,
}

/// A pod that hangs without an address, what the kubelet says of it or of one like it, and where its address would
/// come from.
struct Waits<'s> {
    pod: &'s Pod,
    event: &'s Event,
    from: Vec<&'s Subnet>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    namespace(facts)?;
    let subnets = facts.subnets()?;
    let has_none = |subnet: &&Subnet| subnet.is_full() || subnet.is_excluded();
    let full: Vec<&Subnet> = subnets.iter().filter(has_none).collect();
    if full.is_empty() {
        return Ok(Answered::passed());
    }
    let (failures, networks) = both(failures(facts), storage_networks(facts))?;
    let hungry = failures.groups.iter().filter_map(|group| {
        let event = *group.events.first()?;
        Some((event, without_address(&event.message)?, &group.pods))
    });
    let waits = hungry.flat_map(|(event, provider, pods)| {
        pods.iter().map(move |pod| Waits { pod, event, from: sources(pod, provider, subnets) })
    });
    let waits: Vec<Waits<'_>> = waits.filter(|it| it.from.iter().all(has_none)).collect();
    let findings = full.into_iter().map(|subnet| {
        let is_it = |from: &&Subnet| from.metadata.name == subnet.metadata.name;
        let waiting: Vec<&Waits<'_>> = waits.iter().filter(|it| it.from.iter().any(is_it)).collect();
        // Waiting pods set the severity.
        if let (true, Some(unknown)) = (waiting.is_empty(), failures.blind.first()) {
            return Err(Gap::Unknown(unknown.clone()));
        }
        if waiting.is_empty() && !subnet.is_full() {
            return Ok(None);
        }
        let finding = finding(facts.cluster()?, subnet, &waiting, &networks);
        Ok(Some(if finding.severity == Severity::Info {
            finding
        } else {
            usage::explain(&facts.fresh(), subnet, finding)?
        }))
    });
    Ok(Answered::judged(findings.filter_map(Result::transpose).collect::<Result<_, _>>()?))
}

/// The Subnets that a pod may take its address from: the one it names, those of its NAD, those of its namespace, or
/// the default one.
pub(super) fn sources<'s>(pod: &Pod, provider: &str, subnets: &'s [Subnet]) -> Vec<&'s Subnet> {
    let of = |is_it: &dyn Fn(&Subnet) -> bool| subnets.iter().filter(|subnet| is_it(subnet)).collect::<Vec<_>>();
    let named = pod.metadata.annotations.get(&format!("{provider}.kubernetes.io/logical_switch"));
    if let Some(name) = named {
        return of(&|subnet| subnet.metadata.name == *name);
    }
    if network(provider) != network("ovn") {
        return of(&|subnet| subnet.spec.provider == provider);
    }
    let of_namespace = of(&|subnet| subnet.spec.namespaces.contains(&pod.metadata.namespace));
    if of_namespace.is_empty() { of(&|subnet| subnet.spec.default) } else { of_namespace }
}

fn finding(cluster: &Cluster, subnet: &Subnet, waiting: &[&Waits<'_>], networks: &[StorageNetwork<'_>]) -> Finding {
    let (name, spec) = (&subnet.metadata.name, &subnet.spec);
    let ours = |ns: &String| *ns == cluster.ns || *ns == cluster.operator_ns;
    let place = network(&spec.provider);
    let used = spec.default || spec.namespaces.iter().any(ours) || networks.iter().any(|it| it.place() == place);
    let hurt = waiting.iter().filter(|it| ours(&it.pod.metadata.namespace)).count();
    let severity = match waiting.len() {
        _ if hurt > 0 => Severity::Critical,
        0 if !used => Severity::Info,
        _ => Severity::Warning,
    };
    let range = &spec.cidr_block;
    let summary = match waiting.len() {
        0 => say!("the Subnet {} ({}) has no free addresses: the next pod will not get one", name, range),
        pods => {
            say!(
                "the Subnet {} ({}) has no free addresses: {} of the pods checked are waiting for one ({} from Rook)",
                name,
                range,
                pods,
                hurt
            )
        }
    };
    let remedy = Remedy::proved(say!(
        "assign another Subnet to the namespace, or scale down the workload that holds the addresses of {}",
        name
    ))
    .step(super::addresses_of(name).note("the pods that hold them"));
    // The range of an underlay network is not free to choose.
    let remedy = if spec.vlan.is_empty() {
        let ns = waiting.first().map(|it| &it.pod.metadata.namespace).or(spec.namespaces.first());
        let ns = ns.map_or("<namespace>", String::as_str);
        // With Kube-OVN's defaults, pods in the new Subnet would lose their egress and their isolation.
        let mut other = serde_json::json!({"provider": spec.provider, "vpc": spec.vpc, "namespaces": [ns]});
        for (key, value) in spec.traffic_rules() {
            other[key] = value.clone();
        }
        remedy.step(super::new_subnet(&format!("{name}-2"), other).when("with a range that nothing else uses"))
    } else {
        remedy
    };
    let object = ObjectRef::of::<Subnet>(&subnet.metadata);
    let count = |family: &str, using: &serde_json::Value, available: &serde_json::Value| {
        Evidence::field(&object, "status", format!("{family}usingIPs {using}, {family}availableIPs {available}"))
    };
    let status = &subnet.status;
    let counts = subnet.nets().into_iter().map(|net| match net {
        ipnet::IpNet::V4(_) => count("v4", &status.v4_using, &status.v4_available),
        ipnet::IpNet::V6(_) => count("v6", &status.v6_using, &status.v6_available),
    });
    let counts: Vec<Evidence> = counts.collect();
    Finding::new(severity, object, summary, remedy)
        .at([place])
        .since(waiting.iter().filter_map(|it| it.event.first_seen()).min())
        .evidence(counts)
        .evidence(waiting.iter().take(3).map(|it| Evidence::event(it.event)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_pod_takes_its_address_where_it_belongs() {
        let subnet = |name: &str, provider: &str, namespaces: &[&str]| -> Subnet {
            let spec = json!({"provider": provider, "namespaces": namespaces, "default": name == "ovn-default"});
            serde_json::from_value(json!({"metadata": {"name": name}, "spec": spec})).unwrap()
        };
        let subnets = [
            subnet("ovn-default", "ovn", &[]),
            subnet("tenant", "ovn", &["apps"]),
            subnet("fast", "fast.storage.ovn", &[]),
        ];
        for (ns, annotation, provider, expected) in [
            ("rook-ceph", None, "ovn", vec!["ovn-default"]),
            ("apps", None, "ovn", vec!["tenant"]),
            ("apps", Some("ovn-default"), "ovn", vec!["ovn-default"]),
            ("apps", None, "fast.storage.ovn", vec!["fast"]),
        ] {
            let annotations = annotation.map(|name| (format!("{provider}.kubernetes.io/logical_switch"), name));
            let annotations: std::collections::BTreeMap<_, _> = annotations.into_iter().collect();
            let pod = json!({"metadata": {"namespace": ns, "annotations": annotations}});
            let pod: Pod = serde_json::from_value(pod).unwrap();
            let found: Vec<&str> =
                sources(&pod, provider, &subnets).iter().map(|it| it.metadata.name.as_str()).collect();
            assert_eq!(found, expected, "{ns} {annotation:?} {provider}");
        }
    }
}
