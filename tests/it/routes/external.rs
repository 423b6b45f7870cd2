//! The connections to an external cluster.

use rookdoctor::facts::archive::Tree;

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
