//! The ceph-csi-drivers chart, which creates the CSI drivers as of Rook 1.20.

use super::files::Manifest;
use super::releases::Release;
use crate::lang::Text;
use crate::products::charts::Chart;
use crate::products::version::parse_version;
use crate::say;

/// The drivers that a release creates. This chart's default names lack the prefix that Rook's StorageClasses have.
pub(super) fn names(release: &Release) -> Option<Vec<String>> {
    let values = release.values().object;
    let (drivers, csi) = (&values["drivers"], &values["csi"]);
    let families = [("rbd", "enableRbdDriver"), ("cephfs", "enableCephfsDriver")].into_iter();
    match release.chart {
        Chart::Drivers => {
            let name =
                |it: &str| drivers[it]["name"].as_str().map_or_else(|| format!("{it}.csi.ceph.com"), str::to_owned);
            Some(families.filter(|(it, _)| drivers[it]["enabled"] != false).map(|(it, _)| name(it)).collect())
        }
        Chart::Operator if parse_version(&release.version)? < (1, 20, 0) && csi["disableCsiDriver"] != "true" => {
            let prefix = [csi["csiDriverNamePrefix"].as_str(), Some(&release.namespace)]
                .into_iter()
                .flatten()
                .find(|it| !it.is_empty())?;
            Some(
                families
                    .filter(|(_, key)| csi[key] != false)
                    .map(|(it, _)| format!("{prefix}.{it}.csi.ceph.com"))
                    .collect(),
            )
        }
        Chart::Operator | Chart::Cluster => None,
    }
}

/// For a whole installation without drivers. They may be in files that were not passed.
pub(super) fn missing(releases: &[Release], objects: &[Manifest]) -> Option<Text> {
    let of = |chart| releases.iter().find(|it| it.chart == chart);
    let operator =
        of(Chart::Cluster).and(of(Chart::Operator)).filter(|it| parse_version(&it.version) >= Some((1, 20, 0)))?;
    (of(Chart::Drivers).is_none() && objects.iter().all(|it| it.kind() != "Driver")).then(|| {
        say!(
            "{}: as of 1.20 Rook deploys no CSI driver, and the chart ceph-csi-drivers is not among the files",
            operator.origin.spot("")
        )
    })
}
