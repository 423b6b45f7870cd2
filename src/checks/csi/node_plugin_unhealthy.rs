use super::alone::beside_rook;
use super::ports::meant_for;
use super::{Plugin, grouped, is_auxiliary, is_lost, may_pass, not_ready, not_ready_since, plugins, refused_pods};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, Severity};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::lang::listed;
use crate::objects::kube::Pod;
use crate::say;

check! {
    /// # What it looks at
    /// The pods of the node plugins' DaemonSets (`csi-rbdplugin`, `csi-cephfsplugin`, or
    /// `<driver>-nodeplugin` of the ceph-csi-operator) that are not ready on a node that is; also of drivers that were
    /// installed beside Rook, from the charts or manifests of ceph-csi. Two minutes are left to a restart. A node that is
    /// lost itself is not counted here. Where a container ends, its log: whether the API server refuses something to its
    /// service account.
    ///
    /// # Why it matters
    /// The node plugin mounts. Without it no pod with a volume of this driver starts or ends on that node;
    /// what the kernel has mounted goes on working.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get pods -o wide --field-selector spec.nodeName=<node>`, and
    /// `kubectl get csinode <node> -o yaml`: the driver must be in `spec.drivers`.
    ///
    /// # Fix
    /// Follow the container or the scheduling event that the evidence names. Deleting the pod lets the
    /// DaemonSet recreate it; mounts of ceph-fuse or rbd-nbd live inside it and end with it.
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
        return Ok(Answered::NotApplicable("there is no node plugin of a Ceph CSI driver"));
    }

    let own = rows.iter().filter_map(|row| Some((*node_plugins.iter().find(|plugin| plugin.owns(row))?, row)));
    let others_rows = others.seen.iter().flat_map(|(plugin, rows)| rows.iter().map(|row| (*plugin, row)));
    let all = own.chain(others_rows.filter(|(plugin, row)| plugin.owns(row)));
    let suspects: Vec<(Plugin<'_>, &PodRow)> =
        all.filter(|(_, row)| !row.is_well() && !is_lost(nodes, &row.node)).collect();
    let pods = facts.each(suspects, |facts, (plugin, row)| facts.pod(&plugin.metadata.namespace, &row.name))?;
    let failing =
        pods.seen.into_iter().filter(|((_, row), pod)| !is_lost(nodes, node_of(row, pod)) && !may_pass(facts, pod));
    let failing = failing.map(|((it, row), pod)| ((&it.metadata.namespace, &it.metadata.name), (it, (row, pod))));
    let mut findings = Vec::new();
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

/// The node that a pod serves, or should.
fn node_of<'s>(row: &'s PodRow, pod: &'s Pod) -> &'s str {
    if row.node.is_empty() { meant_for(pod).unwrap_or_default() } else { &row.node }
}

fn finding(plugin: &Plugin<'_>, row: &PodRow, pod: &Pod) -> Finding {
    let (ns, node) = (&plugin.metadata.namespace, node_of(row, pod));
    let idle = not_ready(pod);
    let names = listed(idle.iter().map(|(container, _)| &container.name));
    let mounts = !idle.is_empty() && idle.iter().all(|(container, _)| is_auxiliary(&container.name));
    let place = if node.is_empty() { say!("a node that its pod does not name") } else { say!("{}", node) };
    let (severity, summary) = if mounts {
        let name = &plugin.metadata.name;
        (Severity::Warning, say!("container {} of {} is not ready on {}; mounts still work", names, name, place))
    } else {
        let summary = say!(
            "the node plugin of {} is not ready on {}: no volume can be mounted or unmounted there",
            plugin.driver(),
            place
        );
        (Severity::Critical, summary)
    };
    let remedy =
        Remedy::open(say!("repair what keeps the pod from being ready; the driver registers itself once it is"));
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
