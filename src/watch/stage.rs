//! A stage, and the table of all kinds of them.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};
use schemars::JsonSchema;
use serde::Serialize;

use crate::cluster::rook::images::DAEMONS;
use crate::facts::pieces::age;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap};
use crate::lang::{Text, Words};
use crate::objects::kube::OOM_KILLED;
use crate::say;
use crate::vitals::Share;

/// A kind of stage.
#[derive(Debug)]
pub struct Kind {
    /// For programs: never renamed.
    pub name: &'static str,
    pub title: Words,
    /// How many minutes it usually takes at most from one step to the next: a monitor more, an OSD more.
    pub usual: i64,
}

macro_rules! kinds {
    ($($kind:ident: $name:literal, $title:expr, $usual:literal;)*) => {
        $(pub static $kind: Kind = Kind { name: $name, title: || $title, usual: $usual };)*
    };
}

kinds! {
    OPERATOR: "operator", say!("operator"), 3;
    CLUSTER: "cluster", say!("CephCluster"), 5;
    // Rook waits 5 minutes for a quorum.
    MONITORS: "monitors", say!("monitors"), 3;
    MGR: "mgr", say!("mgr"), 3;
    PREPARATION: "osd-preparation", say!("prepare OSDs"), 5;
    OSDS: "osds", say!("OSDs"), 3;
    POOLS: "pools", say!("pools"), 3;
    FILESYSTEMS: "filesystems", say!("filesystems"), 3;
    OBJECT_STORES: "object-stores", say!("object stores"), 5;
    CSI: "csi", say!("CSI"), 3;
    CLAIM: "first-claim", say!("first PVC"), 2;
    // Between two OSDs Rook waits 10 minutes for clean placement groups.
    DAEMONS_OF: "daemons", say!("daemons"), 10;
    // A server with much memory and many disks takes long to boot.
    NODE: "node", say!("node"), 10;
    RUNNING: "running", say!("daemons"), 5;
    DATA: "data", say!("data"), 5;
}

impl Kind {
    pub fn usual(&self) -> SignedDuration {
        SignedDuration::from_mins(self.usual)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    /// It has not begun: others come first.
    Waiting,
    Going,
    Done,
    /// The data could not be read.
    Unknown,
}

/// How far a stage is.
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    pub kind: &'static Kind,
    /// Which one, where there are several: a node, a type of daemon.
    pub object: Option<String>,
    pub state: State,
    pub count: Option<Share>,
    /// Copies of objects that are not where they should be.
    pub left: Option<u64>,
    /// Progress, as text.
    pub said: Text,
    /// By name: `mon.c (Pending)`.
    pub waits_for: Vec<String>,
    /// When the current wait began, if the cluster reports it.
    pub since: Option<Timestamp>,
    /// It does not only take its time: something in it fails.
    pub fails: bool,
    /// The journey does not wait for it.
    pub is_extra: bool,
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Stage {
    pub fn new(kind: &'static Kind, state: State, said: Text) -> Self {
        Self {
            kind,
            object: None,
            state,
            count: None,
            left: None,
            said,
            waits_for: Vec::new(),
            since: None,
            fails: false,
            is_extra: false,
        }
    }

    /// So many of so many are there; with all of them it is done, and with none it has yet to begin.
    pub fn counted(kind: &'static Kind, (count, of): (usize, usize), said: Text) -> Self {
        let state = if count >= of && of > 0 { State::Done } else { State::Going };
        let number = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        Self { count: Some(Share { count: number(count), of: number(of) }), ..Self::new(kind, state, said) }
    }

    /// A stage not yet started, and why.
    pub fn waiting(kind: &'static Kind, said: Text) -> Self {
        Self::new(kind, State::Waiting, said)
    }

    /// It waits for these pods.
    pub fn for_pods<'r>(self, facts: &Facts<'_>, pods: impl IntoIterator<Item = &'r PodRow>) -> Self {
        let pods: Vec<&PodRow> = pods.into_iter().collect();
        Self {
            waits_for: pods.iter().map(|pod| named(pod)).collect(),
            since: pods.iter().filter_map(|pod| since(facts, pod)).min(),
            fails: pods.iter().any(|pod| fails(&pod.status) && !is_leaving(pod)),
            ..self
        }
    }

    /// Whether the journey waits for it. Missing data is reported by the diagnosis, not waited for.
    pub fn holds(&self) -> bool {
        !self.is_extra && [State::Waiting, State::Going].contains(&self.state)
    }
}

/// `mon.c (Pending)`, `mgr.a (1/2)`; a pod that is healthy itself waits with its node.
fn named(pod: &PodRow) -> String {
    let name = short(pod);
    match (pod.status.as_str(), pod.ready) {
        ("Running", (ready, all)) if ready == all => name,
        ("Running", (ready, all)) => format!("{name} ({ready}/{all})"),
        (status, _) => format!("{name} ({status})"),
    }
}

/// `mon.c` of `rook-ceph-mon-c-5d8f7c9b4-x2x7k`
fn short(pod: &PodRow) -> String {
    let daemon = DAEMONS.iter().find_map(|(prefix, kind)| Some(format!("{kind}.{}", pod.daemon_id(prefix)?)));
    daemon.unwrap_or_else(|| pod.name.clone())
}

/// Pod statuses that waiting does not resolve. `Error` is that of a job's pod that is retried.
fn fails(status: &str) -> bool {
    let status = status.rsplit(':').next().unwrap_or(status);
    status.ends_with("BackOff") || status.ends_with("Error") || status.starts_with("Err") || status == OOM_KILLED
}

/// A deleted pod shows the exit status of its containers in its last seconds; one that stays would restart them.
fn is_leaving(pod: &PodRow) -> bool {
    pod.status == "Error"
        && pod.restarts == 0
        && !pod.name.contains("-prepare-")
        && !pod.name.contains("-detect-version")
}

/// When a pod became unhealthy, judging by its row.
fn since(facts: &Facts<'_>, pod: &PodRow) -> Option<Timestamp> {
    let before = |age: SignedDuration| facts.now().checked_sub(age).ok();
    if !pod.restarted.is_empty() {
        return before(age(&pod.restarted)?);
    }
    // An old pod that is starting is restarting after a node boot; the row does not show when.
    let age = age(&pod.age)?;
    let is_first = age < SignedDuration::from_hours(1) && pod.status != "Running";
    before(age).filter(|_| pod.is_pending() || is_first)
}

/// A stage, or that it is unknown; none where the cluster has no such thing.
pub fn told(kind: &'static Kind, stage: Result<Option<Stage>, Gap>) -> Result<Option<Stage>, Gap> {
    match stage {
        Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) => Ok(None),
        Err(Gap::Unknown(unknown)) => {
            let said = say!("unknown: {}: {}", unknown.fact.text(), unknown.why.text());
            Ok(Some(Stage::new(kind, State::Unknown, said)))
        }
        stage => stage,
    }
}

/// All of them, or all that any of them still wants.
pub fn all<T>(parts: impl IntoIterator<Item = Result<T, Gap>>) -> Result<Vec<T>, Gap> {
    let (mut done, mut wanted) = (Vec::new(), BTreeSet::new());
    for part in parts {
        match part {
            Ok(part) => done.push(part),
            Err(Gap::Wanted(more)) => wanted.extend(more),
            Err(gap) => return Err(gap),
        }
    }
    if wanted.is_empty() { Ok(done) } else { Err(Gap::Wanted(wanted)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_fails_is_told_from_what_takes_its_time() {
        for status in ["CrashLoopBackOff", "Init:ImagePullBackOff", "ErrImagePull", "CreateContainerConfigError"] {
            assert!(fails(status), "{status}");
        }
        for status in ["Pending", "ContainerCreating", "Init:0/2", "PodInitializing", "Running", "Terminating"] {
            assert!(!fails(status), "{status}");
        }
    }

    #[test]
    fn a_daemon_that_exits_as_it_is_replaced_has_not_failed() {
        let row =
            |name: &str, restarts| PodRow { name: name.into(), status: "Error".into(), restarts, ..PodRow::default() };
        assert!(is_leaving(&row("rook-ceph-mgr-a-76b8cb7d94-fcmpg", 0)));
        assert!(!is_leaving(&row("rook-ceph-mgr-a-76b8cb7d94-fcmpg", 1)));
        assert!(!is_leaving(&row("rook-ceph-osd-prepare-node1-8x248", 0)));
    }
}
