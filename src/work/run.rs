//! Takes the steps of planned work. Whatever stops it, the ConfigMap says where it is.

use std::collections::BTreeSet;
use std::process::Stdio;
use std::time::Duration;

use tokio::time::Instant;

use super::gate::Gate;
use super::next::Next;
use super::store::Store;
use super::task::{Task, names};
use super::{Step, Work};
use crate::diagnosis::ask;
use crate::facts::live::Live;
use crate::facts::{Cluster, Facts, Gap, Source, both};
use crate::fix::apply::{Lease, attempt, unseen};
use crate::fix::condition::Held;
use crate::lang::Text;
use crate::objects::ceph::Status;
use crate::objects::kube::{Node, condition};
use crate::say;
use crate::watch::estimate::Samples;
use crate::watch::stage::all;

/// For the reads of one decision: well below the duration of the Lease.
const READS: Duration = Duration::from_secs(45);
const POLL: Duration = Duration::from_secs(3);
/// For a step, unless it waits for data to move.
const PATIENCE: Duration = Duration::from_secs(1800);
/// A long wait is saved this often, so that the work does not seem forgotten.
const HEARTBEAT: Duration = Duration::from_secs(600);
/// The exit status of ssh when the machine closes the connection.
const DISCONNECTED: i32 = 255;

pub(crate) enum News {
    Done(Text),
    Waiting(Text),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stop {
    Finished,
    /// The next step is a person's.
    HandedOver,
}

pub(crate) struct Runner<'r> {
    pub live: &'r Live,
    pub cluster: &'r Cluster,
    pub store: Store,
    pub lease: &'r mut Lease,
    /// Run by the shell for each node, with its name in `NODE`. It is never read from the cluster.
    pub reboot_command: Option<&'r str>,
    pub tell: &'r (dyn Fn(News) + Sync),
}

impl Runner<'_> {
    /// The work stays open after an error.
    pub async fn run(&mut self, work: &mut Work) -> Result<Stop, String> {
        self.store.save(self.live, work).await?;
        while let Some(step) = work.steps.get(work.done).cloned() {
            if !self.take(&step, work).await? {
                return Ok(Stop::HandedOver);
            }
            (work.done, work.is_begun) = (work.done + 1, false);
            work.boot_ids.clear();
            self.save(work).await?;
            (self.tell)(News::Done(if let Task::Wait { until } = &step.task {
                until.text()
            } else {
                step.task.text()
            }));
        }
        self.store.remove(self.live).await.map(|()| Stop::Finished)
    }

    async fn save(&mut self, work: &Work) -> Result<(), String> {
        self.lease.keep(self.live).await?;
        self.store.save(self.live, work).await
    }

    async fn ask<T>(&self, question: impl Fn(&Facts<'_>) -> Result<T, Gap>) -> Result<T, Text> {
        ask(&self.live.reopened(), self.cluster, READS, question).await.map_err(|gap| say!("{}", unseen(&gap)))
    }

    /// False if it was handed to a person.
    async fn take(&mut self, step: &Step, work: &mut Work) -> Result<bool, String> {
        if step.task.is_for_person() && work.is_begun {
            return Ok(true);
        }
        let moves_data = matches!(&step.task, Task::Wait { until } if until.moves_data());
        let (mut moved, mut saved) = (Instant::now(), Instant::now());
        let (mut samples, mut least, mut commanded) = (Samples::default(), u64::MAX, BTreeSet::new());
        let mut has_written = false;
        loop {
            self.lease.keep(self.live).await?;
            // Nodes that are rebooting fail the guard.
            let next = if work.boot_ids.is_empty() || self.reboot_command.is_none() {
                self.ask(|facts| Ok((step.next(facts)?, misplaced(facts, moves_data)?))).await
            } else {
                Ok((Next::Person, 0))
            };
            let state = match next {
                Ok((Next::Done, _)) => return Ok(true),
                Ok((Next::Person, _)) => match (&step.task, self.reboot_command) {
                    (Task::Reboot { nodes }, Some(command)) => {
                        match self.reboot(nodes, command, work, &mut commanded).await? {
                            Some(state) => state,
                            None => return Ok(true),
                        }
                    }
                    _ => {
                        work.is_begun = true;
                        return self.save(work).await.map(|()| false);
                    }
                },
                Ok((Next::Write(acts), _)) => {
                    if !std::mem::replace(&mut work.is_begun, true) {
                        self.save(work).await?;
                    }
                    let mut withheld = None;
                    for act in &acts {
                        self.lease.keep(self.live).await?;
                        withheld = attempt(self.live, self.cluster, act).await?.or(withheld);
                    }
                    match withheld {
                        Some(why) => say!("{}", why),
                        None if !std::mem::replace(&mut has_written, true) => continue,
                        None => say!("{}: repeated, as it has not taken effect", step.task.text()),
                    }
                }
                Ok((Next::Wait(seen), 0)) | Err(seen) => seen,
                Ok((Next::Wait(_), left)) => {
                    if left < std::mem::replace(&mut least, left) {
                        moved = Instant::now();
                    }
                    samples.add(self.live.now(), left);
                    let state = say!("{} objects are left to move", left);
                    samples.remaining().map_or(state.clone(), |it| say!("{}; {}", state, it.text()))
                }
            };
            if moved.elapsed() > PATIENCE {
                return Err(format!("no progress for 30 minutes: {}", state.english()));
            }
            if saved.elapsed() > HEARTBEAT {
                self.save(work).await?;
                saved = Instant::now();
            }
            (self.tell)(News::Waiting(state));
            tokio::time::sleep(POLL).await;
        }
    }

    /// `None` once each node has a new boot ID. Its status stays Ready for a while after the command.
    async fn reboot(
        &mut self,
        nodes: &[String],
        command: &str,
        work: &mut Work,
        commanded: &mut BTreeSet<String>,
    ) -> Result<Option<Text>, String> {
        let state = |it: &Node| {
            (
                it.status.node_info.boot_id.clone(),
                condition(&it.status.conditions, "Ready").is_some_and(|it| it.status == "True"),
            )
        };
        let now = match self
            .ask(|facts| all(nodes.iter().map(|it| Ok(facts.object::<Node>("", it)?.map(state).unwrap_or_default()))))
            .await
        {
            Ok(now) => now,
            Err(why) => return Ok(Some(why)),
        };
        if work.boot_ids.is_empty() {
            work.boot_ids = nodes.iter().cloned().zip(now.iter().map(|(id, _)| id.clone())).collect();
            self.save(work).await?;
        }
        let waiting =
            Vec::from_iter(nodes.iter().zip(now).filter(|(node, (id, _))| work.boot_ids.get(*node) == Some(id)));
        for (node, _) in waiting.iter().filter(|(_, (_, is_ready))| *is_ready) {
            if commanded.contains(*node) {
                continue;
            }
            // The boot IDs may be days old.
            let may_stop = Gate::MayStop { nodes: nodes.to_vec() };
            let is_cordoned =
                |facts: &Facts<'_>| Ok(facts.nodes()?.iter().any(|it| it.name == **node && it.is_cordoned()));
            match self.ask(|facts| both(is_cordoned(facts), may_stop.judge(facts))).await {
                Ok((true, Held::Yes)) => self.command(command, node).await?,
                Ok((false, _)) => return Err(format!("{node} is no longer cordoned")),
                Ok((_, Held::No(why))) | Err(why) => return Ok(Some(why)),
            }
            commanded.insert((*node).clone());
        }
        let waiting = Vec::from_iter(waiting.into_iter().map(|(node, _)| node.clone()));
        Ok((!waiting.is_empty()).then(|| say!("{} has not booted yet", names(&waiting))))
    }

    /// Its output is progress, and no result.
    async fn command(&mut self, command: &str, node: &str) -> Result<(), String> {
        let (shell, flag) = if cfg!(windows) { ("cmd", "/C") } else { ("sh", "-c") };
        let mut process = std::process::Command::new(shell);
        process.args([flag, command]).env("NODE", node).stdin(Stdio::null()).stdout(std::io::stderr());
        let mut child = process.spawn().map_err(|error| format!("--reboot-command cannot be run: {error}"))?;
        loop {
            match child.try_wait().map_err(|error| error.to_string())? {
                Some(status) if status.success() || status.code() == Some(DISCONNECTED) => return Ok(()),
                Some(status) => return Err(format!("--reboot-command has failed for {node} ({status})")),
                None => tokio::time::sleep(Duration::from_millis(200)).await,
            }
            self.lease.keep(self.live).await?;
        }
    }
}

/// The replicas of objects that are not where they belong.
fn misplaced(facts: &Facts<'_>, counts: bool) -> Result<u64, Gap> {
    let status = counts.then(|| facts.ceph_status()).transpose()?;
    let is_whole = |it: &&Status| Some(it.osdmap.num_up_osds) >= it.osdmap.num_in_osds;
    Ok(status.filter(is_whole).map_or(0, |it| it.pgmap.degraded_objects + it.pgmap.misplaced_objects))
}
