//! Which clusters there are to diagnose.

use std::collections::BTreeSet;

use super::Scope;
use super::rounds::Reader;
use crate::cluster::csi::standalone_csi::installations;
use crate::facts::{Cluster, Fact, Facts, Gap, Row, Select, Unknown, Why, kinds};
use crate::objects::kube::Deployment;

/// Placeholder for the CephCluster name when only the drivers are present.
const CEPH_CSI: &str = "ceph-csi";

/// The first round: what is served, the CephClusters, the operators. All namespaces if that is allowed.
pub(super) async fn discover(reader: &mut Reader<'_>, scope: &Scope) -> (Option<String>, Vec<Cluster>) {
    let mut namespace = scope.namespace.clone();
    let first = [Row::Discovery, Row::CephClusters, Row::Operators];
    let wanted = |reader: &Reader<'_>, namespace: &Option<String>| -> BTreeSet<Fact> {
        let facts = Facts::new(&reader.store, None, reader.source.now(), namespace.as_deref());
        let rows = first.iter().filter_map(|row| row.fact(&facts)).chain([Fact::Discovery]);
        rows.filter(|fact| !reader.store.knows(fact)).collect()
    };
    let all = wanted(reader, &namespace);
    reader.read_all(all).await;
    let forbidden = {
        let facts = Facts::new(&reader.store, None, reader.source.now(), namespace.as_deref());
        matches!(facts.ceph_clusters(), Err(Gap::Unknown(Unknown { why: Why::Forbidden(_), .. })))
    };
    if forbidden && namespace.is_none() {
        namespace = Some(scope.fallback_namespace.clone());
        let again = wanted(reader, &namespace);
        reader.read_all(again).await;
    }
    let clusters = clusters(&Facts::new(&reader.store, None, reader.source.now(), namespace.as_deref()), scope);
    if clusters.is_empty() {
        let mut clusters = of_daemons(reader, namespace.as_deref(), scope).await;
        if clusters.is_empty() && is_unseen(reader, namespace.as_deref()) {
            clusters.extend(reader.source.implied().filter(|cluster| is_wanted(cluster, scope)).cloned());
        }
        if clusters.is_empty() {
            clusters = without_rook(reader, namespace.as_deref(), scope).await;
        }
        return (namespace, clusters);
    }
    (namespace, clusters)
}

/// Whether it is unknown if a CephCluster exists.
fn is_unseen(reader: &Reader<'_>, namespace: Option<&str>) -> bool {
    let facts = Facts::new(&reader.store, None, reader.source.now(), namespace);
    matches!(facts.ceph_clusters(), Err(Gap::Unknown(Unknown { why: Why::NotCaptured | Why::Part, .. })))
}

fn is_wanted(cluster: &Cluster, scope: &Scope) -> bool {
    scope.namespace.as_ref().is_none_or(|ns| *ns == cluster.ns)
        && scope.cluster_name.as_ref().is_none_or(|name| *name == cluster.name)
}

/// Where a bundle cannot hold CephClusters, those that the Deployments of monitors say they belong to. An
/// external cluster has no monitors, so these are none.
async fn of_daemons(reader: &mut Reader<'_>, namespace: Option<&str>, scope: &Scope) -> Vec<Cluster> {
    let select = || Select::label("app=rook-ceph-mon");
    let wanted = {
        let facts = Facts::new(&reader.store, None, reader.source.now(), namespace);
        match facts.ceph_clusters() {
            Err(Gap::Unknown(Unknown { why: Why::NotCaptured, .. })) => {}
            _ => return Vec::new(),
        }
        Fact::List { kind: kinds::DEPLOYMENT, ns: namespace.map(str::to_owned), select: select() }
    };
    reader.read_all(BTreeSet::from([wanted])).await;
    let facts = Facts::new(&reader.store, None, reader.source.now(), namespace);
    let (monitors, operators) =
        (facts.list::<Deployment>(namespace, select()).unwrap_or_default(), facts.operators().unwrap_or_default());
    let owners = monitors.iter().flat_map(|monitor| {
        let owners = monitor.metadata.owner_references.iter().filter(|owner| owner.kind == "CephCluster");
        owners.map(|owner| (monitor.metadata.namespace.as_str(), owner.name.as_str()))
    });
    let owners: BTreeSet<(&str, &str)> = owners.collect();
    let wanted = owners.into_iter().filter(|(_, name)| scope.cluster_name.as_ref().is_none_or(|wanted| wanted == name));
    wanted
        .map(|(ns, name)| Cluster {
            ns: ns.to_owned(),
            name: name.to_owned(),
            operator_ns: operator_namespace(operators, ns, scope),
            external: false,
            without_rook: false,
        })
        .collect()
}

/// Where it is known that there is no CephCluster, the drivers that someone installed without Rook, those of each namespace
/// by themselves. Their Ceph runs elsewhere.
async fn without_rook(reader: &mut Reader<'_>, namespace: Option<&str>, scope: &Scope) -> Vec<Cluster> {
    let wanted = {
        let facts = Facts::new(&reader.store, None, reader.source.now(), namespace);
        let is_known = match facts.ceph_clusters() {
            Ok(clusters) => clusters.is_empty() && facts.operators().is_ok(),
            Err(Gap::NotInstalled(_)) => facts.operators().is_ok(),
            Err(_) => false,
        };
        // A preflight checks what will happen to a CephCluster.
        if !is_known || scope.as_written {
            return Vec::new();
        }
        Row::DaemonSets.fact(&facts).filter(|fact| !reader.store.knows(fact))
    };
    let rounds = reader.rounds;
    reader.read_all(wanted.into_iter().collect()).await;
    // The checks go as deep as where there is a CephCluster.
    reader.rounds = rounds;
    let facts = Facts::new(&reader.store, None, reader.source.now(), namespace);
    let clusters = installations(&facts).unwrap_or_default().into_keys().map(|ns| Cluster {
        ns: ns.to_owned(),
        name: CEPH_CSI.to_owned(),
        operator_ns: ns.to_owned(),
        external: true,
        without_rook: true,
    });
    clusters.filter(|cluster| is_wanted(cluster, scope)).collect()
}

/// That of the operator in the cluster's own namespace, else of any.
fn operator_namespace(operators: &[Deployment], ns: &str, scope: &Scope) -> String {
    let operators: Vec<&str> = operators.iter().map(|operator| operator.metadata.namespace.as_str()).collect();
    let chosen = operators.iter().find(|operator| **operator == ns).or(operators.first());
    scope.operator_namespace.clone().or_else(|| chosen.map(|&ns| ns.to_owned())).unwrap_or_else(|| ns.to_owned())
}

fn clusters(facts: &Facts<'_>, scope: &Scope) -> Vec<Cluster> {
    // A gap here is not lost: the ACCESS checks request the same facts and report it.
    let (found, operators) = (facts.ceph_clusters().unwrap_or_default(), facts.operators().unwrap_or_default());
    let wanted =
        found.iter().filter(|cluster| scope.cluster_name.as_ref().is_none_or(|name| *name == cluster.metadata.name));
    wanted
        .map(|cluster| Cluster {
            ns: cluster.metadata.namespace.clone(),
            name: cluster.metadata.name.clone(),
            operator_ns: operator_namespace(operators, &cluster.metadata.namespace, scope),
            external: cluster.spec.external.enable,
            without_rook: false,
        })
        .collect()
}
