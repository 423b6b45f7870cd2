mod mirror_status;

use self::mirror_status::{behind, failing};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Place, Severity, quote};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, both};
use crate::findings::serving::{Serving, serving};
use crate::objects::rook::{BlockPool, Filesystem};
use crate::say;

check! {
    /// # What it finds
    /// RBD or CephFS mirroring reports errors, or its daemon is down.
    ///
    /// # What it looks at
    /// The pods of the mirror daemons (`app=rook-ceph-rbd-mirror`, `app=rook-ceph-fs-mirror`), and the status that the
    /// operator last saw for each mirrored CephBlockPool and CephFilesystem (`status.mirroringStatus`): daemon and
    /// image health, images in `error`, failing directories. If nothing is mirrored, the check does not apply. Having
    /// no daemon here is not a fault in itself: with one-way mirroring only the other side needs one.
    ///
    /// # Why it matters
    /// Data is served as before, but the copy on the other side falls behind: a failover loses everything written
    /// since. Images that are still syncing, or waiting to be replayed, are in progress and reported as informational
    /// only.
    ///
    /// # Confirm by hand
    /// `rbd mirror pool status <pool> --verbose`, `ceph fs snapshot mirror daemon status`, and the log of the mirror
    /// daemon.
    ///
    /// # Fix
    /// Bring the mirror daemon back. If it is running, check that it can reach the peer's monitors and OSDs, and that
    /// the bootstrap peer Secret is the latest one that the peer issued. A resync discards the changes of the side that
    /// it runs on, so export the image there first: an image in split-brain then needs a resync from the correct side.
    ///
    /// # References
    /// Rook: Storage-Configuration/Block-Storage-RBD/rbd-mirroring, Shared-Filesystem-CephFS/filesystem-mirroring.
    /// Ceph: "RBD Mirroring", "CephFS Snapshot Mirroring"; src/tools/cephfs_mirror/PeerReplayer.cc.
    "CEPH016" "mirroring-unhealthy" Ceph,
    needs: [Discovery, Nodes, GatewayPods, Filesystems, Objects, Logs],
    breaks: Service,
}

const RBD: &str = "rook-ceph-rbd-mirror";
const FS: &str = "rook-ceph-fs-mirror";

/// Most informative first; the last is Ceph's marker for any error.
const ERRORS: &[&str] = &["cannot identify monitors to contact", "error connecting to", " -1 "];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let pools = facts.list::<BlockPool>(Some(ns), Select::all());
    let ((pools, filesystems), rows) = both(both(pools, facts.filesystems()), facts.gateway_pods())?;
    let pools: Vec<&BlockPool> = pools.iter().filter(|pool| pool.spec.mirroring.enabled).collect();
    let filesystems: Vec<&Filesystem> = filesystems.iter().filter(|fs| fs.spec.mirroring.enabled).collect();
    let (daemons, gaps) = serving(facts, rows, |row| [RBD, FS].into_iter().find(|app| row.name.starts_with(app)))?;
    if pools.is_empty() && filesystems.is_empty() && daemons.is_empty() {
        return Ok(Answered::NotApplicable("nothing is mirrored"));
    }
    let mut findings = Vec::new();
    let lag: [(&str, Vec<Finding>); 2] = [
        (RBD, pools.iter().filter_map(|pool| behind(pool)).collect()),
        (FS, filesystems.iter().filter_map(|fs| failing(fs)).collect()),
    ];
    for (app, behind) in lag {
        let mirrored = pools.iter().filter(|_| app == RBD).map(|pool| Place::Pool(pool.metadata.name.clone()));
        let daemons = daemons.get(app);
        findings.extend(daemons.and_then(|daemons| down(app, daemons)).map(|finding| finding.at(mirrored)));
        // Without a daemon nothing else is to be expected of what it mirrors.
        if !behind.is_empty() && daemons.is_none_or(|daemons| daemons.down.is_empty() || daemons.well > 0) {
            let said = last_error(facts, app, rows)?;
            findings.extend(behind.into_iter().map(|finding| finding.evidence(said.clone())));
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// The reason a running daemon is stuck, from its own log.
fn last_error(facts: &Facts<'_>, app: &str, rows: &[PodRow]) -> Result<Option<Evidence>, Gap> {
    let container = app.trim_start_matches("rook-ceph-");
    let daemons = rows.iter().filter(|row| row.name.starts_with(app));
    let logs = facts.each(daemons, |facts, row| facts.log(&row.ns, &row.name, container))?;
    let said = |words| logs.seen.iter().find_map(|(row, log)| quote(&row.ns, &row.name, container, log, &[words]));
    Ok(ERRORS.iter().copied().find_map(said))
}

fn down(app: &str, daemons: &Serving<'_>) -> Option<Finding> {
    let what = if app == RBD { say!("RBD images") } else { say!("CephFS directories") };
    let summary = match daemons.well {
        0 => say!("no daemon is mirroring {}: {}", what, daemons.how()),
        healthy => say!("{} of {} daemons are mirroring {}: {}", healthy, daemons.pods, what, daemons.how()),
    };
    daemons.finding(Severity::Warning, None, summary)
}
