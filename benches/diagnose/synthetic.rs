//! A large cluster grown from a recorded one: 300 nodes, 2,000 OSDs, 20,000 PVCs and 6,000 pods on Multus and Kube-OVN, with a
//! handful of faults. Objects carry managedFields of a real server's size.

use rookdoctor::examples;
use rookdoctor::facts::archive::Tree;
use serde_json::{Map, Value, json};

const BASE: &str = "healthy-multus-kubeovn";
const PODS: &str = "namespaces/rook-ceph/core/pods.yaml";
const APP_PODS: &str = "namespaces/apps/core/pods.yaml";
const SYSTEM_PODS: &str = "namespaces/kube-system/core/pods.yaml";
const CEPH: &str = "ceph/namespaces/rook-ceph/must_gather_commands_json_output";
/// The node and the OSD that the others are copied from.
const NODE: &str = "elm-01";
const OSD: &str = "0";
/// Its addresses in the two storage networks.
const PUBLIC: &str = "192.168.140.15";
const CLUSTER: &str = "192.168.141.10";

/// Grows the recorded cluster. The last two storage nodes are lost, with their OSDs.
pub fn cluster(nodes: usize, osds: usize, pods: usize) -> Tree {
    let example = examples::ALL.iter().find(|example| example.name == BASE).expect("the base is compiled in");
    let mut tree = Tree::from_archive(BASE, example.archive).expect("the base is readable");
    let names: Vec<String> = (0..nodes.saturating_sub(6)).map(|at| format!("store-{at:04}")).collect();
    let lost: Vec<&String> = names.iter().rev().take(2).collect();
    grow_nodes(&mut tree, &names, &lost);
    let placed: Vec<(usize, &str)> = (3..osds).map(|osd| (osd, names[osd % names.len()].as_str())).collect();
    let down: Vec<usize> =
        placed.iter().filter(|(_, node)| lost.iter().any(|n| n == node)).map(|(osd, _)| *osd).collect();
    grow_volumes(&mut tree, osds * 10);
    let others = grow_pods(&mut tree, &names, &placed, &down);
    grow_apps(&mut tree, &names, others, pods);

    grow_workloads(&mut tree, &placed);
    grow_ceph(&mut tree, &names, &placed, &down);
    tree
}

/// Bound PVCs, with their PersistentVolumes.
fn grow_volumes(tree: &mut Tree, count: usize) {
    const PVCS: &str = "namespaces/apps/core/persistentvolumeclaims.yaml";
    const VOLUMES: &str = "cluster-scoped-resources/core/persistentvolumes";
    let all = objects(tree, PVCS);
    let [name, volume] =
        ["/metadata/name", "/spec/volumeName"].map(|at| all[0].pointer(at).and_then(Value::as_str).expect("bound"));
    let original = objects(tree, &format!("{VOLUMES}/{volume}.yaml")).remove(0);
    let (mut pvcs, mut volumes) = (List::of(all.clone()), List::of([]));
    let pool = &original["spec"]["csi"]["volumeAttributes"]["pool"];
    let mut images = Vec::new();
    for at in all.len()..count {
        let (new_name, new_volume) = (format!("data-{at}"), format!("pvc-{at:036}"));
        let names = [(name, new_name.as_str()), (volume, new_volume.as_str())];
        pvcs.add(copy(&all[0], &names));
        let (mut volume, image) = (copy(&original, &names), format!("csi-vol-00000000-0000-4000-8000-{at:012}"));
        volume["spec"]["csi"]["volumeAttributes"]["imageName"] = json!(image);
        volumes.add(volume);
        let rate = json!({"ops": at % 100, "bytes": at, "latency_ms": 2});
        images.push(json!({"kind": "image", "container": pool, "pool": pool, "namespace": "", "name": image, "bytes": at << 6, "io": {"read": rate, "write": rate}, "clients": []}));
    }
    add_samples(tree, &images);
    pvcs.write(tree, PVCS);
    volumes.write(tree, &format!("{VOLUMES}.yaml"));
}

/// What `top` reads in a mon pod.
fn add_samples(tree: &mut Tree, images: &[Value]) {
    let pods = objects(tree, PODS);
    let mon = pods
        .iter()
        .filter_map(|it| it["metadata"]["name"].as_str())
        .filter(|it| it.starts_with("rook-ceph-mon-"))
        .max()
        .expect("a mon");
    let space = json!({"volumes": images, "object_clones": {}, "errors": [], "is_complete": true});
    for (query, output) in [("rbd-io", json!(images)), ("space-3", space)] {
        let path = format!("rookdoctor/exec/rook-ceph/{mon}/mon/inspect_{query}");
        tree.write(&format!("{path}.stdout"), output.to_string().into_bytes());
        tree.write(&format!("{path}.rc"), b"0".to_vec());
    }
    let df = answer(tree, "df_detail").1;
    tree.write(&format!("{CEPH}/ceph_df_--format_json"), df.to_string().into_bytes());
}

/// The addresses of a copy in them.
fn addresses(osd: usize) -> [String; 2] {
    [150, 200].map(|net| format!("192.{}.{}.{}", 168 + osd / 10_000, net + osd % 10_000 / 250, 1 + osd % 250))
}

fn objects(tree: &Tree, path: &str) -> Vec<Value> {
    let file = tree.file(path).unwrap_or_else(|| panic!("the base has no {path}"));
    file.objects().expect("the base is well formed")
}

/// A list that is written down object by object: as values they take ten times as much memory.
struct List {
    text: Vec<u8>,
    count: usize,
}

impl List {
    fn of(objects: impl IntoIterator<Item = Value>) -> Self {
        let mut list = Self { text: br#"{"apiVersion":"v1","items":["#.to_vec(), count: 0 };
        objects.into_iter().for_each(|object| list.add(object));
        list
    }

    fn add(&mut self, object: Value) {
        if self.count > 0 {
            self.text.push(b',');
        }
        serde_json::to_writer(&mut self.text, &with_managed_fields(object)).expect("JSON of values");
        self.count += 1;
    }

    /// Puts it in, and tells how many objects it has.
    fn write(mut self, tree: &mut Tree, path: &str) -> usize {
        self.text.extend(br#"],"kind":"List"}"#);
        tree.write(path, self.text);
        self.count
    }
}

/// A copy with names replaced in every text of the object.
fn copy(object: &Value, replace: &[(&str, &str)]) -> Value {
    match object {
        Value::String(text) => {
            Value::String(replace.iter().fold(text.clone(), |text, (from, to)| text.replace(from, to)))
        }
        Value::Array(items) => Value::Array(items.iter().map(|item| copy(item, replace)).collect()),
        Value::Object(map) => {
            Value::Object(map.iter().map(|(key, value)| (key.clone(), copy(value, replace))).collect())
        }
        other => other.clone(),
    }
}

/// Server-side apply keeps a tree of every field beside the object; it is half of a real pod list.
fn with_managed_fields(mut object: Value) -> Value {
    fn fields(value: &Value) -> Value {
        match value {
            Value::Object(map) => {
                Value::Object(map.iter().map(|(key, value)| (format!("f:{key}"), fields(value))).collect())
            }
            Value::Array(items) if items.iter().all(|item| item.get("name").is_some()) => {
                let entry = |item: &Value| (format!(r#"k:{{"name":{}}}"#, item["name"]), fields(item));
                Value::Object(items.iter().map(entry).collect::<Map<_, _>>())
            }
            _ => json!({}),
        }
    }
    let entry = |manager: &str, part: &str, object: &Value| {
        json!({"manager": manager, "operation": "Update", "apiVersion": "v1", "fieldsType": "FieldsV1",
               "fieldsV1": {format!("f:{part}"): fields(&object[part])}})
    };
    let managed = json!([entry("rook", "spec", &object), entry("kubelet", "status", &object)]);
    if object.pointer("/metadata/managedFields").is_none() {
        object["metadata"]["managedFields"] = managed;
    }
    object
}

fn grow_nodes(tree: &mut Tree, names: &[String], lost: &[&String]) {
    let template = objects(tree, &format!("cluster-scoped-resources/core/nodes/{NODE}.yaml")).remove(0);
    let leases = "namespaces/kube-node-lease/coordination.k8s.io/leases.yaml";
    let recorded = objects(tree, leases);
    let lease = recorded.iter().find(|lease| lease["metadata"]["name"] == NODE).expect("a lease").clone();
    let mut all_leases = List::of(recorded);
    for name in names {
        let mut node = copy(&template, &[(NODE, name)]);
        let images: Vec<Value> = (0..50)
            .map(|at| json!({"names": [format!("registry.example/image-{at}@sha256:{at:064}")], "sizeBytes": 1}))
            .collect();
        node["status"]["images"] = Value::Array(images);
        if lost.contains(&name) {
            for condition in node["status"]["conditions"].as_array_mut().expect("conditions") {
                condition["status"] = json!("Unknown");
                condition["reason"] = json!("NodeStatusUnknown");
            }
        }
        tree.write(
            &format!("cluster-scoped-resources/core/nodes/{name}.yaml"),
            serde_json::to_vec(&with_managed_fields(node)).expect("JSON of values"),
        );
        all_leases.add(copy(&lease, &[(NODE, name)]));
    }
    all_leases.write(tree, leases);
}

/// How many pods there are then beside those of applications.
fn grow_pods(tree: &mut Tree, names: &[String], osds: &[(usize, &str)], down: &[usize]) -> usize {
    let pods = objects(tree, PODS);
    let on_node = |pod: &&Value| pod["spec"]["nodeName"] == NODE;
    let osd_pod = pods.iter().find(|pod| pod["metadata"]["labels"]["osd"] == OSD).expect("an OSD pod").clone();
    let of_each_node: Vec<Value> = pods.iter().filter(on_node).filter(|pod| is_node_bound(pod)).cloned().collect();
    let mut pods = List::of(pods);
    for (at, name) in names.iter().enumerate() {
        of_each_node.iter().for_each(|pod| pods.add(renamed(pod, name, at)));
    }
    let ip = osd_pod["status"]["podIP"].as_str().expect("an address").to_owned();
    for (osd, node) in osds {
        let id = osd.to_string();
        let [public, cluster] = addresses(*osd);
        let own_ip = format!("10.{}.{}.{}", 100 + osd / 50_000, osd / 250 % 200, 1 + osd % 250);
        let mut pod = copy(
            &osd_pod,
            &[
                (NODE, node),
                ("osd-0", &format!("osd-{id}")),
                ("osd.0", &format!("osd.{id}")),
                (PUBLIC, &public),
                (CLUSTER, &cluster),
                (&ip, &own_ip),
            ],
        );
        for label in ["osd", "ceph-osd-id", "ceph_daemon_id", "app.kubernetes.io/instance"] {
            pod["metadata"]["labels"][label] = json!(id);
        }
        if down.contains(osd) {
            for condition in pod["status"]["conditions"].as_array_mut().expect("conditions") {
                if condition["type"] == "Ready" {
                    condition["status"] = json!("False");
                }
            }
            for status in pod["status"]["containerStatuses"].as_array_mut().expect("statuses") {
                status["ready"] = json!(false);
            }
        }
        pods.add(pod);
    }
    let system = objects(tree, SYSTEM_PODS);
    let of_each_node: Vec<Value> = system.iter().filter(on_node).filter(|pod| is_node_bound(pod)).cloned().collect();
    let mut system = List::of(system);
    for (at, name) in names.iter().enumerate() {
        of_each_node.iter().for_each(|pod| system.add(renamed(pod, name, at)));
    }
    pods.write(tree, PODS) + system.write(tree, SYSTEM_PODS)
}

/// The rest of the pods are of those who use the storage.
fn grow_apps(tree: &mut Tree, names: &[String], others: usize, pods: usize) {
    let apps = objects(tree, APP_PODS);
    let template = apps.first().expect("a pod of an application").clone();
    let mut apps = List::of(apps);
    for (at, name) in (apps.count + others..pods).zip(names.iter().cycle()) {
        let mut pod = renamed(&template, name, at);
        pod["spec"]["nodeName"] = json!(name);
        apps.add(pod);
    }
    apps.write(tree, APP_PODS);
}

/// How many pods there are.
pub fn pods(tree: &Tree) -> usize {
    [PODS, SYSTEM_PODS, APP_PODS].map(|path| objects(tree, path).len()).iter().sum()
}

/// Owned by a DaemonSet, or one that Rook makes for every node.
fn is_node_bound(pod: &Value) -> bool {
    let owner = &pod["metadata"]["ownerReferences"][0]["kind"];
    let app = pod["metadata"]["labels"]["app"].as_str().unwrap_or_default();
    owner == "DaemonSet" || ["rook-ceph-crashcollector", "rook-ceph-exporter", "rook-ceph-osd-prepare"].contains(&app)
}

/// A DaemonSet's pod differs in its five last letters.
fn renamed(pod: &Value, node: &str, at: usize) -> Value {
    let name = pod["metadata"]["name"].as_str().unwrap_or_default().to_owned();
    let stem = name.rsplit_once('-').map_or(name.as_str(), |(stem, _)| stem);
    copy(pod, &[(&name, &format!("{stem}-{at:05}")), (NODE, node)])
}

fn grow_workloads(tree: &mut Tree, osds: &[(usize, &str)]) {
    for path in ["namespaces/rook-ceph/apps/deployments.yaml", "namespaces/rook-ceph/apps/replicasets.yaml"] {
        let all = objects(tree, path);
        let of_osd = |object: &&Value| {
            object["metadata"]["name"].as_str().is_some_and(|name| name.starts_with("rook-ceph-osd-0"))
        };
        let templates: Vec<Value> = all.iter().filter(of_osd).cloned().collect();
        let mut all = List::of(all);
        for (osd, node) in osds {
            let id = osd.to_string();
            for template in &templates {
                let mut object =
                    copy(template, &[(NODE, node), ("osd-0", &format!("osd-{id}")), ("osd.0", &format!("osd.{id}"))]);
                for labels in ["/metadata/labels", "/spec/template/metadata/labels", "/spec/selector/matchLabels"] {
                    let Some(labels) = object.pointer_mut(labels) else { continue };
                    for label in ["osd", "ceph-osd-id", "ceph_daemon_id"] {
                        if labels.get(label).is_some() {
                            labels[label] = json!(id);
                        }
                    }
                }
                all.add(object);
            }
        }
        all.write(tree, path);
    }
}

fn answer(tree: &Tree, command: &str) -> (String, Value) {
    let path = format!("{CEPH}/ceph_{command}_--format_json-pretty");
    let bytes = tree.file(&path).expect("the base was asked").bytes().expect("readable").into_owned();
    (path, serde_json::from_slice(&bytes).expect("JSON"))
}

fn grow_ceph(tree: &mut Tree, names: &[String], osds: &[(usize, &str)], down: &[usize]) {
    let keep = |tree: &mut Tree, (path, value): (String, Value)| {
        tree.write(&path, serde_json::to_vec(&value).expect("JSON of values"));
    };
    let (path, mut dump) = answer(tree, "osd_dump");
    let template = dump["osds"][0].clone();
    let entries = osds.iter().map(|(osd, _)| {
        let mut entry = template.clone();
        let up = i64::from(!down.contains(osd));
        entry["osd"] = json!(osd);
        entry["up"] = json!(up);
        let [public, cluster] = addresses(*osd);
        entry["public_addrs"] = copy(&entry["public_addrs"], &[(PUBLIC, &public)]);
        entry["cluster_addrs"] = copy(&entry["cluster_addrs"], &[(CLUSTER, &cluster)]);
        entry
    });
    dump["osds"].as_array_mut().expect("osds").extend(entries.collect::<Vec<_>>());
    keep(tree, (path, dump));

    let (path, mut osd_tree) = answer(tree, "osd_tree");
    let nodes = osd_tree["nodes"].as_array_mut().expect("nodes");
    for (at, name) in names.iter().enumerate() {
        let id = -100 - at as i64;
        let children: Vec<usize> = osds.iter().filter(|(_, node)| node == name).map(|(osd, _)| *osd).collect();
        nodes[0]["children"].as_array_mut().expect("children").push(json!(id));
        nodes.push(json!({"id": id, "name": name, "type": "host", "type_id": 1, "children": children}));
    }
    for (osd, _) in osds {
        let status = if down.contains(osd) { "down" } else { "up" };
        nodes.push(json!({"id": osd, "name": format!("osd.{osd}"), "type": "osd", "exists": 1, "status": status, "reweight": 1}));
    }
    keep(tree, (path, osd_tree));

    let total = osds.len() + 3;
    let summary = format!("{} osds down", down.len());
    let check = json!({"severity": "HEALTH_WARN", "summary": {"message": summary, "count": down.len()}, "muted": false,
        "detail": down.iter().take(50).map(|osd| json!({"message": format!("osd.{osd} (root=default) is down")})).collect::<Vec<_>>()});
    let (path, mut health) = answer(tree, "health_detail");
    health["status"] = json!("HEALTH_WARN");
    health["checks"] = json!({"OSD_DOWN": check.clone()});
    keep(tree, (path, health));
    let (path, mut status) = answer(tree, "status");
    status["health"]["status"] = json!("HEALTH_WARN");
    status["health"]["checks"] = json!({"OSD_DOWN": check});
    status["osdmap"]["num_osds"] = json!(total);
    status["osdmap"]["num_in_osds"] = json!(total);
    status["osdmap"]["num_up_osds"] = json!(total - down.len());
    keep(tree, (path, status));
}
