//! The fixes at hand: which finding, what it does, how far it reaches, what it needs.

use serde::Serialize;

use super::super::opening::or_interrupt;
use super::{Session, past, verdict};
use crate::check::{FixKind, Severity};
use crate::clean::{self, clean};
use crate::diagnosis::{Diagnosis, Placed};
use crate::exit::{Exit, Failed};
use crate::fix::apply::permissions;
use crate::fix::{Proposal, Risk};
use crate::lang::{Lang, Text};
use crate::operation::{Choice, can_apply};
use crate::page::{Ink, Page};
use crate::report::ApiVersion;
use crate::say;
use crate::shell::quoted;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document {
    api_version: ApiVersion,
    kind: &'static str,
    exit_code: u8,
    /// Why the cluster is not healthy, if no item says so.
    #[serde(skip)]
    remains: Option<Text>,
    /// Fixes that were broken off: they come first, `fix finish ID` or `fix undo ID`.
    unfinished: Vec<String>,
    items: Vec<Item>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Item {
    finding: String,
    code: &'static str,
    name: &'static str,
    summary: String,
    /// Human-readable text, in the user's language.
    #[serde(skip)]
    told: (Text, Text),
    /// Findings that explain this one: fix those first.
    explained_by: Vec<String>,
    fix: FixKind,
    does: String,
    /// Null where a person acts, or the plan depends on answers.
    risk: Option<Risk>,
    /// Permissions the tool needs.
    needs: Vec<String>,
    command: String,
}

pub(super) async fn list(session: &Session<'_>) -> Result<Exit, Failed> {
    let mut items = Vec::new();
    for diagnosis in &session.diagnoses {
        let roots = diagnosis.roots.iter().copied();
        let others = (0..diagnosis.findings.len()).filter(|at| !diagnosis.is_root(*at));
        for at in roots.chain(others) {
            let placed = &diagnosis.findings[at];
            // What only follows from another fault and needs a person is no fix at hand.
            if placed.finding.remedy.fix == FixKind::Auto || diagnosis.is_root(at) {
                items.push(or_interrupt(item(session, diagnosis, placed)).await?);
            }
        }
    }
    let unfinished: Vec<String> = match session.opened.live() {
        Some(_) => {
            let history = session.journal.history()?;
            session.diagnoses.iter().filter_map(|it| past::open(&history, it)).map(|run| run.id.clone()).collect()
        }
        None => Vec::new(),
    };
    let reports = verdict::reports(session)?;
    let exit = if unfinished.is_empty() { verdict::exit(&reports) } else { Exit::FixNotApplied };
    let remains = verdict::remains(&reports).filter(|_| reports.iter().all(|it| it.root_causes.is_empty()));
    let document =
        Document { api_version: ApiVersion::V1, kind: "FixList", exit_code: exit.code(), remains, unfinished, items };
    super::super::print(session.screen, session.cli.output.output, &document, |it| {
        human(it, session.screen.width, session.lang)
    })?;
    Ok(exit)
}

async fn item(session: &Session<'_>, diagnosis: &Diagnosis, placed: &Placed) -> Result<Item, Failed> {
    let proposal = session.propose(diagnosis, placed, Choice::automatic(placed).as_slice()).await?;
    let (fix, does, risk, needs) = match (&proposal, &diagnosis.cluster) {
        (Proposal::Plan(plan), Some(cluster)) => {
            let server = session.opened.source().server_version();
            let needs = permissions(plan, cluster, server.as_deref()).iter().map(ToString::to_string).collect();
            (FixKind::Auto, plan.does.clone(), Some(plan.risk), needs)
        }
        _ if placed.finding.remedy.fix != FixKind::Auto && can_apply(placed) => {
            (FixKind::Auto, placed.finding.remedy.summary.clone(), None, Vec::new())
        }
        _ if placed.finding.remedy.fix == FixKind::Advice => {
            (FixKind::Advice, placed.finding.remedy.summary.clone(), None, Vec::new())
        }
        _ => (FixKind::Guided, placed.finding.remedy.summary.clone(), None, Vec::new()),
    };
    let several = diagnosis.findings.iter().filter(|it| it.check == placed.check).count() > 1;
    let which = if several { quoted(&placed.id) } else { placed.check.code.to_owned() };
    Ok(Item {
        finding: placed.id.clone(),
        code: placed.check.code,
        name: placed.check.name,
        summary: clean(&placed.finding.summary.english(), clean::SENTENCE),
        explained_by: placed
            .causes
            .iter()
            .map(|(at, _)| &diagnosis.findings[*at])
            .filter(|cause| cause.finding.severity > Severity::Info)
            .map(|cause| cause.id.clone())
            .collect(),
        fix,
        does: clean(&does.english(), clean::SENTENCE),
        told: (placed.finding.summary.sentence(), does),
        risk,
        needs,
        command: format!("kubectl rookdoctor fix {which}"),
    })
}

fn human(document: &Document, width: usize, lang: Lang) -> String {
    let mut page = Page::new(width);
    let (tool, hand): (Vec<&Item>, Vec<&Item>) = document.items.iter().partition(|item| item.fix == FixKind::Auto);
    if let Some(remains) = &document.remains {
        page.hang(&[], Ink::Plain, &clean(&remains.told(lang), clean::SENTENCE));
    } else if document.items.is_empty() {
        let nothing = match document.unfinished.as_slice() {
            [] => say!("there is nothing to fix"),
            [id, ..] => say!("nothing to fix except what {} left unfinished", id),
        };
        page.line("", Ink::Plain, &nothing.told(lang));
    }
    for (title, items) in [(say!("The tool can fix"), tool), (say!("By hand"), hand)] {
        if !items.is_empty() && !page.is_empty() {
            page.blank();
        }
        if !items.is_empty() {
            page.line("", Ink::Bold, &title.told(lang));
        }
        for item in items {
            self::item_lines(&mut page, item, lang);
        }
    }
    page.finish()
}

fn item_lines(page: &mut Page, item: &Item, lang: Lang) {
    let risk = item.risk.map(|risk| format!(" · {}", risk.text().told(lang))).unwrap_or_default();
    let title = format!("{} {}{risk}", item.code, item.name);
    page.blank();
    page.hang(
        &[(Ink::Plain, "  "), (Ink::Bold, &title), (Ink::Plain, "  ")],
        Ink::Dim,
        &clean(&item.finding, clean::SENTENCE),
    );
    let (summary, does) = &item.told;
    page.hang(&[(Ink::Plain, "    ")], Ink::Plain, &clean(&summary.told(lang), clean::SENTENCE));
    page.hang(&[(Ink::Plain, "    → ")], Ink::Plain, &clean(&does.told(lang), clean::SENTENCE));
    if let Some(cause) = item.explained_by.first() {
        page.hang(
            &[(Ink::Plain, "    ")],
            Ink::Dim,
            &clean(&say!("caused by {}: fix that first", cause).told(lang), clean::SENTENCE),
        );
    }
    page.hang_unwrapped(&[(Ink::Plain, "    ")], Ink::Command, &clean(&item.command, clean::COMMAND));
}
