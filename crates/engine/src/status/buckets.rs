//! The status of an OBC. It has neither conditions nor Events: its errors are in the logs of the operator and of the gateways.

use std::collections::BTreeMap;

use super::error::Error;
use super::{Status, message};
use crate::check::{Activity, Evidence};
use crate::cluster::ceph::gateway_logs;
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::access_log::Request;
use crate::facts::{Facts, Gap, Select, optional};
use crate::objects::kube::Pod;
use crate::subject::metadata::Listed;
use crate::{say, time};

pub(super) fn obc(facts: &Facts<'_>, Listed { meta, phase, .. }: Listed<'_>) -> Result<Status, Gap> {
    let (state, since, takes) = match (meta.deletion_timestamp, phase.unwrap_or_default()) {
        (None, "Bound") => {
            let mut refused = refused_clients(facts)?.into_iter();
            let own = refused.find(|(pod, ..)| pod.metadata.namespace == meta.namespace && pod.uses_secret(&meta.name));
            return Ok(own.map_or_else(
                || Status::current("Bound", meta.written_by(&["f:status"]).and_then(|it| it.time)),
                |(.., it)| it,
            ));
        }
        (None, phase) => (if phase.is_empty() { "Pending" } else { phase }, meta.creation_timestamp, time::POD_START),
        // Rook first deletes all objects in the bucket.
        (deleted, _) => ("Terminating", deleted, time::ROLLOUT),
    };
    let (log, key) =
        (optional(operator_log(facts))?.flatten(), format!("error syncing '{}/{}'", meta.namespace, meta.name));
    let lines: Vec<_> =
        log.iter().flat_map(|(_, log)| &log.lines).filter(|it| it.at >= since && it.text.contains(&key)).collect();
    let Some(((pod, _), last)) = log.zip(lines.last()) else {
        return Ok(Status::unfinished(facts, state, since, takes, None));
    };
    let evidence = Evidence::log(&pod.ns, &pod.name, OPERATOR, last);
    Ok(match message::by_blamed(facts, &last.text, last.at)? {
        Activity::Current => {
            Status::unfinished(facts, state, since, takes, Some(Error::standing(facts, evidence, lines[0].at)))
        }
        _ => Status::unfinished(facts, state, last.at, time::RECONCILE_REPEAT, None),
    })
}

/// The pods whose requests have all failed for 15 seconds or more, with the last HTTP status.
/// Pods on the host network share their address with strangers.
pub(crate) fn refused_clients<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s Pod, u16, Status)>, Gap> {
    let (facts, mut by_address) = (facts.fresh(), BTreeMap::<_, Vec<_>>::new());
    for (gateway, line) in optional(gateway_logs::lines(&facts))?.into_iter().flatten() {
        if let Some(request) = Request::parse(&line.text).filter(|it| it.address.parse::<std::net::IpAddr>().is_ok()) {
            by_address.entry(request.address).or_default().push((gateway, line, request));
        }
    }
    let refused = by_address.into_iter().filter_map(|(address, mut requests)| {
        requests.sort_by_key(|(_, line, _)| line.at);
        let accepted = requests.iter().rfind(|(.., it)| !it.has_failed()).and_then(|(_, line, _)| line.at);
        requests.retain(|(.., it)| !it.is_miss());
        let [(_, first, _), .., (gateway, last, request)] = requests.rsplit(|(.., it)| !it.has_failed()).next()? else {
            return None;
        };
        let duration = last.at?.duration_since(first.at?);
        let lasts = duration >= time::FIRST_RETRIES && time::is_within(&facts, last.at, time::RECOVERY);
        let is_always = match request.status {
            // A client whose key is valid may only have tried something that it is not allowed.
            403 => request.user == "-" || !time::is_within(&facts, accepted, time::RECOVERY),
            // Other errors end by themselves, so they count only while the retries go on.
            _ => time::is_within(&facts, last.at, duration),
        };
        (lasts && is_always)
            .then(|| (address, request.status, first.at, Evidence::log(&gateway.ns, &gateway.name, "rgw", last)))
    });
    let mut read = facts.each(refused.take(SAMPLE), |facts, (address, ..)| {
        facts.list::<Pod>(None, Select::field(format!("status.podIP={address}")))
    })?;
    if let Some(unknown) = read.blind.pop() {
        return Err(Gap::Unknown(unknown));
    }
    let clients = read.seen.into_iter().filter_map(|((_, code, since, evidence), pods)| {
        let pod = pods.iter().find(|it| {
            it.status.phase == "Running" && !it.spec.host_network && it.metadata.creation_timestamp <= since
        })?;
        let state = say!("Bound, but every request of pod {} gets {}", pod.metadata.name, u32::from(code));
        Some((pod, code, Status { since, ..Status::failed(state, Some(evidence)) }))
    });
    Ok(clients.collect())
}
