//! Puts pieces together as one bundle in our own layout.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde_json::{Value, json};

use super::ceph::Answer;
use super::command::{Command, PastedCommand};
use super::cut::{Piece, Recognized};
use super::events::EventLine;
use super::objects::Object;
use super::printed_rows::{self, Rows};
use super::table::Table;
use super::{NotReady, Pieces, Said, has_error_word, health, logs, loose, names, said};
use crate::facts::body::Packer;
use crate::facts::layout::{directory_of, list_of};
use crate::facts::newest::newest;
use crate::facts::notes::{Format, Notes, PART, PARTIAL, WHOLE};
use crate::facts::tree::Tree;
use crate::facts::{CephCommand, Cluster, Kind, hosts, kinds, places, printed};

/// Rook's own examples put both the operator and the CephCluster here.
const HOME: &str = "rook-ceph";

/// Data from the pieces, not yet in the tree.
#[derive(Default)]
struct Gathered {
    objects: BTreeMap<(Kind, String), Vec<Object>>,
    /// Of the pods among them: namespace, name and row.
    pod_objects: Vec<(String, String, Vec<Value>)>,
    /// What their containers have left.
    said_by_pods: Vec<Said>,
    rows: BTreeMap<Kind, Rows>,
    events: Vec<EventLine>,
    answers: BTreeMap<CephCommand, Answer>,
    mon_map: Option<Value>,
    /// Messages that no object or pod holds.
    said: Vec<Said>,
    not_ready: Vec<NotReady>,
    failures: BTreeMap<CephCommand, String>,
    /// Coverage of each kind, as in a manifest.
    coverage: BTreeMap<String, String>,
    /// The namespace of the CephCluster, if none is named.
    home: String,
}

/// A log and everything that identifies it.
struct Log<'p> {
    text: &'p str,
    command: Option<&'p Command>,
    file: &'p str,
}

/// The tree and its notes. `ends` has the last time in each file. `drivers` is the cluster, if that is ceph-csi without Rook.
pub(super) fn gather(
    pieces: &[(String, Piece)],
    ends: &BTreeMap<&str, Timestamp>,
    is_without_kubernetes: bool,
    drivers: Option<Cluster>,
) -> (Tree, Notes) {
    let (home, name, operator) = match &drivers {
        Some(it) => (it.ns.clone(), it.name.clone(), it.operator_ns.clone()),
        None if is_without_kubernetes => [hosts::CLUSTER; 3].map(str::to_owned).into(),
        None => cluster(pieces),
    };
    let mut all = Gathered { home: home.clone(), ..Gathered::default() };
    let (mut logs, mut now, mut old) = (Vec::new(), None, BTreeSet::new());
    for (file, piece) in pieces {
        let command = piece.command.as_ref();
        match &piece.found {
            Recognized::Objects(objects) => all.take_objects(objects, command),
            Recognized::Table(table) => all.take_table(table, command),
            Recognized::Nothing(ns) => all.take_nothing(ns.as_deref(), command),
            Recognized::Answer(answer) => all.take_answer(answer),
            Recognized::Report(report) => {
                report.answers.iter().for_each(|answer| all.take_answer(answer));
                now = now.max(report.at);
            }
            Recognized::MonMap(map) => all.mon_map = Some(map.clone()),
            Recognized::Failure(why) => {
                let asked = command.and_then(|command| ceph_command(&command.asked));
                match asked {
                    Some(command) => drop(all.failures.insert(command, why.clone())),
                    None => all.said.extend(why.lines().map(|line| pasted("text", line))),
                }
            }
            Recognized::Described(described) => {
                if let Some(pod) = &described.pod {
                    all.take_objects(Object::of(pod).as_slice(), None);
                }
                all.take_events(described.events.clone(), None, false);
            }
            Recognized::Events(events) => {
                all.said.extend(said::current(events.clone()).iter().filter_map(said::by_event))
            }
            Recognized::MonStatus(_) => {}
            Recognized::Log(text) => logs.push(Log { text, command, file }),
            Recognized::Messages(lines) => {
                old.extend(lines.iter().filter(|it| said::is_old(it, ends.get(&**file).copied())).cloned());
                all.said.extend(lines.iter().map(|line| pasted("text", line)));
            }
        }
    }
    let mut tree = Tree::default();
    let mut said = std::mem::take(&mut all.said);

    for log in &logs {
        now = log.text.lines().rev().take(100).filter_map(logs::stamp).max().max(now);
        health::of_log(log.text).iter().for_each(|answer| all.take_answer(answer));
        match all.owner(log, &operator) {
            Some((ns, pod, container)) => {
                let previous =
                    matches!(log.command, Some(Command { asked: PastedCommand::Logs { previous: true, .. }, .. }));
                let name = if previous { "previous.log" } else { "current.log" };
                let path = format!("{}/{name}", places::log_path(&ns, &pod, &container));
                said.extend(said::by_log(&format!("log of {ns}/{pod}/{container}"), log.text));
                tree.write_packed(&path, packed([log.text]));
                if pod.starts_with(names::OPERATOR) && !previous {
                    all.runs(&ns, &pod);
                }
            }
            None => {
                let (lines, end) =
                    (said::by_log(&log.origin(), log.text), log.text.lines().rev().find_map(logs::stamp));
                // Ceph and Rook log a standing fault only once.
                let is_of_host = logs::program(log.text).is_none();
                old.extend(lines.iter().map(|it| &it.words).filter(|it| is_of_host && said::is_old(it, end)).cloned());
                said.extend(lines);
            }
        }
    }
    all.write(&mut tree, now);
    said.extend(all.events.iter().filter_map(said::by_event));
    said.append(&mut all.said_by_pods);
    let mut not_ready = said::failing_pods(all.pods());
    let unwell = not_ready.iter().map(|pod| format!("{} {} {}", pod.name, pod.status, pod.detail)).collect();
    not_ready.append(&mut all.not_ready);
    let health = all.answers.get(&CephCommand::HealthDetail).map(|it| it.value["status"] == "HEALTH_OK");
    let osds = all.answers.get(&CephCommand::OsdTree).into_iter().flat_map(|it| printed::list(&it.value, "/nodes"));
    let is_down = osds.into_iter().any(|it| it["status"] == "down")
        || pieces.iter().any(|(_, it)| matches!(it.found, Recognized::MonStatus(_)));
    let is_healthy = !is_down && not_ready.is_empty() && health.unwrap_or(!all.pods().is_empty());
    let passed = said.extract_if(.., |it| is_healthy && old.contains(&it.words)).filter(|it| has_error_word(&it.words));
    let left = Vec::from_iter(passed.collect::<Vec<_>>().first().map(|it| {
        let words: String = it.words.chars().take(200).collect();
        format!("errors that ended a day or more before their log, while all that is shown is healthy: {words}")
    }));
    // Ceph answers, and none of its daemons is among all pods of the namespace: it runs elsewhere.
    let external = is_without_kubernetes || (all.has_no_daemon() && !all.answers.is_empty());
    let is_seen = !all.has_no_daemon() || external;
    let cluster = Cluster { ns: home, name, operator_ns: operator, external, without_rook: false };
    let mut notes = Notes::new(Format::Pieces);
    notes.taken = Some(newest(&tree)).max(now);
    notes.coverage = all.coverage;
    notes.cluster = drivers.or(is_seen.then_some(cluster));
    // Why a daemon has failed, and why systemd does not start it again, are two faults.
    for it in &mut said {
        let mut words =
            it.words.split_once("systemd[1]: ").into_iter().flat_map(|(_, message)| message.split([' ', ':']));
        if let Some(unit) = words.find(|word| word.starts_with("ceph") && word.ends_with(".service")) {
            it.from = format!("pasted log of {unit}");
        }
    }
    notes.pieces = Pieces { unwell, said, not_ready, left, ..Pieces::default() };
    (tree, notes)
}

fn packed<'t>(parts: impl IntoIterator<Item = &'t str>) -> Packer {
    let mut packer = Packer::default();
    parts.into_iter().for_each(|it| packer.add(it.as_bytes()));
    packer
}

/// The drivers of ceph-csi without Rook, in the namespace of their pods if a command names it.
pub(super) fn drivers(pieces: &[(String, Piece)]) -> Cluster {
    const NAME: &str = "ceph-csi";
    let commands = pieces.iter().filter_map(|(_, it)| it.command.as_ref());
    let is_of_driver = |it: &&Command| {
        it.ns.as_ref().is_some_and(|it| it.contains("csi"))
            || matches!(&it.asked, PastedCommand::Logs { of, .. } if of.contains("csi"))
    };
    let ns = commands.filter(is_of_driver).find_map(|it| it.ns.clone()).unwrap_or_else(|| NAME.to_owned());
    Cluster { ns: ns.clone(), name: NAME.to_owned(), operator_ns: ns, external: true, without_rook: true }
}

fn pasted(origin: &str, words: &str) -> Said {
    Said { from: format!("pasted {origin}"), words: words.to_owned() }
}

impl Log<'_> {
    /// Names a log whose container is not known, by the command that printed it or by its content.
    fn origin(&self) -> String {
        let named = self.command.and_then(|command| match &command.asked {
            PastedCommand::Logs { of, .. } => of.rsplit('/').next().filter(|name| !name.is_empty()),
            _ => None,
        });
        match named.or_else(|| logs::program(self.text)) {
            Some(name) => format!("pasted log of {name}"),
            None => "pasted log".to_owned(),
        }
    }
}

/// The CephCluster's namespace and name, and the operator's namespace, if any piece shows them.
fn cluster(pieces: &[(String, Piece)]) -> (String, String, String) {
    let (mut of_cluster, mut of_daemons, mut of_operator, mut asked) = (None, None, None, None);
    for (_, Piece { command, found, .. }) in pieces {
        let typed = command.as_ref().and_then(|command| command.ns.clone());
        let mut see = |kind: Option<Kind>, ns: &str, name: &str| {
            let ns = Some(ns.to_owned()).filter(|ns| !ns.is_empty()).or_else(|| typed.clone());
            match kind {
                Some(kind) if kind == kinds::CEPH_CLUSTER => of_cluster = Some((ns, name.to_owned())),
                Some(kind) if kind != kinds::POD => {}
                Some(_) if name.starts_with(names::OPERATOR) => of_operator = of_operator.take().or(ns),
                Some(_) if names::is_of_rook(name) => of_daemons = of_daemons.take().or(ns),
                _ => {}
            }
        };
        match found {
            Recognized::Table(table) => table.names().for_each(|(ns, name)| see(table.kind(), ns, name)),
            Recognized::Described(it) => see(it.kind, &it.ns, &it.name),
            Recognized::Objects(objects) => {
                for object in objects.iter().map(Object::value) {
                    let text = |path| printed::text(&object, path);
                    see(kind_of(&object), text("/metadata/namespace"), text("/metadata/name"));
                }
            }
            Recognized::Log(text) if logs::is_of_operator(&text.lines().take(200).collect::<Vec<_>>()) => {
                of_operator = of_operator.or(typed);
            }
            Recognized::Report(report) => of_daemons = of_daemons.or(report.namespace.clone()),
            Recognized::Answer(_) | Recognized::Failure(_) => asked = asked.or(typed),
            _ => {}
        }
    }
    let (ns, name) = of_cluster.unwrap_or_default();
    let home = ns.or(of_daemons).or(asked).or_else(|| of_operator.clone()).unwrap_or_else(|| HOME.to_owned());
    // Rook's examples name the CephCluster after its namespace.
    let name = if name.is_empty() { home.clone() } else { name };
    let operator = of_operator.unwrap_or_else(|| home.clone());
    (home, name, operator)
}

fn kind_of(object: &Value) -> Option<Kind> {
    let (word, version) = (printed::text(object, "/kind"), printed::text(object, "/apiVersion"));
    let group = version.rsplit_once('/').map_or("", |(group, _)| group);
    kinds::ALL.iter().find(|kind| kind.kind == word && kind.group == group).copied()
}

fn ceph_command(asked: &PastedCommand) -> Option<CephCommand> {
    let PastedCommand::Ceph(words) = asked else { return None };
    CephCommand::ALL.iter().find(|command| command.words().join(" ") == *words).copied()
}

impl Gathered {
    /// The namespace that is meant where none is written.
    fn ns(&self, written: &str, command: Option<&Command>) -> String {
        let typed = command.and_then(|command| command.ns.clone());
        if written.is_empty() { typed.unwrap_or_else(|| self.home.clone()) } else { written.to_owned() }
    }

    /// Notes that all of a kind is here, or some of it.
    fn cover(&mut self, kind: Kind, command: Option<&Command>, is_uncut: bool) {
        let resource = kind.resource();
        if let Some(whole) = command.filter(|command| command.lists(kind) && is_uncut) {
            let is_all = whole.is_everywhere || !kind.namespaced;
            let what = if is_all { resource.clone() } else { format!("{resource}/{}", self.ns("", command)) };
            self.coverage.insert(what, WHOLE.into());
        }
        self.coverage.entry(resource).or_insert_with(|| PART.to_owned());
    }

    fn take_objects(&mut self, objects: &[Object], command: Option<&Command>) {
        let (mut seen, printer) = (BTreeSet::new(), printed::printer(kinds::POD).ok());
        for kept in objects {
            let object = &kept.value();
            let Some(kind) = kind_of(object) else { continue };
            let written = printed::text(object, "/metadata/namespace");
            let ns = if kind.namespaced { self.ns(written, command) } else { String::new() };
            seen.insert(kind);
            let text = |path| printed::text(object, path);
            let name = (ns.as_str(), printed::name(object));
            self.not_ready.extend(NotReady::of(kind, name, text("/status/phase"), text("/status/message")));
            if let Some(answer) = health::of_cluster(object) {
                self.take_answer(&answer);
            }
            if let Some((_, print)) = printer.as_ref().filter(|_| kind == kinds::POD) {
                self.pod_objects.push((
                    ns.clone(),
                    printed::name(object).to_owned(),
                    print(object, Timestamp::UNIX_EPOCH),
                ));
                self.said_by_pods.extend(said::by_pod(object));
            }
            self.objects.entry((kind, ns)).or_default().push(kept.clone());
        }
        seen.into_iter().for_each(|kind| self.cover(kind, command, true));
    }

    fn take_table(&mut self, table: &Table, command: Option<&Command>) {
        if let Some(kind) = table.kind().or_else(|| command?.kind()) {
            for object in table.not_ready(kind) {
                self.not_ready.push(NotReady { ns: self.ns(&object.ns, command), ..object });
            }
        }
        table.health().filter_map(|status| health::read(&[status])).for_each(|(answer, _)| self.take_answer(&answer));
        let Some(kind) = table.kind() else {
            let is_read = command.and_then(Command::kind).is_some_and(|kind| !table.not_ready(kind).is_empty());
            let faults = table.messages().filter(|it| !is_read && loose::states_fault(it, false));
            return self.said.extend(faults.map(|it| pasted("text", it)));
        };
        if kind == kinds::EVENT {
            return self.take_events(table.events(), command, !table.is_cut);
        }
        let rows = table.rows_of(kind).into_iter().flatten().map(|row| (row.ns, row.name, row.cells));
        let rows: Vec<_> = rows.collect();
        // Without `-n` the list is that of the reporter's current namespace, which may be any.
        let is_placed = command.is_some_and(|it| it.ns.is_some() || it.is_everywhere) || !kind.namespaced;
        let is_of_rook = kind == kinds::CEPH_CLUSTER || rows.iter().any(|(_, name, _)| names::is_of_rook(name));
        if !rows.is_empty() {
            self.take_rows(kind, rows, command, !table.is_cut && (is_placed || is_of_rook));
        }
    }

    fn take_rows(
        &mut self,
        kind: Kind,
        found: Vec<(String, String, Vec<Value>)>,
        command: Option<&Command>,
        is_uncut: bool,
    ) {
        let home = self.ns("", command);
        let rows = self.rows.entry(kind).or_default();
        if let Some(command) = command.filter(|command| command.lists(kind) && is_uncut) {
            let is_all = command.is_everywhere || !kind.namespaced;
            rows.whole.insert(if is_all { String::new() } else { home.clone() });
        }
        let mut places =
            BTreeMap::from_iter(rows.rows.iter().zip(0..).map(|((ns, name, _), at)| ((ns.clone(), name.clone()), at)));
        for (ns, name, cells) in found {
            let ns = if ns.is_empty() && kind.namespaced { home.clone() } else { ns };
            // The same table may be pasted twice; the later one is newer, and the wider one shows more.
            let unseen = |cells: &[Value]| cells.iter().filter(|cell| cell.is_null()).count();
            let at = *places.entry((ns.clone(), name.clone())).or_insert(rows.rows.len());
            match rows.rows.get_mut(at) {
                Some((.., there)) if unseen(there) < unseen(&cells) => {}
                Some((.., there)) => *there = cells,
                None => rows.rows.push((ns, name, cells)),
            }
        }
    }

    fn take_events(&mut self, events: Vec<EventLine>, command: Option<&Command>, is_uncut: bool) {
        if events.is_empty() {
            return;
        }
        for event in said::current(events) {
            let ns = self.ns(&event.ns, command);
            self.events.push(EventLine { ns, ..event });
        }
        self.cover(kinds::EVENT, command, is_uncut);
    }

    /// An empty list is all of it, if it is a whole one.
    fn take_nothing(&mut self, ns: Option<&str>, command: Option<&Command>) {
        let Some((command, kind)) = command.and_then(|command| Some((command, command.kind()?))) else { return };
        let command = Command { ns: ns.map(str::to_owned).or_else(|| command.ns.clone()), ..command.clone() };
        if command.lists(kind) && (command.ns.is_some() || command.is_everywhere || !kind.namespaced) {
            self.cover(kind, Some(&command), true);
        }
    }

    fn take_answer(&mut self, answer: &Answer) {
        let stated = if answer.command == CephCommand::Status { &answer.value["health"] } else { &answer.value };
        if matches!(answer.command, CephCommand::Status | CephCommand::HealthDetail) && stated.is_object() {
            self.take_health(stated, answer.is_whole && answer.command == CephCommand::HealthDetail);
        }
        let known = self.answers.get(&answer.command);
        if answer.command != CephCommand::HealthDetail && !known.is_some_and(|known| known.is_whole && !answer.is_whole)
        {
            self.answers.insert(answer.command, answer.clone());
        }
    }

    fn take_health(&mut self, stated: &Value, is_whole: bool) {
        let uncoded = stated[health::UNCODED].as_array().into_iter().flatten().filter_map(Value::as_str);
        self.said.extend(uncoded.map(|sentence| Said { from: "ceph status".to_owned(), words: sentence.to_owned() }));
        let command = CephCommand::HealthDetail;
        let known = self.answers.entry(command).or_insert(Answer { command, value: stated.clone(), is_whole });
        health::merge(&mut known.value, stated);
        known.is_whole |= is_whole;
    }

    /// Namespace, pod and container of a log.
    fn owner(&self, log: &Log<'_>, operator: &str) -> Option<(String, String, String)> {
        let asked = log.command.map(|command| &command.asked);
        let (of, container) = match asked {
            Some(PastedCommand::Logs { of, container, .. }) => (of.as_str(), container.as_str()),
            _ => ("", ""),
        };
        let lines: Vec<&str> = log.text.lines().take(200).collect();
        let is_of_operator = logs::is_of_operator(&lines);
        let (maker, of) = of.split_once('/').map_or((false, of), |(kind, name)| (!kind.starts_with("po"), name));
        let file = log.file.rsplit('/').next().unwrap_or(log.file);
        let file = file.split('.').next().unwrap_or(file);
        let name = [of, file].into_iter().find(|name| names::is_of_rook(name) || (!name.is_empty() && *name == of));
        let name = name.or(is_of_operator.then_some(names::OPERATOR))?;
        let is_operator = name.starts_with(names::OPERATOR);
        let ns = if is_operator { operator.to_owned() } else { self.home.clone() };
        let ns = log.command.and_then(|command| command.ns.clone()).unwrap_or(ns);
        // A pod that is known by its maker only has its full name in a table or as an object.
        let pods =
            self.rows.get(&kinds::POD).into_iter().flat_map(|rows| &rows.rows).map(|(ns, name, _)| (ns, name.as_str()));
        let objects = self.pod_objects.iter().map(|(ns, name, _)| (ns, name.as_str()));
        let mut known = pods.chain(objects).filter(|(of, _)| **of == ns).map(|(_, name)| name);
        let is_made = |pod: &&str| pod.strip_prefix(name).is_some_and(|rest| rest.starts_with('-'));
        let is_maker = maker || name == names::OPERATOR || name == file;
        let pod = match known.find(|pod| *pod == name || (is_maker && is_made(pod))) {
            Some(pod) => pod.to_owned(),
            None if is_maker && is_operator => format!("{}-pasted", names::OPERATOR),
            None => name.to_owned(),
        };
        let container = Some(container).filter(|name| !name.is_empty()).or_else(|| names::container(&pod))?;
        Some((ns, pod, container.to_owned()))
    }

    /// A pod that logs is running; nothing else is known about it unless a table lists it.
    fn runs(&mut self, ns: &str, pod: &str) {
        let is_known = self.pod_objects.iter().any(|(of, name, _)| of == ns && name == pod);
        let rows = self.rows.entry(kinds::POD).or_default();
        if is_known || rows.rows.iter().any(|(of, name, _)| of == ns && name == pod) {
            return;
        }
        let Ok((columns, _)) = printed::printer(kinds::POD) else { return };
        let cell = |column: &String| match column.as_str() {
            "Name" => pod.into(),
            "Ready" => "1/1".into(),
            "Status" => "Running".into(),
            "Restarts" => "0".into(),
            _ => Value::Null,
        };
        rows.rows.push((ns.to_owned(), pod.to_owned(), columns.iter().map(cell).collect()));
    }

    /// Whether all pods of the CephCluster's namespace are known, and no monitor is among them.
    fn has_no_daemon(&self) -> bool {
        let Some(rows) = self.rows.get(&kinds::POD) else { return false };
        let is_whole = rows.whole.contains("") || rows.whole.contains(&self.home);
        is_whole && !rows.rows.iter().any(|(ns, name, _)| *ns == self.home && names::is_of_monitor(name))
    }

    /// The namespaces and rows of all pods, those of whole objects first.
    fn pods(&self) -> Vec<(String, Vec<Value>)> {
        let mut names = BTreeSet::from_iter(self.pod_objects.iter().map(|(_, name, _)| name));
        let rows = self.rows.get(&kinds::POD).into_iter().flat_map(|rows| &rows.rows);
        let all = self.pod_objects.iter().chain(rows.filter(|(_, name, _)| names.insert(name)));
        all.map(|(ns, _, row)| (ns.clone(), row.clone())).collect()
    }

    fn write(&mut self, tree: &mut Tree, now: Option<Timestamp>) {
        for ((kind, ns), objects) in &self.objects {
            let items = objects.iter().flat_map(|it| [",", &*it.json]).skip(1);
            let list = [r#"{"apiVersion":"v1","items":["#].into_iter().chain(items).chain([r#"],"kind":"List"}"#]);
            tree.write_packed(&format!("{}.json", directory_of(*kind, ns)), packed(list));
        }
        for (kind, rows) in &self.rows {
            tree.write(&printed_rows::path(*kind), json!(rows).to_string().into_bytes());
        }
        self.complete();
        for (command, answer) in &self.answers {
            let path = format!("ceph/namespaces/{}/must_gather_commands_json_output/{}", self.home, file_of(*command));
            tree.write(&path, answer.value.to_string().into_bytes());
            if !answer.is_whole {
                self.coverage.insert(format!("ceph {command}/{}", self.home), PARTIAL.to_owned());
            }
        }
        for (command, why) in &self.failures {
            let path = format!("rookdoctor/ceph/{}/{}.stderr", self.home, file_of(*command));
            tree.write(&path, why.clone().into_bytes());
        }
        let known = newest(tree);
        let now = Some(known).filter(|known| *known != Timestamp::UNIX_EPOCH).max(now);
        let mut events: BTreeMap<&str, Vec<Value>> = BTreeMap::new();
        for (at, event) in self.events.iter().enumerate() {
            events.entry(&event.ns).or_default().push(event.object(at, &event.ns, now));
        }
        for (ns, events) in events {
            tree.write(&format!("{}/pasted.json", directory_of(kinds::EVENT, ns)), list_of(&events));
        }
    }

    /// Derives data from one output or two combined.
    fn complete(&mut self) {
        let Some(Answer { value: status, .. }) = self.answers.get(&CephCommand::Status) else { return };
        let Some(names) = status["quorum_names"].as_array() else { return };
        let all = names.iter().chain(printed::list(status, "/outside"));
        let mons: Vec<Value> = all.map(|name| json!({"name": name})).collect();
        let map = self.mon_map.clone().unwrap_or_else(|| json!({"mons": mons}));
        let (command, value) = (CephCommand::QuorumStatus, json!({"quorum_names": names, "monmap": map}));
        self.answers.entry(command).or_insert(Answer { command, value, is_whole: false });
    }
}

fn file_of(command: CephCommand) -> String {
    places::file_name(&format!("ceph {command}")) + "_--format_json-pretty"
}
