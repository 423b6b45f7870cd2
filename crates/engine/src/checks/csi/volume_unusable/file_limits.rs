//! Operations that hit CephFS limits despite free space and write access.

use std::collections::BTreeSet;
use std::iter::successors;

use super::volume_fault::{Reason, Use};
use crate::check::{Evidence, Remedy};
use crate::cluster::csi::fault::Fault;
use crate::cluster::rook::images::running;
use crate::cure::ceph_commands::set_option;
use crate::cure::commands::{ceph, ceph_call};
use crate::facts::{Cluster, Facts, Gap, Settled, both, optional};
use crate::objects::ceph::{FsDump, FsEntry, HealthCheck, Mds, Setting};
use crate::operation::CephChange;
use crate::products::ceph_csi::family;
use crate::say;
use crate::shell::{Effect, quoted};
use crate::state::State;

/// Stray directories are split since (pull request 33479 of Ceph).
const SPLITS_STRAYS: (u32, u32, u32) = (16, 0, 0);
const FRAGMENT_LIMIT: &str = "mds_bal_fragment_size_max";
/// Keywords a program logs when deleting, in lower case.
const DELETES: &[&str] = &["remov", "unlink", "rmdir", "delet", "rename", "rm: "];

/// `None` if the message has its usual meaning.
pub(crate) fn reason(facts: &Facts<'_>, fault: Fault, said: &str, at: &Use<'_>) -> Result<Option<Reason>, Gap> {
    let lower = said.to_lowercase();
    match fault {
        _ if family(at.driver_name()) != Some("cephfs") => Ok(None),
        Fault::TooLarge => too_large(facts, said, at).map(Some),
        // CephFS reports a full PVC as a quota error.
        Fault::Full if lower.contains("no space left on device") || lower.contains("enospc") => {
            no_entry_left(facts, at, DELETES.iter().any(|word| lower.contains(word)))
        }
        Fault::Links if lower.contains(".snap") => Ok(Some(snapshots(facts.cluster()?))),
        _ => Ok(None),
    }
}

/// Whether the reason rests on Ceph's state, and not on the message alone.
pub(crate) fn is_confirmed(facts: &Facts<'_>, fault: Fault, said: &str, at: &Use<'_>) -> Result<bool, Gap> {
    Ok(reason(facts, fault, said, at)?.is_some_and(|it| !it.is_inferred))
}

fn too_large(facts: &Facts<'_>, said: &str, at: &Use<'_>) -> Result<Reason, Gap> {
    let cluster = facts.cluster()?;
    let name = at.attribute("fsName");
    let mut maps = optional(facts.fs_dump())?.into_iter().flat_map(|dump| &dump.filesystems).map(|entry| &entry.mdsmap);
    let Some(map) = maps.find(|map| name.is_none_or(|name| map.fs_name == name) && map.max_file_size > 0) else {
        let why = say!("CephFS does not allow a larger file: max_file_size, 1 TiB by default");
        let raise = format!("fs set {} max_file_size <bytes>", name.map_or("<filesystem>".to_owned(), quoted));
        let remedy = Remedy::proved(say!(
            "Raise the filesystem's max_file_size with \"ceph fs set\": no data is changed. Or use a block volume (RBD) for files this large"
        ));
        return Ok(Reason::inferred(
            why,
            remedy.step(ceph_call(Effect::Changes, cluster, &raise).when("with the size that is needed")),
        ));
    };
    let (fs, limit) = (&map.fs_name, map.max_file_size);
    let wanted = enough(limit, said);
    let why =
        say!("CephFS does not allow files larger than {} in filesystem {} (max_file_size)", in_tebibytes(limit), fs);
    let remedy = Remedy::proved(say!(
        "Raise the filesystem's max_file_size, for example to {}: no data is changed, and existing files stay as they are. Or use a block volume (RBD) for files this large",
        in_tebibytes(wanted)
    ))
    .step(ceph_call(Effect::Changes, cluster, &format!("fs set {} max_file_size {wanted}", quoted(fs))));
    let evidence = Evidence::ceph("fs dump", format!("{fs}: max_file_size {limit}"));
    Ok(Reason::new(why, remedy, vec![evidence]))
}

/// Doubled until a size that the program names fits, and at least twice.
fn enough(limit: u64, said: &str) -> u64 {
    const AT_MOST: u64 = 1 << 60;
    let numbers = said.split(|c: char| !c.is_ascii_digit()).filter_map(|number| number.parse::<u64>().ok());
    let wanted = numbers.filter(|number| (limit..AT_MOST).contains(number)).max().unwrap_or_default();
    let mut size = limit.saturating_mul(4).min(AT_MOST);
    while size < wanted {
        size *= 2;
    }
    size
}

fn in_tebibytes(bytes: u64) -> String {
    const TIB: u64 = 1 << 40;
    if bytes.is_multiple_of(TIB) { format!("{} TiB", bytes / TIB) } else { format!("{} GiB", bytes >> 30) }
}

/// A directory, or the one for what is deleted, has as many entries as it may have; if no pool is full.
fn no_entry_left(facts: &Facts<'_>, at: &Use<'_>, deletes: bool) -> Result<Option<Reason>, Gap> {
    let filesystem = at.attribute("fsName");
    let cluster = facts.cluster()?;
    let Some(health) = optional(facts.ceph_health())? else { return Ok(None) };
    let is_pool_full = match health.checks.get("POOL_FULL") {
        Some(check) => optional(names_own_pool(facts, check, filesystem))?.flatten(),
        None => Some(false),
    };
    let full = match is_pool_full {
        Some(true) => Some(("POOL_FULL", false)),
        _ if health.checks.contains_key("OSD_FULL") => Some(("OSD_FULL", false)),
        Some(false) => None,
        None => Some(("POOL_FULL", true)),
    };
    if let Some((code, is_inferred)) = full {
        let fix = say!("Free up space or add OSDs: a larger PVC does not help, as it is the pool that is full");
        let remedy = Remedy::proved(fix);
        let evidence = vec![Evidence::ceph("health detail", code)];
        let reason = Reason::new(say!("the filesystem's pool is full, not the PVC"), remedy, evidence);
        return Ok(Some(Reason { lacks: Some(&[State::PoolSpace]), is_inferred, ..reason }));
    }
    if let Some(reason) = lowered_limit(facts, filesystem)? {
        return Ok(Some(reason));
    }
    let more = set_option(cluster, "mds", FRAGMENT_LIMIT, "200000").when("if the limit is lower now");
    if !deletes {
        let why = say!(
            "one of its directories has more entries than CephFS allows (mds_bal_fragment_size_max); a full PVC is reported as quota exceeded"
        );
        let remedy = Remedy::proved(say!(
            "Spread the files across several directories. Until then, raise mds_bal_fragment_size_max in small steps: very large directories strain the MDS and OSDs"
        ))
        .step(more);
        return Ok(Some(Reason::inferred(why, remedy)));
    }
    let releases = facts.ceph_cluster().settled()?.map(running).unwrap_or_default();
    let old = releases.into_iter().find(|release| *release < SPLITS_STRAYS);
    let why = say!(
        "CephFS first moves deleted files to its stray directories, and these are full (mds_bal_fragment_size_max), so nothing can be deleted even though there is space"
    );
    let fix = match old {
        Some((major, minor, patch)) => say!(
            "Raise mds_bal_fragment_size_max in small steps, and retry the deletion in smaller batches. Upgrade Ceph from {} to 16 or later, which fragments these directories",
            format!("{major}.{minor}.{patch}")
        ),
        None => say!(
            "Retry the deletion in smaller batches, as the MDS splits these directories when they fill. If it still fails, raise mds_bal_fragment_size_max in small steps"
        ),
    };
    Ok(Some(Reason::inferred(why, Remedy::proved(fix).step(more))))
}

/// Whether POOL_FULL names a pool of the filesystem. `None` if it names no pool, or the filesystem is unknown.
fn names_own_pool(facts: &Facts<'_>, full: &HealthCheck, filesystem: Option<&str>) -> Result<Option<bool>, Gap> {
    let (dump, pools) = both(facts.fs_dump(), facts.pools())?;
    let Some(entry) = entry_of(dump, filesystem).filter(|_| !full.detail.is_empty()) else { return Ok(None) };
    let map = &entry.mdsmap;
    let mut own = pools.iter().filter(|it| it.pool == map.metadata_pool || map.data_pools.contains(&it.pool));
    Ok(Some(own.any(|pool| full.details().any(|it| it.contains(&format!("'{}'", pool.pool_name))))))
}

/// The filesystem that a volume names, or else the only one.
fn entry_of<'s>(dump: &'s FsDump, filesystem: Option<&str>) -> Option<&'s FsEntry> {
    let is_only = dump.filesystems.len() == 1;
    dump.filesystems.iter().find(|it| filesystem.map_or(is_only, |name| it.mdsmap.fs_name == name))
}

/// The limit on the entries of a directory, if it is set below its default for an active MDS of this filesystem.
fn lowered_limit(facts: &Facts<'_>, filesystem: Option<&str>) -> Result<Option<Reason>, Gap> {
    const DEFAULT: u64 = 100_000;
    let (cluster, options) = (facts.cluster()?, optional(facts.ceph_options())?.unwrap_or_default());
    let settings = Vec::from_iter(options.iter().filter(|it| it.name == FRAGMENT_LIMIT && it.mask.is_empty()));
    let differs_by_daemon = settings.iter().any(|it| it.section.starts_with("mds."));
    let dump = if differs_by_daemon { optional(facts.fs_dump())? } else { None };
    let (mut active, standbys) = dump.map(|it| daemons(it, filesystem)).unwrap_or_default();
    let is_inferred = differs_by_daemon && active.is_empty();
    if active.is_empty() {
        active.push("mds".to_owned());
    }
    let is_low = |it: &&Setting| it.value.parse().is_ok_and(|it: u64| it < DEFAULT);
    // Removing a setting uncovers the next one.
    let lowered_for = |daemon: &String| Vec::from_iter(by_precedence(&settings, daemon).take_while(is_low));
    let Some(first) = active.iter().flat_map(lowered_for).next() else { return Ok(None) };
    // That of a standby would bring the fault back at the next failover.
    let (all, mut sections) = (active.iter().chain(&standbys).flat_map(lowered_for), BTreeSet::new());
    let lowered = Vec::from_iter(all.filter(|it| sections.insert(&it.section)));
    let why = say!("{} is lowered to {}, so CephFS refuses more entries in a directory", FRAGMENT_LIMIT, first.value);
    let remove = |it: &&Setting| {
        ceph(cluster, CephChange::Config { section: it.section.clone(), name: FRAGMENT_LIMIT.into(), value: None })
    };
    let remedy = Remedy::proved(say!("remove {} from the Ceph config: the default is {}", FRAGMENT_LIMIT, DEFAULT));
    let evidence =
        lowered.iter().map(|it| Evidence::ceph("config dump", format!("{} {FRAGMENT_LIMIT} {}", it.section, it.value)));
    Ok(Some(Reason { is_inferred, ..Reason::new(why, remedy.steps(lowered.iter().map(remove)), evidence.collect()) }))
}

/// The daemons that hold a rank of the filesystem, and its standbys, as `mds.NAME`.
fn daemons(dump: &FsDump, filesystem: Option<&str>) -> (Vec<String>, Vec<String>) {
    let Some(entry) = entry_of(dump, filesystem) else { return Default::default() };
    let spare = dump.standbys.iter().filter(|it| it.join_fscid <= 0 || it.join_fscid == entry.id);
    let all = entry.mdsmap.info.values().chain(spare);
    let (standbys, active) = all.partition(|it| it.state.starts_with("up:standby"));
    let names = |all: Vec<&Mds>| all.iter().map(|it| format!("mds.{}", it.name)).collect();
    (names(active), names(standbys))
}

/// The settings that apply to a daemon, the one in force first: those of `mds.a.b`, `mds.a`, `mds`, and `global`.
fn by_precedence<'s>(settings: &[&'s Setting], daemon: &str) -> impl Iterator<Item = &'s Setting> {
    let sections = successors(Some(daemon), |it| Some(it.rsplit_once('.')?.0)).chain(["global"]);
    sections.filter_map(|section| settings.iter().find(|it| it.section == section).copied())
}

fn snapshots(cluster: &Cluster) -> Reason {
    let why = say!("the directory has reached the CephFS snapshot limit (mds_max_snaps_per_dir, 100 by default)");
    let remedy = Remedy::proved(say!(
        "Count the entries of its .snap directory. If they are at the limit, raise mds_max_snaps_per_dir in small steps, or let the schedule keep fewer"
    ))
    .step(set_option(cluster, "mds", "mds_max_snaps_per_dir", "150").when("if more than 100 are wanted, and the limit is lower now"));
    Reason::inferred(why, remedy)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_new_limit_has_room_for_the_file() {
        const TIB: u64 = 1 << 40;
        assert_eq!(enough(TIB, "at 1717986918400 bytes: File too large"), 4 * TIB);
        assert_eq!(enough(TIB, "at 17592186044416 bytes: File too large"), 16 * TIB);
        assert_eq!(enough(TIB, "File too large"), 4 * TIB);
        assert_eq!(in_tebibytes(TIB / 2), "512 GiB");
    }
}
