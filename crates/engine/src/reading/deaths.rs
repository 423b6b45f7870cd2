//! Locates a program's crash by the names of its own functions.

use serde_json::Value;

use super::candidate::{Candidate, Cause, Hop};
use super::observations::Observation;
use crate::check::{Evidence, Proof, Remedy, Source, Text};
use crate::cluster::rook::operator::{OPERATOR, upgrade};
use crate::cure::commands::ceph_call;
use crate::facts::{Facts, Gap};
use crate::knowledge::{Change, Subject};
use crate::say;
use crate::shell::Effect;

/// The names of their containers.
const CEPH_DAEMONS: [&str; 5] = ["mon", "mgr", "osd", "mds", "rgw"];

/// The cause shown by a program's stack trace.
pub(super) fn candidate(facts: &Facts<'_>, observations: &[Observation]) -> Result<Option<Candidate>, Gap> {
    let Some(Death { evidence, functions }) = first(observations) else { return Ok(None) };
    let (Some(function), Source::Log { container, .. }) = (functions.first(), evidence.source()) else {
        return Ok(None);
    };
    let field = if container == OPERATOR { field_read(&functions, &facts.ceph_cluster()?.spec.all) } else { None };
    let (cause, remedy) = died(facts, container, function, field);
    let cause = Cause::Rule { id: "stack-trace", cause, remedy: Box::new(remedy) };
    Ok(Some(Candidate::new(cause, evidence, Proof::Inferred, Hop::Own)))
}

/// A program that aborts in its own code has a bug there, which a field may trigger, or was given corrupt data.
fn died(facts: &Facts<'_>, container: &str, function: &str, path: Option<Vec<String>>) -> (Text, Remedy) {
    match path.map(|path| (path.join("."), Change { subject: Subject::CephCluster, path, value: None })) {
        Some((field, change)) => (
            say!("it crashes in {}, where it reads {} of the CephCluster: a bug in this version", function, field),
            Remedy::guided(say!(
                "Remove {} from the CephCluster for now; set it again on a newer version that does not have this bug",
                field
            ))
            .changing(facts, vec![change]),
        ),
        // An upgrade of Ceph restarts every daemon, and cannot be undone.
        None if CEPH_DAEMONS.contains(&container) => {
            let remedy = Remedy::advice(say!(
                "Check the disk and the memory of its node, and search Ceph's tracker for the function name before you recreate anything. Keep the Ceph version, unless the tracker names a fix for this crash"
            ));
            let crashes = facts.cluster().ok().map(|cluster| ceph_call(Effect::Reads, cluster, "crash ls"));
            let remedy = remedy.steps(crashes.map(|it| it.note("whether other daemons have crashed too")));
            (say!("it crashes in {}, on damaged data or a bug", function), remedy)
        }
        None => {
            let remedy = Remedy::advice(say!(
                "Update to the latest patch version, which may fix the bug. If it still crashes, its data is corrupted: search the project's issues for the function name before you recreate anything"
            ));
            let cluster = facts.cluster().ok().filter(|_| container == OPERATOR);
            let remedy =
                remedy.steps(cluster.map(|it| upgrade(&it.operator_ns, "<release>").when("with that version")));
            (say!("it crashes in {}: usually a bug in this version", function), remedy)
        }
    }
}

/// The function in which a program ended itself, and those that called it, the innermost first.
struct Death {
    evidence: Evidence,
    functions: Vec<String>,
}

/// Markers that start a crash message.
const BEGINS: &[&str] = &["Caught signal (", "FAILED ceph_assert", "panic: ", "Observed a panic"];

/// The first crash logged with the program's functions.
fn first(observations: &[Observation]) -> Option<Death> {
    let at = observations
        .iter()
        .position(|it| it.is_of_log() && BEGINS.iter().any(|begin| it.evidence.excerpt.contains(begin)))?;
    let log = observations[at].evidence.source();
    let after = observations[at..].iter().take_while(|observation| observation.evidence.source() == log);
    let frames: Vec<(&Observation, String)> =
        after.filter_map(|it| Some((it, function(&it.evidence.excerpt)?))).collect();
    let (innermost, _) = frames.first()?;
    let evidence = innermost.evidence.clone();
    Some(Death { evidence, functions: frames.into_iter().map(|(_, name)| name).collect() })
}

/// The function of the program itself that a line of a trace names: ` 4: (HybridAllocator::_add_to_tree(…)+0x53c) […]` of
/// Ceph, `github.com/rook/rook/pkg/apis/ceph.rook.io/v1.GetMgrAnnotations(0x…)` of Go.
fn function(line: &str) -> Option<String> {
    let line = line.trim();
    if let Some((number, call)) = line.split_once(": (") {
        let is_frame = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
        let name = call.split('(').next()?;
        let is_own = name.contains("::") && !name.starts_with("std::") && !name.starts_with("ceph::__ceph_");
        return (is_frame && is_own).then(|| name.to_owned());
    }
    let (path, name) = line.rsplit_once('(').map_or(line, |(call, _)| call).rsplit_once('/')?;
    let is_call = line.ends_with(')') && !path.contains(' ') && name.contains('.');
    let is_own = path.starts_with("github.com/") && !path.contains("/vendor/");
    (is_call && is_own).then(|| name.split_once('.').map_or(name, |(_, function)| function).to_owned())
}

/// The field of a specification, two levels deep, whose names a function has in its own: `GetMgrAnnotations` reads
/// `annotations.mgr`. Only one that is set can have led there.
fn field_read(functions: &[String], spec: &Value) -> Option<Vec<String>> {
    let names: Vec<String> = functions.iter().map(|function| function.to_lowercase()).collect();
    let is_set = |value: &Value| !value.is_null() && value.as_object().is_none_or(|fields| !fields.is_empty());
    let fields = spec.as_object()?.iter().filter_map(|(key, value)| Some((key, value.as_object()?)));
    let mut fields = fields.flat_map(|(key, inner)| {
        inner.iter().filter(|(_, value)| is_set(value)).map(move |(below, _)| (key.as_str(), below.as_str()))
    });
    let (key, below) = fields.find(|(key, below)| {
        let is_named = |name: &String| name.contains(&key.to_lowercase()) && name.contains(&below.to_lowercase());
        key.len() > 3 && below.len() > 2 && names.iter().any(is_named)
    })?;
    Some(["spec", key, below].map(str::to_owned).to_vec())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_frame_names_its_function() {
        for (line, name) in [
            (
                " 5: (HybridAllocator::_add_to_tree(unsigned long, unsigned long)+0x53c) [0x55dc073f6e6c]",
                "HybridAllocator::_add_to_tree",
            ),
            ("github.com/rook/rook/pkg/apis/ceph.rook.io/v1.GetMgrAnnotations(0xc000e2c3c0, 0x1)", "GetMgrAnnotations"),
            (
                "github.com/rook/rook/pkg/operator/ceph/cluster.(*cluster).doOrchestration(...)",
                "(*cluster).doOrchestration",
            ),
            (" 3: (abort()+0x127) [0x7f0c4fd7fb25]", ""),
            (" 4: (ceph::__ceph_assert_fail(char const*, char const*, int, char const*)+0x1a3) [0x5]", ""),
            ("2019-11-20 07:44:01 I | operator: starting (again)", ""),
            ("panic({0x1, 0x2})", ""),
        ] {
            assert_eq!(function(line).unwrap_or_default(), name, "{line}");
        }
    }

    #[test]
    fn a_function_reads_the_field_that_it_is_named_after() {
        let functions = ["Annotations.Merge".to_owned(), "GetMgrAnnotations".to_owned()];
        let read = |spec: Value| field_read(&functions, &spec);
        assert_eq!(
            read(json!({"annotations": {"mgr": {"a": "b"}}})).map(|path| path.join(".")).as_deref(),
            Some("spec.annotations.mgr")
        );
        assert_eq!(read(json!({"annotations": {"mgr": {}}, "mgr": {"count": 2}})), None);
    }
}
