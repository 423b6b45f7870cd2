//! Changes of Ceph's options, pools, filesystems, weights and caps.

use std::collections::BTreeMap;

use super::{Change, Field, Subject, UNSET, VALUE_LENGTH};
use crate::checks::common::commands::ceph_command;
use crate::checks::common::known::is_name;
use crate::checks::csi::support::errors::restart_plugin;
use crate::clean::clean;
use crate::facts::query::{SettingChange, SettingKind};
use crate::facts::{Cluster, Facts, Gap};
use crate::products::rook_users;
use crate::shell::{Command, quoted};

/// The last change of each setting, unless it only reverts the one before.
pub(super) fn changes(facts: &Facts<'_>) -> Result<Vec<Change>, Gap> {
    // Without a quorum the query would wait for its timeout.
    facts.ceph_status()?;
    let cluster = facts.cluster()?;
    let mut last: BTreeMap<_, &SettingChange> = BTreeMap::new();
    for change in facts.setting_changes()? {
        let key = (change.kind, &change.name, &change.field);
        // Where the first caps are not known, their second change counts as the revert of the first.
        let is_revert = |before: &SettingChange| match before.old.as_deref().or(default(before)) {
            None if before.kind == SettingKind::User => true,
            old => before.old == change.new || old == change.new.as_deref(),
        };
        if last.remove(&key).is_none_or(|before| !is_revert(before)) {
            last.insert(key, change);
        }
    }
    let is_change = |it: &&SettingChange| match default(it) {
        Some(default) if it.kind == SettingKind::User => it.new.as_deref() != Some(default) && it.old != it.new,
        _ => it.old != it.new,
    };
    let mut changes: Vec<Change> = last.into_values().filter(is_change).map(|it| change(cluster, it)).collect();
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

fn change(cluster: &Cluster, it: &SettingChange) -> Change {
    let unset = (it.kind == SettingKind::Config).then(|| UNSET.to_owned());
    let old = it.old.clone().or(default(it).map(|value| format!("{value} (default)"))).or(unset);
    let field = Field::new(&it.field, old.as_deref(), it.new.as_deref().unwrap_or(UNSET));
    let undo = undo(it).filter(|_| field.old == old);
    Change {
        at: it.at,
        by: clean(&it.by, VALUE_LENGTH),
        is_by_controller: false,
        is_drastic: it
            .old
            .as_deref()
            .or(default(it))
            .zip(it.new.as_deref())
            .is_some_and(|(old, new)| is_drastic(old, new)),
        subject: Subject::Setting(it.kind, clean(&it.name, VALUE_LENGTH)),
        fields: vec![field],
        undo: match it.kind {
            SettingKind::User => restore_caps(cluster, &it.name),
            _ => Vec::from_iter(undo.map(|words| Command::changes(ceph_command(cluster, &words)))),
        },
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

/// A connection keeps the caps that it began with.
fn restore_caps(cluster: &Cluster, user: &str) -> Vec<Command> {
    let Some(caps) = rook_users::caps(user).filter(|_| !cluster.external && is_name(user)) else { return Vec::new() };
    let caps: Vec<String> = caps.iter().map(|(daemon, caps)| format!("{daemon} {}", quoted(caps))).collect();
    let restore = Command::changes(ceph_command(cluster, &format!("auth caps {user} {}", caps.join(" "))));
    let daemon = rook_users::daemon(user).map(|(kind, id)| {
        let restart =
            Command::disrupts(format!("kubectl -n {} rollout restart deployment rook-ceph-{kind}-{id}", cluster.ns));
        if kind == "osd" { restart.when("if the OSD stays down") } else { restart }
    });
    let provisioner = user.strip_prefix("client.csi-").and_then(|it| it.split_once("-provisioner"));
    let driver = provisioner.map(|(family, _)| format!("{}.{family}.csi.ceph.com", cluster.operator_ns));
    let plugin = driver.and_then(|driver| restart_plugin(cluster, &driver, None));
    [restore].into_iter().chain(daemon).chain(plugin).collect()
}

/// The arguments of `ceph` that restore the old value.
fn undo(SettingChange { kind, name, field, old, .. }: &SettingChange) -> Option<String> {
    if !is_name(field) || !(name.is_empty() || is_name(name.trim_start_matches('.'))) {
        return None;
    }
    let Some(old) = old.as_deref().map(|it| if is_name(it) { it.to_owned() } else { quoted(it) }) else {
        return (*kind == SettingKind::Config).then(|| format!("config rm {name} {field}"));
    };
    Some(match (kind, field.as_str()) {
        (SettingKind::Config, _) => format!("config set {name} {field} {old}"),
        (SettingKind::Map, ratio) if ratio.ends_with("_ratio") => format!("osd set-{} {old}", ratio.replace('_', "-")),
        (SettingKind::Map, flag) => {
            format!("osd {} {}", if old == "true" { "set" } else { "unset" }, flag.replace("pauserd", "pause"))
        }
        (SettingKind::Pool, _) => match field.strip_prefix("quota_") {
            Some(quota) => format!("osd pool set-quota {name} {quota} {old}"),
            None => format!("osd pool set {name} {field} {old}"),
        },
        (SettingKind::Osd, "crush_weight") => format!("osd crush reweight {name} {old}"),
        (SettingKind::Osd, _) => format!("osd {} {name} {old}", field.replace('_', "-")),
        (SettingKind::Filesystem, _) => format!("fs set {name} {field} {old}"),
        // `auth caps` replaces the caps for all daemons at once.
        (SettingKind::User, _) => return None,
    })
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
