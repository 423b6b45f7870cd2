//! An object of a file, with the line of every field.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use serde_json::{Value, json};

use super::yaml_lines::{self, escaped};
use crate::check::ObjectRef;
use crate::facts::{Kind, kinds};

/// A position in a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Spot {
    pub file: String,
    pub line: usize,
}

impl fmt::Display for Spot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.file, self.line)
    }
}

/// An object as its file has it.
#[derive(Clone, Debug)]
pub struct Manifest {
    pub object: Value,
    file: String,
    /// Where each field is written, by its JSON pointer; the empty one is the object's. A patch is in another file.
    spots: BTreeMap<String, Spot>,
    /// The file's text, for positions inside a field.
    text: Arc<str>,
}

impl Manifest {
    pub(super) fn text_at(&self, pointer: &str) -> &str {
        self.object.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
    }

    pub fn kind(&self) -> &str {
        self.text_at("/kind")
    }

    pub fn name(&self) -> &str {
        self.text_at("/metadata/name")
    }

    pub fn namespace(&self) -> &str {
        self.text_at("/metadata/namespace")
    }

    /// Empty for the core group.
    pub fn group(&self) -> &str {
        self.text_at("/apiVersion").rsplit_once('/').map_or("", |(group, _)| group)
    }

    /// The kind, if it is one that checks read.
    pub fn known(&self) -> Option<Kind> {
        kinds::ALL.iter().copied().find(|kind| kind.kind == self.kind() && kind.group == self.group())
    }

    pub fn is(&self, object: &ObjectRef) -> bool {
        (self.kind(), self.namespace(), self.name()) == (&object.kind, &object.namespace, &object.name)
    }

    /// The line of a field, or of the nearest one above it that is there.
    pub fn spot(&self, pointer: &str) -> Spot {
        let mut at = pointer;
        loop {
            match (self.spots.get(at), at.rsplit_once('/')) {
                (Some(spot), _) => return spot.clone(),
                (None, Some((above, _))) => at = above,
                (None, None) => return Spot { file: self.file.clone(), line: 1 },
            }
        }
    }

    /// The line that evidence refers to: `spec.config ipam.routes` is inside a field's text.
    pub fn spot_of(&self, field: &str) -> Spot {
        let (field, within) = field.split_once(' ').unwrap_or((field, ""));
        let spot = self.spot(&format!("/{}", field.replace('.', "/")));
        if spot.file != self.file {
            return spot;
        }
        let next = self.spots.values().map(|it| it.line).filter(|line| *line > spot.line).min().unwrap_or(usize::MAX);
        let lines = self.text.lines().enumerate().map(|(at, line)| (at + 1, line));
        let lines: Vec<_> = lines.skip(spot.line.saturating_sub(1)).take_while(|(at, _)| *at < next).collect();
        // Each key is on or below the line of the previous one.
        let line = within.split(['.', ' ']).fold(spot.line, |from, key| {
            let key = format!("\"{key}\"");
            let found = lines.iter().find(|(at, line)| *at >= from && line.contains(&key));
            found.map_or(from, |(at, _)| *at)
        });
        Spot { line, ..spot }
    }

    pub(super) fn new(file: &str, text: &Arc<str>, (object, lines): (Value, BTreeMap<String, usize>)) -> Self {
        let spots = lines.into_iter().map(|(pointer, line)| (pointer, Spot { file: file.to_owned(), line }));
        Self { object, file: file.to_owned(), spots: spots.collect(), text: Arc::clone(text) }
    }

    /// An object that a chart or a generator makes, and the line that causes it.
    pub(super) fn generated(object: Value, by: Spot) -> Self {
        Self { object, file: by.file.clone(), spots: BTreeMap::from([(String::new(), by)]), text: "".into() }
    }

    pub(super) fn is_generated(&self) -> bool {
        self.text.is_empty()
    }

    /// A field with all that is below it.
    pub(super) fn part(&self, pointer: &str) -> Option<Self> {
        let object = self.object.pointer(pointer).filter(|value| !value.is_null())?.clone();
        let below = self.spots.range(format!("{pointer}/")..).take_while(|(at, _)| at.starts_with(pointer));
        let below = below.map_while(|(at, spot)| {
            let rest = at.strip_prefix(pointer).filter(|rest| rest.starts_with('/'))?;
            Some((rest.to_owned(), spot.clone()))
        });
        let spots = below.chain([(String::new(), self.spot(pointer))]).collect();
        Some(Self { object, spots, file: self.file.clone(), text: Arc::clone(&self.text) })
    }

    /// The pointers of the fields that match a pointer in which `*` is any key or index.
    pub(super) fn matching(&self, pattern: &str) -> Vec<String> {
        pattern.split('/').skip(1).fold(vec![String::new()], |found, wanted| {
            let below = found.iter().flat_map(|pointer| {
                let keys: Vec<String> = match self.object.pointer(pointer) {
                    Some(Value::Object(fields)) => fields.keys().map(|it| escaped(it)).collect(),
                    Some(Value::Array(items)) => (0..items.len()).map(|it| it.to_string()).collect(),
                    _ => Vec::new(),
                };
                keys.into_iter().filter(|key| wanted == "*" || key == wanted).map(move |key| format!("{pointer}/{key}"))
            });
            below.collect()
        })
    }

    /// The items of a list.
    pub(super) fn items(&self, pointer: &str) -> Vec<Self> {
        let count = self.object.pointer(pointer).and_then(Value::as_array).map_or(0, Vec::len);
        (0..count).filter_map(|at| self.part(&format!("{pointer}/{at}"))).collect()
    }

    /// The documents of a field that holds YAML as a block of text. `None` if it is not valid.
    pub(super) fn embedded(&self, pointer: &str) -> Option<Vec<Self>> {
        let Spot { file, line } = self.spot(pointer);
        let shifted = |(object, mut lines): (Value, BTreeMap<String, usize>)| {
            lines.values_mut().for_each(|at| *at += line);
            Self::new(&file, &self.text, (object, lines))
        };
        Some(yaml_lines::parse(self.text_at(pointer)).ok()?.documents.into_iter().map(shifted).collect())
    }

    /// Merges a value into a field, as a JSON merge patch or as Helm does: null removes, lists are replaced.
    pub(super) fn merge(&mut self, pointer: &str, other: &Self) {
        let keys = pointer.rsplit('/').filter(|key| !key.is_empty());
        let patch = keys.fold(other.object.clone(), |inner, key| json!({key.replace("~1", "/"): inner}));
        json_patch::merge(&mut self.object, &patch);
        self.locate(pointer, other);
    }

    /// Notes that a field is written where another value is.
    pub(super) fn locate(&mut self, pointer: &str, other: &Self) {
        let spots = other.spots.iter().map(|(at, spot)| (format!("{pointer}{at}"), spot.clone()));
        self.spots.extend(spots.filter(|(at, _)| !at.is_empty()));
    }

    pub(super) fn is_object(&self) -> bool {
        !(self.kind().is_empty() || self.text_at("/apiVersion").is_empty() || self.name().is_empty())
    }
}
