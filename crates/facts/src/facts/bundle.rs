//! A bundle as a source of facts: the layout that `oc adm inspect` and must-gather write, and what
//! `capture` adds below `rookdoctor/`.
//!
//! A file that is absent is unknown, unless the manifest says that its kind was read: then there was nothing. Where
//! it says so of some namespaces only, the kind is unknown in all others, whatever was read of it there: a list over
//! all namespaces has that flaw. What it says failed did fail, even where single objects lie in the bundle. What other
//! tools wrote comes in this layout too, with notes in place of a manifest (see [`super::layout`]).
//! A broken file is skipped; every answer that it belongs to says so. Of a bundle that was cut off, what is there
//! counts: only what may be in the lost part is unknown.

mod objects;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};

use futures::future::BoxFuture;
use jiff::Timestamp;

use super::archive::BundleError;
use super::items::{Entry, Reader};
use super::kept::{Kept, placed};
use super::manifest::{EACCES, MANIFEST, Manifest, SCHEMA, entry};
use super::newest::newest;
use super::notes::{Format, PARTIAL};
use super::pieces::{self, Chosen};
use super::tree::{File, Tree};
use super::{Answer, Cluster, Cost, Fact, Kind, Reading, Select, Source, Table, Why};
use super::{file_errors, kinds, printed, redact};

pub use super::places::LOG_LINES;
pub use super::places::{end_of_log, file_name, log_path, socket_path};
use objects::{Objects, stem};

const CRDS: &str = "cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions";
const CRD: &str = "customresourcedefinitions.apiextensions.k8s.io";

/// A bundle.
pub struct Bundle {
    tree: Tree,
    manifest: Manifest,
    /// Problems with the bundle as a whole; included in every answer.
    flaws: Vec<Why>,
    namespaces: BTreeSet<String>,
    now: Timestamp,
    requests: AtomicU64,
    /// Files that were read, by size, so that each counts once.
    read: Mutex<BTreeMap<String, u64>>,
}

impl Bundle {
    /// A bundle of files that are already open, such as a base with a scenario laid over it.
    pub fn from_tree(tree: Tree) -> Result<Self, BundleError> {
        let mut flaws: Vec<Why> = tree.damage().iter().cloned().map(Why::Malformed).collect();
        let manifest = match tree.file(MANIFEST).map(Manifest::read) {
            None => tree.notes().map(Manifest::of).unwrap_or_default(),
            Some(Ok(manifest)) => manifest,
            Some(Err(why)) => {
                flaws.push(Why::Malformed(format!("{MANIFEST}: {why}")));
                Manifest::default()
            }
        };
        if manifest.schema_version > SCHEMA {
            return Err(BundleError::Newer { found: manifest.schema_version });
        }
        let names = tree.below("namespaces/").filter_map(|(path, _)| path.split('/').nth(1));
        let namespaces = names.map(str::to_owned).collect();
        let now = manifest.capture_time.unwrap_or_else(|| newest(&tree));
        Ok(Self { tree, manifest, flaws, namespaces, now, requests: AtomicU64::default(), read: Mutex::default() })
    }

    /// Its producer, if not `kubectl rookdoctor capture`.
    pub fn format(&self) -> Option<Format> {
        self.tree.notes().map(|notes| notes.format)
    }

    /// The files that it reads.
    /// What was pasted, if this is only a fragment of a cluster: a paste, a sosreport or an Insights archive.
    pub fn fragment(&self) -> Option<&super::notes::Pieces> {
        let notes = self.tree.notes()?;
        matches!(notes.format, Format::Pieces | Format::Sos | Format::Insights).then_some(&notes.pieces)
    }

    /// Whether its names and addresses are pseudonyms. Only such a capture lacks the name of its cluster.
    pub fn is_anonymized(&self) -> bool {
        self.manifest.tool_version.is_some() && self.manifest.cluster_name.is_none()
    }

    pub fn tree(&self) -> &Tree {
        &self.tree
    }

    pub(super) fn answer(&self, fact: &Fact) -> Result<Reading, Why> {
        self.requests.fetch_add(1, Ordering::Relaxed);
        match fact {
            Fact::Discovery => self.discovery(),
            Fact::Rows { kind, ns, label } => self.rows(*kind, ns, label),
            Fact::List { kind, ns, select } => self.list(*kind, ns.as_deref(), select),
            Fact::Object { kind, ns, name } | Fact::Whole { kind, ns, name } => self.object(*kind, ns, name),
            Fact::SecretNames { ns, select } => {
                let names = self.text(&super::secret_names::path(ns, select))?.ok_or_else(|| self.unseen(fact))?;
                Ok(self.reading(Answer::Text(names), Vec::new()))
            }
            // Nobody records an answer that is true for a moment only.
            Fact::OkToStop { .. } => Err(Why::NotCaptured),
            Fact::Log { ns, pod, container, previous } => self.log(fact, &log_path(ns, pod, container), *previous),
            Fact::FileErrors { ns, pod, container, previous } => {
                self.file_errors(fact, &log_path(ns, pod, container), *previous)
            }
            Fact::Ceph { ns, command } => self.ceph(fact, ns, &command.to_string(), command.within()),
            Fact::Socket { ns, command, .. } if super::query::is_ceph_command(command) => {
                self.ceph(fact, ns, command, None)
            }
            Fact::Socket { ns, pod, container, daemon, command } => {
                self.exec(fact, &socket_path(ns, pod, container, daemon, command))
            }
            Fact::Inspect { ns, pod, container, inspection } => {
                self.exec(fact, &super::inspect::path(ns, pod, container, inspection.name()))
            }
        }
    }

    /// An answer, with the flaws of the bundle as a whole.
    fn reading(&self, answer: Answer, flaws: Vec<Why>) -> Reading {
        Reading { answer, flaws: [flaws, self.flaws.clone()].concat() }
    }

    fn discovery(&self) -> Result<Reading, Why> {
        if let Some(Err(why)) = self.manifest.said(&entry(&Fact::Discovery)) {
            return Err(why);
        }
        let (mut served, flaws) = self.crds();
        // Where the CRDs are not all there, a kind without one may be installed: its lists then say that it is
        // unknown. The same where the bundle was cut off.
        let is_own = self.tree.file(MANIFEST).is_some() && !served.is_empty();
        let is_whole = self.coverage(CRD).map_or(is_own, |coverage| coverage == "ok");
        let is_cut = self.tree.cut().is_some();
        for kind in kinds::ALL {
            let name = kind.served_name();
            let coverage = self.coverage(&kind.resource());
            if !kind.is_custom() || is_cut || (!is_whole && coverage != Some("not-found")) {
                served.insert(name);
            } else if coverage == Some("not-found") {
                served.remove(&name);
            }
        }
        Ok(self.reading(Answer::Kinds(served), flaws))
    }

    /// The kinds of the CRD directory. A CRD is named `<plural>.<group>`.
    fn crds(&self) -> (BTreeSet<String>, Vec<Why>) {
        let (mut served, mut flaws) = (BTreeSet::new(), Vec::new());
        let directory = format!("{CRDS}/");
        for (path, _) in self.tree.below(&directory) {
            served.extend(stem(&path[directory.len()..]).and_then(served_name));
        }
        for (path, file) in self.spelled(CRDS) {
            match self.entries_of(path, file) {
                Ok(crds) => served.extend(crds.iter().filter_map(|crd| served_name(&crd.name))),
                Err(why) => flaws.push(why),
            }
        }
        (served, flaws)
    }

    fn rows(&self, kind: Kind, ns: &str, label: &str) -> Result<Reading, Why> {
        let objects = self.objects(kind, Some(ns).filter(|ns| !ns.is_empty()), None);
        let is_known = |ns: &str, name: &str| objects.iter().any(|objects| objects.found.contains_key(&(ns, name)));
        let pasted = pieces::chosen(&self.tree, kind, ns, label, is_known);
        let (mut objects, pasted) = match (objects, pasted) {
            // Complete data needs no other source.
            (Ok(objects), Some(pasted)) if !objects.flaws.is_empty() => (Objects { flaws: vec![], ..objects }, pasted),
            (Err(_), Some(pasted)) => (Objects::default(), pasted),
            (objects, _) => (objects?, Chosen::default()),
        };
        let (columns, print) = printed::printer(kind).map_err(Why::Malformed)?;
        let select = Select::label(label);
        let select = select.parts();
        objects.found.retain(|_, found| found.entry.may_match(&select));
        let mut cells = objects.read(Reader::row, |_, object| Some(print(&object, self.now)));
        cells.extend(pasted.cells);
        objects.flaws.extend(pasted.flaws);
        Ok(self.reading(Answer::Rows(Table { columns, cells }), objects.flaws))
    }

    fn list(&self, kind: Kind, ns: Option<&str>, select: &Select) -> Result<Reading, Why> {
        let fact = Fact::List { kind, ns: None, select: select.clone() };
        let mut objects = match self.manifest.said(&entry(&fact)).filter(|_| ns.is_none() && *select != Select::all()) {
            // Each namespace that had a match was captured.
            Some(said) => {
                let (mut objects, _) = said.and_then(|()| self.found(kind, None, None))?;
                objects.flaws.extend(self.manifest.failed_within(&kind.resource()));
                objects
            }
            None => self.objects(kind, ns, None)?,
        };
        let select = select.parts();
        objects.found.retain(|_, found| found.entry.may_match(&select));
        let chosen = objects.read(Reader::read, |ns, object| {
            select.matches(&object).then(|| placed(object, Some(kind), kind.namespaced.then_some(ns)))
        });
        Ok(self.reading(Answer::Objects(chosen), objects.flaws))
    }

    /// Every object of a kind, found and not parsed, by namespace and name; and what had to be skipped.
    pub fn kept(&self, kind: Kind) -> Result<(Vec<Kept>, Vec<Why>), Why> {
        let objects = self.objects(kind, None, None)?;
        let kept = objects.in_order().into_iter().filter_map(|(ns, found)| {
            let file = self.tree.shared(found.path)?;
            Some(Kept::new(file, found.at, if kind.namespaced { ns } else { "" }, Some(kind)))
        });
        Ok((kept.collect(), [objects.flaws, self.flaws.clone()].concat()))
    }

    /// One object. Not finding it where something was skipped is not to know.
    fn object(&self, kind: Kind, ns: &str, name: &str) -> Result<Reading, Why> {
        let alone = self.manifest.said(&entry(&Fact::Object { kind, ns: ns.to_owned(), name: name.to_owned() }));
        let mut objects = match alone {
            Some(said) => said.and_then(|()| self.found(kind, Some(ns), Some(name)).map(|(objects, _)| objects))?,
            None => self.objects(kind, Some(ns), Some(name))?,
        };
        objects.found.retain(|key, _| *key == (ns, name));
        let found =
            objects.read(Reader::read, |_, object| Some(placed(object, Some(kind), kind.namespaced.then_some(ns))));
        match objects.flaws.first() {
            Some(why) if found.is_empty() => Err(why.clone()),
            _ => Ok(self.reading(Answer::Objects(found), objects.flaws)),
        }
    }

    fn entries_of<'b>(&self, path: &str, file: &'b File) -> Result<&'b [Entry], Why> {
        self.count(path, file);
        match file.items() {
            Ok(items) => Ok(&items.entries),
            Err(why) => Err(Why::Malformed(format!("{path}: {why}"))),
        }
    }

    fn count(&self, path: &str, file: &File) {
        let mut read = self.read.lock().unwrap_or_else(PoisonError::into_inner);
        read.insert(path.to_owned(), file.size());
    }

    fn coverage(&self, what: &str) -> Option<&str> {
        self.manifest.coverage.get(what).map(String::as_str)
    }

    /// Interprets an absence: nothing was there (`Ok`), or why it is unknown.
    pub fn absent(&self, what: &str) -> Result<(), Why> {
        if self.tree.cut().is_some() {
            return Err(Why::NotCaptured);
        }
        self.manifest.said(what).unwrap_or(Err(Why::NotCaptured))
    }

    fn log(&self, fact: &Fact, directory: &str, previous: bool) -> Result<Reading, Why> {
        let names: &[&str] = if previous { &["previous.log", "previous.insecure.log"] } else { &["current.log"] };
        let mut log = None;
        for name in names {
            log = self.text(&format!("{directory}/{name}"))?.or(log);
            if log.as_ref().is_some_and(|text| !text.is_empty()) {
                break;
            }
        }
        let log = log.ok_or_else(|| self.unseen(fact))?;
        Ok(self.reading(Answer::Text(end_of_log(&log).to_vec()), Vec::new()))
    }

    /// From those that a capture has kept, in older ones as whole lines, or from a log that someone recorded whole.
    fn file_errors(&self, fact: &Fact, directory: &str, previous: bool) -> Result<Reading, Why> {
        match self.text(&format!("{directory}/{}", file_errors::name(previous)))? {
            Some(lines) => Ok(self.reading(Answer::Text(file_errors::of(&lines)), Vec::new())),
            None => self.log(fact, directory, previous).map(|reading| match reading.answer {
                Answer::Text(log) => Reading { answer: Answer::Text(file_errors::of(&log)), flaws: reading.flaws },
                answer => Reading { answer, flaws: reading.flaws },
            }),
        }
    }

    fn ceph(&self, fact: &Fact, ns: &str, command: &str, within: Option<&str>) -> Result<Reading, Why> {
        let line = format!("ceph {command}");
        let forms = ["_--format_json-pretty", "_--format_json"];
        let names = forms.map(|format| file_name(&line) + format);
        let whole = within.map(|whole| forms.map(|format| file_name(&format!("ceph {whole}")) + format));
        for name in names.iter().chain(whole.iter().flatten()) {
            let path = format!("ceph/namespaces/{ns}/must_gather_commands_json_output/{name}");
            if let Some(answer) = self.text(&path)?.filter(|answer| !is_blank(answer) && !breaks_off(answer)) {
                // An answer for people has fewer fields than one for programs.
                let is_part = self.coverage(&entry(fact)) == Some(PARTIAL);
                return Ok(self.reading(Answer::Text(answer), Vec::from_iter(is_part.then_some(Why::Part))));
            }
        }
        for name in &names {
            if let Some(why) = self.failure(&format!("rookdoctor/ceph/{ns}/{name}"))? {
                return Err(why);
            }
        }
        if let Some(Err(why)) = self.manifest.said(&entry(fact)) {
            return Err(why);
        }
        // Read but absent means lost, never healthy.
        Err(match self.absent(&line) {
            Ok(()) | Err(Why::NotOffered(_)) => Why::NotCaptured,
            Err(why) => why,
        })
    }

    /// The stdout of a command that ran in a container.
    fn exec(&self, fact: &Fact, base: &str) -> Result<Reading, Why> {
        if let Some(why) = self.failure(base)? {
            return Err(why);
        }
        let answer = self.text(&format!("{base}.stdout"))?.filter(|answer| !is_blank(answer));
        Ok(self.reading(Answer::Text(answer.ok_or_else(|| self.unseen(fact))?), Vec::new()))
    }

    /// Why a command failed, if it is recorded to have failed.
    fn failure(&self, base: &str) -> Result<Option<Why>, Why> {
        let read =
            |path: String| Ok::<_, Why>(self.text(&path)?.map(|text| String::from_utf8_lossy(&text).trim().to_owned()));
        let stderr: String = read(format!("{base}.stderr"))?.unwrap_or_default();
        let rc = match read(format!("{base}.rc"))? {
            Some(rc) => rc,
            None if stderr.is_empty() => return Ok(None),
            None => "1".to_owned(),
        };
        Ok(match rc.parse() {
            Ok(0) => None,
            _ if rc == "timeout" || stderr.contains("timed out") => Some(Why::Timeout),
            Ok(rc) => {
                let rc = if stderr.contains("EACCES") { EACCES } else { rc };
                Some(Why::Failed { rc, stderr: redact::keys(&stderr) })
            }
            Err(_) => Some(Why::Malformed(format!("{base}.rc: neither an exit status nor `timeout`"))),
        })
    }

    fn text(&self, path: &str) -> Result<Option<Vec<u8>>, Why> {
        let Some(file) = self.tree.file(path) else { return Ok(None) };
        self.count(path, file);
        let bytes = file.bytes().map_err(|why| Why::Malformed(format!("{path}: {why}")))?;
        Ok(Some(bytes.into_owned()))
    }

    /// The reason a log or command file is absent. Read but absent means lost.
    fn unseen(&self, fact: &Fact) -> Why {
        self.absent(&entry(fact)).err().unwrap_or(Why::NotCaptured)
    }
}

impl Source for Bundle {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        Box::pin(async move { self.answer(fact) })
    }

    fn now(&self) -> Timestamp {
        self.now
    }

    fn cost(&self) -> Cost {
        let read = self.read.lock().unwrap_or_else(PoisonError::into_inner);
        let requests = self.requests.load(Ordering::Relaxed);
        Cost { requests, bytes: read.values().sum(), ..Cost::default() }
    }

    fn server_version(&self) -> Option<String> {
        self.manifest.server_version.clone()
    }

    fn implied(&self) -> Option<&Cluster> {
        self.tree.notes().and_then(|notes| notes.cluster.as_ref())
    }

    fn recorded(&self) -> Option<&Bundle> {
        Some(self)
    }
}

/// `group/plural` of the CRD `plural.group`.
fn served_name(crd: &str) -> Option<String> {
    crd.split_once('.').map(|(plural, group)| format!("{group}/{plural}"))
}

/// Half an answer is a file that lost its end, and no fault of who answered.
fn breaks_off(answer: &[u8]) -> bool {
    serde_json::from_slice::<serde::de::IgnoredAny>(answer).is_err_and(|error| error.is_eof())
}

fn is_blank(text: &[u8]) -> bool {
    text.iter().all(u8::is_ascii_whitespace)
}

#[cfg(test)]
mod tests;
