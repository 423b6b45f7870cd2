//! A call of each function and method that has no type parameter.

use super::*;

async fn of_check() {
    let _ = check::Area::ALL;
}

async fn of_checks() {
    let _: Result<Option<check::Finding>, facts::Gap> = checks::ceph::bucket_quota_reached::of_obc(any::<&facts::Facts>(), any::<&objects::object_bucket::BucketClaim>());
    let _: Result<Option<check::Finding>, facts::Gap> = checks::ceph::endpoint_unreachable::of_store(any::<&facts::Facts>(), any::<&objects::rook::ObjectStore>());
    let _: Result<Vec<&objects::kube::Pod>, facts::Gap> = checks::ceph::support::gateways::clients(any::<&facts::Facts>(), any::<&objects::object_bucket::BucketClaim>());
    let _: Result<&facts::tables::PodRow, facts::Gap> = checks::ceph::support::gateways::ready_gateway(any::<&facts::Facts>(), any::<&str>());
    let _: Result<Option<&str>, facts::Gap> = checks::ceph::support::gateways::store_of(any::<&facts::Facts>(), any::<&objects::object_bucket::BucketClaim>());
    let _: bool = checks::common::inspections::is_unavailable(any::<&facts::Why>());
    let _: Result<BTreeSet<&str>, facts::Gap> = checks::common::namespaces::system_namespaces(any::<&facts::Facts>());
    let _: Result<Option<_>, facts::Gap> = checks::csi::rook_version(any::<&facts::Facts>());
    let _: check::Evidence = checks::csi::support::mounts::evidence(any::<&str>(), any::<&facts::query::Mount>());
    let _: Result<&[facts::query::Mount], facts::Gap> = checks::csi::support::mounts::on_node(any::<&facts::Facts>(), any::<&str>());
    let _: bool = checks::csi::support::mounts::works(any::<&facts::query::Mount>());
    let _: Result<Vec<(&objects::kube::Claim, &objects::kube::StorageClass)>, facts::Gap> = checks::csi::support::pending_pvcs::unprovisioned(any::<&facts::Facts>());
}

async fn of_diagnosis() {
    let _: Option<(_, _)> = diagnosis::owners::in_ceph_config(any::<&facts::Facts>(), any());
    let _: bool = diagnosis::owners::is_set_by_hand(any::<&objects::kube::Meta>(), any::<&[String]>());
    let _: &check::Text = diagnosis::owners::without_note(any::<&check::Text>());
}

async fn of_facts() {
    let _ = facts::CephCommand::ALL;
    let _: Result<&[facts::query::CephUser], facts::Gap> = facts::Facts::csi_users(any::<&facts::Facts>());
    let _: Result<&[facts::query::SettingChange], facts::Gap> = facts::Facts::setting_changes(any::<&facts::Facts>());
    let _: Result<&facts::query::RbdImage, facts::Gap> = facts::Facts::rbd_image(any::<&facts::Facts>(), any::<&str>());
    let _: Result<&[facts::query::OsdLatency], facts::Gap> = facts::Facts::osd_latencies(any::<&facts::Facts>());
    let _: Result<&facts::query::Process, facts::Gap> = facts::Facts::process(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>(), any::<&str>());
    let _: Result<&[String], facts::Gap> = facts::Facts::addresses(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>());
    let _: Result<&[facts::query::Mount], facts::Gap> = facts::Facts::mounts(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>());
    let _: Result<&facts::query::BucketStats, facts::Gap> = facts::Facts::bucket_stats(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>());
    let _: Result<&facts::query::ObjectUser, facts::Gap> = facts::Facts::object_user(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>());
    let _: Result<&facts::query::HttpResult, facts::Gap> = facts::Facts::request(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>());
    let _: _ = facts::Facts::events_at_hand(any::<&facts::Facts>());
    let _ = facts::Row::ALL;
    let _: Option<facts::access_log::Request> = facts::access_log::Request::parse(any::<&str>());
    let _: bool = facts::inspect::node::NodeOutput::is_in_use(any::<&facts::inspect::node::NodeOutput>(), any::<&str>());
    let _: facts::Kind = facts::kinds::of_target(any());
    let _ = facts::layout::Format::ALL;
    let _: Result<Vec<u8>, facts::Why> = facts::live::Live::get_from_service(any::<&facts::live::Live>(), any::<&str>(), any::<&str>(), any::<u16>(), any::<&str>()).await;
    let _: facts::query::BucketUsage = facts::query::BucketStats::usage(any::<&facts::query::BucketStats>());
    let _: facts::query::BucketUsage = facts::query::ObjectUser::usage(any::<&facts::query::ObjectUser>());
    let _: bool = facts::query::OsdLatency::is_slow(any::<&facts::query::OsdLatency>());
    let _: Option<(Vec<String>, String)> = facts::query::command(any::<&str>(), any::<&str>());
    let _: Option<&facts::query::CephUser> = facts::query::newest_user(any::<&[facts::query::CephUser]>(), any::<&str>());
    let _: bool = facts::tables::is_new_age(any::<&str>());
}

async fn of_fix() {
    let _: String = fix::hazard::Accept::name(any::<fix::hazard::Accept>());
}

async fn of_guard() {
    let _ = guard::policy::Hours::ALL_DAY;
}

async fn of_objects() {
    let _: _ = objects::ceph::OsdDump::blocklisted_ranges(any::<&objects::ceph::OsdDump>());
    let _: bool = objects::kube::Pod::is_restarting_after_boot(any::<&objects::kube::Pod>());
    let _: bool = objects::kube::Pod::is_starting(any::<&objects::kube::Pod>());
    let _: bool = objects::kube::Pod::uses_secret(any::<&objects::kube::Pod>(), any::<&str>());
    let _: bool = objects::kube::RoleRule::allows(any::<&objects::kube::RoleRule>(), any::<&str>(), any::<&str>(), any::<&str>());
}

async fn of_probe() {
    let _: Result<probe::Seen, facts::Why> = probe::Seen::parse(any::<&[u8]>());
    let _: Option<&facts::inspect::network::Interface> = probe::Seen::interface(any::<&probe::Seen>(), any::<&str>());
}

async fn of_redact() {
    let _: () = redact::string(any::<&mut String>());
}

async fn of_shell() {
    let _: bool = shell::Command::follows(any::<&shell::Command>());
    let _: &[_] = shell::Command::operations(any::<&shell::Command>());
    let _: Vec<String> = shell::Command::placeholders(any::<&shell::Command>());
    let _: shell::Command = shell::Command::untrusted(any::<shell::Command>());
    let _: bool = shell::Command::is_untrusted(any::<&shell::Command>());
    let _: Vec<String> = shell::lines_in(any::<&[shell::Command]>(), any::<lang::Lang>());
}

async fn of_state() {
    let _ = state::State::ALL;
}
