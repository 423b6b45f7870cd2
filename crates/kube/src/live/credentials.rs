//! A user's current token and client certificate, from the kubeconfig, its files or its credentials plugin.

use std::error::Error;
use std::process::{Command, Stdio};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jiff::{SignedDuration, Timestamp};
use kube::config::{AuthInfo, ExecConfig, ExecInteractiveMode};
use secrecy::ExposeSecret;
use serde::Deserialize;
use serde_json::json;

use super::api::one_line;
use super::connect::ConnectError;

/// The kubelet and other agents replace such files well before their contents expire.
const REREAD_AFTER: SignedDuration = SignedDuration::from_secs(60);

/// Holds secrets, so it is never printed.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Credentials {
    pub token: Option<String>,
    pub identity: Option<Identity>,
}

/// In PEM.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Identity {
    pub certificate: Vec<u8>,
    pub key: Vec<u8>,
}

/// The credentials, and when to load them again. A plugin blocks, and may wait for a person.
pub(super) fn load(user: &AuthInfo) -> Result<(Credentials, Option<Timestamp>), ConnectError> {
    if let Some(plugin) = plugin(user) {
        return run(plugin).map_err(|why| ConnectError::Credentials(format!("{}: {why}", name(plugin))));
    }
    let certificate =
        data_or_file("client-certificate", user.client_certificate_data.as_deref(), &user.client_certificate)?;
    let key = user.client_key_data.as_ref().map(ExposeSecret::expose_secret);
    let identity = match (certificate, data_or_file("client-key", key, &user.client_key)?) {
        (Some(certificate), Some(key)) => Some(Identity { certificate, key }),
        (None, None) => None,
        _ => return Err(ConnectError::Kubeconfig("a client certificate and a client key are needed together".into())),
    };
    let inline = user.token.as_ref().map(|it| it.expose_secret().as_bytes().to_vec());
    let token = match data_or_file("tokenFile", None, &user.token_file) {
        Err(error) if inline.is_none() => return Err(error),
        of_file => of_file.ok().flatten().filter(|it| !it.trim_ascii().is_empty()).or(inline),
    };
    let token = token.map(|it| checked(&String::from_utf8_lossy(&it))).transpose().map_err(ConnectError::Kubeconfig)?;
    let has_files = user.token_file.is_some() || user.client_certificate.is_some();
    let until = Timestamp::now().checked_add(REREAD_AFTER).ok().filter(|_| has_files);
    Ok((Credentials { token: token.flatten(), identity }, until))
}

/// Like kubectl, only for a user who has no other credentials.
pub(super) fn plugin(user: &AuthInfo) -> Option<&ExecConfig> {
    let has_certificate =
        user.client_certificate.is_some() || user.client_certificate_data.as_ref().is_some_and(|it| !it.is_empty());
    let has_token = user.token.as_ref().is_some_and(|it| !it.expose_secret().is_empty())
        || user.token_file.is_some()
        || user.auth_provider.is_some();
    user.exec.as_ref().filter(|_| !has_certificate && !has_token && user.username.is_none())
}

pub(super) fn name(plugin: &ExecConfig) -> &str {
    plugin.command.as_deref().unwrap_or_default()
}

fn data_or_file(field: &str, data: Option<&str>, file: &Option<String>) -> Result<Option<Vec<u8>>, ConnectError> {
    let unusable = |what: &str, error: &dyn Error| ConnectError::Kubeconfig(one_line(&format!("{what}: {error}")));
    match (data.filter(|it| !it.is_empty()), file) {
        (Some(data), _) => {
            let decoded = STANDARD.decode(String::from_iter(data.split_whitespace()));
            decoded.map(Some).map_err(|error| unusable(&format!("{field}-data"), &error))
        }
        (None, Some(path)) => std::fs::read(path).map(Some).map_err(|it| unusable(&format!("{field} {path}"), &it)),
        (None, None) => Ok(None),
    }
}

/// Without the white space around it; `None` if it is empty.
fn checked(token: &str) -> Result<Option<String>, String> {
    match token.trim() {
        token if token.contains(char::is_control) => Err("the token contains a line break or control character".into()),
        token => Ok(Some(token.to_owned()).filter(|it| !it.is_empty())),
    }
}

/// Its arguments and stdout may contain secrets, so an error has only its stderr.
fn run(plugin: &ExecConfig) -> Result<(Credentials, Option<Timestamp>), String> {
    #[derive(Deserialize)]
    struct ExecCredential {
        status: Status,
    }
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Status {
        token: Option<String>,
        client_certificate_data: Option<String>,
        client_key_data: Option<String>,
        expiration_timestamp: Option<Timestamp>,
    }
    let output = command(plugin).output().map_err(|error| {
        one_line(&format!("it could not be started: {error} {}", plugin.install_hint.as_deref().unwrap_or_default()))
    })?;
    if !output.status.success() {
        return Err(match one_line(&String::from_utf8_lossy(&output.stderr)) {
            stderr if stderr.is_empty() => format!("it exited with {}; its output is shown above", output.status),
            stderr => format!("it exited with {}: {stderr}", output.status),
        });
    }
    // kubectl also accepts YAML.
    let ExecCredential { status } =
        serde_saphyr::from_slice(&output.stdout).map_err(|_| "it printed no ExecCredential with a status")?;
    let identity = status.client_certificate_data.zip(status.client_key_data).filter(|(it, _)| !it.is_empty());
    let identity = identity.map(|(certificate, key)| Identity { certificate: certificate.into(), key: key.into() });
    match checked(&status.token.unwrap_or_default())? {
        None if identity.is_none() => Err("it printed neither a token nor a client certificate".into()),
        token => Ok((Credentials { token, identity }, status.expiration_timestamp)),
    }
}

fn command(plugin: &ExecConfig) -> Command {
    let is_interactive = plugin.interactive_mode != Some(ExecInteractiveMode::Never);
    let mut spec = json!({"interactive": is_interactive});
    if plugin.provide_cluster_info {
        spec["cluster"] = json!(plugin.cluster);
    }
    let info = json!({"apiVersion": plugin.api_version, "kind": "ExecCredential", "spec": spec});
    let mut command = Command::new(name(plugin));
    command.args(plugin.args.iter().flatten());
    command.envs(plugin.env.iter().flatten().filter_map(|it| it.get("name").zip(it.get("value"))));
    command.env("KUBERNETES_EXEC_INFO", info.to_string());
    if is_interactive {
        command.stdin(Stdio::inherit()).stderr(Stdio::inherit());
    }
    command
}
