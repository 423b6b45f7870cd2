//! The places in a checkout that may define an object: its manifest or a patch of it, or values of Rook's charts.

use std::ops::Range;
use std::path::{Path, PathBuf};

use serde_json::Value;
use serde_saphyr::granit_parser::ScalarStyle;

use super::identity::is_opaque;
use super::layout::{Node, Shape, block_end, next_line};
use super::releases::{Override, Release};
use super::yaml_edit::{at, items, parse};
use super::{Checkout, Subject};
use crate::products::charts::Chart;
use crate::products::gitops::{Owner, Tool};

/// A YAML document, which may be a block of text in another one.
#[derive(Clone)]
pub(super) struct Span {
    pub file: PathBuf,
    /// `file:line`
    pub name: String,
    /// In bytes.
    pub range: Range<usize>,
}

impl Span {
    pub fn contains(&self, other: &Self) -> bool {
        self.file == other.file && self.range.contains(&other.range.start)
    }
}

pub(super) struct Place {
    pub span: Span,
    /// The path to `value` in its document.
    pub base: Vec<String>,
    pub value: Value,
    pub form: Form,
    pub doubt: Option<Doubt>,
}

/// The reason why a place is never edited, although it may define the object.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Doubt {
    /// It is encrypted, or a template.
    Unreadable,
    /// Other charts have its keys too.
    UnknownChart,
    /// This field differs from the cluster.
    Mismatch(&'static str),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Manifest,
    Values(Chart),
}

impl Place {
    pub fn has_sibling(&self, path: &[String], key: &str) -> bool {
        path.split_last().and_then(|(_, parent)| at(&self.value, parent)?.get(key)).is_some()
    }
}

#[derive(Default)]
pub(super) struct Found {
    pub places: Vec<Place>,
    pub releases: Vec<Release>,
    pub overrides: Vec<Override>,
}

pub(super) fn find(checkout: &Checkout, subject: &Subject<'_>) -> Found {
    let (mut found, vendored) = (Found::default(), vendored(checkout));
    for file in checkout.paths().filter(|file| !vendored.iter().any(|it| file.starts_with(it))) {
        let text = checkout.text(file);
        let mentions = |word: &&str| text.contains(word) || file.to_string_lossy().contains(word);
        if ["ceph", "Ceph", "rook", "/spec/", &subject.object.name].iter().any(mentions) {
            let newlines = text.match_indices('\n').map(|(at, _)| at).collect();
            let mut search = Search { file, text, newlines, subject, found: &mut found };
            documents(text).into_iter().for_each(|range| search.document(range, Holder::default()));
        }
    }
    found
}

/// The defaults and templates of downloaded copies of Rook's charts. A chart that depends on one is the user's.
fn vendored(checkout: &Checkout) -> Vec<PathBuf> {
    let is_of_rook = |chart: &Value| chart["name"].as_str().and_then(Chart::named).is_some();
    let charts = checkout.paths().filter(|file| {
        file.ends_with("Chart.yaml")
            && parse(checkout.text(file))
                .is_some_and(|it| is_of_rook(&it) && !items(&it["dependencies"]).any(is_of_rook))
    });
    charts.flat_map(|file| ["values.yaml", "templates"].map(|it| file.with_file_name(it))).collect()
}

pub(super) fn documents(text: &str) -> Vec<Range<usize>> {
    let mut start = text.len() - text.trim_start_matches('\u{feff}').len();
    let (mut ranges, mut at) = (Vec::new(), start);
    for line in text[start..].split_inclusive('\n') {
        if line.starts_with("---") {
            ranges.push(start..at);
            start = at + line.len();
        }
        at += line.len();
    }
    ranges.push(start..at);
    ranges
}

/// The meaning of a document for the values in it.
#[derive(Clone, Copy, Default)]
struct Holder {
    /// The only chart that it declares.
    chart: Option<Chart>,
    /// It declares only charts that are not named after Rook.
    is_foreign: bool,
    doubt: Option<Doubt>,
}

struct Search<'s> {
    file: &'s Path,
    text: &'s str,
    /// Their positions in the text.
    newlines: Vec<usize>,
    subject: &'s Subject<'s>,
    found: &'s mut Found,
}

impl Search<'_> {
    fn document(&mut self, range: Range<usize>, outer: Holder) {
        let (text, object) = (&self.text[range.clone()], self.subject.object);
        let name = format!("{}:{}", self.file.display(), 1 + self.newlines.partition_point(|it| *it < range.start));
        let span = Span { file: self.file.to_owned(), name, range };
        let Some(document) = parse(text) else { return self.template(&span, text) };
        if self.subject.is_of_another(&document) {
            return;
        }
        let releases = Release::declared(&document, &span);
        let holder = self.holder(&document, &releases, outer);
        self.found.releases.extend(releases);
        if !holder.is_foreign {
            self.found.overrides.extend(Override::declared(&document, &span));
        }
        let (kind, name, spec) = (&document["kind"], &document["metadata"]["name"], &document["spec"]);
        if *kind == *object.kind && *name == *object.name {
            return self.add(&span, Vec::new(), &document, Form::Manifest, holder.doubt);
        }
        if (*kind == *object.kind || is_opaque(kind)) && is_opaque(name) && spec.is_object() {
            self.add(&span, Vec::new(), &document, Form::Manifest, Some(Doubt::Unreadable));
        }
        if let Some(chart) = holder.chart.filter(|_| *kind == "HelmRelease") {
            // Values from a ConfigMap are a place of their own.
            if spec["valuesFrom"].is_null() || !spec["values"].is_null() {
                self.add(
                    &span,
                    vec!["spec".into(), "values".into()],
                    &spec["values"],
                    Form::Values(chart),
                    holder.doubt,
                );
            }
        } else if let Some(node) = Node::parse(text) {
            self.values(&span, Vec::new(), &node, &document, holder);
        }
    }

    fn holder(&self, document: &Value, releases: &[Release], outer: Holder) -> Holder {
        let encrypted = document.get("sops").map(|_| Doubt::Unreadable);
        let doubt = encrypted.or(outer.doubt).or(self.subject.mismatch_of_release(document).map(Doubt::Mismatch));
        let Some(first) = releases.first() else { return Holder { doubt, ..outer } };
        let is_owner = document["metadata"]["name"] == self.subject.owner_name(Tool::FluxHelmRelease);
        let may_be_rook = |it: &Release| ["rook", "ENC[", "{"].iter().any(|word| it.chart_name.contains(word));
        let is_foreign = !is_owner && !releases.iter().any(may_be_rook);
        Holder { chart: first.chart().filter(|_| releases.len() == 1), is_foreign, doubt }
    }

    /// Text that is not valid YAML may still render the object.
    fn template(&mut self, span: &Span, text: &str) {
        let has = |start: &str| text.lines().any(|it| it.trim_start().starts_with(start));
        let object = self.subject.object;
        let is_named = object.kind.starts_with("Ceph") || text.contains(object.name.as_str());
        let forms = [
            (Form::Manifest, is_named && has(&format!("kind: {}", object.kind))),
            (Form::Values(Chart::Cluster), ["cephClusterSpec:", "cephImage:", "cephBlockPools:"].into_iter().any(has)),
            (Form::Values(Chart::Operator), has("csi:") && text.contains("rook")),
        ];
        for (form, _) in forms.into_iter().filter(|(_, fits)| *fits) {
            self.add(span, Vec::new(), &Value::Null, form, Some(Doubt::Unreadable));
        }
    }

    /// Values are known by their keys, whatever holds them: a file, an Application, a ConfigMap or a kustomization.
    fn values(&mut self, span: &Span, path: Vec<String>, node: &Node, value: &Value, holder: Holder) {
        let may_be_values =
            path.last().is_none_or(|key| key.starts_with("values") || (path.len() == 1 && key != "spec"));
        if let Some((chart, is_certain)) = chart_of(value).filter(|_| may_be_values) {
            let is_named = holder.chart.or(path.last().and_then(|key| Chart::named(key))) == Some(chart);
            // A chart of any name may wrap the cluster chart, whose keys no other has.
            if is_named || !holder.is_foreign || (is_certain && chart == Chart::Cluster) {
                let doubt = holder.doubt.or((!is_certain && !is_named).then_some(Doubt::UnknownChart));
                self.add(span, path.clone(), value, Form::Values(chart), doubt);
            }
            if is_certain || is_named {
                return;
            }
        }
        for entry in &node.entries {
            let (text, key) = (&self.text[span.range.clone()], std::slice::from_ref(&entry.key));
            if entry.value.shape == Shape::Scalar(ScalarStyle::Literal) {
                let (offset, start) = (span.range.start, entry.key_range.start);
                self.document(offset + next_line(text, start)..offset + block_end(text, start), holder);
            } else if let Some(value) = at(value, key) {
                self.values(span, [&path, key].concat(), &entry.value, value, holder);
            }
        }
    }

    fn add(&mut self, span: &Span, base: Vec<String>, value: &Value, form: Form, doubt: Option<Doubt>) {
        if form != Form::Manifest || !self.subject.owner.as_ref().is_some_and(Owner::is_helm) {
            let doubt = doubt.or(self.subject.mismatch_of_cluster(form, value).map(Doubt::Mismatch));
            self.found.places.push(Place { span: span.clone(), base, value: value.clone(), form, doubt });
        }
    }
}

/// The chart that has these keys, and whether they are peculiar to it.
fn chart_of(values: &Value) -> Option<(Chart, bool)> {
    const OF_ROOK_CSI: [&str; 5] = ["rbd", "ceph", "csiaddons", "provisionerreplicas", "kubeletdirpath"];
    let has = |keys: &[&str]| keys.iter().any(|key| values.get(key).is_some());
    match Chart::of_values(values) {
        Some(Chart::Operator) => {
            let mut csi = values["csi"].as_object().into_iter().flat_map(|it| it.keys());
            let is_certain =
                has(&["enableDiscoveryDaemon", "enforceHostNetwork", "currentNamespaceOnly", "allowLoopDevices"])
                    || values["image"]["repository"].as_str().is_some_and(|it| it.ends_with("rook/ceph"))
                    || csi.any(|key| OF_ROOK_CSI.iter().any(|it| key.to_lowercase().contains(it)));
            Some((Chart::Operator, is_certain))
        }
        Some(chart) => Some((chart, true)),
        None => has(&["operatorNamespace", "configOverride", "toolbox"]).then_some((Chart::Cluster, false)),
    }
}
