//! Why the mount of a volume is dead though Ceph serves: its client was shut out, or the program that served it has ended.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use super::volume_fault::{Reason, Use};
use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Remedy};
use crate::checks::csi::delete_pods;
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::csi::fault::Fault;
use crate::cure::workloads::setting;
use crate::facts::tables::{NodeRow, VolumeRow};
use crate::facts::{Facts, Gap, LogLine, Select, Settled, Unknown, both, optional};
use crate::objects::address::is_masked;
use crate::objects::ceph::host;
use crate::objects::kube::{Claim, ContainerStatus, PersistentVolume, Pod, StorageClass};
use crate::operation::Edit;
use crate::products::ceph_csi::family;
use crate::reads::Reads;
use crate::shell::{Command, quoted};
use crate::state::State;
use crate::{say, time};

pub(crate) fn reason(facts: &Facts<'_>, fault: Fault, said: &str, at: &Use<'_>) -> Result<Option<Reason>, Gap> {
    let driver = at.driver_name();
    let may_be_dead = match fault {
        Fault::CutOff | Fault::Damaged | Fault::SubPath => true,
        // A file system on an image goes read-only when a write fails.
        Fault::ReadOnly => family(driver) == Some("rbd") && !at.is_told_to_read(),
        // The kernel answers so once the MDS has evicted it. So does the mode of a file: only an entry that was added
        // after the pod started, and no later than an MDS takes to evict a client that hangs, counts.
        Fault::Denied if family(driver) == Some("cephfs") && at.has_worked() => {
            let latest = at.pod.unready_since().and_then(|it| it.checked_add(time::RECOVERY).ok());
            return shut_out(facts, at, Some(latest.map_or(facts.now(), |it| it.min(facts.now()))));
        }
        Fault::Denied if family(driver) == Some("cephfs") => {
            return Ok(shut_out(facts, at, None)?.map(|it| undecided(&at.pod.spec.node_name, it.evidence)));
        }
        _ => false,
    };
    if !may_be_dead {
        return Ok(None);
    }
    // After the end of ceph-fuse it does not matter who is on the blocklist; rbd-nbd is started again by the plugin.
    if family(driver) == Some("rbd") {
        let reason = shut_out(facts, at, None)?;
        return if reason.is_some() { Ok(reason) } else { ended(facts, said, at) };
    }
    let reason = ended(facts, said, at)?;
    if reason.is_some() { Ok(reason) } else { shut_out(facts, at, None) }
}

/// A container that restarted after an eviction looks like one whose user never had permission.
fn undecided(node: &str, evidence: Vec<Evidence>) -> Reason {
    let why = say!("access is denied, and Ceph has blocklisted a client on {}, which may be that of this volume", node);
    let fix = say!(
        "find out whether root on {} can list the mounted volume: if so, the pod's user lacks permission, and if not, its client was evicted",
        node
    );
    Reason::new(why, Remedy::guided(fix), evidence)
}

/// Whether a blocklist entry was added in this period. Ceph shows only its expiry, which for an evicted client is an hour later.
fn is_added_between(until: &str, from: Option<Timestamp>, to: Timestamp) -> bool {
    let added = until.parse::<Timestamp>().and_then(|until| until.checked_sub(SignedDuration::from_hours(1)));
    added.ok().zip(from).is_some_and(|(added, from)| from < added && added <= to)
}

/// Whether one of the node's own clients is blocklisted. Daemons that failed over are listed with their port, and the
/// clients of a mgr with the same expiry as the mgr. With `latest`, only an entry added between the pod's start and then counts.
fn shut_out(facts: &Facts<'_>, at: &Use<'_>, latest: Option<Timestamp>) -> Result<Option<Reason>, Gap> {
    let name = &at.pod.spec.node_name;
    let Some((nodes, dump)) = optional(both(facts.nodes(), facts.osd_dump()))? else { return Ok(None) };
    let Some(node) = nodes.iter().find(|node| node.name == *name && !is_masked(&node.address)) else { return Ok(None) };
    let is_client = |entry: &str| entry.rsplit_once(':').is_some_and(|(_, port)| port.starts_with("0/"));
    let of_node = || dump.blocklist.iter().filter(|(entry, _)| host(entry) == node.address);
    let is_of_daemon = |until: &String| of_node().any(|(entry, expiry)| expiry == until && !is_client(entry));
    let started = at.pod.status.start_time;
    let is_in_time = |until: &str| latest.is_none_or(|latest| is_added_between(until, started, latest));
    let entry = of_node().find(|(_, until)| !is_of_daemon(until) && is_in_time(until));
    let entry = entry.map(|(entry, until)| Evidence::ceph("osd dump", format!("blocklist: {entry} until {until}")));
    let evidence: Vec<Evidence> = entry.into_iter().chain(by_monitors(facts, node, started, latest)?).collect();
    if evidence.is_empty() {
        return Ok(None);
    }
    let ns = &at.pod.metadata.namespace;
    let pods = optional(facts.list::<Pod>(Some(ns), Select::all()))?.unwrap_or(std::slice::from_ref(at.pod));
    let shares_mount = |pod: &&Pod| {
        pod.spec.node_name == *name
            && pod.status.phase != "Succeeded"
            && pod.claims().any(|pvc| pvc == at.claim.metadata.name)
    };
    let also: Vec<ObjectRef> = pods.iter().filter(shares_mount).map(ObjectRef::pod).collect();
    let delete = delete_pods(ns, also.iter().map(|pod| pod.name.as_str())).remounting().after_that();
    let why = say!("Ceph has blocklisted the client on {}, so all access to the mounted volume fails", name);
    let remedy = match at.volume.filter(|_| at.attribute("mounter") == Some("fuse")) {
        Some(volume) => remount_fuse(name, volume, delete),
        None => remount_kernel(name, delete),
    };
    Ok(Some(Reason { lacks: Some(&[State::Client]), also, ..Reason::new(why, remedy, evidence) }))
}

/// The kubelet cannot unmount a blocklisted ceph-fuse, so its pod would terminate forever.
fn remount_fuse(node: &str, volume: &PersistentVolume, delete: Command) -> Remedy {
    // The staging directory is named by the hash of the volume handle.
    let staged = format!("$(printf %s {} | sha256sum | cut -c -64)", quoted(&volume.spec.csi.volume_handle));
    let unmount = format!(
        "grep -F -e /{}/ -e /{staged}/ /proc/mounts | cut -d' ' -f2 | xargs -rn1 umount -l",
        volume.metadata.name
    );
    Remedy::proved(say!("unmount the volume on {}, and delete its pods there: the new ones get a new client. Writes that Ceph had not confirmed are lost", node))
        .step(Command::disrupts(unmount).on(node))
        .step(delete)
}

/// The cordon keeps the new pod away until the old mount is gone. Only the application's error shows that this client is
/// affected, so a person decides on it.
fn remount_kernel(name: &str, delete: Command) -> Remedy {
    Remedy::proved(say!(
        "Move the pods with Ceph volumes off {}, or reboot it. Its volumes share one client, which stays locked out as long as any of them is mounted, even after the entry expires. No data in Ceph is damaged. Then find out why it was blocklisted: usually the node was unresponsive for a few minutes, or another node took over its volume. Before a reboot, check that Ceph can spare the node, and drain it",
        name
    ))
    .step(Command::from(Mutation::Edit(Object::node(name), Edit::Cordon(true))).untrusted())
    .step(delete)
    .step(Command::disrupts(format!("kubectl drain {name} --ignore-daemonsets")).next_when("then, if other pods there use Ceph volumes"))
    .step(Command::from(Mutation::uncordon(name)).next_when("then, when no pod there uses a Ceph volume any more"))
}

/// The initiator of any blocklisting of the node's clients since a volume was mounted, as the monitors logged it: blocklist
/// entries expire after an hour.
fn by_monitors(
    facts: &Facts<'_>,
    node: &NodeRow,
    mounted: Option<Timestamp>,
    latest: Option<Timestamp>,
) -> Result<Option<Evidence>, Gap> {
    let rows = optional(facts.mon_pods())?.unwrap_or_default();
    let logs = facts.each(rows, |facts, row| facts.log(&row.ns, &row.name, "mon"))?;
    let client = format!("{}:0/", node.address);
    let is_reported = |line: &&LogLine| {
        let text = &line.text;
        let is_entry = text.contains("osd blocklist") && text.contains("\"add\"") && text.contains(&client);
        let is_eviction = text.contains("evicting") && text.contains(&format!("client {}:", node.name));
        (is_entry || is_eviction)
            && line
                .at
                .zip(mounted)
                .is_some_and(|(at, mounted)| at > mounted && latest.is_none_or(|latest| at <= latest))
    };
    let mut told = logs.seen.iter().filter_map(|(row, log)| Some((row, log.lines.iter().rev().find(is_reported)?)));
    Ok(told.next().map(|(row, line)| Evidence::log(&row.ns, &row.name, "mon", line)))
}

/// The pod of the plugin on a node, and since when its driver runs there.
struct Server<'s> {
    pod: &'s Pod,
    status: &'s ContainerStatus,
    since: Timestamp,
}

/// Whether the mount was served by a program in the pod of the CSI plugin that has ended since.
fn ended(facts: &Facts<'_>, said: &str, at: &Use<'_>) -> Result<Option<Reason>, Gap> {
    let driver = at.driver_name();
    // Only a mount whose program has ended says so: a kernel that was shut out says `shutdown`.
    let is_without_server = ["not connected", "file exists"].iter().any(|words| said.to_lowercase().contains(words));
    let program = match at.attribute("mounter") {
        Some("fuse") => "ceph-fuse",
        Some("rbd-nbd") => "rbd-nbd",
        None if family(driver) == Some("cephfs") && is_without_server => "ceph-fuse",
        _ => return Ok(None),
    };
    let ns = &at.pod.metadata.namespace;
    let (servers, pods) = both(servers(facts, driver), facts.list::<Pod>(Some(ns), Select::all()))?;
    let Some(server) = servers.get(at.pod.spec.node_name.as_str()) else { return Ok(None) };
    if at.pod.status.start_time.is_none_or(|start| start > server.since) {
        return Ok(None);
    }
    let uses = |pod: &&Pod| pod.claims().any(|pvc| pvc == at.claim.metadata.name);
    let is_it = |pod: &Pod| pod.metadata.name == at.pod.metadata.name;
    let cut_off: Vec<&Pod> = pods.iter().filter(uses).filter(|pod| is_it(pod) || is_cut_off(pod, &servers)).collect();
    let name = &server.pod.metadata.name;
    let killed = server.status.last_state.terminated.as_ref().filter(|end| end.is_oom_killed());
    let (why, fix) = if killed.is_some() {
        let place = setting::place(facts, server.pod, "resources")?;
        let place = place.unwrap_or_else(|| say!("the resources of its workload"));
        (
            say!("its mount was served by {} in CSI plugin pod {}, which was OOMKilled", program, name),
            say!(
                "Delete the pods that use the volume: new ones remount it. Raise the plugin's memory limit, as every mount uses memory there: {}. Better still, use kernel mounts, with new volumes from a StorageClass without mounter",
                place
            ),
        )
    } else {
        (
            say!("its mount was served by {} in the CSI plugin pod, which has since restarted", program),
            say!(
                "Delete the pods that use the volume: new ones remount it. To prevent a recurrence, use kernel mounts, with new volumes from a StorageClass without mounter. Until then, each new plugin pod breaks such mounts"
            ),
        )
    };
    let remedy =
        Remedy::proved(fix).step(delete_pods(ns, cut_off.iter().map(|pod| pod.metadata.name.as_str())).remounting());
    let state = if killed.is_some() { "restarted after OOMKilled" } else { "started" };
    let object = ObjectRef::pod(server.pod);
    let evidence = Evidence::field(&object, format!("container {}", server.status.name), state).at(Some(server.since));
    let also = cut_off.iter().map(|pod| ObjectRef::pod(pod)).collect();
    Ok(Some(Reason { also, ..Reason::new(why, remedy, vec![evidence]) }))
}

/// Pods that run with a mount of ceph-fuse that has ended, whether they have noticed it or not, and the PVCs.
pub(crate) fn left_behind<'s>(
    facts: &Facts<'s>,
    classes: &BTreeMap<&str, &StorageClass>,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<(&'s Pod, &'s Claim)>, Gap> {
    let by_fuse = |class: &&&StorageClass| class.parameters.get("mounter").is_some_and(|mounter| mounter == "fuse");
    let Some(driver) = classes.values().find(by_fuse).map(|class| class.provisioner.as_str()) else {
        return Ok(Vec::new());
    };
    let (servers, volumes) = both(servers(facts, driver).settled(), facts.volumes())?;
    let mut reads = Reads::default();
    let servers = reads.take(servers.map_err(Gap::Unknown)).unwrap_or_default();
    let is_by_fuse = |row: &&VolumeRow| classes.get(row.storage_class.as_str()).is_some_and(|class| by_fuse(&class));
    let pvcs: BTreeSet<(&str, &str)> =
        volumes.iter().filter(is_by_fuse).filter_map(|row| row.claim.split_once('/')).collect();
    let spaces: BTreeSet<&str> = pvcs.iter().map(|(ns, _)| *ns).collect();
    let pods: Vec<_> =
        spaces.into_iter().filter_map(|ns| reads.take(facts.list::<Pod>(Some(ns), Select::all()))).collect();
    gaps.append(&mut reads.failed);
    let running = reads.finish(pods)?.into_iter().flatten().filter(|pod| is_cut_off(pod, &servers));
    let users = running.flat_map(|pod| pod.claims().map(move |name| (pod, name)));
    let users = users.filter(|(pod, name)| pvcs.contains(&(pod.metadata.namespace.as_str(), name.as_str())));
    let read = facts.each(users, |facts, (pod, name)| facts.object::<Claim>(&pod.metadata.namespace, name))?;
    gaps.extend(read.blind);
    Ok(read.seen.into_iter().filter_map(|((pod, _), pvc)| Some((pod, pvc?))).collect())
}

/// Whether the process that served its mounts has since exited. After a boot, everything is remounted before containers
/// start.
fn is_cut_off(pod: &Pod, servers: &BTreeMap<&str, Server<'_>>) -> bool {
    let mut runs = pod.statuses().filter_map(|status| status.state.running.as_ref()?.started_at);
    let server = servers.get(pod.spec.node_name.as_str());
    server.is_some_and(|server| runs.any(|start| start < server.since))
}

/// The pods of the driver's node plugin, by their nodes.
fn servers<'s>(facts: &Facts<'s>, driver: &str) -> Result<BTreeMap<&'s str, Server<'s>>, Gap> {
    let plugin = plugins(facts)?.into_iter().find(|plugin| plugin.is_node_plugin() && plugin.driver() == driver);
    let Some(plugin) = plugin else { return Ok(BTreeMap::new()) };
    let select =
        plugin.template.metadata.labels.get("app").map_or_else(Select::all, |app| Select::label(format!("app={app}")));
    let pods = facts.list::<Pod>(Some(&plugin.metadata.namespace), select)?.iter();
    let container = format!("csi-{}plugin", family(driver).unwrap_or("cephfs"));
    let servers = pods.filter(|pod| pod.workload() == Some(("DaemonSet", &plugin.metadata.name))).filter_map(|pod| {
        let status = pod.statuses().find(|status| status.name == container)?;
        let since = status.state.running.as_ref()?.started_at?;
        Some((pod.spec.node_name.as_str(), Server { pod, status, since }))
    });
    Ok(servers.collect())
}
