//! When the endpoint of an object store must not be rolled back.

use crate::changes::Record;
use crate::changes::fields::Values;
use crate::check::ObjectRef;
use crate::checks::ceph::support::head_request;
use crate::facts::{Facts, Gap, Select};
use crate::objects::object_bucket::{BucketEndpoint, ObjectBucket};
use crate::objects::rook::ObjectStore;

/// OBCs that have got the new value would keep it. And the operator needs the advertised endpoint, so the old one must be reachable.
pub(super) fn is_unsafe(
    facts: &Facts<'_>,
    store: &ObjectRef,
    record: &Record,
    Values { path, old, new }: &Values,
) -> bool {
    let keys: Vec<&str> = path.keys.iter().map(String::as_str).collect();
    let is_advertised = match keys[..] {
        ["spec", "gateway", "port" | "securePort"] => false,
        ["spec", "hosting", "advertiseEndpoint", ..] if !old.is_null() => true,
        ["spec", "hosting"] if !old["advertiseEndpoint"].is_null() => true,
        _ => return false,
    };
    let service = format!("rook-ceph-rgw-{}.{}.svc", store.name, store.namespace);
    let is_harmed = |BucketEndpoint { bucket_host: host, bucket_port: port, .. }: &BucketEndpoint| {
        // A 404 ends with the rollback if it is the gateway's, but it may be a proxy's. That risk is not for a store that works.
        let is_unreachable = || matches!(head_request::failure(facts, host, *port), Ok(Some(it)) if !it.is_not_found || answers(facts, store));
        // An advertised host may be this store's.
        let may_be_own = host.starts_with(&service) || !host.starts_with("rook-ceph-rgw-");
        may_be_own && (*new == *port || *new == *host || (is_advertised && (new.is_null() || is_unreachable())))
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
