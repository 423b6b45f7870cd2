//! Whether the Rook that runs finds the subnet in a NetworkAttachmentDefinition.

use serde_json::Value;

use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::net::networks::StorageNetwork;
use crate::cluster::rook::operator::{operator, rook_version};
use crate::facts::{Facts, Gap};
use crate::objects::kube::Deployment;
use crate::say;

/// From here on Rook learns the subnet from a canary pod, and takes whatever the plugins gave it.
const ASKS_A_CANARY: (u32, u32, u32) = (1, 12, 4);

/// A subnet that is there and that this Rook does not find, for networks whose configuration is sound. Rook then stops
/// each reconcile before the mgr and the OSDs.
pub(crate) fn unread(facts: &Facts<'_>, networks: &[&StorageNetwork<'_>]) -> Result<Vec<Finding>, Gap> {
    let place = |network: &StorageNetwork<'_>| place(&network.attachment?.spec.config);
    let missed: Vec<(Place, &StorageNetwork<'_>)> =
        networks.iter().filter_map(|network| Some((place(network)?, *network))).collect();
    if missed.is_empty() {
        return Ok(Vec::new());
    }
    let Some(operator) = operator(facts)? else { return Ok(Vec::new()) };
    if rook_version(facts)?.is_none_or(|version| version >= ASKS_A_CANARY) {
        return Ok(Vec::new());
    }
    Ok(missed.into_iter().map(|(place, network)| finding(operator, network, place)).collect())
}

/// The subnet's actual location, instead of where Rook looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Place {
    /// In a plugin of a list.
    Plugins,
    /// With an IPAM that Rook does not know, or under another key.
    Elsewhere,
}

/// Reads a configuration as Rook did before: one plugin, with `subnet` or `ranges` of host-local, `addresses` of static
/// or `range` of whereabouts.
fn place(config: &str) -> Option<Place> {
    let config: Value = serde_json::from_str(config).ok()?;
    let text = |key: &str| config.pointer(&format!("/ipam/{key}")).and_then(Value::as_str).unwrap_or_default();
    let has =
        |key: &str| config.pointer(&format!("/ipam/{key}")).and_then(Value::as_array).is_some_and(|it| !it.is_empty());
    let found = match text("type") {
        "host-local" => !text("subnet").is_empty() || has("ranges"),
        "static" => has("addresses"),
        "whereabouts" => !text("range").is_empty(),
        _ => false,
    };
    (!found).then_some(if config.get("plugins").is_some() { Place::Plugins } else { Place::Elsewhere })
}

fn finding(operator: &Deployment, network: &StorageNetwork<'_>, place: Place) -> Finding {
    let version = operator.image_tag().unwrap_or_default();
    let summary = say!(
        "Rook {} finds no subnet in the {} network {}: it looks for a top-level `ipam` of type host-local, static or whereabouts, but here the subnet is set {}; so it stops before the mgr and the OSDs",
        version,
        network.role,
        network.name(),
        if place == Place::Plugins { say!("in its `plugins` list") } else { say!("in another form") }
    );
    let remedy = Remedy::proved(say!(
        "upgrade Rook, one minor version at a time, to v1.12.4 or later, which gets the subnet from a pod (and accepts `spec.network.addressRanges` where that fails); or rewrite {} as a single plain plugin with a top-level `ipam`, without additional plugins such as `sbr`: running pods keep their interface, and the operator continues automatically",
        network.name()
    ));
    let remedy = network.changed(remedy, network.attachment.and_then(|it| plain(&it.spec.config)).as_deref());
    let runs = Evidence::field(&ObjectRef::of::<Deployment>(&operator.metadata), "image", version);
    network.finding(Severity::Critical, summary, remedy).detail("subnet").evidence([network.quoted(), runs])
}

/// Only the first plugin in the list, which creates the interface and owns the addresses.
fn plain(config: &str) -> Option<String> {
    let config: Value = serde_json::from_str(config).ok()?;
    let mut first = config.get("plugins")?.as_array()?.first()?.clone();
    place(&first.to_string()).is_none().then_some(())?;
    let map = first.as_object_mut()?;
    for key in ["cniVersion", "name"] {
        if let Some(value) = config.get(key) {
            map.insert(key.to_owned(), value.clone());
        }
    }
    Some(first.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_subnet_is_found_as_rook_found_it() {
        for (config, expected) in [
            (r#"{"type":"macvlan","ipam":{"type":"whereabouts","range":"10.0.0.0/24"}}"#, None),
            (r#"{"type":"macvlan","ipam":{"type":"host-local","ranges":[[{"subnet":"10.0.0.0/24"}]]}}"#, None),
            (r#"{"type":"macvlan","ipam":{"type":"static","addresses":[{"address":"10.0.0.9/24"}]}}"#, None),
            (
                r#"{"type":"macvlan","ipam":{"type":"whereabouts","ipRanges":[{"range":"10.0.0.0/24"}]}}"#,
                Some(Place::Elsewhere),
            ),
            (r#"{"type":"macvlan","ipam":{"type":"dhcp"}}"#, Some(Place::Elsewhere)),
            (
                r#"{"plugins":[{"type":"ovs","ipam":{"type":"whereabouts","range":"10.0.0.0/24"}}]}"#,
                Some(Place::Plugins),
            ),
            ("not json", None),
        ] {
            assert_eq!(place(config), expected, "{config}");
        }
    }

    #[test]
    fn the_first_plugin_alone_is_one_that_rook_reads() {
        let chain = r#"{"cniVersion":"0.3.1","name":"net","plugins":[{"type":"ovs","ipam":{"type":"whereabouts","range":"10.0.0.0/24"}},{"type":"sbr"}]}"#;
        let alone = plain(chain).unwrap();
        assert!(place(&alone).is_none() && alone.contains(r#""name":"net""#) && !alone.contains("sbr"), "{alone}");
        assert_eq!(plain(r#"{"plugins":[{"type":"ovs"}]}"#), None);
    }
}
