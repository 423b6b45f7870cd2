use jiff::{SignedDuration, Timestamp};

use crate::activity::of_crashes;
use crate::check;
use crate::check::{Activity, Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::ceph::health::{raised, unless_muted};
use crate::cluster::names::grouped;
use crate::cure::commands::{ceph, ceph_call};
use crate::facts::{Facts, Gap, Settled, optional};
use crate::hazard::Hazard;
use crate::objects::ceph;
use crate::operation::CephChange;
use crate::say;
use crate::shell::Effect;

check! {
    /// # What it finds
    /// A daemon or mgr module crashed recently, and the report is not archived.
    ///
    /// # What it looks at
    /// The health codes RECENT_CRASH and RECENT_MGR_MODULE_CRASH: unarchived crash reports from the last two weeks, by
    /// daemon, and when the newest was written. The crashes count as over once the daemon is Ready in a new pod, or its
    /// crash loop has stopped.
    ///
    /// # Why it matters
    /// A crash within the last day may still be recurring. An older crash of a daemon that has been healthy since is
    /// only a reminder, and keeps the cluster in HEALTH_WARN until someone archives it: that is informational.
    ///
    /// # Confirm by hand
    /// `ceph crash ls-new`, `ceph crash info <id>`.
    ///
    /// # Fix
    /// Read the report (its `backtrace` and `assert_msg`), search Ceph's tracker for the assertion, then archive it.
    /// `kubectl rookdoctor fix CEPH013` archives the reports of one daemon if the last crash is a day old, or an hour
    /// old and the daemon is healthy. A report cannot be unarchived; it stays readable for a year.
    ///
    /// # References
    /// Ceph: health code RECENT_CRASH, "Crash Module" (`mgr/crash/warn_recent_interval`, two weeks).
    "CEPH013" "recent-crash" Ceph,
    needs: [CephHealth, MgrPods, Logs],
    breaks: Clean,
    cures: ArchiveCrashes,
}

/// So old a crash is no longer news.
pub const FRESH: SignedDuration = SignedDuration::from_hours(24);
/// After so long a daemon that is healthy has got over it.
pub const SETTLED: SignedDuration = SignedDuration::from_hours(1);
/// The code for modules of the mgr, whose reports name the module.
pub const MODULES: &str = "RECENT_MGR_MODULE_CRASH";
/// Ceph's label for a crash report without a daemon name.
const UNIDENTIFIED: &str = "unidentified daemon";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, health) = (facts.cluster()?, facts.ceph_health()?);
    let codes = raised(health, &["RECENT_CRASH", MODULES]);
    let mut findings = Vec::new();
    for (code, check) in codes {
        let daemons = grouped(check.details().filter_map(Crash::of).map(|crash| (crash.daemon, crash)));
        let remedy = |ids: &[&str]| {
            let archive = |id: &&str| ceph(cluster, CephChange::ArchiveCrash((*id).to_owned()));
            let read = ceph_call(Effect::Reads, cluster, "crash info <id>");
            let remedy = Remedy::guided(say!("read the report and archive it once you understand it"))
                .step(read.when("to read them, with an id that ceph crash ls lists"));
            match ids {
                [] => remedy
                    .step(ceph_call(Effect::Changes, cluster, "crash archive-all").with_hazard(Hazard::Irreversible)),
                ids => remedy.steps(ids.iter().map(archive)),
            }
        };
        let object = ObjectRef::cluster(cluster);
        if daemons.is_empty() {
            // Daemon and time are not reported, so treat it as new.
            let summary = say!("{}", check.summary.message);
            let finding =
                Finding::new(unless_muted(check, Severity::Warning), object.clone(), summary, remedy(&[])).detail(code);
            findings.push(finding.evidence([Evidence::ceph("health detail", &check.summary.message)]));
        }
        for (daemon, crashes) in daemons {
            let last = crashes.iter().filter_map(|crash| crash.at).max();
            // A report without a time counts as news.
            let old = crashes.iter().all(|crash| crash.at.is_some_and(|at| facts.now().duration_since(at) > FRESH));
            let severity = unless_muted(check, if old { Severity::Info } else { Severity::Warning });
            let of_module = crashes.first().is_some_and(|crash| crash.module.is_some());
            let who = if of_module { say!("a module of {}", daemon) } else { say!("{}", daemon) };
            let summary = if crashes.len() == 1 {
                say!("{} crashed, and the report has not been reviewed", who)
            } else {
                say!("{} crashed {} times, and the reports have not been reviewed", who, crashes.len())
            };
            let quotes = crashes.iter().rev().take(3).map(|it| Evidence::ceph("health detail", it.text).at(it.at));
            let settled = last.is_some_and(|at| facts.now().duration_since(at) > SETTLED);
            let timed = crashes.iter().all(|crash| crash.at.is_some());
            let may = !cluster.external && timed && settled && (old || tells_if_well(daemon));
            let ids = if may { report_ids(facts, code, daemon)? } else { None };
            let remedy = match ids.as_deref() {
                Some([]) => remedy(&[])
                    .not_auto(say!("all crash reports for {} are archived: the warning clears on its own", daemon)),
                Some(ids) => remedy(ids).auto(),
                None if timed && settled => remedy(&[]),
                None => remedy(&[]).not_auto(say!(
                    "{} crashed within the last hour, or at an unknown time: it may crash again",
                    daemon
                )),
            };
            let finding = Finding::new(severity, object.clone(), summary, remedy).detail(format!("{code} {daemon}"));
            // Only the warning is left, so nothing is searched for.
            let finding = if ids.is_some_and(|it| it.is_empty()) { finding.inferred() } else { finding };
            let error = if of_module { module_error(facts, daemon)? } else { None };
            let place = (daemon != UNIDENTIFIED).then(|| Place::Daemon(daemon.to_owned()));
            let mut times: Vec<Timestamp> = crashes.iter().filter_map(|crash| crash.at).collect();
            times.sort();
            let activity = match &place {
                _ if old => Activity::Over,
                Some(place) if timed && !cluster.external => of_crashes(facts, place, &times)?,
                _ => Activity::Current,
            };
            let finding = Finding { activity, ..finding };
            findings.push(finding.at(place).since(last).evidence(error).evidence(quotes));
        }
    }
    Ok(Answered::judged(findings))
}

/// The reports of a daemon that are not archived. `None` if they were not read, or are so many that a person should look into them.
fn report_ids<'s>(facts: &Facts<'s>, code: &str, daemon: &str) -> Result<Option<Vec<&'s str>>, Gap> {
    const MANY: usize = 32;
    // Only a mgr answers, and without one the command waits.
    let facts = facts.fresh();
    let has_mgr = optional(facts.ceph_status())?.is_some_and(|it| it.mgrmap.available);
    let all = if has_mgr { optional(facts.crashes())? } else { None };
    let ids =
        Vec::from_iter(all.into_iter().flatten().filter(|it| is_of(it, code, daemon)).map(|it| it.crash_id.as_str()));
    Ok((all.is_some() && ids.len() <= MANY).then_some(ids))
}

/// A report that counts for this finding and whose id is one.
fn is_of(crash: &ceph::Crash, code: &str, daemon: &str) -> bool {
    let whose = if crash.entity_name.is_empty() { UNIDENTIFIED } else { &crash.entity_name };
    let is_id = crash.crash_id.starts_with(|c: char| c.is_ascii_digit())
        && crash.crash_id.chars().all(|c| c.is_ascii_alphanumeric() || "-_.:".contains(c));
    whose == daemon && crash.archived.is_empty() && crash.mgr_module.is_empty() != (code == MODULES) && is_id
}

/// The last line of the Python error that a module of this mgr ended with.
fn module_error(facts: &Facts<'_>, daemon: &str) -> Result<Option<Evidence>, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let rows = facts.mgr_pods()?;
    let row = rows.iter().find(|row| row.daemon_id("rook-ceph-mgr-") == daemon.strip_prefix("mgr."));
    let Some(row) = row else { return Ok(None) };
    let Ok(log) = facts.log(ns, &row.name, "mgr").settled()? else { return Ok(None) };
    let trace = log.lines.iter().rposition(|line| line.text.contains("Traceback (most recent call last)"));
    let error = trace.and_then(|at| log.lines[at + 1..].iter().find(|line| names_error(&line.text)));
    Ok(error.or_else(|| log.last("Error: ")).map(|line| Evidence::log(ns, &row.name, "mgr", line)))
}

/// `orchestrator._interface.NoOrchestrator: No orchestrator configured`: the last line of a trace is not indented.
fn names_error(line: &str) -> bool {
    let name = line.split(':').next().unwrap_or_default();
    let is_name = name.chars().all(|c| c.is_alphanumeric() || c == '_' || c == '.');
    is_name && name.starts_with(|c: char| c.is_alphabetic())
}

/// Whether this daemon's health can be queried.
fn tells_if_well(daemon: &str) -> bool {
    daemon.split_once('.').is_some_and(|(kind, _)| ["osd", "mon", "mgr", "mds"].contains(&kind))
}

/// `osd.3 crashed on host node-a at 2026-11-21T20:12:38.715393Z`, or
/// `mgr module volumes crashed in daemon mgr.a on host node-a at …`
pub(crate) struct Crash<'h> {
    pub daemon: &'h str,
    module: Option<&'h str>,
    pub at: Option<Timestamp>,
    pub text: &'h str,
}

impl<'h> Crash<'h> {
    pub fn of(text: &'h str) -> Option<Self> {
        let (who, rest) = text.split_once(" crashed ")?;
        let module = who.strip_prefix("mgr module ");
        let daemon = match module {
            Some(_) => rest.strip_prefix("in daemon ")?.split_whitespace().next()?,
            None => who,
        };
        let at = text.rsplit_once(" at ").and_then(|(_, at)| at.parse().ok());
        (!daemon.contains(' ') || daemon == UNIDENTIFIED).then_some(Self { daemon, module, at, text })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_trace_ends_with_the_name_of_an_error() {
        assert!(names_error("orchestrator._interface.NoOrchestrator: No orchestrator configured"));
        assert!(names_error("KeyError: 'a b'"));
        assert!(!names_error("  File \"/usr/share/ceph/mgr/orchestrator/_interface.py\", line 1488, in inner"));
        assert!(!names_error("debug 2022-11-16T04:53:05.027+0000 7f2d0b2b1700  0 [dashboard ERROR exception]"));
    }

    #[test]
    fn only_reports_of_the_finding_count() {
        let plain = ceph::Crash {
            crash_id: "2024-07-09T05:12:44.120331Z_5a0e".into(),
            entity_name: "mgr.a".into(),
            ..Default::default()
        };
        let module = ceph::Crash { mgr_module: "volumes".into(), ..plain.clone() };
        let archived = ceph::Crash { archived: "2024-07-09 06:00:00.000000".into(), ..plain.clone() };
        let hostile = ceph::Crash { crash_id: "--all".into(), ..plain.clone() };
        let nameless = ceph::Crash { entity_name: String::new(), ..plain.clone() };
        assert!(is_of(&plain, "RECENT_CRASH", "mgr.a") && !is_of(&plain, MODULES, "mgr.a"));
        assert!(is_of(&module, MODULES, "mgr.a") && !is_of(&module, "RECENT_CRASH", "mgr.a"));
        assert!(is_of(&nameless, "RECENT_CRASH", UNIDENTIFIED) && !is_of(&plain, "RECENT_CRASH", "osd.1"));
        assert!(!is_of(&archived, "RECENT_CRASH", "mgr.a") && !is_of(&hostile, "RECENT_CRASH", "mgr.a"));
    }

    #[test]
    fn a_detail_tells_who_and_when() {
        let crash = Crash::of("osd.3 crashed on host node-a at 2026-11-21T20:12:38.715393Z").unwrap();
        assert_eq!((crash.daemon, crash.module), ("osd.3", None));
        assert!(crash.at.is_some());
        let module = "mgr module volumes crashed in daemon mgr.a on host node-a at 2026-11-21T19:16:50.591765Z";
        let crash = Crash::of(module).unwrap();
        assert_eq!((crash.daemon, crash.module), ("mgr.a", Some("volumes")));
        let nameless =
            Crash::of("unidentified daemon crashed on host (unknown) at 2026-11-21T20:12:38.715393Z").unwrap();
        assert_eq!(nameless.daemon, UNIDENTIFIED);
        assert!(Crash::of("1 daemons have recently crashed").is_none());
    }
}
