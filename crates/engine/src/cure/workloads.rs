//! The faults that any workload can have: where the wrong value is set, the right value, and the change that sets it.
//!
//! A check finds the fault. [`component`] says where a workload's settings are, and one module for each fault gives the [`Culprit`].

pub(crate) mod component;
pub(crate) mod image;
pub(crate) mod jobs;
pub mod memory;
pub(crate) mod node_plugin;
pub(crate) mod placement;
pub(crate) mod priority;
pub(crate) mod setting;
pub mod written;

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use self::component::{Component, SetIn};
use self::setting::{Field, Setting, settings};
use crate::action::{Mutation, Object};
use crate::check::{Culprit, Finding, Flaw, Text, ValueSource};
use crate::cluster::csi::csi_plugins::Plugin;
use crate::cluster::kube::pods::unschedulable;
use crate::cluster::kube::quantity::text;
use crate::cluster::rook::revisions::{Revision, is_rolled_out};
use crate::cluster::rook::revisions::{last_update, reversible_update};
use crate::facts::{Facts, Gap, kinds, optional};
use crate::objects::kube::{DaemonSet, Deployment, Meta, Pod, PodSpec, Template};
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
        let update = |kind, meta| readable(last_update(&facts, kind, meta));
        let is_recent = |new: &Revision<'_>| time::is_within(&facts, new.metadata.creation_timestamp, time::ROLLOUT);
        let suspect = match self.kind {
            "Job" => return jobs::previous(&facts, self),
            "Deployment" => {
                let Some(it) = readable(facts.object::<Deployment>(self.ns, self.name))? else { return Ok(None) };
                update(kinds::DEPLOYMENT, &it.metadata)?
                    .filter(|[_, new]| is_rolled_out(it, &new.metadata.name) == Some(false) || is_recent(new))
            }
            "DaemonSet" => {
                let Some(it) = readable(facts.object::<DaemonSet>(self.ns, self.name))? else { return Ok(None) };
                let is_unfinished = it.status.updated_number_scheduled < it.status.desired_number_scheduled;
                update(kinds::DAEMON_SET, &it.metadata)?.filter(|[_, new]| is_unfinished || is_recent(new))
            }
            _ => None,
        };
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
        pick: impl Fn(&PodSpec, ValueSource) -> Option<T>,
    ) -> Result<Option<(T, ValueSource)>, Gap> {
        let from = |spec: &PodSpec, origin| Some((pick(spec, origin)?, origin));
        match self.previous(facts)?.and_then(|it| from(&it, ValueSource::Previous)) {
            None => Ok(self.peers(facts)?.into_iter().find_map(|it| from(it, ValueSource::Peer))),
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

impl Workload<'_> {
    /// A field below a setting, which gets this value, or is removed by null. `None` if no patch can reach the setting.
    fn blame(
        &self,
        facts: &Facts<'_>,
        at @ (setting, field, _): At<'_>,
        right: (Value, ValueSource),
    ) -> Result<Option<Culprit>, Gap> {
        let (name, object) = (setting.field(field), setting.object());
        let does = match &right.0 {
            Value::Null => say!("remove {} from {}", name, object),
            value => say!("set {} in {} to {}", name, object, text(value)),
        };
        self.blame_with(facts, at, (setting::nested(field, right.0), right.1), does)
    }

    /// The same with a patch of the whole setting.
    fn blame_with(
        &self,
        facts: &Facts<'_>,
        (setting, field, flaw): At<'_>,
        (patch, source): (Value, ValueSource),
        does: Text,
    ) -> Result<Option<Culprit>, Gap> {
        let value = field.iter().fold(&patch, |it, key| &it[key]).clone();
        let Some(write) = setting.write(patch) else { return Ok(None) };
        let rollback = if source == ValueSource::Previous { self.stalled_rollback(facts)? } else { None };
        let step = Command::of([write].into_iter().chain(rollback));
        Ok(Some(setting.culprit(field, flaw.clone()).fitting((value, source), does, step)))
    }
}

/// A setting, the keys of a field below it, and what is wrong with that.
type At<'a> = (&'a Setting, &'a [&'a str], &'a Flaw);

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
