//! Planned work against the fake API server, on a capture of four nodes with one OSD each. It is killed before each of its writes.

use std::collections::BTreeMap;
use std::time::Duration;

use rookdoctor::facts::archive::Tree;
use rookdoctor_kube::serve::exec::Ran;
use serde_json::{Value, json};

use crate::double::state::Changed;
use crate::fixes::{Fixture, capture};
use crate::support::{self, one_in};

const NS: &str = "rook-ceph";
const FOUR_NODES: &str = "../work-1/four-nodes";
const RETIRE: &str = "retire node/node4 --set accept=irreversible";

type State = BTreeMap<String, Value>;

fn serve(tree: Tree) -> Fixture {
    let fixture = Fixture::serve(tree);
    // Nothing detaches them here.
    for it in fixture.double.objects("", "volumeattachments") {
        fixture
            .double
            .change(|cluster| cluster.remove("", "volumeattachments", it["metadata"]["name"].as_str().unwrap()));
    }
    let follow = |cluster: &mut Changed<'_>| {
        [NS, "default", "kube-system"].into_iter().for_each(|ns| cluster.schedule(ns));
        let is_up =
            cluster.object(NS, "deployments.apps", "rook-ceph-osd-3").is_some_and(|it| it["spec"]["replicas"] == 1);
        let set = |all: &mut Value, id: &str, key: &str, value: Value| {
            all.as_array_mut().unwrap().iter_mut().filter(|it| it[id] == 3).for_each(|it| it[key] = value.clone());
        };
        cluster.edit_ceph(NS, "osd dump", |dump| set(&mut dump["osds"], "osd", "up", u8::from(is_up).into()));
        cluster.edit_ceph(NS, "osd tree", |tree| {
            set(&mut tree["nodes"], "id", "status", if is_up { "up" } else { "down" }.into())
        });
    };
    for request in ["PATCH ", "PUT /apis/apps", "POST /api/v1/namespaces/*/pods"] {
        fixture.double.on(request, follow);
    }
    fixture.double.on("DELETE /api/v1/nodes", |cluster: &mut Changed<'_>| {
        [NS, "default", "kube-system"].into_iter().for_each(|ns| cluster.collect_pods(ns, "node4"));
    });
    fixture.double.program(|command| {
        let answers = [("osd safe-to-destroy", r#"{"safe_to_destroy": [3]}"#), ("</proc/mounts", "end\n")];
        let (_, answer) = answers
            .iter()
            .find(|(part, _)| command.several().is_none() && command.words.iter().any(|it| it.contains(part)))?;
        Some(Ran { stdout: answer.as_bytes().into(), ..Ran::default() })
    });
    fixture
}

fn tree(fixture: &Fixture) -> Tree {
    let mut tree = Tree::default();
    fixture.double.change(|cluster| tree = cluster.tree());
    tree
}

/// All that planned work may change.
fn state(fixture: &Fixture) -> State {
    let mut state = State::new();
    let name = |it: &Value| it["metadata"]["name"].as_str().unwrap().to_owned();
    for it in [NS, "default"].into_iter().flat_map(|ns| fixture.double.objects(ns, "deployments.apps")) {
        state.insert(name(&it), json!([it["spec"]["replicas"], it["metadata"]["labels"]]));
    }
    state.extend(
        fixture
            .double
            .objects("", "nodes")
            .iter()
            .map(|it| (format!("node/{}", name(it)), (it["spec"]["unschedulable"] == true).into())),
    );
    state.insert("storage".into(), fixture.double.object(NS, "cephclusters", NS).unwrap()["spec"]["storage"].take());
    fixture.double.change(|cluster| {
        let (dump, tree) = (cluster.ceph(NS, "osd dump").unwrap(), cluster.ceph(NS, "osd tree").unwrap());
        state.insert("flags".into(), dump["flags"].clone());
        state.extend(
            dump["osds"]
                .as_array()
                .unwrap()
                .iter()
                .map(|it| (format!("flags of osd.{}", it["osd"]), it["state"].clone())),
        );
        state.extend(
            tree["nodes"]
                .as_array()
                .unwrap()
                .iter()
                .map(|it| (it["name"].as_str().unwrap().into(), it["crush_weight"].as_f64().into())),
        );
    });
    state
}

fn stored(fixture: &Fixture) -> Option<Value> {
    fixture.double.object(NS, "configmaps", "rookdoctor-work").map(|it| it["data"]["work.json"].clone())
}

/// Does whatever is asked of the person by doing nothing.
fn finish(fixture: &Fixture, command: &str) {
    let mut ran = fixture.run(&format!("{command} --yes -o json --timeout 4m"));
    while ran.json()["state"] == "waiting" {
        ran = fixture.run("resume --yes -o json --timeout 4m");
    }
    assert_eq!(
        (ran.code, &ran.json()["state"], stored(fixture)),
        (Some(0), &json!("finished"), None),
        "{command}: {}",
        ran.json()["summary"]
    );
}

/// The cluster after each write but those of the Lease. Every write is made by a new process, which is then killed.
fn killed_at_each_write(fixture: &Fixture, command: &str) -> Vec<Tree> {
    let count = || fixture.double.writes().iter().filter(|it| !it.contains("/leases")).count();
    let seen = || {
        (state(fixture), stored(fixture), fixture.double.writes().iter().filter(|it| it.ends_with("/eviction")).count())
    };
    let (mut trees, mut writes) = (Vec::new(), 1);
    while trees.is_empty() || stored(fixture).is_some() {
        let before = seen();
        fixture
            .killed_after(writes, &format!("{} --yes --timeout 4m", if trees.is_empty() { command } else { "resume" }));
        match seen() == before {
            true => writes += 1,
            false => trees.push(tree(fixture)),
        }
        assert!(writes < 8 && count() < 2000, "no progress: {:?}", fixture.run("resume --yes --timeout 10s"));
    }
    trees
}

/// From another computer, two days later.
fn is_reported_and_aborted(tree: Tree, is_clean: impl Fn(&State) -> bool) {
    let fixture = serve(tree);
    let Some(work) = stored(&fixture) else { return assert!(is_clean(&state(&fixture))) };
    fixture.double.advance(Duration::from_secs(2 * 86400));
    let ran = fixture.run("diagnose --only OPR019 -o json");
    assert!(ran.says("planned work seems forgotten") && ran.code == Some(1), "{ran:?}");
    finish(&fixture, "abort");
    assert!(is_clean(&state(&fixture)), "after {work}: {:#?}", state(&fixture));
}

fn is_restored_from_each_write(command: &str, at_least: usize) {
    let fixture = serve(capture(FOUR_NODES));
    let before = state(&fixture);
    let trees = killed_at_each_write(&fixture, command);
    assert!(trees.len() >= at_least, "{}", trees.len());
    assert_eq!(state(&fixture), before);
    one_in(25, 0, trees).into_iter().for_each(|it| is_reported_and_aborted(it, |after| *after == before));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_killed_drain_is_resumed_or_aborted() {
    is_restored_from_each_write("drain node1", 20);
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn a_killed_shutdown_is_resumed_or_aborted() {
    is_restored_from_each_write("shutdown", 60);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_cluster_that_is_shut_down_has_no_fault_and_starts_again() {
    let fixture = serve(capture(FOUR_NODES));
    let before = state(&fixture);
    let ran = fixture.run("shutdown --yes -o json --timeout 1m");
    assert_eq!(ran.json()["state"], "waiting", "{}", ran.json()["summary"]);
    assert_eq!(state(&fixture)["rook-ceph-mon-a"][0], 0);
    let ran = fixture.run("diagnose");
    assert!(ran.says("shut down and start") && ran.says("kubectl rookdoctor resume"), "{ran:?}");
    assert!(ran.code != Some(0) && !ran.says("ROOT CAUSE") && !ran.says("--replicas"), "{ran:?}");
    let ran = fixture.run("start --yes -o json --timeout 1m");
    assert_eq!(ran.json()["state"], "finished", "{}", ran.json()["summary"]);
    assert_eq!(state(&fixture), before);
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn a_killed_retirement_is_resumed_or_aborted() {
    let fixture = serve(capture(FOUR_NODES));
    let before = state(&fixture);
    let trees = killed_at_each_write(&fixture, RETIRE);
    let retired = without_node4(&before);
    assert_eq!(state(&fixture), retired);
    // After the purge, an abort removes nothing more, and leaves nothing paused.
    let is_clean = |after: &State| match after.contains_key("osd.3") {
        true => *after == before,
        false => {
            retired.iter().all(|(key, value)| after[key] == *value) && after.get("node/node4") != Some(&true.into())
        }
    };
    trees.into_iter().for_each(|it| is_reported_and_aborted(it, is_clean));
}

fn without_node4(before: &State) -> State {
    let mut retired = before.clone();
    for gone in ["node/node4", "node4", "osd.3", "flags of osd.3", "rook-ceph-osd-3"] {
        retired.remove(gone).unwrap();
    }
    retired.get_mut("storage").unwrap()["nodes"].as_array_mut().unwrap().retain(|it| it["name"] != "node4");
    retired
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_retired_node_leaves_nothing_behind() {
    let fixture = serve(capture(FOUR_NODES));
    let retired = without_node4(&state(&fixture));
    finish(&fixture, RETIRE);
    assert_eq!(state(&fixture), retired);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn what_cannot_end_well_or_is_not_confirmed_changes_nothing() {
    for (cluster, command, code, says) in [
        ("healthy-with-volumes", "retire osd.0 --yes --set accept=irreversible", 5, "too few failure domains"),
        ("osd-scaled-0", "shutdown --yes", 5, "is not up"),
        (FOUR_NODES, "retire osd.9 --yes", 5, "there is no osd.9"),
        (FOUR_NODES, "retire osd.3 --yes", 5, "--set accept=irreversible"),
        (FOUR_NODES, "drain node9 --yes", 64, "no node is called"),
        (FOUR_NODES, "drain node1", 5, "add --yes"),
        (FOUR_NODES, "drain node1 --dry-run", 0, "dry run"),
        (FOUR_NODES, "shutdown --script", 0, "osd set noout"),
        (FOUR_NODES, "abort --yes", 0, "no planned work is open"),
    ] {
        let fixture = serve(capture(cluster));
        let ran = fixture.run(command);
        assert!(ran.code == Some(code) && ran.says(says) && fixture.double.writes().is_empty(), "{command}: {ran:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_script_does_not_need_the_operator_that_it_stops() {
    let fixture = serve(capture(FOUR_NODES));
    for command in ["shutdown", RETIRE] {
        let script = fixture.run(&format!("{command} --script")).stdout;
        assert!(script.contains("\nceph osd ") && !script.contains("exec deploy/rook-ceph-operator"), "{script}");
        assert!(std::process::Command::new("bash").args(["-n", "-c", &script]).status().unwrap().success(), "{script}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn a_missing_permission_is_found_before_the_first_write() {
    let fixture = serve(capture(FOUR_NODES));
    fixture.double.deny("create", "pods/eviction");
    let ran = fixture.run("drain node1 --yes");
    assert!(ran.code == Some(5) && ran.says("not allowed") && fixture.double.writes().is_empty(), "{ran:?}");
}

/// The ConfigMaps are from the lab. While one is there, no other work begins.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn work_of_format_version_1_opens() {
    for (file, undone) in
        [("drain", "uncordon node"), ("retire", "start rook-ceph-operator"), ("shutdown", "start rook-ceph-mon-a")]
    {
        let mut tree = capture(FOUR_NODES);
        let map = std::fs::read(support::root().join(format!("../data/work-1/{file}.json"))).unwrap();
        tree.write("namespaces/rook-ceph/core/configmaps/rookdoctor-work.json", map);
        let fixture = serve(tree);
        let ran = fixture.run("abort --dry-run");
        assert!(ran.code == Some(0) && ran.says(undone), "{ran:?}");
        let ran = fixture.run("drain node2 --yes");
        assert!(ran.code == Some(5) && ran.says("planned work: ") && fixture.double.writes().is_empty(), "{ran:?}");
    }
}
