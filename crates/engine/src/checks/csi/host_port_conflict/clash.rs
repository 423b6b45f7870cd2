//! Impact of two workloads competing for one node port.

use std::collections::BTreeSet;

use serde_json::json;

use super::ports::{Listener, Victim};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::checks::csi::csi_addons_port_conflict::port_key;
use crate::checks::csi::edit;
use crate::cluster::csi::csi_plugins::Plugin;
use crate::cluster::names::{grouped, list};
use crate::cluster::rook::operator::{configure, upgrade};
use crate::cure::commands::patch_driver;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::findings::about;
use crate::hazard::Hazard;
use crate::hop::port::Owner;
use crate::lang::{Listed, listed};
use crate::objects::kube::{Node, Taint, condition};
use crate::products::version::Version;
use crate::say;

/// At most this many pods or nodes of a workload are named.
const SHOWN: usize = 4;

/// Workloads that want one port of the same nodes.
pub struct Clash<'s> {
    pub port: u16,
    /// DaemonSets first, never empty. A single one lost its port to something that no template shows.
    pub listeners: Vec<Listener<'s>>,
    /// What a single one has lost it to, if that was found on the node.
    pub owner: Option<Owner<'s>>,
}

/// The impact of a clash, worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Loss {
    Mounts,
    Volumes,
    Pods,
    Sidecars,
    Nothing,
}

impl Clash<'_> {
    /// Whether either side is a CSI-Addons sidecar.
    pub fn is_csi_addons(&self) -> bool {
        self.listeners.iter().any(Listener::is_csi_addons)
    }

    pub fn is_of_csi_operator(&self) -> bool {
        self.plugins().any(|plugin| plugin.is_of_csi_operator())
    }

    /// Whether either side serves metrics, which can be switched off.
    pub fn has_metrics(&self) -> bool {
        self.listeners.iter().any(|listener| listener.container == "liveness-prometheus")
    }

    /// Whether something else than the drivers' workloads is part of it.
    pub fn is_foreign(&self) -> bool {
        self.listeners.len() == 1 || self.listeners.iter().any(|listener| listener.plugin.is_none())
    }

    /// Adds where those workloads get another port that are none of Rook's, whose operator would take it back.
    pub fn edit_strangers(&self, remedy: Remedy) -> Remedy {
        let strangers =
            self.listeners.iter().filter(|it| it.plugin.is_none() && !it.metadata.name.starts_with("rook-ceph-"));
        remedy.steps(strangers.map(|Listener { kind, metadata, container, .. }| {
            edit(kind.kind, &metadata.namespace, &metadata.name)
                .when(format!("to give container {container} another port"))
        }))
    }

    pub fn plugins(&self) -> impl Iterator<Item = Plugin<'_>> {
        self.listeners.iter().filter_map(|listener| listener.plugin)
    }

    /// The provisioners whose CSI-Addons sidecars are part of it, and can be given other ports in the classic layout.
    pub fn provisioners(&self) -> impl Iterator<Item = Plugin<'_>> {
        let sidecars = self.listeners.iter().filter(|listener| listener.is_csi_addons());
        sidecars.filter_map(|listener| listener.plugin).filter(|plugin| port_key(&plugin.metadata.name).is_some())
    }

    /// Whether moving the provisioners resolves the clash. If the only remaining listener lost the port, it lost it to one
    /// that moves or to something no template shows.
    pub fn ends_without_provisioners(&self) -> bool {
        let moving = self.provisioners().count();
        moving > 0 && self.listeners.len() - moving <= 1
    }

    /// Adds how the controller plugins of the ceph-csi-operator leave the host network, in the releases where that is known.
    pub fn off_host_network(&self, remedy: Remedy, ns: &str, version: Option<Version>) -> Remedy {
        const WHEN: &str = "if pods reach monitors and OSDs from the pod network";
        let off =
            |plugin: Plugin<'_>| patch_driver(ns, plugin.driver(), json!({"controllerPlugin": {"hostNetwork": false}}));
        match version {
            Some(version) if version >= (1, 20, 0) => {
                remedy.steps(self.plugins().filter(Plugin::is_controller).map(|it| off(it).when(WHEN)))
            }
            Some(version) if version < (1, 18, 3) => remedy.step(
                configure(ns, json!({"ROOK_ENFORCE_HOST_NETWORK": "false"})).with_hazard(Hazard::StopIo).when(WHEN),
            ),
            _ => remedy,
        }
    }

    /// Fixes a metrics port clash in the ceph-csi-operator layout, where a Driver has one port for both plugins.
    pub fn without_liveness(&self, ns: &str, version: Option<Version>) -> Remedy {
        let summary = match version {
            Some(version) if version >= (1, 20, 0) => say!(
                "remove `liveness` from the Drivers and the OperatorConfig, or move the controller plugins off the host network: a Driver has one metrics port for both its plugins. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first"
            ),
            Some(version) if version >= (1, 18, 3) => say!(
                "remove `liveness` from the Drivers: Rook v1.18.3 and later does not set it, so it is a leftover or was set manually. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first"
            ),
            _ => {
                let remedy = Remedy::proved(say!("upgrade Rook to v1.18.3 or later, which no longer sets `liveness` on the Drivers. Do not edit a Driver: Rook overwrites it").then_interrupting(say!("this moves every other Rook pod as well, so take it only if monitors and OSDs are reachable from the pod network"), say!("Until the upgrade, move the controller plugins off the host network (ROOK_ENFORCE_HOST_NETWORK)")));
                let remedy = remedy.step(upgrade(ns, "<release>").when("by Rook's upgrade guide, to v1.18.3 or later"));
                return self.off_host_network(remedy, ns, version);
            }
        };
        let drivers: BTreeSet<&str> = self.plugins().map(|plugin| plugin.driver()).collect();
        let patches = drivers.into_iter().map(|driver| patch_driver(ns, driver, json!({"liveness": null})));
        Remedy::proved(summary).steps(patches)
    }

    /// `DaemonSet rook-ceph/csi-rbdplugin and Deployment rook-ceph/csi-rbdplugin-provisioner`
    pub fn names(&self) -> Listed {
        let mut names: Vec<Text> = self.listeners.iter().map(|listener| say!("{}", listener.object())).collect();
        if names.len() == 1 {
            names.push(
                self.owner
                    .as_ref()
                    .map_or_else(|| say!("something not visible in any DaemonSet or CSI Deployment"), Owner::name),
            );
        }
        listed(names)
    }

    /// Whether fewer pods would end it: where only controllers are part of it, each may have a node of its own. None
    /// where a DaemonSet is, which has a pod on every node, or where there are not enough nodes.
    pub fn room_apart(&self, facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
        let controllers: Vec<Plugin<'_>> = self.plugins().filter(Plugin::is_controller).collect();
        if controllers.len() < 2 || controllers.len() != self.listeners.len() {
            return Ok(None);
        }
        let Ok(nodes) = facts.list::<Node>(None, Select::all()).settled()? else { return Ok(None) };
        let fit = nodes.iter().filter(|node| controllers.iter().all(|it| takes(node, it))).count();
        let pods: usize = controllers.iter().map(|it| usize::try_from(it.wanted).unwrap_or_default()).sum();
        let least = controllers.len();
        Ok((least <= fit).then(|| {
            say!(
                "{} pods need port {}, {} nodes can run them, and no node can run two: with controllerPlugin.replicas: 1 in the Drivers there would be only {}, which fits but leaves no standby",
                pods,
                self.port,
                fit,
                least
            )
        }))
    }

    pub fn finding(&self, remedy: Remedy) -> Option<Finding> {
        let loss = self.listeners.iter().map(loss).min().unwrap_or(Loss::Nothing);
        let severity = match loss {
            Loss::Mounts | Loss::Volumes => Severity::Critical,
            // Listeners that all run have different addresses, or do not open what they declare.
            Loss::Nothing if self.listeners.iter().all(Listener::is_well) => Severity::Info,
            _ => Severity::Warning,
        };
        let objects: Vec<ObjectRef> = self.listeners.iter().map(Listener::object).collect();

        let pods = self.victims().map(|(listener, victim)| listener.pod_object(victim.row));
        let finding = about(severity, &objects, self.summary(loss), remedy)?
            .also(pods)
            .detail(self.port.to_string())
            .at(self.nodes().into_iter().map(Place::node))
            // One pod of each represents its siblings.
            .evidence(self.listeners.iter().filter_map(|listener| Some(listener.victims.first()?.evidence.clone())))
            .evidence(self.listeners.iter().map(template))
            .evidence(self.owner.as_ref().map(Owner::evidence));
        Some(finding)
    }

    fn victims(&self) -> impl Iterator<Item = (&Listener<'_>, &Victim<'_>)> {
        self.listeners.iter().flat_map(|listener| listener.victims.iter().map(move |victim| (listener, victim)))
    }

    /// Nodes where a pod lost its port or, if none has yet, where they overlap.
    pub fn nodes(&self) -> BTreeSet<String> {
        if self.victims().next().is_some() {
            let nodes = self.victims().map(|(_, victim)| victim.node.clone());
            return nodes.filter(|node| !node.is_empty()).collect();
        }
        let users = grouped(self.listeners.iter().flat_map(Listener::nodes).map(|node| (node, ())));
        users.into_iter().filter(|(_, users)| users.len() > 1).map(|(node, _)| node.to_owned()).collect()
    }

    /// Names of the drivers whose listeners suffer this loss.
    fn drivers(&self, wanted: Loss) -> Listed {
        let losers = self.listeners.iter().filter(|listener| loss(listener) == wanted);
        let drivers: BTreeSet<&str> =
            losers.filter_map(|listener| listener.plugin.as_ref().map(Plugin::driver)).collect();
        listed(drivers)
    }

    fn summary(&self, worst: Loss) -> Text {
        let (port, names) = (self.port, self.names());
        let nodes = self.nodes();
        let nodes = if nodes.is_empty() { listed([say!("some nodes")]) } else { listed(nodes) };
        let sidecars = listed(self.victims().map(|(listener, _)| listener.container).collect::<BTreeSet<_>>());
        match worst {
            Loss::Mounts => say!(
                "pods compete for host port {} ({}): the node plugin cannot start on {}, where no volume of {} can be mounted",
                port,
                names,
                nodes,
                self.drivers(worst)
            )
            .with_headline(say!("CSI pods compete for host port {}, so no volume can be mounted on {}", port, nodes)),
            Loss::Volumes => say!(
                "pods compete for host port {} ({}): volumes ({}) cannot be created, deleted, resized or attached",
                port,
                names,
                self.drivers(worst)
            )
            .with_headline(say!("CSI pods compete for host port {}, so volumes cannot be created, deleted, resized or attached", port)),
            Loss::Pods => say!("pods compete for host port {} ({}): some of them cannot start", port, names).with_headline(say!("pods compete for host port {}, so some of them cannot start", port)),
            Loss::Sidecars => say!(
                "pods compete for host port {} ({}): container {} cannot bind on {}; volumes still work",
                port,
                names,
                sidecars,
                nodes
            )
            .with_headline(say!("CSI pods compete for host port {}, so the {} sidecar fails on {}; volumes still work", port, sidecars, nodes)),
            Loss::Nothing => {
                say!(
                    "pods compete for host port {} ({}) on {}: whichever starts second cannot bind",
                    port,
                    names,
                    nodes
                )
                .with_headline(say!("pods compete for host port {} on {}: whichever starts second cannot bind", port, nodes))
            }
        }
    }
}

/// Whether a node is ready for pods of this plugin, by its taints and its labels; affinities are not looked at.
fn takes(node: &Node, plugin: &Plugin<'_>) -> bool {
    let spec = &plugin.template.spec;
    let ready = condition(&node.status.conditions, "Ready").is_some_and(|ready| ready.status == "True");
    let selected = spec.node_selector.iter().all(|(key, value)| node.metadata.labels.get(key) == Some(value));
    let tolerated = |taint: &Taint| spec.tolerations.iter().any(|it| it.covers(taint));
    let open = node.spec.taints.iter().all(|taint| taint.effect == "PreferNoSchedule" || tolerated(taint));
    ready && !node.spec.unschedulable && selected && open
}

fn loss(listener: &Listener<'_>) -> Loss {
    match listener.plugin {
        _ if listener.victims.is_empty() => Loss::Nothing,
        _ if listener.container == "driver-registrar" => Loss::Mounts,
        _ if !listener.is_refused() => Loss::Sidecars,
        None => Loss::Pods,
        Some(plugin) if !plugin.is_controller() => Loss::Mounts,
        Some(_) if listener.nodes().is_empty() => Loss::Volumes,
        Some(_) => Loss::Pods,
    }
}

/// The template's request and the status of its pods.
fn template(listener: &Listener<'_>) -> Evidence {
    let mut words = listener.says.clone();
    let lost: Vec<&str> = listener.victims.iter().map(|victim| victim.row.name.as_str()).collect();
    let nodes: Vec<&str> = listener.nodes().into_iter().collect();
    for (what, names) in [("runs on", nodes), ("without it", lost)] {
        if !names.is_empty() {
            let more = if names.len() > SHOWN { ", …" } else { "" };
            words.push(format!("{what}: {}{more}", list(names.iter().take(SHOWN))));
        }
    }
    Evidence::field(&listener.object(), format!("host port of container {}", listener.container), words.join("; "))
}
