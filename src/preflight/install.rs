//! Is a cluster ready for Rook? What an earlier one left, how many nodes can take its daemons, and what only hosts know.

use serde_json::json;

use super::disks::{LSBLK, disks};
use super::order::dotted_minor;
use super::planned::HOST_PORTS;
use super::{About, Answer, Reason, Step, unread};
use crate::check::{Check, ObjectRef, Severity};
use crate::checks::csi::host_port_conflict;
use crate::checks::csi::host_port_conflict::ports::takers;
use crate::checks::mon::mon_unschedulable;
use crate::checks::net::{multus_daemon_down, multus_init_crash, multus_unauthorized};
use crate::checks::node::{cluster_dns_failing, cni_not_ready, node_not_ready};
use crate::checks::opr::{deletion_blocked, version_unsupported};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::diagnosis::{Scope, ask, diagnose};
use crate::facts::overlay::{Kept, Overlay};
use crate::facts::{Cluster, Facts, Gap, Select, Source, kinds};
use crate::lang::listed;
use crate::objects::kube::{Meta, Namespace, Node, condition};
use crate::objects::rook::{BlockPool, Filesystem};
use crate::products::version::minor;
use crate::say;
use crate::shell::Command;
use crate::trace::Asking;

/// Prerequisites of every daemon.
static GROUND: &[&Check] = &[
    &node_not_ready::CHECK,
    &cni_not_ready::CHECK,
    &cluster_dns_failing::CHECK,
    &multus_init_crash::CHECK,
    &multus_daemon_down::CHECK,
    &multus_unauthorized::CHECK,
    &deletion_blocked::CHECK,
];

/// Rook's default.
const MONS: usize = 3;

/// Asks about a CephCluster that is not there yet.
pub async fn ask_install(source: &dyn Source, scope: &Scope) -> Answer {
    let kept = Kept::new(source);
    let ns = scope.namespace.clone().unwrap_or_else(|| "rook-ceph".to_owned());
    let name = scope.cluster_name.clone().unwrap_or_else(|| ns.clone());
    let operator_ns = scope.operator_namespace.clone().unwrap_or_else(|| ns.clone());
    let planned = json!({"metadata": {"namespace": ns, "name": name}, "spec": {"mon": {"count": MONS}}});
    let laid = Overlay::new(&kept, [(kinds::CEPH_CLUSTER, &planned)]);
    let scope =
        Scope { namespace: Some(ns.clone()), cluster_name: Some(name.clone()), as_written: true, ..scope.clone() };
    let mut answer = Answer::new(About::Install);
    for diagnosis in diagnose(&laid, GROUND, &scope, &|_, _| {}).await {
        answer.reasons.extend(diagnosis.findings.iter().map(|placed| Reason::found(placed.check, &placed.finding)));
        answer.add_unknown(&diagnosis);
    }
    let cluster = Cluster { ns, name, operator_ns, external: false, without_rook: false };
    match ask(&kept, &cluster, scope.timeout, |facts| ground(facts, &cluster)).await {
        Ok(ground) => answer.add(ground),
        Err(gap) => answer.blind.push(unread(gap)),
    }
    match ask(&laid, &cluster, scope.timeout, |facts| taken(facts, &cluster)).await {
        Ok(taken) if taken.is_empty() => {}
        Ok(taken) => {
            let summary = say!("Ceph cannot use the host network, as its ports are in use: {}", listed(taken));
            let reason = Reason::of(&host_port_conflict::CHECK, Some(&ObjectRef::cluster(&cluster)), summary);
            answer.reasons.push(Reason { severity: Severity::Info, ..reason });
        }
        Err(gap) => answer.blind.push(unread(gap)),
    }
    answer.before.push(on_hosts());
    answer.sorted()
}

/// The ports of the hosts that Ceph needs there and others have: `9283 (DaemonSet monitoring/exporter)`.
fn taken(facts: &Facts<'_>, cluster: &Cluster) -> Result<Vec<String>, Gap> {
    let own = format!(" {}/rook-ceph-", cluster.ns);
    let needed = |port: u16| HOST_PORTS.iter().any(|(_, it)| *it == port);
    let taken = takers(facts)?.0.into_iter().filter(|it| needed(it.port) && !it.who.contains(&own));
    Ok(taken.map(|it| format!("{} ({})", it.port, it.who)).collect())
}

fn ground(facts: &Facts<'_>, cluster: &Cluster) -> Result<Answer, Gap> {
    let mut answer = Answer::default();
    let mut asking = Asking::default();
    let nodes = asking.ask(facts.list::<Node>(None, Select::all()));
    let namespace = asking.ask(facts.object::<Namespace>("", &cluster.ns));
    let (drivers, operators) = (asking.ask(facts.csi_driver_objects()), asking.ask(facts.operators()));
    let networks = asking.ask(facts.installed(kinds::NETWORK_ATTACHMENT));
    let knows_networks = networks == Ok(false) || asking.ask(facts.network_attachments()).is_ok();
    let has_crds = asking.ask(facts.installed(kinds::CEPH_CLUSTER)).unwrap_or_default();
    let clusters = if has_crds { asking.ask(facts.ceph_clusters()) } else { Ok(&[][..]) };
    let pools = has_crds.then(|| asking.ask(facts.list::<BlockPool>(None, Select::all()))).and_then(Result::ok);
    let filesystems = has_crds.then(|| asking.ask(facts.list::<Filesystem>(None, Select::all()))).and_then(Result::ok);
    asking.end()?;
    match nodes {
        Ok(nodes) => {
            of_nodes(nodes, cluster, &mut answer);
            let names: Vec<&str> = nodes.iter().map(|node| node.metadata.name.as_str()).collect();
            answer.notes.extend(disks(facts, &names, &cluster.operator_ns)?);
        }
        Err(why) => answer.blind.push(say!("which nodes are schedulable: {}", why)),
    }
    match namespace {
        Ok(Some(namespace)) if namespace.metadata.deletion_timestamp.is_some() => {
            let object = ObjectRef::of::<Namespace>(&namespace.metadata);
            let summary = say!("the namespace {} is being deleted and accepts no new objects", cluster.ns);
            answer.reasons.push(Reason::of(&deletion_blocked::CHECK, Some(&object), summary));
        }
        Ok(_) => {}
        Err(why) => answer.blind.push(say!("the namespace {}: {}", cluster.ns, why)),
    }
    // Without data, nothing counts as a leftover.
    let (is_seen, clusters) = match clusters {
        Ok(clusters) => (true, clusters),
        Err(why) => {
            answer.blind.push(say!("whether a CephCluster already exists: {}", why));
            (false, &[][..])
        }
    };
    let is_free = is_seen && clusters.is_empty() && operators.is_ok_and(<[_]>::is_empty);
    if !clusters.is_empty() {
        let names = clusters.iter().map(|it| format!("{}/{}", it.metadata.namespace, it.metadata.name));
        answer.notes.push(say!(
            "a CephCluster already exists, and another one needs its own namespace and disks: {}",
            listed(names)
        ));
    }
    let left = pools.into_iter().flatten().map(|it| (ObjectRef::of::<BlockPool>(&it.metadata), &it.metadata));
    let left = left
        .chain(filesystems.into_iter().flatten().map(|it| (ObjectRef::of::<Filesystem>(&it.metadata), &it.metadata)));
    let waits = |meta: &Meta| meta.deletion_timestamp.is_some() && !meta.finalizers.is_empty();
    for (object, _) in left.filter(|(_, meta)| is_free && waits(meta)) {
        let summary = say!("{} from an earlier cluster is stuck on a finalizer that nothing will remove", object);
        let reason = Reason::of(&deletion_blocked::CHECK, Some(&object), summary);
        answer.reasons.push(Reason { severity: Severity::Warning, ..reason });
    }
    if has_crds && is_free {
        answer.notes.push(say!("CRDs from an earlier Rook install exist: apply your version's CRDs over them"));
    }
    let drivers = drivers.unwrap_or_default().iter().filter(|it| is_free && is_ceph_driver(&it.metadata.name));
    let drivers: Vec<&str> = drivers.map(|it| it.metadata.name.as_str()).collect();
    if !drivers.is_empty() {
        answer.notes.push(say!(
            "CSIDrivers from an earlier cluster exist, and volumes may still reference them: {}",
            listed(drivers)
        ));
    }
    // A bundle that does not list its API groups is assumed to have them all.
    if let Some(has_multus) = networks.ok().filter(|_| knows_networks) {
        answer.notes.push(match has_multus {
            true => say!("Multus is installed: check your storage networks against this cluster (preflight -f)"),
            false => say!("Multus is not installed: Ceph shares the pod network or the host network"),
        });
    }
    Ok(answer)
}

/// Whether they are enough, and which Rook their Kubernetes takes.
fn of_nodes(nodes: &[Node], cluster: &Cluster, answer: &mut Answer) {
    let object = ObjectRef::cluster(cluster);
    let is_open = |node: &&Node| {
        let ready = condition(&node.status.conditions, "Ready").is_some_and(|ready| ready.status == "True");
        ready && !node.spec.unschedulable && node.spec.taints.iter().all(|taint| taint.effect == "PreferNoSchedule")
    };
    let open = nodes.iter().filter(is_open).count();
    if open < MONS {
        let summary = say!(
            "{} monitors each need their own node, and {} can run pods without a toleration (spec.placement)",
            MONS,
            open
        );
        let reason = Reason::of(&mon_unschedulable::CHECK, Some(&object), summary);
        answer.reasons.push(Reason { severity: Severity::Warning, ..reason });
    }
    let versions = nodes.iter().map(|node| node.status.node_info.kubelet_version.as_str());
    let versions = versions.filter(|version| !version.is_empty());
    let Some(oldest) = versions.min_by_key(|version| minor(version)) else { return };
    match version_unsupported::newest_for(oldest) {
        Some(rook) => {
            let rook = dotted_minor(rook);
            answer.notes.push(say!("the newest Rook version this tool knows for Kubernetes {} is {}", oldest, rook));
            let kubelets = nodes.iter().map(|it| (&*it.metadata.name, &*it.status.node_info.kubelet_version));
            answer.notes.extend(version_unsupported::too_new(&rook, kubelets).map(|(_, text)| text));
        }
        None => {
            let summary = say!("Kubernetes {} is too old for every Rook version this tool knows", oldest);
            answer.reasons.push(Reason::of(&version_unsupported::CHECK, Some(&object), summary));
        }
    }
}

/// Covers what the API does not show.
fn on_hosts() -> Step {
    let commands = [
        Command::changes("modprobe rbd && echo 'rbd: there'"),
        Command::reads("command -v lvm || echo 'lvm2: missing; encrypted OSDs and metadata devices need it'"),
        Command::reads("timedatectl show -p NTPSynchronized"),
        Command::reads("ls -A /var/lib/rook 2>/dev/null").note("anything in dataDirHostPath is of an earlier cluster"),
        Command::reads(LSBLK).note("a disk for an OSD has no FSTYPE and no partitions"),
    ];
    Step::new(
        say!("check what is only visible on the hosts, as root on each of them"),
        commands.map(|it| it.on("each host")),
    )
}
