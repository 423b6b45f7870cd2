//! Pods of a driver whose container ends because its service account may not do what it has to.

use crate::check::{Evidence, Finding, Place, Severity};
use crate::cluster::csi::csi_plugins::Plugin;
use crate::cluster::csi::{is_auxiliary, not_ready, not_ready_since};
use crate::cluster::kube::refusal::Refusal;
use crate::cure::refusal::newest;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, Settled, both};
use crate::objects::kube::Pod;
use crate::{plural, say};

/// The API server's denial for the first container that keeps the pod from being ready.
fn refused<'s>(facts: &Facts<'s>, pod: &Pod) -> Result<Option<(Refusal<'s>, Evidence)>, Gap> {
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let crashes = not_ready(pod).into_iter().find(|(_, status)| status.is_some_and(|it| it.restart_count > 0));
    let Some((container, _)) = crashes else { return Ok(None) };
    let container = container.name.as_str();
    // Without its logs the pod is known to fail all the same.
    let now = facts.log(ns, name, container).settled();
    let (now, before) = both(now, facts.previous_log(ns, name, container).settled())?;
    let logs: [Option<&'s Log>; 2] = [now, before].map(Result::ok);
    let found = logs.into_iter().flatten().find_map(|log| newest(facts, log).transpose()).transpose()?;
    Ok(found.map(|(line, refusal)| (refusal, Evidence::log(ns, name, container, line))))
}

/// One finding for all pods of a workload: they have one account, so what one may not do no other may.
pub(crate) fn finding(
    facts: &Facts<'_>,
    plugin: &Plugin<'_>,
    pods: &[(&PodRow, &Pod)],
) -> Result<Option<Finding>, Gap> {
    let Some((row, pod)) = pods.first() else { return Ok(None) };
    let Some((refusal, said)) = refused(facts, pod)? else { return Ok(None) };
    let idle = not_ready(pod);
    let works = idle.iter().all(|(container, _)| is_auxiliary(&container.name));
    let names: Vec<&str> = idle.iter().map(|(container, _)| container.name.as_str()).collect();
    let count = plural!(pods.len(), "1 pod", "{} pods");
    let summary = if works {
        say!("{} fails in {} of {}: {}; volumes still work", names.join(", "), count, plugin.object(), refusal.words())
    } else {
        say!("{} fails in {} of {}: {}", names.join(", "), count, plugin.object(), refusal.words())
    };
    let severity = if works { Severity::Warning } else { Severity::Critical };

    let finding = Finding::new(severity, plugin.object(), summary, refusal.remedy(facts)?)
        .also(pods.iter().map(|(row, _)| plugin.pod_object(row)))
        .detail("rights")
        .at(pods.iter().map(|(row, _)| Place::node(&row.node)))
        .since(pods.iter().filter_map(|(_, pod)| not_ready_since(pod)).min())
        .evidence([said, Evidence::pod_row(row, &plugin.metadata.namespace)]);
    Ok(Some(finding))
}
