//! A remedy without a plan of its own: asks what only the user knows, walks through the manual steps, and plans the rest.

use std::collections::BTreeSet;
use std::path::Path;

use super::running::line_typed;
use super::walk::{Walk, show, tell};
use super::{Session, is_interactive};
use crate::cli::Fix;
use crate::diagnosis::{Diagnosis, Placed, ask};
use crate::exit::Failed;
use crate::facts::{Cluster, Facts, Gap};
use crate::fix::hazard::Accept;
use crate::fix::propose::{Origin, propose_operations};
use crate::fix::runbook::Needed;
use crate::fix::{Proposal, trust};
use crate::operation::{Answers, Procedure, Question, RemedyStep, Resolved, procedure, repo_procedure, resolve};
use crate::products::ceph_csi::family;
use crate::say;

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
    mut answers: Answers,
    accepted: &mut BTreeSet<Accept>,
) -> Result<Guided, Failed> {
    let procedure = if flags.repo.is_some() { repo_procedure } else { procedure };
    let (procedure, Some(cluster)) = (procedure(placed.check, &placed.finding), &diagnosis.cluster) else {
        return Ok(Guided::Runbook);
    };
    let asks = is_interactive(session, flags);
    let given = answers.len();
    loop {
        let question = match resolve(&procedure, &answers) {
            None => return Ok(Guided::Runbook),
            Some(Resolved::Maintenance) => {
                return Ok(Guided::Proposed(Proposal::Guided(say!(
                    "maintenance is in progress: run this again when it is over"
                ))));
            }
            Some(Resolved::Ready { manual, typed, is_chosen }) => {
                accepted.extend(is_chosen.then_some(Accept::OverrideSetting));
                let backups = Path::new(answers.get("backups").map_or(".", String::as_str));
                let done = answers.get("done").and_then(|number| number.parse().ok()).unwrap_or(0);
                let walk = Walk { session, diagnosis, cluster, placed, backups, done };
                return take(&walk, &procedure, (&manual, &typed), asks).await;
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
            return Ok(if procedure.steps().any(|step| !step.is_manual) {
                Guided::Needs(needed)
            } else {
                Guided::Runbook
            });
        }
        if answers.len() == given {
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

/// Walks through the manual steps, and plans the typed ones.
async fn take(
    walk: &Walk<'_>,
    procedure: &Procedure,
    (manual, typed): (&[RemedyStep], &[RemedyStep]),
    asks: bool,
) -> Result<Guided, Failed> {
    let Walk { session, diagnosis, placed, done, .. } = *walk;
    let typed = &Vec::from_iter(typed.iter().filter(|step| step.number > done).cloned())[..];
    if !asks && manual.iter().any(|step| step.number > done) {
        let is_untrusted = manual.iter().any(|step| step.command.is_untrusted() && !step.command.writes().is_empty());
        let why = say!("only a message chose these steps or their values: check them against the cluster");
        return Ok(if is_untrusted { Guided::Proposed(Proposal::Guided(why)) } else { Guided::Runbook });
    }
    let mut steps = [manual, typed].concat();
    if let Some(ended) = walk.through(&steps).await?.or(typed.is_empty().then_some(Guided::Runbook)) {
        return Ok(ended);
    }
    let origin = if asks && !manual.is_empty() { Origin::Person } else { Origin::Remedy };
    let mut proposal =
        propose_operations(session.fresh().as_ref(), diagnosis, placed, (typed, origin), session.cli.source.timeout)
            .await;
    match &mut proposal {
        Proposal::Plan(plan) => {
            let others = procedure.steps().filter(|other| steps.iter().all(|it| it.number != other.number));
            plan.next.extend(others.map(|it| {
                say!("step {} is not part of this plan: {}", it.number, session.aim.aimed(&it.command.line()))
            }));
        }
        Proposal::Guided(why) if asks && *why == trust::refusal() => {
            tell(session, why);
            steps.iter_mut().for_each(|step| step.is_manual = true);
            return Ok(walk.through(&steps).await?.unwrap_or(Guided::Runbook));
        }
        _ => {}
    }
    Ok(Guided::Proposed(proposal))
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
        "cephfs-class" => {
            let classes = facts.storage_classes()?.iter().filter(|it| family(&it.provisioner) == Some("cephfs"));
            classes.map(|it| it.metadata.name.as_str()).collect()
        }
        "pool" => facts.pools()?.iter().map(|pool| pool.pool_name.as_str()).collect(),
        _ => BTreeSet::new(),
    };
    Ok(values.into_iter().map(str::to_owned).collect())
}
