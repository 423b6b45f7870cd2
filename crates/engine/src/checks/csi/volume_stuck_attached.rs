mod kept_mount;
pub(crate) mod used_twice;

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::csi::csi_plugins::is_ceph_driver;
use crate::cluster::csi::events::{UNMOUNTED, current, pod_of, unmounted};
use crate::cluster::csi::{driver_object, is_exclusive};
use crate::facts::tables::{AttachmentRow, NodeRow, VolumeRow};
use crate::facts::{Facts, Gap, Select, Settled, Unknown, both, kinds, optional};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::kube::{Claim, Event, Node, Pod, VolumeAttachment, condition};
use crate::say;
use crate::shell::Command;
use crate::status::{Phase, Status, status};
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// A volume is still attached to a lost node, or held by another node.
    ///
    /// # What it looks at
    /// VolumeAttachments of Ceph drivers on nodes that are gone, or NotReady for more than five minutes, for PVCs that
    /// only one node at a time may use; and pods waiting for a volume that is attached to another node, based on
    /// `Multi-Attach error` events, which are emitted only once, or on those that the kubelet repeats: is a pod on the
    /// other node using the volume, or is the node not releasing it?
    ///
    /// # Why it matters
    /// A ReadWriteOnce volume stays attached to a lost node forever: Kubernetes cannot know that the node has stopped
    /// writing. A StatefulSet does not even replace its pod, which stays Terminating.
    ///
    /// # Confirm by hand
    /// `kubectl get volumeattachments | grep <node>`, `kubectl get pods -A -o wide | grep Terminating`.
    ///
    /// # Fix
    /// Bring the node back. Any other way lets two nodes write to one volume if the node is still running, so first
    /// confirm that it is powered off. Then taint it with `node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`:
    /// its pods are removed and its volumes detached. After a pod is force-deleted instead, its volume is free in eight
    /// to ten minutes. If the node cannot be confirmed to be powered off, cut off all its Ceph clients first, with `osd
    /// blocklist add` and a duration in seconds: without one, the entry expires after an hour. If both pods are alive,
    /// the workload itself requests the volume twice: use `Recreate`, or a second PVC.
    ///
    /// # References
    /// Kubernetes: Non-graceful node shutdown; Rook: Storage-Configuration/Block-Storage-RBD, RBD async fencing.
    "CSI012" "volume-stuck-attached" Csi,
    needs: [Attachments, Nodes, Volumes, AttachEvents, MountEvents, Objects],
    breaks: Mounted,
}

/// A volume that is held on a node.
pub(crate) struct Held<'s> {
    pub attachment: &'s AttachmentRow,
    pub claim: &'s Claim,
    /// A pod that waits for it, with its newest word.
    pub waits: Option<(&'s Pod, &'s Event)>,
    /// Pods on that node that use it, as far as they can be seen.
    users: Option<Vec<&'s Pod>>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((attachments, nodes), (volumes, (waiting, unseen))) =
        both(both(facts.attachments(), facts.nodes()), both(facts.volumes(), waiting(facts)))?;
    let is_away = |name: &str| !nodes.iter().any(|node| node.name == name && node.is_ready());
    let suspects = attachments.iter().filter(|row| row.attached && is_ceph_driver(&row.attacher));
    let suspects = suspects.filter(|row| is_away(&row.node) || waiting.contains_key(row.volume.as_str()));
    let read =
        facts.each(suspects, |facts, row| held(facts, row, volumes, waiting.get(row.volume.as_str()).copied()))?;
    let mut by_node: BTreeMap<&str, Vec<Held<'_>>> = BTreeMap::new();
    for (row, held) in read.seen {
        by_node.entry(&row.node).or_default().extend(held);
    }
    let mut findings = Vec::new();
    let mut gaps = read.blind;
    let away: Vec<&str> = by_node.keys().copied().filter(|node| is_away(node)).collect();
    let lost = facts.each(away, |facts, node| since(facts, node, nodes))?;
    for (node, since) in &lost.seen {
        let is_old = !time::is_within(facts, *since, time::RECOVERY);
        let held = by_node.remove(node).unwrap_or_default();
        if is_old || held.iter().any(|held| held.waits.is_some()) {
            let is_gone = nodes.iter().all(|row| row.name != *node);
            findings.extend(on_lost_node(node, is_gone, *since, &held));
        }
    }
    gaps.extend(lost.blind);
    let alive = by_node.iter().filter(|(node, _)| !is_away(node)).flat_map(|(_, held)| held);
    for held in alive {
        let Some((pod, event)) = held.waits else { continue };
        if held.users.as_ref().is_none_or(|users| !users.is_empty()) {
            let user = held.users.iter().flatten().next().copied();
            findings.push(used_twice::finding(facts, held, pod, event, user)?);
            continue;
        }
        let found = not_let_go(held, event);
        let attachment = facts.object::<VolumeAttachment>("", &held.attachment.name)?;
        let since = attachment.and_then(|it| it.metadata.creation_timestamp);
        findings.push(kept_mount::explain(facts, &held.attachment.node, since, found)?);
    }
    Ok(Answered::judged(findings).blind(gaps).blind(unseen))
}

/// The volumes that pods wait for, each with the newest word of one that does.
fn waiting<'s>(facts: &Facts<'s>) -> Result<(BTreeMap<&'s str, &'s Event>, Vec<Unknown>), Gap> {
    let ((attaches, mounts), volumes) = both(both(facts.attach_events(), facts.mount_events()), facts.volumes())?;
    let mut waiting = BTreeMap::new();
    // The kubelet names the volumes of the pod, and says it as long as the pod waits.
    let told = current(facts, mounts).filter(|event| event.message.contains(UNMOUNTED));
    let pods = facts.each(told, |facts, event| pod_of(facts, event))?;
    for (event, pod) in pods.seen {
        let rows = pod.into_iter().flat_map(|pod| unmounted(pod, &event.message, volumes));
        waiting.extend(rows.map(|row| (row.name.as_str(), event)));
    }
    // Kubernetes says it once, however long the pod waits.
    let mut attaches: Vec<&Event> = attaches.iter().filter(|it| it.message.contains("Multi-Attach error")).collect();
    attaches.sort_by_key(|event| event.last_seen());
    for event in attaches {
        let row = volumes.iter().find(|row| event.message.contains(&format!("\"{}\"", row.name)));
        waiting.extend(row.map(|row| (row.name.as_str(), event)));
    }
    Ok((waiting, pods.blind))
}

/// The volume of this attachment, if only one node at a time may use it; who waits for it on another node.
fn held<'s>(
    facts: &Facts<'s>,
    attachment: &'s AttachmentRow,
    volumes: &[VolumeRow],
    event: Option<&'s Event>,
) -> Result<Option<Held<'s>>, Gap> {
    let row = volumes.iter().find(|row| row.name == attachment.volume);
    let Some((ns, name)) = row.and_then(|row| row.claim.split_once('/')) else { return Ok(None) };

    let (pvc, pod) = both(facts.object::<Claim>(ns, name), event.map(|event| pod_of(facts, event)).transpose())?;
    let waits = |pod: &&Pod| {
        pod.status.phase == "Pending"
            && pod.metadata.deletion_timestamp.is_none()
            && pod.spec.node_name != attachment.node
    };
    // A volume moving to another node is requested shortly before it is free.
    let status = pod.flatten().map(|it| optional(status(facts, &Subject::of::<Pod>(&it.metadata)))).transpose()?;
    let moving = status.flatten().filter(|it| it.phase == Phase::InProgress);
    if let Some(unknown) = moving.as_ref().and_then(Status::gap) {
        return Err(Gap::Unknown(unknown));
    }
    let event = event.filter(|_| moving.is_none());
    let waits = pod.flatten().filter(waits).zip(event);
    let users = if waits.is_some() { users(facts, ns, name, &attachment.node)? } else { None };
    Ok(pvc.filter(|pvc| is_exclusive(pvc)).map(|pvc| Held { attachment, claim: pvc, waits, users }))
}

/// None if they cannot be seen: what cannot be read may be there.
fn users<'s>(facts: &Facts<'s>, ns: &str, pvc: &str, node: &str) -> Result<Option<Vec<&'s Pod>>, Gap> {
    let here = facts.list::<Pod>(Some(ns), Select::field(format!("spec.nodeName={node}"))).settled()?;
    let ended = |pod: &Pod| ["Succeeded", "Failed"].contains(&pod.status.phase.as_str());
    let uses = |pod: &&Pod| !ended(pod) && pod.claims().any(|name| name == pvc);
    Ok(here.ok().map(|pods| pods.iter().filter(uses).collect()))
}

/// Since when the node is not Ready; none if it is gone.
fn since(facts: &Facts<'_>, node: &str, nodes: &[NodeRow]) -> Result<Option<Timestamp>, Gap> {
    if nodes.iter().all(|row| row.name != node) {
        return Ok(None);
    }
    let node = facts.object::<Node>("", node)?;
    let ready = node.and_then(|node| condition(&node.status.conditions, "Ready"));
    Ok(ready.and_then(|ready| ready.last_transition_time))
}

fn on_lost_node(node: &str, is_gone: bool, since: Option<Timestamp>, held: &[Held<'_>]) -> Option<Finding> {
    let pvcs: BTreeSet<String> = held.iter().map(Held::name).collect();
    let names = listed(&pvcs);
    let waiting = held.iter().any(|held| held.waits.is_some());
    let severity = if waiting { Severity::Critical } else { Severity::Warning };
    let summary = say!("{} is still attached to {}, which is lost: no other node can use it", names, node);
    let remedy = if is_gone { of_gone_node(node, held) } else { of_dark_node(node) };
    (!held.is_empty()).then(|| {
        Finding::new(severity, ObjectRef::node(node), summary, remedy)
            .also(held.iter().map(|held| ObjectRef::of::<Claim>(&held.claim.metadata)))
            .also(held.first().map(|held| driver_object(&held.attachment.attacher)))
            .at([Place::node(node)])
            .at(pvcs.into_iter().map(Place::Volume))
            .since(since)
            .evidence(held.iter().take(4).map(Held::evidence))
            .evidence(held.iter().filter_map(|held| held.waits).take(4).map(|(_, event)| Evidence::event(event)))
    })
}

/// The taint is only tried out: applied to a node that still runs it lets two nodes write to one volume.
fn of_dark_node(node: &str) -> Remedy {
    Remedy::proved(say!("bring {} back; or confirm that it is powered off, and stays off, so that it can be tainted out-of-service", node).then_losing(say!("if the machine is still running, two nodes could write to one volume"), say!("Only then taint it out-of-service (the command without --dry-run=server): its pods are then removed and its volumes detached; remove the taint before it boots again")))
    .step(Command::reads(format!(
        "kubectl taint nodes {node} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute --dry-run=server"
    )))
}

/// A node that does not exist cannot be tainted. The controller detaches its volumes after some minutes.
fn of_gone_node(node: &str, held: &[Held<'_>]) -> Remedy {
    let remedy = Remedy::proved(
        say!(
            "wait up to ten minutes: the Node object for {} is gone, so Kubernetes detaches its volumes automatically",
            node
        )
        .then_losing(
            say!("if the machine is still running, two nodes could write to one volume"),
            say!("If one stays attached, confirm that the machine is powered off, then delete that VolumeAttachment"),
        ),
    );
    remedy.steps(held.iter().take(4).map(|held| {
        let delete = format!("kubectl delete volumeattachment {}", held.attachment.name);
        Command::disrupts(delete)
            .with_hazard(Hazard::LoseData)
            .when("if it stays, and the machine is proven to be powered off")
    }))
}

/// The node keeps it, though no pod there uses it.
fn not_let_go(held: &Held<'_>, event: &Event) -> Finding {
    let node = &held.attachment.node;
    let summary = say!(
        "pod {} is waiting for {}, which is still attached to {}, though no pod there uses it",
        event.involved_object.name,
        held.name(),
        node
    );
    let remedy = Remedy::proved(say!(
        "stop whatever still holds the volume on {}, a mount or a process there: the volume is then detached. Do not delete a VolumeAttachment while the volume may still be mounted",
        node
    ))
    .step(Command::reads(format!("grep -l {} /proc/*/mountinfo", held.attachment.volume)).on(node).note("the processes that still have it mounted"));
    held.finding(event, summary, remedy)
}

impl Held<'_> {
    pub fn finding(&self, event: &Event, summary: Text, remedy: Remedy) -> Finding {
        let metadata = &self.claim.metadata;
        Finding::warning(ObjectRef::of::<Claim>(metadata), summary, remedy)
            .also([driver_object(&self.attachment.attacher)])
            .at([Place::node(&self.attachment.node), Place::Volume(self.name())])
            .since(event.first_seen())
            .evidence([Evidence::event(event), self.evidence()])
    }

    pub fn name(&self) -> String {
        format!("{}/{}", self.claim.metadata.namespace, self.claim.metadata.name)
    }

    fn evidence(&self) -> Evidence {
        let attachment = ObjectRef::new(kinds::VOLUME_ATTACHMENT, "", &self.attachment.name);
        Evidence::field(&attachment, "status.attached", format!("{} on {}", self.name(), self.attachment.node))
    }
}
