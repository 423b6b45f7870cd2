mod out_of_service;

use super::pool_unplaceable::{resize, room};
use super::{old_pg_states, pg_of, pg_states, places, pool_names, pools_of};
use crate::action::CephTask;
use crate::check;
use crate::check::Basis;
use crate::check::FixKind;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::check::{Cause, Joint, Summary};
use crate::cluster::ceph::crush::rule_of;
use crate::cluster::ceph::health::unless_muted;
use crate::cluster::node::maintenance::in_maintenance;
use crate::cluster::osd::osds::{is_crush_host, names};
use crate::cluster::rook::operator::restart;
use crate::cure::commands::{ceph, ceph_task};
use crate::facts::{Facts, Gap, Settled, both, known, optional};
use crate::findings::changed_options;
use crate::objects::ceph::{HealthCheck, OsdTree, PgMap, Pool, Status};
use crate::operation::CephChange;
use crate::say;

check! {
    /// # What it finds
    /// PGs have fewer replicas than their pool requires.
    ///
    /// # What it looks at
    /// The health code PG_DEGRADED: placement groups with fewer replicas than their pool requires, by pool, and whether
    /// Ceph is recovering them. If it is not, although all OSDs are up: which OSDs are out, and whether each pool's
    /// rule can place its replicas.
    ///
    /// # Why it matters
    /// The data can be read and written, but the next failure may make it unavailable. While PGs are recovering, the
    /// remedy is to wait. PGs that stay undersized with no OSD down have too few failure domains for their pool's size.
    ///
    /// # Confirm by hand
    /// `ceph -s`, `ceph pg dump_stuck undersized degraded`.
    ///
    /// # Fix
    /// Bring the OSDs back, or wait for recovery. While a node is drained for maintenance this is informational. Do
    /// nothing that takes more OSDs down until the PGs are clean. If an option that someone changed is holding up
    /// recovery, the finding names it.
    ///
    /// # References
    /// Ceph: health code PG_DEGRADED, "Monitoring OSDs and PGs".
    "CEPH004" "pgs-degraded" Ceph,
    needs: [Discovery, CephClusters, CephHealth, CephStatus, Pools, Nodes,  OsdTree, CrushRules, Objects],
    breaks: Replicas,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, status) = both(facts.ceph_health(), facts.ceph_status())?;
    let Some(code) = health.checks.get("PG_DEGRADED") else {
        return Ok(Answered::passed().blind(old_pg_states(facts, status)?));
    };
    let cluster = facts.cluster()?;
    let mut gaps = Vec::new();
    let all = known(facts.pools().settled()?, &mut gaps).map(Vec::as_slice).unwrap_or_default();
    let pools = pools_of(code.details(), all);
    let which = pool_names(&pools);
    let recovers = status.pgmap.pgs_by_state.iter().any(|state| is_recovering(&state.state_name));
    let mut why = Cause::Unstated;
    let summary = if recovers {
        say!("replicas are being restored in {}: {}", which, code.summary.message)
            .with_headline(say!("replicas are being restored in {}", which))
    } else {
        say!("replicas are missing in {}: {}", which, code.summary.message)
            .with_headline(say!("replicas are missing in {}", which))
    };
    let affected: Vec<&Pool> = all.iter().filter(|pool| pools.contains_key(pool.pool_name.as_str())).collect();

    let remedy = if recovers {
        Remedy::advice(say!(
            "wait for recovery, and do not take down any more OSDs until the placement groups are clean"
        ))
    } else if status.osdmap.num_up_osds == status.osdmap.num_osds {
        let (short, remedy) = at_rest(facts, code, &affected)?;
        if let Some((pool, room)) = short {
            let unplaced =
                say!("pool {} has size {}, but its CRUSH rule can place only {}", pool.pool_name, pool.size, room);
            why = Cause::Own(Joint::Because, unplaced);
        }
        Remedy { basis: if short.is_some() { Basis::Tested } else { Basis::Likely }, ..remedy }
    } else if let Some((cause, remedy)) = out_of_service::cause(&facts.fresh(), &affected)? {
        why = Cause::Own(Joint::Because, cause);
        remedy
    } else {
        Remedy::advice(say!(
            "bring back the OSDs that are down, and do not take down any more until the placement groups are clean"
        ))
    };
    let severity = if is_planned(facts, status)? { Severity::Info } else { Severity::Warning };
    let finding = Finding::new(
        unless_muted(code, severity),
        ObjectRef::cluster(cluster),
        Summary::from(summary).with(why),
        remedy,
    )
    .at(places(&pools))
    .evidence([Evidence::ceph("health detail", &code.summary.message)])
    .evidence(code.details().take(3).map(|detail| Evidence::ceph("health detail", detail)))
    .evidence([pg_states(status)]);
    let finding = if finding.severity > Severity::Info && is_slow(&status.pgmap) {
        changed_options::blamed(facts, "PG_DEGRADED", finding.summary.sentence(), None, finding)?
    } else {
        finding
    };
    Ok(Answered::judged(vec![finding]).blind(gaps))
}

/// A pool that its rule cannot place, and how many replicas it can.
type Unplaceable<'p> = (&'p Pool, usize);

/// All OSDs are up and nothing is copied: the rules of these pools are compared with the OSDs that are in. Beside the
/// remedy, a pool that does not fit although no OSD is out, and how many replicas do.
fn at_rest<'p>(
    facts: &Facts<'_>,
    code: &HealthCheck,
    pools: &[&'p Pool],
) -> Result<(Option<Unplaceable<'p>>, Remedy), Gap> {
    let cluster = facts.cluster()?;
    let (tree, rules) = both(optional(facts.osd_tree()), optional(facts.crush_rules()))?;
    let out = tree.into_iter().flat_map(OsdTree::osds).filter(|osd| osd.reweight == 0.0);
    let out: Vec<i64> = out.map(|osd| osd.id).take(8).collect();
    let replicas = |pool: &&Pool| Some(room(rule_of(pool, rules?)?, tree?, pool.size)?.copies);
    let short = pools.iter().find_map(|pool| Some((*pool, replicas(pool).filter(|replicas| *replicas < pool.size)?)));
    let is_roomy = short.is_none() && !pools.is_empty() && pools.iter().all(|pool| replicas(pool).is_some());
    // `backfill_toofull` and `recovery_unfound` have health codes of their own.
    let mut idle = code.details().filter(|detail| !detail.contains("toofull") && !detail.contains("unfound"));
    let advice =
        |way: Text| Remedy::advice(say!("{}. Do not take down any OSD until the placement groups are clean", way));
    if let Some(pg) = idle.find_map(pg_of).filter(|_| is_roomy) {
        let way = say!(
            "all OSDs are up, and the rules can place every replica: unset any flag that blocks recovery, or re-peer the PGs"
        );
        let repeer = ceph_task(cluster, CephTask::RepeerPg(pg.into()));
        return Ok((None, advice(way).step(repeer.when("if no flag holds recovery"))));
    }
    if !out.is_empty() && !is_roomy {
        let way = say!("all OSDs are up, but some are out ({}): mark the healthy ones in", names(out.iter().copied()));
        let commands = out.iter().map(|osd| ceph(cluster, CephChange::MarkIn(osd.to_string())));
        return Ok((None, advice(way).steps(commands.map(|take_in| take_in.when("if it is healthy")))));
    }
    let remedy = advice(match short {
        Some((pool, replicas)) => {
            say!(
                "add OSDs: the rule of pool {} can place only {} of its {} replicas",
                pool.pool_name,
                replicas,
                pool.size
            )
        }
        None => say!("all OSDs are up: free up space on the full ones, and add OSDs where a replica cannot be placed"),
    });
    let rescan = (!cluster.external).then(|| restart(&cluster.operator_ns).when("when new disks are in"));
    // Fewer replicas than Ceph's default are not offered for a pool that may only be waiting for a host.
    let resize = short.filter(|(_, replicas)| *replicas >= 3).map(|(pool, replicas)| resize(facts, pool, replicas));
    let resize = resize.transpose()?.flatten();
    let fix = if resize.is_some() { FixKind::Guided } else { remedy.fix };
    Ok((short, Remedy { fix, ..remedy }.steps(resize).steps(rescan)))
}

/// Whether it will last more than half a day, or does not go on at all.
fn is_slow(map: &PgMap) -> bool {
    const LONG: f64 = 12.0 * 3600.0;
    let left = (map.degraded_objects + map.misplaced_objects) as f64;
    left > LONG * map.recovering_objects_per_sec
}

/// Whether all down OSDs are on nodes under maintenance.
fn is_planned(facts: &Facts<'_>, status: &Status) -> Result<bool, Gap> {
    let nodes = in_maintenance(facts)?;
    if nodes.is_empty() || status.osdmap.num_up_osds == status.osdmap.num_osds {
        return Ok(false);
    }
    // Without the tree, the down OSDs are unknown, so the warning stays.
    let Ok(tree) = facts.osd_tree().settled()? else { return Ok(false) };
    let mut down = tree.osds().filter(|osd| osd.is_down());
    Ok(down.all(|osd| tree.host_of(osd.id).is_some_and(|host| nodes.iter().any(|node| is_crush_host(node, host)))))
}

/// Replicas are being created or queued; `backfill_toofull` and `recovery_unfound` need intervention.
fn is_recovering(state: &str) -> bool {
    let words = ["recovering", "recovery_wait", "backfilling", "backfill_wait", "backfill"];
    state.split('+').any(|word| words.contains(&word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_stuck_does_not_recover() {
        assert!(is_recovering("active+undersized+degraded+remapped+backfill_wait"));
        assert!(is_recovering("active+recovering+degraded"));
        assert!(!is_recovering("active+undersized+degraded+remapped+backfill_toofull"));
        assert!(!is_recovering("active+recovery_unfound+degraded"));
    }
}
