//! A container that is killed at its memory limit.

use jiff::SignedDuration;
use serde_json::{Value, json};

use super::component::{Component, SetIn, sidecar_key};
use super::setting::{Field, settings};
use super::{Workload, readable};
use crate::action::{Mutation, Object};
use crate::check::{Culprit, Flaw, ValueSource};
use crate::check::{ObjectRef, Remedy};
use crate::cluster::kube::quantity::{MIB, bytes, text};
use crate::cure::net::change_daemon_set;
use crate::facts::{Facts, Gap, kinds};
use crate::objects::kube::{Container, ContainerStatus, Node, Pod, PodSpec, Terminated};
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;

/// In MiB, for a sidecar and for a container of no known component.
const ANY_CONTAINER: u32 = 256;
/// In MiB: no daemon of Ceph starts with less, and neither does ceph-volume.
const LEAST_TO_START: f64 = 24.0;
/// Documented in units of 1000; a limit of `2G` is not too small for 2 GiB.
pub(crate) const SLACK: f64 = 0.9;
/// How runc fails to start a container within its limit.
const NO_ROOM_TO_START: [&str; 2] = ["container init was OOM-killed", "unable to set memory limit to"];
const LIMIT: &[&str] = &["limits", "memory"];

/// The least limit to which a container is raised, in bytes.
fn least(component: Option<&Component>, container: &str) -> f64 {
    f64::from(component.filter(|_| sidecar_key(container).is_none()).map_or(ANY_CONTAINER, |it| it.memory)) * MIB
}

fn component(pod: &Pod) -> Option<&'static Component> {
    Workload::of_pod(pod).map(|it| it.component)
}

pub(crate) fn limit(container: &Container) -> Option<f64> {
    bytes(&text(container.resources.limits.get("memory")?))
}

/// Twice the limit that was too small, and no less than the component is known to work with.
pub(crate) fn raised(component: Option<&Component>, container: &str, limit: f64) -> String {
    format!("{}Mi", ((2.0 * limit).max(least(component, container)) / MIB).ceil() as u64)
}

/// Whether the limit is so low that it explains a kill, whatever the load was.
pub(crate) fn is_far_too_low(pod: &Pod, container: &Container) -> bool {
    limit(container).is_some_and(|it| it < least(component(pod), &container.name) / 8.0)
}

/// The end of a container that was killed for memory. The runtime misses some of these kills, and reports only the signal or
/// a failed start.
pub(crate) fn kill<'s>(pod: &Pod, container: &Container, status: &'s ContainerStatus) -> Option<&'s Terminated> {
    let end = status.terminated()?;
    // After a failed probe the kubelet sends SIGKILL too, but only when the grace period is over.
    let grace = SignedDuration::from_secs(pod.spec.termination_grace_period_seconds.unwrap_or(30));
    let is_early = end.finished_at.zip(end.started_at).is_some_and(|(end, start)| end.duration_since(start) <= grace);
    let is_signalled =
        end.got_sigkill() && end.reason == "Error" && !status.ready && (is_early || container.liveness_probe.is_none());
    let is_unreported = is_signalled || NO_ROOM_TO_START.iter().any(|it| end.message.contains(it));
    let is_killed = end.is_oom_killed() || (is_unreported && is_far_too_low(pod, container));
    (is_killed || has_lost_child(pod, container, status)).then_some(end)
}

/// If the kernel kills a child, such as ceph-volume, the script around it exits with an error of its own.
pub(crate) fn has_lost_child(pod: &Pod, container: &Container, status: &ContainerStatus) -> bool {
    let has_failed = status.terminated().is_some_and(|it| it.reason == "Error" && !it.got_sigkill());
    has_failed && !status.ready && starts_no_ceph_program(pod, container)
}

fn starts_no_ceph_program(pod: &Pod, container: &Container) -> bool {
    let is_of_ceph =
        component(pod).is_some_and(|it| matches!(it.set_in, SetIn::Cluster { .. } | SetIn::Resource { .. }));
    is_of_ceph && is_far_too_low(pod, container) && limit(container).is_some_and(|it| it < LEAST_TO_START * MIB)
}

pub(crate) fn is_killed(pod: &Pod) -> bool {
    pod.containers().any(|(container, status)| status.and_then(|it| kill(pod, container, it)).is_some())
}

/// The selector and the main container of all daemons that get their limit where this pod does, if it is one of Ceph that was killed.
pub fn killed_daemons(pod: &Pod) -> Option<(String, &'static str)> {
    let component = component(pod).filter(|_| is_killed(pod))?;
    let pair = |key: &str| Some(format!("{key}={}", pod.metadata.labels.get(key)?));
    let selector = match component.set_in {
        SetIn::Cluster { .. } => pair("app")?,
        SetIn::Resource { label, .. } => format!("{},{}", pair("app")?, pair(label)?),
        _ => return None,
    };
    Some((selector, component.container))
}

/// Whether only sidecars are killed, while another container exits with an error, which their limits do not explain.
pub(crate) fn fails_beside_sidecar(pod: &Pod) -> bool {
    let all = pod.containers().filter_map(|(container, status)| Some((container, status?)));
    let (killed, others): (Vec<_>, Vec<_>) = all.partition(|(it, status)| kill(pod, it, status).is_some());
    let is_sidecar = |container: &Container| sidecar_key(&container.name).is_some();
    let has_failed =
        |status: &ContainerStatus| !status.ready && status.terminated().is_some_and(|it| it.exit_code != 0);
    !killed.is_empty()
        && killed.iter().all(|(it, _)| is_sidecar(it))
        && others.iter().any(|(it, status)| !is_sidecar(it) && has_failed(status))
}

/// The limit where it is set. Its flaw is `NotApplied` if that is higher already, and it is not set if a LimitRange gave the pod one.
///
/// `None` if the setting is not known, is lower still than the pod's limit, or the node has no room for a higher one.
pub(crate) fn culprit(facts: &Facts<'_>, pod: &Pod, container: &str) -> Result<Option<Culprit>, Gap> {
    let Some((workload, current)) = Workload::of_pod(pod).zip(pod.container(container).and_then(limit)) else {
        return Ok(None);
    };
    let all = settings(facts, &workload, Field::Resources(container))?;
    let Some(setting) = all.iter().find(|it| !it.get(LIMIT).is_null()).or(all.last()) else { return Ok(None) };
    let is_set = !setting.get(LIMIT).is_null();
    let configured = bytes(&text(setting.get(LIMIT)));
    if is_set && configured != Some(current) {
        let had_more = |old: &PodSpec| {
            old.containers.iter().any(|it| it.name == container && limit(it).is_none_or(|it| it > current))
        };
        let (mut culprit, rollback) = (setting.culprit(LIMIT, Flaw::NotApplied), workload.stalled_rollback(facts)?);
        if let Some(rollback) = rollback.zip(workload.previous(facts)?.filter(had_more)).map(|(it, _)| it) {
            let does = say!(
                "{} is {} already, but Rook may not update a daemon that is down: roll back its Deployment",
                culprit.field,
                culprit.name()
            );
            culprit = culprit.fitting((setting.get(LIMIT).clone(), ValueSource::Computed), does, rollback.into());
        }
        return Ok((configured > Some(current)).then_some(culprit));
    }
    // `fix --yes` raises the limits of the components that are safe to restart, and does nothing else to them. It applies no rollback.
    let is_attended = !workload.component.is_safe_to_restart || workload.stalled_rollback(facts)?.is_some();
    let restores_all = is_set && is_attended && pod.container(container).is_some_and(|it| is_far_too_low(pod, it));
    let node = Some(&pod.spec.node_name).filter(|it| !it.is_empty());
    let node = readable(node.map_or(Ok(None), |it| facts.fresh().object::<Node>("", it)))?;
    let allocatable = node.and_then(|it| bytes(&text(it.status.allocatable.get("memory")?)));
    let known = workload.known_good(facts, |spec: &PodSpec, origin| {
        let other = spec.containers.iter().chain(&spec.init_containers).find(|it| it.name == container)?;
        let value = other.resources.limits.get("memory");
        let is_enough = match limit(other) {
            // A peer may be on a larger node.
            Some(limit) if origin == ValueSource::Peer && allocatable.is_none_or(|it| limit > it) => false,
            Some(limit) => limit > current && limit >= least(Some(workload.component), container) / 8.0,
            None => restores_all && origin == ValueSource::Previous,
        };
        let request = other.resources.requests.get("memory").filter(|_| origin == ValueSource::Previous);
        is_enough.then(|| (value.cloned().unwrap_or_default(), request.cloned().unwrap_or_default()))
    })?;
    let ((value, request), origin) = known
        .unwrap_or(((raised(Some(workload.component), container, current).into(), Value::Null), ValueSource::Computed));
    // Without a request, such a limit keeps the pod off its node.
    if origin == ValueSource::Computed && allocatable.is_some_and(|it| bytes(&text(&value)) > Some(it)) {
        return Ok(None);
    }
    let (field, object) = (setting.field(LIMIT), setting.object());
    let mut summary = match &value {
        Value::Null => say!("remove {} from {}", field, object),
        value => say!("raise {} in {} to {}", field, object, text(value)),
    };
    let mut patch = json!({"limits": {"memory": value}});
    // With the same request too, the pods that the update has not reached need no restart.
    let amount = |it: &Value| bytes(&text(it));
    if restores_all
        && origin == ValueSource::Previous
        && amount(&request) != amount(setting.get(&["requests", "memory"]))
    {
        summary = say!("{} and restore its request", summary);
        patch["requests"] = json!({"memory": request});
    }
    workload.blame_with(facts, (setting, LIMIT, &Flaw::TooLow), (patch, origin), summary)
}

/// The same from the pod alone, for a workload that no operator writes. Any other pod is blamed itself, without a right value.
pub(crate) fn culprit_in_workload(pod: &Pod, container: &str) -> Option<Culprit> {
    let (own, field) = (pod.container(container)?, format!("containers[{container}].resources.limits.memory"));
    let value = own.resources.limits.get("memory")?.clone();
    let is_written = component(pod).is_some_and(|it| it.set_in != SetIn::Workload);
    let kind = [kinds::DEPLOYMENT, kinds::DAEMON_SET]
        .into_iter()
        .find(|it| pod.workload().is_some_and(|(kind, _)| kind == it.kind));
    let Some((kind, (_, name))) = kind.zip(pod.workload()).filter(|_| !is_written) else {
        return Some(Culprit::new(ObjectRef::pod(pod), field, value, Flaw::TooLow));
    };
    let (ns, right) = (&pod.metadata.namespace, raised(component(pod), container, limit(own)?));
    let edit = Edit::Container { name: container.into(), patch: json!({"resources": {"limits": {"memory": right}}}) };
    let (does, step) =
        (say!("give {} more memory", container), Command::from(Mutation::Edit(Object::new(kind.kind, ns, name), edit)));
    Some(Culprit::new(ObjectRef::new(kind, ns, name), field, value, Flaw::TooLow).fitting(
        (right.into(), ValueSource::Computed),
        does,
        step,
    ))
}

/// For a container of such a workload that was killed. The pod of a DaemonSet is also replaced.
pub(crate) fn remedy_in_workload(pod: &Pod, container: &str) -> Remedy {
    let Some(culprit) = culprit_in_workload(pod, container) else {
        return Remedy::proved(say!(
            "free memory on {}: {} has no limit, so the node itself ran out",
            pod.spec.node_name,
            container
        ));
    };
    let mut remedy = culprit.remedy();
    match remedy.steps.pop_if(|_| culprit.object.kind == kinds::DAEMON_SET.kind) {
        Some(change) => change_daemon_set(remedy, pod, change),
        None => remedy,
    }
}

/// For a check other than NODE009 that has found a limit to be too low. `None` if the setting is not known, or is corrected.
pub(crate) fn remedy(facts: &Facts<'_>, pod: &Pod, container: &str) -> Result<Option<Remedy>, Gap> {
    let culprit = culprit(facts, pod, container)?.filter(|it| it.flaw == Flaw::TooLow);
    Ok(culprit.map(|it| it.with_step(Command::correcting_setting).remedy()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn twice_the_limit_and_never_below_the_minimum() {
        for (workload, limit, expected) in [
            ("rook-ceph-mgr-a", "512Mi", "1024Mi"),
            ("rook-ceph-mgr-a", "100Mi", "512Mi"),
            ("rook-ceph-mds-a", "4Gi", "8192Mi"),
            ("rook-ceph-mds-a", "12Mi", "4096Mi"),
            ("rook-ceph-osd-prepare-a", "50Mi", "1200Mi"),
            ("rook-ceph-exporter-a", "100M", "191Mi"),
        ] {
            assert_eq!(raised(Component::of(workload), "main", bytes(limit).unwrap()), expected, "{workload} {limit}");
        }
    }
}
