use std::collections::{BTreeMap, BTreeSet};

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Source, Text};
use crate::cluster::error_lines;
use crate::cluster::rook::daemons::is_of_rook;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::pieces::{Said, has_error_word};
use crate::facts::{Facts, Gap, OPEN_AT_MOST, kinds};
use crate::knowledge::{self, Versions};
use crate::log_lines::{is_fault, is_routine, shape};
use crate::say;

check! {
    /// # What it finds
    /// Pasted text contains an error that no other check reports.
    ///
    /// # What it looks at
    /// Only pasted text (`--bundle -`, or a directory of saved outputs): error lines in logs, Warning Events, and errors
    /// of helm, kubectl or the kernel that no other check has reported. Messages known to be harmless are left out.
    ///
    /// # Why it matters
    /// A paste rarely holds enough for the check that owns a fault. Its error is still the best lead, and is looked up
    /// in the knowledge. A match that depends on a program or a version that the text does not show has `low` confidence.
    ///
    /// # Confirm by hand
    /// Run the commands under `ask for`, or `kubectl rookdoctor diagnose` on the cluster: the error may be over.
    ///
    /// # Fix
    /// Depends on the message.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-common-issues.
    "NODE019" "pasted-error" Node,
    needs: [],
    shows: PodStarts,
}

/// Distinct errors that are quoted of one source.
const QUOTED: usize = 10;

/// A cluster has no pasted text. For a paste, the diagnosis calls [`errors`] once the other checks have answered.
fn run(_: &Facts<'_>) -> Result<Answered, Gap> {
    Ok(Answered::NotApplicable("no error message was pasted"))
}

/// The distinct errors of each source, those that the knowledge explains first.
pub(crate) fn errors(said: &[Said]) -> Vec<Vec<Evidence>> {
    let mut sources: BTreeMap<&str, Vec<(bool, Evidence)>> = BTreeMap::new();
    let mut seen = BTreeSet::new();
    for Said { from, words } in said {
        let source = Source::parse(from);
        let meanings = knowledge::all().meanings_in_any_component(words, &Versions::new());
        let is_known = meanings.iter().any(|meaning| !meaning.message.weak);
        let is_marked = is_fault(words) || meanings.iter().any(|it| it.message.info_level);
        let is_error = !is_log(source) || is_marked || (!is_routine(words) && (is_known || has_error_word(words)));
        let shape: String = words.chars().filter(|c| !c.is_ascii_hexdigit()).collect();
        if is_error && !knowledge::all().is_normal(words) && seen.insert((from, shape)) {
            sources.entry(from).or_default().push((is_known, Evidence::new(source, "", words.trim())));
        }
    }
    let quoted = |mut errors: Vec<(bool, Evidence)>| {
        let mut log = Vec::from_iter(errors.iter().map(|(_, it)| it));
        // The lines of a log are the newest first.
        if log.first().is_some_and(|it| is_log(it.source())) {
            log.reverse();
        }
        let selected = Vec::from_iter(error_lines::select(&log, &BTreeSet::new()).into_iter().cloned());
        let place = |error: &Evidence| selected.iter().position(|it| it == error).unwrap_or(selected.len());
        errors.sort_by_key(|(is_known, error)| (!is_known).then(|| place(error)));
        errors.into_iter().map(|(_, evidence)| evidence).take(QUOTED).collect()
    };
    sources.into_values().map(quoted).collect()
}

/// Of many Events, the first source with each reason and error stands for the others, which are counted.
pub(crate) fn folded(sources: Vec<Vec<Evidence>>) -> Vec<(Vec<Evidence>, usize)> {
    let (is_many, mut places) = (sources.len() > OPEN_AT_MOST, BTreeMap::new());
    let mut all: Vec<(Vec<Evidence>, usize)> = Vec::new();
    for errors in sources {
        let key = errors.first().filter(|_| is_many).and_then(|first| {
            let Source::Event { reason, kind, name } = first.source() else { return None };
            let meanings = knowledge::all().meanings(&first.excerpt, &first.source().names(), &Versions::new());
            let known = meanings.first().map(|it| it.message).filter(|it| !it.weak).map(|it| it.id.clone());
            let known = known.unwrap_or_else(|| shape(&first.excerpt.replace(name, "")));
            (!is_of_rook(name)).then(|| (reason.to_owned(), kind.to_owned(), known))
        });
        match key.map(|it| *places.entry(it).or_insert(all.len())).and_then(|at| all.get_mut(at)) {
            Some((_, alike)) => *alike += 1,
            None => all.push((errors, 0)),
        }
    }
    all
}

fn is_log(source: Source<'_>) -> bool {
    matches!(source, Source::Log { .. } | Source::PastedLog { .. })
}

/// The daemon whose journal this is: the unit is `ceph-osd@3.service` with packages, and `ceph-FSID@osd.3.service` with cephadm.
pub(crate) fn daemon_of_unit(source: Source<'_>) -> Option<Place> {
    let Source::PastedLog { program: Some(unit) } = source else { return None };
    let (kind, id) = unit.strip_prefix("ceph-")?.strip_suffix(".service")?.split_once('@')?;
    let is_type = ["mon", "mgr", "osd", "mds"].contains(&kind);
    let (kind, id) = if is_type { (kind, id) } else { id.split_once('.')? };
    Some(Place::daemon(kind, id))
}

/// The summary of an error from an unknown program. A cause replaces it.
pub(crate) fn unattributed() -> Text {
    say!("the pasted text contains an error")
}

pub(crate) fn finding(cluster: &ObjectRef, errors: Vec<Evidence>) -> Option<Finding> {
    let first = errors.first()?;
    let summary = match first.source() {
        Source::Log { container: OPERATOR, .. } => say!("{} logs an error", OPERATOR),
        Source::Log { pod: name, .. } | Source::PastedLog { program: Some(name) } => say!("{} logs an error", name),
        Source::Event { reason, kind, name } => say!("{} {} has a {} Event", kind, name, reason),
        Source::PastedEvent { reason } => say!("a Warning Event reports {}", reason),
        Source::Ceph { .. } => say!("Ceph reports: {}", first.excerpt),
        _ => unattributed(),
    };
    let object = match first.source() {
        Source::Log { ns, pod, .. } => ObjectRef::new(kinds::POD, ns, pod),
        _ => cluster.clone(),
    };
    let remedy = Remedy::open(say!("check whether the quoted error still occurs, and fix what it names"));
    let finding = Finding::warning(object, summary, remedy).at(daemon_of_unit(first.source()));
    Some(finding.detail(first.from.replace([' ', '/'], "-")).evidence(errors))
}
