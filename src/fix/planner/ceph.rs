//! A change in Ceph as a step. The current value is read first: it confirms the fault, and gives the command that restores it.

use jiff::Timestamp;
use rookdoctor_knowledge::action::{self, CephTask, Mutation};
use serde_json::json;

use super::{Draft, Drafted, refuse};
use crate::checks::ceph::recent_crash::{FRESH, SETTLED};
use crate::cure::pool_users::users;
use crate::diagnosis::owners::in_ceph_config;
use crate::facts::{Cluster, Facts, Gap, kinds};
use crate::fix::hazard::Accept;
use crate::fix::restart::READY_WITHIN;
use crate::fix::words::run_ceph;
use crate::fix::{Act, Condition, Step};
use crate::objects::ceph::Crash;
use crate::operation::{CephChange, Edit};
use crate::say;

/// Five years, as for a NetworkFence.
const BLOCKED_SECONDS: &str = "157680000";

impl Draft<'_> {
    pub(super) fn ceph(&mut self, change: &CephChange) -> Drafted {
        let facts = self.facts;
        let words = |words: &[&str]| Some(words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>());
        let command = change.words();
        let with_value = |current: String| Some([&command[..command.len() - 1], &[current]].concat());
        let pool = |name: &str| facts.pools().map(|pools| pools.iter().find(|pool| pool.pool_name == name));
        let missing = |kind: &str, name: &str| Err(say!("{} {} does not exist", kind, name).into());
        let manual = || Err(say!("this needs human judgment").into());
        let mut guards = Vec::new();
        let inverse = match change {
            CephChange::Flag { set, flag, of } => {
                // Without noout an OSD that is down is marked out, and its data moves.
                let osds = if self.choice.is_own { self.left_by_earlier_fix(flag, of)? } else { Vec::new() };
                guards.extend(flag.contains("noout").then_some(Condition::OsdsUp { osds }));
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
                    return self.patch(&owner, &edit);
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
                self.describe(
                    say!("enable the application {} on pool {}", name, pool),
                    [say!("the pool's purpose is known only from Kubernetes; clients outside it are not visible")],
                    [say!("an rbd pool that was never initialized also needs: rbd pool init {}", pool)],
                );
                words(&["osd", "pool", "application", "disable", pool, name, "--yes-i-really-mean-it"])
            }
            // The value of a masked setting was not read, and could not be restored.
            CephChange::Config { section, .. } if section.contains([':', '/']) => return manual(),
            CephChange::Config { section, name, value } => {
                facts.ceph_cluster()?;
                // Rook does not remove an option from Ceph when it is removed from the CephCluster.
                let is_removed = self.plan.steps.iter().any(|step| {
matches!(&step.act, Act::Patch { object, after, .. }
                    if object.kind == kinds::CEPH_CLUSTER.kind && after["spec"]["cephConfig"][section].get(name).is_none())
});
                if let Some((cluster, edit)) = in_ceph_config(facts, change).filter(|_| !is_removed) {
                    return if value.is_some() {
                        self.patch(&cluster, &edit)
                    } else {
                        Err(say!("first remove {} from spec.cephConfig: Rook would set it again", name).into())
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
                    return Ok(());
                }
                words(&["osd", "blocklist", "range", "add", address, BLOCKED_SECONDS])
            }
            CephChange::Unblock { is_range: false, address } => {
                if !facts.osd_dump()?.blocklist.contains_key(address) {
                    return Ok(());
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
            CephChange::ArchiveCrash(id) => {
                self.guard_archive(id)?;
                None
            }
            CephChange::FailMgr => {
                // A mgr that hangs is failed too, so only a failover that nobody has chosen needs both.
                if self.choice.is_own {
                    guards.extend([Condition::MgrActive, Condition::StandbyMgr]);
                }
                self.interrupts([say!("metrics, the dashboard, the autoscaler and CephFS volume creation pause for a few seconds; reads and writes continue")]);
                self.describe(
say!("fail over to the standby mgr, which reloads its modules"),
[say!("the module may fail there as well: the fault may be in Ceph itself")],
[say!("if the module fails there too, the active mgr's log has its traceback: disable the module if it is not needed")],
);
                None
            }
        };
        if inverse.as_ref() == Some(&command) {
            return Ok(());
        }
        let step = Step { does: run_ceph(&command), guards, act: Act::Ceph { words: command, inverse } };
        let wait = Step::wait(say!("wait until {}", Condition::MgrActive.text()), Condition::MgrActive, READY_WITHIN);
        self.add([step].into_iter().chain((*change == CephChange::FailMgr).then_some(wait)));
        Ok(())
    }

    pub(super) fn ceph_task(&mut self, task: &CephTask) -> Drafted {
        let facts = self.facts;
        let words = task.words();
        let with_value = |current: f64| [&words[..words.len() - 1], &[format!("{current:.5}")]].concat();
        let osd = |id: i64| facts.osd_tree().map(|tree| tree.osds().find(|it| it.id == id));
        let inverse = match task {
            CephTask::CrushWeight { osd: id, .. } => osd(*id)?.map(|it| with_value(it.crush_weight)),
            CephTask::ResetWeight(id) => osd(*id)?.map(|it| with_value(it.reweight)),
            CephTask::DisableModule(name) => Some(["mgr", "module", "enable", name].map(str::to_owned).into()),
            CephTask::Mute(code) => Some(CephTask::Unmute(code.clone()).words()),
            _ => None,
        };
        if let CephTask::DisableModule(name) = task {
            let modules = facts.ceph_cluster()?.spec.all["mgr"]["modules"].as_array();
            if modules.into_iter().flatten().any(|it| it["name"] == **name && it["enabled"] == true) {
                return Err(say!("first disable {} in spec.mgr.modules: Rook would enable it again", name).into());
            }
        }
        let irreversible = match task {
            CephTask::Mute(_) => Some(say!("the upgrade that waits then begins, and cannot be rolled back")),
            CephTask::RepairPg(pg) => Some(say!("the repair overwrites the bad replicas of PG {}", pg)),
            CephTask::PurgeNewOsd(osd) => Some(say!("the ID and the key of osd.{} are removed for good", osd)),
            CephTask::RemoveOsdKey(osd) => Some(say!("the key of osd.{} is removed for good", osd)),
            _ => None,
        };
        irreversible.into_iter().for_each(|effect| self.plan.add_hazard(Accept::Irreversible, effect));
        self.add([Step::new(run_ceph(&words), Act::Ceph { words, inverse })]);
        Ok(())
    }

    /// Without an answer only flags that an earlier fix has left are unset. Returns the OSDs that they cover; none for all.
    fn left_by_earlier_fix(&mut self, flags: &str, of: &[String]) -> Drafted<Vec<i64>> {
        let osds = Vec::from_iter(of.iter().filter_map(|it| it.strip_prefix("osd.")?.parse().ok()));
        let is_left = |flag: &str| self.case.flags_left.contains(&[&[flag.to_owned()], of].concat().join(" "));
        refuse((!flags.split(',').all(is_left)).then(|| {
        say!("ask whoever set these flags whether they are still needed: this tool's journal does not show that it set them all")
    }))?;
        let all = self.choice.writes().into_iter().filter_map(|it| {
            if let Mutation::Ceph(CephChange::Flag { flag, .. }) = it { Some(flag.as_str()) } else { None }
        });
        let who = if of.is_empty() { say!("the whole cluster") } else { say!("{}", of.join(", ")) };
        self.describe(
            say!("unset {} for {}", Vec::from_iter(all).join(", "), who),
            [say!("an earlier fix by this tool set it and did not finish; anyone who now relies on it loses it")],
            [],
        );
        Ok(osds)
    }

    /// What may happen again is for a person to read first: the crash must be a day old, or an hour and its daemon healthy.
    fn guard_archive(&mut self, id: &str) -> Drafted {
        let crash = self.facts.crashes()?.iter().find(|it| it.crash_id == id);
        let Crash { entity_name: daemon, timestamp, .. } =
            crash.ok_or_else(|| say!("{} {} does not exist", "crash", id))?;
        let now = self.facts.now();
        let age = timestamp.parse().ok().map(|at: Timestamp| now.duration_since(at));
        refuse(
            age.is_none_or(|it| it <= SETTLED)
                .then(|| say!("{} crashed within the last hour, or at an unknown time: it may crash again", daemon)),
        )?;
        self.guard([Condition::MgrActive]);
        if age <= Some(FRESH) {
            let is_well = is_well(self.facts.cluster()?, daemon);
            self.guard([is_well.ok_or_else(|| {
                say!("{} crashed within the last day, and its current state cannot be read", daemon)
            })?]);
        }
        self.describe(
            match self.choice.writes().len() {
                1 => say!("archive the crash report for {}", daemon),
                count => say!("archive the {} crash reports for {}", count, daemon),
            },
            [
                say!("a report cannot be unarchived; `ceph crash info` shows it for a year"),
                say!("read it first: its backtrace may be the only record of what happened"),
            ],
            [say!("if it crashes again, search the Ceph tracker for the assertion in `ceph crash info`")],
        );
        Ok(())
    }
}

/// The condition for a daemon to be healthy, if it can be checked.
fn is_well(cluster: &Cluster, daemon: &str) -> Option<Condition> {
    let (kind, id) = daemon.split_once('.')?;
    match kind {
        "osd" => Some(Condition::OsdsUp { osds: vec![id.parse().ok()?] }),
        "mon" => Some(Condition::MonIn { mon: id.to_owned() }),
        "mgr" | "mds" => Some(Condition::PodWell {
            ns: cluster.ns.clone(),
            label: format!("ceph_daemon_type={kind},ceph_daemon_id={id}"),
            node: None,
            instead_of: Vec::new(),
        }),
        _ => None,
    }
}

/// The same change in the Rook resource, if that sets the field to another value: Rook would write it back.
fn in_owner(facts: &Facts<'_>, pool: &str, field: &str, value: &str) -> Result<Option<(action::Object, Edit)>, Gap> {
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
    let target = action::Object::new(&owner.kind.resource(), ns, owner.name);
    Ok(differs.then(|| (target, Edit::JsonPatch(json!([{"op": "replace", "path": path, "value": value}])))))
}
