//! Runs `kubectl kustomize`, and gives its objects the lines of their files.

use std::path::Path;
use std::process::Stdio;
use std::time::{Duration, Instant};

use serde_json::Value;
use tokio::process::Command;

use crate::preflight::files::{Manifest, Spot};
use crate::{clean, redact, yaml};

/// Whether a kustomization needs Helm, a plugin or the network. A preflight downloads nothing.
pub(super) fn is_external(kustomization: &Value) -> bool {
    let has_plugin =
        ["helmCharts", "generators", "transformers", "validators"].iter().any(|it| kustomization.get(it).is_some());
    let text = kustomization.to_string();
    has_plugin || ["\"http://", "\"https://", "=http://", "=https://"].iter().any(|it| text.contains(it))
}

/// For one build, unless `--timeout` was given.
const PATIENCE: Duration = Duration::from_secs(60);

pub(super) enum Failure {
    Refused(String),
    TimedOut,
}

/// `None` without a kubectl of 1.21 or later, and for a component, which is only a part of a build.
pub(super) fn build(file: &Path, deadline: Option<Instant>) -> Option<Result<Vec<Value>, Failure>> {
    let deadline = deadline.unwrap_or_else(|| Instant::now() + PATIENCE);
    if Instant::now() > deadline {
        return Some(Err(Failure::TimedOut));
    }
    let file = std::path::absolute(file).ok()?;
    yaml::documents(&std::fs::read(&file).ok()?).ok()?.first().filter(|it| it["kind"] != "Component")?;
    let mut kubectl = Command::new("kubectl");
    // As Flux builds it.
    kubectl.args(["kustomize", "--load-restrictor=LoadRestrictionsNone"]).arg(file.parent()?);
    kubectl.stdin(Stdio::null()).kill_on_drop(true);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().ok()?;
    let ran = runtime.block_on(async { tokio::time::timeout_at(deadline.into(), kubectl.output()).await });
    let Ok(ran) = ran else { return Some(Err(Failure::TimedOut)) };
    let ran = ran.ok()?;
    let stderr = String::from_utf8_lossy(&redact::text(ran.stderr)).into_owned();
    match ran.status.success() {
        true => yaml::documents(&ran.stdout).ok().map(Ok),
        false if ran.status.code() != Some(1) || stderr.contains("unknown flag") => None,
        false => {
            Some(Err(Failure::Refused(clean::quote(stderr.split_once("error: ").map_or(&stderr, |(_, error)| error)))))
        }
    }
}

/// A name may have got a prefix or a hash.
pub(super) fn located(object: Value, own: &[Manifest], kustomization: &Spot) -> Manifest {
    let built = Manifest::generated(object, kustomization.clone());
    let alike = own.iter().filter(|it| it.kind() == built.kind() && built.name().contains(it.name()));
    let Some(mut source) = alike.max_by_key(|it| (it.name().len(), it.namespace() == built.namespace())).cloned()
    else {
        return built;
    };
    source.object = built.object;
    source
}
