//! The versions of Ceph that run.

use std::collections::BTreeSet;

use crate::objects::rook::CephCluster;
use crate::products::version::{Version, parse_version};

/// The daemons that run the CephCluster's image: the prefix of their Deployments, and the type of the daemon.
pub const DAEMONS: &[(&str, &str)] = &[
    ("rook-ceph-mon-", "mon"),
    ("rook-ceph-mgr-", "mgr"),
    ("rook-ceph-osd-", "osd"),
    ("rook-ceph-mds-", "mds"),
    ("rook-ceph-rgw-", "rgw"),
    ("rook-ceph-rbd-mirror-", "rbd-mirror"),
    ("rook-ceph-fs-mirror-", "fs-mirror"),
];

/// The releases that the daemons run, as the operator last saw them.
pub fn running(cluster: &CephCluster) -> BTreeSet<Version> {
    let seen = cluster.status.ceph.versions.get("overall").into_iter().flatten();
    seen.filter_map(|(text, _)| parse_version(text)).collect()
}

/// The tag of an image; none if it has none, or only a digest.
pub fn tag(image: &str) -> Option<&str> {
    let (_, name) = image.rsplit_once('/').unwrap_or(("", image));
    let (_, tag) = name.split('@').next()?.split_once(':')?;
    Some(tag)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn releases_and_tags_are_read() {
        for (text, expected) in [
            ("v20.2.4", Some((20, 2, 4))),
            ("20.2.4-0", Some((20, 2, 4))),
            ("v19.2.3-20250717", Some((19, 2, 3))),
            ("ceph version 18.2.7 (6b0e988052ec84cf2d4a54ff9bbbc5e720b621ad) reef (stable)", Some((18, 2, 7))),
            ("v19.2", None),
            ("latest", None),
            ("v20.2.4.1", Some((20, 2, 4))),
        ] {
            assert_eq!(parse_version(text), expected, "{text}");
        }
        for (image, expected) in [
            ("quay.io/ceph/ceph:v19", Some("v19")),
            ("registry:5000/ceph/ceph", None),
            ("registry:5000/ceph/ceph:v19.2.3@sha256:00", Some("v19.2.3")),
            ("ceph@sha256:00", None),
        ] {
            assert_eq!(tag(image), expected, "{image}");
        }
    }
}
