//! The actions, one file each. The doc comment of an action is its page.

use serde_json::{Value, json};

use super::role::{self, OPERATOR, Restart, Role};
use super::{Action, CephTask, Kind, Mutation, Object, Precondition, Scope, Terms};
use crate::operation::allowlist::is_allowed_in_ceph;
use crate::operation::{CephChange, Edit, Resource};

/// Declares the action of a file. Its function `terms` tells which writes it accepts.
macro_rules! action {
    ($(#[doc = $doc:literal])+ cured: $cured:expr, examples: [$($example:expr),+ $(,)?],) => {
        $(#[doc = $doc])+
        pub(super) const ACTION: Action = Action {
            module: module_path!(),
            page: concat!($($doc, "\n"),+),
            cured: $cured,
            examples: || vec![$($example),+],
            terms,
        };
    };
}

mod archive_crash;
mod cordon_node;
mod create_object;
mod create_subvolume_group;
mod delete_leftover;
mod disable_rook_module;
mod drain_node;
mod fail_mgr;
mod mark_osd_in;
mod mute_warning;
mod open_editor;
mod purge_new_osd;
mod recreate_pvc;
mod recreate_storage_class;
mod remove_multus_shim;
mod remove_osd_key;
mod remove_taint;
mod repair_pg;
mod repeer_pg;
mod restart_application;
mod restart_ceph_daemon;
mod restart_controller;
mod restart_node_agent;
mod restart_node_plugin;
mod restart_ovs;
mod reweight_osd;
mod roll_back_workload;
mod scale;
mod set_ceph_option;
mod set_csi_caps;
mod set_field;
mod set_filesystem;
mod set_full_ratio;
mod set_osd_flag;
mod set_pool_quota;
mod set_pool_replicas;
mod tag_pool;
mod unblock_client;
mod unmute_warning;
mod upgrade;

pub(super) const ALL: &[Action] = &[
    set_field::ACTION,
    open_editor::ACTION,
    scale::ACTION,
    cordon_node::ACTION,
    drain_node::ACTION,
    remove_taint::ACTION,
    restart_ceph_daemon::ACTION,
    restart_controller::ACTION,
    restart_node_agent::ACTION,
    restart_ovs::ACTION,
    restart_node_plugin::ACTION,
    restart_application::ACTION,
    roll_back_workload::ACTION,
    create_object::ACTION,
    recreate_storage_class::ACTION,
    recreate_pvc::ACTION,
    delete_leftover::ACTION,
    remove_multus_shim::ACTION,
    set_osd_flag::ACTION,
    set_full_ratio::ACTION,
    set_pool_replicas::ACTION,
    set_pool_quota::ACTION,
    tag_pool::ACTION,
    set_ceph_option::ACTION,
    mark_osd_in::ACTION,
    reweight_osd::ACTION,
    purge_new_osd::ACTION,
    remove_osd_key::ACTION,
    create_subvolume_group::ACTION,
    set_filesystem::ACTION,
    unblock_client::ACTION,
    set_csi_caps::ACTION,
    archive_crash::ACTION,
    fail_mgr::ACTION,
    disable_rook_module::ACTION,
    mute_warning::ACTION,
    unmute_warning::ACTION,
    repair_pg::ACTION,
    repeer_pg::ACTION,
    upgrade::ACTION,
];

/// The namespace in examples.
const NS: &str = "rook-ceph";

/// An example, by the arguments after `ceph`.
fn ceph(arguments: &str) -> Mutation {
    Mutation::Ceph(CephChange::parse(&Vec::from_iter(arguments.split(' '))).unwrap_or(CephChange::FailMgr))
}

fn can_stop(Restart { role, daemon, .. }: Restart) -> Option<Precondition> {
    match role {
        Role::Mon => Some(Precondition::MonCanStop(daemon)),
        Role::Osd => Some(Precondition::OsdsCanStop(vec![daemon])),
        _ => None,
    }
}

/// A name alone does not prove that a controller recreates a pod.
fn is_recreated(restart: &Restart) -> Option<Precondition> {
    match &restart.scope {
        Scope::Pod(pod) if !pod.name.starts_with("rook-") => Some(Precondition::IsRecreated(pod.clone())),
        _ => None,
    }
}

fn operator_can_start(write: &Mutation) -> impl Iterator<Item = Precondition> {
    write
        .starts_operator()
        .then_some([Precondition::OperatorCanStart, Precondition::KeepsNodePlugins, Precondition::OperatorHasCrds])
        .into_iter()
        .flatten()
        .chain(write.starts_csi_operator().then_some(Precondition::CsiOperatorCanStart))
}
