//! The fixes, one file each: a pure function from facts and a finding to a plan.

pub mod archive_crashes;
pub mod attachment_missing;
mod cancel_cleanup;
pub mod csi_addons_ports;
pub mod delete_webhook;
pub mod enable_application;
pub mod fail_over_mgr;
pub mod known_cure;
pub mod nad_routes;
mod of_ceph_change;
pub(crate) mod of_operations;
mod of_restart;
pub mod raise_memory_limit;
pub mod reconcile_again;
pub mod release_addresses;
mod remove_shim;
pub mod restart_kube_ovn;
pub mod restart_multus;
pub mod restart_node_plugin;
pub mod restart_operator;
pub mod restart_ovs;
pub mod rewrite_csi_config;
mod roll_back_daemon;
mod roll_back_operator;
pub mod unset_flags;
pub mod update_toolbox;

use super::Fix;
use super::reach::Reach;
use crate::check::Check;
use crate::checks::{access, ceph, csi, img, net, node, opr, osd, ovn};

/// Which plan repairs what a check finds, where that is safe, and how far that goes at most.
static ALL: &[(&Check, Fix, Reach)] = &[
    (&access::webhook_dead::CHECK, delete_webhook::plan, delete_webhook::REACH),
    (&node::memory_limit_too_small::CHECK, raise_memory_limit::plan, raise_memory_limit::REACH),
    (&net::multus_init_crash::CHECK, restart_multus::plan, restart_multus::REACH),
    (&net::multus_daemon_down::CHECK, restart_multus::plan, restart_multus::REACH),
    (&net::multus_unauthorized::CHECK, restart_multus::plan, restart_multus::REACH),
    (&net::nad_default_route::CHECK, nad_routes::plan, nad_routes::REACH),
    (&net::nad_gateway::CHECK, nad_routes::plan, nad_routes::REACH),
    (&net::address_leak::CHECK, release_addresses::plan, release_addresses::REACH),
    (&net::attachment_missing::CHECK, attachment_missing::plan, attachment_missing::REACH),
    (&ovn::ovs_ovn_unhealthy::CHECK, restart_ovs::plan, restart_ovs::REACH),
    (&ovn::kube_ovn_cni_unhealthy::CHECK, restart_kube_ovn::plan, restart_kube_ovn::REACH),
    (&ovn::kube_ovn_controller_unhealthy::CHECK, restart_kube_ovn::plan, restart_kube_ovn::REACH),
    (&ovn::stale_after_reboot::CHECK, restart_ovs::plan, restart_ovs::REACH),
    (&opr::reconcile_stalled::CHECK, restart_operator::plan, restart_operator::REACH),
    (&opr::resource_forgotten::CHECK, restart_operator::plan, restart_operator::REACH),
    (&opr::do_not_reconcile_left::CHECK, reconcile_again::plan, reconcile_again::REACH),
    (&osd::osd_flags_left::CHECK, unset_flags::plan, unset_flags::REACH),
    (&ceph::pool_application_missing::CHECK, enable_application::plan, enable_application::REACH),
    (&ceph::mgr_module_error::CHECK, fail_over_mgr::plan, fail_over_mgr::REACH),
    (&ceph::recent_crash::CHECK, archive_crashes::plan, archive_crashes::REACH),
    (&csi::csi_addons_port_conflict::CHECK, csi_addons_ports::plan, csi_addons_ports::REACH),
    (&csi::driver_not_registered::CHECK, restart_node_plugin::plan, restart_node_plugin::REACH),
    (&csi::cluster_config_stale::CHECK, rewrite_csi_config::plan, rewrite_csi_config::REACH),
    (&img::toolbox_stale::CHECK, update_toolbox::plan, update_toolbox::REACH),
];

/// The fix of a check, if it has one.
pub fn fix(check: &Check) -> Option<Fix> {
    ALL.iter().find(|(of, ..)| *of == check).map(|(_, fix, _)| *fix)
}

/// The fix that `guard` applies, which stays within the [`reach`] of the check.
pub(crate) fn unattended_fix(check: &Check) -> Option<Fix> {
    match check.code {
        "OVN002" | "OVN007" => Some(restart_ovs::one_pod_plan),
        _ => fix(check),
    }
}

/// How far the fix of a check goes at most.
pub fn reach(check: &Check) -> Option<Reach> {
    ALL.iter().find(|(of, ..)| *of == check).map(|(.., reach)| *reach)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_plan_is_bypassed_unless_it_only_lacks_an_answer() {
        let unguarded =
            ALL.iter().map(|(check, ..)| check.code).filter(|code| !crate::operation::OWN_GUARDS.contains(code));
        assert_eq!(unguarded.collect::<Vec<_>>(), ["OSD011", "CEPH002"]);
    }
}
