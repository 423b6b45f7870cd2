//! A plan in the dialog. The short form leaves out waits, guards that hold and commands, but no hazard, warning or condition.

use serde_json::Value;

use super::{Context, Dialog, Label};
use crate::check::Text;
use crate::clean::{self, clean};
use crate::fix::hazard::{Accept, Hazard, Source};
use crate::fix::preview::{ACCEPTED, Shown, ShownStep, reverted};
use crate::fix::words::{Change, changes_of};
use crate::fix::{Plan, Warning};
use crate::lang::{clauses, listed};
use crate::operation::fields::changes;
use crate::page::Ink;
use crate::products::charts::values_for;
use crate::products::gitops::Owner;
use crate::products::version::Version;
use crate::report::diff::Diff;
use crate::say;

/// What is known of a plan beside its steps.
#[derive(Default)]
pub(crate) struct Extras<'e> {
    /// The summary of the finding's remedy.
    pub remedy: Option<&'e Text>,
    /// The user has chosen the plan from several ways.
    pub is_one_way: bool,
    pub is_probable: bool,
    pub refusals: &'e [Text],
    /// The answers of the API server to a dry run.
    pub dry_runs: Vec<&'e str>,
    /// It decides the keys of its charts.
    pub rook: Option<Version>,
    /// The command that applies it, if no question follows.
    pub next: Option<&'e str>,
}

pub(crate) fn short(context: &Context, plan: &Plan, extras: &Extras<'_>) -> String {
    let drawn = |is_tight| {
        let mut dialog = Dialog::new(context, is_tight);
        let (conditions, warnings) = conditions(plan.warnings.iter().filter(|it| !matches!(it, Warning::Reverted(_))));
        // Only its own words have the warnings of a remedy, and say how a condition comes to hold.
        let has_remedy = extras.remedy == Some(&plan.does) || !conditions.is_empty();
        if has_remedy && !extras.is_one_way {
            dialog.row(Label::Fix, std::slice::from_ref(&plan.does));
            dialog.space();
        }
        draw_changes(&mut dialog, plan);
        dialog.row(Label::Only, &conditions);
        dialog.row(Label::Impact, &plan.interrupts);
        dialog.row(Label::Risk, &risks(&plan.hazards));
        let mut answers = Vec::from_iter(extras.dry_runs.iter().map(|it| dry_run(it)));
        answers.dedup();
        let is_doubted = plan.hazards.iter().any(|it| it.accept == Accept::UnconfirmedCause);
        let doubt = (extras.is_probable && !is_doubted)
            .then(|| say!("the cause is probable, not proven: read the evidence first"));
        let whole =
            (has_remedy && extras.is_one_way).then(|| say!("this is one way of the whole remedy: {}", plan.does));
        dialog.row(Label::Note, &[Vec::from_iter(doubt), warnings, answers, Vec::from_iter(whole)].concat());
        dialog.row(Label::Owner, &Vec::from_iter(reverted(plan).filter_map(|it| to_keep(it, extras.rook))));
        dialog.row(Label::Blocked, extras.refusals);
        match extras.next {
            Some(command) => dialog.next(command),
            None => dialog.space(),
        }
        dialog
    };
    Some(drawn(false)).filter(Dialog::fits).unwrap_or_else(|| drawn(true)).finish()
}

/// The diffs, and the other steps in words. Edits that come first are not named twice.
fn draw_changes(dialog: &mut Dialog<'_>, plan: &Plan) {
    let all = changes_of(plan);
    let diff = |change: &Change<'_>| match change {
        Change::Edit { object, before, after, is_recreated, .. } => {
            // The diff of a variable would not show its name.
            let diff = Diff::between(&object.to_string(), before, after).filter(|it| !it.place().contains(".env["));
            Some((diff?, *is_recreated))
        }
        _ => None,
    };
    for (diff, is_recreated) in all.iter().filter_map(diff) {
        dialog.diff(&diff, is_recreated);
        dialog.space();
    }
    let first = all.iter().take_while(|it| diff(it).is_some()).count();
    if first < all.len() {
        let steps = say!("{}", clauses(all[first..].iter().map(Change::text)));
        dialog.row(if first == 0 { Label::Steps } else { Label::Then }, &[steps]);
    }
}

/// The conditions that only a person can judge, and the other warnings.
fn conditions<'w>(warnings: impl Iterator<Item = &'w Warning>) -> (Vec<Text>, Vec<Text>) {
    let (mut conditions, mut others) = (Vec::new(), Vec::new());
    for warning in warnings {
        match warning {
            Warning::OnlyIf(condition) => conditions.push(condition.clone()),
            other => others.push(other.text()),
        }
    }
    (conditions, others)
}

fn risks(hazards: &[Hazard]) -> Vec<Text> {
    let mut all = Vec::from_iter(hazards.iter().filter_map(|it| match it.source {
        _ if it.is_typed => Some(say!("{}: {}", it.accept.name(), it.effect)),
        Source::Effect => Some(it.effect.clone()),
        Source::Field => Some(say!("this replaces a value that someone has set")),
        // Whoever reads the dialog meets it.
        Source::NeedsReader => None,
    }));
    all.dedup();
    all
}

fn dry_run(answer: &str) -> Text {
    say!("dry run: {}", if answer == ACCEPTED { say!("accepted") } else { say!("{}", answer) })
}

/// Who reverts a change, and for Helm the values that keep it.
fn to_keep(
    (object, before, after): (&crate::fix::Object, &Value, Option<&Value>),
    rook: Option<Version>,
) -> Option<Text> {
    let owner = Owner::of_whole(before)?;
    let fields = after.filter(|_| owner.is_helm()).map(|after| changes(&[], before, after)).unwrap_or_default();
    let keys = fields.iter().map(|it| {
        let [old, new] =
            [it.before, it.after].map(|value| values_for(&object.kind, &object.name, &it.path, value, rook));
        Vec::from_iter(new.into_iter().filter(|it| !old.contains(it)).map(|(key, _)| key.to_string()))
    });
    Some(match &Vec::from_iter(keys)[..] {
        [keys] if !keys.is_empty() => say!("{} will revert this. To keep it, change {} too", owner, listed(keys)),
        _ => say!("{} will revert this. To keep it, change {} there too", owner, object),
    })
}

/// Every step with its guards and its command.
pub(crate) fn details(context: &Context, shown: &Shown, next: Option<&str>) -> String {
    let mut dialog = Dialog::new(context, false);
    dialog.row(Label::Fix, &[say!("{} ({})", shown.does, shown.risk.text())]);
    // A part of a plan can do harm by itself, so none of its commands can be pasted.
    let harm = shown.hazards.iter().map(|it| it.accept).find(|it| it.is_harm());
    let comment = harm.map(|it| format!("# {}: ", it.name())).unwrap_or_default();
    for (at, step) in shown.steps.iter().enumerate() {
        dialog.space();
        draw_step(&mut dialog, at + 1, step, &comment);
    }
    dialog.space();
    let (conditions, warnings) = conditions(shown.warnings.iter());
    dialog.row(Label::Only, &conditions);
    dialog.row(Label::Impact, &shown.interrupts);
    dialog
        .row(Label::Risk, &Vec::from_iter(shown.hazards.iter().map(|it| say!("{}: {}", it.accept.name(), it.effect))));
    dialog.row(Label::Note, &warnings);
    dialog.row(Label::Guards, &shown.guards);
    dialog.row(Label::IfNotFixed, &shown.next);
    dialog.row(Label::Blocked, &shown.refusals);
    next.into_iter().for_each(|it| dialog.next(it));
    dialog.finish()
}

fn draw_step(dialog: &mut Dialog<'_>, number: usize, step: &ShownStep, comment: &str) {
    dialog.item(&format!("{number}."), Ink::Plain, &step.does);
    step.guards.iter().for_each(|it| dialog.detail(Ink::Dim, &say!("only if {}", it)));
    // Checks that need several shell commands are only for scripts.
    let is_shown =
        |it: &&String| it.len() + comment.len() <= clean::COMMAND && (step.act != "wait" || !it.contains('|'));
    step.commands.iter().filter(is_shown).for_each(|it| dialog.command(&format!("{comment}{it}")));
    for line in step.diff.iter().flat_map(|diff| diff.lines()).skip(2) {
        let ink = match line.chars().next() {
            Some('+') => Ink::Good,
            Some('-') => Ink::Critical,
            _ => Ink::Dim,
        };
        // A clean line loses the blanks that it begins with, which mean something in YAML.
        let (mark, rest) = line.split_at(line.chars().next().map_or(0, char::len_utf8));
        let text = rest.trim_start_matches(' ');
        let indent = " ".repeat((rest.len() - text.len()).min(40));
        dialog.page.line("     ", ink, &format!("{mark}{indent}{}", clean(text, clean::SENTENCE)));
    }
    step.dry_run.iter().for_each(|it| dialog.detail(Ink::Plain, &dry_run(it)));
}
