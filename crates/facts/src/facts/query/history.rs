//! The settings that people have changed in Ceph.

use jiff::Timestamp;
use serde::Deserialize;

pub(super) const READ: &str = concat!("unset CEPH_ARGS; exec python3 -I -c '", include_str!("history.py"), "'");

#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct SettingChange {
    pub at: Timestamp,
    /// The Ceph user and its address.
    pub by: String,
    pub kind: SettingKind,
    /// The pool, filesystem, OSD, user or configuration section.
    pub name: String,
    pub field: String,
    /// `None` for an option that is not set, and for caps that the audit log no longer has.
    pub old: Option<String>,
    pub new: Option<String>,
    /// Ceph's default of an option that was not set.
    #[serde(default)]
    pub default: Option<String>,
}

impl SettingChange {
    /// One whose author is not known.
    pub fn new(at: Timestamp, kind: SettingKind, name: &str, field: &str, [old, new]: [Option<String>; 2]) -> Self {
        Self { at, by: String::new(), kind, name: name.to_owned(), field: field.to_owned(), old, new, default: None }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum SettingKind {
    Config,
    /// A flag or a ratio of the OSD map.
    Map,
    Pool,
    Osd,
    Filesystem,
    User,
}
