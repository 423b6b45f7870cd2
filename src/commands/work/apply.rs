//! Runs confirmed work under the Lease of `fix`, and says how far it has got.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use futures::future::join_all;

use super::Session;
use super::show::{Outcome, State};
use crate::clean::sentence;
use crate::commands::opening::interruption;
use crate::exit::Failed;
use crate::facts::live::{Live, Permission};
use crate::facts::{Cluster, Kind, Source, kinds};
use crate::fix::apply::{Lease, permissions};
use crate::fix::journal::{Begun, Ended, Journal, WORK, What};
use crate::fix::{Plan, Risk};
use crate::lang::Text;
use crate::page::{Ink, Page};
use crate::say;
use crate::work::run::{News, Runner, Stop};
use crate::work::store::Store;
use crate::work::task::Task;
use crate::work::{Proposal, Work};

/// Between two states that differ only in a number.
const PAUSE: Duration = Duration::from_secs(30);

/// Work that stops half way for want of a permission would leave things paused.
pub(super) async fn lacking_permission(live: &Live, cluster: &Cluster, plan: &Proposal) -> Option<Text> {
    let of = |verb, kind: Kind, part, ns: &str| Permission {
        verb,
        group: kind.group.into(),
        plural: kind.plural.into(),
        part,
        ns: ns.into(),
    };
    let mut needed = BTreeSet::from_iter(permissions(&Plan::new(say!(""), Risk::Safe), cluster, None));
    needed.extend(["create", "update", "delete"].map(|verb| of(verb, kinds::CONFIG_MAP, "", &cluster.ns)));
    for step in &plan.steps {
        match &step.task {
            Task::HoldMons { .. } => needed.extend([of("patch", kinds::DEPLOYMENT, "", &cluster.ns)]),
            Task::Cordon { .. } => needed.extend([of("patch", kinds::NODE, "", "")]),
            Task::Drain { .. } => needed.extend([of("create", kinds::POD, "eviction", "")]),
            Task::Scale { workloads, .. } => {
                needed.extend(workloads.iter().map(|it| of("patch", it.kind(), "", &it.namespace)))
            }
            Task::Deselect { .. } => needed.extend([of("patch", kinds::CEPH_CLUSTER, "", &cluster.ns)]),
            Task::Purge { .. } => needed.extend([of("delete", kinds::DEPLOYMENT, "", &cluster.ns)]),
            Task::DeleteNode { .. } => needed.extend([of("delete", kinds::NODE, "", "")]),
            _ => {}
        }
    }
    let answers = join_all(needed.iter().map(|it| live.may(it))).await;
    needed.iter().zip(answers).find_map(|(it, may)| match may {
        Ok(Ok(())) => None,
        Ok(Err(_)) => Some(say!("you are not allowed to {}", it)),
        Err(why) => Some(say!("could not check whether you are allowed to {}: {}", it, why.text())),
    })
}

/// `shown` is the open work as it was when the plan was made.
pub(super) async fn apply(
    session: &Session<'_>,
    live: &Live,
    user: &str,
    (shown, mut work): (Option<Work>, Work),
    reboot_command: Option<&str>,
) -> Result<Outcome, Failed> {
    let refused = |why: String| Ok(Outcome::new(State::Refused, say!("nothing was changed: {}", why)));
    let (journal, cluster) = (Journal::of_user()?, &session.cluster);
    let id = format!("{WORK}{}-{:x}", live.now().strftime("%Y%m%dT%H%M%SZ"), std::process::id());
    let _running = journal.run(&id)?;
    let mut lease = match Lease::take_once(live, cluster, (user, &id), &journal).await {
        Ok(lease) => lease,
        Err(why) => return refused(why),
    };
    let ended = match Store::open(&live.fresh(), &cluster.ns).await {
        Ok((store, open)) if open == shown => {
            let printed = Mutex::new(None);
            let tell = |news| tell(session, news, &mut printed.lock().unwrap_or_else(PoisonError::into_inner));
            let mut runner = Runner { live, cluster, store, lease: &mut lease, reboot_command, tell: &tell };
            Ok(tokio::select! {
                ran = tokio::time::timeout(session.cli.source.timeout, runner.run(&mut work)) => {
                    Some(ran.unwrap_or_else(|_| Err("--timeout has expired".into())))
                }
                Ok(()) = interruption() => None,
            })
        }
        Ok(_) => Err("someone else has begun or continued planned work meanwhile".to_owned()),
        Err(why) => Err(why),
    };
    if let Err(why) = lease.give_back(live).await {
        session.screen.complain(&format!("the Lease that keeps other fixes away could not be removed: {why}"));
    }
    let task = work.steps.get(work.done).map(|it| &it.task);
    let step = task.map_or(say!(""), Task::text);
    Ok(match ended {
        Err(why) => return refused(why),
        Ok(Some(Ok(Stop::Finished))) => {
            record(session, &journal, &id, live, &work)?;
            Outcome::new(State::Finished, say!("finished: {}", work.does))
        }
        Ok(Some(Ok(Stop::HandedOver))) => Outcome {
            instructions: task.map(|it| it.instructions(&cluster.ns)).unwrap_or_default(),
            ..Outcome::new(State::Waiting, say!("your turn: {}", step))
        },
        Ok(Some(Err(why))) => Outcome::new(State::Failed, say!("stopped at \"{}\": {}", step, why)),
        Ok(None) => Outcome::new(State::Interrupted, say!("interrupted at \"{}\"", step)),
    })
}

/// For `fix history` and a post-mortem. The steps were kept in the cluster.
fn record(session: &Session<'_>, journal: &Journal, id: &str, live: &Live, work: &Work) -> std::io::Result<()> {
    let begun = Begun {
        finding: work.does.english(),
        consequences: Vec::new(),
        context: session.opened.context.clone().unwrap_or_default(),
        cluster: session.id.clone(),
        user: work.user.clone(),
        plan: Plan::new(work.does.clone(), Risk::Disruptive),
        undoes: None,
    };
    journal.begin(id, work.started_at, &begun, None)?;
    journal.write(id, live.now(), What::Ended { how: Ended::Verified })
}

/// `printed` is the last state, without its numbers.
fn tell(session: &Session<'_>, news: News, printed: &mut Option<(String, Instant)>) {
    let (mark, text) = match news {
        _ if session.cli.output.quiet => return,
        News::Done(text) => ((Ink::Good, "  ✔ "), text),
        News::Waiting(text) => {
            let words = text.english().replace(|it: char| it.is_ascii_digit(), "");
            if printed.as_ref().is_some_and(|(last, at)| *last == words && at.elapsed() < PAUSE) {
                return;
            }
            *printed = Some((words, Instant::now()));
            ((Ink::Dim, "  … "), text)
        }
    };
    let mut page = Page::new(session.screen.width);
    page.hang(&[mark], Ink::Plain, &sentence(text.told(session.lang)));
    session.screen.tell(&page.finish());
}
