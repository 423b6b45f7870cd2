//! OSDs that count as full because the threshold is set far too low.

use serde_json::json;

use crate::check::{Evidence, Finding, Remedy};
use crate::cluster::osd::osds::{as_set, fullest};
use crate::cure::commands::{ceph, patch_spec};
use crate::facts::{Facts, Gap, optional};
use crate::operation::CephChange;
use crate::say;

/// Nobody keeps half of a disk free on purpose.
const IMPLAUSIBLE: f64 = 0.5;

/// A threshold of the OSD map.
struct Ratio {
    code: &'static str,
    name: &'static str,
    /// In `spec.storage` of the CephCluster.
    field: &'static str,
    default: f64,
    value: Option<f64>,
}

/// The finding with that cause, if the threshold of this health code is implausible.
pub(crate) fn explain(facts: &Facts<'_>, code: &str, finding: &Finding) -> Result<Option<Finding>, Gap> {
    let Some(dump) = optional(facts.osd_dump())? else { return Ok(None) };
    // The highest first: Ceph wants them in this order.
    let all = [
        ("OSD_FULL", "full_ratio", "fullRatio", 0.95, dump.full_ratio),
        ("OSD_BACKFILLFULL", "backfillfull_ratio", "backfillFullRatio", 0.9, dump.backfillfull_ratio),
        ("OSD_NEARFULL", "nearfull_ratio", "nearFullRatio", 0.85, dump.nearfull_ratio),
    ];
    let all = all.map(|(code, name, field, default, value)| Ratio { code, name, field, default, value });
    let low: Vec<&Ratio> =
        all.iter().filter(|it| it.value.is_some_and(|value| value > 0.0 && value < IMPLAUSIBLE)).collect();
    let Some(raised) = low.iter().find(|it| it.code == code) else { return Ok(None) };
    let cluster = facts.cluster()?;
    let storage = optional(facts.ceph_cluster())?.and_then(|it| it.spec.all.get("storage"));
    let values = in_order(all.each_ref().map(|it| (it.value, it.default)));
    let value = |ratio: &Ratio| all.iter().position(|it| it.code == ratio.code).map_or(ratio.default, |at| values[at]);
    // Rook writes the values of its spec again.
    let reset = |ratio: &&Ratio| match storage.and_then(|storage| storage.get(ratio.field)) {
        Some(_) => patch_spec(cluster, json!({"storage": {ratio.field: value(ratio)}})),
        None => {
            ceph(cluster, CephChange::Ratio { name: ratio.name.replace("_ratio", ""), value: value(ratio).to_string() })
        }
    };
    let summary =
        finding.summary.clone().because(say!("{} is {} (default {})", raised.name, raised.shown(), raised.default));
    let cure = if low.iter().all(|it| value(it) == it.default) {
        say!("reset the thresholds to their defaults")
    } else {
        say!("raise the thresholds, keeping their order")
    };
    let remedy = Remedy::proved(match optional(facts.osd_df())?.and_then(fullest) {
        Some(used) if values.iter().all(|it| used < *it) => say!("{}; the disks do not need more space", cure),
        Some(used) => {
            say!("{}, and add OSDs or delete data: an OSD is {} % full", cure, format!("{:.0}", used * 100.0))
        }
        None => cure,
    });
    let remedy = remedy.steps(low.iter().map(reset));
    let values: Vec<String> = low.iter().map(|it| format!("{} {}", it.name, it.shown())).collect();
    let mut finding = finding.clone().explained(summary, remedy);
    finding.evidence.insert(0, Evidence::ceph("osd dump", values.join(", ")));
    Ok(Some(finding))
}

/// The ratios from the highest down, with their defaults for the implausible ones, as far as the others leave room.
fn in_order(ratios: [(Option<f64>, f64); 3]) -> [f64; 3] {
    let kept = ratios.map(|(value, _)| value.filter(|it| *it >= IMPLAUSIBLE).map(as_set));
    let mut higher = 1.0_f64;
    std::array::from_fn(|at| {
        let below = ((higher * 100.0).round() - 1.0) / 100.0;
        higher =
            kept[at].unwrap_or(kept[at..].iter().flatten().fold(ratios[at].1.min(below), |it, lower| lower.max(it)));
        higher
    })
}

impl Ratio {
    /// Ceph stores a float: 0.002 comes back as 0.0020000000949949026.
    fn shown(&self) -> f32 {
        self.value.unwrap_or_default() as f32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn defaults_stay_below_a_ratio_that_was_lowered_on_purpose() {
        let reset = |full| in_order([(Some(full), 0.95), (Some(0.002), 0.9), (Some(0.001), 0.85)]);
        assert_eq!(reset(0.003), [0.95, 0.9, 0.85]);
        assert_eq!(reset(0.85), [0.85, 0.84, 0.83]);
        assert_eq!(in_order([(Some(0.85), 0.95), (Some(0.002), 0.9), (Some(0.85), 0.85)]), [0.85; 3]);
    }
}
