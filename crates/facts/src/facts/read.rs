//! Parses answers, once, when they arrive, and hands them out by type.

mod queries;

use std::collections::BTreeSet;
use std::fmt;

use anstream::adapter::strip_str;
use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::inspect::Inspection;
use super::inspect::network::Seen;
use super::inspect::node::NodeOutput;
use super::kinds::{self, Parsed, strip_nulls};
use super::query;
use super::secret_names::SecretName;
use super::tables::{self, FromRow};
use super::{Answer, Fact, Facts, Gap, Kind, PodRowTable, Row, Select, View};
use crate::decode::{decoded, is_page};
use crate::objects::address::{NAMELESS, is_masked_name};
use crate::objects::ceph;
use crate::objects::kube::Pod;
use crate::objects::rook::CephCluster;
use crate::products::kubernetes::NO_LOG;
use crate::redact;
use crate::withhold::trim_output;

/// A read-only Ceph command with constant arguments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CephCommand {
    Status,
    HealthDetail,
    TimeSyncStatus,
    Versions,
    QuorumStatus,
    OsdTree,
    OsdDump,
    OsdDf,
    OsdPoolLsDetail,
    FsDump,
    OsdMetadata,
    OsdCrushRuleDump,
    CrashLs,
    ConfigDump,
    PgDumpBrief,
}

impl CephCommand {
    pub const ALL: &'static [Self] = &[
        Self::Status,
        Self::HealthDetail,
        Self::TimeSyncStatus,
        Self::Versions,
        Self::QuorumStatus,
        Self::OsdTree,
        Self::OsdDump,
        Self::OsdDf,
        Self::OsdPoolLsDetail,
        Self::FsDump,
        Self::OsdMetadata,
        Self::OsdCrushRuleDump,
        Self::CrashLs,
        Self::ConfigDump,
        Self::PgDumpBrief,
    ];

    /// The arguments after `ceph`.
    pub fn words(self) -> &'static [&'static str] {
        match self {
            Self::Status => &["status"],
            Self::HealthDetail => &["health", "detail"],
            Self::TimeSyncStatus => &["time-sync-status"],
            Self::Versions => &["versions"],
            Self::QuorumStatus => &["quorum_status"],
            Self::OsdTree => &["osd", "tree"],
            Self::OsdDump => &["osd", "dump"],
            Self::OsdDf => &["osd", "df"],
            Self::OsdPoolLsDetail => &["osd", "pool", "ls", "detail"],
            Self::FsDump => &["fs", "dump"],
            Self::OsdMetadata => &["osd", "metadata"],
            Self::OsdCrushRuleDump => &["osd", "crush", "rule", "dump"],
            Self::CrashLs => &["crash", "ls"],
            Self::ConfigDump => &["config", "dump"],
            Self::PgDumpBrief => &["pg", "dump", "pgs_brief"],
        }
    }

    /// A longer command whose answer holds this one's: other tools record that one.
    pub fn within(self) -> Option<&'static str> {
        (self == Self::PgDumpBrief).then_some("pg dump")
    }

    /// Whether the active mgr answers it: without one such a command hangs forever.
    pub fn needs_mgr(self) -> bool {
        match self {
            Self::OsdDf | Self::CrashLs | Self::PgDumpBrief => true,
            Self::Status
            | Self::HealthDetail
            | Self::TimeSyncStatus
            | Self::Versions
            | Self::QuorumStatus
            | Self::OsdTree
            | Self::OsdDump
            | Self::OsdPoolLsDetail
            | Self::FsDump
            | Self::OsdMetadata
            | Self::OsdCrushRuleDump
            | Self::ConfigDump => false,
        }
    }

    /// Fields in every response to the command. Without them, the response is incomplete or not from Ceph, and would look
    /// like a healthy cluster.
    fn always(self) -> &'static [&'static str] {
        match self {
            Self::Status => &["health", "quorum_names"],
            Self::HealthDetail => &["status"],
            Self::Versions => &["overall"],
            Self::QuorumStatus => &["monmap", "quorum_names"],
            Self::OsdTree | Self::OsdDf => &["nodes"],
            Self::OsdDump => &["osds"],
            Self::FsDump => &["filesystems"],
            Self::PgDumpBrief => &["pg_stats"],
            // A single monitor has nothing to compare.
            Self::TimeSyncStatus => &[],
            // Lists, which may be empty.
            Self::OsdPoolLsDetail | Self::OsdMetadata | Self::OsdCrushRuleDump | Self::CrashLs | Self::ConfigDump => {
                &[]
            }
        }
    }

    fn parse(self, answer: &[u8]) -> Result<Parsed, String> {
        let mut value = value(answer)?;
        if let Some(whole) = value.get_mut("pg_map").filter(|_| self == Self::PgDumpBrief) {
            value = whole.take();
        }
        if let Some(key) = self.always().iter().find(|key| value.get(key).is_none()) {
            return Err(format!("the answer has no {key}"));
        }
        let nodes = value.get("nodes").and_then(Value::as_array).into_iter().flatten();
        let mut names = nodes.filter_map(|node| node.get("name")?.as_str());
        if names.any(is_masked_name) {
            return Err(NAMELESS.to_owned());
        }
        match self {
            Self::Status => {
                let whole = value.clone();
                let status: ceph::Status = serde_json::from_value(value).map_err(|error| error.to_string())?;
                Ok(Box::new(ceph::Status { whole, ..status }))
            }
            Self::HealthDetail => view::<ceph::Health>(value),
            Self::TimeSyncStatus => view::<ceph::TimeSync>(value),
            Self::Versions => view::<ceph::Versions>(value),
            Self::QuorumStatus => view::<ceph::QuorumStatus>(value),
            Self::OsdTree => view::<ceph::OsdTree>(value),
            Self::OsdDump => {
                let settings = <query::OsdMapSettings as serde::Deserialize>::deserialize(&value).unwrap_or_default();
                Ok(Box::new(vec![view::<ceph::OsdDump>(value)?, Box::new(settings)]))
            }
            Self::OsdDf => view::<ceph::OsdDf>(value),
            Self::OsdPoolLsDetail => view::<Vec<ceph::Pool>>(value),
            Self::FsDump => view::<ceph::FsDump>(value),
            Self::OsdCrushRuleDump => view::<Vec<ceph::CrushRule>>(value),
            Self::OsdMetadata => view::<Vec<ceph::OsdMetadata>>(value),
            Self::CrashLs => view::<Vec<ceph::Crash>>(value),
            Self::ConfigDump => Ok(Box::new(ceph::Settings::parse(&value)?)),
            Self::PgDumpBrief => view::<ceph::PgDump>(value),
        }
    }
}

impl fmt::Display for CephCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words().join(" "))
    }
}

fn value(answer: &[u8]) -> Result<Value, String> {
    let mut value: Value = serde_json::from_slice(answer).map_err(|error| error.to_string())?;
    strip_nulls(&mut value);
    redact::messages(&mut value);
    Ok(value)
}

fn view<T: DeserializeOwned + Send + Sync + 'static>(value: Value) -> Result<Parsed, String> {
    let view: T = serde_json::from_value(value).map_err(|error| error.to_string())?;
    Ok(Box::new(view))
}

/// The tail of a container's log.
#[derive(Clone, Debug, Default)]
pub struct Log {
    pub lines: Vec<LogLine>,
}

/// A line, without its time stamp and without control characters.
#[derive(Clone, Debug)]
pub struct LogLine {
    pub at: Option<Timestamp>,
    pub text: String,
}

/// The error below the one of the line before, as the library for S3 writes it.
const CAUSED_BY: &str = "caused by: ";
/// klog puts an error of several lines below a header that is the same for every error.
const KLOG_CONTINUES: &str = "err=<";

/// The first line of each run in ceph-volume's own log file.
const CEPH_VOLUME_STARTS: &str = "][ceph_volume.main][INFO  ] Running command: ceph-volume";

/// When ceph-volume fails, Rook prints its whole log file, which the host keeps from all earlier jobs. Only the last run counts.
fn drop_earlier_runs(lines: &mut Vec<LogLine>) {
    let of_rook = lines.iter().rposition(|it| rooks_stamp(&it.text).is_some() && !it.text.contains("][ceph_volume"));
    let after = of_rook.map_or(0, |at| at + 1);
    if let Some(first) = lines[after..].iter().position(|it| it.text.contains("][ceph_volume")) {
        lines.truncate(after + first);
    }
}

impl Log {
    /// Rejects input that is not a log: otherwise a check would find no fault and pass without seeing anything.
    fn parse(bytes: &[u8]) -> Result<Self, String> {
        // Before a check can cut a line: half a secret is no longer recognized.
        let text = redact::file("a.log", decoded(bytes).as_bytes().to_vec());
        let text = String::from_utf8_lossy(&text);
        let mut lines: Vec<LogLine> = Vec::new();
        for line in text.lines().filter(|line| !line.trim().is_empty()).map(LogLine::parse) {
            if line.text.contains(CEPH_VOLUME_STARTS) {
                drop_earlier_runs(&mut lines);
            }
            match lines.last_mut().filter(|it| line.text.starts_with(CAUSED_BY) || it.text.ends_with(KLOG_CONTINUES)) {
                Some(error) => error.text = format!("{} {}", error.text, line.text.trim_start()),
                None => lines.push(line),
            }
        }
        match lines.as_slice() {
            [] => Err("the log is empty".to_owned()),
            [only] if NO_LOG.iter().any(|words| only.text.starts_with(words)) => Err(only.text.clone()),
            [first, ..] if is_page(&first.text) => Err("it is a web page".to_owned()),
            _ => Ok(Self { lines }),
        }
    }

    /// The last line that holds this text.
    pub fn last(&self, text: &str) -> Option<&LogLine> {
        self.last_of(&[text])
    }

    pub fn first(&self, text: &str) -> Option<&LogLine> {
        self.lines.iter().find(|line| line.text.contains(text))
    }

    /// The last line that holds one of these texts.
    pub fn last_of(&self, texts: &[&str]) -> Option<&LogLine> {
        self.lines.iter().rev().find(|line| texts.iter().any(|text| line.text.contains(text)))
    }
}

impl LogLine {
    /// Line length limit: nothing reads more, and hostile lines are unbounded.
    const MAX: usize = 4096;

    fn parse(line: &str) -> Self {
        let stamped = line.split_once(' ').and_then(|(stamp, rest)| Some((stamp.parse::<Timestamp>().ok()?, rest)));
        let (at, text) = stamped.map_or((None, line), |(at, rest)| (Some(at), rest));
        let bare = strip_str(text).to_string();
        let at = at.or_else(|| rooks_stamp(&bare));
        Self { at, text: bare.chars().filter(|c| !c.is_control() || *c == '\t').take(Self::MAX).collect() }
    }
}

/// The time that Rook itself writes before each line, `2024-07-09 07:50:30.120913 I | …`, in UTC as its image has no
/// other zone. A log that was saved without `--timestamps` has no other.
fn rooks_stamp(line: &str) -> Option<Timestamp> {
    let (stamp, _) = line.split_at_checked(26).filter(|(_, rest)| rest.starts_with(' ') && rest.contains(" | "))?;
    stamp.parse::<DateTime>().ok()?.to_zoned(TimeZone::UTC).ok().map(|at| at.timestamp())
}

pub(super) fn parse(fact: &Fact, mut answer: Answer) -> Result<Parsed, String> {
    if let (Fact::List { kind, .. } | Fact::Object { kind, .. } | Fact::Whole { kind, .. }, Answer::Objects(objects)) =
        (fact, &mut answer)
    {
        objects.iter_mut().for_each(|it| trim_output(kind.plural, it));
    }
    match (fact, answer) {
        (Fact::Discovery, Answer::Kinds(kinds)) => Ok(Box::new(kinds)),
        (Fact::Rows { kind, ns, .. }, Answer::Rows(table)) => rows(*kind, ns, &table),
        (Fact::List { kind, .. } | Fact::Object { kind, .. }, Answer::Objects(objects)) => (kind.parse)(objects),
        (Fact::Whole { kind, .. }, Answer::Objects(objects)) if objects.iter().all(Value::is_object) => {
            objects.iter().try_for_each(|object| kinds::check_names(*kind, object))?;
            Ok(Box::new(objects))
        }
        // Mostly a program says nothing of files.
        (Fact::FileErrors { .. }, Answer::Text(text)) if text.trim_ascii().is_empty() => Ok(Box::new(Log::default())),
        (Fact::Log { .. } | Fact::FileErrors { .. }, Answer::Text(text)) => Ok(Box::new(Log::parse(&text)?)),
        (Fact::SecretNames { .. }, Answer::Text(text)) => view::<Vec<SecretName>>(value(&text)?),
        (Fact::OkToStop { .. }, Answer::Text(text)) => view::<ceph::OkToStop>(value(&text)?),
        (Fact::Ceph { command, .. }, Answer::Text(text)) => command.parse(&text),
        (Fact::Socket { command: "ops", .. }, Answer::Text(text)) => view::<ceph::MonOps>(value(&text)?),
        (Fact::Socket { command, .. }, Answer::Text(text)) => queries::parse(command, &text),
        (Fact::Inspect { inspection: Inspection::Network { .. }, .. }, Answer::Text(text)) => {
            Ok(Box::new(Seen::parse(&text).map_err(|why| why.to_string())?))
        }
        (Fact::Inspect { .. }, Answer::Text(text)) => Ok(Box::new(NodeOutput::parse(&text)?)),
        (_, answer) => Err(format!("the source answered with {answer:.40?}")),
    }
}

fn rows(kind: Kind, ns: &str, table: &super::Table) -> Result<Parsed, String> {
    fn read<T: FromRow>(table: &super::Table) -> Result<Parsed, String> {
        Ok(Box::new(tables::rows::<T>(table)?))
    }
    match kind.plural {
        "pods" => {
            let mut rows: Vec<tables::PodRow> = tables::rows(table)?;
            rows.iter_mut().for_each(|row| row.ns = ns.to_owned());
            rows.sort_by(|one, other| one.name.cmp(&other.name));
            Ok(Box::new(rows))
        }
        "nodes" => read::<tables::NodeRow>(table),
        "deployments" => read::<tables::DeploymentRow>(table),
        "jobs" => read::<tables::JobRow>(table),
        "persistentvolumeclaims" => read::<tables::ClaimRow>(table),
        "persistentvolumes" => read::<tables::VolumeRow>(table),
        "volumeattachments" => read::<tables::AttachmentRow>(table),
        other => Err(format!("no row is defined for {other}")),
    }
}

/// A monitor's pod, for its admin socket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MonPod<'r> {
    pub id: &'r str,
    pub pod: &'r str,
}

impl<'s> Facts<'s> {
    /// Whether the API server serves the kind.
    pub fn installed(&self, kind: Kind) -> Result<bool, Gap> {
        self.touch(Row::Discovery);
        let kinds: &BTreeSet<String> = self.get(Fact::Discovery)?;
        Ok(kinds.contains(&kind.served_name()))
    }

    fn require(&self, kind: Kind) -> Result<(), Gap> {
        if !kind.is_custom() || self.installed(kind)? { Ok(()) } else { Err(Gap::NotInstalled(kind)) }
    }

    /// Rows from the table of reads, or from a table queried on suspicion.
    pub(super) fn rows_of<T: FromRow>(&self, fact: Fact) -> Result<&'s [T], Gap> {
        self.get::<Vec<T>>(fact).map(Vec::as_slice)
    }

    pub(super) fn list_of<T: View>(&self, fact: Fact) -> Result<&'s [T], Gap> {
        self.require(T::KIND)?;
        self.get::<Vec<T>>(fact).map(Vec::as_slice)
    }

    pub(super) fn ceph<T: 'static>(&self, command: CephCommand) -> Result<&'s T, Gap> {
        self.get(Fact::Ceph { ns: self.cluster()?.ns.clone(), command })
    }

    /// Pods as rows, chosen by the server: `facts.pods_where("kube-system", "app=kube-ovn-cni")`.
    pub fn pods_where(&self, ns: &str, label: &str) -> Result<PodRowTable<'s>, Gap> {
        self.touch(Row::PodTables);
        self.rows_of(Fact::Rows { kind: kinds::POD, ns: ns.to_owned(), label: label.to_owned() })
    }

    /// Deployments of the CephCluster's namespace as rows, chosen by the server.
    pub fn deployments_where(&self, label: &str) -> Result<&'s [tables::DeploymentRow], Gap> {
        self.touch(Row::DeploymentTables);
        let ns = self.cluster()?.ns.clone();
        self.rows_of(Fact::Rows { kind: kinds::DEPLOYMENT, ns, label: label.to_owned() })
    }

    /// Every Deployment of a namespace as a row.
    pub fn deployments_of(&self, ns: &str) -> Result<&'s [tables::DeploymentRow], Gap> {
        self.touch(Row::DeploymentTables);
        self.rows_of(Fact::Rows { kind: kinds::DEPLOYMENT, ns: ns.to_owned(), label: String::new() })
    }

    /// Whole objects of one namespace (or all), chosen by the server. For what looks guilty.
    pub fn list<T: View>(&self, ns: Option<&str>, select: Select) -> Result<&'s [T], Gap> {
        self.touch(Row::Objects);
        self.list_of(Fact::List { kind: T::KIND, ns: ns.map(str::to_owned), select })
    }

    /// One object by name; `None` if it is known not to exist. An empty namespace for cluster-scoped kinds.
    pub fn object<T: View>(&self, ns: &str, name: &str) -> Result<Option<&'s T>, Gap> {
        self.touch(Row::Objects);
        let fact = Fact::Object { kind: T::KIND, ns: ns.to_owned(), name: name.to_owned() };
        Ok(self.list_of::<T>(fact)?.first())
    }

    /// One object with every field, as a fix needs it; `None` if it is known not to exist.
    pub fn whole(&self, kind: Kind, ns: &str, name: &str) -> Result<Option<&'s Value>, Gap> {
        self.touch(Row::Objects);
        self.require(kind)?;
        let fact = Fact::Whole { kind, ns: ns.to_owned(), name: name.to_owned() };
        Ok(self.get::<Vec<Value>>(fact)?.first())
    }

    /// Whether these OSDs may stop together without making PGs inactive.
    pub fn ok_to_stop(&self, osds: &[i64]) -> Result<&'s ceph::OkToStop, Gap> {
        self.get(Fact::OkToStop { ns: self.cluster()?.ns.clone(), osds: osds.to_vec() })
    }

    /// Ceph's crash reports, including archived ones. Only a fix queries them.
    pub fn crashes(&self) -> Result<&'s Vec<ceph::Crash>, Gap> {
        self.ceph(CephCommand::CrashLs)
    }

    /// The settings that Ceph keeps: the values of each name.
    pub fn ceph_settings(&self) -> Result<&'s Value, Gap> {
        self.config_dump().map(|settings| &settings.by_name)
    }

    /// The settings that Ceph keeps, each with the daemons that it is for.
    pub fn ceph_options(&self) -> Result<&'s [ceph::Setting], Gap> {
        self.config_dump().map(|settings| settings.all.as_slice())
    }

    fn config_dump(&self) -> Result<&'s ceph::Settings, Gap> {
        self.ceph(CephCommand::ConfigDump)
    }

    /// Every placement group with its state and OSDs. A diagnosis queries them only if some are not clean.
    pub fn placement_groups(&self) -> Result<&'s [ceph::Pg], Gap> {
        self.ceph::<ceph::PgDump>(CephCommand::PgDumpBrief).map(|dump| dump.pg_stats.as_slice())
    }

    /// A pod in full. One that went away between the two reads is unknown, not healthy.
    pub fn pod(&self, ns: &str, name: &str) -> Result<&'s Pod, Gap> {
        let fact = Fact::Object { kind: kinds::POD, ns: ns.to_owned(), name: name.to_owned() };
        let gone = || Gap::Unknown(super::Unknown { fact, why: super::Why::pod_is_gone() });
        self.object::<Pod>(ns, name)?.ok_or_else(gone)
    }

    /// Reads so that what was not recorded of other objects takes nothing from the answer; damage does.
    pub fn as_recorded<T>(&self, read: impl FnOnce(&Self) -> Result<T, Gap>) -> Result<T, Gap> {
        let alone = self.fresh();
        let answer = read(&alone);
        alone.touched().into_iter().for_each(|row| self.touch(row));
        if alone.flaws().iter().any(|flaw| !matches!(flaw.why, super::Why::NotCaptured | super::Why::Part)) {
            self.read.borrow_mut().extend(alone.read.take());
        }
        answer
    }

    /// The CephCluster under diagnosis.
    pub fn ceph_cluster(&self) -> Result<&'s CephCluster, Gap> {
        let cluster = self.cluster().ok().filter(|it| !it.without_rook).ok_or_else(super::no_cluster)?;
        let is_it =
            |object: &&CephCluster| object.metadata.namespace == cluster.ns && object.metadata.name == cluster.name;
        let all = self.as_recorded(Self::ceph_clusters)?;
        all.iter().find(is_it).ok_or_else(|| Gap::NotOffered("the CephCluster no longer exists".into()))
    }

    /// The tail of a container's log.
    pub fn log(&self, ns: &str, pod: &str, container: &str) -> Result<&'s Log, Gap> {
        self.touch(Row::Logs);
        self.get(log_fact(ns, pod, container, false))
    }

    /// The tail of the log of the container that ran before this one.
    pub fn previous_log(&self, ns: &str, pod: &str, container: &str) -> Result<&'s Log, Gap> {
        self.touch(Row::Logs);
        self.get(log_fact(ns, pod, container, true))
    }

    /// An application's log lines about files it cannot use.
    pub fn file_errors(&self, ns: &str, pod: &str, container: &str, previous: bool) -> Result<&'s Log, Gap> {
        self.touch(Row::Logs);
        let (ns, pod, container) = (ns.to_owned(), pod.to_owned(), container.to_owned());
        self.get(Fact::FileErrors { ns, pod, container, previous })
    }

    /// Inspects the node of a pod, from one of its containers.
    pub fn inspect(&self, pod: &Pod, container: &str, inspection: Inspection) -> Result<&'s NodeOutput, Gap> {
        self.inspected(pod, container, inspection)
    }

    /// Tests the network from a container.
    pub fn probe(
        &self,
        pod: &Pod,
        container: &str,
        connect: Vec<String>,
        measure: Vec<String>,
    ) -> Result<&'s Seen, Gap> {
        self.inspected(pod, container, Inspection::Network { connect, measure })
    }

    fn inspected<T: 'static>(&self, pod: &Pod, container: &str, inspection: Inspection) -> Result<&'s T, Gap> {
        self.touch(Row::Inspections);
        let (ns, pod) = (pod.metadata.namespace.clone(), pod.metadata.name.clone());
        self.get(Fact::Inspect { ns, pod, container: container.to_owned(), inspection })
    }

    /// `mon_status` from a monitor's admin socket.
    pub fn mon_socket(&self, mon: &MonPod<'_>) -> Result<&'s ceph::MonStatus, Gap> {
        self.of_mon_socket(mon, "mon_status")
    }

    /// The requests that a monitor is working on, from its admin socket.
    pub fn mon_ops(&self, mon: &MonPod<'_>) -> Result<&'s ceph::MonOps, Gap> {
        self.of_mon_socket(mon, "ops")
    }

    fn of_mon_socket<T: 'static>(&self, mon: &MonPod<'_>, command: &'static str) -> Result<&'s T, Gap> {
        self.touch(Row::MonSockets);
        self.get(Fact::Socket {
            ns: self.cluster()?.ns.clone(),
            pod: mon.pod.to_owned(),
            container: "mon".to_owned(),
            daemon: format!("mon.{}", mon.id),
            command,
        })
    }
}

fn log_fact(ns: &str, pod: &str, container: &str, previous: bool) -> Fact {
    Fact::Log { ns: ns.to_owned(), pod: pod.to_owned(), container: container.to_owned(), previous }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_line_loses_its_stamp_and_its_escapes() {
        let log = Log::parse(b"2025-03-04T14:02:58.123Z \x1b[31mmons running: [a]\n\nplain\r\n").unwrap();
        assert_eq!(log.lines.len(), 2);
        assert_eq!(log.lines[0].text, "mons running: [a]");
        assert!(log.lines[0].at.is_some() && log.lines[1].at.is_none());
        assert_eq!(log.last("mons running").map(|line| line.at), Some(log.lines[0].at));
    }

    #[test]
    fn rooks_own_time_counts_where_there_is_no_other() {
        let log =
            Log::parse(b"2024-07-09 07:50:30.120913 I | op-osd: x\n2024-07-09 07:50:30.120913 is no log\n").unwrap();
        assert_eq!(log.lines[0].at, Some("2024-07-09T07:50:30.120913Z".parse().unwrap()));
        assert_eq!(log.lines[1].at, None);
    }

    #[test]
    fn only_the_last_run_in_the_log_file_of_ceph_volume_counts() {
        let run = |at: &str| {
            format!("[2027-01-02 {at},296][ceph_volume.main][INFO  ] Running command: ceph-volume raw prepare")
        };
        let (before, after) =
            ("2027-01-02 23:22:27.401792 I | cephosd: before", "2027-01-02 23:22:29.247970 C | rookcmd: after");
        let first = format!("2027-01-02 23:22:29.167299 E | cephosd: {}", run("21:58:52"));
        let text = [before, &first, "RuntimeError: old", &run("23:22:27"), "RuntimeError: new", after].join("\n");
        let lines = Vec::from_iter(Log::parse(text.as_bytes()).unwrap().lines.into_iter().map(|it| it.text));
        assert_eq!(lines, [before, &run("23:22:27"), "RuntimeError: new", after]);
    }

    #[test]
    fn what_is_no_log_is_not_read_as_one() {
        let gone = "unable to retrieve container logs for containerd://8cdf";
        for text in [
            "",
            "\n",
            "<html>\n<h1>502 Bad Gateway</h1>\n",
            gone,
            "2025-03-04T14:02:58Z failed to open log file \"/var/log/pods/a/0.log\": gone\n",
        ] {
            assert!(Log::parse(text.as_bytes()).is_err(), "{text}");
        }
        // A program may say so itself, among other things.
        assert!(Log::parse(format!("start\n{gone}\n").as_bytes()).is_ok());
    }

    #[test]
    fn an_answer_without_what_all_have_is_none() {
        for command in CephCommand::ALL.iter().filter(|command| !command.always().is_empty()) {
            for answer in ["{}", "[]", r#"{"error": "ETIMEDOUT"}"#] {
                assert!(command.parse(answer.as_bytes()).is_err(), "{command}: {answer}");
            }
        }
        assert!(CephCommand::HealthDetail.parse(br#"{"status": "HEALTH_OK", "checks": {}, "mutes": []}"#).is_ok());
    }
}
