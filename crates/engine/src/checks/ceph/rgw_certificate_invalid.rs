use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::cure::ceph_commands::restart_gateway;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, Select, Settled, Unknown, both, known};
use crate::findings::serving::lettered;
use crate::knowledge::Step;
use crate::objects::kube::Event;
use crate::objects::rook::ObjectStore;
use crate::say;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// An object store's TLS certificate is missing, expired or rejected.
    ///
    /// # What it looks at
    /// CephObjectStores with a `securePort`: kubelet messages that a gateway's TLS Secret does not exist or lacks a
    /// key, what a gateway that is not Ready logs about its certificate, and the operator's `x509:` errors for the
    /// store's own address, in events and in the last twenty minutes of its log. In the log of a working gateway:
    /// clients that reject its certificate. Secrets are not read, so a certificate that nothing has rejected yet goes
    /// unnoticed.
    ///
    /// # Why it matters
    /// Without its Secret a gateway does not start. With a certificate that has expired, is for another name, or comes
    /// from a CA that the operator does not trust, the gateway runs, but the operator creates no users or buckets, and
    /// clients that verify certificates cannot connect.
    ///
    /// # Confirm by hand
    /// `openssl s_client -connect <gateway>:443 -servername rook-ceph-rgw-<store>.<ns>.svc </dev/null | openssl x509
    /// -noout -dates -ext subjectAltName`.
    ///
    /// # Fix
    /// Put the right certificate in the Secret that `spec.gateway.sslCertificateRef` names: `tls.crt` and `tls.key` in
    /// one of type kubernetes.io/tls, or `cert` in an Opaque one. It must be valid for
    /// `rook-ceph-rgw-<store>.<ns>.svc`; for a private CA, name its bundle in `caBundleRef`. Restart the gateways
    /// afterwards: they read the files at startup.
    ///
    /// # References
    /// Rook: CRDs/Object-Storage/ceph-object-store-crd, "Gateway Settings"; issues 8993, 14393 and 15225. Ceph:
    /// src/rgw/rgw_asio_frontend.cc.
    "CEPH019" "rgw-certificate-invalid" Ceph,
    needs: [Discovery, MountEvents, ClusterEvents, RgwPods, OperatorPods, Objects, Logs],
    breaks: Certificate,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let stores = facts.list::<ObjectStore>(Some(ns), Select::all())?;
    let secure = |store: &&ObjectStore| store.spec.gateway.secure_port > 0;
    let stores: Vec<_> = stores.iter().filter(secure).filter(|it| it.metadata.deletion_timestamp.is_none()).collect();
    if stores.is_empty() {
        return Ok(Answered::NotApplicable("no object store uses TLS"));
    }
    let events = both(facts.mount_events().settled(), facts.cluster_events().settled());
    let ((events, rows), log) = both(both(events, facts.rgw_pods().settled()), operator_log(facts).settled())?;
    let mut gaps: Vec<Unknown> = Vec::new();
    let mounts = known(events.0, &mut gaps).unwrap_or_default();
    let failures = known(events.1, &mut gaps).unwrap_or_default();
    let rows = known(rows, &mut gaps).unwrap_or_default();
    let log = known(log, &mut gaps).flatten();
    let is_current = |event: &&Event| time::is_within(facts, event.last_seen(), time::RECONCILE_REPEAT);
    let mounts: Vec<&Event> = mounts.iter().filter(is_current).collect();
    let failures: Vec<&Event> = failures.iter().filter(is_current).collect();
    let mut findings = Vec::new();
    for store in stores {
        let of_store = |row: &PodRow| lettered(row, "rook-ceph-rgw-") == Some(&*store.metadata.name);
        let down: Vec<&PodRow> =
            rows.iter().filter(|row| of_store(row) && !row.is_well() && !row.is_replaced()).collect();
        let logs = facts.each(down.clone(), |facts, row| facts.log(&row.ns, &row.name, "rgw"))?;
        let told = lacking(&down, &mounts)
            .or_else(|| logs.seen.iter().find_map(|(row, log)| given_up(row, log)))
            .or_else(|| untrusted(facts, store, &failures, log))
            .or_else(|| tried(store));
        let serving = rows.iter().find(|row| of_store(row) && row.is_well()).filter(|_| told.is_none());
        let served = facts.each(serving, |facts, row| facts.log(&row.ns, &row.name, "rgw"))?;
        let told = told.or_else(|| served.seen.iter().find_map(|(row, log)| refused_by_clients(facts, row, log)));
        findings.extend(told.and_then(|told| finding(store, told)));
        gaps.extend(served.blind);
        // A gateway without a container has no log yet; its mount shows the cause.
        gaps.extend(logs.blind);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// A gateway that waits for its certificate.
fn lacking(down: &[&PodRow], mounts: &[&Event]) -> Option<Evidence> {
    let is_it = |event: &&&Event| {
        let message = event.message.as_str();
        let lacks = message.contains("not found") || message.contains("references non-existent secret key");
        let about = |row: &&PodRow| event.is_about("Pod", &row.ns, &row.name);
        lacks && message.contains("rook-ceph-rgw-cert") && down.iter().any(about)
    };
    mounts.iter().filter(is_it).max_by_key(|event| event.last_seen()).map(|event| Evidence::event(event))
}

/// The certificate error a gateway logs as it exits.
fn given_up(row: &PodRow, log: &Log) -> Option<Evidence> {
    let line = log.lines.iter().rev().find(|line| Step::GatewayStart.failure(&line.text).is_some())?;
    Some(Evidence::log(&row.ns, &row.name, "rgw", line))
}

/// The operator that does not trust, or cannot find, the certificate of this store.
fn untrusted(
    facts: &Facts<'_>,
    store: &ObjectStore,
    failures: &[&Event],
    log: Option<(&PodRow, &Log)>,
) -> Option<Evidence> {
    let (ns, name) = (&store.metadata.namespace, &store.metadata.name);
    let address = format!("//rook-ceph-rgw-{name}.{ns}.svc");
    let is_it = |text: &str| text.contains("x509:") && text.contains(&address);
    let of_store = |event: &Event| {
        event.is_about("CephObjectStore", ns, name) && event.message.contains("no TLS certificates found")
    };
    let event = failures.iter().find(|event| is_it(&event.message) || of_store(event));
    let line = log.and_then(|(pod, log)| {
        let line = log.lines.iter().rev().find(|line| is_it(&line.text))?;
        let is_current = time::is_within(facts, line.at, time::RECONCILE_REPEAT);
        is_current.then(|| Evidence::log(&pod.ns, &pod.name, OPERATOR, line))
    });
    event.map(|event| Evidence::event(event)).or(line)
}

/// A gateway that serves, and whose certificate one client after the other refuses.
fn refused_by_clients(facts: &Facts<'_>, row: &PodRow, log: &Log) -> Option<Evidence> {
    const ALERTS: &[&str] = &["alert bad certificate", "alert certificate expired", "alert certificate unknown"];
    const OFTEN: usize = 3;
    let refuses = |text: &str| text.contains("ssl handshake failed") && ALERTS.iter().any(|alert| text.contains(alert));
    let mut lines = log.lines.iter().filter(|line| refuses(&line.text) && !older(facts, line.at, time::EVENT_TTL));
    lines.clone().nth(OFTEN - 1)?;
    lines.next_back().map(|line| Evidence::log(&row.ns, &row.name, "rgw", line))
}

/// The result of the operator's probe of the gateway.
fn tried(store: &ObjectStore) -> Option<Evidence> {
    let status = &store.status.bucket_status;
    let refuses = status.health == "Failure" && status.details.contains("x509:");
    let object = ObjectRef::of::<ObjectStore>(&store.metadata);
    refuses.then(|| Evidence::field(&object, "status.bucketStatus.details", &status.details))
}

fn finding(store: &ObjectStore, told: Evidence) -> Option<Finding> {
    let object = ObjectRef::of::<ObjectStore>(&store.metadata);
    let (ns, name, secret) = (&object.namespace, &object.name, &store.spec.gateway.ssl_certificate_ref);
    let failure =
        Step::GatewayStart.failure(&told.excerpt).or_else(|| Step::GatewayCertificate.failure(&told.excerpt))?;
    let severity = if failure.serves { Severity::Warning } else { Severity::Critical };
    let summary = Summary::quoting(say!("TLS fails for object store {}", name), &failure.why());

    let remedy = Remedy::guided(failure.cure())
        .step(restart_gateway(ns, name).when("when the Secret holds the right certificate and key"));
    let reference =
        Evidence::field(&object, "spec.gateway.sslCertificateRef", if secret.is_empty() { "none" } else { secret });
    Some(Finding::new(severity, object, summary, remedy).since(told.at).evidence([told, reference]))
}
