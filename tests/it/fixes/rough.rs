//! Servers that refuse, are busy, or go away in the middle of a fix.

use std::process::Command;

use super::{Fixture, heal, tree};
use crate::api;
use crate::double::{Act, Double, Fault, Faults};

const STALE: &str = "story5-kubeovn-after-reboot";
const PODS: &str = "/api/v1/namespaces/kube-system/pods";

/// A cluster that a fix of OVN007 heals, behind a server with this fault.
fn stale(fault: Fault) -> Fixture {
    let double = Double::serve(tree(STALE), Faults::some([fault]));
    double.on(&format!("DELETE {PODS}/ovs-ovn-*"), |cluster| heal::node(cluster, "ash-w2"));
    Fixture::with(double)
}

/// So many requests begin so.
fn asked(fixture: &Fixture, request: &str) -> usize {
    fixture.double.requests().iter().filter(|made| made.starts_with(request)).count()
}

/// A policy says no with the status of a patch that came too late. Nothing has changed meanwhile, and asking again
/// changes nothing.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_the_server_refuses_is_told_and_not_called_done() {
    let fixture = stale(Fault::at(PODS, Act::Refuse(422)).method("DELETE"));
    let tried = fixture.run("fix OVN007 --dry-run=server");
    assert!(tried.code == Some(5) && tried.says("denied request: keep it"), "{tried:?}");
    let ran = fixture.run("fix OVN007 --yes");
    assert!(ran.code == Some(4) && ran.says("the server refuses it") && ran.says("denied request"), "{ran:?}");
    assert_eq!(asked(&fixture, &format!("DELETE {PODS}/ovs-ovn-")), 2, "once tried, once meant");

    let nads = "/apis/k8s.cni.cncf.io/v1/namespaces/rook-ceph/network-attachment-definitions";
    let faults = Faults::some([Fault::at(nads, Act::Refuse(422)).method("PATCH")]);
    let fixture = Fixture::with(Double::serve(tree("NET007-new-cluster"), faults));
    let ran = fixture.run("fix NET007 --yes");
    assert!(ran.says("the server refuses it") && !ran.says("changed meanwhile"), "{ran:?}");
    assert_eq!(asked(&fixture, "PATCH"), 1);
}

/// An API server that shuts down sends everybody away for some seconds.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn who_is_sent_away_comes_back() {
    let fixture = stale(Fault::at(PODS, Act::Busy(1)).method("DELETE").times(2));
    let ran = fixture.run("fix OVN007 --yes");
    assert!(ran.code == Some(0) && ran.says("fixed and verified"), "{ran:?}");
    assert_eq!(asked(&fixture, &format!("DELETE {PODS}/ovs-ovn-")), 3);
    let exec = "/api/v1/namespaces/rook-ceph/pods/*/exec";
    let fixture = stale(Fault::at(exec, Act::Busy(1)).query("set-group").times(2));
    let ran = fixture.run("fix OVN007 --yes");
    assert_eq!(ran.code, Some(0), "{ran:?}");
}

/// Leftovers of a killed fix may be the only problem, and no check looks for them.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_was_broken_off_comes_first() {
    let fixture = Fixture::of(STALE);
    assert!(fixture.killed_after(3, "fix OVN007 --yes"), "{:?}", fixture.double.writes());
    fixture.double.change(|cluster| heal::node(cluster, "ash-w2"));
    let id = fixture.unfinished().unwrap();
    for (arguments, code) in [("fix", 5), ("fix OVN007", 5), ("fix NET007", 5), ("fix OVN007 --dry-run", 0)] {
        let ran = fixture.run(arguments);
        let told = ran.says("an earlier fix is unfinished") && ran.says(&format!("fix finish {id}"));
        assert!(ran.code == Some(code) && told, "{arguments}: {ran:?}");
    }
    assert_eq!(fixture.run("fix -o json").json()["unfinished"], serde_json::json!([id]));
    let finished = fixture.run(&format!("fix finish {id} --yes"));
    assert_eq!(finished.code, Some(0), "{finished:?}");
    assert!(fixture.run("fix OVN007").says("OVN007 found nothing: there is nothing to fix"));
}

/// The process that applies a fix is the only one that does.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_fix_that_runs_is_not_finished_by_another() {
    let fixture = Fixture::of(STALE);
    fixture.double.hold_after(Some(3));
    let mut first = fixture.command("fix OVN007 --yes").spawn().unwrap();
    fixture.until(|| fixture.double.holds());
    fixture.double.hold_after(None);
    let id = fixture.unfinished().unwrap();
    let second = fixture.run(&format!("fix finish {id} --yes"));
    let other = fixture.run("fix OVN007 --yes");
    first.kill().unwrap();
    first.wait().unwrap();
    assert!(second.says(&format!("another process applies {id} now")), "{second:?}");
    assert!(other.code == Some(5) && other.says("another process is currently applying a fix"), "{other:?}");
}

/// A script has no journal: it reverts its temporary settings however it exits.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_script_that_stops_takes_back_what_it_set() {
    let fixture = Fixture::of(STALE);
    let script = fixture.run("fix OVN007 --script");
    // The pod is removed but nothing recovers: every wait in the script fails.
    let impatient = script.stdout.replace("-lt 600", "-lt 0").replace("--timeout=10m", "--timeout=1s");
    let path = fixture.state().join("fix.sh");
    std::fs::write(&path, &impatient).unwrap();
    let mut bash = Command::new("timeout");
    let ran = api::on_path(bash.args(["60", "bash", "-x"]).arg(&path), &fixture.double).output().unwrap();
    assert!(!ran.status.success(), "{ran:?}");
    let ceph: Vec<String> = fixture.changes_made().into_iter().filter(|write| write.starts_with("CEPH")).collect();
    let [set, unset] = &ceph[..] else { panic!("{ceph:?}\n{impatient}") };
    assert!(set.contains("set-group noout osd.1 osd.4") && unset.contains("unset-group noout osd.1 osd.4"), "{ceph:?}");
}
