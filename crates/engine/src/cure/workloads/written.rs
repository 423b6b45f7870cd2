//! The faults of a workload that its manifest shows before any pod exists.

use serde::Deserialize;
use serde_json::{Value, json};

use super::component::{Component, SetIn, TABLE};
use super::memory::SLACK;
use super::placement::{nodes, query, selects, terms, untolerated};
use crate::check::{Severity, Text};
use crate::cluster::kube::quantity::{MIB, bytes, text};
use crate::facts::{Facts, Gap, kinds, optional};
use crate::lang::listed;
use crate::objects::kube::{Node, PodSpec, Taint};
use crate::say;

const SYSTEM_CLASSES: [&str; 2] = ["system-cluster-critical", "system-node-critical"];

/// A wrong value.
#[derive(PartialEq)]
pub struct Fault {
    pub pointer: String,
    /// Otherwise no pod starts.
    pub is_killed: bool,
    pub severity: Severity,
    pub summary: Text,
}

/// Where an object has the settings of one component, as JSON pointers. An empty one means none.
pub struct Written<'o> {
    object: &'o Value,
    component: &'static Component,
    name: &'o str,
    resources: String,
    node_affinity: String,
    node_selector: String,
    /// Empty if another object can add tolerations.
    tolerations: Vec<String>,
    priority_class: String,
}

/// The components whose settings this object has.
pub fn of(object: &Value) -> Vec<Written<'_>> {
    TABLE.iter().filter_map(|it| Written::new(object, it)).collect()
}

impl<'o> Written<'o> {
    fn new(object: &'o Value, component: &'static Component) -> Option<Self> {
        let (kind, name) = (object["kind"].as_str()?, object["metadata"]["name"].as_str()?);
        let below = |at: &str, resources: &str, placement: &str, affinity: &str| Self {
            object,
            component,
            name,
            resources: format!("{at}{resources}"),
            node_affinity: format!("{at}{placement}{affinity}/nodeAffinity"),
            node_selector: String::new(),
            tolerations: vec![format!("{at}{placement}/tolerations")],
            priority_class: format!("{at}/priorityClassName"),
        };
        let either = |all: [String; 2]| all.into_iter().find(|it| object.pointer(it).is_some()).unwrap_or_default();
        match component.set_in {
            SetIn::Cluster { resources, placement, priority } if kind == kinds::CEPH_CLUSTER.kind => {
                let placed = |field| [placement, "all"].map(|key| format!("/spec/placement/{key}/{field}"));
                // Only these run wherever their placement allows. Device sets have tolerations of their own.
                let is_placed = placement == resources;
                (object["spec"]["external"]["enable"] != true).then(|| Self {
                    name: resources,
                    resources: format!("/spec/resources/{resources}"),
                    node_affinity: if is_placed { either(placed("nodeAffinity")) } else { String::new() },
                    tolerations: if is_placed && !component.selects_disks() {
                        placed("tolerations").into()
                    } else {
                        Vec::new()
                    },
                    priority_class: either([priority, "all"].map(|key| format!("/spec/priorityClassNames/{key}"))),
                    ..below("", "", "", "")
                })
            }
            SetIn::Resource { kind: own, section, .. } if kind == own.kind => {
                let is_external = object["spec"][section]["externalRgwEndpoints"][0].is_object();
                let written = below(&format!("/spec/{section}"), "/resources", "/placement", "");
                (object["spec"][section].is_object() && !is_external)
                    .then_some(Self { name: component.container, ..written })
            }
            SetIn::Csi { section, .. } if ["Driver", "OperatorConfig"].contains(&kind) => {
                let at = format!("/spec{}/{section}", if kind == "Driver" { "" } else { "/driverSpecDefaults" });
                Some(Self {
                    name: section,
                    tolerations: Vec::new(),
                    ..below(&at, "/resources/plugin", "", "/affinity")
                })
            }
            SetIn::Workload if ["Deployment", "DaemonSet"].contains(&kind) => {
                const SPEC: &str = "/spec/template/spec";
                Component::of(name).filter(|it| std::ptr::eq(*it, component))?;
                let containers = object.pointer(SPEC)?["containers"].as_array()?;
                let main = containers.iter().position(|it| it["name"] == component.container).unwrap_or(0);
                let written = below(SPEC, &format!("/containers/{main}/resources"), "", "/affinity");
                Some(Self { node_selector: format!("{SPEC}/nodeSelector"), ..written })
            }
            _ => None,
        }
    }

    fn get(&self, pointer: &str) -> &'o Value {
        self.object.pointer(pointer).filter(|_| !pointer.is_empty()).unwrap_or(&Value::Null)
    }

    /// Its settings that only the nodes can judge.
    fn placement(&self) -> (&'o str, Vec<&'o Value>) {
        let pointers = [&self.node_affinity, &self.node_selector, &self.resources].into_iter().chain(&self.tolerations);
        (self.name, pointers.map(|it| self.get(it)).collect())
    }

    /// The PriorityClass that it names, unless that is one of Kubernetes.
    pub fn own_priority_class(&self) -> Option<&'o str> {
        self.get(&self.priority_class).as_str().filter(|it| !it.is_empty() && !it.starts_with("system-"))
    }

    /// The faults that need no cluster.
    pub fn faults(&self) -> impl Iterator<Item = Fault> + use<> {
        self.memory_limit().into_iter().chain(self.priority_class())
    }

    /// NODE009 itself judges the limits for which Rook documents a minimum.
    fn memory_limit(&self) -> Option<Fault> {
        let (pointer, usual) = (format!("{}/limits/memory", self.resources), self.component.memory);
        let limit = text(self.get(&pointer));
        let least = f64::from(usual) * MIB / 8.0 * SLACK;
        bytes(&limit).filter(|it| self.component.minimum == 0 && *it > 0.0 && *it < least)?;
        // A plugin that is nearly idle gets by with little, and so does the Job that prints a version.
        let needs_little = self.component.container == "cmd-reporter"
            || self.component.is_of_network()
            || matches!(self.component.set_in, SetIn::Csi { .. });
        Some(Fault {
            pointer,
            is_killed: true,
            severity: if needs_little { Severity::Info } else { Severity::Warning },
            summary: say!(
                "the memory limit of {} is {}, far below the usual {} MiB: under load it is OOM-killed",
                self.name,
                limit,
                usual
            ),
        })
    }

    /// Kubernetes reserves the prefix.
    fn priority_class(&self) -> Option<Fault> {
        let class = self.get(&self.priority_class).as_str()?;
        (class.starts_with("system-") && !SYSTEM_CLASSES.contains(&class)).then(|| {
            let summary = say!("no PriorityClass {} can exist: Kubernetes has only {}", class, listed(SYSTEM_CLASSES));
            self.unschedulable(&self.priority_class, summary)
        })
    }

    fn unschedulable(&self, pointer: &str, summary: Text) -> Fault {
        Fault { pointer: pointer.to_owned(), is_killed: false, severity: Severity::Warning, summary }
    }

    /// The setting that keeps its pods off all of these nodes.
    pub fn on_nodes(&self, nodes: &[&Node]) -> Option<Fault> {
        let (affinity, selector) = (self.get(&self.node_affinity), self.get(&self.node_selector));
        let tolerations = Vec::from_iter(self.tolerations.iter().filter_map(|it| self.get(it).as_array()).flatten());
        let labels = selector.as_object().cloned().unwrap_or_default();
        let spec = json!({"affinity": {"nodeAffinity": affinity}, "nodeSelector": labels, "tolerations": tolerations});
        let spec = PodSpec::deserialize(spec).ok().filter(|_| !nodes.is_empty())?;
        let selected = Vec::from_iter(nodes.iter().copied().filter(|it| selects(&spec, it)));
        let Some(first) = selected.first() else {
            let labels = spec.node_selector.iter().map(|(key, value)| format!("{key}={value}"));
            let rule = listed(labels.chain(Some(query(terms(affinity))).filter(|it| !it.is_empty())));
            let pointer = if terms(affinity).is_empty() { &self.node_selector } else { &self.node_affinity };
            return Some(self.unschedulable(pointer, say!("{} requires {}, which no node has", self.name, rule)));
        };
        // Those of a node's conditions pass.
        let lasting = |node| untolerated(node, &spec).find(|it: &&Taint| !it.key.starts_with("node.kubernetes.io/"));
        if let Some((pointer, taint)) = self.tolerations.first().zip(lasting(first))
            && selected.iter().all(|it| lasting(it).is_some())
        {
            let summary = say!(
                "{} tolerates no node that it may run on: {} has the taint {}",
                self.name,
                first.metadata.name,
                taint.to_string()
            );
            return Some(self.unschedulable(pointer, summary));
        }
        ["memory", "cpu"].into_iter().find_map(|resource| {
            // A request that is not set is the limit.
            let pointers = ["requests", "limits"].map(|it| format!("{}/{it}/{resource}", self.resources));
            let pointer = pointers.into_iter().find(|it| !self.get(it).is_null())?;
            let request = text(self.get(&pointer));
            let fits = |node: &&Node| {
                let room = node.status.allocatable.get(resource).and_then(|it| bytes(&text(it)));
                room.is_none_or(|room| bytes(&request) <= Some(room))
            };
            let summary =
                say!("{} requests {} of {}, more than any node that it may run on has", self.name, request, resource);
            (!selected.iter().any(fits)).then(|| self.unschedulable(&pointer, summary))
        })
    }
}

/// The faults on this cluster's nodes that an object would get, and has not got now. `now` is the live object, if there is one.
/// `None` if a read is missing that would decide it.
pub fn new_on_nodes(
    facts: &Facts<'_>,
    now: Result<Option<&Value>, Gap>,
    planned: &Value,
) -> Result<Option<Vec<Fault>>, Gap> {
    let now = match now {
        Err(Gap::NotInstalled(_)) => Some(None),
        now => optional(now)?,
    };
    let before = Vec::from_iter(now.flatten().into_iter().flat_map(of).map(|it| it.placement()));
    if of(planned).iter().all(|it| before.contains(&it.placement())) {
        return Ok(Some(Vec::new()));
    }
    let Some(nodes) = nodes(facts, None)?.filter(|it| !it.is_empty()) else { return Ok(None) };
    let faults = |object| Vec::from_iter(of(object).iter().filter_map(|it| it.on_nodes(&nodes)));
    let found = faults(planned);
    // A node or a live object that was not read may clear them.
    facts.nodes()?;
    let now = now.filter(|_| facts.flaws().is_empty());
    let Some(now) = now else { return Ok(found.is_empty().then_some(found)) };
    let known = now.map(faults).unwrap_or_default();
    // A new DaemonSet may be meant for other nodes, such as those of another architecture.
    let severity = if now.is_none() && planned["kind"] == "DaemonSet" { Severity::Info } else { Severity::Warning };
    Ok(Some(found.into_iter().filter(|it| !known.contains(it)).map(|it| Fault { severity, ..it }).collect()))
}
