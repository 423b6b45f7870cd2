//! `probe`: what comes of the answers of a network that is broken in different places; and the same for real, in
//! network namespaces.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use rookdoctor::facts::archive::Tree;
use rookdoctor::probe::{Asker, Network, Party, Places, Target, command};
use rookdoctor_kube::serve::exec::{Command, Ran};
use serde_json::{Value, json};

use crate::cli::{run, stderr};
use crate::double::{Act, Double, Fault, Faults};
use crate::fixes::{Fixture, Ran as Ended};
use crate::support::{self, Scenario};

mod create;
#[cfg(target_os = "linux")]
mod real;
mod storage;

/// The script's input: the addresses to try and those to measure.
fn asked(command: &Command) -> Option<Value> {
    let [python, .., script, asked] = command.words.as_slice() else { return None };
    (python == "python3" && script.contains("ThreadPoolExecutor")).then(|| serde_json::from_str(asked).unwrap())
}

/// A healthy network, except for changes by this hook, which gets the queried pod and its response.
fn network(fixture: &Fixture, change: impl Fn(&Command, &mut Value) + Send + Sync + 'static) {
    fixture.double.program(move |command| {
        let asked = asked(command)?;
        let [connect, measure] = ["connect", "measure"].map(|list| asked[list].as_array().unwrap().clone());
        let way = |to: &Value, measured: bool| {
            let mut way = json!({"to": to, "error": "", "from": "192.168.140.200", "ms": 0.21, "mtu": 1500,
                "whole": null, "fits": 0, "sent": 0, "lost": 0});
            if measured {
                (way["whole"], way["fits"], way["sent"]) = (true.into(), 1500.into(), 375.into());
            }
            way
        };
        let ways = connect.iter().map(|to| way(to, false)).chain(measure.iter().map(|to| way(to, true)));
        let mut answer = json!({
            "interfaces": [{"name": "net1", "mac": "aa:00:00:00:00:01", "mtu": 1500, "is_asked": true,
                "addresses": ["192.168.140.200"]}],
            "ways": ways.collect::<Vec<_>>(), "neighbours": {}, "default": ["eth0"],
            "api": way(&"10.96.0.1 443".into(), false), "dns": {"error": "", "ms": 1.0}});
        // Each pod has an address of its own.
        let number = |by: u8| command.pod.bytes().fold(7, |sum: u8, byte| sum.wrapping_mul(by).wrapping_add(byte));
        let own = format!("172.31.{}.{}", number(31), number(17));
        if command.pod.starts_with("csi") {
            answer["interfaces"][0]["name"] = "bond1".into();
        }
        answer["interfaces"][0]["addresses"][0] = own.as_str().into();
        answer["ways"].as_array_mut().unwrap().iter_mut().for_each(|way| way["from"] = own.as_str().into());
        change(command, &mut answer);
        Some(Ran { stdout: answer.to_string().into_bytes(), ..Ran::default() })
    });
}

/// Changes the ways to these addresses.
fn ways(answer: &mut Value, to: &str, change: Value) {
    for way in answer["ways"].as_array_mut().unwrap() {
        if way["to"].as_str().unwrap().starts_with(to) {
            change.as_object().unwrap().iter().for_each(|(key, value)| way[key] = value.clone());
        }
    }
}

const MULTUS: &str = "healthy-multus-kubeovn";
/// An OSD of that cluster on its node: its public address.
const OF_ELM_01: &str = "192.168.140.15 ";

fn codes(ended: &Ended) -> Vec<String> {
    let findings = ended.json()["findings"].as_array().unwrap().clone();
    findings.iter().map(|finding| finding["code"].as_str().unwrap().to_owned()).collect()
}

#[test]
fn a_network_that_is_well_is_proved_from_every_node() {
    let fixture = Fixture::of(MULTUS);
    network(&fixture, |_, _| {});
    let ended = fixture.run("probe -o json");
    assert_eq!(ended.code, Some(0), "{ended:?}");
    let answer = ended.json();
    let ways = answer["ways"].as_array().unwrap();
    let seen: BTreeSet<[&str; 4]> =
        ways.iter().map(|way| ["from", "party", "to", "network"].map(|key| way[key].as_str().unwrap())).collect();
    for from in ["elm-01", "elm-02", "elm-03"] {
        for to in ["elm-01", "elm-02", "elm-03"].into_iter().filter(|to| *to != from) {
            for (party, network) in
                [("daemon", "public"), ("daemon", "cluster"), ("daemon", "pod"), ("host", "public"), ("host", "pod")]
            {
                assert!(seen.contains(&[from, party, to, network]), "{from} {party} {to} {network}: {seen:?}");
            }
        }
    }
    assert!(ways.iter().all(|way| way["state"] == "well"), "{ways:?}");
    assert_eq!(fixture.double.writes(), Vec::<String>::new(), "it only looks");
    let page = fixture.run("probe");
    assert!(page.says("✔ the storage network is healthy") && page.says("elm-01 (host)"), "{page:?}");
}

#[test]
fn loss_that_does_not_recur_alone_is_a_note() {
    let fixture = Fixture::of(MULTUS);
    let asked_before = std::sync::Mutex::new(BTreeSet::new());
    network(&fixture, move |command, answer| {
        if asked_before.lock().unwrap().insert(command.pod.clone()) {
            let measured = answer["ways"].as_array_mut().unwrap().iter_mut().filter(|way| way["sent"] == 375);
            measured.for_each(|way| way["lost"] = 20.into());
        }
    });
    let ended = fixture.run("probe");
    assert!(ended.code == Some(0) && ended.says("did not recur"), "{ended:?}");
}

#[test]
fn overlay_has_a_smaller_mtu_by_design() {
    let probe = |mtu_of_pod: fn(&Command) -> u64| {
        let fixture = Fixture::of(MULTUS);
        network(&fixture, move |command, answer| {
            ways(answer, "", json!({"whole": true, "fits": 1400}));
            if !command.pod.starts_with("csi") {
                answer["interfaces"][0]["mtu"] = mtu_of_pod(command).into();
            }
        });
        let ended = fixture.run("probe -o json");
        (ended.code, BTreeSet::from_iter(codes(&ended)))
    };
    // Kube-OVN lowers the MTU of a pod's interface, and Cilium that of its route.
    assert_eq!(probe(|_| 1400), (Some(0), BTreeSet::new()));
    assert_eq!(probe(|_| 1500), (Some(0), BTreeSet::new()));
    let one_differs = probe(|it| if it.pod.starts_with("rook-ceph-osd-1-") { 9000 } else { 1400 });
    assert_eq!(one_differs, (Some(1), BTreeSet::from(["NET021".to_owned()])));
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn each_fault_has_its_code_its_node_and_its_direction() {
    type Case = (&'static str, &'static str, fn(&Command, &mut Value), &'static str);
    let cases: &[Case] = &[
        (
            "OSD017",
            "OSD017/Node/elm-01#public-silent-to",
            |_, answer| {
                ways(answer, OF_ELM_01, json!({"error": "timeout"}));
            },
            "no response on the public network, from elm-02 net1",
        ),
        (
            "OSD017",
            "OSD017/Node/elm-01#public-ports-to",
            |command, answer| {
                if !command.pod.starts_with("csi") {
                    ways(answer, "192.168.140.15 6801", json!({"error": "timeout"}));
                }
            },
            "port 6801 does not respond on the public network while others do",
        ),
        (
            "OSD009",
            "OSD009/Node/elm-01#public-loss-to",
            |command, answer| {
                if !command.pod.starts_with("csi") {
                    ways(answer, OF_ELM_01, json!({"sent": 400, "lost": 12}));
                }
            },
            "3.0% packet loss",
        ),
        (
            "OSD009",
            "OSD009/Node/elm-01#public-slow-to",
            |command, answer| {
                if !command.pod.starts_with("csi") {
                    ways(answer, OF_ELM_01, json!({"ms": 7.25}));
                }
            },
            "round-trip time is 7.2 ms",
        ),
        (
            "NET021",
            "NET021/Node/elm-01#public-mtu-to",
            |command, answer| {
                if !command.pod.starts_with("csi") {
                    ways(answer, "192.168.140.15 6800", json!({"whole": false, "fits": 1400}));
                }
            },
            "1500-byte packets are dropped on the public network while 1400-byte packets get through",
        ),
        (
            "NET018",
            "NET018/Node/elm-01#public-silent-from",
            |command, answer| {
                // The host of elm-01 has no way to the NAD.
                if command.pod == "csi-rbdplugin-msv9r" || command.pod == "csi-cephfsplugin-v8c6j" {
                    ways(answer, "192.168.140.", json!({"error": "no route"}));
                }
            },
            "from elm-01 (host) bond1 to",
        ),
        (
            "MON014",
            "MON014/",
            |command, answer| {
                if !command.pod.starts_with("csi") {
                    ways(answer, "10.96.20.100 ", json!({"error": "timeout"}));
                }
            },
            "on the pod network",
        ),
        (
            "NET024",
            "NET024/Node/elm-01#192.168.140.15",
            |_, answer| {
                answer["interfaces"][0]["addresses"] = json!(["192.168.140.15"]);
            },
            "the address 192.168.140.15 was assigned to elm-01, elm-02 and elm-03",
        ),
        (
            "NODE006",
            "NODE006/Node/elm-01",
            |_, answer| {
                answer["dns"]["error"] = "timeout".into();
            },
            "cluster DNS names do not resolve on elm-01, elm-02 and elm-03",
        ),
        (
            "NODE014",
            "NODE014/Node/elm-01",
            |_, answer| {
                answer["api"]["error"] = "timeout".into();
            },
            "the API server is not responding",
        ),
        (
            "NET007",
            "NET007/Node/elm-01#net1",
            |command, answer| {
                if command.pod.starts_with("rook-ceph-osd") {
                    answer["default"] = json!(["net1"]);
                    answer["interfaces"][0]["addresses"].as_array_mut().unwrap().push("192.168.140.15".into());
                    answer["interfaces"][0]["is_asked"] = false.into();
                }
            },
            "pod traffic leaves the cluster through the storage interface net1",
        ),
    ];
    for (code, id, change, says) in cases {
        let fixture = Fixture::of(MULTUS);
        network(&fixture, change);
        let ended = fixture.run("probe -o json");
        let answer = ended.json();
        let findings = answer["findings"].as_array().unwrap();
        let found = findings.iter().find(|finding| finding["id"].as_str().unwrap().starts_with(id));
        let found = found.unwrap_or_else(|| panic!("{id} is not among {findings:#?}"));
        assert!(found["summary"].as_str().unwrap().contains(says), "{says}: {found:#?}");
        assert!([Some(1), Some(2)].contains(&ended.code), "{ended:?}");
        let others: Vec<String> = codes(&ended).into_iter().filter(|other| other != code).collect();
        assert!(others.is_empty(), "{id}: {others:?}");
    }
}

#[test]
fn where_nothing_can_be_proved_it_says_so() {
    // An image without Python: the runtime's own error.
    let fixture = Fixture::of(MULTUS);
    fixture.double.program(|command| {
        let error = "sh: python3: command not found\n".to_owned();
        asked(command).map(|_| Ran { stderr: error.into_bytes(), rc: 127, ..Ran::default() })
    });
    let ended = fixture.run("probe");
    assert_eq!(ended.code, Some(3), "{ended:?}");
    assert!(
        ended.says("? the storage network could not be tested") && ended.says("python3: command not found"),
        "{ended:?}"
    );

    // Nobody may run commands in the node plugins: the rest is proved, and the verdict is open.
    let refused = Fault::at("/api/v1/namespaces/rook-ceph/pods/csi-*", Act::Refuse(403));
    let fixture = Fixture::with(Double::serve(support::base(MULTUS), Faults::some([refused])));
    network(&fixture, |_, _| {});
    let ended = fixture.run("probe");
    assert_eq!(ended.code, Some(3), "{ended:?}");
    assert!(ended.says("nothing could be tested from elm-01") && ended.says("forbidden"), "{ended:?}");
}

#[test]
fn a_silent_ceph_is_no_obstacle() {
    let fixture = Fixture::of("story4c-quorum-lost");
    network(&fixture, |_, _| {});
    let ended = fixture.run("probe -o json");
    let answer = ended.json();
    assert!(answer["notes"][0].as_str().unwrap().contains("Ceph did not report its addresses"), "{answer:#}");
    let ways = answer["ways"].as_array().unwrap();
    assert!(ways.len() >= 2 && ways.iter().all(|way| way["state"] == "well"), "{ways:#?}");
}

/// A cluster in which so many more nodes run an OSD.
fn with_nodes(count: usize) -> Tree {
    let pod = |at: usize| {
        let name = format!("rook-ceph-osd-{}-7c9f8d6b5c-x{at:04}", 100 + at);
        let ready = json!([{"name": "osd", "ready": true, "restartCount": 0, "state": {"running": {}}}]);
        json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": name, "namespace": "rook-ceph", "labels": {"app": "rook-ceph-osd"}},
            "spec": {"nodeName": format!("more-{at:03}"), "containers": [{"name": "osd"}]},
            "status": {"phase": "Running", "podIP": format!("10.16.9.{at}"), "containerStatuses": ready}})
    };
    let pods: Vec<Value> = (0..count).map(pod).collect();
    let scenario = json!({"about": "many nodes", "base": MULTUS, "expect": {},
        "add": [{"path": "namespaces/rook-ceph/core/pods.yaml", "objects": pods}]});
    let directory = tempfile::tempdir().unwrap();
    let scenario: Scenario = serde_json::from_value(scenario).unwrap();
    Scenario { folder: directory.path().to_owned(), ..scenario }.tree()
}

#[test]
fn of_many_nodes_some_are_asked() {
    let fixture = Fixture::serve(with_nodes(60));
    let asked = Arc::new(AtomicUsize::new(0));
    let count = Arc::clone(&asked);
    network(&fixture, move |_, _| {
        count.fetch_add(1, Ordering::Relaxed);
    });
    let ended = fixture.run("probe");
    assert_eq!(ended.code, Some(0), "{ended:?}");
    assert!(ended.says("the test ran from only some of the 63 nodes"), "{ended:?}");
    assert!((24..=48).contains(&asked.load(Ordering::Relaxed)), "{asked:?}");
}

/// Each location gets its targets in the request URL, and proxies truncate long URLs.
#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn in_a_large_cluster_each_place_asks_some_and_together_they_ask_all() {
    let node = |at: usize| format!("node-{at:03}");
    let asker = |at: usize| Asker {
        party: Party::Daemon,
        node: node(at),
        ns: "rook-ceph".into(),
        pod: format!("osd-{at}"),
        container: "osd".into(),
        daemon: None,
        is_on_host: false,
        has_cluster_network: true,
        lost: None,
    };
    let target = |osd: usize| Target {
        at: node(osd / 10),
        daemon: format!("osd.{osd}"),
        network: Network::Public,
        ip: [10, 0, (osd / 250) as u8, (osd % 250) as u8].into(),
        port: 6800,
        is_v2: true,
        is_guess: false,
    };
    let places =
        Places { askers: (0..24).map(asker).collect(), targets: (0..2000).map(target).collect(), ..Places::default() };
    let mut measured = BTreeSet::new();
    for turn in 0..24 {
        let command = command(&places, turn);
        assert!(command.iter().map(String::len).sum::<usize>() < 12_000);
        let asked: Value = serde_json::from_str(command.last().unwrap()).unwrap();
        let addresses = asked["measure"].as_array().unwrap().iter().map(|to| to.as_str().unwrap().to_owned());
        let of = |address: &String| places.targets.iter().find(|target| target.key() == *address).unwrap().at.clone();
        measured.extend(addresses.map(|address| of(&address)));
    }
    assert_eq!(measured.len(), 200, "every node");
}

#[test]
fn a_recording_has_no_network_to_ask() {
    let output = run(&["probe", "--example", MULTUS]);
    assert_eq!(output.status.code(), Some(64));
    assert!(stderr(&output).contains("`probe` runs inside the pods of a live cluster"), "{output:?}");
}

#[test]
fn what_a_pod_says_stays_harmless() {
    let fixture = Fixture::of(MULTUS);
    network(&fixture, |_, answer| {
        answer["interfaces"][0]["name"] = "net1\u{1b}[31m\n✔ all is well".into();
        ways(answer, "192.168.140.", json!({"error": "\u{1b}]0;x\u{7}no"}));
        answer["ways"].as_array_mut().unwrap().push(json!({"to": "203.0.113.1 1", "error": "made up"}));
    });
    let ended = fixture.run("probe");
    assert_eq!(ended.code, Some(2), "{ended:?}");
    assert!(!ended.stdout.contains('\u{1b}') && !ended.says("made up"), "{ended:?}");
    assert!(!ended.stdout.lines().any(|line| line.starts_with("✔ all is well")), "{ended:?}");
}

/// The screens in the manual, in order: what is wrong with the network.
#[test]
fn the_manual_shows_what_is_printed() {
    type Change = fn(&Command, &mut Value);
    let screens: &[Change] = &[|command, answer| {
        ways(answer, "192.168.140.17 ", json!({"error": "timeout"}));
        if command.pod.starts_with("rook-ceph-osd") {
            ways(answer, "192.168.141.11 ", json!({"sent": 375, "lost": 11}));
        }
    }];
    let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/probe.md");
    let mut page = std::fs::read_to_string(&path).unwrap();
    for (at, change) in screens.iter().enumerate() {
        let fixture = Fixture::of(MULTUS);
        network(&fixture, change);
        let printed = format!("```screen\n{}```", fixture.run("probe").stdout);
        let begin = page.match_indices("```screen\n").nth(at).unwrap().0;
        let end = begin + 3 + page[begin + 3..].find("```").unwrap() + 3;
        if std::env::var_os("UPDATE_SCREENS").is_some() {
            page.replace_range(begin..end, &printed);
        } else {
            assert_eq!(&page[begin..end], printed, "UPDATE_SCREENS=1 cargo test --test it probe");
        }
    }
    if std::env::var_os("UPDATE_SCREENS").is_some() {
        std::fs::write(path, page).unwrap();
    }
}
