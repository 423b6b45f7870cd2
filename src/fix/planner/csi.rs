//! The CSI drivers: their ports, their configuration, and the restart of a node plugin.

use rookdoctor_knowledge::action;

use super::{Draft, Drafted, Stop, refuse};
use crate::checks::csi::cluster_config_stale::{self, can_be_rewritten};
use crate::checks::csi::csi_addons_port_conflict::port_key;
use crate::cluster::csi::config::{CLASSIC, Layout, entries};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Facts, Gap, Select, both};
use crate::fix::condition::Held;
use crate::fix::consumers::pending_pvcs;
use crate::fix::{Condition, Step};
use crate::lang::listed;
use crate::objects::ceph_csi::ClientProfile;
use crate::objects::kube::{ConfigMap, CsiNode, Pod};
use crate::operation::Edit;
use crate::say;

/// An operator starts, goes through the monitors, and then comes to CSI.
const RECONCILED_WITHIN: u64 = 900;

impl Draft<'_> {
    /// The operator reacts only to keys with `CSI_` and `ROOK_CSI_`, and reads these when it starts.
    pub(super) fn move_ports(&mut self, target: &action::Object, edit: &Edit) -> Drafted {
        let (ns, fields, plugins) = (&target.ns, edit.fields(), plugins(self.facts)?);
        let port_of = |key: &str| fields.iter().find(|(path, _)| path[1..] == [key])?.1.as_str()?.parse::<u16>().ok();
        let moves = Vec::from_iter(plugins.iter().filter_map(|it| Some((it, port_of(port_key(&it.metadata.name)?)?))));
        self.patch(target, edit)?;
        if moves.is_empty() {
            return Ok(());
        }
        self.guard([Condition::OperatorRuns]);
        self.restart_operator(ns)?;
        for &(plugin, port) in &moves {
            let (ns, deployment) = (plugin.metadata.namespace.clone(), plugin.metadata.name.clone());
            self.guard([Condition::PortFree { port, beside: format!("Deployment {ns}/{deployment}") }]);
            let does = say!("wait until {} listens on {} and its pods are Ready", deployment, port);
            self.last.push(Step::wait(does, Condition::ListensOn { ns, deployment, port }, RECONCILED_WITHIN));
        }
        self.interrupts([
            say!("no volume of {} is created, deleted, resized or attached while its provisioner is replaced; mounted volumes keep working", listed(moves.iter().map(|(it, _)| it.driver()))),
            say!("the operator restarts: for a minute or two, nothing that fails is replaced"),
        ]);
        self.describe(
            say!("move CSI-Addons for {}", listed(moves.iter().map(|(it, port)| say!("{} to port {}", it.metadata.name, port)))),
            [
                say!("run ss -ltn on the nodes: listeners outside Kubernetes, or in pods without a DaemonSet or Deployment, are not visible from here"),
                say!("any firewall on the nodes must allow the CSI-Addons manager to reach the new ports"),
            ],
            [
                say!("if a Deployment keeps its port, the operator log shows why: kubectl -n {} logs deployment/{} | grep ceph-csi", ns, OPERATOR),
                say!("if you undo this fix, restart the operator: it reads these keys on startup"),
            ],
        );
        Ok(())
    }

    /// A pod that is deleted before its DaemonSet has the new port would come back with the old one.
    pub(super) fn move_port(&mut self, driver: &action::Object, edit: &Edit) -> Drafted {
        self.patch(driver, edit)?;
        let port = self.case.placed.finding.detail.as_ref().and_then(|it| it.parse().ok());
        let (ns, daemon_set) = (driver.ns.clone(), format!("{}-nodeplugin", driver.name));
        let restarts = self.choice.writes().iter().any(|it| matches!(it, action::Mutation::Restart(_)));
        let until = port.filter(|_| restarts).map(|port| Condition::HasLeftPort { ns, daemon_set, port });
        self.add(until.map(|it| Step::wait(say!("wait until {}", it.text()), it, RECONCILED_WITHIN)));
        Ok(())
    }

    /// The layout of the drivers, if the finding is about their configuration.
    pub(super) fn stale_config(&self) -> Result<Option<Layout>, Gap> {
        if self.case.placed.check != &cluster_config_stale::CHECK || !self.choice.is_own {
            return Ok(None);
        }
        Ok(Some(Layout::of(&plugins(self.facts)?)))
    }

    /// Follows the restart of the operator that writes it. A volume without its entry cannot be mounted, so all must be there afterwards.
    /// Where Rook's own record of the mons is wrong, an operator would write down what is wrong.
    pub(super) fn rewrite_config(&mut self, layout @ Layout { config, key, .. }: Layout, writer: &str) -> Drafted {
        let (facts, placed, cluster) = (self.facts, self.case.placed, self.facts.cluster()?);
        let (ns, read) = (&cluster.operator_ns, facts.object::<ConfigMap>(&cluster.operator_ns, config)?);
        let (kept, mut held) = match entries(read, key) {
            Ok(all) => {
                let ids = Vec::from_iter(all.into_iter().map(|it| it.id));
                (ids.clone(), ids)
            }
            Err(_) if can_be_rewritten(read, key) => (Vec::new(), expected(facts, layout)?),
            Err(why) => {
                return Err(say!(
                    "{}: {} cannot add its entries to that, so a restart would change nothing",
                    why,
                    writer
                )
                .into());
            }
        };
        held.extend(placed.finding.detail.clone().filter(|id| *id == cluster.ns && !held.contains(id)));
        let entries =
            |ids| Condition::CsiEntries { ns: ns.clone(), config: config.to_owned(), key: key.to_owned(), ids };
        let object = placed.finding.objects.first().map(ToString::to_string);
        let is_correct = Condition::Passes { code: placed.check.code.to_owned(), object };
        self.guard([Condition::Passes { code: "MON007".to_owned(), object: None }]);
        self.add([Step::wait(
            say!("wait until {} has been written and is correct", config),
            is_correct,
            RECONCILED_WITHIN,
        )]);
        let does = say!("check that all entries are present: {}", held.join(", "));
        self.add((!held.is_empty()).then(|| Step::wait(does, entries(held), RECONCILED_WITHIN)));
        self.interrupts([match writer {
            OPERATOR => say!(
                "nothing is reconciled or failed over until the operator is Ready again; mounted volumes keep working"
            ),
            _ => say!("no CSI driver is managed until {} is Ready again; mounted volumes keep working", writer),
        }]);
        let does = say!("restart {}, which then rewrites {}", writer, config);
        let log = say!(
            "if it does not change, the log of {} shows what it is waiting for: kubectl -n {} logs deployment/{} --tail=100",
            writer,
            ns,
            writer
        );
        if kept.is_empty() {
            self.describe(does, [say!("the old entries are no longer visible: those for subvolume groups and RADOS namespaces come back once Rook has reconciled their resources")], [log]);
        } else {
            self.guard([entries(kept)]);
            let lost = say!(
                "if an old entry is lost, its volumes cannot be mounted: Rook writes it when it reconciles its resource (CephFilesystemSubVolumeGroup, CephBlockPoolRadosNamespace, CephCluster), and your copy shows the old text"
            );
            self.describe(
                does,
                [say!("save a copy of the current contents: kubectl -n {} get configmap {} -o yaml", ns, config)],
                [log, lost],
            );
        }
        // A controller that is provisioning keeps trying the old addresses for minutes, and holds the lock on the volume.
        let (pending, plugins) = both(pending_pvcs(facts, &placed.finding), plugins(facts))?;
        for plugin in plugins
            .iter()
            .filter(|it| it.is_controller() && pending.iter().any(|(_, class)| class.provisioner == it.driver()))
        {
            let controller = action::Object::deployment(&plugin.metadata.namespace, &plugin.metadata.name);
            match self.restart_workload(&controller) {
                Err(Stop::Instead(proposal)) => {
                    self.plan.warn(proposal.why().unwrap_or_else(|| say!("this needs human judgment")))
                }
                restarted => restarted?,
            }
        }
        Ok(())
    }

    /// The guard of a node plugin's restart. Kernel mounts survive it, and those of ceph-fuse or rbd-nbd do not.
    pub(super) fn node_plugin_guard(&mut self, pod: &Pod) -> Drafted<Condition> {
        let (name, node, plugins) = (&pod.metadata.name, &pod.spec.node_name, plugins(self.facts)?);
        let plugin =
            plugins.iter().find(|it| it.is_node_plugin() && pod.workload() == Some((it.kind.kind, &it.metadata.name)));
        let driver = plugin.ok_or_else(|| say!("pod {} has no DaemonSet, and might not be recreated", name))?.driver();
        refuse((self.choice.is_own && !known_elsewhere(self.facts, node, driver)?).then(|| {
            say!("{} is not registered on any node: the kubelet path or the driver name is wrong, and a restart will not help", driver)
        }))?;
        let guard = Condition::MountsOutlive {
            ns: pod.metadata.namespace.clone(),
            pod: name.clone(),
            node: node.clone(),
            driver: driver.to_owned(),
        };
        if let Held::No(seen) = guard.judge(self.facts)? {
            return Err(say!(
                "mounts on {} may break when the pod exits: {}. Stop the pods that use them first",
                node,
                seen
            )
            .into());
        }
        self.interrupts([say!(
            "no volume of {} is mounted or unmounted on {} until the new pod is Ready; mounted volumes stay mounted",
            driver,
            node
        )]);
        self.describe(
            say!("recreate the node plugin of {} on {}, so that it re-registers", driver, node),
            [],
            [say!("if {} still has not registered {}, check on the host whether plugins_registry under the kubelet's --root-dir contains the driver's socket, and compare that directory with the registrar's --kubelet-registration-path", node, driver)],
        );
        Ok(guard)
    }
}

/// Entries to restore if all are gone: the cluster's own, or one per ClientProfile.
fn expected(facts: &Facts<'_>, layout: Layout) -> Result<Vec<String>, Gap> {
    if layout == CLASSIC {
        return Ok(vec![facts.cluster()?.ns.clone()]);
    }
    let profiles = facts.list::<ClientProfile>(Some(&facts.cluster()?.operator_ns), Select::all())?;
    Ok(profiles.iter().map(|it| it.metadata.name.clone()).collect())
}

/// Whether another node knows the driver; a single node proves nothing.
fn known_elsewhere(facts: &Facts<'_>, node: &str, driver: &str) -> Result<bool, Gap> {
    let all = facts.list::<CsiNode>(None, Select::all())?;
    let mut others = all.iter().filter(|it| it.metadata.name != node).peekable();
    let alone = others.peek().is_none();
    Ok(alone || others.any(|it| it.spec.drivers.iter().any(|known| known.name == driver)))
}

pub(super) fn is_of_port(path: &[String]) -> bool {
    path.iter().any(|it| it == "containerExtraArgs" || it == "metricsPort")
}
