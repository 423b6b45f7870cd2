//! `preflight`: what manifests would break is stopped at its line, and what is right passes.

mod rules;
mod versions;
mod workloads;

use std::fs;

use rookdoctor::check::Severity;
use rookdoctor::diagnosis::Scope;
use rookdoctor::facts::Source;
use rookdoctor::facts::archive::Tree;
use rookdoctor::preflight::aim::{Aim, To};
use rookdoctor::preflight::install::ask_install;
use rookdoctor::preflight::upgrade::ask_upgrade;
use rookdoctor::preflight::{Answer, May, Step, files, manifests};
use serde_json::Value;
use tempfile::TempDir;

use crate::cli::{run, stderr, stdout};
use crate::support;

const NAD: &str = include_str!("../data/preflight/nad.yaml");
const CLUSTER: &str = include_str!("../data/preflight/cluster.yaml");
const NADS: &str = "namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml";

/// The same network without its mistakes.
fn good_nad() -> String {
    let ipam = r#""ipam": {"type": "whereabouts", "range": "10.12.0.0/24", "range_start": "10.12.0.11"}"#;
    format!("{}{ipam}\n    }}\n", NAD.split("\"ipam\"").next().unwrap())
}

fn good_cluster() -> String {
    CLUSTER.replace("1Gi", "4Gi")
}

fn ask(texts: &[&str], tree: Option<Tree>) -> Answer {
    let folder = tempfile::tempdir().unwrap();
    let paths = texts.iter().enumerate().map(|(at, text)| {
        let path = folder.path().join(format!("{at}.yaml"));
        fs::write(&path, text).unwrap();
        path
    });
    let files = files::read(&paths.collect::<Vec<_>>(), "default").unwrap();
    let bundle = tree.map(support::bundle);
    let source = bundle.as_ref().map(|bundle| bundle as &dyn Source);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(manifests::ask(&files, source, &Scope::default()))
}

/// `NET007@19`, without what is only worth knowing.
fn against(answer: &Answer) -> Vec<String> {
    let reasons = answer.reasons.iter().filter(|reason| reason.severity > Severity::Info);
    let told = reasons.map(|reason| {
        let line = reason.spot.as_ref().map(|spot| spot.line).unwrap_or_default();
        format!("{}@{line}", reason.check.map_or("field", |(code, _)| code))
    });
    told.collect()
}

/// The bundle of story 1 before its network was changed.
fn before_story_1() -> Tree {
    let mut tree = support::base("story1-nad-default-route");
    let list = String::from_utf8(tree.file(NADS).unwrap().bytes().unwrap().into_owned()).unwrap();
    let mut list: Value = serde_saphyr::from_str(&list).unwrap();
    let good: Value = serde_saphyr::from_str(&good_nad()).unwrap();
    list["items"][0]["spec"] = good["spec"].clone();
    tree.write(NADS, serde_json::to_vec(&list).unwrap());
    tree
}

#[test]
fn the_manifest_of_story_1_is_stopped() {
    let answer = ask(&[NAD], Some(before_story_1()));
    assert!(against(&answer).contains(&"NET007@19".to_owned()), "{answer:?}");
    assert_eq!(answer.may(), May::No);
    // Applied once more it is no news.
    let again = ask(&[NAD], Some(support::base("story1-nad-default-route")));
    assert_eq!(against(&again), Vec::<String>::new());
    assert!(again.notes.iter().any(|note| note.english().contains("NET007")), "{again:?}");
}

#[test]
fn files_are_judged_alone() {
    assert_eq!(against(&ask(&[NAD, CLUSTER], None)), ["NET007@19", "NET012@14", "NODE009@19"]);
    let right = ask(&[&good_nad(), &good_cluster()], None);
    assert_eq!((right.may(), against(&right)), (May::Yes, vec![]), "{right:?}");
    assert!(right.notes.iter().any(|note| note.english().starts_with("not checked without a cluster")));
    let unselected = good_cluster().replace("    selectors:\n      public: rook-ceph/ceph-public\n", "");
    assert_eq!(against(&ask(&[&good_nad(), &unselected], None)), ["NET005@12"]);
    // Its name says that the network is for Ceph.
    assert_eq!(ask(&[NAD], None).may(), May::No);
}

#[test]
fn a_range_must_hold_its_daemons() {
    let to = |last: &str| {
        good_nad().replace("\"10.12.0.11\"", &format!("\"10.12.0.11\", \"range_end\": \"10.12.0.{last}\""))
    };
    assert_eq!(against(&ask(&[&to("14"), &good_cluster()], None)), ["NET009@14"]);
    assert_eq!(against(&ask(&[&to("15"), &good_cluster()], None)), Vec::<String>::new());
}

#[test]
fn host_ports_devices_and_images_are_held_against_the_cluster() {
    let base = || Some(support::base("healthy-classic-podnet"));
    let pod_network = good_cluster()
        .replace("    provider: multus\n    selectors:\n      public: rook-ceph/ceph-public\n", "    ipFamily: IPv4\n");
    // The Rook of this cluster predates Ceph 19.
    assert_eq!(against(&ask(&[&pod_network], base())), ["OPR009@8"]);
    let pod_network = pod_network.replace("v19.2.3", "v18.2.4");
    assert_eq!(against(&ask(&[&pod_network], base())), Vec::<String>::new());
    let old = pod_network.replace("v18.2.4", "v14.2.0");
    assert_eq!(against(&ask(&[&old], base())), ["OPR009@8", "IMG004@8"]);
    let filter = |filter: &str| pod_network.replace("useAllDevices: true", &format!("deviceFilter: {filter}"));
    assert_eq!(against(&ask(&[&filter("^nothing$")], base())), ["OSD004@20"]);
    assert_eq!(against(&ask(&[&filter("'['")], base())), ["OSD004@20"]);
    assert_eq!(against(&ask(&[&filter("^sd|^nvme|^vd")], base())), Vec::<String>::new());
}

const PORTS: &str = "apiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: exporter, namespace: monitoring}\nspec:\n  \
    selector: {matchLabels: {a: b}}\n  template:\n    metadata: {labels: {a: b}}\n    spec:\n      hostNetwork: true\n      \
    containers:\n      - {name: e, image: e, ports: [{containerPort: PORT}]}\n";

#[test]
fn a_port_of_the_host_is_given_once() {
    let host = good_cluster()
        .replace("provider: multus\n    selectors:\n      public: rook-ceph/ceph-public", "provider: host");
    assert_eq!(against(&ask(&[&host, &PORTS.replace("PORT", "9283")], None)), ["CSI005@12"]);
    assert_eq!(against(&ask(&[&host, &PORTS.replace("PORT", "9285")], None)), Vec::<String>::new());
}

const CRD: &str = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: cephclusters.ceph.rook.io}\n\
    spec:\n  group: ceph.rook.io\n  names: {kind: CephCluster, plural: cephclusters}\n  versions:\n  - name: v1\n    schema:\n      \
    openAPIV3Schema: {properties: {spec: {x-kubernetes-preserve-unknown-fields: true, properties: {mon: {properties: {count: {}}}}}}}\n";

#[test]
fn misspelt_fields_are_found_by_the_schema() {
    let typo = good_cluster().replace("count:", "coutn:");
    let answer = ask(&[CRD, &good_nad(), &typo], None);
    assert_eq!(against(&answer), ["field@11"]);
    assert!(answer.reasons[0].summary.english().ends_with("did you mean count?"));
    assert_eq!(against(&ask(&[CRD, &good_nad(), &good_cluster()], None)), Vec::<String>::new());
}

/// Messages about fields, without the reporting check.
fn of_fields(answer: &Answer) -> Vec<String> {
    let fields = answer.reasons.iter().filter(|reason| reason.check.is_none());
    fields.map(|it| format!("{} {}", it.spot.as_ref().unwrap().line, it.summary.english())).collect()
}

const NFS: &str = "apiVersion: ceph.rook.io/v1\nkind: CephNFS\nmetadata: {name: nfs}\nspec:\n  server:\n    active: 1\n    port: 2050\n";

#[test]
fn misspelt_fields_are_found_without_a_crd() {
    let ask = |text: &str| ask(&[&good_nad(), text], None);
    assert_eq!(of_fields(&ask(&good_cluster())), Vec::<String>::new());
    for (from, to, expected) in [
        ("count:", "coutn:", "11 CephCluster has no field spec.mon.coutn: did you mean count?"),
        ("count: 3", "count: '3'", "11 count of CephCluster must be an unquoted integer, but is a quoted string"),
        ("useAllNodes: true", "nodes: w1", "21 nodes of CephCluster must be a list, but is a quoted string"),
        (
            "dataDirHostPath",
            "cephConfig: {global: {osd_max_backfills: 1}}\n  dataDirHostPath",
            "9 osd_max_backfills of CephCluster must be a quoted string, but is an unquoted number",
        ),
        ("kind: CephCluster", "kind: CephClustre", "2 ceph.rook.io has no kind CephClustre: did you mean CephCluster?"),
        // Free content, and what the administrator names himself.
        ("dataDirHostPath", "annotations: {all: {any: x}}\n  labels: {mine: {a: b}}\n  dataDirHostPath", ""),
    ] {
        let found = of_fields(&ask(&good_cluster().replace(from, to)));
        assert_eq!(found.join("; "), expected, "{to}");
    }
}

#[test]
fn a_manifest_may_have_more_remarks_than_fields() {
    let remarks = "      # count: 5\n".repeat(3000);
    let answer =
        ask(&[&good_nad(), &good_cluster().replace("    count: 3\n", &format!("{remarks}    coutn: 3\n"))], None);
    assert_eq!(against(&answer), ["field@3011"]);
}

#[test]
fn a_field_of_another_release_is_told() {
    // The Rook version is unspecified.
    let unknown = ask(&[NFS], None);
    assert!(
        unknown.notes.iter().any(|note| note.english().ends_with("CephNFS spec.server.port (1.20.3)")),
        "{unknown:?}"
    );
    let operator = |release: &str| {
        let container = format!("{{name: rook-ceph-operator, image: 'docker.io/rook/ceph:{release}'}}");
        format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: rook-ceph-operator, namespace: rook-ceph, labels: {{app: rook-ceph-operator}}}}\n\
             spec:\n  selector: {{matchLabels: {{app: rook-ceph-operator}}}}\n  template:\n    metadata: {{labels: {{app: rook-ceph-operator}}}}\n    \
             spec: {{containers: [{container}]}}\n"
        )
    };
    let with = |release: &str| of_fields(&ask(&[&good_nad(), &good_cluster(), NFS, &operator(release)], None));
    assert_eq!(with("v1.20.2"), ["7 CephNFS spec.server.port was added in Rook 1.20.3, but v1.20.2 is running"]);
    assert_eq!(with("v1.20.3"), Vec::<String>::new());
    // The schema at hand counts; why it lacks the field is known all the same.
    let crd = CRD
        .replace("cephclusters", "cephnfses")
        .replace("CephCluster", "CephNFS")
        .replace("x-kubernetes-preserve-unknown-fields: true, ", "");
    let crd = crd.replace("mon: {properties: {count: {}}}", "server: {properties: {active: {}}}");
    assert_eq!(
        of_fields(&ask(&[NFS, &crd], None)),
        ["7 CephNFS spec.server.port was added in Rook 1.20.3, but the CRD is older"]
    );
}

/// The unknowns, one per line.
fn blind(answer: &Answer) -> String {
    answer.blind.iter().map(|text| text.english()).collect::<Vec<_>>().join("\n")
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn what_is_not_filled_in_is_unknown() {
    let cluster = |from: &str, to: &str| (good_nad(), good_cluster().replace(from, to));
    let network = |from: &str, to: &str| (good_nad().replace(from, to), good_cluster());
    let range = r#""range": "10.12.0.0/24", "range_start": "10.12.0.11""#;
    for ((nad, cluster), told) in [
        (network(range, r#""range": "xxx.xxx.xxx.xxx/24""#), "0.yaml:14 range"),
        (network(range, r#""range": "***HIDDEN***""#), "0.yaml:14 range"),
        (network(range, r#""range": "10.12.${SITE}.0/24""#), "0.yaml:14 range"),
        (network(r#""mode": "bridge""#, r#""mtu": ${MTU}"#), "0.yaml:8 config"),
        ((format!("{}spec: {{}}\n", NAD.split("spec:").next().unwrap()), good_cluster()), "0.yaml:7 config"),
        (cluster("count: 3", "count: ${MONS}"), "1.yaml:11 count"),
        (cluster("v19.2.3", "{{ .Values.ceph }}"), "1.yaml:8 image"),
        (cluster("memory: 4Gi", "memory: ${MEMORY}"), "1.yaml:19 memory"),
        (cluster("rook-ceph/ceph-public", "${NS}/ceph-public"), "1.yaml:15 public"),
        (cluster("useAllDevices: true", "deviceFilter: ${DISKS}"), "1.yaml:22 deviceFilter"),
        (cluster("useAllNodes: true", "useAllNodes: ${ALL}"), "1.yaml:21 useAllNodes"),
        (cluster("ceph:v19.2.3", "ceph@sha256:0123"), "does not show its Ceph version"),
        (cluster("ceph:v19.2.3", "ceph:latest"), "does not show its Ceph version"),
    ] {
        for base in [None, Some(support::base("healthy-multus-kubeovn"))] {
            let answer = ask(&[&nad, &cluster], base);
            assert!(blind(&answer).contains(told), "{told}: {}", blind(&answer));
            assert_eq!((against(&answer), answer.may()), (vec![], May::Unknown), "{told}: {answer:?}");
        }
    }
    // Values no check uses may stay unset.
    let free = cluster("/var/lib/rook", "${FOLDER}");
    assert_eq!(blind(&ask(&[&free.0, &free.1], None)), "");
}

fn folder() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("nad.yaml"), NAD).unwrap();
    fs::write(folder.path().join("cluster.yaml"), CLUSTER).unwrap();
    folder
}

#[test]
fn programs_get_file_and_line() {
    let folder = folder();
    let path = folder.path().to_str().unwrap();
    let preflight = |more: &[&str]| run(&[&["preflight", "-f", path, "--alone"], more].concat());
    let json: Value = serde_json::from_str(&stdout(&preflight(&["-o", "json"]))).unwrap();
    assert_eq!((&json["kind"], &json["answer"], &json["exitCode"]), (&"Preflight".into(), &"no".into(), &2.into()));
    assert_eq!((&json["reasons"][0]["code"], &json["reasons"][0]["line"]), (&"NET007".into(), &19.into()));

    let output = preflight(&["-o", "sarif"]);
    assert_eq!(output.status.code(), Some(2));
    let sarif = crate::programs::sarif(&stdout(&output));
    assert_eq!(sarif["runs"][0]["results"][0]["locations"][0]["physicalLocation"]["region"]["startLine"], 19);

    let junit = stdout(&preflight(&["-o", "junit"]));
    assert!(junit.contains("failures=\"3\"") && junit.contains("nad.yaml:19"), "{junit}");
    let never = preflight(&["-o", "junit", "--fail-on", "never"]);
    assert!(never.status.success() && stdout(&never).contains("failures=\"0\""));
}

#[test]
fn bad_files_say_what_is_wrong() {
    let folder = folder();
    let write = |name: &str, text: &str| {
        fs::write(folder.path().join(name), text).unwrap();
        folder.path().join(name).to_str().unwrap().to_owned()
    };
    let template = write("template.txt", "a: {{ .Values.a }}\nb: }\n");
    let values = write("values.txt", "replicas: 3\n");
    for (path, says) in [
        ("/nonexistent.yaml", "cannot read /nonexistent.yaml"),
        (template.as_str(), "helm template"),
        (values.as_str(), "no Kubernetes object"),
    ] {
        let output = run(&["preflight", "--alone", "-f", path]);
        assert_eq!(output.status.code(), Some(64), "{path}");
        assert!(stderr(&output).contains(says), "{path}: {}", stderr(&output));
    }
    let both = run(&["preflight", "--alone", "--context", "prod", "-f", &values]);
    assert!(stderr(&both).contains("--alone asks no cluster"), "{}", stderr(&both));
}

fn node(tree: Tree, name: &str) -> anyhow::Result<Answer> {
    let bundle = support::bundle(tree);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(rookdoctor::preflight::node::ask_nodes(&bundle, &Scope::default(), &[name.to_owned()], &[]))
}

fn codes(answer: &Answer) -> Vec<&'static str> {
    let reasons = answer.reasons.iter().filter(|reason| reason.severity > Severity::Info);
    reasons.filter_map(|reason| Some(reason.check?.0)).collect()
}

fn scenario(text: &str) -> Tree {
    let folder = tempfile::tempdir().unwrap();
    let scenario: support::Scenario = serde_saphyr::from_str(text).unwrap();
    support::Scenario { folder: folder.path().to_owned(), ..scenario }.tree()
}

#[test]
fn a_node_may_go_down_while_the_others_hold() {
    for (example, name) in [("healthy-classic-podnet", "birch-w1"), ("healthy-multus-kubeovn", "elm-m1")] {
        let answer = node(support::base(example), name).unwrap();
        assert_eq!((answer.may(), codes(&answer)), (May::Yes, vec![]), "{example}: {answer:?}");
        assert!(answer.before.iter().any(|step| step.commands[0].starts_with(&format!("kubectl drain {name}"))));
    }
    // Its only gateway starts elsewhere: that is worth knowing, and no reason to stay.
    let answer = node(support::base("healthy-classic-podnet"), "birch-w1").unwrap();
    assert_eq!(answer.reasons[0].check, Some(("CEPH012", "rgw-down")));
}

/// All commands of these steps, one a line.
fn commands(steps: &[Step]) -> String {
    steps.iter().flat_map(|step| step.commands.clone()).collect::<Vec<_>>().join("\n")
}

#[test]
fn noout_is_set_on_osds_because_rook_removes_it_from_hosts() {
    let answer = node(support::base("healthy-classic-podnet"), "birch-w1").unwrap();
    assert!(commands(&answer.before).contains("osd set-group noout osd.0 osd.3 --conf"), "{answer:?}");
    assert!(commands(&answer.after).contains("osd unset-group noout osd.0 osd.3 --conf"), "{answer:?}");
    let without_osds = node(support::base("healthy-multus-kubeovn"), "elm-m1").unwrap();
    assert!(!commands(&without_osds.before).contains("noout"), "{without_osds:?}");
}

#[test]
fn a_node_stays_whose_monitor_is_needed() {
    let answer = node(support::base("story7-mon-down-one"), "agate-1").unwrap();
    assert!(codes(&answer).contains(&"MON001") && answer.may() == May::No, "{answer:?}");
    let error = node(support::base("story7-mon-down-one"), "agate-9").unwrap_err().to_string();
    assert!(error.contains("no node is called \"agate-9\"") && error.contains("agate-1"), "{error}");
}

const TIGHT: &str = r#"
about: a budget allows no OSD to go
base: healthy-classic-podnet
patch:
  - {path: namespaces/rook-ceph/policy/poddisruptionbudgets.yaml, name: rook-ceph-osd, merge: {status: {disruptionsAllowed: 0}}}
expect: {}
"#;

const ONE_CENTRAL: &str = r#"
about: two of three ovn-central are not Ready
base: healthy-multus-kubeovn
patch:
  - {path: namespaces/kube-system/core/pods.yaml, name: ovn-central-45flfzq9nw-7t24c, merge: {status: {conditions: []}}}
  - {path: namespaces/kube-system/core/pods.yaml, name: ovn-central-45flfzq9nw-d6vsv, merge: {status: {conditions: []}}}
expect: {}
"#;

#[test]
fn what_a_drain_takes_along_is_told() {
    assert!(codes(&node(scenario(TIGHT), "birch-w1").unwrap()).contains(&"NODE011"));
    let reasons =
        |name| codes(&node(scenario(ONE_CENTRAL), name).unwrap()).into_iter().filter(|it| *it == "OVN001").count();
    // The lost majority is a reason against any node, as its pods would get no ports elsewhere.
    assert_eq!(reasons("elm-01"), 1);
    assert_eq!(["elm-m1", "elm-m2", "elm-m3"].map(reasons), [2; 3], "one of three is not a majority, whoever goes");
}

fn upgrade(tree: Tree, to: &[&str]) -> Answer {
    let bundle = support::bundle(tree);
    let to: Vec<To> = to.iter().map(|to| to.parse().unwrap()).collect();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(ask_upgrade(&bundle, &Scope::default(), &Aim::of(&to), &[]))
}

/// The steps without their commands.
fn steps(answer: &Answer) -> Vec<String> {
    answer.before.iter().map(|step| step.text.english()).collect()
}

#[test]
fn an_upgrade_goes_step_by_step() {
    let answer = upgrade(support::base("healthy-multus-kubeovn"), &["rook=v1.19.10"]);
    assert_eq!((answer.may(), codes(&answer)), (May::Yes, vec![]), "{answer:?}");
    assert_eq!(
        steps(&answer),
        [
            "upgrade Rook to the latest version of 1.18, and wait until everything is healthy",
            "upgrade Rook to v1.19.10"
        ]
    );
    assert!(answer.notes.iter().any(|note| note.english().contains("csi-operator.yaml")));
    assert!(!answer.notes.iter().any(|note| note.english().contains("ceph-csi-drivers")));
    // 1.20 wants the newest 1.19 before it.
    let answer = upgrade(support::base("healthy-csi-operator"), &["rook=v1.20.6"]);
    assert_eq!(steps(&answer)[0], "upgrade Rook to the latest version of 1.19, and wait until everything is healthy");
    assert!(answer.notes.iter().any(|note| note.english().contains("ceph-csi-drivers")));
}

/// A healthy cluster with patches, each of a file below `namespaces`, a name, and what is merged.
fn patched(base: &str, patches: &[(&str, &str, &str)]) -> Tree {
    let patch =
        |(path, name, merge): &(&str, &str, &str)| format!("{{path: namespaces/{path}, name: {name}, merge: {merge}}}");
    let patches: Vec<String> = patches.iter().map(patch).collect();
    scenario(&format!("about: patched\nbase: {base}\npatch: [{}]\nexpect: {{}}\n", patches.join(", ")))
}

const DEPLOYMENTS: &str = "rook-ceph/apps/deployments.yaml";
const CLUSTERS: &str = "rook-ceph/ceph.rook.io/cephclusters.yaml";
const HELM: &str = "{metadata: {annotations: {meta.helm.sh/release-name: mine}}}";
const ARGO: &str = "{metadata: {labels: {argocd.argoproj.io/instance: storage}}}";

#[test]
fn helm_keeps_the_values_and_the_names_of_the_csi_drivers() {
    let operator = ("rook-system/apps/deployments.yaml", "rook-ceph-operator", HELM);
    let printed = commands(&upgrade(patched("healthy-hostnet-120", &[operator]), &["rook=v1.20.6"]).before);
    let [_, existing, first] = printed.lines().collect::<Vec<_>>()[..] else { panic!("{printed}") };
    assert!(existing.starts_with("helm -n rook-system upgrade ceph-csi-drivers "), "{existing}");
    assert!(existing.ends_with("--reset-then-reuse-values") && !existing.contains(" -f "), "{existing}");
    assert!(first.starts_with("# ") && first.contains("drivers.rbd.name=rook-system.rbd.csi.ceph.com"), "{first}");
    assert!(first.contains("operatorConfig.namespace=rook-system"), "{first}");

    let charts = [(DEPLOYMENTS, "rook-ceph-operator", HELM), (CLUSTERS, "rook-ceph", HELM)];
    let printed = commands(&upgrade(patched("healthy-csi-operator", &charts), &["rook=v1.20.0"]).before);
    let [_, drivers, cluster] = printed.lines().collect::<Vec<_>>()[..] else { panic!("{printed}") };
    assert!(drivers.starts_with("# ") && drivers.contains("/v1.20.1/"), "v1.20.0 has no values file: {drivers}");
    assert!(cluster.contains("mine rook-ceph-cluster ") && cluster.contains("cephImage.tag=v19.2.3"), "{cluster}");
}

#[test]
fn an_upgrade_is_made_where_the_cluster_is_managed() {
    let ceph = |patches: &[_]| upgrade(patched("healthy-multus-kubeovn", patches), &["ceph=quay.io/ceph/ceph:v19.2.4"]);
    let plain = commands(&ceph(&[]).before);
    assert!(plain.contains("patch cephcluster"), "{plain}");
    assert!(plain.ends_with("deployment/rook-ceph-tools rook-ceph-tools=quay.io/ceph/ceph:v19.2.4"), "{plain}");
    let helm = commands(&ceph(&[(CLUSTERS, "rook-ceph", HELM), (DEPLOYMENTS, "rook-ceph-tools", HELM)]).before);
    assert!(helm.contains("--version v1.17.9") && !helm.contains("kubectl"), "{helm}");
    assert!(helm.contains("cephClusterSpec.cephVersion.image=quay.io/ceph/ceph:v19.2.4"), "{helm}");
    let argo = ceph(&[(CLUSTERS, "rook-ceph", ARGO)]);
    assert!(steps(&argo)[0].contains("in Git: Argo CD (storage)") && argo.before[0].commands.is_empty(), "{argo:?}");

    let rook = |patches: &[_]| commands(&upgrade(patched("healthy-multus-kubeovn", patches), &["rook=v1.18.8"]).before);
    assert_eq!(rook(&[(DEPLOYMENTS, "rook-ceph-operator", ARGO)]), "");
    assert!(!rook(&[]).contains("monitoring/rbac.yaml"));
    assert!(rook(&[(CLUSTERS, "rook-ceph", "{spec: {monitoring: {enabled: true}}}")]).contains("monitoring/rbac.yaml"));
}

const NO_SPARE: &str = r#"
about: a pool needs all of its copies
base: healthy-classic-podnet
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_pool_ls_detail_--format_json-pretty: |
    [{"pool_id": 1, "pool_name": "tight", "size": 2, "min_size": 2}]
expect: {}
"#;

#[test]
fn what_blocks_an_upgrade_is_told() {
    let base = || support::base("healthy-classic-podnet");
    let blocked = |to: &[&str]| codes(&upgrade(base(), to));
    assert_eq!(blocked(&["rook=v1.14.9"]), Vec::<&str>::new());
    // Kubernetes 1.28 and Ceph 18.2.2 run there, with Rook 1.13.
    assert_eq!(blocked(&["rook=v1.18.8"]), ["OPR009"]);
    assert_eq!(blocked(&["rook=v1.12.1"]), ["OPR009"], "no way back");
    assert_eq!(blocked(&["ceph=quay.io/ceph/ceph:v18.2.7"]), Vec::<&str>::new());
    assert_eq!(blocked(&["ceph=quay.io/ceph/ceph:v19.2.4"]), ["OPR009"], "Rook 1.13 does not run it");
    assert_eq!(blocked(&["ceph=quay.io/ceph/ceph:v17.2.7"]), ["IMG004"], "no way back");
    assert_eq!(codes(&upgrade(scenario(NO_SPARE), &["rook=v1.14.9"])), ["IMG004"]);
    assert_eq!(upgrade(base(), &["rook=v1.99.0"]).may(), May::Unknown);
}

#[test]
fn a_kubernetes_that_is_too_new_is_mentioned_and_does_not_block() {
    let newer = "about: newer\nbase: healthy-classic-podnet\nexpect: {}\npatch: [{path: cluster-scoped-resources/core/nodes/birch-w1.yaml, \
                 name: birch-w1, merge: {status: {nodeInfo: {kubeletVersion: v1.31.0}}}}]\n";
    let answer = upgrade(scenario(newer), &["rook=v1.14.9"]);
    assert_eq!(answer.may(), May::Yes, "{answer:?}");
    assert!(answer.notes.iter().any(|note| note.english().contains("supports Kubernetes up to 1.30")), "{answer:?}");
}

#[test]
fn rook_and_ceph_are_upgraded_in_one_order() {
    // Rook 1.13 does not run Ceph 19, and Rook 1.19 does not run Ceph 18.
    let page = stdout(&run(&["preflight", "--to", "rook=v1.19.10", "--example", "healthy-classic-podnet"]));
    let order = [
        "Kubernetes to 1.29",
        "Rook to the latest version of 1.18",
        "Kubernetes to 1.30",
        "Ceph to the latest version of 19.2",
        "Rook to v1.19.10",
    ];
    let places = order.map(|step| page.find(&format!(". upgrade {step}")).unwrap_or_else(|| panic!("{step}: {page}")));
    assert!(places.is_sorted() && !page.contains("curl"), "{page}");

    let both = upgrade(support::base("healthy-classic-podnet"), &["rook=v1.19.10", "ceph=quay.io/ceph/ceph:v19.2.4"]);
    assert!(!both.reasons.iter().any(|reason| reason.summary.english().contains("rejects Ceph")), "{both:?}");
    let place = |text: &str| steps(&both).iter().position(|step| step.contains(text)).unwrap();
    assert!(["version of 1.18", "Ceph to 19.2.4", "Rook to v1.19.10"].map(place).is_sorted(), "{both:?}");
    for breaking in ["undeclared S3 keys", "StorageClasses, which are immutable", "standby MDS", "cephImage.tag"] {
        assert!(both.notes.iter().any(|note| note.english().contains(breaking)), "{breaking}");
    }
}

#[test]
fn holder_pods_block_the_upgrade_to_1_16() {
    let with_holders = || scenario(include_str!("../scenarios/NET019-holder-pods-left-near-miss/scenario.yaml"));
    let answer = upgrade(with_holders(), &["rook=v1.16.9"]);
    assert_eq!((answer.may(), codes(&answer)), (May::No, vec!["NET019"]), "{answer:?}");
    assert!(steps(&answer)[0].contains("CSI_DISABLE_HOLDER_PODS"), "{answer:?}");
    assert_eq!(upgrade(with_holders(), &["rook=v1.15.9"]).may(), May::Yes);
}

fn install(tree: Tree) -> Answer {
    let bundle = support::bundle(tree);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(ask_install(&bundle, &Scope::default()))
}

/// The cluster before Rook came.
const BARE: &str = r#"
about: nobody installed Rook yet
base: healthy-classic-podnet
remove:
  - namespaces/rook-ceph
  - cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/*.ceph.rook.io.yaml
  - cluster-scoped-resources/storage.k8s.io/csidrivers
"#;

#[test]
fn a_cluster_without_rook_is_ready_or_says_why_not() {
    let bare = install(scenario(&format!("{BARE}expect: {{}}\n")));
    assert_eq!((bare.may(), codes(&bare)), (May::Yes, vec![]), "{bare:?}");
    assert!(bare.notes.iter().any(|note| note.english().ends_with("v1.28.11 is 1.17")), "{bare:?}");
    assert!(bare.before[0].commands.iter().any(|command| command.contains("modprobe rbd")));

    let few = format!(
        "{BARE}patch:\n  - {{path: cluster-scoped-resources/core/nodes/birch-w1.yaml, name: birch-w1, merge: {{spec: {{unschedulable: true}}}}}}\nexpect: {{}}\n"
    );
    assert_eq!(codes(&install(scenario(&few))), ["MON006"]);
    // Cluster leftovers are reported but do not block a new cluster.
    let left = install(support::base("healthy-classic-podnet"));
    assert!(left.notes.iter().any(|note| note.english().contains("a CephCluster already exists")), "{left:?}");
}

const DISKS: &str = r#"
add:
  - path: cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/localvolumediscoveryresults.local.storage.openshift.io.yaml
    objects:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: localvolumediscoveryresults.local.storage.openshift.io}
        spec:
          group: local.storage.openshift.io
          names: {kind: LocalVolumeDiscoveryResult, plural: localvolumediscoveryresults}
          scope: Namespaced
          versions: [{name: v1alpha1, served: true, storage: true}]
  - path: namespaces/openshift-local-storage/local.storage.openshift.io/localvolumediscoveryresults.yaml
    objects:
      - apiVersion: local.storage.openshift.io/v1alpha1
        kind: LocalVolumeDiscoveryResult
        metadata: {name: discovery-result-birch-w2, namespace: openshift-local-storage}
        spec: {nodeName: birch-w2}
        status:
          discoveredDevices:
            - {path: /dev/sdc, size: 1073741824000, fstype: "", status: {state: Available}}
            - {path: /dev/sdd, size: 1073741824000, fstype: ceph_bluestore, status: {state: NotAvailable}}
  - path: namespaces/rook-ceph/core/configmaps.yaml
    objects:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: local-device-birch-w1, namespace: rook-ceph, labels: {app: rook-discover, rook.io/node: birch-w1}}
        data:
          devices: '[{"name":"sda1","type":"part","size":536870912000,"filesystem":"ext4","empty":false},{"name":"sdb","type":"disk","size":1073741824000,"filesystem":"","empty":true}]'
"#;

/// A cluster without Rook, whose disks the Local Storage Operator has listed.
pub fn with_discovered_disks() -> Tree {
    scenario(&format!("{BARE}{DISKS}expect: {{}}\n"))
}

#[test]
fn blank_disks_are_listed_where_the_cluster_shows_them() {
    let notes =
        |scenario: Tree| install(scenario).notes.iter().map(|note| note.english()).collect::<Vec<_>>().join("\n");
    let dark = notes(scenario(&format!("{BARE}expect: {{}}\n")));
    assert!(dark.contains("nothing in the cluster shows which disks are blank: run lsblk"), "{dark}");
    let seen = notes(with_discovered_disks());
    for told in [
        "blank disks on birch-w1: sdb (1000 GiB); not blank: sda1 (ext4)",
        "blank disks on birch-w2: sdc (1000 GiB); not blank: sdd (ceph_bluestore)",
        "no information about the disks on ",
    ] {
        assert!(seen.contains(told), "{told}: {seen}");
    }
}

const NEAR: &str = r#"
about: clients read from the nearest OSD
base: healthy-csi-operator
patch:
  - {path: namespaces/rook-ceph/csi.ceph.io/cephconnections.yaml, name: rook-ceph, merge: {spec: {readAffinity: {crushLocationLabels: [kubernetes.io/hostname]}}}}
expect: {}
"#;

#[test]
fn a_release_is_known_for_its_faults_before_it_runs() {
    let to = |release: &str| upgrade(scenario(NEAR), &[&format!("ceph=quay.io/ceph/ceph:{release}")]);
    let bad = to("v20.2.0");
    assert_eq!(codes(&bad), ["IMG005"], "{bad:?}");
    let good = to("v20.2.2");
    assert_eq!((good.may(), codes(&good)), (May::Yes, vec![]), "{good:?}");
    assert_eq!(good.after.len(), 1);
}

#[test]
fn known_bugs_of_a_version_are_found_without_a_cluster() {
    let found = |chart: &str, values: &str| {
        let release = format!(
            "{{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {{name: rook-ceph-cluster, namespace: rook-ceph}}, \
             spec: {{interval: 1h, chart: {{spec: {{chart: rook-ceph-cluster, version: {chart}, sourceRef: {{kind: HelmRepository, name: rook}}}}}}, values: {values}}}}}"
        );
        against(&ask(&[&release], None)).iter().any(|it| it.starts_with("IMG005"))
    };
    let module = |enabled| format!("{{cephClusterSpec: {{mgr: {{modules: [{{name: rook, enabled: {enabled}}}]}}}}}}");
    assert!(found("v1.20.5", &module(true)));
    assert!(!found("v1.20.5", &module(false)) && !found("v1.20.6", &module(true)) && !found("v1.20.1", &module(true)));
    let affinity =
        |tag| format!("{{cephImage: {{tag: {tag}}}, cephClusterSpec: {{csi: {{readAffinity: {{enabled: true}}}}}}}}");
    assert!(found("v1.20.1", &affinity("v20.2.0")) && !found("v1.20.1", &affinity("v20.2.1")));
}

#[test]
fn version_that_corrupts_erasure_coded_pools_is_named_before_the_install() {
    let found = |version: &str, pool: &str, external: bool| {
        let head =
            |kind| format!("apiVersion: ceph.rook.io/v1, kind: {kind}, metadata: {{name: a, namespace: rook-ceph}}");
        let spec = format!("cephVersion: {{image: 'quay.io/ceph/ceph:{version}'}}, external: {{enable: {external}}}");
        let cluster = format!("{{{}, spec: {{{spec}}}}}", head("CephCluster"));
        let pool = format!("{{{}, spec: {{{pool}}}}}", head("CephBlockPool"));
        against(&ask(&[&cluster, &pool], None)).iter().any(|it| it.starts_with("IMG005"))
    };
    const CODED: &str = "erasureCoded: {dataChunks: 2, codingChunks: 1}";
    assert!(found("v19.2.3", CODED, false));
    assert!(!found("v19.2.4", CODED, false) && !found("v19.2.3", CODED, true));
    assert!(!found("v19.2.3", "replicated: {size: 3}", false));
}

#[test]
fn upgrade_to_ceph_21_names_the_cpu_that_it_needs() {
    let answer = upgrade(scenario(NEAR), &["ceph=quay.io/ceph/ceph:v21.2.0"]);
    assert!(answer.may() != May::Yes && answer.notes.iter().any(|it| it.english().contains("x86-64-v3")), "{answer:?}");
}

#[test]
fn without_a_connection_nothing_is_answered() {
    for (what, says) in [(["--node", "w1"], "no kubeconfig"), (["--to", "rook=v1.20.6"], "no kubeconfig")] {
        let output = run(&[&["preflight", "--kubeconfig", "/nonexistent"], &what[..]].concat());
        assert_eq!((output.status.code(), stdout(&output).as_str()), (Some(3), ""));
        assert!(stderr(&output).contains(says), "{}", stderr(&output));
    }
    let folder = folder();
    let output = run(&["preflight", "--kubeconfig", "/nonexistent", "-f", folder.path().to_str().unwrap()]);
    assert!(stderr(&output).contains("--alone checks the files"), "{}", stderr(&output));
}

#[test]
fn the_answer_is_told_in_chinese_too() {
    let output = run(&["preflight", "--node", "birch-w1", "--example", "healthy-classic-podnet", "--lang", "zh"]);
    assert!(stdout(&output).contains("可以：节点 birch-w1"), "{}", stdout(&output));
}

#[test]
fn a_network_keeps_off_that_of_pods() {
    let base = || Some(support::base("healthy-multus-kubeovn"));
    let nad = good_nad().replace("10.12.0.0/24", "10.16.0.0/16").replace("10.12.0.11", "10.16.0.11");
    assert!(against(&ask(&[&nad, &good_cluster()], base())).iter().any(|found| found.starts_with("NET010@")));
    assert_eq!(against(&ask(&[&good_nad(), &good_cluster()], base())), Vec::<String>::new());
}

#[test]
fn pool_is_unknown_while_the_crush_map_cannot_be_read() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("pool.yaml");
    let pool = "apiVersion: ceph.rook.io/v1\nkind: CephBlockPool\nmetadata: {name: wide, namespace: rook-ceph}\nspec: {replicated: {size: 9}}\n";
    fs::write(&file, pool).unwrap();
    let on = |example| stdout(&run(&["preflight", "-f", file.to_str().unwrap(), "--example", example]));
    assert!(on("healthy-classic-podnet").contains("needs 9 failure domains"));
    let screen = on("quorum-lost");
    assert!(screen.starts_with("? unknown") && screen.contains("osd tree"), "{screen}");
}
