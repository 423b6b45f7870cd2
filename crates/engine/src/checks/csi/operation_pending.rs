use std::collections::{BTreeMap, BTreeSet};

use super::provisioning_failing::old_provisioner::FLEX;
use super::snapshot_failing;
use super::volume_operation_failing::expanding;
use crate::activity::recovering;
use crate::check;
use crate::check::{Answered, Check, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::checks::ceph::bucket_claim_pending::unbound;
use crate::checks::opr::reconcile_failing::unfinished_resources;
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::pending_mounts::mounting;
use crate::cluster::csi::pending_pvcs::{is_waiting, pvcs_among};
use crate::cluster::names::{grouped, name_some};
use crate::cluster::rook::daemons::rook_pods;
use crate::cluster::sample;
use crate::facts::{Facts, Gap, Kind, both, kinds};
use crate::findings::about;
use crate::objects::kube::{Claim, Pod};
use crate::objects::snapshot::VolumeSnapshot;
use crate::reads::Reads;
use crate::status::{Phase, Status, status};
use crate::subject::Subject;
use crate::{say, time};

check! {
    /// # What it finds
    /// A PVC, OBC, snapshot, mount, expansion or Rook pod is still being set up; not a fault yet.
    ///
    /// # What it looks at
    /// Requests that wait, and for which no other check reports a fault: PVCs, OBCs, VolumeSnapshots and Rook's resources that are
    /// being created or deleted, expansions, and mounts. A PVC that waits for its first pod is no request yet. Also Rook's pods
    /// that are in progress: they have had less than two minutes and show no lasting error, or they need something that is still starting.
    ///
    /// # Why it matters
    /// They are not faults yet, but they do not work yet either. While a request waits, the exit status is 1, without a root cause.
    /// If someone has just changed what a PVC or a mount depends on, CSI010 or CSI011 reports it after 15 seconds.
    ///
    /// # Confirm by hand
    /// `kubectl rookdoctor why <object>` does not wait.
    ///
    /// # Fix
    /// Diagnose again in two minutes, or with `--wait`.
    ///
    /// # References
    /// Kubernetes: "Persistent Volumes", lifecycle of a volume and claim.
    "CSI028" "operation-pending" Csi,
    needs: [Claims, StorageClasses, Objects],
    breaks: Advised,
}

/// The `detail` of the finding about Rook's own pods, which nobody has requested.
const STARTING: &str = "starting";
/// The `detail` of the finding about requests that are past their deadline.
pub(crate) const OVERDUE: &str = "overdue";

/// Whether it is about requests that still wait.
pub fn is_of_requests(check: &Check, finding: &Finding) -> bool {
    check == &CHECK && finding.detail.as_deref() != Some(STARTING)
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (aside, mut reads) = (&facts.fresh(), Reads::default());
    let (pods, unread) = reads.take(rook_pods(aside)).map(|it| (it.rows, it.blind)).unwrap_or_default();
    reads.failed.extend(unread);
    let requests = [
        pvcs(facts),
        mounting(aside).map(|all| all.iter().map(|(it, _)| Subject::of::<Pod>(&it.metadata)).collect()),
        unbound(aside),
        expanding(aside),
        snapshots(aside),
        unfinished_resources(aside, &mut reads.failed),
    ];
    let requests = requests.into_iter().filter_map(|it| reads.take(it)).map(|it| (it, None));
    let starting =
        pods.into_iter().filter(|it| !it.is_well() && !it.is_replaced() && it.has_started_within(time::RECOVERY));
    let (mut opened, mut others) = (Vec::new(), Vec::new());
    for (subjects, detail) in requests.chain([(starting.map(Subject::pod).collect(), Some(STARTING))]) {
        let (first, rest) = sample::split(subjects, series);
        opened.extend(first.into_iter().map(|it| (it, detail)));
        others.extend(rest.into_iter().map(|it| (it, detail)));
    }
    // One that is not opened is counted with the first of its series that still waits or has failed.
    let mut unopened = grouped(others.into_iter().map(|it| (series(&it.0), it)));
    let mut counts: BTreeMap<Option<&str>, usize> = BTreeMap::new();
    let mut groups: BTreeMap<Option<&str>, Vec<(ObjectRef, Evidence)>> = BTreeMap::new();
    for (subject, detail) in opened {
        let Some((object, status)) = subject.to_object().zip(reads.take(status(facts, &subject))) else { continue };
        let stands_for_others = matches!(status.phase, Phase::InProgress | Phase::Failed);
        let alike = stands_for_others.then(|| unopened.remove(&series(&subject))).flatten().map_or(0, |it| it.len());
        if status.phase != Phase::InProgress {
            reads.failed.extend(status.unread_need.clone());
        }
        let detail = match status.phase {
            Phase::InProgress => detail,
            // What was not read may hold the error of a pod.
            Phase::Failed if subject.is(kinds::POD) && status.error.is_none() && status.gap().is_some() => {
                reads.failed.extend(status.gap());
                continue;
            }
            Phase::Failed if detail.is_none() && is_up_to_storage(aside, &subject, &status) => Some(OVERDUE),
            _ => continue,
        };
        *counts.entry(detail).or_default() += alike;
        let awaited = status.waits_for.map(|it| format!(", waiting for {it}")).unwrap_or_default();
        let evidence = Evidence::field(&object, "status", status.state.english() + &awaited);
        let pod = aside.pod(&object.namespace, &object.name).ok().map(ObjectRef::pod);
        groups.entry(detail).or_default().push((pod.filter(|it| *it == object).unwrap_or(object), evidence));
    }
    // The others wait too, by their rows.
    for (_, detail) in unopened.values().flatten() {
        let group = counts.iter_mut().find(|(it, _)| (**it == Some(STARTING)) == (*detail == Some(STARTING)));
        group.into_iter().for_each(|(_, count)| *count += 1);
    }
    let findings = groups.into_iter().filter_map(|(detail, group)| {
        let (objects, evidence): (Vec<_>, Vec<_>) = group.into_iter().unzip();
        let summary = say!("waiting for {}", name_some(&objects, counts[&detail]));
        let finding = about(Severity::Info, &objects, summary, Remedy::advice(say!("")))?;
        Some(recovering(
            Finding { detail: detail.map(str::to_owned), ..finding }.evidence(evidence.into_iter().take(4)),
        ))
    });
    if let Some((Subject::Object { kind, ns, name }, _)) = unopened.values().flatten().next() {
        reads.failed.push(sample::left_out(*kind, (ns, name)));
    }
    let answer = Answered::judged(findings.collect()).blind(reads.failed.clone());
    reads.finish(answer)
}

/// What the pods of a workload, or the PVCs of a StatefulSet, share.
fn series(subject: &Subject) -> Option<(Kind, String, String)> {
    let Subject::Object { kind, ns, name } = subject else { return None };
    Some((*kind, ns.clone(), name.rsplit_once('-').map_or(name.as_str(), |(stem, _)| stem).to_owned()))
}

/// A pod may also lack a ConfigMap or a network, and then its error says so.
fn is_up_to_storage(facts: &Facts<'_>, subject: &Subject, status: &Status) -> bool {
    let is_of_driver = |error: &str| error.contains("for volume \"") && error.contains("rpc error");
    match subject.kind().map(|it| it.kind) {
        Some("Pod") => status.error.as_ref().is_none_or(|it| is_of_driver(&it.excerpt)),
        Some("PersistentVolumeClaim") => has_class(facts, subject),
        _ => true,
    }
}

/// CSI010 decides whether one without a StorageClass waits for a manually created volume of other storage.
fn has_class(facts: &Facts<'_>, subject: &Subject) -> bool {
    let Subject::Object { ns, name, .. } = subject else { return false };
    let Ok((Some(pvc), classes)) = both(facts.object::<Claim>(ns, name), ceph_classes(facts)) else { return false };
    classes.contains_key(pvc.spec.storage_class_name.as_str())
}

/// The VolumeSnapshots that are not ready or are being deleted, unless their volume is of other storage.
fn snapshots(facts: &Facts<'_>) -> Result<Vec<Subject>, Gap> {
    let all = snapshot_failing::snapshots(facts)?.iter();
    let unfinished = Vec::from_iter(all.filter(|it| !it.is_ready() || it.metadata.deletion_timestamp.is_some()));
    if unfinished.is_empty() {
        return Ok(Vec::new());
    }
    let (volumes, classes) = both(facts.volumes(), ceph_classes(facts))?;
    let foreign = volumes.iter().filter(|it| !classes.contains_key(it.storage_class.as_str()));
    let foreign: BTreeSet<_> = foreign.filter_map(|it| it.claim.split_once('/')).collect();
    let own = unfinished.into_iter().filter(|it| {
        !foreign.contains(&(it.metadata.namespace.as_str(), it.spec.source.persistent_volume_claim_name.as_str()))
    });
    Ok(own.map(|it| Subject::of::<VolumeSnapshot>(&it.metadata)).collect())
}

/// The Pending and Terminating PVCs of Ceph, and the Pending ones whose StorageClass may still be applied.
fn pvcs(facts: &Facts<'_>) -> Result<Vec<Subject>, Gap> {
    let (rows, (own, all)) = both(facts.claims(), both(ceph_classes(facts), facts.storage_classes()))?;
    let may_be_own = |name: &str| match all.iter().find(|it| it.metadata.name == name) {
        Some(class) => own.contains_key(name) || FLEX.contains(&class.provisioner.as_str()),
        None => !name.is_empty(),
    };
    let unfinished = rows.iter().filter(|it| match it.status.as_str() {
        "Pending" => may_be_own(&it.storage_class),
        status => status == "Terminating" && own.contains_key(it.storage_class.as_str()),
    });
    let (pvcs, mut gaps) = pvcs_among(facts, unfinished.map(|it| it.name.as_str()).collect())?;
    let waits = |pvc: &&Claim| match own.get(pvc.spec.storage_class_name.as_str()) {
        Some(_) if pvc.metadata.deletion_timestamp.is_some() => true,
        Some(class) if pvc.spec.volume_name.is_empty() => is_waiting(pvc, class),
        _ => pvc.status.phase == "Pending" && may_be_own(&pvc.spec.storage_class_name),
    };
    let pvcs = pvcs.into_iter().filter(waits).map(|it| Subject::of::<Claim>(&it.metadata));
    gaps.pop().map_or_else(|| Ok(pvcs.collect()), |it| Err(Gap::Unknown(it)))
}
