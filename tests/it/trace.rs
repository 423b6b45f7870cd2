//! `trace`: how each link of a chain is, over clusters that are broken in different places, and who suffers when
//! something goes.

use std::sync::Arc;

use rookdoctor::checks;
use rookdoctor::diagnosis::{Scope, diagnose};
use rookdoctor::facts::archive::Tree;
use rookdoctor::report::Report;
use rookdoctor::report::human::Look;
use rookdoctor::trace::human::{loss as loss_page, volumes};
use rookdoctor::trace::{Effect, Loss, Part, State, Trace, Volume, Wanted, trace, wants};
use rookdoctor_knowledge::lang::Lang;
use serde_json::{Value, json};

use crate::cli::{run, stderr, stdout};
use crate::support::{self, Scenario};

const CEPH: &str = "ceph/namespaces/rook-ceph/must_gather_commands_json_output";

fn followed(tree: Tree, typed: &str) -> (Report, Trace) {
    let source = support::bundle(tree);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let wanted = Wanted::new(typed, None);
    let also = wanted.clone();
    let scope = Scope { also: vec![Arc::new(move |facts| wants(facts, &also))], ..Scope::default() };
    let diagnosis = runtime.block_on(diagnose(&source, checks::ALL, &scope, &|_, _| {})).remove(0);
    let trace = trace(&diagnosis.facts(), &wanted).unwrap();
    (Report::new(&diagnosis, &support::run_of(&source)), trace)
}

fn chain(tree: Tree, typed: &str) -> (Report, Vec<Volume>) {
    match followed(tree, typed) {
        (report, Trace::Volumes(volumes)) => (report, volumes),
        (_, other) => panic!("{typed}: {other:?}"),
    }
}

fn lost(tree: Tree, typed: &str) -> (Report, Loss) {
    match followed(tree, typed) {
        (report, Trace::Loss(loss)) => (report, loss),
        (_, other) => panic!("{typed}: {other:?}"),
    }
}

fn scenario(text: &str) -> Tree {
    let directory = tempfile::tempdir().unwrap();
    let scenario: Scenario = serde_saphyr::from_str(text).unwrap();
    Scenario { folder: directory.path().to_owned(), ..scenario }.tree()
}

/// Each unhealthy link: `claim!` for critical, `osds` for a warning, `pool?` for unknown.
fn unwell(volume: &Volume) -> Vec<String> {
    let links = volume.links.iter().filter(|link| link.state != State::Well);
    let part = |part| serde_json::to_value(part).unwrap().as_str().unwrap().to_owned();
    links
        .map(|link| {
            part(link.part)
                + match link.state {
                    State::Unknown => "?",
                    State::NotWell(rookdoctor::check::Severity::Critical) => "!",
                    _ => "",
                }
        })
        .collect()
}

/// The page for a terminal of 80 columns: only commands, which are there to be pasted, may be longer.
fn page(report: &Report, all: &[Volume]) -> String {
    let look = Look { width: 80, verbose: false, quiet: false };
    let page = anstream::adapter::strip_str(&volumes(report, all, look)).to_string();
    let long = page.lines().find(|line| line.chars().count() > 80 && !line.contains("kubectl "));
    assert_eq!(long, None, "{page}");
    page
}

#[test]
fn a_healthy_volume_is_well_from_the_pod_to_the_disks() {
    for (example, links) in [
        ("healthy-classic-podnet", 13),
        ("healthy-csi-operator", 13),
        ("healthy-external", 13),
        ("healthy-hostnet-120", 13),
        ("healthy-multus-kubeovn", 13),
    ] {
        for pvc in ["data-postgres-0", "pvc/media-files"] {
            let (report, volumes) = chain(support::base(example), pvc);
            assert_eq!((volumes.len(), unwell(&volumes[0])), (1, vec![]), "{example}");
            assert_eq!(volumes[0].links.len(), links, "{example}");
            assert!(page(&report, &volumes).starts_with("✔ apps/"), "{example}");
        }
    }
}

#[test]
fn a_claim_that_waits_is_explained_by_its_provisioner() {
    let (report, volumes) = chain(support::base("story2-csiaddons-9070-pending"), "apps/data-ledger-0");
    assert_eq!(unwell(&volumes[0]), ["pod!", "claim!", "provisioner!", "volume!"]);
    let page = page(&report, &volumes);
    assert!(
        page.starts_with("✖ apps/data-ledger-0: pods compete for host port 9070")
            && page.contains("Next  kubectl rookdoctor fix CSI004"),
        "{page}"
    );
}

const WITHOUT_PLUGIN: &str = r#"
about: the node plugin of rbd is gone, and a pod waits for its volume
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/apps/daemonsets.yaml, name: csi-rbdplugin}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge: {status: {phase: Pending, conditions: [], containerStatuses: [{name: postgres, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}}
expect: {}
"#;

#[test]
fn a_pod_that_waits_for_its_node_plugin_is_told_so() {
    let (report, volumes) = chain(scenario(WITHOUT_PLUGIN), "pod/postgres-0");
    assert_eq!(unwell(&volumes[0]), ["pod!", "node-plugin!", "image?"]);
    let page = page(&report, &volumes);
    assert!(page.starts_with("✖ apps/data-postgres-0: there is no node plugin") && page.contains("(CSI001)"), "{page}");
}

#[test]
fn data_that_waits_for_two_hosts_is_found_below_the_pool() {
    let (report, volumes) = chain(Scenario::named("CEPH003-two-hosts-down").tree(), "data-postgres-0");
    assert_eq!(unwell(&volumes[0]), ["placement-groups!", "osds!"]);
    let page = page(&report, &volumes);
    assert!(page.starts_with("✖ apps/data-postgres-0: ") && page.contains("PGs          none is active"), "{page}");
}

#[test]
fn what_may_not_be_read_is_unknown_and_says_why() {
    let text = r#"
about: the user may not list PersistentVolumes
base: healthy-classic-podnet
remove: [cluster-scoped-resources/core/persistentvolumes]
write:
  rookdoctor/manifest.yaml: |
    schemaVersion: 1
    captureTime: '2024-07-09T07:52:31Z'
    coverage:
      persistentvolumes: 'forbidden: persistentvolumes is forbidden: User cannot list resource'
expect: {}
"#;
    let (_, volumes) = chain(scenario(text), "data-postgres-0");
    let unknown = volumes[0].links.iter().find(|link| link.state == State::Unknown).unwrap();
    assert_eq!((unwell(&volumes[0])[0].as_str(), unknown.told(Lang::English).as_str()), ("volume?", "not permitted"));
}

#[test]
fn a_silent_ceph_is_unknown_and_the_rest_is_told() {
    let (report, volumes) = chain(support::base("story4c-quorum-lost"), "data-postgres-0");
    let expected = ["pod", "node!", "node-plugin?", "pool?", "placement-groups?", "osds", "osd-nodes"];
    assert_eq!(unwell(&volumes[0]), expected);
    let page = page(&report, &volumes);
    assert!(page.contains("pool         replicapool · Ceph is not responding") && page.contains("NODE001"), "{page}");
}

#[test]
fn of_several_volumes_the_broken_one_comes_first() {
    let text = r#"
about: a pod with two volumes, of which one has no claim
base: healthy-classic-podnet
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    set: {/spec/volumes/0: {name: a, persistentVolumeClaim: {claimName: data-postgres-0}}, /spec/volumes/1: {name: b, persistentVolumeClaim: {claimName: gone}}}
expect: {}
"#;
    let (report, volumes) = chain(scenario(text), "postgres-0");
    let names: Vec<&str> = volumes.iter().map(|volume| volume.name.as_str()).collect();
    assert_eq!(names, ["apps/gone", "apps/data-postgres-0"]);
    assert!(page(&report, &volumes).contains("✔ apps/data-postgres-0 is healthy from the pod to the disks"));
}

#[test]
fn a_static_volume_is_known_by_its_image_and_hostile_names_stay_harmless() {
    let text = r#"
about: a volume made by hand, and a pod that names its claim like a command
base: healthy-classic-podnet
patch:
  - path: cluster-scoped-resources/core/persistentvolumes/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951.yaml
    name: pvc-*
    merge: {spec: {csi: {volumeHandle: legacy-db, volumeAttributes: {staticVolume: "true", imageName: null}}}}
  - path: namespaces/apps/core/pods.yaml
    name: media-*
    merge: {spec: {volumes: [{name: a, persistentVolumeClaim: {claimName: "x;\u001b[31m reboot"}}]}}
expect: {}
"#;
    let (_, volumes) = chain(scenario(text), "data-postgres-0");
    let image = volumes[0].links.iter().find(|link| link.part == Part::Image).unwrap();
    assert_eq!((image.name.as_str(), image.state), ("replicapool/legacy-db", State::Well));
    let (report, volumes) = chain(scenario(text), "media-krcksv6s4-q2n8h");
    assert_eq!(volumes[0].name, "apps/x; reboot");
    let page = page(&report, &volumes);
    assert!(page.starts_with("✖ apps/x; reboot: PVC: does not exist\n"), "{page}");
    assert!(!page.contains("kubectl"), "no command is made of what is no name: {page}");
}

/// `ceph pg dump pgs_brief` with one placement group for each line: pool, state and OSDs.
fn with_groups(mut tree: Tree, command: &str, groups: &[(i64, &str, &[i64])]) -> Tree {
    let groups: Vec<Value> = groups.iter().enumerate().map(|(at, (pool, state, acting))| {
        json!({"pgid": format!("{pool}.{at:x}"), "state": state, "up": acting, "acting": acting})
    }).collect();
    let brief = json!({"pg_ready": true, "pg_stats": groups});
    let answer = if command == "pg_dump" { json!({"pg_ready": true, "pg_map": brief}) } else { brief };
    tree.write(&format!("{CEPH}/ceph_{command}_--format_json-pretty"), answer.to_string().into_bytes());
    tree
}

#[test]
fn one_osd_of_a_replicated_cluster_takes_redundancy_alone() {
    let (report, loss) = lost(support::base("healthy-classic-podnet"), "osd.3");
    assert!(loss.is_certain && loss.blind.is_empty() && loss.state() == State::Well);
    assert!(loss.volumes.iter().all(|hit| hit.effect == Effect::Redundancy), "{loss:?}");
    let look = Look { width: 80, verbose: false, quiet: true };
    let page = anstream::adapter::strip_str(&loss_page(&report, &loss, look)).to_string();
    assert_eq!(page, "✔ osd.3: if it goes down, no volume stops; 2 volumes lose redundancy\n");
}

#[test]
fn placement_groups_tell_who_stops() {
    // Pool 2 is replicapool, 3 and 4 belong to the filesystem; NONE marks an unfilled slot.
    const NONE: i64 = 2_147_483_647;
    let groups: &[(i64, &str, &[i64])] = &[
        (2, "active+clean", &[0, 1, 2]),
        (2, "active+undersized+degraded", &[3, 1, NONE]),
        (3, "active+clean", &[0, 1, 2]),
        (4, "active+clean", &[0, 4, 5]),
    ];
    for command in ["pg_dump_pgs_brief", "pg_dump"] {
        let tree = || with_groups(support::base("healthy-classic-podnet"), command, groups);
        let effects = |typed: &str| {
            let (_, loss) = lost(tree(), typed);
            assert!(loss.is_certain, "{loss:?}");
            loss.volumes.into_iter().map(|hit| (hit.claim, hit.effect)).collect::<Vec<_>>()
        };
        let (data, media) = ("apps/data-postgres-0".to_owned(), "apps/media-files".to_owned());
        assert_eq!(effects("osd.3"), [(data.clone(), Effect::Stops)]);
        assert_eq!(effects("osd.1"), [(data.clone(), Effect::Stops), (media.clone(), Effect::Redundancy)]);
        assert_eq!(effects("osd.5"), [(media, Effect::Redundancy)]);
        assert_eq!(effects("pool/replicapool"), [(data, Effect::LastCopy)]);
        let (_, volumes) = chain(tree(), "data-postgres-0");
        assert_eq!(unwell(&volumes[0]), ["placement-groups"]);
    }
}

#[test]
fn with_a_host_down_the_next_may_stop_volumes() {
    let tree = || support::base("story5-kubeovn-after-reboot");
    let (_, next) = lost(tree(), "osd.0");
    assert_eq!((next.is_certain, next.state() > State::Unknown), (false, true), "{next:?}");
    let (_, same) = lost(tree(), "osd.1");
    assert!(same.is_down && same.state() == State::Well, "{same:?}");
}

#[test]
fn a_node_takes_its_monitors_and_pods_with_it() {
    let tree = || support::base("healthy-classic-podnet");
    let (_, node) = lost(tree(), "node/birch-w1");
    assert_eq!((node.ends_quorum, node.pods_there.as_slice()), (false, ["apps/postgres-0".to_owned()].as_slice()));
    let (_, next) = lost(support::base("story7-mon-down-one"), "node/agate-1");
    assert!(next.ends_quorum && next.volumes.iter().all(|hit| hit.effect >= Effect::Stops), "{next:?}");
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn the_command_says_what_it_means_in_its_exit_status_and_its_report() {
    let trace =
        |typed: &str, example: &str, more: &[&str]| run(&[&["trace", typed, "--example", example], more].concat());
    let healthy = trace("data-postgres-0", "healthy-classic-podnet", &["-n", "apps", "-o", "json"]);
    let report: Value = serde_json::from_slice(&healthy.stdout).unwrap();
    assert_eq!((healthy.status.code(), &report["kind"], &report["exitCode"]), (Some(0), &json!("Trace"), &json!(0)));
    assert_eq!(
        report["volumes"][0]["links"][0],
        json!({
            "part": "pod", "name": "apps/postgres-0", "state": "well", "severity": null, "said": "Running on birch-w1"
        })
    );
    let waits = trace("data-ledger-0", "story2-csiaddons-9070-pending", &["-o", "json"]);
    let report: Value = serde_json::from_slice(&waits.stdout).unwrap();
    assert_eq!((waits.status.code(), &report["volumes"][0]["state"]), (Some(2), &json!("not-well")));
    assert!(report["volumes"][0]["because"][0].as_str().unwrap().starts_with("CSI004/"), "{report}");
    let capture = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/real/client-profile-removed.tar.gz");
    let next = stdout(&run(&["trace", "new", "-n", "default", "--bundle", capture]));
    assert!(next.contains("fix CSI009") && !next.contains("-n default"), "-n is not the CephCluster's: {next}");
    for (typed, more, said) in [
        ("postgres-1", &[][..], "is called \"postgres-1\"; do you mean postgres-0"),
        ("node/birch-w9", &[], "do you mean birch-w"),
        ("data-postgres-0", &["-n", "default"], "do you mean data-postgres-0"),
        ("pod/rook-ceph-osd-1-wd25qnswm7-4sbff", &[], "mounts no PersistentVolumeClaim"),
    ] {
        let nothing = trace(typed, "healthy-classic-podnet", more);
        assert_eq!((nothing.status.code(), nothing.stdout.is_empty()), (Some(3), true), "{typed}");
        assert!(stderr(&nothing).contains(said), "{}", stderr(&nothing));
    }
}
