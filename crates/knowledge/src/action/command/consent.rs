//! The hazard of a command, and who may run it.

use super::{Command, Effect, Part, RunsOn};
use crate::action::{self, Mutation, Verdict};
use crate::hazard::Hazard;

impl Command {
    /// Whether it has passed its check, and was not changed since.
    fn has_passed(&self) -> bool {
        matches!(&self.verdict, Verdict::Passed(passed) if passed.is_for(&self.text))
    }

    /// Whether `fix --yes` may apply it for any remedy: all its writes are such actions, and the plan tests what is still open.
    pub fn may_be_applied(&self) -> bool {
        self.terms().is_some_and(|all| all.iter().all(|terms| terms.is_applied))
    }

    /// Whether `fix` may apply it after a person has seen its plan.
    pub fn may_be_planned(&self) -> bool {
        let is_left = matches!(self.hazard(), Some(Hazard::LoseData | Hazard::Downgrade | Hazard::Unlisted));
        !is_left && self.terms().is_some() && self.writes().iter().all(Mutation::can_be_planned)
    }

    /// `None` if no plan may have it.
    fn terms(&self) -> Option<Vec<action::Terms>> {
        let is_open = match &self.verdict {
            _ if self.is_withdrawn() => true,
            Verdict::Unknown(all) => all.iter().any(|it| !it.is_guarded()),
            Verdict::False(it) => !it.is_guarded() || matches!(it, action::Precondition::DataFits(_)),
            Verdict::Unchecked | Verdict::Passed(_) => false,
        };
        action::terms_of(self).filter(|_| !is_open && self.added_hazard != Some(Hazard::Downgrade))
    }

    /// Whether it may be shown without a `#` to a person who has agreed to its precondition.
    pub fn is_runnable(&self) -> bool {
        let is_safe = self.has_passed() && self.hazard().is_none() && !self.is_withdrawn();
        self.only_reads() || (is_safe && self.placeholders().is_empty())
    }

    /// Adds a hazard that the command itself does not show.
    pub fn with_hazard(self, hazard: Hazard) -> Self {
        Self { added_hazard: self.added_hazard.into_iter().chain([hazard]).min(), ..self }
    }

    /// Its worst hazard.
    pub fn hazard(&self) -> Option<Hazard> {
        let declared = (self.effect == Effect::Destroys).then_some(Hazard::LoseData);
        let acts_here = self.acts_now() && self.runs_on == RunsOn::Workstation;
        // Any other advice is a comment for its precondition or its host.
        let advice = (acts_here && self.writes().is_empty() && !self.has_passed()).then_some(Hazard::Unlisted);
        let untrusted = (acts_here && self.is_from_untrusted_text).then_some(Hazard::Untrusted);
        [declared, self.hazard, self.added_hazard, advice, untrusted].into_iter().flatten().min()
    }

    /// Whether `fix --yes` applies it without `accept=unattended`.
    pub fn is_unattended(&self) -> bool {
        match self.part {
            Part::CorrectsSetting => false,
            Part::Remounts => !self.is_withdrawn(),
            _ => self.may_be_applied(),
        }
    }
}
