//! Read-only queries that run in a daemon's own pod, and whose answer is reduced there to what the checks need.
//!
//! They travel as [`Fact::Socket`], because programs match on the variants of [`Fact`]. A bundle stores them as it does inspections.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::{Fact, Facts, Gap, inspect};

pub(super) const CSI_USERS: &str = "csi-users";

/// The keys never leave the pod. A mon's keyring holds the administrator's key beside its own.
const LIST_CSI_USERS: &str = r#"unset CEPH_ARGS; ceph auth ls -f json -n client.admin -k /etc/ceph/keyring-store/keyring -m "$ROOK_CEPH_MON_HOST" | python3 -I -S -c 'import json, sys; json.dump([{"entity": it["entity"], "caps": it["caps"]} for it in json.load(sys.stdin)["auth_dump"] if it["entity"].startswith("client.csi-")], sys.stdout)'"#;

/// The command line of the query with this name; `None` for a command of the admin socket.
pub fn command(name: &str) -> Option<Vec<String>> {
    let script = match name {
        CSI_USERS => LIST_CSI_USERS,
        _ => return None,
    };
    Some(["timeout", "5", "sh", "-c", script, inspect::MARK, name].map(str::to_owned).into())
}

/// A cephx user, without its key.
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct CephUser {
    pub entity: String,
    /// By daemon type.
    pub caps: BTreeMap<String, String>,
}

impl<'s> Facts<'s> {
    /// The Ceph users of the CSI drivers.
    #[doc(hidden)]
    pub fn csi_users(&self) -> Result<&'s [CephUser], Gap> {
        let mon = self.mon_pods()?.iter().find(|row| row.is_well() && !row.name.contains("canary"));
        let mon = mon.ok_or_else(|| Gap::NotOffered("no mon pod is Ready".into()))?;
        let (ns, pod) = (mon.ns.clone(), mon.name.clone());
        self.get::<Vec<CephUser>>(Fact::Socket {
            ns,
            pod,
            container: "mon".into(),
            daemon: "mon".into(),
            command: CSI_USERS,
        })
        .map(Vec::as_slice)
    }
}

/// The current user of this name. Each key rotation creates one with the next number: `client.NAME.2`.
pub fn newest_user<'u>(users: &'u [CephUser], name: &str) -> Option<&'u CephUser> {
    let generation = |user: &&CephUser| match user.entity.strip_prefix("client.")?.strip_prefix(name)? {
        "" => Some(0),
        suffix => suffix.strip_prefix('.')?.parse::<u32>().ok(),
    };
    users.iter().filter(|it| generation(it).is_some()).max_by_key(generation)
}
