//! Volumes of device sets that hold a filesystem before anybody has written to them.

use std::collections::BTreeMap;

use crate::check::{Finding, ObjectRef, Place, Remedy};
use crate::cluster::osd::prepare_log;
use crate::cluster::osd::prepare_log::{PrepareLog, Verdict};
use crate::cluster::rook::operator;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, LogLine, Settled, kinds};
use crate::lang::listed;
use crate::objects::kube::Claim;
use crate::say;
use crate::shell::Command;

/// Where a prepare job finds the device of its PVC.
const MOUNTED: &str = "/mnt/";
const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

/// A volume that is not empty.
struct Formatted<'s> {
    pod: &'s PodRow,
    claim: String,
    line: &'s LogLine,
    filesystem: String,
}

/// One finding per StorageClass. Manually added disks may hold data and are not reported here.
pub(crate) fn formatted<'s>(
    facts: &Facts<'s>,
    logs: &[(&'s PodRow, PrepareLog<'s>)],
) -> Result<(Vec<Finding>, Vec<&'s str>), Gap> {
    let devices = logs.iter().flat_map(|(pod, log)| log.devices.iter().map(move |device| (*pod, device)));
    let claimed = devices.filter_map(|(pod, device)| match (&device.verdict, device.name.strip_prefix(MOUNTED)) {
        (Verdict::Filesystem(kind), Some(pvc)) if kind != "ceph_bluestore" => {
            Some(Formatted { pod, claim: pvc.to_owned(), line: device.line, filesystem: kind.clone() })
        }
        _ => None,
    });
    let opened = facts.each(claimed, |facts, it| facts.object::<Claim>(&it.pod.ns, &it.claim))?;
    let mut alike: BTreeMap<(&str, &str), Vec<Formatted<'s>>> = BTreeMap::new();
    for (volume, pvc) in opened.seen {
        let classes = facts.storage_classes().settled()?.unwrap_or_default();
        let class =
            classes.iter().find(|class| pvc.is_some_and(|it| it.spec.storage_class_name == class.metadata.name));
        let Some(class) = class.filter(|class| class.provisioner != NO_PROVISIONER) else { continue };
        alike.entry((&class.metadata.name, &class.provisioner)).or_default().push(volume);
    }
    let told = alike.values().flatten().map(|it| it.pod.name.as_str()).collect();
    let cluster = facts.cluster()?;
    let findings = alike.iter().filter_map(|((class, driver), group)| finding(cluster, class, driver, group));
    Ok((findings.collect(), told))
}

fn finding(cluster: &Cluster, class: &str, driver: &str, group: &[Formatted<'_>]) -> Option<Finding> {
    let ns = &cluster.ns;
    let names: Vec<&str> = group.iter().map(|it| it.claim.as_str()).collect();
    let summary = say!(
        "no OSD is created on the new volumes {}: driver {} of StorageClass {} has put a filesystem ({}) on them, though they are raw block volumes",
        listed(names.iter().take(4).copied()),
        driver,
        class,
        &group.first()?.filesystem
    );
    let remedy = Remedy::proved(
        say!("upgrade {} to a version that leaves volumeMode Block volumes empty, or use another StorageClass in the device set", driver)
        .then_losing(
            say!("deleting a PVC can delete its volume, so check that its filesystem holds no files"),
            say!("Then delete these PVCs, which hold no OSD, and restart the operator, which creates new ones"),
        ),
    )
    .step(Command::destroys(format!("kubectl -n {ns} delete pvc {}", names.join(" "))).when("once the driver is upgraded"))
    .step(operator::restart(&cluster.operator_ns).after_that());
    let mut pvcs = names.iter().map(|name| ObjectRef::new(kinds::CLAIM, ns, name));
    let finding = Finding::warning(pvcs.next()?, summary, remedy)
        .also(pvcs.chain([ObjectRef::new(kinds::STORAGE_CLASS, "", class)]))
        .at(group.iter().map(|it| Place::node(&it.pod.node)));
    Some(finding.evidence(group.iter().take(3).map(|it| prepare_log::quote(it.pod, it.line))))
}
