//! Parses YAML and keeps the line of every field.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::{self, Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};
use serde_saphyr::{DuplicateKeyPolicy, Spanned};

use crate::yaml;

pub(super) struct Parsed {
    /// Each with the line of its fields, by JSON pointer.
    pub documents: Vec<(Value, BTreeMap<String, usize>)>,
    /// The line of the first key that is repeated. kubectl and Helm take its last value.
    pub repeated_key: Option<usize>,
}

pub(super) fn parse(text: &str) -> Result<Parsed, Box<serde_saphyr::Error>> {
    let with = |policy| {
        let mut options = yaml::limits();
        options.duplicate_keys = policy;
        serde_saphyr::from_multiple_with_options::<Spanned<Node>>(text, options).map_err(Box::new)
    };
    let (documents, repeated_key) = match with(DuplicateKeyPolicy::Error) {
        Ok(documents) => (documents, None),
        Err(error) => {
            let line = error.location().and_then(|at| usize::try_from(at.line()).ok());
            (with(DuplicateKeyPolicy::LastWins)?, Some(line.unwrap_or(1)))
        }
    };
    let flat = |document: Spanned<Node>| {
        let (at, mut lines) = (line(&document), BTreeMap::new());
        (document.value.flat("", at, &mut lines), lines)
    };
    Ok(Parsed { documents: documents.into_iter().map(flat).collect(), repeated_key })
}

/// A key as a part of a JSON pointer.
pub(super) fn escaped(key: &str) -> String {
    key.replace('~', "~0").replace('/', "~1")
}

/// YAML with the line of each part.
enum Node {
    Leaf(Value),
    List(Vec<Spanned<Node>>),
    Map(Vec<(Spanned<String>, Spanned<Node>)>),
}

fn line<T>(at: &Spanned<T>) -> usize {
    usize::try_from(at.referenced.line()).unwrap_or(1).max(1)
}

impl Node {
    /// The value alone; the lines go into the map, by pointer.
    fn flat(self, pointer: &str, at: usize, lines: &mut BTreeMap<String, usize>) -> Value {
        lines.insert(pointer.to_owned(), at);
        match self {
            Self::Leaf(value) => value,
            Self::List(items) => {
                let items = items.into_iter().enumerate();
                items
                    .map(|(index, item)| {
                        let at = line(&item);
                        item.value.flat(&format!("{pointer}/{index}"), at, lines)
                    })
                    .collect()
            }
            Self::Map(fields) => {
                let mut map = Map::new();
                for (key, value) in fields {
                    let name = escaped(&key.value);
                    let value = value.value.flat(&format!("{pointer}/{name}"), line(&key), lines);
                    map.insert(key.value, value);
                }
                Value::Object(map)
            }
        }
    }
}

impl<'de> Deserialize<'de> for Node {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(Whatever)
    }
}

struct Whatever;

impl<'de> Visitor<'de> for Whatever {
    type Value = Node;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("YAML")
    }
    fn visit_bool<E: de::Error>(self, value: bool) -> Result<Node, E> {
        Ok(Node::Leaf(value.into()))
    }
    fn visit_i64<E: de::Error>(self, value: i64) -> Result<Node, E> {
        Ok(Node::Leaf(value.into()))
    }
    fn visit_u64<E: de::Error>(self, value: u64) -> Result<Node, E> {
        Ok(Node::Leaf(value.into()))
    }
    fn visit_f64<E: de::Error>(self, value: f64) -> Result<Node, E> {
        Ok(Node::Leaf(value.into()))
    }
    fn visit_str<E: de::Error>(self, value: &str) -> Result<Node, E> {
        Ok(Node::Leaf(value.into()))
    }
    fn visit_unit<E: de::Error>(self) -> Result<Node, E> {
        Ok(Node::Leaf(Value::Null))
    }
    fn visit_none<E: de::Error>(self) -> Result<Node, E> {
        Ok(Node::Leaf(Value::Null))
    }
    fn visit_some<D: Deserializer<'de>>(self, deserializer: D) -> Result<Node, D::Error> {
        Node::deserialize(deserializer)
    }
    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Node, A::Error> {
        let mut all = Vec::new();
        while let Some(item) = items.next_element()? {
            all.push(item);
        }
        Ok(Node::List(all))
    }
    fn visit_map<A: MapAccess<'de>>(self, mut fields: A) -> Result<Node, A::Error> {
        let mut all = Vec::new();
        while let Some(field) = fields.next_entry()? {
            all.push(field);
        }
        Ok(Node::Map(all))
    }
}
