use std::collections::BTreeMap;

use jiff::SignedDuration;

use super::{ceph_classes, name_some};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::kube::{Claim, Event, Pod};
use crate::say;

check! {
    /// # What it looks at
    /// Pods with volumes of Ceph that wait although the volume is mounted, because every file in it is changed first: the
    /// kubelet gives all files to the pod's `fsGroup`, or the container runtime gives them its SELinux label.
    ///
    /// # Why it matters
    /// With millions of files, mostly on CephFS, this takes hours, starts anew with each pod, and floods the MDS. Nothing
    /// else is broken.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`: events `VolumePermissionChangeInProgress`, or `Currently at stage container volume
    /// configuration`.
    ///
    /// # Fix
    /// Owner: `fsGroupChangePolicy: OnRootMismatch` in the pod template, which looks at the top folder alone. Label: mount the
    /// volume with it (`seLinuxMount` of the CSIDriver, from Kubernetes 1.33 on also for volumes of many pods), or let the
    /// runtime skip it.
    ///
    /// # References
    /// Kubernetes: "Configure volume permission and ownership change policy for Pods", "Efficient SELinux volume relabeling";
    /// ceph-csi issue 2295.
    "CSI021" "volume-files-slow" Csi,
    needs: [StorageClasses, Objects],
    breaks: Files,
}

const CURRENT: SignedDuration = SignedDuration::from_mins(15);
/// What the kubelet says since 1.34 while it changes owners.
const OWNERS: &str = "VolumePermissionChangeInProgress";
/// What CRI-O says of a container that it could not make in time.
const LABELS: &str = "stage container volume configuration";

/// What is done to every file.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    Owner,
    Label,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let events = |reason: &str| facts.list::<Event>(None, Select::field(format!("reason={reason}")));
    let ((owners, failed), classes) = both(both(events(OWNERS), events("Failed")), ceph_classes(facts))?;
    let labels = failed.iter().filter(|event| event.message.contains(LABELS)).map(|event| (event, Change::Label));
    let told = owners.iter().map(|event| (event, Change::Owner)).chain(labels);
    let is_current = |event: &Event| event.last_seen().is_some_and(|at| facts.now().duration_since(at) <= CURRENT);
    let mut newest: BTreeMap<(&str, &str), (&Event, Change)> = BTreeMap::new();
    for (event, change) in told.filter(|(event, _)| is_current(event)) {
        let about = &event.involved_object;
        let known = newest.entry((&about.namespace, &about.name)).or_insert((event, change));
        if known.0.last_seen() < event.last_seen() {
            *known = (event, change);
        }
    }
    if newest.is_empty() {
        return Ok(Answered::passed());
    }
    let pods = facts.each(newest, |facts, ((ns, name), _)| {
        let pod = facts.object::<Pod>(ns, name)?.filter(|pod| pod.status.phase == "Pending");
        let volumes = pod.into_iter().flat_map(|pod| &pod.spec.volumes);
        for volume in volumes.filter(|volume| !volume.persistent_volume_claim.claim_name.is_empty()) {
            let claim = facts.object::<Claim>(ns, &volume.persistent_volume_claim.claim_name)?;
            if claim.is_some_and(|claim| classes.contains_key(claim.spec.storage_class_name.as_str())) {
                return Ok(pod);
            }
        }
        Ok(None)
    })?;
    let mut groups: BTreeMap<Group<'_>, Vec<(&Pod, &Event)>> = BTreeMap::new();
    for ((_, (event, change)), pod) in &pods.seen {
        let Some(pod) = pod else { continue };
        let group = (*change, pod.workload(), pod.metadata.namespace.as_str());
        groups.entry(group).or_default().push((pod, event));
    }
    let findings = groups.into_iter().filter_map(|((change, workload, ns), pods)| finding(change, workload, ns, &pods));
    Ok(Answered::judged(findings.collect()).blind(pods.blind))
}

/// What is done to the files, the workload of the pods, and their namespace.
type Group<'p> = (Change, Option<(&'p str, &'p str)>, &'p str);

fn finding(change: Change, workload: Option<(&str, &str)>, ns: &str, pods: &[(&Pod, &Event)]) -> Option<Finding> {
    let objects: Vec<ObjectRef> = pods.iter().map(|(pod, _)| ObjectRef::pod(pod)).collect();
    let first = objects.first()?.clone();
    let names = name_some(&objects, 0);
    let (summary, remedy) = match change {
        Change::Owner => (
            say!(
                "{} waits while the kubelet changes the owner of every file in its volume to the fsGroup of the pod",
                names
            ),
            Remedy::proved(say!(
                "set fsGroupChangePolicy to OnRootMismatch in the securityContext of the pod template: then only the top folder is looked at"
            )),
        ),
        Change::Label => (
            say!(
                "{} does not start: the container runtime gives every file in its volume an SELinux label, and does not finish in time",
                names
            ),
            Remedy::proved(labels_at_once()),
        ),
    };
    let policy = r#"{"spec":{"template":{"spec":{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}}}}"#;
    let remedy = match (change, workload) {
        (Change::Owner, Some((kind @ ("Deployment" | "StatefulSet" | "DaemonSet"), name))) => {
            remedy.command(format!("kubectl -n {ns} patch {} {name} -p '{policy}'", kind.to_lowercase()))
        }
        (Change::Label, Some((kind @ ("Deployment" | "StatefulSet" | "DaemonSet"), name))) => {
            let policy = r#"{"spec":{"template":{"spec":{"securityContext":{"seLinuxChangePolicy":"MountOption"}}}}}"#;
            remedy.later(
                "with seLinuxMount in the CSIDriver, the feature gate SELinuxMount, and a level in the pod's seLinuxOptions",
                &format!("kubectl -n {ns} patch {} {name} -p '{policy}'", kind.to_lowercase()),
            )
        }
        _ => remedy.command(format!("kubectl -n {ns} describe pod {}", first.name)),
    };
    Some(
        Finding::new(Severity::Warning, first, summary, remedy)
            .also(objects.into_iter().skip(1))
            .at(pods.iter().map(|(pod, _)| Place::node(&pod.spec.node_name)))
            .since(pods.iter().filter_map(|(_, event)| event.first_seen()).min())
            .evidence(pods.iter().take(3).map(|(_, event)| Evidence::event(event))),
    )
}

fn labels_at_once() -> Text {
    say!(
        "let the whole volume be mounted with one label: set seLinuxMount to true in the CSIDriver and seLinuxChangePolicy to MountOption in the pod (Kubernetes 1.33 or later), or mount it with the option context=... of the StorageClass. With CRI-O a RuntimeClass with the annotation io.kubernetes.cri-o.TrySkipVolumeSELinuxLabel skips files that are labelled already"
    )
}
