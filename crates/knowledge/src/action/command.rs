//! A command for a person to run. It declares what it does, where it runs and what must hold first.

mod choice;
mod consent;
mod install;
mod line;
mod moves;
mod paste;
mod purpose;
mod unnamed;

use schemars::JsonSchema;
use serde::Serialize;

pub use self::choice::ROLL_BACK;
pub(crate) use self::choice::choices;
pub(in crate::action) use self::choice::name_choices;
pub use self::install::Install;
pub use self::paste::{as_pasted, lines, lines_in};
pub use self::purpose::Purpose;
pub(in crate::action) use self::unnamed::withdraw_unnamed;
use super::Current;
use crate::action::{self, CephShell, Movement, Mutation, Verdict};
use crate::hazard::Hazard;
use crate::quoting::placeholder;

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

/// Where the old value is recorded that a command restores.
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
    /// It may be chosen alone, and is also taken after the command before it.
    Completion,
}

/// What a command is for in its remedy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Cure,
    Preparation,
    OfHistory,
    CorrectsSetting,
    Remounts,
}

/// What a command consists of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Body {
    /// A read, or advice.
    Text,
    /// The same with a call of one of Ceph's tools, which runs wherever the cluster has a shell for them.
    CephTool { before: String, call: String, after: String },
    /// Changes, which run only if Ceph agrees that the OSDs of `asks_about` can stop.
    Writes { writes: Vec<Mutation>, asks_about: Vec<String> },
}

/// What a cluster must have for a command to make sense, from the least to the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Platform {
    Any,
    Kubernetes,
    Rook,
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
    body: Body,
    shell: CephShell,
    /// It counts only with a precondition.
    order: Order,
    platform: Platform,
    /// The kind of volume or filesystem that it is for.
    volume: Option<&'static str>,
    install: Install,
    withdrawn: Option<Withdrawn>,
    part: Part,
    is_declared: bool,
    is_from_untrusted_text: bool,
    is_from_own_fact: bool,
    declared_movements: Vec<Movement>,
    /// Derived from the writes.
    hazard: Option<Hazard>,
    /// Known only from its context.
    added_hazard: Option<Hazard>,
    restores: Option<Recorded>,
    verdict: Verdict,
    purpose: Option<Purpose>,
    /// The name by which it is chosen, where its writes give none that says enough.
    choice: Option<String>,
}

/// Why a step is neither shown nor offered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Withdrawn {
    AnotherInstall,
    UnnamedTarget,
}

impl From<Mutation> for Command {
    fn from(write: Mutation) -> Self {
        Self::of([write])
    }
}

impl Command {
    /// A read or advice for the workstation, without a precondition. Advice is always printed as a comment.
    pub fn new(effect: Effect, text: impl Into<String>) -> Self {
        let text = text.into();
        Self {
            purpose: Purpose::of(effect, &text),
            text,
            effect,
            runs_on: RunsOn::Workstation,
            precondition: None,
            note: None,
            backup: None,
            body: Body::Text,
            shell: CephShell::Host,
            order: Order::Option,
            platform: Platform::Any,
            volume: None,
            install: Install::default(),
            withdrawn: None,
            part: Part::Cure,
            is_declared: true,
            is_from_untrusted_text: false,
            is_from_own_fact: false,
            declared_movements: Vec::new(),
            hazard: None,
            added_hazard: None,
            restores: None,
            choice: None,
            verdict: Verdict::Unchecked,
        }
    }

    /// One line that makes these changes. It is runnable only after [`action::check`].
    pub fn of(writes: impl IntoIterator<Item = Mutation>) -> Self {
        let writes = Vec::from_iter(writes);
        let effect = writes.iter().map(Mutation::effect).max().unwrap_or(Effect::Changes);
        Self::new(effect, "").with_body(Body::Writes { writes, asks_about: Vec::new() })
    }

    /// A read or advice that calls one of Ceph's tools: `rbd ls`. `after` is the rest of the line, such as a pipe.
    pub fn ceph_tool(effect: Effect, shell: CephShell, call: &str, after: &str) -> Self {
        let body = Body::CephTool { before: String::new(), call: call.into(), after: after.into() };
        Self::new(effect, "").with_body(body).in_shell(shell)
    }

    /// The command of a fact. Those of a user's own facts are trusted.
    pub(crate) fn of_fact(self, body: Body, shell: CephShell, is_from_own_fact: bool) -> Self {
        Self { shell, is_from_own_fact, ..self }.with_body(body)
    }

    /// Renders its text, and forgets any check.
    fn with_body(self, body: Body) -> Self {
        let text = match &body {
            Body::Text => self.text.clone(),
            Body::CephTool { before, call, after } => format!("{before}{}{after}", self.shell.line(call)),
            Body::Writes { writes, asks_about } => action::line(writes, asks_about, &self.shell),
        };
        let verdict = if self.is_from_own_fact { action::trusted(&text) } else { Verdict::Unchecked };
        let purpose = Purpose::of(self.effect, &text);
        Self { text, body, verdict, purpose, ..self }.compared_with(&|_| None)
    }

    /// Runs Ceph's tools there.
    pub fn in_shell(self, shell: CephShell) -> Self {
        let is_external = shell == CephShell::Host && self.runs_on == RunsOn::Workstation;
        let moved = Self { shell, ..self };
        let moved = moved.clone().with_body(moved.body);
        let is_bare = match &moved.body {
            Body::CephTool { before, .. } => before.is_empty(),
            _ => moved.writes().iter().any(|it| matches!(it, Mutation::Ceph(_) | Mutation::CephTask(_))),
        };
        if is_external && is_bare { moved.on_external_ceph() } else { moved }
    }

    /// The pod in which it runs Ceph's tools.
    pub fn shell(&self) -> Option<&CephShell> {
        Some(&self.shell).filter(|it| **it != CephShell::Host)
    }

    /// Whether it calls a tool that talks to OSDs, such as `rados` or `rbd`.
    pub fn needs_osds(&self) -> bool {
        matches!(&self.body, Body::CephTool { call, .. } if !call.starts_with("ceph "))
    }

    /// Lets its writes run only if `ceph osd ok-to-stop` succeeds for these OSDs.
    pub fn if_osds_can_stop(self, shell: CephShell, osds: impl IntoIterator<Item = impl ToString>) -> Self {
        let (writes, asks_about) = (self.writes().to_vec(), osds.into_iter().map(|id| id.to_string()).collect());
        Self { shell, ..self }.with_body(Body::Writes { writes, asks_about })
    }

    pub(super) fn asks_about_osd(&self, id: &String) -> bool {
        matches!(&self.body, Body::Writes { asks_about, .. } if asks_about.contains(id))
    }

    /// Empty for a read, and for advice.
    pub fn writes(&self) -> &[Mutation] {
        if let Body::Writes { writes, .. } = &self.body { writes } else { &[] }
    }

    /// The object that it opens in an editor.
    pub fn edited(&self) -> Option<&action::Object> {
        if let [Mutation::OpenEditor(object)] = self.writes() { Some(object) } else { None }
    }

    /// Declares what a read or advice needs. For writes that is derived.
    pub fn needs(self, platform: Platform) -> Self {
        Self { platform, ..self }
    }

    pub fn platform(&self) -> Platform {
        let derived = match &self.runs_on {
            _ if self.writes().iter().any(Mutation::needs_rook) || self.shell().is_some() => Platform::Rook,
            RunsOn::Workstation => Platform::Kubernetes,
            RunsOn::Host(_) | RunsOn::ExternalCeph => Platform::Any,
        };
        derived.max(self.platform)
    }

    pub(crate) fn for_volume(self, volume: Option<&'static str>) -> Self {
        Self { volume, ..self }
    }

    /// The only kind of volume or filesystem that it is for: `RBD`, `CephFS`, `XFS` or `ext4`.
    pub fn volume(&self) -> Option<&'static str> {
        self.volume
    }

    /// Declares the installs that its precondition names.
    pub fn for_install(self, install: Install) -> Self {
        Self { install, ..self }
    }

    pub fn depends_on_install(&self) -> bool {
        self.install != Install::default()
    }

    /// Decides whether it is for another install than this one. It stays if the next step cannot be understood without it.
    pub fn in_install(self, cluster: Install, next: Option<&Self>) -> Self {
        let is_needed = next.is_some_and(|it| !it.is_withdrawn() && (it.follows() || it.install.refers_back));
        let is_excluded = !is_needed && self.install.excludes(cluster);
        Self { withdrawn: self.withdrawn.or(is_excluded.then_some(Withdrawn::AnotherInstall)), ..self }
    }

    /// Such a step is neither shown nor offered.
    pub fn is_withdrawn(&self) -> bool {
        self.withdrawn.is_some()
    }

    /// Marks a change that only prepares the cure, so that it is no plan by itself.
    pub fn preparing(self) -> Self {
        Self { part: Part::Preparation, ..self }
    }

    pub fn is_preparation(&self) -> bool {
        self.part == Part::Preparation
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
        Self { is_declared: false, ..Self::changes(line) }
    }

    /// Runs on a node or another host.
    pub fn on(self, host: impl Into<String>) -> Self {
        Self { runs_on: RunsOn::Host(host.into()), ..self }.compared_with(&|_| None)
    }

    pub fn on_external_ceph(self) -> Self {
        Self { runs_on: RunsOn::ExternalCeph, ..self }
    }

    /// Sets the precondition. It begins a branch that the user may choose.
    pub fn when(self, precondition: impl Into<String>) -> Self {
        self.ordered(Order::Option, precondition)
    }

    /// Makes it follow the command before it, on a condition that a person must judge: `then, when the pod is Ready`.
    pub fn next_when(self, precondition: impl Into<String>) -> Self {
        self.ordered(Order::NextWhen, precondition)
    }

    /// Sets a precondition that the command before it fulfils: `when it is moved`.
    pub fn when_done(self, precondition: impl Into<String>) -> Self {
        self.ordered(Order::Completion, precondition)
    }

    pub(crate) fn ordered(self, order: Order, precondition: impl Into<String>) -> Self {
        Self { precondition: Some(precondition.into()), order, ..self }
    }

    /// Declares the backup that it writes.
    pub fn backs_up_to(self, file: impl Into<String>) -> Self {
        Self { backup: Some(file.into()), ..self }
    }

    /// Makes it the continuation of the command before it.
    pub fn after_that(self) -> Self {
        self.ordered(Order::Next, AFTER_THAT)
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
        if self.precondition.is_some() { self.order } else { Order::Always }
    }

    /// Sets the precondition, unless it has one already.
    pub fn or_when(self, precondition: &str) -> Self {
        if self.precondition.is_some() { self } else { self.when(precondition) }
    }

    /// The same declaration for another command line, which is a read or advice.
    pub fn with_text(self, text: String) -> Self {
        Self { text, shell: CephShell::Host, ..self }.with_body(Body::Text)
    }

    /// The names of its `<placeholders>`.
    pub fn placeholders(&self) -> Vec<String> {
        placeholder::names(&self.text)
    }

    /// Fills in the `<placeholders>` that have a value which is safe in a command.
    pub fn filled(mut self, value: impl Fn(&str) -> Option<String>) -> Self {
        let fill = |text: &str| placeholder::fill(text, |name| value(name).filter(|it| placeholder::is_plain(it)));
        if let RunsOn::Host(host) = &mut self.runs_on {
            *host = fill(host);
        }
        if fill(&self.text) == self.text {
            return self;
        }
        self.text = fill(&self.text);
        let body = self.body.clone().filled(&fill);
        self.with_body(body)
    }

    /// The same for objects that are in another namespace than it names.
    pub fn in_namespace(mut self, from: &str, to: &str) -> Self {
        if !placeholder::is_plain(to) {
            return self;
        }
        let moved = |text: &str| {
            if text == from { to.to_owned() } else { text.replace(&format!("-n {from} "), &format!("-n {to} ")) }
        };
        let body = self.body.clone().filled(&moved);
        self.text = moved(&self.text);
        self.with_body(body)
    }

    /// Derives its hazard again, from the values that it would replace. Until then it is assumed to weaken what it sets.
    pub fn compared_with(self, current: Current<'_>) -> Self {
        let is_listed = self.writes().is_empty() || self.is_from_own_fact || action::terms_of(&self).is_some();
        let hazards = self.writes().iter().filter_map(|write| action::hazard(write, current));
        Self { hazard: hazards.chain((!is_listed).then_some(Hazard::Unlisted)).min(), ..self }
    }

    pub(super) fn with_verdict(self, verdict: Verdict) -> Self {
        Self { verdict, ..self }
    }

    pub(super) fn verdict(&self) -> &Verdict {
        &self.verdict
    }

    pub fn is_from_own_fact(&self) -> bool {
        self.is_from_own_fact
    }

    /// Marks a step of the rollback of a change.
    pub fn restoring(self, recorded: Recorded) -> Self {
        Self { restores: Some(recorded), ..self }.compared_with(&|_| None)
    }

    pub fn restores(&self) -> Option<Recorded> {
        self.restores
    }

    /// Marks a step that comes from the record of a change, and not from the finding's check.
    pub fn of_history(self) -> Self {
        Self { part: Part::OfHistory, ..self }
    }

    pub fn is_of_history(&self) -> bool {
        self.part == Part::OfHistory
    }

    /// Marks the correction of a workload's placement, requests, image or priority. `fix --yes` alone does not apply it.
    pub fn correcting_setting(self) -> Self {
        Self { part: Part::CorrectsSetting, ..self }
    }

    pub fn corrects_setting(&self) -> bool {
        self.part == Part::CorrectsSetting
    }

    /// Marks the restart of an application's pod whose volume is unusable. `fix --yes` applies it.
    pub fn remounting(self) -> Self {
        Self { part: Part::Remounts, ..self }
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

    pub fn purpose(&self) -> Option<Purpose> {
        self.purpose
    }

    pub fn only_reads(&self) -> bool {
        self.effect == Effect::Reads
    }

    /// Whether it changes something and has no precondition.
    pub fn acts_now(&self) -> bool {
        !self.only_reads() && self.precondition.is_none()
    }
}

impl Body {
    /// Replaces the placeholders in its names and values.
    pub(crate) fn filled(mut self, fill: &dyn Fn(&str) -> String) -> Self {
        let words = match &mut self {
            Self::Text => Vec::new(),
            Self::CephTool { before, call, after } => vec![before, call, after],
            Self::Writes { writes, asks_about } => {
                writes.iter_mut().for_each(|write| write.fill(fill));
                asks_about.iter_mut().collect()
            }
        };
        words.into_iter().for_each(|word| *word = fill(word));
        self
    }
}

/// The precondition of a step that relies on one that was held back.
pub(crate) const AFTER_THAT: &str = "after that";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn step_for_another_install_stays_if_the_next_refers_to_it() {
        let step = |clause: &str| Command::changes("a").when(clause).for_install(Install::of_clause(clause));
        let is_dropped = |next| step("without Helm").in_install(Install::HELM, Some(&next)).is_withdrawn();
        let next = [step("otherwise"), step("the same for CSI"), Command::changes("b").after_that()];
        assert_eq!(next.map(is_dropped), [true, false, false]);
    }

    #[test]
    fn an_undeclared_command_never_counts_as_reading() {
        let command = Command::undeclared("kubectl get pods");
        assert!(!command.only_reads() && !command.is_declared());
    }
}
