//! Memory limits, placement and priority classes in manifests, by the table of components that a diagnosis uses.

use std::time::Duration;

use super::fields::is_open;
use super::files::{Files, Manifest};
use super::{Answer, Reason};
use crate::checks::node::{daemon_unschedulable, memory_limit_too_small};
use crate::cure::workloads::written::{self, Fault};
use crate::diagnosis::ask;
use crate::facts::{Cluster, Facts, Source, optional};
use crate::say;

pub(super) async fn check(
    files: &Files,
    live: Option<(&dyn Source, &Cluster)>,
    timeout: Duration,
    answer: &mut Answer,
) {
    for (kind, manifest) in files.manifests.iter().filter_map(|it| Some((it.known()?, it))) {
        let all = written::of(&manifest.object);
        let mut faults = Vec::from_iter(all.iter().flat_map(|it| it.faults()));
        if let Some((source, cluster)) = live.filter(|_| !all.is_empty()) {
            let on_nodes = |facts: &Facts<'_>| {
                let now = optional(facts.whole(kind, manifest.namespace(), manifest.name()))?.flatten();
                written::new_on_nodes(facts, now, &manifest.object)
            };
            match ask(source, cluster, timeout, on_nodes).await {
                Ok(Some(found)) => faults.extend(found),
                _ if all.iter().any(|it| it.depends_on_nodes()) => {
                    answer.blind.push(say!(
                        "the nodes could not be read, so the placement of {} is not checked",
                        manifest.name()
                    ));
                }
                _ => {}
            }
        }
        // Several components share the settings for all.
        faults.sort_by(|one, other| one.pointer.cmp(&other.pointer));
        faults.dedup_by(|one, other| one.pointer == other.pointer);
        answer.reasons.extend(faults.into_iter().filter_map(|it| reason(manifest, it)));
    }
}

/// `None` for a value that is not filled in.
fn reason(manifest: &Manifest, Fault { pointer, is_killed, severity, summary }: Fault) -> Option<Reason> {
    let is_known = manifest.object.pointer(&pointer).is_none_or(|it| !is_open(&it.to_string()));
    let check = if is_killed { &memory_limit_too_small::CHECK } else { &daemon_unschedulable::CHECK };
    is_known.then(|| Reason { severity, ..Reason::at(manifest, &pointer, summary).of_check(check) })
}
