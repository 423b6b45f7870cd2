//! An update that blocks itself: the new pod has no place while the old one is there, and the old one stays until the new
//! one is Ready.

use serde_json::Value;

use super::scheduler::{Reason, blames_a_node};
use crate::check::{Evidence, ObjectRef};
use crate::cluster::kube::quantity::{bytes, text};
use crate::cluster::rook::daemons::rook_pods;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, both};
use crate::objects::kube::{Deployment, LabelSelector, Pod};
use crate::say;
use crate::shell::Command;

/// The obstacle that blocks a new pod.
pub(crate) struct Held {
    pub reason: Reason,
    pub commands: Vec<Command>,
    pub evidence: Vec<Evidence>,
}

/// A running pod of an earlier template of the same Deployment, if it has what the new one lacks.
pub(crate) fn held(facts: &Facts<'_>, row: &PodRow, pod: &Pod, words: &str) -> Result<Option<Held>, Gap> {
    let (Some(owner), Some(("Deployment", name))) = (pod.metadata.controller(), pod.workload()) else {
        return Ok(None);
    };
    let rows = rook_pods(facts)?.rows;
    let is_brother = |other: &&PodRow| other.ns == row.ns && other.name != row.name && other.is_of_deployment(name);
    let running: Vec<&PodRow> = rows.into_iter().filter(is_brother).filter(|other| other.is_well()).collect();
    if running.is_empty() || blames_a_node(words) {
        return Ok(None);
    }
    let deployment = facts.object::<Deployment>(&row.ns, name).settled();
    let opened = facts.each(running, |facts, other| facts.pod(&other.ns, &other.name));
    let (deployment, opened) = both(deployment, opened)?;
    let Some(deployment) = deployment.ok().flatten().filter(|it| it.spec.keeps_old_pods()) else { return Ok(None) };
    let set = |pod: &Pod| pod.metadata.controller().map(|set| set.name.clone()).filter(|set| *set != owner.name);
    let in_the_way = opened.seen.iter().filter(|(_, old)| has_what_lacks(old, pod, words));
    let Some((old, set_of_it)) = in_the_way.filter_map(|(row, old)| Some((*row, set(old)?))).next() else {
        return Ok(None);
    };
    let left = opened.seen.iter().filter(|(_, pod)| set(pod).as_ref() == Some(&set_of_it)).count() - 1;
    let is_csi = name.ends_with("provisioner") || name.ends_with("ctrlplugin");
    let meanwhile = match (opened.seen.len(), is_csi) {
        (1, true) => {
            say!(
                "until it is Ready, volumes cannot be created, deleted, resized or attached; mounted volumes keep working"
            )
        }
        (1, false) => say!("until it is Ready, no pod is doing its work"),
        _ => say!("the other pods handle the work in the meantime"),
    };
    let why = say!(
        "the old pod {} occupies its slot on {}, and the rollout keeps it until the new pod is Ready",
        old.name,
        old.node
    );
    let fix = say!(
        "scale down the old ReplicaSet so that the new pod can take the slot; {}. For the next update, set the Deployment's strategy to Recreate, or its maxUnavailable to 1",
        meanwhile
    );
    let scale = |left: usize| {
        Command::disrupts(format!("kubectl -n {} scale replicaset {set_of_it} --replicas={left}", row.ns))
    };
    let last = (left > 0).then(|| scale(0).when("once the new pod is Ready"));
    let commands = [scale(left)].into_iter().chain(last).collect();
    let strategy = &deployment.spec.strategy;
    let share = |value: &Value| if value.is_null() { "25%".to_owned() } else { text(value) };
    let unavailable = share(&strategy.rolling_update.max_unavailable);
    let object = ObjectRef::of::<Deployment>(&deployment.metadata);
    let evidence = vec![
        Evidence::pod_row(old, &row.ns),
        Evidence::field(&object, "spec.strategy", format!("{}, maxUnavailable {unavailable}", strategy.kind)),
    ];
    Ok(Some(Held { reason: Reason { why, fix, field: "strategy" }, commands, evidence }))
}

/// Whether the new pod finds what the scheduler misses where the old one is, once that is gone.
fn has_what_lacks(old: &Pod, new: &Pod, words: &str) -> bool {
    let rules = new.spec.affinity.pointer("/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution");
    let selectors = rules.and_then(Value::as_array).into_iter().flatten().filter_map(|rule| rule.get("labelSelector"));
    let mut selectors = selectors.filter_map(|it| serde_json::from_value::<LabelSelector>(it.clone()).ok());
    let asked = |pod: &Pod, what: &str| -> f64 {
        let requests = pod.spec.containers.iter().filter_map(|container| container.resources.requests.get(what));
        requests.filter_map(|value| bytes(&text(value))).sum()
    };
    let frees = |what: &str| words.contains(&format!("Insufficient {what}")) && asked(old, what) >= asked(new, what);
    (words.contains("anti-affinity") && selectors.any(|selector| selector.matches(&old.metadata.labels)))
        || (words.contains("free ports") && ports(new).any(|port| ports(old).any(|taken| taken == port)))
        || words.contains("Too many pods")
        || frees("cpu")
        || frees("memory")
}

/// The ports of its node that a pod takes.
fn ports(pod: &Pod) -> impl Iterator<Item = (u16, &str)> {
    let all = pod.spec.containers.iter().flat_map(|container| &container.ports);
    all.filter(|port| port.host_port > 0).map(|port| (port.host_port, port.protocol.as_str()))
}
