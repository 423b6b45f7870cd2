//! Images and versions.

pub mod ceph_downgraded;
pub mod ceph_versions_mixed;
pub mod chart_not_applied;
pub mod image_overridden;
pub mod known_bad_version;
pub mod moving_tag;
pub mod release_fault;
pub mod rook_versions_mixed;
pub mod toolbox_stale;
pub mod upgrade_blocked;

use crate::check::{Evidence, ObjectRef};
use crate::cluster::rook::images::DAEMONS;
use crate::facts::tables::DeploymentRow;
use crate::objects::rook::CephCluster;
use crate::products::version::dotted;

/// A daemon whose image is not the CephCluster's.
struct Other<'r> {
    deployment: &'r str,
    /// The daemon's type, which is also the name of its container.
    kind: &'static str,
    id: &'r str,
    image: &'r str,
}

fn others<'r>(rows: &'r [DeploymentRow], cluster: &CephCluster) -> Vec<Other<'r>> {
    let found = rows.iter().filter_map(|row| {
        let (id, kind) = DAEMONS.iter().find_map(|(prefix, kind)| Some((row.name.strip_prefix(prefix)?, *kind)))?;
        let image = row.image_of(kind)?;
        (image != cluster.spec.ceph_version.image).then_some(Other { deployment: &row.name, kind, id, image })
    });
    found.collect()
}

/// Quotes the image that the CephCluster requests.
fn image_of(cluster: &CephCluster) -> Evidence {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    Evidence::field(&object, "spec.cephVersion.image", &cluster.spec.ceph_version.image)
}
