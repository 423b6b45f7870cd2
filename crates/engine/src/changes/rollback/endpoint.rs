//! When the endpoint of an object store must not be rolled back.

use crate::changes::fields::Values;
use crate::changes::{Change, Field, Record};
use crate::check::ObjectRef;
use crate::checks::ceph::support::head_request;
use crate::facts::{Facts, Gap, Select, kinds, optional};
use crate::objects::object_bucket::{BucketEndpoint, ObjectBucket};
use crate::objects::rook::ObjectStore;
use crate::reads::Reads;

pub(super) fn is_unsafe(facts: &Facts<'_>, store: &ObjectRef, record: &Record, fields: &[Field]) -> bool {
    // The operator needs the advertised endpoint.
    matches!(is_unreachable(facts, store, fields), Ok(true) | Err(Gap::Wanted(_)))
        || fields.iter().any(|it| harms_obcs(facts, store, record, &it.values))
}

/// The requests that test a rollback of this change, or of one of its fields.
pub(in crate::changes) fn read_old_endpoints(facts: &Facts<'_>, change: &Change, reads: &mut Reads) {
    let Some(store) = change.object().filter(|it| it.kind == kinds::OBJECT_STORE.kind) else { return };
    for fields in change.fields.chunks(1).chain([&change.fields[..]]) {
        reads.take(optional(is_unreachable(facts, store, fields)));
    }
}

/// Whether the rollback would advertise another host or port, which fails.
fn is_unreachable(facts: &Facts<'_>, store: &ObjectRef, fields: &[Field]) -> Result<bool, Gap> {
    let [host, port] = ["dnsName", "port"].map(|key| {
        let path = format!("spec/hosting/advertiseEndpoint/{key}");
        fields.iter().find_map(|it| it.values.old.pointer(path.strip_prefix(&it.values.path.keys.join("/"))?))
    });
    if host.or(port).is_none() {
        return Ok(false);
    }
    let Some(whole) = facts.whole(kinds::OBJECT_STORE, &store.namespace, &store.name)? else { return Ok(false) };
    let current = &whole["spec"]["hosting"]["advertiseEndpoint"];
    let port = port.unwrap_or(&current["port"]).as_u64().and_then(|it| it.try_into().ok());
    let Some((host, port)) = host.unwrap_or(&current["dnsName"]).as_str().zip(port) else { return Ok(false) };
    // A 404 ends with the rollback if it is the gateway's, but it may be a proxy's. That risk is not for a store that works.
    Ok(head_request::failure(facts, host, port)?.is_some_and(|it| !it.is_not_found || answers(facts, store)))
}

/// OBCs that have got the new value would keep it.
fn harms_obcs(facts: &Facts<'_>, store: &ObjectRef, record: &Record, Values { path, old, new }: &Values) -> bool {
    let keys: Vec<&str> = path.keys.iter().map(String::as_str).collect();
    let is_advertised = match keys[..] {
        ["spec", "gateway", "port" | "securePort"] => false,
        ["spec", "hosting", "advertiseEndpoint", ..] => true,
        ["spec", "hosting"] if !old["advertiseEndpoint"].is_null() => true,
        _ => return false,
    };
    let service = format!("rook-ceph-rgw-{}.{}.svc", store.name, store.namespace);
    let is_harmed = |BucketEndpoint { bucket_host: host, bucket_port: port, .. }: &BucketEndpoint| {
        // An advertised host may be this store's.
        let may_be_own = host.starts_with(&service) || !host.starts_with("rook-ceph-rgw-");
        may_be_own && (*new == *port || *new == *host || (is_advertised && new.is_null()))
    };
    match facts.list::<ObjectBucket>(None, Select::all()) {
        // They get it when the operator restarts, which ends its log.
        Err(Gap::Unknown(_)) => !matches!(record, Record::Log { .. }),
        read => read.is_ok_and(|all| all.iter().any(|it| is_harmed(&it.spec.endpoint))),
    }
}

fn answers(facts: &Facts<'_>, store: &ObjectRef) -> bool {
    let stores = facts.list::<ObjectStore>(Some(&store.namespace), Select::all()).unwrap_or_default();
    let url = stores.iter().find(|it| it.metadata.name == store.name).and_then(|it| it.status.info.get("endpoint"));
    url.is_some_and(|url| {
        head_request::send(facts, url).is_ok_and(|it| head_request::error(it).is_none() && it.status != 404)
    })
}

/// The CRD requires the host and the port, so neither can be removed alone.
pub(super) fn removed_whole(mut values: Values) -> Values {
    if values.old.is_null()
        && matches!(&values.path.keys[..], [.., parent, key] if parent == "advertiseEndpoint" && key != "useTls")
    {
        values.path.keys.pop();
    }
    values
}
