//! Finds the values for Rook's Helm charts: in a Flux HelmRelease, an Argo CD Application, a k3s HelmChart, an umbrella chart or a values file.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::files::{Files, Manifest};
use super::pin::Pin;
use super::{
    chart_keys, chart_pair, cluster_chart, driver_values, drivers_chart, operator_chart, umbrella, values_file,
};
use crate::operation::fields::changes;
use crate::products::charts::Chart;
use crate::products::version::parse_version;
use crate::say;

/// One installation of a chart.
pub(super) struct Release {
    pub chart: Chart,
    pub version: String,
    pub namespace: String,
    /// Later layers override earlier ones.
    pub layers: Vec<Manifest>,
    /// All of its values were read.
    pub is_complete: bool,
    /// The object or file that declares it.
    pub origin: Manifest,
}

impl Release {
    /// All layers as one.
    pub fn values(&self) -> Manifest {
        let mut values = Manifest::generated(json!({}), self.origin.spot(""));
        self.layers.iter().for_each(|layer| values.merge("", layer));
        values
    }
}

/// Replaces the declarations of Rook's charts with the objects that they render.
pub(super) fn expand(documents: Vec<Manifest>, namespace: &str, files: &mut Files) -> Vec<Manifest> {
    let (mut releases, mut used) = (Vec::new(), BTreeSet::new());
    for (at, document) in documents.iter().enumerate() {
        let mut reader = Reader { documents: &documents, unread_before: files.unread.len(), files, used: &mut used };
        let found = match (document.kind(), document.group()) {
            ("HelmRelease", _) => reader.flux(document),
            ("Application", "argoproj.io") => reader.argo(document, "/spec"),
            ("ApplicationSet", "argoproj.io") => reader.argo(document, "/spec/template/spec"),
            ("HelmChart", "helm.cattle.io") => reader.k3s(document),
            ("Kustomization", "kustomize.toolkit.fluxcd.io") => reader.flux_kustomization(document),
            _ => Vec::new(),
        };
        used.extend((!found.is_empty()).then_some(at));
        releases.extend(found);
    }
    let with_values: BTreeSet<_> = documents.iter().filter(|it| is_values(it)).map(directory).collect();
    let (mut objects, mut of_files) = (Vec::new(), umbrella::releases(&documents, &mut used, files));
    for (_, document) in documents.into_iter().enumerate().filter(|(at, _)| !used.contains(at)) {
        match of_values_file(&document, with_values.contains(&directory(&document))) {
            found if found.is_empty() => objects.push(document),
            found => found.into_iter().for_each(|it| add_layer(&mut of_files, it)),
        }
    }
    // Nothing declares which files belong to such a release.
    of_files.iter_mut().for_each(|it| it.is_complete = files.unread.is_empty());
    releases.append(&mut of_files);
    // The operator's version decides what the resources may hold.
    releases.sort_by_key(|it| it.chart != Chart::Operator);
    files.has_drivers =
        releases.iter().any(|it| it.chart == Chart::Drivers) || objects.iter().any(|it| it.kind() == "Driver");
    files.drivers = drivers_chart::drivers(&releases);
    files.reasons.extend(chart_pair::faults(&releases));
    for mut release in releases {
        files.has_values = true;
        files.reasons.extend(chart_keys::faults(&release));
        let is_assumed = release.namespace.is_empty() && namespace == "default";
        if release.namespace.is_empty() {
            release.namespace = if namespace == "default" { "rook-ceph" } else { namespace }.to_owned();
        }
        if release.chart != Chart::Drivers && parse_version(&release.version).is_some() {
            files.rook.get_or_insert_with(|| release.version.clone());
        }
        files.pins.extend(Pin::of(&release, is_assumed));
        match release.chart {
            Chart::Cluster => objects.extend(cluster_chart::objects(&release, files)),
            Chart::Operator => operator_chart::check(&release, files),
            Chart::Drivers => driver_values::check(&release, files),
        }
    }
    objects
}

pub(super) fn is_values(document: &Manifest) -> bool {
    !of_values_file(document, false).is_empty() || !umbrella::dependencies(document).is_empty()
}

/// A values file names no chart: its keys do. A chart that depends on Rook's has their values under their names.
fn of_values_file(document: &Manifest, is_beside_rook: bool) -> Vec<Release> {
    if !document.kind().is_empty() || document.object.get("sops").is_some() {
        return Vec::new();
    }
    let nested = document.object.as_object().into_iter().flat_map(|fields| fields.keys());
    let nested = nested.filter(|key| key.contains("rook") || key.contains("ceph-cluster") || key.contains("ceph-csi"));
    let nested = nested.filter_map(|key| {
        let values = document.part(&format!("/{key}")).filter(|it| it.object.is_object())?;
        Some((chart_by_keys(&values), values))
    });
    let own = chart_by_keys(document).or_else(|| values_file::chart(document, is_beside_rook));
    let release = |(chart, values): (Option<Chart>, Manifest)| {
        let (chart, version, namespace) = (chart?, String::new(), String::new());
        Some(Release { chart, version, namespace, is_complete: true, origin: values.clone(), layers: vec![values] })
    };
    nested.chain([(own, document.clone())]).filter_map(release).collect()
}

pub(super) fn directory(document: &Manifest) -> Option<PathBuf> {
    Path::new(&document.spot("").file).parent().map(Path::to_owned)
}

fn chart_by_keys(values: &Manifest) -> Option<Chart> {
    Chart::of_values(&values.object)
}

/// Values files in one directory are layers of one release, unless they contradict each other, as those of two clusters do.
/// Any of them may override the values of an umbrella chart.
fn add_layer(releases: &mut Vec<Release>, new: Release) {
    let is_beside = |it: &Release| it.chart == new.chart && directory(&it.origin) == directory(&new.origin);
    let added = new.values().object;
    let fits = |it: &&mut Release| {
        let mut old = Manifest::generated(json!({}), it.origin.spot(""));
        it.layers.iter().filter(|layer| !umbrella::is_default(it, layer)).for_each(|layer| old.merge("", layer));
        let changes = changes(&[], &old.object, &added);
        is_beside(it) && changes.iter().all(|it| it.before.is_null() || it.after.is_null())
    };
    if let Some(release) = releases.iter_mut().find(fits) {
        return release.layers.extend(new.layers);
    }
    let other = releases.iter().find(|it| is_beside(it));
    let version = other.map(|it| it.version.clone()).unwrap_or_default();
    let defaults = other.into_iter().flat_map(|it| it.layers.iter().filter(|layer| umbrella::is_default(it, layer)));
    let layers = defaults.cloned().chain(new.layers.iter().cloned()).collect();
    releases.push(Release { version, layers, ..new });
}

struct Reader<'r> {
    documents: &'r [Manifest],
    files: &'r mut Files,
    /// The length of `files.unread` before this document.
    unread_before: usize,
    /// The documents that are part of a release.
    used: &'r mut BTreeSet<usize>,
}

impl Reader<'_> {
    fn release(
        &mut self,
        origin: &Manifest,
        [chart, version, namespace]: [&str; 3],
        layers: Vec<Manifest>,
    ) -> Vec<Release> {
        let Some(chart) =
            Chart::named(chart).or_else(|| layers.iter().find_map(chart_by_keys).filter(|_| is_of_rook(origin)))
        else {
            if is_of_rook(origin) {
                self.files.unread.push(say!(
                    "{}: {} is not one of Rook's charts, and was not checked",
                    origin.spot(""),
                    chart
                ));
            }
            return Vec::new();
        };
        let [version, namespace] = [version, namespace].map(str::to_owned);
        let is_complete = self.files.unread.len() == self.unread_before;
        vec![Release { chart, version, namespace, layers, is_complete, origin: origin.clone() }]
    }

    fn unread(&mut self, field: &Manifest, what: &str) {
        self.files.unread.push(say!("{}: {} is not among the files, and was not read", field.spot(""), what));
    }

    fn embedded(&mut self, of: &Manifest, pointer: &str) -> Vec<Manifest> {
        of.embedded(pointer).unwrap_or_else(|| {
            self.files.unread.push(say!("{}: the values are not valid YAML, and were not read", of.spot(pointer)));
            Vec::new()
        })
    }

    fn flux(&mut self, release: &Manifest) -> Vec<Release> {
        let source = release.text_at("/spec/chartRef/name");
        let repository = self.documents.iter().find(|it| it.kind() == "OCIRepository" && it.name() == source);
        let (chart, version) = match repository {
            Some(repository) => (repository.text_at("/spec/url"), repository.text_at("/spec/ref/tag")),
            None if !source.is_empty() => (source, ""),
            None => (release.text_at("/spec/chart/spec/chart"), release.text_at("/spec/chart/spec/version")),
        };
        if Chart::named(chart).is_none() && !is_of_rook(release) {
            return Vec::new();
        }
        let mut layers = Vec::new();
        for from in release.items("/spec/valuesFrom") {
            let key = format!("/data/{}", first([from.text_at("/valuesKey"), "values.yaml"]));
            let is_it = |it: &&Manifest| it.kind() == "ConfigMap" && it.name() == from.text_at("/name");
            let distance =
                |it: &&Manifest| (it.namespace() != release.namespace(), directory(it) != directory(release));
            let found =
                self.documents.iter().filter(is_it).min_by_key(distance).filter(|it| it.object.pointer(&key).is_some());
            match found.filter(|_| from.kind() == "ConfigMap" && from.object.get("targetPath").is_none()) {
                Some(config_map) => layers.extend(self.embedded(config_map, &key)),
                None => self.unread(&from, &format!("{} {}", from.kind(), from.text_at("/name"))),
            }
        }
        layers.extend(release.part("/spec/values"));
        self.not_applied(release, &["/spec/postRenderers", "/spec/chart/spec/valuesFiles"]);
        self.release(
            release,
            [chart, version, first([release.text_at("/spec/targetNamespace"), release.namespace()])],
            layers,
        )
    }

    fn argo(&mut self, application: &Manifest, spec: &str) -> Vec<Release> {
        let Some(spec) = application.part(spec) else { return Vec::new() };
        let mut releases = Vec::new();
        for source in spec.part("/source").into_iter().chain(spec.items("/sources")) {
            let chart = first([source.text_at("/chart"), source.text_at("/repoURL")]);
            if Chart::named(chart).is_none() && !is_of_rook(application) {
                continue;
            }
            if source.object.get("chart").is_none() && !chart.starts_with("oci://") {
                self.follow(&source, "/path");
                self.not_applied(&source, &["/helm/values", "/helm/valuesObject", "/helm/parameters", "/kustomize"]);
                continue;
            }
            let mut layers = Vec::new();
            for file in source.items("/helm/valueFiles") {
                layers.extend(self.values_file(&file));
            }
            layers.extend(
                source.part("/helm/valuesObject").map_or_else(|| self.embedded(&source, "/helm/values"), |it| vec![it]),
            );
            layers.extend(source.items("/helm/parameters").iter().filter_map(|it| self.parameter(it)));
            let names = [chart, source.text_at("/targetRevision"), spec.text_at("/destination/namespace")];
            releases.extend(self.release(application, names, layers));
        }
        releases
    }

    /// `$values/rook/values.yaml`: the file that was read whose path ends most like it.
    fn values_file(&mut self, file: &Manifest) -> Option<Manifest> {
        let wanted = Path::new(file.text_at(""));
        let likeness = |it: &Manifest| {
            let read = it.spot("").file;
            Path::new(&read).iter().rev().zip(wanted.iter().rev()).take_while(|(one, other)| one == other).count()
        };
        let values = self.documents.iter().enumerate().filter(|(_, it)| it.kind().is_empty() && likeness(it) > 0);
        let Some((at, values)) = values.max_by_key(|(_, it)| likeness(it)) else {
            self.unread(file, file.text_at(""));
            return None;
        };
        self.used.insert(at);
        Some(values.clone())
    }

    /// `name: csi.enableRbdDriver`, `value: "true"`, as with `--set`.
    fn parameter(&mut self, parameter: &Manifest) -> Option<Manifest> {
        let (name, text) = (parameter.text_at("/name"), parameter.text_at("/value"));
        if name.contains(['[', '\\']) {
            self.not_applied(parameter, &["/name"]);
            return None;
        }
        let value = serde_json::from_str(text).unwrap_or_else(|_| Value::from(text));
        let mut layer = Manifest::generated(json!({}), parameter.spot(""));
        layer.merge(&format!("/{}", name.replace('.', "/")), &Manifest::generated(value, parameter.spot("/value")));
        Some(layer)
    }

    fn k3s(&mut self, chart: &Manifest) -> Vec<Release> {
        let layers = self.embedded(chart, "/spec/valuesContent");
        self.not_applied(chart, &["/spec/set", "/spec/valuesSecrets"]);
        self.release(
            chart,
            ["/spec/chart", "/spec/version", "/spec/targetNamespace"].map(|it| chart.text_at(it)),
            layers,
        )
    }

    fn flux_kustomization(&mut self, kustomization: &Manifest) -> Vec<Release> {
        if is_of_rook(kustomization) {
            self.follow(kustomization, "/spec/path");
            self.not_applied(kustomization, &["/spec/patches", "/spec/components"]);
        }
        Vec::new()
    }

    /// A path in a repository counts as read if objects from a directory of that name were, unless the checkout lacks the path.
    fn follow(&mut self, of: &Manifest, pointer: &str) {
        let Some(path) = of.part(pointer) else { return };
        let name = Path::new(path.text_at("")).file_name();
        let is_inside = |it: &Manifest| {
            let file = it.spot("").file;
            let directory = Path::new(&file).canonicalize().ok();
            file != path.spot("").file && directory.is_some_and(|it| it.iter().any(|part| Some(part) == name))
        };
        let file = Path::new(&path.spot("").file).canonicalize().unwrap_or_default();
        let checkout = file.ancestors().find(|it| it.join(".git").exists());
        let is_absent = checkout.is_some_and(|it| !it.join(path.text_at("").trim_start_matches('/')).exists());
        if is_absent || !self.documents.iter().any(is_inside) {
            self.unread(&path, path.text_at(""));
        }
    }

    fn not_applied(&mut self, of: &Manifest, pointers: &[&str]) {
        for field in pointers.iter().filter_map(|pointer| of.part(pointer)) {
            self.files.unread.push(say!("{}: this setting changes the objects, and was not applied", field.spot("")));
        }
    }
}

pub(super) fn is_of_rook(object: &Manifest) -> bool {
    ["rook", "ceph"].iter().any(|word| object.name().contains(word))
}

fn first(texts: [&str; 2]) -> &str {
    texts.into_iter().find(|text| !text.is_empty()).unwrap_or_default()
}
