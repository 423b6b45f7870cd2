mod own_config;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::check::{Cause, Joint};
use crate::checks::csi::edit;
use crate::cluster::csi::config::{CLASSIC, CSI_OPERATOR, Entry, Layout, addresses, entries};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::csi::{ceph_classes, driver_object};
use crate::cluster::names::{class_objects, grouped};
use crate::facts::{Facts, Gap, both, kinds, masked, optional};
use crate::findings::about;
use crate::lang::listed;
use crate::objects::address::is_masked;
use crate::objects::ceph_csi::CephConnection;
use crate::objects::kube::{ConfigMap, StorageClass};
use crate::products::rook::MON_ENDPOINTS as ENDPOINTS;
use crate::say;
use crate::shell::Command;
use crate::state::State;

check! {
    /// # What it finds
    /// The CSI configuration is missing, lists outdated mons or lacks a clusterID.
    ///
    /// # What it looks at
    /// The file that the drivers mount: `csi-cluster-config-json` in ConfigMap `rook-ceph-csi-config`, or `config.json`
    /// in `ceph-csi-config` if the ceph-csi-operator deploys them. Its monitors for this CephCluster are compared with
    /// `rook-ceph-mon-endpoints` by address (the port differs with msgr2), and the `clusterID` of each StorageClass of
    /// these drivers with the file's entries.
    ///
    /// # Why it matters
    /// CSI contacts only the monitors in this file. If none of them exists any more, nothing is created or mounted,
    /// although Ceph is healthy; existing mounts keep working. A `clusterID` without an entry fails with `missing
    /// configuration for cluster ID`. A monitor that is out of quorum is left out on purpose. Running pods keep what
    /// they mounted from a deleted ConfigMap, so as long as no pod starts, its loss is a risk.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> get configmap rook-ceph-csi-config ceph-csi-config -o yaml` and
    /// `kubectl -n <cluster namespace> get configmap rook-ceph-mon-endpoints -o jsonpath='{.data.data}'`
    ///
    /// # Fix
    /// Let the operator rewrite it: it does so at startup and whenever the monitors change. Do not edit or delete the
    /// ConfigMap; the operator keeps its entries for all clusters in it. A wrong `clusterID` is a problem in the
    /// StorageClass, which must be recreated, as its parameters cannot be changed. Only content that the operator
    /// cannot parse must be fixed by hand. `kubectl rookdoctor fix CSI009` restarts the operator, with the monitors in
    /// quorum, and compares what it writes with the previous entries.
    ///
    /// # References
    /// ceph-csi internal/util/csiconfig.go; Rook: Troubleshooting/ceph-csi-common-issues; Rook 1.18 and later
    /// name CephConnection and ClientProfile after the namespace of the CephCluster (rook pull request 16269).
    "CSI009" "cluster-config-stale" Csi,
    needs: [Discovery, CsiDeployments, DaemonSets, StorageClasses, Objects, Operators],
    breaks: CsiConfig,
    cures: RestartOperator,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let (plugins, classes) = both(plugins(facts), ceph_classes(facts))?;
    if plugins.is_empty() {
        return Ok(Answered::NotApplicable("no Ceph CSI driver is deployed"));
    }
    if cluster.without_rook {
        return own_config::judged(facts, &plugins);
    }
    let layout = Layout::of(&plugins);
    let (config, endpoints) = both(
        facts.object::<ConfigMap>(&cluster.operator_ns, layout.config),
        facts.object::<ConfigMap>(&cluster.ns, ENDPOINTS),
    )?;
    let endpoints = addresses(endpoints);
    if endpoints.is_empty() {
        return Ok(Answered::NotApplicable("the cluster has no monitors yet"));
    }
    if endpoints.iter().any(|address| is_masked(address)) {
        return Ok(Answered::passed().blind([masked(kinds::CONFIG_MAP, &cluster.ns, ENDPOINTS)]));
    }
    let object = ObjectRef::new(kinds::CONFIG_MAP, &cluster.operator_ns, layout.config);
    let entries = match entries(config, layout.key) {
        Ok(entries) => entries,
        Err(why) => {
            let remedy = rewrite(&cluster.operator_ns, &layout, config);
            return Ok(Answered::judged(vec![unusable(object, layout.key, config, &why, remedy)]));
        }
    };
    let served = classes.values().copied();
    let served = served.filter(|class| plugins.iter().any(|plugin| plugin.driver() == class.provisioner));
    let served: Vec<&StorageClass> = served.collect();
    // Rook before 1.18 names the entry of the other layout after the CephCluster.
    let own = entries.iter().find(|entry| entry.id == cluster.ns || entry.id == cluster.name);
    let mut findings = without_entry(&object, &layout, &entries, &served, (&cluster.ns, own.is_some()));
    if let Some(finding) = findings.iter_mut().find(|it| it.detail.as_ref() == Some(&cluster.ns))
        && own.is_none()
        && layout == CSI_OPERATOR
        && optional(facts.whole(kinds::CLIENT_PROFILE, &cluster.operator_ns, &cluster.ns))? == Some(None)
    {
        finding.summary.cause = Cause::Own(Joint::Colon, say!("{} {} does not exist", "ClientProfile", cluster.ns));
    }
    if let Some(own) = own {
        let stale = own.stale(&endpoints);
        if !stale.is_empty() || own.monitors.is_empty() {
            let writer = writer(facts, &layout, &own.id, &stale)?;
            let touched = served.iter().copied().filter(|class| class.parameters.get("clusterID") == Some(&own.id));
            findings
                .push(stale_monitors(&object, &layout, own, &stale, &endpoints, writer).also(class_objects(touched)));
        }
    }
    Ok(Answered::judged(findings))
}

/// Rook adds its entries to what is there: it stops at what it cannot parse, and at a ConfigMap without any data. Where
/// the ConfigMap or only its text is gone it writes it again.
pub fn can_be_rewritten(config: Option<&ConfigMap>, key: &str) -> bool {
    config.is_none_or(|config| {
        let text = config.data.get(key).is_some_and(|text| !text.trim().is_empty());
        !config.data.is_empty() && !text
    })
}

pub(super) fn unusable(
    object: ObjectRef,
    key: &str,
    config: Option<&ConfigMap>,
    why: &Text,
    remedy: Remedy,
) -> Finding {
    let summary = say!(
        "the driver configuration {} is unusable: a CSI pod that starts now hangs or rejects every volume",
        object
    );
    let evidence = [Evidence::field(&object, format!("data.{key}"), why.english())];
    match config {
        // Pods that run keep what they mounted before it went; one that waits for it is a finding of its own.
        None => Finding::warning(object, summary, remedy).denies(State::Existence).evidence(evidence),
        Some(_) => Finding::critical(object, summary, remedy).evidence(evidence),
    }
}

fn rewrite(ns: &str, layout: &Layout, config: Option<&ConfigMap>) -> Remedy {
    let Layout { config: name, key, writer } = *layout;
    if can_be_rewritten(config, key) {
        return restart(Remedy::guided(say!("restart {}, which then rewrites it", writer)), ns, writer).auto();
    }
    // The writer cannot add a key to a ConfigMap without data.
    if config.is_some_and(|it| it.data.is_empty()) {
        let patch = Mutation::patch(Object::new("configmap", ns, name), json!({"data": {key: "[]"}}));
        let remedy = Remedy::guided(say!("add {} as an empty list, then restart {}, which fills it in", key, writer));
        return restart(remedy.step(patch.into()), ns, writer);
    }
    let remedy = Remedy::guided(say!(
        "fix {} manually, keeping every entry, then restart {}: it only adds its own entries, and stops at text it cannot parse",
        key,
        writer
    ))
    .step(Command::reads(format!("kubectl -n {ns} get configmap {name} -o yaml > {name}.yaml")))
    .step(edit("configmap", ns, name))
    .not_auto(say!("{} cannot add its entries to that, so a restart would change nothing", writer));
    restart(remedy, ns, writer)
}

/// The lagging component: the ceph-csi-operator if Rook's CephConnection already has the right monitors.
pub fn writer(facts: &Facts<'_>, layout: &Layout, id: &str, stale: &[&str]) -> Result<&'static str, Gap> {
    let is_custom = layout.config == CSI_OPERATOR.config && facts.installed(kinds::CEPH_CONNECTION)?;
    if !is_custom {
        return Ok(CLASSIC.writer);
    }
    let connection = facts.object::<CephConnection>(&facts.cluster()?.operator_ns, id)?;
    let monitors = connection.map_or(&[][..], |connection| &connection.spec.monitors);
    let is_correct = !monitors.is_empty() && !monitors.iter().any(|mon| stale.contains(&mon.as_str()));
    Ok(if is_correct { CSI_OPERATOR.writer } else { CLASSIC.writer })
}

fn stale_monitors(
    object: &ObjectRef,
    layout: &Layout,
    own: &Entry,
    stale: &[&str],
    endpoints: &BTreeSet<&str>,
    writer: &str,
) -> Finding {
    let known = say!("{}", listed(endpoints)).english();
    let (severity, summary) = if stale.len() == own.monitors.len() {
        let summary = say!("CSI knows no existing monitor of {}: no volume can be created or mounted", own.id);
        (Severity::Critical, summary)
    } else {
        (Severity::Warning, say!("CSI still contacts monitors of {} that no longer exist: {}", own.id, listed(stale)))
    };
    let remedy = Remedy::guided(say!(
        "restart {}, which then rewrites the driver configuration; do not edit or delete {}",
        writer,
        object
    ));
    let configured = match own.monitors.as_slice() {
        [] => "no monitors".to_owned(),
        monitors => say!("{}", listed(monitors)).english(),
    };
    Finding::new(severity, object.clone(), summary, restart(remedy, &object.namespace, writer).auto())
        .detail(own.id.clone())
        .evidence([
            Evidence::field(object, format!("data.{}", layout.key), format!("{}: {configured}", own.id)),
            Evidence { from: format!("ConfigMap {ENDPOINTS}"), field: "data.data".into(), at: None, excerpt: known },
        ])
}

/// Classes with an unknown clusterID, by that ID.
fn without_entry(
    object: &ObjectRef,
    layout: &Layout,
    entries: &[Entry],
    served: &[&StorageClass],
    (own, has_own): (&str, bool),
) -> Vec<Finding> {
    let known = match entries {
        [] => say!("none"),
        entries => say!("{}", listed(entries.iter().map(|entry| &entry.id))),
    };
    let unknown =
        by_id(served.iter().copied()).into_iter().filter(|(id, _)| entries.iter().all(|entry| entry.id != *id));
    let findings = unknown.filter_map(|(id, classes)| {
        let names = listed(class_objects(classes.iter().copied()));
        let summary = say!("{} has clusterID {}, which CSI has no configuration for (known: {})", names, id, known).with_headline(say!("CSI has no configuration for the clusterID {} of {}", id, names));
        let advice = match entries {
            // The other entries are of other clusters, subvolume groups or RADOS namespaces.
            _ if id == own && !has_own => say!(
                "restart the operator, which configures it again. Keep the StorageClass: its clusterID is that of this cluster"
            ),
            [only] if has_own => say!(
                "recreate the StorageClass with clusterID {}, the only one CSI knows: its parameters are immutable; if {} is correct, restart the operator, which configures it",
                only.id,
                id
            ),
            _ => say!(
                "recreate the StorageClass with a known clusterID if this one is misspelled or from an earlier cluster: its parameters are immutable; if {} is correct, restart the operator, which configures it",
                id
            ),
        };
        let remedy = if id == own {
            restart(Remedy::guided(advice), &object.namespace, CLASSIC.writer).auto()
        } else {
            let change = json!({"parameters": {"clusterID": own}});
            let corrected = classes.iter().filter(|_| entries.iter().any(|entry| entry.id == own)).map(|class| {
                crate::cure::storage_class::recreate_class(&class.metadata.name, &change).when(format!("if it is meant for the cluster in {own}"))
            });
            let restart = crate::cluster::rook::operator::restart(&object.namespace).when("if the clusterID is correct");
            Remedy::guided(advice).steps(corrected).step(restart).not_auto(say!("clusterID {} does not belong to this cluster: check whether it is misspelled, or belongs to a deleted subvolume group or RADOS namespace", id))
        };
        let seen = Evidence::field(object, format!("data.{}", layout.key), format!("clusterIDs: {}", known.english()));
        Some(of_id(id, &classes, summary, remedy)?.evidence([seen]))
    });
    findings.collect()
}

/// The classes that name a clusterID, by that.
pub(super) fn by_id<'c>(classes: impl Iterator<Item = &'c StorageClass>) -> BTreeMap<&'c str, Vec<&'c StorageClass>> {
    let id = |class: &'c StorageClass| class.parameters.get("clusterID").filter(|id| !id.is_empty());
    grouped(classes.filter_map(|class| Some((id(class)?.as_str(), class))))
}

/// The finding about the classes of a clusterID that leads to no monitors.
pub(super) fn of_id(id: &str, classes: &[&StorageClass], summary: Text, remedy: Remedy) -> Option<Finding> {
    let objects = class_objects(classes.iter().copied());
    let finding = about(Severity::Warning, &objects, summary, remedy)?.detail(id);
    let named = Evidence::field(objects.first()?, "parameters.clusterID", id);
    Some(finding.also([driver_object(&classes.first()?.provisioner)]).evidence([named]))
}

fn restart(remedy: Remedy, ns: &str, writer: &str) -> Remedy {
    remedy
        .step(Mutation::Restart(Object::deployment(ns, writer)).into())
        .step(Command::reads(format!("kubectl -n {ns} rollout status deployment {writer} --timeout=10m")))
}
