use std::collections::BTreeMap;

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::check::{Culprit, Flaw, Referent};
use crate::check::{Severity, Summary};
use crate::cluster::ceph::gateways::{BUCKET_PROVISIONER as PROVISIONER, is_of_cluster};
use crate::cluster::names::{class_objects, name_some};
use crate::cluster::rook::failures::innermost;
use crate::cluster::rook::operator::{OPERATOR, OPERATOR_CONFIG, operator_log, restart};
use crate::cure::storage_class::recreate_class;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, Select, Settled, Unknown, Why, both, kinds, known};
use crate::findings::about;
use crate::objects::address::is_masked_name;
use crate::objects::kube::{ConfigMap, StorageClass};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::ObjectStore;
use crate::operation::Resource;
use crate::references::{self};
use crate::say;
use crate::shell::Command;
use crate::status::{self, Phase};
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// An ObjectBucketClaim stays Pending and gets no bucket.
    ///
    /// # What it looks at
    /// ObjectBucketClaims that have no bucket two minutes after they were created: whether their StorageClass exists,
    /// whether the operator handles its provisioner (`ROOK_OBC_PROVISIONER_NAME_PREFIX`,
    /// `ROOK_OBC_WATCH_OPERATOR_NAMESPACE`), whether the CephObjectStore that it names exists, and the operator's last
    /// `error syncing` for the OBC. OBCs of other provisioners and other clusters are ignored. After a change on its
    /// dependency path, or with an error, an OBC gets only 15 seconds.
    ///
    /// # Why it matters
    /// A pending OBC produces neither a Secret nor a ConfigMap, and the application that mounts them does not start.
    /// The OBC itself never shows why: only the operator's log does.
    ///
    /// # Confirm by hand
    /// `kubectl get obc -A`, and `kubectl -n <operator namespace> logs deploy/rook-ceph-operator | grep 'error
    /// syncing'`.
    ///
    /// # Fix
    /// Fix the cause; the operator retries automatically. A StorageClass cannot be changed: create a new one with the
    /// right provisioner and store.
    ///
    /// # References
    /// Rook: Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim. kube-object-storage
    /// lib-bucket-provisioner, pkg/provisioner/controller.go.
    "CEPH018" "bucket-claim-pending" Ceph,
    needs: [Discovery, StorageClasses, OperatorPods, Objects, Logs],
    breaks: Bound,
}

/// The remedy recreates at most this many OBCs.
const RECREATED: usize = 3;

/// A PVC that waits, its class, the store that the class names, and the operator's last error about it.
struct Waiting<'s> {
    claim: &'s BucketClaim,
    class: Option<&'s StorageClass>,
    store: Option<&'s ObjectStore>,
    said: Option<(&'s PodRow, &'s LogLine)>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let claims = facts.list::<BucketClaim>(None, Select::all())?;
    let pending: Vec<&BucketClaim> =
        claims.iter().filter(|it| is_waiting(it) && !is_masked_name(&it.spec.storage_class_name)).collect();
    if pending.is_empty() {
        return Ok(Answered::passed());
    }
    let home = &facts.cluster()?.operator_ns;
    let (classes, stores) = both(facts.storage_classes(), facts.list::<ObjectStore>(Some(ns), Select::all()))?;
    let config = facts.object::<ConfigMap>(home, OPERATOR_CONFIG).settled();
    let (config, log) = both(config, operator_log(facts).settled())?;
    // Without it, an OBC that no provisioner serves is found only after its deadline.
    let mut gaps = Vec::new();
    let answers = known(config, &mut gaps).flatten().map(|config| answers_to(config, ns));
    let log = log.unwrap_or_default();
    let mut groups: BTreeMap<(&str, String), (Text, Remedy, Vec<Waiting<'_>>)> = BTreeMap::new();
    let failed = status::select(
        facts,
        Phase::Failed,
        pending.clone(),
        |it| Subject::of::<BucketClaim>(&it.metadata),
        &mut gaps,
    )?;
    for claim in pending {
        let name = claim.spec.storage_class_name.as_str();
        let class = classes.iter().find(|class| class.metadata.name == name);
        if let Some(wrong) = class_for_volumes(facts, claim)? {
            let waiting = Waiting { claim, class, store: None, said: None };
            groups.insert((name, wrong.cause().english()), (wrong.cause(), wrong.remedy(), vec![waiting]));
            continue;
        }
        let lost = class.map(|it| missing_namespace(facts, it)).transpose()?.flatten();
        if lost.is_none() && class.is_some_and(|class| !is_of_cluster(class, ns)) {
            continue;
        }
        let store = class.and_then(|class| class.parameters.get("objectStoreName"));
        let store = store.and_then(|store| stores.iter().find(|it| it.metadata.name == *store));
        // No other provisioner will come.
        let is_unserved = class.zip(answers.as_ref()).is_some_and(|(class, served)| class.provisioner != *served);
        let lacks_store = store.is_none() && class.is_some_and(|it| !it.parameters.contains_key("endpoint"));
        // An OBC is often applied together with its store.
        let is_early =
            store.is_some_and(|it| it.status.phase != "Ready" && time::is_young(facts, it.metadata.creation_timestamp));
        if !is_unserved && (is_early || !failed.iter().any(|it| std::ptr::eq(*it, claim))) {
            continue;
        }
        let waiting = Waiting { claim, class, store, said: log.and_then(|(pod, log)| said(claim, pod, log)) };
        let is_ignored = is_unserved && lost.is_none() && !lacks_store && claim.status.phase.is_empty();
        let (why, cure) = lost.unwrap_or_else(|| judged(&waiting, answers.as_deref(), stores));
        let restore = class.filter(|_| is_ignored).and_then(|class| restore_provisioner(class, claims, home));
        let (is_ignored, cure) = (is_ignored && restore.is_none(), restore.unwrap_or(cure));
        let (_, cure, group) = groups.entry((name, why.english())).or_insert_with(|| (why, cure, Vec::new()));
        if is_ignored && group.len() < RECREATED {
            *cure = cure.clone().step(recreate_obc(claim));
        }
        group.push(waiting);
    }
    let findings = groups.into_values().filter_map(|(why, cure, group)| finding(&why, cure, &group));
    Ok(Answered::judged(findings.collect()).blind(gaps))
}

/// If OBCs were bound under the class's provisioner, it is the operator that has changed, not the class.
fn restore_provisioner(class: &StorageClass, obcs: &[BucketClaim], ns: &str) -> Option<Remedy> {
    let label = class.provisioner.replace('/', "-");
    let mut bound =
        obcs.iter().filter(|it| it.status.phase == "Bound" && it.spec.storage_class_name == class.metadata.name);
    bound.any(|it| it.metadata.labels.get("bucket-provisioner") == Some(&label)).then(|| {
        Remedy::proved(say!("keep the StorageClass, which has Bound OBCs. Restore ROOK_OBC_WATCH_OPERATOR_NAMESPACE and ROOK_OBC_PROVISIONER_NAME_PREFIX (Helm: enableOBCWatchOperatorNamespace, obcProvisionerNamePrefix), so that the operator serves {} again", class.provisioner))
        .step(Command::from(Mutation::OpenEditor(Object::of(Resource::ConfigMap, ns, OPERATOR_CONFIG))).when("unless another operator serves this class"))
        .step(restart(ns).after_that())
    })
}

/// The operator does not retry an OBC of a provisioner that it does not serve. Without a phase it has no bucket to lose.
fn recreate_obc(obc: &BucketClaim) -> Command {
    let object = Object::new(kinds::BUCKET_CLAIM.kind, &obc.metadata.namespace, &obc.metadata.name);
    let unchanged = json!({"spec": {"storageClassName": obc.spec.storage_class_name}});
    Command::from(Mutation::Recreate(object, unchanged)).after_that()
}

fn class_for_volumes(facts: &Facts<'_>, obc: &BucketClaim) -> Result<Option<Culprit>, Gap> {
    let (meta, class) = (&obc.metadata, &obc.spec.storage_class_name);
    if !obc.status.phase.is_empty() || facts.storage_classes()?.iter().all(|it| it.metadata.name != *class) {
        return Ok(None);
    }
    let obc =
        json!({"metadata": {"namespace": meta.namespace, "name": meta.name}, "spec": {"storageClassName": class}});
    let wrong = references::wrong(facts, kinds::BUCKET_CLAIM, &obc, &[Referent::StorageClass])?;
    Ok(wrong.into_iter().find(|it| matches!(it.flaw, Flaw::WrongKind(_))))
}

pub(crate) fn unbound(facts: &Facts<'_>) -> Result<Vec<Subject>, Gap> {
    of_cluster(facts, |it| is_waiting(it) || it.metadata.deletion_timestamp.is_some())
}

/// These OBCs, unless their StorageClass is of another cluster or provisioner.
pub(crate) fn of_cluster(facts: &Facts<'_>, is_meant: fn(&BucketClaim) -> bool) -> Result<Vec<Subject>, Gap> {
    let (ns, (obcs, classes)) =
        (&facts.cluster()?.ns, both(facts.list::<BucketClaim>(None, Select::all()), facts.storage_classes())?);
    let is_foreign = |name: &str| classes.iter().any(|it| it.metadata.name == name && !is_of_cluster(it, ns));
    let own = obcs.iter().filter(|it| is_meant(it) && !is_foreign(&it.spec.storage_class_name));
    // Its class may be gone.
    let own =
        own.filter(|it| it.metadata.labels.get("bucket-provisioner").is_none_or(|it| it.contains("ceph.rook.io")));
    Ok(own.map(|it| Subject::of::<BucketClaim>(&it.metadata)).collect())
}

fn is_waiting(claim: &BucketClaim) -> bool {
    let meta = &claim.metadata;
    let waits = ["", "Pending", "Failed"].contains(&claim.status.phase.as_str());
    waits && meta.deletion_timestamp.is_none()
}

/// The cause and remedy if a class of Rook names a namespace that does not exist, so that no cluster serves it.
fn missing_namespace(facts: &Facts<'_>, class: &StorageClass) -> Result<Option<(Text, Remedy)>, Gap> {
    if !class.provisioner.ends_with(PROVISIONER) {
        return Ok(None);
    }
    let to = [Referent::Namespace];
    match references::wrong(facts, kinds::STORAGE_CLASS, &references::of_class(class), &to) {
        // Bundles of other tools hold only some namespaces.
        Err(Gap::Unknown(Unknown { why: Why::NotCaptured | Why::Part, .. })) => Ok(None),
        wrong => Ok(wrong?.pop().map(|it| (it.cause(), it.remedy()))),
    }
}

/// The provisioner that the operator answers to for a cluster in this namespace.
fn answers_to(config: &ConfigMap, ns: &str) -> String {
    let setting = |key: &str| config.data.get(key).map(String::as_str).filter(|value| !value.is_empty());
    match setting("ROOK_OBC_PROVISIONER_NAME_PREFIX") {
        Some(prefix) => format!("{prefix}.{PROVISIONER}"),
        None if setting("ROOK_OBC_WATCH_OPERATOR_NAMESPACE") == Some("true") => format!("{ns}.{PROVISIONER}"),
        None => PROVISIONER.to_owned(),
    }
}

/// The operator's last error about this PVC.
fn said<'l>(claim: &BucketClaim, pod: &'l PodRow, log: &'l Log) -> Option<(&'l PodRow, &'l LogLine)> {
    Some((pod, log.last(&format!("error syncing '{}/{}'", claim.metadata.namespace, claim.metadata.name))?))
}

/// The reason the OBC is waiting and how to get it a bucket, based on the objects.
fn judged(waiting: &Waiting<'_>, answers: Option<&str>, stores: &[ObjectStore]) -> (Text, Remedy) {
    let name = &waiting.claim.spec.storage_class_name;
    let stores = stores.iter().take(3).map(|store| &store.metadata);
    let Some(class) = waiting.class else {
        let remedy = Remedy::proved(say!("create StorageClass {}, or recreate the OBC with one that exists", name));
        let creations = stores.filter(|_| answers.is_some()).map(|store| {
            let class = json!({
                "apiVersion": "storage.k8s.io/v1",
                "kind": "StorageClass",
                "metadata": {"name": name},
                "provisioner": answers,
                "reclaimPolicy": "Retain",
                "parameters": {"objectStoreName": store.name, "objectStoreNamespace": store.namespace},
            });
            let create = Mutation::Create(Object::of(Resource::StorageClass, "", name), class);
            Command::from(create).when(format!("for buckets in {}", store.name))
        });
        return (say!("there is no StorageClass {}", name), remedy.steps(creations));
    };

    // A class with an endpoint needs no CephObjectStore.
    if waiting.store.is_none() && !class.parameters.contains_key("endpoint") {
        let store = format!("{:?}", class.parameters.get("objectStoreName").map_or("", String::as_str));
        let remedy = say!(
            "create CephObjectStore {}, or recreate StorageClass {} with the name of one that exists",
            store,
            name
        );
        let remedy = Remedy::proved(remedy).steps(stores.map(|store| {
            recreate_class(name, &json!({"parameters": {"objectStoreName": store.name}}))
                .when(format!("for buckets in {}", store.name))
        }));
        return (say!("StorageClass {} references CephObjectStore {}, which does not exist", name, store), remedy);
    }
    if let Some(answers) = answers.filter(|answers| *answers != class.provisioner) {
        let remedy = Remedy::proved(say!(
            "recreate StorageClass {} with provisioner {} (the field is immutable), then recreate the pending OBCs",
            name,
            answers
        ))
        .step(recreate_class(name, &json!({"provisioner": answers})).when("unless another operator serves this class"));
        return (
            say!(
                "the operator serves provisioner {}, but StorageClass {} specifies {}",
                answers,
                name,
                class.provisioner
            ),
            remedy,
        );
    }
    let why = match (waiting.said, waiting.store) {
        (Some((_, line)), _) => say!("{}", innermost(line.text.trim_end_matches(", requeuing"))),
        (None, Some(store)) if store.status.phase != "Ready" => {
            say!("CephObjectStore {} is {}, not Ready", store.metadata.name, format!("{:?}", store.status.phase))
        }
        _ => say!("the operator reports no error for it"),
    };
    (why, Remedy::open(say!("fix the cause; the operator retries automatically")))
}

fn finding(why: &Text, remedy: Remedy, group: &[Waiting<'_>]) -> Option<Finding> {
    let objects: Vec<ObjectRef> = group.iter().map(|it| ObjectRef::of::<BucketClaim>(&it.claim.metadata)).collect();
    let (first, Waiting { claim, class, .. }) = objects.first().zip(group.first())?;
    let summary = Summary::quoting(say!("{} gets no bucket", name_some(&objects, 0)), &why);
    let phase =
        if claim.status.phase.is_empty() { "none: no controller has picked it up" } else { &claim.status.phase };
    let said = group.iter().find_map(|it| it.said);
    let store = group.iter().find_map(|it| Some(ObjectRef::of::<ObjectStore>(&it.store?.metadata)));
    let asks =
        class.map(|it| Evidence::field(&ObjectRef::of::<StorageClass>(&it.metadata), "provisioner", &it.provisioner));
    Some(
        about(Severity::Warning, &objects, summary, remedy)?
            .also(class_objects(group.iter().filter_map(|it| it.class)))
            .also(store)
            .since(group.iter().filter_map(|it| it.claim.metadata.creation_timestamp).min())
            .evidence([Evidence::field(first, "status.phase", phase)])
            .evidence(asks)
            .evidence(said.map(|(pod, line)| Evidence::log(&pod.ns, &pod.name, OPERATOR, line))),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_operators_settings_name_the_provisioner() {
        for (prefix, own, expected) in [
            ("", "", "ceph.rook.io/bucket"),
            ("", "true", "rook-ceph.ceph.rook.io/bucket"),
            ("", "false", "ceph.rook.io/bucket"),
            ("s3", "true", "s3.ceph.rook.io/bucket"),
        ] {
            let data = [("ROOK_OBC_PROVISIONER_NAME_PREFIX", prefix), ("ROOK_OBC_WATCH_OPERATOR_NAMESPACE", own)];
            let data = data.into_iter().map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
            let config = ConfigMap { data, ..ConfigMap::default() };
            assert_eq!(answers_to(&config, "rook-ceph"), expected);
        }
    }
}
