use std::collections::{BTreeMap, BTreeSet};

use super::{dotted, image_of, others};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::names::{grouped, list};
use crate::cluster::rook::images::{running, tag};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::Pod;
use crate::objects::rook::CephCluster;
use crate::operation::Resource;
use crate::products::version::parse_version;
use crate::say;

check! {
    /// # What it finds
    /// The Ceph image tag is not pinned, so nodes may run different builds.
    ///
    /// # What it looks at
    /// The tag of `spec.cephVersion.image`: one that moves with each release (`latest`, `v19`, `v19.2`, or none),
    /// without a digest. In that case, and if daemons run several versions although all Deployments have that same
    /// image, the digests (`imageID`) of some running daemons, one per node, up to sixteen.
    ///
    /// # Why it matters
    /// Rook sees no change when the registry moves a tag, and each node pulls it on a different day. Daemons in one
    /// cluster then run different builds, a restart upgrades a daemon without any of Rook's pre-upgrade checks, and
    /// nothing in the spec shows it.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pods -l rook_cluster=<ns> -o jsonpath='{range .items[*]}{.status.containerStatuses[0].imageID}{"\n"}{end}' | sort | uniq -c`.
    ///
    /// # Fix
    /// Set a full version in `spec.cephVersion.image` (`v19.2.3`, or one with its build date), no older than what is
    /// running. The operator then moves all daemons to it, with its checks.
    ///
    /// # References
    /// Rook: Upgrade/ceph-upgrade, "Ceph images".
    "IMG007" "moving-tag" Img,
    needs: [Discovery, CephClusters, DaemonDeployments, MonPods, MgrPods, OsdPods, Objects],
    breaks: Release,
}

const SAMPLE: usize = 16;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.cluster()?.external {
        return Ok(Answered::NotApplicable("an external cluster's daemons run elsewhere"));
    }
    let (cluster, rows) = both(facts.ceph_cluster(), facts.daemon_deployments())?;
    let image = &cluster.spec.ceph_version.image;
    let versions = running(cluster).len();
    let is_moving = moves(image);
    // A full version tag can be re-pushed too; then only the versions show it.
    let is_mixed = versions > 1 && !image.contains('@') && others(rows, cluster).is_empty();
    if !is_moving && !is_mixed {
        return Ok(Answered::passed());
    }
    let (mons, (mgrs, osds)) = both(facts.mon_pods(), both(facts.mgr_pods(), facts.osd_pods()))?;
    let pods = facts.each(sample(mons.iter().chain(mgrs).chain(osds)), |facts, row| facts.pod(&row.ns, &row.name))?;
    let builds = builds(pods.seen.iter().map(|(_, pod)| *pod), image);
    // Several digests of one release may also be nodes of several architectures.
    let severity = if builds.len() > 1 && versions > 1 { Severity::Warning } else { Severity::Info };
    let finding = (is_moving || builds.len() > 1).then(|| finding(cluster, severity, &builds));
    Ok(Answered::judged(finding.into_iter().collect()).blind(pods.blind))
}

/// Whether a registry moves this tag with each release.
fn moves(image: &str) -> bool {
    if image.is_empty() || image.contains('@') {
        return false;
    }
    let Some(tag) = tag(image) else { return true };
    let numbers = tag.strip_prefix('v').unwrap_or(tag);
    let is_short = numbers.split('.').all(|part| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit()));
    tag == "latest" || (is_short && parse_version(tag).is_none())
}

/// One running pod of each node, in the order of nodes, with as many daemons as there is room for.
fn sample<'r>(rows: impl Iterator<Item = &'r PodRow>) -> Vec<&'r PodRow> {
    let nodes = grouped(rows.filter(|row| row.is_well() && !row.node.is_empty()).map(|row| (&row.node, row)));
    nodes.values().map(|rows| rows[0]).take(SAMPLE).collect()
}

/// The digests that run under this image, and the pods that run them.
fn builds<'p>(pods: impl Iterator<Item = &'p Pod>, image: &str) -> BTreeMap<&'p str, Vec<&'p Pod>> {
    let mut builds: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
    for pod in pods {
        let ours = pod.containers().filter(|(container, _)| container.image == image);
        let digests = ours.filter_map(|(_, status)| status?.image_id.split_once('@'));
        for digest in digests.map(|(_, digest)| digest).collect::<BTreeSet<_>>() {
            builds.entry(digest).or_default().push(pod);
        }
    }
    builds
}

fn finding(cluster: &CephCluster, severity: Severity, builds: &BTreeMap<&str, Vec<&Pod>>) -> Finding {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let image = &cluster.spec.ceph_version.image;
    let runs = list(running(cluster).into_iter().map(dotted));
    let summary = match (builds.len(), severity) {
        (0 | 1, _) => {
            say!(
                "image {} is a floating tag that moves with each release: the next restart on a new node may upgrade Ceph",
                image
            )
        }
        (count, Severity::Info) => {
            say!("{} resolves to {} builds, all of {} (or the nodes have different architectures)", image, count, runs)
        }
        (count, _) => say!("{} resolves to {} builds: daemons run {} under one image", image, count, runs),
    };
    let (ns, name) = (&cluster.metadata.namespace, &cluster.metadata.name);
    let remedy = Remedy::advice(match running(cluster).last() {
        Some(newest) => say!(
            "pin a full version in spec.cephVersion.image (v{} or later); the operator then moves every daemon to it",
            dotted(*newest)
        ),
        None => say!("pin a full version in spec.cephVersion.image; the operator then moves every daemon to it. Never go below the Ceph version that is running"),
    })
    .step(Mutation::OpenEditor(Object::of(Resource::CephCluster, ns, name)).into());
    let pods = builds.iter().map(|(digest, pods)| {
        let on: BTreeSet<&str> = pods.iter().map(|pod| pod.spec.node_name.as_str()).collect();
        let on = list(on.into_iter().take(6));
        let pod = pods.first().map_or_else(|| object.clone(), |pod| ObjectRef::pod(pod));
        Evidence::field(&pod, "status.containerStatuses[].imageID", format!("{digest} on {on}"))
    });
    Finding::new(severity, object.clone(), summary, remedy).evidence([image_of(cluster)]).evidence(pods)
}

#[cfg(test)]
mod tests {
    use super::moves;

    #[test]
    fn tags_that_move_are_told_from_releases() {
        for (image, expected) in [
            ("quay.io/ceph/ceph:v19", true),
            ("quay.io/ceph/ceph:v19.2", true),
            ("quay.io/ceph/ceph:latest", true),
            ("registry:5000/ceph/ceph", true),
            ("quay.io/ceph/ceph:v19.2.3", false),
            ("quay.io/ceph/ceph:v19.2.3-20250717", false),
            ("quay.io/ceph/ceph:v19@sha256:00", false),
            ("registry/ceph:our-build", false),
            ("", false),
        ] {
            assert_eq!(moves(image), expected, "{image}");
        }
    }
}
