//! Ways to resolve an unknown: the missing permission, what to capture, which flag to raise.

use std::collections::BTreeMap;

use super::Unseen;
use crate::facts::{Fact, NO_WEBSOCKETS, Unknown, Why};
use crate::lang::Text;
use crate::say;

/// The action the reader can take to make this fact known.
pub fn need(unknown: &Unknown) -> Text {
    let Unknown { fact, why } = unknown;
    let of_ceph = matches!(fact, Fact::Ceph { .. } | Fact::OkToStop { .. } | Fact::Socket { .. });
    match why {
        Why::Forbidden(_) => permission(fact),
        Why::NotCaptured | Why::Part => say!("a bundle that contains: {}", fact.text()),
        Why::Timeout if of_ceph => say!("monitors that respond, or a longer --timeout"),
        Why::Timeout | Why::Deadline => say!("a longer --timeout"),
        Why::Unreachable(why) if why.contains(NO_WEBSOCKETS) => {
            say!("a proxy that forwards the headers Upgrade and Connection, or direct access to the API server")
        }
        Why::Unreachable(_) if of_ceph => say!("a way to run ceph: a running operator, toolbox or monitor pod"),
        Why::Unreachable(_) => say!("a cluster that responds: check what kubectl returns for the same request"),
        Why::Failed { .. } => say!("the same command run manually in the toolbox or the operator pod"),
        Why::Malformed(why) if why.ends_with("redacted from the bundle") => say!("a bundle that is not redacted"),
        Why::Malformed(_) => say!("a readable response; if the cluster's response is valid, report this"),
        Why::OverBudget => say!("a manual check: it exceeds the read limit for one run"),
        Why::NotOffered(_) if *why == Why::no_commands() => say!("a run without --no-exec"),
        Why::NotOffered(_) if *why == Why::no_app_logs() => say!("a run without --no-app-logs"),
        Why::NotOffered(_) if *why == Why::not_retried() => say!("a manual check of what the error names"),
        Why::NotOffered(_) => say!("nothing: this layout does not provide it"),
    }
}

/// The rule that a role would need.
fn permission(fact: &Fact) -> Text {
    let place = |ns: &str| if ns.is_empty() { say!("in all namespaces") } else { say!("in {}", ns) };
    match fact {
        Fact::Discovery => say!("get /api and /apis (ClusterRole system:discovery)"),
        Fact::Rows { kind, .. } | Fact::List { kind, .. } if !kind.namespaced => say!("list {}", kind.resource()),
        Fact::Object { kind, .. } | Fact::Whole { kind, .. } if !kind.namespaced => say!("get {}", kind.resource()),
        Fact::Rows { kind, ns, .. } => say!("list {} {}", kind.resource(), place(ns)),
        Fact::List { kind, ns, .. } => say!("list {} {}", kind.resource(), place(ns.as_deref().unwrap_or_default())),
        Fact::Object { kind, ns, .. } | Fact::Whole { kind, ns, .. } => {
            say!("get {} {}", kind.resource(), place(ns))
        }
        Fact::SecretNames { .. } => say!("nothing: this read is optional"),
        Fact::Log { ns, .. } => say!("get pods/log {}", place(ns)),
        Fact::FileErrors { ns, .. } => say!("get pods/log {}, or --no-app-logs to leave it out", place(ns)),
        Fact::Ceph { ns, .. } | Fact::OkToStop { ns, .. } | Fact::Socket { ns, .. } | Fact::Inspect { ns, .. } => {
            say!("get and create pods/exec {}", place(ns))
        }
    }
}

/// Those with the same reason and the same need together, in the order of the report.
pub(super) fn groups(unknowns: &[Unseen]) -> Vec<Vec<&Unseen>> {
    let mut places: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    let mut groups: Vec<Vec<&Unseen>> = Vec::new();
    for unseen in unknowns {
        let at = *places.entry((&unseen.need, &unseen.message)).or_insert(groups.len());
        if at == groups.len() {
            groups.push(Vec::new());
        }
        groups[at].push(unseen);
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::{CephCommand, Select, kinds, masked};

    #[test]
    fn a_redacted_value_is_not_a_bug_to_report() {
        assert_eq!(need(&masked(kinds::SERVICE, "rook-ceph", "mon-a")).english(), "a bundle that is not redacted");
    }

    #[test]
    fn a_read_that_a_flag_prevents_names_the_flag() {
        let fact = Fact::Object { kind: kinds::NODE, ns: String::new(), name: "a".into() };
        assert_eq!(need(&Unknown { fact, why: Why::no_commands() }).english(), "a run without --no-exec");
    }

    #[test]
    fn a_refusal_names_the_rule() {
        let ns = || "rook-ceph".to_owned();
        let log = Fact::Log { ns: ns(), pod: "p".into(), container: "c".into(), previous: false };
        let ceph = Fact::Ceph { ns: ns(), command: CephCommand::Status };
        let rows = Fact::Rows { kind: kinds::POD, ns: ns(), label: "app=rook-ceph-osd".into() };
        let everywhere = Fact::List { kind: kinds::CEPH_CLUSTER, ns: None, select: Select::all() };
        let nodes = Fact::Rows { kind: kinds::NODE, ns: String::new(), label: String::new() };
        for (fact, rule) in [
            (log, "get pods/log in rook-ceph"),
            (ceph, "get and create pods/exec in rook-ceph"),
            (rows, "list pods in rook-ceph"),
            (everywhere, "list cephclusters.ceph.rook.io in all namespaces"),
            (nodes, "list nodes"),
        ] {
            assert_eq!(need(&Unknown { fact, why: Why::Forbidden("no".into()) }).english(), rule);
        }
    }

    #[test]
    fn what_the_same_thing_opens_stands_together() {
        let unseen = |fact: &str, need: &str| Unseen {
            fact: fact.into(),
            why: "forbidden".into(),
            message: "m".into(),
            blinds: Vec::new(),
            need: need.into(),
        };
        let unknowns = [unseen("a", "x"), unseen("b", "y"), unseen("c", "x")];
        let facts: Vec<Vec<&str>> =
            groups(&unknowns).iter().map(|group| group.iter().map(|it| it.fact.as_str()).collect()).collect();
        assert_eq!(facts, [vec!["a", "c"], vec!["b"]]);
    }
}
