//! The parts of a finding: causes are traced per pod and node, and for a pod only up to the stage it reached.

use std::collections::{BTreeMap, HashMap};

use crate::check::{Finding, ObjectRef, Place};
use crate::cluster::rook::daemons::daemon_of;
use crate::cure::workloads::memory;
use crate::facts::Facts;
use crate::facts::tables::PodRow;
use crate::lang::Text;
use crate::objects::kube::Pod;
use crate::say;
use crate::state::State;

/// Something two findings can share.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Thing {
    Place(Place),
    Object(String),
}

impl Thing {
    /// Of everything that a finding is about. The CephCluster is no thing: whatever is wrong is wrong with it.
    pub fn all_of(finding: &Finding) -> impl Iterator<Item = Self> {
        let objects = finding.objects.iter().filter(|object| !object.is_cluster() && object.kind != "Node");
        finding.at.iter().cloned().map(Self::Place).chain(objects.map(|object| Self::Object(object.to_string())))
    }

    pub fn is_node(&self) -> bool {
        matches!(self, Self::Place(Place::Node(_)))
    }

    pub fn told(&self) -> Text {
        match self {
            Self::Place(Place::Node(name)) => say!("node {}", name),
            Self::Place(Place::Daemon(name)) => say!("daemon {}", name),
            Self::Place(Place::Network(name)) => say!("network {}", name),
            Self::Place(Place::Pool(name)) => say!("pool {}", name),
            Self::Place(Place::Volume(name)) => say!("volume {}", name),
            Self::Object(object) => say!("{}", object),
        }
    }
}

/// The stage a pod reached. It cannot be waiting on an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    /// It has no node.
    Unplaced,
    /// It has a node, and no container of it ran yet.
    Starting,
    /// It has its network, and its first container lacks a part of its settings.
    Configuring,
    /// Its image is not pulled.
    Pulling,
    /// It ran, and ends again and again.
    Crashing,
    Running,
}

impl Stage {
    /// Unknown for a pod that is gone or on its way out: anything may have ended it.
    fn of(row: &PodRow, pod: Option<&Pod>) -> Option<Self> {
        let status = row.status.as_str();
        let starts = ["Pending", "ContainerCreating", "PodInitializing"];
        let is_pulling = |reason: &str| reason.contains("ImagePull") || reason.contains("InvalidImage");
        // A row shows one container, which may be a sidecar that crashes for want of the others.
        let mut waiting = pod.into_iter().flat_map(Pod::containers).filter_map(|(_, it)| Some(it?.waiting_reason()));
        let lacks_image = is_pulling(status) || waiting.any(is_pulling);
        Some(match status {
            _ if row.is_replaced() || status == "Unknown" => return None,
            _ if !row.placed => Self::Unplaced,
            _ if lacks_image => Self::Pulling,
            _ if status.ends_with("CreateContainerConfigError") => Self::Configuring,
            "Running" | "Completed" => Self::Running,
            _ if starts.iter().any(|word| status.ends_with(word)) => Self::Starting,
            // `Init:0/2`: one of them runs, or the first cannot.
            _ if status.strip_prefix("Init:").is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit())) => {
                if pod.is_some_and(Pod::has_sandbox) {
                    Self::Running
                } else {
                    Self::Starting
                }
            }
            _ => Self::Crashing,
        })
    }

    /// Whether a pod at this stage may still lack this startup prerequisite.
    fn may_lack(self, state: State) -> bool {
        use State::{Booted, Existence, Image, Made, NodeRoom, NodeUp, Placed, Sandbox};
        match self {
            Self::Unplaced => [Made, Placed, NodeUp, NodeRoom].contains(&state),
            Self::Starting => [Existence, Sandbox, Image, NodeUp, NodeRoom, Booted].contains(&state),
            Self::Configuring => [Existence, NodeUp].contains(&state),
            Self::Pulling => [Image, NodeUp, Booted].contains(&state),
            Self::Crashing | Self::Running => [NodeUp, Booted].contains(&state),
        }
    }
}

/// One pod of a finding, or the nodes that no pod represents, plus everything else the finding covers.
pub(super) struct Part {
    pub things: Vec<Thing>,
    stage: Option<Stage>,
    /// A sidecar is killed for memory, and another container fails for a reason of its own.
    fails_beside_sidecar: bool,
}

impl Part {
    fn of(things: Vec<Thing>) -> Self {
        Self { things, stage: None, fails_beside_sidecar: false }
    }

    /// Whether this part may lack the lower state, as far as the upper one depends on it.
    pub fn may_lack(&self, upper: State, lower: State) -> bool {
        let Some(stage) = self.stage else { return true };
        match (upper, lower) {
            (State::PodStarts, _) | (_, State::Sandbox) => stage.may_lack(lower),
            // Reachability only matters for running pods.
            (_, State::PodReached | State::Paths) => stage == Stage::Running,
            (_, State::PodLives) => !self.fails_beside_sidecar,
            _ => true,
        }
    }
}

/// The pods that the checks looked at.
pub(super) struct Pods<'s> {
    by_daemon: HashMap<Place, &'s PodRow>,
    by_name: HashMap<String, &'s PodRow>,
    sick: Vec<&'s PodRow>,
    opened: HashMap<String, &'s Pod>,
}

/// A finding about more pods than these is taken as a whole: what they share is behind it.
const PARTS: usize = 64;

impl<'s> Pods<'s> {
    pub fn at_hand(facts: &Facts<'s>) -> Self {
        let rows = facts.pods_at_hand();
        // Of an old pod and the one in its place the latter counts.
        let daemons = rows.iter().filter_map(|row| Some((daemon_of(row)?, *row)));
        let (old, new): (Vec<_>, Vec<_>) = daemons.partition(|(_, row)| row.is_replaced());
        let opened = facts.at_hand::<Pod>().into_iter();
        Self {
            by_daemon: old.into_iter().chain(new).collect(),
            by_name: rows.iter().map(|row| (name(&row.ns, &row.name), *row)).collect(),
            sick: rows.iter().copied().filter(|row| !row.is_well()).collect(),
            opened: opened.map(|pod| (name(&pod.metadata.namespace, &pod.metadata.name), pod)).collect(),
        }
    }

    pub fn parts(&self, finding: &Finding) -> Vec<Part> {
        let things: Vec<Thing> = Thing::all_of(finding).collect();
        let rows = self.rows(finding, &things);
        if rows.is_empty() || rows.len() > PARTS {
            return vec![Part::of(things)];
        }
        let is_of_pod = |thing: &Thing| rows.values().any(|(_, own)| own.contains(thing));
        let (nodes, shared): (Vec<Thing>, Vec<Thing>) =
            things.into_iter().filter(|thing| !is_of_pod(thing)).partition(Thing::is_node);
        let on = |row: &PodRow| Thing::Place(Place::node(&row.node));
        let left: Vec<Thing> =
            nodes.iter().filter(|node| rows.values().all(|(row, _)| on(row) != **node)).cloned().collect();
        let rest = (!left.is_empty()).then(|| Part::of([left, shared.clone()].concat()));
        let part = |(row, own): (&PodRow, Vec<Thing>)| {
            let pod = self.opened.get(&name(&row.ns, &row.name)).copied();
            let (stage, fails_beside_sidecar) = (Stage::of(row, pod), pod.is_some_and(memory::fails_beside_sidecar));
            let node = nodes.iter().filter(|node| on(row) == **node).cloned().collect();
            Part { things: [node, own, self.mounted(row, stage), shared.clone()].concat(), stage, fails_beside_sidecar }
        };
        rows.into_values().map(part).chain(rest).collect()
    }

    /// The pods a finding covers, by name, each with the things that represent it in the finding.
    fn rows(&self, finding: &Finding, things: &[Thing]) -> BTreeMap<&'s str, (&'s PodRow, Vec<Thing>)> {
        let mut rows: BTreeMap<&str, (&PodRow, Vec<Thing>)> = BTreeMap::new();
        let mut add = |row: &'s PodRow, thing: Thing| rows.entry(&row.name).or_insert((row, Vec::new())).1.push(thing);
        for thing in things {
            let row = match thing {
                Thing::Place(place) => self.by_daemon.get(place),
                Thing::Object(object) => self.by_name.get(object),
            };
            if let Some(row) = row {
                add(row, thing.clone());
            }
        }
        for owner in &finding.objects {
            let of_it = self.sick.iter().filter(|row| is_of(row, owner));
            of_it.for_each(|row| add(row, Thing::Object(name(&row.ns, &row.name))));
        }
        rows
    }

    /// The ConfigMaps that a pod waits for while it starts.
    fn mounted(&self, row: &PodRow, stage: Option<Stage>) -> Vec<Thing> {
        let pod = self.opened.get(&name(&row.ns, &row.name)).filter(|_| stage == Some(Stage::Starting));
        let maps = pod.into_iter().flat_map(|pod| &pod.spec.volumes).filter_map(|volume| volume.config_map.as_ref());
        maps.map(|map| Thing::Object(format!("ConfigMap {}/{}", row.ns, map.name))).collect()
    }
}

/// Whether the pod is one of this workload.
fn is_of(row: &PodRow, owner: &ObjectRef) -> bool {
    let is_of = match owner.kind.as_str() {
        "Deployment" => row.is_of_deployment(&owner.name),
        "DaemonSet" | "Job" => row.is_of_daemon_set(&owner.name),
        _ => false,
    };
    is_of && row.ns == owner.namespace
}

/// A pod as an [`ObjectRef`] displays itself.
fn name(ns: &str, pod: &str) -> String {
    format!("Pod {ns}/{pod}")
}
