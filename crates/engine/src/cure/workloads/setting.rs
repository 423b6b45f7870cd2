//! Where a field of a pod is set, so that no operator reverts a change of it.

use serde_json::{Value, json};

use super::component::{SetIn, sidecar_key};
use super::{Workload, readable};
use crate::action::{Mutation, Object};
use crate::check::{Culprit, Flaw, ObjectRef, Text};
use crate::cluster::rook::operator::{OPERATOR, OPERATOR_CONFIG};
use crate::cure::known::{rook_tag, running};
use crate::facts::{Facts, Gap, Kind, kinds, optional};
use crate::knowledge::{self, Words};
use crate::objects::kube::Pod;
use crate::operation::Edit;
use crate::products::version::minor;
use crate::say;
use crate::shell::Command;

pub(super) const IMAGE_SET: &str = "rook-csi-operator-image-set-configmap";
/// The end of a Driver's name.
const DRIVER: &str = ".csi.ceph.com";
/// The OperatorConfig that has the defaults of all Drivers.
const DRIVER_DEFAULTS: &str = "ceph-csi-operator-config";
const POD_SPEC: [&str; 3] = ["spec", "template", "spec"];

/// A field of a pod. Two belong to a container, and two only to a CSI node plugin.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Field<'f> {
    Resources(&'f str),
    Image(&'f str),
    NodeAffinity,
    NodeSelector,
    Tolerations,
    PriorityClass,
    KubeletDirectory,
    FsGroupPolicy,
    /// Those of all containers. Only a Driver sets this and the next.
    ExtraArgs,
    MetricsPort,
}

pub(crate) struct Setting {
    pub kind: Kind,
    ns: String,
    name: String,
    pub path: Vec<String>,
    /// Null if it is not set.
    pub value: Value,
    form: Form,
}

enum Form {
    Field,
    /// The path leads through a list, which a merge patch would replace whole.
    InList,
    /// It is below this container of the workload itself.
    Container(String),
    /// The path leads to a string, which holds this YAML. The value is at the pointer in it.
    Yaml {
        document: Value,
        pointer: String,
    },
}

/// The object that has a workload's settings.
struct Source {
    kind: Kind,
    ns: String,
    name: String,
}

impl Source {
    /// `None` if it is not known.
    fn of(facts: &Facts<'_>, workload: &Workload<'_>) -> Result<Option<Self>, Gap> {
        let cluster = facts.cluster()?;
        let at =
            |kind, ns: &str, name: &str| kinds::is_name(name).then(|| Self { kind, ns: ns.into(), name: name.into() });
        Ok(match (workload.component.set_in, workload.name.split_once(DRIVER)) {
            (SetIn::Cluster { .. }, _) => at(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name),
            (SetIn::Resource { kind, label, .. }, _) => at(kind, workload.ns, workload.label(label)),
            (SetIn::Csi { .. }, Some((driver, _))) if has_own_drivers(facts)? => {
                at(kinds::DRIVER, workload.ns, &format!("{driver}{DRIVER}"))
            }
            (SetIn::Csi { .. }, _) if !facts.is_without_rook() => at(kinds::CONFIG_MAP, workload.ns, OPERATOR_CONFIG),
            _ if workload.kind == "DaemonSet" => at(kinds::DAEMON_SET, workload.ns, workload.name),
            _ => at(kinds::DEPLOYMENT, workload.ns, workload.name),
        })
    }

    fn read(&self, facts: &Facts<'_>) -> Result<Option<Value>, Gap> {
        // Not every role may get it by name.
        if self.kind == kinds::CEPH_CLUSTER {
            return readable(facts.ceph_cluster().map(|it| Some(json!({"spec": it.spec.all}))));
        }
        Ok(readable(facts.whole(self.kind, &self.ns, &self.name))?.cloned())
    }

    fn setting(&self, object: &Value, path: &[&str]) -> Setting {
        let is_in_list = path.iter().any(|it| it.parse::<usize>().is_ok());
        Setting {
            kind: self.kind,
            ns: self.ns.clone(),
            name: self.name.clone(),
            path: path.iter().map(|it| (*it).to_owned()).collect(),
            value: object.pointer(&pointer(path)).cloned().unwrap_or_default(),
            form: if is_in_list { Form::InList } else { Form::Field },
        }
    }

    fn editor(&self) -> Command {
        Mutation::OpenEditor(Object::new(&self.kind.resource(), &self.ns, &self.name)).into()
    }
}

/// From Rook 1.20 on, the Drivers are the administrator's.
fn has_own_drivers(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(facts.is_without_rook() || rook_tag(facts)?.and_then(minor).is_some_and(|it| it >= (1, 20)))
}

/// The places that can set a field, the one that wins first. Empty if they are not known, or cannot be read.
pub(crate) fn settings(facts: &Facts<'_>, workload: &Workload<'_>, field: Field<'_>) -> Result<Vec<Setting>, Gap> {
    let facts = &facts.fresh();
    let Some(source) = source(facts, workload, field)? else { return Ok(Vec::new()) };
    let Some(object) = source.read(facts)? else { return Ok(Vec::new()) };
    let at = |path: &[&str]| source.setting(&object, path);
    Ok(match workload.component.set_in {
        _ if source.kind == kinds::CEPH_CLUSTER => in_cluster(workload, &object["spec"], field, &at),
        SetIn::Resource { section, .. } => Vec::from_iter(match field {
            Field::Resources(_) => Some(at(&["spec", section, "resources"])),
            Field::NodeAffinity => Some(at(&["spec", section, "placement", "nodeAffinity"])),
            Field::Tolerations => Some(at(&["spec", section, "placement", "tolerations"])),
            Field::PriorityClass => Some(at(&["spec", section, "priorityClassName"])),
            _ => None,
        }),
        SetIn::Csi { word, .. } if source.name == OPERATOR_CONFIG => in_operator_config(workload, word, field, &at),
        SetIn::Csi { section, .. } => Vec::from_iter(match field {
            Field::Image(container) if source.name == IMAGE_SET => Some(at(&["data", image_key(container)])),
            _ if source.kind == kinds::DRIVER => in_driver(facts, workload.ns, section, field, &at)?,
            // The charts of ceph-csi write these workloads, and no action changes them.
            _ => None,
        }),
        SetIn::Workload | SetIn::Cluster { .. } => Vec::from_iter(in_workload(workload, field, &at)),
    })
}

/// Some fields are set for many components at once.
fn source(facts: &Facts<'_>, workload: &Workload<'_>, field: Field<'_>) -> Result<Option<Source>, Gap> {
    let cluster = facts.cluster()?;
    let of_cluster = Source { kind: kinds::CEPH_CLUSTER, ns: cluster.ns.clone(), name: cluster.name.clone() };
    Ok(match (workload.component.set_in, field) {
        (SetIn::Resource { .. }, Field::Image(_)) => Some(of_cluster),
        (SetIn::Resource { .. }, Field::Resources(container)) if sidecar_key(container).is_some() => Some(of_cluster),
        (SetIn::Csi { .. }, Field::Image(_)) if !facts.is_without_rook() => {
            let name = if has_own_drivers(facts)? { IMAGE_SET } else { OPERATOR_CONFIG };
            Some(Source { kind: kinds::CONFIG_MAP, ns: cluster.operator_ns.clone(), name: name.into() })
        }
        _ => Source::of(facts, workload)?,
    })
}

/// The editor of the object that sets a field of a pod, for a fault whose right value is not known.
pub(crate) fn editor(facts: &Facts<'_>, pod: &Pod, field: Field<'_>) -> Result<Option<Command>, Gap> {
    let cluster = facts.cluster()?;
    let Some((kind, name)) = pod.workload() else { return Ok(None) };
    let edit = |kind: &str, ns: &str, name: &str| Some(Mutation::OpenEditor(Object::new(kind, ns, name)).into());
    let image = if let Field::Image(container) = field { pod.container(container).map(|it| &it.image) } else { None };
    Ok(match Workload::of_pod(pod) {
        // Rook's own image is in the pods of OSDs and jobs, too.
        _ if image.is_some_and(|it| it.contains("rook/ceph")) => edit("deployment", &cluster.operator_ns, OPERATOR),
        Some(_) if image.is_some() && facts.is_without_rook() && name.contains(DRIVER) => None,
        Some(workload) => source(facts, &workload, field)?.map(|it| it.editor()),
        None if facts.is_without_rook() => edit(kind, &pod.metadata.namespace, name),
        None if name.contains("csi") => edit("configmap", &cluster.operator_ns, OPERATOR_CONFIG),
        None => image.and_then(|_| edit("cephcluster", &cluster.ns, &cluster.name)),
    })
}

/// Where a field of a pod is set, in words. The knowledge base has the fields and workloads that the table lacks.
pub(crate) fn place(facts: &Facts<'_>, pod: &Pod, field: &str) -> Result<Option<Text>, Gap> {
    let workload = Workload::of_pod(pod);
    let typed = match (field, workload) {
        ("affinity", _) => Some(Field::NodeAffinity),
        ("tolerations", _) => Some(Field::Tolerations),
        ("resources", Some(it)) => Some(Field::Resources(it.component.container)),
        _ => None,
    };
    let all = workload.zip(typed).map_or(Ok(Vec::new()), |(it, field)| settings(facts, &it, field))?;
    if let Some(setting) = all.iter().find(|it| !it.value.is_null()).or(all.first()) {
        return Ok(Some(setting.place()));
    }
    let Some((kind, name)) = pod.workload().filter(|_| !field.is_empty()) else { return Ok(None) };
    Ok(knowledge::all().setting(field, kind, name, &running(facts)?).map(|it| it.value.text(&Words::new())))
}

type At<'a> = &'a dyn Fn(&[&str]) -> Setting;

/// A field that a Driver sets replaces the whole default of the OperatorConfig.
fn in_driver(facts: &Facts<'_>, ns: &str, section: &str, field: Field<'_>, at: At<'_>) -> Result<Option<Setting>, Gap> {
    let (path, below): (&[&str], &[&str]) = match field {
        Field::Resources(container) => (&[section, "resources", sidecar_key(container).unwrap_or("plugin")], &[]),
        Field::NodeAffinity => (&[section, "affinity"], &["nodeAffinity"]),
        Field::Tolerations => (&[section, "tolerations"], &[]),
        Field::PriorityClass => (&[section, "priorityClassName"], &[]),
        Field::KubeletDirectory => (&[section, "kubeletDirPath"], &[]),
        Field::FsGroupPolicy => (&["fsGroupPolicy"], &[]),
        Field::ExtraArgs => (&[section, "containerExtraArgs"], &[]),
        Field::MetricsPort => (&["liveness"], &["metricsPort"]),
        Field::NodeSelector | Field::Image(_) => return Ok(None),
    };
    let own = at(&[&["spec"], path, below].concat());
    if !at(&[&["spec"], path].concat()).value.is_null() || field == Field::FsGroupPolicy {
        return Ok(Some(own));
    }
    let defaults = match facts.whole(kinds::OPERATOR_CONFIG, ns, DRIVER_DEFAULTS) {
        Err(Gap::NotInstalled(_)) => Some(None),
        read => optional(read)?,
    };
    let source = Source { kind: kinds::OPERATOR_CONFIG, ns: ns.into(), name: DRIVER_DEFAULTS.into() };
    let default = |object, below| source.setting(object, &[&["spec", "driverSpecDefaults"], path, below].concat());
    Ok(match defaults {
        Some(Some(object)) if !default(object, &[]).value.is_null() => Some(default(object, below)),
        Some(_) => Some(own),
        None => matches!(field, Field::PriorityClass | Field::KubeletDirectory).then_some(own),
    })
}

fn in_cluster(workload: &Workload<'_>, spec: &Value, field: Field<'_>, at: At<'_>) -> Vec<Setting> {
    let (resources, placement, priority) = match workload.component.set_in {
        SetIn::Cluster { resources, placement, priority } => (resources, placement, priority),
        _ => ("", "", ""),
    };
    let item = |list: &str, name: &str| {
        let items = spec["storage"][list].as_array().filter(|_| workload.component.selects_disks())?;
        Some(items.iter().position(|it| it["name"] == name)?.to_string())
    };
    let device_set = item("storageClassDeviceSets", workload.label("ceph.rook.io/DeviceSet"));
    let in_set = |rest: &[&str]| {
        device_set.as_ref().map(|it| at(&[&["spec", "storage", "storageClassDeviceSets", it], rest].concat()))
    };
    let zones = [&spec["mon"]["zones"], &spec["mon"]["stretchCluster"]["zones"]];
    let has_zones = !spec["placement"]["arbiter"].is_null() || zones.iter().any(|it| !it[0].is_null());
    let of_placement = |key: &str| match in_set(&["placement", key]) {
        _ if placement.is_empty() => Vec::new(),
        // Rook adds its zone to the placement of each mon, so no pod shows the setting.
        _ if placement == "mon" && has_zones => Vec::new(),
        own => vec![
            own.unwrap_or_else(|| at(&["spec", "placement", placement, key])),
            at(&["spec", "placement", "all", key]),
        ],
    };
    match field {
        Field::Resources(container) => match sidecar_key(container) {
            Some(key) => vec![at(&["spec", "resources", key])],
            None if resources == "osd" => {
                let of_class = Some(at(&["spec", "resources", &format!("osd-{}", workload.label("device-class"))]));
                let node = workload.spec.node_selector.get("kubernetes.io/hostname").and_then(|it| item("nodes", it));
                let of_node = node.map(|it| at(&["spec", "storage", "nodes", &it, "resources"]));
                let own =
                    [of_class, in_set(&["resources"]), of_node].into_iter().flatten().filter(|it| !it.value.is_null());
                own.chain([at(&["spec", "resources", "osd"])]).collect()
            }
            None => vec![at(&["spec", "resources", resources])],
        },
        Field::Image(_) => vec![at(&["spec", "cephVersion", "image"])],
        Field::NodeAffinity => of_placement("nodeAffinity"),
        Field::Tolerations => of_placement("tolerations"),
        Field::PriorityClass => [priority, "all"].map(|key| at(&["spec", "priorityClassNames", key])).into(),
        Field::NodeSelector
        | Field::KubeletDirectory
        | Field::FsGroupPolicy
        | Field::ExtraArgs
        | Field::MetricsPort => Vec::new(),
    }
}

fn in_operator_config(workload: &Workload<'_>, word: &str, field: Field<'_>, at: At<'_>) -> Vec<Setting> {
    let family =
        ["rbd", "cephfs", "nfs"].into_iter().find(|it| workload.name.contains(it)).unwrap_or_default().to_uppercase();
    // The key of one family of drivers goes before the common one.
    let keys =
        |end: &str| [format!("CSI_{family}_{word}_{end}"), format!("CSI_{word}_{end}")].map(|it| at(&["data", &it]));
    let parsed =
        |it: &Setting| serde_saphyr::from_str::<Value>(it.value.as_str().unwrap_or_default()).unwrap_or_default();
    let within = |setting, document: Value, pointer: String| Setting {
        value: document.pointer(&pointer).cloned().unwrap_or_default(),
        form: Form::Yaml { document, pointer },
        ..setting
    };
    match field {
        Field::Resources(container) => {
            let [own, _] = keys("RESOURCE");
            let document = parsed(&own);
            let index = document.as_array().and_then(|all| all.iter().position(|it| it["name"] == container));
            Vec::from_iter(index.map(|index| within(own, document, format!("/{index}/resource"))))
        }
        // Rook takes two notations for it, and gives the pod no other rule.
        Field::NodeAffinity => {
            let set = keys("NODE_AFFINITY").into_iter().find(|it| it.value.as_str().is_some_and(|it| !it.is_empty()));
            Vec::from_iter(set.map(|it| within(it, workload.spec.affinity["nodeAffinity"].clone(), String::new())))
        }
        Field::Tolerations => {
            let [own, common] = keys("TOLERATIONS");
            let setting = if own.value.is_null() { common } else { own };
            let document = parsed(&setting);
            let is_readable = document.is_array() || setting.value.as_str().is_none_or(str::is_empty);
            Vec::from_iter(is_readable.then(|| within(setting, document, String::new())))
        }
        Field::PriorityClass => vec![at(&["data", &format!("CSI_{word}_PRIORITY_CLASSNAME")])],
        Field::Image(container) => vec![match image_key(container) {
            "plugin" => at(&["data", "ROOK_CSI_CEPH_IMAGE"]),
            "addons" => at(&["data", "ROOK_CSIADDONS_IMAGE"]),
            key => at(&["data", &format!("ROOK_CSI_{}_IMAGE", key.to_uppercase())]),
        }],
        Field::KubeletDirectory => vec![at(&["data", "ROOK_CSI_KUBELET_DIR_PATH"])],
        Field::FsGroupPolicy => vec![at(&["data", &format!("CSI_{family}_FSGROUPPOLICY")])],
        Field::NodeSelector | Field::ExtraArgs | Field::MetricsPort => Vec::new(),
    }
}

/// Some sidecars run the driver's own image.
fn image_key(container: &str) -> &'static str {
    sidecar_key(container).filter(|it| !["omapGenerator", "liveness", "logRotator"].contains(it)).unwrap_or("plugin")
}

fn in_workload(workload: &Workload<'_>, field: Field<'_>, at: At<'_>) -> Option<Setting> {
    let below = |keys: &[&str]| at(&[&POD_SPEC, keys].concat());
    let of_container = |name: &str, key: &str| {
        let index = workload.spec.containers.iter().position(|it| it.name == name)?;
        Some(Setting { form: Form::Container(name.to_owned()), ..below(&["containers", &index.to_string(), key]) })
    };
    match field {
        Field::Resources(container) => of_container(container, "resources"),
        Field::Image(container) => of_container(container, "image"),
        Field::NodeAffinity => Some(below(&["affinity", "nodeAffinity"])),
        Field::NodeSelector => Some(below(&["nodeSelector"])),
        Field::Tolerations => Some(below(&["tolerations"])),
        Field::PriorityClass => Some(below(&["priorityClassName"])),
        Field::KubeletDirectory | Field::FsGroupPolicy | Field::ExtraArgs | Field::MetricsPort => None,
    }
}

impl Setting {
    pub fn object(&self) -> ObjectRef {
        ObjectRef::new(self.kind, &self.ns, &self.name)
    }

    pub fn place(&self) -> Text {
        say!("{} in {}", self.field(&[]), self.object())
    }

    pub fn get(&self, field: &[&str]) -> &Value {
        field.iter().fold(&self.value, |it, key| &it[key])
    }

    /// `spec.resources.mgr.limits.memory`
    pub fn field(&self, below: &[&str]) -> String {
        let own = match &self.form {
            Form::Container(name) => format!("containers[{name}].{}", self.path[POD_SPEC.len() + 2..].join(".")),
            Form::Yaml { document, pointer } => {
                let item = document.pointer(pointer.trim_end_matches("/resource")).and_then(|it| it["name"].as_str());
                format!("{}{}", self.path.join("."), item.map(|it| format!("[{it}]")).unwrap_or_default())
            }
            Form::Field | Form::InList => self.path.join("."),
        };
        [&[own.as_str()], below].concat().join(".")
    }

    pub fn culprit(&self, field: &[&str], flaw: Flaw) -> Culprit {
        Culprit::new(self.object(), self.field(field), self.get(field).clone(), flaw)
    }

    /// Applies a merge patch to its value. `None` for an unset field in a list, whose parent may be missing too.
    pub fn write(&self, patch: Value) -> Option<Mutation> {
        let mut merged = self.value.clone();
        json_patch::merge(&mut merged, &patch);
        let edit = match &self.form {
            Form::Field => Edit::Merge(nested(&self.path, patch)),
            Form::Container(name) => {
                Edit::Container { name: name.clone(), patch: nested(&self.path[POD_SPEC.len() + 2..], patch) }
            }
            Form::InList if self.value.is_null() => return None,
            Form::InList => {
                let path = pointer(&self.path);
                let change = match merged {
                    Value::Null => json!({"op": "remove", "path": path}),
                    value => json!({"op": "replace", "path": path, "value": value}),
                };
                Edit::JsonPatch(json!([{"op": "test", "path": path, "value": self.value}, change]))
            }
            Form::Yaml { document, pointer } => {
                let mut document = document.clone();
                *document.pointer_mut(pointer)? = merged;
                // JSON is YAML too.
                Edit::Merge(nested(&self.path, (!document.is_null()).then(|| document.to_string()).into()))
            }
        };
        Some(Mutation::Edit(Object::new(&self.kind.resource(), &self.ns, &self.name), edit))
    }
}

fn pointer(path: &[impl AsRef<str>]) -> String {
    path.iter().map(|key| format!("/{}", key.as_ref().replace('~', "~0").replace('/', "~1"))).collect()
}

/// The patch that sets a value at this path.
pub(crate) fn nested(path: &[impl AsRef<str>], value: Value) -> Value {
    path.iter().rev().fold(value, |inner, key| json!({key.as_ref(): inner}))
}
