use super::{is_being_made, of_codes};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::rook::operator::operator_object;
use crate::facts::{Cluster, Facts, Gap, Select, Settled, both, kinds, known};
use crate::findings::serving::{Serving, lettered, serving, without_pod};
use crate::objects::ceph::HealthCheck;
use crate::objects::rook::Nfs;
use crate::say;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// An NFS server or NVMe-oF gateway is down or not Ready.
    ///
    /// # What it looks at
    /// The pods of NFS servers (`app=rook-ceph-nfs`) and NVMe-oF gateways (`app=rook-ceph-nvmeof`): not Ready for
    /// longer than a normal startup, or none at all for a CephNFS older than fifteen minutes; and Ceph's
    /// NVMEOF_GATEWAY_DOWN.
    ///
    /// # Why it matters
    /// Clients of an NFS server hang until it is back; even with several active servers, the clients of the one that is
    /// down hang. An NVMe-oF host loses the path through that gateway, and loses its device with the last path. It is a
    /// known Rook limitation that clients can block while one of several servers (`server.active` above 1) is offline;
    /// another is that the keys of individual exports cannot be rotated.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get pods -l 'app in (rook-ceph-nfs,rook-ceph-nvmeof)' -o wide`, and their logs. For NVMe-oF
    /// also look at the Service `rook-ceph-nvmeof-<name>-a`, the ConfigMap `rook-ceph-csi-config` and the log of
    /// `deploy/rook-ceph.nvmeof.csi.ceph.com-ctrlplugin`.
    ///
    /// # Fix
    /// Bring the pods back, based on the reason that the finding quotes from their events and logs.
    ///
    /// # References
    /// Rook: CRDs/ceph-nfs-crd ("server.active"), Storage-Configuration/NVMe-oF. Ceph: health codes NVMEOF_*.
    "CEPH017" "gateway-down" Ceph,
    needs: [Discovery, CephClusters, Nodes, GatewayPods, CephHealth, Objects],
    breaks: Service,
}

/// The code that this check reports.
pub(super) const CODE: &str = "NVMEOF_GATEWAY_DOWN";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let servers =
        if facts.installed(kinds::NFS)? { facts.list::<Nfs>(Some(&cluster.ns), Select::all()) } else { Ok(&[][..]) };
    let ((rows, health), servers) = both(both(facts.gateway_pods(), facts.ceph_health().settled()), servers)?;
    let (nfs, mut gaps) = serving(facts, rows, |row| lettered(row, "rook-ceph-nfs-"))?;
    let (nvmeof, more) = serving(facts, rows, |row| lettered(row, "rook-ceph-nvmeof-"))?;
    gaps.extend(more);
    let mut findings = Vec::new();
    // The operator comes to gateways when monitors, mgr and OSDs are there.
    let is_made = !is_being_made(facts)?;
    for server in servers.iter().filter(|server| is_made && is_wanted(facts, server)) {
        if !nfs.contains_key(server.metadata.name.as_str()) {
            findings.push(absent(facts, server)?);
        }
    }
    findings
        .extend(nfs.iter().filter_map(|(name, servers)| down(ObjectRef::new(kinds::NFS, &cluster.ns, name), servers)));
    // The CephNVMeOFGateway of Rook 1.19 and later, which only its pods show.
    let gateway =
        |name| ObjectRef { kind: "CephNVMeOFGateway".into(), ..ObjectRef::new(kinds::NFS, &cluster.ns, name) };
    let mut gateways: Vec<Finding> = nvmeof.iter().filter_map(|(name, pods)| down(gateway(name), pods)).collect();
    if let Some(check) = known(health, &mut gaps).and_then(|health| health.checks.get(CODE))
        && gateways.is_empty()
    {
        gateways.push(reported_by_ceph(cluster, check));
    }
    findings.extend(gateways);
    Ok(Answered::judged(findings).blind(gaps))
}

/// Whether this server should have pods by now.
fn is_wanted(facts: &Facts<'_>, server: &Nfs) -> bool {
    let Nfs { metadata, spec } = server;
    let is_made = older(facts, metadata.creation_timestamp, time::RECONCILE);
    spec.server.active > 0 && is_made && metadata.deletion_timestamp.is_none()
}

fn down(object: ObjectRef, service: &Serving<'_>) -> Option<Finding> {
    let name = &object.name;
    let who = if object.kind == "CephNFS" { say!("NFS server {}", name) } else { say!("NVMe-oF gateway {}", name) };
    let (severity, summary) = match service.well {
        0 => (Severity::Critical, say!("{} is not serving: {}", who, service.how())),
        healthy => {
            (Severity::Warning, say!("{} is serving with {} of {} pods: {}", who, healthy, service.pods, service.how()))
        }
    };
    service.finding(severity, Some(object), summary)
}

fn absent(facts: &Facts<'_>, server: &Nfs) -> Result<Finding, Gap> {
    let object = ObjectRef::of::<Nfs>(&server.metadata);
    let (ns, name) = (&object.namespace, &object.name);
    let deployment = format!("rook-ceph-nfs-{name}-a");
    let (remedy, replicas) = without_pod(facts, ns, &deployment)?;
    let count = Evidence::field(&object, "pods app=rook-ceph-nfs", format!("none of {}", server.spec.server.active));
    Ok(Finding::critical(object.clone(), say!("NFS server {} is not serving: it has no pod", name), remedy)
        .also([ObjectRef::new(kinds::DEPLOYMENT, ns, &deployment), operator_object(facts)?])
        .evidence([count].into_iter().chain(replicas)))
}

/// Ceph misses a gateway whose pod is healthy, or gone.
fn reported_by_ceph(cluster: &Cluster, check: &HealthCheck) -> Finding {
    let summary = say!("Ceph reports an NVMe-oF gateway down: {}", check.summary.message.trim_end_matches('.'));
    let remedy = Remedy::advice(say!("restart the gateway that Ceph reports, or recreate it if its pod is gone"));
    of_codes(cluster, Severity::Warning, &[(CODE, check)], summary, remedy).detail(CODE)
}
