//! Converts Ceph's human-readable output to its JSON form. Fields missing from the text stay absent.

use serde_json::{Map, Value, json};

use super::health::{UNCODED, is_prose};
use crate::facts::CephCommand;
use crate::knowledge::health_code;

/// An answer of Ceph.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Answer {
    pub command: CephCommand,
    pub value: Value,
    /// Has every field we read. Human-readable text may not.
    pub is_whole: bool,
}

impl Answer {
    /// Health checks that were mentioned; there may be more.
    pub fn some_health(status: &str, checks: &Map<String, Value>) -> Self {
        let value = json!({"status": status, "checks": checks, "mutes": []});
        Self { command: CephCommand::HealthDetail, value, is_whole: false }
    }
}

type Parsed = Option<(Answer, usize)>;

/// An answer that has all that is read of it.
fn whole(command: CephCommand, value: Value, lines: usize) -> Parsed {
    Some((Answer { command, value, is_whole: true }, lines))
}

/// The answer that begins here, and how many lines it has.
pub(super) fn read(lines: &[&str]) -> Parsed {
    status(lines).or_else(|| health(lines)).or_else(|| osd_tree(lines)).or_else(|| osd_df(lines))
}

/// The number that a text begins with.
fn number(text: &str) -> Option<u64> {
    let text = text.trim_start();
    let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
    text[..end].parse().ok()
}

/// `ceph status`: sections whose lines are indented.
fn status(lines: &[&str]) -> Parsed {
    let first = lines.first()?.trim();
    (first == "cluster:" || first.starts_with("id: ") || first.starts_with("health: HEALTH_")).then_some(())?;
    // Outside a code block, the indent is lost.
    let is_inside = |line: &&&str| {
        let has_label = line.split_once(':').is_some_and(|(name, _)| is_label(name));
        let is_of_status =
            || line.starts_with(|c: char| c.is_ascii_digit()) || (health_code(line).is_some() && !is_prose(line));
        let is_flat = !lines.get(1).is_some_and(|second| second.starts_with([' ', '\t']));
        line.trim().is_empty() || line.starts_with([' ', '\t']) || has_label || (is_flat && is_of_status())
    };
    let mut end = 1 + lines[1..].iter().take_while(is_inside).count();
    while lines[end - 1].trim().is_empty() {
        end -= 1;
    }
    let mut seen = Status::default();
    let mut label = "";
    for line in &lines[usize::from(first == "cluster:")..end] {
        let text = line.trim();
        // The sentences of the health end with its section.
        if text.is_empty() && label == "health" {
            label = "";
        }
        let (found, rest) = text.split_once(':').filter(|(name, _)| is_label(name)).unwrap_or(("", text));
        if !found.is_empty() {
            label = found;
        }
        seen.take(label, rest.trim());
    }
    let mut value = seen.value()?;
    // A status that was cut after the health says nothing of the daemons.
    let (command, value) = match value.get("quorum_names") {
        Some(_) => (CephCommand::Status, value),
        None => (CephCommand::HealthDetail, value["health"].take()),
    };
    Some((Answer { command, value, is_whole: false }, end))
}

/// The labels that start lines in `ceph status`. Other text before a colon is part of a sentence.
fn is_label(name: &str) -> bool {
    const LABELS: [&str; 26] = [
        "id",
        "health",
        "services",
        "mon",
        "mgr",
        "mds",
        "osd",
        "rgw",
        "data",
        "volumes",
        "pools",
        "objects",
        "usage",
        "pgs",
        "io",
        "client",
        "recovery",
        "progress",
        "task status",
        "rbd-mirror",
        "cephfs-mirror",
        "nfs",
        "cache",
        "tcmu-runner",
        "nvmeof",
        "crash",
    ];
    LABELS.contains(&name)
}

#[derive(Default)]
struct Status {
    fsid: String,
    health: String,
    sentences: Vec<String>,
    muted: Vec<String>,
    fields: Map<String, Value>,
    pgs: Vec<Value>,
}

impl Status {
    fn take(&mut self, label: &str, text: &str) {
        let mut put = |field: &str, value: Value| {
            self.fields.insert(field.to_owned(), value);
        };
        match label {
            "id" if self.fsid.is_empty() => self.fsid = text.to_owned(),
            "health" if self.health.is_empty() => self.health = text.to_owned(),
            "health" if text.starts_with("(muted:") => self.muted = muted(text),
            "health" if !text.is_empty() => self.sentences.push(text.to_owned()),
            "mon" => {
                let inside = text.split("quorum ").nth(1).and_then(|rest| rest.split([' ', '(']).next());
                let Some((count, names)) = number(text).zip(inside) else { return };
                let names: Vec<&str> = names.split(',').filter(|name| !name.is_empty()).collect();
                // The text names the monitors in quorum but not their ranks, so these values only give the count.
                put("quorum", (0..names.len()).collect());
                put("quorum_names", names.into());
                put("monmap", json!({"num_mons": count}));
                let outside = text.split("out of quorum: ").nth(1).and_then(|rest| rest.split([' ', '[']).next());
                put("outside", outside.unwrap_or_default().split(',').filter(|name| !name.is_empty()).collect());
            }
            "mgr" if !text.is_empty() => {
                let standbys = text.split("standbys: ").nth(1).map_or(0, |names| names.split(", ").count());
                let active = text.contains("(active") && !text.starts_with("no daemons active");
                put("mgrmap", json!({"available": active, "num_standbys": standbys}));
            }
            "osd" => {
                let part = |word: &str| {
                    let parts = text.split([':', ',', ';']).map(str::trim);
                    parts.filter(|part| part.split_whitespace().nth(1) == Some(word)).find_map(number)
                };
                if let (Some(all), Some(up), Some(of)) = (number(text), part("up"), part("in")) {
                    put("osdmap", json!({"num_osds": all, "num_up_osds": up, "num_in_osds": of}));
                }
            }
            "usage" => {
                let Some((used, rest)) = text.split_once(" used, ") else { return };
                let total = rest.split(" / ").nth(1).and_then(bytes);
                if let Some((used, total)) = bytes(used).zip(total) {
                    put("pgmap", json!({"bytes_used": used, "bytes_total": total}));
                }
            }
            "pgs" => {
                let mut words = text.split_whitespace();
                let (count, state) = (words.next().and_then(|word| word.parse::<u64>().ok()), words.next());
                if let (Some(count), Some(state), None) = (count, state, words.next()) {
                    self.pgs.push(json!({"state_name": state, "count": count}));
                }
            }
            _ => {}
        }
    }

    fn value(mut self) -> Option<Value> {
        self.health.starts_with("HEALTH_").then_some(())?;
        let mut checks = Map::new();
        for (sentence, (severity, code)) in self.sentences.iter().filter_map(|it| Some((it, health_code(it)?))) {
            checks.insert(code.to_owned(), check(severity, sentence, Vec::new(), false));
        }
        for code in &self.muted {
            checks.entry(code.clone()).or_insert_with(|| check("WRN", "", Vec::new(), true));
        }
        let mutes: Vec<Value> = self.muted.iter().map(|code| json!({"code": code})).collect();
        let uncoded: Vec<&String> = self.sentences.iter().filter(|it| health_code(it).is_none()).collect();
        let health = json!({"status": self.health, "checks": checks, "mutes": mutes, UNCODED: uncoded});
        if !self.pgs.is_empty() {
            let pgmap = self.fields.entry("pgmap").or_insert_with(|| json!({}));
            pgmap["pgs_by_state"] = self.pgs.into();
        }
        // Where the line of the mgr was not pasted, nothing says that there is none.
        self.fields.entry("mgrmap").or_insert_with(|| json!({"available": true, "num_standbys": 1}));
        self.fields.insert("fsid".into(), self.fsid.into());
        self.fields.insert("health".into(), health);
        Some(self.fields.into())
    }
}

/// The codes of `(muted: OSDMAP_FLAGS(3h) OSD_DOWN)`.
fn muted(text: &str) -> Vec<String> {
    let inner = text.trim_start_matches("(muted:").trim();
    let codes = inner.split_whitespace().filter_map(|word| word.split(['(', ')']).next());
    codes.filter(|code| !code.is_empty()).map(str::to_owned).collect()
}

/// `4.7 GiB`
fn bytes(text: &str) -> Option<u64> {
    const UNITS: [&str; 6] = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
    let mut words = text.split_whitespace();
    let (number, unit): (f64, &str) = (words.next()?.parse().ok()?, words.next()?);
    let power = UNITS.iter().position(|known| *known == unit)?;
    Some((number * 1024f64.powi(i32::try_from(power).ok()?)) as u64)
}

pub(super) fn check(severity: &str, message: &str, details: Vec<Value>, muted: bool) -> Value {
    let severity = if severity == "ERR" { "HEALTH_ERR" } else { "HEALTH_WARN" };
    let count = number(message).unwrap_or(1);
    json!({"severity": severity, "summary": {"message": message, "count": count}, "detail": details, "muted": muted})
}

/// `ceph health detail`, and `ceph health`, which has one line.
fn health(lines: &[&str]) -> Parsed {
    let (status, rest) = lines.first()?.split_once(' ').unwrap_or((lines.first()?.trim(), ""));
    ["HEALTH_OK", "HEALTH_WARN", "HEALTH_ERR"].contains(&status).then_some(())?;
    let (mut checks, mut mutes, mut end) = (Map::new(), Vec::new(), 1);
    let mut last: Option<String> = None;
    for line in &lines[1..] {
        let detail = line.trim();
        if let Some((severity, code, message, mute)) = coded(line) {
            if let Some(ttl) = mute {
                mutes.push(json!({"code": code, "ttl": ttl}));
            }
            checks.insert(code.to_owned(), check(severity, message, Vec::new(), mute.is_some()));
            last = Some(code.to_owned());
        } else if line.starts_with([' ', '\t']) && !detail.is_empty() && last.is_some() {
            let of = last.as_ref().and_then(|code| checks.get_mut(code)?.get_mut("detail")?.as_array_mut());
            of?.push(json!({"message": detail}));
        } else {
            break;
        }
        end += 1;
    }
    // A single line has no details.
    let is_whole = !checks.is_empty() || status == "HEALTH_OK";
    let mut uncoded = Vec::new();
    if checks.is_empty() {
        let (sentences, muted_codes) = rest.split_once("(muted:").unwrap_or((rest, ""));
        let sentences = sentences.split("; ").map(str::trim);
        for sentence in sentences.filter(|it| !it.is_empty() && status != "HEALTH_OK") {
            match health_code(sentence) {
                Some((severity, code)) => {
                    drop(checks.insert(code.to_owned(), check(severity, sentence, Vec::new(), false)))
                }
                None => uncoded.push(sentence),
            }
        }
        mutes.extend(muted(muted_codes).iter().map(|code| json!({"code": code})));
    }
    let value = json!({"status": status, "checks": checks, "mutes": mutes, UNCODED: uncoded});
    Some((Answer { command: CephCommand::HealthDetail, value, is_whole }, end))
}

/// `[WRN] OSD_DOWN: 1 osds down`, `(MUTED ttl 3h) [WRN] …`, and `OSD_DOWN 1 osds down` of old releases.
pub(super) fn coded(line: &str) -> Option<(&str, &str, &str, Option<&str>)> {
    let (mute, line) = match line.strip_prefix("(MUTED") {
        Some(rest) => {
            let (mute, rest) = rest.split_once(") ")?;
            (Some(mute.split("ttl ").nth(1).unwrap_or_default()), rest)
        }
        None => (None, line),
    };
    let (severity, rest) = match line.strip_prefix('[').and_then(|rest| rest.split_once("] ")) {
        Some((severity, rest)) => (severity, rest),
        None => ("WRN", line),
    };
    let (code, message) = rest.split_once(' ')?;
    let code = code.trim_end_matches(':');
    let is_code = code.contains('_')
        && code.len() > 3
        && code.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_');
    (is_code && !code.starts_with("HEALTH_")).then_some((severity, code, message, mute))
}

/// `ceph osd tree`: a name's indent shows its parent bucket.
fn osd_tree(lines: &[&str]) -> Parsed {
    let header = lines.first()?;
    let words: Vec<&str> = header.split_whitespace().collect();
    let is_tree = words.starts_with(&["ID", "CLASS", "WEIGHT", "TYPE", "NAME"]) && words.contains(&"REWEIGHT");
    let names = header.find("TYPE NAME").filter(|_| is_tree)?;
    let (mut nodes, mut stray) = (Vec::<Value>::new(), Vec::new());
    // The buckets above, each with its indent and its place.
    let mut above: Vec<(usize, usize)> = Vec::new();
    let mut end = 1;
    for line in &lines[1..] {
        let row = line.get(..names).zip(line.get(names..));
        let Some(id) = row.and_then(|(start, _)| start.split_whitespace().next()?.parse::<i64>().ok()) else { break };
        let (start, name) = row?;
        let indent = name.len() - name.trim_start().len();
        above.retain(|(there, _)| *there < indent);
        let words: Vec<&str> = name.split_whitespace().collect();
        let node = match words[..] {
            [osd, status, reweight, ..] if osd.starts_with("osd.") => {
                let class = start.split_whitespace().nth(1).filter(|word| word.parse::<f64>().is_err());
                let reweight: f64 = reweight.parse().ok()?;
                json!({"id": id, "name": osd, "type": "osd", "status": status, "reweight": reweight,
                    "device_class": class.unwrap_or_default()})
            }
            [kind, name, ..] => json!({"id": id, "name": name, "type": kind, "children": []}),
            _ => break,
        };
        match above.last() {
            Some((_, parent)) => {
                nodes.get_mut(*parent)?.get_mut("children")?.as_array_mut()?.push(id.into());
                nodes.push(node);
            }
            None if id >= 0 => stray.push(node),
            None => nodes.push(node),
        }
        if id < 0 {
            above.push((indent, nodes.len() - 1));
        }
        end += 1;
    }
    whole(CephCommand::OsdTree, json!({"nodes": nodes, "stray": stray}), end).filter(|_| end > 1)
}

/// Rows of `ceph osd tree` without the header or the alignment: only the OSDs that are down are taken.
pub(super) fn down_osds(lines: &[&str]) -> Parsed {
    let osd = |line: &&str| {
        let words: Vec<&str> = line.split_whitespace().collect();
        let id: i64 = words.first()?.parse().ok()?;
        let name = format!("osd.{id}");
        let status = words.get(words.iter().position(|word| *word == name)? + 1)?;
        (*status == "down").then(|| json!({"message": format!("{name} is down")}))
    };
    let details: Vec<Value> = lines.iter().map_while(osd).collect();
    let count = details.len();
    let checks = Map::from_iter([("OSD_DOWN".to_owned(), check("WRN", &format!("{count} osds down"), details, false))]);
    (count > 0).then(|| (Answer::some_health("HEALTH_WARN", &checks), count))
}

/// `ceph osd df`: how full each OSD is.
fn osd_df(lines: &[&str]) -> Parsed {
    let header: Vec<&str> = lines.first()?.split_whitespace().collect();
    let is_df = header.starts_with(&["ID", "CLASS", "WEIGHT", "REWEIGHT", "SIZE"]);
    // Counted from the end, as classes may be empty and sizes have two words.
    let back = header.len() - header.iter().position(|word| *word == "%USE").filter(|_| is_df)?;
    let is_of_tree = header.ends_with(&["TYPE", "NAME"]);
    let (mut nodes, mut average, mut end) = (Vec::new(), None, 1);
    for line in &lines[1..] {
        let words: Vec<&str> = line.split_whitespace().collect();
        let Some(first) = words.first() else { break };
        let used = |back: usize| words.get(words.len().checked_sub(back)?)?.parse::<f64>().ok();
        if *first == "TOTAL" {
            average = used(1);
        } else if let Some(id) = first.parse::<i64>().ok().filter(|id| *id >= 0) {
            // The name of an OSD is one word, that of its column two.
            let used = used(back - usize::from(is_of_tree))?;
            nodes.push(json!({"id": id, "utilization": used}));
        } else if !(first.starts_with('-') || first.starts_with("MIN/MAX")) {
            break;
        }
        end += 1;
    }
    let value = json!({"nodes": nodes, "summary": {"average_utilization": average?}});
    whole(CephCommand::OsdDf, value, end).filter(|_| end > 1)
}

/// `ceph mon dump`: who the monitors are, and where.
pub(super) fn mon_map(lines: &[&str]) -> Option<(Value, usize)> {
    let epoch = lines.first()?.strip_prefix("epoch ")?.trim().parse::<u64>().ok()?;
    let end = lines.iter().position(|line| line.trim().is_empty()).unwrap_or(lines.len());
    let fsid = lines[..end].iter().find_map(|line| line.strip_prefix("fsid ")).unwrap_or_default();
    let mon = |line: &&str| {
        let (rank, rest) = line.split_once(": ")?;
        let (addresses, name) = rest.rsplit_once(" mon.")?;
        let address = |part: &str| {
            let (kind, address) = part.split_once(':')?;
            Some(json!({"type": kind, "addr": address.split('/').next()?}))
        };
        let addresses: Vec<Value> = addresses.trim_matches(['[', ']']).split(',').filter_map(address).collect();
        let rank: i64 = rank.parse().ok()?;
        Some(json!({"rank": rank, "name": name.trim(), "public_addrs": {"addrvec": addresses}}))
    };
    let mons: Vec<Value> = lines[..end].iter().filter_map(mon).collect();
    (!mons.is_empty()).then(|| (json!({"epoch": epoch, "fsid": fsid, "mons": mons}), end))
}

/// The command that produced this JSON, identified by its unique set of fields.
pub(super) fn command_of(value: &Value) -> Option<CephCommand> {
    use CephCommand::{
        ConfigDump, CrashLs, FsDump, HealthDetail, OsdCrushRuleDump, OsdDf, OsdDump, OsdMetadata, OsdPoolLsDetail,
        OsdTree, QuorumStatus, Status, TimeSyncStatus, Versions,
    };
    let marks: [(CephCommand, &[&str]); 14] = [
        (Status, &["health", "quorum_names", "osdmap"]),
        (QuorumStatus, &["quorum_names", "monmap"]),
        (HealthDetail, &["status", "checks"]),
        (Versions, &["overall", "mon"]),
        (TimeSyncStatus, &["time_skew_status"]),
        (OsdDump, &["osds", "pools"]),
        (OsdDf, &["nodes", "summary"]),
        (OsdTree, &["nodes", "stray"]),
        (FsDump, &["filesystems", "standbys"]),
        (OsdPoolLsDetail, &["pool_name", "min_size"]),
        (OsdMetadata, &["osd_objectstore", "hostname"]),
        (OsdCrushRuleDump, &["rule_name", "steps"]),
        (CrashLs, &["crash_id"]),
        (ConfigDump, &["section", "name", "can_update_at_runtime"]),
    ];
    let one = value.as_array().and_then(|list| list.first()).unwrap_or(value);
    let is_list = value.is_array();
    let has = |fields: &[&str]| fields.iter().all(|field| one.get(field).is_some());
    let lists = [OsdPoolLsDetail, OsdMetadata, OsdCrushRuleDump, CrashLs, ConfigDump];
    marks.into_iter().find(|(command, fields)| lists.contains(command) == is_list && has(fields)).map(|(it, _)| it)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::objects::ceph;

    const STATUS: &str = "  cluster:
    id:     20202020-0d0c-4a7e-9d0c-00000000c020
    health: HEALTH_WARN
            1/3 mons down, quorum a,b
            Degraded data redundancy: 728/5388 objects degraded (13.512%), 43 pgs degraded
            (muted: OSDMAP_FLAGS(3h) OSD_DOWN)
 
  services:
    mon: 3 daemons, quorum a,b (age 3m), out of quorum: c
    mgr: a(active, since 20m), standbys: b
    mds: 1/1 daemons up, 1 standby
    osd: 6 osds: 5 up (since 10s), 6 in (since 3m); 12 remapped pgs
         flags noout
 
  data:
    volumes: 1/1 healthy
    usage:   4.7 GiB used, 7.3 GiB / 12 GiB avail
    pgs:     728/5388 objects degraded (13.512%)
             101 active+clean
             57  active+undersized
 
  io:
    client:   230 B/s rd, 18 MiB/s wr, 0 op/s rd, 17 op/s wr
 
after it";

    #[test]
    fn a_status_for_people_says_what_the_one_for_programs_says() {
        let lines: Vec<&str> = STATUS.lines().collect();
        let (answer, end) = read(&lines).unwrap();
        assert_eq!((answer.command, end, answer.is_whole), (CephCommand::Status, 23, false));
        let status: ceph::Status = serde_json::from_value(answer.value).unwrap();
        assert_eq!((status.monmap.num_mons, status.quorum_names), (3, vec!["a".to_owned(), "b".to_owned()]));
        assert_eq!((status.osdmap.num_osds, status.osdmap.num_up_osds), (6, 5));
        assert_eq!((status.mgrmap.available, status.mgrmap.num_standbys), (true, 1));
        assert_eq!((status.pgmap.pgs_by_state.len(), status.pgmap.bytes_total), (2, 12 << 30));
        let health = status.health;
        assert!(health.raised("MON_DOWN").is_some() && health.raised("PG_DEGRADED").is_some());
        assert!(health.checks["OSD_DOWN"].muted && health.mutes.len() == 2);
    }

    #[test]
    fn a_line_that_was_not_pasted_is_no_fault() {
        let lines: Vec<&str> = STATUS.lines().filter(|line| !line.contains("mgr:")).collect();
        let (answer, _) = read(&lines).unwrap();
        let status: ceph::Status = serde_json::from_value(answer.value).unwrap();
        assert!(status.mgrmap.available);
    }

    #[test]
    fn health_is_read_with_its_details() {
        let text = "HEALTH_WARN 2 osds down; noout flag(s) set; (muted: OSDMAP_FLAGS(3h))
(MUTED ttl 3h) [WRN] OSDMAP_FLAGS: noout flag(s) set
[WRN] OSD_DOWN: 2 osds down
    osd.2 (root=default,host=node-c) is down
    osd.5 (root=default,host=node-c) is down
bash-5.1$";
        let lines: Vec<&str> = text.lines().collect();
        let (answer, end) = read(&lines).unwrap();
        let health: ceph::Health = serde_json::from_value(answer.value).unwrap();
        assert_eq!((end, health.checks["OSD_DOWN"].details().count()), (5, 2));
        assert!(health.raised("OSDMAP_FLAGS").is_none() && health.raised("OSD_DOWN").is_some());
        let (answer, _) = read(&["HEALTH_WARN 1/3 mons down, quorum a,b; 2 osds down"]).unwrap();
        let health: ceph::Health = serde_json::from_value(answer.value).unwrap();
        assert!(health.raised("MON_DOWN").is_some() && health.raised("OSD_DOWN").is_some());
    }

    #[test]
    fn a_tree_is_read_by_its_indents() {
        let text = "\
ID  CLASS  WEIGHT   TYPE NAME            STATUS  REWEIGHT  PRI-AFF
-1         5.58794  root default
-3         1.86265      host agate-1
 0    ssd  0.93132          osd.0              up   1.00000  1.00000
 3         0.93132          osd.3            down         0  1.00000
-5         1.86265      host agate-2
 1    ssd  0.93132          osd.1              up   1.00000  1.00000
 7               0  osd.7                    down         0  1.00000";
        let lines: Vec<&str> = text.lines().collect();
        let (answer, end) = read(&lines).unwrap();
        let tree: ceph::OsdTree = serde_json::from_value(answer.value).unwrap();
        assert_eq!((end, tree.host_of(3), tree.host_of(1)), (8, Some("agate-1"), Some("agate-2")));
        assert_eq!((tree.osds().filter(|osd| osd.is_down()).count(), tree.stray.len()), (1, 1));
    }

    #[test]
    fn usage_is_read_from_the_end_of_a_row() {
        let text = "\
ID  CLASS  WEIGHT   REWEIGHT  SIZE     RAW USE  DATA     OMAP     META     AVAIL    %USE   VAR   PGS  STATUS
 0    hdd  0.00200   1.00000  2.0 GiB  802 MiB  530 MiB    1 KiB  272 MiB  1.2 GiB  39.17  1.00  101      up
 1         0.00200   1.00000  2.0 GiB  1.9 GiB  1.6 GiB    1 KiB  272 MiB  0.1 GiB  95.02  2.00   99      up
                       TOTAL   12 GiB  4.7 GiB  3.1 GiB  9.4 KiB  1.6 GiB  7.3 GiB  41.10
MIN/MAX VAR: 0.98/1.02  STDDEV: 0.68";
        let lines: Vec<&str> = text.lines().collect();
        let (answer, end) = read(&lines).unwrap();
        let df: ceph::OsdDf = serde_json::from_value(answer.value).unwrap();
        assert_eq!((end, df.nodes[1].utilization, df.summary.average_utilization), (5, 95.02, 41.1));
    }
}
