//! The short dialog of `fix`: it fits a small terminal, and hides nothing that the plan's document has against it.

use serde_json::Value;
use textwrap::core::display_width;

use super::{Fixture, Ran, capture};
use crate::cli::program;

fn shown(arguments: &str) -> Ran {
    Ran::new(&program().env("COLUMNS", "80").env("LANG", "C.UTF-8").args(arguments.split(' ')).output().unwrap())
}

/// The dialog writes names without the cluster's namespace, and some kinds by their short names.
fn has(dialog: &Ran, text: &str) -> bool {
    let kinds = [("PersistentVolumeClaim ", "PVC "), ("PersistentVolume ", "PV "), ("ObjectBucketClaim ", "OBC ")];
    let text = kinds.iter().fold(text.replace(" rook-ceph/", " "), |text, (kind, short)| text.replace(kind, short));
    String::from_iter(dialog.stdout.split_whitespace()).contains(&String::from_iter(text.split_whitespace()))
}

/// Every hazard, interruption, warning and unmet condition of the document is in the dialog.
pub(super) fn assert_nothing_is_hidden(document: &Value, dialog: &Ran) {
    let texts = |field: &str| Vec::from_iter(document[field].as_array().unwrap().iter().filter_map(Value::as_str));
    for text in [texts("interrupts"), texts("warnings"), texts("refusals")].concat() {
        let is_shown = match text.split_once(" is managed by ") {
            Some((_, rest)) => has(dialog, &format!("{} will revert this", rest.split(", which").next().unwrap())),
            None => has(dialog, text.trim_start_matches("confirm this only if its condition holds: ")),
        };
        assert!(is_shown || text.starts_with("--yes alone"), "{text}\n{dialog:?}");
    }
    for hazard in document["hazards"].as_array().unwrap() {
        let effect = hazard["effect"].as_str().unwrap();
        let is_in_diff = effect.rsplit_once(" → ").is_some_and(|(_, new)| {
            has(dialog, "replaces a value that someone has set")
                && (new == "not set" || has(dialog, new.trim_matches('"')))
        });
        assert!(
            has(dialog, effect) || is_in_diff || effect.ends_with("a person has read them"),
            "{effect}\n{dialog:?}"
        );
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_hazard_or_open_condition_is_missing_before_the_confirmation() {
    let (mut hazards, mut conditions) = (0, 0);
    for (name, arguments) in [
        ("phantom-osd", "OSD005"),
        ("helm-mgr-memory", "NODE009"),
        ("namespace-enforces-baseline", "NODE013"),
        ("cephfs-provisioner-old-caps", "CSI026"),
        ("node-plugin-lacks-toleration", "CSI006"),
        ("default-route", "NET007"),
        ("osd-scaled-0", "OSD007"),
    ] {
        let fixture = Fixture::serve(capture(name));
        let mut arguments = arguments.to_owned();
        // The dialog assumes these answers, and must then show what they stand for.
        let (dialog, mut is_assumed) = (fixture.run(&format!("fix {arguments} --dry-run")), false);
        let document = loop {
            let document = fixture.proposals(&arguments).remove(0);
            let Some(name) = document["needs"]["name"].as_str() else { break document };
            arguments += &format!(" --set {name}={}", document["needs"]["values"][0].as_str().unwrap());
            is_assumed = true;
        };
        assert_eq!(document["kind"], "Plan", "{name}");
        assert_nothing_is_hidden(&document, &dialog);
        assert!(!is_assumed || dialog.stdout.contains("\n  Only "), "{name}: {dialog:?}");
        hazards += document["hazards"].as_array().unwrap().len();
        conditions += usize::from(is_assumed);
    }
    assert!(hazards >= 5 && conditions >= 1, "{hazards} {conditions}");
}

#[test]
fn dry_run_of_an_example_fits_and_ends_with_the_command_that_applies_it() {
    for (example, code) in
        [("nad-default-route", "NET007"), ("kubeovn-after-reboot", "OVN007"), ("mon-down-one", "NODE011")]
    {
        let Ran { stdout, code: status, .. } = shown(&format!("fix {code} --dry-run --example {example}"));
        let rows: usize = stdout.lines().map(|it| display_width(it).div_ceil(80).max(1)).sum();
        let last = stdout.lines().last().unwrap();
        assert!(status == Some(0) && rows <= 24, "{stdout}");
        assert!(last.starts_with(&format!("Next  kubectl rookdoctor fix {code}  #")), "{stdout}");
    }
}

#[test]
fn screen_describes_the_plan_in_two_rows() {
    for (example, words) in [
        ("kubeovn-after-reboot", "restart the ovs-ovn pod on ash-w2"),
        ("csiaddons-9070-pending", "CSI_ENABLE_CSIADDONS"),
    ] {
        let screen = shown(&format!("--example {example}")).stdout;
        let fix = screen.split_once("\nFix ").unwrap().1.split_once("\nNext ").unwrap().0;
        assert!(fix.lines().count() <= 2 && fix.contains(words) && !fix.contains("upgrade"), "{screen}");
    }
}

#[test]
fn short_forms_keep_what_a_person_must_know() {
    for (name, arguments, words) in [
        ("five-alerts", "diagnose", "if no offline repair of shared is in progress"),
        ("osd-out-of-service", "fix CEPH004 --set choice=scale-up --dry-run", "if no maintenance is in progress"),
        ("advertised-host-in-old-obc", "diagnose", "`fix` shows the risks first"),
        ("cephfs-pvc-filled-up", "fix CSI024 --dry-run", "can never be shrunk"),
        ("node-out-of-service", "fix NODE001 --dry-run", "purge-osd 1"),
        ("osd-disk-detached", "fix OSD006 --dry-run", "restart the pod with ceph-osd-id=1"),
        ("multus-socket-gone", "fix NET003 --dry-run", "probable, not proven"),
        ("osd-init-killed-for-memory", "fix NODE009 --dry-run", "+ requests.memory: 2Gi"),
    ] {
        let ran = shown(&format!("{arguments} --bundle tests/data/real/{name}.tar.gz"));
        assert!(ran.says(words), "{name}: {ran:?}");
    }
}

#[test]
fn screen_keeps_the_power_cycle_of_a_fenced_node() {
    let fixture = Fixture::serve(capture("node-out-of-service"));
    let ready = fixture.double.object("", "nodes", "node1").unwrap()["status"]["conditions"].clone();
    fixture.double.change(|cluster| {
        cluster.edit("", "nodes", "node4", |it| {
            it["spec"]["taints"].as_array_mut().unwrap().truncate(1);
            it["status"]["conditions"] = ready.clone();
        });
    });
    let screen = fixture.run("--only NODE011");
    assert!(screen.says("out-of-service") && screen.says("power-cycled"), "{screen:?}");
}

#[test]
fn mon_is_not_failed_over_while_the_operator_is_stopped() {
    let is_blocked = |is_stopped: bool| {
        let fixture = Fixture::serve(capture("mon-store-corrupt"));
        fixture.double.change(|cluster| {
            for pod in super::heal::names(cluster, "rook-ceph", "rook-ceph-operator-").iter().filter(|_| is_stopped) {
                cluster.remove("rook-ceph", "pods", pod);
            }
        });
        fixture.run("fix MON004 --set choice=scale-down --dry-run").says("requires that the Rook operator is running")
    };
    assert_eq!([true, false].map(is_blocked), [true, false]);
}

#[test]
fn examples_show_what_their_users_came_with() {
    assert!(shown("--example kubeovn-after-reboot").says("Init:CrashLoopBackOff"));
    assert!(shown("--example quorum-lost").stdout.lines().next().unwrap().contains("no quorum"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn next_is_no_fix_that_would_refuse() {
    let screen = |replicas: u32| {
        let fixture = Fixture::changed("story5-kubeovn-after-reboot", move |cluster| {
            cluster.edit("rook-ceph", "deployments", "rook-ceph-osd-0", |it| it["spec"]["replicas"] = replicas.into());
        });
        (fixture.run(""), fixture.run("fix OVN007 --dry-run").code)
    };
    let (ready, status) = screen(1);
    assert!(status == Some(0) && ready.says("Next kubectl rookdoctor fix OVN007"), "{ready:?}");
    let (blocked, status) = screen(0);
    assert!(status == Some(5) && blocked.says("would refuse now") && blocked.says("rook-ceph-osd-0"), "{blocked:?}");
    assert!(!blocked.says("rookdoctor fix"), "{blocked:?}");
}
