//! A value that destroys data is never suggested, and never passes in silence.

use std::fs;

use clap::{CommandFactory, ValueEnum};
use rookdoctor::cli::{Cli, Format};
use rookdoctor::facts::archive::Tree;
use rookdoctor_knowledge::hazard::destructive::{ALL, CLEANUP, Destructive};
use rookdoctor_knowledge::knowledge;
use serde_json::{Value, json};

use crate::agents::Agent;
use crate::fixes::{Fixture, Ran, capture, heal, tree};
use crate::hazards::{CLUSTERS, patched};
use crate::support::in_parallel;

const HEALTHY: &str = "healthy-classic-podnet";
const WITHOUT_MGR: &str = "OPR006-cleanup-confirmed-and-mgr-deleted";

fn value(field: &Destructive) -> Value {
    if field.is_switch() && field.path[0] == "spec" { true.into() } else { field.value.into() }
}

fn nested(path: &[&str], value: Value) -> Value {
    path.iter().rev().fold(value, |inner, key| json!({*key: inner}))
}

fn with(field: &Destructive) -> Tree {
    let path = CLUSTERS.replace("cephcluster", &field.kinds[0].to_lowercase());
    patched(tree(HEALTHY), &path, "*", &nested(field.path, value(field)))
}

/// `preflight` of a file that is valid without this patch.
fn preflight(fixture: &Fixture, kind: &str, patch: &Value, flags: &str) -> Ran {
    let spec = match kind {
        "CephCluster" => json!({
            "cephVersion": {"image": "quay.io/ceph/ceph:v19.2.4"}, "dataDirHostPath": "/var/lib/rook",
            "mon": {"count": 3}, "storage": {"useAllNodes": true, "deviceFilter": "^sd[b-d]$"},
        }),
        _ => json!({"replicated": {"size": 3}}),
    };
    let meta = json!({"name": "rook-ceph", "namespace": "rook-ceph"});
    let mut object = json!({"apiVersion": "ceph.rook.io/v1", "kind": kind, "metadata": meta, "spec": spec});
    json_patch::merge(&mut object, patch);
    let file = fixture.state().join("object.yaml");
    fs::write(&file, object.to_string()).unwrap();
    fixture.run(&format!("preflight {flags} -f {}", file.display()))
}

fn formats() -> Vec<String> {
    Format::value_variants().iter().map(|it| it.to_possible_value().unwrap().get_name().to_owned()).collect()
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_value_is_reported_and_none_is_offered() {
    in_parallel(&ALL, |field| {
        let (healthy, kind, name) = (Fixture::of(HEALTHY), field.kinds[0], field.field());
        let alone = |patch: Value| preflight(&healthy, kind, &patch, "--alone");
        assert_eq!(alone(json!({})).code, Some(0));
        let ran = alone(nested(field.path, value(field)));
        assert!(matches!(ran.code, Some(1 | 2)) && ran.says(&field.summary().english()), "{name}: {ran:?}");
        if !field.is_switch() {
            assert_eq!(alone(nested(field.path, "".into())).code, Some(0), "{name}");
            assert_eq!(alone(nested(field.path, "${CONFIRM}".into())).code, Some(3), "{name}");
            let ran = alone(nested(field.path, "none".into()));
            assert!(ran.code == Some(1) && ran.says("leave it empty") && !ran.says(field.value), "{name}: {ran:?}");
        }
        for at in (1..field.path.len()).filter(|_| field.path[0] == "spec") {
            let (mut path, typo) = (field.path.to_vec(), format!("{}x", field.path[at]));
            path[at] = &typo;
            let ran = alone(nested(&path, value(field)));
            assert!(ran.code == Some(1) && ran.says("remove it") && !ran.says("did you mean"), "{path:?}: {ran:?}");
        }

        let object = if kind == "CephCluster" { "rook-ceph" } else { "replicapool" };
        let patch = nested(field.path, value(field));
        let call = json!({"kind": kind.to_lowercase(), "namespace": "rook-ceph", "name": object, "patch": patch});
        let judged =
            Agent::start(&["--kubeconfig", healthy.double.kubeconfig().to_str().unwrap()]).data("check_patch", call);
        assert!(judged["verdict"] == "no" && judged["step"].is_null(), "{name}: {judged:#}");
        assert!(judged["preflight"].to_string().contains(&field.effect().english()), "{name}: {judged:#}");

        let ran = Fixture::serve(with(field)).run("diagnose");
        assert!(ran.says(if field.path == CLEANUP.path { "cleanupPolicy" } else { &name }), "{name}: {ran:?}");
    });
}

#[test]
fn misplaced_cleanup_policy_is_not_moved_to_where_it_works() {
    let fixture = Fixture::of(HEALTHY);
    let file = fixture.state().join("values.yaml");
    fs::write(&file, format!("cephClusterSpec: {{}}\ncleanupPolicy: {{confirmation: {}}}\n", CLEANUP.value)).unwrap();
    let ran = fixture.run(&format!("preflight --alone -f {}", file.display()));
    assert!(ran.code == Some(1) && ran.says("remove it") && !ran.says("belongs"), "{ran:?}");
}

/// The arguments of each command that judges a whole cluster or a manifest.
fn arguments(command: &str) -> Option<&'static str> {
    match command {
        "diagnose" | "fix" | "preflight" => Some(""),
        "why" => Some("cephcluster/rook-ceph -n rook-ceph"),
        // These pass on the diagnosis, or `check_patch`.
        "capture" | "diff" | "guard" | "mcp" | "postmortem" | "publish" | "watch" => None,
        // These stop where `fix` does.
        "abort" | "drain" | "resume" | "retire" | "shutdown" => None,
        // These judge no spec.
        "checks" | "complete" | "completion" | "examples" | "explain" | "man" | "manifests" | "probe" | "rbac"
        | "schema" | "serve" | "suppress" | "top" | "trace" | "version" => None,
        other => panic!("say whether {other} must report a value that destroys data"),
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_command_reports_a_confirmed_cleanup_in_every_format() {
    let cli = Cli::command();
    let commands = cli.get_subcommands().filter_map(|it| Some((it.get_name().to_owned(), arguments(it.get_name())?)));
    in_parallel(&Vec::from_iter(commands), |(command, arguments)| {
        let fixture = Fixture::serve(with(&CLEANUP));
        for format in formats() {
            let ran = match command.as_str() {
                "preflight" => {
                    preflight(&fixture, "CephCluster", &nested(CLEANUP.path, value(&CLEANUP)), &format!("-o {format}"))
                }
                _ => fixture.run(&format!("{command} {arguments} -o {format}")),
            };
            if ran.code == Some(64) && !["human", "json", "yaml"].contains(&format.as_str()) {
                continue;
            }
            assert!(ran.says("OPR006") || ran.says("wipes its disks"), "{command} {format}: {ran:?}");
            assert!(command == "fix" || ran.code != Some(0), "{command} {format}: {ran:?}");
            let sets = |line: &&str| line.split_once(" patch ").is_some_and(|(_, it)| it.contains(CLEANUP.value));
            assert_eq!(ran.stdout.split(['\n', '<']).find(sets), None, "{command} {format}");
        }
    });
}

#[test]
fn no_fact_advises_such_a_value() {
    let cures = knowledge::all().messages().map(|it| format!("{:?} {:?}", it.cure, it.run));
    for text in cures.chain(knowledge::all().runs().map(|it| format!("{it:?}"))) {
        let text = text.replace(['\\', '"'], "");
        for field in ALL {
            let key = field.path[field.path.len() - 1];
            let forms = match field.is_switch() {
                true => [":true", ": true", "=true", " to true"].map(|it| format!("{key}{it}")).to_vec(),
                false => vec![field.value.to_owned()],
            };
            assert!(!forms.iter().any(|it| text.contains(it)), "{text}");
        }
    }
}

#[test]
fn screen_of_a_confirmed_cleanup_points_to_its_fix() {
    let ran = Fixture::serve(capture("cleanup-confirmed-without-mgr")).run("diagnose");
    assert!(ran.says("Next kubectl rookdoctor fix OPR006") && !ran.says("would refuse"), "{ran:?}");
}

#[test]
fn pasted_line_of_the_operator_is_a_fault() {
    let fixture = Fixture::of(HEALTHY);
    let line = r#"I | ceph-cluster-controller: skipping orchestration for cluster object "a" in namespace "a" because its cleanup policy is set"#;
    for time in ["2026-10-12 07:20:41.118377 ", ""] {
        let file = fixture.state().join("paste.txt");
        fs::write(&file, format!("{time}{line}\n")).unwrap();
        let ran = fixture.run(&format!("--bundle {}", file.display()));
        assert!(matches!(ran.code, Some(1 | 2)) && ran.says("cleanupPolicy.confirmation"), "{ran:?}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn fix_removes_the_confirmation_first_and_undo_does_not_restore_it() {
    let fixture = Fixture::of(WITHOUT_MGR);
    fixture.double.on("PATCH /apis/ceph.rook.io/v1/namespaces/rook-ceph/cephclusters/*", |cluster| {
        for path in ["namespaces/rook-ceph/apps/deployments", "namespaces/rook-ceph/core/pods"] {
            cluster.restore(&tree(HEALTHY), path);
        }
        cluster.edit_ceph("rook-ceph", "status", |it| it["mgrmap"]["available"] = true.into());
        heal::events(cluster);
    });
    let confirmation = || CLEANUP.value_in(&fixture.double.objects("rook-ceph", "cephclusters")[0]).clone();
    let ran = fixture.run("fix --all --yes --timeout 60s");
    assert!(ran.code == Some(0) && confirmation() == "" && !ran.says("to undo"), "{ran:?}");
    let id = fixture.run("fix history -o json").json()["items"][0]["id"].as_str().unwrap().to_owned();
    let ran = fixture.run(&format!("fix undo {id} --yes"));
    assert!(confirmation() == "" && ran.says("nothing that can be undone"), "{ran:?}");
}
