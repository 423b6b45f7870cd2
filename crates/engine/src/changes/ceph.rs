//! Changes of Ceph's options, pools, filesystems, weights and caps.

use std::collections::BTreeMap;

use super::{Change, Field, Subject, UNSET, VALUE_LENGTH};
use crate::checks::common::commands::ceph_command;
use crate::checks::common::known::is_name;
use crate::checks::common::operator::restart;
use crate::checks::csi::support::errors::restart_plugin;
use crate::clean::clean;
use crate::facts::query::{SettingChange, SettingKind};
use crate::facts::{Cluster, Facts, Gap};
use crate::shell::{Command, quoted};

/// The last change of each setting, unless it only reverts the one before.
pub(super) fn changes(facts: &Facts<'_>) -> Result<Vec<Change>, Gap> {
    // Without a quorum the query would wait for its timeout.
    facts.ceph_status()?;
    let cluster = facts.cluster()?;
    let mut last: BTreeMap<_, &SettingChange> = BTreeMap::new();
    for change in facts.setting_changes()? {
        let key = (change.kind, &change.name, &change.field);
        // The caps from before the audit log are not known, so their second change counts as the revert of the first.
        let is_revert = |before: &SettingChange| {
            before.old == change.new || (before.kind == SettingKind::User && before.old.is_none())
        };
        if last.remove(&key).is_none_or(|before| !is_revert(before)) {
            last.insert(key, change);
        }
    }
    let changes = last.into_values().filter(|it| it.old != it.new).map(|it| {
        let old = it.old.as_deref().or((it.kind == SettingKind::Config).then_some(UNSET));
        let field = Field::new(&it.field, old, it.new.as_deref().unwrap_or(UNSET));
        let undo = undo(it).filter(|_| field.old.as_deref() == old);
        Change {
            at: it.at,
            by: clean(&it.by, VALUE_LENGTH),
            is_by_controller: false,
            subject: Subject::Setting(it.kind, clean(&it.name, VALUE_LENGTH)),
            fields: vec![field],
            undo: match it.kind {
                SettingKind::User => restore_caps(cluster, &it.name),
                _ => Vec::from_iter(undo.map(|words| Command::changes(ceph_command(cluster, &words)))),
            },
        }
    });
    let mut changes: Vec<Change> = changes.collect();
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

/// The operator sets the caps of the CSI users in each reconcile. A connection keeps those that it began with.
fn restore_caps(cluster: &Cluster, user: &str) -> Vec<Command> {
    let Some((family, role)) = user.strip_prefix("client.csi-").and_then(|it| it.split_once('-')) else {
        return Vec::new();
    };
    let driver = format!("{}.{family}.csi.ceph.com", cluster.operator_ns);
    let plugin = restart_plugin(cluster, &driver, None).filter(|_| role.starts_with("provisioner"));
    let plugin = plugin.map(|it| it.when("when `ceph auth get` shows the former caps"));
    [restart(&cluster.operator_ns)].into_iter().chain(plugin).filter(|_| !cluster.external).collect()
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
