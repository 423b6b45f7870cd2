//! The remedy for full OSDs, with a full ratio that lets them accept deletions.

use crate::check::Remedy;
use crate::cluster::osd::osds::as_set;
use crate::cure::commands::{ceph, ceph_call};
use crate::facts::Cluster;
use crate::operation::CephChange;
use crate::say;
use crate::shell::Effect;

const DEFAULT: f64 = 0.95;
/// At 0.97, `osd_failsafe_full_ratio`, an OSD refuses every write.
const HIGHEST: f64 = 0.965;
/// Deleting needs a little space too.
const MARGIN: f64 = 0.002;

/// `ratio` is the present full ratio, and `used` the use of the fullest OSD, where they are known.
pub(crate) fn remedy(cluster: &Cluster, ratio: Option<f64>, used: Option<f64>) -> Remedy {
    let ratio = ratio.map_or(DEFAULT, as_set);
    let set = |value: f64| ceph(cluster, CephChange::Ratio { name: "full".into(), value: value.to_string() });
    let (stopgap, raise) = match raised(used.map_or(ratio, |it| it.max(ratio))) {
        Some(raised) => (
            say!("To delete, raise the full ratio to {}, and set it back when there is room again", raised),
            set(raised).when("only for as long as deleting takes"),
        ),
        None => (
            say!("A higher full ratio does not help: OSDs refuse all writes at 97 %"),
            ceph_call(Effect::Reads, cluster, "osd df tree"),
        ),
    };
    Remedy::guided(say!(
        "expand the disks or PVCs of the full OSDs and restart their pods, add OSDs, or delete data. Restart one OSD at a time, and wait until it is up and all PGs are active. {}",
        stopgap
    ))
    .step(raise)
    .step(set(ratio.min(DEFAULT)).when("when there is room again"))
}

/// The next whole percent that leaves the margin, or the highest ratio. `None` if even that does not.
fn raised(used: f64) -> Option<f64> {
    let needed = used + MARGIN;
    (needed <= HIGHEST).then(|| ((needed * 100.0).ceil() / 100.0).min(HIGHEST))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn raised_ratio_is_above_the_use_and_below_the_failsafe() {
        assert_eq!([0.85, 0.951, 0.9605, 0.964].map(raised), [Some(0.86), Some(0.96), Some(0.965), None]);
    }
}
