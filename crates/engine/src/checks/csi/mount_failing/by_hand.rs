//! Manually created volumes: no StorageClass identifies them as Ceph's or names the Secret to mount them with.

use std::collections::BTreeMap;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::csi::standalone_csi::is_ours;
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap, Unknown, kinds};
use crate::objects::kube::PersistentVolume;
use crate::say;
use crate::shell::{Command, quoted};

/// The drivers of those of these volumes that are Ceph's, by the name of the volume.
pub(crate) fn drivers<'s>(
    facts: &Facts<'s>,
    names: impl IntoIterator<Item = &'s str>,
    gaps: &mut Vec<Unknown>,
) -> Result<BTreeMap<&'s str, &'s str>, Gap> {
    let opened = facts.each(names, |facts, name| {
        let driver = facts.object::<PersistentVolume>("", name)?.map_or("", |volume| volume.spec.csi.driver.as_str());
        Ok((is_ceph_driver(driver) && is_ours(facts, driver)?).then_some(driver))
    })?;
    gaps.extend(opened.blind);
    Ok(opened.seen.into_iter().filter_map(|(name, driver)| Some((name, driver?))).collect())
}

/// Names the Secret, if such a volume cannot be mounted for want of `userID` in it. The Secrets that Rook wrote for CephFS
/// up to 1.17 have `adminID`, which serves provisioned volumes only.
pub(crate) fn explain(facts: &Facts<'_>, row: &VolumeRow, said: &str, finding: Finding) -> Result<Finding, Gap> {
    if !said.contains("missing ID field 'userID'") {
        return Ok(finding);
    }
    let volume = facts.whole(kinds::PERSISTENT_VOLUME, "", &row.name)?;
    let named = |field: &str| volume?.pointer("/spec/csi/nodeStageSecretRef")?.get(field)?.as_str();
    let (Some(ns), Some(name)) = (named("namespace"), named("name")) else { return Ok(finding) };
    let secret = format!("{ns}/{name}");
    let summary = say!(
        "static volume {} ({}) cannot be mounted: its Secret {} is missing the keys userID and userKey",
        row.name,
        row.claim,
        secret.clone()
    );
    let (ns, copy) = (quoted(ns), format!("{name}-user"));
    let remedy = if name.starts_with("rook-csi-") {
        let renamed = quoted(&format!(r"s/^  admin(ID|Key):/  user\1:/; s/^  name: .*/  name: {copy}/"));
        Remedy::proved(say!("Create a copy of the Secret, {}, with userID and userKey instead of adminID and adminKey: the operator overwrites its own", copy).then_losing(say!("unless the reclaim policy is Retain, the data is deleted with the volume, so check that first"), say!("Then recreate the PersistentVolume with the copy as nodeStageSecretRef, which is immutable")))
        .step(Command::changes(format!("kubectl -n {ns} get secret {} -o yaml | sed -E {renamed} | kubectl create -f -", quoted(name))))
        .step(Command::reads(format!("kubectl get pv {0} -o yaml > {0}.yaml", row.name)))
    } else {
        let keys = r#"'{"stringData":{"userID":"<user>","userKey":"<key>"}}'"#;
        Remedy::proved(say!("Add userID and userKey to the Secret; the kubelet retries automatically")).step(
            Command::changes(format!("kubectl -n {ns} patch secret {} -p {keys}", quoted(name)))
                .when("with the Ceph user, without client., and its key"),
        )
    };
    let object = ObjectRef::new(kinds::PERSISTENT_VOLUME, "", &row.name);
    let told = Evidence::field(&object, "spec.csi.nodeStageSecretRef", secret);
    Ok(finding.explained(summary, remedy).evidence([told]).lacks(Some(&[])))
}
