//! `rookdoctor/manifest.yaml`: when and with what a bundle was created, and what was queried.
//!
//! `coverage` records the outcome of each query: `ok`, `forbidden`, `timeout`, `not-found` (the cluster has no such thing),
//! `partial` (only individual objects are present), or `error: ...`. It covers
//!
//! - a kind as a whole, `pods` or `cephclusters.ceph.rook.io`; of one namespace only, `pods/rook-ceph`; of the list
//!   over all namespaces, where only that one failed, `pods/*`; of one object, `pods/rook-ceph/rook-ceph-mon-a`;
//! - the pods of all namespaces that a selector matches, `pods (status.phase=Pending)`;
//! - a Ceph command, `ceph osd tree`, or that command for the CephCluster of one namespace, `ceph osd tree/rook-ceph`;
//! - a log, `log/<namespace>/<pod>/<container>` or `previous log/...`, and an admin socket, `socket/...`;
//! - `API discovery`.
//!
//! Narrower entries apply on their own: a kind with only per-namespace entries was read in just those namespaces, and all
//! others are unknown.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::notes::{Notes, PART, PARTIAL};
use super::tree::File;
use super::{Fact, Why, redact};
use crate::yaml;

/// The version of the manifest that is written, and the newest that is read.
pub const SCHEMA: u64 = 1;
pub const MANIFEST: &str = "rookdoctor/manifest.yaml";
/// The exit status of a command that Ceph did not allow.
pub(super) const EACCES: i32 = 13;

/// The report on all attempted paths to Ceph is longer than other reasons.
const LONGEST: usize = 8000;
const NOT_CAPTURED: &str = "not-captured";
const MALFORMED: &str = "malformed: ";
const NOT_OFFERED: &str = "not offered: ";
const OVER_BUDGET: &str = "over budget";

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct Manifest {
    pub schema_version: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tool_version: Option<String>,
    /// The server's clock when the objects were read.
    pub capture_time: Option<Timestamp>,
    pub server_version: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster_name: Option<String>,
    pub coverage: BTreeMap<String, String>,
}

impl Manifest {
    pub(super) fn read(file: &File) -> Result<Self, String> {
        let documents = yaml::documents(&file.bytes()?)?;
        let manifest = documents.into_iter().next().ok_or("the file is empty")?;
        serde_json::from_value(manifest).map_err(|error| error.to_string())
    }

    /// Fallback for a bundle without a manifest.
    pub(super) fn of(notes: &Notes) -> Self {
        Self {
            schema_version: SCHEMA,
            capture_time: notes.taken,
            server_version: notes.server_version.clone(),
            coverage: notes.coverage.clone(),
            ..Self::default()
        }
    }

    /// The outcome of this query; `None` if not queried.
    pub fn said(&self, what: &str) -> Option<Result<(), Why>> {
        self.coverage.get(what).map(|said| meaning(what, said))
    }

    /// Why single namespaces of a kind could not be read.
    pub(super) fn failed_within(&self, resource: &str) -> Option<Why> {
        let from = format!("{resource}/");
        let parts = self.coverage.range(from.clone()..).take_while(|(key, _)| key.starts_with(&from));
        let mut namespaces = parts.filter(|(key, _)| !key[from.len()..].contains('/'));
        namespaces.find_map(|(key, said)| meaning(key, said).err())
    }
}

/// The entry for a kind, in one namespace, or in all.
pub fn scoped(resource: &str, ns: Option<&str>) -> String {
    format!("{resource}/{}", ns.unwrap_or("*"))
}

/// The entry for what is no list: one object, a log, the answer of a command.
pub fn entry(fact: &Fact) -> String {
    match fact {
        Fact::Object { kind, ns, name } | Fact::Whole { kind, ns, name } => {
            format!("{}/{ns}/{name}", kind.resource())
        }
        Fact::Log { ns, pod, container, previous } => {
            let previous = if *previous { "previous " } else { "" };
            format!("{previous}log/{ns}/{pod}/{container}")
        }
        Fact::FileErrors { ns, pod, container, previous } => {
            let previous = if *previous { "previous " } else { "" };
            format!("{previous}file errors/{ns}/{pod}/{container}")
        }
        Fact::Ceph { ns, command } => format!("ceph {command}/{ns}"),
        Fact::Socket { ns, command, .. } if super::query::is_ceph_command(command) => format!("ceph {command}/{ns}"),
        Fact::Socket { ns, pod, container, daemon, command } => {
            format!("socket/{ns}/{pod}/{container}/{daemon} {command}")
        }
        Fact::Inspect { ns, pod, container, inspection } => {
            format!("inspect/{ns}/{pod}/{container}/{}", inspection.name())
        }
        Fact::SecretNames { ns, select } => format!("names/{ns}/{}{}", select.label, select.field),
        Fact::Discovery | Fact::Rows { .. } | Fact::List { .. } | Fact::OkToStop { .. } => fact.to_string(),
    }
}

/// Formats a failure for `coverage`; [`meaning`] parses it back.
pub fn word(why: &Why) -> String {
    match why {
        Why::Forbidden(text) if text.is_empty() => "forbidden".to_owned(),
        Why::Forbidden(text) => format!("forbidden: {text}"),
        Why::Timeout | Why::Deadline => "timeout".to_owned(),
        Why::Unreachable(text) => format!("error: {text}"),
        Why::Malformed(text) => format!("error: {MALFORMED}{text}"),
        Why::NotOffered(text) => format!("error: {NOT_OFFERED}{text}"),
        Why::OverBudget => format!("error: {OVER_BUDGET}"),
        // The cluster was itself a bundle that is served.
        Why::NotCaptured => NOT_CAPTURED.to_owned(),
        Why::Part => PART.to_owned(),
        Why::Failed { .. } => format!("error: {why}"),
    }
}

/// Interprets an entry for missing data: nothing existed (`Ok`), or why it is unknown.
fn meaning(what: &str, said: &str) -> Result<(), Why> {
    let (word, text) = said.split_once(':').unwrap_or((said, ""));
    let text = redact::keys_within(text, LONGEST);
    Err(match word {
        "ok" => return Ok(()),
        "" | PARTIAL | NOT_CAPTURED => Why::NotCaptured,
        PART => Why::Part,
        "forbidden" => Why::Forbidden(text),
        "timeout" => Why::Timeout,
        "not-found" => Why::NotOffered(format!("{what} was not found")),
        _ if text == OVER_BUDGET => Why::OverBudget,
        _ if text.starts_with(MALFORMED) => Why::Malformed(text[MALFORMED.len()..].to_owned()),
        _ if text.starts_with(NOT_OFFERED) => Why::NotOffered(text[NOT_OFFERED.len()..].to_owned()),
        _ if text.contains("EACCES") => Why::Failed { rc: EACCES, stderr: text },
        _ if text.is_empty() => Why::Unreachable(redact::keys(word)),
        _ => Why::Unreachable(text),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_failure_is_read_as_it_was_written() {
        for why in [
            Why::Forbidden(String::new()),
            Why::Forbidden("nodes is forbidden: User \"x\" cannot list".into()),
            Why::Timeout,
            Why::Unreachable("500: Get \"https://10.0.0.1:10250\": no route to host".into()),
            Why::Malformed("EOF while parsing: line 1".into()),
            Why::NotOffered("this external cluster's user is not allowed to query the mgr".into()),
            Why::OverBudget,
            Why::NotCaptured,
            Why::Part,
            Why::Unreachable(format!("toolbox: {}; mgr: no running pod", "x".repeat(2000))),
        ] {
            assert_eq!(meaning("x", &word(&why)), Err(why.clone()), "{}", word(&why));
        }
        assert_eq!(meaning("x", "ok"), Ok(()));
        assert_eq!(meaning("x", &word(&Why::Deadline)), Err(Why::Timeout));
    }

    #[test]
    fn what_failed_within_is_told_from_other_kinds() {
        let coverage = [
            ("pods/a", "ok"),
            ("pods/b", "timeout"),
            ("pods/b/one", "forbidden"),
            ("pods.metrics.k8s.io/a", "forbidden"),
            ("jobs.batch", "ok"),
            ("jobs.batch/a/one", "forbidden"),
        ];
        let coverage = coverage.iter().map(|(key, said)| ((*key).to_owned(), (*said).to_owned())).collect();
        let manifest = Manifest { coverage, ..Manifest::default() };
        assert_eq!(manifest.failed_within("pods"), Some(Why::Timeout));
        assert_eq!(manifest.failed_within("jobs.batch"), None);
        assert_eq!((manifest.said("pods"), manifest.said("jobs.batch")), (None, Some(Ok(()))));
    }
}
