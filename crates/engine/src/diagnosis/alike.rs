//! One cause, one incident: the same problem on many nodes, or on many pods of one workload, is reported once.

use std::collections::{BTreeMap, BTreeSet};

use super::Placed;
use super::explain::Analyses;
use crate::action::Mutation;
use crate::check::Basis;
use crate::check::Reason;
use crate::check::Source;
use crate::check::{Confidence, Finding, FixKind, Place, Severity};
use crate::knowledge;
use crate::lang::{Arg, listed};
use crate::operation::Edit;
use crate::reading::{has_cure, only_looks};
use crate::say;
use crate::shell::Command;

/// Two that are alike may be chance, unless they are root causes with the same explanation.
const MANY: usize = 3;
/// Names of others in a summary, and evidence of a finding.
const NAMED: usize = 6;
const QUOTED: usize = 12;

/// Two findings are alike if they share a check and have the same sentences about different victims. Sentences are compared
/// by template, so their wording does not matter.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    code: &'static str,
    severity: Severity,
    templates: Vec<&'static str>,
    /// The arguments, but for the names of the victims and for numbers.
    arguments: Vec<String>,
}

/// The key of each finding as its check wrote it, by id. An explanation that only some of them get does not distinguish
/// them.
pub(super) fn keys(findings: &[Placed]) -> BTreeMap<String, Key> {
    findings.iter().map(|placed| (placed.id.clone(), key(placed))).collect()
}

fn key(Placed { check, finding, .. }: &Placed) -> Key {
    let places = finding.at.iter().map(|place| match place {
        Place::Node(name) | Place::Daemon(name) | Place::Network(name) | Place::Pool(name) | Place::Volume(name) => {
            name
        }
    });
    let objects = finding.objects.iter().flat_map(|object| [Some(&object.name), object.stable.as_ref()]).flatten();
    let mut names: Vec<&str> = places.chain(objects).map(String::as_str).filter(|name| !name.is_empty()).collect();
    // A sentence may have only the id of a daemon: `mon.{}`.
    let is_id = |text: &str| {
        finding
            .at
            .iter()
            .any(|place| matches!(place, Place::Daemon(name) if name.split_once('.').is_some_and(|(_, id)| id == text)))
    };
    names.sort_by_key(|name| std::cmp::Reverse(name.len()));
    let masked = |text: &String| {
        let text = names.iter().fold(text.clone(), |text, name| text.replace(name, "…")).replace("…, ", "");
        text.chars().filter(|c| !c.is_ascii_digit()).collect()
    };
    let summary = finding.summary.sentence();
    let parts = [summary.parts(), finding.remedy.summary.parts()].concat();
    let arguments = parts.iter().flat_map(|part| &part.args).flat_map(leaves).chain(&finding.detail);
    let mut arguments: Vec<String> = arguments.filter(|text| !is_id(text)).map(masked).collect();
    arguments.dedup();
    let templates = parts.iter().map(|part| part.template).collect();
    Key { code: check.code, severity: finding.severity, templates, arguments }
}

fn leaves(arg: &Arg) -> Vec<&String> {
    match arg {
        Arg::Plain(text) | Arg::Phrase(text) => vec![text],
        Arg::List(items, _) => items.iter().flat_map(leaves).collect(),
        Arg::Text(_) | Arg::Cites(_) => Vec::new(),
    }
}

/// Merges findings that are alike and have the same causes. Findings are linked, and a cause is merged before what it
/// explains. Of root causes with one cause, the worst stays a root. With `apart`, each stays separate.
pub(super) fn incidents(
    mut findings: Vec<Placed>,
    keys: &BTreeMap<String, Key>,
    analyses: &Analyses,
    apart: bool,
) -> Vec<Placed> {
    let mut stands_for: Vec<usize> = (0..findings.len()).collect();
    if apart {
        return without_the_others(findings, &stands_for);
    }
    let mut ranks: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    let bad = findings.iter().enumerate().filter(|(_, placed)| placed.finding.severity > Severity::Info);
    for (at, placed) in bad {
        ranks.entry(placed.rank_in_tree()).or_default().push(at);
    }
    for those in ranks.into_values() {
        let mut alike: BTreeMap<(Option<&Key>, BTreeSet<usize>), Vec<usize>> = BTreeMap::new();
        for at in those {
            let causes = findings[at].causes.iter().map(|(cause, _)| stands_for[*cause]).collect();
            alike.entry((keys.get(&findings[at].id), causes)).or_default().push(at);
        }
        let is_one = |alike: &Vec<usize>| match alike[..] {
            [one, other] => {
                findings[one].is_root() && have_same_reason(&findings[one].finding, &findings[other].finding)
            }
            _ => alike.len() >= MANY,
        };
        for mut alike in Vec::from_iter(alike.into_values().filter(is_one)) {
            // The first is one that has an explanation; else the first by name, which outlives the order of pods.
            alike.sort_by_cached_key(|&at| (!findings[at].finding.summary.cause.is_found(), findings[at].id.clone()));
            alike.iter().for_each(|&at| stands_for[at] = alike[0]);
            tell_once(&mut findings, &alike);
        }
    }
    let mut roots: Vec<usize> =
        (0..findings.len()).filter(|&at| stands_for[at] == at && findings[at].is_root()).collect();
    roots.sort_by_key(|&at| {
        (
            std::cmp::Reverse(findings[at].finding.severity),
            findings[at].rank_in_tree(),
            findings[at].finding.remedy.steps.is_empty(),
        )
    });
    let (mut first, mut tainted) = (BTreeMap::new(), BTreeSet::new());
    for at in roots {
        let root = cause(&findings[at], analyses).map_or(at, |cause| *first.entry(cause).or_insert(at));
        findings[at].causes.extend((root != at).then(|| (root, say!("it has the same cause"))));
        let (own, of_root) = (&findings[at].finding.remedy, &findings[root].finding.remedy);
        if own.commands() != of_root.commands() && own.steps.iter().any(|it| removed_taint(it).is_some()) {
            tainted.insert(root);
        }
    }
    for root in tainted {
        let summary = &mut findings[root].finding.remedy.summary;
        *summary = say!("{}. Other daemons or nodes need the same: `fix` goes on with them", *summary);
    }

    without_the_others(findings, &stands_for)
}

/// Two stores, or two nodes that are down, are two faults. Each also keeps its own finding if `fix` has something to do there.
fn have_same_reason(one: &Finding, other: &Finding) -> bool {
    let has_own_cure = one.remedy.commands() != other.remedy.commands() && !only_looks(&one.remedy);
    let has_store =
        |it: &Finding| it.at.iter().any(|it| ["mon", "osd"].iter().any(|kind| it.as_daemon(kind).is_some()));
    let is_of_node = one.objects.first().is_some_and(|it| it.kind == "Node") && one.remedy.basis == Basis::Tested;
    (&one.explanation.reason, &one.detail) == (&other.explanation.reason, &other.detail)
        && one.remedy.fix != FixKind::Auto
        && !(has_own_cure || has_store(one) || has_store(other) || is_of_node)
}

/// What a root cause is, where it is, and what fixes it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Cause {
    reason: String,
    /// Two damaged stores on two nodes are two faults.
    places: BTreeSet<Place>,
    fix: Vec<String>,
}

/// `None` if neither a specific cause nor a complete fix is known.
fn cause(Placed { id, check, finding, .. }: &Placed, analyses: &Analyses) -> Option<Cause> {
    let Finding { remedy, evidence, at, .. } = finding;
    if let Some(trigger) = &analyses.get(id)?.trigger {
        return Some(Cause { reason: trigger.english(), places: BTreeSet::new(), fix: Vec::new() });
    }
    if let Some(setting) =
        remedy.steps.iter().find_map(removed_taint).or_else(|| remedy.steps.iter().find_map(corrected_setting))
    {
        return Some(Cause { reason: setting, places: BTreeSet::new(), fix: Vec::new() });
    }
    let mut fix = vec![remedy.summary.english()];
    if let Some(reason) = analyses.get(id)?.best().identity() {
        let nodes = evidence.iter().filter_map(|it| {
            if let Source::Object { kind: "Node", name, .. } = it.source() { Some(Place::node(name)) } else { None }
        });
        let stores = at.iter().filter(|it| ["mon", "osd"].iter().any(|kind| it.as_daemon(kind).is_some())).cloned();
        return Some(Cause { reason, places: nodes.chain(stores).collect(), fix });
    }
    // Pods that fail alike, for a reason that is at no place.
    if let Some((_, clause)) =
        finding.summary.cause.clause().filter(|_| {
            remedy.basis == Basis::Tested && at.is_empty() && finding.objects.iter().all(|it| it.kind == "Pod")
        })
    {
        return Some(Cause {
            reason: format!("{} {}", check.code, clause.english()),
            places: BTreeSet::new(),
            fix: Vec::new(),
        });
    }
    fix.extend(remedy.commands());
    let is_complete =
        has_cure(remedy) && remedy.steps.iter().all(|it| it.edited().is_none() && it.placeholders().is_empty());
    is_complete.then(|| Cause {
        reason: format!("{} {}", check.code, finding.summary.symptom.template),
        places: at.clone(),
        fix,
    })
}

/// A taint is one cause for every pod that it keeps off a node.
fn removed_taint(step: &Command) -> Option<String> {
    match step.writes() {
        [Mutation::Edit(_, untaint @ Edit::Untaint { .. })] => Some(format!("{untaint:?}")),
        _ => None,
    }
}

/// The object and field of a workload's setting that a step corrects.
fn corrected_setting(step: &Command) -> Option<String> {
    let Mutation::Edit(object, edit) = step.writes().first()? else { return None };
    let (path, _) = edit.fields().into_iter().next()?;
    let is_limit = step.acts_now() && path.ends_with(&["limits".into(), "memory".into()]);
    (step.corrects_setting() || is_limit).then(|| format!("{object:?} {path:?}"))
}

/// Puts into the first of them where else it is.
fn tell_once(findings: &mut [Placed], alike: &[usize]) {
    let names = names(&alike.iter().map(|&at| &findings[at].finding).collect::<Vec<_>>());
    let (names, more) = (listed(names[1..].iter().take(NAMED).cloned()), (alike.len() - 1).saturating_sub(NAMED));
    let others: Vec<Finding> = alike[1..].iter().map(|&at| findings[at].finding.clone()).collect();
    let it = &mut findings[alike[0]].finding;
    it.summary.others = Some(match more {
        0 => say!("the same for {}", names),
        more => say!("the same for {} and {} more", names, more),
    });
    for other in others {
        let quoted = other.evidence.into_iter().take(usize::from(it.evidence.len() < QUOTED));
        it.evidence.extend(quoted);
        let new = other.objects.into_iter().filter(|object| !it.objects.contains(object));
        let new: Vec<_> = new.collect();
        it.objects.extend(new);
        it.at.extend(other.at);
        it.since = [it.since, other.since].into_iter().flatten().min();
    }
    let count = |is: fn(&Place) -> bool| it.at.iter().filter(|it| is(it)).count();
    let is_shared = count(|it| it.as_daemon("osd").is_some()) >= MANY && count(|it| it.as_node().is_some()) > 1;
    let is_damage = |reason: &Reason| knowledge::all().messages().any(|it| it.damaged && it.id == reason.id);
    if is_shared && (it.remedy.loses_data() || it.explanation.reason.as_ref().is_some_and(is_damage)) {
        it.explanation.confidence = it.explanation.confidence.min(Confidence::Medium);
        it.remedy.summary = say!(
            "keep every disk as it is: disks on several nodes seldom fail together. First find what they share, such as a power failure, a kernel or an image. After that: {}",
            it.remedy.summary
        );
    }
}

/// Distinguishing names: nodes, or else objects.
fn names(alike: &[&Finding]) -> Vec<String> {
    let node = |finding: &&Finding| {
        let mut nodes = finding.at.iter().filter_map(Place::as_node);
        nodes.next().filter(|_| nodes.next().is_none()).map(str::to_owned)
    };
    let nodes: BTreeSet<String> = alike.iter().filter_map(node).collect();
    if nodes.len() == alike.len() {
        return alike.iter().filter_map(node).collect();
    }
    let details: Option<Vec<String>> =
        alike.iter().map(|it| it.detail.clone().filter(|_| it.objects == alike[0].objects)).collect();
    let object = |finding: &&Finding| {
        let first = finding.objects.first();
        first.map_or_else(String::new, |object| object.stable.as_ref().unwrap_or(&object.name).clone())
    };
    details.unwrap_or_else(|| alike.iter().map(object).collect())
}

/// The findings that remain separate, with their links to these.
fn without_the_others(findings: Vec<Placed>, stands_for: &[usize]) -> Vec<Placed> {
    let stays = |at: &usize| stands_for[*at] == *at;
    let mut place = vec![0; findings.len()];
    (0..findings.len()).filter(stays).enumerate().for_each(|(new, old)| place[old] = new);
    let moved = |at: usize| place[stands_for[at]];
    let mut consequences: Vec<BTreeSet<usize>> = vec![BTreeSet::new(); findings.len()];
    for (at, placed) in findings.iter().enumerate() {
        for (cause, _) in &placed.causes {
            consequences[moved(*cause)].insert(moved(at));
        }
    }
    let kept = findings.into_iter().enumerate().filter(|(at, _)| stays(at)).map(|(_, placed)| placed);
    let kept = kept.zip(consequences).map(|(mut placed, consequences)| {
        let mut known = BTreeSet::new();
        placed.causes.iter_mut().for_each(|(cause, _)| *cause = moved(*cause));
        placed.causes.retain(|(cause, _)| known.insert(*cause));
        Placed { consequences: consequences.into_iter().collect(), ..placed }
    });
    kept.collect()
}
