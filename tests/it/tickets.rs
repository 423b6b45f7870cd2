//! From the page to the ticket: the JSON of Alertmanager, Markdown, and the post-mortem.

use serde_json::{Value, json};

use crate::cli::{program, run, stderr, stdout};
use crate::impact::path;

#[test]
fn alerts_of_a_webhook_lead_to_their_cause() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("alerts.json");
    let alert = json!({"status": "firing", "labels": {"alertname": "CephMonDown", "namespace": "rook-ceph"}, "startsAt": "2025-03-04T05:06:07Z"});
    std::fs::write(&file, format!("\u{feff}{:#}\r\n", json!({"version": "4", "alerts": [alert]}))).unwrap();
    let output = run(&["why", "-f", file.to_str().unwrap(), "--example", "mon-down-one"]);
    let page = stdout(&output);
    assert!(
        page.contains("CephMonDown is real")
            && page.contains("firing since 2025-03-04 05:06Z")
            && page.contains("NODE011"),
        "{page}"
    );
    assert_eq!(output.status.code(), Some(1));

    let foreign = directory.path().join("foreign.json");
    std::fs::write(&foreign, json!([alert]).to_string().replace("rook-ceph", "other-ceph")).unwrap();
    let output = run(&["why", "-f", foreign.to_str().unwrap(), "--example", "mon-down-one"]);
    assert!(output.status.code() == Some(64) && stderr(&output).contains("other-ceph"), "{output:?}");

    let pasted = run(&["--bundle", file.to_str().unwrap()]);
    assert!((stdout(&pasted) + &stderr(&pasted)).contains("why -f"), "{pasted:?}");
}

#[test]
fn why_diff_and_preflight_print_markdown() {
    let (broken, healed) = (path("wrong-image-tag"), path("wrong-image-tag-healed"));
    for (arguments, part) in [
        (&["why", "mon.c", "--example", "mon-down-one"][..], "`kubectl rookdoctor fix NODE011 --example mon-down-one`"),
        (&["diff", &broken, &healed], "\n## WENT\n"),
        (&["preflight", "--node", "node1", "--bundle", &healed], "`kubectl drain node1 "),
    ] {
        let page = stdout(&run(&[arguments, &["-o", "markdown"]].concat()));
        assert!(page.starts_with("# ") && page.contains(part) && !page.contains('\u{1b}'), "{page}");
    }
}

#[test]
fn a_post_mortem_has_detection_and_recovery_in_any_order() {
    let home = tempfile::tempdir().unwrap();
    let postmortem = |captures: [&str; 2], format: &str| {
        program()
            .env("XDG_STATE_HOME", home.path())
            .arg("postmortem")
            .args(captures.map(path))
            .args(["-o", format])
            .output()
            .unwrap()
    };
    let captures = ["rgw-saturated-by-backup-healed", "rgw-saturated-by-backup"];
    let document: Value = serde_json::from_slice(&postmortem(captures, "json").stdout).unwrap();
    let at = |nth: usize| &document["captures"][nth]["observedAt"];
    assert!(at(0).as_str() < at(1).as_str() && document["captures"][1]["name"].as_str().unwrap().contains("healed"));
    assert_eq!((&document["detectedAt"], &document["recoveredBy"]), (at(0), at(1)));
    assert_eq!(document["rootCauses"][0]["lastSeen"], *at(0));
    assert!(stdout(&postmortem(captures, "markdown")).contains("\n## ACTIONS\n"));

    let mixed = postmortem(["mon-store-corrupt", "external-user-deleted"], "json");
    assert!(mixed.status.code() == Some(64) && stderr(&mixed).contains("different clusters"), "{mixed:?}");
}
