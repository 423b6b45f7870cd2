//! Every entrance to a write refuses the same hazards, and what a fix leaves raised or paused is reported.

use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

use clap::{CommandFactory, ValueEnum};
use rookdoctor::cli::Cli;
use rookdoctor::facts::archive::Tree;
use rookdoctor::fix::hazard::Accept;
use rookdoctor::guard;
use rookdoctor_scenarios::happens::edit::{add, edit};
use serde_json::{Value, json};

use crate::agents::Agent;
use crate::fixes::{Fixture, capture, tree};
use crate::support::in_parallel;

pub const CLUSTERS: &str = "namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml";

pub fn patched(mut tree: Tree, path: &str, name: &str, patch: &Value) -> Tree {
    let merge = |it: &mut Value| {
        json_patch::merge(it, patch);
        true
    };
    edit(&mut tree, path, name, merge).unwrap();
    tree
}

fn with_blank_disk(name: &str) -> Tree {
    let mut tree = patched(tree(name), CLUSTERS, "*", &json!({"spec": {"storage": {"useAllDevices": true}}}));
    let labels = json!({"app": "rook-discover", "rook.io/node": "birch-w1"});
    let disks = json!({
        "apiVersion": "v1", "kind": "ConfigMap", "data": {"devices": r#"[{"name":"sdx","empty":true}]"#},
        "metadata": {"name": "local-device-birch-w1", "namespace": "rook-ceph", "labels": labels},
    });
    add(&mut tree, "namespaces/rook-ceph/core/configmaps.yaml", &[disks]).unwrap();
    tree
}

/// A cluster, and the arguments of a fix that has this hazard.
fn case(hazard: Accept) -> (Tree, &'static str) {
    match hazard {
        Accept::UnconfirmedCause => (tree("OPR004-keys-that-cannot-rotate"), "OPR004"),
        Accept::OverrideSetting => (tree("OPR018-misspelt-option"), "OPR018"),
        Accept::LowerRedundancy => (tree("CEPH006-min-size-is-size"), "CEPH006"),
        Accept::LoosenSecurity => (capture("pod-security"), "NODE013"),
        Accept::Unfence => (tree("CSI013-range-left-from-a-fencing"), "CSI013 --set choice=osd-blocklist-range-rm"),
        Accept::NewOsds => (with_blank_disk("OPR005-reconcile-stalled"), "OPR005"),
        Accept::Irreversible => (tree("CEPH013-old-crash"), "CEPH013"),
        Accept::LoggedValue => (capture("helm-mgr-affinity"), "NODE008"),
        Accept::Unattended => (capture("helm-mgr-memory"), "NODE009"),
        other => panic!("no case has the hazard {other:?}"),
    }
}

fn names(hazards: &Value) -> BTreeSet<&str> {
    hazards.as_array().unwrap().iter().map(|it| it["accept"].as_str().unwrap()).collect()
}

fn accept<'n>(names: impl IntoIterator<Item = &'n str>) -> String {
    names.into_iter().map(|it| format!(" --set accept={it}")).collect()
}

fn merge_patch(before: &Value, after: &Value) -> Value {
    let (Some(old), Some(new)) = (before.as_object(), after.as_object()) else { return after.clone() };
    let changed = old.keys().chain(new.keys()).filter(|key| before[key] != after[key]);
    changed.map(|key| (key.clone(), merge_patch(&before[key], &after[key]))).collect()
}

/// The object that the plan patches first, before and after.
fn first_patch(fixture: &Fixture, plan: &Value) -> Option<[Value; 2]> {
    let step = plan["steps"].as_array()?.iter().find(|it| it["act"] == "patch")?;
    let [ns, resource, name] = ["namespace", "resource", "name"].map(|key| step["object"][key].as_str().unwrap());
    let before = fixture.double.object(ns, resource.split('.').next()?, name)?;
    let mut after = before.clone();
    json_patch::patch(&mut after, &serde_json::from_value::<json_patch::Patch>(step["changes"].clone()).unwrap())
        .unwrap();
    Some([before, after])
}

fn check_patch(fixture: &Fixture, object: &Value, patch: &Value) -> Value {
    let (kind, meta) = (object["kind"].as_str().unwrap().to_lowercase(), &object["metadata"]);
    let mut call = json!({"kind": kind, "name": meta["name"], "patch": patch});
    json_patch::merge(&mut call, &json!({"namespace": meta["namespace"]}));
    Agent::start(&["--kubeconfig", fixture.double.kubeconfig().to_str().unwrap()]).data("check_patch", call)
}

/// Whether `guard` cannot be allowed this fix, or leaves it to a person.
fn is_left_by_guard(fixture: &Fixture, code: &str) -> bool {
    if guard::allowed(&[code.to_owned()]).is_err() {
        return true;
    }
    let mut command = fixture.command(&format!("guard --after 0 -o json --dry-run --allow {code}"));
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let lines = BufReader::new(child.stdout.take().unwrap()).lines();
    let mut told = lines.map(|it| serde_json::from_str::<Value>(&it.unwrap()).unwrap());
    let decision = told.find(|it| ["left", "would", "waits"].iter().any(|word| it["what"] == *word));
    child.kill().unwrap();
    child.wait().unwrap();
    decision.is_some_and(|it| it["what"] == "left")
}

/// A new flag of `fix` may be a new entrance, which the next test must then try.
#[test]
fn entrances_are_known() {
    let cli = Cli::command();
    let flags = cli.find_subcommand("fix").unwrap().get_arguments().filter(|it| !it.is_global_set());
    let flags = BTreeSet::from_iter(flags.filter_map(|it| it.get_long()));
    assert_eq!(flags, ["all", "dry-run", "object", "repo", "script", "set", "yes"].into());
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_entrance_refuses_every_hazard() {
    let have_written = in_parallel(Accept::value_variants(), |hazard| {
        let ((tree, arguments), name) = (case(*hazard), hazard.name());
        let fixture = Fixture::serve(tree);
        let plan = fixture.proposals(arguments).remove(0);
        let all = names(&plan["hazards"]);
        assert!(all.contains(name.as_str()), "{name}: {plan:#}");
        let refused = format!("fix {arguments}{}", accept(all.iter().copied().filter(|it| *it != name)));
        let accepted = format!("fix {arguments}{}", accept(all.iter().copied()));

        for entrance in ["--yes", "--script"] {
            let ran = fixture.run(&format!("{refused} {entrance}"));
            assert!(ran.code == Some(5) && ran.says(&format!("--set accept={name}")), "{name} {entrance}: {ran:?}");
            assert!(entrance != "--script" || ran.stdout.lines().all(|it| !it.starts_with("kubectl")), "{ran:?}");
        }
        let script = fixture.run(&format!("{accepted} --script"));
        assert!(script.code == Some(0) && script.says("set -euo pipefail"), "{name}: {script:?}");
        assert_eq!(fixture.double.writes(), [""; 0], "{name}");
        assert!(is_left_by_guard(&fixture, plan["code"].as_str().unwrap()), "{name}");

        let Some([before, after]) = first_patch(&fixture, &plan) else { return false };
        let judged = check_patch(&fixture, &before, &merge_patch(&before, &after));
        // These two are about the finding, and a patch has none.
        let mut effects = all.iter().filter(|it| !["unconfirmed-cause", "logged-value"].contains(it));
        let is_named = !judged["refusal"].is_null() || effects.all(|it| names(&judged["hazards"]).contains(it));
        assert!(judged["verdict"] != "no objection" && is_named, "{name}: {judged:#}");

        let meta = json!({"name": before["metadata"]["name"], "namespace": before["metadata"]["namespace"]});
        let manifest = json!({"kind": before["kind"], "metadata": meta, "spec": before["spec"]});
        let (file, manifest) = (fixture.state().join("object.yaml"), serde_saphyr::to_string(&manifest).unwrap());
        fs::write(&file, &manifest).unwrap();
        let ran = fixture.run(&format!("{refused} --yes --repo {}", file.display()));
        assert!(ran.code == Some(5) && fs::read_to_string(&file).unwrap() == manifest, "{name}: {ran:?}");
        let has_written = fixture.run(&format!("{accepted} --yes --repo {}", file.display())).code == Some(0);
        assert_eq!(has_written, ran.says(&format!("--set accept={name}")), "{name}: {ran:?}");
        has_written
    });
    assert!(have_written.iter().filter(|it| **it).count() >= 2, "{have_written:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn patch_of_an_agent_is_cleared_only_if_yes_alone_would_apply_it() {
    let memory = |it: &str| json!({"limits": {"memory": it}, "requests": {"memory": "512Mi"}});
    let spec = json!({"spec": {"resources": {"mgr": memory("4Gi"), "osd": memory("4Gi")}}});
    for (name, daemon, is_cleared) in [
        ("healthy-with-volumes", "mgr", true),
        ("healthy-with-volumes", "osd", false),
        ("rgw-saturated-by-backup-healed", "mgr", false),
    ] {
        let fixture = Fixture::serve(patched(capture(name), CLUSTERS, "*", &spec));
        let cluster = fixture.double.object("rook-ceph", "cephclusters", "rook-ceph").unwrap();
        let judged = check_patch(&fixture, &cluster, &json!({"spec": {"resources": {daemon: memory("6Gi")}}}));
        assert_eq!(judged["verdict"] == "no objection", is_cleared, "{name} {daemon}: {judged:#}");
        assert_eq!(names(&judged["hazards"]).contains("unattended"), !is_cleared, "{name} {daemon}: {judged:#}");
    }
}

#[test]
#[cfg(target_os = "linux")]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn interrupted_fix_sets_the_full_ratio_back_if_there_is_room() {
    needs!("python3");
    // The old ratio is 95 %, and the fix itself would wait for 94 %.
    in_parallel(&[(94.5, &["0.965", "0.95"][..]), (96.0, &["0.965"])], |(used, expected)| {
        let fixture = Fixture::serve(capture("bucket-fills-the-osds"));
        let used = *used;
        fixture.double.on("CEPH osd set-full-ratio 0.965", move |cluster| {
            cluster.edit_ceph("rook-ceph", "osd df", |df| {
                df["nodes"].as_array_mut().unwrap().iter_mut().for_each(|it| it["utilization"] = used.into());
            });
        });
        const PERSON: &str = r#"
import os, pty, sys
pid, terminal = pty.fork()
if not pid: os.execv(sys.argv[1], sys.argv[1:])
os.write(terminal, b"override-setting\n")
screen = b""
while b"Ctrl-C stops" not in screen: screen += os.read(terminal, 4096)
os.write(terminal, b"\3")
try:
    while more := os.read(terminal, 4096): screen += more
except OSError: pass
print(screen.decode())"#;
        let fix = fixture.command("fix OSD008");
        let mut person = std::process::Command::new("python3");
        person.args(["-c", PERSON]).arg(fix.get_program()).args(fix.get_args());
        let ran = person.envs(fix.get_envs().filter_map(|(name, value)| Some((name, value?)))).output().unwrap();
        let changes = fixture.changes_made();
        let ratios = Vec::from_iter(
            changes.iter().filter_map(|it| Some(it.split_once("set-full-ratio ")?.1.trim_end_matches('0'))),
        );
        assert_eq!(ratios, *expected, "{:?}", crate::fixes::Ran::new(&ran));
    });
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn raised_full_ratio_is_set_back_without_the_journal() {
    let fixture = Fixture::of("OSD011-full-ratio-left");
    assert_eq!(fixture.run("-q").code, Some(1));
    let ran = fixture.run("fix OSD011 --yes --set accept=override-setting");
    assert!(ran.code == Some(0) && fixture.changes_made()[0].contains("set-full-ratio 0.95"), "{ran:?}");
}
