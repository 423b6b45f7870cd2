use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::mon::{EXTERNAL, Quorum, daemon, mons, quorum};
use crate::cluster::net::overlap;
use crate::cluster::osd::by_osd;
use crate::facts::{Facts, Gap, Select, Settled, Unknown, both, kinds, known};
use crate::findings::recreate::others_on;
use crate::objects::cilium::CiliumNode;
use crate::objects::kube::{DaemonSet, Node};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A node's pods are unreachable: the CNI has its address or pod range wrong.
    ///
    /// # What it looks at
    /// Nodes running monitors or OSDs that the others cannot reach. The CNI plugin's view of such a node is compared
    /// with the node and its neighbors: the address that others use for it (Calico and Flannel write it to an
    /// annotation), and its pod range (Cilium keeps it in a CiliumNode).
    ///
    /// # Why it matters
    /// All pods on the node are Running, and nothing can reach them. It looks like broken monitors and OSDs, and
    /// restarts do not help.
    ///
    /// # Confirm by hand
    /// `kubectl get nodes -o wide` compared with `kubectl get nodes -o yaml | grep -e projectcalico.org/IPv4Address -e
    /// flannel.alpha.coreos.com/public-ip`, and `kubectl get ciliumnodes -o
    /// custom-columns=NODE:.metadata.name,RANGES:.spec.ipam`.
    ///
    /// # Fix
    /// Tell the CNI plugin which interface or address is the node's, or let Cilium give one of the two nodes another range.
    ///
    /// # References
    /// Calico: "Configure IP autodetection". Flannel: "Configuration", `--iface`. Cilium, issue 41986.
    "NET026" "node-cut-off" Net,
    needs: [Discovery, CephStatus, QuorumStatus, OsdTree, OsdPods, MonPods, MonSockets, Nodes, DaemonSets, Objects],
    breaks: PodReached,
}

/// Annotations of nodes in which a CNI plugin writes where other nodes find this one.
const ANNOUNCED: &[(&str, &str)] = &[
    ("Calico", "projectcalico.org/IPv4Address"),
    ("Calico", "projectcalico.org/IPv6Address"),
    ("Flannel", "flannel.alpha.coreos.com/public-ip"),
    ("Flannel", "flannel.alpha.coreos.com/public-ipv6"),
];

/// Daemons that run and are not heard, by node.
type Unheard<'s> = BTreeMap<&'s str, BTreeSet<Place>>;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.cluster()?.external {
        return Ok(Answered::NotApplicable(EXTERNAL));
    }
    let mut gaps = Vec::new();
    let unheard = unheard(facts, &mut gaps)?;
    if unheard.is_empty() {
        return Ok(Answered::passed().blind(gaps));
    }
    let (nodes, daemon_sets) = both(facts.list::<Node>(None, Select::all()), facts.daemon_sets())?;
    let strays = ANNOUNCED.iter().flat_map(|(plugin, key)| strays(plugin, key, nodes));
    let cut_off = strays.filter_map(|stray| Some((unheard.get(stray.node.metadata.name.as_str())?, stray)));
    let mut findings: Vec<Finding> = cut_off.map(|(daemons, stray)| stray.finding(daemons, daemon_sets)).collect();
    if facts.installed(kinds::CILIUM_NODE)?
        && let Some(ranges) = known(facts.list::<CiliumNode>(None, Select::all()).settled()?, &mut gaps)
    {
        findings.extend(shared_ranges(ranges, &unheard));
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn unheard<'s>(facts: &Facts<'s>, gaps: &mut Vec<Unknown>) -> Result<Unheard<'s>, Gap> {
    let mut unheard = Unheard::new();
    let (quorum, mons) = both(quorum(facts), mons(facts))?;
    let missing = match &quorum {
        Quorum::Lost(lost) => lost.missing.clone(),
        quorum => crate::cluster::mon::outside(facts, quorum)?,
    };
    for mon in mons.iter().filter(|mon| missing.contains(&mon.id) && mon.pod.is_well()) {
        unheard.entry(mon.node.unwrap_or_default()).or_default().insert(daemon(mon.id));
    }
    let Some(status) = known(facts.ceph_status().settled()?, gaps) else { return Ok(unheard) };
    if status.osdmap.num_up_osds < status.osdmap.num_osds {
        let (tree, rows) = both(facts.osd_tree(), facts.osd_pods())?;
        let pods = by_osd(rows);
        for osd in tree.osds().filter(|osd| osd.is_down()) {
            let Some(pods) = pods.get(&osd.id).filter(|pods| pods.is_well()) else { continue };
            unheard.entry(pods.node().unwrap_or_default()).or_default().insert(Place::daemon("osd", osd.id));
        }
    }
    Ok(unheard)
}

/// A node that others look for at an address which is not its own.
struct Stray<'s> {
    plugin: &'static str,
    annotation: &'static str,
    node: &'s Node,
    address: IpAddr,
}

/// None unless most other nodes announce one of their own.
fn strays<'s>(plugin: &'static str, annotation: &'static str, nodes: &'s [Node]) -> Vec<Stray<'s>> {
    let announced = nodes.iter().filter_map(|node| {
        let address = node.metadata.annotations.get(annotation)?.split('/').next()?.parse().ok()?;
        Some(Stray { plugin, annotation, node, address })
    });
    let (right, wrong): (Vec<_>, Vec<_>) =
        announced.partition(|it| it.node.status.addresses.iter().any(|own| own.address.parse() == Ok(it.address)));
    if right.len() > wrong.len() { wrong } else { Vec::new() }
}

impl Stray<'_> {
    fn finding(&self, daemons: &BTreeSet<Place>, daemon_sets: &[DaemonSet]) -> Finding {
        let name = &self.node.metadata.name;
        let object = ObjectRef::of::<Node>(&self.node.metadata);
        let own = self.node.status.addresses.iter().find(|own| own.kind == "InternalIP");
        let own = own.map_or("", |own| own.address.as_str());
        let summary = say!(
            "the pods on {} are unreachable: {} picked {} as the node's address, but it is {}",
            name,
            self.plugin,
            self.address,
            own
        );
        let remedy = match self.plugin {
            "Calico" => by_calico(name, daemon_sets),
            _ => by_flannel(name, own, daemon_sets),
        };
        let annotated = Evidence::field(&object, format!("metadata.annotations[{}]", self.annotation), self.address);
        let seen = [annotated, Evidence::field(&object, "status.addresses[InternalIP]", own)];
        Finding::critical(object, summary, remedy).at(daemons.iter().cloned()).at([Place::node(name)]).evidence(seen)
    }
}

fn by_calico(node: &str, daemon_sets: &[DaemonSet]) -> Remedy {
    let set = daemon_sets.iter().find(|set| set.metadata.name == "calico-node");
    let ns = set.map_or("kube-system", |set| set.metadata.namespace.as_str());
    // The Calico operator runs its pods there and reverts outside changes to them.
    if ns == "calico-system" {
        let method = json!({"firstFound": null, "kubernetes": "NodeInternalIP"});
        let change = json!({"spec": {"calicoNetwork": {"nodeAddressAutodetectionV4": method}}});
        return Remedy::proved(say!(
            "make Calico use the address that Kubernetes knows: kubernetes: NodeInternalIP in spec.calicoNetwork.nodeAddressAutodetectionV4 of its Installation. Its pods restart, and the Ceph daemons recover on their own. The wrong address belongs to another interface on {}, usually a bridge for containers or virtual machines",
            node
        ))
        .step(Mutation::patch(Object::new("installation", "", "default"), change).into());
    }
    Remedy::proved(say!(
        "make Calico use the address that Kubernetes knows: IP_AUTODETECTION_METHOD=kubernetes-internal-ip in the calico-node DaemonSet. Its pods restart, and the Ceph daemons recover on their own. The wrong address belongs to another interface on {}, usually a bridge for containers or virtual machines",
        node
    ))
    .step(Command::disrupts(format!("kubectl -n {ns} set env daemonset/calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip")))
}

fn by_flannel(node: &str, own: &str, daemon_sets: &[DaemonSet]) -> Remedy {
    match daemon_sets.iter().find(|set| set.metadata.name.starts_with("kube-flannel")) {
        Some(set) => Remedy::proved(say!(
            "point Flannel to the right interface: --iface in the arguments of DaemonSet {}, or --iface-regex with a pattern that matches only the right addresses ({} is the address of {}). Its pods restart, and the Ceph daemons recover on their own",
            set.metadata.name,
            own,
            node
        ))
        .step(Mutation::OpenEditor(Object::new("daemonset", &set.metadata.namespace, &set.metadata.name)).into()),
        None => Remedy::proved(say!(
            "point Flannel to the interface that has {}: flannel-iface in /etc/rancher/k3s/config.yaml on {}. Restart K3s there; the Ceph daemons recover on their own",
            own,
            node
        ))
        .step(Command::disrupts("systemctl try-restart 'k3s*'").on(node).when("when the file is changed")),
    }
}

/// Nodes whose pods get addresses from the same range; reported once per pair, if daemons on one are unresponsive.
fn shared_ranges(nodes: &[CiliumNode], unheard: &Unheard<'_>) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (at, one) in nodes.iter().enumerate() {
        for other in &nodes[at + 1..] {
            let shared = one.ranges().find(|range| other.ranges().any(|it| overlap(range, &it)));
            let names = [one, other].map(|node| node.metadata.name.as_str());
            if let Some(range) = shared
                && names.iter().any(|name| unheard.contains_key(name))
            {
                findings.push(one_range(one, other, range, unheard));
            }
        }
    }
    findings
}

fn one_range(one: &CiliumNode, other: &CiliumNode, range: IpNet, unheard: &Unheard<'_>) -> Finding {
    // The one that came later took what was given already.
    let (older, newer) = match one.metadata.creation_timestamp <= other.metadata.creation_timestamp {
        true => (one, other),
        false => (other, one),
    };
    let (older, newer) = (&older.metadata, &newer.metadata);
    let summary = say!(
        "{} got pod range {} from Cilium, which {} already has, so traffic for one node's pods goes to the other",
        newer.name,
        range,
        older.name
    );
    let remedy = Remedy::proved(say!(
        "restart cilium-operator: it assigns {} a different range. Then delete the pods on {} that are on the pod network, so that they get addresses from it; those on {} become reachable again on their own",
        newer.name,
        newer.name,
        older.name
    ))
    .step(Mutation::Restart(Object::deployment("kube-system", "cilium-operator")).into())
    .step(others_on(&newer.name));
    let objects = [newer, older].map(ObjectRef::of::<CiliumNode>);
    let daemons = [newer, older].into_iter().filter_map(|meta| unheard.get(meta.name.as_str())).flatten();
    let seen = objects.clone().map(|object| Evidence::field(&object, "spec.ipam", range));
    let [first, second] = objects;
    Finding::critical(first, summary, remedy)
        .also([second])
        .at(daemons.cloned())
        .at([Place::node(&newer.name), Place::node(&older.name)])
        .since(newer.creation_timestamp)
        .evidence(seen)
}
