//! A call of each function and method, and the type of each constant.

use super::*;

async fn of_capture() {
    let _: anyhow::Result<capture::Captured> = capture::capture(any::<&facts::live::Live>(), any::<&capture::Plan>(), any::<capture::Progress>()).await;
    let _: Result<u64, capture::pack::PackError> = capture::pack::Place::fill(any::<capture::pack::Place>(), any::<&facts::archive::Tree>(), any::<Timestamp>(), any::<&std::sync::atomic::AtomicBool>());
    let _: std::io::Result<()> = capture::pack::write_private(any::<&std::path::Path>(), any::<&[u8]>());
}

async fn of_check() {
    let _: &[check::Area] = check::Area::ALL;
    let _: () = check::Remedy::edit_steps(any::<&mut check::Remedy>(), any::<fn(&mut Vec<shell::Command>)>());
}

async fn of_checks() {
    let _: &&[&check::Check] = &checks::ALL;
    let _: &[(&str, &str)] = checks::RETIRED;
    let _: Result<Option<check::Finding>, facts::Gap> = checks::ceph::endpoint_unreachable::of_obc(any::<&facts::Facts>(), any::<&objects::rook::ObjectStore>(), any::<&objects::object_bucket::BucketClaim>());
    let _: &str = checks::ceph::mgr_module_error::FAILED;
    let _: BTreeMap<&str, u32> = checks::ceph::pools_of(any::<std::vec::IntoIter<&str>>(), any::<&[objects::ceph::Pool]>());
    let _: jiff::SignedDuration = checks::ceph::recent_crash::FRESH;
    let _: &str = checks::ceph::recent_crash::MODULES;
    let _: jiff::SignedDuration = checks::ceph::recent_crash::SETTLED;
    let _: &str = checks::ceph::recent_crash::UNIDENTIFIED;
    let _: Option<checks::common::host_loss::HostLoss> = checks::common::host_loss::host_loss(any::<&objects::ceph::Pool>(), any::<&[objects::ceph::CrushRule]>(), any::<&objects::ceph::OsdTree>(), any::<&objects::ceph::OsdDf>());
    let _: usize = checks::common::node_mounts::NODES;
    let _: &str = checks::common::operator::DO_NOT_RECONCILE;
    let _: &str = checks::common::operator::OPERATOR;
    let _: &str = checks::common::operator::OPERATOR_CONFIG;
    let _: checks::csi::cluster_config_stale::Layout = checks::csi::cluster_config_stale::CLASSIC;
    let _: bool = checks::csi::csi_addons_port_conflict::knows_ports(any::<(u32, u32, u32)>());
    let _: Result<Option<(u32, u32, u32)>, facts::Gap> = checks::csi::rook_version(any::<&facts::Facts>());
    let _: check::Remedy = checks::csi::support::clash::Clash::off_host_network(any::<&checks::csi::support::clash::Clash>(), any::<check::Remedy>(), any::<&str>(), any::<Option<(u32, u32, u32)>>());
    let _: check::Remedy = checks::csi::support::clash::Clash::without_liveness(any::<&checks::csi::support::clash::Clash>(), any::<&str>(), any::<Option<(u32, u32, u32)>>());
    let _: &[(&str, &str)] = checks::img::DAEMONS;
    let _: &str = checks::img::rook_versions_mixed::LABEL;
    let _: BTreeSet<(u32, u32, u32)> = checks::img::running(any::<&objects::rook::CephCluster>());
    let _: &str = checks::img::toolbox_stale::TOOLBOX;
    let _: &str = checks::mon::ENDPOINTS;
    let _: Result<checks::node::Boots, facts::Gap> = checks::node::boots(any::<&facts::Facts>(), any::<fn(&str) -> bool>());
    let _: (u32, u32) = checks::node::kernel_too_old::QUOTAS;
    let _: &str = checks::opr::guard_stopped::STOPPED;
    let _: bool = checks::opr::version_unsupported::is_older(any::<&str>(), any::<(u32, u32)>());
    let _: Option<((u32, u32), (u32, u32))> = checks::opr::version_unsupported::needs(any::<&str>());
    let _: Option<(u32, u32)> = checks::opr::version_unsupported::newest_for(any::<&str>());
    let _: Option<((u32, u32), (u32, u32))> = checks::opr::version_unsupported::requirements(any::<(u32, u32)>());
    let _: &str = checks::ovn::kube_ovn_controller_unhealthy::CONTROLLER;
    let _: jiff::SignedDuration = checks::ovn::kube_ovn_controller_unhealthy::LEADERLESS;
}

async fn of_cli() {
    let _: anyhow::Result<String> = cli::Shell::script(any::<cli::Shell>());
    let _: Result<cli::Invocation, _> = cli::parse_invocation(any::<Vec<std::ffi::OsString>>());
}

async fn of_commands() {
    let _: Result<exit::Exit, exit::Failed> = commands::run_invocation(any::<&cli::Invocation>(), any::<&screen::Screen>());
}

async fn of_completion() {
    let _: anyhow::Result<String> = completion::answer(any::<&[std::ffi::OsString]>());
    let _: anyhow::Result<String> = completion::man();
}

async fn of_diagnosis() {
    let _: _ = diagnosis::Diagnosis::degraded(any::<&diagnosis::Diagnosis>());
    let _: bool = diagnosis::Diagnosis::is_without_kubernetes(any::<&diagnosis::Diagnosis>());
    let _: bool = diagnosis::Diagnosis::is_unexplained(any::<&diagnosis::Diagnosis>(), any::<usize>());
    let _: &str = diagnosis::decisions::CONFIG_MAP;
    let _: &str = diagnosis::decisions::KEY;
    let _: Vec<diagnosis::Diagnosis> = diagnosis::diagnose(any::<&dyn facts::Source>(), any::<&[&check::Check]>(), any::<&diagnosis::Scope>(), any::<diagnosis::Progress>()).await;
    let _: Vec<diagnosis::Diagnosis> = diagnosis::diagnose_since(any::<&dyn facts::Source>(), any::<Option<&dyn facts::Source>>(), any::<&[&check::Check]>(), any::<&diagnosis::Scope>(), any::<diagnosis::Progress>()).await;
    let _: Option<(rookdoctor_knowledge::operation::Target, rookdoctor_knowledge::operation::Edit)> = diagnosis::owners::in_ceph_config(any::<&facts::Facts>(), any::<&rookdoctor_knowledge::operation::CephChange>());
}

async fn of_engine_hazards() {
    let _: Value = rookdoctor_engine::hazards::effective(any::<&facts::Facts>(), any::<&[String]>(), any::<&Value>());
    let _: bool = rookdoctor_engine::hazards::is_running(any::<&str>(), any::<&objects::rook::CephCluster>());
    let _: bool = rookdoctor_engine::hazards::takes_blank_disks(any::<&objects::rook::Storage>());
}

async fn of_examples() {
    let _: &&[examples::Example] = &examples::ALL;
}

async fn of_facts() {
    let _: &[facts::CephCommand] = facts::CephCommand::ALL;
    let _: bool = facts::Facts::is_without_kubernetes(any::<&facts::Facts>());
    let _: &facts::hosts::Corosync = facts::Facts::corosync(any::<&facts::Facts>());
    let _: Result<&facts::query::OsdMapSettings, facts::Gap> = facts::Facts::osdmap_settings(any::<&facts::Facts>());
    let _: Result<u64, facts::Gap> = facts::Facts::oldest_osdmap(any::<&facts::Facts>());
    let _: Result<&Vec<facts::query::OsdLatency>, facts::Gap> = facts::Facts::osd_perf(any::<&facts::Facts>());
    let _: Result<&facts::query::usage::Df, facts::Gap> = facts::Facts::df(any::<&facts::Facts>());
    let _: Result<&Vec<facts::query::usage::PoolIo>, facts::Gap> = facts::Facts::pool_io(any::<&facts::Facts>());
    let _: Result<&Vec<facts::query::usage::ImageIo>, facts::Gap> = facts::Facts::image_io(any::<&facts::Facts>());
    let _: Result<&Vec<facts::query::usage::CephFsClient>, facts::Gap> = facts::Facts::cephfs_io(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>());
    let _: Result<&Vec<facts::query::usage::OsdSample>, facts::Gap> = facts::Facts::osd_sample(any::<&facts::Facts>());
    let _: Result<f64, facts::Gap> = facts::Facts::throttling(any::<&facts::Facts>(), any::<&facts::tables::PodRow>());
    let _: Result<&facts::query::usage::SpaceSample, facts::Gap> = facts::Facts::space(any::<&facts::Facts>(), any::<u32>(), any::<Option<&str>>());
    let _: Result<&Vec<facts::query::BucketStats>, facts::Gap> = facts::Facts::buckets(any::<&facts::Facts>(), any::<&facts::tables::PodRow>());
    let _: Vec<([&str; 3], &facts::Log)> = facts::Facts::logs_at_hand(any::<&facts::Facts>());
    let _: &str = facts::MALFORMED;
    let _: &str = facts::NOT_CAPTURED;
    let _: &str = facts::NOT_WHOLE;
    let _: &str = facts::NO_VERSION;
    let _: usize = facts::OPEN_AT_MOST;
    let _: &[facts::Row] = facts::Row::ALL;
    let _: _ = facts::Source::fetch(any::<&dyn facts::Source>(), any::<&facts::Fact>());
    let _: Timestamp = facts::Source::now(any::<&dyn facts::Source>());
    let _: facts::Cost = facts::Source::cost(any::<&dyn facts::Source>());
    let _: () = facts::Source::clusters(any::<&dyn facts::Source>(), any::<&[facts::Cluster]>());
    let _: Option<String> = facts::Source::server_version(any::<&dyn facts::Source>());
    let _: Option<&facts::Cluster> = facts::Source::implied(any::<&dyn facts::Source>());
    let _: Option<&facts::bundle::Bundle> = facts::Source::recorded(any::<&dyn facts::Source>());
    let _: &str = facts::access_log::OPEN;
    let _: bool = facts::access_log::Request::is_miss(any::<&facts::access_log::Request>());
    let _: bool = facts::access_log::Request::has_failed(any::<&facts::access_log::Request>());
    let _: usize = facts::archive::LOG_BYTES;
    let _: std::io::Result<facts::archive::Tree> = facts::archive::Tree::folder(any::<&std::path::Path>());
    let _: usize = facts::bundle::LOG_LINES;
    let _: &str = facts::inspect::DNS_NAME;
    let _: &str = facts::inspect::MARK;
    let _: u32 = facts::inspect::SECONDS;
    let _: &[facts::Kind] = facts::kinds::ALL;
    let _: facts::Kind = facts::kinds::BLOCK_POOL;
    let _: facts::Kind = facts::kinds::BUCKET_CLAIM;
    let _: facts::Kind = facts::kinds::BUCKET_NOTIFICATION;
    let _: facts::Kind = facts::kinds::BUCKET_TOPIC;
    let _: facts::Kind = facts::kinds::CEPH_CLIENT;
    let _: facts::Kind = facts::kinds::CEPH_CLUSTER;
    let _: facts::Kind = facts::kinds::CEPH_CONNECTION;
    let _: facts::Kind = facts::kinds::CILIUM_NODE;
    let _: facts::Kind = facts::kinds::CLAIM;
    let _: facts::Kind = facts::kinds::CLIENT_PROFILE;
    let _: facts::Kind = facts::kinds::CLIENT_PROFILE_MAPPING;
    let _: facts::Kind = facts::kinds::CLUSTER_ROLE;
    let _: facts::Kind = facts::kinds::CLUSTER_ROLE_BINDING;
    let _: facts::Kind = facts::kinds::CONFIG_MAP;
    let _: facts::Kind = facts::kinds::CONTROLLER_REVISION;
    let _: facts::Kind = facts::kinds::COSI_DRIVER;
    let _: facts::Kind = facts::kinds::CSI_ADDONS_NODE;
    let _: facts::Kind = facts::kinds::CSI_DRIVER;
    let _: facts::Kind = facts::kinds::CSI_NODE;
    let _: facts::Kind = facts::kinds::DAEMON_SET;
    let _: facts::Kind = facts::kinds::DEFINITION;
    let _: facts::Kind = facts::kinds::DEPLOYMENT;
    let _: facts::Kind = facts::kinds::DISCOVERY_RESULT;
    let _: facts::Kind = facts::kinds::DISRUPTION_BUDGET;
    let _: facts::Kind = facts::kinds::DRIVER;
    let _: facts::Kind = facts::kinds::ENDPOINT_SLICE;
    let _: facts::Kind = facts::kinds::EVENT;
    let _: facts::Kind = facts::kinds::FILESYSTEM;
    let _: facts::Kind = facts::kinds::FILESYSTEM_MIRROR;
    let _: facts::Kind = facts::kinds::IP_POOL;
    let _: facts::Kind = facts::kinds::IP_RESERVATION;
    let _: facts::Kind = facts::kinds::JOB;
    let _: facts::Kind = facts::kinds::LEASE;
    let _: facts::Kind = facts::kinds::MUTATING_WEBHOOKS;
    let _: facts::Kind = facts::kinds::NAMESPACE;
    let _: facts::Kind = facts::kinds::NETWORK_ATTACHMENT;
    let _: facts::Kind = facts::kinds::NETWORK_FENCE;
    let _: facts::Kind = facts::kinds::NETWORK_POLICY;
    let _: facts::Kind = facts::kinds::NFS;
    let _: facts::Kind = facts::kinds::NODE;
    let _: facts::Kind = facts::kinds::NVMEOF_GATEWAY;
    let _: facts::Kind = facts::kinds::OBJECT_BUCKET;
    let _: facts::Kind = facts::kinds::OBJECT_REALM;
    let _: facts::Kind = facts::kinds::OBJECT_STORE;
    let _: facts::Kind = facts::kinds::OBJECT_ZONE;
    let _: facts::Kind = facts::kinds::OBJECT_ZONE_GROUP;
    let _: &[facts::Kind] = facts::kinds::ON_DEMAND;
    let _: facts::Kind = facts::kinds::OPERATOR_CONFIG;
    let _: &[facts::Kind] = facts::kinds::OPTIONAL;
    let _: facts::Kind = facts::kinds::PERSISTENT_VOLUME;
    let _: facts::Kind = facts::kinds::POD;
    let _: facts::Kind = facts::kinds::PROVIDER_NETWORK;
    let _: facts::Kind = facts::kinds::RADOS_NAMESPACE;
    let _: facts::Kind = facts::kinds::RBD_MIRROR;
    let _: facts::Kind = facts::kinds::REPLICA_SET;
    let _: facts::Kind = facts::kinds::RESOURCE_QUOTA;
    let _: facts::Kind = facts::kinds::ROLE;
    let _: facts::Kind = facts::kinds::ROLE_BINDING;
    let _: facts::Kind = facts::kinds::SERVICE;
    let _: facts::Kind = facts::kinds::SERVICE_ACCOUNT;
    let _: facts::Kind = facts::kinds::STORAGE_CLASS;
    let _: facts::Kind = facts::kinds::STORE_ACCOUNT;
    let _: facts::Kind = facts::kinds::STORE_USER;
    let _: facts::Kind = facts::kinds::SUBNET;
    let _: facts::Kind = facts::kinds::SUBVOLUME_GROUP;
    let _: facts::Kind = facts::kinds::VALIDATING_WEBHOOKS;
    let _: facts::Kind = facts::kinds::VOLUME_ATTACHMENT;
    let _: facts::Kind = facts::kinds::VOLUME_SNAPSHOT;
    let _: facts::Kind = facts::kinds::VPC;
    let _: facts::Kind = facts::kinds::of_target(any::<&rookdoctor_knowledge::operation::Target>());
    let _: &[facts::layout::Format] = facts::layout::Format::ALL;
    let _: &str = facts::layout::KNOWN;
    let _: &str = facts::manifest::MANIFEST;
    let _: u64 = facts::manifest::SCHEMA;
    let _: facts::overlay::Kept = facts::overlay::Kept::new(any::<&dyn facts::Source>());
    let _: facts::overlay::Overlay = facts::overlay::Overlay::new(any::<&dyn facts::Source>(), any::<Vec<(facts::Kind, &Value)>>());
    let _: &str = facts::pieces::KNOWN;
    let _: u32 = facts::query::SECONDS;
    let _: facts::query::SettingChange = facts::query::SettingChange::new(any::<Timestamp>(), any::<facts::query::SettingKind>(), any::<&str>(), any::<&str>(), any::<[Option<String>; 2]>());
    let _: bool = facts::query::is_ceph_command(any::<&str>());
    let _: u32 = facts::query::seconds(any::<&str>(), any::<&str>());
    let _: facts::query::usage::Io = facts::query::usage::Io::new(any::<facts::query::usage::Rate>(), any::<facts::query::usage::Rate>());
    let _: facts::query::usage::Io = facts::query::usage::Io::plus(any::<facts::query::usage::Io>(), any::<facts::query::usage::Io>());
    let _: facts::query::usage::Rate = facts::query::usage::Io::total(any::<facts::query::usage::Io>());
    let _: facts::query::usage::Io = facts::query::usage::PoolIo::client(any::<&facts::query::usage::PoolIo>());
    let _: facts::query::usage::Io = facts::query::usage::PoolIo::recovery(any::<&facts::query::usage::PoolIo>());
    let _: facts::query::usage::Rate = facts::query::usage::Rate::new(any::<f64>(), any::<f64>());
    let _: facts::query::usage::Rate = facts::query::usage::Rate::plus(any::<facts::query::usage::Rate>(), any::<facts::query::usage::Rate>());
    let _: bool = facts::tables::PodRow::has_started_within(any::<&facts::tables::PodRow>(), any::<jiff::SignedDuration>());
}

async fn of_fix() {
    let _: std::io::Result<fix::journal::Ended> = fix::apply::Applying::run(any::<&fix::apply::Applying>(), any::<&fix::journal::Journal>()).await;
    let _: std::io::Result<fix::journal::Ended> = fix::apply::Applying::carry_out(any::<&fix::apply::Applying>(), any::<&mut fix::apply::Lease>()).await;
    let _: Duration = fix::apply::HELD_FOR;
    let _: Vec<check::Text> = fix::apply::refusals(any::<&dyn facts::Source>(), any::<&facts::Cluster>(), any::<&[&fix::Condition]>()).await;
    let _: fix::condition::Held = fix::condition::Held::when(any::<bool>(), any::<fn() -> check::Text>());
    let _: std::io::Result<String> = fix::journal::Entry::line(any::<&fix::journal::Entry>());
    let _: std::io::Result<fix::journal::Journal> = fix::journal::Journal::of_user();
    let _: std::io::Result<Option<fix::running::Running>> = fix::journal::Journal::run(any::<&fix::journal::Journal>(), any::<&str>());
    let _: std::io::Result<()> = fix::journal::Journal::write(any::<&fix::journal::Journal>(), any::<&str>(), any::<Timestamp>(), any::<fix::journal::What>());
    let _: std::io::Result<fix::journal::History> = fix::journal::Journal::history(any::<&fix::journal::Journal>());
    let _: _ = fix::journal::Trail::add(any::<&dyn fix::journal::Trail>(), any::<&str>(), any::<Timestamp>(), any::<fix::journal::What>());
    let _: fix::reach::Reach = fix::plans::archive_crashes::REACH;
    let _: fix::reach::Reach = fix::plans::attachment_missing::REACH;
    let _: fix::reach::Reach = fix::plans::csi_addons_ports::REACH;
    let _: fix::reach::Reach = fix::plans::delete_webhook::REACH;
    let _: fix::reach::Reach = fix::plans::enable_application::REACH;
    let _: fix::reach::Reach = fix::plans::fail_over_mgr::REACH;
    let _: fix::reach::Reach = fix::plans::nad_routes::REACH;
    let _: fix::reach::Reach = fix::plans::raise_memory_limit::REACH;
    let _: fix::reach::Reach = fix::plans::reconcile_again::REACH;
    let _: fix::reach::Reach = fix::plans::release_addresses::REACH;
    let _: fix::reach::Reach = fix::plans::restart_kube_ovn::REACH;
    let _: fix::reach::Reach = fix::plans::restart_multus::REACH;
    let _: fix::reach::Reach = fix::plans::restart_node_plugin::REACH;
    let _: fix::reach::Reach = fix::plans::restart_operator::REACH;
    let _: fix::reach::Reach = fix::plans::restart_ovs::REACH;
    let _: fix::reach::Reach = fix::plans::rewrite_csi_config::REACH;
    let _: fix::reach::Reach = fix::plans::unset_flags::REACH;
    let _: fix::reach::Reach = fix::plans::update_toolbox::REACH;
    let _: &str = fix::preview::ACCEPTED;
    let _: fix::Proposal = fix::propose::propose(any::<&dyn facts::Source>(), any::<&diagnosis::Diagnosis>(), any::<&diagnosis::Placed>(), any::<&fix::journal::History>(), any::<Duration>()).await;
    let _: &str = fix::restart::OPERATOR_LABEL;
    let _: u64 = fix::restart::READY_WITHIN;
    let _: Result<Option<[fix::Step; 2]>, facts::Gap> = fix::restart::of_daemon_set(any::<&facts::Facts>(), any::<&objects::kube::Pod>());
}

async fn of_guard() {
    let _: anyhow::Result<Vec<&'static check::Check>> = guard::allowed(any::<&[String]>());
    let _: &str = guard::book::KEY;
    let _: &str = guard::book::NAME;
    let _: Result<Option<fix::journal::History>, facts::Why> = guard::book::history(any::<&dyn facts::Source>(), any::<&str>()).await;
    let _: anyhow::Result<String> = guard::metrics::metrics(any::<&guard::watch::Standing>(), any::<Timestamp>(), any::<bool>());
    let _: guard::policy::Hours = guard::policy::Hours::ALL_DAY;
}

async fn of_knowledge() {
    let _: Option<[u32; 3]> = knowledge::version(any::<&str>());
}

async fn of_knowledge_hazard() {
    let _: &[rookdoctor_knowledge::hazard::Hazard] = &rookdoctor_knowledge::hazard::Hazard::ALL;
    let _: check::Text = rookdoctor_knowledge::hazard::Hazard::text(any::<rookdoctor_knowledge::hazard::Hazard>());
    let _: Option<&'static rookdoctor_knowledge::hazard::Safeguard> = rookdoctor_knowledge::hazard::Safeguard::at(any::<&[String]>());
    let _: bool = rookdoctor_knowledge::hazard::Safeguard::is_renamed(any::<&rookdoctor_knowledge::hazard::Safeguard>(), any::<&Value>(), any::<&Value>());
    let _: bool = rookdoctor_knowledge::hazard::is_daemon(any::<&str>());
    let _: Option<rookdoctor_knowledge::hazard::Hazard> = rookdoctor_knowledge::hazard::of_ceph(any::<&rookdoctor_knowledge::operation::CephChange>(), any::<Option<&Value>>());
    let _: Option<rookdoctor_knowledge::hazard::Hazard> = rookdoctor_knowledge::hazard::of_field(any::<&[String]>(), any::<Option<&Value>>(), any::<&Value>());
}

async fn of_knowledge_operation() {
    let _: Option<rookdoctor_knowledge::operation::CephChange> = rookdoctor_knowledge::operation::CephChange::parse(any::<&[&str]>());
    let _: Vec<String> = rookdoctor_knowledge::operation::CephChange::words(any::<&rookdoctor_knowledge::operation::CephChange>());
    let _: Vec<(Vec<String>, &Value)> = rookdoctor_knowledge::operation::Edit::fields(any::<&rookdoctor_knowledge::operation::Edit>());
    let _: Option<[Vec<String>; 2]> = rookdoctor_knowledge::operation::Edit::moved(any::<&rookdoctor_knowledge::operation::Edit>());
    let _: bool = rookdoctor_knowledge::operation::Operation::pauses(any::<&rookdoctor_knowledge::operation::Operation>());
    let _: bool = rookdoctor_knowledge::operation::Operation::resumes(any::<&rookdoctor_knowledge::operation::Operation>(), any::<&rookdoctor_knowledge::operation::Operation>());
    let _: bool = rookdoctor_knowledge::operation::Operation::ends_maintenance(any::<&rookdoctor_knowledge::operation::Operation>());
    let _: bool = rookdoctor_knowledge::operation::allowlist::is_allowed_in_ceph(any::<&rookdoctor_knowledge::operation::CephChange>());
    let _: bool = rookdoctor_knowledge::operation::allowlist::is_listed_option(any::<&str>());
    let _: String = rookdoctor_knowledge::operation::displayed(any::<&Value>());
    let _: bool = rookdoctor_knowledge::operation::is_stateless_daemon(any::<&str>());
    let _: Option<rookdoctor_knowledge::operation::Target> = rookdoctor_knowledge::operation::opened_in_editor(any::<&str>());
}

async fn of_knowledge_procedure() {
    let _: rookdoctor_knowledge::procedure::Procedure = rookdoctor_knowledge::procedure::Procedure::new(any::<&[shell::Command]>(), any::<fn(&shell::Command) -> bool>());
    let _: Option<&rookdoctor_knowledge::procedure::Step> = rookdoctor_knowledge::procedure::Procedure::steps(any::<&rookdoctor_knowledge::procedure::Procedure>()).next();
    let _: Vec<rookdoctor_knowledge::procedure::Step> = rookdoctor_knowledge::procedure::Procedure::options(any::<&rookdoctor_knowledge::procedure::Procedure>());
    let _: Vec<rookdoctor_knowledge::procedure::Step> = rookdoctor_knowledge::procedure::Procedure::select(any::<&rookdoctor_knowledge::procedure::Procedure>(), any::<&[usize]>());
    let _: bool = rookdoctor_knowledge::procedure::Step::resumes(any::<&rookdoctor_knowledge::procedure::Step>(), any::<&rookdoctor_knowledge::procedure::Step>());
}

async fn of_lang() {
    let _: lang::Arg = lang::Told::told_as(any::<&dyn lang::Told>());
    let _: String = lang::Told::told_in(any::<&dyn lang::Told>(), any::<lang::Lang>());
}

async fn of_manifests() {
    let _: &str = manifests::NAME;
    let _: &str = manifests::kustomize::ABOUT;
    let _: anyhow::Result<()> = manifests::kustomize::write(any::<&std::path::Path>(), any::<&[(String, String)]>());
}

async fn of_objects() {
    let _: &str = objects::address::NAMELESS;
    let _: bool = objects::ceph::PgState::has_any(any::<&objects::ceph::PgState>(), any::<&[&str]>());
    let _: bool = objects::ceph::PgState::is_clean(any::<&objects::ceph::PgState>());
    let _: bool = objects::ceph::PgState::is_inactive(any::<&objects::ceph::PgState>());
    let _: &str = objects::multus::NETWORKS;
    let _: &str = objects::multus::NETWORK_STATUS;
    let _: &objects::kube::Meta = objects::rook::Phased::metadata(any::<&dyn objects::rook::Phased>());
    let _: &str = objects::rook::Phased::phase(any::<&dyn objects::rook::Phased>());
}

async fn of_overview() {
    let _: &&[&overview::Overview] = &overview::ALL;
    let _: &overview::Overview = &overview::devices::OVERVIEW;
    let _: &overview::Overview = &overview::inventory::OVERVIEW;
    let _: &overview::Overview = &overview::ports::OVERVIEW;
}

async fn of_preflight() {
    let _: Vec<preflight::fields::Stray> = preflight::fields::strays(any::<&Value>(), any::<&Value>(), any::<Option<(u32, u32, u32)>>());
    let _: anyhow::Result<preflight::files::Files> = preflight::files::read(any::<&[std::path::PathBuf]>(), any::<&str>());
    let _: anyhow::Result<preflight::files::Files> = preflight::files::read_with(any::<&[std::path::PathBuf]>(), any::<&[std::path::PathBuf]>(), any::<bool>(), any::<&str>());
    let _: preflight::Answer = preflight::install::ask_install(any::<&dyn facts::Source>(), any::<&diagnosis::Scope>()).await;
    let _: anyhow::Result<String> = preflight::junit(any::<&preflight::Answer>(), any::<report::FailOn>());
    let _: preflight::Answer = preflight::manifests::ask(any::<&preflight::files::Files>(), any::<Option<&dyn facts::Source>>(), any::<&diagnosis::Scope>()).await;
    let _: anyhow::Result<preflight::Answer> = preflight::node::ask_node(any::<&dyn facts::Source>(), any::<&diagnosis::Scope>(), any::<&str>()).await;
    let _: preflight::Answer = preflight::upgrade::ask_upgrade(any::<&dyn facts::Source>(), any::<&diagnosis::Scope>(), any::<&preflight::aim::Aim>()).await;
}

async fn of_probe() {
    let _: &str = probe::LABEL;
    let _: Duration = probe::LIMIT;
    let _: u64 = probe::LIVES;
    let _: f64 = probe::LOSS;
    let _: &str = probe::OWNER;
    let _: f64 = probe::ROUND_TRIP;
}

async fn of_publish() {
    let _: &str = publish::LABEL;
    let _: &str = publish::NAME;
    let _: usize = publish::memory::AT_MOST;
    let _: &str = publish::memory::KEY;
    let _: _ = publish::memory::text(any::<&[publish::memory::Root]>());
}

async fn of_redact() {
    let _: &str = redact::REDACTED;
}

async fn of_report() {
    let _: anyhow::Result<String> = report::junit::junit(any::<&report::Document>());
    let _: anyhow::Result<String> = report::prometheus::prometheus(any::<&report::Document>());
}

async fn of_screen() {
    let _: std::io::Result<()> = screen::Screen::show(any::<&screen::Screen>(), any::<&str>());
    let _: std::io::Result<()> = screen::Screen::write(any::<&screen::Screen>(), any::<&str>());
}

async fn of_serve() {
    let _: &str = serve::answer::JSON;
    let _: &str = serve::answer::RECORDER;
    let _: i32 = serve::exec::KILLED_BY_TIMEOUT;
    let _: std::io::Result<()> = serve::kubeconfig::write(any::<&std::path::Path>(), any::<&str>());
}

async fn of_shell() {
    let _: &[rookdoctor_knowledge::operation::Operation] = shell::Command::operations(any::<&shell::Command>());
    let _: shell::Command = shell::Command::filled(any::<shell::Command>(), any::<fn(&str) -> Option<String>>());
    let _: shell::Command = shell::Command::compared_with(any::<shell::Command>(), any::<rookdoctor_knowledge::hazard::Current>());
    let _: shell::Command = shell::Command::with_hazard(any::<shell::Command>(), any::<rookdoctor_knowledge::hazard::Hazard>());
    let _: Option<rookdoctor_knowledge::hazard::Hazard> = shell::Command::hazard(any::<&shell::Command>());
    let _: shell::Command = shell::Command::restoring(any::<shell::Command>(), any::<shell::Recorded>());
    let _: Option<shell::Recorded> = shell::Command::restores(any::<&shell::Command>());
}

async fn of_state() {
    let _: &[state::State] = state::State::ALL;
}

async fn of_suppress() {
    let _: u64 = suppress::AT_MOST;
}

async fn of_timeline() {
    let _: &[facts::Row] = timeline::NEEDS;
}

async fn of_watch() {
    let _: &[facts::Kind] = watch::KINDS;
    let _: &[facts::Row] = watch::NEEDS;
}
