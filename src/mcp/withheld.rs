//! What a call withholds. A log may repeat a value that the call does not read otherwise, so the configuration is read first.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::{join, join_all};
use rookdoctor_facts::withhold::{Scrubber, Withheld};

use crate::capture::Relevance;
use crate::cluster::rook::operator::operator_log;
use crate::diagnosis::{Scope, ask_each};
use crate::facts::query::{SettingChange, SettingKind};
use crate::facts::redacted::Redacted;
use crate::facts::{Answer, CephCommand, Fact, Facts, Gap, Reading, Select, Source, Why, both, kinds, optional};

/// Without a quorum, Ceph does not answer.
const AT_MOST: Duration = Duration::from_secs(10);

/// What a call is about.
#[derive(Clone)]
pub(crate) struct Subject {
    pub scope: Scope,
    /// It returns the Events of all namespaces, which may repeat the variables of any pod.
    pub has_all_events: bool,
}

pub(crate) struct Redaction {
    pub scrubber: Scrubber,
    events: Relevance,
}

/// Knows the values of Ceph's options, and those in Rook's namespaces, in `kube-system` and in the namespace of the subject.
pub(crate) async fn redaction(source: &dyn Source, Subject { scope, has_all_events }: &Subject) -> Redaction {
    let timeout = AT_MOST.min(scope.timeout);
    let everywhere = Scope { namespace: None, cluster_name: None, timeout, ..scope.clone() };
    let (mut withheld, mut clusters) = (Withheld::default(), Vec::new());
    for (cluster, past) in ask_each(source, &everywhere, past_values).await {
        clusters.extend(cluster);
        let (history, diffs) = past.unwrap_or_default();
        for change in history.iter().filter(|it| it.kind == SettingKind::Config) {
            change.old.iter().for_each(|old| withheld.option(&change.field, old));
        }
        diffs.iter().for_each(|line| withheld.log_line(line));
    }
    let of_clusters = clusters.iter().flat_map(|it| [&it.ns, &it.operator_ns]);
    let mut events = Relevance::new();
    of_clusters.clone().for_each(|ns| events.add_system_namespace(ns));
    let namespaces =
        BTreeSet::from_iter(of_clusters.chain(&scope.namespace).map(String::as_str).chain(["kube-system"]));

    let namespaced = [
        kinds::CONFIG_MAP,
        kinds::POD,
        kinds::DEPLOYMENT,
        kinds::DAEMON_SET,
        kinds::CEPH_CLUSTER,
        kinds::OBJECT_STORE,
        kinds::FILESYSTEM,
        kinds::BLOCK_POOL,
    ];
    let shared = [
        kinds::NODE,
        kinds::NAMESPACE,
        kinds::STORAGE_CLASS,
        kinds::PERSISTENT_VOLUME,
        kinds::VALIDATING_WEBHOOKS,
        kinds::MUTATING_WEBHOOKS,
    ];
    let commands = [CephCommand::ConfigDump, CephCommand::OsdPoolLsDetail];
    // There may be thousands of OSDs, whose values come from the CephCluster.
    let list = |kind, ns| Fact::List { kind, ns, select: Select::label("app!=rook-ceph-osd") };
    let facts = Vec::from_iter(
        (namespaces.iter().flat_map(|ns| namespaced.map(|kind| list(kind, Some((*ns).to_owned())))))
            .chain(shared.into_iter().chain(has_all_events.then_some(kinds::POD)).map(|kind| list(kind, None)))
            .chain(clusters.iter().flat_map(|it| commands.map(|command| Fact::Ceph { ns: it.ns.clone(), command }))),
    );
    // They show where CSI and the network run.
    let daemon_sets = Fact::List { kind: kinds::DAEMON_SET, ns: None, select: Select::all() };
    let read = |fact| tokio::time::timeout(timeout, source.fetch(fact));
    let (readings, daemon_sets) = join(join_all(facts.iter().map(read)), read(&daemon_sets)).await;
    if let Ok(Ok(Reading { answer: Answer::Objects(objects), .. })) = daemon_sets {
        objects.iter().for_each(|it| events.add(kinds::DAEMON_SET, it));
    }
    for (fact, reading) in facts.iter().zip(readings) {
        if let Ok(Ok(mut reading)) = reading {
            withheld.answer(fact, &mut reading.answer);
        }
    }
    Redaction { scrubber: withheld.scrubber(), events }
}

/// Ceph's history, and the lines that the operator's diffs have removed.
fn past_values(facts: &Facts<'_>) -> Result<(Vec<SettingChange>, Vec<String>), Gap> {
    // Without a quorum the history would wait for its timeout.
    let history = optional(facts.ceph_status().and_then(|_| facts.setting_changes()));
    let (history, log) = both(history, optional(operator_log(facts)))?;
    let lines = log.flatten().into_iter().flat_map(|(_, log)| &log.lines).filter(|it| it.text.starts_with('-'));
    Ok((history.unwrap_or_default().to_vec(), lines.map(|it| it.text.clone()).collect()))
}

/// A fact as a capture would hold it.
pub(crate) async fn fetch(source: &dyn Source, redaction: &Redaction, fact: &Fact) -> Result<Reading, Why> {
    let Redaction { scrubber, events } = redaction;
    let mut reading = Redacted(source).fetch(fact).await?;
    match &mut reading.answer {
        Answer::Objects(objects) => {
            if matches!(fact, Fact::List { kind, .. } if *kind == kinds::EVENT) {
                objects.iter_mut().for_each(|it| events.mask(it));
            }
            objects.iter_mut().for_each(|it| scrubber.object(it));
        }
        Answer::Text(text) => {
            if let Some(scrubbed) = scrubber.file(matches!(fact, Fact::Log { .. } | Fact::FileErrors { .. }), text) {
                *text = scrubbed;
            }
        }
        Answer::Kinds(_) | Answer::Rows(_) => {}
    }
    Ok(reading)
}
