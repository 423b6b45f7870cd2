//! The logs of the object gateways, reduced to their last requests.

use jiff::SignedDuration;

use crate::facts::access_log::OPEN;
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, Log, LogLine};
use crate::time;

/// A diagnosis inspects at most this many gateways, buckets or users.
pub(crate) const SAMPLE: usize = 8;
/// As long as a mount gets for its answer.
const ANSWERS_WITHIN: SignedDuration = SignedDuration::from_secs(3);

pub(crate) fn read<'s>(facts: &Facts<'s>) -> Result<Each<&'s PodRow, &'s Log>, Gap> {
    let gateways = facts.rgw_pods()?.iter().filter(|row| row.is_well()).take(SAMPLE);
    facts.fresh().each(gateways, |facts, row| facts.file_errors(&row.ns, &row.name, "rgw", false))
}

/// As far as the logs can be read.
pub(crate) fn lines<'s>(facts: &Facts<'s>) -> Result<impl Iterator<Item = (&'s PodRow, &'s LogLine)> + use<'s>, Gap> {
    Ok(read(facts)?.seen.into_iter().flat_map(|(gateway, log)| log.lines.iter().map(move |line| (gateway, line))))
}

/// Whether a recent request is still open. A large upload looks the same, so this is a reason to look, and no fault.
pub(crate) fn has_slow_request(facts: &Facts<'_>) -> Result<bool, Gap> {
    let is_slow = |line: &LogLine| time::older(facts, line.at, ANSWERS_WITHIN) && time::is_young(facts, line.at);
    Ok(lines(facts)?.any(|(_, line)| line.text == OPEN && is_slow(line)))
}
