//! A message may repeat the value of an option. Findings lose the values of the configuration that this run has read.

use rookdoctor_facts::withhold::{Scrubber, Withheld};
use serde_json::{Value, json};

use super::Placed;
use crate::check::{Finding, Text};
use crate::facts::{Facts, Select};
use crate::lang::Arg;
use crate::objects::kube::ConfigMap;

pub(super) fn findings(facts: &Facts<'_>, findings: &mut [Placed]) {
    let (facts, mut withheld) = (facts.fresh(), Withheld::default());
    let (Ok(cluster), false) = (facts.cluster(), findings.is_empty()) else { return };
    for (name, values) in facts.ceph_settings().ok().and_then(|it| it.as_object()).into_iter().flatten() {
        values.as_array().into_iter().flatten().filter_map(|it| it.as_str()).for_each(|it| withheld.option(name, it));
    }
    if let Ok(it) = facts.ceph_cluster() {
        withheld.object("cephclusters.ceph.rook.io", &mut json!({"spec": it.spec.all}));
    }
    for (ns, name) in [(&cluster.ns, "rook-config-override"), (&cluster.operator_ns, "rook-ceph-operator-config")] {
        let listed =
            || facts.list::<ConfigMap>(Some(ns), Select::all()).ok()?.iter().find(|it| it.metadata.name == name);
        if let Some(map) = facts.object::<ConfigMap>(ns, name).ok().flatten().or_else(listed) {
            withheld.object("configmaps", &mut json!({"metadata": {"name": name}, "data": map.data}));
        }
    }
    // The names in an id are shown anyway.
    for Placed { id, finding, .. } in findings.iter() {
        let names = finding.objects.iter().flat_map(|it| [&it.namespace, &it.name]).chain([id]);
        withheld.object("", &mut json!({"name": Vec::from_iter(names)}));
    }
    let scrubber = withheld.scrubber();
    for Placed { finding: Finding { summary, evidence, remedy, explanation, .. }, .. } in findings {
        if let Some(culprit) = &mut remedy.culprit {
            let values = culprit.value.iter_mut().chain(culprit.fits.iter_mut().map(|it| &mut it.value));
            values.for_each(|it| json(&scrubber, it));
        }
        let texts = summary
            .texts_mut()
            .chain([&mut remedy.summary])
            .chain(explanation.ruled_out.iter_mut().map(|it| &mut it.because));
        texts.for_each(|it| text(&scrubber, it));
        evidence.iter_mut().for_each(|it| scrubber.string(&mut it.excerpt));
        for alternative in &mut explanation.alternatives {
            text(&scrubber, &mut alternative.cause);
            scrubber.string(&mut alternative.evidence.excerpt);
        }
    }
}

fn json(scrubber: &Scrubber, value: &mut Value) {
    match value {
        Value::String(text) => scrubber.string(text),
        Value::Array(items) => items.iter_mut().for_each(|it| json(scrubber, it)),
        Value::Object(fields) => fields.values_mut().for_each(|it| json(scrubber, it)),
        _ => {}
    }
}

fn text(scrubber: &Scrubber, text: &mut Text) {
    text.args.iter_mut().for_each(|it| arg(scrubber, it));
}

fn arg(scrubber: &Scrubber, value: &mut Arg) {
    match value {
        Arg::Plain(plain) => scrubber.string(plain),
        Arg::Text(inner) => text(scrubber, inner),
        Arg::List(items, _) => items.iter_mut().for_each(|it| arg(scrubber, it)),
        Arg::Phrase(_) | Arg::Cites(_) => {}
    }
}
