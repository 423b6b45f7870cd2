//! Alerts on what `publish` measures: a PrometheusRule whose alerts name the root cause and link its page.

use serde_json::{Value, json};

use super::{NAME, metadata};
use crate::pages;

/// A run is missing when so many in a row are.
pub(super) const MISSED: u64 = 3;
/// Maintenance that lasts longer than this is reported.
const MAINTAINED: &str = "4h";
/// Which cluster an alert is about. Where none could be seen, no name is known.
const WHERE: &str = "{{ with $labels.ceph_cluster }} in {{ $labels.ceph_namespace }}/{{ . }}{{ end }}";

/// The PrometheusRule, for a diagnosis on this schedule.
pub fn prometheus_rule(ns: &str, schedule: &str) -> Value {
    json!({"apiVersion": "monitoring.coreos.com/v1", "kind": "PrometheusRule", "metadata": metadata(ns, NAME),
        "spec": rules(schedule)})
}

/// The groups of rules, which Prometheus reads without its operator, too.
pub fn rules(schedule: &str) -> Value {
    let every = seconds_between(schedule);
    let too_old = MISSED * every;
    // A finding that comes and goes between two runs fires no alert.
    let seen_again = format!("{}s", every + every / 2);
    json!({"groups": [{"name": NAME, "rules": [
        found("RookdoctorCritical", "critical", "1m"),
        found("RookdoctorWarning", "warning", &seen_again),
        alert("RookdoctorBlind",
            "rookdoctor_exit_code == 3 unless ignoring(code, name, severity, finding) rookdoctor_root_cause",
            &seen_again, "warning", &format!("Not everything could be seen{WHERE}"),
            "Nothing wrong was found, but some checks lacked data: this is not known to be healthy. \
             `kubectl rookdoctor rbac --check` says which permissions are missing.",
            pages::address("ACC002")),
        alert("RookdoctorMaintenance", "rookdoctor_maintenance == 1", MAINTAINED, "warning",
            &format!("noout has been set for hours{WHERE}"),
            "While it is set, data of OSDs that are down is not copied elsewhere, and no alert tells of one node that is \
             down. Take it away when the maintenance is over.",
            pages::address("OSD011")),
        alert("RookdoctorGuardStopped", "rookdoctor_guard_stopped == 1", "1m", "warning",
            &format!("A fix of the guard did not help{WHERE}"),
            "It applies no other fix while that fault lasts. `kubectl rookdoctor fix history` shows what it did.",
            pages::guide("guard")),
        alert("RookdoctorGone",
            &format!("time() - rookdoctor_observed_timestamp_seconds > {too_old} \
                      or absent(rookdoctor_observed_timestamp_seconds)"),
            "5m", "warning", "The diagnosis of Rook-Ceph no longer runs",
            "The last one is too old, or its metrics are gone: look at the CronJob rookdoctor and at the way of its \
             metrics to Prometheus. Other alerts of this group say nothing new until then.",
            pages::guide("in-the-cluster")),
    ]}]})
}

/// A root cause; or what is critical, where its root causes are warnings. Quiet is what maintenance explains. An accepted
/// finding is neither.
fn found(name: &str, severity: &str, lasting: &str) -> Value {
    alert(
        name,
        &format!(
            "(rookdoctor_root_cause{{severity=\"{severity}\"}} or rookdoctor_critical_consequence{{severity=\"{severity}\"}}) \
             unless rookdoctor_maintained_root_cause"
        ),
        lasting,
        severity,
        &format!("{{{{ $labels.code }}}} {{{{ $labels.name }}}}{WHERE}"),
        "Found: {{ $labels.finding }}. The root cause and what to do: `kubectl rookdoctor`. What it means: \
         `kubectl rookdoctor explain {{ $labels.code }}`.",
        pages::address("{{ $labels.code }}"),
    )
}

fn alert(
    name: &str,
    expr: &str,
    lasting: &str,
    severity: &str,
    summary: &str,
    description: &str,
    page: Option<String>,
) -> Value {
    let mut annotations = json!({"summary": summary, "description": description});
    if let Some(page) = page {
        annotations["runbook_url"] = page.into();
    }
    json!({"alert": name, "expr": expr, "for": lasting, "labels": {"severity": severity}, "annotations": annotations})
}

/// The longest usual time between two runs. Where the schedule is not one of the common forms, a day is not too long.
pub(super) fn seconds_between(schedule: &str) -> u64 {
    const HOUR: u64 = 3600;
    let fields: Vec<&str> = schedule.split(' ').collect();
    let step = |field: &str| field.strip_prefix("*/").and_then(|step| step.parse().ok()).filter(|step| *step > 0);
    let is_number = |field: &str| field.parse::<u64>().is_ok();
    match fields[..] {
        ["@hourly"] => HOUR,
        ["*", "*", "*", "*", "*"] => 60,
        [minutes, "*", "*", "*", "*"] if step(minutes).is_some() => step(minutes).unwrap_or(1) * 60,
        [minute, "*", "*", "*", "*"] if is_number(minute) => HOUR,
        [minute, hours, "*", "*", "*"] if is_number(minute) && step(hours).is_some() => step(hours).unwrap_or(1) * HOUR,
        ["@weekly"] | [_, _, "*", "*", _] if !schedule.ends_with('*') => 7 * 24 * HOUR,
        ["@yearly" | "@annually"] => 366 * 24 * HOUR,
        [_, _, _, month, _] if month != "*" => 366 * 24 * HOUR,
        ["@monthly"] => 31 * 24 * HOUR,
        [_, _, day, _, _] if day != "*" => 31 * 24 * HOUR,
        _ => 24 * HOUR,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_is_missed_by_its_schedule() {
        for (schedule, minutes) in [
            ("*/15 * * * *", 15),
            ("@hourly", 60),
            ("7 * * * *", 60),
            ("0 */6 * * *", 360),
            ("0 3 * * *", 1440),
            ("@daily", 1440),
            ("0 3 * * 1", 7 * 1440),
            ("@weekly", 7 * 1440),
            ("0 0 1 * *", 31 * 1440),
            ("@yearly", 366 * 1440),
            ("5,35 * * * *", 1440),
        ] {
            assert_eq!(seconds_between(schedule), minutes * 60, "{schedule}");
        }
    }
}
