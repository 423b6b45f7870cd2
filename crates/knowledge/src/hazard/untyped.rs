//! The hazards of a command line that is no typed operation: those of its parts, and of its verbs.

use super::Hazard::{self, *};
use super::{of_ceph, of_field};
use crate::operation::{CephChange, Edit, json};

/// Each begins at a word.
const VERBS: &[(Hazard, &[&str])] = &[
    (Unfence, &["blocklist rm ", "blocklist clear ", "lock rm ", "lock remove ", "delete networkfence"]),
    (LowerRedundancy, &["osd out ", "mon remove ", "mon rm ", "crush remove ", "crush rm ", "restore-quorum "]),
    (LowerRedundancy, &["delete pdb ", "delete poddisruptionbudget", "--disable-eviction ", "mirror image disable "]),
    (LoosenSecurity, &["auth caps ", "caps add ", "user enable ", "delete networkpolic", "add-scc-to-"]),
    (LoosenSecurity, &["patch role", "patch clusterrole", "create rolebinding ", "create clusterrolebinding "]),
    (LoosenSecurity, &["patch securitycontextconstraints ", "patch scc ", "setenforce 0 "]),
    (LoosenSecurity, &["health mute AUTH_", "patch networkpolic", "delete validatingwebhook"]),
    (StopIo, &["fs fail ", "osd pause "]),
    (Irreversible, &["require-osd-release ", "crash archive-all "]),
];

pub(super) fn hazard(line: &str) -> Option<Hazard> {
    let spaced = format!(" {line} ");
    let has = |verb: &&str| spaced.match_indices(verb).any(|(at, _)| spaced[..at].ends_with(' '));
    let of_verbs = VERBS.iter().filter(|(_, verbs)| verbs.iter().any(has)).map(|(hazard, _)| *hazard);
    let words = shlex::split(&line.replace("; ", " ; ")).unwrap_or_default();
    let calls = words.split(|word| ["&&", "||", "|", ";", ">"].contains(&word.as_str()));
    of_verbs.chain(calls.filter_map(|call| of_ceph_call(call).or_else(|| of_patch(call)))).min()
}

fn of_ceph_call(words: &[String]) -> Option<Hazard> {
    let arguments = &words[words.iter().rposition(|word| word == "ceph")? + 1..];
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).filter(|word| !word.starts_with("--")).collect();
    match arguments[..] {
        ["osd", .., "reweight", _, weight] => (weight.parse() == Ok(0.0)).then_some(LowerRedundancy),
        _ => of_ceph(&CephChange::parse(&arguments)?, None),
    }
}

fn of_patch(words: &[String]) -> Option<Hazard> {
    let patch = json(words.iter().skip_while(|word| *word != "-p").nth(1)?)?;
    let edit = if patch.is_array() { Edit::JsonPatch(patch) } else { Edit::Merge(patch) };
    edit.fields().into_iter().filter_map(|(path, new)| of_field(&path, None, new)).min()
}
