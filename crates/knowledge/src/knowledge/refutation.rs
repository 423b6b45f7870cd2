//! Evidence that rules out a fact despite its message.

use serde::Deserialize;

use super::Condition;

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
    /// Any condition.
    Field(Condition),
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
            _ => text.parse().map(Self::Field),
        }
    }
}
