//! A fix that is being applied, as a person or a program watches it.

use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use jiff::Timestamp;
use schemars::JsonSchema;
use serde::Serialize;
use tokio::task::JoinHandle;

use super::{Session, Went};
use crate::clean::{self, clean};
use crate::commands::opening::interruption;
use crate::exit::{Exit, Failed};
use crate::facts::live::Live;
use crate::facts::{Cluster, Source};
use crate::fix::apply::{Applying, News, Pace, has_new_root_cause, is_worse, part_applied};
use crate::fix::goal::Goal;
use crate::fix::journal::{Begun, Ended, History, Trail, What};
use crate::fix::preview::owners;
use crate::fix::{Act, undo};
use crate::guard::book::Book;
use crate::lang::{Lang, Text};
use crate::page::{Ink, Page};
use crate::report::ApiVersion;
use crate::report::headline::without_namespace;
use crate::say;
use crate::screen::Screen;

/// The steps to apply: a whole plan, or the rest of an interrupted one.
pub(super) struct Going<'g> {
    pub begun: &'g Begun,
    pub goal: Option<&'g Goal>,
    /// The id under which it began; none for a new one.
    pub id: Option<&'g str>,
    pub from: usize,
}

/// How it ended: `-o json`.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Document<'d> {
    api_version: ApiVersion,
    kind: &'static str,
    id: &'d str,
    finding: &'d str,
    ended: &'static str,
    /// Why, where it is not verified.
    why: Option<String>,
    /// Whether there is a change that `fix undo` can revert.
    can_be_undone: bool,
    /// Whether the owner of a changed object will revert the change.
    temporary: bool,
    exit_code: u8,
}

pub(super) async fn apply(
    session: &Session<'_>,
    live: &Live,
    cluster: &Cluster,
    going: Going<'_>,
) -> Result<Went, Failed> {
    let Going { begun, goal, id, from } = going;
    let new = new_id(&session.journal.history()?, live.now());
    if id.is_none() {
        session.journal.begin(&new, live.now(), begun, goal)?;
    }
    let id = id.unwrap_or(&new);
    let stop = Arc::new(AtomicBool::new(false));
    let listening = tokio::spawn(listen(Arc::clone(&stop), *session.screen));
    let timer = session.time_left().map(|left| tokio::spawn(stop_after(left, Arc::clone(&stop))));
    let screen = session.screen;
    let (quiet, lang) = (session.cli.output.quiet, session.lang);
    let progress = Mutex::new(Progress::default());
    let tell = |news: News<'_>| {
        if let Some((ink, mark, text)) = progress.lock().unwrap_or_else(PoisonError::into_inner).line(&news, quiet) {
            let mut page = Page::new(screen.width);
            let text = without_namespace(&cluster.ns, &clean(&text.told(lang), clean::SENTENCE));
            page.hang(&[(ink, mark)], Ink::Plain, &text);
            screen.tell(&page.finish());
        }
    };
    let applying = Applying {
        live,
        cluster,
        journal: &session.journal,
        id,
        begun,
        from,
        pace: Pace::default(),
        stop: &stop,
        tell: &tell,
    };
    let ended = applying.run_towards(goal, &session.journal).await;
    listening.abort();
    let mut ended = ended?;
    if let (Ended::Interrupted { step }, true) = (&ended, timer.as_ref().is_some_and(JoinHandle::is_finished)) {
        let last = progress.lock().unwrap_or_else(PoisonError::into_inner).seen.clone();
        let why = format!("--timeout has expired{}{last}", if last.is_empty() { "" } else { "; last seen: " });
        ended = match begun.plan.steps[*step..].iter().any(|step| step.act.writes()) {
            true => Ended::Failed { step: *step, why },
            false => Ended::NotVerified { left: vec![format!("{} ({why})", begun.finding)] },
        };
        session.journal.write(id, live.now(), What::Ended { how: ended.clone() })?;
    }
    timer.iter().for_each(JoinHandle::abort);
    if let (Some(undone), Ended::Verified) = (&begun.undoes, &ended) {
        let what = What::Undone { by: id.to_owned() };
        match session.journal.history()?.find(undone) {
            Ok(_) => session.journal.write(undone, live.now(), what)?,
            // It was a guard's.
            Err(_) => {
                Book::open(live, &cluster.ns).await.map_err(io::Error::other)?.add(undone, live.now(), what).await?
            }
        }
    }
    if ended == part_applied() && id == new {
        session.say(&say!("applied; the fix is not complete yet ({})", id))?;
        begun.plan.next.iter().try_for_each(|it| session.say(&say!("next: {}", it)))?;
        return Ok(Went::Fixed);
    }
    let exit = show(session, begun, id, from, &ended)?;
    Ok(if matches!(&ended, Ended::NotVerified { left } if has_new_root_cause(left)) {
        Went::NewRootCause
    } else {
        exit.into()
    })
}

/// One process may begin two plans within a second.
fn new_id(history: &History, mut at: Timestamp) -> String {
    loop {
        let id = format!("{}-{:x}", at.strftime("%Y%m%dT%H%M%SZ"), std::process::id());
        if history.runs.iter().all(|run| run.id != id) {
            return id;
        }
        at += Duration::from_secs(1);
    }
}

async fn stop_after(time: Duration, stop: Arc<AtomicBool>) {
    tokio::time::sleep(time).await;
    stop.store(true, Ordering::Relaxed);
}

/// The first interruption ends the fix after its step; the second ends the program.
async fn listen(stop: Arc<AtomicBool>, screen: Screen) {
    while interruption().await.is_ok() {
        if stop.swap(true, Ordering::Relaxed) {
            screen.complain("interrupted: the journal shows what was done; see `kubectl rookdoctor fix history`");
            std::process::exit(Exit::Interrupted.code().into());
        }
        screen.complain("stopping after this step; interrupt again to leave at once");
    }
}

/// What a person has been told of the step that is under way.
#[derive(Default)]
struct Progress {
    /// What to say when it is done, and since when it has been a wait.
    step: Option<(Text, Option<Instant>)>,
    /// The last state that a wait has seen.
    seen: String,
    /// The last that was printed, without its numbers, and when.
    printed: Option<(String, Instant)>,
}

impl Progress {
    /// A step is named when it is done, and a wait prints an unchanged state only once.
    fn line(&mut self, news: &News<'_>, quiet: bool) -> Option<(Ink, &'static str, Text)> {
        /// Between two states that differ only in a number, such as an age.
        const PAUSE: Duration = Duration::from_secs(30);
        let text = match news {
            News::Note(text) => return Some((Ink::Warning, "  ! ", say!("{}", text))),
            _ if quiet => return None,
            News::Step { step, .. } => {
                self.step = Some(match &step.act {
                    Act::Wait { until, .. } => (until.text(), Some(Instant::now())),
                    _ => (step.does.clone(), None),
                });
                return None;
            }
            News::Waiting(state) if self.seen == *state => return None,
            News::Waiting(state) => {
                (*state).clone_into(&mut self.seen);
                let words = state.replace(|it: char| it.is_ascii_digit(), "");
                if self.printed.as_ref().is_some_and(|(last, at)| *last == words && at.elapsed() < PAUSE) {
                    return None;
                }
                self.printed = Some((words, Instant::now()));
                return Some((Ink::Dim, "  … ", say!("{}", state)));
            }
            News::Verifying => return Some((Ink::Dim, "  … ", say!("waiting for the cluster to recover"))),
            News::Done { already } => match self.step.take()? {
                (does, _) if *already => say!("{}: no change needed", does),
                (holds, Some(since)) if since.elapsed().as_secs() > 0 => {
                    say!("{} ({} s)", holds, since.elapsed().as_secs())
                }
                (does, _) => does,
            },
        };
        Some((Ink::Good, "  ✔ ", text))
    }
}

fn show(session: &Session<'_>, begun: &Begun, id: &str, from: usize, ended: &Ended) -> Result<Exit, Failed> {
    let (exit, word, why) = match ended {
        Ended::Verified if begun.undoes.is_some() => (Exit::Healthy, "undone", None),
        Ended::Verified => (Exit::Healthy, "verified", None),
        Ended::NotVerified { left } if is_worse(left) || has_new_root_cause(left) => {
            (Exit::FixFailed, "notVerified", Some(say!("{}", left.join(", "))))
        }
        Ended::NotVerified { left } => {
            (Exit::FixFailed, "notVerified", Some(say!("still found, or unknown: {}", left.join(", "))))
        }
        Ended::Failed { step, why } => (Exit::FixFailed, "failed", Some(say!("step {}: {}", step + 1, why))),
        Ended::Refused { step, why } if *step == from && from == 0 => {
            (Exit::FixNotApplied, "refused", Some(say!("before step {}: {}", step + 1, why)))
        }
        Ended::Refused { step, why } => {
            (Exit::FixFailed, "refused", Some(say!("a guard stopped it before step {}: {}", step + 1, why)))
        }
        Ended::Interrupted { step } if *step == begun.plan.steps.len() => {
            (Exit::Interrupted, "interrupted", Some(say!("all steps are done, but not yet verified")))
        }
        Ended::Interrupted { step } => {
            (Exit::Interrupted, "interrupted", Some(say!("before step {} completed", step + 1)))
        }
    };
    let history = session.journal.history()?;
    let run = history.find(id).ok();
    let document = Document {
        api_version: ApiVersion::V1,
        kind: "Fix",
        id,
        finding: &begun.finding,
        ended: word,
        why: why.as_ref().map(|why| clean(&why.english(), clean::SENTENCE)),
        can_be_undone: begun.undoes.is_none() && run.is_some_and(|run| !undo::plan(run).steps.is_empty()),
        temporary: begun.undoes.is_none() && exit != Exit::FixNotApplied && !owners(&begun.plan).is_empty(),
        exit_code: exit.code(),
    };
    let why = why.map(|why| clean(&why.told(session.lang), clean::SENTENCE)).unwrap_or_default();
    session.print(&document, |it| human(it, begun, (exit, ended), &why, session.lang))?;
    Ok(exit)
}

fn human(document: &Document<'_>, begun: &Begun, (exit, ended): (Exit, &Ended), why: &str, lang: Lang) -> String {
    let Document { id, finding, can_be_undone: stands, .. } = document;
    let undo = stands.then(|| say!("to undo: {}", format!("kubectl rookdoctor fix undo {id}")));
    let finish = say!("to continue: {}", format!("kubectl rookdoctor fix finish {id}"));
    let next = begun.plan.next.iter().map(|text| say!("next: {}", text));
    let mut lines: Vec<Text> = Vec::new();
    match (document.ended, exit) {
        ("verified", _) => {
            // The next line has the ID.
            lines.push(if *stands {
                say!("fixed and verified: {}", finding)
            } else {
                say!("fixed and verified: {} ({})", finding, id)
            });
            lines.extend(undo);
        }
        ("undone", _) => lines.push(say!("undone ({})", id)),
        _ if matches!(ended, Ended::NotVerified { left } if is_worse(left)) => {
            lines.push(say!("applied, and the cluster is worse than before: {} ({})", why, id));
            lines.extend(undo);
        }
        _ if matches!(ended, Ended::NotVerified { left } if has_new_root_cause(left)) => {
            lines.push(say!("applied, but the cluster has a {} ({})", why, id));
            lines
                .extend(stands.then(|| say!("the original fault is gone, and an undo brings it back: diagnose first")));
            lines.extend(undo);
        }
        ("notVerified", _) => {
            lines.push(say!("applied, not yet verified: {} ({})", why, id));
            lines.extend(next.chain(undo));
        }
        ("refused", Exit::FixNotApplied) => lines.push(say!("nothing was changed: {}", why)),
        _ => {
            lines.extend([say!("not finished: {} ({})", why, id), finish]);
            lines.extend(undo.into_iter().chain(next));
        }
    }
    if document.temporary {
        lines.extend(owners(&begun.plan).iter().map(|it| say!("temporary: {}", clean::sentence(it.text().told(lang)))));
    }
    lines.iter().map(|line| line.told(lang) + "\n").collect()
}
