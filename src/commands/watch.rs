//! `watch`: looks whenever something changes, until nothing is on its way any more.

mod show;

use crate::check::Severity;
use std::time::Duration;

use anyhow::Context;
use tokio::signal::ctrl_c;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, sleep_until};

use self::show::Show;
use super::keys;
use super::opening::{Opened, Target, interruptible, open, target, with_progress};
use super::progress::Progress;
use super::question::Question;
use crate::cli::{Cli, Watch};
use crate::diagnosis::{Scope, ask_each};
use crate::exit::{Exit, Failed};
use crate::facts::live::Followed;
use crate::facts::{Cluster, Source};
use crate::report::Document;
use crate::screen::Screen;
use crate::watch::course::Course;
use crate::watch::line::Cause;
use crate::watch::{Trip, look};

/// The time of one diagnosis, and of one look.
const LOOK: Duration = Duration::from_secs(60);
/// The time of the diagnosis after `q` or Ctrl-C.
const LAST_LOOK: Duration = Duration::from_secs(10);
/// Changes that occur together are handled together.
const TOGETHER: Duration = Duration::from_millis(300);
/// Lifetime of a result while nothing changes: time passes, and Ceph is queried again.
const FRESH: Duration = Duration::from_secs(5);
/// How old an answer of Ceph may be while something moves, where it has just moved, at its end, and while nothing does.
const CEPH: Duration = Duration::from_secs(15);
const CEPH_ON_NEWS: Duration = Duration::from_secs(8);
const CEPH_AT_THE_END: Duration = Duration::from_secs(3);
const CEPH_AT_REST: Duration = Duration::from_secs(120);
/// Between two diagnoses.
const DIAGNOSES: Duration = Duration::from_secs(60);

pub(super) fn run(cli: &Cli, flags: &Watch, screen: &Screen) -> Result<Exit, Failed> {
    let mut question = Question::of(cli)?;
    question.lang = cli.output.language(screen);
    let time = question.scope.timeout;
    question.scope.timeout = time.min(LOOK);
    let mut target = target(cli)?;
    if let Target::Live(options) = &mut target {
        options.timeout = Some(question.scope.timeout);
    }
    with_progress(screen, async |progress| {
        let show = Show::new(cli, question.lang, *screen);
        Watching { question, time, follows: flags.follow, progress, show }.run(target).await
    })
}

struct Watching {
    question: Question,
    /// How long it may take.
    time: Duration,
    /// Whether it continues when nothing is in progress.
    follows: bool,
    progress: Progress,
    show: Show,
}

/// Why it ended.
#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Over,
    /// The rest has long been unchanged.
    Still,
    Timeout,
    Interrupted,
}

impl Watching {
    async fn run(mut self, target: Target) -> Result<Exit, Failed> {
        let deadline = Instant::now() + self.time;
        let opened = interruptible(open(target, self.question.scope.timeout)).await?;
        let end = match opened.live() {
            Some(live) => {
                let followed = Followed::new(live.reopened());
                tokio::select! {
                    end = self.follow(&followed, &opened, deadline) => end?,
                    () = keys::quit() => End::Interrupted,
                    Ok(()) = ctrl_c() => End::Interrupted,
                }
            }
            None => End::Over,
        };
        if end == End::Interrupted {
            self.show.clear();
            self.question.scope.timeout = self.question.scope.timeout.min(LAST_LOOK);
        }
        let last =
            async { if opened.live().is_some() { self.diagnose(&opened).await } else { self.once(&opened).await } };
        let document = tokio::select! {
            document = last => document?,
            Ok(()) = ctrl_c() => return Err(Failed::interrupted()),
        };
        self.progress.clear();
        self.show.verdict(&document)?;
        // A user waiting for something that does not exist must not see a healthy result.
        Ok(match (document.exit(), end) {
            (_, End::Interrupted) => Failed::interrupted().exit,
            (Exit::Healthy, End::Timeout) => Exit::Warning,
            (exit, _) => exit,
        })
    }

    /// A bundle, or none that could be reached: it does not move.
    async fn once(&mut self, opened: &Opened) -> Result<Document, Failed> {
        let (cluster, trips) = self.look(opened.source()).await?;
        let now = opened.source().now();
        let mut course = Course::default();
        course.see(&trips, now);
        let document = self.diagnose(opened).await?;
        let cause = document.reports().first().and_then(Cause::of);
        self.progress.clear();
        self.show.once(&course, cluster.as_ref(), cause.as_ref(), now)?;
        Ok(document)
    }

    /// Where the cluster is, and which one it is.
    async fn look(&self, source: &dyn Source) -> Result<(Option<Cluster>, Vec<Trip>), Failed> {
        let scope: &Scope = &self.question.scope;
        let mut seen = ask_each(source, scope, look).await;
        if seen.len() > 1 {
            let names = seen.iter().filter_map(|(cluster, _)| cluster.as_ref());
            let names: Vec<String> = names.map(|cluster| format!("{}/{}", cluster.ns, cluster.name)).collect();
            return Err(Failed::usage(anyhow::anyhow!(
                "there are several CephClusters ({}): name one with -n or --cluster-name",
                names.join(", ")
            )));
        }
        let (cluster, trips) = seen.pop().context("no look was taken")?;
        // The diagnosis reports anything that could not be read.
        Ok((cluster, trips.unwrap_or_default()))
    }

    async fn follow(&mut self, followed: &Followed, opened: &Opened, deadline: Instant) -> Result<End, Failed> {
        let mut course = Course::default();
        let mut doctor = Doctor::default();
        loop {
            let count = followed.changes();
            let (cluster, trips) = self.look(followed).await?;
            let now = followed.now();
            let news = course.see(&trips, now);
            self.progress.clear();
            doctor.is_news |= !news.is_empty();
            let is_slow = course.slow(now).is_some();
            if !is_slow {
                doctor.cause = None;
            }
            let lost = followed.lost();
            self.show.lost(lost, now)?;
            self.show.news(&news, cluster.as_ref(), doctor.cause.as_ref(), now)?;
            self.show.picture(&course, doctor.cause.as_ref(), now);
            let is_over = course.is_over(now) && !self.follows && lost.is_none();
            if is_over || (course.stands_still(now) && !self.follows) {
                self.show.end(&course, now, is_over)?;
                return Ok(if is_over { End::Over } else { End::Still });
            }
            followed.ask_ceph_every(match (course.on().next(), course.has_begun()) {
                (Some(_), _) if !news.is_empty() => CEPH_ON_NEWS,
                (Some(_), _) => CEPH,
                // Confirm with Ceph before reporting it as done.
                (None, true) if !self.follows => CEPH_AT_THE_END,
                (None, _) => CEPH_AT_REST,
            });
            if is_slow && doctor.is_wanted() {
                doctor.begin(self.question.clone(), opened);
            }
            let next = Instant::now() + FRESH;
            loop {
                let second = sleep(Duration::from_secs(1));
                tokio::select! {
                    () = sleep_until(deadline) => {
                        self.show.end(&course, followed.now(), false)?;
                        self.show.timeout(&course);
                        return Ok(End::Timeout);
                    }
                    _ = followed.changed(count) => {
                        sleep(TOGETHER).await;
                        break;
                    }
                    cause = doctor.answer() => {
                        let now = followed.now();
                        // A stage that is only slow may have warnings that pass on their own.
                        let cause = cause.filter(|it| course.stuck(now).is_some() || it.severity == Severity::Critical);
                        self.show.cause(&course, cause.as_ref(), now)?;
                        doctor.cause = cause;
                    }
                    () = second => {}
                }
                self.show.picture(&course, doctor.cause.as_ref(), followed.now());
                if Instant::now() >= next {
                    break;
                }
            }
        }
    }

    async fn diagnose(&self, opened: &Opened) -> Result<Document, Failed> {
        let again = opened.reopened();
        let opened = again.as_ref().unwrap_or(opened);
        let asked = self.question.ask(opened, std::time::Instant::now(), &self.progress).await?;
        Ok(Document::new(asked.reports))
    }
}

/// Diagnoses beside the watching, what is stuck.
#[derive(Default)]
struct Doctor {
    work: Option<JoinHandle<Option<Cause>>>,
    last: Option<Instant>,
    /// Something has changed since the last diagnosis.
    is_news: bool,
    cause: Option<Cause>,
}

impl Doctor {
    /// The same cluster would only say the same again.
    fn is_wanted(&self) -> bool {
        let is_due = self.last.is_none_or(|last| last.elapsed() >= DIAGNOSES);
        self.work.is_none() && is_due && (self.is_news || self.cause.is_none())
    }

    fn begin(&mut self, question: Question, opened: &Opened) {
        let Some(opened) = opened.reopened() else { return };
        (self.last, self.is_news) = (Some(Instant::now()), false);
        self.work = Some(tokio::spawn(async move {
            let quiet = Progress::hidden();
            let asked = question.ask_whatever_is_there(&opened, std::time::Instant::now(), &quiet).await;
            asked.reports.first().and_then(Cause::of)
        }));
    }

    /// Waits for the diagnosis that is under way; forever if there is none.
    async fn answer(&mut self) -> Option<Cause> {
        match &mut self.work {
            Some(work) => {
                let cause = work.await.ok().flatten();
                self.work = None;
                cause
            }
            None => std::future::pending().await,
        }
    }
}

impl Drop for Doctor {
    fn drop(&mut self) {
        if let Some(work) = &self.work {
            work.abort();
        }
    }
}

/// `rook-ceph/rook-ceph`
fn full_name(cluster: Option<&Cluster>) -> String {
    cluster.map_or_else(|| "Rook".to_owned(), |cluster| format!("{}/{}", cluster.ns, cluster.name))
}
