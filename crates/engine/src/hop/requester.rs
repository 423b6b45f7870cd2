//! The pods that make requests to Ceph.

use crate::check::{ObjectRef, Place, Text};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::csi::{driver_object, node_mounts};
use crate::cluster::node::node_access::Access;
use crate::cluster::rook::daemons::daemon_of;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both, kinds};
use crate::products::ceph_csi::family;
use crate::reads::if_offered;
use crate::say;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role<'s> {
    /// Of this driver.
    Provisioner(&'s str),
    /// It has the network of the kernel clients.
    NodePlugin,
    Operator,
    /// A mon or an OSD that waits for its peers.
    Daemon,
}

#[derive(Clone, Debug)]
pub(crate) struct Requester<'s> {
    pub role: Role<'s>,
    pub pod: &'s PodRow,
    pub container: String,
}

impl Role<'_> {
    /// The kinds of daemons that its requests go to. With Multus, the operator reaches only the mons.
    pub fn daemons(self) -> &'static [&'static str] {
        match self {
            Self::Provisioner(driver) if family(driver) == Some("cephfs") => &["mon", "mgr", "osd"],
            Self::Provisioner(_) => &["mon", "osd"],
            Self::NodePlugin => &["mon", "osd", "mds"],
            Self::Operator => &["mon"],
            Self::Daemon => &["mon", "osd"],
        }
    }
}

impl<'s> Requester<'s> {
    /// It is tested in whichever of its containers runs.
    pub fn daemon(pod: &'s PodRow) -> Self {
        Self { role: Role::Daemon, pod, container: String::new() }
    }

    /// Its container, if that runs.
    pub fn access(&self, facts: &Facts<'s>) -> Result<Option<Access<'s>>, Gap> {
        Ok(Access::all_of(facts.pod(&self.pod.ns, &self.pod.name)?).find(|it| it.container.name == self.container))
    }

    pub fn name(&self) -> Text {
        match self.role {
            Role::Provisioner(driver) => say!("the provisioner of {} on {}", driver, self.pod.node),
            Role::NodePlugin => say!("the CSI node plugin on {}", self.pod.node),
            Role::Operator => say!("the operator on {}", self.pod.node),
            Role::Daemon => match daemon_of(self.pod) {
                Some(Place::Daemon(name)) => say!("the pod of {} on {}", name, self.pod.node),
                _ => say!("the pod of {} on {}", self.pod.name, self.pod.node),
            },
        }
    }

    /// The object that the findings about its requests name too.
    pub fn object(&self) -> Option<ObjectRef> {
        match self.role {
            Role::Provisioner(driver) => Some(driver_object(driver)),
            Role::NodePlugin | Role::Daemon => None,
            Role::Operator => Some(ObjectRef::new(kinds::DEPLOYMENT, &self.pod.ns, OPERATOR)),
        }
    }
}

/// The Ready pods of a driver's controller. Each sidecar has its own leader among them.
pub(crate) fn provisioners<'s>(facts: &Facts<'s>, driver: &'s str) -> Result<Vec<Requester<'s>>, Gap> {
    const REPLICAS: usize = 2;
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let Some(family) = family(driver) else { return Ok(Vec::new()) };
    let own = Vec::from_iter(plugins.iter().filter(|it| it.is_controller() && it.driver() == driver));
    let pods = rows.iter().filter(|row| row.is_well() && own.iter().any(|it| it.owns(row))).take(REPLICAS);
    let container = format!("csi-{family}plugin");
    Ok(pods.map(|pod| Requester { role: Role::Provisioner(driver), pod, container: container.clone() }).collect())
}

pub(crate) fn node_plugin<'s>(facts: &Facts<'s>, node: &str) -> Result<Option<Requester<'s>>, Gap> {
    let found = if_offered(node_mounts::node_plugin(facts, node))?;
    Ok(found.map(|(pod, container)| Requester { role: Role::NodePlugin, pod, container }))
}

pub(crate) fn operator<'s>(facts: &Facts<'s>) -> Result<Option<Requester<'s>>, Gap> {
    let pod = facts.operator_pods()?.iter().find(|row| row.is_well());
    Ok(pod.map(|pod| Requester { role: Role::Operator, pod, container: OPERATOR.into() }))
}
