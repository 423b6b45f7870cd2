//! Commands that remedies print for Ceph and the CephCluster.

use crate::check::Remedy;
use crate::facts::{Cluster, Facts, Gap, Settled};
use crate::objects::kube::StorageClass;
use crate::shell::{Command, quoted};

/// The script that exports the settings of an external cluster.
pub(crate) const EXPORT: &str = "python3 create-external-cluster-resources.py";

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

/// Adds the two import steps: the provider's output, and the script that creates Secrets from it.
pub(crate) fn import_again(remedy: Remedy, ns: &str, class: Option<&StorageClass>) -> Remedy {
    let pool = class.filter(|class| !class.parameters.contains_key("fsName")).and_then(|it| it.parameters.get("pool"));
    let pool = pool.map_or("<pool>".to_owned(), |pool| quoted(pool));
    let export = format!("{EXPORT} --rbd-data-pool-name {pool} --namespace {ns} --format bash");
    remedy
        .step(Command::changes(export).on_external_ceph().when("with the flags of the first import"))
        .step(Command::changes(". import-external-cluster.sh").when("here, after pasting what that prints"))
}
