//! The commands that roll back a change, or the reason why none is offered.

use serde_json::{Value, json};

use super::fields::{Address, Values};
use super::{Field, may_be_secret};
use crate::facts::{Facts, Kind};
use crate::hazard::{self, Hazard, Safeguard};
use crate::hazards::{is_running, pointer};
use crate::redact::{self, REDACTED};
use crate::shell::{Command, quoted};

#[derive(Clone, Debug)]
pub(crate) enum Rollback {
    Steps(Vec<Command>),
    /// The change was an upgrade that has run, a key rotation, or a move towards safety.
    Unsafe(Hazard),
    /// The old value is not recorded.
    Unknown,
    /// It is safe, but no command does it: a controller or a deployment tool writes the value, say.
    Manual,
}

impl Rollback {
    /// Judges the return of these fields to their old values, which `command` would do.
    pub(super) fn of(facts: &Facts<'_>, fields: &[Field], command: Option<Command>) -> Self {
        let hazards = fields.iter().filter_map(|it| it.values.as_ref()).filter_map(|it| Some((hazard(facts, it)?, it)));
        let (forbidding, doubtful): (Vec<_>, Vec<_>) = hazards.partition(|(hazard, it)| forbids_rollback(*hazard, it));
        let command = command.map(|it| doubtful.iter().map(|(hazard, _)| *hazard).fold(it, Command::with_hazard));
        match forbidding.iter().map(|(hazard, _)| *hazard).min() {
            Some(hazard) => Self::Unsafe(hazard),
            None if fields.iter().any(|it| it.values.is_none()) => Self::Unknown,
            None => match (command, doubtful.first()) {
                (Some(command), _) => Self::Steps(vec![command]),
                (None, Some((hazard, _))) => Self::Unsafe(*hazard),
                (None, None) => Self::Manual,
            },
        }
    }

    /// A patch of only these fields. The last apply may be older than their last good value, so it has a precondition.
    pub fn to_last_applied(facts: &Facts<'_>, (kind, ns, name): (Kind, &str, &str), fields: &[Field]) -> Self {
        let values: Option<Vec<&Values>> = fields.iter().map(printable).collect();
        let command = values.and_then(|it| patch(&it)).map(|(patch_type, patch)| {
            let ns = if ns.is_empty() { String::new() } else { format!(" -n {ns}") };
            let (resource, name, patch) = (kind.resource(), quoted(name), quoted(&patch.to_string()));
            Command::disrupts(format!("kubectl{ns} patch {resource} {name} --type {patch_type} -p {patch}"))
                .when("to roll back to the last applied value")
        });
        Self::of(facts, fields, command)
    }

    pub fn steps(&self) -> &[Command] {
        if let Self::Steps(steps) = self { steps } else { &[] }
    }
}

fn hazard(facts: &Facts<'_>, Values { path, old, new }: &Values) -> Option<Hazard> {
    let still_runs = || {
        old.as_str()
            .zip(facts.ceph_cluster().ok())
            .is_some_and(|(old, it)| it.status.version.image == old && is_running(old, it))
    };
    hazard::of_field(&path.keys, Some(new), old).filter(|it| *it != Hazard::Downgrade || !still_runs())
}

/// Another selection of disks, or another address of a KMS, is no move towards safety: its rollback is only commented out.
fn forbids_rollback(hazard: Hazard, Values { path, old, new }: &Values) -> bool {
    hazard != Hazard::NewOsds && !Safeguard::at(&path.keys).is_some_and(|it| it.is_renamed(old, new))
}

/// The values of a field, unless one may be or hold a secret.
fn printable(field: &Field) -> Option<&Values> {
    let values = field.values.as_ref()?;
    let mut text = format!("{} {}", values.old, values.new);
    redact::string(&mut text);
    // Of a list, the field shows only the items that differ, and a patch has all.
    let hides_secret = [&values.old, &values.new].iter().any(|it| it.is_array()) && may_be_secret(&text);
    (!field.text().contains(REDACTED) && !text.contains(REDACTED) && !hides_secret).then_some(values)
}

/// A merge patch would replace a whole list, so an item gets a JSON patch that first tests its value.
fn patch(fields: &[&Values]) -> Option<(&'static str, Value)> {
    match fields.iter().map(|it| it.path.address).max()? {
        Address::Keys => {
            let mut patch = Value::Null;
            for Values { path, old, .. } in fields {
                *path.keys.iter().fold(&mut patch, |it, key| &mut it[key]) = old.clone();
            }
            Some(("merge", patch))
        }
        Address::Indexed if fields.iter().all(|it| !it.new.is_null()) => {
            let operations = fields.iter().flat_map(|Values { path, old, new }| {
                let path = pointer(&path.keys);
                let restore = match old {
                    Value::Null => json!({"op": "remove", "path": path}),
                    old => json!({"op": "replace", "path": path, "value": old}),
                };
                [json!({"op": "test", "path": path, "value": new}), restore]
            });
            Some(("json", operations.collect()))
        }
        Address::Indexed | Address::None => None,
    }
}
