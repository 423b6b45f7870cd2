use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Check, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::checks::img::image_overridden::is_downgrade;
use crate::cluster::age::ago;
use crate::cluster::rook::operator::{DO_NOT_RECONCILE, restart};
use crate::facts::{Facts, Gap, Settled, known};
use crate::hazard::Hazard;
use crate::objects::kube::{Deployment, ManagedFields, Meta};
use crate::objects::rook::CephCluster;
use crate::products::version::parse_version;
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::time;

check! {
    /// # What it finds
    /// A leftover do-not-reconcile label or cleanup policy stops Rook's updates.
    ///
    /// # What it looks at
    /// The label `ceph.rook.io/do-not-reconcile` on daemon Deployments and on the CephCluster itself, when no
    /// maintenance explains it: neither a `*-maintenance` Deployment, nor zero replicas, nor an OSD replacement that
    /// Rook performs itself (annotations `osd.rook.io/replace*`). The presence of the label counts, not its value;
    /// managedFields show who set it and when. In the first hour it is informational only. Also
    /// `spec.cleanupPolicy.confirmation` on a CephCluster that is not being deleted.
    ///
    /// # Why it matters
    /// The operator leaves such a Deployment alone: it misses every upgrade and every settings change. On one monitor,
    /// the label stops the health check of all monitors, so none fails over. On the CephCluster (Rook 1.18.9, 1.19 and
    /// later) it stops the whole reconcile. So does a confirmed cleanup policy: the operator waits for the cluster to
    /// be deleted so that it can wipe its disks. This gets left behind when a cluster is torn down and recreated from
    /// the same values.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get deploy,cephcluster -l ceph.rook.io/do-not-reconcile --show-managed-fields -o yaml`.
    ///
    /// # Fix
    /// Ask why it was set. Then remove it, one daemon at a time with clean PGs in between; the operator brings the
    /// Deployment up to date. That also reverts a hand-edited image to the CephCluster's. `kubectl rookdoctor fix
    /// OPR006` removes it if the image is the CephCluster's and nothing newer is running; for the CephCluster itself,
    /// only if no change to its spec is pending. Undo: restore the label with its old value. `fix` removes the
    /// confirmation of a cleanup policy before any other fix, and `fix undo` does not set it again.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-common-issues and the kubectl plugin's `maintenance`; rook pull request 16874. Pages
    /// that say `debug start` for it are older than that command.
    "OPR006" "do-not-reconcile-left" Opr,
    needs: [Discovery, CephClusters, MarkedDeployments],
    breaks: Release,
    cures: ResumeReconcile,
}

const CLEANUP_POLICY: &str = "cleanup-policy";

/// Whether it is the finding of a confirmed cleanup policy. That comes first, as it blocks every other fix.
pub fn is_cleanup_policy(check: &Check, finding: &Finding) -> bool {
    check == &CHECK && finding.detail.as_deref() == Some(CLEANUP_POLICY)
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let operator_ns = &facts.cluster()?.operator_ns;
    let cluster = facts.ceph_cluster()?;
    let mut findings: Vec<Finding> = on_cluster(facts, cluster).into_iter().chain(to_be_wiped(cluster)).collect();
    let mut gaps = Vec::new();
    let marked = known(facts.marked_deployments().settled()?, &mut gaps).unwrap_or_default();
    let left = marked.iter().filter(|deployment| !has_reason(deployment, marked));
    findings.extend(left.map(|deployment| on_deployment(facts, deployment, cluster, operator_ns)));
    Ok(Answered::judged(findings).blind(gaps))
}

fn has_reason(deployment: &Deployment, marked: &[Deployment]) -> bool {
    let name = &deployment.metadata.name;
    let stands_in = format!("{name}-maintenance");
    name.ends_with("-maintenance")
        || deployment.spec.replicas == Some(0)
        || deployment.metadata.annotations.keys().any(|key| key.starts_with("osd.rook.io/replace"))
        || marked.iter().any(|other| other.metadata.name == stands_in)
}

fn on_deployment(facts: &Facts<'_>, deployment: &Deployment, cluster: &CephCluster, operator_ns: &str) -> Finding {
    let (meta, image) = (&deployment.metadata, &cluster.spec.ceph_version.image);
    let object = ObjectRef::of::<Deployment>(meta);
    let freezes = match meta.labels.get("app").map(String::as_str) {
        Some("rook-ceph-mon") => say!("it is not updated, and no monitor at all is watched or failed over"),
        Some("rook-ceph-osd") => say!("this OSD is not updated"),
        _ => say!("it is not updated"),
    };
    let used = image_of(deployment);
    let differs = !image.is_empty() && used != image;
    let summary = say!(
        "the operator ignores {} ({} {}), though no maintenance is in progress: {}",
        meta.name,
        DO_NOT_RECONCILE,
        set_by(facts, meta),
        freezes
    )
    .with_headline(say!(
        "the operator ignores {}: it has the label do-not-reconcile, though no maintenance is in progress",
        meta.name
    ));
    let remedy = if differs {
        say!(
            "find out why it runs {} and whether {} also solves that; then remove the label, one daemon at a time with clean PGs in between; the operator then updates it to the CephCluster's image",
            used,
            image
        )
    } else {
        say!(
            "remove the label, one daemon at a time with clean PGs in between; the operator then updates it to the CephCluster's image"
        )
    };
    let is_newer = runs_newer(deployment, cluster).is_some() || is_downgrade(used, image);
    let step = remove_label("deployment", meta);
    let remedy = Remedy::proved(remedy).step(if is_newer { step.with_hazard(Hazard::Downgrade) } else { step });
    // The operator does not watch the image of a Deployment.
    let remedy = remedy.steps(differs.then(|| restart(operator_ns)));
    let remedy = match runs_newer(deployment, cluster) {
        _ if differs => remedy.not_auto(say!("it runs {}, and the operator would replace that with {}", used, image)),
        Some(newer) => remedy.not_auto(say!(
            "it runs {}, newer than the CephCluster's {}: the operator would downgrade it, which Ceph does not support",
            newer,
            cluster.status.version.version
        )),
        None if image.is_empty() || is_newer => remedy,
        None => remedy.auto(),
    };
    let kind = meta.labels.get("ceph_daemon_type").zip(meta.labels.get("ceph_daemon_id"));
    let image = differs.then(|| Evidence::field(&object, "spec.template.spec.containers[0].image", used));
    Finding::new(severity(facts, meta), object.clone(), summary, remedy)
        .since(writer(meta).and_then(|writer| writer.time))
        .at(kind.map(|(kind, id)| Place::daemon(kind, id)))
        .evidence([evidence(meta, &object)])
        .evidence(image)
}

/// The image of the daemon itself.
pub fn image_of(deployment: &Deployment) -> &str {
    deployment.spec.template.spec.containers.first().map_or("", |container| container.image.as_str())
}

/// The running version, if newer than the one the CephCluster requests: the operator would downgrade.
pub fn runs_newer<'d>(deployment: &'d Deployment, cluster: &CephCluster) -> Option<&'d str> {
    let runs = deployment.metadata.labels.get("ceph-version")?;
    (parse_version(runs)? > parse_version(&cluster.status.version.version)?).then_some(runs)
}

/// Other changes the operator will apply once it reconciles again; `None` if nothing is pending.
pub fn waits(cluster: &CephCluster) -> Option<Text> {
    let (wanted, found) = (&cluster.spec.ceph_version.image, &cluster.status.version.image);
    if wanted != found && !wanted.is_empty() {
        return Some(say!(
            "the CephCluster requests {} but runs {}: the operator will proceed with the version change",
            wanted,
            found
        ));
    }
    let (wanted, observed) = (cluster.metadata.generation, cluster.status.observed_generation);
    match observed {
        Some(observed) if observed >= wanted => None,
        Some(observed) => Some(say!(
            "the CephCluster is at generation {} and the operator last observed {}: all changes in between will take effect at once",
            wanted,
            observed
        )),
        None => Some(say!("Rook also applies any change to the CephCluster that is pending")),
    }
}

fn on_cluster(facts: &Facts<'_>, cluster: &CephCluster) -> Option<Finding> {
    let meta = &cluster.metadata;
    meta.labels.get(DO_NOT_RECONCILE)?;
    let object = ObjectRef::of::<CephCluster>(meta);
    let summary = say!(
        "the operator is not reconciling CephCluster {} ({} {}): as of Rook 1.18.9, no change to its spec takes effect",
        meta.name,
        DO_NOT_RECONCILE,
        set_by(facts, meta)
    );
    let (remedy, step) =
        (Remedy::proved(say!("find out why it was set, then remove the label")), remove_label("cephcluster", meta));
    let remedy = match waits(cluster) {
        None => remedy.step(step),
        Some(_) if is_downgrade(&cluster.status.version.image, &cluster.spec.ceph_version.image) => {
            remedy.step(step.with_hazard(Hazard::Downgrade))
        }
        Some(_) => remedy.step(step.when("if the pending changes of its spec are wanted")),
    }
    .auto_unless(waits(cluster));
    let since = writer(meta).and_then(|writer| writer.time);
    Some(
        Finding::new(severity(facts, meta), object.clone(), summary, remedy)
            .since(since)
            .evidence([evidence(meta, &object)]),
    )
}

/// The operator does nothing more for it than to wait for its end.
fn to_be_wiped(cluster: &CephCluster) -> Option<Finding> {
    let meta = &cluster.metadata;
    if !cluster.awaits_deletion() {
        return None;
    }
    let object = ObjectRef::of::<CephCluster>(meta);
    let summary = say!(
        "the operator is not managing CephCluster {}: its cleanupPolicy is confirmed, so Rook is only waiting for it to be deleted, and would then wipe its disks",
        meta.name
    )
    .with_headline(say!("cleanupPolicy stops Rook, and deleting the CephCluster would wipe its disks"));
    let patch = json!({"spec": {"cleanupPolicy": {"confirmation": ""}}});
    let remedy = Remedy::proved(say!(
        "Remove spec.cleanupPolicy.confirmation, including from the values or manifest that the CephCluster comes from; the operator then resumes. Do not delete the CephCluster while it is set: that destroys all data"
    ));
    let step = Command::from(Mutation::patch(Object::new("cephcluster", &meta.namespace, &meta.name), patch));
    let remedy = match is_downgrade(&cluster.status.version.image, &cluster.spec.ceph_version.image) {
        true => remedy.step(step.with_hazard(Hazard::Downgrade)),
        false => remedy.step(step).auto(),
    };
    let writer = meta.written_by(&["f:spec", "f:cleanupPolicy", "f:confirmation"]);
    let evidence =
        Evidence::field(&object, "spec.cleanupPolicy.confirmation", &cluster.spec.cleanup_policy.confirmation);
    Some(
        Finding::critical(object, summary, remedy)
            .detail(CLEANUP_POLICY)
            .denies(State::OperatorMay)
            .since(writer.and_then(|writer| writer.time))
            .evidence([evidence]),
    )
}

fn writer(meta: &Meta) -> Option<&ManagedFields> {
    meta.written_by(&["f:metadata", "f:labels", "f:ceph.rook.io/do-not-reconcile"])
}

fn severity(facts: &Facts<'_>, meta: &Meta) -> Severity {
    let fresh = time::is_within(facts, writer(meta).and_then(|writer| writer.time), time::ROLLOUT);
    if fresh { Severity::Info } else { Severity::Warning }
}

fn remove_label(kind: &str, meta: &Meta) -> Command {
    let patch = json!({"metadata": {"labels": {DO_NOT_RECONCILE: null}}});
    Mutation::patch(Object::new(kind, &meta.namespace, &meta.name), patch).into()
}

fn set_by(facts: &Facts<'_>, meta: &Meta) -> Text {
    match writer(meta).map(|writer| (&writer.manager, writer.time)) {
        Some((who, Some(at))) => say!("set by {} {} ago", who, ago(facts, at)),
        Some((who, None)) => say!("set by {}", who),
        None => say!("set by an unknown user"),
    }
}

fn evidence(meta: &Meta, object: &ObjectRef) -> Evidence {
    let value = meta.labels.get(DO_NOT_RECONCILE).map_or("", String::as_str);
    let field = format!("metadata.labels[{DO_NOT_RECONCILE}]");
    match writer(meta) {
        Some(writer) => {
            Evidence::field(object, field, format!("{value}, managedFields: {}", writer.manager)).at(writer.time)
        }
        None => Evidence::field(object, field, value),
    }
}
