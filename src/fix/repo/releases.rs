//! The Helm releases that a document declares, and the fields that it sets from outside their values.

use std::path::{Path, PathBuf};

use serde_json::Value;

use super::places::{Form, Place, Span};
use super::yaml_edit::{at, items};
use crate::products::charts::Chart;

pub(super) struct Release {
    pub span: Span,
    pub chart_name: String,
    has_secret_values: bool,
    /// The ends of their paths.
    value_files: Vec<PathBuf>,
}

impl Release {
    /// Those of Flux, Argo CD, k3s, kustomize and Helmfile.
    pub fn declared(document: &Value, span: &Span) -> Vec<Self> {
        let spec = spec(document);
        let chart = match document["kind"].as_str() {
            Some("HelmRelease") => spec.pointer("/chart/spec/chart").or(spec.pointer("/chartRef/name")),
            // Flux's HelmChart is only a source.
            Some("HelmChart") if spec["sourceRef"].is_null() => spec.get("chart"),
            _ => None,
        };
        let mut all = Vec::from_iter(chart.map(|it| (it, &Value::Null)));
        all.extend(sources(spec).map(|it| {
            let url = it.get("repoURL").filter(|url| url.as_str().is_some_and(|url| url.starts_with("oci://")));
            (it.get("chart").or(url).unwrap_or(&Value::Null), &it["helm"]["valueFiles"])
        }));
        all.extend(items(&document["helmCharts"]).map(|it| (&it["name"], &Value::Null)));
        all.extend(items(&document["releases"]).map(|it| (&it["chart"], &it["values"])));
        let has_secret_values =
            items(&spec["valuesFrom"]).any(|it| it["kind"] != "ConfigMap") || !spec["valuesSecrets"].is_null();
        let releases = all.into_iter().filter_map(|(chart, files)| {
            let value_files = items(files).filter_map(Value::as_str).filter_map(path_end);
            let chart_name = chart.as_str()?.to_owned();
            Some(Self { span: span.clone(), chart_name, has_secret_values, value_files: value_files.collect() })
        });
        releases.collect()
    }

    pub fn chart(&self) -> Option<Chart> {
        Chart::named(&self.chart_name)
    }

    /// Whether these values are in it, in a file that it names, or else in its directory.
    pub fn uses(&self, Place { span, form, .. }: &Place) -> bool {
        let is_its_file = match &self.value_files[..] {
            [] => span.file.starts_with(self.span.file.parent().unwrap_or(Path::new(""))),
            names => names.iter().any(|it| span.file.ends_with(it)),
        };
        self.span.contains(span) || (is_its_file && *form != Form::Manifest && !self.has_secret_values)
    }
}

/// An operation of a JSON patch, or a Helm parameter. It wins over manifests and values.
pub(super) struct Override {
    pub span: Span,
    path: Vec<String>,
    value: Value,
}

impl Override {
    pub fn declared(document: &Value, span: &Span) -> Vec<Self> {
        let spec = spec(document);
        let operations = items(document).filter(|it| it["op"].is_string()).filter_map(|it| {
            let keys = Vec::from_iter(it["path"].as_str()?.split('/').skip(1).map(|key| key.replace("~1", "/")));
            let start = keys.iter().position(|key| key.starts_with("values")).map_or(0, |at| at + 1);
            Some((keys[start..].to_vec(), it["value"].clone()))
        });
        let parameters = sources(spec).flat_map(|it| items(&it["helm"]["parameters"])).map(|it| &it["name"]);
        let names = parameters.chain(items(&spec["valuesFrom"]).map(|it| &it["targetPath"])).filter_map(Value::as_str);
        let names = names.chain(spec["set"].as_object().into_iter().flat_map(|it| it.keys()).map(String::as_str));
        let named = names.map(|name| {
            (Vec::from_iter(name.split(['.', '[', ']']).filter(|it| !it.is_empty()).map(str::to_owned)), Value::Null)
        });
        operations.chain(named).map(|(path, value)| Self { span: span.clone(), path, value }).collect()
    }

    pub fn sets(&self, path: &[String]) -> bool {
        path.strip_prefix(&self.path[..]).is_some_and(|rest| self.value.is_null() || at(&self.value, rest).is_some())
    }
}

/// Of an ApplicationSet, that of its Applications.
pub(super) fn spec(document: &Value) -> &Value {
    if document["kind"] == "ApplicationSet" { &document["spec"]["template"]["spec"] } else { &document["spec"] }
}

pub(super) fn sources(spec: &Value) -> impl Iterator<Item = &Value> {
    spec.get("source").into_iter().chain(items(&spec["sources"]))
}

/// A path without a leading `./`, `../` or `$source/`.
pub(super) fn path_end(path: &str) -> Option<PathBuf> {
    let end = PathBuf::from_iter(path.split('/').skip_while(|it| it.starts_with(['$', '.'])));
    end.file_name().is_some().then_some(end)
}
