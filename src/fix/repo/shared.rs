//! Files that are deployed more than once, as the base of several clusters is.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf, absolute};

use serde_json::Value;

use super::Checkout;
use super::places::documents;
use super::releases::{path_end, sources, spec};
use super::yaml_edit::{items, parse};

/// The files that each deploy this one, directly or not; none if it is deployed once.
pub(super) fn deployers<'c>(checkout: &'c Checkout, mut file: &'c Path) -> BTreeSet<&'c Path> {
    let files = Vec::from_iter(checkout.paths().map(normalized));
    let mut by_name: BTreeMap<_, BTreeSet<&Path>> = BTreeMap::new();
    for path in files.iter().flat_map(|it| it.ancestors()) {
        by_name.entry(tail(path)).or_default().insert(path);
        by_name.entry(Vec::from_iter(path.components().next_back())).or_default().insert(path);
    }
    let includes = checkout.paths().flat_map(|by| included(by, checkout.text(by)).into_iter().map(move |it| (by, it)));
    let includes = Vec::from_iter(
        includes.map(|(by, paths)| (by, Vec::from_iter(paths.iter().flat_map(|it| resolved(&by_name, it))))),
    );
    let mut seen = BTreeSet::new();
    while seen.insert(file) {
        if has_several_targets(checkout, file) {
            return BTreeSet::from([file]);
        }
        // A directory stands for its kustomization, or else for all that is below it.
        let path = normalized(file);
        let has_other_entry =
            |directory| files.iter().any(|it| is_kustomization(it) && it.parent() == Some(directory) && *it != path);
        let names = Vec::from_iter(path.ancestors().take_while(|it| !has_other_entry(*it)));
        let above =
            includes.iter().filter(|(by, paths)| *by != file && paths.iter().any(|it| names.contains(&it.as_path())));
        match Vec::from_iter(above.map(|(by, _)| *by))[..] {
            [only] => file = only,
            ref above => return above.iter().copied().collect(),
        }
    }
    BTreeSet::new()
}

/// An ApplicationSet and a Fleet bundle select their clusters, and a Helmfile deploys its releases in each environment.
fn has_several_targets(checkout: &Checkout, file: &Path) -> bool {
    let text = checkout.text(file);
    let has_environments = |text: &str| {
        let names = sections(text, "environments");
        BTreeSet::from_iter(names.iter().filter_map(Value::as_object).flat_map(|it| it.keys())).len() > 1
    };
    let has_shared_base =
        || !sections(text, "bases").is_empty() && checkout.paths().any(|it| has_environments(checkout.text(it)));
    text.contains("kind: ApplicationSet")
        || is_fleet_bundle(file)
        || (!sections(text, "releases").is_empty() && (has_environments(text) || has_shared_base()))
}

/// The value of a top-level key in each document that has it.
fn sections(text: &str, key: &str) -> Vec<Value> {
    let having = documents(text).into_iter().map(|range| &text[range]).filter(|it| it.contains(key));
    having.filter_map(|it| parse(it)?.get(key).cloned()).collect()
}

fn is_fleet_bundle(file: &Path) -> bool {
    file.file_stem().is_some_and(|it| it == "fleet")
}

/// The paths in the checkout that end with a relative one and are nearest to its root.
fn resolved(by_name: &BTreeMap<Vec<Component<'_>>, BTreeSet<&Path>>, path: &Path) -> BTreeSet<PathBuf> {
    if path.is_absolute() {
        return BTreeSet::from([path.to_owned()]);
    }
    let matching = by_name.get(&tail(path)).into_iter().flatten().copied().filter(|it| it.ends_with(path));
    let depth = matching.clone().map(|it| it.components().count()).min();
    matching.filter(|it| Some(it.components().count()) == depth).map(Path::to_owned).collect()
}

/// Its last two parts: the last alone is often the same for all applications.
fn tail(path: &Path) -> Vec<Component<'_>> {
    path.components().rev().take(2).collect()
}

fn is_kustomization(file: &Path) -> bool {
    file.file_stem().is_some_and(|it| it == "kustomization")
}

/// The paths that each document deploys. Flux and Argo CD name paths from the repository's root, which may be
/// above the checkout: those stay relative.
fn included(file: &Path, text: &str) -> Vec<Vec<PathBuf>> {
    let mut all = Vec::new();
    let may_deploy = ["kustomize.toolkit.fluxcd.io", "argoproj.io", "releases:"].iter().any(|it| text.contains(it));
    if !may_deploy && !is_kustomization(file) && !is_fleet_bundle(file) {
        return all;
    }
    for document in documents(text).into_iter().filter_map(|range| parse(&text[range])) {
        let own = relative_paths(&document).into_iter().filter_map(|it| it.as_str()?.rsplit('=').next());
        let mut paths = Vec::from_iter(own.map(|it| normalized(&file.with_file_name(it))));
        paths.extend(normalized(file).parent().filter(|_| is_fleet_bundle(file)).map(Path::to_owned));
        let spec = spec(&document);
        let named = sources(spec).chain([spec]).flat_map(|it| {
            let of_repository = |file: &&Value| file.as_str().is_some_and(|it| it.starts_with('$'));
            items(&it["helm"]["valueFiles"]).filter(of_repository).chain([&it["path"]])
        });
        paths.extend(named.filter_map(Value::as_str).filter_map(path_end));
        all.push(paths);
    }
    all
}

/// Those of a kustomization, a Helmfile or a Fleet bundle.
fn relative_paths(document: &Value) -> Vec<&Value> {
    let lists = ["resources", "bases", "components", "patchesStrategicMerge"];
    let mut all = Vec::from_iter(lists.into_iter().flat_map(|key| items(&document[key])));
    all.extend(items(&document["patches"]).map(|it| &it["path"]));
    all.extend(items(&document["helmCharts"]).map(|it| &it["valuesFile"]));
    all.extend(items(&document["configMapGenerator"]).flat_map(|it| items(&it["files"])));
    all.extend(items(&document["releases"]).flat_map(|it| items(&it["values"])));
    all.extend(items(&document["helm"]["valuesFiles"]));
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
