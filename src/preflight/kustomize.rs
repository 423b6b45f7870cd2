//! Builds a kustomization. The objects come from `kubectl kustomize`; this module follows the local files for the line of each
//! field. Where kubectl would need the network or a plugin, its objects are checked instead, and a patch makes the answer unknown.

mod kubectl;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::time::Instant;

use regex::Regex;
use serde_json::{Value, json};

use self::kubectl::Failure;
use super::Reason;
use super::files::{self, Files, Manifest, Spot};
use super::sync::Input;
use crate::lang::Text;
use crate::say;

const NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// Fields that are applied, or that change nothing a check reads.
const COVERED: &str = "apiVersion kind metadata resources bases components namespace patches patchesStrategicMerge \
    patchesJson6902 configMapGenerator helmCharts helmGlobals commonLabels labels commonAnnotations generatorOptions \
    secretGenerator configurations buildMetadata sortOptions";

pub(super) fn is_kustomization(path: &Path) -> bool {
    NAMES.iter().any(|name| path.ends_with(name))
}

pub(super) fn file_in(directory: &Path) -> Option<PathBuf> {
    NAMES.iter().map(|name| directory.join(name)).find(|path| path.is_file())
}

/// The objects of the kustomizations that no other includes, and the canonical paths of all files that they use.
pub(super) fn build_all<'p>(
    paths: impl Iterator<Item = &'p PathBuf>,
    files: &mut Files,
    deadline: Option<Instant>,
) -> (Vec<Input>, BTreeSet<PathBuf>) {
    let build = |path: &PathBuf| {
        let (mut build, mut objects) = (Build::default(), Vec::new());
        build.kustomization(path, &mut objects);
        (path.clone(), build, objects)
    };
    let mut builds: Vec<_> = paths.take_while(|_| deadline.is_none_or(|it| Instant::now() < it)).map(build).collect();
    // One that includes another uses more files.
    builds.sort_by_key(|(_, build, _)| std::cmp::Reverse(build.used.len()));
    let (mut all, mut used) = (Vec::new(), BTreeSet::new());
    for (path, mut build, objects) in builds {
        if !used.contains(&path.canonicalize().unwrap_or_default()) {
            let mut input = Input::new(&path, build.exact(&path, objects, deadline));
            input.has_name_reference = build.has_name_reference;
            all.push(input);
            files.reasons.extend(build.files.reasons);
            files.left.extend(build.files.left);
            files.unread.extend(build.files.unread);
            used.extend(build.used);
        }
    }
    (all, used)
}

pub(super) fn set_namespace(objects: &mut [Manifest], namespace: &Manifest) {
    let is_namespaced = |it: &&mut Manifest| it.is_object() && it.known().is_none_or(|kind| kind.namespaced);
    objects.iter_mut().filter(is_namespaced).for_each(|it| it.merge("/metadata/namespace", namespace));
}

#[derive(Default)]
struct Build {
    files: Files,
    used: BTreeSet<PathBuf>,
    /// The kustomizations being built, to stop at a cycle.
    open: Vec<PathBuf>,
    /// What only kubectl applies exactly.
    approximated: Vec<Text>,
    /// kubectl cannot build it from local files alone.
    is_external: bool,
    has_name_reference: bool,
}

impl Build {
    /// The objects of kubectl, if it can build them.
    fn exact(&mut self, path: &Path, own: Vec<Manifest>, deadline: Option<Instant>) -> Vec<Manifest> {
        let spot = Spot { file: path.display().to_string(), line: 1 };
        match (!self.is_external && self.files.unread.is_empty()).then(|| kubectl::build(path, deadline)).flatten() {
            Some(Ok(objects)) => return objects.into_iter().map(|it| kubectl::located(it, &own, &spot)).collect(),
            Some(Err(Failure::TimedOut)) => {
                self.files.unread.push(say!("`kubectl kustomize` did not end in time: raise --timeout"));
            }
            Some(Err(Failure::Refused(error))) => {
                let kustomization = Manifest::generated(Value::Null, spot);
                self.files.reasons.push(Reason::at(&kustomization, "", say!("kubectl kustomize fails: {}", error)));
            }
            None => self.files.unread.append(&mut self.approximated),
        }
        own
    }

    fn load(&mut self, path: &Path) -> Vec<Manifest> {
        self.used.extend(path.canonicalize());
        self.files.load(path).unwrap_or_else(|error| {
            // Nothing renders a file before kustomize parses it. A template may be another program's input.
            if files::text(path).is_ok_and(|it| !files::is_template(&it)) {
                self.files.reject(path, &error);
                self.is_external = true;
            } else {
                self.files.unread.push(say!("not read: {}", error.to_string()));
            }
            Vec::new()
        })
    }

    /// A component starts with the objects of the kustomization that includes it.
    fn kustomization(&mut self, path: &Path, objects: &mut Vec<Manifest>) {
        let canonical = path.canonicalize().unwrap_or_default();
        if self.open.contains(&canonical) {
            return self.files.unread.push(say!("{} includes itself", path.display().to_string()));
        }
        let documents = self.load(path);
        // Flux has a kind of the same name.
        let (own, others): (Vec<_>, Vec<_>) = documents.into_iter().partition(|it| !it.group().contains("fluxcd"));
        self.is_external |= !others.is_empty() || own.iter().any(|it| kubectl::is_external(&it.object));
        objects.extend(others);
        let (Some(own), Some(directory)) = (own.first(), path.parent()) else { return };
        self.open.push(canonical);
        for entry in [own.items("/resources"), own.items("/bases")].concat() {
            let mut included = Vec::new();
            self.include(directory, &entry, &mut included);
            objects.append(&mut included);
        }
        for path in own.items("/configurations").iter().map(|it| directory.join(it.text_at(""))) {
            self.used.extend(path.canonicalize());
            self.has_name_reference |= files::text(&path).is_ok_and(|it| it.contains("spec/valuesFrom/name"));
        }
        objects.extend(own.items("/configMapGenerator").iter().map(|it| self.config_map(directory, it)));
        objects.extend(own.items("/helmCharts").iter().map(|it| self.release(directory, it)));
        own.items("/components").iter().for_each(|entry| self.include(directory, entry, objects));
        for entry in ["/patchesStrategicMerge", "/patches", "/patchesJson6902"].iter().flat_map(|it| own.items(it)) {
            self.patch(directory, &entry, objects);
        }
        if let Some(namespace) = own.part("/namespace") {
            set_namespace(objects, &namespace);
        }
        let fields = own.object.as_object().into_iter().flat_map(|fields| fields.keys());
        for field in fields.filter(|field| !COVERED.split(' ').any(|covered| covered == *field)) {
            let spot = own.spot(&format!("/{field}"));
            self.approximated.push(say!(
                "{}: {} was not applied; pipe `kubectl kustomize` into -f - instead",
                spot,
                field
            ));
        }
        self.open.pop();
    }

    fn include(&mut self, directory: &Path, entry: &Manifest, objects: &mut Vec<Manifest>) {
        let name = entry.text_at("");
        let path = directory.join(name.trim_start_matches("./"));
        match file_in(&path) {
            Some(file) => self.kustomization(&file, objects),
            None if path.is_file() => objects.extend(self.load(&path)),
            None if is_own_file(name) => {
                self.is_external = true;
                self.files.reasons.push(Reason::at(
                    entry,
                    "",
                    say!("{} does not exist, so the kustomization cannot be built", name),
                ));
            }
            None => self.files.unread.push(say!(
                "{}: {} is not a local file or kustomization, and was not read",
                entry.spot(""),
                name
            )),
        }
    }

    /// Flux takes Helm values from such a ConfigMap.
    fn config_map(&mut self, directory: &Path, generator: &Manifest) -> Manifest {
        let metadata = json!({"name": generator.text_at("/name")});
        let object = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata});
        let mut config_map = Manifest::generated(object, generator.spot(""));
        for entry in generator.items("/files") {
            let entry = entry.text_at("");
            let (key, file) = entry.split_once('=').unwrap_or((entry.rsplit('/').next().unwrap_or(entry), entry));
            let path = directory.join(file.trim_start_matches("./"));
            self.used.extend(path.canonicalize());
            // Dashboards and scripts are no Helm values.
            if !path.extension().is_some_and(|it| it == "yaml" || it == "yml") {
                continue;
            }
            let file = path.display().to_string();
            match files::text(&path) {
                Ok(text) => {
                    config_map.merge(&format!("/data/{key}"), &Manifest::generated(text.into(), Spot { file, line: 0 }))
                }
                Err(error) => self.files.unread.push(say!("not read: {}", format!("{file}: {error}"))),
            }
        }
        config_map
    }

    /// An entry of `helmCharts`, as the HelmRelease that says the same.
    fn release(&mut self, directory: &Path, chart: &Manifest) -> Manifest {
        let object = json!({
            "apiVersion": "helm.toolkit.fluxcd.io/v2",
            "kind": "HelmRelease",
            "metadata": {"name": chart.text_at("/name"), "namespace": chart.object.get("namespace")},
            "spec": {"chart": {"spec": {"chart": chart.text_at("/name"), "version": chart.text_at("/version")}}},
        });
        let mut release = Manifest::generated(object, chart.spot(""));
        let mut values_of = |file: Manifest| self.load(&directory.join(file.text_at("").trim_start_matches("./")));
        let mut layers: Vec<Manifest> = chart.part("/valuesFile").into_iter().flat_map(&mut values_of).collect();
        layers.extend(chart.part("/valuesInline"));
        layers.extend(chart.items("/additionalValuesFiles").into_iter().flat_map(values_of));
        layers.iter().for_each(|values| release.merge("/spec/values", values));
        release
    }

    fn patch(&mut self, directory: &Path, entry: &Manifest, objects: &mut Vec<Manifest>) {
        let path = if entry.object.is_string() { "" } else { "/path" };
        let patches = match entry.text_at(path) {
            "" => entry.embedded("/patch"),
            inline if inline.contains('\n') => entry.embedded(path),
            file => Some(self.load(&directory.join(file.trim_start_matches("./")))),
        };
        let spot = entry.spot("");
        self.approximated.push(match patches.is_some_and(|patches| patches.iter().all(|patch| apply(patch, entry, objects))) {
    true => say!("{}: the patch was applied without kubectl, and perhaps not exactly; pipe `kubectl kustomize` into -f - instead", spot),
    false => say!("{}: the patch does not apply to the objects that were read", spot),
});
    }
}

/// Neither a remote resource, nor one outside the directory, which a partial checkout may lack.
fn is_own_file(name: &str) -> bool {
    !name.contains("..") && (name.starts_with("./") || !name.contains(['/', ':']))
}

/// Applies a merge patch or a JSON patch to its targets. False if it fails, or if nothing has the name that it gives.
fn apply(patch: &Manifest, entry: &Manifest, objects: &mut Vec<Manifest>) -> bool {
    let (kind, name) = match entry.object.get("target") {
        Some(target) if target.get("labelSelector").or(target.get("annotationSelector")).is_some() => return false,
        Some(_) => (entry.text_at("/target/kind"), entry.text_at("/target/name")),
        None => (patch.kind(), patch.name()),
    };
    let Ok(pattern) = Regex::new(&format!("^(?:{name})$")) else { return false };
    let is_target = |it: &Manifest| {
        ["", it.namespace()].contains(&entry.text_at("/target/namespace"))
            && (kind.is_empty() || it.kind() == kind)
            && (name.is_empty() || it.name() == name || pattern.is_match(it.name()))
    };
    if !objects.iter().any(is_target) {
        return name.is_empty();
    }
    if patch.object["$patch"] == "delete" {
        objects.retain(|it| !is_target(it));
        return true;
    }
    objects.iter_mut().filter(|it| is_target(it)).all(|object| match &patch.object {
        Value::Array(_) => apply_operations(patch, object),
        merged if merged.to_string().contains("\"$patch\"") => false,
        _ => {
            let name = object.object["metadata"]["name"].clone();
            object.merge("", patch);
            object.object.pointer_mut("/metadata/name").map(|own| *own = name).is_some()
        }
    })
}

fn apply_operations(patch: &Manifest, object: &mut Manifest) -> bool {
    let Ok(operations) = serde_json::from_value::<json_patch::Patch>(patch.object.clone()) else { return false };
    for operation in patch.items("") {
        if let Some(value) = operation.part("/value") {
            object.locate(operation.text_at("/path"), &value);
        }
    }
    json_patch::patch(&mut object.object, &operations).is_ok()
}
