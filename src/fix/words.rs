//! Steps in a few words: those of a plan, and those of a remedy that is not planned yet.

use rookdoctor_knowledge::action::{self, Mutation};
use serde_json::Value;

use super::{Act, Object, Plan, Step, pause};
use crate::check::Text;
use crate::clean::clean;
use crate::facts::kinds;
use crate::lang::{clauses, listed, phrase};
use crate::operation::fields::changes;
use crate::operation::{Answers, Edit, RemedyStep};
use crate::report::diff::written;
use crate::shell::{Command, RunsOn, quoted};
use crate::{redact, say};

/// A longer value or command is not repeated in a sentence.
const SHORT: usize = 60;

/// The writes of a plan, as a person counts them.
pub(super) enum Change<'p> {
    /// An object gets other values, by a patch or by being created again.
    Edit {
        object: &'p Object,
        before: &'p Value,
        after: Value,
        is_recreated: bool,
        does: &'p Text,
    },
    /// These pods are restarted, each after the one before is back.
    Restarts(Vec<&'p str>),
    Other(&'p Text),
}

/// Without its waits.
pub(super) fn changes_of(plan: &Plan) -> Vec<Change<'_>> {
    let (steps, mut all) = (&plan.steps[..], Vec::new());
    for (at, step) in steps.iter().enumerate() {
        let end = pause::end(steps, at).map(|end| &steps[end].act);
        let ends_pause = pause::around(steps, at).iter().any(|it| it.end == at);
        match (&step.act, end) {
            (Act::Wait { .. }, _) => {}
            (Act::Delete { object, saved: Some(before) }, Some(Act::Create { whole, .. })) => {
                let mut after = whole.clone();
                after["metadata"] = before["metadata"].clone();
                all.push(Change::Edit { object, before, after, is_recreated: true, does: &step.does });
            }
            (Act::Create { .. }, _) if ends_pause => {}
            (Act::Patch { object, before, after }, None) if !ends_pause => {
                all.push(Change::Edit { object, before, after: after.clone(), is_recreated: false, does: &step.does });
            }
            (Act::Delete { object, saved: None } | Act::Evict { object }, _) if is_restart(object, &steps[..at]) => {
                match all.last_mut() {
                    Some(Change::Restarts(pods)) if !steps[at - 1].act.writes() => pods.push(&object.name),
                    _ => all.push(Change::Restarts(vec![&object.name])),
                }
            }
            _ => all.push(Change::Other(&step.does)),
        }
    }
    all
}

/// Nothing recreates a pod that the plan itself has created.
fn is_restart(object: &Object, before: &[Step]) -> bool {
    let creates = |step: &Step| matches!(&step.act, Act::Create { object: it, .. } if it.name == object.name);
    object.kind == kinds::POD.kind && !before.iter().any(creates)
}

impl Change<'_> {
    pub fn text(&self) -> Text {
        match self {
            Self::Edit { does, is_recreated: false, .. } => (*does).clone(),
            Self::Edit { object, before, after, .. } => of_patch(object, [before, after], true),
            Self::Restarts(pods) => restarts(pods),
            Self::Other(does) => (*does).clone(),
        }
    }

    /// Without fields and values.
    pub fn short_text(&self, is_rollback: bool) -> Text {
        match self {
            Self::Edit { object, .. } if is_rollback => say!("roll back the change of {}", object),
            Self::Edit { object, is_recreated, .. } => edit(&object.to_string(), &[], *is_recreated),
            _ => self.text(),
        }
    }

    /// Whether [`Self::text`] says what it sets.
    pub fn is_specific(&self) -> bool {
        !matches!(self, Self::Edit { .. }) || self.text() != self.short_text(false)
    }
}

/// It names the field and its value, if there is only one.
pub(super) fn of_patch(object: &Object, states: [&Value; 2], is_recreated: bool) -> Text {
    let [before, after] = states.map(|it| redact::value(it.clone()));
    let fields = Vec::from_iter(changes(&[], &before, &after).into_iter().map(|it| (it.path, it.after)));
    edit(&object.to_string(), &fields, is_recreated)
}

fn edit(object: &str, fields: &[(Vec<String>, &Value)], is_recreated: bool) -> Text {
    let short = |(path, value): &(Vec<String>, &Value)| {
        let value = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let start = match &Vec::from_iter(path.iter().map(String::as_str))[..] {
            ["metadata", "labels" | "annotations", _] => 2,
            ["spec" | "data", _, ..] => 1,
            _ => 0,
        };
        let path = written(&path[start..]);
        (value.len() <= SHORT && !value.is_empty()).then(|| (clean(&path, 2 * SHORT), clean(&value, SHORT)))
    };
    match (fields, fields.first().and_then(short)) {
        ([(_, Value::Null)], Some((field, _))) if is_recreated => say!("recreate {} without {}", object, field),
        ([_], Some((field, value))) if is_recreated => say!("recreate {} with {} set to {}", object, field, value),
        _ if is_recreated => say!("recreate {}", object),
        ([(_, Value::Null)], Some((field, _))) => say!("remove {} from {}", field, object),
        ([_], Some((field, value))) => say!("set {} to {} in {}", field, value, object),
        _ => say!("patch {}", object),
    }
}

fn restarts(pods: &[&str]) -> Text {
    const NAMED: usize = 4;
    let counted = |pod: &str, count: usize| match pod.strip_prefix("rook-ceph-")?.split('-').next()? {
        "operator" => Some(say!("the operator")),
        _ if count == 1 => None,
        "mon" => Some(say!("{} mons", count)),
        "mgr" => Some(say!("{} mgrs", count)),
        "osd" => Some(say!("{} OSDs", count)),
        "mds" => Some(say!("{} MDSs", count)),
        "rgw" => Some(say!("{} RGWs", count)),
        _ => None,
    };
    let alike = pods.chunk_by(|one, next| counted(one, 2).is_some() && counted(one, 2) == counted(next, 2));
    let groups =
        Vec::from_iter(alike.map(|it| (counted(it[0], it.len()).unwrap_or_else(|| say!("pod {}", it[0])), it.len())));
    let mut names = Vec::from_iter(groups.iter().take(NAMED).map(|(name, _)| name.clone()));
    let more: usize = groups.iter().skip(NAMED).map(|(_, count)| count).sum();
    names.extend((more > 0).then(|| say!("{} more", more)));
    if pods.len() == 1 { say!("restart {}", listed(names)) } else { say!("restart {}, one at a time", listed(names)) }
}

/// What a step of a remedy does.
pub(crate) fn of_command(command: &Command) -> Text {
    if !command.writes().is_empty() {
        return say!("{}", clauses(command.writes().iter().map(of_write)));
    }
    match &command.runs_on {
        RunsOn::Workstation => say!("run a command"),
        RunsOn::Host(host) => say!("run a command on {}", phrase(host)),
        RunsOn::ExternalCeph => say!("run a command on the external Ceph cluster"),
    }
}

pub(super) fn run_ceph(words: &[String]) -> Text {
    say!("run ceph {}", Vec::from_iter(words.iter().map(|it| quoted(it))).join(" "))
}

fn of_write(write: &Mutation) -> Text {
    let named = |it: &action::Object| format!("{} {}", it.kind.name(), it.name);
    match write {
        Mutation::Edit(object, Edit::Scale(replicas)) => say!("scale {} to {}", named(object), replicas),
        Mutation::Edit(object, Edit::Cordon(true)) => say!("cordon {}", object.name),
        Mutation::Edit(object, Edit::Cordon(false)) => say!("uncordon {}", object.name),
        Mutation::Edit(object, Edit::Untaint { key, .. }) => say!("remove the taint {} from {}", key, object.name),
        Mutation::Edit(object, change) => edit(&named(object), &change.fields(), false),
        Mutation::Recreate(object, patch) => edit(&named(object), &Edit::Merge(patch.clone()).fields(), true),
        Mutation::OpenEditor(object) => say!("change {} in an editor", named(object)),
        Mutation::Restart(object) => say!("restart {}", named(object)),
        Mutation::RestartPods(pods) => {
            let text = match &pods.daemon {
                Some((label, id)) => say!("restart the pod with {}={}", label, id),
                None => say!("restart the pods of {}", listed(&pods.apps)),
            };
            pods.node.iter().fold(text, |text, node| say!("{} on {}", text, node))
        }
        Mutation::RollBack(object, _) => say!("roll back {}", named(object)),
        Mutation::Create(object, _) => say!("create {}", named(object)),
        Mutation::Delete(object) => say!("delete {}", named(object)),
        Mutation::Drain(node) => say!("drain {}", node),
        Mutation::RemoveShim { node, file, .. } => say!("remove {} on {}", file, node),
        Mutation::Ceph(change) => run_ceph(&change.words()),
        Mutation::CephTask(task) => run_ceph(&task.words()),
        Mutation::Upgrade(action::Upgrade::CephImage { .. }) => say!("upgrade Ceph"),
        Mutation::Upgrade(action::Upgrade::DriversChart { .. }) => say!("upgrade the chart of the CSI drivers"),
        Mutation::Upgrade(action::Upgrade::Manifest { file, version, .. }) => {
            say!("apply {} of Rook {}", file, version)
        }
        Mutation::Upgrade(action::Upgrade::OperatorChart { release, version, .. }) => {
            say!("run helm upgrade for {}, with chart {}", release, version)
        }
        Mutation::Upgrade(_) => say!("upgrade Rook"),
        _ => say!("run a command"),
    }
}

/// What the person who confirms a plan of these steps thereby says to be true.
pub(crate) fn conditions(steps: &[RemedyStep], answers: &Answers) -> Vec<Text> {
    let own = steps.iter().filter(|it| !it.completes && !it.command.is_continuation());
    let own = own.filter_map(|it| it.command.precondition.as_deref().map(phrase));
    let mut all = Vec::new();
    for condition in own.chain(steps.iter().flat_map(|it| it.command.conditions_for_person())) {
        all.extend((!all.contains(&condition)).then_some(condition));
    }
    let no_maintenance = answers.contains_key("maintenance").then(|| say!("if no maintenance is in progress"));
    all.extend(no_maintenance.filter(|it| !all.contains(it)));
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_restarts_are_counted() {
        let pods = ["rook-ceph-mon-a-1", "rook-ceph-mon-b-2", "rook-ceph-operator-3", "rook-ceph-mgr-a-4"];
        assert_eq!(restarts(&pods).english(), "restart 2 mons, the operator and pod rook-ceph-mgr-a-4, one at a time");
        assert_eq!(restarts(&["a"]).english(), "restart pod a");
        assert_eq!(
            restarts(&["a", "b", "c", "d", "e", "f"]).english(),
            "restart pod a, pod b, pod c, pod d and 2 more, one at a time"
        );
    }
}
