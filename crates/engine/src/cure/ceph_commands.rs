//! Changes of Ceph that several checks advise.

use super::commands::{ceph, ceph_call};
use crate::action::CephTask;
use crate::action::{Mutation, Object};
use crate::cure::commands::ceph_task;
use crate::facts::Cluster;
use crate::hazard::Hazard;
use crate::operation::CephChange;
use crate::shell::{Command, Effect, quoted};

pub(crate) fn set_pool(cluster: &Cluster, pool: &str, field: &str, value: impl ToString) -> Command {
    ceph(cluster, CephChange::Pool { pool: pool.into(), field: field.into(), value: value.to_string() })
}

pub(crate) fn set_option(cluster: &Cluster, section: &str, name: &str, value: impl ToString) -> Command {
    ceph(cluster, CephChange::Config { section: section.into(), name: name.into(), value: Some(value.to_string()) })
}

/// Advice: for an erasure-coded pool only its profile tells which `min_size` is safe.
pub(crate) fn min_size_advice(effect: Effect, cluster: &Cluster, pool: &str, to: impl ToString) -> Command {
    ceph_call(effect, cluster, &format!("osd pool set {} min_size {}", quoted(pool), to.to_string()))
}

/// Rook checks the overall health, which omits muted codes. `skipUpgradeChecks` would also skip asking whether a daemon may stop.
pub(crate) fn mute_until_upgraded(cluster: &Cluster, code: &str) -> Command {
    ceph_task(cluster, CephTask::Mute(code.to_owned()))
}

pub(crate) fn restart_gateway(ns: &str, store: &str) -> Command {
    Mutation::Restart(Object::deployment(ns, &format!("rook-ceph-rgw-{store}-a"))).into()
}

pub(crate) fn mark_out(cluster: &Cluster, osd: &str) -> Command {
    ceph_call(Effect::Disrupts, cluster, &format!("osd out {osd}")).with_hazard(Hazard::LowerRedundancy)
}
