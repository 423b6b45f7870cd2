//! The fields and Ceph options that protect data, and the values that keep that protection.

use std::collections::BTreeSet;

use serde_json::Value;

use self::Safe::*;
use super::Hazard::{self, *};
use super::destructive::may_destroy;

/// A setting that protects data.
#[derive(Debug)]
pub struct Safeguard {
    pub hazard: Hazard,
    safe: Safe,
    /// Parts of the path in lower case, with a dot before and after each key.
    paths: &'static [&'static str],
}

/// The new values that weaken nothing.
#[derive(Debug)]
enum Safe {
    NotLower,
    /// Up to Ceph's default, or not higher than it is.
    UpTo(f64),
    /// A failure domain that is not smaller.
    NotNarrower,
    /// The empty string stands for a field that is not set.
    OneOf(&'static [&'static str]),
    /// `true`, or a name where there was none.
    Enabled,
    /// Any but these.
    NoneOf(&'static [&'static str]),
    /// Any, unless it sets a number that was 0 or not set.
    StaysClosed,
    /// Arguments or lines that have each of these words as often as before.
    Keeps(&'static [&'static str]),
}

const OFF: Safe = OneOf(&["false", ""]);
const NONE: Safe = OneOf(&[]);
const DOMAINS: [&str; 11] =
    ["osd", "host", "chassis", "rack", "row", "pdu", "pod", "room", "datacenter", "zone", "region"];

const fn of(hazard: Hazard, safe: Safe, paths: &'static [&'static str]) -> Safeguard {
    Safeguard { hazard, safe, paths }
}

/// The first match counts.
const ALL: &[Safeguard] = &[
    of(Downgrade, NONE, &[".cephversion.image."]),
    of(LoseData, OFF, &["allow_pool_delete.", ".removeosdsifoutandsafetoremove.", ".allowunsupported."]),
    of(LoseData, Enabled, &[".preservepools", ".preservefilesystem", ".pool.nodelete."]),
    of(LoseData, OneOf(&["Retain"]), &["reclaimpolicy.", ".deletionpolicy."]),
    of(LowerRedundancy, NotLower, &[".mon.count.", ".mgr.count.", ".replicated.size.", ".pool.size.", ".min_size."]),
    of(LowerRedundancy, NotLower, &["pool_default_size.", "pool_default_min_size.", ".codingchunks."]),
    of(LowerRedundancy, NotNarrower, &[".failuredomain."]),
    of(
        LowerRedundancy,
        OFF,
        &[".allowmultiplepernode.", "allow_pool_size_one.", ".skipupgradechecks.", "evenifnothealthy."],
    ),
    of(
        LowerRedundancy,
        Enabled,
        &[".requiresafereplicasize.", ".managepodbudgets.", "requireshealthypgs.", ".activestandby.", ".mirroring."],
    ),
    of(LowerRedundancy, UpTo(1.0), &[".replicasperfailuredomain."]),
    // Ceph 20.2.0 corrupts data with it.
    of(LoseData, OFF, &[".readaffinity.enabled."]),
    // Daemons select their node by it, and it is the host in CRUSH.
    of(StopIo, Enabled, &[".labels.kubernetes.io/hostname."]),
    of(StopIo, OneOf(&["true"]), &[".rook_csi_enable_"]),
    of(LoosenSecurity, StaysClosed, &[".gateway.port."]),
    of(LoosenSecurity, OneOf(&["false"]), &[".tlsv1_0.", ".tlsv1_1."]),
    of(LoosenSecurity, NONE, &[".allowusersinnamespaces.", ".ssloptions."]),
    of(Irreversible, NONE, &[".keygeneration.", ".keyrotationpolicy."]),
    of(LoosenSecurity, OneOf(&["false"]), &["insecure", "skipverify", "skip_verify", "disableverify", ".privileged."]),
    of(LoosenSecurity, OneOf(&["cephx", ""]), &[".auth_cluster_required.", ".auth_service_required."]),
    of(LoosenSecurity, OneOf(&["cephx"]), &[".auth_client_required.", ".auth_supported."]),
    of(LoosenSecurity, OneOf(&["secure"]), &["_cluster_mode.", "_service_mode.", "_client_mode."]),
    of(LoosenSecurity, OneOf(&["restricted"]), &[".pod-security.kubernetes.io/"]),
    of(
        LoosenSecurity,
        NONE,
        &[".mutehealthwarning.auth_", "ciphers.", ".keytype.", ".allowprivilege", ".capabilities."],
    ),
    of(
        LoosenSecurity,
        Enabled,
        &["encrypt", ".security.", ".ssl", "/ssl.", "_ssl.", ".requiremsgr2.", ".cephx_", ".rgw_crypt_"],
    ),
    of(LoosenSecurity, Enabled, &[".runasnonroot.", ".readonlyrootfilesystem."]),
    of(LoosenSecurity, Keeps(&["secure", "cephx"]), &["options.", ".args.", ".data.config."]),
    of(LoosenSecurity, NoneOf(&["0", ""]), &[".runasuser.", ".runasgroup."]),
    of(LoosenSecurity, OFF, &[".hostpid.", ".hostipc."]),
    of(FillOsds, UpTo(0.85), &["nearfull_ratio.", ".nearfullratio."]),
    of(FillOsds, UpTo(0.9), &["backfillfull_ratio.", ".backfillfullratio."]),
    of(FillOsds, UpTo(0.97), &["failsafe_full_ratio."]),
    of(FillOsds, UpTo(0.95), &["full_ratio.", ".fullratio."]),
    of(NewOsds, OFF, &[".usealldevices.", ".useallnodes.", ".devicefilter.", ".devicepathfilter."]),
];

impl Safeguard {
    /// The safeguard that a field is, by its keys; an option of Ceph is one key.
    pub fn at(path: &[String]) -> Option<&'static Self> {
        let path = format!(".{}.", path.join(".")).to_lowercase().replace(' ', "_");
        ALL.iter().find(|it| it.paths.iter().any(|part| path.contains(part)))
    }

    /// Whether one name or address replaces another, which does not show which of them is safer.
    pub fn is_renamed(&self, old: &Value, new: &Value) -> bool {
        let is_name = |it: &Value| it.as_str().is_some_and(|it| !["", "true", "false"].contains(&it));
        matches!(self.safe, Enabled) && is_name(old) && is_name(new)
    }

    fn is_kept(&self, old: Option<&str>, new: &str) -> bool {
        let number = |text: &str| text.parse::<f64>().ok();
        let numbers = old.and_then(number).zip(number(new));
        // Rook's default is `host`.
        let width = |name: &str| DOMAINS.iter().position(|it| *it == if name.is_empty() { "host" } else { name });
        match self.safe {
            _ if old == Some(new) => true,
            NotLower => numbers.is_some_and(|(old, new)| new >= old),
            UpTo(limit) => {
                new.is_empty()
                    || number(new).is_some_and(|it| it <= limit)
                    || numbers.is_some_and(|(old, new)| new <= old)
            }
            // A failure domain that does not exist is narrower than any.
            NotNarrower => old.is_some_and(|old| width(new) >= width(old) && width(new) > Some(0)),
            OneOf(values) => values.contains(&new),
            Enabled => new == "true" || (old == Some("") && new != "false"),
            NoneOf(values) => !values.contains(&new),
            StaysClosed => ["", "0"].contains(&new) || old.is_some_and(|old| !["", "0"].contains(&old)),
            Keeps(words) => {
                let count = |text: &str, word: &&str| {
                    text.split(|c: char| !c.is_alphanumeric()).filter(|it| it == word).count()
                };
                match old {
                    Some(old) => words.iter().all(|word| count(new, word) >= count(old, word)),
                    None => words.iter().any(|word| count(new, word) > 0),
                }
            }
        }
    }
}

/// The hazard of giving a field a new value. Null is a field that is not set; `old` is `None` if it is not known.
pub fn of_field(path: &[String], old: Option<&Value>, new: &Value) -> Option<Hazard> {
    // A map or a list that is replaced or removed takes its fields along.
    let keys: BTreeSet<String> = old.into_iter().chain([new]).flat_map(keys).collect();
    let below = keys.into_iter().filter_map(|key| {
        of_field(&[path, std::slice::from_ref(&key)].concat(), old.map(|it| child(it, &key)), child(new, &key))
    });
    let own = Safeguard::at(path).filter(|it| !new.is_object() && !it.is_kept(old.map(text).as_deref(), &text(new)));
    let destroys = (may_destroy(path, new) && old != Some(new)).then_some(LoseData);
    below.chain(own.map(|it| it.hazard)).chain(destroys).chain(raises_min_size(path, old, new).then_some(StopIo)).min()
}

/// Ceph raises `min_size` to 2 with a `size` of 3 or more, and I/O waits until the second replica exists.
fn raises_min_size(path: &[String], old: Option<&Value>, new: &Value) -> bool {
    let path = path.join(".");
    (path.ends_with("replicated.size") || path == "pool.size")
        && old.is_some_and(|it| text(it) == "1")
        && text(new).parse().is_ok_and(|size: u32| size >= 3)
}

fn keys(value: &Value) -> Vec<String> {
    match value {
        Value::Object(fields) => fields.keys().cloned().collect(),
        Value::Array(items) if items.iter().all(Value::is_object) => {
            (0..items.len()).map(|at| at.to_string()).collect()
        }
        _ => Vec::new(),
    }
}

fn child<'v>(value: &'v Value, key: &str) -> &'v Value {
    value.get(key).or_else(|| value.get(key.parse::<usize>().ok()?)).unwrap_or(&Value::Null)
}

fn text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}
