//! An unfinished init container that has stopped logging: it is waiting for what its last line requested.

use jiff::SignedDuration;

use super::candidate::{Candidate, Cause, Proximity};
use super::observations::Observation;
use crate::action::{Mutation, Object};
use crate::check::{Confidence, Evidence, Remedy, Source, Text};
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::{ContainerStatus, Pod};
use crate::shell::Command;
use crate::{plural, say};

/// Longer than any step takes that ends.
const LONG: SignedDuration = SignedDuration::from_mins(4);
/// Longer than mons with a quorum take to answer.
const NO_ANSWER: SignedDuration = SignedDuration::from_secs(30);
/// How the shell traces a call of the Ceph CLI.
const CEPH_CALL: &str = "+ ceph ";

/// Its last line, if that is long ago.
pub(super) fn of(facts: &Facts<'_>, pod: &Pod, status: &ContainerStatus) -> Result<Option<Observation>, Gap> {
    let age = |since| facts.now().duration_since(since);
    let running = status.state.running.as_ref().and_then(|running| running.started_at);
    if status.ready || status.restart_count > 0 || running.is_none_or(|since| age(since) < NO_ANSWER) {
        return Ok(None);
    }
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let Some(line) = facts.log(ns, name, &status.name)?.lines.last() else { return Ok(None) };
    let patience = if line.text.starts_with(CEPH_CALL) { NO_ANSWER } else { LONG };
    let silent_for = line.at.map(age).filter(|silent_for| *silent_for >= patience);
    Ok(silent_for.map(|_| Observation { silent_for, ..Observation::of(&Evidence::log(ns, name, &status.name, line)) }))
}

/// The first container that hangs.
pub(super) fn candidate(facts: &Facts<'_>, observations: &[Observation]) -> Result<Option<Candidate>, Gap> {
    let Some((observation, silent_for)) =
        observations.iter().find_map(|observation| Some((observation, observation.silent_for?)))
    else {
        return Ok(None);
    };
    let Source::Log { ns, pod, container } = observation.evidence.source() else { return Ok(None) };
    // Ceph answers only with a quorum.
    let has_quorum = observation.text().starts_with(CEPH_CALL) && optional(facts.ceph_status())?.is_some();
    let (id, (cause, remedy)) = match has_quorum {
        true => ("init-container-cannot-reach-mons", without_mons(facts, facts.pod(ns, pod)?, container, silent_for)?),
        false if silent_for >= LONG => ("init-container-hangs", hanging(ns, pod, container, silent_for)),
        false => return Ok(None),
    };
    let cause = Cause::Rule { id, cause, remedy: Box::new(remedy) };
    Ok(Some(Candidate::specific(cause, observation.evidence.clone(), Confidence::Medium, Proximity::Object)))
}

/// The mons answer others, so the fault is on the way from this node.
fn without_mons(facts: &Facts<'_>, pod: &Pod, container: &str, waited: SignedDuration) -> Result<(Text, Remedy), Gap> {
    let (node, seconds) = (&pod.spec.node_name, waited.as_secs());
    let probe = Command::reads("kubectl rookdoctor probe");
    if pod.spec.host_network || !facts.ceph_cluster()?.spec.network.provider.is_empty() {
        let cause = say!(
            "{} cannot reach the mons: they have quorum, but the init container {} has been waiting {} s for them",
            node,
            container,
            seconds
        );
        let remedy = say!("check the route and the firewall from {} to ports 3300 and 6789 of the mons", node);
        return Ok((cause, Remedy::guided(remedy).step(probe)));
    }
    let cause = say!(
        "{} cannot reach the ClusterIPs of the mons: they have quorum, but the init container {} has been waiting {} s for them",
        node,
        container,
        seconds
    );
    let remedy = say!(
        "check Service routing on {} (kube-proxy, or the CNI that replaces it), then its firewall; the pod continues automatically",
        node
    );
    Ok((cause, Remedy::guided(remedy).step(probe)))
}

fn hanging(ns: &str, pod: &str, container: &str, silent_for: SignedDuration) -> (Text, Remedy) {
    let minutes = plural!(usize::try_from(silent_for.as_mins()).unwrap_or_default(), "1 minute", "{} minutes");
    let cause = say!("its container {} is hung: it has logged nothing for {}", container, minutes);
    let cure = say!(
        "Delete the pod once. It is waiting for something that is not responding: a disk, a mapped volume, Ceph or a service on the node"
    );
    let cure = cure.then_interrupting(
        say!("all daemons on the node stop, so check that Ceph can spare them, and drain it first"),
        say!("If it stops at the same log line again, reboot the node, which frees hung disks and volumes"),
    );
    (cause, Remedy::guided(cure).step(Mutation::Restart(Object::pod(ns, pod)).into()))
}
