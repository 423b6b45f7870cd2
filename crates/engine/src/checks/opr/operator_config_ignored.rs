use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::rook::operator::{OPERATOR, OPERATOR_CONFIG, operator};
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::kube::{ConfigMap, Deployment};
use crate::products::version::minor;
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it finds
    /// Operator settings are in the wrong namespace, overridden or obsolete.
    ///
    /// # What it looks at
    /// Settings that have no effect. The ConfigMap `rook-ceph-operator-config` in the cluster's namespace, while the
    /// operator runs in another and reads only the one in its own. Informational: variables in the operator's
    /// Deployment that the ConfigMap overrides with a different value, CSI settings that Rook 1.20 no longer reads, and
    /// a missing ConfigMap.
    ///
    /// # Why it matters
    /// Nothing complains about a setting that is never read. The drivers stay off, the tolerations are not applied, and
    /// people look for the fault where the setting is.
    ///
    /// # Confirm by hand
    /// `kubectl get cm -A --field-selector metadata.name=rook-ceph-operator-config`, and the `op-k8sutil` lines in the
    /// operator's log, which show each value and whether it comes from the ConfigMap, the environment or the default.
    ///
    /// # Fix
    /// Move the settings into the ConfigMap in the operator's namespace, and nowhere else. From Rook 1.20, CSI is
    /// configured through the ceph-csi-operator's OperatorConfig and Driver resources. If the node plugins are
    /// replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-common-issues, "Operator environment variables are ignored"; Upgrade/rook-upgrade for
    /// 1.20; pkg/operator/k8sutil/configmap.go.
    "OPR007" "operator-config-ignored" Opr,
    needs: [Operators, Objects],
    breaks: Advised,
}

/// The release from which CSI is set by resources of its own.
const CSI_OPERATOR_ONLY: (u32, u32) = (1, 20);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let Some(operator) = operator(facts)? else { return Ok(Answered::passed()) };
    let cluster = facts.cluster()?;
    let (ns, home) = (cluster.ns.as_str(), cluster.operator_ns.as_str());
    let own = facts.object::<ConfigMap>(home, OPERATOR_CONFIG);
    // In the namespace of a second operator it is that one's.
    let is_stray = ns != home && !facts.operators()?.iter().any(|operator| operator.metadata.namespace == ns);
    let stray = if is_stray { facts.object::<ConfigMap>(ns, OPERATOR_CONFIG) } else { Ok(None) };
    let (own, stray) = both(own, stray)?;
    let mut findings: Vec<Finding> =
        stray.filter(|map| !map.data.is_empty()).map(|map| misplaced(map, home)).into_iter().collect();
    match own {
        None => findings.push(absent(home)),
        Some(map) => findings.extend([overridden(map, operator), retired(map, operator)].into_iter().flatten()),
    }
    Ok(Answered::judged(findings))
}

fn misplaced(map: &ConfigMap, home: &str) -> Finding {
    let object = ObjectRef::of::<ConfigMap>(&map.metadata);
    let keys: Vec<&str> = map.data.keys().map(String::as_str).take(8).collect();
    let ns = &map.metadata.namespace;
    let summary =
        say!("the operator in {} does not read its settings from {}: {} have no effect", home, ns, keys.join(", "));
    let remedy = Remedy::guided(say!("move the settings into the ConfigMap in {}, then delete this one. Check each one first, as it then takes effect: a CSI setting can replace the node plugins, whose ceph-fuse and rbd-nbd mounts die with them", home))
        .step(Mutation::OpenEditor(Object::new("configmap", home, OPERATOR_CONFIG)).into());
    let place = Evidence::field(&object, "metadata.namespace", ns);
    let settings = map.data.iter().take(8).map(|(key, value)| Evidence::field(&object, format!("data.{key}"), value));
    Finding::warning(object.clone(), summary, remedy).evidence([place]).evidence(settings)
}

fn absent(home: &str) -> Finding {
    let object = ObjectRef::new(kinds::CONFIG_MAP, home, OPERATOR_CONFIG);
    let summary = say!("ConfigMap {} is missing: only the operator's environment and defaults apply", OPERATOR_CONFIG);
    let remedy = Remedy::advice(say!("create it, even if empty, so that there is a place for settings"))
        .step(Command::changes(format!("kubectl -n {home} create cm {OPERATOR_CONFIG}")));
    let evidence = Evidence::field(&object, "metadata", "no such ConfigMap");
    Finding::info(object, summary, remedy).detail("absent").evidence([evidence])
}

/// Environment settings that the ConfigMap sets to a different value.
fn overridden(map: &ConfigMap, operator: &Deployment) -> Option<Finding> {
    let variables = operator.spec.template.spec.containers.iter().flat_map(|container| &container.env);
    let lost: Vec<String> = variables
        .filter(|variable| !variable.value.is_empty())
        .filter_map(|variable| {
            let value = map.data.get(&variable.name).filter(|value| **value != variable.value)?;
            Some(format!("{}={} (ConfigMap: {value})", variable.name, variable.value))
        })
        .collect();
    let first = lost.first()?;
    let unset: Vec<String> =
        lost.iter().filter_map(|it| Some(quoted(&format!("{}-", it.split_once('=')?.0)))).collect();
    let object = ObjectRef::of::<Deployment>(&operator.metadata);
    let summary = say!("the ConfigMap overrides {} variables in the operator's Deployment: {}", lost.len(), first);
    let remedy = Remedy::advice(say!("keep each setting in the ConfigMap only")).step(
        Command::disrupts(format!(
            "kubectl -n {} set env deploy/{OPERATOR} {}",
            operator.metadata.namespace,
            unset.join(" ")
        ))
        .when("this restarts the operator"),
    );
    let evidence: Vec<Evidence> =
        lost.iter().take(8).map(|it| Evidence::field(&object, "spec.template.spec.containers[].env", it)).collect();
    Some(Finding::info(object, summary, remedy).detail("overridden").evidence(evidence))
}

/// Settings of CSI that this version leaves to the ceph-csi-operator.
fn retired(map: &ConfigMap, operator: &Deployment) -> Option<Finding> {
    minor(operator.image_tag()?).filter(|version| *version >= CSI_OPERATOR_ONLY)?;
    let is_csi = |key: &&str| ["CSI_", "ROOK_CSI_", "CSIADDONS_"].iter().any(|prefix| key.starts_with(prefix));
    let keys: Vec<&str> = map.data.keys().map(String::as_str).filter(is_csi).collect();
    let first = keys.first()?;
    let object = ObjectRef::of::<ConfigMap>(&map.metadata);
    let summary = say!("{} leftover CSI settings have had no effect since Rook 1.20: {} and others", keys.len(), first);
    let remedy = Remedy::advice(say!(
        "check that the csi.ceph.io OperatorConfig and Drivers have the same settings, then delete these keys"
    ));
    let listed = keys.iter().take(12).copied().collect::<Vec<_>>().join(", ");
    let evidence = Evidence::field(&object, "data", listed);
    Some(Finding::info(object, summary, remedy).detail("retired").evidence([evidence]))
}
