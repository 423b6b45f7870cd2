mod dead_mount;
mod file_limits;
pub mod ready_pods;
mod volume_fault;

use std::collections::BTreeMap;

use jiff::Timestamp;

use self::volume_fault::{Reason, Use};
use super::mount_hangs::mounts;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::applications::troubles;
use crate::cluster::csi::events::{newest_by, pod_of, subject};
use crate::cluster::csi::failing_apps::{failing, last_run, unless_blind};
use crate::cluster::csi::fault::Fault;
use crate::cluster::csi::node_mounts::NODES;
use crate::cluster::csi::{ceph_classes, claim_place};
use crate::cluster::names::{grouped, name_some};
use crate::cluster::sample::ListedPods;
use crate::cure::workloads::node_plugin;
use crate::cure::workloads::setting::Field;
use crate::facts::query::Mount;
use crate::facts::{Each, Facts, Gap, Settled, Unknown, both, optional};
use crate::findings::about;
use crate::objects::kube::{Claim, ContainerStatus, CsiDriver, Event, PersistentVolume, Pod, Volume, VolumeMount};
use crate::say;
use crate::time::is_young;

check! {
    /// # What it finds
    /// A mounted volume is full, read-only or dead, or denies its pod permission.
    ///
    /// # What it looks at
    /// Applications with a Ceph volume that keep exiting, cannot be started or do not respond, Jobs that gave up, and
    /// what they and the kubelet report about files on it: `Permission denied`, `Read-only file system`, `No space left
    /// on device`, a directory that is not empty. Only such lines are read from their logs. If the mount is dead:
    /// whether the node is on Ceph's blocklist, and whether the process that served the mount (ceph-fuse) exited with
    /// the CSI plugin pod; this is therefore checked wherever a StorageClass has `mounter: fuse`. If a limit is hit:
    /// the filesystem's limit.
    ///
    /// Also the mounts that CSI027 inspects: one that is full or returns an error counts even if its pod is Ready. Of up to
    /// 96 that work, the Ready pod's log is read: repeated space or I/O errors about a path on the volume count too.
    /// So do denied writes, if the pod does not run as root and gets no `fsGroup`.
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
    /// volumeMounts, a larger PVC, a higher CephFS limit, or a new pod if the mount is dead. A new `subPath` hides the
    /// files that the volume already holds.
    ///
    /// # References
    /// Kubernetes: "Configure a Security Context for a Pod or Container", "Using subPath". Rook:
    /// Troubleshooting/ceph-csi-common-issues.
    "CSI024" "volume-unusable" Csi,
    needs: [Discovery, Operators, StorageClasses, Objects, Logs, Nodes, OsdDump, Pools, FsDump, CephHealth, CephClusters, CsiPods, CsiDeployments, DaemonSets, MonPods, Volumes, Claims, Attachments],
    breaks: Mounted,
}

/// A pod that cannot use a volume: its errors and the volume's details.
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
    let share_a_pvc = |one: &Pod, other: &Pod| one.claims().any(|pvc| other.claims().any(|own| own == pvc));
    let (((ended, unseen), classes), (failed, unhealthy)) =
        both(both(failing(facts, share_a_pvc), ceph_classes(facts)), events)?;
    let mut pods: BTreeMap<(&str, &str), Vec<&Event>> = ended.into_iter().map(|pod| (pod, Vec::new())).collect();
    let of_files = failed.into_iter().chain(unhealthy).filter(|event| kubelet_words(&event.message).is_some());
    pods.extend(grouped(of_files.map(|event| (subject(event), event))));
    let is_ceph = |pvc: &Claim| classes.contains_key(pvc.spec.storage_class_name.as_str());
    let mut of_fuse = Vec::new();
    let ((behind, measured), ((unready, mut unread), (ready, of_ready))) = both(
        both(dead_mount::left_behind(facts, &classes, &mut of_fuse), measured(facts)),
        both(unready(&facts.fresh(), &is_ceph), ready(facts)),
    )?;
    unread.extend(of_fuse.into_iter().chain(of_ready));
    if classes.is_empty() {
        return Ok(Answered::passed().blind(unseen).blind(unread));
    }
    let listed = ListedPods::of(facts, pods.keys().copied())?;
    pods.retain(|name, _| listed.may_be(*name, |pod| pod.claims().next().is_some()));
    let told = facts.each(pods, |facts, ((ns, name), events)| match facts.object::<Pod>(ns, name)? {
        // Its errors are about a mount from before the reboot.
        Some(pod) if !pod.is_restarting_after_boot() => told(facts, pod, events, &is_ceph),
        _ => Ok(None),
    })?;
    let unnoticed = facts.each(behind, |facts, (pod, pvc)| {
        Ok(first_use(facts, pod, pvc)?.map(|at| UnusableVolume { fault: Fault::CutOff, said: None, since: None, at }))
    })?;
    let told_of = told.seen.into_iter().filter_map(|(_, told)| told);
    let mut groups: BTreeMap<_, Vec<UnusableVolume<'_>>> = BTreeMap::new();
    let on_nodes = measured.seen.into_iter().filter_map(|(_, unusable)| unusable);
    for told in on_nodes.chain(told_of).chain(unready).chain(unnoticed.seen.into_iter().filter_map(|(_, told)| told)) {
        let (pod, pvc) = (told.at.pod, told.at.claim.metadata.name.as_str());
        // A volume that is dead or full is so for all that use the PVC.
        let who = if matches!(told.fault, Fault::CutOff | Fault::Full) { Some(("", pvc)) } else { pod.workload() };
        let group = groups.entry((pod.metadata.namespace.as_str(), who, told.fault)).or_default();
        if group.iter().all(|other| other.at.pod.metadata.name != pod.metadata.name) {
            group.push(told);
        }
    }
    let findings = facts.each(groups.into_values(), |facts, group| finding(facts, group))?;
    let gaps = [told.blind, measured.blind, unseen, unread, unnoticed.blind, findings.blind].into_iter().flatten();
    let mut findings: Vec<Finding> = findings.seen.into_iter().filter_map(|(_, finding)| finding).collect();
    let is_new = |own: &Finding| findings.iter().all(|it| it.objects.first() != own.objects.first());
    let ready: Vec<Finding> = ready.into_iter().filter(is_new).collect();
    findings.extend(ready);
    Ok(Answered::judged(findings).blind(gaps))
}

/// Ready pods whose log contradicts a working mount. The volume is not full or dead, so a cause is named only if Ceph confirms it.
fn ready(facts: &Facts<'_>) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let (errors, mut gaps) = ready_pods::logged_errors(facts)?;
    let read = facts.each(errors, |facts, &ready_pods::LoggedError { pod, container, pvc, fault, line }| {
        let Some(at) = used(facts, pod, container, pvc)? else { return Ok(None) };
        let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
        let evidence = Evidence::log(ns, name, container, line);
        if fault == Fault::Denied {
            let is_explained = at.lacks_group();
            let denied = [UnusableVolume { fault, said: Some(evidence), since: None, at }];
            let found = if is_explained { finding(facts, &denied)? } else { None };
            return Ok(found.map(|it| Finding { severity: Severity::Warning, ..it }));
        }
        if file_limits::is_confirmed(facts, fault, &line.text, &at)? {
            return finding(facts, &[UnusableVolume { fault, said: Some(evidence), since: None, at }]);
        }
        let pod_ref = ObjectRef::pod(pod);
        let summary = say!(
            "{} is Ready, but keeps logging errors about its PVC {}, although the mount responds and has space",
            name_some(std::slice::from_ref(&pod_ref), 0),
            pvc.metadata.name
        );
        let remedy = Remedy::guided(say!("find out from the pod's log which operation fails, and since when"));
        let places = [Place::node(&pod.spec.node_name), claim_place(ns, &pvc.metadata.name)];
        Ok(Some(Finding::warning(pod_ref, summary, remedy).symptom().at(places).evidence([evidence])))
    })?;
    gaps.extend(read.blind);
    Ok((read.seen.into_iter().filter_map(|(_, finding)| finding).collect(), gaps))
}

/// The mounts that are full or fail on their node, whether or not the application shows it.
fn measured<'s>(facts: &Facts<'s>) -> Result<Each<(&'s str, &'s Mount), Option<UnusableVolume<'s>>>, Gap> {
    let (nodes, gaps) = mounts::readable_sample(facts)?;
    let all = nodes.into_iter().flat_map(|(node, mounts)| mounts.iter().map(move |mount| (node, mount)));
    let mut read = facts.each(all.filter(|(_, mount)| mounts::fault(mount).is_some()), |facts, (node, mount)| {
        let Some(((pod, pvc), fault)) = mounts::consumer(facts, mount)?.zip(mounts::fault(mount)) else {
            return Ok(None);
        };
        let found = first_use(facts, pod, pvc)?;
        Ok(found.map(|at| UnusableVolume { fault, said: Some(mounts::evidence(node, mount)), since: None, at }))
    })?;
    read.blind.extend(gaps);
    Ok(read)
}

/// Pods that run, fail their probe, and still log an error about a path on a Ceph volume. It reads a sample, as far as it may.
fn unready<'s>(
    facts: &Facts<'s>,
    is_ceph: &dyn Fn(&Claim) -> bool,
) -> Result<(Vec<UnusableVolume<'s>>, Vec<Unknown>), Gap> {
    let mut events: Vec<&Event> =
        newest_by(troubles(facts, "Unhealthy")?.into_iter(), |it| Some(subject(it))).into_values().collect();
    events.sort_by_key(|it| std::cmp::Reverse(it.last_seen()));
    let read = facts.each(events.into_iter().take(NODES), |facts, event| {
        let Some(pod) = pod_of(facts, event)?.filter(|it| !it.is_ready()) else { return Ok(None) };
        let (ns, (pvcs, gaps)) = (&pod.metadata.namespace, claims(facts, pod, is_ceph)?);
        let Some(status) = pod.statuses().find(|it| !pvcs.is_empty() && !it.ready && it.state.running.is_some()) else {
            return unless_blind(gaps);
        };
        let lines = facts.file_errors(ns, &pod.metadata.name, &status.name, false)?.lines.iter().rev();
        // Programs get over errors at their start.
        let found = lines.filter(|line| is_young(facts, line.at) && line.at >= event.first_seen()).find_map(|line| {
            let fault = Fault::of(&line.text)?;
            Some((fault, line, named(pod, &status.name, &line.text, fault, &pvcs)?.1))
        });
        let Some((fault, line, pvc)) = found else { return Ok(None) };
        let at = used(facts, pod, &status.name, pvc)?.filter(|at| fault.is_of_volume(at));
        let said = Evidence::log(ns, &pod.metadata.name, &status.name, line);
        Ok(at.map(|at| UnusableVolume { fault, said: Some(said), since: line.at, at }))
    })?;
    let failed = crate::cluster::unread::failed(read.blind).collect();
    Ok((read.seen.into_iter().filter_map(|(_, unusable)| unusable).collect(), failed))
}

/// The fault in a kubelet or runtime message about a volume mount, or a probe's about a file, if the event is one of those.
fn kubelet_words(message: &str) -> Option<Fault> {
    const MOUNT: &str = "/volumes/kubernetes.io~csi/";
    const SUB_PATH: &str = "failed to prepare subPath for volumeMount";
    let is_probe = message.contains("probe failed") && message.contains('/');
    // A runtime that cannot stat a dead mount tries to create the directory, which exists.
    if message.contains(MOUNT) && message.contains("mkdir") && message.contains("file exists") {
        return Some(Fault::CutOff);
    }
    let fault = Fault::of(message);
    // The kubelet does not say why it cannot look at a directory in the volume.
    if message.contains(SUB_PATH) {
        return Some(Fault::SubPath);
    }
    if message.contains(MOUNT) {
        // The runtime can access every directory, so an inaccessible one is a dead mount.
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
    let of_ceph = claims.seen.into_iter().filter_map(|(volume, pvc)| Some((volume, pvc.filter(|it| is_ceph(it))?)));
    Ok((of_ceph.collect(), claims.blind))
}

/// The error about a file on a Ceph volume, from the kubelet or the first container that exited.
fn told<'s>(
    facts: &Facts<'s>,
    pod: &'s Pod,
    events: &[&'s Event],
    is_ceph: &dyn Fn(&Claim) -> bool,
) -> Result<Option<UnusableVolume<'s>>, Gap> {
    let (claims, mut gaps) = claims(facts, pod, is_ceph)?;
    if claims.is_empty() {
        return unless_blind(gaps);
    }
    let by_kubelet = events.iter().filter(|_| !pod.is_ready()).find_map(|event| {
        let fault = kubelet_words(&event.message)?;
        let (container, (_, pvc)) = meant(pod, &event.message, fault, &claims)?;
        Some((fault, event, container, pvc))
    });
    if let Some((fault, event, container, pvc)) = by_kubelet {
        let (said, since) = (Some(Evidence::event(event)), event.first_seen());
        return Ok(used(facts, pod, container, pvc)?.map(|at| UnusableVolume { fault, said, since, at }));
    }
    // An OOM-killed container does not report this.
    let is_killed = |status: &&ContainerStatus| status.terminated().is_some_and(|end| end.is_oom_killed());
    let has_ended = |status: &&ContainerStatus| {
        let has_failed = status.state.terminated.as_ref().is_some_and(|end| end.exit_code != 0);
        !status.ready && (status.restart_count > 0 || has_failed)
    };
    let ended = pod.statuses().filter(|status| has_ended(status) && !is_killed(status));
    let logs = facts.each(ended, |facts, status| last_run(facts, pod, status))?;
    gaps.extend(logs.blind);
    for (status, log) in logs.seen {
        let said = log.lines.iter().filter_map(|line| {
            let fault = Fault::of(&line.text)?;
            let (_, pvc) = named(pod, &status.name, &line.text, fault, &claims)?;
            Some((fault, line, pvc))
        });
        let Some((fault, line, pvc)) = said.min_by_key(|(fault, ..)| *fault) else { continue };
        let Some(at) = used(facts, pod, &status.name, pvc)? else { continue };
        if fault.is_of_volume(&at) {
            let said = Evidence::log(&pod.metadata.namespace, &pod.metadata.name, &status.name, line);
            return Ok(Some(UnusableVolume { fault, said: Some(said), since: line.at, at }));
        }
    }
    unless_blind(gaps)
}

/// The container and volume that an event refers to, by PersistentVolume name or by a path in the container.
fn meant<'s>(pod: &'s Pod, message: &str, fault: Fault, claims: &[Mine<'s>]) -> Option<(&'s str, Mine<'s>)> {
    let mounts = |name: &str, volume: &Volume| mount_of(pod, name, volume).is_some();
    let of_mount = claims.iter().find(|(volume, pvc)| {
        let is_named = !pvc.spec.volume_name.is_empty() && message.contains(&format!("/{}/", pvc.spec.volume_name));
        is_named || message.contains(&format!("volumeMount \"{}\"", volume.name))
    });
    let mut containers = pod.containers().map(|(container, _)| container.name.as_str());
    match of_mount {
        Some(mine) => Some((containers.find(|name| mounts(name, mine.0))?, *mine)),
        None => containers.find_map(|name| Some((name, named(pod, name, message, fault, claims)?))),
    }
}

/// Details of the volume of a PVC that a container uses.
fn used<'s>(facts: &Facts<'s>, pod: &'s Pod, container: &'s str, pvc: &'s Claim) -> Result<Option<Use<'s>>, Gap> {
    let of_pvc = |volume: &&Volume| volume.persistent_volume_claim.claim_name == pvc.metadata.name;
    let volume = pod.spec.volumes.iter().find(of_pvc);
    let Some(mount) = volume.and_then(|volume| mount_of(pod, container, volume)) else { return Ok(None) };
    let volume = facts.object::<PersistentVolume>("", &pvc.spec.volume_name).settled()?.ok().flatten();
    let driver = volume.map(|volume| optional(facts.object::<CsiDriver>("", &volume.spec.csi.driver)));
    let driver = driver.transpose()?.flatten().flatten();
    let name = driver.map(|driver| driver.metadata.name.as_str());
    let policy = name.map(|name| node_plugin::set(facts, &[name], Field::FsGroupPolicy, &"File".into())).transpose()?;
    Ok(Some(Use { pod, container, mount, claim: pvc, volume, driver, policy }))
}

/// The Ceph volume that a line refers to: by its path, or the only one if the line has no path and cannot mean a socket.
fn named<'s>(pod: &'s Pod, container: &str, line: &str, fault: Fault, claims: &[Mine<'s>]) -> Option<Mine<'s>> {
    let of = |name: &str| claims.iter().copied().find(|(volume, _)| volume.name == name);
    if let Some(volume) = pod.volume_named(container, line) {
        return of(&volume.name);
    }
    let is_nameless = !line.split([' ', '"', '\'', '`']).any(|word| word.starts_with('/'));
    let mut mounted = claims.iter().copied().filter(|(volume, _)| mount_of(pod, container, volume).is_some());
    // In that case the read-only target is the container's own image.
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
    let Some(Reason { why, remedy, evidence, also, lacks, is_inferred }) = nearer.or_else(|| fault.reason(at)) else {
        // Only the blocklist could have shown that the error is the volume's.
        return if facts.is_without_rook() { Ok(None) } else { both(facts.nodes(), facts.osd_dump()).map(|_| None) };
    };
    let mut objects: Vec<ObjectRef> = group.iter().map(|told| ObjectRef::pod(told.at.pod)).collect();
    let others: Vec<ObjectRef> = also.into_iter().filter(|object| !objects.contains(object)).collect();
    objects.extend(others);
    let pvc = ObjectRef::of::<Claim>(&at.claim.metadata);
    let summary = Summary::quoting(say!("{} cannot use its PVC {}", name_some(&objects, 0), pvc.name), &why);
    Ok(about(Severity::Critical, &objects, summary, remedy).map(|finding| {
        let finding = if is_inferred { finding.inferred() } else { finding };
        finding
            .at(group.iter().map(|told| Place::node(&told.at.pod.spec.node_name)))
            .at([claim_place(&pvc.namespace, &pvc.name)])
            .lacks(lacks)
            .waits_for(grows)
            .since(group.iter().filter_map(|told| told.since).min())
            .evidence(group.iter().filter_map(|told| told.said.clone()).take(3).chain(evidence))
    }))
}

/// How the first container that mounts the PVC uses it.
fn first_use<'s>(facts: &Facts<'s>, pod: &'s Pod, pvc: &'s Claim) -> Result<Option<Use<'s>>, Gap> {
    pod.containers().find_map(|(container, _)| used(facts, pod, &container.name, pvc).transpose()).transpose()
}
