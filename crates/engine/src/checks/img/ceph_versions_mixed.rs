use std::collections::{BTreeMap, BTreeSet};

use super::{Other, others};
use crate::activity::is_rolling;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::ceph::health::is_muted;
use crate::cluster::names::{list, some_of};
use crate::cluster::rook::operator::restart;
use crate::facts::{Facts, Gap, Settled, both, kinds, known};
use crate::lang::clauses;
use crate::objects::ceph::{HealthCheck, Versions, version_number};
use crate::say;

check! {
    /// # What it finds
    /// Daemons run different Ceph versions, with no upgrade in progress.
    ///
    /// # What it looks at
    /// `ceph versions` and the health code DAEMON_OLD_VERSION: more than one version while the operator is not rolling
    /// anything out. The Deployments show which daemons differ from the CephCluster's image. For an external cluster
    /// only the health code counts, which Ceph raises after seven days.
    ///
    /// # Why it matters
    /// Mixed versions are meant to last only for the hours that an upgrade takes. With two old versions Ceph goes to
    /// HEALTH_ERR, and Rook then reconciles no pool, filesystem or object store. Ceph itself warns only after seven
    /// days.
    ///
    /// # Confirm by hand
    /// `ceph versions`; `kubectl -n <ns> get deployments -l rook_cluster=<ns> -L ceph-version -o wide`.
    ///
    /// # Fix
    /// Remove what is holding the daemons back: the label `ceph.rook.io/do-not-reconcile`, a hand-edited image, OSDs
    /// that are not ok to stop. The operator then finishes the upgrade. Do not silence the code with
    /// `skipUpgradeChecks`. Release one daemon at a time, with clean PGs in between, and never force an OSD that is not
    /// ok to stop.
    ///
    /// # References
    /// Ceph: health code DAEMON_OLD_VERSION, `mon_warn_older_version_delay`. Rook: "Ceph Upgrades".
    "IMG001" "ceph-versions-mixed" Img,
    needs: [Discovery, CephClusters, CephVersions, CephHealth, DaemonDeployments],
    shows: RolledOut,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let (object, (versions, health)) = both(facts.ceph_cluster(), both(facts.ceph_versions(), facts.ceph_health()))?;
    let old = health.checks.get("DAEMON_OLD_VERSION");
    let mixed = numbers(versions).len() > 1 && !cluster.external;
    let rolls = is_rolling(object, facts.now());
    // A code that Ceph raises is never dropped; during an upgrade it is informational.
    if old.is_none() && (!mixed || rolls) {
        return Ok(Answered::passed());
    }
    let mut gaps = Vec::new();
    let rows = known(facts.daemon_deployments().settled()?, &mut gaps).unwrap_or_default();
    let muted = is_muted(health, "DAEMON_OLD_VERSION");
    let severity = match old {
        _ if muted || rolls => Severity::Info,
        Some(old) if old.severity == "HEALTH_ERR" => Severity::Critical,
        _ => Severity::Warning,
    };
    let behind = others(rows, object);
    let named = named(old);
    let who = who(&behind, &named);
    let summary = if rolls {
        say!("daemons run different versions ({}) while the operator upgrades them", counts(versions))
    } else {
        say!("daemons run different versions ({}), and no upgrade is in progress", counts(versions))
            .with_headline(say!("daemons run different Ceph versions, and no upgrade is in progress"))
    };
    let summary = say!("{}", clauses([summary.clone()].into_iter().chain(who))).with_headline(summary);
    let deployment = |other: &Other<'_>| ObjectRef::new(kinds::DEPLOYMENT, &cluster.ns, other.deployment);
    let remedy = Remedy::guided(say!(
        "remove what is holding these daemons back (a do-not-reconcile label, a manually edited image, OSDs that are not ok to stop), one at a time with clean placement groups in between"
    ))
    .step(restart(&cluster.operator_ns).when("when nothing keeps them back"));
    let places = behind.iter().map(|other| Place::daemon(other.kind, other.id));
    let finding = Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy)
        .also(behind.iter().map(deployment))
        .at(places.chain(named.iter().map(|name| Place::Daemon(name.clone()))))
        .evidence(by_kind(versions).map(|line| Evidence::ceph("versions", line)))
        .evidence(
            old.into_iter().flat_map(HealthCheck::details).take(6).map(|line| Evidence::ceph("health detail", line)),
        )
        .evidence(
            behind.iter().take(6).map(|it| Evidence::field(&deployment(it), format!("image of {}", it.kind), it.image)),
        );
    Ok(Answered::judged(vec![finding]).blind(gaps))
}

fn numbers(versions: &Versions) -> BTreeMap<&str, u32> {
    let mut numbers = BTreeMap::new();
    for (text, count) in versions.0.get("overall").into_iter().flatten() {
        let number: &mut u32 = numbers.entry(version_number(text)).or_default();
        *number = number.saturating_add(*count);
    }
    numbers
}

/// `osd: 19.2.1 (1), 19.2.3 (28)` of each type of daemon.
fn by_kind(versions: &Versions) -> impl Iterator<Item = String> {
    versions.0.iter().filter(|(kind, texts)| *kind != "overall" && !texts.is_empty()).map(|(kind, texts)| {
        let counts = texts.iter().map(|(text, count)| format!("{} ({count})", version_number(text)));
        format!("{kind}: {}", list(counts))
    })
}

/// `19.2.1 (1), 19.2.3 (28)`
fn counts(versions: &Versions) -> String {
    list(numbers(versions).into_iter().map(|(version, count)| format!("{count} × {version}")))
}

/// The daemons that Ceph names: `osd.7 osd.9 are running an older version of ceph: 19.2.1`.
fn named(old: Option<&HealthCheck>) -> BTreeSet<String> {
    let lines = old.into_iter().flat_map(HealthCheck::details);
    let lists = lines.filter_map(|line| Some(line.split_once(" running an older version")?.0));
    lists.flat_map(str::split_whitespace).filter(|word| word.contains('.')).map(str::to_owned).collect()
}

fn who(behind: &[Other<'_>], named: &BTreeSet<String>) -> Option<Text> {
    let mut names: BTreeSet<String> = behind.iter().map(|other| format!("{}.{}", other.kind, other.id)).collect();
    names.extend(named.iter().cloned());
    (!names.is_empty()).then(|| say!("lagging behind: {}", some_of(names, 8)))
}
