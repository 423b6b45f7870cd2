pub(crate) mod refused_pods;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::standalone_csi::beside_rook;
use crate::cluster::csi::{is_auxiliary, not_ready, not_ready_since};
use crate::cluster::kube::pods::{is_lost, meant_for};
use crate::cluster::names::grouped;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::lang::listed;
use crate::objects::kube::{DaemonSet, Pod};
use crate::say;
use crate::status::{self, Phase};
use crate::subject::Subject;

check! {
    /// # What it finds
    /// The CSI pod that mounts volumes on a node is not Ready.
    ///
    /// # What it looks at
    /// Pods of the node plugin DaemonSets (`csi-rbdplugin`, `csi-cephfsplugin`, or the ceph-csi-operator's
    /// `<driver>-nodeplugin`) that are not ready on a Ready node; this includes drivers installed alongside Rook from
    /// the ceph-csi charts or manifests. A restart is allowed two minutes. A node that is itself lost is not counted
    /// here. If a container exits, its log: whether the API server denies its service account something. A note
    /// names a DaemonSet whose update strategy `OnDelete` keeps outdated pods.
    ///
    /// # Why it matters
    /// The node plugin mounts volumes. Without it, no pod with a volume of this driver starts or terminates on that
    /// node; existing kernel mounts keep working.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get pods -o wide --field-selector spec.nodeName=<node>`, and
    /// `kubectl get csinode <node> -o yaml`: the driver must be in `spec.drivers`.
    ///
    /// # Fix
    /// Investigate the container or the scheduling event that the evidence names. If you delete the pod, the DaemonSet
    /// recreates it; ceph-fuse and rbd-nbd mounts live inside it and die with it.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-csi-common-issues, "Node plugin".
    "CSI003" "node-plugin-unhealthy" Csi,
    needs: [CsiDeployments, DaemonSets, CsiPods, Nodes, Operators, PodTables, Objects, Logs],
    shows: NodePlugin,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((plugins, rows), (nodes, others)) =
        both(both(plugins(facts), facts.csi_pods()), both(facts.nodes(), beside_rook(facts)))?;
    let node_plugins: Vec<Plugin<'_>> = plugins.into_iter().filter(|plugin| !plugin.is_controller()).collect();
    if node_plugins.is_empty() && others.seen.is_empty() && others.blind.is_empty() {
        return Ok(Answered::NotApplicable("there is no Ceph CSI node plugin"));
    }

    let own = rows.iter().filter_map(|row| Some((*node_plugins.iter().find(|plugin| plugin.owns(row))?, row)));
    let others_rows = others.seen.iter().flat_map(|(plugin, rows)| rows.iter().map(|row| (*plugin, row)));
    let all = own.chain(others_rows.filter(|(plugin, row)| plugin.owns(row)));
    let suspects: Vec<(Plugin<'_>, &PodRow)> =
        all.filter(|(_, row)| !row.is_well() && !is_lost(nodes, &row.node)).collect();
    let mut pods = facts.each(suspects, |facts, (plugin, row)| facts.pod(&plugin.metadata.namespace, &row.name))?;
    let failing = pods.seen.into_iter().filter(|((_, row), pod)| !is_lost(nodes, node_of(row, pod)));
    let failing =
        status::select(facts, Phase::Failed, failing, |((_, row), _)| Subject::pod(row), &mut pods.blind)?.into_iter();
    let failing = failing.map(|((it, row), pod)| ((&it.metadata.namespace, &it.metadata.name), (it, (row, pod))));
    let is_node_plugin = |set: &&DaemonSet| {
        node_plugins.iter().any(|it| it.is_node_plugin() && std::ptr::eq(it.metadata, &set.metadata))
    };
    let mut findings = Vec::from_iter(facts.daemon_sets()?.iter().filter(is_node_plugin).filter_map(outdated));
    for group in grouped(failing).into_values() {
        let (plugin, of_it): (Vec<Plugin<'_>>, Vec<_>) = group.into_iter().unzip();
        let Some(plugin) = plugin.first() else { continue };
        match refused_pods::finding(facts, plugin, &of_it)? {
            Some(refused) => findings.push(refused),
            None => findings.extend(of_it.iter().map(|(row, pod)| finding(plugin, row, pod))),
        }
    }
    Ok(Answered::judged(findings).blind(pods.blind).blind(others.blind))
}

/// `fix` sets OnDelete to keep ceph-fuse and rbd-nbd mounts.
fn outdated(set: &DaemonSet) -> Option<Finding> {
    let (name, all) = (&set.metadata.name, set.status.current_number_scheduled);
    let old = all - set.status.updated_number_scheduled;
    (set.spec.update_strategy.kind == "OnDelete" && old > 0).then(|| {
        let object = ObjectRef::of::<DaemonSet>(&set.metadata);
        let summary =
            say!("the DaemonSet {} updates pods only when they are deleted (OnDelete), and {} of {} are not updated yet", name, old, all);
        let remedy = Remedy::advice(say!(
            "at the next drain of each node, delete its plugin pod: ceph-fuse and rbd-nbd mounts die with it. Without such mounts, set the updateStrategy back to RollingUpdate"
        ));
        let evidence = Evidence::field(&object, "spec.updateStrategy.type", "OnDelete");
        Finding::info(object, summary, remedy).detail("on-delete").evidence([evidence])
    })
}

/// The node that a pod serves, or should.
fn node_of<'s>(row: &'s PodRow, pod: &'s Pod) -> &'s str {
    if row.node.is_empty() { meant_for(pod).unwrap_or_default() } else { &row.node }
}

fn finding(plugin: &Plugin<'_>, row: &PodRow, pod: &Pod) -> Finding {
    let (ns, node) = (&plugin.metadata.namespace, node_of(row, pod));
    let idle = not_ready(pod);
    let names = listed(idle.iter().map(|(container, _)| &container.name));
    let mounts = !idle.is_empty() && idle.iter().all(|(container, _)| is_auxiliary(&container.name));
    let place = if node.is_empty() { say!("a node that its pod does not specify") } else { say!("{}", node) };
    let (severity, summary) = if mounts {
        let name = &plugin.metadata.name;
        (Severity::Warning, say!("container {} of {} is not ready on {}; mounts still work", names, name, place))
    } else {
        let summary = say!(
            "the {} node plugin is not ready on {}: no volume can be mounted or unmounted there",
            plugin.driver(),
            place
        );
        (Severity::Critical, summary)
    };
    let remedy =
        Remedy::open(say!("fix what keeps the pod from becoming ready; the driver registers itself once it is"));
    let object = plugin.pod_object(&PodRow { node: node.to_owned(), ..row.clone() });
    Finding::new(severity, object, summary, remedy)
        .at([Place::node(node)])
        .since(not_ready_since(pod))
        .evidence([Evidence::pod_row(row, ns)])
        .evidence(idle.iter().filter_map(|(container, status)| {
            let reason = status.map(|status| status.waiting_reason()).filter(|reason| !reason.is_empty())?;
            Some(Evidence::field(&plugin.pod_object(row), format!("container {}", container.name), reason))
        }))
}
