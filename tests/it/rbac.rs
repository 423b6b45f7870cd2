//! The printed roles: every request of many clusters passes through them, and nothing is granted that none needs.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::Mutex;
use std::time::Duration;

use k8s_openapi::api::rbac::v1::{ClusterRole, ClusterRoleBinding, Role as NamespacedRole, RoleBinding};
use rookdoctor::capture::{Plan, capture};
use rookdoctor::checks;
use rookdoctor::diagnosis::{Also, Scope, diagnose};
use rookdoctor::examples;
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::live::{Options, connect};
use rookdoctor::rbac::manifests::{Wanted, manifests};
use rookdoctor::rbac::{Places, Reach, Role, blind};
use rookdoctor_engine::overview;
use rookdoctor_engine::timeline;
use rookdoctor_knowledge::knowledge::{self, Look, Subject};
use serde_json::Value;

use crate::api::each;
use crate::cli;
use crate::double::{Act, Double, Fault, Faults};
use crate::fixes::{self, Fixture, tree};
use crate::preflight::with_discovered_disks;

const A_MINUTE: Duration = Duration::from_secs(60);

/// Scenarios that trigger reads that no bundle triggers.
const SCENARIOS: [&str; 28] = [
    "ACC004-cephcluster-missing-near-miss",
    "ACC005-ceph-command-unavailable-near-miss",
    "ACC006-no-endpoints",
    "ACC006-webhook-dead",
    "CEPH012-realm-not-pulled",
    "CEPH012-zone-absent",
    "CEPH017-nfs-and-nvmeof",
    "CSI001-service-account-missing",
    "CSI002-standby-crashes",
    "CSI003-template-changed",
    "CSI005-ingress-holds-the-gateways-port",
    "CSI006-forgotten-driver",
    "CSI009-monitors-of-before",
    "CSI010-binding-deleted",
    "CSI016-backend-missing",
    "CSI017-no-controller",
    "CSI019-ready-but-forbidden",
    "IMG005-ec-optimizations",
    "NET003-template-changed",
    "NET015-one-left-behind",
    "NODE006-scaled-to-zero",
    "NODE013-quota",
    "OPR008-filesystem",
    "OPR013-two-operators",
    "OSD012-no-local-volume",
    "OVN001-no-pods",
    "OVN012-card-missing",
    "combined-nodes-readdressed",
];

/// Where something runs in these clusters that belongs neither to the cluster nor to its operator.
const ALSO: [&str; 3] = ["csi-addons-system", "rook-trial", "rook-second"];

/// One granted or requested permission.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Permission {
    pub verb: String,
    /// `pods/log`, `cephclusters.ceph.rook.io`
    pub resource: String,
    /// Empty for all namespaces, and for none.
    pub ns: String,
}

impl Permission {
    fn new(verb: &str, group: &str, resource: &str, ns: &str) -> Self {
        let dot = if group.is_empty() { "" } else { "." };
        Self { verb: verb.to_owned(), resource: format!("{resource}{dot}{group}"), ns: ns.to_owned() }
    }

    pub fn allows(&self, asked: &Self) -> bool {
        self.verb == asked.verb && self.resource == asked.resource && (self.ns.is_empty() || self.ns == asked.ns)
    }
}

/// The permission a request needs; `None` if Kubernetes grants it to all authenticated users (system:discovery and
/// system:basic-user).
pub fn needs(request: &str) -> Option<Permission> {
    let (method, uri) = request.split_once(' ').unwrap();
    let segments: Vec<&str> = uri.split('?').next().unwrap().trim_matches('/').split('/').collect();
    let (group, rest) = match &segments[..] {
        ["version" | "api"] | ["api", _] | ["apis"] | ["apis", _] | ["apis", _, _] => return None,
        ["api", _, rest @ ..] => ("", rest),
        ["apis", group, _, rest @ ..] => (*group, rest),
        _ => panic!("{request} is not understood"),
    };
    if let (_, ["selfsubjectaccessreviews" | "selfsubjectreviews"]) = (group, rest) {
        return None;
    }
    let (ns, rest) = match rest {
        ["namespaces", ns, rest @ ..] if !rest.is_empty() => (*ns, rest),
        rest => ("", rest),
    };
    let (resource, is_one) = match rest {
        [plural] => ((*plural).to_owned(), false),
        [plural, _] => ((*plural).to_owned(), true),
        [plural, _, part] => (format!("{plural}/{part}"), true),
        _ => panic!("{request} is not understood"),
    };
    let verb = match (method, is_one) {
        ("GET", true) => "get",
        ("GET", false) if uri.contains("watch=true") => "watch",
        ("GET", false) => "list",
        ("POST", _) => "create",
        ("PUT", true) => "update",
        ("PATCH", true) => "patch",
        ("DELETE", true) => "delete",
        _ => panic!("{request} is not understood"),
    };
    Some(Permission::new(verb, group, &resource, ns))
}

/// Permissions in printed roles.
pub fn rights(roles: &[Value]) -> BTreeSet<Permission> {
    let texts = |list: &Value| -> Vec<String> {
        list.as_array().unwrap().iter().map(|text| text.as_str().unwrap().to_owned()).collect()
    };
    let mut rights = BTreeSet::new();
    for role in roles.iter().filter(|role| role["rules"].is_array()) {
        let ns = role["metadata"]["namespace"].as_str().unwrap_or_default();
        for rule in role["rules"].as_array().unwrap() {
            for group in texts(&rule["apiGroups"]) {
                for resource in texts(&rule["resources"]) {
                    rights
                        .extend(texts(&rule["verbs"]).iter().map(|verb| Permission::new(verb, &group, &resource, ns)));
                }
            }
        }
    }
    rights
}

fn granted(roles: &[Role], places: &Places) -> BTreeSet<Permission> {
    let wanted = Wanted { places: places.clone(), roles: roles.to_vec(), reach: Reach::Cluster, subjects: Vec::new() };
    rights(&manifests(&wanted))
}

/// Diagnoses a cluster with all tables, and captures it: every request, and where the cluster and its operator are.
fn look(tree: Tree) -> (Places, Vec<String>) {
    let double = Double::serve(tree, Faults::none());
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let places = runtime.block_on(async {
        let options = Options { kubeconfig: Some(double.kubeconfig()), timeout: Some(A_MINUTE), ..Options::default() };
        let also: Also = Arc::new(timeline::wants);
        let scope =
            Scope { timeout: A_MINUTE, overviews: overview::ALL.to_vec(), also: vec![also], ..Scope::default() };
        let found = diagnose(&connect(&options).await.unwrap(), checks::ALL, &scope, &|_, _| {}).await;
        let plan = Plan::new(scope, false, A_MINUTE);
        capture(&connect(&options).await.unwrap(), &plan, &|_, _, _, _| {}).await.unwrap();
        let cluster = found[0].cluster.as_ref().unwrap();
        Places::new(&cluster.ns, &cluster.operator_ns, &ALSO.map(str::to_owned))
    });
    (places, double.requests())
}

/// The same cluster, with events about one kind of object moved to another.
fn told_of(name: &str, kind: &str, other: &str) -> Tree {
    const EVENTS: &str = "namespaces/rook-ceph/core/events.yaml";
    let mut tree = tree(name);
    let mut events = tree.file(EVENTS).unwrap().objects().unwrap().to_vec();
    for about in events.iter_mut().map(|event| &mut event["involvedObject"]).filter(|about| about["kind"] == kind) {
        about["kind"] = other.into();
    }
    let list = serde_json::json!({"apiVersion": "v1", "kind": "List", "items": events});
    tree.write(EVENTS, list.to_string().into_bytes());
    tree
}

/// A denial in the network's own namespace, whose Roles are then read.
fn denied_in_kube_system() -> Tree {
    let mut tree = tree("NET023-controller-without-a-right");
    let logs = tree.below("namespaces/kube-system/pods/").filter(|(path, _)| path.contains("kube-ovn-controller"));
    let logs: Vec<(String, String)> = logs
        .map(|(path, file)| (path.to_owned(), String::from_utf8_lossy(&file.bytes().unwrap()).into_owned()))
        .collect();
    for (path, log) in logs {
        tree.write(&path, log.replace("at the cluster scope", "in the namespace \"kube-system\"").into_bytes());
    }
    tree
}

/// The part of the table that a right belongs to, whatever the namespaces of a cluster are called. None for those
/// that someone adds.
fn part(right: &Permission, places: &Places) -> Option<(String, String, String)> {
    let place = match right.ns.as_str() {
        "" => "everywhere",
        ns if places.own().contains(&ns) => "own",
        ns if ALSO.contains(&ns) => return None,
        ns => ns,
    };
    Some((right.verb.clone(), right.resource.clone(), place.to_owned()))
}

/// Checks requests against the roles: which are denied, and which rules are unused.
struct Passed {
    refused: BTreeSet<Permission>,
    used: BTreeSet<(String, String, String)>,
    unused: BTreeSet<(String, String, String)>,
}

impl Passed {
    fn new() -> Self {
        Self { refused: BTreeSet::new(), used: BTreeSet::new(), unused: BTreeSet::new() }
    }

    fn pass(&mut self, requests: &[String], roles: &[Role], places: &Places) {
        let granted = granted(roles, places);
        // The names of Secrets are optional, and no role may allow them.
        let required = requests.iter().filter(|request| !request.contains("/secrets?includeObject=None&"));
        let asked: BTreeSet<Permission> = required.filter_map(|request| needs(request)).collect();
        self.refused.extend(asked.iter().filter(|asked| !granted.iter().any(|right| right.allows(asked))).cloned());
        // Inspecting the CNI files from Multus' pod is optional, and no role allows exec in kube-system.
        self.refused.retain(|it| it.resource != "pods/exec" || it.ns != "kube-system");
        // So is the log of an application, which no role allows either.
        self.refused.retain(|it| it.resource != "pods/log" || it.ns != "default");
        for right in &granted {
            let is_used = asked.iter().any(|asked| right.allows(asked));
            if let Some(part) = part(right, places) {
                if is_used {
                    self.used.insert(part)
                } else {
                    self.unused.insert(part)
                };
            }
        }
    }

    /// The rules that are of no use for anything.
    fn idle(&self) -> Vec<&(String, String, String)> {
        // Watch rules are checked where they are used: with `watch`.
        self.unused.difference(&self.used).filter(|(verb, ..)| verb != "watch").collect()
    }
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn the_roles_to_look_allow_what_is_asked_and_nothing_else() {
    let mut work: Vec<Box<dyn Fn() -> Tree + Sync>> = Vec::new();
    for name in examples::ALL.iter().map(|example| example.name).chain(SCENARIOS) {
        work.push(Box::new(move || tree(name)));
    }
    work.push(Box::new(|| told_of("NODE013-quota", "ReplicaSet", "Job")));
    work.push(Box::new(|| told_of("NODE013-quota", "ReplicaSet", "DaemonSet")));
    work.push(Box::new(|| told_of("OPR008-filesystem", "CephFilesystem", "CephObjectStore")));
    work.push(Box::new(|| tree("CSI020-detach-fails")));
    work.push(Box::new(denied_in_kube_system));
    work.push(Box::new(|| fixes::capture("snapshots-removed")));
    work.push(Box::new(|| fixes::capture("subnet-all-excluded")));
    work.push(Box::new(|| fixes::capture("monitoring-enabled-without-rbac")));
    let passed = Mutex::new(Passed::new());
    let wrong = each(&work, |tree| {
        let (places, requests) = look(tree());
        let mut passed = passed.lock().unwrap();
        passed.pass(&requests, &[Role::Read, Role::Exec], &places);
        // Everything in the table of reads is needed, whether or not one of these clusters triggers it.
        let rows = blind::needs_of_rows(&places, Reach::Cluster);
        let rows = rows.iter().map(|row| {
            let slash = if row.part.is_empty() { "" } else { "/" };
            Permission::new(row.verb, &row.group, &format!("{}{slash}{}", row.plural, row.part), &row.ns)
        });
        passed.used.extend(rows.filter_map(|row| part(&row, &places)));
        None
    });
    assert_eq!(wrong, [] as [&str; 0]);
    let mut passed = passed.into_inner().unwrap();
    let (roles, places) = ([Role::Read, Role::Exec], Places::new("rook-ceph", "rook-ceph", &[]));
    let bare = Fixture::serve(with_discovered_disks());
    assert!(bare.run("preflight -n rook-ceph").says("blank disks on birch-w2"));
    passed.pass(&bare.double.requests(), &roles, &places);
    let conditions = knowledge::all().faults().iter().flat_map(|it| &it.conditions);
    passed.pass(&opened(conditions.map(|it| &it.subject)), &roles, &places);
    let quoted = knowledge::all().messages().flat_map(|it| &it.look).filter_map(|look| match look {
        Look::Field(field) => Some(&field.subject),
        Look::Pods { .. } => None,
    });
    let quoted = quoted.chain(knowledge::all().messages().flat_map(|it| it.fields()).map(|it| &it.subject));
    let is_of_network = |it: &&Subject| {
        matches!(it, Subject::Named { kind, .. }
            if ["NetworkAttachmentDefinition", "Subnet", "Vpc", "ProviderNetwork"].contains(&kind.as_str()))
    };
    passed.pass(&opened(quoted.filter(is_of_network)), &roles, &places);
    assert_eq!((&passed.refused, passed.idle()), (&BTreeSet::new(), vec![]), "refused; granted, and of no use");
}

/// The requests that open these subjects of built-in facts. No cluster has the versions and messages of all facts, so each
/// kind becomes the condition of a fault of any version.
fn opened<'k>(subjects: impl Iterator<Item = &'k Subject>) -> Vec<String> {
    let kinds = BTreeSet::from_iter(subjects.filter_map(|subject| match subject {
        Subject::Named { kind, .. } => Some(kind),
        _ => None,
    }));
    let faults = kinds.iter().map(|kind| {
        serde_json::json!({"id": format!("opens-{}", kind.to_lowercase()), "if": [format!("{kind}/any metadata.name")],
            "is_broken": true, "means": "it exists", "cure": "Delete it.", "source": "https://example.com"})
    });
    let directory = tempfile::tempdir().unwrap();
    let file = serde_json::json!({"faults": Vec::from_iter(faults)});
    std::fs::write(directory.path().join("faults.yaml"), file.to_string()).unwrap();
    let clusters = [tree("OVN012-card-missing"), fixes::capture("healthy-with-volumes")];
    let requests = clusters.map(Fixture::serve).map(|fixture| {
        let ran = fixture.run(&format!("--only IMG009 --knowledge {}", directory.path().display()));
        assert!(matches!(ran.code, Some(0..=3)), "{ran:?}");
        fixture.double.requests()
    });
    requests.concat()
}

/// The webhook of a scenario as one that changes objects.
fn mutating_webhook() -> Tree {
    const DIRECTORY: &str = "cluster-scoped-resources/admissionregistration.k8s.io";
    let mut tree = tree("ACC006-webhook-dead");
    let path = format!("{DIRECTORY}/validatingwebhookconfigurations.yaml");
    let text = String::from_utf8(tree.file(&path).unwrap().bytes().unwrap().into_owned()).unwrap();
    tree = tree.overlay(&Tree::default(), &[path]).unwrap();
    let text = text.replace("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration");
    tree.write(&format!("{DIRECTORY}/mutatingwebhookconfigurations.yaml"), text.into_bytes());
    tree
}

/// Applies a fix and takes it back, for what is no case of its own.
fn fixed(fixture: &Fixture, fix: &str) -> Vec<String> {
    let ran = fixture.run(&format!("fix {fix} --yes -o json"));
    let id = ran.json()["id"].as_str().unwrap_or_else(|| panic!("{fix}: {ran:?}")).to_owned();
    let undone = fixture.run(&format!("fix undo {id} --yes"));
    assert_eq!(undone.code, Some(0), "{fix}: {undone:?}");
    fixture.double.requests()
}

/// Has the server check a plan.
fn tried(fixture: &Fixture, fix: &str) -> Vec<String> {
    let ran = fixture.run(&format!("fix {fix} --dry-run=server"));
    assert_eq!(ran.code, Some(0), "{ran:?}");
    fixture.double.requests()
}

/// Agents of Kube-OVN that a disruption budget covers: they are evicted.
fn covered_agents() -> Tree {
    let mut tree = tree("story5-kubeovn-after-reboot");
    let budget = serde_json::json!({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": "agents", "namespace": "kube-system", "uid": "1", "resourceVersion": "1"},
        "spec": {"minAvailable": 0, "selector": {"matchLabels": {"app": "ovs"}}},
        "status": {"disruptionsAllowed": 3, "currentHealthy": 3, "desiredHealthy": 0, "expectedPods": 3}});
    let list = serde_json::json!({"apiVersion": "v1", "kind": "List", "items": [budget]});
    tree.write("namespaces/kube-system/policy/poddisruptionbudgets.yaml", list.to_string().into_bytes());
    tree
}

/// A fix whose holder died: the next one takes over its Lease.
fn finished_by_another(fix: &str, on: &str) -> Vec<String> {
    let fixture = Fixture::of(on);
    assert!(fixture.killed_after(1, &format!("fix {fix} --yes")));
    let id = fixture.unfinished().unwrap();
    assert_eq!(fixture.run(&format!("fix finish {id} --yes")).code, Some(0));
    fixture.double.requests()
}

/// Permissions that these requests need but the read and fix roles do not grant.
pub fn refused_to_fix(requests: &[String]) -> BTreeSet<Permission> {
    passed_to_fix(requests, &Places::new("rook-ceph", "rook-ceph", &[])).refused
}

fn passed_to_fix(requests: &[String], places: &Places) -> Passed {
    let mut passed = Passed::new();
    passed.pass(requests, &[Role::Read, Role::Exec, Role::Fix], places);
    passed
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn the_roles_to_fix_allow_what_fixes_do_and_nothing_else() {
    let mut requests = fixes::requests();
    requests.extend(fixed(&fixes::net::seen_before(11), "NET015"));
    let webhook = Fixture::serve(mutating_webhook());
    fixes::opr::writes_are_let_through(&webhook.double);
    requests.extend(fixed(&webhook, "ACC006"));
    requests.extend(tried(&Fixture::serve(covered_agents()), "OVN007"));
    requests.extend(fixed(&Fixture::of("MON007-service-gone"), "MON007 --timeout 5s"));
    requests.extend(finished_by_another("CEPH002", "story4-clock-and-pool-app"));
    let places = Places::new("rook-ceph", "rook-ceph", &[]);
    let passed = passed_to_fix(&requests, &places);
    assert_eq!(passed.refused, BTreeSet::new(), "refused");
    let of_fix = granted(&[Role::Fix], &places);
    let of_fix: BTreeSet<_> = of_fix.iter().filter_map(|right| part(right, &places)).collect();
    let idle: Vec<_> = passed.idle().into_iter().filter(|part| of_fix.contains(part)).collect();
    assert_eq!(idle, [] as [&(String, String, String); 0], "granted, and of no use");
}

fn printed(args: &str) -> Vec<Value> {
    let args: Vec<&str> = ["rbac", "-o", "json"].into_iter().chain(args.split_whitespace()).collect();
    let output = cli::run(&args);
    assert_eq!(output.status.code(), Some(0), "{args:?}");
    let list: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!((&list["kind"], &list["apiVersion"]), (&"List".into(), &"v1".into()));
    list["items"].as_array().unwrap().clone()
}

#[test]
fn nobody_gets_secrets_or_everything_and_who_reads_writes_nothing() {
    for args in ["", "--exec", "--fix", "--namespace-only --fix --probe", "-n a --operator-namespace b --also c --fix"]
    {
        for manifest in printed(args) {
            let name = manifest["metadata"]["name"].as_str().unwrap().to_owned();
            for Permission { verb, resource, ns } in rights(std::slice::from_ref(&manifest)) {
                assert!(!resource.contains("secret") && !resource.contains('*') && verb != "*", "{name}: {resource}");
                match name.as_str() {
                    "rookdoctor-read" => {
                        assert!(["get", "list", "watch"].contains(&verb.as_str()), "{verb} {resource}");
                        assert_ne!(resource, "pods/exec");
                    }
                    "rookdoctor-exec" => assert!(resource == "pods/exec" && !ns.is_empty(), "{verb} {resource}"),
                    "rookdoctor-fix" => assert_ne!(resource, "pods/exec"),
                    "rookdoctor-probe" => {
                        let plural = resource.split('.').next().unwrap();
                        let created =
                            ["pods", "configmaps", "persistentvolumeclaims", "volumesnapshots", "objectbucketclaims"];
                        assert!(
                            (created.contains(&plural) && !ns.is_empty())
                                || (verb == "list" && plural == "volumesnapshotclasses")
                        )
                    }
                    other => panic!("{other}"),
                }
            }
        }
    }
}

#[test]
fn nothing_cluster_wide_is_printed_for_namespaces_only() {
    let args = "--namespace-only --fix -n a --operator-namespace b --subject user:x";
    for manifest in printed(args) {
        let (kind, ns) = (manifest["kind"].as_str().unwrap(), manifest["metadata"]["namespace"].as_str());
        assert!(["Role", "RoleBinding"].contains(&kind) && ["a", "b"].contains(&ns.unwrap()), "{manifest}");
    }
    let text = String::from_utf8(cli::run(&["rbac", "--namespace-only", "-n", "a"]).stdout).unwrap();
    let text = text.replace("\n#  ", "");
    assert!(text.contains("Always diagnose with -n a.") && text.contains("NODE001"), "{text}");
}

#[test]
fn what_is_printed_for_people_is_the_same_and_is_what_kubernetes_takes() {
    let subjects = "--subject user:ann --subject group:ops --subject serviceaccount:mon:doctor";
    let args = format!("--fix -n storage --operator-namespace rook-system --also openshift-multus {subjects}");
    let items = printed(&args);
    let args: Vec<&str> = ["rbac"].into_iter().chain(args.split_whitespace()).collect();
    let text = String::from_utf8(cli::run(&args).stdout).unwrap();
    let comments: Vec<&str> = text.lines().take_while(|line| line.starts_with('#')).collect();
    assert!(comments.len() > 3 && comments.iter().all(|line| line.len() <= 100), "{comments:?}");
    let documents: Vec<Value> = text.split("---\n").skip(1).map(|one| serde_saphyr::from_str(one).unwrap()).collect();
    assert_eq!(documents, items);
    for item in items {
        let again = match item["kind"].as_str().unwrap() {
            "ClusterRole" => serde_json::to_value(serde_json::from_value::<ClusterRole>(item.clone()).unwrap()),
            "Role" => serde_json::to_value(serde_json::from_value::<NamespacedRole>(item.clone()).unwrap()),
            "RoleBinding" => serde_json::to_value(serde_json::from_value::<RoleBinding>(item.clone()).unwrap()),
            "ClusterRoleBinding" => {
                serde_json::to_value(serde_json::from_value::<ClusterRoleBinding>(item.clone()).unwrap())
            }
            other => panic!("{other}"),
        };
        assert_eq!(again.unwrap(), item, "no field is lost on the way");
    }
}

/// The rule of a check's answer that reads like this.
fn rule<'a>(checked: &'a Value, text: &str) -> &'a Value {
    let mut rules = checked["rules"].as_array().unwrap().iter();
    rules.find(|rule| rule["rule"] == text).unwrap_or_else(|| panic!("{text} is not among {checked}"))
}

fn has(list: &Value, code: &str) -> bool {
    list.as_array().unwrap().iter().any(|it| it == code)
}

#[test]
fn who_may_do_everything_lacks_nothing() {
    let fixture = Fixture::of("healthy-classic-podnet");
    let ran = fixture.run("rbac --check --fix");
    assert!(ran.code == Some(0) && ran.says("double has all"), "{ran:?}");
    assert_eq!(fixture.double.writes(), [] as [&str; 0]);
    let checked = fixture.run("rbac --check -o json").json();
    assert_eq!((&checked["exitCode"], &checked["user"]), (&0.into(), &"double".into()));
    let rules = checked["rules"].as_array().unwrap();
    assert!(rules.iter().all(|rule| rule["allowed"] == true && rule["role"] != "fix"));
    assert!(rules.iter().all(|rule| rule["group"] != "kubeovn.io"), "nobody lacks what is not installed");
}

#[test]
fn what_is_missing_is_told_with_what_it_blinds() {
    let fixture = Fixture::of("healthy-multus-kubeovn");
    fixture.double.deny("create", "pods/exec");
    fixture.double.deny("list", "nodes");
    fixture.double.deny("patch", "deployments");
    let ran = fixture.run("rbac --check");
    assert_eq!(ran.code, Some(3), "{ran:?}");
    assert!(ran.says("double lacks 2 of") && ran.says("create pods/exec in rook-ceph: blinds"), "{ran:?}");
    assert!(ran.says("kubectl rookdoctor rbac --exec --app-logs -n rook-ceph --subject user:NAME"), "{ran:?}");
    let checked = fixture.run("rbac --check -o json").json();
    assert_eq!(checked["exitCode"], 3);
    let (exec, nodes) = (rule(&checked, "create pods/exec in rook-ceph"), rule(&checked, "list nodes"));
    assert_eq!((&exec["allowed"], &exec["role"]), (&false.into(), &"exec".into()));
    assert!(has(&exec["blinds"], "CEPH002") && !has(&exec["blinds"], "NODE001"), "{exec}");
    assert!(has(&nodes["blinds"], "NODE001") && !has(&nodes["blinds"], "CEPH002"), "{nodes}");
    assert_eq!(rule(&checked, "list events")["allowed"], true);
    let fix = fixture.run("rbac --check --fix -o json").json();
    assert_eq!(rule(&fix, "patch deployments.apps in rook-ceph")["allowed"], false);
}

#[test]
fn who_may_read_in_the_namespace_that_matters_is_not_blind_there() {
    let refused = [Fault::at("/api/v1/pods", Act::Refuse(403))];
    let double = Double::serve(tree("healthy-classic-podnet"), Faults::some(refused));
    let checked = Fixture::with(double).run("rbac --check -o json").json();
    let pods = rule(&checked, "list pods");
    assert_eq!(pods["allowed"], false);
    assert!(!has(&pods["blinds"], "MON002") && !has(&pods["blinds"], "OSD001"), "{pods}");
    let fixture = Fixture::of("healthy-classic-podnet");
    fixture.double.deny("list", "pods");
    let checked = fixture.run("rbac --check -o json").json();
    assert!(has(&rule(&checked, "list pods")["blinds"], "MON002"));
}

#[test]
fn what_cannot_be_asked_is_not_there() {
    let path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
    let double = Double::serve(tree("healthy-classic-podnet"), Faults::some([Fault::at(path, Act::Refuse(404))]));
    let fixture = Fixture::with(double);
    let ran = fixture.run("rbac --check");
    assert!(ran.code == Some(3) && ran.says("could not be asked"), "{ran:?}");
    let checked = fixture.run("rbac --check -o json").json();
    assert!(checked["rules"].as_array().unwrap().iter().all(|rule| rule["allowed"].is_null()));
    assert_eq!(fixture.run("rbac --check --server http://127.0.0.1:1 --timeout 5s").code, Some(3));
}
