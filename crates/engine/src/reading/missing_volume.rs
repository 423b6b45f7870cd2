//! A PV whose image or subvolume is not in Ceph.

use super::candidate::{Candidate, Cause, Proximity};
use super::observations::Observation;
use super::{Analysis, names};
use crate::check::{Confidence, Evidence, Finding, ObjectRef, Remedy, RuledOut};
use crate::cluster::names::is_name;
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::PersistentVolume;
use crate::say;

/// Asks Ceph if an error misses something. Where that is not possible, Ceph's own answer in the driver's log counts.
pub(super) fn add(
    facts: &Facts<'_>,
    finding: &Finding,
    messages: &[&Observation],
    analysis: &mut Analysis,
) -> Result<(), Gap> {
    let misses =
        |it: &&&Observation| ["not found", "does not exist", "No such file"].iter().any(|end| it.text().contains(end));
    let Some(error) = messages.iter().find(misses) else { return Ok(()) };
    let Some(name) = names::meant(facts, finding, &error.evidence).remove("pv") else { return Ok(()) };
    let Some(pv) = optional(facts.object::<PersistentVolume>("", &name))?.flatten() else { return Ok(()) };
    let Some((kind, spec)) = spec(pv, &facts.cluster()?.ns) else { return Ok(()) };
    let (object, own) = (ObjectRef::of::<PersistentVolume>(&pv.metadata), spec.rsplit('/').next().unwrap_or_default());
    let (noun, command) =
        if kind == "rbd" { ("image", "rbd info") } else { ("subvolume", "ceph fs subvolume getpath") };
    let cause = say!("{} {} of its PV does not exist in Ceph", noun, own);
    let logged = messages.iter().find(|it| it.is_of_log() && it.text().contains(&format!("'{own}' does not exist")));
    let (evidence, confidence) = match (optional(facts.volume_exists(&format!("{kind}:{spec}")))?, logged) {
        (Some(true), _) => {
            analysis.rule_out(Some(RuledOut { cause, because: say!("{} finds it", command) }));
            return Ok(());
        }
        (Some(false), _) => (Evidence::field(&object, command, format!("{spec}: ENOENT")), Confidence::High),
        (None, Some(logged)) => (logged.evidence.clone(), Confidence::Medium),
        (None, None) => return Ok(()),
    };
    let elsewhere = if kind == "rbd" { say!("the pool's trash") } else { say!("the other subvolume groups") };
    let remedy = Remedy::guided(say!(
        "look for it in {}. If it is gone, restore the files from a backup into a new PVC: a restored PV and PVC alone hold no data",
        elsewhere
    ));
    let cause = Cause::Rule { id: "volume-missing", cause, remedy: Box::new(remedy) };
    analysis.others.push(Candidate::specific(cause, evidence, confidence, Proximity::Backend));
    Ok(())
}

/// `None` unless ceph-csi has provisioned it in this cluster.
fn spec(pv: &PersistentVolume, ns: &str) -> Option<(&'static str, String)> {
    let get = |key: &str| pv.spec.csi.volume_attributes.get(key).map(String::as_str).filter(|it| !it.is_empty());
    let (kind, parts) = match get("imageName") {
        _ if get("clusterID") != Some(ns) => return None,
        Some(image) => ("rbd", [Some(get("pool")?), get("radosNamespace"), Some(image)]),
        // A volume that is backed by a snapshot has the path of its source.
        None => {
            let mut path = get("subvolumePath")?.strip_prefix("/volumes/")?.split('/');
            let (group, name) = (path.next()?, path.next().filter(|it| Some(*it) == get("subvolumeName"))?);
            ("cephfs", [get("fsName")?, group, name].map(Some))
        }
    };
    let parts = Vec::from_iter(parts.into_iter().flatten());
    parts.iter().all(|it| is_name(it)).then(|| (kind, parts.join("/")))
}
