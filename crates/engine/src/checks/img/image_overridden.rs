use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{Other, image_of, others};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::rook::operator;
use crate::cluster::rook::operator::DO_NOT_RECONCILE;
use crate::facts::{Cluster, Facts, Gap, both, kinds};
use crate::hazard::Hazard;
use crate::objects::kube::{Deployment, ManagedFields};
use crate::objects::rook::CephCluster;
use crate::products::version::image_version;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A daemon's image was set by hand, or an image override has no effect.
    ///
    /// # What it looks at
    /// Daemons whose Deployment has an image other than `spec.cephVersion.image`, set by someone other than the
    /// operator (managedFields); and fields such as `imageOverrides` that were applied to the CephCluster and dropped
    /// by the server.
    ///
    /// # Why it matters
    /// Rook uses one image for all Ceph daemons and has no field for a per-daemon image (issues 14965 and 15849 were
    /// closed). A hand-edited image is reverted at the next reconcile, or stays forever under the label
    /// `ceph.rook.io/do-not-reconcile`, where upgrades skip it. A dropped field does nothing at all.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get deployments -l rook_cluster=<ns> -o wide` and
    /// `kubectl -n <ns> get deployment <name> -o yaml --show-managed-fields`.
    ///
    /// # Fix
    /// Ask why the other image was needed and whether the CephCluster's image covers that. Then remove the label, and
    /// the operator restores its image. A custom build for all daemons belongs in `spec.cephVersion.image`.
    ///
    /// # References
    /// Rook issues 14965 and 15849; CRDs/Cluster, "Ceph container images".
    "IMG003" "image-overridden" Img,
    needs: [Discovery, CephClusters, DaemonDeployments, Objects],
    breaks: Release,
}

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable("an external cluster's daemons run elsewhere"));
    }
    let (object, rows) = both(facts.ceph_cluster(), facts.daemon_deployments())?;
    let mut others = rarest_first(others(rows, object));
    // The cluster's previous image, until the operator has accepted the new one.
    others.retain(|other| other.image != object.status.version.image);
    let each = facts.each(others, |facts, other| facts.object::<Deployment>(&cluster.ns, other.deployment))?;
    let edited = each.seen.iter().filter_map(|(other, deployment)| {
        let deployment = (*deployment)?;
        let is_skipped = deployment.metadata.labels.contains_key(DO_NOT_RECONCILE);
        let remedy = remedy(cluster, other, &object.spec.ceph_version.image, is_skipped);
        Some(finding(object, other, editor(deployment, other.kind)?, remedy))
    });
    let dropped = dropped(object).map(|fields| pruned(object, &fields));
    Ok(Answered::judged(edited.chain(dropped).collect()).blind(each.blind))
}

/// An image edited by hand is rare; one that is shared by many is the last upgrade's. Not all can be opened.
fn rarest_first(mut others: Vec<Other<'_>>) -> Vec<Other<'_>> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for other in &others {
        *counts.entry(other.image).or_default() += 1;
    }
    others.sort_by_key(|other| counts.get(other.image).copied());
    others
}

/// The last writer of the image, if not the operator.
fn editor<'d>(deployment: &'d Deployment, container: &str) -> Option<&'d ManagedFields> {
    let container = format!("k:{{\"name\":\"{container}\"}}");
    let path = ["f:spec", "f:template", "f:spec", "f:containers", &container, "f:image"];
    deployment.metadata.written_by(&path).filter(|entry| !entry.manager.starts_with("rook"))
}

fn finding(cluster: &CephCluster, other: &Other<'_>, by: &ManagedFields, remedy: Remedy) -> Finding {
    let ns = &cluster.metadata.namespace;
    let wanted = &cluster.spec.ceph_version.image;
    let object = ObjectRef::new(kinds::DEPLOYMENT, ns, other.deployment);
    let summary = say!(
        "{}.{} runs image {}, set manually ({}), instead of the cluster's {}",
        other.kind,
        other.id,
        other.image,
        by.manager,
        wanted
    );
    let excerpt = format!("{} by {} ({})", other.image, by.manager, by.operation);
    let has = Evidence::field(&object, format!("image of {}", other.kind), excerpt).at(by.time);
    let seen = [has, image_of(cluster)];
    Finding::warning(object, summary, remedy).at([Place::daemon(other.kind, other.id)]).since(by.time).evidence(seen)
}

/// The operator does not watch the image of a Deployment: it restores it when it reconciles the cluster.
fn remedy(cluster: &Cluster, other: &Other<'_>, wanted: &str, is_skipped: bool) -> Remedy {
    let warned =
        |step: Command| if is_downgrade(other.image, wanted) { step.with_hazard(Hazard::Downgrade) } else { step };
    let restart = warned(operator::restart(&cluster.operator_ns));
    if !is_skipped {
        return Remedy::proved(say!(
            "find out what it was for and whether {} includes that; then restart the operator, which restores the cluster's image",
            wanted
        ))
        .step(restart);
    }
    Remedy::proved(say!(
        "find out what it was for and whether {} includes that; then remove the label: the operator restores the cluster's image",
        wanted
    ))
    .step(warned(Mutation::patch(Object::deployment(&cluster.ns, other.deployment), json!({"metadata": {"labels": {DO_NOT_RECONCILE: null}}})).into()))
    .step(restart)
}

pub fn is_downgrade(from: &str, to: &str) -> bool {
    image_version(from).zip(image_version(to)).is_some_and(|(from, to)| from > to)
}

/// Fields about images in what was applied that Rook does not know.
fn dropped(cluster: &CephCluster) -> Option<Vec<String>> {
    let applied: Value = serde_json::from_str(cluster.metadata.annotations.get(LAST_APPLIED)?).ok()?;
    let mut found = Vec::new();
    collect("spec", applied.get("spec")?, &mut found);
    (!found.is_empty()).then_some(found)
}

/// Fields whose content is free, at any depth: what is named there is no field of Rook's.
const FREE: &[&str] = &[
    "cephVersion",
    "cephConfig",
    "cephConfigFromSecret",
    "config",
    "connectionDetails",
    "placement",
    "metadata",
    "annotations",
    "labels",
];

fn collect(path: &str, value: &Value, found: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            for (key, value) in fields.iter().filter(|(key, _)| !FREE.contains(&key.as_str())) {
                let path = format!("{path}.{key}");
                if key.to_lowercase().contains("image") {
                    found.push(path);
                } else {
                    collect(&path, value, found);
                }
            }
        }
        Value::Array(items) => {
            items.iter().enumerate().for_each(|(at, item)| collect(&format!("{path}[{at}]"), item, found));
        }
        _ => {}
    }
}

fn pruned(cluster: &CephCluster, fields: &[String]) -> Finding {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let list = fields.join(", ");
    let summary = say!("{} was applied to the CephCluster and dropped: Rook has no per-daemon image", list);
    let remedy = Remedy::proved(say!(
        "remove {} from the manifest; the one image for all daemons belongs in spec.cephVersion.image",
        list
    ));
    let line = Evidence::field(&object, format!("metadata.annotations[{LAST_APPLIED}]"), &list);
    Finding::warning(object, summary, remedy).detail("dropped").evidence([line, image_of(cluster)])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::objects::kube::Meta;

    #[test]
    fn fields_that_rook_does_not_know_are_told() {
        let dropped = |spec: Value| {
            let applied = json!({"spec": spec}).to_string();
            let metadata = Meta { annotations: [(LAST_APPLIED.to_owned(), applied)].into(), ..Meta::default() };
            dropped(&CephCluster { metadata, ..CephCluster::default() })
        };
        assert_eq!(dropped(json!({"cephVersion": {"image": "x", "imagePullPolicy": "Always"}})), None);
        let fields = dropped(json!({"mgr": {"image": "y"}, "imageOverrides": {"osd": "z"}}));
        assert_eq!(fields, Some(vec!["spec.imageOverrides".to_owned(), "spec.mgr.image".to_owned()]));
        let free =
            json!({"cephConfig": {"mgr": {"mgr/cephadm/container_image_nvmeof": "x"}}, "labels": {"image": "y"}});
        assert_eq!(dropped(free), None);
        let nodes = dropped(json!({"storage": {"nodes": [{"name": "w1", "image": "z"}]}}));
        assert_eq!(nodes, Some(vec!["spec.storage.nodes[0].image".to_owned()]));
    }
}
