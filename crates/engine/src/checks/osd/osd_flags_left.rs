mod raised_ratio;

use super::unset_flag;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::ceph::health::is_muted;
use crate::cluster::osd::osds::is_crush_host;
use crate::facts::tables::NodeRow;
use crate::facts::{Cluster, Facts, Gap, Settled, both, known};
use crate::objects::ceph::{Health, OsdDump, OsdTree};
use crate::objects::kube::ConfigMap;
use crate::say;
use crate::shell::Command;
use crate::state::State;

check! {
    /// # What it finds
    /// A flag such as noout, norecover or pause is still set.
    ///
    /// # What it looks at
    /// Cluster-wide flags (OSDMAP_FLAGS), and in `ceph osd dump` those on hosts and other buckets, device classes and
    /// individual OSDs (OSD_FLAGS). Rook itself sets `noout` on a failure domain that is drained or down and records
    /// that in the ConfigMap `rook-ceph-pdbstatemap`; such a flag is not reported. While a node is cordoned, someone is
    /// working on it, and maintenance flags are informational. Also a full ratio above both 0.95 and
    /// `spec.storage.fullRatio`, as an interrupted `fix OSD008` leaves it.
    ///
    /// # Why it matters
    /// A forgotten `noout` or `norecover` leaves data with fewer replicas after the next failure; `nodown` hides dead
    /// OSDs and makes clients hang; `pause` stops all I/O. `noscrub` and `nodeep-scrub` are informational. With a raised
    /// full ratio, no margin is left to delete data the next time that the OSDs are full.
    ///
    /// # Confirm by hand
    /// `ceph osd dump | grep flags`, `ceph health detail` (OSDMAP_FLAGS, OSD_FLAGS).
    ///
    /// # Fix
    /// When the maintenance is over, run `ceph osd unset <flag>`, or `ceph osd unset-group <flag> <bucket>`. Unsetting
    /// `noout` while an OSD is down marks that OSD out after a while, and its data is copied elsewhere. `kubectl
    /// rookdoctor fix OSD011` unsets only what an earlier fix by this tool set, according to its journal.
    ///
    /// # References
    /// Ceph: health codes OSDMAP_FLAGS and OSD_FLAGS. Rook: `disruptionManagement`, ConfigMap
    /// `rook-ceph-pdbstatemap`.
    "OSD011" "osd-flags-left" Osd,
    needs: [Discovery, CephClusters, CephStatus, OsdDump, OsdTree, Nodes, Objects],
    breaks: OsdMap,
    is_risk: true,
    cures: UnsetFlags,
}

/// Flags that people set, by what they do. Others, such as `sortbitwise`, belong to a healthy cluster.
const PAUSE: &[&str] = &["pauserd", "pausewr"];
const NOUP: &str = "noup";
const HOLD: &[&str] = &["noout", "noin", NOUP, "nodown", "norecover", "nobackfill", "norebalance"];
const SCRUB: &[&str] = &["noscrub", "nodeep-scrub", "notieragent", "nosnaptrim"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    // While OSDs are full, OSD008 has the steps for the ratio.
    let is_full = facts.ceph_status().map(|it| it.health.checks.contains_key("OSD_FULL"));
    let ratio = is_full.and_then(|is_full| if is_full { Ok(None) } else { raised_ratio::find(facts) });
    let (mut answered, ratio) = both(flags(facts), ratio.settled())?;
    if let (Answered::Judged { findings, .. }, Ok(Some(raised))) = (&mut answered, &ratio) {
        findings.push(raised.clone());
    }
    Ok(answered.blind(ratio.err()))
}

fn flags(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (status, nodes) = both(facts.ceph_status(), facts.nodes().settled())?;
    let health = &status.health;
    if !health.checks.contains_key("OSDMAP_FLAGS") && !health.checks.contains_key("OSD_FLAGS") {
        return Ok(Answered::passed());
    }
    let cluster = facts.cluster()?;
    // A cordoned node only softens a finding; flags are reported even if that is unknown.
    let mut gaps = Vec::new();
    let nodes = known(nodes, &mut gaps).unwrap_or_default();
    let muted = is_muted(health, "OSDMAP_FLAGS");
    let flags = raised(health);
    let mut whole = softened(whole_cluster(cluster, &flags, nodes), muted);
    if flags.contains(&NOUP) {
        let kept = kept_down(facts)?;
        let hold = whole.iter_mut().filter(|finding| finding.detail.as_deref() == Some("hold"));
        hold.for_each(|finding| finding.at.extend(kept.iter().cloned()));
    }
    if !health.checks.contains_key("OSD_FLAGS") {
        return Ok(Answered::judged(whole).blind(gaps));
    }
    let (dump, tree) = match both(facts.osd_dump().settled(), facts.osd_tree().settled())? {
        (Ok(dump), tree) => (dump, tree),
        (Err(unknown), _) => return Ok(Answered::judged(whole).blind(gaps).blind([unknown])),
    };
    let mut groups = on_classes_and_osds(cluster, dump);
    for (bucket, flags) in &dump.crush_node_flags {
        if !is_rooks_own(facts, bucket)? {
            groups.push(on_bucket(cluster, bucket, flags, nodes, tree.as_ref().ok().copied()));
        }
    }
    let groups = softened(groups, is_muted(health, "OSD_FLAGS"));
    Ok(Answered::judged(whole.into_iter().chain(groups).collect()).blind(gaps).blind(tree.err()))
}

/// The OSDs that noup keeps down. The flag is reported even if they are unknown.
fn kept_down(facts: &Facts<'_>) -> Result<Vec<Place>, Gap> {
    let Ok(tree) = facts.osd_tree().settled()? else { return Ok(Vec::new()) };
    Ok(tree.osds().filter(|osd| osd.is_down()).map(|osd| Place::daemon("osd", osd.id)).collect())
}

/// The flags that the code names: `noout,norebalance flag(s) set`.
fn raised(health: &Health) -> Vec<&str> {
    let message = health.checks.get("OSDMAP_FLAGS").map_or("", |code| code.summary.message.as_str());
    message.trim_end_matches(" flag(s) set").split(',').map(str::trim).filter(|flag| !flag.is_empty()).collect()
}

/// Muted flags are someone's decision.
fn softened(mut findings: Vec<Finding>, muted: bool) -> Vec<Finding> {
    for finding in findings.iter_mut().filter(|_| muted) {
        finding.severity = Severity::Info;
    }
    findings
}

fn whole_cluster(cluster: &Cluster, raised: &[&str], nodes: &[NodeRow]) -> Vec<Finding> {
    let cordoned = nodes.iter().find(|node| node.is_cordoned());
    let known = |flag: &&str| [PAUSE, HOLD, SCRUB].iter().any(|flags| flags.contains(flag));
    // An unknown flag is reported under Ceph's name for it.
    let others: Vec<&str> = raised.iter().copied().filter(|flag| !known(flag)).collect();
    let kinds = [
        (PAUSE, "pause", Severity::Critical),
        (HOLD, "hold", Severity::Warning),
        (SCRUB, "scrub", Severity::Info),
        (&others, "other", Severity::Warning),
    ];
    let found = kinds.into_iter().filter_map(|(flags, detail, severity)| {
        let set: Vec<&str> = flags.iter().copied().filter(|flag| raised.contains(flag)).collect();
        (!set.is_empty()).then(|| {
            let maintained = cordoned.filter(|_| severity == Severity::Warning);
            let severity = if maintained.is_some() { Severity::Info } else { severity };
            let list = set.join(", ");
            let summary = match (maintained, set.len()) {
                _ if detail == "pause" => say!("Ceph serves no reads or writes, as it was paused: {}", list),
                (Some(node), 1) => say!("{} is set cluster-wide while node {} is cordoned", list, node.name),
                (Some(node), _) => say!("{} are set cluster-wide while node {} is cordoned", list, node.name),
                (None, 1) => say!("{} is set cluster-wide", list),
                (None, _) => say!("{} are set cluster-wide", list),
            };
            let mut unset: Vec<Command> = set.iter().map(|flag| unset(cluster, flag, known(flag))).collect();
            unset.dedup();
            let found = finding(severity, ObjectRef::cluster(cluster), summary, unset)
                .detail(detail)
                .evidence([Evidence::ceph("status", format!("OSDMAP_FLAGS: {} flag(s) set", raised.join(",")))]);
            // Nothing is read or written then, though every OSD is up.
            if detail != "pause" {
                return found;
            }
            let summary = say!("unset the flag if no maintenance is in progress: clients then resume automatically");
            Finding { remedy: Remedy { summary, ..found.remedy }, ..found }.denies(State::Data)
        })
    });
    found.collect()
}

/// `pause` sets two flags and unsets both.
fn unset(cluster: &Cluster, flag: &str, is_known: bool) -> Command {
    let command = unset_flag(cluster, if PAUSE.contains(&flag) { "pause" } else { flag }, None);
    if is_known { command } else { command.when("if it was set by hand") }
}

fn finding(severity: Severity, object: ObjectRef, summary: Text, commands: Vec<Command>) -> Finding {
    let remedy = Remedy::proved(say!(
        "unset the flags if no maintenance is in progress; first check whether an OSD is down, as without noout Ceph re-replicates its data elsewhere"
    ));
    let cure = commands.iter().flat_map(Command::writes).cloned().collect();
    Finding::new(severity, object, summary, Remedy { cure, ..remedy.steps(commands) })
}

/// Whether Rook set the flag itself, for a failure domain that is drained or down.
fn is_rooks_own(facts: &Facts<'_>, bucket: &str) -> Result<bool, Gap> {
    let ns = &facts.cluster()?.ns;
    let state = facts.object::<ConfigMap>(ns, "rook-ceph-pdbstatemap")?;
    let value = |key: &str| state.and_then(|state| state.data.get(key)).map_or("", String::as_str);
    Ok(value("draining-failure-domain") == bucket && value("set-no-out") == "true")
}

fn on_bucket(cluster: &Cluster, bucket: &str, flags: &[String], nodes: &[NodeRow], tree: Option<&OsdTree>) -> Finding {
    let node = nodes.iter().find(|node| is_crush_host(&node.name, bucket));
    let list = flags.join(", ");
    let unset = unset_flag(cluster, &flags.join(","), Some(bucket));
    let line = Evidence::ceph("osd dump", format!("crush_node_flags: {bucket} {list}"));
    let kind = tree.and_then(|tree| tree.nodes.iter().find(|node| node.name == bucket)).map(|node| node.kind.as_str());
    let gone = tree.is_some_and(|tree| tree.osds_below(bucket).next().is_none());
    let (severity, summary) = match (node, kind) {
        (Some(node), _) if node.is_cordoned() => {
            (Severity::Info, say!("{} is set on {}, which is cordoned", list, bucket))
        }
        (None, Some(kind)) if gone => {
            (Severity::Warning, say!("{} is set on {} {}, which has no OSD", list, kind, bucket))
        }
        (None, Some(kind)) => (Severity::Warning, say!("{} is set on {} {}", list, kind, bucket)),
        _ if list == NOUP => (
            Severity::Warning,
            say!("{} is set on {}", list, bucket)
                .with_headline(say!("the noup flag on {} keeps its OSDs from coming up", bucket)),
        ),
        _ => (Severity::Warning, say!("{} is set on {}", list, bucket)),
    };
    let found = match node {
        Some(node) => {
            finding(severity, ObjectRef::node(&node.name), summary, vec![unset]).at([Place::node(&node.name)])
        }
        None => finding(severity, ObjectRef::cluster(cluster), summary, vec![unset]).detail(bucket),
    };
    let below = tree.filter(|_| flags.iter().any(|it| it == NOUP)).into_iter().flat_map(|it| it.osds_below(bucket));
    found.at(below.filter(|osd| osd.is_down()).map(|osd| Place::daemon("osd", osd.id))).evidence([line])
}

fn on_classes_and_osds(cluster: &Cluster, dump: &OsdDump) -> Vec<Finding> {
    let mut found = Vec::new();
    let mut add = |name: String, list: String, place: Option<Place>| {
        let unset = unset_flag(cluster, &list.replace(", ", ","), Some(&name));
        let summary = say!("{} is set on {}", list, name);
        let line = Evidence::ceph("osd dump", format!("{name} has flags {list}"));
        let new = finding(Severity::Warning, ObjectRef::cluster(cluster), summary, vec![unset]);
        found.push(new.detail(name).at(place).evidence([line]));
    };
    for (class, flags) in &dump.device_class_flags {
        add(class.clone(), flags.join(", "), None);
    }
    for osd in &dump.osds {
        let flags: Vec<&str> = osd.state.iter().map(String::as_str).filter(|state| HOLD.contains(state)).collect();
        if !flags.is_empty() {
            let place = (flags.contains(&NOUP) && osd.up == 0).then(|| Place::daemon("osd", osd.osd));
            add(format!("osd.{}", osd.osd), flags.join(", "), place);
        }
    }
    found
}
