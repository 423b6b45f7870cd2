//! What a pool, a filesystem, an object store or a CephCluster gets wrong by itself, and Rook or Kubernetes then rejects
//! (`pkg/operator/ceph/pool/validate.go`, `pkg/apis/ceph.rook.io/v1/pool.go`, `pkg/operator/ceph/file/filesystem.go`).

use serde_json::Value;

use super::Reason;
use super::fields::is_open;
use super::files::Manifest;
use super::spelling::is_typo_of;
use crate::check::Severity;
use crate::cluster::kube::quantity::{bytes, text};
use crate::say;

/// The keys of `spec.resources` and `spec.placement`.
const DAEMONS: &str = "all mon arbiter mgr mgr-sidecar osd prepareosd mds rgw cleanup exporter crashcollector logcollector \
    cmd-reporter cmdreporter rbdmirror fsmirror keyrotation floating-mon-shutdown";

pub(super) fn faults(manifest: &Manifest) -> Vec<Reason> {
    let pattern = match (manifest.group(), manifest.kind()) {
        ("ceph.rook.io", "CephCluster") => "/spec/resources/*",
        ("ceph.rook.io", _) => "/spec/*/resources",
        _ => return Vec::new(),
    };
    let mut reasons: Vec<Reason> = pools(manifest).iter().filter_map(|pointer| pool(manifest, pointer)).collect();
    reasons.extend(manifest.matching(pattern).iter().filter_map(|pointer| resources(manifest, pointer)));
    let by_daemon = ["/spec/resources/*", "/spec/placement/*"].into_iter().filter(|_| manifest.kind() == "CephCluster");
    reasons.extend(by_daemon.flat_map(|it| manifest.matching(it)).filter_map(|pointer| daemon(manifest, &pointer)));
    reasons.extend(
        [network(manifest), stretch(manifest), gateway(manifest), object_store(manifest), data_pools(manifest)]
            .into_iter()
            .flatten(),
    );
    reasons
}

/// The pointers of the pools that an object describes.
pub(super) fn pools(manifest: &Manifest) -> Vec<String> {
    match manifest.kind() {
        "CephBlockPool" => manifest.matching("/spec"),
        "CephFilesystem" | "CephObjectStore" => {
            ["/spec/dataPools/*", "/spec/dataPool", "/spec/metadataPool"].map(|it| manifest.matching(it)).concat()
        }
        _ => Vec::new(),
    }
}

/// A validation rule of the CephCluster's CRD.
fn network(cluster: &Manifest) -> Option<Reason> {
    let is_mixed = cluster.object["spec"]["network"]["hostNetwork"] == true
        && !cluster.text_at("/spec/network/provider").is_empty();
    is_mixed.then(|| {
        Reason::at(
            cluster,
            "/spec/network/hostNetwork",
            say!("the API server rejects hostNetwork beside a provider: remove it"),
        )
    })
}

/// Rook opens the secure port only with a certificate: from a Secret, or from OpenShift through an annotation of the Service.
fn gateway(store: &Manifest) -> Option<Reason> {
    let gateway =
        store.part("/spec/gateway").filter(|it| it.object["securePort"].as_u64().is_some_and(|port| port > 0))?;
    let others = ["/service/annotations", "/externalRgwEndpoints"].iter().any(|it| gateway.part(it).is_some());
    (gateway.text_at("/sslCertificateRef").is_empty() && !others).then(|| {
        Reason::at(
            store,
            "/spec/gateway/securePort",
            say!("without sslCertificateRef the gateway does not listen on its securePort"),
        )
    })
}

fn object_store(store: &Manifest) -> Option<Reason> {
    const LONGEST_NAME: usize = 38;
    let gateway = store.part("/spec/gateway").filter(|_| store.kind() == "CephObjectStore")?;
    if ["/port", "/securePort"].iter().all(|it| gateway.part(it).is_none_or(|port| port.object == 0)) {
        return Some(Reason::at(store, "/spec/gateway", say!("a gateway needs a port or a securePort")));
    }
    let summary = say!("Rook rejects an object store whose name has more than {} characters", LONGEST_NAME);
    (store.name().len() > LONGEST_NAME && gateway.items("/externalRgwEndpoints").is_empty())
        .then(|| Reason::at(store, "/metadata/name", summary))
}

/// `ceph fs new` takes an erasure coded pool only with `--force`, which Rook does not pass.
fn data_pools(filesystem: &Manifest) -> Option<Reason> {
    let pools = filesystem.items("/spec/dataPools");
    if pools.first()?.object["erasureCoded"]["dataChunks"].as_u64() > Some(0) {
        let summary = say!(
            "Ceph creates no filesystem whose first data pool is erasure coded: list a replicated pool before it, unless the filesystem exists"
        );
        return Some(Reason::at(filesystem, "/spec/dataPools/0/erasureCoded", summary));
    }
    let names: Vec<&str> = pools.iter().map(|it| it.text_at("/name")).collect();
    let (at, name) = names.iter().enumerate().find(|(at, name)| !name.is_empty() && names[..*at].contains(name))?;
    Some(Reason::at(filesystem, &format!("/spec/dataPools/{at}/name"), say!("two data pools have the name {}", name)))
}

fn stretch(cluster: &Manifest) -> Option<Reason> {
    const ZONES: &str = "/spec/mon/stretchCluster/zones";
    let zones = cluster.items(ZONES);
    let is_known = !zones.is_empty() && zones.iter().all(|it| !it.object["arbiter"].is_string());
    let is_valid = zones.len() == 3
        && zones.iter().filter(|it| it.object["arbiter"] == true).count() == 1
        && cluster.object["spec"]["mon"]["count"].as_u64().is_none_or(|count| [0, 3, 5].contains(&count));
    let summary = say!("a stretch cluster needs 3 or 5 mons and 3 zones, of which one is the arbiter");
    (is_known && !is_valid).then(|| Reason::at(cluster, ZONES, summary))
}

/// The CRD takes any key, and Rook ignores those that name no daemon.
fn daemon(manifest: &Manifest, pointer: &str) -> Option<Reason> {
    let key = pointer
        .rsplit('/')
        .next()
        .filter(|key| !key.starts_with("osd-") && DAEMONS.split_whitespace().all(|it| it != *key))?;
    let near =
        DAEMONS.split_whitespace().filter(|it| is_typo_of(key, it)).min_by_key(|it| strsim::levenshtein(key, it))?;
    Some(Reason::at(manifest, pointer, say!("Rook ignores {}: did you mean {}?", pointer[1..].replace('/', "."), near)))
}

fn pool(manifest: &Manifest, pointer: &str) -> Option<Reason> {
    let pool = manifest.object.pointer(pointer)?;
    let number = |field: &str| pool.pointer(field).and_then(Value::as_u64).filter(|number| *number > 0);
    let (size, chunks) = (number("/replicated/size"), number("/erasureCoded/dataChunks"));
    let at = |field: &str, summary| Reason::at(manifest, &format!("{pointer}{field}"), summary);
    let per_domain = number("/replicated/replicasPerFailureDomain").filter(|replicas| *replicas > 1);
    Some(match (size, chunks) {
        (Some(_), Some(_)) => at("/erasureCoded", say!("a pool cannot be both replicated and erasure coded")),
        (_, Some(_)) if pointer.ends_with("metadataPool") => {
            at("/erasureCoded", say!("a metadata pool must be replicated"))
        }
        (_, Some(1)) => at("/erasureCoded/dataChunks", say!("an erasure coded pool needs at least 2 data chunks")),
        (Some(1), _) if pool.pointer("/replicated/requireSafeReplicaSize") == Some(&Value::Bool(true)) => {
            at("/replicated/size", say!("Rook rejects size 1 unless requireSafeReplicaSize is false"))
        }
        (Some(1), _) => {
            let summary = say!("with 1 replica, the pool loses data when any of its OSDs fails");
            Reason { severity: Severity::Info, ..at("/replicated/size", summary) }
        }
        (Some(size), _) if per_domain.is_some_and(|replicas| size <= replicas || size % replicas != 0) => {
            at("/replicated/size", say!("the size must be a larger multiple of replicasPerFailureDomain"))
        }
        _ => return None,
    })
}

/// Kubernetes rejects a pod that requests more than its limit. With Helm, one of the two may be the chart's default.
pub(super) fn resources(manifest: &Manifest, pointer: &str) -> Option<Reason> {
    ["memory", "cpu"].into_iter().find_map(|resource| {
        let pointers = ["requests", "limits"].map(|part| format!("{pointer}/{part}/{resource}"));
        let values = pointers.each_ref().map(|it| manifest.object.pointer(it).filter(|it| !it.is_null()).map(text));
        let invalid = pointers.iter().zip(&values).find_map(|(pointer, value)| {
            let value = value.as_ref().filter(|it| !is_open(it))?;
            let is_invalid = bytes(value).is_none() || value.ends_with(if resource == "cpu" { 'i' } else { 'm' });
            is_invalid.then(|| {
                Reason::at(
                    manifest,
                    pointer,
                    say!("{} is no amount of {}: CPU is written as 500m, memory as 512Mi", value, resource),
                )
            })
        });
        let [Some(request), Some(limit)] = &values else { return invalid };
        let summary =
            say!("the {} request {} is above the limit {}: Kubernetes rejects such pods", resource, request, limit);
        invalid.or_else(|| {
            (bytes(request)? > bytes(limit).filter(|it| *it > 0.0)?)
                .then(|| Reason::at(manifest, &pointers[1], summary))
        })
    })
}
