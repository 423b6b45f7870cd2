//! The real script on a kernel network: each node is a network namespace. Skipped if the tests may not create one.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};

use rookdoctor_kube::serve::exec::Ran;
use serde_json::{Value, json};

use super::{MULTUS, asked};
use crate::fixes::{Fixture, Ran as Ended};

const WIRE: &str = include_str!("../../data/probe/wire.py");
const DAEMONS: &str = include_str!("../../data/probe/daemons.py");

/// The nodes of the bundle, with the addresses of their OSD and their monitor.
const NODES: [(&str, [&str; 3]); 3] = [
    ("elm-01", ["192.168.140.15", "192.168.141.10", "10.96.20.100"]),
    ("elm-02", ["192.168.140.16", "192.168.141.11", "10.96.24.182"]),
    ("elm-03", ["192.168.140.17", "192.168.141.12", "10.96.28.16"]),
];

fn ip(arguments: &str) -> bool {
    let ran = Command::new("ip").args(arguments.split(' ')).stderr(Stdio::null()).status();
    ran.is_ok_and(|status| status.success())
}

/// Namespaces that are joined in one of their own.
struct Lab {
    name: String,
    running: Vec<Child>,
}

impl Lab {
    /// None where that is not allowed. Without faults the kernel joins them.
    fn new(faults: Option<Value>) -> Option<Self> {
        if crate::programs::is_missing(&["python3"]) {
            return None;
        }
        let which = if faults.is_some() { "b" } else { "a" };
        let mut lab = Self { name: format!("rd{}{which}", std::process::id()), running: Vec::new() };
        let hub = lab.name.clone();
        if !ip(&format!("netns add {hub}")) {
            assert!(std::env::var_os("ROOKDOCTOR_TEST_NEEDS_NETNS").is_none(), "cannot create a network namespace");
            return None;
        }
        let must = |arguments: String| assert!(ip(&arguments), "ip {arguments}");
        if faults.is_none() {
            must(format!("-n {hub} link add join type bridge"));
            must(format!("-n {hub} link set join up"));
        }
        for (node, addresses) in NODES {
            let space = lab.space(node);
            must(format!("netns add {space}"));
            must(format!("-n {space} link add net1 type veth peer name {node} netns {hub}"));
            must(format!("-n {space} link set lo up"));
            must(format!("-n {space} link set net1 up"));
            must(format!("-n {hub} link set {node} up"));
            if faults.is_none() {
                must(format!("-n {hub} link set {node} master join"));
            }
            addresses.iter().for_each(|address| must(format!("-n {space} addr add {address}/32 dev net1")));
            must(format!("-n {space} route add 192.168.0.0/16 dev net1"));
            must(format!("-n {space} route add 10.96.0.0/16 dev net1"));
            lab.start(&space, &["-c", DAEMONS, "3300", "6789", "6800", "6801", "6802", "6803"]);
        }
        if let Some(faults) = faults {
            for (node, _) in NODES {
                let off = Command::new("ip")
                    .args(["netns", "exec", &lab.space(node), "python3", "-c", WIRE, "{}", "net1"])
                    .status();
                assert!(off.unwrap().success());
            }
            lab.start(&hub, &["-c", WIRE, &faults.to_string()]);
        }
        Some(lab)
    }

    fn space(&self, node: &str) -> String {
        format!("{}-{node}", self.name)
    }

    /// Starts a script, and waits until it is ready.
    fn start(&mut self, space: &str, arguments: &[&str]) {
        let mut command = Command::new("ip");
        command.args(["netns", "exec", space, "python3"]).args(arguments).stdout(Stdio::piped());
        let mut child = command.spawn().unwrap();
        let mut line = String::new();
        BufReader::new(child.stdout.take().unwrap()).read_line(&mut line).unwrap();
        self.running.push(child);
        assert_eq!(line, "ready\n", "{space}");
    }

    /// Runs `probe` against the bundle whose pods live in these namespaces.
    fn probe(&self) -> Ended {
        let fixture = Fixture::of(MULTUS);
        let pods = fixture.double.objects("rook-ceph", "pods");
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let spaces: BTreeMap<String, String> = pods
            .iter()
            .map(|pod| (text(&pod["metadata"]["name"]), self.space(&text(&pod["spec"]["nodeName"]))))
            .collect();
        fixture.double.program(move |command| {
            asked(command)?;
            let ran = Command::new("ip").args(["netns", "exec", &spaces[&command.pod]]).args(&command.words).output();
            let ran = ran.unwrap();
            Some(Ran { stdout: ran.stdout, stderr: ran.stderr, rc: ran.status.code().unwrap_or(1), hung: false })
        });
        fixture.run("probe -o json")
    }
}

impl Drop for Lab {
    fn drop(&mut self) {
        for child in &mut self.running {
            let _ = child.kill();
            let _ = child.wait();
        }
        for (node, _) in NODES {
            ip(&format!("netns del {}", self.space(node)));
        }
        ip(&format!("netns del {}", self.name));
    }
}

/// The findings, without those that depend on this machine's load.
fn ids(ended: &Ended) -> Vec<String> {
    let answer = ended.json();
    assert_eq!(answer["unknowns"], json!([]), "{ended:?}");
    let ids = answer["findings"].as_array().unwrap().iter().map(|finding| finding["id"].as_str().unwrap().to_owned());
    ids.filter(|id| !id.contains("-slow-")).collect()
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn a_sound_network_is_well() {
    let Some(lab) = Lab::new(None) else { return };
    let ended = lab.probe();
    assert_eq!(ids(&ended), Vec::<String>::new(), "{ended:?}");
    let answer = ended.json();
    // Here a host and its pods are one.
    let ways: Vec<&Value> = answer["ways"].as_array().unwrap().iter().filter(|way| way["from"] != way["to"]).collect();
    let is_measured = |way: &&Value| {
        let sizes = [&way["fits"], &way["mtu"]].map(Value::as_u64);
        way["interface"] == "net1" && sizes == [Some(1500); 2] && way["packets"].as_u64() > Some(300)
    };
    assert!(ways.len() >= 30 && ways.iter().all(is_measured), "{ways:#?}");
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn loss_a_blocked_port_a_wrong_mtu_and_an_address_given_twice_are_found() {
    let faults = json!({"elm-01": {"loss": 0.08}, "elm-02": {"size": 1400}, "elm-03": {"port": 6800}});
    let Some(lab) = Lab::new(Some(faults)) else { return };
    assert!(ip(&format!("-n {} addr add 10.96.28.16/32 dev net1", lab.space("elm-02"))));
    let ended = lab.probe();
    let ids = ids(&ended);
    for id in [
        "OSD009/Node/elm-01#public-loss-to",
        "NET021/Node/elm-02#public-mtu-to",
        "OSD017/Node/elm-03#public-ports-to",
        "NET024/Node/elm-02#10.96.28.16",
    ] {
        assert!(ids.iter().any(|found| found == id), "{id} is not among {ids:#?}\n{ended:?}");
    }
}
