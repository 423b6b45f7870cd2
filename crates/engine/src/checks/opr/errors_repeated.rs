mod failed_modules;

use jiff::SignedDuration;

use crate::activity::{OperatorLog, is_query, shape};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Remedy};
use crate::checks::ceph::bucket_claim_pending::of_cluster;
use crate::cluster::names::grouped;
use crate::cluster::rook::failures::{CONFLICT, innermost, still_failing};
use crate::cluster::rook::operator::{OPERATOR, operator_log, operator_object};
use crate::facts::{Fact, Facts, Gap, LogLine, Settled, Unknown, Why, both, known};
use crate::facts::{kinds, optional};
use crate::findings::failed;
use crate::knowledge;
use crate::reads::Reads;
use crate::say;
use crate::subject::{metadata, of_message};
use crate::time::older;

check! {
    /// # What it finds
    /// The operator keeps failing with an error that shows only in its log.
    ///
    /// # What it looks at
    /// Errors that repeat in the operator's log: the same one four times or more within the last few hours, the first
    /// older than 90 seconds. It is over once a later reconcile has succeeded, or the retries have stopped and what they
    /// needed is healthy. After half an hour without a retry it stays a warning if the last two reconciles logged it or its
    /// permission is still missing; otherwise it is a note, and the result of this check is unknown. Also mgr modules that
    /// it could not configure, which it logs only once, and an OBC whose deletion has failed for 15 seconds. Errors about a
    /// resource that OPR004 names, errors that mean Ceph is not responding, and the usual errors of a healthy cluster do
    /// not count.
    ///
    /// # Why it matters
    /// Much of what the operator does has no resource whose status would show a failure: an OBC that should go away, a
    /// zone that is never created. It retries forever, and reports this only in its log.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator-ns> logs deploy/rook-ceph-operator --since=1h | grep -E ' E \| |^E'`.
    ///
    /// # Fix
    /// Fix what the end of the error names; the operator retries automatically.
    ///
    /// # References
    /// Rook: Troubleshooting/common-issues, "Operator Log"; pkg/operator/ceph/controller.
    "OPR014" "errors-repeated" Opr,
    needs: [ClusterEvents, OperatorPods, Logs, Objects],
    breaks: Reconciles,
}

/// A write conflict, or Ceph is not responding: other checks report what blocks its responses.
const ELSEWHERE: &[&str] =
    &[CONFLICT, failed_modules::FAILED, "timed out", "failed to get ceph status", "deadline exceeded"];
/// So many times the same is no accident.
const OFTEN: usize = 4;
/// The first retries come within milliseconds: an error that is younger than this may be one moment's.
const BURST: SignedDuration = SignedDuration::from_secs(90);
/// An error that has not been logged for so long is not being retried.
const RETRIED: SignedDuration = SignedDuration::from_mins(30);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (mut gaps, mut reads) = (Vec::new(), Reads::default());
    let deleted = reads.take(of_cluster(&facts.fresh(), |it| it.metadata.deletion_timestamp.is_some()));
    gaps.append(&mut reads.failed);
    let (deleted, log) = both(reads.finish(deleted), operator_log(facts).settled())?;
    let mut others = failed::findings(facts, deleted.into_iter().flatten(), &mut gaps)?;
    let Some((pod, log)) = known(log, &mut gaps).flatten() else {
        return Ok(Answered::judged(others).blind(gaps));
    };
    others.extend(failed_modules::findings(facts, pod, log)?);
    let is_other = |error: &&str| !ELSEWHERE.iter().any(|words| error.contains(words));
    let rows = grouped(log.lines.iter().filter_map(|line| Some((shape(error(&line.text).filter(is_other)?), line))));
    let repeats = |row: &Vec<&LogLine>| row.len() >= OFTEN && older(facts, row.first().and_then(|it| it.at), BURST);
    let mut rows: Vec<Vec<&LogLine>> = rows.into_values().filter(repeats).collect();
    rows.retain(|row| row.last().is_some_and(|line| line.at.is_some() && !knowledge::all().is_normal(&line.text)));
    if rows.is_empty() {
        return Ok(Answered::judged(others).blind(gaps));
    }
    let aside = facts.fresh();
    let index = OperatorLog::new(&aside, log);
    let events = known(facts.cluster_events().settled()?, &mut gaps).unwrap_or_default();
    let told = still_failing(facts, events)?;
    let mut of_operator = Vec::new();
    for row in rows {
        let last = &row[row.len() - 1].text;
        // A query that fails during a reconcile is no step of it.
        if ends_with_stray(&row) && (is_query(last) || !index.would_recur(&aside, last)?) {
            continue;
        }
        // An OBC that is being created or deleted has a finding of its own.
        let obc = row.last().and_then(|line| of_message::owner(&line.text)).filter(|it| it.is(kinds::BUCKET_CLAIM));
        let obc = obc.map(|it| optional(metadata::find(facts, &it))).transpose()?.flatten();
        let is_bound = |it: metadata::Listed<'_>| it.phase == Some("Bound") && it.meta.deletion_timestamp.is_none();
        of_operator.extend(obc.is_none_or(|obc| obc.is_some_and(is_bound)).then_some(row));
    }
    let mut rows = of_operator;
    let is_reported = |line: &LogLine| told.iter().any(|said| said.words.contains(innermost(&line.text)));
    rows.retain(|row| !row.last().is_some_and(|line| is_reported(line)));
    let ranked = rows.into_iter().map(|row| Ok((Standing::of(&aside, &index, row[row.len() - 1])?, row)));
    let ranked: Vec<(Standing, Vec<&LogLine>)> = ranked.collect::<Result<_, Gap>>()?;
    if ranked.iter().any(|(it, _)| *it == Standing::Undecided) {
        let fact = Fact::Log { ns: pod.ns.clone(), pod: pod.name.clone(), container: OPERATOR.into(), previous: false };
        gaps.push(Unknown { fact, why: Why::not_retried() });
    }
    let standing = ranked.iter().map(|(it, _)| *it).min().filter(|it| *it != Standing::EndedLongAgo);
    let mut rows = Vec::from_iter(ranked.into_iter().filter(|(it, _)| Some(*it) == standing).map(|(_, row)| row));
    // The earliest error may be the cause of the others.
    rows.sort_by_key(|row| row.first().and_then(|line| line.at));
    let Some(earliest) = rows.first() else { return Ok(Answered::judged(others).blind(gaps)) };
    let (times, last) = (earliest.len(), earliest[earliest.len() - 1]);
    let ns = &pod.ns;
    let summary = say!(
        "the operator has failed {} times with the same error: {}",
        times,
        innermost(&knowledge::first_complaints(&last.text))
    );
    let object = operator_object(facts)?;
    let finding = if standing == Some(Standing::Undecided) {
        let summary = say!("{}; it has not been seen to succeed since", summary);
        Finding::info(object, summary, Remedy::advice(say!("look whether what the error names works now")))
    } else if older(facts, last.at, RETRIED) {
        let advice = say!("fix what the end of the error reports; the operator tries again at its next reconcile");
        Finding::warning(object, summary, Remedy::open(advice))
    } else {
        let advice = say!("fix what the end of the error reports; the operator retries automatically");
        Finding::warning(object, summary, Remedy::open(advice))
    };
    let quoted = rows.iter().take(3).filter_map(|row| row.last());
    let finding =
        finding.since(earliest[0].at).evidence(quoted.map(|line| Evidence::log(ns, &pod.name, OPERATOR, line)));
    Ok(Answered::judged([finding].into_iter().chain(others).collect()).blind(gaps))
}

/// A few lines long after the retries had stopped do not continue them, unless the next attempt would fail too.
fn ends_with_stray(row: &[&LogLine]) -> bool {
    let is_close =
        |one: &&LogLine, next: &&LogLine| one.at.zip(next.at).is_none_or(|(a, b)| b.duration_since(a) < RETRIED);
    let lengths = Vec::from_iter(row.chunk_by(is_close).map(<[_]>::len));
    matches!(lengths[..], [.., before, last] if before >= OFTEN && last < OFTEN)
}

/// Only the errors that come first in this order are reported.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Standing {
    Failing,
    /// It is not being retried, and nothing shows how the next attempt would end.
    Undecided,
    JustEnded,
    EndedLongAgo,
}

impl Standing {
    fn of(facts: &Facts<'_>, log: &OperatorLog, last: &LogLine) -> Result<Self, Gap> {
        let is_current = !log.current(facts, [last])?.is_empty();
        Ok(match (is_current, older(facts, last.at, RETRIED)) {
            (true, true) if !log.would_recur(facts, &last.text)? => Self::Undecided,
            (true, _) => Self::Failing,
            (false, false) => Self::JustEnded,
            (false, true) => Self::EndedLongAgo,
        })
    }
}

/// The text after Rook's error marker, or that of one of its libraries.
fn error(line: &str) -> Option<&str> {
    let is_library = line.starts_with('E') && line[1..].starts_with(|c: char| c.is_ascii_digit());
    let of_library = || is_library.then(|| line.split_once("] ")).flatten();
    line.split_once(" E | ").or_else(of_library).map(|(_, error)| error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_has_one_shape() {
        let at = |time: &str| format!(r#"{time} 7 controller.go:204] error syncing "a/b": no class, try {time}"#);
        let [one, other] = ["E0711 07:13:43", "E0711 07:21:54"].map(at);
        assert_eq!(error(&one).map(shape), error(&other).map(shape));
        assert_eq!(error("2023-07-11 07:13:43.1 E | op-osd: no"), Some("op-osd: no"));
        assert_eq!(error("2023-07-11 07:13:43.1 W | op-osd: no"), None);
        assert_eq!(error("Everything is well] so far"), None);
    }
}
