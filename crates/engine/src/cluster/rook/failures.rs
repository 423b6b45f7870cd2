//! Operator messages about Rook's custom resources, from Events and its log.
//!
//! Neither is enough. Events last an hour, and since Rook 1.19.2 they are written through `events.k8s.io`: one over 1,024
//! characters is rejected, and a repeated one is refreshed at most every 30 minutes, with its original message. The log
//! covers one pod and is often short.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::operator::{OPERATOR, operator_log};
use crate::check::Evidence;
use crate::check::ObjectRef;
use crate::facts::kinds;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::objects::kube::Event;
use crate::objects::kube::condition;
use crate::objects::rook::CephCluster;
use crate::objects::rook::{ObjectZone, ObjectZoneGroup};
use crate::time;
use crate::time::older;

/// A write conflict; Rook rereads and continues.
pub(crate) const CONFLICT: &str = "the object has been modified";
const FAILED: &str = "failed to reconcile ";
/// If an object store needs something that does not exist, Rook only logs this warning, and retries forever.
const REQUEUED: &str = "reconcile failed, ceph may still be initializing";

/// The operator's latest message about a resource.
#[derive(Clone, Debug)]
pub(crate) struct Said<'s> {
    pub kind: &'s str,
    pub ns: &'s str,
    pub name: &'s str,
    pub words: &'s str,
    /// The oldest of a row of the same.
    pub since: Option<Timestamp>,
    pub last: Option<Timestamp>,
    pub evidence: Evidence,
}

impl<'s> Said<'s> {
    fn of(event: &'s Event) -> Self {
        let about = &event.involved_object;
        Self {
            kind: &about.kind,
            ns: &about.namespace,
            name: &about.name,
            words: &event.message,
            since: event.first_seen(),
            last: event.last_seen(),
            evidence: Evidence::event(event),
        }
    }

    /// How long its retries may fail without a fault. The mgr gives a new pool its PGs in steps, and until then Ceph refuses their minimum.
    pub fn first_retries(&self) -> jiff::SignedDuration {
        if self.words.contains("specified pg_num_min") { time::POD_START } else { time::FIRST_RETRIES }
    }
}

/// Every event and log line that contains this text and names a resource in the cluster's namespace.
pub(crate) fn said<'s>(facts: &Facts<'s>, events: &'s [Event], words: &str) -> Result<Vec<Said<'s>>, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let told = events.iter().filter(|event| event.message.contains(words) && event.kind != "Normal").map(Said::of);
    // Without the log, only events are used, as when the operator has a new pod.
    let log = operator_log(facts).settled()?.ok().flatten();
    let lines = log.into_iter().flat_map(|(pod, log)| log.lines.iter().map(move |line| (pod, line)));
    let written = lines.filter(|(_, line)| line.text.contains(words)).filter_map(|(pod, line)| {
        let (kind, of, name) = about(&line.text).filter(|(kind, of, _)| !kind.starts_with("Ceph") || *of == ns)?;
        let evidence = Evidence::log(&pod.ns, &pod.name, OPERATOR, line);
        Some(Said { kind, ns: of, name, words: &line.text, since: line.at, last: line.at, evidence })
    });
    Ok(told.chain(written).collect())
}

/// The resource that a line names first, with its namespace: `failed to reconcile CephObjectStore "rook-ceph/store". …`
fn about(line: &str) -> Option<(&str, &str, &str)> {
    let mut quotes = line.match_indices('"').map(|(at, _)| at);
    std::iter::from_fn(|| quotes.next().zip(quotes.next())).find_map(|(from, to)| {
        let (ns, name) = line[from + 1..to].split_once('/')?;
        let kind = if line.contains(REQUEUED) {
            kinds::OBJECT_STORE.kind
        } else {
            line[..from].trim_end().rsplit(' ').next()?
        };
        let is_kind =
            kind.starts_with(|c: char| c.is_ascii_uppercase()) && kind.bytes().all(|c| c.is_ascii_alphabetic());
        let is_name = |text: &str| !text.is_empty() && !text.contains([' ', '/', ':']);
        (is_kind && is_name(ns) && is_name(name)).then_some((kind, ns, name))
    })
}

/// Resources currently failing to reconcile: the last message for each, and when its run of failures began.
pub(crate) fn still_failing<'s>(facts: &Facts<'s>, events: &'s [Event]) -> Result<Vec<Said<'s>>, Gap> {
    let mut failures = [said(facts, events, FAILED)?, said(facts, events, REQUEUED)?].concat();
    let by_reason = events.iter().filter(|event| event.reason == "ReconcileFailed" && !event.message.contains(FAILED));
    failures.extend(by_reason.map(Said::of));
    failures.retain(|it| !it.words.contains(CONFLICT) && !older(facts, it.last, time::EVENT_TTL));
    if !failures.is_empty() {
        let ns = facts.cluster()?.ns.as_str();
        let good: &[Event] = facts.list(Some(ns), Select::field("reason=ReconcileSucceeded"))?;
        failures.retain(|failure| {
            !good.iter().any(|it| it.is_about(failure.kind, "", failure.name) && it.last_seen() >= failure.last)
        });
    }
    // No event reports a later success, so only repeated retries count.
    let goes_on = |it: &Said<'_>| it.since < it.last && !older(facts, it.last, time::RECONCILE_REPEAT);
    let failures = newest(failures).into_iter().filter(|it| it.kind.starts_with("Ceph") || goes_on(it));
    Ok(failures.collect())
}

/// One per resource: the latest message, with the earliest start.
pub(crate) fn newest(all: Vec<Said<'_>>) -> Vec<Said<'_>> {
    let mut newest: BTreeMap<(&str, &str), Said<'_>> = BTreeMap::new();
    for one in all {
        let since = one.since;
        let known = newest.entry((one.kind, one.name)).or_insert_with(|| one.clone());
        let first = [known.since, since].into_iter().flatten().min();
        if known.last < one.last {
            *known = one;
        }
        known.since = first;
    }
    newest.into_values().collect()
}

/// Go wraps errors from the outside in: the reason is the last part that says something, with what follows it.
pub(crate) fn innermost(error: &str) -> &str {
    let error = error.trim_end_matches("<nil>").trim_end_matches(['.', ' ', ':']);
    let mut from = error.len();
    loop {
        let start = error[..from].rfind(": ").map_or(0, |at| at + 2);
        if start == 0 || !says_nothing(&error[start..from]) {
            return &error[start..];
        }
        from = start - 2;
    }
}

/// A command's exit status, without its output.
fn says_nothing(part: &str) -> bool {
    const ENDS: &[&str] = &["exit status ", "exit code ", "command terminated with exit code ", "signal: "];
    ["", "signal", "interrupt", "killed", "terminated"].contains(&part)
        || ENDS.iter().any(|end| part.starts_with(end))
        || part.chars().all(|c| c.is_ascii_digit())
}

/// The zone and its parents that the operator fails to create. They are created from the realm down.
pub(crate) fn failing_from(facts: &Facts<'_>, ns: &str, zone: &str) -> Result<Vec<ObjectRef>, Gap> {
    let mut chain = vec![ObjectRef::new(kinds::OBJECT_ZONE, ns, zone)];
    if let Ok(Some(zone)) = facts.object::<ObjectZone>(ns, zone).settled()? {
        let group = &zone.spec.zone_group;
        chain.push(ObjectRef::new(kinds::OBJECT_ZONE_GROUP, ns, group));
        if let Ok(Some(group)) = facts.object::<ObjectZoneGroup>(ns, group).settled()? {
            let realm = ObjectRef::new(kinds::OBJECT_ZONE_GROUP, ns, &group.spec.realm);
            chain.push(ObjectRef { kind: "CephObjectRealm".into(), ..realm });
        }
    }
    let events = facts.cluster_events().settled()?.unwrap_or_default();
    let failing = still_failing(facts, events)?;
    let fails = |object: &ObjectRef, it: &Said<'_>| it.kind == object.kind && it.name == object.name;
    chain.retain(|object| failing.iter().any(|it| fails(object, it)));
    Ok(chain)
}

/// The operator's own error for why it currently cannot reconcile the CephCluster.
pub(crate) fn error_of_cluster(facts: &Facts<'_>) -> Result<Option<Evidence>, Gap> {
    let cluster = facts.ceph_cluster()?;
    let is_it = |it: &Said<'_>| it.kind == "CephCluster" && it.name == cluster.metadata.name;
    let said = still_failing(facts, facts.cluster_events()?)?.into_iter().find(is_it);
    Ok(said.map(|it| it.evidence).or_else(|| Some(failed_reconcile(cluster)?.1)))
}

/// A failed reconcile leaves Progressing=False; a failed `ceph status` leaves Ready=False, which is not this.
pub(crate) fn failed_reconcile(cluster: &CephCluster) -> Option<(&str, Evidence)> {
    let failed = condition(&cluster.status.conditions, "Progressing").filter(|it| it.status == "False")?;
    let error = Some(failed.message.as_str()).filter(|it| !it.is_empty() && !it.contains(CONFLICT))?;
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    Some((error, Evidence::field(&object, "status.conditions[Progressing]", error).at(failed.last_transition_time)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_is_the_last_part_that_says_something() {
        for (error, reason) in [
            (
                "failed to create pool \"a\": failed to create crush rule a: exit status 22",
                "failed to create crush rule a: exit status 22",
            ),
            ("failed the check: gave up waiting after 20 retries. <nil>", "gave up waiting after 20 retries"),
            ("failed to start: no such host.", "no such host"),
            ("failed: failed to create pool a. signal: interrupt", "failed to create pool a. signal: interrupt"),
            (
                "failed: failed to initialize pool a. : signal: interrupt",
                "failed to initialize pool a. : signal: interrupt",
            ),
            ("exit status 2", "exit status 2"),
            ("", ""),
        ] {
            assert_eq!(innermost(error), reason, "{error}");
        }
    }

    #[test]
    fn a_line_names_its_resource() {
        let line = r#"E | ceph-object-controller: failed to reconcile CephObjectStore "storage/objects". failed to create CephBlockPool "storage/x""#;
        assert_eq!(about(line), Some(("CephObjectStore", "storage", "objects")));
        let line =
            r#"E | ceph-bucket-notification: failed to list notifications in ObjectbucketClaim "apps/media": failed"#;
        assert_eq!(about(line), Some(("ObjectbucketClaim", "apps", "media")));
        assert_eq!(about(r#"E | op-mon: failed to run "ceph/x" in "/tmp/y""#), None);
    }
}
