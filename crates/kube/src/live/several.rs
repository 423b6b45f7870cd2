//! Several commands through one exec: one connection instead of many, and still each command has a limit, an exit
//! status and outputs of its own, and is heard as soon as it ends.
//!
//! `ceph` is a Python program, so wherever it runs, Python can send the commands over one librados connection, or start
//! the CLI for each. If that is denied or fails, each command runs in an exec of its own.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::future::join_all;
use serde_json::json;
use tokio::io::{AsyncBufRead, AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::sync::oneshot;

use super::api::Api;
use super::exec::{Container, Ran, STDERR_TAIL, STDOUT_AT_MOST, ending, exit_status};
use super::exec_targets::ExecTarget;
use crate::facts::Why;
use crate::facts::inspect::compact;

/// Without librados each command is a process of some 60 MB in a container that may have little memory.
pub(super) const TOGETHER: usize = 4;

const PYTHON: [&str; 3] = ["python3", "-I", "-c"];
const SCRIPT: &str = include_str!("several.py");
/// In larger clusters the maps of OSDs are too large to read in case they are needed.
const READ_AHEAD_OSDS: usize = 200;

/// The command that runs `lines`, and `ahead` too where that is cheap.
fn joined(lines: &[&[String]], ahead: &[&[String]]) -> Vec<String> {
    let lines = lines.iter().map(|line| json!(line).to_string());
    let ahead = (!ahead.is_empty()).then(|| json!({"lines": ahead, "osds": READ_AHEAD_OSDS}).to_string());
    PYTHON.into_iter().map(str::to_owned).chain([compact(SCRIPT)]).chain(lines).chain(ahead).collect()
}

/// The commands in a batch command, for container mocks; `None` if it is not a batch command.
pub fn split(command: &[String]) -> Option<Vec<Vec<String>>> {
    let lines = command.strip_prefix(&joined(&[], &[])[..])?;
    lines.iter().filter(|line| !line.starts_with('{')).map(|line| serde_json::from_str(line).ok()).collect()
}

/// A command's result, as the script prints it.
pub fn told(at: usize, rc: i32, stdout: &[u8], stderr: &[u8]) -> Vec<u8> {
    let head = format!("{at} {rc} {} {}\n", stdout.len(), stderr.len());
    [head.as_bytes(), stdout, stderr].concat()
}

/// A command, and who waits for what it leaves behind.
pub(super) struct QueuedCommand {
    pub line: Vec<String>,
    pub tell: oneshot::Sender<Result<Ran, Why>>,
    /// Nothing needs it yet. It stands after the others, and is dropped unless it succeeds together with them.
    pub is_ahead: bool,
}

/// The pending result of a command.
pub(super) type PendingOutput = oneshot::Receiver<Result<Ran, Why>>;

impl QueuedCommand {
    pub fn new(line: Vec<String>) -> (Self, PendingOutput) {
        let (tell, told) = oneshot::channel();
        (Self { line, tell, is_ahead: false }, told)
    }
}

impl Api {
    /// Whether several commands may go through one exec, as far as is known.
    pub fn joins(&self) -> bool {
        self.joins.load(Ordering::Relaxed)
    }

    /// Runs the commands in one container until all have exited, `limit` expires, or no caller is waiting.
    pub fn run_several(self: &Arc<Self>, at: &Container, asked: Vec<QueuedCommand>, limit: Duration) {
        let (api, at) = (Arc::clone(self), at.clone());
        tokio::spawn(async move {
            // Of the containers that run Ceph commands, only a mon serves clients.
            let is_serving = at.container == ExecTarget::Mon.container(&at.pod);
            let _turn = if is_serving { Some(api.queues.lock(&at).await) } else { None };
            let mut asked: Vec<Option<QueuedCommand>> = asked.into_iter().map(Some).collect();
            let is_one = asked.len() == 1 || !api.joins();
            let joined = if is_one { Ok(()) } else { api.run_joined(&at, &mut asked, limit).await };
            let left = asked.into_iter().flatten().filter(|one| !one.is_ahead);
            match joined {
                // After a rejection, the commands may still work separately; after a timeout, that would only add delay.
                Err(why @ (Why::Timeout | Why::Deadline)) => {
                    left.for_each(|one| drop(one.tell.send(Err(why.clone()))));
                }
                _ if is_serving => {
                    for one in left.collect::<Vec<_>>() {
                        api.run_one(&at, one, limit).await;
                    }
                }
                _ => drop(join_all(left.map(|one| api.run_one(&at, one, limit))).await),
            }
        });
    }

    async fn run_one(&self, at: &Container, QueuedCommand { line, mut tell, .. }: QueuedCommand, limit: Duration) {
        let ran = tokio::select! {
            biased;
            () = tell.closed() => return,
            ran = self.run(at, &line, limit) => ran,
        };
        drop(tell.send(ran));
    }

    /// Tells those whose command ended, and leaves the others.
    async fn run_joined(
        &self,
        at: &Container,
        asked: &mut [Option<QueuedCommand>],
        limit: Duration,
    ) -> Result<(), Why> {
        let [lines, ahead] = [false, true].map(|is_ahead| -> Vec<&[String]> {
            asked.iter().flatten().filter(|one| one.is_ahead == is_ahead).map(|one| one.line.as_slice()).collect()
        });
        let command = joined(&lines, &ahead);
        let permits = u32::try_from(lines.len()).unwrap_or(u32::MAX);
        let _permits =
            self.commands.acquire_many(permits).await.map_err(|error| Why::Unreachable(error.to_string()))?;
        let count = asked.len();
        let work = async {
            let mut process = tokio::select! {
                started = self.start(at, &command) => started?,
                () = deserted(asked) => return Err(Why::Timeout),
            };
            let (stdout, stderr, status) = (process.stdout(), process.stderr(), process.take_status());
            let status = async { Ok(futures::future::OptionFuture::from(status).await.flatten()) };
            let answers = async {
                let Some(stdout) = stdout else { return Ok(()) };
                let mut stdout = BufReader::new(stdout);
                loop {
                    let ended = tokio::select! {
                        ended = next(&mut stdout) => ended?,
                        () = deserted(asked) => return Err(Why::Timeout),
                    };
                    let Some((at, ran)) = ended else { return Ok(()) };
                    let bytes = ran.as_ref().map_or(0, |ran| ran.stdout.len() + ran.stderr.len());
                    self.spent.bytes.fetch_add(bytes as u64, Ordering::Relaxed);
                    let has_succeeded = ran.as_ref().is_ok_and(|ran| ran.rc == 0);
                    if let Some(one) =
                        asked.get_mut(at).and_then(Option::take).filter(|one| has_succeeded || !one.is_ahead)
                    {
                        drop(one.tell.send(ran));
                    }
                }
            };
            let ((), stderr, status) = tokio::try_join!(answers, ending(stderr), status)?;
            match status.map(exit_status).transpose()? {
                Some(0) | None => Ok(()),
                Some(rc) => Err(Why::Failed { rc, stderr: String::from_utf8_lossy(&stderr).into_owned() }),
            }
        };
        let ended = tokio::time::timeout(limit, work).await.unwrap_or(Err(Why::Timeout));
        let is_unheard = asked.iter().flatten().count() == count;
        if is_unheard && ended.as_ref().err().is_none_or(concerns_joining) {
            self.joins.store(false, Ordering::Relaxed);
        }
        ended
    }
}

/// Returns when no caller waits for them.
async fn deserted(asked: &mut [Option<QueuedCommand>]) {
    for one in asked.iter_mut().flatten() {
        one.tell.closed().await;
    }
}

/// Whether it is known to fail for other commands of this server, too: it is not the container that is out of reach.
fn concerns_joining(why: &Why) -> bool {
    match why {
        Why::Unreachable(text) => text.contains(PYTHON[0]) || text.contains("executable file"),
        Why::Forbidden(_) | Why::NotCaptured | Why::Malformed(_) | Why::Failed { .. } => true,
        _ => false,
    }
}

/// The next command that ended: its place, and what it left behind.
async fn next(stream: &mut (impl AsyncBufRead + Unpin)) -> Result<Option<(usize, Result<Ran, Why>)>, Why> {
    const HEAD_AT_MOST: u64 = 100;
    let mut head = String::new();
    if (&mut *stream).take(HEAD_AT_MOST).read_line(&mut head).await.map_err(lost)? == 0 {
        return Ok(None);
    }
    let numbers: Vec<u64> = head.split_whitespace().filter_map(|number| number.parse().ok()).collect();
    let (&[at, rc, out, err], true) = (&numbers[..], head.ends_with('\n')) else {
        return Err(Why::Malformed("several commands did not answer as they should".into()));
    };
    let stdout = part(stream, out, STDOUT_AT_MOST as u64).await?;
    let skipped = err.saturating_sub(STDERR_TAIL as u64);
    part(stream, skipped, 0).await?;
    let stderr = part(stream, err - skipped, STDERR_TAIL as u64).await?;
    let stderr = String::from_utf8_lossy(&stderr).into_owned();
    let rc = i32::try_from(rc).unwrap_or(i32::MAX);
    let ran = if out > STDOUT_AT_MOST as u64 { Err(Why::OverBudget) } else { Ok(Ran { rc, stdout, stderr }) };
    Ok(Some((usize::try_from(at).unwrap_or(usize::MAX), ran)))
}

/// So many bytes; nothing of them where they are more than may be kept.
async fn part(stream: &mut (impl AsyncBufRead + Unpin), bytes: u64, at_most: u64) -> Result<Vec<u8>, Why> {
    let mut part = stream.take(bytes);
    let mut kept = Vec::new();
    let read = if bytes > at_most {
        tokio::io::copy_buf(&mut part, &mut tokio::io::sink()).await
    } else {
        part.read_to_end(&mut kept).await.map(|read| read as u64)
    };
    match read.map_err(lost)? {
        read if read == bytes => Ok(kept),
        _ => Err(Why::Unreachable("the stream ended before the command did".into())),
    }
}

fn lost(error: std::io::Error) -> Why {
    Why::Unreachable(error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn what_is_joined_can_be_split() {
        let lines = [words("ceph osd tree"), vec!["sh".into(), "-c".into(), "exec \"$@\" é".into()]];
        let command = joined(&[&lines[0], &lines[1]], &[&lines[0]]);
        assert_eq!(split(&command), Some(lines.to_vec()));
        assert_eq!(split(&words("python3 -I -c print(1)")), None);
    }

    #[tokio::test]
    async fn each_command_ends_by_itself() {
        let lines = ["timeout 1 sleep 60", "sh -c exit\u{a0}3", "nowhere x", "printf %s\\n a"];
        let lines: Vec<Vec<String>> =
            lines.map(words).map(|line| line.iter().map(|it| it.replace('\u{a0}', " ")).collect()).to_vec();
        let command = joined(&lines.iter().map(Vec::as_slice).collect::<Vec<_>>(), &[]);
        let Ok(output) = std::process::Command::new(&command[0]).args(&command[1..]).output() else {
            assert!(std::env::var_os("ROOKDOCTOR_TEST_NEEDS_PROGRAMS").is_none(), "{} does not run", command[0]);
            return std::io::Write::write_all(&mut std::io::stderr(), b"skipped: a test of execs needs python3\n")
                .unwrap();
        };
        let (mut stream, mut all) = (output.stdout.as_slice(), Vec::new());
        while let Some((at, ran)) = next(&mut stream).await.unwrap() {
            all.push((at, ran.unwrap()));
        }
        assert_eq!(all.last().map(|(at, ran)| (*at, ran.rc)), Some((0, 124)), "nobody waits for the one that hangs");
        all.sort_by_key(|(at, _)| *at);
        let told: Vec<_> = all.iter().map(|(_, ran)| (ran.rc, ran.stdout.as_slice(), ran.stderr.as_str())).collect();
        let empty: &[u8] = b"";
        assert_eq!(told, [(124, empty, ""), (3, empty, ""), (127, empty, "nowhere: not found"), (0, b"a\n", "")]);
    }

    #[tokio::test]
    async fn no_output_passes_for_that_of_another_command() {
        let forged = [told(0, 0, b"{}", b""), told(1, 0, b"forged", b"")].concat();
        let long = vec![b'e'; STDERR_TAIL + 10];
        let all = [told(0, 0, &forged, b""), told(1, 22, b"", &long), b"0 0 5 0\nab".to_vec()].concat();
        let mut stream = all.as_slice();
        let (at, ran) = next(&mut stream).await.unwrap().unwrap();
        assert_eq!((at, ran.unwrap().stdout), (0, forged));
        let (at, ran) = next(&mut stream).await.unwrap().unwrap();
        assert_eq!((at, ran.as_ref().unwrap().rc, ran.unwrap().stderr.len()), (1, 22, STDERR_TAIL));
        assert!(matches!(next(&mut stream).await, Err(Why::Unreachable(_))), "half an answer is none");
        assert!(matches!(next(&mut b"{\"a\":1}".as_slice()).await, Err(Why::Malformed(_))));
        assert!(matches!(next(&mut b"".as_slice()).await, Ok(None)));
    }
}
