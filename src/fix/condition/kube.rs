//! Conditions on Kubernetes or on a check.

use jiff::SignedDuration;

use super::Held;
use crate::activity;
use crate::check::Activity;
use crate::check::Answered;
use crate::checks::net::address_leak::{leaks, sight};
use crate::checks::ovn::kube_ovn_controller_unhealthy::LEADERLESS;
use crate::checks::ovn::ovn_central_down;
use crate::cluster::net::networks::storage_networks;
use crate::cluster::node::boots::boots;
use crate::facts::tables::{NodeRow, PodRow};
use crate::facts::{Facts, Gap, Select, both};
use crate::fix::restart::OPERATOR_LABEL;
use crate::lang::clauses;
use crate::lookup;
use crate::objects::kube::{DaemonSet, Deployment, Lease, Namespace, Pod};
use crate::say;
use crate::status::{Phase, status};
use crate::subject::Subject;
use crate::watch::stage::all;

/// Rook's annotations on an OSD that is being replaced.
const REPLACED: &str = "osd.rook.io/replace";

pub(super) fn not_deleted(facts: &Facts<'_>) -> Result<Held, Gap> {
    let meta = &facts.ceph_cluster()?.metadata;
    Ok(Held::when(meta.deletion_timestamp.is_none(), || say!("the CephCluster {} is being deleted", meta.name)))
}

pub(super) fn no_maintenance(facts: &Facts<'_>, counts_scaled_down: bool) -> Result<Held, Gap> {
    let cluster = facts.cluster()?;
    let daemons = facts.deployments_where("app in (rook-ceph-mon,rook-ceph-osd)");
    let (object, (daemons, marked)) = both(facts.ceph_cluster(), both(daemons, facts.marked_deployments()))?;
    if let deleted @ Held::No(_) = not_deleted(facts)? {
        return Ok(deleted);
    }
    if let Some(open) = crate::planned::Status::read(facts)? {
        return Ok(Held::No(say!("{}: `kubectl rookdoctor resume` or `abort` ends it", open.progress())));
    }
    if object.awaits_deletion() {
        let why = say!("the CephCluster has a cleanup policy that destroys its data");
        return Ok(Held::No(say!("{}: `fix OPR006` removes it", why)));
    }
    if let Some(stands_in) = daemons.iter().find(|it| it.name.ends_with("-maintenance")) {
        return Ok(Held::No(say!("someone is working on a daemon: Deployment {} exists", stands_in.name)));
    }
    // Rook keeps its hands off an OSD that it replaces by the same label as everybody else.
    let replaced = marked.iter().find(|it| it.metadata.annotations.keys().any(|key| key.starts_with(REPLACED)));
    if let Some(replaced) = replaced {
        return Ok(Held::No(say!("Rook is replacing the OSD of Deployment {}", replaced.metadata.name)));
    }
    let mut stopped = None;
    for row in daemons.iter().filter(|it| counts_scaled_down && it.ready.1 == 0) {
        if !is_failed_over(facts, &cluster.ns, &row.name)? {
            stopped = stopped.or(Some(row));
        }
    }
    Ok(Held::when(stopped.is_none(), || {
        let name = stopped.map_or("", |it| it.name.as_str());
        say!("someone deliberately scaled Deployment {} to 0", name)
    }))
}

/// Rook scales a monitor to 0 while it replaces it.
fn is_failed_over(facts: &Facts<'_>, ns: &str, name: &str) -> Result<bool, Gap> {
    if !name.starts_with("rook-ceph-mon-") {
        return Ok(false);
    }
    let deployment = facts.object::<Deployment>(ns, name)?;
    let writer = deployment.and_then(|it| it.metadata.written_by(&["f:spec", "f:replicas"]));
    Ok(writer.is_some_and(|it| it.manager == "rook"))
}

/// Counts until there are enough. A row can rule a pod out, but still looks healthy after its node is lost.
fn count_current<'r>(facts: &Facts<'_>, rows: impl Iterator<Item = &'r PodRow>, enough: usize) -> Result<usize, Gap> {
    let statuses = rows.filter(|it| it.is_well()).map(|it| status(facts, &Subject::pod(it)));
    Ok(all(statuses.filter(|it| !it.as_ref().is_ok_and(|it| it.phase != Phase::Current)).take(enough))?.len())
}

pub(super) fn pod_well(
    facts: &Facts<'_>,
    ns: &str,
    label: &str,
    node: Option<&str>,
    instead_of: &[String],
) -> Result<Held, Gap> {
    let rows = facts.pods_where(ns, label)?;
    let here = rows.iter().filter(|row| node.is_none_or(|node| row.node == node));
    let (old, new): (Vec<_>, Vec<_>) = here.partition(|row| instead_of.contains(&row.name));
    if let Some(old) = old.first() {
        return Ok(Held::No(say!("{} still exists ({})", old.name, old.status)));
    }
    Ok(Held::when(count_current(facts, new.iter().copied(), 1)? > 0, || match new.first() {
        Some(row) => say!("{} is {} {}/{}", row.name, row.status, row.ready.0, row.ready.1),
        None => say!("there is no pod yet"),
    }))
}

pub(super) fn pods_healthy(
    facts: &Facts<'_>,
    ns: &str,
    label: &str,
    at_least: usize,
    instead_of: &[String],
) -> Result<Held, Gap> {
    let rows = facts.pods_where(ns, label)?;
    if let Some(old) = rows.iter().find(|row| instead_of.contains(&row.name)) {
        return Ok(Held::No(say!("{} still exists ({})", old.name, old.status)));
    }
    let healthy = count_current(facts, rows.iter(), at_least)?;
    Ok(Held::when(healthy >= at_least, || say!("{} of {} are healthy", healthy, at_least)))
}

/// A node that is cordoned or lost gives no pod its place back.
pub(super) fn takes_pods(facts: &Facts<'_>, node: &str) -> Result<Held, Gap> {
    let row = facts.nodes()?.iter().find(|row| row.name == node);
    Ok(match row {
        Some(row) => Held::when(row.is_ready() && !row.is_cordoned(), || say!("it is {}", row.status)),
        None => Held::No(say!("there is no such node")),
    })
}

pub(super) fn node_ready(facts: &Facts<'_>, node: &str) -> Result<Held, Gap> {
    let row = facts.nodes()?.iter().find(|row| row.name == node);
    Ok(Held::when(row.is_some_and(NodeRow::is_ready), || match row {
        Some(row) => say!("it is {}", row.status),
        None => say!("there is no such node"),
    }))
}

pub(super) fn still_down(facts: &Facts<'_>, ns: &str, pod: &str) -> Result<Held, Gap> {
    let ready = facts.object::<Pod>(ns, pod)?.is_some_and(Pod::is_ready);
    Ok(Held::when(!ready, || say!("it has become Ready on its own")))
}

pub(super) fn lease_stale(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Held, Gap> {
    let lease = facts.object::<Lease>(ns, name)?;
    let renewed = lease.and_then(|lease| lease.spec.renew_time);
    let age = renewed.map(|renewed| facts.now().duration_since(renewed));
    Ok(Held::when(age.is_none_or(|age| age >= LEADERLESS), || {
        let holder = lease.map_or("", |lease| lease.spec.holder_identity.as_str());
        say!("{} renewed it {} s ago", holder, age.unwrap_or_default().as_secs())
    }))
}

/// A change to a Rook resource has no effect until the operator sees it.
pub(super) fn operator_runs(facts: &Facts<'_>) -> Result<Held, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    pod_well(facts, ns, OPERATOR_LABEL, None, &[])
}

pub(super) fn ovn_leads(facts: &Facts<'_>) -> Result<Held, Gap> {
    let faults = ovn_central_down::faults(crate::cluster::ovn::central(facts, crate::cluster::ovn::namespace(facts)?)?);
    Ok(Held::when(faults.is_empty(), || {
        say!("ovn-central has {}", clauses(faults.into_iter().map(|(what, shown)| say!("{} ({})", what, shown))))
    }))
}

/// kube-ovn-cni checks ovn0 every five seconds and exits if it is down, or if its gateway misses five pings. Until then it
/// stays Ready, even though a new ovs-ovn has taken its ovn0 down.
pub(super) const OVN_LASTS: SignedDuration = SignedDuration::from_secs(15);

pub(super) fn ovn_lasts(facts: &Facts<'_>, ns: &str, node: &str) -> Result<Held, Gap> {
    let of = |label: &str| {
        let here = Select { label: label.to_owned(), field: format!("spec.nodeName={node}") };
        facts.list::<Pod>(Some(ns), here)
    };
    let (ovs, cni) = both(of("app=ovs"), of("app=kube-ovn-cni"))?;
    for (name, pods) in [("ovs-ovn", ovs), ("kube-ovn-cni", cni)] {
        let stays = pods.iter().filter(|pod| pod.metadata.deletion_timestamp.is_none());
        let Some(since) = stays.filter_map(Pod::ready_since).max() else {
            return Ok(Held::No(say!("{} is not Ready", name)));
        };
        let lasted = facts.now().duration_since(since);
        if lasted < OVN_LASTS {
            return Ok(Held::No(say!("{} has been Ready for {} s", name, lasted.as_secs().max(0))));
        }
    }
    Ok(Held::Yes)
}

/// A DaemonSet that updates on delete, or is rolling out, creates a pod that differs from the deleted one.
pub(super) fn same_revision(facts: &Facts<'_>, ns: &str, pod: &str) -> Result<Held, Gap> {
    const REVISION: &str = "controller-revision-hash";
    let Some(pod) = facts.object::<Pod>(ns, pod)? else { return Ok(Held::Yes) };
    let Some(owner) = pod.metadata.controller().filter(|owner| owner.kind == "DaemonSet") else {
        return Ok(Held::Yes);
    };
    let Some(set) = facts.object::<DaemonSet>(ns, &owner.name)? else {
        return Ok(Held::No(say!("its DaemonSet {} is gone: the pod would not be recreated", owner.name)));
    };
    let label = set.pod_labels();
    let pods = facts.list::<Pod>(Some(ns), Select::label(label))?;
    let revision = |pod: &Pod| pod.metadata.labels.get(REVISION).cloned().unwrap_or_default();
    // The revision that its DaemonSet gives out now is the one of the youngest pod.
    let newest = pods.iter().max_by_key(|pod| pod.metadata.creation_timestamp).map(revision);
    if set.spec.update_strategy.kind == "OnDelete"
        && set.status.updated_number_scheduled < set.status.desired_number_scheduled
    {
        return Ok(Held::No(say!(
            "DaemonSet {} updates pods only when they are deleted (OnDelete), and {} of {} are not updated yet",
            owner.name,
            set.status.desired_number_scheduled - set.status.updated_number_scheduled,
            set.status.desired_number_scheduled
        )));
    }
    let own = revision(pod);
    Ok(Held::when(newest.is_none_or(|newest| newest == own), || {
        say!("the pod is on an old revision of DaemonSet {}: the new pod would be different", owner.name)
    }))
}

pub(super) fn boot_settled(facts: &Facts<'_>, node: &str) -> Result<Held, Gap> {
    const SETTLED: SignedDuration = SignedDuration::from_mins(5);
    let boots = boots(facts, |it| it == node)?;
    match boots.seen.get(node) {
        Some(boot) => {
            let up = facts.now().duration_since(boot.at);
            Ok(Held::when(up >= SETTLED, || say!("it booted {} s ago", up.as_secs())))
        }
        None => match boots.blind.into_iter().next() {
            Some(unknown) => Err(Gap::Unknown(unknown)),
            None => Ok(Held::Yes),
        },
    }
}

pub(super) fn namespace_gone(facts: &Facts<'_>, namespace: &str) -> Result<Held, Gap> {
    let found = facts.object::<Namespace>("", namespace)?;
    Ok(Held::when(found.is_none(), || say!("it exists")))
}

/// The proofs of NET015, had again.
pub(super) fn leaked(facts: &Facts<'_>, sights: &[String]) -> Result<Held, Gap> {
    let networks = storage_networks(facts)?;
    let found = leaks(facts, &networks)?;
    let books = found.iter().flatten();
    let still: std::collections::BTreeSet<String> =
        books.flat_map(|(book, given)| given.iter().map(|it| sight(book, it))).collect();
    let other = sights.iter().find(|sight| !still.contains(*sight));
    Ok(Held::when(other.is_none(), || say!("{} is not leaked", other.map_or("", String::as_str))))
}

/// A check that cannot look has not passed.
pub(super) fn passes(facts: &Facts<'_>, code: &str, object: Option<&str>) -> Result<Held, Gap> {
    let Ok(check) = lookup::check(code) else { return Ok(Held::No(say!("this version has no check {}", code))) };
    let (mut findings, gaps) = match activity::run(check, facts) {
        Ok(Answered::NotApplicable(_)) | Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) => return Ok(Held::Yes),
        Ok(Answered::Judged { findings, blind: gaps }) => (findings, gaps),
        Err(gap) => return Err(gap),
    };
    findings.retain(|finding| finding.activity == Activity::Current);
    let about = |object: &str| findings.iter().find(|it| it.objects.iter().any(|other| other.to_string() == object));
    let found = object.map_or_else(|| findings.first(), about);
    match (found, gaps.into_iter().next()) {
        (Some(finding), _) => Ok(Held::No(say!("{}: {}", code, finding.summary))),
        (None, Some(unknown)) => Err(Gap::Unknown(unknown)),
        (None, None) => Ok(Held::Yes),
    }
}
