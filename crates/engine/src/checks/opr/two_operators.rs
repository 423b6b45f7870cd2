use super::do_not_reconcile_left::image_of;
use crate::action::Mutation;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::rook::operator::{OPERATOR, OWN_NAMESPACE_ONLY, watches};
use crate::facts::{Facts, Gap};
use crate::findings::about;
use crate::objects::kube::Deployment;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Several operators, or replicas of one, manage the same CephCluster.
    ///
    /// # What it looks at
    /// All `rook-ceph-operator` Deployments that are not scaled to 0 and that watch the CephCluster's namespace: an
    /// operator watches its own, and all others unless its ROOK_CURRENT_NAMESPACE_ONLY setting (ConfigMap
    /// `rook-ceph-operator-config` overrides the environment) is "true". More than one of them, or one with several
    /// replicas, is reported.
    ///
    /// # Why it matters
    /// Rook has no leader election among operators. Two of them fail over the same monitor twice, revert each other's
    /// Deployments when their versions differ, and each treats the other's changes as someone's mistake.
    ///
    /// # Confirm by hand
    /// `kubectl get deploy -A --field-selector metadata.name=rook-ceph-operator` and
    /// `kubectl -n <operator-ns> set env deploy/rook-ceph-operator --list`.
    ///
    /// # Fix
    /// Keep one operator for all clusters, or set ROOK_CURRENT_NAMESPACE_ONLY to "true" for each one that shares
    /// its namespace with its only cluster. Never scale an operator beyond one replica.
    ///
    /// # References
    /// Rook: deploy/examples/operator.yaml (ROOK_CURRENT_NAMESPACE_ONLY, strategy Recreate); pkg/operator/ceph:
    /// the manager runs with LeaderElection off; Storage-Configuration/Advanced/ceph-configuration, "Deploying a second cluster".
    "OPR013" "two-operators" Opr,
    needs: [Operators, Objects],
    breaks: Release,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let running = facts.operators()?.iter().filter(|it| it.metadata.deletion_timestamp.is_none() && replicas(it) > 0);
    let running: Vec<&Deployment> = running.collect();
    if running.iter().map(|operator| replicas(operator)).sum::<i64>() < 2 {
        return Ok(Answered::passed());
    }
    let watched = facts.each(running, |facts, operator| watches(facts, operator, &cluster.ns))?;
    let watching = watched.seen.iter().filter(|(_, watches)| *watches == Some(true)).map(|(operator, _)| *operator);
    let mut watching: Vec<&Deployment> = watching.collect();
    // The one that is the cluster's own names the finding.
    watching.sort_by_key(|operator| operator.metadata.namespace != cluster.operator_ns);
    let copies: i64 = watching.iter().map(|operator| replicas(operator)).sum();
    let finding = (copies >= 2).then(|| finding(&watching, &cluster.ns, copies)).flatten();
    Ok(Answered::judged(finding.into_iter().collect()).blind(watched.blind))
}

fn replicas(operator: &Deployment) -> i64 {
    operator.spec.replicas.unwrap_or(1).into()
}

fn finding(watching: &[&Deployment], ns: &str, copies: i64) -> Option<Finding> {
    let objects = Vec::from_iter(watching.iter().map(|operator| ObjectRef::of::<Deployment>(&operator.metadata)));
    let homes: Vec<&str> = watching.iter().map(|operator| operator.metadata.namespace.as_str()).collect();
    let summary = say!(
        "{} operators are managing the CephCluster in {} at the same time (from {})",
        copies,
        ns,
        homes.join(", ")
    );
    let mut remedy = Remedy::proved(say!(
        "decide which one to keep, check that it has the cluster's Rook version, and stop the others or limit them to their own namespace"
    ));
    for operator in watching.iter().filter(|operator| replicas(operator) > 1) {
        let home = &operator.metadata.namespace;
        remedy = remedy.step(Mutation::scale(home, OPERATOR, 1).into());
    }
    // An operator in the cluster's own namespace looks after it whatever is set.
    for home in homes.iter().skip(1).filter(|home| **home != ns) {
        remedy = remedy
            .step(Command::disrupts(format!("kubectl -n {home} set env deploy/{OPERATOR} {OWN_NAMESPACE_ONLY}=true")));
    }
    let evidence = watching.iter().map(|operator| {
        let excerpt = format!("{}, image {}", replicas(operator), image_of(operator));
        Evidence::field(&ObjectRef::of::<Deployment>(&operator.metadata), "spec.replicas", excerpt)
    });
    Some(about(Severity::Warning, &objects, summary, remedy)?.evidence(evidence))
}
