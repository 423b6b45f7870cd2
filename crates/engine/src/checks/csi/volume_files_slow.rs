use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::events::{current, newest_by, subject};
use crate::cluster::csi::{ceph_classes, is_exclusive};
use crate::cluster::names::{grouped, name_some};
use crate::facts::{Facts, Gap, Select, both};
use crate::findings::about;
use crate::objects::kube::{Claim, Event, Pod};
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it finds
    /// A pod waits while each file in its volume gets an fsGroup or SELinux label.
    ///
    /// # What it looks at
    /// Pods with Ceph volumes that wait although the volume is mounted, because every file in it is changed first: the
    /// kubelet changes the ownership of all files to the pod's `fsGroup`, or the container runtime applies its SELinux
    /// label to them.
    ///
    /// # Why it matters
    /// With millions of files, usually on CephFS, this takes hours, starts over with each pod, and floods the MDS.
    /// Nothing else is broken.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`: events `VolumePermissionChangeInProgress`, or `Currently at stage container volume
    /// configuration`.
    ///
    /// # Fix
    /// Ownership: set `fsGroupChangePolicy: OnRootMismatch` in the pod template, which checks only the top directory.
    /// Label: mount the volume with it (`seLinuxMount` in the CSIDriver, from Kubernetes 1.33 on also for volumes
    /// shared by many pods), or have the runtime skip it.
    ///
    /// # References
    /// Kubernetes: "Configure volume permission and ownership change policy for Pods", "Efficient SELinux volume relabeling";
    /// ceph-csi issue 2295.
    "CSI021" "volume-files-slow" Csi,
    needs: [StorageClasses, Objects],
    breaks: Files,
}

/// Reported by the kubelet since 1.34 while it changes ownership.
const OWNERS: &str = "VolumePermissionChangeInProgress";
/// CRI-O's message for a container it could not create in time.
const LABELS: &str = "stage container volume configuration";

/// With it the kubelet looks at the top directory alone.
pub(super) fn on_root_mismatch() -> Value {
    json!({"securityContext": {"fsGroupChangePolicy": "OnRootMismatch"}})
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let events = |reason: &str| facts.list::<Event>(None, Select::field(format!("reason={reason}")));
    let ((owners, failed), classes) = both(both(events(OWNERS), events("Failed")), ceph_classes(facts))?;
    let told = owners.iter().chain(failed.iter().filter(|event| event.message.contains(LABELS)));
    let pods =
        facts.each(newest_by(current(facts, told), |event| Some(subject(event))), |facts, ((ns, name), _)| {
            let pod = facts.object::<Pod>(ns, name)?.filter(|pod| pod.is_starting());
            for name in pod.into_iter().flat_map(Pod::claims) {
                let pvc = facts.object::<Claim>(ns, &name)?;
                if pvc.is_some_and(|pvc| classes.contains_key(pvc.spec.storage_class_name.as_str())) {
                    return Ok(pod);
                }
            }
            Ok(None)
        })?;
    let groups =
        grouped(pods.seen.into_iter().filter_map(|(((ns, _), event), pod)| {
            Some(((event.reason != OWNERS, pod?.workload(), ns), (pod?, event)))
        }));
    Ok(Answered::judged(groups.values().filter_map(|pods| finding(pods, &facts.at_hand())).collect()).blind(pods.blind))
}

/// The command that merges this into the specification of a pod, if its workload has a template that can be changed.
pub(super) fn patch_template(pod: &Pod, spec: &Value, pvcs: &[&Claim]) -> Option<Command> {
    let (kind, name) = pod.workload().filter(|(kind, _)| ["Deployment", "StatefulSet", "DaemonSet"].contains(kind))?;
    let is_its = |pvc: &&&Claim| {
        pvc.metadata.namespace == pod.metadata.namespace && pod.claims().any(|it| it == pvc.metadata.name)
    };
    // A rolling update would wait for the volume, which the old pod holds until the new one is Ready.
    let would_stall = kind == "Deployment" && pvcs.iter().filter(is_its).any(|pvc| is_exclusive(pvc));
    let (ns, mut patch) = (&pod.metadata.namespace, json!({"spec": {"template": {"spec": spec}}}));
    if would_stall {
        patch["spec"]["strategy"] = json!({"type": "Recreate", "rollingUpdate": null});
    }
    // A merge patch would replace the whole list of containers.
    if spec.get("containers").is_some() {
        let (kind, patch) = (kind.to_lowercase(), quoted(&patch.to_string()));
        return Some(Command::disrupts(format!("kubectl -n {ns} patch {kind} {name} -p {patch}")));
    }
    Some(Mutation::patch(Object::new(kind, ns, name), patch).into())
}

/// Of the pods of one workload, to whose files the same is done.
fn finding(pods: &[(&Pod, &Event)], pvcs: &[&Claim]) -> Option<Finding> {
    let (pod, event) = pods.first()?;
    let objects: Vec<ObjectRef> = pods.iter().map(|(pod, _)| ObjectRef::pod(pod)).collect();
    let names = name_some(&objects, 0);
    let (summary, remedy) = if event.reason == OWNERS {
        let remedy = Remedy::proved(say!(
            "set fsGroupChangePolicy to OnRootMismatch in the pod template's securityContext: then only the top-level directory is checked"
        ));
        (
            say!(
                "{} is waiting while the kubelet changes ownership of every file in its volume to the pod's fsGroup",
                names
            ),
            remedy.steps(
                patch_template(pod, &on_root_mismatch(), pvcs)
                    .map(|it| it.when("if all pods of the workload may restart")),
            ),
        )
    } else {
        const WHEN: &str = "with seLinuxMount in the CSIDriver, the feature gate SELinuxMount, and a level in the pod's seLinuxOptions";
        let remedy = Remedy::proved(say!(
            "mount the whole volume with one label: set seLinuxMount to true in the CSIDriver and seLinuxChangePolicy to MountOption in the pod (Kubernetes 1.33 or later), or mount it with the context=... option in the StorageClass. With CRI-O, a RuntimeClass with the annotation io.kubernetes.cri-o.TrySkipVolumeSELinuxLabel skips files that are already labeled"
        ));
        let patch = patch_template(pod, &json!({"securityContext": {"seLinuxChangePolicy": "MountOption"}}), pvcs);
        (
            say!(
                "{} does not start: the container runtime relabels every file in its volume for SELinux, and does not finish in time",
                names
            ),
            remedy.steps(patch.map(|patch| patch.when(WHEN))),
        )
    };
    let finding = about(Severity::Warning, &objects, summary, remedy)?
        .at(pods.iter().map(|(pod, _)| Place::node(&pod.spec.node_name)))
        .since(pods.iter().filter_map(|(_, event)| event.first_seen()).min());
    Some(finding.evidence(pods.iter().take(3).map(|(_, event)| Evidence::event(event))))
}
