//! Backwards: which volumes, and which pods, suffer when an OSD, a node or a pool goes.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::chain::{BROKEN, is_under_way};
use super::find::Goes;
use super::groups::are_all_clean;
use super::sight::{Asking, Known, Sight};
use super::{NAME, State, data};
use crate::check::{Severity, Text};
use crate::checks::ceph::pool_unplaceable::room;
use crate::clean::{SENTENCE, clean};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::osd::osds::is_crush_host;
use crate::facts::{Facts, Select};
use crate::objects::ceph::{FsDump, Health, OsdTree, Pool};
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

/// The effect of the loss, ordered by severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Effect {
    /// A copy, and works on.
    Redundancy,
    /// Fewer than min_size replicas are left, so reads and writes stop.
    Stops,
    /// The last copy.
    LastCopy,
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
        Goes::Nodes(nodes) => ends_quorum(facts, sight, nodes, asking).map_err(&mut see).unwrap_or_default(),
        Goes::Osd(_) | Goes::Pool(_) => false,
    };
    let nodes = if let Goes::Nodes(nodes) = goes { nodes.clone() } else { Vec::new() };
    let health = sight.health.clone().or_else(|_| sight.status.clone().map(|it| &it.health));
    let hanging = if nodes.is_empty() { Vec::new() } else { health.map(hanging).map_err(&mut see).unwrap_or_default() };
    let mut effects = Effects { sight, goes, known: BTreeMap::new(), is_certain: true };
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
        let mut gone = tree.osds().filter(|osd| goes.takes(tree, osd.id)).peekable();
        gone.peek().is_some() && gone.all(|osd| osd.is_down())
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

/// Whether the monitors that are left without those of these nodes are too few.
fn ends_quorum(facts: &Facts<'_>, sight: &Sight<'_>, nodes: &[String], asking: &mut Asking) -> Known<bool> {
    if sight.cluster.external {
        return Ok(false);
    }
    let rows = asking.ask(facts.mon_pods())?;
    let status = sight.status.clone()?;
    let there = rows.iter().filter(|row| nodes.contains(&row.node)).filter_map(|row| row.daemon_id("rook-ceph-mon-"));
    let there: Vec<&str> = there.collect();
    let left = status.quorum_names.iter().filter(|name| !there.contains(&name.as_str())).count();
    Ok(left < status.quorum_names.len() && left * 2 <= status.monmap.num_mons)
}

impl Goes {
    /// Whether this OSD goes with it.
    fn takes(&self, tree: &OsdTree, osd: i64) -> bool {
        match self {
            Self::Osd(id) => *id == osd,
            Self::Nodes(nodes) => tree.host_of(osd).is_some_and(|host| nodes.iter().any(|it| is_crush_host(it, host))),
            Self::Pool(_) => false,
        }
    }
}

/// The effect on each pool, computed once.
struct Effects<'a, 's> {
    sight: &'a Sight<'s>,
    goes: &'a Goes,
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
        let tree = match self.goes {
            Goes::Pool(name) => return Ok((*name == pool.pool_name).then_some(Effect::LastCopy)),
            Goes::Osd(_) | Goes::Nodes(_) => self.sight.tree.clone()?,
        };
        let gone: BTreeSet<i64> = tree.osds().map(|osd| osd.id).filter(|osd| self.goes.takes(tree, *osd)).collect();
        let Ok(groups) = &self.sight.groups else {
            let effect = self.by_rule(pool, tree, &gone)?;
            self.is_certain &= effect.is_none_or(|effect| effect == Effect::Redundancy);
            return Ok(effect);
        };
        let all: BTreeSet<i64> = tree.osds().map(|osd| osd.id).collect();
        let of_group = |acting: &Vec<i64>| {
            let held: Vec<&i64> = acting.iter().filter(|id| all.contains(id)).collect();
            let left = held.iter().filter(|id| !gone.contains(id)).count();
            (left < held.len()).then(|| effect(left, pool))
        };
        Ok(groups
            .iter()
            .filter(|group| group.pool() == Some(pool.pool))
            .filter_map(|group| of_group(&group.acting))
            .max())
    }

    /// Worst case: each failure domain of the rule that is lost costs one replica, as does each with an OSD already down.
    fn by_rule(&self, pool: &Pool, tree: &OsdTree, gone: &BTreeSet<i64>) -> Known<Option<Effect>> {
        let rules = self.sight.rules.clone()?;
        let rule = rules.iter().find(|rule| rule.rule_id == pool.crush_rule);
        let room = rule.and_then(|rule| Some((rule, room(rule, tree, pool.size)?)));
        let Some((rule, room)) = room else {
            return Err(self.sight.groups.as_ref().err().cloned().unwrap_or_else(|| crate::say!("unknown")));
        };
        if !room.osds.iter().any(|osd| gone.contains(osd)) {
            return Ok(None);
        }
        let apart =
            rule.steps.iter().rfind(|step| step.op.starts_with("choose")).map_or("osd", |step| step.kind.as_str());
        let is_settled = are_all_clean(&self.sight.status);
        let is_down = |id: i64| !is_settled && tree.osds().any(|osd| osd.id == id && osd.is_down());
        let lost = room.osds.iter().filter(|osd| gone.contains(osd) || is_down(**osd));
        let lost: BTreeSet<String> =
            lost.map(|osd| tree.bucket_of(*osd, apart).map_or_else(|| osd.to_string(), str::to_owned)).collect();
        Ok(Some(effect(pool.size.saturating_sub(lost.len()), pool)))
    }
}

fn effect(left: usize, pool: &Pool) -> Effect {
    match left {
        0 => Effect::LastCopy,
        left if left < pool.min_size => Effect::Stops,
        _ => Effect::Redundancy,
    }
}
