//! Fixes one root cause after another, with a new diagnosis after each.

use std::collections::BTreeSet;

use super::{Session, Went, one, verdict};
use crate::check::{FixKind, Severity};
use crate::checks::ceph::recent_crash;
use crate::cli::Fix;
use crate::commands::question::suppressions;
use crate::diagnosis::{Diagnosis, Placed};
use crate::exit::{Exit, Failed};
use crate::say;
use crate::suppress::{self, Entry};

const NOTES: usize = 3;

/// Ends when the cluster is healthy, when a fix fails, or when each root cause that is left needs a person.
pub(super) async fn fix_all(session: &mut Session<'_>, flags: &Fix) -> Result<Exit, Failed> {
    let (mut tried, mut answers) = (BTreeSet::new(), None);
    let mut unfinished = Exit::FixNotApplied;
    loop {
        let [diagnosis] = &session.diagnoses[..] else {
            return Err(Failed::usage(anyhow::anyhow!("there are several CephClusters: choose one with -n")));
        };
        let roots = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]);
        let accepted = accepted(session, diagnosis)?;
        let roots: Vec<_> = roots.filter(|root| !accepted.iter().any(|entry| entry.names(&root.id))).collect();
        let Some(root) = roots.iter().find(|root| tried.insert(root.id.clone())) else {
            let reports = verdict::reports(session)?;
            if roots.is_empty() {
                session.complain(&match verdict::remains(&reports) {
                    Some(remains) => remains,
                    None if tried.is_empty() => say!("there is nothing to fix"),
                    None => say!("no root cause is left"),
                });
                // Other notes that can be fixed are about maintenance in progress, or about what someone has muted.
                let is_fixable = |it: &&Placed| {
                    it.check.code == recent_crash::CHECK.code
                        && it.finding.severity == Severity::Info
                        && it.finding.remedy.fix == FixKind::Auto
                };
                for note in diagnosis.findings.iter().filter(is_fixable).filter(|_| tried.is_empty()).take(NOTES) {
                    session.complain(&say!("`fix {}` fixes a note: {}", note.check.code, note.finding.summary));
                }
            }
            return Ok(match verdict::exit(&reports) {
                Exit::FixNotApplied => unfinished,
                exit => exit,
            });
        };
        let answers = answers.get_or_insert_with(|| session.assign(flags, &roots)).of(root);
        match one(session, flags, diagnosis, root, answers).await? {
            Went::Fixed => session.diagnose_again().await?,
            Went::NewRootCause => {
                unfinished = Exit::FixFailed;
                session.diagnose_again().await?;
            }
            Went::ByHand | Went::Stopped(Exit::FixNotApplied) => {}
            Went::Stopped(exit) => return Ok(exit),
        }
    }
}

/// The suppressions in force. If they cannot be read, nothing is fixed: someone may have accepted the finding.
fn accepted(session: &Session<'_>, diagnosis: &Diagnosis) -> Result<Vec<Entry>, Failed> {
    let mut entries = session.cli.choice.suppressions.as_deref().map_or_else(|| Ok(Vec::new()), suppressions)?;
    let unread = |why: String| Failed::unseen(anyhow::anyhow!("the suppressions in the cluster cannot be read: {why}"));
    if let Some(text) = diagnosis.suppressions.as_ref().map_err(|why| unread(why.to_string()))? {
        entries.extend(suppress::parse(text, "the ConfigMap").map_err(|mistakes| unread(mistakes.join("; ")))?);
    }
    entries.retain(|entry| !entry.is_over(session.opened.source().now()));
    Ok(entries)
}
