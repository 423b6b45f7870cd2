//! Which OSD has the bad copy of a damaged placement group: its primary says so in its log after each scrub.

use std::collections::BTreeSet;

use crate::check::Evidence;
use crate::checks::ceph::pg_of;
use crate::cluster::ceph::health::acting;
use crate::cluster::osd::osds::id_of;
use crate::facts::{Facts, Gap, LogLine, Settled};

/// The only OSD with bad replicas, and the lines that show it.
pub(crate) struct BadCopy {
    pub osd: i64,
    pub why: String,
    /// The PGs for which a log names it.
    pub groups: Vec<String>,
    pub evidence: Vec<Evidence>,
}

const UNDECIDED: &str = "failed to pick suitable auth object";

/// Number of PGs to inspect: the rest usually share the same disk.
const GROUPS: usize = 3;

/// `details` are the lines of health detail: `pg 2.1f is active+clean+inconsistent, acting [0,5,4]`.
pub(crate) fn bad_copy(facts: &Facts<'_>, details: &[&str]) -> Result<Option<BadCopy>, Gap> {
    let primaries = details.iter().filter_map(|detail| Some((pg_of(detail)?, acting(detail).next()?)));
    let Ok(rows) = facts.osd_pods().settled()? else { return Ok(None) };
    let with_pod = primaries.take(GROUPS).filter_map(|(group, primary)| {
        let row = rows.iter().find(|row| id_of(row) == Some(primary) && !row.is_replaced())?;
        Some((group, row))
    });
    let logs = facts.each(with_pod, |facts, (_, row)| facts.log(&row.ns, &row.name, "osd"))?;
    let (mut osds, mut why, mut groups, mut evidence) = (BTreeSet::new(), String::new(), Vec::new(), Vec::new());
    for ((group, row), log) in &logs.seen {
        // Ceph does not know which copy is the good one: a repair could keep the bad one.
        if log.lines.iter().any(|line| line.text.contains(group) && line.text.contains(UNDECIDED)) {
            return Ok(None);
        }
        let told: Vec<(i64, &str, &LogLine)> = log.lines.iter().filter_map(|line| said(group, line)).collect();
        // Nor for an object whose errors name no shard.
        let soid = format!(" {group} soid ");
        let mut objects = log.lines.iter().filter_map(|line| line.text.split_once(&soid)?.1.split(' ').next());
        if objects.any(|object| !told.iter().any(|(.., line)| line.text.contains(object))) {
            return Ok(None);
        }
        osds.extend(told.iter().map(|(osd, ..)| *osd));
        if let Some((_, words, line)) = told.last() {
            (*words).clone_into(&mut why);
            groups.push((*group).to_owned());
            evidence.push(Evidence::log(&row.ns, &row.name, "osd", line));
        }
    }
    // If several OSDs have bad replicas, the correct one cannot be determined here.
    let only = osds.first().copied().filter(|_| osds.len() == 1);
    Ok(only.map(|osd| BadCopy { osd, why, groups, evidence }))
}

/// `2.1a shard 4 soid 2:5a3c1e07:::rbd_data.1:head : candidate had a read error`
fn said<'l>(group: &str, line: &'l LogLine) -> Option<(i64, &'l str, &'l LogLine)> {
    let rest = line.text.split_once(&format!(" {group} shard "))?.1;
    let (osd, rest) = rest.split_once(' ')?;
    // The shards of erasure coded pools have a number of their own: `4(2)`.
    let osd = osd.split('(').next()?.parse().ok()?;
    Some((osd, rest.rsplit_once(" : ")?.1, line))
}

#[cfg(test)]
mod tests {
    use super::said;
    use crate::facts::LogLine;

    #[test]
    fn the_primary_names_the_osd_with_the_bad_copy() {
        let line = |text: &str| LogLine { at: None, text: text.to_owned() };
        for (text, expected) in [
            (
                "log [ERR] : 2.1a shard 4 soid 2:5a::x:head : candidate had a read error",
                Some((4, "candidate had a read error")),
            ),
            (
                "log [ERR] : 2.1a shard 4(2) soid 2:5a::x:head : candidate had a missing hinfo key",
                Some((4, "candidate had a missing hinfo key")),
            ),
            ("log [ERR] : 2.1b shard 4 soid 2:5a::x:head : candidate had a read error", None),
            ("log [ERR] : 2.1a deep-scrub 1 errors", None),
        ] {
            let line = line(text);
            assert_eq!(said("2.1a", &line).map(|(osd, why, _)| (osd, why)), expected, "{text}");
        }
    }
}
