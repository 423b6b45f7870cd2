use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::kube::Deployment;
use crate::objects::rook::CephCluster;
use crate::say;
use crate::time;

check! {
    /// # What it finds
    /// A Rook operator is installed, but there is no CephCluster.
    ///
    /// # What it looks at
    /// A Rook operator without any CephCluster, in all namespaces or in the requested one.
    ///
    /// # Why it matters
    /// The operator deploys nothing until a CephCluster exists. If you expect one, it was created in another cluster,
    /// rejected by the API server, or deleted.
    ///
    /// # Confirm by hand
    /// `kubectl get cephclusters -A`.
    ///
    /// # Fix
    /// Create the CephCluster, or look in the right namespace or context. A cluster whose namespace was deleted can be
    /// recovered as long as its disks and `dataDirHostPath` are intact, which is not observable from the API: on a
    /// monitor's host, the files `<ns>/*.config` and `<ns>/client.admin.keyring` under that path contain what must be
    /// restored to the Secret `rook-ceph-mon` and the ConfigMap `rook-ceph-mon-endpoints` before the operator starts.
    ///
    /// # References
    /// Rook: Getting-Started/quickstart, "Create a Ceph Cluster"; CRDs/Cluster/ceph-cluster-crd.
    /// Troubleshooting/disaster-recovery, "Restoring the Rook cluster after the Rook namespace is deleted".
    "ACC004" "cephcluster-missing" Access,
    needs: [Discovery, CephClusters, Operators, Objects],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.is_without_rook() {
        return Ok(Answered::NotApplicable("only the ceph-csi drivers are installed, for a Ceph cluster elsewhere"));
    }
    let (clusters, operators) = both(facts.ceph_clusters(), facts.operators())?;
    if !clusters.is_empty() {
        return Ok(Answered::passed());
    }
    let Some(operator) = operators.first() else {
        return Ok(Answered::NotApplicable("there is no Rook operator"));
    };
    let object = ObjectRef::of::<Deployment>(&operator.metadata);
    let ns = &operator.metadata.namespace;
    // Only the cluster-wide list covers the other namespaces, and it may be denied.
    let everywhere = facts.list::<CephCluster>(None, Select::all())?;
    let summary = match everywhere.first() {
        Some(other) => {
            say!("there is no CephCluster in this namespace, but there is one in {}", other.metadata.namespace)
        }
        None => say!("there is no CephCluster in any namespace; the operator runs in {}", ns),
    };
    let remedy = Remedy::advice(say!("create a CephCluster, or choose the namespace or context that has one"));
    let evidence = Evidence::field(&object, "metadata.name", "an operator, and no CephCluster");
    let young = time::is_within(facts, operator.metadata.creation_timestamp, time::RECONCILE);
    let severity = if young { Severity::Info } else { Severity::Warning };
    Ok(Answered::judged(vec![Finding::new(severity, object, summary, remedy).evidence([evidence])]))
}
