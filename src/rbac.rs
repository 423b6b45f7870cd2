//! The minimal permissions that this tool needs, derived from the table of reads, what a capture lists and what fixes
//! change. The tests check every request from many clusters against the printed roles.
//!
//! [`table`] lists what is needed where; [`manifests`] prints it as roles; [`blind`] reports what a missing one costs.

pub mod blind;
pub mod manifests;
pub mod table;

use std::collections::BTreeSet;

use crate::facts::live::Permission;

/// The purpose of a set of permissions. Each is a separate role, so it can be left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// To look: diagnose, capture, plan.
    Read,
    /// Queries Ceph in its own pods. Anyone who can run a command there can also read keyrings.
    Exec,
    /// Reads the logs of applications, which may hold anything.
    Logs,
    /// To carry plans out.
    Fix,
    /// Creates and removes the pods of `probe --create`.
    Probe,
}

impl Role {
    pub fn word(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Exec => "exec",
            Self::Logs => "logs",
            Self::Fix => "fix",
            Self::Probe => "probe",
        }
    }
}

/// The namespaces that matter for one CephCluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Places {
    pub cluster: String,
    pub operator: String,
    /// Where Multus, whereabouts, Kube-OVN or CSI run, if that is neither of them: `kube-system`.
    pub ground: Vec<String>,
}

/// Where Multus, whereabouts and Kube-OVN are installed unless someone chose otherwise.
const GROUND: &str = "kube-system";

impl Places {
    pub fn new(cluster: &str, operator: &str, also: &[String]) -> Self {
        let ground = std::iter::once(GROUND.to_owned()).chain(also.iter().cloned()).collect();
        Self { cluster: cluster.to_owned(), operator: operator.to_owned(), ground }
    }

    /// Each namespace once, that of the cluster first.
    pub fn all(&self) -> Vec<&str> {
        let mut all: Vec<&str> = Vec::new();
        for ns in [&self.cluster, &self.operator].into_iter().chain(&self.ground) {
            if !all.contains(&ns.as_str()) {
                all.push(ns);
            }
        }
        all
    }

    /// Those of the cluster and its operator.
    pub fn own(&self) -> Vec<&str> {
        if self.cluster == self.operator { vec![&self.cluster] } else { vec![&self.cluster, &self.operator] }
    }
}

/// How much is granted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// Cluster-wide where it must be.
    Cluster,
    /// Nothing outside the namespaces of the cluster and its operator.
    Namespaces,
}

/// The permissions a role needs, without duplicates or any that another one covers.
pub fn permissions(role: Role, places: &Places, reach: Reach) -> BTreeSet<Permission> {
    let all = match role {
        Role::Read => table::read(places),
        Role::Exec => table::exec(places),
        // The read role has the logs of these namespaces.
        Role::Logs if reach == Reach::Namespaces => BTreeSet::new(),
        Role::Logs => table::logs(),
        Role::Fix => table::fix(places),
        Role::Probe => table::probe(places),
    };
    match reach {
        Reach::Cluster => minimal(&all),
        Reach::Namespaces => minimal(&within(&all, places)),
    }
}

/// Without those that another one covers.
fn minimal(all: &BTreeSet<Permission>) -> BTreeSet<Permission> {
    all.iter().filter(|one| !all.iter().any(|other| other != *one && covers(other, one))).cloned().collect()
}

/// Whether one who may do this may do that, too.
pub fn covers(wide: &Permission, narrow: &Permission) -> bool {
    let same =
        (wide.verb, &wide.group, &wide.plural, wide.part) == (narrow.verb, &narrow.group, &narrow.plural, narrow.part);
    same && (wide.ns.is_empty() || wide.ns == narrow.ns)
}

/// The same in the namespaces of the cluster and its operator, as far as it can be there.
fn within(all: &BTreeSet<Permission>, places: &Places) -> BTreeSet<Permission> {
    let mut inside = BTreeSet::new();
    for permission in all {
        if permission.ns.is_empty() && table::is_namespaced(permission) {
            let narrowed = places.own().into_iter().map(|ns| Permission { ns: ns.to_owned(), ..permission.clone() });
            inside.extend(narrowed);
        } else if places.own().contains(&permission.ns.as_str()) {
            inside.insert(permission.clone());
        }
    }
    inside
}

#[cfg(test)]
mod tests {
    use super::*;

    fn places() -> Places {
        Places::new("rook", "op", &["multus".to_owned()])
    }

    #[test]
    fn nothing_is_granted_twice() {
        for role in [Role::Read, Role::Exec, Role::Fix, Role::Probe] {
            let all = permissions(role, &places(), Reach::Cluster);
            for one in &all {
                assert!(!all.iter().any(|other| other != one && covers(other, one)), "{one}");
            }
        }
    }

    #[test]
    fn nothing_leaves_the_namespaces_that_were_named() {
        for role in [Role::Read, Role::Exec, Role::Fix, Role::Probe] {
            let all = permissions(role, &places(), Reach::Namespaces);
            assert!(!all.is_empty());
            for one in all {
                assert!(["rook", "op"].contains(&one.ns.as_str()), "{one}");
            }
        }
    }
}
