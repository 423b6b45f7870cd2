use std::collections::BTreeMap;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::ceph::health::unless_muted;
use crate::cure::commands::ceph;
use crate::cure::pool_users::users;
use crate::facts::{Cluster, Facts, Gap, optional};
use crate::lang::listed;
use crate::objects::ceph::HealthCheck;
use crate::operation::CephChange;
use crate::say;

check! {
    /// # What it finds
    /// A pool has no application (rbd, cephfs, rgw) enabled.
    ///
    /// # What it looks at
    /// The pools that POOL_APP_NOT_ENABLED names, and what uses them: CephBlockPools and rbd StorageClasses (`rbd`),
    /// CephFilesystems and cephfs StorageClasses (`cephfs`), CephObjectStores (`rgw`).
    ///
    /// # Why it matters
    /// Ceph warns until every pool with data declares what it is for, and clients with restricted caps (`profile rbd`,
    /// `allow rw tag cephfs`) may be denied. A manually created pool has no application. Adding the right application
    /// does not undo a wrong one, so one is named only if the pool's use proves it.
    ///
    /// # Confirm by hand
    /// `ceph health detail`, `ceph osd pool application get <pool>`.
    ///
    /// # Fix
    /// `ceph osd pool application enable <pool> <application>`; for rbd also `rbd pool init <pool>` if that was never
    /// done. Clients whose caps name the application lose access if you undo this, with `osd pool application disable`.
    /// Better still, let a CephBlockPool own the pool. `kubectl rookdoctor fix CEPH002` enables it if the pool's use
    /// proves exactly one application, and never on a pool that already has one.
    ///
    /// # References
    /// Ceph: health code POOL_APP_NOT_ENABLED, "Associating a Pool with an Application".
    "CEPH002" "pool-application-missing" Ceph,
    needs: [Discovery, CephHealth, Pools, Objects],
    breaks: PoolUse,
    cures: EnableApplication,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let health = facts.ceph_health()?;
    let Some(code) = health.checks.get("POOL_APP_NOT_ENABLED") else { return Ok(Answered::passed()) };
    let cluster = facts.cluster()?;
    let mut gaps = Vec::new();
    let users = users(facts, &mut gaps)?;
    let named = code
        .details()
        .filter_map(|detail| detail.split_once("application not enabled on pool '")?.1.strip_suffix('\''));
    let mut pools: Vec<&str> = named.collect();
    if pools.is_empty() {
        let bare = optional(facts.pools())?.into_iter().flatten().filter(|pool| pool.application_metadata.is_empty());
        pools.extend(bare.map(|pool| pool.pool_name.as_str()));
    }
    let severity = unless_muted(code, Severity::Warning);
    if pools.is_empty() {
        return Ok(Answered::judged(vec![unnamed(cluster, code, severity)]).blind(gaps));
    }
    // Unreadable data might indicate another application.
    let sees_all = gaps.is_empty();
    let proofs = |pool: &str| if sees_all { users.of(pool, &cluster.ns) } else { BTreeMap::new() };
    let findings = pools.iter().map(|pool| finding(cluster, pool, &proofs(pool), severity, sees_all));
    Ok(Answered::judged(findings.collect()).blind(gaps))
}

/// The code with no detail that could be read.
fn unnamed(cluster: &Cluster, code: &HealthCheck, severity: Severity) -> Finding {
    let remedy = Remedy::proved(say!("find the pools without an application, and what uses them"))
        .step(
            ceph(cluster, CephChange::Application { pool: "<pool>".into(), name: "<application>".into() })
                .when("for each of them"),
        )
        .not_auto(say!("Ceph does not identify the pool"));
    let summary = say!("{}, and Ceph does not list them", code.summary.message);
    Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy)
        .evidence([Evidence::ceph("health detail", &code.summary.message)])
}

fn finding(
    cluster: &Cluster,
    pool: &str,
    proofs: &BTreeMap<String, Vec<String>>,
    severity: Severity,
    sees_all: bool,
) -> Finding {
    let object = ObjectRef::cluster(cluster);
    let enable = |name: &str| ceph(cluster, CephChange::Application { pool: pool.into(), name: name.into() });
    let unclear = || say!("it is unclear which application uses the pool");
    let all: Vec<_> = proofs.iter().collect();
    let (summary, remedy) = match all.as_slice() {
        [] if !sees_all => (
            say!("pool {} has no application, and not everything that might use it could be read", pool),
            Remedy::proved(say!("find out what uses the pool before enabling an application"))
                .not_auto(say!("could not read what might be using the pool")),
        ),
        [(application, by)] => {
            let remedy = Remedy::proved(say!("enable the application {} on pool {}", application, pool))
                .step(enable(application));
            (
                say!("pool {} has no application; {} uses it as {}", pool, by.join(", "), application),
                if cluster.external { remedy } else { remedy.auto() },
            )
        }
        [] => (
            say!("pool {} has no application, and nothing here shows what it is for", pool),
            Remedy::proved(say!("find out what uses the pool, then enable rbd, cephfs, rgw or a custom name"))
                .step(enable("rbd").when("if it holds block images"))
                .step(enable("<application>").when("otherwise"))
                .not_auto(unclear()),
        ),
        _ => (
            say!("pool {} has no application, and it is used as {}", pool, listed(proofs.keys())),
            Remedy::proved(say!("decide which application the pool belongs to; a pool should serve only one"))
                .not_auto(unclear())
                .steps(proofs.keys().map(|application| enable(application).when("one of these"))),
        ),
    };
    let proofs = all.iter().flat_map(|(application, by)| by.iter().map(move |by| format!("{by}: {application}")));
    Finding::new(severity, object.clone(), summary, remedy)
        .detail(pool)
        .at([Place::Pool(pool.to_owned())])
        .evidence([Evidence::ceph("health detail", format!("application not enabled on pool '{pool}'"))])
        .evidence(proofs.map(|from| Evidence { from, ..Evidence::ceph("", format!("pool {pool}")) }))
}
