use std::collections::BTreeSet;

use serde_json::json;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::ceph::host_loss::{HostLoss, host_loss};
use crate::cure::ceph_commands::min_size_advice;
use crate::cure::commands::ceph_call;
use crate::facts::query::OsdMapSettings;
use crate::facts::{Facts, Gap, Select, both, optional};
use crate::hazard::Hazard;
use crate::hazard::destructive::{CLEANUP, Destructive};
use crate::objects::ceph::{OsdDf, OsdTree, OsdUsage, Pool};
use crate::objects::rook::{BlockPool, CephCluster};
use crate::say;
use crate::shell::{Effect, quoted};

check! {
    /// # What it finds
    /// A risk of losing data or service that HEALTH_OK does not show.
    ///
    /// # What it looks at
    /// Erasure-coded pools whose `min_size` is k; a `require_osd_release` older than all OSDs; over 10,000 osdmaps on the mons while all PGs
    /// are clean; a host whose data would fill the others beyond `backfillfull_ratio`; a value in the CephCluster or a
    /// CephBlockPool at which Rook destroys data, such as `wipeDevicesFromOtherClusters`. These are notes: neither they nor their missing data
    /// change the exit status.
    ///
    /// # Why it matters
    /// With k shards left, writes have no redundancy. OSDs refuse to boot three releases after `require_osd_release`. Untrimmed osdmaps fill
    /// the disks of the mons and OSDs. Recovery stops at OSDs that are too full.
    ///
    /// # Confirm by hand
    /// `ceph osd dump`, `ceph versions`, `ceph osd df tree`, and `osdmap_first_committed` in `ceph report`.
    ///
    /// # Fix
    /// Each note has its own. Make such changes while all PGs are clean.
    ///
    /// # References
    /// Ceph: "Erasure code", "Storage capacity", and the upgrade steps in its release notes.
    "CEPH025" "latent-risk" Ceph,
    needs: [Discovery, CephClusters, Objects, CephStatus, CephVersions, OsdDump, OsdTree, OsdDf, Pools, CrushRules, MonPods],
    breaks: Advised,
    is_risk: true,
}

/// Mons normally keep 500 to 750.
const OSDMAPS: u64 = 10_000;

const DESTRUCTIVE: &str = "destructive-";

/// Whether the finding with this id is about a value that destroys data.
pub fn is_destructive(id: &str) -> bool {
    id.starts_with(CHECK.code) && id.split_once('#').is_some_and(|(_, detail)| detail.starts_with(DESTRUCTIVE))
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let read = facts.each([min_size, osd_release, osdmaps, capacity, destructive_values], |facts, find| {
        match find(facts) {
            // The user of an external cluster may not read everything, and Ceph may run without Rook.
            Err(Gap::NotOffered(_) | Gap::NotInstalled(_)) => Ok(Vec::new()),
            found => found,
        }
    })?;
    Ok(Answered::judged(read.seen.into_iter().flat_map(|(_, found)| found).collect()).blind(read.blind))
}

/// OPR006 reports the confirmation of the cleanup policy, and OPR008 a deletion that has begun.
fn destructive_values(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let (cluster, pools) =
        both(facts.ceph_cluster(), facts.list::<BlockPool>(Some(&facts.cluster()?.ns), Select::all()))?;
    let pools = pools.iter().map(|it| {
        (ObjectRef::of::<BlockPool>(&it.metadata), json!({"metadata": {"annotations": it.metadata.annotations}}))
    });
    let own = (ObjectRef::of::<CephCluster>(&cluster.metadata), json!({"spec": cluster.spec.all}));
    let mut findings = Vec::new();
    for (object, whole) in pools.chain([own]) {
        for field in Destructive::of_kind(&object.kind).filter(|it| it.is_set_in(&whole) && it.path != CLEANUP.path) {
            let remedy = Remedy::advice(say!(
                "remove {} as soon as it has done its work, also from the values or manifest that set it",
                field.field()
            ));
            let finding = Finding::info(object.clone(), field.summary(), remedy)
                .detail(format!("{DESTRUCTIVE}{}", field.path[2..].join("-").replace("rook.io/", "")));
            findings.push(finding.evidence([Evidence::field(&object, field.field(), field.value)]));
        }
    }
    Ok(findings)
}

fn min_size(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let (cluster, (pools, map)) = (facts.cluster()?, both(facts.pools(), facts.osdmap_settings())?);
    let finding = |Pool { pool_name: name, size, min_size, erasure_code_profile, .. }: &Pool| {
        let k: usize =
            map.erasure_code_profiles.get(erasure_code_profile)?.get("k")?.parse().ok().filter(|k| k == min_size)?;
        let remedy = match size.checked_sub(k)? {
            ..2 => Remedy::advice(say!(
                "move important data to a pool with two coding chunks or more. Do not raise min_size here: I/O would stop whenever one OSD is down"
            )),
            _ => Remedy::proved(say!("raise min_size to k + 1")).step(
                min_size_advice(Effect::Changes, cluster, name, k + 1)
                    .when("if all its PGs are clean, and no host holds several shards of a PG"),
            ),
        };
        let summary =
            say!("pool {} has min_size {}, which is its k: it accepts writes with no redundancy left", name, k);
        let evidence = Evidence::ceph(
            "osd dump",
            format!("pool {name}: size {size}, min_size {min_size}, profile {erasure_code_profile} with k={k}"),
        );
        Some(
            Finding::info(ObjectRef::cluster(cluster), summary, remedy)
                .detail(format!("min-size-{name}"))
                .evidence([evidence]),
        )
    };
    Ok(pools.iter().filter_map(finding).collect())
}

fn osd_release(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let (cluster, (map, (versions, status))) =
        (facts.cluster()?, both(facts.osdmap_settings(), both(facts.ceph_versions(), facts.ceph_status()))?);
    // `ceph version 19.2.3 (c92a…) squid (stable)`. Releases are named in alphabetical order.
    let oldest = versions.0.get("osd").and_then(|it| it.keys().map(|it| it.split(' ').nth(4)).min()?);
    let required = map.require_osd_release.as_str();
    let is_unreported = !required.is_empty() && !status.health.checks.contains_key("OSD_UPGRADE_FINISHED");
    let finding = oldest.filter(|it| is_unreported && *it > required).map(|release| {
        let summary = say!(
            "the OSDs run {}, but require_osd_release is {}: after further upgrades they will not boot",
            release,
            required
        );
        let set = ceph_call(Effect::Disrupts, cluster, &format!("osd require-osd-release {}", quoted(release)))
            .with_hazard(Hazard::Irreversible);
        let remedy =
            Remedy::proved(say!("finish the last upgrade before the next one. This step cannot be rolled back"))
                .step(set.when("if no mon or OSD has an older release, not even one that is down"));
        Finding::info(ObjectRef::cluster(cluster), summary, remedy)
            .detail("osd-release")
            .evidence([Evidence::ceph("osd dump", format!("require_osd_release {required}"))])
    });
    Ok(Vec::from_iter(finding))
}

fn osdmaps(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let (cluster, (map, status)) = (facts.cluster()?, both(facts.osd_dump(), facts.ceph_status())?);
    let states = &status.pgmap.pgs_by_state;
    if map.epoch <= OSDMAPS || states.is_empty() || !states.iter().all(|it| it.is_clean()) {
        return Ok(Vec::new());
    }
    let oldest = facts.oldest_osdmap()?;
    let finding = map.epoch.checked_sub(oldest).filter(|kept| *kept > OSDMAPS).map(|kept| {
        let summary = say!("the mons keep {} osdmaps and do not trim them, though all PGs are clean: their disks fill up", kept);
        let remedy = Remedy::advice(say!("after a long recovery, wait an hour. Otherwise look for an OSD that is down but in, or for an old epoch under osdmap_clean_epochs in `ceph report`. If there is none, restart the leader while all mons are in quorum"));
        let evidence = Evidence::ceph("report", format!("osdmap_first_committed {oldest}, epoch {}", map.epoch));
        Finding::info(ObjectRef::cluster(cluster), summary, remedy).detail("osdmaps").evidence([evidence])
    });
    Ok(Vec::from_iter(finding))
}

fn capacity(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let maps = both(both(facts.pools(), facts.crush_rules()), both(facts.osd_tree(), facts.osd_dump()));
    let (((pools, rules), (tree, map)), df) = both(maps, optional(facts.osd_df()))?;
    let (cluster, estimate) =
        (facts.cluster()?, usage_by_class(tree, facts.osdmap_settings()?).filter(|_| df.is_none()));
    let df = estimate.as_ref().map_or_else(|| facts.osd_df(), Ok)?;
    let limit = map.backfillfull_ratio.filter(|it| *it > 0.0).unwrap_or(0.9);
    let mut seen = BTreeSet::new();
    let losses = pools.iter().filter(|it| seen.insert((it.crush_rule, it.size))).filter_map(|pool| {
        match host_loss(pool, rules, tree, df)? {
            HostLoss::Recovers { host, before, after } if after >= limit => {
                Some((&pool.pool_name, host, before, after))
            }
            _ => None,
        }
    });
    let finding = losses.max_by(|one, other| one.3.total_cmp(&other.3)).map(|(pool, host, before, after)| {
        let [before, after, limit] = [before, after, limit].map(|it| format!("{:.0}%", it * 100.0));
        let summary = say!(
            "losing host {} would fill the others from {} to about {}: recovery would not finish",
            host,
            before,
            after
        );
        let evidence = Evidence::ceph(
            if estimate.is_some() { "report" } else { "osd df" },
            format!("OSDs of pool {pool}: {before} used, backfillfull at {limit}"),
        );
        Finding::info(
            ObjectRef::cluster(cluster),
            summary,
            Remedy::advice(say!("add capacity on other hosts, or free space")),
        )
        .detail("host-loss")
        .evidence([evidence])
    });
    Ok(Vec::from_iter(finding))
}

/// `ceph report` has no usage by OSD: each gets the average of its device class.
fn usage_by_class(tree: &OsdTree, map: &OsdMapSettings) -> Option<OsdDf> {
    let nodes = tree.osds().filter_map(|osd| {
        let class = map.osd_sum_by_class.get(&osd.device_class).filter(|it| it.kb > 0.0)?;
        Some(OsdUsage {
            id: osd.id,
            kb: osd.crush_weight,
            kb_used: osd.crush_weight * class.kb_used / class.kb,
            ..OsdUsage::default()
        })
    });
    Some(OsdDf { nodes: nodes.collect(), ..OsdDf::default() }).filter(|it| !it.nodes.is_empty())
}
