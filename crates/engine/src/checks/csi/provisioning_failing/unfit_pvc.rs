//! A PVC that asks for what its class or its snapshot cannot give. Its spec is immutable, so it is created again.

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::kube::quantity::bytes;
use crate::facts::{Facts, Gap, Select, kinds, optional};
use crate::objects::kube::{Claim, Pod, StorageClass};
use crate::products::ceph_csi::family;
use crate::products::gitops::Owner;
use crate::references::BETA_CLASS;
use crate::say;
use crate::shell::Command;

/// The field that cannot work, and the values that can.
struct Unfit {
    cause: Text,
    field: &'static str,
    value: String,
    cure: Text,
    /// Patches of the spec, each with its condition.
    patches: Vec<(Value, Option<&'static str>)>,
}

/// `changes_mode` is the provisioner's word, as the mode of a snapshot is not read.
pub(crate) fn explain(
    facts: &Facts<'_>,
    (pvc, class): (&Claim, &StorageClass),
    changes_mode: bool,
    mut finding: Finding,
) -> Result<Finding, Gap> {
    let (ns, name) = (&pvc.metadata.namespace, &pvc.metadata.name);
    let source = &pvc.spec.data_source;
    let is_shared_image =
        family(&class.provisioner) == Some("rbd") && pvc.spec.access_modes.iter().any(|it| it == "ReadWriteMany");
    if !is_shared_image && source.kind != kinds::VOLUME_SNAPSHOT.kind {
        return Ok(finding);
    }
    let Some(whole) = optional(facts.whole(kinds::CLAIM, ns, name))?.flatten() else { return Ok(finding) };
    let spec = &whole["spec"];
    let is_block = spec["volumeMode"] == "Block";
    let unfit = match () {
        () if changes_mode => Some(other_mode(is_block)),
        () if is_shared_image && !is_block => Some(shared_image(facts, pvc, class)?),
        () if source.name.is_empty() => None,
        () => optional(facts.whole(kinds::VOLUME_SNAPSHOT, ns, &source.name))?
            .flatten()
            .and_then(|it| too_small(spec, it)),
    };
    let Some(Unfit { cause, field, value, cure, patches }) = unfit else { return Ok(finding) };
    let pods = optional(facts.list::<Pod>(Some(ns), Select::field("status.phase=Pending")))?;
    let users = pods.map(|all| Vec::from_iter(all.iter().filter(|pod| pod.claims().any(|it| it == *name))));
    // The pod that waits for it expects its present mode.
    if changes_mode && users.as_ref().is_some_and(|it| !it.is_empty()) {
        return Ok(finding);
    }
    let Some(clause) = finding.summary.cause.quoted() else { return Ok(finding) };
    *clause = cause;
    let remedy = match owner(pvc, users.as_deref().unwrap_or_default()) {
        Some(owner) => Remedy::proved(say!(
            "change its template in {}: {}. Then delete the PVC, only while it is Pending, and let it be created again",
            owner,
            cure
        )),
        None => {
            Remedy::proved(say!("create the PVC again: {}", cure)).steps(patches.into_iter().map(|(spec, when)| {
                let step = Command::from(Mutation::Recreate(Object::new("pvc", ns, name), json!({"spec": spec})));
                let when = when.or(users.is_none().then_some("unless a StatefulSet created it"));
                when.into_iter().fold(step, Command::when)
            }))
        }
    };
    let evidence = Evidence::field(&ObjectRef::of::<Claim>(&pvc.metadata), field, value);
    Ok(Finding { remedy, ..finding }.evidence([evidence]))
}

fn other_mode(is_block: bool) -> Unfit {
    let (own, wanted) = if is_block { ("Block", "Filesystem") } else { ("Filesystem", "Block") };
    Unfit {
        cause: say!("its volumeMode is {}, and that of its snapshot is {}", own, wanted),
        field: "spec.volumeMode",
        value: own.to_owned(),
        cure: say!("set volumeMode to {}", wanted),
        patches: vec![(json!({"volumeMode": wanted}), None)],
    }
}

fn shared_image(facts: &Facts<'_>, pvc: &Claim, class: &StorageClass) -> Result<Unfit, Gap> {
    let is_cephfs = |it: &&StorageClass| {
        family(&it.provisioner) == Some("cephfs") && it.parameters.get("clusterID") == class.parameters.get("clusterID")
    };
    // A snapshot or clone of RBD cannot become a CephFS volume.
    let classes = Vec::from_iter(
        facts.storage_classes()?.iter().filter(|it| pvc.spec.data_source.name.is_empty() && is_cephfs(it)),
    );
    let (cure, patch) = match classes[..] {
        [] => (
            say!("use ReadWriteOnce if one node is enough, or else a CephFS StorageClass"),
            Some((json!({"accessModes": ["ReadWriteOnce"]}), Some("if one node is enough"))),
        ),
        // It takes precedence over the field that a patch sets.
        _ if pvc.metadata.annotations.contains_key(BETA_CLASS) => {
            (say!("name a CephFS StorageClass in storageClassName, and remove the annotation {}", BETA_CLASS), None)
        }
        [only] => (
            say!("use the CephFS StorageClass {}", only.metadata.name),
            Some((json!({"storageClassName": only.metadata.name}), None)),
        ),
        _ => (say!("use a CephFS StorageClass"), Some((json!({"storageClassName": "<cephfs-class>"}), None))),
    };
    Ok(Unfit {
        cause: say!(
            "it requests ReadWriteMany with a filesystem, which the RBD StorageClass {} cannot provide",
            class.metadata.name
        ),
        field: "spec.accessModes",
        value: pvc.spec.access_modes.join(", "),
        cure,
        patches: Vec::from_iter(patch),
    })
}

fn too_small(spec: &Value, snapshot: &Value) -> Option<Unfit> {
    let (request, needed) =
        (spec["resources"]["requests"]["storage"].as_str()?, snapshot["status"]["restoreSize"].as_str()?);
    (bytes(request)? < bytes(needed)?).then(|| Unfit {
        cause: say!("it requests less space than its snapshot needs: {} instead of {}", request, needed),
        field: "spec.resources.requests.storage",
        value: request.to_owned(),
        cure: say!("request {}", needed),
        patches: vec![(json!({"resources": {"requests": {"storage": needed}}}), None)],
    })
}

/// What would create the PVC again as it is.
fn owner(pvc: &Claim, users: &[&Pod]) -> Option<String> {
    let of_set = users.iter().filter(|pod| pvc.metadata.name.ends_with(&pod.metadata.name));
    let set = of_set.filter_map(|pod| pod.metadata.controller()).find(|it| it.kind == "StatefulSet");
    let object = set.or(pvc.metadata.owner_references.first()).map(|it| format!("{} {}", it.kind, it.name));
    object.or_else(|| Owner::of(&pvc.metadata).map(|it| it.to_string()))
}
