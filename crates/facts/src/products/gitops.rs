//! Argo CD, Flux, Helm, ODF and OLM: the marks that they leave on the objects that they manage.

use serde_json::Value;

/// The tool that manages an object, and will revert a change of it.
pub fn owner(whole: &Value) -> Option<String> {
    let mark = |at: &str, key: &str| whole["metadata"][at][key].as_str().map(str::to_owned);
    let argo = mark("annotations", "argocd.argoproj.io/tracking-id")
        .or_else(|| mark("labels", "argocd.argoproj.io/instance"))
        .map(|app| format!("Argo CD ({})", app.split(':').next().unwrap_or(&app)));
    let flux = mark("labels", "kustomize.toolkit.fluxcd.io/name")
        .map(|name| format!("Flux (Kustomization {name})"))
        .or_else(|| mark("labels", "helm.toolkit.fluxcd.io/name").map(|name| format!("Flux (HelmRelease {name})")));
    let helm = mark("annotations", "meta.helm.sh/release-name").map(|release| format!("Helm (release {release})"));
    let all = |field: &str| whole["metadata"][field].as_array().into_iter().flatten();
    // Argo CD 2 tracks with a label that charts set too.
    let is_of_argo =
        all("managedFields").any(|it| it["manager"].as_str().is_some_and(|name| name.starts_with("argocd-")));
    let argo = argo.or_else(|| {
        mark("labels", "app.kubernetes.io/instance").filter(|_| is_of_argo).map(|app| format!("Argo CD ({app})"))
    });
    let operator = all("ownerReferences").find_map(|it| match (it["kind"].as_str()?, it["name"].as_str()?) {
        ("StorageCluster", name) => Some(format!("ODF (StorageCluster {name})")),
        ("ClusterServiceVersion", name) => Some(format!("OLM (ClusterServiceVersion {name})")),
        _ => None,
    });
    operator.or(argo).or(flux).or(helm)
}
