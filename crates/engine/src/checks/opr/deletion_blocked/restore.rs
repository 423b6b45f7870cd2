//! Procedures that bring back Rook resources whose deletion is blocked.

use serde_json::json;

use crate::action::Mutation;
use crate::check::{ObjectRef, Remedy};
use crate::cluster::rook::operator::OPERATOR;
use crate::cure::commands::patch_spec;
use crate::cure::known::rook_tag;
use crate::cure::recovery::plugin;
use crate::facts::{Cluster, Facts, Gap, Select, kinds, optional};
use crate::objects::kube::{Definition, Namespace};
use crate::products::rook::apply_file;
use crate::say;
use crate::shell::Command;

const FILE: &str = "rook-resources.yaml";
/// Expands to all of Rook's kinds.
const KINDS: &str = r#""$(kubectl api-resources --api-group=ceph.rook.io -o name | paste -sd, -)""#;

/// Adds the steps of a restore if the namespace is known to stay. They delete the resources first, and a terminating namespace
/// refuses to create them again.
pub(crate) fn offer(facts: &Facts<'_>, remedy: Remedy, steps: Vec<Command>) -> Result<Remedy, Gap> {
    let cluster = facts.cluster()?;
    let Some(namespace) = optional(facts.object::<Namespace>("", &cluster.ns))?.flatten() else { return Ok(remedy) };
    if namespace.metadata.deletion_timestamp.is_none() {
        return Ok(remedy.steps(steps));
    }
    let remedy = Remedy::proved(say!(
        "namespace {} is terminating too, so nothing can be restored in it. If that was a mistake, keep the disks and dataDirHostPath, back up what is left, and follow Rook's disaster recovery guide, \"Restoring the Rook cluster after the Rook namespace is deleted\"; if it was intended, follow Rook's cleanup guide",
        cluster.ns
    ));
    Ok(remedy.steps(in_order(cancel_cleanup(facts)?.into_iter().chain([backup(cluster, KINDS, FILE)]))))
}

/// Creates a resource again without touching what it owns. No steps unless its CRD is known to stay: the plugin deletes the
/// object first, and the API server creates none of a terminating kind.
pub(crate) fn resource(facts: &Facts<'_>, object: &ObjectRef) -> Result<Vec<Command>, Gap> {
    let (cluster, kind, name) = (facts.cluster()?, object.kind.to_lowercase(), &object.name);
    let crd = optional(facts.list::<Definition>(None, Select::field(format!("metadata.name={kind}s.ceph.rook.io"))))?;
    if crd.and_then(|it| it.first()).is_none_or(|it| it.metadata.deletion_timestamp.is_some()) {
        return Ok(Vec::new());
    }
    let keep_data = if object.kind == kinds::CEPH_CLUSTER.kind { cancel_cleanup(facts)? } else { None };
    let backup = backup(cluster, &format!("{kind} {name}"), &format!("{kind}-{name}.yaml"));
    let restore = Command::disrupts(plugin(cluster, &format!("restore-deleted {kind}s {name}")));
    Ok(in_order(keep_data.into_iter().chain([backup, restore])))
}

/// The same for all resources while their CRDs terminate: the CRDs must be back before the resources are created.
pub(crate) fn with_crds(facts: &Facts<'_>) -> Result<Vec<Command>, Gap> {
    let cluster = facts.cluster()?;
    let Cluster { ns, operator_ns, .. } = cluster;
    // Another cluster would keep the CRD terminating after this one is gone.
    let (Some(version), [_]) = (rook_tag(facts)?, facts.ceph_clusters()?) else { return Ok(Vec::new()) };
    let scale = |replicas| Command::from(Mutation::scale(operator_ns, OPERATOR, replicas));
    let remove = |field| format!(r#"xargs kubectl -n {ns} patch --type merge -p '{{"metadata":{{"{field}":null}}}}'"#);
    let owned = format!(
        r#"kubectl -n {ns} get secrets,configmaps,services,deployments,pvc -o 'custom-columns=:.kind,:.metadata.name,:.metadata.ownerReferences[*].apiVersion' | awk '$3 ~ /ceph.rook.io/ {{print $1 "/" $2}}'"#
    );
    let crds = apply_file("crds.yaml", version, ns, operator_ns);
    let steps = [
        backup(cluster, KINDS, FILE),
        Command::changes(format!("{owned} | {}", remove("ownerReferences"))),
        Command::destroys(format!("kubectl -n {ns} get {KINDS} -o name | {}", remove("finalizers")))
            .note("only if the step before had no error: whatever still has an owner is deleted"),
        Command::changes(format!("kubectl wait --for=delete crd/cephclusters.ceph.rook.io --timeout=5m && {crds}")),
        Command::changes(format!("kubectl create -f {FILE}")).note("AlreadyExists is harmless"),
        scale(1),
    ];
    Ok(in_order([scale(0)].into_iter().chain(cancel_cleanup(facts)?).chain(steps)))
}

/// With a cleanup policy, Rook wipes the disks after the deletion, and does not reconcile a restored cluster.
fn cancel_cleanup(facts: &Facts<'_>) -> Result<Option<Command>, Gap> {
    let confirmation = facts.ceph_cluster()?.spec.all["cleanupPolicy"]["confirmation"].as_str();
    let patch = patch_spec(facts.cluster()?, json!({"cleanupPolicy": {"confirmation": ""}}));
    Ok(confirmation
        .is_some_and(|it| !it.is_empty())
        .then(|| patch.note("with cleanupPolicy set, Rook wipes the disks")))
}

fn backup(Cluster { ns, .. }: &Cluster, resources: &str, file: &str) -> Command {
    let save = |what: &str, file: &str| format!("kubectl -n {ns} get {what} -o yaml > {file}");
    Command::changes(format!(
        "(umask 077; {} && {})",
        save("secrets,configmaps", "rook-secrets.yaml"),
        save(resources, file)
    ))
    .backs_up_to(file)
    .note("the backup contains all keys")
}

fn in_order(steps: impl Iterator<Item = Command>) -> Vec<Command> {
    steps
        .enumerate()
        .map(|(at, step)| if at == 0 { step.when("if it was a mistake") } else { step.after_that() })
        .collect()
}
