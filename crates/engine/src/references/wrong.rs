//! A reference whose target is missing, of the wrong kind, or overrides a right one; and the writes that correct it.

use serde_json::{Value, json};

use super::{Referent, Target, backends, classes};
use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::lang::listed;
use crate::objects::address::is_masked_name;
use crate::objects::kube::StorageClass;
use crate::products::ceph_csi::family;
use crate::reads::complete;
use crate::say;
use crate::shell::{Command, quoted};

/// The first so many candidates get a step, and the one with the most similar name.
const OFFERED: usize = 3;

/// A field of an object, and the name in it.
pub(super) struct Reference<'o> {
    pub kind: Kind,
    pub object: &'o Value,
    pub path: Vec<String>,
    pub referent: Referent,
    pub name: &'o str,
}

pub(crate) enum Flaw {
    Missing,
    /// The target exists. The text says why it cannot serve.
    WrongKind(Text),
    /// The target is missing, and this field wins over one whose target exists.
    Overrides(&'static str),
}

/// A target that fits, and the write that makes the object use it.
pub(crate) struct Candidate {
    pub name: String,
    /// `None` if the field is immutable, and the object may hold data.
    pub(super) write: Option<Mutation>,
}

pub(super) type Verdict = Result<Option<(Flaw, Vec<Candidate>)>, Gap>;

pub(crate) struct Wrong {
    pub object: ObjectRef,
    pub path: Vec<String>,
    pub referent: Referent,
    pub name: String,
    pub flaw: Flaw,
    pub candidates: Vec<Candidate>,
}

/// The wrong references of an object to these kinds of things. The caller knows that the object belongs to this cluster.
pub(crate) fn wrong(facts: &Facts<'_>, kind: Kind, object: &Value, to: &[Referent]) -> Result<Vec<Wrong>, Gap> {
    let all = super::all(kind, object).into_iter().filter(|(_, it, name)| to.contains(it) && !is_masked_name(name));
    let all = all.map(|(path, referent, name)| Reference { kind, object, path, referent, name });
    let judged = complete(facts.fresh().each(all, |facts, it| it.judge(facts))?)?;
    let wrong = judged.into_iter().filter_map(|(it, verdict)| {
        let (flaw, candidates) = verdict?;
        let object = ObjectRef::new(kind, it.meta("namespace"), it.meta("name"));
        Some(Wrong { object, path: it.path, referent: it.referent, name: it.name.to_owned(), flaw, candidates })
    });
    Ok(wrong.collect())
}

/// The fields of a class that hold references.
pub(crate) fn of_class(class: &StorageClass) -> Value {
    json!({"metadata": {"name": class.metadata.name}, "provisioner": class.provisioner, "parameters": class.parameters})
}

impl Reference<'_> {
    fn judge(&self, facts: &Facts<'_>) -> Verdict {
        match self.referent {
            Referent::CsiDriver => classes::driver(facts, self),
            Referent::CsiSecret => Ok(classes::secret(self)),
            Referent::StorageClass => classes::storage_class(facts, self),
            Referent::SnapshotClass => classes::snapshot_class(facts, self),
            Referent::Named(Target::Namespace) => backends::namespace(facts, self),
            Referent::Named(Target::Filesystem) => backends::filesystem(facts, self),
            Referent::Named(Target::Pool) if self.kind == kinds::STORAGE_CLASS => backends::pool(facts, self),
            Referent::Named(target) => {
                let existing = target.existing(facts, &facts.cluster()?.ns, self.name)?;
                Ok((!existing.contains(&self.name)).then(|| (Flaw::Missing, self.candidates(existing))))
            }
        }
    }

    pub fn meta(&self, key: &str) -> &str {
        self.object["metadata"][key].as_str().unwrap_or_default()
    }

    pub fn parameter(&self, key: &str) -> Option<&str> {
        self.object["parameters"][key].as_str()
    }

    /// The RBD driver ignores `fsName`.
    pub fn filesystem(&self) -> Option<&str> {
        self.parameter("fsName").filter(|_| self.object["provisioner"].as_str().and_then(family) != Some("rbd"))
    }

    /// Those that need only this field to change.
    pub fn candidates<'n>(&self, names: impl IntoIterator<Item = &'n str>) -> Vec<Candidate> {
        names.into_iter().map(|name| self.candidate(name, self.setting(name.into()))).collect()
    }

    /// The merge patch that gives the field this value.
    pub fn setting(&self, value: Value) -> Value {
        self.path.iter().rev().fold(value, |inner, key| json!({key: inner}))
    }

    pub fn candidate(&self, name: &str, patch: Value) -> Candidate {
        let object = Object::new(&self.kind.resource(), self.meta("namespace"), self.meta("name"));
        let write = match self.kind {
            kind if [kinds::STORAGE_CLASS, kinds::CLAIM, kinds::BUCKET_CLAIM].contains(&kind) => {
                Some(Mutation::Recreate(object, patch))
            }
            kind if [kinds::SUBVOLUME_GROUP, kinds::RADOS_NAMESPACE].contains(&kind) => None,
            _ => Some(Mutation::patch(object, patch)),
        };
        Candidate { name: name.to_owned(), write }
    }
}

impl Referent {
    pub fn noun(self) -> &'static str {
        match self {
            Self::Named(target) => target.noun(),
            Self::CsiDriver => "CSI driver",
            Self::CsiSecret => "Secret",
            Self::StorageClass => "StorageClass",
            Self::SnapshotClass => "VolumeSnapshotClass",
        }
    }
}

impl Wrong {
    pub fn field(&self) -> String {
        match &self.path[..] {
            [_, section, key] if section == "annotations" => format!("annotation {key}"),
            path => path.join("."),
        }
    }

    pub fn evidence(&self) -> Evidence {
        Evidence::field(&self.object, self.field(), &self.name)
    }

    pub fn cause(&self) -> Text {
        let (field, object, noun, name) = (self.field(), &self.object, self.referent.noun(), &self.name);
        let missing = say!("{} of {} names {} {}, which does not exist", field, object, noun, name);
        match &self.flaw {
            Flaw::Missing => missing,
            Flaw::WrongKind(why) => say!("{} of {} is {}, but {}", field, object, name, why),
            Flaw::Overrides(other) => say!("{}, and overrides {}", missing, other),
        }
    }

    pub fn names(&self) -> Vec<&str> {
        self.candidates.iter().map(|it| it.name.as_str()).collect()
    }

    pub fn nearest(&self) -> Option<&str> {
        self.names().into_iter().min_by_key(|it| strsim::levenshtein(it, &self.name))
    }

    /// The value that follows from the cluster. Where data goes is the user's choice, even among one: the missing target may be meant.
    fn only(&self) -> Option<&Candidate> {
        let is_derived = matches!(self.flaw, Flaw::Overrides(_))
            || matches!(self.referent, Referent::CsiDriver | Referent::CsiSecret | Referent::Named(Target::Namespace));
        self.candidates.first().filter(|_| is_derived && self.candidates.len() == 1)
    }

    pub fn steps(&self) -> Vec<Command> {
        if let Some(only) = self.only() {
            return Vec::from_iter(only.write.clone().map(Command::from));
        }
        let is_offered = |(at, it): &(usize, &Candidate)| *at < OFFERED || self.nearest() == Some(&it.name);
        let step = |(_, it): (usize, &Candidate)| {
            let write = it.write.clone()?;
            let condition = match write {
                Mutation::Create(..) => format!("to serve the existing PVCs, with a copy of {}", quoted(&it.name)),
                _ => format!("to use {}", quoted(&it.name)),
            };
            Some(Command::from(write).when(condition))
        };
        self.candidates.iter().enumerate().filter(is_offered).filter_map(step).collect()
    }

    pub fn remedy(&self) -> Remedy {
        let (key, noun) = (self.path.last().map_or("", String::as_str), self.referent.noun());
        let names = listed(self.names().into_iter().take(2 * OFFERED));
        let summary = match (&self.flaw, self.only()) {
            (Flaw::Overrides(_), _) => say!("remove {} from {}", self.field(), self.object),
            (_, Some(only)) => say!("set {} to {}", key, only.name),
            (Flaw::Missing, None) if self.candidates.is_empty() => say!("create {} {}", noun, self.name),
            (Flaw::Missing, None) => {
                say!("create {} {}, or set {} to one that exists: {}", noun, self.name, key, names)
            }
            (_, None) if self.candidates.is_empty() => say!("recreate {} with a {} that fits", self.object, noun),
            (_, None) => say!("set {} to a {} that fits: {}", key, noun, names),
        };
        Remedy::proved(summary).steps(self.steps())
    }
}
