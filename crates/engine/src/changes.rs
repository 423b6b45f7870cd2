//! Recent changes of Kubernetes objects and of Ceph's settings: the field, its old and new value, the author, and the rollback.
//!
//! What cannot be read is left out, and listed in [`Reads`].

pub(crate) mod ceph;
mod classes;
pub(crate) mod fields;
mod logged;
mod objects;
mod revisions;
mod rewind;
mod rollback;
mod secrets;

use std::cmp::Reverse;

pub(crate) use fields::Field;
use jiff::Timestamp;
pub(crate) use objects::removed_fields;
pub use revisions::safe_previous_template;
pub(crate) use rollback::{Rollback, default_ratio};

use crate::check::{Evidence, ObjectRef, RecentChange, Text};
use crate::clean::clean;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::query::SettingKind;
use crate::facts::{Facts, Gap, Kind, LogLine, Unknown};
use crate::lang::listed;
use crate::objects::kube::Meta;
use crate::reads::Reads;
use crate::say;
use crate::subject::metadata::is_controller;

/// In a write of more fields, as in an upgrade, none stands out.
pub(crate) const FIELDS: usize = 3;
const VALUE_LENGTH: usize = 80;
const UNSET: &str = "(unset)";

/// One write.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub at: Timestamp,
    pub by: Option<String>,
    /// A number was set to zero, or changed at least tenfold.
    pub is_drastic: bool,
    pub subject: Subject,
    pub record: Record,
    pub fields: Vec<Field>,
    /// That of the whole write. `None` if each field can be patched.
    pub whole_rollback: Option<Rollback>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Subject {
    Object(ObjectRef),
    /// The pod template of this Deployment or DaemonSet.
    Template(ObjectRef),
    Setting(SettingKind, String),
}

/// Where a change is recorded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Record {
    /// The log of this operator.
    Log { ns: String, pod: String },
    /// An earlier pod template.
    Revision,
    /// A PV from before its StorageClass was recreated.
    Volume,
    /// Ceph's own history.
    Ceph,
    /// An earlier capture. The change was made at any time after it.
    Baseline,
    /// The only field of a manager, so that its time is that of this field.
    OnlyManagedField,
    /// The fields of a manager, which were written at its time or before.
    ManagedFields,
}

impl Subject {
    pub fn text(&self) -> Text {
        match self {
            Self::Object(object) | Self::Template(object) => say!("{} {}", object.kind, object.name),
            Self::Setting(SettingKind::Config, section) => say!("the configuration of {}", section),
            Self::Setting(SettingKind::Map, _) => say!("the OSD map"),
            Self::Setting(SettingKind::Pool, name) => say!("pool {}", name),
            Self::Setting(SettingKind::Filesystem, name) => say!("filesystem {}", name),
            Self::Setting(SettingKind::Osd | SettingKind::User, name) => say!("{}", name),
        }
    }
}

impl Change {
    pub fn new(at: Timestamp, by: Option<&str>, subject: Subject, record: Record, fields: Vec<Field>) -> Self {
        let by = by.map(|it| clean(it, VALUE_LENGTH));
        Self { at, by, is_drastic: false, subject, record, fields, whole_rollback: None }
    }

    pub fn object(&self) -> Option<&ObjectRef> {
        match &self.subject {
            Subject::Object(object) | Subject::Template(object) => Some(object),
            Subject::Setting(..) => None,
        }
    }

    /// Whether a controller has passed on a change of one of its resources.
    pub fn is_by_controller(&self) -> bool {
        matches!(self.subject, Subject::Template(_)) && self.by.as_deref().is_some_and(is_controller)
    }

    pub fn rollback(&self, facts: &Facts<'_>) -> Rollback {
        match (&self.whole_rollback, self.object()) {
            (Some(rollback), _) => rollback.clone(),
            (None, Some(object)) => Rollback::by_patch(facts, object, &self.record, Some(self.at), &self.fields)
                .with_deployments(facts, object, self.at),
            (None, None) => Rollback::Unknown,
        }
    }

    /// `Service rook-ceph-mon-a was changed by kubectl-edit (spec.selector.mon: a → b)`
    pub fn text(&self) -> Text {
        let (subject, fields) = (self.subject.text(), listed(self.field_texts()));
        match (&self.record, &self.by) {
            _ if self.fields.is_empty() => say!("{} was deleted", subject),
            (Record::Baseline, _) => say!("{} was changed since the baseline ({})", subject, fields),
            (_, Some(by)) => say!("{} was changed by {} ({})", subject, by, fields),
            (_, None) => say!("{} was changed ({})", subject, fields),
        }
    }

    fn field_texts(&self) -> Vec<String> {
        let more = (self.fields.len() > FIELDS).then(|| "…".to_owned());
        self.fields.iter().take(FIELDS).map(Field::text).chain(more).collect()
    }

    pub fn evidence(&self) -> Evidence {
        let fields = if self.fields.is_empty() { "deleted".to_owned() } else { self.field_texts().join("; ") };
        let by = self.by.as_ref().map(|it| format!(" by {it}")).unwrap_or_default();
        let when = if self.record == Record::Baseline { "after" } else { "at" };
        let text = format!("{fields},{by} {when} {}", self.at.strftime("%TZ"));
        let place = match (&self.record, &self.subject) {
            (Record::Log { ns, pod }, _) => {
                return Evidence::log(ns, pod, OPERATOR, &LogLine { at: Some(self.at), text });
            }
            (Record::Revision, Subject::Template(_)) => "spec.template",
            (Record::Revision, _) => "compared with an older pod template",
            (Record::Volume, _) => "compared with an older PV",
            (Record::Baseline, _) => "compared with the baseline",
            (Record::Ceph, Subject::Setting(SettingKind::Config, _)) => "config log",
            (Record::Ceph, _) => "log last audit",
            (Record::OnlyManagedField | Record::ManagedFields, _) => "metadata.managedFields",
        };
        let evidence = match &self.subject {
            Subject::Object(object) | Subject::Template(object) => Evidence::field(object, place, text),
            Subject::Setting(_, name) => Evidence::ceph(place, format!("{name} {text}").trim_start()),
        };
        evidence.at(Some(self.at))
    }
}

/// The changes that are known so far, the newest first, and the reads that may show more.
pub(crate) fn read(facts: &Facts<'_>) -> (Vec<Change>, Reads) {
    let (facts, mut reads) = (facts.fresh(), Reads::default());
    let objects = objects::objects(&facts, &mut reads);
    let mut all = logged::changes(&facts, &objects, &mut reads);
    all.extend(objects::changes(&facts, &objects, &all, &mut reads));
    all.extend(classes::changes(&facts, &mut reads));
    all.extend(reads.take(ceph::changes(&facts)).unwrap_or_default());
    all.retain(|it| !it.fields.is_empty());
    all.sort_by_key(|it| Reverse(it.at));
    for change in &all {
        rollback::endpoint::read_old_endpoints(&facts, change, &mut reads);
    }
    (all, reads)
}

/// All recorded changes, the newest first, and the records that could not be read.
pub fn recent_changes(facts: &Facts<'_>) -> Result<(Vec<RecentChange>, Vec<Unknown>), Gap> {
    let (all, mut reads) = read(facts);
    let unread = std::mem::take(&mut reads.failed);
    reads.finish((all.iter().map(|it| RecentChange { at: it.at, what: it.text() }).collect(), unread))
}

/// One field of a change. `old` is `None` if nothing has recorded it.
#[derive(Clone, Debug, serde::Serialize)]
#[non_exhaustive]
pub struct ChangedField {
    pub path: String,
    pub old: Option<String>,
    pub new: String,
}

/// The fields of each of [`recent_changes`], in the same order.
pub fn changed_fields(facts: &Facts<'_>) -> Result<Vec<Vec<ChangedField>>, Gap> {
    let (all, reads) = read(facts);
    let field = |it: &Field| {
        let (old, new) = it.difference();
        ChangedField { path: it.path.clone(), old, new }
    };
    reads.finish(all.iter().map(|it| it.fields.iter().map(field).collect()).collect())
}

/// The metadata of the objects that are searched for changes, as far as they have been read.
pub(crate) fn metadata<'s>(facts: &Facts<'s>) -> Vec<(Kind, &'s Meta)> {
    objects::objects(&facts.fresh(), &mut Reads::default())
}
