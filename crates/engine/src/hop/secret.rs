//! Whether a Secret exists, by its name alone.

use crate::facts::{Facts, Gap, Select, kinds};

/// Not offered for a name that the driver fills in for each PVC.
pub(crate) fn exists(facts: &Facts<'_>, ns: &str, name: &str) -> Result<bool, Gap> {
    if [ns, name].iter().any(|it| it.is_empty() || !kinds::is_name(it)) {
        return Err(Gap::NotOffered("the name of the Secret is not known".into()));
    }
    Ok(!facts.secret_names(ns, Select::field(format!("metadata.name={name}")))?.is_empty())
}

pub(crate) fn repeat(ns: &str, name: &str) -> String {
    format!("kubectl -n {ns} get secret {name}")
}
