//! A command for a person to run. It declares what it does, where it runs and what must hold first. Every printed line is
//! rendered here, where a command with a hazard becomes a comment.

use schemars::JsonSchema;
use serde::Serialize;

use super::placeholder;
use crate::hazard::{self, Current, Hazard};
use crate::lang::{Lang, Text, phrase};
use crate::operation::{self, Operation};
use crate::say;

/// The effect of a command, from harmless to harmful.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub enum Effect {
    /// Changes nothing in the cluster or on its hosts. It may wait, save a copy in a file, or read through a debug pod.
    Reads,
    /// Changes objects, settings or files.
    Changes,
    /// Restarts or stops something that serves, evicts clients, or moves much data.
    Disrupts,
    /// Can lose data.
    Destroys,
}

/// Where a command is run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunsOn {
    /// Wherever kubectl reaches the cluster.
    Workstation,
    /// A node or another host, by name (`worker-2`) or by description (`each control-plane node`).
    Host(String),
    /// A host of the external Ceph cluster.
    ExternalCeph,
}

impl RunsOn {
    /// `on worker-2`; `None` for the workstation.
    fn remote(&self) -> Option<Text> {
        match self {
            Self::Workstation => None,
            Self::Host(host) => Some(say!("on {}", phrase(host))),
            Self::ExternalCeph => Some(say!("on the external Ceph cluster")),
        }
    }
}

/// Where the old value is recorded that a command restores.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Recorded {
    InObject,
    InLog,
}

/// The place of a command among the others of its remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Order {
    Always,
    /// It begins a branch that the user may choose.
    Option,
    /// It follows the command before it.
    Next,
    /// It follows the command before it, on a condition that a person must judge.
    NextWhen,
}

/// A command and its declaration.
///
/// ```
/// use rookdoctor_knowledge::shell::Command;
///
/// let restart = Command::disrupts("systemctl restart kubelet").on("worker-2");
/// assert_eq!(restart.line(), "# on worker-2: systemctl restart kubelet");
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The bare command.
    pub text: String,
    pub effect: Effect,
    pub runs_on: RunsOn,
    /// A precondition, or when to choose it, as a clause: `if the disk is dead`.
    pub precondition: Option<String>,
    /// A hint on what to look for in its output, or a variant.
    pub note: Option<String>,
    /// The file that it creates on the workstation, which the next step relies on.
    pub backup: Option<String>,
    is_declared: bool,
    is_from_untrusted_text: bool,
    operations: Vec<Operation>,
    /// Derived from the command.
    hazard: Option<Hazard>,
    /// Known only from its context.
    added_hazard: Option<Hazard>,
    restores: Option<Recorded>,
}

impl Command {
    /// A command for the workstation, without a precondition.
    pub fn new(effect: Effect, text: impl Into<String>) -> Self {
        let text = text.into();
        Self::parsed(effect, Self::parse(effect, &text), text)
    }

    /// No operations for a command that only reads, can lose data, or is not understood.
    pub(crate) fn parse(effect: Effect, text: &str) -> Vec<Operation> {
        matches!(effect, Effect::Changes | Effect::Disrupts)
            .then(|| operation::parse(text))
            .flatten()
            .unwrap_or_default()
    }

    pub(crate) fn parsed(effect: Effect, operations: Vec<Operation>, text: String) -> Self {
        Self {
            text,
            operations,
            effect,
            runs_on: RunsOn::Workstation,
            precondition: None,
            note: None,
            backup: None,
            is_declared: true,
            is_from_untrusted_text: false,
            hazard: None,
            added_hazard: None,
            restores: None,
        }
        .compared_with(&|_| None)
    }

    pub fn reads(text: impl Into<String>) -> Self {
        Self::new(Effect::Reads, text)
    }

    pub fn changes(text: impl Into<String>) -> Self {
        Self::new(Effect::Changes, text)
    }

    pub fn disrupts(text: impl Into<String>) -> Self {
        Self::new(Effect::Disrupts, text)
    }

    pub fn destroys(text: impl Into<String>) -> Self {
        Self::new(Effect::Destroys, text)
    }

    /// A line that came without a declaration. It counts as changing, whatever it says.
    pub fn undeclared(line: impl Into<String>) -> Self {
        Self { is_declared: false, ..Self::parsed(Effect::Changes, Vec::new(), line.into()) }
    }

    /// Runs on a node or another host.
    pub fn on(self, host: impl Into<String>) -> Self {
        Self { runs_on: RunsOn::Host(host.into()), ..self }.compared_with(&|_| None)
    }

    pub fn on_external_ceph(self) -> Self {
        Self { runs_on: RunsOn::ExternalCeph, ..self }
    }

    /// Sets the precondition.
    pub fn when(self, precondition: impl Into<String>) -> Self {
        Self { precondition: Some(precondition.into()), ..self }
    }

    /// Declares the backup that it writes.
    pub fn backs_up_to(self, file: impl Into<String>) -> Self {
        Self { backup: Some(file.into()), ..self }
    }

    /// Makes it the continuation of the command before it.
    pub fn after_that(self) -> Self {
        self.when(AFTER_THAT)
    }

    /// Whether it continues the command before it, and is taken whenever that one is.
    pub fn is_continuation(&self) -> bool {
        self.order() == Order::Next
    }

    /// Whether it belongs to the branch of the command before it, with or without a condition of its own.
    pub fn follows(&self) -> bool {
        matches!(self.order(), Order::Next | Order::NextWhen)
    }

    pub(crate) fn order(&self) -> Order {
        const SEQUENCE: [&str; 6] = [AFTER_THAT, "and then", "then", "afterwards", "finally", "and"];
        let Some(precondition) = &self.precondition else { return Order::Always };
        match SEQUENCE.iter().find_map(|word| precondition.strip_prefix(word)) {
            Some("") => Order::Next,
            Some(rest) if rest.starts_with([' ', ',']) => Order::NextWhen,
            _ => Order::Option,
        }
    }

    /// Sets the precondition, unless it has one already.
    pub fn or_when(mut self, precondition: &str) -> Self {
        self.precondition.get_or_insert_with(|| precondition.to_owned());
        self
    }

    /// The same declaration for another command line.
    pub fn with_text(self, text: String) -> Self {
        Self { operations: if self.is_declared { Self::parse(self.effect, &text) } else { Vec::new() }, text, ..self }
            .compared_with(&|_| None)
    }

    /// Its typed form; empty if only a person can run it.
    #[doc(hidden)]
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// The names of its `<placeholders>`.
    pub fn placeholders(&self) -> Vec<String> {
        placeholder::names(&self.text)
    }

    /// Fills in the `<placeholders>` that have a value which is safe in a command.
    pub fn filled(mut self, value: impl Fn(&str) -> Option<String>) -> Self {
        let fill = |text: &str| placeholder::fill(text, |name| value(name).filter(|it| placeholder::is_plain(it)));
        let had_placeholders = !self.placeholders().is_empty();
        self.text = fill(&self.text);
        self.operations.iter_mut().for_each(|operation| operation.fill(&fill));
        if let RunsOn::Host(host) = &mut self.runs_on {
            *host = fill(host);
        }
        if had_placeholders { self.compared_with(&|_| None) } else { self }
    }

    /// Derives its hazard again, from the values that it would replace. Until then it is assumed to weaken what it sets.
    #[doc(hidden)]
    pub fn compared_with(self, current: Current<'_>) -> Self {
        // An undeclared line may be a comment already.
        let runs = !self.only_reads() && self.runs_on == RunsOn::Workstation && !self.text.starts_with('#');
        Self { hazard: runs.then(|| hazard::of_command(&self.operations, current)).flatten(), ..self }
    }

    /// Adds a hazard that the command itself does not show.
    #[doc(hidden)]
    pub fn with_hazard(self, hazard: Hazard) -> Self {
        Self { added_hazard: self.added_hazard.into_iter().chain([hazard]).min(), ..self }
    }

    /// Its worst hazard.
    #[doc(hidden)]
    pub fn hazard(&self) -> Option<Hazard> {
        let declared = (self.effect == Effect::Destroys).then_some(Hazard::LoseData);
        let is_unchecked = self.is_from_untrusted_text && self.acts_now() && self.runs_on == RunsOn::Workstation;
        [declared, self.hazard, self.added_hazard, is_unchecked.then_some(Hazard::Untrusted)]
            .into_iter()
            .flatten()
            .min()
    }

    /// Marks the patch that rolls back a change.
    #[doc(hidden)]
    pub fn restoring(self, recorded: Recorded) -> Self {
        Self { restores: Some(recorded), ..self }
    }

    #[doc(hidden)]
    pub fn restores(&self) -> Option<Recorded> {
        self.restores
    }

    pub fn note(self, note: impl Into<String>) -> Self {
        Self { note: Some(note.into()), ..self }
    }

    pub fn is_declared(&self) -> bool {
        self.is_declared
    }

    /// Marks a command that an application's text has chosen, or that takes a name or value from any message.
    pub fn untrusted(self) -> Self {
        Self { is_from_untrusted_text: true, ..self }
    }

    /// Whether only a person may run it, because nothing but a message supports it.
    pub fn is_untrusted(&self) -> bool {
        self.is_from_untrusted_text
    }

    pub fn only_reads(&self) -> bool {
        self.effect == Effect::Reads
    }

    /// Whether it changes something and has no precondition.
    pub fn acts_now(&self) -> bool {
        !self.only_reads() && self.precondition.is_none()
    }

    /// Whether a paste must not run it even without a precondition: it has a hazard, or would change the wrong machine.
    fn is_unsafe_to_paste(&self) -> bool {
        self.hazard().is_some() || (!self.only_reads() && self.runs_on != RunsOn::Workstation)
    }

    /// The line that is printed. It is a shell comment if the command has a precondition or a hazard, or changes another
    /// host.
    pub fn line(&self) -> String {
        self.line_in(Lang::English)
    }

    fn line_in(&self, lang: Lang) -> String {
        let mut on = self.runs_on.remote().map(|it| it.told(lang));
        let mut hazard = self.hazard().map(|it| it.text().told(lang));
        let precondition = self.precondition.as_deref().map(|it| phrase(it).told(lang));
        let held_back = precondition.or_else(|| hazard.take()).or_else(|| on.take_if(|_| self.is_unsafe_to_paste()));
        let before = held_back.map(|reason| format!("# {reason}: ")).unwrap_or_default();
        let after = match (on, self.note.as_deref().map(|it| phrase(it).told(lang))) {
            (Some(on), Some(note)) => format!("  # {on}: {note}"),
            (Some(comment), None) | (None, Some(comment)) => format!("  # {comment}"),
            (None, None) => String::new(),
        };
        let hazard = hazard.map(|it| format!("  # {it}")).unwrap_or_default();
        format!("{before}{}{after}{hazard}", self.text)
    }
}

/// The precondition of a step that relies on one that was held back.
pub(crate) const AFTER_THAT: &str = "after that";

/// One line for each command, safe to paste together. Once a required step is a comment, so are the changes after it, which
/// may rely on it, and a pause before it, which the paste would not end.
pub fn lines(commands: &[Command]) -> Vec<String> {
    lines_in(commands, Lang::English)
}

/// The same, with the conditions and notes in this language where the catalogue has them.
pub fn lines_in(commands: &[Command], lang: Lang) -> Vec<String> {
    let is_held_back = |command: &Command| command.acts_now() && command.is_unsafe_to_paste();
    let has_hazard = commands.iter().any(|it| it.acts_now() && it.hazard().is_some());
    let mut is_waiting = false;
    let line = |command: &Command| {
        let would_run = command.acts_now() && !is_held_back(command);
        if would_run && is_waiting {
            return command.clone().when(AFTER_THAT).line_in(lang);
        }
        if would_run && has_hazard && command.operations.iter().any(Operation::pauses) {
            is_waiting = true;
            return command.clone().when("only together with the next steps").line_in(lang);
        }
        is_waiting |= is_held_back(command);
        command.line_in(lang)
    };
    commands.iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_comments_are_translated() {
        let commands =
            [Command::destroys("a").on("w1"), Command::changes("b"), Command::changes("c").when("if it hangs")];
        assert_eq!(
            lines_in(&commands, Lang::Chinese),
            ["# 此操作可能丢失数据: a  # 在 w1 上", "# 在此之后: b", "# 如果它挂起: c"]
        );
    }

    #[test]
    fn only_what_is_safe_to_paste_is_not_a_comment() {
        for (command, line) in [
            (Command::reads("a"), "a"),
            (Command::disrupts("a"), "a"),
            (Command::reads("a").on("w1"), "a  # on w1"),
            (Command::reads("a").on("w1").note("the MTU"), "a  # on w1: the MTU"),
            (Command::reads("a").when("if so"), "# if so: a"),
            (Command::changes("a").on("w1"), "# on w1: a"),
            (Command::changes("a").on("w1").note("or b"), "# on w1: a  # or b"),
            (Command::changes("a").on("w1").when("if so"), "# if so: a  # on w1"),
            (Command::changes("a").on_external_ceph(), "# on the external Ceph cluster: a"),
            (Command::destroys("a").when("if so"), "# if so: a  # this can lose data"),
            (Command::destroys("a"), "# this can lose data: a"),
            (Command::destroys("a").on("w1"), "# this can lose data: a  # on w1"),
        ] {
            assert_eq!(command.line(), line);
        }
    }

    #[test]
    fn changes_wait_for_a_required_step_that_is_held_back() {
        let after = |first| lines(&[first, Command::reads("b"), Command::changes("c"), Command::changes("d").on("w1")]);
        assert_eq!(after(Command::changes("a").on("w1")), ["# on w1: a", "b", "# after that: c", "# on w1: d"]);
        assert_eq!(after(Command::destroys("a"))[2], "# after that: c");
        assert_eq!(after(Command::changes("a").on("w1").when("if so"))[2], "c");
    }

    #[test]
    fn paste_begins_no_pause_that_a_hazard_keeps_it_from_ending() {
        let around = |it| lines(&["ceph osd set noout", it, "ceph osd unset noout"].map(Command::changes));
        assert!(around("ceph osd out 1").iter().all(|line| line.starts_with('#')));
        assert!(!around("ceph osd in 1").iter().any(|line| line.starts_with('#')));
    }

    #[test]
    fn an_undeclared_command_never_counts_as_reading() {
        let command = Command::undeclared("kubectl get pods");
        assert!(!command.only_reads() && !command.is_declared());
    }
}
