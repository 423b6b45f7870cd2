use std::collections::BTreeSet;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::ceph::health::{osds_of, raised, unless_muted};
use crate::cluster::names::list;
use crate::cluster::osd::osds::CAPACITY_CODES;
use crate::cure::commands::{ceph, ceph_call};
use crate::facts::{Cluster, Facts, Gap, optional};
use crate::lang::listed;
use crate::objects::ceph::{Health, HealthCheck, Pool};
use crate::operation::CephChange;
use crate::say;
use crate::shell::{Command, Effect, quoted};
use crate::usage::space::largest;

check! {
    /// # What it finds
    /// A pool has run out of quota or OSD space, or is about to.
    ///
    /// # What it looks at
    /// The health codes POOL_FULL, POOL_NEAR_FULL, POOL_NEARFULL and POOL_BACKFILLFULL (Ceph spells one of them in two
    /// ways) and the reason in their details: a quota, or no space on the OSDs.
    ///
    /// # Why it matters
    /// Writes to a full pool fail or hang, and so does everything that mounts from it. A quota is someone's decision
    /// and can be lifted in a moment; full OSDs cannot be fixed that quickly.
    ///
    /// # Confirm by hand
    /// `ceph df detail`, `ceph osd pool get-quota <pool>`, `ceph osd df tree`.
    ///
    /// # Fix
    /// A quota: delete data or raise the quota, through `quotas` in the CephBlockPool or CephFilesystem if it is set
    /// there, since the operator reapplies it. No space: OSD008.
    ///
    /// # References
    /// Ceph: health codes POOL_FULL, POOL_NEAR_FULL; "Set Pool Quotas". Rook: CRDs/Block-Storage, `quotas`.
    "CEPH007" "pool-full" Ceph,
    needs: [CephHealth],
    breaks: PoolSpace,
}

const CODES: &[&str] = &["POOL_FULL", "POOL_NEAR_FULL", "POOL_NEARFULL", "POOL_BACKFILLFULL"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, health) = (facts.cluster()?, facts.ceph_health()?);
    let codes = raised(health, CODES);
    let details = codes.iter().flat_map(|(code, check)| check.details().map(move |text| (*code, *check, text)));
    let (quota, space): (Vec<HealthDetail<'_>>, Vec<HealthDetail<'_>>) =
        details.partition(|(.., text)| is_of_quota(text));
    // Without details the pools are unknown, but the code still applies.
    let bare =
        codes.iter().filter(|_| quota.is_empty() && space.is_empty()).map(|(code, check)| bare(cluster, code, check));
    let all = if quota.is_empty() { None } else { optional(facts.fresh().pools())? };
    let findings = by_quota(cluster, all.map_or(&[], Vec::as_slice), &quota)
        .into_iter()
        .chain(no_space(cluster, health, &space))
        .chain(bare);
    Ok(Answered::judged(findings.map(|it| with_owners(facts, it)).collect::<Result<_, _>>()?))
}

/// Names the largest owners of the largest of its pools.
fn with_owners(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let pools = optional(facts.fresh().df())?.into_iter().flat_map(|it| &it.pools);
    let pools = pools.filter(|it| finding.at.contains(&Place::Pool(it.name.clone())));
    let Some(pool) = pools.max_by(|one, other| one.stats.stored.total_cmp(&other.stats.stored)) else {
        return Ok(finding);
    };
    let Some(owners) = optional(largest(facts, &pool.name))?.filter(|it| !it.is_empty()) else { return Ok(finding) };
    let summary = finding
        .summary
        .clone()
        .extended(|it| say!("{}; the largest in {}: {}", it, pool.name, listed(owners)).with_headline(it));
    Ok(Finding {
        summary,
        remedy: finding.remedy.clone().step(Command::reads("kubectl rookdoctor top space")),
        ..finding
    })
}

/// `pool 'kube' is full (running out of quota)`, and `pool 'kube' has 95 GiB (max 100 GiB)` of one that comes near it.
pub(crate) fn is_of_quota(detail: &str) -> bool {
    detail.contains("quota") || detail.contains("' has ") && detail.contains("(max ")
}

/// A code, and one of its details.
type HealthDetail<'h> = (&'h str, &'h HealthCheck, &'h str);

fn severity(told: &[HealthDetail<'_>]) -> Severity {
    let of = |code: &str, check| {
        unless_muted(check, if code == "POOL_FULL" { Severity::Critical } else { Severity::Warning })
    };
    told.iter().map(|(code, check, _)| of(code, check)).max().unwrap_or(Severity::Warning)
}

/// The name in `pool 'kube' is full (running out of quota)`
fn pool(detail: &str) -> Option<&str> {
    detail.split_once('\'')?.1.rsplit_once('\'').map(|(name, _)| name)
}

fn pools<'h>(told: &[HealthDetail<'h>]) -> BTreeSet<&'h str> {
    told.iter().filter_map(|(.., detail)| pool(detail)).collect()
}

/// The quotas that are set, as `ceph osd pool set-quota` names them.
fn quotas(all: &[Pool], name: &str) -> Vec<(&'static str, u64)> {
    let pools = all.iter().filter(|it| it.pool_name == name);
    let quotas = pools.flat_map(|it| [("max_bytes", it.quota_max_bytes), ("max_objects", it.quota_max_objects)]);
    quotas.filter(|(_, limit)| *limit > 0).collect()
}

fn by_quota(cluster: &Cluster, all: &[Pool], told: &[HealthDetail<'_>]) -> Option<Finding> {
    told.first()?;
    let names = pools(told);
    let shown = list(&names);
    let summary = match told.iter().all(|(code, ..)| *code == "POOL_FULL") {
        true => say!("pool {} has reached its quota: writes to it fail or hang", shown),
        false => say!("pool {} is at or near its quota", shown),
    };
    let remedy = Remedy::proved(say!("delete data or raise the quota: in the CephBlockPool or CephFilesystem if it is set there, otherwise with ceph osd pool set-quota"))
        .step(ceph_call(Effect::Reads, cluster, "df detail"));
    let remedy = names.iter().take(3).fold(remedy, |remedy, name| {
        let field = if let [(only, _)] = quotas(all, name)[..] { only } else { "<quota-type>" };
        let raise = CephChange::Quota { pool: (*name).into(), field: field.into(), value: "<limit>".into() };
        remedy
            .step(ceph_call(Effect::Reads, cluster, &format!("osd pool get-quota {}", quoted(name))))
            .step(ceph(cluster, raise).when("if the quota is not set in the pool's resource"))
    });
    let limits = names.iter().take(3).flat_map(|name| {
        let quotas = quotas(all, name).into_iter();
        quotas.map(move |(quota, limit)| Evidence::ceph("osd pool ls detail", format!("{name}: {quota} {limit}")))
    });
    Some(finding(cluster, "quota", summary, remedy, told).evidence(limits).lacks(Some(&[])))
}

fn no_space(cluster: &Cluster, health: &Health, told: &[HealthDetail<'_>]) -> Option<Finding> {
    told.first()?;
    let names = pools(told);
    let shown = list(names.iter().take(4));
    let summary = match names.len() {
        0..=4 => say!("pools are running out of space on their OSDs: {}", shown),
        all => say!("pools are running out of space on their OSDs: {} and {} more", shown, all - 4),
    };
    let remedy =
        Remedy::proved(say!("free up space on the OSDs: delete data, add OSDs, or let the balancer spread the data"));
    // The OSDs that are full are where the space is lacking.
    let osds = raised(health, CAPACITY_CODES).into_iter().flat_map(|(_, check)| osds_of(check));
    Some(finding(cluster, "space", summary, remedy, told).at(osds.map(|osd| Place::daemon("osd", osd))))
}

fn bare(cluster: &Cluster, code: &str, check: &HealthCheck) -> Finding {
    let summary = say!("{}: {}", code, check.summary.message);
    let remedy = Remedy::guided(say!("check which pools are full: over quota or out of space")).step(ceph_call(
        Effect::Reads,
        cluster,
        "df detail",
    ));
    finding(cluster, code, summary, remedy, &[(code, check, "")])
}

fn finding(cluster: &Cluster, detail: &str, summary: Text, remedy: Remedy, told: &[HealthDetail<'_>]) -> Finding {
    let quotes = told.iter().filter(|(.., detail)| !detail.is_empty()).take(4);
    let codes: BTreeSet<(&str, &str)> =
        told.iter().map(|(code, check, _)| (*code, check.summary.message.as_str())).collect();
    Finding::new(severity(told), ObjectRef::cluster(cluster), summary, remedy)
        .detail(detail)
        .at(pools(told).into_iter().map(|name| Place::Pool(name.to_owned())))
        .evidence(codes.iter().map(|(code, message)| Evidence::ceph("health detail", format!("{code}: {message}"))))
        .evidence(quotes.map(|(.., detail)| Evidence::ceph("health detail", detail)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_detail_names_its_pool() {
        assert_eq!(pool("pool 'quotapool' is full (running out of quota)"), Some("quotapool"));
        assert_eq!(pool("1 pool(s) full"), None);
    }

    #[test]
    fn a_quota_is_told_from_lack_of_space() {
        for (detail, quota) in [
            ("pool 'kube' is full (running out of quota)", true),
            ("pool 'kube' has 95 GiB (max 100 GiB)", true),
            ("pool 'kube' has 950 objects (max 1000)", true),
            ("pool 'kube' is full (no space)", false),
            ("pool 'kube' is nearfull", false),
        ] {
            assert_eq!(is_of_quota(detail), quota, "{detail}");
        }
    }
}
