//! The rollback of a change of Ceph's settings.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::changes::Rollback;
use crate::checks::common::commands::ceph_command;
use crate::checks::common::known::is_name;
use crate::checks::csi::support::errors::restart_plugin;
use crate::facts::Cluster;
use crate::facts::query::{SettingChange, SettingKind};
use crate::hazard::Hazard;
use crate::operation::Operation;
use crate::operation::allowlist::is_allowed_in_ceph;
use crate::products::rook_users;
use crate::redact::REDACTED;
use crate::shell::{Command, quoted};

/// `all` has the other changes of the same write.
pub(super) fn of(cluster: &Cluster, change: &SettingChange, all: &[SettingChange]) -> Rollback {
    if change.kind == SettingKind::User {
        return restore_caps(cluster, change, all).map_or(Rollback::Unknown, Rollback::Steps);
    }
    let Some(words) = undo(change).filter(|it| !it.contains(REDACTED)) else { return Rollback::Unknown };
    let current: Value = change.new.as_deref().into();
    let command = Command::changes(ceph_command(cluster, &words)).compared_with(&|_| Some(current.clone()));
    let command = if cluster.external { command.on_external_ceph() } else { command };
    if let Some(hazard) = command.hazard() {
        return Rollback::Unsafe(hazard);
    }
    Rollback::Steps(vec![match command.operations() {
        [operation] if operation.ends_maintenance() => command.when("if no maintenance is in progress"),
        [operation] if operation.pauses() => command.when("if the maintenance is not over"),
        _ if has_lifted_limit(change) => command.with_hazard(Hazard::StopIo),
        [Operation::Ceph(change)] if is_allowed_in_ceph(change) => command,
        _ if change.kind == SettingKind::Osd => command.when("if the OSD is healthy and was not drained on purpose"),
        _ => command.with_hazard(Hazard::Unlisted),
    }])
}

/// People lift these limits to let I/O continue, and the old one may stop it again.
fn has_lifted_limit(change: &SettingChange) -> bool {
    let [old, new] = [&change.old, &change.new].map(|it| it.as_deref()?.parse::<f64>().ok());
    match (change.kind, change.field.as_str()) {
        (SettingKind::Pool, "min_size") => new < old,
        (SettingKind::Map, "full_ratio" | "backfillfull_ratio") => new > old,
        // A quota of 0 is none.
        (SettingKind::Pool, "quota_max_bytes" | "quota_max_objects") => {
            old > Some(0.0) && (new > old || new == Some(0.0))
        }
        _ => false,
    }
}

/// The recorded caps before a write. If there are none, the user still had those that Rook creates it with.
fn old_caps<'c>(change: &SettingChange, all: &'c [SettingChange]) -> Option<Vec<(&'c str, &'c str)>> {
    let write = all.iter().filter(|it| (it.kind, &it.name, it.at) == (change.kind, &change.name, change.at));
    let mut recorded: BTreeMap<&str, &str> =
        write.filter_map(|it| Some((it.field.strip_suffix(" caps")?, it.old.as_deref()?))).collect();
    let defaults = rook_users::caps(&change.name)?;
    if recorded.is_empty() {
        return Some(defaults.to_vec());
    }
    // `auth caps` drops the caps for any daemon that it does not name.
    let caps: Option<Vec<_>> = defaults.iter().map(|(daemon, _)| recorded.remove_entry(daemon)).collect();
    caps.filter(|_| recorded.is_empty())
}

/// A connection keeps the caps that it began with.
fn restore_caps(cluster: &Cluster, change: &SettingChange, all: &[SettingChange]) -> Option<Vec<Command>> {
    let user = &change.name;
    let caps = old_caps(change, all).filter(|_| !cluster.external && is_name(user))?;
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
    Some([restore].into_iter().chain(daemon).chain(plugin).collect())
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
