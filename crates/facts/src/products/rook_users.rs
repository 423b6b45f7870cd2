//! The Ceph users that Rook creates, as of Rook 1.20: pkg/operator/ceph/csi/secrets.go, and the keyring of each daemon.

/// Caps by daemon type.
pub type Caps = &'static [(&'static str, &'static str)];

/// By the start of the name, which a daemon's id or the number of a key rotation follows.
const USERS: &[(&str, Caps)] = &[
    ("osd.", &[("mon", "allow profile osd"), ("mgr", "allow profile osd"), ("osd", "allow *")]),
    ("mgr.", &[("mon", "allow profile mgr"), ("mds", "allow *"), ("osd", "allow *")]),
    ("mds.", &[("mon", "allow profile mds"), ("mds", "allow"), ("osd", "allow *")]),
    ("client.rgw.", &[("mon", "allow rw"), ("osd", "allow rwx")]),
    ("client.csi-rbd-node", &[("mon", "profile rbd"), ("mgr", "allow rw"), ("osd", "profile rbd")]),
    (
        "client.csi-rbd-provisioner",
        &[("mon", "profile rbd, allow command 'osd blocklist'"), ("mgr", "allow rw"), ("osd", "profile rbd")],
    ),
    (
        "client.csi-cephfs-node",
        &[
            ("mon", "allow r"),
            ("mgr", "allow rw"),
            ("mds", "allow rw"),
            ("osd", "allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*"),
        ],
    ),
    (
        "client.csi-cephfs-provisioner",
        &[
            ("mon", "allow r, allow command 'osd blocklist'"),
            ("mgr", "allow rw"),
            ("mds", "allow *"),
            ("osd", "allow rw tag cephfs metadata=*"),
        ],
    ),
];

/// The caps that Rook gives this user; `None` if it is not one of Rook's.
pub fn caps(user: &str) -> Option<Caps> {
    let is_it = |start: &str| {
        user.strip_prefix(start).is_some_and(|rest| start.ends_with('.') || rest.is_empty() || rest.starts_with('.'))
    };
    USERS.iter().find(|(start, _)| is_it(start)).map(|(_, caps)| *caps)
}

/// The type of the daemon that runs as this user, and the id in the name of its Deployment.
pub fn daemon(user: &str) -> Option<(&str, String)> {
    let (kind, id) = user.trim_start_matches("client.").split_once('.')?;
    ["osd", "mgr", "mds", "rgw"].contains(&kind).then(|| (kind, id.replace('.', "-")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_user_of_another_cluster_is_not_rooks() {
        assert!(caps("client.csi-rbd-node.2").is_some() && caps("osd.7").is_some());
        assert!(caps("client.csi-rbd-node-east-pool").is_none() && caps("client.admin").is_none());
        assert_eq!(daemon("client.rgw.store.a"), Some(("rgw", "store-a".to_owned())));
        assert_eq!(daemon("client.csi-rbd-node.2"), None);
    }
}
