//! Uploads that a version of Ceph rejects although their key is valid, as they leave a header unsigned.

use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::ceph::gateways::{Logged, requests};
use crate::cluster::names::grouped;
use crate::cluster::rook::images::running;
use crate::facts::{Fact, Facts, Gap, LogLine, Select, Unknown, Why, kinds};
use crate::objects::kube::Pod;
use crate::products::ceph::fix_for_unsigned_headers;
use crate::products::version::{Version, dotted};
use crate::shell::Command;
use crate::subject::metadata::unless_incomplete;
use crate::{say, time};

/// The user of a request that failed to authenticate. A policy denies a named user, or `anonymous`.
const NO_USER: &str = "-";
/// The gateway logs no reason. A wrong key or clock gives the client an error of its own.
const DENIED: &[&str] = &["AccessDenied", "Access Denied"];
const OTHER_ERRORS: &[&str] =
    &["SignatureDoesNotMatch", "InvalidAccessKeyId", "RequestTimeTooSkewed", "Request has expired"];

/// One for each client.
pub(crate) fn findings(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let cluster = facts.ceph_cluster()?;
    let Some(versions) = running(cluster).into_iter().find_map(|it| Some((it, fix_for_unsigned_headers(it)?))) else {
        return Ok(Vec::new());
    };
    let recent = requests(facts)?.into_iter().filter(|it| time::is_within(facts, it.at, time::RECOVERY));
    let by_address = grouped(recent.map(|it| (it.request.address, it)));
    let clients = by_address.iter().filter(|(address, _)| address.parse::<std::net::IpAddr>().is_ok());
    let refused = clients.filter_map(|(_, all)| Some((refused_upload(all)?, all))).take(SAMPLE);
    let read = facts.fresh().each(refused, |facts, (upload, all)| {
        // Where the role or the bundle leaves the client out, the gateway's log alone is worth a note.
        let is_left_out =
            |it: &Unknown| matches!(it.why, Why::Forbidden(_) | Why::NotCaptured) && still_reads(all, upload);
        let pod = match client(&facts.fresh(), upload) {
            Err(Gap::Unknown(unknown)) if is_left_out(&unknown) => None,
            pod => pod?,
        };
        let error = match pod.map(|it| last_error(facts, it)) {
            Some(Err(Gap::Unknown(unknown))) if is_left_out(&unknown) => None,
            error => error.transpose()?.flatten(),
        };
        let is_denied = error.as_ref().map(|(line, _)| OTHER_ERRORS.iter().all(|it| !line.text.contains(it)));
        let is_cause = is_denied.unwrap_or_else(|| still_reads(all, upload));
        // Without the client's own error it may be an expired URL, or one of many clients behind an ingress.
        let severity = if error.is_some() { Severity::Warning } else { Severity::Info };
        Ok(is_cause.then(|| Finding { severity, ..finding(upload, pod, versions) }.evidence(error.map(|it| it.1))))
    })?;
    gaps.extend(read.blind);
    Ok(read.seen.into_iter().filter_map(|(_, it)| it).collect())
}

fn client<'s>(facts: &Facts<'s>, upload: &Logged<'_>) -> Result<Option<&'s Pod>, Gap> {
    let pods = facts.list::<Pod>(None, Select::field(format!("status.podIP={}", upload.request.address)))?;
    unless_incomplete(
        facts,
        pods.iter().find(|it| !it.spec.host_network && it.metadata.creation_timestamp <= upload.at),
    )
}

fn is_upload(logged: &Logged<'_>) -> bool {
    ["PUT", "POST"].contains(&logged.request.method)
}

fn is_unauthenticated(logged: &Logged<'_>) -> bool {
    logged.request.status == 403 && logged.request.user == NO_USER
}

/// A client's last upload, if it failed to authenticate.
fn refused_upload<'l, 's>(all: &'l [Logged<'s>]) -> Option<&'l Logged<'s>> {
    all.iter().filter(|it| is_upload(it)).max_by_key(|it| it.at).filter(|it| is_unauthenticated(it))
}

/// Whether its key was accepted at the same time for reads, and for nothing else.
fn still_reads(all: &[Logged<'_>], upload: &Logged<'_>) -> bool {
    let is_accepted = |it: &Logged<'_>| ![NO_USER, "anonymous"].contains(&it.request.user) && !it.request.has_failed();
    let is_beside =
        |it: &Logged<'_>| it.at.zip(upload.at).is_some_and(|(own, at)| at.duration_since(own) < time::FIRST_RETRIES);
    all.iter().any(|it| is_accepted(it) && is_beside(it))
        && all.iter().all(|it| is_upload(it) == is_unauthenticated(it))
}

fn last_error<'s>(facts: &Facts<'s>, pod: &Pod) -> Result<Option<(&'s LogLine, Evidence)>, Gap> {
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let logs = facts.each(pod.spec.containers.iter().take(3), |facts, it| {
        facts.file_errors(ns, name, &it.name, false).map_err(|gap| match gap {
            // Here the log decides, so a denial is missing data.
            Gap::NotOffered(denial) => {
                let fact =
                    Fact::FileErrors { ns: ns.clone(), pod: name.clone(), container: it.name.clone(), previous: false };
                Gap::Unknown(Unknown { fact, why: Why::Forbidden(denial) })
            }
            gap => gap,
        })
    })?;
    let error = logs.seen.into_iter().find_map(|(container, log)| {
        let line =
            log.last_of(&[DENIED, OTHER_ERRORS].concat()).filter(|it| time::is_within(facts, it.at, time::RECOVERY))?;
        Some((line, Evidence::log(ns, name, &container.name, line)))
    });
    match logs.blind.into_iter().next() {
        Some(unknown) if error.is_none() => Err(Gap::Unknown(unknown)),
        _ => Ok(error),
    }
}

fn finding(upload: &Logged<'_>, pod: Option<&Pod>, (running, fixed): (Version, Version)) -> Finding {
    let (gateway, address) = (upload.gateway, upload.request.address);
    let own = ObjectRef::new(kinds::POD, &gateway.ns, &gateway.name);
    let client = pod.map_or_else(|| address.to_owned(), |it| ObjectRef::pod(it).to_string());
    let summary = say!(
        "Ceph {} rejects the uploads of {} with 403, probably because the client leaves a header such as Content-Type unsigned",
        dotted(running),
        client
    );
    let remedy = Remedy::proved(say!(
        "upgrade Ceph to {}, or update the client so that it signs all its headers. rgw_sigv4_insecure would reopen CVE-2026-54330",
        dotted(fixed)
    ))
    .step(Command::reads(format!("kubectl rookdoctor preflight --to ceph={}", dotted(fixed))));
    let request = format!("{} from {address}: 403, not authenticated", upload.request.method);
    Finding::warning(pod.map_or(own.clone(), ObjectRef::pod), summary, remedy)
        .detail(format!("unsigned-{address}"))
        .inferred()
        .evidence([Evidence::field(&own, "access log", request).at(upload.at)])
}
