//! Gathers the candidates of one finding from every mechanism.

use std::collections::BTreeSet;

use super::candidate::{Candidate, Cause, Hop};
use super::observations::{self, Observation};
use super::peers::Suspect;
use super::walks::Walks;
use super::{
    Analysis, Depth, Found, crashes, culprits, deaths, effective, errors, nearer, node, of_message, of_release,
    only_looks, own_volumes, peers, rejected, removed, scheduler, stale_token, state, untested,
};
use crate::check::Basis;
use crate::check::{Confidence, Evidence, Finding, RuledOut, Source};
use crate::checks::osd::osd_crashing::replacement;
use crate::cluster::rook::daemons::daemon_of_pod;
use crate::cure::known::running;
use crate::cure::workloads::component::sidecar_key;
use crate::facts::{Facts, Gap, both};
use crate::knowledge::Versions;
use crate::objects::kube::Pod;
use crate::reads::Reads;
use crate::say;
use crate::state::State;
use crate::subject::of_finding::subjects;

/// Yields the candidates that may outrank the best one so far.
type Rule<'r> = &'r dyn Fn(&Candidate) -> Result<Vec<Candidate>, Gap>;

/// All that a message is tested against.
#[derive(Clone, Copy)]
struct Search<'a, 's> {
    facts: &'a Facts<'s>,
    finding: &'a Finding,
    walks: &'a Walks<'a, 's>,
    versions: &'a Versions,
}

pub(super) fn search(facts: &Facts<'_>, found: &Found, depth: Depth) -> Result<Analysis, Gap> {
    let (check, finding) = found;
    let versions = running(facts)?;
    let mut analysis = Analysis::of_check(check, finding);
    let quoted = quoted(facts, finding)?;
    let around = if depth == Depth::Objects { around(facts, found, &quoted) } else { Ok(Vec::new()) };
    let mut nearby = both(nearer::of(facts, state(check, finding), finding), around);
    // The comparison with peers is the longest chain of reads, so it starts beside these.
    if let Err(Gap::Wanted(wanted)) = &mut nearby
        && analysis.own.confidence() < Confidence::High
        && state(check, finding) != State::Image
    {
        let mut reads = Reads::default();
        Compared::read(facts, found, &[], &mut reads);
        wanted.extend(reads.wanted);
    }
    let (backend, around) = nearby?;
    let said: Vec<&Observation> = backend.iter().chain(&quoted).chain(&around).collect();
    let inspected = node::inspect(facts, state(check, finding), finding, &said);
    let inspected = both(inspected, replacement::of_failing_disk(facts, finding))
        .map(|(it, steps)| node::Inspected { recovery: [it.recovery, steps].concat(), ..it });
    let subjects = subjects(state(check, finding), finding);
    let walks = &Walks::new(facts, &subjects);
    let search = Search { facts, finding, walks, versions: &versions };
    let ((), inspected) = both(search.add(&backend, &mut analysis), inspected)?;
    // What serves the request may have logged anything.
    analysis.others.retain(Candidate::is_lasting);
    let (of_ceph, chosen): (Vec<_>, Vec<_>) = quoted.iter().partition(|it| it.hop == Hop::Previous);
    search.add(chosen.iter().copied().chain(&around).chain(of_ceph).chain(&inspected.messages), &mut analysis)?;
    for candidate in analysis.others.iter_mut().filter(|it| it.hop == Hop::Own) {
        candidate.is_chosen = chosen.iter().any(|it| candidate.evidence.first() == Some(&it.evidence));
    }
    analysis.others.extend(inspected.candidates);
    (analysis.measured, analysis.by_hand, analysis.recovery) =
        (inspected.evidence, inspected.by_hand, inspected.recovery);
    if walks.refute_check(finding)? {
        analysis.own = Candidate { cause: Cause::Refuted, proof: None, ..analysis.own };
    }
    let own = analysis.own.confidence();
    let is_quoted = |it: &&Candidate| quoted.iter().any(|own| it.evidence.first() == Some(&own.evidence));
    let judged = Vec::from_iter(analysis.others.iter().filter(is_quoted).cloned());
    analysis.others.retain(|candidate| adds_to_check(candidate, own, depth, &judged));

    let option = effective::ceph_option(facts, finding, analysis.best())?;
    analysis.others.extend(option.into_iter().chain(effective::admission_default(facts, finding)));
    if depth == Depth::Nearer && !analysis.best().is_confirmed() {
        let mut reads = Reads::default();
        analysis.compared = Compared::read(facts, found, &[], &mut reads).evidence;
        return reads.finish(analysis);
    }
    if depth != Depth::Objects {
        return Ok(analysis);
    }
    if !analysis.best().is_confirmed() && state(check, finding) != State::Image {
        compare(search, found, &around, &mut analysis)?;
    }
    let rules: [Rule<'_>; 8] = [
        &|best| culprits::candidates(facts, finding, best),
        &|best| removed::candidates(facts, finding, best),
        &|best| rejected::candidate(facts, &subjects, finding, &said, best).map(Vec::from_iter),
        &|_| stale_token::candidate(facts, finding).map(Vec::from_iter),
        &|_| deaths::candidate(facts, &around).map(Vec::from_iter),
        &|_| untested::of_init_container(facts, walks, &around).map(Vec::from_iter),
        &|_| untested::of_provisioner(facts, walks, finding).map(Vec::from_iter),
        &|best| of_release::candidate(facts, found, &versions, best).map(Vec::from_iter),
    ];
    for rule in rules {
        analysis.others.extend(rule(analysis.best())?);
    }
    // A container without its image has never run, and the other containers of its pod only miss it.
    if state(check, finding) == State::Image {
        return Ok(analysis);
    }
    let is_open = finding.remedy.basis == Basis::Unknown || only_looks(&finding.remedy) || own == Confidence::Low;
    // An error of a Ready pod does not lead the evidence.
    let of_failed = analysis.compared.first().filter(|_| analysis.has_failed_pod).cloned();
    let error = of_failed.or_else(|| first_error(facts, finding, &around));
    let has_log = analysis.compared.iter().any(|it| it.source().is_log());
    analysis.error = error.filter(|_| is_open).or_else(|| last_words(finding, &around).filter(|_| !has_log));
    Ok(analysis)
}

/// The evidence that needs no rule.
struct Compared<'s> {
    suspect: Option<Suspect<'s>>,
    /// The first error, the differences from healthy peers, and the other errors.
    evidence: Vec<Evidence>,
}

impl<'s> Compared<'s> {
    fn read(facts: &Facts<'s>, (check, finding): &Found, messages: &[Observation], reads: &mut Reads) -> Self {
        let state = state(check, finding);
        let subjects = subjects(state, finding);
        let suspect = Suspect::find(facts, &subjects, &finding.at, reads);
        let errors = errors::of(facts, &subjects, related(finding, messages), suspect.as_ref(), reads);
        let mut evidence =
            Vec::from_iter(errors.into_iter().map(|it| it.evidence).filter(|it| !errors::is_symptom(it)));
        let of_pod = suspect.as_ref().and_then(|it| it.differences(facts, reads));
        let at = evidence.len().min(1);
        evidence.splice(at..at, of_pod.into_iter().chain(peers::of_volume(facts, state, finding, reads)));
        Self { suspect, evidence }
    }
}

fn related<'m>(finding: &Finding, messages: &'m [Observation]) -> impl Iterator<Item = &'m Observation> {
    messages.iter().filter(|it| !of_message::is_unrelated_denial(finding, it))
}

/// Adds the evidence of the failed pod. If it is one of the finding's daemons, its errors outrank the health codes about it.
fn compare(
    search @ Search { facts, finding, .. }: Search<'_, '_>,
    found: &Found,
    searched: &[Observation],
    analysis: &mut Analysis,
) -> Result<(), Gap> {
    let mut reads = Reads::default();
    // What other programs log may be about anything, and is a lead only while nothing is established.
    let is_open = analysis.best().confidence() == Confidence::Low;
    let Compared { suspect, evidence } = Compared::read(facts, found, if is_open { searched } else { &[] }, &mut reads);
    let is_of_failed = |it: &Evidence| {
        let failed = suspect.as_ref().map(|it| it.pod).filter(|pod| !pod.is_ready());
        it.source().is_log() && failed.is_some_and(|pod| it.source().pod() == Some(&pod.metadata.name))
    };
    analysis.has_failed_pod = evidence.first().is_some_and(is_of_failed);
    let mut refuted = Vec::new();
    analysis.others.retain(|candidate| {
        let Cause::Message { meaning, .. } = &candidate.cause else { return true };
        let line = candidate.evidence.first().filter(|_| candidate.confidence() < Confidence::High);
        let peer = suspect.as_ref().zip(line).and_then(|(it, line)| it.peer_with(facts, line, meaning, &mut reads));
        refuted.extend(peer.and_then(|peer| {
            let because = say!("{} logs the same, and is healthy", peer.stable_name());
            Some(RuledOut { cause: say!("that this is the cause: {}", candidate.describe(facts, finding)?.0), because })
        }));
        peer.is_none()
    });
    analysis.compared = reads.finish(evidence)?;
    refuted.into_iter().for_each(|it| analysis.rule_out(Some(it)));
    let is_own =
        |pod: &Pod| !pod.is_ready() && daemon_of_pod(&pod.metadata.name).is_some_and(|it| finding.at.contains(&it));
    let errors =
        analysis.compared.iter().map(Observation::of).filter(|it| it.is_of_log() && it.pod(facts).is_some_and(is_own));
    let errors: Vec<Observation> = errors.collect();
    analysis.others.retain(|it| errors.is_empty() || !it.only_defines_health_code());
    let new = errors.iter().filter(|it| searched.iter().all(|old| old.evidence.from != it.evidence.from));
    search.add(new, analysis)
}

/// The evidence of the check. That other pods wait for one that crashes is a consequence, not a cause.
fn quoted(facts: &Facts<'_>, finding: &Finding) -> Result<Vec<Observation>, Gap> {
    let is_of_another_pod = |evidence: &Evidence| match evidence.source() {
        Source::Event { kind: "Pod", name, .. } => finding.objects.iter().all(|object| object.name != name),
        _ => false,
    };
    let own = finding.evidence.iter().filter(|evidence| !crashes(finding) || !is_of_another_pod(evidence));
    own.map(|evidence| {
        let hop = if evidence.source().is_ceph() { Hop::Previous } else { Hop::Own };
        scheduler::applied(facts, Observation::of(evidence).at(hop))
    })
    .collect()
}

/// Messages on a finding's objects, and in any logs that they refer to.
fn around(facts: &Facts<'_>, (check, finding): &Found, quoted: &[Observation]) -> Result<Vec<Observation>, Gap> {
    let (mut said, referenced) =
        both(observations::about(facts, check, finding), nearer::of_named_logs(facts, finding, quoted))?;
    said.extend(if referenced.is_empty() { nearer::of_named_logs(facts, finding, &said)? } else { referenced });
    // A sidecar is not killed for what another container of its pod logs.
    if let Some(sidecar) =
        finding.detail.as_deref().filter(|it| check.state == State::PodLives && sidecar_key(it).is_some())
    {
        said.retain(|it| !matches!(it.evidence.source(), Source::Log { container, .. } if container != sidecar));
    }
    // No mount waits for csi-snapshotter.
    if state(check, finding) == State::Mounted {
        said.retain(|it| !matches!(it.evidence.source(), Source::Log { container: "csi-snapshotter", .. }));
    }
    own_volumes::retain(&facts.fresh(), finding, &mut said)?;
    Ok(said)
}

impl Search<'_, '_> {
    /// Adds the candidates of these messages. What they want is collected, so that all is read at once.
    fn add<'m>(self, messages: impl IntoIterator<Item = &'m Observation>, analysis: &mut Analysis) -> Result<(), Gap> {
        let mut wanted = BTreeSet::new();
        for message in messages {
            match of_message::add(self.facts, self.finding, self.walks, message, self.versions, analysis) {
                Err(Gap::Wanted(more)) => wanted.extend(more),
                added => added?,
            }
        }
        if wanted.is_empty() { Ok(()) } else { Err(Gap::Wanted(wanted)) }
    }
}

/// Whether a candidate says something that the check has not considered. `judged` are those of the check's own evidence.
fn adds_to_check(candidate: &Candidate, own: Confidence, depth: Depth, judged: &[Candidate]) -> bool {
    match depth {
        Depth::Nearer => candidate.is_lasting() && judged.iter().all(|it| it.reason() != candidate.reason()),
        _ if own > Confidence::Low && candidate.only_defines_health_code() => false,
        Depth::KnownFaults => candidate.is_lasting(),
        Depth::Objects => true,
    }
}

/// The first error in the logs that were read anyway.
fn first_error(facts: &Facts<'_>, finding: &Finding, messages: &[Observation]) -> Option<Evidence> {
    let errors = errors::of(facts, &[], related(finding, messages), None, &mut Reads::default());
    errors.into_iter().map(|it| it.evidence).find(|it| it.source().is_log())
}

/// The last line of a program that has exited, where no log is quoted yet: one that is killed logs no error.
fn last_words(finding: &Finding, observations: &[Observation]) -> Option<Evidence> {
    let is_quoted = finding.evidence.iter().any(|evidence| evidence.source().is_log());
    let last = observations.iter().find(|observation| observation.is_last && !is_quoted)?;
    Some(Evidence { field: "last line".to_owned(), ..last.evidence.clone() })
}
