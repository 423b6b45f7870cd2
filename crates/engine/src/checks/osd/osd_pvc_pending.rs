use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::kube::pods::unschedulable;
use crate::cluster::names::some_of;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both, known};
use crate::objects::address::is_masked_name;
use crate::objects::kube::{Claim, Event, Pod, StorageClass};
use crate::objects::rook::{CephCluster, Storage};
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A device set's PVC stays Pending, so its OSD is not created.
    ///
    /// # What it looks at
    /// PVCs of the CephCluster's device sets that have been Pending for more than two minutes: their StorageClass, the
    /// warnings about them, and what the scheduler reports for the prepare pod that is waiting for them.
    ///
    /// # Why it matters
    /// Each PVC becomes an OSD. While it is Pending its prepare job waits, and the operator waits for the job. With
    /// `WaitForFirstConsumer` a PVC is Pending by design until a pod that uses it is scheduled: in that case only a pod
    /// that cannot be scheduled because of its volumes counts.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pvc -l ceph.rook.io/DeviceSet`, `kubectl -n <ns> describe pvc <claim>`, and the event
    /// FailedScheduling of the prepare pod.
    ///
    /// # Fix
    /// Specify a StorageClass that exists and whose provisioner is running, or create local volumes of that class:
    /// block mode, at least as large as requested, on nodes where the prepare pod may run.
    ///
    /// # References
    /// Rook: CRDs/Cluster/pvc-cluster, "Storage Class Device Sets". Kubernetes: "Volume Binding Mode".
    "OSD012" "osd-pvc-pending" Osd,
    needs: [Discovery, CephClusters, Claims, StorageClasses, PreparePods, ClusterEvents, Objects],
    breaks: Claims,
}

const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

/// Scheduler messages for a pod waiting for its volumes.
const VOLUMES: &[&str] =
    &["persistent volumes to bind", "PersistentVolumeClaim", "persistentvolumeclaim", "volume node affinity"];

/// A pending PVC, the pod waiting for it, and the messages about both.
struct Waiting<'s> {
    claim: &'s Claim,
    pod: Option<&'s Pod>,
    words: Option<&'s str>,
    warning: Option<&'s Event>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let storage = &facts.ceph_cluster()?.spec.storage;
    if cluster.external || storage.storage_class_device_sets.is_empty() {
        return Ok(Answered::NotApplicable("the CephCluster has no device sets"));
    }
    let rows = facts.claims()?;
    let pending = rows.iter().filter(|row| row.status == "Pending" && set_of(storage, &row.name).is_some());
    let pvcs = facts.each(pending, |facts, row| facts.object::<Claim>(&cluster.ns, &row.name))?;
    let waiting = pvcs.seen.iter().filter_map(|(_, pvc)| *pvc);
    let waiting: Vec<&Claim> = waiting.filter(|pvc| is_waiting(facts, pvc)).collect();
    if waiting.is_empty() {
        return Ok(Answered::passed().blind(pvcs.blind));
    }
    let (classes, prepare) = both(facts.storage_classes(), facts.prepare_pods())?;
    let pods = facts.each(prepare.iter().filter(|row| row.is_pending()), |facts, row| facts.pod(&row.ns, &row.name))?;
    // Without events, class and scheduler still show it.
    let mut gaps = Vec::new();
    let events = known(facts.cluster_events().settled()?, &mut gaps).unwrap_or_default();
    let mut groups: BTreeMap<(&str, &str), Vec<Waiting<'_>>> = BTreeMap::new();
    for pvc in waiting.into_iter().filter(|it| !is_masked_name(&it.spec.storage_class_name)) {
        let class = classes.iter().find(|class| class.metadata.name == pvc.spec.storage_class_name);
        let one = look(pvc, &pods.seen, events);
        let by_design = class.is_some_and(|class| class.volume_binding_mode == "WaitForFirstConsumer");
        // NODE008 covers pods blocked for other reasons.
        if by_design && one.words.is_none() && one.warning.is_none() {
            continue;
        }
        let set = set_of(storage, &pvc.metadata.name).unwrap_or_default();
        groups.entry((set, &pvc.spec.storage_class_name)).or_default().push(one);
    }
    let object = facts.ceph_cluster()?;
    let findings = groups.iter().filter_map(|((set, name), group)| {
        finding(object, set, name, classes.iter().find(|class| class.metadata.name == **name), group)
    });
    Ok(Answered::judged(findings.collect()).blind(pvcs.blind).blind(pods.blind).blind(gaps))
}

/// Claims are named `<set>-<data|metadata|wal>-<index><suffix>`; dots of the set become dashes.
fn set_of<'s>(storage: &'s Storage, pvc: &str) -> Option<&'s str> {
    let sets = storage.storage_class_device_sets.iter().map(|set| set.name.as_str());
    let own = sets.filter(|set| pvc.strip_prefix(&set.replace('.', "-")).is_some_and(|rest| rest.starts_with('-')));
    own.max_by_key(|set| set.len())
}

fn is_waiting(facts: &Facts<'_>, pvc: &Claim) -> bool {
    let meta = &pvc.metadata;
    let of_set = meta.labels.contains_key("ceph.rook.io/DeviceSet");
    let gone = meta.deletion_timestamp.is_some();
    of_set && !gone && pvc.status.phase == "Pending" && older(facts, meta.creation_timestamp, time::POD_START)
}

fn look<'s>(pvc: &'s Claim, pods: &[(&PodRow, &'s Pod)], events: &'s [Event]) -> Waiting<'s> {
    let (ns, name) = (&pvc.metadata.namespace, &pvc.metadata.name);
    let uses = |pod: &&Pod| pod.spec.volumes.iter().any(|volume| volume.persistent_volume_claim.claim_name == *name);
    let pod = pods.iter().map(|(_, pod)| *pod).find(uses);
    let words = pod.and_then(unschedulable).map(|it| it.message.as_str());
    let words = words.filter(|words| VOLUMES.iter().any(|text| words.contains(text)));
    let about = events.iter().filter(|event| event.is_about("PersistentVolumeClaim", ns, name));
    let warning = about.filter(|event| event.reason == "ProvisioningFailed").max_by_key(|event| event.last_seen());
    Waiting { claim: pvc, pod, words, warning }
}

/// The command that gives another class to those templates of a device set that name this one.
fn other_class(cluster: &CephCluster, set: &str, class: &str) -> Option<Command> {
    let at = cluster.spec.storage.storage_class_device_sets.iter().position(|it| it.name == set)?;
    let path = format!("/storage/storageClassDeviceSets/{at}/volumeClaimTemplates");
    let templates = cluster.spec.all.pointer(&path)?.as_array()?.iter().enumerate();
    let named = templates.filter(|(_, it)| it["spec"]["storageClassName"].as_str().unwrap_or_default() == class);
    let add =
        |(at, _)| json!({"op": "add", "path": format!("/spec{path}/{at}/spec/storageClassName"), "value": "<class>"});
    let patch: Vec<Value> = named.map(add).collect();
    let (ns, name) = (&cluster.metadata.namespace, &cluster.metadata.name);
    (!patch.is_empty())
        .then(|| Mutation::Edit(Object::new("cephcluster", ns, name), Edit::JsonPatch(patch.into())).into())
}

fn finding(
    cluster: &CephCluster,
    set: &str,
    name: &str,
    class: Option<&StorageClass>,
    group: &[Waiting<'_>],
) -> Option<Finding> {
    let first = group.first()?;
    let objects: Vec<ObjectRef> = group.iter().map(|waiting| ObjectRef::of::<Claim>(&waiting.claim.metadata)).collect();
    let (object, rest) = objects.split_first()?;
    let (why, remedy) = reason(name, class, first);
    let pvcs = some_of(objects.iter().map(|it| &it.name), 1);
    let summary = Summary::quoting(say!("PVCs of device set {} are Pending ({})", set, pvcs), &why);
    // A missing class needs no further evidence.
    let remedy = Remedy::guided(remedy).tested_if(class.is_none());
    let patch = other_class(cluster, set, name).filter(|_| class.is_none());
    let remedy = remedy.steps(patch.map(|it| it.when("to use a class that exists")));
    let volumes = objects.iter().map(|object| Place::Volume(format!("{}/{}", object.namespace, object.name)));
    let lines = group.iter().take(4).flat_map(|waiting| {
        let object = ObjectRef::of::<Claim>(&waiting.claim.metadata);
        let phase = Evidence::field(&object, "status.phase", "Pending");
        let words = waiting.pod.zip(waiting.words);
        let words =
            words.map(|(pod, words)| Evidence::field(&ObjectRef::pod(pod), "status.conditions[PodScheduled]", words));
        [Some(phase), waiting.warning.map(Evidence::event), words].into_iter().flatten()
    });
    Some(
        Finding::warning(object.clone(), summary, remedy)
            .also(rest.iter().cloned())
            .also(group.iter().filter_map(|waiting| waiting.pod.map(ObjectRef::pod)))
            .at(volumes)
            .since(group.iter().filter_map(|waiting| waiting.claim.metadata.creation_timestamp).min())
            .evidence(lines),
    )
}

/// Why, and what would help.
fn reason(name: &str, class: Option<&StorageClass>, waiting: &Waiting<'_>) -> (Text, Text) {
    match class {
        None if name.is_empty() => (
            say!("they specify no StorageClass"),
            say!("set a StorageClass in volumeClaimTemplates of the device set, and delete the Pending PVCs"),
        ),
        None => (
            say!("there is no StorageClass {}", name),
            say!(
                "create that StorageClass, or set an existing one in volumeClaimTemplates of the device set and delete the Pending PVCs"
            ),
        ),
        Some(class) if class.provisioner == NO_PROVISIONER => (
            say!("no available PV of class {} matches, and the class has no provisioner", name),
            say!(
                "create local volumes of that class: block mode, large enough, on nodes where the prepare pod can run"
            ),
        ),
        Some(class) if waiting.warning.is_some() => (
            say!("{} cannot provision them", class.provisioner),
            say!("fix the error that the provisioner reports; it retries automatically"),
        ),
        Some(class) => (
            say!("{} has not provisioned them", class.provisioner),
            say!("check that the provisioner is running and can create volumes where the prepare pod can run"),
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::objects::rook::DeviceSet;

    #[test]
    fn a_claim_belongs_to_the_set_with_the_longest_name() {
        let set = |name: &str| DeviceSet { name: name.to_owned(), ..DeviceSet::default() };
        let storage = Storage {
            storage_class_device_sets: vec![set("set1"), set("set1-fast"), set("a.b")],
            ..Storage::default()
        };
        for (pvc, found) in [
            ("set1-data-0x7k2q", Some("set1")),
            ("set1-fast-data-1abcde", Some("set1-fast")),
            ("a-b-data-0abcde", Some("a.b")),
            ("set10-data-0abcde", None),
        ] {
            assert_eq!(set_of(&storage, pvc), found, "{pvc}");
        }
    }
}
