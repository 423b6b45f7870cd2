//! Missing values: variables, unrendered templates and removed text. No check can evaluate them, so they are reported, but
//! findings caused only by them are not.

use serde_json::Value;

use super::fields::{at, is_open};
use super::files::{Files, Manifest};
use super::manifests::name;
use super::yaml_lines::escaped;
use crate::check::{Finding, Text};
use crate::cluster::rook::images::tag;
use crate::facts::{Kind, kinds};
use crate::lang::listed;
use crate::objects::address::is_masked;
use crate::objects::rook::CephCluster;
use crate::products::rook_fields;
use crate::say;

/// CephCluster fields that the checks read before any daemons exist.
const JUDGED: &[&str] = &[
    "/spec/cephVersion/image",
    "/spec/external",
    "/spec/mgr/count",
    "/spec/mon",
    "/spec/network",
    "/spec/resources",
    "/spec/storage",
];

/// A value that cannot be judged.
pub(super) struct Hole {
    /// As evidence names the object, and the field: `spec.config ipam.range`.
    object: String,
    field: String,
    /// `nad.yaml:14 range`
    place: String,
    text: String,
    /// Where no text belongs it was taken out of the object, and what is above it is judged without it.
    is_out: bool,
}

impl Hole {
    /// Whether a finding depends on this value.
    pub fn bears(&self, finding: &Finding) -> bool {
        let tells = |text: &str| !self.text.is_empty() && text.contains(&self.text);
        let is_below = |above: &str| self.field.strip_prefix(above).is_some_and(|rest| rest.starts_with('.'));
        tells(&finding.summary.english())
            || finding.evidence.iter().filter(|it| it.from == self.object).any(|evidence| {
                evidence.field == self.field || tells(&evidence.excerpt) || (self.is_out && is_below(&evidence.field))
            })
    }
}

/// The objects that checks read, and what is open in them.
pub(super) fn filled(files: &Files) -> (Vec<(Kind, Value)>, Vec<Hole>) {
    let mut holes = Vec::new();
    let known = files.manifests.iter().filter_map(|it| Some((it.known()?, it)));
    let objects = known.map(|(kind, manifest)| {
        let mut object = manifest.object.clone();
        if kind == kinds::CEPH_CLUSTER {
            in_cluster(manifest, &mut object, &mut holes);
        } else if kind == kinds::NETWORK_ATTACHMENT {
            in_network(manifest, &mut holes);
        }
        (kind, object)
    });
    (objects.collect(), holes)
}

fn in_cluster(manifest: &Manifest, object: &mut Value, holes: &mut Vec<Hole>) {
    let mut open = Vec::new();
    texts(&manifest.object["spec"], "/spec", &mut |pointer, text| {
        let is_judged = JUDGED.iter().any(|field| pointer.starts_with(field));
        open.extend((is_judged && is_open(text)).then(|| (pointer.to_owned(), text.to_owned())));
    });
    let schema = rook_fields::schema(manifest.group(), manifest.kind()).unwrap_or_default();
    for (pointer, text) in open {
        let wanted = at(&schema, &pointer).and_then(|it| it.get("type")?.as_str());
        let is_out = wanted.is_some_and(|wanted| wanted != "string");
        if let Some(value) = object.pointer_mut(&pointer).filter(|_| is_out) {
            *value = Value::Null;
        }
        let field = pointer.trim_start_matches('/').replace('/', ".");
        let last = last_key(&field);
        let place = format!("{} {last}", manifest.spot(&pointer));
        holes.push(Hole { object: name(manifest), field, place, text, is_out });
    }
}

/// An item of a list has the name of the list.
fn last_key(field: &str) -> &str {
    field.rsplit(['.', ' ']).find(|key| key.parse::<usize>().is_err()).unwrap_or_default()
}

/// Fields under `ipam` that hold addresses.
const ADDRESSES: &[&str] = &[
    "address",
    "dst",
    "exclude",
    "gateway",
    "gw",
    "range",
    "rangeEnd",
    "rangeStart",
    "range_end",
    "range_start",
    "subnet",
];

fn in_network(manifest: &Manifest, holes: &mut Vec<Hole>) {
    let config = manifest.text_at("/spec/config");
    let mut add = |field: String, text: &str| {
        let place = format!("{} {}", manifest.spot_of(&field), last_key(&field));
        holes.push(Hole { object: name(manifest), field, place, text: text.to_owned(), is_out: false });
    };
    match serde_json::from_str::<Value>(config) {
        Ok(config) => texts(&config, "", &mut |pointer, text| {
            let mut keys = pointer.split('/').filter(|key| key.parse::<usize>().is_err());
            let is_address = keys.next_back().is_some_and(|key| ADDRESSES.contains(&key));
            if is_open(text) || (is_address && is_masked(text)) {
                add(format!("spec.config {}", pointer.trim_start_matches('/').replace('/', ".")), text);
            }
        }),
        // Multus then uses a file on the nodes, which is not visible from here.
        Err(_) if config.trim().is_empty() || is_open(config) => add("spec.config".to_owned(), ""),
        Err(_broken) => {}
    }
}

/// Each text of a value, with its JSON pointer.
fn texts(value: &Value, pointer: &str, take: &mut dyn FnMut(&str, &str)) {
    match value {
        Value::String(text) => take(pointer, text),
        Value::Array(items) => {
            items.iter().enumerate().for_each(|(at, item)| texts(item, &format!("{pointer}/{at}"), take));
        }
        Value::Object(fields) => fields.iter().for_each(|(name, value)| {
            texts(value, &format!("{pointer}/{}", escaped(name)), take);
        }),
        _ => {}
    }
}

/// Items that could not be evaluated: unresolved values, and an image of unknown version.
pub(super) fn unjudged<'c>(
    files: &Files,
    holes: &[Hole],
    clusters: impl Iterator<Item = &'c CephCluster>,
) -> Vec<Text> {
    let open = holes.iter().map(|hole| hole.place.clone());
    let open = (!holes.is_empty()).then(|| say!("not filled in, so not checked: {}", listed(open)));
    let nameless = clusters.filter_map(|cluster| {
        let image = &cluster.spec.ceph_version.image;
        let manifest = files.manifests.iter().find(|it| {
            let meta = &cluster.metadata;
            it.known() == Some(kinds::CEPH_CLUSTER) && (it.namespace(), it.name()) == (&meta.namespace, &meta.name)
        })?;
        let tells = tag(image).is_some_and(|tag| tag.trim_start_matches('v').starts_with(|c: char| c.is_ascii_digit()));
        // The operator has already seen a running image.
        let runs = cluster.status.version.image == *image && !cluster.status.version.version.is_empty();
        let is_judged = tells || runs || image.is_empty() || is_open(image);
        let spot = manifest.spot("/spec/cephVersion/image");
        (!is_judged).then(|| {
            say!("{}: the image {} does not show its Ceph version, so the version was not checked", spot, image)
        })
    });
    open.into_iter().chain(nameless).collect()
}
