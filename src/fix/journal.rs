//! The trail of fixes: one JSON line before and after each step, on disk before the step is taken.

use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufRead, BufReader, Write};
use std::path::{Path, PathBuf};

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use super::running::{self, Running};
use super::{Plan, pause};
use crate::fix::goal::Goal;
use crate::lang::Text;
use crate::say;

/// How the id of a run of planned work begins.
pub(crate) const WORK: &str = "work-";

const SCHEMA: u32 = 1;

/// The file of all fixes of this user.
#[derive(Clone, Debug)]
pub struct Journal {
    path: PathBuf,
}

/// Where the lines of a fix are kept: the file of a user, or the cluster.
pub trait Trail: Sync {
    /// Adds a line, and returns when it is kept.
    fn add<'a>(&'a self, id: &'a str, at: Timestamp, what: What) -> BoxFuture<'a, io::Result<()>>;
}

impl Trail for Journal {
    fn add<'a>(&'a self, id: &'a str, at: Timestamp, what: What) -> BoxFuture<'a, io::Result<()>> {
        async move { self.write(id, at, what) }.boxed()
    }
}

/// One line.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Entry {
    pub schema: u32,
    /// The fix that it belongs to.
    pub id: String,
    pub at: Timestamp,
    #[serde(flatten)]
    pub what: What,
}

impl Entry {
    pub fn new(id: &str, at: Timestamp, what: What) -> Self {
        Self { schema: SCHEMA, id: id.to_owned(), at, what }
    }

    /// As it is kept.
    pub fn line(&self) -> io::Result<String> {
        self.line_with(None)
    }

    /// The first line of a fix also has its goal, in a field that earlier versions ignore.
    pub(crate) fn line_with(&self, goal: Option<&Goal>) -> io::Result<String> {
        #[derive(Serialize)]
        struct Line<'l> {
            #[serde(flatten)]
            entry: &'l Entry,
            #[serde(skip_serializing_if = "Option::is_none")]
            goal: Option<&'l Goal>,
        }
        Ok(serde_json::to_string(&Line { entry: self, goal })? + "\n")
    }
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "camelCase")]
pub enum What {
    Begun(Box<Begun>),
    /// A step is about to be taken.
    Before {
        step: usize,
    },
    After {
        step: usize,
        outcome: Outcome,
    },
    Ended {
        how: Ended,
    },
    /// Another fix took this one back.
    Undone {
        by: String,
    },
    /// A plan's observation that is conclusive only if seen again; not a fix itself.
    Sighted {
        cluster: ClusterId,
        seen: Vec<String>,
    },
}

/// The planned work, and for whom.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Begun {
    /// The finding: `OVN007/Pod/kube-system/ovs-ovn@w2`; of an undoing, that of the fix which it undoes.
    pub finding: String,
    /// Findings it explained, rechecked at the end.
    pub consequences: Vec<String>,
    pub context: String,
    pub cluster: ClusterId,
    pub user: String,
    pub plan: Plan,
    /// The fix that this one undoes.
    pub undoes: Option<String>,
}

/// The CephCluster; one of the same name in another Kubernetes cluster has another UID.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterId {
    pub namespace: String,
    pub name: String,
    pub uid: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Outcome {
    Done,
    /// It was as wanted already.
    Already,
    Failed(String),
}

/// How a fix ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "ended", rename_all = "camelCase")]
pub enum Ended {
    /// The goal was seen, and the cluster has no new root cause.
    Verified,
    /// All steps are done, but these findings remain or could not be checked.
    NotVerified {
        left: Vec<String>,
    },
    /// A step failed.
    Failed {
        step: usize,
        why: String,
    },
    /// A guard did not hold.
    Refused {
        step: usize,
        why: String,
    },
    Interrupted {
        step: usize,
    },
}

/// A step's status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stand {
    Open,
    /// Begun, and nothing is written of its end: it may or may not have been carried out.
    Begun,
    Done,
    /// Nothing had to be changed.
    Already,
    Failed(String),
}

/// One fix, put together from its lines.
#[derive(Clone, Debug)]
pub struct Run {
    pub id: String,
    pub at: Timestamp,
    pub begun: Begun,
    pub steps: Vec<Stand>,
    pub ended: Option<Ended>,
    pub undone_by: Option<String>,
}

impl Run {
    /// Some steps are taken and others are not.
    pub fn is_unfinished(&self) -> bool {
        let changed = self
            .begun
            .plan
            .steps
            .iter()
            .zip(&self.steps)
            .any(|(step, stand)| step.act.writes() && matches!(stand, Stand::Done | Stand::Begun));
        let all = self.steps.iter().all(|stand| matches!(stand, Stand::Done | Stand::Already));
        // A fix that made all its changes and then waited in vain has failed, but leaves nothing half done.
        let mut rest = self.begun.plan.steps.iter().zip(&self.steps).skip(self.next());
        let only_waits = rest.all(|(step, stand)| !step.act.writes() || *stand == Stand::Done);
        let is_over = only_waits && matches!(self.ended, Some(Ended::Failed { .. } | Ended::NotVerified { .. }));
        changed && !all && !is_over && self.undone_by.is_none()
    }

    /// Whether a cordon, a flag, a stopped daemon or a deleted object may still wait for the step that ends it.
    pub(crate) fn has_paused(&self) -> bool {
        let is_paused = |at| {
            let has_ended = |end: usize| matches!(self.steps[end], Stand::Done | Stand::Already);
            self.steps[at] != Stand::Open
                && super::pause::end(&self.begun.plan.steps, at).is_some_and(|end| !has_ended(end))
        };
        self.is_unfinished() && (0..self.steps.len()).any(is_paused)
    }

    /// The first step that is not known to be done.
    pub fn next(&self) -> usize {
        let open = |stand: &Stand| !matches!(stand, Stand::Done | Stand::Already);
        self.steps.iter().position(open).unwrap_or(self.steps.len())
    }

    /// In one word, for the history.
    pub fn state(&self) -> Text {
        match &self.ended {
            _ if self.undone_by.is_some() => say!("undone"),
            Some(Ended::Verified) => say!("verified"),
            Some(Ended::NotVerified { .. }) => say!("not verified"),
            Some(Ended::Failed { .. }) => say!("failed"),
            Some(Ended::Refused { .. }) if self.is_unfinished() => say!("stopped by a guard"),
            Some(Ended::Refused { .. }) => say!("refused"),
            Some(Ended::Interrupted { .. }) => say!("interrupted"),
            None => say!("broken off"),
        }
    }
}

/// The fixes, oldest first, and how many lines could not be read.
#[derive(Debug, Default)]
pub struct History {
    pub runs: Vec<Run>,
    /// Observations, with their cluster and time.
    sightings: Vec<(ClusterId, Timestamp, Vec<String>)>,
    /// By the id of the fix.
    goals: BTreeMap<String, Goal>,
    pub unreadable: usize,
}

impl Journal {
    /// Below the user's state directory (on macOS and Windows that of local data).
    pub fn of_user() -> io::Result<Self> {
        let directory = dirs::state_dir().or_else(dirs::data_local_dir);
        let none = || io::Error::other("there is no home directory to keep the journal of fixes in: set HOME");
        Ok(Self::below(&directory.ok_or_else(none)?))
    }

    pub fn below(directory: &Path) -> Self {
        Self { path: directory.join("kubectl-rookdoctor").join("fixes.jsonl") }
    }

    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Says that this process applies a fix; none if another one does.
    pub fn run(&self, id: &str) -> io::Result<Option<Running>> {
        Running::begin(&self.running(), id)
    }

    /// Whether a fix of this journal was being applied by a process that ended without a word.
    pub fn was_killed(&self, id: &str) -> bool {
        let is_ours = self.history().is_ok_and(|history| history.runs.iter().any(|run| run.id == id));
        // Planned work keeps its steps in the cluster, and comes here only when it ends.
        let is_work =
            id.strip_prefix(WORK).is_some_and(|it| it.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-'));
        (is_ours || is_work) && running::was_killed(&self.running(), id)
    }

    /// Whether another process applies this fix now.
    pub fn is_running(&self, id: &str) -> bool {
        running::is_running(&self.running(), id)
    }

    fn running(&self) -> PathBuf {
        self.path.with_file_name("running")
    }

    /// Writes a line, and returns when it is on the disk.
    pub fn write(&self, id: &str, at: Timestamp, what: What) -> io::Result<()> {
        self.append(Entry::new(id, at, what).line()?)
    }

    pub(crate) fn begin(&self, id: &str, at: Timestamp, begun: &Begun, goal: Option<&Goal>) -> io::Result<()> {
        self.append(Entry::new(id, at, What::Begun(Box::new(begun.clone()))).line_with(goal)?)
    }

    fn append(&self, line: String) -> io::Result<()> {
        if let Some(directory) = self.path.parent() {
            fs::create_dir_all(directory)?;
        }
        let mut file = self.open()?;
        file.lock()?;
        // A line that a crash cut off must not swallow this one.
        let whole = self.ends_well(&file)?;
        let text = if whole { line } else { format!("\n{line}") };
        file.write_all(text.as_bytes())?;
        file.sync_all()
    }

    /// Plans hold objects of the cluster: for the user's eyes only.
    fn open(&self) -> io::Result<File> {
        let mut options = OpenOptions::new();
        options.read(true).append(true).create(true);
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        options.open(&self.path)
    }

    fn ends_well(&self, mut file: &File) -> io::Result<bool> {
        use std::io::{Read, Seek, SeekFrom};
        if file.metadata()?.len() == 0 {
            return Ok(true);
        }
        file.seek(SeekFrom::End(-1))?;
        let mut last = [0];
        file.read_exact(&mut last)?;
        Ok(last == *b"\n")
    }

    /// Every fix so far. No file means none.
    pub fn history(&self) -> io::Result<History> {
        let file = match File::open(&self.path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(History::default()),
            file => file?,
        };
        let mut history = History::default();
        for line in BufReader::new(file).split(b'\n') {
            history.read(&line?);
        }
        Ok(history)
    }
}

impl History {
    /// Parses these lines.
    pub fn of(text: &str) -> Self {
        let mut history = Self::default();
        text.lines().for_each(|line| history.read(line.as_bytes()));
        history
    }

    fn read(&mut self, line: &[u8]) {
        if line.trim_ascii().is_empty() {
            return;
        }
        match serde_json::from_slice::<Entry>(line) {
            Ok(entry) if entry.schema <= SCHEMA => {
                #[derive(Deserialize)]
                struct Line {
                    goal: Goal,
                }
                if let (What::Begun(_), Ok(Line { goal })) = (&entry.what, serde_json::from_slice(line)) {
                    self.goals.insert(entry.id.clone(), goal);
                }
                self.add(entry);
            }
            _ => self.unreadable += 1,
        }
    }

    /// `None` for an undo, and for a fix of an earlier version.
    pub(crate) fn goal(&self, run: &Run) -> Option<&Goal> {
        self.goals.get(&run.id)
    }

    /// One line more.
    pub fn add(&mut self, Entry { id, at, what, .. }: Entry) {
        if let What::Begun(begun) = what {
            let steps = vec![Stand::Open; begun.plan.steps.len()];
            self.runs.push(Run { id, at, begun: *begun, steps, ended: None, undone_by: None });
            return;
        }
        if let What::Sighted { cluster, seen } = what {
            self.sightings.push((cluster, at, seen));
            return;
        }
        let Some(run) = self.runs.iter_mut().rfind(|run| run.id == id) else {
            self.unreadable += 1;
            return;
        };
        match what {
            What::Begun(_) | What::Sighted { .. } => {}
            What::Before { step } => run.mark(step, Stand::Begun),
            What::After { step, outcome: Outcome::Done } => run.mark(step, Stand::Done),
            What::After { step, outcome: Outcome::Already } => run.mark(step, Stand::Already),
            What::After { step, outcome: Outcome::Failed(why) } => run.mark(step, Stand::Failed(why)),
            What::Ended { how } => run.ended = Some(how),
            What::Undone { by } => run.undone_by = Some(by),
        }
    }

    /// Observations in this cluster in the last day, and when first seen. Older ones may have come back since.
    pub fn sighted(&self, cluster: &ClusterId, now: Timestamp) -> BTreeMap<String, Timestamp> {
        const REMEMBERED: SignedDuration = SignedDuration::from_hours(24);
        let mut first = BTreeMap::new();
        let recent = |at: &Timestamp| now.duration_since(*at) < REMEMBERED;
        for (_, at, seen) in self.sightings.iter().filter(|(of, at, _)| of == cluster && recent(at)) {
            seen.iter().for_each(|what| {
                first.entry(what.clone()).or_insert(*at);
            });
        }
        first
    }

    /// The one fix whose id begins so.
    pub fn find(&self, id: &str) -> Result<&Run, String> {
        let mut found = self.runs.iter().filter(|run| run.id.starts_with(id));
        match (found.next(), found.next()) {
            (Some(run), None) => Ok(run),
            (None, _) => Err(format!("no fix has the id {id:?}; see `kubectl rookdoctor fix history`")),
            (Some(_), Some(_)) => Err(format!("several fixes have an id that begins with {id:?}: give more of it")),
        }
    }

    /// Ceph flags that fixes in this cluster set and did not remove: `noout`, or `noout osd.3` for one OSD.
    pub fn flags_left(&self, cluster: &ClusterId) -> Vec<String> {
        let mut left: Vec<String> = Vec::new();
        for run in self.runs.iter().filter(|run| run.begun.cluster == *cluster) {
            for (step, stand) in run.begun.plan.steps.iter().zip(&run.steps) {
                let super::Act::Ceph { words, .. } = &step.act else { continue };
                if !matches!(stand, Stand::Done | Stand::Begun) {
                    continue;
                }
                let words: Vec<&str> = words.iter().map(String::as_str).collect();
                let (verb, flags) = match words.as_slice() {
                    ["osd", verb @ ("set" | "unset"), flag] => (*verb, vec![(*flag).to_owned()]),
                    ["osd", verb @ ("set-group" | "unset-group"), flags, who @ ..] => (
                        *verb,
                        flags.split(',').flat_map(|flag| who.iter().map(move |it| format!("{flag} {it}"))).collect(),
                    ),
                    _ => continue,
                };
                left.retain(|flag| !flags.contains(flag));
                if verb.starts_with("set") {
                    left.extend(flags);
                }
            }
        }
        left
    }
}

impl Run {
    fn mark(&mut self, step: usize, stand: Stand) {
        // A fix that is finished begins its pauses again, which must then end again.
        if let Some(end) = pause::end(&self.begun.plan.steps, step) {
            self.steps[end] = Stand::Open;
        }
        if let Some(slot) = self.steps.get_mut(step).filter(|slot| **slot != Stand::Done) {
            *slot = stand;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fix::{Plan, Risk, Step};
    use crate::say;

    #[test]
    fn flags_are_left_until_they_are_taken_away_from_the_same() {
        let cluster = ClusterId { namespace: "rook-ceph".into(), name: "c".into(), uid: "1".into() };
        let step = |words: &[&str]| Step::ceph(say!("x"), words, None);
        let steps = [
            step(&["osd", "set", "noout"]),
            step(&["osd", "set-group", "noout,noin", "osd.3", "osd.4"]),
            step(&["osd", "unset-group", "noout", "osd.3"]),
            step(&["osd", "unset-group", "noin", "osd.3", "osd.4"]),
            step(&["osd", "set", "nodown"]),
            step(&["osd", "unset", "nodown"]),
        ];
        let plan = Plan::new(say!("x"), Risk::Safe).steps(steps);
        let begun = Begun {
            finding: String::new(),
            consequences: Vec::new(),
            context: String::new(),
            cluster: cluster.clone(),
            user: String::new(),
            plan,
            undoes: None,
        };
        let stands = vec![Stand::Done, Stand::Done, Stand::Done, Stand::Begun, Stand::Failed("x".into()), Stand::Open];
        let run = Run { id: "1".into(), at: Timestamp::UNIX_EPOCH, begun, steps: stands, ended: None, undone_by: None };
        let history = History { runs: vec![run], ..History::default() };
        assert_eq!(history.flags_left(&cluster), ["noout", "noout osd.4"]);
        assert!(history.flags_left(&ClusterId { uid: "2".into(), ..cluster }).is_empty());
    }
}
