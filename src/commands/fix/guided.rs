//! A remedy without a plan of its own: asks what only the user knows, walks through the manual steps, and plans the rest.

use std::collections::BTreeSet;
use std::ops::Range;
use std::path::Path;
use std::sync::atomic::AtomicBool;

use super::ask::line_typed;
use super::walk::{Walk, tell};
use super::{Session, is_interactive, is_preview};
use crate::cli::Fix;
use crate::diagnosis::{Diagnosis, Placed, ask};
use crate::exit::Failed;
use crate::facts::{Cluster, Facts, Gap};
use crate::fix::dialog::{Dialog, Label, manual};
use crate::fix::goal::Goal;
use crate::fix::hazard::Accept;
use crate::fix::obstacle::Obstacle;
use crate::fix::runbook::Needed;
use crate::fix::{Act, Condition, Plan, Proposal, Warning, words};
use crate::lang::{Text, phrase};
use crate::operation::{
    Answers, Choice, Procedure, Question, RemedyStep, Resolved, assumed, next_part, procedure, repo_procedure, resolve,
};
use crate::products::ceph_csi::family;
use crate::say;

pub(super) enum Guided {
    Proposed(Proposal),
    /// The steps up to this number, after which a person goes on.
    Part(Plan, usize),
    /// The goal was seen after a person's steps.
    Fixed,
    /// The same, but the cluster has this root cause now.
    NewRootCause(String),
    /// An answer is missing, and nobody can be asked.
    Needs(Needed),
    /// Only the runbook can be shown.
    Runbook,
    /// The person has seen the steps, and the fix ends here for this reason.
    Stopped(Text),
}

pub(super) async fn guide(
    session: &Session<'_>,
    flags: &Fix,
    (diagnosis, placed, goal): (&Diagnosis, &Placed, Option<&Goal>),
    answers: &mut Answers,
    accepted: &mut BTreeSet<Accept>,
) -> Result<Guided, Failed> {
    let procedure = if flags.repo.is_some() { repo_procedure } else { procedure };
    let (procedure, Some(cluster)) = (procedure(placed.check, &placed.finding), &diagnosis.cluster) else {
        return Ok(Guided::Runbook);
    };
    let asks = is_interactive(session, flags);
    let context = session.context(diagnosis, placed);
    // A choice that a person has made also confirms its condition.
    let (mut is_choice_assumed, mut has_begun) = (false, false);
    loop {
        let question = match resolve(&procedure, answers) {
            None => return Ok(Guided::Runbook),
            Some(Resolved::Maintenance) => {
                return Ok(Guided::Proposed(Proposal::refused(say!(
                    "maintenance is in progress: run this again when it is over"
                ))));
            }
            Some(Resolved::Ready { manual, typed, is_chosen }) => {
                accepted.extend(is_chosen.then_some(Accept::OverrideSetting));
                let backups = Path::new(answers.get("backups").map_or(".", String::as_str));
                let done = answers.get("done").and_then(|number| number.parse().ok()).unwrap_or(0);
                let chosen = answers.get("choice").filter(|_| !is_choice_assumed).map_or("", String::as_str);
                let is_named =
                    |it: &&RemedyStep| chosen.split(',').any(|name| it.choice.as_deref() == Some(name.trim()));
                let chosen = &Vec::from_iter(procedure.steps().filter(is_named).map(|it| it.number))[..];
                let (context, has_begun) = (&context, &AtomicBool::new(has_begun || done > 0));
                let walk =
                    Walk { session, diagnosis, cluster, placed, goal, backups, done, chosen, context, has_begun };
                let mut guided = take(&walk, &procedure, (&manual, &typed), flags).await?;
                if let Guided::Proposed(Proposal::Plan(plan)) = &mut guided {
                    let conditions = words::conditions(&typed, answers);
                    let warnings = conditions.into_iter().map(Warning::OnlyIf).filter(|it| !plan.warnings.contains(it));
                    plan.warnings.splice(..0, Vec::from_iter(warnings));
                }
                return Ok(guided);
            }
            Some(Resolved::Invalid(question)) if !asks => {
                let Needed { name, values, .. } = needed(session, cluster, &question).await;
                let expected = if values.is_empty() { String::new() } else { format!(": use {}", values.join(" or ")) };
                return Err(Failed::usage(anyhow::anyhow!(
                    "--set {name}={} is not valid here{expected}",
                    answers[&name]
                )));
            }
            Some(Resolved::Ask(question) | Resolved::Invalid(question)) => question,
        };
        let needed = needed(session, cluster, &question).await;
        let only_value = if let (Question::Value { .. }, [only]) = (&question, &needed.values[..]) {
            Some(only.clone())
        } else {
            None
        };
        if let Some(answer) = assumed(&question).or(only_value)
            && (asks || is_preview(session, flags))
            && !answers.contains_key(&needed.name)
        {
            is_choice_assumed |= matches!(question, Question::Choice(_));
            answers.insert(needed.name, answer);
            continue;
        }
        if !asks {
            let can_apply = procedure.steps().any(|step| !step.is_manual);
            return Ok(if can_apply || is_preview(session, flags) { Guided::Needs(needed) } else { Guided::Runbook });
        }
        let mut dialog = if has_begun { Dialog::empty(&context) } else { Dialog::new(&context, false) };
        if !std::mem::replace(&mut has_begun, true) {
            dialog.row(Label::Fix, std::slice::from_ref(&placed.finding.remedy.summary));
        }
        if let Question::Choice(options) = &question {
            manual::draw_options(&mut dialog, &procedure, options, false);
        }
        dialog.space();
        session.screen.tell(&dialog.finish());
        match answer_to(session, &question, &needed).await? {
            answer if answer.is_empty() => {
                return Ok(Guided::Stopped(say!("nothing was changed: {}", say!("no answer was given"))));
            }
            answer => answers.insert(needed.name, answer),
        };
    }
}

/// As `--set` takes it.
async fn answer_to(session: &Session<'_>, question: &Question, needed: &Needed) -> Result<String, Failed> {
    let Question::Choice(options) = question else {
        let values = if needed.values.is_empty() { String::new() } else { format!(" [{}]", needed.values.join(" / ")) };
        return line_typed(&format!("{}{values}", needed.question.told(session.lang))).await;
    };
    let letters = Vec::from_iter((0..options.len()).map(manual::letter));
    let typed = line_typed(&say!("Which way? Enter stops [{}]", letters.join("/")).told(session.lang)).await?;
    // Anything but a letter of the menu is no valid choice, and is asked again.
    let name = |typed: &str| {
        let at = letters.iter().position(|it| it.eq_ignore_ascii_case(typed.trim()));
        at.and_then(|at| options[at].choice.as_deref()).unwrap_or("?")
    };
    Ok(Vec::from_iter(typed.split_terminator(',').map(name)).join(","))
}

/// Walks through the manual steps, and plans the typed ones.
async fn take(
    walk: &Walk<'_>,
    procedure: &Procedure,
    (manual, typed): (&[RemedyStep], &[RemedyStep]),
    flags: &Fix,
) -> Result<Guided, Failed> {
    let Walk { session, diagnosis, placed, done, .. } = *walk;
    let asks = is_interactive(session, flags);
    let typed = &Vec::from_iter(typed.iter().filter(|step| step.number > done).cloned())[..];
    if !asks && manual.iter().any(|step| step.number > done) {
        let is_untrusted = manual.iter().any(|step| step.command.is_untrusted() && !step.command.writes().is_empty());
        let why = say!("only a message chose these steps or their values: check them against the cluster");
        return Ok(if is_untrusted { Guided::Proposed(Proposal::refused(why)) } else { Guided::Runbook });
    }
    let mut steps = [manual, typed].concat();
    let mut walk = Walk { ..*walk };
    // An edit of a checkout is not in the cluster yet.
    let part = if asks && flags.repo.is_none() { next_part(placed, &steps, done) } else { Vec::new() };
    if let Some(first) = part.first().filter(|it| it.is_manual) {
        if let Some(ended) = walk.through(&steps, first.number).await? {
            return Ok(ended);
        }
        if let Some(planned) = plan_part(&walk, &steps, &part).await? {
            return Ok(planned);
        }
        walk.done = first.number - 1;
    }
    if let Some(ended) = walk.through(&steps, usize::MAX).await? {
        return Ok(ended);
    }
    if typed.is_empty() {
        return Ok(if asks { all_taken() } else { Guided::Runbook });
    }
    let mut proposal =
        session.propose(diagnosis, placed, &choice(placed, typed, manual, walk.done + 1..usize::MAX)).await?;
    match &mut proposal {
        // After a person's step, such as a purge, the other options may name what no longer exists.
        Proposal::Plan(plan) if manual.is_empty() => {
            let others = procedure.steps().filter(|other| steps.iter().all(|it| it.number != other.number));
            plan.next
                .extend(others.map(|it| say!("step {} is not part of this plan: {}", it.number, it.command.line())));
        }
        Proposal::Manual(untrusted @ Obstacle::Untrusted) if asks => {
            tell(session, &untrusted.text());
            steps.iter_mut().for_each(|step| step.is_manual = true);
            return Ok(walk.through(&steps, usize::MAX).await?.unwrap_or_else(all_taken));
        }
        _ => {}
    }
    Ok(Guided::Proposed(proposal))
}

fn all_taken() -> Guided {
    Guided::Stopped(say!("the chosen steps are taken, and the fault is not known to be fixed: diagnose again"))
}

/// The typed steps, which follow a person if one of `others` lies between these numbers.
fn choice(placed: &Placed, typed: &[RemedyStep], others: &[RemedyStep], between: Range<usize>) -> [Choice; 1] {
    let mut choice = Choice::of(placed, typed);
    choice.follows_person = others.iter().any(|it| between.contains(&it.number));
    [choice]
}

/// Its confirmation is also the person's judgment of its condition. Only the last part is verified.
async fn plan_part(walk: &Walk<'_>, steps: &[RemedyStep], part: &[RemedyStep]) -> Result<Option<Guided>, Failed> {
    let Walk { session, diagnosis, placed, .. } = *walk;
    let (first, last) = (&part[0], part[part.len() - 1].number);
    let mut plan =
        match session.propose(diagnosis, placed, &choice(placed, part, steps, walk.done + 1..first.number)).await? {
            Proposal::Plan(plan) => plan,
            other => {
                other.why().iter().for_each(|why| tell(session, why));
                return Ok(None);
            }
        };
    let own = first.command.precondition.as_deref().filter(|_| !first.command.is_continuation()).map(phrase);
    let open = part.iter().flat_map(|it| it.command.conditions_for_person());
    plan.warnings.splice(..0, own.into_iter().chain(open).map(Warning::OnlyIf));
    if steps.iter().all(|it| it.number <= last) && steps.iter().any(|it| !it.command.is_preparation()) {
        return Ok(Some(Guided::Proposed(Proposal::Plan(plan))));
    }
    plan.steps.retain(|it| !matches!(it.act, Act::Wait { until: Condition::ConsumersWork { .. }, .. }));
    plan.warnings.insert(0, say!("this plan ends with step {} of the fix; more must follow", last).into());
    plan.next.push(say!("if you stop here, resume the fix with --set done={}", last));
    Ok(Some(Guided::Part(plan, last)))
}

async fn needed(session: &Session<'_>, cluster: &Cluster, question: &Question) -> Needed {
    let (text, values) = match question {
        Question::Maintenance => (say!("Is maintenance in progress?"), vec!["no".to_owned(), "yes".to_owned()]),
        Question::Choice(options) => (
            say!("Which steps apply? Separate several with commas."),
            options.iter().filter_map(|it| it.choice.clone()).collect(),
        ),
        Question::Value { name, command } => {
            let values =
                ask(session.fresh().as_ref(), cluster, session.cli.source.timeout, |facts| offered(facts, name)).await;
            (say!("What is <{}> in {}?", name, command), values.unwrap_or_default())
        }
    };
    Needed { name: question.name().to_owned(), question: text, values }
}

/// The values that the cluster allows for a placeholder; empty if it is free text.
fn offered(facts: &Facts<'_>, name: &str) -> Result<Vec<String>, Gap> {
    let values: BTreeSet<&str> = match name {
        "application" => ["rbd", "cephfs", "rgw"].into(),
        "quota-type" => ["max_bytes", "max_objects"].into(),
        "node" => {
            facts.nodes()?.iter().filter(|node| node.is_ready()).map(|node| node.name.as_str()).take(20).collect()
        }
        "class" | "device-class" => facts.osd_tree()?.osds().map(|osd| osd.device_class.as_str()).collect(),
        "cephfs-class" => {
            let classes = facts.storage_classes()?.iter().filter(|it| family(&it.provisioner) == Some("cephfs"));
            classes.map(|it| it.metadata.name.as_str()).collect()
        }
        "pool" => facts.pools()?.iter().map(|pool| pool.pool_name.as_str()).collect(),
        _ => BTreeSet::new(),
    };
    Ok(values.into_iter().map(str::to_owned).collect())
}
