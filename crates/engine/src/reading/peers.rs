//! Evidence that needs no rule: the last error of the deepest failed pod on a path, and how that pod, or a volume, differs from healthy peers.

mod properties;
mod volumes;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use self::properties::{Properties, differences};
use super::names;
use super::observations::{has_ended, is_an_application, last_run, lately};
use crate::check::{Evidence, Finding, ObjectRef};
use crate::checks::common::log_levels::{is_fault, is_routine};
use crate::components::daemons::{daemon_of, daemon_of_pod, pods_of_daemon, pods_of_type};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Log, LogLine, both, kinds};
use crate::needs::{follow, services};
use crate::objects::kube::{Node, Pod};
use crate::reads::Reads;
use crate::state::State;
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::subject::of_finding::subjects;
use crate::{knowledge, time};

/// Two tell a setting that daemons share from one that each has its own value of.
const PEERS: usize = 2;
/// Of this many last errors, the most detailed are quoted.
const LAST_ERRORS: usize = 4;
const LINES: usize = 2;

/// What cannot be read is left out.
pub(super) fn evidence(facts: &Facts<'_>, state: State, finding: &Finding, reads: &mut Reads) -> Vec<Evidence> {
    let facts = &facts.fresh();
    let error = finding.evidence.first().filter(|_| [State::Bound, State::Mounted].contains(&state));
    let of_volume = error.and_then(|it| reads.take(volumes::compare(facts, &names::meant(facts, finding, it)))?);
    of_pod(facts, state, finding, reads).into_iter().chain(of_volume).collect()
}

fn of_pod(facts: &Facts<'_>, state: State, finding: &Finding, reads: &mut Reads) -> Vec<Evidence> {
    let Some(pod) = failed_pod(facts, &subjects(state, finding), reads) else { return Vec::new() };
    let rows = healthy_peers(facts, pod, finding, reads).unwrap_or_default();
    let mut evidence = errors(facts, pod, rows.first().copied(), reads).unwrap_or_default();
    // In the same round as the peers themselves.
    for node in rows.iter().flat_map(|it| [&it.node, &pod.spec.node_name]).filter(|it| !it.is_empty()) {
        reads.take(facts.object::<Node>("", node));
    }
    let peers: Vec<&Pod> = rows.iter().filter_map(|it| reads.take(facts.pod(&it.ns, &it.name))).collect();
    let Some(peer) = peers.first() else { return evidence };
    let mut of = |pod: &Pod| {
        let node = Some(&pod.spec.node_name).filter(|it| !it.is_empty());
        Properties::of(pod, node.and_then(|it| reads.take(facts.object::<Node>("", it))?))
    };
    let found = differences(&of(pod), &peers.iter().map(|it| of(it)).collect::<Vec<_>>());
    let field = format!("compared with {}", peer.stable_name());
    if !found.is_empty() {
        evidence.insert(evidence.len().min(1), Evidence::field(&ObjectRef::pod(pod), field, found.join("; ")));
    }
    evidence
}

/// One of the subjects if it has failed, else the deepest on their path, else the Ready pod of the only daemon among them.
fn failed_pod<'s>(facts: &Facts<'s>, subjects: &[Subject], reads: &mut Reads) -> Option<&'s Pod> {
    const OPENED: usize = 3;
    // A pod needs its node's network and all mons, but has its own error even if one of these has failed too.
    let own: Vec<Subject> =
        subjects.iter().flat_map(|it| [vec![it.clone()], services(facts, it, reads)].concat()).take(64).collect();
    let path = follow(facts, subjects, services, reads);
    let unready: BTreeSet<Subject> =
        facts.pods_at_hand().into_iter().filter(|it| !it.is_well() && !it.is_replaced()).map(Subject::pod).collect();
    let pods = own
        .iter()
        .chain(path.iter().rev())
        .filter(|it| unready.contains(it) || (it.is(kinds::POD) && subjects.first() == Some(it)));
    let failed: Vec<&Pod> = pods
        .take(OPENED)
        .filter_map(|it| {
            let object = it.to_object()?;
            let pod =
                reads.take(facts.pod(&object.namespace, &object.name)).filter(|it| !is_an_application(facts, it))?;
            (reads.take(status(facts, it))?.phase == Phase::Failed).then_some(pod)
        })
        .collect();
    let daemons: Vec<&Subject> = subjects.iter().filter(|it| matches!(it, Subject::Daemon { .. })).collect();
    failed.first().copied().or_else(|| {
        let [Subject::Daemon { kind, id }] = daemons[..] else { return None };
        let row = *reads.take(pods_of_daemon(facts, kind, id))?.first()?;
        reads.take(facts.pod(&row.ns, &row.name))
    })
}

/// Ready pods of the same type of daemon or the same workload, each on another node.
fn healthy_peers<'s>(facts: &Facts<'s>, pod: &Pod, finding: &Finding, reads: &mut Reads) -> Option<Vec<&'s PodRow>> {
    let rows: Vec<&PodRow> = match daemon_of_pod(&pod.metadata.name).as_ref().and_then(Subject::of_place) {
        Some(Subject::Daemon { kind, id }) => {
            // The ID of an MDS or a gateway begins with its filesystem or store.
            let service = |id: &str| id.rsplit_once('-').map(|(service, _)| service.to_owned());
            let all = reads.take(pods_of_type(facts, &kind))?.iter();
            let all =
                all.filter(|it| daemon_of(it).is_some_and(|it| it.as_daemon(&kind).map(service) == Some(service(&id))));
            all.filter(|it| daemon_of(it).is_some_and(|daemon| !finding.at.contains(&daemon))).collect()
        }
        _ => {
            let (key, value) =
                ["app", "k8s-app", "name"].iter().find_map(|it| pod.metadata.labels.get_key_value(*it))?;
            let all = reads.take(facts.pods_where(&pod.metadata.namespace, &format!("{key}={value}")))?;
            PodRow::named(all, pod.workload()?.1).iter().collect()
        }
    };
    let mut nodes = BTreeSet::new();
    let rows = rows.into_iter().filter(|it| {
        it.is_well() && !it.has_just_restarted() && it.name != pod.metadata.name && nodes.insert(&it.node)
    });
    Some(rows.take(PEERS).collect())
}

/// The last errors in its log that the peer's log lacks. Those of a Ready pod count only by that comparison.
fn errors(facts: &Facts<'_>, pod: &Pod, peer: Option<&PodRow>, reads: &mut Reads) -> Option<Vec<Evidence>> {
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let ended = pod.statuses().find(|it| has_ended(facts, it));
    let running = || pod.statuses().filter(|it| it.state.running.is_some());
    let is_main = |name: &str| pod.spec.containers.first().is_some_and(|it| it.name == name);
    let container =
        ended.or_else(|| running().find(|it| !it.ready)).or_else(|| running().find(|it| is_main(&it.name)))?;
    let of_peer =
        peer.and_then(|it| reads.take(both(facts.pod(ns, &it.name), facts.log(ns, &it.name, &container.name))));
    let lines: Vec<&LogLine> = match ended {
        Some(ended) => reads.take(last_run(facts, ns, name, ended))?.lines.iter().collect(),
        None => {
            let log =
                reads.take(facts.log(ns, name, &container.name)).filter(|_| !container.ready || of_peer.is_some())?;
            lately(log).filter(|it| !container.ready || time::is_within(facts, it.at, time::STAGE)).collect()
        }
    };
    let field = of_peer
        .map_or_else(|| "last error".to_owned(), |(peer, _)| format!("not in the log of {}", peer.stable_name()));
    let quote = |line| Evidence { field: field.clone(), ..Evidence::log(ns, name, &container.name, line) };
    Some(last_errors(&lines, of_peer.map(|(_, log)| log)).into_iter().map(quote).collect())
}

fn last_errors<'l>(lines: &[&'l LogLine], peer: Option<&Log>) -> Vec<&'l LogLine> {
    let of_peer = peer.into_iter().flat_map(|it| &it.lines).filter(|it| is_error(&it.text));
    let mut seen: BTreeSet<String> = of_peer.map(|it| shape(&it.text)).collect();
    // What follows a failed assertion is the dump of the crash.
    let end = lines.iter().position(|it| it.text.contains("FAILED ceph_assert") || it.text.contains("ceph_abort"));
    let errors = lines[..end.map_or(lines.len(), |at| at + 1)]
        .iter()
        .rev()
        .filter(|it| !it.text.contains(": In function "))
        .filter(|it| is_error(&it.text) && !knowledge::all().is_normal(&it.text));
    let mut last: Vec<&LogLine> = errors.filter(|it| seen.insert(shape(&it.text))).take(LAST_ERRORS).copied().collect();
    // The very last is often only that the program gives up.
    last.sort_by_cached_key(|it| Reverse(shape(&it.text).len()));
    last.truncate(LINES);
    last
}

/// Stack traces and usage texts are indented, and a shell's trace begins with a plus.
fn is_error(line: &str) -> bool {
    const WORDS: [&str; 12] = [
        "error",
        "fail",
        "denied",
        "refused",
        "invalid",
        "unknown",
        "cannot",
        "unable",
        "not found",
        "no such",
        "timed out",
        "not defined",
    ];
    let lower = line.to_ascii_lowercase();
    is_fault(line)
        || (!line.starts_with([' ', '\t', '+']) && !is_routine(line) && WORDS.iter().any(|it| lower.contains(it)))
}

/// Without times, IDs and addresses.
fn shape(line: &str) -> String {
    line.split_whitespace().filter(|word| !word.contains(|c: char| c.is_ascii_digit())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(text: &str) -> Log {
        Log { lines: text.lines().map(|it| LogLine { at: None, text: it.into() }).collect() }
    }

    #[test]
    fn a_usage_text_and_an_error_that_the_peer_has_too_are_skipped() {
        let own = log("unknown flag: --fast\n  --strict  fail on errors\n10:01 osd.1 cannot pin to a NUMA node");
        let peer = log("09:00 osd.2 cannot pin to a NUMA node");
        let texts =
            |peer| Vec::from_iter(last_errors(&Vec::from_iter(&own.lines), peer).iter().map(|it| it.text.as_str()));
        assert_eq!(texts(Some(&peer)), ["unknown flag: --fast"]);
        assert_eq!(texts(None).len(), 2);
    }
}
