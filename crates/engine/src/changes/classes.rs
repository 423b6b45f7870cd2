//! Changes of StorageClasses. They are recreated and not edited, but an older PV still has the former parameters.

use serde_json::{Value, json};

use super::fields::{Path, differences};
use super::objects::OPENED;
use super::{Change, FIELDS, Field, Reads, Record, Rollback, Subject, UNSET};
use crate::check::ObjectRef;
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::pv_parameters::former;
use crate::cure::storage_class::recreate_class;
use crate::facts::{Facts, Gap, kinds};
use crate::objects::kube::StorageClass;
use crate::time::{OLDEST_CHANGE, older};

/// PVs that are opened for one class.
const SAMPLE: usize = 4;

pub(super) fn changes(facts: &Facts<'_>, reads: &mut Reads) -> Vec<Change> {
    let classes = reads.take(ceph_classes(facts)).unwrap_or_default().into_values();
    let recent = classes.filter(|it| !older(facts, it.metadata.creation_timestamp, OLDEST_CHANGE)).take(OPENED);
    recent.filter_map(|class| reads.take(change(facts, class)).flatten()).collect()
}

fn change(facts: &Facts<'_>, class: &StorageClass) -> Result<Option<Change>, Gap> {
    let (name, Some(at)) = (&class.metadata.name, class.metadata.creation_timestamp) else { return Ok(None) };
    let rows = facts.volumes()?.iter().filter(|it| it.storage_class == *name).take(SAMPLE);
    let volumes = facts.each(rows, |facts, row| facts.whole(kinds::PERSISTENT_VOLUME, "", &row.name))?;
    if let Some(unknown) = volumes.blind.first().filter(|_| volumes.seen.is_empty()) {
        return Err(Gap::Unknown(unknown.clone()));
    }
    let created = |pv: &Value| pv["metadata"]["creationTimestamp"].as_str()?.parse::<jiff::Timestamp>().ok();
    let provisioned = volumes.seen.into_iter().filter_map(|(_, pv)| pv);
    let provisioned =
        provisioned.filter(|pv| pv["metadata"]["annotations"]["pv.kubernetes.io/provisioned-by"].is_string());
    let Some(pv) = provisioned.filter(|pv| created(pv).is_some_and(|it| it < at)).max_by_key(|pv| created(pv)) else {
        return Ok(None);
    };
    let former = former(class, pv);
    let fields = former.iter().flat_map(|(key, old)| {
        differences(&Path::new("parameters").key(key), &json!(old), &json!(class.parameters.get(key)))
    });
    let fields: Vec<Field> = fields.collect();
    let is_shown = fields.iter().zip(former.values()).all(|(it, old)| it.old.as_deref() == Some(old.unwrap_or(UNSET)));
    let by = class.metadata.written_by(&["f:parameters"]).map(|it| it.manager.as_str());
    Ok((1..=FIELDS).contains(&fields.len()).then(|| Change {
        whole_rollback: Some(Rollback::of(
            facts,
            &fields,
            is_shown.then(|| recreate_class(name, &json!({"parameters": former}))),
        )),
        ..Change::new(at, by, Subject::Object(ObjectRef::of::<StorageClass>(&class.metadata)), Record::Volume, fields)
    }))
}
