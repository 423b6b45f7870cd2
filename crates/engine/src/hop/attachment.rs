//! A NAD against the node of a pod that requests it: its plugins, and its master.

use std::collections::BTreeSet;

use serde_json::Value;

use super::host::peers;
use crate::cluster::net::multus::multus_pods;
use crate::cluster::node::node_access::Access;
use crate::facts::inspect::node::NodeOutput;
use crate::facts::{Facts, Gap, Inspection, both, optional};
use crate::objects::kube::Pod;
use crate::objects::multus::{NetworkAttachment, Selection, interfaces};

fn in_multus<'s>(
    facts: &Facts<'s>,
    node: &str,
    inspection: impl Fn(Access<'s>) -> Option<Inspection>,
) -> Result<Option<&'s NodeOutput>, Gap> {
    let facts = &facts.fresh();
    let read = || {
        let Some(row) = multus_pods(facts)?.into_iter().find(|it| it.node == node && it.is_well()) else {
            return Ok(None);
        };
        let found = Access::all_of(facts.pod(&row.ns, &row.name)?).find_map(|it| Some((it, inspection(it)?)));
        found.map(|(it, inspection)| facts.inspect(it.pod, &it.container.name, inspection)).transpose()
    };
    Ok(optional(read())?.flatten())
}

/// The CNI files of a node, as its Multus sees them. `None` if that has no binaries in sight.
pub(crate) fn cni_files<'s>(facts: &Facts<'s>, node: &str) -> Result<Option<&'s NodeOutput>, Gap> {
    Ok(in_multus(facts, node, Access::cni)?.filter(|it| it.cni_binaries.iter().any(|it| it.starts_with("multus"))))
}

/// The path of the socket or file whose name ends so, and a peer that has it, if the node lacks it.
pub(crate) fn lacks_path<'s>(facts: &Facts<'s>, node: &str, name: &str) -> Result<Option<(&'s str, &'s str)>, Gap> {
    let path = |files: &'s NodeOutput| files.cni_paths.iter().find(|it| it.ends_with(name)).map(String::as_str);
    let peers = optional(peers(&facts.fresh(), node, None))?.unwrap_or_default();
    let (own, peers) = both(cni_files(facts, node), facts.fresh().each(peers, |facts, it| cni_files(facts, it)))?;
    let found = peers.seen.into_iter().find_map(|(peer, files)| Some((path(files?)?, peer)));
    Ok(found.filter(|_| own.is_some_and(|it| path(it).is_none())))
}

/// The configuration with which running OSDs have got a network, from the cache of Multus. `None` unless they agree, and it has nothing of one pod.
pub(crate) fn in_use(facts: &Facts<'_>, network: &Selection) -> Result<Option<String>, Gap> {
    const NODES: usize = 3;
    let osds = optional(facts.fresh().osd_pods())?.unwrap_or_default().iter().filter(|it| it.is_well());
    let nodes = BTreeSet::from_iter(osds.clone().map(|it| it.node.as_str()));
    let attached = Inspection::Attached(facts.cluster()?.ns.clone());
    let has_cache = |it: Access<'_>| it.mount(|path| path == "/var/lib/cni/multus").map(|_| attached.clone());
    let read = facts.each(nodes.into_iter().take(NODES), |facts, node| in_multus(facts, node, has_cache))?;
    let all = read.seen.iter().filter_map(|(_, it)| *it).flat_map(|it| &it.attached);
    // The cache has no namespace of a NAD.
    let opened = facts.each(all.filter(|(pod, _)| osds.clone().any(|it| it.name == *pod)), |facts, (pod, _)| {
        facts.pod(&facts.cluster()?.ns, pod)
    })?;
    let has_it =
        |pod: &Pod| interfaces(pod).ok().flatten().into_iter().flatten().any(|it| it.name == network.full_name());
    let all = opened
        .seen
        .iter()
        .filter(|(_, pod)| has_it(pod))
        .filter_map(|((_, it), _)| serde_json::from_str::<Value>(it).ok());
    let configs = BTreeSet::from_iter(all.filter(|it| it["name"] == *network.name).map(|it| it.to_string()));
    let is_general =
        |it: &&String| !["deviceID", "pciBusID", "runtimeConfig", "\"args\""].iter().any(|key| it.contains(key));
    Ok(configs.first().filter(|_| configs.len() == 1).filter(is_general).cloned())
}

/// The binaries that it calls.
pub(crate) fn plugins(nad: &NetworkAttachment) -> Vec<String> {
    let all = nad.plugins().unwrap_or_default().into_iter().flat_map(|it| [it.kind, it.ipam.kind]);
    all.filter(|it| !it.is_empty()).collect()
}

/// The interface of the host that its own is created on, and the MTU that it asks for.
pub(crate) fn master(nad: &NetworkAttachment) -> Option<(String, Option<u64>)> {
    let first = nad.plugins().ok()?.into_iter().next().filter(|it| it.link_in_container != true)?;
    let name =
        first.master.as_str().filter(|it| !it.is_empty() && ["macvlan", "ipvlan", "vlan"].contains(&&*first.kind))?;
    Some((name.to_owned(), first.mtu.as_u64().filter(|it| *it > 0)))
}
