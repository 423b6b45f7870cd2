//! Rules for all that leaves the program: every command in every format, every tool of `mcp`, captures and ConfigMaps.

use std::io::{BufRead, BufReader};
use std::process::Stdio;

use clap::{CommandFactory, ValueEnum};
use regex::Regex;
use rookdoctor::cli::{Cli, Format};
use rookdoctor::facts::archive::Tree;
use serde_json::{Value, json};

use crate::agents::Agent;
use crate::fixes::{Fixture, Ran, after, tree};
use crate::support::{in_every_format, in_parallel};

const TOKEN: &str = "zq81xxk";

/// A cluster with a fault, and the names that commands take.
struct Subject {
    fixture: Fixture,
    code: &'static str,
    pod: &'static str,
    node: &'static str,
    /// The connection flags.
    flags: String,
}

/// Where a text came out, and the text.
type Output = (String, String);

impl Subject {
    /// The ways to run a command. A new command fails here until it is listed.
    fn lines(&self, command: &str, directory: &str) -> Vec<String> {
        let Self { code, pod, node, .. } = self;
        let ways: &[&str] = match command {
            "diagnose" => &["", "-v --timeline"],
            "why" => &[&format!("{pod} -v")],
            "trace" => &[&format!("node/{node}")],
            "top" => &["space --budget 1"],
            "watch" => &["--timeout 5s"],
            "preflight" => &[&format!("--node {node}"), "--to ceph=19.2.3"],
            "probe" => &["", "--create --dry-run"],
            "fix" => &["", &format!("{code} --dry-run"), &format!("{code} --script")],
            "drain" => &[&format!("{node} --dry-run")],
            "retire" => &["osd.1 --dry-run"],
            "shutdown" | "resume" | "abort" => &["--dry-run"],
            "guard" => &["--allow OVN007 --dry-run --after 0"],
            "capture" => &[&format!("--all -f {directory}/all.tgz"), &format!("--for-issue -f {directory}/issue.tgz")],
            "diff" => &[&format!("{directory}/all.tgz")],
            "rbac" => &["", "--check"],
            "manifests" => &["--image a"],
            "publish" => &[""],
            "explain" => &[code],
            // They read no live cluster, and `mcp` has `tools`.
            "checks" | "complete" | "completion" | "examples" | "man" | "mcp" | "postmortem" | "schema" | "serve"
            | "suppress" | "version" => &[],
            _ => panic!("{command} is not covered"),
        };
        ways.iter().map(|it| format!("{command} {it}")).collect()
    }

    fn run(&self, line: &str) -> Output {
        let mut command = self.fixture.command(&format!("{line} {}", self.flags));
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        let mut first = String::new();
        if line.starts_with("guard") {
            // It never ends.
            BufReader::new(child.stdout.as_mut().unwrap()).read_line(&mut first).unwrap();
            child.kill().unwrap();
        }
        let ran = Ran::new(&child.wait_with_output().unwrap());
        assert!(![Some(64), Some(70)].contains(&ran.code), "{line}: {ran:?}");
        (line.to_owned(), first + &ran.stdout + &ran.stderr)
    }

    fn tools(&self) -> Vec<Output> {
        let mut agent = Agent::start(&Vec::from_iter(self.flags.split(' ')));
        let (ns, name) = self.pod.split_once('/').unwrap();
        let tools = agent.ask("tools/list", &json!({}));
        let names = tools["result"]["tools"].as_array().unwrap().iter().map(|it| it["name"].as_str().unwrap());
        let calls = names.filter_map(|tool| {
            let arguments = match tool {
                "diagnose" | "timeline" | "changes" | "alerts" | "events" => json!({"full": true}),
                "why" | "trace" => json!({"object": name, "namespace": ns, "full": true}),
                "plan_fix" => json!({"finding": self.code, "full": true}),
                "objects" => json!({"kind": "pods", "namespace": ns, "full": true}),
                "logs" => json!({"namespace": ns, "pod": name}),
                "ceph" => json!({"command": "status"}),
                "top" => json!({"view": "space"}),
                "inspect" => json!({"node": self.node, "inspection": "kernel"}),
                "check_patch" => json!({"kind": "cephcluster", "namespace": "rook-ceph", "name": "rook-ceph",
                    "patch": {"spec": {"mon": {"count": 1}}}}),
                // They read no cluster.
                "explain" | "explain_message" => return None,
                _ => panic!("{tool} is not covered"),
            };
            Some((format!("mcp {tool}"), agent.call(tool, arguments).unwrap_or_else(|error| error)))
        });
        calls.collect()
    }

    /// What is printed and published, and the files of the captures.
    fn outputs(&self) -> (Vec<Output>, Vec<Output>) {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().to_str().unwrap();
        let cli = Cli::command();
        let lines = cli.get_subcommands().flat_map(|it| self.lines(it.get_name(), path));
        let (writers, readers): (Vec<_>, Vec<_>) = lines
            .flat_map(|it| in_every_format(&it))
            .partition(|it| it.starts_with("capture") || it.starts_with("publish"));
        let overwrite = |it: &String| if it.starts_with("capture") { format!("{it} --overwrite") } else { it.clone() };
        let mut printed = Vec::from_iter(writers.iter().map(|it| self.run(&overwrite(it))));
        printed.extend(in_parallel(&readers, |it| self.run(it)));
        printed.extend(self.tools());
        let published = self.fixture.double.object("default", "configmaps", "rookdoctor-report").unwrap();
        printed.push(("the ConfigMap".into(), published["data"].to_string()));

        let read = |name: &str| std::fs::read(directory.path().join(name)).unwrap();
        let mut files = vec![("issue.md".to_owned(), String::from_utf8(read("issue.md")).unwrap())];
        for name in ["all.tgz", "issue.tgz"] {
            let tree = Tree::from_archive(name, &read(name)[..]).unwrap();
            let text = |(path, file): (&str, &rookdoctor::facts::archive::File)| {
                (format!("{name} {path}"), String::from_utf8_lossy(&file.bytes().unwrap()).into_owned())
            };
            files.extend(tree.below("").map(text));
        }
        (printed, files)
    }
}

/// The words of a text in any format, without the escapes and line breaks of that format.
fn plain(text: &str) -> String {
    let text = Regex::new(r"\\+n|\\|&quot;|\x22|│").unwrap().replace_all(text, " ");
    Vec::from_iter(text.split_whitespace()).join(" ")
}

/// The commands in a text that do not begin with these flags.
fn without_flags(text: &str, flags: &str) -> Vec<String> {
    const PROSE_AND_OFFLINE: [&str; 2] = ["kubectl rookdoctor explain", "kubectl returns"];
    let (text, commands) = (plain(text), Regex::new(r"kubectl( rookdoctor\b| rook-ceph| )").unwrap());
    let lacking = commands.find_iter(&text).filter(|it| !text[it.end()..].trim_start().starts_with(flags));
    let lacking = lacking.map(|it| String::from_iter(text[it.start()..].chars().take(200)));
    lacking.filter(|it| !PROSE_AND_OFFLINE.iter().any(|start| it.starts_with(start))).collect()
}

fn connected(tree: Tree, code: &'static str, pod: &'static str, node: &'static str) -> (Subject, String) {
    let fixture = Fixture::serve(tree);
    let (config, url) = (fixture.double.kubeconfig(), fixture.double.url());
    let flags = format!("--kubeconfig {} --context double --server {url} --as ann --as-group a", config.display());
    (Subject { fixture, code, pod, node, flags: format!("{flags} --token {TOKEN}") }, format!("{flags} --token $"))
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_printed_command_reaches_the_diagnosed_cluster() {
    let (subject, flags) = connected(tree("story5-kubeovn-after-reboot"), "OVN007", "rook-ceph/osd.1", "ash-w2");
    let (mut printed, files) = subject.outputs();
    // Only a healthy cluster gets a drain.
    let (healthy, own_flags) = connected(tree("healthy-classic-podnet"), "", "", "");
    let drains = ["human", "json", "yaml"].map(|it| healthy.run(&format!("preflight --node birch-w1 -o {it}")));
    for (from, text) in drains {
        assert!(text.contains("drain birch-w1") && without_flags(&text, &own_flags).is_empty(), "{from}: {text}");
    }
    for (from, text) in printed.iter().chain(&files) {
        assert!(!text.contains(TOKEN), "{from}");
    }
    // The texts in Kubernetes objects are read in the cluster.
    printed.retain(|(from, _)| !from.starts_with("manifests") && !from.starts_with("probe --create"));
    let lacking = printed.iter().map(|(from, text)| (from, without_flags(text, &flags)));
    let lacking = Vec::from_iter(lacking.filter(|(_, it)| !it.is_empty()));
    assert!(lacking.is_empty(), "{lacking:#?}");
    for from in ["diagnose  -o html", "fix OVN007 --script -o human", "mcp plan_fix", "the ConfigMap"] {
        assert!(printed.iter().any(|it| it.0 == from && plain(&it.1).contains(&flags)), "{from}");
    }
}

#[test]
fn each_of_several_contexts_has_its_own_commands() {
    let fixture = Fixture::of("story5-kubeovn-after-reboot");
    for format in Format::value_variants().iter().filter_map(Format::to_possible_value) {
        let ran = fixture.run(&format!("--contexts double --as ann -o {}", format.get_name()));
        assert_eq!(ran.code, Some(2), "{ran:?}");
        assert_eq!(without_flags(&ran.stdout, "--context double --as ann"), [""; 0], "{}", format.get_name());
    }
}

#[test]
fn script_names_the_context_that_was_current() {
    let ran = Fixture::of("story5-kubeovn-after-reboot").run("fix OVN007 --script");
    assert!(ran.says("set -euo pipefail") && ran.says("export KUBECONFIG=/"), "{ran:?}");
    assert_eq!(without_flags(&ran.stdout, "--context double"), [""; 0]);
}

#[test]
fn agent_with_a_bundle_or_a_token_cannot_choose_a_context() {
    let fixture = Fixture::of("healthy-classic-podnet");
    let config = fixture.double.kubeconfig();
    for flags in
        [&["--example", "kubeovn-after-reboot"][..], &["--kubeconfig", config.to_str().unwrap(), "--token", "a"]]
    {
        let mut agent = Agent::start(flags);
        for context in ["guess", "double"] {
            let error = agent.call("objects", json!({"kind": "nodes", "context": context})).unwrap_err();
            assert!(error.contains("omit context") && !error.contains("double"), "{error}");
        }
    }
    assert_eq!(fixture.double.requests(), [""; 0]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn only_the_error_and_the_path_of_an_application_leave() {
    const ERROR: &str = "write /var/lib/postgresql/data/a: input/output error";
    let line = |second| format!("2024-07-09T07:52:{second}Z msg=\"{ERROR}\" card=4111111111111111 customer=Canary\n");
    let log = format!("2024-07-09T07:52:01Z permission denied for table canary\n{}{}", line(11), line(21));
    let event = |reason, message| json!({"event": {"about": "Pod/apps/postgres-0", "reason": reason, "since": "5m", "last": "1m", "message": message}});
    let verbs = json!([
        {"log": {"pod": "postgres-0", "container": "postgres", "ends": log}},
        event("Unhealthy", "Readiness probe failed: + redis-cli -a Canary7 ping"),
        event("FailedPostStartHook", "Exec lifecycle hook ([login canary]) failed"),
    ]);
    let tree = after(tree("CSI024-ready-with-errors-and-space"), verbs);
    let (subject, _) = connected(tree, "CSI024", "apps/postgres-0", "birch-w1");
    subject.fixture.double.change(|cluster| {
        let exit = json!({"terminated": {"reason": "Error", "exitCode": 1, "message": "bad row: canary"}});
        cluster.edit("apps", "pods", "postgres-0", |it: &mut Value| {
            it["status"]["containerStatuses"][0]["lastState"] = exit
        });
    });
    let (printed, files) = subject.outputs();
    let canaries = Regex::new(r"(?i)(table|login|row:) canary|=canary|canary7|4111111111111111").unwrap();
    let leaks = printed
        .iter()
        .chain(&files)
        .filter_map(|(from, text)| Some((from, canaries.find(&plain(text))?.as_str().to_owned())));
    assert_eq!(Vec::from_iter(leaks), []);
    // The report of `--for-issue` is the diagnosis of its capture.
    for from in ["diagnose  -o json", "mcp diagnose", "the ConfigMap", "issue.md"] {
        assert!(printed.iter().chain(&files).any(|it| it.0 == from && it.1.contains(ERROR)), "{from}");
    }
}
