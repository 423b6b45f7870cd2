//! The flags of each command.

use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Subcommand, ValueEnum};

use super::time::{duration, span};
use crate::guard::policy::{Hours, Policy};
use crate::preflight::aim::To;
use crate::publish::Place;
use crate::publish::push::Gateway;
use crate::rbac::manifests::Subject;

/// Flags of `rbac`. The namespaces come from -n (default: rook-ceph) and --operator-namespace.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Permissions")]
pub struct Rbac {
    /// Add a role for querying Ceph (pods/exec); this gives access to the keyrings in those pods
    #[arg(long)]
    pub exec: bool,
    /// Add a role for reading the logs of applications in all namespaces; without it, diagnose with --no-app-logs
    #[arg(long, conflicts_with = "namespace_only")]
    pub app_logs: bool,
    /// Add a role for applying fixes; includes --exec, because fixes query Ceph
    #[arg(long)]
    pub fix: bool,
    /// Add a role for `probe --create` and `--storage`; includes --exec, because the tests run inside its pods
    #[arg(long)]
    pub probe: bool,
    /// Grant access only to the cluster and operator namespaces, and list the checks that then cannot run
    #[arg(long)]
    pub namespace_only: bool,
    /// Additional namespace where Multus, whereabouts, Kube-OVN or CSI runs (e.g. openshift-multus); may be repeated
    #[arg(long, value_name = "NAMESPACE", conflicts_with = "namespace_only")]
    pub also: Vec<String>,
    /// Also bind the roles to user:NAME, group:NAME or serviceaccount:NAMESPACE:NAME; may be repeated
    #[arg(long, value_name = "KIND:NAME")]
    pub subject: Vec<Subject>,
    /// Instead of printing roles, list the permissions you lack and the checks that cannot run without them
    #[arg(long, conflicts_with = "subject")]
    pub check: bool,
}

/// Flags of `suppress`, which prints the entry and writes nothing.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Suppression")]
pub struct Suppress {
    /// A finding id (`-o json`), or a check code or name with an object pattern (default: any object)
    #[arg(value_name = "CODE[/OBJECT]")]
    pub finding: String,
    /// Reason for the suppression
    #[arg(long, value_name = "TEXT")]
    pub reason: String,
    /// Expiry: a date (2026-01-31, to the end of that day in UTC), a time (2026-01-31T18:00:00Z), or never
    #[arg(long, value_name = "TIME", value_parser = crate::suppress::until)]
    pub until: crate::suppress::Until,
    /// Author of the suppression
    #[arg(long, value_name = "NAME")]
    pub by: Option<String>,
}

/// Flags of `preflight`. With none, it checks whether Rook can be installed in this cluster.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Preflight", group = clap::ArgGroup::new("manifests").multiple(true))]
pub struct Preflight {
    /// Manifests or Helm values to check before applying: a file, a directory, or - for stdin; may be repeated
    #[arg(short, long, value_name = "PATH", group = "manifests")]
    pub filename: Vec<PathBuf>,
    /// Also read the subdirectories of the directories given with -f
    #[arg(short = 'R', long, requires = "filename")]
    pub recursive: bool,
    /// Directory with a kustomization.yaml to build and check; may be repeated
    #[arg(short, long, value_name = "DIR", group = "manifests")]
    pub kustomize: Vec<PathBuf>,
    /// Check the files on their own, without querying a cluster
    #[arg(long, requires = "manifests")]
    pub alone: bool,
    /// Node that you plan to take down; repeat it for nodes that will be down together
    #[arg(long, value_name = "NAME", value_delimiter = ',', conflicts_with_all = ["manifests", "to"])]
    pub node: Vec<String>,
    /// Version to upgrade to: rook=VERSION, ceph=VERSION or ceph=IMAGE; may be given once for each
    #[arg(long, value_name = "PRODUCT=RELEASE", conflicts_with = "manifests")]
    pub to: Vec<To>,
    /// Whether `--timeout` was given, and so also limits the reading of files.
    #[arg(skip)]
    pub has_timeout: bool,
}

/// Flags of `probe`. With none, it tests from existing pods and creates nothing.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Probe")]
pub struct Probe {
    /// Test from temporary pods on the storage nodes: before Rook is installed, or where no daemon runs
    #[arg(long, group = "creates")]
    pub create: bool,
    /// Provision, mount, write, read, expand, snapshot, restore and delete a volume of each StorageClass, or of this one; also buckets
    #[arg(long, value_name = "CLASS", group = "creates")]
    pub storage: Option<Option<String>>,
    /// Use the volume or bucket from every node, one after another
    #[arg(long, requires = "storage", conflicts_with = "create")]
    pub every_node: bool,
    /// Use it from this node, as after a reboot
    #[arg(long, value_name = "NAME", requires = "storage", conflicts_with_all = ["create", "every_node"])]
    pub node: Option<String>,
    /// CephCluster manifest that has not been applied yet; may be repeated
    #[arg(short, long, value_name = "PATH", requires = "create", conflicts_with = "storage")]
    pub filename: Vec<PathBuf>,
    /// Create nothing: show what would be created (client), or also validate it on the server (server)
    #[arg(long, value_name = "MODE", value_enum, num_args = 0..=1, require_equals = true,
        default_missing_value = "client", requires = "creates")]
    pub dry_run: Option<DryRun>,
    /// Do not prompt before creating or deleting pods
    #[arg(short, long)]
    pub yes: bool,
    /// Delete what a killed probe left behind
    #[arg(long, conflicts_with = "creates")]
    pub clean: bool,
}

/// Flags of `publish`.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Publication")]
pub struct Publish {
    /// ConfigMap for the report; the namespace defaults to that of the pod or the context
    #[arg(long, value_name = "[NAMESPACE/]NAME", default_value = crate::publish::NAME)]
    pub configmap: Place,
    /// Also write the metrics to this file, for the node exporter's textfile collector
    #[arg(long, value_name = "PATH")]
    pub metrics_file: Option<PathBuf>,
    /// Also push the metrics to this Pushgateway: http(s)://HOST[:PORT], optionally with your own /metrics/job/… path
    #[arg(long, value_name = "URL")]
    pub push: Option<Gateway>,
}

/// Flags of `manifests`. The CephCluster's namespace comes from -n (default: rook-ceph).
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Manifests")]
pub struct Manifests {
    /// Namespace to run in; defaults to the CephCluster's
    #[arg(long, value_name = "NAMESPACE")]
    pub into: Option<String>,
    /// Also print this Namespace
    #[arg(long)]
    pub create_namespace: bool,
    /// Schedule in cron syntax
    #[arg(long, value_name = "CRON", default_value = "*/15 * * * *", value_parser = schedule)]
    pub schedule: String,
    /// Container image, built from .ci/Containerfile
    #[arg(long, value_name = "IMAGE", default_value = concat!("rookdoctor:", env!("CARGO_PKG_VERSION")))]
    pub image: String,
    /// Also allow querying Ceph (pods/exec); this gives access to the keyrings in those pods
    #[arg(long)]
    pub exec: bool,
    /// Also allow reading the logs of applications in all namespaces, where errors about their volumes show
    #[arg(long)]
    pub app_logs: bool,
    /// Additional namespace where Multus, whereabouts, Kube-OVN or CSI runs (e.g. openshift-multus); may be repeated
    #[arg(long, value_name = "NAMESPACE")]
    pub also: Vec<String>,
    /// Push the metrics to this Pushgateway
    #[arg(long, value_name = "URL")]
    pub push: Option<Gateway>,
    /// Write the metrics to this directory (a hostPath) on --node, for its node exporter
    #[arg(long, value_name = "PATH", requires = "node")]
    pub textfile_folder: Option<String>,
    /// Node to run on, with --textfile-folder
    #[arg(long, value_name = "NAME", requires = "textfile_folder")]
    pub node: Option<String>,
    /// Port that the API server itself listens on
    #[arg(long, value_name = "N", default_value_t = 6443)]
    pub api_port: u16,
    /// PriorityClass of the pod
    #[arg(long, value_name = "NAME")]
    pub priority_class: Option<String>,
    /// Print a `guard` Deployment and its roles instead, to fix these findings unattended
    #[arg(long, value_name = "CODE", value_delimiter = ',',
        conflicts_with_all = ["alerts", "app_logs", "dashboard", "exec", "schedule", "textfile_folder"])]
    pub guard: Vec<String>,
    /// With --guard: change nothing, only report what would be done
    #[arg(long, requires = "guard")]
    pub dry_run: bool,
    #[command(flatten)]
    pub care: Care,
    /// Print a PrometheusRule instead: alerts that name the root cause, for metrics of this --schedule
    #[arg(long, conflicts_with_all = ["dashboard", "kustomize"])]
    pub alerts: bool,
    /// Print a Grafana dashboard to import instead
    #[arg(long, conflicts_with = "kustomize")]
    pub dashboard: bool,
    /// Write one file per object and a kustomization.yaml to this new directory instead
    #[arg(long, value_name = "DIR")]
    pub kustomize: Option<PathBuf>,
}

/// Flags of `guard`.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Guard")]
pub struct Guard {
    /// Checks whose findings may be fixed, by code or name: OVN007,NET002
    #[arg(id = "guard", long = "allow", value_name = "CODE", value_delimiter = ',', required = true)]
    pub allow: Vec<String>,
    /// Change nothing: only report what would be done
    #[arg(long)]
    pub dry_run: bool,
    #[command(flatten)]
    pub care: Care,
    /// Write metrics to this file, for the node exporter's textfile collector
    #[arg(long, value_name = "PATH")]
    pub metrics_file: Option<PathBuf>,
    /// Push metrics to this Pushgateway: http(s)://HOST[:PORT], optionally with your own /metrics/job/… path
    #[arg(long, value_name = "URL")]
    pub push: Option<Gateway>,
}

/// The policy of a guard.
#[derive(Clone, Debug, Args)]
pub struct Care {
    /// How long a fault must persist before it is fixed
    #[arg(long, value_name = "TIME", default_value = "5m", value_parser = span, requires = "guard")]
    pub after: Duration,
    /// Minimum interval between fixes
    #[arg(long, value_name = "TIME", default_value = "15m", value_parser = span, requires = "guard")]
    pub every: Duration,
    /// Maximum number of fixes in 24 hours
    #[arg(long, value_name = "N", default_value_t = 3, requires = "guard")]
    pub per_day: usize,
    /// Apply fixes only in this time window, in UTC: 22:00-06:00
    #[arg(long, value_name = "HH:MM-HH:MM", default_value_t = Hours::ALL_DAY, requires = "guard")]
    pub hours: Hours,
}

impl Care {
    pub fn policy(&self) -> Policy {
        let Self { after, every, per_day, hours } = *self;
        Policy { after, every, per_day, hours }
    }
}

/// What a schema describes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum SchemaOf {
    #[default]
    Diagnose,
    Watch,
}

/// Flags of `watch`.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Watch")]
pub struct Watch {
    /// Keep watching when nothing is in progress, until --timeout or Ctrl-C
    #[arg(short, long)]
    pub follow: bool,
}

/// Flags of `serve`.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Serve")]
pub struct Serve {
    /// Bundle to serve: anything that --bundle accepts
    #[arg(value_name = "BUNDLE")]
    pub recording: Option<PathBuf>,
    /// Port to listen on at 127.0.0.1; 0 picks a free port
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub port: u16,
    /// Write the kubeconfig to this file instead of stdout
    #[arg(short, long, value_name = "KUBECONFIG")]
    pub file: Option<PathBuf>,
}

/// Flags of `fix`.
#[derive(Clone, Debug, Args)]
#[command(args_conflicts_with_subcommands = true, next_help_heading = "Fix")]
pub struct Fix {
    /// A check code or name (OVN007, stale-after-reboot), or a finding id; omit it to go through all root causes, or to
    /// list the available fixes if there is no terminal
    #[arg(value_name = "CODE|NAME|ID")]
    pub check: Option<String>,
    /// Fix only the finding for this object
    #[arg(long, value_name = "KIND/NAME", requires = "check")]
    pub object: Option<String>,
    /// Change nothing: show what would be done (client), or also validate it on the server (server)
    #[arg(long, value_name = "MODE", value_enum, num_args = 0..=1, require_equals = true,
        default_missing_value = "client", requires = "check")]
    pub dry_run: Option<DryRun>,
    /// Do not prompt for confirmation; a plan with hazards also needs --set accept=NAME
    #[arg(short, long)]
    pub yes: bool,
    /// Print the plan as a shell script instead of applying it
    #[arg(long, requires = "check", conflicts_with_all = ["yes", "dry_run"])]
    pub script: bool,
    /// Make the change in this checkout's Helm values or manifests, and not in the cluster; never commits
    #[arg(long, value_name = "DIR", requires = "check", conflicts_with = "script")]
    pub repo: Option<PathBuf>,
    /// Answer a question that only you can, such as maintenance=no or choice=roll-back; repeat it for several. With several findings,
    /// write CODE:NAME=VALUE
    #[arg(long, value_name = "NAME=VALUE", value_parser = answer)]
    pub set: Vec<(String, String)>,
    /// Fix one root cause after another, until the cluster is healthy or a person is needed; the default in a terminal
    #[arg(long, conflicts_with = "check")]
    pub all: bool,
    /// Whether `--timeout` was given, and so also limits the steps and the verification.
    #[arg(skip)]
    pub has_timeout: bool,
    #[command(subcommand)]
    pub action: Option<FixAction>,
}

fn answer(text: &str) -> Result<(String, String), String> {
    let (name, value) = text.split_once('=').ok_or("write NAME=VALUE, such as maintenance=no")?;
    Ok((name.to_owned(), value.to_owned()))
}

/// Flags of `capture`.
///
/// Read-only: creates no pods and reads no value of a Secret. `--bundle` reads the bundle on any machine, and gives the same
/// diagnosis as the live cluster did.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Capture")]
pub struct Capture {
    /// Output path: a .tar.gz, .tgz or .tar, any other name for a directory, or - for stdout; defaults to a .tar.gz
    /// in the current directory, named after the cluster and the time
    #[arg(short, long, value_name = "PATH")]
    pub file: Option<PathBuf>,
    /// Also capture data for manual review: all Rook, CSI, Multus and Kube-OVN objects, logs of all related
    /// containers (20,000 lines or 4 MiB each, 512 MiB in total), and all Ceph output; 2 GiB at most
    #[arg(long)]
    pub all: bool,
    /// With --all: how far back to collect logs, beyond the 2,000 lines per log that a diagnosis reads
    #[arg(long, value_name = "TIME", default_value = "24h", value_parser = duration)]
    pub since: Duration,
    /// Also replace addresses and the names of hosts, namespaces and users; the name mapping is saved next to the
    /// file: keep it private
    #[arg(long)]
    pub anonymize: bool,
    /// For a public issue: implies --anonymize, and also writes a Markdown report (.md) to paste
    #[arg(long)]
    pub for_issue: bool,
    /// Overwrite an existing bundle
    #[arg(long)]
    pub overwrite: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum DryRun {
    Client,
    Server,
}

#[derive(Clone, Debug, Subcommand)]
pub enum FixAction {
    /// List past fixes
    History,
    /// Roll back the changes made by a fix
    Undo {
        /// Id of the fix, or a prefix of it
        id: String,
        /// Do not prompt for confirmation
        #[arg(short, long)]
        yes: bool,
    },
    /// Run the remaining steps of an unfinished fix
    Finish {
        /// Id of the fix, or a prefix of it
        id: String,
        /// Do not prompt for confirmation
        #[arg(short, long)]
        yes: bool,
    },
}

/// Arguments of `diff`. The exit status reflects findings that are new or worse.
#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Comparison")]
pub struct Diff {
    /// Earlier state: a bundle, or a report from `-o json` or `-o yaml` (- for stdin)
    #[arg(value_name = "OLD")]
    pub old: PathBuf,
    /// Later state; defaults to the live cluster
    #[arg(value_name = "NEW")]
    pub new: Option<PathBuf>,
}

/// Five fields, or a name such as `@hourly`. Whether the numbers make sense the API server says.
fn schedule(text: &str) -> Result<String, String> {
    let is_cron = |field: &str| field.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"*/,-?".contains(&byte));
    let fields: Vec<&str> = text.split(' ').collect();
    let is_name = text.strip_prefix('@').is_some_and(|name| name.bytes().all(|byte| byte.is_ascii_lowercase()));
    let is_correct = is_name || (fields.len() == 5 && fields.iter().all(|field| !field.is_empty() && is_cron(field)));
    if is_correct {
        Ok(text.to_owned())
    } else {
        Err("it is not a schedule such as \"*/15 * * * *\" or @hourly".into())
    }
}
