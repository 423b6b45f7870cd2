//! Pods that get no interface, because its MTU would be above that of its master.

use crate::check::{Finding, Place, Remedy, Summary, ValueSource};
use crate::cure::host::{Cured, cure};
use crate::cure::net::{edit_nad, nad_culprit};
use crate::facts::{Facts, Gap, Unknown};
use crate::findings::sandbox::{Blame, Failure, MASTER_MTU, by_network, of_nad};
use crate::hop::attachment::master;
use crate::hop::host::{Difference, hosts};
use crate::lang::listed;
use crate::objects::multus::NetworkAttachment;
use crate::say;
use crate::shell::{Command, quoted};
use crate::state::State;

pub(super) fn findings(facts: &Facts<'_>) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let (networks, blind) = by_network(facts, Blame::MtuAboveMaster)?;
    let all = networks.into_iter().map(|(nad, all)| of_network(facts, nad, all)).collect::<Result<Vec<_>, _>>()?;
    Ok((all.into_iter().flatten().map(|it| it.denies(State::CniPlugins)).collect(), blind))
}

fn of_network(facts: &Facts<'_>, nad: Option<&NetworkAttachment>, all: Vec<Failure<'_>>) -> Result<Vec<Finding>, Gap> {
    let cluster = facts.cluster()?;
    let Some((nad, (name, wanted))) = nad.and_then(|it| Some((it, master(it)?))) else {
        let quoted = |it: &Failure<'_>| {
            let summary = say!("{} on {} cannot get a network: {}", it.victims(cluster), it.node_name(), it.error);
            it.finding(
                cluster,
                it.object(),
                summary,
                Remedy::advice(say!("on {}, fix what the plugin's error reports", it.node_name())),
            )
        };
        return Ok(all.iter().map(quoted).collect());
    };
    // The NAD has been corrected since.
    let Some(wanted) = wanted else { return Ok(Vec::new()) };
    let Some(read) = hosts(facts, &all[0].node, None)?.filter(|it| it.peers_link(&name).is_some()) else {
        return Ok(Vec::from_iter(unread(facts, nad, (&name, wanted), all)?));
    };
    let sizes = Vec::from_iter(read.all().filter_map(|it| Some((it.name, it.seen.link(&name)?.mtu))));
    if let Some(&(_, least)) =
        sizes.iter().min_by_key(|(_, mtu)| *mtu).filter(|_| sizes.iter().all(|(_, it)| *it < wanted))
    {
        let why = say!(
            "its master {} has only {} on {}",
            name,
            least,
            listed(sizes.iter().filter(|it| it.1 == least).map(|it| it.0))
        );
        let culprit = nad_culprit(nad, &["mtu"], why, Some((least.into(), ValueSource::Computed)));
        return Ok(Vec::from_iter(culprit.and_then(|it| of_nad(cluster, all, &it))));
    }
    let of_nodes = facts.each(&all, |facts, failure| {
        let Some(hosts) = hosts(facts, &failure.node, None)? else { return Ok(None) };
        let there = read.all().filter_map(|it| it.seen.link(&name)).find(|it| it.mtu >= wanted);
        let Some((here, there)) = hosts.own.seen.link(&name).filter(|it| it.mtu < wanted).zip(there) else {
            return Ok(None);
        };
        let Cured { cause, remedy, evidence } =
            cure(facts, &hosts, &Difference::Mtu { here, there, alike: hosts.shrunk_with(here, there.mtu) })?;
        let summary = Summary::from(say!("{} cannot start", failure.victims(cluster))).because(cause);
        Ok(Some(failure.finding(cluster, failure.object(), summary, remedy).detail(&name).evidence([evidence])))
    })?;
    Ok(of_nodes.seen.into_iter().filter_map(|(_, it)| Some(it?.at([Place::Network(nad.full_name())]))).collect())
}

/// Only the message has the MTU of the master, and only for its own node. So either may be wrong.
fn unread(
    facts: &Facts<'_>,
    nad: &NetworkAttachment,
    (name, wanted): (&str, u64),
    all: Vec<Failure<'_>>,
) -> Result<Option<Finding>, Gap> {
    let (node, error) = (all[0].node.clone(), &all[0].error);
    let most = error.split_once(MASTER_MTU).and_then(|(_, it)| it.split(')').next()?.parse::<u64>().ok());
    let Some(most) = most.filter(|it| *it < wanted) else { return Ok(None) };
    let why = say!("its master {} has only {} on {}", name, most, node);
    let Some(culprit) = nad_culprit(nad, &["mtu"], why, Some((most.into(), ValueSource::Computed))) else {
        return Ok(None);
    };
    let lower = culprit.steps().pop().unwrap_or_else(|| edit_nad(&nad.metadata.namespace, &nad.metadata.name));
    let link = quoted(name);
    let remedy = Remedy::proved(say!(
        "compare the MTU of {} on the nodes: lower that of the NAD if all have {}, or else raise that of {}",
        name,
        most,
        node
    ))
    .step(Command::reads(format!("ip link show {link}")).on("each node"))
    .step(lower.when(format!("if all nodes have {most}")))
    .step(
        Command::disrupts(format!("ip link set {link} mtu {wanted}"))
            .on(&node)
            .when(format!("only if the other nodes and the switch carry {wanted}")),
    );
    Ok(of_nad(facts.cluster()?, all, &culprit).map(|it| Finding { remedy, ..it }.inferred()))
}
