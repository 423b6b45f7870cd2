//! The guard against the fake API server: what it fixes, what it leaves, and what it does after it was killed.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, ChildStdout, Stdio};
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use rookdoctor::diagnosis::Scope;
use rookdoctor::facts::live::{Options, connect};
use rookdoctor::fix::apply::Pace;
use rookdoctor::fix::journal::Journal;
use rookdoctor::fix::reach::{Reach, needs_a_person};
use rookdoctor::guard::policy::{Hours, Policy};
use rookdoctor::guard::watch::{Guard, Standing};
use rookdoctor::guard::{Told, Word, allowed};
use rookdoctor_engine::lookup;
use serde_json::{Value, json};

use crate::cli;
use crate::fixes::{Fixture, heal};
use crate::rbac::{needs, rights};

const STALE: &str = "story5-kubeovn-after-reboot";
const LEASE: &str = "kubectl-rookdoctor-fix";

/// A node whose ovs-ovn came back stale; with a new pod, everything on it starts automatically.
fn bed() -> Fixture {
    let bed = Fixture::of(STALE);
    bed.double.on("DELETE /api/v1/namespaces/kube-system/pods/ovs-ovn-*", |cluster| heal::node(cluster, "ash-w2"));
    bed
}

/// The program in guard mode.
struct Watcher {
    child: Child,
    out: BufReader<ChildStdout>,
}

impl Watcher {
    fn start(bed: &Fixture, arguments: &str) -> Self {
        let mut command = bed.command(&format!("guard --after 0 -o json {arguments}"));
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let out = BufReader::new(child.stdout.take().unwrap());
        Self { child, out }
    }

    /// Reads up to this word.
    fn until(&mut self, word: &str) -> Value {
        let mut seen = String::new();
        loop {
            let mut line = String::new();
            assert!(self.out.read_line(&mut line).unwrap() > 0, "no {word:?} in {seen}");
            let told: Value = serde_json::from_str(&line).unwrap();
            if told["what"] == word {
                return told;
            }
            seen += &line;
        }
    }
}

impl Drop for Watcher {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Lasting changes, excluding the Lease, the journal and Events.
fn changes(bed: &Fixture) -> Vec<String> {
    bed.changes_made().into_iter().filter(|write| !write.contains("/configmaps")).collect()
}

fn count(bed: &Fixture, what: &str) -> usize {
    changes(bed).iter().filter(|write| write.starts_with(what)).count()
}

/// Asserts that the roles printed for it allow all its requests.
fn fits_its_roles(bed: &Fixture, arguments: &str) {
    let line = format!("manifests --guard {arguments} -n rook-ceph --operator-namespace rook-ceph -o json");
    let list: Value = serde_json::from_slice(&cli::run(&line.split(' ').collect::<Vec<_>>()).stdout).unwrap();
    let granted = rights(list["items"].as_array().unwrap());
    for request in bed.double.requests() {
        // The journal is there before.
        let Some(asked) =
            needs(&request).filter(|asked| (asked.verb.as_str(), asked.resource.as_str()) != ("create", "configmaps"))
        else {
            continue;
        };
        assert!(granted.iter().any(|right| right.allows(&asked)), "{asked:?} is not granted: {request}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_dry_run_only_tells() {
    let bed = bed();
    let mut watcher = Watcher::start(&bed, "--allow OVN007 --dry-run");
    assert_eq!(watcher.until("found")["finding"], "OVN007/Pod/kube-system/ovs-ovn@ash-w2");
    let would = watcher.until("would");
    assert!(would["text"].as_str().unwrap().starts_with("it would restart the ovs-ovn pod on ash-w2"), "{would}");
    bed.until(|| !bed.double.writes().is_empty());
    assert_eq!(bed.double.writes(), ["POST /api/v1/namespaces/rook-ceph/events"], "one Event, and nothing else");
    fits_its_roles(&bed, "OVN007 --dry-run");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_fault_is_mended_when_nobody_is_there() {
    let bed = bed();
    let mut watcher = Watcher::start(&bed, "--allow OVN007,NET002");
    watcher.until("fixing");
    let fixed = watcher.until("fixed");
    assert_eq!(fixed["finding"], "OVN007/Pod/kube-system/ovs-ovn@ash-w2", "{fixed}");
    drop(watcher);
    assert_eq!((count(&bed, "DELETE"), changes(&bed).len()), (1, 3), "{:?}", changes(&bed));
    assert_eq!(bed.double.object("rook-ceph", "leases", LEASE), None, "the Lease is given back");
    fits_its_roles(&bed, "OVN007,NET002");
    // Its changes show up here too and can be rolled back.
    let history = bed.run("fix history -o json").json();
    let item = &history["items"][0];
    assert_eq!((&item["state"], &item["finding"]), (&json!("verified"), &fixed["finding"]), "{history}");
    let id = item["id"].as_str().unwrap();
    assert!(bed.run(&format!("fix undo {id} --yes")).says("changed nothing that can be undone"));
    assert!(bed.run(&format!("fix finish {id} --yes")).says("was begun by a guard"));
    // It is watched, not polled.
    let watched = bed.double.requests().iter().filter(|request| request.contains("watch=true")).count();
    assert!(watched > 0);
}

/// The next guard resumes from the actual state: no pod is restarted twice, and nothing is left half done.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn whoever_was_killed_is_followed_by_one_who_goes_on() {
    let whole = bed();
    Watcher::start(&whole, "--allow OVN007").until("fixed");
    let writes = whole.double.writes();
    for (at, write) in writes.iter().enumerate() {
        let bed = bed();
        bed.double.hold_after(Some(at));
        let first = Watcher::start(&bed, "--allow OVN007");
        bed.until(|| bed.double.holds());
        drop(first);
        bed.double.hold_after(None);
        // Its Lease runs out.
        bed.double.change(|cluster| cluster.remove("rook-ceph", "leases", LEASE));
        let second = Watcher::start(&bed, "--allow OVN007");
        let is_well = || {
            let done = |what: &str| changes(&bed).iter().any(|write| write.starts_with(what));
            done("DELETE") && done("CEPH osd unset-group") && bed.double.object("rook-ceph", "leases", LEASE).is_none()
        };
        bed.until(is_well);
        // After its last change it still has to verify, and to close the journal.
        bed.until(|| {
            let history = bed.run("fix history -o json").json();
            history["items"].as_array().unwrap().iter().all(|item| item["unfinished"] != true)
        });
        drop(second);
        assert_eq!(count(&bed, "DELETE"), 1, "killed before {write}: {:?}", changes(&bed));
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn of_two_guards_one_works() {
    let bed = bed();
    let mut guards = [Watcher::start(&bed, "--allow OVN007"), Watcher::start(&bed, "--allow OVN007")];
    bed.until(|| count(&bed, "CEPH osd unset-group") > 0);
    guards.iter_mut().for_each(|guard| drop(guard.until("found")));
    std::thread::sleep(Duration::from_secs(3));
    drop(guards);
    assert_eq!((count(&bed, "DELETE"), changes(&bed).len()), (1, 3), "{:?}", changes(&bed));
}

/// A Lease expires once it goes unrenewed for its duration, regardless of its holder's clock.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_person_at_work_is_not_disturbed() {
    let bed = bed();
    bed.double.hold_after(Some(1));
    let mut person = bed.command("fix OVN007 --yes").stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
    bed.until(|| bed.double.holds());
    bed.double.hold_after(None);
    bed.double.change(|cluster| {
        cluster.edit("rook-ceph", "leases", LEASE, |lease| {
            lease["spec"]["renewTime"] = "2001-01-01T00:00:00.000000Z".into();
            lease["spec"]["leaseDurationSeconds"] = 5.into();
        });
    });
    let mut guard = Watcher::start(&bed, "--allow OVN007");
    let waits = guard.until("waits");
    assert!(waits["text"].as_str().unwrap().contains("another fix is under way in rook-ceph: double"), "{waits}");
    assert_eq!(changes(&bed), [] as [&str; 0]);
    person.kill().unwrap();
    person.wait().unwrap();
    guard.until("fixed");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn the_policy_is_kept() {
    for (policy, why) in [("--per-day 0", "that is the limit"), ("--hours 00:00-00:01", "UTC only")] {
        let bed = bed();
        // The recorded clock is at 10:42.
        let waits = Watcher::start(&bed, &format!("--allow OVN007 {policy}")).until("waits");
        assert!(waits["text"].as_str().unwrap().contains(why), "{waits}");
        assert_eq!(bed.double.writes(), [] as [&str; 0]);
    }
}

/// Runs the guard in-process with short timeouts until it reports a word.
fn guard_until(bed: &Fixture, code: &str, word: Word) -> Vec<Told> {
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    let (stop, all) = (AtomicBool::new(false), Mutex::new(Vec::new()));
    let options = Options { kubeconfig: Some(bed.double.kubeconfig()), ..Options::default() };
    let standing = Mutex::new(Standing::default());
    runtime.block_on(async {
        let live = connect(&options).await.unwrap();
        let guard = Guard {
            live: &live,
            scope: Scope { apart: true, ..Scope::default() },
            allowed: allowed(&[code.to_owned()]).unwrap(),
            policy: Policy { after: Duration::ZERO, every: Duration::ZERO, per_day: 9, hours: Hours::ALL_DAY },
            dry_run: false,
            pace: Pace { poll: Duration::from_millis(50), verify: Duration::from_millis(500) },
            stop: &stop,
            tell: &|told| {
                stop.fetch_or(told.what == word, Ordering::Relaxed);
                all.lock().unwrap().push(told.clone());
            },
            measure: &|now| standing.lock().unwrap().stopped = now.stopped,
            progress: &|_| {},
        };
        tokio::time::timeout(Duration::from_secs(60), guard.run()).await.expect("it ends").unwrap();
    });
    all.into_inner().unwrap()
}

/// An ineffective fix is rolled back, reported and not retried.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_fix_that_does_not_help_is_taken_back_and_the_last() {
    let bed = Fixture::of("story4-clock-and-pool-app");
    let health = Mutex::new(None);
    bed.double.change(|cluster| *health.lock().unwrap() = cluster.ceph("rook-ceph", "health detail"));
    let health = health.into_inner().unwrap().unwrap();
    bed.double.on("CEPH osd pool application", move |cluster| {
        cluster.edit_ceph("rook-ceph", "health detail", |now| *now = health.clone());
    });
    let told = guard_until(&bed, "CEPH002", Word::Stopped);
    let last = told.last().unwrap();
    assert!(last.text.contains("did not help") && last.text.contains("was taken back"), "{told:?}");
    let made = ["CEPH osd pool application enable", "CEPH osd pool application disable"];
    let done = changes(&bed);
    assert!(done.len() == 2 && done.iter().zip(made).all(|(done, made)| done.starts_with(made)), "{done:?}");
    let events = bed.double.objects("rook-ceph", "events");
    assert!(events.iter().any(|event| event["reason"] == "RookdoctorGuardStopped"), "{events:?}");
    // The next guard knows it, too.
    let told = guard_until(&bed, "CEPH002", Word::Stopped);
    assert!(told.last().unwrap().text.contains("no other fix is applied until that fault is resolved"), "{told:?}");
    assert_eq!(changes(&bed).len(), 2);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_fix_that_removed_its_fault_stays_although_a_consequence_lingers() {
    let bed = Fixture::of(STALE);
    bed.double.on("DELETE /api/v1/namespaces/kube-system/pods/ovs-ovn-*", |cluster| {
        let degraded = cluster.ceph("rook-ceph", "health detail").unwrap()["checks"]["PG_DEGRADED"].clone();
        heal::node(cluster, "ash-w2");
        cluster.edit_ceph("rook-ceph", "health detail", |now| now["checks"]["PG_DEGRADED"] = degraded.clone());
    });
    let told = guard_until(&bed, "OVN007", Word::Fixed);
    assert!(told.iter().any(|it| it.what == Word::Fixed && it.text.contains("still found: CEPH004")), "{told:?}");
    assert!(told.iter().all(|it| it.what != Word::Stopped), "{told:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn fix_that_brings_a_new_root_cause_is_not_verified_although_a_consequence_hides_it_at_first() {
    let bed = Fixture::of(STALE);
    bed.double.on("DELETE /api/v1/namespaces/kube-system/pods/ovs-ovn-*", |cluster| {
        let degraded = cluster.ceph("rook-ceph", "health detail").unwrap()["checks"]["PG_DEGRADED"].clone();
        heal::node(cluster, "ash-w2");
        cluster.edit_ceph("rook-ceph", "health detail", |now| now["checks"]["PG_DEGRADED"] = degraded.clone());
        let detail = "pool 'replicapool' is full (running out of quota)".to_owned();
        cluster.set_health("rook-ceph", "POOL_FULL", Some(("1 pool(s) full".to_owned(), 1, vec![detail])));
    });
    let told = guard_until(&bed, "OVN007", Word::Stopped);
    assert!(told.last().unwrap().text.contains("new root cause CEPH007"), "{told:?}");
    assert!(told.iter().all(|it| it.what != Word::Fixed), "{told:?}");
}

/// Fixes that the guard may apply are declared up front, and the applied plan (the only one in this journal) matches.
pub fn keeps_to_its_reach(journal: &Path, case: &str) {
    let history = Journal::below(journal).history().unwrap();
    let run = &history.runs[0];
    let check = lookup::check(run.begun.finding.split('/').next().unwrap()).unwrap();
    // A plan from the knowledge files may belong to a check that has none of its own, and so no reach.
    if check.cures.map(Reach::of).is_some_and(|reach| !matches!(reach, Reach::Attended(_))) {
        assert_eq!(needs_a_person(&run.begun.plan), None, "{case}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_needs_a_person_is_refused_with_the_reason() {
    for (arguments, why) in [
        ("manifests --guard CEPH013", "the fix of CEPH013 needs a person who watches: an archived report"),
        ("manifests --guard OVN007,MON001", "MON001 has no fix that a program could make"),
        ("guard --allow NET007", "the fix of NET007 needs a person who watches"),
        ("guard --allow OVN007 --example healthy-multus-kubeovn", "`guard` fixes a live cluster"),
        ("guard", "--allow"),
        ("guard --allow OVN007 --hours 22", "is not a time window"),
        ("manifests --per-day 1", "--guard"),
    ] {
        let output = cli::run(&arguments.split(' ').collect::<Vec<_>>());
        let said = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(output.status.code() == Some(64) && said.contains(why), "{arguments}: {said}");
    }
}
