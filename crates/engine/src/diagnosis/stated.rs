//! Faults that a fragment states outright. A check needs more than one output to judge, and says nothing when it lacks
//! data; the health code, down OSD, failing pod or error that it would have explained is reported here instead.

mod caps;
mod common_cause;
mod disks;
mod links;
mod mons;

use std::collections::BTreeSet;

use super::{Outcome, Status};
use crate::check::Basis;
use crate::check::{Check, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::ceph::{health_code, owner};
use crate::checks::node::{pasted_error, pod_failing};
use crate::checks::opr::reconcile_failing;
use crate::checks::osd::osd_down;
use crate::checks::{self, csi};
use crate::cluster::names::grouped;
use crate::cluster::rook::daemons::daemon_of_pod;
use crate::cure::workloads::component::Component;
use crate::facts::pieces::{NotReady, Pieces};
use crate::facts::{Facts, OPEN_AT_MOST, kinds};
use crate::say;
use crate::shell::{Command, quoted};
use crate::state::State;

type Found = (&'static Check, Finding);

/// Adds what the findings do not yet report. Checks that were not selected add nothing.
pub(super) fn add(facts: &Facts<'_>, pieces: &Pieces, outcomes: &mut [Outcome], findings: &mut Vec<Found>) {
    let judged = findings.len();
    findings.extend(common_cause::find(facts, findings));
    findings.extend(mons::find(facts));
    findings.extend(caps::find(facts));
    findings.extend(disks::find(facts, pieces, findings));
    health_codes(facts, findings);
    down_osds(facts, findings);
    not_ready(pieces.not_ready.iter().chain(&cluster_phase(facts, outcomes)), findings);
    errors(facts, pieces, judged, findings);
    findings.extend(links::find(facts, findings.iter().any(|(_, it)| it.severity > Severity::Info)));
    let added = findings.split_off(judged);
    for (check, finding) in added {
        let Some(outcome) = outcomes.iter_mut().find(|outcome| outcome.check == check) else { continue };
        (outcome.status, outcome.reason) = (Status::Found, None);
        findings.push((check, finding));
    }
}

fn health_codes(facts: &Facts<'_>, findings: &mut Vec<Found>) {
    let (Ok(cluster), Ok(health)) = (facts.cluster(), facts.ceph_health()) else { return };
    let said = |excerpt: String| Evidence::ceph("health detail", excerpt);
    for (code, check) in &health.checks {
        if findings.iter().flat_map(|(_, it)| &it.evidence).any(|evidence| evidence.excerpt.contains(code)) {
            continue;
        }
        let mut finding = health_code::finding(facts, cluster, code, check, &said);
        let owner = owner(code).and_then(|owner| checks::ALL.iter().find(|check| check.code == owner));
        if let Some((_, own)) = findings.iter_mut().find(|(check, _)| Some(check) == owner) {
            own.evidence.extend(finding.evidence.into_iter().take(1));
            continue;
        }
        // Ceph calls it a warning, but I/O to these PGs hangs.
        if code == "PG_AVAILABILITY" && !check.muted {
            finding.severity = Severity::Critical;
        }
        // One code in a fragment is no evidence for another, except that PGs suffer from OSDs that are down.
        let finding = match owner {
            Some(owner) if code.ends_with("_DOWN") || code.starts_with("PG_") => finding.denies(owner.state).symptom(),
            _ => finding.denies(State::Advised),
        };
        findings.push((&health_code::CHECK, finding));
    }
    if health.status != "HEALTH_OK" && health.checks.is_empty() {
        let remedy = Remedy::open(say!("run `ceph health detail`, which names each fault"));
        let finding = Finding::warning(ObjectRef::cluster(cluster), say!("Ceph reports: {}", health.status), remedy);
        findings.push((&health_code::CHECK, finding.symptom().evidence([said(health.status.clone())])));
    }
}

fn down_osds(facts: &Facts<'_>, findings: &mut Vec<Found>) {
    let (Ok(cluster), Ok(tree)) = (facts.cluster(), facts.osd_tree()) else { return };
    for osd in tree.osds().chain(&tree.stray).filter(|osd| osd.is_down()) {
        let place = Place::daemon("osd", osd.id);
        if findings.iter().any(|(check, it)| *check == &osd_down::CHECK && it.at.contains(&place)) {
            continue;
        }
        let is_out = osd.reweight == 0.0;
        let state = if is_out { say!("{} is down and out", osd.name) } else { say!("{} is down", osd.name) };
        let host = tree.host_of(osd.id);
        let summary = host.map_or(state.clone(), |host| say!("{} on {}", state, host));
        let deployment = format!("rook-ceph-osd-{}", osd.id);
        let remedy = Remedy::open(say!("check its pod and its last log; it comes up again once the cause is fixed"))
            .step(Command::reads(format!("kubectl -n {} logs deploy/{deployment} --all-containers", cluster.ns)));
        let row = Evidence::ceph("osd tree", format!("{} down, reweight {}", osd.name, osd.reweight));
        let finding = match facts.is_without_kubernetes() || facts.is_without_rook() {
            true => Finding::warning(ObjectRef::cluster(cluster), summary, remedy).detail(&osd.name),
            false => Finding::warning(ObjectRef::new(kinds::DEPLOYMENT, &cluster.ns, &deployment), summary, remedy),
        };
        findings.push((&osd_down::CHECK, finding.at([place]).at(host.map(Place::node)).evidence([row])));
    }
}

/// For a bundle that has only the status of the CephCluster.
fn cluster_phase(facts: &Facts<'_>, outcomes: &[Outcome]) -> Option<NotReady> {
    outcomes.iter().find(|it| it.check == &reconcile_failing::CHECK && it.status == Status::Unknown)?;
    let cluster = facts.ceph_cluster().ok()?;
    let (meta, status) = (&cluster.metadata, &cluster.status);
    NotReady::of(kinds::CEPH_CLUSTER, (&meta.namespace, &meta.name), &status.phase, &status.message)
}

/// Of many objects, those with the same status share a finding.
fn not_ready<'p>(objects: impl Iterator<Item = &'p NotReady>, findings: &mut Vec<Found>) {
    let of_cluster =
        |check: &Check, it: &ObjectRef| it.kind != kinds::CEPH_CLUSTER.kind || check == &reconcile_failing::CHECK;
    let named = findings.iter().flat_map(|(check, it)| it.objects.iter().filter(|it| of_cluster(check, it)));
    let mut named = BTreeSet::from_iter(named.map(|it| (it.kind.to_string(), it.namespace.clone(), it.name.clone())));
    let quoted =
        BTreeSet::from_iter(findings.iter().flat_map(|(_, it)| &it.evidence).filter_map(|it| it.source().pod()));
    let is_new = |it: &&NotReady| {
        (it.kind == kinds::CEPH_CLUSTER || !quoted.contains(it.name.as_str()))
            && named.insert((it.kind.kind.to_owned(), it.ns.clone(), it.name.clone()))
    };
    let new = Vec::from_iter(objects.filter(is_new));
    let groups = match new.len() > OPEN_AT_MOST {
        true => {
            let component = |it: &NotReady| Component::of(&it.name).map(|it| it.container);
            grouped(new.into_iter().map(|it| ((it.kind, component(it), &it.status), it))).into_values().collect()
        }
        false => Vec::from_iter(new.into_iter().map(|it| vec![it])),
    };
    for (first, others) in groups.iter().filter_map(|it| it.split_first()) {
        let (check, mut finding) = of_object(first);
        finding.summary.others = (!others.is_empty()).then(|| say!("the same for {} more", others.len()));
        finding.objects.extend(others.iter().map(|it| ObjectRef::new(it.kind, &it.ns, &it.name)));
        findings.push((check, finding.at(others.iter().filter_map(|it| daemon_of_pod(&it.name)))));
    }
}

fn of_object(NotReady { kind, ns, name, status, detail }: &NotReady) -> Found {
    let object = ObjectRef::new(*kind, ns, name);
    let (check, summary) = match kind.kind {
        "Pod" => (&pod_failing::CHECK, say!("pod {} is not Ready: {}", name, status)),
        "PersistentVolumeClaim" => (&csi::provisioning_failing::CHECK, say!("PVC {} is {}", name, status)),
        _ if detail.is_empty() => (&reconcile_failing::CHECK, say!("{} {} is {}", kind.kind, name, status)),
        _ => (&reconcile_failing::CHECK, say!("{} {} is {}: {}", kind.kind, name, status, detail)),
    };
    let describe = format!("kubectl -n {} describe {} {}", quoted(ns), kind.kind.to_lowercase(), quoted(name));
    let remedy = Remedy::open(say!("check its Events for the reason")).step(Command::reads(describe));
    let evidence = Evidence::field(&object, "status", format!("{status} {detail}").trim_end());
    (check, Finding::warning(object, summary, remedy).symptom().at(daemon_of_pod(name)).evidence([evidence]))
}

/// The errors of a pod go with the finding about it. The first `judged` findings have read their evidence themselves.
fn errors(facts: &Facts<'_>, pieces: &Pieces, judged: usize, findings: &mut Vec<Found>) {
    let cluster = facts.cluster().map_or(ObjectRef::new(kinds::CEPH_CLUSTER, "", "pasted"), ObjectRef::cluster);
    for (errors, alike) in pasted_error::folded(pasted_error::errors(&pieces.said)) {
        let Some(source) = errors.first().map(Evidence::source) else { continue };
        let daemon = source.pod().and_then(daemon_of_pod).or_else(|| pasted_error::daemon_of_unit(source));
        let is_about = |(_, finding): &Found| {
            finding.evidence.iter().any(|evidence| evidence.source() == source)
                || finding.objects.iter().any(|object| source.object() == Some(&object.name))
                || daemon.as_ref().is_some_and(|it| finding.at.contains(it))
        };
        match findings.iter().position(is_about) {
            Some(at) if at < judged && findings[at].1.remedy.basis == Basis::Tested => {}
            Some(at) => {
                let is_only_status = at >= judged && findings[at].0 == &pod_failing::CHECK;
                let evidence = &mut findings[at].1.evidence;
                let is_new = |error: &Evidence| !evidence.iter().any(|it| error.excerpt.contains(&it.excerpt));
                let new: Vec<Evidence> = errors.into_iter().filter(is_new).collect();
                let end = if is_only_status { 0 } else { evidence.len() };
                evidence.splice(end..end, new);
            }
            None => findings.extend(pasted_error::finding(&cluster, errors).map(|mut it| {
                it.summary.others = (alike > 0).then(|| say!("the same for {} more", alike));
                (&pasted_error::CHECK, it)
            })),
        }
    }
}
