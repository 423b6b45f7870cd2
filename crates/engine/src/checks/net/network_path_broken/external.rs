//! A requester that does not reach the daemons of an external cluster, although Ceph reports them as up.

use std::collections::BTreeSet;

use super::NOT_PROBED;
use super::waiting::{Waiting, is_of_pvc, waiting};
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Source, Summary};
use crate::cluster::mon::EXTERNAL;
use crate::cluster::names::grouped;
use crate::cluster::unread::is_skipped;
use crate::cure::controller_network::off_host_network;
use crate::cure::net::open_provider_ports;
use crate::facts::{Facts, Gap, Why, optional};
use crate::findings::about;
use crate::hop::external::{Failure, connect};
use crate::hop::requester::{Requester, Role};
use crate::lang::listed;
use crate::reads::{has_failed, if_offered};
use crate::say;
use crate::shell::Command;

pub(super) fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let Waiting { requesters, resources, cephfs_nodes, gaps, .. } = waiting(facts)?;
    if requesters.is_empty() {
        let failed = Vec::from_iter(gaps.into_iter().filter(|it| has_failed(it) || is_of_pvc(it)));
        return Ok(if failed.is_empty() {
            Answered::NotApplicable(EXTERNAL)
        } else {
            Answered::passed().blind(failed)
        });
    }
    let Some(mut tried) = if_offered(facts.ceph_status().and_then(|_| connect(facts, &requesters)))? else {
        return Ok(Answered::NotApplicable(NOT_PROBED));
    };
    tried.unread.retain(|it| !(is_skipped(it) && it.why == Why::NotCaptured));
    if tried.origins.is_empty() && tried.unread.is_empty() {
        return Ok(Answered::NotApplicable(NOT_PROBED));
    }
    let needed = tried.failures().into_iter().filter(|it| it.to.kind != "mds" || cephfs_nodes.contains(it.from.node));
    let groups = grouped(needed.map(|it| ((it.to.kind, it.is_of_mtu()), it)));
    let findings = groups.values().map(|it| finding(facts, it, &resources)).collect::<Result<Vec<_>, _>>()?;
    Ok(Answered::judged(findings.into_iter().flatten().collect()).blind([tried.unread.clone(), gaps].concat()))
}

fn finding(facts: &Facts<'_>, failures: &[Failure<'_, '_>], resources: &[ObjectRef]) -> Result<Option<Finding>, Gap> {
    let Some((first, requester)) = failures.first().and_then(|it| Some((it, it.from.requester.as_ref()?))) else {
        return Ok(None);
    };
    let own = || failures.iter().filter(|it| it.from.is_in(requester.pod));
    let daemons = listed(BTreeSet::from_iter(own().map(name)));
    let hosts = listed(BTreeSet::from_iter(own().map(|it| it.to.address.ip().to_string())));
    let ports = listed(BTreeSet::from_iter(own().map(|it| it.to.address.port())).iter().map(u16::to_string));
    let (symptom, remedy) = match first.is_of_mtu() {
        true => (
            say!("{} loses full-size packets to {}", requester.name(), daemons),
            Remedy::proved(say!("set the same MTU along the path from {} to {}", first.from.node, hosts)),
        ),
        false => (
            say!("{} cannot connect to {} at port {}", requester.name(), daemons, ports),
            Remedy::proved(say!(
                "check that Ceph runs on {}, and allow TCP 3300, 6789 and 6800-7568 there from this cluster's nodes and pods, in every firewall, NetworkPolicy and route between them",
                hosts
            ))
            .step(Command::reads(first.from.repeat(first.result)))
            .steps(open_provider_ports()),
        ),
    };
    let blocked = Vec::from_iter(failures.iter().filter_map(|it| it.from.requester.as_ref()));
    let resources = resources.iter().filter(|_| blocked.iter().any(|it| it.role == Role::Operator)).cloned();
    let waiting = BTreeSet::from_iter(blocked.iter().copied().filter_map(Requester::object).chain(resources));
    let pod = ObjectRef::pod_row(requester.pod, &requester.pod.ns, first.from.access.pod.stable_name());
    let summary = say!("{}, although the external cluster answers", symptom).with_headline(symptom.clone());
    let Some(finding) = about(Severity::Critical, &[pod], summary, remedy) else { return Ok(None) };
    let mounting = blocked.iter().filter(|it| it.role == Role::NodePlugin).map(|it| Place::node(&it.pod.node));
    let finding =
        finding.detail(first.to.kind).also(waiting).at(mounting).evidence(failures.iter().take(3).map(measured));
    let setting = match requester.role {
        Role::Provisioner(driver) if first.to.kind == "mon" && !first.is_of_mtu() => {
            optional(off_host_network(&facts.fresh(), driver))?.flatten()
        }
        _ => None,
    };
    Ok(Some(match setting {
        Some((cause, remedy, evidence)) => {
            Finding { summary: Summary::from(symptom).probably_because(cause), remedy, ..finding }
                .evidence(evidence)
                .inferred()
        }
        None => finding,
    }))
}

fn name(failure: &Failure<'_, '_>) -> String {
    format!("{}.{}", failure.to.kind, failure.to.id)
}

fn measured(failure @ Failure { from, result, .. }: &Failure<'_, '_>) -> Evidence {
    let source = format!("probe from {} to {}", from.access.pod.metadata.name, name(failure));
    let outcome = match failure.is_of_mtu() {
        true => format!("{} of {} bytes get through", result.fits, result.mtu),
        false => result.error.clone(),
    };
    Evidence::new(Source::Other(&source), "", format!("{}: {outcome}", result.to.replace(' ', " port ")))
}
