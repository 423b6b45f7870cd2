//! Commands that remedies print for Ceph and the CephCluster.

use crate::facts::{Cluster, Facts, Gap, Settled};
use crate::shell::{Command, quoted};

/// A command for Ceph that can be pasted: through the operator, which needs no toolbox.
pub fn ceph_command(cluster: &Cluster, words: &str) -> String {
    tool_command(cluster, &format!("ceph {words}"))
}

/// The same for a tool that talks to OSDs, such as `rados` and `rbd`. With Multus only the mgr's container `cmd-proxy` is on
/// their network; from the operator such a command hangs.
pub(crate) fn data_command(facts: &Facts<'_>, words: &str) -> Result<String, Gap> {
    let cluster = facts.cluster()?;
    let on_multus = facts.ceph_cluster().settled()?.is_ok_and(|object| object.spec.network.provider == "multus");
    if on_multus && !cluster.external {
        return Ok(format!("kubectl -n {} exec deploy/rook-ceph-mgr-a -c cmd-proxy -- {words}", cluster.ns));
    }
    Ok(tool_command(cluster, words))
}

/// A command that merges these fields into the specification of the CephCluster.
pub(crate) fn patch_cluster(cluster: &Cluster, spec: &str) -> String {
    format!(r#"kubectl -n {} patch cephcluster {} --type merge -p '{{"spec":{{{spec}}}}}'"#, cluster.ns, cluster.name)
}

/// A command that applies a JSON patch to the CephCluster.
pub(crate) fn patch_cluster_json(cluster: &Cluster, patch: &serde_json::Value) -> String {
    format!(
        "kubectl -n {} patch cephcluster {} --type json -p {}",
        cluster.ns,
        cluster.name,
        quoted(&patch.to_string())
    )
}

/// For a change of the CephCluster that only a person can write.
pub(crate) fn edit_cluster(cluster: &Cluster) -> Command {
    Command::changes(format!("kubectl -n {} edit cephcluster {}", cluster.ns, cluster.name))
}

fn tool_command(cluster: &Cluster, words: &str) -> String {
    let Cluster { ns, operator_ns, external, .. } = cluster;
    if *external {
        return words.to_owned();
    }
    format!("kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- {words} --conf=/var/lib/rook/{ns}/{ns}.config")
}
