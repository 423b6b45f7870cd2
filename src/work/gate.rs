//! What a step of planned work waits for. One that cannot be seen does not hold.

use std::collections::BTreeSet;

use jiff::SignedDuration;
use serde::{Deserialize, Serialize};

use super::mounts::are_unmounted;
use super::task::{Osd, Workload, names, osd_names, workload_names};
use crate::cluster::node::budgets::tight;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Unknown, Why, both};
use crate::fix::Condition;
use crate::fix::condition::Held;
use crate::fix::condition::ceph::answer_of_ceph;
use crate::impact::placement::Placement;
use crate::impact::quorum::Quorum;
use crate::lang::{Text, listed};
use crate::objects::kube::{CsiNode, Deployment, Pod};
use crate::say;
use crate::status::{Phase, reconcile};
use crate::watch::stage::all;

/// The log of an operator that has run for so long may no longer show its first reconcile.
const FIRST_RECONCILE: SignedDuration = SignedDuration::from_mins(15);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "gate", rename_all = "camelCase")]
pub(crate) enum Gate {
    /// All mons are in quorum, all OSDs that are in are up, and all PGs are clean.
    Healthy,
    /// Rook allows the next drain.
    BudgetsOpen,
    /// No PG and no quorum stops with these nodes.
    MayStop {
        nodes: Vec<String>,
    },
    /// On these nodes, or on all.
    Unmounted {
        nodes: Vec<String>,
    },
    NodesReady {
        nodes: Vec<String>,
    },
    /// Each of these CSI drivers is registered on its node.
    Registered {
        drivers: Vec<(String, String)>,
    },
    /// The mons have a quorum, and agree on the time.
    Quorum,
    PgsActive,
    QuorumWithout {
        mons: Vec<String>,
    },
    MonsReplaced {
        mons: Vec<String>,
    },
    Filesystems {
        names: Vec<String>,
    },
    SafeToDestroy {
        osds: Vec<Osd>,
    },
    Stopped {
        workloads: Vec<Workload>,
    },
    Running {
        workloads: Vec<Workload>,
    },
    /// The operator has reconciled, and has not found their disks again.
    Removed {
        osds: Vec<Osd>,
    },
    /// Kubernetes removes the pods of a deleted Node after about a minute. Until then they look like a fault.
    PodsRemoved {
        node: String,
    },
    All {
        gates: Vec<Gate>,
    },
}

impl Gate {
    pub fn text(&self) -> Text {
        let of = |osds: &[Osd]| osd_names(osds.iter().map(|it| it.id));
        match self {
            Self::Healthy => say!("all mons are in quorum, all OSDs are up, and all PGs are clean"),
            Self::BudgetsOpen => say!("Rook's PodDisruptionBudgets allow the next drain"),
            Self::MayStop { nodes } => say!("Ceph can do without {}", names(nodes)),
            Self::Unmounted { nodes } if nodes.is_empty() => say!("no Ceph volume is mounted"),
            Self::Unmounted { nodes } => say!("no Ceph volume is mounted on {}", names(nodes)),
            Self::NodesReady { nodes } => say!("{} is Ready", names(nodes)),
            Self::Registered { .. } => say!("the CSI drivers are registered again"),
            Self::Quorum => say!("the mons have a quorum, and their clocks agree"),
            Self::PgsActive => say!("all PGs are active"),
            Self::QuorumWithout { mons } => Condition::Quorum { without: mons.clone() }.text(),
            Self::MonsReplaced { mons } => say!("Rook has replaced mon {}, which takes 10 to 20 minutes", names(mons)),
            Self::Filesystems { .. } => say!("each filesystem has its active MDS"),
            Self::SafeToDestroy { osds } => say!("the data has moved, and {} is safe to destroy", of(osds)),
            Self::Stopped { workloads } => say!("the pods of {} are gone", workload_names(workloads)),
            Self::Running { workloads } => say!("{} is Ready", workload_names(workloads)),
            Self::Removed { osds } => say!("the operator has reconciled without bringing {} back", of(osds)),
            Self::PodsRemoved { node } => say!("the pods of {} are gone", node),
            Self::All { gates } => say!("{}", listed(gates.iter().map(Self::text))),
        }
    }

    /// Whether it waits for data to move, which may take days.
    pub fn moves_data(&self) -> bool {
        matches!(self, Self::Healthy | Self::SafeToDestroy { .. })
    }

    pub fn judge(&self, facts: &Facts<'_>) -> Result<Held, Gap> {
        let of = |conditions: Vec<Condition>| first_unmet(conditions.iter().map(|it| it.judge(facts)));
        match self {
            Self::Healthy => first_unmet([
                in_quorum(facts),
                Condition::MgrActive.judge(facts),
                osds_up(facts),
                Condition::PgsClean.judge(facts),
            ]),
            Self::BudgetsOpen => {
                let (closed, mut unread) = tight(facts)?;
                let closed = closed
                    .into_iter()
                    .find(|it| ["rook-ceph-osd", "rook-ceph-mon"].iter().any(|own| it.metadata.name.starts_with(own)));
                let held = closed.map_or(Held::Yes, |it| Held::No(say!("{} allows no disruption", it.metadata.name)));
                unread.pop().map_or(Ok(held), |it| Err(Gap::Unknown(it)))
            }
            Self::MayStop { nodes } => {
                may_stop(facts, &both(Placement::read(facts, true), Quorum::read(facts))?.0, nodes)
            }
            Self::Unmounted { nodes } => are_unmounted(facts, nodes),
            Self::NodesReady { nodes } => {
                let ready = BTreeSet::from_iter(facts.nodes()?.iter().filter(|it| it.is_ready()).map(|it| &it.name));
                let missing = Vec::from_iter(nodes.iter().filter(|it| !ready.contains(it)).cloned());
                Ok(Held::when(missing.is_empty(), || say!("{} is not Ready", names(&missing))))
            }
            Self::Registered { drivers } => first_unmet(drivers.iter().map(|(node, driver)| {
                let has = facts
                    .object::<CsiNode>("", node)?
                    .is_some_and(|it| it.spec.drivers.iter().any(|it| it.name == *driver));
                Ok(Held::when(has, || say!("{} is not registered on {}", driver, node)))
            })),
            Self::Quorum => {
                let skew = facts.ceph_status().map(|it| it.health.raised("MON_CLOCK_SKEW"));
                Ok(skew?.map_or(Held::Yes, |it| Held::No(say!("{}", it.summary.message))))
            }
            Self::PgsActive => first_unmet([Condition::MgrActive.judge(facts), pgs_active(facts)]),
            Self::QuorumWithout { mons } => of(vec![Condition::Quorum { without: mons.clone() }]),
            Self::MonsReplaced { mons } => {
                let left = facts.quorum_status().map(|it| it.monmap.mons.iter().find(|it| mons.contains(&it.name)));
                first_unmet([
                    left.map(|it| it.map_or(Held::Yes, |it| Held::No(say!("mon.{} is still in the monmap", it.name)))),
                    in_quorum(facts),
                ])
            }
            Self::Filesystems { names } => {
                of(names.iter().map(|name| Condition::FilesystemServes { name: name.clone() }).collect())
            }
            Self::SafeToDestroy { osds } => safe_to_destroy(facts, osds),
            Self::Stopped { workloads } => first_unmet(workloads.iter().map(|it| {
                let left = pods_of(facts, it)?
                    .find(|pod| !pod.is_done() && (pod.status == "Terminating" || !pod.is_replaced()));
                Ok(left.map_or(Held::Yes, |pod| Held::No(say!("{} still exists ({})", pod.name, pod.status))))
            })),
            Self::Running { workloads } => first_unmet(workloads.iter().map(|it| {
                let ready = pods_of(facts, it)?.filter(|pod| pod.is_well() && !pod.is_done()).count() as u64;
                Ok(Held::when(ready >= it.replicas, || say!("{} has {} of {} pods Ready", it.name, ready, it.replicas)))
            })),
            Self::Removed { osds } => removed(facts, osds),
            Self::PodsRemoved { node } => {
                let left = facts.list::<Pod>(None, Select::field(format!("spec.nodeName={node}")))?.first();
                Ok(left
                    .map_or(Held::Yes, |it| Held::No(say!("{} still exists ({})", it.metadata.name, it.status.phase))))
            }
            Self::All { gates } => first_unmet(gates.iter().map(|it| it.judge(facts))),
        }
    }
}

/// All are read in one round.
fn first_unmet(each: impl IntoIterator<Item = Result<Held, Gap>>) -> Result<Held, Gap> {
    Ok(all(each)?.into_iter().find(|it| *it != Held::Yes).unwrap_or(Held::Yes))
}

fn pods_of<'s>(facts: &Facts<'s>, workload: &Workload) -> Result<impl Iterator<Item = &'s PodRow>, Gap> {
    let is_own = |pod: &&PodRow| match workload.is_stateful_set {
        true => pod
            .name
            .rsplit_once('-')
            .is_some_and(|(name, ordinal)| name == workload.name && ordinal.parse::<u32>().is_ok()),
        false => pod.is_of_deployment(&workload.name),
    };
    Ok(PodRow::named(facts.pods_where(&workload.namespace, "")?, &workload.name).iter().filter(is_own))
}

fn in_quorum(facts: &Facts<'_>) -> Result<Held, Gap> {
    let quorum = Quorum::of(facts.quorum_status()?);
    Ok(Held::when(quorum.members.len() == quorum.mons, || {
        say!("{} of {} mons are in quorum", quorum.members.len(), quorum.mons)
    }))
}

/// The mons still have the states from before the OSDs were stopped.
fn pgs_active(facts: &Facts<'_>) -> Result<Held, Gap> {
    let status = facts.ceph_status()?;
    let is_active = |name: &str| name.split('+').any(|it| it == "active") && !name.contains("stale");
    let other = status.pgmap.pgs_by_state.iter().find(|it| !is_active(&it.state_name));
    Ok(match other {
        Some(it) => Held::No(say!("{} PGs are {}", it.count, it.state_name)),
        None => Held::when(status.osdmap.num_up_osds > 0, || say!("no OSD is up")),
    })
}

/// One without weight holds no data.
fn osds_up(facts: &Facts<'_>) -> Result<Held, Gap> {
    let placement = Placement::read(facts, false)?;
    let needed = facts.osd_tree()?.osds().filter(|it| it.reweight > 0.0 && it.crush_weight > 0.0);
    let down = Vec::from_iter(needed.filter(|it| it.is_down() || placement.silent.contains(&it.id)).map(|it| it.id));
    Ok(Held::when(down.is_empty(), || say!("{} is not up", osd_names(down))))
}

pub(super) fn may_stop(facts: &Facts<'_>, placement: &Placement<'_>, nodes: &[String]) -> Result<Held, Gap> {
    let (quorum, tree) = both(Quorum::read(facts), facts.osd_tree())?;
    let osds = placement.osds_on(nodes);
    if quorum.ends_without_nodes(nodes) {
        return Ok(Held::No(say!("the remaining monitors would have no quorum: all of Ceph stops")));
    }
    if let Some(pool) = placement.stopped_by(&osds) {
        return Ok(Held::No(say!("pool {} would be below min_size, where I/O stops", pool.pool_name)));
    }
    let up = Vec::from_iter(tree.osds().filter(|it| osds.contains(&it.id) && !it.is_down()).map(|it| it.id));
    // A bundle has no answer of Ceph, and nothing is changed there.
    let ask = || match placement.silent.is_empty() {
        true => answer_of_ceph(facts, &up),
        false => Condition::OkToStop { osds: up.clone() }.judge(facts),
    };
    match (!up.is_empty()).then(ask) {
        None | Some(Err(Gap::Unknown(Unknown { why: Why::NotCaptured, .. }))) => Ok(Held::Yes),
        Some(held) => held,
    }
}

/// The OSDs that have not been purged.
pub(super) fn existing<'o>(facts: &Facts<'_>, osds: &'o [Osd]) -> Result<Vec<&'o Osd>, Gap> {
    let uuids = BTreeSet::from_iter(facts.osd_dump()?.osds.iter().map(|it| (it.osd, &it.uuid)));
    Ok(osds.iter().filter(|it| uuids.contains(&(it.id, &it.uuid))).collect())
}

/// Its Deployment, unless that is of another OSD with the same ID by now.
pub(super) fn deployment_of<'s>(facts: &Facts<'s>, osd: &Osd) -> Result<Option<&'s Deployment>, Gap> {
    let deployment = facts.object::<Deployment>(&facts.cluster()?.ns, &osd.deployment())?;
    Ok(deployment.filter(|it| variable(it, "ROOK_OSD_UUID").is_none_or(|uuid| uuid == osd.uuid)))
}

pub(super) fn variable<'d>(deployment: &'d Deployment, name: &str) -> Option<&'d str> {
    let mut all = deployment.spec.template.spec.containers.iter().flat_map(|it| &it.env);
    all.find(|it| it.name == name).map(|it| it.value.as_str())
}

fn safe_to_destroy(facts: &Facts<'_>, osds: &[Osd]) -> Result<Held, Gap> {
    if let unclean @ Held::No(_) = Condition::PgsClean.judge(facts)? {
        return Ok(unclean);
    }
    first_unmet(
        existing(facts, osds)?
            .into_iter()
            .map(|it| Ok(Held::when(facts.is_safe_to_destroy(it.id)?, || say!("osd.{} still has PGs", it.id)))),
    )
}

fn removed(facts: &Facts<'_>, osds: &[Osd]) -> Result<Held, Gap> {
    let deployments = all(osds.iter().map(|it| Ok(deployment_of(facts, it)?.map(|_| it))));
    let ((deployments, in_map), (status, operators)) =
        both(both(deployments, existing(facts, osds)), both(reconcile(facts), facts.operator_pods()))?;
    if let Some(osd) = deployments.into_iter().flatten().chain(in_map).next() {
        return Ok(Held::No(say!(
            "{} is back, as its disk still has its label: wipe it, and delete that Deployment",
            osd.deployment()
        )));
    }
    let is_old = operators.iter().any(|it| it.is_well() && !it.has_started_within(FIRST_RECONCILE));
    Ok(Held::when(status.phase == Phase::Current && (status.since.is_some() || is_old), || {
        say!("the operator has not finished its reconcile")
    }))
}
