//! Inputs of a trace: read together, each part known or unknown.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::Text;
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::facts::tables::{AttachmentRow, NodeRow, PodRow};
use crate::facts::{Cluster, Fact, Facts, Gap, Unknown, Why};
use crate::lang::phrase;
use crate::objects::ceph::{CrushRule, Health, OsdTree, Pg, Pool, Status};
use crate::objects::kube::{CsiDriver, StorageClass};
use crate::status::late_nodes;
use crate::{obstacles, say};

/// The value read, or a short reason why not.
pub(crate) type Known<T> = Result<T, Text>;

/// Collects pending reads. Until they finish, the result is unusable and is rebuilt.
#[derive(Default)]
pub(crate) struct Asking {
    wanted: BTreeSet<Fact>,
}

impl Asking {
    pub fn ask<T>(&mut self, read: Result<T, Gap>) -> Known<T> {
        read.map_err(|gap| match gap {
            Gap::Wanted(more) => {
                self.wanted.extend(more);
                say!("unknown")
            }
            Gap::NotInstalled(kind) => say!("no {} is installed", kind.kind),
            Gap::NotOffered(reason) => phrase(&reason),
            Gap::Unknown(unknown) => reason(&unknown),
        })
    }

    /// Whether everything requested has been read.
    pub fn is_done(&self) -> bool {
        self.wanted.is_empty()
    }

    pub fn end(self) -> Result<(), Gap> {
        if self.is_done() { Ok(()) } else { Err(Gap::Wanted(self.wanted)) }
    }
}

/// Short enough to fit on a line; the report has the details.
fn reason(unknown: &Unknown) -> Text {
    let is_ceph = matches!(unknown.fact, Fact::Ceph { .. });
    match &unknown.why {
        Why::Forbidden(_) => say!("not permitted"),
        Why::NotCaptured => say!("not recorded"),
        Why::Timeout | Why::Deadline | Why::Unreachable(_) | Why::Failed { .. } if is_ceph => {
            say!("Ceph is not responding")
        }
        why => why.text(),
    }
}

/// Data read for every trace.
pub(super) struct Sight<'s> {
    pub cluster: &'s Cluster,
    pub classes: Known<&'s [StorageClass]>,
    pub drivers: Known<&'s [CsiDriver]>,
    pub plugins: Known<Vec<Plugin<'s>>>,
    pub csi_pods: Known<&'s [PodRow]>,
    pub nodes: Known<&'s [NodeRow]>,
    /// Ready nodes whose Lease is late.
    pub late: Vec<&'s str>,
    /// The taints and cordons that keep Rook's pods off, by node.
    pub obstacles: BTreeMap<&'s str, Text>,
    pub attachments: Known<&'s [AttachmentRow]>,
    pub osd_pods: Known<&'s [PodRow]>,
    pub status: Known<&'s Status>,
    pub health: Known<&'s Health>,
    pub pools: Known<&'s Vec<Pool>>,
    pub rules: Known<&'s Vec<CrushRule>>,
    pub tree: Known<&'s OsdTree>,
    /// Missing from older bundles.
    pub groups: Known<&'s [Pg]>,
}

impl<'s> Sight<'s> {
    pub fn of(facts: &Facts<'s>, asking: &mut Asking) -> Result<Self, Gap> {
        Ok(Self {
            cluster: facts.cluster()?,
            classes: asking.ask(facts.storage_classes()),
            drivers: asking.ask(facts.csi_driver_objects()),
            plugins: asking.ask(plugins(facts)),
            csi_pods: asking.ask(facts.csi_pods()),
            nodes: asking.ask(facts.nodes()),
            late: asking.ask(late_nodes(facts)).unwrap_or_default(),
            obstacles: asking.ask(obstacles::of_nodes(facts, &[])).unwrap_or_default(),
            attachments: asking.ask(facts.attachments()),
            osd_pods: asking.ask(facts.osd_pods()),
            status: asking.ask(facts.ceph_status()),
            health: asking.ask(facts.ceph_health()),
            pools: asking.ask(facts.pools()),
            rules: asking.ask(facts.crush_rules()),
            tree: asking.ask(facts.osd_tree()),
            groups: asking.ask(facts.placement_groups()),
        })
    }

    /// Whether the node is known not to be Ready: what Kubernetes says of its pods is then old.
    pub fn is_lost(&self, node: &str) -> bool {
        self.nodes.as_ref().is_ok_and(|rows| rows.iter().any(|row| row.name == node && !row.is_ready()))
    }

    /// Whether the node is lost, or its Lease is late.
    pub fn is_unheard(&self, node: &str) -> bool {
        self.is_lost(node) || self.late.contains(&node)
    }

    /// Whether the pod is serving, judging by its row and node.
    pub fn serves(&self, row: &PodRow) -> bool {
        row.is_well() && !self.is_lost(&row.node)
    }

    /// The pool of this name, if there is one.
    pub fn pool(&self, name: &str) -> Known<Option<&'s Pool>> {
        self.pools.clone().map(|pools| pools.iter().find(|pool| pool.pool_name == name))
    }
}
