//! The alerts in JSON from Alertmanager: the body of a webhook, or the list of its API and of amtool.

use std::collections::BTreeSet;

use anyhow::{Context, ensure};
use jiff::Timestamp;
use serde_json::{Value, json};

use super::metrics::{Metrics, Sample};
use super::rules::Rule;
use crate::clean::sentence;

pub(crate) struct Notification {
    /// Those of Rook's rules that it names, firing or resolved.
    pub rules: Vec<Rule>,
    /// The names of the other alerts.
    pub others: BTreeSet<String>,
    /// The alerts that fire, in place of those of Prometheus.
    pub metrics: Metrics,
}

impl Notification {
    pub fn parse(text: &str) -> anyhow::Result<Self> {
        let value: Value = serde_json::from_str(text).context("it is not JSON")?;
        let alerts = value.get("alerts").unwrap_or(&value);
        let alerts = alerts.as_array().map_or(std::slice::from_ref(alerts), Vec::as_slice);
        let names = BTreeSet::from_iter(alerts.iter().filter_map(|it| it["labels"]["alertname"].as_str()));
        ensure!(!names.is_empty(), "it has no alert with the label alertname");
        let rules = Vec::from_iter(names.iter().filter_map(|it| Rule::named(it)));
        let others = BTreeSet::from_iter(names.iter().filter(|it| Rule::named(it).is_none()).map(sentence));
        ensure!(
            !rules.is_empty(),
            "none of its alerts is one of Rook's ({}): run `kubectl rookdoctor why` on the object that it names",
            Vec::from_iter(others.into_iter().take(5)).join(", ")
        );
        let firing = alerts.iter().filter(|it| it["status"] != "resolved").filter_map(sample);
        let metrics = Metrics::of_alerts(firing.collect(), rules.iter().map(|it| it.name.to_owned()).collect());
        Ok(Self { rules, others, metrics })
    }
}

fn sample(alert: &Value) -> Option<Sample> {
    let mut labels = alert["labels"].as_object()?.clone();
    labels.insert("alertstate".into(), "firing".into());
    let mut sample = Sample::parse(&json!({"metric": labels, "value": [0, "1"]}))?;
    sample.starts_at = alert["startsAt"].as_str().and_then(|it| it.parse::<Timestamp>().ok());
    Some(sample)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn webhook_and_api_give_the_same_alerts() {
        let alert = |name: &str, status: Value| json!({"status": status, "labels": {"alertname": name, "namespace": "rook-ceph"}, "startsAt": "2027-01-09T03:04:05.678+01:00"});
        let webhook = json!({"version": "4", "alerts": [
            alert("CephOSDDown", "firing".into()), alert("CephMonDown", "resolved".into()), alert("Watchdog", "firing".into()),
        ]});
        for (input, rules) in [(webhook, 2), (json!([alert("CephOSDDown", json!({"state": "active"}))]), 1)] {
            let read = Notification::parse(&input.to_string()).unwrap();
            let down = read.metrics.alerts.iter().filter(|it| it.label("alertname").starts_with("Ceph"));
            let [down] = Vec::from_iter(down)[..] else { panic!("{input}") };
            assert_eq!((read.rules.len(), down.starts_at), (rules, "2027-01-09T02:04:05.678Z".parse().ok()));
        }
    }

    #[test]
    fn other_input_is_named() {
        for (input, error) in
            [("alert", "not JSON"), ("{}", "no alert"), (r#"[{"labels": {"alertname": "Watchdog"}}]"#, "Watchdog")]
        {
            assert!(Notification::parse(input).err().unwrap().to_string().contains(error), "{input}");
        }
    }
}
