use std::collections::BTreeMap;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::check::{Severity, Summary};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::rook::daemons::{daemon_of, rook_pods};
use crate::cluster::rook::failures::innermost;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, known};
use crate::findings::about;
use crate::lang::listed;
use crate::objects::kube::{Claim, Event, Pod, StorageClass};
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// The PVC of a mon, OSD or prepare job cannot be attached or mounted.
    ///
    /// # What it looks at
    /// Rook's own pods that are waiting for a PersistentVolumeClaim: monitors, OSDs and prepare jobs whose disks come
    /// from a cloud or other storage provider. What counts are errors in attaching, mounting or mapping the volume.
    /// Ceph's own volumes are covered by CSI011.
    ///
    /// # Why it matters
    /// The pod waits indefinitely, and the operator waits for the pod: it only reports that it has not finished.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`: FailedMount, FailedAttachVolume, FailedMapVolume.
    ///
    /// # Fix
    /// Fix what the error names, at the volume's provider. An OSD needs a driver that offers raw block volumes
    /// (`volumeMode: Block`). The kubelet retries automatically.
    ///
    /// # References
    /// Rook: CRDs/Cluster/pvc-cluster. Kubernetes: "Raw Block Volume Support".
    "NODE018" "daemon-volume-failing" Node,
    needs: [
        MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, ClusterEvents, Objects,
        StorageClasses,
    ],
    breaks: PodStarts,
}

/// A waiting pod, the PVC it waits for, and the related message.
struct Waiting<'s> {
    row: &'s PodRow,
    claim: &'s Claim,
    event: &'s Event,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let pods = rook_pods(facts)?;
    let mut gaps = pods.blind;
    let suspects: Vec<&PodRow> = pods.rows.into_iter().filter(|row| row.is_starting()).collect();
    if suspects.is_empty() {
        return Ok(Answered::passed().blind(gaps));
    }
    let events = known(facts.cluster_events().settled()?, &mut gaps).unwrap_or_default();
    let told = status::select(facts, Phase::Failed, suspects, |row| Subject::pod(row), &mut gaps)?
        .into_iter()
        .flat_map(|row| {
            let about = events.iter().filter(|event| event.is_about("Pod", &row.ns, &row.name));

            about.filter_map(move |event| Some((row, event, volume(facts, event)?)))
        });
    let opened = facts.each(told, |facts, (row, _, volume)| claim_of(facts, row, volume))?;
    gaps.extend(opened.blind);
    let waiting = opened.seen.iter().filter_map(|((row, event, _), pvc)| Some(Waiting { row, event, claim: (*pvc)? }));
    let waiting: Vec<Waiting<'_>> = waiting.collect();
    if waiting.is_empty() {
        return Ok(Answered::passed().blind(gaps));
    }
    // Without the classes, the volumes' provider is unknown.
    let Some(classes) = known(facts.storage_classes().settled()?, &mut gaps) else {
        return Ok(Answered::passed().blind(gaps));
    };
    let class = |pvc: &Claim| classes.iter().find(|class| class.metadata.name == pvc.spec.storage_class_name);
    let mut alike: BTreeMap<(&str, &str), Vec<Waiting<'_>>> = BTreeMap::new();
    for one in waiting {
        if class(one.claim).is_some_and(|class| is_ceph_driver(&class.provisioner)) {
            continue;
        }
        let group = alike.entry((one.claim.spec.storage_class_name.as_str(), why(one.event))).or_default();
        if group.iter().all(|other| other.row != one.row) {
            group.push(one);
        }
    }
    let findings = alike.values().filter_map(|group| finding(group, class(group.first()?.claim)));
    Ok(Answered::judged(findings.collect()).blind(gaps))
}

/// The volume that could not be used lately: `MapVolume.SetUpDevice failed for volume "pvc-…" : …`.
fn volume<'e>(facts: &Facts<'_>, event: &'e Event) -> Option<&'e str> {
    let is_current = event.last_seen().is_some_and(|at| facts.now().duration_since(at) <= time::POLL_REPEAT);
    event.message.split_once("failed for volume \"")?.1.split('"').next().filter(|_| is_current)
}

/// The PVC of the pod that is bound to this volume. Others are of ConfigMaps, Secrets and the host.
fn claim_of<'s>(facts: &Facts<'s>, row: &PodRow, volume: &str) -> Result<Option<&'s Claim>, Gap> {
    let pod: &Pod = facts.pod(&row.ns, &row.name)?;
    let names = pod.spec.volumes.iter().map(|volume| volume.persistent_volume_claim.claim_name.as_str());
    let pvcs = facts.each(names.filter(|name| !name.is_empty()), |facts, name| facts.object::<Claim>(&row.ns, name))?;
    let found = pvcs.seen.into_iter().filter_map(|(_, pvc)| pvc).find(|pvc| pvc.spec.volume_name == volume);
    match pvcs.blind.into_iter().next() {
        Some(unknown) if found.is_none() => Err(Gap::Unknown(unknown)),
        _ => Ok(found),
    }
}

/// The driver's response.
fn why(event: &Event) -> &str {
    let error = innermost(&event.message);
    error.split_once(" desc = ").map_or(error, |(_, error)| error)
}

fn finding(group: &[Waiting<'_>], class: Option<&StorageClass>) -> Option<Finding> {
    let first = group.first()?;
    let objects: Vec<ObjectRef> = group.iter().map(|it| ObjectRef::pod_row(it.row, &it.row.ns, "")).collect();
    let pvcs: Vec<ObjectRef> = group.iter().map(|it| ObjectRef::of::<Claim>(&it.claim.metadata)).collect();
    let names = listed(group.iter().take(4).map(|it| it.row.name.as_str()));
    let name = &first.claim.spec.storage_class_name;
    let summary =
        Summary::quoting(say!("volumes of StorageClass {} cannot be used by {}", name, names), &why(first.event));
    // Manually created volumes may name a class that does not exist.
    let provider = class.map_or_else(|| format!("StorageClass {name}"), |class| class.provisioner.clone());
    let remedy = if first.event.reason == "FailedMapVolume" {
        say!(
            "fix the reported error in the underlying storage: {} must support raw block volumes (volumeMode: Block). Upgrade it to a version that does, or use another StorageClass for these PVCs",
            provider
        )
    } else {
        say!(
            "fix the reported error in the underlying storage: the volume comes from {}, not from Ceph. The kubelet then retries automatically",
            provider
        )
    };
    let remedy =
        Remedy::guided(remedy).step(Mutation::OpenEditor(Object::new("cephcluster", &first.row.ns, "")).into());
    let nodes = group.iter().map(|it| Place::node(&it.row.node));
    Some(
        about(Severity::Warning, &objects, summary, remedy)?
            .also(pvcs)
            .at(nodes)
            .at(group.iter().filter_map(|it| daemon_of(it.row)))
            .since(group.iter().filter_map(|it| it.event.first_seen()).min())
            .evidence(group.iter().take(3).map(|it| Evidence::event(it.event))),
    )
}
