//! The endpoint of an object store is rolled back only if that is known to be safe.

use jiff::Timestamp;
use serde_json::Value;

use crate::changes::fields::Values;
use crate::changes::{Change, Field};
use crate::check::ObjectRef;
use crate::facts::{Facts, Gap, Select, kinds, optional};
use crate::hop::gateway;
use crate::objects::object_bucket::{BucketClaim, BucketEndpoint, ObjectBucket};
use crate::objects::rook::ObjectStore;
use crate::reads::Reads;

/// `logged` is the time of the change, if the running operator has logged it.
pub(super) fn is_safe(facts: &Facts<'_>, store: &ObjectRef, logged: Option<Timestamp>, fields: &[Field]) -> bool {
    // The operator needs the advertised endpoint.
    matches!(is_unreachable(facts, store, fields), Ok(false))
        && fields.iter().all(|it| matches!(keeps_obcs(facts, store, logged, it), Ok(true) | Err(Gap::NotInstalled(_))))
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
    Ok(gateway::failure(facts, host, port)?.is_some_and(|it| !it.is_not_found || answers(facts, store)))
}

#[derive(Clone, Copy)]
enum Setting {
    GatewayPort,
    Advertised,
    DnsNames,
}

/// OBCs do not follow a rollback, so the store must still serve the endpoint of each.
fn keeps_obcs(facts: &Facts<'_>, store: &ObjectRef, logged: Option<Timestamp>, field: &Field) -> Result<bool, Gap> {
    let keys: Vec<&str> = field.values.path.keys.iter().map(String::as_str).collect();
    let setting = match keys[..] {
        ["spec", "gateway", "port" | "securePort"] => Setting::GatewayPort,
        ["spec", "hosting", "advertiseEndpoint", "useTls"] if !field.values.new.is_null() => return Ok(true),
        ["spec", "hosting", "dnsNames"] => Setting::DnsNames,
        ["spec", "hosting", ..] => Setting::Advertised,
        _ => return Ok(true),
    };
    let Ok(buckets) = facts.list::<ObjectBucket>(None, Select::all()) else {
        // An OBC gets the new value when it is written, or when the operator restarts, which ends its log.
        let changed = logged.filter(|_| !field.is_correction);
        return Ok(facts.list::<BucketClaim>(None, Select::all())?.iter().all(|BucketClaim { metadata, .. }| {
            metadata.written_by(&["f:spec"]).and_then(|it| it.time).max(metadata.creation_timestamp) < changed
        }));
    };
    let Some(whole) = facts.whole(kinds::OBJECT_STORE, &store.namespace, &store.name)? else { return Ok(false) };
    let owner = [("objectStoreName", &store.name), ("objectStoreNamespace", &store.namespace)];
    Ok(buckets
        .iter()
        .filter(|it| owner.iter().all(|(key, own)| it.spec.additional_state.get(*key).is_none_or(|it| it == *own)))
        .all(|it| stays_served(&it.spec.endpoint, store, &whole["spec"], setting, &field.values)))
}

fn stays_served(endpoint: &BucketEndpoint, store: &ObjectRef, spec: &Value, setting: Setting, values: &Values) -> bool {
    let (host, port, Values { old, new, .. }) = (endpoint.bucket_host.as_str(), endpoint.bucket_port, values);
    let is_service = host.split('.').take(3).eq([&format!("rook-ceph-rgw-{}", store.name), &store.namespace, "svc"]);
    let advertised = &spec["hosting"]["advertiseEndpoint"];
    let is_open = ["port", "securePort"].iter().any(|key| spec["gateway"][key] == port);
    match setting {
        _ if *new == port || new == host => false,
        Setting::GatewayPort => *old == port || is_open || advertised["port"] == port,
        Setting::Advertised => !new.is_null() && (*old == port || old == host || is_service),
        Setting::DnsNames => {
            is_service || advertised["dnsName"] == host || old.as_array().is_some_and(|it| it.contains(&host.into()))
        }
    }
}

fn answers(facts: &Facts<'_>, store: &ObjectRef) -> bool {
    let stores = facts.list::<ObjectStore>(Some(&store.namespace), Select::all()).unwrap_or_default();
    let url = stores.iter().find(|it| it.metadata.name == store.name).and_then(|it| it.status.info.get("endpoint"));
    url.is_some_and(|url| gateway::send(facts, url).is_ok_and(|it| gateway::error(it).is_none() && it.status != 404))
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::changes::fields::Path;

    fn is_served(setting: Setting, [old, new]: [Value; 2], host: &str, port: u16) -> bool {
        let endpoint = serde_json::from_value(json!({"bucketHost": host, "bucketPort": port})).unwrap();
        let hosting = json!({"advertiseEndpoint": {"dnsName": "ingress", "port": 8443}});
        let spec = json!({"gateway": {"port": 82, "securePort": 443}, "hosting": hosting});
        let store = ObjectRef::new(kinds::OBJECT_STORE, "ns", "store");
        stays_served(&endpoint, &store, &spec, setting, &Values { path: Path::default(), old, new })
    }

    #[test]
    fn port_must_be_the_old_one_or_unaffected() {
        let with = |port| is_served(Setting::GatewayPort, [json!(80), json!(82)], "ingress", port);
        assert_eq!([80, 443, 8443, 81, 82].map(with), [true, true, true, false, false]);
    }

    #[test]
    fn host_must_stay_among_the_names() {
        let with = |host| is_served(Setting::DnsNames, [json!(["a"]), json!(["a", "b"])], host, 82);
        assert_eq!(["a", "ingress", "rook-ceph-rgw-store.ns.svc", "b"].map(with), [true, true, true, false]);
    }
}
