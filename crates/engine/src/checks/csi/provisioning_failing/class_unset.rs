//! PVCs that name no StorageClass in a cluster without a default one: no provisioner looks at them.

use std::collections::BTreeSet;

use serde_json::Value;

use super::about_pvcs;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::events::pvcs_named;
use crate::cluster::names::name_some;
use crate::facts::tables::ClaimRow;
use crate::facts::{Facts, Gap, Unknown, both, kinds};
use crate::lang::listed;
use crate::objects::kube::{Claim, StorageClass};
use crate::references::BETA_CLASS;
use crate::shell::Command;
use crate::{say, time};

const DEFAULT: &str = "storageclass.kubernetes.io/is-default-class";
const BETA_DEFAULT: &str = "storageclass.beta.kubernetes.io/is-default-class";

pub(crate) fn finding(facts: &Facts<'_>, rows: &[ClaimRow], gaps: &mut Vec<Unknown>) -> Result<Option<Finding>, Gap> {
    let (classes, ceph) = both(facts.storage_classes(), ceph_classes(facts))?;
    let is_default = |class: &StorageClass| {
        [DEFAULT, BETA_DEFAULT].iter().any(|key| class.metadata.annotations.get(*key).is_some_and(|it| it == "true"))
    };
    if ceph.is_empty() || classes.iter().any(is_default) {
        return Ok(None);
    }
    let unset = rows.iter().filter(|it| it.status == "Pending" && it.storage_class.is_empty() && it.volume.is_empty());
    let names: BTreeSet<&str> = unset.map(|it| it.name.as_str()).collect();
    let named = facts.each(names, |facts, name| pvcs_named(facts, name))?;
    let waits = |pvc: &&Claim| {
        pvc.status.phase == "Pending"
            && pvc.spec.volume_name.is_empty()
            && !pvc.metadata.annotations.contains_key(BETA_CLASS)
            && pvc.metadata.deletion_timestamp.is_none()
            && time::older(facts, pvc.metadata.creation_timestamp, time::FIRST_RETRIES)
    };
    let waiting = named.seen.into_iter().flat_map(|(_, pvcs)| pvcs).filter(waits);
    let read =
        facts.each(waiting, |facts, pvc| facts.whole(kinds::CLAIM, &pvc.metadata.namespace, &pvc.metadata.name))?;
    gaps.extend([named.blind, read.blind].concat());
    // An empty name or a selector asks for a static PV. One that fits would have been bound by now.
    let is_unset = |spec: &Value| spec["storageClassName"].is_null() && spec["selector"].is_null();
    let pvcs = read.seen.into_iter().filter(|(_, whole)| whole.is_some_and(|it| is_unset(&it["spec"])));
    let pvcs: Vec<&Claim> = pvcs.map(|(pvc, _)| pvc).collect();
    let objects: Vec<ObjectRef> = pvcs.iter().map(|pvc| ObjectRef::of::<Claim>(&pvc.metadata)).collect();
    let summary =
        say!("{} cannot be provisioned: no StorageClass is named, and none is the default", name_some(&objects, 0));
    let annotate = Command::changes(format!("kubectl annotate storageclass <class> --overwrite {DEFAULT}=true"));
    let remedy = Remedy::proved(say!(
        "unless it is meant for an existing PV, name a StorageClass, such as {}, where the PVC is defined. Or make one the default for all PVCs without a class",
        listed(ceph.into_keys())
    ))
    .step(annotate.when("for the class that shall be the default"));
    let unset = objects.first().map(|it| Evidence::field(it, "spec.storageClassName", "(unset)"));
    Ok(about_pvcs(&pvcs, summary, remedy).map(|it| it.detail("class-unset").lacks(Some(&[])).evidence(unset)))
}
