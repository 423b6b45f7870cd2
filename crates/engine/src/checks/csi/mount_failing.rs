pub(crate) mod by_hand;
mod kernel_client;
mod mount_options;
mod old_address;
pub(crate) mod rbd_image;
mod socket_load_balancing;

use std::collections::{BTreeMap, BTreeSet};

use super::volume_stuck_attached::used_twice;
use crate::activity::is_mount_error_over;
use crate::check;
use crate::check::Basis;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Proof, Remedy, Severity};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::csi::events::{
    UNMOUNTED, current, is_attached_since, is_of, known_error, subject, unmounted, volume_of,
};
use crate::cluster::csi::pending_mounts::{bound_to, mounting};
use crate::cluster::csi::{attaches, ceph_classes, driver_object, filesystem, is_exclusive};
use crate::cluster::names::{class_objects, grouped, name_some};
use crate::cluster::sample::{self, ListedPods, in_turns};
use crate::cure::csi_errors::Cause;
use crate::facts::OPEN_AT_MOST;
use crate::facts::tables::{AttachmentRow, VolumeRow};
use crate::facts::{Cluster, Facts, Gap, Select, Settled, Unknown, both, kinds, known, optional};
use crate::findings::{about, failed, rules};
use crate::objects::kube::{Claim, CsiDriver, Event, Pod, StorageClass};
use crate::reads::complete;
use crate::status::{self, Obstacle, Phase};
use crate::subject::Subject;
use crate::{say, time};

check! {
    /// # What it finds
    /// A pod cannot start because its Ceph volume fails to attach or mount.
    ///
    /// # What it looks at
    /// FailedMount and FailedAttachVolume events from the last fifteen minutes about Ceph CSI volumes, for pods that
    /// are still waiting for them. Their messages are decoded; pods on one node that fail for the same reason share a
    /// finding. A `Multi-Attach error` is covered by CSI012. If the kernel gets no response although Ceph is serving:
    /// features in Ceph's maps that no kernel supports (read balancer mappings, MSR CRUSH rules). If a volume names
    /// gateway or monitor addresses: whether anything still has them. A static volume, which no StorageClass describes,
    /// is read to get its driver and the name of its Secret. Before Kubernetes 1.35: whether two volumes of the pod name one PVC.
    ///
    /// # Why it matters
    /// The pod does not start. Failures on only one node point to that node: its plugin, its network, its kernel.
    /// Failures everywhere point to Ceph, its keys or its configuration. `operation with the given Volume ID already
    /// exists` and `DeadlineExceeded` are never the cause, only a consequence.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <name>`, then the log of the node plugin's container `csi-rbdplugin` or
    /// `csi-cephfsplugin` on that node. A mount that hangs in the kernel is not observable from the API: in that
    /// container `ps -ef | grep -E 'mount|map|mkfs|umount|unmap'`, then on the node `dmesg`. For an attachment
    /// `kubectl get volumeattachments` and the log of the controller's container `csi-attacher`.
    ///
    /// # Fix
    /// Fix the cause; the kubelet retries automatically.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-csi-common-issues; ceph-csi internal/util/idlocker.go.
    "CSI011" "mount-failing" Csi,
    needs: [
        MountEvents, AttachEvents, Attachments, Volumes, StorageClasses, Objects, Nodes, CephStatus, OsdDump, Pools, CrushRules,
        GatewayPods, QuorumStatus,
    ],
    breaks: Mounted,
}

/// A pod that waits, and for what.
pub(crate) struct Failing<'s> {
    pub pod: &'s Pod,
    pub events: Vec<&'s Event>,
    pub volumes: Vec<&'s VolumeRow>,
}

/// The pods that wait for volumes of Ceph now, by node and cause, and what could not be read.
pub(crate) struct Mounts<'s> {
    pub groups: BTreeMap<(&'s str, Cause), Vec<Failing<'s>>>,
    pub blind: Vec<Unknown>,
    /// Drivers of the volumes that no StorageClass describes.
    of_hand: BTreeMap<&'s str, &'s str>,
}

pub(crate) fn failing_mounts<'s>(facts: &Facts<'s>) -> Result<Mounts<'s>, Gap> {
    let ((mounts, attaches), (volumes, classes)) =
        both(both(facts.mount_events(), facts.attach_events()), both(facts.volumes(), ceph_classes(facts)))?;
    let attachments = facts.attachments()?;
    // A volume that another pod uses is CSI012's.
    let attaches = attaches.iter().filter(|event| !event.message.contains("Multi-Attach error"));
    let told: Vec<&Event> = current(facts, mounts.iter().chain(attaches)).collect();
    let has_class = |row: &VolumeRow| classes.contains_key(row.storage_class.as_str());
    let others = unique(told.iter().filter_map(|event| volume_of(event, volumes)).filter(|row| !has_class(row)));
    let mut gaps = Vec::new();
    let of_hand = by_hand::drivers(facts, others.into_iter().map(|row| row.name.as_str()), &mut gaps)?;
    let of_ceph = |row: &&VolumeRow| has_class(row) || of_hand.contains_key(row.name.as_str());
    let is_ceph = |event: &Event| {
        let is_reported_by_pod = event.message.contains(UNMOUNTED);
        is_reported_by_pod || volume_of(event, volumes).filter(of_ceph).is_some() || names_driver(&event.message)
    };
    let by_pod = grouped(told.into_iter().filter(|event| is_ceph(event)).map(|event| (subject(event), event)));
    let listed = ListedPods::of(facts, by_pod.keys().copied())?;
    let by_pod = by_pod.into_iter().filter(|(name, _)| listed.may_be(*name, waits));
    let by_pod = in_turns(by_pod.map(|it| (listed.get(it.0).map(|pod| &pod.spec.node_name), it)));
    let (opened, others) = sample::split(by_pod, |(_, events)| error_of(facts, events));
    let pods = facts.each(opened, |facts, ((ns, name), events)| {
        let Some(pod) = facts.object::<Pod>(ns, name)?.filter(|pod| waits(pod)) else { return Ok(None) };
        let waited_for = events.iter().flat_map(|event| unmounted(pod, &event.message, volumes));
        let waited_for = unique(waited_for.filter(of_ceph));
        // One that a mount is tried of is here.
        let named = unique(events.iter().filter_map(|event| volume_of(event, volumes)).filter(of_ceph));
        let kept =
            facts.each(waited_for.iter().copied(), |facts, row| is_kept_elsewhere(facts, pod, row, attachments))?;
        let is_free = !named.is_empty() || kept.seen.iter().any(|(_, is_kept)| !is_kept) || complete(kept)?.is_empty();
        let rows = unique(named.into_iter().chain(waited_for));
        let is_ceph = !rows.is_empty() || events.iter().any(|event| names_driver(&event.message));
        Ok((is_ceph && is_free && !status::is_in_progress(facts, &Subject::of::<Pod>(&pod.metadata))?)
            .then_some((pod, rows)))
    })?;
    let mut groups: BTreeMap<(&str, Cause), Vec<Failing<'_>>> = BTreeMap::new();
    let mut failed = Vec::from_iter(pods.seen.into_iter().filter_map(|((_, events), found)| Some((events, found?))));
    // An opened pod stands for those that wait with the same error.
    let confirmed =
        BTreeSet::from_iter(failed.iter().filter(|_| !others.is_empty()).map(|(it, _)| error_of(facts, it)));
    let mut left_out = None;
    for (name, events) in others {
        let Some(pod) = listed.get(name).filter(|_| confirmed.contains(&error_of(facts, &events))) else {
            left_out.get_or_insert_with(|| sample::left_out(kinds::POD, name));
            continue;
        };
        let named = events.iter().filter_map(|event| volume_of(event, volumes));
        let rows = named.chain(events.iter().flat_map(|event| unmounted(pod, &event.message, volumes)));
        let rows = unique(rows.filter(of_ceph));
        failed.extend(
            (!rows.is_empty() || events.iter().any(|it| names_driver(&it.message))).then_some((events, (pod, rows))),
        );
    }
    failed.sort_by_key(|(_, (pod, _))| sample::name_of(&pod.metadata));
    for (events, (pod, volumes)) in failed {
        let events: Vec<&Event> = events
            .iter()
            .copied()
            .filter(|it| is_of(it, &pod.metadata) && !is_mount_error_over(pod, it, events.iter().copied()))
            .filter(|it| !is_attached_since(pod, it, attachments))
            .collect();

        if events.is_empty() {
            continue;
        }

        let cause = cause_of(facts, &events).unwrap_or(Cause::Other);
        groups.entry((&pod.spec.node_name, cause)).or_default().push(Failing { pod, events, volumes });
    }
    gaps.extend(pods.blind.into_iter().chain(left_out));
    Ok(Mounts { groups, blind: gaps, of_hand })
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (Mounts { mut groups, blind: mut gaps, of_hand }, classes) = both(failing_mounts(facts), ceph_classes(facts))?;
    let ns = &facts.cluster()?.ns;
    let class_of = |row: &&VolumeRow| classes.get(row.storage_class.as_str()).copied();
    let wanted = groups.values().flatten().flat_map(|it| &it.volumes).filter_map(class_of);
    let pools = wanted.flat_map(|class| ["pool", "dataPool"].iter().filter_map(|key| class.parameters.get(*key)));
    let pools = pools.map(String::as_str).collect();
    let mut findings = Vec::from_iter(kernel_client::finding(facts, &mut groups, &pools)?);
    let groups = grouped(
        groups
            .into_iter()
            .flat_map(|(key, group)| group.into_iter().map(move |it| ((key, known_error(facts, &it.events)), it))),
    );
    let mut explain = |key @ (node, cause): &(&str, Cause), group: &[Failing<'_>]| {
        let rows: Vec<&VolumeRow> = group.iter().flat_map(|failing| failing.volumes.iter().copied()).collect();
        let messages = || group.iter().flat_map(|failing| &failing.events).map(|event| event.message.as_str());
        let of_volumes = || rows.iter().filter_map(class_of);
        let mut drivers: BTreeSet<&str> = of_volumes().map(|class| class.provisioner.as_str()).collect();
        drivers.extend(rows.iter().filter_map(|row| of_hand.get(row.name.as_str()).copied()));
        // A volume may be of an older driver than its class names now.
        drivers.extend(messages().flat_map(words).filter(|it| is_ceph_driver(it)));
        // Of several drivers it is not known whose plugin is at fault.
        let driver = drivers.first().copied().filter(|_| drivers.len() == 1).unwrap_or_default();
        let Some(finding) = finding(facts.cluster()?, driver, *key, group) else { return Ok(None) };
        let finding = finding
            .also(of_volumes().filter_map(|class| filesystem(ns, class)))
            .also(class_objects(of_volumes()))
            .also(drivers.into_iter().map(driver_object))
            .at(of_volumes().filter_map(|class| class.parameters.get("pool").cloned()).map(Place::Pool));
        let said: String = messages().collect();
        let of_hand = rows.iter().find(|row| of_hand.contains_key(row.name.as_str()));
        let finding = rules::best(
            &CHECK,
            finding,
            &mut gaps,
            &[
                ("used-on-another-node", &|it| match (cause, group.first()) {
                    (Cause::InUse, Some(first)) => used_twice::explain(facts, first.pod, &first.volumes, it),
                    _ => Ok(it),
                }),
                ("volume-has-old-address", &|it| old_address::explain(facts, &rows, it)),
                ("static-volume-secret", &|it| match of_hand {
                    Some(row) => by_hand::explain(facts, row, &said, it),
                    None => Ok(it),
                }),
                ("mount-options", &|it| mount_options::explain(facts, &rows, &said, it)),
                ("rbd-image", &|it| match rows[..] {
                    [only] if it.remedy.basis != Basis::Tested => rbd_image::explain(facts, &only.name, &said, it),
                    _ => Ok(it),
                }),
                ("socket-load-balancing", &|it| socket_load_balancing::explain(facts, *cause, node, it)),
            ],
        )?;
        Ok(Some(finding))
    };
    // The reads of all groups are issued together.
    let mut explained = Ok(());
    for ((key, _), group) in &groups {
        explained = both(explained, explain(key, group)).map(|((), finding)| findings.extend(finding));
    }
    explained?;
    findings.extend(unanswered(&facts.fresh(), &mut gaps)?);
    Ok(Answered::judged(findings).blind(gaps))
}

fn cause_of(facts: &Facts<'_>, events: &[&Event]) -> Option<Cause> {
    events.iter().map(|it| facts.derived(&it.message, || Cause::of(&it.message))).min()
}

fn error_of(facts: &Facts<'_>, events: &[&Event]) -> (Option<Cause>, Option<&'static str>) {
    (cause_of(facts, events), known_error(facts, events))
}

/// Whether another node has it, and one at a time may use it: that is CSI012's.
fn is_kept_elsewhere(
    facts: &Facts<'_>,
    pod: &Pod,
    row: &VolumeRow,
    attachments: &[AttachmentRow],
) -> Result<bool, Gap> {
    let mut held = attachments.iter().filter(|it| it.attached && it.volume == row.name).peekable();
    if held.peek().is_none() || held.any(|it| it.node == pod.spec.node_name) {
        return Ok(false);
    }
    let Some((ns, name)) = row.claim.split_once('/') else { return Ok(false) };
    let pvc = facts.object::<Claim>(ns, name)?;
    Ok(pvc.is_some_and(is_exclusive))
}

fn unique<'v>(rows: impl Iterator<Item = &'v VolumeRow>) -> Vec<&'v VolumeRow> {
    let rows: BTreeMap<&str, &VolumeRow> = rows.map(|row| (row.name.as_str(), row)).collect();
    rows.into_values().collect()
}

/// A volume without a CSI driver is mounted by the kubelet itself, as `-t ceph` or with `rbd`.
fn names_driver(message: &str) -> bool {
    let is_of_kubelet = message.contains(" -t ceph ") || message.contains("CephFS: mount failed");
    is_of_kubelet || words(message).any(is_ceph_driver)
}

fn words(message: &str) -> impl Iterator<Item = &str> {
    message.split(|c: char| c.is_whitespace() || c == '\'' || c == '"')
}

/// No container has started yet: the kubelet starts them after the volumes.
fn waits(pod: &Pod) -> bool {
    let started = pod.statuses().any(|status| status.state.running.is_some() || status.state.terminated.is_some());
    pod.metadata.deletion_timestamp.is_none()
        && ((pod.status.phase == "Pending" && !started) || pod.is_restarting_after_boot())
}

fn finding(cluster: &Cluster, driver: &str, (node, cause): (&str, Cause), group: &[Failing<'_>]) -> Option<Finding> {
    let objects: Vec<ObjectRef> = group.iter().map(|failing| ObjectRef::pod(failing.pod)).collect();

    let events = || group.iter().flat_map(|failing| failing.events.iter().copied());
    let names = name_some(&objects, 0);
    let telling = || events().filter(|event| Cause::of(&event.message) == cause);
    let summary = Summary::quoting(
        say!("{} on {} cannot mount Ceph volumes", names, node),
        &cause.told(&telling().next()?.message),
    );
    let pvcs = group.iter().flat_map(|failing| &failing.volumes).map(|row| row.claim.clone());
    let finding = about(Severity::Critical, &objects, summary, cause.remedy(cluster, driver, Some(node)))?
        .at([Place::node(node)])
        .at(pvcs.filter(|pvc| !pvc.is_empty()).map(Place::Volume))
        .lacks(cause.lacks())
        .since(events().filter_map(Event::first_seen).min());
    Some(finding.evidence(telling().take(4).map(Evidence::event)))
}

/// Whether a volume of the pod is attached nowhere.
fn lacks_attachment(pod: &Pod, class: &StorageClass, volumes: &[VolumeRow], attachments: &[AttachmentRow]) -> bool {
    let mut own = bound_to(pod, volumes).filter(|it| it.storage_class == class.metadata.name);
    own.any(|volume| attachments.iter().all(|it| it.volume != volume.name || !it.attached))
}

fn in_two_volumes(pod: &Pod, listed: &Evidence, finding: Finding) -> Finding {
    let cause = say!("{}, which a kubelet before 1.35 mounts only once", listed.excerpt);
    let owner = pod.workload().filter(|(kind, _)| *kind != "Job");
    let remedy =
        Remedy::proved(say!("keep one of these volumes in the pod template, and name it in all their volumeMounts. If one of them is readOnly, set that in its volumeMounts instead"))
            .steps(owner.map(|(kind, name)| super::edit(kind, &pod.metadata.namespace, name)));
    let summary = finding.summary.clone().because(cause);
    let finding =
        Finding { claim: Some(Proof::Tested), evidence: vec![listed.clone()], ..finding.explained(summary, remedy) };
    finding.lacks(Some(&[]))
}

/// Of many pods, those with a failed mount in their Events are left to the findings about these.
fn without_event<'s>(
    facts: &Facts<'s>,
    mut pods: Vec<(&'s Pod, &'s StorageClass)>,
) -> Result<Vec<(&'s Pod, &'s StorageClass)>, Gap> {
    if pods.len() > OPEN_AT_MOST {
        let events = optional(facts.mount_events())?.unwrap_or_default();
        let failed = BTreeSet::from_iter(current(facts, events).map(subject));
        pods.retain(|(pod, _)| !failed.contains(&sample::name_of(&pod.metadata)));
    }
    Ok(pods)
}

/// Those of them that have failed without an Event: a mount that hangs has none for two minutes, and the one about a volume in use
/// on another node expires.
fn unanswered(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Vec<Finding>, Gap> {
    let pods = known(mounting(facts).settled()?, gaps).unwrap_or_default();
    let pods = without_event(facts, pods)?;
    let read = facts.each(pods, |facts, (pod, _)| status::status(facts, &Subject::of::<Pod>(&pod.metadata)))?;
    gaps.extend(read.blind.into_iter().chain(read.seen.iter().filter_map(|(_, it)| it.gap())));
    let (volumes, attachments) = both(facts.volumes(), facts.attachments())?;
    let drivers = optional(facts.list::<CsiDriver>(None, Select::all()))?.unwrap_or_default();
    let failed = read.seen.into_iter().filter(|((pod, class), it)| {
        let is_storage = || {
            time::is_young(facts, it.since)
                || (attaches(drivers, &class.provisioner) && lacks_attachment(pod, class, volumes, attachments))
        };
        matches!(it.obstacle, Ok(Some(_))) || (it.phase == Phase::Failed && it.error.is_none() && is_storage())
    });
    let findings = facts.each(failed, |facts, ((pod, class), status)| {
        let (object, node) = (ObjectRef::pod(pod), &pod.spec.node_name);
        let summary = say!("{} on {} waits for its Ceph volume", object, node);
        let remedy = Remedy::open(say!("test the path from {} to Ceph", node));
        let finding = failed::finding(object, status.clone()).explained(summary, remedy);
        let finding = finding.also([driver_object(&class.provisioner)]).also(class_objects([*class]));
        let finding = finding.at([Place::node(node)]);
        let (Some(held), Ok(Some(obstacle))) = (&status.error, &status.obstacle) else { return Ok(finding) };
        if *obstacle == Obstacle::PvcInTwoVolumes {
            return Ok(in_two_volumes(pod, held, finding));
        }
        let is_held = |row: &&VolumeRow| {
            let own = row.claim.split_once('/').filter(|(ns, _)| *ns == pod.metadata.namespace);
            own.is_some_and(|(_, pvc)| words(&held.excerpt).any(|it| it == pvc) && pod.claims().any(|it| it == pvc))
        };
        let rows = Vec::from_iter(facts.volumes()?.iter().filter(is_held));
        let summary = say!("{}: {}", finding.summary, held.excerpt);
        let remedy = Remedy::proved(match obstacle {
            Obstacle::Attachment => say!(
                "stop whatever still holds the volume there, a mount or a process: it is then detached. Do not delete a VolumeAttachment while the volume may still be mounted"
            ),
            _ => say!("find out why that pod stays: the access mode allows one node at a time"),
        });
        let finding = Finding { claim: Some(Proof::Tested), ..finding.explained(summary, remedy) };
        used_twice::explain(facts, pod, &rows, finding.at(rows.iter().map(|it| Place::Volume(it.claim.clone()))))
    })?;
    Ok(findings.seen.into_iter().map(|(_, finding)| finding).collect())
}
