//! From the command line to an opened cluster, live or recorded.

use std::io;
use std::path::Path;
use std::pin::pin;
use std::time::{Duration, Instant};

use anyhow::Context;
use futures::FutureExt;
use futures::future::{BoxFuture, join_all};
use jiff::Timestamp;
use tokio::runtime::Runtime;

use super::progress::Progress;
use crate::cli::{Cli, Command, Source as SourceFlags};
use crate::diagnosis::{Diagnosis, Scope};
use crate::examples;
use crate::exit::Failed;
use crate::facts::bundle::Bundle;
use crate::facts::layout::Format;
use crate::facts::live::{Live, Options, connect, connect_to_read};
use crate::facts::pieces::Pieces;
use crate::facts::recordings::{self, Recorded};
use crate::facts::{Cluster, Cost, Fact, Reading, Source, Why};
use crate::lang::Text;
use crate::lookup;
use crate::mcp::withheld::{self, Redaction, Subject};
use crate::report::SourceKind;
use crate::screen::Screen;

/// The target to diagnose.
pub(super) enum Target {
    Recorded(Recording),
    Live(Box<Options>),
    /// The same for an agent, which sees only what a capture would hold.
    Redacted(Box<Target>, Box<Subject>),
}

type Open = dyn FnOnce(Option<Instant>) -> Result<Vec<Recorded>, Failed> + Send;

/// An unopened source that may contain bundles.
pub(super) struct Recording {
    name: String,
    /// It takes the deadline for loose texts.
    open: Box<Open>,
}

impl Recording {
    pub fn at(path: &Path) -> Self {
        let (name, path) = (path.display().to_string(), path.to_owned());
        Self { name, open: Box::new(move |deadline| recordings::open_until(&path, deadline).map_err(Failed::unseen)) }
    }

    /// The one cluster in it.
    pub fn one(self) -> Result<Recorded, Failed> {
        recordings::one(&self.name, (self.open)(None)?).map_err(Failed::unseen)
    }
}

/// An opened source and what is known of it.
pub(super) struct Opened {
    cluster: Reached,
    pub kind: SourceKind,
    pub context: Option<String>,
    /// The namespace of the context.
    pub namespace: Option<String>,
    /// Notes about a bundle.
    pub notes: Vec<Text>,
    /// Set if the target is redacted.
    pub redaction: Option<Redaction>,
}

enum Reached {
    Live(Box<Live>),
    Recorded(Box<Bundle>),
    Not(Unconnected),
}

impl Opened {
    fn new(cluster: Reached, context: Option<String>) -> Self {
        let kind = if matches!(cluster, Reached::Recorded(_)) { SourceKind::Bundle } else { SourceKind::Live };
        Self { cluster, kind, context, namespace: None, notes: Vec::new(), redaction: None }
    }

    fn of_live(live: Live) -> Self {
        let (context, namespace) = (Some(live.context().to_owned()), Some(live.default_namespace().to_owned()));
        Self { namespace, ..Self::new(Reached::Live(Box::new(live)), context) }
    }

    pub fn source(&self) -> &dyn Source {
        if self.redaction.is_some() { self } else { self.unredacted() }
    }

    /// Its files are not redacted.
    pub fn bundle(&self) -> Option<&Bundle> {
        self.unredacted().recorded()
    }

    fn unredacted(&self) -> &dyn Source {
        match &self.cluster {
            Reached::Live(live) => live.as_ref(),
            Reached::Recorded(bundle) => bundle.as_ref(),
            Reached::Not(unconnected) => unconnected,
        }
    }

    /// The same connection with nothing remembered; none if there is no connection.
    pub fn reopened(&self) -> Option<Self> {
        self.live().filter(|_| self.redaction.is_none()).map(|live| Self::of_live(live.reopened()))
    }

    /// Why there is no connection, if there is none.
    pub fn unconnected(&self) -> Option<&Why> {
        match &self.cluster {
            Reached::Not(unconnected) => Some(&unconnected.why),
            Reached::Live(_) | Reached::Recorded(_) => None,
        }
    }

    /// An error if there is no connection.
    pub fn require_connection(&self) -> Result<(), Failed> {
        self.unconnected().map_or(Ok(()), |why| Err(Failed::unseen(anyhow::anyhow!("{why}"))))
    }

    /// The scope that falls back on the namespace of the context.
    pub fn scoped(&self, scope: Scope) -> Scope {
        Scope { fallback_namespace: self.namespace.clone().unwrap_or(scope.fallback_namespace), ..scope }
    }

    /// Whether looking again later may show something else.
    pub fn may_change(&self) -> bool {
        match &self.cluster {
            Reached::Live(_) => true,
            Reached::Recorded(_) => false,
            Reached::Not(unconnected) => unconnected.may_pass,
        }
    }

    /// The tool that wrote the bundle, if it is another tool.
    pub fn format(&self) -> Option<Format> {
        self.bundle()?.format()
    }

    /// The parts that were read, if it was pasted.
    pub fn pieces(&self) -> Option<&Pieces> {
        let notes = self.bundle()?.tree().notes()?;
        (notes.format == Format::Pieces).then_some(&notes.pieces)
    }

    /// The cluster itself, which can be changed; a bundle cannot.
    pub fn live(&self) -> Option<&Live> {
        match &self.cluster {
            Reached::Live(live) => Some(live),
            Reached::Recorded(_) | Reached::Not(_) => None,
        }
    }

    async fn redacted(self, mut subject: Subject) -> Self {
        subject.scope = self.scoped(subject.scope);
        Self { redaction: Some(withheld::redaction(self.unredacted(), &subject).await), ..self }
    }
}

/// It is not `recorded`, because the engine would then read the bundle itself.
impl Source for Opened {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        match &self.redaction {
            Some(redaction) => withheld::fetch(self.unredacted(), redaction, fact).boxed(),
            None => self.unredacted().fetch(fact),
        }
    }
    fn now(&self) -> Timestamp {
        self.unredacted().now()
    }
    fn cost(&self) -> Cost {
        self.unredacted().cost()
    }
    fn clusters(&self, clusters: &[Cluster]) {
        self.unredacted().clusters(clusters);
    }
    fn server_version(&self) -> Option<String> {
        self.unredacted().server_version()
    }
    fn implied(&self) -> Option<&Cluster> {
        self.unredacted().implied()
    }
}

pub(super) fn target(cli: &Cli) -> Result<Target, Failed> {
    let recorded = recording(cli.source.bundle.as_deref(), cli.choice.example.as_deref())?;
    let target = recorded.map_or_else(|| Target::Live(Box::new(to_diagnose(cli))), Target::Recorded);
    let is_for_agent = matches!(cli.command, Some(Command::Mcp));
    Ok(if is_for_agent {
        Target::Redacted(Box::new(target), Box::new(Subject { scope: scope(&cli.source), has_all_events: false }))
    } else {
        target
    })
}

/// How to reach the cluster, and how to look at it.
pub(super) fn to_diagnose(cli: &Cli) -> Options {
    let namespace = cli.cluster_namespace().map(str::to_owned);
    Options { no_exec: cli.choice.no_exec, namespace, ..cli.source.options() }
}

/// The bundle that is meant, if one is.
pub(super) fn recording(bundle: Option<&Path>, example: Option<&str>) -> Result<Option<Recording>, Failed> {
    if let Some(name) = example {
        let example = examples::find(name).ok_or_else(|| Failed::usage(no_example(name)))?;
        let open = |_| recordings::of_archive(example.name, example.archive).map_err(Failed::from);
        return Ok(Some(Recording { name: name.to_owned(), open: Box::new(open) }));
    }
    Ok(bundle.map(Recording::at))
}

fn no_example(name: &str) -> anyhow::Error {
    let near = lookup::near(name, examples::ALL.iter().flat_map(|example| [example.short_name(), example.name]));
    anyhow::anyhow!("no example is called \"{name}\"{}; see `kubectl rookdoctor examples`", lookup::hint(&near))
}

pub(super) fn scope(flags: &SourceFlags) -> Scope {
    Scope {
        namespace: flags.namespace.clone(),
        operator_namespace: flags.operator_namespace.clone(),
        cluster_name: flags.cluster_name.clone(),
        timeout: flags.timeout,
        ..Scope::default()
    }
}

/// A bundle; if there are several, its name serves as the context.
fn recorded(recorded: Recorded, is_one: bool) -> Opened {
    let (context, notes) = ((!is_one).then(|| recorded.name.clone()), recorded.notes());
    Opened { notes, ..Opened::new(Reached::Recorded(Box::new(recorded.bundle)), context) }
}

/// Every cluster that is meant: a bundle may hold several.
pub(super) async fn open_all(target: Target, at_most: Duration) -> Result<Vec<Opened>, Failed> {
    match target {
        Target::Recorded(recording) => {
            // The rest of the time is for the diagnosis.
            let all = (recording.open)(Instant::now().checked_add(at_most.mul_f32(0.8)))?;
            let is_one = all.len() == 1;
            Ok(all.into_iter().map(|one| recorded(one, is_one)).collect())
        }
        Target::Redacted(target, subject) => {
            let all = Box::pin(open_all(*target, at_most)).await?;
            Ok(join_all(all.into_iter().map(|it| it.redacted((*subject).clone()))).await)
        }
        live => Ok(vec![open(live, at_most).await?]),
    }
}

pub(super) async fn open(target: Target, at_most: Duration) -> Result<Opened, Failed> {
    let options = match target {
        Target::Recorded(recording) => return Ok(recorded(recording.one()?, true)),
        Target::Redacted(target, subject) => {
            return Ok(Box::pin(open(*target, at_most)).await?.redacted(*subject).await);
        }
        Target::Live(options) => options,
    };
    let unconnected = |why, may_pass| Opened::new(Reached::Not(Unconnected { why, may_pass }), options.context.clone());
    Ok(match tokio::time::timeout(at_most, connect_to_read(&options)).await {
        Ok(Ok(live)) => Opened::of_live(live),
        Ok(Err(error)) => {
            let why = Why::Unreachable(format!("{}: {error}; {}", error.stage(), error.next_step()));
            unconnected(why, error.may_pass())
        }
        Err(_) => unconnected(Why::Timeout, true),
    })
}

/// A live cluster, for commands that have no use for any other.
pub(super) async fn connected(options: &Options, at_most: Duration) -> Result<Live, Failed> {
    match tokio::time::timeout(at_most, connect(options)).await {
        Ok(Ok(live)) => Ok(live),
        Ok(Err(error)) => Err(Failed::unseen(anyhow::anyhow!("{error}; {}", error.next_step()))),
        Err(_) => Err(Failed::unseen(anyhow::anyhow!(
            "no connection within {} s; check the way to the server, or raise --timeout",
            at_most.as_secs()
        ))),
    }
}

/// A name that no CephCluster has is a mistake, and not a cluster without findings.
pub(super) fn is_there(scope: &Scope, diagnoses: &[Diagnosis]) -> Result<(), Failed> {
    let seen = diagnoses.iter().find(|diagnosis| !diagnosis.left_out.is_empty());
    match (&scope.cluster_name, seen) {
        (Some(name), Some(seen)) => {
            let seen = seen.left_out.join(", ");
            Err(Failed::unseen(anyhow::anyhow!("no CephCluster is named {name:?}; there is {seen}")))
        }
        _ => Ok(()),
    }
}

/// Ends at once when the user interrupts. For what only reads.
pub(super) async fn or_interrupt<T>(work: impl Future<Output = Result<T, Failed>>) -> Result<T, Failed> {
    tokio::select! {
        done = work => done,
        Ok(()) = tokio::signal::ctrl_c() => Err(Failed::interrupted()),
    }
}

/// Ctrl-C, a runbook's `timeout`, or a closed terminal.
pub(super) async fn interruption() -> io::Result<()> {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        let (mut terminate, mut hangup) = (signal(SignalKind::terminate())?, signal(SignalKind::hangup())?);
        tokio::select! {
            pressed = tokio::signal::ctrl_c() => pressed,
            _ = terminate.recv() => Ok(()),
            _ = hangup.recv() => Ok(()),
        }
    }
    #[cfg(not(unix))]
    tokio::signal::ctrl_c().await
}

/// Ends at any [`interruption`], for work that the caller cleans up after. Later signals do not stop that cleanup.
pub(super) async fn or_terminate<T>(work: impl Future<Output = Result<T, Failed>>) -> Result<T, Failed> {
    tokio::select! {
        // The first poll installs the handlers, before the work creates anything.
        biased;
        Ok(()) = interruption() => Err(Failed::interrupted()),
        done = work => done,
    }
}

/// Ends at once when the user interrupts, whatever is under way, be it waiting or thinking.
pub(super) async fn interruptible<T: Send + 'static>(
    work: impl Future<Output = Result<T, Failed>> + Send + 'static,
) -> Result<T, Failed> {
    let mut interrupt = pin!(tokio::signal::ctrl_c());
    // The first poll is what installs the handler: it must be there before anything can take long.
    let _ = futures::poll!(&mut interrupt);
    let mut task = tokio::spawn(work);
    tokio::select! {
        done = &mut task => done.context("the work ended early")?,
        Ok(()) = &mut interrupt => {
            task.abort();
            Err(Failed::interrupted())
        }
    }
}

pub(super) fn runtime() -> io::Result<Runtime> {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()
}

/// Runs a command's work to its end. Requests that never end do not hold the result back.
pub(super) fn complete<T>(work: impl Future<Output = Result<T, Failed>>) -> Result<T, Failed> {
    let runtime = runtime()?;
    let done = runtime.block_on(work);
    runtime.shutdown_background();
    done
}

/// The same, and shows its progress.
pub(super) fn with_progress<T>(
    screen: &Screen,
    work: impl AsyncFnOnce(Progress) -> Result<T, Failed>,
) -> Result<T, Failed> {
    let progress = Progress::start(screen);
    let done = complete(work(progress.clone()));
    progress.clear();
    done
}

/// Runs a command's work to its end or to Ctrl-C, and shows its progress.
pub(super) fn block_on<T: Send + 'static, W: Future<Output = Result<T, Failed>> + Send + 'static>(
    screen: &Screen,
    work: impl FnOnce(Progress) -> W,
) -> Result<T, Failed> {
    with_progress(screen, async |progress| interruptible(work(progress)).await)
}

/// A cluster with no connection: every query gets the same answer, which the report shows.
struct Unconnected {
    why: Why,
    /// Trying again later may help.
    may_pass: bool,
}

impl Source for Unconnected {
    fn fetch<'a>(&'a self, _fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        async { Err(self.why.clone()) }.boxed()
    }

    fn now(&self) -> Timestamp {
        Timestamp::now()
    }

    fn cost(&self) -> Cost {
        Cost::default()
    }

    fn server_version(&self) -> Option<String> {
        None
    }
}
