//! `drain`, `retire`, `shutdown`, `resume` and `abort`: shows the plan, asks once, and takes the steps.

mod apply;
mod show;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, IsTerminal};
use std::time::Duration;

use anyhow::anyhow;

use self::show::{Outcome, State};
use super::fix::ask::answer;
use super::opening::{Opened, is_there, open, or_interrupt, scope, target};
use crate::check::Severity;
use crate::cli::work::{Confirm, Drain, Reboot};
use crate::cli::{Cli, Format};
use crate::diagnosis::{Diagnosis, Scope, ask, diagnose};
use crate::exit::{Exit, Failed};
use crate::facts::{Cluster, Facts, Gap, Source};
use crate::fix::apply::unseen;
use crate::fix::journal::ClusterId;
use crate::lang::Lang;
use crate::planned::CONFIG_MAP;
use crate::preflight::node::ask_nodes;
use crate::report::words::minute;
use crate::say;
use crate::screen::Screen;
use crate::work::retire::Target;
use crate::work::store::Store;
use crate::work::task::Task;
use crate::work::{Proposal, Work, drain, retire, script, shutdown};

/// For the reads of a plan, whatever time the work has.
const PLANNING: Duration = Duration::from_secs(120);
/// Steps of open work that are listed without `-v`.
const LISTED: usize = 8;

#[derive(Clone, Copy)]
pub(super) enum Request<'r> {
    Drain(&'r Drain),
    Retire(&'r Target),
    Shutdown,
    Resume(&'r Reboot),
    Abort,
}

struct Session<'s> {
    cli: &'s Cli,
    screen: &'s Screen,
    lang: Lang,
    opened: Opened,
    scope: Scope,
    cluster: Cluster,
    id: ClusterId,
}

pub(super) fn run(cli: &Cli, request: Request<'_>, flags: &Confirm, screen: &Screen) -> Result<Exit, Failed> {
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
    let ended = runtime.block_on(work(cli, request, flags, screen));
    runtime.shutdown_background();
    ended
}

async fn work(cli: &Cli, request: Request<'_>, flags: &Confirm, screen: &Screen) -> Result<Exit, Failed> {
    let session = or_interrupt(Session::open(cli, screen)).await?;
    let (plan, open) = or_interrupt(session.plan(request)).await?;
    let Some(plan) = plan else {
        return session.print(&Outcome::new(State::Finished, say!("no planned work is open")), None);
    };
    let accepted = flags.accepted.concat();
    let risks = BTreeSet::from_iter(
        plan.risks.iter().map(|(it, _)| it.name()).filter(|it| !accepted.iter().any(|own| own == it)),
    );
    let risks = Vec::from_iter(risks).join(",");
    let refused = |why| session.print(&Outcome::new(State::Refused, say!("nothing was changed: {}", why)), Some(&plan));
    if !flags.script {
        session.show(&plan)?;
    }
    match () {
        () if !plan.refusals.is_empty() && flags.script => return refused(plan.refusals[0].clone()),
        () if !plan.refusals.is_empty() => return refused(say!("the plan is blocked")),
        () if flags.dry_run => {
            return session.print(&Outcome::new(State::Planned, say!("dry run: nothing was changed")), Some(&plan));
        }
        () if (flags.yes || flags.script) && !risks.is_empty() => {
            return refused(say!("the plan needs --set accept={}", risks));
        }
        () if flags.script => {
            screen.write(&screen.aim().aimed(&script::script(&plan, &session.cluster)))?;
            return Ok(Exit::Healthy);
        }
        () => {}
    }
    let Some(live) = session.opened.live() else { return refused(say!("this is a bundle, not a live cluster")) };
    if let Some(why) = apply::lacking_permission(live, &session.cluster, &plan).await {
        return refused(why);
    }
    if !flags.yes {
        if !io::stdin().is_terminal() || cli.output.output != Format::Human {
            return refused(say!("add --yes, or confirm in a terminal"));
        }
        let question =
            if risks.is_empty() { say!("Apply? [y/N]") } else { say!("Apply? Type {} to accept the risk [N]", risks) };
        let typed = answer(&question.told(session.lang)).await?.replace(' ', "");
        if !(if risks.is_empty() { ["y", "yes"].contains(&&*typed) } else { typed == risks }) {
            return refused(say!("the plan was not confirmed"));
        }
    }
    let user = live.user().await.unwrap_or_else(|| "an unknown user".to_owned());
    let new = || Work {
        does: plan.does.clone(),
        user: user.clone(),
        cluster_uid: session.id.uid.clone(),
        started_at: live.now(),
        steps: plan.steps.clone(),
        done: 0,
        is_begun: false,
        boot_ids: BTreeMap::new(),
        is_aborted: false,
    };
    let work = match (request, open.clone()) {
        (Request::Abort, Some(open)) => open.aborted(),
        (_, open) => open.unwrap_or_else(new),
    };
    let command = match request {
        Request::Drain(Drain { reboot, .. }) | Request::Resume(reboot) => reboot.reboot_command.as_deref(),
        _ => None,
    };
    session.print(&apply::apply(&session, live, &user, (open, work), command).await?, Some(&plan))
}

impl<'s> Session<'s> {
    async fn open(cli: &'s Cli, screen: &'s Screen) -> Result<Self, Failed> {
        let timeout = cli.source.timeout.min(PLANNING);
        let opened = open(target(cli)?, timeout).await?;
        opened.require_connection()?;
        let scope = opened.scoped(Scope { timeout, ..scope(&cli.source) });
        let diagnoses = diagnose(opened.source(), &[], &scope, &|_, _| {}).await;
        is_there(&scope, &diagnoses)?;
        let (cluster, id) = match &diagnoses[..] {
            [it @ Diagnosis { cluster: Some(cluster), .. }] if !cluster.external && !cluster.without_rook => {
                (cluster.clone(), ClusterId::of(it))
            }
            [_, _, ..] => return Err(Failed::usage(anyhow!("there are several CephClusters: choose one with -n"))),
            _ => {
                return Err(Failed::unseen(anyhow!("no CephCluster with daemons in this Kubernetes cluster was seen")));
            }
        };
        Ok(Self { cli, screen, lang: cli.output.language(screen), opened, scope, cluster, id })
    }

    async fn ask<T>(&self, question: impl Fn(&Facts<'_>) -> Result<T, Gap>) -> Result<T, Failed> {
        let read = ask(self.opened.source(), &self.cluster, self.scope.timeout, question).await;
        read.map_err(|gap| Failed::unseen(anyhow!("nothing was changed, as the plan cannot be made: {}", unseen(&gap))))
    }

    /// With the open work that it continues or takes back. No plan if there is none.
    async fn plan(&self, request: Request<'_>) -> Result<(Option<Proposal>, Option<Work>), Failed> {
        let plan = match request {
            Request::Drain(flags) => self.drain(flags).await?,
            Request::Retire(target) => self.ask(|facts| retire::plan(facts, target)).await?,
            Request::Shutdown => self.ask(shutdown::plan).await?,
            Request::Resume(_) | Request::Abort => {
                let (_, open) = Store::open(self.opened.source(), &self.cluster.ns)
                    .await
                    .map_err(|why| Failed::unseen(anyhow!(why)))?;
                let shown = open.clone().map(|it| if matches!(request, Request::Abort) { it.aborted() } else { it });
                return Ok((shown.map(|it| self.rest_of(&it)), open));
            }
        };
        Ok((Some(plan), None))
    }

    async fn drain(&self, flags: &Drain) -> Result<Proposal, Failed> {
        let (nodes, unknown) = self
            .ask(|facts| {
                let (nodes, all) = (drain::selected(facts, &flags.nodes, flags.selector.as_deref())?, facts.nodes()?);
                let unknown = nodes.iter().find(|name| !all.iter().any(|it| it.name == **name)).cloned();
                Ok((nodes, unknown))
            })
            .await?;
        match unknown {
            Some(name) => return Err(Failed::usage(anyhow!("no node is called \"{name}\""))),
            None if nodes.is_empty() => return Err(Failed::usage(anyhow!("no node has these labels"))),
            None => {}
        }
        let (batches, mut plan) = self
            .ask(|facts| {
                let batches = drain::batches(facts, &nodes)?;
                drain::plan(facts, &batches).map(|plan| (batches, plan))
            })
            .await?;
        // It also judges the other CephClusters on these nodes.
        let scope = Scope { namespace: None, cluster_name: None, ..self.scope.clone() };
        let answer = ask_nodes(self.opened.source(), &scope, &batches[0], &[]).await.map_err(Failed::unseen)?;
        if plan.refusals.is_empty() {
            plan.refusals
                .extend(answer.reasons.into_iter().filter(|it| it.severity > Severity::Info).map(|it| it.summary));
            plan.refusals.extend(answer.blind.into_iter().map(|it| say!("not everything could be seen: {}", it)));
        }
        Ok(plan)
    }

    fn rest_of(&self, work: &Work) -> Proposal {
        let mut plan = Proposal::new(work.does.clone());
        let is_handed_over = work.is_begun && work.steps.get(work.done).is_some_and(|it| it.task.is_for_person());
        plan.steps = work.steps.iter().skip(work.done + usize::from(is_handed_over)).cloned().collect();
        let changes = Vec::from_iter(plan.steps.iter().filter(|it| !matches!(it.task, Task::Wait { .. })));
        let listed = changes.iter().enumerate().filter(|(at, it)| *at < LISTED || it.task.is_irreversible());
        plan.outline.extend(listed.map(|(_, it)| it.task.text()));
        let more = changes.len() - plan.outline.len();
        plan.outline.extend((more > 0).then(|| say!("and {} more (-v)", more)));
        plan.notes.push(say!("begun by {} at {}", work.user, minute(work.started_at)));
        plan.notes.extend(
            work.steps
                .get(work.done)
                .filter(|_| is_handed_over)
                .map(|it| say!("go on only if this is done: {}", it.task.text())),
        );
        let instructions =
            work.steps.get(work.done).filter(|_| is_handed_over).map(|it| it.task.instructions(&self.cluster.ns));
        plan.instructions = instructions.unwrap_or_default();
        if work.cluster_uid != self.id.uid {
            plan.refusals.push(say!(
                "it was begun on an earlier CephCluster: check its steps by hand, and delete the ConfigMap {}",
                CONFIG_MAP
            ));
        }
        plan
    }
}
