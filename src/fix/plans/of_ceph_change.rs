//! A change in Ceph as a step, with the command that restores the current value.

use super::of_operations::Steps;
use crate::facts::Facts;
use crate::fix::{Act, Condition, Step};
use crate::operation::CephChange;
use crate::say;

pub(super) fn steps(facts: &Facts<'_>, change: &CephChange) -> Steps {
    let words = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>();
    let pool = |name: &str| facts.pools().map(|pools| pools.iter().find(|pool| pool.pool_name == name));
    let no_pool = |name: &str| Ok(Err(say!("{} {} does not exist", "pool", name)));
    let mut guards = Vec::new();
    let (command, inverse) = match change {
        CephChange::Unset { flag, of } => {
            // Without noout an OSD that is down is marked out, and its data moves.
            guards.extend((flag == "noout").then(|| Condition::OsdsUp { osds: Vec::new() }));
            match of {
                Some(of) => (words(&["osd", "unset-group", flag, of]), Some(words(&["osd", "set-group", flag, of]))),
                None => (words(&["osd", "unset", flag]), Some(words(&["osd", "set", flag]))),
            }
        }
        CephChange::Ratio { name, value } => {
            let dump = facts.osd_dump()?;
            let current = match name.as_str() {
                "full" => dump.full_ratio,
                "backfillfull" => dump.backfillfull_ratio,
                "nearfull" => dump.nearfull_ratio,
                _ => None,
            };
            let Some(current) = current else { return Ok(Err(say!("this needs human judgment"))) };
            let set = |value: &str| words(&["osd", &format!("set-{name}-ratio"), value]);
            (set(value), Some(set(&format!("{current:.4}"))))
        }
        CephChange::Pool { pool: name, field, value } => {
            let Some(pool) = pool(name)? else { return no_pool(name) };
            let current = match field.as_str() {
                "size" => pool.size.to_string(),
                "min_size" => pool.min_size.to_string(),
                _ => pool.pg_autoscale_mode.clone(),
            };
            // With erasure coding, a safe min_size depends on the profile.
            if field == "min_size" && !pool.erasure_code_profile.is_empty() {
                return Ok(Err(say!("this needs human judgment")));
            }
            let set = |value: &str| words(&["osd", "pool", "set", name, field, value]);
            (set(value), Some(set(&current)))
        }
        CephChange::Quota { pool: name, field, value } => {
            let Some(pool) = pool(name)? else { return no_pool(name) };
            let current = if field == "max_bytes" { pool.quota_max_bytes } else { pool.quota_max_objects };
            let set = |value: &str| words(&["osd", "pool", "set-quota", name, field, value]);
            (set(value), Some(set(&current.to_string())))
        }
        CephChange::Application { pool, name } => {
            guards.push(Condition::PoolApplication { pool: pool.clone(), only: name.clone() });
            let disable = ["osd", "pool", "application", "disable", pool, name, "--yes-i-really-mean-it"];
            (words(&["osd", "pool", "application", "enable", pool, name]), Some(words(&disable)))
        }
        CephChange::Config { section, name, value } => {
            let current = facts
                .ceph_options()?
                .iter()
                .find(|it| it.section == *section && it.name == *name && it.mask.is_empty());
            let set = |value: Option<&String>| match value {
                Some(value) => words(&["config", "set", section, name, value]),
                None => words(&["config", "rm", section, name]),
            };
            // The value of a masked setting was not read, and could not be restored.
            if section.contains([':', '/']) {
                return Ok(Err(say!("this needs human judgment")));
            }
            (set(value.as_ref()), Some(set(current.map(|it| &it.value))))
        }
        CephChange::MarkIn(osd) => {
            (words(&["osd", "in", &osd.to_string()]), Some(words(&["osd", "out", &osd.to_string()])))
        }
        // It has no inverse: the group holds volumes as soon as it exists.
        CephChange::CreateSubvolumeGroup { filesystem, name } => {
            guards.push(Condition::MgrActive);
            (words(&["fs", "subvolumegroup", "create", filesystem, name]), None)
        }
        CephChange::FailMgr => (words(&["mgr", "fail"]), None),
    };
    if inverse.as_ref() == Some(&command) {
        return Ok(Ok(Vec::new()));
    }
    Ok(Ok(vec![Step {
        does: say!("run ceph {}", command.join(" ")),
        guards,
        act: Act::Ceph { words: command, inverse },
    }]))
}
