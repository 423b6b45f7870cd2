//! What was found, told: the reason in the summary of a finding, the cure as its remedy.

use super::{Reading, Why, only_looks, silence};
use crate::check::{Evidence, Finding, Remedy, Severity};
use crate::checks::ceph::{ceph_command, patch_cluster};
use crate::checks::known::{NOT_SET, cure_by};
use crate::checks::opr::{OPERATOR, upgrade};
use crate::checks::refusal::refusal;
use crate::facts::{Cluster, Facts};
use crate::knowledge::{Change, Meaning, Subject};
use crate::lang::{Arg, Text};
use crate::say;
use crate::shell::{Command, quoted};

impl Reading {
    /// The cause goes into the summary, the words that tell it go first among the evidence, and the cure is the remedy.
    pub(super) fn tell(self, facts: &Facts<'_>, finding: &mut Finding) {
        // Without its lease a program does nothing at all, for anybody.
        if matches!(self.why, Why::Refused(..)) && refusal(&self.evidence.excerpt).is_some_and(|it| it.is_of_lease()) {
            finding.severity = Severity::Critical;
        }
        let from = self.evidence.from.clone();
        let words = self.words(facts, finding);
        let mut looked = self.looked(facts, finding).unwrap_or_default();
        looked.retain(|evidence| *evidence != self.evidence);
        // That a field is not set says less than what the check has seen.
        finding.evidence.extend(looked.extract_if(.., |evidence| evidence.excerpt.ends_with(NOT_SET)));
        let first: Vec<Evidence> = self.beside.into_iter().chain([self.evidence]).chain(looked).collect();
        finding.evidence.retain(|evidence| !first.contains(evidence));
        finding.evidence.splice(..0, first);
        finding.has_reason |= !matches!(self.why, Why::Unknown);
        let (why, remedy) = match self.why {
            Why::Known(Meaning { message, .. }) => {
                let why = message.means.text(&words);
                if message.restart_cures && !only_looks(&finding.remedy) {
                    finding.summary = because(finding.summary.clone(), why);
                    return;
                }
                let changes: Option<Vec<Change>> = message.fix.iter().map(|it| it.change(&words)).collect();
                let remedy = cure_by(&message.cure, &message.run, &words);
                (why, remedy.changing(facts, changes.unwrap_or_default()))
            }
            Why::Missing(object, origin) => {
                let remedy = cure_by(&origin.cure, &origin.run, &words);
                // The check has said so itself.
                if remedy.summary == finding.remedy.summary {
                    return;
                }
                (say!("{} does not exist, or lacks what is needed from it", object), remedy)
            }
            Why::OfRelease(fault) => (fault.means.text(&words), cure_by(&fault.cure, &fault.run, &words)),
            Why::Misdirected(binding) => (binding.told(), binding.remedy()),
            Why::Refused(words, remedy) => (words, remedy),
            Why::Died(function, field) => died(facts, &from, &function, field),
            Why::Hangs(container, minutes) => silence::told(&from, &container, minutes),
            Why::Unknown => return,
        };
        finding.summary = because(finding.summary.clone(), why);
        finding.remedy = remedy.followed_by(&finding.remedy);
    }
}

impl Remedy {
    /// With changes that are the whole cure, which `fix` can make.
    fn changing(mut self, facts: &Facts<'_>, changes: Vec<Change>) -> Self {
        let Ok(cluster) = facts.cluster() else { return self };
        if changes.is_empty() {
            return self;
        }
        if self.commands.is_empty() {
            self = self.steps(changes.iter().filter_map(|change| by_hand(cluster, change)));
        }
        Self { changes, ..self.auto() }
    }

    /// What an open remedy does in the end stays, for when the reason is repaired.
    fn followed_by(self, open: &Self) -> Self {
        let known = self.current_steps().into_owned();
        let steps = open.current_steps();
        let acts = steps.iter().filter(|step| open.is_open && step.acts_now() && !known.contains(step));
        self.steps(acts.map(|step| step.clone().when("when that is repaired")))
    }
}

/// A program that ends itself in its own code has a defect there, which a field may wake, or was given broken data.
fn died(facts: &Facts<'_>, log: &str, function: &str, path: Option<Vec<String>>) -> (Text, Remedy) {
    match path.map(|path| (path.join("."), Change { subject: Subject::CephCluster, path, value: None })) {
        Some((field, change)) => (
            say!("it crashes in {}, where it reads {} of the CephCluster: a bug in this release", function, field),
            Remedy::guided(say!(
                "Remove {} from the CephCluster for now; set it again with a newer release that does not have this bug",
                field
            ))
            .changing(facts, vec![change]),
        ),
        None => {
            let remedy = Remedy::advice(say!(
                "Update to the newest patch release, which may fix the bug. If it crashes there, too, its data is damaged: search the product's issues for the function's name before you recreate anything"
            ));
            let update = facts.cluster().ok().and_then(|cluster| update(cluster, log));
            let remedy = remedy.steps(update.map(|update| update.when("with that release")));
            (say!("it crashes in {}: usually a bug in this release", function), remedy)
        }
    }
}

/// The command that gives another release to the program of a log, if that is Rook or Ceph.
fn update(cluster: &Cluster, log: &str) -> Option<Command> {
    match log.rsplit('/').next()? {
        OPERATOR => Some(upgrade(&cluster.operator_ns, "<release>")),
        "mon" | "mgr" | "osd" | "mds" | "rgw" => {
            Some(Command::disrupts(patch_cluster(cluster, r#""cephVersion":{"image":"<image>"}"#)))
        }
        _ => None,
    }
}

/// The command that makes a change.
fn by_hand(cluster: &Cluster, change: &Change) -> Option<Command> {
    let patch = |ns: &str, what: &str| {
        let patch = quoted(&change.merge_patch().to_string());
        // The operator restarts the daemons whose settings change.
        Command::disrupts(format!("kubectl -n {ns} patch {what} --type merge -p {patch}"))
    };
    match &change.subject {
        Subject::CephCluster => Some(patch(&cluster.ns, &format!("cephcluster {}", cluster.name))),
        Subject::Named { kind, name } if kind == "ConfigMap" => {
            Some(patch(&cluster.operator_ns, &format!("configmap {name}")))
        }
        Subject::Setting => {
            let value = change.value.as_deref()?;
            Some(Command::changes(ceph_command(
                cluster,
                &format!("config set global {} {}", change.field(), quoted(value)),
            )))
        }
        _ => None,
    }
}

/// What is broken, and why. A reason that the check itself gave was only its guess, or the bare error.
fn because(mut broken: Text, why: Text) -> Text {
    if broken.template.ends_with(": {}") && matches!(broken.args.last(), Some(Arg::Text(_) | Arg::Phrase(_))) {
        broken.args.pop();
        broken.args.push(Arg::Text(why));
        return broken;
    }
    say!("{}, because {}", broken, why)
}
