//! The network of a pod whose sandbox has failed.

use super::{Outcome, Route};
use crate::cluster::net::multus::multus_pods;
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::ovn;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both, optional};
use crate::hop::attachment::{cni_files, master, plugins};
use crate::hop::host::links;
use crate::hop::records::books;
use crate::objects::kube::Pod;
use crate::objects::multus::{Selection, wanted_networks};
use crate::products::kube_ovn::AGENTS;
use crate::say;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Option<Route>, Gap> {
    let (pod, events) = both(facts.object::<Pod>(ns, name), optional(facts.sandbox_events()))?;
    let has_failed = events.into_iter().flatten().any(|it| it.is_about("Pod", ns, name));
    let Some(pod) = pod.filter(|it| has_failed && !it.has_sandbox() && !it.spec.host_network) else { return Ok(None) };
    let node = pod.spec.node_name.as_str();
    let mut route = Route::new(say!("network on {}", node));
    let multus = optional(multus_pods(facts))?.unwrap_or_default();
    if !multus.is_empty() {
        let own = multus.into_iter().filter(|it| it.node == node);
        route = route.then(say!("{} runs", "Multus"), || runs(facts, own))?.then(say!("CNI configuration"), || {
            let files = cni_files(facts, node)?.and_then(|it| it.cni_configuration.as_ref());
            Ok(files.map_or(Outcome::Unknown, |it| Outcome::of(it.iter().any(|(_, is_multus)| *is_multus))))
        })?;
    }
    route = match ovn::namespace(facts) {
        Ok(ns) => of_kube_ovn(facts, route, ns, pod)?,
        Err(Gap::Wanted(wanted)) => return Err(Gap::Wanted(wanted)),
        Err(_) => route,
    };
    for network in wanted_networks(pod).unwrap_or_default() {
        route = of_nad(facts, route, network, node)?;
    }
    Ok(Some(route).filter(|it| !it.hops.is_empty()))
}

fn runs<'r>(facts: &Facts<'_>, pods: impl Iterator<Item = &'r PodRow>) -> Result<Outcome, Gap> {
    pods.max_by_key(|it| it.is_well()).map_or(Ok(Outcome::Failed), |it| Outcome::by_status(facts, &Subject::pod(it)))
}

fn of_kube_ovn(facts: &Facts<'_>, route: Route, ns: &str, pod: &Pod) -> Result<Route, Gap> {
    let agents = |name: &str| Ok::<_, Gap>(PodRow::named(facts.pods_where(ns, AGENTS)?, name).iter());
    let here = |name: &str| runs(facts, agents(name)?.filter(|it| it.node == pod.spec.node_name));
    route
        .then(say!("{} runs", "kube-ovn-cni"), || here("kube-ovn-cni-"))?
        .then(say!("{} runs", "ovs-ovn"), || here("ovs-ovn-"))?
        .then(say!("{} runs", "ovn-central"), || {
            let pods = ovn::central(facts, ns)?;
            Ok(if pods.is_empty() { Outcome::Unknown } else { Outcome::of(pods.iter().any(Pod::is_ready)) })
        })?
        .then(say!("{} runs", "kube-ovn-controller"), || runs(facts, agents("kube-ovn-controller-")?))?
        .then_by(say!("address from its Subnet"), "kubectl get subnets.kubeovn.io".into(), || {
            Ok(Outcome::of(pod.metadata.annotations.get("ovn.kubernetes.io/allocated").is_some_and(|it| it == "true")))
        })
}

fn of_nad(facts: &Facts<'_>, route: Route, selection: Selection, node: &str) -> Result<Route, Gap> {
    let (name, show) =
        (selection.name.clone(), format!("kubectl -n {} get net-attach-def {} -o yaml", selection.ns, selection.name));
    let Some(all) = optional(facts.network_attachments())? else {
        return route.then(say!("NAD {}", name), || Ok(Outcome::Unknown));
    };
    let nad = all.iter().find(|it| it.full_name() == selection.full_name());
    // Without a configuration, Multus takes a file of the node.
    let is_valid = nad.is_some_and(|it| it.plugins().is_ok() || it.spec.config.trim().is_empty());
    let route = route.then_by(say!("NAD {}", name), show, || Ok(Outcome::of(is_valid)))?;
    let Some(nad) = nad.filter(|it| it.plugins().is_ok()) else { return Ok(route) };
    let mut route = route.then(say!("its plugins"), || {
        let files = cni_files(facts, node)?;
        Ok(files.map_or(Outcome::Unknown, |files| {
            Outcome::of(plugins(nad).iter().all(|it| files.cni_binaries.contains(it)))
        }))
    })?;
    if let Some((master, mtu)) = master(nad) {
        route = route.then(say!("master {}", master), || {
            let fits = |it: &crate::facts::inspect::links::Link| !it.is_down && mtu.is_none_or(|mtu| mtu <= it.mtu);
            Ok(links(facts, node)?.map_or(Outcome::Unknown, |it| Outcome::of(it.link(&master).is_some_and(fits))))
        })?;
    }
    route.then(say!("free address"), || {
        let networks = [StorageNetwork { role: "", selection, attachment: Some(nad) }];
        let books = books(facts, &networks)?;
        Ok(if books.is_empty() { Outcome::Unknown } else { Outcome::of(!books.iter().any(|it| it.is_full())) })
    })
}
