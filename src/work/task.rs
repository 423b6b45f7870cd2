//! What a step of planned work brings about, with the values that restore it.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::gate::Gate;
use crate::checks::opr::do_not_reconcile_left;
use crate::checks::osd::osd_flags_left;
use crate::clean::sentence;
use crate::cluster::names::some_of;
use crate::cluster::rook::operator::OPERATOR;
use crate::cure::osd_removal::erase_labels;
use crate::facts::{Kind, kinds};
use crate::lang::Text;
use crate::planned::Paused;
use crate::say;
use crate::shell::quoted;

/// Names that are shown before they are counted.
const NAMED: usize = 3;

/// Each has only the objects that were not in that state before, so that its inverse restores no more than was changed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "task", rename_all = "camelCase")]
pub(crate) enum Task {
    Wait {
        until: Gate,
    },
    /// On these OSDs. Rook removes the flag from a CRUSH host, whoever has set it.
    Noout {
        osds: Vec<i64>,
        set: bool,
    },
    ClusterNoout {
        set: bool,
    },
    /// With the label do-not-reconcile on one mon, Rook fails none over.
    HoldMons {
        mons: Vec<String>,
        hold: bool,
    },
    Cordon {
        nodes: Vec<String>,
        cordon: bool,
    },
    Drain {
        nodes: Vec<String>,
    },
    Scale {
        workloads: Vec<Workload>,
        stop: bool,
    },
    /// Not by name, as an ID may be another OSD's by then.
    ScaleOsds {
        osds: Vec<Osd>,
        stop: bool,
    },
    /// A CRUSH weight of 0 moves the data once; after `osd out`, the purge would move it again.
    Weight {
        osds: Vec<Osd>,
        empty: bool,
    },
    /// Replaces a list in `spec.storage` of the CephCluster. It is restored only while these OSDs exist.
    Deselect {
        list: List,
        old: Value,
        new: Value,
        osds: Vec<Osd>,
        restore: bool,
    },
    Purge {
        osds: Vec<Osd>,
    },
    RemoveCrushHosts {
        hosts: Vec<String>,
    },
    DeleteNode {
        name: String,
        uid: String,
    },
    /// By a person, or by their command.
    Reboot {
        nodes: Vec<String>,
    },
    /// By a person.
    PowerCycle,
    /// By a person.
    Wipe {
        osds: Vec<Osd>,
    },
    /// By a person, where Helm or GitOps owns the CephCluster.
    Commit {
        owner: String,
        change: Text,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum List {
    Nodes,
    StorageClassDeviceSets,
}

impl List {
    pub fn key(self) -> &'static str {
        match self {
            Self::Nodes => "nodes",
            Self::StorageClassDeviceSets => "storageClassDeviceSets",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Workload {
    pub namespace: String,
    pub name: String,
    pub is_stateful_set: bool,
    pub replicas: u64,
}

impl Workload {
    pub fn deployment(namespace: &str, name: &str, replicas: u64) -> Self {
        Self { namespace: namespace.to_owned(), name: name.to_owned(), is_stateful_set: false, replicas }
    }

    pub fn kind(&self) -> Kind {
        if self.is_stateful_set { kinds::STATEFUL_SET } else { kinds::DEPLOYMENT }
    }
}

/// IDs and device names are reused, so the UUID is its identity.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Osd {
    pub id: i64,
    pub uuid: String,
    pub crush_weight: f64,
    pub node: String,
    pub device: String,
    pub is_lvm: bool,
    /// Empty for an OSD on a disk of its host.
    pub pvc: String,
    /// Selects that PVC, and those of its metadata and WAL.
    pub pvc_selector: String,
}

impl Osd {
    pub fn deployment(&self) -> String {
        format!("rook-ceph-osd-{}", self.id)
    }
}

pub(super) fn osd_names(ids: impl IntoIterator<Item = i64>) -> Text {
    some_of(ids.into_iter().map(|id| format!("osd.{id}")), NAMED)
}

pub(super) fn names(all: &[String]) -> Text {
    some_of(all, NAMED)
}

pub(super) fn workload_names(all: &[Workload]) -> Text {
    some_of(all.iter().map(|it| &it.name), NAMED)
}

impl Task {
    pub fn is_empty(&self) -> bool {
        match self {
            Self::Noout { osds, .. } => osds.is_empty(),
            Self::HoldMons { mons: all, .. }
            | Self::Cordon { nodes: all, .. }
            | Self::RemoveCrushHosts { hosts: all } => all.is_empty(),
            Self::Scale { workloads, .. }
            | Self::Wait { until: Gate::Stopped { workloads } | Gate::Running { workloads } } => workloads.is_empty(),
            Self::Weight { osds, .. } | Self::Purge { osds } | Self::Wipe { osds } => osds.is_empty(),
            _ => false,
        }
    }

    /// `None` if it pauses nothing, or cannot be taken back.
    pub fn inverse(&self) -> Option<Self> {
        Some(match self.clone() {
            Self::Noout { osds, set: true } => Self::Noout { osds, set: false },
            Self::ClusterNoout { set: true } => Self::ClusterNoout { set: false },
            Self::HoldMons { mons, hold: true } => Self::HoldMons { mons, hold: false },
            Self::Cordon { nodes, cordon: true } => Self::Cordon { nodes, cordon: false },
            Self::Scale { workloads, stop: true } => Self::Scale { workloads, stop: false },
            Self::ScaleOsds { osds, stop: true } => Self::ScaleOsds { osds, stop: false },
            Self::Weight { osds, empty: true } => Self::Weight { osds, empty: false },
            Self::Deselect { list, old, new, osds, restore: false } => {
                Self::Deselect { list, old, new, osds, restore: true }
            }
            _ => return None,
        })
    }

    /// The same for a task and its inverse.
    pub fn add_paused(&self, paused: &mut Paused) {
        match self {
            Self::Noout { .. } | Self::ClusterNoout { .. } => {
                paused.checks.extend([osd_flags_left::CHECK.code.to_owned()])
            }
            Self::HoldMons { .. } => paused.checks.extend([do_not_reconcile_left::CHECK.code.to_owned()]),
            Self::Cordon { nodes, .. } => paused.nodes.extend(nodes.iter().cloned()),
            Self::Scale { workloads, .. } => {
                paused.workloads.extend(workloads.iter().map(|it| format!("{}/{}", it.namespace, it.name)))
            }
            Self::Weight { osds, .. } => paused.daemons.extend(osds.iter().map(|it| format!("osd.{}", it.id))),
            _ => {}
        }
    }

    pub fn starts_reconcile(&self) -> bool {
        match self {
            Self::Scale { workloads, stop: false } => workloads.iter().any(|it| it.name == OPERATOR),
            other => matches!(other, Self::Deselect { .. }),
        }
    }

    pub fn is_irreversible(&self) -> bool {
        matches!(self, Self::Purge { .. } | Self::DeleteNode { .. })
    }

    pub fn is_for_person(&self) -> bool {
        matches!(self, Self::Reboot { .. } | Self::PowerCycle | Self::Wipe { .. } | Self::Commit { .. })
    }

    pub fn text(&self) -> Text {
        let of = |osds: &[Osd]| osd_names(osds.iter().map(|it| it.id));
        let mons = |mons: &[String]| some_of(mons.iter().map(|it| format!("mon.{it}")), NAMED);
        match self {
            Self::Wait { until } => say!("wait until {}", until.text()),
            Self::Noout { osds, set: true } => say!("set noout on {}", osd_names(osds.iter().copied())),
            Self::Noout { osds, set: false } => say!("unset noout on {}", osd_names(osds.iter().copied())),
            Self::ClusterNoout { set: true } => say!("set noout"),
            Self::ClusterNoout { set: false } => say!("unset noout"),
            Self::HoldMons { mons: all, hold: true } => say!("keep Rook from failing {} over", mons(all)),
            Self::HoldMons { mons: all, hold: false } => say!("let Rook watch {} again", mons(all)),
            Self::Cordon { nodes, cordon: true } => say!("cordon {}", names(nodes)),
            Self::Cordon { nodes, cordon: false } => say!("uncordon {}", names(nodes)),
            Self::Drain { nodes } => say!("drain {}", names(nodes)),
            Self::Scale { workloads, stop: true } => say!("stop {}", workload_names(workloads)),
            Self::Scale { workloads, stop: false } => say!("start {}", workload_names(workloads)),
            Self::ScaleOsds { osds, stop: true } => say!("stop {}", of(osds)),
            Self::ScaleOsds { osds, stop: false } => say!("start {}, unless it is purged", of(osds)),
            Self::Weight { osds, empty: true } => say!("set the CRUSH weight of {} to 0", of(osds)),
            Self::Weight { osds, empty: false } => {
                say!("restore the CRUSH weight of {}, unless it is purged", of(osds))
            }
            Self::Deselect { list, osds, restore: false, .. } => {
                say!("take {} out of spec.storage.{}", of(osds), list.key())
            }
            Self::Deselect { list, osds, restore: true, .. } => {
                say!("restore spec.storage.{}, unless {} is purged", list.key(), of(osds))
            }
            Self::Purge { osds } => say!("purge {}, with its key and its Deployment", of(osds)),
            Self::RemoveCrushHosts { hosts } => say!("remove the empty CRUSH host {}", names(hosts)),
            Self::DeleteNode { name, .. } => say!("delete the Node {}", name),
            Self::Reboot { nodes } => say!("do the work on {}", names(nodes)),
            Self::PowerCycle => say!("power the machines off, do the work, and power them on"),
            Self::Wipe { osds } => say!("wipe or pull the disk of {}", of(osds)),
            Self::Commit { owner, change } => say!("in {}: {}", owner, change),
        }
    }

    /// For the person. Each erases only what holds the UUID of its OSD.
    pub fn instructions(&self, ns: &str) -> Vec<String> {
        let Self::Wipe { osds } = self else { return Vec::new() };
        let line = |osd: &Osd| {
            let (node, device, uuid) = (sentence(&osd.node), quoted(&osd.device), quoted(&osd.uuid));
            match osd.pvc.as_str() {
                "" if osd.is_lvm => format!("# on {node}: ceph-volume lvm zap --destroy --osd-fsid {uuid}"),
                "" => format!(
                    "# on {node}: if head -c 4096 {device} | grep -qa {uuid}; then {}; else echo 'not the disk of osd.{}: look for its UUID in ceph-volume raw list'; fi",
                    erase_labels(&osd.device, &uuid),
                    osd.id
                ),
                pvc => {
                    let pvcs = if osd.pvc_selector.is_empty() {
                        quoted(pvc)
                    } else {
                        format!("-l {}", quoted(&osd.pvc_selector))
                    };
                    let job = quoted(&format!("ceph.rook.io/pvc={pvc}"));
                    format!(
                        "# this destroys the volumes of osd.{}: kubectl -n {ns} delete job -l {job} && kubectl -n {ns} delete pvc {pvcs}",
                        osd.id
                    )
                }
            }
        };
        osds.iter().map(line).map(|it| it.replace(char::is_control, " ")).collect()
    }
}
