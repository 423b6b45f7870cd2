//! The culprit of a remedy that names none: the field that its cure would set.

use serde_json::Value;

use crate::action::{Mutation, Object};
use crate::check::{Culprit, Fit, Flaw, ObjectRef, Remedy, ValueSource};
use crate::facts::{Facts, kinds};
use crate::hazard::Replaced;
use crate::hazards::current;
use crate::operation::{CephChange, Edit};
use crate::shell::Command;

/// It reads nothing, so the value may stay unknown. A remedy with a culprit and a step that sets it needs no editor.
pub(super) fn name(facts: &Facts<'_>, remedy: &mut Remedy) {
    let changes =
        Vec::from_iter(remedy.steps.iter().filter(|it| !it.only_reads() && !it.is_withdrawn() && !it.is_preparation()));
    let first = changes.iter().find(|it| it.acts_now() || it.restores().is_some());
    // Of several choices that change different things, none is known to be the cause.
    let options = Vec::from_iter(
        changes.iter().filter(|it| !it.follows() && it.edited().is_none()).map(|it| Culprit::of_write(facts, it)),
    );
    let agreed = || {
        let all = options.iter().cloned().collect::<Option<Vec<_>>>()?;
        let fits = all.iter().flat_map(|it| it.fits.clone()).collect();
        let first = all.first().filter(|first| all.iter().all(|it| it.is_at(first)))?;
        Some(Culprit { fits, ..first.clone() })
    };
    if remedy.culprit.is_none() {
        remedy.culprit = first.map_or_else(agreed, |it| Culprit::of_write(facts, it)).map(Box::new);
    }
    let Some(culprit) = remedy.culprit.as_ref().filter(|it| it.fits.iter().any(|it| it.step.is_some())) else { return };
    let is_its =
        |it: &Object| it.name == culprit.object.name && kinds::of(it).is_some_and(|it| it.kind == culprit.object.kind);
    let followed = Vec::from_iter(remedy.steps.iter().skip(1).map(Command::follows).chain([false]));
    let mut followed = followed.into_iter();
    remedy.steps.retain(|it| followed.next() == Some(true) || !it.edited().is_some_and(is_its));
}

impl Culprit {
    /// `None` if the step sets no field, or the value is there already.
    fn of_write(facts: &Facts<'_>, step: &Command) -> Option<Self> {
        let in_ceph = |kind: &str, name: &str| ObjectRef {
            api_version: String::new(),
            kind: kind.into(),
            namespace: String::new(),
            name: name.into(),
            stable: None,
        };
        let of_edit = |object: &Object, edit: &Edit| {
            let (path, right) = match edit {
                Edit::Scale(replicas @ 1..) => (["spec", "replicas"].map(String::from).into(), (*replicas).into()),
                _ => edit.fields().into_iter().map(|(path, value)| (path, value.clone())).next()?,
            };
            let value = current(facts, step, Replaced::Field(object, &path))
                .filter(|_| !matches!(edit, Edit::Container { .. }));
            Some((ObjectRef::new(kinds::of(object)?, &object.ns, &object.name), path.join("."), value, right))
        };
        let (object, field, value, right) = match step.writes().first()? {
            Mutation::Edit(object, edit) => of_edit(object, edit)?,
            Mutation::Recreate(object, patch) => of_edit(object, &Edit::Merge(patch.clone()))?,
            Mutation::Ceph(change) => {
                let (object, field, right) = match change {
                    CephChange::Pool { pool, field, value } | CephChange::Quota { pool, field, value } => {
                        (in_ceph("pool", pool), field.clone(), Some(value))
                    }
                    CephChange::Config { section, name, value } => {
                        (in_ceph("config", section), name.clone(), value.as_ref())
                    }
                    CephChange::Ratio { name, value } => {
                        (in_ceph("osdmap", "ceph"), format!("{name}_ratio"), Some(value))
                    }
                    _ => return None,
                };
                (object, field, current(facts, step, Replaced::Ceph(change)), Value::from(right.cloned()))
            }
            _ => return None,
        };
        let source = match step.restores() {
            Some(_) => ValueSource::Previous,
            None if step.acts_now() => ValueSource::Computed,
            None => ValueSource::User,
        };
        let fit = Fit {
            value: right.clone(),
            source,
            does: crate::say!("correct {} in {}", field, object),
            step: Some(step.clone()),
        };
        let fits = Vec::from_iter(step.placeholders().is_empty().then_some(fit));
        (value.as_ref() != Some(&right)).then(|| Self {
            value,
            fits,
            ..Self::new(object, field, Value::Null, Flaw::Differs)
        })
    }
}
