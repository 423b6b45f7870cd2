use super::api_server;
use crate::check;
use crate::check::{Answered, Evidence, Finding, Remedy, Text};
use crate::cluster::csi::standalone_csi::installations;
use crate::facts::{Facts, Gap, Select, both, kinds};
use crate::lang::listed;
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Neither Rook's CRD nor its operator exists; the context may be wrong.
    ///
    /// # What it looks at
    /// Whether the API server serves `cephclusters.ceph.rook.io`, and whether any namespace has a Deployment named
    /// `rook-ceph-operator`: manifests and charts label it differently. If a CephCluster exists, a missing operator is
    /// covered by OPR001. If ceph-csi was installed without Rook, its drivers are diagnosed instead.
    ///
    /// # Why it matters
    /// With both missing there is nothing here for this tool to diagnose: most often the context is wrong.
    ///
    /// # Confirm by hand
    /// `kubectl get crd cephclusters.ceph.rook.io` and
    /// `kubectl get deployments -A --field-selector metadata.name=rook-ceph-operator`.
    ///
    /// # Fix
    /// Choose the right context, or install Rook.
    ///
    /// # References
    /// Rook: Getting-Started/quickstart, "Deploy the Rook Operator".
    "ACC003" "rook-not-installed" Access,
    needs: [Discovery, CephClusters, Operators, DaemonSets, Objects],
    breaks: OperatorMay,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.is_without_rook() {
        return Ok(Answered::NotApplicable("only the ceph-csi drivers are installed, for a Ceph cluster elsewhere"));
    }
    if !facts.installed(kinds::CEPH_CLUSTER)? {
        let summary = say!("Rook is not installed: the API server does not serve cephclusters.ceph.rook.io");
        return Ok(Answered::judged(vec![finding(facts, summary, "cephclusters.ceph.rook.io is absent")?]));
    }
    let (clusters, operators) = both(facts.ceph_clusters(), facts.operators())?;
    // Only the cluster-wide list covers the other namespaces, and it may be denied.
    let is_there = !clusters.is_empty() || !operators.is_empty();
    if is_there || !facts.list::<CephCluster>(None, Select::all())?.is_empty() {
        return Ok(Answered::passed());
    }
    let summary = say!("Rook's CRDs exist, but there is no operator and no CephCluster in any namespace");
    Ok(Answered::judged(vec![finding(facts, summary, "no Deployment rook-ceph-operator, no CephCluster")?]))
}

fn finding(facts: &Facts<'_>, summary: Text, excerpt: &str) -> Result<Finding, Gap> {
    let object = api_server();
    // Drivers without Rook are no fault, so it has to be known whether there are any.
    let drivers = installations(facts)?;
    let advice = if drivers.is_empty() {
        say!("check that this is the right cluster; if it is, install Rook")
    } else {
        say!(
            "ceph-csi is installed without Rook in {}: pass such a namespace with -n, and omit --cluster-name",
            listed(drivers.into_keys())
        )
    };
    let remedy = Remedy::advice(advice).step(Command::reads("kubectl config current-context"));
    let evidence = Evidence::field(&object, "discovery", excerpt);
    Ok(Finding::warning(object, summary, remedy).evidence([evidence]))
}
