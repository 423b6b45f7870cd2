use super::claim_place;
use super::support::mounts;
use crate::activity::{Replaced, recovering};
use crate::check;
use crate::check::{Answered, Finding, ObjectRef, Place, Remedy, Severity};
use crate::checks::common::findings::name_some;
use crate::facts::query::{Mount, MountState};
use crate::facts::{Facts, Gap, Why};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it looks at
    /// Whether each mounted Ceph volume answers statfs within three seconds, from the CSI node plugin on up to eight nodes. Where
    /// debugfs is mounted, also whether a kernel client has had the same OSD request open for that long.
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
    needs: [Operators, Nodes, Claims, StorageClasses, Attachments, CsiPods, CsiDeployments, DaemonSets, Objects],
    shows: Mounted,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let mut nodes = mounts::sample(facts)?;
    // An older bundle lacks the inspection, and an image may lack its programs. The report then lists it as not verified.
    let is_partial = !nodes.blind.is_empty();
    nodes.blind.retain(|it| matches!(it.why, Why::Timeout | Why::Deadline));
    let mut findings = Vec::new();
    for (node, mounts) in &nodes.seen {
        if let Some(finding) = finding(facts, node, mounts)? {
            // I/O pauses while an OSD or an MDS is replaced.
            findings.push(if Replaced::read(&facts.fresh())?.is_under_way() { recovering(finding) } else { finding });
        }
    }
    if findings.is_empty()
        && nodes.blind.is_empty()
        && (is_partial || nodes.seen.iter().all(|(_, mounts)| mounts.is_empty()))
    {
        return Ok(Answered::NotApplicable("no volume is mounted, or a node's mounts cannot be inspected"));
    }
    Ok(Answered::judged(findings).blind(nodes.blind))
}

fn finding(facts: &Facts<'_>, node: &str, mounts: &[Mount]) -> Result<Option<Finding>, Gap> {
    let hung = mounts.iter().filter(|it| mounts::hangs(it));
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
    let summary = say!("the Ceph volume of {} does not respond on {}", name_some(&pods, 0), node);
    // A busy disk can take that long for one request.
    let may_be_slow =
        hung.iter().all(|(mount, (pod, _))| pod.is_ready() && matches!(mount.state, MountState::WaitsForOsd(_)));
    Ok(Some(
        Finding::new(
            if may_be_slow { Severity::Warning } else { Severity::Critical },
            ObjectRef::node(node),
            summary,
            remedy,
        )
        .also(pods)
        .at(hung.iter().filter_map(|(mount, _)| match mount.state {
            MountState::WaitsForOsd(id) => Some(Place::daemon("osd", id)),
            _ => None,
        }))
        .at(hung
            .iter()
            .map(|(_, (_, pvc))| claim_place(&pvc.metadata.namespace, &pvc.metadata.name))
            .chain([Place::node(node)]))
        .evidence(hung.iter().take(3).map(|(mount, _)| mounts::evidence(node, mount))),
    ))
}
