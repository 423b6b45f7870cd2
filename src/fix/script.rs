//! A plan as a shell script that a person can review and run.

use std::ops::Range;

use super::Warning;
use super::goal::Goal;
use super::preview::commands;
use super::{Act, Condition, Plan, pause};
use crate::clean::{self, clean};
use crate::facts::Cluster;
use crate::shell::{Aim, quoted};

/// The name under which a script passes its goal to `fix --set`.
pub(crate) const GOAL: &str = "goal";

/// Every command in the plan, each after the guards that a shell can check; other guards become comments. It succeeds only if
/// the whole cluster is healthy afterwards.
pub fn script(finding: &str, plan: &Plan, cluster: &Cluster, kubeconfig: Option<&str>) -> String {
    format!("{}kubectl rookdoctor diagnose -n {} --quiet\n", steps(finding, plan, cluster, kubeconfig), cluster.ns)
}

/// The same, but it succeeds when the goal is seen.
pub(crate) fn script_with_goal(
    finding: &str,
    plan: &Plan,
    cluster: &Cluster,
    kubeconfig: Option<&str>,
    goal: &Goal,
    aim: &Aim,
) -> serde_json::Result<String> {
    let verify = format!("kubectl rookdoctor fix {} -n {}", quoted(finding), cluster.ns);
    let script = format!(
        "{}# Changes nothing: waits for the goal of the fix.\n{verify}",
        steps(finding, plan, cluster, kubeconfig)
    );
    let goal = quoted(&format!("{GOAL}={}", serde_json::to_string(goal)?));
    Ok(format!("{} --set {goal}\n", aim.aimed(&script)))
}

/// `kubeconfig` is the value of `KUBECONFIG`: the same name of a context can be another cluster in another file.
fn steps(finding: &str, plan: &Plan, cluster: &Cluster, kubeconfig: Option<&str>) -> String {
    let mut lines: Vec<String> = vec!["#!/usr/bin/env bash".into()];
    let comment = |lines: &mut Vec<String>, text: &str| lines.push(format!("# {}", clean(text, clean::SENTENCE)));
    comment(&mut lines, &format!("{finding}: {}", plan.does.english()));
    comment(
        &mut lines,
        "Made by `kubectl rookdoctor fix --script` from the cluster as it was then. Read it before you run it.",
    );
    for text in plan
        .interrupts
        .iter()
        .cloned()
        .chain(plan.warnings.iter().map(Warning::text))
        .chain(plan.hazards.iter().map(|it| it.effect.clone()))
    {
        comment(&mut lines, &format!("! {}", text.english()));
    }
    lines.push("set -euo pipefail".into());
    lines.extend(kubeconfig.map(|it| format!("export KUBECONFIG={}", quoted(it))));
    for (at, step) in plan.steps.iter().enumerate() {
        lines.push(String::new());
        comment(&mut lines, &format!("{}. {}", at + 1, step.does.english()));
        if step.act.writes() {
            for guard in plan.guards.iter().chain(&step.guards) {
                guarded(&mut lines, guard, cluster);
            }
        }
        let commands = commands(&step.act, cluster);
        let [before, after] = [at, at + 1].map(|at| pause::around(&plan.steps, at));
        if after.len() > before.len() {
            lines.push("# Whatever stops this script, this is taken back.".into());
            lines.extend(trap(plan, &after, cluster));
        }
        match &step.act {
            Act::Wait { until, at_most_seconds } => match commands.first() {
                // `kubectl wait` fails at once while there is nothing to wait for.
                Some(command) => lines.push(format!(
                    "SECONDS=0; until {command}; do [ $SECONDS -lt {at_most_seconds} ] || exit 1; sleep 5; done"
                )),
                None => lines.push(format!(
                    "read -rp {}",
                    quoted(&format!("wait until {}, then press Enter ", clean::sentence(until)))
                )),
            },
            _ => lines.extend(commands),
        }
        if after.len() < before.len() {
            lines.extend(trap(plan, &after, cluster));
        }
    }
    lines.push(String::new());
    lines.join("\n") + "\n"
}

/// Makes the script end these pauses when it exits.
fn trap(plan: &Plan, pauses: &[Range<usize>], cluster: &Cluster) -> Vec<String> {
    let ends: Vec<String> =
        pauses.iter().rev().flat_map(|pause| commands(&plan.steps[pause.end].act, cluster)).collect();
    if ends.is_empty() {
        return vec!["trap - EXIT".into()];
    }
    vec![format!("take_back() {{ {}; }}", ends.join(" || true; ")), "trap take_back EXIT".into()]
}

/// A runbook as a script that runs nothing, and fails.
pub(crate) fn commented(runbook: &str) -> String {
    let text = anstream::adapter::strip_str(runbook).to_string();
    let comments: String = text.lines().map(|line| format!("# {line}").trim_end().to_owned() + "\n").collect();
    format!(
        "#!/usr/bin/env bash\n{comments}echo >&2 'these steps need a person: read the comments in this file'\nexit 5\n"
    )
}

fn guarded(lines: &mut Vec<String>, guard: &Condition, cluster: &Cluster) {
    let text = clean(&guard.to_string(), clean::SENTENCE);
    match guard.command(cluster) {
        Some(command) => lines.push(format!(
            "{command} >/dev/null || {{ echo >&2 {}; exit 1; }}",
            quoted(&format!("stopped: not so: {text}"))
        )),
        None => lines.push(format!("# Look yourself: {text}")),
    }
}
