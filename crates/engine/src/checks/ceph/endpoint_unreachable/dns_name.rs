//! An S3 endpoint whose root gives 404. A gateway that has DNS names takes any other host name for a bucket.

use crate::check::Summary;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cure::ceph_commands::restart_gateway;
use crate::cure::commands::ceph;
use crate::facts::{Facts, Gap, kinds, optional};
use crate::objects::rook::ObjectStore;
use crate::operation::CephChange;
use crate::say;

const OPTION: &str = "rgw_dns_name";

pub(crate) fn finding(facts: &Facts<'_>, store: &ObjectStore, url: &str) -> Result<Option<Finding>, Gap> {
    let (object, ns, name) =
        (ObjectRef::of::<ObjectStore>(&store.metadata), &store.metadata.namespace, &store.metadata.name);
    let Some(spec) = facts.whole(kinds::OBJECT_STORE, ns, name)?.map(|it| &it["spec"]) else { return Ok(None) };
    if !serves_s3(&spec["protocols"]) {
        return Ok(None);
    }
    let host = url.split(['/', ':']).nth(3).unwrap_or_default();
    let options = optional(facts.ceph_options())?.map_or(&[][..], |it| it);
    let user = format!("client.rgw.{}.a", name.replace('-', "."));
    let setting = [&user, "client.rgw", "client", "global"]
        .into_iter()
        .find_map(|section| options.iter().find(|it| it.name == OPTION && it.section == section && it.mask.is_empty()))
        .filter(|it| !it.value.is_empty() && it.value.split([',', ' ']).all(|it| it != host))
        // Rook passes these names as a flag, which overrides the option.
        .filter(|_| spec["hosting"]["dnsNames"][0].is_null() && spec["hosting"]["advertiseEndpoint"].is_null());
    let (cause, remedy) = match setting {
        Some(setting) => {
            let remove = CephChange::Config { section: setting.section.clone(), name: OPTION.into(), value: None };
            let remedy = Remedy::proved(say!("list your host names in spec.hosting.dnsNames of the CephObjectStore, which keeps the name of the Service valid. Or remove rgw_dns_name, also from the resource that sets it"))
                .step(ceph(facts.cluster()?, remove).when("if no client of any object store uses virtual-hosted-style URLs"))
                .step(restart_gateway(ns, name).after_that());
            (
                say!("rgw_dns_name is {}, so the gateway treats any other host name as a bucket name", setting.value),
                remedy,
            )
        }
        None => (
            say!("HTTP {}", 404u32),
            Remedy::open(say!(
                "check that the URL leads to the gateway, and that rgw_dns_name and the zonegroup's hostnames, if set, include its host name. The gateway reads them only at its start"
            )),
        ),
    };
    let summary = Summary::quoting(say!("the S3 endpoint {} fails, although its gateway is Ready", url), &cause);
    let answer = Evidence::field(&object, "status.info", format!("HEAD {url} from the operator's pod: HTTP 404"));
    let option = setting.map(|it| Evidence::ceph("config dump", format!("{} {OPTION} = {}", it.section, it.value)));
    let finding = Finding::warning(object, summary, remedy).evidence([answer]).evidence(option).lacks(Some(&[]));
    Ok(Some(if setting.is_some() { finding } else { finding.symptom() }))
}

fn serves_s3(protocols: &serde_json::Value) -> bool {
    match protocols["enableAPIs"].as_array().filter(|it| !it.is_empty()) {
        Some(apis) => apis.iter().any(|it| it == "s3"),
        None => protocols["s3"]["enabled"] != false && protocols["swift"]["urlPrefix"] != "/",
    }
}
