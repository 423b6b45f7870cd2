//! A chart that has Rook's charts as its dependencies.

use std::collections::BTreeSet;
use std::path::Path;

use super::files::{Files, Manifest};
use super::releases::{Release, directory};
use crate::products::charts::Chart;
use crate::say;

/// The items of `dependencies` that are charts of Rook.
pub(super) fn dependencies(document: &Manifest) -> Vec<(Chart, Manifest)> {
    let all = if is_named(document, "Chart.yaml") { document.items("/dependencies") } else { Vec::new() };
    all.into_iter().filter_map(|it| Some((Chart::named(it.text_at("/name"))?, it))).collect()
}

/// One for each dependency that is enabled, with its part of `values.yaml`. Adds the documents that it has read to `used`.
pub(super) fn releases(documents: &[Manifest], used: &mut BTreeSet<usize>, files: &mut Files) -> Vec<Release> {
    let mut releases = Vec::new();
    for (at, umbrella) in documents.iter().enumerate() {
        let (dependencies, spot) = (dependencies(umbrella), umbrella.spot(""));
        if dependencies.is_empty() {
            continue;
        }
        let values =
            documents.iter().position(|it| is_named(it, "values.yaml") && directory(it) == directory(umbrella));
        let file = Path::new(&spot.file).with_file_name("values.yaml");
        if values.is_none() && file.metadata().is_ok_and(|it| it.len() > 0) {
            files.unread.push(say!("{}: {} is not among the files, and was not read", spot, "values.yaml"));
        }
        for (chart, dependency) in dependencies {
            used.extend(values.into_iter().chain([at]));
            let part = |path: &str| documents[values?].part(&format!("/{}", path.trim().replace('.', "/")));
            let mut conditions = dependency.text_at("/condition").split(',');
            if conditions.find_map(|it| part(it)?.object.as_bool()) == Some(false) {
                continue;
            }
            let name = dependency.object["alias"].as_str().unwrap_or(chart.name());
            releases.push(Release {
                chart,
                version: dependency.text_at("/version").to_owned(),
                namespace: String::new(),
                layers: Vec::from_iter(part(name).filter(|it| it.object.is_object())),
                is_complete: true,
                origin: dependency,
            });
        }
    }
    releases
}

/// Whether this layer is the `values.yaml` of an umbrella chart.
pub(super) fn is_default(release: &Release, layer: &Manifest) -> bool {
    is_named(&release.origin, "Chart.yaml") && is_named(layer, "values.yaml")
}

fn is_named(document: &Manifest, name: &str) -> bool {
    Path::new(&document.spot("").file).ends_with(name)
}
