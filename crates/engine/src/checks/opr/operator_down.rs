use crate::action::Mutation;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::img::rook_versions_mixed::LABEL;
use crate::cluster::age::ago;
use crate::cluster::rook::operator::{OPERATOR, operator, operator_object};
use crate::facts::{Facts, Gap, Settled, kinds, optional};
use crate::findings::scaled::ScaledToZero;
use crate::objects::kube::Deployment;
use crate::objects::kube::condition;
use crate::say;
use crate::shell::{Command, quoted};
use crate::status;
use crate::status::Phase;
use crate::subject::Subject;
use crate::time::is_young;

check! {
    /// # What it finds
    /// The Rook operator is missing, is scaled to 0, or has no Ready pod.
    ///
    /// # What it looks at
    /// The Deployment `rook-ceph-operator` in the operator's namespace: missing, scaled to 0 (its managedFields show by
    /// whom and when), or without a Ready pod for more than two minutes.
    ///
    /// # Why it matters
    /// Ceph keeps serving without the operator, but nothing heals: no monitor fails over, no OSD is replaced, no change
    /// to a custom resource takes effect, and the `status` of every resource is stale. Zero replicas is also normal in
    /// the middle of a quorum restore, an OSD removal or planned maintenance.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator-ns> get deploy rook-ceph-operator` and
    /// `kubectl -n <operator-ns> describe pod -l app=rook-ceph-operator`.
    ///
    /// # Fix
    /// Ask whoever scaled it down whether the work is done, then scale it to 1; the tool does not do that, as only they
    /// know. For a pod that is not Ready, see its status, its events and the previous container's log.
    ///
    /// # References
    /// Rook: Troubleshooting/common-issues; kubectl-rook-ceph: `mons restore-quorum` and `maintenance` scale it to 0.
    "OPR001" "operator-down" Opr,
    needs: [Operators, OperatorPods, MonDeployments, DaemonDeployments],
    breaks: OperatorRuns,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let object = operator_object(facts)?;
    let Some(operator) = operator(facts)? else {
        // A partial list does not show that it is missing.
        let is_missing = facts.flaws().is_empty();
        return Ok(Answered::judged(Vec::from_iter(is_missing.then(|| absent(facts, object)).transpose()?)));
    };
    if let Some(scaled) = ScaledToZero::of(operator) {
        return Ok(Answered::judged(vec![scaled_down(facts, scaled, object)?]));
    }
    let available = condition(&operator.status.conditions, "Available");
    let since = match available {
        Some(condition) if condition.status == "True" => None,
        Some(condition) => condition.last_transition_time,
        // Nothing has reconciled this Deployment since it was created.
        None => operator.metadata.creation_timestamp,
    };
    if operator.status.ready_replicas > 0 || since.is_none() {
        return Ok(Answered::passed());
    }
    match status::status(facts, &Subject::of::<Deployment>(&operator.metadata)) {
        Ok(it) if it.phase == Phase::InProgress => return Ok(Answered::passed()),
        Err(gap @ Gap::Wanted(_)) => return Err(gap),
        Err(gap) if is_young(facts, since) => return Err(gap),
        _ => {}
    }
    // The finding holds without the pod rows; it just cannot name the node.
    let pods = facts.operator_pods().settled()?.unwrap_or(&[]);
    let ns = &operator.metadata.namespace;
    let summary = say!("the operator has had no Ready pod for {}", since.map_or(String::new(), |at| ago(facts, at)));
    let remedy = Remedy::open(say!(
        "fix what keeps its pod from becoming Ready; until then nothing in the cluster heals or changes"
    ));
    let conditions = available.map(|it| Evidence::field(&object, "status.conditions[Available]", &it.message));
    let finding = Finding::warning(object, summary, remedy)
        .since(since)
        .at(pods.iter().map(|pod| Place::node(&pod.node)))
        .evidence(conditions)
        .evidence(pods.iter().map(|pod| Evidence::pod_row(pod, ns)));
    Ok(Answered::judged(vec![finding]))
}

fn absent(facts: &Facts<'_>, object: ObjectRef) -> Result<Finding, Gap> {
    let mons = facts.mon_deployments().settled()?.unwrap_or_default();
    let release =
        mons.iter().find_map(|mon| mon.metadata.labels.get(LABEL)).map_or("<release>".to_owned(), |it| quoted(it));
    let chart = format!("rook-ceph rook-ceph --repo https://charts.rook.io/release --version {release}");
    let evidence = Evidence::field(&object, "metadata", "no such Deployment");
    let summary = say!("namespace {} has no Deployment {}", object.namespace, OPERATOR);
    let remedy = Remedy::guided(say!("reinstall the operator at the version the cluster had (`rook-version` on the daemons' Deployments); the custom resources and the data are untouched. Use your own manifests or Helm values, and uninstall nothing first: that can delete the CRDs"))
        .step(Command::disrupts(format!("helm -n {} upgrade --install {chart} -f values.yaml", object.namespace)).when("with Helm, and your values"))
        .step(Command::disrupts("kubectl apply -f common.yaml -f operator.yaml").when(format!("without Helm, with your manifests for {release}")));
    Ok(Finding::warning(object, summary, remedy).evidence([evidence]))
}

fn scaled_down(facts: &Facts<'_>, scaled: ScaledToZero<'_>, object: ObjectRef) -> Result<Finding, Gap> {
    let summary = scaled.attributed(facts, say!("the operator is scaled to 0"));
    let ns = &object.namespace;
    let remedy = Remedy::guided(say!(
        "first ask whether a quorum restore, an OSD removal or planned maintenance is in progress; if not, scale it up. A daemon that is scaled to 0 or replaced by a *-maintenance Deployment is a sign of such work"
    ));
    let (stopped, scale) = (stopped(facts)?, Command::from(Mutation::scale(ns, OPERATOR, 1)));
    // An operator that runs again starts these daemons, whatever is being done to their data.
    let remedy = match stopped.as_deref() {
        Some([]) => remedy
            .step(scale)
            .step(Command::reads(format!("kubectl -n {ns} rollout status deploy/{OPERATOR} --timeout=5m"))),
        _ => remedy.step(scale.when("if no such work is going on")),
    };
    let finding = Finding::warning(object, summary, remedy).since(scaled.at).lacks(Some(&[]));
    Ok(finding.evidence([scaled.evidence]).evidence(stopped.into_iter().flatten()))
}

/// The first daemons that someone has stopped or is working on. None where that cannot be read.
fn stopped(facts: &Facts<'_>) -> Result<Option<Vec<Evidence>>, Gap> {
    let ns = &facts.cluster()?.ns;
    Ok(optional(facts.daemon_deployments())?.map(|rows| {
        let is_of_data = |name: &str| ["rook-ceph-mon-", "rook-ceph-osd-"].iter().any(|it| name.starts_with(it));
        let stopped =
            rows.iter().filter(|row| is_of_data(&row.name) && (row.ready.1 == 0 || row.name.ends_with("-maintenance")));
        let quoted = stopped.map(|row| {
            Evidence::field(&ObjectRef::new(kinds::DEPLOYMENT, ns, &row.name), "spec.replicas", row.ready.1)
        });
        quoted.take(4).collect()
    }))
}
