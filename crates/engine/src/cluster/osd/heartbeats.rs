//! OSD messages about unresponsive peers: `heartbeat_check: no reply from 10.0.0.1:6804 osd.1 since back <time> front
//! <time>`, or `… osd.1 ever on either front or back`.

use std::collections::BTreeSet;

use crate::check::Evidence;
use crate::facts::tables::PodRow;
use crate::facts::{Log, LogLine};

const SILENCE: &str = "heartbeat_check: no reply from ";

/// An OSD that gives no answer.
pub(crate) struct Silence<'l> {
    pub osd: i64,
    /// The target address, with port.
    pub address: &'l str,
    /// Only the cluster network is silent: the other side was heard later.
    pub only_back: bool,
    pub line: &'l LogLine,
}

/// An OSD's last message about each unresponsive peer, with the quoted line.
pub(crate) fn silences<'l>(row: &PodRow, log: &'l Log) -> impl Iterator<Item = (Silence<'l>, Evidence)> {
    let mut told = BTreeSet::new();
    log.lines.iter().rev().filter_map(silence).filter(move |silence| told.insert(silence.osd)).map(|silence| {
        let evidence = Evidence::log(&row.ns, &row.name, "osd", silence.line);
        (silence, evidence)
    })
}

fn silence(line: &LogLine) -> Option<Silence<'_>> {
    let (_, rest) = line.text.split_once(SILENCE)?;
    let (address, about) = rest.split_once(" osd.")?;
    let osd = about.split_whitespace().next()?.parse().ok()?;
    let since = |side: &str| rest.split_once(side)?.1.split_whitespace().next();
    let is_since = rest.contains(" since ");
    let only_back = is_since && since(" back ").zip(since(" front ")).is_some_and(|(back, front)| back < front);
    Some(Silence { osd, address, only_back, line })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_names_who_is_silent_and_where() {
        let line = |rest: &str| LogLine {
            at: None,
            text: format!(
                "-1 osd.3 3163 heartbeat_check: no reply from 10.9.0.2:6804 osd.1 {rest} (oldest deadline x)"
            ),
        };
        for (rest, only_back) in [
            ("since back 2026-10-21T10:02:27.0+0000 front 2026-10-21T10:03:00.0+0000", true),
            ("since back 2026-10-21T10:02:27.0+0000 front 2026-10-21T10:02:27.0+0000", false),
            ("ever on either front or back, first ping sent 2026-10-27T09:35:21.0+0000", false),
        ] {
            let line = line(rest);
            let found = silence(&line).map(|it| (it.osd, it.address.to_owned(), it.only_back));
            assert_eq!(found, Some((1, "10.9.0.2:6804".to_owned(), only_back)), "{rest}");
        }
    }
}
