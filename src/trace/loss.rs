//! Backwards: which volumes, and which pods, suffer when an OSD, a node or a pool goes.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::chain::{BROKEN, is_under_way};
use super::find::Goes;
use super::sight::{Asking, Known, Sight};
use super::{NAME, State, data};
use crate::check::{Severity, Text};
use crate::clean::{SENTENCE, clean};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::facts::{Facts, Select};
use crate::impact::placement::{Effect, Placement};
use crate::impact::quorum::Quorum;
use crate::objects::ceph::{FsDump, Health, Pool};
use crate::objects::kube::{PersistentVolume, Pod};

/// The impact of losing it.
#[derive(Debug)]
pub struct Loss {
    /// `osd.7`, `node/w2`, `pool/kube`
    pub what: String,
    /// Whether it is already down: the current state is reported.
    pub is_down: bool,
    /// Those that suffer, the worst first.
    pub volumes: Vec<Hit>,
    /// False if the placement groups were not listed; the worst case is then reported.
    pub is_certain: bool,
    /// The monitors left are too few, and everything stops.
    pub ends_quorum: bool,
    /// The pools that would have too few replicas for I/O, whether or not a volume uses them.
    pub pools: Vec<String>,
    /// Ceph's messages about I/O that hangs already. An unmount then hangs too, and with it a drain.
    pub hanging: Vec<String>,
    /// The nodes that go down; empty for an OSD or a pool.
    pub nodes: Vec<String>,
    /// What else in the diagnosis speaks against taking these nodes down.
    pub objections: Vec<(Severity, Text)>,
    /// Pods with volumes that run on the node.
    pub pods_there: Vec<String>,
    /// Missing data, which may hide further impact.
    pub blind: Vec<Text>,
}

/// A volume that suffers.
#[derive(Debug, Serialize)]
pub struct Hit {
    /// `namespace/name` of the PVC; of a volume without one the PersistentVolume.
    pub claim: String,
    pub effect: Effect,
    pub pools: Vec<String>,
    pub pods: Vec<String>,
}

impl Loss {
    /// Critical if I/O stops or hangs; healthy if nothing speaks against it and no data is missing.
    pub fn state(&self) -> State {
        let stops = self.ends_quorum || self.volumes.iter().any(|hit| hit.effect > Effect::Redundancy);
        match self.objections.iter().map(|(severity, _)| *severity).max() {
            _ if stops || !self.pools.is_empty() || !self.hanging.is_empty() => BROKEN,
            Some(severity) => State::NotWell(severity),
            None if self.blind.is_empty() => State::Well,
            None => State::Unknown,
        }
    }
}

/// Muted codes count too.
fn hanging(health: &Health) -> Vec<String> {
    let blocks = |code: &str, message: &str| match code {
        "OSD_FULL" | "POOL_FULL" | "PG_AVAILABILITY" | "MDS_ALL_DOWN" | "FS_DEGRADED" => true,
        "OSDMAP_FLAGS" => message.contains("pause"),
        _ => false,
    };
    let blocking = health.checks.iter().filter(|(code, it)| blocks(code, &it.summary.message));
    blocking.map(|(code, it)| clean(&format!("{} ({code})", it.summary.message), SENTENCE)).collect()
}

pub(super) fn loss(facts: &Facts<'_>, sight: &Sight<'_>, goes: &Goes, asking: &mut Asking) -> Loss {
    let mut gaps: Vec<Text> = Vec::new();
    let mut see = |why: Text| {
        if !gaps.iter().any(|known| known.english() == why.english()) {
            gaps.push(why)
        }
    };
    let volumes = asking.ask(facts.list::<PersistentVolume>(None, Select::all()));
    let volumes = volumes.map_err(&mut see).unwrap_or_default();
    let is_only = asking.ask(facts.ceph_clusters()).is_ok_and(|clusters| clusters.len() == 1);
    let is_here = |volume: &&PersistentVolume| {
        let id = volume.spec.csi.volume_attributes.get("clusterID");
        is_ceph_driver(&volume.spec.csi.driver) && (is_only || id.is_none_or(|id| *id == sight.cluster.ns))
    };
    let volumes: Vec<&PersistentVolume> = volumes.iter().filter(is_here).collect();
    let on_files = volumes.iter().any(|volume| volume.spec.csi.volume_attributes.contains_key("fsName"));
    let filesystems = on_files.then(|| asking.ask(facts.fs_dump()));
    let ends_quorum = match goes {
        Goes::Nodes(nodes) if !sight.cluster.external => {
            asking.ask(Quorum::read(facts)).map_err(&mut see).is_ok_and(|it| it.ends_without_nodes(nodes))
        }
        _ => false,
    };
    let nodes = if let Goes::Nodes(nodes) = goes { nodes.clone() } else { Vec::new() };
    let health = sight.health.clone().or_else(|_| sight.status.clone().map(|it| &it.health));
    let hanging = if nodes.is_empty() { Vec::new() } else { health.map(hanging).map_err(&mut see).unwrap_or_default() };
    let placement = asking.ask(Placement::read(facts, true));
    let gone = placement.as_ref().map(|it| osds(goes, it)).unwrap_or_default();
    let mut effects =
        Effects { sight, goes, placement: &placement, gone: &gone, known: BTreeMap::new(), is_certain: true };
    let mut hits = Vec::new();
    for volume in &volumes {
        let (pools, effect) = match effects.of(volume, filesystems.as_ref()) {
            Ok(known) => known,
            Err(why) => {
                see(why);
                continue;
            }
        };
        let effect = if ends_quorum { effect.max(Some(Effect::Stops)) } else { effect };
        let pvc = &volume.spec.claim_ref;
        let pvc = match pvc.name.as_str() {
            "" => volume.metadata.name.clone(),
            name => format!("{}/{name}", pvc.namespace),
        };
        hits.extend(effect.map(|effect| Hit { claim: clean(&pvc, 2 * NAME), pools, pods: Vec::new(), effect }));
    }
    let mut pools = Vec::new();
    if !matches!(goes, Goes::Pool(_)) {
        for pool in sight.pools.clone().map_err(&mut see).into_iter().flatten() {
            let effect = effects.known(pool).map_err(&mut see).ok().flatten();
            pools.extend((effect > Some(Effect::Redundancy)).then(|| clean(&pool.pool_name, NAME)));
        }
    }
    let is_certain = effects.is_certain;
    let namespaces: BTreeSet<&str> = volumes.iter().map(|volume| volume.spec.claim_ref.namespace.as_str()).collect();
    let namespaces = namespaces.into_iter().filter(|ns| !ns.is_empty());
    let pods = asking.ask(facts.each(namespaces, |facts, ns| facts.list::<Pod>(Some(*ns), Select::all())));
    let mut pods_there = Vec::new();
    if let Ok(pods) = pods.map_err(&mut see) {
        pods.blind.iter().for_each(|unknown| see(unknown.fact.text()));
        let pvcs: BTreeSet<String> =
            volumes.iter().map(|it| format!("{}/{}", it.spec.claim_ref.namespace, it.spec.claim_ref.name)).collect();
        for pod in pods.seen.iter().flat_map(|(_, pods)| pods.iter()).filter(|pod| is_under_way(pod)) {
            let ns = &pod.metadata.namespace;
            let name = format!("{ns}/{}", pod.metadata.name);
            let mounts: Vec<String> = pod.claims().map(|pvc| format!("{ns}/{pvc}")).collect();
            hits.iter_mut().filter(|hit| mounts.contains(&hit.claim)).for_each(|hit| hit.pods.push(name.clone()));
            if nodes.contains(&pod.spec.node_name) && mounts.iter().any(|it| pvcs.contains(it)) {
                pods_there.push(name);
            }
        }
    }
    hits.sort_by(|one, other| other.effect.cmp(&one.effect).then_with(|| one.claim.cmp(&other.claim)));
    let what = match goes {
        Goes::Osd(osd) => format!("osd.{osd}"),
        Goes::Nodes(nodes) => format!("node/{}", nodes.join(",")),
        Goes::Pool(pool) => format!("pool/{pool}"),
    };
    let is_down = sight.tree.as_ref().is_ok_and(|tree| {
        !gone.is_empty() && tree.osds().filter(|osd| gone.contains(&osd.id)).all(|osd| osd.is_down())
    });
    Loss {
        what,
        is_down,
        volumes: hits,
        is_certain,
        ends_quorum,
        pools,
        hanging,
        nodes,
        objections: Vec::new(),
        pods_there,
        blind: gaps,
    }
}

/// The OSDs that go with it.
fn osds(goes: &Goes, placement: &Placement<'_>) -> BTreeSet<i64> {
    match goes {
        Goes::Osd(id) => [*id].into(),
        Goes::Nodes(nodes) => placement.osds_on(nodes),
        Goes::Pool(_) => BTreeSet::new(),
    }
}

/// The effect on each pool, computed once.
struct Effects<'a, 's> {
    sight: &'a Sight<'s>,
    goes: &'a Goes,
    placement: &'a Known<Placement<'s>>,
    gone: &'a BTreeSet<i64>,
    known: BTreeMap<i64, Known<Option<Effect>>>,
    is_certain: bool,
}

impl<'s> Effects<'_, 's> {
    /// Of a volume, whose objects lie in all placement groups of its pools: the worst of any.
    fn of(
        &mut self,
        volume: &PersistentVolume,
        fs: Option<&Known<&'s FsDump>>,
    ) -> Known<(Vec<String>, Option<Effect>)> {
        let mut worst = None;
        let mut names = Vec::new();
        for pool in data::pools(self.sight, &volume.spec.csi.volume_attributes, fs)? {
            let effect = self.known(pool)?;
            names.extend(effect.map(|_| clean(&pool.pool_name, NAME)));
            worst = worst.max(effect);
        }
        Ok((names, worst))
    }

    fn known(&mut self, pool: &Pool) -> Known<Option<Effect>> {
        if let Some(known) = self.known.get(&pool.pool) {
            return known.clone();
        }
        let effect = self.of_pool(pool);
        self.known.insert(pool.pool, effect.clone());
        effect
    }

    fn of_pool(&mut self, pool: &Pool) -> Known<Option<Effect>> {
        if let Goes::Pool(name) = self.goes {
            return Ok((*name == pool.pool_name).then_some(Effect::LastCopy));
        }
        let placement = self.placement.as_ref().map_err(Text::clone)?;
        let unread = || self.sight.groups.as_ref().err().cloned().unwrap_or_else(|| crate::say!("unknown"));
        let effect = placement.effect(pool, self.gone).ok_or_else(unread)?;
        self.is_certain &= placement.is_exact() || effect <= Some(Effect::Redundancy);
        Ok(effect)
    }
}
