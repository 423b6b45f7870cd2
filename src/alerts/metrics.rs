//! Reads alerts and trends from Prometheus, or from a capture.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::future::{join, join_all, join4};
use http::{Request, Uri};
use kube::client::Body;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use tokio::time::{Instant, timeout_at};

use super::rules::Rule;
use super::trends::Trend;
use crate::clean::clean;
use crate::facts::bundle::Bundle;
use crate::facts::live::Live;
use crate::facts::{Answer, Fact, Select, Source, Why, kinds};
use crate::lang::Text;
use crate::objects::kube::Service;
use crate::{endpoint, say};

/// The file in a capture.
pub(crate) const PATH: &str = "rookdoctor/prometheus.json";

/// For the search and all queries together.
const TIME: Duration = Duration::from_secs(5);
const BYTES: usize = 4 << 20;
const SERVICES: usize = 3;

/// The Services of the Prometheus operator, of the community chart, and of VictoriaMetrics.
const SELECTORS: [&str; 2] = ["operated-prometheus=true", "app.kubernetes.io/name in (prometheus,vmsingle)"];
const ALERTS: &str = r#"topk by (alertname, alertstate, cluster, namespace) (20, ALERTS{alertname=~"(Ceph|NVMeoF|Hardware|PrometheusJob|PersistentVolumeUsage).+"})"#;
const EXPORTERS: &str = "count by (cluster, namespace, pod) (ceph_health_status)";

/// The value of a label in an anonymized capture.
pub(super) const ANONYMIZED: &str = "?";

/// The labels that say what a series is about.
const SUBJECT: [&str; 7] =
    ["ceph_daemon", "name", "persistentvolumeclaim", "hostname", "nodename", "device", "mountpoint"];

#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Metrics {
    /// Without Ceph's metrics, a missing alert says nothing.
    pub scrapes_ceph: bool,
    pub alerts: Vec<Sample>,
    /// Those of Rook's rules that are loaded. `None` if the server does not list its rules.
    #[serde(default)]
    pub rules: Option<BTreeSet<String>>,
    /// The loaded rules whose last evaluation did not succeed.
    #[serde(default)]
    pub failing_rules: BTreeSet<String>,
    /// The server warned that series or rules may be missing.
    #[serde(default)]
    pub is_partial: bool,
    /// One series for each mgr that exports a cluster's health.
    #[serde(default)]
    pub exporters: Vec<Sample>,
    /// Its labels do not show which series are this cluster's.
    #[serde(skip)]
    pub is_ambiguous: bool,
    /// A trend whose query failed is absent.
    pub trends: BTreeMap<Trend, Vec<Sample>>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Sample {
    labels: BTreeMap<String, String>,
    pub value: f64,
    /// Only Alertmanager says it.
    #[serde(default, rename = "startsAt", skip_serializing_if = "Option::is_none")]
    pub starts_at: Option<jiff::Timestamp>,
    #[serde(skip)]
    pub may_be_foreign: bool,
}

impl Sample {
    pub fn label(&self, name: &str) -> &str {
        self.labels.get(name).map_or("", String::as_str)
    }

    pub fn subject(&self) -> String {
        // The instance of Ceph's own metrics is only the mgr.
        let instance = self.label("alertname").starts_with("CephNode").then_some("instance");
        instance
            .into_iter()
            .chain(SUBJECT)
            .map(|it| self.label(it))
            .filter(|it| !it.is_empty())
            .collect::<Vec<_>>()
            .join(" ")
    }

    pub(super) fn parse(series: &Value) -> Option<Self> {
        let kept = SUBJECT.into_iter().chain(["alertname", "alertstate", "cluster", "namespace", "pod", "instance"]);
        let labels = kept.filter_map(|name| Some((name.to_owned(), clean(series["metric"][name].as_str()?, 253))));
        let value = series["value"][1].as_str()?.parse().ok().filter(|it: &f64| it.is_finite())?;
        Some(Self { labels: labels.collect(), value, starts_at: None, may_be_foreign: false })
    }
}

impl Metrics {
    /// From this URL, or else from the cluster's Prometheus.
    pub async fn read(live: Option<&Live>, url: Option<&Uri>) -> Result<Self, Text> {
        let deadline = Instant::now() + TIME;
        let servers = match (url, live) {
            (Some(url), _) => vec![Server::Url(url)],
            (None, Some(live)) => {
                timeout_at(deadline, find(live)).await.unwrap_or(Err(Why::Timeout)).map_err(|it| it.text())?
            }
            (None, None) => Vec::new(),
        };
        let answers = join_all(servers.iter().map(|it| it.read(deadline))).await;
        let best = answers.into_iter().max_by_key(|it| it.as_ref().ok().map(|it| (it.scrapes_ceph, it.alerts.len())));
        best.ok_or_else(|| say!("none was found in the cluster; pass its URL with --prometheus"))?
            .map_err(|it| it.text())
    }

    pub(super) fn of_alerts(alerts: Vec<Sample>, rules: BTreeSet<String>) -> Self {
        Self {
            scrapes_ceph: true,
            alerts,
            rules: Some(rules),
            failing_rules: BTreeSet::new(),
            is_partial: false,
            exporters: Vec::new(),
            is_ambiguous: false,
            trends: BTreeMap::new(),
        }
    }

    pub fn recorded(bundle: &Bundle) -> Result<Self, Text> {
        let file = bundle.tree().file(PATH).ok_or_else(|| Why::NotCaptured.text())?;
        file.bytes()
            .and_then(|it| serde_json::from_slice(&it).map_err(|error| error.to_string()))
            .map_err(|it| Why::Malformed(it).text())
    }

    /// The reason why the absence of any alert says nothing.
    pub fn gap(&self) -> Option<Text> {
        if self.is_partial {
            Some(say!("Prometheus returned a partial response"))
        } else if !self.scrapes_ceph {
            Some(say!("Prometheus has no metrics of Ceph"))
        } else {
            self.is_ambiguous.then(may_be_foreign)
        }
    }

    /// Labels may name hosts and paths that the anonymizer has not seen in any object.
    pub fn anonymized(mut self) -> Self {
        let is_kept = |name: &str| ["alertname", "alertstate", "ceph_daemon"].contains(&name);
        self.lists()
            .flatten()
            .flat_map(|it| &mut it.labels)
            .filter(|(name, _)| !is_kept(name))
            .for_each(|(_, it)| *it = ANONYMIZED.into());
        self
    }

    pub(super) fn lists(&mut self) -> impl Iterator<Item = &mut Vec<Sample>> {
        self.trends.values_mut().chain([&mut self.alerts, &mut self.exporters])
    }
}

pub(super) fn may_be_foreign() -> Text {
    say!(
        "the series in Prometheus may be of another Ceph cluster: pass one that has only this cluster with --prometheus"
    )
}

struct Series {
    samples: Vec<Sample>,
    is_partial: bool,
}

/// Thanos and Prometheus warn of a store that did not respond; VictoriaMetrics has a flag.
fn is_partial(response: &Value) -> bool {
    response["warnings"].as_array().is_some_and(|it| !it.is_empty())
        || response["isPartial"] == true
        || response["status"] == "error"
}

/// The names of Rook's rules that pass a test. VictoriaMetrics lists no group, as another program evaluates its rules.
fn rule_names(response: &Value, test: impl Fn(&Value) -> bool) -> Option<BTreeSet<String>> {
    let groups = response["data"]["groups"].as_array().filter(|it| !it.is_empty())?;
    let rules = groups.iter().filter_map(|it| it["rules"].as_array()).flatten().filter(|it| test(it));
    Some(rules.filter_map(|it| Some(Rule::named(it["name"].as_str()?)?.name.to_owned())).collect())
}

enum Server<'s> {
    Url(&'s Uri),
    Service { live: &'s Live, ns: String, name: String, port: u16 },
}

async fn find(live: &Live) -> Result<Vec<Server<'_>>, Why> {
    let [one, other] = SELECTORS.map(|it| Fact::List { kind: kinds::SERVICE, ns: None, select: Select::label(it) });
    let (one, other) = join(live.fetch(&one), live.fetch(&other)).await;
    let objects = [one?.answer, other?.answer]
        .into_iter()
        .flat_map(|it| if let Answer::Objects(all) = it { all } else { Vec::new() });
    let servers = objects.filter_map(|object| {
        let Service { metadata, spec } = serde_json::from_value(object).ok()?;
        let port = spec.ports.iter().find(|it| it.port == 9090).or(spec.ports.first())?.port;
        Some(Server::Service { live, ns: metadata.namespace, name: metadata.name, port })
    });
    Ok(servers.take(SERVICES).collect())
}

impl Server<'_> {
    async fn read(&self, deadline: Instant) -> Result<Metrics, Why> {
        let query =
            |query: String| async move { timeout_at(deadline, self.query(&query)).await.unwrap_or(Err(Why::Timeout)) };
        let trends = join_all(Trend::ALL.map(|it| query(it.query())));
        let rules = timeout_at(deadline, self.get("/api/v1/rules?type=alert&exclude_alerts=true"));
        let (exporters, alerts, trends, rules) =
            join4(query(EXPORTERS.into()), query(ALERTS.into()), trends, rules).await;
        let (exporters, alerts, rules) = (exporters?, alerts?, rules.ok().and_then(Result::ok).unwrap_or_default());
        let trends = Trend::ALL.into_iter().zip(trends);
        let trends =
            trends.filter_map(|(trend, series)| Some((trend, series.ok().filter(|it| !it.is_partial)?.samples)));
        Ok(Metrics {
            scrapes_ceph: !exporters.samples.is_empty(),
            alerts: alerts.samples,
            rules: rule_names(&rules, |_| true),
            failing_rules: rule_names(&rules, |it| it.get("health").is_some_and(|it| it != "ok")).unwrap_or_default(),
            is_partial: exporters.is_partial || alerts.is_partial || is_partial(&rules),
            exporters: exporters.samples,
            is_ambiguous: false,
            trends: trends.collect(),
        })
    }

    async fn query(&self, query: &str) -> Result<Series, Why> {
        let query: String = form_urlencoded::byte_serialize(query.as_bytes()).collect();
        let answer = self.get(&format!("/api/v1/query?timeout={}s&query={query}", TIME.as_secs())).await?;
        let samples = answer["data"]["result"].as_array().and_then(|all| all.iter().map(Sample::parse).collect());
        let series = samples.map(|samples| Series { samples, is_partial: is_partial(&answer) });
        series.ok_or_else(|| Why::Malformed("the response is not from Prometheus' query API".into()))
    }

    async fn get(&self, path: &str) -> Result<Value, Why> {
        let body = match self {
            Self::Service { live, ns, name, port } => live.get_from_service(ns, name, *port, path).await?,
            Self::Url(url) => {
                let request = Request::get([url.path().trim_end_matches('/'), path].concat()).body(Body::empty());
                let request = request.map_err(|error| Why::Unreachable(error.to_string()))?;
                endpoint::send(url, request, BYTES).await.map_err(Why::Unreachable)?
            }
        };
        Ok(serde_json::from_slice(&body).unwrap_or_default())
    }
}
