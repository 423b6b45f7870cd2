//! Whether the drivers' configuration leads a `clusterID` to a mon.

use std::collections::BTreeSet;
use std::net::IpAddr;

use super::Outcome;
use crate::cluster::csi::config::{addresses, current};
use crate::facts::{Facts, Gap};
use crate::objects::ceph::host;
use crate::products::rook::MON_ENDPOINTS;

/// Only the `clusterID` of the namespace is known to mean this cluster, so only its addresses are compared.
pub(crate) fn has_mons(facts: &Facts<'_>, id: &str) -> Result<Outcome, Gap> {
    let (cluster, entries) = (facts.cluster()?, current(facts)?);
    let listed = Vec::from_iter(entries.iter().filter(|it| it.id == id).flat_map(|it| &it.monitors).map(|it| host(it)));
    if listed.is_empty() || id != cluster.ns {
        return Ok(Outcome::of(!listed.is_empty()));
    }
    let mons: BTreeSet<&str> = match cluster.external {
        true => facts
            .quorum_status()?
            .monmap
            .mons
            .iter()
            .flat_map(|it| &it.public_addrs.addrvec)
            .map(|it| it.host())
            .collect(),
        false => addresses(facts.object(&cluster.ns, MON_ENDPOINTS)?),
    };
    let parsed =
        |all: &mut dyn Iterator<Item = &str>| all.map(|it| it.parse().ok()).collect::<Option<BTreeSet<IpAddr>>>();
    // Names and masked addresses cannot be compared.
    Ok(match (parsed(&mut listed.iter().copied()), parsed(&mut mons.iter().copied())) {
        (Some(listed), Some(mons)) if !mons.is_empty() => Outcome::of(!listed.is_disjoint(&mons)),
        _ => Outcome::Unknown,
    })
}
