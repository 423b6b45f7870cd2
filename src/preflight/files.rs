//! Reads manifests that are not applied yet: files, directories, kustomizations and Helm values.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Instant;

use serde_json::Value;

use super::drivers_chart::Driver;
pub use super::manifest::{Manifest, Spot};
use super::pin::Pin;
use super::sync::{self, Input};
use super::{Reason, flux, kustomize, pasted, releases, yaml_lines};
use crate::check::Text;
use crate::decode::decoded;
use crate::lang::listed;
use crate::{say, yaml};

/// A manifest is written by people; Rook's CRDs are the largest, with 1 MiB.
pub(crate) const AT_MOST: u64 = 16 << 20;

/// The input that was read, and the parts skipped.
#[derive(Debug, Default)]
pub struct Files {
    pub manifests: Vec<Manifest>,
    /// The position of the CephCluster of each namespace among them.
    clusters: BTreeMap<String, usize>,
    /// Notes on what was skipped and cannot hide a fault.
    pub left: Vec<Text>,
    /// What was skipped and may hide a fault: the answer is then never "yes".
    pub unread: Vec<Text>,
    /// Faults in Helm values that no object shows.
    pub(super) reasons: Vec<Reason>,
    /// The Rook version that a chart is pinned to.
    pub(super) rook: Option<String>,
    /// The same for each release.
    pub(super) pins: Vec<Pin>,
    /// Whether they have the chart ceph-csi-drivers, or a Driver.
    pub(super) has_drivers: bool,
    /// Whether the values of one of Rook's charts were read.
    pub(super) has_values: bool,
    /// The pool, filesystem and store that the cluster chart adds unless the values replace them.
    pub(super) chart_defaults: Vec<Manifest>,
    /// The drivers that the charts create, if that is known.
    pub(super) drivers: Option<Vec<Driver>>,
}

/// Reads files, the files of directories, and `-` for standard input. Objects without a namespace get this one.
pub fn read(paths: &[PathBuf], namespace: &str) -> anyhow::Result<Files> {
    read_with(paths, &[], false, namespace, None)
}

/// The same with `-k` and `-R`. A kustomization in a directory given with `-f` is built too: its patches are not objects.
/// What is left at the deadline counts as unread.
pub fn read_with(
    paths: &[PathBuf],
    kustomized: &[PathBuf],
    recursive: bool,
    namespace: &str,
    deadline: Option<Instant>,
) -> anyhow::Result<Files> {
    let (mut named, mut found, mut below) = (Vec::new(), Vec::new(), Vec::new());
    for directory in kustomized {
        let missing =
            || anyhow::anyhow!("{} has no kustomization.yaml; use -f for plain manifests", directory.display());
        named.push(kustomize::file_in(directory).ok_or_else(missing)?);
    }
    for path in paths {
        if !path.is_dir() {
            named.push(path.clone());
            continue;
        }
        let all = within(path)?;
        anyhow::ensure!(!all.is_empty(), "the directory {} has no .yaml, .yml or .json file", path.display());
        let (top, deeper): (Vec<_>, Vec<_>) = all.into_iter().partition(|it| recursive || it.parent() == Some(path));
        found.extend(top);
        below.extend(deeper);
    }
    let mut files = Files::default();
    let all = || named.iter().chain(&found);
    let (mut inputs, used) =
        kustomize::build_all(all().filter(|path| kustomize::is_kustomization(path)), &mut files, deadline);
    let is_unused = |path: &&PathBuf| !path.canonicalize().is_ok_and(|path| used.contains(&path));
    let mut late = 0;
    let mut is_in_time = |_: &&PathBuf| {
        let is_late = deadline.is_some_and(|it| Instant::now() > it);
        late += usize::from(is_late);
        !is_late
    };
    for path in named.iter().filter(is_unused).filter(&mut is_in_time) {
        inputs.push(Input::new(path, files.load_named(path)?));
    }
    for path in found.iter().filter(is_unused).filter(&mut is_in_time) {
        match files.load(path) {
            Ok(loaded) => inputs.push(Input::new(path, loaded)),
            // Other files in a directory may have a syntax of their own, or variables that are replaced first.
            Err(error) if text(path).is_ok_and(|it| is_of_storage(&it) && !is_template(&it) && !it.contains("${")) => {
                files.reject(path, &error)
            }
            Err(error) => files.unread.push(say!("not read: {}", error.to_string())),
        }
    }
    files.unread.extend((late > 0).then(|| say!("{} files were not read within --timeout", late)));
    let skipped = below.iter().filter(is_unused).filter_map(|path| path.parent());
    let skipped: BTreeSet<String> = skipped.map(|path| path.display().to_string()).collect();
    if !skipped.is_empty() {
        files.unread.push(say!("subdirectories were not read (add -R): {}", listed(skipped)));
    }
    let documents = sync::deployed(&inputs, &mut files.unread);
    let is_any = documents.iter().any(|it| it.is_object() || releases::is_values(it))
        || !files.unread.is_empty()
        || !files.reasons.is_empty();
    anyhow::ensure!(is_any, "the files given with -f hold no Kubernetes object and no values for Rook's Helm charts");
    files.finish(documents, namespace);
    Ok(files)
}

/// The YAML and JSON files below a directory. Hidden directories and links to directories are not entered.
pub(crate) fn within(directory: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let unreadable = |error: io::Error| anyhow::anyhow!("cannot read the directory {}: {error}", directory.display());
    let mut files = Vec::new();
    for entry in directory.read_dir().map_err(unreadable)? {
        let entry = entry.map_err(unreadable)?;
        let path = entry.path();
        let extension = path.extension().and_then(|extension| extension.to_str()).unwrap_or_default();
        if entry.file_type().is_ok_and(|it| it.is_dir()) && !entry.file_name().to_string_lossy().starts_with('.') {
            files.extend(within(&path)?);
        } else if path.is_file() && ["yaml", "yml", "json"].contains(&extension) {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

/// A name in which each `${VARIABLE}` stands for itself, so that objects with the same one still match.
fn without_variables(name: &str) -> String {
    if !name.contains('$') && !name.contains("{{") {
        return name.to_owned();
    }
    let words = name.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_ascii_lowercase()
}

pub(super) fn text(path: &Path) -> io::Result<String> {
    let mut bytes = Vec::new();
    match path.as_os_str() == "-" {
        true => io::stdin().take(AT_MOST + 1).read_to_end(&mut bytes)?,
        false => File::open(path)?.take(AT_MOST + 1).read_to_end(&mut bytes)?,
    };
    if bytes.len() as u64 > AT_MOST {
        return Err(io::Error::other("it is larger than 16 MiB, which no manifest is"));
    }
    Ok(decoded(&bytes).into_owned())
}

/// Braces within a quoted value are valid YAML, so they are not why a file cannot be parsed.
pub(super) fn is_template(text: &str) -> bool {
    let is_action = |line: &str| {
        let Some(at) = line.find("{{").or(line.find("{%")) else { return false };
        let (before, value) = line.split_at(at);
        let quote = ['"', '\''].into_iter().find(|it| before.matches(*it).count() % 2 == 1);
        !before.trim_start().starts_with('#') && quote.is_none_or(|it| value.matches(it).count() != 1)
    };
    text.lines().any(is_action)
}

fn is_of_storage(text: &str) -> bool {
    text.lines().any(|it| it.starts_with("apiVersion:") || it.starts_with("ceph"))
        && ["rook", "ceph"].iter().any(|it| text.contains(it))
}

impl Files {
    /// One object that is in no file.
    pub(crate) fn of_object(object: Value, name: &str) -> Self {
        let mut files = Self::default();
        files.finish(vec![Manifest::generated(object, Spot { file: name.to_owned(), line: 1 })], "default");
        files
    }

    pub(super) fn of_kind(&self, kind: &'static str) -> impl Iterator<Item = &Manifest> + Clone {
        self.manifests.iter().filter(move |it| it.kind() == kind)
    }

    /// The CephCluster of a namespace.
    pub(super) fn cluster_in(&self, ns: &str) -> Option<&Manifest> {
        self.manifests.get(*self.clusters.get(ns)?)
    }

    /// Records a file that cannot be applied.
    pub(super) fn reject(&mut self, path: &Path, error: &anyhow::Error) {
        let file = Manifest::generated(Value::Null, Spot { file: path.display().to_string(), line: 1 });
        self.reasons.push(Reason::at(&file, "", say!("{}", error.to_string())));
    }

    /// The documents of a file.
    pub(super) fn load(&mut self, path: &Path) -> anyhow::Result<Vec<Manifest>> {
        let name = path.display().to_string();
        self.parse(&name, &text(path).map_err(|error| anyhow::anyhow!("cannot read {name}: {error}"))?)
    }

    /// The same for a file that the user has named, which may be a part of a ticket or a page.
    fn load_named(&mut self, path: &Path) -> anyhow::Result<Vec<Manifest>> {
        let name = path.display().to_string();
        let text = text(path).map_err(|error| anyhow::anyhow!("cannot read {name}: {error}"))?;
        let Some(yaml) = pasted::in_fences(&text) else { return self.parse(&name, &text) };
        self.left
            .push(say!("{} is Markdown: its code blocks were checked, and kubectl does not read it as it is", name));
        self.parse(&name, &yaml)
    }

    fn parse(&mut self, file: &str, text: &str) -> anyhow::Result<Vec<Manifest>> {
        if let Some(line) = pasted::no_break_space(text) {
            anyhow::bail!(
                "{file}:{line} has a no-break space (U+00A0), which YAML does not take for a space: replace it"
            );
        }
        let parsed = yaml_lines::parse(text).map_err(|error| {
            if let serde_saphyr::Error::Budget { .. } = *error {
                return anyhow::anyhow!("{file} is over a limit ({}): {error}", yaml::LIMITS);
            }
            let hint = if is_template(text) { "; if it is a template, render it first (helm template)" } else { "" };
            anyhow::anyhow!("{file} is not valid YAML: {error}{hint}")
        })?;
        if let Some(line) = parsed.repeated_key {
            self.left.push(say!("{}: a key is repeated; its last value counts", Spot { file: file.to_owned(), line }));
        }
        let text: Arc<str> = text.into();
        let documents = parsed.documents.into_iter().map(|document| Manifest::new(file, &text, document));
        let items = |it: Manifest| {
            if it.kind().ends_with("List") && it.object["items"].is_array() { it.items("/items") } else { vec![it] }
        };
        // Between two separators there may be nothing but comments.
        Ok(documents.flat_map(items).filter(|it| !it.object.is_null()).collect())
    }

    fn finish(&mut self, documents: Vec<Manifest>, namespace: &str) {
        flux::check(&documents, self);
        for manifest in releases::expand(documents, namespace, self) {
            self.put(manifest, namespace);
        }
        let mut seen: BTreeMap<(&str, &str, &str), &Manifest> = BTreeMap::new();
        for manifest in self.manifests.iter().filter(|it| it.known().is_some()) {
            let other = seen.insert((manifest.kind(), manifest.namespace(), manifest.name()), manifest);
            if let Some(other) = other.filter(|other| other.object["spec"] != manifest.object["spec"]) {
                let (first, second) = (other.spot(""), manifest.spot(""));
                self.unread.push(say!(
                    "{} {} is defined differently at {} and {}: check each on its own",
                    manifest.kind(),
                    manifest.name(),
                    first,
                    second
                ));
            }
        }
    }

    fn put(&mut self, mut manifest: Manifest, namespace: &str) {
        let spot = manifest.spot("");
        let has = |key| manifest.object.get(key).is_some();
        if has("sops") && manifest.kind() != "Secret" && has("spec") {
            return self.unread.push(say!("{} is encrypted with SOPS and was not checked", spot));
        } else if has("sops") {
            return self.left.push(say!("{} is encrypted with SOPS and was not checked", spot));
        } else if has("$patch") {
            return self
                .unread
                .push(say!("{} is a kustomize patch, not a whole object: pass its directory with -k", spot));
        } else if !manifest.is_object() {
            // The settings of SOPS, kustomize and Helm.
            let is_setting =
                ["creation_rules", "nameReference"].into_iter().any(has) || spot.file.ends_with("Chart.yaml");
            let list = if is_setting { &mut self.left } else { &mut self.unread };
            return list.push(say!("{} is not a Kubernetes object: it has no apiVersion, kind or name", spot));
        }
        for pointer in ["/metadata/name", "/metadata/namespace"] {
            if let Some(Value::String(name)) = manifest.object.pointer_mut(pointer) {
                *name = without_variables(name);
            }
        }
        let is_namespaced = manifest.known().is_some_and(|kind| kind.namespaced);
        if let Some(Value::Object(metadata)) = manifest.object.get_mut("metadata").filter(|_| is_namespaced) {
            metadata.entry("namespace").or_insert_with(|| namespace.into());
        }
        if manifest.kind() == "CephCluster" {
            self.clusters.entry(manifest.namespace().to_owned()).or_insert(self.manifests.len());
        }
        self.manifests.push(manifest);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# remark\n---\napiVersion: k8s.cni.cncf.io/v1\nkind: NetworkAttachmentDefinition\nmetadata:\n  name: a\n\
        spec:\n  config: |\n    {\"type\": \"macvlan\",\n     \"ipam\": {\"type\": \"host-local\",\n       \"routes\": []}}\n---\n\
        kind: List\napiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Namespace\n  metadata: {name: b}\n---\n# nothing\n---\na: 1\n";

    #[test]
    fn every_field_has_its_line() {
        let mut files = Files::default();
        let documents = files.parse("x.yaml", TEXT).unwrap();
        files.finish(documents, "rook-ceph");
        let [nad, namespace] = &files.manifests[..] else { panic!("{files:?}") };
        assert_eq!((nad.namespace(), namespace.namespace()), ("rook-ceph", ""));
        assert_eq!(nad.spot("/metadata/name").to_string(), "x.yaml:6");
        assert_eq!(nad.spot("/spec/config/nowhere").line, 8);
        assert_eq!((namespace.spot("").line, namespace.spot("/metadata/name").line), (16, 18));
        assert_eq!(nad.spot_of("spec.config ipam.routes").line, 11);
        assert_eq!(nad.spot_of("spec.config ipam.gateway").line, 10);
        assert_eq!(files.unread.len(), 1, "{:?}", files.unread);
    }

    #[test]
    fn what_cannot_be_read_says_where() {
        let error = |text: &str| Files::default().parse("x.yaml", text).unwrap_err().to_string();
        assert!(error("a: [1\nb: }").contains("x.yaml is not valid YAML"));
        assert!(error("a: {{ .Values.x }}\nb: }").contains("helm template"));
    }
}
