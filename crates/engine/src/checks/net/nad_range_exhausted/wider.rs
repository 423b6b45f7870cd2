//! A range whose addresses are all in use: who has them, and how far it can grow.

use std::net::IpAddr;

use serde_json::Value;

use crate::check::{Remedy, Text};
use crate::cluster::net::holders;
use crate::cluster::net::networks::StorageNetwork;
use crate::cure::net::{change_nad, last_applied};
use crate::facts::{Facts, Gap, optional};
use crate::hop::host::hosts;
use crate::hop::records::{Record, books};
use crate::json_text::{Part, replaced};
use crate::objects::multus::{NetworkAttachment, Selection, Span, step};
use crate::say;

/// `None` if its pool is not known.
pub(super) fn in_use(facts: &Facts<'_>, nad: Option<&NetworkAttachment>) -> Result<Option<Text>, Gap> {
    let Some(nad) = nad else { return Ok(None) };
    let selection = Selection { ns: nad.metadata.namespace.clone(), name: nad.metadata.name.clone() };
    let networks = [StorageNetwork { role: "", selection, attachment: Some(nad) }];
    let books = optional(books(facts, &networks))?.unwrap_or_default();
    let Some(book) = books.iter().find(|it| it.is_full() && !it.records.is_empty()) else { return Ok(None) };
    let holders = holders(book.records.iter().filter_map(Record::pod).map(|(ns, _)| say!("pods in {}", ns)));
    Ok(Some(say!("it is only {} to {}, and {}", book.span.first, book.span.last, holders)))
}

pub(super) fn widen(facts: &Facts<'_>, network: Option<&NetworkAttachment>, node: &str) -> Result<Remedy, Gap> {
    let by_hand = say!(
        "free the allocations of pods that are gone, or widen the NAD's range within its subnet; stuck pods retry automatically, and running ones keep their addresses"
    );
    let Some(nad) = network else { return Ok(Remedy::advice(by_hand)) };
    let (ns, name) = (&nad.metadata.namespace, &nad.metadata.name);
    let Ok([span]) = <[_; 1]>::try_from(nad.ipam().spans()) else {
        return Ok(change_nad(Remedy::proved(by_hand), ns, name, None));
    };
    let taken = taken(facts, nad, &span, node)?;
    if let Some(config) = taken.as_ref().and_then(|taken| earlier(nad, &span, taken)) {
        let does = say!("restore the configuration that was last applied; stuck pods retry automatically");
        return Ok(changed(
            nad,
            does,
            &config,
            "if the range was not narrowed for a machine outside the cluster".into(),
        ));
    }
    let Some(config) =
        with_end(&nad.spec.config, "<range_end>").filter(|_| step(span.last, 1) < Some(span.subnet.broadcast()))
    else {
        return Ok(change_nad(Remedy::proved(by_hand), ns, name, None));
    };
    let Some(end) = taken.and_then(|it| free_end(&span, &it)) else {
        let does = say!(
            "free the allocations of pods that are gone, or raise range_end in the NAD, over addresses of its subnet that no host uses; stuck pods retry automatically, and running ones keep their addresses"
        );
        return Ok(change_nad(Remedy::proved(does), ns, name, Some(&config)));
    };
    let does = say!(
        "raise range_end in the NAD to {}; stuck pods retry automatically, and running ones keep their addresses",
        end
    );
    let condition = format!("if no machine outside the cluster has an address between {} and {end}", span.last);
    Ok(changed(nad, does, &config.replace("<range_end>", &end.to_string()), condition))
}

fn changed(nad: &NetworkAttachment, does: Text, config: &str, condition: String) -> Remedy {
    let mut remedy = change_nad(Remedy::proved(does), &nad.metadata.namespace, &nad.metadata.name, Some(config));
    let patch = remedy.steps.pop().map(|it| it.when(condition));
    remedy.steps(patch)
}

/// The configuration that was last applied, if only its range differs: it is larger, and has no address of others.
fn earlier(nad: &NetworkAttachment, span: &Span, taken: &[IpAddr]) -> Option<String> {
    let applied = last_applied(nad)?;
    let but_range = |nad: &NetworkAttachment| {
        let mut config: Value = serde_json::from_str(&nad.spec.config).ok()?;
        let at = if config.get("ipam").is_some() { "/ipam" } else { "/plugins/0/ipam" };
        config.pointer_mut(at)?.as_object_mut()?.retain(|key, _| !key.starts_with("range") && key != "exclude");
        Some(config)
    };
    let [old] = <[_; 1]>::try_from(applied.ipam().spans()).ok()?;
    let is_wider = old.subnet == span.subnet && old.size() > span.size();
    let is_free = !taken.iter().any(|it| old.holds(*it) && !span.holds(*it));
    (is_wider && is_free && but_range(&applied)? == but_range(nad)?).then(|| applied.spec.config.trim().to_owned())
}

fn with_end(config: &str, end: &str) -> Option<String> {
    let root = Part::parse(config)?;
    let ipam = root.get("ipam").or_else(|| root.get("plugins")?.parts.first()?.get("ipam"))?;
    Some(replaced(config, vec![(ipam.get("range_end")?.value.clone(), format!("{end:?}"))]))
}

/// The addresses of the nodes and the gateway, and the ends of other NADs. `None` if those of the nodes are not known.
fn taken(facts: &Facts<'_>, nad: &NetworkAttachment, span: &Span, node: &str) -> Result<Option<Vec<IpAddr>>, Gap> {
    let Some(hosts) = hosts(facts, node, None)? else { return Ok(None) };
    let read = Vec::from_iter(hosts.all().filter(|it| it.seen.routing.is_some()));
    let of_hosts = Vec::from_iter(
        read.iter().flat_map(|it| it.addresses()).map(|(_, it)| it).filter(|it| span.subnet.contains(it)),
    );
    // The nodes that were not read probably have theirs on the same side of the range.
    let is_whole = read.len() == facts.nodes()?.len() || (read.len() > 1 && of_hosts.iter().all(|it| *it < span.first));
    let others = facts
        .network_attachments()?
        .iter()
        .filter(|it| it.full_name() != nad.full_name())
        .flat_map(|it| it.ipam().spans());
    let next = step(span.last, 1);
    let of_others =
        others.flat_map(|it| [Some(it.first), Some(it.last), next.filter(|next| it.holds(*next))]).flatten();
    let nodes = facts.nodes()?;
    let of_nodes = nodes.iter().filter_map(|it| it.address.parse().ok());
    let ipam = nad.ipam();
    let gateway = ipam.routes.iter().map(|it| &it.gw).chain([&ipam.gateway]).filter_map(|it| it.parse().ok());
    let taken = of_hosts.into_iter().chain(of_others).chain(of_nodes).chain(gateway).chain([span.subnet.broadcast()]);
    Ok(is_whole.then(|| taken.collect()))
}

/// Twice its size, or up to the first address that is taken.
fn free_end(span: &Span, taken: &[IpAddr]) -> Option<IpAddr> {
    let limit = taken.iter().filter(|it| **it > span.last).min()?;
    (1..=span.size().clamp(16, 4096)).map_while(|by| step(span.last, by).filter(|it| it < limit)).last()
}
