//! MDS that wait, of which Ceph takes none: what the monitors hold against them.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{ceph_command, patch_cluster};
use crate::check::{Evidence, Remedy, Text};
use crate::checks::img::{running, tag};
use crate::facts::Cluster;
use crate::lang::listed;
use crate::objects::ceph::{FsDump, FsEntry, Mds};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::quoted;

/// Why no standby becomes active, and what helps.
pub(super) struct Refused {
    pub why: Text,
    pub remedy: Remedy,
    pub evidence: Evidence,
}

/// None where an MDS is active, none waits, or Ceph says itself what is wrong: a rank is damaged, or the filesystem was
/// failed by a command.
pub(super) fn refused(
    cluster: &Cluster,
    fs: &str,
    dump: Option<&FsDump>,
    object: Option<&CephCluster>,
) -> Option<Refused> {
    let dump = dump?;
    let entry = dump.filesystems.iter().find(|entry| entry.mdsmap.fs_name == fs)?;
    let map = &entry.mdsmap;
    let is_joinable = map.flags_state.get("joinable") != Some(&Value::Bool(false));
    if dump.standbys.is_empty() || !map.up.is_empty() || !map.damaged.is_empty() || !is_joinable {
        return None;
    }
    let names = listed(dump.standbys.iter().map(|mds| format!("mds.{}", mds.name)));
    let (why, remedy) = reason(cluster, entry, &dump.standbys, object);
    let why = say!("{} are standby, but Ceph makes none of them active: {}", names, why);
    let told = dump.standbys.iter().map(|mds| format!("{} {}", mds.name, mds.state)).collect::<Vec<_>>().join(", ");
    Some(Refused { why, remedy, evidence: Evidence::ceph("fs dump", format!("standbys: {told}")) })
}

fn reason(cluster: &Cluster, entry: &FsEntry, standbys: &[Mds], object: Option<&CephCluster>) -> (Text, Remedy) {
    let map = &entry.mdsmap;
    let fs = quoted(&map.fs_name);
    let image = |image: &str| patch_cluster(cluster, &format!(r#""cephVersion":{{"image":"{image}"}}"#));
    let lacking = |mds: &Mds| missing(&map.compat.incompat, &mds.compat.incompat);
    let foreign = |mds: &Mds| mds.join_fscid > 0 && mds.join_fscid != entry.id;
    let refuses_others = map.flags_state.get("refuse_standby_for_another_fs") == Some(&Value::Bool(true));
    if let Some(features) = standbys.iter().map(lacking).min_by_key(Vec::len).filter(|features| !features.is_empty()) {
        let why = say!("the filesystem has features that they lack ({}), as an older release does", listed(features));
        let remedy = Remedy::proved(say!(
            "run the MDS with the Ceph release that served the filesystem before, or a later one: set spec.cephVersion.image of the CephCluster"
        ));
        return (
            why,
            remedy.later("with the image of before", &image("<image>")).command(ceph_command(cluster, "versions")),
        );
    }
    if map.ranks.is_empty() && object.is_some_and(has_no_mds_for_new) {
        let why = say!("Ceph 16.2.6 finds every MDS incompatible with a filesystem that is new");
        let remedy = Remedy::proved(say!(
            "set spec.cephVersion.image of the CephCluster to the mended image quay.io/ceph/ceph:v16.2.6-20210918, or to 16.2.7 or later; the operator then replaces the daemons, and an MDS becomes active by itself"
        ));
        return (why, remedy.later("if the nodes pull from quay.io", &image("quay.io/ceph/ceph:v16.2.6-20210918")));
    }
    if refuses_others && standbys.iter().all(foreign) {
        let why = say!("they belong to another filesystem (mds_join_fs), and this one refuses them");
        let remedy = Remedy::proved(say!("let the filesystem take any standby again, or start MDS pods of its own"));
        return (
            why,
            remedy.command(ceph_command(cluster, &format!("fs set {fs} refuse_standby_for_another_fs false"))),
        );
    }
    let newer = standbys.iter().map(|mds| missing(&mds.compat.incompat, &map.compat.incompat)).min_by_key(Vec::len);
    if let Some(features) = newer.filter(|features| !features.is_empty()) {
        let why = say!("they have features that the filesystem does not know yet ({})", listed(features));
        let remedy = Remedy::proved(say!(
            "set one rank and switch standby-replay off, so that the filesystem can move to their release; the operator restores both after the update"
        ))
        .command(ceph_command(cluster, &format!("fs set {fs} allow_standby_replay false")))
        .command(ceph_command(cluster, &format!("fs set {fs} max_mds 1")));
        return (why, remedy);
    }
    let why = say!("fs dump does not say why");
    // More MDS pods would wait like these.
    let remedy = Remedy::proved(say!("restart one of these MDS pods, and read what the leading monitor logs about it"))
        .command(ceph_command(cluster, "fs dump"))
        .command(format!("kubectl -n {} get pods -l app=rook-ceph-mds -o wide", cluster.ns));
    (why, remedy)
}

/// The features of one set that the other lacks.
fn missing(wanted: &BTreeMap<String, String>, there: &BTreeMap<String, String>) -> Vec<String> {
    wanted
        .iter()
        .filter(|(id, _)| !there.is_empty() && !there.contains_key(*id))
        .map(|(_, name)| name.clone())
        .collect()
}

/// Of 16.2.6 the first image; the later ones of that release have a date in their tag.
fn has_no_mds_for_new(cluster: &CephCluster) -> bool {
    let is_mended = tag(&cluster.spec.ceph_version.image).is_some_and(|tag| tag.contains("16.2.6-"));
    running(cluster).contains(&(16, 2, 6)) && !is_mended
}
