//! The Rook operator.

pub mod ceph_option_unknown;
pub mod deletion_blocked;
pub mod detect_version_failing;
pub mod do_not_reconcile_left;
pub mod errors_repeated;
pub mod guard_stopped;
pub mod namespace_not_watched;
pub mod operator_cannot_reach_mons;
pub mod operator_config_ignored;
pub mod operator_crashing;
pub mod operator_down;
pub mod operator_rights_or_crds_stale;
pub mod planned_work_open;
pub mod reconcile_failing;
pub mod reconcile_stalled;
pub mod reference_dangling;
pub mod resource_forgotten;
pub mod two_operators;
pub mod version_unsupported;
