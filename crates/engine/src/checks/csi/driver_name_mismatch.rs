use std::collections::{BTreeMap, BTreeSet};

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::check::{Basis, Source};
use crate::cluster::csi::csi_plugins::{Plugin, is_ceph_driver, plugins};
use crate::cluster::csi::{ceph_classes, driver_object};
use crate::cluster::names::class_objects;
use crate::cure::storage_class::recreate_class;
use crate::facts::{Facts, Gap, both, kinds};
use crate::lang::listed;
use crate::objects::kube::StorageClass;
use crate::products::ceph_csi::family;
use crate::say;

check! {
    /// # What it finds
    /// A StorageClass or volume names a CSI driver that nothing provides.
    ///
    /// # What it looks at
    /// The drivers that StorageClasses and VolumeAttachments name, and the `--drivername` of the DaemonSets in all
    /// namespaces. A driver that the operator should deploy but does not is covered by CSI001.
    ///
    /// # Why it matters
    /// A driver's name starts with the namespace of the operator that deploys it (or, up to Rook 1.19, with
    /// `CSI_DRIVER_NAME_PREFIX`), not with that of the CephCluster. Nothing handles a PVC whose StorageClass names a
    /// different driver: it stays Pending without any error. A volume keeps the name in its PersistentVolume forever,
    /// so moving the operator to another namespace strands existing volumes.
    ///
    /// # Confirm by hand
    /// `kubectl get storageclass,csidriver` and
    /// `kubectl get pv -o custom-columns=NAME:.metadata.name,DRIVER:.spec.csi.driver`
    ///
    /// # Fix
    /// For a new class: recreate it with the name that is served, as its provisioner cannot be changed. If volumes
    /// exist under the old name, serve that name again: from Rook 1.20, with a Driver resource of that name. Before
    /// 1.20 that renames the drivers, and cuts off the volumes of the present name. Only if there are none, move the
    /// operator to its old namespace or set `CSI_DRIVER_NAME_PREFIX`.
    ///
    /// # References
    /// Rook: Storage-Configuration/Block-Storage-RBD/block-storage, "provisioner"; Helm chart value
    /// `csi.csiDriverNamePrefix`.
    "CSI007" "driver-name-mismatch" Csi,
    needs: [CsiDeployments, DaemonSets, StorageClasses, Attachments, Operators],
    breaks: Driver,
}

/// Objects that reference an unserved driver.
#[derive(Default)]
struct Users<'s> {
    classes: Vec<&'s StorageClass>,
    attachments: Vec<ObjectRef>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((plugins, classes), (daemon_sets, attachments)) =
        both(both(plugins(facts), ceph_classes(facts)), both(facts.daemon_sets(), facts.attachments()))?;
    let containers = daemon_sets.iter().flat_map(|daemon_set| &daemon_set.spec.template.spec.containers);
    let served: BTreeSet<&str> =
        containers.filter_map(|container| container.flag("--drivername")).filter(|name| is_ceph_driver(name)).collect();
    if served.is_empty() {
        return Ok(Answered::NotApplicable("no Ceph CSI driver is deployed"));
    }
    let ns = &facts.cluster()?.operator_ns;
    let mut users: BTreeMap<&str, Users<'_>> = BTreeMap::new();
    for class in classes.values() {
        users.entry(&class.provisioner).or_default().classes.push(class);
    }
    for row in attachments.iter().filter(|row| is_ceph_driver(&row.attacher)) {
        let object = ObjectRef::new(kinds::VOLUME_ATTACHMENT, "", &row.name);
        users.entry(&row.attacher).or_default().attachments.push(object);
    }
    users.retain(|driver, _| !served.contains(driver) && !is_missing(ns, driver, &plugins));
    let findings = users.iter().map(|(driver, users)| {
        let mut found = finding(driver, users, &served);
        // A class that is newer than the driver has not lost it to a rename.
        let deployed = plugins
            .iter()
            .filter(|it| family(it.driver()) == family(driver))
            .map(|it| it.metadata.creation_timestamp)
            .max();
        let is_newer =
            |class: &&StorageClass| deployed.flatten().is_some_and(|at| class.metadata.creation_timestamp > Some(at));
        let is_certain = users.attachments.is_empty() && users.classes.iter().all(is_newer);
        found.remedy.basis = if is_certain { Basis::Tested } else { Basis::Likely };
        found
    });
    Ok(Answered::judged(findings.collect()))
}

/// Whether this operator should serve the name and has not deployed the driver.
fn is_missing(ns: &str, driver: &str, plugins: &[Plugin<'_>]) -> bool {
    let own = driver.strip_prefix(ns).and_then(|rest| rest.strip_prefix('.'));
    let Some(family) = own.and_then(|rest| rest.strip_suffix(".csi.ceph.com")) else { return false };
    let of_it = || plugins.iter().filter(|plugin| plugin.is_of_family(family));
    !(of_it().any(Plugin::is_controller) && of_it().any(Plugin::is_node_plugin))
}

fn finding(driver: &str, users: &Users<'_>, drivers: &BTreeSet<&str>) -> Finding {
    let served = &say!("{}", listed(drivers.iter().copied()));
    let classes = class_objects(users.classes.iter().copied());
    let named = listed(&classes);
    let summary = match (classes.is_empty(), users.attachments.len()) {
        (true, attached) => say!("{} attached volumes use {}, which nothing serves", attached, driver)
            .with_headline(say!("{} attached volumes use driver {}, which is not deployed", attached, driver)),
        (false, 0) => say!("{} references driver {}, which nothing serves", named, driver).with_headline(say!(
            "{} uses driver {}, which is not deployed",
            named,
            driver
        )),
        (false, attached) => {
            say!("{} and {} attached volumes reference driver {}, which nothing serves", named, attached, driver)
                .with_headline(say!(
                    "{} and {} attached volumes use driver {}, which is not deployed",
                    named,
                    attached,
                    driver
                ))
        }
    };
    let remedy = if users.attachments.is_empty() {
        Remedy::guided(say!(
            "recreate the StorageClass with a deployed provisioner ({}): the field is immutable",
            served
        ))
    } else {
        Remedy::guided(say!("redeploy {}, as of Rook 1.20 with a Driver resource of that name: volumes cannot change their driver, and without it these cannot be detached or mounted elsewhere", driver).then_interrupting(say!("the volumes of the present driver name are then no longer served, so check that there are none"), say!("Before 1.20, restore the name with the operator namespace or CSI_DRIVER_NAME_PREFIX")))
    };
    let fitting = drivers.iter().find(|other| family(other) == family(driver));
    let remedy = match fitting.filter(|_| users.attachments.is_empty()) {
        Some(other) => remedy.steps(classes.iter().map(|class| {
            let recreate = recreate_class(&class.name, &serde_json::json!({"provisioner": other}));
            recreate.when("if its clusterID and Secrets are of a cluster that this driver serves")
        })),
        None => remedy,
    };

    let served = Evidence::new(Source::Other("DaemonSets of all namespaces"), "--drivername", served.english());
    Finding::warning(driver_object(driver), summary, remedy)
        .evidence(classes.iter().map(|class| Evidence::field(class, "provisioner", driver)))
        .evidence(users.attachments.first().map(|object| Evidence::field(object, "spec.attacher", driver)))
        .evidence([served])
        .also(classes)
}
