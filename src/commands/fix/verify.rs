//! Waits for a goal after steps that a person or a script has taken.

use std::time::Duration;

use anyhow::{Context, anyhow};

use super::Session;
use super::walk::tell;
use crate::clean::{self, clean};
use crate::cli::Cli;
use crate::commands::opening::or_interrupt;
use crate::exit::{Exit, Failed};
use crate::fix::apply::{Pace, left_of};
use crate::fix::goal::{Goal, Progress};
use crate::say;
use crate::screen::Screen;

/// The last line of a script from `fix --script`.
pub(super) async fn of_script(cli: &Cli, screen: &Screen, finding: &str, goal: &str) -> Result<Exit, Failed> {
    let goal: Goal = serde_json::from_str(goal)
        .context("--set goal is not as `fix --script` wrote it: write the script again")
        .map_err(Failed::usage)?;
    let session = Session::open(cli, screen, false).await?;
    let cluster = session.diagnoses.iter().find_map(|it| it.cluster.as_ref());
    let Some((live, cluster)) = session.opened.live().zip(cluster) else {
        return Err(Failed::unseen(anyhow!("{finding} cannot be verified: no live cluster with Ceph was found")));
    };
    tell(&session, &say!("waiting for the cluster to recover"));
    let progress = || async { goal.progress(&live.reopened(), cluster).await };
    let last = or_interrupt(async { Ok(until_reached(&session, Pace::default().verify, progress).await) }).await?;
    if last == Progress::Reached {
        session.say(&say!("fixed and verified: {}", clean(finding, clean::SENTENCE)))?;
        return Ok(Exit::Healthy);
    }
    session.say(&say!("not fixed yet: {}", clean(&left_of(last).join(", "), clean::SENTENCE)))?;
    Ok(Exit::FixFailed)
}

/// The last progress that was seen within this time, or within `--timeout`.
pub(super) async fn until_reached<F: Future<Output = Progress>>(
    session: &Session<'_>,
    at_most: Duration,
    progress: impl Fn() -> F,
) -> Progress {
    const POLL: Duration = Duration::from_secs(5);
    let mut last = progress().await;
    let poll = async {
        while last != Progress::Reached {
            tokio::time::sleep(POLL).await;
            last = progress().await;
        }
    };
    let _: Result<(), _> = tokio::time::timeout(session.time_left().unwrap_or(at_most).min(at_most), poll).await;
    last
}
