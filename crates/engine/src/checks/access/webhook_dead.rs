use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};

use super::{Configuration, configurations};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Remedy, Text};
use crate::cluster::kube::webhooks::{failed_webhook, service, webhook_object};
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::{Facts, Gap, Settled, both, kinds};
use crate::hazard::Hazard;
use crate::objects::kube::{Event, Namespace, Service};
use crate::say;
use crate::shell::Command;
use crate::time;

check! {
    /// # What it finds
    /// An admission webhook cannot be called, so writes are rejected.
    ///
    /// # What it looks at
    /// `failed calling webhook "…"` at least twice in the last twenty minutes, in the events of the cluster's and the
    /// operator's namespaces, in the operator's log, and, in all namespaces, for pods that cannot be created. Only a
    /// webhook with `failurePolicy: Fail` rejects a write this way. The Service named in the message is then checked:
    /// missing, or without a Ready pod behind it. A webhook that has its Service and a Ready pod again is not reported
    /// for that reason; nor is one that no configuration lists any more, once its last rejection is five minutes old.
    ///
    /// # Why it matters
    /// A policy engine that is half removed, or whose certificate has expired, blocks every write that its rules cover:
    /// no Rook pod starts, no resource can be changed, and after a restart of all nodes it can block itself.
    ///
    /// # Confirm by hand
    /// `kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml | grep -B30 '<webhook>'` and
    /// `kubectl -n <its namespace> get svc,endpointslices`.
    ///
    /// # Fix
    /// Bring its pods back, or renew its certificate. Only if its namespace or Service is gone for good: save the
    /// configuration, then delete it. Until then, Rook's namespaces can be exempted with its `namespaceSelector`.
    /// `kubectl rookdoctor fix ACC006` does that if the namespace of its Service is gone, and saves the configuration
    /// so that it can be restored.
    ///
    /// # References
    /// Kubernetes: Dynamic Admission Control, "Failure policy" and "Avoiding operating on the kube-system namespace".
    "ACC006" "webhook-dead" Access,
    needs: [
        Discovery, CephClusters, ClusterEvents, OperatorEvents, CreateEvents, OperatorPods, Logs, Objects, PodTables,
    ],
    breaks: Admission,
    cures: DeleteWebhook,
}

/// Of a backend that is Ready now, older failures may be over.
const FRESH: SignedDuration = SignedDuration::from_mins(5);
/// Once may be a restart of its backend.
const TWICE: u32 = 2;

/// Errors for one webhook.
struct Failure<'s> {
    times: u32,
    at: Option<Timestamp>,
    message: &'s str,
    evidence: Evidence,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    // Without the list, a cluster may or may not exist, so the result is unknown rather than not applicable.
    facts.ceph_clusters()?;
    let events = both(both(facts.cluster_events(), facts.operator_events()), facts.create_events());
    let logs = facts.each([()], |facts, ()| operator_log(facts));
    let (((ours, operators), created), logs) = both(events, logs)?;
    let mut failures: BTreeMap<&str, Failure<'_>> = BTreeMap::new();
    // One event may be in several of these.
    let events: BTreeMap<&str, &Event> =
        ours.iter().chain(operators).chain(created).map(|event| (event.metadata.name.as_str(), event)).collect();
    for event in events.into_values() {
        let times = event.count.max(event.series.as_ref().map_or(0, |series| series.count)).max(1);
        add(facts, &mut failures, &event.message, event.last_seen(), times, || Evidence::event(event));
    }
    for (pod, log) in logs.seen.iter().filter_map(|((), log)| *log) {
        for line in &log.lines {
            add(facts, &mut failures, &line.text, line.at, 1, || Evidence::log(&pod.ns, &pod.name, OPERATOR, line));
        }
    }
    let often = failures.into_iter().filter(|(_, failure)| failure.times >= TWICE);
    let judged = facts.each(often, |facts, (name, failure)| backend(facts, name, failure))?;
    let dead = judged.seen.into_iter().filter_map(|((name, failure), backend)| Some((name, failure, backend?)));
    let findings = dead.map(|(name, failure, backend)| finding(name, failure, backend)).collect();
    Ok(Answered::judged(findings).blind(judged.blind).blind(logs.blind))
}

fn add<'s>(
    facts: &Facts<'_>,
    failures: &mut BTreeMap<&'s str, Failure<'s>>,
    message: &'s str,
    at: Option<Timestamp>,
    times: u32,
    evidence: impl Fn() -> Evidence,
) {
    let Some(name) = failed_webhook(message) else { return };
    if at.is_none_or(|at| facts.now().duration_since(at) > time::RECONCILE_REPEAT) {
        return;
    }
    let known = failures.entry(name).or_insert_with(|| Failure { times: 0, at: None, message, evidence: evidence() });
    known.times = known.times.saturating_add(times);
    if known.at < at {
        (known.at, known.message, known.evidence) = (at, message, evidence());
    }
}

/// Why a webhook does not answer, and what would help.
struct Backend {
    why: Text,
    remedy: Remedy,
}

impl Backend {
    fn new(why: Text, fix: Text) -> Self {
        Self { why, remedy: Remedy::proved(fix) }
    }
}

/// The current problem with the webhook's backend; `None` if it recovered or is no longer called.
fn backend(facts: &Facts<'_>, webhook: &str, failure: &Failure<'_>) -> Result<Option<Backend>, Gap> {
    let message = failure.message;
    let fresh = failure.at.is_some_and(|at| facts.now().duration_since(at) <= FRESH);
    if !fresh && configurations(facts, webhook)?.is_empty() {
        return Ok(None);
    }
    let Some((name, ns)) = service(message) else {
        return Ok(Some(Backend::new(say!("its URL does not respond"), say!("restore the endpoint at that address"))));
    };
    let Some(service) = facts.object::<Service>(ns, name)? else {
        return absent(facts, webhook, name, ns).map(Some);
    };
    let selector: Vec<String> = service.spec.selector.iter().map(|(key, value)| format!("{key}={value}")).collect();
    let pods = facts.pods_where(ns, &selector.join(","))?;
    // A message of what was absent is old news once it is there.
    let absent = ["not found", "no endpoints available"].iter().any(|text| message.contains(text));
    let ready = !selector.is_empty() && pods.iter().any(|pod| pod.status == "Running" && pod.is_well());
    if message.contains("x509") && fresh {
        let serving = pods.iter().find(|pod| pod.status == "Running").map(|pod| pod.name.as_str());
        return Ok(Some(certificate(message, ns, name, serving)));
    }
    if ready && (absent || !fresh) {
        return Ok(None);
    }
    if ready {
        return Ok(Some(Backend::new(
            say!("its Service {}/{} does not respond, though one of its pods is Ready", ns, name),
            say!("check the path from the API server to its pods: NetworkPolicy, firewall, the pod's port"),
        )));
    }
    let why = say!("its Service {}/{} has no Ready pod", ns, name);
    let fix = say!("bring its pods back; if they are gone for good, back up the webhook configuration and delete it");
    let found = configurations(facts, webhook).settled()?.unwrap_or_default();
    Ok(Some(Backend { why, remedy: Remedy::proved(fix).steps(removal(&found, None, false)) }))
}

/// Commands to back up and delete the configurations. `absent_in` is the namespace that lacks the webhook's Service.
fn removal(found: &[Configuration<'_>], absent_in: Option<&str>, is_gone: bool) -> Vec<Command> {
    let commands = found.iter().flat_map(|configuration| {
        let (word, name) = (configuration.word(), configuration.name);
        let save = Command::reads(format!("kubectl get {word} {name} -o yaml > {word}-{name}.yaml"));
        let delete = match absent_in.is_some_and(|ns| configuration.is_served_from(ns)) {
            true => Mutation::Delete(Object::new(&word, "", name)).into(),
            false => Command::changes(format!("kubectl delete {word} {name}")),
        };
        let is_validating = configuration.kind == kinds::VALIDATING_WEBHOOKS;
        let delete = if is_validating { delete.with_hazard(Hazard::LoosenSecurity) } else { delete };
        [save, if is_gone { delete } else { delete.when("if it is gone for good") }]
    });
    commands.collect()
}

/// The API server rejects the certificate. An expired one was usually renewed in its Secret in time, but the server process
/// still holds the old one.
fn certificate(message: &str, ns: &str, service: &str, pod: Option<&str>) -> Backend {
    let Some(pod) = pod.filter(|_| message.contains("certificate has expired")) else {
        let why = say!("the certificate of its Service {}/{} is rejected", ns, service);
        return Backend::new(why, say!("renew its certificate and the caBundle in its configuration"));
    };
    let why = say!("the certificate served by its Service {}/{} has expired", ns, service);
    let fix = say!(
        "restart pod {}: if the Secret was renewed in time, the pod is still serving its old certificate. If the new pod also serves an expired one, renew the certificate in the Secret first",
        pod
    );
    Backend { why, remedy: Remedy::proved(fix).step(Mutation::Restart(Object::pod(ns, pod)).into()) }
}

/// Its Service is gone; includes its namespace if that is also known to be gone. The finding holds either way.
fn absent(facts: &Facts<'_>, webhook: &str, name: &str, ns: &str) -> Result<Backend, Gap> {
    let (home, found) = both(facts.object::<Namespace>("", ns).settled(), configurations(facts, webhook).settled())?;
    let gone = matches!(home, Ok(None));
    let found = found.unwrap_or_default();
    let why = match gone {
        true => say!("its Service {}/{} does not exist, nor does the namespace {}", ns, name, ns),
        false => say!("its Service {}/{} does not exist", ns, name),
    };
    let fix = say!("reinstall its backend; if it is gone for good, back up the webhook configuration and delete it");
    let shared = found.iter().find(|configuration| !configuration.is_served_from(ns));
    // The tool can take it away.
    let auto = gone && !found.is_empty() && shared.is_none();
    let withheld = match (&home, shared) {
        (Err(it), _) => Some(say!("data for the plan cannot be read: {}", format!("{}: {}", it.fact, it.why))),
        (Ok(Some(_)), _) => Some(say!("the namespace {} of its Service exists: its backend may come back", ns)),
        (_, other) => other.map(|it| say!("{} {} also calls webhooks hosted elsewhere", it.kind.kind, it.name)),
    };
    let remedy = Remedy::proved(fix).steps(removal(&found, Some(ns), gone));
    Ok(Backend { why, remedy: if auto { remedy.auto() } else { Remedy { withheld, ..remedy } } })
}

fn finding(name: &str, failure: Failure<'_>, backend: Backend) -> Finding {
    let state = Evidence::field(&webhook_object(name), "backend", backend.why.english());
    let summary = say!("admission webhook {} rejects writes: {}", name, backend.why);
    Finding::critical(webhook_object(name), summary, backend.remedy)
        .since(failure.at)
        .evidence([failure.evidence, state])
}

#[cfg(test)]
mod tests {
    use crate::cluster::kube::webhooks::service;

    #[test]
    fn a_service_is_read_from_the_call() {
        let call = |url: &str| format!(r#"failed calling webhook "a.b": failed to call webhook: Post "{url}": EOF"#);
        for (url, expected) in [
            ("https://kyverno-svc.kyverno.svc:443/mutate/fail?timeout=10s", Some(("kyverno-svc", "kyverno"))),
            ("https://gate.ns.svc/v1?timeout=3s", Some(("gate", "ns"))),
            ("https://hooks.example.org/v1", None),
        ] {
            assert_eq!(service(&call(url)), expected, "{url}");
        }
    }
}
