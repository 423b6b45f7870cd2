mod mds_absent;
mod mds_standby;
pub(crate) mod mds_trouble;
mod mds_unowned;

use std::collections::BTreeSet;

use serde_json::Value;

use self::mds_standby::{refused, restart};
use self::mds_trouble::{NO_STANDBY, Trouble, by_pods, join_unnamed, laggy, raised};
use crate::action::CephTask;
use crate::check;
use crate::check::Basis;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::ceph::health::unless_muted;
use crate::cluster::rook::daemons::deployment_name;
use crate::cure::commands::{ceph, ceph_task};
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Settled, Unknown, both, kinds, known};
use crate::findings::scaled;
use crate::objects::ceph::{FsDump, FsEntry, HealthCheck};
use crate::objects::rook::Filesystem;
use crate::operation::CephChange;
use crate::say;

check! {
    /// # What it finds
    /// A filesystem lacks an active or standby MDS, or is degraded or damaged.
    ///
    /// # What it looks at
    /// The filesystem health codes (MDS_ALL_DOWN, FS_DEGRADED, FS_WITH_FAILED_MDS, MDS_DAMAGE, MDS_UP_LESS_THAN_MAX,
    /// MDS_INSUFFICIENT_STANDBY) with the ranks from `ceph fs dump`, and the MDS pods of every CephFilesystem. If Ceph
    /// cannot be queried, only the pods are reported. An active MDS that is "laggy or crashed" in `ceph status` is
    /// reported before any health code is raised.
    ///
    /// # Why it matters
    /// Without an active MDS, all access to the filesystem hangs. A failed rank blocks its part of the tree. A missing
    /// standby blocks nothing now, but turns the next failure into an outage. A killed MDS shows up in Ceph only after
    /// half a minute, and without a standby only as "laggy or crashed" in the status, with no health code at all.
    ///
    /// # Confirm by hand
    /// `ceph fs status`, `ceph health detail`, `kubectl -n <ns> get pods -l app=rook-ceph-mds`.
    ///
    /// # Fix
    /// Bring the MDS pods back; `fix` scales up a Deployment that is scaled to 0. If the filesystem was failed on purpose (`fs fail`), and that work is done, set its
    /// `joinable` flag to true again. A damaged rank needs its journal examined first; never run `ceph mds repaired`
    /// before that. Recreate the CephFilesystem if it was deleted and Ceph still has the filesystem, from its
    /// original manifest: Rook applies the pool settings in it, also the number of replicas, to the existing pools.
    /// If MDS pods are running and all are standby, more pods do not help: `ceph fs dump` shows why the monitors
    /// do not use them, such as features from another version, or a filesystem that they are bound to.
    ///
    /// # References
    /// Ceph: "CephFS health messages". Rook: CRDs/CephFilesystem, `activeCount` and `activeStandby`.
    "CEPH011" "mds-down" Ceph,
    needs: [Discovery, CephClusters, CephHealth, CephStatus, MdsPods, Filesystems, FsDump, Pools],
    breaks: Mds,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let kubernetes = both(facts.mds_pods().settled(), facts.filesystems().settled());
    let ceph = both(facts.ceph_health().settled(), facts.ceph_status().settled());
    let ((pods, filesystems), (health, status)) = both(kubernetes, ceph)?;
    // Always report a code that Ceph raises, even if other reads fail.
    let mut gaps: Vec<Unknown> = Vec::new();
    let pods = known(pods, &mut gaps);
    let resources = known(filesystems, &mut gaps);
    let filesystems = resources.unwrap_or_default();
    let absent = match pods {
        Some(pods) => mds_absent::findings(facts, pods, filesystems, &mut gaps)?,
        None => Vec::new(),
    };
    let pods = pods.unwrap_or_default();
    let health = known(health, &mut gaps);
    let status = known(status, &mut gaps);
    let mut troubles = by_pods(pods, filesystems);
    health.into_iter().flat_map(raised).for_each(|(fs, code)| troubles.entry(fs).or_default().codes.push(code));
    let lags = status.into_iter().flat_map(laggy).next().is_some();
    if troubles.is_empty() && !lags {
        return Ok(Answered::judged(absent).blind(gaps));
    }
    let (dump, object) = both(facts.fs_dump().settled(), facts.ceph_cluster().settled())?;
    let (dump, object) = (known(dump, &mut gaps), object.ok());
    for (id, mds) in status.into_iter().flat_map(laggy) {
        let fs = dump.and_then(|dump| dump.filesystems.iter().find(|fs| fs.id == id));
        let fs = fs.map(|fs| fs.mdsmap.fs_name.clone()).unwrap_or_default();
        troubles.entry(fs).or_default().laggy.push(mds);
    }
    join_unnamed(&mut troubles);
    let by_ceph = health.is_some();
    let alone = without_standby(filesystems);
    let findings = troubles.iter().map(|(fs, trouble)| {
        let found = finding(cluster, fs, trouble, dump, by_ceph, filesystems);
        let found = if trouble.pods.is_empty() { refused(cluster, fs, dump, object, found) } else { found };
        let found =
            match entry_of(dump, fs).filter(|_| resources.is_some_and(|all| mds_unowned::is_unowned(fs, all, pods))) {
                Some(entry) if !cluster.external => mds_unowned::explain(facts, entry, found)?,
                _ => found,
            };
        let only = trouble.codes.iter().all(|(code, ..)| *code == NO_STANDBY) && !trouble.codes.is_empty();
        // Ceph's default is one standby; someone has asked for more.
        let only =
            only && trouble.codes.iter().all(|(.., text)| !text.contains("; want ") || text.contains("; want 1 more"));
        let chosen = alone && only && trouble.pods.is_empty() && trouble.laggy.is_empty();
        let own = filesystems.iter().filter(|it| fs.is_empty() || it.metadata.name == *fs);
        let stopped = Vec::from_iter(own.flat_map(|it| without_pod(it, pods)));
        let is_damaged = trouble.codes.iter().any(|(code, ..)| *code == "MDS_DAMAGE");
        match () {
            () if chosen => Ok(by_choice(cluster, found, filesystems)),
            // Its MDSs may have been stopped for a repair.
            () if is_damaged || found.remedy.basis == Basis::Tested => Ok(found),
            () => scaled::explain(facts, &cluster.ns, &stopped, found),
        }
    });
    let findings: Vec<Finding> = findings.collect::<Result<_, Gap>>()?;
    Ok(Answered::judged(findings.into_iter().chain(absent).collect()).blind(gaps))
}

fn entry_of<'d>(dump: Option<&'d FsDump>, fs: &str) -> Option<&'d FsEntry> {
    dump?.filesystems.iter().find(|entry| entry.mdsmap.fs_name == fs)
}

/// The Deployments of its MDSs that have no pod. Rook creates up to two for each rank.
fn without_pod(filesystem: &Filesystem, pods: &[PodRow]) -> Vec<String> {
    let letters = ('a'..='z').take(2 * filesystem.spec.metadata_server.active_count);
    let names = letters.map(|it| deployment_name("mds", &format!("{}-{it}", filesystem.metadata.name)));
    names.filter(|name| pods.iter().all(|row| !row.is_of_deployment(name) || row.is_replaced())).collect()
}

/// Whether the admin wants no standby MDS for any filesystem, which Rook does not pass on to Ceph.
fn without_standby(filesystems: &[Filesystem]) -> bool {
    !filesystems.is_empty() && filesystems.iter().all(|fs| !fs.spec.metadata_server.active_standby)
}

fn by_choice(cluster: &Cluster, finding: Finding, filesystems: &[Filesystem]) -> Finding {
    let remedy = Remedy::advice(say!(
        "if this is intended, configure Ceph to expect no standby; otherwise set activeStandby to true in the CephFilesystem. While it is false, a filesystem is unavailable for as long as its MDS takes to restart"
    ));
    let tasks =
        filesystems.iter().map(|fs| CephTask::StandbysWanted { filesystem: fs.metadata.name.clone(), count: 0 });
    let remedy = remedy.steps(tasks.map(|task| ceph_task(cluster, task)));
    let chosen = filesystems.iter().map(|fs| {
        Evidence::field(&ObjectRef::of::<Filesystem>(&fs.metadata), "spec.metadataServer.activeStandby", false)
    });
    Finding { severity: Severity::Info, remedy, ..finding }.evidence(chosen)
}

fn severity(trouble: &Trouble<'_>, by_ceph: bool) -> Severity {
    let of = |(code, check, _): &(&str, &HealthCheck, String)| {
        let outage = ["MDS_ALL_DOWN", "MDS_DAMAGE", "FS_WITH_FAILED_MDS"].contains(code);
        unless_muted(check, if outage { Severity::Critical } else { Severity::Warning })
    };
    let pods = match (trouble.pods.is_empty(), trouble.serves || by_ceph) {
        (true, _) => Severity::Info,
        (false, true) => Severity::Warning,
        (false, false) => Severity::Critical,
    };
    let laggy = if trouble.laggy.is_empty() { Severity::Info } else { Severity::Critical };
    trouble.codes.iter().map(of).max().unwrap_or(Severity::Info).max(pods).max(laggy)
}

fn finding(
    cluster: &Cluster,
    fs: &str,
    trouble: &Trouble<'_>,
    dump: Option<&FsDump>,
    by_ceph: bool,
    filesystems: &[Filesystem],
) -> Finding {
    let ns = &cluster.ns;
    let known = filesystems.iter().any(|known| known.metadata.name == fs);
    let object = if known { ObjectRef::new(kinds::FILESYSTEM, ns, fs) } else { ObjectRef::cluster(cluster) };
    let daemons: BTreeSet<&str> = trouble.pods.iter().filter_map(|row| row.daemon_id("rook-ceph-mds-")).collect();
    let list = daemons.iter().map(|id| format!("mds.{id}")).collect::<Vec<_>>().join(", ");
    let whose = if fs.is_empty() { say!("CephFS") } else { say!("filesystem {}", fs) };
    let worst = trouble.codes.first().filter(|(code, ..)| trouble.laggy.is_empty() || *code == "MDS_ALL_DOWN");
    let map = entry_of(dump, fs).map(|entry| &entry.mdsmap);
    let failed = map.is_some_and(|map| map.flags_state.get("joinable") == Some(&Value::Bool(false)));
    let summary = match worst {
        Some((_, _, message)) if failed => say!("{}: {}; a command took it down (not joinable)", whose, message),
        Some((_, _, message)) => say!("{}: {}", whose, message),
        None if !trouble.laggy.is_empty() => {
            say!("{}: {} is laggy or crashed, and no standby took over", whose, trouble.laggy.join(", "))
        }
        None if by_ceph => say!("{}: not Ready: {}, though Ceph reports no fault", whose, list),
        None => say!("{}: not Ready: {}", whose, list),
    };
    let summary = match worst {
        Some(("MDS_ALL_DOWN", ..)) if failed => {
            summary.with_headline(say!("{} is offline: a command set joinable to false, so no MDS may serve it", whose))
        }
        Some(("MDS_ALL_DOWN", ..)) => summary.with_headline(say!("{} is offline, with no active MDS", whose)),
        None if trouble.laggy.is_empty() => {
            summary.with_headline(say!("MDS pods of {} are not Ready: {}", whose, list))
        }
        _ => summary,
    };
    let remedy = if !trouble.pods.is_empty() {
        Remedy::advice(say!("fix what keeps the pods from becoming Ready; they then resume serving automatically"))
    } else if failed {
        Remedy::proved(say!("let the MDS rejoin once the work is done"))
            .step(ceph(cluster, CephChange::Joinable(fs.into())))
    } else {
        let laggy = trouble
            .laggy
            .iter()
            .filter_map(|laggy| crate::cluster::ceph::health::daemons(laggy).next())
            .filter(|_| !cluster.external);
        let remedy = Remedy::guided(say!("give each rank a responsive MDS, and the filesystem a standby"));
        remedy.steps(laggy.map(|(_, mds)| restart(ns, mds).when("if it hangs, and does not replay its journal")))
    };
    let ranks = map.map(|map| {
        let info: String =
            map.info.values().map(|mds| format!(", {} rank {} {}", mds.name, mds.rank, mds.state)).collect();
        let (up, all, failed, damaged) = (map.up.len(), map.max_mds, &map.failed, &map.damaged);
        Evidence::ceph("fs dump", format!("{fs}: {up} of {all} ranks up, failed {failed:?}, damaged {damaged:?}{info}"))
    });
    let finding = Finding::new(severity(trouble, by_ceph), object, summary, remedy)
        .at(daemons.iter().map(|id| Place::daemon("mds", id)))
        .at(trouble.laggy.iter().filter_map(|mds| Some(Place::Daemon(mds.split(' ').next()?.to_owned()))))
        .at(trouble.pods.iter().map(|row| Place::node(&row.node)))
        .evidence(
            trouble.codes.iter().map(|(code, _, text)| Evidence::ceph("health detail", format!("{code}: {text}"))),
        )
        .evidence(trouble.laggy.iter().map(|mds| Evidence::ceph("status", format!("{mds} laggy or crashed"))))
        .evidence(ranks)
        .evidence(trouble.pods.iter().map(|row| Evidence::pod_row(row, ns)));
    if known { finding } else { finding.detail(if fs.is_empty() { "cephfs" } else { fs }) }
}
