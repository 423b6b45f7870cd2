//! "Fixed" means that the goal was seen: not that a finding has gone, grown old or got another id.

use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Stdio};
use std::time::Duration;

use serde_json::{Value, json};

use super::remedies::stopped_operator;
use super::{Case, Changed, Fixture, Ran, each_case, heal, tree};

const NS: &str = "rook-ceph";
const SCALE: &str = "PATCH /apis/apps/v1/namespaces/*/deployments/*";
const START_OPERATOR: &str = "fix OPR001 --yes --set maintenance=no";

/// A fix that has made its changes, or some of them, and waits.
struct Waiting<'f> {
    fixture: &'f Fixture,
    child: Child,
    progress: BufReader<std::process::ChildStderr>,
}

impl<'f> Waiting<'f> {
    fn start(fixture: &'f Fixture, arguments: &str) -> Self {
        let mut child = fixture.command(arguments).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        let progress = BufReader::new(child.stderr.take().unwrap());
        Self { fixture, child, progress }
    }

    /// The next state that it waits in; empty if it has exited.
    fn state(&mut self) -> String {
        self.progress
            .by_ref()
            .lines()
            .map(Result::unwrap)
            .find(|it| it.contains('…') && !it.ends_with("to recover"))
            .unwrap_or_default()
    }

    fn interrupted(mut self) -> Ran {
        if self.child.try_wait().unwrap().is_none() {
            self.fixture.interrupt(&self.child);
        }
        self.ended()
    }

    fn ended(mut self) -> Ran {
        let stderr = std::io::read_to_string(&mut self.progress).unwrap();
        Ran { stderr, ..Ran::new(&self.child.wait_with_output().unwrap()) }
    }
}

/// Tests a goal once, as the last line of a script does.
fn verified(fixture: &Fixture, code: &str, goal: &Value) -> Ran {
    let mut command = fixture.command(&format!("fix {code} --yes --timeout 5s --set"));
    Ran::new(&command.arg(format!("goal={goal}")).output().unwrap())
}

fn keep_pending(pod: &mut Value, now: &str) {
    pod["status"] =
        json!({"phase": "Pending", "conditions": [{"type": "Ready", "status": "False", "lastTransitionTime": now}]});
}

/// The cases that a write alone would fix, with what keeps it from doing so.
fn obstruct(case: &Case, fixture: &Fixture) {
    let before = tree(case.on);
    match case.name {
        // Ceph reports the same as before.
        "CEPH002" | "CEPH013" => fixture.double.on("CEPH *", move |cluster| cluster.restore(&before, "ceph/")),
        // Git has the label.
        "OPR006_osd" | "OPR006_cluster" => {
            fixture.double.on("PATCH *", move |cluster| cluster.restore(&before, "namespaces/rook-ceph/"));
        }
        // The new pods never start.
        "NET002" | "NET003_thin" | "OVN002" | "OVN003" | "OVN004" | "IMG006" => {
            let stall = |cluster: &mut Changed<'_>| {
                let now = cluster.now();
                for ns in [NS, "kube-system"] {
                    for name in heal::names(cluster, ns, "") {
                        if cluster.object(ns, "pods", &name).unwrap()["metadata"]["creationTimestamp"] == now.as_str() {
                            cluster.edit(ns, "pods", &name, |pod| keep_pending(pod, &now));
                        }
                    }
                }
            };
            for write in ["DELETE /api/v1/namespaces/*/pods/*", "POST /api/v1/namespaces/*/pods/*/eviction", SCALE] {
                fixture.double.on(write, stall);
            }
        }
        _ => {}
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_fix_exits_with_0_on_a_cluster_that_accepts_its_writes_and_does_not_recover() {
    each_case(|case| {
        let fixture = Fixture::of(case.on);
        obstruct(case, &fixture);
        let mut fix = Waiting::start(&fixture, &format!("fix {} --yes", case.fix));
        let state = fix.state();
        let ran = fix.interrupted();
        assert!(!fixture.changes_made().is_empty(), "{}: {ran:?}", case.name);
        assert!(matches!(ran.code, Some(4 | 130)) && !ran.says("fixed and verified"), "{}: {state} {ran:?}", case.name);

        // A wait of the plan may have stopped it before the goal. The goal alone does not hold either, at any age.
        let journal = std::fs::read_to_string(fixture.state().join("kubectl-rookdoctor/fixes.jsonl")).unwrap();
        let lines = journal.lines().map(|it| serde_json::from_str::<Value>(it).unwrap());
        let goal = lines.filter_map(|mut it| it.as_object_mut()?.remove("goal")).next().unwrap();
        for later in [Duration::ZERO, Duration::from_secs(2 * 3600)] {
            fixture.double.advance(later);
            let ran = verified(&fixture, case.fix.split(' ').next().unwrap(), &goal);
            assert!(ran.code == Some(4) && ran.says("not fixed yet"), "{}, {later:?} later: {ran:?}", case.name);
        }
    });
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn dns_that_is_scaled_up_is_verified_only_when_its_pods_are_ready_also_by_finish() {
    let fixture = Fixture::of("NODE006-scaled-to-zero");
    let healthy = tree("healthy-classic-podnet");
    fixture.double.on(SCALE, move |cluster| {
        cluster.restore(&healthy, "namespaces/kube-system/core/pods");
        let now = cluster.now();
        for name in heal::names(cluster, "kube-system", "coredns-") {
            cluster.edit("kube-system", "pods", &name, |pod| keep_pending(pod, &now));
        }
    });
    let mut fix = Waiting::start(&fixture, "fix NODE006 --yes --set maintenance=no");
    let state = fix.state();
    assert!(state.contains("coredns"), "{state}");
    assert_eq!(fix.interrupted().code, Some(130));

    let history = fixture.run("fix history -o json").json();
    let mut finish =
        Waiting::start(&fixture, &format!("fix finish {} --yes", history["items"][0]["id"].as_str().unwrap()));
    let state = finish.state();
    assert!(state.contains("Deployment kube-system/coredns"), "{state}");
    fixture.double.change(|cluster| {
        heal::pods(cluster, |pod| pod["metadata"]["namespace"] == "kube-system");
        cluster.edit("kube-system", "deployments", "coredns", |it| it["status"]["readyReplicas"] = 2.into());
    });
    let ran = finish.ended();
    assert!(ran.code == Some(0) && ran.says("fixed and verified"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn operator_that_was_started_is_verified_only_after_its_reconcile() {
    let fixture = stopped_operator();
    fixture.double.on(SCALE, |cluster| {
        for pod in heal::names(cluster, NS, "rook-ceph-operator-") {
            let log = format!("namespaces/{NS}/pods/{pod}/rook-ceph-operator/rook-ceph-operator/logs/current.log");
            cluster.write(&log, format!("{} I | rookcmd: starting Rook\n", cluster.now()));
        }
    });
    let mut fix = Waiting::start(&fixture, START_OPERATOR);
    let state = fix.state();
    assert!(state.contains("has not reconciled it yet"), "{state}");
    fixture.double.change(heal::operator);
    assert_eq!(fix.ended().code, Some(0));
}

fn fill_pool(cluster: &mut Changed<'_>) {
    let detail = "pool 'replicapool' is full (running out of quota)".to_owned();
    cluster.set_health(NS, "POOL_FULL", Some(("1 pool(s) full".to_owned(), 1, vec![detail])));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn root_cause_that_is_new_after_a_fix_gives_exit_status_4() {
    let fixture = stopped_operator();
    fixture.double.on(SCALE, fill_pool);
    let ran = fixture.run(START_OPERATOR);
    assert!(ran.code == Some(4) && ran.says("has a new root cause CEPH007") && ran.says("fix undo"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn root_cause_from_before_a_fix_does_not_keep_it_from_being_verified() {
    let fixture = stopped_operator();
    fixture.double.change(fill_pool);
    let ran = fixture.run(START_OPERATOR);
    assert!(ran.code == Some(0) && ran.says("fixed and verified"), "{ran:?}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn root_cause_that_gets_worse_during_a_fix_is_new() {
    let fixture = stopped_operator();
    fixture.double.change(|cluster| {
        let detail = "pool 'replicapool' has 9 GiB (max 10 GiB)".to_owned();
        cluster.set_health(NS, "POOL_NEAR_FULL", Some(("1 pool(s) nearfull".to_owned(), 1, vec![detail])));
    });
    fixture.double.on(SCALE, fill_pool);
    let mut fix = Waiting::start(&fixture, START_OPERATOR);
    let state = fix.state();
    assert!(state.contains("new root cause CEPH007"), "{state}");
    assert_eq!(fix.interrupted().code, Some(130));
}

/// Types Enter after this has happened in place of the one manual step, and returns the screen.
fn guided(fixture: &Fixture, timeout: &str, step: impl FnOnce(&mut Changed<'_>)) -> String {
    const IN_TERMINAL: &str = "import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) >> 8)";
    let program = fixture.command(&format!("fix CSI010 --timeout {timeout}"));
    let mut terminal = std::process::Command::new("python3");
    terminal.args(["-c", IN_TERMINAL]).arg(program.get_program()).args(program.get_args());
    terminal.envs(program.get_envs().filter_map(|(name, value)| Some((name, value?))));
    let mut child = terminal.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    // The step is not known to be safe, so it is confirmed before its command is shown.
    std::io::Write::write_all(child.stdin.as_mut().unwrap(), b"y\n").unwrap();
    let mut screen = BufReader::new(child.stdout.take().unwrap());
    assert!(screen.by_ref().lines().any(|it| it.unwrap().contains("kubectl replace")));
    fixture.double.change(step);
    std::io::Write::write_all(child.stdin.as_mut().unwrap(), b"\n").unwrap();
    let rest = std::io::read_to_string(screen).unwrap();
    format!("{rest}exit status {}", child.wait().unwrap().code().unwrap())
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn manual_step_is_a_fix_only_if_the_pvc_is_bound() {
    let delete_class = |cluster: &mut Changed<'_>| cluster.remove("", "storageclasses", "old-block");
    // `--timeout` ends the wait, but must leave a busy machine time for the diagnoses.
    let pending = guided(&Fixture::of("CSI010-flex-volumes-on-another-pool"), "30s", delete_class);
    assert!(pending.contains("apps/ledger: Pending") && pending.ends_with("exit status 5"), "{pending}");

    let bound = guided(&Fixture::of("CSI010-flex-volumes-on-another-pool"), "5m", |cluster| {
        delete_class(cluster);
        heal::pvc(cluster);
    });
    assert!(bound.contains("fixed and verified") && bound.ends_with("exit status 0"), "{bound}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn script_fails_if_its_finding_is_gone_and_the_goal_is_not_seen() {
    let fixture = stopped_operator();
    fixture.double.on(SCALE, fill_pool);
    let script = fixture.run("fix OPR001 --script --set maintenance=no").stdout;
    let mut bash = std::process::Command::new("bash");
    bash.arg("-c").arg(format!("{} --timeout 5s", script.trim_end()));
    let ran = Ran::new(&crate::api::on_path(&mut bash, &fixture.double).output().unwrap());
    assert!(ran.code == Some(4) && ran.says("new root cause CEPH007"), "{ran:?}\n{script}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn new_node_plugin_is_a_fix_only_when_a_pod_is_ready() {
    const DRIVER: &str = "rook-ceph.rbd.csi.ceph.com";
    let fixture = Fixture::of("CSI001-node-plugin-deleted");
    let part =
        |ids, targets| json!({"ids": ids, "targets": targets, "consumers": [], "isFault": true, "isNote": false});
    let target = json!({"target": "object", "kind": "CSIDriver", "ns": "", "name": DRIVER});
    let goal = json!({
        "finding": part(vec![format!("CSI001/CSIDriver/{DRIVER}")], vec![target]),
        "consequences": part(Vec::new(), Vec::new()),
        "before": {"at": "2024-07-09T07:52:00Z", "findings": {}, "unknown": []},
    });
    let healthy = tree("healthy-classic-podnet");
    fixture.double.change(|cluster| {
        cluster.restore(&healthy, "namespaces/rook-ceph/");
        let now = cluster.now();
        cluster.edit(NS, "daemonsets", "csi-rbdplugin", |it| {
            it["metadata"]["creationTimestamp"] = now.as_str().into();
            it["status"] = json!({});
        });
    });
    let ran = verified(&fixture, "CSI001", &goal);
    assert!(ran.code == Some(4) && ran.says("csi-rbdplugin (no pod is ready)"), "{ran:?}");
    fixture.double.change(|cluster| cluster.restore(&healthy, "namespaces/rook-ceph/"));
    assert_eq!(verified(&fixture, "CSI001", &goal).code, Some(0));
}
