//! Two pods on two nodes that want one volume, which one node at a time may use: who has to give way.

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::edit;
use crate::checks::csi::volume_files_slow::patch_template;
use crate::checks::csi::volume_stuck_attached::Held;
use crate::cluster::node::hostnames::hostname;
use crate::facts::tables::VolumeRow;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::objects::kube::{Event, Pod};
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;

/// `user` holds the volume, if it can be seen who does.
pub(crate) fn finding(
    facts: &Facts<'_>,
    held: &Held<'_>,
    pod: &Pod,
    event: &Event,
    user: Option<&Pod>,
) -> Result<Finding, Gap> {
    let (node, pvc) = (&held.attachment.node, held.name());
    let name = &pod.metadata.name;
    let summary = match user {
        Some(user) => say!(
            "pod {} is waiting for {}, which is ReadWriteOnce and in use on {} by pod {}",
            name,
            pvc,
            node,
            &user.metadata.name
        )
        .with_headline(say!(
            "pod {} waits for PVC {}, which is ReadWriteOnce and in use on {} by pod {}",
            name,
            pvc,
            node,
            &user.metadata.name
        )),
        None => say!("pod {} is waiting for {}, which another pod on {} is using", name, pvc, node),
    };
    Ok(held.finding(event, summary, remedy(&pvc, [node, &hostname(facts, node)?], pod, user)))
}

/// A driver that attaches nothing lets the node find out that the image is open elsewhere.
pub(crate) fn explain(facts: &Facts<'_>, pod: &Pod, rows: &[&VolumeRow], finding: Finding) -> Result<Finding, Gap> {
    let ns = &pod.metadata.namespace;
    let others: &[Pod] = facts.list(Some(ns), Select::field("status.phase=Running")).settled()?.unwrap_or_default();
    let pvcs = rows.iter().filter_map(|row| row.claim.split_once('/'));
    let used = pvcs.flat_map(|(_, pvc)| {
        let uses =
            move |other: &&Pod| other.spec.node_name != pod.spec.node_name && other.claims().any(|name| name == pvc);
        others.iter().filter(uses).map(move |user| (pvc, user))
    });
    let Some((pvc, user)) = used.into_iter().next() else { return Ok(finding) };
    let (pvc, node) = (format!("{ns}/{pvc}"), &user.spec.node_name);
    let (name, other) = (&pod.metadata.name, &user.metadata.name);
    let summary =
        say!("pod {} is waiting for {}, which is ReadWriteOnce and in use on {} by pod {}", name, pvc, node, other);
    let evidence = Evidence::field(&ObjectRef::pod(user), "spec.volumes", format!("{pvc} on {node}"));
    Ok(finding
        .explained(summary, remedy(&pvc, [node, &hostname(facts, node)?], pod, Some(user)))
        .evidence([evidence])
        .lacks(Some(&[])))
}

/// `host` is the hostname label of `node`.
fn remedy(pvc: &str, [node, host]: [&str; 2], pod: &Pod, user: Option<&Pod>) -> Remedy {
    let Some((user, (kind, owner))) = user.and_then(|user| Some((user, user.workload()?))) else {
        return Remedy::proved(say!(
            "stop the pod that uses {} on {}; if one Deployment creates both, set its strategy to Recreate, as the access mode allows one node at a time",
            pvc,
            node
        ));
    };
    let ns = &user.metadata.namespace;
    if pod.workload() != Some((kind, owner)) {
        let remedy = Remedy::proved(say!(
            "Run {} and the waiting pod, which belongs to another workload, on the same node (podAffinity in the waiting one), or move the data to a ReadWriteMany PVC from a CephFS StorageClass. Until then, the waiting pod gets the volume once the other one exits",
            format!("{kind} {owner}")
        ));
        let there = json!({"nodeSelector": {"kubernetes.io/hostname": host}});
        let can_move = pod.workload().is_some_and(|(kind, _)| kind != "DaemonSet");
        let Some(patch) = patch_template(pod, &there, &[]).filter(|_| can_move) else {
            return match kind {
                "Deployment" | "StatefulSet" => remedy.step(
                    Command::from(Mutation::Edit(Object::new(kind, ns, owner), Edit::Scale(0)))
                        .when(format!("to hand the volume over, if {owner} may stop")),
                ),
                _ => remedy,
            };
        };
        return remedy.step(patch.when(format!("if both may use the files at once, and the other stays on {node}")));
    }
    if kind != "Deployment" {
        return Remedy::proved(say!(
            "run a single replica of {}, or give each replica its own PVC: one volume is for one pod. All replicas can share one ReadWriteMany PVC from a CephFS StorageClass",
            format!("{kind} {owner}")
        ))
        .step(edit(kind, ns, owner));
    }
    let patch = json!({"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}});
    Remedy::proved(say!(
        "Set the strategy of Deployment {} to Recreate: it then stops the old pod before the new one starts. With RollingUpdate the old one stays until the new one is ready, and each waits for the other. Keep it at one replica",
        owner
    ))
    .step(Mutation::patch(Object::deployment(ns, owner), patch).into())
}
