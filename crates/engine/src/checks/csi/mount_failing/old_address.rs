//! Volumes that name the address of a gateway, a server or monitors which have other ones now.

use std::collections::BTreeSet;
use std::net::IpAddr;

use serde_json::Value;

use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::checks::csi::retain;
use crate::facts::tables::{PodRow, VolumeRow};
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::lang::listed;
use crate::objects::ceph::{Address, host};
use crate::objects::kube::{PersistentVolume, Service};
use crate::say;
use crate::shell::Command;

/// The target of a volume's addresses.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    NvmeOf,
    Nfs,
    Monitors,
}

/// By the key of `volumeAttributes` and of the parameters of a StorageClass.
const KINDS: [(&str, Kind); 3] = [("listeners", Kind::NvmeOf), ("server", Kind::Nfs), ("monitors", Kind::Monitors)];

impl Kind {
    /// Name prefix of its pods and Services.
    fn prefix(self) -> &'static str {
        match self {
            Self::NvmeOf => "rook-ceph-nvmeof-",
            Self::Nfs => "rook-ceph-nfs-",
            Self::Monitors => "rook-ceph-mon-",
        }
    }

    /// Its name, and what the class must specify instead of its address.
    fn words(self) -> (Text, Text) {
        match self {
            Self::NvmeOf => (
                say!("the NVMe-oF gateway"),
                say!("listeners that have only the hostname of each gateway, and no address"),
            ),
            Self::Nfs => (say!("the NFS server"), say!("the name of the NFS server's Service as server")),
            Self::Monitors => (say!("the monitors"), say!("clusterID instead of monitors")),
        }
    }

    /// The CephNFS that a Service belongs to: `files` of `rook-ceph-nfs-files-a`.
    fn server(self, service: &str) -> Option<&str> {
        let rest = service.strip_prefix(self.prefix()).filter(|_| self == Self::Nfs)?;
        Some(rest.rsplit_once('-')?.0)
    }

    fn addresses(self, value: &str) -> Vec<String> {
        if self != Self::NvmeOf {
            return value.split(',').map(|address| host_of(address.trim()).to_owned()).collect();
        }
        let listeners: Value = serde_json::from_str(value).unwrap_or_default();
        let addresses = listeners.as_array().into_iter().flatten().filter_map(|it| it.get("address")?.as_str());
        addresses.filter(|address| !address.is_empty()).map(str::to_owned).collect()
    }
}

/// IPv6 without brackets has colons and no port.
fn host_of(address: &str) -> &str {
    if address.parse::<IpAddr>().is_ok() { address } else { host(address) }
}

/// Names the address, if that is why the volume cannot be mounted.
pub(crate) fn explain(facts: &Facts<'_>, rows: &[&VolumeRow], finding: Finding) -> Result<Finding, Gap> {
    let Some(row) = rows.first().filter(|_| !facts.is_without_rook()) else { return Ok(finding) };
    let Some(volume) = facts.object::<PersistentVolume>("", &row.name)? else { return Ok(finding) };
    let attributes = &volume.spec.csi.volume_attributes;
    let Some((key, kind, value)) = KINDS.iter().find_map(|(key, kind)| Some((key, *kind, attributes.get(*key)?)))
    else {
        return Ok(finding);
    };
    let named = kind.addresses(value);
    let Some(now) = present(facts, kind)? else { return Ok(finding) };
    let is_gone = |name: &String| {
        let is_of_rook = is_address(name) || name.starts_with(kind.prefix());
        is_of_rook && !now.all.contains(if is_address(name) { name.as_str() } else { first_label(name) })
    };
    if named.is_empty() || !named.iter().all(is_gone) {
        return Ok(finding);
    }
    let (name, class) = (&volume.metadata.name, &row.storage_class);
    let object = ObjectRef::of::<PersistentVolume>(&volume.metadata);
    let told = Evidence::field(&object, format!("spec.csi.volumeAttributes.{key}"), value.trim());
    // An address may belong to an external server; the name of a Rook-created Service cannot.
    let server = named.iter().find_map(|named| kind.server(first_label(named)));
    let is_its = |other: &&String| server.is_none_or(|server| kind.server(other) == Some(server));
    let present: Vec<&String> = now.own.iter().filter(is_its).collect();
    if present.is_empty() {
        let Some(server) = server else { return Ok(finding) };
        let ns = &facts.cluster()?.ns;
        let server = ObjectRef::new(kinds::NFS, ns, server);
        let summary =
            say!("volume {} ({}) cannot be mounted: {}, which serves it, no longer exists", name, row.claim, server);
        let remedy = Remedy::proved(say!(
            "Recreate {} with the same name: clients then find it as before. The data is stored in Ceph, not in it",
            server
        ));
        return Ok(finding.explained(summary, remedy).also([server]).evidence([told]).lacks(Some(&[])));
    }
    let (who, instead) = kind.words();
    let summary = say!(
        "volume {} ({}) cannot be mounted: it points to {}, an old address of {}, now at {}",
        name,
        row.claim,
        listed(&named),
        who,
        listed(&present)
    );
    let remedy = Remedy::proved(say!("Recreate StorageClass {} with {}: its fields are immutable, and no volume is affected. This volume keeps the old address until it is recreated. Set its reclaim policy to Retain, and save its manifest and its PVC's", class, instead).then_losing(say!("unless the reclaim policy is Retain, the data is deleted with the volume, so check that first"), say!("Then delete both objects, and recreate them with the new address and the same volumeHandle")))
    .step(retain(name))
    .step(Command::reads(format!("kubectl get persistentvolume {name} -o yaml > {name}.yaml")))
    .step(Command::reads(format!("kubectl get storageclass {class} -o yaml > {class}.yaml")));
    Ok(finding.explained(summary, remedy).evidence([told]).lacks(Some(&[])))
}

fn is_address(text: &str) -> bool {
    text.parse::<IpAddr>().is_ok()
}

/// Of `rook-ceph-nfs-files-a.rook-ceph.svc` the name of the Service.
fn first_label(name: &str) -> &str {
    name.split('.').next().unwrap_or(name)
}

/// All addresses now in use, and those of the intended target.
struct Present {
    own: BTreeSet<String>,
    all: BTreeSet<String>,
}

/// None where they cannot be read.
fn present(facts: &Facts<'_>, kind: Kind) -> Result<Option<Present>, Gap> {
    let services = facts.list::<Service>(Some(&facts.cluster()?.ns), Select::all());
    let read = optional(both(both(facts.nodes(), facts.gateway_pods()), services))?;
    let Some(((nodes, pods), services)) = read else { return Ok(None) };
    let own: BTreeSet<String> = match kind {
        Kind::NvmeOf => {
            let serves = |row: &&PodRow| row.name.starts_with(kind.prefix()) && is_address(&row.ip);
            pods.iter().filter(serves).map(|row| row.ip.clone()).collect()
        }
        // A pod of it may have any address.
        Kind::Nfs => {
            let names = services.iter().map(|service| &service.metadata.name);
            names.filter(|name| name.starts_with(kind.prefix())).cloned().collect()
        }
        Kind::Monitors => {
            let Some(status) = optional(facts.quorum_status())? else {
                return Ok(None);
            };
            let addresses = status.monmap.mons.iter().flat_map(|mon| &mon.public_addrs.addrvec);
            addresses.map(Address::host).filter(|host| is_address(host)).map(str::to_owned).collect()
        }
    };
    let of_services = services.iter().flat_map(|it| it.spec.cluster_ips.iter().chain([&it.spec.cluster_ip]));
    let of_pods = pods.iter().map(|row| &row.ip);
    let all = nodes.iter().map(|node| &node.address).chain(of_services).chain(of_pods).chain(&own).cloned().collect();
    Ok(Some(Present { own, all }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_stand_in_lists_of_several_forms() {
        let listeners = r#"[{"address": "10.244.3.47", "port": 4420}, {"hostname": "rook-ceph-nvmeof-nvmeof-b"}]"#;
        assert_eq!(Kind::NvmeOf.addresses(listeners), ["10.244.3.47"]);
        assert_eq!(Kind::Monitors.addresses("10.0.0.1:6789, [fd00::1]:3300"), ["10.0.0.1", "fd00::1"]);
        assert_eq!(Kind::Nfs.addresses("fd00::7"), ["fd00::7"]);
        assert!(Kind::NvmeOf.addresses("none").is_empty());
    }
}
