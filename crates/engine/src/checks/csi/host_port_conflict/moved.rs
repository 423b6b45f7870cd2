//! The field of a Driver or the OperatorConfig that has chosen a port, and another port that is free.

use serde_json::{Value, json};

use super::clash::Clash;
use super::ports::{Clashes, Listener, free};
use crate::action::{Mutation, Object};
use crate::check::{Culprit, Flaw, ValueSource};
use crate::cure::kept_away::serves_mounts;
use crate::cure::workloads::Workload;
use crate::cure::workloads::setting::{Field, settings};
use crate::facts::{Facts, Gap, kinds, optional};
use crate::hop::port::listeners;
use crate::say;
use crate::shell::Command;

/// It moves the listener that has lost, in its own Driver: the defaults would move its rival too.
pub(super) fn culprit(facts: &Facts<'_>, clash: &Clash<'_>, found: &Clashes<'_>) -> Result<Option<Culprit>, Gap> {
    let mut own =
        Vec::from_iter(clash.listeners.iter().filter(|it| it.plugin.is_some_and(|it| it.is_of_csi_operator())));
    own.sort_by_key(|it| it.victims.is_empty());
    for listener in own {
        if let Some(culprit) = optional(of_listener(&facts.fresh(), clash, listener, found))?.flatten() {
            return Ok(Some(culprit));
        }
    }
    Ok(None)
}

fn of_listener(
    facts: &Facts<'_>,
    clash: &Clash<'_>,
    listener: &Listener<'_>,
    found: &Clashes<'_>,
) -> Result<Option<Culprit>, Gap> {
    let Some((plugin, workload)) = listener.plugin.and_then(|it| Some((it, Workload::of_plugin(&it)?))) else {
        return Ok(None);
    };
    let (driver, container, ns) = (plugin.driver(), listener.container, &plugin.metadata.namespace);
    let is_metrics = container == "liveness-prometheus";
    // A Driver has one metrics port for both its plugins.
    if is_metrics && clash.plugins().filter(|it| it.driver() == driver).count() > 1 {
        return Ok(None);
    }
    let field = if is_metrics { Field::MetricsPort } else { Field::ExtraArgs };
    let Some(setting) = settings(facts, &workload, field)?.into_iter().next() else { return Ok(None) };
    let below: &[&str] = if is_metrics { &[] } else { &[container] };
    if with_port(setting.get(below), clash.port, 0) == *setting.get(below) {
        return Ok(None);
    }
    let Some((port, is_tested)) = free_everywhere(facts, listener, found)? else { return Ok(None) };
    let right = with_port(setting.get(below), clash.port, port);
    let section = if plugin.is_controller() { "controllerPlugin" } else { "nodePlugin" };
    let mut spec = match is_metrics {
        true => json!({"liveness": {"metricsPort": right}}),
        false => json!({section: {"containerExtraArgs": setting.value}}),
    };
    if !is_metrics {
        spec[section]["containerExtraArgs"][container] = right.clone();
    }
    let mut does = match is_tested {
        true => say!("move {} of {} to port {}, which is free on the nodes", container, driver, port),
        false => say!("move {} of {} to port {}, which no template on the host network uses", container, driver, port),
    };
    let mut restarts = Vec::new();
    if plugin.is_node_plugin() {
        let whole = facts.whole(kinds::DRIVER, ns, driver)?;
        let is_held = whole.is_some_and(|it| it["spec"]["nodePlugin"]["updateStrategy"]["type"] == "OnDelete");
        let set = facts.daemon_sets()?.iter().find(|it| it.metadata.uid == plugin.metadata.uid);
        if is_held || set.is_some_and(|it| it.spec.update_strategy.kind == "OnDelete") || serves_mounts(facts, driver)?
        {
            json_patch::merge(&mut spec, &json!({"nodePlugin": {"updateStrategy": {"type": "OnDelete"}}}));
            restarts.extend(listener.victims.iter().map(|it| Mutation::Restart(Object::pod(ns, &it.row.name))));
            does = say!(
                "{}, and delete the pods that lack their port; with the updateStrategy OnDelete the others keep their mounts",
                does
            );
        }
    }
    let patch = Mutation::patch(Object::new(&kinds::DRIVER.resource(), ns, driver), json!({"spec": spec}));
    let step = Command::of([patch].into_iter().chain(restarts));
    Ok(Some(setting.culprit(below, Flaw::Differs).fitting((right, ValueSource::Computed), does, step)))
}

/// A port, or a list of arguments, with another port.
fn with_port(value: &Value, old: u16, new: u16) -> Value {
    match value {
        Value::Array(all) => all.iter().map(|it| with_port(it, old, new)).collect(),
        Value::String(word) => {
            match word.strip_suffix(&old.to_string()).filter(|it| it.is_empty() || it.ends_with([':', '='])) {
                Some(start) => format!("{start}{new}").into(),
                None => value.clone(),
            }
        }
        _ if *value == old => new.into(),
        _ => value.clone(),
    }
}

/// No template takes it, and nothing listens on it on the nodes of this workload that can be inspected; and whether those are all.
fn free_everywhere(
    facts: &Facts<'_>,
    listener: &Listener<'_>,
    found: &Clashes<'_>,
) -> Result<Option<(u16, bool)>, Gap> {
    let read = facts.each(listener.nodes(), |facts, node| listeners(facts, node))?;
    let mut taken = found.taken.clone();
    taken.extend(read.seen.iter().filter_map(|(_, it)| *it).flat_map(|it| it.ports()));
    Ok(free(&taken)
        .find(|it| *it > listener.port)
        .map(|it| (it, read.blind.is_empty() && read.seen.iter().all(|(_, it)| it.is_some()))))
}
