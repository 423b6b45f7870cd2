use jiff::SignedDuration;

use super::{Plugin, is_young, name_some, plugins, snapshots_unserved, version};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::net::{crashing, last_words};
use crate::checks::opr::older;
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, OPEN_AT_MOST, Select, Settled, Unknown, Why, both, kinds};
use crate::objects::kube::{Event, Pod};
use crate::objects::snapshot::VolumeSnapshot;
use crate::say;

check! {
    /// # What it looks at
    /// Whether the CRDs of snapshots (`snapshot.storage.k8s.io`) are installed where a CSI controller runs
    /// `csi-snapshotter`, whether that container crashes over their absence, and claims that wait for a
    /// VolumeSnapshot which nobody has looked at, as well as VolumeSnapshots without any status. VolumeSnapshots that
    /// wait for a driver whose controller runs without that container. That the CRDs are absent and nobody asks for
    /// snapshots is information.
    ///
    /// # Why it matters
    /// Rook ships the sidecar only. CRDs and snapshot controller belong to the Kubernetes cluster and are the same
    /// for all drivers: without the CRDs no snapshot can be asked for, and without the controller a VolumeSnapshot
    /// stays as it was made, with no status, no event and no error. The sidecar is missing where the driver does not
    /// ask for it: the chart `ceph-csi-drivers` leaves `snapshotPolicy` at `none`.
    ///
    /// # Confirm by hand
    /// `kubectl api-resources --api-group=snapshot.storage.k8s.io`, `kubectl get pods -A | grep snapshot-controller`,
    /// `kubectl get volumesnapshots -A`.
    ///
    /// # Fix
    /// Install the CRDs and the controller of the kubernetes-csi external-snapshotter, in the release that fits the
    /// sidecar's; on a distribution that brings them, switch them on. Where the sidecar is missing, set `snapshotPolicy`
    /// of the Driver to `volumeSnapshot`, or without the ceph-csi-operator `CSI_ENABLE_RBD_SNAPSHOTTER` (or `CEPHFS`) to
    /// `true`. The VolumeSnapshots that wait are then served.
    ///
    /// # References
    /// kubernetes-csi external-snapshotter, README "Usage" and issue 460. Rook:
    /// Storage-Configuration/Ceph-CSI/ceph-csi-snapshot, "Prerequisites".
    "CSI017" "snapshot-support-missing" Csi,
    needs: [Discovery, CsiDeployments, DaemonSets, CsiPods, ProvisionEvents, StorageClasses, Objects, Logs, Operators],
    breaks: PodLives,
}

/// The provisioner tries again within minutes.
const CURRENT: SignedDuration = SignedDuration::from_mins(15);
const SIDECAR: &str = "csi-snapshotter";
const CRDS: &str = "client/config/crd";
const CONTROLLER: &str = "deploy/kubernetes/snapshot-controller";
const NO_CRD: &str = "the server could not find the requested resource (get volumesnapshot";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((plugins, rows), events) = both(both(plugins(facts), facts.csi_pods()), facts.provision_events())?;
    let all = plugins.into_iter().filter(Plugin::is_controller);
    let (controllers, without): (Vec<Plugin<'_>>, Vec<Plugin<'_>>) = all.partition(has_snapshotter);
    let is_installed = facts.installed(kinds::VOLUME_SNAPSHOT)?;
    let without = if is_installed { &without[..] } else { &[] };
    let without = snapshots_unserved::findings(facts, without)?;
    let is_quiet = without.blind.is_empty() && without.seen.iter().all(|(_, findings)| findings.is_empty());
    if controllers.is_empty() && is_quiet {
        return Ok(Answered::NotApplicable("no CSI controller makes snapshots"));
    }
    let current = events.iter().filter(|event| !older(facts, event.last_seen(), CURRENT));
    let waiting: Vec<(&str, &Event)> = current.filter_map(|event| Some((snapshot(&event.message)?, event))).collect();
    if is_installed {
        let remedy = install(&controllers, &[CONTROLLER]).command("kubectl get pods -A | grep snapshot-controller");
        let untouched = unserved(facts, &waiting, &remedy)?;
        let findings = without.seen.into_iter().flat_map(|(_, findings)| findings);
        let findings = findings.chain(untouched.seen.into_iter().filter_map(|(_, finding)| finding));
        let mut findings: Vec<Finding> = findings.collect();
        let left = facts.each(findings.is_empty().then_some(()), |facts, ()| nobody_looks(facts, remedy.clone()))?;
        findings.extend(left.seen.into_iter().filter_map(|(_, finding)| finding));
        return Ok(Answered::judged(findings).blind(without.blind).blind(untouched.blind).blind(left.blind));
    }
    let suspects = rows.iter().filter(|row| !row.is_well() && controllers.iter().any(|it| it.owns(row)));
    let pods = facts.each(suspects, |facts, row| facts.pod(&row.ns, &row.name))?;
    let mut crashes = Vec::new();
    for (row, pod) in pods.seen.iter().filter(|(_, pod)| crashing(pod).is_some_and(|it| it.name == SIDECAR)) {
        crashes.extend(last_words(facts, pod, SIDECAR, &[NO_CRD])?.map(|said| (*row, *pod, said)));
    }
    let asked: Vec<&Event> = waiting.into_iter().map(|(_, event)| event).collect();
    Ok(Answered::judged(vec![absent(&controllers, &crashes, &asked)]).blind(pods.blind))
}

/// `parts` are folders of the external-snapshotter, which is taken in the release of the sidecar.
fn install(controllers: &[Plugin<'_>], parts: &[&str]) -> Remedy {
    let remedy = Remedy::proved(say!(
        "install the CRDs and the snapshot controller of the external-snapshotter, in the release that fits the sidecar; Rook does not ship them"
    ));
    let sidecar = controllers.iter().flat_map(|it| &it.template.spec.containers).find(|it| it.name == SIDECAR);
    let release = sidecar.and_then(|it| version(&it.image));
    let release = release.map_or("<release>".to_owned(), |(major, minor, patch)| format!("v{major}.{minor}.{patch}"));
    parts.iter().fold(remedy, |remedy, part| {
        let apply =
            format!("kubectl apply -k 'https://github.com/kubernetes-csi/external-snapshotter//{part}?ref={release}'");
        remedy.later("unless your distribution has an add-on for it", &apply)
    })
}

fn has_snapshotter(plugin: &Plugin<'_>) -> bool {
    plugin.template.spec.containers.iter().any(|container| container.name == SIDECAR)
}

/// The VolumeSnapshot that a claim is to be made from, of the provisioner's words.
fn snapshot(message: &str) -> Option<&str> {
    let (_, rest) = message.split_once("error getting handle for DataSource Type VolumeSnapshot by Name ")?;
    rest.split(':').next()
}

/// No CRDs: a fault only where somebody asks for snapshots, or the sidecar cannot live without them.
fn absent(controllers: &[Plugin<'_>], crashes: &[(&PodRow, &Pod, Evidence)], asked: &[&Event]) -> Finding {
    let mut objects = controllers.iter().map(Plugin::object);
    let first = objects.next().unwrap_or_else(|| ObjectRef::new(kinds::DEPLOYMENT, "", SIDECAR));
    let remedy = install(controllers, &[CRDS, CONTROLLER]);
    let evidence = Evidence::field(&first, "API discovery", "volumesnapshots.snapshot.storage.k8s.io is not served");
    let finding = if !crashes.is_empty() {
        let summary = say!("the snapshot CRDs are not installed, so {} crashes", SIDECAR);
        Finding::warning(first, summary, remedy)
    } else if let Some(event) = asked.first() {
        let claim = &event.involved_object.name;
        let summary = say!("the snapshot CRDs are not installed, but claim {} needs a snapshot", claim);
        Finding::warning(first, summary, remedy)
    } else {
        Finding::info(first, say!("no snapshots can be made: their CRDs are not installed"), remedy)
    };
    finding
        .also(objects)
        .also(crashes.iter().map(|(_, pod, _)| ObjectRef::pod(pod)))
        .at(crashes.iter().filter(|(row, ..)| !row.node.is_empty()).map(|(row, ..)| Place::node(&row.node)))
        .at(asked.iter().map(|event| claim(event)))
        .evidence([evidence])
        .evidence(crashes.iter().take(2).map(|(.., said)| said.clone()))
        .evidence(asked.iter().take(2).map(|event| Evidence::event(event)))
}

fn claim(event: &Event) -> Place {
    Place::Volume(format!("{}/{}", event.involved_object.namespace, event.involved_object.name))
}

/// VolumeSnapshots that claims wait for, and that no controller has touched.
fn unserved<'s>(
    facts: &Facts<'s>,
    waiting: &[(&'s str, &'s Event)],
    remedy: &Remedy,
) -> Result<Each<(), Option<Finding>>, Gap> {
    let read = facts.each(waiting.iter().copied(), |facts, (name, event)| {
        let ns = &event.involved_object.namespace;
        let snapshots = facts.list::<VolumeSnapshot>(Some(ns), Select::field(format!("metadata.name={name}")))?;
        let untouched = snapshots.iter().find(|it| {
            it.status.is_none()
                && it.metadata.deletion_timestamp.is_none()
                && !is_young(facts, it.metadata.creation_timestamp)
        });
        Ok(untouched.map(|snapshot| not_looked_at(snapshot, event, remedy.clone())))
    })?;
    Ok(Each { seen: read.seen.into_iter().map(|(_, finding)| ((), finding)).collect(), blind: read.blind })
}

/// The VolumeSnapshots that are left as they were made since one that a controller still saw to: none runs any more.
fn nobody_looks(facts: &Facts<'_>, remedy: Remedy) -> Result<Option<Finding>, Gap> {
    let snapshots = match facts.as_recorded(|facts| facts.list::<VolumeSnapshot>(None, Select::all())).settled()? {
        Ok(snapshots) => snapshots,
        // Recordings seldom hold them.
        Err(Unknown { why: Why::NotCaptured, .. }) => return Ok(None),
        Err(unknown) => return Err(Gap::Unknown(unknown)),
    };
    let last_served =
        snapshots.iter().filter(|it| it.status.is_some()).filter_map(|it| it.metadata.creation_timestamp).max();
    let left = snapshots.iter().filter(|it| {
        let made = it.metadata.creation_timestamp;
        it.status.is_none()
            && it.metadata.deletion_timestamp.is_none()
            && older(facts, made, CURRENT)
            && (last_served.is_none() || made > last_served)
    });
    let left: Vec<&VolumeSnapshot> = left.collect();
    let Some(first) = left.iter().min_by_key(|it| it.metadata.creation_timestamp) else { return Ok(None) };
    let objects: Vec<ObjectRef> = left.iter().map(|it| ObjectRef::of::<VolumeSnapshot>(&it.metadata)).collect();
    let summary = say!(
        "no snapshot controller runs in this cluster: {} wait, and nobody has looked at them",
        name_some(&objects, 0)
    );
    let status = objects.iter().take(3).map(|object| Evidence::field(object, "status", "none"));
    let status: Vec<Evidence> = status.collect();
    let mut objects = objects.into_iter();
    let object = objects.next().unwrap_or_else(|| ObjectRef::of::<VolumeSnapshot>(&first.metadata));
    let finding = Finding::warning(object, summary, remedy).also(objects.take(OPEN_AT_MOST));
    Ok(Some(finding.since(first.metadata.creation_timestamp).evidence(status)))
}

fn not_looked_at(snapshot: &VolumeSnapshot, event: &Event, remedy: Remedy) -> Finding {
    let object = ObjectRef::of::<VolumeSnapshot>(&snapshot.metadata);
    let name = &object.name;
    let summary = say!("no snapshot controller looked at VolumeSnapshot {}: none runs in this cluster", name);
    Finding::warning(object.clone(), summary, remedy)
        .at([claim(event)])
        .since(snapshot.metadata.creation_timestamp)
        .evidence([Evidence::field(&object, "status", "none"), Evidence::event(event)])
}

#[cfg(test)]
mod tests {
    use super::snapshot;

    #[test]
    fn the_snapshot_is_named_by_the_provisioner() {
        let words = "failed to provision volume with StorageClass \"rook-ceph-block\": error getting handle for DataSource Type VolumeSnapshot by Name before-upgrade: snapshot before-upgrade is not Ready";
        assert_eq!(snapshot(words), Some("before-upgrade"));
        assert_eq!(snapshot("rados: ret=-110, Connection timed out"), None);
    }
}
