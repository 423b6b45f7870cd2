use std::net::IpAddr;

use super::*;

action! {
    /// Removes an address or a range from the blocklist.
    ///
    /// **Reach.** Old mounts there can write again, which can damage a volume that another node has taken over.
    ///
    /// **Undo.** Add the entry again. That does not undo the writes.
    cured: Some("node-range-blocklisted"),
    examples: [ceph("osd blocklist rm 192.0.2.1:0/1")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Unblock { address, .. }) = write else { return None };
    is_allowed_in_ceph(change)
        .then(|| Terms::applied(true).requiring([Precondition::HasRebooted(host(address).into())]))
}

/// The IP address in `192.0.2.1:0/1` or `192.0.2.1/32`. A wider range stays as it is.
fn host(entry: &str) -> &str {
    let Some((address, suffix)) = entry.split_once('/') else { return entry };
    match address.parse() {
        Ok(IpAddr::V4(_)) if suffix == "32" => address,
        Ok(IpAddr::V6(_)) if suffix == "128" => address,
        Ok(_) => entry,
        Err(_) => address.rsplit_once(':').map_or(entry, |(host, _)| host.trim_matches(['[', ']'])),
    }
}
