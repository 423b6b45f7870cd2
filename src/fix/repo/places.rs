//! The places in a checkout that may define an object: its manifest or a patch of it, or values of Rook's charts.

use std::ops::Range;
use std::path::{Path, PathBuf};

use serde_json::Value;
use serde_saphyr::granit_parser::ScalarStyle;

use super::Checkout;
use super::layout::{Node, Shape, block_end, next_line};
use super::yaml_edit::{at, parse};
use crate::fix::Object;
use crate::products::charts::Chart;
use crate::products::gitops::{Owner, Tool};

pub(super) struct Place {
    pub file: PathBuf,
    /// `file:line`
    pub name: String,
    /// The bytes of its YAML document, which may be a block of text in another one.
    pub range: Range<usize>,
    /// The path to `value` in that document.
    pub base: Vec<String>,
    pub value: Value,
    pub form: Form,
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

pub(super) fn find(checkout: &Checkout, object: &Object, owner: Option<&Owner>) -> Vec<Place> {
    let mut places = Vec::new();
    for file in checkout.paths() {
        let text = checkout.text(file);
        let mentions = |word: &&str| text.contains(word) || file.to_string_lossy().contains(word);
        if ["ceph", "rook", &object.name].iter().any(mentions) {
            let mut search = Search { file, text, object, owner, places: &mut places };
            documents(text).into_iter().for_each(|range| search.document(range));
        }
    }
    places
}

fn documents(text: &str) -> Vec<Range<usize>> {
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

struct Search<'s> {
    file: &'s Path,
    text: &'s str,
    object: &'s Object,
    owner: Option<&'s Owner>,
    places: &'s mut Vec<Place>,
}

impl Search<'_> {
    fn document(&mut self, range: Range<usize>) {
        let text = &self.text[range.clone()];
        let Some(document) = parse(text).filter(|it| it.get("sops").is_none() && !self.is_of_another(it)) else {
            return;
        };
        let chart = ["/spec/chart/spec/chart", "/spec/chartRef/name"]
            .iter()
            .find_map(|it| Chart::named(document.pointer(it)?.as_str()?));
        if document["kind"] == *self.object.kind && document["metadata"]["name"] == *self.object.name {
            if !self.owner.is_some_and(Owner::is_helm) {
                self.add(&range, Vec::new(), &document, Form::Manifest);
            }
        } else if let Some(chart) = chart {
            // Values from a ConfigMap are a place of their own.
            if document["spec"]["valuesFrom"].is_null() || !document["spec"]["values"].is_null() {
                self.add(
                    &range,
                    vec!["spec".into(), "values".into()],
                    &document["spec"]["values"],
                    Form::Values(chart),
                );
            }
        } else if let Some(node) = Node::parse(text) {
            self.values(&range, Vec::new(), &node, &document);
        }
    }

    /// Whether it is for another namespace, or is another release than the one that owns the object.
    fn is_of_another(&self, document: &Value) -> bool {
        let differs = |written: &Value, live: &str| {
            !live.is_empty() && written.as_str().is_some_and(|it| it != live && !it.contains(['$', '{']))
        };
        let (metadata, spec, ns) = (&document["metadata"], &document["spec"], &self.object.namespace);
        match document["kind"].as_str() {
            Some("HelmRelease") => {
                let owner = self.owner.filter(|it| it.tool == Tool::FluxHelmRelease);
                owner.is_some_and(|it| differs(&metadata["name"], &it.name)) || differs(&spec["targetNamespace"], ns)
            }
            Some("Application") => differs(&spec["destination"]["namespace"], ns),
            kind => {
                kind == Some(&self.object.kind)
                    && metadata["name"] == *self.object.name
                    && differs(&metadata["namespace"], ns)
            }
        }
    }

    /// Values are known by their keys, whatever holds them: a file, an Application, a ConfigMap or a kustomization.
    fn values(&mut self, range: &Range<usize>, path: Vec<String>, node: &Node, value: &Value) {
        let may_be_values =
            path.last().is_none_or(|key| key.starts_with("values") || (path.len() == 1 && key != "spec"));
        if let Some(chart) = Chart::of_values(value).filter(|_| may_be_values) {
            return self.add(range, path, value, Form::Values(chart));
        }
        for entry in &node.entries {
            let (text, key) = (&self.text[range.clone()], std::slice::from_ref(&entry.key));
            if entry.value.shape == Shape::Scalar(ScalarStyle::Literal) {
                let start = entry.key_range.start;
                self.document(range.start + next_line(text, start)..range.start + block_end(text, start));
            } else if let Some(value) = at(value, key) {
                self.values(range, [&path, key].concat(), &entry.value, value);
            }
        }
    }

    fn add(&mut self, range: &Range<usize>, base: Vec<String>, value: &Value, form: Form) {
        let name = format!("{}:{}", self.file.display(), 1 + self.text[..range.start].matches('\n').count());
        self.places.push(Place {
            file: self.file.to_owned(),
            name,
            range: range.clone(),
            base,
            value: value.clone(),
            form,
        });
    }
}
