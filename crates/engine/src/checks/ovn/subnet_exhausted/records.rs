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
    /// For a StatefulSet, a virtual machine, a node or the Subnet itself, or reserved.
    pub kept: Vec<&'s Ip>,
}

/// `pods` are those of all namespaces, and `used` the addresses that they have.
pub(super) fn unheld<'s>(
    facts: &Facts<'s>,
    subnet: &Subnet,
    pods: &[Pod],
    used: &BTreeSet<String>,
) -> Result<Unheld<'s>, Gap> {
    match facts.list::<Ip>(None, Select::label(format!("ovn.kubernetes.io/subnet={}", subnet.metadata.name))) {
        Err(Gap::NotInstalled(_)) => Ok(Unheld::default()),
        ips => Ok(sorted(ips?, pods, used)),
    }
}

fn sorted<'s>(ips: &'s [Ip], pods: &[Pod], used: &BTreeSet<String>) -> Unheld<'s> {
    let exist = BTreeSet::from_iter(pods.iter().map(|it| (&it.metadata.namespace, &it.metadata.name)));
    let mut unheld = Unheld::default();
    for ip @ Ip { metadata, spec } in ips.iter().filter(|it| !used.contains(&it.spec.v4_address)) {
        let is_reserved = metadata.labels.get(RESERVED).is_some_and(|it| it == "true");
        let is_owned = metadata.owner_references.iter().any(|it| it.kind != "Pod");
        if is_reserved || is_owned || !spec.pod_type.is_empty() || spec.namespace.is_empty() {
            unheld.kept.push(ip);
        } else if !exist.contains(&(&spec.namespace, &spec.pod_name)) {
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
            let metadata = json!({
                "name": name,
                "labels": {RESERVED: (name == "reserved").to_string()},
                "ownerReferences": Vec::from_iter((name == "u2o").then(|| json!({"kind": "Subnet"}))),
            });
            let spec = json!({"namespace": ns, "podName": name, "podType": kind, "v4IpAddress": name});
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
            ip("u2o", "a", ""),
            ip("vm", "a", "VirtualMachine"),
        ];
        let Unheld { leaked, kept } = sorted(&ips, &pods, &["runs", "vm"].map(String::from).into());
        let names = |ips: Vec<&Ip>| Vec::from_iter(ips.iter().map(|it| it.metadata.name.as_str())).join(" ");
        assert_eq!((names(leaked), names(kept)), ("gone".into(), "reserved db-0 node u2o".into()));
    }
}
