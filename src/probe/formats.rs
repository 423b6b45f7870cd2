//! The answer for programs.

use serde::Serialize;

use super::links::Failure;
use super::{Answer, Link, Network, Party, State};
use crate::check::{Check, Finding, Severity};
use crate::clean::{EXCERPT, clean, sentence};
use crate::diagnosis::{id, places};
use crate::report::{ApiVersion, Step};

/// The output of `-o json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Document {
    api_version: ApiVersion,
    kind: &'static str,
    cluster: String,
    exit_code: u8,
    /// From each place to each node, on each network.
    ways: Vec<Way>,
    /// The worst first.
    findings: Vec<FindingOutput>,
    /// Anything that could not be verified, and why.
    unknowns: Vec<String>,
    notes: Vec<String>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Way {
    from: String,
    party: Party,
    interface: String,
    to: String,
    network: Network,
    state: State,
    round_trip_milliseconds: Option<f64>,
    packets: u64,
    packets_lost: u64,
    mtu: u64,
    /// The largest packet that arrives; null if that was not measured.
    fits: Option<u64>,
    failures: Vec<Failure>,
}

#[derive(Serialize)]
struct FindingOutput {
    id: String,
    code: &'static str,
    name: &'static str,
    severity: Severity,
    places: Vec<String>,
    summary: String,
    evidence: Vec<String>,
    remedy: String,
    commands: Vec<String>,
    steps: Vec<Step>,
}

impl Document {
    pub fn new(answer: &Answer) -> Self {
        Self {
            api_version: ApiVersion::V1,
            kind: "Probe",
            cluster: sentence(&answer.cluster),
            exit_code: answer.exit().code(),
            ways: answer.links.iter().map(way).collect(),
            findings: answer.findings.iter().map(|(check, finding)| told(check, finding)).collect(),
            unknowns: answer.blind.iter().map(|text| sentence(text.english())).collect(),
            notes: answer.notes.iter().map(|text| sentence(text.english())).collect(),
        }
    }
}

fn way(link: &Link) -> Way {
    Way {
        from: sentence(&link.from),
        party: link.party,
        interface: sentence(&link.interface),
        to: sentence(&link.to),
        network: link.network,
        state: link.state(),
        round_trip_milliseconds: link.round_trip,
        packets: link.sent,
        packets_lost: link.lost,
        mtu: link.mtu,
        fits: link.fits,
        failures: link.fails.iter().map(|it| Failure { error: sentence(&it.error), ..it.clone() }).collect(),
    }
}

fn told(check: &'static Check, finding: &Finding) -> FindingOutput {
    let evidence = finding
        .evidence
        .iter()
        .map(|it| clean(&format!("{} {}: {}", it.from, it.field, crate::clean::quote(&it.excerpt)), 2 * EXCERPT));
    FindingOutput {
        id: sentence(id(check, finding)),
        code: check.code,
        name: check.name,
        severity: finding.severity,
        places: places(finding).iter().map(sentence).collect(),
        summary: sentence(finding.summary.english()),
        evidence: evidence.collect(),
        remedy: sentence(finding.remedy.summary.english()),
        commands: finding.remedy.commands(),
        steps: finding.remedy.steps.iter().map(Step::from).collect(),
    }
}
