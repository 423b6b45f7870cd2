//! Chooses the place that is shown to define a field for this cluster, and for no other.

use std::collections::BTreeSet;

use super::defaults::is_default;
use super::places::{self, Doubt, Form, Found, Place, Span};
use super::yaml_edit::at;
use super::{Checkout, Refusal, Setting, Subject, shared};
use crate::cluster::kube::quantity::text;
use crate::lang::Text;
use crate::operation::fields::Changed;
use crate::products::charts::values_for;
use crate::products::gitops::Tool;
use crate::say;

pub(super) struct Candidate {
    pub place: Place,
    /// Empty if it lacks the list item that has the field.
    pub settings: Vec<Setting>,
    sets_field: bool,
}

pub(super) fn choose(
    subject: &Subject<'_>,
    checkout: &Checkout,
    field: &Changed<'_>,
    new_key: Option<&String>,
) -> Result<Candidate, Refusal> {
    let (object, name) = (subject.object, field.path.join("."));
    let Found { mut places, mut releases, overrides } = places::find(checkout, subject);
    let values = values_for(&object.kind, &object.name, &field.path, field.after, subject.rook);
    // Flux applies no chart through a Kustomization.
    let chart = values.first().map(|it| it.0.chart).filter(|_| subject.owner_name(Tool::FluxKustomization).is_empty());
    places.retain(|it| it.form == Form::Manifest || Some(it.form) == chart.map(Form::Values));
    let mut others = Vec::from_iter(places.into_iter().map(|place| {
        let settings = subject.settings(&place, field).unwrap_or_default();
        let sets_field = settings.iter().any(|it| {
            at(&place.value, &it.path).is_some() || new_key.is_some_and(|key| place.has_sibling(&it.path, key))
        });
        Candidate { place, settings, sets_field }
    }));
    others.sort_by_key(|it| (it.sets_field, !it.settings.is_empty()));
    let Some(best) = others.pop().filter(|it| !it.settings.is_empty()) else {
        let why = say!("no manifest or Helm values in the checkout have a place for {} of {}", name, object);
        return Err(match &checkout.too_large[..] {
            [] => why.into(),
            files => Refusal { why: say!("{}; files over 16 MiB were not read", why), candidates: files.to_vec() },
        });
    };

    // A chart's source may have any name.
    let source = releases.iter().find(|it| it.span.contains(&best.place.span)).map(|it| it.chart_name.clone());
    releases.retain(|it| it.chart().map_or(source.as_ref() == Some(&it.chart_name), |its| chart == Some(its)));
    // Files that repeat a section may be those of several clusters, unless one release has them.
    let sections = others.iter().chain([&best]).filter_map(|it| it.place.value.as_object()).flat_map(|it| it.keys());
    let are_disjoint = BTreeSet::from_iter(sections.clone()).len() == sections.count();
    let is_layer =
        |other: &Candidate| best.rules_out(other) && (are_disjoint || releases.iter().any(|it| it.uses(&other.place)));
    let mut rivals = Vec::from_iter(others.iter().filter(|it| !is_layer(it)).map(|it| &it.place.span));
    rivals.extend(releases.iter().filter(|it| releases.len() > 1 || !it.uses(&best.place)).map(|it| &it.span));
    if !rivals.is_empty() {
        rivals.push(&best.place.span);
        let why = say!("several places may set {} of {}: pass the right directory or file to --repo", name, object);
        return Err(refusal(why, &rivals));
    }
    if let Some(doubt) = best.place.doubt {
        return Err(doubt_text(doubt, &best.place.span.name, &name).into());
    }
    let overriding = overrides.iter().filter(|it| best.settings.iter().any(|setting| it.sets(&setting.path)));
    let overriding = Vec::from_iter(overriding.map(|it| &it.span));
    if !overriding.is_empty() {
        return Err(refusal(
            say!("a JSON patch or a Helm parameter sets {}: change it there by hand", name),
            &overriding,
        ));
    }
    let deployers =
        Vec::from_iter(shared::deployers(checkout, &best.place.span.file).iter().map(|it| it.display().to_string()));
    if !deployers.is_empty() && !checkout.is_one_file() {
        let why = say!(
            "several clusters may share {}: set {} in this cluster's overlay, or pass the file to --repo to change them all",
            best.place.span.name,
            name
        );
        return Err(Refusal { why, candidates: deployers });
    }
    Ok(best)
}

impl Candidate {
    /// Whether the other is only a further layer beside this one, which has a live value that no default explains.
    fn rules_out(&self, other: &Self) -> bool {
        let explains = |it: &Setting| {
            at(&self.place.value, &it.path).map(text) == Some(text(&it.live))
                && is_default(self.place.form, it) == Some(false)
        };
        !other.sets_field
            && other.place.form == self.place.form
            && other.place.doubt != Some(Doubt::Unreadable)
            && other.place.span.file.parent() == self.place.span.file.parent()
            && self.settings.iter().any(explains)
    }
}

fn doubt_text(doubt: Doubt, place: &str, field: &str) -> Text {
    match doubt {
        Doubt::Unreadable => say!("{} is encrypted or a template: change {} by hand", place, field),
        Doubt::UnknownChart => say!("{} may have the values of another chart: change {} by hand", place, field),
        Doubt::Mismatch(other) => say!(
            "{} in {} is not that of this cluster: pass this cluster's directory to --repo, or change {} by hand",
            other,
            place,
            field
        ),
    }
}

fn refusal(why: Text, spans: &[&Span]) -> Refusal {
    Refusal { why, candidates: Vec::from_iter(BTreeSet::from_iter(spans.iter().map(|it| it.name.clone()))) }
}
