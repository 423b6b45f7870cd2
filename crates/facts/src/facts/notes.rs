//! A bundle's producer and metadata.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::Cluster;

/// A bundle's producer, if not `kubectl rookdoctor capture`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    MustGather,
    Dump,
    SupportBundle,
    Gather,
    Insights,
    Sos,
    /// Pasted text.
    Pieces,
}

impl Format {
    pub const ALL: &'static [Self] =
        &[Self::MustGather, Self::Dump, Self::SupportBundle, Self::Gather, Self::Insights, Self::Sos, Self::Pieces];

    pub fn name(self) -> &'static str {
        match self {
            Self::MustGather => "must-gather",
            Self::Dump => "kubectl cluster-info dump",
            Self::SupportBundle => "troubleshoot.sh support bundle",
            Self::Gather => "kubectl gather",
            Self::Insights => "insights archive",
            Self::Sos => "sosreport",
            Self::Pieces => "loose pieces",
        }
    }

    /// Data it cannot hold, in one line.
    pub fn lacks(self) -> &'static str {
        match self {
            Self::MustGather => {
                "it holds only what was inspected: of other namespaces, and of Ceph unless ODF's image gathered it, \
                 nothing is known"
            }
            Self::Dump => {
                "it has no custom resources, so not even the CephCluster, no Ceph output, no PVCs, ConfigMaps or \
                 Leases, and no logs of earlier containers"
            }
            Self::SupportBundle => {
                "of Ceph it has only status, health, OSD tree, OSD usage and pools, no webhooks or CSI drivers, and \
                 logs of unhealthy pods only"
            }
            Self::Insights => "it has no more than the nodes and the status of the CephCluster",
            Self::Sos => "it has only answers of Ceph, and nothing of Kubernetes",
            Self::Gather => "it has no Ceph output that a program can read, and of a kind without objects no trace",
            Self::Pieces => "what was not pasted is unknown, neither healthy nor broken",
        }
    }
}

/// The bundle's own metadata.
#[derive(Clone, Debug, PartialEq)]
pub struct Notes {
    pub format: Format,
    /// As in a manifest: of `plural.group`, or of `plural.group/namespace`, `ok` if everything was read,
    /// [`PARTIAL`] if only some, or why not.
    pub coverage: BTreeMap<String, String>,
    pub server_version: Option<String>,
    /// When it was taken: the newest time stamp in it, which no wrong clock may push past its end.
    pub taken: Option<Timestamp>,
    /// The inferred CephCluster, if no object identifies it.
    pub cluster: Option<Cluster>,
    /// Of a paste, what was read and what was not.
    pub pieces: Pieces,
}

/// The parts of a paste that were and were not read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pieces {
    /// `ceph status`, `pods of rook-ceph`, each with its place.
    pub read: Vec<String>,
    /// `lines 12-20`, with the reason if one is known.
    pub left: Vec<String>,
    /// Pods that are not healthy, as far as they were pasted.
    pub unwell: Vec<String>,
    /// Program messages, for code that can interpret them.
    pub said: Vec<Said>,
    /// The objects whose status shows a fault.
    pub not_ready: Vec<NotReady>,
    /// The hosts that `lsblk` ran on, as far as a prompt or `ssh` names them.
    pub lsblk_hosts: Vec<String>,
}

/// An object with a status that is not healthy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotReady {
    pub kind: super::Kind,
    pub ns: String,
    pub name: String,
    /// As kubectl prints it: `CrashLoopBackOff`, `Pending`, `Progressing`.
    pub status: String,
    /// The message of a CephCluster; the ready containers of a pod.
    pub detail: String,
}

impl NotReady {
    /// A PVC or a resource of Rook, if its phase is not a healthy one.
    pub fn of(kind: super::Kind, (ns, name): (&str, &str), phase: &str, message: &str) -> Option<Self> {
        let has_phase = kind == super::kinds::CLAIM || kind.group == super::kinds::CEPH_CLUSTER.group;
        let is_healthy = ["", "Ready", "Connected", "Bound", "Created"].contains(&phase);
        let (ns, name, status, detail) = (ns.to_owned(), name.to_owned(), phase.to_owned(), message.to_owned());
        (has_phase && !is_healthy).then_some(Self { kind, ns, name, status, detail })
    }
}

/// Words, and whose they are: `log of rook-ceph/rook-ceph-operator-…/rook-ceph-operator`, `event FailedMount of Pod x`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    pub from: String,
    pub words: String,
}

impl Notes {
    pub(super) fn new(format: Format) -> Self {
        let (coverage, pieces) = (BTreeMap::new(), Pieces::default());
        Self { format, coverage, server_version: None, taken: None, cluster: None, pieces }
    }
}

/// Objects of a kind are there, and there may be more of it.
pub(super) const PARTIAL: &str = "partial";
/// Someone chose some objects of a kind, so that nothing follows from one that is not there.
pub(super) const PART: &str = "part";
/// Everything of a kind is there.
pub(super) const WHOLE: &str = "ok";
