mod gateway_port;

use serde_json::json;

use super::is_being_made;
use super::pg_count::pg_limit;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Basis;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::rook::failures::failing_from;
use crate::cluster::rook::operator::operator_object;
use crate::facts::{Facts, Gap, Select, Settled, both, kinds, known};
use crate::findings::scaled::ScaledToZero;
use crate::findings::serving::{Serving, lettered, serving, without_pod};
use crate::objects::kube::Deployment;
use crate::objects::rook::{ObjectStore, ObjectZone};
use crate::operation::Resource;
use crate::reads::if_offered;
use crate::say;
use crate::shell::Command;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// An object store has no Ready gateway, or fewer than it should.
    ///
    /// # What it looks at
    /// The RGW pods of every CephObjectStore that Rook runs gateways for: none at all, or not Ready for longer than a
    /// normal startup; the gateway's last startup messages; and, if nothing was deployed, the CephObjectZone that the
    /// store names; or whether Ceph rejects one of the store's pools because its OSDs would have too many placement
    /// groups. A store that is being deleted, is less than fifteen minutes old, or whose gateways run elsewhere
    /// (`externalRgwEndpoints`) is ignored.
    ///
    /// # Why it matters
    /// The gateway is the only path to objects: without one, every S3 and Swift request fails, and buckets can be
    /// neither created nor deleted. A gateway that is waiting for placement groups or monitors never becomes Ready, as
    /// it first reads its realm and zone from Ceph pools.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephobjectstore,pods -l app=rook-ceph-rgw`, `kubectl -n <ns> get endpoints
    /// rook-ceph-rgw-<store>`, and the log of container `rgw`. Whether multisite zones are in sync is not observable
    /// here: run `radosgw-admin sync status` in the toolbox. Ceph 19.2.6 and 20.2.4 reject requests between zones
    /// without `rgw_sigv4_insecure=true` and `rgw_s3_client_max_sig_ver=2` (tracker 79698).
    ///
    /// # Fix
    /// Bring the pods back, based on the reason that the finding quotes from their events and log. If no gateway was
    /// ever deployed, follow up on the operator's error about the store, and provide the zone that it names.
    ///
    /// # References
    /// Rook: CRDs/Object-Storage/ceph-object-store-crd, ceph-object-multisite. Ceph: src/rgw/rgw_appmain.cc,
    /// src/rgw/services/svc_zone.cc.
    "CEPH012" "rgw-down" Ceph,
    needs: [Discovery, CephClusters, ClusterEvents, Nodes, RgwPods, OperatorPods, Pools, OsdTree, Objects, Logs],
    breaks: Service,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let (stores, rows) = both(facts.list::<ObjectStore>(Some(ns), Select::all()), facts.rgw_pods())?;
    let stores = stores.iter().filter(|store| {
        store.spec.gateway.external_rgw_endpoints.is_empty() && store.metadata.deletion_timestamp.is_none()
    });
    let stores: Vec<&ObjectStore> = stores.collect();
    if stores.is_empty() {
        return Ok(Answered::NotApplicable("Rook runs no object store gateway"));
    }
    let (services, mut gaps) = serving(facts, rows, |row| lettered(row, "rook-ceph-rgw-"))?;
    // The operator comes to object stores when monitors, mgr and OSDs are there.
    let is_made = !is_being_made(facts)?;
    let mut findings = Vec::new();
    for store in stores {
        match services.get(store.metadata.name.as_str()) {
            None if (is_made && older(facts, store.metadata.creation_timestamp, time::RECONCILE))
                || known(is_stopped(facts, store).settled()?, &mut gaps) == Some(true) =>
            {
                findings.push(absent(facts, store)?);
            }
            Some(gateways) => findings.extend(down(facts, store, gateways)?),
            None => {}
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn is_stopped(facts: &Facts<'_>, store: &ObjectStore) -> Result<bool, Gap> {
    let (ns, name) = (&store.metadata.namespace, format!("rook-ceph-rgw-{}-a", store.metadata.name));
    Ok(if_offered(facts.object::<Deployment>(ns, &name))?.flatten().and_then(ScaledToZero::of).is_some())
}

fn down(facts: &Facts<'_>, store: &ObjectStore, gateways: &Serving<'_>) -> Result<Option<Finding>, Gap> {
    let (name, how) = (&store.metadata.name, gateways.how());
    let (severity, summary) = match gateways.well {
        0 => (Severity::Critical, say!("object store {} is not serving: {}", name, how)),
        healthy => (
            Severity::Warning,
            say!("{} of {} gateways of object store {} are serving: {}", healthy, gateways.pods, name, how),
        ),
    };
    let finding = gateways.finding(severity, Some(ObjectRef::of::<ObjectStore>(&store.metadata)), summary);
    finding
        .zip(gateways.down.first())
        .map(|(found, (_, pod))| gateway_port::explain(facts, store, pod, found))
        .transpose()
}

fn absent(facts: &Facts<'_>, store: &ObjectStore) -> Result<Finding, Gap> {
    let object = ObjectRef::of::<ObjectStore>(&store.metadata);
    let (ns, name, zone) = (&object.namespace, &object.name, &store.spec.zone.name);
    // The zone only explains: the gateways are missing in any case.
    let zone_is_absent = !zone.is_empty() && matches!(facts.object::<ObjectZone>(ns, zone).settled()?, Ok(None));
    let deployment = format!("rook-ceph-rgw-{name}-a");
    let finding = if let Some(refused) = pg_limit::of_store(facts, name)? {
        let summary = say!(
            "object store {} has no gateway: Ceph rejects one of its pools, as the OSDs would have too many placement groups",
            name
        );
        let finding = Finding::critical(object.clone(), summary, pg_limit::remedy(facts.cluster()?));
        pg_limit::with_load(facts, finding.evidence([refused]))?
    } else if zone_is_absent {
        let summary =
            say!("object store {} has no gateway: its zone {} does not exist as a CephObjectZone", name, zone);
        let other = json!({"spec": {"zone": {"name": "<zone>"}}});
        let remedy = Remedy::guided(say!("create CephObjectZone {}, or set the correct one in spec.zone", zone)).step(
            Command::from(Mutation::patch(Object::of(Resource::CephObjectStore, ns, name), other))
                .when("if the name is wrong"),
        );
        Finding::critical(object.clone(), summary, remedy)
    } else {
        let (remedy, replicas) = without_pod(facts, ns, &deployment)?;
        let summary = match remedy.basis == Basis::Tested {
            true => say!("object store {} has no gateway: Deployment {} is scaled to 0", name, deployment),
            false => say!("object store {} has no gateway: there is no RGW pod", name),
        };
        Finding::critical(object.clone(), summary, remedy).evidence(replicas)
    };
    let phase = if store.status.phase.is_empty() { "none" } else { store.status.phase.as_str() };
    let finding =
        finding.also([ObjectRef::new(kinds::DEPLOYMENT, ns, &deployment), operator_object(facts)?]).evidence([
            Evidence::field(&object, "pods app=rook-ceph-rgw", "none"),
            Evidence::field(&object, "status.phase", phase),
        ]);
    let above = if zone.is_empty() { Vec::new() } else { failing_from(facts, ns, zone)? };
    Ok(if above.is_empty() { finding } else { finding.waits_for(above) })
}
