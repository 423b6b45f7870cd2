//! Ceph CSI, its operator and their charts.

use rookdoctor_knowledge::action::Upgrade;

use super::version::Version;
use crate::shell::quoted;

/// Driver name suffixes: `rook-ceph.rbd.csi.ceph.com`. NVMe-oF was added in Rook 1.19 (ceph-csi-operator
/// `api/v1/driver_types.go`).
pub const FAMILIES: [&str; 4] = ["rbd", "cephfs", "nfs", "nvmeof"];

/// `rbd`, `cephfs`, `nfs` or `nvmeof`; none if the driver is not one of Ceph's.
pub fn family(driver: &str) -> Option<&'static str> {
    let prefix = driver.strip_suffix(".csi.ceph.com")?;
    FAMILIES.into_iter().find(|family| prefix.rsplit('.').next() == Some(family))
}

/// The first version whose image can read keys of the type aes256k.
pub const KNOWS_AES256K: Version = (3, 17, 1);

/// The Deployment of the ceph-csi-operator, in the manifests of Rook and in its chart.
pub const MANAGER: &str = "ceph-csi-controller-manager";

/// Release, chart and repository. Rook 1.19.5 marks the Driver resources for a release of this name before there is one.
const DRIVERS_CHART: &str = Upgrade::DRIVERS_CHART;

/// The first installation of the chart that creates the Driver resources, their roles and ServiceAccounts from Rook 1.20 on
/// (Rook: Upgrade/rook-upgrade), with the default driver names of an operator in this namespace.
pub fn install_drivers(operator_ns: &str, rook: &str) -> String {
    install_named_drivers(operator_ns, rook, &[])
}

/// The same for drivers that exist already: PVs refer to their names. It is `helm install`, which refuses an existing
/// release, because `helm upgrade` with these values would drop the user's own and delete drivers of other names.
pub fn install_named_drivers(operator_ns: &str, rook: &str, existing: &[&str]) -> String {
    // Rook's values file, which names everything after the namespace rook-ceph, came with v1.20.1.
    let rook = if rook == "v1.20.0" { "v1.20.1" } else { rook };
    let values =
        format!("https://raw.githubusercontent.com/rook/rook/{rook}/deploy/charts/ceph-csi-drivers/values.yaml");
    let mut settings = vec![format!("operatorConfig.namespace={operator_ns}")];
    for of in FAMILIES {
        match existing.iter().find(|name| family(name) == Some(of)) {
            Some(name) => settings.push(format!("drivers.{of}.enabled=true,drivers.{of}.name={name}")),
            // The others are disabled in that file.
            None if ["rbd", "cephfs"].contains(&of) => {
                settings.push(format!("drivers.{of}.name={operator_ns}.{of}.csi.ceph.com"));
            }
            None => {}
        }
    }
    format!("helm -n {operator_ns} install {DRIVERS_CHART} -f {values} --set {}", quoted(&settings.join(",")))
}

const UUID_LENGTH: usize = 36;

/// The UUID at the end of a name or a handle of ceph-csi, whatever the prefix.
pub fn uuid(name: &str) -> Option<&str> {
    let end = name.get(name.len().checked_sub(UUID_LENGTH)?..)?;
    end.split('-').map(str::len).eq([8, 4, 4, 4, 12]).then_some(end)
}

/// The ID of a volume or a snapshot: `0001-0009-rook-ceph-0000000000000002-UUID`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handle<'h> {
    pub cluster_id: &'h str,
    /// The ID of the pool, or of the filesystem.
    pub location: i64,
    pub uuid: &'h str,
}

impl<'h> Handle<'h> {
    pub fn parse(text: &'h str) -> Option<Self> {
        let (length, rest) = text.strip_prefix("0001-")?.split_once('-')?;
        let (cluster_id, rest) = rest.split_at_checked(usize::from_str_radix(length, 16).ok()?)?;
        let (location, end) = rest.strip_prefix('-')?.split_once('-')?;
        Some(Self { cluster_id, location: i64::from_str_radix(location, 16).ok()?, uuid: uuid(end)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn drivers_are_of_a_family() {
        for (driver, expected) in [
            ("rook-ceph.rbd.csi.ceph.com", Some("rbd")),
            ("rbd.csi.ceph.com", Some("rbd")),
            ("a.b.nvmeof.csi.ceph.com", Some("nvmeof")),
            ("rook-ceph.cephfs.csi.ceph.com", Some("cephfs")),
            ("ebs.csi.aws.com", None),
            ("x.csi.ceph.com", None),
        ] {
            assert_eq!(family(driver), expected, "{driver}");
        }
    }
}
