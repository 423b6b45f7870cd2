//! Evidence that rules out a fact despite its message.

use serde::Deserialize;

use super::{Condition, Words, filled};
use crate::lang::Text;
use crate::say;

/// An item of `refuted_by`. What cannot be read refutes nothing.
#[derive(Debug, PartialEq, Deserialize)]
#[serde(try_from = "String")]
pub enum Refutation {
    /// `OSDs up`: Ceph counts every OSD as up.
    OsdsUp,
    /// `volume exists`: Ceph has the image or subvolume of the PV.
    VolumeExists,
    /// `Pods kube-system k8s-app=kube-dns ready`: there are such pods, and all are Ready.
    PodsReady { ns: String, labels: String },
    /// `hop connects to mon`: that hop has passed, in the walk of the object that the message is about.
    Hop(HopTest),
    /// Any condition.
    Field(Condition),
}

/// A hop of a request that a fact can claim to be broken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HopTest {
    Secret {
        ns: String,
        name: String,
    },
    ClusterId(String),
    /// The node plugin, with the kubelet.
    Registered,
    /// To the daemons of this kind.
    Connects(String),
}

impl HopTest {
    pub fn name(&self) -> Text {
        match self {
            Self::Secret { name, .. } => say!("{} {}", "Secret", name),
            Self::ClusterId(id) => say!("{} {}", "clusterID", id),
            Self::Registered => say!("registered"),
            Self::Connects(kind) => say!("connects to {}", kind),
        }
    }

    pub fn filled(&self, words: &Words) -> Self {
        match self {
            Self::Secret { ns, name } => Self::Secret { ns: filled(ns, words), name: filled(name, words) },
            Self::ClusterId(id) => Self::ClusterId(filled(id, words)),
            other => other.clone(),
        }
    }
}

/// A fact's culprit, if that decides what must be affected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Scope {
    /// One disk: not the cause of an error on many nodes.
    Disk,
    /// A setting that all daemons of a kind share: not the cause if they work on other nodes.
    Cluster,
}

impl TryFrom<String> for Refutation {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        match text.split(' ').collect::<Vec<_>>()[..] {
            ["OSDs", "up"] => Ok(Self::OsdsUp),
            ["volume", "exists"] => Ok(Self::VolumeExists),
            ["Pods", ns, labels, "ready"] => Ok(Self::PodsReady { ns: ns.to_owned(), labels: labels.to_owned() }),
            ["hop", "Secret", ns, name] => Ok(Self::Hop(HopTest::Secret { ns: ns.to_owned(), name: name.to_owned() })),
            ["hop", "clusterID", id] => Ok(Self::Hop(HopTest::ClusterId(id.to_owned()))),
            ["hop", "registered"] => Ok(Self::Hop(HopTest::Registered)),
            ["hop", "connects", "to", kind @ ("mon" | "mgr" | "osd" | "mds")] => {
                Ok(Self::Hop(HopTest::Connects(kind.to_owned())))
            }
            ["hop", ..] => Err(format!("{text:?} names no hop")),
            _ => text.parse().map(Self::Field),
        }
    }
}
