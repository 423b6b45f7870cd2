//! The values of Rook's resources that destroy data. None is ever suggested or written, and whatever reads one reports it.

use serde_json::Value;

use crate::lang::Text;
use crate::say;

/// A field with the value at which Rook destroys data.
#[derive(Debug)]
pub struct Destructive {
    pub kinds: &'static [&'static str],
    pub path: &'static [&'static str],
    pub value: &'static str,
    effect: fn() -> Text,
}

pub static CLEANUP: Destructive = Destructive {
    kinds: &["CephCluster"],
    path: &["spec", "cleanupPolicy", "confirmation"],
    value: "yes-really-destroy-data",
    effect: || say!("Rook stops managing the cluster, and wipes its disks when the CephCluster is deleted"),
};

pub static ALL: [&Destructive; 6] = [
    &CLEANUP,
    &Destructive {
        kinds: &["CephCluster"],
        path: &["spec", "cleanupPolicy", "wipeDevicesFromOtherClusters"],
        value: "true",
        effect: || say!("Rook wipes the disks that hold OSDs of another Ceph cluster, even if that is in use"),
    },
    &Destructive {
        kinds: &["CephCluster"],
        path: &["spec", "cleanupPolicy", "allowUninstallWithVolumes"],
        value: "true",
        effect: || say!("Rook removes a deleted CephCluster without waiting for its volumes, whose data is then lost"),
    },
    &Destructive {
        kinds: &["CephCluster"],
        path: &["spec", "storage", "migration", "confirmation"],
        value: "yes-really-migrate-osds",
        effect: || say!("Rook wipes and recreates each OSD whose encryption or store type differs from the spec"),
    },
    &Destructive {
        kinds: &["CephCluster"],
        path: &["spec", "storage", "store", "updateStore"],
        value: "yes-really-update-store",
        effect: || say!("Rook wipes and recreates each OSD whose encryption or store type differs from the spec"),
    },
    &Destructive {
        kinds: &[
            "CephBlockPool",
            "CephBlockPoolRadosNamespace",
            "CephFilesystemSubVolumeGroup",
            "CephObjectStoreAccount",
        ],
        path: &["metadata", "annotations", "rook.io/force-deletion"],
        value: "true",
        effect: || say!("when the resource is deleted, Rook deletes all data in it, even if that is in use"),
    },
];

impl Destructive {
    pub fn at<K: AsRef<str>>(path: &[K]) -> Option<&'static Self> {
        ALL.into_iter().find(|it| it.path.iter().copied().eq(path.iter().map(AsRef::as_ref)))
    }

    pub fn of_kind(kind: &str) -> impl Iterator<Item = &'static Self> {
        ALL.into_iter().filter(move |it| it.kinds.contains(&kind))
    }

    /// The first that a change of an object sets.
    pub fn set_by(kind: &str, before: &Value, after: &Value) -> Option<&'static Self> {
        Self::of_kind(kind).find(|it| it.is_set_in(after) && !it.is_set_in(before))
    }

    /// The first that this key has, or a key below it: a misspelt or misplaced field would set it once it is corrected.
    pub fn within(key: &str, value: &Value) -> Option<&'static Self> {
        let own = ALL.into_iter().find(|it| it.path.last() == Some(&key) && it.is(value));
        own.or_else(|| match value {
            Value::Object(fields) => fields.iter().find_map(|(key, value)| Self::within(key, value)),
            Value::Array(items) => items.iter().find_map(|it| Self::within("", it)),
            _ => None,
        })
    }

    /// kubectl reads YAML 1.1, where `yes` and `on` are true, and Rook compares an annotation without its case.
    pub fn is(&self, value: &Value) -> bool {
        match value {
            Value::Bool(is_on) => *is_on && self.is_switch(),
            Value::String(text) if self.is_switch() => ["true", "yes", "y", "on"].contains(&&*text.to_lowercase()),
            _ => value == self.value,
        }
    }

    /// Whether it is `true`, and not a confirmation.
    pub fn is_switch(&self) -> bool {
        self.value == "true"
    }

    /// Null if the object lacks the field.
    pub fn value_in<'v>(&self, object: &'v Value) -> &'v Value {
        self.path.iter().fold(object, |at, key| &at[key])
    }

    pub fn is_set_in(&self, object: &Value) -> bool {
        self.is(self.value_in(object))
    }

    pub fn field(&self) -> String {
        self.path.join(".")
    }

    pub fn pointer(&self) -> String {
        self.path.iter().map(|key| format!("/{}", key.replace('/', "~1"))).collect()
    }

    pub fn effect(&self) -> Text {
        (self.effect)()
    }

    pub fn summary(&self) -> Text {
        say!("{} is set, so {}", self.field(), self.effect())
    }
}

/// Whether such a field would be anything but off. A placeholder or a variable may become the value.
pub fn may_destroy(path: &[String], value: &Value) -> bool {
    Destructive::at(path).is_some() && !(value.is_null() || value == false || value == "" || value == "false")
}
