//! `fix`: from a finding to a plan, and with the user's word to a changed cluster.

mod alike;
mod all;
mod answers;
pub(super) mod ask;
mod full_osds;
mod guided;
mod listing;
mod offer;
mod past;
mod repo;
mod retry;
mod running;
mod verdict;
mod verify;
mod walk;

use std::collections::BTreeSet;
use std::io::{self, IsTerminal};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use serde::Serialize;
use serde_json::{Value, json};

use self::alike::Shape;
use self::answers::{Assigned, accepted};
pub(super) use self::ask::answer;
use self::guided::{Guided, guide};
use self::offer::{Extent, offer};
use super::baseline::Baseline;
use super::opening::{Opened, is_there, open, or_interrupt, scope, target};
use super::progress::Progress;
use crate::check::{Check, FixKind};
use crate::checks;
use crate::checks::opr::do_not_reconcile_left::is_cleanup_policy;
use crate::clean::{self, clean};
use crate::cli::{Cli, Command, DryRun, Fix, FixAction, Format};
use crate::diagnosis::{Diagnosis, Placed, Scope, Status, diagnose_since};
use crate::exit::{Exit, Failed};
use crate::facts::Source;
use crate::fix::dialog::{Context, manual};
use crate::fix::goal::Goal;
use crate::fix::journal::{ClusterId, Journal, What};
use crate::fix::obstacle::Obstacle;
use crate::fix::propose::{Proposer, roots};
use crate::fix::runbook::runbook;
use crate::fix::script::{GOAL, commented};
use crate::fix::{Proposal, Warning};
use crate::lang::{Lang, Text, phrase};
use crate::lookup;
use crate::operation::{Answers, Choice, can_apply, procedure};
use crate::report::ApiVersion;
use crate::report::next::names;
use crate::report::title::Title;
use crate::say;
use crate::screen::Screen;

pub(super) fn run(cli: &Cli, flags: &Fix, baseline: Option<Baseline>, screen: &Screen) -> Result<Exit, Failed> {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
    let ended = runtime.block_on(async {
        match &flags.action {
            Some(FixAction::History) => past::history(cli, screen).await,
            Some(FixAction::Undo { id, yes }) => past::undo(cli, screen, id, *yes).await,
            Some(FixAction::Finish { id, yes }) => past::finish(cli, screen, id, *yes).await,
            None => fix(cli, flags, baseline, screen).await,
        }
    });
    runtime.shutdown_background();
    ended
}

/// Shared state of all fix commands: the cluster, its findings, and the journal.
pub(super) struct Session<'s> {
    pub cli: &'s Cli,
    pub screen: &'s Screen,
    pub opened: Opened,
    pub diagnoses: Vec<Diagnosis>,
    pub journal: Journal,
    /// Output language.
    pub lang: Lang,
    /// Documents printed as one list at the end; `None` if each is printed separately.
    collected: Mutex<Option<Vec<Value>>>,
    /// Observations may be saved for the next run.
    remembers: bool,
    started: Instant,
    baseline: Option<Baseline>,
}

impl<'s> Session<'s> {
    async fn open(cli: &'s Cli, screen: &'s Screen, with_checks: bool) -> Result<Self, Failed> {
        Self::open_since(cli, None, screen, with_checks).await
    }

    async fn open_since(
        cli: &'s Cli,
        baseline: Option<Baseline>,
        screen: &'s Screen,
        with_checks: bool,
    ) -> Result<Self, Failed> {
        let (progress, started) = (Progress::start(screen), Instant::now());
        let session = or_interrupt(async {
            let opened = open(target(cli)?, cli.source.timeout).await?;
            let mut scope = Scope { apart: true, ..scope(&cli.source) };
            if let Some(namespace) = &opened.namespace {
                scope.fallback_namespace.clone_from(namespace);
            }
            let checks = if with_checks { checks::ALL } else { &[] };
            let tell = |round, facts| progress.round(round, facts);
            let diagnoses =
                diagnose_since(opened.source(), baseline.as_ref().map(Baseline::source), checks, &scope, &tell).await;
            is_there(&scope, &diagnoses)?;
            if let Some(baseline) = &baseline {
                baseline.check(opened.source(), &diagnoses).await?;
            }
            let (journal, lang) = (Journal::of_user()?, cli.output.language(screen));
            Ok(Self {
                cli,
                screen,
                opened,
                diagnoses,
                journal,
                lang,
                collected: Mutex::default(),
                remembers: true,
                started,
                baseline,
            })
        });
        let session = session.await;
        progress.clear();
        session
    }

    /// Prints for a person at once. A program reads one document: of several, a list in the end.
    fn print<T: Serialize>(&self, document: &T, human: impl FnOnce(&T) -> String) -> Result<(), Failed> {
        match self.collected.lock().unwrap_or_else(PoisonError::into_inner).as_mut() {
            Some(collected) => collected.push(serde_json::to_value(document)?),
            None => super::print(self.screen, self.cli.output.output, document, human)?,
        }
        Ok(())
    }

    /// Says a result that is one sentence.
    fn say(&self, text: &Text) -> Result<(), Failed> {
        Ok(self.screen.show(&(text.told(self.lang) + "\n"))?)
    }

    /// The context of a dialog about a finding.
    fn context(&self, diagnosis: &Diagnosis, placed: &Placed) -> Context {
        let namespace = diagnosis.cluster.as_ref().map(|it| it.ns.clone()).unwrap_or_default();
        let (title, lang) = (Title::of_placed(placed, &namespace, self.lang), self.lang);
        Context { title, severity: placed.finding.severity, namespace, width: self.screen.width, lang }
    }

    /// Says something beside the result.
    fn complain(&self, text: &Text) {
        self.screen.complain(&text.told(self.lang));
    }

    /// From now on, what a program reads is kept for [`Self::print_collected`].
    fn collect(&self) {
        if self.cli.output.output != Format::Human {
            *self.collected.lock().unwrap_or_else(PoisonError::into_inner) = Some(Vec::new());
        }
    }

    fn print_collected(&self) -> Result<(), Failed> {
        let collected = self.collected.lock().unwrap_or_else(PoisonError::into_inner).take();
        let Some(items) = collected else { return Ok(()) };
        let list = json!({"apiVersion": ApiVersion::V1, "kind": "List", "items": items});
        Ok(super::print(self.screen, self.cli.output.output, &list, ToString::to_string)?)
    }

    /// The source, with nothing remembered from the diagnosis.
    fn fresh(&self) -> Box<dyn Source + '_> {
        match self.opened.live().filter(|_| self.opened.redaction.is_none()) {
            Some(live) => Box::new(live.fresh()),
            None => Box::new(self.opened.source()),
        }
    }

    /// The first of these choices that is not refused, or else the last.
    async fn propose(&self, diagnosis: &Diagnosis, placed: &Placed, choices: &[Choice]) -> Result<Proposal, Failed> {
        let (source, history, at_most) = (self.fresh(), &self.journal.history()?, self.cli.source.timeout);
        let proposer = Proposer { source: source.as_ref(), diagnosis, placed, history, is_watched: true, at_most };
        let proposal = or_interrupt(async { Ok(proposer.first(choices).await) }).await?;
        Ok(proposal.unwrap_or_else(|| Proposal::Manual(Obstacle::of(&placed.finding))))
    }
}

impl Session<'_> {
    /// The rest of `--timeout`, if it was given. The time that a person takes to answer does not count.
    fn time_left(&self) -> Option<Duration> {
        let Some(Command::Fix(flags)) = &self.cli.command else { return None };
        let spent = if flags.yes { self.started.elapsed() } else { Duration::ZERO };
        flags.has_timeout.then(|| self.cli.source.timeout.saturating_sub(spent))
    }

    fn assign(&self, flags: &Fix, findings: &[&Placed]) -> Assigned {
        let assigned = Assigned::new(&flags.set, findings);
        assigned.ambiguous.iter().for_each(|note| self.complain(note));
        assigned
    }

    /// Read before the first step, which may delete the pods. `None` if nothing will be changed, or it cannot be read now.
    async fn goal(&self, flags: &Fix, diagnosis: &Diagnosis, placed: &Placed) -> Option<Goal> {
        let applies = flags.dry_run.is_none() && flags.repo.is_none() && (flags.yes || is_interactive(self, flags));
        let source = match self.opened.live() {
            _ if flags.script => self.fresh(),
            Some(live) if applies => Box::new(live.fresh()),
            _ => return None,
        };
        Goal::read(source.as_ref(), diagnosis, placed).await.ok()
    }

    async fn diagnose_again(&mut self) -> Result<(), Failed> {
        self.diagnoses = Self::open_since(self.cli, self.baseline.clone(), self.screen, true).await?.diagnoses;
        Ok(())
    }

    /// Writes down what was seen, for the next time. What a bundle shows proves nothing later.
    fn remember(&self, diagnosis: &Diagnosis, seen: Vec<String>) -> Result<(), Failed> {
        let Some(live) = self.opened.live().filter(|_| self.remembers) else { return Ok(()) };
        let sighted = What::Sighted { cluster: ClusterId::of(diagnosis), seen };
        Ok(self.journal.write("seen", live.now(), sighted)?)
    }
}

async fn fix(cli: &Cli, flags: &Fix, baseline: Option<Baseline>, screen: &Screen) -> Result<Exit, Failed> {
    let check = flags.check.as_deref().map(check_of).transpose()?;
    if let Some(missing) = flags.repo.as_ref().filter(|it| !it.exists()) {
        return Err(Failed::usage(anyhow::anyhow!("--repo {}: no such directory or file", missing.display())));
    }
    if let Some((finding, (_, goal))) = flags.check.as_deref().zip(flags.set.iter().find(|(name, _)| name == GOAL)) {
        return verify::of_script(cli, screen, finding, goal).await;
    }
    let mut session = Session::open_since(cli, baseline, screen, true).await?;
    if flags.repo.is_none()
        && let Some(exit) = past::first(&session, flags).await?
    {
        return Ok(exit);
    }
    let ended = match check {
        Some(check) => of_check(&session, flags, check).await,
        None if goes_through_all(&session, flags) => {
            session.collect();
            all::fix_all(&mut session, flags).await
        }
        None => return listing::list(&session).await,
    };
    session.print_collected()?;
    ended
}

fn goes_through_all(session: &Session<'_>, flags: &Fix) -> bool {
    flags.check.is_none() && (flags.all || is_interactive(session, flags))
}

/// Whether a person is there to answer, and the cluster is to be changed.
fn is_interactive(session: &Session<'_>, flags: &Fix) -> bool {
    let applies = session.opened.live().is_some() && !flags.script && flags.dry_run.is_none();
    applies && !flags.yes && io::stdin().is_terminal() && session.cli.output.output == Format::Human
}

/// Whether a person reads what `fix` would do, and nothing can be applied: in a dry run, or on a bundle.
fn is_preview(session: &Session<'_>, flags: &Fix) -> bool {
    let only_shows = flags.dry_run.is_some() || session.opened.live().is_none();
    only_shows && !flags.yes && !flags.script && flags.repo.is_none() && session.cli.output.output == Format::Human
}

/// Whether it is a preview of the dialog in a terminal, and not of what `--yes` applies in a script.
fn previews_dialog(session: &Session<'_>, flags: &Fix) -> bool {
    is_preview(session, flags) && (io::stdin().is_terminal() || session.opened.live().is_none())
}

/// The plans for a finding as documents: a dry run with no prompts and no writes.
pub(super) async fn planned(cli: &Cli, finding: &str, screen: &Screen) -> Result<Vec<Value>, Failed> {
    let check = check_of(finding)?;
    let flags = Fix {
        check: Some(finding.to_owned()),
        object: None,
        dry_run: Some(DryRun::Client),
        yes: false,
        script: false,
        repo: None,
        set: Vec::new(),
        all: false,
        has_timeout: false,
        action: None,
    };
    let session = Session { remembers: false, ..Session::open(cli, screen, true).await? };
    session.collect();
    of_check(&session, &flags, check).await?;
    Ok(session.collected.into_inner().unwrap_or_else(PoisonError::into_inner).unwrap_or_default())
}

/// A finding's id begins with the code of its check.
fn check_of(asked: &str) -> Result<&'static Check, Failed> {
    lookup::check(asked.split('/').next().unwrap_or(asked)).map_err(Failed::usage)
}

/// All findings of a check, or the requested one.
async fn of_check(session: &Session<'_>, flags: &Fix, check: &'static Check) -> Result<Exit, Failed> {
    let id = flags.check.as_deref().filter(|asked| asked.contains('/'));
    let mut wanted = Vec::new();
    for diagnosis in &session.diagnoses {
        let of_check = diagnosis.findings.iter().filter(|placed| placed.check == check);
        let chosen = of_check.filter(|placed| {
            let object = flags.object.as_deref();
            id.is_none_or(|id| names(&placed.id).iter().any(|it| it == id))
                && object.is_none_or(|object| is_about(placed, object))
        });
        wanted.extend(chosen.map(|placed| (diagnosis, placed)));
    }
    let Some((first, _)) = wanted.first() else {
        return nothing_found(session, check.code, id.or(flags.object.as_deref()));
    };
    if wanted.iter().any(|(diagnosis, _)| !std::ptr::eq(*diagnosis, *first)) {
        let error = anyhow::anyhow!("several CephClusters have findings of {}: choose one with -n", check.code);
        return Err(Failed::usage(error));
    }
    if is_interactive(session, flags) {
        let mut seen = BTreeSet::new();
        wanted = wanted.into_iter().map(|(diagnosis, it)| (diagnosis, curable(diagnosis, it))).collect();
        // It blocks every other fix.
        let diagnosis = wanted[0].0;
        let cleanup = diagnosis.findings.iter().filter(|it| is_cleanup_policy(it.check, &it.finding));
        wanted.splice(..0, cleanup.map(|it| (diagnosis, it)));
        wanted.retain(|(_, it)| seen.insert(&it.id));
    }
    if wanted.len() > 1 {
        session.collect();
    }
    each(session, flags, wanted).await
}

/// A report may show a symptom with the remedy of its cause, so `fix` of the symptom takes that cause.
fn curable<'d>(diagnosis: &'d Diagnosis, placed: &'d Placed) -> &'d Placed {
    let roots = roots(diagnosis, placed);
    let root = diagnosis.findings.iter().find(|it| roots == [it.id.as_str()] && can_apply(it));
    root.filter(|_| !can_apply(placed)).unwrap_or(placed)
}

/// One after the other: the second is planned when the first is healthy. Where a person must act, the others go on.
async fn each(session: &Session<'_>, flags: &Fix, wanted: Vec<(&Diagnosis, &Placed)>) -> Result<Exit, Failed> {
    let mut ended = Exit::Healthy;
    let answers = session.assign(flags, &wanted.iter().map(|(_, placed)| *placed).collect::<Vec<_>>());
    let (mut groups, is_many) = (Vec::<(Option<Shape>, Vec<_>)>::new(), wanted.len() > alike::FEW);
    for found @ (_, placed) in wanted {
        let shape = if is_many { Shape::of(session, flags, found, &answers.of(placed)).await? } else { None };
        let shape = shape.filter(|it| is_preview(session, flags) || it.is_confirmed_at_once());
        match groups.iter_mut().find(|(other, _)| shape.is_some() && *other == shape) {
            Some((_, group)) => group.push(found),
            None => groups.push((shape, vec![found])),
        }
    }
    let unattended = Fix { yes: true, ..flags.clone() };
    for (shape, group) in groups {
        let others = Vec::from_iter(group.iter().skip(1).map(|(_, placed)| *placed));
        for (at, (diagnosis, placed)) in group.into_iter().enumerate() {
            if at == 1 && is_preview(session, flags) {
                alike::show(session, &others)?;
                break;
            }
            if at == 1 && !alike::are_confirmed(session, &others).await? {
                return Ok(Exit::FixNotApplied);
            }
            // A plan that has changed since the answer needs one of its own.
            let answers = answers.of(placed);
            let is_confirmed = at > 0 && Shape::of(session, flags, (diagnosis, placed), &answers).await? == shape;
            match one(session, if is_confirmed { &unattended } else { flags }, diagnosis, placed, answers).await? {
                Went::Fixed => {}
                Went::ByHand if flags.dry_run.is_some() => {}
                // Only a plan that has helped is offered for the others.
                Went::ByHand if at == 0 && !others.is_empty() && !is_preview(session, flags) => {
                    return Ok(Exit::FixNotApplied);
                }
                Went::ByHand => ended = Exit::FixNotApplied,
                stopped => return Ok(stopped.exit()),
            }
        }
    }
    Ok(ended)
}

/// How it went with one finding.
enum Went {
    /// It is fixed, or everything requested was shown.
    Fixed,
    /// A person must act, and the runbook is shown.
    ByHand,
    /// Its goal was seen, and the cluster has a root cause that it did not have before.
    NewRootCause,
    Stopped(Exit),
}

impl Went {
    fn exit(self) -> Exit {
        match self {
            Self::Fixed => Exit::Healthy,
            Self::ByHand => Exit::FixNotApplied,
            Self::NewRootCause => Exit::FixFailed,
            Self::Stopped(exit) => exit,
        }
    }
}

impl From<Exit> for Went {
    fn from(exit: Exit) -> Self {
        if exit == Exit::Healthy { Self::Fixed } else { Self::Stopped(exit) }
    }
}

/// `KIND/NAME`, where the name is an object's name or its substitute in the finding's id.
fn is_about(placed: &Placed, object: &str) -> bool {
    let Some((kind, name)) = object.split_once('/') else { return false };
    placed.finding.objects.iter().any(|it| {
        let named =
            it.name == name || it.stable.as_deref() == Some(name) || format!("{}/{}", it.namespace, it.name) == name;
        it.kind.eq_ignore_ascii_case(kind) && named
    })
}

fn nothing_found(session: &Session<'_>, code: &str, object: Option<&str>) -> Result<Exit, Failed> {
    let lang = session.lang;
    let about = object.map(|object| format!(" about {object}")).unwrap_or_default();
    let outcomes = session.diagnoses.iter().flat_map(|it| &it.outcomes).filter(|it| it.check.code == code);
    let reports = verdict::reports(session)?;
    let remains = verdict::remains(&reports);
    let mut said = String::new();
    for outcome in outcomes {
        match outcome.status {
            Status::Unknown => {
                let error = anyhow::anyhow!("{code} lacked data: {}", outcome.why());
                return Err(Failed::unseen(error));
            }
            Status::Found => {
                let found = session.diagnoses.iter().flat_map(|it| &it.findings).filter(|it| it.check.code == code);
                let ids: Vec<&str> = found.map(|placed| placed.id.as_str()).collect();
                return Err(Failed::usage(anyhow::anyhow!("{code} finds nothing{about}; there is {}", ids.join(", "))));
            }
            // Without a CephCluster, nothing was checked.
            Status::NotApplicable if session.diagnoses.iter().all(|it| it.cluster.is_none()) => {
                return Err(Failed::unseen(anyhow::anyhow!("{code} was not asked: {}", outcome.why())));
            }
            Status::NotApplicable => {
                let why = say!("{} does not apply here: {}", code, phrase(&outcome.why())).told(lang);
                said += &(clean(&why, clean::SENTENCE) + "\n");
            }
            Status::Passed if remains.is_some() => said += &(say!("{} found nothing", code).told(lang) + "\n"),
            Status::Passed => said += &(say!("{} found nothing: there is nothing to fix", code).told(lang) + "\n"),
        }
    }
    // The same fault may have another code by now.
    if let Some(root) = session.diagnoses.iter().find_map(|it| Some(&it.findings[*it.roots.first()?])) {
        let text = say!("the cluster has another root cause, {}: {}", root.check.code, root.finding.summary);
        walk::tell(session, &text);
    } else if let Some(text) = &remains {
        walk::tell(session, text);
    }
    // A program reads a list without items.
    session.collect();
    if session.cli.output.output == Format::Human {
        session.screen.show(&said)?;
    }
    Ok(verdict::exit(&reports))
}

/// Plans, shows and, if the user wants it so, applies one fix.
async fn one(
    session: &Session<'_>,
    flags: &Fix,
    diagnosis: &Diagnosis,
    placed: &Placed,
    mut answers: Answers,
) -> Result<Went, Failed> {
    let mut accepted = accepted(&answers)?;
    let goal = or_interrupt(async { Ok(session.goal(flags, diagnosis, placed).await) }).await?;
    let fault = (diagnosis, placed, goal.as_ref());
    answers::check_choice(placed, &answers)?;
    let first = Choice::first(placed, &answers, is_interactive(session, flags) || previews_dialog(session, flags));
    let mut proposal = session.propose(diagnosis, placed, &first).await?;
    let (mut needs, given, is_manual) = (None, answers.clone(), matches!(proposal, Proposal::Manual(_)));
    if is_manual
        && flags.repo.is_none()
        && is_interactive(session, flags)
        && !answers.contains_key("choice")
        && let Some(went) = full_osds::lead(session, flags, fault, (&answers, &accepted)).await?
    {
        return Ok(went);
    }
    let has_refused =
        !first.is_empty() && (placed.finding.remedy.fix == FixKind::Auto || answers.contains_key("choice"));
    if is_manual && !has_refused {
        let mut guided = or_interrupt(guide(session, flags, fault, &mut answers, &mut accepted)).await?;
        while let Guided::Part(plan, last) = guided {
            match offer(session, flags, (diagnosis, placed), (plan, Extent::Part), (&answers, accepted.clone())).await?
            {
                Went::Fixed => answers.insert("done".to_owned(), last.to_string()),
                stopped => return Ok(stopped),
            };
            guided = or_interrupt(guide(session, flags, fault, &mut answers, &mut accepted)).await?;
        }
        match guided {
            Guided::Proposed(proposed) => proposal = proposed,
            Guided::Needs(needed) => needs = Some(needed),
            Guided::Runbook | Guided::Part(..) => {}
            Guided::Stopped(why) => {
                session.complain(&why);
                return Ok(Went::ByHand);
            }
            Guided::Fixed => {
                session.say(&say!("fixed and verified: {}", placed.id))?;
                return Ok(Went::Fixed);
            }
            Guided::NewRootCause(root) => {
                session.say(&say!("the cluster has a {}", clean(&root, clean::SENTENCE)))?;
                return Ok(Went::NewRootCause);
            }
        }
    }
    if let Proposal::Later { seen, .. } = &proposal {
        session.remember(diagnosis, seen.clone())?;
    }
    let Proposal::Plan(plan) = proposal else {
        let manual = if let Proposal::Manual(Obstacle::Steps(manual)) = proposal { Some(manual) } else { None };
        // The steps say so themselves.
        let why = proposal.why().filter(|_| manual.is_none());
        let said = why.as_ref().map(Text::english).unwrap_or_default();
        let first = roots(diagnosis, placed).into_iter().filter(|root| !said.contains(root));
        let mut runbook = runbook(&placed.id, &placed.finding, diagnosis.cluster.as_ref(), why);
        (runbook.obstacle, runbook.needs) = (manual.filter(|_| !can_apply(placed)), needs);
        runbook.before.splice(..0, first.map(|it| Warning::ComesFirst(it.to_owned())));
        let context = session.context(diagnosis, placed);
        session.print(&runbook, |it| match flags.dry_run {
            Some(_) if is_preview(session, flags) && !session.cli.output.verbose => {
                let next = retry::in_terminal(session, diagnosis, placed, &given);
                manual::preview(&context, it, &procedure(placed.check, &placed.finding), &next)
            }
            _ if flags.script => commented(&manual::runbook(&context, it)),
            _ => manual::runbook(&context, it),
        })?;
        return Ok(Went::ByHand);
    };
    let has_assumed = is_preview(session, flags) && answers != given;
    let answers = if previews_dialog(session, flags) { &given } else { &answers };
    let went =
        offer(session, flags, (diagnosis, placed), (plan, Extent::Whole(goal.as_ref())), (answers, accepted)).await?;
    // Without the answers it is a runbook, and has the exit status of one.
    Ok(if has_assumed { Went::ByHand } else { went })
}
