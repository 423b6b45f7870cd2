//! The candidates that one message yields: known facts, a denied permission, a missing object, a blocked connection.

use super::candidate::{Candidate, Cause, Hop};
use super::decided::{self, Verdict};
use super::observations::Observation;
use super::walks::Walks;
use super::{Analysis, deleted_account, egress_policy, host_path, looked, names, redundant, scope};
use crate::check::{Evidence, Finding, ObjectRef, Proof, Remedy, RuledOut, Source, Text, named};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::kube::refusal::{Refusal, granted, refusal};
use crate::cluster::rook::installation::precedes_first_mon;
use crate::cure::csi_errors;
use crate::cure::known::whole;
use crate::cure::refusal::{misbound, unbound};
use crate::facts::{Facts, Gap, optional};
use crate::knowledge::{self, Meaning, Message, Scope, Subject, Versions, Words};
use crate::objects::kube::OOM_KILLED;
use crate::objects::kube::Pod;
use crate::say;
use crate::status::is_driver_error;

pub(super) const PERMISSION_DENIED: &str = "permission-denied";

/// Characters of fixed text that only one program writes.
const DISTINCT: usize = 40;

pub(super) fn add(
    facts: &Facts<'_>,
    finding: &Finding,
    walks: &Walks<'_, '_>,
    observation: &Observation,
    versions: &Versions,
    analysis: &mut Analysis,
) -> Result<(), Gap> {
    if predates_boot(facts, observation)
        || is_unrelated_denial(finding, observation)
        || is_about_client(finding, observation)
    {
        return Ok(());
    }
    if let Some(denied) = refusal(observation.text())
        && granted::is_granted(facts, &denied)?
    {
        analysis.rule_out(Some(RuledOut { cause: denied.words(), because: say!("its roles grant it now") }));
        return Ok(());
    }
    let known = known(facts, finding, walks, observation, versions, analysis)?;
    let rule = |id, (cause, remedy): (Text, Remedy)| {
        let cause = Cause::Rule { id, cause, remedy: Box::new(remedy) };
        Candidate::new(cause, observation.evidence.clone(), Proof::Read, observation.hop)
    };
    let denied = refusal(observation.text()).filter(|_| !knowledge::all().is_normal(observation.text()));
    let denied = match denied {
        Some(denied) if is_of_system_account(facts, &denied, observation)? => Some(denied),
        _ => None,
    };
    if let Some(denied) = &denied {
        let found = permission(facts, denied, known.first())?;
        analysis.others.extend(found.map(|(id, cause, remedy)| rule(id, (cause, remedy))));
    }
    let deleted = deleted_account::behind(facts, &observation.evidence)?;
    analysis.others.extend(deleted.map(|found| rule("service-account-deleted", found)));
    analysis
        .others
        .extend(egress_policy::behind(facts, observation)?.map(|found| rule("egress-policy-blocks-api-server", found)));
    analysis
        .others
        .extend(host_path::behind(facts, observation).map(|found| rule("host-path-mounted-elsewhere", found)));
    if is_killed_without_limit(facts, finding, observation) {
        let remedy =
            Remedy::guided(say!("find out what uses the memory of its node, and give this container a memory request"));
        let cause = say!("its node ran out of memory, as it has no limit of its own");
        let cause = Cause::Rule { id: "killed-without-limit", cause, remedy: Box::new(remedy) };
        let evidence = observation.evidence.clone();
        analysis.others.push(Candidate::new(cause, evidence, Proof::Inferred, Hop::Previous));
    }
    // A looser match of the same line says more only if it is more certain.
    let mut surest = None;
    for meaning in known {
        let candidate = of_fact(facts, finding, meaning, observation, walks, versions, denied.is_some())?;
        let certainty = Some(candidate.confidence());
        if certainty > surest {
            surest = certainty;
            analysis.others.push(candidate);
        }
    }
    analysis.others.extend(missing(facts, observation, versions)?);
    Ok(())
}

/// A container that its node's boot has ended, and that has not started since, has only the log of the run before.
fn predates_boot(facts: &Facts<'_>, observation: &Observation) -> bool {
    let Source::Log { container, .. } = observation.evidence.source() else { return false };
    let status = observation.pod(facts).and_then(|pod| pod.statuses().find(|it| it.name == container));
    status.is_some_and(|it| it.state.running.is_none() && it.terminated().is_some_and(|end| end.reason == "Unknown"))
}

/// A denial in a log that the check has not quoted is about another operation if the program works without that permission,
/// or if the driver has answered the finding's own request.
pub(super) fn is_unrelated_denial(finding: &Finding, observation: &Observation) -> bool {
    let is_found_elsewhere = observation.is_of_log() && !finding.evidence.contains(&observation.evidence);
    let is_answer = |it: &&Evidence| matches!(it.source(), Source::Event { reason: "ProvisioningFailed", .. });
    let has_answer = || {
        finding
            .evidence
            .iter()
            .filter(is_answer)
            .any(|it| is_driver_error(&it.excerpt) && refusal(&it.excerpt).is_none())
    };
    is_found_elsewhere && refusal(observation.text()).is_some_and(|it| it.is_of_watch() || has_answer())
}

/// A mon logs the failed logins of its clients, which explain no fault of the mon.
fn is_about_client(finding: &Finding, observation: &Observation) -> bool {
    observation.text().split_once("cephx server ").is_some_and(|(_, entity)| !entity.starts_with("mon."))
        && finding.at.iter().any(|it| it.as_daemon("mon").is_some())
        && !finding.evidence.contains(&observation.evidence)
}

/// Whether the denied ServiceAccount belongs to the storage system and, in a log, to the pod that wrote the line.
fn is_of_system_account(facts: &Facts<'_>, denied: &Refusal<'_>, observation: &Observation) -> Result<bool, Gap> {
    let (ns, account) = denied.who();
    let runs_as = observation.pod(facts).filter(|_| observation.is_of_log()).map(|pod| &pod.spec.service_account_name);
    Ok(match runs_as.filter(|name| !name.is_empty()) {
        Some(name) if name != account => false,
        // Without the DaemonSets, as in a paste, the namespaces of the network are not known.
        _ => optional(facts.daemon_sets())?.is_none() || system_namespaces(facts)?.contains(ns),
    })
}

/// The facts that match and that the cluster does not refute, the best match first. A better one that it refutes is recorded.
fn known(
    facts: &Facts<'_>,
    finding: &Finding,
    walks: &Walks<'_, '_>,
    observation: &Observation,
    versions: &Versions,
    analysis: &mut Analysis,
) -> Result<Vec<Meaning>, Gap> {
    let mut survivors: Vec<Meaning> = Vec::new();
    let meanings = match observation.evidence.source().is_anonymous() {
        true => knowledge::all().meanings_of_unknown_program(observation.text(), versions),
        false => knowledge::all().meanings(observation.text(), &observation.names(), versions),
    };
    for mut meaning in meanings {
        if survivors.iter().any(|it| it.message.overrides.contains(&meaning.message.id)) {
            continue;
        }
        let verdict = decided::test(facts, finding, walks, &observation.evidence, &mut meaning)?;
        if matches!(verdict, Verdict::NotApplicable) {
            continue;
        }
        let words = names::of_meaning(facts, finding, &observation.evidence, &meaning);
        let message = meaning.message;
        // What the message says of this pod is true; only its reach is tested.
        let mut claim = message.means.text(&words);
        let because = match verdict {
            Verdict::Refuted(because) => Some(because),
            _ if message.releases.is_empty() && is_killed_without_limit(facts, finding, observation) => {
                Some(say!("the container has no memory limit"))
            }
            _ if redundant::is_applied(facts, message, &words) => Some(say!("its fix is already in place")),
            _ if message.scope == Some(Scope::Cluster) => {
                claim = say!("a setting that is wrong for all nodes");
                scope::works_elsewhere(facts, finding, &meaning.words)
            }
            _ => None,
        };
        let Some(because) = because else {
            survivors.push(meaning);
            continue;
        };
        let can_be_stated = survivors.is_empty() && message.means.names.iter().all(|name| words.contains_key(name));
        analysis.rule_out(can_be_stated.then_some(RuledOut { cause: claim, because }));
    }
    Ok(survivors)
}

/// Then its node has run out of memory. Only a leak in some version says more.
fn is_killed_without_limit(facts: &Facts<'_>, finding: &Finding, observation: &Observation) -> bool {
    let is_failed = |pod: &&Pod| finding.objects.first() == Some(&ObjectRef::pod(pod));
    let has_no_limit = |pod: &Pod| {
        let killed = pod.statuses().find(|it| it.terminated().is_some_and(|end| end.is_oom_killed()));
        let container = killed.and_then(|killed| pod.container(&killed.name));
        container.is_some_and(|it| !it.resources.limits.contains_key("memory"))
    };
    observation.text().contains(OOM_KILLED)
        && facts.at_hand::<Pod>().into_iter().find(is_failed).is_some_and(has_no_limit)
}

/// Whether a fact matches only the words before a command's exit status, while its output follows and may give another reason.
fn ignores_output(message: &Message, text: &str) -> bool {
    let output = text.rsplit_once("exit status ").map(|(_, it)| it).filter(|it| it.split_whitespace().count() > 3);
    output.is_some_and(|it| message.says.find(it).is_none()) && !message.seen.contains("exit status")
}

fn of_fact(
    facts: &Facts<'_>,
    finding: &Finding,
    meaning: Meaning,
    observation: &Observation,
    walks: &Walks<'_, '_>,
    versions: &Versions,
    is_denied: bool,
) -> Result<Candidate, Gap> {
    let message = meaning.message;
    let is_version_unknown = message.releases.hold(versions).is_none();
    // A pasted line is no evidence of its version, nor of the program that wrote it, unless it is too long to be by chance.
    let source = observation.evidence.source();
    let needs_program = !message.said_in.is_empty() && message.says.length() < DISTINCT;
    let is_pasted = matches!(source, Source::PastedLog { .. } | Source::PastedText);
    let is_by_chance = (source.is_anonymous() && needs_program)
        || (is_pasted && (is_version_unknown || ignores_output(message, observation.text())));
    let is_generic = message.weak || observation.is_aside || is_by_chance;
    // When the API server refuses a request or a pod, its message is the decision itself.
    let is_decision =
        is_denied || matches!(observation.evidence.source(), Source::Event { reason: "FailedCreate", .. });
    let is_read =
        !is_generic && !is_version_unknown && !source.is_anonymous() && (is_decision || is_confirmed(message));
    let is_unconfirmed = !is_read
        && walks.of(&observation.evidence)?.is_some_and(|it| it.is_clear())
        && !quotes_current_value(facts, finding, &observation.evidence, &meaning)?;
    // An answer says why the request was refused. Once every hop has passed, a timeout says nothing, unless it has a lasting cause.
    let is_guess =
        is_generic || (is_unconfirmed && !message.lasts && csi_errors::Cause::of(observation.text()).is_timeout());
    let proof = (!is_guess).then_some(if is_read { Proof::Read } else { Proof::Message });
    let (lasts, versions) = (meaning.weight().1 || is_denied, is_version_unknown.then(|| message.releases.describe()));
    let cause = Cause::Message { meaning, versions, is_unconfirmed };
    Ok(Candidate {
        cause,
        evidence: vec![observation.evidence.clone()],
        proof,
        hop: observation.hop,
        is_chosen: false,
        lasts,
    })
}

/// Whether a field that the fact names has a value that the message quotes.
fn quotes_current_value(facts: &Facts<'_>, finding: &Finding, said: &Evidence, meaning: &Meaning) -> Result<bool, Gap> {
    let fields = looked::at(facts, finding, said, meaning.message, &names::of_meaning(facts, finding, said, meaning))?;
    Ok(fields.iter().any(|field| meaning.words.values().any(|it| *it == field.excerpt)))
}

/// Whether the conditions of a fact show its cause, and not only that it applies to this kind of cluster.
fn is_confirmed(message: &Message) -> bool {
    message.conditions.iter().any(|condition| match condition.subject {
        Subject::CephCluster => condition.is_threshold() || !message.fix.is_empty(),
        Subject::Ceph | Subject::Setting => !condition.is_ceph_healthy(),
        _ => condition.is_comparison(),
    })
}

/// An object that the message misses, if it is known who creates it.
fn missing(facts: &Facts<'_>, observation: &Observation, versions: &Versions) -> Result<Option<Candidate>, Gap> {
    if precedes_first_mon(facts, &observation.evidence)? {
        return Ok(None);
    }
    let named = named::objects(observation.text(), "").into_iter().map(|object| (object, true));
    for (object, is_named) in named.chain(observation.misses.clone().map(|object| (object, false))) {
        let Some(origin) = knowledge::all().origin(&object.kind, &object.name, versions) else { continue };
        // A message about a key or a file may be true of an object that exists.
        if is_named && observation.text().contains(&format!("{}\" not found", object.name)) && exists(facts, &object)? {
            continue;
        }
        let (cause, evidence) = (Cause::Missing(object, origin), observation.evidence.clone());
        return Ok(Some(Candidate::new(cause, evidence, Proof::Message, observation.hop)));
    }
    Ok(None)
}

/// Whether it was read, and is there.
fn exists(facts: &Facts<'_>, object: &ObjectRef) -> Result<bool, Gap> {
    let subject = Subject::Named { kind: object.kind.clone(), name: object.name.clone() };
    Ok(optional(whole(facts, &subject, &Words::new()))?.flatten().is_some_and(|(_, object)| !object.is_null()))
}

/// The missing permission and its subject. `None` if a fact knows more: one about this exact permission knows its purpose,
/// one about the product where it is granted if no role is known. These facts assume clusters with Rook.
fn permission(
    facts: &Facts<'_>,
    refusal: &Refusal<'_>,
    known: Option<&Meaning>,
) -> Result<Option<(&'static str, Text, Remedy)>, Gap> {
    let (specific, lasting) = known.map(Meaning::weight).unwrap_or_default();
    if let Some((cause, remedy)) = unbound::of(facts, refusal)? {
        return Ok(Some((PERMISSION_DENIED, cause, remedy)));
    }
    // They name the roles and manifests of the drivers that Rook deploys itself.
    if refusal.is_of_csi_operator(facts)? {
        return Ok(Some((PERMISSION_DENIED, refusal.words(), refusal.remedy(facts)?)));
    }
    if specific && lasting {
        return Ok(None);
    }
    if let Some(binding) = misbound::of(facts, refusal)? {
        return Ok(Some(("binding-in-wrong-namespace", binding.told(), binding.remedy())));
    }
    let is_about = known.is_some_and(|meaning| meaning.message.says.anchor().contains(refusal.resource));
    if (!specific && is_about) || (specific && !facts.is_without_rook() && !refusal.is_of_known_role(facts)?) {
        return Ok(None);
    }
    Ok(Some((PERMISSION_DENIED, refusal.words(), refusal.remedy(facts)?)))
}
