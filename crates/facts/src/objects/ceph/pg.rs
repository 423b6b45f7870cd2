//! Placement groups.

use serde::Deserialize;

use super::PgState;

/// `ceph pg dump pgs_brief`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct PgDump {
    pub pg_stats: Vec<Pg>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Pg {
    /// `2.1f`: the pool, and a number.
    pub pgid: String,
    /// `active+clean`
    pub state: String,
    /// The OSDs that serve it now. An unfilled slot holds a number that no OSD has.
    pub acting: Vec<i64>,
    /// The OSDs that CRUSH chooses for it.
    pub up: Vec<i64>,
}

impl Pg {
    pub fn state(&self) -> PgState {
        PgState { state_name: self.state.clone(), count: 1 }
    }

    pub fn pool(&self) -> Option<i64> {
        self.pgid.split('.').next()?.parse().ok()
    }
}
