//! Fields that tell one cluster's files from another's.

use serde_json::Value;

use super::Subject;
use super::places::Form;
use super::yaml_edit::items;
use crate::products::gitops::Tool;

/// Whether it is a variable, or encrypted.
pub(super) fn is_opaque(written: &Value) -> bool {
    written.as_str().is_some_and(|it| it.contains(['$', '{']) || it.starts_with("ENC["))
}

fn differs(written: &Value, live: &str) -> bool {
    !live.is_empty() && !is_opaque(written) && written.as_str().is_some_and(|it| !it.is_empty() && it != live)
}

impl Subject<'_> {
    /// Whether it is for another namespace, or is another release than the one that owns the object.
    pub(super) fn is_of_another(&self, document: &Value) -> bool {
        let (metadata, spec, ns) = (&document["metadata"], &document["spec"], &self.object.namespace);
        match document["kind"].as_str() {
            Some("HelmRelease") => {
                differs(&metadata["name"], self.owner_name(Tool::FluxHelmRelease))
                    || differs(&spec["targetNamespace"], ns)
            }
            Some("Application") => differs(&spec["destination"]["namespace"], ns),
            kind => {
                kind == Some(&self.object.kind)
                    && metadata["name"] == *self.object.name
                    && differs(&metadata["namespace"], ns)
            }
        }
    }

    /// A field of a release that contradicts the object. An overlay may replace it, so the release remains a candidate.
    pub(super) fn mismatch_of_release(&self, document: &Value) -> Option<&'static str> {
        let (field, written, live) = match document["kind"].as_str()? {
            "HelmRelease" => {
                let ns = self.live["metadata"]["labels"]["helm.toolkit.fluxcd.io/namespace"].as_str()?;
                ("metadata.namespace", &document["metadata"]["namespace"], ns)
            }
            // Outside Argo CD's own namespace, the mark is `namespace_name`.
            "Application" => {
                ("metadata.name", &document["metadata"]["name"], self.owner_name(Tool::ArgoCd).rsplit('_').next()?)
            }
            "HelmChart" => ("spec.targetNamespace", &document["spec"]["targetNamespace"], &*self.object.namespace),
            _ => return None,
        };
        differs(written, live).then_some(field)
    }

    /// A field of a manifest or of values that describes another CephCluster.
    pub(super) fn mismatch_of_cluster(&self, form: Form, value: &Value) -> Option<&'static str> {
        fn nodes(spec: &Value) -> Vec<&Value> {
            items(&spec["storage"]["nodes"]).filter_map(|it| it.get("name")).filter(|it| !is_opaque(it)).collect()
        }
        let (spec, live) =
            (&value[if form == Form::Manifest { "spec" } else { "cephClusterSpec" }], &self.live["spec"]);
        let (written_nodes, live_nodes) = (nodes(spec), nodes(live));
        let fields = [
            ("clusterName", differs(&value["clusterName"], &self.object.name)),
            (
                "dataDirHostPath",
                differs(&spec["dataDirHostPath"], live["dataDirHostPath"].as_str().unwrap_or_default()),
            ),
            ("storage.nodes", !written_nodes.is_empty() && written_nodes.iter().all(|it| !live_nodes.contains(it))),
        ];
        fields.into_iter().find(|(_, differs)| *differs && self.object.kind == "CephCluster").map(|(field, _)| field)
    }

    /// Empty unless this tool owns the object.
    pub(super) fn owner_name(&self, tool: Tool) -> &str {
        self.owner.as_ref().filter(|it| it.tool == tool).map_or("", |it| it.name.as_str())
    }
}
