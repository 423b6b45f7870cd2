//! Manual steps for cases the tool does not fix: preconditions, commands, expected results, when to stop.

use rookdoctor_knowledge::action::Mutation;
use schemars::JsonSchema;
use serde::Serialize;

use super::Warning;
use super::dialog::{self, Context};
use super::obstacle::Manual;
use crate::check::{Finding, Text};
use crate::clean;
use crate::facts::Cluster;
use crate::lang::Lang;
use crate::operation::Resource;
use crate::report::{ApiVersion, Declaration, Step};
use crate::say;
use crate::shell::{Command, Effect, as_pasted};

/// A remedy as steps for a person.
#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Runbook {
    pub api_version: ApiVersion,
    pub kind: RunbookKind,
    pub finding: String,
    pub summary: Text,
    /// Why the tool does not do it itself, where it could elsewhere.
    pub why_by_hand: Option<Text>,
    /// What keeps a program from taking the steps. Absent if only an answer is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<Manual>,
    pub remedy: Text,
    /// Things to check first.
    pub before: Vec<Warning>,
    pub steps: Vec<Instruction>,
    pub stop_when: Vec<Text>,
    /// The answer that `fix` needs to apply the steps itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub needs: Option<Needed>,
}

/// A question that `--set NAME=VALUE` answers.
#[derive(Clone, Debug, Serialize, JsonSchema)]
pub struct Needed {
    pub name: String,
    pub question: Text,
    /// The values that the cluster allows; empty if it is free text.
    pub values: Vec<String>,
}

#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub enum RunbookKind {
    Runbook,
}

#[derive(Clone, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct Instruction {
    /// The line as in the `commands` of a report: a comment if it must not run unchecked.
    pub command: String,
    /// The command alone, never a comment.
    pub bare_command: String,
    #[serde(flatten)]
    pub declaration: Declaration,
    pub expect: Text,
}

impl Instruction {
    fn new(line: &str, step: &Command) -> Self {
        let Step { command, declaration } = step.into();
        Self { command: line.to_owned(), bare_command: command, declaration, expect: expect(step.effect) }
    }

    pub(super) fn has_placeholder(&self) -> bool {
        !Command::reads(&self.bare_command).placeholders().is_empty()
    }
}

/// The runbook of a finding, from its remedy. Without a cluster there is nothing to look at in it first.
pub fn runbook(id: &str, finding: &Finding, cluster: Option<&Cluster>, why_by_hand: Option<Text>) -> Runbook {
    let steps = as_pasted(&finding.remedy.steps);
    let changed = cluster.filter(|_| !steps.iter().all(Command::only_reads));
    let code = id.split('/').next().unwrap_or_default();
    let mut before = vec![say!("read the documentation: kubectl rookdoctor explain {}", code)];
    let endangered = changed.filter(|cluster| steps.iter().any(|it| can_affect_daemons(it, cluster)));
    if let Some(cluster) = endangered {
        before.push(say!("make sure no one else is working on this cluster: kubectl -n {} get deployments -o name shows no name ending in -maintenance", cluster.ns));
        before.push(say!(
            "check what is already lost: kubectl rookdoctor diagnose -n {} --only MON001,MON002,CEPH003 -q",
            cluster.ns
        ));
    }
    let mut stop_when = vec![say!("a command fails, or its output is not what is expected here")];
    stop_when.extend(endangered.map(|_| say!("more monitors drop out of quorum, or more PGs become inactive")));
    if let Some(cluster) = changed {
        stop_when.push(say!(
            "all steps are done and the finding remains: kubectl rookdoctor diagnose -n {} --only {}",
            cluster.ns,
            code
        ));
    }
    // A command that had to be cut could do harm.
    let lines = finding.remedy.commands();
    let whole = lines.iter().zip(steps.iter()).filter(|(line, _)| line.len() <= clean::COMMAND);
    Runbook {
        api_version: ApiVersion::V1,
        kind: RunbookKind::Runbook,
        finding: id.to_owned(),
        summary: finding.summary.sentence(),
        why_by_hand,
        obstacle: None,
        remedy: finding.remedy.summary.clone(),
        before: before.into_iter().map(Warning::Other).collect(),
        steps: whole.map(|(line, step)| Instruction::new(line, step)).collect(),
        stop_when,
        needs: None,
    }
}

/// Whether mons or OSDs may notice it. A change of an application, of its volumes, buckets or their class is known not to reach them.
fn can_affect_daemons(step: &Command, cluster: &Cluster) -> bool {
    let is_elsewhere = |write: &Mutation| {
        write.object().is_some_and(|it| match it.ns.as_str() {
            "" => it.is(Resource::StorageClass),
            ns => ns != cluster.ns && ns != cluster.operator_ns && !ns.starts_with("kube-"),
        })
    };
    !step.only_reads() && (step.writes().is_empty() || !step.writes().iter().all(is_elsewhere))
}

fn expect(effect: Effect) -> Text {
    match effect {
        Effect::Reads => say!("it only reads; stop if it contradicts the finding's evidence"),
        Effect::Changes => say!("no error; if it hangs, stop and do not force it"),
        Effect::Disrupts => say!("no error; wait until whatever it restarts is Ready and Ceph is no worse than before"),
        Effect::Destroys => say!("no error; it cannot be undone, so check the names and your backup first"),
    }
}

/// The page of a runbook.
pub fn human(runbook: &Runbook, width: usize, lang: Lang) -> String {
    dialog::manual::runbook(&Context::of_summary(&runbook.summary, width, lang), runbook)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{ObjectRef, Remedy};

    fn page(step: Command) -> String {
        let finding = Finding::warning(ObjectRef::node("w1"), say!("x"), Remedy::guided(say!("x")).step(step));
        let page = human(&runbook("NODE001/Node/w1", &finding, None, None), 120, Lang::default());
        anstream::adapter::strip_str(&page).to_string()
    }

    #[test]
    fn only_a_step_that_is_declared_so_is_said_to_read() {
        assert!(page(Command::reads("ceph osd tree")).contains("read-only"));
        assert!(!page(Command::changes("ceph osd add-noout osd.1")).contains("read-only"));
        assert!(!page(Command::undeclared("kubectl get pods")).contains("read-only"));
    }

    #[test]
    fn advice_shows_its_declaration_and_stays_a_comment() {
        let page = page(Command::disrupts("systemctl restart kubelet").on("w1").when("if the host answers"));
        let lines: Vec<&str> = page.lines().map(str::trim).collect();
        let step = ["1. disruptive; run it on w1", "if the host answers", "# systemctl restart kubelet"];
        assert!(lines.windows(3).any(|window| window == step), "{page}");
    }
}
