//! `top` on a capture of the lab, with known sizes and a known load.

use serde_json::{Value, json};

use crate::cli::{run, stderr, stdout};

const BUSY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/top/busy.tar.gz");

fn top(view: &str, flags: &[&str]) -> Value {
    let output = run(&[&["top", view, "--bundle", BUSY, "-o", "json"], flags].concat());
    assert_eq!(output.status.code(), Some(0), "{}{}", stdout(&output), stderr(&output));
    serde_json::from_slice::<Value>(&output.stdout).unwrap()["items"][0][view].take()
}

#[test]
fn load_is_traced_to_its_pod() {
    let rows = top("volumes", &[]);
    assert_eq!(
        json!([rows[0]["name"], rows[0]["pods"], rows[0]["nodes"]]),
        json!(["db", ["db-848c7c974-5llvg"], ["node4"]])
    );
    assert!(rows.as_array().unwrap().iter().any(|it| it["kind"] == "s3"));
    let own = top("volumes", &["-n", "default", "--sort-by", "name"]);
    assert_eq!(Vec::from_iter(own.as_array().unwrap().iter().map(|it| &it["name"])), ["db", "files", "web"]);
    assert!(stdout(&run(&["why", "pvc/default/web", "--bundle", BUSY])).contains("default/db: 11 IOPS"));
}

#[test]
fn sizes_are_within_15_percent_of_what_was_written() {
    let space = top("space", &[]);
    for (category, mib) in [
        ("pvc", 612.0),
        ("snapshots", 300.0),
        ("trash", 200.0),
        ("releasedPv", 100.0),
        ("noPv", 764.0),
        ("untrimmed", 150.0),
    ] {
        let owners = space["pools"][0]["owners"].as_array().unwrap().iter().filter(|it| it["category"] == category);
        let measured = owners.map(|it| it["bytes"].as_f64().unwrap()).sum::<f64>() / 1_048_576.0;
        assert!((measured / mib - 1.0).abs() < 0.15, "{category}: {measured} MiB");
    }
}

#[test]
fn the_slow_osd_comes_first() {
    assert!(top("osds", &[]).as_array().unwrap().iter().all(|it| it["slow"].is_null()));
    let slow = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/real/disk-slow-before-warning.tar.gz");
    let document: Value =
        serde_json::from_slice(&run(&["top", "osds", "--bundle", slow, "-o", "json"]).stdout).unwrap();
    assert_eq!(document["items"][0]["osds"][0]["slow"], "disk");
}

#[test]
fn a_bundle_without_a_sample_is_not_idle() {
    for view in ["volumes", "osds", "space"] {
        let output = run(&["top", view, "--example", "healthy-classic-podnet"]);
        assert_eq!(output.status.code(), Some(3), "{view}");
        assert!(stdout(&output).contains("not measured: "), "{view}");
    }
}

#[test]
fn flags_that_do_not_apply_are_refused() {
    for (flag, error) in [("--sort-by=iops", "sort by used, name"), ("--watch", "need a live cluster")] {
        let output = run(&["top", "space", flag, "--bundle", BUSY]);
        assert!(!output.status.success() && stderr(&output).contains(error), "{}", stderr(&output));
    }
}
