//! Where an option of Ceph is set, and how it is removed there.

use serde_json::json;

use super::commands::{ceph, patch_spec};
use crate::check::Text;
use crate::cluster::names::is_name;
use crate::facts::{Cluster, Facts, Gap};
use crate::objects::ceph::Setting;
use crate::operation::CephChange;
use crate::say;
use crate::shell::Command;

pub(crate) fn remove_from_database(cluster: &Cluster, section: &str, name: &str) -> Option<Command> {
    (is_name(section) && name.split('/').all(is_name))
        .then(|| ceph(cluster, CephChange::Config { section: section.into(), name: name.into(), value: None }))
}

/// The place that sets an option of the database, and the steps that remove it. Rook copies `cephConfig` into the database, and
/// never removes an option from that.
pub(crate) fn removal(facts: &Facts<'_>, Setting { section, name, .. }: &Setting) -> Result<(Text, Vec<Command>), Gap> {
    let cluster = facts.cluster()?;
    let remove = remove_from_database(cluster, section, name);
    if facts.ceph_cluster()?.spec.all["cephConfig"][section].get(name).is_none() {
        return Ok((say!("section {} of Ceph's configuration database", section), Vec::from_iter(remove)));
    }
    let patch = patch_spec(cluster, json!({"cephConfig": {section: {name: null}}}));
    let steps = [patch].into_iter().chain(remove.map(Command::after_that)).collect();
    Ok((say!("spec.cephConfig.{} of the CephCluster", section), steps))
}
