//! Shows a plan and, with the user's consent, applies it.

use std::collections::BTreeSet;
use std::{env, path};

use futures::future::join_all;

use super::ask::confirmed;
use super::running::{Going, apply};
use super::{Session, Went, is_interactive, is_preview, previews_dialog, repo, retry};
use crate::check::Confidence;
use crate::clean::{self, clean};
use crate::cli::{DryRun, Fix, Format};
use crate::commands::opening::or_interrupt;
use crate::diagnosis::{Diagnosis, Placed};
use crate::exit::{Exit, Failed};
use crate::facts::Cluster;
use crate::facts::live::Permission;
use crate::facts::live::chosen;
use crate::fix::apply::{LATER_STEPS, dry_run, obstacles, permissions, refusals, rejection};
use crate::fix::dialog::plan::{Extras, details, short};
use crate::fix::gate::{self, Consent};
use crate::fix::goal::Goal;
use crate::fix::hazard::Accept;
use crate::fix::preview::{self, PlanKind, Shown, ShownPermission, ShownStep};
use crate::fix::propose::begin;
use crate::fix::script::{commented, script, script_with_goal};
use crate::fix::{Condition, Plan};
use crate::lang::Text;
use crate::operation::{Answers, procedure};
use crate::products::version::parse_version;
use crate::report::ApiVersion;
use crate::say;

/// How much of a fix a plan is.
pub(super) enum Extent<'g> {
    /// It has a goal, unless it is only shown.
    Whole(Option<&'g Goal>),
    /// A person's steps follow, so the finding stays.
    Part,
}

pub(super) async fn offer(
    session: &Session<'_>,
    flags: &Fix,
    (diagnosis, placed): (&Diagnosis, &Placed),
    (plan, extent): (Plan, Extent<'_>),
    (answers, accepted): (&Answers, BTreeSet<Accept>),
) -> Result<Went, Failed> {
    let Some(cluster) = &diagnosis.cluster else { return Ok(Went::ByHand) };
    let unaccepted =
        gate::unaccepted(&plan, &Consent { named: accepted, is_interactive: is_interactive(session, flags) });
    let retry = retry::command(session, flags, placed, answers, &plan);
    if flags.script {
        return write_script(session, flags, (cluster, placed), (&plan, extent), (&unaccepted, &retry)).await;
    }
    if let Some(root) = &flags.repo {
        return Ok(repo::run(session, (flags, root), (diagnosis, placed), &plan, (&unaccepted, &retry)).await?.into());
    }
    let mut shown = or_interrupt(shown(session, flags, cluster, placed, &plan)).await?;
    let is_possible = shown.refusals.is_empty();
    let holds = is_possible && (unaccepted.is_empty() || !flags.yes);
    if !unaccepted.is_empty() && !is_interactive(session, flags) && !is_preview(session, flags) {
        let owner = if flags.all { format!("{}:", placed.id) } else { String::new() };
        shown.refusals.push(say!(
            "--yes alone does not apply this plan: add --set {}accept={}",
            owner,
            gate::names(&unaccepted)
        ));
    }
    let format = session.cli.output.output;
    let context = session.context(diagnosis, placed);
    let next = match previews_dialog(session, flags) {
        true => retry::in_terminal(session, diagnosis, placed, answers),
        false => retry.clone(),
    };
    // What a bundle cannot show does not keep the cluster from being fixed.
    let can_go_on = is_possible
        || (session.opened.live().is_none()
            && obstacles(session.opened.source(), cluster, &plan.first_guards()).await.is_empty());
    let next = Some(next.as_str()).filter(|_| is_preview(session, flags) && can_go_on);
    let extras = Extras {
        remedy: Some(&placed.finding.remedy.summary),
        is_one_way: answers.contains_key("choice") && procedure(placed.check, &placed.finding).options().len() > 1,
        is_probable: placed.finding.explanation.confidence < Confidence::High,
        refusals: &shown.refusals,
        dry_runs: shown.steps.iter().filter_map(|it| it.dry_run.as_deref()).collect(),
        rook: diagnosis.operator_version.as_deref().and_then(parse_version),
        next,
    };
    // A program that applies wants one document: how it ended.
    if !(flags.yes && holds && format != Format::Human && flags.dry_run.is_none()) {
        session.print(&shown, |it| match session.cli.output.verbose {
            true => details(&context, it, next),
            false => short(&context, &plan, &extras),
        })?;
    }
    let waits_for_person = unaccepted.contains(&Accept::Unattended) && flags.dry_run.is_none();
    let refused = |why: Text| {
        session.complain(&match answers.get("done") {
            Some(done) => say!("nothing was changed after step {}: {}", done, why),
            None => say!("nothing was changed: {}", why),
        });
        if is_possible && session.opened.live().is_some() {
            retry::show(session, flags, &retry);
        }
        Ok(if waits_for_person { Went::ByHand } else { Went::Stopped(Exit::FixNotApplied) })
    };
    if !holds {
        return refused(say!("the plan is blocked"));
    }
    if flags.dry_run.is_some() {
        let failed = shown.steps.iter().any(|step| step.dry_run.as_ref().is_some_and(|said| said != preview::ACCEPTED));
        return Ok(if failed { Went::Stopped(Exit::FixNotApplied) } else { Went::Fixed });
    }
    let Some(live) = session.opened.live() else { return refused(say!("this is a bundle, not a live cluster")) };
    match confirmed(session, flags.yes, &unaccepted, || Ok(session.screen.show(&details(&context, &shown, None))?))
        .await?
    {
        true => {}
        false if is_interactive(session, flags) => return refused(say!("the plan was not confirmed")),
        false => return refused(say!("add --yes, or confirm in a terminal")),
    }
    let user = live.user().await.unwrap_or_else(|| "an unknown user".to_owned());
    let context = session.opened.context.as_deref().unwrap_or_default();
    let mut begun = begin(diagnosis, placed, plan, context, user);
    let goal = match extent {
        Extent::Whole(goal) => goal.cloned().map(|it| it.with_plan(&begun.plan)),
        Extent::Part => {
            begun.consequences.push(LATER_STEPS.to_owned());
            None
        }
    };
    apply(session, live, cluster, Going { begun: &begun, goal: goal.as_ref(), id: None, from: 0 }).await
}

/// A script checks its guards when it runs. Those that a shell cannot check must hold now.
async fn write_script(
    session: &Session<'_>,
    flags: &Fix,
    (cluster, placed): (&Cluster, &Placed),
    (plan, extent): (&Plan, Extent<'_>),
    (unaccepted, retry): (&BTreeSet<Accept>, &str),
) -> Result<Went, Failed> {
    let mut guards = plan.first_guards();
    guards.retain(|it| it.command(cluster).is_none());
    let mut refusals = or_interrupt(async { Ok(obstacles(session.fresh().as_ref(), cluster, &guards).await) }).await?;
    let is_possible = refusals.is_empty();
    if !unaccepted.is_empty() {
        let hazards = plan.hazards.iter().filter(|it| unaccepted.contains(&it.accept));
        refusals.extend(hazards.map(|it| say!("{}: {}", it.accept.name(), it.effect)));
        refusals.push(say!("a script of this plan needs --set accept={}", gate::names(unaccepted)));
    }
    if refusals.is_empty() {
        // A script may run after the current context has changed.
        let (paths, context) = session.opened.live().map(|_| chosen(&session.cli.source.options())).unwrap_or_default();
        let is_of_variable = session.cli.source.connection.kubeconfig.is_none() && env::var_os("KUBECONFIG").is_some();
        let paths = env::join_paths(paths.iter().filter_map(|it| path::absolute(it).ok())).unwrap_or_default();
        let kubeconfig = paths.to_str().filter(|it| is_of_variable && !it.is_empty());
        let aim = session.cli.source.connection.in_context(context).aim();
        session.screen.write(&match extent {
            Extent::Whole(Some(goal)) => {
                script_with_goal(&placed.id, plan, cluster, kubeconfig, &goal.clone().with_plan(plan), &aim)?
            }
            _ => aim.aimed(&script(&placed.id, plan, cluster, kubeconfig)),
        })?;
        return Ok(Went::Fixed);
    }
    let lines = Vec::from_iter(refusals.iter().map(|it| clean(&it.told(session.lang), clean::SENTENCE)));
    session.screen.write(&commented(&lines.join("\n")))?;
    lines.iter().for_each(|it| session.screen.complain(it));
    if is_possible {
        retry::show(session, flags, retry);
    }
    Ok(Went::Stopped(Exit::FixNotApplied))
}

/// The plan with what is seen of it now.
async fn shown(
    session: &Session<'_>,
    flags: &Fix,
    cluster: &Cluster,
    placed: &Placed,
    plan: &Plan,
) -> Result<Shown, Failed> {
    let mut steps: Vec<ShownStep> = plan.steps.iter().map(|step| ShownStep::new(step, cluster)).collect();
    let fresh = session.fresh();
    let mut refusals = refusals(fresh.as_ref(), cluster, &plan.first_guards()).await;
    let needed = permissions(plan, cluster, fresh.server_version().as_deref());
    let mut allowed = vec![None; needed.len()];
    if let Some(live) = session.opened.live() {
        let asked = join_all(needed.iter().map(|permission| live.may(permission))).await;
        for (at, may) in asked.into_iter().enumerate() {
            match may {
                Ok(Ok(())) => allowed[at] = Some(true),
                Ok(Err(_)) => {
                    allowed[at] = Some(false);
                    refusals.push(say!("you are not allowed to {}", needed[at]));
                }
                Err(why) => {
                    refusals.push(say!("could not check whether you are allowed to {}: {}", needed[at], why.text()))
                }
            }
        }
        if flags.dry_run == Some(DryRun::Server) && refusals.is_empty() {
            for (at, answer) in dry_run(live, plan).await {
                steps[at].dry_run = Some(answer.err().unwrap_or_else(|| preview::ACCEPTED.to_owned()));
            }
        }
        if flags.dry_run.is_none() && refusals.is_empty() && (flags.yes || is_interactive(session, flags)) {
            refusals.extend(rejection(live, plan).await.map(|why| say!("the dry run of step 1 has failed: {}", why)));
        }
    }
    let rule =
        |(permission, allowed): (&Permission, Option<bool>)| ShownPermission { rule: permission.to_string(), allowed };
    Ok(Shown {
        api_version: ApiVersion::V1,
        kind: PlanKind::Plan,
        finding: placed.id.clone(),
        code: placed.check.code.to_owned(),
        name: placed.check.name.to_owned(),
        summary: clean(&placed.finding.summary.english(), clean::SENTENCE),
        does: plan.does.clone(),
        risk: plan.risk,
        interrupts: plan.interrupts.clone(),
        warnings: plan.warnings.clone(),
        steps,
        guards: plan.guards.iter().map(Condition::text).collect(),
        permissions: needed.iter().zip(allowed).map(rule).collect(),
        refusals,
        next: plan.next.clone(),
        hazards: plan.hazards.clone(),
    })
}
