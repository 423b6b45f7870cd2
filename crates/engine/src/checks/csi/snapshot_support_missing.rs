mod snapshots_unserved;

use super::snapshot_failing::snapshots;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::claim_place;
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::events::current;
use crate::cluster::kube::pods::{crashing, last_words};
use crate::cluster::names::name_some;
use crate::facts::{Facts, Gap, OPEN_AT_MOST, Select, Settled, Unknown, both, kinds, known};
use crate::findings::about;
use crate::objects::kube::{Event, Pod};
use crate::objects::snapshot::VolumeSnapshot;
use crate::products::version::image_version;
use crate::say;
use crate::shell::Command;
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::time::is_young;

check! {
    /// # What it finds
    /// The CRDs, controller or sidecar that snapshots need are missing.
    ///
    /// # What it looks at
    /// Whether the snapshot CRDs (`snapshot.storage.k8s.io`) are installed when a CSI controller runs
    /// `csi-snapshotter`, whether that container crashes because they are missing, and PVCs waiting for a
    /// VolumeSnapshot that nothing has processed, as well as VolumeSnapshots without any status. VolumeSnapshots
    /// waiting for a driver whose controller runs without that container. Missing CRDs are informational if nothing
    /// requests snapshots.
    ///
    /// # Why it matters
    /// Rook ships only the sidecar. The CRDs and the snapshot controller belong to the Kubernetes cluster and are
    /// shared by all drivers: without the CRDs no snapshot can be requested, and without the controller a
    /// VolumeSnapshot stays as it was created, with no status, no event and no error. The sidecar is missing if the
    /// driver does not request it: the `ceph-csi-drivers` chart leaves `snapshotPolicy` at `none`.
    ///
    /// # Confirm by hand
    /// `kubectl api-resources --api-group=snapshot.storage.k8s.io`, `kubectl get pods -A | grep snapshot-controller`,
    /// `kubectl get volumesnapshots -A`.
    ///
    /// # Fix
    /// Install the CRDs and the controller from the kubernetes-csi external-snapshotter, in the version that matches
    /// the sidecar's; on a distribution that ships them, enable them. If the sidecar is missing, set the Driver's
    /// `snapshotPolicy` to `volumeSnapshot`, or, without the ceph-csi-operator, set `CSI_ENABLE_RBD_SNAPSHOTTER` (or
    /// `CEPHFS`) to `true`. The waiting VolumeSnapshots are then processed.
    ///
    /// # References
    /// kubernetes-csi external-snapshotter, README "Usage" and issue 460. Rook:
    /// Storage-Configuration/Ceph-CSI/ceph-csi-snapshot, "Prerequisites".
    "CSI017" "snapshot-support-missing" Csi,
    needs: [Discovery, CsiDeployments, DaemonSets, CsiPods, ProvisionEvents, StorageClasses, Objects, Logs, Operators],
    breaks: PodLives,
}

const SIDECAR: &str = "csi-snapshotter";
const CRDS: &str = "client/config/crd";
const CONTROLLER: &str = "deploy/kubernetes/snapshot-controller";
const NO_CRD: &str = "the server could not find the requested resource (get volumesnapshot";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((plugins, rows), events) = both(both(plugins(facts), facts.csi_pods()), facts.provision_events())?;
    let all = plugins.into_iter().filter(Plugin::is_controller);
    let (controllers, without): (Vec<_>, Vec<_>) = all.partition(|it| it.container(SIDECAR).is_some());
    let is_installed = facts.installed(kinds::VOLUME_SNAPSHOT)?;
    let mut gaps = Vec::new();
    let unserved = snapshots_unserved::findings(facts, if is_installed { &without } else { &[] });
    let mut findings = known(unserved.settled()?, &mut gaps).unwrap_or_default();
    if controllers.is_empty() && gaps.is_empty() && findings.is_empty() {
        return Ok(Answered::NotApplicable("no CSI controller takes snapshots"));
    }
    let asked: Vec<&Event> = current(facts, events).filter(|event| snapshot(&event.message).is_some()).collect();
    if is_installed {
        let remedy = install(&controllers, &[CONTROLLER]);
        let untouched = facts.each(asked, |facts, event| not_looked_at(facts, event, &remedy))?;
        findings.extend(untouched.seen.into_iter().filter_map(|(_, finding)| finding));
        if findings.is_empty() {
            let unprocessed = nobody_looks(facts, remedy, &mut gaps).settled()?;
            findings.extend(known(unprocessed, &mut gaps).flatten());
        }
        return Ok(Answered::judged(findings).blind(gaps).blind(untouched.blind));
    }
    let suspects = rows.iter().filter(|row| !row.is_well() && controllers.iter().any(|it| it.owns(row)));
    let pods = facts.each(suspects, |facts, row| facts.pod(&row.ns, &row.name))?;
    let mut crashes = Vec::new();
    for (_, pod) in pods.seen.iter().filter(|(_, pod)| crashing(pod).is_some_and(|it| it.name == SIDECAR)) {
        crashes.extend(last_words(facts, pod, SIDECAR, &[NO_CRD])?.map(|said| (*pod, said)));
    }

    Ok(Answered::judged(vec![absent(&controllers, &crashes, &asked)]).blind(pods.blind))
}

/// `parts` are directories of the external-snapshotter, which is taken in the release of the sidecar.
fn install(controllers: &[Plugin<'_>], parts: &[&str]) -> Remedy {
    let remedy = Remedy::proved(say!(
        "install the external-snapshotter CRDs and snapshot controller, in the version that matches the sidecar; Rook does not ship them"
    ));
    let sidecar = controllers.iter().find_map(|it| it.container(SIDECAR));
    let release = sidecar.and_then(|it| image_version(&it.image));
    let release = release.map_or("<release>".to_owned(), |(major, minor, patch)| format!("v{major}.{minor}.{patch}"));
    parts.iter().fold(remedy, |remedy, part| {
        let apply =
            format!("kubectl apply -k 'https://github.com/kubernetes-csi/external-snapshotter//{part}?ref={release}'");
        remedy.step(Command::changes(apply).when("unless your distribution has an add-on for it"))
    })
}

/// The PVC's source VolumeSnapshot, taken from the provisioner's message.
fn snapshot(message: &str) -> Option<&str> {
    let (_, rest) = message.split_once("error getting handle for DataSource Type VolumeSnapshot by Name ")?;
    rest.split(':').next()
}

/// No CRDs: a fault only if someone requests snapshots or the sidecar cannot run without them.
fn absent(controllers: &[Plugin<'_>], crashes: &[(&Pod, Evidence)], asked: &[&Event]) -> Finding {
    let mut objects = controllers.iter().map(Plugin::object);
    let first = objects.next().unwrap_or_else(|| ObjectRef::new(kinds::DEPLOYMENT, "", SIDECAR));
    let remedy = install(controllers, &[CRDS, CONTROLLER]);
    let evidence = Evidence::field(&first, "API discovery", "volumesnapshots.snapshot.storage.k8s.io is not served");
    let finding = if !crashes.is_empty() {
        let summary = say!("the snapshot CRDs are not installed, so {} crashes", SIDECAR);
        Finding::warning(first, summary, remedy)
    } else if let Some(event) = asked.first() {
        let claim = &event.involved_object.name;
        let summary = say!("the snapshot CRDs are not installed, but PVC {} needs a snapshot", claim);
        Finding::warning(first, summary, remedy)
    } else {
        Finding::info(first, say!("snapshots cannot be created: their CRDs are not installed"), remedy)
    };
    finding
        .also(objects)
        .also(crashes.iter().map(|(pod, _)| ObjectRef::pod(pod)))
        .at(crashes.iter().map(|(pod, _)| Place::node(&pod.spec.node_name)))
        .at(asked.iter().map(|event| claim(event)))
        .evidence([evidence])
        .evidence(crashes.iter().take(2).map(|(_, said)| said.clone()))
        .evidence(asked.iter().take(2).map(|event| Evidence::event(event)))
}

fn claim(event: &Event) -> Place {
    claim_place(&event.involved_object.namespace, &event.involved_object.name)
}

fn is_untouched(snapshot: &VolumeSnapshot) -> bool {
    snapshot.status.is_none() && snapshot.metadata.deletion_timestamp.is_none()
}

/// The VolumeSnapshot that a PVC waits for, if no controller has touched it.
fn not_looked_at(facts: &Facts<'_>, event: &Event, remedy: &Remedy) -> Result<Option<Finding>, Gap> {
    let (ns, name) = (&event.involved_object.namespace, snapshot(&event.message).unwrap_or_default());
    let named = facts.list::<VolumeSnapshot>(Some(ns), Select::field(format!("metadata.name={name}")))?;
    let untouched = named.iter().find(|it| is_untouched(it) && !is_young(facts, it.metadata.creation_timestamp));
    Ok(untouched.map(|snapshot| {
        let object = ObjectRef::of::<VolumeSnapshot>(&snapshot.metadata);
        let summary =
            say!("no snapshot controller has picked up VolumeSnapshot {}: none is running in this cluster", name);
        Finding::warning(object.clone(), summary, remedy.clone())
            .at([claim(event)])
            .since(snapshot.metadata.creation_timestamp)
            .evidence([Evidence::field(&object, "status", "none"), Evidence::event(event)])
    }))
}

/// VolumeSnapshots left untouched since the last one that a controller handled: no controller is running any more.
fn nobody_looks(facts: &Facts<'_>, remedy: Remedy, gaps: &mut Vec<Unknown>) -> Result<Option<Finding>, Gap> {
    let all = snapshots(facts)?;
    let made = |it: &VolumeSnapshot| it.metadata.creation_timestamp;
    let last_served = all.iter().filter(|it| it.status.is_some()).filter_map(made).max();
    let untouched = all.iter().filter(|it| is_untouched(it) && made(it) > last_served);
    let subject = |it: &&VolumeSnapshot| Subject::of::<VolumeSnapshot>(&it.metadata);
    let failed = status::select(facts, Phase::Failed, untouched, subject, gaps)?;
    let left = || failed.iter().copied();
    let mut objects: Vec<ObjectRef> = left().map(|it| ObjectRef::of::<VolumeSnapshot>(&it.metadata)).collect();
    let names = name_some(&objects, 0);
    let summary = say!(
        "no snapshot controller is running in this cluster: {} are waiting, and nothing has picked them up",
        names
    );
    objects.truncate(OPEN_AT_MOST + 1);
    let status = objects.iter().take(3).map(|object| Evidence::field(object, "status", "none"));
    let finding = about(Severity::Warning, &objects, summary, remedy);
    Ok(finding.map(|finding| finding.since(left().filter_map(made).min()).evidence(status)))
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
