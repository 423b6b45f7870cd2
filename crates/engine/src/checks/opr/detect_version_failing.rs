use jiff::SignedDuration;
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::age::ago;
use crate::cluster::kube::pods::{scheduler_evidence, unschedulable};
use crate::cluster::rook::daemons::VERSION_JOBS;
use crate::facts::{Cluster, Facts, Gap, both, kinds};
use crate::objects::kube::{ConfigMap, Pod, condition};
use crate::objects::rook::CephCluster;
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::time::older;

check! {
    /// # What it finds
    /// The job that detects the Ceph or CSI version does not complete.
    ///
    /// # What it looks at
    /// The pod of the job `rook-ceph-detect-version`, and of `rook-ceph-csi-detect-version`, if it is older than three
    /// minutes and has not completed: it cannot be scheduled, its image is not pulled, it has no sandbox, its container
    /// fails, or it runs and returns nothing. Also the ConfigMap of that name, if it is stuck in deletion while the
    /// CephCluster is at `Detecting Ceph version`.
    ///
    /// # Why it matters
    /// It is the first step of every CephCluster reconcile. Until the job has written the output of `ceph --version`
    /// from the image, no change is applied, no upgrade begins, and in a new cluster nothing at all is created. The
    /// operator waits fifteen minutes for it, then starts over. Without the second job's result Rook deploys no CSI
    /// driver, so no volume can be created or mounted.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod -l app=rook-ceph-detect-version` and
    /// `kubectl -n <ns> logs job/rook-ceph-detect-version`.
    ///
    /// # Fix
    /// Fix the cause: the image name or registry, the monitors' placement (the job uses the same), its node's network.
    /// Then delete the job; the operator creates a new one. Never go below the Ceph version that is running.
    ///
    /// # References
    /// Rook: pkg/operator/ceph/controller/version.go and pkg/operator/k8sutil/cmdreporter;
    /// Troubleshooting/ceph-common-issues.
    "OPR010" "detect-version-failing" Opr,
    needs: [Discovery, CephClusters, PodTables, Objects],
    breaks: VersionKnown,
}

const JOB: &str = "rook-ceph-detect-version";
/// Queries the CSI image, in the operator's namespace.
const CSI_JOB: &str = "rook-ceph-csi-detect-version";
/// A large image takes its time.
const PATIENCE: SignedDuration = SignedDuration::from_mins(3);
const DETECTING: &str = "Detecting Ceph version";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let Cluster { ns, operator_ns, .. } = facts.cluster()?;
    let rows = both(facts.pods_where(ns, VERSION_JOBS), facts.pods_where(operator_ns, VERSION_JOBS));
    let (cluster, (of_ceph, of_csi)) = both(facts.ceph_cluster(), rows)?;
    let jobs = [(JOB, of_ceph), (CSI_JOB, of_csi)];
    let open = jobs.into_iter().flat_map(|(job, rows)| {
        let own = rows.iter().filter(move |row| row.name.starts_with(job));
        own.filter(|row| !row.is_done() && row.status != "Terminating").map(move |row| (job, row))
    });
    let pods = facts.each(open, |facts, (_, row)| facts.pod(&row.ns, &row.name))?;
    let newest = |job: &str| {
        let own = pods.seen.iter().filter(|((of, _), _)| *of == job).map(|(_, pod)| *pod);
        let stuck = own.filter(|pod| older(facts, pod.metadata.creation_timestamp, PATIENCE));
        // A job replaces each failed pod; all of them report the same thing.
        stuck.max_by_key(|pod| pod.metadata.creation_timestamp)
    };
    let mut findings: Vec<Finding> = newest(JOB).map(|pod| finding(facts, JOB, pod)).into_iter().collect();
    if findings.is_empty() && stands_at_detecting(facts, cluster) {
        let map = facts.object::<ConfigMap>(ns, JOB)?;
        let leaving = map.filter(|map| older(facts, map.metadata.deletion_timestamp, PATIENCE));
        findings.extend(leaving.map(|map| undeleted(facts, map)));
    }
    findings.extend(newest(CSI_JOB).map(|pod| finding(facts, CSI_JOB, pod).denies(State::CsiVersionKnown)));
    Ok(Answered::judged(findings).blind(pods.blind))
}

fn stands_at_detecting(facts: &Facts<'_>, cluster: &CephCluster) -> bool {
    let stage = condition(&cluster.status.conditions, "Progressing").filter(|stage| stage.message.contains(DETECTING));
    stage.is_some_and(|stage| older(facts, stage.last_transition_time, PATIENCE))
}

fn finding(facts: &Facts<'_>, job: &str, pod: &Pod) -> Finding {
    let (ns, since) = (&pod.metadata.namespace, pod.metadata.creation_timestamp);
    let (why, evidence) = reason(pod);
    let age = since.map_or_else(String::new, |at| ago(facts, at));
    let symptom = if job == CSI_JOB {
        say!(
            "Rook is not deploying any CSI driver: the job that detects the CSI image version has not finished after {}",
            age
        )
    } else {
        say!("the job that detects the image's Ceph version has not finished after {}", age)
    };
    let remedy = Remedy::open(say!("fix the cause; then delete the job, and the operator creates a new one"))
        .step(Mutation::Delete(Object::new("job", ns, job)).into());
    Finding::warning(ObjectRef::new(kinds::JOB, ns, job), Summary::quoting(symptom, &why), remedy)
        .also([ObjectRef::pod(pod)])
        .at([Place::node(&pod.spec.node_name)])
        .since(since)
        .evidence([evidence])
}

/// How far the pod has come.
fn reason(pod: &Pod) -> (Text, Evidence) {
    let object = ObjectRef::pod(pod);
    if let Some(words) = unschedulable(pod) {
        return (say!("it cannot be scheduled"), scheduler_evidence(pod, words));
    }
    for status in pod.statuses() {
        let waiting = status.state.waiting.as_ref();
        if let Some(waiting) = waiting.filter(|it| it.reason.contains("Image") || it.reason.contains("Pull")) {
            let excerpt = format!("{}: {}", waiting.reason, waiting.message);
            return (say!("its image has not been pulled"), Evidence::field(&object, "state.waiting", excerpt));
        }
        if let Some(end) = status.terminated().filter(|end| end.exit_code != 0) {
            let excerpt = format!("exit code {}, {} {}", end.exit_code, end.reason, end.message);
            let field = format!("last state of container {}", status.name);
            return (say!("its container is failing"), Evidence::field(&object, field, excerpt.trim_end()));
        }
    }
    if pod.has_sandbox() {
        let excerpt = format!("{}, with its sandbox up", pod.status.phase);
        return (say!("it is running but returns no result"), Evidence::field(&object, "status.phase", excerpt));
    }
    (
        say!("it has no sandbox: a network problem on its node"),
        Evidence::field(&object, "status.phase", &pod.status.phase),
    )
}

/// The operator deletes the answer of the time before and waits until it is gone.
fn undeleted(facts: &Facts<'_>, map: &ConfigMap) -> Finding {
    let object = ObjectRef::of::<ConfigMap>(&map.metadata);
    let since = map.metadata.deletion_timestamp;
    let age = since.map_or_else(String::new, |at| ago(facts, at));
    let summary = say!("the operator is waiting for the deletion of ConfigMap {}, which has taken {}", JOB, age);
    let remove = Edit::JsonPatch(json!([{"op": "remove", "path": "/metadata/finalizers"}]));
    let remedy = Remedy::guided(say!("restore the controller for the quoted finalizer, or remove the finalizer: the ConfigMap only holds the result of an earlier job"))
        .step(
            Command::from(Mutation::Edit(Object::new("configmap", &object.namespace, JOB), remove))
                .when("if that controller is gone"),
        );
    let evidence = Evidence::field(&object, "metadata.finalizers", map.metadata.finalizers.join(", ")).at(since);
    Finding::warning(object, summary, remedy).since(since).evidence([evidence])
}
