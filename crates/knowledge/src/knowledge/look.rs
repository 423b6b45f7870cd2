//! Data that the reader of a fix would look up first, so the program reads and quotes it.

use serde::Deserialize;

use super::{Condition, Subject};

/// `StorageClass/{storageclass} parameters.pool`, or `Pods {ns} app=rook-ceph-mgr`.
#[derive(Debug, PartialEq, Deserialize)]
#[serde(try_from = "String")]
pub enum Look {
    /// The value of a field.
    Field(Condition),
    /// Whether the pods with these labels are healthy, and why not.
    Pods { ns: String, labels: String },
}

impl TryFrom<String> for Look {
    type Error = String;

    fn try_from(words: String) -> Result<Self, String> {
        match words.split(' ').collect::<Vec<_>>()[..] {
            ["Pods", ns, labels] => Ok(Self::Pods { ns: ns.to_owned(), labels: labels.to_owned() }),
            [_, _] => words.parse().map(Self::Field),
            _ => Err(format!("{words:?} is not SUBJECT FIELD, or Pods NAMESPACE LABELS")),
        }
    }
}

/// A field of an object: `CephCluster spec.mgr.modules`.
#[derive(Debug, PartialEq, Deserialize)]
#[serde(try_from = "String")]
pub struct Field(pub Condition);

impl TryFrom<String> for Field {
    type Error = String;

    fn try_from(words: String) -> Result<Self, String> {
        match Look::try_from(words.clone()) {
            Ok(Look::Field(it)) if !matches!(it.subject, Subject::Ceph | Subject::Setting) => Ok(Self(it)),
            _ => Err(format!("{words:?} is not SUBJECT FIELD, with a Kubernetes object as its subject")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_look_tests_nothing() {
        let look = |text: &str| Look::try_from(text.to_owned());
        assert!(matches!(look("CephCluster spec.mon.count"), Ok(Look::Field(_))));
        assert!(matches!(look("Pods {ns} app=a,b=c"), Ok(Look::Pods { .. })));
        for wrong in ["CephCluster spec.mon.count > 3", "CephCluster no spec", "Pods app=a", "Pods"] {
            assert!(look(wrong).is_err(), "{wrong}");
        }
    }
}
