//! The Ceph version and the Ceph options of a CephCluster.

use super::fields::is_open;
use super::files::{Files, Manifest};
use super::{Answer, Reason};
use crate::checks::opr::{ceph_option_unknown, version_unsupported};
use crate::products::ceph::NEWEST;
use crate::products::ceph_options::{Unlisted, unlisted};
use crate::products::rook::first_to_run;
use crate::products::version::{Version, image_version, parse_version};
use crate::say;

const IMAGE: &str = "/spec/cephVersion/image";

pub(super) fn check(files: &Files, rook: Option<&str>, answer: &mut Answer) {
    for cluster in files.of_kind("CephCluster") {
        let ceph = image_version(cluster.text_at(IMAGE));
        if answer.reasons.iter().all(|it| it.spot != Some(cluster.spot(IMAGE))) {
            answer.reasons.extend(ceph.and_then(|ceph| unsupported(cluster, ceph, rook?)));
        }
        answer.reasons.extend(address_family(files, cluster));
        for pointer in cluster.matching("/spec/cephConfig/*/*") {
            let name = pointer.rsplit('/').next().unwrap_or_default().replace("~1", "/");
            let summary = match unlisted(&name, ceph).filter(|_| !is_open(&name)) {
                Some(Unlisted::TypoOf(meant)) => {
                    say!("Ceph has no option {}, so the reconcile fails: did you mean {}?", name, meant)
                }
                Some(Unlisted::Removed) => {
                    say!("this version of Ceph no longer has the option {}, so the reconcile fails", name)
                }
                Some(Unlisted::Unknown) => {
                    answer.blind.push(say!(
                        "{}: Ceph 18 and 20 have no option {}: check it with `ceph config help`",
                        cluster.spot(&pointer),
                        name
                    ));
                    continue;
                }
                None => continue,
            };
            answer.reasons.push(Reason::at(cluster, &pointer, summary).of_check(&ceph_option_unknown::CHECK));
        }
    }
}

/// A daemon binds only the family of `ipFamily`, and exits if its network has no such range.
fn address_family(files: &Files, cluster: &Manifest) -> Option<Reason> {
    let network = &cluster.object["spec"]["network"];
    let family = network["ipFamily"].as_str().filter(|it| !it.is_empty());
    let pointer =
        ["public", "cluster"].map(|it| format!("/spec/network/addressRanges/{it}")).into_iter().find(|it| {
            let is_other = |range: &Manifest| {
                let range = range.text_at("");
                !is_open(range) && range.contains('/') && range.contains(':') != (family == Some("IPv6"))
            };
            let ranges = cluster.items(it);
            !ranges.is_empty() && ranges.iter().all(is_other)
        })?;
    let sets_binding = |it: &Manifest| it.object.to_string().replace([' ', '-'], "_").contains("ms_bind_ipv");
    let is_open =
        network["dualStack"] == true || family.map_or_else(|| files.manifests.iter().any(sets_binding), is_open);
    let summary = say!(
        "the daemons bind only {} (spec.network.ipFamily), and {} has no such range: they find no address",
        family.unwrap_or("IPv4"),
        pointer[1..].replace('/', ".")
    );
    (!is_open).then(|| Reason::at(cluster, &pointer, summary))
}

/// `supportedVersions` in Rook's `pkg/operator/ceph/version/version.go`.
fn unsupported(cluster: &Manifest, (major, minor, _): Version, rook: &str) -> Option<Reason> {
    let (_, (oldest, _)) = version_unsupported::needs(rook)?;
    let running = parse_version(rook)?;
    let is_too_new = first_to_run(major).map_or(major > NEWEST.0, |first| running < first);
    let (image, is_allowed) =
        (cluster.text_at(IMAGE), cluster.object["spec"]["cephVersion"]["allowUnsupported"] == true);
    let summary = if major < oldest {
        say!("Rook {} rejects Ceph older than {}, and the CephCluster specifies {}", rook, oldest, image)
    } else if is_allowed {
        return None;
    } else if is_too_new {
        say!(
            "Rook {} does not support Ceph {}, and rejects it without allowUnsupported: upgrade Rook first",
            rook,
            major
        )
    } else {
        (minor != 2).then(|| {
            say!("{} is a development version or a release candidate: stable versions are {}.2.x", image, major)
        })?
    };
    Some(Reason::at(cluster, IMAGE, summary).of_check(&version_unsupported::CHECK))
}
