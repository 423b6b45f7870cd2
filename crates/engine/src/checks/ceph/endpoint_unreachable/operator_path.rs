//! An endpoint that answers, but not the operator.

use crate::check::{Evidence, Finding, ObjectRef, Remedy, Summary, Text};
use crate::cluster::rook::daemons::deployment_name;
use crate::facts::{Facts, Gap, optional};
use crate::hop::gateway;
use crate::say;
use crate::shell::Command;

pub(super) fn finding(
    facts: &Facts<'_>,
    store: &ObjectRef,
    (url, error, curl_exit): (&str, &Text, u8),
    test: &Evidence,
) -> Result<Option<Finding>, Gap> {
    let Some([operator, neighbour]) = optional(gateway::fails_only_for_operator(facts, url))?.flatten() else {
        return Ok(None);
    };
    // The resolver may be what does not answer.
    if curl_exit == gateway::TIMEOUT
        && let Some(finding) = super::operator_dns::finding(facts, store, test)?
    {
        return Ok(Some(finding));
    }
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
    let finding = Finding::warning(store.clone(), summary, remedy).lacks(Some(&[])).evidence([test.clone(), passed]);
    // The Service may have sent the two to different gateways.
    let deployment = deployment_name("rgw", &format!("{}-a", store.name));
    let gateways = facts.rgw_pods()?.iter().filter(|it| it.is_well() && it.is_of_deployment(&deployment)).count();
    Ok(Some(if gateways > 1 { finding.inferred() } else { finding }))
}
