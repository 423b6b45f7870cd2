//! A pod that no node takes, because of its requests, its node affinity or selector, or a taint.

use std::collections::BTreeSet;

use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::component::SetIn;
use super::setting::{Field, Setting, settings};
use super::{Workload, jobs, memory};
use crate::action::{Mutation, Object};
use crate::check::{Culprit, Flaw, ValueSource};
use crate::cluster::kube::pods::meant_for;
use crate::cluster::kube::quantity::{bytes, text};
use crate::cluster::node::hostnames::bound_node;
use crate::cluster::node::placement::{is_custom, is_tolerated};
use crate::cluster::node::whole_nodes;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::kube::{LabelSelector, Node, Pod, PodSpec, Taint, Toleration};
use crate::say;
use crate::shell::Command;

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
/// What Rook's chart requests for most pods, where no other value is known.
const DEFAULT_CPU: &str = "500m";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Obstacle {
    Rule,
    Taint,
    Request,
}

impl Obstacle {
    /// The condition of its fix among other steps.
    pub fn condition(self) -> &'static str {
        match self {
            Self::Rule => "to correct the rule",
            Self::Taint => "to add the toleration",
            Self::Request => "to lower the request",
        }
    }
}

/// `None` if no setting of the pod is seen to keep it off all nodes.
pub(crate) fn fix(facts: &Facts<'_>, pod: &Pod, message: &str) -> Result<Option<(Culprit, Obstacle)>, Gap> {
    let Some(workload) = Workload::of_pod(pod) else { return Ok(None) };
    let Some(nodes) = possible_nodes(facts, pod)?.filter(|it| !it.is_empty()) else { return Ok(None) };
    let selected = Vec::from_iter(nodes.iter().copied().filter(|it| selects(&pod.spec, it)));
    let tolerated = Vec::from_iter(selected.iter().copied().filter(|it| untolerated(it, &pod.spec).next().is_none()));
    let fix = match () {
        () if selected.is_empty() => rule(facts, &workload, &nodes)?.map(|it| (it, Obstacle::Rule)),
        () if tolerated.is_empty() => toleration(facts, &workload, &selected)?.map(|it| (it, Obstacle::Taint)),
        () => request(facts, &workload, &tolerated, message)?.map(|it| (it, Obstacle::Request)),
    };
    let is_prepare = fix.is_some() && workload.kind == "Job" && workload.component.selects_disks();
    let stuck = if is_prepare { jobs::delete_stuck(facts)? } else { Vec::new() };
    Ok(fix.map(|(fix, obstacle)| (if is_prepare { fix.followed_by(stuck) } else { fix }, obstacle)))
}

/// For a DaemonSet whose node affinity or selector matches no node, so that it has no pod.
pub(crate) fn of_daemon_set(facts: &Facts<'_>, workload: &Workload<'_>) -> Result<Option<Culprit>, Gap> {
    let nodes = nodes(facts, None)?.filter(|all| !all.is_empty() && all.iter().all(|it| !selects(workload.spec, it)));
    nodes.map_or(Ok(None), |it| rule(facts, workload, &it))
}

fn rule(facts: &Facts<'_>, workload: &Workload<'_>, nodes: &[&Node]) -> Result<Option<Culprit>, Gap> {
    match selector(facts, workload, nodes)? {
        None => affinity(facts, workload, nodes),
        fix => Ok(fix),
    }
}

/// The node that a pod is pinned to, or else all. The rule of a Job is for all nodes, and may be right for the others.
fn possible_nodes<'s>(facts: &Facts<'s>, pod: &Pod) -> Result<Option<Vec<&'s Node>>, Gap> {
    let pinned = bound_node(&facts.fresh(), pod)?.map(|it| it.name).or(meant_for(pod).map(str::to_owned));
    nodes(facts, pinned.filter(|_| pod.workload().is_none_or(|(kind, _)| kind != "Job")))
}

/// `None` unless each was read.
pub(super) fn nodes<'s>(facts: &Facts<'s>, pinned: Option<String>) -> Result<Option<Vec<&'s Node>>, Gap> {
    let facts = facts.fresh();
    let rows = optional(facts.nodes())?.unwrap_or_default().iter();
    let rows = Vec::from_iter(rows.filter(|it| pinned.as_ref().is_none_or(|name| it.name == *name)));
    whole_nodes(&facts, rows)
}

pub(super) fn terms(node_affinity: &Value) -> &[Value] {
    node_affinity[REQUIRED]["nodeSelectorTerms"].as_array().map_or(&[], Vec::as_slice)
}

/// A term that cannot be evaluated may match.
fn any_matches(terms: &[Value], node: &Node) -> bool {
    let matches = |term: &Value| {
        let Ok(term) = LabelSelector::deserialize(term) else { return true };
        term.match_expressions.iter().any(|it| ["Gt", "Lt"].contains(&&*it.operator))
            || term.matches(&node.metadata.labels)
    };
    terms.is_empty() || terms.iter().any(matches)
}

/// Whether the node has the labels that a `nodeAffinity` requires.
pub(crate) fn has_required_labels(node_affinity: &Value, node: &Node) -> bool {
    any_matches(terms(node_affinity), node)
}

fn has_labels(spec: &PodSpec, node: &Node) -> bool {
    spec.node_selector.iter().all(|(key, value)| node.metadata.labels.get(key) == Some(value))
}

pub(super) fn selects(spec: &PodSpec, node: &Node) -> bool {
    has_labels(spec, node) && any_matches(terms(&spec.affinity["nodeAffinity"]), node)
}

pub(super) fn untolerated<'n>(node: &'n Node, spec: &PodSpec) -> impl Iterator<Item = &'n Taint> {
    node.spec.taints.iter().filter(|it| !is_tolerated(it, &spec.tolerations))
}

fn selector(facts: &Facts<'_>, workload: &Workload<'_>, nodes: &[&Node]) -> Result<Option<Culprit>, Gap> {
    let is_missing =
        |(key, value): &(&String, &String)| nodes.iter().all(|it| it.metadata.labels.get(*key) != Some(value));
    let Some((key, value)) = workload.spec.node_selector.iter().find(is_missing) else { return Ok(None) };
    let Some(setting) = settings(facts, workload, Field::NodeSelector)?.pop().filter(|it| it.value[key] == **value)
    else {
        return Ok(None);
    };
    let right = match workload.previous(facts)?.filter(|old| nodes.iter().any(|it| selects(old, it))) {
        Some(old) => (old.node_selector.get(key).cloned().into(), ValueSource::Previous),
        None => (Value::Null, ValueSource::Computed),
    };
    workload.blame(facts, (&setting, &[key], &Flaw::Differs), right)
}

fn expressions(terms: &[Value]) -> Vec<&Value> {
    terms.iter().filter_map(|it| it["matchExpressions"].as_array()).flatten().collect()
}

fn affinity(facts: &Facts<'_>, workload: &Workload<'_>, nodes: &[&Node]) -> Result<Option<Culprit>, Gap> {
    let fits = |terms: &[Value]| nodes.iter().any(|it| has_labels(workload.spec, it) && any_matches(terms, it));
    let current = terms(&workload.spec.affinity["nodeAffinity"]);
    let is_culprit = |it: &Setting| {
        let own = terms(&it.value);
        nodes.iter().all(|it| !any_matches(own, it))
            && expressions(own).iter().all(|it| expressions(current).contains(it))
    };
    let Some(setting) = settings(facts, workload, Field::NodeAffinity)?.into_iter().find(is_culprit) else {
        return Ok(None);
    };
    let (own, previous) = (terms(&setting.value), workload.previous(facts)?);
    // This rule selects no disks: Rook starts the Jobs whatever it says.
    let is_of_prepare = setting.path.iter().any(|it| it == "prepareosd");
    let (right, origin) = match previous.as_ref().map(|it| terms(&it.affinity["nodeAffinity"])).filter(|it| fits(it)) {
        Some(old) if own == current => (old.to_vec(), ValueSource::Previous),
        // Rook has merged the rules of several settings into one term.
        Some(old) if own.len() == 1 && old.len() <= 1 => {
            let (before, now) = (expressions(old), expressions(current));
            let kept = expressions(own).into_iter().filter(|it| before.contains(it));
            (one_term(kept.chain(before.iter().copied().filter(|it| !now.contains(it)))), ValueSource::Previous)
        }
        // The one node of a pinned pod may have lost its label.
        _ if own.len() == 1
            && (is_of_prepare || (workload.spec.node_selector.is_empty() && workload.kind == "Deployment")) =>
        {
            (one_term(expressions(own).into_iter().filter(|it| fits(&one_term([*it])))), ValueSource::Computed)
        }
        _ => return Ok(None),
    };
    // Without the rule, Rook would look for disks on nodes that it was meant to leave alone.
    let selects_disks = workload.component.selects_disks() || setting.path.iter().any(|it| it == "all");
    if !fits(&right) || (origin == ValueSource::Computed && selects_disks && !is_of_prepare) {
        return Ok(None);
    }
    let (field, object) = (setting.field(&[]), setting.object());
    let has_other_rules = setting.value.as_object().is_some_and(|it| it.len() > 1);
    let (patch, summary) = match (&right[..], has_other_rules) {
        ([], false) => (Value::Null, say!("remove {} from {}", field, object)),
        ([], true) => (json!({REQUIRED: null}), say!("remove the required rule from {} in {}", field, object)),
        _ => (
            json!({REQUIRED: {"nodeSelectorTerms": right}}),
            say!("let {} in {} require {}", field, object, query(&right)),
        ),
    };
    let at = (&setting, &[][..], &Flaw::MatchesNothing(query(own)));
    let Some(fix) = workload.blame_with(facts, at, (patch, origin), summary)? else { return Ok(None) };
    if selects_disks { with_disk_hazard(facts, fix) } else { Ok(fix) }.map(Some)
}

fn one_term<'v>(expressions: impl IntoIterator<Item = &'v Value>) -> Vec<Value> {
    let all = Vec::from_iter(expressions);
    Vec::from_iter((!all.is_empty()).then(|| json!({"matchExpressions": all})))
}

/// `role in (storage)`
pub(super) fn query(terms: &[Value]) -> String {
    Vec::from_iter(terms.iter().filter_map(|it| Some(LabelSelector::deserialize(it).ok()?.query()))).join("; ")
}

/// The patches that add tolerations to the mons that have no node. Rook updates a mon only while the others have a quorum without it.
fn waiting_mons(facts: &Facts<'_>, workload: &Workload<'_>, added: &[Value]) -> Result<Vec<Mutation>, Gap> {
    if workload.label("app") != "rook-ceph-mon" || workload.name.ends_with("-canary") {
        return Ok(Vec::new());
    }
    const PREFIX: &str = "rook-ceph-mon-";
    let pods = optional(facts.mon_pods())?.into_iter().flatten().filter(|it| !it.placed && !it.is_replaced());
    // A canary or a maintenance pod is no mon.
    let ids = pods.filter_map(|it| it.daemon_id(PREFIX)).filter(|id| !id.contains('-'));
    let names = BTreeSet::from_iter(ids.map(|id| format!("{PREFIX}{id}")));
    let read = facts.each(names, |facts, name| facts.whole(kinds::DEPLOYMENT, workload.ns, name))?;
    let patches = read.seen.into_iter().filter_map(|(name, whole)| {
        let mut all = whole?["spec"]["template"]["spec"]["tolerations"].as_array().cloned().unwrap_or_default();
        all.retain(|it| !added.contains(it));
        all.extend_from_slice(added);
        let patch = json!({"spec": {"template": {"spec": {"tolerations": all}}}});
        Some(Mutation::patch(Object::deployment(workload.ns, &name), patch))
    });
    Ok(patches.collect())
}

fn toleration(facts: &Facts<'_>, workload: &Workload<'_>, nodes: &[&Node]) -> Result<Option<Culprit>, Gap> {
    // The taints of Kubernetes and of known controllers show another fault, or a node that is not meant for storage.
    let mut candidates = nodes.iter().filter(|it| untolerated(it, workload.spec).all(is_custom));
    let previous = workload.previous(facts)?;
    let was_tolerated = |node: &&&Node| previous.as_ref().is_some_and(|old| untolerated(node, old).next().is_none());
    let (node, origin) = match (candidates.clone().find(was_tolerated), candidates.next()) {
        (Some(node), _) => (node, ValueSource::Previous),
        (None, Some(node)) => (node, ValueSource::Computed),
        (None, None) => return Ok(None),
    };
    let (all, taints) =
        (settings(facts, workload, Field::Tolerations)?, Vec::from_iter(untolerated(node, workload.spec)));
    let configured =
        Vec::from_iter(all.iter().flat_map(|it| Vec::<Toleration>::deserialize(&it.value).unwrap_or_default()));
    let Some(setting) = all.into_iter().next() else { return Ok(None) };
    let added = Vec::from_iter(taints.iter().map(|taint| {
        let old = previous
            .iter()
            .flat_map(|it| &it.tolerations)
            .find(|it| it.covers(taint) && origin == ValueSource::Previous);
        let fields =
            old.map_or([&*taint.key, "Exists", "", &taint.effect], |it| [&it.key, &it.operator, &it.value, &it.effect]);
        let set = ["key", "operator", "value", "effect"].into_iter().zip(fields).filter(|(_, it)| !it.is_empty());
        Value::from(Map::from_iter(set.map(|(key, value)| (key.to_owned(), value.into()))))
    }));
    let missing = taints.iter().zip(&added).filter(|(it, _)| !is_tolerated(it, &configured)).map(|(_, it)| it);
    let tolerations = Vec::from_iter(setting.value.as_array().into_iter().flatten().chain(missing).cloned());
    let of_mons = waiting_mons(facts, workload, &added)?;
    let names = listed(taints.iter().map(ToString::to_string));
    let summary = say!("add a toleration for {} to {} in {}", names, setting.field(&[]), setting.object());
    let flaw = Flaw::Untolerated(taints.iter().map(ToString::to_string).collect());
    // The pod may be older than its settings.
    let fix = if taints.iter().all(|it| is_tolerated(it, &configured)) {
        let summary = say!("add the toleration to the Deployments of the mons that wait, which Rook has not updated");
        (!of_mons.is_empty()).then(|| {
            setting.culprit(&[], flaw).fitting(
                (tolerations.into(), ValueSource::Computed),
                summary,
                Command::of(of_mons),
            )
        })
    } else {
        // The last update has sent it to that node, and Rook waits for it there.
        let was_moved = origin == ValueSource::Computed
            && previous.as_ref().is_some_and(|old| old.affinity != workload.spec.affinity);
        let rollback = if was_moved { workload.stalled_rollback(facts)? } else { None };
        workload
            .blame_with(facts, (&setting, &[], &flaw), (tolerations.into(), origin), summary)?
            .map(|fix| fix.with_step(|it| Command::of(of_mons.into_iter().chain(it.writes().to_vec()).chain(rollback))))
    };
    match fix {
        Some(fix) if workload.component.selects_disks() => with_disk_hazard(facts, fix).map(Some),
        fix => Ok(fix),
    }
}

/// With `useAllNodes`, a wider placement may give a node its first OSDs.
fn with_disk_hazard(facts: &Facts<'_>, fix: Culprit) -> Result<Culprit, Gap> {
    let facts = facts.fresh();
    let read = optional(both(facts.ceph_cluster(), both(facts.nodes(), facts.osd_pods())))?;
    let is_safe = read.is_some_and(|(cluster, (nodes, osds))| {
        // The node of a pending OSD seems to have none.
        let pending = usize::from(osds.iter().any(|it| it.node.is_empty()));
        let unused = nodes.iter().filter(|node| osds.iter().all(|it| it.node != node.name)).count();
        cluster.spec.all["storage"]["useAllNodes"] != true || unused <= pending
    });
    Ok(if is_safe { fix } else { fix.with_step(|it| it.with_hazard(Hazard::NewOsds)) })
}

fn request(facts: &Facts<'_>, workload: &Workload<'_>, nodes: &[&Node], message: &str) -> Result<Option<Culprit>, Gap> {
    let amount = |it: &Value| bytes(&text(it));
    let lacking = ["memory", "cpu"].into_iter().filter(|it| message.contains(&format!("Insufficient {it}")));
    for resource in lacking {
        let sizes: Option<Vec<f64>> = nodes.iter().map(|it| amount(it.status.allocatable.get(resource)?)).collect();
        let requests = workload
            .spec
            .containers
            .iter()
            .filter_map(|it| Some((&it.name, amount(it.resources.requests.get(resource)?)?)));
        let largest = requests.max_by(|one, other| one.1.total_cmp(&other.1));
        let Some(((container, current), room)) = largest.zip(sizes.and_then(|it| it.into_iter().reduce(f64::max)))
        else {
            continue;
        };
        let all = settings(facts, workload, Field::Resources(container))?;
        // A request that is not set is the limit.
        let places = all.iter().flat_map(|it| ["requests", "limits"].map(|key| (it, [key, resource])));
        let set = places.into_iter().find(|(it, field)| !it.get(field).is_null());
        let Some((setting, field)) = set.filter(|(it, field)| amount(it.get(field)) == Some(current)) else { continue };
        let known = workload.known_good(facts, |spec, origin| {
            let resources = &spec.containers.iter().find(|it| it.name == *container)?.resources;
            let value = if field[0] == "limits" { &resources.limits } else { &resources.requests }.get(resource);
            let needs = value.or(resources.limits.get(resource)).map_or(Some(0.0), amount)?;
            // Without a request of its own, the pod would get the limit that is set now.
            let falls_back = value.is_none() && field[0] == "requests" && !setting.get(&["limits", resource]).is_null();
            // Healthy peers may be on larger nodes, so they show only that an impossible request is a mistake.
            (needs < current && needs <= room && !falls_back && (origin == ValueSource::Previous || current > room))
                .then(|| (value.cloned().unwrap_or_default(), resources.limits.get(resource).cloned()))
        })?;
        let default =
            if resource == "cpu" { DEFAULT_CPU.to_owned() } else { format!("{}Mi", workload.component.memory) };
        // A request that works on other nodes is no mistake, and a lower limit could get the pod killed.
        let is_mistake = current > room && field[0] == "requests" && workload.peers(facts)?.is_empty();
        let computed =
            (is_mistake && bytes(&default) <= Some(room)).then(|| ((default.into(), None), ValueSource::Computed));
        let Some(((request, its_limit), origin)) = known.or(computed) else { continue };
        // Ceph's daemons size their caches by the limit.
        let is_of_ceph = matches!(workload.component.set_in, SetIn::Cluster { .. } | SetIn::Resource { .. });
        if !is_of_ceph || field != ["requests", "memory"] || amount(setting.get(&["limits", resource])) <= Some(room) {
            return workload.blame(facts, (setting, &field, &Flaw::TooHigh), (request, origin));
        }
        let doubled = memory::raised(Some(workload.component), container, amount(&request).unwrap_or_default());
        let limit = its_limit.into_iter().chain([doubled.into()]).find(|it| amount(it).is_some_and(|it| it <= room));
        let limit = limit.unwrap_or_else(|| request.clone());
        let (name, object) = (setting.field(&field), setting.object());
        let summary = say!("set {} in {} to {}, and its limit to {}", name, object, text(&request), text(&limit));
        let patch = json!({"requests": {"memory": request}, "limits": {"memory": limit}});
        return workload.blame_with(facts, (setting, &field, &Flaw::TooHigh), (patch, origin), summary);
    }
    Ok(None)
}
