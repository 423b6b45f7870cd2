//! Removes what applications are started with. No pattern finds every password in a command line, and no check needs one.

use serde_json::Value;

use crate::facts::live::Line;
use crate::redact::REDACTED;

const WORKLOADS: &[&str] = &[
    "pods",
    "deployments",
    "replicasets",
    "daemonsets",
    "statefulsets",
    "jobs",
    "cronjobs",
    "replicationcontrollers",
    "controllerrevisions",
];
/// Words of the image names of Rook, CSI, the network and the API server, whose arguments the checks read.
const SYSTEM_IMAGES: &[&str] = &[
    "rook",
    "ceph",
    "rhceph",
    "cephcsi",
    "csi",
    "k8s-controller",
    "multus",
    "whereabouts",
    "kube-ovn",
    "coredns",
    "kube-proxy",
    "kube-apiserver",
    "snapshot-controller",
];

/// Removes commands, arguments, probe headers and the values of variables, if this is an application's workload.
pub(super) fn strip(plural: &str, line: &mut Line) {
    // A mirror may give Rook's images any name.
    let is_of_rook = ["rook-ceph", "csi-", "ceph-csi"].iter().any(|prefix| line.name.starts_with(prefix));
    if is_of_rook || !WORKLOADS.contains(&plural) {
        return;
    }
    let Ok(mut object) = serde_json::from_str(&line.json) else { return };
    if !has_system_image(&object) {
        remove_values(&mut object);
        line.json = object.to_string();
    }
}

fn has_system_image(value: &Value) -> bool {
    // The registry and the organization do not tell what an image is.
    let name = value["image"].as_str().and_then(|image| image.rsplit('/').next());
    let words =
        name.and_then(|name| name.split([':', '@']).next()).map(|name| format!("-{}-", name.replace(['_', '.'], "-")));
    words.is_some_and(|words| SYSTEM_IMAGES.iter().any(|word| words.contains(&format!("-{word}-"))))
        || value.as_array().is_some_and(|items| items.iter().any(has_system_image))
        || value.as_object().is_some_and(|fields| fields.values().any(has_system_image))
}

/// Deployment tools copy the spec into an annotation, some of them compressed. Backup hooks keep their commands there.
fn holds_arguments(annotation: &str, value: &str) -> bool {
    let has_field = |field: &&str| value.contains(&format!("\"{field}\"")) || value.contains(&format!("{field}:"));
    ["applied", "/original", "command"].iter().any(|part| annotation.contains(part))
        || ["containers", "command", "args", "env"].iter().any(has_field)
}

fn remove_values(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(remove_values),
        Value::Object(fields) => {
            for (name, field) in fields {
                match (name.as_str(), field) {
                    ("annotations", Value::Object(annotations)) => {
                        annotations.retain(|name, value| !holds_arguments(name, value.as_str().unwrap_or_default()));
                    }
                    ("command" | "args", Value::Array(words)) => *words = vec![REDACTED.into()],
                    ("env" | "httpHeaders", Value::Array(pairs)) => {
                        pairs.iter_mut().filter_map(|pair| pair.get_mut("value")).for_each(|it| *it = REDACTED.into());
                    }
                    (_, field) => remove_values(field),
                }
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

    fn canaries_left(image: &str) -> usize {
        let container = json!({
            "image": image, "args": ["-pCanary"], "env": [{"name": "DSN", "value": "Canary"}],
            "livenessProbe": {"exec": {"command": ["redis-cli", "-a", "Canary"]}},
        });
        let object = json!({"metadata": {"annotations": {LAST_APPLIED: "Canary"}}, "spec": {"template": {"spec": {"containers": [container]}}}});
        let mut line = Line { ns: "a".into(), name: "b".into(), json: object.to_string() };
        strip("deployments", &mut line);
        line.json.matches("Canary").count()
    }

    #[test]
    fn only_system_workloads_keep_their_arguments() {
        assert_eq!(
            ["redis:7", "ceph-team.example/redis:7", "quay.io/cephcsi/cephcsi:v3"].map(canaries_left),
            [0, 0, 4]
        );
    }
}
