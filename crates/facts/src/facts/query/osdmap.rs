//! The OSD map, beyond [`crate::objects::ceph::OsdDump`].

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::Deserialize;

use crate::facts::{CephCommand, Facts, Gap};

pub(super) const READ_OLDEST: &str =
    concat!("unset CEPH_ARGS; exec python3 -I -c '", include_str!("oldest_osdmap.py"), "'");

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct OsdMapSettings {
    pub require_osd_release: String,
    pub erasure_code_profiles: BTreeMap<String, BTreeMap<String, String>>,
    /// Only from `ceph report`, as is the next.
    pub osd_sum_by_class: BTreeMap<String, ClassUsage>,
    osdmap_first_committed: Option<u64>,
    epoch: u64,
    modified: String,
    pools: Vec<PoolPgs>,
}

impl OsdMapSettings {
    pub fn modified(&self) -> Option<Timestamp> {
        self.modified.parse().ok()
    }

    /// The pools whose PGs were split, merged or moved for that in the last epochs.
    pub fn resized_pools(&self) -> impl Iterator<Item = i64> {
        const EPOCHS: u64 = 10;
        let is_recent =
            |epoch: &str| epoch.parse().is_ok_and(|it: u64| it > 0 && self.epoch.saturating_sub(it) <= EPOCHS);
        let resized = self.pools.iter().filter(move |it| {
            let has_target = it.pg_num != it.pg_num_target || it.pg_placement_num != it.pg_placement_num_target;
            let is_moved = has_target && is_recent(&it.last_change) && it.last_change != it.snap_epoch.to_string();
            is_moved || is_recent(&it.last_force_op_resend_prenautilus)
        });
        resized.map(|it| it.pool)
    }
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct PoolPgs {
    pool: i64,
    pg_num: u32,
    pg_num_target: u32,
    pg_placement_num: u32,
    pg_placement_num_target: u32,
    last_change: String,
    /// A snapshot changes the pool too.
    snap_epoch: u64,
    /// Every split and merge sets it.
    last_force_op_resend_prenautilus: String,
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct ClassUsage {
    pub kb: f64,
    pub kb_used: f64,
}

impl<'s> Facts<'s> {
    pub fn osdmap_settings(&self) -> Result<&'s OsdMapSettings, Gap> {
        self.ceph(CephCommand::OsdDump)
    }

    /// The epoch of the oldest osdmap that the mons keep.
    pub fn oldest_osdmap(&self) -> Result<u64, Gap> {
        match self.osdmap_settings()?.osdmap_first_committed {
            Some(epoch) => Ok(epoch),
            None => self.sample(super::OLDEST_OSDMAP, "").map(|[epoch]: &[u64; 1]| *epoch),
        }
    }
}
