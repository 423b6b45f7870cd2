//! The rollback of a change of Ceph's settings.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::action::{CephTask, Mutation, Object};
use crate::changes::Rollback;
use crate::cluster::names::is_name;
use crate::cure::commands::{ceph, ceph_call, ceph_task};
use crate::cure::csi_errors::restart_plugin;
use crate::facts::Cluster;
use crate::facts::query::{SettingChange, SettingKind};
use crate::hazard::Hazard;
use crate::operation::CephChange;
use crate::operation::allowlist::is_allowed_in_ceph;
use crate::products::rook_users;
use crate::redact::REDACTED;
use crate::shell::{Command, Effect, quoted};

/// `all` has the other changes of the same write.
pub(super) fn of(cluster: &Cluster, change: &SettingChange, all: &[SettingChange]) -> Rollback {
    if change.kind == SettingKind::User {
        return restore_caps(cluster, change, all).map_or(Rollback::Unknown, Rollback::Steps);
    }
    let Some(command) = undo(cluster, change) else { return Rollback::Unknown };
    let current: Value = change.new.as_deref().into();
    let command = command.compared_with(&|_| Some(current.clone()));
    if let Some(hazard) =
        command.hazard().filter(|it| *it != Hazard::Unlisted && !(*it == Hazard::StopIo && has_lifted_limit(change)))
    {
        return Rollback::Unsafe(hazard);
    }
    Rollback::Steps(vec![match command.writes() {
        [write] if write.ends_maintenance() => command.when("if no maintenance is in progress"),
        [write] if write.pauses() => command.when("if the maintenance is not over"),
        _ if has_lifted_limit(change) => command.with_hazard(Hazard::StopIo),
        [Mutation::Ceph(change)] if is_allowed_in_ceph(change) => command,
        _ if change.kind == SettingKind::Osd => command.when("if the OSD is healthy and was not drained on purpose"),
        _ => command.with_hazard(Hazard::Unlisted),
    }])
}

/// People lift these limits to let I/O continue, and the old one may stop it again.
fn has_lifted_limit(change: &SettingChange) -> bool {
    let [old, new] = [&change.old, &change.new].map(|it| it.as_deref()?.split(' ').next()?.parse::<f64>().ok());
    match (change.kind, change.field.as_str()) {
        (SettingKind::Pool, "min_size") => new < old,
        // Ceph lowers `min_size` with it.
        (SettingKind::Pool, "size") => new == Some(1.0) && old >= Some(3.0),
        (SettingKind::Map, "full_ratio" | "backfillfull_ratio") => new > old,
        (_, "mds_heartbeat_grace" | "mds_beacon_grace") => new > old.or(Some(15.0)),
        (_, "osd_heartbeat_grace") => new > old.or(Some(20.0)),
        (_, "osd_max_pg_per_osd_hard_ratio") => new > old.or(Some(3.0)),
        (_, "mon_max_pg_per_osd") => new > old.or(Some(250.0)),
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
    let caps = caps.into_iter().flat_map(<[&str; 2]>::from).map(str::to_owned).collect();
    let restore = ceph(cluster, CephChange::Caps { entity: user.clone(), caps });
    let daemon = rook_users::daemon(user).map(|(kind, id)| {
        let restart =
            Command::from(Mutation::Restart(Object::deployment(&cluster.ns, &format!("rook-ceph-{kind}-{id}"))));
        if kind == "osd" { restart.when("if the OSD stays down") } else { restart }
    });
    let provisioner = user.strip_prefix("client.csi-").and_then(|it| it.split_once("-provisioner"));
    let driver = provisioner.map(|(family, _)| format!("{}.{family}.csi.ceph.com", cluster.operator_ns));
    let plugin = driver.and_then(|driver| restart_plugin(cluster, &driver, None));
    Some([restore].into_iter().chain(daemon).chain(plugin).collect())
}

/// The command that restores the old value.
fn undo(cluster: &Cluster, SettingChange { kind, name, field, old, .. }: &SettingChange) -> Option<Command> {
    let is_redacted = old.as_ref().is_some_and(|it| it.contains(REDACTED));
    if is_redacted || !is_name(field) || !(name.is_empty() || is_name(name.trim_start_matches('.'))) {
        return None;
    }
    let advice = |words: String| ceph_call(Effect::Changes, cluster, &words);
    let change = match (kind, old.clone()) {
        (SettingKind::Config, value) => CephChange::Config { section: name.clone(), name: field.clone(), value },
        // `auth caps` replaces the caps for all daemons at once.
        (SettingKind::User, _) | (_, None) => return None,
        (SettingKind::Map, Some(value)) => match field.strip_suffix("_ratio") {
            Some(ratio) => CephChange::Ratio { name: ratio.to_owned(), value },
            None => CephChange::Flag { set: value == "true", flag: field.replace("pauserd", "pause"), of: Vec::new() },
        },
        (SettingKind::Pool, Some(value)) => match field.strip_prefix("quota_") {
            Some(quota) => CephChange::Quota { pool: name.clone(), field: quota.to_owned(), value },
            None => CephChange::Pool { pool: name.clone(), field: field.clone(), value },
        },
        (SettingKind::Osd, Some(weight)) => {
            let osd = name.trim_start_matches("osd.").parse().ok()?;
            let set = advice(format!("osd {} {name} {}", field.replace('_', "-"), quoted(&weight)));
            return Some(match (field.as_str(), weight.parse::<f64>()) {
                ("crush_weight", _) => ceph_task(cluster, CephTask::CrushWeight { osd, weight }),
                ("reweight", Ok(1.0)) => ceph_task(cluster, CephTask::ResetWeight(osd)),
                ("reweight", Ok(0.0)) => set.with_hazard(Hazard::LowerRedundancy),
                _ => set,
            });
        }
        (SettingKind::Filesystem, Some(value)) if field == "joinable" && value == "true" => {
            CephChange::Joinable(name.clone())
        }
        (SettingKind::Filesystem, Some(value)) => {
            return Some(advice(format!("fs set {name} {field} {}", quoted(&value))));
        }
    };
    Some(ceph(cluster, change))
}
