//! Clean PGs that stay on OSDs which CRUSH no longer chooses, as it finds no other. Ceph reports HEALTH_OK.

use std::collections::{BTreeMap, BTreeSet};

use super::room;
use crate::action::Movement;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::ceph::crush::rule_of;
use crate::cluster::names::is_name;
use crate::cluster::osd::osds::names;
use crate::cure::commands::ceph_command;
use crate::facts::{Cluster, Facts, Gap, both};
use crate::lang::listed;
use crate::objects::ceph::{CrushRule, OsdTree, Pg, Pool};
use crate::reads::is_unrecorded;
use crate::say;
use crate::shell::Command;

/// By pool, the OSDs that keep a replica for which CRUSH has no place.
type Kept = BTreeMap<i64, BTreeSet<i64>>;

/// The value of an unfilled slot.
const NONE: i64 = 0x7fff_ffff;

/// `None` also if an OSD is down or out, which other checks report.
pub(super) fn finding(facts: &Facts<'_>) -> Result<Option<Finding>, Gap> {
    let (pools, (rules, tree)) = both(facts.pools(), both(facts.crush_rules(), facts.osd_tree()))?;
    if tree.osds().any(|it| it.is_down() || it.reweight == 0.0) {
        return Ok(None);
    }
    let fits = |pool: &Pool| {
        rule_of(pool, rules).and_then(|it| room(it, tree, pool.size)).is_some_and(|it| it.copies >= pool.size)
    };
    let (cluster, pgs) = match facts.fresh().placement_groups() {
        // Without the list, a bundle still shows whether every rule has room.
        Err(Gap::Unknown(unknown)) if is_unrecorded(&unknown) && pools.iter().all(fits) => return Ok(None),
        pgs => (facts.cluster()?, pgs?),
    };
    let (mut kept, mut example) = (Kept::new(), None);
    for pg in pgs.iter().filter(|it| is_stuck(it)) {
        let Some(pool) = pg.pool() else { continue };
        kept.entry(pool).or_default().extend(pg.acting.iter().filter(|it| **it != NONE && !pg.up.contains(it)));
        example.get_or_insert(pg);
    }
    let stuck = Vec::from_iter(pools.iter().filter(|it| kept.contains_key(&it.pool)));
    let (Some(pg), Some(pool)) = (example, stuck.first()) else { return Ok(None) };
    let symptom = say!("PGs of {} of {} pools stay remapped", stuck.len(), pools.len());
    let (object, rule) = (ObjectRef::cluster(cluster), rule_of(pool, rules));
    let finding = Finding::warning(object, symptom.clone(), Remedy::advice(say!("")));
    let placed = rule.and_then(|it| room(it, tree, pool.size));
    // With more hosts outside than replicas are missing, the pool was moved to a root that is too small.
    let missing = placed.as_ref().map_or(0, |it| pool.size.saturating_sub(it.copies));
    let outside = rule.and_then(|it| outside(it, tree, &kept[&pool.pool])).filter(|it| it.hosts.len() <= missing);
    let finding = match (outside, placed) {
        (Some(outside), _) => {
            let can_move = can_move(tree, &Vec::from_iter(pools.iter().filter_map(|it| rule_of(it, rules))), &outside);
            of_other_root(cluster, tree, &outside, can_move, finding)
        }
        (None, Some(room)) if room.copies < pool.size => {
            let cause = say!(
                "pool {} needs {} replicas, each on a different {}, but its rule can place only {}",
                pool.pool_name,
                pool.size,
                room.domain,
                room.copies
            );
            let remedy = say!(
                "add OSDs that the rule can use, or restore the earlier failure domain and device class of the pool and its OSDs"
            );
            Finding { summary: finding.summary.clone().because(cause), remedy: Remedy::proved(remedy), ..finding }
        }
        (None, _) => {
            let remedy =
                Remedy::open(say!("compare the rule of pool {} with the weights in the CRUSH map", pool.pool_name));
            let remedy = remedy.step(Command::reads(ceph_command(cluster, "osd df tree")));
            Finding { remedy, ..finding }.symptom()
        }
    };
    let seen = format!("{} {}: up {:?}, acting {:?}", pg.pgid, pg.state, pg.up, pg.acting);
    let finding = finding.detail("remapped").at(stuck.iter().map(|it| Place::Pool(it.pool_name.clone())));
    Ok(Some(finding.evidence([Evidence::ceph("pg dump pgs_brief", seen)])))
}

/// After a backfill a PG is clean and remapped for a moment too, but CRUSH has chosen all its OSDs.
fn is_stuck(pg: &Pg) -> bool {
    let filled = |osds: &[i64]| osds.iter().filter(|it| **it != NONE).count();
    pg.state.contains("clean+remapped") && (1..filled(&pg.acting)).contains(&filled(&pg.up))
}

/// OSDs in another root than the one that a rule takes.
struct Outside<'t> {
    osds: Vec<i64>,
    hosts: BTreeSet<&'t str>,
    root: &'t str,
    taken: &'t str,
}

fn taken(rule: &CrushRule) -> impl Iterator<Item = &str> {
    rule.steps.iter().filter(|it| it.op == "take").filter_map(|it| it.item_name.split('~').next())
}

fn outside<'t>(rule: &'t CrushRule, tree: &'t OsdTree, osds: &BTreeSet<i64>) -> Option<Outside<'t>> {
    let [taken] = Vec::from_iter(taken(rule))[..] else { return None };
    tree.nodes.iter().find(|it| it.name == taken && it.kind == "root")?;
    let root = osds.iter().find_map(|it| tree.bucket_of(*it, "root").filter(|root| *root != taken))?;
    let osds = Vec::from_iter(osds.iter().copied().filter(|it| tree.bucket_of(*it, "root") == Some(root)));
    let hosts = osds.iter().map(|it| tree.host_of(*it)).collect::<Option<_>>()?;
    Some(Outside { osds, hosts, root, taken })
}

/// Whether no pool uses the hosts where they are, and the rules of the other root need no rack or zone above them.
fn can_move(tree: &OsdTree, used: &[&CrushRule], Outside { hosts, taken: root, .. }: &Outside<'_>) -> bool {
    let buckets = BTreeSet::from_iter(used.iter().flat_map(|it| taken(it)));
    let mut in_use = buckets.iter().flat_map(|it| tree.osds_below(it)).filter_map(|it| tree.host_of(it.id));
    let steps = used.iter().filter(|it| taken(it).any(|it| it == *root)).flat_map(|it| &it.steps);
    let is_by_host =
        steps.filter(|it| it.op.starts_with("choose")).all(|it| ["host", "osd"].contains(&it.kind.as_str()));
    // A bucket that an OSD has left may still have other OSDs of its node, which would then count as two hosts.
    let is_split = |host: &str| {
        let others = tree.nodes.iter().filter(|it| it.kind == "host" && it.name != host && !it.children.is_empty());
        others.map(|it| it.name.split('.').next()).any(|it| it == host.split('.').next())
    };
    is_by_host
        && is_name(root)
        && in_use.all(|it| !hosts.contains(it))
        && hosts.iter().all(|it| is_name(it) && !is_split(it))
}

/// An OSD stays in its host at its next start, wherever that host is. So the hosts are moved, and not the OSDs.
fn of_other_root(
    cluster: &Cluster,
    tree: &OsdTree,
    outside: &Outside<'_>,
    can_move: bool,
    finding: Finding,
) -> Finding {
    let Outside { osds, hosts, root, taken: wanted } = outside;
    let cause = say!("{} is in CRUSH root {}, and the rule takes root {}", names(osds.iter().copied()), *root, *wanted);
    let remedy = Remedy::proved(say!(
        "move host {} into root {}, or give the pools the root {} if their data belongs there. Do not move the OSD alone: it returns to its host at every start",
        listed(hosts.iter().copied()),
        *wanted,
        *root
    ));
    let moves = hosts.iter().map(|it| ceph_command(cluster, &format!("osd crush move {it} root={wanted}")));
    let moves = Command::disrupts(Vec::from_iter(moves).join(" && ")).moving([Movement::Unpredictable]);
    let moves = if cluster.external { moves.on_external_ceph() } else { moves };
    let moves = moves.when(format!("if it belongs in root {wanted}, and no host there is the same machine"));
    let seen = osds.iter().take(4).map(|it| {
        Evidence::ceph("osd tree", format!("osd.{it}: root {root}, host {}", tree.host_of(*it).unwrap_or("none")))
    });
    let remedy = remedy.steps(can_move.then_some(moves));
    Finding { summary: finding.summary.clone().because(cause), remedy, ..finding }.evidence(seen)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pg_is_stuck_only_if_crush_finds_too_few_osds() {
        for (state, up, expected) in [
            ("active+clean+remapped", vec![2, 0], true),
            ("active+clean+remapped", vec![2, NONE, 0], true),
            ("active+clean+remapped", vec![2, 0, 3], false),
            ("active+remapped+backfilling", vec![2, 0], false),
        ] {
            let pg = Pg { state: state.into(), up, acting: vec![2, 0, 1], ..Pg::default() };
            assert_eq!(is_stuck(&pg), expected, "{pg:?}");
        }
    }
}
