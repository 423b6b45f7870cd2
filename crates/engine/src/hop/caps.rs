//! Evaluates the caps of a Ceph user on what it uses. A grant that is not understood may allow anything.

use crate::facts::query::CephUser;
use crate::objects::kube::StorageClass;
use crate::products::ceph_csi::family;

/// The profiles that mons, mgrs and OSDs know. Any other grants nothing.
const PROFILES: &[&str] = &[
    "bootstrap-mds",
    "bootstrap-mgr",
    "bootstrap-osd",
    "bootstrap-rbd",
    "bootstrap-rbd-mirror",
    "bootstrap-rgw",
    "ceph-exporter",
    "crash",
    "fs-client",
    "mds",
    "mgr",
    "mon",
    "osd",
    "rbd",
    "rbd-mirror",
    "rbd-mirror-peer",
    "rbd-read-only",
    "read-only",
    "read-write",
    "rgw",
    "role-definer",
    "simple-rados-client",
    "simple-rados-client-with-blocklist",
];

#[derive(Clone, Copy, Debug)]
pub(crate) enum Need<'n> {
    /// Get the maps from the mons.
    ReadMaps,
    /// Create subvolumes through the mgr.
    ManageVolumes,
    WriteImages {
        pool: &'n str,
    },
    WriteMetadata {
        filesystem: &'n str,
    },
}

impl Need<'_> {
    /// The daemon type whose caps decide.
    pub fn daemon(self) -> &'static str {
        match self {
            Self::ReadMaps => "mon",
            Self::ManageVolumes => "mgr",
            Self::WriteImages { .. } | Self::WriteMetadata { .. } => "osd",
        }
    }

    /// The least grant that meets it.
    pub fn grant(self) -> String {
        match self {
            Self::ReadMaps => "allow r".to_owned(),
            Self::ManageVolumes => "allow rw".to_owned(),
            Self::WriteImages { pool } => format!("profile rbd pool={pool}"),
            Self::WriteMetadata { filesystem } => format!("allow rw tag cephfs metadata={filesystem}"),
        }
    }

    /// False only if no grant of these caps can meet it.
    pub fn may_be_met(self, caps: &str) -> bool {
        caps.split([',', ';']).any(|grant| {
            let words: Vec<&str> = grant.split([' ', '=', '"', '\'']).filter(|word| !word.is_empty()).collect();
            self.has_access(&words) && self.has_scope(&words)
        })
    }

    fn has_access(self, grant: &[&str]) -> bool {
        let letter = if matches!(self, Self::ReadMaps) { 'r' } else { 'w' };
        match grant.strip_prefix(&["allow"]).unwrap_or(grant) {
            [] | ["class-read", ..] => false,
            ["profile", name, ..] => PROFILES.contains(name) && (letter == 'r' || !name.ends_with("read-only")),
            ["command", ..] => matches!(self, Self::ManageVolumes),
            [access, ..] if access.chars().all(|it| "rwx".contains(it)) => access.contains(letter),
            _ => true,
        }
    }

    fn has_scope(self, grant: &[&str]) -> bool {
        let after = |word: &str| grant.iter().position(|it| *it == word).map(|at| &grant[at + 1..]);
        let is = |found: &str, wanted: &str| ["*", "all", wanted].contains(&found);
        match (self, after("pool"), after("tag")) {
            (Self::WriteImages { pool }, Some([named, ..]), _) => *named == pool,
            (Self::WriteImages { .. }, _, Some([application, ..])) => *application == "rbd",
            (Self::WriteMetadata { filesystem }, _, Some([application, key, value, ..])) => {
                *application == "cephfs" && is(key, "metadata") && is(value, filesystem)
            }
            _ => true,
        }
    }
}

/// The Ceph user of a class that has Rook's own provisioner Secret.
pub(crate) fn user_of(class: &StorageClass) -> Option<&str> {
    let user = class.parameters.get("csi.storage.k8s.io/provisioner-secret-name")?.strip_prefix("rook-")?;
    (user == format!("csi-{}-provisioner", family(&class.provisioner)?)).then_some(user)
}

/// What a class needs that these caps do not allow.
pub(crate) fn denied<'c>(user: &CephUser, class: &'c StorageClass) -> Vec<Need<'c>> {
    let parameter = |key: &str| class.parameters.get(key).map(String::as_str);
    let of_storage = match parameter("fsName") {
        Some(filesystem) => vec![Need::ManageVolumes, Need::WriteMetadata { filesystem }],
        None if family(&class.provisioner) == Some("rbd") => {
            ["pool", "dataPool"].into_iter().filter_map(parameter).map(|pool| Need::WriteImages { pool }).collect()
        }
        None => Vec::new(),
    };
    [Need::ReadMaps].into_iter().chain(of_storage).filter(|need| !need.may_be_met(caps_for(user, need))).collect()
}

pub(crate) fn caps_for<'u>(user: &'u CephUser, need: &Need<'_>) -> &'u str {
    user.caps.get(need.daemon()).map_or("", String::as_str)
}

#[cfg(test)]
mod tests {
    use super::Need::*;

    #[test]
    fn caps_are_evaluated_on_what_is_used() {
        let cases: [(_, &[&str], &[&str]); 4] = [
            (
                WriteImages { pool: "a" },
                &["profile rbd", "allow *", "profile rbd pool=b, profile rbd pool=a", "allow rwx pool a"],
                &[
                    "",
                    "profile rbd pool=ab",
                    "profile rbd-read-only",
                    "allow r, allow rwx pool=b",
                    "profile rb",
                    "allow rw tag cephfs *=*",
                ],
            ),
            (
                WriteMetadata { filesystem: "a" },
                &["allow rw tag cephfs metadata=*", "allow rw tag cephfs *=a", "allow rwx pool=a-metadata"],
                &[
                    "allow r tag cephfs metadata=*",
                    "allow rw tag cephfs data=*",
                    "allow rw tag cepfs *=*",
                    "allow rw tag cephfs *=b",
                ],
            ),
            (
                ReadMaps,
                &["profile rbd, allow command 'osd blocklist'", "allow r"],
                &["allow command 'osd blocklist'", "allow w"],
            ),
            (ManageVolumes, &["allow rw", "allow module volumes rw"], &["", "allow r"]),
        ];
        for (need, enough, too_few) in cases {
            enough.iter().for_each(|caps| assert!(need.may_be_met(caps), "{need:?}: {caps}"));
            too_few.iter().for_each(|caps| assert!(!need.may_be_met(caps), "{need:?}: {caps}"));
        }
    }
}
