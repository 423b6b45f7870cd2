//! The mount of a pod's volume.

use super::{Outcome, Route};
use crate::cluster::csi::csi_plugins::plugins;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::hop::requester::node_plugin;
use crate::hop::secret;
use crate::hop::volume::Volume;
use crate::objects::kube::{Claim, CsiNode, PersistentVolume, Pod};
use crate::products::ceph_csi::family;
use crate::reads::complete;
use crate::say;
use crate::subject::Subject;

/// Of the first of its volumes that stops; of its PVC, if that is not Bound yet.
pub(super) fn walk(facts: &Facts<'_>, ns: &str, name: &str, only: Option<&str>) -> Result<Option<Route>, Gap> {
    // The kubelet creates the sandbox after it has mounted the volumes.
    let Some(pod) = facts.object::<Pod>(ns, name)?.filter(|it| it.status.phase == "Pending" && !it.has_sandbox())
    else {
        return Ok(None);
    };
    let routes = facts.each(pod.claims().filter(|it| only.is_none_or(|only| only == it)), |facts, pvc| {
        let Some(pvc) = facts.object::<Claim>(ns, pvc)? else { return Ok(None) };
        match (pvc.spec.volume_name.as_str(), pod.spec.node_name.as_str()) {
            ("", _) => super::pvc::walk(facts, ns, &pvc.metadata.name),
            (_, "") => Ok(None),
            (pv, node) => facts.object("", pv)?.map_or(Ok(None), |pv| of_volume(facts, pv, node)),
        }
    })?;
    Ok(complete(routes)?.into_iter().filter_map(|(_, it)| it).min_by_key(|it| !it.has_stopped()))
}

fn of_volume(facts: &Facts<'_>, pv: &PersistentVolume, node: &str) -> Result<Option<Route>, Gap> {
    let (csi, secret) = (&pv.spec.csi, &pv.spec.csi.node_stage_secret_ref);
    let Some(family) = family(&csi.driver) else { return Ok(None) };
    let ((volume, from), attachments) =
        both(both(optional(Volume::of(facts, pv)), node_plugin(facts, node)), optional(facts.attachments()))?;
    let mut route = Route::new(say!("mount on {}", node));
    if let Some(volume) = volume.flatten() {
        let repeat = volume.repeat(&facts.cluster()?.ns);
        route =
            route.then_by(say!("{} exists", volume.kind.noun()), repeat, || volume.is_there(facts).map(Outcome::of))?;
    }
    // Not every driver attaches its volumes.
    if let Some(attachment) =
        attachments.into_iter().flatten().find(|it| it.volume == pv.metadata.name && it.node == node)
    {
        let subject = Subject::object(kinds::VOLUME_ATTACHMENT, "", &attachment.name);
        route = route.then(say!("attached"), || Outcome::by_status(facts, &subject))?;
    }
    let route = route
        .then(say!("node plugin runs"), || {
            let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
            let own = Vec::from_iter(plugins.iter().filter(|it| it.is_node_plugin() && it.driver() == csi.driver));
            match rows
                .iter()
                .filter(|row| row.node == node && own.iter().any(|it| it.owns(row)))
                .max_by_key(|it| it.is_well())
            {
                Some(pod) => Outcome::by_status(facts, &Subject::pod(pod)),
                None if own.is_empty() => Ok(Outcome::Unknown),
                None => Ok(Outcome::Failed),
            }
        })?
        .then_by(say!("registered"), format!("kubectl get csinode {node} -o yaml"), || {
            let drivers = facts.object::<CsiNode>("", node)?.into_iter().flat_map(|it| &it.spec.drivers);
            Ok(Outcome::of(drivers.into_iter().any(|it| it.name == csi.driver)))
        })?
        .then_by(say!("{} {}", "Secret", secret.name), secret::repeat(&secret.namespace, &secret.name), || {
            secret::exists(facts, &secret.namespace, &secret.name).map(Outcome::of)
        })?;
    let from = Vec::from_iter(from.filter(|_| volume.flatten().is_some()));
    route
        .then_connects(facts, &from, if family == "cephfs" { &["mon", "osd", "mds"] } else { &["mon", "osd"] })
        .map(Some)
}
