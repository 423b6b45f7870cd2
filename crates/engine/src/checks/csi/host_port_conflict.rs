pub mod clash;
mod moved;
pub mod ports;

use serde_json::json;

use self::clash::Clash;
use self::ports::{Clashes, clashes, free};
use crate::check;
use crate::check::{Answered, Finding, Remedy};
use crate::cluster::rook::operator::{configure, rook_version};
use crate::cure::net::free_port;
use crate::facts::{Facts, Gap};
use crate::products::version::Version;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A CSI pod or Ceph daemon needs the same host port as another workload.
    ///
    /// # What it looks at
    /// The same ports as CSI004: those that CSI pods on the host network use, by template and by node, and, if the
    /// cluster is on the host network, those of its monitors (3300, 6789), mgr (9283, 8443) and object gateways,
    /// compared with each other and with DaemonSets in all namespaces. This check covers every conflict that involves
    /// no CSI-Addons sidecar: `liveness-prometheus` metrics (9080, 9081, 9090, 9091), or an unrelated workload.
    /// `diagnose --only CSI005 -v` prints the port map. If no template explains a lost port, its socket on the node is followed
    /// to the process, and to the pod or unit of that.
    ///
    /// # Why it matters
    /// Metrics ports appear only in arguments, so the scheduler does not see them: the second listener on a node
    /// crash-loops, its pod is never Ready, and a rollout of the driver hangs. Volumes keep working, unless the port is
    /// declared; then a pod stays Pending and its work is not done.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> logs <pod> -c liveness-prometheus --previous` shows `bind: address already in use`; on the
    /// node, `ss -ltnp 'sport = :9081'` shows which process holds the port.
    ///
    /// # Fix
    /// Where a Driver or the OperatorConfig has chosen the port, `fix` gives the driver that lost it another.
    /// Each of these changes replaces the node plugins, and ceph-fuse and rbd-nbd mounts die with them: stop the pods
    /// that use such mounts first. A ceph-csi-operator Driver has one metrics port for both its node plugin and its
    /// controller plugin. Rook 1.18.2 put both on the host network, and Rook 1.18.3 stopped setting `liveness`:
    /// upgrade. From 1.20 on, the administrator manages the Drivers: remove `liveness` from them. In the classic
    /// layout, turn `CSI_ENABLE_LIVENESS` off, or, if an unrelated workload holds the port, give the metrics another
    /// one (`CSI_RBD_LIVENESS_METRICS_PORT`, `CSI_CEPHFS_LIVENESS_METRICS_PORT`).
    ///
    /// # References
    /// rook issue 16473 and commit 46c7d2cc; ceph-csi-operator issue 319.
    "CSI005" "host-port-conflict" Csi,
    needs: [Discovery, CephClusters, MonPods, MgrPods, RgwPods, MonDeployments, CsiDeployments, DaemonSets, CsiPods, Operators, PodTables, Objects, Logs],
    breaks: Ports,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let found = clashes(facts)?;
    let ns = &facts.cluster()?.operator_ns;
    let mut findings = Vec::new();
    for clash in found.clashes.iter().filter(|clash| !clash.is_csi_addons()) {
        if let Some(culprit) = moved::culprit(facts, clash, &found)? {
            let finding = clash.finding(culprit.remedy()).map(|it| it.evidence([culprit.evidence()]));
            let set_by = say!("{} sets it in {}", culprit.object, culprit.field);
            findings.extend(
                finding
                    .map(|it| Finding { summary: it.summary.clone().extended(|it| say!("{}; {}", it, set_by)), ..it }),
            );
            continue;
        }
        let remedy = match facts.is_without_rook() {
            true => without_rook(clash, &found),
            false => remedy(ns, clash, &found, rook_version(facts)?),
        };
        findings.extend(clash.finding(remedy));
    }
    Ok(Answered::judged(findings).blind(found.blind))
}

/// For standalone drivers, the ports are set in the chart or the manifests.
fn without_rook(clash: &Clash<'_>, found: &Clashes<'_>) -> Remedy {
    let port = free(&found.taken).next().unwrap_or_default();
    let remedy = Remedy::proved(say!(
        "move the driver's metrics from port {} to another, such as {}, which no pod template on the host network uses: set httpMetrics.containerPort under nodeplugin or provisioner in its Helm values, or --metricsport in the manifests. Or find what else is using port {} (`ss -ltnp` on the node shows the process), and free it. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
        clash.port,
        port,
        clash.port
    ));
    on_host(clash, remedy)
}

/// Adds the look at who holds the port outside of Kubernetes, which no API shows.
fn on_host(clash: &Clash<'_>, remedy: Remedy) -> Remedy {
    remedy.step(Command::reads(format!("ss -ltnp 'sport = :{}'", clash.port)).on(first_node(clash)))
}

fn first_node(clash: &Clash<'_>) -> String {
    clash.nodes().pop_first().unwrap_or_else(|| "the node".to_owned())
}

fn remedy(ns: &str, clash: &Clash<'_>, found: &Clashes<'_>, version: Option<Version>) -> Remedy {
    if let Some(remedy) = other_metrics_port(ns, clash, found, version) {
        return remedy;
    }
    if let Some(owner) = &clash.owner {
        return free_port(owner);
    }
    if clash.is_foreign() {
        let remedy = Remedy::proved(say!(
            "find what is using port {} (`ss -ltnp` on the node shows the process), and move one of the two to another port",
            clash.port
        ));
        return clash.edit_strangers(on_host(clash, remedy));
    }
    if clash.is_of_csi_operator() {
        return clash.without_liveness(ns, version);
    }
    Remedy::proved(say!(
        "disable the liveness metrics: in this layout a driver's node plugin and provisioner use the same port, so they cannot share a host. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first"
    ))
    .step(configure(ns, json!({"CSI_ENABLE_LIVENESS": "false"})))
}

/// A driver of the classic layout that is in the way of something else than itself can have another port for its
/// metrics. That replaces its node plugins, which is for a person to time.
fn other_metrics_port(ns: &str, clash: &Clash<'_>, found: &Clashes<'_>, version: Option<Version>) -> Option<Remedy> {
    let metrics = clash.listeners.iter().filter(|listener| listener.container == "liveness-prometheus");
    let plugins: Vec<_> = metrics.filter_map(|listener| listener.plugin).collect();
    let [plugin] = plugins.as_slice() else { return None };
    let key = match () {
        () if version.is_some_and(|version| version >= (1, 20, 0)) || plugin.is_of_csi_operator() => return None,
        () if plugin.is_of_family("rbd") => "CSI_RBD_LIVENESS_METRICS_PORT",
        () if plugin.is_of_family("cephfs") => "CSI_CEPHFS_LIVENESS_METRICS_PORT",
        () => return None,
    };
    let port = free(&found.taken).next()?;
    let remedy = Remedy::proved(say!(
        "find what is using port {} (`ss -ltnp` on the node shows the process), and move one of the two to another port: the metrics of {} can use {}, which no template on the host network uses. Rook then replaces its pods node by node; ceph-fuse or rbd-nbd mounts there must be remounted, so pick a suitable time",
        clash.port,
        plugin.driver(),
        port
    ));
    Some(on_host(clash, remedy).step(configure(ns, json!({key: port.to_string()}))))
}
