mod volume_keys;

use super::of_osds;
use super::osd_crashing::{FETCHES_KEY, failed, may_crash};
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::osd::osds::{id_of, names};
use crate::cure::commands::edit_cluster;
use crate::facts::tables::PodRow;
use crate::facts::{Cluster, Facts, Gap, Settled, both, known};
use crate::objects::kube::{Event, condition};
use crate::objects::rook::CephCluster;
use crate::say;

check! {
    /// # What it finds
    /// The key of an encrypted OSD or volume is missing or cannot be fetched.
    ///
    /// # What it looks at
    /// Encrypted OSDs whose init container `encryption-kms-get-kek` exits with an error, or whose Secret
    /// `rook-ceph-osd-encryption-key-<claim>` does not exist; a CephCluster that the operator rejects because it cannot
    /// validate the connection to the key management service; and encrypted volumes that CSI cannot create or mount.
    ///
    /// # Why it matters
    /// An encrypted OSD fetches its key at every start. While the key management service (Vault, KMIP, IBM Key Protect,
    /// Azure) is not responding, running OSDs keep working, but none that restarts comes back: after a power failure
    /// that is all of them. Losing a key means losing the data.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> logs deploy/rook-ceph-osd-<id> -c encryption-kms-get-kek --previous`; `vault status`, or the
    /// equivalent, from a pod.
    ///
    /// # Fix
    /// Bring the service back: unseal it, renew the token or its role, fix its name, certificate or network policy. The
    /// pods retry automatically. Do not restart any other encrypted OSD before that, and do not delete any Secret or
    /// key.
    ///
    /// # References
    /// Rook: "Key Management System", `spec.security.kms`, `pkg/daemon/ceph/osd/kms`. ceph-csi: "Encrypted volumes".
    "OSD016" "encryption-key-unavailable" Osd,
    needs: [Discovery, CephClusters, OsdPods, MountEvents, ProvisionEvents, Volumes, Objects],
    breaks: Key,
}

const SECRET: &str = "secret \"rook-ceph-osd-encryption-key-";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let mut gaps = Vec::new();
    let mut findings: Vec<Finding> = refused(cluster, facts.ceph_cluster()?).into_iter().collect();
    let tables =
        both(both(facts.mount_events().settled(), facts.provision_events().settled()), facts.osd_pods().settled());
    let ((mounts, provisions), rows) = tables?;
    let [mounts, provisions] = [mounts, provisions].map(|events| known(events, &mut gaps).unwrap_or_default());
    let rows = known(rows, &mut gaps).unwrap_or_default();
    let down = rows.iter().filter(|row| !row.is_well() && row.placed && !row.is_replaced());
    let down: Vec<&PodRow> = down.collect();
    let crashed = down.iter().copied().filter(|row| may_crash(row));
    let pods = facts.each(crashed, |facts, row| facts.pod(&row.ns, &row.name))?;
    let failing = pods.seen.iter().filter(|(_, pod)| failed(facts, pod).is_some_and(|it| it.name == FETCHES_KEY));
    let failing: Vec<&PodRow> = failing.map(|(row, _)| *row).collect();
    findings.extend(not_fetched(cluster, &failing));
    findings.extend(down.iter().filter_map(|row| without_secret(cluster, row, mounts)));
    findings.extend(volume_keys::look(facts, provisions.iter().chain(mounts), &mut gaps)?);
    Ok(Answered::judged(findings).blind(gaps).blind(pods.blind))
}

/// The operator stops before it configures anything.
fn refused(cluster: &Cluster, object: &CephCluster) -> Option<Finding> {
    let failed = condition(&object.status.conditions, "Progressing").filter(|it| it.status == "False")?;
    let (_, why) = failed.message.split_once("failed to validate kms connection details: ")?;
    let summary =
        Summary::quoting(say!("the operator cannot use the key management service in spec.security.kms"), &why);
    let remedy = Remedy::guided(say!(
        "fix connectionDetails and tokenSecretName, or restore the service; the operator retries automatically"
    ))
    .step(edit_cluster(cluster).when("if the settings are wrong"));
    let (object, since) = (ObjectRef::cluster(cluster), failed.last_transition_time);
    let evidence = Evidence::field(&object, "status.conditions[Progressing]", &failed.message).at(since);
    Some(Finding::critical(object, summary, remedy).since(since).evidence([evidence]))
}

/// All of these wait for one service. What it answers is read on in their logs.
fn not_fetched(cluster: &Cluster, rows: &[&PodRow]) -> Option<Finding> {
    rows.first()?;
    let ids = || rows.iter().filter_map(|row| id_of(row));
    let summary = say!("{} cannot fetch its disk key from the key management service", names(ids()));
    let remedy = Remedy::advice(say!(
        "restore the key management service (reachable, unsealed, with a valid token); do not restart any other encrypted OSD before that, and do not delete any key"
    ));
    let finding = of_osds(cluster, Severity::Critical, ids(), summary, remedy);
    let lines = rows.iter().take(4).map(|row| Evidence::pod_row(row, &cluster.ns));
    Some(finding.at(rows.iter().map(|row| Place::node(&row.node))).evidence(lines))
}

/// Without a service the keys are Secrets, which the kubelet mounts.
fn without_secret(cluster: &Cluster, row: &PodRow, mounts: &[Event]) -> Option<Finding> {
    let about = mounts.iter().filter(|event| event.is_about("Pod", &row.ns, &row.name));
    let missing = |event: &&Event| event.message.contains(SECRET) && event.message.contains("not found");
    let event = about.filter(missing).max_by_key(|event| event.last_seen())?;
    let (id, name) = (id_of(row)?, event.message.split(SECRET).nth(1)?.split('"').next()?);
    let summary = say!("the Secret with the key for osd.{} does not exist: rook-ceph-osd-encryption-key-{}", id, name);
    let remedy = Remedy::advice(say!(
        "restore the Secret from a backup: without the key this OSD's data cannot be read, and the OSD has to be recreated"
    ));
    let finding = of_osds(cluster, Severity::Critical, [id], summary, remedy);
    Some(finding.at([Place::node(&row.node)]).evidence([Evidence::event(event)]))
}
