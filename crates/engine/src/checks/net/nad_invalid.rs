mod unread_range;

use self::unread_range::unread;
use super::multus_networks;
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity, Text};
use crate::cluster::net::networks::StorageNetwork;
use crate::cure::net::last_applied;
use crate::facts::{Facts, Gap, Settled, known};
use crate::objects::multus::{Ipam, NetworkAttachment, Plugin};
use crate::say;

check! {
    /// # What it finds
    /// A NAD's config is malformed, or gives daemons no usable address.
    ///
    /// # What it looks at
    /// The `spec.config` of the NetworkAttachmentDefinitions that the CephCluster names: valid JSON, a plugin with a
    /// type, a mode that the plugin supports, and a unique address for every daemon. With Rook before v1.12.4, also
    /// whether it finds the subnet: it looked only for a top-level `ipam`, not inside a list of `plugins`.
    ///
    /// # Why it matters
    /// The API server accepts any text here; only the plugin on the node parses it. A configuration that it rejects
    /// keeps every daemon on the network in ContainerCreating; one without addresses yields an interface that Ceph
    /// cannot use, and the operator's canary job finds no network.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get net-attach-def <name> -o jsonpath='{.spec.config}' | jq .`
    ///
    /// # Fix
    /// Fix the configuration; stuck pods retry automatically, and running ones keep their interface.
    ///
    /// # References
    /// CNI specification, "Network configuration format"; plugins macvlan, ipvlan, host-local, whereabouts.
    "NET006" "nad-invalid" Net,
    needs: [Discovery, CephClusters, NetworkAttachments, Operators],
    breaks: Attachment,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = multus_networks(facts)?;
    let (sound, faulty): (Vec<_>, Vec<_>) =
        networks.iter().partition(|network| network.attachment.is_none_or(|it| fault(it).is_none()));
    let fault = |network: &StorageNetwork<'_>| Some(finding(network, fault(network.attachment?)?));
    let mut gaps: Vec<_> = networks.iter().filter_map(StorageNetwork::masked).collect();
    let mut findings: Vec<Finding> = faulty.into_iter().filter_map(fault).collect();
    findings.extend(known(unread(facts, &sound).settled()?, &mut gaps).unwrap_or_default());
    Ok(Answered::judged(findings).blind(gaps))
}

/// The problem, and what to write instead.
type Fault = (Text, Text);

fn fault(attachment: &NetworkAttachment) -> Option<Fault> {
    rejection(attachment).or_else(|| address_fault(attachment.plugins().ok()?.first()?))
}

/// Whether no pod can use it. Other pods than Ceph's may bring their own address, or need none.
pub fn is_rejected(attachment: &NetworkAttachment) -> bool {
    rejection(attachment).is_some()
}

fn rejection(attachment: &NetworkAttachment) -> Option<Fault> {
    if attachment.spec.config.trim().is_empty() {
        // Multus then takes the file of that name on the node, which is not to be seen from here.
        return None;
    }
    match attachment.plugins().as_deref() {
        Err(error) => {
            Some((say!("it is not a CNI configuration ({})", error), say!("Write spec.config as valid JSON")))
        }
        Ok([]) => Some((
            say!("its plugin list is empty"),
            say!("Add the plugin that creates the interface, such as macvlan, to plugins in spec.config"),
        )),
        Ok(plugins) => plugins.iter().zip(1..).find_map(|(plugin, number)| match (plugin.kind.as_str(), number) {
            ("", 1) => Some((
                say!("its first plugin has no type"),
                say!("Set the plugin type in spec.config, such as macvlan"),
            )),
            ("", _) => Some((
                say!("plugin {} of its list has no type", number),
                say!("Set the type of that plugin in spec.config"),
            )),
            (kind, _) => mode_fault(kind, &plugin.mode).or_else(|| range_fault(&plugin.ipam)),
        }),
    }
}

/// Plugins that give an interface no address of their own.
const GIVE_NONE: &[&str] =
    &["macvlan", "ipvlan", "bridge", "cnv-bridge", "host-device", "sriov", "ib-sriov", "vlan", "ovs", "tap"];

/// The first plugin creates the interface and owns the addresses.
fn address_fault(plugin: &Plugin) -> Option<Fault> {
    let Plugin { kind, ipam, .. } = plugin;
    let with_ipam =
        || say!("Give the plugin an ipam in spec.config: whereabouts, with a range that only this network uses");
    // OVN-Kubernetes uses its own IPAM when given subnets; another IPAM is not allowed alongside it.
    let is_ovn_kubernetes = kind == "ovn-k8s-cni-overlay";
    let without_subnets = plugin.subnets.as_str().is_none_or(str::is_empty);
    let fixed: Vec<&str> = ipam.addresses.iter().map(|address| address.address.as_str()).collect();
    match ipam.kind.as_str() {
        "" if GIVE_NONE.contains(&kind.as_str()) => {
            Some((say!("{} has no ipam, so daemons get an interface without an address", kind), with_ipam()))
        }
        "" if is_ovn_kubernetes && without_subnets => Some((
            say!("{} has no subnets, so daemons get an interface without an address", kind),
            say!("Add the storage network range to subnets in spec.config"),
        )),
        "static" if fixed.is_empty() => {
            Some((say!("the static ipam has no addresses, so daemons get none"), with_ipam()))
        }
        "static" => {
            Some((say!("the static ipam gives every daemon the same address, {}", fixed.join(", ")), with_ipam()))
        }
        _ => None,
    }
}

fn range_fault(ipam: &Ipam) -> Option<Fault> {
    let lacks_one =
        ["host-local", "whereabouts"].contains(&&*ipam.kind) && ipam.subnets().is_empty() && !ipam.is_masked();
    lacks_one.then(|| {
        (
            say!("the {} ipam has no subnet that can be parsed", ipam.kind),
            say!("Set the ipam range as a subnet in spec.config, such as 192.168.20.0/24"),
        )
    })
}

/// The first of the modes is the usual one.
fn mode_fault(kind: &str, mode: &str) -> Option<Fault> {
    const MACVLAN: &[&str] = &["bridge", "private", "vepa", "passthru"];
    const IPVLAN: &[&str] = &["l2", "l3", "l3s"];
    let (modes, other, of_other) = match kind {
        "macvlan" => (MACVLAN, "ipvlan", IPVLAN),
        "ipvlan" => (IPVLAN, "macvlan", MACVLAN),
        _ => return None,
    };
    if mode.is_empty() || modes.contains(&mode) {
        return None;
    }
    let what = say!("{} has no mode {}, only {}", kind, format!("{mode:?}"), modes.join(", "));
    let usual = modes.first()?;
    let fix = match of_other.contains(&mode) {
        true => say!("Set mode {} in spec.config, or type {}, which supports mode {}", usual, other, mode),
        false => say!("Set mode {} in spec.config", usual),
    };
    Some((what, fix))
}

fn finding(network: &StorageNetwork<'_>, (what, fix): Fault) -> Finding {
    let applied = network.attachment.and_then(last_applied).filter(|it| fault(it).is_none());
    let remedy = match &applied {
        Some(_) => {
            Remedy::proved(say!("restore the configuration that was last applied; stuck pods retry automatically"))
        }
        None => Remedy::guided(say!("{}; stuck pods retry automatically", fix)),
    };
    let mut remedy = network.changed(remedy, applied.as_ref().map(|it| it.spec.config.trim()));
    let patch = remedy.steps.pop_if(|_| applied.is_some()).map(|it| it.when("if no other edit since then has to stay"));
    let remedy = remedy.steps(patch);
    let summary = say!("the {} network {} cannot be used: {}", network.role, network.name(), what);
    network.finding(Severity::Critical, summary, remedy).evidence([network.quoted()])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_of_a_configuration() {
        for (config, expected) in [
            (r#"{"type":"macvlan","mode":"bridge","ipam":{"type":"whereabouts","range":"10.0.0.0/24"}}"#, None),
            (
                r#"{"plugins":[{"type":"macvlan","ipam":{"type":"host-local","ranges":[[{"subnet":"10.0.0.0/24"}]]}},{"type":"sbr"}]}"#,
                None,
            ),
            (r#"{"type":"macvlan","ipam":{"type":"whereabouts","range":"10.0.0.5-10.0.0.9/24"}}"#, None),
            (r#"{"type":"kube-ovn","provider":"public.rook-ceph.ovn"}"#, None),
            (r#"{"type":"macvlan","ipam":{"type":"kube-ovn"}}"#, None),
            ("", None),
            ("{type: macvlan}", Some("not a CNI configuration")),
            (r#"{"mode":"bridge"}"#, Some("no type")),
            (r#"{"plugins":[{"type":"macvlan","ipam":{"type":"dhcp"}},{"typ":"sbr"}]}"#, Some("plugin 2")),
            (r#"{"plugins":[]}"#, Some("empty")),
            (r#"{"type":"macvlan","mode":"brigde","ipam":{"type":"dhcp"}}"#, Some("no mode")),
            (r#"{"type":"ipvlan","mode":"l2"}"#, Some("no ipam")),
            (r#"{"type":"macvlan","ipam":{"type":"host-local","subnet":"10.0.0/24"}}"#, Some("no subnet")),
            (r#"{"type":"macvlan","ipam":{"type":"whereabouts","range":"***HIDDEN***/24"}}"#, None),
            (r#"{"type":"cnv-bridge","bridge":"br1"}"#, Some("no ipam")),
            (r#"{"type":"ovs","bridge":"br1"}"#, Some("no ipam")),
            (r#"{"type":"ovn-k8s-cni-overlay","topology":"localnet"}"#, Some("no subnets")),
            (r#"{"type":"ovn-k8s-cni-overlay","topology":"localnet","subnets":"10.0.0.0/24"}"#, None),
            (r#"{"type":"macvlan","ipam":{"type":"static"}}"#, Some("no addresses")),
            (
                r#"{"type":"macvlan","ipam":{"type":"static","addresses":[{"address":"10.0.0.5/24"}]}}"#,
                Some("the same address"),
            ),
        ] {
            let mut nad = NetworkAttachment::default();
            nad.spec.config = config.to_owned();
            let found = fault(&nad).map(|(what, _)| what.english());
            match (found, expected) {
                (None, None) => {}
                (Some(found), Some(expected)) => assert!(found.contains(expected), "{config}: {found}"),
                (found, _) => panic!("{config}: {found:?}"),
            }
        }
    }
}
