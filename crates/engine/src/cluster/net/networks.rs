//! The networks that Ceph uses.

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Unknown, kinds, masked};
use crate::objects::kube::Pod;
use crate::objects::multus::{Interface, Ipam, NetworkAttachment, Plugin, Selection, interfaces, selections};

/// A network that the CephCluster puts its daemons on.
pub struct StorageNetwork<'s> {
    /// `public` or `cluster`.
    pub role: &'s str,
    pub selection: Selection,
    /// None if it does not exist.
    pub attachment: Option<&'s NetworkAttachment>,
}

impl StorageNetwork<'_> {
    pub fn object(&self) -> ObjectRef {
        ObjectRef::new(kinds::NETWORK_ATTACHMENT, &self.selection.ns, &self.selection.name)
    }

    pub fn place(&self) -> Place {
        Place::Network(self.name())
    }

    /// `namespace/name`
    pub fn name(&self) -> String {
        self.selection.full_name()
    }

    /// None of a configuration that cannot be read, which is NET006's to report.
    pub(crate) fn plugins(&self) -> Vec<Plugin> {
        self.attachment.and_then(|nad| nad.plugins().ok()).unwrap_or_default()
    }

    pub(crate) fn ipam(&self) -> Ipam {
        self.attachment.map(NetworkAttachment::ipam).unwrap_or_default()
    }

    /// Missing data, if a bundle has masked its addresses.
    pub(crate) fn masked(&self) -> Option<Unknown> {
        self.ipam().is_masked().then(|| masked(kinds::NETWORK_ATTACHMENT, &self.selection.ns, &self.selection.name))
    }

    /// Whether the pod of a daemon belongs on it: only OSDs are put on the cluster network.
    pub(crate) fn carries(&self, row: &PodRow) -> bool {
        self.role == "public" || row.name.starts_with("rook-ceph-osd-")
    }

    /// A pod's interface on it, if its status lists one and is readable.
    pub(crate) fn interface_of(&self, pod: &Pod) -> Option<Interface> {
        interfaces(pod).ok()??.into_iter().find(|interface| interface.name == self.name())
    }

    pub(crate) fn finding(&self, severity: Severity, summary: Text, remedy: Remedy) -> Finding {
        Finding::new(severity, self.object(), summary, remedy).at([self.place()])
    }

    /// Quotes a key of its configuration.
    pub(crate) fn config(&self, key: &str, value: impl std::fmt::Display) -> Evidence {
        Evidence::field(&self.object(), format!("spec.config {key}"), value)
    }

    /// Quotes all of it, in one line.
    pub(crate) fn quoted(&self) -> Evidence {
        let words: Vec<&str> = self.attachment.iter().flat_map(|nad| nad.spec.config.split_whitespace()).collect();
        Evidence::field(&self.object(), "spec.config", words.join(" "))
    }
}

/// The networks that the CephCluster's selectors name, `public` before `cluster`; each NAD once, as both
/// selectors may name the same. None unless the provider is Multus.
pub fn storage_networks<'s>(facts: &Facts<'s>) -> Result<Vec<StorageNetwork<'s>>, Gap> {
    let cluster = facts.ceph_cluster()?;
    if cluster.spec.network.provider != "multus" {
        return Ok(Vec::new());
    }
    let attachments = facts.network_attachments()?;
    let mut networks: Vec<StorageNetwork<'s>> = Vec::new();
    for role in ["public", "cluster"] {
        let Some(text) = cluster.spec.network.selectors.get(role) else { continue };
        // A selector that cannot be read is NET005's to report.
        let selection = selections(text, &cluster.metadata.namespace).ok().and_then(|all| all.into_iter().next());
        let Some(selection) = selection else { continue };
        if networks.iter().all(|network| network.selection != selection) {
            let is_it = |nad: &&NetworkAttachment| nad.full_name() == selection.full_name();
            networks.push(StorageNetwork { role, attachment: attachments.iter().find(is_it), selection });
        }
    }
    Ok(networks)
}

/// The network of a provider, as Subnets and errors name it: the default one, or that of a NAD.
pub(crate) fn network(provider: &str) -> Place {
    let nad = provider.strip_suffix(".ovn").unwrap_or(provider);
    Place::Network(nad.rsplit_once('.').map_or_else(|| "ovn".to_owned(), |(name, ns)| format!("{ns}/{name}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_provider_names_its_network() {
        for (provider, name) in
            [("ovn", "ovn"), ("", "ovn"), ("fast.storage.ovn", "storage/fast"), ("fast.storage", "storage/fast")]
        {
            assert_eq!(network(provider), Place::Network(name.into()), "{provider}");
        }
    }
}
