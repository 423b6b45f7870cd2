use std::collections::BTreeMap;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::driver_object;
use crate::facts::{Facts, Gap, both, kinds};
use crate::findings::about;
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::kube::Meta;
use crate::say;
use crate::shell::Command;
use crate::time;

check! {
    /// # What it finds
    /// A CSI driver is deployed twice under the same name.
    ///
    /// # What it looks at
    /// Workloads of one Ceph CSI driver in both layouts (Rook's own `csi-rbdplugin` alongside the ceph-csi-operator's
    /// `<driver>-nodeplugin`) in the operator's namespace, and DaemonSets in several namespaces that all serve the same
    /// driver name. A migration is allowed half an hour. A leftover ConfigMap is not a second layout.
    ///
    /// # Why it matters
    /// Both register the same driver name with the kubelet on the same socket and take it from each other; both
    /// controllers listen, and on the host network they need the same ports. Which one responds, and so whose images
    /// and settings apply, changes with every restart.
    ///
    /// # Confirm by hand
    /// `kubectl get daemonsets,deployments -A | grep -e csi-rbdplugin -e csi-cephfsplugin -e csi.ceph.com`
    ///
    /// # Fix
    /// Kernel mounts survive the loss of their node plugin if it is on the host network; ceph-fuse and rbd-nbd mounts
    /// die with it, so drain the node first if they are used. Keep the layout that the operator is configured for and
    /// delete the workloads of the other.
    ///
    /// # References
    /// Rook: Storage-Configuration/Ceph-CSI/ceph-csi-drivers; rook issue 5629 (two Rooks on one host network);
    /// `ROOK_USE_CSI_OPERATOR`, true by default since Rook 1.18, the only layout since 1.20.
    "CSI018" "two-layouts" Csi,
    needs: [CsiDeployments, DaemonSets, Operators],
    breaks: Driver,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (plugins, daemon_sets) = both(plugins(facts), facts.daemon_sets())?;
    if plugins.is_empty() {
        return Ok(Answered::NotApplicable("no Ceph CSI driver is deployed"));
    }
    let lasts = |metas: &[&Meta]| {
        let newest = metas.iter().filter_map(|meta| meta.creation_timestamp).max();
        !time::is_within(facts, newest, time::MAINTENANCE)
    };
    let mut findings = Vec::new();
    for family in ["rbd", "cephfs"] {
        let of_it = plugins.iter().filter(|plugin| plugin.is_of_family(family) && plugin.wanted > 0);
        let (new, old): (Vec<&Plugin<'_>>, Vec<_>) = of_it.partition(|plugin| plugin.is_of_csi_operator());
        let both: Vec<&Meta> = new.iter().chain(&old).map(|plugin| plugin.metadata).collect();
        if !new.is_empty() && !old.is_empty() && lasts(&both) {
            findings.extend(layouts(&old, &new));
        }
    }
    let mut by_driver: BTreeMap<&str, BTreeMap<&str, &Meta>> = BTreeMap::new();
    for daemon_set in daemon_sets.iter().filter(|daemon_set| daemon_set.status.desired_number_scheduled > 0) {
        let containers = &daemon_set.spec.template.spec.containers;
        if let Some(driver) = containers.iter().find_map(|container| container.flag("--drivername")) {
            by_driver.entry(driver).or_default().insert(&daemon_set.metadata.namespace, &daemon_set.metadata);
        }
    }
    let is_ours = |driver: &str| plugins.iter().any(|plugin| plugin.driver() == driver);
    let shared = by_driver.iter().filter(|(driver, by_ns)| by_ns.len() > 1 && is_ours(driver));
    let shared = shared.map(|(driver, by_ns)| (driver, by_ns.values().copied().collect::<Vec<_>>()));
    findings.extend(shared.filter(|(_, metas)| lasts(metas)).filter_map(|(driver, metas)| namespaces(driver, &metas)));
    Ok(Answered::judged(findings))
}

fn layouts(old: &[&Plugin<'_>], new: &[&Plugin<'_>]) -> Option<Finding> {
    let first = old.first()?;
    let names = |plugins: &[&Plugin<'_>]| listed(plugins.iter().map(|plugin| plugin.object()));
    let summary = say!("{} runs in two layouts: {} alongside {}", first.driver(), names(old), names(new));
    let ns = &first.metadata.namespace;
    let remedy = Remedy::proved(say!("check which layout is left over: the classic one if ROOK_USE_CSI_OPERATOR is true, or Rook is 1.20 or later").then_interrupting(say!("ceph-fuse and rbd-nbd mounts die with their node plugin, so drain a node first if it has any"), say!("If so, delete the classic layout's workloads one at a time")));
    let remedy = remedy.steps(old.iter().map(|plugin| {
        let delete = format!("kubectl -n {ns} delete {} {}", plugin.kind.kind.to_lowercase(), plugin.metadata.name);
        Command::disrupts(delete)
            .with_hazard(Hazard::StopIo)
            .when("if the operator is set to the ceph-csi-operator, and no such mount lives in it")
    }));
    let evidence = |plugin: &&Plugin<'_>| {
        Evidence::field(&plugin.object(), "status", format!("{} of {} ready", plugin.ready, plugin.wanted))
    };
    let finding = Finding::warning(first.object(), summary, remedy)
        .also(old.iter().skip(1).chain(new).map(|plugin| plugin.object()))
        .also([driver_object(first.driver())])
        .evidence(old.iter().chain(new).map(evidence));
    Some(finding)
}

fn namespaces(driver: &str, metas: &[&Meta]) -> Option<Finding> {
    let objects: Vec<ObjectRef> =
        metas.iter().map(|meta| ObjectRef::new(kinds::DAEMON_SET, &meta.namespace, &meta.name)).collect();

    let summary = say!("{} is served by node plugins in several namespaces: {}", driver, listed(&objects));
    let remedy = Remedy::proved(say!("find out which operator's node plugins serve the existing volumes, and keep those").then_interrupting(say!("a volume cannot change its driver, so check that the other operator has none"), say!("Remove the other operator's node plugins, or give its drivers their own name (its namespace, or CSI_DRIVER_NAME_PREFIX)")));
    let finding = about(Severity::Warning, &objects, summary, remedy)?.also([driver_object(driver)]);
    Some(finding.evidence(objects.iter().map(|object| Evidence::field(object, "--drivername", driver))))
}
