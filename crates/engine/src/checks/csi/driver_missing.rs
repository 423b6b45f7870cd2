mod no_node_plugin;
mod refused_driver;

use std::collections::BTreeMap;

use serde_json::json;

use self::refused_driver::owner;
use super::maker;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::check::{Source, Summary};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::{ceph_classes, driver_object};
use crate::cluster::names::{class_objects, grouped};
use crate::cluster::rook::operator::{OPERATOR_CONFIG, configure, rook_version};
use crate::facts::{Facts, Gap, Unknown, both, kinds};
use crate::objects::kube::{ConfigMap, Event, StorageClass};
use crate::products::ceph_csi::{self, install_drivers};
use crate::say;
use crate::shell::{Command, Install};
use crate::time;

check! {
    /// # What it finds
    /// The CSI driver that a StorageClass needs is not deployed, or only partly.
    ///
    /// # What it looks at
    /// For each StorageClass of this operator's own drivers (`<operator namespace>.rbd.csi.ceph.com` and `.cephfs.`):
    /// the controller Deployment and the node plugin DaemonSet, in either layout, and the CSIDriver; and FailedCreate
    /// events on these workloads about a ServiceAccount that does not exist. If the ceph-csi-operator deploys the
    /// drivers, also whether it treats the CSIDriver as its own, and what it logs. A driver with an attached volume or a
    /// Bound PVC needs a node plugin pod on some node, whatever its name and its StorageClasses, also without Rook.
    ///
    /// # Why it matters
    /// Without the controller nothing is created, deleted, resized or attached; without the node plugin nothing is
    /// mounted. Existing mounts keep working.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get deployments,daemonsets,serviceaccounts | grep -i csi`, and
    /// `kubectl get csidrivers`; with the ceph-csi-operator also `kubectl get drivers.csi.ceph.io -A`.
    ///
    /// # Fix
    /// Up to Rook 1.19 the operator deploys the drivers: check `ROOK_CSI_ENABLE_RBD`, `ROOK_CSI_ENABLE_CEPHFS` and
    /// `ROOK_CSI_DISABLE_DRIVER`, then restart it. From 1.20 the administrator manages the Driver resources: reapply
    /// `csi-operator.yaml` and `operator.yaml`, or the Helm chart `ceph-csi-drivers`. Missing ServiceAccounts are
    /// defined in `common.yaml` (classic) or `csi-operator.yaml`. Use your own copy of the manifests, or your Helm
    /// values: the stock ones reset your settings.
    ///
    /// # References
    /// Rook: Storage-Configuration/Ceph-CSI/ceph-csi-drivers; upgrade guide of Rook 1.20 (classic CSI removed).
    "CSI001" "driver-missing" Csi,
    needs: [
        Discovery, CephClusters, Operators, CsiDeployments, DaemonSets, StorageClasses, CsiDrivers, OperatorEvents, CsiPods,
        Attachments, Claims, Nodes, Objects, Logs,
    ],
    breaks: Driver,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((plugins, classes), (drivers, events)) =
        both(both(plugins(facts), ceph_classes(facts)), both(facts.csi_driver_objects(), facts.operator_events()))?;
    if facts.is_without_rook() {
        let mut gaps = Vec::new();
        return Ok(Answered::judged(unmountable(facts, &plugins, &classes, &mut gaps)?).blind(gaps));
    }
    let is_new = time::is_within(facts, facts.ceph_cluster()?.metadata.creation_timestamp, time::STAGE);
    let ns = &facts.cluster()?.operator_ns;
    let mut findings: Vec<Finding> =
        plugins.iter().filter_map(|plugin| without_account(facts, plugin, events)).collect();
    let mut refused: BTreeMap<&str, Vec<&StorageClass>> = BTreeMap::new();
    for (driver, classes) in grouped(classes.values().map(|class| (class.provisioner.as_str(), *class))) {
        let Some(family) = family(ns, driver).filter(|_| !is_new) else { continue };
        let of_it = || plugins.iter().filter(|plugin| plugin.is_of_family(family));
        let missing = match (of_it().any(Plugin::is_controller), of_it().any(Plugin::is_node_plugin)) {
            (true, true) if drivers.iter().any(|object| object.metadata.name == driver) => continue,
            // The drivers have another name: CSI007 says so.
            (true, true) if !of_it().any(|plugin| plugin.driver() == driver) => continue,
            (true, true) => {
                findings.push(unregistered(facts, driver)?);
                continue;
            }
            (false, false) if owner(facts)?.map_or(Ok(false), |owner| owner.refuses(facts, driver, drivers))? => {
                refused.insert(driver, classes);
                continue;
            }
            (false, false) => say!("neither a controller nor a node plugin"),
            (false, true) => say!("no controller"),
            (true, false) => say!("no node plugin"),
        };
        findings.push(absent(facts, driver, family, &missing, &classes)?);
    }
    let names: Vec<&str> = refused.keys().copied().collect();
    let of_refused = class_objects(refused.into_values().flatten());
    if let Some(owner) = (!names.is_empty()).then(|| owner(facts)).transpose()?.flatten() {
        findings.extend(owner.refused(facts, &names, drivers, of_refused)?);
    }
    let mut gaps = Vec::new();
    let mut unmountable = unmountable(facts, &plugins, &classes, &mut gaps)?;
    unmountable
        .retain(|new| findings.iter().all(|it| it.severity < new.severity || !it.objects.contains(&new.objects[0])));
    findings.extend(unmountable);
    Ok(Answered::judged(findings).blind(gaps))
}

/// The drivers that have volumes, and no node plugin on any node.
fn unmountable(
    facts: &Facts<'_>,
    plugins: &[Plugin<'_>],
    classes: &BTreeMap<&str, &StorageClass>,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    let without_pod = no_node_plugin::findings(facts, plugins, classes, gaps)?;
    Ok([without_pod, without_daemon_set(facts, plugins, classes, gaps)?].concat())
}

/// The drivers that have a controller and volumes, but no DaemonSet.
fn without_daemon_set(
    facts: &Facts<'_>,
    plugins: &[Plugin<'_>],
    classes: &BTreeMap<&str, &StorageClass>,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    let drivers = plugins.iter().filter_map(|it| Some((it.driver(), ceph_csi::family(it.driver())?)));
    let lacking =
        drivers.filter(|(_, family)| !plugins.iter().any(|it| it.is_node_plugin() && it.is_of_family(family)));
    let read = facts.each(BTreeMap::from_iter(lacking), |facts, (driver, family)| {
        let Some(volume) = no_node_plugin::volume(facts, driver, classes)? else { return Ok(None) };
        let missing = say!("no node plugin");
        let finding = match facts.is_without_rook() {
            true => absent_without_rook(driver, &missing),
            false => absent(facts, driver, family, &missing, &[])?,
        };
        Ok(Some(finding.evidence([volume])))
    })?;
    gaps.extend(read.blind);
    Ok(read.seen.into_iter().filter_map(|(_, it)| it).collect())
}

/// `rbd` or `cephfs` if the driver is one that this operator deploys.
fn family(ns: &str, driver: &str) -> Option<&'static str> {
    let kind = driver.strip_prefix(ns)?.strip_prefix('.')?.strip_suffix(".csi.ceph.com")?;
    ["rbd", "cephfs"].into_iter().find(|family| *family == kind)
}

fn absent(
    facts: &Facts<'_>,
    driver: &str,
    family: &str,
    missing: &Text,
    classes: &[&StorageClass],
) -> Result<Finding, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let (settings, version) = both(facts.object::<ConfigMap>(ns, OPERATOR_CONFIG), rook_version(facts))?;
    let value = |key: &str| settings.and_then(|map| map.data.get(key)).map_or("", String::as_str);
    let enable = format!("ROOK_CSI_ENABLE_{}", family.to_uppercase());
    // From Rook 1.20 on no setting of the operator has a say.
    let of_admin = version.filter(|version| *version >= (1, 20, 0));
    let switches = [(enable.as_str(), "false", "true"), ("ROOK_CSI_DISABLE_DRIVER", "true", "false")];
    let off = switches.into_iter().find(|(key, is, _)| of_admin.is_none() && value(key) == *is);
    let remedy = match (off, of_admin) {
        (Some((key, is, wanted)), _) => {
            Remedy::guided(say!("change the operator setting {} from {} if these volumes are needed", key, is))
                .step(configure(ns, json!({key: wanted})))
        }
        (None, Some((major, minor, patch))) => Remedy::guided(say!(
            "reapply this version's csi-operator.yaml and operator.yaml, or the ceph-csi-drivers Helm chart: as of Rook 1.20, the administrator creates the Driver resources. Use your own copy of the manifests, or your Helm values: the stock ones reset your settings"
        ))
        .step(Command::disrupts(install_drivers(ns, &format!("v{major}.{minor}.{patch}"))).for_install(Install::HELM).when("with Helm, if that chart is not installed, and with driver names that begin with the operator's namespace"))
        .step(Command::disrupts("kubectl apply -f csi-operator.yaml -f operator.yaml").when("without Helm, with your own manifests").for_install(Install::MANIFESTS)),
        (None, None) => maker(facts)?,
    };
    let complaint = owner(facts)?.map_or(Ok(None), |owner| owner.complaint(facts, driver))?;
    let (why, said) = complaint.unzip();
    let summary = match why {
        Some(why) => Summary::quoting(say!("there is {} for {}, so its volumes cannot be used", missing, driver), &why),
        None => say!("there is {} for {}: its volumes cannot be used", missing, driver).into(),
    };
    let object = driver_object(driver);
    let workloads = format!("Deployments and DaemonSets in {ns}");
    let workloads =
        Evidence::new(Source::Other(&workloads), "", format!("{} of {family} among them", missing.english()));
    let settings = ObjectRef::new(kinds::CONFIG_MAP, ns, OPERATOR_CONFIG);
    let classes = class_objects(classes.iter().copied());
    let finding = Finding::critical(object, summary, remedy)
        .evidence(said)
        .evidence([workloads])
        .evidence(classes.iter().map(|class| Evidence::field(class, "provisioner", driver)))
        .evidence(off.map(|(key, is, _)| Evidence::field(&settings, format!("data.{key}"), is)))
        .also(classes);
    Ok(finding)
}

fn absent_without_rook(driver: &str, missing: &Text) -> Finding {
    let summary = say!("there is {} for {}: its volumes cannot be used", missing, driver);
    let remedy = Remedy::advice(say!(
        "upgrade the driver's Helm release with your current values, or reapply your manifest of its DaemonSet"
    ));
    Finding::critical(driver_object(driver), summary, remedy)
}

fn unregistered(facts: &Facts<'_>, driver: &str) -> Result<Finding, Gap> {
    let object = driver_object(driver);
    let summary =
        say!("the object {} is missing: Kubernetes attaches and mounts with defaults that may be wrong", object);
    let evidence = Evidence::field(&object, "metadata", "no such CSIDriver, though the driver is deployed");
    Ok(Finding::warning(object, summary, maker(facts)?).evidence([evidence]))
}

/// A workload whose pods are refused because their ServiceAccount does not exist.
fn without_account(facts: &Facts<'_>, plugin: &Plugin<'_>, events: &[Event]) -> Option<Finding> {
    let name = &plugin.metadata.name;
    let is_about = |event: &Event| {
        let of = &event.involved_object.name;
        // A Deployment's pods are created by a ReplicaSet, whose name adds a hash.
        of == name || of.rsplit_once('-').is_some_and(|(deployment, _)| deployment == name)
    };
    let is_current = |event: &Event| {
        event.last_seen().is_some_and(|seen| facts.now().duration_since(seen) <= time::RECONCILE_REPEAT)
    };
    let says = |event: &Event| event.message.contains("serviceaccount") && event.message.contains("not found");
    let refused = events.iter().filter(|event| event.reason == "FailedCreate" && is_about(event) && says(event));
    let event = refused.filter(|event| is_current(event)).max_by_key(|event| event.last_seen())?;
    let account = &plugin.template.spec.service_account_name;
    let ns = &plugin.metadata.namespace;
    let source = if plugin.is_of_csi_operator() { "csi-operator.yaml" } else { "common.yaml" };
    let summary =
        say!("the pods of {} cannot be created: ServiceAccount {}/{} does not exist", plugin.object(), ns, account);
    let remedy = Remedy::advice(say!(
        "reapply {} from the installed Rook version, or upgrade its Helm release; the pods are then created automatically. Use your own copy of the manifests, or your Helm values: the stock ones reset your settings",
        source
    ));
    let finding = Finding::critical(plugin.object(), summary, remedy)
        .also([driver_object(plugin.driver())])
        .since(event.first_seen())
        .evidence([Evidence::event(event)]);
    Some(finding)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_operators_own_drivers_are_expected() {
        for (driver, expected) in [
            ("rook-ceph.rbd.csi.ceph.com", Some("rbd")),
            ("rook-ceph.cephfs.csi.ceph.com", Some("cephfs")),
            ("rook-ceph.nfs.csi.ceph.com", None),
            ("other.rbd.csi.ceph.com", None),
            ("rbd.csi.ceph.com", None),
        ] {
            assert_eq!(family("rook-ceph", driver), expected, "{driver}");
        }
    }
}
