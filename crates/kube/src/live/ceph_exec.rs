//! How a Ceph command is run: where the probe was answered first, and together with what is wanted at the same time.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::OnceCell;

use super::Live;
use super::exec::{Container, Ran};
use super::exec_targets::{TIMEOUT, ceph};
use super::inside::inspection_error;
use super::mon_latency::PING;
use super::select_target::{Selected, TargetSelection, Way};
use super::several::{PendingOutput, QueuedCommand, TOGETHER};
use crate::facts::{CephCommand, Cluster, Why, query, redact};
use crate::lock;

const CONNECT: u32 = 10;
const LIMIT: u32 = 20;
const SOCKET_LIMIT: u32 = 5;
/// The form of answers that programs read.
pub(super) const JSON: &str = "json";
/// Extra time for the round trip to the container.
pub(super) const WAY: Duration = Duration::from_secs(3);
const NO_MGR: &str = "no active mgr answers this command";

/// The way to the Ceph of one cluster, and what waits for it.
#[derive(Default)]
pub(super) struct CephExec {
    pub climb: OnceCell<TargetSelection>,
    /// The answer to [`PING`], if there was one in time.
    pub mon_waits: OnceCell<Option<BTreeMap<String, f64>>>,
    /// Commands that work on any responsive Ceph; sent with the probe.
    wanted: Mutex<Vec<Vec<String>>>,
    /// Commands queued for the container.
    next: Mutex<Vec<QueuedCommand>>,
}

impl CephExec {
    pub fn wanted(&self) -> Vec<Vec<String>> {
        lock(&self.wanted).clone()
    }
}

/// The commands that checks need in later rounds.
pub(super) fn ahead() -> impl Iterator<Item = Vec<String>> {
    let unused = [CephCommand::Status, CephCommand::CrashLs, CephCommand::PgDumpBrief];
    let words = CephCommand::ALL.iter().filter(move |it| !unused.contains(it)).map(|it| it.words());
    words.chain([&["osd", "perf"], PING]).map(read_only)
}

/// The command line of a query with the usual limits.
pub(super) fn read_only(words: &[&str]) -> Vec<String> {
    ceph(words, JSON, CONNECT, LIMIT)
}

impl Live {
    /// The JSON answer of a Ceph command.
    pub(super) async fn ceph(&self, ns: &str, command: CephCommand) -> Result<Vec<u8>, Why> {
        let cluster = self.cluster(ns);
        if command == CephCommand::Status {
            return Ok(self.found(&cluster, &self.ladder_of(ns), false).await?.status.clone());
        }
        let ran = self.read_ceph(ns, command.words(), JSON, command.needs_mgr()).await?;
        if ran.rc == 13 && cluster.external && ran.stderr.contains("access denied") {
            return Err(Why::NotOffered("this external cluster's user is not allowed to query the mgr".into()));
        }
        ran.succeeded()
    }

    /// Whether these OSDs may stop together. "No" is an answer, too: Ceph gives it with a status of its own.
    pub(super) async fn ok_to_stop(&self, ns: &str, osds: &[i64]) -> Result<Vec<u8>, Why> {
        const BUSY: i32 = 16;
        let ids: Vec<String> = osds.iter().map(i64::to_string).collect();
        let words: Vec<&str> = ["osd", "ok-to-stop"].into_iter().chain(ids.iter().map(String::as_str)).collect();
        let ran = self.run_ceph(ns, &words, JSON, true).await?;
        match ran.rc {
            BUSY if ran.stdout.trim_ascii_start().starts_with(b"{") => Ok(ran.stdout),
            BUSY => {
                let no = serde_json::json!({"ok_to_stop": false, "reason": redact::keys(&ran.stderr)});
                Ok(no.to_string().into_bytes())
            }
            _ => ran.succeeded(),
        }
    }

    /// Runs a read-only command. Concurrent commands share one exec.
    pub(super) async fn read_ceph(&self, ns: &str, words: &[&str], form: &str, needs_mgr: bool) -> Result<Ran, Why> {
        let (cluster, ladder) = (self.cluster(ns), self.ladder_of(ns));
        let line = ceph(words, form, CONNECT, LIMIT);
        if !needs_mgr && !ladder.climb.initialized() {
            lock(&ladder.wanted).push(line.clone());
        }
        let found = self.found(&cluster, &ladder, needs_mgr).await?;
        if let Some(sent) = found.take(&line)
            && let Ok(ran) = sent.await
        {
            return self.without_timeout(&cluster, &found.way, &line, ran, LIMIT).await;
        }
        let (asked, told) = QueuedCommand::new(found.way.rung.command(&cluster, line.clone()));
        lock(&ladder.next).push(asked);
        // Let concurrent callers queue their commands first.
        tokio::task::yield_now().await;
        {
            let mut next = lock(&ladder.next);
            let count = next.len().min(TOGETHER);
            self.start(&found.way.at, next.drain(..count).collect());
        }
        self.ended(&cluster, &found.way, &line, told, LIMIT).await
    }

    /// Runs any command separately, and only once.
    pub(super) async fn run_ceph(&self, ns: &str, words: &[&str], form: &str, needs_mgr: bool) -> Result<Ran, Why> {
        let (cluster, ladder) = (self.cluster(ns), self.ladder_of(ns));
        let found = self.found(&cluster, &ladder, needs_mgr).await?;
        let line = ceph(words, form, CONNECT, LIMIT);
        let (asked, told) = QueuedCommand::new(found.way.rung.command(&cluster, line.clone()));
        self.start(&found.way.at, vec![asked]);
        self.ended(&cluster, &found.way, &line, told, LIMIT).await
    }

    /// The way to Ceph, which is looked for once.
    async fn found<'l>(&self, cluster: &Cluster, ladder: &'l CephExec, needs_mgr: bool) -> Result<&'l Selected, Why> {
        let climb = ladder.climb.get_or_init(|| self.climb(cluster, ladder)).await;
        match &climb.found {
            None => Err(climb.why()),
            Some(found) if needs_mgr && !found.mgr => Err(Why::Unreachable(NO_MGR.into())),
            Some(found) => Ok(found),
        }
    }

    /// Starts commands in a container.
    pub(super) fn start(&self, at: &Container, asked: Vec<QueuedCommand>) {
        if !asked.is_empty() {
            self.api.run_several(at, asked, self.limit(LIMIT));
        }
    }

    /// Waits for a Ceph command that has `seconds`.
    pub(super) async fn ended(
        &self,
        cluster: &Cluster,
        way: &Way,
        line: &[String],
        told: PendingOutput,
        seconds: u32,
    ) -> Result<Ran, Why> {
        self.without_timeout(cluster, way, line, told.await.unwrap_or(Err(Why::Timeout)), seconds).await
    }

    /// Runs a command again if it failed because the image has no `timeout`. The limit on our side holds anyway.
    async fn without_timeout(
        &self,
        cluster: &Cluster,
        way: &Way,
        line: &[String],
        ran: Result<Ran, Why>,
        seconds: u32,
    ) -> Result<Ran, Why> {
        match line {
            [timeout, _, unlimited @ ..] if timeout == TIMEOUT && lacks_timeout(&ran) => {
                self.run_at(&way.at, &way.rung.command(cluster, unlimited.to_vec()), seconds).await
            }
            _ => ran,
        }
    }

    /// The JSON answer of a daemon's admin socket, which needs neither quorum nor network nor key.
    pub(super) async fn socket(&self, at: &Container, daemon: &str, command: &str) -> Result<Vec<u8>, Why> {
        if let Some((line, _)) = query::command(command, daemon) {
            return self
                .api
                .inspect(at, &line, self.limit(query::seconds(command, daemon)))
                .await
                .and_then(Ran::succeeded)
                .map_err(inspection_error);
        }
        let socket = format!("/run/ceph/ceph-{daemon}.asok");
        let limit = SOCKET_LIMIT.to_string();
        let line = ["env", "-u", "CEPH_ARGS", "timeout", &limit, "ceph", "--admin-daemon", &socket];
        let line: Vec<String> = line.into_iter().chain(command.split(' ')).map(str::to_owned).collect();
        self.run_at(at, &line, SOCKET_LIMIT).await?.succeeded()
    }

    async fn run_at(&self, at: &Container, command: &[String], seconds: u32) -> Result<Ran, Why> {
        self.api.run(at, command, self.limit(seconds)).await
    }

    /// Timeout for a command that gets `seconds` in its container: slightly longer, but capped by the run's limit.
    pub(super) fn limit(&self, seconds: u32) -> Duration {
        (Duration::from_secs(seconds.into()) + WAY).min(self.limits.run)
    }

    pub(super) fn ladder_of(&self, ns: &str) -> Arc<CephExec> {
        Arc::clone(lock(&self.ladders).entry(ns.to_owned()).or_default())
    }
}

/// The runtime says so before the command starts, a shell by its exit status.
fn lacks_timeout(ran: &Result<Ran, Why>) -> bool {
    let absent = |text: &str| text.contains("timeout") && text.contains("not found");
    match ran {
        Ok(ran) => ran.rc == 127 && absent(&ran.stderr),
        Err(Why::Unreachable(text)) => absent(text),
        Err(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_container_without_timeout_is_recognised() {
        let oci = r#"OCI runtime exec failed: exec: "timeout": executable file not found in $PATH: unknown"#;
        assert!(lacks_timeout(&Err(Why::Unreachable(oci.into()))));
        assert!(lacks_timeout(&Ok(Ran { rc: 127, stdout: Vec::new(), stderr: "sh: exec: timeout: not found".into() })));
        assert!(!lacks_timeout(&Err(Why::Unreachable("404: pods \"x\" not found".into()))));
    }
}
