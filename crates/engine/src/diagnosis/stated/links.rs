//! An interface without a carrier, from the pasted output of `ip`.

use super::Found;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Source};
use crate::checks::net::network_path_broken;
use crate::facts::Facts;
use crate::facts::hosts::DeadLink;
use crate::say;
use crate::shell::{Command, quoted};
use crate::state::State;

/// A spare port has no carrier either. So it counts in a network of Ceph; or, if those are not known, beside another fault.
pub(super) fn find(facts: &Facts<'_>, has_fault: bool) -> Option<Found> {
    let (links, of_ceph) = (facts.pasted_dead_links(), &facts.corosync().ceph_networks);
    let network =
        |link: &DeadLink| link.networks.iter().copied().find(|own| of_ceph.iter().any(|it| it.contains(&own.addr())));
    let sure = links.iter().find_map(|it| Some((it, network(it)?)));
    let may_serve = |it: &&DeadLink| has_fault && (of_ceph.is_empty() || it.networks.is_empty());
    let link = sure.map(|it| it.0).or_else(|| links.iter().filter(may_serve).max_by_key(|it| it.networks.len()))?;
    let name =
        if link.host.is_empty() { say!("{}", link.interface) } else { say!("{} on {}", link.interface, link.host) };
    let summary = match sure {
        Some((_, network)) => {
            say!("interface {} has no carrier, and Ceph's network {} needs it", name, network.to_string())
        }
        None => say!("interface {} has no carrier, which matters if Ceph uses it", name),
    };
    let host = if link.host.is_empty() { "that host" } else { &link.host };
    let remedy =
        Remedy::proved(say!("check its cable, transceiver and switch port; of a bridge or bond, those of its ports"))
            .step(Command::reads(format!("ip -d link show {}", quoted(&link.interface))).on(host));
    let finding = Finding::warning(ObjectRef::cluster(facts.cluster().ok()?), summary, remedy)
        .detail("carrier")
        .at((!link.host.is_empty()).then(|| Place::node(&link.host)))
        .evidence([Evidence::new(Source::PastedText, "ip", &link.line)]);
    let is_placed = sure.is_some() && !link.host.is_empty();
    let finding = if is_placed { finding.denies(State::NodeUp) } else { finding };
    Some((&network_path_broken::CHECK, if sure.is_some() { finding } else { finding.inferred() }))
}
