//! Lists of address ranges, as in Ceph's `public_network`.

use std::net::IpAddr;

use ipnet::IpNet;

use crate::facts::Facts;

/// The items, by Ceph's separators.
pub(crate) fn split(list: &str) -> impl Iterator<Item = &str> {
    list.split([',', ';', ' ', '\t']).filter(|it| !it.is_empty())
}

/// Whether a mon has an address in these ranges, or an OSD had one at its last start. `None` if a range or an address cannot be
/// read, or no OSD has ever started.
pub(crate) fn is_in_use(facts: &Facts<'_>, list: &str) -> Option<bool> {
    let ranges: Vec<IpNet> = split(list).map(|it| it.parse().ok()).collect::<Option<_>>()?;
    let osds = facts.osd_dump().ok()?.osds.iter();
    let addresses = osds.flat_map(|it| [&it.public_addrs, &it.cluster_addrs]).flat_map(|it| &it.addrvec);
    let addresses: Vec<IpAddr> = addresses.map(|it| it.host().parse().ok()).collect::<Option<_>>()?;
    let mons = facts.quorum_status().into_iter().flat_map(|it| &it.monmap.mons).flat_map(|it| &it.public_addrs.addrvec);
    let mut all = addresses.iter().copied().chain(mons.filter_map(|it| it.host().parse().ok()));
    (!addresses.is_empty()).then(|| all.any(|address| ranges.iter().any(|it| it.contains(&address))))
}
