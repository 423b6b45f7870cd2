//! A change in Ceph as a step. The current value is read first: it confirms the fault, and gives the command that restores it.

use rookdoctor_knowledge::action::CephTask;
use serde_json::json;

use super::of_operations::{Steps, edited};
use crate::cure::pool_users::users;
use crate::diagnosis::owners::in_ceph_config;
use crate::facts::{Facts, Gap, kinds};
use crate::fix::hazard::Accept;
use crate::fix::restart::READY_WITHIN;
use crate::fix::words::run_ceph;
use crate::fix::{Act, Condition, Plan, Step};
use crate::operation::{CephChange, Edit, Resource, Target};
use crate::say;

/// Five years, as for a NetworkFence.
const BLOCKED_SECONDS: &str = "157680000";

pub(super) fn steps(facts: &Facts<'_>, change: &CephChange, plan: &mut Plan) -> Steps {
    let words = |words: &[&str]| Some(words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>());
    let command = change.words();
    let with_value = |current: String| Some([&command[..command.len() - 1], &[current]].concat());
    let pool = |name: &str| facts.pools().map(|pools| pools.iter().find(|pool| pool.pool_name == name));
    let missing = |kind: &str, name: &str| Ok(Err(say!("{} {} does not exist", kind, name)));
    let manual = || Ok(Err(say!("this needs human judgment")));
    let mut guards = Vec::new();
    let inverse = match change {
        CephChange::Flag { set, flag, of } => {
            // Without noout an OSD that is down is marked out, and its data moves.
            guards.extend(flag.contains("noout").then(|| Condition::OsdsUp { osds: Vec::new() }));
            Some(CephChange::Flag { set: !set, flag: flag.clone(), of: of.clone() }.words())
        }
        CephChange::Ratio { name, .. } => {
            let dump = facts.osd_dump()?;
            let current = match name.as_str() {
                "full" => dump.full_ratio,
                "backfillfull" => dump.backfillfull_ratio,
                "nearfull" => dump.nearfull_ratio,
                _ => None,
            };
            let Some(current) = current else { return manual() };
            with_value(format!("{current:.4}"))
        }
        CephChange::Pool { pool: name, field, value } => {
            let Some(pool) = pool(name)? else { return missing("pool", name) };
            // With erasure coding, a safe min_size depends on the profile.
            if field == "min_size" && !pool.erasure_code_profile.is_empty() {
                return manual();
            }
            if let Some((owner, edit)) = in_owner(facts, name, field, value)? {
                return edited(facts, &owner, &edit, plan);
            }
            with_value(match field.as_str() {
                "size" => pool.size.to_string(),
                "min_size" => pool.min_size.to_string(),
                _ => pool.pg_autoscale_mode.clone(),
            })
        }
        CephChange::Quota { pool: name, field, .. } => {
            let Some(pool) = pool(name)? else { return missing("pool", name) };
            with_value(if field == "max_bytes" { pool.quota_max_bytes } else { pool.quota_max_objects }.to_string())
        }
        CephChange::Application { pool, name } => {
            guards.push(Condition::PoolApplication { pool: pool.clone(), only: name.clone() });
            words(&["osd", "pool", "application", "disable", pool, name, "--yes-i-really-mean-it"])
        }
        // The value of a masked setting was not read, and could not be restored.
        CephChange::Config { section, .. } if section.contains([':', '/']) => return manual(),
        CephChange::Config { section, name, value } => {
            facts.ceph_cluster()?;
            // Rook does not remove an option from Ceph when it is removed from the CephCluster.
            let is_removed = plan.steps.iter().any(|step| {
matches!(&step.act, Act::Patch { object, after, .. }
                    if object.kind == kinds::CEPH_CLUSTER.kind && after["spec"]["cephConfig"][section].get(name).is_none())
});
            if let Some((cluster, edit)) = in_ceph_config(facts, change).filter(|_| !is_removed) {
                return if value.is_some() {
                    edited(facts, &cluster, &edit, plan)
                } else {
                    Ok(Err(say!("first remove {} from spec.cephConfig: Rook would set it again", name)))
                };
            }
            let current = facts
                .ceph_options()?
                .iter()
                .find(|it| it.section == *section && it.name == *name && it.mask.is_empty());
            Some(
                CephChange::Config {
                    section: section.clone(),
                    name: name.clone(),
                    value: current.map(|it| it.value.clone()),
                }
                .words(),
            )
        }
        CephChange::MarkIn(osd) => words(&["osd", "out", osd]),
        // It has no inverse: the group holds volumes as soon as it exists.
        CephChange::CreateSubvolumeGroup { .. } => {
            guards.push(Condition::MgrActive);
            None
        }
        CephChange::Joinable(name) => {
            let mut maps = facts.fs_dump()?.filesystems.iter().map(|it| &it.mdsmap);
            let Some(map) = maps.find(|it| it.fs_name == *name) else { return missing("CephFS", name) };
            // A damaged filesystem is taken offline for its repair.
            let Some(current) = map.flags_state.get("joinable").filter(|_| map.damaged.is_empty()) else {
                return manual();
            };
            with_value(current.to_string())
        }
        CephChange::Unblock { is_range: true, address } => {
            if !facts.osd_dump()?.blocklisted_ranges().any(|it| it == *address) {
                return Ok(Ok(Vec::new()));
            }
            words(&["osd", "blocklist", "range", "add", address, BLOCKED_SECONDS])
        }
        CephChange::Unblock { is_range: false, address } => {
            if !facts.osd_dump()?.blocklist.contains_key(address) {
                return Ok(Ok(Vec::new()));
            }
            words(&["osd", "blocklist", "add", address, BLOCKED_SECONDS])
        }
        CephChange::Caps { entity, .. } => {
            let Some(user) = facts.csi_users()?.iter().find(|it| it.entity == *entity) else {
                return missing("cephx", entity);
            };
            let caps = user.caps.iter().flat_map(|(daemon, caps)| [daemon.clone(), caps.clone()]).collect();
            Some(CephChange::Caps { entity: entity.clone(), caps }.words())
        }
        CephChange::ArchiveCrash(_) | CephChange::FailMgr => None,
    };
    if inverse.as_ref() == Some(&command) {
        return Ok(Ok(Vec::new()));
    }
    let step = Step { does: run_ceph(&command), guards, act: Act::Ceph { words: command, inverse } };
    let wait = Step::wait(say!("wait until {}", Condition::MgrActive.text()), Condition::MgrActive, READY_WITHIN);
    Ok(Ok([step].into_iter().chain((*change == CephChange::FailMgr).then_some(wait)).collect()))
}

pub(super) fn of_task(facts: &Facts<'_>, task: &CephTask, plan: &mut Plan) -> Steps {
    let words = task.words();
    let with_value = |current: f64| [&words[..words.len() - 1], &[format!("{current:.5}")]].concat();
    let osd = |id: i64| facts.osd_tree().map(|tree| tree.osds().find(|it| it.id == id));
    let inverse = match task {
        CephTask::CrushWeight { osd: id, .. } => osd(*id)?.map(|it| with_value(it.crush_weight)),
        CephTask::ResetWeight(id) => osd(*id)?.map(|it| with_value(it.reweight)),
        CephTask::DisableModule(name) => Some(["mgr", "module", "enable", name].map(str::to_owned).into()),
        _ => None,
    };
    if let CephTask::DisableModule(name) = task {
        let modules = facts.ceph_cluster()?.spec.all["mgr"]["modules"].as_array();
        if modules.into_iter().flatten().any(|it| it["name"] == **name && it["enabled"] == true) {
            return Ok(Err(say!("first disable {} in spec.mgr.modules: Rook would enable it again", name)));
        }
    }
    let irreversible = match task {
        CephTask::RepairPg(pg) => Some(say!("the repair overwrites the bad replicas of PG {}", pg)),
        CephTask::PurgeNewOsd(osd) => Some(say!("the ID and the key of osd.{} are removed for good", osd)),
        CephTask::RemoveOsdKey(osd) => Some(say!("the key of osd.{} is removed for good", osd)),
        _ => None,
    };
    irreversible.into_iter().for_each(|effect| plan.add_hazard(Accept::Irreversible, effect));
    Ok(Ok(vec![Step::new(run_ceph(&words), Act::Ceph { words, inverse })]))
}

/// The same change in the Rook resource, if that sets the field to another value: Rook would write it back.
fn in_owner(facts: &Facts<'_>, pool: &str, field: &str, value: &str) -> Result<Option<(Target, Edit)>, Gap> {
    let (ns, mut gaps) = (&facts.cluster()?.ns, Vec::new());
    let Some(owner) = users(facts, &mut gaps)?.owner(pool) else {
        return gaps.pop().map_or(Ok(None), |unknown| Err(Gap::Unknown(unknown)));
    };
    let (path, value) = match (field, value.parse::<u32>()) {
        ("size", Ok(size)) => (format!("{}/replicated/size", owner.path), json!(size)),
        _ => (format!("{}/parameters/{field}", owner.path), json!(value)),
    };
    let differs =
        facts.whole(owner.kind, ns, owner.name)?.and_then(|it| it.pointer(&path)).is_some_and(|it| *it != value);
    let resource = match owner.kind {
        kind if kind == kinds::BLOCK_POOL => Resource::CephBlockPool,
        kind if kind == kinds::FILESYSTEM => Resource::CephFilesystem,
        _ => Resource::CephObjectStore,
    };
    let target = Target { resource, ns: ns.clone(), name: owner.name.to_owned() };
    Ok(differs.then(|| (target, Edit::JsonPatch(json!([{"op": "replace", "path": path, "value": value}])))))
}
