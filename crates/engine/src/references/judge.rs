//! A reference whose target is missing, of the wrong kind, or overrides a right one; and the writes that correct it.

use serde_json::{Value, json};

use super::{backends, classes};
use crate::action::{Mutation, Object};
use crate::check::{Culprit, Fit, Flaw, ObjectRef, Referent, ValueSource};
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::objects::address::is_masked_name;
use crate::objects::kube::StorageClass;
use crate::operation::Edit;
use crate::products::ceph_csi::family;
use crate::reads::complete;
use crate::say;

/// A field of an object, and the name in it.
pub(super) struct Reference<'o> {
    pub kind: Kind,
    pub object: &'o Value,
    pub path: Vec<String>,
    pub referent: Referent,
    pub name: &'o str,
}

pub(super) type Verdict = Result<Option<(Flaw, Vec<Fit>)>, Gap>;

/// The wrong references of an object to these kinds of things. The caller knows that the object belongs to this cluster.
pub(crate) fn wrong(facts: &Facts<'_>, kind: Kind, object: &Value, to: &[Referent]) -> Result<Vec<Culprit>, Gap> {
    let all = super::all(kind, object).into_iter().filter(|(_, it, name)| to.contains(it) && !is_masked_name(name));
    let all = all.map(|(path, referent, name)| Reference { kind, object, path, referent, name });
    let judged = complete(facts.fresh().each(all, |facts, it| it.judge(facts))?)?;
    Ok(judged.into_iter().filter_map(|(it, verdict)| Some(it.culprit(verdict?))).collect())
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
            Referent::Namespace => backends::namespace(facts, self),
            Referent::Filesystem => backends::filesystem(facts, self),
            Referent::Pool if self.kind == kinds::STORAGE_CLASS => backends::pool(facts, self),
            target => {
                let existing = target.existing(facts, &facts.cluster()?.ns, self.name)?;
                // `root` is a bucket type that keeps no replicas apart.
                let fits = existing
                    .iter()
                    .copied()
                    .filter(|it| super::is_name(it) && (target != Referent::BucketType || *it != "root"));
                Ok((!existing.contains(&self.name)).then(|| (Flaw::Missing, self.candidates(fits))))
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
    pub fn candidates<'n>(&self, names: impl IntoIterator<Item = &'n str>) -> Vec<Fit> {
        names.into_iter().map(|name| self.candidate(name, self.setting(name.into()))).collect()
    }

    /// The merge patch that gives the field this value.
    pub fn setting(&self, value: Value) -> Value {
        self.path.iter().rev().fold(value, |inner, key| json!({key: inner}))
    }

    pub fn candidate(&self, name: &str, patch: Value) -> Fit {
        let object = Object::new(&self.kind.resource(), self.meta("namespace"), self.meta("name"));
        let write = match self.kind {
            kind if [kinds::STORAGE_CLASS, kinds::CLAIM, kinds::BUCKET_CLAIM].contains(&kind) => {
                Some(Mutation::Recreate(object, patch))
            }
            kind if [kinds::SUBVOLUME_GROUP, kinds::RADOS_NAMESPACE].contains(&kind) => None,
            // A merge patch would replace the list.
            _ if self.path.iter().any(|it| it.parse::<usize>().is_ok()) => {
                let patch = json!([{"op": "replace", "path": format!("/{}", self.path.join("/")), "value": name}]);
                Some(Mutation::Edit(object, Edit::JsonPatch(patch)))
            }
            _ => Some(Mutation::patch(object, patch)),
        };
        let does = say!("set {} to {}", self.path.last().map_or("", String::as_str), name);
        Fit { value: name.into(), source: ValueSource::User, does, step: write.map(Into::into) }
    }

    /// Where data goes is the user's choice, even among one: the missing target may be meant.
    fn culprit(&self, (flaw, mut fits): (Flaw, Vec<Fit>)) -> Culprit {
        let object = ObjectRef::new(self.kind, self.meta("namespace"), self.meta("name"));
        let field = match &self.path[..] {
            [_, section, key] if section == "annotations" => format!("annotation {key}"),
            path => path.join("."),
        };
        match (&flaw, self.referent, &mut fits[..]) {
            (Flaw::Overrides(_), _, [only]) => {
                (only.source, only.value, only.does) =
                    (ValueSource::Computed, Value::Null, say!("remove {} from {}", field, object));
            }
            (_, Referent::CsiDriver | Referent::CsiSecret | Referent::Namespace, [only]) => {
                only.source = ValueSource::Computed
            }
            _ => {}
        }
        Culprit { referent: Some(self.referent), fits, ..Culprit::new(object, field, self.name.into(), flaw) }
    }
}
