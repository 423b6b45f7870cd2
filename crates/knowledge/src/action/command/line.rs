//! Renders every printed line: a read, or an action that has passed its check, as it is; anything else as a comment.

use super::{Command, RunsOn, Withdrawn};
use crate::action::{Precondition, Verdict};
use crate::lang::{Lang, Text, phrase};
use crate::say;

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

impl Withdrawn {
    fn text(self) -> Text {
        match self {
            Self::AnotherInstall => say!("not for this cluster"),
            Self::UnnamedTarget => say!("this step is not offered, as its target was not read"),
        }
    }
}

impl Command {
    /// What keeps an action from being runnable, other than a hazard.
    pub fn doubt(&self) -> Option<Text> {
        match &self.verdict {
            _ if self.is_withdrawn() => self.withdrawn.map(Withdrawn::text),
            Verdict::Unknown(all) => {
                all.iter().map(|it| it.condition()).reduce(|one, next| say!("{}, and {}", one, next))
            }
            Verdict::False(precondition) => Some(say!("not now, as {}", precondition.harm())),
            _ if !self.acts_now() || self.runs_on != RunsOn::Workstation || self.hazard().is_some() => None,
            _ if self.is_runnable() => None,
            _ => Some(match self.placeholders().first() {
                Some(name) => say!("fill in {}", format!("<{name}>")),
                None => say!("if this applies to your cluster"),
            }),
        }
    }

    /// Its undecided preconditions that no plan can test.
    pub fn conditions_for_person(&self) -> Vec<Text> {
        use Precondition::{HasRebooted, IsAbovePoolUse, IsNotBeingRepaired, IsNotInMaintenance};
        let Verdict::Unknown(all) = &self.verdict else { return Vec::new() };
        let is_untested = |it: &&Precondition| {
            !it.is_guarded()
                || matches!(it, IsNotBeingRepaired(_) | IsNotInMaintenance(_) | HasRebooted(_) | IsAbovePoolUse { .. })
        };
        all.iter().filter(is_untested).map(Precondition::condition).collect()
    }

    /// The warning for a reader who does not see the step, if a precondition is false.
    pub fn refusal(&self) -> Option<Text> {
        let Verdict::False(precondition) = &self.verdict else { return None };
        (!self.is_withdrawn()).then(|| match &self.precondition {
            Some(when) => say!("The step \"{}\" is not safe now, as {}", phrase(when), precondition.harm()),
            None => say!("A later step is not safe now, as {}", precondition.harm()),
        })
    }

    /// Whether a paste must not run it even without a precondition.
    pub(super) fn is_unsafe_to_paste(&self) -> bool {
        !self.is_runnable() || self.hazard().is_some() || (!self.only_reads() && self.runs_on != RunsOn::Workstation)
    }

    /// The line that is printed. It is a shell comment unless the command has no precondition, and reads or is runnable here.
    pub fn line(&self) -> String {
        self.line_in(Lang::English)
    }

    pub(super) fn line_in(&self, lang: Lang) -> String {
        if let Some(why @ Withdrawn::UnnamedTarget) = self.withdrawn {
            return format!("# {}", why.text().told(lang));
        }
        let mut on = self.runs_on.remote().map(|it| it.told(lang));
        // A line that came without a declaration may be a comment already.
        if !self.is_declared && self.precondition.is_none() && self.text.starts_with('#') {
            return self.text.clone();
        }
        let mut hazard = self.hazard().map(|it| it.text().told(lang));
        let mut doubt = self.doubt().map(|it| it.told(lang));
        let precondition = self.precondition.as_deref().map(|it| phrase(it).told(lang));
        let held_back = precondition.or_else(|| hazard.take()).or_else(|| doubt.take());
        let held_back = held_back.or_else(|| on.take_if(|_| self.is_unsafe_to_paste()));
        let before = held_back.map(|reason| format!("# {reason}: ")).unwrap_or_default();
        let after = match (on, self.note.as_deref().map(|it| phrase(it).told(lang))) {
            (Some(on), Some(note)) => format!("  # {on}: {note}"),
            (Some(comment), None) | (None, Some(comment)) => format!("  # {comment}"),
            (None, None) => String::new(),
        };
        let warnings = String::from_iter(doubt.into_iter().chain(hazard).map(|it| format!("  # {it}")));
        format!("{before}{}{after}{warnings}", self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::super::lines_in;
    use super::*;

    #[test]
    fn only_the_comments_are_translated() {
        let commands = [
            Command::destroys("a").on("w1"),
            Command::changes("b").after_that(),
            Command::changes("c").when("if it hangs"),
        ];
        assert_eq!(
            lines_in(&commands, Lang::Chinese),
            ["# 此操作可能丢失数据: a  # 在 w1 上", "# 在此之后: b", "# 如果它挂起: c"]
        );
    }

    #[test]
    fn only_what_is_safe_to_paste_is_not_a_comment() {
        for (command, line) in [
            (Command::reads("a"), "a"),
            (Command::disrupts("a"), "# this is not known to be safe: a"),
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
}
