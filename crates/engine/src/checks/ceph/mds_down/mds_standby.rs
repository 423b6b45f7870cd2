//! MDS that wait, of which Ceph takes none: what the monitors hold against them.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::entry_of;
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, Remedy, Text};
use crate::cluster::names::list;
use crate::cluster::rook::images::{running, tag};
use crate::cure::commands::{ceph_call, patch_spec};
use crate::facts::Cluster;
use crate::lang::listed;
use crate::objects::ceph::{FsDump, FsEntry, Mds};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::{Command, Effect, quoted};

/// Tells why no standby becomes active. Not where an MDS is active, none waits, or Ceph says itself what is wrong: a rank is
/// damaged, or the filesystem was failed by a command.
pub(crate) fn refused(
    cluster: &Cluster,
    fs: &str,
    dump: Option<&FsDump>,
    object: Option<&CephCluster>,
    finding: Finding,
) -> Finding {
    let Some((FsDump { standbys, .. }, entry)) = dump.zip(entry_of(dump, fs)) else { return finding };
    let map = &entry.mdsmap;
    let is_joinable = map.flags_state.get("joinable") != Some(&Value::Bool(false));
    if standbys.is_empty() || !map.up.is_empty() || !map.damaged.is_empty() || !is_joinable {
        return finding;
    }
    let names = listed(standbys.iter().map(|mds| format!("mds.{}", mds.name)));
    let (why, remedy) = reason(cluster, entry, standbys, object);
    let summary = say!(
        "{}; {}",
        finding.summary,
        say!("{} are on standby, but Ceph promotes none of them to active: {}", names, why)
    );
    let told = list(standbys.iter().map(|mds| format!("{} {}", mds.name, mds.state)));
    finding.explained(summary, remedy).evidence([Evidence::ceph("fs dump", format!("standbys: {told}"))])
}

/// The command that restarts an MDS.
pub(crate) fn restart(ns: &str, mds: &str) -> Command {
    Mutation::Restart(Object::deployment(ns, &format!("rook-ceph-mds-{mds}"))).into()
}

fn reason(cluster: &Cluster, entry: &FsEntry, standbys: &[Mds], object: Option<&CephCluster>) -> (Text, Remedy) {
    let map = &entry.mdsmap;
    let fs = quoted(&map.fs_name);
    let image = |image: &str| patch_spec(cluster, json!({"cephVersion": {"image": image}}));
    let lacking = |mds: &Mds| missing(&map.compat.incompat, &mds.compat.incompat);
    let foreign = |mds: &Mds| mds.join_fscid > 0 && mds.join_fscid != entry.id;
    let refuses_others = map.flags_state.get("refuse_standby_for_another_fs") == Some(&Value::Bool(true));
    if let Some(features) = standbys.iter().map(lacking).min_by_key(Vec::len).filter(|features| !features.is_empty()) {
        let why = say!("the filesystem has features that they lack ({}), as with an older version", listed(features));
        let remedy = Remedy::proved(say!(
            "run the MDS on the Ceph version that last served the filesystem, or a later one: set spec.cephVersion.image in the CephCluster. Never go below the Ceph version that is running"
        ));
        return (why, remedy.step(image("<image>").when("with the image of before")));
    }
    if map.ranks.is_empty() && object.is_some_and(has_no_mds_for_new) {
        let why = say!("Ceph 16.2.6 treats every MDS as incompatible with a new filesystem");
        let remedy = Remedy::proved(say!(
            "set spec.cephVersion.image in the CephCluster to the fixed image quay.io/ceph/ceph:v16.2.6-20210918, or to 16.2.7 or later; the operator then replaces the daemons, and an MDS becomes active automatically"
        ));
        return (why, remedy.step(image("quay.io/ceph/ceph:v16.2.6-20210918").when("if the nodes pull from quay.io")));
    }
    if refuses_others && standbys.iter().all(foreign) {
        let why = say!("they belong to another filesystem (mds_join_fs), and this one refuses them");
        let remedy = Remedy::proved(say!("let the filesystem use any standby again, or start its own MDS pods"))
            .step(ceph_call(Effect::Changes, cluster, &format!("fs set {fs} refuse_standby_for_another_fs false")));
        return (why, remedy);
    }
    let newer = standbys.iter().map(|mds| missing(&mds.compat.incompat, &map.compat.incompat)).min_by_key(Vec::len);
    if let Some(features) = newer.filter(|features| !features.is_empty()) {
        let why = say!("they have features that the filesystem does not support yet ({})", listed(features));
        let remedy = Remedy::proved(say!(
            "reduce to one rank and disable standby-replay, so that the filesystem can move to their version; the operator restores both after the update"
        ))
        .step(ceph_call(Effect::Changes, cluster, &format!("fs set {fs} allow_standby_replay false")))
        .step(ceph_call(Effect::Disrupts, cluster, &format!("fs set {fs} max_mds 1")));
        return (why, remedy);
    }
    // More MDS pods would wait like these.
    let remedy = Remedy::proved(say!("restart one of these MDS daemons, so that the monitors re-evaluate it"));
    let first = standbys.iter().take(1).filter(|_| !cluster.external).map(|mds| restart(&cluster.ns, &mds.name));
    (say!("fs dump does not show why"), remedy.steps(first))
}

/// The features of one set that the other lacks.
fn missing(wanted: &BTreeMap<String, String>, there: &BTreeMap<String, String>) -> Vec<String> {
    let lacking = wanted.iter().filter(|(id, _)| !there.is_empty() && !there.contains_key(*id));
    lacking.map(|(_, name)| name.clone()).collect()
}

/// Of 16.2.6 the first image; the later ones of that release have a date in their tag.
fn has_no_mds_for_new(cluster: &CephCluster) -> bool {
    let is_fixed = tag(&cluster.spec.ceph_version.image).is_some_and(|tag| tag.contains("16.2.6-"));
    running(cluster).contains(&(16, 2, 6)) && !is_fixed
}
