//! Recent changes of Kubernetes objects and of Ceph's settings: the field, its old and new value, the author, and the way back.
//!
//! What cannot be read is left out, and listed in [`Reads`].

mod ceph;
mod classes;
mod fields;
mod objects;
mod revisions;
mod rollback;

use std::cmp::Reverse;

use jiff::Timestamp;

use crate::check::{Evidence, ObjectRef, Text};
use crate::checks::common::known::is_name;
use crate::clean::clean;
use crate::facts::query::SettingKind;
use crate::facts::{Facts, Kind, kinds};
use crate::lang::listed;
use crate::objects::kube::Meta;
use crate::reads::Reads;
use crate::redact::{self, REDACTED};
use crate::say;

pub(crate) use objects::removed_fields;
pub(crate) use rollback::Rollback;

/// In a write of more fields, as in an upgrade, none stands out.
const FIELDS: usize = 3;
const VALUE_LENGTH: usize = 80;

/// One write.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub at: Timestamp,
    pub by: String,
    /// A controller has passed on a change of one of its resources.
    pub is_by_controller: bool,
    /// A number was set to zero, or changed at least tenfold.
    pub is_drastic: bool,
    pub subject: Subject,
    pub fields: Vec<Field>,
    pub rollback: Rollback,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Object(ObjectRef),
    /// The pod template of this Deployment or DaemonSet.
    Template(ObjectRef),
    Setting(SettingKind, String),
}

/// The values are fit to be shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Field {
    pub path: String,
    /// `None` if nothing has recorded it.
    pub old: Option<String>,
    pub new: String,
    /// `None` for a setting of Ceph, and if the old value is not known.
    values: Option<fields::Values>,
}

const UNSET: &str = "(unset)";

fn may_be_secret(text: &str) -> bool {
    let text = text.to_lowercase();
    ["pass", "secret", "token", "key", "@"].iter().any(|word| text.contains(word))
}

impl Field {
    fn new(path: &str, old: Option<&str>, new: &str) -> Self {
        let shown = |value: &str| {
            // The name of a Secret is no secret.
            let is_reference = ["secret-name", "secret-namespace", "Secret.name", "Secret.namespace", "secretName"];
            let is_reference = is_reference.iter().any(|it| path.ends_with(it)) && is_name(value);
            let text = if is_reference { String::new() } else { format!("{path}{value}") };
            let mut value = value.to_owned();
            redact::string(&mut value);
            if may_be_secret(&text) && value != UNSET { REDACTED.to_owned() } else { clean(&value, VALUE_LENGTH) }
        };
        Self { path: clean(path, 2 * VALUE_LENGTH), old: old.map(shown), new: shown(new), values: None }
    }

    /// `path: old → new`
    pub fn text(&self) -> String {
        format!("{}: {} → {}", self.path, self.old.as_deref().unwrap_or("?"), self.new)
    }
}

impl Change {
    pub fn object(&self) -> Option<&ObjectRef> {
        match &self.subject {
            Subject::Object(object) | Subject::Template(object) => Some(object),
            Subject::Setting(..) => None,
        }
    }

    /// `Service rook-ceph-mon-a was changed by kubectl-edit (spec.selector.mon: a → b)`
    pub fn text(&self) -> Text {
        let subject = match &self.subject {
            Subject::Object(object) | Subject::Template(object) => say!("{} {}", object.kind, object.name),
            Subject::Setting(SettingKind::Config, section) => say!("the configuration of {}", section),
            Subject::Setting(SettingKind::Map, _) => say!("the OSD map"),
            Subject::Setting(SettingKind::Pool, name) => say!("pool {}", name),
            Subject::Setting(SettingKind::Filesystem, name) => say!("filesystem {}", name),
            Subject::Setting(SettingKind::Osd | SettingKind::User, name) => say!("{}", name),
        };
        say!("{} was changed by {} ({})", subject, self.by, listed(self.fields.iter().map(Field::text)))
    }

    pub fn evidence(&self) -> Evidence {
        let fields: Vec<String> = self.fields.iter().map(Field::text).collect();
        let excerpt = format!("{}, by {} at {}", fields.join("; "), self.by, self.at.strftime("%TZ"));
        let evidence = match &self.subject {
            Subject::Object(object) if object.kind == kinds::STORAGE_CLASS.kind => {
                Evidence::field(object, "compared with an older PV", excerpt)
            }
            Subject::Object(object) => Evidence::field(object, "metadata.managedFields", excerpt),
            Subject::Template(object) => Evidence::field(object, "spec.template", excerpt),
            Subject::Setting(kind, name) => {
                let command = if *kind == SettingKind::Config { "config log" } else { "log last audit" };
                Evidence::ceph(command, format!("{name} {excerpt}").trim_start())
            }
        };
        evidence.at(Some(self.at))
    }
}

/// The changes that are known so far, the newest first, and the reads that may show more.
pub(crate) fn read(facts: &Facts<'_>) -> (Vec<Change>, Reads) {
    let (facts, mut reads) = (facts.fresh(), Reads::default());
    let mut all = objects::changes(&facts, &mut reads);
    all.extend(classes::changes(&facts, &mut reads));
    all.extend(reads.take(ceph::changes(&facts)).unwrap_or_default());
    all.sort_by_key(|it| Reverse(it.at));
    (all, reads)
}

/// The metadata of the objects that are searched for changes, as far as they have been read.
pub(crate) fn metadata<'s>(facts: &Facts<'s>) -> Vec<(Kind, &'s Meta)> {
    objects::objects(&facts.fresh(), &mut Reads::default())
}
