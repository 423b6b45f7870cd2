//! External clusters, a Proxmox VE Ceph among them.

pub mod external_credentials_wrong;
pub mod external_endpoints_stale;
pub mod external_not_connected;
pub mod external_unreachable;
pub mod provider_needs;

use crate::check::Remedy;

/// Adds the two steps of an import: what the provider prints, and the script that makes Secrets of it.
pub(crate) fn import_again(remedy: Remedy, ns: &str) -> Remedy {
    let export = format!("{EXPORT} --rbd-data-pool-name <pool> --namespace {ns} --format bash");
    remedy
        .later("on the provider, with the flags of the first import", &export)
        .later("here, after pasting what that prints", ". import-external-cluster.sh")
}

const EXPORT: &str = "python3 create-external-cluster-resources.py";

/// Ceph was reached, and said no: that is a matter of credentials.
pub(crate) fn is_refusal(error: &str) -> bool {
    ["ermission denied", "EACCES", "EPERM", "not permitted", "handle_auth_bad_method", "keyring"]
        .iter()
        .any(|words| error.contains(words))
}
