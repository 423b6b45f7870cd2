//! A call of each public function and method, hidden or not, that has no type parameter.

use super::*;

async fn of_anonymize() {
    let _: anonymize::Anonymized = anonymize::anonymize(any::<&facts::archive::Tree>());
    let _: String = anonymize::table(any::<&[anonymize::Replaced]>());
}

async fn of_capture() {
    let _: _ = capture::Captured::missing(any::<&capture::Captured>());
    let _: capture::Plan = capture::Plan::new(any::<diagnosis::Scope>(), any::<bool>(), any::<Duration>());
    let _: Result<capture::Captured, _> = capture::capture(any::<&facts::live::Live>(), any::<&capture::Plan>(), any::<capture::Progress>()).await;
    let _: Result<capture::pack::Place, capture::pack::PackError> = capture::pack::Place::open(any::<&std::path::Path>(), any::<bool>());
    let _: Result<capture::pack::Place, capture::pack::PackError> = capture::pack::Place::renamed(any::<capture::pack::Place>(), any::<&std::path::Path>());
    let _: bool = capture::pack::Place::is_stdout(any::<&capture::pack::Place>());
    let _: std::path::PathBuf = capture::pack::Place::table(any::<&std::path::Path>());
    let _: std::path::PathBuf = capture::pack::Place::report(any::<&std::path::Path>());
    let _: Result<u64, capture::pack::PackError> = capture::pack::Place::fill(any::<capture::pack::Place>(), any::<&facts::archive::Tree>(), any::<Timestamp>(), any());
    let _: Result<(), _> = capture::pack::write_private(any::<&std::path::Path>(), any::<&[u8]>());
}

async fn of_causes() {
    let _: () = causes::link(any::<&facts::Facts>(), any::<&mut [diagnosis::Placed]>(), any::<&[diagnosis::Outcome]>());
    let _: Vec<(&check::Check, state::Reach)> = causes::possible::causes(any::<&check::Check>());
    let _: Vec<(&check::Check, state::Reach)> = causes::possible::effects(any::<&check::Check>());
}

async fn of_check() {
    let _: check::Answered = check::Answered::judged(any::<Vec<check::Finding>>());
    let _: check::Answered = check::Answered::passed();
    let _: check::Answered = check::Answered::blind(any::<check::Answered>(), any::<Vec<facts::Unknown>>());
    let _: &str = check::Area::prefix(any::<check::Area>());
    let _: &str = check::Area::title(any::<check::Area>());
    let _: &str = check::Confidence::word(any::<check::Confidence>());
    let _: check::Text = check::Confidence::text(any::<check::Confidence>());
    let _: check::Evidence = check::Evidence::new(any::<check::Source>(), any::<String>(), any::<String>());
    let _: check::Source = check::Evidence::source(any::<&check::Evidence>());
    let _: check::Evidence = check::Evidence::field(any::<&check::ObjectRef>(), any::<String>(), any::<String>());
    let _: check::Evidence = check::Evidence::pod_row(any::<&facts::tables::PodRow>(), any::<&str>());
    let _: check::Evidence = check::Evidence::log(any::<&str>(), any::<&str>(), any::<&str>(), any::<&facts::LogLine>());
    let _: check::Evidence = check::Evidence::event(any::<&objects::kube::Event>());
    let _: check::Evidence = check::Evidence::ceph(any::<&str>(), any::<String>());
    let _: check::Evidence = check::Evidence::socket(any::<&str>(), any::<String>());
    let _: check::Evidence = check::Evidence::unknown(any::<&facts::Unknown>());
    let _: check::Evidence = check::Evidence::at(any::<check::Evidence>(), any::<Option<Timestamp>>());
    let _: check::Finding = check::Finding::new(any::<check::Severity>(), any::<check::ObjectRef>(), any::<check::Text>(), any::<check::Remedy>());
    let _: check::Finding = check::Finding::critical(any::<check::ObjectRef>(), any::<check::Text>(), any::<check::Remedy>());
    let _: check::Finding = check::Finding::warning(any::<check::ObjectRef>(), any::<check::Text>(), any::<check::Remedy>());
    let _: check::Finding = check::Finding::info(any::<check::ObjectRef>(), any::<check::Text>(), any::<check::Remedy>());
    let _: check::Finding = check::Finding::also(any::<check::Finding>(), any::<Vec<check::ObjectRef>>());
    let _: check::Finding = check::Finding::detail(any::<check::Finding>(), any::<String>());
    let _: check::Finding = check::Finding::at(any::<check::Finding>(), any::<Vec<check::Place>>());
    let _: check::Finding = check::Finding::since(any::<check::Finding>(), any::<Option<Timestamp>>());
    let _: check::Finding = check::Finding::evidence(any::<check::Finding>(), any::<Vec<check::Evidence>>());
    let _: check::Finding = check::Finding::inferred(any::<check::Finding>());
    let _: check::Finding = check::Finding::symptom(any::<check::Finding>());
    let _: check::Finding = check::Finding::denies(any::<check::Finding>(), any::<state::State>());
    let _: check::Finding = check::Finding::lacks(any::<check::Finding>(), any::<Option<&[state::State]>>());
    let _: check::Finding = check::Finding::waits_for(any::<check::Finding>(), any::<Vec<check::ObjectRef>>());
    let _: check::ObjectRef = check::ObjectRef::new(any::<facts::Kind>(), any::<&str>(), any::<&str>());
    let _: check::ObjectRef = check::ObjectRef::node(any::<&str>());
    let _: check::ObjectRef = check::ObjectRef::cluster(any::<&facts::Cluster>());
    let _: check::ObjectRef = check::ObjectRef::pod(any::<&objects::kube::Pod>());
    let _: check::ObjectRef = check::ObjectRef::pod_row(any::<&facts::tables::PodRow>(), any::<&str>(), any::<String>());
    let _: check::Place = check::Place::node(any::<String>());
    let _: Option<&str> = check::Place::as_node(any::<&check::Place>());
    let _: Option<&str> = check::Place::as_daemon(any::<&check::Place>(), any::<&str>());
    let _: check::Place = check::Place::daemon(any::<&str>(), any::<String>());
    let _: check::Remedy = check::Remedy::auto(any::<check::Remedy>());
    let _: check::Remedy = check::Remedy::guided(any::<check::Text>());
    let _: check::Remedy = check::Remedy::open(any::<check::Text>());
    let _: check::Remedy = check::Remedy::proved(any::<check::Text>());
    let _: check::Remedy = check::Remedy::advice(any::<check::Text>());
    let _: check::Remedy = check::Remedy::step(any::<check::Remedy>(), any::<shell::Command>());
    let _: check::Remedy = check::Remedy::steps(any::<check::Remedy>(), any::<Vec<shell::Command>>());
    let _: std::borrow::Cow<[shell::Command]> = check::Remedy::current_steps(any::<&check::Remedy>());
    let _: check::Remedy = check::Remedy::command(any::<check::Remedy>(), any::<String>());
    let _: check::Remedy = check::Remedy::later(any::<check::Remedy>(), any::<&str>(), any::<&str>());
    let _: &str = check::Severity::word(any::<check::Severity>());
    let _: check::Text = check::Severity::text(any::<check::Severity>());
    let _: check::Source = check::Source::parse(any::<&str>());
    let _: Vec<&str> = check::Source::names(any::<check::Source>());
    let _: Option<&str> = check::Source::pod(any::<check::Source>());
    let _: Option<&str> = check::Source::object(any::<check::Source>());
    let _: bool = check::Source::is_anonymous(any::<check::Source>());
    let _: bool = check::Source::is_log(any::<check::Source>());
    let _: bool = check::Source::is_message(any::<check::Source>());
    let _: bool = check::Source::is_ceph(any::<check::Source>());
    let _: Option<&mut check::Text> = check::Text::cause_mut(any::<&mut check::Text>());
    let _: Vec<&check::Text> = check::Text::parts(any::<&check::Text>());
    let _: String = check::Text::told(any::<&check::Text>(), any::<lang::Lang>());
    let _: String = check::Text::english(any::<&check::Text>());
    let _: Option<check::Evidence> = check::quote(any::<&str>(), any::<&str>(), any::<&str>(), any::<&facts::Log>(), any::<&[&str]>());
}

async fn of_checks() {
    let _: bool = checks::access::Configuration::is_served_from(any::<&checks::access::Configuration>(), any::<&str>());
    let _: String = checks::access::Configuration::word(any::<&checks::access::Configuration>());
    let _: Result<Vec<checks::access::Configuration>, facts::Gap> = checks::access::configurations(any::<&facts::Facts>(), any::<&str>());
    let _: Option<(&str, &str)> = checks::access::webhook_dead::service(any::<&str>());
    let _: Option<&str> = checks::ceph::owner(any::<&str>());
    let _: Option<checks::ceph::pool_unplaceable::Room> = checks::ceph::pool_unplaceable::room(any::<&objects::ceph::CrushRule>(), any::<&objects::ceph::OsdTree>(), any::<usize>());
    let _: Result<Option<check::Text>, facts::Gap> = checks::ceph::support::held::held(any::<&facts::Facts>());
    let _: String = checks::ceph::support::pool_users::Owner::set(any::<&checks::ceph::support::pool_users::Owner>(), any::<&str>(), any::<&str>(), any::<usize>());
    let _: String = checks::ceph::support::pool_users::Owner::set_failure_domain(any::<&checks::ceph::support::pool_users::Owner>(), any::<&str>(), any::<&str>());
    let _: Option<checks::ceph::support::pool_users::Owner> = checks::ceph::support::pool_users::Users::owner(any::<&checks::ceph::support::pool_users::Users>(), any::<&str>());
    let _: BTreeMap<String, Vec<String>> = checks::ceph::support::pool_users::Users::of(any::<&checks::ceph::support::pool_users::Users>(), any::<&str>(), any::<&str>());
    let _: Result<checks::ceph::support::pool_users::Users, facts::Gap> = checks::ceph::support::pool_users::users(any::<&facts::Facts>(), any::<&mut Vec<facts::Unknown>>());
    let _: bool = checks::common::budgets::covers(any::<&objects::kube::DisruptionBudget>(), any::<&objects::kube::Pod>());
    let _: Result<&[objects::kube::Pod], facts::Gap> = checks::common::budgets::pods_on(any::<&facts::Facts>(), any::<&str>());
    let _: Result<(Vec<&objects::kube::DisruptionBudget>, Vec<facts::Unknown>), facts::Gap> = checks::common::budgets::tight(any::<&facts::Facts>());
    let _: String = checks::common::commands::ceph_command(any::<&facts::Cluster>(), any::<&str>());
    let _: Result<Option<&objects::kube::Deployment>, facts::Gap> = checks::common::operator::operator(any::<&facts::Facts>());
    let _: Result<Option<(&facts::tables::PodRow, &facts::Log)>, facts::Gap> = checks::common::operator::operator_log(any::<&facts::Facts>());
    let _: Result<Option<&facts::tables::PodRow>, facts::Gap> = checks::common::operator::operator_pod(any::<&facts::Facts>());
    let _: Result<Option<_>, facts::Gap> = checks::common::operator::rook_version(any::<&facts::Facts>());
    let _: Option<checks::common::placement::Barred> = checks::common::placement::barred(any::<&objects::kube::Node>(), any::<&objects::kube::PodSpec>());
    let _: Option<f64> = checks::common::quantity::bytes(any::<&str>());
    let _: String = checks::common::quantity::text(any::<&Value>());
    let _: bool = checks::csi::Plugin::is_controller(any::<&checks::csi::Plugin>());
    let _: bool = checks::csi::Plugin::is_of_csi_operator(any::<&checks::csi::Plugin>());
    let _: &str = checks::csi::Plugin::driver(any::<&checks::csi::Plugin>());
    let _: bool = checks::csi::Plugin::is_of_family(any::<&checks::csi::Plugin>(), any::<&str>());
    let _: bool = checks::csi::Plugin::is_node_plugin(any::<&checks::csi::Plugin>());
    let _: bool = checks::csi::Plugin::owns(any::<&checks::csi::Plugin>(), any::<&facts::tables::PodRow>());
    let _: check::ObjectRef = checks::csi::Plugin::object(any::<&checks::csi::Plugin>());
    let _: check::ObjectRef = checks::csi::Plugin::pod_object(any::<&checks::csi::Plugin>(), any::<&facts::tables::PodRow>());
    let _: Result<BTreeMap<&str, &objects::kube::StorageClass>, facts::Gap> = checks::csi::ceph_classes(any::<&facts::Facts>());
    let _: Vec<&str> = checks::csi::cluster_config_stale::Entry::stale(any::<&checks::csi::cluster_config_stale::Entry>(), any::<&BTreeSet<&str>>());
    let _: checks::csi::cluster_config_stale::Layout = checks::csi::cluster_config_stale::Layout::of(any::<&[checks::csi::Plugin]>());
    let _: BTreeSet<&str> = checks::csi::cluster_config_stale::addresses(any::<Option<&objects::kube::ConfigMap>>());
    let _: bool = checks::csi::cluster_config_stale::can_be_rewritten(any::<Option<&objects::kube::ConfigMap>>(), any::<&str>());
    let _: Result<Vec<checks::csi::cluster_config_stale::Entry>, check::Text> = checks::csi::cluster_config_stale::entries(any::<Option<&objects::kube::ConfigMap>>(), any::<&str>());
    let _: Result<&str, facts::Gap> = checks::csi::cluster_config_stale::writer(any::<&facts::Facts>(), any::<&checks::csi::cluster_config_stale::Layout>(), any::<&str>(), any::<&[&str]>());
    let _: bool = checks::csi::csi_addons_port_conflict::knows_ports(any());
    let _: Option<&str> = checks::csi::csi_addons_port_conflict::port_key(any::<&checks::csi::Plugin>());
    let _: bool = checks::csi::is_ceph_driver(any::<&str>());
    let _: bool = checks::csi::is_plugin(any::<&str>());
    let _: String = checks::csi::list_processes(any::<&str>(), any::<&str>(), any::<&str>());
    let _: Result<Vec<checks::csi::Plugin>, facts::Gap> = checks::csi::plugins(any::<&facts::Facts>());
    let _: bool = checks::csi::support::clash::Clash::is_csi_addons(any::<&checks::csi::support::clash::Clash>());
    let _: bool = checks::csi::support::clash::Clash::is_of_csi_operator(any::<&checks::csi::support::clash::Clash>());
    let _: bool = checks::csi::support::clash::Clash::has_metrics(any::<&checks::csi::support::clash::Clash>());
    let _: bool = checks::csi::support::clash::Clash::is_foreign(any::<&checks::csi::support::clash::Clash>());
    let _: check::Remedy = checks::csi::support::clash::Clash::edit_strangers(any::<&checks::csi::support::clash::Clash>(), any::<check::Remedy>());
    let _: _ = checks::csi::support::clash::Clash::plugins(any::<&checks::csi::support::clash::Clash>());
    let _: _ = checks::csi::support::clash::Clash::provisioners(any::<&checks::csi::support::clash::Clash>());
    let _: bool = checks::csi::support::clash::Clash::ends_without_provisioners(any::<&checks::csi::support::clash::Clash>());
    let _: check::Remedy = checks::csi::support::clash::Clash::off_host_network(any::<&checks::csi::support::clash::Clash>(), any::<check::Remedy>(), any::<&str>(), any());
    let _: check::Remedy = checks::csi::support::clash::Clash::without_liveness(any::<&checks::csi::support::clash::Clash>(), any::<&str>(), any());
    let _: lang::Listed = checks::csi::support::clash::Clash::names(any::<&checks::csi::support::clash::Clash>());
    let _: Result<Option<check::Text>, facts::Gap> = checks::csi::support::clash::Clash::room_apart(any::<&checks::csi::support::clash::Clash>(), any::<&facts::Facts>());
    let _: Option<check::Finding> = checks::csi::support::clash::Clash::finding(any::<&checks::csi::support::clash::Clash>(), any::<check::Remedy>());
    let _: BTreeSet<String> = checks::csi::support::clash::Clash::nodes(any::<&checks::csi::support::clash::Clash>());
    let _: BTreeSet<&str> = checks::csi::support::ports::Listener::nodes(any::<&checks::csi::support::ports::Listener>());
    let _: _ = checks::csi::support::ports::Listener::without(any::<&checks::csi::support::ports::Listener>());
    let _: bool = checks::csi::support::ports::Listener::is_refused(any::<&checks::csi::support::ports::Listener>());
    let _: bool = checks::csi::support::ports::Listener::is_well(any::<&checks::csi::support::ports::Listener>());
    let _: bool = checks::csi::support::ports::Listener::is_csi_addons(any::<&checks::csi::support::ports::Listener>());
    let _: check::ObjectRef = checks::csi::support::ports::Listener::pod_object(any::<&checks::csi::support::ports::Listener>(), any::<&facts::tables::PodRow>());
    let _: String = checks::csi::support::ports::Listener::full_name(any::<&checks::csi::support::ports::Listener>());
    let _: check::ObjectRef = checks::csi::support::ports::Listener::object(any::<&checks::csi::support::ports::Listener>());
    let _: Result<checks::csi::support::ports::Clashes, facts::Gap> = checks::csi::support::ports::clashes(any::<&facts::Facts>());
    let _: _ = checks::csi::support::ports::free(any::<&BTreeSet<u16>>());
    let _: BTreeSet<u16> = checks::csi::support::ports::host_ports(any::<&objects::kube::Deployment>());
    let _: Result<(Vec<checks::csi::support::ports::Taker>, Vec<facts::Unknown>), facts::Gap> = checks::csi::support::ports::takers(any::<&facts::Facts>());
    let _: Option<&str> = checks::img::rook_versions_mixed::expected(any::<Option<&str>>(), any::<&[objects::kube::Deployment]>(), any::<&objects::rook::CephCluster>());
    let _: BTreeSet<_> = checks::img::running(any::<&objects::rook::CephCluster>());
    let _: Option<&str> = checks::img::tag(any::<&str>());
    let _: Result<Option<&objects::kube::Deployment>, facts::Gap> = checks::img::toolbox_stale::toolbox(any::<&facts::Facts>());
    let _: bool = checks::mon::Mon::runs(any::<&checks::mon::Mon>());
    let _: Result<Vec<checks::mon::Mon>, facts::Gap> = checks::mon::mons(any::<&facts::Facts>());
    let _: check::ObjectRef = checks::net::StorageNetwork::object(any::<&checks::net::StorageNetwork>());
    let _: check::Place = checks::net::StorageNetwork::place(any::<&checks::net::StorageNetwork>());
    let _: String = checks::net::StorageNetwork::name(any::<&checks::net::StorageNetwork>());
    let _: Result<Option<checks::net::address_leak::Leaks>, facts::Gap> = checks::net::address_leak::leaks(any::<&facts::Facts>(), any::<&[checks::net::StorageNetwork]>());
    let _: Option<&objects::whereabouts::Reservation> = checks::net::address_leak::reservation_of(any::<std::net::IpAddr>(), any::<&str>(), any::<&[objects::whereabouts::Reservation]>());
    let _: String = checks::net::address_leak::sight(any::<&checks::net::support::whereabouts::Book>(), any::<&checks::net::support::whereabouts::Given>());
    let _: Option<Vec<objects::multus::Selection>> = checks::net::attachment_missing::lacking(any::<&objects::kube::Pod>());
    let _: Result<Vec<&objects::kube::DaemonSet>, facts::Gap> = checks::net::multus_daemon_sets(any::<&facts::Facts>());
    let _: Result<Vec<checks::net::StorageNetwork>, facts::Gap> = checks::net::storage_networks(any::<&facts::Facts>());
    let _: Option<check::Text> = checks::net::support::default_route::Repair::why_by_hand(any::<&checks::net::support::default_route::Repair>());
    let _: Result<checks::net::support::default_route::Repair, facts::Gap> = checks::net::support::default_route::repair(any::<&facts::Facts>(), any::<&checks::net::StorageNetwork>());
    let _: Option<String> = checks::net::support::default_route::repaired(any::<&str>(), any());
    let _: _ = checks::net::support::whereabouts::Book::given(any::<&checks::net::support::whereabouts::Book>());
    let _: _ = checks::net::support::whereabouts::Book::named(any::<&checks::net::support::whereabouts::Book>());
    let _: bool = checks::net::support::whereabouts::Book::is_full(any::<&checks::net::support::whereabouts::Book>());
    let _: check::ObjectRef = checks::net::support::whereabouts::Book::object(any::<&checks::net::support::whereabouts::Book>());
    let _: check::Evidence = checks::net::support::whereabouts::Book::counted(any::<&checks::net::support::whereabouts::Book>());
    let _: Option<checks::node::memory_limit_too_small::Setting> = checks::node::memory_limit_too_small::Setting::of(any::<&facts::Cluster>(), any::<Option<&BTreeMap<String, Value>>>(), any::<&objects::kube::Pod>(), any::<&str>());
    let _: String = checks::node::memory_limit_too_small::Setting::field(any::<&checks::node::memory_limit_too_small::Setting>());
    let _: String = checks::node::memory_limit_too_small::raised(any::<&str>(), any::<f64>());
    let _: &str = checks::opr::do_not_reconcile_left::image_of(any::<&objects::kube::Deployment>());
    let _: Option<&str> = checks::opr::do_not_reconcile_left::runs_newer(any::<&objects::kube::Deployment>(), any::<&objects::rook::CephCluster>());
    let _: Option<check::Text> = checks::opr::do_not_reconcile_left::waits(any::<&objects::rook::CephCluster>());
    let _: bool = checks::opr::version_unsupported::is_older(any::<&str>(), any());
    let _: Option<(_, _)> = checks::opr::version_unsupported::needs(any::<&str>());
    let _: Option<_> = checks::opr::version_unsupported::newest_for(any::<&str>());
    let _: Option<(_, _)> = checks::opr::version_unsupported::requirements(any());
    let _: Option<((&str, &str), check::Text)> = checks::opr::version_unsupported::too_new(any::<&str>(), any::<Vec<(&str, &str)>>());
    let _: bool = checks::osd::OsdPods::is_well(any::<&checks::osd::OsdPods>());
    let _: Option<&str> = checks::osd::OsdPods::node(any::<&checks::osd::OsdPods>());
    let _: BTreeMap<i64, checks::osd::OsdPods> = checks::osd::by_osd(any::<&[facts::tables::PodRow]>());
    let _: String = checks::osd::crush_name(any::<&str>());
    let _: BTreeMap<i64, &str> = checks::osd::nodes_by_osd(any::<&[facts::tables::PodRow]>());
    let _: Vec<&str> = checks::osd::osd_flags_left::of_kind(any::<&objects::ceph::Health>(), any::<&str>());
    let _: Vec<&str> = checks::osd::osd_flags_left::of_osd(any::<&objects::ceph::OsdDump>(), any::<i64>());
    let _: Option<&str> = checks::osd::support::prepare_log::Device::uuid(any::<&checks::osd::support::prepare_log::Device>());
    let _: _ = checks::osd::support::prepare_log::PrepareLog::unnamed(any::<&checks::osd::support::prepare_log::PrepareLog>());
    let _: bool = checks::osd::support::prepare_log::PrepareLog::is_asked(any::<&checks::osd::support::prepare_log::PrepareLog>(), any::<&checks::osd::support::prepare_log::Device>());
    let _: checks::osd::support::prepare_log::PrepareLog = checks::osd::support::prepare_log::parse(any::<&facts::Log>());
    let _: Result<&[objects::kube::Pod], facts::Gap> = checks::ovn::central(any::<&facts::Facts>(), any::<&str>());
    let _: Result<&str, facts::Gap> = checks::ovn::namespace(any::<&facts::Facts>());
    let _: Vec<(check::Text, check::Text)> = checks::ovn::ovn_central_down::faults(any::<&[objects::kube::Pod]>());
}

async fn of_cli() {
    let _: Option<&str> = cli::Cli::cluster_namespace(any::<&cli::Cli>());
    let _: lang::Lang = cli::Output::language(any::<&cli::Output>(), any::<&screen::Screen>());
    let _: Result<String, _> = cli::Shell::script(any::<cli::Shell>());
    let _: facts::live::Options = cli::Source::options(any::<&cli::Source>());
    let _: Result<cli::Cli, _> = cli::parse(any::<Vec<std::ffi::OsString>>());
}

async fn of_commands() {
    let _: String = commands::checks::markdown::catalogue();
    let _: Vec<(String, String)> = commands::checks::pages::pages();
    let _: Result<exit::Exit, exit::Failed> = commands::run(any::<&cli::Cli>(), any::<&screen::Screen>());
}

async fn of_completion() {
    let _: Result<String, _> = completion::answer(any());
    let _: bool = completion::answered_shell();
    let _: Result<String, _> = completion::man();
}

async fn of_diagnosis() {
    let _: facts::Facts = diagnosis::Diagnosis::facts(any::<&diagnosis::Diagnosis>());
    let _: bool = diagnosis::Diagnosis::is_root(any::<&diagnosis::Diagnosis>(), any::<usize>());
    let _: BTreeSet<usize> = diagnosis::Diagnosis::below(any::<&diagnosis::Diagnosis>(), any::<usize>());
    let _: String = diagnosis::Outcome::why(any::<&diagnosis::Outcome>());
    let _: state::State = diagnosis::Placed::state(any::<&diagnosis::Placed>());
    let _: facts::Fact = diagnosis::decisions::fact(any::<&facts::Cluster>());
    let _: Result<Option<String>, facts::Why> = diagnosis::decisions::text(any::<Result<facts::Reading, facts::Why>>());
    let _: Vec<diagnosis::Diagnosis> = diagnosis::diagnose(any(), any::<&[&check::Check]>(), any::<&diagnosis::Scope>(), any::<diagnosis::Progress>()).await;
    let _: String = diagnosis::id(any::<&check::Check>(), any::<&check::Finding>());
    let _: Vec<String> = diagnosis::places(any::<&check::Finding>());
}

async fn of_diff() {
    let _: bool = diff::Difference::is_empty(any::<&diff::Difference>());
    let _: exit::Exit = diff::Document::exit(any::<&diff::Document>());
    let _: diff::Document = diff::compare(any::<Vec<diff::look::Look>>(), any::<Vec<diff::look::Look>>(), any::<report::FailOn>());
    let _: String = diff::human::render(any::<&diff::Document>(), any::<usize>(), any::<bool>());
    let _: String = diff::look::Look::cluster_name(any::<&diff::look::Look>());
    let _: Result<diff::look::SeenReport, String> = diff::look::SeenReport::read(any::<&Value>());
    let _: Result<Vec<diff::look::SeenReport>, String> = diff::look::SeenReport::read_all(any::<&Value>());
    let _: Option<report::CheckStatus> = diff::look::SeenReport::status_of(any::<&diff::look::SeenReport>(), any::<&str>());
    let _: diff::Told = diff::look::SeenReport::told(any::<&diff::look::SeenReport>(), any::<&diff::look::SeenFinding>());
    let _: diff::state::Things = diff::look::SeenReport::versions(any::<&diff::look::SeenReport>());
    let _: _ = diff::state::State::areas(any::<&diff::state::State>());
    let _: Result<diff::state::State, facts::Gap> = diff::state::state(any::<&facts::Facts>());
}

async fn of_examples() {
    let _: &str = examples::Example::short_name(any::<&examples::Example>());
    let _: Option<&examples::Example> = examples::find(any::<&str>());
}

async fn of_exit() {
    let _: u8 = exit::Exit::code(any::<exit::Exit>());
    let _: exit::Exit = exit::Exit::worse(any::<exit::Exit>(), any::<exit::Exit>());
    let _: exit::Failed = exit::Failed::unseen(any::<anyhow::Error>());
    let _: exit::Failed = exit::Failed::usage(any::<anyhow::Error>());
    let _: exit::Failed = exit::Failed::interrupted();
}

async fn of_facts() {
    let _: &[&str] = facts::CephCommand::words(any::<facts::CephCommand>());
    let _: Option<&str> = facts::CephCommand::within(any::<facts::CephCommand>());
    let _: bool = facts::CephCommand::needs_mgr(any::<facts::CephCommand>());
    let _: check::Text = facts::Fact::text(any::<&facts::Fact>());
    let _: Result<bool, facts::Gap> = facts::Facts::installed(any::<&facts::Facts>(), any::<facts::Kind>());
    let _: Result<facts::PodRowTable, facts::Gap> = facts::Facts::pods_where(any::<&facts::Facts>(), any::<&str>(), any::<&str>());
    let _: Result<&[facts::tables::DeploymentRow], facts::Gap> = facts::Facts::deployments_where(any::<&facts::Facts>(), any::<&str>());
    let _: Result<&[facts::tables::DeploymentRow], facts::Gap> = facts::Facts::deployments_of(any::<&facts::Facts>(), any::<&str>());
    let _: Result<Option<&Value>, facts::Gap> = facts::Facts::whole(any::<&facts::Facts>(), any::<facts::Kind>(), any::<&str>(), any::<&str>());
    let _: Result<&objects::ceph::OkToStop, facts::Gap> = facts::Facts::ok_to_stop(any::<&facts::Facts>(), any::<&[i64]>());
    let _: Result<&Vec<objects::ceph::Crash>, facts::Gap> = facts::Facts::crashes(any::<&facts::Facts>());
    let _: Result<&Value, facts::Gap> = facts::Facts::ceph_settings(any::<&facts::Facts>());
    let _: Result<&[objects::ceph::Setting], facts::Gap> = facts::Facts::ceph_options(any::<&facts::Facts>());
    let _: Result<&[objects::ceph::Pg], facts::Gap> = facts::Facts::placement_groups(any::<&facts::Facts>());
    let _: Result<&objects::kube::Pod, facts::Gap> = facts::Facts::pod(any::<&facts::Facts>(), any::<&str>(), any::<&str>());
    let _: Result<&objects::rook::CephCluster, facts::Gap> = facts::Facts::ceph_cluster(any::<&facts::Facts>());
    let _: Result<&facts::Log, facts::Gap> = facts::Facts::log(any::<&facts::Facts>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: Result<&facts::Log, facts::Gap> = facts::Facts::previous_log(any::<&facts::Facts>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: Result<&facts::Log, facts::Gap> = facts::Facts::file_errors(any::<&facts::Facts>(), any::<&str>(), any::<&str>(), any::<&str>(), any::<bool>());
    let _: Result<&facts::inspect::node::NodeOutput, facts::Gap> = facts::Facts::inspect(any::<&facts::Facts>(), any::<&objects::kube::Pod>(), any::<&str>(), any::<facts::Inspection>());
    let _: Result<&facts::inspect::network::Seen, facts::Gap> = facts::Facts::probe(any::<&facts::Facts>(), any::<&objects::kube::Pod>(), any::<&str>(), any::<Vec<String>>(), any::<Vec<String>>());
    let _: Result<&objects::ceph::MonStatus, facts::Gap> = facts::Facts::mon_socket(any::<&facts::Facts>(), any::<&facts::MonPod>());
    let _: Result<&objects::ceph::MonOps, facts::Gap> = facts::Facts::mon_ops(any::<&facts::Facts>(), any::<&facts::MonPod>());
    let _: Result<&[objects::rook::CephCluster], facts::Gap> = facts::Facts::ceph_clusters(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Deployment], facts::Gap> = facts::Facts::operators(any::<&facts::Facts>());
    let _: Result<&[facts::tables::NodeRow], facts::Gap> = facts::Facts::nodes(any::<&facts::Facts>());
    let _: Result<&[objects::kube::DaemonSet], facts::Gap> = facts::Facts::daemon_sets(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Lease], facts::Gap> = facts::Facts::node_leases(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::operator_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::mon_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::mgr_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::osd_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::prepare_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::mds_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::rgw_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::gateway_pods(any::<&facts::Facts>());
    let _: Result<&[facts::tables::PodRow], facts::Gap> = facts::Facts::csi_pods(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Deployment], facts::Gap> = facts::Facts::mon_deployments(any::<&facts::Facts>());
    let _: Result<&[facts::tables::DeploymentRow], facts::Gap> = facts::Facts::daemon_deployments(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Deployment], facts::Gap> = facts::Facts::marked_deployments(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Deployment], facts::Gap> = facts::Facts::csi_deployments(any::<&facts::Facts>());
    let _: Result<&[facts::tables::JobRow], facts::Gap> = facts::Facts::prepare_jobs(any::<&facts::Facts>());
    let _: Result<&[objects::kube::DisruptionBudget], facts::Gap> = facts::Facts::disruption_budgets(any::<&facts::Facts>());
    let _: Result<&[objects::kube::NetworkPolicy], facts::Gap> = facts::Facts::cluster_policies(any::<&facts::Facts>());
    let _: Result<&[objects::kube::NetworkPolicy], facts::Gap> = facts::Facts::operator_policies(any::<&facts::Facts>());
    let _: Result<&[objects::kube::NetworkPolicy], facts::Gap> = facts::Facts::all_policies(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::cluster_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::operator_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::reboot_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::node_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::pressure_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::sandbox_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::create_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::provision_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::delete_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::resize_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::mount_events(any::<&facts::Facts>());
    let _: Result<&[objects::kube::Event], facts::Gap> = facts::Facts::attach_events(any::<&facts::Facts>());
    let _: Result<&[objects::multus::NetworkAttachment], facts::Gap> = facts::Facts::network_attachments(any::<&facts::Facts>());
    let _: Result<&[objects::whereabouts::IpPool], facts::Gap> = facts::Facts::ip_pools(any::<&facts::Facts>());
    let _: Result<&[objects::kube_ovn::Subnet], facts::Gap> = facts::Facts::subnets(any::<&facts::Facts>());
    let _: Result<&[objects::kube_ovn::ProviderNetwork], facts::Gap> = facts::Facts::provider_networks(any::<&facts::Facts>());
    let _: Result<&[objects::kube::StorageClass], facts::Gap> = facts::Facts::storage_classes(any::<&facts::Facts>());
    let _: Result<&[objects::kube::CsiDriver], facts::Gap> = facts::Facts::csi_driver_objects(any::<&facts::Facts>());
    let _: Result<&[facts::tables::ClaimRow], facts::Gap> = facts::Facts::claims(any::<&facts::Facts>());
    let _: Result<&[facts::tables::VolumeRow], facts::Gap> = facts::Facts::volumes(any::<&facts::Facts>());
    let _: Result<&[facts::tables::AttachmentRow], facts::Gap> = facts::Facts::attachments(any::<&facts::Facts>());
    let _: Result<&[objects::rook::Filesystem], facts::Gap> = facts::Facts::filesystems(any::<&facts::Facts>());
    let _: Result<&objects::ceph::Status, facts::Gap> = facts::Facts::ceph_status(any::<&facts::Facts>());
    let _: Result<&objects::ceph::Health, facts::Gap> = facts::Facts::ceph_health(any::<&facts::Facts>());
    let _: Result<&objects::ceph::TimeSync, facts::Gap> = facts::Facts::time_sync(any::<&facts::Facts>());
    let _: Result<&objects::ceph::Versions, facts::Gap> = facts::Facts::ceph_versions(any::<&facts::Facts>());
    let _: Result<&objects::ceph::QuorumStatus, facts::Gap> = facts::Facts::quorum_status(any::<&facts::Facts>());
    let _: Result<&objects::ceph::OsdTree, facts::Gap> = facts::Facts::osd_tree(any::<&facts::Facts>());
    let _: Result<&objects::ceph::OsdDump, facts::Gap> = facts::Facts::osd_dump(any::<&facts::Facts>());
    let _: Result<&objects::ceph::OsdDf, facts::Gap> = facts::Facts::osd_df(any::<&facts::Facts>());
    let _: Result<&Vec<objects::ceph::Pool>, facts::Gap> = facts::Facts::pools(any::<&facts::Facts>());
    let _: Result<&Vec<objects::ceph::OsdMetadata>, facts::Gap> = facts::Facts::osd_metadata(any::<&facts::Facts>());
    let _: Result<&Vec<objects::ceph::CrushRule>, facts::Gap> = facts::Facts::crush_rules(any::<&facts::Facts>());
    let _: Result<&objects::ceph::FsDump, facts::Gap> = facts::Facts::fs_dump(any::<&facts::Facts>());
    let _: facts::Facts = facts::Facts::new(any::<&facts::Store>(), any::<Option<&facts::Cluster>>(), any::<Timestamp>(), any::<Option<&str>>());
    let _: Result<&facts::Cluster, facts::Gap> = facts::Facts::cluster(any::<&facts::Facts>());
    let _: bool = facts::Facts::has_cluster(any::<&facts::Facts>());
    let _: bool = facts::Facts::is_without_rook(any::<&facts::Facts>());
    let _: facts::Facts = facts::Facts::fresh(any::<&facts::Facts>());
    let _: bool = facts::Facts::knows(any::<&facts::Facts>(), any::<&facts::Fact>());
    let _: Vec<facts::Unknown> = facts::Facts::refused(any::<&facts::Facts>());
    let _: Vec<&facts::tables::PodRow> = facts::Facts::pods_at_hand(any::<&facts::Facts>());
    let _: Vec<(_, &facts::Log)> = facts::Facts::logs_at_hand(any::<&facts::Facts>());
    let _: Timestamp = facts::Facts::now(any::<&facts::Facts>());
    let _: Option<&str> = facts::Facts::namespace(any::<&facts::Facts>());
    let _: BTreeSet<facts::Row> = facts::Facts::touched(any::<&facts::Facts>());
    let _: Vec<facts::Unknown> = facts::Facts::flaws(any::<&facts::Facts>());
    let _: &str = facts::Inspection::name(any::<&facts::Inspection>());
    let _: Vec<String> = facts::Inspection::command(any::<&facts::Inspection>());
    let _: &str = facts::Inspection::by_hand(any::<&facts::Inspection>());
    let _: String = facts::Kind::resource(any::<&facts::Kind>());
    let _: String = facts::Kind::api_version(any::<&facts::Kind>());
    let _: bool = facts::Kind::is_custom(any::<&facts::Kind>());
    let _: Option<&facts::LogLine> = facts::Log::last(any::<&facts::Log>(), any::<&str>());
    let _: Option<&facts::LogLine> = facts::Log::first(any::<&facts::Log>(), any::<&str>());
    let _: Option<&facts::LogLine> = facts::Log::last_of(any::<&facts::Log>(), any::<&[&str]>());
    let _: &str = facts::Row::describe(any::<facts::Row>());
    let _: Option<facts::Fact> = facts::Row::fact(any::<facts::Row>(), any::<&facts::Facts>());
    let _: bool = facts::Row::is_read_ahead(any::<facts::Row>());
    let _: facts::Select = facts::Select::all();
    let _: facts::Select = facts::Select::label(any::<String>());
    let _: facts::Select = facts::Select::field(any::<String>());
    let _: bool = facts::Select::matches(any::<&facts::Select>(), any::<&Value>());
    let _: facts::select::Selector = facts::Select::parts(any::<&facts::Select>());
    let _: () = facts::Store::put(any::<&mut facts::Store>(), any::<facts::Fact>(), any::<Result<facts::Reading, facts::Why>>());
    let _: () = facts::Store::put_recorded(any::<&mut facts::Store>(), any::<&facts::bundle::Bundle>(), any::<Vec<facts::Fact>>());
    let _: bool = facts::Store::knows(any::<&facts::Store>(), any::<&facts::Fact>());
    let _: Option<&facts::Why> = facts::Store::why(any::<&facts::Store>(), any::<&facts::Fact>());
    let _: facts::Why = facts::Why::no_commands();
    let _: facts::Why = facts::Why::pod_is_gone();
    let _: &str = facts::Why::word(any::<&facts::Why>());
    let _: check::Text = facts::Why::text(any::<&facts::Why>());
    let _: Result<std::borrow::Cow<[u8]>, String> = facts::archive::File::bytes(any::<&facts::archive::File>());
    let _: _ = facts::archive::File::stored(any::<&facts::archive::File>());
    let _: Result<Vec<Value>, String> = facts::archive::File::objects(any::<&facts::archive::File>());
    let _: _ = facts::archive::File::each_object(any::<&facts::archive::File>());
    let _: Option<Value> = facts::archive::File::first(any::<&facts::archive::File>());
    let _: u64 = facts::archive::File::size(any::<&facts::archive::File>());
    let _: usize = facts::archive::Packer::size(any::<&facts::archive::Packer>());
    let _: () = facts::archive::Packer::add(any::<&mut facts::archive::Packer>(), any::<&[u8]>());
    let _: Result<facts::archive::Tree, _> = facts::archive::Tree::folder(any::<&std::path::Path>());
    let _: Result<facts::archive::Tree, facts::archive::BundleError> = facts::archive::Tree::open(any::<&std::path::Path>());
    let _: Result<facts::archive::Tree, facts::archive::BundleError> = facts::archive::Tree::from_archive(any::<&str>(), any::<&[u8]>());
    let _: Result<facts::archive::Tree, String> = facts::archive::Tree::overlay(any::<&facts::archive::Tree>(), any::<&facts::archive::Tree>(), any::<&[String]>());
    let _: () = facts::archive::Tree::write(any::<&mut facts::archive::Tree>(), any::<&str>(), any::<Vec<u8>>());
    let _: () = facts::archive::Tree::write_packed(any::<&mut facts::archive::Tree>(), any::<&str>(), any::<facts::archive::Packer>());
    let _: Option<&facts::archive::File> = facts::archive::Tree::file(any::<&facts::archive::Tree>(), any::<&str>());
    let _: Option<(&str, &facts::archive::File)> = facts::archive::Tree::entry(any::<&facts::archive::Tree>(), any::<&str>());
    let _: Option<std::sync::Arc<facts::archive::File>> = facts::archive::Tree::shared(any::<&facts::archive::Tree>(), any::<&str>());
    let _: _ = facts::archive::Tree::below(any::<&facts::archive::Tree>(), any::<&str>());
    let _: Option<&facts::layout::Notes> = facts::archive::Tree::notes(any::<&facts::archive::Tree>());
    let _: Option<&str> = facts::archive::Tree::cut(any::<&facts::archive::Tree>());
    let _: &[String] = facts::archive::Tree::damage(any::<&facts::archive::Tree>());
    let _: () = facts::bundle::Bundle::prepare(any::<&facts::bundle::Bundle>());
    let _: Result<facts::bundle::Bundle, facts::archive::BundleError> = facts::bundle::Bundle::from_tree(any::<facts::archive::Tree>());
    let _: Option<facts::layout::Format> = facts::bundle::Bundle::format(any::<&facts::bundle::Bundle>());
    let _: Option<&facts::notes::Pieces> = facts::bundle::Bundle::fragment(any::<&facts::bundle::Bundle>());
    let _: &facts::archive::Tree = facts::bundle::Bundle::tree(any::<&facts::bundle::Bundle>());
    let _: Result<(Vec<facts::kept::Kept>, Vec<facts::Why>), facts::Why> = facts::bundle::Bundle::kept(any::<&facts::bundle::Bundle>(), any::<facts::Kind>());
    let _: Result<(), facts::Why> = facts::bundle::Bundle::absent(any::<&facts::bundle::Bundle>(), any::<&str>());
    let _: Result<facts::bundle::Bundle, facts::archive::BundleError> = facts::bundle::Bundle::open(any::<&std::path::Path>());
    let _: Result<facts::bundle::Bundle, facts::archive::BundleError> = facts::bundle::Bundle::from_archive(any::<&str>(), any::<&[u8]>());
    let _: &[u8] = facts::bundle::end_of_log(any::<&[u8]>());
    let _: String = facts::bundle::file_name(any::<&str>());
    let _: String = facts::bundle::log_path(any::<&str>(), any::<&str>(), any::<&str>());
    let _: String = facts::bundle::socket_path(any::<&str>(), any::<&str>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: &str = facts::file_errors::name(any::<bool>());
    let _: Vec<u8> = facts::file_errors::of(any::<&[u8]>());
    let _: String = facts::inspect::compact(any::<&str>());
    let _: Option<&str> = facts::inspect::name_of(any::<&[String]>());
    let _: Result<facts::inspect::network::Seen, facts::Why> = facts::inspect::network::Seen::parse(any::<&[u8]>());
    let _: Option<&facts::inspect::network::Interface> = facts::inspect::network::Seen::interface(any::<&facts::inspect::network::Seen>(), any::<&str>());
    let _: Vec<String> = facts::inspect::network_script(any::<&Value>());
    let _: Result<facts::inspect::node::NodeOutput, String> = facts::inspect::node::NodeOutput::parse(any::<&[u8]>());
    let _: Option<facts::inspect::node::Listener> = facts::inspect::node::NodeOutput::listener(any::<&facts::inspect::node::NodeOutput>(), any::<u16>());
    let _: Option<i64> = facts::inspect::node::NodeOutput::clock_offset(any::<&facts::inspect::node::NodeOutput>());
    let _: String = facts::inspect::path(any::<&str>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: Result<Vec<facts::kept::Kept>, String> = facts::kept::Kept::of_file(any::<&std::sync::Arc<facts::archive::File>>(), any::<Option<&str>>());
    let _: &str = facts::kept::Kept::ns(any::<&facts::kept::Kept>());
    let _: &str = facts::kept::Kept::name(any::<&facts::kept::Kept>());
    let _: bool = facts::kept::Kept::matches(any::<&facts::kept::Kept>(), any::<&facts::select::Selector>());
    let _: Value = facts::kept::Kept::object(any::<&facts::kept::Kept>());
    let _: bool = facts::kept::Kept::is(any::<&facts::kept::Kept>(), any::<&facts::kept::Kept>());
    let _: bool = facts::kinds::is_name(any::<&str>());
    let _: () = facts::kinds::strip_nulls(any::<&mut Value>());
    let _: &str = facts::layout::Format::name(any::<facts::layout::Format>());
    let _: &str = facts::layout::Format::lacks(any::<facts::layout::Format>());
    let _: &str = facts::live::ConnectError::stage(any::<&facts::live::ConnectError>());
    let _: bool = facts::live::ConnectError::may_pass(any::<&facts::live::ConnectError>());
    let _: &str = facts::live::ConnectError::next_step(any::<&facts::live::ConnectError>());
    let _: facts::live::Followed = facts::live::Followed::new(any::<facts::live::Live>());
    let _: std::sync::Arc<facts::live::Live> = facts::live::Followed::live(any::<&facts::live::Followed>());
    let _: u64 = facts::live::Followed::changed(any::<&facts::live::Followed>(), any::<u64>()).await;
    let _: u64 = facts::live::Followed::changes(any::<&facts::live::Followed>());
    let _: Option<Timestamp> = facts::live::Followed::lost(any::<&facts::live::Followed>());
    let _: () = facts::live::Followed::ask_ceph_every(any::<&facts::live::Followed>(), any::<Duration>());
    let _: facts::live::Line = facts::live::Line::new(any::<Value>());
    let _: Result<Vec<facts::live::Resource>, facts::Why> = facts::live::Live::resources_of(any::<&facts::live::Live>(), any::<&BTreeSet<&str>>()).await;
    let _: facts::live::Resource = facts::live::Live::resource(any::<&facts::live::Live>(), any::<facts::Kind>()).await;
    let _: Result<Vec<u8>, facts::Why> = facts::live::Live::look_inside(any::<&facts::live::Live>(), any::<(&str, &str, &str)>(), any::<&[String]>(), any::<Duration>()).await;
    let _: Result<facts::live::Lines, facts::Why> = facts::live::Live::lines(any::<&facts::live::Live>(), any::<&facts::live::Resource>(), any::<Option<&str>>()).await;
    let _: Result<Option<facts::live::Line>, facts::Why> = facts::live::Live::line(any::<&facts::live::Live>(), any::<facts::Kind>(), any::<&str>(), any::<&str>()).await;
    let _: Result<Vec<u8>, facts::Why> = facts::live::Live::long_log(any::<&facts::live::Live>(), any::<(&str, &str, &str)>(), any::<bool>(), any::<(usize, usize)>()).await;
    let _: Result<Vec<u8>, facts::Why> = facts::live::Live::ceph_answer(any::<&facts::live::Live>(), any::<&str>(), any::<&[&str]>(), any::<bool>(), any::<bool>()).await;
    let _: Result<Value, facts::live::Written> = facts::live::Live::write(any::<&facts::live::Live>(), any::<&facts::live::Write>(), any::<bool>()).await;
    let _: Result<(), facts::Why> = facts::live::Live::change_ceph(any::<&facts::live::Live>(), any::<&str>(), any::<&[&str]>()).await;
    let _: Result<Result<(), String>, facts::Why> = facts::live::Live::may(any::<&facts::live::Live>(), any::<&facts::live::Permission>()).await;
    let _: Option<String> = facts::live::Live::user(any::<&facts::live::Live>()).await;
    let _: facts::live::Live = facts::live::Live::fresh(any::<&facts::live::Live>());
    let _: facts::live::Live = facts::live::Live::reopened(any::<&facts::live::Live>());
    let _: &str = facts::live::Live::context(any::<&facts::live::Live>());
    let _: &str = facts::live::Live::default_namespace(any::<&facts::live::Live>());
    let _: &str = facts::live::Live::own_namespace(any::<&facts::live::Live>());
    let _: Vec<(String, String)> = facts::live::Live::ladder(any::<&facts::live::Live>(), any::<&str>());
    let _: String = facts::live::Resource::name(any::<&facts::live::Resource>());
    let _: String = facts::live::chain(any());
    let _: (Vec<std::path::PathBuf>, Option<String>) = facts::live::chosen(any::<&facts::live::Options>());
    let _: Result<facts::live::Live, facts::live::ConnectError> = facts::live::connect(any::<&facts::live::Options>()).await;
    let _: Result<facts::live::Live, facts::live::ConnectError> = facts::live::connect_to_read(any::<&facts::live::Options>()).await;
    let _: Result<facts::live::Known, facts::live::ConnectError> = facts::live::known(any::<Option<&std::path::Path>>());
    let _: Option<Vec<Vec<String>>> = facts::live::several::split(any::<&[String]>());
    let _: Vec<u8> = facts::live::several::told(any::<usize>(), any::<i32>(), any::<&[u8]>(), any::<&[u8]>());
    let _: Option<Result<(), facts::Why>> = facts::manifest::Manifest::said(any::<&facts::manifest::Manifest>(), any::<&str>());
    let _: String = facts::manifest::entry(any::<&facts::Fact>());
    let _: String = facts::manifest::scoped(any::<&str>(), any::<Option<&str>>());
    let _: String = facts::manifest::word(any::<&facts::Why>());
    let _: facts::Unknown = facts::masked(any::<facts::Kind>(), any::<&str>(), any::<&str>());
    let _: Option<facts::notes::NotReady> = facts::notes::NotReady::of(any::<facts::Kind>(), any::<(&str, &str)>(), any::<&str>(), any::<&str>());
    let _: facts::overlay::Kept = facts::overlay::Kept::new(any());
    let _: facts::overlay::Overlay = facts::overlay::Overlay::new(any(), any::<Vec<(facts::Kind, &Value)>>());
    let _: Option<jiff::SignedDuration> = facts::pieces::age(any::<&str>());
    let _: bool = facts::pieces::has_error_word(any::<&str>());
    let _: String = facts::printed::age(any::<&Value>(), any::<Timestamp>());
    let _: String = facts::printed::duration(any::<Timestamp>(), any::<Timestamp>());
    let _: &[Value] = facts::printed::list(any::<&Value>(), any::<&str>());
    let _: &str = facts::printed::name(any::<&Value>());
    let _: i64 = facts::printed::number(any::<&Value>(), any::<&str>());
    let _: &str = facts::printed::or(any::<&str>(), any::<&str>());
    let _: BTreeMap<String, String> = facts::printed::pairs(any::<Option<&Value>>());
    let _: Result<(Vec<String>, facts::printed::Printer), String> = facts::printed::printer(any::<facts::Kind>());
    let _: String = facts::printed::selector(any::<&Value>());
    let _: Result<facts::Table, String> = facts::printed::table(any::<facts::Kind>(), any::<&[&Value]>(), any::<Timestamp>());
    let _: _ = facts::printed::template(any::<&Value>());
    let _: &str = facts::printed::text(any::<&Value>(), any::<&str>());
    let _: Option<Timestamp> = facts::printed::time(any::<&Value>(), any::<&str>());
    let _: Vec<check::Text> = facts::recordings::Recorded::notes(any::<&facts::recordings::Recorded>());
    let _: Result<Vec<facts::recordings::Recorded>, facts::archive::BundleError> = facts::recordings::of_archive(any::<&str>(), any::<&[u8]>());
    let _: Result<facts::recordings::Recorded, facts::archive::BundleError> = facts::recordings::one(any::<&str>(), any::<Vec<facts::recordings::Recorded>>());
    let _: Result<Vec<facts::recordings::Recorded>, facts::archive::BundleError> = facts::recordings::open(any::<&std::path::Path>());
    let _: String = facts::redact::keys(any::<&str>());
    let _: String = facts::redact::keys_within(any::<&str>(), any::<usize>());
    let _: bool = facts::select::Selector::matches(any::<&facts::select::Selector>(), any::<&Value>());
    let _: Result<String, String> = facts::tables::Cells::text(any::<&facts::tables::Cells>(), any::<&str>());
    let _: Option<&str> = facts::tables::DeploymentRow::image_of(any::<&facts::tables::DeploymentRow>(), any::<&str>());
    let _: bool = facts::tables::NodeRow::is_ready(any::<&facts::tables::NodeRow>());
    let _: bool = facts::tables::NodeRow::is_cordoned(any::<&facts::tables::NodeRow>());
    let _: bool = facts::tables::PodRow::has_just_restarted(any::<&facts::tables::PodRow>());
    let _: &[facts::tables::PodRow] = facts::tables::PodRow::named(any::<&[facts::tables::PodRow]>(), any::<&str>());
    let _: bool = facts::tables::PodRow::is_well(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_done(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_replaced(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_young(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_new(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_pending(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_starting(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_initializing(any::<&facts::tables::PodRow>());
    let _: bool = facts::tables::PodRow::is_of_deployment(any::<&facts::tables::PodRow>(), any::<&str>());
    let _: bool = facts::tables::PodRow::is_of_daemon_set(any::<&facts::tables::PodRow>(), any::<&str>());
    let _: Option<&str> = facts::tables::PodRow::daemon_id(any::<&facts::tables::PodRow>(), any::<&str>());
}

async fn of_fix() {
    let _: bool = fix::Act::writes(any::<&fix::Act>());
    let _: Option<fix::Act> = fix::Act::inverse(any::<&fix::Act>());
    let _: Result<fix::condition::Held, facts::Gap> = fix::Condition::judge(any::<&fix::Condition>(), any::<&facts::Facts>());
    let _: Option<String> = fix::Condition::command(any::<&fix::Condition>(), any::<&facts::Cluster>());
    let _: check::Text = fix::Condition::text(any::<&fix::Condition>());
    let _: fix::Object = fix::Object::new(any::<facts::Kind>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: fix::Object = fix::Object::of(any::<facts::Kind>(), any::<&Value>());
    let _: Option<facts::Kind> = fix::Object::known(any::<&fix::Object>());
    let _: String = fix::Object::in_namespace(any::<&fix::Object>());
    let _: String = fix::Object::kubectl_name(any::<&fix::Object>());
    let _: Option<String> = fix::Object::owner_outside(any::<&Value>());
    let _: fix::Plan = fix::Plan::new(any::<check::Text>(), any::<fix::Risk>());
    let _: fix::Plan = fix::Plan::interrupts(any::<fix::Plan>(), any::<check::Text>());
    let _: fix::Plan = fix::Plan::warning(any::<fix::Plan>(), any::<check::Text>());
    let _: fix::Plan = fix::Plan::guard(any::<fix::Plan>(), any::<fix::Condition>());
    let _: fix::Plan = fix::Plan::step(any::<fix::Plan>(), any::<fix::Step>());
    let _: fix::Plan = fix::Plan::steps(any::<fix::Plan>(), any::<Vec<fix::Step>>());
    let _: Vec<&fix::Condition> = fix::Plan::first_guards(any::<&fix::Plan>());
    let _: fix::Plan = fix::Plan::next(any::<fix::Plan>(), any::<check::Text>());
    let _: check::Text = fix::Risk::text(any::<fix::Risk>());
    let _: fix::Step = fix::Step::new(any::<check::Text>(), any::<fix::Act>());
    let _: fix::Step = fix::Step::wait(any::<check::Text>(), any::<fix::Condition>(), any::<u64>());
    let _: fix::Step = fix::Step::ceph(any::<check::Text>(), any::<&[&str]>(), any::<Option<&[&str]>>());
    let _: fix::Step = fix::Step::guard(any::<fix::Step>(), any::<fix::Condition>());
    let _: Result<fix::journal::Ended, _> = fix::apply::Applying::run(any::<&fix::apply::Applying>(), any::<&fix::journal::Journal>()).await;
    let _: Result<fix::journal::Ended, _> = fix::apply::Applying::carry_out(any::<&fix::apply::Applying>(), any::<&mut fix::apply::Lease>()).await;
    let _: Vec<String> = fix::apply::Applying::left(any::<&fix::apply::Applying>()).await;
    let _: Result<fix::apply::Lease, String> = fix::apply::Lease::take(any::<&facts::live::Live>(), any::<&facts::Cluster>(), any::<(&str, &str)>(), any()).await;
    let _: Result<(), String> = fix::apply::Lease::keep(any::<&mut fix::apply::Lease>(), any::<&facts::live::Live>()).await;
    let _: Result<(), facts::live::Written> = fix::apply::Lease::give_back(any::<fix::apply::Lease>(), any::<&facts::live::Live>()).await;
    let _: bool = fix::apply::Unrenewed::is_over(any::<&fix::apply::Unrenewed>(), any::<&Value>());
    let _: Vec<(usize, Result<(), String>)> = fix::apply::dry_run(any::<&facts::live::Live>(), any::<&fix::Plan>()).await;
    let _: Vec<facts::live::Permission> = fix::apply::permissions(any::<&fix::Plan>(), any::<&facts::Cluster>(), any::<Option<&str>>());
    let _: Vec<check::Text> = fix::apply::refusals(any(), any::<&facts::Cluster>(), any::<&[&fix::Condition]>()).await;
    let _: String = fix::apply::unseen(any::<&facts::Gap>());
    let _: fix::journal::ClusterId = fix::journal::ClusterId::of(any::<&diagnosis::Diagnosis>());
    let _: fix::journal::Entry = fix::journal::Entry::new(any::<&str>(), any::<Timestamp>(), any::<fix::journal::What>());
    let _: Result<String, _> = fix::journal::Entry::line(any::<&fix::journal::Entry>());
    let _: fix::journal::History = fix::journal::History::of(any::<&str>());
    let _: () = fix::journal::History::add(any::<&mut fix::journal::History>(), any::<fix::journal::Entry>());
    let _: BTreeMap<String, Timestamp> = fix::journal::History::sighted(any::<&fix::journal::History>(), any::<&fix::journal::ClusterId>(), any::<Timestamp>());
    let _: Result<&fix::journal::Run, String> = fix::journal::History::find(any::<&fix::journal::History>(), any::<&str>());
    let _: Vec<String> = fix::journal::History::flags_left(any::<&fix::journal::History>(), any::<&fix::journal::ClusterId>());
    let _: Result<fix::journal::Journal, _> = fix::journal::Journal::of_user();
    let _: fix::journal::Journal = fix::journal::Journal::below(any::<&std::path::Path>());
    let _: &std::path::Path = fix::journal::Journal::path(any::<&fix::journal::Journal>());
    let _: Result<Option<fix::running::Running>, _> = fix::journal::Journal::run(any::<&fix::journal::Journal>(), any::<&str>());
    let _: bool = fix::journal::Journal::was_killed(any::<&fix::journal::Journal>(), any::<&str>());
    let _: bool = fix::journal::Journal::is_running(any::<&fix::journal::Journal>(), any::<&str>());
    let _: Result<(), _> = fix::journal::Journal::write(any::<&fix::journal::Journal>(), any::<&str>(), any::<Timestamp>(), any::<fix::journal::What>());
    let _: Result<fix::journal::History, _> = fix::journal::Journal::history(any::<&fix::journal::Journal>());
    let _: bool = fix::journal::Run::is_unfinished(any::<&fix::journal::Run>());
    let _: usize = fix::journal::Run::next(any::<&fix::journal::Run>());
    let _: check::Text = fix::journal::Run::state(any::<&fix::journal::Run>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::archive_crashes::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::attachment_missing::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::csi_addons_ports::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::delete_webhook::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::enable_application::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::fail_over_mgr::plan(any::<&fix::Case>());
    let _: Option<fix::Fix> = fix::plans::fix(any::<&check::Check>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::known_cure::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::nad_routes::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::raise_memory_limit::plan(any::<&fix::Case>());
    let _: Option<fix::reach::Reach> = fix::plans::reach(any::<&check::Check>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::reconcile_again::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::release_addresses::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::restart_kube_ovn::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::restart_multus::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::restart_node_plugin::plan(any::<&fix::Case>());
    let _: Result<Vec<check::Text>, facts::Gap> = fix::plans::restart_operator::disks(any::<&facts::Facts>(), any::<&objects::rook::Storage>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::restart_operator::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::restart_ovs::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::rewrite_csi_config::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::unset_flags::plan(any::<&fix::Case>());
    let _: Result<fix::Proposal, facts::Gap> = fix::plans::update_toolbox::plan(any::<&fix::Case>());
    let _: fix::preview::ShownStep = fix::preview::ShownStep::new(any::<&fix::Step>(), any::<&facts::Cluster>());
    let _: Vec<String> = fix::preview::commands(any::<&fix::Act>(), any::<&facts::Cluster>());
    let _: Option<String> = fix::preview::diff(any::<&fix::Act>());
    let _: String = fix::preview::human(any::<&fix::preview::Shown>(), any::<usize>(), any::<lang::Lang>());
    let _: Vec<check::Text> = fix::preview::owners(any::<&fix::Plan>());
    let _: fix::journal::Begun = fix::propose::begin(any::<&diagnosis::Diagnosis>(), any::<&diagnosis::Placed>(), any::<fix::Plan>(), any::<&str>(), any::<String>());
    let _: check::Text = fix::propose::comes_first(any::<&str>());
    let _: fix::Proposal = fix::propose::propose(any(), any::<&diagnosis::Diagnosis>(), any::<&diagnosis::Placed>(), any::<&fix::journal::History>(), any::<Duration>()).await;
    let _: Vec<&str> = fix::propose::roots(any::<&diagnosis::Diagnosis>(), any::<&diagnosis::Placed>());
    let _: bool = fix::reach::Reach::asks_ceph(any::<fix::reach::Reach>());
    let _: Option<&str> = fix::reach::needs_a_person(any::<&fix::Plan>());
    let _: _ = fix::restart::Restarts::steps(any::<fix::restart::Restarts>());
    let _: Result<fix::restart::Restarts, facts::Gap> = fix::restart::in_order(any::<&facts::Facts>(), any::<&[&objects::kube::Pod]>());
    let _: Option<check::Text> = fix::restart::in_vain(any::<&fix::Case>());
    let _: Option<check::Text> = fix::restart::mend_first(any::<&fix::Case>());
    let _: Result<Option<_>, facts::Gap> = fix::restart::of_daemon_set(any::<&facts::Facts>(), any::<&objects::kube::Pod>());
    let _: Result<Vec<fix::Step>, facts::Gap> = fix::restart::operator_steps(any::<&facts::Facts>(), any::<&str>(), any::<&str>());
    let _: Result<Vec<check::Text>, facts::Gap> = fix::restart::reconcile_warnings(any::<&facts::Facts>());
    let _: Result<fix::Step, facts::Gap> = fix::restart::take_away(any::<&facts::Facts>(), any::<&objects::kube::Pod>());
    let _: fix::Step = fix::restart::wait_for_successor(any::<&objects::kube::Pod>(), any::<&str>());
    let _: bool = fix::runbook::changes(any::<&str>());
    let _: String = fix::runbook::human(any::<&fix::runbook::Runbook>(), any::<usize>(), any::<lang::Lang>());
    let _: fix::runbook::Runbook = fix::runbook::runbook(any::<&str>(), any::<&check::Finding>(), any::<Option<&facts::Cluster>>(), any::<Option<check::Text>>());
    let _: String = fix::script::script(any::<&str>(), any::<&fix::Plan>(), any::<&facts::Cluster>());
    let _: fix::Plan = fix::undo::plan(any::<&fix::journal::Run>());
}

async fn of_guard() {
    let _: &str = guard::Word::word(any::<guard::Word>());
    let _: Result<Vec<&check::Check>, _> = guard::allowed(any::<&[String]>());
    let _: Result<guard::book::Book, String> = guard::book::Book::open(any::<&facts::live::Live>(), any::<&str>()).await;
    let _: fix::journal::History = guard::book::Book::history(any::<&guard::book::Book>()).await;
    let _: Value = guard::book::empty(any::<&str>());
    let _: Result<Option<fix::journal::History>, facts::Why> = guard::book::history(any(), any::<&str>()).await;
    let _: Result<String, _> = guard::metrics::metrics(any::<&guard::watch::Standing>(), any::<Timestamp>(), any::<bool>());
    let _: Option<String> = guard::policy::Policy::forbids(any::<&guard::policy::Policy>(), any::<&[Timestamp]>(), any::<Timestamp>());
    let _: Result<(), String> = guard::watch::Guard::run(any::<&guard::watch::Guard>()).await;
}

async fn of_knowledge() {
    let _: Option<Value> = knowledge::Change::made_in(any::<&knowledge::Change>(), any::<&Value>());
    let _: Value = knowledge::Change::merge_patch(any::<&knowledge::Change>());
    let _: String = knowledge::Change::field(any::<&knowledge::Change>());
    let _: bool = knowledge::Choice::is_overridden_by_request(any::<&knowledge::Choice>());
    let _: bool = knowledge::Choice::is_read_from_file_only(any::<&knowledge::Choice>());
    let _: &str = knowledge::Choice::default_value(any::<&knowledge::Choice>());
    let _: _ = knowledge::Choice::sentences(any::<&knowledge::Choice>());
    let _: check::Text = knowledge::Choice::usual(any::<&knowledge::Choice>());
    let _: bool = knowledge::Choice::harms(any::<&knowledge::Choice>(), any::<&str>(), any::<Option<f64>>());
    let _: Option<String> = knowledge::Condition::met_by(any::<&knowledge::Condition>(), any::<&Value>());
    let _: bool = knowledge::Condition::is_comparison(any::<&knowledge::Condition>());
    let _: bool = knowledge::Condition::is_ceph_healthy(any::<&knowledge::Condition>());
    let _: bool = knowledge::Condition::is_threshold(any::<&knowledge::Condition>());
    let _: String = knowledge::Condition::values(any::<&knowledge::Condition>(), any::<&Value>());
    let _: String = knowledge::Condition::field(any::<&knowledge::Condition>());
    let _: Option<knowledge::Change> = knowledge::Condition::change(any::<&knowledge::Condition>(), any::<&knowledge::Words>());
    let _: knowledge::Step = knowledge::Failure::step(any::<&knowledge::Failure>());
    let _: bool = knowledge::Failure::is_in(any::<&knowledge::Failure>(), any::<&str>());
    let _: check::Text = knowledge::Failure::why(any::<&knowledge::Failure>());
    let _: check::Text = knowledge::Failure::cure(any::<&knowledge::Failure>());
    let _: Vec<knowledge::Meaning> = knowledge::Knowledge::meanings(any::<&knowledge::Knowledge>(), any::<&str>(), any::<&[&str]>(), any::<&knowledge::Versions>());
    let _: Vec<knowledge::Meaning> = knowledge::Knowledge::meanings_in_any_component(any::<&knowledge::Knowledge>(), any::<&str>(), any::<&knowledge::Versions>());
    let _: _ = knowledge::Knowledge::messages(any::<&knowledge::Knowledge>());
    let _: &[knowledge::Failure] = knowledge::Knowledge::failures(any::<&knowledge::Knowledge>());
    let _: Option<&knowledge::Origin> = knowledge::Knowledge::origin(any::<&knowledge::Knowledge>(), any::<&str>(), any::<&str>(), any::<&knowledge::Versions>());
    let _: Option<&knowledge::Setting> = knowledge::Knowledge::setting(any::<&knowledge::Knowledge>(), any::<&str>(), any::<&str>(), any::<&str>(), any::<&knowledge::Versions>());
    let _: &[knowledge::Fault] = knowledge::Knowledge::faults(any::<&knowledge::Knowledge>());
    let _: _ = knowledge::Knowledge::sentences(any::<&knowledge::Knowledge>());
    let _: _ = knowledge::Knowledge::runs(any::<&knowledge::Knowledge>());
    let _: bool = knowledge::Knowledge::is_normal(any::<&knowledge::Knowledge>(), any::<&str>());
    let _: knowledge::RankKey = knowledge::Meaning::wins_by(any::<&knowledge::Meaning>(), any::<&knowledge::Meaning>());
    let _: (bool, bool) = knowledge::Meaning::weight(any::<&knowledge::Meaning>());
    let _: knowledge::Pattern = knowledge::Pattern::new(any::<String>());
    let _: &str = knowledge::Pattern::anchor(any::<&knowledge::Pattern>());
    let _: usize = knowledge::Pattern::length(any::<&knowledge::Pattern>());
    let _: _ = knowledge::Pattern::names(any::<&knowledge::Pattern>());
    let _: bool = knowledge::Pattern::may_be_in(any::<&knowledge::Pattern>(), any::<&str>());
    let _: Option<(usize, knowledge::Words)> = knowledge::Pattern::find(any::<&knowledge::Pattern>(), any::<&str>());
    let _: String = knowledge::Pattern::cut(any::<&knowledge::Pattern>(), any::<String>());
    let _: Option<knowledge::Product> = knowledge::Product::of_image(any::<&str>());
    let _: bool = knowledge::Releases::is_empty(any::<&knowledge::Releases>());
    let _: bool = knowledge::Releases::name(any::<&knowledge::Releases>(), any::<knowledge::Product>());
    let _: Option<bool> = knowledge::Releases::hold(any::<&knowledge::Releases>(), any::<&knowledge::Versions>());
    let _: check::Text = knowledge::Releases::describe(any::<&knowledge::Releases>());
    let _: knowledge::Versions = knowledge::Releases::newest(any::<&knowledge::Releases>());
    let _: &str = knowledge::Sentence::template(any::<&knowledge::Sentence>());
    let _: check::Text = knowledge::Sentence::text(any::<&knowledge::Sentence>(), any::<&knowledge::Words>());
    let _: String = knowledge::Step::name(any::<knowledge::Step>());
    let _: _ = knowledge::Step::failures(any::<knowledge::Step>());
    let _: Option<&knowledge::Failure> = knowledge::Step::failure(any::<knowledge::Step>(), any::<&str>());
    let _: &knowledge::Knowledge = knowledge::all();
    let _: &[knowledge::Choice] = knowledge::choices();
    let _: Vec<String> = knowledge::commands(any::<&[knowledge::Sentence]>(), any::<&knowledge::Words>());
    let _: String = knowledge::filled(any::<&str>(), any::<&knowledge::Words>());
    let _: std::borrow::Cow<str> = knowledge::first_complaints(any::<&str>());
    let _: Option<(&str, &str)> = knowledge::health_code(any::<&str>());
    let _: Option<&knowledge::Message> = knowledge::health_message(any::<&str>());
    let _: Result<(), knowledge::FileError> = knowledge::load_directory(any::<&std::path::Path>(), any::<&[&str]>());
    let _: () = knowledge::prepare();
    let _: Vec<shell::Command> = knowledge::steps(any::<&[knowledge::Sentence]>(), any::<&knowledge::Words>());
    let _: Option<_> = knowledge::version(any::<&str>());
}

async fn of_lang() {
    let _: &str = lang::Lang::tag(any::<lang::Lang>());
    let _: lang::Lang = lang::Lang::of_environment(any::<bool>());
    let _: Vec<(&str, &str)> = lang::catalogue::all(any::<lang::Lang>());
    let _: Option<&str> = lang::catalogue::translation(any::<lang::Lang>(), any::<&str>());
    let _: Option<&str> = lang::page::Block::template(any::<&mut lang::page::Block>());
    let _: Vec<lang::page::Block> = lang::page::blocks(any::<&str>(), any::<lang::Lang>());
    let _: check::Text = lang::phrase(any::<&str>());
    let _: usize = lang::placeholders(any::<&str>());
}

async fn of_lookup() {
    let _: Option<check::Area> = lookup::area(any::<&str>());
    let _: Result<&check::Check, lookup::NotFound> = lookup::check(any::<&str>());
    let _: String = lookup::hint(any::<&[String]>());
    let _: Vec<String> = lookup::near(any::<&str>(), any::<Vec<&str>>());
    let _: Result<Vec<&check::Check>, lookup::NotFound> = lookup::select(any::<&[String]>(), any::<&[String]>());
}

async fn of_manifests() {
    let _: Value = manifests::alerts::prometheus_rule(any::<&str>(), any::<&str>());
    let _: Value = manifests::alerts::rules(any::<&str>());
    let _: Value = manifests::dashboard::dashboard(any::<&str>());
    let _: Vec<manifests::Manifest> = manifests::guard::objects(any::<&manifests::Wanted>(), any::<&manifests::guard::Guarded>());
    let _: String = manifests::kustomize::file_name(any::<&Value>());
    let _: Value = manifests::kustomize::kustomization(any::<&[String]>());
    let _: Result<(), _> = manifests::kustomize::write(any::<&std::path::Path>(), any::<&[(String, String)]>());
    let _: Vec<manifests::Manifest> = manifests::objects(any::<&manifests::Wanted>());
}

async fn of_objects() {
    let _: bool = objects::address::is_masked(any::<&str>());
    let _: bool = objects::address::is_masked_name(any::<&str>());
    let _: &str = objects::ceph::Address::host(any::<&objects::ceph::Address>());
    let _: Option<&objects::ceph::HealthCheck> = objects::ceph::Health::raised(any::<&objects::ceph::Health>(), any::<&str>());
    let _: _ = objects::ceph::HealthCheck::details(any::<&objects::ceph::HealthCheck>());
    let _: bool = objects::ceph::Osd::is_new(any::<&objects::ceph::Osd>());
    let _: Option<&str> = objects::ceph::OsdTree::host_of(any::<&objects::ceph::OsdTree>(), any::<i64>());
    let _: Option<&str> = objects::ceph::OsdTree::bucket_of(any::<&objects::ceph::OsdTree>(), any::<i64>(), any::<&str>());
    let _: _ = objects::ceph::OsdTree::osds_below(any::<&objects::ceph::OsdTree>(), any::<&str>());
    let _: _ = objects::ceph::OsdTree::osds(any::<&objects::ceph::OsdTree>());
    let _: Option<i64> = objects::ceph::Pg::pool(any::<&objects::ceph::Pg>());
    let _: Result<objects::ceph::Settings, String> = objects::ceph::Settings::parse(any::<&Value>());
    let _: bool = objects::ceph::TreeNode::is_down(any::<&objects::ceph::TreeNode>());
    let _: &str = objects::ceph::host(any::<&str>());
    let _: &str = objects::ceph::version_number(any::<&str>());
    let _: _ = objects::cilium::CiliumNode::ranges(any::<&objects::cilium::CiliumNode>());
    let _: Option<&str> = objects::csi_addons::CsiAddonsNode::pod(any::<&objects::csi_addons::CsiAddonsNode>());
    let _: Option<&str> = objects::kube::Container::flag(any::<&objects::kube::Container>(), any::<&str>());
    let _: Option<&objects::kube::Terminated> = objects::kube::ContainerStatus::terminated(any::<&objects::kube::ContainerStatus>());
    let _: bool = objects::kube::ContainerStatus::is_back(any::<&objects::kube::ContainerStatus>(), any::<Timestamp>());
    let _: bool = objects::kube::ContainerStatus::is_down_again(any::<&objects::kube::ContainerStatus>(), any::<Timestamp>());
    let _: &str = objects::kube::ContainerStatus::waiting_reason(any::<&objects::kube::ContainerStatus>());
    let _: String = objects::kube::DaemonSet::pod_labels(any::<&objects::kube::DaemonSet>());
    let _: Option<&str> = objects::kube::Deployment::image_tag(any::<&objects::kube::Deployment>());
    let _: bool = objects::kube::DeploymentSpec::keeps_old_pods(any::<&objects::kube::DeploymentSpec>());
    let _: &str = objects::kube::Event::node(any::<&objects::kube::Event>());
    let _: Option<Timestamp> = objects::kube::Event::last_seen(any::<&objects::kube::Event>());
    let _: Option<Timestamp> = objects::kube::Event::first_seen(any::<&objects::kube::Event>());
    let _: bool = objects::kube::Event::is_about(any::<&objects::kube::Event>(), any::<&str>(), any::<&str>(), any::<&str>());
    let _: bool = objects::kube::LabelSelector::matches(any::<&objects::kube::LabelSelector>(), any::<&BTreeMap<String, String>>());
    let _: String = objects::kube::LabelSelector::query(any::<&objects::kube::LabelSelector>());
    let _: Option<&objects::kube::Owner> = objects::kube::Meta::controller(any::<&objects::kube::Meta>());
    let _: Option<&objects::kube::ManagedFields> = objects::kube::Meta::written_by(any::<&objects::kube::Meta>(), any::<&[&str]>());
    let _: Option<(&str, &str)> = objects::kube::Pod::workload(any::<&objects::kube::Pod>());
    let _: String = objects::kube::Pod::stable_name(any::<&objects::kube::Pod>());
    let _: _ = objects::kube::Pod::claims(any::<&objects::kube::Pod>());
    let _: Option<String> = objects::kube::Pod::claim_of(any::<&objects::kube::Pod>(), any::<&objects::kube::Volume>());
    let _: bool = objects::kube::Pod::is_ready(any::<&objects::kube::Pod>());
    let _: Option<Timestamp> = objects::kube::Pod::ready_since(any::<&objects::kube::Pod>());
    let _: Option<Timestamp> = objects::kube::Pod::unready_since(any::<&objects::kube::Pod>());
    let _: bool = objects::kube::Pod::has_sandbox(any::<&objects::kube::Pod>());
    let _: Option<&objects::kube::Volume> = objects::kube::Pod::volume_named(any::<&objects::kube::Pod>(), any::<&str>(), any::<&str>());
    let _: Option<&objects::kube::Container> = objects::kube::Pod::container(any::<&objects::kube::Pod>(), any::<&str>());
    let _: _ = objects::kube::Pod::containers(any::<&objects::kube::Pod>());
    let _: _ = objects::kube::Pod::statuses(any::<&objects::kube::Pod>());
    let _: String = objects::kube::Requirement::query(any::<&objects::kube::Requirement>());
    let _: bool = objects::kube::Toleration::covers(any::<&objects::kube::Toleration>(), any::<&objects::kube::Taint>());
    let _: Option<&objects::kube::Condition> = objects::kube::condition(any::<&[objects::kube::Condition]>(), any::<&str>());
    let _: bool = objects::kube::lies_in(any::<&str>(), any::<&str>());
    let _: _ = objects::kube::paths(any::<&str>());
    let _: Vec<_> = objects::kube_ovn::Subnet::nets(any::<&objects::kube_ovn::Subnet>());
    let _: bool = objects::kube_ovn::Subnet::is_ovn(any::<&objects::kube_ovn::Subnet>());
    let _: bool = objects::kube_ovn::Subnet::is_full(any::<&objects::kube_ovn::Subnet>());
    let _: _ = objects::multus::Interface::addresses(any::<&objects::multus::Interface>());
    let _: Vec<_> = objects::multus::Ipam::subnets(any::<&objects::multus::Ipam>());
    let _: bool = objects::multus::Ipam::is_masked(any::<&objects::multus::Ipam>());
    let _: Vec<objects::multus::Span> = objects::multus::Ipam::spans(any::<&objects::multus::Ipam>());
    let _: Vec<&str> = objects::multus::Ipam::gateways(any::<&objects::multus::Ipam>());
    let _: String = objects::multus::NetworkAttachment::full_name(any::<&objects::multus::NetworkAttachment>());
    let _: String = objects::multus::NetworkAttachment::cni_name(any::<&objects::multus::NetworkAttachment>());
    let _: objects::multus::Ipam = objects::multus::NetworkAttachment::ipam(any::<&objects::multus::NetworkAttachment>());
    let _: Result<Vec<objects::multus::Plugin>, String> = objects::multus::NetworkAttachment::plugins(any::<&objects::multus::NetworkAttachment>());
    let _: bool = objects::multus::Plugin::is_way_out(any::<&objects::multus::Plugin>());
    let _: bool = objects::multus::Route::is_default(any::<&objects::multus::Route>());
    let _: bool = objects::multus::Route::is_followed(any::<&objects::multus::Route>());
    let _: String = objects::multus::Selection::full_name(any::<&objects::multus::Selection>());
    let _: bool = objects::multus::Span::holds(any::<&objects::multus::Span>(), any::<std::net::IpAddr>());
    let _: u128 = objects::multus::Span::size(any::<&objects::multus::Span>());
    let _: bool = objects::multus::Span::meets(any::<&objects::multus::Span>(), any::<&objects::multus::Span>());
    let _: Vec<objects::multus::Route> = objects::multus::default_routes(any::<&[objects::multus::Plugin]>());
    let _: bool = objects::multus::has_way_out(any::<&[objects::multus::Plugin]>());
    let _: Result<Option<Vec<objects::multus::Interface>>, String> = objects::multus::interfaces(any::<&objects::kube::Pod>());
    let _: Result<Vec<objects::multus::Selection>, String> = objects::multus::selections(any::<&str>(), any::<&str>());
    let _: Option<std::net::IpAddr> = objects::multus::step(any::<std::net::IpAddr>(), any::<u128>());
    let _: Result<Vec<objects::multus::Selection>, String> = objects::multus::wanted_networks(any::<&objects::kube::Pod>());
    let _: bool = objects::rook::Network::is_host(any::<&objects::rook::Network>());
    let _: usize = objects::rook::Storage::claims(any::<&objects::rook::Storage>());
    let _: bool = objects::rook::StorageNode::selects(any::<&objects::rook::StorageNode>());
    let _: &str = objects::snapshot::VolumeSnapshot::error(any::<&objects::snapshot::VolumeSnapshot>());
    let _: bool = objects::snapshot::VolumeSnapshot::is_ready(any::<&objects::snapshot::VolumeSnapshot>());
    let _: _ = objects::whereabouts::IpPool::allocated(any::<&objects::whereabouts::IpPool>());
}

async fn of_overview() {
    let _: Result<(Vec<check::Text>, Vec<facts::Unknown>), facts::Gap> = overview::devices::blank(any::<&facts::Facts>());
    let _: Result<Vec<overview::inventory::Item>, facts::Gap> = overview::inventory::inventory(any::<&facts::Facts>());
    let _: Vec<&overview::Overview> = overview::of(any::<&[&check::Check]>());
}

async fn of_page() {
    let _: page::Page = page::Page::new(any::<usize>());
    let _: usize = page::Page::width(any::<&page::Page>());
    let _: bool = page::Page::is_empty(any::<&page::Page>());
    let _: String = page::Page::finish(any::<page::Page>());
    let _: () = page::Page::blank(any::<&mut page::Page>());
    let _: () = page::Page::line(any::<&mut page::Page>(), any::<&str>(), any::<page::Ink>(), any::<&str>());
    let _: () = page::Page::heading(any::<&mut page::Page>(), any::<&str>());
    let _: () = page::Page::label(any::<&mut page::Page>(), any::<&str>());
    let _: () = page::Page::hang(any::<&mut page::Page>(), any::<&[(page::Ink, &str)]>(), any::<page::Ink>(), any::<&str>());
    let _: () = page::Page::hang_unwrapped(any::<&mut page::Page>(), any::<&[(page::Ink, &str)]>(), any::<page::Ink>(), any::<&str>());
    let _: () = page::Page::hang_below(any::<&mut page::Page>(), any::<&[(page::Ink, &str)]>(), any::<&[(page::Ink, &str)]>(), any::<page::Ink>(), any::<&str>());
    let _: () = page::Page::quote(any::<&mut page::Page>(), any::<&str>(), any::<&str>());
    let _: String = page::ascii(any::<&str>());
}

async fn of_pages() {
    let _: Option<String> = pages::address(any::<&str>());
    let _: Option<String> = pages::guide(any::<&str>());
    let _: String = pages::place(any::<&str>());
}

async fn of_preflight() {
    let _: preflight::May = preflight::Answer::may(any::<&preflight::Answer>());
    let _: exit::Exit = preflight::Answer::exit(any::<&preflight::Answer>(), any::<report::FailOn>());
    let _: preflight::Document = preflight::Document::new(any::<&preflight::Answer>(), any::<exit::Exit>());
    let _: preflight::aim::Aim = preflight::aim::Aim::of(any::<&[preflight::aim::To]>());
    let _: Option<&Value> = preflight::fields::at(any::<&Value>(), any::<&str>());
    let _: bool = preflight::fields::is_open(any::<&str>());
    let _: Option<&Value> = preflight::fields::schema(any::<&Value>(), any::<&str>());
    let _: Vec<preflight::fields::Stray> = preflight::fields::strays(any::<&Value>(), any::<&Value>(), any());
    let _: &str = preflight::files::Manifest::kind(any::<&preflight::files::Manifest>());
    let _: &str = preflight::files::Manifest::name(any::<&preflight::files::Manifest>());
    let _: &str = preflight::files::Manifest::namespace(any::<&preflight::files::Manifest>());
    let _: &str = preflight::files::Manifest::group(any::<&preflight::files::Manifest>());
    let _: Option<facts::Kind> = preflight::files::Manifest::known(any::<&preflight::files::Manifest>());
    let _: bool = preflight::files::Manifest::is(any::<&preflight::files::Manifest>(), any::<&check::ObjectRef>());
    let _: preflight::Spot = preflight::files::Manifest::spot(any::<&preflight::files::Manifest>(), any::<&str>());
    let _: preflight::Spot = preflight::files::Manifest::spot_of(any::<&preflight::files::Manifest>(), any::<&check::Evidence>());
    let _: Result<preflight::files::Files, _> = preflight::files::read(any::<&[std::path::PathBuf]>(), any::<&str>());
    let _: Result<preflight::files::Files, _> = preflight::files::read_with(any::<&[std::path::PathBuf]>(), any::<&[std::path::PathBuf]>(), any::<bool>(), any::<&str>());
    let _: preflight::Answer = preflight::install::ask_install(any(), any::<&diagnosis::Scope>()).await;
    let _: Result<String, _> = preflight::junit(any::<&preflight::Answer>(), any::<report::FailOn>());
    let _: preflight::Answer = preflight::manifests::ask(any::<&preflight::files::Files>(), any(), any::<&diagnosis::Scope>()).await;
    let _: Result<preflight::Answer, _> = preflight::node::ask_node(any(), any::<&diagnosis::Scope>(), any::<&str>()).await;
    let _: String = preflight::page(any::<&preflight::Answer>(), any::<lang::Lang>(), any::<report::human::Look>());
    let _: Value = preflight::sarif(any::<&preflight::Answer>());
    let _: preflight::Answer = preflight::upgrade::ask_upgrade(any(), any::<&diagnosis::Scope>(), any::<&preflight::aim::Aim>()).await;
}

async fn of_probe() {
    let _: () = probe::Answer::add(any::<&mut probe::Answer>(), any::<Vec<(&check::Check, check::Finding)>>());
    let _: Option<check::Severity> = probe::Answer::worst(any::<&probe::Answer>());
    let _: exit::Exit = probe::Answer::exit(any::<&probe::Answer>());
    let _: probe::Document = probe::Document::new(any::<&probe::Answer>());
    let _: String = probe::Link::place(any::<&probe::Link>());
    let _: f64 = probe::Link::loss(any::<&probe::Link>());
    let _: probe::State = probe::Link::state(any::<&probe::Link>());
    let _: &str = probe::Network::word(any::<probe::Network>());
    let _: &str = probe::State::word(any::<probe::State>());
    let _: String = probe::Target::key(any::<&probe::Target>());
    let _: probe::Places = probe::Wanted::places(any::<&probe::Wanted>(), any::<&[objects::kube::Pod]>());
    let _: Vec<(&check::Check, check::Finding)> = probe::Wanted::unattached(any::<&probe::Wanted>(), any::<&[objects::kube::Pod]>());
    let _: Vec<check::Text> = probe::Wanted::idle(any::<&probe::Wanted>(), any::<&[objects::kube::Pod]>());
    let _: Vec<String> = probe::command(any::<&probe::Places>(), any::<usize>());
    let _: Vec<(&check::Check, check::Finding)> = probe::judge(any::<&facts::Cluster>(), any::<&probe::Places>(), any::<&[Option<facts::inspect::network::Seen>]>(), any::<&[probe::Link]>());
    let _: Vec<probe::Link> = probe::links(any::<&probe::Places>(), any::<&[Option<facts::inspect::network::Seen>]>());
    let _: String = probe::page(any::<&probe::Answer>(), any::<lang::Lang>(), any::<report::human::Look>());
    let _: Result<probe::Places, facts::Gap> = probe::places(any::<&facts::Facts>());
    let _: Result<(), String> = probe::pods::clean(any::<&facts::live::Live>(), any::<&str>(), any::<Option<&str>>()).await;
    let _: Vec<String> = probe::pods::dry_run(any::<&facts::live::Live>(), any::<&probe::Wanted>()).await;
    let _: Result<Vec<String>, facts::Why> = probe::pods::left(any::<&facts::live::Live>(), any::<&str>()).await;
    let _: Result<(), (exit::Exit, String)> = probe::pods::make(any::<&facts::live::Live>(), any::<&probe::Wanted>()).await;
    let _: Vec<facts::live::Permission> = probe::pods::permissions(any::<&str>());
    let _: Result<Vec<objects::kube::Pod>, facts::Why> = probe::pods::ready(any::<&facts::live::Live>(), any::<&probe::Wanted>(), any::<Duration>()).await;
    let _: Result<probe::Wanted, facts::Gap> = probe::wanted(any::<&facts::Facts>(), any::<&str>());
}

async fn of_publish() {
    let _: bool = publish::is_name(any::<&str>());
    let _: publish::memory::Before = publish::memory::Before::of(any::<Option<&Value>>());
    let _: Option<&str> = publish::memory::Before::flood(any::<&publish::memory::Before>());
    let _: Option<Vec<publish::memory::Root>> = publish::memory::Before::without(any::<&publish::memory::Before>(), any::<&[publish::memory::Root]>());
    let _: Option<String> = publish::memory::cluster_of(any::<&report::Report>());
    let _: publish::memory::News = publish::memory::news(any::<&publish::memory::Before>(), any::<&[report::Report]>());
    let _: Result<String, _> = publish::memory::text(any::<&[publish::memory::Root]>());
    let _: publish::Published = publish::publish(any::<&facts::live::Live>(), any::<&publish::Place>(), any::<&[(diagnosis::Diagnosis, report::Report)]>()).await;
    let _: u16 = publish::push::Gateway::port(any::<&publish::push::Gateway>());
    let _: String = publish::push::Gateway::address(any::<&publish::push::Gateway>());
    let _: Result<(), String> = publish::push::Gateway::push(any::<&publish::push::Gateway>(), any::<&str>(), any::<Option<&str>>(), any::<String>()).await;
}

async fn of_rbac() {
    let _: rbac::Places = rbac::Places::new(any::<&str>(), any::<&str>(), any::<&[String]>());
    let _: Vec<&str> = rbac::Places::all(any::<&rbac::Places>());
    let _: Vec<&str> = rbac::Places::own(any::<&rbac::Places>());
    let _: &str = rbac::Role::word(any::<rbac::Role>());
    let _: Vec<facts::live::Permission> = rbac::blind::needs_of_rows(any::<&rbac::Places>(), any::<rbac::Reach>());
    let _: Vec<&str> = rbac::blind::with_only(any::<&[rbac::Role]>(), any::<&rbac::Places>(), any::<rbac::Reach>());
    let _: rbac::blind::Blind = rbac::blind::without(any::<&facts::live::Permission>(), any::<&[rbac::Places]>(), any::<rbac::Reach>(), any());
    let _: bool = rbac::covers(any::<&facts::live::Permission>(), any::<&facts::live::Permission>());
    let _: Vec<Value> = rbac::manifests::granting(any::<&str>(), any::<&str>(), any::<&BTreeSet<facts::live::Permission>>(), any::<&[rbac::manifests::Subject]>());
    let _: Value = rbac::manifests::list(any::<&[Value]>());
    let _: Vec<Value> = rbac::manifests::manifests(any::<&rbac::manifests::Wanted>());
    let _: String = rbac::manifests::name(any::<rbac::Role>());
    let _: BTreeSet<facts::live::Permission> = rbac::permissions(any::<rbac::Role>(), any::<&rbac::Places>(), any::<rbac::Reach>());
    let _: BTreeSet<facts::live::Permission> = rbac::table::guard(any::<&rbac::Places>(), any::<&[fix::reach::Reach]>(), any::<bool>());
    let _: Option<facts::Kind> = rbac::table::kind(any::<&facts::live::Permission>());
}

async fn of_reading() {
    let _: bool = reading::Read::is_near(any::<&reading::Read>());
    let _: bool = reading::Read::is_decided(any::<&reading::Read>());
    let _: bool = reading::Read::is_like(any::<&reading::Read>(), any::<&reading::Read>());
    let _: bool = reading::Read::has_the_cause_of(any::<&reading::Read>(), any::<&reading::Read>());
    let _: () = reading::Read::tell(any::<&reading::Read>(), any::<&facts::Facts>(), any::<&mut check::Finding>());
    let _: bool = reading::has_cure(any::<&check::Remedy>());
    let _: bool = reading::only_looks(any::<&check::Remedy>());
    let _: Vec<reading::pasted::Clue> = reading::pasted::clues(any::<&[facts::notes::Said]>(), any::<Option<&facts::Cluster>>());
    let _: Vec<reading::Read> = reading::read_on(any::<&facts::Facts>(), any::<&mut [(&check::Check, check::Finding)]>());
    let _: bool = reading::shows_what_is_read(any::<&str>());
    let _: BTreeSet<facts::Fact> = reading::wants(any::<&facts::Facts>(), any::<&[(&check::Check, check::Finding)]>(), any::<&mut [Option<reading::Depth>]>());
}

async fn of_redact() {
    let _: Vec<u8> = redact::file(any::<&str>(), any::<Vec<u8>>());
    let _: Vec<u8> = redact::text(any::<Vec<u8>>());
    let _: Value = redact::value(any::<Value>());
}

async fn of_report() {
    let _: report::Document = report::Document::new(any::<Vec<report::Report>>());
    let _: report::Document = report::Document::of_contexts(any::<Vec<report::Report>>());
    let _: bool = report::Document::is_of_contexts(any::<&report::Document>());
    let _: &[report::Report] = report::Document::reports(any::<&report::Document>());
    let _: exit::Exit = report::Document::exit(any::<&report::Document>());
    let _: bool = report::FailOn::counts(any::<report::FailOn>(), any::<check::Severity>());
    let _: Option<check::Text> = report::Finding::expired_note(any::<&report::Finding>());
    let _: &str = report::Finding::object(any::<&report::Finding>());
    let _: bool = report::Finding::counts(any::<&report::Finding>());
    let _: report::Report = report::Report::new(any::<&diagnosis::Diagnosis>(), any::<&report::Run>());
    let _: report::Report = report::Report::told(any::<&diagnosis::Diagnosis>(), any::<&report::Run>(), any::<&[suppress::Entry]>(), any::<lang::Lang>());
    let _: report::Report = report::Report::with_story(any::<report::Report>(), any::<&timeline::Story>());
    let _: report::Report = report::Report::named_by(any::<report::Report>(), any::<String>());
    let _: report::Report = report::Report::aimed(any::<report::Report>(), any::<&shell::Aim>());
    let _: report::Report = report::Report::recorded_as(any::<report::Report>(), any::<Option<facts::layout::Format>>(), any::<&[check::Text]>());
    let _: report::Report = report::Report::pasted(any::<report::Report>(), any::<Option<&facts::notes::Pieces>>(), any::<&diagnosis::Diagnosis>());
    let _: exit::Exit = report::Report::exit(any::<&report::Report>());
    let _: Option<(&report::Finding, String)> = report::Report::first_cause(any::<&report::Report>());
    let _: String = report::Report::vital_signs(any::<&report::Report>());
    let _: Option<&report::Finding> = report::Report::finding(any::<&report::Report>(), any::<&str>());
    let _: check::Text = report::Suppression::told(any::<&report::Suppression>());
    let _: String = report::html::html(any::<&report::Document>());
    let _: String = report::human::render(any::<&report::Report>(), any::<report::human::Look>());
    let _: String = report::human::summary(any::<&[report::Report]>(), any::<usize>());
    let _: Value = report::json::schema();
    let _: Result<String, _> = report::junit::junit(any::<&report::Document>());
    let _: String = report::markdown::markdown(any::<&report::Document>());
    let _: Result<String, _> = report::prometheus::prometheus(any::<&report::Document>());
    let _: Value = report::sarif::sarif(any::<&report::Document>());
}

async fn of_screen() {
    let _: screen::Screen = screen::Screen::new(any::<screen::Color>());
    let _: Result<(), _> = screen::Screen::show(any::<&screen::Screen>(), any::<&str>());
    let _: Result<(), _> = screen::Screen::write(any::<&screen::Screen>(), any::<&str>());
    let _: () = screen::Screen::tell(any::<&screen::Screen>(), any::<&str>());
    let _: () = screen::Screen::complain(any::<&screen::Screen>(), any::<&str>());
    let _: String = screen::Screen::fit(any::<&screen::Screen>(), any::<&str>());
    let _: bool = screen::Screen::draws(any::<&screen::Screen>());
    let _: () = screen::Screen::clear(any::<&screen::Screen>());
    let _: (usize, usize) = screen::Screen::size(any::<&screen::Screen>());
    let _: bool = screen::Screen::moves(any::<&screen::Screen>());
    let _: bool = screen::Screen::unicode(any::<&screen::Screen>());
}

async fn of_serve() {
    let _: (_, serve::Asked) = serve::Asked::read(any()).await;
    let _: &str = serve::Asked::get(any::<&serve::Asked>(), any::<&str>());
    let _: bool = serve::Asked::is(any::<&serve::Asked>(), any::<&str>());
    let _: Result<Value, serve::answer::Answer> = serve::Asked::json(any::<&serve::Asked>());
    let _: serve::answer::Answer = serve::Server::discovery(any::<&serve::Server>(), any::<&serve::Asked>());
    let _: Result<serve::exec::Command, serve::answer::Answer> = serve::Server::command(any::<&serve::Server>(), any::<&serve::resources::Target>(), any::<&serve::Asked>()).await;
    let _: Result<Value, serve::answer::Answer> = serve::Server::pod(any::<&serve::Server>(), any::<&serve::resources::Target>()).await;
    let _: Option<serve::exec::Ran> = serve::Server::ran(any::<&serve::Server>(), any::<&serve::exec::Command>()).await;
    let _: Option<serve::exec::Ran> = serve::Server::ceph(any::<&serve::Server>(), any::<&str>(), any::<&[&str]>(), any::<bool>(), any::<bool>()).await;
    let _: Vec<String> = serve::Server::commands(any::<&serve::Server>(), any::<&str>());
    let _: String = serve::Server::unknown_command(any::<&serve::Server>(), any::<&serve::exec::Command>());
    let _: Option<serve::resources::Target> = serve::Server::target(any::<&serve::Server>(), any::<&serve::Asked>());
    let _: serve::Server = serve::Server::new(any::<facts::bundle::Bundle>()).await;
    let _: serve::Server = serve::Server::writable(any::<serve::Server>(), any::<usize>());
    let _: &[&str] = serve::Server::verbs(any::<&serve::Server>(), any::<&serve::resources::Resource>());
    let _: std::sync::Arc<serve::state::State> = serve::Server::state(any::<&serve::Server>());
    let _: &[serve::resources::Resource] = serve::Server::resources(any::<&serve::Server>());
    let _: _ = serve::Server::respond(any::<std::sync::Arc<serve::Server>>(), any::<&str>(), any()).await;
    let _: _ = serve::Server::read(any::<&std::sync::Arc<serve::Server>>(), any::<Option<&serve::resources::Target>>(), any::<&serve::Asked>()).await;
    let _: () = serve::Server::stamp(any::<&serve::Server>(), any());
    let _: serve::answer::Answer = serve::answer::Answer::text(any::<u16>(), any::<&str>());
    let _: serve::answer::Answer = serve::answer::Answer::no_path();
    let _: serve::answer::Answer = serve::answer::Answer::failure(any::<u16>(), any::<&str>(), any::<&str>(), any::<Value>());
    let _: serve::answer::Answer = serve::answer::Answer::no_method();
    let _: serve::answer::Answer = serve::answer::Answer::bad_request(any::<&str>());
    let _: serve::answer::Answer = serve::answer::Answer::not_found(any::<&serve::resources::Target>());
    let _: serve::answer::Answer = serve::answer::Answer::forbidden(any::<&serve::resources::Target>(), any::<&str>());
    let _: serve::answer::Answer = serve::answer::Answer::unknown(any::<&facts::Why>(), any::<&serve::resources::Target>());
    let _: Value = serve::answer::details(any::<&serve::resources::Target>());
    let _: &str = serve::exec::Command::cluster(any::<&serve::exec::Command>());
    let _: Option<&[String]> = serve::exec::Command::ceph(any::<&serve::exec::Command>());
    let _: Option<Vec<serve::exec::Command>> = serve::exec::Command::several(any::<&serve::exec::Command>());
    let _: bool = serve::exec::Command::is_limited(any::<&serve::exec::Command>());
    let _: serve::exec::Ran = serve::exec::Ran::hung(any::<Vec<u8>>(), any::<i32>());
    let _: serve::exec::Ran = serve::exec::Ran::of_several(any::<&[Option<serve::exec::Ran>]>());
    let _: Result<String, serve::answer::Answer> = serve::exec::container(any::<&Value>(), any::<&str>());
    let _: String = serve::exec::file_name(any::<&str>());
    let _: Value = serve::exec::status_of(any::<&Result<serve::exec::Ran, String>>());
    let _: String = serve::kubeconfig::kubeconfig(any::<&str>(), any::<&str>(), any::<&str>());
    let _: Result<(), _> = serve::kubeconfig::write(any::<&std::path::Path>(), any::<&str>());
    let _: Result<String, String> = serve::logs::writer(any::<&Value>(), any::<&str>(), any::<bool>());
    let _: bool = serve::resources::Resource::is(any::<&serve::resources::Resource>(), any::<&str>(), any::<&str>());
    let _: String = serve::resources::Resource::kind_name(any::<&serve::resources::Resource>());
    let _: String = serve::resources::Resource::name(any::<&serve::resources::Resource>());
    let _: String = serve::resources::Resource::api_version(any::<&serve::resources::Resource>());
    let _: &[facts::kept::Kept] = serve::state::Part::objects(any::<&serve::state::Part>());
    let _: Option<Value> = serve::state::Part::named(any::<&serve::state::Part>(), any::<&str>());
    let _: serve::state::State = serve::state::State::new(any::<facts::bundle::Bundle>(), any::<u64>());
    let _: serve::state::State = serve::state::State::at(any::<serve::state::State>(), any::<Timestamp>());
    let _: Result<serve::state::Part, facts::Why> = serve::state::State::listing(any::<&std::sync::Arc<serve::state::State>>(), any::<&serve::resources::Resource>(), any::<Option<&str>>()).await;
    let _: &str = serve::state::name(any::<&Value>());
}

async fn of_shell() {
    let _: shell::Aim = shell::Aim::new(any::<Vec<(&str, String)>>());
    let _: String = shell::Aim::aimed(any::<&shell::Aim>(), any::<&str>());
    let _: shell::Command = shell::Command::new(any::<shell::Effect>(), any::<String>());
    let _: shell::Command = shell::Command::reads(any::<String>());
    let _: shell::Command = shell::Command::changes(any::<String>());
    let _: shell::Command = shell::Command::disrupts(any::<String>());
    let _: shell::Command = shell::Command::destroys(any::<String>());
    let _: shell::Command = shell::Command::undeclared(any::<String>());
    let _: shell::Command = shell::Command::on(any::<shell::Command>(), any::<String>());
    let _: shell::Command = shell::Command::on_external_ceph(any::<shell::Command>());
    let _: shell::Command = shell::Command::when(any::<shell::Command>(), any::<String>());
    let _: shell::Command = shell::Command::backs_up_to(any::<shell::Command>(), any::<String>());
    let _: shell::Command = shell::Command::after_that(any::<shell::Command>());
    let _: bool = shell::Command::is_continuation(any::<&shell::Command>());
    let _: shell::Command = shell::Command::or_when(any::<shell::Command>(), any::<&str>());
    let _: shell::Command = shell::Command::with_text(any::<shell::Command>(), any::<String>());
    let _: shell::Command = shell::Command::note(any::<shell::Command>(), any::<String>());
    let _: bool = shell::Command::is_declared(any::<&shell::Command>());
    let _: bool = shell::Command::only_reads(any::<&shell::Command>());
    let _: bool = shell::Command::acts_now(any::<&shell::Command>());
    let _: String = shell::Command::line(any::<&shell::Command>());
    let _: Vec<String> = shell::lines(any::<&[shell::Command]>());
    let _: String = shell::quoted(any::<&str>());
}

async fn of_state() {
    let _: &str = state::Reach::words(any::<state::Reach>());
    let _: state::Reach = state::State::reach(any::<state::State>());
    let _: &str = state::State::words(any::<state::State>());
    let _: &[(state::State, state::Reach)] = state::State::rests_on(any::<state::State>());
    let _: bool = state::State::is_outcome(any::<state::State>());
}

async fn of_suppress() {
    let _: bool = suppress::Entry::names(any::<&suppress::Entry>(), any::<&str>());
    let _: bool = suppress::Entry::is_over(any::<&suppress::Entry>(), any::<Timestamp>());
    let _: Result<Vec<suppress::Entry>, Vec<String>> = suppress::parse(any::<&str>(), any::<&str>());
    let _: String = suppress::source(any::<&str>());
    let _: Result<suppress::Until, String> = suppress::until(any::<&str>());
}

async fn of_timeline() {
    let _: String = timeline::shape(any::<&str>());
    let _: timeline::Story = timeline::story(any::<&diagnosis::Diagnosis>());
    let _: BTreeSet<facts::Fact> = timeline::wants(any::<&facts::Facts>());
}

async fn of_trace() {
    let _: String = trace::Link::told(any::<&trace::Link>(), any::<lang::Lang>());
    let _: Option<String> = trace::Link::describe(any::<&trace::Link>());
    let _: trace::State = trace::Loss::state(any::<&trace::Loss>());
    let _: &str = trace::State::word(any::<trace::State>());
    let _: trace::State = trace::Volume::state(any::<&trace::Volume>());
    let _: bool = trace::Volume::works(any::<&trace::Volume>());
    let _: Option<&trace::Link> = trace::Volume::broken(any::<&trace::Volume>());
    let _: Option<why::Answer> = trace::Volume::answer(any::<&trace::Volume>(), any::<&report::Report>());
    let _: trace::Wanted = trace::Wanted::new(any::<&str>(), any::<Option<&str>>());
    let _: why::Subject = trace::Wanted::unseen(any::<&trace::Wanted>());
    let _: String = trace::human::loss(any::<&report::Report>(), any::<&trace::Loss>(), any::<report::human::Look>());
    let _: String = trace::human::volumes(any::<&report::Report>(), any::<&[trace::Volume]>(), any::<report::human::Look>());
    let _: Result<trace::Trace, facts::Gap> = trace::trace(any::<&facts::Facts>(), any::<&trace::Wanted>());
    let _: BTreeSet<facts::Fact> = trace::wants(any::<&facts::Facts>(), any::<&trace::Wanted>());
}

async fn of_vitals() {
    let _: vitals::Vitals = vitals::vitals(any::<&facts::Facts>(), any::<Option<&objects::rook::CephCluster>>());
}

async fn of_watch() {
    let _: check::Text = watch::Journey::title(any::<watch::Journey>());
    let _: jiff::SignedDuration = watch::Kind::usual(any::<&watch::Kind>());
    let _: watch::Stage = watch::Stage::new(any::<&watch::Kind>(), any::<watch::State>(), any::<check::Text>());
    let _: watch::Stage = watch::Stage::counted(any::<&watch::Kind>(), any::<(usize, usize)>(), any::<check::Text>());
    let _: watch::Stage = watch::Stage::waiting(any::<&watch::Kind>(), any::<check::Text>());
    let _: watch::Stage = watch::Stage::for_pods(any::<watch::Stage>(), any::<&facts::Facts>(), any::<Vec<&facts::tables::PodRow>>());
    let _: bool = watch::Stage::holds(any::<&watch::Stage>());
    let _: Vec<watch::course::Leg> = watch::course::Course::see(any::<&mut watch::course::Course>(), any::<&[watch::Trip]>(), any::<Timestamp>());
    let _: _ = watch::course::Course::on(any::<&watch::course::Course>());
    let _: Option<Timestamp> = watch::course::Course::since(any::<&watch::course::Course>());
    let _: bool = watch::course::Course::has_begun(any::<&watch::course::Course>());
    let _: bool = watch::course::Course::is_over(any::<&watch::course::Course>(), any::<Timestamp>());
    let _: bool = watch::course::Course::stands_still(any::<&watch::course::Course>(), any::<Timestamp>());
    let _: _ = watch::course::Course::unfinished(any::<&watch::course::Course>());
    let _: Option<&watch::course::Leg> = watch::course::Course::slow(any::<&watch::course::Course>(), any::<Timestamp>());
    let _: Option<&watch::course::Leg> = watch::course::Course::stuck(any::<&watch::course::Course>(), any::<Timestamp>());
    let _: bool = watch::course::Leg::is_stuck(any::<&watch::course::Leg>(), any::<Timestamp>());
    let _: Option<jiff::SignedDuration> = watch::course::Leg::time(any::<&watch::course::Leg>(), any::<Timestamp>());
    let _: check::Text = watch::course::Leg::title(any::<&watch::course::Leg>());
    let _: check::Text = watch::course::Leg::words(any::<&watch::course::Leg>());
    let _: Option<watch::line::Cause> = watch::line::Cause::of(any::<&report::Report>());
    let _: watch::line::Progress = watch::line::Progress::new(any::<&watch::course::Leg>(), any::<Option<&facts::Cluster>>(), any::<Option<&watch::line::Cause>>(), any::<Timestamp>());
    let _: Value = watch::line::schema();
    let _: Result<Vec<watch::Trip>, facts::Gap> = watch::look(any::<&facts::Facts>());
    let _: String = watch::picture::change(any::<&watch::course::Leg>(), any::<&watch::picture::Frame>());
    let _: String = watch::picture::found(any::<&watch::line::Cause>(), any::<&watch::picture::Frame>());
    let _: String = watch::picture::picture(any::<&watch::course::Course>(), any::<&watch::picture::Frame>());
}

async fn of_why() {
    let _: why::Answer = why::Answer::new(any::<&report::Report>(), any::<&why::Subject>());
    let _: why::Subject = why::Subject::by_name(any::<&why::Wanted>());
    let _: why::Wanted = why::Wanted::new(any::<&str>(), any::<Option<&str>>());
    let _: String = why::human::why(any::<&report::Report>(), any::<&why::Subject>(), any::<report::human::Look>());
    let _: Result<Vec<String>, facts::Gap> = why::near(any::<&facts::Facts>(), any::<&why::Wanted>());
    let _: Result<why::Subject, facts::Gap> = why::subject(any::<&facts::Facts>(), any::<&why::Wanted>());
}
