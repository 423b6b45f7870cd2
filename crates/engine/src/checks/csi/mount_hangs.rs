pub mod mounts;

use std::collections::BTreeSet;

use crate::check;
use crate::check::{Answered, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::node_mounts::{sample, sampled_nodes};
use crate::cluster::csi::{ceph_classes, claim_place};
use crate::cluster::names::name_some;
use crate::facts::query::{Mount, MountState};
use crate::facts::{Facts, Gap, kinds, optional};
use crate::findings::inspections;
use crate::objects::kube::Claim;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A mounted Ceph volume does not respond, or its I/O is stuck on an OSD.
    ///
    /// # What it looks at
    /// Whether each mounted Ceph volume answers statfs within three seconds, from the CSI node plugin on up to eight nodes. Also
    /// whether a kernel client has had an OSD request open for that long, if debugfs is mounted, or ceph-fuse for 15 seconds. If its pod is
    /// Ready and that OSD reports slow commits, the disk is busy: that is information, and NODE020 compares it with its peers.
    ///
    /// # Why it matters
    /// An application whose I/O hangs logs nothing and often stays Ready, and Ceph can be healthy meanwhile.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> exec <pod> -- timeout 5 df`.
    ///
    /// # Fix
    /// Restore the path from that node to the mons, the MDS and the OSDs. The I/O then continues.
    ///
    /// # References
    /// Ceph: cephfs/troubleshooting.
    "CSI027" "mount-hangs" Csi,
    needs: [Operators, Nodes, Claims, StorageClasses, Attachments, MonPods, CsiPods, CsiDeployments, DaemonSets, Objects],
    shows: Mounted,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let nodes = sample(facts)?;
    let mut findings = Vec::new();
    for (node, mounts) in &nodes.seen {
        findings.extend(finding(facts, node, mounts)?);
    }
    let has_mounts = nodes.seen.iter().any(|(_, mounts)| !mounts.is_empty());
    let is_complete = has_mounts && nodes.seen.len() == sampled_nodes(facts)?.len();
    let skipped = "no volume is mounted, or a node's mounts cannot be inspected";
    Ok(inspections::result(findings, nodes.blind, is_complete, skipped))
}

fn finding(facts: &Facts<'_>, node: &str, mounts: &[Mount]) -> Result<Option<Finding>, Gap> {
    let hung = mounts.iter().filter(|it| crate::cluster::csi::node_mounts::hangs(it));
    let mut read = facts.each(hung, |facts, mount| mounts::consumer(facts, mount))?;
    let hung: Vec<_> = read.seen.into_iter().filter_map(|(mount, consumer)| Some((mount, consumer?))).collect();
    if hung.is_empty() {
        return read.blind.pop().map_or(Ok(None), |unknown| Err(Gap::Unknown(unknown)));
    }
    let pods: Vec<ObjectRef> = hung.iter().map(|(_, (pod, _))| ObjectRef::pod(pod)).collect();
    let remedy = Remedy::open(say!("test the path from {} to Ceph", node))
        .step(Command::reads("kubectl rookdoctor probe"))
        .step(
            Command::disrupts("systemctl reboot")
                .on(node)
                .when("if it still hangs although the path works and Ceph is healthy, once the node is drained"),
        );
    // CephFS also hangs without its MDS.
    let (ns, classes) = (&facts.cluster()?.ns, ceph_classes(facts)?);
    let class = |pvc: &Claim| classes.get(pvc.spec.storage_class_name.as_str());
    let filesystems: BTreeSet<_> =
        hung.iter().filter_map(|(_, (_, pvc))| class(pvc)?.parameters.get("fsName")).collect();
    let awaited = |mount: &Mount| if let MountState::WaitsForOsd(id) = mount.state { Some(id) } else { None };
    let osds: Option<Vec<i64>> =
        hung.iter().map(|(mount, (pod, _))| awaited(mount).filter(|_| pod.is_ready())).collect();
    // No pod confirms a hang, and the kernel does not say which CephFS mount a request belongs to.
    let (severity, summary) = match osds.as_deref() {
        Some(osds @ [first, ..]) => (
            if are_busy(facts, osds)? { Severity::Info } else { Severity::Warning },
            say!("a request from {} has waited for osd.{} for over 3 s", node, *first),
        ),
        _ => (Severity::Critical, say!("Ceph storage does not respond to {} on {}", name_some(&pods, 0), node)),
    };
    Ok(Some(
        Finding::new(severity, ObjectRef::node(node), summary, remedy)
            .also(pods)
            .also(filesystems.into_iter().map(|name| ObjectRef::new(kinds::FILESYSTEM, ns, name)))
            .at(hung.iter().filter_map(|(mount, _)| Some(Place::daemon("osd", awaited(mount)?))))
            .at(hung
                .iter()
                .map(|(_, (_, pvc))| claim_place(&pvc.metadata.namespace, &pvc.metadata.name))
                .chain([Place::node(node)]))
            .evidence(hung.iter().take(3).map(|(mount, _)| mounts::evidence(node, mount))),
    ))
}

/// Whether all these OSDs complete requests, slowly. A frozen or unreachable one reports an ordinary latency.
fn are_busy(facts: &Facts<'_>, osds: &[i64]) -> Result<bool, Gap> {
    let latencies = optional(facts.osd_latencies())?.unwrap_or_default();
    Ok(osds.iter().all(|id| latencies.iter().any(|it| it.id == *id && it.is_slow())))
}
