//! What users get from Ceph, and whether each works: block pools, filesystems and object stores.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::Serialize;

use super::pgs::Pools;
use super::placement::{Placement, is_of_mgr};
use super::{Io, Outage};
use crate::check::Severity;
use crate::check::outcome::Placed;
use crate::cluster::csi::ceph_classes;
use crate::cluster::kube::pods::is_lost;
use crate::cluster::names::grouped;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Unknown, Why, both, optional};
use crate::objects::ceph::{Health, MdsMap, Pool};
use crate::objects::kube::StorageClass;
use crate::say;
use crate::state::State;

const RGW: &str = "rook-ceph-rgw-";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    Rbd,
    CephFs,
    S3,
    /// A pool of another application, or all of Ceph where its pools are not known.
    Rados,
}

impl Kind {
    /// As in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::Rbd => "rbd",
            Self::CephFs => "cephfs",
            Self::S3 => "s3",
            Self::Rados => "rados",
        }
    }
}

#[derive(Clone, Debug)]
pub struct Service {
    pub kind: Kind,
    /// The pool, filesystem or object store; empty if it is not known.
    pub name: String,
    pub outage: Option<Outage>,
    /// The Bound PVCs of its StorageClasses.
    pub pvcs: usize,
    pub(super) pools: Vec<i64>,
    /// Where its gateways or MDS run.
    pub(super) nodes: BTreeSet<String>,
}

impl Service {
    pub fn io(&self) -> Io {
        self.outage.as_ref().map_or(Io::Continues, |it| it.io)
    }

    fn new(kind: Kind, name: &str, pools: Vec<i64>) -> Self {
        Self { kind, name: name.to_owned(), outage: None, pvcs: 0, pools, nodes: BTreeSet::new() }
    }
}

/// The nodes with a serving daemon of each filesystem or object store. `prefix` is that of its pods.
pub fn serving<'s>(facts: &Facts<'s>, rows: &'s [PodRow], prefix: &str) -> BTreeMap<&'s str, BTreeSet<&'s str>> {
    let nodes = facts.nodes().unwrap_or_default();
    let ready = rows.iter().filter(|it| it.is_well() && !it.is_done() && !is_lost(nodes, &it.node));
    let named = ready.filter_map(|it| Some((it.daemon_id(prefix)?.rsplit_once('-')?.0, it.node.as_str())));
    grouped(named).into_iter().map(|(name, nodes)| (name, nodes.into_iter().collect())).collect()
}

pub(super) fn read(
    facts: &Facts<'_>,
    placement: Option<&Placement<'_>>,
    findings: &[Placed],
) -> Result<Vec<Service>, Gap> {
    let pools = Vec::from_iter(placement.iter().flat_map(|it| &it.pools).map(|it| it.pool).filter(|it| !is_of_mgr(it)));
    let (status, health) = both(optional(facts.ceph_status()), optional(facts.ceph_health()))?;
    let health = health.or(status.map(|it| &it.health));
    let classes = both(optional(ceph_classes(facts)), optional(facts.claims()));
    let ((filesystems, stores), (classes, pvcs)) =
        both(both(filesystems(facts, &pools, health), stores(facts, &pools)), classes)?;
    let mut services = [filesystems, stores].concat();
    let ns = &facts.cluster()?.ns;
    let is_only = facts.ceph_clusters().is_ok_and(|it| it.len() == 1);
    let classes = classes.unwrap_or_default();
    let classes =
        Vec::from_iter(classes.into_values().filter(|it| is_only || it.parameters.get("clusterID") == Some(ns)));
    let taken = BTreeSet::from_iter(services.iter().flat_map(|it| it.pools.iter().copied()));
    services.extend(pools.iter().filter(|it| !taken.contains(&it.pool)).map(|it| of_pool(it, &pools, &classes)));

    let ceph = status.zip(health).map(|(status, health)| Pools { status, health, placement });
    let silence = silence(facts, findings);
    if placement.is_none() && (silence.is_some() || status.is_some_and(|it| !it.pgmap.pgs_by_state.is_empty())) {
        services.push(Service::new(Kind::Rados, "", Vec::new()));
    }
    let bound =
        grouped(pvcs.into_iter().flatten().filter(|it| it.status == "Bound").map(|it| (it.storage_class.as_str(), ())));
    for service in &mut services {
        let own = Vec::from_iter(pools.iter().copied().filter(|it| service.pools.contains(&it.pool)));
        let of_ceph = ceph.as_ref().map_or(silence.clone(), |it| it.outage(&own));
        service.outage = Outage::worst(of_ceph.into_iter().chain(service.outage.take()));
        let key = if service.kind == Kind::CephFs { "fsName" } else { "pool" };
        let uses = |it: &&&StorageClass| service.kind <= Kind::CephFs && it.parameters.get(key) == Some(&service.name);
        service.pvcs =
            classes.iter().filter(uses).filter_map(|it| bound.get(it.metadata.name.as_str())).map(Vec::len).sum();
    }
    // That a gateway is Ready says nothing of the Ceph behind it.
    services.retain(|it| ceph.is_some() || it.outage.is_some());
    services.sort_by(|one, other| (one.kind, &one.name).cmp(&(other.kind, &other.name)));
    Ok(services)
}

/// `None` if Ceph has answered, or was not asked.
fn silence(facts: &Facts<'_>, findings: &[Placed]) -> Option<Outage> {
    let has_no_quorum = |it: &Placed| it.state() == State::Quorum && it.finding.severity == Severity::Critical;
    match facts.ceph_status() {
        Ok(_) => None,
        Err(_) if findings.iter().any(has_no_quorum) => Some(Outage::new(
            Io::Blocked,
            State::Quorum,
            say!("no quorum: no client can connect; connected ones may go on for a while"),
        )),
        Err(Gap::Unknown(Unknown {
            why: Why::Timeout | Why::Deadline | Why::Unreachable(_) | Why::Failed { .. },
            ..
        })) => Some(Outage::new(Io::Unknown, State::CephAnswers, say!("Ceph could not be queried"))),
        Err(_) => None,
    }
}

/// The images of a pool may keep their data in another.
fn of_pool(pool: &Pool, all: &[&Pool], classes: &[&StorageClass]) -> Service {
    let own = Vec::from_iter(classes.iter().filter(|it| it.parameters.get("pool") == Some(&pool.pool_name)));
    let is_data = |other: &&&Pool| own.iter().any(|it| it.parameters.get("dataPool") == Some(&other.pool_name));
    let kind = match () {
        () if pool.application_metadata.contains_key("cephfs") => Kind::CephFs,
        () if pool.application_metadata.contains_key("rbd") || !own.is_empty() => Kind::Rbd,
        () if pool.application_metadata.contains_key("rgw") => Kind::S3,
        () => Kind::Rados,
    };
    Service::new(kind, &pool.pool_name, all.iter().filter(is_data).map(|it| it.pool).chain([pool.pool]).collect())
}

fn filesystems(facts: &Facts<'_>, pools: &[&Pool], health: Option<&Health>) -> Result<Vec<Service>, Gap> {
    let of_cephfs =
        Vec::from_iter(pools.iter().filter(|it| it.application_metadata.contains_key("cephfs")).map(|it| it.pool));
    let is_raised = |code| health.is_some_and(|it| it.checks.contains_key(code));
    let has_mds = optional(facts.ceph_status())?.is_some_and(|it| !it.fsmap.by_rank.is_empty());
    let is_down = is_raised("MDS_ALL_DOWN") || is_raised("FS_DEGRADED");
    if of_cephfs.is_empty() && !has_mds && !is_down {
        return Ok(Vec::new());
    }
    let pods = if facts.cluster()?.external { Ok(None) } else { optional(facts.mds_pods()) };
    let (dump, pods) = both(optional(facts.fs_dump()), pods)?;
    let Some(dump) = dump else {
        let outage = is_down.then(|| Outage::new(Io::Blocked, State::Mds, say!("a rank has no active MDS")));
        return Ok(vec![Service { outage, ..Service::new(Kind::CephFs, "", of_cephfs) }]);
    };
    let nodes = serving(facts, pods.unwrap_or_default(), "rook-ceph-mds-");
    let service = |map: &MdsMap| {
        let names = |code| {
            let mut details = health.into_iter().filter_map(|it| it.checks.get(code)).flat_map(|it| it.details());
            details.any(|line| map.info.values().any(|it| line.starts_with(&format!("mds.{}(", it.name))))
        };
        let of_health = [
            names("MDS_READ_ONLY").then(|| Outage::new(Io::WritesBlocked, State::Mds, say!("the MDS is read-only"))),
            names("MDS_SLOW_REQUEST")
                .then(|| Outage::new(Io::Stalls, State::MdsKeepsUp, say!("the MDS has slow requests"))),
        ];
        Service {
            outage: Outage::worst(of_mds(map).into_iter().chain(of_health.into_iter().flatten())),
            nodes: nodes
                .get(map.fs_name.as_str())
                .into_iter()
                .flatten()
                .filter(|it| !it.is_empty())
                .map(|it| (*it).to_owned())
                .collect(),
            ..Service::new(
                Kind::CephFs,
                &map.fs_name,
                map.data_pools.iter().copied().chain([map.metadata_pool]).collect(),
            )
        }
    };
    Ok(dump.filesystems.iter().map(|it| service(&it.mdsmap)).collect())
}

fn of_mds(map: &MdsMap) -> Option<Outage> {
    let ranks = Vec::from_iter(map.info.values().filter(|it| it.state != "up:standby-replay"));
    let starting = ranks.iter().find(|it| !["up:active", "up:stopping"].contains(&it.state.as_str()));
    let because = match starting {
        _ if !map.damaged.is_empty() => say!("a rank is damaged"),
        _ if ranks.is_empty() || !map.failed.is_empty() || ranks.iter().any(|it| it.laggy_since.is_some()) => {
            say!("a rank has no active MDS")
        }
        Some(mds) => say!("the MDS is in {}", mds.state),
        None => return None,
    };
    Some(Outage::new(Io::Blocked, State::Mds, because))
}

/// A pool that has the name of no store may serve all of them.
fn stores(facts: &Facts<'_>, pools: &[&Pool]) -> Result<Vec<Service>, Gap> {
    if facts.cluster()?.external {
        return Ok(Vec::new());
    }
    let Some((deployments, pods)) = optional(both(facts.daemon_deployments(), facts.rgw_pods()))? else {
        return Ok(Vec::new());
    };
    let names =
        BTreeSet::from_iter(deployments.iter().filter_map(|it| Some(it.name.strip_prefix(RGW)?.rsplit_once('-')?.0)));
    let (nodes, all_nodes) = (serving(facts, pods, RGW), optional(facts.nodes())?.unwrap_or_default());
    let is_of = |pool: &Pool, store: &str| pool.pool_name.strip_prefix(store).is_some_and(|it| it.starts_with(".rgw."));
    let service = |name: &&str| {
        let of_rgw = pools.iter().filter(|it| it.application_metadata.contains_key("rgw"));
        let own = of_rgw.filter(|pool| is_of(pool, name) || !names.iter().any(|it| is_of(pool, it)));
        let is_own = |deployment: &str| {
            deployment.strip_prefix(RGW).and_then(|it| it.rsplit_once('-')).is_some_and(|(it, _)| it == *name)
        };
        // The name of a pod may be cut, so its Deployment counts too.
        let ready = deployments.iter().filter(|it| is_own(&it.name) && it.ready.0 > 0);
        let is_ready = ready
            .into_iter()
            .any(|it| !pods.iter().any(|pod| pod.is_of_deployment(&it.name) && is_lost(all_nodes, &pod.node)));
        Service {
            outage: (!is_ready && !nodes.contains_key(name))
                .then(|| Outage::new(Io::Blocked, State::Service, say!("no gateway is Ready"))),
            nodes: nodes
                .get(name)
                .into_iter()
                .flatten()
                .filter(|it| !it.is_empty())
                .map(|it| (*it).to_owned())
                .collect(),
            ..Service::new(Kind::S3, name, own.map(|it| it.pool).collect())
        }
    };
    Ok(names.iter().map(service).collect())
}
