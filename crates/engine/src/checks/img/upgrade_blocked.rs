mod unstoppable;

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::others;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::age::ago;
use crate::cluster::osd::osds::names;
use crate::cluster::rook::failures::still_failing;
use crate::cluster::rook::operator::{OPERATOR, operator_object};
use crate::cluster::rook::rollout::progressing;
use crate::cure::ceph_commands::mute_until_upgraded;
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, Settled, both, known};
use crate::knowledge::Step;
use crate::lang::clauses;
use crate::objects::ceph::Status;
use crate::objects::kube::{Event, condition};
use crate::objects::rook::CephCluster;
use crate::products::ceph::ENDED_BY_UPGRADE;
use crate::route::osd::update::{self, Held, recovers};
use crate::say;
use crate::shell::Effect;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A Ceph upgrade or OSD update is held up by one of Rook's safety checks.
    ///
    /// # What it looks at
    /// What is blocking a Ceph upgrade, or another update of the OSDs. Before the first daemon: a reconcile that has
    /// been failing at a gate (HEALTH_ERR, a version that Rook does not support, an image whose version is unknown,
    /// monitors without quorum) for fifteen minutes. Partway through the OSDs: no OSD was updated in half an hour, and
    /// the operator logs that they are not ok to stop, or that placement groups are not healthy. While data is being
    /// recovered this is informational only: the next OSD waits for recovery by design. If all placement groups are clean and
    /// `ceph osd ok-to-stop` refuses because of a pool whose min_size equals its size, that is reported at once.
    ///
    /// # Why it matters
    /// The operator retries forever and reports this only in its log. Until the gate opens, the cluster runs two
    /// versions, or the old one, and changes to the CephCluster wait.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster -o yaml` (conditions), the operator's log for `refusing to upgrade` and
    /// `not ok-to-stop`; `ceph osd ok-to-stop <id>`.
    ///
    /// # Fix
    /// Fix what the gate names: the health error, the OSDs that are down, a pool whose size equals its min_size. Do not
    /// force it with `skipUpgradeChecks`: the gate is there because stopping the next daemon would stop I/O. An error
    /// that only the upgrade clears (insecure daemon keys, old versions) should be muted instead, which Rook honors.
    /// That setting is left for an upgrade that can pass in no other way, as on a single node; I/O then stops with each OSD.
    ///
    /// # References
    /// Rook: Upgrade/ceph-upgrade; pkg/operator/ceph/cluster/version.go and osd/update.go. Ceph: `osd ok-to-stop`.
    "IMG004" "upgrade-blocked" Img,
    needs: [Discovery, CephClusters, ClusterEvents, DaemonDeployments, OperatorPods, CephStatus, Pools, Logs, Objects],
    breaks: UpgradeAllowed,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("an external cluster is upgraded elsewhere"));
    }
    let (object, events) = both(facts.ceph_cluster(), facts.cluster_events().settled())?;
    let mut gaps = Vec::new();
    let events = known(events, &mut gaps).unwrap_or_default();
    let finding = match refused(facts, object, events)? {
        Some(finding) => Some(finding),
        None => held(facts, object)?,
    };
    Ok(Answered::judged(finding.into_iter().collect()).blind(gaps))
}

/// Whether the image of the specification was not taken up yet.
fn is_pending(cluster: &CephCluster) -> bool {
    let detected = &cluster.status.version.image;
    !detected.is_empty() && *detected != cluster.spec.ceph_version.image
}

/// A failed reconcile: its error, start time and source.
struct Failure<'s> {
    words: &'s str,
    since: Option<Timestamp>,
    evidence: Evidence,
}

/// Unresolved reconcile failures, from the condition and the operator's latest messages.
fn failures<'s>(facts: &Facts<'s>, cluster: &'s CephCluster, events: &'s [Event]) -> Result<Vec<Failure<'s>>, Gap> {
    let stage = condition(&cluster.status.conditions, "Progressing");
    let failed = stage.filter(|it| it.status == "False").map(|it| {
        let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
        let since = it.last_transition_time;
        let evidence = Evidence::field(&object, "status.conditions[Progressing]", &it.message).at(since);
        Failure { words: &it.message, since, evidence }
    });
    let told = still_failing(facts, events)?.into_iter().filter(|said| {
        let is_it = said.kind == "CephCluster" && said.name == cluster.metadata.name;
        is_it && !older(facts, said.last, time::EVENT_REPEAT) && !has_passed(cluster, said.last)
    });
    let told = told.map(|said| Failure { words: said.words, since: said.since, evidence: said.evidence });
    Ok(failed.into_iter().chain(told).collect())
}

/// A failed reconcile whose error names a gate.
fn refused<'s>(facts: &Facts<'s>, cluster: &'s CephCluster, events: &'s [Event]) -> Result<Option<Finding>, Gap> {
    // Without an image there is nothing to upgrade to: the error itself says so.
    if cluster.spec.ceph_version.image.is_empty() {
        return Ok(None);
    }
    let failures = failures(facts, cluster, events)?;
    let gate = Step::Upgrade.failures().find(|gate| failures.iter().any(|failure| gate.is_in(failure.words)));
    let Some(gate) = gate else { return Ok(None) };
    let failures: Vec<Failure<'_>> = failures.into_iter().filter(|failure| gate.is_in(failure.words)).collect();
    let asked = cluster.metadata.written_by(&["f:spec", "f:cephVersion", "f:image"]).and_then(|writer| writer.time);
    let asked = asked.filter(|_| is_pending(cluster));
    // The condition is recreated with each try.
    let since = failures.iter().map(|failure| failure.since).chain([asked]).flatten().min();
    // Only the first of the gates is one of upgrades alone.
    let is_upgrade =
        gate.name == "health" || is_pending(cluster) || !others(facts.daemon_deployments()?, cluster).is_empty();
    if !is_upgrade || !older(facts, since, time::RECONCILE) {
        return Ok(None);
    }
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let age = since.map_or_else(String::new, |at| ago(facts, at));
    let image = &cluster.spec.ceph_version.image;
    let held_by = if gate.name == "health" { circle(cluster) } else { Vec::new() };
    let means = if held_by.is_empty() {
        gate.why()
    } else {
        say!("HEALTH_ERR, with codes that only the upgrade clears ({})", held_by.join(", "))
    };
    let summary = Summary::quoting(say!("upgrade to {} has been blocked for {}", image, age), &means);
    let remedy = if held_by.is_empty() {
        Remedy::proved(say!("{}; the operator retries automatically", gate.cure()))
    } else {
        let remedy = Remedy::proved(say!(
            "mute these codes for a week, as they pose no risk to data: the upgrade then continues automatically within fifteen minutes. Rotate keys only after every daemon runs {}, as older ones cannot read the new key type",
            image
        ));
        let of = facts.cluster()?;
        remedy.steps(held_by.iter().map(|code| mute_until_upgraded(of, code)))
    };
    let detected = Evidence::field(&object, "status.version.image", &cluster.status.version.image);
    let details = cluster.status.ceph.details.iter().filter(|_| gate.name == "health");
    let errors = details.filter(|(_, detail)| detail.severity == "HEALTH_ERR").take(4);
    let errors =
        errors.map(|(code, detail)| Evidence::field(&object, format!("status.ceph.details[{code}]"), &detail.message));
    let evidence = failures.into_iter().map(|failure| failure.evidence).chain([detected]);
    let evidence: Vec<Evidence> = evidence.chain(errors).collect();
    Ok(Some(Finding::warning(object, summary, remedy).detail(&gate.name).since(since).evidence(evidence)))
}

/// The errors, if the upgrade that they hold is what ends every one of them.
fn circle(cluster: &CephCluster) -> Vec<&str> {
    let errors = cluster.status.ceph.details.iter().filter(|(_, detail)| detail.severity == "HEALTH_ERR");
    let errors: Vec<&str> = errors.map(|(code, _)| code.as_str()).collect();
    if errors.iter().all(|code| ENDED_BY_UPGRADE.contains(code)) { errors } else { Vec::new() }
}

/// Whether the operator came past the gates after this failure.
fn has_passed(cluster: &CephCluster, failure: Option<Timestamp>) -> bool {
    let later = progressing(cluster).filter(|it| it.last_transition_time > failure);
    let at_daemons =
        later.is_some_and(|it| it.message.contains("Configuring Ceph") || it.message.contains("Processing"));
    at_daemons || (cluster.status.phase == "Ready" && !is_pending(cluster))
}

/// An update of OSDs that no OSD lets on.
fn held(facts: &Facts<'_>, cluster: &CephCluster) -> Result<Option<Finding>, Gap> {
    let Some(Held { stage, operator: pod, refusal, osds, pools, is_stuck, status }) = update::held(facts, cluster)?
    else {
        return Ok(None);
    };
    let since = stage.last_transition_time;
    let rows = facts.daemon_deployments()?;
    let old = others(rows, cluster).iter().filter(|other| other.kind == "osd").count();
    let severity = if recovers(status) { Severity::Info } else { Severity::Warning };
    let evidence = Evidence::log(&pod.ns, &pod.name, OPERATOR, refusal);
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let stage = Evidence::field(&object, "status.conditions[Progressing]", &stage.message);
    let at = since.map_or_else(String::new, |at| ago(facts, at));
    let mut finding = waiting(facts.cluster()?, severity, &osds, old, &at).since(since);
    if !is_stuck {
        let names = names(osds.iter().map(|it| i64::from(*it)));
        finding.summary = say!("Rook cannot update the OSDs: Ceph does not let {} stop", names).into();
    }
    let finding = finding.evidence([evidence, stage.at(since)]).evidence(states(status));
    let finding = unstoppable::explain(facts, &pools, finding)?;
    Ok(Some(Finding { objects: vec![operator_object(facts)?], ..finding }))
}

fn states(status: &Status) -> impl Iterator<Item = Evidence> + '_ {
    let states = status.pgmap.pgs_by_state.iter().filter(|state| state.state_name != "active+clean");
    states.take(4).map(|state| Evidence::ceph("status", format!("pgmap: {} {}", state.count, state.state_name)))
}

fn waiting(cluster: &Cluster, severity: Severity, osds: &BTreeSet<u32>, old: usize, age: &str) -> Finding {
    let names: Vec<String> = osds.iter().take(6).map(|id| format!("osd.{id}")).collect();
    let are_all = osds.len() == names.len();
    let names = names.join(", ");
    let summary = match (severity, names.as_str()) {
        (Severity::Info, _) => say!("the OSD update is waiting for data recovery"),
        (_, "") => say!("the OSD update has been stuck for {}: placement groups are not healthy", age),
        (_, names) if are_all => say!("the OSD update has been stuck for {}: Ceph does not let {} stop", age, names),
        (_, names) => say!("the OSD update has been stuck for {}: Ceph does not let {} and others stop", age, names),
    };
    let behind = (old > 0).then(|| say!("{} OSDs still have a different image", old));
    let summary = say!("{}", clauses([summary].into_iter().chain(behind)));
    let remedy = Remedy::proved(say!(
        "check which placement groups would become inactive, and fix their OSDs; a pool whose size equals its min_size never lets one stop, and needs another replica first"
    ))
    .steps(osds.first().map(|id| ceph_call(Effect::Reads, cluster, &format!("osd ok-to-stop {id}"))));
    Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy).detail("ok-to-stop")
}
