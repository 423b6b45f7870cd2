use std::collections::BTreeSet;

use serde_json::json;

use super::pods;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Culprit, Finding, Flaw, ObjectRef, Place, Summary, ValueSource};
use crate::cluster::net::multus::is_multus;
use crate::cluster::ovn::{app_of, namespace};
use crate::cure::host::{Cured, cure, without_tunnel_interface};
use crate::facts::{Facts, Gap, Select, both};
use crate::findings::sandbox::{Blame, failures};
use crate::hop::host::hosts;
use crate::objects::kube::{DaemonSet, Node};
use crate::products::kube_ovn::{CNI, OVS, OVS_DPDK, TUNNEL_INTERFACE};
use crate::say;

check! {
    /// # What it finds
    /// A label or annotation of a Node breaks its pod network.
    ///
    /// # What it looks at
    /// The nodes on which sandboxes fail or kube-ovn-cni is not Ready, beside all others: the labels that the
    /// DaemonSets of Kube-OVN and Multus select, and the interface in `ovn.kubernetes.io/tunnel_interface`.
    ///
    /// # Why it matters
    /// A DaemonSet removes its pod from a node that loses the label, and counts as healthy without it. kube-ovn-cni
    /// exits if the interface for its tunnels does not exist.
    ///
    /// # Confirm by hand
    /// `kubectl get node <node> -o jsonpath='{.metadata}'`, and the same for a node that works.
    ///
    /// # Fix
    /// Make the Node like the others.
    ///
    /// # References
    /// Kube-OVN: reference, "Annotation Usage"; pkg/daemon/config.go.
    "OVN017" "node-setting-differs" Ovn,
    needs: [Discovery, DaemonSets, PodTables, SandboxEvents, Nodes, Objects],
    breaks: Chassis,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let (agents, failures) = both(pods(facts, ns, "kube-ovn-cni-"), failures(facts))?;
    let served = BTreeSet::from_iter(agents.iter().filter(|it| it.is_well()).map(|it| &it.node));
    let unready =
        facts.nodes()?.iter().filter(|it| it.is_ready() && !served.contains(&it.name)).map(|it| it.name.as_str());
    let nodes = BTreeSet::from_iter(
        unready.chain(failures.groups.iter().map(|it| it.node.as_str())).filter(|it| !it.is_empty()),
    );
    let found = facts.each(nodes, |facts, name| {
        let Some(node) = facts.object::<Node>("", name)? else { return Ok(None) };
        let misses_multus = failures.blamed_on(Blame::Multus).any(|it| it.node == *name);
        // A node may be left out on purpose.
        let was_served = node.metadata.annotations.contains_key("ovn.kubernetes.io/chassis");
        let is_needed = was_served || failures.groups.iter().any(|it| it.node == *name);
        let label = if is_needed { lacks_label(facts, node, misses_multus)? } else { None };
        let interface = if served.contains(&node.metadata.name) { None } else { lacks_interface(facts, node)? };
        Ok(label.or(interface).map(|it| it.at([Place::node(*name)])))
    })?;
    Ok(Answered::judged(found.seen.into_iter().filter_map(|(_, it)| it).collect())
        .blind(found.blind)
        .blind(failures.blind))
}

/// Multus may be meant for some nodes only.
fn lacks_label(facts: &Facts<'_>, node: &Node, misses_multus: bool) -> Result<Option<Finding>, Gap> {
    let (name, sets) = (&node.metadata.name, facts.daemon_sets()?);
    let lacked = |set: &'_ DaemonSet| {
        let mut wanted = set.spec.template.spec.node_selector.iter();
        wanted
            .find(|(key, value)| node.metadata.labels.get(*key) != Some(value))
            .map(|(key, value)| (key.clone(), value.clone()))
    };
    let agents: [&dyn Fn(&&DaemonSet) -> bool; 3] =
        [&|it| matches!(app_of(it), Some(OVS | OVS_DPDK)), &|it| app_of(it) == Some(CNI), &|it| {
            misses_multus && is_multus(it)
        }];
    // Another DaemonSet may serve this kind of node.
    let mut unserved = agents.iter().filter(|is_it| sets.iter().filter(is_it).all(|it| lacked(it).is_some()));
    let Some((set, (key, value))) =
        unserved.find_map(|is_it| sets.iter().filter(is_it).find_map(|it| Some((it, lacked(it)?))))
    else {
        return Ok(None);
    };
    let others = Vec::from_iter(facts.list::<Node>(None, Select::all())?.iter().filter(|it| it.metadata.name != *name));
    let have_it = others.iter().all(|it| it.metadata.labels.get(&key) == Some(&value));
    // The kubelet sets these, so they are true.
    let is_of_kubelet = key.ends_with("kubernetes.io/os") || key.ends_with("kubernetes.io/arch");
    let own = node.metadata.labels.get(&key);
    if others.is_empty() || !have_it || (is_of_kubelet && own.is_some()) {
        return Ok(None);
    }
    let (object, label) = (ObjectRef::node(name), format!("{key}={value}"));
    let step = Mutation::patch(Object::node(name), json!({"metadata": {"labels": {&key: value}}}));
    let culprit = Culprit::new(object.clone(), format!("metadata.labels.{key}"), json!(own), Flaw::Differs).fitting(
        (value.into(), ValueSource::Computed),
        say!("give {} the label {}, which the other nodes have", name, label),
        step.into(),
    );
    let cause = say!("the node lacks the label {}, which that DaemonSet requires", label);
    let summary = Summary::from(say!("{} has no pod on {}", set.metadata.name, name)).because(cause);
    Ok(Some(Finding::critical(object, summary, culprit.remedy()).detail(key).evidence([culprit.evidence()])))
}

fn lacks_interface(facts: &Facts<'_>, node: &Node) -> Result<Option<Finding>, Gap> {
    let name = &node.metadata.name;
    // It may also be a list, a range or a regular expression.
    let is_name = |it: &&String| !it.is_empty() && it.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it));
    let Some(wanted) = node.metadata.annotations.get(TUNNEL_INTERFACE).filter(is_name) else { return Ok(None) };
    let Some(hosts) =
        hosts(facts, name, None)?.filter(|it| !it.own.seen.links.iter().any(|it| it.name.contains(wanted)))
    else {
        return Ok(None);
    };
    if let Some(difference) = hosts.of_link(wanted) {
        let Cured { cause, remedy, evidence } = cure(facts, &hosts, &difference)?;
        let summary = Summary::from(say!("kube-ovn-cni cannot start on {}", name)).because(cause);
        return Ok(Some(Finding::critical(ObjectRef::node(name), summary, remedy).detail(wanted).evidence([evidence])));
    }
    let (object, why) = (ObjectRef::node(name), say!("it has no such interface"));
    let culprit = Culprit::new(
        object.clone(),
        format!("metadata.annotations.{TUNNEL_INTERFACE}"),
        json!(wanted),
        Flaw::WrongKind(why),
    );
    let summary = Summary::from(say!("kube-ovn-cni cannot start on {}", name)).because(culprit.cause());
    let remedy = without_tunnel_interface(facts, name)?.blaming(&culprit);
    Ok(Some(Finding::critical(object, summary, remedy).detail(TUNNEL_INTERFACE).evidence([culprit.evidence()])))
}
