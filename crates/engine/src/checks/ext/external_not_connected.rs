use super::external;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, quote};
use crate::cluster::mon::ENDPOINTS;
use crate::cure::commands::import_again;
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::kube::{ConfigMap, condition};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::time;

check! {
    /// # What it finds
    /// An external CephCluster does not reach the phase Connected.
    ///
    /// # What it looks at
    /// The phase of a CephCluster with `spec.external.enable`, how long it has not been `Connected`, the ConfigMap
    /// `rook-ceph-mon-endpoints` in its namespace, and what the operator logs while it waits. The Secret
    /// `rook-ceph-mon` is never read.
    ///
    /// # Why it matters
    /// Until the operator finds the Secret and ConfigMap in the CephCluster's namespace, it neither connects nor
    /// configures CSI. It retries every minute and reports nothing more. `Connected` is the healthy final phase: an
    /// external cluster never becomes `Ready`.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster,configmap/rook-ceph-mon-endpoints,secret/rook-ceph-mon`
    ///
    /// # Fix
    /// Rerun the import in the CephCluster's namespace: the variables that `create-external-cluster-resources.py`
    /// printed on the provider, then `import-external-cluster.sh`; and apply `common-external.yaml` there.
    ///
    /// # References
    /// Rook: CRDs/Cluster/external-cluster; rook issue 7202.
    "EXT001" "external-not-connected" Ext,
    needs: [Discovery, CephClusters, OperatorPods, Objects, Logs],
    breaks: External,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = external(facts)?;
    let phase = cluster.status.phase.as_str();
    let connecting = condition(&cluster.status.conditions, "Connecting").and_then(|c| c.last_transition_time);
    let since = connecting.or(cluster.metadata.creation_timestamp);
    let is_leaving = cluster.metadata.deletion_timestamp.is_some();
    if phase == "Connected" || is_leaving || time::is_within(facts, since, time::RECOVERY) {
        return Ok(Answered::passed());
    }
    let ns = &cluster.metadata.namespace;
    let (endpoints, operator) = both(facts.object::<ConfigMap>(ns, ENDPOINTS), facts.operator_pods())?;
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let logs = facts.each(operator.iter().filter(|pod| pod.is_well()), |facts, pod| {
        facts.log(&pod.ns, &pod.name, "rook-ceph-operator")
    })?;
    let words = [
        "waiting for connection info of the external cluster",
        "invalid user health checker key",
        "unsupported external ceph version",
        "this must never happen",
    ];
    let said = logs.seen.iter().filter_map(|(pod, log)| quote(&pod.ns, &pod.name, "rook-ceph-operator", log, &words));
    let missing = endpoints.is_none_or(|map| map.data.get("data").is_none_or(String::is_empty));
    let phase = if phase.is_empty() { say!("not set") } else { say!("{}", phase) };
    let summary = if missing {
        say!("the external cluster is not connected (phase {}): ConfigMap {} is missing in {}", phase, ENDPOINTS, ns)
    } else {
        say!("the external cluster is not connected: its phase has been {} for a long time, not Connected", phase)
    };
    let said: Vec<Evidence> = said.collect();
    // The operator's message about the provider overrides the usual reason.
    let remedy = if said.is_empty() { Remedy::guided } else { Remedy::open };
    let remedy = remedy(say!(
        "import the connection into {}: Secret rook-ceph-mon and ConfigMap {} must both exist; rerun the import script with NAMESPACE={}, and apply common-external.yaml",
        ns,
        ENDPOINTS,
        ns
    ));
    let remedy = import_again(remedy, ns, None);
    let shown = missing.then(|| {
        let map = ObjectRef::new(kinds::CONFIG_MAP, ns, ENDPOINTS);
        Evidence::field(&map, "data.data", if endpoints.is_some() { "empty" } else { "the ConfigMap does not exist" })
    });
    let finding = Finding::critical(object.clone(), summary, remedy)
        .since(since)
        .evidence([Evidence::field(&object, "status.phase", phase.english())])
        .evidence(shown)
        .evidence(said);
    Ok(Answered::judged(vec![finding]).blind(logs.blind))
}
