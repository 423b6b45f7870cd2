pub(crate) mod missing_crds;
mod service_monitor;

use serde_json::json;

use self::service_monitor::Monitor;
use crate::action::{Mutation, Object, Upgrade};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Remedy, Text};
use crate::check::{Cause, Joint, Summary};
use crate::cluster::kube::refusal::refusal;
use crate::cluster::rook::operator::{OPERATOR, operator, operator_log, operator_object, restart};
use crate::cure::commands::patch_spec;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Log, LogLine, Settled, Unknown, both, known};
use crate::facts::{Select, kinds, optional};
use crate::lang::listed;
use crate::objects::kube::Deployment;
use crate::objects::kube::RoleBinding;
use crate::products::version;
use crate::products::{ceph_csi, rook};
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::time;

check! {
    /// # What it finds
    /// The operator lacks a permission, or a Rook CRD is missing or outdated.
    ///
    /// # What it looks at
    /// API discovery, for the kinds of `ceph.rook.io` that the operator's version has.
    /// The last twenty minutes of the operator's log: `is forbidden: User "system:serviceaccount:… cannot …`, which
    /// names the permission that its service account lacks, and `no matches for kind "…"` or `the server could not find
    /// the requested resource` for Rook's own kinds, which points to a missing or outdated CRD.
    /// With `spec.monitoring.enabled` and the ServiceMonitor CRD: whether the ServiceMonitor `rook-ceph-mgr` exists, and
    /// if not, whether the operator's roles allow it to create one.
    ///
    /// # Why it matters
    /// Upgrading only the operator's image leaves the previous version's CRDs and roles in place. The operator then
    /// fails on the first thing that is new, or does not start its controllers at all.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator-ns> logs deploy/rook-ceph-operator --tail=500 | grep -e forbidden -e 'no matches'`.
    ///
    /// # Fix
    /// Apply `crds.yaml`, `common.yaml` and, from Rook 1.18 on, `csi-operator.yaml` for exactly the operator's version;
    /// with Helm, upgrade the chart to that version, and from Rook 1.20 on the `ceph-csi-drivers` chart as well. For a
    /// cluster in its own namespace, also apply `common-second-cluster.yaml`. Permissions need no restart; controllers
    /// for new kinds start when the operator does. Use your own copy of the manifests, or your Helm values: the stock
    /// ones reset your settings.
    ///
    /// # References
    /// Rook: Upgrade/rook-upgrade, "Update common resources and CRDs"; Helm-Charts/operator-chart.
    "OPR012" "operator-rights-or-crds-stale" Opr,
    needs: [Discovery, CephClusters, Operators, OperatorPods, Objects, Logs],
    breaks: OperatorMay,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let mut gaps = Vec::new();
    let ((log, monitor), _) = both(
        both(operator_log(facts).settled(), service_monitor::read(facts).settled()),
        missing_crds::find(facts).settled(),
    )?;
    let (log, monitor) = (known(log, &mut gaps).flatten(), known(monitor, &mut gaps).unwrap_or(Monitor::NotRequested));
    let mut findings = of_crds_and_log(facts, log, &monitor, &mut gaps)?;
    let cluster = facts.cluster()?;
    let logged = log.and_then(|(pod, log)| {
        let says = |it: &LogLine| refused(&it.text, |ns| ns == cluster.ns).filter(|_| monitor.covers(it));
        let (line, summary) = newest(facts, log, says)?;
        Some((Evidence::log(&cluster.operator_ns, &pod.name, OPERATOR, line), summary))
    });
    let grant = monitoring(cluster, operator(facts)?);
    if let Some(finding) = service_monitor::finding(facts, &monitor, logged, grant, &mut gaps)? {
        let is_taken = findings.iter().any(|it| it.detail.as_deref() == Some("rights"));
        findings.push(finding.detail(if is_taken { "monitoring" } else { "rights" }));
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn of_crds_and_log(
    facts: &Facts<'_>,
    log: Option<(&PodRow, &Log)>,
    monitor: &Monitor<'_>,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<Finding>, Gap> {
    let (missing, operator) = both(missing_crds::find(facts).settled(), operator(facts))?;
    let mut findings = Vec::new();
    if let Some(missing) = known(missing, gaps).flatten() {
        let Cluster { ns, operator_ns, .. } = facts.cluster()?;
        let remedy = if missing.is_upgrade_useless && operator.and_then(helm_release).is_some() {
            Remedy::proved(say!("apply the CRDs for {}, the operator's version", missing.version)).step(apply(
                "crds.yaml",
                missing.version,
                ns,
                operator_ns,
            ))
        } else {
            remedy(ns, operator_ns, operator)
        };
        findings.push(missing.finding(operator_object(facts)?, remedy));
    }
    let Some((pod, log)) = log else { return Ok(findings) };
    let cluster = facts.cluster()?;
    let ours = |ns: &str| ns == cluster.ns || ns == cluster.operator_ns;
    let permissions = newest(facts, log, |it| refused(&it.text, ours).filter(|_| !monitor.covers(it)));
    let mut crds = newest(facts, log, |it| unserved(&it.text));
    if let Some((line, _)) = &crds {
        // The line is evidence that the operator fails on the missing CRDs. One about another group replaces that finding.
        let missing = findings.pop();
        if let Some(missing) = missing.filter(|_| line.text.contains(kinds::CEPH_CLUSTER.group)) {
            let evidence = Evidence::log(&cluster.operator_ns, &pod.name, OPERATOR, line);
            findings.push(missing.denies(State::OperatorMay).evidence([evidence]));
            crds = None;
        }
    }
    for (detail, found) in [("rights", permissions), ("crds", crds)] {
        let Some((line, summary)) = found else { continue };
        let object = operator_object(facts)?;
        let evidence = Evidence::log(&object.namespace, &pod.name, OPERATOR, line);
        let is_of_monitoring = refusal(&line.text).is_some_and(|it| it.group == MONITORING);
        let bindings = if detail == "rights" && !is_of_monitoring { missing_bindings(facts)? } else { None };
        let summary = Summary::from(summary);
        let (summary, remedy) = match bindings {
            Some((cause, remedy)) => (summary.with(Cause::Own(Joint::Because, cause)), remedy),
            None if is_of_monitoring => (summary, monitoring(cluster, operator)),
            None => (summary, remedy(&cluster.ns, &object.namespace, operator)),
        };
        findings.push(Finding::warning(object, summary, remedy).detail(detail).since(line.at).evidence([evidence]));
    }
    Ok(findings)
}

/// The operator's RoleBindings that are gone, although Rook's others in the same namespace are there.
fn missing_bindings(facts: &Facts<'_>) -> Result<Option<(Text, Remedy)>, Gap> {
    let Cluster { ns, operator_ns, .. } = facts.cluster()?;
    let list = |ns| optional(facts.list::<RoleBinding>(Some(ns), Select::all()));
    let (of_operator, of_cluster) = both(list(operator_ns), list(ns))?;
    let expected = [
        (of_operator, operator_ns, "Role", "rook-ceph-system"),
        (of_cluster, ns, "ClusterRole", "rook-ceph-cluster-mgmt"),
    ];
    let missing = expected.into_iter().filter(|(bindings, .., role)| {
        let roles: Vec<&str> = bindings.unwrap_or_default().iter().map(|it| it.role_ref.name.as_str()).collect();
        roles.iter().any(|name| name.starts_with("rook-ceph-")) && !roles.contains(role)
    });
    let (names, steps): (Vec<&str>, Vec<Command>) = missing
        .map(|(_, ns, kind, role)| {
            let binding = json!({
                "apiVersion": "rbac.authorization.k8s.io/v1",
                "kind": "RoleBinding",
                "metadata": {"name": role, "namespace": ns},
                "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": kind, "name": role},
                "subjects": [{"kind": "ServiceAccount", "name": "rook-ceph-system", "namespace": operator_ns}],
            });
            (role, Command::from(Mutation::Create(Object::new("rolebinding", ns, role), binding)))
        })
        .unzip();
    let remedy = Remedy::proved(say!(
        "create the missing RoleBindings, then restart the operator, which may have started without its settings"
    ));
    Ok((!names.is_empty())
        .then(|| (say!("RoleBindings are missing: {}", listed(names)), remedy.steps(steps).step(restart(operator_ns)))))
}

/// The newest line that says so, if it is recent.
fn newest<'l>(facts: &Facts<'_>, log: &'l Log, says: impl Fn(&LogLine) -> Option<Text>) -> Option<(&'l LogLine, Text)> {
    let mut recent = log.lines.iter().rev().filter(|line| time::is_within(facts, line.at, time::RECONCILE_REPEAT));
    recent.find_map(|line| Some((line, says(line)?)))
}

/// A refusal in another cluster's namespace is not this cluster's.
fn refused(text: &str, ours: impl Fn(&str) -> bool) -> Option<Text> {
    let refusal = refusal(text).filter(|refusal| refusal.place.is_none_or(ours))?;
    Some(match refusal.place {
        Some(ns) => say!("the operator's service account cannot {} in {}", refusal.what(), ns),
        None => say!("the operator's service account cannot {} at the cluster scope", refusal.what()),
    })
}

/// The kind that is absent, if it is one of those that Rook brings.
fn unserved(text: &str) -> Option<Text> {
    let ours = |what: &str| ["ceph.rook.io", "csi.ceph.io", "objectbucket.io"].iter().any(|group| what.contains(group));
    let told = |what: &str| say!("the API server does not serve {}, which the operator needs", what);
    if let Some((_, rest)) = text.split_once("no matches for kind \"") {
        let (kind, rest) = rest.split_once('"')?;
        return ours(rest).then(|| told(kind));
    }
    let (_, rest) = text.split_once("the server could not find the requested resource (")?;
    let resource = rest.split([' ', ')']).find(|word| ours(word))?;
    Some(told(resource))
}

/// The group of the Prometheus operator. Rights to it come apart from the others: with the value `monitoring.enabled` of
/// the operator's chart, or with `monitoring/rbac.yaml`.
const MONITORING: &str = "monitoring.coreos.com";

fn monitoring(cluster: &Cluster, operator: Option<&Deployment>) -> Remedy {
    let Cluster { ns, operator_ns, .. } = cluster;
    let version = operator.and_then(Deployment::image_tag).unwrap_or("<the operator's version>");
    let remedy = match operator.and_then(helm_release) {
        Some(release) => Remedy::proved(say!(
            "set monitoring.enabled=true in the operator chart's own values, or disable monitoring in the CephCluster: it requests monitoring, and only this value gives the operator the permissions for it"
        ))
        .step(Command::disrupts(format!("{} --set monitoring.enabled=true", rook::upgrade_chart(release, operator_ns, version)))),
        None => Remedy::proved(say!(
            "apply monitoring/rbac.yaml for the operator's version, or disable monitoring in the CephCluster: it requests monitoring, and only that file has the permissions for it"
        ))
        .step(apply(rook::MONITORING_RBAC, version, ns, operator_ns)),
    };
    remedy.step(patch_spec(cluster, json!({"monitoring": {"enabled": false}})).when("or, without monitoring"))
}

fn apply(file: &str, version: &str, ns: &str, operator_ns: &str) -> Command {
    let [file, version, ns, operator_ns] = [file, version, ns, operator_ns].map(str::to_owned);
    Mutation::Upgrade(Upgrade::Manifest { file, version, ns, operator_ns }).into()
}

pub(crate) fn helm_release(operator: &Deployment) -> Option<&String> {
    operator.metadata.annotations.get("meta.helm.sh/release-name")
}

fn remedy(ns: &str, operator_ns: &str, operator: Option<&Deployment>) -> Remedy {
    let version = operator.and_then(Deployment::image_tag).unwrap_or("<the operator's version>");
    if let Some(release) = operator.and_then(helm_release) {
        let chart =
            Upgrade::OperatorChart { release: release.clone(), ns: operator_ns.into(), version: version.into() };
        let remedy = Remedy::proved(say!("upgrade the chart to {}: the image alone is not enough", version))
            .step(Mutation::Upgrade(chart).into());
        if version::minor(version).is_none_or(|version| version < (1, 20)) {
            return remedy;
        }
        return remedy
            .step(
                Command::from(Mutation::Upgrade(Upgrade::DriversChart { ns: operator_ns.into() }))
                    .when("if the Helm release ceph-csi-drivers exists"),
            )
            .step(
                Command::disrupts(ceph_csi::install_drivers(operator_ns, version))
                    .when("if it does not, with the driver names that your StorageClasses use"),
            );
    }
    let remedy = Remedy::proved(say!("apply the CRDs and common resources for {}, the operator's version", version));
    remedy.steps(rook::manifests(version).map(|file| apply(file, version, ns, operator_ns)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refusals_and_absent_kinds_are_read() {
        let ours = |ns: &str| ns == "rook-ceph";
        let user = r#"is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot"#;
        for (text, expected) in [
            (
                format!(
                    r#"endpointslices.discovery.k8s.io {user} list resource "endpointslices" in API group "discovery.k8s.io" at the cluster scope"#
                ),
                Some("list endpointslices.discovery.k8s.io at the cluster scope"),
            ),
            (
                format!(r#"pods "x" {user} delete resource "pods" in API group "" in the namespace "rook-ceph""#),
                Some("delete pods in rook-ceph"),
            ),
            (format!(r#"pods "x" {user} delete resource "pods" in API group "" in the namespace "other""#), None),
            (r#"pods "x" is forbidden: violates PodSecurity "baseline:latest""#.to_owned(), None),
        ] {
            let told = refused(&text, ours).map(|it| it.english());
            let expected = expected.map(|what| format!("the operator's service account cannot {what}"));
            assert_eq!(told, expected, "{text}");
        }
        for (text, expected) in [
            (r#"no matches for kind "CephNVMeOFGateway" in version "ceph.rook.io/v1""#, Some("CephNVMeOFGateway")),
            (r#"no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1""#, None),
            (
                "the server could not find the requested resource (get cephcosidrivers.ceph.rook.io)",
                Some("cephcosidrivers.ceph.rook.io"),
            ),
        ] {
            let told = unserved(text).map(|it| it.english());
            let expected =
                expected.map(|what| format!("the API server does not serve {what}, which the operator needs"));
            assert_eq!(told, expected, "{text}");
        }
    }
}
