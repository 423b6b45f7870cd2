mod collector;
mod restore;
mod stuck_finalizer;

use jiff::SignedDuration;
use serde_json::json;

use self::stuck_finalizer::stuck;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::age::ago;
use crate::cluster::rook::failures::{Said, newest, said};
use crate::cluster::rook::operator::operator_log;
use crate::facts::optional;
use crate::facts::{Facts, Gap, Kind, Settled, Unknown, both, kinds, known};
use crate::hop::volume::images_without_pv;
use crate::lang::listed;
use crate::objects::kube::{Definition, Event, Meta, condition};
use crate::objects::rook::{BlockPool, CephCluster, Filesystem, ObjectStore};
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// Dependents or a finalizer keep a resource from being deleted.
    ///
    /// # What it looks at
    /// A CephCluster that has had a deletionTimestamp for ten minutes, or for one if it has the condition
    /// DeletionIsBlocked, with its finalizers; and pools, filesystems and object stores that are being deleted while the operator's events report
    /// that they `will not be deleted until all dependents are removed`. Also an object that the operator reports it
    /// cannot delete, with its finalizer and what has to remove it: the Kubernetes garbage collector, for example,
    /// stalls while any one kind cannot be listed. And whether the CephCluster CRD itself is being deleted.
    ///
    /// # Why it matters
    /// A resource that is being deleted is no longer reconciled: no monitor of a CephCluster fails over, and no change
    /// is applied. A deletion cannot be undone: once the dependents are gone, Rook removes the daemons. If it was a
    /// mistake, the block is what still protects the data.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster -o jsonpath='{..status.conditions}'` and
    /// `kubectl -n <ns> get cephblockpool,cephfilesystem,cephobjectstore,cephclient`.
    ///
    /// # Fix
    /// If it was a mistake: touch nothing, and follow Rook's steps to restore resources after a deletion. Deleting the
    /// listed dependents destroys their data: only if that is intended, delete them, after the volumes and buckets in
    /// them. Removing finalizers by hand deletes the cluster's Secrets and Services along with their owner.
    /// `rook.io/force-deletion=true` on a CephBlockPool, CephBlockPoolRadosNamespace or CephFilesystemSubVolumeGroup
    /// makes Rook destroy its contents when it is deleted. A namespace that stays Terminating after its CephCluster is
    /// gone is waiting for the finalizer `ceph.rook.io/disaster-protection` on ConfigMap `rook-ceph-mon-endpoints` and
    /// Secret `rook-ceph-mon`: they hold what a restore needs, so remove the finalizer only once nobody wants the
    /// cluster back.
    ///
    /// # References
    /// Rook: Troubleshooting/disaster-recovery, "Restoring CRDs After Deletion"; Storage-Configuration/ceph-teardown;
    /// pkg/operator/ceph/reporting (`ReportDeletionBlockedDueToDependents`).
    "OPR008" "deletion-blocked" Opr,
    needs: [Discovery, CephClusters, ClusterEvents, Operators, OperatorPods, PodTables, Objects, Logs],
    breaks: Deletion,
}

/// Time allowed for dependents that are deleted along with it.
const BLOCKED_PATIENCE: SignedDuration = SignedDuration::from_mins(1);
const BLOCKED: &str = "will not be deleted until all dependents are removed";
const NOT_EMPTY: &str = "cannot be deleted because it is not empty";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, events) = both(facts.ceph_cluster(), facts.cluster_events().settled())?;
    let mut gaps = Vec::new();
    let events = known(events, &mut gaps).unwrap_or_default();
    known(operator_log(facts).settled()?, &mut gaps);
    let said = newest([said(facts, events, BLOCKED)?, pools_in_use(facts, events, &mut gaps)?].concat());
    let (own, others): (Vec<Said<'_>>, Vec<Said<'_>>) = said.into_iter().partition(|said| said.kind == "CephCluster");
    let others = others.into_iter().filter(|said| !older(facts, said.last, time::EVENT_REPEAT));
    let ns = facts.cluster()?.ns.as_str();
    let others = facts.each(others, |facts, said| leaving(facts, ns, said))?;
    let own = own.into_iter().find(|said| said.name == cluster.metadata.name);
    let mut findings: Vec<Finding> = cluster_finding(facts, cluster, own).into_iter().collect();
    for (said, meta) in others.seen {
        let Some((kind, meta)) = meta.filter(|(_, meta)| meta.deletion_timestamp.is_some()) else { continue };
        let object = ObjectRef::new(kind, &meta.namespace, &meta.name);
        let why = optional(orphans(&facts.fresh(), &object))?.flatten().unwrap_or_else(|| dependents(said.words));
        findings.push(finding(facts, object, meta, why, said.evidence));
    }
    for finding in &mut findings {
        let steps = restore::resource(facts, &finding.objects[0])?;
        finding.remedy = restore::offer(facts, finding.remedy.clone(), steps)?;
    }
    findings.extend(definition_leaves(facts, cluster)?);
    let stuck = facts.each([()], |facts, ()| stuck(facts, cluster))?;
    findings.extend(stuck.seen.into_iter().filter_map(|(_, finding)| finding));
    Ok(Answered::judged(findings).blind(others.blind).blind(stuck.blind).blind(gaps))
}

/// Before 1.17.8, Rook logs the same about a pool that Ceph no longer has.
fn pools_in_use<'s>(facts: &Facts<'s>, events: &'s [Event], gaps: &mut Vec<Unknown>) -> Result<Vec<Said<'s>>, Gap> {
    let mut errors = said(facts, events, NOT_EMPTY)?;
    let pools = if errors.is_empty() { None } else { known(facts.fresh().pools().settled()?, gaps) };
    errors.retain(|it| {
        pools.into_iter().flatten().any(|pool| it.words.contains(&format!("\"{}\" {NOT_EMPTY}", pool.pool_name)))
    });
    Ok(errors)
}

/// The object the operator names, as it is now.
fn leaving<'s>(facts: &Facts<'s>, ns: &str, said: &Said<'_>) -> Result<Option<(Kind, &'s Meta)>, Gap> {
    let name = said.name;
    Ok(match said.kind {
        "CephBlockPool" => facts.object::<BlockPool>(ns, name)?.map(|it| (kinds::BLOCK_POOL, &it.metadata)),
        "CephFilesystem" => facts.object::<Filesystem>(ns, name)?.map(|it| (kinds::FILESYSTEM, &it.metadata)),
        "CephObjectStore" => facts.object::<ObjectStore>(ns, name)?.map(|it| (kinds::OBJECT_STORE, &it.metadata)),
        _ => None,
    })
}

fn cluster_finding(facts: &Facts<'_>, cluster: &CephCluster, said: Option<Said<'_>>) -> Option<Finding> {
    let meta = &cluster.metadata;
    let object = ObjectRef::of::<CephCluster>(meta);
    let blocked = condition(&cluster.status.conditions, "DeletionIsBlocked").filter(|it| it.status == "True");
    if !older(facts, meta.deletion_timestamp, if blocked.is_some() { BLOCKED_PATIENCE } else { time::STAGE }) {
        return None;
    }
    let (why, evidence) = match (blocked, said) {
        (Some(blocked), _) => (
            dependents(&blocked.message),
            Evidence::field(&object, "status.conditions[DeletionIsBlocked]", &blocked.message),
        ),
        (None, Some(said)) => (dependents(said.words), said.evidence),
        (None, None) => {
            let left = meta.finalizers.join(", ");
            let evidence = Evidence::field(&object, "metadata.finalizers", &left);
            (say!("its finalizers remain ({}), and the operator does not report why", left), evidence)
        }
    };
    Some(finding(facts, object, meta, why, evidence))
}

/// With its definition every resource of a kind is deleted. The daemons and the data stay as long as the finalizers do.
fn definition_leaves(facts: &Facts<'_>, cluster: &CephCluster) -> Result<Option<Finding>, Gap> {
    if cluster.metadata.deletion_timestamp.is_none() {
        return Ok(None);
    }
    let name = kinds::CEPH_CLUSTER.resource();
    let Ok(Some(definition)) = facts.object::<Definition>("", &name).settled()? else { return Ok(None) };
    let Some(since) = definition.metadata.deletion_timestamp else { return Ok(None) };
    let age = ago(facts, since);
    let summary = say!(
        "Rook's CustomResourceDefinitions have been terminating for {}, and with them the CephCluster and every other Rook resource; data and daemons are still intact",
        age
    );
    let remedy = Remedy::proved(
        say!("do not delete anything that the deletion is waiting for: that would destroy the data. The rook-ceph plugin cannot restore a resource while its CRD terminates. Follow Rook's disaster recovery guide, \"Restoring CRDs After Deletion\". With Helm, first set crds.enabled=true in the operator chart, which deleted the CRDs")
        .then_losing(
            say!("once the finalizers are removed, whatever these resources still own is deleted with them"),
            say!("As in that guide, stop the operator, back up the resources, remove the owner references to them and then their finalizers, and reapply the CRDs and the resources"),
        ),
    );
    let remedy = restore::offer(facts, remedy, restore::with_crds(facts)?)?;
    let object = ObjectRef::of::<Definition>(&definition.metadata);
    let stamp = Evidence::field(&object, "metadata.deletionTimestamp", since.to_string()).at(Some(since));
    Ok(Some(Finding::critical(object, summary, remedy).since(Some(since)).evidence([stamp]).denies(State::Definitions)))
}

/// The images of a CephBlockPool that will not go with a PV. They may be another cluster's.
fn orphans(facts: &Facts<'_>, object: &ObjectRef) -> Result<Option<Text>, Gap> {
    const SHOWN: usize = 3;
    let is_pool = object.kind == kinds::BLOCK_POOL.kind;
    let pool = if is_pool { facts.object::<BlockPool>(&object.namespace, &object.name)? } else { None };
    let Some(pool) = pool else { return Ok(None) };
    let images = images_without_pv(facts, if pool.spec.name.is_empty() { &object.name } else { &pool.spec.name })?;
    let names = listed(images.iter().take(SHOWN));
    Ok(match images.len() {
        0 => None,
        1..=SHOWN => Some(say!("it still has images that no PV of this cluster names: {}", names)),
        count => Some(say!("it still has {} images that no PV of this cluster names, such as {}", count, names)),
    })
}

/// `CephBlockPool: [rbd], CephFilesystem: [cephfs]`, as the operator lists them.
fn dependents(message: &str) -> Text {
    if message.contains(NOT_EMPTY) {
        return say!("it still has images, snapshots or dependent resources");
    }
    let listed = message.split_once(BLOCKED).map_or("", |(_, rest)| rest.trim_start_matches([':', ' ']));
    if listed.is_empty() { say!("it is waiting for its dependents") } else { say!("it is waiting for {}", listed) }
}

fn finding(facts: &Facts<'_>, object: ObjectRef, meta: &Meta, why: Text, evidence: Evidence) -> Finding {
    let since = meta.deletion_timestamp;
    let age = since.map_or_else(String::new, |at| ago(facts, at));
    let summary = Summary::quoting(say!("{} {} has been terminating for {}", object.kind, object.name, age), &why);
    let remedy = Remedy::proved(
        say!("find out whether the deletion was intended; if it was a mistake, touch nothing and follow Rook's \"Restoring CRDs After Deletion\"")
        .then_losing(
            say!("deleting its dependents destroys the data in them, so copy what is needed first"),
            say!("If the deletion was intended, delete what it is waiting for, volumes and buckets first"),
        ),
    );
    let stamp =
        Evidence::field(&object, "metadata.deletionTimestamp", since.map_or_else(String::new, |at| at.to_string()));
    let (severity, remedy) = forced(&object, meta).map_or((Severity::Warning, remedy), |it| (Severity::Critical, it));
    Finding::new(severity, object, summary, remedy).since(since).evidence([stamp.at(since), evidence])
}

/// With this annotation, the block protects nothing.
fn forced(ObjectRef { kind, namespace: ns, name, .. }: &ObjectRef, meta: &Meta) -> Option<Remedy> {
    const FORCE: &str = "rook.io/force-deletion";
    let is_forced = meta.annotations.get(FORCE).is_some_and(|it| it.eq_ignore_ascii_case("true"));
    (is_forced && kind == kinds::BLOCK_POOL.kind).then(|| {
        let unforce = Mutation::patch(Object::new(kind, ns, name), json!({"metadata": {"annotations": {FORCE: null}}}));
        Remedy::proved(say!("{} is set, so a cleanup Job deletes its images. If that is a mistake, remove the annotation and delete the Job at once, then restore the resource", FORCE))
            .step(Command::from(unforce).when("if it was a mistake"))
            .step(Command::disrupts(format!("kubectl -n {ns} delete job cleanup-cephblockpool-{name}")).after_that())
    })
}
