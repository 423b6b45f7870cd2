//! Every component with every fault of a setting. A cell changes a good value into a bad one, as an edit and its rollout would,
//! and expects a fix that restores the good one where it was changed.

use rookdoctor::check::Confidence;
use rookdoctor::diagnosis::{Diagnosis, Placed};
use rookdoctor::facts::archive::Tree;
use rookdoctor_knowledge::action::Mutation;
use rookdoctor_knowledge::operation::Edit;
use rookdoctor_scenarios::happens::edit::{add, edit, matches};
use serde_json::{Value, json};

use crate::fixes::{Fixture, after, capture, tree};
use crate::support;

const NEW: &str = "healthy-hostnet-120";
const OLD: &str = "healthy-classic-podnet";
const OVN: &str = "healthy-multus-kubeovn";
const REVISION: &str = "deployment.kubernetes.io/revision";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    OomKilled,
    Exit137,
    Request,
    Affinity,
    Taint,
    PriorityClass,
    Selector,
    Image,
}

use Fault::*;

const ALL: &[Fault] = &[OomKilled, Exit137, Request, Affinity, Taint, PriorityClass];
const OF_OPERATOR: &[Fault] = &[OomKilled, Exit137, Request, Affinity, Taint, PriorityClass, Selector];
const OF_AGENT: &[Fault] = &[Request, PriorityClass, Image];
const MEMORY: &[Fault] = &[OomKilled, Exit137];

/// The places are those of Rook's and the ceph-csi-operator's CRDs.
struct Component {
    base: &'static str,
    /// The beginning of its workload's name.
    workload: &'static str,
    container: &'static str,
    /// The end of a file's path, and an object's name in it.
    source: (&'static str, &'static str),
    /// The pointers to its resources, node affinity, tolerations, PriorityClass, node selector and image.
    fields: &'static [&'static str],
    faults: &'static [Fault],
}

const CLUSTER: (&str, &str) = ("/cephclusters.yaml", "*");
const DRIVER: (&str, &str) = ("/drivers.yaml", "rook-system.rbd.csi.ceph.com");
const POD: &[&str] = &[
    "/spec/template/spec/containers/0/resources",
    "/spec/template/spec/affinity/nodeAffinity",
    "/spec/template/spec/tolerations",
    "/spec/template/spec/priorityClassName",
    "/spec/template/spec/nodeSelector",
    "/spec/template/spec/containers/0/image",
];

#[rustfmt::skip]
const COMPONENTS: &[Component] = &[
    Component { base: NEW, workload: "rook-ceph-operator", container: "rook-ceph-operator", source: ("/deployments.yaml", "rook-ceph-operator"), fields: POD, faults: OF_OPERATOR },
    Component { base: NEW, workload: "ceph-csi-controller-manager", container: "manager", source: ("/deployments.yaml", "ceph-csi-controller-manager"), fields: POD, faults: OF_OPERATOR },
    Component { base: NEW, workload: "ceph-csi-controller-manager", container: "manager", source: ("/deployments.yaml", "ceph-csi-controller-manager"), fields: POD, faults: &[Image] },
    Component { base: OLD, workload: "rook-ceph-mon-b", container: "mon", source: CLUSTER, faults: ALL,
        fields: &["/spec/resources/mon", "/spec/placement/mon/nodeAffinity", "/spec/placement/mon/tolerations", "/spec/priorityClassNames/mon"] },
    Component { base: OLD, workload: "rook-ceph-mgr-b", container: "mgr", source: CLUSTER, faults: ALL,
        fields: &["/spec/resources/mgr", "/spec/placement/all/nodeAffinity", "/spec/placement/mgr/tolerations", "/spec/priorityClassNames/mgr"] },
    Component { base: OLD, workload: "rook-ceph-osd-1", container: "osd", source: CLUSTER, faults: ALL,
        fields: &["/spec/resources/osd", "/spec/placement/osd/nodeAffinity", "/spec/placement/osd/tolerations", "/spec/priorityClassNames/osd"] },
    Component { base: OLD, workload: "rook-ceph-osd-1", container: "osd", source: CLUSTER, faults: &[OomKilled, Request], fields: &["/spec/storage/nodes/0/resources", "", "", ""] },
    Component { base: OLD, workload: "rook-ceph-osd-1", container: "log-collector", source: CLUSTER, faults: MEMORY, fields: &["/spec/resources/logcollector", "", "", ""] },
    Component { base: OLD, workload: "rook-ceph-exporter-birch-w1", container: "ceph-exporter", source: CLUSTER, faults: &[OomKilled, Exit137, Request, PriorityClass],
        fields: &["/spec/resources/exporter", "", "", "/spec/priorityClassNames/exporter"] },
    Component { base: OLD, workload: "rook-ceph-mds-shared-b", container: "mds", source: ("/cephfilesystems.yaml", "shared"), faults: ALL,
        fields: &["/spec/metadataServer/resources", "/spec/metadataServer/placement/nodeAffinity", "/spec/metadataServer/placement/tolerations", "/spec/metadataServer/priorityClassName"] },
    Component { base: OLD, workload: "rook-ceph-rgw-objects-a", container: "rgw", source: ("/cephobjectstores.yaml", "objects"), faults: ALL,
        fields: &["/spec/gateway/resources", "/spec/gateway/placement/nodeAffinity", "/spec/gateway/placement/tolerations", "/spec/gateway/priorityClassName"] },
    Component { base: NEW, workload: "rook-system.rbd.csi.ceph.com-ctrlplugin", container: "csi-provisioner", source: DRIVER, faults: ALL,
        fields: &["/spec/controllerPlugin/resources/provisioner", "/spec/controllerPlugin/affinity/nodeAffinity", "/spec/controllerPlugin/tolerations", "/spec/controllerPlugin/priorityClassName"] },
    Component { base: NEW, workload: "rook-system.rbd.csi.ceph.com-nodeplugin", container: "csi-rbdplugin", source: DRIVER, faults: &[OomKilled, Exit137, Request], fields: &["/spec/nodePlugin/resources/plugin"] },
    Component { base: NEW, workload: "rook-system.rbd.csi.ceph.com-nodeplugin", container: "csi-rbdplugin", source: DRIVER, faults: &[PriorityClass], fields: &["", "", "", "/spec/nodePlugin/priorityClassName"] },
    Component { base: NEW, workload: "rook-system.rbd.csi.ceph.com-ctrlplugin", container: "csi-provisioner", source: ("/operatorconfigs.yaml", "*"), faults: ALL,
        fields: &["/spec/driverSpecDefaults/controllerPlugin/resources/provisioner", "/spec/driverSpecDefaults/controllerPlugin/affinity/nodeAffinity",
            "/spec/driverSpecDefaults/controllerPlugin/tolerations", "/spec/driverSpecDefaults/controllerPlugin/priorityClassName"] },
    Component { base: NEW, workload: "rook-system.rbd.csi.ceph.com-ctrlplugin", container: "csi-provisioner", source: ("/configmaps.yaml", "rook-csi-operator-image-set-configmap"), faults: &[Image],
        fields: &["", "", "", "", "", "/data/provisioner"] },
    Component { base: OLD, workload: "csi-rbdplugin-provisioner", container: "csi-provisioner", source: ("/configmaps.yaml", "rook-ceph-operator-config"), faults: &[PriorityClass, Image],
        fields: &["", "", "", "/data/CSI_PROVISIONER_PRIORITY_CLASSNAME", "", "/data/ROOK_CSI_PROVISIONER_IMAGE"] },
    Component { base: OLD, workload: "rook-ceph-osd-1", container: "osd", source: CLUSTER, faults: &[OomKilled, Request], fields: &["/spec/storage/storageClassDeviceSets/0/resources"] },
    Component { base: OVN, workload: "kube-multus-ds", container: "kube-multus", source: ("/daemonsets.yaml", "kube-multus-ds"), fields: POD, faults: OF_AGENT },
    Component { base: OVN, workload: "kube-ovn-cni", container: "cni-server", source: ("/daemonsets.yaml", "kube-ovn-cni"), fields: POD, faults: OF_AGENT },
    Component { base: OVN, workload: "kube-ovn-controller", container: "kube-ovn-controller", source: ("/deployments.yaml", "kube-ovn-controller"), fields: POD,
        faults: &[Request, Affinity, PriorityClass, Selector, Image] },
];

fn requiring(key: &str, value: &str) -> Value {
    let term = json!({"matchExpressions": [{"key": key, "operator": "In", "values": [value]}]});
    json!({"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}})
}

impl Fault {
    /// The bad value, which the headline must name.
    fn culprit(self) -> &'static str {
        match self {
            OomKilled | Exit137 => "6Mi",
            Request => "100",
            Affinity | Selector => "linx",
            Taint => "dedicated",
            PriorityClass => "storage-high",
            Image => "v1.2.33",
        }
    }

    /// Its index in `fields`, and its good and bad value.
    fn values(self) -> (usize, [Value; 2]) {
        match self {
            OomKilled | Exit137 => (0, ["3Gi", "6Mi"].map(|it| json!({"limits": {"memory": it}}))),
            Request => (0, ["100m", "100"].map(|it| json!({"requests": {"cpu": it}}))),
            Affinity => (1, ["linux", "linx"].map(|it| requiring("kubernetes.io/os", it))),
            Taint => (2, [json!([{"key": "dedicated", "operator": "Exists"}]), json!([])]),
            PriorityClass => (3, ["system-cluster-critical", "storage-high"].map(Value::from)),
            Selector => (4, ["linux", "linx"].map(|it| json!({"kubernetes.io/os": it}))),
            Image => (5, ["v1.2.3", "v1.2.33"].map(|it| format!("example.org/storage:{it}").into())),
        }
    }
}

fn progressing(reason: &str) -> Value {
    json!([{"type": "Progressing", "status": "True", "reason": reason}])
}

fn set(object: &mut Value, pointer: &str, value: &Value) {
    let field = pointer.split('/').skip(1).fold(object, |it, key| match key.parse::<usize>() {
        Ok(index) => &mut it[index],
        Err(_) => &mut it[key],
    });
    *field = value.clone();
}

/// The first object of this name in the files that end so.
fn find(tree: &Tree, (end, name): (&str, &str)) -> (String, Value) {
    let mut objects =
        tree.below("").map(|(path, _)| path.to_owned()).filter(|path| path.ends_with(end)).flat_map(|path| {
            tree.file(&path).unwrap().objects().unwrap().into_iter().map(move |it| (path.clone(), it))
        });
    objects
        .find(|(_, it)| matches(name, it["metadata"]["name"].as_str().unwrap()))
        .unwrap_or_else(|| panic!("no {name} in {end}"))
}

fn change(tree: &mut Tree, object: (&str, &str), mut change: impl FnMut(&mut Value)) {
    let (path, _) = find(tree, object);
    edit(tree, &path, object.1, |it| {
        change(it);
        true
    })
    .unwrap();
}

impl Component {
    fn set_in_pod(&self, spec: &mut Value, field: usize, value: &Value) {
        let container =
            spec["containers"].as_array().unwrap().iter().position(|it| it["name"] == self.container).unwrap();
        set(spec, &POD[field].replace("/spec/template/spec", "").replace("/0/", &format!("/{container}/")), value);
    }

    fn broken(&self, fault: Fault) -> Tree {
        let (mut tree, (field, [good, bad])) = (tree(self.base), fault.values());
        let (pods, is_daemon_set) = (
            format!("{}-*", self.workload),
            ["nodeplugin", "-ds", "-cni"].iter().any(|it| self.workload.ends_with(it)),
        );
        let (pods_file, pod) = find(&tree, ("/core/pods.yaml", &pods));
        // A DaemonSet's update stops at its first pod.
        let broken = if is_daemon_set { pod["metadata"]["name"].as_str().unwrap() } else { &pods };
        change(&mut tree, ("/core/pods.yaml", &pods), |it| self.set_in_pod(&mut it["spec"], field, &good));
        change(&mut tree, ("/core/pods.yaml", broken), |it| self.set_in_pod(&mut it["spec"], field, &bad));
        change(
            &mut tree,
            (if is_daemon_set { "/daemonsets.yaml" } else { "/deployments.yaml" }, self.workload),
            |it| {
                self.set_in_pod(&mut it["spec"]["template"]["spec"], field, &bad);
                it["metadata"]["annotations"][REVISION] = "8".into();
                it["status"]["readyReplicas"] = 0.into();
                it["status"]["conditions"] = progressing("ReplicaSetUpdated");
                if fault == PriorityClass {
                    let refused = json!({"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate"});
                    it["status"]["conditions"].as_array_mut().unwrap().push(refused);
                    it["status"][if is_daemon_set { "currentNumberScheduled" } else { "replicas" }] = 0.into();
                }
            },
        );
        let replica_set = pod["metadata"]["ownerReferences"][0]["name"].as_str().unwrap();
        if !is_daemon_set {
            let (path, mut old) = find(&tree, ("/replicasets.yaml", replica_set));
            // The examples' ReplicaSets have shortened templates.
            let spec = find(&tree, ("/deployments.yaml", self.workload)).1["spec"]["template"]["spec"].take();
            old["spec"]["template"]["spec"] = spec.clone();
            change(&mut tree, ("/replicasets.yaml", replica_set), |it| {
                it["spec"]["template"]["spec"] = spec.clone();
                it["metadata"]["annotations"][REVISION] = "8".into();
                it["status"]["replicas"] = u8::from(fault != PriorityClass).into();
            });
            self.set_in_pod(&mut old["spec"]["template"]["spec"], field, &good);
            old["metadata"]["annotations"][REVISION] = "7".into();
            old["metadata"]["name"] = format!("{}-5d9c7b6f4", self.workload).into();
            old["metadata"]["creationTimestamp"] = "2023-01-01T00:00:00Z".into();
            (old["spec"]["replicas"], old["status"]) = (0.into(), json!({"replicas": 0}));
            add(&mut tree, &path, &[old]).unwrap();
        }
        let is_of_set = self.fields[field].contains("DeviceSets");
        change(&mut tree, ("/core/pods.yaml", broken), |it| {
            if is_of_set {
                it["metadata"]["labels"]["ceph.rook.io/DeviceSet"] = "set1".into();
            }
        });
        change(&mut tree, self.source, |it| {
            if is_of_set {
                it["spec"]["storage"]["storageClassDeviceSets"] = json!([{"name": "set1"}]);
            }
            if self.fields[field].contains("/nodes/") {
                it["spec"]["storage"]["nodes"] = json!([{"name": pod["spec"]["nodeName"]}]);
            }
            set(it, self.fields[field], &bad);
        });
        let crash = |reason| json!({"crash": {"pod": broken, "container": self.container, "since": "6m", "exit": 137, "reason": reason}});
        let pending = |why: &str| json!({"unschedulable": {"pod": broken, "since": "6m", "message": format!("0/4 nodes are available: {why}.")}});
        let verb = match fault {
            OomKilled => crash("OOMKilled"),
            Exit137 => crash("Error"),
            Request => pending("4 Insufficient cpu"),
            Image => {
                let message = r#"failed to resolve reference "example.org/storage:v1.2.33": example.org/storage:v1.2.33: not found"#;
                json!({"wait": {"pod": broken, "container": self.container, "since": "6m", "reason": "ErrImagePull", "message": message}})
            }
            Affinity | Selector => pending("4 node(s) didn't match Pod's node affinity/selector"),
            Taint => {
                for path in
                    Vec::from_iter(tree.below("cluster-scoped-resources/core/nodes/").map(|(it, _)| it.to_owned()))
                {
                    let taint = json!({"key": "dedicated", "value": "storage", "effect": "NoSchedule"});
                    edit(&mut tree, &path, "*", |it| {
                        it["spec"]["taints"] = json!([taint]);
                        true
                    })
                    .unwrap();
                }
                pending("4 node(s) had untolerated taint {dedicated: storage}")
            }
            PriorityClass => {
                edit(&mut tree, &pods_file, broken, |_| false).unwrap();
                let kind = if is_daemon_set { "DaemonSet" } else { "ReplicaSet" };
                let about = format!("{kind}/{}/{replica_set}", pod["metadata"]["namespace"].as_str().unwrap());
                let message = format!(
                    "Error creating: pods \"{replica_set}-\" is forbidden: no PriorityClass with name storage-high was found"
                );
                json!({"event": {"about": about, "reason": "FailedCreate", "message": message, "since": "6m", "last": "20s", "count": 12}})
            }
        };
        let down = match self.container {
            "mon" => Some(json!({"mon_down": ["b"]})),
            "osd" => Some(json!({"osd_down": [1]})),
            _ => None,
        };
        after(tree, [verb].into_iter().chain(down).collect())
    }

    /// The root cause and the number of its step that gives the source the good value.
    fn fix<'d>(&self, fault: Fault, tree: &Tree, diagnosis: &'d Diagnosis) -> Option<(&'d Placed, usize)> {
        let ((_, source), (field, [good, _])) = (find(tree, self.source), fault.values());
        let restores = |write: &Mutation| {
            let Mutation::Edit(object, edit) = write else { return false };
            if source["metadata"]["name"] != object.name {
                return false;
            }
            let mut after = source.clone();
            match edit {
                Edit::Merge(patch) => json_patch::merge(&mut after, patch),
                Edit::JsonPatch(patch) => drop(json_patch::patch(
                    &mut after,
                    &serde_json::from_value::<json_patch::Patch>(patch.clone()).unwrap(),
                )),
                Edit::Container { patch, .. } => {
                    json_patch::merge(&mut after["spec"]["template"]["spec"]["containers"][0], patch)
                }
                _ => {}
            }
            after.pointer(self.fields[field]) == Some(&good)
        };
        diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]).find_map(|root| {
            Some((root, 1 + root.finding.remedy.steps.iter().position(|it| it.writes().iter().any(restores))?))
        })
    }
}

/// The complaints about all cells.
fn complaints(of: impl Fn(&Component, Fault) -> Option<String> + Sync) -> Vec<String> {
    let cells = Vec::from_iter(COMPONENTS.iter().flat_map(|it| it.faults.iter().map(move |fault| (it, *fault))));
    let named = |&(it, fault): &(&Component, Fault)| {
        Some(format!("{} {} {fault:?}: {}", it.workload, it.container, of(it, fault)?))
    };
    support::in_parallel(&cells, named).into_iter().flatten().collect()
}

#[test]
fn every_cell_has_one_root_cause_that_restores_its_setting() {
    let complaints = complaints(|component, fault| {
        let tree = component.broken(fault);
        let diagnosis = support::run(&support::bundle(tree.clone()));
        let root = component.fix(fault, &tree, &diagnosis).map(|(root, _)| &root.finding);
        let confidence =
            root.filter(|it| it.summary.english().contains(fault.culprit())).map(|it| it.explanation.confidence);
        // A taint on every node also keeps the node plugins off them.
        let is_alone = diagnosis.roots.len() == 1 || fault == Taint;
        (confidence != Some(Confidence::High) || !is_alone)
            .then(|| format!("{confidence:?}\n{}", support::outline(&diagnosis)))
    });
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn setting_that_has_been_corrected_is_not_changed_again() {
    let complaints = complaints(|component, fault| {
        let (mut tree, (field, [good, _])) = (component.broken(fault), fault.values());
        change(&mut tree, component.source, |it| set(it, component.fields[field], &good));
        let diagnosis = support::run(&support::bundle(tree.clone()));
        let (name, roots) = (&find(&tree, component.source).1["metadata"]["name"], diagnosis.roots.iter());
        let mut steps = roots.flat_map(|&at| &diagnosis.findings[at].finding.remedy.steps);
        let patches = |write: &Mutation| matches!(write, Mutation::Edit(object, _) if *name == object.name);
        steps.find(|it| it.writes().iter().any(patches)).map(|it| it.text.clone())
    });
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_cell_has_a_plan_that_yes_alone_applies_only_to_a_mild_limit() {
    let complaints = complaints(|component, fault| {
        let tree = component.broken(fault);
        let diagnosis = support::run(&support::bundle(tree.clone()));
        let Some((root, number)) = component.fix(fault, &tree, &diagnosis) else { return Some("no fix".to_owned()) };
        let proposal = Fixture::serve(tree).proposals(&support::choosing(root, number)).remove(0);
        let is_attended =
            proposal["hazards"].as_array().is_some_and(|all| all.iter().any(|it| it["accept"] == "unattended"));
        let is_mild =
            matches!((component.container, fault), ("mgr" | "ceph-exporter", OomKilled | Exit137) | ("mgr", Taint));
        (proposal["kind"] != "Plan" || !(is_attended || is_mild))
            .then(|| format!("{} {}", proposal["whyByHand"], proposal["hazards"]))
    });
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

fn component(container: &str) -> &'static Component {
    COMPONENTS.iter().find(|it| it.container == container).unwrap()
}

#[test]
fn placement_that_has_worked_for_weeks_is_not_rolled_back() {
    let osd = component("osd");
    let mut tree = osd.broken(Affinity);
    change(&mut tree, ("/deployments.yaml", osd.workload), |it| {
        it["status"]["conditions"] = progressing("NewReplicaSetAvailable")
    });
    let diagnosis = support::run(&support::bundle(tree));
    let found = diagnosis.findings.iter().find(|it| it.check.code == "NODE008").unwrap();
    assert!(
        !found.finding.remedy.commands().concat().contains("nodeAffinity"),
        "{:?}",
        found.finding.remedy.commands()
    );
}

#[test]
fn exit_code_137_after_the_grace_period_may_be_a_failed_probe() {
    let mds = component("mds");
    let mut tree = mds.broken(Exit137);
    change(&mut tree, ("/core/pods.yaml", &format!("{}-*", mds.workload)), |it| {
        it["spec"]["containers"][0]["livenessProbe"] = json!({"exec": {"command": ["true"]}});
        let status =
            it["status"]["containerStatuses"].as_array_mut().unwrap().iter_mut().find(|it| it["name"] == "mds");
        status.unwrap()["lastState"]["terminated"]["startedAt"] = "2024-07-09T07:40:00Z".into();
    });
    assert!(support::run(&support::bundle(tree)).findings.iter().all(|it| it.check.code != "NODE009"));
}

#[test]
fn mds_that_had_no_limit_is_rolled_back_with_its_setting() {
    let mds = component("mds");
    let mut tree = mds.broken(OomKilled);
    change(&mut tree, ("/replicasets.yaml", &format!("{}-5d9c7b6f4", mds.workload)), |it| {
        mds.set_in_pod(&mut it["spec"]["template"]["spec"], 0, &json!({}));
    });
    let diagnosis = support::run(&support::bundle(tree));
    let command = &diagnosis.findings[diagnosis.roots[0]].finding.remedy.steps[0].text;
    assert!(
        command.contains(r#"{"memory":null}"#) && command.contains("rollout undo deployment rook-ceph-mds-shared-b"),
        "{command}"
    );
}

/// The commands of the only root cause.
fn commands(tree: Tree) -> String {
    let diagnosis = support::run(&support::bundle(tree));
    let [root] = diagnosis.roots[..] else { panic!("{}", support::outline(&diagnosis)) };
    let remedy = &diagnosis.findings[root].finding.remedy;
    format!("{}\n{}", remedy.summary.english(), remedy.commands().join("\n"))
}

fn unschedulable(tree: Tree, pod: &str) -> Tree {
    let message = "0/4 nodes are available: 4 node(s) didn't match Pod's node affinity/selector.";
    after(tree, json!([{"unschedulable": {"pod": pod, "since": "6m", "message": message}}]))
}

#[test]
fn prepare_job_without_a_node_is_deleted_after_its_rule_is_removed() {
    let (mut tree, rule, pod) = (tree(NEW), requiring("role", "storage"), "rook-ceph-osd-prepare-larch2-*");
    change(&mut tree, CLUSTER, |it| it["spec"]["placement"]["prepareosd"]["nodeAffinity"] = rule.clone());
    change(&mut tree, ("/core/pods.yaml", pod), |it| it["spec"]["affinity"]["nodeAffinity"] = rule.clone());
    let commands = commands(unschedulable(tree, pod));
    let [patch, delete] = [r#"{"prepareosd":{"nodeAffinity":null}}"#, "delete job rook-ceph-osd-prepare-larch2"];
    assert!(
        commands.find(patch).zip(commands.find(delete)).is_some_and(|(patch, delete)| patch < delete),
        "{commands}"
    );
    assert!(!commands.contains("prepare-larch1"), "{commands}");
}

fn with_pending_version_job() -> Tree {
    let (mut tree, [good, bad]) = (tree(NEW), Affinity.values().1);
    let (path, mut pod) = find(&tree, ("/core/pods.yaml", "rook-ceph-osd-prepare-larch2-*"));
    let job = "ceph-file-controller-detect-version";
    (pod["metadata"]["name"], pod["metadata"]["labels"]) =
        (format!("{job}-x7k2p").into(), json!({"app": "rook-ceph-detect-version"}));
    pod["metadata"]["ownerReferences"][0]["name"] = job.into();
    (pod["spec"]["nodeSelector"], pod["spec"]["affinity"]) = (json!({}), json!({"nodeAffinity": bad}));
    add(&mut tree, &path, &[pod]).unwrap();
    change(&mut tree, ("/core/pods.yaml", "rook-ceph-mon-*"), |it| {
        it["spec"]["affinity"]["nodeAffinity"] = good.clone()
    });
    change(&mut tree, CLUSTER, |it| it["spec"]["placement"] = json!({"mon": {"nodeAffinity": bad}}));
    unschedulable(tree, &format!("{job}-*"))
}

#[test]
fn zone_of_one_mon_does_not_become_the_placement_of_all() {
    let mut tree = with_pending_version_job();
    change(&mut tree, CLUSTER, |it| it["spec"]["mon"]["zones"] = json!([{"name": "a"}, {"name": "b"}, {"name": "c"}]));
    let commands = commands(tree);
    assert!(!commands.contains(r#"{"mon":{"nodeAffinity""#), "{commands}");
}

#[test]
fn version_job_gets_the_placement_that_the_mons_still_have() {
    let (commands, [good, _]) = (commands(with_pending_version_job()), Affinity.values().1);
    assert!(
        commands.contains(&json!({"mon": {"nodeAffinity": good}}).to_string()) && !commands.contains("delete job"),
        "{commands}"
    );
}

const NODE_PLUGIN: &str = "rook-system.rbd.csi.ceph.com-nodeplugin";

/// The node plugin for RBD waits on one node for a directory that only its Driver has.
fn with_wrong_kubelet_directory() -> Tree {
    let mut tree = tree(NEW);
    let (_, pod) = find(&tree, ("/core/pods.yaml", &format!("{NODE_PLUGIN}-*")));
    let (name, node) = (pod["metadata"]["name"].as_str().unwrap(), pod["spec"]["nodeName"].as_str().unwrap());
    change(&mut tree, DRIVER, |it| it["spec"]["nodePlugin"]["kubeletDirPath"] = "/data/kubelet".into());
    change(&mut tree, ("/daemonsets.yaml", NODE_PLUGIN), |it| {
        *it = serde_json::from_str(&it.to_string().replace("/var/lib/kubelet", "/data/kubelet")).unwrap();
    });
    change(&mut tree, (&format!("/csinodes/{node}.yaml"), node), |it| {
        it["spec"]["drivers"].as_array_mut().unwrap().retain(|it| it["name"] != DRIVER.1);
    });
    let message = r#"MountVolume.SetUp failed for volume "registration-dir" : hostPath type check failed: /data/kubelet/plugins_registry is not a directory"#;
    let event = json!({"about": format!("Pod/rook-system/{name}"), "reason": "FailedMount", "message": message, "since": "3m", "last": "10s", "count": 8});
    after(tree, json!([{"wait": {"pod": name, "since": "3m"}}, {"event": event}]))
}

#[test]
fn node_plugin_gets_the_kubelet_directory_of_a_registered_driver() {
    let commands = commands(with_wrong_kubelet_directory());
    assert!(
        commands.lines().any(|it| it.starts_with("kubectl") && it.contains(r#"{"kubeletDirPath":"/var/lib/kubelet"}"#)),
        "{commands}"
    );
}

#[test]
fn toleration_keeps_the_node_plugins_that_serve_fuse_mounts() {
    let commands = commands(capture("node-plugin-lacks-toleration"));
    let patch = commands.lines().find(|it| it.starts_with("kubectl") && it.contains(r#""key":"workload""#));
    assert!(patch.is_some_and(|it| it.contains(r#""updateStrategy":{"type":"OnDelete"}"#)), "{commands}");
}

#[test]
fn change_that_would_end_a_fuse_mount_is_refused_with_its_pods() {
    let mut tree = capture("node-plugin-lacks-toleration");
    // Without the class, only the PV shows how it is mounted.
    change(&mut tree, ("/storageclasses.yaml", "files"), |it| it["parameters"]["mounter"] = "kernel".into());
    // A pod that waits for its network has its volumes already.
    let mut starting = tree.clone();
    change(&mut starting, ("/default/core/pods.yaml", "writer-*"), |it| {
        let waiting =
            json!({"name": "writer", "restartCount": 0, "state": {"waiting": {"reason": "ContainerCreating"}}});
        it["status"] = json!({"phase": "Pending", "containerStatuses": [waiting]});
    });
    for commands in [tree, starting].map(commands) {
        assert!(commands.starts_with("not now") && commands.contains(": default/writer-"), "{commands}");
        assert!(!commands.contains("default/indexer"), "{commands}");
    }
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn rollback_of_a_driver_is_a_plan_that_needs_a_person() {
    let proposal = Fixture::serve(capture("driver-priority-class-missing")).proposals("NODE013").remove(0);
    assert_eq!(proposal["kind"], "Plan", "{proposal:#}");
    assert!(proposal["hazards"].as_array().unwrap().iter().any(|it| it["accept"] == "unattended"), "{proposal:#}");
}
