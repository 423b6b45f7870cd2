//! Commands to ask a reporter to run: the few whose output would supply most of the data that the checks lacked.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Area, Source};
use crate::cluster::rook::operator::OPERATOR;
use crate::diagnosis::{Diagnosis, Outcome, Status};
use crate::facts::pieces::Pieces;
use crate::facts::{CephCommand, Cluster, Fact, Kind, Row, Why, kinds};
use crate::shell::quoted;

/// Commands that are named, and kinds that one `kubectl get` lists.
const COMMANDS: usize = 3;
const KINDS: usize = 6;
/// Output about an unhealthy pod weighs as much as the missing data of this many checks.
const SUSPICION: usize = 12;

/// Something to run, and whom it would help.
#[derive(Default)]
struct Request<'d> {
    checks: BTreeSet<&'d str>,
    suspicions: usize,
}

impl Request<'_> {
    fn weight(&self) -> usize {
        self.checks.len() + self.suspicions * SUSPICION
    }
}

/// The commands, the most telling first.
pub(super) fn ask_for(diagnosis: &Diagnosis, pieces: &Pieces) -> Vec<String> {
    if diagnosis.is_without_kubernetes() {
        let mut gaps = diagnosis.outcomes.iter().flat_map(|it| &it.blind);
        let lacks_maps = gaps.any(|it| {
            matches!(
                it.fact,
                Fact::Ceph { command: CephCommand::HealthDetail | CephCommand::OsdTree | CephCommand::OsdDump, .. }
            )
        });
        return Vec::from_iter(lacks_maps.then(|| "ceph report".to_owned()));
    }
    let mut lists: BTreeMap<String, BTreeMap<Kind, Request<'_>>> = BTreeMap::new();
    let mut others: BTreeMap<String, Request<'_>> = BTreeMap::new();
    for outcome in &diagnosis.outcomes {
        let code = outcome.check.code;
        for unknown in outcome.blind.iter().filter(|it| matches!(it.why, Why::NotCaptured | Why::Part)) {
            // The human-readable output is available; the machine-readable form would add little.
            if matches!((&unknown.fact, &unknown.why), (Fact::Ceph { .. }, Why::Part)) {
                continue;
            }
            if let Some((place, kind)) = list(&unknown.fact, diagnosis.cluster.as_ref()) {
                lists.entry(place).or_default().entry(kind).or_default().checks.insert(code);
            } else if let Some((command, pod)) = command(&unknown.fact, diagnosis.cluster.as_ref()) {
                let asked = others.entry(command).or_default();
                let is_bad = |pod: &str| pieces.unwell.iter().any(|row| row.split(' ').next() == Some(pod));
                asked.suspicions = usize::from(pod.is_some_and(is_bad));
                asked.checks.insert(code);
            }
        }
    }
    let has_log = pieces.said.iter().any(|said| said.from.starts_with("log of ") && said.from.ends_with(OPERATOR));
    if let Some(cluster) = diagnosis.cluster.as_ref().filter(|it| !has_log && !it.without_rook) {
        others.extend(operator_log(cluster, &diagnosis.outcomes));
    }
    let lists = lists.into_iter().map(|(place, kinds)| {
        let mut kinds: Vec<(Kind, Request<'_>)> = kinds.into_iter().collect();
        kinds.sort_by_key(|(_, asked)| std::cmp::Reverse(asked.weight()));
        kinds.truncate(KINDS);
        let checks: BTreeSet<&str> = kinds.iter().flat_map(|(_, asked)| asked.checks.iter().copied()).collect();
        let names: Vec<&str> = kinds.iter().map(|(kind, _)| kind.plural).collect();
        (format!("kubectl get {}{place} -o yaml", names.join(",")), checks.len())
    });
    let others = others.into_iter().map(|(command, asked)| (command, asked.weight()));
    let mut commands: Vec<(String, usize)> = lists.chain(others).collect();
    commands.sort_by_key(|(_, weight)| std::cmp::Reverse(*weight));
    let mut all = decisive(diagnosis, pieces);
    all.extend(commands.into_iter().map(|(command, _)| command));
    let mut seen = BTreeSet::new();
    all.into_iter().filter(|command| seen.insert(command.clone())).take(COMMANDS).collect()
}

/// The first things that a maintainer would ask for: the failing object, the list of pods, and Ceph's health.
fn decisive(diagnosis: &Diagnosis, pieces: &Pieces) -> Vec<String> {
    let mut commands = Vec::new();
    if let Some(object) = pieces.not_ready.iter().find(|it| it.kind.group.is_empty()) {
        let (ns, name) = (quoted(&object.ns), quoted(&object.name));
        let sources = || pieces.said.iter().map(|said| Source::parse(&said.from));
        let has = |is_log: bool| sources().any(|it| it.object() == Some(&object.name) && it.is_log() == is_log);
        let has_run = ["Crash", "Error"].iter().any(|word| object.status.contains(word));
        commands.extend((has_run && !has(true)).then(|| format!("kubectl -n {ns} logs {name} --all-containers")));
        commands.extend(
            (!has(false)).then(|| format!("kubectl -n {ns} describe {} {name}", object.kind.kind.to_lowercase())),
        );
    }
    let Some(cluster) = diagnosis.cluster.as_ref().filter(|it| !it.without_rook) else { return commands };
    let lacks = |is_it: fn(&Fact) -> bool| {
        diagnosis.outcomes.iter().flat_map(|it| &it.blind).any(|it| it.why == Why::NotCaptured && is_it(&it.fact))
    };
    if pieces.unwell.is_empty()
        && lacks(|fact| matches!(fact, Fact::Rows { label, .. } if label.contains("rook-ceph-mon")))
    {
        commands.push(format!("kubectl -n {} get pods -o wide", quoted(&cluster.ns)));
    }
    if lacks(|fact| matches!(fact, Fact::Ceph { command: CephCommand::HealthDetail, .. })) {
        commands.push(format!("kubectl -n {} exec deploy/rook-ceph-tools -- ceph health detail", quoted(&cluster.ns)));
    }
    commands
}

/// The scope and kind of a list request. One command fetches all lists in a namespace.
fn list(fact: &Fact, cluster: Option<&Cluster>) -> Option<(String, Kind)> {
    let of = |ns: &str| if ns.is_empty() { String::new() } else { format!(" -n {ns}") };
    // One kind that is not installed would spoil the whole command.
    let has_rook = cluster.is_none_or(|it| !it.without_rook);
    let is_there = |kind: &Kind| !kind.is_custom() || (has_rook && kind.group == kinds::CEPH_CLUSTER.group);
    let (Fact::Rows { kind, .. } | Fact::List { kind, .. } | Fact::Object { kind, .. }) = fact else { return None };
    is_there(kind).then_some(())?;
    if let Some(cluster) = cluster.filter(|_| [kinds::CEPH_CLUSTER, kinds::DEPLOYMENT].contains(kind)) {
        return Some((of(&cluster.ns), *kind));
    }
    Some(match fact {
        Fact::Rows { kind, .. } | Fact::List { kind, .. } if !kind.namespaced => (String::new(), *kind),
        Fact::Rows { kind, ns, .. } if !ns.is_empty() => (of(ns), *kind),
        Fact::List { kind, ns: Some(ns), .. } => (of(ns), *kind),
        Fact::Rows { kind, .. } | Fact::List { kind, .. } => (" -A".to_owned(), *kind),
        // Never request a Secret.
        Fact::Object { kind, ns, .. } if kind.namespaced && *kind != kinds::POD => (of(ns), *kind),
        _ => return None,
    })
}

/// The command of a single answer, and the pod that it is about.
fn command<'f>(fact: &'f Fact, cluster: Option<&Cluster>) -> Option<(String, Option<&'f str>)> {
    Some(match fact {
        Fact::Object { kind, ns, name } if *kind == kinds::POD => {
            (format!("kubectl -n {ns} describe pod {name}"), Some(name.as_str()))
        }
        Fact::Log { ns, pod, container, previous } | Fact::FileErrors { ns, pod, container, previous } => {
            let previous = if *previous { " --previous" } else { "" };
            (format!("kubectl -n {ns} logs {pod} -c {container}{previous}"), Some(pod.as_str()))
        }
        Fact::Ceph { command, .. } if cluster.is_some_and(|it| it.without_rook) => (format!("ceph {command}"), None),
        Fact::Ceph { ns, command } => (format!("kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph {command}"), None),
        _ => return None,
    })
}

/// The operator logs what it is waiting for; checks read that log if they know its pod.
fn operator_log<'d>(cluster: &Cluster, outcomes: &'d [Outcome]) -> Option<(String, Request<'d>)> {
    let is_known = outcomes.iter().flat_map(|outcome| &outcome.blind).any(|it| matches!(it.fact, Fact::Log { .. }));
    let gaps = outcomes.iter().filter(|outcome| outcome.status == Status::Unknown && outcome.check.area == Area::Opr);
    let readers =
        gaps.filter(|outcome| outcome.check.needs.contains(&Row::Logs) && !outcome.touched.contains(&Row::Logs));
    let checks: BTreeSet<&str> = readers.map(|outcome| outcome.check.code).collect();
    let command = format!("kubectl -n {} logs deploy/rook-ceph-operator", cluster.operator_ns);
    (!is_known && !checks.is_empty()).then_some((command, Request { checks, suspicions: 1 }))
}
