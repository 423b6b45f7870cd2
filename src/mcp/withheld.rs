//! What a call withholds. A log may repeat a value that the call does not read otherwise, so the configuration is read first.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::join_all;
use rookdoctor_facts::withhold::{Scrubber, Withheld};

use crate::diagnosis::{Scope, ask_each};
use crate::facts::redacted::Redacted;
use crate::facts::{Answer, CephCommand, Fact, Reading, Select, Source, Why, kinds};

/// Without a quorum, Ceph does not answer.
const AT_MOST: Duration = Duration::from_secs(10);

/// Knows the values of Ceph's options, and those in Rook's namespaces, in `kube-system` and in the namespace of the scope.
pub(crate) async fn scrubber(source: &dyn Source, scope: &Scope) -> Scrubber {
    let timeout = AT_MOST.min(scope.timeout);
    let everywhere = Scope { namespace: None, cluster_name: None, timeout, ..scope.clone() };
    let clusters = ask_each(source, &everywhere, |_| Ok(())).await;
    let clusters = Vec::from_iter(clusters.into_iter().filter_map(|(cluster, _)| cluster));
    let of_clusters = clusters.iter().flat_map(|it| [&it.ns, &it.operator_ns]);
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
    // There may be thousands of OSDs, whose values come from the CephCluster.
    let list = |kind, ns| Fact::List { kind, ns, select: Select::label("app!=rook-ceph-osd") };
    let facts = Vec::from_iter(
        (namespaces.iter().flat_map(|ns| namespaced.map(|kind| list(kind, Some((*ns).to_owned())))))
            .chain([kinds::NODE, kinds::NAMESPACE, kinds::STORAGE_CLASS].map(|kind| list(kind, None)))
            .chain(clusters.iter().map(|it| Fact::Ceph { ns: it.ns.clone(), command: CephCommand::ConfigDump })),
    );
    let readings = join_all(facts.iter().map(|fact| tokio::time::timeout(timeout, source.fetch(fact)))).await;
    let mut withheld = Withheld::default();
    for (fact, reading) in facts.iter().zip(readings) {
        if let Ok(Ok(mut reading)) = reading {
            withheld.answer(fact, &mut reading.answer);
        }
    }
    withheld.scrubber()
}

/// A fact as a capture would hold it.
pub(crate) async fn fetch(source: &dyn Source, scrubber: &Scrubber, fact: &Fact) -> Result<Reading, Why> {
    let mut reading = Redacted(source).fetch(fact).await?;
    match &mut reading.answer {
        Answer::Objects(objects) => objects.iter_mut().for_each(|it| scrubber.object(it)),
        Answer::Text(text) => {
            if let Some(scrubbed) = scrubber.file(matches!(fact, Fact::Log { .. } | Fact::FileErrors { .. }), text) {
                *text = scrubbed;
            }
        }
        Answer::Kinds(_) | Answer::Rows(_) => {}
    }
    Ok(reading)
}
