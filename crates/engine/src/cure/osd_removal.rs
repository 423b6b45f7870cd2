//! Commands that destroy an OSD. Each tests the OSD's uuid first: ids and device names are reused.

use super::commands::ceph_command;
use super::recovery::plugin;
use crate::action::Movement;
use crate::check::Text;
use crate::cluster::ceph::crush::room_on;
use crate::facts::{Cluster, Facts, Gap, both, optional};
use crate::movement::forecast;
use crate::objects::ceph::{CrushRule, Osd, OsdDump, OsdTree, Pool};
use crate::say;
use crate::shell::{Command, quoted};

/// OSDs whose removal nothing that was read speaks against.
pub(crate) struct Removal<'s> {
    cluster: &'s Cluster,
    pub osds: Vec<&'s Osd>,
    /// Too few failure domains are left for a pool, so that safe-to-destroy can never pass.
    pub needs_force: bool,
    movements: Vec<Movement>,
}

impl<'s> Removal<'s> {
    /// Of OSDs that are down.
    pub fn of(facts: &Facts<'s>, ids: &[i64]) -> Result<Option<Self>, Gap> {
        Self::new(facts, ids, down_osd)
    }

    /// Of an OSD that is up, if all others are too, and can take its data over.
    pub fn of_running(facts: &Facts<'s>, id: i64) -> Result<Option<Self>, Gap> {
        let running = |dump: &'s OsdDump, id| with_uuid(dump, id).filter(|_| dump.osds.iter().all(|it| it.up != 0));
        Ok(Self::new(facts, &[id], running)?.filter(|it| !it.needs_force))
    }

    fn new(facts: &Facts<'s>, ids: &[i64], find: fn(&'s OsdDump, i64) -> Option<&'s Osd>) -> Result<Option<Self>, Gap> {
        let maps = optional(both(both(facts.osd_dump(), facts.osd_tree()), facts.pools()));
        let (Some(((dump, tree), pools)), (rules, true)) =
            both(maps, both(optional(facts.crush_rules()), are_down_osds_redundant(facts)))?
        else {
            return Ok(None);
        };
        let Some(osds) = ids.iter().map(|id| find(dump, *id)).collect() else { return Ok(None) };
        let needs_force =
            pools.iter().any(|pool| rules.and_then(|rules| stays_undersized(pool, rules, tree, ids)) == Some(true));
        let movements = Vec::from_iter(ids.iter().map(|id| Movement::Remove(id.to_string())));
        // The precondition of the steps reads the same, in one round with their others. Where it is not known, they say so.
        let overfills = forecast(facts, &movements).is_ok_and(|it| it.fits() == Some(false));
        let removal = Self { cluster: facts.cluster()?, osds, movements, needs_force };
        Ok((!overfills).then_some(removal))
    }

    pub fn purge(&self) -> Vec<Command> {
        let purge = |osd: &&Osd| {
            let force = if self.needs_force { " --force" } else { "" };
            let purge = plugin(self.cluster, &format!("rook purge-osd {}{force}", osd.osd));
            let command = if_same_osd(self.cluster, osd, &purge).moving(self.movements.clone()).after_that();
            if self.needs_force { command } else { command.note("it waits until the OSD is safe to destroy") }
        };
        self.osds.iter().map(purge).collect()
    }

    /// Runs the command only while the ID is still that of the first OSD.
    pub fn guarded(&self, command: &str) -> Option<Command> {
        self.osds.first().map(|osd| if_same_osd(self.cluster, osd, command))
    }
}

/// Why the other OSDs cannot take the data of these over.
pub fn obstacle(facts: &Facts<'_>, ids: &[i64]) -> Result<Option<Text>, Gap> {
    let movements = Vec::from_iter(ids.iter().map(|id| Movement::Remove(id.to_string())));
    let (((tree, pools), rules), forecast) =
        both(both(both(facts.osd_tree(), facts.pools()), facts.crush_rules()), forecast(facts, &movements))?;
    let of_pool = |pool: &Pool| match stays_undersized(pool, rules, tree, ids) {
        Some(false) => None,
        Some(true) => Some(say!(
            "too few failure domains would be left for the {} replicas of pool {}: first add OSDs elsewhere",
            pool.size,
            pool.pool_name
        )),
        None => Some(say!("the CRUSH rule of pool {} is not understood", pool.pool_name)),
    };
    let unknown = || forecast.fits().is_none().then(|| say!("it is unknown whether the data fits on the other OSDs"));
    // The pool of the mgr comes first, and says least.
    Ok(pools.iter().rev().find_map(of_pool).or_else(|| forecast.obstacle()).or_else(unknown))
}

/// Whether the removal leaves too few failure domains for a pool. `None` if its rule is not known or not understood.
fn stays_undersized(pool: &Pool, rules: &[CrushRule], tree: &OsdTree, removed: &[i64]) -> Option<bool> {
    let rule = rules.iter().find(|rule| rule.rule_id == pool.crush_rule)?;
    let before = room_on(rule, tree, pool.size, |osd| !osd.is_down() || removed.contains(&osd.id))?;
    let after = room_on(rule, tree, pool.size, |osd| !osd.is_down() && !removed.contains(&osd.id))?;
    Some(before.osds != after.osds && after.copies < pool.size)
}

/// `ceph osd purge` for an OSD that is down.
pub(crate) fn purge_in_ceph(facts: &Facts<'_>, id: i64) -> Result<Option<Command>, Gap> {
    let cluster = facts.cluster()?;
    let purge = ceph_command(cluster, &format!("osd purge {id} --yes-i-really-mean-it"));
    Ok(optional(facts.osd_dump())?.and_then(|dump| down_osd(dump, id)).map(|osd| if_same_osd(cluster, osd, &purge)))
}

fn down_osd(dump: &OsdDump, id: i64) -> Option<&Osd> {
    with_uuid(dump, id).filter(|osd| osd.up == 0)
}

fn with_uuid(dump: &OsdDump, id: i64) -> Option<&Osd> {
    let is_uuid = |text: &str| text.len() == 36 && text.chars().all(|c| c.is_ascii_hexdigit() || c == '-');
    dump.osds.iter().find(|osd| osd.osd == id && is_uuid(&osd.uuid))
}

fn if_same_osd(cluster: &Cluster, osd: &Osd, command: &str) -> Command {
    let info = ceph_command(cluster, &format!("osd info {} -f json", osd.osd));
    let command = Command::destroys(format!("{info} | grep -q {} && {command}", osd.uuid));
    let command = command.moving([Movement::Remove(osd.osd.to_string())]);
    if cluster.external { command.on_external_ceph() } else { command }
}

/// BlueStore repeats its label at these offsets. A block is erased only if it holds this OSD's uuid.
pub fn erase_labels(device: &str, uuid: &str) -> String {
    let (device, block) = (quoted(device), "$((gib * 262144))");
    format!(
        "for gib in 0 1 10 100 1000; do if dd if={device} bs=4k count=1 skip={block} 2>/dev/null | grep -qa {uuid}; then dd if=/dev/zero of={device} bs=4k count=1 seek={block} conv=fsync,notrunc; fi; done"
    )
}

/// Whether Ceph shows that the OSDs which are down hold no data that the others lack.
fn are_down_osds_redundant(facts: &Facts<'_>) -> Result<bool, Gap> {
    let is_served = |state: &str| {
        let mut words = state.split('+');
        words.clone().any(|word| word == "active") && !words.any(|word| word == "stale" || word.ends_with("unfound"))
    };
    Ok(optional(facts.ceph_status())?.is_some_and(|status| {
        let states = &status.pgmap.pgs_by_state;
        // Without an active mgr the states are old.
        status.mgrmap.available
            && !states.is_empty()
            && states.iter().all(|it| is_served(&it.state_name))
            && status.health.raised("OBJECT_UNFOUND").is_none()
    }))
}

#[cfg(test)]
mod tests {
    #[cfg(target_os = "linux")]
    #[test]
    fn only_the_label_of_the_named_osd_is_erased() {
        const UUID: &str = "6a5c1f0e-0f1e-4f0a-9a55-8a4f8c7d2f11";
        let disk = tempfile::NamedTempFile::new().unwrap();
        let label = format!("bluestore block device\n{UUID}\n");
        std::fs::write(&disk, &label).unwrap();
        let after_erasing = |uuid: &str| {
            let script = super::erase_labels(disk.path().to_str().unwrap(), uuid);
            assert!(std::process::Command::new("sh").args(["-c", &script]).output().unwrap().status.success());
            std::fs::read(&disk).unwrap()
        };
        assert_eq!(after_erasing(&UUID.replace('6', "7")), label.as_bytes());
        assert_eq!(after_erasing(UUID), [0; 4096]);
    }
}
