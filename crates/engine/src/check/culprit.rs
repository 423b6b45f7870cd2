//! The field whose value causes a fault, and the values that would cure it.

use serde_json::Value;

use super::{Evidence, ObjectRef, Text};
use crate::products::gitops::Owner;
use crate::say;
use crate::shell::Command;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Culprit {
    pub object: ObjectRef,
    /// `spec.resources.mgr.limits.memory`
    pub field: String,
    /// Null if it is not set, and `None` if it was not read.
    pub value: Option<Value>,
    pub flaw: Flaw,
    /// What the value names, if it is a name.
    pub referent: Option<Referent>,
    /// The values that pass the test which found the flaw, the best first.
    pub fits: Vec<Fit>,
    /// Who would revert a change in the cluster.
    pub owner: Option<Owner>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flaw {
    TooLow,
    /// No node has room for it.
    TooHigh,
    /// It is right already, and has not reached the pod.
    NotApplied,
    /// What it names does not exist.
    Missing,
    /// What it names exists. The text says why that cannot serve.
    WrongKind(Text),
    /// What it names is missing, and it wins over this field, whose target exists.
    Overrides(&'static str),
    /// The rule, as a label query, selects no node.
    MatchesNothing(String),
    /// It lacks a toleration for these taints.
    Untolerated(Vec<String>),
    Unpullable,
    /// Only the remedy tells, by the value that it sets.
    Differs,
}

/// A right value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fit {
    pub value: Value,
    pub source: ValueSource,
    /// The change, in words.
    pub does: Text,
    /// `None` if the field is immutable, and the object may hold data.
    pub step: Option<Command>,
}

/// From the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ValueSource {
    Previous,
    Peer,
    /// It follows from the cluster, or from upstream's defaults.
    Computed,
    /// It is a candidate, which the user must pick.
    User,
}

/// What a field names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Referent {
    Namespace,
    CephBlockPool,
    CephFilesystem,
    CephObjectStore,
    CephObjectZone,
    Pool,
    Filesystem,
    BucketType,
    Bucket,
    DeviceClass,
    CsiDriver,
    /// One of the Secrets that Rook creates for CSI.
    CsiSecret,
    StorageClass,
    SnapshotClass,
    PriorityClass,
}

impl Referent {
    /// As Kubernetes and Ceph print it.
    pub fn noun(self) -> &'static str {
        match self {
            Self::Namespace => "Namespace",
            Self::CephBlockPool => "CephBlockPool",
            Self::CephFilesystem => "CephFilesystem",
            Self::CephObjectStore => "CephObjectStore",
            Self::CephObjectZone => "CephObjectZone",
            Self::Pool => "pool",
            Self::Filesystem => "filesystem",
            Self::BucketType => "CRUSH bucket type",
            Self::Bucket => "CRUSH bucket",
            Self::DeviceClass => "device class",
            Self::CsiDriver => "CSI driver",
            Self::CsiSecret => "Secret",
            Self::StorageClass => "StorageClass",
            Self::SnapshotClass => "VolumeSnapshotClass",
            Self::PriorityClass => "PriorityClass",
        }
    }
}

impl Culprit {
    pub(crate) fn new(object: ObjectRef, field: impl Into<String>, value: Value, flaw: Flaw) -> Self {
        Self { object, field: field.into(), value: Some(value), flaw, referent: None, fits: Vec::new(), owner: None }
    }

    /// Whether both blame the same field.
    pub(crate) fn is_at(&self, other: &Self) -> bool {
        (&self.object, &self.field) == (&other.object, &other.field)
    }

    /// Its value as it is written.
    pub(crate) fn name(&self) -> String {
        match (&self.flaw, self.value.as_ref().filter(|it| !it.is_null())) {
            (Flaw::MatchesNothing(query), _) => query.clone(),
            (_, Some(value)) => value.as_str().map_or_else(|| value.to_string(), str::to_owned),
            (_, None) => NOT_SET.to_owned(),
        }
    }

    pub(crate) fn is_set(&self) -> bool {
        self.value.as_ref().is_some_and(|it| !it.is_null())
    }

    pub(crate) fn noun(&self) -> &'static str {
        self.referent.map_or("", Referent::noun)
    }

    pub(crate) fn evidence(&self) -> Evidence {
        Evidence::field(&self.object, &self.field, self.name())
    }

    /// The cause, as a clause: one for each flaw.
    pub(crate) fn cause(&self) -> Text {
        let (field, object, name) =
            (self.field.replace("parameters.csi.storage.k8s.io/", ""), &self.object, self.name());
        let missing = || say!("{} of {} names {} {}, which does not exist", field, object, self.noun(), name);
        match &self.flaw {
            Flaw::Missing if self.referent == Some(Referent::BucketType) => {
                say!("{} of {} is {}, but no CRUSH bucket has that type", field, object, name)
            }
            Flaw::Missing => missing(),
            Flaw::WrongKind(why) => say!("{} of {} is {}, but {}", field, object, name, why),
            Flaw::Overrides(other) => say!("{}, and overrides {}", missing(), other),
            Flaw::MatchesNothing(query) => say!("{} requires {}, which no node has", field, query),
            Flaw::Untolerated(taints) => say!("it does not tolerate the taint {}", crate::lang::listed(taints)),
            Flaw::TooLow | Flaw::TooHigh | Flaw::NotApplied | Flaw::Unpullable | Flaw::Differs => {
                say!("{} is {}", field, name)
            }
        }
    }
}

/// The value of a field that is absent, in evidence.
pub(crate) const NOT_SET: &str = "not set";
