//! External clusters, a Proxmox VE Ceph among them.

pub(crate) mod corosync;
pub mod external_credentials_wrong;
pub mod external_endpoints_stale;
pub mod external_not_connected;
pub mod external_unreachable;
pub mod provider_needs;

use crate::facts::{Facts, Gap};
use crate::objects::rook::CephCluster;

/// The CephCluster, if its Ceph runs elsewhere: to any other the checks of this area do not apply.
fn external<'s>(facts: &Facts<'s>) -> Result<&'s CephCluster, Gap> {
    Some(facts.ceph_cluster()?).filter(|it| it.spec.external.enable).ok_or_else(not_external)
}

fn not_external() -> Gap {
    Gap::NotOffered("the cluster is not external".into())
}

/// Ceph was reached and refused: a credentials problem.
pub(crate) fn is_refusal(error: &str) -> bool {
    ["ermission denied", "EACCES", "EPERM", "not permitted", "handle_auth_bad_method", "keyring"]
        .iter()
        .any(|words| error.contains(words))
}
