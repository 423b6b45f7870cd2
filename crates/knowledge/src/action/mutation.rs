//! The typed arguments of the actions. No variant holds a command line.

use serde_json::Value;

use super::command::Effect;
use super::role::OPERATOR;
use super::upgrade::Upgrade;
use super::{Kind, Object, fields};
use crate::operation::{CephChange, Edit, Resource, fill_json};

/// One change. It is an action only if an entry of the catalog accepts it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mutation {
    Edit(Object, Edit),
    OpenEditor(Object),
    /// Deletes a pod that its owner recreates, or the pods of a workload.
    Restart(Object),
    RestartPods(Pods),
    /// Gives a workload the pod template of this revision, or of the previous one.
    RollBack(Object, Option<u64>),
    Create(Object, Value),
    /// Deletes a StorageClass or a PVC, whose fields are immutable, and creates it again with this merge patch.
    Recreate(Object, Value),
    Delete(Object),
    Drain(String),
    /// Removes Multus' shim from the CNI directory of a node.
    RemoveShim {
        node: String,
        file: String,
        /// One that has `rm`.
        image: String,
    },
    Ceph(CephChange),
    CephTask(CephTask),
    Upgrade(Upgrade),
}

/// Pods by their labels.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Pods {
    /// Empty for all namespaces.
    pub ns: String,
    /// `app` or `k8s-app`.
    pub label: String,
    /// The values of that label.
    pub apps: Vec<String>,
    /// The label and the id of one daemon: `ceph-osd-id` and `3`.
    pub daemon: Option<(String, String)>,
    pub node: Option<String>,
}

impl Pods {
    pub fn new(ns: &str, label: &str, apps: &[&str], node: Option<&str>) -> Self {
        let apps = apps.iter().map(|app| (*app).to_owned()).collect();
        Self { ns: ns.to_owned(), label: label.to_owned(), apps, daemon: None, node: node.map(str::to_owned) }
    }
}

/// The commands of Ceph that `fix` runs only after a person has seen them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CephTask {
    RepairPg(String),
    DeepScrubPg(String),
    RepeerPg(String),
    CrushWeight {
        osd: i64,
        weight: String,
    },
    /// Removes the override of an OSD's weight.
    ResetWeight(i64),
    /// Names the filesystem of a pool. `role` is `data` or `metadata`.
    TagPool {
        pool: String,
        role: String,
        filesystem: String,
    },
    StandbysWanted {
        filesystem: String,
        count: u32,
    },
    DisableModule(String),
    /// Mutes a health warning for a week, also if it gets worse.
    Mute(String),
    Unmute(String),
    /// Removes the id and the key of an OSD that has never been up.
    PurgeNewOsd(i64),
    /// Removes the key of an OSD that is not in the OSD map.
    RemoveOsdKey(i64),
}

impl Mutation {
    pub fn patch(object: Object, patch: Value) -> Self {
        Self::Edit(object, Edit::Merge(patch))
    }

    pub fn scale(ns: &str, deployment: &str, replicas: u64) -> Self {
        Self::Edit(Object::deployment(ns, deployment), Edit::Scale(replicas))
    }

    pub fn uncordon(node: &str) -> Self {
        Self::Edit(Object::node(node), Edit::Cordon(false))
    }

    pub fn object(&self) -> Option<&Object> {
        match self {
            Self::Edit(object, _) | Self::Create(object, _) | Self::Recreate(object, _) => Some(object),
            Self::OpenEditor(object) | Self::Restart(object) | Self::Delete(object) => Some(object),
            Self::RollBack(object, _) => Some(object),
            _ => None,
        }
    }

    /// Whether it stops something that must be started again. A mon is scaled to 0 for good, so that Rook replaces it.
    pub fn pauses(&self) -> bool {
        match self {
            Self::Edit(object, Edit::Scale(0)) => !object.name.starts_with("rook-ceph-mon-"),
            Self::Edit(_, Edit::Cordon(true)) | Self::Ceph(CephChange::Flag { set: true, .. }) => true,
            _ => false,
        }
    }

    /// Whether it starts again what an earlier write has stopped.
    pub fn resumes(&self, earlier: &Self) -> bool {
        match (earlier, self) {
            (Self::Edit(stopped, Edit::Scale(0)), Self::Edit(object, Edit::Scale(1..)))
            | (Self::Edit(stopped, Edit::Cordon(true)), Self::Edit(object, Edit::Cordon(false))) => stopped == object,
            (Self::Ceph(CephChange::Flag { set: true, flag, of }), Self::Ceph(unset)) => {
                *unset == CephChange::Flag { set: false, flag: flag.clone(), of: of.clone() }
            }
            _ => false,
        }
    }

    /// Whether it ends something that people set up for maintenance.
    pub fn ends_maintenance(&self) -> bool {
        matches!(
            self,
            Self::Edit(_, Edit::Scale(1..) | Edit::Cordon(false))
                | Self::Ceph(CephChange::Flag { set: false, .. } | CephChange::MarkIn(_) | CephChange::Joinable(_))
        )
    }

    /// Whether the API server or Ceph can do it. An editor, a drain and an upgrade need a person.
    pub(crate) fn can_be_planned(&self) -> bool {
        match self {
            Self::OpenEditor(_) | Self::Drain(_) | Self::Upgrade(_) => false,
            Self::Edit(object, _) => !matches!(object.kind, Kind::StatefulSet | Kind::VolumeSnapshotContent),
            // Only the templates of Rook's own Deployments are read.
            Self::RollBack(object, _) => object.is(Resource::Deployment) && object.name.starts_with("rook-ceph-"),
            _ => true,
        }
    }

    pub(crate) fn effect(&self) -> Effect {
        let disrupts = match self {
            Self::Edit(_, Edit::Scale(replicas)) => *replicas == 0,
            Self::Edit(object, edit) => edit.fields().iter().any(|(path, _)| fields::restarts_pods(&object.kind, path)),
            Self::Restart(_) | Self::RestartPods(_) | Self::RollBack(..) | Self::Drain(_) | Self::Upgrade(_) => true,
            Self::Ceph(change) => {
                matches!(change, CephChange::FailMgr | CephChange::MarkIn(_) | CephChange::Pool { .. })
            }
            Self::CephTask(task) => {
                matches!(task, CephTask::RepeerPg(_) | CephTask::CrushWeight { .. } | CephTask::ResetWeight(_))
            }
            _ => false,
        };
        if disrupts { Effect::Disrupts } else { Effect::Changes }
    }

    /// Whether it names something that only Rook has.
    pub(crate) fn needs_rook(&self) -> bool {
        use Resource::{CephBlockPool, CephCluster, CephFilesystem, CephObjectStore};
        match (self, self.object()) {
            (_, Some(Object { kind, name, .. })) => {
                matches!(kind, Kind::Common(CephCluster | CephBlockPool | CephFilesystem | CephObjectStore))
                    || name.starts_with("rook-")
            }
            (Self::RestartPods(pods), _) => pods.apps.iter().any(|app| app.starts_with("rook-")),
            _ => matches!(self, Self::Upgrade(_)),
        }
    }

    /// Whether Rook reconciles the whole cluster because of it, and so looks for new disks.
    pub fn starts_reconcile(&self) -> bool {
        self.starts_operator() || self.object().is_some_and(|it| it.is(Resource::CephCluster))
    }

    /// Whether it starts or restarts the operator, or changes its settings.
    pub(super) fn starts_operator(&self) -> bool {
        match self {
            Self::Edit(_, Edit::Scale(0)) | Self::Create(..) => false,
            Self::RestartPods(pods) => pods.apps.iter().any(|app| app == OPERATOR),
            _ => self.object().is_some_and(|it| it.name.starts_with(OPERATOR)),
        }
    }

    pub(super) fn starts_csi_operator(&self) -> bool {
        !matches!(self, Self::Edit(_, Edit::Scale(0)) | Self::Create(..))
            && self.object().is_some_and(|it| it.name.starts_with("ceph-csi-controller-manager"))
    }

    /// Its names and other single words.
    pub(super) fn words(&mut self) -> Vec<&mut String> {
        let (object, words) = match self {
            Self::Edit(object, Edit::Untaint { key, effect }) => (Some(object), vec![key, effect]),
            Self::Edit(object, Edit::Container { name, .. }) => (Some(object), vec![name]),
            Self::Edit(object, _) | Self::Create(object, _) | Self::Recreate(object, _) => (Some(object), vec![]),
            Self::OpenEditor(object) | Self::Restart(object) | Self::Delete(object) => (Some(object), vec![]),
            Self::RollBack(object, _) => (Some(object), vec![]),
            Self::RestartPods(Pods { ns, apps, daemon, node, .. }) => {
                (None, [ns].into_iter().chain(apps).chain(daemon.as_mut().map(|(_, id)| id)).chain(node).collect())
            }
            Self::Drain(node) => (None, vec![node]),
            Self::RemoveShim { node, file, image } => (None, vec![node, file, image]),
            Self::Ceph(change) => (None, change.arguments()),
            Self::CephTask(task) => (None, task.arguments()),
            Self::Upgrade(upgrade) => (None, upgrade.arguments()),
        };
        object.into_iter().flat_map(|it| [&mut it.ns, &mut it.name]).chain(words).collect()
    }

    /// Replaces the placeholders in its names and values.
    pub(crate) fn fill(&mut self, fill: &dyn Fn(&str) -> String) {
        self.words().into_iter().for_each(|word| *word = fill(word));
        if let Self::Edit(object, _)
        | Self::Create(object, _)
        | Self::Recreate(object, _)
        | Self::RollBack(object, _)
        | Self::OpenEditor(object)
        | Self::Restart(object)
        | Self::Delete(object) = self
        {
            object.kind = super::Kind::named(&fill(object.kind.name()));
        }
        if let Self::Create(_, json)
        | Self::Recreate(_, json)
        | Self::Edit(_, Edit::Merge(json) | Edit::JsonPatch(json) | Edit::Container { patch: json, .. }) = self
        {
            fill_json(json, fill);
        }
    }
}

impl CephTask {
    /// The arguments after `ceph`.
    pub fn words(&self) -> Vec<String> {
        let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect();
        match self {
            Self::RepairPg(pg) => owned(&["pg", "repair", pg]),
            Self::DeepScrubPg(pg) => owned(&["pg", "deep-scrub", pg]),
            Self::RepeerPg(pg) => owned(&["pg", "repeer", pg]),
            Self::CrushWeight { osd, weight } => owned(&["osd", "crush", "reweight", &format!("osd.{osd}"), weight]),
            Self::ResetWeight(osd) => owned(&["osd", "reweight", &format!("osd.{osd}"), "1"]),
            Self::TagPool { pool, role, filesystem } => {
                owned(&["osd", "pool", "application", "set", pool, "cephfs", role, filesystem])
            }
            Self::StandbysWanted { filesystem, count } => {
                owned(&["fs", "set", filesystem, "standby_count_wanted", &count.to_string()])
            }
            Self::DisableModule(module) => owned(&["mgr", "module", "disable", module]),
            Self::Mute(code) => owned(&["health", "mute", code, "1w", "--sticky"]),
            Self::Unmute(code) => owned(&["health", "unmute", code]),
            Self::PurgeNewOsd(osd) => owned(&["osd", "purge-new", &format!("osd.{osd}"), "--yes-i-really-mean-it"]),
            Self::RemoveOsdKey(osd) => owned(&["auth", "rm", &format!("osd.{osd}")]),
        }
    }

    /// The task that removes what is left of an OSD, if these are its arguments.
    pub fn removal(words: &[String]) -> Option<Self> {
        let osd = words.get(2)?.strip_prefix("osd.")?.parse().ok()?;
        [Self::PurgeNewOsd(osd), Self::RemoveOsdKey(osd)].into_iter().find(|it| it.words() == words)
    }

    fn arguments(&mut self) -> Vec<&mut String> {
        match self {
            Self::RepairPg(only) | Self::DeepScrubPg(only) | Self::RepeerPg(only) => vec![only],
            Self::DisableModule(only) | Self::Mute(only) | Self::Unmute(only) => vec![only],
            Self::CrushWeight { weight: only, .. } | Self::StandbysWanted { filesystem: only, .. } => vec![only],
            Self::TagPool { pool, role, filesystem } => vec![pool, role, filesystem],
            Self::ResetWeight(_) | Self::PurgeNewOsd(_) | Self::RemoveOsdKey(_) => Vec::new(),
        }
    }
}
