use super::*;
use crate::facts::CephCommand;
use crate::facts::tree::LOG_BYTES;

const PODS: &str = "kind: PodList\napiVersion: v1\nitems:\n\
    - metadata: {name: mon-b, namespace: a, labels: {app: rook-ceph-mon}}\n  spec: {nodeName: w1}\n\
    - metadata: {name: mon-a, labels: {app: rook-ceph-mon}}\n  spec: {nodeName: w2}\n";
const COVERAGE: &str = "schemaVersion: 1\ncaptureTime: '2025-10-14T18:37:45Z'\nserverVersion: v1.32.9\ncoverage:\n  \
    events: ok\n  services: forbidden\n  jobs.batch: timeout\n  ceph status: timeout\n  leases.coordination.k8s.io: 'error: reset'\n";
const KEY: &str = "AQBvLz1lAAAAABAAq0aJx9Zt1Q2w3E4r5T6y7w==";

fn tree(files: &[(&str, &str)]) -> Tree {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, content) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        archive.append_data(&mut header, path, content.as_bytes()).unwrap();
    }
    Tree::from_archive("test", &archive.into_inner().unwrap()).unwrap()
}

fn bundle(files: &[(&str, &str)]) -> Bundle {
    Bundle::from_tree(tree(files)).unwrap()
}

fn ask(bundle: &Bundle, fact: Fact) -> Result<Reading, Why> {
    futures::executor::block_on(bundle.fetch(&fact))
}

fn list(kind: Kind, ns: Option<&str>) -> Fact {
    Fact::List { kind, ns: ns.map(str::to_owned), select: Select::all() }
}

fn names(reading: &Reading) -> Vec<&str> {
    let Answer::Objects(objects) = &reading.answer else { panic!("not objects: {reading:?}") };
    objects.iter().map(printed::name).collect()
}

fn text(reading: Result<Reading, Why>) -> Result<String, Why> {
    match reading?.answer {
        Answer::Text(text) => Ok(String::from_utf8(text).unwrap()),
        other => panic!("not text: {other:?}"),
    }
}

#[test]
fn an_object_counts_once_and_knows_its_place() {
    let bundle = bundle(&[
        ("namespaces/a/core/pods.yaml", PODS),
        ("namespaces/a/core/pods/mon-b.yaml", "kind: Pod\nmetadata: {name: mon-b, namespace: a}\n"),
        ("namespaces/a/pods/osd-0/osd-0.yaml", "kind: Pod\nmetadata: {name: osd-0, namespace: a}\n"),
        ("namespaces/b/core/pods.json", r#"{"kind":"PodList","items":[]}"#),
        ("cluster-scoped-resources/core/nodes/w1.yaml", "kind: Node\nmetadata: {name: w1}\n"),
    ]);
    let all = ask(&bundle, list(kinds::POD, None)).unwrap();
    assert_eq!(names(&all), ["mon-a", "mon-b", "osd-0"]);
    // Nothing says that all namespaces were read; of one namespace all is there.
    assert_eq!(all.flaws, [Why::NotCaptured]);
    assert!(ask(&bundle, list(kinds::POD, Some("a"))).unwrap().flaws.is_empty());
    let Answer::Objects(objects) = &all.answer else { panic!() };
    assert_eq!((&objects[0]["metadata"]["namespace"], &objects[0]["kind"]), (&"a".into(), &"Pod".into()));
    assert!(names(&ask(&bundle, list(kinds::POD, Some("b"))).unwrap()).is_empty());
    assert_eq!(names(&ask(&bundle, list(kinds::NODE, None)).unwrap()), ["w1"]);
    let select = Select { label: "app=rook-ceph-mon".into(), field: "spec.nodeName=w1".into() };
    let chosen = ask(&bundle, Fact::List { kind: kinds::POD, ns: Some("a".into()), select }).unwrap();
    assert_eq!(names(&chosen), ["mon-b"]);
    let rows = Fact::Rows { kind: kinds::POD, ns: String::new(), label: "app".into() };
    let Answer::Rows(table) = ask(&bundle, rows).unwrap().answer else { panic!() };
    assert_eq!(table.cells.iter().map(|row| row[0].as_str().unwrap()).collect::<Vec<_>>(), ["mon-a", "mon-b"]);
    let one = |name: &str| Fact::Object { kind: kinds::POD, ns: "a".into(), name: name.into() };
    assert_eq!(names(&ask(&bundle, one("osd-0")).unwrap()), ["osd-0"]);
    assert!(names(&ask(&bundle, one("osd-1")).unwrap()).is_empty());
    assert!(bundle.cost().requests == 8 && bundle.cost().bytes > 0);
}

#[test]
fn absent_is_unknown_and_empty_is_none() {
    let bundle = bundle(&[
        ("namespaces/a/a.yaml", "kind: Namespace"),
        ("namespaces/a/core/pods.yaml", PODS),
        ("rookdoctor/manifest.yaml", COVERAGE),
    ]);
    for (kind, ns, expected) in [
        (kinds::EVENT, Some("a"), Ok(0)),
        (kinds::EVENT, None, Ok(0)),
        (kinds::EVENT, Some("nowhere"), Ok(0)),
        (kinds::POD, None, Ok(2)),
        (kinds::POD, Some("nowhere"), Err(Why::NotCaptured)),
        (kinds::NODE, None, Err(Why::NotCaptured)),
        (kinds::SERVICE, None, Err(Why::Forbidden(String::new()))),
        (kinds::JOB, Some("a"), Err(Why::Timeout)),
        (kinds::LEASE, Some("a"), Err(Why::Unreachable("reset".into()))),
    ] {
        let read = ask(&bundle, list(kind, ns)).map(|reading| names(&reading).len());
        assert_eq!(read, expected, "{} {ns:?}", kind.plural);
    }
    assert_eq!(bundle.now(), "2025-10-14T18:37:45Z".parse().unwrap());
    assert_eq!(bundle.server_version().as_deref(), Some("v1.32.9"));
}

#[test]
fn coverage_may_speak_of_one_namespace() {
    let refused = "coverage: {pods: ok, pods/b: 'forbidden: no', mutatingwebhookconfigurations.admissionregistration.k8s.io: partial}";
    let hook = "cluster-scoped-resources/admissionregistration.k8s.io/mutatingwebhookconfigurations/h.yaml";
    let bundle = bundle(&[
        ("namespaces/a/core/pods.yaml", PODS),
        (hook, "kind: MutatingWebhookConfiguration\nmetadata: {name: h}\n"),
        ("rookdoctor/manifest.yaml", refused),
    ]);
    let no = Why::Forbidden("no".into());
    assert_eq!(ask(&bundle, list(kinds::POD, None)).unwrap().flaws, std::slice::from_ref(&no));
    assert!(ask(&bundle, list(kinds::POD, Some("a"))).unwrap().flaws.is_empty());
    assert_eq!(ask(&bundle, list(kinds::POD, Some("b"))).unwrap_err(), no);
    assert!(names(&ask(&bundle, list(kinds::POD, Some("c"))).unwrap()).is_empty());
    let some = ask(&bundle, list(kinds::MUTATING_WEBHOOKS, None)).unwrap();
    assert_eq!((names(&some), &some.flaws[..]), (vec!["h"], &[Why::NotCaptured][..]));
}

#[test]
fn a_namespace_that_was_not_recorded_may_exist() {
    let own = ("namespaces/a/a.yaml", "kind: Namespace\nmetadata: {name: a}\n");
    let of = |bundle: &Bundle, name: &str| {
        let fact = Fact::Object { kind: kinds::NAMESPACE, ns: String::new(), name: name.into() };
        ask(bundle, fact).map(|reading| names(&reading).concat())
    };
    let some = bundle(&[own, ("namespaces/b/core/pods.yaml", PODS)]);
    assert_eq!(of(&some, "a"), Ok("a".to_owned()));
    assert_eq!(of(&some, "b"), Err(Why::NotCaptured));
    assert_eq!(of(&bundle(&[("namespaces/b/core/pods.yaml", PODS)]), "b"), Err(Why::NotCaptured));
    let all = bundle(&[own, ("rookdoctor/manifest.yaml", "coverage: {namespaces: ok}")]);
    assert_eq!((of(&all, "a"), of(&all, "b")), (Ok("a".to_owned()), Ok(String::new())));
    let refused = bundle(&[own, ("rookdoctor/manifest.yaml", "coverage: {namespaces: forbidden}")]);
    assert_eq!(of(&refused, "b"), Err(Why::Forbidden(String::new())));
}

#[test]
fn what_was_read_of_one_namespace_says_nothing_of_another() {
    let manifest = "coverage: {pods/a: ok, pods/c: ok, pods/d: forbidden, services/*: forbidden, services/a: ok, \
         jobs.batch: ok, jobs.batch/a: timeout, configmaps/a: 'forbidden: list', configmaps/a/one: ok, \
         configmaps/a/two: ok, configmaps/a/three: timeout}";
    let bundle = bundle(&[
        ("namespaces/a/core/pods.yaml", PODS),
        ("namespaces/d/core/pods/x.yaml", "kind: Pod\nmetadata: {name: x}\n"),
        ("namespaces/a/core/services.yaml", "kind: List\nitems: [{metadata: {name: s}}]\n"),
        ("namespaces/a/core/configmaps/one.yaml", "kind: ConfigMap\nmetadata: {name: one}\n"),
        ("rookdoctor/manifest.yaml", manifest),
    ]);
    let forbidden = || Err(Why::Forbidden(String::new()));
    for (kind, ns, expected) in [
        (kinds::POD, Some("a"), Ok(2)),
        (kinds::POD, Some("b"), Err(Why::NotCaptured)),
        (kinds::POD, Some("c"), Ok(0)),
        (kinds::POD, Some("d"), forbidden()),
        (kinds::SERVICE, Some("a"), Ok(1)),
        (kinds::SERVICE, Some("b"), Err(Why::NotCaptured)),
        (kinds::SERVICE, None, forbidden()),
        (kinds::JOB, Some("a"), Err(Why::Timeout)),
        (kinds::JOB, Some("b"), Ok(0)),
        (kinds::CONFIG_MAP, Some("a"), Err(Why::Forbidden("list".into()))),
    ] {
        let read = ask(&bundle, list(kind, ns)).map(|reading| names(&reading).len());
        assert_eq!(read, expected, "{} {ns:?}", kind.plural);
    }
    // Of all namespaces the pods of some are known, which proves nothing of the rest.
    assert_eq!(ask(&bundle, list(kinds::POD, None)).unwrap().flaws, [Why::NotCaptured]);
    let select = Select::label("app=none");
    let none = ask(&bundle, Fact::List { kind: kinds::POD, ns: None, select }).unwrap();
    assert!(names(&none).is_empty() && none.flaws == [Why::NotCaptured]);
    let map = |name: &str| {
        let fact = Fact::Object { kind: kinds::CONFIG_MAP, ns: "a".into(), name: name.into() };
        ask(&bundle, fact).map(|reading| (names(&reading).len(), reading.flaws.len()))
    };
    assert_eq!((map("one"), map("two"), map("three")), (Ok((1, 0)), Ok((0, 0)), Err(Why::Timeout)));
    assert_eq!(map("four"), Err(Why::Forbidden("list".into())));
}

#[test]
fn logs_and_commands_say_why_they_are_absent() {
    let manifest = "coverage: {log/a/p/c: 'error: 500: no route to host', previous log/a/p/c: ok, \
         ceph status/a: 'forbidden: pods/exec', ceph status: ok, ceph osd tree/a: 'error: not offered: no caps', \
         socket/a/p/mon/mon.a mon_status: 'error: 404: gone'}";
    let bundle = bundle(&[("namespaces/a/a.yaml", "kind: Namespace"), ("rookdoctor/manifest.yaml", manifest)]);
    let (ns, pod) = (|| "a".to_owned(), || "p".to_owned());
    let log = |previous| Fact::Log { ns: ns(), pod: pod(), container: "c".into(), previous };
    let (daemon, container) = ("mon.a".into(), "mon".into());
    let socket = Fact::Socket { ns: ns(), pod: pod(), container, daemon, command: "mon_status" };
    for (fact, expected) in [
        (log(false), Why::Unreachable("500: no route to host".into())),
        (log(true), Why::NotCaptured),
        (Fact::Ceph { ns: ns(), command: CephCommand::Status }, Why::Forbidden("pods/exec".into())),
        (Fact::Ceph { ns: "b".into(), command: CephCommand::Status }, Why::NotCaptured),
        (Fact::Ceph { ns: ns(), command: CephCommand::OsdTree }, Why::NotOffered("no caps".into())),
        (socket, Why::Unreachable("404: gone".into())),
    ] {
        assert_eq!(ask(&bundle, fact.clone()).unwrap_err(), expected, "{fact}");
    }
}

#[test]
fn a_broken_file_is_a_flaw_and_never_an_absence() {
    let bundle = bundle(&[
        ("namespaces/a/core/pods.yaml", PODS),
        ("namespaces/b/core/pods.yaml", "kind: PodList\nitems: [}"),
        ("namespaces/b/core/services.yaml", ""),
    ]);
    let all = ask(&bundle, list(kinds::POD, None)).unwrap();
    assert_eq!(names(&all), ["mon-a", "mon-b"]);
    let [Why::Malformed(why), Why::NotCaptured] = &all.flaws[..] else { panic!("{:?}", all.flaws) };
    assert!(why.starts_with("namespaces/b/core/pods.yaml: "));
    assert!(ask(&bundle, list(kinds::POD, Some("a"))).unwrap().flaws.is_empty());
    assert!(matches!(ask(&bundle, list(kinds::POD, Some("b"))), Err(Why::Malformed(_))));
    assert!(matches!(ask(&bundle, list(kinds::SERVICE, None)), Err(Why::Malformed(_))));
    let lost = Fact::Object { kind: kinds::POD, ns: "b".into(), name: "x".into() };
    assert!(matches!(ask(&bundle, lost), Err(Why::Malformed(_))));
}

#[test]
fn discovery_follows_the_crds() {
    let asked = ("rookdoctor/manifest.yaml", "coverage: {cephclusters.ceph.rook.io/*: forbidden}");
    let served = |files: &[(&str, &str)]| match ask(&bundle(files), Fact::Discovery).unwrap().answer {
        Answer::Kinds(kinds) => {
            ["ceph.rook.io/cephclusters", "kubeovn.io/subnets", "/pods"].map(|kind| kinds.contains(kind))
        }
        other => panic!("{other:?}"),
    };
    let crd = format!("{CRDS}/cephclusters.ceph.rook.io.yaml");
    let subnets = ("cluster-scoped-resources/kubeovn.io/subnets.yaml", "kind: List\nitems: []");
    // Another tool collects single CRDs; their list is not marked complete.
    assert_eq!(served(&[(&crd, "x"), subnets]), [true, true, true]);
    let whole = ("rookdoctor/manifest.yaml", "coverage: {customresourcedefinitions.apiextensions.k8s.io: ok}");
    assert_eq!(served(&[(&crd, "x"), subnets, whole]), [true, false, true]);
    let list = "kind: List\nitems: [{metadata: {name: cephclusters.ceph.rook.io}}]";
    assert_eq!(served(&[(&format!("{CRDS}.yaml"), list), whole]), [true, false, true]);
    let silent = ("rookdoctor/manifest.yaml", "schemaVersion: 1");
    assert_eq!(served(&[(&crd, "x"), silent]), [true, false, true]);
    assert_eq!(served(&[subnets]), [true, true, true]);
    assert_eq!(served(&[subnets, asked]), [true, true, true]);
    let manifest =
        ("rookdoctor/manifest.yaml", "coverage: {subnets.kubeovn.io: not-found, cephclusters.ceph.rook.io: forbidden}");
    assert_eq!(served(&[subnets, manifest]), [true, false, true]);
}

#[test]
fn a_command_that_failed_is_never_healthy() {
    let json = "ceph/namespaces/a/must_gather_commands_json_output/ceph";
    let failed = "rookdoctor/ceph/a/ceph";
    let denied = format!("Error EACCES: access denied {KEY}");
    let bundle = bundle(&[
        ("namespaces/a/a.yaml", "kind: Namespace"),
        ("rookdoctor/manifest.yaml", COVERAGE),
        (&format!("{json}_osd_tree_--format_json-pretty"), "{}"),
        (&format!("{json}_osd_dump_--format_json"), "[]"),
        (&format!("{json}_health_detail_--format_json-pretty"), "\n"),
        (&format!("{failed}_fs_dump_--format_json-pretty.rc"), "13"),
        (&format!("{failed}_fs_dump_--format_json-pretty.stderr"), &denied),
        (&format!("{failed}_quorum_status_--format_json-pretty.rc"), "1\n"),
        (&format!("{failed}_quorum_status_--format_json-pretty.stderr"), "timed out\n"),
        (&format!("{failed}_time-sync-status_--format_json.rc"), "timeout"),
    ]);
    let stderr = "Error EACCES: access denied <redacted>".to_owned();
    for (command, expected) in [
        (CephCommand::OsdTree, Ok("{}".to_owned())),
        (CephCommand::OsdDump, Ok("[]".to_owned())),
        (CephCommand::HealthDetail, Err(Why::NotCaptured)),
        (CephCommand::FsDump, Err(Why::Failed { rc: 13, stderr })),
        (CephCommand::QuorumStatus, Err(Why::Timeout)),
        (CephCommand::TimeSyncStatus, Err(Why::Timeout)),
        (CephCommand::Status, Err(Why::Timeout)),
        (CephCommand::Versions, Err(Why::NotCaptured)),
    ] {
        assert_eq!(text(ask(&bundle, Fact::Ceph { ns: "a".into(), command })), expected, "{command}");
    }
}

#[test]
fn sockets_answer_or_say_why_not() {
    let base = |mon: &str| {
        format!("rookdoctor/exec/a/mon-{mon}/mon/ceph_--admin-daemon__run_ceph_ceph-mon.{mon}.asok_mon_status")
    };
    let bundle = bundle(&[
        ("namespaces/a/a.yaml", "kind: Namespace"),
        (&(base("a") + ".stdout"), "{}"),
        (&(base("a") + ".rc"), "0"),
        (&(base("b") + ".stdout"), "{}"),
        (&(base("b") + ".rc"), "22"),
        (&(base("b") + ".stderr"), "admin_socket: invalid command"),
        (&(base("c") + ".rc"), "timeout"),
        (&(base("d") + ".rc"), "0"),
    ]);
    let stderr = "admin_socket: invalid command".to_owned();
    for (mon, expected) in [
        ("a", Ok("{}".to_owned())),
        ("b", Err(Why::Failed { rc: 22, stderr })),
        ("c", Err(Why::Timeout)),
        ("d", Err(Why::NotCaptured)),
        ("e", Err(Why::NotCaptured)),
    ] {
        let fact = Fact::Socket {
            ns: "a".into(),
            pod: format!("mon-{mon}"),
            container: "mon".into(),
            daemon: format!("mon.{mon}"),
            command: "mon_status",
        };
        assert_eq!(text(ask(&bundle, fact)), expected, "mon.{mon}");
    }
}

#[test]
fn logs_are_cut_as_live_ones_are() {
    let logs = "namespaces/a/pods/p/c/c/logs";
    let long: String = (0..LOG_LINES + 10).map(|line| format!("line {line}\n")).collect();
    let bundle = bundle(&[
        (&format!("{logs}/current.log"), &long),
        (&format!("{logs}/previous.log"), ""),
        (&format!("{logs}/previous.insecure.log"), "2025-10-14T18:37:45.5Z fatal\n"),
    ]);
    let log = |container: &str, previous| {
        let fact = Fact::Log { ns: "a".into(), pod: "p".into(), container: container.into(), previous };
        text(ask(&bundle, fact))
    };
    let current = log("c", false).unwrap();
    assert_eq!((current.lines().count(), current.lines().next()), (LOG_LINES, Some("line 10")));
    assert!(log("c", true).unwrap().ends_with("fatal\n"));
    assert_eq!(log("d", false), Err(Why::NotCaptured));
    assert_eq!(bundle.now(), "2025-10-14T18:37:45.5Z".parse().unwrap());
    let wide = [vec![b'x'; LOG_BYTES], b"\nthe end".to_vec()].concat();
    assert_eq!(end_of_log(&wide), b"the end");
}

#[test]
fn a_newer_manifest_is_refused_and_a_broken_one_is_a_flaw() {
    let manifest = |text| tree(&[("namespaces/a/core/pods.yaml", PODS), (MANIFEST, text)]);
    let newer = Bundle::from_tree(manifest("schemaVersion: 2"));
    assert!(matches!(newer, Err(BundleError::Newer { found: 2 })));
    let broken = Bundle::from_tree(manifest("captureTime: [")).unwrap();
    let pods = ask(&broken, list(kinds::POD, Some("a"))).unwrap();
    assert!(matches!(&pods.flaws[..], [Why::Malformed(why)] if why.starts_with(MANIFEST)));
}
