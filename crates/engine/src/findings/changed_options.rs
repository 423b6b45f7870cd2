//! Changed options that cause Ceph's complaints. They are listed in `knowledge/ceph/options.yaml`.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::action::{Mutation, Object};
use crate::check::Summary;
use crate::check::{Evidence, Finding, ObjectRef, Place, Proof, Remedy, Text};
use crate::cluster::names::grouped;
use crate::cluster::osd::osds::id_of;
use crate::cure::commands::{ceph, json_patch_cluster};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, kinds, optional};
use crate::knowledge::{Choice, Mclock, Product, Versions, Words, choices, version};
use crate::lang::{clauses, listed};
use crate::objects::ceph::{Setting, Status};
use crate::objects::kube::ConfigMap;
use crate::operation::{CephChange, Resource};
use crate::say;

/// The ConfigMap with what Rook puts into `ceph.conf`.
const OVERRIDE: &str = "rook-config-override";
/// Nobody reads more than this.
const SHOWN: usize = 4;

/// An option's origin.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum By {
    /// `spec.cephConfig` of the CephCluster.
    Cluster,
    /// Someone with `ceph config set`, or an OSD that measured its disk.
    Ceph,
    /// The ConfigMap [`OVERRIDE`].
    File,
}

/// An option that leads to the complaint.
struct Blamed<'s> {
    choice: &'static Choice,
    set: &'s Setting,
    /// Other daemons with a value of their own.
    others: Vec<&'s Setting>,
    by: By,
    /// The value another daemon assumes.
    other: Option<String>,
}

/// The finding with the options that are behind it: `broken` is what is wrong, without a guess at its cause. Where none is, or
/// nothing can be read, it stays as it is.
pub(crate) fn blamed(
    facts: &Facts<'_>,
    complaint: &str,
    broken: impl Into<Summary>,
    limit: Option<f64>,
    finding: Finding,
) -> Result<Finding, Gap> {
    let of_it = |choice: &&Choice| choice.explains.iter().any(|code| code == complaint);
    if facts.is_without_rook() || facts.cluster()?.external {
        return Ok(finding);
    }
    if complaint == "SLOW_OPS" && optional(facts.ceph_status())?.is_some_and(is_idle) {
        return Ok(finding);
    }
    let Some(central) = optional(facts.ceph_options())? else { return Ok(finding) };
    let file = facts.object::<ConfigMap>(&facts.cluster()?.ns, OVERRIDE).settled()?.ok().flatten();
    let file = file.map(|map| of_file(map.data.get("config").map_or("", String::as_str))).unwrap_or_default();
    let spec = &facts.ceph_cluster()?.spec.all;
    let mut found = Vec::new();
    for choice in choices().iter().filter(of_it) {
        // A daemon's config file overrides the settings from the monitors.
        let in_file = file.iter().any(|set| set.name == choice.option);
        let all = if in_file { file.as_slice() } else { central };
        let Some((set, others, other)) = harmful(choice, all, &finding.at, limit) else { continue };
        if !counts(facts, choice, central)? || (choice.is_read_from_file_only() && !in_file) {
            continue;
        }
        if choice.is_overridden_by_request() && !lacks_memory_request(facts, set, &finding.at)? {
            continue;
        }
        // The memory of the peers is not measured: they may be the next to be killed.
        if !complaint.contains("OOM") && is_shared_with_healthy_peers(facts, set, &finding.at)? {
            continue;
        }
        let in_spec = || spec.get("cephConfig").and_then(|it| it.get(&set.section)?.get(&set.name));
        let by = match in_file {
            true => By::File,
            false if in_spec().is_some() => By::Cluster,
            false => By::Ceph,
        };
        found.push(Blamed { choice, set, others, by, other });
    }
    found.truncate(SHOWN);
    if found.is_empty() { Ok(finding) } else { told(facts, broken, &found, finding) }
}

/// Whether only one of several OSDs has the complaint, and all of them have the setting.
fn is_shared_with_healthy_peers(facts: &Facts<'_>, set: &Setting, at: &BTreeSet<Place>) -> Result<bool, Gap> {
    let is_shared = daemon(&set.name) == "osd" && !set.section.contains('.') && set.mask.is_empty();
    let is_one = at.iter().filter_map(|it| it.as_daemon("osd")).count() == 1;
    Ok(is_shared && is_one && optional(facts.ceph_status())?.is_some_and(|it| it.osdmap.num_up_osds > 1))
}

/// Options slow requests down under load. A cluster that is empty, and serves and recovers nothing, has none.
fn is_idle(status: &Status) -> bool {
    let map = &status.pgmap;
    let is_busy = ["read_op_per_sec", "write_op_per_sec", "recovering_objects_per_sec"]
        .iter()
        .any(|rate| status.whole["pgmap"][rate].as_f64().is_some_and(|rate| rate > 0.0));
    !is_busy && map.bytes_used.saturating_mul(50) < map.bytes_total
}

/// The setting that harms, others of the same option that do, and what another daemon reckons with.
fn harmful<'s>(
    choice: &Choice,
    all: &'s [Setting],
    at: &BTreeSet<Place>,
    limit: Option<f64>,
) -> Option<(&'s Setting, Vec<&'s Setting>, Option<String>)> {
    let daemon = daemon(&choice.option);
    // A setting for `osd.3` alone does not explain other daemons.
    let is_elsewhere = |set: &Setting| {
        set.section.starts_with("osd.") && names_osds(at) && !at.contains(&Place::Daemon(set.section.clone()))
    };
    let own: Vec<&Setting> = all.iter().filter(|set| set.name == choice.option && !is_elsewhere(set)).collect();
    let value_of = |daemon: &str| {
        let of = |section: &str| own.iter().find(|set| set.section == section && set.mask.is_empty()).copied();
        of(daemon).or_else(|| of("global"))
    };
    if let Some(other) = &choice.unlike {
        let set = value_of(daemon)?;
        let theirs = value_of(other).map_or(choice.default_value(), |set| &set.value);
        let is_more = set.value.parse::<f64>().ok()? > theirs.parse::<f64>().ok()?;
        return is_more.then(|| (set, Vec::new(), Some(plain(theirs).to_owned())));
    }
    let is_shadowed =
        |set: &Setting| set.section == "global" && value_of(daemon).is_some_and(|it| it.section == daemon);
    let is_read = |set: &Setting| {
        let of = set.section.split('.').next().unwrap_or_default();
        of == "global" || of == daemon || daemon != "osd"
    };
    let mut harming =
        own.iter().copied().filter(|set| is_read(set) && !is_shadowed(set) && choice.harms(&set.value, limit));
    Some((harming.next()?, harming.collect(), None))
}

/// Whether an OSD that has the setting and the complaint is known to run without a memory request. A limit implies one.
fn lacks_memory_request(facts: &Facts<'_>, set: &Setting, at: &BTreeSet<Place>) -> Result<bool, Gap> {
    let Ok(rows) = facts.osd_pods().settled()? else { return Ok(false) };
    let is_affected = |row: &&PodRow| {
        id_of(row).is_some_and(|id| {
            let has_setting = !set.section.starts_with("osd.") || set.section == format!("osd.{id}");
            has_setting && (!names_osds(at) || at.contains(&Place::daemon("osd", id)))
        })
    };
    let pods = facts.each(rows.iter().filter(is_affected).take(SHOWN), |facts, row| facts.pod(&row.ns, &row.name))?;
    let mut containers = pods.seen.iter().filter_map(|(_, pod)| pod.container("osd"));
    Ok(containers
        .any(|osd| !osd.resources.requests.contains_key("memory") && !osd.resources.limits.contains_key("memory")))
}

fn names_osds(at: &BTreeSet<Place>) -> bool {
    at.iter().any(|place| place.as_daemon("osd").is_some())
}

/// The main reader of an option.
fn daemon(option: &str) -> &'static str {
    match option {
        option if option.starts_with("mon_") => "mon",
        option if option.starts_with("mgr/") || option.starts_with("target_") => "mgr",
        _ => "osd",
    }
}

/// Whether the option has an effect now: on PGs in such states, and with the scheduler that the OSDs use.
fn counts(facts: &Facts<'_>, choice: &Choice, central: &[Setting]) -> Result<bool, Gap> {
    let ceph = version(&facts.ceph_cluster()?.status.version.version);
    let versions: Versions = ceph.map(|ceph| (Product::Ceph, ceph)).into_iter().collect();
    if choice.releases.hold(&versions) == Some(false) {
        return Ok(false);
    }
    if !choice.states.is_empty() {
        let Ok(status) = facts.ceph_status().settled()? else { return Ok(false) };
        let mut states = status.pgmap.pgs_by_state.iter().map(|state| state.state_name.as_str());
        if !states.any(|state| choice.states.iter().any(|part| state.contains(part.as_str()))) {
            return Ok(false);
        }
    }
    let is = |name: &str, value: &str| central.iter().any(|set| set.name == name && set.value == value);
    let since = version("17").unwrap_or_default();
    let is_default = versions.get(&Product::Ceph).is_some_and(|ceph| *ceph >= since);
    let has_mclock = is("osd_op_queue", "mclock_scheduler") || (is_default && !is("osd_op_queue", "wpq"));
    Ok(match choice.mclock {
        Mclock::Taken => true,
        Mclock::Ignored => !has_mclock,
        Mclock::Override => !has_mclock || is("osd_mclock_override_recovery_settings", "true"),
    })
}

/// `osd max backfills = 32` in `[osd]`; spaces and dashes count as underscores.
fn of_file(text: &str) -> Vec<Setting> {
    let mut section = "global".to_owned();
    let mut found = Vec::new();
    for line in text.lines().map(str::trim).filter(|line| !line.starts_with(['#', ';'])) {
        if let Some(name) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            section = name.trim().to_owned();
        } else if let Some((name, value)) = line.split_once('=') {
            let name = name.trim().replace([' ', '-'], "_");
            let value = value.trim().trim_matches('"').to_owned();
            found.push(Setting { section: section.clone(), mask: String::new(), name, value });
        }
    }
    found
}

/// `2419200.000000` as people write it.
fn plain(value: &str) -> &str {
    let is_long = value.contains('.') && value.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    if is_long { value.trim_end_matches('0').trim_end_matches('.') } else { value }
}

impl Blamed<'_> {
    fn all(&self) -> impl Iterator<Item = &Setting> {
        [self.set].into_iter().chain(self.others.iter().copied())
    }

    fn why(&self) -> Text {
        let words = Words::from_iter(self.other.clone().map(|other| ("other".to_owned(), other)));
        let Choice { option, means, .. } = self.choice;
        let who = listed(self.all().take(SHOWN).map(who));
        say!(
            "{} is {} for {} (default {}), so {}",
            option,
            plain(&self.set.value),
            who,
            self.choice.usual(),
            means.text(&words)
        )
    }
}

/// `osd`, `osd.3`, `osd/class:hdd`
fn who(set: &Setting) -> String {
    if set.mask.is_empty() { set.section.clone() } else { format!("{}/{}", set.section, set.mask) }
}

fn told(facts: &Facts<'_>, broken: impl Into<Summary>, found: &[Blamed<'_>], finding: Finding) -> Result<Finding, Gap> {
    let cluster = facts.cluster()?;
    let ns = &cluster.ns;
    let by = grouped(found.iter().map(|one| ((one.other.is_some(), one.by), one)));
    let ways = by.iter().map(|((unlike, by), those)| {
        let options = listed(those.iter().map(|one| &one.choice.option));
        match (unlike, by) {
            (true, By::Cluster) => say!("move {} to spec.cephConfig.global in the CephCluster, so that all daemons use the same value", options),
            (true, By::Ceph) => say!("set {} for all daemons (global), so that they use the same value", options),
            (true, By::File) => say!("move {} to the [global] section of ConfigMap {}, and restart the daemons one at a time. Before each restart, wait until the mons have quorum and all PGs are active+clean", options, OVERRIDE),
            (false, By::Cluster) => say!("remove {} from spec.cephConfig in the CephCluster, and then from Ceph, as Rook does not unset what it once set: the default applies again immediately", options),
            (false, By::Ceph) => say!("remove {} from the Ceph config: the default applies again immediately", options),
            (false, By::File) => say!("remove {} from ConfigMap {}, and restart the daemons one at a time: the default then applies again. Before each restart, wait until the mons have quorum and all PGs are active+clean", options, OVERRIDE),
        }
    });
    let mut remedy = Remedy::proved(say!("{}", clauses(ways)));
    let in_spec = found.iter().filter(|one| one.by == By::Cluster).map(|one| {
        let path = format!("/spec/cephConfig/{}/{}", one.set.section, one.set.name.replace('/', "~1"));
        serde_json::json!({"op": "remove", "path": path})
    });
    let in_spec: Vec<Value> = in_spec.collect();
    if !in_spec.is_empty() {
        remedy = remedy.step(json_patch_cluster(cluster, in_spec.into()));
    }
    if found.iter().any(|one| one.by == By::File) {
        remedy = remedy.step(Mutation::OpenEditor(Object::of(Resource::ConfigMap, ns, OVERRIDE)).into());
    }
    for one in found.iter().filter(|one| one.by != By::File) {
        let Setting { name, value, .. } = one.set;
        let config = |section, value| ceph(cluster, CephChange::Config { section, name: name.clone(), value });
        if one.other.is_some() {
            remedy = remedy.step(config("global".into(), Some(plain(value).into())));
        }
        for set in one.all() {
            remedy = remedy.step(config(who(set), None));
        }
    }
    let evidence = found.iter().flat_map(|one| one.all().take(SHOWN).map(|set| (one.by, set))).map(|(by, set)| {
        let line = format!("{} {} = {}", who(set), set.name, plain(&set.value));
        match by {
            By::Ceph => Evidence::ceph("config dump", line),
            By::Cluster => Evidence::field(&ObjectRef::cluster(cluster), "spec.cephConfig", line),
            By::File => Evidence::field(&ObjectRef::new(kinds::CONFIG_MAP, ns, OVERRIDE), "data.config", line),
        }
    });
    let beside = found
        .iter()
        .skip(1)
        .map(|one| say!("{} is {} (default {})", one.choice.option, plain(&one.set.value), one.choice.usual()));
    let broken: Summary = broken.into();
    let summary = match found {
        [one] if one.other.is_some() => broken.because(one.why()),
        [one] => broken.probably_because(one.why()),
        _ => broken.probably_because(say!("{}. In addition, {}", found[0].why(), listed(beside))),
    };
    // Two values that disagree are a proof. A value that may harm is not.
    let claim = Some(if matches!(found, [one] if one.other.is_some()) { Proof::Tested } else { Proof::Inferred });
    Ok(Finding { summary, remedy, claim, ..finding }.evidence(evidence))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(section: &str, name: &str, value: &str) -> Setting {
        let [section, name, value] = [section, name, value].map(str::to_owned);
        Setting { section, mask: String::new(), name, value }
    }

    fn found(choice: &str, all: &[Setting]) -> Option<String> {
        let choice = choices().iter().find(|it| it.option == choice).unwrap();
        harmful(choice, all, &BTreeSet::new(), None)
            .map(|(set, _, other)| format!("{} {}", who(set), other.unwrap_or_default()))
    }

    #[test]
    fn a_value_for_some_daemons_wins() {
        let many = |section: &str, value: &str| set(section, "osd_max_backfills", value);
        assert_eq!(found("osd_max_backfills", &[many("global", "32")]).as_deref(), Some("global "));
        assert_eq!(found("osd_max_backfills", &[many("global", "32"), many("osd", "1")]), None);
        assert_eq!(found("osd_max_backfills", &[many("osd", "1"), many("osd.3", "32")]).as_deref(), Some("osd.3 "));
        assert_eq!(found("osd_max_backfills", &[many("mgr", "32")]), None);
    }

    #[test]
    fn what_is_set_for_one_osd_explains_nothing_of_others() {
        let choice = choices().iter().find(|it| it.option == "osd_mclock_max_capacity_iops_ssd").unwrap();
        let slow = [set("osd.3", "osd_mclock_max_capacity_iops_ssd", "210.5")];
        let of = |osd: i64| harmful(choice, &slow, &BTreeSet::from([Place::daemon("osd", osd)]), None).is_some();
        assert!(of(3) && !of(4));
    }

    #[test]
    fn who_reckons_with_less_is_told() {
        let of = |section: &str| set(section, "osd_deep_scrub_interval", "2419200.000000");
        assert_eq!(found("osd_deep_scrub_interval", &[of("osd")]).as_deref(), Some("osd 604800"));
        assert_eq!(found("osd_deep_scrub_interval", &[of("osd"), of("mgr")]), None);
        assert_eq!(found("osd_deep_scrub_interval", &[of("global")]), None);
    }

    #[test]
    fn a_file_writes_names_in_its_own_way() {
        let read = of_file("# none\n[osd]\nosd max backfills = 32\nbluefs-buffered-io=\"false\"\n");
        assert_eq!(read, [set("osd", "osd_max_backfills", "32"), set("osd", "bluefs_buffered_io", "false")]);
    }
}
