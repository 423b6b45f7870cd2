//! An application's own output in Kubernetes objects: that of its probes and hooks, and the end of its log in its status.

use serde_json::Value;

use super::excerpt::excerpt;
use super::owner::{Owner, is_system_pod, owner};

/// The reasons of the Events in which the kubelet quotes a probe or a hook.
const QUOTING: [&str; 4] = ["Unhealthy", "ProbeWarning", "FailedPostStartHook", "FailedPreStopHook"];
/// With any other reason, the message of an exit is the runtime's.
const OWN_EXITS: [&str; 3] = ["Error", "Completed", "OOMKilled"];

/// Whether a pod is none of Rook, CSI, the network or Kubernetes.
pub fn is_application(pod: &Value) -> bool {
    !is_system_pod(text(pod, "/metadata/namespace"), text(pod, "/metadata/name"))
        && owner("pods", pod) == Owner::Application
}

/// Leaves only the [`excerpt`] of that output. `resource` is like `pods`.
pub(crate) fn trim_output(resource: &str, object: &mut Value) {
    match resource {
        "events" if quotes_application(object) => trim_message(object),
        "pods" if exits(object).next().is_some() && is_application(object) => exits(object).for_each(trim_message),
        _ => {}
    }
}

fn quotes_application(event: &Value) -> bool {
    QUOTING.contains(&text(event, "/reason"))
        && text(event, "/involvedObject/kind") == "Pod"
        && !is_system_pod(text(event, "/involvedObject/namespace"), text(event, "/involvedObject/name"))
}

/// The exits of a pod's containers that have a message of the program.
fn exits(pod: &mut Value) -> impl Iterator<Item = &mut Value> {
    let lists = pod.get_mut("status").and_then(Value::as_object_mut).into_iter().flat_map(|it| it.values_mut());
    let states = lists.filter_map(Value::as_array_mut).flatten().filter_map(Value::as_object_mut);
    let exits = states.flat_map(|it| it.values_mut()).filter_map(|it| it.get_mut("terminated"));
    exits.filter(|it| it["message"].is_string() && OWN_EXITS.contains(&text(it, "/reason")))
}

fn trim_message(parent: &mut Value) {
    if let Some(Value::String(message)) = parent.get_mut("message") {
        *message = excerpt(message);
    }
}

fn text<'v>(object: &'v Value, path: &str) -> &'v str {
    object.pointer(path).and_then(Value::as_str).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_output_of_applications_is_trimmed() {
        const OUTPUT: &str = "Liveness probe failed: hunter2";
        for (name, is_kept) in [("web-0", false), ("rook-ceph-osd-1-abc", true), ("kube-ovn-cni-x7k2p", true)] {
            let about = json!({"kind": "Pod", "namespace": "a", "name": name});
            let event = json!({"involvedObject": about, "reason": "Unhealthy", "message": OUTPUT});
            let status = json!({"lastState": {"terminated": {"reason": "Error", "message": OUTPUT}}});
            let pod = json!({"metadata": about, "status": {"containerStatuses": [status]}});
            for (resource, mut object) in [("events", event), ("pods", pod)] {
                trim_output(resource, &mut object);
                assert_eq!(object.to_string().contains("hunter2"), is_kept, "{object}");
                assert!(object.to_string().contains("Liveness probe failed: "), "{object}");
            }
        }
    }
}
