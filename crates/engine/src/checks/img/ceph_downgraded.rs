use std::collections::BTreeMap;

use serde_json::json;

use super::{dotted, image_of};
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::rook::operator::DO_NOT_RECONCILE;
use crate::cure::commands::patch_spec;
use crate::facts::{Facts, Gap, optional};
use crate::objects::rook::CephCluster;
use crate::products::charts::split_image;
use crate::products::version::{image_version, parse_version};
use crate::{check, say};

check! {
    /// # What it finds
    /// The CephCluster specifies an older Ceph version than a mon already runs.
    ///
    /// # What it looks at
    /// The version in the tag of `spec.cephVersion.image`, compared with the newest version that a monitor runs according to the
    /// CephCluster's status. If `ceph versions` cannot confirm that, the confidence is `medium`. A monitor whose image was set by hand is reported by IMG003 instead.
    ///
    /// # Why it matters
    /// A Helm rollback after a timeout restores the old image while the upgrade is under way. Rook only warns, and starts the
    /// older Ceph on the stores of the newer one. Filesystems and object stores wait until the monitors match the image.
    ///
    /// # Confirm by hand
    /// `ceph versions`, and `helm -n <ns> history <release>`.
    ///
    /// # Fix
    /// Restore the newer image. Give the release a timeout that covers the whole upgrade, or turn its automatic rollback off.
    ///
    /// # References
    /// Rook: pkg/operator/ceph/cluster/version.go. Flux: HelmRelease, "Upgrade remediation".
    "IMG010" "ceph-downgraded" Img,
    needs: [Discovery, CephClusters, MonDeployments, CephVersions],
    breaks: VersionKnown,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.ceph_cluster()?;
    let image = &cluster.spec.ceph_version.image;
    let newest = |versions: &BTreeMap<String, BTreeMap<String, u32>>| {
        versions.get("mon")?.keys().filter_map(|it| parse_version(it)).max()
    };
    let (Some(wanted), Some(recorded), Some([repository, _])) =
        (image_version(image), newest(&cluster.status.ceph.versions), split_image(image))
    else {
        return Ok(Answered::NotApplicable("the image or the status has no Ceph version"));
    };
    // A tag alone proves no version: Rook records the image once it has run it.
    let is_accepted = cluster.status.version.image == *image;
    if wanted >= recorded || !is_accepted || cluster.spec.external.enable || has_mon_set_by_hand(facts)? {
        return Ok(Answered::passed());
    }
    let current = optional(facts.ceph_versions())?.and_then(|it| newest(&it.0));
    let running = current.unwrap_or(recorded);
    if wanted >= running {
        return Ok(Answered::passed());
    }
    let (object, newer) =
        (ObjectRef::of::<CephCluster>(&cluster.metadata), format!("{repository}:v{}", dotted(running)));
    let remedy = Remedy::proved(say!("restore the newer image: Rook does not support a downgrade"))
        .step(patch_spec(facts.cluster()?, json!({"cephVersion": {"image": newer}})));
    let summary = say!(
        "the CephCluster specifies Ceph {}, which is older than the {} that the mons run",
        dotted(wanted),
        dotted(running)
    );
    let source = match current {
        Some(_) => Evidence::ceph("versions", format!("mon: {}", dotted(running))),
        None => Evidence::field(&object, "status.ceph.versions.mon", dotted(running)),
    };
    let severity = if wanted.0 < running.0 { Severity::Critical } else { Severity::Warning };
    let finding =
        Finding::new(severity, object, summary, remedy).lacks(Some(&[])).evidence([image_of(cluster), source]);
    Ok(Answered::judged(vec![if current.is_some() { finding } else { finding.inferred() }]))
}

fn has_mon_set_by_hand(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(facts.mon_deployments()?.iter().any(|it| {
        let writer = it.metadata.written_by(&["f:spec", "f:template", "f:spec", "f:containers"]);
        it.metadata.labels.contains_key(DO_NOT_RECONCILE) || writer.is_some_and(|it| it.manager != "rook")
    }))
}
