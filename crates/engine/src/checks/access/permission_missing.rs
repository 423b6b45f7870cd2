use std::collections::{BTreeMap, BTreeSet};

use super::api_server;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::names::list;
use crate::facts::{Fact, Facts, Gap, Unknown, kinds};
use crate::hazard::Hazard;
use crate::products::kubernetes::EXEC_VERBS;
use crate::reads::Reads;
use crate::say;
use crate::shell::Command;
use crate::subject::metadata::is_optional;

check! {
    /// # What it finds
    /// You lack permission to read something that many checks need.
    ///
    /// # What it looks at
    /// Which of the reads that many checks depend on (CephClusters, operators, nodes, pods, DaemonSets, events, Leases,
    /// PVCs and PVs, commands in pods) the API server denied with 403.
    ///
    /// # Why it matters
    /// Anything that cannot be read is unknown, never healthy: each denied read blinds the checks that need it.
    ///
    /// # Confirm by hand
    /// `kubectl auth can-i --list -n <ns>`, and `kubectl auth can-i create pods --subresource=exec -n <ns>`.
    ///
    /// # Fix
    /// The printed commands create a role with just the missing rules; bind it to the user or service account that runs
    /// the diagnosis.
    ///
    /// # References
    /// Kubernetes: Using RBAC Authorization.
    "ACC002" "permission-missing" Access,
    needs: [
        Discovery, CephClusters, Operators, Nodes, DaemonSets, NodeLeases, RebootEvents, ClusterEvents, OperatorEvents,
        MonPods, CsiPods, MonDeployments, CsiDeployments, PrepareJobs, NetworkAttachments,
        StorageClasses, Claims, Volumes, Attachments, CephStatus,
    ],
    breaks: Rights,
    about_sight: true,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    // What comes of these reads is for the checks that need them.
    let mut asked = Reads::default();
    asked.take(facts.ceph_clusters());
    asked.take(facts.operators());
    let cluster = match facts.cluster() {
        Ok(cluster) => {
            ask_for_cluster(facts, &mut asked);
            ObjectRef::cluster(cluster)
        }
        Err(_) => api_server(),
    };
    asked.finish(())?;
    // The checks fetch suspects themselves: logs, single objects, pods in other namespaces.
    let refused: Vec<Unknown> = facts.refused().into_iter().filter(|unknown| is_missed(facts, &unknown.fact)).collect();
    if refused.is_empty() {
        return Ok(Answered::passed());
    }
    Ok(Answered::judged(vec![finding(cluster, &refused)]))
}

/// The cluster-wide CephCluster list is not needed if the user requested one namespace and that read succeeded.
fn is_missed(facts: &Facts<'_>, fact: &Fact) -> bool {
    let is_everywhere = matches!(fact, Fact::List { kind, ns: None, .. } if *kind == kinds::CEPH_CLUSTER);
    match facts.cluster() {
        Ok(_) => !is_everywhere,
        Err(_) => true,
    }
}

fn ask_for_cluster(facts: &Facts<'_>, asked: &mut Reads) {
    asked.take(facts.nodes());
    asked.take(facts.daemon_sets());
    asked.take(facts.node_leases());
    asked.take(facts.reboot_events());
    asked.take(facts.cluster_events());
    asked.take(facts.operator_events());
    asked.take(facts.mon_pods());
    asked.take(facts.csi_pods());
    asked.take(facts.mon_deployments());
    asked.take(facts.csi_deployments());
    asked.take(facts.prepare_jobs());
    asked.take(facts.network_attachments());
    asked.take(facts.storage_classes());
    asked.take(facts.claims());
    asked.take(facts.volumes());
    asked.take(facts.attachments());
    asked.take(facts.ceph_status());
}

/// A rule of a role: where it holds (all namespaces if empty), its verbs, its resource.
type Rule = (String, String, String);

fn rule(fact: &Fact) -> Option<Rule> {
    let read = || "get,list".to_owned();
    Some(match fact {
        Fact::Discovery | Fact::SecretNames { .. } => return None,
        Fact::Rows { kind, ns, .. } | Fact::Object { kind, ns, .. } | Fact::Whole { kind, ns, .. } => {
            (ns.clone(), read(), kind.resource())
        }
        Fact::List { kind, ns, .. } => (ns.clone().unwrap_or_default(), read(), kind.resource()),
        Fact::Log { ns, .. } | Fact::FileErrors { ns, .. } => (ns.clone(), "get".to_owned(), "pods/log".to_owned()),
        Fact::Ceph { ns, .. } | Fact::OkToStop { ns, .. } | Fact::Socket { ns, .. } | Fact::Inspect { ns, .. } => {
            (ns.clone(), EXEC_VERBS.join(","), "pods/exec".to_owned())
        }
    })
}

fn finding(object: ObjectRef, refused: &[Unknown]) -> Finding {
    let mut roles: BTreeMap<(String, String), BTreeSet<String>> = BTreeMap::new();
    for (ns, verbs, resource) in refused.iter().filter_map(|unknown| rule(&unknown.fact)) {
        roles.entry((ns, verbs)).or_default().insert(resource);
    }
    let missing = list(BTreeSet::from_iter(roles.values().flatten()));
    let summary = match refused.len() {
        1 => say!("1 read is not permitted: {}", missing),
        count => say!("{} reads are not permitted: {}", count, missing),
    };
    let grant = say!(
        "as an admin, with WHO set to the user that runs the diagnosis, create and bind these roles (for a service account write --serviceaccount=<namespace>:<name>)"
    );
    let remedy = Remedy::proved(match refused.iter().any(|it| matches!(it.fact, Fact::FileErrors { .. })) {
        true => say!("pass --no-app-logs to leave the logs of applications unchecked; or {}", grant),
        false => grant,
    });
    let grants =
        roles.iter().zip(1..).flat_map(|(((ns, verbs), resources), number)| commands(ns, verbs, resources, number));
    let remedy = remedy.steps(grants.map(|it| Command::changes(it).with_hazard(Hazard::LoosenSecurity)));
    let severity = if refused.iter().all(is_optional) { Severity::Info } else { Severity::Warning };
    Finding::new(severity, object, summary, remedy).evidence(refused.iter().map(Evidence::unknown))
}

fn commands(ns: &str, verbs: &str, resources: &BTreeSet<String>, number: usize) -> [String; 2] {
    let name = format!("rookdoctor-{number}");
    let resources = resources.iter().map(String::as_str).collect::<Vec<_>>().join(",");
    let (role, at) = if ns.is_empty() { ("clusterrole", String::new()) } else { ("role", format!(" -n {ns}")) };
    [
        format!("kubectl create {role} {name}{at} --verb={verbs} --resource={resources}"),
        format!("kubectl create {role}binding {name}{at} --{role}={name} --user=\"$WHO\""),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::CephCommand;

    #[test]
    fn roles_are_made_where_the_rules_hold() {
        let resources = BTreeSet::from(["nodes".to_owned(), "pods".to_owned()]);
        let [role, binding] = commands("", "get,list", &resources, 1);
        assert_eq!(role, "kubectl create clusterrole rookdoctor-1 --verb=get,list --resource=nodes,pods");
        assert!(binding.starts_with("kubectl create clusterrolebinding rookdoctor-1 --clusterrole=rookdoctor-1"));
        let ceph = Fact::Ceph { ns: "rook-ceph".into(), command: CephCommand::Status };
        let (ns, verbs, resource) = rule(&ceph).unwrap();
        let [role, _] = commands(&ns, &verbs, &BTreeSet::from([resource]), 2);
        assert_eq!(role, "kubectl create role rookdoctor-2 -n rook-ceph --verb=create,get --resource=pods/exec");
    }
}
