//! Ceph's health checks, and the daemons that their details name.

use std::collections::BTreeSet;

use crate::check::{Evidence, Severity};
use crate::facts::Why;
use crate::objects::ceph::{Health, HealthCheck};

/// A muted code is someone's decision.
pub(crate) fn is_muted(health: &Health, code: &str) -> bool {
    health.checks.get(code).is_some_and(|check| check.muted)
}

/// Those of these codes that Ceph reports, muted ones too, in the order of the list.
pub(crate) fn raised<'h>(health: &'h Health, codes: &[&'static str]) -> Vec<(&'static str, &'h HealthCheck)> {
    codes.iter().filter_map(|code| Some((*code, health.checks.get(*code)?))).collect()
}

/// The severity of a finding about one code.
pub(crate) fn unless_muted(check: &HealthCheck, severity: Severity) -> Severity {
    if check.muted { Severity::Info } else { severity }
}

/// The same for several codes.
pub(crate) fn worst(codes: &[(&str, &HealthCheck)], severity: Severity) -> Severity {
    codes.iter().map(|(_, check)| unless_muted(check, severity)).max().unwrap_or(severity)
}

/// Ceph's output for these codes: each summary and the first details.
pub(crate) fn quoted_codes(codes: &[(&str, &HealthCheck)]) -> Vec<Evidence> {
    let summaries = codes
        .iter()
        .map(|(code, check)| format!("[{}] {code}: {}", check.severity, check.summary.message.trim_end_matches('.')));
    let details = codes.iter().flat_map(|(_, check)| check.details()).take(4).map(|detail| detail.trim().to_owned());
    summaries.chain(details).map(|line| Evidence::ceph("health detail", line)).collect()
}

/// The OSDs at the end of such a line, the primary first.
pub(crate) fn acting(detail: &str) -> impl Iterator<Item = i64> {
    let (_, osds) = detail.rsplit_once("acting [").unwrap_or_default();
    osds.split([',', ']']).filter_map(|id| id.trim().parse().ok())
}

/// The daemons that a text of a health code names: `osd.3`, `mon.a`.
pub(crate) fn daemons(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let words = text.split(|c: char| c.is_whitespace() || ",;[]()'".contains(c));
    words.filter_map(|word| {
        let (kind, id) = word.split_once('.')?;
        (["osd", "mon", "mgr", "mds"].contains(&kind) && !id.is_empty()).then_some((kind, id))
    })
}

/// The OSDs that a health code names in its summary and details.
pub(crate) fn osds_of(check: &HealthCheck) -> BTreeSet<i64> {
    let texts = check.details().chain([check.summary.message.as_str()]);
    texts.flat_map(daemons).filter(|(kind, _)| *kind == "osd").filter_map(|(_, id)| id.parse().ok()).collect()
}

pub(crate) const FAILING_DISK: &[&str] =
    &["OSD_TOO_MANY_REPAIRS", "BLUESTORE_SPURIOUS_READ_ERRORS", "DEVICE_HEALTH", "DEVICE_HEALTH_IN_USE"];

/// The OSDs whose disk has read errors, or is predicted to fail. A muted code counts too.
pub(crate) fn failing_disks(health: &Health) -> BTreeSet<i64> {
    raised(health, FAILING_DISK).into_iter().flat_map(|(_, check)| osds_of(check)).collect()
}

/// Whether the monitors answer, and do not take the key.
pub(crate) fn refuses_key(why: &Why) -> bool {
    const WORDS: &[&str] = &["EACCES", "Permission denied", "handle_auth_bad_method"];
    matches!(why, Why::Failed { stderr, .. } if WORDS.iter().any(|words| stderr.contains(words)))
}
