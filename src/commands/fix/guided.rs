//! A remedy without a plan of its own: asks what only the user knows, walks through the manual steps, and plans the rest.

use std::collections::BTreeSet;
use std::time::Duration;

use super::running::line_typed;
use super::{Session, is_interactive};
use crate::activity;
use crate::check::{Activity, Answered, Finding, Text};
use crate::clean::{self, clean};
use crate::cli::Fix;
use crate::diagnosis::{Diagnosis, Placed, ask, id};
use crate::exit::Failed;
use crate::facts::{Cluster, Facts, Gap};
use crate::fix::Proposal;
use crate::fix::propose::propose_operations;
use crate::fix::runbook::{Needed, heading};
use crate::operation::{Answers, Question, RemedyStep, Resolved, resolve, steps};
use crate::report::Step;
use crate::say;
use crate::shell::Command;

pub(super) enum Guided {
    Proposed(Proposal),
    /// A person's steps have removed the finding.
    Fixed,
    /// An answer is missing, and nobody can be asked.
    Needs(Needed),
    /// Only the runbook can be shown.
    Runbook,
}

pub(super) async fn guide(
    session: &Session<'_>,
    flags: &Fix,
    diagnosis: &Diagnosis,
    placed: &Placed,
) -> Result<Guided, Failed> {
    let (steps, Some(cluster)) = (steps(placed), &diagnosis.cluster) else { return Ok(Guided::Runbook) };
    let asks = is_interactive(session, flags);
    let mut answers: Answers = flags.set.iter().cloned().collect();
    loop {
        let question = match resolve(&steps, &answers) {
            None => return Ok(Guided::Runbook),
            Some(Resolved::Maintenance) => {
                return Ok(Guided::Proposed(Proposal::Guided(say!(
                    "maintenance is in progress: run this again when it is over"
                ))));
            }
            Some(Resolved::Ready { mut manual, operations }) => {
                let done = answers.get("done").and_then(|number| number.parse().ok()).unwrap_or(0);
                manual.retain(|step| step.number > done);
                if !manual.is_empty() && !asks {
                    return Ok(Guided::Runbook);
                }
                let then = operations.first().map(|(command, _)| command);
                return Ok(match walk(session, cluster, placed, &manual, then).await? {
                    Some(ended) => ended,
                    None if operations.is_empty() => Guided::Runbook,
                    None => Guided::Proposed(
                        propose_operations(
                            session.fresh().as_ref(),
                            diagnosis,
                            placed,
                            &operations,
                            session.cli.source.timeout,
                        )
                        .await,
                    ),
                });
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
        if !asks {
            return Ok(if steps.iter().any(RemedyStep::is_typed) { Guided::Needs(needed) } else { Guided::Runbook });
        }
        if answers.len() == flags.set.len() {
            tell(session, &say!("{}: {}", placed.check.code, placed.finding.summary));
        }
        if let Question::Choice(options) = &question {
            options.iter().for_each(|step| show(session, step));
        }
        let values = if needed.values.is_empty() { String::new() } else { format!(" [{}]", needed.values.join(" / ")) };
        match line_typed(&format!("{}{values}", needed.question.told(session.lang))).await? {
            answer if answer.is_empty() => return Ok(Guided::Runbook),
            answer => drop(answers.insert(needed.name, answer)),
        }
    }
}

async fn needed(session: &Session<'_>, cluster: &Cluster, question: &Question) -> Needed {
    let (text, values) = match question {
        Question::Maintenance => (say!("Is maintenance in progress?"), vec!["no".to_owned(), "yes".to_owned()]),
        Question::Choice(options) => (
            say!("Which of these steps apply? Separate several with commas:"),
            options.iter().map(|it| it.number.to_string()).collect(),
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
        "pool" => facts.pools()?.iter().map(|pool| pool.pool_name.as_str()).collect(),
        _ => BTreeSet::new(),
    };
    Ok(values.into_iter().map(str::to_owned).collect())
}

/// Shows one step at a time. `None` if the finding is still there after the last; `then` is the step that `fix` takes next.
async fn walk(
    session: &Session<'_>,
    cluster: &Cluster,
    placed: &Placed,
    manual: &[RemedyStep],
    then: Option<&Command>,
) -> Result<Option<Guided>, Failed> {
    for (at, step) in manual.iter().enumerate() {
        show(session, step);
        if !line_typed(&say!("Run it, then press Enter; or type q to stop:").told(session.lang)).await?.is_empty() {
            let why = say!("stopped before step {}; to resume there, add --set done={}", step.number, step.number - 1);
            return Ok(Some(Guided::Proposed(Proposal::Guided(why))));
        }
        if let Some(file) = step.command.backup.as_deref().filter(|file| !has_content(file)) {
            let why = say!(
                "the backup {} is missing or empty in the current directory; if it is elsewhere, resume with --set done={}",
                file,
                step.number
            );
            return Ok(Some(Guided::Proposed(Proposal::Guided(why))));
        }
        let is_gone = match manual.get(at + 1).map(|next| &next.command).or(then) {
            // A finding can go before its procedure is complete: a purged OSD is not down, but not yet replaced.
            Some(next) if next.is_continuation() => continue,
            Some(_) => is_gone(session, cluster, placed).await,
            None => goes(session, cluster, placed).await,
        };
        if is_gone {
            return Ok(Some(Guided::Fixed));
        }
        tell(session, &say!("{} is still found, or cannot be checked yet", placed.check.code));
    }
    Ok(None)
}

/// A redirection creates its file even if the command fails.
fn has_content(file: &str) -> bool {
    std::fs::metadata(file).is_ok_and(|it| it.len() > 0)
}

/// Waits for the cluster to recover after the last step.
async fn goes(session: &Session<'_>, cluster: &Cluster, placed: &Placed) -> bool {
    const POLL: Duration = Duration::from_secs(5);
    const MINUTES: u64 = 3;
    tell(session, &say!("waiting up to {} minutes for {} to go; Ctrl-C stops waiting", MINUTES, placed.check.code));
    let poll = async {
        while !is_gone(session, cluster, placed).await {
            tokio::time::sleep(POLL).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(MINUTES * 60), poll).await.is_ok()
}

async fn is_gone(session: &Session<'_>, cluster: &Cluster, placed: &Placed) -> bool {
    let answer = ask(session.fresh().as_ref(), cluster, session.cli.source.timeout, |facts| {
        Ok(match activity::run(placed.check, facts)? {
            Answered::Judged { findings, blind } => {
                let is_it = |it: &Finding| it.activity == Activity::Current && id(placed.check, it) == placed.id;
                blind.is_empty() && !findings.iter().any(is_it)
            }
            Answered::NotApplicable(_) => false,
        })
    })
    .await;
    answer == Ok(true)
}

fn show(session: &Session<'_>, step: &RemedyStep) {
    let declaration = Step::from(&step.command).declaration;
    let condition = declaration.precondition.as_ref().map(|it| format!(" ({it})")).unwrap_or_default();
    tell(session, &say!("{}. {}{}", step.number, heading(&declaration), condition));
    session.screen.tell(&format!("   {}\n", clean(&session.aim.aimed(&step.command.text), clean::COMMAND)));
}

fn tell(session: &Session<'_>, text: &Text) {
    session.screen.tell(&(clean(&text.told(session.lang), clean::SENTENCE) + "\n"));
}
