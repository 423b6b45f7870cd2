mod trimming;

use jiff::Timestamp;

use super::owner;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::ceph::health::daemons;
use crate::cure::known::{named_by, remedy_by};
use crate::facts::{CephCommand, Cluster, Fact, Facts, Gap, Unknown, Why, kinds};
use crate::findings::changed_options;
use crate::knowledge::health_message;
use crate::objects::ceph::HealthCheck;
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// Ceph raises a health warning or error that no other check covers.
    ///
    /// # What it looks at
    /// Every code in `ceph health detail` that no other check reports: its severity, its summary and details, what it
    /// means and what to do. Codes unknown to this tool are reported with Ceph's own message; nothing is dropped. With
    /// `--no-exec` the source is what the operator last wrote to the CephCluster.
    ///
    /// # Why it matters
    /// Ceph's assessment counts, even when it is not about Rook. HEALTH_ERR is critical, except for insecure keys,
    /// which keep a cluster in HEALTH_ERR without any outage; HEALTH_WARN is a warning; muted codes and a few matters
    /// of preference are informational. While a cluster is in HEALTH_ERR, Rook does not reconcile pools, filesystems or
    /// object stores.
    ///
    /// # Confirm by hand
    /// `ceph health detail`.
    ///
    /// # Fix
    /// See the remedy for the code. If scrubs or snapshot trimming are late because someone changed an option, the
    /// finding names it. A code that you accept for now can be muted temporarily: `ceph health mute <code> 1d`.
    ///
    /// # References
    /// Ceph: "Health checks", "CephFS health messages".
    "CEPH001" "health-code" Ceph,
    needs: [Discovery, CephHealth, CephStatus, CephClusters, Operators, Objects],
    breaks: Clean,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let health = match facts.ceph_health() {
        Err(Gap::NotOffered(reason)) if Why::NotOffered(reason.clone()) == Why::no_commands() => {
            return by_operator(facts, cluster);
        }
        health => health?,
    };
    // These only cover local daemons; EXT005 reports a provider's monitor that is down.
    let looks_here = |code: &str, owner: &str| (owner.starts_with("MON") && code != "MON_DOWN") || owner == "OSD013";
    let elsewhere = |code: &str, owner: &str| cluster.external && looks_here(code, owner);
    let is_left = |code: &str| owner(code).is_none_or(|owner| elsewhere(code, owner));
    let left = health.checks.iter().filter(|(code, _)| is_left(code));
    let said = |excerpt: String| Evidence::ceph("health detail", excerpt);
    let found = left.map(|(code, check)| {
        let finding = finding(facts, cluster, code, check, &said);
        match code.as_str() {
            _ if finding.severity == Severity::Info => Ok(finding),
            trimming::CODE => trimming::explain(facts, health, finding),
            "PG_NOT_SCRUBBED" | "PG_NOT_DEEP_SCRUBBED" => {
                changed_options::blamed(facts, code, finding.summary.clone(), None, finding)
            }
            _ => Ok(finding),
        }
    });
    Ok(Answered::judged(found.collect::<Result<_, Gap>>()?))
}

/// The operator's last view, used when Ceph is not queried. No other check sees it then, so every code counts.
fn by_operator(facts: &Facts<'_>, cluster: &Cluster) -> Result<Answered, Gap> {
    let status = &facts.ceph_cluster()?.status.ceph;
    let checked: Option<Timestamp> = status.last_checked.parse().ok();
    if status.health.is_empty() || checked.is_none() || older(facts, checked, time::POLL_REPEAT) {
        let fact = Fact::Ceph { ns: cluster.ns.clone(), command: CephCommand::HealthDetail };
        let why = Why::Unreachable(format!("the operator last saw Ceph at {:?}", status.last_checked));
        return Ok(Answered::passed().blind([Unknown { fact, why }]));
    }
    let object = ObjectRef::cluster(cluster);
    let said = |excerpt: String| Evidence::field(&object, "status.ceph.details", excerpt);
    let findings = status.details.iter().map(|(code, detail)| {
        // Rook writes muted codes down like others; they are the only ones that leave the health as it is.
        let muted = status.health == "HEALTH_OK";
        let mut check = HealthCheck { severity: detail.severity.clone(), muted, ..HealthCheck::default() };
        check.summary.message.clone_from(&detail.message);
        let mut found = finding(facts, cluster, code, &check, &said);
        let page = owner(code).map(|owner| Command::reads(format!("kubectl rookdoctor explain {owner}")));
        if let Some(page) = page {
            found.remedy.steps.insert(0, page);
        }
        found
    });
    Ok(Answered::judged(findings.collect()))
}

pub(crate) fn finding(
    facts: &Facts<'_>,
    cluster: &Cluster,
    code: &str,
    check: &HealthCheck,
    said: &dyn Fn(String) -> Evidence,
) -> Finding {
    let message = check.summary.message.trim_end_matches('.');
    let summary = say!("{}: {}", code, message);
    let remedy = match health_message(code) {
        Some(known) => {
            let mut words = named_by(facts, &ObjectRef::cluster(cluster));
            words.extend(known.says.find(&format!("{code}: {message}")).into_iter().flat_map(|(_, said)| said));
            // Commands are for the first daemon of each kind that is named.
            for (kind, id) in check.details().flat_map(daemons) {
                words.entry(kind.to_owned()).or_insert_with(|| id.to_owned());
            }
            remedy_by(&known.cure, &known.run, &words)
        }
        None => Remedy::advice(say!("see the Ceph documentation for {}", code)),
    };
    let texts = || check.details().chain([message]);
    let state = if code.starts_with("MDS_") { State::MdsKeepsUp } else { State::Clean };
    Finding::new(severity(code, check), ObjectRef::cluster(cluster), summary, remedy)
        .denies(state)
        .detail(code)
        .also(
            texts()
                .flat_map(daemons)
                .filter(|_| HOLD_CLIENTS.contains(&code))
                .filter_map(|mds| filesystem(cluster, mds)),
        )
        .at(texts().flat_map(daemons).map(|(kind, id)| Place::daemon(kind, id)))
        .evidence([said(format!("[{}] {code}: {message}", check.severity))])
        .evidence(check.details().take(5).map(|detail| said(detail.to_owned())))
}

/// Codes that stall filesystem clients.
const HOLD_CLIENTS: &[&str] = &["MDS_SLOW_REQUEST", "MDS_TRIM", "MDS_SLOW_METADATA_IO"];

/// Rook names an MDS after its filesystem and a letter: `mds.myfs-a(mds.0)`.
fn filesystem(cluster: &Cluster, (kind, id): (&str, &str)) -> Option<ObjectRef> {
    let (name, _) = id.rsplit_once('-').filter(|_| kind == "mds")?;
    Some(ObjectRef::new(kinds::FILESYSTEM, &cluster.ns, name))
}

/// Matters of taste or size: information, whatever Ceph calls them.
const TASTE: &[&str] =
    &["TELEMETRY_CHANGED", "DASHBOARD_DEBUG", "OBJECT_MISPLACED", "POOL_NO_REDUNDANCY", "POOL_PG_NUM_NOT_POWER_OF_TWO"];

fn severity(code: &str, check: &HealthCheck) -> Severity {
    let no_outage = code.starts_with("AUTH_INSECURE_");
    match check.severity.as_str() {
        _ if check.muted || TASTE.contains(&code) => Severity::Info,
        "HEALTH_ERR" if !no_outage => Severity::Critical,
        _ => Severity::Warning,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn insecure_keys_are_no_outage() {
        let check = HealthCheck { severity: "HEALTH_ERR".into(), ..HealthCheck::default() };
        assert_eq!(severity("AUTH_INSECURE_SERVICE_KEY_TYPE", &check), Severity::Warning);
        assert_eq!(severity("POOL_FULL", &check), Severity::Critical);
        let muted = HealthCheck { muted: true, ..check };
        assert_eq!(severity("POOL_FULL", &muted), Severity::Info);
    }
}
