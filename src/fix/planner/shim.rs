//! Removes Multus' busy shim from a node, in a copy of the init container that fails to overwrite it.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::object::CREATED;
use super::{Draft, Drafted};
use crate::facts::kinds;
use crate::fix::consumers::Consumer;
use crate::fix::{Act, Condition, Object, Step};
use crate::say;

const FINISHES_WITHIN: u64 = 120;

impl Draft<'_> {
    pub(super) fn remove_shim(&mut self, node: &str, file: &str) -> Drafted {
        let pod = self.case.placed.finding.objects.first().filter(|it| it.kind == kinds::POD.kind);
        let pod = pod.map_or(Ok(None), |it| self.facts.whole(kinds::POD, &it.namespace, &it.name))?;
        let found = pod
            .filter(|it| it["spec"]["nodeName"] == node)
            .and_then(|it| Some((it, remover(it, file, self.facts.now())?)));
        let (multus, whole) = found.ok_or_else(|| say!("no init container of Multus on {} mounts {}", node, file))?;
        let (multus, object) = (Object::of(kinds::POD, multus), Object::of(kinds::POD, &whole));
        let finished = Consumer::Finished { ns: object.namespace.clone(), name: object.name.clone() };
        let until = Condition::ConsumersWork { consumers: vec![finished] };
        self.add([
            Step::new(say!("remove {} on {} with the pod {}", file, node, object.name), Act::Create { object, whole })
                .guard(Condition::StillDown { ns: multus.namespace, pod: multus.name }),
            Step::wait(say!("wait until {}", until.text()), until, FINISHES_WITHIN),
        ]);
        Ok(())
    }
}

/// The Multus pod owns it, so it is deleted with that.
fn remover(multus: &Value, file: &str, now: Timestamp) -> Option<Value> {
    let (metadata, spec) = (&multus["metadata"], &multus["spec"]);
    let (directory, name) = file.rsplit_once('/')?;
    let is_directory =
        |it: &&Value| it["hostPath"]["path"].as_str().is_some_and(|it| it.trim_end_matches('/') == directory);
    let volume = spec["volumes"].as_array()?.iter().find(is_directory)?;
    let mounts = |it: &&Value| {
        it["volumeMounts"].as_array().is_some_and(|all| all.iter().any(|it| it["name"] == volume["name"]))
    };
    let failing = multus["status"]["initContainerStatuses"].as_array()?.iter().find(|it| it["ready"] != true)?;
    let init = spec["initContainers"].as_array()?.iter().filter(mounts).find(|it| it["name"] == failing["name"])?;
    let container = json!({
        "name": "rm", "image": init["image"], "imagePullPolicy": "IfNotPresent", "command": ["rm", "-f", format!("/cni/{name}")],
        "resources": init["resources"], "securityContext": init["securityContext"],
        "volumeMounts": [{"name": volume["name"], "mountPath": "/cni"}],
    });
    let owner = json!({"apiVersion": "v1", "kind": "Pod", "name": metadata["name"], "uid": metadata["uid"]});
    Some(json!({
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {
            "name": format!("rookdoctor-rm-{}", now.as_second()), "namespace": metadata["namespace"],
            "annotations": {CREATED: "true"}, "ownerReferences": [owner],
        },
        "spec": {
            "nodeName": spec["nodeName"], "hostNetwork": true, "restartPolicy": "Never", "activeDeadlineSeconds": FINISHES_WITHIN,
            "automountServiceAccountToken": false, "tolerations": [{"operator": "Exists"}],
            "volumes": [volume], "containers": [container],
        },
    }))
}
