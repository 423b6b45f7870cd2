//! Memory limits, placement and priority classes in manifests, by the table of components that a diagnosis uses.

use std::collections::BTreeSet;
use std::time::Duration;

use super::fields::is_open;
use super::files::Files;
use super::{Answer, Reason};
use crate::checks::node::{daemon_unschedulable, memory_limit_too_small};
use crate::cure::workloads::written::{self, Fault};
use crate::diagnosis::ask;
use crate::facts::{Cluster, Facts, Source};
use crate::lang::listed;
use crate::say;

pub(super) async fn check(
    files: &Files,
    live: Option<(&dyn Source, &Cluster)>,
    timeout: Duration,
    answer: &mut Answer,
) {
    let mut classes = BTreeSet::new();
    for (kind, manifest) in files.manifests.iter().filter_map(|it| Some((it.known()?, it))) {
        let all = written::of(&manifest.object);
        let mut faults = Vec::from_iter(all.iter().flat_map(|it| it.faults()));
        if let Some((source, cluster)) = live.filter(|_| !all.is_empty()) {
            let on_nodes = |facts: &Facts<'_>| {
                let now = facts.whole(kind, manifest.namespace(), manifest.name());
                written::new_on_nodes(facts, now, &manifest.object)
            };
            match ask(source, cluster, timeout, on_nodes).await {
                Ok(Some(found)) => faults.extend(found),
                _ => answer.blind.push(say!(
                    "the nodes or the live object could not be read, so the placement of {} is not checked",
                    manifest.name()
                )),
            }
        }
        // Several components share the settings for all.
        faults.sort_by(|one, other| one.pointer.cmp(&other.pointer));
        faults.dedup_by(|one, other| one.pointer == other.pointer);
        for Fault { pointer, is_killed, severity, summary } in faults {
            if manifest.object.pointer(&pointer).is_some_and(|it| is_open(&it.to_string())) {
                answer.notes.push(say!("{}: not checked, as it has a variable", manifest.spot(&pointer)));
                continue;
            }
            let check = if is_killed { &memory_limit_too_small::CHECK } else { &daemon_unschedulable::CHECK };
            answer.reasons.push(Reason { severity, ..Reason::at(manifest, &pointer, summary).of_check(check) });
        }
        classes.extend(all.iter().filter_map(|it| it.own_priority_class()));
    }
    classes.retain(|name| files.of_kind("PriorityClass").all(|it| it.name() != *name));
    if !classes.is_empty() {
        answer
            .notes
            .push(say!("not checked: whether PriorityClass {} exists. Without it no pod is created", listed(classes)));
    }
}
