//! The test "related": the operator logs about every resource in one place, and being in the same log is no link.

use super::state;
use crate::activity::failed_resource;
use crate::check::{Area, Check, Finding, Place};
use crate::cluster::names::has_name;
use crate::state::State;

/// Whether an error of the operator, from its log or an Event, can explain a finding about the CephCluster.
pub(super) fn concerns_cluster(check: &Check, finding: &Finding, error: &str) -> bool {
    let names_place = || finding.at.iter().flat_map(spellings).any(|name| has_name(error, &name, ""));
    if failed_resource(error).is_some_and(|(kind, _)| kind != "CephCluster") {
        return names_place();
    }
    is_operators_work(check, finding) || names_place()
}

/// Whether the finding is that the operator has not done something. What Ceph's health reports is not.
fn is_operators_work(check: &Check, finding: &Finding) -> bool {
    let needs_operator = |(lower, _): &(State, _)| matches!(lower, State::OperatorRuns | State::ExternalAnswers);
    let state = state(check, finding);
    matches!(check.area, Area::Opr | Area::Img | Area::Ext)
        || matches!(state, State::Disks | State::OsdThere | State::Selection)
        // Once a daemon has its pod, the operator has done its part.
|| (state.rests_on().iter().any(needs_operator) && finding.objects.iter().all(|it| it.kind != "Pod"))
}

/// How the operator writes the name of a daemon or a pool.
fn spellings(place: &Place) -> Vec<String> {
    match place {
        Place::Daemon(name) => name.split_once('.').map(|(kind, id)| daemon(kind, id)).unwrap_or_default(),
        Place::Pool(name) => vec![format!("pool \"{name}\""), format!("pool {name}")],
        Place::Node(_) | Place::Network(_) | Place::Volume(_) => Vec::new(),
    }
}

pub(super) fn daemon(kind: &str, id: &str) -> Vec<String> {
    let upper = kind.to_uppercase();
    vec![format!("{kind}.{id}"), format!("{kind} \"{id}\""), format!("{upper} {id}"), format!("rook-ceph-{kind}-{id}")]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{ObjectRef, Remedy};
    use crate::checks::ALL;
    use crate::say;

    #[test]
    fn an_error_must_name_what_ceph_complains_of() {
        let finding = Finding::warning(ObjectRef::node("a"), say!("{}", ""), Remedy::advice(say!("{}", "")));
        let finding = finding.at([Place::daemon("osd", 1)]);
        for (code, error, expected) in [
            ("CEPH013", "op-osd: failed to update OSD 1: timeout", true),
            ("CEPH013", "op-osd: failed to update OSD 10: timeout", false),
            ("CEPH013", r#"failed to reconcile CephCluster "a/b". no quorum"#, false),
            ("OPR005", r#"failed to reconcile CephCluster "a/b". no quorum"#, true),
            ("OPR005", r#"failed to reconcile CephBlockPool "a/fast". no such class"#, false),
        ] {
            let check = ALL.iter().find(|check| check.code == code).unwrap();
            assert_eq!(concerns_cluster(check, &finding, error), expected, "{code}: {error}");
        }
    }
}
