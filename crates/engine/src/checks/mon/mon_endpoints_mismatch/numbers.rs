//! The number by which Rook names its next monitor, against the monitors that there are.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::mon::rewrite;
use crate::cluster::mon::{PREFIX, daemon};
use crate::facts::{Facts, Gap};
use crate::hazard::Hazard;
use crate::objects::kube::ConfigMap;
use crate::say;

/// The next monitor is named from `maxMonId`, which Rook raises to the highest one listed when it loads them. An operator that
/// still has a lower one reuses an existing name: its canary claims that monitor's volume and place, and it never starts.
pub(crate) fn too_low(
    facts: &Facts<'_>,
    object: &ObjectRef,
    map: &ConfigMap,
    listed: &[(&str, &str)],
    is_list_right: bool,
) -> Result<Option<Finding>, Gap> {
    let max = map.data.get("maxMonId").and_then(|text| text.trim().parse::<i64>().ok());
    let highest = listed.iter().filter_map(|(id, _)| Some((index(id)?, *id))).max();
    let (Some(max), Some((highest, id))) = (max, highest) else { return Ok(None) };
    if max >= highest {
        return Ok(None);
    }
    let ids: Vec<&str> = listed.iter().map(|(id, _)| *id).collect();
    let evidence =
        [Evidence::field(object, "data.maxMonId", max), Evidence::field(object, "data.data", ids.join(", "))];
    let pods = facts.mon_pods()?;
    let canary = |next: &str| pods.iter().find(|row| row.name.starts_with(&format!("{PREFIX}{next}-canary-")));
    let next = ids.iter().find(|id| index(id) == Some(max + 1));
    let Some((next, canary)) = next.and_then(|next| Some((*next, canary(next)?))) else {
        let summary = say!("maxMonId is {}, but mon.{} is number {}", max, id, highest);
        let remedy = Remedy::advice(say!("nothing: Rook counts on from the highest monitor in the list"));
        return Ok(Some(Finding::info(object.clone(), summary, remedy).detail("maxMonId").evidence(evidence)));
    };
    let summary = say!(
        "maxMonId is {}, but mon.{} is number {}: Rook names the next monitor mon.{}, which already exists, so the new one can never be created",
        max,
        id,
        highest,
        next
    );
    let remedy = Remedy::proved(say!(
        "scale the operator to 0, as it writes its own value back, then change maxMonId from {} to {}; running monitors are not affected",
        max,
        highest
    ));
    let [backup, stop, patch, start] = rewrite(facts.cluster()?, "maxMonId", &highest.to_string());
    // The operator would start again from a list that may be wrong.
    let patch = if is_list_right { patch } else { patch.with_hazard(Hazard::Unlisted) };
    let finding = Finding::warning(object.clone(), summary, remedy.steps([backup, stop, patch, start]));
    let finding = finding.detail("maxMonId").at([daemon(next)]).evidence(evidence);
    Ok(Some(finding.evidence([Evidence::pod_row(canary, &object.namespace)])))
}

/// `a` is 0, `z` 25, `aa` 26; none for names that Rook does not give.
pub(super) fn index(id: &str) -> Option<i64> {
    let letters = (1..=4).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_lowercase());
    letters.then(|| id.bytes().fold(0, |number, byte| number * 26 + i64::from(byte - b'a') + 1) - 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_numbered_as_rook_does() {
        for (id, number) in [("a", Some(0)), ("z", Some(25)), ("aa", Some(26)), ("ab", Some(27)), ("ba", Some(52))] {
            assert_eq!(index(id), number, "{id}");
        }
        assert_eq!(["", "mon0", "ibex-1"].map(index), [None; 3]);
    }
}
