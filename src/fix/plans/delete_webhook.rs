//! ACC006: the configuration of a webhook is deleted whose backend went with its namespace.
//!
//! Nothing can answer it any more, and it refuses every write that it covers. The whole object is kept in the journal,
//! and taking the fix back recreates it. While the namespace exists, or where the configuration also calls webhooks
//! from elsewhere, a person decides.

use crate::checks::access::configurations;
use crate::cluster::kube::webhooks::service;
use crate::facts::Gap;
use crate::fix::reach::Reach;
use crate::fix::{Act, Case, Condition, Object, Plan, Proposal, Risk, Step};
use crate::objects::kube::Namespace;
use crate::say;

pub const REACH: Reach = Reach::Attended("whoever counts on the webhook must know that it is gone");

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    let facts = case.facts;
    let webhook = case.finding.objects.first().map_or("", |object| object.name.as_str());
    let Some((_, ns)) = case.finding.evidence.iter().find_map(|evidence| service(&evidence.excerpt)) else {
        return Ok(Proposal::Guided(say!("the webhook is called by URL: its backend is unknown")));
    };
    if facts.object::<Namespace>("", ns)?.is_some() {
        return Ok(Proposal::Guided(say!("the namespace {} of its Service exists: its backend may come back", ns)));
    }
    let found = configurations(facts, webhook)?;
    if found.is_empty() {
        return Ok(Proposal::Guided(say!(
            "no configuration references the webhook anymore: diagnose again in five minutes"
        )));
    }
    if let Some(other) = found.iter().find(|configuration| !configuration.is_served_from(ns)) {
        return Ok(Proposal::Guided(say!("{} {} also calls webhooks hosted elsewhere", other.kind.kind, other.name)));
    }
    let whole = facts.each(found, |facts, it| facts.whole(it.kind, "", it.name))?;
    if let Some(unknown) = whole.blind.into_iter().next() {
        return Err(Gap::Unknown(unknown));
    }
    let mut plan = Plan::new(
        say!("delete the configuration of the webhook {}, which has no backend", webhook),
        Risk::Disruptive,
    )
    .interrupts(say!(
        "from then on, objects are written without its validation and mutation; until now they were rejected"
    ))
    .warning(say!("if its policies matter, reinstall its backend instead: namespace {}", ns))
    .warning(say!("this tool's journal saves the object, and fix undo recreates it"))
    .warning(say!("if the webhook covers Leases, this tool cannot acquire its own Lease: in that case, save the configuration and delete it manually, using the commands in the finding"))
    .guard(Condition::NamespaceGone { namespace: ns.to_owned() });
    for (configuration, object) in whole.seen {
        let Some(object) = object else { continue };
        let act = Act::Delete { object: Object::of(configuration.kind, object), saved: Some(object.clone()) };
        plan = plan.step(Step::new(say!("delete {} {}", configuration.kind.kind, configuration.name), act));
    }
    let plan = plan.next(say!(
        "rejected writes are retried within minutes; ReplicaSets and DaemonSets then create their missing pods"
    ));
    Ok(Proposal::Plan(plan))
}
