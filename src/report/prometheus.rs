//! The report as metrics in the text format that Prometheus and the textfile collector of its node exporter read.

use std::collections::BTreeSet;

use prometheus::{Encoder, GaugeVec, Opts, Registry, TextEncoder};

use super::coverage::Covered;
use super::maintenance::explained;
use super::words::count;
use super::{CheckStatus, Document, Finding, Report};
use crate::check::Severity;
use crate::impact::Io;
use crate::vitals::Vitals;

/// Labels that identify the cluster in every metric.
const CLUSTER: [&str; 2] = ["ceph_namespace", "ceph_cluster"];
/// Label that identifies the Kubernetes cluster, if there are several.
const CONTEXT: &str = "context";

/// Labels that identify a root cause.
const ROOT: [&str; 4] = ["code", "name", "severity", "finding"];

/// The whole document.
pub fn prometheus(document: &Document) -> anyhow::Result<String> {
    let registry = Registry::new();
    let several = document.is_of_contexts();
    let context: &[&str] = if several { &[CONTEXT] } else { &[] };
    let gauge = |name: &str, help: &str, labels: &[&str]| -> anyhow::Result<GaugeVec> {
        let gauge =
            GaugeVec::new(Opts::new(format!("rookdoctor_{name}"), help), &[context, &CLUSTER, labels].concat())?;
        registry.register(Box::new(gauge.clone()))?;
        Ok(gauge)
    };
    let metrics = Metrics {
        exit: gauge("exit_code", "Exit status: 0 healthy, 1 warning, 2 critical, 3 unknown.", &[])?,
        observed: gauge("observed_timestamp_seconds", "When the cluster was seen, as Unix time.", &[])?,
        duration: gauge("duration_seconds", "How long the diagnosis took.", &[])?,
        findings: gauge(
            "findings",
            "Findings by severity, root causes and consequences, without those that are suppressed.",
            &["severity"],
        )?,
        suppressed: gauge("suppressed_findings", "Findings that are suppressed, by severity.", &["severity"])?,
        checks: gauge("checks", "Checks by how they ended.", &["status"])?,
        roots: gauge("root_cause", "1 for each root cause; the label finding is the same from run to run.", &ROOT)?,
        confidence: gauge(
            "root_cause_confidence",
            "1 for each root cause, with how well it is established and by which fact or check.",
            &["code", "finding", "confidence", "reason"],
        )?,
        maintained: gauge(
            "maintained_root_cause",
            "1 for each root cause that maintenance explains; the labels are those of rookdoctor_root_cause.",
            &ROOT,
        )?,
        consequences: gauge(
            "critical_consequence",
            "1 for each critical finding of which no root cause is critical by itself; the labels are those of \
             rookdoctor_root_cause.",
            &ROOT,
        )?,
        unseen: gauge("unseen", "Facts that could not be read, by the reason.", &["why"])?,
        sampled: gauge(
            "sampled_ratio",
            "The share that was inspected, of each kind that was only sampled.",
            &["what"],
        )?,
        io: gauge(
            "io",
            "I/O of each pool, filesystem and object store: 0 continues, 1 stalls, 2 writes blocked, 3 blocked; absent if unknown.",
            &["kind", "name"],
        )?,
        can_lose: gauge("can_lose", "How many failure domains, or mons, may fail before I/O stops.", &["domain"])?,
        replicas: gauge("worst_replicas", "Replicas or shards of the data that is nearest to min_size.", &[])?,
        fullest: gauge("fullest_osd_percent", "Used space of the fullest OSD, in percent.", &[])?,
        signs: SIGNS.iter().map(|(name, help, _)| gauge(name, help, &[])).collect::<Result<_, _>>()?,
    };
    for report in document.reports() {
        let context: Vec<&str> = report.context.as_deref().or(Some("")).filter(|_| several).into_iter().collect();
        metrics.set(report, &context);
    }
    let mut text = Vec::new();
    TextEncoder::new().encode(&registry.gather(), &mut text)?;
    Ok(String::from_utf8(text)?)
}

type Sign = fn(&Vitals) -> Option<f64>;

/// Known Ceph indicators. An unknown one has no line: 0 would be a real value.
const SIGNS: &[(&str, &str, Sign)] = &[
    ("ceph_health", "Ceph's health: 0 HEALTH_OK, 1 HEALTH_WARN, 2 HEALTH_ERR.", |it| match it.health.as_deref() {
        Some("HEALTH_OK") => Some(0.0),
        Some("HEALTH_WARN") => Some(1.0),
        Some("HEALTH_ERR") => Some(2.0),
        _ => None,
    }),
    ("maintenance", "1 while noout is set for the whole cluster.", |it| it.maintenance.map(f64::from)),
    ("mons", "Monitors.", |it| it.mons.map(|mons| mons.of.into())),
    ("mons_in_quorum", "Monitors in quorum.", |it| it.mons.map(|mons| mons.count.into())),
    ("osds", "OSDs.", |it| it.osds.map(|osds| osds.of.into())),
    ("osds_up", "OSDs that are up.", |it| it.osds.map(|osds| osds.count.into())),
    ("used_percent", "Used raw space, in percent.", |it| it.used_percent.map(f64::from)),
    ("unclean_pgs_percent", "Placement groups that are not clean, in percent.", |it| {
        it.unclean_pgs_percent.map(f64::from)
    }),
];

struct Metrics {
    exit: GaugeVec,
    observed: GaugeVec,
    duration: GaugeVec,
    findings: GaugeVec,
    suppressed: GaugeVec,
    checks: GaugeVec,
    roots: GaugeVec,
    confidence: GaugeVec,
    maintained: GaugeVec,
    consequences: GaugeVec,
    unseen: GaugeVec,
    sampled: GaugeVec,
    io: GaugeVec,
    can_lose: GaugeVec,
    replicas: GaugeVec,
    fullest: GaugeVec,
    signs: Vec<GaugeVec>,
}

impl Metrics {
    /// Every severity and status has its line, also with 0: an alert on an absent metric never fires.
    fn set(&self, report: &Report, context: &[&str]) {
        let (ns, name) = report.cluster.as_ref().map_or(("", ""), |it| (it.namespace.as_str(), it.name.as_str()));
        let set = |gauge: &GaugeVec, labels: &[&str], value: f64| {
            gauge.with_label_values(&[context, &[ns, name], labels].concat()).set(value);
        };
        set(&self.exit, &[], report.exit_code.into());
        for root in report.roots() {
            let reason = root.reason.as_ref().map_or("", |reason| reason.id.as_str());
            set(&self.confidence, &[&root.code, &root.id, root.confidence.word(), reason], 1.0);
        }
        set(&self.observed, &[], report.observed_at.as_second() as f64);
        set(&self.duration, &[], report.stats.duration_ms as f64 / 1000.0);
        for severity in [Severity::Info, Severity::Warning, Severity::Critical] {
            let all = || report.findings.iter().filter(|finding| finding.severity == severity);
            let suppressed = all().filter(|finding| finding.suppressed.is_some()).count();
            set(&self.findings, &[severity.word()], (all().count() - suppressed) as f64);
            set(&self.suppressed, &[severity.word()], suppressed as f64);
        }
        for (status, word) in [
            (CheckStatus::Found, "found"),
            (CheckStatus::Passed, "passed"),
            (CheckStatus::Unknown, "unknown"),
            (CheckStatus::NotApplicable, "not-applicable"),
        ] {
            set(&self.checks, &[word], count(report, status) as f64);
        }
        for why in report.unknowns.iter().map(|unseen| &unseen.why).collect::<BTreeSet<_>>() {
            set(&self.unseen, &[why], report.unknowns.iter().filter(|unseen| unseen.why == *why).count() as f64);
        }
        for (what, share) in report.coverage.iter().filter_map(Covered::share) {
            set(&self.sampled, &[&what], share);
        }
        for (gauge, (_, _, sign)) in self.signs.iter().zip(SIGNS) {
            if let Some(value) = report.vitals.as_ref().and_then(sign) {
                set(gauge, &[], value);
            }
        }
        if let Some(impact) = &report.impact {
            for service in &impact.services {
                let level =
                    [Io::Continues, Io::Stalls, Io::WritesBlocked, Io::Blocked].iter().position(|it| *it == service.io);
                level.into_iter().for_each(|it| set(&self.io, &[service.kind.word(), &service.name], it as f64));
            }
            if let Some(margin) = &impact.margin {
                set(&self.can_lose, &[&margin.failure_domain], margin.can_lose as f64);
                set(&self.can_lose, &["mon"], margin.mons_can_lose as f64);
            }
            impact.replicas.iter().for_each(|it| set(&self.replicas, &[], it.count as f64));
            impact.fullest_osd.iter().for_each(|it| set(&self.fullest, &[], it.used_percent));
        }
        let one = |gauge: &GaugeVec, root: &Finding| {
            set(gauge, &[&root.code, &root.name, root.severity.word(), &root.id], 1.0);
        };
        report.roots().for_each(|root| one(&self.roots, root));
        explained(report).into_iter().for_each(|root| one(&self.maintained, root));
        of_milder_causes(report).into_iter().for_each(|effect| one(&self.consequences, effect));
    }
}

/// Critical findings with no critical root cause: the first in each chain. Missing data does not count as damage.
fn of_milder_causes(report: &Report) -> Vec<&Finding> {
    let is_critical = |finding: &Finding| {
        finding.severity == Severity::Critical && finding.suppressed.is_none() && !finding.is_about_missing_data()
    };
    let roots = report.roots().filter(|root| is_critical(root));
    let told: BTreeSet<&str> =
        roots.flat_map(|root| report.below(root).into_iter().chain([root])).map(|it| it.id.as_str()).collect();
    let follows =
        |finding: &Finding| finding.causes.iter().filter_map(|cause| report.finding(&cause.finding)).any(&is_critical);
    let left = report.findings.iter().filter(|it| is_critical(it) && !told.contains(it.id.as_str()) && !follows(it));
    left.collect()
}
