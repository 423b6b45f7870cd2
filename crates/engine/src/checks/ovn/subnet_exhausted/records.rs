//! Kube-OVN's IP objects against the pods.

use std::collections::BTreeSet;

use crate::facts::{Facts, Gap, Select};
use crate::objects::kube::Pod;
use crate::objects::kube_ovn::{Ip, Subnet};

/// On an IP object that a user has made for a pod to come.
const RESERVED: &str = "ovn.kubernetes.io/ip_reserved";

/// The addresses of a Subnet that no pod has.
#[derive(Default)]
pub(super) struct Unheld<'s> {
    /// Their pods no longer exist.
    pub leaked: Vec<&'s Ip>,
    /// For a StatefulSet, a virtual machine or a node, or reserved.
    pub kept: Vec<&'s Ip>,
}

/// `pods` are those of all namespaces, and `held` those of them that have an address in the Subnet.
pub(super) fn unheld<'s>(facts: &Facts<'s>, subnet: &Subnet, pods: &[Pod], held: &[&Pod]) -> Result<Unheld<'s>, Gap> {
    let ips = facts.list::<Ip>(None, Select::all())?;
    Ok(sorted(ips.iter().filter(|it| it.spec.subnet == subnet.metadata.name), pods, held))
}

fn sorted<'s>(ips: impl Iterator<Item = &'s Ip>, pods: &[Pod], held: &[&Pod]) -> Unheld<'s> {
    fn name(pod: &Pod) -> (&str, &str) {
        (&pod.metadata.namespace, &pod.metadata.name)
    }
    let (exist, hold) =
        (BTreeSet::from_iter(pods.iter().map(name)), BTreeSet::from_iter(held.iter().map(|it| name(it))));
    let mut unheld = Unheld::default();
    for ip @ Ip { metadata, spec } in ips {
        let pod = (spec.namespace.as_str(), spec.pod_name.as_str());
        let is_reserved = metadata.labels.get(RESERVED).is_some_and(|it| it == "true");
        if hold.contains(&pod) {
            continue;
        } else if is_reserved || !spec.pod_type.is_empty() || spec.namespace.is_empty() {
            unheld.kept.push(ip);
        } else if !exist.contains(&pod) {
            unheld.leaked.push(ip);
        }
    }
    unheld
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_address_of_an_ordinary_pod_that_is_gone_is_leaked() {
        let ip = |name: &str, ns: &str, kind: &str| -> Ip {
            let metadata = json!({"name": name, "labels": {RESERVED: (name == "reserved").to_string()}});
            let spec = json!({"namespace": ns, "podName": name, "podType": kind});
            serde_json::from_value(json!({"metadata": metadata, "spec": spec})).unwrap()
        };
        let pods = ["runs", "starts"]
            .map(|name| serde_json::from_value::<Pod>(json!({"metadata": {"namespace": "a", "name": name}})).unwrap());
        let ips = [
            ip("runs", "a", ""),
            ip("starts", "a", ""),
            ip("gone", "a", ""),
            ip("reserved", "a", ""),
            ip("db-0", "a", "StatefulSet"),
            ip("node", "", ""),
        ];
        let Unheld { leaked, kept } = sorted(ips.iter(), &pods, &[&pods[0]]);
        let names = |ips: Vec<&Ip>| Vec::from_iter(ips.iter().map(|it| it.metadata.name.as_str())).join(" ");
        assert_eq!((names(leaked), names(kept)), ("gone".into(), "reserved db-0 node".into()));
    }
}
