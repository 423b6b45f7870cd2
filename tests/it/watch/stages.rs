//! The stages, and changes between two looks.

use std::path::Path;

use anstream::adapter::strip_str;
use jiff::SignedDuration;
use rookdoctor::diagnosis::{Scope, ask_each};
use rookdoctor::report::Report;
use rookdoctor::watch::course::{Course, Leg};
use rookdoctor::watch::line::Cause;
use rookdoctor::watch::picture::{Frame, picture};
use rookdoctor::watch::{Journey, Trip, look};
use rookdoctor_knowledge::lang::Lang;

use super::worlds::{STEPS, World, deployment, without_image};
use crate::support::{bundle, run, run_of};

fn trips(world: &World) -> Vec<Trip> {
    let source = bundle(world.tree.clone());
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(ask_each(&source, &Scope::default(), look)).remove(0).1.unwrap()
}

fn outline(leg: &Leg) -> String {
    format!("{:?} {}: {}", leg.stage.state, leg.title().english(), leg.words().english())
}

/// Observes each world in turn, the given seconds apart, and returns the changes of each look.
fn see(worlds: &[(i64, World)]) -> (Course, Vec<Vec<String>>) {
    let (mut course, mut news) = (Course::default(), Vec::new());
    for (seconds, world) in worlds {
        let now = world.now + SignedDuration::from_secs(*seconds);
        news.push(course.see(&trips(world), now).iter().map(outline).collect());
    }
    (course, news)
}

fn on(world: &World) -> Vec<Journey> {
    trips(world).iter().filter(|trip| trip.is_on).map(|trip| trip.journey).collect()
}

#[test]
fn a_deployment_goes_from_stage_to_stage() {
    let worlds: Vec<(i64, World)> = (0..STEPS).map(|step| (step as i64 * 30, deployment(step))).collect();
    let (course, news) = see(&worlds);
    insta::assert_snapshot!("deployment", news.iter().map(|look| look.join("\n")).collect::<Vec<_>>().join("\n\n"));
    let now = worlds[0].1.now + SignedDuration::from_secs(150);
    assert!(!course.is_over(now), "Ceph's last word may be older");
    assert!(course.is_over(now + SignedDuration::from_secs(20)));
    assert!(course.legs.iter().all(|leg| !leg.is_stuck(now)));
}

#[test]
fn nothing_is_on_its_way_in_a_healthy_cluster() {
    let world = World::healthy();
    assert_eq!(on(&world), []);
    let (course, news) = see(&[(0, world.clone())]);
    assert_eq!(news, [Vec::<String>::new()]);
    assert!(course.is_over(world.now) && !course.has_begun());
}

#[test]
fn a_stage_without_a_step_is_stuck_after_its_usual_time() {
    let world = deployment(1);
    let (course, _) = see(&[(0, world.clone())]);
    assert!(course.stuck(world.now).is_none());
    let later = world.now + SignedDuration::from_mins(4);
    assert_eq!(course.stuck(later).map(|leg| leg.stage.kind.name), Some("monitors"));
    // Another monitor is a step.
    let (course, _) = see(&[(0, world.clone()), (180, deployment(2))]);
    assert_ne!(course.stuck(later).map(|leg| leg.stage.kind.name), Some("monitors"));
    // Failures are not waited for.
    let mut failing = world.clone();
    failing.edit("core/pods", |name, pod| {
        if name.starts_with("rook-ceph-mon-a") {
            pod["status"]["containerStatuses"][0]["ready"] = false.into();
            pod["status"]["containerStatuses"][0]["state"] =
                serde_json::json!({"waiting": {"reason": "ImagePullBackOff"}});
        }
        true
    });
    let (course, _) = see(&[(0, failing)]);
    assert!(course.stuck(world.now).is_some_and(|leg| leg.stage.fails));
}

#[test]
fn an_upgrade_goes_daemon_by_daemon() {
    let mut half = World::healthy();
    half.old_image(|name| ["rook-ceph-osd-3", "rook-ceph-osd-4", "rook-ceph-osd-5"].contains(&name));
    let mut later = World::healthy();
    later.old_image(|name| name == "rook-ceph-osd-5");
    assert_eq!(on(&half), [Journey::Upgrade]);
    let (_, news) = see(&[(0, half.clone()), (60, later.clone()), (120, World::healthy())]);
    assert_eq!(
        news[0].iter().find(|line| line.contains(" osd")).unwrap(),
        "Going osd: 3 of 6 on v18.2.2; waiting for osd.3, osd.4 and osd.5"
    );
    assert_eq!(news[1], ["Going osd: 5 of 6 on v18.2.2; waiting for osd.5"]);
    assert_eq!(news[2], ["Done osd: 6 of 6 on v18.2.2"]);
    // Between two OSDs it waits for the data.
    half.misplaced(500);
    let (_, news) = see(&[(0, half)]);
    assert!(
        news[0].iter().any(|line| line.contains("the next is waiting for 3 placement groups to be clean")),
        "{news:?}"
    );
    // A non-Ceph daemon with its own image, which no CephCluster specifies, is not an upgrade.
    let mut other = World::healthy();
    other.old_image(|name| name == "rook-ceph-tools" || name.contains("csi"));
    assert_eq!(on(&other), []);
}

#[test]
fn a_node_goes_and_comes_back() {
    let mut away = World::healthy();
    away.lose_node("birch-w2", 90);
    let mut starting = World::healthy();
    starting.start_pods("rook-ceph-osd-2", 10);
    let (course, news) = see(&[(0, away.clone()), (60, starting), (120, World::healthy())]);
    assert!(news[0].contains(&"Going node birch-w2: not Ready".to_owned()), "{news:#?}");
    assert!(news[1].contains(&"Done node birch-w2: Ready again".to_owned()), "{news:#?}");
    assert!(
        news[1]
            .iter()
            .any(|line| line.ends_with("waiting for osd.2 (PodInitializing)") || line.contains("osd.2 (Init")),
        "{news:#?}"
    );
    assert!(news[2][0].starts_with("Done daemons: "), "{news:#?}");
    let node = course.legs.iter().find(|leg| leg.stage.object.as_deref() == Some("birch-w2")).unwrap();
    assert_eq!(node.took, Some(SignedDuration::from_secs(150)), "the node told since when it was away");
    // A node without a daemon of Ceph is someone else's.
    let mut other = World::healthy();
    let used: Vec<String> = other
        .tree
        .file("namespaces/rook-ceph/core/pods.yaml")
        .unwrap()
        .objects()
        .unwrap()
        .iter()
        .filter(|pod| pod["metadata"]["labels"]["rook_cluster"].is_string())
        .map(|pod| pod["spec"]["nodeName"].as_str().unwrap_or_default().to_owned())
        .collect();
    let nodes = crate::support::names(&other.tree, "cluster-scoped-resources/core/nodes");
    let free = nodes.iter().find(|node| !used.contains(node)).unwrap();
    other.lose_node(free, 90);
    assert_eq!(on(&other), []);
}

#[test]
fn data_recovers_with_an_honest_time() {
    let world = |left: u64| {
        let mut world = World::healthy();
        world.misplaced(left);
        world
    };
    let steady: Vec<(i64, World)> = (0..8).map(|at| (at * 20, world(5000 - at as u64 * 100))).collect();
    let (course, news) = see(&steady);
    assert_eq!(news[0], ["Going data: 50.0% misplaced; time remaining unknown"]);
    assert!(news.concat().len() <= 4, "it is news once a minute: {news:#?}");
    assert_eq!(course.legs[0].words().english(), "43.0% misplaced; about 15 min left");
    let still: Vec<(i64, World)> = (0..8).map(|at| (at * 60, world(5000))).collect();
    let (course, _) = see(&still);
    assert_eq!(course.legs[0].words().english(), "50.0% misplaced; time remaining unknown");
    let now = still[0].1.now + SignedDuration::from_mins(8);
    assert!(course.stuck(now).is_some() && !course.stands_still(now));
    assert!(course.stands_still(now + SignedDuration::from_hours(1)));
}

#[test]
fn ceph_that_falls_silent_does_not_end_a_recovery() {
    let mut recovering = World::healthy();
    recovering.misplaced(500);
    let mut silent = recovering.clone();
    let directory = "ceph/namespaces/rook-ceph";
    silent.tree = silent.tree.overlay(&rookdoctor::facts::archive::Tree::default(), &[directory.to_owned()]).unwrap();
    let (course, news) = see(&[(0, recovering), (60, silent.clone())]);
    assert!(news[1][0].starts_with("Unknown data: unknown"), "{news:#?}");
    assert!(!course.is_over(silent.now + SignedDuration::from_mins(10)));
    // Anything never seen is not waited for; the diagnosis reports what is missing.
    let (course, _) = see(&[(0, silent.clone())]);
    assert!(course.is_over(silent.now));
}

fn frame(now: jiff::Timestamp, cause: Option<&Cause>, (width, height): (usize, usize)) -> Frame<'_> {
    Frame { name: "rook-ceph/rook-ceph", now, begun: Some(now), lost: None, cause, lang: Lang::English, width, height }
}

#[test]
fn the_picture_fits_a_small_terminal_whatever_is_lost() {
    let world = deployment(4);
    let (course, _) = see(&[(0, world.clone())]);
    let now = world.now;
    let text = |course: &Course, size| strip_str(&picture(course, &frame(now, None, size))).to_string();
    insta::assert_snapshot!("picture", text(&course, (80, 23)));
    let small = text(&course, (40, 8));
    assert!(small.lines().count() <= 8 && small.lines().all(|line| line.chars().count() <= 40), "{small}");
    // 120 nodes, all away.
    let world = World::healthy();
    let trip = trips(&{
        let mut away = world.clone();
        away.lose_node("birch-w2", 60);
        away
    });
    let mut trip: Vec<Trip> = trip.into_iter().filter(|trip| trip.journey == Journey::Return).collect();
    let node = trip[0].stages[0].clone();
    trip[0].stages.extend((0..119).map(|at| {
        let mut node = node.clone();
        node.object = Some(format!("store-{at:04}"));
        node
    }));
    let mut course = Course::default();
    course.see(&trip, world.now);
    let text = text(&course, (80, 23));
    assert!(text.lines().count() <= 23 && text.contains("and 101 more"), "{text}");
}

/// The page shows a deployment amid its way, and what holds it.
#[test]
fn the_screen_in_the_manual_is_real() {
    let held = without_image();
    let (course, _) = see(&[(0, deployment(0)), (25, deployment(1)), (60, held.clone())]);
    let source = bundle(held.tree.clone());
    let report = Report::told(&run(&source), &run_of(&source), &[], Lang::English);
    let cause = Cause::of(&report).unwrap();
    assert_eq!(cause.code, "NODE010");
    let now = held.now + SignedDuration::from_secs(75);
    let screen = strip_str(&picture(&course, &frame(now, Some(&cause), (100, 23)))).to_string();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/watch.md");
    let page = std::fs::read_to_string(&path).unwrap();
    let (before, rest) = page.split_once("```log\n").unwrap();
    let (shown, after) = rest.split_once("```").unwrap();
    if std::env::var_os("UPDATE_SCREENS").is_some() {
        std::fs::write(path, format!("{before}```log\n{screen}```{after}")).unwrap();
    } else {
        assert_eq!(shown, screen, "UPDATE_SCREENS=1 writes it");
    }
}
