//! NetworkPolicies that keep the known clients of a bucket from its gateway.

use super::policies::{Leg, blockers};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::ceph::support::gateways::{SAMPLE, clients, ready_gateway, requests, store_of};
use crate::checks::common::findings::{grouped, name_some};
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::kube::{NetworkPolicy, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::shell::Command;
use crate::{say, time};

/// A client, and the first policy that blocks it.
struct Blocked<'s> {
    obc: &'s BucketClaim,
    client: &'s Pod,
    policy: &'s NetworkPolicy,
    direction: &'static str,
}

pub(crate) fn findings(facts: &Facts<'_>) -> Result<Vec<Finding>, Gap> {
    let (ns, obcs) = (&facts.cluster()?.ns, facts.list::<BucketClaim>(None, Select::all())?);
    if obcs.is_empty() {
        return Ok(Vec::new());
    }
    let policies: Vec<&NetworkPolicy> = facts.all_policies()?.iter().collect();
    let governed = obcs
        .iter()
        .filter(|obc| policies.iter().any(|it| [ns, &obc.metadata.namespace].contains(&&it.metadata.namespace)));
    let all = facts.each(governed.take(SAMPLE), |facts, obc| blocked(facts, obc, &policies))?.seen;
    let by_policy = grouped(
        all.into_iter()
            .flat_map(|(_, all)| all)
            .map(|it| ((&it.policy.metadata.namespace, &it.policy.metadata.name), it)),
    );
    Ok(by_policy.values().filter_map(|group| finding(group)).collect())
}

fn blocked<'s>(
    facts: &Facts<'s>,
    obc: &'s BucketClaim,
    policies: &[&'s NetworkPolicy],
) -> Result<Vec<Blocked<'s>>, Gap> {
    let Some(store) = store_of(facts, obc)? else { return Ok(Vec::new()) };
    let row = ready_gateway(facts, store)?;
    let ((gateway, clients), requests) =
        both(both(facts.pod(&row.ns, &row.name), clients(facts, obc)), requests(facts))?;
    let blocked = clients.into_iter().filter_map(|client| {
        // `gateway_egress` compares the ports; only a rule for DNS must not count here.
        let (direction, policies) = blockers(policies, Leg { from: client, to: gateway, ports: &[80..=u16::MAX] })?;
        let policy = *policies.first()?;
        // The CNI may ignore policies, or the client may come through a proxy.
        let written = policy
            .metadata
            .managed_fields
            .iter()
            .filter_map(|it| it.time)
            .chain(policy.metadata.creation_timestamp)
            .max()?;
        let mut later =
            requests.iter().filter(|it| it.at.is_some_and(|at| at.duration_since(written) > time::FIRST_RETRIES));
        let is_served = later.any(|it| {
            it.request.address == client.status.pod_ip || it.request.user.contains(&obc.spec.object_bucket_name)
        });
        (!is_served).then_some(Blocked { obc, client, policy, direction: direction.word() })
    });
    Ok(blocked.collect())
}

fn finding(group: &[Blocked<'_>]) -> Option<Finding> {
    let Blocked { policy, direction, client, .. } = group.first()?;
    let object = ObjectRef::of::<NetworkPolicy>(&policy.metadata);
    let clients: Vec<ObjectRef> = group.iter().map(|it| ObjectRef::pod(it.client)).collect();
    let summary = say!("{} does not admit {} to the S3 gateway", object, name_some(&clients, 0));
    let remedy = Remedy::proved(say!(
        "add an {} rule for traffic from the namespace {} to the gateway's pods",
        *direction,
        client.metadata.namespace
    ))
    .step(Command::changes(format!("kubectl -n {} edit networkpolicy {}", object.namespace, object.name)));
    let evidence = Evidence::field(
        &object,
        format!("spec.{direction}"),
        "no rule matches, and no later request was seen in the gateway's log",
    );
    let obcs = group.iter().map(|it| ObjectRef::of::<BucketClaim>(&it.obc.metadata));
    Some(
        Finding::warning(object, summary, remedy)
            .detail("bucket-clients")
            .also(clients)
            .also(obcs)
            .evidence([evidence])
            .inferred(),
    )
}
