//! `--create`: pods that substitute for daemons where none runs yet, and what they report about their locations.

use std::net::IpAddr;

use serde_json::{Value, json};

use super::judge::Found;
use super::places::spread;
use super::{Asker, Network, Party, Places, Target};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::checks::net::attachment_missing;
use crate::cluster::net::networks::storage_networks;
use crate::cluster::node::placement::barred;
use crate::facts::inspect::compact;
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::kube::{Node, Pod, PodSpec, condition};
use crate::objects::multus::{NETWORKS, interfaces};
use crate::say;
use crate::shell::{Command, quoted};

/// Label on everything created: the pods, and their owner, which is deleted with them.
pub const LABEL: &str = "rookdoctor.dev/probe";
pub const OWNER: &str = "rookdoctor-probe";
/// A pod exits after this time, whatever happens to the program.
pub const LIVES: u64 = 600;

const LISTEN: &str = include_str!("listen.py");
const CONTAINER: &str = "probe";
const PORTS: [u16; 2] = [3300, 6800];
/// Every pod takes an address of the storage network, and each image a while.
const NODES: usize = 16;

/// The objects to create.
#[derive(Clone, Debug, Default)]
pub struct Wanted {
    pub ns: String,
    /// The label value, which distinguishes probes.
    pub mark: String,
    pub image: String,
    pub nodes: Vec<String>,
    /// The networks that pods are attached to; none for the host's, or the cluster's default one.
    pub networks: Vec<(Network, String)>,
    pub is_on_host: bool,
    /// Nodes that the CephCluster's placement excludes, and others that are not probed.
    pub left_out: usize,
    pub owner: Value,
    pub pods: Vec<Value>,
}

/// A pod on each node that may get OSDs, as a daemon would be; with networks of their own one more on the host network,
/// from which CSI mounts.
pub fn wanted(facts: &Facts<'_>, mark: &str) -> Result<Wanted, Gap> {
    let cluster = facts.ceph_cluster()?;
    let ns = &cluster.metadata.namespace;
    let (nodes, networks) = both(facts.list::<Node>(None, Select::all()), storage_networks(facts))?;
    let placed = |of: &str, what: &str| cluster.spec.placement.get(of)?.get(what).cloned();
    // Settings for OSDs extend or replace the settings for all.
    let tolerations = ["all", "osd"].iter().filter_map(|of| placed(of, "tolerations"));
    let tolerations: Vec<Value> = tolerations.flat_map(|all| all.as_array().cloned().unwrap_or_default()).collect();
    let affinity = ["osd", "all"].iter().find_map(|of| placed(of, "nodeAffinity")).unwrap_or_else(|| json!({}));
    let template = json!({"tolerations": tolerations, "affinity": {"nodeAffinity": affinity}});
    let template: PodSpec = serde_json::from_value(template).unwrap_or_default();
    let storage = &cluster.spec.storage;
    let is_chosen = |node: &Node| {
        let names = [Some(&node.metadata.name), node.metadata.labels.get("kubernetes.io/hostname")];
        let is_named = storage.nodes.iter().any(|it| names.contains(&Some(&it.name)));
        (storage.use_all_nodes || storage.nodes.is_empty() || is_named)
            && condition(&node.status.conditions, "Ready").is_some_and(|ready| ready.status == "True")
            && barred(node, &template).is_none()
    };
    let chosen: Vec<&Node> = nodes.iter().filter(|node| is_chosen(node)).collect();
    let names: Vec<String> = spread(&chosen, NODES).map(|node| node.metadata.name.clone()).collect();
    let mut wanted = Wanted {
        ns: ns.clone(),
        mark: mark.to_owned(),
        image: cluster.spec.ceph_version.image.clone(),
        left_out: nodes.len() - names.len(),
        networks: networks.iter().map(|it| (network(it.role), it.selection.full_name())).collect(),
        is_on_host: cluster.spec.network.is_host(),
        nodes: names,
        owner: json!({"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": OWNER, "namespace": ns, "labels": {LABEL: mark}},
            "data": {"about": "created by `kubectl rookdoctor probe --create`; deleting it also deletes its pods"}}),
        pods: Vec::new(),
    };
    for (at, node) in wanted.nodes.iter().enumerate() {
        let mut pods = vec![pod(&wanted, node, &format!("{OWNER}-{at}"), wanted.is_on_host, &tolerations)];
        if !wanted.networks.is_empty() {
            pods.push(pod(&wanted, node, &format!("{OWNER}-{at}-host"), true, &tolerations));
        }
        wanted.pods.extend(pods);
    }
    Ok(wanted)
}

fn network(role: &str) -> Network {
    if role == "cluster" { Network::Cluster } else { Network::Public }
}

fn pod(wanted: &Wanted, node: &str, name: &str, is_on_host: bool, tolerations: &[Value]) -> Value {
    let attached: Vec<&str> = wanted.networks.iter().map(|(_, name)| name.as_str()).collect();
    let annotations = if is_on_host || attached.is_empty() { json!({}) } else { json!({NETWORKS: attached.join(",")}) };
    json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": name, "namespace": wanted.ns, "labels": {LABEL: wanted.mark}, "annotations": annotations},
        "spec": {
            "nodeName": node, "hostNetwork": is_on_host, "tolerations": tolerations, "restartPolicy": "Never",
            "dnsPolicy": if is_on_host { "ClusterFirstWithHostNet" } else { "ClusterFirst" },
            "activeDeadlineSeconds": LIVES, "terminationGracePeriodSeconds": 0,
            "automountServiceAccountToken": false, "enableServiceLinks": false,
            "containers": [{"name": CONTAINER, "image": wanted.image,
                "command": ["python3", "-I", "-S", "-c", compact(LISTEN)],
                "readinessProbe": {"exec": {"command": ["test", "-e", "/tmp/ready"]}, "periodSeconds": 1},
                "resources": {"requests": {"cpu": "10m", "memory": "32Mi"}, "limits": {"memory": "256Mi"}},
                "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]},
                    "seccompProfile": {"type": "RuntimeDefault"}}}]}})
}

impl Wanted {
    /// The same pods as probe sources and targets.
    pub fn places(&self, pods: &[Pod]) -> Places {
        let mut places = Places::default();
        for pod in pods.iter().filter(|pod| pod.is_ready()) {
            let is_on_host = pod.spec.host_network;
            let party = if is_on_host && !self.is_on_host { Party::Host } else { Party::Daemon };
            places.askers.push(Asker {
                party,
                node: pod.spec.node_name.clone(),
                ns: self.ns.clone(),
                pod: pod.metadata.name.clone(),
                container: CONTAINER.to_owned(),
                daemon: Some(pod.metadata.name.clone()),
                is_on_host,
                has_cluster_network: party == Party::Daemon,
                lost: None,
            });
            if party == Party::Host {
                continue;
            }
            let of_default = if self.networks.is_empty() { Network::Public } else { Network::Pod };
            let first = pod.status.pod_ip.parse::<IpAddr>().ok().map(|ip| (of_default, ip));
            let found = self.networks.iter().flat_map(|(network, name)| addresses(pod, name).map(|ip| (*network, ip)));
            let found: Vec<_> = first.into_iter().chain(found).collect();
            places.targets.extend(found.iter().flat_map(|&(network, ip)| {
                PORTS.map(|port| Target {
                    at: pod.spec.node_name.clone(),
                    daemon: pod.metadata.name.clone(),
                    network,
                    ip,
                    port,
                    is_v2: true,
                    is_guess: false,
                })
            }));
        }
        places
    }

    /// Running pods that lack an address they requested.
    pub fn unattached(&self, pods: &[Pod]) -> Vec<Found> {
        let pods = pods.iter().filter(|pod| pod.is_ready() && !pod.spec.host_network);
        let lacks = pods.flat_map(|pod| self.networks.iter().map(move |(network, name)| (pod, network, name)));
        let lacks = lacks.filter(|(pod, _, name)| addresses(pod, name).next().is_none());
        let finding = |(pod, network, name): (&Pod, &Network, &String)| {
            let node = &pod.spec.node_name;
            let summary = say!("a pod on {} got no address on the {} network {}", node, network.word(), name);
            let remedy = Remedy::guided(say!("check Multus on this node, and the NAD's address range")).step(
                Command::reads(format!("kubectl get pods -A -o wide --field-selector spec.nodeName={}", quoted(node))),
            );
            let evidence = Evidence::field(&ObjectRef::pod(pod), "metadata.annotations", "network-status");
            let finding = Finding::critical(ObjectRef::node(node), summary, remedy).detail(network.word());
            (&attachment_missing::CHECK, finding.at([Place::node(node)]).evidence([evidence]))
        };
        lacks.map(finding).collect()
    }

    /// Pods that are not Ready, with their messages.
    pub fn idle(&self, pods: &[Pod]) -> Vec<Text> {
        let why = |pod: &Pod| {
            let waiting = pod.statuses().find_map(|status| status.state.waiting.as_ref());
            waiting.map_or_else(|| pod.status.phase.clone(), |it| format!("{} {}", it.reason, it.message))
        };
        let idle = pods.iter().filter(|pod| !pod.is_ready());
        idle.map(|pod| say!("the pod {} on {} did not start: {}", pod.metadata.name, pod.spec.node_name, why(pod)))
            .collect()
    }
}

fn addresses<'p>(pod: &'p Pod, network: &str) -> impl Iterator<Item = IpAddr> + use<'p> {
    let interfaces = interfaces(pod).ok().flatten().unwrap_or_default();
    let found = interfaces.into_iter().find(|interface| interface.name == network);
    found.map(|interface| interface.addresses().collect::<Vec<_>>()).unwrap_or_default().into_iter()
}
