//! Resources outside the cluster's namespace that the operator can never reconcile.

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check::{Finding, ObjectRef, Remedy};
use crate::facts::{Facts, Gap, Kind, Select, Unknown, Why, kinds};
use crate::objects::kube::Meta;
use crate::operation::Resource;
use crate::reads::Reads;
use crate::say;
use crate::shell::Command;
use crate::status::{Obstacle, Status, status};
use crate::subject::Subject;
use crate::subject::metadata::{self, Listed};

/// Those that people apply together with an application.
const KINDS: [Kind; 7] = [
    kinds::STORE_USER,
    kinds::CEPH_CLIENT,
    kinds::SUBVOLUME_GROUP,
    kinds::RADOS_NAMESPACE,
    kinds::BLOCK_POOL,
    kinds::FILESYSTEM,
    kinds::OBJECT_STORE,
];
const SHOWN: usize = 8;
/// The users that Rook creates in a store for itself.
const ROOKS_USERS: [&str; 3] = ["rgw-admin-ops-user", "dashboard-admin", "cosi"];

/// A kind that the role or the bundle does not list in other namespaces is left out.
pub(crate) fn findings(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let (facts, mut reads) = (&facts.fresh(), Reads::default());
    let ns = &facts.cluster()?.ns;
    let lists =
        KINDS.map(|kind| (kind, reads.take(metadata::select(facts, kind, None, Select::all())).unwrap_or_default()));
    reads.failed.retain(|it| !matches!(it.why, Why::Forbidden(_) | Why::NotCaptured));
    let all = || lists.iter().flat_map(|(kind, all)| all.iter().map(move |it| (*kind, it)));
    let unreconciled = all().filter(|(kind, it)| {
        let is_new = |phase: &str| phase.is_empty() || (*kind == kinds::STORE_USER && phase != "Ready");
        it.meta.namespace != *ns && it.meta.deletion_timestamp.is_none() && it.phase.is_some_and(is_new)
    });
    let findings = unreconciled.take(SHOWN).filter_map(|(kind, Listed { meta, spec, .. })| {
        let status = reads.take(status(facts, &Subject::object(kind, &meta.namespace, &meta.name)))?;
        reads.failed.extend(status.gap());
        let named = |wanted: Kind, name| all().filter(move |(kind, it)| *kind == wanted && it.meta.name == name);
        let has_namesake = named(kind, meta.name.as_str()).any(|(_, it)| it.meta.namespace != meta.namespace);
        let store = spec.and_then(|it| it["store"].as_str());
        let has_store = store.is_none_or(|it| named(kinds::OBJECT_STORE, it).any(|(_, it)| it.meta.namespace == *ns));
        let is_for_here = has_store && spec.and_then(|it| it["clusterNamespace"].as_str()).is_none_or(|it| it == ns);
        let finding = finding(ns, ObjectRef::new(kind, &meta.namespace, &meta.name), status)?;
        let remedy = match (has_namesake, is_for_here) {
            (true, _) => Remedy::proved(say!(
                "find out what it was meant for. One in another namespace has the same name, so in that cluster this one would take over what the other has in Ceph"
            )),
            (false, false) => Remedy::proved(say!("find out which CephCluster it was meant for")),
            (false, true) => {
                // The store admits all users of a namespace at once.
                let mut users = all().filter(|(kind, it)| *kind == kinds::STORE_USER && it.meta.namespace == meta.namespace);
                let takes_over = users.any(|(kind, user)| {
                    ROOKS_USERS.contains(&&*user.meta.name) || named(kind, user.meta.name.as_str()).count() > 1
                });
                let store = store.filter(|_| !takes_over).and_then(|it| reads.take(facts.whole(kinds::OBJECT_STORE, ns, it))).flatten();
                let step = store.zip(*spec).and_then(|(store, user)| admit(meta, user, store));
                finding.remedy.clone().steps(step)
            }
        };
        Some(Finding { remedy, ..finding })
    });
    let findings = findings.collect();
    gaps.append(&mut reads.failed);
    reads.finish(findings)
}

/// The changes after which Rook creates a user in the store of another namespace.
fn admit(Meta { namespace, name, .. }: &Meta, user: &Value, store: &Value) -> Option<Command> {
    let (ns, store_name) = store["metadata"]["namespace"].as_str().zip(store["metadata"]["name"].as_str())?;
    let allowed = store["spec"]["allowUsersInNamespaces"].as_array().map_or(&[][..], Vec::as_slice);
    let allow = (!allowed.iter().any(|it| it == namespace || it == "*")).then(|| {
        let patch = json!({"spec": {"allowUsersInNamespaces": ([allowed, &[json!(namespace)]].concat())}});
        Mutation::patch(Object::of(Resource::CephObjectStore, ns, store_name), patch)
    });
    let point = (user["clusterNamespace"] != ns).then(|| {
        Mutation::patch(Object::new("cephobjectstoreuser", namespace, name), json!({"spec": {"clusterNamespace": ns}}))
    });
    let writes = Vec::from_iter(allow.into_iter().chain(point));
    let condition = format!(
        "if those who may create users in {namespace} may have any capability, and the store has no users of their names yet, whose keys Rook would reset"
    );
    (!writes.is_empty()).then(|| Command::of(writes).when(condition).named("allow-user"))
}

fn finding(ns: &str, object: ObjectRef, Status { obstacle, error, since, .. }: Status) -> Option<Finding> {
    let own = &object.namespace;
    let allow = say!(
        "add {} to spec.allowUsersInNamespaces of the CephObjectStore, if those who may create users there may have any capability in it",
        own
    );
    let (summary, remedy) = match obstacle.ok()?? {
        Obstacle::NamespaceNotAllowed => {
            (say!("{} gets no Secret: its store allows no users in namespace {}", object, own), Remedy::proved(allow))
        }
        _ if object.kind == kinds::STORE_USER.kind => (
            say!("{} gets no Secret: Rook looks for its CephCluster in a namespace that has none", object)
                .with_headline(say!(
                    "{} gets no Secret: Rook looks for the CephCluster in the wrong namespace",
                    object
                )),
            Remedy::proved(say!("set its spec.clusterNamespace to {}, and {}", ns, allow)),
        ),
        _ => (
            say!("Rook ignores {}: its namespace has no CephCluster", object),
            Remedy::proved(say!("create it in namespace {}, unless {} is about to get its own CephCluster", ns, own)),
        ),
    };
    Some(Finding::warning(object, summary, remedy).since(since).evidence(error))
}
