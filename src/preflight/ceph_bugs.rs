//! The known bugs and needs of the Ceph version that a CephCluster's manifest would install.

use super::Reason;
use super::files::{Files, Manifest};
use crate::check::{Check, Severity, Text};
use crate::checks::ceph::object_user_denied;
use crate::checks::img::known_bad_version;
use crate::facts::kinds;
use crate::products::ceph::{breaks_module_rook, fix_for_unsigned_headers, switches_module_off};
use crate::products::version::{Version, dotted};
use crate::say;

/// `rook` is `None` if no file shows the operator's version.
pub(super) fn of_manifest(files: &Files, cluster: &Manifest, ceph: Version, rook: Option<Version>) -> Vec<Reason> {
    let reason = |check: &Check, severity, pointer: &str, summary| Reason {
        severity,
        ..Reason::at(cluster, pointer, summary).of_check(check)
    };
    let of_kind = |kind| {
        let all = files.manifests.iter().chain(&files.chart_defaults);
        all.filter(move |it| it.known() == Some(kind) && it.namespace() == cluster.namespace())
    };
    let beside = |kind| of_kind(kind).next().is_some();
    let (bad_version, mut reasons) = (&known_bad_version::CHECK, Vec::new());
    let modules = cluster.items("/spec/mgr/modules");
    if let Some(at) = modules.iter().position(|it| it.object["name"] == "rook" && it.object["enabled"] == true)
        && breaks_module_rook(ceph)
        && !rook.is_some_and(switches_module_off)
    {
        let summary = say!(
            "the rook module makes the mgr of Ceph {} crash or leak memory, and only Rook 1.19.10, 1.20.6 and later disable it: set enabled to false",
            dotted(ceph)
        );
        let severity = if rook.is_some() { Severity::Warning } else { Severity::Info };
        reasons.push(reason(bad_version, severity, &format!("/spec/mgr/modules/{at}"), summary));
    }
    if ceph == (20, 2, 0)
        && cluster.object["spec"]["csi"]["readAffinity"]["enabled"] == true
        && beside(kinds::FILESYSTEM)
    {
        let summary = say!("Ceph 20.2.0 with read affinity loses data written by CephFS clients (rook issue 16839)");
        reasons.push(reason(bad_version, Severity::Critical, "/spec/csi/readAffinity", summary));
    }
    // Rook allows overwrites in these.
    let data_pools = of_kind(kinds::FILESYSTEM).filter_map(|it| it.object["spec"]["dataPools"].as_array()).flatten();
    let pools = of_kind(kinds::BLOCK_POOL).map(|it| &it.object["spec"]).chain(data_pools);
    for pool in pools.filter(|it| it["erasureCoded"]["dataChunks"].as_u64() > Some(0)) {
        let is_optimized = ["true", "1"].iter().any(|it| pool["parameters"]["allow_ec_optimizations"] == *it);
        let summary = match ceph {
            (19, 2, 0..=3) => say!(
                "OSDs created on Ceph {} may corrupt their own metadata in erasure-coded pools (tracker 70390): use 19.2.4 or later",
                dotted(ceph)
            ),
            (20, 2, 0) if is_optimized => {
                say!("Ceph 20.2.0 crashes OSDs of pools with ec_optimizations (tracker 71642): use 20.2.5 or later")
            }
            _ => continue,
        };
        reasons.push(reason(bad_version, Severity::Warning, "/spec/cephVersion/image", summary));
        break;
    }
    let unsigned = unsigned_headers(ceph).filter(|_| beside(kinds::OBJECT_STORE));
    reasons
        .extend(unsigned.map(|it| reason(&object_user_denied::CHECK, Severity::Info, "/spec/cephVersion/image", it)));
    reasons
}

pub(super) fn unsigned_headers(ceph: Version) -> Option<Text> {
    Some(say!(
        "Ceph {} answers 403 to S3 clients that leave Content-Type unsigned, such as restic and Nextcloud: prefer {}",
        dotted(ceph),
        dotted(fix_for_unsigned_headers(ceph)?)
    ))
}

/// From the release notes of 21.2.0, whose images are built on Rocky Linux 10.
pub(super) fn cpu_level(ceph: Version) -> Option<Text> {
    (ceph.0 >= 21).then(|| say!("on x86, the images of Ceph {} start only on CPUs with x86-64-v3 (AVX2)", ceph.0))
}
