//! A document for programs whose commands carry the connection flags.

use std::fmt;

use serde::de::{MapAccess, Visitor};
use serde::ser::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use crate::shell::Aim;

/// Fields that hold the cluster's data, and no command for the reader.
const DATA: [&str; 2] = ["excerpt", "patch"];

/// Serializes as the document does, with [`Aim::aimed`] applied to its strings. Kubernetes objects stay as they are.
pub(crate) struct Aimed<'a, T>(pub &'a Aim, pub &'a T);

impl<T: Serialize> Serialize for Aimed<'_, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(aim, document) = self;
        if aim.is_empty() {
            return document.serialize(serializer);
        }
        let tree = serde_json::to_string(document).and_then(|it| serde_json::from_str::<Node>(&it));
        let mut tree = tree.map_err(S::Error::custom)?;
        tree.aim(aim);
        tree.serialize(serializer)
    }
}

/// JSON that keeps the order of its fields, unlike [`Value`].
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Node {
    Text(String),
    List(Vec<Node>),
    Map(Fields),
    Other(Value),
}

impl Node {
    fn aim(&mut self, aim: &Aim) {
        match self {
            Self::Text(text) => *text = aim.aimed(text),
            Self::List(items) => items.iter_mut().for_each(|it| it.aim(aim)),
            Self::Map(Fields(fields)) if fields.iter().all(|(name, _)| name != "metadata") => {
                let own = fields.iter_mut().filter(|(name, _)| !DATA.contains(&name.as_str()));
                own.for_each(|(_, it)| it.aim(aim));
            }
            Self::Map(_) | Self::Other(_) => {}
        }
    }
}

struct Fields(Vec<(String, Node)>);

impl Serialize for Fields {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

impl<'de> Deserialize<'de> for Fields {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self(Vec::new()))
    }
}

impl<'de> Visitor<'de> for Fields {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a map")
    }

    fn visit_map<M: MapAccess<'de>>(mut self, mut map: M) -> Result<Self, M::Error> {
        while let Some(field) = map.next_entry()? {
            self.0.push(field);
        }
        Ok(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_commands_change() {
        let text =
            r#"{"z":["kubectl get pv",1,0.5,null],"excerpt":"kubectl get pv","a":{"metadata":"kubectl get pv"}}"#;
        let document: Node = serde_json::from_str(text).unwrap();
        let aimed = serde_json::to_string(&Aimed(&Aim::new([("--as", "a".to_owned())]), &document)).unwrap();
        assert_eq!(aimed, text.replacen("kubectl", "kubectl --as a", 1));
    }
}
