//! Mistakes in the Flux resources that deploy Rook: their own fields, and the names by which they refer to each other.

use std::sync::LazyLock;

use serde_json::{Value, json};

use super::fields::{Fault, Stray, is_open, strays};
use super::files::{Files, Manifest};
use super::releases::is_of_rook;
use super::spelling::{is_typo_of, meant, summary};
use super::{Reason, chart_keys, required};
use crate::lang::Text;
use crate::products::rook::PLAIN_OCI_TAGS;
use crate::products::rook_fields::schema_of;
use crate::products::version::minor;
use crate::{say, yaml};

static FIELDS: LazyLock<Value> = LazyLock::new(|| {
    yaml::documents(include_bytes!("flux-fields.yaml")).unwrap_or_default().into_iter().next().unwrap_or_default()
});

/// Objects with a `name`, and usually a `kind`. Without one, they refer to the kind that has them.
const REFERENCES: [&str; 4] =
    ["/spec/chartRef", "/spec/chart/spec/sourceRef", "/spec/dependsOn/*", "/spec/healthChecks/*"];

pub(super) fn check(documents: &[Manifest], files: &mut Files) {
    for resource in documents.iter().filter(|it| it.group().ends_with(".toolkit.fluxcd.io") && is_of_rook(it)) {
        let Some(fields) = FIELDS.get(resource.kind()) else { continue };
        let schema = json!({"properties": {"spec": schema_of(fields), "status": {}}});
        for stray in strays(&resource.object, &schema, None) {
            field(resource, stray, fields, files);
        }
        files.reasons.extend(required::faults(resource, &schema));
        files.reasons.extend(oci_tag(resource));
        for pointer in REFERENCES.iter().flat_map(|it| resource.matching(it)) {
            files.reasons.extend(reference(resource, &pointer, documents));
            files.unread.extend(in_other_namespace(resource, &pointer, documents));
        }
        if resource.part("/spec/chart").and(resource.part("/spec/chartRef")).is_some() {
            let summary = say!("a HelmRelease has either chart or chartRef, not both");
            files.reasons.push(Reason::at(resource, "/spec/chartRef", summary));
        }
    }
}

/// A tag must match exactly. Mirrors have tags of their own.
fn oci_tag(repository: &Manifest) -> Option<Reason> {
    let tag = repository.text_at("/spec/ref/tag");
    let is_of_rook = repository.text_at("/spec/url").starts_with("oci://ghcr.io/rook/");
    let plain = tag.strip_prefix('v').filter(|_| is_of_rook && minor(tag) >= Some(PLAIN_OCI_TAGS))?;
    Some(Reason::at(
        repository,
        "/spec/ref/tag",
        say!("as of Rook 1.21, the tags of its OCI charts have no v: {}", plain),
    ))
}

/// A name that is neither a typo nor known in another place may be of another version of Flux.
fn field(resource: &Manifest, mut stray: Stray, fields: &Value, files: &mut Files) {
    let (kind, path) = (resource.kind(), stray.pointer[1..].replace('/', "."));
    if let Fault::Unknown(near) = &mut stray.fault {
        near.take_if(|near| !is_typo_of(&stray.name, near));
    }
    let text = match stray.fault {
        Fault::Unknown(None) if kind == "HelmRelease" && chart_keys::is_top_level(&stray.name) => {
            say!("{} has no field {}: a value of the chart belongs under spec.values", kind, path)
        }
        Fault::Unknown(None) if !has_field(fields, &stray.name) => {
            let text = say!("{}: {} has no field {} in Flux 2.9", resource.spot(&stray.pointer), kind, path);
            return files.unread.push(text);
        }
        _ => summary(kind, &stray, None),
    };
    files.reasons.push(Reason::at(resource, &stray.pointer, text));
}

fn has_field(fields: &Value, name: &str) -> bool {
    match fields {
        Value::Object(all) => all.iter().any(|(key, below)| key == name || has_field(below, name)),
        Value::Array(items) => items.iter().any(|it| has_field(it, name)),
        _ => false,
    }
}

/// The object may be in a directory that was not passed, so only a typo of one that was is a mistake.
fn reference(resource: &Manifest, pointer: &str, documents: &[Manifest]) -> Option<Reason> {
    let to = resource.part(pointer)?;
    let (kind, name) = (to.object["kind"].as_str().unwrap_or(resource.kind()), to.text_at("/name"));
    let at = |summary| Reason::at(resource, &format!("{pointer}/name"), summary);
    if (kind, name) == (resource.kind(), resource.name())
        && ["", resource.namespace()].contains(&to.text_at("/namespace"))
    {
        return Some(at(say!("{} {} waits for itself", kind, name)));
    }
    let names = documents.iter().filter(|it| it.kind() == kind).map(Manifest::name);
    Some(at(say!("{} {} is not among the files: did you mean {}?", kind, name, meant(name, names)?)))
}

/// A parent Kustomization may still move the object, so this is only a doubt.
fn in_other_namespace(resource: &Manifest, pointer: &str, documents: &[Manifest]) -> Option<Text> {
    let to = resource.part(pointer)?;
    let (kind, name, ns) =
        (to.object["kind"].as_str().unwrap_or(resource.kind()), to.text_at("/name"), to.text_at("/namespace"));
    let named = || documents.iter().filter(|it| it.kind() == kind && it.name() == name).map(Manifest::namespace);
    let may_match = |other: &str| other == ns || [other, ns].iter().any(|it| it.is_empty() || is_open(it));
    let other = named().next().filter(|_| !named().any(may_match))?;
    Some(say!("{}: the files have {} {} in namespace {}, not in {}", to.spot("/namespace"), kind, name, other, ns))
}
