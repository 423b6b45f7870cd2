//! Whether the fields of manifests are those of their kinds: by the CRDs among the files, those of the cluster, or what is
//! known of Rook's.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::destructive::instead_of_correction;
use super::fields::{Fault, Stray, at, is_open, schema, strays};
use super::files::{Files, Manifest};
use super::{Answer, Reason};
use crate::check::Text;
use crate::facts::{Answer as Told, Fact, Reading, Source, Why, kinds};
use crate::lang::listed;
use crate::lookup;
use crate::products::multus;
use crate::products::rook_fields::{self, RELEASES};
use crate::products::version::parse_version;
use crate::say;

/// Looks at every custom resource. The cluster is none where the files are judged alone; `rook` is the tag of the operator.
pub(super) async fn spelling(files: &Files, cluster: Option<&dyn Source>, rook: Option<&str>, answer: &mut Answer) {
    let mut definitions = given(files);
    let (mut unchecked, mut later) = (BTreeSet::new(), BTreeSet::new());
    let rook = rook.filter(|rook| parse_version(rook).is_some());
    // Another release may have other fields than those that are known here.
    let is_known = rook.is_none_or(rook_fields::covers);
    let is_custom = |it: &&Manifest| it.group().contains('.') && !it.group().ends_with(".k8s.io");
    let mut others = BTreeSet::new();
    for manifest in files.manifests.iter().filter(is_custom) {
        let key = (manifest.group().to_owned(), manifest.kind().to_owned());
        if !definitions.contains_key(&key) {
            let definition = if let Some(source) = cluster { served(manifest, source, answer).await } else { None };
            definitions.insert(key.clone(), definition);
        }
        let version = manifest.text_at("/apiVersion").rsplit('/').next().unwrap_or_default();
        let told = definitions.get(&key).and_then(Option::as_ref).and_then(|it| schema(it, version));
        let known = known_schema(manifest);
        let faults = match (told, &known) {
            (Some(told), known) => by_crd(strays(&manifest.object, told, None), known.as_ref()),
            (None, Some(known)) if is_known => strays(&manifest.object, known, rook.and_then(parse_version)),
            // Another version may have other fields, but a typo is a typo.
            (None, Some(known)) => {
                unchecked.extend([manifest.kind()]);
                let is_typo =
                    |it: &Stray| matches!(&it.fault, Fault::Unknown(Some(near)) if is_typo_of(&it.name, near));
                strays(&manifest.object, known, None).into_iter().filter(is_typo).collect()
            }
            (None, None) => {
                match misspelt_kind(manifest).filter(|_| is_known) {
                    Some(summary) => answer.reasons.push(Reason::at(manifest, "/kind", summary)),
                    None if manifest.known().is_none() && !is_of_storage(manifest) => others.extend([manifest.kind()]),
                    None => unchecked.extend([manifest.kind()]),
                }
                continue;
            }
        };
        // A misspelt field is also a missing one.
        if let Some(schema) = told
            .or(known.as_ref().filter(|_| is_known))
            .filter(|_| !faults.iter().any(|it| matches!(it.fault, Fault::Unknown(Some(_)))))
        {
            answer.reasons.extend(super::required::faults(manifest, schema));
        }
        for stray in faults {
            if let (Fault::Releases(releases), None, None) = (&stray.fault, told, rook) {
                later.insert(format!("{} ({})", full(manifest.kind(), &stray.pointer), releases.replace(' ', ", ")));
                continue;
            }
            let warning = match &stray.fault {
                Fault::Unknown(Some(near)) => instead_of_correction(manifest, &stray.pointer, near),
                _ => None,
            };
            let fault = || Reason::at(manifest, &stray.pointer, summary(manifest.kind(), &stray, rook));
            answer.reasons.push(warning.unwrap_or_else(fault));
        }
    }
    if !later.is_empty() {
        answer.notes.push(say!("the Rook version is unknown, and not every version supports these: {}", listed(later)));
    }
    if !others.is_empty() {
        answer.notes.push(say!("not checked, as they are not part of Rook: {}", listed(others)));
    }
    if !unchecked.is_empty() {
        let list = if is_known { &mut answer.notes } else { &mut answer.blind };
        list.push(say!(
            "field names were not fully checked: add the CRD with its schema (Rook's crds.yaml, with -f): {}",
            listed(unchecked)
        ));
    }
}

/// Whether it belongs to Rook, Ceph's CSI drivers or the storage network.
pub(super) fn is_of_storage(manifest: &Manifest) -> bool {
    ["ceph", "objectbucket.io", "k8s.cni.cncf.io", "storage.k8s.io"]
        .iter()
        .any(|group| manifest.group().contains(group))
}

/// Whether two names differ in no more than their case and two letters.
pub(super) fn is_typo_of(name: &str, known: &str) -> bool {
    strsim::damerau_levenshtein(&name.to_lowercase(), &known.to_lowercase()) <= 2
}

/// The existing name that an unknown one misspells. Short words and numbers distinguish objects: `local-hdd`, `gp3`, `ceph-b`.
pub(super) fn meant<'n>(name: &str, mut names: impl Iterator<Item = &'n str> + Clone) -> Option<&'n str> {
    const WORD: usize = 4;
    if is_open(name) || names.clone().any(|it| it == name) {
        return None;
    }
    names.find(|it| {
        let mut differing = it.split('-').zip(name.split('-')).filter(|(one, other)| one != other);
        let is_word = |word: &str| word.len() >= WORD && !word.contains(|c: char| c.is_ascii_digit());
        is_typo_of(name, it) && differing.next().is_some_and(|(known, _)| is_word(known))
    })
}

type Definitions = BTreeMap<(String, String), Option<Value>>;

/// The CRDs among the files, by group and kind.
fn given(files: &Files) -> Definitions {
    let definitions = files.manifests.iter().filter(|it| it.known() == Some(kinds::DEFINITION));
    let keyed = definitions.map(|it| {
        let text = |field: &str| it.text_at(field).to_owned();
        ((text("/spec/group"), text("/spec/names/kind")), Some(it.object.clone()))
    });
    keyed.collect()
}

fn known_schema(manifest: &Manifest) -> Option<Value> {
    let is_network = manifest.known() == Some(kinds::NETWORK_ATTACHMENT);
    if is_network { Some(multus::schema()) } else { rook_fields::schema(manifest.group(), manifest.kind()) }
}

/// A field missing from a CRD may have been added in a later version.
fn by_crd(strays: Vec<Stray>, known: Option<&Value>) -> Vec<Stray> {
    let releases = |stray: &Stray| at(known?, &stray.pointer)?.get(RELEASES)?.as_str();
    let told = |stray: Stray| match releases(&stray) {
        Some(releases) if matches!(stray.fault, Fault::Unknown(_)) => {
            Stray { fault: Fault::Releases(releases.to_owned()), ..stray }
        }
        _ => stray,
    };
    strays.into_iter().map(told).collect()
}

/// A kind that Rook does not have, and one that is like it.
fn misspelt_kind(manifest: &Manifest) -> Option<Text> {
    let Some(near) = lookup::near(manifest.kind(), rook_fields::kinds(manifest.group())).into_iter().next() else {
        return (manifest.group() == kinds::CEPH_CLUSTER.group)
            .then(|| say!("{} has no kind {}", manifest.group(), manifest.kind()));
    };
    Some(say!("{} has no kind {}: did you mean {}?", manifest.group(), manifest.kind(), near))
}

/// `CephNFS spec.server.port`; the kind alone, if all of it came later.
fn full(kind: &str, pointer: &str) -> String {
    match pointer {
        "/spec" => kind.to_owned(),
        pointer => format!("{kind} {}", pointer.trim_start_matches('/').replace('/', ".")),
    }
}

pub(super) fn summary(kind: &str, stray: &Stray, rook: Option<&str>) -> Text {
    let name = &stray.name;
    let path = stray.pointer.trim_start_matches('/').replace('/', ".");
    match &stray.fault {
        Fault::Unknown(Some(near)) => say!("{} has no field {}: did you mean {}?", kind, path, near),
        Fault::Unknown(None) => {
            say!("{} has no field {}: the API server drops it, or rejects the manifest", kind, path)
        }
        Fault::Type(wanted, is) => {
            say!("{} of {} must be {}, but is {}", name, kind, type_name(wanted), type_name(is))
        }
        Fault::Releases(releases) => {
            let what = full(kind, &stray.pointer);
            let (firsts, gone): (Vec<&str>, Vec<&str>) = releases.split(' ').partition(|word| !word.starts_with('-'));
            match (rook, gone.first()) {
                (_, Some(gone)) if firsts.is_empty() => {
                    say!("{} was removed in Rook {}", what, gone.trim_start_matches('-'))
                }
                (Some(rook), _) => say!("{} was added in Rook {}, but {} is running", what, listed(firsts), rook),
                (None, _) => say!("{} was added in Rook {}, but the CRD is older", what, listed(firsts)),
            }
        }
    }
}

/// The type of a value, as people call it.
fn type_name(name: &str) -> Text {
    match name {
        "array" => say!("a list"),
        "object" => say!("an object"),
        "string" => say!("a quoted string"),
        "boolean" => say!("true or false"),
        "integer" => say!("an unquoted integer"),
        "number" => say!("an unquoted number"),
        other => say!("{}", other),
    }
}

/// The CRD in the cluster. A kind that the cluster does not know cannot be applied.
async fn served(manifest: &Manifest, source: &dyn Source, answer: &mut Answer) -> Option<Value> {
    let singular = manifest.kind().to_lowercase();
    let ending = if singular.ends_with('s') { "es" } else { "s" };
    let plural = manifest.known().map_or_else(|| format!("{singular}{ending}"), |it| it.plural.to_owned());
    let served = source.fetch(&Fact::Discovery).await;
    if let (Ok(Reading { answer: Told::Kinds(served), .. }), Some(kind)) = (&served, manifest.known())
        && !served.contains(&format!("{}/{}", kind.group, kind.plural))
    {
        let summary = say!("the cluster does not recognize {}: apply its CRD first", kind.resource());
        // The files are not at fault, and a preflight often precedes the installation.
        if !answer.notes.contains(&summary) {
            answer.notes.push(summary);
        }
    }
    let name = format!("{plural}.{}", manifest.group());
    let fact = Fact::Whole { kind: kinds::DEFINITION, ns: String::new(), name };
    let definition: Result<Reading, Why> = source.fetch(&fact).await;
    let Told::Objects(found) = definition.ok()?.answer else { return None };
    found.into_iter().find(|it| it.pointer("/spec/names/kind").is_none_or(|kind| kind == manifest.kind()))
}
