mod other_chart;

use std::collections::BTreeMap;

use crate::check;
use crate::check::Culprit;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::kube::webhooks::{failed_webhook, webhook_object};
use crate::cluster::names::grouped;
use crate::cluster::rook::daemons::{DAEMONS, is_of_rook};
use crate::cure::known::{named_by, remedy_of};
use crate::cure::workloads::component::Component;
use crate::cure::workloads::{Workload, priority};
use crate::facts::{Facts, Gap, Settled, Unknown, both, kinds, known, optional};
use crate::knowledge::Step;
use crate::objects::kube::{DaemonSet, Event, Job, ReplicaSet};
use crate::reads::{has_failed, if_offered};
use crate::state::State;
use crate::time;
use crate::{plural, say};

check! {
    /// # What it finds
    /// The API server refuses to create the pods of a workload of Rook, Multus or Kube-OVN.
    ///
    /// # What it looks at
    /// `FailedCreate` events from the last twenty minutes on Rook's ReplicaSets, DaemonSets and Jobs, in the cluster's
    /// and the operator's namespaces, and on those of the network, whose owner still has fewer pods than desired.
    ///
    /// # Why it matters
    /// There is no pod to look at: nothing is Pending, nothing crashes, no log is written. The Deployment just stays at
    /// 0 of 1. The API server rejected the pod, and only an event on its owner, kept for an hour, shows why.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get events --field-selector reason=FailedCreate --sort-by=.lastTimestamp`.
    ///
    /// # Fix
    /// Depending on the reason: allow privileged pods in the namespace (Pod Security, SCC), raise the quota, create the
    /// ServiceAccount or PriorityClass, fix the webhook or policy or exempt the namespace from it. The controller
    /// retries automatically, within fifteen minutes.
    ///
    /// # References
    /// Kubernetes: Security, "Pod Security Admission"; Policies, "Resource Quotas". Rook:
    /// Getting-Started/ceph-openshift; issues 17644 and 18040, on missing CSI ServiceAccounts.
    "NODE013" "pods-not-created" Node,
    needs: [Operators, ClusterEvents, OperatorEvents, Objects],
    breaks: Made,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let mut gaps = Vec::new();
    let ((ours, operators), of_network) =
        both(both(facts.cluster_events(), facts.operator_events()), of_network(facts, &mut gaps))?;
    let mut newest: BTreeMap<(&str, &str, &str), &Event> = BTreeMap::new();
    for event in ours.iter().chain(operators).filter(|it| is_of_rook(&it.involved_object.name)).chain(of_network) {
        let about = &event.involved_object;
        let recent = event.last_seen().is_some_and(|at| facts.now().duration_since(at) <= time::RECONCILE_REPEAT);
        if event.reason == "FailedCreate" && recent {
            let last = newest.entry((&about.kind, &about.namespace, &about.name)).or_insert(event);
            if last.last_seen() < event.last_seen() {
                *last = event;
            }
        }
    }
    let owners = facts.each(newest.into_values(), |facts, event| pods_of(facts, event))?;
    let lacking = owners.seen.iter().filter_map(|(event, pods)| {
        let (have, want) = pods.filter(|(have, want)| have < want)?;
        Some(Refused { event, owner: owner(event), have, want })
    });
    let mut refused = grouped(lacking.map(|it| (it.cause(), it)));
    // The most important victim names the finding.
    refused
        .values_mut()
        .for_each(|all| all.sort_by_key(|it| (is_minor(&it.owner.name), daemon(&it.owner.name).is_none())));
    let findings = refused.values().filter_map(|refused| Some((refused, finding(facts, refused)?)));
    let explained = findings.map(|(refused, it)| other_chart::explain(facts, with_priority_class(facts, refused, it)?));
    let findings: Result<Vec<Finding>, Gap> = explained.collect();
    Ok(Answered::judged(findings?).blind(owners.blind).blind(gaps))
}

/// The refusals of Multus and Kube-OVN. They are read only if a pod may be missing.
fn of_network<'s>(facts: &Facts<'s>, gaps: &mut Vec<Unknown>) -> Result<Vec<&'s Event>, Gap> {
    let facts = facts.fresh();
    let is_of_network = |name: &str| Component::of(name).is_some_and(Component::is_of_network);
    let sets = known(if_offered(facts.daemon_sets()).settled()?, gaps).flatten().unwrap_or_default();
    let sets = sets.iter().filter(|it| is_of_network(&it.metadata.name));
    let lacks_pod = |it: &DaemonSet| it.status.current_number_scheduled < it.status.desired_number_scheduled;
    // Kube-OVN's controller is a Deployment, whose pods are not counted here.
    let suspects = Vec::from_iter(sets.filter(|it| lacks_pod(it) || it.metadata.name == "kube-ovn-cni"));
    let namespaces = Vec::from_iter(suspects.iter().map(|it| &it.metadata.namespace));
    let events = match (!suspects.is_empty()).then(|| facts.create_events()).transpose() {
        Err(Gap::Unknown(unknown)) if has_failed(&unknown) || suspects.iter().any(|it| lacks_pod(it)) => {
            gaps.push(unknown);
            None
        }
        read => optional(read)?.flatten(),
    };
    let is_wanted =
        |it: &&Event| namespaces.contains(&&it.involved_object.namespace) && is_of_network(&it.involved_object.name);
    Ok(events.into_iter().flatten().filter(is_wanted).collect())
}

/// One fix for all owners, as each may have the class from a setting of its own.
fn with_priority_class(facts: &Facts<'_>, refused: &[Refused<'_>], finding: Finding) -> Result<Finding, Gap> {
    let lacking = refused.iter().filter(|it| it.event.message.contains("PriorityClass"));
    let fixes = facts.each(lacking, |facts, Refused { owner, event, .. }| {
        let workload = Workload::named(facts, &owner.kind, &owner.namespace, &owner.name)?;
        workload.map_or(Ok(None), |it| priority::fix(facts, &it, &event.message))
    })?;
    let mut fixes = Vec::from_iter(fixes.seen.into_iter().filter_map(|(_, it)| it));
    fixes.sort_by_key(|it| (it.object.clone(), it.field.clone(), it.right().map(|it| it.source)));
    fixes.dedup_by(|one, other| one.is_at(other));
    Ok(match fixes.into_iter().reduce(Culprit::and) {
        Some(fix) => {
            let remedy = Remedy { summary: say!("create that PriorityClass"), ..finding.remedy };
            fix.add_to(Finding { remedy, ..finding }, "or, to name another class")
        }
        None => finding,
    })
}

/// An owner whose pods the API server refuses.
struct Refused<'e> {
    event: &'e Event,
    owner: ObjectRef,
    have: i32,
    want: i32,
}

impl<'e> Refused<'e> {
    /// Owners with the same cause share one remedy: namespace, reason, and webhook if any. Unrecognized causes are reported
    /// individually.
    fn cause(&self) -> (&'e str, &'static str, Option<&'e str>, &'e str) {
        let (about, failure) = (&self.event.involved_object, Step::PodCreation.failure(&self.event.message));
        let (why, alone) = failure.map_or(("", about.name.as_str()), |failure| (failure.id.as_str(), ""));
        (&about.namespace, why, failed_webhook(&self.event.message), alone)
    }

    fn is_outage(&self) -> bool {
        self.have == 0 && !is_minor(&self.owner.name)
    }
}

/// How many pods the owner has, and how many it wants; none if it is gone.
fn pods_of(facts: &Facts<'_>, event: &Event) -> Result<Option<(i32, i32)>, Gap> {
    let (ns, name) = (&event.involved_object.namespace, &event.involved_object.name);
    Ok(match event.involved_object.kind.as_str() {
        "ReplicaSet" => {
            let set = facts.object::<ReplicaSet>(ns, name)?;
            set.map(|set| (set.status.replicas, set.spec.replicas.unwrap_or(1)))
        }
        "DaemonSet" => {
            let status = facts.object::<DaemonSet>(ns, name)?.map(|set| &set.status);
            status.map(|status| (status.current_number_scheduled, status.desired_number_scheduled))
        }
        "Job" => facts.object::<Job>(ns, name)?.map(|job| (job.status.active.saturating_add(job.status.succeeded), 1)),
        _ => None,
    })
}

fn finding(facts: &Facts<'_>, refused: &[Refused<'_>]) -> Option<Finding> {
    let (first, others) = refused.split_first()?;
    let Refused { event, owner, have, want } = first;
    let failure = Step::PodCreation.failure(&event.message);
    let why = failure.map_or_else(|| say!("the API server rejects its pods"), |failure| failure.why());
    let summary = match others.len() {
        0 => Summary::quoting(say!("{} {} has {} of {} pods", owner.kind, owner.name, have, want), &why),
        more => {
            let others = plural!(more, "1 other workload", "{} other workloads");
            Summary::quoting(say!("{} {} and {} cannot create pods", owner.kind, owner.name, others), &why)
        }
    };
    let remedy = failure.map_or_else(
        || Remedy::guided(say!("fix what the event reports")),
        |it| remedy_of(it, &named_by(facts, owner)),
    );
    let outage = refused.iter().any(Refused::is_outage);
    let severity = if outage { Severity::Critical } else { Severity::Warning };
    let finding = Finding::new(severity, owner.clone(), summary, remedy)
        .also(others.iter().map(|other| other.owner.clone()))
        .also(failed_webhook(&event.message).map(webhook_object))
        .at(refused.iter().filter_map(|refused| daemon(&refused.owner.name)))
        .since(refused.iter().filter_map(|refused| refused.event.first_seen()).min())
        .evidence(refused.iter().map(|refused| Evidence::event(refused.event)));
    // The pods that get no address are its consequences.
    Some(if owner.name == "kube-ovn-controller" && *have == 0 {
        finding.denies(State::KubeOvnController)
    } else {
        finding
    })
}

/// The owner as users know it: a ReplicaSet maps to its Deployment.
fn owner(event: &Event) -> ObjectRef {
    let about = &event.involved_object;
    match about.kind.as_str() {
        "ReplicaSet" => {
            let name = about.name.rsplit_once('-').map_or(about.name.as_str(), |(name, _)| name);
            ObjectRef::new(kinds::DEPLOYMENT, &about.namespace, name)
        }
        "DaemonSet" => ObjectRef::new(kinds::DAEMON_SET, &about.namespace, &about.name),
        _ => ObjectRef::new(kinds::JOB, &about.namespace, &about.name),
    }
}

/// Storage serves without these.
fn is_minor(name: &str) -> bool {
    ["rook-ceph-crashcollector-", "rook-ceph-exporter", "rook-ceph-tools", "rook-discover"]
        .iter()
        .any(|prefix| name.starts_with(prefix))
}

/// The daemon that a Deployment of this name runs.
fn daemon(name: &str) -> Option<Place> {
    DAEMONS.iter().find_map(|kind| {
        let id = name.strip_prefix(&format!("rook-ceph-{kind}-"))?;
        (!id.starts_with("prepare") && !id.ends_with("-canary")).then(|| Place::daemon(kind, id))
    })
}
