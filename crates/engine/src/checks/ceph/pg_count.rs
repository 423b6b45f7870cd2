pub(crate) mod overlapping_roots;
pub(crate) mod pg_limit;

use super::of_codes;
use crate::check;
use crate::check::Basis;
use crate::check::{Answered, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::health::raised;
use crate::cluster::rook::failures::{Said, still_failing};
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, Settled, both, kinds, known};
use crate::findings::changed_options;
use crate::objects::ceph::HealthCheck;
use crate::say;
use crate::shell::Effect;

check! {
    /// # What it finds
    /// There are too many or too few PGs, or the autoscaler cannot adjust them.
    ///
    /// # What it looks at
    /// The health codes about the number of placement groups (TOO_MANY_PGS, TOO_FEW_PGS, POOL_TOO_MANY_PGS and similar)
    /// and about the target sizes that the autoscaler uses; and events on Rook resources in which Ceph rejects a pool
    /// because its OSDs would have too many PGs (ERANGE). If the utilization of OSDs in one device class differs by
    /// more than 20 percent: whether some pools use all OSDs and others only those of one class.
    ///
    /// # Why it matters
    /// Too many PGs per OSD cost memory and slow down every restart, and beyond `mon_max_pg_per_osd` Ceph creates no
    /// more pools: a CephBlockPool or CephFilesystem then never becomes Ready. Too few spread the data unevenly, which
    /// is a matter of preference in a small cluster. A disabled autoscaler is someone's choice. If the CRUSH roots of
    /// pools overlap, the autoscaler leaves all of them unchanged, and reports this only in the mgr log. That is common
    /// with Rook: the `.mgr` pool has no device class unless it is given one.
    ///
    /// # Confirm by hand
    /// `ceph osd pool autoscale-status`, `ceph osd df` (column PGS), `ceph config get mon mon_max_pg_per_osd`.
    ///
    /// # Fix
    /// Let the autoscaler set the counts (`pg_autoscale_mode on`), or add OSDs. Removing a pool deletes its data:
    /// remove only unused pools that `ceph df` shows to be empty. Raise `mon_max_pg_per_osd` only if the OSDs have
    /// enough memory. To fix overlapping roots, every pool needs a device class.
    ///
    /// # References
    /// Ceph: health codes TOO_MANY_PGS, POOL_TOO_FEW_PGS; "Placement Groups".
    "CEPH008" "pg-count" Ceph,
    needs: [CephHealth, CephStatus, OsdDf, OsdTree, Pools, CrushRules, ClusterEvents, OperatorPods, Logs, Objects],
    breaks: Replicas,
}

/// Those that cost something, before those that are a matter of taste or size.
const RISKS: &[&str] = &[
    "TOO_MANY_PGS",
    "POOL_TOO_MANY_PGS",
    "SMALLER_PGP_NUM",
    "POOL_TARGET_SIZE_BYTES_OVERCOMMITTED",
    "POOL_HAS_TARGET_SIZE_BYTES_AND_RATIO",
];
const TASTE: &[&str] = &["TOO_FEW_PGS", "POOL_TOO_FEW_PGS", "MANY_OBJECTS_PER_PG", "POOL_PG_NUM_NOT_POWER_OF_TWO"];

/// The codes that this check reports.
pub(super) fn is_owned(code: &str) -> bool {
    RISKS.contains(&code) || TASTE.contains(&code)
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, events) = both(facts.ceph_health(), facts.cluster_events().settled())?;
    let cluster = facts.cluster()?;
    let told = |codes: &[&'static str], severity| {
        raised(health, codes).into_iter().map(move |(code, check)| finding(cluster, code, check, severity))
    };
    let mut findings: Vec<Finding> = told(RISKS, Severity::Warning).chain(told(TASTE, Severity::Info)).collect();
    for finding in findings.iter_mut().filter(|it| it.detail.as_deref() == Some("TOO_MANY_PGS")) {
        *finding = changed_options::blamed(facts, "TOO_MANY_PGS", finding.summary.clone(), None, finding.clone())?;
    }
    let mut gaps = Vec::new();
    // An external cluster's user is not allowed to query OSD usage.
    match overlapping_roots::found(facts, &mut gaps) {
        Err(Gap::NotOffered(_)) => {}
        found => findings.extend(found?),
    }
    let failing = match known(events, &mut gaps) {
        Some(events) => known(still_failing(facts, events).settled()?, &mut gaps).unwrap_or_default(),
        None => Vec::new(),
    };
    for said in failing.into_iter().filter(|said| pg_limit::is_refused(said.words)) {
        findings.push(refused_pool(facts, said)?);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn finding(cluster: &Cluster, code: &str, check: &HealthCheck, severity: Severity) -> Finding {
    let summary = say!("the placement group count is not right: {}", check.summary.message);
    let remedy =
        Remedy::guided(say!("check which pg_num the autoscaler suggests, then let it apply that, or set it manually"))
            .step(ceph_call(Effect::Reads, cluster, "osd pool autoscale-status"));
    of_codes(cluster, severity, &[(code, check)], summary, remedy).detail(code)
}

/// Ceph's own error for a CephBlockPool, CephFilesystem or CephObjectStore.
fn refused_pool(facts: &Facts<'_>, said: Said<'_>) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    let object = ObjectRef { kind: said.kind.to_owned(), ..ObjectRef::new(kinds::BLOCK_POOL, &cluster.ns, said.name) };
    let summary =
        say!("Ceph rejects a pool of {} {}: its OSDs would have too many placement groups", said.kind, said.name);
    // Ceph's message is more informative than the exit status.
    let remedy = Remedy {
        basis: if said.words.contains("ERANGE") { Basis::Likely } else { Basis::Tested },
        ..pg_limit::remedy(cluster)
    };
    let finding = Finding::warning(object, summary, remedy).detail("ERANGE").since(said.since);
    pg_limit::with_load(facts, finding.evidence([said.evidence]))
}
