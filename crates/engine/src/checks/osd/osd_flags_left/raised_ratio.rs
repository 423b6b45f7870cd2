//! A full ratio that was raised to delete data, and not set back.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::osd::osds::as_set;
use crate::cure::commands::ceph;
use crate::facts::{Facts, Gap};
use crate::operation::CephChange;
use crate::say;
use crate::state::State;

const DEFAULT: f64 = 0.95;

/// `spec.storage.fullRatio` declares a ratio that is meant to stay.
pub(crate) fn find(facts: &Facts<'_>) -> Result<Option<Finding>, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(None);
    }
    let ratio = facts.osd_dump()?.full_ratio.map_or(DEFAULT, as_set);
    if ratio <= DEFAULT {
        return Ok(None);
    }
    let declared = match facts.ceph_cluster() {
        Err(Gap::NotInstalled(_)) => None,
        read => read?.spec.all["storage"]["fullRatio"].as_f64(),
    };
    // Rook writes it with two decimals.
    let wanted = declared.map_or(DEFAULT, |it| (it * 100.0).round() / 100.0);
    if ratio <= wanted.max(declared.unwrap_or_default()) {
        return Ok(None);
    }
    let summary = say!(
        "the full ratio is still raised to {} from {}: OSDs that fill up to it may be too full to delete data",
        ratio,
        wanted
    );
    let remedy = Remedy::proved(say!(
        "set the full ratio back to {} once every OSD is less full than that. If it is meant to stay, set it as spec.storage.fullRatio",
        wanted
    ))
    .step(ceph(cluster, CephChange::Ratio { name: "full".into(), value: wanted.to_string() }));
    let finding = Finding::warning(ObjectRef::cluster(cluster), summary, remedy).detail("full-ratio");
    Ok(Some(finding.denies(State::Advised).evidence([Evidence::ceph("osd dump", format!("full_ratio {ratio}"))])))
}
