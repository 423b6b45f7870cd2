use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::rook::operator::operator;
use crate::facts::{Facts, Gap, both};
use crate::objects::rook::CephCluster;
use crate::products::version::Minor;
use crate::products::version::minor;
use crate::products::{ceph, rook};
use crate::say;

check! {
    /// # What it finds
    /// This Rook release does not support the Kubernetes or Ceph version in use.
    ///
    /// # What it looks at
    /// The Rook version (the operator's image tag, 1.12 to 1.21) compared with the oldest Kubernetes (from the nodes'
    /// kubelets) and the oldest Ceph (the CephCluster's `status.version`) that its release notes support.
    ///
    /// From Rook 1.13 on, also the newest Kubernetes that the last patch release of that version supports. For a newer
    /// Kubernetes, upgrade Rook. It also says if Rook or Ceph is newer than this tool knows.
    ///
    /// # Why it matters
    /// This is informational: such a cluster works until it does not, and nobody tests it. It results from upgrading
    /// only Rook; the operator itself rejects a Ceph that is too old, and then makes no further changes.
    ///
    /// # Confirm by hand
    /// `kubectl get nodes`, `kubectl -n <operator-ns> get deploy rook-ceph-operator -o wide` and
    /// `kubectl -n <ns> get cephcluster -o jsonpath='{..status.version}'`.
    ///
    /// # Fix
    /// Bring Kubernetes or Ceph to a version that this Rook version supports, one minor version at a time, before the
    /// next Rook upgrade.
    ///
    /// # References
    /// Rook: release notes of v1.12.0 to v1.21.0, "Breaking Changes"; Getting-Started/Prerequisites, "Kubernetes Version";
    /// Upgrade/ceph-upgrade, "Supported Versions".
    "OPR009" "version-unsupported" Opr,
    needs: [Discovery, CephClusters, Operators, Nodes],
    breaks: Advised,
}

/// A release of Rook, and the oldest Kubernetes and Ceph that it supports.
const SUPPORTED: &[(Minor, Minor, Minor)] = &[
    ((1, 12), (1, 22), (16, 2)),
    ((1, 13), (1, 23), (17, 2)),
    ((1, 14), (1, 25), (17, 2)),
    ((1, 15), (1, 26), (17, 2)),
    ((1, 16), (1, 27), (18, 2)),
    ((1, 17), (1, 28), (18, 2)),
    ((1, 18), (1, 29), (18, 2)),
    ((1, 19), (1, 30), (19, 2)),
    ((1, 20), (1, 31), (19, 2)),
    ((1, 21), (1, 32), (19, 2)),
];

/// A release of Rook, and the newest Kubernetes that its last patch release supports. 1.12 names none.
const NEWEST_KUBERNETES: &[(Minor, Minor)] = &[
    ((1, 13), (1, 29)),
    ((1, 14), (1, 30)),
    ((1, 15), (1, 31)),
    ((1, 16), (1, 32)),
    ((1, 17), (1, 33)),
    ((1, 18), (1, 34)),
    ((1, 19), (1, 35)),
    ((1, 20), (1, 36)),
    ((1, 21), (1, 37)),
];

/// The first of these nodes, by name and kubelet version, whose Kubernetes is newer than this Rook supports; and the summary.
pub fn too_new<'n>(
    rook: &str,
    nodes: impl IntoIterator<Item = (&'n str, &'n str)>,
) -> Option<((&'n str, &'n str), Text)> {
    let release = minor(rook)?;
    let (_, newest) = NEWEST_KUBERNETES.iter().find(|(of, _)| *of == release)?;
    let node = nodes.into_iter().find(|(_, version)| minor(version).is_some_and(|version| version > *newest))?;
    let newest = format!("{}.{}", newest.0, newest.1);
    Some((node, say!("Rook {} supports Kubernetes up to {}; this cluster runs {}", rook, newest, node.1)))
}

/// The oldest Kubernetes and Ceph that this release of Rook supports; none if the release is not known.
pub fn needs(rook: &str) -> Option<(Minor, Minor)> {
    requirements(minor(rook)?)
}

/// The same by its minor version.
pub fn requirements(release: Minor) -> Option<(Minor, Minor)> {
    SUPPORTED.iter().find(|(of, ..)| release == *of).map(|(_, kubernetes, ceph)| (*kubernetes, *ceph))
}

/// The newest Rook that supports this Kubernetes; none if it is older than all of them want.
pub fn newest_for(kubernetes: &str) -> Option<Minor> {
    let version = minor(kubernetes)?;
    SUPPORTED.iter().rev().find(|(_, least, _)| version >= *least).map(|(rook, ..)| *rook)
}

/// Whether a version is known, and older than this one.
pub fn is_older(version: &str, than: Minor) -> bool {
    minor(version).is_some_and(|version| version < than)
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((cluster, operator), nodes) = both(both(facts.ceph_cluster(), operator(facts)), facts.nodes())?;
    let rook = operator.and_then(|operator| operator.image_tag());
    let mut findings = Vec::from_iter(newer_than_known(cluster, rook));
    let Some((rook, (kubernetes, ceph))) = rook.zip(rook.and_then(needs)) else {
        return Ok(Answered::judged(findings));
    };
    let versions = nodes.iter().filter_map(|node| Some((minor(&node.version)?, node)));
    let oldest = versions.min_by_key(|(version, _)| *version).filter(|(version, _)| *version < kubernetes);
    if let Some((_, node)) = oldest {
        let evidence = Evidence::field(&ObjectRef::node(&node.name), "status.nodeInfo.kubeletVersion", &node.version);
        findings.push(finding(cluster, rook, ("Kubernetes", &node.version, kubernetes), evidence));
    }
    if let Some(((node, version), summary)) = too_new(rook, nodes.iter().map(|it| (&*it.name, &*it.version))) {
        let evidence = Evidence::field(&ObjectRef::node(node), "status.nodeInfo.kubeletVersion", version);
        let remedy = Remedy::advice(say!("upgrade Rook before the next Kubernetes upgrade"));
        let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
        findings.push(Finding::info(object, summary, remedy).detail("kubernetes-too-new").evidence([evidence]));
    }
    let running = &cluster.status.version.version;
    if is_older(running, ceph) {
        let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
        let evidence = Evidence::field(&object, "status.version.version", running);
        findings.push(finding(cluster, rook, ("Ceph", running, ceph), evidence));
    }
    Ok(Answered::judged(findings))
}

fn newer_than_known(cluster: &CephCluster, rook: Option<&str>) -> Option<Finding> {
    let products = [("Rook", rook, rook::NEWEST), ("Ceph", Some(&*cluster.status.version.version), ceph::NEWEST)];
    let (product, running, known) = products.into_iter().find_map(|(product, running, known)| {
        (minor(running?)? > (known.0, known.1)).then_some((product, running?, known))
    })?;
    let summary = say!(
        "{} {} is newer than this tool, which knows {}: its advice may be outdated",
        product,
        running,
        format!("{}.{}", known.0, known.1)
    );
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let evidence = Evidence::field(&object, format!("{product} version"), running);
    let remedy = Remedy::advice(say!("upgrade this tool"));
    Some(Finding::info(object, summary, remedy).detail("newer-than-known").evidence([evidence]))
}

fn finding(cluster: &CephCluster, rook: &str, of: (&'static str, &str, Minor), evidence: Evidence) -> Finding {
    let (what, running, (major, minor)) = of;
    let least = format!("{major}.{minor}");
    let summary = say!("Rook {} supports {} {} and later; this cluster runs {}", rook, what, least, running);
    let remedy = Remedy::advice(say!("upgrade {} to {} or later before the next Rook upgrade", what, least));
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    Finding::info(object, summary, remedy).detail(what.to_lowercase()).evidence([evidence])
}
