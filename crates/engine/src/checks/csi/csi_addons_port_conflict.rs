use serde_json::{Value, json};

use super::host_port_conflict::clash::Clash;
use super::host_port_conflict::ports::takers;
use super::host_port_conflict::ports::{Clashes, clashes, free};
use crate::check;
use crate::check::{Answered, Remedy};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::rook::operator::{OPERATOR_CONFIG, configure, rook_version};
use crate::facts::{Facts, Gap, both, optional};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::kube::ConfigMap;
use crate::products::version::Version;
use crate::say;
use crate::shell::Command;

const ENABLE: &str = "CSI_ENABLE_CSIADDONS";

check! {
    /// # What it finds
    /// A CSI-Addons sidecar needs the same host port as another pod.
    ///
    /// # What it looks at
    /// The ports that CSI pods on the host network use (declared ports, `--controller-port=`, `--metricsport=`), which
    /// nodes their pods share, the scheduler's `didn't have free ports for the requested pod ports`, and `bind: address
    /// already in use` in the log of a crashing listener. This check covers conflicts in which either side is a
    /// CSI-Addons sidecar.
    ///
    /// # Why it matters
    /// With `ROOK_ENFORCE_HOST_NETWORK` and CSI-Addons, the node plugin and both provisioners need port 9070 on the
    /// same hosts. Whichever comes second stays Pending: if it is a provisioner, nothing can be created, deleted,
    /// resized or attached; if it is the node plugin, nothing can be mounted on that node. If the ports are not
    /// declared, the sidecar crashes instead, which affects only CSI-Addons.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pending pod>`, `kubectl -n <ns> logs <pod> -c csi-addons --previous`,
    /// and on the node `ss -ltnp 'sport = :9070'`.
    ///
    /// # Fix
    /// From Rook v1.16.5 and v1.17.0 on, `CSIADDONS_RBD_PROVISIONER_PORT` and `CSIADDONS_CEPHFS_PROVISIONER_PORT` in
    /// `rook-ceph-operator-config` move the provisioners to other ports; the default is still 9070, so an upgrade alone
    /// does not help. The operator reads them at startup, so restart it; `kubectl rookdoctor fix CSI004` does both and
    /// waits until the provisioners have moved. Older versions do not support these keys; Rook 1.20 dropped this
    /// layout. With the ceph-csi-operator in Rook 1.18 and later, the ports are constants that already differ.
    ///
    /// # References
    /// rook issue 15432 and pull request 15433; `findCSIChange` in Rook's pkg/operator/ceph/csi/predicate.go (what
    /// wakes the operator); ceph-csi-operator pull request 194 and commit bca85a92.
    "CSI004" "csi-addons-port-conflict" Csi,
    needs: [Discovery, CephClusters, MonPods, MgrPods, RgwPods, MonDeployments, CsiDeployments, DaemonSets, CsiPods, Operators, PodTables, Objects, Logs],
    breaks: Ports,
    cures: MoveCsiAddonsPorts,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let found = clashes(facts)?;
    let mut findings = Vec::new();
    for clash in found.clashes.iter().filter(|clash| clash.is_csi_addons()) {
        findings.extend(clash.finding(remedy(facts, clash, &found)?));
    }
    Ok(Answered::judged(findings).blind(found.blind))
}

fn remedy(facts: &Facts<'_>, clash: &Clash<'_>, found: &Clashes<'_>) -> Result<Remedy, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let version = rook_version(facts)?;
    if clash.is_of_csi_operator() {
        let remedy = of_csi_operator(ns, clash, version);
        let apart = clash.room_apart(facts)?.map(|it| say!("{}. {}", remedy.summary, it));
        return Ok(Remedy { summary: apart.unwrap_or(remedy.summary), ..remedy });
    }
    let mut free = free(&found.taken);
    let [rbd, cephfs] = [(); 2].map(|()| free.next().unwrap_or(9071));
    let mut ports = json!({"CSIADDONS_RBD_PROVISIONER_PORT": rbd.to_string(), "CSIADDONS_CEPHFS_PROVISIONER_PORT": cephfs.to_string()});
    let set_ports = configure(ns, ports.clone());
    ports[ENABLE] = "true".into();
    let set_ports_again = configure(ns, ports);
    let switch_off = configure(ns, json!({ENABLE: "false"}));
    Ok(match version {
        Some(version) if version >= (1, 20, 0) => Remedy::proved(say!("check that the ceph-csi-operator serves the drivers of this layout: as of v1.20, Rook neither manages them nor reads the CSI keys in rook-ceph-operator-config").then_interrupting(say!("ceph-fuse and rbd-nbd mounts die with their node plugin, so drain a node first if it has any"), say!("Then remove this layout's Deployments and DaemonSets")))
        .step(remove_classic(ns, clash).when("when the new plugins are Ready")),
        Some(version) if knows_ports(version) && clash.ends_without_provisioners() => own_ports(facts, clash, found)?,
        Some(version) if knows_ports(version) => roll_out(
            Remedy::proved(say!(
                "move the other listener to another port, or move all CSI-Addons sidecars (CSIADDONS_PORT, then the provisioners with their own keys), which also replaces the node plugins; {} and {} are free. Moving only the provisioners does not help. The operator rolls it out within a minute. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
                rbd,
                cephfs
            ))
            .step(configure(ns, json!({"CSIADDONS_PORT": rbd.to_string()}))),
            ns,
        ),
        Some((major, minor, patch)) => Remedy::proved(say!(
            "disable CSI-Addons if it is not needed. Stop the pods that use ceph-fuse or rbd-nbd mounts first. To keep CSI-Addons, upgrade Rook to v1.16.5, v1.17.0 or later: {} does not support CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT. Then set them to {} and {}",
            format!("v{major}.{minor}.{patch}"),
            rbd,
            cephfs
        ))
        .step(switch_off)
        .step(set_ports_again.when("after the upgrade")),
        None => roll_out(Remedy::proved(say!(
            "on Rook v1.16.5, v1.17.0 or later, set CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT to free ports, {} and {}; on an older version, upgrade first, or disable CSI-Addons (CSI_ENABLE_CSIADDONS) until then. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
            rbd,
            cephfs
        ))
        .step(set_ports), ns),
    })
}

/// Moves only the provisioners of the clash. A free port that is set already stays: the operator has not read it yet.
fn own_ports(facts: &Facts<'_>, clash: &Clash<'_>, found: &Clashes<'_>) -> Result<Remedy, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let (config, plugins) = both(optional(facts.fresh().object::<ConfigMap>(ns, OPERATOR_CONFIG)), plugins(facts))?;
    let mut keys = Vec::from_iter(clash.provisioners().filter_map(|it| port_key(&it.metadata.name)));
    keys.sort_by_key(|key| !key.contains("RBD"));
    let (mut taken, mut ports) = (found.taken.clone(), Vec::new());
    // The clash was looked for only among the DaemonSets, and in Rook's namespaces.
    let others = optional(takers(&facts.fresh()))?.into_iter().flat_map(|(all, _)| all);
    taken.extend(others.map(|it| it.port));
    for key in keys {
        let set = config.flatten().and_then(|it| it.data.get(key)?.parse().ok());
        let port = set.filter(|it| *it != clash.port && !taken.contains(it)).or_else(|| free(&taken).next());
        taken.extend(port);
        ports.extend(port.map(|it| (key, it.to_string())));
    }
    let summary = say!(
        "give the provisioners their own CSI-Addons ports, {}, which no template on the host network uses; the default is 9070 in every version. The operator rolls it out within a minute",
        listed(ports.iter().map(|(_, port)| port))
    );
    let remedy = roll_out(Remedy::proved(summary).step(configure(ns, Value::from_iter(ports))), ns);
    Ok(match plugins.iter().any(Plugin::is_of_csi_operator) {
        true => remedy.by_hand(say!(
            "the ceph-csi-operator also manages drivers here, so Rook no longer manages these workloads: see CSI018"
        )),
        false => remedy.auto(),
    })
}

fn remove_classic(ns: &str, clash: &Clash<'_>) -> Command {
    let classic = clash.plugins().filter(|plugin| !plugin.is_of_csi_operator());
    let names: Vec<String> =
        classic.map(|it| format!("{}/{}", it.kind.kind.to_lowercase(), it.metadata.name)).collect();
    Command::disrupts(format!("kubectl -n {ns} delete {}", names.join(" "))).with_hazard(Hazard::StopIo)
}

/// Any change to its ConfigMap makes the operator redeploy CSI (`pkg/operator/ceph/csi/predicate.go`); only a removed key
/// needs a restart, because the operator keeps its last value.
fn roll_out(remedy: Remedy, ns: &str) -> Remedy {
    ["csi-rbdplugin-provisioner", "csi-cephfsplugin-provisioner"].into_iter().fold(remedy, |remedy, name| {
        remedy.step(Command::reads(format!("kubectl -n {ns} rollout status deployment {name} --timeout=10m")))
    })
}

/// PR 15433 is in 1.17.0 and was rolled back to 1.16.5.
fn knows_ports(version: Version) -> bool {
    version >= (1, 16, 5)
}

/// The key of the operator's settings for the CSI-Addons port of a provisioner of the classic layout.
pub fn port_key(deployment: &str) -> Option<&'static str> {
    match deployment {
        "csi-rbdplugin-provisioner" => Some("CSIADDONS_RBD_PROVISIONER_PORT"),
        "csi-cephfsplugin-provisioner" => Some("CSIADDONS_CEPHFS_PROVISIONER_PORT"),
        _ => None,
    }
}

/// In this layout the ports are constants: 9070 (rbd), 9080 (cephfs) and 9071 (nodes) since version 0.3.
fn of_csi_operator(ns: &str, clash: &Clash<'_>, version: Option<Version>) -> Remedy {
    if version.is_some_and(|version| version < (1, 18, 0)) {
        return Remedy::proved(say!(
            "upgrade Rook to 1.18 or later: its ceph-csi-operator gives each CSI-Addons sidecar its own port, while the installed one uses 9070 for all. Until then, disable CSI-Addons if it is not needed. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first"
        ))
        .step(configure(ns, json!({ENABLE: "false"})));
    }
    let remedy = if clash.is_foreign() {
        clash.edit_strangers(Remedy::proved(say!(
            "free up port {} on the nodes: the ceph-csi-operator has no setting for it; move the other listener, or move the controller plugins off the host network (controllerPlugin.hostNetwork: false) if Ceph is reachable from the pod network",
            clash.port
        )))
    } else if clash.has_metrics() {
        return clash.without_liveness(ns, version);
    } else {
        Remedy::proved(say!(
            "move the controller plugins off the host network (controllerPlugin.hostNetwork: false) if Ceph is reachable from the pod network, or keep them off the nodes where something else needs port {}: the CSI-Addons ports are hardcoded in the ceph-csi-operator",
            clash.port
        ))
    };
    clash.off_host_network(remedy, ns, version)
}
