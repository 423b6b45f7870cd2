//! Argo CD, Flux, Helm, ODF and OLM: the marks that they leave on the objects that they manage.

use std::fmt;

use serde::Deserialize;
use serde_json::Value;

use crate::objects::kube::Meta;

/// The tool that manages an object, and will revert a change of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    pub tool: Tool,
    /// The name of its release, application or resource.
    pub name: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    Odf,
    Olm,
    ArgoCd,
    FluxKustomization,
    FluxHelmRelease,
    Helm,
}

impl Owner {
    /// The outermost one: Flux also leaves the marks of Helm.
    pub fn of(meta: &Meta) -> Option<Self> {
        let (label, annotation) = (|key| meta.labels.get(key), |key| meta.annotations.get(key));
        let reference = |kind: &str| meta.owner_references.iter().find(|it| it.kind == kind).map(|it| &it.name);
        // Argo CD 2 tracks with a label that charts set too.
        let is_of_argo = meta.managed_fields.iter().any(|it| it.manager.starts_with("argocd-"));
        let marks = [
            (Tool::Odf, reference("StorageCluster")),
            (Tool::Olm, reference("ClusterServiceVersion")),
            (Tool::ArgoCd, annotation("argocd.argoproj.io/tracking-id")),
            (Tool::ArgoCd, label("argocd.argoproj.io/instance")),
            (Tool::ArgoCd, label("app.kubernetes.io/instance").filter(|_| is_of_argo)),
            (Tool::FluxKustomization, label("kustomize.toolkit.fluxcd.io/name")),
            (Tool::FluxHelmRelease, label("helm.toolkit.fluxcd.io/name")),
            (Tool::Helm, annotation("meta.helm.sh/release-name")),
        ];
        marks.into_iter().find_map(|(tool, mark)| Some(Self { tool, name: mark?.split(':').next()?.to_owned() }))
    }

    pub fn of_whole(whole: &Value) -> Option<Self> {
        Self::of(&Meta::deserialize(&whole["metadata"]).ok()?)
    }

    pub fn is_helm(&self) -> bool {
        matches!(self.tool, Tool::Helm | Tool::FluxHelmRelease)
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = &self.name;
        match self.tool {
            Tool::Odf => write!(f, "ODF (StorageCluster {name})"),
            Tool::Olm => write!(f, "OLM (ClusterServiceVersion {name})"),
            Tool::ArgoCd => write!(f, "Argo CD ({name})"),
            Tool::FluxKustomization => write!(f, "Flux (Kustomization {name})"),
            Tool::FluxHelmRelease => write!(f, "Flux (HelmRelease {name})"),
            Tool::Helm => write!(f, "Helm (release {name})"),
        }
    }
}

/// The [`Owner`] of an object, as it is displayed.
pub fn owner(whole: &Value) -> Option<String> {
    Owner::of_whole(whole).map(|it| it.to_string())
}
