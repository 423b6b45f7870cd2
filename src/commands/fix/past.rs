//! Fixes of the past: what they did, what they left open, and how to take them back.

use std::collections::BTreeSet;
use std::io::{self, IsTerminal};
use std::time::Duration;

use serde::Serialize;
use textwrap::core::display_width;
use tokio::time::timeout;

use super::ask::{answer, confirmed};
use super::running::{Going, apply};
use super::{Session, Went};
use crate::clean::{self, clean};
use crate::cli::{Cli, Fix, Format};
use crate::commands::opening::scope;
use crate::diagnosis::{Diagnosis, diagnose};
use crate::exit::{Exit, Failed};
use crate::facts::live::{Options, connect};
use crate::fix::dialog::Context;
use crate::fix::dialog::plan::{Extras, short};
use crate::fix::journal::{Begun, ClusterId, Ended, History, Journal, Run, Stand, What};
use crate::fix::{Plan, Step, undo};
use crate::guard::book;
use crate::lang::{Lang, Text};
use crate::page::{Ink, Page};
use crate::report::ApiVersion;
use crate::say;
use crate::screen::Screen;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'d> {
    api_version: ApiVersion,
    kind: &'static str,
    items: Vec<Item<'d>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Item<'d> {
    id: &'d str,
    at: String,
    finding: &'d str,
    does: String,
    context: &'d str,
    cluster: String,
    user: &'d str,
    state: Text,
    why: Option<String>,
    undoes: Option<&'d str>,
    undone_by: Option<&'d str>,
    unfinished: bool,
    /// A guard started it and continues it automatically.
    guarded: bool,
    steps: Vec<Taken>,
}

#[derive(Serialize)]
struct Taken {
    does: String,
    state: Text,
}

/// Lists what the journal holds, and what a guard has done in the cluster.
pub(super) async fn history(cli: &Cli, screen: &Screen) -> Result<Exit, Failed> {
    let journal = Journal::of_user()?;
    let mut history = journal.history()?;
    let mut guarded: Vec<String> = Vec::new();
    match super::or_interrupt(async { Ok(of_guards(cli).await) }).await? {
        Ok(theirs) => {
            guarded.extend(theirs.runs.iter().map(|run| run.id.clone()));
            history.runs.extend(theirs.runs);
            history.runs.sort_by_key(|run| run.at);
        }
        Err(why) => screen.complain(&format!("note: what a guard did in the cluster is not known: {why}")),
    }
    if history.unreadable > 0 {
        let path = journal.path().display();
        screen.complain(&format!("{} lines of {path} could not be read and are left out", history.unreadable));
    }
    let items = history.runs.iter().map(|run| item(run, guarded.contains(&run.id))).collect();
    let document = Document { api_version: ApiVersion::V1, kind: "FixHistory", items };
    super::super::print(screen, cli.output.output, &document, |it| {
        human(it, screen.width, cli.output.language(screen))
    })?;
    Ok(Exit::Healthy)
}

/// Guard actions in the selected clusters. An offline user still wants the local journal, and quickly.
async fn of_guards(cli: &Cli) -> Result<History, String> {
    const AT_MOST: Duration = Duration::from_secs(5);
    let read = async {
        let options = Options { never_ask: true, ..cli.source.options() };
        let live = connect(&options).await.map_err(|error| error.to_string())?;
        let mut scope = scope(&cli.source);
        live.default_namespace().clone_into(&mut scope.fallback_namespace);
        let mut all = History::default();
        for diagnosis in diagnose(&live, &[], &scope, &|_, _| {}).await {
            let Some(cluster) = diagnosis.cluster else { continue };
            let of = |why| format!("ConfigMap {}/{}: {why}", cluster.ns, book::NAME);
            all.runs.extend(book::history(&live, &cluster.ns).await.map_err(of)?.unwrap_or_default().runs);
        }
        Ok(all)
    };
    timeout(AT_MOST.min(cli.source.timeout), read).await.unwrap_or_else(|_| Err("no response in time".into()))
}

fn item(run: &Run, guarded: bool) -> Item<'_> {
    let Begun { finding, context, cluster, user, plan, undoes, .. } = &run.begun;
    let why = match &run.ended {
        Some(Ended::Failed { why, .. } | Ended::Refused { why, .. }) => Some(clean(why, clean::SENTENCE)),
        Some(Ended::NotVerified { left }) => Some(clean(&left.join(", "), clean::SENTENCE)),
        _ => None,
    };
    Item {
        id: &run.id,
        at: run.at.to_string(),
        finding,
        does: plan.does.english(),
        context,
        cluster: format!("{}/{}", cluster.namespace, cluster.name),
        user,
        state: run.state(),
        why,
        undoes: undoes.as_deref(),
        undone_by: run.undone_by.as_deref(),
        unfinished: run.is_unfinished(),
        guarded,
        steps: plan.steps.iter().zip(&run.steps).map(|(step, stand)| taken(step, stand)).collect(),
    }
}

fn taken(step: &Step, stand: &Stand) -> Taken {
    let state = match stand {
        Stand::Open => say!("open"),
        Stand::Begun => say!("unknown"),
        Stand::Done => say!("done"),
        Stand::Already => say!("no change"),
        Stand::Failed(_) => say!("failed"),
    };
    Taken { does: step.does.english(), state }
}

fn human(document: &Document<'_>, width: usize, lang: Lang) -> String {
    let mut page = Page::new(width);
    if document.items.is_empty() {
        page.line("", Ink::Plain, &say!("no fix has been applied from here yet").told(lang));
    }
    for item in &document.items {
        let ink = match item.state.template {
            "verified" | "undone" => Ink::Good,
            "refused" => Ink::Dim,
            _ => Ink::Warning,
        };
        let first = [(Ink::Bold, item.id), (Ink::Plain, "  "), (ink, &item.state.told(lang)), (Ink::Plain, "  ")];
        page.hang(&first, Ink::Plain, &clean(item.finding, clean::SENTENCE));
        let whose = say!("{} · {} · by {}", item.context, item.cluster, item.user).told(lang);
        page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &clean(&whose, clean::SENTENCE));
        if let Some(why) = &item.why {
            page.hang(&[(Ink::Plain, "  ")], Ink::Plain, why);
        }
        if item.unfinished {
            steps(&mut page, &item.steps, lang);
            if !item.guarded {
                page.line("  ", Ink::Command, &format!("kubectl rookdoctor fix finish {}", item.id));
            }
            page.line("  ", Ink::Command, &format!("kubectl rookdoctor fix undo {}", item.id));
        }
    }
    page.finish()
}

fn steps(page: &mut Page, steps: &[Taken], lang: Lang) {
    for Taken { does, state } in steps {
        let state = state.told(lang);
        let room = " ".repeat(8usize.saturating_sub(display_width(&state)));
        page.hang(
            &[(Ink::Plain, "    "), (Ink::Dim, &state), (Ink::Plain, &room)],
            Ink::Plain,
            &clean(does, clean::SENTENCE),
        );
    }
}

/// An interrupted fix is reported first: its leftovers may be the only problem, and no check looks for them. Nothing new starts
/// while it runs, or has left something paused.
pub(super) async fn first(session: &Session<'_>, flags: &Fix) -> Result<Option<Exit>, Failed> {
    if session.opened.live().is_none() {
        return Ok(None);
    }
    let history = session.journal.history()?;
    let blocks = |run: &&Run| run.has_paused() || (run.is_unfinished() && session.journal.is_running(&run.id));
    let blocking = session.diagnoses.iter().find_map(|diagnosis| {
        let ours = ClusterId::of(diagnosis);
        Some((diagnosis, history.runs.iter().filter(|run| run.begun.cluster == ours).rfind(blocks)?))
    });
    let Some((diagnosis, run)) = blocking else {
        for Run { id, .. } in session.diagnoses.iter().filter_map(|it| open(&history, it)) {
            let [finish, undo] = ["finish", "undo"].map(|it| format!("kubectl rookdoctor fix {it} {id}"));
            session.complain(&say!(
                "an earlier fix is unfinished, with nothing paused: run `{}` or `{}`",
                finish,
                undo
            ));
        }
        return Ok(None);
    };
    let is_running = session.journal.is_running(&run.id);
    session.screen.tell(&left_open(run, is_running, session.screen.width, session.lang));
    if (flags.check.is_none() && !super::goes_through_all(session, flags)) || flags.script || flags.dry_run.is_some() {
        return Ok(None);
    }
    if is_running || !io::stdin().is_terminal() || session.cli.output.output != Format::Human {
        let first =
            if is_running { say!("wait for the earlier fix") } else { say!("finish or undo the earlier fix first") };
        session.complain(&say!("nothing was changed: {}", first));
        return Ok(Some(Exit::FixNotApplied));
    }
    let answer = answer(&say!("[f]inish it / [u]ndo it / [l]eave: ").told(session.lang)).await?;
    match answer.as_str() {
        "f" | "finish" => resume(session, diagnosis, run).await.map(Some),
        "u" | "undo" => take_back(session, diagnosis, run).await.map(Some),
        _ => {
            session.complain(&say!("nothing was changed: {}", say!("finish or undo the earlier fix first")));
            Ok(Some(Exit::FixNotApplied))
        }
    }
}

/// The last fix of this cluster that was broken off, unless it has paused nothing and a later one has fixed its finding.
pub(super) fn open<'h>(history: &'h History, diagnosis: &Diagnosis) -> Option<&'h Run> {
    let ours = ClusterId::of(diagnosis);
    let runs = Vec::from_iter(history.runs.iter().filter(|run| run.begun.cluster == ours));
    let is_superseded = |at: usize| {
        let fixes = |it: &&Run| it.begun.finding == runs[at].begun.finding && it.begun.undoes.is_none();
        !runs[at].has_paused() && runs[at..].iter().any(|it| fixes(it) && it.ended == Some(Ended::Verified))
    };
    (0..runs.len()).rfind(|&at| runs[at].is_unfinished() && !is_superseded(at)).map(|at| runs[at])
}

fn left_open(run: &Run, is_running: bool, width: usize, lang: Lang) -> String {
    let mut page = Page::new(width);
    let title = match is_running {
        true => say!("another process is currently applying a fix: {}", run.begun.finding),
        false => say!("an earlier fix is unfinished: {} ({})", run.begun.finding, run.state()),
    };
    page.hang(&[], Ink::Warning, &clean(&title.told(lang), clean::SENTENCE));
    let taken: Vec<Taken> =
        run.begun.plan.steps.iter().zip(&run.steps).map(|(step, stand)| taken(step, stand)).collect();
    steps(&mut page, &taken, lang);
    if !is_running {
        page.line("  ", Ink::Command, &format!("kubectl rookdoctor fix finish {}", run.id));
        page.line("  ", Ink::Command, &format!("kubectl rookdoctor fix undo {}", run.id));
    }
    page.finish()
}

pub(super) async fn finish(cli: &Cli, screen: &Screen, id: &str, yes: bool) -> Result<Exit, Failed> {
    let session = Session::open(cli, screen, false).await?;
    let history = session.journal.history()?;
    let run = history.find(id).map_err(|error| Failed::usage(anyhow::anyhow!(error)));
    if run.is_err() && of_guards(cli).await.is_ok_and(|guarded| guarded.find(id).is_ok()) {
        let why = "was begun by a guard, which goes on with it by itself; `fix undo` takes it back";
        return Err(Failed::usage(anyhow::anyhow!("{id} {why}")));
    }
    let run = run?;
    let diagnosis = theirs(&session, run)?;
    if run.ended == Some(Ended::Verified) || run.undone_by.is_some() {
        session.say(&say!("{} is {}: no steps remain", run.id, run.state()))?;
        return Ok(Exit::Healthy);
    }
    if let Some(Ended::NotVerified { left }) = &run.ended
        && crate::fix::apply::is_worse(left)
    {
        session.say(&say!(
            "applied, and the cluster is worse than before: {} ({})",
            clean(&left.join(", "), clean::SENTENCE),
            run.id
        ))?;
        return Ok(Exit::FixFailed);
    }
    let rest = Plan { steps: run.begun.plan.steps[run.next()..].to_vec(), ..run.begun.plan.clone() };
    if !is_confirmed(&session, yes, &say!("finish the fix of {}", run.begun.finding), (run, &rest)).await? {
        return Ok(Exit::FixNotApplied);
    }
    resume(&session, diagnosis, run).await
}

pub(super) async fn undo(cli: &Cli, screen: &Screen, id: &str, yes: bool) -> Result<Exit, Failed> {
    let session = Session::open(cli, screen, false).await?;
    let history = session.journal.history()?;
    let guarded = if history.find(id).is_err() { of_guards(cli).await.unwrap_or_default() } else { History::default() };
    let run = guarded.find(id).or_else(|_| history.find(id)).map_err(|error| Failed::usage(anyhow::anyhow!(error)))?;
    let diagnosis = theirs(&session, run)?;
    if let Some(by) = &run.undone_by {
        session.say(&say!("{} was already undone by {}", run.id, by))?;
        return Ok(Exit::Healthy);
    }
    let plan = undo::plan(run);
    if plan.steps.is_empty() {
        // It would otherwise block every other fix.
        if run.is_unfinished() && history.find(id).is_ok() && !session.journal.is_running(&run.id) {
            session.journal.write(&run.id, session.opened.source().now(), What::Undone { by: run.id.clone() })?;
        }
        session.say(&say!("{} changed nothing that can be undone", run.id))?;
        return Ok(Exit::Healthy);
    }
    if !is_confirmed(&session, yes, &say!("undo the fix of {}", run.begun.finding), (run, &plan)).await? {
        return Ok(Exit::FixNotApplied);
    }
    take_back(&session, diagnosis, run).await
}

/// The diagnosis of the cluster where that fix was applied.
fn theirs<'d>(session: &'d Session<'_>, run: &Run) -> Result<&'d Diagnosis, Failed> {
    let is_it = |diagnosis: &&Diagnosis| ClusterId::of(diagnosis) == run.begun.cluster;
    session.diagnoses.iter().find(is_it).ok_or_else(|| {
        let cluster = &run.begun.cluster;
        Failed::usage(anyhow::anyhow!(
            "{} was made in {}/{} of context {:?}, which is not the current cluster: select it with --context",
            run.id,
            cluster.namespace,
            cluster.name,
            run.begun.context
        ))
    })
}

async fn is_confirmed(
    session: &Session<'_>,
    yes: bool,
    title: &Text,
    (run, plan): (&Run, &Plan),
) -> Result<bool, Failed> {
    let namespace = run.begun.cluster.namespace.clone();
    let context = Context { namespace, ..Context::of_summary(title, session.screen.width, session.lang) };
    session.screen.tell(&short(&context, plan, &Extras::default()));
    let details = || {
        let steps = plan.steps.iter().enumerate();
        steps.for_each(|(at, step)| session.screen.complain(&format!("{}. {}", at + 1, step.does.told(session.lang))));
        Ok(())
    };
    let is_confirmed = confirmed(session, yes, &BTreeSet::new(), details).await?;
    if !is_confirmed {
        session.complain(&say!("nothing was changed: {}", say!("add --yes, or confirm in a terminal")));
    }
    Ok(is_confirmed)
}

async fn resume(session: &Session<'_>, diagnosis: &Diagnosis, run: &Run) -> Result<Exit, Failed> {
    let (Some(live), Some(cluster)) = (session.opened.live(), &diagnosis.cluster) else {
        return Err(Failed::usage(anyhow::anyhow!("a bundle cannot be changed")));
    };
    let history = session.journal.history()?;
    let going = Going { begun: &run.begun, goal: history.goal(run), id: Some(&run.id), from: run.next() };
    apply(session, live, cluster, going).await.map(Went::exit)
}

pub(super) async fn take_back(session: &Session<'_>, diagnosis: &Diagnosis, run: &Run) -> Result<Exit, Failed> {
    let (Some(live), Some(cluster)) = (session.opened.live(), &diagnosis.cluster) else {
        return Err(Failed::usage(anyhow::anyhow!("a bundle cannot be changed")));
    };
    let user = live.user().await.unwrap_or_else(|| run.begun.user.clone());
    let begun = Begun {
        consequences: Vec::new(),
        user,
        plan: undo::plan(run),
        undoes: Some(run.id.clone()),
        ..run.begun.clone()
    };
    apply(session, live, cluster, Going { begun: &begun, goal: None, id: None, from: 0 }).await.map(Went::exit)
}
