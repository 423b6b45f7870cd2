//! Rook's own Secrets in place of one that does not exist. The user chooses them, as the class may be meant for a restricted Ceph user.

use std::collections::BTreeMap;

use serde_json::json;

use super::{Complaint, Flaw, SECRETS, is_of};
use crate::cure::storage_class::recreate_class;
use crate::facts::Cluster;
use crate::hazard::Hazard;
use crate::objects::kube::StorageClass;
use crate::products::ceph_csi::family;
use crate::shell::{Command, quoted};

pub(super) fn steps(group: &[Complaint<'_>], (ns, name): (&str, &str), cluster: &Cluster) -> Vec<Command> {
    let classes = BTreeMap::from_iter(group.iter().map(|it| (&it.class.metadata.name, it.class)));
    if cluster.without_rook || group.iter().any(|it| it.flaw != Flaw::Absent || !is_of(it.class, &cluster.ns)) {
        return Vec::new();
    }
    if group.iter().any(|it| it.is_of_mount) {
        // In any other namespace, a copy would show the key to more users.
        return Vec::from_iter(copy(classes.values().copied(), ns, name).filter(|_| ns == cluster.ns));
    }
    classes.values().filter_map(|class| replaced(class, name, &cluster.ns)).collect()
}

/// Rook's Secret for this parameter of a class.
fn secret(class: &StorageClass, key: &str) -> Option<&'static str> {
    let role = if key.contains("/node-") { "node" } else { "provisioner" };
    let name = format!("rook-csi-{}-{role}", family(&class.provisioner)?);
    SECRETS.into_iter().find(|it| *it == name)
}

fn naming<'c>(class: &'c StorageClass, name: &'c str) -> impl Iterator<Item = &'c str> {
    class
        .parameters
        .iter()
        .filter(move |(key, value)| key.ends_with("-secret-name") && *value == name)
        .map(|(key, _)| key.as_str())
}

fn replaced(class: &StorageClass, name: &str, home: &str) -> Option<Command> {
    let mut parameters = BTreeMap::new();
    for key in naming(class, name) {
        parameters.extend([(key.to_owned(), secret(class, key)?), (format!("{key}space"), home)]);
    }
    let step =
        (!parameters.is_empty()).then(|| recreate_class(&class.metadata.name, &json!({"parameters": parameters})))?;
    Some(
        step.when("to use Rook's own CSI users, which may access all pools")
            .named("use-rook-secrets")
            .correcting_setting()
            .with_hazard(Hazard::LoosenSecurity),
    )
}

/// `None` unless one Secret of Rook serves every use of the name.
fn copy<'c>(classes: impl Iterator<Item = &'c StorageClass>, ns: &str, name: &'c str) -> Option<Command> {
    let mut sources = classes.flat_map(|class| naming(class, name).map(|key| secret(class, key)));
    let source = sources.next().filter(|first| sources.all(|it| it == *first))??;
    let (ns, renamed) =
        (quoted(ns), quoted(&format!("{{apiVersion, kind, type, data, metadata: {}}}", json!({"name": name}))));
    let line = format!("kubectl -n {ns} get secret {source} -o json | jq {renamed} | kubectl -n {ns} create -f -");
    Some(
        Command::changes(line)
            .when("to use Rook's own CSI user, until its key is rotated")
            .with_hazard(Hazard::LoosenSecurity),
    )
}
