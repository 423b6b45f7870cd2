//! Which steps of a remedy are taken, and what only the user can answer about them.

use crate::facts::kinds;
use std::collections::BTreeMap;

use super::{Operation, parse};
use crate::check::{Confidence, FixKind};
use crate::diagnosis::Placed;
use crate::shell::{Command, Effect, RunsOn};

/// Checks whose own plan refuses for safety. Their commands are not applied behind its back, unless a more specific cause has
/// replaced them.
pub(crate) const OWN_GUARDS: &[&str] = &[
    "ACC006", "NODE009", "NET002", "NET003", "NET004", "NET007", "NET008", "NET015", "NET016", "OVN002", "OVN003",
    "OVN004", "OVN007", "OPR005", "OPR016", "OPR006", "CEPH010", "CEPH013", "CSI004", "CSI006", "CSI009", "IMG006",
];

/// The values of `--set`, and those typed at the prompt.
pub(crate) type Answers = BTreeMap<String, String>;

/// A step of a remedy that changes something.
#[derive(Clone, Debug)]
pub(crate) struct RemedyStep {
    /// Its number in the runbook.
    pub number: usize,
    pub command: Command,
    pub kind: Kind,
    /// The number of the step that it continues, or its own. Steps with the same one are taken together.
    pub option: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// `fix` can apply it.
    Typed {
        ends_maintenance: bool,
    },
    Manual,
}

impl RemedyStep {
    pub fn is_typed(&self) -> bool {
        self.kind != Kind::Manual
    }

    pub fn is_continuation(&self) -> bool {
        self.option != self.number
    }

    fn is_optional(&self) -> bool {
        self.command.precondition.is_some() || self.command.effect == Effect::Destroys
    }
}

/// Something that only the user knows.
#[derive(Clone, Debug)]
pub(crate) enum Question {
    /// `choice`: the numbers of the optional steps to take.
    Choice(Vec<RemedyStep>),
    /// `maintenance`: `yes` or `no`.
    Maintenance,
    /// The value of a placeholder in this command.
    Value { name: String, command: String },
}

impl Question {
    pub fn name(&self) -> &str {
        match self {
            Self::Choice(_) => "choice",
            Self::Maintenance => "maintenance",
            Self::Value { name, .. } => name,
        }
    }
}

pub(crate) enum Resolved {
    Ask(Question),
    /// The answer to this question is not valid.
    Invalid(Question),
    /// Maintenance is in progress, so nothing is done.
    Maintenance,
    /// A person takes the first steps; then `fix` applies the operations.
    Ready {
        manual: Vec<RemedyStep>,
        operations: Vec<(Command, Operation)>,
    },
}

/// The steps of a finding's remedy that change something. None is typed if the cause is not established.
pub(crate) fn steps(placed: &Placed) -> Vec<RemedyStep> {
    let (finding, remedy) = (&placed.finding, &placed.finding.remedy);
    let is_allowed =
        remedy.fix == FixKind::Guided && !remedy.is_open && finding.explanation.confidence > Confidence::Low;
    let step = |(at, command): (usize, &Command)| {
        let is_safe = command.is_declared()
            && !command.is_untrusted()
            && command.runs_on == RunsOn::Workstation
            && command.effect < Effect::Destroys;
        let operations = parse(&command.text, &|word| fill(word, |name| Some(example(name).to_owned())));
        let kind = match operations.filter(|all| is_allowed && is_safe && all.iter().all(|it| may_apply(placed, it))) {
            Some(operations) => Kind::Typed { ends_maintenance: operations.iter().any(Operation::ends_maintenance) },
            None => Kind::Manual,
        };
        RemedyStep { number: at + 1, command: command.clone(), kind, option: at + 1 }
    };
    grouped(remedy.current_steps().iter().enumerate().filter(|(_, command)| !command.only_reads()).map(step).collect())
}

fn may_apply(placed: &Placed, operation: &Operation) -> bool {
    let (code, finding) = (placed.check.code, &placed.finding);
    match operation {
        Operation::RestartClient(pod) => {
            code == "CSI024" && finding.objects.iter().any(|it| it.namespace == pod.ns && it.name == pod.name)
        }
        // No plan of a check guards a StorageClass.
        Operation::Recreate(..) => true,
        // The plan of NODE009 is for a container that was killed, and it restarts mgrs too.
        Operation::Edit(target, _) if code == "NODE009" && finding.detail.as_deref() == Some("mgr") => {
            target.kind == kinds::CEPH_CLUSTER && finding.objects.iter().all(|it| it.kind != "Pod")
        }
        _ => !OWN_GUARDS.contains(&code) || finding.has_reason,
    }
}

/// Joins each continuation to the option before it.
fn grouped(mut steps: Vec<RemedyStep>) -> Vec<RemedyStep> {
    for at in 1..steps.len() {
        if steps[at].command.is_continuation() {
            steps[at].option = steps[at - 1].option;
        }
    }
    steps
}

/// Whether `fix` can apply a remedy, given answers to its questions.
pub(crate) fn can_apply(placed: &Placed) -> bool {
    let steps = steps(placed);
    let mut required = steps.iter().filter(|step| !step.is_optional()).peekable();
    placed.finding.remedy.fix == FixKind::Auto
        || if required.peek().is_some() {
            required.all(RemedyStep::is_typed)
        } else {
            steps.iter().any(|first| steps.iter().filter(|it| it.option == first.option).all(RemedyStep::is_typed))
        }
}

/// The next question, or what to do. `None` if the remedy changes nothing.
pub(crate) fn resolve(steps: &[RemedyStep], answers: &Answers) -> Option<Resolved> {
    let (optional, required): (Vec<RemedyStep>, Vec<RemedyStep>) =
        steps.iter().filter(|step| !step.is_continuation()).cloned().partition(RemedyStep::is_optional);
    let asks_maintenance = |step: &RemedyStep| step.kind == Kind::Typed { ends_maintenance: true };
    let first: Vec<&RemedyStep> = match (answers.get("choice"), &optional[..]) {
        (Some(numbers), [_, ..]) => {
            let find = |number: &str| steps.iter().find(|step| number.trim().parse() == Ok(step.number));
            match numbers.split(',').map(find).collect() {
                Some(chosen) => chosen,
                None => return Some(Resolved::Invalid(Question::Choice(optional))),
            }
        }
        _ if !required.is_empty() => Vec::new(),
        (_, []) => return None,
        // Its precondition is the question about maintenance.
        (_, [only]) if asks_maintenance(only) => steps.iter().collect(),
        _ => return Some(Resolved::Ask(Question::Choice(optional))),
    };
    let is_chosen = |step: &&RemedyStep| first.iter().copied().chain(&required).any(|it| it.option == step.option);
    let mut chosen: Vec<&RemedyStep> = steps.iter().filter(is_chosen).collect();
    if chosen.iter().any(|step| asks_maintenance(step)) {
        match answers.get("maintenance").map(String::as_str) {
            Some("no" | "n") => {}
            Some("yes" | "y") => return Some(Resolved::Maintenance),
            Some(_) => return Some(Resolved::Invalid(Question::Maintenance)),
            None => return Some(Resolved::Ask(Question::Maintenance)),
        }
    }
    // A plan is verified at its end, so it cannot stop for a person halfway.
    let manual = chosen.iter().rposition(|step| !step.is_typed()).map_or(0, |last| last + 1);
    let mut operations = Vec::new();
    for RemedyStep { command, .. } in chosen.split_off(manual) {
        let question = |name: String| Question::Value { name, command: command.text.clone() };
        let names = placeholders(&command.text);
        for name in &names {
            match answers.get(name) {
                None => return Some(Resolved::Ask(question(name.clone()))),
                Some(value) if !is_plain(value) => return Some(Resolved::Invalid(question(name.clone()))),
                Some(_) => {}
            }
        }
        let filled = |word: &str| fill(word, |name| answers.get(name).cloned());
        let Some(parsed) = parse(&command.text, &filled) else {
            return Some(Resolved::Invalid(question(names.last()?.clone())));
        };
        let command = command.clone().with_text(filled(&command.text));
        operations.extend(parsed.into_iter().map(|operation| (command.clone(), operation)));
    }
    let answered = |step: &RemedyStep| {
        let text = fill(&step.command.text, |name| answers.get(name).filter(|value| is_plain(value)).cloned());
        RemedyStep { command: step.command.clone().with_text(text), ..step.clone() }
    };
    Some(Resolved::Ready { manual: chosen.into_iter().map(answered).collect(), operations })
}

/// An answer becomes part of an argument or of a JSON string, and must not end either.
fn is_plain(value: &str) -> bool {
    !value.is_empty()
        && !value.starts_with('-')
        && value.chars().all(|c| c.is_ascii_alphanumeric() || "._-:/@".contains(c))
}

/// A value that shows whether a command is understood before the user has answered.
fn example(name: &str) -> &'static str {
    if name == "quota-type" { "max_bytes" } else { "3" }
}

/// The names of the `<placeholders>` in a command.
fn placeholders(command: &str) -> Vec<String> {
    let mut names = Vec::new();
    fill(command, |name| {
        names.push(name.to_owned());
        None
    });
    names
}

fn fill(text: &str, mut value: impl FnMut(&str) -> Option<String>) -> String {
    let mut parts = text.split('<');
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_name = |name: &str| !name.is_empty() && name.chars().all(|c| c.is_ascii_lowercase() || "-_".contains(c));
        match part.split_once('>').filter(|(name, _)| is_name(name)).and_then(|(name, rest)| Some((value(name)?, rest)))
        {
            Some((value, rest)) => filled.extend([value.as_str(), rest]),
            None => filled.extend(["<", part]),
        }
    }
    filled
}

#[cfg(test)]
mod tests {
    use super::*;

    fn resolved(commands: &[(Command, Kind)], answers: &[(&str, &str)]) -> String {
        let step = |(at, (command, kind)): (usize, &(Command, Kind))| RemedyStep {
            number: at + 1,
            command: command.clone(),
            kind: *kind,
            option: at + 1,
        };
        let steps = grouped(commands.iter().enumerate().map(step).collect());
        match resolve(&steps, &answers.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect()).unwrap()
        {
            Resolved::Ask(question) => format!("ask {}", question.name()),
            Resolved::Invalid(question) => format!("invalid {}", question.name()),
            Resolved::Maintenance => "maintenance".to_owned(),
            Resolved::Ready { manual, operations } => format!("{} manual, {} typed", manual.len(), operations.len()),
        }
    }

    const TYPED: Kind = Kind::Typed { ends_maintenance: false };

    #[test]
    fn no_answer_is_guessed() {
        let uncordon = [(Command::changes("kubectl uncordon w1"), Kind::Typed { ends_maintenance: true })];
        assert_eq!(resolved(&uncordon, &[]), "ask maintenance");
        assert_eq!(resolved(&uncordon, &[("maintenance", "yes")]), "maintenance");
        assert_eq!(resolved(&uncordon, &[("maintenance", "no")]), "0 manual, 1 typed");

        let options = [
            (Command::changes("kubectl label node <node> a=b").when("if it is meant"), TYPED),
            (Command::changes("kubectl edit x").when("otherwise"), Kind::Manual),
        ];
        assert_eq!(resolved(&options, &[]), "ask choice");
        assert_eq!(resolved(&options, &[("choice", "3")]), "invalid choice");
        assert_eq!(resolved(&options, &[("choice", "1")]), "ask node");
        assert_eq!(resolved(&options, &[("choice", "1"), ("node", "w1 --all")]), "invalid node");
        assert_eq!(resolved(&options, &[("choice", "1"), ("node", "w1")]), "0 manual, 1 typed");
        assert_eq!(resolved(&options, &[("choice", "2")]), "1 manual, 0 typed");
    }

    #[test]
    fn an_option_brings_its_continuations_and_no_others() {
        let steps = [
            (Command::changes("mv a b").on("w1").when("if the disk is healthy"), Kind::Manual),
            (Command::changes("kubectl cordon w1").after_that(), TYPED),
            (Command::changes("kubectl cordon w2").when("otherwise"), TYPED),
        ];
        assert_eq!(resolved(&steps, &[("choice", "1")]), "1 manual, 1 typed");
        assert_eq!(resolved(&steps, &[("choice", "2")]), "1 manual, 1 typed");
        assert_eq!(resolved(&steps, &[("choice", "3")]), "0 manual, 1 typed");
    }

    #[test]
    fn only_steps_after_the_last_manual_one_are_applied() {
        let (typed, manual) =
            ((Command::changes("kubectl cordon w1"), TYPED), (Command::disrupts("reboot").on("w1"), Kind::Manual));
        assert_eq!(resolved(&[typed.clone(), manual, typed], &[]), "2 manual, 1 typed");
    }
}
