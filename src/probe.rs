//! `probe`: tests the storage network from where the daemons and their clients run.
//!
//! - `places`: from where whom to ask; a pure question about facts.
//! - `seen`: the command that runs there.
//! - `links`: the answers as ways from node to node; `judge` makes findings of the catalogue of them,
//!   and `beside` of what else the places say.
//! - `wanted`: the pods of `--create`; [`pods`] makes them and takes them away.
//! - `human`, `formats`: the answer for people and for programs.

mod beside;
mod formats;
mod human;
mod judge;
mod links;
mod places;
pub mod pods;
mod seen;
pub(crate) mod storage;
mod wanted;

use std::net::IpAddr;

use crate::check::{Check, Finding, Severity, Text};
use crate::exit::Exit;
use crate::facts::Why;
pub use crate::facts::inspect::network::Seen;

pub use formats::Document;
pub use human::page;
pub use judge::judge;
pub use links::{Link, State, links};
pub use places::{Places, places};
pub use seen::{LIMIT, command};
pub use wanted::{LABEL, LIVES, OWNER, Wanted, wanted};

/// Limits for round-trip time, in milliseconds, and for packet loss, in percent.
pub const ROUND_TRIP: f64 = 2.0;
pub const LOSS: f64 = 1.0;

/// The role of a probe source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Party {
    /// A daemon's pod, with the networks that it has.
    Daemon,
    /// The host's network, from which CSI mounts.
    Host,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Network {
    Public,
    Cluster,
    /// The cluster's default one, where monitors have Service addresses although the OSDs have networks of their own.
    Pod,
}

impl Network {
    pub fn word(self) -> &'static str {
        match self {
            Self::Public => "public",
            Self::Cluster => "cluster",
            Self::Pod => "pod",
        }
    }
}

/// A probe source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asker {
    pub party: Party,
    pub node: String,
    pub ns: String,
    pub pod: String,
    pub container: String,
    /// `osd.3`; none for a node plugin.
    pub daemon: Option<String>,
    /// Whether it is on the host's network: then the addresses of its node are its own.
    pub is_on_host: bool,
    /// Whether it has an interface in the cluster network.
    pub has_cluster_network: bool,
    /// Reason why probing from there is pointless.
    pub lost: Option<Why>,
}

/// An address where a daemon listens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The node; of a monitor elsewhere its name.
    pub at: String,
    /// `osd.3`
    pub daemon: String,
    pub network: Network,
    pub ip: IpAddr,
    pub port: u16,
    /// Whether it speaks protocol v2, which allows measuring more than a connection.
    pub is_v2: bool,
    /// Ceph did not report the port: the path is verified even if nothing listens.
    pub is_guess: bool,
}

impl Target {
    /// As the script takes and returns it.
    pub fn key(&self) -> String {
        format!("{} {}", self.ip, self.port)
    }
}

/// The probe's results.
#[derive(Debug, Default)]
pub struct Answer {
    /// `namespace/name` of the CephCluster.
    pub cluster: String,
    pub links: Vec<Link>,
    /// The worst first.
    pub findings: Vec<(&'static Check, Finding)>,
    /// Anything that could not be verified, and why.
    pub blind: Vec<Text>,
    pub notes: Vec<Text>,
}

impl Answer {
    /// Adds findings, and keeps the worst first.
    pub fn add(&mut self, more: Vec<(&'static Check, Finding)>) {
        self.findings.extend(more);
        self.findings.sort_by_key(|(_, finding)| std::cmp::Reverse(finding.severity));
    }

    pub fn worst(&self) -> Option<Severity> {
        self.findings.iter().map(|(_, finding)| finding.severity).max()
    }

    /// As `diagnose` ends.
    pub fn exit(&self) -> Exit {
        match self.worst() {
            Some(Severity::Critical) => Exit::Critical,
            Some(Severity::Warning) => Exit::Warning,
            _ if !self.blind.is_empty() || self.links.is_empty() => Exit::Unknown,
            _ => Exit::Healthy,
        }
    }
}
