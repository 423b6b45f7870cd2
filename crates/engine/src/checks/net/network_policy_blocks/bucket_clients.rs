//! NetworkPolicies that keep the known clients of a bucket from its gateway.

use super::policies::{Leg, blockers};
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::ceph::gateway_logs;
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::ceph::gateways::{clients, ready_gateway, requests, store_of};
use crate::cluster::names::{grouped, name_some};
use crate::cluster::unread::failed;
use crate::facts::{Fact, Facts, Gap, Select, Unknown, both, optional};
use crate::objects::kube::{NetworkPolicy, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::time::older;
use crate::{say, time};

/// A client, and the first policy that blocks it.
struct Blocked<'s> {
    obc: &'s BucketClaim,
    client: &'s Pod,
    policy: &'s NetworkPolicy,
    direction: &'static str,
    /// Whether something shows that the policy takes effect. Some CNIs ignore policies.
    is_enforced: bool,
}

/// Parts of the names of DaemonSets that enforce NetworkPolicies.
const ENFORCERS: [&str; 8] = ["antrea", "calico", "canal", "cilium", "kube-ovn", "kube-router", "ovnkube", "weave"];

pub(crate) fn findings(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let (ns, obcs) = (&facts.cluster()?.ns, facts.list::<BucketClaim>(None, Select::all())?);
    if obcs.is_empty() {
        return Ok(Vec::new());
    }
    let policies: Vec<&NetworkPolicy> = facts.all_policies()?.iter().collect();
    let governed = obcs
        .iter()
        .filter(|obc| policies.iter().any(|it| [ns, &obc.metadata.namespace].contains(&&it.metadata.namespace)));
    let all = facts.each(governed.take(SAMPLE), |facts, obc| blocked(facts, obc, &policies))?;
    gaps.extend(failed(all.blind));
    let by_policy = grouped(
        all.seen
            .into_iter()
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
    let daemon_sets = optional(facts.daemon_sets())?.unwrap_or_default();
    let has_enforcer = daemon_sets.iter().any(|it| ENFORCERS.iter().any(|name| it.metadata.name.contains(name)));
    let mut is_confirmed = false;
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
        let own = requests.iter().filter(|it| {
            it.request.address == client.status.pod_ip || it.request.user.contains(&obc.spec.object_bucket_name)
        });
        // The time from the policy to the client's last request.
        let last = own.filter_map(|it| it.at).max().map(|at| at.duration_since(written));
        if last.is_some_and(|it| it > time::FIRST_RETRIES) {
            return None;
        }
        let has_stopped =
            last.is_some_and(|it| it > -time::FIRST_RETRIES) && older(facts, Some(written), time::FIRST_RETRIES);
        is_confirmed |= has_stopped;
        let is_enforced = has_enforcer || has_stopped || !client.is_ready();
        Some(Blocked { obc, client, policy, direction: direction.word(), is_enforced })
    });
    let blocked: Vec<_> = blocked.collect();
    // The log that is missing may have the client's requests.
    let prefix = format!("rook-ceph-rgw-{store}-");
    let unread = failed(gateway_logs::read(facts)?.blind)
        .find(|it| matches!(&it.fact, Fact::FileErrors { pod, .. } if pod.starts_with(&prefix)))
        .filter(|_| !blocked.is_empty() && !is_confirmed);
    unread.map_or(Ok(blocked), |it| Err(Gap::Unknown(it)))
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
    .step(Mutation::OpenEditor(Object::new("networkpolicy", &object.namespace, &object.name)).into());
    let evidence = Evidence::field(
        &object,
        format!("spec.{direction}"),
        "no rule matches, and no later request was seen in the gateway's log",
    );
    let severity = if group.iter().any(|it| it.is_enforced) { Severity::Warning } else { Severity::Info };
    let obcs = group.iter().map(|it| ObjectRef::of::<BucketClaim>(&it.obc.metadata));
    Some(
        Finding::new(severity, object, summary, remedy)
            .detail("bucket-clients")
            .also(clients)
            .also(obcs)
            .evidence([evidence])
            .inferred(),
    )
}
