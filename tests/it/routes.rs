//! The hops of a request: what is tested, from where, and which end gets the blame.

mod external;
mod messages;

use rookdoctor::facts::archive::Tree;
use serde_json::{Value, json};

use crate::fixes::{Fixture, capture};
use crate::support;

const BLOCKED: &str = "provisioner-port-blocked";
const NAMES: &str = "rookdoctor/names/rook-ceph";
const PROBE: &str = "inspect_network.stdout";

/// Changes each JSON file whose path has all of these parts.
fn edited(mut tree: Tree, parts: &[&str], edit: impl Fn(&mut Value)) -> Tree {
    let files = tree.below("").filter(|(path, _)| parts.iter().all(|it| path.contains(it)));
    let files = Vec::from_iter(files.map(|(path, file)| (path.to_owned(), file.bytes().unwrap().into_owned())));
    assert!(!files.is_empty(), "{parts:?}");
    for (path, bytes) in files {
        let mut value = serde_json::from_slice(&bytes).unwrap();
        edit(&mut value);
        tree.write(&path, value.to_string().into());
    }
    tree
}

fn each(list: &mut Value, edit: impl FnMut(&mut Value)) {
    list.as_array_mut().unwrap().iter_mut().for_each(edit);
}

/// The PVC still waits, and every connection succeeds.
fn unblocked() -> Tree {
    edited(capture(BLOCKED), &[PROBE], |seen| {
        each(&mut seen["ways"], |way| way["error"] = way["error"].as_str().unwrap().replace("timeout", "").into());
    })
}

/// The code, summary and commands of each root cause.
fn roots(tree: Tree) -> String {
    let diagnosis = support::run(&support::bundle(tree));
    let roots = diagnosis.roots.iter().map(|at| &diagnosis.findings[*at]);
    roots
        .map(|it| format!("{} {} {:?}\n", it.check.code, it.finding.summary.english(), it.finding.remedy.commands()))
        .collect()
}

/// The exit status of `why` for the Pending PVC, and its hops.
fn walk(tree: Tree) -> (Option<i32>, Vec<Value>) {
    let ran = Fixture::serve(tree).run("why pvc/default/new -o json");
    (ran.code, ran.json()["items"][0]["hops"].as_array().unwrap().clone())
}

fn outcomes(hops: &[Value]) -> Vec<&str> {
    hops.iter().map(|it| it["outcome"].as_str().unwrap()).collect()
}

#[test]
fn walk_ends_at_the_first_hop_that_fails_and_gives_its_command() {
    let (code, hops) = walk(capture(BLOCKED));
    assert_eq!((code, outcomes(&hops)), (Some(2), vec!["passed", "passed", "passed", "failed"]));
    let repeat = hops[3]["repeat"].as_str().unwrap();
    assert!(repeat.contains("cephfs.csi.ceph.com-ctrlplugin") && repeat.contains("/3300"), "{repeat}");
}

#[test]
fn request_that_waits_is_not_healthy_although_its_hops_pass() {
    let (code, hops) = walk(unblocked());
    assert!(outcomes(&hops).iter().all(|it| *it == "passed") && hops.len() == 8, "{hops:?}");
    assert_eq!(code, Some(1));
}

#[test]
fn trace_prints_the_same_walk() {
    let fixture = Fixture::serve(capture(BLOCKED));
    assert_eq!(
        fixture.run("trace pvc/default/new -o json").json()["volumes"][0]["hops"],
        json!(walk(capture(BLOCKED)).1)
    );
    let screen = fixture.run("trace pvc/default/new");
    assert!(screen.says("✖ connects to mon") && screen.says("/3300"), "{screen:?}");
}

#[test]
fn caps_are_a_hop() {
    let without_mgr = edited(unblocked(), &["csi-users", ".stdout"], |users| {
        each(users, |user| user["caps"]["mgr"] = "allow r".into());
    });
    let (_, hops) = walk(without_mgr);
    assert_eq!(hops.last(), Some(&json!({"name": "caps", "outcome": "failed"})));
}

#[test]
fn hop_that_was_not_tested_is_unknown() {
    let (_, hops) = walk(edited(capture(BLOCKED), &[PROBE, "ctrlplugin"], |seen| *seen = json!({})));
    assert_eq!(outcomes(&hops)[3..6], ["unknown"; 3]);
}

#[test]
fn missing_secret_is_found_without_a_message() {
    assert!(!roots(unblocked()).contains("CSI008"));
    let roots = roots(edited(unblocked(), &[NAMES, "rook-csi-cephfs-provisioner"], |names| *names = json!([])));
    assert!(roots.starts_with("CSI008") && roots.contains("rook-csi-cephfs-provisioner"), "{roots}");
}

#[test]
fn firewall_of_a_node_is_not_opened_for_one_pod() {
    let without_neighbour = edited(capture(BLOCKED), &["core/pods.yaml", "/rook-ceph/"], |pods| {
        each(&mut pods["items"], |pod| {
            if pod["metadata"]["name"].as_str().unwrap().starts_with("rook-ceph-osd-1-") {
                pod["spec"]["nodeName"] = "node2".into();
            }
        });
    });
    for (tree, peer) in [(capture(BLOCKED), "on that node"), (without_neighbour, "on other nodes")] {
        let roots = roots(tree);
        assert!(roots.starts_with("NET027 the provisioner") && roots.contains(peer), "{roots}");
        assert!(!roots.contains("iptables"), "{roots}");
    }
}

#[test]
fn request_for_another_cluster_is_not_tested_against_this_one() {
    let tree = edited(capture(BLOCKED), &["storageclasses.yaml"], |classes| {
        each(&mut classes["items"], |class| class["parameters"]["clusterID"] = "elsewhere".into());
    });
    assert!(!roots(tree).contains("NET027"));
}

#[test]
fn client_need_not_reach_the_cluster_network() {
    let is_blamed = |network: &str| {
        let tree = edited(unblocked(), &["core/pods.yaml", "/rook-ceph/"], |pods| {
            each(&mut pods["items"], |pod| pod["spec"]["hostNetwork"] = true.into());
        });
        let tree = edited(tree, &["ceph_osd_dump"], |dump| {
            dump["osds"][0][network]["addrvec"][0]["addr"] = "192.168.200.1:6802".into();
        });
        let tree = edited(tree, &[PROBE, "ctrlplugin"], |seen| {
            seen["ways"].as_array_mut().unwrap().push(json!({"to": "192.168.200.1 6802", "error": "timeout"}));
        });
        roots(tree).contains("NET027")
    };
    assert_eq!(["public_addrs", "cluster_addrs"].map(is_blamed), [true, false]);
}

#[test]
fn dns_policy_is_the_culprit_only_if_the_name_does_not_resolve() {
    let with_curl_exit = |code: u8| {
        let answer = ["inspect_endpoint", ".stdout"];
        roots(edited(capture("operator-without-cluster-dns"), &answer, |it| it["curl_exit"] = code.into()))
    };
    assert!(with_curl_exit(6).contains("dnsPolicy ClusterFirst"));
    assert!(!with_curl_exit(7).contains("dnsPolicy"));
}

#[test]
fn failed_connection_to_a_gateway_is_over_only_if_it_connects_now() {
    let refused =
        edited(capture("gateway-back-after-drain"), &["inspect_endpoint", ".stdout"], |it| it["curl_exit"] = 7.into());
    let diagnosis = support::run(&support::bundle(refused));
    let error = diagnosis.findings.iter().find(|it| it.check.code == "OPR004").unwrap();
    assert_eq!(error.finding.activity, rookdoctor::check::Activity::Current);
}

#[test]
fn only_the_last_revision_of_a_release_counts() {
    let with = |file: &str, edit: &dyn Fn(&mut Value)| edited(capture("helm-release-failed"), &[NAMES, file], edit);
    let later = json!({"name": "sh.helm.release.v1.rook-ceph-cluster.v10", "age": "1s"});
    assert_eq!(roots(with("rook-ceph-cluster.json", &|it| it.as_array_mut().unwrap().push(later.clone()))), "");
    let pending_for = |age: &str| {
        let tree = with("status=failed", &|it| *it = json!([]));
        roots(edited(tree, &[NAMES, "cluster,status_in"], |names| each(names, |it| it["age"] = age.into())))
    };
    assert_eq!(pending_for("4m10s"), "");
    assert!(pending_for("3d2h").contains("still pending"));
}

#[test]
fn secrets_are_only_listed_by_name_and_a_denial_changes_nothing_else() {
    let fixture = Fixture::serve(capture("helm-release-failed"));
    assert!(fixture.run("diagnose").says("IMG008"));
    let requests = Vec::from_iter(fixture.double.requests().into_iter().filter(|it| it.contains("/secrets")));
    assert!(
        !requests.is_empty() && requests.iter().all(|it| it.contains("/secrets?includeObject=None&")),
        "{requests:?}"
    );
    fixture.double.deny("list", "secrets");
    let ran = fixture.run("diagnose");
    assert!(ran.code == Some(0) && !ran.says("ACC002"), "{ran:?}");
}

#[test]
fn daemon_is_blamed_only_if_its_neighbour_gets_through() {
    const CUT: &str = "osd-pod-cannot-reach-mons";
    let with_neighbour = edited(capture(CUT), &[PROBE, "rook-ceph-mon-c-"], |seen| {
        each(&mut seen["ways"], |way| {
            let to = way["to"].as_str().unwrap();
            if to.ends_with(" 3300") && !to.starts_with("10.244.1.") {
                way["error"] = "timeout".into();
            }
        });
    });
    assert!(roots(capture(CUT)).starts_with("NET027 the pod of osd.1"));
    let roots = roots(with_neighbour);
    assert!(roots.starts_with("NET027") && roots.contains("node1") && !roots.contains("the pod of"), "{roots}");
}

#[test]
fn operator_is_blamed_only_if_it_fails_again_while_its_neighbour_gets_an_answer() {
    let cut = || capture("operator-cannot-reach-gateway");
    let is_blamed = |pod: &str, answer: Value| {
        let tree = edited(cut(), &["inspect_endpoint", pod, "80_.stdout"], |it| *it = answer.clone());
        roots(tree).contains("the operator on node1 cannot reach")
    };
    assert!(is_blamed("rook-ceph-operator", json!({"curl_exit": 7, "status": 0})));
    assert!(!is_blamed("rook-ceph-operator", json!({"curl_exit": 0, "status": 200})));
    assert!(!is_blamed("rook-ceph-mon", json!({"curl_exit": 28, "status": 0})));
}

#[test]
fn walks_of_a_bucket_and_an_osd_end_at_the_cut() {
    for (name, subject, hop) in [
        ("operator-cannot-reach-gateway", "obc/default/new", "it answers"),
        ("osd-pod-cannot-reach-mons", "osd.1", "connects to mon"),
    ] {
        let answer = Fixture::serve(capture(name)).run(&format!("why {subject} -o json")).json();
        let (last, before) = answer["items"][0]["hops"].as_array().unwrap().split_last().unwrap();
        assert_eq!((&last["name"], &last["outcome"]), (&hop.into(), &"failed".into()));
        assert!(last["repeat"].is_string() && outcomes(before).iter().all(|it| *it == "passed"), "{answer}");
    }
}

/// mon.b is out of quorum, and only these connections fail.
fn with_mon_errors(error: &str, from: &[&str], to: impl Fn(&str) -> bool) -> String {
    let set = |seen: &mut Value, error: &str, to: &dyn Fn(&str) -> bool| {
        each(&mut seen["ways"], |way| {
            if to(way["to"].as_str().unwrap()) {
                way["error"] = error.into();
            }
        });
    };
    let open = edited(capture("mon-pod-cannot-reach-peers"), &[PROBE], |it| set(it, "", &|to| to.ends_with(" 3300")));
    roots(from.iter().fold(open, |tree, pod| edited(tree, &[PROBE, pod], |it| set(it, error, &to))))
}

#[test]
fn mon_need_not_reach_an_osd() {
    let is_osd = |to: &str| ["10.244.1.7 ", "10.244.2.8 ", "10.244.3.8 "].iter().any(|it| to.starts_with(it));
    assert!(!with_mon_errors("timeout", &["rook-ceph-mon-"], is_osd).contains("NET027"));
}

#[test]
fn peers_are_not_blamed_for_a_mon_that_does_not_answer_them() {
    let is_mon_b = |to: &str| to == "10.244.2.4 3300";
    let roots = with_mon_errors("timeout", &["rook-ceph-mon-a-", "rook-ceph-mon-c-"], is_mon_b);
    assert!(
        roots.matches("NET027").count() == 1 && roots.contains("node2") && !roots.contains("the pod of"),
        "{roots}"
    );
    // It may have started between two tests.
    assert!(!with_mon_errors("refused", &["rook-ceph-mon-a-"], is_mon_b).contains("NET027"));
    assert!(with_mon_errors("timeout", &["rook-ceph-mon-a-"], is_mon_b).contains("NET027"));
}

#[test]
fn snapshot_is_missing_only_if_it_is_old_of_this_cluster_and_listed() {
    const REMOVED: &str = "snapshots-removed";
    let count = |tree| roots(tree).matches("CSI030").count();
    let with = |edit: &dyn Fn(&mut Value)| {
        count(edited(capture(REMOVED), &["volumesnapshotcontents"], |list| each(&mut list["items"], edit)))
    };
    assert_eq!(with(&|_| ()), 3);
    assert_eq!(with(&|it| it["metadata"]["creationTimestamp"] = "2027-01-08T11:14:30Z".into()), 0);
    assert_eq!(with(&|it| it["metadata"]["deletionTimestamp"] = "2027-01-08T11:14:30Z".into()), 0);
    let elsewhere = |it: &mut Value| {
        let handle = &mut it["status"]["snapshotHandle"];
        *handle = handle.as_str().unwrap().replace("rook-ceph", "elsewhere").into();
    };
    assert_eq!(with(&elsewhere), 0);
    // A retained content still names a VolumeSnapshot that was created again.
    assert_eq!(
        with(&|it| it["metadata"]["name"] = format!("old-{}", it["metadata"]["name"].as_str().unwrap()).into()),
        0
    );
    for pool in [Value::Null, json!({"error": "timed out"})] {
        let lists = ["inspect_volume-lists.stdout"];
        assert_eq!(count(edited(capture(REMOVED), &lists, |it| it["pools"]["replicapool"] = pool.clone())), 1);
    }
}

#[test]
fn snapshot_is_looked_for_where_its_handle_and_its_cluster_id_say() {
    let without_pool = edited(capture("snapshots-removed"), &["volumesnapshotcontents"], |list| {
        each(&mut list["items"], |it| {
            let handle = &mut it["status"]["snapshotHandle"];
            *handle = handle.as_str().unwrap().replace("0000000000000002", "0000000000000063").into();
        });
    });
    let roots_of_gone = roots(without_pool);
    assert!(roots_of_gone.contains("pool ID 99") && !roots_of_gone.contains("block-c"), "{roots_of_gone}");
    let in_namespace = edited(capture("snapshots-removed"), &["/rook-ceph/core/configmaps"], |maps| {
        each(&mut maps["items"], |map| {
            if map["metadata"]["name"] == "ceph-csi-config" {
                let mut entries: Value = serde_json::from_str(map["data"]["config.json"].as_str().unwrap()).unwrap();
                each(&mut entries, |it| it["rbd"]["radosNamespace"] = "tenant".into());
                map["data"]["config.json"] = entries.to_string().into();
            }
        });
    });
    assert!(roots(in_namespace).contains("rbd trash ls replicapool/tenant"));
}

#[test]
fn role_without_snapshot_contents_keeps_its_exit_status() {
    let fixture = Fixture::serve(capture("snapshots-removed"));
    fixture.double.deny("list", "volumesnapshotcontents");
    let ran = fixture.run("diagnose");
    assert_eq!(ran.code, Some(0), "{ran:?}");
    assert!(ran.says("not verified: RBD trash, VolumeSnapshots"), "{ran:?}");
}

#[test]
fn contents_are_read_after_ceph_was_asked() {
    let fixture = Fixture::serve(capture("snapshots-removed"));
    fixture.run("diagnose --only CSI030");
    let requests = fixture.double.requests();
    let at =
        |part: &str| requests.iter().position(|it| it.contains(part)).unwrap_or_else(|| panic!("{part}: {requests:?}"));
    assert!(at("snapshot-uuids-shared") < at("volumesnapshotcontents"), "{requests:?}");
}

#[test]
fn node_is_blamed_alone_only_if_the_plugin_of_a_third_node_gets_through() {
    const CUT: &str = "node-cannot-reach-mds";
    let alone = roots(capture(CUT));
    assert!(alone.starts_with("NET027") && alone.contains("for connections from node3"), "{alone}");
    let without_peers = ["nodeplugin-5mw4q", "nodeplugin-l85g6"]
        .into_iter()
        .fold(capture(CUT), |tree, pod| edited(tree, &[PROBE, pod], |it| *it = json!({})));
    let both = roots(without_peers);
    assert!(both.starts_with("NET027") && both.contains("between"), "{both}");
}

#[test]
fn snapshots_of_cephfs_come_with_the_list_of_its_subvolumes() {
    let fixture = Fixture::serve(capture("subvolume-removed-snapshots-retained"));
    let ran = fixture.run("diagnose");
    assert!(ran.says("CSI029") && !ran.says("CSI030"), "{ran:?}");
    assert!(fixture.double.requests().iter().all(|it| !it.contains("snapshot-uuids")));
}

#[test]
fn peer_plugin_that_fails_alone_is_no_cause() {
    let with = |tree, pod: &str, error: &str| {
        edited(tree, &[PROBE, pod], |seen| {
            each(&mut seen["ways"], |way| {
                if way["to"].as_str().unwrap().ends_with(" 6800") {
                    way["error"] = error.into();
                }
            });
        })
    };
    let open = with(capture("node-cannot-reach-mds"), "nodeplugin-rfdtl", "");
    assert!(!roots(with(open, "nodeplugin-l85g6", "timeout")).contains("NET027"));
}

#[test]
fn list_that_was_tested_in_part_is_not_verified() {
    let says = |is_partial: bool| {
        let tree = edited(capture("helm-release-failed"), &[NAMES, "status=failed"], |it| *it = json!([]));
        let tree = edited(tree, &["inspect_volume-lists.stdout"], |it| {
            it["filesystems"]["shared"]["is_partial"] = is_partial.into()
        });
        Fixture::serve(tree).run("diagnose").says("not verified: images and subvolumes")
    };
    assert_eq!([false, true].map(says), [false, true]);
}

#[test]
fn trash_that_was_not_inspected_is_not_verified() {
    let says = |held: serde_json::Value| {
        let tree = edited(capture("helm-release-failed"), &[NAMES, "status=failed"], |it| *it = json!([]));
        let tree = edited(tree, &["inspect_volume-lists.stdout"], |it| {
            it["pools"]["replicapool"]["trash"] = json!(["csi-vol-1d3c7911-ccd7-4351-9fcf-e0329d8c397d"]);
            it["pools"]["replicapool"]["held"] = held.clone();
        });
        Fixture::serve(tree).run("diagnose").says("not verified: RBD trash")
    };
    assert_eq!([json!([]), json!(null)].map(says), [false, true]);
}

#[test]
fn subvolume_of_the_same_name_in_another_group_hides_no_removal() {
    const REMOVED: &str = "csi-vol-b3da38ce-2514-4fa0-b963-32e967b4589e";
    let tree = edited(capture("subvolume-removed"), &["inspect_volume-lists.stdout"], |it| {
        let list = &mut it["filesystems"]["shared"];
        list["names"].as_array_mut().unwrap().push(REMOVED.into());
        list["groups"] = json!({REMOVED: "rescue"});
    });
    assert!(Fixture::serve(tree).run("diagnose").says("CSI029"));
}
