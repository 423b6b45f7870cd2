mod rule_limit;

use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Finding, Lack, ObjectRef, Remedy};
use crate::cluster::kube::unrecorded;
use crate::cluster::rook::failures::failed_reconcile;
use crate::cluster::rook::failures::{Said, failing_from, innermost, still_failing};
use crate::cluster::rook::operator::operator_log;
use crate::facts::{Facts, Gap, Settled, both, known, optional};
use crate::facts::{Select, Unknown, kinds};
use crate::findings::failed;
use crate::knowledge::{Failure, Step, first_complaints};
use crate::objects::rook::CephCluster;
use crate::reads::Reads;
use crate::route::disk::jobs;
use crate::say;
use crate::state::State;
use crate::status::READY;
use crate::subject::{Subject, metadata};
use crate::{activity, time};

check! {
    /// # What it finds
    /// A Rook resource fails to reconcile, become Ready or finish deleting.
    ///
    /// # What it looks at
    /// Reconciles of Rook's custom resources that failed in the last hour, according to `ReconcileFailed` events and
    /// the operator's log, with no later `ReconcileSucceeded` for the same resource, and the Progressing=False
    /// condition that a failed CephCluster reconcile leaves. A conflict (`the object has been modified`) is retried
    /// immediately and is not a fault. Also any resource of Rook or of the CSI operator that is not Ready after 15 minutes, or not
    /// deleted after ten.
    ///
    /// # Why it matters
    /// A failed reconcile is retried from its first step, forever: whatever comes after the failing step is never done,
    /// and changes to the resource have no effect.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get events --field-selector reason=ReconcileFailed` and the last lines with
    /// ` E | ` in the operator's log.
    ///
    /// # Fix
    /// The innermost error, at the end of the text, names the step and the reason. Fix that; the retry is automatic.
    ///
    /// # References
    /// Rook: pkg/operator/ceph/reporting (reasons of events), Troubleshooting/common-issues.
    "OPR004" "reconcile-failing" Opr,
    needs: [Discovery, CephClusters, ClusterEvents, OperatorPods, Logs, Objects, CrushRules, Pools],
    breaks: Reconciles,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let mut gaps = Vec::new();
    let cluster = known(facts.ceph_cluster().settled()?, &mut gaps);
    let events = known(facts.cluster_events().settled()?, &mut gaps).unwrap_or_default();
    // Since Rook 1.19.2, some failures appear only in the log. It is read last, so the resources do not wait for it.
    let mut of_resources = Vec::new();
    let (log, resources) = both(operator_log(facts).settled(), failed_resources(&facts.fresh(), &mut of_resources))?;
    known(log, &mut gaps);
    let failing = still_failing(facts, events)?.into_iter().map(|said| {
        let (words, is_first_try) = (said.words, is_first_try(facts, &said)?);
        let finding = rule_limit::explain(facts, words, finding(said))?;
        Ok(if is_first_try { activity::recovering(finding) } else { finding })
    });
    let mut findings: Vec<Finding> = failing.collect::<Result<_, Gap>>()?;
    for finding in &mut findings {
        wait_for_realm(facts, finding)?;
        wait_for_prepare_jobs(&facts.fresh(), finding)?;
    }
    let is_cluster = |finding: &Finding| finding.objects.iter().any(|object| object.kind == "CephCluster");
    if !findings.iter().any(is_cluster) {
        findings.extend(cluster.and_then(failed_condition));
    }
    findings.extend(resources);
    gaps.extend(of_resources);
    Ok(Answered::judged(findings).blind(gaps))
}

/// Whether a new resource has only just begun to fail. Rook runs ahead of Ceph, and retries at once.
fn is_first_try(facts: &Facts<'_>, said: &Said<'_>) -> Result<bool, Gap> {
    let subject = Subject::named(said.kind, said.ns, said.name);
    let Some(subject) = subject.filter(|_| time::is_within(facts, said.since, said.first_retries())) else {
        return Ok(false);
    };
    let created = optional(metadata::find(facts, &subject))?.flatten().and_then(|it| it.meta.creation_timestamp);
    Ok(time::is_young(facts, created))
}

/// The resources that stay unfinished, with or without an error.
fn failed_resources(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let unfinished = unfinished_resources(facts, gaps)?;
    failed::findings(facts, unfinished, gaps)
}

/// The resources of Rook and ceph-csi that are not ready, or are being deleted.
pub(crate) fn unfinished_resources(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Subject>, Gap> {
    let (cluster, mut reads, mut unfinished) = (facts.cluster()?, Reads::default(), Vec::new());
    for &kind in kinds::ALL.iter().filter(|it| it.group.contains("ceph") && **it != kinds::CEPH_CLUSTER) {
        let is_of_operator = kind.group == kinds::DRIVER.group || kind == kinds::COSI_DRIVER;
        let all = match metadata::OF_APPLICATIONS.contains(&kind) {
            // They may belong to another cluster.
            true if facts.ceph_clusters().is_ok_and(|all| all.len() > 1) => continue,
            true => metadata::select(facts, kind, None, Select::all()),
            false => metadata::list(facts, kind, if is_of_operator { &cluster.operator_ns } else { &cluster.ns }),
        };
        let all = reads.take(all).into_iter().flatten();
        let all =
            all.filter(|it| it.meta.deletion_timestamp.is_some() || it.phase.is_some_and(|it| !READY.contains(&it)));
        unfinished.extend(all.map(|it| Subject::object(kind, &it.meta.namespace, &it.meta.name)));
    }
    for unknown in std::mem::take(&mut reads.failed).into_iter().filter(|it| !metadata::is_optional(it)) {
        gaps.extend(reads.take(unrecorded::is_missed(facts, &unknown)).unwrap_or(true).then_some(unknown));
    }
    reads.finish(unfinished)
}

fn finding(said: Said<'_>) -> Finding {
    let of_buckets = said.kind.to_ascii_lowercase().starts_with("objectbucket");
    let object = ObjectRef {
        api_version: if of_buckets { "objectbucket.io/v1alpha1" } else { "ceph.rook.io/v1" }.into(),
        kind: said.kind.to_owned(),
        namespace: said.ns.to_owned(),
        name: said.name.to_owned(),
        stable: None,
    };
    let finding = told(object, said.words).since(said.since).evidence([said.evidence]);
    match said.kind {
        "CephObjectRealm" => finding.denies(State::Realm),
        "CephObjectZoneGroup" => finding.denies(State::ZoneGroup),
        "CephObjectZone" => finding.denies(State::Zone),
        // It holds up no other resource.
        _ if of_buckets => finding.denies(State::Bound),
        _ => finding,
    }
}

/// A prepare job that fails makes the whole reconcile fail.
fn wait_for_prepare_jobs(facts: &Facts<'_>, finding: &mut Finding) -> Result<(), Gap> {
    if !finding.evidence.iter().any(|it| it.excerpt.contains("failures encountered while running osds")) {
        return Ok(());
    }
    let Some((jobs, pods)) = optional(both(facts.prepare_jobs(), facts.prepare_pods()))? else { return Ok(()) };
    let ns = &facts.cluster()?.ns;
    for (job, _) in jobs.iter().filter_map(|job| jobs::failure(job, pods)) {
        finding.lacks.get_or_insert_default().push(Lack::Object(ObjectRef::new(kinds::JOB, ns, &job.name)));
    }
    Ok(())
}

/// A zone is created after its zone group, and the group after its realm.
fn wait_for_realm(facts: &Facts<'_>, finding: &mut Finding) -> Result<(), Gap> {
    let zone = finding.objects.iter().find(|object| object.kind == "CephObjectZone").cloned();
    let Some(zone) = zone else { return Ok(()) };
    for above in failing_from(facts, &zone.namespace, &zone.name)?.into_iter().filter(|object| *object != zone) {
        finding.lacks.get_or_insert_default().push(Lack::Object(above));
    }
    Ok(())
}

fn told(object: ObjectRef, error: &str) -> Finding {
    let failure = Step::Reconcile.failure(error);
    // The error itself says more than a generic reading of it.
    let meaning =
        failure.filter(|it| !it.weak).map_or_else(|| say!("{}", innermost(&first_complaints(error))), Failure::why);
    let fix = failure.map_or_else(|| say!("fix what the end of the error reports"), Failure::cure);
    let summary = Summary::quoting(say!("the operator cannot reconcile {} {}", object.kind, object.name), &meaning);
    let remedy = Remedy::open(say!("{}; the operator retries automatically", fix));
    Finding::warning(object, summary, remedy)
}

fn failed_condition(cluster: &CephCluster) -> Option<Finding> {
    let (error, evidence) = failed_reconcile(cluster)?;
    Some(told(ObjectRef::of::<CephCluster>(&cluster.metadata), error).since(evidence.at).evidence([evidence]))
}
