//! Pools that take all OSDs beside pools that take those of one device class: the PG autoscaler then leaves all of them
//! as they are.

use std::collections::BTreeMap;

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::ceph::crush::rule_of;
use crate::cure::ceph_commands::set_pool;
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, Settled, Unknown, both, known};
use crate::lang::listed;
use crate::objects::ceph::{CrushRule, OsdDf, Pool, Status};
use crate::say;
use crate::shell::Effect;
use crate::state::State;

/// Below this fraction of total capacity, uneven usage is harmless.
const FILLED: f64 = 0.1;
/// OSDs of one class that differ by more than this percentage are unbalanced.
const UNEVEN: f64 = 20.0;

/// A fault only if data is unevenly distributed: then placement group counts matter.
pub(crate) fn found(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Option<Finding>, Gap> {
    let Some(status) = known(facts.ceph_status().settled()?, gaps).filter(|status| is_filled(status)) else {
        return Ok(None);
    };
    let (pools, rules) = both(facts.pools().settled(), facts.crush_rules().settled())?;
    let (Some(pools), Some(rules)) = (known(pools, gaps), known(rules, gaps)) else { return Ok(None) };
    let Some(overlap) = overlap(pools, rules).filter(|it| it.is_scaled() && status.pgmap.misplaced_objects == 0) else {
        return Ok(None);
    };
    let usage = known(facts.osd_df().settled()?, gaps).and_then(uneven);
    Ok(Some(finding(facts.cluster()?, &overlap, usage)))
}

fn is_filled(status: &Status) -> bool {
    let (used, total) = (status.pgmap.bytes_used, status.pgmap.bytes_total);
    total > 0 && used as f64 / total as f64 > FILLED
}

/// The device class whose OSDs differ most in how full they are, with the least and the most. One that is out or down
/// holds nothing, and says nothing of how data is spread.
fn uneven(usage: &OsdDf) -> Option<(&str, f64, f64)> {
    let mut classes: BTreeMap<&str, (f64, f64)> = BTreeMap::new();
    for osd in usage.nodes.iter().filter(|osd| osd.reweight > 0.0 && osd.status == "up") {
        let (least, most) = classes.entry(&osd.device_class).or_insert((osd.utilization, osd.utilization));
        (*least, *most) = (least.min(osd.utilization), most.max(osd.utilization));
    }
    let differs = classes.into_iter().map(|(class, (least, most))| (class, least, most));
    differs.filter(|(_, least, most)| most - least > UNEVEN).max_by(|a, b| (a.2 - a.1).total_cmp(&(b.2 - b.1)))
}

/// A root that some pools take whole, and others only for one device class.
struct Overlap<'s> {
    root: &'s str,
    class: &'s str,
    whole: Vec<&'s Pool>,
    /// With the rule of each.
    of_class: Vec<(&'s Pool, &'s CrushRule)>,
}

impl Overlap<'_> {
    /// Whether anybody counts on the autoscaler.
    fn is_scaled(&self) -> bool {
        self.of_class.iter().map(|(pool, _)| pool).chain(&self.whole).any(|pool| pool.pg_autoscale_mode == "on")
    }
}

fn overlap<'s>(pools: &'s [Pool], rules: &'s [CrushRule]) -> Option<Overlap<'s>> {
    let taken = pools.iter().filter_map(|pool| {
        let rule = rule_of(pool, rules)?;
        let take = rule.steps.iter().find(|step| step.op == "take")?;
        Some((pool, rule, take.item_name.as_str()))
    });
    let taken: Vec<_> = taken.collect();
    let (root, class) = taken.iter().find_map(|(_, _, name)| {
        let (root, class) = name.split_once('~')?;
        taken.iter().any(|(_, _, other)| *other == root).then_some((root, class))
    })?;
    let whole = taken.iter().filter(|(_, _, name)| *name == root).map(|(pool, ..)| *pool).collect();
    let is_of_class = |name: &str| name.split_once('~') == Some((root, class));
    let of_class =
        taken.iter().filter(|(_, _, name)| is_of_class(name)).map(|(pool, rule, _)| (*pool, *rule)).collect();
    Some(Overlap { root, class, whole, of_class })
}

/// Without `uneven`, the autoscaler does nothing, but that is harmless so far.
fn finding(cluster: &Cluster, overlap: &Overlap<'_>, uneven: Option<(&str, f64, f64)>) -> Finding {
    let Overlap { root, class, whole, of_class } = overlap;
    let names = whole.iter().map(|pool| pool.pool_name.as_str());
    let (object, remedy) = (ObjectRef::cluster(cluster), remedy(cluster, overlap));
    let finding = if let Some((uneven, least, most)) = uneven {
        let range = format!("{least:.0} to {most:.0}");
        let summary = say!(
            "data is unevenly distributed (OSDs are {} % full), and the PG autoscaler does nothing, as CRUSH roots overlap: {} can use all OSDs in {}, and other pools, such as {}, only those of device class {}",
            range,
            listed(names.clone().take(3)),
            root,
            of_class.iter().max_by_key(|(pool, _)| pool.pg_num).map_or("", |(pool, _)| &pool.pool_name),
            class
        );
        let whose = if uneven.is_empty() { String::new() } else { format!("OSDs of the class {uneven}: ") };
        Finding::warning(object, summary, remedy).evidence([Evidence::ceph("osd df", format!("{whose}{range} % full"))])
    } else {
        let summary = say!(
            "the PG autoscaler is not scaling any pool, as CRUSH roots overlap: {} can use all OSDs in {}, and other pools only those of device class {}",
            names.clone().next().unwrap_or_default(),
            root,
            class
        );
        Finding::info(object, summary, remedy)
    };
    let takes = |pool: &Pool, root: &str| {
        Evidence::ceph("osd crush rule dump", format!("{}: takes {root}, pg_num {}", pool.pool_name, pool.pg_num))
    };
    finding
        .denies(State::Advised)
        .detail("overlapping-roots")
        .at(names.map(|name| Place::Pool(name.to_owned())))
        .evidence(whole.iter().take(2).map(|pool| takes(pool, root)))
        .evidence(of_class.iter().take(2).map(|(pool, _)| takes(pool, &format!("{root}~{class}"))))
}

fn remedy(cluster: &Cluster, overlap: &Overlap<'_>) -> Remedy {
    let Overlap { class, whole, of_class, .. } = overlap;
    let remedy = Remedy::proved(say!(
        "give every pool a device class: for .mgr, apply a CephBlockPool with spec.name .mgr and spec.deviceClass {}; for the others, set deviceClass in the resource that owns them, or set the rule in Ceph. The autoscaler then raises pg_num automatically, and the data rebalances",
        class
    ));
    let rule = of_class.iter().find(|(pool, _)| pool.erasure_code_profile.is_empty()).map(|(_, rule)| &rule.rule_name);
    let replicated = whole.iter().filter(|pool| pool.erasure_code_profile.is_empty());
    let sets = replicated.filter_map(|pool| Some(set_pool(cluster, &pool.pool_name, "crush_rule", rule?)));
    let worked = ceph_call(Effect::Reads, cluster, "osd pool autoscale-status");
    remedy.steps(sets).step(worked.when("it has worked when this lists the pools"))
}
