//! Whether OSDs may stop.

use std::collections::BTreeSet;

use serde::Deserialize;

/// `ceph osd ok-to-stop`
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct OkToStop {
    pub ok_to_stop: bool,
    pub num_not_ok_pgs: u64,
    pub bad_become_inactive: Vec<String>,
    pub bad_already_inactive: Vec<String>,
    pub unknown_pgs: Vec<String>,
    /// Ceph's reason for refusing.
    pub reason: String,
}

impl OkToStop {
    /// How many PGs it objects to, if all of them are inactive already. Such a PG may be in `bad_become_inactive` too.
    pub fn only_inactive(&self) -> Option<usize> {
        let inactive = BTreeSet::from_iter(&self.bad_already_inactive);
        let has_no_other =
            self.unknown_pgs.is_empty() && self.bad_become_inactive.iter().all(|it| inactive.contains(it));
        (has_no_other && !inactive.is_empty() && inactive.len() as u64 == self.num_not_ok_pgs).then_some(inactive.len())
    }
}
