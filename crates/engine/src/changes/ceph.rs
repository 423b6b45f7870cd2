//! Changes of Ceph's options, pools, filesystems, weights and caps.

mod rollback;

use std::collections::BTreeMap;

use rookdoctor_facts::withhold::is_harmless_option;
use serde_json::Value;

use super::fields::Path;
use super::{Change, Field, Record, Rollback, Subject, UNSET, VALUE_LENGTH};
use crate::clean::clean;
use crate::facts::query::{SettingChange, SettingKind};
use crate::facts::{Cluster, Facts, Gap};
use crate::hazard::Hazard;
use crate::products::rook_users;
use crate::redact::REDACTED;

/// The last change of each setting, unless it only reverts the one before.
pub(super) fn changes(facts: &Facts<'_>) -> Result<Vec<Change>, Gap> {
    // Without a quorum the query would wait for its timeout.
    facts.ceph_status()?;
    let cluster = facts.cluster()?;
    let mut last: BTreeMap<_, &SettingChange> = BTreeMap::new();
    let all = facts.setting_changes()?;
    for change in all {
        let key = (change.kind, &change.name, &change.field);
        // Where the first caps are not known, their second change counts as the revert of the first.
        let is_revert = |before: &SettingChange| match before.old.as_deref().or(default(before)) {
            None if before.kind == SettingKind::User => true,
            Some(REDACTED) => false,
            old => before.old == change.new || old == change.new.as_deref(),
        };
        if last.remove(&key).is_none_or(|before| !is_revert(before)) {
            last.insert(key, change);
        }
    }
    let is_change = |it: &&SettingChange| match default(it) {
        Some(default) if it.kind == SettingKind::User => it.new.as_deref() != Some(default) && it.old != it.new,
        _ => it.old != it.new || it.old.as_deref() == Some(REDACTED),
    };
    let mut changes: Vec<Change> = last.into_values().filter(is_change).map(|it| change(cluster, it, all)).collect();
    // `auth caps` sets the caps for all daemons in one write.
    changes.dedup_by(|next, first| {
        let is_one = matches!(first.subject, Subject::Setting(SettingKind::User, _))
            && (&first.subject, first.at) == (&next.subject, next.at);
        if is_one {
            first.fields.append(&mut next.fields);
        }
        is_one
    });
    Ok(changes)
}

fn change(cluster: &Cluster, it: &SettingChange, all: &[SettingChange]) -> Change {
    let unset = (it.kind == SettingKind::Config).then(|| UNSET.to_owned());
    let old = it.old.clone().or(default(it).map(|value| format!("{value} (default)"))).or(unset);
    let before = old.as_deref().map(|it| Value::from(Some(it).filter(|it| *it != UNSET)));
    let mut field = Field::of(&Path::new(&it.field), before.as_ref(), &it.new.as_deref().into());
    for (value, shown) in [(&it.old, field.old.as_mut()), (&it.new, Some(&mut field.new))] {
        let is_withheld = |value: &String| it.kind == SettingKind::Config && !is_harmless_option(&it.field, value);
        if let Some(shown) = shown.filter(|_| value.as_ref().is_some_and(is_withheld)) {
            REDACTED.clone_into(shown);
        }
    }
    let rollback = match rollback::of(cluster, it, all) {
        // The old value was redacted or shortened.
        Rollback::Steps(_) if it.kind != SettingKind::User && field.old != old => Rollback::Manual,
        rollback => rollback,
    };
    let values = it.old.as_deref().or(default(it)).zip(it.new.as_deref());
    let subject = Subject::Setting(it.kind, clean(&it.name, VALUE_LENGTH));
    Change {
        is_drastic: values.is_some_and(|(old, new)| is_drastic(old, new)),
        whole_rollback: Some(rollback),
        ..Change::new(it.at, Some(&it.by), subject, Record::Ceph, vec![field])
    }
}

/// The rollback of a field that Ceph's history does not have.
pub(crate) fn rollback_of(facts: &Facts<'_>, kind: SettingKind, name: &str, field: &Field) -> Rollback {
    let [old, new] = [&field.values.old, &field.values.new]
        .map(|it| it.as_str().map(str::to_owned).or_else(|| it.as_number().map(ToString::to_string)));
    // Other fields have no command of their name, or hold an ID.
    let is_settable = kind == SettingKind::Config
        || ["size", "_mode", "_ratio", "weight", "max_bytes", "max_objects", "max_mds"]
            .iter()
            .any(|it| field.path.ends_with(it));
    let is_shown = field.old.as_deref() == Some(old.as_deref().unwrap_or(UNSET));

    match facts.cluster() {
        Ok(cluster) if is_settable && is_shown && !field.path.contains('.') => {
            rollback::of(cluster, &SettingChange::new(facts.now(), kind, name, &field.path, [old, new]), &[])
        }
        _ => Rollback::Unsafe(Hazard::Unlisted),
    }
}

/// Ceph's default of an option, or the caps that Rook gives a user.
fn default(change: &SettingChange) -> Option<&str> {
    let Some(daemon) = change.field.strip_suffix(" caps") else {
        return change.default.as_deref().filter(|it| !it.is_empty());
    };
    rook_users::caps(&change.name)?.iter().find(|(of, _)| *of == daemon).map(|(_, caps)| *caps)
}

/// Zero often stands for "no limit", so a change from it counts as one from 1.
fn is_drastic(old: &str, new: &str) -> bool {
    let (Ok(old), Ok(new)) = (old.parse::<f64>(), new.parse::<f64>()) else { return false };
    old != new && !(0.1..10.0).contains(&(new / if old == 0.0 { 1.0 } else { old }))
}

#[cfg(test)]
mod tests {
    #[test]
    fn tuning_is_not_drastic_but_a_wrong_unit_or_zero_is() {
        for (old, new) in [("4294967296", "4096"), ("15", "0"), ("0", "1024"), ("0.95", "0.0095")] {
            assert!(super::is_drastic(old, new), "{old} {new}");
        }
        for (old, new) in [("500", "600"), ("0", "1"), ("0", "0.0"), ("1/5", "0/5"), ("true", "false")] {
            assert!(!super::is_drastic(old, new), "{old} {new}");
        }
    }
}
