//! Files that are deployed more than once, as the base of several clusters is.

use std::collections::BTreeSet;
use std::path::{Component, Path, PathBuf, absolute};

use serde_json::Value;

use super::Checkout;
use super::places::documents;
use super::releases::{path_end, sources, spec};
use super::yaml_edit::{items, parse};

/// The files that each deploy this one, directly or not; none if it is deployed once.
pub(super) fn deployers<'c>(checkout: &'c Checkout, mut file: &'c Path) -> BTreeSet<&'c Path> {
    let includes = Vec::from_iter(checkout.paths().map(|it| (it, included(it, checkout.text(it)))));
    let mut seen = BTreeSet::new();
    while seen.insert(file) {
        if checkout.text(file).contains("kind: ApplicationSet") {
            return BTreeSet::from([file]);
        }
        // A directory stands for its kustomization, or else for all its files.
        let entry = checkout.paths().find(|it| it.parent() == file.parent() && is_kustomization(it));
        let path = normalized(file);
        let directory = path.parent().filter(|_| entry.is_none_or(|it| it == file));
        let names_it = |end: &PathBuf| path.ends_with(end) || directory.is_some_and(|it| it.ends_with(end));
        let above = includes.iter().filter(|(by, ends)| *by != file && ends.iter().any(names_it));
        let above = BTreeSet::from_iter(above.map(|(by, _)| *by));
        match above.first().copied() {
            Some(only) if above.len() == 1 => file = only,
            _ => return above,
        }
    }
    BTreeSet::new()
}

fn is_kustomization(file: &Path) -> bool {
    file.file_stem().is_some_and(|it| it == "kustomization")
}

/// Flux and Argo CD name paths from the repository's root, which may be above the checkout: those stay relative.
fn included(file: &Path, text: &str) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    if !is_kustomization(file) && !text.contains("kustomize.toolkit.fluxcd.io") && !text.contains("argoproj.io") {
        return paths;
    }
    for document in documents(text).into_iter().filter_map(|range| parse(&text[range])) {
        let own = of_kustomization(&document).into_iter().filter_map(|it| it.as_str()?.rsplit('=').next());
        paths.extend(own.map(|it| normalized(&file.with_file_name(it))));
        let spec = spec(&document);
        let named = sources(spec).chain([spec]).flat_map(|it| {
            let of_repository = |file: &&Value| file.as_str().is_some_and(|it| it.starts_with('$'));
            items(&it["helm"]["valueFiles"]).filter(of_repository).chain([&it["path"]])
        });
        paths.extend(named.filter_map(Value::as_str).filter_map(path_end));
    }
    paths
}

fn of_kustomization(document: &Value) -> Vec<&Value> {
    let lists = ["resources", "bases", "components", "patchesStrategicMerge"];
    let mut all = Vec::from_iter(lists.into_iter().flat_map(|key| items(&document[key])));
    all.extend(items(&document["patches"]).map(|it| &it["path"]));
    all.extend(items(&document["helmCharts"]).map(|it| &it["valuesFile"]));
    all.extend(items(&document["configMapGenerator"]).flat_map(|it| items(&it["files"])));
    all
}

fn normalized(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for part in absolute(path).unwrap_or_else(|_| path.to_owned()).components() {
        if part == Component::ParentDir {
            normal.pop();
        } else {
            normal.push(part);
        }
    }
    normal
}
