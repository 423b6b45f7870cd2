//! The OSD map, beyond [`crate::objects::ceph::OsdDump`].

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::facts::{CephCommand, Fact, Facts, Gap};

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
}

#[derive(Debug, Deserialize)]
#[non_exhaustive]
pub struct ClassUsage {
    pub kb: f64,
    pub kb_used: f64,
}

#[doc(hidden)]
impl<'s> Facts<'s> {
    pub fn osdmap_settings(&self) -> Result<&'s OsdMapSettings, Gap> {
        self.get(Fact::Ceph { ns: self.cluster()?.ns.clone(), command: CephCommand::OsdDump })
    }

    /// The epoch of the oldest osdmap that the mons keep.
    pub fn oldest_osdmap(&self) -> Result<u64, Gap> {
        match self.osdmap_settings()?.osdmap_first_committed {
            Some(epoch) => Ok(epoch),
            None => self.sample(super::OLDEST_OSDMAP, "").map(|[epoch]: &[u64; 1]| *epoch),
        }
    }
}
