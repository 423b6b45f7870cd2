//! `fix --repo`: shows the diff of a checkout, and writes it after confirmation. It changes nothing in the cluster.

use std::collections::BTreeSet;
use std::path::Path;

use serde::Serialize;

use super::Session;
use super::ask::confirmed;
use crate::clean::{self, clean, sentence};
use crate::cli::{Fix, Format};
use crate::commands::explain;
use crate::diagnosis::{Diagnosis, Placed};
use crate::exit::{Exit, Failed};
use crate::fix::Warning;
use crate::fix::apply::refusals;
use crate::fix::hazard::{Accept, Hazard};
use crate::fix::repo::{Checkout, Refusal, edit};
use crate::fix::{Plan, gate};
use crate::lang::{Text, listed};
use crate::page::{Ink, Page};
use crate::products::version::parse_version;
use crate::report::ApiVersion;
use crate::{redact, say};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'d> {
    api_version: ApiVersion,
    kind: &'static str,
    finding: &'d str,
    ended: Ended,
    /// The reason for a refusal.
    why: Option<Text>,
    files: Vec<File>,
    candidates: Vec<String>,
    hazards: &'d [Hazard],
    warnings: Vec<Text>,
    exit_code: u8,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
enum Ended {
    Planned,
    Written,
    Unchanged,
    Refused,
}

#[derive(Serialize)]
struct File {
    path: String,
    diff: String,
}

pub(super) async fn run(
    session: &Session<'_>,
    (flags, root): (&Fix, &Path),
    (diagnosis, placed): (&Diagnosis, &Placed),
    plan: &Plan,
    (unaccepted, retry): (&BTreeSet<Accept>, &str),
) -> Result<Exit, Failed> {
    let mut checkout = Checkout::read(root).map_err(Failed::usage)?;
    let mut document = Document {
        api_version: ApiVersion::V1,
        kind: "RepoFix",
        finding: &placed.id,
        ended: Ended::Planned,
        why: None,
        files: Vec::new(),
        candidates: Vec::new(),
        hazards: &plan.hazards,
        warnings: Vec::new(),
        exit_code: 0,
    };
    let left = match edit(&mut checkout, plan, diagnosis.operator_version.as_deref().and_then(parse_version)) {
        Ok(left) => left,
        Err(refusal) => return refuse(session, document, refusal),
    };
    document.files = checkout.diffs().map(|(path, diff)| File { path, diff: sanitized(diff) }).collect();
    if document.files.is_empty() {
        return finish(session, &Document { ended: Ended::Unchanged, ..document });
    }
    let unmet = match &diagnosis.cluster {
        Some(cluster) => refusals(session.fresh().as_ref(), cluster, &plan.first_guards()).await,
        None => Vec::new(),
    };
    document.warnings = warnings(plan, &unmet, &left);
    if session.cli.output.output == Format::Human {
        session.screen.show(&preview(session, placed, &document))?;
    }
    if flags.dry_run.is_none() {
        // A person can wait with the commit. A script would deploy it.
        if flags.yes && !unmet.is_empty() {
            let why = say!("a guard fails, so --yes does not apply: try again later, or confirm in a terminal");
            return refuse(session, document, why.into());
        }
        let details = || explain::run(placed.check.code, Format::Human, session.lang, session.screen);
        if !confirmed(session, flags.yes, unaccepted, details).await? {
            let why = match gate::names(unaccepted).as_str() {
                "" => say!("add --yes, or confirm in a terminal"),
                names => say!("--yes alone does not apply this plan: add --set {}accept={}", "", names),
            };
            return refuse(session, document, why.into()).inspect(|_| super::retry::show(session, flags, retry));
        }
        checkout.write().map_err(|error| Failed { exit: Exit::FixFailed, error })?;
        document.ended = Ended::Written;
    }
    finish(session, &document)
}

fn warnings(plan: &Plan, unmet: &[Text], left: &[Text]) -> Vec<Text> {
    let warnings = plan.warnings.iter().filter(|it| !matches!(it, Warning::Reverted(_))).map(Warning::text);
    let mut all = Vec::from_iter(plan.interrupts.iter().cloned().chain(warnings));
    all.extend(unmet.iter().map(|it| say!("do not deploy it yet: {}", it)));
    all.extend(left.iter().map(|it| say!("also needed in the cluster: {}", it)));
    all
}

fn sanitized(mut diff: String) -> String {
    redact::string(&mut diff);
    let line = |line: &str| {
        format!("{}{}\n", &line[..line.len() - line.trim_start_matches(' ').len()], clean(line, clean::COMMAND))
    };
    diff.lines().map(line).collect()
}

fn preview(session: &Session<'_>, placed: &Placed, document: &Document<'_>) -> String {
    let (mut page, shown) = (Page::new(session.screen.width), |text: &Text| sentence(text.told(session.lang)));
    page.hang(&[], Ink::Bold, &shown(&say!("{}: {}", placed.check.code, placed.finding.summary)));
    page.blank();
    for line in document.files.iter().flat_map(|it| it.diff.lines()) {
        let ink = match line.chars().next() {
            Some('+') => Ink::Good,
            Some('-') => Ink::Critical,
            _ => Ink::Dim,
        };
        page.line("", ink, line);
    }
    page.blank();
    let hazards = document.hazards.iter().map(|it| say!("{}: {}", it.accept.name(), it.effect));
    for warning in document.warnings.iter().cloned().chain(hazards) {
        page.hang(&[(Ink::Warning, "▲ ")], Ink::Plain, &shown(&warning));
    }
    page.finish()
}

fn refuse(session: &Session<'_>, document: Document<'_>, Refusal { why, candidates }: Refusal) -> Result<Exit, Failed> {
    let exit = Exit::FixNotApplied;
    finish(
        session,
        &Document { ended: Ended::Refused, why: Some(why), candidates, exit_code: exit.code(), ..document },
    )?;
    Ok(exit)
}

fn finish(session: &Session<'_>, document: &Document<'_>) -> Result<Exit, Failed> {
    let wait = "kubectl rookdoctor --wait";
    let result = match document.ended {
        Ended::Planned => say!("nothing was changed: {}", "--dry-run"),
        Ended::Refused => say!("nothing was changed: {}", listed(&document.why)),
        Ended::Unchanged => say!("the checkout already has this change. Deploy it, then verify: {}", wait),
        Ended::Written => say!(
            "wrote {}. Commit and deploy it, then verify: {}",
            listed(document.files.iter().map(|it| &it.path)),
            wait
        ),
    };
    let candidates: String = document.candidates.iter().map(|it| format!("  {}\n", sentence(it))).collect();
    session.print(document, |_| format!("{}\n{candidates}", sentence(result.told(session.lang))))?;
    Ok(Exit::Healthy)
}
