use serde_json::json;

use super::{dotted, image_of};
use crate::action::{Mutation, Object};
use crate::activity::is_rolling;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::names::list;
use crate::cluster::rook::images::{running, tag};
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::Deployment;
use crate::objects::rook::CephCluster;
use crate::operation::Edit;
use crate::products::version::{Version, parse_version};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// The toolbox runs a different Ceph image from the cluster.
    ///
    /// # What it looks at
    /// The toolbox image (Deployment `rook-ceph-tools` in the CephCluster's namespace) compared with the CephCluster's,
    /// and its version with that of the daemons. Nothing is reported during an upgrade, or for a toolbox that is scaled
    /// to 0 or uses Rook's own image.
    ///
    /// # Why it matters
    /// Rook does not manage the toolbox: a Ceph upgrade leaves it behind. A `ceph` that is one major version older than
    /// its cluster does not support newer commands and fields, and cannot authenticate at all if the keys are of a
    /// newer type (aes256k). Within one major version it is only untidy.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get deploy rook-ceph-tools -o wide`, and in it compare `ceph --version` with `ceph versions`.
    /// To see what the toolbox job does, run `kubectl -n <ns> logs -l job-name=rook-ceph-toolbox-job`. After the admin
    /// key is rotated, a toolbox keeps the old one until it is restarted.
    ///
    /// # Fix
    /// Set the toolbox's image to the CephCluster's, wherever the toolbox is defined (manifest or chart values).
    /// `kubectl rookdoctor fix IMG006` sets it in the cluster and waits for the new pod. Undo: set the old image.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-toolbox; Upgrade/ceph-upgrade.
    "IMG006" "toolbox-stale" Img,
    needs: [Discovery, CephClusters, CsiDeployments, Objects],
    breaks: Advised,
    is_risk: true,
    cures: SetToolboxImage,
}

/// The name of the toolbox's Deployment and of its container.
pub const TOOLBOX: &str = "rook-ceph-tools";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, toolbox) = both(facts.ceph_cluster(), toolbox(facts))?;
    let Some(toolbox) = toolbox.filter(|toolbox| toolbox.spec.replicas != Some(0)) else {
        return Ok(Answered::NotApplicable("there is no toolbox"));
    };
    let containers = &toolbox.spec.template.spec.containers;
    let Some(used) = containers.iter().find(|it| it.name == TOOLBOX).map(|it| it.image.as_str()) else {
        return Ok(Answered::passed());
    };
    let wanted = &cluster.spec.ceph_version.image;
    let upgrades = is_rolling(cluster, facts.now()) || *wanted != cluster.status.version.image;
    // Rook's image includes a Ceph version that its tag does not show.
    if used == wanted || used.contains("rook/ceph") || (upgrades && !facts.cluster()?.external) {
        return Ok(Answered::passed());
    }
    let is_old = is_a_major_older(tag(used).and_then(parse_version), cluster);
    if wanted.is_empty() && !is_old {
        // An external cluster has no image of its own to compare with.
        return Ok(Answered::passed());
    }
    Ok(Answered::judged(vec![finding(cluster, toolbox, used, is_old)]))
}

pub fn toolbox<'s>(facts: &Facts<'s>) -> Result<Option<&'s Deployment>, Gap> {
    let cluster = facts.cluster()?;
    if cluster.ns != cluster.operator_ns {
        return facts.object::<Deployment>(&cluster.ns, TOOLBOX);
    }
    Ok(facts.csi_deployments()?.iter().find(|deployment| deployment.metadata.name == TOOLBOX))
}

/// Whether every daemon runs a later major release than the toolbox has.
fn is_a_major_older(toolbox: Option<Version>, cluster: &CephCluster) -> bool {
    let oldest = running(cluster).first().copied();
    toolbox.zip(oldest).is_some_and(|(toolbox, oldest)| toolbox.0 < oldest.0)
}

fn finding(cluster: &CephCluster, toolbox: &Deployment, used: &str, is_old: bool) -> Finding {
    let object = ObjectRef::of::<Deployment>(&toolbox.metadata);
    let wanted = &cluster.spec.ceph_version.image;
    let severity = if is_old { Severity::Warning } else { Severity::Info };
    let runs = list(running(cluster).into_iter().map(dotted));
    let summary = if is_old {
        say!("the toolbox runs {}, a major version older than the cluster's {}", used, runs)
    } else {
        say!("the toolbox runs {} and the cluster runs {}", used, wanted)
    };
    let remedy =
        Remedy::advice(say!("set the toolbox to the cluster's image, in the manifest or chart values it comes from"));
    let (ns, name) = (&object.namespace, &object.name);
    let remedy = if wanted.is_empty() {
        remedy
    } else {
        let image = Edit::Container { name: TOOLBOX.into(), patch: json!({"image": wanted}) };
        remedy
            .step(Mutation::Edit(Object::deployment(ns, name), image).into())
            .step(Command::reads(format!("kubectl -n {ns} rollout status deployment/{name} --timeout=5m")))
            .auto()
    };
    let cr = ObjectRef::of::<CephCluster>(&cluster.metadata);
    Finding::new(severity, object.clone(), summary, remedy).evidence([
        Evidence::field(&object, format!("image of {TOOLBOX}"), used),
        image_of(cluster),
        Evidence::field(&cr, "status.ceph.versions.overall", runs),
    ])
}
