//! The flags that commands share: which cluster, what to ask it, and what to print.

use std::path::PathBuf;
use std::time::Duration;

use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::{Args, ValueEnum, ValueHint};

use super::time::{NO_LIMIT, duration};
use crate::facts::live::Options;
use crate::lang::Lang;
use crate::page::Page;
use crate::report::FailOn;
use crate::report::human::Look;
use crate::screen::{Color, Screen};
use crate::shell::Aim;

/// Which cluster, and how to reach it.
#[derive(Clone, Args)]
#[command(next_help_heading = "Cluster")]
pub struct Source {
    /// Only CephClusters in this namespace (default: all namespaces)
    #[arg(short, long, global = true, value_name = "NAME")]
    pub namespace: Option<String>,
    /// CephClusters in all namespaces (the default)
    #[arg(short = 'A', long, global = true)]
    pub all_namespaces: bool,
    /// Only the CephCluster with this name
    #[arg(long, global = true, value_name = "NAME")]
    pub cluster_name: Option<String>,
    /// Namespace of the Rook operator (default: auto-detected)
    #[arg(long, global = true, value_name = "NAME")]
    pub operator_namespace: Option<String>,
    /// Diagnose a bundle: a directory, an archive, or pasted command output (- for stdin)
    #[arg(long, global = true, value_name = "PATH")]
    pub bundle: Option<PathBuf>,
    /// Overall timeout (30s, 2m; 0 for none; 10m for `capture` and --wait); data not read in time is unknown
    #[arg(long, global = true, value_name = "TIME", default_value = "60s", value_parser = duration)]
    pub timeout: Duration,
    /// Do not read the logs of applications, where errors about their volumes would show
    #[arg(long, global = true)]
    pub no_app_logs: bool,

    #[command(flatten)]
    pub connection: Connection,
}

impl Source {
    /// How to reach the cluster.
    pub fn options(&self) -> Options {
        let connection = &self.connection;
        Options {
            kubeconfig: connection.kubeconfig.clone(),
            context: connection.context.clone(),
            cluster: connection.cluster.clone(),
            user: connection.user.clone(),
            server: connection.server.clone(),
            certificate_authority: connection.certificate_authority.clone(),
            insecure_skip_tls_verify: connection.insecure_skip_tls_verify,
            tls_server_name: connection.tls_server_name.clone(),
            client_certificate: connection.client_certificate.clone(),
            client_key: connection.client_key.clone(),
            token: connection.token.clone(),
            username: connection.username.clone(),
            password: connection.password.clone(),
            as_: connection.as_user.clone(),
            as_uid: connection.as_uid.clone(),
            as_group: connection.as_group.clone(),
            namespace: self.namespace.clone(),
            request_timeout: connection.request_timeout.filter(|time| *time < NO_LIMIT),
            timeout: Some(self.timeout),
            never_ask: false,
            no_exec: false,
            no_app_logs: self.no_app_logs,
        }
    }
}

/// kubectl's own connection flags. Holds a token, so it is never printed.
#[derive(Clone, Default, Args)]
#[command(next_help_heading = "Connection")]
pub struct Connection {
    /// Path to the kubeconfig file
    #[arg(long, global = true, value_name = "PATH")]
    pub kubeconfig: Option<PathBuf>,
    /// Kubeconfig context to use
    #[arg(long, global = true, value_name = "NAME")]
    pub context: Option<String>,
    /// Comma-separated contexts to diagnose at once: one report each, plus a summary table. `diagnose` only
    #[arg(long, global = true, value_name = "LIST", value_delimiter = ',')]
    pub contexts: Vec<String>,
    /// Kubeconfig cluster to use
    #[arg(long, global = true, value_name = "NAME")]
    pub cluster: Option<String>,
    /// Kubeconfig user to use
    #[arg(long, global = true, value_name = "NAME")]
    pub user: Option<String>,
    /// Address of the API server
    #[arg(short, long, global = true, value_name = "URL")]
    pub server: Option<String>,
    /// CA certificate file for the API server
    #[arg(long, global = true, value_name = "PATH")]
    pub certificate_authority: Option<PathBuf>,
    /// Server name to verify the API server's certificate against
    #[arg(long, global = true, value_name = "NAME")]
    pub tls_server_name: Option<String>,
    /// Do not verify the API server's certificate
    #[arg(long, global = true)]
    pub insecure_skip_tls_verify: bool,
    /// Client certificate for TLS
    #[arg(long, global = true, value_name = "PATH")]
    pub client_certificate: Option<PathBuf>,
    /// Client key for TLS
    #[arg(long, global = true, value_name = "PATH")]
    pub client_key: Option<PathBuf>,
    /// Bearer token
    #[arg(long, global = true, value_name = "TOKEN")]
    pub token: Option<String>,
    /// Username for basic authentication
    #[arg(long, global = true, value_name = "NAME")]
    pub username: Option<String>,
    /// Password for basic authentication
    #[arg(long, global = true, value_name = "PASSWORD")]
    pub password: Option<String>,
    /// User to impersonate
    #[arg(long = "as", global = true, value_name = "USER")]
    pub as_user: Option<String>,
    /// UID to impersonate
    #[arg(long, global = true, value_name = "UID")]
    pub as_uid: Option<String>,
    /// Group to impersonate; may be repeated
    #[arg(long, global = true, value_name = "GROUP")]
    pub as_group: Vec<String>,
    /// Timeout for a single request (10s; 0 for the default)
    #[arg(long, global = true, value_name = "TIME", value_parser = duration)]
    pub request_timeout: Option<Duration>,
}

impl Connection {
    /// The flags that make a printed command reach the same cluster as the same user. It holds no secret.
    pub fn aim(&self) -> Aim {
        let Self {
            kubeconfig,
            context,
            cluster,
            user,
            server,
            certificate_authority,
            tls_server_name,
            insecure_skip_tls_verify,
            client_certificate,
            client_key,
            token,
            username,
            password,
            as_user,
            as_uid,
            as_group,
            contexts: _,
            request_timeout: _,
        } = self.clone();
        let path = |path: Option<PathBuf>| path.map(|it| it.display().to_string());
        let flags = [
            ("--kubeconfig", path(kubeconfig)),
            ("--context", context),
            ("--cluster", cluster),
            ("--user", user),
            ("--server", server.as_deref().map(without_user)),
            ("--certificate-authority", path(certificate_authority)),
            ("--tls-server-name", tls_server_name),
            ("--client-certificate", path(client_certificate)),
            ("--client-key", path(client_key)),
            ("--username", username),
            ("--as", as_user),
            ("--as-uid", as_uid),
        ];
        let flags = flags.into_iter().filter_map(|(flag, value)| Some((flag, value?)));
        let mut aim = Aim::new(flags.chain(as_group.into_iter().map(|it| ("--as-group", it))));
        if insecure_skip_tls_verify {
            aim.add_switch("--insecure-skip-tls-verify");
        }
        for (flag, variable, value) in [("--token", "KUBE_TOKEN", token), ("--password", "KUBE_PASSWORD", password)] {
            if value.is_some() {
                aim.add_secret(flag, variable);
            }
        }
        aim
    }

    /// The same connection to this context.
    pub(crate) fn in_context(&self, context: Option<String>) -> Self {
        Self { context, ..self.clone() }
    }

    /// The names of the flags that were given.
    pub(super) fn given_flags(&self) -> impl Iterator<Item = &'static str> {
        [
            (self.kubeconfig.is_some(), "--kubeconfig"),
            (self.context.is_some(), "--context"),
            (!self.contexts.is_empty(), "--contexts"),
            (self.cluster.is_some(), "--cluster"),
            (self.user.is_some(), "--user"),
            (self.server.is_some(), "--server"),
            (self.certificate_authority.is_some(), "--certificate-authority"),
            (self.tls_server_name.is_some(), "--tls-server-name"),
            (self.insecure_skip_tls_verify, "--insecure-skip-tls-verify"),
            (self.client_certificate.is_some(), "--client-certificate"),
            (self.client_key.is_some(), "--client-key"),
            (self.token.is_some(), "--token"),
            (self.username.is_some(), "--username"),
            (self.password.is_some(), "--password"),
            (self.as_user.is_some(), "--as"),
            (self.as_uid.is_some(), "--as-uid"),
            (!self.as_group.is_empty(), "--as-group"),
            (self.request_timeout.is_some(), "--request-timeout"),
        ]
        .into_iter()
        .filter_map(|(given, flag)| given.then_some(flag))
    }

    /// The first flag that would be wrong for another context: an address, a user or credentials.
    pub(crate) fn flag_of_one_cluster(&self) -> Option<&'static str> {
        let of_any = ["--kubeconfig", "--context", "--contexts", "--insecure-skip-tls-verify", "--request-timeout"];
        let of_impersonation = ["--as", "--as-uid", "--as-group"];
        self.given_flags().find(|flag| !of_any.contains(flag) && !of_impersonation.contains(flag))
    }
}

/// A URL without its `user:password@`.
fn without_user(url: &str) -> String {
    let (scheme, rest) = url.split_at(url.find("://").map_or(0, |at| at + "://".len()));
    let authority = rest.split('/').next().unwrap_or(rest);
    format!("{scheme}{}", &rest[authority.rfind('@').map_or(0, |at| at + 1)..])
}

/// What to ask, and what counts as failure. Only for `diagnose`.
#[derive(Clone, Args)]
#[command(next_help_heading = "Diagnosis")]
pub struct Choice {
    /// Use a built-in example cluster; `examples` lists them
    #[arg(long, global = true, value_name = "NAME")]
    pub example: Option<String>,
    /// Run only these checks: comma-separated codes, names or areas
    #[arg(long, global = true, value_name = "LIST", value_delimiter = ',')]
    pub only: Vec<String>,
    /// Skip these checks
    #[arg(long, global = true, value_name = "LIST", value_delimiter = ',')]
    pub skip: Vec<String>,
    /// Repeat until the cluster is healthy or --timeout expires
    #[arg(long, global = true)]
    pub wait: bool,
    /// Suppressions file, in addition to the cluster's ConfigMap rookdoctor-suppressions
    #[arg(long, global = true, value_name = "PATH")]
    pub suppressions: Option<PathBuf>,
    /// Directory of your own facts in YAML, in addition to the built-in ones
    #[arg(long, global = true, value_name = "DIR", env = "ROOKDOCTOR_KNOWLEDGE", hide_env_values = true)]
    // Accepts an empty value, so that an empty variable counts as unset.
    #[arg(value_parser = OsStringValueParser::new().map(PathBuf::from), value_hint = ValueHint::DirPath)]
    pub knowledge: Option<PathBuf>,
    /// Lowest severity that affects the exit status: warning (default), critical, never
    #[arg(long, global = true, value_name = "SEVERITY", hide_possible_values = true)]
    pub fail_on: Option<FailOn>,
    /// Also print a timeline: events, restarts, boots, health and log lines, and where the problem began
    #[arg(long, global = true)]
    pub timeline: bool,
    /// Do not exec into pods: Ceph is not queried, and its health comes from the CephCluster status
    #[arg(long, global = true)]
    pub no_exec: bool,
    /// The Prometheus for `why alert/NAME` and `capture`; default: the cluster's, through the API server
    #[arg(long, global = true, value_name = "URL", value_parser = crate::endpoint::parse)]
    pub prometheus: Option<http::Uri>,
}

#[derive(Clone, Args)]
#[command(next_help_heading = "Output")]
pub struct Output {
    /// Output format: human, json, yaml; for some commands markdown, html, junit, prometheus, sarif
    #[arg(short, long, global = true, value_name = "FORMAT", value_enum, default_value_t, hide_possible_values = true)]
    pub output: Format,
    /// Write to this file instead of stdout
    #[arg(long, global = true, value_name = "PATH")]
    pub output_file: Option<PathBuf>,
    /// Report language: en or zh (Simplified Chinese); defaults to the locale
    #[arg(long, global = true, value_name = "LANGUAGE", value_enum, hide_possible_values = true)]
    pub lang: Option<Lang>,
    /// Show everything: all evidence, all consequences, every check, tables of devices and ports
    #[arg(short, long, global = true)]
    pub verbose: bool,
    /// Print only a one-line verdict
    #[arg(short, long, global = true)]
    pub quiet: bool,
    /// When to use color
    #[arg(long, global = true, value_name = "WHEN", value_enum, default_value_t)]
    pub color: Color,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Format {
    #[default]
    Human,
    Json,
    Yaml,
    /// For tickets and chat
    Markdown,
    /// For tickets and browsers: one self-contained page
    Html,
    /// For CI systems: one test suite per area
    Junit,
    /// For the node exporter's textfile collector
    Prometheus,
    /// For code-scanning views
    Sarif,
}

impl Output {
    pub(crate) fn look(&self, screen: &Screen) -> Look {
        Look { width: screen.width, verbose: self.verbose, quiet: self.quiet }
    }

    /// An empty page for a screen, or for a ticket.
    pub(crate) fn page(&self, screen: &Screen) -> Page {
        if self.output == Format::Markdown { Page::markdown() } else { Page::new(screen.width) }
    }

    /// What the output is told in: programs get English.
    pub fn language(&self, screen: &Screen) -> Lang {
        match self.output {
            Format::Human | Format::Markdown | Format::Html => {
                self.lang.unwrap_or_else(|| Lang::of_environment(screen.unicode()))
            }
            _ => Lang::English,
        }
    }
}

/// Who completes the command line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Shell {
    /// For `kubectl-rookdoctor` in bash
    Bash,
    /// For `kubectl-rookdoctor` in zsh
    Zsh,
    /// For `kubectl-rookdoctor` in fish
    Fish,
    /// For `kubectl-rookdoctor` in PowerShell
    Powershell,
    /// For `kubectl rookdoctor`, in any shell with kubectl completion
    Kubectl,
    /// For k9s: plugins that explain why the selected pod, PVC or node is unhealthy
    K9s,
}
