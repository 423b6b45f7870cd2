//! Code for this area's checks that is not itself a check.

pub(crate) mod clocks;
pub(crate) mod cni_files;
pub(crate) mod externally_killed;
pub(crate) mod gone_host;
pub(crate) mod labels;
pub(crate) mod old_pod;
pub(crate) mod other_chart;
pub(crate) mod requests;
pub(crate) mod scheduler;
pub(crate) mod slow_mons;
pub(crate) mod slow_osds;
pub(crate) mod unreachable;
