//! Permissions needed, and where. Most are derived: the table of reads lists what is prefetched, and a capture lists every
//! kind. Only on-demand reads and changes made by fixes are listed here.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::{Places, Reach};
use crate::capture::WITHIN;
use crate::facts::live::Permission;
use crate::facts::{Cluster, Fact, Facts, Kind, Row, Store, kinds};
use crate::fix::reach::{Change, Reach as Reached, Where};
use crate::knowledge::{self, Subject};
use crate::probe::pods;
use crate::products::kubernetes::EXEC_VERBS;
use crate::watch;

/// Kinds of which checks and plans open single objects.
const OPENED: &[(Kind, Where)] = &[
    // Whose volume is stuck, whose address leaked, who has the port: pods of anybody.
    (kinds::POD, Where::Everywhere),
    (kinds::CLAIM, Where::Everywhere),
    (kinds::PERSISTENT_VOLUME, Where::Everywhere),
    (kinds::VOLUME_SNAPSHOT, Where::Everywhere),
    (kinds::VOLUME_ATTACHMENT, Where::Everywhere),
    // A blocking webhook may belong to anyone.
    (kinds::SERVICE, Where::Everywhere),
    (kinds::NODE, Where::Everywhere),
    (kinds::NAMESPACE, Where::Everywhere),
    (kinds::CSI_NODE, Where::Everywhere),
    (kinds::CONFIG_MAP, Where::All),
    (kinds::LEASE, Where::All),
    (kinds::SERVICE_ACCOUNT, Where::All),
    (kinds::DEPLOYMENT, Where::All),
    (kinds::DAEMON_SET, Where::Own),
    (kinds::REPLICA_SET, Where::Own),
    (kinds::JOB, Where::Own),
    (kinds::BLOCK_POOL, Where::OfCluster),
    (kinds::FILESYSTEM, Where::OfCluster),
    (kinds::OBJECT_STORE, Where::OfCluster),
    (kinds::NFS, Where::OfCluster),
    (kinds::OBJECT_ZONE, Where::OfCluster),
    (kinds::OBJECT_ZONE_GROUP, Where::OfCluster),
    (kinds::CEPH_CONNECTION, Where::OfOperator),
    // Kinds whose fields the knowledge quotes, or a fix corrects.
    (kinds::STORAGE_CLASS, Where::Everywhere),
    (kinds::CSI_DRIVER, Where::Everywhere),
    (kinds::DRIVER, Where::OfOperator),
    (kinds::NETWORK_ATTACHMENT, Where::Everywhere),
    (kinds::SUBNET, Where::Everywhere),
    (kinds::VPC, Where::Everywhere),
    (kinds::PROVIDER_NETWORK, Where::Everywhere),
];

/// Changes made by fixes, as verbs per kind. An object is read again before it is patched.
const CHANGED: &[Change] = &[
    (kinds::POD, "", &["delete"], Where::All),
    (kinds::POD, "eviction", &["create"], Where::All),
    // Whether a pod would come back unchanged.
    (kinds::DAEMON_SET, "", &["get"], Where::All),
    (kinds::CEPH_CLUSTER, "", &["get", "patch"], Where::OfCluster),
    (kinds::FILESYSTEM, "", &["get", "patch"], Where::OfCluster),
    (kinds::DEPLOYMENT, "", &["get", "patch"], Where::Own),
    (kinds::SERVICE, "", &["get", "create", "delete"], Where::OfCluster),
    (kinds::CONFIG_MAP, "", &["get", "patch"], Where::OfOperator),
    (kinds::NETWORK_ATTACHMENT, "", &["get", "patch"], Where::OfCluster),
    (kinds::IP_POOL, "", &["get", "patch"], Where::Ground),
    // A deleted object without an owner can be restored.
    (kinds::IP_RESERVATION, "", &["get", "delete", "create"], Where::Ground),
    (kinds::VALIDATING_WEBHOOKS, "", &["get", "delete", "create"], Where::Everywhere),
    (kinds::MUTATING_WEBHOOKS, "", &["get", "delete", "create"], Where::Everywhere),
    (kinds::LEASE, "", &["get", "create", "update", "delete"], Where::OfCluster),
    (kinds::EVENT, "", &["create"], Where::Events),
];

/// Reads of a diagnosis and a capture, except Ceph queries.
pub(super) fn read(places: &Places) -> BTreeSet<Permission> {
    let mut all: BTreeSet<Permission> = Row::ALL.iter().flat_map(|row| of_row(*row, places, Reach::Cluster)).collect();
    all.retain(|permission| permission.part.is_empty());
    for &kind in kinds::ALL.iter().chain(kinds::ON_DEMAND) {
        all.extend(wherever(kind, places).into_iter().map(|ns| of_kind("list", kind, ns)));
    }
    for (kind, place) in OPENED.iter().copied().chain(of_faults()) {
        all.extend(namespaces(place, places).into_iter().map(|ns| of_kind("get", kind, ns)));
        // A capture finds the third-party objects it needs by listing them.
        if place == Where::Everywhere {
            all.insert(of_kind("list", kind, ""));
        }
    }
    all.extend(places.all().into_iter().map(|ns| of_pod("get", "log", ns)));
    all.extend(watched(places));
    all
}

/// The kinds whose fields show whether a version's bug applies.
fn of_faults() -> impl Iterator<Item = (Kind, Where)> {
    let conditions = knowledge::all().faults().iter().flat_map(|fault| &fault.conditions);
    conditions.filter_map(|condition| {
        let Subject::Named { kind, .. } = &condition.subject else { return None };
        let kind = kinds::ALL.iter().copied().find(|known| known.kind == kind)?;
        Some((kind, if kind.namespaced { Where::All } else { Where::Everywhere }))
    })
}

/// Resources whose changes `watch` subscribes to. Without this, it lists periodically.
fn watched(places: &Places) -> Vec<Permission> {
    let rows = watch::NEEDS.iter().flat_map(|row| of_row(*row, places, Reach::Cluster));
    let kinds = watch::KINDS.iter().map(|kind| of_kind("list", *kind, &places.cluster));
    rows.chain(kinds).map(|permission| Permission { verb: "watch", ..permission }).collect()
}

/// Commands in the pods of the cluster and of its operator.
pub(super) fn exec(places: &Places) -> BTreeSet<Permission> {
    places.own().into_iter().flat_map(|ns| EXEC_VERBS.map(|verb| of_pod(verb, "exec", ns))).collect()
}

/// The logs of applications in any namespace.
pub(super) fn logs() -> BTreeSet<Permission> {
    BTreeSet::from([of_pod("get", "log", "")])
}

/// Changes by plans, beyond the usual reads.
pub(super) fn fix(places: &Places) -> BTreeSet<Permission> {
    beyond_reads(CHANGED.iter().flat_map(|change| of_change(change, places)), places)
}

fn beyond_reads(all: impl Iterator<Item = Permission>, places: &Places) -> BTreeSet<Permission> {
    let read = read(places);
    all.filter(|one| !read.iter().any(|other| super::covers(other, one))).collect()
}

fn of_change(&(kind, part, verbs, place): &Change, places: &Places) -> Vec<Permission> {
    let within = |ns| verbs.iter().map(move |&verb| Permission { part, ..of_kind(verb, kind, ns) });
    namespaces(place, places).into_iter().flat_map(within).collect()
}

/// Permissions for a guard over fixes of this scope: to read, to watch and, unless it is read-only, to make these fixes'
/// changes.
pub fn guard(places: &Places, reaches: &[Reached], dry_run: bool) -> BTreeSet<Permission> {
    let mut all = read(places);
    // A watch reveals no more than a list does.
    let lists = all.iter().filter(|permission| permission.verb == "list");
    let watches: Vec<Permission> = lists.map(|list| Permission { verb: "watch", ..list.clone() }).collect();
    all.extend(watches);
    if reaches.iter().any(|reach| reach.asks_ceph()) {
        all.extend(exec(places));
    }
    let mut allow = |change: &Change| all.extend(of_change(change, places));
    allow(&(kinds::EVENT, "", &["create"], Where::OfCluster));
    for reach in reaches {
        if let Reached::OnePod { at, .. } = reach {
            // Whether the pod would come back unchanged.
            allow(&(kinds::DAEMON_SET, "", &["get"], *at));
        }
        if dry_run {
            continue;
        }
        allow(&(kinds::LEASE, "", &["get", "create", "update", "delete"], Where::OfCluster));
        match reach {
            Reached::OnePod { at, .. } => {
                allow(&(kinds::POD, "", &["delete"], *at));
                allow(&(kinds::POD, "eviction", &["create"], *at));
                allow(&(kinds::EVENT, "", &["create"], *at));
            }
            Reached::Reversible { changes, .. } => changes.iter().for_each(&mut allow),
            Reached::Attended(_) => {}
        }
    }
    super::minimal(&all)
}

/// Permissions for what `probe --create` creates and removes, beyond the usual reads.
pub(super) fn probe(places: &Places) -> BTreeSet<Permission> {
    let snapshot_classes =
        Permission { plural: "volumesnapshotclasses".into(), ..of_kind("list", kinds::VOLUME_SNAPSHOT, "") };
    let storage = pods::storage_permissions(&places.cluster, pods::STORAGE).into_iter().chain([snapshot_classes]);
    beyond_reads(pods::permissions(&places.cluster).into_iter().chain(storage), places)
}

fn namespaces(place: Where, places: &Places) -> Vec<&str> {
    match place {
        Where::Everywhere => vec![""],
        Where::OfCluster => vec![&places.cluster],
        Where::OfOperator => vec![&places.operator],
        Where::Own => places.own(),
        Where::Ground => places.ground.iter().map(String::as_str).collect(),
        Where::All => places.all(),
        Where::Events => places.all().into_iter().chain(["default"]).collect(),
    }
}

/// Where a kind is read: most of the objects of some belong to strangers.
fn wherever(kind: Kind, places: &Places) -> Vec<&str> {
    if kind == kinds::SERVICE_MONITOR {
        return vec![&places.cluster];
    }
    let is_within = WITHIN.contains(&kind) || (kind.namespaced && kinds::ON_DEMAND.contains(&kind));
    if is_within { places.all() } else { vec![""] }
}

/// Permissions for a row of the table of reads; none for rows read on demand.
pub(super) fn of_row(row: Row, places: &Places, reach: Reach) -> Vec<Permission> {
    // A run limited to one namespace looks for CephClusters only there.
    let namespace = (reach == Reach::Namespaces).then_some(places.cluster.as_str());
    let cluster = Cluster {
        ns: places.cluster.clone(),
        name: String::new(),
        operator_ns: places.operator.clone(),
        external: false,
        without_rook: false,
    };
    let store = Store::default();
    let fact = row.fact(&Facts::new(&store, Some(&cluster), Timestamp::UNIX_EPOCH, namespace));
    fact.map(|fact| of_fact(&fact, places)).unwrap_or_default()
}

fn of_fact(fact: &Fact, places: &Places) -> Vec<Permission> {
    match fact {
        // Kubernetes allows API discovery for everyone.
        Fact::Discovery => Vec::new(),
        // The permission to list Secrets would also let its holder read their values.
        Fact::SecretNames { .. } => Vec::new(),
        Fact::Rows { kind, ns, .. } => vec![of_kind("list", *kind, ns)],
        Fact::List { kind, ns, .. } => vec![of_kind("list", *kind, ns.as_deref().unwrap_or_default())],
        Fact::Object { kind, ns, .. } | Fact::Whole { kind, ns, .. } => vec![of_kind("get", *kind, ns)],
        Fact::Log { ns, .. } | Fact::FileErrors { ns, .. } => vec![of_pod("get", "log", ns)],
        Fact::Ceph { .. } | Fact::OkToStop { .. } | Fact::Socket { .. } | Fact::Inspect { .. } => {
            exec(places).into_iter().collect()
        }
    }
}

fn of_kind(verb: &'static str, kind: Kind, ns: &str) -> Permission {
    Permission { verb, group: kind.group.to_owned(), plural: kind.plural.to_owned(), part: "", ns: ns.to_owned() }
}

fn of_pod(verb: &'static str, part: &'static str, ns: &str) -> Permission {
    Permission { part, ..of_kind(verb, kinds::POD, ns) }
}

/// The kind that a permission is about, if checks know it.
pub fn kind(permission: &Permission) -> Option<Kind> {
    kinds::ALL
        .iter()
        .chain(kinds::ON_DEMAND)
        .find(|kind| kind.group == permission.group && kind.plural == permission.plural)
        .copied()
}

pub(super) fn is_namespaced(permission: &Permission) -> bool {
    kind(permission).is_some_and(|kind| kind.namespaced)
}
