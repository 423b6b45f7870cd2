//! The subjects that findings are about. Their status may be current, as that of a StorageClass with a wrong parameter is, but
//! they get no tick.

use std::collections::BTreeMap;

use crate::check::{Area, Evidence, Finding, Place, Severity, Source, Text};
use crate::diagnosis::Placed;
use crate::facts::kinds;
use crate::say;
use crate::subject::Subject;

/// The reason why something that is current is not healthy.
#[derive(Clone, Debug)]
pub(crate) struct Concern {
    pub severity: Severity,
    pub text: Text,
}

impl Concern {
    /// For the taint or the cordon of a node.
    pub fn obstacle(text: Text) -> Self {
        Self { severity: Severity::Warning, text }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Concerns {
    by_subject: BTreeMap<Subject, Concern>,
    has_node_setting: bool,
}

impl Concerns {
    /// Of several findings about a subject, the worst.
    pub fn of(findings: &[Placed]) -> Self {
        let mut faults: Vec<&Placed> =
            findings.iter().filter(|it| it.finding.severity > Severity::Info && !it.check.about_sight).collect();
        faults.sort_by_key(|it| it.finding.severity);
        let mut by_subject = BTreeMap::new();
        for placed in &faults {
            let concern = Concern {
                severity: placed.finding.severity,
                text: say!("{} {}", placed.check.code, placed.check.name),
            };
            by_subject.extend(subjects(placed).into_iter().map(|it| (it, concern.clone())));
        }
        let settings: Vec<_> = faults.iter().flat_map(|it| node_settings(&it.finding)).collect();
        let has_node_setting = !settings.is_empty();
        by_subject.extend(settings);
        Self { by_subject, has_node_setting }
    }

    pub fn about(&self, subject: &Subject) -> Option<&Concern> {
        self.by_subject.get(subject)
    }

    /// Whether a finding, perhaps of another area, has its cause in this one.
    pub fn has_cause_in(&self, area: Area) -> bool {
        area == Area::Node && self.has_node_setting
    }
}

/// Its first object, the nodes that lack a driver, and the parts of Ceph that it names.
fn subjects(Placed { check, finding, .. }: &Placed) -> Vec<Subject> {
    let own = finding.objects.first().and_then(Subject::of_object);
    let nodes = finding.objects.iter().filter(|it| it.kind == kinds::CSI_NODE.kind).map(|it| Subject::node(&it.name));
    // The pool of a PVC that fails is only where that PVC would be.
    let is_damaged = |it: &&Place| matches!((it, check.area), (Place::Daemon(_), _) | (Place::Pool(_), Area::Ceph));
    let places: Vec<Subject> = finding.at.iter().filter(is_damaged).filter_map(Subject::of_place).collect();
    let groups = places.iter().filter_map(|it| match it {
        Subject::Daemon { kind, .. } => Some(Subject::daemons(kind)),
        _ => None,
    });
    own.into_iter().chain(nodes).chain(groups).chain(places.iter().cloned()).collect()
}

/// The nodes whose taints or cordon it quotes.
fn node_settings(finding: &Finding) -> impl Iterator<Item = (Subject, Concern)> {
    finding.evidence.iter().filter_map(|it: &Evidence| match it.source() {
        Source::Object { kind: "Node", name, .. } if it.field.starts_with("spec.") => {
            Some((Subject::node(name), Concern::obstacle(say!("{}: {}", it.field, it.excerpt))))
        }
        _ => None,
    })
}
