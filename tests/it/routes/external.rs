//! The connections to an external cluster.

use rookdoctor::facts::archive::Tree;
use serde_json::json;

use super::{PROBE, each, edited, outcomes, roots, walk};
use crate::fixes::capture;

const BLOCKED: &str = "external-osd-ports-blocked";

/// Only the connections to these ports fail, with this error.
fn with_error(ports: impl Fn(u16) -> bool, error: &str) -> Tree {
    edited(capture(BLOCKED), &[PROBE], |seen| {
        each(&mut seen["ways"], |way| {
            let port = way["to"].as_str().unwrap().rsplit(' ').next().unwrap().parse().unwrap();
            way["error"] = if ports(port) { error } else { "" }.into();
        });
    })
}

#[test]
fn walk_ends_at_the_osds() {
    let (code, hops) = walk(capture(BLOCKED));
    assert_eq!((code, outcomes(&hops)), (Some(2), vec!["passed", "passed", "passed", "passed", "failed"]));
    assert!(hops[4]["name"] == "connects to osd" && hops[4]["repeat"].is_string(), "{hops:?}");
}

#[test]
fn blocked_port_of_the_mons_is_named_before_the_osds() {
    let roots = roots(with_error(|port| port != 6789, "timeout"));
    assert!(
        roots.contains("cannot connect to mon.") && roots.contains("port 3300") && !roots.contains("osd."),
        "{roots}"
    );
}

#[test]
fn open_ports_and_one_daemon_that_refuses_are_no_fault_of_the_network() {
    assert!(!roots(with_error(|_| false, "")).contains("NET027"));
    assert!(!roots(with_error(|port| port >= 6800, "refused")).contains("NET027"));
    assert!(roots(with_error(|port| port >= 6800, "no route")).starts_with("NET027"));
}

/// A pod on node3 waits for `shared`, and reaches the MDS of only one of two filesystems.
fn with_two_filesystems(blocked: &str, open: &str) -> Tree {
    let tree = edited(capture("node-cannot-reach-mds"), &["cephclusters"], |it| {
        it["items"][0]["spec"]["external"] = json!({"enable": true});
    });
    let tree = edited(tree, &["ceph_fs_dump"], |it| {
        let other =
            it["filesystems"][0].to_string().replace("10.244.1.11", "10.244.1.99").replace("shared-a", "other-a");
        it["filesystems"].as_array_mut().unwrap().push(serde_json::from_str(&other).unwrap());
        it["filesystems"][0]["mdsmap"]["fs_name"] = blocked.into();
        it["filesystems"][1]["mdsmap"]["fs_name"] = open.into();
    });
    edited(tree, &[PROBE, "nodeplugin-rfdtl"], |seen| {
        let ways = seen["ways"].as_array_mut().unwrap();
        let mut way = ways.iter().find(|it| it["to"] == "10.244.1.11 6800").unwrap().clone();
        (way["to"], way["error"]) = ("10.244.1.99 6800".into(), "".into());
        ways.push(way);
    })
}

#[test]
fn only_the_mds_of_the_awaited_filesystem_is_required() {
    let needed = roots(with_two_filesystems("shared", "other"));
    assert!(needed.contains("cannot connect to mds.shared-a at port 6800"), "{needed}");
    let unneeded = roots(with_two_filesystems("other", "shared"));
    assert!(!unneeded.contains("NET027"), "{unneeded}");
}
