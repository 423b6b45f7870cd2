//! Reads on from findings that say what is broken and not why.
//!
//! A check knows its own question. Where its remedy would send a person to look, this looks: what is said about the
//! guilty objects in their statuses, events and logs, by those who owe them a step, too; and what those words mean.

mod deaths;
mod decided;
mod faults;
mod host_path;
mod looked;
mod looks;
mod mounted;
mod names;
mod nearer;
mod of_release;
pub mod pasted;
mod sayings;
mod silence;
mod told;
mod walled;

use std::collections::BTreeSet;

use crate::check::{Area, Check, Evidence, Finding, FixKind, ObjectRef, Remedy, Severity, named};
use crate::checks::known::running;
use crate::checks::opr::OPERATOR;
use crate::checks::refusal::{Refusal, misbound, refusal};
use crate::facts::{Fact, Facts, Gap};
use crate::knowledge::{self, Meaning, Origin, Subject, Versions, Words};
use crate::lang::Text;
use crate::state::State;
use faults::{behind_trace, is_fault, is_routine};
use sayings::Saying;

pub use looks::{has_cure, only_looks, shows_what_is_read};

/// At most this many findings are read on from: the first, as checks order them from the ground up.
const AT_MOST: usize = 12;

/// A check and one of its findings.
type Found = (&'static Check, Finding);

/// What reading on still wants. `ends` has for each finding how far it was read on from to the end, and is kept so.
pub fn wants(facts: &Facts<'_>, findings: &[Found], ends: &mut [Option<Depth>]) -> BTreeSet<Fact> {
    let mut wants = BTreeSet::new();
    for (at, depth) in open(findings).into_iter().filter(|(at, depth)| ends[*at] != Some(*depth)).collect::<Vec<_>>() {
        let (_, finding) = &findings[at];
        let reading = read(facts, &findings[at], depth);
        match reading.and_then(|reading| reading.map(|reading| reading.looked(facts, finding)).transpose()) {
            Err(Gap::Wanted(wanted)) => wants.extend(wanted),
            _ => ends[at] = Some(depth),
        }
    }
    wants
}

/// A finding that was read on from.
pub struct Read {
    pub check: &'static Check,
    /// As its check made it.
    pub before: Finding,
    reading: Reading,
}

impl Read {
    /// Whether it led to a fault that lasts.
    pub fn is_near(&self) -> bool {
        let (particular, lasting, _) = self.reading.weight();
        particular && lasting
    }

    /// Whether a look at an object has decided that it is this fault. That a fact is about external clusters, say, is none.
    pub fn is_decided(&self) -> bool {
        match &self.reading.why {
            Why::Known(meaning) => meaning.message.conditions.iter().any(|it| it.subject != Subject::CephCluster),
            Why::Refused(..) | Why::Misdirected(_) | Why::Missing(..) | Why::OfRelease(_) => true,
            Why::Died(..) | Why::Hangs(..) | Why::Unknown => false,
        }
    }

    /// Whether it led to the same fact as another.
    pub fn is_like(&self, other: &Self) -> bool {
        match (&self.reading.why, &other.reading.why) {
            (Why::Known(one), Why::Known(other)) => std::ptr::eq(one.message, other.message),
            _ => self.reading.evidence == other.reading.evidence,
        }
    }

    /// Whether a known fault is behind both, and it is the very same one.
    pub fn has_the_cause_of(&self, other: &Self) -> bool {
        match (&self.reading.why, &other.reading.why) {
            (Why::Known(one), Why::Known(other)) => {
                !one.message.weak && std::ptr::eq(one.message, other.message) && one.words == other.words
            }
            _ => false,
        }
    }

    /// Tells the same reason of another finding.
    pub fn tell(&self, facts: &Facts<'_>, finding: &mut Finding) {
        self.reading.clone().tell(facts, finding);
    }
}

/// Puts what reading on has found into the findings.
pub fn read_on(facts: &Facts<'_>, findings: &mut [Found]) -> Vec<Read> {
    let mut read_on = Vec::new();
    for (at, depth) in open(findings) {
        if let Ok(Some(reading)) = read(facts, &findings[at], depth) {
            let (check, finding) = &mut findings[at];
            let read = Read { check, before: finding.clone(), reading };
            read.tell(facts, finding);
            read_on.push(read);
        }
    }
    read_on
}

/// How far it is worth to read on from a finding.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Depth {
    /// The check has proved where the fault shows; only one that lasts, and is nearer the cause, says more.
    Nearer,
    /// The check knows the cure; only a known fault of the releases that run, or one that no restart cures, is nearer the
    /// cause.
    KnownFaults,
    /// What is said elsewhere about its objects.
    Objects,
}

/// The findings that may have more to tell.
fn open(findings: &[Found]) -> Vec<(usize, Depth)> {
    let mut left = AT_MOST;
    let is_open = |(check, finding): &Found| {
        finding.severity > Severity::Info && (!finding.remedy.is_proved || nearer::is_looked_for(state(check, finding)))
    };
    let bad = findings.iter().enumerate().filter(|(_, found)| is_open(found));
    bad.map(|(at, found)| match depth(findings, found) {
        Depth::Objects if left == 0 => (at, Depth::KnownFaults),
        Depth::Objects => {
            left -= 1;
            (at, Depth::Objects)
        }
        depth => (at, depth),
    })
    .collect()
}

/// What stands on node after node is no fault of each, so that a cure for each is none.
fn depth(findings: &[Found], (check, finding): &Found) -> Depth {
    const EVERYWHERE: usize = 3;
    let everywhere = || findings.iter().filter(|(other, _)| other == check).count() >= EVERYWHERE;
    match finding.remedy.fix {
        _ if finding.remedy.is_proved => Depth::Nearer,
        // Why something cannot be seen stands in its own words, not in what is said of the cluster.
        _ if check.area == Area::Access => Depth::KnownFaults,
        // A container that ends again and again is started by the kubelet, too: one more start is no cure.
        FixKind::Auto if !everywhere() && !crashes(finding) => Depth::KnownFaults,
        _ => Depth::Objects,
    }
}

/// What does not hold.
fn state(check: &Check, finding: &Finding) -> State {
    finding.denies.unwrap_or(check.state)
}

fn crashes(finding: &Finding) -> bool {
    finding.evidence.iter().any(|evidence| evidence.excerpt.contains("CrashLoopBackOff"))
}

fn is_of_another_pod(finding: &Finding, evidence: &Evidence) -> bool {
    let pod = evidence.from.strip_prefix("event ").and_then(|from| from.split_once(" of Pod ")).map(|(_, name)| name);
    pod.is_some_and(|pod| finding.objects.iter().all(|object| object.name != pod))
}

/// Words that explain a finding.
#[derive(Clone)]
struct Reading {
    why: Why,
    evidence: Evidence,
    /// A fault that nobody knows the words of, beside general ones.
    beside: Option<Evidence>,
    is_aside: bool,
}

/// What words tell.
#[derive(Clone)]
enum Why {
    Known(Meaning),
    /// An object that is not there, and who makes it.
    Missing(ObjectRef, &'static Origin),
    /// A right that somebody lacks, because it is given to an account of another namespace.
    Misdirected(misbound::Binding),
    /// A right or a way that somebody lacks, and how it is given.
    Refused(Text, Remedy),
    /// The function in which a program ended itself, and the field that led it there, if one is known.
    Died(String, Option<Vec<String>>),
    /// The container that hangs after them, and for how many minutes.
    Hangs(String, i64),
    /// A fault of the release that runs, which no words tell of.
    OfRelease(&'static knowledge::Fault),
    /// Nobody knows what they mean: they are quoted.
    Unknown,
}

impl Reading {
    /// What its sentences may name.
    fn words(&self, facts: &Facts<'_>, finding: &Finding) -> Words {
        let mut words = names::meant(facts, finding, &self.evidence);
        if let Why::Known(meaning) = &self.why {
            names::overrule(&mut words, &meaning.words);
        }
        words
    }

    /// What its cure is about, as it is now.
    fn looked(&self, facts: &Facts<'_>, finding: &Finding) -> Result<Vec<Evidence>, Gap> {
        match &self.why {
            Why::Known(Meaning { message, .. }) if !message.look.is_empty() => {
                looked::at(facts, finding, &self.evidence, message, &self.words(facts, finding))
            }
            _ => Ok(Vec::new()),
        }
    }

    /// General words are worth less than particular ones, and unknown ones least.
    fn weight(&self) -> (bool, bool, bool) {
        match &self.why {
            // A right that is missing is missing after a restart, too.
            Why::Known(meaning) if meaning.weight().0 && refusal(&self.evidence.excerpt).is_some() => {
                (true, true, true)
            }
            Why::Known(meaning) => {
                let (particular, lasting) = meaning.weight();
                (particular && !self.is_aside, lasting && !self.is_aside, true)
            }
            Why::Refused(..) | Why::Misdirected(_) | Why::OfRelease(_) => (true, true, true),
            Why::Missing(..) | Why::Died(..) | Why::Hangs(..) => (true, false, true),
            // What a program says before it ends tells more than general words about that.
            Why::Unknown => (false, true, false),
        }
    }
}

/// What explains the finding, by the first of these that says something particular: its own evidence; what is said of
/// its objects by their states, by events, by logs; the log of whoever the words send to.
fn read(facts: &Facts<'_>, found_by: &Found, depth: Depth) -> Result<Option<Reading>, Gap> {
    let (check, finding) = found_by;
    let versions = running(facts)?;
    // That other pods wait for one that crashes is what follows from it.
    let is_its = |evidence: &&Evidence| !crashes(finding) || !is_of_another_pod(finding, evidence);
    let own: Vec<Saying> = finding.evidence.iter().filter(is_its).map(Saying::of).collect();
    let best = |sayings: &[Saying]| best(facts, finding, sayings, &versions);
    let found = best(&own)?;
    let (particular, lasting, _) = found.as_ref().map(Reading::weight).unwrap_or_default();
    let nearer = best(&nearer::of(facts, state(check, finding), finding)?)?;
    // A check that has proved its case by these very words has judged them.
    let is_judged = |reading: &Reading| match (&reading.why, found.as_ref().map(|found| &found.why)) {
        (Why::Known(nearer), Some(Why::Known(own))) => {
            depth == Depth::Nearer && std::ptr::eq(nearer.message, own.message)
        }
        _ => false,
    };
    if let Some(nearer) = nearer.filter(|reading| reading.weight() == (true, true, true) && !is_judged(reading)) {
        return Ok(Some(nearer));
    }
    if depth == Depth::KnownFaults {
        return Ok(found.filter(|_| particular && lasting));
    }
    if depth == Depth::Nearer {
        return Ok(None);
    }
    let sent_to = best(&nearer::of_named_logs(facts, finding, &own)?)?;
    if let Some(further) = sent_to.filter(|reading| reading.weight().0) {
        return Ok(Some(further));
    }
    if particular {
        return Ok(found);
    }
    let mut about = sayings::about(facts, finding)?;
    about.extend(nearer::of_named_logs(facts, finding, &about)?);
    let further = best(&about)?;
    let died = death(facts, &about)?;
    let told = [found, further, died].into_iter().flatten();
    let told = told.reduce(|one, other| if other.weight() > one.weight() { other } else { one });
    if told.as_ref().is_none_or(|told| !told.weight().0)
        && let Some(known) = of_release::behind(facts, found_by, &versions)?
    {
        return Ok(Some(known));
    }
    // General words are no match for a remedy that does something.
    let is_open = finding.remedy.is_open || only_looks(&finding.remedy);
    let told = told.filter(|told| told.weight().0 || is_open);
    // General words do not stand alone where a log says more, though nobody knows its words.
    let mut told = match (told, first_fault(&about)) {
        (Some(told), Some(fault)) if !told.weight().0 && told.evidence != fault.evidence => {
            Some(Reading { beside: Some(fault.evidence), ..told })
        }
        (Some(told), _) => Some(told),
        (None, fault) => fault.or_else(|| hanging(&about)).filter(|_| is_open).or_else(|| last_words(finding, &about)),
    };
    if let Some(reading) = &mut told
        && let Some(binding) = misbound::behind(facts, &reading.evidence.excerpt)?
    {
        reading.why = Why::Misdirected(binding);
    }
    Ok(told)
}

/// What a trace of functions tells of a program that ended itself.
fn death(facts: &Facts<'_>, sayings: &[Saying]) -> Result<Option<Reading>, Gap> {
    let Some(death) = deaths::first(sayings) else { return Ok(None) };
    let Some(function) = death.functions.first().cloned() else { return Ok(None) };
    let is_of_operator = death.evidence.from.contains(OPERATOR);
    let field =
        if is_of_operator { deaths::field_read(&death.functions, &facts.ceph_cluster()?.spec.all) } else { None };
    Ok(Some(Reading { why: Why::Died(function, field), evidence: death.evidence, beside: None, is_aside: false }))
}

/// Of a log that nobody knows the words of, the first line with a fault: what follows it is mostly its consequence.
fn first_fault(sayings: &[Saying]) -> Option<Reading> {
    let faulty = sayings.iter().find(|saying| {
        saying.is_of_log && is_fault(&saying.evidence.excerpt) && !knowledge::all().is_normal(&saying.evidence.excerpt)
    });
    faulty.map(|fault| behind_trace(sayings, fault)).map(|saying| Reading {
        why: Why::Unknown,
        evidence: saying.evidence.clone(),
        beside: None,
        is_aside: false,
    })
}

/// What a program was at when it ended, where no log is quoted yet: one that is killed names no fault.
fn last_words(finding: &Finding, sayings: &[Saying]) -> Option<Reading> {
    let is_quoted = finding.evidence.iter().any(|evidence| Saying::of(evidence).is_of_log);
    let last = sayings.iter().find(|saying| saying.is_last && !is_quoted)?;
    let evidence = Evidence { field: "last line".to_owned(), ..last.evidence.clone() };
    Some(Reading { why: Why::Unknown, evidence, beside: None, is_aside: false })
}

/// The last words of a program that hangs.
fn hanging(sayings: &[Saying]) -> Option<Reading> {
    let (saying, minutes) = sayings.iter().find_map(|saying| Some((saying, saying.silent_for?)))?;
    let container = saying.evidence.from.rsplit('/').next().unwrap_or_default().to_owned();
    let why = Why::Hangs(container, minutes);
    Some(Reading { why, evidence: saying.evidence.clone(), beside: None, is_aside: false })
}

/// The most telling words; the first of equals.
fn best(facts: &Facts<'_>, finding: &Finding, sayings: &[Saying], versions: &Versions) -> Result<Option<Reading>, Gap> {
    let mut best: Option<Reading> = None;
    let mut wanted = BTreeSet::new();
    for saying in sayings {
        let why = match why(facts, finding, saying, versions) {
            Err(Gap::Wanted(more)) => {
                wanted.extend(more);
                continue;
            }
            why => why?,
        };
        let Some(why) = why else { continue };
        let reading = Reading { why, evidence: saying.evidence.clone(), beside: None, is_aside: saying.is_aside };
        if best.as_ref().is_none_or(|best| best.weight() < reading.weight()) {
            best = Some(reading);
        }
    }
    if wanted.is_empty() { Ok(best) } else { Err(Gap::Wanted(wanted)) }
}

fn why(facts: &Facts<'_>, finding: &Finding, saying: &Saying, versions: &Versions) -> Result<Option<Why>, Gap> {
    let words = &saying.evidence.excerpt;
    let names: Vec<&str> = saying.said_in.iter().map(String::as_str).collect();
    let mut known = None;
    for mut meaning in knowledge::all().meanings(words, &names, versions) {
        if decided::holds(facts, finding, &saying.evidence, &mut meaning)? {
            known = Some(meaning);
            break;
        }
    }
    if let Some(refusal) = refusal(words).filter(|_| !knowledge::all().is_normal(words))
        && let Some(why) = refused(facts, &refusal, known.as_ref())?
    {
        return Ok(Some(why));
    }
    let behind = walled::behind(facts, saying)?.or_else(|| host_path::behind(facts, saying));
    if let Some((words, remedy)) = behind {
        return Ok(Some(Why::Refused(words, remedy)));
    }
    if known.as_ref().is_some_and(|meaning| !meaning.message.weak) {
        return Ok(known.map(Why::Known));
    }
    let missing = named::objects(words, "").into_iter().chain(saying.misses.clone());
    let mut missing = missing.filter_map(|object| {
        let origin = knowledge::all().origin(&object.kind, &object.name, versions)?;
        Some(Why::Missing(object, origin))
    });
    Ok(missing.next().or(known.map(Why::Known)))
}

/// Who lacks which right says more than general words do. A fact about this very right knows better what it is for, and one
/// about its product where it is given, if no role is known. These are written for clusters with Rook.
fn refused(facts: &Facts<'_>, refusal: &Refusal<'_>, known: Option<&Meaning>) -> Result<Option<Why>, Gap> {
    let (particular, lasting) = known.map(Meaning::weight).unwrap_or_default();
    let is_about = known.is_some_and(|meaning| meaning.message.says.anchor().contains(refusal.resource));
    if (particular && lasting) || (!particular && is_about) {
        return Ok(None);
    }
    if let Some(binding) = misbound::of(facts, refusal)? {
        return Ok(Some(Why::Misdirected(binding)));
    }
    if particular && !facts.is_without_rook() && !refusal.is_of_known_role(facts)? {
        return Ok(None);
    }
    Ok(Some(Why::Refused(refusal.words(), refusal.remedy(facts)?)))
}
