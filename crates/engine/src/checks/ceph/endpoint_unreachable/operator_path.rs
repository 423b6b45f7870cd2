//! An endpoint that answers, but not the operator.

use crate::check::{Evidence, Finding, ObjectRef, Remedy, Summary, Text};
use crate::facts::{Facts, Gap, optional};
use crate::hop::gateway;
use crate::say;
use crate::shell::Command;

pub(super) fn finding(
    facts: &Facts<'_>,
    store: &ObjectRef,
    (url, error): (&str, &Text),
    test: &Evidence,
) -> Result<Option<Finding>, Gap> {
    let Some([operator, neighbour]) = optional(gateway::fails_only_for_operator(facts, url))?.flatten() else {
        return Ok(None);
    };
    let cause = say!(
        "the operator on {} cannot reach the S3 endpoint ({}), unlike a Ceph pod on that node",
        operator.node,
        error
    );
    let summary = Summary::from(say!("no bucket or user can be created in {}", store)).because(cause);
    let remedy = Remedy::proved(say!(
        "allow connections from {} to the gateway and to the cluster DNS: in NetworkPolicies, firewall rules and routes",
        operator.ip
    ))
    .step(Command::reads(format!("kubectl -n {} describe networkpolicies", operator.ns)))
    .step(Command::reads(gateway::repeat(operator, url)));
    let passed = Evidence::field(store, "status.info", format!("HEAD {url} from pod {}: it answers", neighbour.name));
    Ok(Some(Finding::warning(store.clone(), summary, remedy).lacks(Some(&[])).evidence([test.clone(), passed])))
}
