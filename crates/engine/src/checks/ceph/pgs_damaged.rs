mod bad_replica;

use std::collections::BTreeSet;

use self::bad_replica::bad_copy;
use super::{of_codes, pg_of, places, pool_names, pools_of};
use crate::action::{CephTask, Mutation};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, Severity, Text};
use crate::cluster::ceph::health::{acting, raised};
use crate::cure::ceph_commands::mark_out;
use crate::cure::commands::{ceph_call, ceph_task, data_call};
use crate::facts::{Facts, Gap, Settled, Unknown, known};
use crate::lang::{Listed, clauses, listed};
use crate::objects::ceph::{Health, HealthCheck, OsdTree};
use crate::objects::kube::Deployment;
use crate::say;
use crate::shell::{Command, Effect};

check! {
    /// # What it finds
    /// Objects are unfound, or their replicas differ or cannot be read.
    ///
    /// # What it looks at
    /// The health codes PG_DAMAGED and OSD_SCRUB_ERRORS (replicas of an object differ or cannot be read) and
    /// OBJECT_UNFOUND (no available OSD has the newest replica), by placement group and pool.
    ///
    /// # Why it matters
    /// The data itself is affected. An inconsistent replica usually means a failing disk, and `pg repair` does not ask
    /// which replica is correct: it takes the authoritative one, after which there is no way to tell. Reads and writes
    /// of an unfound object hang; it is usually on an OSD that is down, and comes back with it.
    ///
    /// # Confirm by hand
    /// `ceph health detail`; `rados list-inconsistent-obj <pg> --format=json-pretty`; `ceph pg <pg> list_unfound`.
    /// Not observable from the API: on the host of each OSD of the acting set run `dmesg` and `smartctl -a`.
    ///
    /// # Fix
    /// Inconsistent replicas: find the OSD that reports the read error, and check its disk. A repair can overwrite the
    /// good replica with a bad one: use `pg repair` only if a single OSD has bad replicas. An unfound object: bring
    /// back every OSD that may have it. `mark_unfound_lost` gives up on the data; this tool never suggests it as a
    /// command.
    ///
    /// # References
    /// Ceph: health codes PG_DAMAGED, OBJECT_UNFOUND; "Repairing PG Inconsistencies", "Troubleshooting PGs".
    "CEPH005" "pgs-damaged" Ceph,
    needs: [Discovery, CephClusters, CephHealth, Pools, OsdTree, OsdPods, Objects, Logs],
    breaks: Replicas,
}

/// PG_DAMAGED covers both kinds; the states in its details distinguish them.
const CODES: &[&str] = &["PG_DAMAGED", "OSD_SCRUB_ERRORS", "OBJECT_UNFOUND"];
const UNFOUND: &str = "unfound";
/// OSDs that are down and of which the Deployment is read.
const LOOKED_AT: usize = 4;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let health = facts.ceph_health()?;
    let codes = raised(health, CODES);
    let groups = |unfound: bool| -> BTreeSet<&str> {
        let details = codes.iter().flat_map(|(_, code)| code.details());
        details.filter(|text| text.contains(UNFOUND) == unfound).filter_map(pg_of).collect()
    };
    let (differing, unfound) = (groups(false), groups(true));
    let is_raised = |code: &str| health.checks.contains_key(code);
    let is_unfound = !unfound.is_empty() || is_raised("OBJECT_UNFOUND");
    let mut findings = Vec::new();
    let mut gaps = Vec::new();
    // Damage without details is one of the two kinds, so the code still applies.
    if !differing.is_empty() || is_raised("OSD_SCRUB_ERRORS") || is_raised("PG_DAMAGED") && !is_unfound {
        findings.push(inconsistent(facts, health, &differing, &mut gaps)?);
    }
    if is_unfound {
        findings.push(not_found(facts, health, &unfound, &mut gaps)?);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn inconsistent(
    facts: &Facts<'_>,
    health: &Health,
    groups: &BTreeSet<&str>,
    gaps: &mut Vec<Unknown>,
) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    let codes = raised(health, &["PG_DAMAGED", "OSD_SCRUB_ERRORS"]);
    let (pools, names) = pools(facts, &codes, groups, gaps)?;
    let finding = |summary, remedy| {
        of_codes(cluster, Severity::Critical, &codes, summary, remedy).detail("inconsistent").at(pools.clone())
    };
    // Until the bad replica is known, a repair may overwrite the good one.
    let blind_repair = |group: &str| ceph_call(Effect::Destroys, cluster, &format!("pg repair {group}"));
    let shown = groups.iter().copied().take(3);
    if let Some((osd, count, line)) = failing_disk(health, groups) {
        let summary = say!(
            "the disk of osd.{} is failing ({} reads had to be repaired): object replicas in {} are inconsistent or unreadable",
            osd,
            count,
            names
        );
        let remedy = Remedy::proved(say!(
            "replace the disk of osd.{}: mark the OSD out, wait until all placement groups are active+clean and safe-to-destroy passes, then remove it and install a new disk. A repair helps only until the next scrub; it restores the replicas for now",
            osd
        ))
        .step(mark_out(cluster, &format!("osd.{osd}")).when("to replace the disk"));
        let remedy = remedy.steps(shown.map(|group| blind_repair(group).when("for now")));
        let remedy = remedy.step(
            ceph_call(Effect::Reads, cluster, &format!("osd safe-to-destroy {osd}")).when("when all are active+clean"),
        );
        return Ok(finding(summary, remedy)
            .at([Place::daemon("osd", osd)])
            .evidence([Evidence::ceph("health detail", line)]));
    }
    let details: Vec<&str> = codes.iter().flat_map(|(_, code)| code.details()).collect();
    if let Some(bad) = bad_copy(facts, &details)? {
        let summary = say!("only osd.{} has bad replicas in {}: {}", bad.osd, names, bad.why);
        let remedy = Remedy::proved(say!(
            "run ceph pg repair, which rewrites the bad replicas from the good ones. Then check the disk of osd.{} (SMART, its host's kernel log): after a read error, replace it if more follow",
            bad.osd
        ));
        let remedy = remedy.steps(shown.map(|group| match bad.groups.iter().any(|it| it == group) {
            true => ceph_task(cluster, CephTask::RepairPg(group.into())),
            false => blind_repair(group),
        }));
        return Ok(finding(summary, remedy).at([Place::daemon("osd", bad.osd)]).evidence(bad.evidence));
    }
    let mut remedy = Remedy::proved(say!("first find the OSD with the bad replica: the list shows errors for its shard; SMART and its host's kernel log show more").then_losing(say!("a repair can overwrite the good replica with a bad one, so back up the data first"),say!("Run ceph pg repair with the PG ID only if a single OSD has bad replicas")));
    for group in groups.iter().take(3) {
        remedy = remedy.step(data_call(
            Effect::Reads,
            facts,
            &format!("rados list-inconsistent-obj {group} --format=json-pretty"),
        )?);
    }
    let repairs = shown.chain(groups.is_empty().then_some("<pg>")).map(blind_repair);
    let remedy = remedy.steps(repairs.map(|it| it.when("only if a single OSD has bad replicas")));
    Ok(finding(say!("object replicas in {} are inconsistent or unreadable: {}", names, told(&codes)), remedy))
}

/// An OSD whose disk has failed to read again and again, how often, and the line: `osd.4 had 14 reads repaired`. None if
/// damaged groups lie elsewhere, too.
fn failing_disk<'h>(health: &'h Health, groups: &BTreeSet<&str>) -> Option<(i64, &'h str, &'h str)> {
    let (osd, count, line) = health.checks.get("OSD_TOO_MANY_REPAIRS")?.details().find_map(|line| {
        let (osd, rest) = line.strip_prefix("osd.")?.split_once(" had ")?;
        Some((osd.parse().ok()?, rest.split_whitespace().next()?, line))
    })?;
    let details = raised(health, CODES).into_iter().flat_map(|(_, code)| code.details());
    let mut damaged = details.filter(|detail| pg_of(detail).is_some_and(|group| groups.contains(group)));
    damaged.all(|detail| acting(detail).any(|id| id == osd)).then_some((osd, count, line))
}

fn not_found(
    facts: &Facts<'_>,
    health: &Health,
    groups: &BTreeSet<&str>,
    gaps: &mut Vec<Unknown>,
) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    // The objects are most likely on OSDs that are down: that is where the damage is.
    let tree = known(facts.osd_tree().settled()?, gaps);
    let is_all_there =
        tree.is_some_and(|tree| tree.osds().chain(&tree.stray).all(|osd| !osd.is_down() && osd.reweight > 0.0));
    let down: Vec<i64> =
        tree.into_iter().flat_map(OsdTree::osds).filter(|osd| osd.is_down()).map(|osd| osd.id).collect();
    let stopped = stopped(facts, &down)?;
    let remedy = if is_all_there {
        Remedy::proved(say!("put back any recently removed disk: every OSD in the map is up and in, so only such a disk can still have these replicas. If there is none, list the objects").then_losing(say!("the objects are deleted, and this cannot be undone; their owner must restore or rewrite them"),say!("Give up on them with the PG subcommand `mark_unfound_lost delete`. (`revert`, which rolls back to an older version, does not work for erasure-coded pools.)")))
    } else if !stopped.is_empty() {
        let start = stopped.iter().map(|id| Mutation::scale(&cluster.ns, &format!("rook-ceph-osd-{id}"), 1));
        let remedy = Remedy::proved(say!(
            "bring back {}, whose Deployment is scaled to 0: the newest replicas are most likely there. Never mark objects lost until all OSDs have been tried",
            listed(stopped.iter().map(|id| format!("osd.{id}")))
        ));
        remedy.steps(start.map(Command::from))
    } else {
        Remedy::proved(say!(
            "bring back every OSD that may have the newest replica, starting with those that are down or were recently taken out; never mark objects lost until all have been tried"
        ))
    };
    let lists =
        groups.iter().take(3).map(|group| ceph_call(Effect::Reads, cluster, &format!("pg {group} list_unfound")));
    let remedy = remedy.steps(lists);
    let codes = raised(health, &["OBJECT_UNFOUND", "PG_DAMAGED"]);
    let (pools, names) = pools(facts, &codes, groups, gaps)?;
    let summary = say!("no available OSD has the newest replica of objects in {}: {}", names, told(&codes));
    let missing = listed(down.iter().map(|id| format!("osd.{id}")));
    let summary = if down.is_empty() { summary } else { say!("{}. Down: {}", summary, missing) };
    let places = down.iter().map(|id| Place::daemon("osd", id));
    Ok(of_codes(cluster, Severity::Critical, &codes, summary, remedy).detail(UNFOUND).at(pools).at(places))
}

/// Those of the OSDs that someone has switched off.
fn stopped(facts: &Facts<'_>, down: &[i64]) -> Result<Vec<i64>, Gap> {
    let ns = &facts.cluster()?.ns;
    let read = facts.each(down.iter().copied().take(LOOKED_AT), |facts, id| {
        facts.object::<Deployment>(ns, &format!("rook-ceph-osd-{id}"))
    })?;
    let is_off = |deployment: Option<&Deployment>| deployment.is_some_and(|it| it.spec.replicas == Some(0));
    Ok(read.seen.into_iter().filter(|(_, deployment)| is_off(*deployment)).map(|(id, _)| id).collect())
}

fn pools(
    facts: &Facts<'_>,
    codes: &[(&str, &HealthCheck)],
    groups: &BTreeSet<&str>,
    gaps: &mut Vec<Unknown>,
) -> Result<(Vec<Place>, Text), Gap> {
    let pools = known(facts.pools().settled()?, gaps).map(Vec::as_slice).unwrap_or_default();
    let details = codes.iter().flat_map(|(_, code)| code.details());
    let named = pools_of(details.filter(|text| pg_of(text).is_some_and(|group| groups.contains(group))), pools);
    Ok((places(&named), pool_names(&named)))
}

fn told(codes: &[(&str, &HealthCheck)]) -> Listed {
    clauses(codes.iter().map(|(_, code)| &code.summary.message))
}
