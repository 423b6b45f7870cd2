use super::insecure_auth;
use crate::action::CephTask;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cure::commands::ceph_task;
use crate::facts::{Facts, Gap};
use crate::lang::clauses;
use crate::objects::ceph::{Health, Mute};
use crate::say;

check! {
    /// # What it finds
    /// A health code is muted, so HEALTH_OK may hide a fault.
    ///
    /// # What it looks at
    /// The mutes in `ceph health detail`: which codes, until when, whether they are sticky, and whether the code is
    /// currently raised.
    ///
    /// # Why it matters
    /// A muted code does not count: the cluster reports HEALTH_OK, whatever is behind it. That is someone's decision,
    /// so it is informational; but anyone troubleshooting should know what the status hides. A non-sticky mute ends
    /// automatically when the code clears or gets worse; Rook sets sticky ones through
    /// `spec.healthCheck.muteHealthWarning`.
    ///
    /// # Confirm by hand
    /// `ceph health detail`, the lines with (MUTED).
    ///
    /// # Fix
    /// `ceph health unmute <code>`, or remove it from the CephCluster if it is set there.
    ///
    /// # References
    /// Ceph: "Muting Health Checks". Rook: CRDs/Cluster, `healthCheck`.
    "CEPH015" "warning-muted" Ceph,
    needs: [CephHealth],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, health) = (facts.cluster()?, facts.ceph_health()?);
    if health.mutes.is_empty() {
        return Ok(Answered::passed());
    }
    let told: Vec<Text> = health.mutes.iter().map(|mute| told(mute, health)).collect();
    let summary = if health.mutes.iter().any(|mute| hides_an_error(mute, health)) {
        say!("muted health codes are hiding current problems: {}", clauses(&told))
    } else {
        say!("health codes are muted: {}", clauses(&told))
    };
    let remedy = Remedy::advice(say!("unmute the codes that should be visible again"));
    let plain =
        |mute: &&Mute| mute.code.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_');
    let shown = health.mutes.iter().filter(plain).take(4);
    let remedy = remedy.steps(shown.map(|mute| ceph_task(cluster, CephTask::Unmute(mute.code.clone()))));
    let finding = Finding::info(ObjectRef::cluster(cluster), summary, remedy)
        .evidence(told.iter().map(|told| Evidence::ceph("health detail", told.english())));
    Ok(Answered::judged(vec![finding]))
}

/// `OSD_DOWN (sticky, raised now: 1 osds down)`
fn told(mute: &Mute, health: &Health) -> Text {
    let how = match (mute.ttl.is_empty(), mute.sticky) {
        (true, false) => say!("without end"),
        (true, true) => say!("no expiry, sticky"),
        (false, false) => say!("until {}", mute.ttl),
        (false, true) => say!("until {}, sticky", mute.ttl),
    };
    match health.checks.get(&mute.code) {
        Some(check) => {
            let message = &check.summary.message;
            say!("{} ({}, currently raised as {}: {})", mute.code, how, check.severity, message)
        }
        None => say!("{} ({}, not currently raised)", mute.code, how),
    }
}

/// Reads or writes hang or fail, though Ceph calls it a warning.
const BROKEN: &[&str] = &["PG_AVAILABILITY", "OBJECT_UNFOUND", "POOL_FULL"];

fn hides_an_error(mute: &Mute, health: &Health) -> bool {
    let Some(check) = health.checks.get(&mute.code).filter(|check| check.muted) else { return false };
    // Insecure keys are no outage, in whatever state they hold the cluster.
    let is_error = check.severity == "HEALTH_ERR" && !insecure_auth::is_owned(&mute.code);
    is_error || BROKEN.contains(&mute.code.as_str())
}
