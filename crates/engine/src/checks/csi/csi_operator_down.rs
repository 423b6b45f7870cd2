use crate::action::Mutation;
use crate::activity::goal;
use crate::check;
use crate::check::Culprit;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::kube::pods::status_evidence;
use crate::cure::refusal::newest;
use crate::cure::workloads::memory;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, both, kinds};
use crate::objects::ceph_csi::ClientProfile;
use crate::objects::kube::{Deployment, Pod, PodSpec, condition};
use crate::products::ceph_csi::MANAGER;
use crate::say;
use crate::status;
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// The ceph-csi-operator has no Ready pod, or fails to reconcile.
    ///
    /// # What it looks at
    /// The ceph-csi-operator's Deployment `ceph-csi-controller-manager` in the operator's namespace: scaled to 0, or
    /// without a Ready pod for more than two minutes, with its container's last termination; and ClientProfiles with
    /// `status.phase` Failed. If it is Ready but there are no CSI pods, its log is read for RBAC errors.
    ///
    /// # Why it matters
    /// Running drivers keep working. But no change to a Driver, CephConnection or ClientProfile takes effect: monitor
    /// moves are not picked up, and a new cluster gets no configuration. Its memory limit of 128Mi is too small for
    /// some clusters: it is then killed repeatedly (OOMKilled).
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get deployment ceph-csi-controller-manager`,
    /// `kubectl -n <operator namespace> get clientprofiles.csi.ceph.io -o yaml`
    ///
    /// # Fix
    /// Check why its container terminated; raise the memory limit of container `manager` if it was OOMKilled. For a
    /// failed ClientProfile, see its message.
    ///
    /// # References
    /// ceph-csi-operator: deploy/all-in-one/install.yaml (limits), api/v1 ClientProfile status.
    "CSI019" "csi-operator-down" Csi,
    needs: [Discovery, Operators, CsiDeployments, CsiPods, Objects, Logs],
    breaks: CsiOperator,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (deployments, pods) = both(facts.csi_deployments(), facts.csi_pods())?;
    let Some(manager) = deployments.iter().find(|deployment| deployment.metadata.name == MANAGER) else {
        // Where the operators cannot be read their namespace is only guessed.
        facts.operators()?;
        return Ok(Answered::NotApplicable("the ceph-csi-operator is not deployed"));
    };
    let of_it: Vec<&PodRow> = pods.iter().filter(|row| row.is_of_deployment(MANAGER)).collect();
    let down = match down(facts, manager, &of_it)? {
        None if !pods.iter().any(is_of_driver) => forbidden(facts, manager, &of_it)?,
        down => down,
    };
    let profiles = if facts.installed(kinds::CLIENT_PROFILE)? {
        facts.list::<ClientProfile>(Some(&manager.metadata.namespace), Select::all())?
    } else {
        &[]
    };
    let failed = profiles.iter().filter(|profile| profile.status.phase == "Failed").map(failed);
    Ok(Answered::judged(down.into_iter().chain(failed).collect()))
}

fn down(facts: &Facts<'_>, manager: &Deployment, rows: &[&PodRow]) -> Result<Option<Finding>, Gap> {
    let available = condition(&manager.status.conditions, "Available");
    let since = available.filter(|it| it.status != "True").and_then(|it| it.last_transition_time);
    let is_off = manager.spec.replicas == Some(0);
    let subject = [Subject::of::<Deployment>(&manager.metadata)];
    // The status is of a later read than the list, so it may have become ready in between.
    if !is_off
        && (manager.status.ready_replicas > 0
            || status::is_in_progress(facts, &subject[0])?
            || goal::are_current(facts, &subject)?)
    {
        return Ok(None);
    }
    let ns = &manager.metadata.namespace;
    let object = ObjectRef::of::<Deployment>(&manager.metadata);
    if is_off {
        let summary = say!("the ceph-csi-operator is scaled to 0: changes to drivers and monitors do not reach CSI");
        let remedy = Remedy::proved(say!("find out who scaled it down, and scale it back up"))
            .step(Mutation::scale(ns, MANAGER, 1).into());
        let evidence = Evidence::field(&object, "spec.replicas", "0");
        return Ok(Some(Finding::warning(object, summary, remedy).evidence([evidence])));
    }
    let opened = facts.each(rows.iter().copied(), |facts, row| facts.pod(ns, &row.name))?;
    // The Deployment itself says that no pod is ready; what could not be opened only explains less.
    let ended = |pod: &Pod| Some(status_evidence(pod, pod.statuses().find(|it| it.terminated().is_some())?));
    let ends: Vec<Evidence> = opened.seen.iter().filter_map(|(_, pod)| ended(pod)).collect();
    let limits = |spec: &PodSpec| Vec::from_iter(spec.containers.iter().map(memory::limit));
    let has_current_limit = |pod: &Pod| limits(&pod.spec) == limits(&manager.spec.template.spec);
    let remedy = if let Some(pod) =
        opened.seen.iter().map(|(_, pod)| *pod).find(|it| memory::is_killed(it) && has_current_limit(it))
    {
        Remedy::proved(say!("raise the memory limit of the manager container: it is repeatedly killed at its limit"))
            .steps(memory::culprit_in_workload(pod, "manager").iter().flat_map(Culprit::steps))
    } else {
        Remedy::open(say!("fix what keeps its pod from becoming Ready; running drivers continue to work"))
    };
    let summary = say!("the ceph-csi-operator has no Ready pod: changes to drivers and monitors do not reach CSI");
    let pods = rows.iter().map(|row| ObjectRef::pod_row(row, ns, format!("{MANAGER}@{}", row.node)));
    let finding = Finding::warning(object.clone(), summary, remedy)
        .also(pods)
        .at(rows.iter().map(|row| Place::node(&row.node)))
        .since(since)
        .evidence([Evidence::field(&object, "status.readyReplicas", manager.status.ready_replicas)])
        .evidence(rows.iter().map(|row| Evidence::pod_row(row, ns)))
        .evidence(ends);
    Ok(Some(finding))
}

fn is_of_driver(row: &PodRow) -> bool {
    ["-nodeplugin", "-ctrlplugin"].iter().any(|part| row.name.contains(part))
}

/// Its readiness probe passes while the API server denies it its Lease or the objects that it watches.
fn forbidden(facts: &Facts<'_>, manager: &Deployment, rows: &[&PodRow]) -> Result<Option<Finding>, Gap> {
    let Some(row) = rows.iter().find(|row| row.is_well()) else { return Ok(None) };
    let ns = &manager.metadata.namespace;
    let log = facts.log(ns, &row.name, "manager")?;
    let denied = newest(facts, log)?;
    // A line without a time may be old.
    let current = denied.filter(|(line, _)| time::is_young(facts, line.at));
    let Some((line, refusal)) = current else { return Ok(None) };
    let summary = say!("the ceph-csi-operator is Ready but creates no CSI pods: {}", refusal.words());
    let finding = Finding::warning(ObjectRef::of::<Deployment>(&manager.metadata), summary, refusal.remedy(facts)?);
    Ok(Some(finding.evidence([Evidence::log(ns, &row.name, "manager", line)])))
}

fn failed(profile: &ClientProfile) -> Finding {
    let object = ObjectRef::of::<ClientProfile>(&profile.metadata);
    let name = &object.name;
    let summary = say!("ClientProfile {} failed: its volumes keep their previous configuration, or have none", name);
    let remedy = Remedy::open(say!("fix what its status message reports; the ceph-csi-operator then retries"));
    let evidence = Evidence::field(&object, "status.message", &profile.status.message);
    Finding::warning(object, summary, remedy).evidence([evidence])
}
