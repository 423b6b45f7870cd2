use std::collections::BTreeMap;

use jiff::Timestamp;

use super::events::subject;
use super::failing_apps::{failing, last_run, troubles, unless_blind};
use super::fault::Fault;
use super::settings::fs_group_policy;
use super::volume_fault::{Reason, Use};
use super::{about, ceph_classes, claim_place, dead_mount, file_limits, grouped, name_some};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Severity};
use crate::facts::{Facts, Gap, Settled, Unknown, both, optional};
use crate::lang::cause;
use crate::objects::kube::{Claim, ContainerStatus, CsiDriver, Event, PersistentVolume, Pod, Volume, VolumeMount};
use crate::say;

check! {
    /// # What it looks at
    /// Applications with a Ceph volume that keep exiting, cannot be started or do not respond, Jobs that gave up, and
    /// what they and the kubelet report about files on it: `Permission denied`, `Read-only file system`, `No space left
    /// on device`, a directory that is not empty. Only such lines are read from their logs. If the mount is dead:
    /// whether the node is on Ceph's blocklist, and whether the process that served the mount (ceph-fuse) exited with
    /// the CSI plugin pod; this is therefore checked wherever a StorageClass has `mounter: fuse`. If a limit is hit:
    /// the filesystem's limit.
    ///
    /// # Why it matters
    /// The volume is created and mounted, and every Rook pod is healthy, so it looks like an application fault. Usually
    /// one field is missing from its pod spec.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> logs <pod> --previous`.
    ///
    /// # Fix
    /// Depending on the error: `fsGroup` or `fsGroupChangePolicy` in the pod's securityContext, `subPath` in its
    /// volumeMounts, a larger PVC, a higher CephFS limit, or a new pod if the mount is dead.
    ///
    /// # References
    /// Kubernetes: "Configure a Security Context for a Pod or Container", "Using subPath". Rook:
    /// Troubleshooting/ceph-csi-common-issues.
    "CSI024" "volume-unusable" Csi,
    needs: [Discovery, Operators, StorageClasses, Objects, Logs, Nodes, OsdDump, FsDump, CephHealth, CephClusters, CsiPods, CsiDeployments, DaemonSets, MonPods, Volumes],
    breaks: Mounted,
}

/// A pod that cannot use a volume: what is said of it, and what is known of the volume.
struct UnusableVolume<'s> {
    fault: Fault,
    /// None if it has not noticed yet.
    said: Option<Evidence>,
    since: Option<Timestamp>,
    at: Use<'s>,
}

/// A PVC of Ceph and the volume of the pod that it is.
type Mine<'s> = (&'s Volume, &'s Claim);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let events = both(troubles(facts, "Failed"), troubles(facts, "Unhealthy"));
    let share_a_claim = |one: &Pod, other: &Pod| one.claims().any(|claim| other.claims().any(|own| own == claim));
    let (((ended, unseen), classes), (failed, unhealthy)) =
        both(both(failing(facts, share_a_claim), ceph_classes(facts)), events)?;
    let mut pods: BTreeMap<(&str, &str), Vec<&Event>> = ended.into_iter().map(|pod| (pod, Vec::new())).collect();
    let of_files = failed.into_iter().chain(unhealthy).filter(|event| kubelet_words(&event.message).is_some());
    pods.extend(grouped(of_files.map(|event| (subject(event), event))));
    let behind = dead_mount::left_behind(facts, &classes)?;
    if (pods.is_empty() && behind.is_empty()) || classes.is_empty() {
        return Ok(Answered::passed().blind(unseen));
    }
    let is_ceph = |claim: &Claim| classes.contains_key(claim.spec.storage_class_name.as_str());
    let told = facts.each(pods, |facts, ((ns, name), events)| match facts.object::<Pod>(ns, name)? {
        Some(pod) => told(facts, pod, events, &is_ceph),
        None => Ok(None),
    })?;
    let unnoticed = facts.each(behind, |facts, (pod, claim)| {
        let mut containers = pod.containers().map(|(container, _)| container.name.as_str());
        let found = containers.find_map(|name| used(facts, pod, name, claim).transpose()).transpose()?;
        Ok(found.map(|at| UnusableVolume { fault: Fault::CutOff, said: None, since: None, at }))
    })?;
    let told_of = told.seen.into_iter().filter_map(|(_, told)| told);
    let mut groups: BTreeMap<_, Vec<UnusableVolume<'_>>> = BTreeMap::new();
    for told in told_of.chain(unnoticed.seen.into_iter().filter_map(|(_, told)| told)) {
        let (pod, claim) = (told.at.pod, told.at.claim.metadata.name.as_str());
        // A mount that is dead is so for all that use the PVC.
        let who = if told.fault == Fault::CutOff { Some(("", claim)) } else { pod.workload() };
        let group = groups.entry((pod.metadata.namespace.as_str(), who, told.fault)).or_default();
        if group.iter().all(|other| other.at.pod.metadata.name != pod.metadata.name) {
            group.push(told);
        }
    }
    let findings = facts.each(groups.into_values(), |facts, group| finding(facts, group))?;
    let blind = [told.blind, unseen, findings.blind].into_iter().flatten();
    Ok(Answered::judged(findings.seen.into_iter().filter_map(|(_, finding)| finding).collect()).blind(blind))
}

/// What the kubelet or its runtime says of the mount of a volume, or a probe of a file, if that is what the event is about.
fn kubelet_words(message: &str) -> Option<Fault> {
    const MOUNT: &str = "/volumes/kubernetes.io~csi/";
    const SUB_PATH: &str = "failed to prepare subPath for volumeMount";
    let is_probe = message.contains("probe failed") && message.contains('/');
    // A runtime that cannot look at a dead mount tries to make the directory, which is there.
    if message.contains(MOUNT) && message.contains("mkdir") && message.contains("file exists") {
        return Some(Fault::CutOff);
    }
    let fault = Fault::of(message);
    // The kubelet does not say why it cannot look at a directory in the volume.
    if message.contains(SUB_PATH) {
        return Some(Fault::SubPath);
    }
    if message.contains(MOUNT) {
        // Whoever starts containers may look at every directory, so one that cannot be looked at is a dead mount.
        return fault
            .filter(|fault| [Fault::CutOff, Fault::Damaged, Fault::Denied].contains(fault))
            .map(|_| Fault::CutOff);
    }
    fault.filter(|fault| is_probe && [Fault::CutOff, Fault::Damaged, Fault::ReadOnly].contains(fault))
}

/// The pod's volumes of Ceph.
fn claims<'s>(
    facts: &Facts<'s>,
    pod: &'s Pod,
    is_ceph: &dyn Fn(&Claim) -> bool,
) -> Result<(Vec<Mine<'s>>, Vec<Unknown>), Gap> {
    let ns = &pod.metadata.namespace;
    let claims =
        facts.each(&pod.spec.volumes, |facts, volume| match volume.persistent_volume_claim.claim_name.as_str() {
            "" => Ok(None),
            name => facts.object::<Claim>(ns, name),
        })?;
    let of_ceph = claims.seen.into_iter().filter_map(|(volume, claim)| Some((volume, claim.filter(|it| is_ceph(it))?)));
    Ok((of_ceph.collect(), claims.blind))
}

/// What is said of a file on a volume of Ceph: by the kubelet, or by the first container that ended.
fn told<'s>(
    facts: &Facts<'s>,
    pod: &'s Pod,
    events: &[&'s Event],
    is_ceph: &dyn Fn(&Claim) -> bool,
) -> Result<Option<UnusableVolume<'s>>, Gap> {
    let (claims, mut blind) = claims(facts, pod, is_ceph)?;
    if claims.is_empty() {
        return unless_blind(blind);
    }
    let by_kubelet = events.iter().filter(|_| !pod.is_ready()).find_map(|event| {
        let fault = kubelet_words(&event.message)?;
        let (container, (_, claim)) = meant(pod, &event.message, fault, &claims)?;
        Some((fault, event, container, claim))
    });
    if let Some((fault, event, container, claim)) = by_kubelet {
        let at = used(facts, pod, container, claim)?;
        return Ok(at.map(|at| UnusableVolume {
            fault,
            said: Some(Evidence::event(event)),
            since: event.first_seen(),
            at,
        }));
    }
    // Who is killed for memory says nothing of that.
    let is_killed = |status: &&ContainerStatus| status.terminated().is_some_and(|end| end.reason == "OOMKilled");
    let has_ended = |status: &&ContainerStatus| {
        let has_failed = status.state.terminated.as_ref().is_some_and(|end| end.exit_code != 0);
        !status.ready && (status.restart_count > 0 || has_failed)
    };
    let ended = pod.statuses().filter(|status| has_ended(status) && !is_killed(status));
    let logs = facts.each(ended, |facts, status| last_run(facts, pod, status))?;
    blind.extend(logs.blind);
    for (status, log) in logs.seen {
        let said = log.lines.iter().filter_map(|line| {
            let fault = Fault::of(&line.text)?;
            let (_, claim) = named(pod, &status.name, &line.text, fault, &claims)?;
            Some((fault, line, claim))
        });
        let Some((fault, line, claim)) = said.min_by_key(|(fault, ..)| *fault) else { continue };
        let Some(at) = used(facts, pod, &status.name, claim)? else { continue };
        if fault.is_of_volume(&at) {
            let said = Evidence::log(&pod.metadata.namespace, &pod.metadata.name, &status.name, line);
            return Ok(Some(UnusableVolume { fault, said: Some(said), since: line.at, at }));
        }
    }
    unless_blind(blind)
}

/// The container and the volume that an event speaks of: by the name of the PersistentVolume, or by a path in the container.
fn meant<'s>(pod: &'s Pod, message: &str, fault: Fault, claims: &[Mine<'s>]) -> Option<(&'s str, Mine<'s>)> {
    let mounts = |name: &str, volume: &Volume| mount_of(pod, name, volume).is_some();
    let of_mount = claims.iter().find(|(volume, claim)| {
        let is_named = !claim.spec.volume_name.is_empty() && message.contains(&format!("/{}/", claim.spec.volume_name));
        is_named || message.contains(&format!("volumeMount \"{}\"", volume.name))
    });
    let mut containers = pod.containers().map(|(container, _)| container.name.as_str());
    match of_mount {
        Some(mine) => Some((containers.find(|name| mounts(name, mine.0))?, *mine)),
        None => containers.find_map(|name| Some((name, named(pod, name, message, fault, claims)?))),
    }
}

/// What is known of the volume of a PVC that a container uses.
fn used<'s>(facts: &Facts<'s>, pod: &'s Pod, container: &'s str, claim: &'s Claim) -> Result<Option<Use<'s>>, Gap> {
    let of_claim = |volume: &&Volume| volume.persistent_volume_claim.claim_name == claim.metadata.name;
    let volume = pod.spec.volumes.iter().find(of_claim);
    let Some(mount) = volume.and_then(|volume| mount_of(pod, container, volume)) else { return Ok(None) };
    let volume = facts.object::<PersistentVolume>("", &claim.spec.volume_name).settled()?.ok().flatten();
    let driver = volume.map(|volume| optional(facts.object::<CsiDriver>("", &volume.spec.csi.driver)));
    let driver = driver.transpose()?.flatten().flatten();
    let name = driver.map(|driver| driver.metadata.name.as_str());
    let policy = name.map(|name| fs_group_policy(name).change(facts, &[name], &"File".into())).transpose()?;
    Ok(Some(Use { pod, container, mount, claim, volume, driver, policy }))
}

/// The volume of Ceph that a line speaks of: by its path; or the only one, if it names no path and can mean no socket.
fn named<'s>(pod: &'s Pod, container: &str, line: &str, fault: Fault, claims: &[Mine<'s>]) -> Option<Mine<'s>> {
    let of = |name: &str| claims.iter().copied().find(|(volume, _)| volume.name == name);
    if let Some(volume) = pod.volume_named(container, line) {
        return of(&volume.name);
    }
    let is_nameless = !line.split([' ', '"', '\'', '`']).any(|word| word.starts_with('/'));
    let mut mounted = claims.iter().copied().filter(|(volume, _)| mount_of(pod, container, volume).is_some());
    // What the container may not write to then is its own image.
    let is_of_image = fault == Fault::ReadOnly
        && pod.container(container).is_some_and(|it| it.security_context.read_only_root_filesystem);
    let first = mounted.next().filter(|_| is_nameless && !is_of_image && fault.is_of_files(line))?;
    mounted.next().is_none().then_some(first)
}

fn mount_of<'s>(pod: &'s Pod, container: &str, volume: &Volume) -> Option<&'s VolumeMount> {
    pod.container(container)?.volume_mounts.iter().find(|mount| mount.name == volume.name)
}

fn finding(facts: &Facts<'_>, group: &[UnusableVolume<'_>]) -> Result<Option<Finding>, Gap> {
    let Some(UnusableVolume { fault, said, at, .. }) = group.first() else { return Ok(None) };
    let said = said.as_ref().map_or("", |said| &said.excerpt);
    let nearer = match dead_mount::reason(facts, *fault, said, at)? {
        Some(reason) => Some(reason),
        None => file_limits::reason(facts, *fault, said, at)?,
    };
    let grows = (nearer.is_none() && *fault == Fault::Full && at.is_to_grow())
        .then(|| ObjectRef::of::<Claim>(&at.claim.metadata));
    let Some(Reason { why, remedy, evidence, also, lacks }) = nearer.or_else(|| fault.reason(at)) else {
        return Ok(None);
    };
    let mut objects: Vec<ObjectRef> = group.iter().map(|told| ObjectRef::pod(told.at.pod)).collect();
    let others: Vec<ObjectRef> = also.into_iter().filter(|object| !objects.contains(object)).collect();
    objects.extend(others);
    let claim = ObjectRef::of::<Claim>(&at.claim.metadata);
    let summary = say!("{} cannot use its Ceph volume {}: {}", name_some(&objects, 0), claim.name, cause(&why));
    Ok(about(Severity::Critical, &objects, summary, remedy).map(|finding| {
        finding
            .at(group.iter().map(|told| Place::node(&told.at.pod.spec.node_name)))
            .at([claim_place(&claim.namespace, &claim.name)])
            .lacks(lacks)
            .waits_for(grows)
            .since(group.iter().filter_map(|told| told.since).min())
            .evidence(group.iter().filter_map(|told| told.said.clone()).take(3).chain(evidence))
    }))
}
