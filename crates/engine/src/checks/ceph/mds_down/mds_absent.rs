//! Requested filesystems that the operator never created.

use super::entry_of;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::ceph::is_being_made;
use crate::cluster::rook::operator::operator_object;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled, Unknown, known};
use crate::objects::rook::Filesystem;
use crate::say;
use crate::state::State;
use crate::time;
use crate::time::older;

/// CephFilesystems without any MDS pod, which Ceph does not have either.
pub(crate) fn findings(
    facts: &Facts<'_>,
    pods: &[PodRow],
    filesystems: &[Filesystem],
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    let is_made = |fs: &&Filesystem| {
        let prefix = format!("rook-ceph-mds-{}-", fs.metadata.name);
        pods.iter().any(|row| row.name.starts_with(&prefix))
    };
    let absent = filesystems.iter().filter(|fs| fs.metadata.deletion_timestamp.is_none() && !is_made(fs));
    let absent: Vec<&Filesystem> =
        absent.filter(|fs| older(facts, fs.metadata.creation_timestamp, time::RECONCILE)).collect();
    if absent.is_empty() || is_being_made(facts)? {
        return Ok(Vec::new());
    }
    // If Ceph has it, it was created and lost its MDS.
    let Some(dump) = known(facts.fs_dump().settled()?, gaps) else { return Ok(Vec::new()) };
    let is_known = |fs: &Filesystem| entry_of(Some(dump), &fs.metadata.name).is_some();
    let operator = operator_object(facts)?;
    Ok(absent.into_iter().filter(|fs| !is_known(fs)).map(|fs| finding(fs, operator.clone())).collect())
}

fn finding(fs: &Filesystem, operator: ObjectRef) -> Finding {
    let object = ObjectRef::of::<Filesystem>(&fs.metadata);
    let name = &object.name;
    let remedy =
        Remedy::advice(say!("fix what the operator reports for the filesystem; it then creates the MDS automatically"));
    let count = Evidence::field(&object, "pods app=rook-ceph-mds", "none");
    Finding::critical(object.clone(), say!("filesystem {} was never created: it has no MDS pod", name), remedy)
        .denies(State::Backend)
        .also([operator])
        .evidence([count])
        .inferred()
}
