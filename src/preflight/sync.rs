//! Applies what a Flux Kustomization changes in the directory that it deploys: the namespace and inline variables.

use std::collections::HashMap;
use std::path::{Component, Path, PathBuf};
use std::sync::LazyLock;

use regex::{Captures, Regex};
use serde_json::Value;

use super::files::Manifest;
use super::kustomize;
use super::releases::is_of_rook;
use crate::lang::Text;
use crate::{say, yaml};

/// The documents of one file or kustomization.
pub(super) struct Input {
    directory: PathBuf,
    documents: Vec<Manifest>,
    /// A `nameReference` makes kustomize write generated names into `valuesFrom`.
    pub has_name_reference: bool,
}

impl Input {
    pub fn new(file: &Path, documents: Vec<Manifest>) -> Self {
        let mut directory = file.canonicalize().unwrap_or_default();
        directory.pop();
        Self { directory, documents, has_name_reference: false }
    }

    /// Without a kustomization.yaml, Flux includes the subdirectories.
    fn is_in(&self, ancestor: &Path) -> bool {
        self.directory == ancestor || kustomize::file_in(ancestor).is_none()
    }

    fn deployed_by(&self, flux: &Manifest) -> Vec<Manifest> {
        let mut documents = self.documents.clone();
        if let Some(namespace) = flux.part("/spec/targetNamespace").filter(|it| !it.text_at("").is_empty()) {
            kustomize::set_namespace(&mut documents, &namespace);
            if self.has_name_reference {
                documents.iter_mut().for_each(|it| add_hashes(it, &self.documents));
            }
        }
        for document in documents.iter_mut().filter(|it| it.is_object()) {
            let is_off = |of| document.object["metadata"][of]["kustomize.toolkit.fluxcd.io/substitute"] == "disabled";
            if !is_off("labels") && !is_off("annotations") {
                substitute(&mut document.object, &flux.object["spec"]["postBuild"]["substitute"]);
            }
        }
        documents
    }
}

/// The documents as Flux applies them. A directory that is deployed in two ways appears twice.
pub(super) fn deployed(inputs: &[Input], doubts: &mut Vec<Text>) -> Vec<Manifest> {
    let all = inputs.iter().flat_map(|it| &it.documents).filter(|it| it.group() == "kustomize.toolkit.fluxcd.io");
    let mut syncs: HashMap<PathBuf, Vec<&Manifest>> = HashMap::new();
    all.filter_map(|it| Some((directory(it)?, it))).for_each(|(at, it)| syncs.entry(at).or_default().push(it));
    let documents = |input: &Input| {
        let Some(nearest) = input.directory.ancestors().find_map(|it| syncs.get(it).filter(|_| input.is_in(it))) else {
            return input.documents.clone();
        };
        let mut documents: Vec<Manifest> = Vec::new();
        for flux in nearest {
            let mut new = input.deployed_by(flux);
            doubts.extend(without_namespace(&new, flux));
            new.retain(|it| documents.iter().all(|other| other.object != it.object));
            documents.append(&mut new);
        }
        documents
    };
    inputs.iter().flat_map(documents).collect()
}

/// Flux has no default namespace. A parent Kustomization may still patch one in, so this is only a doubt.
fn without_namespace(documents: &[Manifest], flux: &Manifest) -> Option<Text> {
    let is_namespaced =
        |it: &Manifest| it.group().ends_with(".toolkit.fluxcd.io") || it.known().is_some_and(|kind| kind.namespaced);
    let object = documents.iter().find(|it| is_of_rook(it) && is_namespaced(it) && it.namespace().is_empty())?;
    Some(say!(
        "{}: {} {} has no namespace, and Kustomization {} has no targetNamespace: Flux rejects it",
        object.spot("/metadata"),
        object.kind(),
        object.name(),
        flux.name()
    ))
}

/// `spec.path` starts at the root of the repository. A copy of Rook's part has only the end of that path.
fn directory(flux: &Manifest) -> Option<PathBuf> {
    let file = Path::new(&flux.spot("").file).canonicalize().ok()?;
    let path = Path::new(flux.text_at("/spec/path"));
    let parts: Vec<_> = path.components().filter(|it| !matches!(it, Component::CurDir | Component::RootDir)).collect();
    let below = |root: &Path, from: usize| root.join(PathBuf::from_iter(&parts[from..])).canonicalize().ok();
    let mut starts = (0..parts.len()).filter(|from| *from == 0 || is_of_rook(flux));
    starts.find_map(|from| file.ancestors().find_map(|root| below(root, from)))
}

/// kustomize renames a reference only within a namespace, so a build without `targetNamespace` misses some.
fn add_hashes(release: &mut Manifest, built: &[Manifest]) {
    const HASH: usize = 10;
    for pointer in release.matching("/spec/valuesFrom/*/name") {
        let Some(Value::String(name)) = release.object.pointer_mut(&pointer) else { continue };
        let is_it =
            |it: &&str| *it == *name || it.rsplit_once('-').is_some_and(|(of, hash)| of == *name && hash.len() == HASH);
        if let Some(found) = built.iter().filter(|it| it.kind() == "ConfigMap").map(Manifest::name).filter(is_it).min()
        {
            found.clone_into(name);
        }
    }
}

/// Other variables stay unresolved, also with a default: the cluster may define them.
fn substitute(value: &mut Value, variables: &Value) {
    static VARIABLE: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"\$\$|\$\{(\w+)(?::?[-=][^${}]*)?\}").ok());
    match value {
        Value::Array(items) => items.iter_mut().for_each(|it| substitute(it, variables)),
        Value::Object(fields) => fields.values_mut().for_each(|it| substitute(it, variables)),
        Value::String(text) if text.contains("${") => {
            let Some(variable) = &*VARIABLE else { return };
            let known = |found: &Captures<'_>| variables[found.get(1)?.as_str()].as_str().filter(|it| !it.is_empty());
            let filled =
                variable.replace_all(text, |it: &Captures<'_>| known(it).unwrap_or(&it[0]).to_owned()).into_owned();
            // Flux parses the YAML afterwards, so a variable may become a number.
            let is_scalar = filled != *text && text.starts_with("${") && !text.contains('\n');
            let parsed = is_scalar.then(|| yaml::documents(filled.as_bytes()).ok()?.pop()).flatten();
            *value = parsed.unwrap_or(Value::String(filled));
        }
        _ => {}
    }
}
