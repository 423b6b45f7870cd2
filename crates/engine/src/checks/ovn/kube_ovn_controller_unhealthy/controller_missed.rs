//! Pods without an address although kube-ovn-controller is running and is leader: its writes fail, it miscounts, or it had
//! no leader when they were created and never revisits them.

use jiff::Timestamp;

use super::miscounted::miscounted;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::checks::ovn::kube_ovn_controller_unhealthy::CONTROLLER;
use crate::checks::ovn::leader_log;
use crate::cluster::kube::pods::delete;
use crate::facts::{Facts, Gap, Log, LogLine, Settled, kinds};
use crate::findings::sandbox::{Failure, Failures, failures};
use crate::lang::listed;
use crate::objects::kube::{Meta, Pod};
use crate::shell::Command;
use crate::time;
use crate::{plural, say};

/// Logged by the controller when the northbound database rejects a change.
const REFUSED: &str = "error occurred in transact with";
/// A single refusal may be a race with another change.
const OFTEN: usize = 3;

/// Passes while no pod hangs for want of an address.
pub(crate) fn unserved(facts: &Facts<'_>, ns: &str) -> Result<Answered, Gap> {
    let failures = failures(facts)?;
    let found = cause(facts, ns, &failures)?;
    Ok(Answered::judged(found.into_iter().collect()).blind(failures.blind))
}

fn cause(facts: &Facts<'_>, ns: &str, failures: &Failures<'_>) -> Result<Option<Finding>, Gap> {
    let hung = failures.unaddressed();
    if hung.is_empty() {
        return Ok(None);
    }
    let Some((leader, log)) = leader_log(facts, ns)? else { return Ok(None) };
    let pod = facts.pod(ns, leader)?;
    if let Some(found) = refused(facts, pod, log, &hung) {
        return Ok(Some(found));
    }
    if let Some(found) = miscounted(facts, pod, log, &hung)? {
        return Ok(Some(found));
    }
    let before = facts.previous_log(ns, leader, CONTROLLER).settled()?.ok();
    Ok(missed(pod, log, before, &hung))
}

/// All of the leader's database changes fail, so no pod gets an address.
fn refused(facts: &Facts<'_>, leader: &Pod, log: &Log, hung: &[&Failure<'_>]) -> Option<Finding> {
    let is_current = |line: &&LogLine| line.at.is_some_and(|at| facts.now().duration_since(at) <= time::POLL_REPEAT);
    let all: Vec<&LogLine> = log.lines.iter().filter(|line| line.text.contains(REFUSED)).collect();
    let newest = all.iter().copied().rfind(is_current).filter(|_| all.len() >= OFTEN)?;
    let (ns, name) = (&leader.metadata.namespace, &leader.metadata.name);
    let error = newest.text.rsplit_once("]: ").map_or(newest.text.as_str(), |(_, error)| error);
    // Inserting something that already exists indicates a stale view of the database.
    let is_stale = error.contains("constraint violation");
    let (summary, why) = if is_stale {
        (
            say!(
                "kube-ovn-controller ({}) is the leader but is stuck: its view of the northbound database is stale (it tries to create what already exists), so every change fails and no new pod gets an address",
                name
            ),
            say!("the new leader rereads the database"),
        )
    } else {
        (
            say!(
                "kube-ovn-controller ({}) is the leader but is stuck: the northbound database rejects every change ({}), and no new pod gets an address",
                name,
                error
            ),
            say!("the new leader reconnects to the database; if it fails the same way, ovn-central is at fault"),
        )
    };
    let remedy = Remedy::proved(say!(
        "delete the kube-ovn-controller leader pod: another replica takes over, and {}. Running pods keep their addresses, and waiting pods start on their own",
        why
    ))
    .step(delete(leader));
    let first = all.first().and_then(|line| line.at);
    let since = all.first().map(|line| Evidence::log(ns, name, CONTROLLER, line));
    let finding = Finding::critical(ObjectRef::pod(leader), summary, remedy)
        .detail("database")
        .since(first)
        .evidence([Evidence::log(ns, name, CONTROLLER, newest)])
        .evidence(since.filter(|_| all.len() > 1))
        .evidence(hung.iter().flat_map(|failure| failure.quoted(1)).take(2));
    Some(finding)
}

/// When the leader took up its work in this run.
fn led_since(leader: &Pod, log: &Log) -> Option<(Timestamp, Option<Evidence>)> {
    let (ns, name) = (&leader.metadata.namespace, &leader.metadata.name);
    if let Some(line) = log.last("successfully acquired lease") {
        return Some((line.at?, Some(Evidence::log(ns, name, CONTROLLER, line))));
    }
    let status = leader.status.container_statuses.iter().find(|status| status.name == CONTROLLER)?;
    Some((status.state.running.as_ref()?.started_at?, None))
}

/// Every stuck pod was created before the leader took over, and the leader has worked since.
fn missed(leader: &Pod, log: &Log, before: Option<&Log>, hung: &[&Failure<'_>]) -> Option<Finding> {
    let (since, acquired) = led_since(leader, log)?;
    let pods: Vec<&Pod> = hung.iter().flat_map(|failure| failure.pods.iter().copied()).collect();
    let made = |pod: &&Pod| pod.metadata.creation_timestamp;
    let in_time = |pod: &&Pod| made(pod).is_some_and(|at| at < since);
    let tried = hung.iter().flat_map(|failure| &failure.events).filter_map(|event| event.last_seen()).max()?;
    if pods.is_empty() || !pods.iter().all(in_time) || tried.duration_since(since) < time::POD_START {
        return None;
    }
    let (ns, name) = (&leader.metadata.namespace, &leader.metadata.name);
    let lost = before.and_then(|log| log.last_of(&["leaderelection lost", "failed to renew lease"]));
    let names: Vec<String> = pods.iter().take(4).map(|pod| full_name(&pod.metadata)).collect();
    let summary = say!(
        "{} without an address ({}): created while kube-ovn-controller had no leader, and not processed since",
        plural!(pods.len(), "1 pod is", "{} pods are"),
        listed(&names)
    );
    let remedy = Remedy::proved(say!(
        "delete these pods, so that they are recreated while the controller has a leader: it then assigns them an address immediately. If new pods do not get one either, restart kube-ovn-controller"
    ));
    let remedy = remedy.steps(pods.iter().take(8).map(|pod| delete_command(pod)));
    let born = pods.iter().take(4);
    let born =
        born.filter_map(|pod| Some(Evidence::field(&ObjectRef::pod(pod), "metadata.creationTimestamp", made(pod)?)));
    let finding = Finding::critical(ObjectRef::new(kinds::DEPLOYMENT, ns, CONTROLLER), summary, remedy)
        .detail("missed")
        .at(pods.iter().map(|pod| Place::node(&pod.spec.node_name)))
        .since(pods.iter().filter_map(made).min())
        .evidence(lost.map(|line| Evidence::log(ns, name, CONTROLLER, line)))
        .evidence(acquired)
        .evidence(born)
        .evidence(hung.iter().flat_map(|failure| failure.quoted(1)).take(1));
    Some(finding)
}

fn full_name(meta: &Meta) -> String {
    format!("{}/{}", meta.namespace, meta.name)
}

/// A pod without an owner is not recreated automatically.
fn delete_command(pod: &Pod) -> Command {
    let Meta { namespace, name, .. } = &pod.metadata;
    match pod.metadata.controller() {
        Some(_) => delete(pod),
        None => {
            Command::disrupts(format!("kubectl -n {namespace} get pod {name} -o yaml | kubectl replace --force -f -"))
        }
    }
}
