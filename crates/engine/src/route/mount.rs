//! The mount of a pod's volume.

use super::{Connections, Outcome, Route};
use crate::cluster::csi::config::is_own;
use crate::facts::{Facts, Gap, both, optional};
use crate::hop::next::volume::{attachment, node_plugins};
use crate::hop::requester::node_plugin;
use crate::hop::volume::Volume;
use crate::knowledge::HopTest;
use crate::objects::kube::{Claim, CsiNode, PersistentVolume, Pod};
use crate::products::ceph_csi::family;
use crate::reads::complete;
use crate::say;
use crate::subject::Subject;

/// Of the first of its volumes that stops; of its PVC, if that is not Bound yet.
pub(super) fn walk(
    facts: &Facts<'_>,
    ns: &str,
    name: &str,
    only: Option<&str>,
    are: Connections<'_>,
) -> Result<Option<Route>, Gap> {
    // The kubelet creates the sandbox after it has mounted the volumes.
    let Some(pod) = facts.object::<Pod>(ns, name)?.filter(|it| it.status.phase == "Pending" && !it.has_sandbox())
    else {
        return Ok(None);
    };
    let routes = facts.each(pod.claims().filter(|it| only.is_none_or(|only| only == it)), |facts, pvc| {
        let Some(pvc) = facts.object::<Claim>(ns, pvc)? else { return Ok(None) };
        match (pvc.spec.volume_name.as_str(), pod.spec.node_name.as_str()) {
            ("", _) => super::pvc::walk(facts, ns, &pvc.metadata.name, are),
            (_, "") => Ok(None),
            (pv, node) => facts.object("", pv)?.map_or(Ok(None), |pv| of_volume(facts, pv, node, are)),
        }
    })?;
    Ok(complete(routes)?.into_iter().filter_map(|(_, it)| it).min_by_key(|it| !it.has_stopped()))
}

fn of_volume(facts: &Facts<'_>, pv: &PersistentVolume, node: &str, are: Connections<'_>) -> Result<Option<Route>, Gap> {
    let (csi, secret) = (&pv.spec.csi, &pv.spec.csi.node_stage_secret_ref);
    let Some(family) = family(&csi.driver) else { return Ok(None) };
    let ((volume, from), attachment) =
        both(both(optional(Volume::of(facts, pv)), node_plugin(facts, node)), optional(attachment(facts, pv, node)))?;
    let mut route = Route::new(say!("mount on {}", node));
    if let Some(volume) = volume.flatten() {
        let repeat = volume.repeat(&facts.cluster()?.ns);
        route =
            route.then_by(say!("{} exists", volume.kind.noun()), repeat, || volume.is_there(facts).map(Outcome::of))?;
    }
    if let Some(attachment) = attachment.flatten() {
        route = route.then(say!("attached"), || Outcome::by_status(facts, &attachment))?;
    }
    let route = route
        .then(say!("node plugin runs"), || {
            let Some(pods) = node_plugins(facts, pv, node)? else { return Ok(Outcome::Unknown) };
            let pod = pods.into_iter().max_by_key(|it| it.is_well());
            pod.map_or(Ok(Outcome::Failed), |it| Outcome::by_status(facts, &Subject::pod(it)))
        })?
        .then_test(HopTest::Registered, format!("kubectl get csinode {node} -o yaml"), || {
            let drivers = facts.object::<CsiNode>("", node)?.into_iter().flat_map(|it| &it.spec.drivers);
            Ok(Outcome::of(drivers.into_iter().any(|it| it.name == csi.driver)))
        })?
        .then_secret(facts, &secret.namespace, &secret.name)?;
    let id = csi.volume_attributes.get("clusterID").filter(|_| family != "nfs");
    // Another one may be mapped to this cluster after a failover.
    let is_own = id.map_or(Ok(None), |id| optional(is_own(facts, id)))? == Some(true);
    let route = match id.filter(|_| is_own && !facts.is_without_rook()) {
        Some(id) => route.then_cluster_id(facts, id)?,
        None => route,
    };
    let from = Vec::from_iter(from.filter(|_| is_own));
    let to: &[&str] = if family == "cephfs" { &["mon", "osd", "mds"] } else { &["mon", "osd"] };
    route.then_connects(facts, &from, to, are).map(Some)
}
