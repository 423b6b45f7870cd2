//! Adds to a remedy who would revert it, and the same change in that owner's terms.

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check::{ObjectRef, Remedy, Text};
use crate::facts::{Facts, Kind, kinds};
use crate::lang::{Arg, listed};
use crate::objects::kube::Meta;
use crate::operation::{CephChange, Edit, Resource};
use crate::products::charts::{self, Chart};
use crate::products::gitops::{Owner, Tool};
use crate::products::version::Version;
use crate::shell::Command;
use crate::{changes, say};

/// It reads nothing: the search for changes has read these objects.
pub(super) struct Owners<'f, 's> {
    facts: &'f Facts<'s>,
    objects: Vec<(Kind, &'s Meta)>,
    rook: Option<Version>,
}

impl<'f, 's> Owners<'f, 's> {
    pub fn new(facts: &'f Facts<'s>, rook: Option<Version>) -> Self {
        let mut objects = changes::metadata(facts);
        objects.extend(facts.storage_classes().into_iter().flatten().map(|it| (kinds::STORAGE_CLASS, &it.metadata)));
        objects.extend(facts.operators().into_iter().flatten().map(|it| (kinds::DEPLOYMENT, &it.metadata)));
        Self { facts, objects, rook }
    }

    /// For the first step that changes a managed field.
    pub fn annotate(&self, remedy: &mut Remedy) {
        if let Some(culprit) = &mut remedy.culprit {
            let ObjectRef { kind, namespace, name, .. } = &culprit.object;
            let own =
                self.objects.iter().find(|(of, it)| of.kind == kind && it.namespace == *namespace && it.name == *name);
            culprit.owner = own.and_then(|(_, meta)| Owner::of(meta));
        }
        let of_field = || {
            let ObjectRef { kind, namespace, name, .. } = &remedy.field.as_ref()?.culprit.object;
            let (kind, _) = self.objects.iter().find(|(of, _)| of.kind == kind)?;
            self.note(&Object::new(&kind.resource(), namespace, name), None)
        };
        if let Some(note) = remedy.steps.iter().find_map(|step| self.of_step(step)).or_else(of_field) {
            remedy.summary = say!("{}. {}", remedy.summary, note);
        }
    }

    fn of_step(&self, step: &Command) -> Option<Text> {
        if let Some(object) = step.edited() {
            return self.note(object, None);
        }
        // A step may patch a Deployment before the resource that it is written from.
        step.writes().iter().rev().find_map(|write| match write {
            Mutation::Edit(target, edit) => self.note(target, Some(edit)),
            Mutation::Recreate(target, patch) => self.note(target, Some(&Edit::Merge(patch.clone()))),
            Mutation::Ceph(change) if !step.is_continuation() => {
                let (target, edit) = in_ceph_config(self.facts, change)?;
                let note = say!("Rook sets this option from the CephCluster: {}", instruction(&edit, in_manifest)?);
                self.note(&target, Some(&edit)).or(Some(note))
            }
            _ => None,
        })
    }

    fn note(&self, object @ Object { ns, name, .. }: &Object, edit: Option<&Edit>) -> Option<Text> {
        let (kind, ns, name) = (kinds::of(object)?, ns.as_str(), name.as_str());
        let (_, meta) = self.objects.iter().find(|(of, it)| *of == kind && it.namespace == ns && it.name == name)?;
        if edit.is_some_and(|edit| edit.fields().iter().all(|(path, _)| is_set_by_hand(meta, path))) {
            return None;
        }
        let Some(owner) = Owner::of(meta) else {
            let source = meta.controller().filter(|it| it.kind.starts_with("Ceph") && kind == kinds::DEPLOYMENT)?;
            return Some(say!(
                "Rook rewrites Deployment {} from {} {} at its next reconcile",
                name,
                source.kind,
                source.name
            ));
        };
        let values = |path: &[String], value: &Value| charts::values_for(kind.kind, name, path, value, self.rook);
        let in_values = |path: &[String], value: &Value| {
            values(path, value).into_iter().map(|(path, value)| (path.to_string(), value)).collect()
        };
        let chart: Option<Chart> =
            edit.and_then(|it| it.fields().iter().find_map(|(path, value)| Some(values(path, value).first()?.0.chart)));
        let of_chart = edit.and_then(|it| instruction(it, in_values)).zip(chart);
        let of_chart = of_chart.map(|(change, chart)| say!("{} in the values of {}", change, chart.name()));
        let section = values(&[if kind == kinds::CONFIG_MAP { "data" } else { "spec" }.to_owned()], &Value::Null).pop();
        let change = match (owner.tool, of_chart, edit.and_then(|it| instruction(it, in_manifest))) {
            (Tool::Odf, ..) => match edit.and_then(|it| instruction(it, in_storage_cluster)) {
                Some(change) => say!("{} in the StorageCluster", change),
                None => say!("make it in the StorageCluster"),
            },
            (Tool::Olm, ..) => say!("make it in spec.config of the Subscription"),
            (Tool::Helm | Tool::FluxHelmRelease, Some(change), _) => change,
            (Tool::Helm | Tool::FluxHelmRelease, None, _) => match section.filter(|_| edit.is_none()) {
                Some((path, _)) => say!("make it under {} in the values of {}", path.to_string(), path.chart.name()),
                None => say!("make it in the chart's values"),
            },
            // Argo CD leaves no trace of a chart.
            (Tool::ArgoCd, Some(of_chart), Some(change)) => say!("{} in its manifest, or {}", change, of_chart),
            (_, _, Some(change)) => say!("{} in its manifest", change),
            (_, _, None) => say!("make it in the repository"),
        };
        let is_in_git = edit.is_some() && !matches!(owner.tool, Tool::Odf | Tool::Olm);
        let change = if is_in_git { say!("{} (see fix --repo)", change) } else { change };
        Some(say!("{} manages {} {}. For the change to last, {}", owner.to_string(), kind.kind, name, change))
    }
}

/// The remedy as its check or fact wrote it.
pub fn without_note(summary: &Text) -> &Text {
    match (summary.template, summary.args.first()) {
        ("{}. {}", Some(Arg::Text(own))) => own,
        _ => summary,
    }
}

/// The same change in the CephCluster, if `spec.cephConfig` has the option: Rook would write that value back.
pub fn in_ceph_config(facts: &Facts<'_>, change: &CephChange) -> Option<(Object, Edit)> {
    let CephChange::Config { section, name, value } = change else { return None };
    let cluster = facts.ceph_cluster().ok()?;
    cluster.spec.all["cephConfig"][section].get(name).filter(|it| it.as_str() != value.as_deref())?;
    let (ns, cluster) = (cluster.metadata.namespace.clone(), cluster.metadata.name.clone());
    let patch = json!({"spec": {"cephConfig": {section: {name: value}}}});
    Some((Object::of(Resource::CephCluster, &ns, &cluster), Edit::Merge(patch)))
}

/// Reverting a person's patch, label or annotation brings the object back to its source.
pub fn is_set_by_hand(meta: &Meta, path: &[String]) -> bool {
    let keys: Vec<String> = path.iter().map(|key| format!("f:{key}")).collect();
    let writer = meta.written_by(&keys.iter().map(String::as_str).collect::<Vec<_>>());
    path.first().is_some_and(|key| key == "metadata") || writer.is_some_and(|it| it.manager.starts_with("kubectl"))
}

type Settings = Vec<(String, Value)>;

fn in_manifest(path: &[String], value: &Value) -> Settings {
    vec![(path.join("."), value.clone())]
}

/// A StorageCluster has these sections under the same names, except for OSDs, which its device sets describe.
fn in_storage_cluster(path: &[String], value: &Value) -> Settings {
    let is_same = matches!(path, [_, section, daemon, ..] if ["resources", "placement"].contains(&section.as_str()) && !daemon.contains("osd"));
    if is_same { in_manifest(path, value) } else { Vec::new() }
}

/// `set a.b to 3 and remove a.c`; `None` unless every field has a place.
fn instruction(edit: &Edit, place: impl Fn(&[String], &Value) -> Settings) -> Option<Text> {
    if let Some([from, to]) = edit.moved() {
        return Some(say!("rename {} to {}", place(&from, &Value::Null).first()?.0, to.last()?));
    }
    let fields: Option<Vec<Settings>> =
        edit.fields().iter().map(|(path, value)| Some(place(path, value)).filter(|it| !it.is_empty())).collect();
    let clauses = fields?.into_iter().flatten().map(|(path, value)| match value {
        Value::Null => say!("remove {}", path),
        value => say!("set {} to {}", path, crate::operation::displayed(&value)),
    });
    Some(say!("{}", listed(clauses)))
}
