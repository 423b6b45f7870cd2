//! In the dialog: the steps that a person takes, and the choice between several ways.

use super::{Context, Dialog, Label};
use crate::check::Text;
use crate::fix::runbook::{Instruction, Needed, Runbook};
use crate::fix::{Warning, words};
use crate::lang::{Arg, clauses, phrase};
use crate::operation::{Procedure, RemedyStep};
use crate::page::Ink;
use crate::report::{Declaration, Location, Step};
use crate::shell::{Command, Effect};
use crate::{plural, say};

/// Every step with its command.
pub(crate) fn runbook(context: &Context, runbook: &Runbook) -> String {
    let mut dialog = begin(context, runbook, false);
    draw_instructions(&mut dialog, runbook.steps.iter().enumerate());
    if let Some(Needed { name, question, values }) = &runbook.needs {
        let values = if values.is_empty() { "VALUE".to_owned() } else { values.join("|") };
        dialog.space();
        dialog.row(Label::Answer, &[say!("{} Then fix can apply it:", question)]);
        dialog.command(&format!("--set {name}={values}"));
    }
    dialog.finish()
}

/// For a dry run: as much as fits a small terminal. `next` takes the steps with the user, and asks for what their commands lack.
pub(crate) fn preview(context: &Context, runbook: &Runbook, procedure: &Procedure, next: &str) -> String {
    let (options, changes) = (procedure.options(), Vec::from_iter(procedure.steps()));
    let is_choice = runbook.needs.as_ref().is_some_and(|it| it.name == "choice") && options.len() > 1;
    let is_complete = |at: usize| runbook.steps.get(at).is_some_and(|it| !it.has_placeholder());
    let reads = Vec::from_iter(runbook.steps.iter().enumerate().filter(|(at, _)| is_complete(*at)));
    let has_editor = changes.iter().any(|it| it.command.edited().is_some());
    let mut forms = Vec::new();
    for is_tight in [false, true] {
        let form = |draw: &dyn Fn(&mut Dialog<'_>)| {
            let mut dialog = begin(context, runbook, is_tight);
            draw(&mut dialog);
            if !changes.is_empty() {
                dialog.next(next);
            }
            dialog
        };
        if changes.is_empty() {
            forms.extend((0..=reads.len()).rev().take(if is_tight { usize::MAX } else { 1 }).map(|count| {
                form(&|dialog| {
                    draw_instructions(dialog, reads[..count].iter().copied());
                    draw_rest(dialog, runbook.steps.len() - count);
                })
            }));
        } else if is_choice {
            forms.push(form(&|dialog| draw_options(dialog, procedure, &options, true)));
            forms.extend(is_tight.then(|| form(&|dialog| draw_options(dialog, procedure, &options, false))));
        } else {
            if reads.len() == runbook.steps.len() && !has_editor {
                forms.push(form(&|dialog| draw_instructions(dialog, reads.iter().copied())));
            }
            forms.push(form(&|dialog| {
                dialog.space();
                changes
                    .iter()
                    .for_each(|it| draw_outcome(dialog, &format!("{}.", it.number), None, std::slice::from_ref(it)));
            }));
        }
    }
    let first = forms.iter().position(Dialog::fits).unwrap_or(forms.len().saturating_sub(1));
    forms.into_iter().nth(first).map(Dialog::finish).unwrap_or_default()
}

fn begin<'c>(context: &'c Context, runbook: &Runbook, is_tight: bool) -> Dialog<'c> {
    let mut dialog = Dialog::new(context, is_tight);
    // A remedy that is held back begins with the reason.
    if runbook.why_by_hand.as_ref().is_some_and(|why| runbook.remedy.args.first() == Some(&Arg::Text(why.clone()))) {
        dialog.row(Label::Blocked, std::slice::from_ref(&runbook.remedy));
    } else {
        dialog.row(Label::Manual, runbook.why_by_hand.as_slice());
        dialog.row(Label::Fix, std::slice::from_ref(&runbook.remedy));
    }
    dialog.row(
        Label::Note,
        &Vec::from_iter(runbook.before.iter().filter(|it| matches!(it, Warning::ComesFirst(_))).map(Warning::text)),
    );
    dialog
}

fn draw_rest(dialog: &mut Dialog<'_>, count: usize) {
    if count > 0 {
        dialog.detail(Ink::Dim, &plural!(count, "-v shows 1 more command", "-v shows {} more commands"));
    }
}

fn draw_instructions<'i>(dialog: &mut Dialog<'_>, steps: impl Iterator<Item = (usize, &'i Instruction)>) {
    for (at, Instruction { bare_command, declaration, .. }) in steps {
        let Declaration { effect, runs_on, precondition, .. } = declaration;
        let is_comment = *effect != Effect::Reads && (precondition.is_some() || *runs_on != Location::Workstation);
        dialog.space();
        draw_step(dialog, at + 1, declaration);
        dialog.command(&format!("{}{bare_command}", if is_comment { "# " } else { "" }));
    }
}

/// Its effect, place, condition and note. Its command follows.
pub(crate) fn draw_step(dialog: &mut Dialog<'_>, number: usize, declaration: &Declaration) {
    let effect = match declaration.effect {
        Effect::Reads => say!("read-only"),
        Effect::Changes => say!("makes a change"),
        Effect::Disrupts => say!("disruptive"),
        Effect::Destroys => say!("CAN LOSE DATA"),
    };
    let heading = match (declaration.runs_on, &declaration.host) {
        (Location::ExternalCeph, _) => say!("{}; run it on the external Ceph cluster", effect),
        (_, Some(host)) => say!("{}; run it on {}", effect, host),
        (_, None) => effect,
    };
    dialog.item(&format!("{number}."), ink(declaration.effect), &heading);
    declaration.precondition.iter().for_each(|it| dialog.detail(Ink::Plain, &phrase(it)));
    declaration.note.iter().for_each(|it| dialog.detail(Ink::Dim, &phrase(it)));
}

/// The letter that stands for the option at this index.
pub(crate) fn letter(at: usize) -> String {
    ('a'..='z').nth(at).map(String::from).unwrap_or_default()
}

/// Each with all the steps that choosing it adds. A remedy has its recommended way first.
pub(crate) fn draw_options(dialog: &mut Dialog<'_>, procedure: &Procedure, options: &[RemedyStep], shows_names: bool) {
    let required = procedure.select(&[]);
    dialog.space();
    for (at, option) in options.iter().enumerate() {
        let mut steps = procedure.select(&[option.number]);
        steps.retain(|step| step.number >= option.number && required.iter().all(|it| it.number != step.number));
        let name = option.choice.as_deref().filter(|_| shows_names);
        draw_outcome(dialog, &format!("{})", letter(at)), name, &steps);
    }
}

/// When to take these steps, what they do, and what any of them risks.
fn draw_outcome(dialog: &mut Dialog<'_>, mark: &str, choice: Option<&str>, steps: &[RemedyStep]) {
    const NAMED: usize = 2;
    /// A longer command does not help to choose.
    const QUOTED: usize = 153;
    let Some(RemedyStep { command: first, .. }) = steps.first() else { return };
    let is_named = |(at, step): &(usize, &RemedyStep)| *at < NAMED || step.command.effect == Effect::Destroys;
    let named = Vec::from_iter(steps.iter().enumerate().filter(is_named).map(|(_, it)| &it.command));
    let mut what = Vec::from_iter(named.iter().map(|it| with_note(it)));
    what.extend(
        (steps.len() > named.len()).then(|| plural!(steps.len() - named.len(), "1 more step", "{} more steps")),
    );
    let mut text = say!("{}", clauses(what));
    if let Some(condition) = &first.precondition {
        text = say!("{}: {}", phrase(condition), text);
    }
    let mut warnings = Vec::new();
    for warning in steps.iter().flat_map(|it| Step::warnings(&it.command)) {
        warnings.extend((!warnings.contains(&warning)).then_some(warning));
    }
    if !warnings.is_empty() {
        text = say!("{} ({})", text, clauses(warnings));
    }
    if let Some(name) = choice {
        text = say!("{} {}", text, format!("[choice={name}]"));
    }
    let destroys = steps.iter().any(|it| it.command.effect == Effect::Destroys);
    dialog.item(mark, if destroys { Ink::Critical } else { Ink::Plain }, &text);
    for command in named.iter().filter(|it| it.writes().is_empty() && it.placeholders().is_empty()) {
        if command.text.len() <= QUOTED || command.effect == Effect::Destroys {
            dialog.command(&format!("# {}", command.text));
        }
    }
}

fn with_note(command: &Command) -> Text {
    command.note.iter().fold(words::of_command(command), |text, note| say!("{} ({})", text, phrase(note)))
}

fn ink(effect: Effect) -> Ink {
    if effect == Effect::Destroys { Ink::Critical } else { Ink::Bold }
}
