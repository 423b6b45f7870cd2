//! The culprit of a remedy that names none: the field that its cure would set, or else the one that its message blames.

use serde_json::Value;

use crate::action::Replaced;
use crate::action::{Mutation, Object};
use crate::check::{Confidence, Culprit, Fit, Flaw, ObjectRef, Remedy, ValueSource};
use crate::facts::{Facts, kinds};
use crate::hazards::current;
use crate::operation::{CephChange, Edit};
use crate::shell::Command;

/// It reads nothing, so the value may stay unknown. A remedy with a culprit and a step that sets it needs no editor.
pub(super) fn name(facts: &Facts<'_>, remedy: &mut Remedy, confidence: Confidence) {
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
    // A later step may set the field, and the first only prepare for that.
    let only = |first: &Command| {
        let is_later = |it: &&&Command| (it.acts_now() || it.follows()) && it.writes() != first.writes();
        let sets_more = changes
            .iter()
            .filter(is_later)
            .any(|it| it.edited().is_some() || it.writes().iter().any(|it| matches!(it, Mutation::Edit(..))));
        Culprit::of_write(facts, first).filter(|_| !sets_more)
    };
    if remedy.culprit.is_none() {
        remedy.culprit = first.map_or_else(agreed, |it| only(it)).map(Box::new);
        let blamed = remedy.field.as_ref().filter(|it| it.is_blamed);
        remedy.culprit = remedy.culprit.take().or_else(|| Some(blamed?.culprit.clone()));
        // The cure of a probable cause is only a candidate.
        let fits = remedy.culprit.iter_mut().filter(|_| confidence < Confidence::High).flat_map(|it| &mut it.fits);
        fits.for_each(|it| it.source = ValueSource::User);
    }
    let Some(culprit) = remedy.culprit.as_ref().filter(|it| it.fits.iter().any(|it| it.step.is_some())) else { return };
    let is_its =
        |it: &Object| it.name == culprit.object.name && kinds::of(it).is_some_and(|it| it.kind == culprit.object.kind);
    let followed = Vec::from_iter(remedy.steps.iter().skip(1).map(Command::follows).chain([false]));
    let mut followed = followed.into_iter();
    remedy.steps.retain(|it| followed.next() == Some(true) || it.follows() || !it.edited().is_some_and(is_its));
}

impl Culprit {
    /// `None` unless the step changes exactly one field, which the cluster has determined.
    fn of_write(facts: &Facts<'_>, step: &Command) -> Option<Self> {
        let all = step.writes().iter().map(|write| fields(facts, step, write)).collect::<Option<Vec<_>>>()?.concat();
        let [(object, field, value, right)] =
            <[Set; 1]>::try_from(Vec::from_iter(all.into_iter().filter(|it| it.2.as_ref() != Some(&it.3)))).ok()?;
        // A change that came before the fault may be intended, so its old value is only a candidate.
        let is_right = step.acts_now() && step.restores().is_none() && !step.is_of_history();
        let source = if is_right { ValueSource::Computed } else { ValueSource::User };
        let is_named = !object.name.contains('<') && !field.contains('<') && field.split('.').all(|key| key != "-");
        let fit = Fit {
            value: right,
            source,
            does: crate::say!("correct {} in {}", field, object),
            step: Some(step.clone()),
        };
        let fits = Vec::from_iter(step.placeholders().is_empty().then_some(fit));
        is_named.then(|| Self { value, fits, ..Self::new(object, field, Value::Null, Flaw::Differs) })
    }
}

/// An object, a field, its value if that was read, and the new one.
type Set = (ObjectRef, String, Option<Value>, Value);

/// `None` if its object is not known.
fn fields(facts: &Facts<'_>, step: &Command, write: &Mutation) -> Option<Vec<Set>> {
    let of_edit = |object: &Object, edit: &Edit| {
        let fields = match edit {
            Edit::Scale(replicas @ 1..) => vec![(["spec", "replicas"].map(String::from).into(), (*replicas).into())],
            _ => Vec::from_iter(edit.fields().into_iter().map(|(path, value)| (path, value.clone()))),
        };
        let named = ObjectRef::new(kinds::of(object)?, &object.ns, &object.name);
        Some(Vec::from_iter(fields.into_iter().map(|(path, right)| {
            let value = current(facts, step, Replaced::Field(object, &path))
                .filter(|_| !matches!(edit, Edit::Container { .. }));
            (named.clone(), path.join("."), value, right)
        })))
    };
    let change = match write {
        Mutation::Edit(object, edit) => return of_edit(object, edit),
        Mutation::Recreate(object, patch) => return of_edit(object, &Edit::Merge(patch.clone())),
        Mutation::Ceph(change) => change,
        _ => return Some(Vec::new()),
    };
    let (kind, name, field, right) = match change {
        CephChange::Pool { pool, field, value } | CephChange::Quota { pool, field, value } => {
            ("pool", pool.as_str(), field.clone(), Some(value))
        }
        CephChange::Config { section, name, value } => ("config", section.as_str(), name.clone(), value.as_ref()),
        CephChange::Ratio { name, value } => ("osdmap", "ceph", format!("{name}_ratio"), Some(value)),
        _ => return Some(Vec::new()),
    };
    let object = ObjectRef {
        api_version: String::new(),
        kind: kind.into(),
        namespace: String::new(),
        name: name.into(),
        stable: None,
    };
    // The arguments of `ceph` are strings.
    let value =
        current(facts, step, Replaced::Ceph(change)).map(|it| if it.is_number() { it.to_string().into() } else { it });
    Some(vec![(object, field, value, Value::from(right.cloned()))])
}
