//! A full literal of each struct and variant, or a read of its public fields, and an exhaustive match on each enum.

use super::*;

fn of_capture() {
    let _ = capture::pack::PackError::Write { path: any::<String>(), source: any::<std::io::Error>() };
}

fn of_check() {
    let _ = check::Check { code: any::<&str>(), name: any::<&str>(), area: any::<check::Area>(), docs: any::<&str>(), needs: any::<&[facts::Row]>(), state: any::<state::State>(), is_symptom: any::<bool>(), about_sight: any::<bool>(), is_risk: any::<bool>(), run: any::<fn(&facts::Facts) -> Result<check::Answered, facts::Gap>>() };
}

fn of_checks() {
    { use checks::common::host_loss::HostLoss as E; match any::<E>() { E::Recovers { .. } | E::StaysDegraded { .. } | E::Stops { .. } => {} _ => {} } }
    let _ = checks::common::host_loss::HostLoss::Recovers { host: any::<&str>(), before: any::<f64>(), after: any::<f64>() };
    let _: checks::common::host_loss::HostLoss = checks::common::host_loss::HostLoss::StaysDegraded;
    let _: checks::common::host_loss::HostLoss = checks::common::host_loss::HostLoss::Stops;
}

fn of_cli() {
    let _ = cli::Command::Complete { words: any::<Vec<std::ffi::OsString>>() };
    { let it = any::<cli::Invocation>(); let _: cli::Cli = it.cli; let _: Option<std::path::PathBuf> = it.baseline; }
}

fn of_exit() {
    let _ = exit::Failed { exit: any::<exit::Exit>(), error: any::<anyhow::Error>() };
}

fn of_facts() {
    let _ = facts::Each { seen: any::<Vec<((), ())>>(), blind: any::<Vec<facts::Unknown>>() };
    let _ = facts::archive::BundleError::Open { path: any::<String>(), source: any::<std::io::Error>() };
    { let it = any::<facts::hosts::Config>(); let _: Option<u32> = it.version; let _: Vec<facts::hosts::ConfigNode> = it.nodes; }
    { let it = any::<facts::hosts::ConfigNode>(); let _: Option<u32> = it.id; let _: String = it.name; let _: Vec<String> = it.addresses; }
    { let it = any::<facts::hosts::Corosync>(); let _: BTreeMap<String, facts::hosts::CorosyncHost> = it.hosts; let _: BTreeMap<String, facts::hosts::Config> = it.configs; let _: Vec<_> = it.ceph_networks; }
    { let it = any::<facts::hosts::CorosyncHost>(); let _: BTreeMap<u32, facts::hosts::Quorum> = it.statuses; let _: BTreeMap<u32, String> = it.names; let _: Vec<String> = it.addresses; let _: BTreeMap<(u32, u32), facts::hosts::Link> = it.links; let _: facts::hosts::CorosyncLog = it.log; }
    { let it = any::<facts::hosts::CorosyncLog>(); let _: Option<String> = it.no_quorum; let _: Option<String> = it.alone_since_start; let _: Option<String> = it.version_mismatch; let _: Option<String> = it.rejected_packet; let _: Option<String> = it.late_token; let _: u32 = it.late_tokens; let _: Option<String> = it.not_running; let _: BTreeMap<u32, String> = it.left; let _: Vec<String> = it.quorum_losses; }
    { let it = any::<facts::hosts::Link>(); let _: Option<String> = it.down; let _: u32 = it.failures; }
    { let it = any::<facts::hosts::Quorum>(); let _: Option<String> = it.cluster_name; let _: bool = it.is_quorate; let _: Option<u32> = it.expected_votes; let _: Option<u32> = it.total_votes; let _: Option<u32> = it.config_version; let _: Vec<u32> = it.members; }
    let _: facts::overlay::Nowhere = facts::overlay::Nowhere;
    { let it = any::<facts::query::ClassUsage>(); let _: f64 = it.kb; let _: f64 = it.kb_used; }
    { let it = any::<facts::query::OsdMapSettings>(); let _: String = it.require_osd_release; let _: BTreeMap<String, BTreeMap<String, String>> = it.erasure_code_profiles; let _: BTreeMap<String, facts::query::ClassUsage> = it.osd_sum_by_class; }
    { let it = any::<facts::query::usage::CephFsClient>(); let _: String = it.root; let _: String = it.address; let _: Option<facts::query::usage::Io> = it.io; }
    { let it = any::<facts::query::usage::Df>(); let _: facts::query::usage::RawSpace = it.stats; let _: Vec<facts::query::usage::DfPool> = it.pools; }
    { let it = any::<facts::query::usage::DfPool>(); let _: String = it.name; let _: facts::query::usage::PoolSpace = it.stats; }
    { let it = any::<facts::query::usage::ImageIo>(); let _: String = it.pool; let _: String = it.namespace; let _: String = it.name; let _: facts::query::usage::Io = it.io; let _: Vec<String> = it.clients; }
    { let it = any::<facts::query::usage::Io>(); let _: facts::query::usage::Rate = it.read; let _: facts::query::usage::Rate = it.write; }
    { let it = any::<facts::query::usage::OsdSample>(); let _: i64 = it.id; let _: [f64; 2] = it.commit_ms; let _: Option<f64> = it.measured_ms; let _: bool = it.is_unresponsive; let _: Option<f64> = it.ops; let _: Option<f64> = it.ping_ms; }
    { let it = any::<facts::query::usage::PoolIo>(); let _: String = it.pool_name; }
    { let it = any::<facts::query::usage::PoolSpace>(); let _: f64 = it.stored; let _: f64 = it.objects; let _: f64 = it.bytes_used; let _: f64 = it.max_avail; }
    { let it = any::<facts::query::usage::Rate>(); let _: f64 = it.ops; let _: f64 = it.bytes; let _: Option<f64> = it.latency_ms; }
    { let it = any::<facts::query::usage::RawSpace>(); let _: f64 = it.total_bytes; let _: f64 = it.total_used_raw_bytes; }
    { let it = any::<facts::query::usage::SpaceSample>(); let _: Vec<facts::query::usage::StoredVolume> = it.volumes; let _: BTreeMap<String, f64> = it.object_clones; let _: Vec<String> = it.errors; let _: bool = it.is_complete; }
    { let it = any::<facts::query::usage::StoredVolume>(); let _: facts::query::usage::VolumeKind = it.kind; let _: String = it.container; let _: String = it.pool; let _: String = it.namespace; let _: String = it.name; let _: Option<f64> = it.bytes; let _: bool = it.is_estimate; let _: Option<facts::query::usage::VolumeDetails> = it.details; }
    { let it = any::<facts::query::usage::VolumeDetails>(); let _: f64 = it.age_seconds; let _: f64 = it.snapshot_bytes; let _: bool = it.has_dependents; let _: bool = it.is_mirrored; let _: Vec<String> = it.clients; let _: Option<String> = it.cluster; }
    { use facts::query::usage::VolumeKind as E; match any::<E>() { E::Image { .. } | E::Trash { .. } | E::Subvolume { .. } => {} _ => {} } }
    let _: facts::query::usage::VolumeKind = facts::query::usage::VolumeKind::Image;
    let _: facts::query::usage::VolumeKind = facts::query::usage::VolumeKind::Trash;
    let _: facts::query::usage::VolumeKind = facts::query::usage::VolumeKind::Subvolume;
    let _ = facts::redacted::Redacted(any::<&dyn facts::Source>());
}

fn of_fix() {
    let _ = fix::apply::Applying { live: any::<&facts::live::Live>(), cluster: any::<&facts::Cluster>(), journal: any::<&dyn fix::journal::Trail>(), id: any::<&str>(), begun: any::<&fix::journal::Begun>(), from: any::<usize>(), pace: any::<fix::apply::Pace>(), stop: any::<&std::sync::atomic::AtomicBool>(), tell: any() };
}

fn of_guard() {
    let _ = guard::watch::Guard { live: any::<&facts::live::Live>(), scope: any::<diagnosis::Scope>(), allowed: any::<Vec<&check::Check>>(), policy: any::<guard::policy::Policy>(), dry_run: any::<bool>(), pace: any::<fix::apply::Pace>(), stop: any::<&std::sync::atomic::AtomicBool>(), tell: any(), measure: any(), progress: any() };
}

fn of_knowledge_hazard() {
    { use rookdoctor_knowledge::hazard::Hazard as E; match any::<E>() { E::LoseData { .. } | E::Downgrade { .. } | E::Unfence { .. } | E::LowerRedundancy { .. } | E::LoosenSecurity { .. } | E::StopIo { .. } | E::FillOsds { .. } | E::NewOsds { .. } | E::Irreversible { .. } | E::Unlisted { .. } | E::Untrusted { .. } => {} _ => {} } }
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::LoseData;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::Downgrade;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::Unfence;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::LowerRedundancy;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::LoosenSecurity;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::StopIo;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::FillOsds;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::NewOsds;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::Irreversible;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::Unlisted;
    let _: rookdoctor_knowledge::hazard::Hazard = rookdoctor_knowledge::hazard::Hazard::Untrusted;
    { use rookdoctor_knowledge::hazard::Replaced as E; match any::<E>() { E::Field { .. } | E::Ceph { .. } | E::Template { .. } => {} _ => {} } }
    let _ = rookdoctor_knowledge::hazard::Replaced::Field(any::<&rookdoctor_knowledge::operation::Target>(), any::<&[String]>());
    let _ = rookdoctor_knowledge::hazard::Replaced::Ceph(any::<&rookdoctor_knowledge::operation::CephChange>());
    let _ = rookdoctor_knowledge::hazard::Replaced::Template(any::<&rookdoctor_knowledge::operation::Target>());
    { let it = any::<rookdoctor_knowledge::hazard::Safeguard>(); let _: rookdoctor_knowledge::hazard::Hazard = it.hazard; }
}

fn of_knowledge_operation() {
    { use rookdoctor_knowledge::operation::CephChange as E; match any::<E>() { E::Flag { .. } | E::Ratio { .. } | E::Pool { .. } | E::Quota { .. } | E::Application { .. } | E::Config { .. } | E::MarkIn { .. } | E::CreateSubvolumeGroup { .. } | E::Joinable { .. } | E::Unblock { .. } | E::Caps { .. } | E::ArchiveCrash { .. } | E::FailMgr { .. } => {} } }
    let _ = rookdoctor_knowledge::operation::CephChange::Flag { set: any::<bool>(), flag: any::<String>(), of: any::<Vec<String>>() };
    let _ = rookdoctor_knowledge::operation::CephChange::Ratio { name: any::<String>(), value: any::<String>() };
    let _ = rookdoctor_knowledge::operation::CephChange::Pool { pool: any::<String>(), field: any::<String>(), value: any::<String>() };
    let _ = rookdoctor_knowledge::operation::CephChange::Quota { pool: any::<String>(), field: any::<String>(), value: any::<String>() };
    let _ = rookdoctor_knowledge::operation::CephChange::Application { pool: any::<String>(), name: any::<String>() };
    let _ = rookdoctor_knowledge::operation::CephChange::Config { section: any::<String>(), name: any::<String>(), value: any::<Option<String>>() };
    let _ = rookdoctor_knowledge::operation::CephChange::MarkIn(any::<String>());
    let _ = rookdoctor_knowledge::operation::CephChange::CreateSubvolumeGroup { filesystem: any::<String>(), name: any::<String>() };
    let _ = rookdoctor_knowledge::operation::CephChange::Joinable(any::<String>());
    let _ = rookdoctor_knowledge::operation::CephChange::Unblock { is_range: any::<bool>(), address: any::<String>() };
    let _ = rookdoctor_knowledge::operation::CephChange::Caps { entity: any::<String>(), caps: any::<Vec<String>>() };
    let _ = rookdoctor_knowledge::operation::CephChange::ArchiveCrash(any::<String>());
    let _: rookdoctor_knowledge::operation::CephChange = rookdoctor_knowledge::operation::CephChange::FailMgr;
    { use rookdoctor_knowledge::operation::Edit as E; match any::<E>() { E::Scale { .. } | E::Cordon { .. } | E::Untaint { .. } | E::Merge { .. } | E::JsonPatch { .. } | E::Container { .. } => {} } }
    let _ = rookdoctor_knowledge::operation::Edit::Scale(any::<u64>());
    let _ = rookdoctor_knowledge::operation::Edit::Cordon(any::<bool>());
    let _ = rookdoctor_knowledge::operation::Edit::Untaint { key: any::<String>(), effect: any::<String>() };
    let _ = rookdoctor_knowledge::operation::Edit::Merge(any::<Value>());
    let _ = rookdoctor_knowledge::operation::Edit::JsonPatch(any::<Value>());
    let _ = rookdoctor_knowledge::operation::Edit::Container { name: any::<String>(), patch: any::<Value>() };
    { use rookdoctor_knowledge::operation::Operation as E; match any::<E>() { E::Edit { .. } | E::Restart { .. } | E::RollBack { .. } | E::Create { .. } | E::Recreate { .. } | E::Ceph { .. } => {} } }
    let _ = rookdoctor_knowledge::operation::Operation::Edit(any::<rookdoctor_knowledge::operation::Target>(), any::<rookdoctor_knowledge::operation::Edit>());
    let _ = rookdoctor_knowledge::operation::Operation::Restart(any::<rookdoctor_knowledge::operation::Target>());
    let _ = rookdoctor_knowledge::operation::Operation::RollBack(any::<rookdoctor_knowledge::operation::Target>());
    let _ = rookdoctor_knowledge::operation::Operation::Create(any::<rookdoctor_knowledge::operation::Target>(), any::<Value>());
    let _ = rookdoctor_knowledge::operation::Operation::Recreate(any::<rookdoctor_knowledge::operation::Target>(), any::<Value>());
    let _ = rookdoctor_knowledge::operation::Operation::Ceph(any::<rookdoctor_knowledge::operation::CephChange>());
    { use rookdoctor_knowledge::operation::Resource as E; match any::<E>() { E::Node { .. } | E::Namespace { .. } | E::Pod { .. } | E::Deployment { .. } | E::DaemonSet { .. } | E::ConfigMap { .. } | E::ResourceQuota { .. } | E::Service { .. } | E::ServiceAccount { .. } | E::RoleBinding { .. } | E::ClusterRoleBinding { .. } | E::StorageClass { .. } | E::CephCluster { .. } | E::CephBlockPool { .. } | E::CephFilesystem { .. } | E::CephObjectStore { .. } => {} } }
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::Node;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::Namespace;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::Pod;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::Deployment;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::DaemonSet;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::ConfigMap;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::ResourceQuota;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::Service;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::ServiceAccount;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::RoleBinding;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::ClusterRoleBinding;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::StorageClass;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::CephCluster;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::CephBlockPool;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::CephFilesystem;
    let _: rookdoctor_knowledge::operation::Resource = rookdoctor_knowledge::operation::Resource::CephObjectStore;
    let _ = rookdoctor_knowledge::operation::Target { resource: any::<rookdoctor_knowledge::operation::Resource>(), ns: any::<String>(), name: any::<String>() };
}

fn of_knowledge_procedure() {
    let _ = rookdoctor_knowledge::procedure::Step { number: any::<usize>(), command: any::<shell::Command>(), is_manual: any::<bool>(), completes: any::<bool>() };
}

fn of_lang() {
    let _ = lang::Arg::List(any::<Vec<lang::Arg>>(), any::<lang::Join>());
}

fn of_objects() {
    { let it = any::<objects::ceph_csi::ClientProfileMapping>(); let _: objects::kube::Meta = it.metadata; }
    { let it = any::<objects::ceph_csi::OperatorConfig>(); let _: objects::kube::Meta = it.metadata; }
    { let it = any::<objects::object_bucket::BucketEndpoint>(); let _: String = it.bucket_host; let _: u16 = it.bucket_port; }
    { let it = any::<objects::object_bucket::ObjectBucket>(); let _: objects::kube::Meta = it.metadata; let _: objects::object_bucket::ObjectBucketSpec = it.spec; }
    { let it = any::<objects::object_bucket::ObjectBucketSpec>(); let _: objects::object_bucket::BucketEndpoint = it.endpoint; let _: BTreeMap<String, String> = it.additional_state; }
    { let it = any::<objects::rook::BucketNotification>(); let _: objects::kube::Meta = it.metadata; let _: Value = it.spec; let _: objects::rook::PhaseStatus = it.status; }
    { let it = any::<objects::rook::BucketTopic>(); let _: objects::kube::Meta = it.metadata; let _: Value = it.spec; let _: objects::rook::PhaseStatus = it.status; }
    { let it = any::<objects::rook::CosiDriver>(); let _: objects::kube::Meta = it.metadata; let _: Value = it.spec; let _: objects::rook::PhaseStatus = it.status; }
    { let it = any::<objects::rook::NvmeofGateway>(); let _: objects::kube::Meta = it.metadata; let _: Value = it.spec; let _: objects::rook::PhaseStatus = it.status; }
    { let it = any::<objects::rook::ObjectRealm>(); let _: objects::kube::Meta = it.metadata; let _: Value = it.spec; let _: objects::rook::PhaseStatus = it.status; }
    { let it = any::<objects::rook::StoreAccount>(); let _: objects::kube::Meta = it.metadata; let _: Value = it.spec; let _: objects::rook::PhaseStatus = it.status; }
    { let it = any::<objects::whole::Whole<()>>(); let _: Value = it.all; }
}

fn of_overview() {
    let _ = overview::Overview { name: any::<&str>(), title: any::<&str>(), beside: any::<&check::Check>(), columns: any::<&[&str]>(), needs: any::<&[facts::Row]>(), run: any::<fn(&facts::Facts) -> Result<overview::Listing, facts::Gap>>() };
}

fn of_shell() {
    { use shell::Recorded as E; match any::<E>() { E::InObject { .. } | E::InLog { .. } => {} _ => {} } }
    let _: shell::Recorded = shell::Recorded::InObject;
    let _: shell::Recorded = shell::Recorded::InLog;
}
