//! Captures a live cluster: reads what a diagnosis may need, diagnoses the bundle to find what is missing, and reads that
//! too until nothing is missing. The bundle thus matches the cluster.
//!
//! A namespaced list is always read in full for its namespace, never by label: anything not in the file does not exist.
//! Failures are recorded and do not stop the capture.

mod ceph;
mod collected;
mod events;
pub mod pack;
mod read;
mod scope;
pub(crate) mod single;

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream;
use jiff::Timestamp;
use serde_json::Value;
use tokio::time::Instant;

use self::collected::Collected;
pub use self::collected::{Budget, Counts};
pub(crate) use self::events::Relevance;
pub use self::read::LogBounds;
use self::read::Read;
pub(crate) use self::scope::WITHIN;
use crate::alerts::metrics::{self, Metrics};
use crate::anonymize::{Anonymized, Replaced, anonymize};
use crate::checks;
use crate::checks::csi::volume_unusable;
use crate::checks::csi::volume_unusable::ready_pods;
use crate::diagnosis::{Scope, diagnose};
use crate::facts::archive::Tree;
use crate::facts::bundle::{Bundle, LOG_LINES};
use crate::facts::live::{Live, Resource};
use crate::facts::manifest::{Manifest, entry, word};
use crate::facts::{Answer, CephCommand, Cluster, Cost, Fact, Kind, Reading, Select, Source, Why, kinds};
use crate::overview;
use crate::timeline;

/// Reads under way at once; the source has tighter limits of its own.
const AT_ONCE: usize = 24;
/// A diagnosis goes down at most so many levels, and then a list may turn out to be refused.
const ROUNDS: usize = 24;

/// The capture plan.
#[derive(Clone)]
pub struct Plan {
    pub scope: Scope,
    /// Include data for human readers too.
    pub all: bool,
    pub logs: LogBounds,
    pub budget: Budget,
    /// Names and addresses are replaced.
    pub anonymize: bool,
    /// When reading ends, whatever is left.
    pub deadline: Duration,
    /// Instead of the cluster's own.
    pub prometheus: Option<http::Uri>,
}

impl Plan {
    /// A log is read as far as a diagnosis does; with `all` ten times as far.
    pub fn new(scope: Scope, all: bool, since: Duration) -> Self {
        let few = LogBounds { lines: LOG_LINES, bytes: crate::facts::archive::LOG_BYTES, since: None };
        let many = LogBounds { lines: 10 * LOG_LINES, bytes: 4 << 20, since: Some(since) };
        let deadline = scope.timeout;
        let budget = Budget { all: 2 << 30, logs: 512 << 20 };
        Self { scope, all, logs: if all { many } else { few }, budget, anonymize: false, deadline, prometheus: None }
    }
}

/// A bundle.
pub struct Captured {
    pub tree: Tree,
    pub manifest: Manifest,
    pub counts: Counts,
    /// The replacement map, if names were replaced. For the cluster owner only.
    pub replaced: Vec<Replaced>,
}

impl Captured {
    /// Failed reads and their reasons. Anything the cluster lacks is not missing.
    pub fn missing(&self) -> impl Iterator<Item = (&str, &str)> {
        let coverage = self.manifest.coverage.iter();
        let missing = coverage.filter(|(_, said)| !["ok", "not-found"].contains(&said.as_str()));
        missing.map(|(what, said)| (what.as_str(), said.as_str()))
    }
}

/// Told of the progress: what came last, how many of how many, and the bytes that are kept.
pub type Progress<'p> = &'p (dyn Fn(&str, usize, usize, u64) + Send + Sync);

/// Records a cluster.
pub async fn capture(live: &Live, plan: &Plan, progress: Progress<'_>) -> anyhow::Result<Captured> {
    let collected = Collected::new(plan.budget);
    let deadline = Instant::now() + plan.deadline;
    let mut capture = Capture { live, plan, progress, deadline, collected, done: BTreeSet::new() };
    capture.base().await;
    capture.complete().await?;
    capture.metrics().await?;
    let manifest = capture.manifest();
    let (mut tree, mut replaced) = (capture.collected.scrubbed_tree_with(&manifest)?, Vec::new());
    if plan.anonymize {
        events::remove_unrelated(&mut tree);
        Anonymized { tree, replaced } = anonymize(&tree);
    }
    Ok(Captured { tree, counts: capture.collected.counts(), manifest, replaced })
}

struct Capture<'c> {
    live: &'c Live,
    plan: &'c Plan,
    progress: Progress<'c>,
    deadline: Instant,
    collected: Collected,
    done: BTreeSet<Read>,
}

impl Capture<'_> {
    /// Every kind that checks read: over all namespaces, or, of kinds that are full of what strangers run, in the
    /// namespaces that matter.
    async fn base(&mut self) {
        let served = self.discovery().await;
        let leases = self.live.resource(kinds::LEASE).await;
        // Read first: they are used to check clocks.
        let mut first = vec![Read::List { of: leases, ns: Some("kube-node-lease".into()) }];
        let mut within = Vec::new();
        for &kind in kinds::ALL {
            let is_served =
                served.as_ref().is_none_or(|served| served.contains(&format!("{}/{}", kind.group, kind.plural)));
            if kind.is_custom() && !is_served {
                self.collected.note(kind.resource(), "not-found");
                continue;
            }
            let of = self.live.resource(kind).await;
            if scope::WITHIN.contains(&kind) {
                within.push(of);
            } else {
                first.push(Read::List { of, ns: None });
            }
        }
        if self.plan.all {
            first.extend(self.more_kinds().await.into_iter().map(|of| Read::List { of, ns: None }));
            let (namespaced, whole): (Vec<_>, Vec<_>) =
                scope::BUILTIN.iter().map(|kind| scope::resource(*kind)).partition(|of| of.namespaced);
            within.extend(namespaced);
            first.extend(whole.into_iter().map(|of| Read::List { of, ns: None }));
        }
        self.run(first.clone()).await;
        // A read denied cluster-wide may be allowed in some namespaces.
        let refused = first.into_iter().filter_map(|read| match read {
            Read::List { of, ns: None } if of.namespaced && !self.collected.has_all(&of) => Some(of),
            _ => None,
        });
        within.extend(refused);
        let namespaces = scope::namespaces(self.collected.tree(), &self.plan.scope);
        // One kind at a time: a list is held whole until it is compressed, and pods and their owners are the largest.
        for of in within {
            self.run(namespaces.iter().map(|ns| Read::List { of: of.clone(), ns: Some(ns.clone()) }).collect()).await;
        }
    }

    /// The namespaces that matter. Who may not look for CephClusters in all has one in the namespace of the context.
    async fn namespaces(&self) -> Vec<String> {
        let mut scope = self.plan.scope.clone();
        let clusters = self.live.resource(kinds::CEPH_CLUSTER).await;
        if scope.namespace.is_none() && !self.collected.has_all(&clusters) {
            scope.namespace = Some(self.live.default_namespace().to_owned());
        }
        scope::namespaces(self.collected.tree(), &scope)
    }

    async fn fetch(&self, fact: &Fact) -> Result<Reading, Why> {
        tokio::time::timeout_at(self.deadline, self.live.fetch(fact)).await.unwrap_or(Err(Why::Deadline))
    }

    /// Served resources, if reported.
    async fn discovery(&mut self) -> Option<BTreeSet<String>> {
        match self.fetch(&Fact::Discovery).await {
            Ok(Reading { answer: Answer::Kinds(kinds), .. }) => {
                self.collected.note(entry(&Fact::Discovery), "ok");
                Some(kinds)
            }
            Ok(_) => None,
            Err(why) => {
                self.collected.note(entry(&Fact::Discovery), &word(&why));
                None
            }
        }
    }

    /// The kinds of the groups of Rook, CSI, Multus and Kube-OVN that no check reads.
    async fn more_kinds(&self) -> Vec<Resource> {
        let groups = kinds::ALL.iter().filter(|kind| kind.is_custom()).map(|kind| kind.group).collect();
        let mut all = self.live.resources_of(&groups).await.unwrap_or_default();
        all.retain(|of| !kinds::ALL.iter().any(|kind| kind.resource() == of.name()));
        all
    }

    /// Asks a diagnosis of what is there what it lacks, and reads that.
    async fn complete(&mut self) -> anyhow::Result<()> {
        let mut known: BTreeSet<String> = BTreeSet::new();
        let (mut selections, mut faulty) = (BTreeSet::new(), None);
        for _ in 0..ROUNDS {
            let (lacking, clusters) = self.lacking(faulty.clone().unwrap_or_default()).await?;
            self.live.clusters(&clusters);
            let (mut reads, mut is_changed) = (Vec::new(), false);
            for cluster in clusters.iter().filter(|cluster| known.insert(cluster.ns.clone())) {
                reads.extend(self.of_cluster(cluster));
            }
            if faulty.is_none() && lacking.iter().any(ready_pods::is_of_sample) {
                for (ns, _) in faulty.insert(self.pods_with_unusable_volumes().await).iter() {
                    is_changed = true;
                    reads.push(self.list(kinds::POD, Some(ns.clone())).await);
                }
            }
            for fact in lacking.into_iter().filter(|it| !ready_pods::is_of_sample(it)) {
                match &fact {
                    Fact::List { kind, ns: None, select } if *kind == kinds::POD && *select != Select::all() => {
                        is_changed |= selections.insert(fact.clone());
                        reads.extend(self.pods_selected_by(&fact).await);
                    }
                    _ => reads.extend(self.read_for(fact).await),
                }
            }
            reads.retain(|read| !self.done.contains(read));
            if reads.is_empty() && !is_changed {
                break;
            }
            self.run(reads).await;
        }
        if self.plan.all {
            let namespaces = self.namespaces().await;
            let logs = scope::logs(self.collected.tree(), &namespaces);
            self.run(logs.into_iter().map(Read::Fact).collect()).await;
        }
        Ok(())
    }

    /// Prometheus is optional: it counts as missing only if the user has named one.
    async fn metrics(&mut self) -> anyhow::Result<()> {
        let read =
            tokio::time::timeout_at(self.deadline, Metrics::read(Some(self.live), self.plan.prometheus.as_ref())).await;
        let kept = match read {
            Ok(Ok(read)) => {
                let read = if self.plan.anonymize { read.anonymized() } else { read };
                self.collected.put(metrics::PATH.into(), serde_json::to_vec(&read)?).is_ok()
            }
            _ => false,
        };
        if !kept && self.plan.prometheus.is_some() {
            self.collected.note("prometheus".into(), "unreachable");
        }
        Ok(())
    }

    /// Reads for every CephCluster, whether or not a check needs them.
    fn of_cluster(&self, cluster: &Cluster) -> Vec<Read> {
        let ns = &cluster.ns;
        let asked = CephCommand::ALL.iter().map(|&command| Read::Fact(Fact::Ceph { ns: ns.clone(), command }));
        let more = ceph::MORE.iter().filter(|_| self.plan.all);
        let more = more.map(|command| Read::Ask { ns: ns.clone(), command });
        let sockets: &[&'static str] = if self.plan.all { ceph::SOCKETS } else { &[] };
        let commands: Vec<&'static str> = ["mon_status"].iter().chain(sockets).copied().collect();
        let sockets = scope::mons(self.collected.tree(), ns).into_iter().flat_map(|(pod, daemon)| {
            let socket = move |command| Fact::Socket {
                ns: ns.clone(),
                pod: pod.clone(),
                container: "mon".to_owned(),
                daemon: daemon.clone(),
                command,
            };
            commands.clone().into_iter().map(socket).map(Read::Fact).collect::<Vec<_>>()
        });
        asked.chain(more).chain(sockets).collect()
    }

    /// Facts that a diagnosis of the bundle lacked because they were not read.
    async fn lacking(&self, faulty: BTreeSet<(String, String)>) -> anyhow::Result<(BTreeSet<Fact>, Vec<Cluster>)> {
        let bundle = self.collected.bundle(&self.manifest())?;
        let asking = Asking { bundle, lacking: Mutex::default(), clusters: Mutex::default(), faulty };
        let mut scope = Scope {
            timeout: Duration::from_secs(3600),
            overviews: overview::ALL.to_vec(),
            also: vec![Arc::new(timeline::wants)],
            fallback_namespace: self.live.default_namespace().to_owned(),
            ..self.plan.scope.clone()
        };
        // The names of images, buckets and directories cannot be anonymized.
        if self.plan.all && !self.plan.anonymize {
            scope.also.push(Arc::new(crate::top::wants));
        }
        diagnose(&asking, checks::ALL, &scope, &|_, _| {}).await;
        let Asking { lacking, clusters, .. } = asking;
        let lacking = lacking.into_inner().unwrap_or_else(PoisonError::into_inner);
        Ok((lacking, clusters.into_inner().unwrap_or_else(PoisonError::into_inner)))
    }

    /// Records a list of pods across namespaces. Only the namespaces that have such a pod are read: others may be anyone's.
    async fn pods_selected_by(&mut self, fact: &Fact) -> Vec<Read> {
        let read = self.fetch(fact).await;
        let read = read.and_then(|it| it.flaws.first().cloned().map_or(Ok(it), Err));
        self.collected.note(entry(fact), &read.as_ref().map_or_else(word, |_| "ok".to_owned()));
        let Ok(Reading { answer: Answer::Objects(pods), .. }) = read else { return Vec::new() };
        let namespaces: BTreeSet<&str> = pods.iter().filter_map(|it| it["metadata"]["namespace"].as_str()).collect();
        let of = self.live.resource(kinds::POD).await;
        namespaces.into_iter().map(|ns| Read::List { of: of.clone(), ns: Some(ns.to_owned()) }).collect()
    }

    /// A diagnosis samples the pods of applications that work. Only those with a fault or an unreadable log are recorded.
    async fn pods_with_unusable_volumes(&self) -> BTreeSet<(String, String)> {
        let scope = Scope { timeout: self.deadline.duration_since(Instant::now()), ..self.plan.scope.clone() };
        let diagnoses = diagnose(self.live, &[&volume_unusable::CHECK], &scope, &|_, _| {}).await;
        let objects = diagnoses.iter().flat_map(|it| &it.findings).flat_map(|it| &it.finding.objects);
        let faulty = objects.filter(|it| it.kind == kinds::POD.kind).map(|it| (it.namespace.clone(), it.name.clone()));
        let gaps = diagnoses.iter().flat_map(|it| &it.outcomes).flat_map(|it| &it.blind);
        let unreadable = gaps.filter_map(|it| match &it.fact {
            Fact::FileErrors { ns, pod, .. } => Some((ns.clone(), pod.clone())),
            _ => None,
        });
        faulty.chain(unreadable).collect()
    }

    /// The read that provides a fact.
    async fn read_for(&self, fact: Fact) -> Option<Read> {
        match fact {
            Fact::Rows { kind, ns, .. } => Some(self.list(kind, Some(ns).filter(|ns| !ns.is_empty())).await),
            Fact::List { kind, ns, .. } => Some(self.list(kind, ns).await),
            Fact::Object { kind, ns, name } | Fact::Whole { kind, ns, name } => {
                let list = self.list(kind, Some(ns.clone()).filter(|ns| !ns.is_empty())).await;
                let of = self.live.resource(kind).await;
                let is_known = self.collected.has_all(&of);
                let alone = Read::Fact(Fact::Object { kind, ns, name });
                Some(if is_known || self.done.contains(&list) { alone } else { list })
            }
            Fact::Log { .. }
            | Fact::FileErrors { .. }
            | Fact::Ceph { .. }
            | Fact::Socket { .. }
            | Fact::SecretNames { .. }
            | Fact::Inspect { .. } => Some(Read::Fact(fact)),
            Fact::Discovery | Fact::OkToStop { .. } => None,
        }
    }

    async fn list(&self, kind: Kind, ns: Option<String>) -> Read {
        Read::List { of: self.live.resource(kind).await, ns: ns.filter(|_| kind.namespaced) }
    }

    /// Reads all this, as much of it at once as the source allows.
    async fn run(&mut self, reads: Vec<Read>) {
        let reads: Vec<Read> = reads.into_iter().filter(|read| self.done.insert(read.clone())).collect();
        let (live, logs, deadline, of) = (self.live, self.plan.logs, self.deadline, reads.len());
        let mut under_way = stream::iter(reads)
            .map(|read| async move {
                let got = tokio::time::timeout_at(deadline, read.perform(live, logs)).await;
                (read, got.unwrap_or(Err(Why::Deadline)))
            })
            .buffer_unordered(AT_ONCE);
        let mut count = 0;
        while let Some((read, got)) = under_way.next().await {
            if matches!(&read, Read::List { of, .. } if of.plural == kinds::LEASE.plural) {
                self.collected.time.get_or_insert_with(|| second(live.now()));
            }
            self.collected.keep(&read, got);
            count += 1;
            (self.progress)(&read.describe(), count, of, self.collected.counts().bytes);
        }
    }

    fn manifest(&self) -> Manifest {
        let name = (!self.plan.anonymize).then(|| self.live.context().to_owned());
        self.collected.manifest(name, self.live.server_version())
    }
}

/// Clocks are read in whole seconds.
fn second(at: Timestamp) -> Timestamp {
    Timestamp::from_second(at.as_second()).unwrap_or(at)
}

/// A bundle that records the queries it cannot answer.
struct Asking {
    bundle: Bundle,
    lacking: Mutex<BTreeSet<Fact>>,
    clusters: Mutex<Vec<Cluster>>,
    /// The only pods that the sample of Ready pods is shown, by namespace and name.
    faulty: BTreeSet<(String, String)>,
}

impl Source for Asking {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        Box::pin(async move {
            let mut answer = self.bundle.fetch(fact).await;
            let is_sample = ready_pods::is_of_sample(fact);
            if is_sample && let Ok(Reading { answer: Answer::Objects(pods), .. }) = &mut answer {
                let is = |it: &Value, (ns, name): &(String, String)| it["namespace"] == **ns && it["name"] == **name;
                pods.retain(|pod| self.faulty.iter().any(|faulty| is(&pod["metadata"], faulty)));
            }
            let is_lacking = match &answer {
                _ if is_sample => true,
                Ok(reading) => reading.flaws.contains(&Why::NotCaptured),
                // Get may be allowed even if list is not.
                Err(why) => *why == Why::NotCaptured || matches!(fact, Fact::Object { .. }),
            };
            if is_lacking {
                self.lacking.lock().unwrap_or_else(PoisonError::into_inner).insert(fact.clone());
            }
            answer
        })
    }

    fn now(&self) -> Timestamp {
        self.bundle.now()
    }

    fn cost(&self) -> Cost {
        self.bundle.cost()
    }

    fn clusters(&self, clusters: &[Cluster]) {
        *self.clusters.lock().unwrap_or_else(PoisonError::into_inner) = clusters.to_vec();
    }

    fn server_version(&self) -> Option<String> {
        self.bundle.server_version()
    }
}
