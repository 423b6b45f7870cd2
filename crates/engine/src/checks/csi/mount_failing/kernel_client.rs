//! Mounts that hang or fail though Ceph serves, as its maps hold what the Ceph client of the Linux kernel does not know.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::checks::csi::mount_failing::Failing;
use crate::cluster::csi::events::UNMOUNTED;
use crate::cluster::names::name_some;
use crate::cure::commands::{ceph, ceph_call};
use crate::cure::csi_errors::Cause;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::ceph::{CrushRule, OsdDump, Pool};
use crate::objects::kube::Event;
use crate::operation::CephChange;
use crate::say;
use crate::shell::Effect;

/// Kinds of CRUSH rules that no kernel can compute: `msr_firstn` and `msr_indep`, of Squid and later.
const MSR: [i64; 2] = [4, 5];

/// A feature the kernel lacks, and the workaround.
struct Feature {
    why: Text,
    remedy: Remedy,
    evidence: Evidence,
}

/// Whether the message comes from a kernel that gets no response or cannot read the map: it then reports EIO or nothing.
fn is_of_kernel(cause: Cause, group: &[Failing<'_>]) -> bool {
    let says = |words: &str| group.iter().flat_map(|it| &it.events).any(|event| event.message.contains(words));
    let is_unread = cause == Cause::Other && (says("map failed: (5)") || says("mount error 5 "));
    (is_unread || matches!(cause, Cause::Unreachable | Cause::Hangs)) && !says("rbd-nbd") && !says("ceph-fuse")
}

/// One finding for all pods that wait for it, whose groups are taken away.
pub(crate) fn finding(
    facts: &Facts<'_>,
    groups: &mut BTreeMap<(&str, Cause), Vec<Failing<'_>>>,
    pools: &BTreeSet<&str>,
) -> Result<Option<Finding>, Gap> {
    let suspects: BTreeMap<_, _> = groups.iter().filter(|((_, cause), group)| is_of_kernel(*cause, group)).collect();
    if suspects.is_empty() || facts.is_without_rook() {
        return Ok(None);
    }
    let Some(Feature { why, remedy, evidence }) = feature(facts, pools)? else { return Ok(None) };
    let waiting: Vec<&Failing<'_>> = suspects.values().copied().flatten().collect();
    let pods: Vec<ObjectRef> = waiting.iter().map(|it| ObjectRef::pod(it.pod)).collect();
    let events = || waiting.iter().flat_map(|it| it.events.iter().copied());
    // The mount error is more useful than the kubelet's wait message.
    let telling = events().filter(|event| !event.message.contains(UNMOUNTED));
    let summary = say!("{} cannot mount Ceph volumes: {}", name_some(&pods, 0), why);
    let pvcs = waiting.iter().flat_map(|it| &it.volumes).map(|row| row.claim.clone());
    let finding = Finding::critical(ObjectRef::cluster(facts.cluster()?), summary, remedy)
        .detail("kernel-client")
        .also(pods.iter().cloned())
        .at(suspects.keys().map(|(node, _)| Place::node(*node)))
        .at(pvcs.filter(|pvc| !pvc.is_empty()).map(Place::Volume))
        .lacks(Some(&[]))
        .since(events().filter_map(Event::first_seen).min())
        .evidence([evidence])
        .evidence(telling.take(3).map(Evidence::event));
    groups.retain(|(_, cause), group| !is_of_kernel(*cause, group));
    Ok(Some(finding))
}

fn feature(facts: &Facts<'_>, pools: &BTreeSet<&str>) -> Result<Option<Feature>, Gap> {
    // Skipped if the user may not query these on an external cluster.
    let read = both(both(facts.ceph_status(), facts.pools()), both(facts.osd_dump(), facts.crush_rules()));
    let read = optional(read)?.filter(|((status, _), _)| status.is_serving());
    let Some(((_, all), (dump, rules))) = read else { return Ok(None) };
    let cluster = facts.cluster()?;
    if let Some(evidence) = read_elsewhere(dump) {
        let remedy = Remedy::proved(say!(
            "Set the balancer back to upmap mode and remove the mappings: no data moves, and the pods then get their volumes automatically. If this version does not have the last command yet, remove them one at a time with \"ceph osd rm-pg-upmap-primary\" and the placement group ID"
        ))
        .step(ceph_call(Effect::Changes, cluster, "balancer mode upmap"))
        .step(ceph_call(Effect::Disrupts, cluster, "osd rm-pg-upmap-primary-all"));
        let why = say!(
            "the Ceph read balancer created {} pg-upmap-primary mappings, which the Linux kernel's Ceph client does not support: it waits for the wrong OSDs",
            dump.pg_upmap_primaries.len()
        );
        return Ok(Some(Feature { why, remedy, evidence }));
    }
    let Some((pool, rule)) = by_msr(all, rules, pools) else { return Ok(None) };
    let (name, rule_name) = (&pool.pool_name, &rule.rule_name);
    let change = CephChange::Pool { pool: name.clone(), field: "crush_rule".into(), value: "<rule>".into() };
    let remedy = Remedy::proved(say!(
        "Give pool {} a CRUSH rule without MSR steps (for an erasure-coded pool, one from a profile without crush-osds-per-failure-domain): its data then moves. Or avoid the kernel client: use a StorageClass with mounter fuse (CephFS) or rbd-nbd (RBD)",
        name
    ))
    .step(ceph(cluster, change).when("with such a rule, if data may move now"));
    let why = say!(
        "pool {} uses CRUSH rule {} of type MSR, which the Linux kernel's Ceph client does not support",
        name,
        rule_name
    );
    let evidence = Evidence::ceph("osd crush rule dump", format!("{rule_name}: type {}", rule.kind));
    Ok(Some(Feature { why, remedy, evidence }))
}

fn read_elsewhere(dump: &OsdDump) -> Option<Evidence> {
    const QUOTED: usize = 6;
    let mapped = &dump.pg_upmap_primaries;
    let some: Vec<&str> = mapped.iter().take(QUOTED).map(|it| it.pgid.as_str()).collect();
    (!mapped.is_empty()).then(|| Evidence::ceph("osd dump", format!("pg_upmap_primaries: {}", some.join(", "))))
}

/// For CephFS, usually no pool is named.
fn by_msr<'a>(all: &'a [Pool], rules: &'a [CrushRule], pools: &BTreeSet<&str>) -> Option<(&'a Pool, &'a CrushRule)> {
    let is_meant =
        |pool: &Pool| pools.contains(pool.pool_name.as_str()) || pool.application_metadata.contains_key("cephfs");
    all.iter().filter(|pool| is_meant(pool)).find_map(|pool| {
        let rule = rules.iter().find(|rule| rule.rule_id == pool.crush_rule)?;
        MSR.contains(&rule.kind).then_some((pool, rule))
    })
}
