//! `preflight`: answers "may I?" by running the existing checks against a future state.
//!
//! - `manifests`: what files would bring into a cluster; `files` reads them, `spelling` and `fields` find misspelt names,
//!   `holes` what is not filled in, `alone` what one object gets wrong by itself.
//! - `kustomize` builds kustomizations; `releases` and `umbrella` find Helm values, which `chart_keys` and the module of each chart judge.
//!   `chart_pair` compares two releases, and `flux` checks the resources that deploy them; `sync` applies their changes.
//! - `references`, `constraints`, `crush_roots`, `gateway_ports`: whether names resolve, pools fit and ports differ; `workloads`: whether pods can run.
//! - `required`, `ceph_settings`, `storage_class`, `device_selection`, `destructive`: single values.
//! - `bump`, `key_rotation`: the versions (`pin`) and keys in the files, against those that run.
//! - `node`: whether a node may go down.
//! - `install`: whether a cluster is ready for Rook; `disks` tells which disks are blank.
//! - `upgrade`: the way between two releases; `aim` is where to, `order` what comes first, and `installation`
//!   has the commands. `ceph_upgrade` has the objections to a version of Ceph, and `ceph_bugs` those that need no cluster.
//! - `planned`: what the checks see only once daemons run, asked of those to come.
//! - `human`, `formats`: the answer for people and for programs.

pub mod aim;
mod alone;
mod bump;
mod ceph_bugs;
mod ceph_settings;
mod ceph_upgrade;
mod chart_keys;
mod chart_pair;
mod cluster_chart;
mod constraints;
mod crush_roots;
mod destructive;
mod device_selection;
mod disks;
mod driver_values;
mod drivers_chart;
pub mod fields;
pub mod files;
mod flux;
mod formats;
mod gateway_ports;
mod holes;
mod human;
pub mod install;
mod installation;
mod key_rotation;
mod kustomize;
mod manifest;
pub mod manifests;
pub mod node;
mod operator_chart;
mod order;
mod pasted;
mod pin;
mod planned;
mod pool_options;
mod references;
mod releases;
mod required;
mod spelling;
mod storage_class;
mod sync;
mod umbrella;
pub mod upgrade;
mod values_file;
mod workloads;
mod yaml_lines;

use rookdoctor_engine::degraded::Degradation;

use rookdoctor_knowledge::action::Replaced;
use rookdoctor_knowledge::action::{self, Precondition};

use crate::check::{Check, Finding, ObjectRef, Severity, Text};
use crate::diagnosis::{Diagnosis, Outcome, Status};
use crate::exit::Exit;
use crate::facts::Gap;
use crate::report::{FailOn, Report};
use crate::say;
use crate::shell::{Command, lines};
use crate::trace::Asking;

pub use files::Spot;
pub use formats::{Document, junit, sarif};
pub use human::page;

/// "Yes", "no", or why that cannot be known.
#[derive(Debug, Default)]
pub struct Answer {
    pub about: About,
    /// Objections and points worth knowing, worst first.
    pub reasons: Vec<Reason>,
    /// Missing data that might hide an objection.
    pub blind: Vec<Text>,
    /// Additional notes.
    pub notes: Vec<Text>,
    /// The order of the work before, and after.
    pub before: Vec<Step>,
    pub after: Vec<Step>,
}

/// The subject of the preflight.
#[derive(Debug, Default)]
pub enum About {
    #[default]
    Manifests,
    /// Down together.
    Nodes(Vec<String>),
    Upgrade,
    Install,
}

/// A manual step.
#[derive(Debug)]
pub struct Step {
    pub text: Text,
    /// Lines that can be pasted together.
    pub commands: Vec<String>,
    /// The same commands with their declarations.
    pub declared: Vec<Command>,
}

impl Step {
    fn new(text: Text, commands: impl IntoIterator<Item = Command>) -> Self {
        let declared: Vec<Command> = commands.into_iter().collect();
        Self { text, commands: lines(&declared), declared }
    }
}

/// Why a question got no answer, in short.
fn words(gap: Gap) -> Text {
    Asking::default().ask::<()>(Err(gap)).err().unwrap_or_else(|| say!("unknown"))
}

/// What could not be read, and why.
fn unread(gap: Gap) -> Text {
    match gap {
        Gap::Unknown(unknown) => say!("{}: {}", unknown.fact.text(), unknown.why.text()),
        gap => words(gap),
    }
}

/// Decides the preconditions of a drain or an upgrade.
struct Verdict(May);

impl action::State for Verdict {
    fn holds(&self, precondition: &Precondition) -> Option<bool> {
        use Precondition::{IsPlainInstall, IsVersionAllowed, MountsSurvive, OperatorCanStart, PreflightAllows};
        let is_judged = matches!(
            precondition,
            PreflightAllows | IsVersionAllowed(_) | OperatorCanStart | IsPlainInstall(_) | MountsSurvive(_)
        );
        (is_judged && self.0 == May::Yes).then_some(true)
    }

    fn current(&self, _: &Command, _: Replaced<'_>) -> Option<serde_json::Value> {
        None
    }

    fn has_blank_disks(&self) -> bool {
        false
    }
}

/// An objection.
#[derive(Clone, Debug)]
pub struct Reason {
    /// Code and name of the check; none for what no check looks at.
    pub check: Option<(&'static str, &'static str)>,
    pub severity: Severity,
    /// `Kind namespace/name`
    pub object: String,
    pub spot: Option<Spot>,
    pub summary: Text,
}

impl Reason {
    /// A finding, as its check reports it.
    fn found(check: &Check, finding: &Finding) -> Self {
        let summary = finding.summary.sentence();
        Self { severity: finding.severity, ..Self::of(check, finding.objects.first(), summary) }
    }

    /// A fault in a field of a manifest that no check looks at.
    fn at(manifest: &files::Manifest, pointer: &str, summary: Text) -> Self {
        let (object, spot) = (manifests::name(manifest).trim().to_owned(), Some(manifest.spot(pointer)));
        Self { check: None, severity: Severity::Warning, object, spot, summary }
    }

    /// The same, as a fault that this check would report.
    fn of_check(self, check: &Check) -> Self {
        Self { check: Some((check.code, check.name)), ..self }
    }

    /// Something would break, as this check would then report it.
    fn of(check: &Check, object: Option<&ObjectRef>, summary: Text) -> Self {
        Self {
            check: Some((check.code, check.name)),
            severity: Severity::Critical,
            object: object.map(ToString::to_string).unwrap_or_default(),
            spot: None,
            summary,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum May {
    Yes,
    No,
    Unknown,
}

impl Answer {
    fn new(about: About) -> Self {
        Self { about, ..Self::default() }
    }

    /// Adds the answer to a part of the question.
    fn add(&mut self, part: Self) {
        self.reasons.extend(part.reasons);
        self.blind.extend(part.blind);
        self.notes.extend(part.notes);
        self.before.extend(part.before);
        self.after.extend(part.after);
    }

    /// Adds why checks had no answer.
    fn add_unknown(&mut self, diagnosis: &Diagnosis) {
        let unknown = diagnosis.outcomes.iter().filter(|outcome| outcome.status == Status::Unknown);
        self.blind.extend(unknown.filter_map(|outcome| outcome.reason.clone()));
    }

    /// Adds the degraded states that no warning reports: routine work excuses a finding, but not the next step.
    fn add_degraded(&mut self, diagnosis: &Diagnosis, counts: impl Fn(&Degradation) -> bool) {
        let Some(cluster) = &diagnosis.cluster else { return };
        for state in diagnosis.degraded().degradations.iter().filter(|it| counts(it)) {
            if !diagnosis.findings.iter().any(|it| it.finding.severity > Severity::Info && state.is_reported_by(it)) {
                let (check, object) = (state.kind.check(cluster.external), ObjectRef::cluster(cluster));
                let reason = Reason::of(check, Some(&object), state.summary.clone());
                self.reasons.push(Reason { severity: Severity::Warning, ..reason });
            }
        }
    }

    /// Adds the requests that still wait, and the missing data, as they count for the verdict of a diagnosis.
    fn add_outstanding(&mut self, diagnosis: &Diagnosis, report: &Report) {
        let found = diagnosis.findings.iter().zip(&report.findings);
        for (placed, _) in found.filter(|(_, it)| report.waiting.contains(&it.id)) {
            self.reasons.push(Reason { severity: Severity::Warning, ..Reason::found(placed.check, &placed.finding) });
        }
        let lacking = diagnosis.outcomes.iter().filter(|it| it.lacks_data());
        let first_gap = |it: &Outcome| it.blind.first().map(|it| say!("{}: {}", it.fact.text(), it.why.text()));
        self.blind.extend(lacking.filter_map(|it| it.reason.clone().or_else(|| first_gap(it))));
        if report.lacks_data && self.blind.is_empty() {
            self.blind.push(say!("a read was denied: `rbac --check` shows which"));
        }
    }

    /// Sorts the worst reason first, reports missing data once, and checks the actions of the steps.
    fn sorted(mut self) -> Self {
        self.reasons.sort_by(|one, other| {
            (other.severity, &one.spot, &one.object).cmp(&(one.severity, &other.spot, &other.object))
        });
        self.blind.sort_by_key(Text::english);
        self.blind.dedup();
        let verdict = Verdict(self.may());
        for step in self.before.iter_mut().chain(&mut self.after) {
            action::check(&mut step.declared, &verdict);
            step.commands = lines(&step.declared);
        }
        self
    }

    pub fn may(&self) -> May {
        match self.worst() {
            Some(Severity::Warning | Severity::Critical) => May::No,
            _ if !self.blind.is_empty() => May::Unknown,
            _ => May::Yes,
        }
    }

    fn worst(&self) -> Option<Severity> {
        self.reasons.iter().map(|reason| reason.severity).max()
    }

    /// As `diagnose` ends.
    pub fn exit(&self, fail_on: FailOn) -> Exit {
        match self.worst().filter(|severity| fail_on.counts(*severity)) {
            Some(Severity::Critical) => Exit::Critical,
            Some(_) => Exit::Warning,
            None if !self.blind.is_empty() && fail_on != FailOn::Never => Exit::Unknown,
            None => Exit::Healthy,
        }
    }
}
