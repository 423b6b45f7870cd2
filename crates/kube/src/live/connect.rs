//! From kubectl's flags and files to a connection, and if there is none, at which stage it failed.

use std::error::Error;
use std::io::IsTerminal;
use std::path::{Path, PathBuf};
use std::pin::pin;
use std::time::{Duration, Instant};

use futures::future::{Either, select};
use http::StatusCode;
use kube::Config;
use kube::config::{
    AuthInfo, Cluster, Context, ExecInteractiveMode, KubeConfigOptions, Kubeconfig, NamedCluster, NamedContext,
};
use serde::Deserialize;

use super::api::{Api, Failure, Get, chain, login_failure, one_line, sources};
use super::connection::Connection;
use super::{Limits, Live, credentials, in_cluster, proxy};
use crate::facts::NO_VERSION;

/// Longer than any request of ours may take: a second line of defence below the limits of each request.
const SILENCE_AT_MOST: Duration = Duration::from_secs(90);

/// For TCP and TLS together; longer than a handshake over a satellite takes.
const CONNECT_AT_MOST: Duration = Duration::from_secs(10);

/// How to reach the cluster: kubectl's connection flags. Holds a token, so it is never printed.
#[derive(Clone, Default)]
pub struct Options {
    pub kubeconfig: Option<PathBuf>,
    pub context: Option<String>,
    pub cluster: Option<String>,
    pub user: Option<String>,
    pub server: Option<String>,
    pub certificate_authority: Option<PathBuf>,
    pub insecure_skip_tls_verify: bool,
    pub tls_server_name: Option<String>,
    pub client_certificate: Option<PathBuf>,
    pub client_key: Option<PathBuf>,
    pub token: Option<String>,
    pub username: Option<String>,
    pub password: Option<String>,
    pub as_: Option<String>,
    pub as_uid: Option<String>,
    pub as_group: Vec<String>,
    /// Overrides the namespace of the context.
    pub namespace: Option<String>,
    /// The time for one request; by default 15 s, and 30 s for a page of a list.
    pub request_timeout: Option<Duration>,
    /// The time for the whole run, by default a minute.
    pub timeout: Option<Duration>,
    /// Credential plugins must not prompt or write to the terminal.
    pub never_ask: bool,
    /// Run no commands in pods.
    pub no_exec: bool,
    /// The logs of applications are not read.
    pub no_app_logs: bool,
}

/// The names in a kubeconfig.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Known {
    pub contexts: Vec<String>,
    pub clusters: Vec<String>,
    pub users: Vec<String>,
}

/// Valid values for `--context`, `--cluster` and `--user`. Only reads files.
pub fn known(kubeconfig: Option<&Path>) -> Result<Known, ConnectError> {
    let options = Options { kubeconfig: kubeconfig.map(Path::to_owned), ..Options::default() };
    let Some(merged) = merged(&kubeconfigs(&options))? else { return Ok(Known::default()) };
    Ok(Known {
        contexts: merged.contexts.into_iter().map(|named| named.name).collect(),
        clusters: merged.clusters.into_iter().map(|named| named.name).collect(),
        users: merged.auth_infos.into_iter().map(|named| named.name).collect(),
    })
}

/// The files that are read for these options, and the context that is meant; none in a pod, which has no kubeconfig.
pub fn chosen(options: &Options) -> (Vec<PathBuf>, Option<String>) {
    let mut paths = kubeconfigs(options);
    paths.retain(|path| path.exists());
    let current = || merged(&paths).ok().flatten().and_then(|merged| merged.current_context);
    let context = options.context.clone().or_else(current);
    (paths, context)
}

/// The stage at which connecting failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConnectError {
    #[error("no kubeconfig was found ({0})")]
    NoKubeconfig(String),
    #[error("the kubeconfig cannot be used: {0}")]
    Kubeconfig(String),
    #[error("the credentials plugin failed: {0}")]
    Credentials(String),
    #[error("no connection to {server}: {reason}")]
    Connection { server: String, reason: String },
    #[error("TLS with {server} failed: {reason}")]
    Tls { server: String, reason: String },
    #[error("{server} does not accept the credentials: {reason}")]
    Authentication { server: String, reason: String },
    #[error("{server} does not answer as a Kubernetes API server does: {reason}")]
    NotKubernetes { server: String, reason: String },
}

impl ConnectError {
    /// The stage in one word or two.
    pub fn stage(&self) -> &'static str {
        match self {
            Self::NoKubeconfig(_) | Self::Kubeconfig(_) => "kubeconfig",
            Self::Credentials(_) => "credentials plugin",
            Self::Connection { .. } => "connection",
            Self::Tls { .. } => "TLS",
            Self::Authentication { .. } => "authentication",
            Self::NotKubernetes { .. } => "API",
        }
    }

    /// Whether the same may succeed later with nothing changed here: a server restarts, a network comes back.
    pub fn may_pass(&self) -> bool {
        !matches!(self, Self::NoKubeconfig(_) | Self::Kubeconfig(_) | Self::Credentials(_))
    }

    /// The next step.
    pub fn next_step(&self) -> &'static str {
        match self {
            Self::NoKubeconfig(_) => "name a kubeconfig with --kubeconfig or KUBECONFIG",
            Self::Kubeconfig(_) => "see what kubectl makes of it: kubectl config get-contexts; kubectl config view",
            Self::Credentials(_) => "log in again with the plugin's own tool, then try: kubectl version",
            Self::Connection { .. } => {
                "check VPN, proxy and firewall between here and the server, then try: kubectl version"
            }
            Self::Tls { .. } => {
                "compare the kubeconfig's certificate authority and server name with the server's certificate: \
                 kubectl config view --minify; kubectl version"
            }
            Self::Authentication { .. } => "renew the token or certificate of this user, then try: kubectl auth whoami",
            Self::NotKubernetes { .. } => "check the server's address in the kubeconfig: kubectl cluster-info",
        }
    }
}

/// Connects and queries the server version, which detects an unresponsive cluster.
pub async fn connect(options: &Options) -> Result<Live, ConnectError> {
    let (mut live, server) = unproved(options).await?;
    live.version = server_version(&live.api, &server, live.limits.small).await?;
    Ok(live)
}

/// The same, for read-heavy callers: discovery runs alongside the version query, which saves a round trip and leaves
/// connections open.
pub async fn connect_to_read(options: &Options) -> Result<Live, ConnectError> {
    /// Time allowed for the other responses, if the first was faster.
    const BESIDE: Duration = Duration::from_millis(500);
    let (mut live, server) = unproved(options).await?;
    let begun = Instant::now();
    let version = {
        let version = pin!(server_version(&live.api, &server, live.limits.small));
        match select(version, pin!(live.discovered())).await {
            Either::Left((version, served)) => {
                let version = version?;
                // Late queries are repeated when their result is needed.
                let _ = tokio::time::timeout(begun.elapsed().max(BESIDE), served).await;
                version
            }
            Either::Right((_, version)) => version.await?,
        }
    };
    live.version = version;
    Ok(live)
}

/// An untested connection and the server's address.
async fn unproved(options: &Options) -> Result<(Live, String), ConnectError> {
    let limits = Limits::new(options);
    let (context, config) = configure(options, &limits).await?;
    let server = config.cluster_url.to_string();
    let own_namespace = config.default_namespace.clone();
    let api = Api::new(open(config, limits.run).await?, !options.no_exec);
    Ok((Live::new(api, context, own_namespace, options), server))
}

/// The context's name and configuration.
async fn configure(options: &Options, limits: &Limits) -> Result<(String, Config), ConnectError> {
    let paths = kubeconfigs(options);
    let (context, mut config) = match merged(&paths)? {
        Some(kubeconfig) => resolve(kubeconfig, options).await?,
        None if options.kubeconfig.is_some() => return Err(not_found(&paths, "no such file")),
        // An explicit server overrides the in-cluster configuration.
        None if options.server.is_some() => resolve(Kubeconfig::default(), options).await?,
        None => {
            let of_pod = in_cluster::kubeconfig(Path::new(in_cluster::DIRECTORY), |name| std::env::var(name).ok());
            resolve(of_pod.map_err(|why| not_found(&paths, &why))?, options).await?
        }
    };
    config.connect_timeout = Some(limits.small.min(CONNECT_AT_MOST));
    config.read_timeout = Some(SILENCE_AT_MOST.max(limits.list));
    overrule_user(&mut config, options);
    if config.cluster_url.scheme_str() != Some("https") {
        remove_credentials(&mut config);
    } else if config.accept_invalid_certs && config.root_cert.as_ref().is_some_and(|it| !it.is_empty()) {
        let why = "a certificate authority and insecure-skip-tls-verify cannot be used together";
        return Err(ConnectError::Kubeconfig(why.into()));
    }
    Ok((context, config))
}

/// Like kubectl, it sends only the impersonation to a server without TLS, and runs no credentials plugin for it.
fn remove_credentials(config: &mut Config) {
    let AuthInfo { impersonate, impersonate_uid, impersonate_groups, impersonate_user_extra, .. } =
        std::mem::take(&mut config.auth_info);
    config.auth_info =
        AuthInfo { impersonate, impersonate_uid, impersonate_groups, impersonate_user_extra, ..AuthInfo::default() };
}

/// `--kubeconfig`, else the list in KUBECONFIG, else kubectl's own place.
fn kubeconfigs(options: &Options) -> Vec<PathBuf> {
    if let Some(path) = &options.kubeconfig {
        return vec![path.clone()];
    }
    let listed: Vec<PathBuf> = std::env::var_os("KUBECONFIG")
        .map(|list| std::env::split_paths(&list).filter(|path| !path.as_os_str().is_empty()).collect())
        .unwrap_or_default();
    if !listed.is_empty() {
        return listed;
    }
    std::env::home_dir().map(|home| home.join(".kube").join("config")).into_iter().collect()
}

/// The files as one, the first to name something winning; files that do not exist are skipped, as kubectl does.
fn merged(paths: &[PathBuf]) -> Result<Option<Kubeconfig>, ConnectError> {
    let broken = |path: &Path, error: &(dyn Error + 'static)| {
        ConnectError::Kubeconfig(format!("{}: {}", path.display(), chain(error)))
    };
    let mut merged: Option<Kubeconfig> = None;
    for path in paths.iter().filter(|path| path.exists()) {
        let mut next = Kubeconfig::read_from(path).map_err(|error| broken(path, &error))?;
        // `kubectl config unset current-context` leaves it so; the next file may name one.
        next.current_context = next.current_context.filter(|context| !context.is_empty());
        merged = Some(match merged {
            Some(first) => first.merge(next).map_err(|error| broken(path, &error))?,
            None => next,
        });
    }
    // kubectl takes a file that names nothing for none at all.
    Ok(merged.filter(|merged| !merged.contexts.is_empty() || !merged.clusters.is_empty()))
}

async fn resolve(mut kubeconfig: Kubeconfig, options: &Options) -> Result<(String, Config), ConnectError> {
    let named = options.context.clone().or_else(|| kubeconfig.current_context.clone());
    let Some(context) = named.or_else(|| without_context(&mut kubeconfig, options)) else {
        let known = known_contexts(&kubeconfig);
        return Err(ConnectError::Kubeconfig(format!("no current context; choose one with --context ({known})")));
    };
    if !kubeconfig.contexts.iter().any(|known| known.name == context) {
        let known = known_contexts(&kubeconfig);
        return Err(ConnectError::Kubeconfig(format!("there is no context {context} ({known})")));
    }
    overrule_cluster(&mut kubeconfig, options);
    let wanted = KubeConfigOptions {
        context: Some(context.clone()),
        cluster: options.cluster.clone(),
        user: options.user.clone(),
    };
    if let Some(user) = &options.user
        && !kubeconfig.auth_infos.iter().any(|known| &known.name == user)
    {
        return Err(ConnectError::Kubeconfig(format!("there is no user {user}")));
    }
    let proxy = proxy_of(&kubeconfig, &context, options);
    let config = Config::from_custom_kubeconfig(kubeconfig, &wanted).await;
    let config = config.map_err(|error| ConnectError::Kubeconfig(chain(&error)))?;
    if !matches!(config.cluster_url.scheme_str(), Some("http" | "https")) {
        return Err(ConnectError::Kubeconfig("the server's address must begin with https:// or http://".into()));
    }
    Ok((context, with_proxy(config, proxy)?))
}

/// `--cluster` or `--server` select the target without a context. Adds a context of that name, with the user from `--user`,
/// if any.
fn without_context(kubeconfig: &mut Kubeconfig, options: &Options) -> Option<String> {
    let name = options.cluster.clone().or_else(|| options.server.clone())?;
    if options.cluster.is_none() {
        let cluster = Some(Cluster::default());
        kubeconfig.clusters.push(NamedCluster { name: name.clone(), cluster, ..NamedCluster::default() });
    }
    let context = Context { cluster: name.clone(), ..Context::default() };
    kubeconfig.contexts.retain(|known| known.name != name);
    kubeconfig.contexts.push(NamedContext { name: name.clone(), context: Some(context), ..NamedContext::default() });
    Some(name)
}

/// The `proxy-url` of the cluster that will be used.
fn proxy_of(kubeconfig: &Kubeconfig, context: &str, options: &Options) -> Option<String> {
    let context = kubeconfig.contexts.iter().find(|known| known.name == context)?.context.as_ref()?;
    let cluster = options.cluster.as_ref().unwrap_or(&context.cluster);
    let cluster = kubeconfig.clusters.iter().find(|known| &known.name == cluster)?.cluster.as_ref()?;
    cluster.proxy_url.clone().filter(|proxy| !proxy.is_empty())
}

/// The kubeconfig's proxy, else the environment's.
fn with_proxy(mut config: Config, proxy: Option<String>) -> Result<Config, ConnectError> {
    let proxy = proxy.or_else(|| proxy::from_environment(&config.cluster_url, |name| std::env::var(name).ok()));
    let proxy = proxy.map(|proxy| proxy.parse()).transpose();
    config.proxy_url = proxy.map_err(|error| ConnectError::Kubeconfig(format!("proxy address: {error}")))?;
    Ok(config)
}

fn known_contexts(kubeconfig: &Kubeconfig) -> String {
    let names: Vec<&str> = kubeconfig.contexts.iter().map(|context| context.name.as_str()).collect();
    if names.is_empty() { "it has none".into() } else { one_line(&format!("it has {}", names.join(", "))) }
}

/// As client-go's `getCluster`. Only one cluster of the file is used, so the flags may be set on all of them.
fn overrule_cluster(kubeconfig: &mut Kubeconfig, options: &Options) {
    for cluster in kubeconfig.clusters.iter_mut().filter_map(|named| named.cluster.as_mut()) {
        let server = options.server.clone().or(cluster.server.take());
        cluster.server = server.map(|it| if it.contains("://") { it } else { format!("http://{it}") });
        if options.certificate_authority.is_some() || options.insecure_skip_tls_verify {
            cluster.certificate_authority = options.certificate_authority.as_ref().map(|it| it.display().to_string());
            cluster.certificate_authority_data = None;
            cluster.insecure_skip_tls_verify = Some(options.insecure_skip_tls_verify);
        }
        if options.tls_server_name.is_some() || options.server.is_some() {
            cluster.tls_server_name.clone_from(&options.tls_server_name);
        }
    }
}

fn overrule_user(config: &mut Config, options: &Options) {
    let user = &mut config.auth_info;
    if let Some(token) = &options.token {
        user.token = Some(token.clone().into());
        (user.exec, user.auth_provider, user.token_file) = (None, None, None);
        (user.username, user.password) = (None, None);
    }
    if let Some(name) = &options.username {
        user.username = Some(name.clone());
        (user.exec, user.auth_provider, user.token, user.token_file) = (None, None, None, None);
    }
    if let Some(password) = &options.password {
        user.password = Some(password.clone().into());
    }
    if let Some(path) = &options.client_certificate {
        user.client_certificate = Some(path.display().to_string());
        (user.client_certificate_data, user.exec) = (None, None);
    }
    if let Some(path) = &options.client_key {
        user.client_key = Some(path.display().to_string());
        user.client_key_data = None;
    }
    if let Some(name) = &options.as_ {
        user.impersonate = Some(name.clone());
    }
    if let Some(uid) = &options.as_uid {
        user.impersonate_uid = Some(uid.clone());
    }
    if !options.as_group.is_empty() {
        user.impersonate_groups = Some(options.as_group.clone());
    }
    // An interactive plugin writes stderr to the terminal. Without a terminal, stderr is captured and shown on failure.
    if let Some(exec) = &mut user.exec
        && (options.never_ask
            || (exec.interactive_mode != Some(ExecInteractiveMode::Always) && !std::io::stdin().is_terminal()))
    {
        exec.interactive_mode = Some(ExecInteractiveMode::Never);
    }
}

/// Opening a connection runs the credentials plugin, which blocks and may wait for a person.
async fn open(config: Config, limit: Duration) -> Result<Connection, ConnectError> {
    let plugin = credentials::plugin(&config.auth_info).map_or("the kubeconfig's auth provider", credentials::name);
    let late = ConnectError::Credentials(format!("{plugin} did not end within {} s", limit.as_secs()));
    let opened = tokio::time::timeout(limit, tokio::task::spawn_blocking(|| Connection::open(config))).await;
    opened.map_err(|_| late)?.map_err(|error| ConnectError::Credentials(one_line(&error.to_string())))?
}

/// `None` if the server responds without a version.
async fn server_version(api: &Api, server: &str, limit: Duration) -> Result<Option<String>, ConnectError> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Version {
        git_version: String,
    }
    let not_kubernetes = |reason| ConnectError::NotKubernetes { server: server.to_owned(), reason };
    match api.get(&Get::new("/version", limit)).await {
        Ok(body) => match serde_json::from_slice::<Version>(&body) {
            Ok(version) if version.git_version == NO_VERSION => Ok(None),
            Ok(version) => Ok(Some(one_line(&version.git_version))),
            Err(error) => Err(not_kubernetes(format!("/version: {error}"))),
        },
        Err(Failure::Refused { status: StatusCode::FORBIDDEN, .. }) => Ok(None),
        Err(failure) => Err(unreachable(server, failure)),
    }
}

fn unreachable(server: &str, failure: Failure) -> ConnectError {
    let server = server.to_owned();
    match failure {
        Failure::Refused { status: StatusCode::UNAUTHORIZED, message, .. } => {
            ConnectError::Authentication { server, reason: format!("401: {message}") }
        }
        Failure::Refused { status, message, .. } if status.is_server_error() || status.as_u16() == 429 => {
            ConnectError::Connection { server, reason: format!("{}: {message}", status.as_u16()) }
        }
        Failure::Refused { status, message, .. } => {
            ConnectError::NotKubernetes { server, reason: format!("{}: {message}", status.as_u16()) }
        }
        Failure::Lost(error) => lost(server, error.as_ref()),
        Failure::Timeout => ConnectError::Connection { server, reason: "no response in time".into() },
        Failure::TooLarge => ConnectError::NotKubernetes { server, reason: "an endless answer".into() },
    }
}

fn lost(server: String, error: &(dyn Error + 'static)) -> ConnectError {
    if let Some(login) = login_failure(error) {
        return ConnectError::Credentials(login);
    }
    // The TLS library reports a bad handshake as invalid data on the connection.
    let tls = sources(error).filter_map(|error| error.downcast_ref::<std::io::Error>());
    let tls = tls.map(std::io::Error::kind).any(|kind| kind == std::io::ErrorKind::InvalidData);
    let reason = chain(error);
    if tls { ConnectError::Tls { server, reason } } else { ConnectError::Connection { server, reason } }
}

fn not_found(paths: &[PathBuf], reason: &str) -> ConnectError {
    let paths: Vec<String> = paths.iter().map(|path| path.display().to_string()).collect();
    ConnectError::NoKubeconfig(one_line(&format!("looked at {}; {reason}", paths.join(", "))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kubeconfigs_are_merged_and_absent_ones_skipped() {
        let directory = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| {
            let path = directory.path().join(name);
            std::fs::write(&path, text).unwrap();
            path
        };
        let config = |context: &str| {
            format!("{{current-context: {context}, contexts: [{{name: {context}, context: {{cluster: c}}}}]}}")
        };
        let paths = [directory.path().join("absent"), write("one", &config("lab")), write("two", &config("prod"))];
        let both = merged(&paths).unwrap().unwrap();
        assert_eq!(both.current_context.as_deref(), Some("lab"), "the first file wins");
        assert_eq!(known_contexts(&both), "it has lab, prod");
        assert!(merged(&[write("empty", "")]).unwrap().is_none() && merged(&paths[..1]).unwrap().is_none());
        let unset = write("unset", r#"{current-context: "", clusters: [{name: c}]}"#);
        let next = merged(&[unset, write("next", &config("lab"))]).unwrap().unwrap();
        assert_eq!(next.current_context.as_deref(), Some("lab"), "an empty one is none");
        let broken = merged(&[write("broken", "contexts: [")]).unwrap_err();
        assert!(matches!(broken, ConnectError::Kubeconfig(text) if text.contains("broken: ")));
    }
}
