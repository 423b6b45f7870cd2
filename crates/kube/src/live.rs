//! The live source: an API server, and commands run in containers through it.
//!
//! Every request is bounded in time and size and counted; what may heal within a second is tried again. Whatever
//! fails becomes a reason ([`Why`]), never an empty answer.

mod aging;
mod api;
mod ceph_exec;
mod connect;
mod connection;
mod copy;
mod credentials;
mod discovery;
mod exec;
mod exec_queue;
mod exec_targets;
mod followed;
mod in_cluster;
mod inside;
mod lists;
mod many_objects;
mod mon_latency;
mod paths;
mod proxy;
mod record;
mod select_target;
mod service;
pub mod several;
mod transport;
mod verifier;
mod write;

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::Timestamp;
use serde_json::Value;
use tokio::sync::OnceCell;

use self::api::Api;
use self::ceph_exec::CephExec;
use self::discovery::Discovered;
use self::exec::Container;
use self::select_target::TargetSelection;
use crate::facts::{Answer, Cluster, Cost, Fact, Reading, Source, Table, Why, file_errors, kinds, secret_names};
use crate::lock;

pub use api::chain;
pub use connect::{ConnectError, Known, Options, chosen, connect, connect_to_read, known};
pub use discovery::Resource;
pub use exec_targets::IN_MON;
pub use followed::Followed;
pub use record::{Line, Lines};
pub use write::{Permission, Write, Written};

/// A connected cluster.
pub struct Live {
    api: Arc<Api>,
    context: String,
    default_namespace: String,
    own_namespace: String,
    version: Option<String>,
    limits: Limits,
    reads_app_logs: bool,
    discovery: OnceCell<Result<Discovered, Why>>,
    /// All events of type Warning; none where there are too many to read them all.
    warnings: OnceCell<Result<Option<Vec<Value>>, Why>>,
    /// The table of nodes, which checks want, and the way to Ceph, too.
    nodes: OnceCell<Result<Table, Why>>,
    wanted: many_objects::Wanted,
    clusters: RwLock<Vec<Cluster>>,
    /// How Ceph commands are run, by the namespace of the CephCluster.
    ladders: Mutex<BTreeMap<String, Arc<CephExec>>>,
}

const LONGEST: Duration = Duration::from_secs(24 * 60 * 60);

/// The time that things may take.
#[derive(Clone, Copy, Debug)]
struct Limits {
    small: Duration,
    /// One page of a list.
    list: Duration,
    run: Duration,
}

impl Limits {
    fn new(options: &Options) -> Self {
        // A time without end is cut here, so that adding to it never overflows.
        let or = |chosen: Option<Duration>, seconds| chosen.unwrap_or(Duration::from_secs(seconds)).min(LONGEST);
        Self {
            small: or(options.request_timeout, 15),
            list: or(options.request_timeout, 30),
            run: or(options.timeout, 60),
        }
    }
}

impl Live {
    fn new(api: Api, context: String, own_namespace: String, options: &Options) -> Self {
        Self {
            api: Arc::new(api),
            context,
            default_namespace: options.namespace.clone().unwrap_or_else(|| own_namespace.clone()),
            own_namespace,
            version: None,
            limits: Limits::new(options),
            reads_app_logs: !options.no_app_logs,
            discovery: OnceCell::new(),
            warnings: OnceCell::new(),
            nodes: OnceCell::new(),
            wanted: Mutex::default(),
            clusters: RwLock::default(),
            ladders: Mutex::default(),
        }
    }

    /// The same cluster over the same connection, with nothing remembered: what is read from now on is fresh.
    pub fn fresh(&self) -> Self {
        Self {
            api: Arc::clone(&self.api),
            context: self.context.clone(),
            default_namespace: self.default_namespace.clone(),
            own_namespace: self.own_namespace.clone(),
            version: self.version.clone(),
            limits: self.limits,
            reads_app_logs: self.reads_app_logs,
            discovery: self.discovery.clone(),
            warnings: OnceCell::new(),
            nodes: OnceCell::new(),
            wanted: Mutex::default(),
            clusters: RwLock::new(self.clusters.read().unwrap_or_else(PoisonError::into_inner).clone()),
            ladders: Mutex::default(),
        }
    }

    /// The same connection, and nothing else of before: not even what is served is remembered.
    pub fn reopened(&self) -> Self {
        Self { discovery: OnceCell::new(), clusters: RwLock::default(), ..self.fresh() }
    }

    /// The name of the kubeconfig's context; `in-cluster` without a kubeconfig.
    pub fn context(&self) -> &str {
        &self.context
    }

    /// The namespace of the context, or the one that was chosen on the command line.
    pub fn default_namespace(&self) -> &str {
        &self.default_namespace
    }

    /// The namespace of the context whatever was chosen; in a pod its own.
    pub fn own_namespace(&self) -> &str {
        &self.own_namespace
    }

    /// The ways to run Ceph commands that were tried and failed, and why: `("toolbox", "no running pod")`.
    pub fn ladder(&self, ns: &str) -> Vec<(String, String)> {
        let ladder = self.ladder_of(ns);
        let attempts = ladder.climb.get().into_iter().flat_map(TargetSelection::attempts);
        attempts.map(|(target, why)| (target.to_owned(), why.to_owned())).collect()
    }

    /// The cluster in this namespace; before any is known, one whose operator lives beside it.
    fn cluster(&self, ns: &str) -> Cluster {
        let clusters = self.clusters.read().unwrap_or_else(PoisonError::into_inner);
        let known = clusters.iter().find(|cluster| cluster.ns == ns).cloned();
        known.unwrap_or_else(|| Cluster {
            ns: ns.to_owned(),
            name: ns.to_owned(),
            operator_ns: ns.to_owned(),
            external: false,
            without_rook: false,
        })
    }

    /// Whether it is the namespace of a diagnosed cluster or of its operator.
    fn is_own(&self, ns: &String) -> bool {
        let clusters = self.clusters.read().unwrap_or_else(PoisonError::into_inner);
        clusters.iter().any(|cluster| [&cluster.ns, &cluster.operator_ns].contains(&ns))
    }

    /// The names of Secrets, or an inspection in another namespace, such as that of Multus. No role of `rbac` covers it.
    fn is_optional(&self, fact: &Fact) -> bool {
        match fact {
            Fact::Socket { ns, command, daemon, .. } => {
                crate::facts::query::command(command, daemon).is_some() && !self.is_own(ns)
            }
            Fact::Inspect { ns, .. } => !self.is_own(ns),
            Fact::SecretNames { .. } => true,
            _ => false,
        }
    }

    async fn nodes(&self) -> Result<Table, Why> {
        self.nodes.get_or_init(|| self.table(kinds::NODE, "", "")).await.clone()
    }

    async fn answer(&self, fact: &Fact) -> Result<Answer, Why> {
        Ok(match fact {
            Fact::Discovery => Answer::Kinds(self.discovered().await?.kinds()),
            Fact::Rows { kind, ns, label } if *kind == kinds::NODE && ns.is_empty() && label.is_empty() => {
                Answer::Rows(self.nodes().await?)
            }
            Fact::Rows { kind, ns, label } => Answer::Rows(self.table(*kind, ns, label).await?),
            Fact::List { kind, ns, select } => Answer::Objects(self.list(*kind, ns.as_deref(), select).await?),
            Fact::Object { kind, ns, name } => Answer::Objects(self.one_of_many(*kind, ns, name).await?),
            Fact::Whole { kind, ns, name } => Answer::Objects(self.object(*kind, ns, name).await?),
            Fact::SecretNames { ns, select } => Answer::Text(secret_names::answer(&self.secrets(ns, select).await?)?),
            Fact::OkToStop { ns, osds } => Answer::Text(self.ok_to_stop(ns, osds).await?),
            Fact::Log { ns, pod, container, previous } => Answer::Text(self.log(ns, pod, container, *previous).await?),
            Fact::FileErrors { ns, .. } if !self.reads_app_logs && !self.is_own(ns) => return Err(Why::no_app_logs()),
            Fact::FileErrors { ns, pod, container, previous } => {
                Answer::Text(file_errors::of(&self.log(ns, pod, container, *previous).await?))
            }
            Fact::Ceph { ns, command } => Answer::Text(self.ceph(ns, *command).await?),
            Fact::Socket { ns, command, .. } if crate::facts::query::is_ceph_command(command) => {
                Answer::Text(self.ceph_answer(ns, &Vec::from_iter(command.split(' ')), true, false).await?)
            }
            Fact::Socket { ns, pod, container, daemon, command } => {
                if *command == crate::facts::query::MON_LATENCY
                    && let Some(latency) = self.latency_of_quick_mon(ns, daemon).await
                {
                    return Ok(Answer::Text(latency));
                }
                let at = Container { ns: ns.clone(), pod: pod.clone(), container: container.clone() };
                Answer::Text(self.api.queues.run(&at, command, self.socket(&at, daemon, command)).await?)
            }
            Fact::Inspect { ns, pod, container, inspection } => {
                Answer::Text(self.inspect((ns, pod, container), inspection).await?)
            }
        })
    }
}

impl Source for Live {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        async move {
            match (self.answer(fact).await, fact) {
                // A capture has the pods of some namespaces only.
                (Err(Why::NotCaptured), Fact::List { kind, ns: None, select }) if *kind == kinds::POD => {
                    self.captured_part(*kind, select).await
                }
                (Err(Why::Forbidden(text)), _) if self.is_optional(fact) => Err(Why::NotOffered(text)),
                (answer, _) => answer.map(Reading::from),
            }
        }
        .boxed()
    }

    fn now(&self) -> Timestamp {
        self.api.now()
    }

    fn cost(&self) -> Cost {
        let ladders = lock(&self.ladders);
        let target = ladders.values().find_map(|ladder| ladder.climb.get()?.rung());
        Cost {
            requests: self.api.spent.requests.load(Ordering::Relaxed),
            retries: self.api.spent.retries.load(Ordering::Relaxed),
            bytes: self.api.spent.bytes.load(Ordering::Relaxed),
            exec_rung: target.map(str::to_owned),
        }
    }

    fn clusters(&self, clusters: &[Cluster]) {
        *self.clusters.write().unwrap_or_else(PoisonError::into_inner) = clusters.to_vec();
    }

    fn server_version(&self) -> Option<String> {
        self.version.clone()
    }
}
