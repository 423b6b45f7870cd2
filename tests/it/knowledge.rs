//! The fact files, the ranking of matches, `explain --message` and `--knowledge`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;
use std::sync::LazyLock;

use rookdoctor_knowledge::knowledge::{self, Meaning, Message, Product, RankKey, Releases, Versions};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::cli::{program, run, stderr, stdout};
use crate::support;

fn directory() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/knowledge/facts")
}

/// The path and the text of every fact file.
pub static FILES: LazyLock<Vec<(PathBuf, String)>> = LazyLock::new(|| {
    let list = |directory: &Path| fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path());
    let files = list(&directory()).filter(|path| path.is_dir()).flat_map(|product| list(&product));
    files.map(|path| (path.clone(), fs::read_to_string(path).unwrap())).collect()
});

/// The content of every fact file, in the order of `FILES`.
pub static DOCUMENTS: LazyLock<Vec<Value>> = LazyLock::new(|| {
    support::in_parallel(&FILES, |(_, text)| {
        serde_saphyr::from_str_with_options(text, serde_saphyr::options! { strict_booleans: true }).unwrap()
    })
});

/// Loading them as a site's facts validates each one, and reports the file and the line.
#[test]
fn every_fact_is_valid() {
    let output = run(&["version", "--knowledge", directory().to_str().unwrap()]);
    assert!(output.status.success(), "{}", stderr(&output));
}

#[test]
fn every_file_matches_the_schema() {
    let schema: Value = serde_json::from_str(include_str!("../../docs/knowledge.schema.json")).unwrap();
    let schema = jsonschema::validator_for(&schema).unwrap();
    assert!(FILES.len() > 50);
    for ((path, _), document) in FILES.iter().zip(DOCUMENTS.iter()) {
        if !schema.is_valid(document) {
            let error = schema.validate(document).unwrap_err();
            panic!("{} at {}: {error}", path.display(), error.instance_path());
        }
    }
    assert!(!schema.is_valid(&json!({"messages": [{"id": "a", "says": "b"}]})));
}

/// The newest version that a fact applies to, of every product.
fn newest(releases: &Releases) -> Versions {
    use Product::*;
    let products = [Rook, Ceph, Kubernetes, CephCsi, CsiAddons, Multus, Whereabouts, KubeOvn, Cilium, Calico];
    products.into_iter().map(|product| (product, [u32::MAX; 3])).chain(releases.newest()).collect()
}

/// A fact that loses on its own example may never be shown. Merge it with the winner, give it `overrides`, or choose an
/// example without the winner's text.
#[test]
fn every_message_wins_on_its_own_example() {
    let messages: Vec<&Message> = knowledge::all().messages().collect();
    assert!(messages.len() > 4000);
    let losers = support::in_parallel(&messages, |message| {
        let said_in: Vec<&str> = message.said_in.iter().take(1).map(String::as_str).collect();
        let meanings = knowledge::all().meanings(&message.seen, &said_in, &newest(&message.releases));
        let winner = meanings.iter().map(|it| it.message).find(|it| it.id == message.id || it.conditions.is_empty());
        let winner = winner.map_or("no match", |winner| &winner.id);
        (winner != message.id).then(|| format!("{} loses to {winner}", message.id))
    });
    let losers: Vec<String> = losers.into_iter().flatten().collect();
    assert!(losers.is_empty(), "{losers:#?}");
}

fn unconditional(line: &str, said_in: &str, versions: &Versions) -> Vec<Meaning> {
    let mut meanings = knowledge::all().meanings(line, &[said_in], versions);
    meanings.retain(|it| it.message.conditions.is_empty());
    meanings
}

#[test]
fn a_specific_message_wins_over_a_general_one_that_lasts() {
    for (line, expected) in [
        (
            "failed to create replicated pool a. Error ERANGE: 'pgp_num' must be greater than 0 and lower or equal than \
             'pg_num', which in this case is 1: exit status 34",
            "pgp-num",
        ),
        (
            "failed to get storageclass: fast, proceeding to delete without secrets. \
             storageclass.storage.k8s.io \"fast\" not found",
            "proceeding-delete",
        ),
        ("pods \"helper-pod-create-pvc-1\" is forbidden: violates PodSecurity \"baseline:latest\"", "helper-pod"),
    ] {
        let winner = &unconditional(line, "", &Versions::new())[0].message.id;
        assert!(winner.contains(expected), "{line}: {winner}");
    }
}

#[test]
fn the_version_decides_between_facts_with_the_same_pattern() {
    let line = "Error ENOENT: specified rule fast doesn't exist";
    for (rook, expected) in [([1, 19, 0], "Rook before 1.20"), ([1, 20, 0], "Rook 1.20 or later")] {
        let meanings = unconditional(line, "", &Versions::from([(Product::Rook, rook)]));
        assert_eq!(meanings[0].message.releases.describe().english(), expected);
    }
}

#[test]
fn the_innermost_error_wins() {
    let line = "error making pod data directories: mkdir /var/lib/kubelet/pods/1: read-only file system";
    let meanings = unconditional(line, "", &Versions::new());
    assert!(meanings[0].message.id.contains("read-only"), "{}", meanings[0].message.id);
    assert_eq!(meanings[0].wins_by(&meanings[1]), RankKey::Position);
}

#[test]
fn version_ranges_are_described() {
    for (releases, expected) in [
        ("rook <1.15", "Rook before 1.15"),
        ("rook <=1.15.2", "Rook before 1.15.3"),
        ("ceph >=20", "Ceph 20 or later"),
        ("ceph >=20.2.2, ceph <20.2.5", "Ceph 20.2.2 to 20.2.4"),
        ("ceph =19.2.1", "Ceph 19.2.1"),
        ("kube-ovn >=1.10, kube-ovn <1.16", "Kube-OVN 1.10 or later, before 1.16"),
        ("ceph >=20.2.0, rook <1.20.4", "Rook before 1.20.4 and Ceph 20.2 or later"),
        ("", "any version"),
    ] {
        let releases: Releases = serde_json::from_value(json!(releases)).unwrap();
        assert_eq!(releases.describe().english(), expected);
    }
}

/// A message in YAML, with any further keys.
fn fact(id: &str, says: &str, more: &str) -> String {
    format!("- {{id: {id}, says: '{says}', means: means {id}, cure: Fix it., seen: '{says}', source: wiki, {more}}}\n")
}

fn site(yaml: &str) -> TempDir {
    let directory = tempfile::tempdir().unwrap();
    fs::write(directory.path().join("site.yaml"), yaml).unwrap();
    directory
}

fn explain(site: &TempDir, line: &str, format: &str) -> Output {
    run(&["explain", "--message", line, "--knowledge", site.path().to_str().unwrap(), "-o", format])
}

fn document(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", stderr(output)))
}

#[test]
fn explain_lists_every_match_and_why_it_loses() {
    let facts = [
        fact("outer", "gizmo failed", ""),
        fact("inner", "sprocket is jammed", ""),
        fact("part", "jammed", ""),
        fact("generic", "sprocket", "weak: true"),
        fact("conditional", "gizmo", "if: [CephCluster spec.mon.count > 3], releases: rook <1.15"),
        fact("component", "gizmo", "in: [rook-ceph-mgr]"),
    ];
    let site = site(&format!("messages:\n{}", facts.concat()));
    let line = "gizmo failed: \u{1b}[31msprocket\u{1b}[0m is\njammed";
    let explained = document(&explain(&site, line, "json"));
    assert_eq!(explained["message"], "gizmo failed: sprocket is jammed");
    assert_eq!(explained["winner"], "inner");
    let matches = explained["matches"].as_array().unwrap();
    let listed: Vec<Value> = matches.iter().map(|it| json!([it["id"], it["losesBy"]])).collect();
    let expected = json!([
        ["inner", null],
        ["outer", "position"],
        ["part", "whole"],
        ["generic", "specific"],
        ["conditional", null],
        ["component", null],
    ]);
    assert_eq!(json!(listed), expected);

    let screen = stdout(&explain(&site, line, "human"));
    for part in [
        "Best match: inner. It ranks above outer: it matches later",
        "Only if this is true in the cluster: CephCluster spec.mon.count > 3",
        "Only in Rook before 1.15.",
        "Only if the message comes from: rook-ceph-mgr",
    ] {
        assert!(screen.contains(part), "{part}\n{screen}");
    }
}

#[test]
fn overrides_outranks_everything_and_a_cycle_ends() {
    let first = fact("first", "gizmo", "weak: true, overrides: [second]");
    let plain = site(&format!("messages:\n{first}{}", fact("second", "sprocket", "")));
    let explained = document(&explain(&plain, "gizmo sprocket", "json"));
    assert_eq!((&explained["winner"], &explained["matches"][1]["losesBy"]), (&json!("first"), &json!("overrides")));
    let cycle = site(&format!("messages:\n{first}{}", fact("second", "sprocket", "overrides: [first]")));
    assert!(explain(&cycle, "gizmo sprocket", "json").status.success());
}

#[test]
fn explain_names_the_step_of_a_failure() {
    let output = run(&["explain", "--message", "osd init failed: (28) No space left on device", "-o", "json"]);
    assert!(document(&output)["matches"].as_array().unwrap().iter().any(|it| it["step"] == "osd-start"));
}

#[test]
fn explain_exits_with_unknown_if_nothing_matches() {
    let output = run(&["explain", "--message", "-1 the moon is blue"]);
    assert_eq!(output.status.code(), Some(3));
    assert!(stdout(&output).starts_with("No fact matches"));
    for wrong in [&["explain"][..], &["explain", "--message", " "], &["explain", "NET007", "--message", "a"]] {
        assert_eq!(run(wrong).status.code(), Some(64), "{wrong:?}");
    }
}

#[test]
fn a_site_fact_replaces_the_built_in_one_with_its_id() {
    let id = "rook-invalid-location-constraint";
    let site = site(&format!("messages:\n{}", fact(id, "InvalidLocationConstraint", "")));
    // As in a mounted ConfigMap.
    fs::create_dir(site.path().join("..data")).unwrap();
    fs::copy(site.path().join("site.yaml"), site.path().join("..data/site.yaml")).unwrap();
    let with_variable = |value: &Path| {
        let arguments = ["explain", "--message", "InvalidLocationConstraint", "-o", "json"];
        let explained = document(&program().env("ROOKDOCTOR_KNOWLEDGE", value).args(arguments).output().unwrap());
        assert_eq!(explained["winner"], id);
        explained["matches"][0]["source"].clone()
    };
    assert_eq!(with_variable(site.path()), "wiki");
    assert_ne!(with_variable(Path::new("")), "wiki");
}

#[test]
fn a_bad_site_file_is_a_usage_error_with_its_line() {
    let good = fact("good", "gizmo", "");
    for (second, reason) in [
        ("- {id: a, says: b]\n".to_owned(), ""),
        ("- {says: b}\n".to_owned(), "has no `id`"),
        (good.clone(), "already used at"),
        (fact("Not_Kebab", "b", ""), "lower-case"),
        (fact("a", "b", "colour: red"), "unknown field `colour`"),
        (fact("a", "{word}", ""), "fixed word"),
        (fact("a", "b", "overrides: [nothing]"), "not the id of another fact"),
        (fact("a", "b", "if: [Gizmo/a spec]"), "kind Gizmo"),
        (fact("a", "b", "run: [{reads: 'echo {what}'}]"), "{what}"),
        (fact("a", "b", "").replace("seen: 'b'", "seen: c"), "does not match `seen`"),
        (fact("a", "b", "").replace("says: 'b'", "says: [b, c]"), "`seen` must be a list"),
    ] {
        let output = explain(&site(&format!("messages:\n{good}{second}")), "gizmo", "human");
        let error = stderr(&output).split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(output.status.code(), Some(64), "{second}");
        assert!(error.contains("site.yaml:3: ") && error.contains(reason), "{second}{error}");
    }
    let empty = site("");
    for directory in [empty.path(), &empty.path().join("missing")] {
        assert_eq!(run(&["checks", "--knowledge", directory.to_str().unwrap()]).status.code(), Some(64));
    }
}
