//! The properties in which two pods of one kind may differ: version, spec, node and addresses.

use std::collections::{BTreeMap, BTreeSet};

use ipnet::IpNet;
use rookdoctor_facts::withhold;

use crate::clean::clean;
use crate::cluster::kube::quantity::text;
use crate::objects::kube::{Container, Node, Pod};
use crate::objects::multus::interfaces;
use crate::redact;

const SHOWN: usize = 5;
const VALUE_LENGTH: usize = 120;

/// In the order in which differences are shown.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Group {
    Container(String),
    Node,
    Spec,
    Address,
    /// Many of a container's arguments are the daemon's identity, which one peer cannot show.
    Arguments(String),
}

/// A group that is not known has no entry.
#[derive(Default)]
pub(super) struct Properties(BTreeMap<Group, BTreeMap<String, String>>);

impl Properties {
    pub fn of(pod: &Pod, node: Option<&Node>) -> Self {
        let mut all = Self::default();
        pod.containers().for_each(|(it, _)| all.add_container(it));

        all.add(Group::Spec, "hostNetwork", pod.spec.host_network);
        all.add(Group::Spec, "serviceAccountName", &pod.spec.service_account_name);
        all.add(Group::Spec, "priorityClassName", &pod.spec.priority_class_name);
        if let Some(Node { spec, status, .. }) = node {
            all.add(Group::Node, "node kernelVersion", &status.node_info.kernel_version);
            all.add(Group::Node, "node osImage", &status.node_info.os_image);
            all.add(Group::Node, "node kubeletVersion", &status.node_info.kubelet_version);
            all.add(Group::Node, "node containerRuntimeVersion", &status.node_info.container_runtime_version);
            spec.taints.iter().for_each(|it| all.add(Group::Node, &format!("node taint {}", it.key), &it.effect));
        }
        for interface in interfaces(pod).ok().flatten().unwrap_or_default() {
            let subnet =
                interface.addresses().next().and_then(|ip| IpNet::new(ip, if ip.is_ipv4() { 24 } else { 64 }).ok());
            all.add(Group::Address, &format!("interface {}", interface.interface), &interface.name);
            // The pod network has a subnet for each node.
            if let Some(subnet) = subnet.filter(|_| interface.interface != "eth0") {
                all.add(Group::Address, &format!("address of {}", interface.interface), subnet.trunc());
            }
        }
        all
    }

    fn add_container(&mut self, Container { name, image, resources, args, env, .. }: &Container) {
        self.add(Group::Spec, &format!("container {name}"), "present");
        self.add(Group::Container(name.clone()), "image", image);
        for (kind, amounts) in [("limits", &resources.limits), ("requests", &resources.requests)] {
            amounts.iter().for_each(|(resource, it)| {
                self.add(Group::Container(name.clone()), &format!("{kind}.{resource}"), text(it))
            });
        }
        let flags = args.iter().filter(|it| it.starts_with("--")).cloned();
        for mut pair in flags.chain(env.iter().map(|it| format!("{}={}", it.name, it.value))) {
            // Apart from its name, a secret is not recognized.
            redact::string(&mut pair);
            let (key, value) = pair.split_once('=').unwrap_or((&pair, "set"));
            self.add(Group::Arguments(name.clone()), key, value);
        }
    }

    fn add(&mut self, group: Group, name: &str, value: impl ToString) {
        let value = Some(value.to_string()).filter(|it| !it.is_empty());
        self.0.entry(group).or_default().extend(value.map(|it| (name.to_owned(), it)));
    }
}

fn shown<'v>(group: &Group, name: &str, value: &'v str) -> &'v str {
    let is_shown =
        !matches!(group, Group::Arguments(_)) || value == "set" || withhold::is_harmless_argument(name, value);
    if is_shown { value } else { redact::REDACTED }
}

/// The properties on which the peers agree, and the pod does not.
pub(super) fn differences(own: &Properties, peers: &[Properties]) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    for (group, values) in &own.0 {
        let known: Vec<_> = peers.iter().filter_map(|it| it.0.get(group)).collect();
        let Some((first, others)) = known.split_first() else { continue };
        for name in values.keys().chain(first.keys()).collect::<BTreeSet<_>>() {
            let (own, peer) = (values.get(name), first.get(name));
            let may_be_identity =
                matches!(group, Group::Arguments(_)) && others.is_empty() && own.is_some() && peer.is_some();
            if own != peer && !may_be_identity && others.iter().all(|it| it.get(name) == peer) {
                let [own, peer] =
                    [own, peer].map(|it| clean(it.map_or("(unset)", |it| shown(group, name, it)), VALUE_LENGTH));
                let text = format!("{name}: {own} (peer: {peer})");
                match (found.iter_mut().find(|it| it.ends_with(&text)), group) {
                    // Several containers have it.
                    (Some(first), _) => *first = text,
                    (None, Group::Container(of) | Group::Arguments(of)) => found.push(format!("{of} {text}")),
                    (None, _) => found.push(text),
                }
            }
        }
    }
    if found.len() > SHOWN {
        found.splice(SHOWN.., ["…".to_owned()]);
    }
    found
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json};

    use super::*;

    fn osd(id: u8, store: &str, kernel: Option<&str>) -> Properties {
        let container = json!({"name": "osd", "args": [format!("--id={id}"), format!("--store={store}")],
            "env": [{"name": "VAULT_TOKEN", "value": format!("hunter2-{store}")}]});
        let node = kernel.map(|it| from_value(json!({"status": {"nodeInfo": {"kernelVersion": it}}})).unwrap());
        Properties::of(&from_value(json!({"spec": {"containers": [container]}})).unwrap(), node.as_ref())
    }

    #[test]
    fn only_what_the_peers_agree_on_is_a_difference() {
        let peers = [osd(1, "a", Some("6.1")), osd(2, "a", Some("6.1"))];
        assert_eq!(
            differences(&osd(0, "b", Some("6.6")), &peers),
            ["node kernelVersion: 6.6 (peer: 6.1)", "osd --store: <redacted> (peer: <redacted>)"]
        );
        assert_eq!(differences(&osd(0, "a", None), &peers), [""; 0]);
        assert_eq!(differences(&osd(0, "b", Some("6.1")), &peers[..1]), [""; 0]);
    }
}
