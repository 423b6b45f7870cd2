//! The faults that any workload can have: where the wrong value is set, the right value, and the change that sets it.
//!
//! A check finds the fault. [`component`] says where a workload's settings are, and one module for each fault gives the [`Fix`].

pub(crate) mod component;
pub(crate) mod image;
pub(crate) mod jobs;
pub mod memory;
pub(crate) mod node_plugin;
pub(crate) mod placement;
pub(crate) mod priority;
pub(crate) mod setting;

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use self::component::{Component, SetIn};
use self::setting::{Field, Setting, settings};
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, FixKind, Remedy, Text};
use crate::cluster::csi::csi_plugins::Plugin;
use crate::cluster::kube::pods::unschedulable;
use crate::cluster::kube::quantity::text;
use crate::cluster::rook::revisions::{last_update, reversible_update};
use crate::facts::{Facts, Gap, kinds, optional};
use crate::hazard::Hazard;
use crate::objects::kube::{DaemonSet, Deployment, Meta, Pod, PodSpec, Template, condition};
use crate::reads::Reads;
use crate::say;
use crate::shell::Command;
use crate::time;

/// At most this many healthy pods of the same component are compared.
const PEERS: usize = 3;

/// A pod, or the template of one that cannot be created.
#[derive(Clone, Copy)]
pub(crate) struct Workload<'s> {
    pub component: &'static Component,
    /// `Deployment`, `DaemonSet` or `Job`.
    pub kind: &'s str,
    pub ns: &'s str,
    pub name: &'s str,
    pub labels: &'s BTreeMap<String, String>,
    pub spec: &'s PodSpec,
}

/// The source of a right value, from the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Origin {
    Previous,
    Peer,
    Computed,
}

impl Origin {
    fn describe(self, change: Text) -> Text {
        match self {
            Self::Previous => say!("{}, as before the last update", change),
            Self::Peer => say!("{}, as in the pods that work", change),
            Self::Computed => change,
        }
    }
}

impl<'s> Workload<'s> {
    pub fn of_pod(pod: &'s Pod) -> Option<Self> {
        let ((kind, name), Meta { namespace: ns, labels, .. }) = (pod.workload()?, &pod.metadata);
        Some(Self { component: Component::of(name)?, kind, ns, name, labels, spec: &pod.spec })
    }

    pub fn of_plugin(plugin: &Plugin<'s>) -> Option<Self> {
        let (Meta { namespace: ns, name, .. }, Template { metadata, spec }) = (plugin.metadata, plugin.template);
        Some(Self { component: Component::of(name)?, kind: plugin.kind.kind, ns, name, labels: &metadata.labels, spec })
    }

    /// `None` for a Job, which has no earlier template.
    pub fn named(facts: &Facts<'s>, kind: &str, ns: &str, name: &str) -> Result<Option<Self>, Gap> {
        let facts = facts.fresh();
        let found = match kind {
            "Deployment" => readable(facts.object::<Deployment>(ns, name))?
                .map(|it| (kinds::DEPLOYMENT, &it.metadata, &it.spec.template)),
            "DaemonSet" => readable(facts.object::<DaemonSet>(ns, name))?
                .map(|it| (kinds::DAEMON_SET, &it.metadata, &it.spec.template)),
            _ => None,
        };
        Ok(found.zip(Component::of(name)).map(|((kind, meta, template), component)| Self {
            component,
            kind: kind.kind,
            ns: &meta.namespace,
            name: &meta.name,
            labels: &template.metadata.labels,
            spec: &template.spec,
        }))
    }

    fn label(&self, key: &str) -> &'s str {
        self.labels.get(key).map_or("", String::as_str)
    }

    /// Its pod spec before the last update, unless that update has worked for long: then something else has changed.
    fn previous(&self, facts: &Facts<'s>) -> Result<Option<PodSpec>, Gap> {
        let facts = facts.fresh();
        let owner = match self.kind {
            "Job" => return jobs::previous(&facts, self),
            "Deployment" => readable(facts.object::<Deployment>(self.ns, self.name))?.map(|it| {
                let rollout = condition(&it.status.conditions, "Progressing");
                (kinds::DEPLOYMENT, &it.metadata, rollout.is_some_and(|it| it.reason != "NewReplicaSetAvailable"))
            }),
            "DaemonSet" => readable(facts.object::<DaemonSet>(self.ns, self.name))?.map(|it| {
                (
                    kinds::DAEMON_SET,
                    &it.metadata,
                    it.status.updated_number_scheduled < it.status.desired_number_scheduled,
                )
            }),
            _ => None,
        };
        let Some((kind, meta, is_unfinished)) = owner else { return Ok(None) };
        let update = readable(last_update(&facts, kind, meta))?;
        let suspect = update.filter(|[_, new]| {
            is_unfinished || time::is_within(&facts, new.metadata.creation_timestamp, time::ROLLOUT)
        });
        Ok(suspect.and_then(|[old, _]| PodSpec::deserialize(&old.template["spec"]).ok()))
    }

    /// The specs of the healthy pods of its component that get their resources from the same setting.
    fn peers(&self, facts: &Facts<'s>) -> Result<Vec<&'s PodSpec>, Gap> {
        let (facts, app) = (facts.fresh(), self.label("app"));
        let rows = if kinds::is_name(app) { optional(facts.pods_where(self.ns, &format!("app={app}")))? } else { None };
        let healthy = rows.into_iter().flatten().filter(|it| it.is_well() && it.restarts == 0).take(PEERS);
        let pods = facts.each(healthy, |facts, row| facts.pod(&row.ns, &row.name))?;
        let is_of_same_resource = |pod: &&Pod| match self.component.set_in {
            SetIn::Resource { label, .. } => pod.metadata.labels.get(label) == self.labels.get(label),
            _ => ["device-class", "ceph.rook.io/DeviceSet"]
                .iter()
                .all(|it| pod.metadata.labels.get(*it) == self.labels.get(*it)),
        };
        let mut peers = Vec::new();
        for peer in pods.seen.into_iter().map(|(_, pod)| pod).filter(is_of_same_resource).filter_map(Self::of_pod) {
            if std::ptr::eq(peer.component, self.component) && peer.sized_by(&facts)? == self.sized_by(&facts)? {
                peers.push(peer.spec);
            }
        }
        Ok(peers)
    }

    /// The path of an OSD's resources, which may be set for its device class, device set or node.
    fn sized_by(&self, facts: &Facts<'s>) -> Result<Option<Vec<String>>, Gap> {
        if !self.component.selects_disks() {
            return Ok(None);
        }
        Ok(settings(facts, self, Field::Resources(self.component.container))?.into_iter().next().map(|it| it.path))
    }

    /// The first value that `pick` accepts: from before the last update, or else from a peer.
    fn known_good<T>(
        &self,
        facts: &Facts<'s>,
        pick: impl Fn(&PodSpec, Origin) -> Option<T>,
    ) -> Result<Option<(T, Origin)>, Gap> {
        let from = |spec: &PodSpec, origin| Some((pick(spec, origin)?, origin));
        match self.previous(facts)?.and_then(|it| from(&it, Origin::Previous)) {
            None => Ok(self.peers(facts)?.into_iter().find_map(|it| from(it, Origin::Peer))),
            found => Ok(found),
        }
    }

    /// Rook waits ten minutes for an MDS or RGW that its update has taken down, and updates no MDS while a filesystem is degraded.
    fn stalled_rollback(&self, facts: &Facts<'s>) -> Result<Option<Mutation>, Gap> {
        let facts = facts.fresh();
        let deployment =
            if self.kind == "Deployment" { readable(facts.object::<Deployment>(self.ns, self.name))? } else { None };
        let down = deployment.filter(|it| it.status.ready_replicas == 0);
        let update = readable(down.map_or(Ok(None), |it| reversible_update(&facts, &it.metadata)))?;
        Ok(update
            .and_then(|[old, _]| old.number)
            .map(|it| Mutation::RollBack(Object::deployment(self.ns, self.name), Some(it))))
    }
}

/// What only improves a remedy may be unreadable, or not installed.
fn readable<T>(read: Result<Option<T>, Gap>) -> Result<Option<T>, Gap> {
    match read {
        Err(Gap::NotInstalled(_)) => Ok(None),
        read => Ok(optional(read)?.flatten()),
    }
}

/// The change of the setting that causes a fault.
pub(crate) struct Fix {
    pub summary: Text,
    pub command: Command,
    /// The setting, with its current value.
    pub evidence: Evidence,
    /// The wrong value, and a sentence for a summary that does not name it.
    culprit: (String, Text),
    pub origin: Origin,
}

impl Fix {
    /// Sets one field below a setting, or removes it with null. `None` if no patch can reach the setting.
    fn new(
        facts: &Facts<'_>,
        workload: &Workload<'_>,
        (setting, field): (&Setting, &[&str]),
        (value, origin): (Value, Origin),
    ) -> Result<Option<Self>, Gap> {
        let (name, object) = (setting.field(field), setting.object());
        let summary = match &value {
            Value::Null => say!("remove {} from {}", name, object),
            value => say!("set {} in {} to {}", name, object, text(value)),
        };
        Self::of_patch(facts, workload, (setting, field), (setting::nested(field, value), origin), summary)
    }

    fn of_patch(
        facts: &Facts<'_>,
        workload: &Workload<'_>,
        (setting, field): (&Setting, &[&str]),
        (patch, origin): (Value, Origin),
        summary: Text,
    ) -> Result<Option<Self>, Gap> {
        let Some(write) = setting.write(patch) else { return Ok(None) };
        let rollback = if origin == Origin::Previous { workload.stalled_rollback(facts)? } else { None };
        let command = Command::of([write].into_iter().chain(rollback));
        Ok(Some(Self::of_command(origin.describe(summary), command, setting.evidence(field), origin)))
    }

    fn of_command(summary: Text, command: Command, evidence: Evidence, origin: Origin) -> Self {
        let culprit = (evidence.excerpt.clone(), say!("{} is {}", evidence.field, evidence.excerpt));
        Self { summary, command, evidence, culprit, origin }
    }

    fn followed_by(self, writes: impl IntoIterator<Item = Mutation>) -> Self {
        let mut command = Command::of(self.command.writes().iter().cloned().chain(writes));
        if let Some(hazard) = self.command.hazard().filter(|it| *it == Hazard::NewOsds) {
            command = command.with_hazard(hazard);
        }
        Self { command, ..self }
    }

    pub fn and(self, other: Self) -> Self {
        let command = Command::of(self.command.writes().iter().chain(other.command.writes()).cloned());
        Self {
            summary: say!("{}; {}", self.summary, other.summary),
            command,
            origin: self.origin.max(other.origin),
            ..self
        }
    }

    /// The finding with this fix as its last choice, for a setting that may be right.
    pub fn offer_in(self, mut finding: Finding, condition: &str) -> Finding {
        let summary = say!("{}. Or {}", finding.remedy.summary, self.summary);
        finding.remedy = Remedy { summary, ..finding.remedy }.step(self.command.correcting_setting().when(condition));
        finding
    }

    /// The finding with this fix in place of its editor, so that every other step keeps its number. It stays a choice unless it
    /// restores a known value and the remedy has no other change.
    pub fn add_to(self, mut finding: Finding, condition: &str) -> Finding {
        let remedy = &mut finding.remedy;
        let has_other = remedy.steps.iter().any(|it| !it.only_reads() && it.edited().is_none());
        let is_only = self.origin != Origin::Computed && !has_other;
        let command = self.command.correcting_setting();
        let command = if is_only { command } else { command.when(condition) };
        match remedy.steps.iter_mut().find(|it| it.edited().is_some()) {
            Some(editor) => *editor = command,
            None => remedy.steps.push(command),
        }
        remedy.summary = match self.origin {
            _ if is_only => self.summary,
            Origin::Computed => say!("{}. Or {}", remedy.summary, self.summary),
            Origin::Previous | Origin::Peer => say!("{}. Or, if it is intended: {}", self.summary, remedy.summary),
        };
        // No known message says more than the setting.
        (remedy.fix, remedy.is_proved, remedy.is_open) = (FixKind::Guided, true, false);
        let (value, sentence) = self.culprit;
        if !finding.summary.english().contains(&value) {
            finding.summary = say!("{}; {}", finding.summary, sentence);
        }
        finding.evidence([self.evidence])
    }
}

/// Adds the fix of its placement or image to each finding about a pod of the network that is down.
pub(crate) fn explain(facts: &Facts<'_>, findings: Vec<Finding>) -> Result<Vec<Finding>, Gap> {
    let fix_of = |facts: &Facts<'_>, finding: &Finding| {
        let Some(object) = finding.objects.first().filter(|it| it.kind == kinds::POD.kind) else { return Ok(None) };
        let pod = facts.pod(&object.namespace, &object.name)?;
        if let Some(condition) = unschedulable(pod) {
            return Ok(placement::fix(facts, pod, &condition.message)?.map(|(fix, it)| (fix, it.condition())));
        }
        let has_fix = finding.remedy.steps.iter().any(|it| matches!(it.writes(), [Mutation::Edit(..)]));
        let container = pod.statuses().find(|it| image::NOT_PULLED.contains(&it.waiting_reason())).filter(|_| !has_fix);
        Ok(container.map_or(Ok(None), |it| image::fix(facts, pod, &it.name))?.map(|it| (it, image::CONDITION)))
    };
    let mut reads = Reads::default();
    let fixes = Vec::from_iter(findings.iter().map(|it| reads.take(fix_of(&facts.fresh(), it)).flatten()));
    let explained = findings.into_iter().zip(fixes).map(|(finding, fix)| match fix {
        Some((fix, condition)) => fix.add_to(finding, condition),
        None => finding,
    });
    reads.finish(explained.collect())
}
