//! Random secrets under random names reach no capture, report or agent; and withholding changes no diagnosis.

use std::collections::BTreeSet;
use std::fs;
use std::io::Read;
use std::time::Duration;

use flate2::read::MultiGzDecoder;
use proptest::strategy::{Strategy, ValueTree};
use proptest::string::string_regex;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use rookdoctor::diagnosis::Diagnosis;
use rookdoctor::facts::Cluster;
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::redacted::Redacted;
use rookdoctor_engine::configuration::Configuration;
use rookdoctor_scenarios::happens::edit::add;
use serde_json::{Value, json};

use super::Agent;
use crate::cli::{program, stdout};
use crate::double::{Double, Faults};
use crate::fixes::{after, capture, tree};
use crate::support::{self, names, one_in};

const NS: &str = "rook-ceph";
const OPERATOR: &str = "rook-ceph-operator";

struct Random {
    runner: TestRunner,
    secrets: Vec<String>,
}

impl Random {
    fn draw(&mut self, pattern: &str) -> String {
        string_regex(pattern).unwrap().new_tree(&mut self.runner).unwrap().current()
    }

    fn name(&mut self) -> String {
        self.draw("(rgw_|ROOK_|CSI_)?[a-z]{3,8}_[a-z]{3,8}")
    }

    fn secret(&mut self) -> String {
        let secret =
            self.draw("[a-z]{12,20}|[a-f][0-9a-f]{31}|[A-Z][A-Za-z0-9+/]{15,40}|https://h/[A-Z][A-Za-z0-9]{19}");
        self.secrets.push(secret.clone());
        secret
    }

    fn map(&mut self) -> Value {
        json!({self.name(): self.secret()})
    }

    fn container(&mut self) -> Value {
        let args = [format!("--{}={}", self.name(), self.secret()), format!("--{}", self.name()), self.secret()];
        json!({"name": "planted", "image": "quay.io/ceph/ceph", "args": args, "env": [{"name": self.name(), "value": self.secret()}]})
    }

    fn meta(&mut self, ns: &str, name: &str) -> Value {
        json!({"namespace": ns, "name": name, "annotations": self.map()})
    }

    #[track_caller]
    fn assert_none_in(&self, what: &str, text: &str) {
        let found = self.secrets.iter().find_map(|it| text.find(it.rsplit("//h/").next()?));
        let context = found.map(|at| String::from_utf8_lossy(&text.as_bytes()[at.saturating_sub(200)..at + 12]));
        assert_eq!(context, None, "{what}");
    }
}

fn planted(random: &mut Random, operator: &str) -> Tree {
    let mut tree = capture("helm-mgr-memory");
    let template = json!({"spec": {"containers": [random.container()]}});
    for (path, object) in [
        (
            "kube-system/core/configmaps",
            json!({"metadata": random.meta("kube-system", "planted"), "data": random.map()}),
        ),
        (
            "rook-ceph/apps/deployments",
            json!({"metadata": random.meta(NS, "brooklyn"), "spec": {"template": template}}),
        ),
        (
            "rook-ceph/ceph.rook.io/cephobjectstores",
            json!({"metadata": random.meta(NS, "planted"),
                "spec": {"gateway": {"rgwConfig": random.map(), "rgwCommandFlags": random.map(), "annotations": random.map()}}}),
        ),
    ] {
        add(&mut tree, &format!("namespaces/{path}.yaml"), &[object]).unwrap();
    }
    let mut edit = |path: &str, name: &str, patch: Value| {
        tree = crate::rollback::edited(tree.clone(), &format!("namespaces/{NS}/{path}.yaml"), name, |it| {
            json_patch::merge(it, &patch)
        });
    };
    let config = format!(
        "[global]\n{} = {}\n# {} = {}\n",
        random.name().replace('_', " "),
        random.secret(),
        random.name(),
        random.secret()
    );
    let applied = json!({"spec": {"cephConfig": {"global": random.map()}}}).to_string();
    edit("core/configmaps", "rook-config-override", json!({"data": {"config": config}}));
    edit("core/configmaps", "rook-ceph-operator-config", json!({"data": random.map()}));
    edit(
        "core/pods",
        operator,
        json!({"metadata": random.meta(NS, operator), "spec": {"initContainers": [random.container()]}}),
    );
    edit(
        "ceph.rook.io/cephclusters",
        "*",
        json!({"metadata": {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": applied}},
            "spec": {"cephConfig": {"global": random.map()}, "annotations": {"mgr": random.map()}}}),
    );
    with_option(tree, &random.name(), &random.secret())
}

fn with_option(mut tree: Tree, name: &str, value: &str) -> Tree {
    let dump = json!([{"section": "global", "name": name, "value": value}]).to_string();
    tree.write(
        "ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_config_dump_--format_json",
        dump.into(),
    );
    tree
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn random_secrets_under_random_names_do_not_leave() {
    let config = Config { rng_seed: RngSeed::Fixed(support::sample() as u64), ..Config::default() };
    let mut random = Random { runner: TestRunner::new(config), secrets: Vec::new() };
    let pods = names(&capture("helm-mgr-memory"), "namespaces/rook-ceph/core/pods");
    let operator = pods.into_iter().find(|it| it.starts_with(OPERATOR)).unwrap();
    let tree = planted(&mut random, &operator);

    let quiet = Double::serve(tree.clone(), Faults::none());
    let report = stdout(&program().env("KUBECONFIG", quiet.kubeconfig()).args(["-o", "json"]).output().unwrap());
    assert!(report.contains("NODE009"), "{report}");
    random.assert_none_in("report", &report);

    let echo = format!("echoed {}", random.secrets.join(" and "));
    let lines = String::from_iter(random.secrets.iter().map(|it| format!("E | op-config: echoed \"{it}\"\n")));
    let verbs = json!([
        {"log": {"pod": operator, "container": OPERATOR, "ends": lines}},
        {"event": {"about": format!("Pod/{NS}/{operator}"), "reason": "Failed", "message": echo, "since": "1m"}},
    ]);
    let mut tree = after(tree, verbs);
    let kernel = String::from_iter(random.secrets.iter().map(|it| format!("[ 4990.0] libceph: echoed {it}\n")));
    tree.write(
        &format!("rookdoctor/exec/{NS}/rook-ceph-osd-0-6d6cccd675-gq975/osd/inspect_kernel.stdout"),
        format!("uptime 5000.1 1.0\ndmesg\n{kernel}end\n").into(),
    );
    tree.write(
        &format!("ceph/namespaces/{NS}/must_gather_commands_json_output/ceph_osd_metadata_1_--format_json"),
        json!({"hostname": echo}).to_string().into(),
    );
    let double = Double::serve(tree, Faults::none());
    for flag in ["--all", "--for-issue"] {
        let directory = tempfile::tempdir().unwrap();
        let mut command = program();
        command
            .env("KUBECONFIG", double.kubeconfig())
            .current_dir(&directory)
            .args(["capture", flag, "-f", "a.tar.gz"]);
        let summary = stdout(&command.output().unwrap());
        assert_eq!(summary.contains("before you post"), flag == "--for-issue", "{summary}");
        let mut archive = Vec::new();
        MultiGzDecoder::new(fs::File::open(directory.path().join("a.tar.gz")).unwrap())
            .read_to_end(&mut archive)
            .unwrap();
        let text = String::from_utf8_lossy(&archive);
        assert!(text.contains("echoed <redacted> and <redacted>") && text.contains("echoed \"<redacted>\""), "{flag}");
        random.assert_none_in(flag, &text);
        let files = fs::read_dir(&directory).unwrap().filter_map(|it| fs::read_to_string(it.unwrap().path()).ok());
        random.assert_none_in("the files beside the capture", &String::from_iter(files));
    }

    let mut agent = Agent::start(&["--kubeconfig", double.kubeconfig().to_str().unwrap()]);
    let object = |kind: &str, ns: &str, name: &str| {
        ("objects", json!({"kind": kind, "namespace": ns, "name": name, "full": true}))
    };
    let raw = [
        object("cm", "kube-system", "planted"),
        object("cm", NS, "rook-config-override"),
        object("cm", NS, "rook-ceph-operator-config"),
        object("deploy", NS, "brooklyn"),
        object("pod", NS, &operator),
        object("cephobjectstore", NS, "planted"),
        object("cephcluster", NS, NS),
        ("ceph", json!({"command": "config dump", "full": true})),
        ("ceph", json!({"command": "osd metadata NAME", "name": "1", "full": true})),
        ("inspect", json!({"node": "node1", "inspection": "kernel", "full": true})),
        ("logs", json!({"namespace": NS, "pod": operator, "container": OPERATOR, "search": "echoed", "full": true})),
        ("logs", json!({"namespace": NS, "search": "echoed", "full": true})),
        ("objects", json!({"kind": "cm", "name": "planted", "full": true})),
        ("events", json!({"namespace": NS, "name": operator, "full": true})),
    ];
    for (tool, arguments) in raw {
        let answer = agent.call(tool, arguments.clone()).unwrap();
        assert!(answer.contains("<redacted>"), "{arguments}: {answer}");
        random.assert_none_in(tool, &answer);
    }
    for (tool, arguments) in [
        ("diagnose", json!({"full": true})),
        ("timeline", json!({"full": true})),
        ("changes", json!({"full": true})),
        (
            "check_patch",
            json!({"kind": "cephobjectstore", "namespace": NS, "name": "planted", "patch": {"spec": {"a": 1}}}),
        ),
        ("why", json!({"object": format!("pod/{operator}"), "namespace": NS, "full": true})),
        ("plan_fix", json!({"finding": "NODE009", "full": true})),
    ] {
        random.assert_none_in(tool, &agent.call(tool, arguments).unwrap());
    }
}

#[test]
fn report_does_not_quote_the_value_of_an_option_from_a_log() {
    let pod = "rook-ceph-osd-5-dx55gg29t6-ltrtg";
    let verbs = json!([
        {"crash": {"pod": pod, "since": "5m"}},
        {"log": {"pod": pod, "container": "osd", "ends": "fatal error: failed to parse value Zq81xxkTw0\n"}},
    ]);
    let clusters = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";
    let quotes = |option: &str| {
        let tree = crate::rollback::edited(after(tree("healthy-classic-podnet"), verbs.clone()), clusters, "*", |it| {
            it["spec"]["cephConfig"] = json!({"global": {option: "Zq81xxkTw0"}});
        });
        let findings = support::run(&support::bundle(tree)).findings;
        String::from_iter(findings.iter().map(|it| format!("{:?}", (&it.finding.summary, &it.finding.evidence))))
    };
    assert!(quotes("osd_op_queue").contains("parse value Zq81xxkTw0"));
    let withheld = quotes("osd_other");
    assert!(withheld.contains("parse value <redacted>") && !withheld.contains("Zq81"), "{withheld}");
}

#[test]
fn diff_knows_that_a_withheld_value_is_no_flag_and_nothing_else() {
    let configuration = |value: &str| {
        let bundle = support::bundle(with_option(capture("helm-mgr-memory"), "other", value));
        let cluster =
            Cluster { ns: NS.into(), name: NS.into(), operator_ns: NS.into(), external: false, without_rook: false };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        runtime.block_on(Configuration::read(&bundle, &cluster, Duration::from_secs(60)))
    };
    let [flag, one, other] = ["false", "<redacted>", "another"].map(configuration);
    let changed = other.compare(&configuration("one")).differences();
    assert_eq!(Vec::from_iter(changed.into_iter().flat_map(|it| [it.old, it.new]).flatten()), ["<redacted>"; 2]);
    let [known, unknown] = [flag, other].map(|it| it.compare(&one));
    assert_eq!(Vec::from_iter(known.differences().into_iter().filter_map(|it| it.new)), ["<redacted>"]);
    assert!(known.withheld().is_empty(), "{:?}", known.withheld());
    assert!(unknown.differences().is_empty() && unknown.withheld().concat().ends_with("withheld: other"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn withholding_changes_no_diagnosis() {
    let scenarios = one_in(25, 0, support::clusters()).into_iter().map(|it| (it.to_owned(), tree as fn(&str) -> Tree));
    let captures = one_in(12, 0, crate::actions::captures()).into_iter().map(|it| (it, capture as fn(&str) -> Tree));
    let differences = support::in_parallel(&Vec::from_iter(scenarios.chain(captures)), |(name, open)| {
        let bundle = support::bundle(open(name));
        let [whole, withheld] = [support::run(&bundle), support::run(&Redacted(&bundle))].map(|it| with_remedies(&it));
        Vec::from_iter(whole.symmetric_difference(&withheld).map(|it| format!("{name} {}: {it}", whole.contains(it))))
    });
    assert!(differences.concat().is_empty(), "{}", differences.concat().join("\n"));
}

fn with_remedies(diagnosis: &Diagnosis) -> BTreeSet<String> {
    let commands = diagnosis.findings.iter().flat_map(|it| it.finding.remedy.commands().clone());
    support::told(diagnosis).into_iter().chain(commands).collect()
}
