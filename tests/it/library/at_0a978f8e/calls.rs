//! A call of each function and method, and the type of each constant.

use super::*;

async fn of_action() {
    let _: String = rookdoctor_knowledge::action::CephShell::line(any::<&rookdoctor_knowledge::action::CephShell>(), any::<&str>());
    let _: Vec<String> = rookdoctor_knowledge::action::CephTask::words(any::<&rookdoctor_knowledge::action::CephTask>());
    let _: &str = rookdoctor_knowledge::action::Kind::name(any::<&rookdoctor_knowledge::action::Kind>());
    let _: rookdoctor_knowledge::action::Kind = rookdoctor_knowledge::action::Kind::named(any::<&str>());
    let _: shell::Command = From::from(any::<rookdoctor_knowledge::action::Mutation>());
    let _: Option<&rookdoctor_knowledge::action::Object> = rookdoctor_knowledge::action::Mutation::object(any::<&rookdoctor_knowledge::action::Mutation>());
    let _: Option<rookdoctor_knowledge::operation::Operation> = rookdoctor_knowledge::action::Mutation::operation(any::<&rookdoctor_knowledge::action::Mutation>());
    let _: rookdoctor_knowledge::action::Mutation = rookdoctor_knowledge::action::Mutation::patch(any::<rookdoctor_knowledge::action::Object>(), any::<Value>());
    let _: rookdoctor_knowledge::action::Mutation = rookdoctor_knowledge::action::Mutation::scale(any::<&str>(), any::<&str>(), any::<u64>());
    let _: bool = rookdoctor_knowledge::action::Mutation::starts_reconcile(any::<&rookdoctor_knowledge::action::Mutation>());
    let _: rookdoctor_knowledge::action::Mutation = rookdoctor_knowledge::action::Mutation::uncordon(any::<&str>());
    let _: rookdoctor_knowledge::action::Object = rookdoctor_knowledge::action::Object::deployment(any::<&str>(), any::<&str>());
    let _: bool = rookdoctor_knowledge::action::Object::is(any::<&rookdoctor_knowledge::action::Object>(), any::<rookdoctor_knowledge::operation::Resource>());
    let _: rookdoctor_knowledge::action::Object = rookdoctor_knowledge::action::Object::new(any::<&str>(), any::<&str>(), any::<&str>());
    let _: rookdoctor_knowledge::action::Object = rookdoctor_knowledge::action::Object::node(any::<&str>());
    let _: rookdoctor_knowledge::action::Object = rookdoctor_knowledge::action::Object::of(any::<rookdoctor_knowledge::operation::Resource>(), any::<&str>(), any::<&str>());
    let _: rookdoctor_knowledge::action::Object = rookdoctor_knowledge::action::Object::pod(any::<&str>(), any::<&str>());
    let _: Option<rookdoctor_knowledge::operation::Target> = rookdoctor_knowledge::action::Object::target(any::<&rookdoctor_knowledge::action::Object>());
    let _: rookdoctor_knowledge::action::Pods = rookdoctor_knowledge::action::Pods::new(any::<&str>(), any::<&str>(), any::<&[&str]>(), any::<Option<&str>>());
    let _: check::Text = rookdoctor_knowledge::action::Precondition::condition(any::<&rookdoctor_knowledge::action::Precondition>());
    let _: check::Text = rookdoctor_knowledge::action::Precondition::harm(any::<&rookdoctor_knowledge::action::Precondition>());
    let _: &str = rookdoctor_knowledge::action::Upgrade::DRIVERS_CHART;
    let _: String = rookdoctor_knowledge::action::Upgrade::command(any::<&rookdoctor_knowledge::action::Upgrade>());
    let _: Option<check::Text> = rookdoctor_knowledge::action::check(any::<&mut Vec<shell::Command>>(), any::<&dyn rookdoctor_knowledge::action::State>());
    let _: Option<rookdoctor_knowledge::action::fields::Class> = rookdoctor_knowledge::action::fields::class(any::<&rookdoctor_knowledge::action::Kind>(), any::<&[String]>(), any::<&Value>(), any::<bool>());
    let _: Option<rookdoctor_knowledge::hazard::Hazard> = rookdoctor_knowledge::action::fields::hazard(any::<&rookdoctor_knowledge::action::Kind>(), any::<&str>(), any::<&[String]>(), any::<Option<&Value>>(), any::<&Value>());
    let _: Option<Vec<rookdoctor_knowledge::action::Precondition>> = rookdoctor_knowledge::action::preconditions(any::<&shell::Command>());
    let _: Option<rookdoctor_knowledge::action::Terms> = rookdoctor_knowledge::action::terms(any::<&rookdoctor_knowledge::action::Mutation>(), any::<bool>());
}

async fn of_actions() {
    let _: () = rookdoctor_engine::actions::check(any::<&facts::Facts>(), any::<&mut check::Remedy>());
    let _: Result<Option<bool>, facts::Gap> = rookdoctor_engine::actions::holds(any::<&facts::Facts>(), any::<&rookdoctor_knowledge::action::Precondition>());
    let _: Result<Option<check::Text>, facts::Gap> = rookdoctor_engine::actions::mounts::at_risk(any::<&facts::Facts>(), any::<&objects::kube::Pod>(), any::<&str>(), any::<&str>());
    let _: Result<Option<bool>, facts::Gap> = rookdoctor_engine::actions::operator_can_start(any::<&facts::Facts>());
    let _: Result<(), facts::Gap> = rookdoctor_engine::actions::read(any::<&facts::Facts>(), any::<&check::Remedy>());
    let _: [facts::Kind; 3] = rookdoctor_engine::actions::reverted::POOL_OWNERS;
    let _: Result<Option<check::Text>, facts::Gap> = rookdoctor_engine::actions::reverted::of_pools(any::<&facts::Facts>(), any::<&[&str]>());
    let _: Result<Vec<check::Text>, facts::Gap> = rookdoctor_engine::actions::reverted::warnings(any::<&facts::Facts>());
}

async fn of_activity() {
    let _: Result<check::Answered, facts::Gap> = rookdoctor_engine::activity::run(any::<&check::Check>(), any::<&facts::Facts>());
}

async fn of_check() {
    let _: bool = check::Text::remove_risky(any::<&mut check::Text>());
    let _: check::Text = check::Text::then_interrupting(any::<check::Text>(), any::<check::Text>(), any::<check::Text>());
    let _: check::Text = check::Text::then_losing(any::<check::Text>(), any::<check::Text>(), any::<check::Text>());
}

async fn of_checks() {
    let _: shell::Command = checks::common::commands::ceph(any::<&facts::Cluster>(), any::<rookdoctor_knowledge::operation::CephChange>());
    let _: rookdoctor_knowledge::action::CephShell = checks::common::commands::ceph_shell(any::<&facts::Cluster>());
    let _: &[check::Text] = checks::net::support::default_route::Repair::doubts(any::<&checks::net::support::default_route::Repair>());
    let _: bool = checks::net::support::default_route::Repair::replaces_ipam(any::<&checks::net::support::default_route::Repair>());
    let _: bool = checks::node::kernel_too_old::lacks_aes256k(any::<&facts::tables::NodeRow>());
    let _: bool = checks::node::kernel_too_old::lacks_msgr2(any::<&facts::tables::NodeRow>());
}

async fn of_clean() {
    let _: usize = rookdoctor_facts::clean::COMMAND;
    let _: usize = rookdoctor_facts::clean::EXCERPT;
    let _: usize = rookdoctor_facts::clean::SENTENCE;
    let _: String = rookdoctor_facts::clean::clean(any::<&str>(), any::<usize>());
    let _: Option<String> = rookdoctor_facts::clean::known(any::<&str>());
    let _: String = rookdoctor_facts::clean::quote(any::<&str>());
    let _: String = rookdoctor_facts::clean::sentence(any::<&str>());
    let _: String = rookdoctor_facts::clean::telling(any::<&str>(), any::<usize>());
}

async fn of_configuration() {
    let _: Vec<rookdoctor_engine::configuration::Difference> = rookdoctor_engine::configuration::Comparison::differences(any::<&rookdoctor_engine::configuration::Comparison>());
    let _: &[String] = rookdoctor_engine::configuration::Comparison::withheld(any::<&rookdoctor_engine::configuration::Comparison>());
    let _: rookdoctor_engine::configuration::Comparison = rookdoctor_engine::configuration::Configuration::compare(any::<&rookdoctor_engine::configuration::Configuration>(), any::<&rookdoctor_engine::configuration::Configuration>());
    let _: rookdoctor_engine::configuration::Configuration = rookdoctor_engine::configuration::Configuration::read(any::<&dyn facts::Source>(), any::<&facts::Cluster>(), any::<Duration>()).await;
}

async fn of_decode() {
    let _: std::borrow::Cow<str> = rookdoctor_facts::decode::decoded(any::<&[u8]>());
}

async fn of_degraded() {
    let _: bool = rookdoctor_engine::degraded::Degradation::is_reported_by(any::<&rookdoctor_engine::degraded::Degradation>(), any::<&diagnosis::Placed>());
    let _: &check::Check = rookdoctor_engine::degraded::Kind::check(any::<rookdoctor_engine::degraded::Kind>(), any::<bool>());
    let _: check::Text = rookdoctor_engine::degraded::Kind::waits_for(any::<rookdoctor_engine::degraded::Kind>());
}

async fn of_diagnosis() {
    let _: Vec<(Option<facts::Cluster>, Result<u8, facts::Gap>)> = diagnosis::ask_each(any::<&dyn facts::Source>(), any::<&diagnosis::Scope>(), any::<fn(&facts::Facts) -> Result<u8, facts::Gap>>()).await;
}

async fn of_embedded() {
    let _: String = rookdoctor_knowledge::embedded::knowledge();
}

async fn of_facts() {
    let _: Result<u8, facts::Gap> = facts::Facts::as_recorded(any::<&facts::Facts>(), any::<fn(&facts::Facts) -> Result<u8, facts::Gap>>());
    let _: Result<facts::Each<u8, u8>, facts::Gap> = facts::Facts::each(any::<&facts::Facts>(), any::<Vec<u8>>(), any::<fn(&facts::Facts, &u8) -> Result<u8, facts::Gap>>());
    let _: bool = facts::Facts::is_only_of_network(any::<&facts::Facts>());
    let _: Result<&facts::query::MonLatency, facts::Gap> = facts::Facts::mon_latency(any::<&facts::Facts>(), any::<&facts::tables::PodRow>(), any::<&str>());
    let _: &[facts::hosts::DeadLink] = facts::Facts::pasted_dead_links(any::<&facts::Facts>());
    let _: &[facts::hosts::MonStatus] = facts::Facts::pasted_mons(any::<&facts::Facts>());
    let _: Result<&BTreeMap<String, i64>, facts::Gap> = facts::Facts::sysctls(any::<&facts::Facts>(), any::<&objects::kube::Pod>(), any::<&str>());
    let _: Result<bool, facts::Gap> = facts::Facts::volume_exists(any::<&facts::Facts>(), any::<&str>());
    let _: bool = facts::bundle::Bundle::is_anonymized(any::<&facts::bundle::Bundle>());
    let _: Option<&String> = facts::hosts::Config::active_address(any::<&facts::hosts::Config>(), any::<&facts::hosts::ConfigNode>());
    let _: Option<Timestamp> = facts::query::OsdMapSettings::modified(any::<&facts::query::OsdMapSettings>());
    let _: Vec<i64> = facts::query::OsdMapSettings::resized_pools(any::<&facts::query::OsdMapSettings>()).collect();
    let _: Result<Vec<facts::recordings::Recorded>, facts::archive::BundleError> = facts::recordings::open_until(any::<&std::path::Path>(), any::<Option<std::time::Instant>>());
}

async fn of_json_text() {
    let _: Vec<std::ops::Range<usize>> = rookdoctor_facts::json_text::Part::cuts(any::<&rookdoctor_facts::json_text::Part>(), any::<fn(usize, &rookdoctor_facts::json_text::Part) -> bool>());
    let _: Option<&rookdoctor_facts::json_text::Part> = rookdoctor_facts::json_text::Part::get(any::<&rookdoctor_facts::json_text::Part>(), any::<&str>());
    let _: Option<rookdoctor_facts::json_text::Part> = rookdoctor_facts::json_text::Part::parse(any::<&str>());
    let _: &str = rookdoctor_facts::json_text::Part::text(any::<&rookdoctor_facts::json_text::Part>(), any::<&str>());
    let _: String = rookdoctor_facts::json_text::replaced(any::<&str>(), any::<Vec<(std::ops::Range<usize>, String)>>());
}

async fn of_needs() {
    let _: Result<rookdoctor_engine::needs::Needs, facts::Gap> = rookdoctor_engine::needs::needs(any::<&facts::Facts>(), any::<&rookdoctor_engine::subject::Subject>());
}

async fn of_operation() {
    let _: Value = rookdoctor_knowledge::operation::number_placeholder(any::<&str>());
}

async fn of_products() {
    let _: &[&str] = rookdoctor_facts::products::ceph::ENDED_BY_UPGRADE;
    let _: u32 = rookdoctor_facts::products::ceph::MAJORS_AT_ONCE;
    let _: rookdoctor_facts::products::version::Version = rookdoctor_facts::products::ceph::NEWEST;
    let _: &[&str] = rookdoctor_facts::products::ceph::SLOW_DISK;
    let _: bool = rookdoctor_facts::products::ceph::breaks_module_rook(any::<rookdoctor_facts::products::version::Version>());
    let _: Option<rookdoctor_facts::products::version::Version> = rookdoctor_facts::products::ceph::fix_for_unsigned_headers(any::<rookdoctor_facts::products::version::Version>());
    let _: bool = rookdoctor_facts::products::ceph::knows_aes256k(any::<rookdoctor_facts::products::version::Version>());
    let _: String = rookdoctor_facts::products::ceph::mute_for_upgrade(any::<&str>());
    let _: Option<rookdoctor_facts::products::version::Version> = rookdoctor_facts::products::ceph::newest_patch(any::<u32>());
    let _: bool = rookdoctor_facts::products::ceph::switches_module_off(any::<rookdoctor_facts::products::version::Version>());
    let _: [&str; 4] = rookdoctor_facts::products::ceph_csi::FAMILIES;
    let _: rookdoctor_facts::products::version::Version = rookdoctor_facts::products::ceph_csi::KNOWS_AES256K;
    let _: &str = rookdoctor_facts::products::ceph_csi::MANAGER;
    let _: Option<&str> = rookdoctor_facts::products::ceph_csi::family(any::<&str>());
    let _: String = rookdoctor_facts::products::ceph_csi::install_drivers(any::<&str>(), any::<&str>());
    let _: String = rookdoctor_facts::products::ceph_csi::install_named_drivers(any::<&str>(), any::<&str>(), any::<&[&str]>());
    let _: String = rookdoctor_facts::products::ceph_csi::upgrade_drivers(any::<&str>());
    let _: String = rookdoctor_facts::products::ceph_options::normalized(any::<&str>());
    let _: Option<rookdoctor_facts::products::ceph_options::Unlisted> = rookdoctor_facts::products::ceph_options::unlisted(any::<&str>(), any::<Option<rookdoctor_facts::products::version::Version>>());
    let _: &str = rookdoctor_facts::products::charts::Chart::name(any::<rookdoctor_facts::products::charts::Chart>());
    let _: Option<rookdoctor_facts::products::charts::Chart> = rookdoctor_facts::products::charts::Chart::named(any::<&str>());
    let _: Option<rookdoctor_facts::products::charts::Chart> = rookdoctor_facts::products::charts::Chart::of_values(any::<&Value>());
    let _: [(&str, &str); 3] = rookdoctor_facts::products::charts::LISTS;
    let _: Option<Vec<String>> = rookdoctor_facts::products::charts::ValuePath::resolve(any::<&rookdoctor_facts::products::charts::ValuePath>(), any::<&Value>());
    let _: Option<rookdoctor_facts::products::version::Version> = rookdoctor_facts::products::charts::default_ceph(any::<rookdoctor_facts::products::version::Version>());
    let _: bool = rookdoctor_facts::products::charts::has_ceph_image(any::<rookdoctor_facts::products::version::Version>());
    let _: bool = rookdoctor_facts::products::charts::has_exact_default(any::<rookdoctor_facts::products::version::Version>());
    let _: Option<[&str; 2]> = rookdoctor_facts::products::charts::split_image(any::<&str>());
    let _: Vec<(rookdoctor_facts::products::charts::ValuePath, Value)> = rookdoctor_facts::products::charts::values_for(any::<&str>(), any::<&str>(), any::<&[String]>(), any::<&Value>(), any::<Option<rookdoctor_facts::products::version::Version>>());
    let _: bool = rookdoctor_facts::products::gitops::Owner::is_helm(any::<&rookdoctor_facts::products::gitops::Owner>());
    let _: Option<rookdoctor_facts::products::gitops::Owner> = rookdoctor_facts::products::gitops::Owner::of(any::<&objects::kube::Meta>());
    let _: Option<rookdoctor_facts::products::gitops::Owner> = rookdoctor_facts::products::gitops::Owner::of_whole(any::<&Value>());
    let _: Option<String> = rookdoctor_facts::products::gitops::owner(any::<&Value>());
    let _: &str = rookdoctor_facts::products::kube_ovn::AGENTS;
    let _: &str = rookdoctor_facts::products::kube_ovn::APP;
    let _: &str = rookdoctor_facts::products::kube_ovn::CENTRAL;
    let _: &str = rookdoctor_facts::products::kube_ovn::CNI;
    let _: &str = rookdoctor_facts::products::kube_ovn::OVS;
    let _: &str = rookdoctor_facts::products::kube_ovn::OVS_DPDK;
    let _: &[&str] = rookdoctor_facts::products::kube_ovn::OVS_FAULTS;
    let _: [&str; 2] = rookdoctor_facts::products::kubernetes::EXEC_VERBS;
    let _: (u32, u32) = rookdoctor_facts::products::kubernetes::NEEDS_CGROUP_V2;
    let _: &[&str] = rookdoctor_facts::products::kubernetes::NO_LOG;
    let _: &str = rookdoctor_facts::products::kubernetes::UNNAMED_TAINTS;
    let _: &[&str] = rookdoctor_facts::products::kubernetes::exec_verbs(any::<Option<&str>>());
    let _: &str = rookdoctor_facts::products::multus::DAEMON_SET;
    let _: &str = rookdoctor_facts::products::multus::SHIM_TIMEOUT;
    let _: &str = rookdoctor_facts::products::multus::container(any::<&objects::kube::Pod>());
    let _: [String; 3] = rookdoctor_facts::products::multus::install();
    let _: Value = rookdoctor_facts::products::multus::schema();
    let _: &str = rookdoctor_facts::products::rook::DISCOVERED;
    let _: &str = rookdoctor_facts::products::rook::DISCOVERED_NODE;
    let _: &str = rookdoctor_facts::products::rook::FEW_DAEMONS;
    let _: &str = rookdoctor_facts::products::rook::MONITORING_RBAC;
    let _: &[((u32, u32), lang::Words)] = rookdoctor_facts::products::rook::MOVES;
    let _: rookdoctor_facts::products::version::Version = rookdoctor_facts::products::rook::NEWEST;
    let _: rookdoctor_facts::products::version::Minor = rookdoctor_facts::products::rook::PLAIN_OCI_TAGS;
    let _: rookdoctor_facts::products::version::Minor = rookdoctor_facts::products::rook::REQUIRES_MSGR2;
    let _: (u32, u32) = rookdoctor_facts::products::rook::WITHOUT_HOLDERS;
    let _: Vec<String> = rookdoctor_facts::products::rook::apply(any::<&str>(), any::<&str>(), any::<&str>());
    let _: String = rookdoctor_facts::products::rook::apply_file(any::<&str>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: Option<rookdoctor_facts::products::version::Version> = rookdoctor_facts::products::rook::first_to_run(any::<u32>());
    let _: bool = rookdoctor_facts::products::rook::is_holder(any::<&str>());
    let _: bool = rookdoctor_facts::products::rook::knows_key_types(any::<rookdoctor_facts::products::version::Version>());
    let _: Vec<&str> = rookdoctor_facts::products::rook::manifests(any::<&str>()).collect();
    let _: bool = rookdoctor_facts::products::rook::must_be_newest(any::<rookdoctor_facts::products::version::Version>(), any::<(u32, u32)>());
    let _: Option<rookdoctor_facts::products::version::Version> = rookdoctor_facts::products::rook::newest_patch(any::<rookdoctor_facts::products::version::Minor>());
    let _: String = rookdoctor_facts::products::rook::upgrade_chart(any::<&str>(), any::<&str>(), any::<&str>());
    let _: String = rookdoctor_facts::products::rook::upgrade_cluster_chart(any::<&str>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: &str = rookdoctor_facts::products::rook_fields::RELEASES;
    let _: bool = rookdoctor_facts::products::rook_fields::covers(any::<&str>());
    let _: Vec<&str> = rookdoctor_facts::products::rook_fields::kinds(any::<&str>());
    let _: Option<Value> = rookdoctor_facts::products::rook_fields::schema(any::<&str>(), any::<&str>());
    let _: Value = rookdoctor_facts::products::rook_fields::schema_of(any::<&Value>());
    let _: Option<rookdoctor_facts::products::rook_users::Caps> = rookdoctor_facts::products::rook_users::caps(any::<&str>());
    let _: Option<(&str, String)> = rookdoctor_facts::products::rook_users::daemon(any::<&str>());
    let _: String = rookdoctor_facts::products::version::dotted(any::<rookdoctor_facts::products::version::Version>());
    let _: Option<rookdoctor_facts::products::version::Version> = rookdoctor_facts::products::version::image_version(any::<&str>());
    let _: Option<rookdoctor_facts::products::version::Minor> = rookdoctor_facts::products::version::minor(any::<&str>());
    let _: Option<rookdoctor_facts::products::version::Version> = rookdoctor_facts::products::version::parse_version(any::<&str>());
    let _: &str = rookdoctor_facts::products::whereabouts::CONFIG;
    let _: &str = rookdoctor_facts::products::whereabouts::RECONCILER;
    let _: &str = rookdoctor_facts::products::whereabouts::RECONCILER_MANIFEST;
}

async fn of_recent_changes() {
    let _: Result<(Vec<check::RecentChange>, Vec<facts::Unknown>), facts::Gap> = rookdoctor_engine::recent_changes(any::<&facts::Facts>());
}

async fn of_references() {
    let _: String = rookdoctor_engine::references::Dangling::field(any::<&rookdoctor_engine::references::Dangling>());
    let _: check::Text = rookdoctor_engine::references::Dangling::text(any::<&rookdoctor_engine::references::Dangling>(), any::<&check::ObjectRef>());
    let _: Result<Vec<&str>, facts::Gap> = rookdoctor_engine::references::Target::existing(any::<rookdoctor_engine::references::Target>(), any::<&facts::Facts>(), any::<&str>(), any::<&str>());
    let _: &str = rookdoctor_engine::references::Target::noun(any::<rookdoctor_engine::references::Target>());
    let _: Option<&str> = rookdoctor_engine::references::cluster_of(any::<&Value>());
    let _: Vec<(Vec<String>, rookdoctor_engine::references::Target, &str)> = rookdoctor_engine::references::of(any::<facts::Kind>(), any::<&Value>());
}

async fn of_safe_previous_template() {
    let _: Result<Option<&Value>, facts::Gap> = rookdoctor_engine::safe_previous_template(any::<&facts::Facts>(), any::<&str>(), any::<&str>());
}

async fn of_serve() {
    let _: Result<u8, u8> = serve::Server::change(any::<&serve::Server>(), any::<fn(&serve::state::State) -> Result<(u8, Option<serve::state::State>), u8>>());
}

async fn of_shell() {
    let _: shell::Command = shell::Command::ceph_tool(any::<shell::Effect>(), any::<rookdoctor_knowledge::action::CephShell>(), any::<&str>(), any::<&str>());
    let _: bool = shell::Command::depends_on_install(any::<&shell::Command>());
    let _: Option<check::Text> = shell::Command::doubt(any::<&shell::Command>());
    let _: Option<&rookdoctor_knowledge::action::Object> = shell::Command::edited(any::<&shell::Command>());
    let _: shell::Command = shell::Command::for_install(any::<shell::Command>(), any::<shell::Install>());
    let _: shell::Command = shell::Command::if_osds_can_stop(any::<shell::Command>(), any::<rookdoctor_knowledge::action::CephShell>(), any::<Vec<&str>>());
    let _: shell::Command = shell::Command::in_install(any::<shell::Command>(), any::<shell::Install>(), any::<Option<&shell::Command>>());
    let _: shell::Command = shell::Command::in_namespace(any::<shell::Command>(), any::<&str>(), any::<&str>());
    let _: shell::Command = shell::Command::in_shell(any::<shell::Command>(), any::<rookdoctor_knowledge::action::CephShell>());
    let _: bool = shell::Command::is_for_another_install(any::<&shell::Command>());
    let _: bool = shell::Command::is_of_history(any::<&shell::Command>());
    let _: bool = shell::Command::is_preparation(any::<&shell::Command>());
    let _: bool = shell::Command::is_runnable(any::<&shell::Command>());
    let _: bool = shell::Command::may_be_applied(any::<&shell::Command>());
    let _: bool = shell::Command::may_be_planned(any::<&shell::Command>());
    let _: shell::Command = shell::Command::needs(any::<shell::Command>(), any::<shell::Platform>());
    let _: bool = shell::Command::needs_osds(any::<&shell::Command>());
    let _: shell::Command = shell::Command::next_when(any::<shell::Command>(), any::<&str>());
    let _: shell::Command = shell::Command::of(any::<Vec<rookdoctor_knowledge::action::Mutation>>());
    let _: shell::Command = shell::Command::of_history(any::<shell::Command>());
    let _: shell::Platform = shell::Command::platform(any::<&shell::Command>());
    let _: shell::Command = shell::Command::preparing(any::<shell::Command>());
    let _: Option<shell::Purpose> = shell::Command::purpose(any::<&shell::Command>());
    let _: Option<check::Text> = shell::Command::refusal(any::<&shell::Command>());
    let _: Option<&rookdoctor_knowledge::action::CephShell> = shell::Command::shell(any::<&shell::Command>());
    let _: Option<&str> = shell::Command::volume(any::<&shell::Command>());
    let _: shell::Command = shell::Command::when_done(any::<shell::Command>(), any::<&str>());
    let _: &[rookdoctor_knowledge::action::Mutation] = shell::Command::writes(any::<&shell::Command>());
    let _: shell::Install = shell::Install::HELM;
    let _: shell::Install = shell::Install::MANIFESTS;
    let _: shell::Install = shell::Install::of_cluster(any::<Option<bool>>(), any::<Option<(u32, u32)>>());
    let _: Vec<shell::Command> = shell::as_pasted(any::<&[shell::Command]>());
}

async fn of_status() {
    let _: Result<rookdoctor_engine::status::Status, facts::Gap> = rookdoctor_engine::status::status(any::<&facts::Facts>(), any::<&rookdoctor_engine::subject::Subject>());
}

async fn of_subject() {
    let _: rookdoctor_engine::subject::Subject = rookdoctor_engine::subject::Subject::daemon(any::<&str>(), any::<&str>());
    let _: rookdoctor_engine::subject::Subject = rookdoctor_engine::subject::Subject::daemons(any::<&str>());
    let _: bool = rookdoctor_engine::subject::Subject::is(any::<&rookdoctor_engine::subject::Subject>(), any::<facts::Kind>());
    let _: bool = rookdoctor_engine::subject::Subject::is_resource(any::<&rookdoctor_engine::subject::Subject>());
    let _: Option<facts::Kind> = rookdoctor_engine::subject::Subject::kind(any::<&rookdoctor_engine::subject::Subject>());
    let _: Option<rookdoctor_engine::subject::Subject> = rookdoctor_engine::subject::Subject::named(any::<&str>(), any::<&str>(), any::<&str>());
    let _: rookdoctor_engine::subject::Subject = rookdoctor_engine::subject::Subject::node(any::<&str>());
    let _: rookdoctor_engine::subject::Subject = rookdoctor_engine::subject::Subject::object(any::<facts::Kind>(), any::<&str>(), any::<&str>());
    let _: Option<rookdoctor_engine::subject::Subject> = rookdoctor_engine::subject::Subject::of_object(any::<&check::ObjectRef>());
    let _: Option<rookdoctor_engine::subject::Subject> = rookdoctor_engine::subject::Subject::of_place(any::<&check::Place>());
    let _: rookdoctor_engine::subject::Subject = rookdoctor_engine::subject::Subject::pod(any::<&facts::tables::PodRow>());
    let _: Result<Vec<&objects::kube::Meta>, facts::Gap> = rookdoctor_engine::subject::Subject::search(any::<&facts::Facts>(), any::<facts::Kind>(), any::<Option<&str>>(), any::<&str>());
    let _: Option<check::ObjectRef> = rookdoctor_engine::subject::Subject::to_object(any::<&rookdoctor_engine::subject::Subject>());
}

async fn of_usage() {
    let _: bool = rookdoctor_engine::usage::latency::Compared::is_slow(any::<rookdoctor_engine::usage::latency::Compared>());
    let _: check::Text = rookdoctor_engine::usage::latency::Reason::text(any::<rookdoctor_engine::usage::latency::Reason>());
    let _: Option<f64> = rookdoctor_engine::usage::latency::commit_ms(any::<&facts::query::usage::OsdSample>());
    let _: BTreeMap<i64, rookdoctor_engine::usage::latency::Compared> = rookdoctor_engine::usage::latency::compare(any::<&objects::ceph::OsdTree>(), any::<Vec<(i64, f64)>>());
    let _: Result<Vec<rookdoctor_engine::usage::latency::Outlier>, facts::Gap> = rookdoctor_engine::usage::latency::outliers(any::<&facts::Facts>());
    let _: check::Text = rookdoctor_engine::usage::owners::Hint::text(any::<rookdoctor_engine::usage::owners::Hint>());
    let _: Vec<&rookdoctor_engine::usage::owners::Pv> = rookdoctor_engine::usage::owners::Pvs::all_of_image(any::<&rookdoctor_engine::usage::owners::Pvs>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: Vec<&rookdoctor_engine::usage::owners::Pv> = rookdoctor_engine::usage::owners::Pvs::all_of_mount(any::<&rookdoctor_engine::usage::owners::Pvs>(), any::<&str>(), any::<&str>());
    let _: rookdoctor_engine::usage::owners::Hint = rookdoctor_engine::usage::owners::Pvs::hint(any::<&rookdoctor_engine::usage::owners::Pvs>(), any::<&facts::query::usage::StoredVolume>());
    let _: Option<&rookdoctor_engine::usage::owners::Pv> = rookdoctor_engine::usage::owners::Pvs::of(any::<&rookdoctor_engine::usage::owners::Pvs>(), any::<&facts::query::usage::StoredVolume>());
    let _: Option<&rookdoctor_engine::usage::owners::Pv> = rookdoctor_engine::usage::owners::Pvs::of_image(any::<&rookdoctor_engine::usage::owners::Pvs>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: Option<&rookdoctor_engine::usage::owners::Pv> = rookdoctor_engine::usage::owners::Pvs::of_path(any::<&rookdoctor_engine::usage::owners::Pvs>(), any::<&str>(), any::<&str>());
    let _: Result<rookdoctor_engine::usage::owners::Pvs, facts::Gap> = rookdoctor_engine::usage::owners::Pvs::read(any::<&facts::Facts>());
    let _: String = rookdoctor_engine::usage::size(any::<f64>());
    let _: check::Text = rookdoctor_engine::usage::space::Category::text(any::<rookdoctor_engine::usage::space::Category>());
    let _: String = rookdoctor_engine::usage::space::Owner::full_name(any::<&rookdoctor_engine::usage::space::Owner>());
    let _: Vec<rookdoctor_engine::usage::space::Owner> = rookdoctor_engine::usage::space::balance(any::<Vec<rookdoctor_engine::usage::space::Owner>>(), any::<&facts::query::usage::DfPool>(), any::<Option<&facts::query::usage::SpaceSample>>());
    let _: Result<Vec<rookdoctor_engine::usage::space::Owner>, facts::Gap> = rookdoctor_engine::usage::space::buckets(any::<&facts::Facts>(), any::<&str>());
    let _: f64 = rookdoctor_engine::usage::space::total(any::<Vec<&rookdoctor_engine::usage::space::Owner>>());
    let _: Vec<rookdoctor_engine::usage::space::Owner> = rookdoctor_engine::usage::space::volumes(any::<&str>(), any::<&facts::query::usage::SpaceSample>(), any::<&rookdoctor_engine::usage::owners::Pvs>(), any::<&BTreeMap<&str, f64>>());
}

async fn of_withhold() {
    let _: Option<Vec<u8>> = rookdoctor_facts::withhold::Scrubber::file(any::<&rookdoctor_facts::withhold::Scrubber>(), any::<bool>(), any::<&[u8]>());
    let _: () = rookdoctor_facts::withhold::Scrubber::object(any::<&rookdoctor_facts::withhold::Scrubber>(), any::<&mut Value>());
    let _: () = rookdoctor_facts::withhold::Scrubber::string(any::<&rookdoctor_facts::withhold::Scrubber>(), any::<&mut String>());
    let _: () = rookdoctor_facts::withhold::Withheld::answer(any::<&mut rookdoctor_facts::withhold::Withheld>(), any::<&facts::Fact>(), any::<&mut facts::Answer>());
    let _: () = rookdoctor_facts::withhold::Withheld::log_line(any::<&mut rookdoctor_facts::withhold::Withheld>(), any::<&str>());
    let _: () = rookdoctor_facts::withhold::Withheld::object(any::<&mut rookdoctor_facts::withhold::Withheld>(), any::<&str>(), any::<&mut Value>());
    let _: () = rookdoctor_facts::withhold::Withheld::option(any::<&mut rookdoctor_facts::withhold::Withheld>(), any::<&str>(), any::<&str>());
    let _: Vec<u8> = rookdoctor_facts::withhold::Withheld::output(any::<&mut rookdoctor_facts::withhold::Withheld>(), any::<&facts::Fact>(), any::<Vec<u8>>());
    let _: facts::Answer = rookdoctor_facts::withhold::Withheld::redacted(any::<&facts::Fact>(), any::<facts::Answer>());
    let _: rookdoctor_facts::withhold::Scrubber = rookdoctor_facts::withhold::Withheld::scrubber(any::<&rookdoctor_facts::withhold::Withheld>());
    let _: Value = rookdoctor_facts::withhold::field(any::<&[String]>(), any::<&str>(), any::<&Value>());
    let _: bool = rookdoctor_facts::withhold::is_harmless_argument(any::<&str>(), any::<&str>());
    let _: bool = rookdoctor_facts::withhold::is_harmless_option(any::<&str>(), any::<&str>());
    let _: rookdoctor_facts::withhold::Owner = rookdoctor_facts::withhold::owner(any::<&str>(), any::<&Value>());
}

async fn of_yaml() {
    let _: Result<(), String> = rookdoctor_facts::yaml::Cut::each(any::<rookdoctor_facts::yaml::Cut>(), any::<&mut rookdoctor_facts::yaml::Take>());
    let _: Option<rookdoctor_facts::yaml::Cut> = rookdoctor_facts::yaml::Cut::of(any::<&str>());
    let _: Result<Vec<Value>, String> = rookdoctor_facts::yaml::documents(any::<&[u8]>());
    let _: Result<(), String> = rookdoctor_facts::yaml::each_object(any::<&str>(), any::<&mut rookdoctor_facts::yaml::Take>());
    let _: serde_saphyr::Options = rookdoctor_facts::yaml::limits();
}
