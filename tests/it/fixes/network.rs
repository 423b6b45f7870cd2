//! The cures of the pod network and of host ports.

use std::time::Duration;

use serde_json::{Value, json};

use super::{Fixture, capture, tree};

const POOL: (&str, &str, &str) = ("kube-system", "ippools", "192.168.140.0-24");

/// The plan or the refusal of a dry run, with its guards.
fn plan(fixture: &Fixture, arguments: &str) -> String {
    let proposals = fixture.proposals(arguments);
    assert_eq!(fixture.double.writes(), [] as [&str; 0]);
    Value::from(proposals).to_string()
}

/// No pod waits, so the first run only records what it sees.
fn seen_before(scenario: &str) -> Fixture {
    let fixture = Fixture::of(scenario);
    assert!(fixture.run("fix NET015 --yes").says("try again in ten minutes"));
    assert_eq!(fixture.double.writes(), [] as [&str; 0]);
    fixture.double.advance(Duration::from_secs(11 * 60));
    fixture
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn leaks_are_released_at_once_for_a_pod_that_waits() {
    let plan = plan(&Fixture::serve(capture("whereabouts-range-leaked")), "NET015");
    assert!(plan.contains("from the allocations of") && !plan.contains("try again in ten minutes"), "{plan}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn all_leaks_of_a_full_range_are_released() {
    let fixture = seen_before("NET015-range-full-of-leaks");
    let allocations = || fixture.double.object(POOL.0, POOL.1, POOL.2).unwrap()["spec"]["allocations"].clone();
    let mut expected = allocations();
    json_patch::merge(&mut expected, &json!({"18": null, "19": null, "20": null}));
    let ran = fixture.run("fix NET015 --yes");
    assert_eq!((ran.code, allocations()), (Some(0), expected), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn reservations_without_an_allocation_are_released() {
    let fixture = seen_before("NET015-reservations-fill-the-range");
    let ran = fixture.run("fix NET015 --yes");
    assert_eq!((ran.code, fixture.changes_made().len()), (Some(0), 3), "{ran:?}");
    assert!(fixture.changes_made().iter().all(|it| it.contains("overlappingrangeipreservations")));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn holder_may_stop_only_if_no_active_pg_stops_with_it() {
    let answered = |answer: Value| {
        let mut tree = tree("NET024-whereabouts-gave-it-twice");
        let directory = "ceph/namespaces/rook-ceph/must_gather_commands_json_output";
        tree.write(&format!("{directory}/ceph_osd_ok-to-stop_1_--format_json-pretty"), answer.to_string().into());
        Fixture::serve(tree).run("fix NET024 --dry-run -v")
    };
    let inactive =
        answered(json!({"num_not_ok_pgs": 2, "bad_already_inactive": ["2.0", "2.1"], "bad_become_inactive": ["2.1"]}));
    assert!(inactive.says("2 PGs that are inactive already") && !inactive.says("Blocked"), "{inactive:?}");
    let active =
        answered(json!({"num_not_ok_pgs": 2, "bad_already_inactive": ["2.0"], "bad_become_inactive": ["2.1"]}));
    assert!(active.says("Blocked") && !active.says("inactive already"), "{active:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn registrar_moves_in_its_own_driver_and_only_its_failing_pod_restarts() {
    let plan = plan(&Fixture::serve(capture("csi-registrars-share-port")), "CSI005");
    assert!(plan.contains("rook-ceph.cephfs.csi.ceph.com") && plan.contains("no longer uses port 9809"), "{plan}");
    assert!(!plan.contains("delete pod rook-ceph.rbd") && !plan.contains("systemctl"), "{plan}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn why_walks_the_network_of_a_pod_up_to_its_master() {
    let ran = Fixture::of("NET013-vlan-lost").run("why pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv -o json");
    assert!(ran.says("master storage"), "{ran:?}");
}
