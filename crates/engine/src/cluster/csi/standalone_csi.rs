//! Drivers that someone installed without Rook, from the charts or the manifests of ceph-csi.

use std::collections::{BTreeMap, BTreeSet};

use super::csi_plugins::Plugin;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Each, Facts, Gap, PodRowTable, Settled, both};
use crate::objects::kube::{DaemonSet, Template};
use crate::products::ceph_csi::{FAMILIES, family};

/// `rbd` of a workload whose container serves volumes of RBD, whatever its names are.
pub(crate) fn served_family(template: &Template) -> Option<&'static str> {
    let mut containers = template.spec.containers.iter();
    containers.find_map(|container| {
        let driver = container.flag("--drivername")?;
        let told = FAMILIES.into_iter().find(|family| container.flag("--type") == Some(family));
        told.or_else(|| family(driver))
    })
}

/// The DaemonSets of such drivers. A Rook operator owns the plugins in its namespace, and leaves those it created behind
/// when removed.
fn daemon_sets<'s>(facts: &Facts<'s>) -> Result<impl Iterator<Item = &'s DaemonSet>, Gap> {
    let (daemon_sets, operators) = both(facts.daemon_sets(), facts.operators())?;
    let is_rooks = |set: &DaemonSet| {
        operators.iter().any(|operator| operator.metadata.namespace == set.metadata.namespace)
            || set.metadata.controller().is_some_and(|owner| owner.name == OPERATOR)
    };
    Ok(daemon_sets.iter().filter(move |set| served_family(&set.spec.template).is_some() && !is_rooks(set)))
}

/// The namespaces that have node plugins of their own, each with the names of its drivers.
pub(crate) fn installations<'s>(facts: &Facts<'s>) -> Result<BTreeMap<&'s str, BTreeSet<&'s str>>, Gap> {
    let mut found: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for set in daemon_sets(facts)? {
        let containers = &set.spec.template.spec.containers;
        let drivers = containers.iter().filter_map(|container| container.flag("--drivername"));
        found.entry(&set.metadata.namespace).or_default().extend(drivers);
    }
    Ok(found)
}

/// Pods of node plugins running alongside Rook's, if not all are ready. A user who cannot read the operators cannot
/// determine ownership and sees only their own.
pub(crate) fn beside_rook<'s>(facts: &Facts<'s>) -> Result<Each<Plugin<'s>, PodRowTable<'s>>, Gap> {
    let is_short = |set: &&DaemonSet| set.status.number_ready < set.status.desired_number_scheduled;
    let sets = match daemon_sets(facts).settled()? {
        Ok(sets) => sets,
        Err(unknown) => {
            let is_suspect = |set: &DaemonSet| is_short(&set) && served_family(&set.spec.template).is_some();
            let matters = facts.daemon_sets().is_ok_and(|all| all.iter().any(is_suspect));
            return Ok(Each { seen: Vec::new(), blind: Vec::from_iter(matters.then_some(unknown)) });
        }
    };
    let short = sets.filter(|set| !facts.is_without_rook() && is_short(set));
    let short = short.map(|set| (Plugin::of_daemon_set(set), set.pod_labels()));
    let read = facts.each(short, |facts, (plugin, labels)| facts.pods_where(&plugin.metadata.namespace, labels))?;
    Ok(Each { seen: read.seen.into_iter().map(|((plugin, _), rows)| (plugin, rows)).collect(), blind: read.blind })
}

/// Whether this driver's volumes belong to the installation being diagnosed: those of its own drivers and, for the first
/// installation, also those that no driver serves.
pub(crate) fn is_ours(facts: &Facts<'_>, driver: &str) -> Result<bool, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    if !facts.is_without_rook() {
        return Ok(true);
    }
    // They were read when the installation was found, whatever a check says that it reads.
    let all = installations(&facts.fresh())?;
    let server = all.iter().find(|(_, drivers)| drivers.contains(driver)).or(all.first_key_value());
    Ok(server.is_none_or(|(of, _)| *of == ns))
}
