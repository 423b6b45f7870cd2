//! The changes that make Ceph move data.

use super::{Mutation, Object};
use crate::operation::Resource;

/// A change of where CRUSH places data. An OSD is its ID, and any value may still be a `<placeholder>`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Movement {
    /// The override of an OSD's weight, from 0 for out to 1 for in.
    Reweight {
        osd: String,
        weight: String,
    },
    CrushWeight {
        osd: String,
        weight: String,
    },
    /// The OSD is marked out, and then removed from the CRUSH map.
    Remove(String),
    /// The class is empty if it is removed.
    DeviceClass {
        osd: String,
        class: String,
    },
    PoolSize {
        pool: String,
        size: String,
    },
    /// Ceph chooses what moves, so the result cannot be computed.
    Unpredictable,
}

impl Movement {
    /// Of the arguments after `ceph`.
    pub(super) fn of_ceph(words: &[impl AsRef<str>]) -> Vec<Self> {
        let words = Vec::from_iter(words.iter().map(AsRef::as_ref).filter(|it| !it.starts_with("--")));
        let id = |osd: &str| osd.trim_start_matches("osd.").to_owned();
        let reweight = |osd: &str, weight: &str| Self::Reweight { osd: id(osd), weight: weight.into() };
        let of_class = |osd: &str, class: &str| Self::DeviceClass { osd: id(osd), class: class.into() };
        let ["osd", arguments @ ..] = &words[..] else { return Vec::new() };
        match arguments {
            ["out", osds @ ..] => osds.iter().map(|osd| reweight(osd, "0")).collect(),
            ["in", osds @ ..] => osds.iter().map(|osd| reweight(osd, "1")).collect(),
            ["reweight", osd, weight] => vec![reweight(osd, weight)],
            ["crush", "reweight", osd, weight] => vec![Self::CrushWeight { osd: id(osd), weight: (*weight).into() }],
            ["purge" | "destroy", osd] | ["crush", "rm" | "remove", osd] => vec![Self::Remove(id(osd))],
            ["crush", "rm-device-class", osds @ ..] => osds.iter().map(|osd| of_class(osd, "")).collect(),
            ["crush", "set-device-class", class, osds @ ..] => osds.iter().map(|osd| of_class(osd, class)).collect(),
            ["pool", "set", pool, "size", size] => vec![Self::PoolSize { pool: (*pool).into(), size: (*size).into() }],
            ["reweight-by-utilization" | "reweight-by-pg" | "reweightn" | "setcrushmap", ..]
            | ["crush", "move" | "reweight-subtree" | "reweight-all" | "tunables", ..]
            | ["pool", "set", _, "crush_rule", _] => vec![Self::Unpredictable],
            _ => Vec::new(),
        }
    }

    pub(super) fn of_write(write: &Mutation) -> Vec<Self> {
        match write {
            Mutation::Ceph(change) => Self::of_ceph(&change.words()),
            Mutation::CephTask(task) => Self::of_ceph(&task.words()),
            Mutation::Edit(object, edit) => {
                let fields = edit.fields().into_iter().filter(|(_, value)| !value.is_null());
                let sizes = fields.filter_map(|(path, size)| {
                    let size = size.as_str().map_or_else(|| size.to_string(), str::to_owned);
                    Some(Self::PoolSize { pool: resized_pool(object, &path)?, size })
                });
                sizes.collect()
            }
            _ => Vec::new(),
        }
    }
}

/// The pool whose size this field of a Rook resource sets. Of an object store's metadata pools, the index is the largest.
fn resized_pool(object: &Object, path: &[String]) -> Option<String> {
    let suffix = match Vec::from_iter(path.iter().map(String::as_str))[..] {
        ["spec", "replicated", "size"] => "",
        ["spec", "metadataPool", "replicated", "size"] if object.is(Resource::CephFilesystem) => "-metadata",
        ["spec", "metadataPool", "replicated", "size"] => ".rgw.buckets.index",
        ["spec", "dataPool", "replicated", "size"] => ".rgw.buckets.data",
        _ => return None,
    };
    Some(format!("{}{suffix}", object.name))
}
