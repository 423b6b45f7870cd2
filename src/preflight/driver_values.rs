//! Values from which the ceph-csi-drivers chart renders an invalid Driver or OperatorConfig.

use serde_json::{Value, json};

use super::fields::{Fault, Stray, strays};
use super::files::{Files, Manifest};
use super::releases::Release;
use super::spelling::summary;
use super::{Reason, alone, required};
use crate::lang::listed;
use crate::products::rook_fields;
use crate::products::version::{Version, parse_version};
use crate::say;

const DEFAULTS: &str = "/operatorConfig/driverSpecDefaults";
const NEWEST_KNOWN: Version = (1, 0, 4);
/// The first version that renders `resources` and `topology` correctly.
const FIXED: Version = (1, 0, 2);

const CONTAINERS: [(&str, &str); 2] = [
    ("/nodePlugin/resources", "addons liveness logRotator plugin registrar"),
    (
        "/controllerPlugin/resources",
        "addons attacher liveness logRotator omapGenerator plugin provisioner resizer snapshotter",
    ),
];

pub(super) fn check(release: &Release, files: &mut Files) {
    // A range may resolve to any later version.
    let version = parse_version(&release.version).filter(|_| !release.version.contains(['>', '<', '^', '~']));
    let values = release.values();
    let defaults = (values.object["operatorConfig"]["create"] != false).then(|| DEFAULTS.to_owned());
    for section in values.matching("/drivers/*").into_iter().chain(defaults) {
        let Some(driver) = values.part(&section).filter(|it| it.object.is_object() && it.object["enabled"] != false)
        else {
            continue;
        };
        files.reasons.extend(by_schema(&driver));
        files.reasons.extend(driver.matching("/*/resources/*").iter().filter_map(|it| alone::resources(&driver, it)));
        encryption(&driver, version, files);
        misindented(&driver, "/nodePlugin/topology", version, files);
        for (pointer, containers) in CONTAINERS {
            if section == DEFAULTS {
                misindented(&driver, pointer, version, files);
            } else if version < Some(FIXED) {
                null_resources(&driver, pointer, containers, files);
            }
        }
    }
}

/// Whether a template takes the value for true.
fn is_set(value: &Value) -> bool {
    ![Value::Null, json!(""), json!({}), json!([])].contains(value)
}

/// The chart passes most values on under their own names.
fn by_schema(values: &Manifest) -> Vec<Reason> {
    let Some(schema) = rook_fields::schema("csi.ceph.io", "Driver") else { return Vec::new() };
    let object = json!({"kind": "Driver", "metadata": {"name": values.text_at("/name")}});
    let mut driver = Manifest::generated(object, values.spot(""));
    driver.merge("/spec", values);
    if let Some(spec) = driver.object["spec"].as_object_mut() {
        spec.retain(|key, value| key != "encryption" && is_set(value));
    }
    let counts = |stray: &Stray| {
        // `chart_keys` checks the names at these levels, and the chart writes their values without quotes.
        let above = stray.pointer.rsplit_once('/').map_or("", |(above, _)| above);
        let is_outer = ["/spec", "/spec/nodePlugin", "/spec/controllerPlugin"].contains(&above);
        let value = driver.object.pointer(&stray.pointer).unwrap_or(&Value::Null);
        let is_quoted = value.as_str().is_some_and(|it| it.parse::<u64>().is_ok() || it.parse::<bool>().is_ok());
        match stray.fault {
            Fault::Unknown(_) => !is_outer && stray.pointer != "/spec/log/rotation/enabled",
            Fault::Type(..) => is_set(value) && !(is_quoted && (is_outer || above.starts_with("/spec/log"))),
            Fault::Releases(_) => false,
        }
    };
    let strays = strays(&driver.object, &schema, None).into_iter().filter(counts);
    let reasons = strays.map(|it| Reason::at(&driver, &it.pointer, summary("Driver", &it, None)));
    reasons.chain(required::faults(&driver, &schema)).collect()
}

fn encryption(driver: &Manifest, version: Option<Version>, files: &mut Files) {
    let pointers = ["/encryption/configMapRef/name", "/encryption/configMapName"];
    let Some(pointer) = pointers.into_iter().find(|it| driver.object.pointer(it).is_some_and(is_set)) else { return };
    let summary = say!(
        "every known version of this chart renders only encryption.configMapRef, but the CRD requires configMapName: remove the value, and patch the Driver"
    );
    match version <= Some(NEWEST_KNOWN) {
        true => files.reasons.push(Reason::at(driver, pointer, summary)),
        false => files.unread.push(say!("{}: {}", driver.spot(pointer), summary)),
    }
}

fn misindented(driver: &Manifest, pointer: &str, version: Option<Version>, files: &mut Files) {
    if version >= Some(FIXED) || !driver.object.pointer(pointer).is_some_and(is_set) {
        return;
    }
    let field = pointer[1..].replace('/', ".");
    let summary = say!("before 1.0.2 this chart renders invalid YAML from {}: use a later version", field);
    match version {
        Some(_) => files.reasons.push(Reason::at(driver, pointer, summary)),
        None => files.unread.push(say!("{}: {}", driver.spot(pointer), summary)),
    }
}

/// Only a doubt: client-side apply drops the nulls, and the version of Helm or Flux decides which is used.
fn null_resources(driver: &Manifest, pointer: &str, containers: &str, files: &mut Files) {
    let Some(resources) = driver.object.pointer(pointer).filter(|it| is_set(it)) else { return };
    let unset: Vec<&str> = containers.split(' ').filter(|it| resources[it].is_null()).collect();
    if !unset.is_empty() {
        files.unread.push(say!(
            "{}: before 1.0.2 this chart renders null for the resources of {}, which server-side apply rejects: use a later version, or set each to an empty object",
            driver.spot(pointer),
            listed(unset)
        ));
    }
}
