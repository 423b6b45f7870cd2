//! Why `fix` has no plan for a finding.

use rookdoctor_knowledge::hazard::Hazard;
use schemars::JsonSchema;
use serde::Serialize;

use crate::check::Basis;
use crate::check::{Confidence, Finding, Text};
use crate::say;
use crate::shell::{Command, RunsOn};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// What the plan needs cannot be read, which says nothing about the cluster.
    Unread(String),
    /// Only the text of an application shows the fault.
    Untrusted,
    /// The state of the cluster forbids it.
    Refused(Text),
    /// Its steps are not for a program.
    Steps(Manual),
}

/// Why the steps of a remedy are left to a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Manual {
    /// The cause is not established.
    NoCause,
    /// A step can lose data.
    LosesData,
    /// A step runs on a host.
    OnHost,
    /// A step needs the content of a Secret, which is never read.
    SecretValue,
    /// No action of the catalog makes the change, or its precondition is not known to hold.
    Forbidden,
}

impl Obstacle {
    pub fn text(&self) -> Text {
        match self {
            Self::Unread(what) => say!("data for the plan cannot be read: {}", what),
            Self::Untrusted => say!(
                "without the Events and logs of applications, the cluster does not show this fault now; such text changes nothing outside its namespace"
            ),
            Self::Refused(why) => why.clone(),
            Self::Steps(Manual::NoCause) => say!("the cause is not established"),
            Self::Steps(Manual::LosesData) => say!("a step can lose data"),
            Self::Steps(Manual::OnHost) => say!("a step runs on a host"),
            Self::Steps(Manual::SecretValue) => say!("a step needs the content of a Secret"),
            Self::Steps(Manual::Forbidden) => say!("this needs human judgment"),
        }
    }

    /// For a finding whose steps `fix` cannot apply.
    pub fn of(finding: &Finding) -> Self {
        let why = finding.remedy.obstacle.clone().or_else(|| finding.remedy.withheld.clone());
        why.map_or_else(|| Self::Steps(Manual::of(finding)), Self::Refused)
    }
}

impl Manual {
    pub fn of(finding: &Finding) -> Self {
        let has = |is_it: fn(&Command) -> bool| finding.remedy.steps.iter().any(|it| !it.only_reads() && is_it(it));
        match () {
            () if finding.explanation.confidence == Confidence::Low || finding.remedy.basis == Basis::Unknown => {
                Self::NoCause
            }
            () if has(|it| it.hazard() == Some(Hazard::LoseData)) => Self::LosesData,
            () if has(|it| it.runs_on != RunsOn::Workstation) => Self::OnHost,
            () if finding.objects.first().is_some_and(|it| it.kind == "Secret") => Self::SecretValue,
            () => Self::Forbidden,
        }
    }
}
