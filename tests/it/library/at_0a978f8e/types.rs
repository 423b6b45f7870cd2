//! A full literal of each struct and variant, or a read of its public fields, a match on each enum, and the traits of each type.

use super::*;

fn of_action() {
    { use rookdoctor_knowledge::action::CephShell as E; match any::<E>() { E::Operator { .. } | E::Toolbox { .. } | E::MgrProxy { .. } | E::Host { .. } => {} _ => {} } }
    { use rookdoctor_knowledge::action::CephShell as E; let _: [E; 1] = [E::Host]; }
    let _ = rookdoctor_knowledge::action::CephShell::Operator { operator_ns: any::<String>(), ns: any::<String>() };
    let _ = rookdoctor_knowledge::action::CephShell::Toolbox { ns: any::<String>() };
    let _ = rookdoctor_knowledge::action::CephShell::MgrProxy { ns: any::<String>() };
    implements!(rookdoctor_knowledge::action::CephShell: Clone + Debug + Eq);
    { use rookdoctor_knowledge::action::CephTask as E; match any::<E>() { E::RepairPg { .. } | E::DeepScrubPg { .. } | E::RepeerPg { .. } | E::CrushWeight { .. } | E::ResetWeight { .. } | E::TagPool { .. } | E::StandbysWanted { .. } | E::DisableModule { .. } | E::Unmute { .. } => {} _ => {} } }
    let _ = rookdoctor_knowledge::action::CephTask::RepairPg(any::<String>());
    let _ = rookdoctor_knowledge::action::CephTask::DeepScrubPg(any::<String>());
    let _ = rookdoctor_knowledge::action::CephTask::RepeerPg(any::<String>());
    let _ = rookdoctor_knowledge::action::CephTask::CrushWeight { osd: any::<i64>(), weight: any::<String>() };
    let _ = rookdoctor_knowledge::action::CephTask::ResetWeight(any::<i64>());
    let _ = rookdoctor_knowledge::action::CephTask::TagPool { pool: any::<String>(), role: any::<String>(), filesystem: any::<String>() };
    let _ = rookdoctor_knowledge::action::CephTask::StandbysWanted { filesystem: any::<String>(), count: any::<u32>() };
    let _ = rookdoctor_knowledge::action::CephTask::DisableModule(any::<String>());
    let _ = rookdoctor_knowledge::action::CephTask::Unmute(any::<String>());
    implements!(rookdoctor_knowledge::action::CephTask: Clone + Debug + Eq);
    { use rookdoctor_knowledge::action::Kind as E; match any::<E>() { E::Common { .. } | E::StatefulSet { .. } | E::Job { .. } | E::PersistentVolume { .. } | E::PersistentVolumeClaim { .. } | E::VolumeSnapshotContent { .. } | E::ObjectBucketClaim { .. } | E::ValidatingWebhook { .. } | E::MutatingWebhook { .. } | E::NetworkAttachment { .. } | E::IpPool { .. } | E::IpReservation { .. } | E::Driver { .. } | E::Other { .. } => {} _ => {} } }
    { use rookdoctor_knowledge::action::Kind as E; let _: [E; 12] = [E::StatefulSet, E::Job, E::PersistentVolume, E::PersistentVolumeClaim, E::VolumeSnapshotContent, E::ObjectBucketClaim, E::ValidatingWebhook, E::MutatingWebhook, E::NetworkAttachment, E::IpPool, E::IpReservation, E::Driver]; }
    let _ = rookdoctor_knowledge::action::Kind::Common(any::<rookdoctor_knowledge::operation::Resource>());
    let _ = rookdoctor_knowledge::action::Kind::Other(any::<String>());
    implements!(rookdoctor_knowledge::action::Kind: Clone + Debug + Eq);
    { use rookdoctor_knowledge::action::Mutation as E; match any::<E>() { E::Edit { .. } | E::OpenEditor { .. } | E::Restart { .. } | E::RestartPods { .. } | E::RollBack { .. } | E::Create { .. } | E::Recreate { .. } | E::Delete { .. } | E::Drain { .. } | E::RemoveShim { .. } | E::Ceph { .. } | E::CephTask { .. } | E::Upgrade { .. } => {} _ => {} } }
    let _ = rookdoctor_knowledge::action::Mutation::Edit(any::<rookdoctor_knowledge::action::Object>(), any::<rookdoctor_knowledge::operation::Edit>());
    let _ = rookdoctor_knowledge::action::Mutation::OpenEditor(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Mutation::Restart(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Mutation::RestartPods(any::<rookdoctor_knowledge::action::Pods>());
    let _ = rookdoctor_knowledge::action::Mutation::RollBack(any::<rookdoctor_knowledge::action::Object>(), any::<Option<u64>>());
    let _ = rookdoctor_knowledge::action::Mutation::Create(any::<rookdoctor_knowledge::action::Object>(), any::<Value>());
    let _ = rookdoctor_knowledge::action::Mutation::Recreate(any::<rookdoctor_knowledge::action::Object>(), any::<Value>());
    let _ = rookdoctor_knowledge::action::Mutation::Delete(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Mutation::Drain(any::<String>());
    let _ = rookdoctor_knowledge::action::Mutation::RemoveShim { node: any::<String>(), file: any::<String>(), image: any::<String>() };
    let _ = rookdoctor_knowledge::action::Mutation::Ceph(any::<rookdoctor_knowledge::operation::CephChange>());
    let _ = rookdoctor_knowledge::action::Mutation::CephTask(any::<rookdoctor_knowledge::action::CephTask>());
    let _ = rookdoctor_knowledge::action::Mutation::Upgrade(any::<rookdoctor_knowledge::action::Upgrade>());
    implements!(rookdoctor_knowledge::action::Mutation: Clone + Debug + Eq);
    { let it = any::<rookdoctor_knowledge::action::Object>(); let _: rookdoctor_knowledge::action::Kind = it.kind; let _: String = it.ns; let _: String = it.name; }
    implements!(rookdoctor_knowledge::action::Object: Clone + Debug + Eq);
    { let it = any::<rookdoctor_knowledge::action::Pods>(); let _: String = it.ns; let _: String = it.label; let _: Vec<String> = it.apps; let _: Option<(String, String)> = it.daemon; let _: Option<String> = it.node; }
    implements!(rookdoctor_knowledge::action::Pods: Clone + Debug + Eq);
    { use rookdoctor_knowledge::action::Precondition as E; match any::<E>() { E::OsdsCanStop { .. } | E::MonCanStop { .. } | E::NetworkCanStop { .. } | E::MountsSurvive { .. } | E::IsReplaceable { .. } | E::IsRecreated { .. } | E::OperatorCanStart { .. } | E::MonsAreKnown { .. } | E::IsReplicatedPool { .. } | E::HasReplicas { .. } | E::IsUndamaged { .. } | E::PreflightAllows { .. } | E::IsVersionAllowed { .. } | E::IsPlainInstall { .. } | E::IsNotBeingRepaired { .. } | E::IsNotInMaintenance { .. } | E::OvnHasLeaders { .. } | E::NoDriverIsRegistered { .. } | E::UsesPublicImages { .. } | E::IsOnlyOperator { .. } | E::BeganWithChange { .. } | E::HasNoNfs { .. } | E::OsdsHaveMemoryLimit { .. } | E::KeepsNodePlugins { .. } | E::CsiOperatorCanStart { .. } | E::IsUnbound { .. } | E::PgsAreWhole { .. } | E::KeepsVolumes { .. } | E::IsStockChart { .. } | E::NoGatewayServes { .. } | E::OperatorHasCrds { .. } => {} _ => {} } }
    { use rookdoctor_knowledge::action::Precondition as E; let _: [E; 14] = [E::OperatorCanStart, E::MonsAreKnown, E::PreflightAllows, E::OvnHasLeaders, E::NoDriverIsRegistered, E::UsesPublicImages, E::IsOnlyOperator, E::BeganWithChange, E::HasNoNfs, E::OsdsHaveMemoryLimit, E::KeepsNodePlugins, E::CsiOperatorCanStart, E::PgsAreWhole, E::OperatorHasCrds]; }
    let _ = rookdoctor_knowledge::action::Precondition::OsdsCanStop(any::<Vec<String>>());
    let _ = rookdoctor_knowledge::action::Precondition::MonCanStop(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::NetworkCanStop(any::<rookdoctor_knowledge::action::Scope>());
    let _ = rookdoctor_knowledge::action::Precondition::MountsSurvive(any::<rookdoctor_knowledge::action::Scope>());
    let _ = rookdoctor_knowledge::action::Precondition::IsReplaceable(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Precondition::IsRecreated(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Precondition::IsReplicatedPool(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::HasReplicas { pool: any::<String>(), min_size: any::<String>() };
    let _ = rookdoctor_knowledge::action::Precondition::IsUndamaged(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::IsVersionAllowed(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::IsPlainInstall(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::IsNotBeingRepaired(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::IsNotInMaintenance(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::IsUnbound(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Precondition::KeepsVolumes(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Precondition::IsStockChart(any::<String>());
    let _ = rookdoctor_knowledge::action::Precondition::NoGatewayServes(any::<rookdoctor_knowledge::action::Object>());
    implements!(rookdoctor_knowledge::action::Precondition: Clone + Debug + Eq);
    { use rookdoctor_knowledge::action::Scope as E; match any::<E>() { E::Pod { .. } | E::Node { .. } | E::AllNodes { .. } => {} _ => {} } }
    { use rookdoctor_knowledge::action::Scope as E; let _: [E; 1] = [E::AllNodes]; }
    let _ = rookdoctor_knowledge::action::Scope::Pod(any::<rookdoctor_knowledge::action::Object>());
    let _ = rookdoctor_knowledge::action::Scope::Node(any::<String>());
    implements!(rookdoctor_knowledge::action::Scope: Clone + Debug + Eq);
    { let it = any::<rookdoctor_knowledge::action::Terms>(); let _: bool = it.is_applied; let _: Vec<rookdoctor_knowledge::action::Precondition> = it.preconditions; }
    implements!(rookdoctor_knowledge::action::Terms: Debug);
    { use rookdoctor_knowledge::action::Upgrade as E; match any::<E>() { E::Manifest { .. } | E::OperatorChart { .. } | E::DriversChart { .. } | E::OperatorImage { .. } | E::CephImage { .. } => {} _ => {} } }
    let _ = rookdoctor_knowledge::action::Upgrade::Manifest { file: any::<String>(), version: any::<String>(), ns: any::<String>(), operator_ns: any::<String>() };
    let _ = rookdoctor_knowledge::action::Upgrade::OperatorChart { release: any::<String>(), ns: any::<String>(), version: any::<String>() };
    let _ = rookdoctor_knowledge::action::Upgrade::DriversChart { ns: any::<String>() };
    let _ = rookdoctor_knowledge::action::Upgrade::OperatorImage { ns: any::<String>(), image: any::<String>() };
    let _ = rookdoctor_knowledge::action::Upgrade::CephImage { ns: any::<String>(), cluster: any::<String>(), image: any::<String>() };
    implements!(rookdoctor_knowledge::action::Upgrade: Clone + Debug + Eq);
    { use rookdoctor_knowledge::action::fields::Class as E; match any::<E>() { E::Routine { .. } | E::Rollout { .. } | E::Setting { .. } | E::Count { .. } | E::Guarded { .. } | E::CephImage { .. } | E::Marker { .. } => {} _ => {} } }
    { use rookdoctor_knowledge::action::fields::Class as E; let _: [E; 7] = [E::Routine, E::Rollout, E::Setting, E::Count, E::Guarded, E::CephImage, E::Marker]; }
    implements!(rookdoctor_knowledge::action::fields::Class: Copy + Debug + Eq);
}

fn of_capture() {
    { use capture::pack::PackError as E; let _: [E; 1] = [E::Stopped]; }
}

fn of_check() {
    { use check::Activity as E; let _: [E; 3] = [E::Current, E::Recovering, E::Over]; }
    { use check::Area as E; let _: [E; 11] = [E::Access, E::Node, E::Net, E::Ovn, E::Opr, E::Mon, E::Osd, E::Ceph, E::Csi, E::Img, E::Ext]; }
    { use check::Confidence as E; let _: [E; 3] = [E::Low, E::Medium, E::High]; }
    { use check::FixKind as E; let _: [E; 3] = [E::Auto, E::Guided, E::Advice]; }
    { use check::Severity as E; let _: [E; 3] = [E::Info, E::Warning, E::Critical]; }
    { use check::Source as E; let _: [E; 1] = [E::PastedText]; }
    { use check::Support as E; let _: [E; 3] = [E::Observed, E::Inferred, E::Symptom]; }
}

fn of_checks() {
    { use checks::osd::support::prepare_log::Verdict as E; let _: [E; 3] = [E::NotListed, E::Free, E::Unlisted]; }
}

fn of_cli() {
    { use cli::Command as E; let _: [E; 5] = [E::Diagnose, E::Mcp, E::Examples, E::Version, E::Man]; }
    { use cli::DryRun as E; let _: [E; 2] = [E::Client, E::Server]; }
    { use cli::FixAction as E; let _: [E; 1] = [E::History]; }
    { use cli::Format as E; let _: [E; 8] = [E::Human, E::Json, E::Yaml, E::Markdown, E::Html, E::Junit, E::Prometheus, E::Sarif]; }
    { use cli::SchemaOf as E; let _: [E; 2] = [E::Diagnose, E::Watch]; }
    { use cli::Shell as E; let _: [E; 6] = [E::Bash, E::Zsh, E::Fish, E::Powershell, E::Kubectl, E::K9s]; }
}

fn of_configuration() {
    { let it = any::<rookdoctor_engine::configuration::Comparison>(); let _: Vec<String> = it.not_compared; }
    implements!(rookdoctor_engine::configuration::Comparison: Debug);
    implements!(rookdoctor_engine::configuration::Configuration: Clone + Debug);
    { let it = any::<rookdoctor_engine::configuration::Difference>(); let _: String = it.what; let _: Option<String> = it.old; let _: Option<String> = it.new; }
    implements!(rookdoctor_engine::configuration::Difference: Debug);
}

fn of_degraded() {
    { let it = any::<rookdoctor_engine::degraded::Degradation>(); let _: rookdoctor_engine::degraded::Kind = it.kind; let _: Option<String> = it.daemon; let _: check::Text = it.summary; }
    implements!(rookdoctor_engine::degraded::Degradation: Clone + Debug);
    { let it = any::<rookdoctor_engine::degraded::Degraded>(); let _: Vec<rookdoctor_engine::degraded::Degradation> = it.degradations; let _: rookdoctor_engine::degraded::Work = it.work; }
    implements!(rookdoctor_engine::degraded::Degraded: Clone + Debug + Default);
    { use rookdoctor_engine::degraded::Kind as E; match any::<E>() { E::MonDown { .. } | E::OsdDown { .. } | E::PgsInactive { .. } | E::PgsInconsistent { .. } | E::PgsDegraded { .. } | E::MgrDown { .. } | E::MdsDown { .. } | E::RgwDown { .. } | E::Rollout { .. } => {} _ => {} } }
    { use rookdoctor_engine::degraded::Kind as E; let _: [E; 9] = [E::MonDown, E::OsdDown, E::PgsInactive, E::PgsInconsistent, E::PgsDegraded, E::MgrDown, E::MdsDown, E::RgwDown, E::Rollout]; }
    implements!(rookdoctor_engine::degraded::Kind: Copy + Debug + Eq);
    { let it = any::<rookdoctor_engine::degraded::Work>(); let _: Option<check::Text> = it.summary; let _: Option<Timestamp> = it.since; let _: Option<check::Text> = it.waits_for; }
    implements!(rookdoctor_engine::degraded::Work: Clone + Debug + Default);
}

fn of_diagnosis() {
    { use diagnosis::Status as E; let _: [E; 4] = [E::Found, E::Passed, E::Unknown, E::NotApplicable]; }
}

fn of_exit() {
    { use exit::Exit as E; let _: [E; 9] = [E::Healthy, E::Warning, E::Critical, E::Unknown, E::FixFailed, E::FixNotApplied, E::Usage, E::Internal, E::Interrupted]; }
}

fn of_facts() {
    { use facts::CephCommand as E; let _: [E; 15] = [E::Status, E::HealthDetail, E::TimeSyncStatus, E::Versions, E::QuorumStatus, E::OsdTree, E::OsdDump, E::OsdDf, E::OsdPoolLsDetail, E::FsDump, E::OsdMetadata, E::OsdCrushRuleDump, E::CrashLs, E::ConfigDump, E::PgDumpBrief]; }
    { use facts::Fact as E; let _: [E; 1] = [E::Discovery]; }
    { use facts::Inspection as E; let _: [E; 7] = [E::Links, E::Disks, E::Listeners, E::Modules, E::Clients, E::Clock, E::Kernel]; }
    { use facts::Row as E; let _: [E; 64] = [E::Discovery, E::CephClusters, E::Operators, E::Nodes, E::DaemonSets, E::NodeLeases, E::OperatorPods, E::MonPods, E::MgrPods, E::OsdPods, E::PreparePods, E::MdsPods, E::RgwPods, E::GatewayPods, E::CsiPods, E::MonDeployments, E::DaemonDeployments, E::MarkedDeployments, E::CsiDeployments, E::PrepareJobs, E::DisruptionBudgets, E::ClusterPolicies, E::OperatorPolicies, E::AllPolicies, E::ClusterEvents, E::OperatorEvents, E::RebootEvents, E::NodeEvents, E::PressureEvents, E::SandboxEvents, E::CreateEvents, E::ProvisionEvents, E::DeleteEvents, E::ResizeEvents, E::MountEvents, E::AttachEvents, E::NetworkAttachments, E::IpPools, E::Subnets, E::ProviderNetworks, E::StorageClasses, E::CsiDrivers, E::Claims, E::Volumes, E::Attachments, E::Filesystems, E::CephStatus, E::CephHealth, E::TimeSync, E::CephVersions, E::QuorumStatus, E::OsdTree, E::OsdDump, E::OsdDf, E::Pools, E::OsdMetadata, E::CrushRules, E::FsDump, E::PodTables, E::DeploymentTables, E::Objects, E::Logs, E::MonSockets, E::Inspections]; }
    { use facts::Why as E; let _: [E; 5] = [E::NotCaptured, E::Part, E::Timeout, E::Deadline, E::OverBudget]; }
    { let it = any::<facts::hosts::DeadLink>(); let _: String = it.host; let _: String = it.interface; let _: Vec<_> = it.networks; let _: String = it.line; }
    implements!(facts::hosts::DeadLink: Debug);
    { let it = any::<facts::hosts::MonStatus>(); let _: String = it.name; let _: String = it.state; let _: String = it.fsid; let _: BTreeMap<String, String> = it.peers; let _: Vec<String> = it.outside; }
    implements!(facts::hosts::MonStatus: Clone + Debug);
    { use facts::inspect::node::Signature as E; let _: [E; 2] = [E::Unread, E::None]; }
    { use facts::layout::Format as E; let _: [E; 7] = [E::MustGather, E::Dump, E::SupportBundle, E::Gather, E::Insights, E::Sos, E::Pieces]; }
    { use facts::live::Written as E; let _: [E; 1] = [E::Gone]; }
    { let it = any::<facts::query::BucketStats>(); let _: String = it.owner; }
    { let it = any::<facts::query::MonLatency>(); let _: f64 = it.blocked_seconds; let _: Option<f64> = it.write_seconds; }
    implements!(facts::query::MonLatency: Clone + Debug + Deserialize<'static>);
    { use facts::query::MountState as E; let _: [E; 1] = [E::Hangs]; }
    { use facts::query::SettingKind as E; let _: [E; 6] = [E::Config, E::Map, E::Pool, E::Osd, E::Filesystem, E::User]; }
}

fn of_fix() {
    { use fix::Condition as E; let _: [E; 8] = [E::NoMaintenance, E::PgsClean, E::MgrActive, E::StandbyMgr, E::OvnLeads, E::OperatorRuns, E::HoldsNothing, E::NoDeclaredMaintenance]; }
    { use fix::Risk as E; let _: [E; 3] = [E::Safe, E::Disruptive, E::Irreversible]; }
    { use fix::apply::News as E; let _: [E; 1] = [E::Verifying]; }
    { use fix::condition::Held as E; let _: [E; 1] = [E::Yes]; }
    { use fix::consumers::Consumer as E; match any::<E>() { E::Pvc { .. } | E::Pod { .. } | E::Object { .. } | E::NewOsd { .. } | E::FirstOsd { .. } | E::Image { .. } | E::Finished { .. } => {} _ => {} } }
    { use fix::consumers::Consumer as E; let _: [E; 1] = [E::FirstOsd]; }
    if let fix::consumers::Consumer::Object { of_kind, ns, name, .. } = any::<fix::consumers::Consumer>() { let _: String = of_kind; let _: String = ns; let _: String = name; }
    if let fix::consumers::Consumer::NewOsd { node, known, .. } = any::<fix::consumers::Consumer>() { let _: String = node; let _: Vec<String> = known; }
    if let fix::consumers::Consumer::Image { ns, deployment, image, .. } = any::<fix::consumers::Consumer>() { let _: String = ns; let _: String = deployment; let _: String = image; }
    if let fix::consumers::Consumer::Finished { ns, name, .. } = any::<fix::consumers::Consumer>() { let _: String = ns; let _: String = name; }
    { use fix::hazard::Accept as E; match any::<E>() { E::UnconfirmedCause { .. } | E::OverrideSetting { .. } | E::LowerRedundancy { .. } | E::LoosenSecurity { .. } | E::Unfence { .. } | E::NewOsds { .. } | E::Irreversible { .. } | E::LoggedValue { .. } | E::Unattended { .. } => {} _ => {} } }
    { use fix::hazard::Accept as E; let _: [E; 9] = [E::UnconfirmedCause, E::OverrideSetting, E::LowerRedundancy, E::LoosenSecurity, E::Unfence, E::NewOsds, E::Irreversible, E::LoggedValue, E::Unattended]; }
    { use fix::journal::Ended as E; let _: [E; 1] = [E::Verified]; }
    { use fix::journal::Outcome as E; let _: [E; 2] = [E::Done, E::Already]; }
    { use fix::journal::Stand as E; let _: [E; 4] = [E::Open, E::Begun, E::Done, E::Already]; }
    { use fix::preview::PlanKind as E; let _: [E; 1] = [E::Plan]; }
    { use fix::reach::Where as E; let _: [E; 7] = [E::Everywhere, E::OfCluster, E::OfOperator, E::Own, E::Ground, E::All, E::Events]; }
    { use fix::runbook::RunbookKind as E; let _: [E; 1] = [E::Runbook]; }
}

fn of_guard() {
    { use guard::Word as E; let _: [E; 10] = [E::Watching, E::Blind, E::Found, E::Gone, E::Waits, E::Left, E::Would, E::Fixing, E::Fixed, E::Stopped]; }
}

fn of_json_text() {
    let _ = rookdoctor_facts::json_text::Part { key: any::<String>(), whole: any::<std::ops::Range<usize>>(), value: any::<std::ops::Range<usize>>(), parts: any::<Vec<rookdoctor_facts::json_text::Part>>() };
    implements!(rookdoctor_facts::json_text::Part: Debug);
}

fn of_knowledge() {
    { use knowledge::Mclock as E; let _: [E; 3] = [E::Taken, E::Ignored, E::Override]; }
    { use knowledge::Product as E; let _: [E; 10] = [E::Rook, E::Ceph, E::Kubernetes, E::CephCsi, E::CsiAddons, E::Multus, E::Whereabouts, E::KubeOvn, E::Cilium, E::Calico]; }
    { use knowledge::RankKey as E; let _: [E; 10] = [E::Overrides, E::Specific, E::Conditions, E::Whole, E::VersionConfirmed, E::Position, E::Component, E::Length, E::VersionKnown, E::Id]; }
    { use knowledge::Refutation as E; let _: [E; 1] = [E::OsdsUp]; }
    { use knowledge::Scope as E; let _: [E; 2] = [E::Disk, E::Cluster]; }
    { use knowledge::Step as E; let _: [E; 23] = [E::AddonsConnection, E::DeviceChoice, E::DiskSearch, E::FileAccess, E::GatewayCertificate, E::GatewayStart, E::HostLimit, E::ImagePull, E::MonPlacement, E::MonStart, E::MultusStart, E::NodeRoom, E::OperatorStart, E::OsdPorts, E::OsdPrepare, E::OsdStart, E::OvnDatabase, E::Placement, E::PodCreation, E::Reconcile, E::Sandbox, E::Upgrade, E::VolumeCall]; }
    { use knowledge::Subject as E; let _: [E; 5] = [E::CephCluster, E::Object, E::Node, E::Ceph, E::Setting]; }
}

fn of_lang() {
    { use lang::Join as E; let _: [E; 2] = [E::And, E::Semicolon]; }
    { use lang::Lang as E; let _: [E; 2] = [E::English, E::Chinese]; }
}

fn of_lookup() {
    { use lookup::NotFound as E; let _: [E; 1] = [E::NothingLeft]; }
}

fn of_needs() {
    { let it = any::<rookdoctor_engine::needs::Needs>(); let _: Vec<rookdoctor_engine::subject::Subject> = it.services; let _: Vec<rookdoctor_engine::subject::Subject> = it.settings; let _: Vec<facts::Unknown> = it.unknown; }
    implements!(rookdoctor_engine::needs::Needs: Clone + Debug + Default);
}

fn of_overview() {
    { use overview::inventory::State as E; let _: [E; 3] = [E::Present, E::Missing, E::Surplus]; }
}

fn of_page() {
    { use page::Ink as E; let _: [E; 9] = [E::Plain, E::Bold, E::Dim, E::Critical, E::Warning, E::Good, E::Unknown, E::Info, E::Command]; }
}

fn of_preflight() {
    { use preflight::About as E; let _: [E; 3] = [E::Manifests, E::Upgrade, E::Install]; }
    { use preflight::May as E; let _: [E; 3] = [E::Yes, E::No, E::Unknown]; }
}

fn of_probe() {
    { use probe::Network as E; let _: [E; 3] = [E::Public, E::Cluster, E::Pod]; }
    { use probe::Party as E; let _: [E; 2] = [E::Daemon, E::Host]; }
    { use probe::State as E; let _: [E; 7] = [E::Silent, E::PortsSilent, E::LargeLost, E::Lossy, E::Slow, E::Narrow, E::Well]; }
}

fn of_products() {
    { use rookdoctor_facts::products::ceph_options::Unlisted as E; match any::<E>() { E::TypoOf { .. } | E::Removed { .. } | E::Unknown { .. } => {} } }
    { use rookdoctor_facts::products::ceph_options::Unlisted as E; let _: [E; 2] = [E::Removed, E::Unknown]; }
    let _ = rookdoctor_facts::products::ceph_options::Unlisted::TypoOf(any::<&str>());
    implements!(rookdoctor_facts::products::ceph_options::Unlisted: Copy + Debug + Eq);
    { use rookdoctor_facts::products::charts::Chart as E; match any::<E>() { E::Operator { .. } | E::Cluster { .. } | E::Drivers { .. } => {} } }
    { use rookdoctor_facts::products::charts::Chart as E; let _: [E; 3] = [E::Operator, E::Cluster, E::Drivers]; }
    implements!(rookdoctor_facts::products::charts::Chart: Copy + Debug + Eq);
    { let it = any::<rookdoctor_facts::products::charts::ValuePath>(); let _: rookdoctor_facts::products::charts::Chart = it.chart; }
    implements!(rookdoctor_facts::products::charts::ValuePath: Clone + Debug + Display + Eq);
    let _ = rookdoctor_facts::products::gitops::Owner { tool: any::<rookdoctor_facts::products::gitops::Tool>(), name: any::<String>() };
    implements!(rookdoctor_facts::products::gitops::Owner: Clone + Debug + Display + Eq);
    { use rookdoctor_facts::products::gitops::Tool as E; match any::<E>() { E::Odf { .. } | E::Olm { .. } | E::ArgoCd { .. } | E::FluxKustomization { .. } | E::FluxHelmRelease { .. } | E::Helm { .. } => {} } }
    { use rookdoctor_facts::products::gitops::Tool as E; let _: [E; 6] = [E::Odf, E::Olm, E::ArgoCd, E::FluxKustomization, E::FluxHelmRelease, E::Helm]; }
    implements!(rookdoctor_facts::products::gitops::Tool: Copy + Debug + Eq);
    let _: rookdoctor_facts::products::rook_users::Caps = any::<&[(&str, &str)]>();
    let _: rookdoctor_facts::products::version::Minor = any::<(u32, u32)>();
    let _: rookdoctor_facts::products::version::Version = any::<(u32, u32, u32)>();
}

fn of_rbac() {
    { use rbac::Reach as E; let _: [E; 2] = [E::Cluster, E::Namespaces]; }
    { use rbac::Role as E; let _: [E; 4] = [E::Read, E::Exec, E::Fix, E::Probe]; }
}

fn of_reading() {
    { use reading::Depth as E; let _: [E; 3] = [E::Nearer, E::KnownFaults, E::Objects]; }
}

fn of_references() {
    let _ = rookdoctor_engine::references::Dangling { path: any::<Vec<String>>(), target: any::<rookdoctor_engine::references::Target>(), name: any::<String>(), nearest: any::<Option<String>>() };
    implements!(rookdoctor_engine::references::Dangling: Clone + Debug);
    { use rookdoctor_engine::references::Target as E; match any::<E>() { E::Namespace { .. } | E::CephBlockPool { .. } | E::CephFilesystem { .. } | E::CephObjectStore { .. } | E::CephObjectZone { .. } | E::Pool { .. } | E::Filesystem { .. } | E::BucketType { .. } | E::Bucket { .. } | E::DeviceClass { .. } => {} } }
    { use rookdoctor_engine::references::Target as E; let _: [E; 10] = [E::Namespace, E::CephBlockPool, E::CephFilesystem, E::CephObjectStore, E::CephObjectZone, E::Pool, E::Filesystem, E::BucketType, E::Bucket, E::DeviceClass]; }
    implements!(rookdoctor_engine::references::Target: Copy + Debug + Eq);
}

fn of_report() {
    { use report::ApiVersion as E; let _: [E; 1] = [E::V1]; }
    { use report::CheckStatus as E; let _: [E; 4] = [E::Found, E::Passed, E::Unknown, E::NotApplicable]; }
    { use report::FailOn as E; let _: [E; 3] = [E::Warning, E::Critical, E::Never]; }
    { use report::Kind as E; let _: [E; 1] = [E::Diagnosis]; }
    { use report::ListKind as E; let _: [E; 1] = [E::DiagnosisList]; }
    { use report::Location as E; let _: [E; 3] = [E::Workstation, E::Host, E::ExternalCeph]; }
    { use report::MarkKind as E; let _: [E; 11] = [E::Boot, E::Change, E::Node, E::Restart, E::Failover, E::Operator, E::Health, E::Crash, E::Event, E::Log, E::Finding]; }
    { use report::SourceKind as E; let _: [E; 2] = [E::Live, E::Bundle]; }
    { use report::Verdict as E; let _: [E; 4] = [E::Healthy, E::Warning, E::Critical, E::Unknown]; }
}

fn of_screen() {
    { use screen::Color as E; let _: [E; 3] = [E::Auto, E::Always, E::Never]; }
}

fn of_shell() {
    { use shell::Effect as E; let _: [E; 4] = [E::Reads, E::Changes, E::Disrupts, E::Destroys]; }
    { let it = any::<shell::Install>(); let _: Option<bool> = it.is_helm; let _: Option<[(u32, u32); 2]> = it.rook; }
    implements!(shell::Install: Copy + Debug + Default + Eq);
    { use shell::Platform as E; match any::<E>() { E::Any { .. } | E::Kubernetes { .. } | E::Rook { .. } => {} _ => {} } }
    { use shell::Platform as E; let _: [E; 3] = [E::Any, E::Kubernetes, E::Rook]; }
    implements!(shell::Platform: Copy + Debug + Ord);
    { use shell::Purpose as E; match any::<E>() { E::Test { .. } | E::Probe { .. } => {} _ => {} } }
    { use shell::Purpose as E; let _: [E; 2] = [E::Test, E::Probe]; }
    implements!(shell::Purpose: Copy + Debug + Eq);
    { use shell::RunsOn as E; let _: [E; 2] = [E::Workstation, E::ExternalCeph]; }
}

fn of_state() {
    { use state::Reach as E; let _: [E; 4] = [E::Node, E::Thing, E::Near, E::Cluster]; }
    { use state::State as E; let _: [E; 109] = [E::Api, E::Rights, E::Admission, E::Existence, E::Booted, E::NodeUp, E::Clock, E::MonClock, E::NodeRoom, E::Schedulable, E::OvnCentral, E::Ovs, E::Chassis, E::Subnets, E::KubeOvnCni, E::PodNetwork, E::NodeReady, E::KubeOvnController, E::ProviderNetwork, E::Returned, E::Addresses, E::Attachment, E::CniPlugins, E::Image, E::PodLives, E::MultusInstalled, E::Multus, E::Sandbox, E::Made, E::Ports, E::Claims, E::Placed, E::PodStarts, E::Attached, E::Policy, E::ServiceAddresses, E::StorageNetwork, E::PodReached, E::Paths, E::Dns, E::MonStore, E::MonNetwork, E::MonAddress, E::MonRuns, E::MonList, E::MonHeard, E::InQuorum, E::Quorum, E::Definitions, E::OperatorMay, E::OperatorLives, E::OperatorRuns, E::OperatorReachesMons, E::VersionKnown, E::MonsMade, E::ExternalAnswers, E::External, E::CephAnswers, E::Mgr, E::Selection, E::Disks, E::OsdsMade, E::OsdThere, E::Space, E::PoolSpace, E::Key, E::OsdMap, E::OsdRuns, E::OsdHeard, E::Heartbeats, E::Placeable, E::Data, E::Requests, E::Replicas, E::Mds, E::Modules, E::Certificate, E::Realm, E::ZoneGroup, E::Zone, E::Service, E::Files, E::Bucket, E::MdsKeepsUp, E::Clean, E::UpgradeAllowed, E::Ranges, E::Deletion, E::Reconciles, E::Progresses, E::Release, E::RolledOut, E::CsiOperator, E::CsiVersionKnown, E::CsiConfig, E::Driver, E::Controller, E::NodePlugin, E::Addons, E::Registered, E::Credentials, E::Keys, E::PoolUse, E::Backend, E::Client, E::Bound, E::Mounted, E::MonSpare, E::Advised]; }
}

fn of_status() {
    { use rookdoctor_engine::status::Phase as E; match any::<E>() { E::Current { .. } | E::InProgress { .. } | E::Failed { .. } | E::NotFound { .. } => {} } }
    { use rookdoctor_engine::status::Phase as E; let _: [E; 4] = [E::Current, E::InProgress, E::Failed, E::NotFound]; }
    implements!(rookdoctor_engine::status::Phase: Copy + Debug + Ord);
    { let it = any::<rookdoctor_engine::status::Status>(); let _: rookdoctor_engine::status::Phase = it.phase; let _: check::Text = it.state; let _: Option<Timestamp> = it.since; let _: Option<check::Evidence> = it.error; let _: Option<rookdoctor_engine::subject::Subject> = it.waits_for; }
    implements!(rookdoctor_engine::status::Status: Clone + Debug);
}

fn of_subject() {
    { use rookdoctor_engine::subject::Subject as E; match any::<E>() { E::Object { .. } | E::Secret { .. } | E::Daemon { .. } | E::Daemons { .. } | E::Pool { .. } | E::Pgs { .. } | E::User { .. } | E::Config { .. } => {} } }
    { use rookdoctor_engine::subject::Subject as E; let _: [E; 1] = [E::Pgs]; }
    let _ = rookdoctor_engine::subject::Subject::Object { kind: any::<facts::Kind>(), ns: any::<String>(), name: any::<String>() };
    let _ = rookdoctor_engine::subject::Subject::Secret { ns: any::<String>(), name: any::<String>() };
    let _ = rookdoctor_engine::subject::Subject::Daemon { kind: any::<String>(), id: any::<String>() };
    let _ = rookdoctor_engine::subject::Subject::Daemons(any::<String>());
    let _ = rookdoctor_engine::subject::Subject::Pool(any::<String>());
    let _ = rookdoctor_engine::subject::Subject::User(any::<String>());
    let _ = rookdoctor_engine::subject::Subject::Config(any::<String>());
    implements!(rookdoctor_engine::subject::Subject: Clone + Debug + Display + Ord);
}

fn of_trace() {
    { use trace::Effect as E; let _: [E; 3] = [E::Redundancy, E::Stops, E::LastCopy]; }
    { use trace::Part as E; let _: [E; 17] = [E::Pod, E::Claim, E::Class, E::Provisioner, E::Volume, E::Attachment, E::Node, E::NodePlugin, E::Image, E::Subvolume, E::Pool, E::Filesystem, E::PlacementGroups, E::Osds, E::OsdNodes, E::Bucket, E::Gateway]; }
    { use trace::State as E; let _: [E; 2] = [E::Well, E::Unknown]; }
}

fn of_usage() {
    { let it = any::<rookdoctor_engine::usage::latency::Compared>(); let _: f64 = it.own; let _: f64 = it.peers; }
    implements!(rookdoctor_engine::usage::latency::Compared: Copy + Debug);
    { let it = any::<rookdoctor_engine::usage::latency::Outlier>(); let _: i64 = it.id; let _: rookdoctor_engine::usage::latency::Compared = it.latency; let _: Option<rookdoctor_engine::usage::latency::Compared> = it.ops; let _: Option<f64> = it.throttling; let _: rookdoctor_engine::usage::latency::Reason = it.reason; }
    { use rookdoctor_engine::usage::latency::Reason as E; match any::<E>() { E::Disk { .. } | E::CpuLimit { .. } | E::Network { .. } | E::Load { .. } | E::Unknown { .. } => {} _ => {} } }
    { use rookdoctor_engine::usage::latency::Reason as E; let _: [E; 5] = [E::Disk, E::CpuLimit, E::Network, E::Load, E::Unknown]; }
    implements!(rookdoctor_engine::usage::latency::Reason: Copy + Debug + Eq + Serialize);
    { use rookdoctor_engine::usage::owners::Hint as E; match any::<E>() { E::PossiblyStatic { .. } | E::Proxmox { .. } | E::InUse { .. } | E::HasDependents { .. } | E::Mirrored { .. } | E::New { .. } | E::NamedCluster { .. } | E::RadosNamespace { .. } | E::NotCsi { .. } | E::NotInspected { .. } | E::MountsNotChecked { .. } | E::PossiblyOrphaned { .. } | E::HasBoundPvc { .. } => {} _ => {} } }
    { use rookdoctor_engine::usage::owners::Hint as E; let _: [E; 13] = [E::PossiblyStatic, E::Proxmox, E::InUse, E::HasDependents, E::Mirrored, E::New, E::NamedCluster, E::RadosNamespace, E::NotCsi, E::NotInspected, E::MountsNotChecked, E::PossiblyOrphaned, E::HasBoundPvc]; }
    implements!(rookdoctor_engine::usage::owners::Hint: Copy + Debug + Eq + Serialize);
    { let it = any::<rookdoctor_engine::usage::owners::Pv>(); let _: String = it.name; let _: Option<(String, String)> = it.pvc; let _: bool = it.is_bound; let _: String = it.container; }
    implements!(rookdoctor_engine::usage::owners::Pv: Debug);
    { let it = any::<rookdoctor_engine::usage::owners::Pvs>(); let _: bool = it.is_complete; }
    implements!(rookdoctor_engine::usage::owners::Pvs: Debug + Default);
    { use rookdoctor_engine::usage::space::Category as E; match any::<E>() { E::Pvc { .. } | E::Bucket { .. } | E::Snapshots { .. } | E::Trash { .. } | E::ReleasedPv { .. } | E::NoPv { .. } | E::UnknownOwner { .. } | E::Untrimmed { .. } | E::Remainder { .. } => {} _ => {} } }
    { use rookdoctor_engine::usage::space::Category as E; let _: [E; 9] = [E::Pvc, E::Bucket, E::Snapshots, E::Trash, E::ReleasedPv, E::NoPv, E::UnknownOwner, E::Untrimmed, E::Remainder]; }
    implements!(rookdoctor_engine::usage::space::Category: Copy + Debug + Ord + Serialize);
    { let it = any::<rookdoctor_engine::usage::space::Owner>(); let _: rookdoctor_engine::usage::space::Category = it.category; let _: Option<String> = it.namespace; let _: String = it.name; let _: Option<f64> = it.bytes; let _: bool = it.is_estimate; let _: Option<rookdoctor_engine::usage::owners::Hint> = it.hint; }
    implements!(rookdoctor_engine::usage::space::Owner: Clone + Debug + Serialize);
}

fn of_vitals() {
    { use vitals::Witness as E; let _: [E; 2] = [E::Ceph, E::Operator]; }
}

fn of_watch() {
    { use watch::Journey as E; let _: [E; 4] = [E::Deployment, E::Upgrade, E::Return, E::Recovery]; }
    { use watch::State as E; let _: [E; 4] = [E::Waiting, E::Going, E::Done, E::Unknown]; }
    { use watch::line::Kind as E; let _: [E; 1] = [E::Progress]; }
}

fn of_withhold() {
    { use rookdoctor_facts::withhold::Owner as E; match any::<E>() { E::Storage { .. } | E::Platform { .. } | E::Application { .. } => {} _ => {} } }
    { use rookdoctor_facts::withhold::Owner as E; let _: [E; 3] = [E::Storage, E::Platform, E::Application]; }
    implements!(rookdoctor_facts::withhold::Owner: Copy + Debug + Eq);
    implements!(rookdoctor_facts::withhold::Withheld: Default);
}

fn of_yaml() {
    let _: &rookdoctor_facts::yaml::Take = any::<&dyn FnMut(Value) -> Result<(), String>>();
}
