//! A full literal of each struct and variant, or a read of its public fields, and an exhaustive match on each enum.

use super::*;

fn of_anonymize() {
    let _ = anonymize::Anonymized { tree: any::<facts::archive::Tree>(), replaced: any::<Vec<anonymize::Replaced>>() };
    let _ = anonymize::Replaced { sort: any::<&str>(), original: any::<String>(), replacement: any::<String>() };
}

fn of_capture() {
    let _ = capture::Budget { all: any::<u64>(), logs: any::<u64>() };
    let _ = capture::Captured { tree: any::<facts::archive::Tree>(), manifest: any::<facts::manifest::Manifest>(), counts: any::<capture::Counts>(), replaced: any::<Vec<anonymize::Replaced>>() };
    let _ = capture::Counts { objects: any::<usize>(), logs: any::<usize>(), answers: any::<usize>(), bytes: any::<u64>() };
    let _ = capture::LogBounds { lines: any::<usize>(), bytes: any::<usize>(), since: any::<Option<Duration>>() };
    let _ = capture::Plan { scope: any::<diagnosis::Scope>(), all: any::<bool>(), logs: any::<capture::LogBounds>(), budget: any::<capture::Budget>(), anonymize: any::<bool>(), deadline: any::<Duration>(), prometheus: any() };
    { use capture::pack::PackError as E; match any::<E>() { E::Exists { .. } | E::NotOurs { .. } | E::Write { .. } | E::Stopped { .. } => {} } }
    let _ = capture::pack::PackError::Exists(any::<String>());
    let _ = capture::pack::PackError::NotOurs(any::<String>());
    let _ = capture::pack::PackError::Write { path: any::<String>(), source: any() };
}

fn of_checks() {
    { let it = any::<checks::ceph::pool_unplaceable::Room>(); let _: usize = it.copies; let _: Vec<i64> = it.osds; }
    let _ = checks::csi::Plugin { kind: any::<facts::Kind>(), metadata: any::<&objects::kube::Meta>(), template: any::<&objects::kube::Template>(), wanted: any::<i32>(), ready: any::<i32>() };
    { let it = any::<checks::csi::support::ports::Listener>(); let _: facts::Kind = it.kind; let _: &objects::kube::Meta = it.metadata; let _: Option<checks::csi::Plugin> = it.plugin; let _: &str = it.container; let _: u16 = it.port; let _: Vec<String> = it.says; let _: Vec<checks::csi::support::ports::Victim> = it.victims; }
    let _ = checks::net::StorageNetwork { role: any::<&str>(), selection: any::<objects::multus::Selection>(), attachment: any::<Option<&objects::multus::NetworkAttachment>>() };
    { let it = any::<checks::net::support::default_route::Repair>(); let _: Option<String> = it.config; let _: Vec<_> = it.instead; }
}

fn of_cli() {
    let _ = cli::Capture { file: any::<Option<std::path::PathBuf>>(), all: any::<bool>(), since: any::<Duration>(), anonymize: any::<bool>(), for_issue: any::<bool>(), overwrite: any::<bool>() };
    let _ = cli::Choice { example: any::<Option<String>>(), only: any::<Vec<String>>(), skip: any::<Vec<String>>(), wait: any::<bool>(), suppressions: any::<Option<std::path::PathBuf>>(), knowledge: any::<Option<std::path::PathBuf>>(), fail_on: any::<Option<report::FailOn>>(), timeline: any::<bool>(), no_exec: any::<bool>(), prometheus: any() };
    let _ = cli::Cli { source: any::<cli::Source>(), choice: any::<cli::Choice>(), output: any::<cli::Output>(), command: any::<Option<cli::Command>>() };
    { use cli::Command as E; match any::<E>() { E::Diagnose { .. } | E::Why { .. } | E::Trace { .. } | E::Watch { .. } | E::Preflight { .. } | E::Probe { .. } | E::Fix { .. } | E::Guard { .. } | E::Capture { .. } | E::Diff { .. } | E::Serve { .. } | E::Publish { .. } | E::Manifests { .. } | E::Mcp { .. } | E::Rbac { .. } | E::Explain { .. } | E::ExplainMessage { .. } | E::Suppress { .. } | E::Checks { .. } | E::Examples { .. } | E::Schema { .. } | E::Version { .. } | E::Completion { .. } | E::Complete { .. } | E::Man { .. } => {} } }
    let _ = cli::Command::Why { object: any::<String>() };
    let _ = cli::Command::Trace { object: any::<String>() };
    let _ = cli::Command::Watch(any::<cli::Watch>());
    let _ = cli::Command::Preflight(any::<cli::Preflight>());
    let _ = cli::Command::Probe(any::<cli::Probe>());
    let _ = cli::Command::Fix(any::<cli::Fix>());
    let _ = cli::Command::Guard(any::<cli::Guard>());
    let _ = cli::Command::Capture(any::<cli::Capture>());
    let _ = cli::Command::Diff(any::<cli::Diff>());
    let _ = cli::Command::Serve(any::<cli::Serve>());
    let _ = cli::Command::Publish(any::<cli::Publish>());
    let _ = cli::Command::Manifests(any::<cli::Manifests>());
    let _ = cli::Command::Rbac(any::<cli::Rbac>());
    let _ = cli::Command::Explain { check: any::<String>() };
    let _ = cli::Command::ExplainMessage { line: any::<String>() };
    let _ = cli::Command::Suppress(any::<cli::Suppress>());
    let _ = cli::Command::Checks { pages: any::<Option<std::path::PathBuf>>() };
    let _ = cli::Command::Schema { of: any::<cli::SchemaOf>() };
    let _ = cli::Command::Completion { shell: any::<cli::Shell>() };
    let _ = cli::Command::Complete { words: any() };
    let _ = cli::Connection { kubeconfig: any::<Option<std::path::PathBuf>>(), context: any::<Option<String>>(), contexts: any::<Vec<String>>(), cluster: any::<Option<String>>(), user: any::<Option<String>>(), server: any::<Option<String>>(), certificate_authority: any::<Option<std::path::PathBuf>>(), tls_server_name: any::<Option<String>>(), insecure_skip_tls_verify: any::<bool>(), client_certificate: any::<Option<std::path::PathBuf>>(), client_key: any::<Option<std::path::PathBuf>>(), token: any::<Option<String>>(), username: any::<Option<String>>(), password: any::<Option<String>>(), as_user: any::<Option<String>>(), as_uid: any::<Option<String>>(), as_group: any::<Vec<String>>(), request_timeout: any::<Option<Duration>>() };
    let _ = cli::Diff { old: any::<std::path::PathBuf>(), new: any::<Option<std::path::PathBuf>>() };
    { use cli::DryRun as E; match any::<E>() { E::Client { .. } | E::Server { .. } => {} } }
    let _ = cli::Fix { check: any::<Option<String>>(), object: any::<Option<String>>(), dry_run: any::<Option<cli::DryRun>>(), yes: any::<bool>(), script: any::<bool>(), repo: any::<Option<std::path::PathBuf>>(), set: any::<Vec<(String, String)>>(), all: any::<bool>(), has_timeout: any::<bool>(), action: any::<Option<cli::FixAction>>() };
    { use cli::FixAction as E; match any::<E>() { E::History { .. } | E::Undo { .. } | E::Finish { .. } => {} } }
    let _ = cli::FixAction::Undo { id: any::<String>(), yes: any::<bool>() };
    let _ = cli::FixAction::Finish { id: any::<String>(), yes: any::<bool>() };
    { use cli::Format as E; match any::<E>() { E::Human { .. } | E::Json { .. } | E::Yaml { .. } | E::Markdown { .. } | E::Html { .. } | E::Junit { .. } | E::Prometheus { .. } | E::Sarif { .. } => {} } }
    let _ = cli::Guard { allow: any::<Vec<String>>(), dry_run: any::<bool>(), care: any(), metrics_file: any::<Option<std::path::PathBuf>>(), push: any::<Option<publish::push::Gateway>>() };
    let _ = cli::Manifests { into: any::<Option<String>>(), create_namespace: any::<bool>(), schedule: any::<String>(), image: any::<String>(), exec: any::<bool>(), also: any::<Vec<String>>(), push: any::<Option<publish::push::Gateway>>(), textfile_folder: any::<Option<String>>(), node: any::<Option<String>>(), api_port: any::<u16>(), priority_class: any::<Option<String>>(), guard: any::<Vec<String>>(), dry_run: any::<bool>(), care: any(), alerts: any::<bool>(), dashboard: any::<bool>(), kustomize: any::<Option<std::path::PathBuf>>() };
    let _ = cli::Output { output: any::<cli::Format>(), output_file: any::<Option<std::path::PathBuf>>(), lang: any::<Option<lang::Lang>>(), verbose: any::<bool>(), quiet: any::<bool>(), color: any::<screen::Color>() };
    let _ = cli::Preflight { filename: any::<Vec<std::path::PathBuf>>(), recursive: any::<bool>(), kustomize: any::<Vec<std::path::PathBuf>>(), alone: any::<bool>(), node: any::<Option<String>>(), to: any::<Vec<preflight::aim::To>>() };
    let _ = cli::Probe { create: any::<bool>(), storage: any::<Option<Option<String>>>(), every_node: any::<bool>(), node: any::<Option<String>>(), filename: any::<Vec<std::path::PathBuf>>(), dry_run: any::<Option<cli::DryRun>>(), yes: any::<bool>(), clean: any::<bool>() };
    let _ = cli::Publish { configmap: any::<publish::Place>(), metrics_file: any::<Option<std::path::PathBuf>>(), push: any::<Option<publish::push::Gateway>>() };
    let _ = cli::Rbac { exec: any::<bool>(), fix: any::<bool>(), probe: any::<bool>(), namespace_only: any::<bool>(), also: any::<Vec<String>>(), subject: any::<Vec<rbac::manifests::Subject>>(), check: any::<bool>() };
    { use cli::SchemaOf as E; match any::<E>() { E::Diagnose { .. } | E::Watch { .. } => {} } }
    let _ = cli::Serve { recording: any::<Option<std::path::PathBuf>>(), port: any::<u16>(), file: any::<Option<std::path::PathBuf>>() };
    { use cli::Shell as E; match any::<E>() { E::Bash { .. } | E::Zsh { .. } | E::Fish { .. } | E::Powershell { .. } | E::Kubectl { .. } | E::K9s { .. } => {} } }
    let _ = cli::Source { namespace: any::<Option<String>>(), all_namespaces: any::<bool>(), cluster_name: any::<Option<String>>(), operator_namespace: any::<Option<String>>(), bundle: any::<Option<std::path::PathBuf>>(), timeout: any::<Duration>(), connection: any::<cli::Connection>() };
    let _ = cli::Suppress { finding: any::<String>(), reason: any::<String>(), until: any::<suppress::Until>(), by: any::<Option<String>>() };
    let _ = cli::Watch { follow: any::<bool>() };
}

fn of_diff() {
    let _ = diff::Came { finding: any::<diff::Told>(), unseen_before: any::<bool>() };
    let _ = diff::Change { area: any::<&str>(), what: any::<String>(), attribute: any::<&str>(), old: any::<Option<String>>(), new: any::<Option<String>>() };
    let _ = diff::Difference { cluster: any::<String>(), old: any::<diff::Side>(), new: any::<diff::Side>(), came: any::<Vec<diff::Came>>(), went: any::<Vec<diff::Went>>(), stayed: any::<Vec<diff::Stayed>>(), sight: any::<Vec<diff::Sight>>(), changes: any::<Vec<diff::Change>>(), not_compared: any::<Vec<String>>() };
    let _ = diff::Document { api_version: any::<report::ApiVersion>(), kind: any::<&str>(), exit_code: any::<u8>(), items: any::<Vec<diff::Difference>>(), unpaired: any::<Vec<String>>() };
    let _ = diff::Side { from: any::<String>(), observed_at: any::<Timestamp>(), verdict: any::<String>() };
    let _ = diff::Sight { code: any::<String>(), name: any::<String>(), before: any::<report::CheckStatus>(), now: any::<report::CheckStatus>(), reason: any::<Option<String>>() };
    let _ = diff::Stayed { finding: any::<diff::Told>(), id_before: any::<Option<String>>(), severity_before: any::<check::Severity>(), suppressed_before: any::<bool>() };
    let _ = diff::Told { id: any::<String>(), code: any::<String>(), name: any::<String>(), severity: any::<check::Severity>(), is_root: any::<bool>(), summary: any::<String>(), suppressed: any::<bool>() };
    let _ = diff::Went { finding: any::<diff::Told>(), unseen_now: any::<bool>() };
    let _ = diff::look::Look { from: any::<String>(), report: any::<diff::look::SeenReport>(), state: any::<Result<diff::state::State, String>>() };
    let _ = diff::look::SeenCheck { code: any::<String>(), name: any::<String>(), status: any::<report::CheckStatus>(), reason: any::<Option<String>>() };
    let _ = diff::look::SeenCluster { namespace: any::<String>(), name: any::<String>(), rook_version: any::<Option<String>>(), ceph_version: any::<Option<String>>(), kubernetes_version: any::<Option<String>>() };
    let _ = diff::look::SeenFinding { id: any::<String>(), code: any::<String>(), name: any::<String>(), severity: any::<check::Severity>(), summary: any::<String>(), at: any::<Vec<String>>(), suppressed: any() };
    let _ = diff::look::SeenReport { observed_at: any::<Timestamp>(), verdict: any::<String>(), cluster: any::<Option<diff::look::SeenCluster>>(), root_causes: any::<Vec<String>>(), findings: any::<Vec<diff::look::SeenFinding>>(), checks: any::<Vec<diff::look::SeenCheck>>() };
    { use diff::state::Known as E; match any::<E>() { E::Seen { .. } | E::Not { .. } => {} } }
    let _ = diff::state::Known::Seen(any::<diff::state::Things>());
    let _ = diff::state::Known::Not(any::<String>());
}

fn of_exit() {
    { use exit::Exit as E; match any::<E>() { E::Healthy { .. } | E::Warning { .. } | E::Critical { .. } | E::Unknown { .. } | E::FixFailed { .. } | E::FixNotApplied { .. } | E::Usage { .. } | E::Internal { .. } | E::Interrupted { .. } => {} } }
    let _ = exit::Failed { exit: any::<exit::Exit>(), error: any() };
}

fn of_facts() {
    { let it = any::<facts::Kind>(); let _: &str = it.group; let _: &str = it.version; let _: &str = it.plural; let _: &str = it.kind; let _: bool = it.namespaced; }
    { let it = any::<facts::access_log::Request>(); let _: &str = it.address; let _: &str = it.user; let _: &str = it.method; let _: u16 = it.status; }
    { let it = any::<facts::inspect::node::NodeOutput>(); let _: Vec<facts::inspect::node::Link> = it.links; let _: Vec<_> = it.routes; let _: Vec<facts::inspect::node::Disk> = it.disks; let _: Option<facts::inspect::node::Space> = it.space; let _: Option<Vec<(String, bool)>> = it.cni_configuration; let _: BTreeSet<String> = it.cni_binaries; let _: BTreeSet<String> = it.modules; let _: Vec<facts::inspect::node::Client> = it.clients; let _: Vec<String> = it.kernel; let _: bool = it.has_kernel_log; let _: bool = it.detects_bluestore; }
    { let it = any::<facts::query::BucketStats>(); let _: String = it.bucket; let _: facts::query::Quota = it.bucket_quota; }
    { let it = any::<facts::query::BucketUsage>(); let _: u64 = it.size_actual; let _: u64 = it.num_objects; }
    { let it = any::<facts::query::CephUser>(); let _: String = it.entity; let _: BTreeMap<String, String> = it.caps; }
    { let it = any::<facts::query::HttpResult>(); let _: u8 = it.curl_exit; let _: u16 = it.status; }
    { let it = any::<facts::query::Mount>(); let _: String = it.pod_uid; let _: String = it.volume; let _: bool = it.is_read_only; let _: facts::query::MountState = it.state; }
    { use facts::query::MountState as E; match any::<E>() { E::Responds { .. } | E::Fails { .. } | E::Hangs { .. } | E::WaitsForOsd { .. } => {} _ => {} } }
    let _ = facts::query::MountState::Responds(any::<facts::inspect::node::Space>());
    let _ = facts::query::MountState::Fails(any::<String>());
    let _ = facts::query::MountState::WaitsForOsd(any::<i64>());
    { let it = any::<facts::query::ObjectUser>(); let _: u8 = it.suspended; let _: facts::query::Quota = it.user_quota; let _: facts::query::Quota = it.bucket_quota; let _: Vec<facts::query::BucketStats> = it.buckets; }
    { let it = any::<facts::query::OsdLatency>(); let _: i64 = it.id; let _: f64 = it.commit_latency_ms; }
    { let it = any::<facts::query::Process>(); let _: bool = it.responds; }
    { let it = any::<facts::query::Quota>(); let _: bool = it.enabled; let _: i64 = it.max_size; let _: i64 = it.max_objects; }
    { let it = any::<facts::query::RbdImage>(); let _: Vec<String> = it.features; let _: Vec<facts::query::Watcher> = it.watchers; }
    { let it = any::<facts::query::SettingChange>(); let _: Timestamp = it.at; let _: String = it.by; let _: facts::query::SettingKind = it.kind; let _: String = it.name; let _: String = it.field; let _: Option<String> = it.old; let _: Option<String> = it.new; let _: Option<String> = it.default; }
    { use facts::query::SettingKind as E; match any::<E>() { E::Config { .. } | E::Map { .. } | E::Pool { .. } | E::Osd { .. } | E::Filesystem { .. } | E::User { .. } => {} } }
    { let it = any::<facts::query::Watcher>(); let _: String = it.address; }
    let _ = facts::redacted::Redacted(any());
}

fn of_fix() {
    { use fix::Act as E; match any::<E>() { E::Patch { .. } | E::Delete { .. } | E::Evict { .. } | E::Create { .. } | E::Ceph { .. } | E::Wait { .. } => {} } }
    let _ = fix::Act::Patch { object: any::<fix::Object>(), before: any::<Value>(), after: any::<Value>() };
    let _ = fix::Act::Delete { object: any::<fix::Object>(), saved: any::<Option<Value>>() };
    let _ = fix::Act::Evict { object: any::<fix::Object>() };
    let _ = fix::Act::Create { object: any::<fix::Object>(), whole: any::<Value>() };
    let _ = fix::Act::Ceph { words: any::<Vec<String>>(), inverse: any::<Option<Vec<String>>>() };
    let _ = fix::Act::Wait { until: any::<fix::Condition>(), at_most_seconds: any::<u64>() };
    let _ = fix::Case { facts: any::<&facts::Facts>(), check: any::<&check::Check>(), finding: any::<&check::Finding>(), findings: any::<&[diagnosis::Placed]>(), flags_left: any::<&[String]>(), sighted: any::<&BTreeMap<String, Timestamp>>() };
    { use fix::Condition as E; match any::<E>() { E::NoMaintenance { .. } | E::Quorum { .. } | E::MonIn { .. } | E::OkToStop { .. } | E::OsdsUp { .. } | E::PgsClean { .. } | E::MgrActive { .. } | E::StandbyMgr { .. } | E::PoolApplication { .. } | E::PodWell { .. } | E::SameRevision { .. } | E::NodeReady { .. } | E::StillDown { .. } | E::LeaseStale { .. } | E::MountsOutlive { .. } | E::OvnLeads { .. } | E::BootSettled { .. } | E::NamespaceGone { .. } | E::OperatorRuns { .. } | E::PortFree { .. } | E::ListensOn { .. } | E::CsiEntries { .. } | E::MemoryRoom { .. } | E::MemoryLimit { .. } | E::Leaked { .. } | E::Passes { .. } | E::HoldsNothing { .. } | E::TakesPods { .. } | E::PodsWell { .. } | E::MonRejoined { .. } | E::FilesystemServes { .. } | E::OvnLasts { .. } | E::NoDeclaredMaintenance { .. } | E::ConsumersWork { .. } => {} } }
    let _ = fix::Condition::Quorum { without: any::<Vec<String>>() };
    let _ = fix::Condition::MonIn { mon: any::<String>() };
    let _ = fix::Condition::OkToStop { osds: any::<Vec<i64>>() };
    let _ = fix::Condition::OsdsUp { osds: any::<Vec<i64>>() };
    let _ = fix::Condition::PoolApplication { pool: any::<String>(), only: any::<String>() };
    let _ = fix::Condition::PodWell { ns: any::<String>(), label: any::<String>(), node: any::<Option<String>>(), instead_of: any::<Vec<String>>() };
    let _ = fix::Condition::SameRevision { ns: any::<String>(), pod: any::<String>() };
    let _ = fix::Condition::NodeReady { node: any::<String>() };
    let _ = fix::Condition::StillDown { ns: any::<String>(), pod: any::<String>() };
    let _ = fix::Condition::LeaseStale { ns: any::<String>(), name: any::<String>() };
    let _ = fix::Condition::MountsOutlive { ns: any::<String>(), pod: any::<String>(), node: any::<String>(), driver: any::<String>() };
    let _ = fix::Condition::BootSettled { node: any::<String>() };
    let _ = fix::Condition::NamespaceGone { namespace: any::<String>() };
    let _ = fix::Condition::PortFree { port: any::<u16>(), beside: any::<String>() };
    let _ = fix::Condition::ListensOn { ns: any::<String>(), deployment: any::<String>(), port: any::<u16>() };
    let _ = fix::Condition::CsiEntries { ns: any::<String>(), config: any::<String>(), key: any::<String>(), ids: any::<Vec<String>>() };
    let _ = fix::Condition::MemoryRoom { ns: any::<String>(), label: any::<String>(), bytes: any::<u64>() };
    let _ = fix::Condition::MemoryLimit { ns: any::<String>(), label: any::<String>(), container: any::<String>(), limit: any::<String>() };
    let _ = fix::Condition::Leaked { sights: any::<Vec<String>>() };
    let _ = fix::Condition::Passes { code: any::<String>(), object: any::<Option<String>>() };
    let _ = fix::Condition::TakesPods { node: any::<String>() };
    let _ = fix::Condition::PodsWell { ns: any::<String>(), label: any::<String>(), at_least: any::<usize>(), instead_of: any::<Vec<String>>() };
    let _ = fix::Condition::MonRejoined { mon: any::<String>() };
    let _ = fix::Condition::FilesystemServes { name: any::<String>() };
    let _ = fix::Condition::OvnLasts { ns: any::<String>(), node: any::<String>() };
    let _ = fix::Condition::ConsumersWork { consumers: any::<Vec<fix::consumers::Consumer>>() };
    let _ = fix::Object { resource: any::<String>(), kind: any::<String>(), namespace: any::<String>(), name: any::<String>(), uid: any::<String>() };
    let _ = fix::Plan { does: any::<check::Text>(), risk: any::<fix::Risk>(), interrupts: any::<Vec<check::Text>>(), warnings: any::<Vec<check::Text>>(), guards: any::<Vec<fix::Condition>>(), steps: any::<Vec<fix::Step>>(), next: any::<Vec<check::Text>>(), hazards: any::<Vec<fix::hazard::Hazard>>() };
    { use fix::Proposal as E; match any::<E>() { E::Plan { .. } | E::Guided { .. } | E::Later { .. } => {} } }
    let _ = fix::Proposal::Plan(any::<fix::Plan>());
    let _ = fix::Proposal::Guided(any::<check::Text>());
    let _ = fix::Proposal::Later { seen: any::<Vec<String>>(), why: any::<check::Text>() };
    { use fix::Risk as E; match any::<E>() { E::Safe { .. } | E::Disruptive { .. } | E::Irreversible { .. } => {} } }
    let _ = fix::Step { does: any::<check::Text>(), guards: any::<Vec<fix::Condition>>(), act: any::<fix::Act>() };
    let _ = fix::apply::Applying { live: any::<&facts::live::Live>(), cluster: any::<&facts::Cluster>(), journal: any(), id: any::<&str>(), begun: any::<&fix::journal::Begun>(), from: any::<usize>(), pace: any::<fix::apply::Pace>(), stop: any(), tell: any() };
    { use fix::apply::News as E; match any::<E>() { E::Step { .. } | E::Waiting { .. } | E::Done { .. } | E::Verifying { .. } | E::Note { .. } => {} } }
    let _ = fix::apply::News::Step { at: any::<usize>(), of: any::<usize>(), step: any::<&fix::Step>() };
    let _ = fix::apply::News::Waiting(any::<&str>());
    let _ = fix::apply::News::Done { already: any::<bool>() };
    let _ = fix::apply::News::Note(any::<&str>());
    let _ = fix::apply::Pace { poll: any::<Duration>(), verify: any::<Duration>() };
    { use fix::condition::Held as E; match any::<E>() { E::Yes { .. } | E::No { .. } => {} } }
    let _ = fix::condition::Held::No(any::<check::Text>());
    { use fix::consumers::Consumer as E; match any::<E>() { E::Pvc { .. } | E::Pod { .. } => {} _ => {} } }
    let _ = fix::consumers::Consumer::Pvc { ns: any::<String>(), name: any::<String>() };
    let _ = fix::consumers::Consumer::Pod { ns: any::<String>(), name: any::<String>(), selector: any::<String>() };
    { use fix::hazard::Accept as E; match any::<E>() { E::UnconfirmedCause { .. } | E::OverrideSetting { .. } | E::LowerRedundancy { .. } | E::LoosenSecurity { .. } | E::Unfence { .. } | E::NewOsds { .. } | E::Irreversible { .. } => {} _ => {} } }
    { let it = any::<fix::hazard::Hazard>(); let _: fix::hazard::Accept = it.accept; let _: check::Text = it.effect; }
    let _ = fix::journal::Begun { finding: any::<String>(), consequences: any::<Vec<String>>(), context: any::<String>(), cluster: any::<fix::journal::ClusterId>(), user: any::<String>(), plan: any::<fix::Plan>(), undoes: any::<Option<String>>() };
    let _ = fix::journal::ClusterId { namespace: any::<String>(), name: any::<String>(), uid: any::<String>() };
    { use fix::journal::Ended as E; match any::<E>() { E::Verified { .. } | E::NotVerified { .. } | E::Failed { .. } | E::Refused { .. } | E::Interrupted { .. } => {} } }
    let _ = fix::journal::Ended::NotVerified { left: any::<Vec<String>>() };
    let _ = fix::journal::Ended::Failed { step: any::<usize>(), why: any::<String>() };
    let _ = fix::journal::Ended::Refused { step: any::<usize>(), why: any::<String>() };
    let _ = fix::journal::Ended::Interrupted { step: any::<usize>() };
    let _ = fix::journal::Entry { schema: any::<u32>(), id: any::<String>(), at: any::<Timestamp>(), what: any::<fix::journal::What>() };
    { let it = any::<fix::journal::History>(); let _: Vec<fix::journal::Run> = it.runs; let _: usize = it.unreadable; }
    { use fix::journal::Outcome as E; match any::<E>() { E::Done { .. } | E::Already { .. } | E::Failed { .. } => {} } }
    let _ = fix::journal::Outcome::Failed(any::<String>());
    let _ = fix::journal::Run { id: any::<String>(), at: any::<Timestamp>(), begun: any::<fix::journal::Begun>(), steps: any::<Vec<fix::journal::Stand>>(), ended: any::<Option<fix::journal::Ended>>(), undone_by: any::<Option<String>>() };
    { use fix::journal::Stand as E; match any::<E>() { E::Open { .. } | E::Begun { .. } | E::Done { .. } | E::Already { .. } | E::Failed { .. } => {} } }
    let _ = fix::journal::Stand::Failed(any::<String>());
    { use fix::journal::What as E; match any::<E>() { E::Begun { .. } | E::Before { .. } | E::After { .. } | E::Ended { .. } | E::Undone { .. } | E::Sighted { .. } => {} } }
    let _ = fix::journal::What::Begun(any::<Box<fix::journal::Begun>>());
    let _ = fix::journal::What::Before { step: any::<usize>() };
    let _ = fix::journal::What::After { step: any::<usize>(), outcome: any::<fix::journal::Outcome>() };
    let _ = fix::journal::What::Ended { how: any::<fix::journal::Ended>() };
    let _ = fix::journal::What::Undone { by: any::<String>() };
    let _ = fix::journal::What::Sighted { cluster: any::<fix::journal::ClusterId>(), seen: any::<Vec<String>>() };
    { use fix::preview::PlanKind as E; match any::<E>() { E::Plan { .. } => {} } }
    let _ = fix::preview::Shown { api_version: any::<report::ApiVersion>(), kind: any::<fix::preview::PlanKind>(), finding: any::<String>(), code: any::<String>(), name: any::<String>(), summary: any::<String>(), told: any::<check::Text>(), does: any::<check::Text>(), risk: any::<fix::Risk>(), interrupts: any::<Vec<check::Text>>(), warnings: any::<Vec<check::Text>>(), steps: any::<Vec<fix::preview::ShownStep>>(), guards: any::<Vec<check::Text>>(), permissions: any::<Vec<fix::preview::ShownPermission>>(), refusals: any::<Vec<check::Text>>(), next: any::<Vec<check::Text>>(), hazards: any::<Vec<fix::hazard::Hazard>>() };
    let _ = fix::preview::ShownPermission { rule: any::<String>(), allowed: any::<Option<bool>>() };
    let _ = fix::preview::ShownStep { does: any::<check::Text>(), act: any::<&str>(), object: any::<Option<fix::Object>>(), guards: any::<Vec<check::Text>>(), changes: any::<Option<Value>>(), until: any::<Option<check::Text>>(), at_most_seconds: any::<Option<u64>>(), commands: any::<Vec<String>>(), diff: any::<Option<String>>(), dry_run: any::<Option<String>>() };
    { use fix::reach::Reach as E; match any::<E>() { E::OnePod { .. } | E::Reversible { .. } | E::Attended { .. } => {} } }
    let _ = fix::reach::Reach::OnePod { at: any::<fix::reach::Where>(), asks_ceph: any::<bool>() };
    let _ = fix::reach::Reach::Reversible { changes: any::<&[fix::reach::Change]>(), asks_ceph: any::<bool>() };
    let _ = fix::reach::Reach::Attended(any::<&str>());
    { use fix::reach::Where as E; match any::<E>() { E::Everywhere { .. } | E::OfCluster { .. } | E::OfOperator { .. } | E::Own { .. } | E::Ground { .. } | E::All { .. } | E::Events { .. } => {} } }
    let _ = fix::restart::Restarts { monitors: any::<Vec<fix::Step>>(), rest: any::<Vec<fix::Step>>() };
    let _ = fix::runbook::Instruction { command: any::<String>(), bare_command: any::<String>(), declaration: any::<report::Declaration>(), expect: any::<check::Text>() };
    let _ = fix::runbook::Needed { name: any::<String>(), question: any::<check::Text>(), values: any::<Vec<String>>() };
    let _ = fix::runbook::Runbook { api_version: any::<report::ApiVersion>(), kind: any::<fix::runbook::RunbookKind>(), finding: any::<String>(), summary: any::<check::Text>(), why_by_hand: any::<Option<check::Text>>(), remedy: any::<check::Text>(), before: any::<Vec<check::Text>>(), steps: any::<Vec<fix::runbook::Instruction>>(), stop_when: any::<Vec<check::Text>>(), needs: any::<Option<fix::runbook::Needed>>() };
    { use fix::runbook::RunbookKind as E; match any::<E>() { E::Runbook { .. } => {} } }
}

fn of_guard() {
    let _ = guard::Told { at: any::<Timestamp>(), what: any::<guard::Word>(), finding: any::<Option<String>>(), text: any::<String>() };
    { use guard::Word as E; match any::<E>() { E::Watching { .. } | E::Blind { .. } | E::Found { .. } | E::Gone { .. } | E::Waits { .. } | E::Left { .. } | E::Would { .. } | E::Fixing { .. } | E::Fixed { .. } | E::Stopped { .. } => {} } }
    let _ = guard::policy::Policy { after: any::<Duration>(), every: any::<Duration>(), per_day: any::<usize>(), hours: any::<guard::policy::Hours>() };
    let _ = guard::watch::Guard { live: any::<&facts::live::Live>(), scope: any::<diagnosis::Scope>(), allowed: any::<Vec<&check::Check>>(), policy: any::<guard::policy::Policy>(), dry_run: any::<bool>(), pace: any::<fix::apply::Pace>(), stop: any(), tell: any(), measure: any(), progress: any() };
    let _ = guard::watch::Standing { cluster: any::<Option<fix::journal::ClusterId>>(), history: any::<fix::journal::History>(), stopped: any::<bool>(), blind: any::<BTreeMap<String, String>>() };
}

fn of_knowledge() {
    let _ = knowledge::Change { subject: any::<knowledge::Subject>(), path: any::<Vec<String>>(), value: any::<Option<String>>() };
    { let it = any::<knowledge::Choice>(); let _: String = it.id; let _: String = it.option; let _: Vec<String> = it.explains; let _: Option<String> = it.unlike; let _: Vec<String> = it.states; let _: knowledge::Mclock = it.mclock; let _: knowledge::Releases = it.releases; let _: knowledge::Sentence = it.means; let _: String = it.source; }
    { let it = any::<knowledge::Condition>(); let _: knowledge::Subject = it.subject; }
    { let it = any::<knowledge::Failure>(); let _: String = it.id; let _: String = it.name; let _: Vec<knowledge::Sentence> = it.run; let _: String = it.setting; let _: Option<Vec<state::State>> = it.lacks; let _: bool = it.weak; let _: bool = it.alone; let _: bool = it.serves; let _: String = it.seen; let _: String = it.source; }
    let _ = knowledge::Fault { id: any::<String>(), fault: any::<String>(), releases: any::<knowledge::Releases>(), conditions: any::<Vec<knowledge::Condition>>(), is_broken: any::<bool>(), explains: any::<Vec<String>>(), means: any::<knowledge::Sentence>(), cure: any::<knowledge::Sentence>(), run: any::<Vec<knowledge::Sentence>>(), source: any::<String>() };
    { use knowledge::Look as E; match any::<E>() { E::Field { .. } | E::Pods { .. } => {} } }
    let _ = knowledge::Look::Field(any::<knowledge::Condition>());
    let _ = knowledge::Look::Pods { ns: any::<String>(), labels: any::<String>() };
    { use knowledge::Mclock as E; match any::<E>() { E::Taken { .. } | E::Ignored { .. } | E::Override { .. } => {} } }
    let _ = knowledge::Meaning { message: any::<&knowledge::Message>(), words: any::<knowledge::Words>(), rank: any::<knowledge::Rank>() };
    let _ = knowledge::Message { id: any::<String>(), says: any::<knowledge::Pattern>(), said_in: any::<Vec<String>>(), unless: any::<Option<knowledge::Pattern>>(), conditions: any::<Vec<knowledge::Condition>>(), refuted_by: any::<Vec<knowledge::Refutation>>(), scope: any::<Option<knowledge::Scope>>(), releases: any::<knowledge::Releases>(), weak: any::<bool>(), overrides: any::<Vec<String>>(), lasts: any::<bool>(), restart_cures: any::<bool>(), means: any::<knowledge::Sentence>(), cure: any::<knowledge::Sentence>(), run: any::<Vec<knowledge::Sentence>>(), look: any::<Vec<knowledge::Look>>(), fix: any::<Vec<knowledge::Condition>>(), seen: any::<String>(), source: any::<String>() };
    let _ = knowledge::Origin { id: any::<String>(), object: any::<String>(), made_by: any::<String>(), needed_by: any::<String>(), cure: any::<knowledge::Sentence>(), run: any::<Vec<knowledge::Sentence>>(), releases: any::<knowledge::Releases>(), source: any::<String>() };
    { use knowledge::Product as E; match any::<E>() { E::Rook { .. } | E::Ceph { .. } | E::Kubernetes { .. } | E::CephCsi { .. } | E::CsiAddons { .. } | E::Multus { .. } | E::Whereabouts { .. } | E::KubeOvn { .. } | E::Cilium { .. } | E::Calico { .. } => {} } }
    let _ = knowledge::Rank { is_specific: any::<bool>(), has_conditions: any::<bool>(), is_whole: any::<bool>(), is_version_confirmed: any::<bool>(), position: any::<usize>(), names_component: any::<bool>(), length: any::<usize>(), is_version_known: any::<bool>() };
    { use knowledge::RankKey as E; match any::<E>() { E::Overrides { .. } | E::Specific { .. } | E::Conditions { .. } | E::Whole { .. } | E::VersionConfirmed { .. } | E::Position { .. } | E::Component { .. } | E::Length { .. } | E::VersionKnown { .. } | E::Id { .. } => {} } }
    { use knowledge::Refutation as E; match any::<E>() { E::OsdsUp { .. } | E::PodsReady { .. } | E::Field { .. } => {} } }
    let _ = knowledge::Refutation::PodsReady { ns: any::<String>(), labels: any::<String>() };
    let _ = knowledge::Refutation::Field(any::<knowledge::Condition>());
    { use knowledge::Scope as E; match any::<E>() { E::Disk { .. } | E::Cluster { .. } => {} } }
    { let it = any::<knowledge::Sentence>(); let _: Vec<String> = it.names; }
    let _ = knowledge::Setting { id: any::<String>(), setting: any::<String>(), of: any::<String>(), value: any::<knowledge::Sentence>(), run: any::<Vec<knowledge::Sentence>>(), releases: any::<knowledge::Releases>(), source: any::<String>() };
    { use knowledge::Step as E; match any::<E>() { E::AddonsConnection { .. } | E::DeviceChoice { .. } | E::DiskSearch { .. } | E::FileAccess { .. } | E::GatewayCertificate { .. } | E::GatewayStart { .. } | E::HostLimit { .. } | E::ImagePull { .. } | E::MonPlacement { .. } | E::MonStart { .. } | E::MultusStart { .. } | E::NodeRoom { .. } | E::OperatorStart { .. } | E::OsdPorts { .. } | E::OsdPrepare { .. } | E::OsdStart { .. } | E::OvnDatabase { .. } | E::Placement { .. } | E::PodCreation { .. } | E::Reconcile { .. } | E::Sandbox { .. } | E::Upgrade { .. } | E::VolumeCall { .. } => {} } }
    { use knowledge::Subject as E; match any::<E>() { E::CephCluster { .. } | E::Object { .. } | E::Node { .. } | E::Ceph { .. } | E::Setting { .. } | E::Named { .. } => {} } }
    let _ = knowledge::Subject::Named { kind: any::<String>(), name: any::<String>() };
}

fn of_lang() {
    { use lang::Arg as E; match any::<E>() { E::Plain { .. } | E::Phrase { .. } | E::Text { .. } | E::List { .. } => {} } }
    let _ = lang::Arg::Plain(any::<String>());
    let _ = lang::Arg::Phrase(any::<String>());
    let _ = lang::Arg::Text(any::<check::Text>());
    let _ = lang::Arg::List(any(), any::<lang::Join>());
    { use lang::Join as E; match any::<E>() { E::And { .. } | E::Semicolon { .. } => {} } }
    { use lang::Lang as E; match any::<E>() { E::English { .. } | E::Chinese { .. } => {} } }
    { use lang::page::Block as E; match any::<E>() { E::Heading { .. } | E::Paragraph { .. } | E::Item { .. } | E::Code { .. } => {} } }
    let _ = lang::page::Block::Heading(any::<String>());
    let _ = lang::page::Block::Paragraph(any::<String>());
    let _ = lang::page::Block::Item(any::<String>(), any::<String>());
    let _ = lang::page::Block::Code(any::<String>());
}

fn of_lookup() {
    { use lookup::NotFound as E; match any::<E>() { E::Unknown { .. } | E::Retired { .. } | E::NothingLeft { .. } => {} } }
    let _ = lookup::NotFound::Unknown { name: any::<String>(), near: any::<Vec<String>>() };
    let _ = lookup::NotFound::Retired { code: any::<&str>(), successor: any::<&str>() };
}

fn of_manifests() {
    let _ = manifests::Manifest { about: any::<Vec<String>>(), object: any::<Value>() };
    let _ = manifests::Textfile { folder: any::<String>(), node: any::<String>() };
    let _ = manifests::Wanted { places: any::<rbac::Places>(), into: any::<String>(), create_namespace: any::<bool>(), exec: any::<bool>(), schedule: any::<String>(), image: any::<String>(), priority_class: any::<Option<String>>(), timeout_seconds: any::<u64>(), push: any::<Option<publish::push::Gateway>>(), textfile: any::<Option<manifests::Textfile>>(), api_port: any::<u16>() };
    let _ = manifests::guard::Guarded { checks: any::<Vec<&check::Check>>(), policy: any::<guard::policy::Policy>(), dry_run: any::<bool>() };
}

fn of_objects() {
    let _ = objects::ceph::Address { kind: any::<String>(), addr: any::<String>() };
    let _ = objects::ceph::Addresses { addrvec: any::<Vec<objects::ceph::Address>>() };
    let _ = objects::ceph::Compat { incompat: any::<BTreeMap<String, String>>() };
    let _ = objects::ceph::Crash { crash_id: any::<String>(), timestamp: any::<String>(), entity_name: any::<String>(), mgr_module: any::<String>(), archived: any::<String>() };
    let _ = objects::ceph::CrushRule { rule_id: any::<i64>(), rule_name: any::<String>(), kind: any::<i64>(), steps: any::<Vec<objects::ceph::Step>>() };
    let _ = objects::ceph::FsDump { filesystems: any::<Vec<objects::ceph::FsEntry>>(), standbys: any::<Vec<objects::ceph::Mds>>() };
    let _ = objects::ceph::FsEntry { id: any::<i64>(), mdsmap: any::<objects::ceph::MdsMap>() };
    let _ = objects::ceph::FsMapSummary { up: any::<u32>(), by_rank: any::<Vec<objects::ceph::FsRank>>() };
    let _ = objects::ceph::FsRank { filesystem_id: any::<i64>(), rank: any::<i64>(), name: any::<String>(), status: any::<String>() };
    let _ = objects::ceph::Health { status: any::<String>(), checks: any::<BTreeMap<String, objects::ceph::HealthCheck>>(), mutes: any::<Vec<objects::ceph::Mute>>() };
    let _ = objects::ceph::HealthCheck { severity: any::<String>(), summary: any::<objects::ceph::HealthSummary>(), detail: any::<Vec<objects::ceph::HealthDetail>>(), muted: any::<bool>() };
    let _ = objects::ceph::HealthDetail { message: any::<String>() };
    let _ = objects::ceph::HealthSummary { message: any::<String>(), count: any::<i64>() };
    let _ = objects::ceph::Mds { name: any::<String>(), rank: any::<i64>(), state: any::<String>(), addrs: any::<objects::ceph::Addresses>(), join_fscid: any::<i64>(), compat: any::<objects::ceph::Compat>() };
    let _ = objects::ceph::MdsMap { fs_name: any::<String>(), max_mds: any::<u32>(), data_pools: any::<Vec<i64>>(), metadata_pool: any::<i64>(), ranks: any::<Vec<i64>>(), up: any::<BTreeMap<String, Value>>(), failed: any::<Vec<i64>>(), damaged: any::<Vec<i64>>(), info: any::<BTreeMap<String, objects::ceph::Mds>>(), flags_state: any::<BTreeMap<String, Value>>(), max_file_size: any::<u64>(), compat: any::<objects::ceph::Compat>() };
    let _ = objects::ceph::MgrMap { modules: any::<Vec<String>>(), available: any::<bool>(), num_standbys: any::<u32>(), services: any::<BTreeMap<String, String>>() };
    let _ = objects::ceph::Mon { rank: any::<i32>(), name: any::<String>(), public_addrs: any::<objects::ceph::Addresses>() };
    let _ = objects::ceph::MonMap { epoch: any::<u64>(), fsid: any::<String>(), mons: any::<Vec<objects::ceph::Mon>>() };
    let _ = objects::ceph::MonMapSummary { num_mons: any::<usize>() };
    let _ = objects::ceph::MonOp { description: any::<String>(), age: any::<f64>() };
    let _ = objects::ceph::MonOps { ops: any::<Vec<objects::ceph::MonOp>>() };
    let _ = objects::ceph::MonStatus { name: any::<String>(), rank: any::<i32>(), state: any::<String>(), election_epoch: any::<u64>(), quorum: any::<Vec<i32>>(), monmap: any::<objects::ceph::MonMap>() };
    let _ = objects::ceph::Mute { code: any::<String>(), ttl: any::<String>(), sticky: any::<bool>() };
    let _ = objects::ceph::OkToStop { ok_to_stop: any::<bool>(), num_not_ok_pgs: any::<u64>(), bad_become_inactive: any::<Vec<String>>(), reason: any::<String>() };
    let _ = objects::ceph::Osd { osd: any::<i64>(), uuid: any::<String>(), up: any::<i64>(), state: any::<Vec<String>>(), up_from: any::<Option<u64>>(), public_addrs: any::<objects::ceph::Addresses>(), cluster_addrs: any::<objects::ceph::Addresses>() };
    let _ = objects::ceph::OsdDf { nodes: any::<Vec<objects::ceph::OsdUsage>>(), summary: any::<objects::ceph::UsageSummary>() };
    let _ = objects::ceph::OsdDump { epoch: any::<u64>(), fsid: any::<String>(), osds: any::<Vec<objects::ceph::Osd>>(), flags_set: any::<Vec<String>>(), full_ratio: any::<Option<f64>>(), backfillfull_ratio: any::<Option<f64>>(), nearfull_ratio: any::<Option<f64>>(), crush_node_flags: any::<BTreeMap<String, Vec<String>>>(), device_class_flags: any::<BTreeMap<String, Vec<String>>>(), blocklist: any::<BTreeMap<String, String>>(), range_blocklist: any::<BTreeMap<String, String>>(), pg_upmap_primaries: any::<Vec<objects::ceph::UpmapPrimary>>() };
    let _ = objects::ceph::OsdMapSummary { num_osds: any::<u32>(), num_up_osds: any::<u32>(), num_in_osds: any::<Option<u32>>() };
    let _ = objects::ceph::OsdMetadata { id: any::<i64>(), hostname: any::<String>(), bluestore_bdev_devices: any::<String>(), bluefs_db_devices: any::<String>(), bluefs_wal_devices: any::<String>() };
    { let it = any::<objects::ceph::OsdTree>(); let _: Vec<objects::ceph::TreeNode> = it.nodes; let _: Vec<objects::ceph::TreeNode> = it.stray; }
    let _ = objects::ceph::OsdUsage { id: any::<i64>(), kb: any::<f64>(), kb_used: any::<f64>(), kb_used_data: any::<f64>(), kb_used_omap: any::<f64>(), kb_used_meta: any::<f64>(), crush_weight: any::<f64>(), utilization: any::<f64>(), device_class: any::<String>(), reweight: any::<f64>(), status: any::<String>(), pgs: any::<usize>() };
    let _ = objects::ceph::Pg { pgid: any::<String>(), state: any::<String>(), acting: any::<Vec<i64>>() };
    let _ = objects::ceph::PgDump { pg_stats: any::<Vec<objects::ceph::Pg>>() };
    let _ = objects::ceph::PgMap { pgs_by_state: any::<Vec<objects::ceph::PgState>>(), degraded_objects: any::<u64>(), misplaced_objects: any::<u64>(), degraded_total: any::<u64>(), misplaced_total: any::<u64>(), recovering_objects_per_sec: any::<f64>(), bytes_used: any::<u64>(), bytes_total: any::<u64>() };
    let _ = objects::ceph::PgState { state_name: any::<String>(), count: any::<u32>() };
    let _ = objects::ceph::Pool { pool: any::<i64>(), pool_name: any::<String>(), size: any::<usize>(), min_size: any::<usize>(), pg_num: any::<u32>(), pg_autoscale_mode: any::<String>(), erasure_code_profile: any::<String>(), crush_rule: any::<i64>(), quota_max_bytes: any::<u64>(), quota_max_objects: any::<u64>(), flags_names: any::<String>(), application_metadata: any::<BTreeMap<String, Value>>() };
    let _ = objects::ceph::QuorumStatus { quorum: any::<Vec<i32>>(), quorum_names: any::<Vec<String>>(), quorum_age: any::<Option<i64>>(), monmap: any::<objects::ceph::MonMap>() };
    let _ = objects::ceph::Setting { section: any::<String>(), mask: any::<String>(), name: any::<String>(), value: any::<String>() };
    let _ = objects::ceph::Settings { all: any::<Vec<objects::ceph::Setting>>(), by_name: any::<Value>() };
    let _ = objects::ceph::Status { fsid: any::<String>(), health: any::<objects::ceph::Health>(), quorum: any::<Vec<i32>>(), quorum_names: any::<Vec<String>>(), monmap: any::<objects::ceph::MonMapSummary>(), osdmap: any::<objects::ceph::OsdMapSummary>(), pgmap: any::<objects::ceph::PgMap>(), mgrmap: any::<objects::ceph::MgrMap>(), fsmap: any::<objects::ceph::FsMapSummary>(), whole: any::<Value>() };
    let _ = objects::ceph::Step { op: any::<String>(), item_name: any::<String>(), num: any::<i64>(), kind: any::<String>() };
    let _ = objects::ceph::TimeSkew { skew: any::<f64>(), latency: any::<f64>(), health: any::<String>() };
    let _ = objects::ceph::TimeSync { time_skew_status: any::<BTreeMap<String, objects::ceph::TimeSkew>>() };
    let _ = objects::ceph::TreeNode { id: any::<i64>(), name: any::<String>(), kind: any::<String>(), children: any::<Vec<i64>>(), status: any::<String>(), reweight: any::<f64>(), crush_weight: any::<f64>(), device_class: any::<String>() };
    let _ = objects::ceph::UpmapPrimary { pgid: any::<String>() };
    let _ = objects::ceph::UsageSummary { average_utilization: any::<f64>() };
    let _ = objects::ceph::Versions(any::<BTreeMap<String, BTreeMap<String, u32>>>());
    let _ = objects::ceph_csi::CephConnection { metadata: any::<objects::kube::Meta>(), spec: any::<objects::ceph_csi::ConnectionSpec>() };
    let _ = objects::ceph_csi::ClientProfile { metadata: any::<objects::kube::Meta>(), status: any::<objects::ceph_csi::ProfileStatus>() };
    let _ = objects::ceph_csi::ConnectionSpec { monitors: any::<Vec<String>>(), read_affinity: any::<objects::ceph_csi::ReadAffinity>() };
    let _ = objects::ceph_csi::Driver { metadata: any::<objects::kube::Meta>() };
    let _ = objects::ceph_csi::ProfileStatus { phase: any::<String>(), message: any::<String>() };
    let _ = objects::ceph_csi::ReadAffinity { crush_location_labels: any::<Vec<String>>() };
    let _ = objects::cilium::Allocated { cidrs: any::<Vec<String>>() };
    let _ = objects::cilium::CiliumNode { metadata: any::<objects::kube::Meta>(), spec: any::<objects::cilium::CiliumNodeSpec>() };
    let _ = objects::cilium::CiliumNodeSpec { ipam: any::<objects::cilium::Ipam>() };
    let _ = objects::cilium::Ipam { pod_cidrs: any::<Vec<String>>(), pools: any::<objects::cilium::Pools>() };
    let _ = objects::cilium::Pools { allocated: any::<Vec<objects::cilium::Allocated>>() };
    let _ = objects::csi_addons::CsiAddonsNode { metadata: any::<objects::kube::Meta>(), spec: any::<objects::csi_addons::NodeSpec>(), status: any::<objects::csi_addons::NodeStatus>() };
    let _ = objects::csi_addons::FenceSpec { fence_state: any::<String>(), cidrs: any::<Vec<String>>() };
    let _ = objects::csi_addons::NetworkFence { metadata: any::<objects::kube::Meta>(), spec: any::<objects::csi_addons::FenceSpec>() };
    let _ = objects::csi_addons::NodeDriver { name: any::<String>(), endpoint: any::<String>() };
    let _ = objects::csi_addons::NodeSpec { driver: any::<objects::csi_addons::NodeDriver>() };
    let _ = objects::csi_addons::NodeStatus { state: any::<String>(), message: any::<String>() };
    let _ = objects::kube::Address { kind: any::<String>(), address: any::<String>() };
    let _ = objects::kube::Claim { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::ClaimSpec>(), status: any::<objects::kube::ClaimStatus>() };
    let _ = objects::kube::ClaimSource { claim_name: any::<String>(), read_only: any::<bool>() };
    let _ = objects::kube::ClaimSpec { storage_class_name: any::<String>(), volume_name: any::<String>(), access_modes: any::<Vec<String>>(), resources: any::<objects::kube::Resources>(), data_source: any() };
    let _ = objects::kube::ClaimStatus { phase: any::<String>(), capacity: any::<BTreeMap<String, Value>>() };
    { let it = any::<objects::kube::ClusterRole>(); let _: objects::kube::Meta = it.metadata; let _: Vec<objects::kube::RoleRule> = it.rules; }
    let _ = objects::kube::ClusterRoleBinding { metadata: any::<objects::kube::Meta>(), subjects: any::<Vec<objects::kube::Subject>>(), role_ref: any::<objects::kube::RoleRef>() };
    let _ = objects::kube::Condition { kind: any::<String>(), status: any::<String>(), reason: any::<String>(), message: any::<String>(), last_heartbeat_time: any::<Option<Timestamp>>(), last_transition_time: any::<Option<Timestamp>>() };
    let _ = objects::kube::ConfigMap { metadata: any::<objects::kube::Meta>(), data: any::<BTreeMap<String, String>>() };
    let _ = objects::kube::Container { name: any::<String>(), image: any::<String>(), command: any::<Vec<String>>(), args: any::<Vec<String>>(), ports: any::<Vec<objects::kube::Port>>(), env: any::<Vec<objects::kube::EnvVar>>(), env_from: any(), volume_mounts: any::<Vec<objects::kube::VolumeMount>>(), security_context: any(), resources: any::<objects::kube::Resources>(), readiness_probe: any::<Option<Value>>(), liveness_probe: any::<Option<Value>>() };
    let _ = objects::kube::ContainerStatus { name: any::<String>(), ready: any::<bool>(), started: any::<bool>(), restart_count: any::<u32>(), image: any::<String>(), image_id: any::<String>(), state: any::<objects::kube::State>(), last_state: any::<objects::kube::State>() };
    { let it = any::<objects::kube::ControllerRevision>(); let _: objects::kube::Meta = it.metadata; let _: u64 = it.revision; let _: Value = it.data; }
    let _ = objects::kube::CsiDriver { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::CsiDriverSpec>() };
    let _ = objects::kube::CsiDriverSpec { attach_required: any::<Option<bool>>(), fs_group_policy: any::<String>() };
    let _ = objects::kube::CsiNode { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::CsiNodeSpec>() };
    let _ = objects::kube::CsiNodeSpec { drivers: any::<Vec<objects::kube::NameRef>>() };
    let _ = objects::kube::CsiSource { driver: any::<String>(), volume_handle: any::<String>(), fs_type: any::<String>(), volume_attributes: any::<BTreeMap<String, String>>() };
    let _ = objects::kube::DaemonSet { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::DaemonSetSpec>(), status: any::<objects::kube::DaemonSetStatus>() };
    let _ = objects::kube::DaemonSetSpec { template: any::<objects::kube::Template>(), selector: any::<objects::kube::LabelSelector>(), update_strategy: any::<objects::kube::UpdateStrategy>() };
    let _ = objects::kube::DaemonSetStatus { desired_number_scheduled: any::<i32>(), current_number_scheduled: any::<i32>(), number_ready: any::<i32>(), updated_number_scheduled: any::<i32>() };
    let _ = objects::kube::Definition { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::DefinitionSpec>() };
    let _ = objects::kube::DefinitionNames { kind: any::<String>() };
    let _ = objects::kube::DefinitionSpec { group: any::<String>(), names: any::<objects::kube::DefinitionNames>(), conversion: any::<Value>() };
    let _ = objects::kube::Deployment { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::DeploymentSpec>(), status: any::<objects::kube::DeploymentStatus>() };
    let _ = objects::kube::DeploymentSpec { replicas: any::<Option<i32>>(), template: any::<objects::kube::Template>(), selector: any::<objects::kube::LabelSelector>(), strategy: any::<objects::kube::Strategy>() };
    let _ = objects::kube::DeploymentStatus { observed_generation: any::<i64>(), replicas: any::<i32>(), updated_replicas: any::<i32>(), ready_replicas: any::<i32>(), conditions: any::<Vec<objects::kube::Condition>>() };
    let _ = objects::kube::DisruptionBudget { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::DisruptionBudgetSpec>(), status: any::<objects::kube::DisruptionBudgetStatus>() };
    let _ = objects::kube::DisruptionBudgetSpec { selector: any::<objects::kube::LabelSelector>(), max_unavailable: any::<Value>() };
    let _ = objects::kube::DisruptionBudgetStatus { disruptions_allowed: any::<i32>(), expected_pods: any::<i32>() };
    let _ = objects::kube::EndpointSlice { metadata: any::<objects::kube::Meta>() };
    let _ = objects::kube::EnvVar { name: any::<String>(), value: any::<String>(), value_from: any() };
    let _ = objects::kube::Event { metadata: any::<objects::kube::Meta>(), involved_object: any::<objects::kube::Involved>(), reason: any::<String>(), message: any::<String>(), kind: any::<String>(), count: any::<u32>(), first_timestamp: any::<Option<Timestamp>>(), last_timestamp: any::<Option<Timestamp>>(), event_time: any::<Option<Timestamp>>(), series: any::<Option<objects::kube::Series>>(), source: any::<objects::kube::EventSource>(), reporting_instance: any::<String>() };
    let _ = objects::kube::EventSource { component: any::<String>(), host: any::<String>() };
    let _ = objects::kube::HostPath { path: any::<String>() };
    let _ = objects::kube::Involved { kind: any::<String>(), namespace: any::<String>(), name: any::<String>(), uid: any::<String>() };
    let _ = objects::kube::IpBlock { cidr: any::<String>(), except: any::<Vec<String>>() };
    let _ = objects::kube::Job { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::JobSpec>(), status: any::<objects::kube::JobStatus>() };
    let _ = objects::kube::JobSpec { template: any::<objects::kube::Template>() };
    let _ = objects::kube::JobStatus { active: any::<i32>(), failed: any::<i32>(), succeeded: any::<i32>(), start_time: any::<Option<Timestamp>>(), conditions: any::<Vec<objects::kube::Condition>>() };
    let _ = objects::kube::LabelSelector { match_labels: any::<BTreeMap<String, String>>(), match_expressions: any::<Vec<objects::kube::Requirement>>() };
    let _ = objects::kube::Lease { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::LeaseSpec>() };
    let _ = objects::kube::LeaseSpec { holder_identity: any::<String>(), renew_time: any::<Option<Timestamp>>() };
    let _ = objects::kube::ManagedFields { manager: any::<String>(), operation: any::<String>(), time: any::<Option<Timestamp>>(), fields_v1: any::<Value>() };
    let _ = objects::kube::Meta { name: any::<String>(), namespace: any::<String>(), uid: any::<String>(), generation: any::<i64>(), creation_timestamp: any::<Option<Timestamp>>(), deletion_timestamp: any::<Option<Timestamp>>(), labels: any::<BTreeMap<String, String>>(), annotations: any::<BTreeMap<String, String>>(), owner_references: any::<Vec<objects::kube::Owner>>(), managed_fields: any::<Vec<objects::kube::ManagedFields>>(), finalizers: any::<Vec<String>>() };
    let _ = objects::kube::MutatingWebhooks { metadata: any::<objects::kube::Meta>(), webhooks: any::<Vec<objects::kube::Webhook>>() };
    let _ = objects::kube::NameRef { name: any::<String>(), namespace: any::<String>(), kind: any::<String>() };
    let _ = objects::kube::Namespace { metadata: any::<objects::kube::Meta>() };
    let _ = objects::kube::NetworkPolicy { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::NetworkPolicySpec>() };
    let _ = objects::kube::NetworkPolicySpec { pod_selector: any::<objects::kube::LabelSelector>(), policy_types: any::<Vec<String>>(), ingress: any::<Vec<objects::kube::PolicyRule>>(), egress: any::<Vec<objects::kube::PolicyRule>>() };
    let _ = objects::kube::Node { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::NodeSpec>(), status: any::<objects::kube::NodeStatus>() };
    let _ = objects::kube::NodeInfo { boot_id: any::<String>(), kubelet_version: any::<String>(), kernel_version: any::<String>(), os_image: any::<String>(), container_runtime_version: any::<String>() };
    let _ = objects::kube::NodeSpec { pod_cidrs: any::<Vec<String>>(), unschedulable: any::<bool>(), taints: any::<Vec<objects::kube::Taint>>() };
    let _ = objects::kube::NodeStatus { conditions: any::<Vec<objects::kube::Condition>>(), addresses: any::<Vec<objects::kube::Address>>(), allocatable: any::<BTreeMap<String, Value>>(), node_info: any::<objects::kube::NodeInfo>() };
    let _ = objects::kube::Owner { kind: any::<String>(), name: any::<String>(), uid: any::<String>(), controller: any::<bool>() };
    let _ = objects::kube::PersistentVolume { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::PersistentVolumeSpec>() };
    let _ = objects::kube::PersistentVolumeSpec { csi: any::<objects::kube::CsiSource>(), claim_ref: any::<objects::kube::NameRef>(), storage_class_name: any::<String>(), mount_options: any::<Vec<String>>(), volume_mode: any::<String>(), local: any(), node_affinity: any::<Value>() };
    let _ = objects::kube::Pod { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::PodSpec>(), status: any::<objects::kube::PodStatus>() };
    let _ = objects::kube::PodSpec { node_name: any::<String>(), host_network: any::<bool>(), containers: any::<Vec<objects::kube::Container>>(), init_containers: any::<Vec<objects::kube::Container>>(), node_selector: any::<BTreeMap<String, String>>(), affinity: any::<Value>(), tolerations: any::<Vec<objects::kube::Toleration>>(), volumes: any::<Vec<objects::kube::Volume>>(), service_account_name: any::<String>(), priority_class_name: any::<String>(), termination_grace_period_seconds: any::<Option<i64>>(), security_context: any() };
    let _ = objects::kube::PodStatus { phase: any::<String>(), reason: any::<String>(), message: any::<String>(), start_time: any::<Option<Timestamp>>(), pod_ip: any::<String>(), pod_ips: any(), conditions: any::<Vec<objects::kube::Condition>>(), container_statuses: any::<Vec<objects::kube::ContainerStatus>>(), init_container_statuses: any::<Vec<objects::kube::ContainerStatus>>() };
    let _ = objects::kube::PolicyPeer { pod_selector: any::<Option<objects::kube::LabelSelector>>(), namespace_selector: any::<Option<objects::kube::LabelSelector>>(), ip_block: any::<Option<objects::kube::IpBlock>>() };
    let _ = objects::kube::PolicyPort { protocol: any::<String>(), port: any::<Value>(), end_port: any::<Option<u16>>() };
    let _ = objects::kube::PolicyRule { peers: any::<Vec<objects::kube::PolicyPeer>>(), ports: any::<Vec<objects::kube::PolicyPort>>() };
    let _ = objects::kube::Port { name: any::<String>(), container_port: any::<u16>(), host_port: any::<u16>(), protocol: any::<String>() };
    let _ = objects::kube::ReplicaSet { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::ReplicaSetSpec>(), status: any::<objects::kube::ReplicaSetStatus>() };
    let _ = objects::kube::ReplicaSetSpec { replicas: any::<Option<i32>>(), template: any::<Value>() };
    let _ = objects::kube::ReplicaSetStatus { replicas: any::<i32>() };
    let _ = objects::kube::Requirement { key: any::<String>(), operator: any::<String>(), values: any::<Vec<String>>() };
    let _ = objects::kube::ResourceQuota { metadata: any::<objects::kube::Meta>() };
    let _ = objects::kube::Resources { limits: any::<BTreeMap<String, Value>>(), requests: any::<BTreeMap<String, Value>>() };
    { let it = any::<objects::kube::Role>(); let _: objects::kube::Meta = it.metadata; let _: Vec<objects::kube::RoleRule> = it.rules; }
    let _ = objects::kube::RoleBinding { metadata: any::<objects::kube::Meta>(), subjects: any::<Vec<objects::kube::Subject>>(), role_ref: any::<objects::kube::RoleRef>() };
    let _ = objects::kube::RoleRef { kind: any::<String>(), name: any::<String>() };
    { let it = any::<objects::kube::RoleRule>(); let _: Vec<String> = it.api_groups; let _: Vec<String> = it.resources; let _: Vec<String> = it.resource_names; let _: Vec<String> = it.verbs; }
    let _ = objects::kube::RollingUpdate { max_unavailable: any::<Value>(), max_surge: any::<Value>() };
    let _ = objects::kube::Running { started_at: any::<Option<Timestamp>>() };
    let _ = objects::kube::SecretSource { secret_name: any::<String>() };
    let _ = objects::kube::Series { count: any::<u32>(), last_observed_time: any::<Option<Timestamp>>() };
    let _ = objects::kube::Service { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::ServiceSpec>() };
    let _ = objects::kube::ServiceAccount { metadata: any::<objects::kube::Meta>() };
    let _ = objects::kube::ServicePort { port: any::<u16>(), target_port: any::<Value>() };
    let _ = objects::kube::ServiceSpec { cluster_ips: any::<Vec<String>>(), selector: any::<BTreeMap<String, String>>(), cluster_ip: any::<String>(), ports: any::<Vec<objects::kube::ServicePort>>() };
    let _ = objects::kube::State { waiting: any::<Option<objects::kube::Waiting>>(), running: any::<Option<objects::kube::Running>>(), terminated: any::<Option<objects::kube::Terminated>>() };
    let _ = objects::kube::StorageClass { metadata: any::<objects::kube::Meta>(), provisioner: any::<String>(), parameters: any::<BTreeMap<String, String>>(), volume_binding_mode: any::<String>() };
    let _ = objects::kube::Strategy { kind: any::<String>(), rolling_update: any::<objects::kube::RollingUpdate>() };
    let _ = objects::kube::Subject { kind: any::<String>(), name: any::<String>(), namespace: any::<String>() };
    let _ = objects::kube::Taint { key: any::<String>(), value: any::<String>(), effect: any::<String>(), time_added: any::<Option<Timestamp>>() };
    let _ = objects::kube::Template { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::PodSpec>() };
    let _ = objects::kube::Terminated { exit_code: any::<i32>(), signal: any::<i32>(), reason: any::<String>(), message: any::<String>(), started_at: any::<Option<Timestamp>>(), finished_at: any::<Option<Timestamp>>() };
    let _ = objects::kube::Toleration { key: any::<String>(), operator: any::<String>(), value: any::<String>(), effect: any::<String>() };
    let _ = objects::kube::UpdateStrategy { kind: any::<String>() };
    let _ = objects::kube::ValidatingWebhooks { metadata: any::<objects::kube::Meta>(), webhooks: any::<Vec<objects::kube::Webhook>>() };
    let _ = objects::kube::Volume { name: any::<String>(), host_path: any::<Option<objects::kube::HostPath>>(), config_map: any::<Option<objects::kube::NameRef>>(), secret: any::<objects::kube::SecretSource>(), persistent_volume_claim: any::<objects::kube::ClaimSource>(), ephemeral: any::<Option<Value>>() };
    let _ = objects::kube::VolumeAttachment { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube::VolumeAttachmentSpec>(), status: any::<objects::kube::VolumeAttachmentStatus>() };
    let _ = objects::kube::VolumeAttachmentSpec { attacher: any::<String>(), node_name: any::<String>() };
    let _ = objects::kube::VolumeAttachmentStatus { attached: any::<bool>() };
    let _ = objects::kube::VolumeMount { name: any::<String>(), mount_path: any::<String>(), read_only: any::<bool>(), mount_propagation: any::<String>() };
    let _ = objects::kube::Waiting { reason: any::<String>(), message: any::<String>() };
    let _ = objects::kube::Webhook { name: any::<String>(), client_config: any::<objects::kube::WebhookClient>() };
    let _ = objects::kube::WebhookClient { service: any::<Option<objects::kube::WebhookService>>() };
    let _ = objects::kube::WebhookService { namespace: any::<String>(), name: any::<String>() };
    let _ = objects::kube_ovn::NodeCondition { node: any::<String>(), kind: any::<String>(), reason: any::<String>(), message: any::<String>(), last_transition_time: any::<Option<Timestamp>>() };
    let _ = objects::kube_ovn::ProviderNetwork { metadata: any::<objects::kube::Meta>(), status: any::<objects::kube_ovn::ProviderNetworkStatus>() };
    let _ = objects::kube_ovn::ProviderNetworkStatus { not_ready_nodes: any::<Vec<String>>(), vlans: any::<Vec<String>>(), conditions: any::<Vec<objects::kube_ovn::NodeCondition>>() };
    let _ = objects::kube_ovn::Subnet { metadata: any::<objects::kube::Meta>(), spec: any::<objects::kube_ovn::SubnetSpec>(), status: any::<objects::kube_ovn::SubnetStatus>() };
    let _ = objects::kube_ovn::SubnetSpec { cidr_block: any::<String>(), gateway: any::<String>(), provider: any::<String>(), vpc: any::<String>(), vlan: any::<String>(), default: any::<bool>(), namespaces: any::<Vec<String>>() };
    let _ = objects::kube_ovn::SubnetStatus { conditions: any::<Vec<objects::kube::Condition>>(), v4_available: any::<Value>(), v4_using: any::<Value>(), v6_available: any::<Value>(), v6_using: any::<Value>() };
    let _ = objects::kube_ovn::Vpc { metadata: any::<objects::kube::Meta>() };
    let _ = objects::local_storage::DeviceStatus { state: any::<String>() };
    let _ = objects::local_storage::DiscoveredDevice { path: any::<String>(), size: any::<u64>(), fstype: any::<String>(), status: any::<objects::local_storage::DeviceStatus>() };
    let _ = objects::local_storage::DiscoveryResult { metadata: any::<objects::kube::Meta>(), spec: any::<objects::local_storage::DiscoverySpec>(), status: any::<objects::local_storage::DiscoveryStatus>() };
    let _ = objects::local_storage::DiscoverySpec { node_name: any::<String>() };
    let _ = objects::local_storage::DiscoveryStatus { discovered_devices: any::<Vec<objects::local_storage::DiscoveredDevice>>() };
    let _ = objects::multus::Interface { name: any::<String>(), interface: any::<String>(), ips: any::<Vec<String>>(), gateway: any::<Vec<String>>(), mtu: any::<Value>() };
    let _ = objects::multus::Ipam { kind: any::<String>(), routes: any::<Vec<objects::multus::Route>>(), gateway: any::<String>(), subnet: any::<String>(), first: any::<String>(), last: any::<String>(), ranges: any::<Vec<Vec<objects::multus::Range>>>(), own: any::<objects::multus::WhereaboutsRange>(), ip_ranges: any::<Vec<objects::multus::WhereaboutsRange>>(), network_name: any::<String>(), node_slice_size: any::<String>(), enable_overlapping_ranges: any::<Option<bool>>(), addresses: any::<Vec<objects::multus::StaticAddress>>(), provider: any::<Value>() };
    let _ = objects::multus::NetworkAttachment { metadata: any::<objects::kube::Meta>(), spec: any::<objects::multus::NetworkAttachmentSpec>() };
    let _ = objects::multus::NetworkAttachmentSpec { config: any::<String>() };
    let _ = objects::multus::Plugin { kind: any::<String>(), mode: any::<String>(), master: any::<Value>(), bridge: any::<Value>(), vlan: any::<Value>(), mtu: any::<Value>(), is_default_gateway: any::<bool>(), provider: any::<Value>(), topology: any::<Value>(), subnets: any::<Value>(), ipam: any::<objects::multus::Ipam>(), flush_routes: any::<bool>(), flush_gateway: any::<bool>(), del_routes: any::<Vec<objects::multus::Route>>(), add_routes: any::<Vec<objects::multus::Route>>() };
    let _ = objects::multus::Range { subnet: any::<String>(), first: any::<String>(), last: any::<String>(), gateway: any::<String>() };
    let _ = objects::multus::Route { dst: any::<String>(), gw: any::<String>(), table: any::<Option<i64>>(), priority: any::<i64>() };
    let _ = objects::multus::Selection { ns: any::<String>(), name: any::<String>() };
    let _ = objects::multus::Span { subnet: any(), first: any::<std::net::IpAddr>(), last: any::<std::net::IpAddr>(), excluded: any() };
    let _ = objects::multus::StaticAddress { address: any::<String>(), gateway: any::<String>() };
    let _ = objects::multus::WhereaboutsRange { range: any::<String>(), range_start: any::<String>(), range_end: any::<String>(), exclude: any::<Vec<String>>() };
    let _ = objects::object_bucket::BucketClaim { metadata: any::<objects::kube::Meta>(), spec: any::<objects::object_bucket::BucketClaimSpec>(), status: any::<objects::rook::Phase>() };
    let _ = objects::object_bucket::BucketClaimSpec { storage_class_name: any::<String>(), bucket_name: any::<String>(), object_bucket_name: any::<String>(), additional_config: any::<BTreeMap<String, Value>>() };
    let _ = objects::rook::BlockPool { metadata: any::<objects::kube::Meta>(), spec: any::<objects::rook::PoolSpec>(), status: any::<objects::rook::PoolStatus>() };
    let _ = objects::rook::BucketStatus { health: any::<String>(), details: any::<String>() };
    let _ = objects::rook::Capacity { bytes_used: any::<u64>(), bytes_total: any::<u64>() };
    let _ = objects::rook::CephClient { metadata: any::<objects::kube::Meta>(), spec: any::<Value>(), status: any::<objects::rook::PhaseStatus>() };
    let _ = objects::rook::CephCluster { metadata: any::<objects::kube::Meta>(), spec: any::<objects::whole::Whole<objects::rook::ClusterSpec>>(), status: any::<objects::rook::ClusterStatus>() };
    let _ = objects::rook::CephStatus { health: any::<String>(), details: any::<BTreeMap<String, objects::rook::Detail>>(), last_checked: any::<String>(), last_changed: any::<String>(), previous_health: any::<String>(), capacity: any::<objects::rook::Capacity>(), fsid: any::<String>(), versions: any::<BTreeMap<String, BTreeMap<String, u32>>>() };
    let _ = objects::rook::CephVersion { image: any::<String>() };
    let _ = objects::rook::CleanupPolicy { confirmation: any::<String>() };
    let _ = objects::rook::ClusterSpec { ceph_version: any::<objects::rook::CephVersion>(), external: any::<objects::rook::External>(), network: any::<objects::rook::Network>(), mon: any::<objects::rook::MonSpec>(), mgr: any::<objects::rook::MgrSpec>(), storage: any::<objects::rook::Storage>(), health_check: any::<objects::rook::HealthCheck>(), csi: any::<objects::rook::CsiSpec>(), crash_collector: any::<objects::rook::CrashCollector>(), dashboard: any::<objects::rook::Enabled>(), monitoring: any::<objects::rook::Monitoring>(), resources: any::<BTreeMap<String, Value>>(), placement: any::<BTreeMap<String, Value>>(), cleanup_policy: any::<objects::rook::CleanupPolicy>() };
    let _ = objects::rook::ClusterStatus { phase: any::<String>(), state: any::<String>(), message: any::<String>(), conditions: any::<Vec<objects::kube::Condition>>(), ceph: any::<objects::rook::CephStatus>(), version: any::<objects::rook::ClusterVersion>(), observed_generation: any::<Option<i64>>(), cephx: any::<BTreeMap<String, objects::rook::KeyStatus>>() };
    let _ = objects::rook::ClusterVersion { image: any::<String>(), version: any::<String>() };
    let _ = objects::rook::Connections { require_msgr2: any::<bool>(), encryption: any::<objects::rook::Enabled>(), compression: any::<objects::rook::Enabled>() };
    let _ = objects::rook::CrashCollector { disable: any::<bool>() };
    let _ = objects::rook::CsiSpec { read_affinity: any::<objects::rook::Enabled>() };
    let _ = objects::rook::DaemonHealth { mon: any::<objects::rook::HealthTimer>(), status: any::<objects::rook::HealthTimer>() };
    let _ = objects::rook::Detail { severity: any::<String>(), message: any::<String>() };
    let _ = objects::rook::Device { name: any::<String>(), config: any::<BTreeMap<String, Value>>() };
    let _ = objects::rook::DeviceSet { name: any::<String>(), count: any::<usize>() };
    let _ = objects::rook::Enabled { enabled: any::<bool>() };
    let _ = objects::rook::ErasureCoded { data_chunks: any::<u32>() };
    let _ = objects::rook::External { enable: any::<bool>() };
    let _ = objects::rook::Filesystem { metadata: any::<objects::kube::Meta>(), spec: any::<objects::rook::FilesystemSpec>(), status: any::<objects::rook::FilesystemStatus>() };
    let _ = objects::rook::FilesystemMirror { metadata: any::<objects::kube::Meta>(), spec: any::<Value>(), status: any::<objects::rook::PhaseStatus>() };
    let _ = objects::rook::FilesystemMirroring { daemons_status: any::<Vec<objects::rook::MirrorDaemon>>(), details: any::<String>() };
    let _ = objects::rook::FilesystemSpec { data_pools: any::<Vec<objects::rook::PoolSpec>>(), metadata_server: any::<objects::rook::MetadataServer>(), mirroring: any::<objects::rook::Enabled>() };
    let _ = objects::rook::FilesystemStatus { phase: any::<String>(), mirroring_status: any::<objects::rook::FilesystemMirroring>() };
    let _ = objects::rook::FloatingMon { name: any::<String>() };
    let _ = objects::rook::Gateway { port: any::<u16>(), secure_port: any::<u16>(), ssl_certificate_ref: any::<String>(), external_rgw_endpoints: any::<Vec<Value>>() };
    let _ = objects::rook::HealthCheck { daemon_health: any::<objects::rook::DaemonHealth>() };
    let _ = objects::rook::HealthTimer { disabled: any::<bool>(), interval: any::<String>(), timeout: any::<String>() };
    let _ = objects::rook::KeyStatus { key_generation: any::<u32>(), key_type: any::<String>() };
    let _ = objects::rook::MetadataServer { active_count: any::<usize>(), active_standby: any::<bool>() };
    let _ = objects::rook::MgrSpec { count: any::<usize>() };
    let _ = objects::rook::MirrorDaemon { filesystems: any::<Vec<objects::rook::MirroredFilesystem>>() };
    let _ = objects::rook::MirrorPeer { remote: any::<objects::rook::MirrorRemote>(), stats: any::<objects::rook::MirrorStats>() };
    let _ = objects::rook::MirrorRemote { cluster_name: any::<String>(), fs_name: any::<String>() };
    let _ = objects::rook::MirrorStats { failure_count: any::<u32>(), recovery_count: any::<u32>() };
    let _ = objects::rook::MirrorSummary { health: any::<String>(), daemon_health: any::<String>(), image_health: any::<String>(), states: any::<BTreeMap<String, u32>>() };
    let _ = objects::rook::MirroredFilesystem { name: any::<String>(), peers: any::<Vec<objects::rook::MirrorPeer>>() };
    let _ = objects::rook::MonSpec { count: any::<usize>(), allow_multiple_per_node: any::<bool>(), external_mon_ids: any::<Vec<String>>(), floating_mon: any::<objects::rook::FloatingMon>() };
    let _ = objects::rook::Monitoring { metrics_disabled: any::<bool>() };
    let _ = objects::rook::Network { provider: any::<String>(), selectors: any::<BTreeMap<String, String>>(), address_ranges: any::<BTreeMap<String, Vec<String>>>(), connections: any::<objects::rook::Connections>(), host_network: any::<bool>(), ip_family: any::<String>(), dual_stack: any::<bool>(), multi_cluster_service: any::<objects::rook::Enabled>() };
    let _ = objects::rook::Nfs { metadata: any::<objects::kube::Meta>(), spec: any::<objects::rook::NfsSpec>() };
    let _ = objects::rook::NfsServer { active: any::<usize>() };
    let _ = objects::rook::NfsSpec { server: any::<objects::rook::NfsServer>() };
    let _ = objects::rook::ObjectStore { metadata: any::<objects::kube::Meta>(), spec: any::<objects::rook::ObjectStoreSpec>(), status: any::<objects::rook::StoreStatus>() };
    let _ = objects::rook::ObjectStoreSpec { gateway: any::<objects::rook::Gateway>(), zone: any::<objects::kube::NameRef>() };
    let _ = objects::rook::ObjectZone { metadata: any::<objects::kube::Meta>(), spec: any::<objects::rook::ObjectZoneSpec>() };
    let _ = objects::rook::ObjectZoneGroup { metadata: any::<objects::kube::Meta>(), spec: any::<objects::rook::ObjectZoneGroupSpec>() };
    let _ = objects::rook::ObjectZoneGroupSpec { realm: any::<String>() };
    let _ = objects::rook::ObjectZoneSpec { zone_group: any::<String>() };
    let _ = objects::rook::Phase { phase: any::<String>() };
    let _ = objects::rook::PhaseStatus { phase: any::<String>() };
    let _ = objects::rook::PoolMirroring { summary: any::<objects::rook::MirrorSummary>(), details: any::<String>(), last_checked: any::<String>() };
    let _ = objects::rook::PoolSpec { name: any::<String>(), application: any::<String>(), erasure_coded: any::<objects::rook::ErasureCoded>(), mirroring: any::<objects::rook::Enabled>() };
    let _ = objects::rook::PoolStatus { phase: any::<String>(), mirroring_status: any::<objects::rook::PoolMirroring>() };
    let _ = objects::rook::RadosNamespace { metadata: any::<objects::kube::Meta>(), spec: any::<Value>(), status: any::<objects::rook::PhaseStatus>() };
    let _ = objects::rook::RbdMirror { metadata: any::<objects::kube::Meta>(), spec: any::<Value>(), status: any::<objects::rook::PhaseStatus>() };
    let _ = objects::rook::Storage { use_all_nodes: any::<bool>(), use_all_devices: any::<Option<bool>>(), device_filter: any::<String>(), device_path_filter: any::<String>(), devices: any::<Vec<objects::rook::Device>>(), nodes: any::<Vec<objects::rook::StorageNode>>(), storage_class_device_sets: any::<Vec<objects::rook::DeviceSet>>(), config: any::<BTreeMap<String, Value>>() };
    let _ = objects::rook::StorageNode { name: any::<String>(), use_all_devices: any::<Option<bool>>(), device_filter: any::<String>(), device_path_filter: any::<String>(), devices: any::<Vec<objects::rook::Device>>(), config: any::<BTreeMap<String, Value>>() };
    let _ = objects::rook::StoreStatus { phase: any::<String>(), bucket_status: any::<objects::rook::BucketStatus>(), info: any::<BTreeMap<String, String>>() };
    let _ = objects::rook::StoreUser { metadata: any::<objects::kube::Meta>(), spec: any::<Value>(), status: any::<objects::rook::PhaseStatus>() };
    let _ = objects::rook::SubvolumeGroup { metadata: any::<objects::kube::Meta>(), spec: any::<Value>(), status: any::<objects::rook::PhaseStatus>() };
    let _ = objects::snapshot::SnapshotError { message: any::<String>() };
    let _ = objects::snapshot::SnapshotSource { persistent_volume_claim_name: any::<String>() };
    let _ = objects::snapshot::SnapshotSpec { source: any::<objects::snapshot::SnapshotSource>() };
    let _ = objects::snapshot::SnapshotStatus { ready_to_use: any::<bool>(), error: any::<objects::snapshot::SnapshotError>() };
    let _ = objects::snapshot::VolumeSnapshot { metadata: any::<objects::kube::Meta>(), spec: any::<objects::snapshot::SnapshotSpec>(), status: any::<Option<objects::snapshot::SnapshotStatus>>() };
    let _ = objects::whereabouts::Allocation { id: any::<String>(), podref: any::<String>() };
    let _ = objects::whereabouts::IpPool { metadata: any::<objects::kube::Meta>(), spec: any::<objects::whereabouts::IpPoolSpec>() };
    let _ = objects::whereabouts::IpPoolSpec { range: any::<String>(), allocations: any::<BTreeMap<String, objects::whereabouts::Allocation>>() };
    let _ = objects::whereabouts::Reservation { metadata: any::<objects::kube::Meta>(), spec: any::<objects::whereabouts::ReservationSpec>() };
    let _ = objects::whereabouts::ReservationSpec { podref: any::<String>() };
}

fn of_overview() {
    let _ = overview::Listing { rows: any::<Vec<Vec<check::Text>>>(), blind: any::<Vec<facts::Unknown>>() };
    let _ = overview::Overview { name: any::<&str>(), title: any::<&str>(), beside: any::<&check::Check>(), columns: any::<&[&str]>(), needs: any::<&[facts::Row]>(), run: any() };
    let _ = overview::inventory::Item { what: any::<check::Text>(), expected: any::<Option<usize>>(), present: any::<Option<usize>>(), state: any::<overview::inventory::State>() };
    { use overview::inventory::State as E; match any::<E>() { E::Present { .. } | E::Missing { .. } | E::Surplus { .. } | E::Unknown { .. } => {} } }
    let _ = overview::inventory::State::Unknown(any::<facts::Unknown>());
}

fn of_page() {
    { use page::Ink as E; match any::<E>() { E::Plain { .. } | E::Bold { .. } | E::Dim { .. } | E::Critical { .. } | E::Warning { .. } | E::Good { .. } | E::Unknown { .. } | E::Info { .. } | E::Command { .. } => {} } }
}

fn of_preflight() {
    { use preflight::About as E; match any::<E>() { E::Manifests { .. } | E::Node { .. } | E::Upgrade { .. } | E::Install { .. } => {} } }
    let _ = preflight::About::Node(any::<String>());
    let _ = preflight::Answer { about: any::<preflight::About>(), reasons: any::<Vec<preflight::Reason>>(), blind: any::<Vec<check::Text>>(), notes: any::<Vec<check::Text>>(), before: any::<Vec<preflight::Step>>(), after: any::<Vec<preflight::Step>>() };
    { use preflight::May as E; match any::<E>() { E::Yes { .. } | E::No { .. } | E::Unknown { .. } => {} } }
    let _ = preflight::Reason { check: any::<Option<(&str, &str)>>(), severity: any::<check::Severity>(), object: any::<String>(), spot: any::<Option<preflight::Spot>>(), summary: any::<check::Text>() };
    let _ = preflight::Spot { file: any::<String>(), line: any::<usize>() };
    let _ = preflight::Step { text: any::<check::Text>(), commands: any::<Vec<String>>(), declared: any::<Vec<shell::Command>>() };
    let _ = preflight::aim::Aim { rook: any::<Option<String>>(), ceph: any::<Option<String>>() };
    { use preflight::aim::To as E; match any::<E>() { E::Rook { .. } | E::Ceph { .. } => {} } }
    let _ = preflight::aim::To::Rook(any::<String>());
    let _ = preflight::aim::To::Ceph(any::<String>());
    { use preflight::fields::Fault as E; match any::<E>() { E::Unknown { .. } | E::Type { .. } | E::Releases { .. } => {} } }
    let _ = preflight::fields::Fault::Unknown(any::<Option<String>>());
    let _ = preflight::fields::Fault::Type(any::<String>(), any::<&str>());
    let _ = preflight::fields::Fault::Releases(any::<String>());
    let _ = preflight::fields::Stray { pointer: any::<String>(), name: any::<String>(), fault: any::<preflight::fields::Fault>() };
    { let it = any::<preflight::files::Files>(); let _: Vec<preflight::files::Manifest> = it.manifests; let _: Vec<check::Text> = it.left; let _: Vec<check::Text> = it.unread; }
    { let it = any::<preflight::files::Manifest>(); let _: Value = it.object; }
}

fn of_probe() {
    let _ = probe::Answer { cluster: any::<String>(), links: any::<Vec<probe::Link>>(), findings: any::<Vec<(&check::Check, check::Finding)>>(), blind: any::<Vec<check::Text>>(), notes: any::<Vec<check::Text>>() };
    let _ = probe::Asker { party: any::<probe::Party>(), node: any::<String>(), ns: any::<String>(), pod: any::<String>(), container: any::<String>(), daemon: any::<Option<String>>(), is_on_host: any::<bool>(), has_cluster_network: any::<bool>(), lost: any::<Option<facts::Why>>() };
    let _ = probe::Link { party: any::<probe::Party>(), from: any::<String>(), to: any::<String>(), network: any::<probe::Network>(), interface: any::<String>(), answers: any::<usize>(), fails: any(), round_trip: any::<Option<f64>>(), sent: any::<u64>(), lost: any::<u64>(), mtu: any::<u64>(), fits: any::<Option<u64>>(), loses_large: any::<bool>() };
    { use probe::Network as E; match any::<E>() { E::Public { .. } | E::Cluster { .. } | E::Pod { .. } => {} } }
    { use probe::Party as E; match any::<E>() { E::Daemon { .. } | E::Host { .. } => {} } }
    let _ = probe::Places { askers: any::<Vec<probe::Asker>>(), targets: any::<Vec<probe::Target>>(), sampled: any::<Option<usize>>(), blind: any::<Vec<facts::Unknown>>(), stopped: any::<BTreeSet<String>>() };
    let _ = probe::Seen { interfaces: any::<Vec<facts::inspect::network::Interface>>(), ways: any::<Vec<facts::inspect::network::Way>>(), neighbours: any::<BTreeMap<String, String>>(), default: any::<Vec<String>>(), api: any::<Option<facts::inspect::network::Way>>(), dns: any::<Option<facts::inspect::network::Resolved>>() };
    { use probe::State as E; match any::<E>() { E::Silent { .. } | E::PortsSilent { .. } | E::LargeLost { .. } | E::Lossy { .. } | E::Slow { .. } | E::Narrow { .. } | E::Well { .. } => {} } }
    let _ = probe::Target { at: any::<String>(), daemon: any::<String>(), network: any::<probe::Network>(), ip: any::<std::net::IpAddr>(), port: any::<u16>(), is_v2: any::<bool>(), is_guess: any::<bool>() };
    let _ = probe::Wanted { ns: any::<String>(), mark: any::<String>(), image: any::<String>(), nodes: any::<Vec<String>>(), networks: any::<Vec<(probe::Network, String)>>(), is_on_host: any::<bool>(), left_out: any::<usize>(), owner: any::<Value>(), pods: any::<Vec<Value>>() };
}

fn of_publish() {
    let _ = publish::Place { ns: any::<Option<String>>(), name: any::<String>() };
    let _ = publish::Published { done: any::<Vec<String>>(), notes: any::<Vec<String>>(), failures: any::<Vec<String>>() };
    { use publish::memory::Before as E; match any::<E>() { E::Known { .. } | E::Unknown { .. } => {} } }
    let _ = publish::memory::Before::Known(any::<Vec<publish::memory::Root>>());
    let _ = publish::memory::Before::Unknown(any::<String>());
    let _ = publish::memory::News { came: any::<Vec<publish::memory::Root>>(), went: any::<Vec<publish::memory::Root>>(), open: any::<Vec<publish::memory::Root>>() };
    let _ = publish::memory::Root { cluster: any::<String>(), id: any::<String>() };
}

fn of_rbac() {
    let _ = rbac::Places { cluster: any::<String>(), operator: any::<String>(), ground: any::<Vec<String>>() };
    { use rbac::Reach as E; match any::<E>() { E::Cluster { .. } | E::Namespaces { .. } => {} } }
    { use rbac::Role as E; match any::<E>() { E::Read { .. } | E::Exec { .. } | E::Fix { .. } | E::Probe { .. } => {} } }
    let _ = rbac::blind::Blind { blinds: any::<Vec<&str>>(), may_blind: any::<Vec<&str>>() };
    { use rbac::manifests::Subject as E; match any::<E>() { E::User { .. } | E::Group { .. } | E::ServiceAccount { .. } => {} } }
    let _ = rbac::manifests::Subject::User(any::<String>());
    let _ = rbac::manifests::Subject::Group(any::<String>());
    let _ = rbac::manifests::Subject::ServiceAccount { ns: any::<String>(), name: any::<String>() };
    let _ = rbac::manifests::Wanted { places: any::<rbac::Places>(), roles: any::<Vec<rbac::Role>>(), reach: any::<rbac::Reach>(), subjects: any::<Vec<rbac::manifests::Subject>>() };
}

fn of_reading() {
    { use reading::Depth as E; match any::<E>() { E::Nearer { .. } | E::KnownFaults { .. } | E::Objects { .. } => {} } }
    { let it = any::<reading::Read>(); let _: &check::Check = it.check; let _: check::Finding = it.before; }
    let _ = reading::pasted::Clue { from: any::<String>(), words: any::<String>(), means: any::<check::Text>(), cure: any::<check::Text>() };
}

fn of_report() {
    { let it = any::<report::Overview>(); let _: String = it.name; let _: Vec<String> = it.columns; let _: Vec<Vec<String>> = it.rows; let _: Vec<String> = it.blind; }
    { let it = any::<report::Report>(); let _: report::ApiVersion = it.api_version; let _: report::Kind = it.kind; let _: Timestamp = it.generated_at; let _: Timestamp = it.observed_at; let _: report::Tool = it.tool; let _: u8 = it.exit_code; let _: report::FailOn = it.fail_on; let _: Option<String> = it.context; let _: Option<report::Cluster> = it.cluster; let _: Option<vitals::Vitals> = it.vitals; let _: Option<report::Recording> = it.recording; let _: Vec<String> = it.notes; let _: report::Verdict = it.verdict; let _: Vec<String> = it.root_causes; let _: Vec<report::Finding> = it.findings; let _: Vec<report::Check> = it.checks; let _: Vec<report::Unseen> = it.unknowns; let _: report::Suppressions = it.suppressions; let _: Vec<report::Overview> = it.overviews; let _: Option<report::Timeline> = it.timeline; let _: report::Stats = it.stats; }
}

fn of_screen() {
    { use screen::Color as E; match any::<E>() { E::Auto { .. } | E::Always { .. } | E::Never { .. } => {} } }
    { let it = any::<screen::Screen>(); let _: usize = it.width; }
}

fn of_serve() {
    let _ = serve::Asked { method: any(), path: any::<String>(), query: any::<Vec<(String, String)>>(), accept: any::<String>(), content_type: any::<String>(), body: any::<Vec<u8>>() };
    let _ = serve::answer::Answer { status: any::<u16>(), content_type: any::<&str>(), body: any::<Vec<u8>>() };
    let _ = serve::exec::Command { ns: any::<String>(), pod: any::<String>(), container: any::<String>(), words: any::<Vec<String>>() };
    let _ = serve::exec::Ran { stdout: any::<Vec<u8>>(), stderr: any::<Vec<u8>>(), rc: any::<i32>(), hung: any::<bool>() };
    let _ = serve::resources::Column { name: any::<String>(), kind: any::<String>(), path: any::<String>(), format: any::<String>(), description: any::<String>(), priority: any::<i64>() };
    let _ = serve::resources::Resource { group: any::<String>(), version: any::<String>(), plural: any::<String>(), kind: any::<String>(), namespaced: any::<bool>(), short_names: any::<Vec<String>>(), categories: any::<Vec<String>>(), columns: any::<Vec<serve::resources::Column>>(), is_custom: any::<bool>(), is_review: any::<bool>(), known: any::<Option<facts::Kind>>() };
    let _ = serve::resources::Target { resource: any::<&serve::resources::Resource>(), ns: any::<Option<String>>(), name: any::<String>(), part: any::<&str>(), verb: any::<&str>() };
    { let it = any::<serve::state::Part>(); let _: Vec<facts::Why> = it.flaws; }
    { let it = any::<serve::state::State>(); let _: facts::bundle::Bundle = it.bundle; let _: u64 = it.version; let _: Timestamp = it.now; }
}

fn of_shell() {
    { let it = any::<shell::Command>(); let _: String = it.text; let _: shell::Effect = it.effect; let _: shell::RunsOn = it.runs_on; let _: Option<String> = it.precondition; let _: Option<String> = it.note; let _: Option<String> = it.backup; }
    { use shell::Effect as E; match any::<E>() { E::Reads { .. } | E::Changes { .. } | E::Disrupts { .. } | E::Destroys { .. } => {} } }
    { use shell::RunsOn as E; match any::<E>() { E::Workstation { .. } | E::Host { .. } | E::ExternalCeph { .. } => {} } }
    let _ = shell::RunsOn::Host(any::<String>());
}

fn of_state() {
    { use state::Reach as E; match any::<E>() { E::Node { .. } | E::Thing { .. } | E::Near { .. } | E::Cluster { .. } => {} } }
    { use state::State as E; match any::<E>() { E::Api { .. } | E::Rights { .. } | E::Admission { .. } | E::Existence { .. } | E::Booted { .. } | E::NodeUp { .. } | E::Clock { .. } | E::MonClock { .. } | E::NodeRoom { .. } | E::Schedulable { .. } | E::OvnCentral { .. } | E::Ovs { .. } | E::Chassis { .. } | E::Subnets { .. } | E::KubeOvnCni { .. } | E::PodNetwork { .. } | E::NodeReady { .. } | E::KubeOvnController { .. } | E::ProviderNetwork { .. } | E::Returned { .. } | E::Addresses { .. } | E::Attachment { .. } | E::CniPlugins { .. } | E::Image { .. } | E::PodLives { .. } | E::MultusInstalled { .. } | E::Multus { .. } | E::Sandbox { .. } | E::Made { .. } | E::Ports { .. } | E::Claims { .. } | E::Placed { .. } | E::PodStarts { .. } | E::Attached { .. } | E::Policy { .. } | E::ServiceAddresses { .. } | E::StorageNetwork { .. } | E::PodReached { .. } | E::Paths { .. } | E::Dns { .. } | E::MonStore { .. } | E::MonNetwork { .. } | E::MonAddress { .. } | E::MonRuns { .. } | E::MonList { .. } | E::MonHeard { .. } | E::InQuorum { .. } | E::Quorum { .. } | E::Definitions { .. } | E::OperatorMay { .. } | E::OperatorLives { .. } | E::OperatorRuns { .. } | E::OperatorReachesMons { .. } | E::VersionKnown { .. } | E::MonsMade { .. } | E::ExternalAnswers { .. } | E::External { .. } | E::CephAnswers { .. } | E::Mgr { .. } | E::Selection { .. } | E::Disks { .. } | E::OsdsMade { .. } | E::OsdThere { .. } | E::Space { .. } | E::PoolSpace { .. } | E::Key { .. } | E::OsdMap { .. } | E::OsdRuns { .. } | E::OsdHeard { .. } | E::Heartbeats { .. } | E::Placeable { .. } | E::Data { .. } | E::Requests { .. } | E::Replicas { .. } | E::Mds { .. } | E::Modules { .. } | E::Certificate { .. } | E::Realm { .. } | E::ZoneGroup { .. } | E::Zone { .. } | E::Service { .. } | E::Files { .. } | E::Bucket { .. } | E::MdsKeepsUp { .. } | E::Clean { .. } | E::UpgradeAllowed { .. } | E::Ranges { .. } | E::Deletion { .. } | E::Reconciles { .. } | E::Progresses { .. } | E::Release { .. } | E::RolledOut { .. } | E::CsiOperator { .. } | E::CsiVersionKnown { .. } | E::CsiConfig { .. } | E::Driver { .. } | E::Controller { .. } | E::NodePlugin { .. } | E::Addons { .. } | E::Registered { .. } | E::Credentials { .. } | E::Keys { .. } | E::PoolUse { .. } | E::Backend { .. } | E::Client { .. } | E::Bound { .. } | E::Mounted { .. } | E::MonSpare { .. } | E::Advised { .. } => {} } }
}

fn of_suppress() {
    { let it = any::<suppress::Entry>(); let _: &str = it.code; let _: String = it.object; let _: String = it.reason; let _: Option<String> = it.by; let _: Option<Timestamp> = it.expires; let _: String = it.from; }
    let _ = suppress::Until(any::<Option<Timestamp>>());
}

fn of_timeline() {
    { let it = any::<timeline::Moment>(); let _: Timestamp = it.at; let _: report::MarkKind = it.kind; let _: check::Text = it.what; let _: Option<check::ObjectRef> = it.about; let _: String = it.from; let _: bool = it.bad; let _: bool = it.first_bad; }
    let _ = timeline::Story { moments: any::<Vec<timeline::Moment>>(), blind: any::<Vec<check::Text>>(), left_out: any::<usize>() };
}

fn of_trace() {
    { use trace::Effect as E; match any::<E>() { E::Redundancy { .. } | E::Stops { .. } | E::LastCopy { .. } => {} } }
    let _ = trace::Hit { claim: any::<String>(), pools: any::<Vec<String>>(), pods: any::<Vec<String>>(), effect: any::<trace::Effect>() };
    { let it = any::<trace::Link>(); let _: trace::Part = it.part; let _: String = it.name; let _: trace::State = it.state; }
    let _ = trace::Loss { what: any::<String>(), is_down: any::<bool>(), volumes: any::<Vec<trace::Hit>>(), is_certain: any::<bool>(), ends_quorum: any::<bool>(), pods_there: any::<Vec<String>>(), blind: any::<Vec<check::Text>>() };
    { use trace::Part as E; match any::<E>() { E::Pod { .. } | E::Claim { .. } | E::Class { .. } | E::Provisioner { .. } | E::Volume { .. } | E::Attachment { .. } | E::Node { .. } | E::NodePlugin { .. } | E::Image { .. } | E::Subvolume { .. } | E::Pool { .. } | E::Filesystem { .. } | E::PlacementGroups { .. } | E::Osds { .. } | E::OsdNodes { .. } | E::Bucket { .. } | E::Gateway { .. } => {} } }
    { use trace::State as E; match any::<E>() { E::Well { .. } | E::Unknown { .. } | E::NotWell { .. } => {} } }
    let _ = trace::State::NotWell(any::<check::Severity>());
    { use trace::Trace as E; match any::<E>() { E::Volumes { .. } | E::Loss { .. } | E::Bare { .. } | E::Nothing { .. } => {} } }
    let _ = trace::Trace::Volumes(any::<Vec<trace::Volume>>());
    let _ = trace::Trace::Loss(any::<trace::Loss>());
    let _ = trace::Trace::Bare(any::<String>());
    let _ = trace::Trace::Nothing { near: any::<Vec<String>>(), blind: any::<Option<check::Text>>() };
    let _ = trace::Volume { name: any::<String>(), is_here: any::<bool>(), pods: any::<Vec<String>>(), links: any::<Vec<trace::Link>>() };
}

fn of_vitals() {
    let _ = vitals::Share { count: any::<u32>(), of: any::<u32>() };
    let _ = vitals::Vitals { from: any::<Option<vitals::Witness>>(), at: any::<Option<Timestamp>>(), silent: any::<bool>(), health: any::<Option<String>>(), mons: any::<Option<vitals::Share>>(), osds: any::<Option<vitals::Share>>(), maintenance: any::<Option<bool>>(), used_percent: any::<Option<u8>>(), unclean_pgs_percent: any::<Option<u8>>() };
    { use vitals::Witness as E; match any::<E>() { E::Ceph { .. } | E::Operator { .. } => {} } }
}

fn of_watch() {
    { use watch::Journey as E; match any::<E>() { E::Deployment { .. } | E::Upgrade { .. } | E::Return { .. } | E::Recovery { .. } => {} } }
    let _ = watch::Kind { name: any::<&str>(), title: any::<lang::Words>(), usual: any::<i64>() };
    let _ = watch::Stage { kind: any::<&watch::Kind>(), object: any::<Option<String>>(), state: any::<watch::State>(), count: any::<Option<vitals::Share>>(), left: any::<Option<u64>>(), said: any::<check::Text>(), waits_for: any::<Vec<String>>(), since: any::<Option<Timestamp>>(), fails: any::<bool>(), is_extra: any::<bool>() };
    { use watch::State as E; match any::<E>() { E::Waiting { .. } | E::Going { .. } | E::Done { .. } | E::Unknown { .. } => {} } }
    let _ = watch::Trip { journey: any::<watch::Journey>(), is_on: any::<bool>(), since: any::<Option<Timestamp>>(), stages: any::<Vec<watch::Stage>>() };
    { let it = any::<watch::course::Course>(); let _: Vec<watch::course::Leg> = it.legs; }
    { let it = any::<watch::course::Leg>(); let _: watch::Journey = it.journey; let _: watch::Stage = it.stage; let _: Option<Timestamp> = it.begun; let _: Option<jiff::SignedDuration> = it.took; let _: Option<_> = it.remaining; }
    let _ = watch::line::Cause { code: any::<String>(), name: any::<String>(), severity: any::<check::Severity>(), summary: any::<String>(), next: any::<String>() };
    { use watch::line::Kind as E; match any::<E>() { E::Progress { .. } => {} } }
    let _ = watch::line::Name { namespace: any::<String>(), name: any::<String>() };
    let _ = watch::line::Progress { api_version: any::<report::ApiVersion>(), kind: any::<watch::line::Kind>(), at: any::<Timestamp>(), cluster: any::<Option<watch::line::Name>>(), journey: any::<watch::Journey>(), stage: any::<String>(), object: any::<Option<String>>(), state: any::<watch::State>(), stuck: any::<bool>(), count: any::<Option<u32>>(), of: any::<Option<u32>>(), left: any::<Option<u64>>(), remaining: any::<Option<watch::line::Remaining>>(), waits_for: any::<Vec<String>>(), message: any::<String>(), seconds: any::<Option<i64>>(), cause: any::<Option<watch::line::Cause>>() };
    let _ = watch::line::Remaining { from_seconds: any::<u64>(), to_seconds: any::<Option<u64>>() };
    let _ = watch::picture::Frame { name: any::<&str>(), now: any::<Timestamp>(), begun: any::<Option<Timestamp>>(), lost: any::<Option<Timestamp>>(), cause: any::<Option<&watch::line::Cause>>(), lang: any::<lang::Lang>(), width: any::<usize>(), height: any::<usize>() };
}

fn of_why() {
    let _ = why::Answer { about: any::<Vec<&report::Finding>>(), way: any::<Vec<&report::Finding>>() };
    { let it = any::<why::Subject>(); let _: String = it.title; let _: Option<bool> = it.is_there; }
}

fn of_generic_types() {
    let _ = facts::Each::<u8, u8> { seen: any::<Vec<(u8, u8)>>(), blind: any::<Vec<facts::Unknown>>() };
    let _: Value = any::<objects::whole::Whole<u8>>().all;
}
