//! What a finding says: what is broken, and why. Every sentence about it is rendered from these parts.

use super::Confidence;
use crate::lang::{Arg, Lang, Text, Told};
use crate::say;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// What is broken.
    pub symptom: Text,
    pub cause: Cause,
    /// The change that came before the fault.
    pub trigger: Option<Text>,
    /// Where else it happens.
    pub others: Option<Text>,
    /// It is a root cause, and the search has ended without an explanation.
    pub is_unexplained: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    Unstated,
    /// The check's own reading, or a bare error. A better explanation replaces it.
    Own(Joint, Text),
    /// A cause behind what the check has seen. The remedy is for that.
    Found(Joint, Text),
    /// The same, in the words of the symptom.
    Stated,
}

/// How a cause follows its symptom.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Joint {
    Colon,
    Because,
    Probably,
}

impl Joint {
    pub fn join(self, symptom: &impl Told, cause: &impl Told) -> Text {
        let args = vec![symptom.told_as(), cause.told_as()];
        match self {
            Self::Colon => Text { args, ..say!("{}: {}", "", "") },
            Self::Because => Text { args, ..say!("{}, because {}", "", "") },
            Self::Probably => Text { args, ..say!("{}, probably because {}", "", "") },
        }
    }
}

impl Cause {
    pub fn is_found(&self) -> bool {
        matches!(self, Self::Found(..) | Self::Stated)
    }

    pub fn clause(&self) -> Option<(Joint, &Text)> {
        match self {
            Self::Own(joint, text) | Self::Found(joint, text) => Some((*joint, text)),
            Self::Unstated | Self::Stated => None,
        }
    }

    /// The clause of a check that quotes an error, or reads one.
    pub(crate) fn quoted(&mut self) -> Option<&mut Text> {
        if let Self::Own(Joint::Colon, text) = self { Some(text) } else { None }
    }
}

impl From<Text> for Summary {
    fn from(symptom: Text) -> Self {
        Self { symptom, cause: Cause::Unstated, trigger: None, others: None, is_unexplained: false }
    }
}

impl Summary {
    pub(crate) fn quoting(symptom: Text, why: &impl Told) -> Self {
        Self::from(symptom).with(Cause::Own(Joint::Colon, Text { args: vec![why.told_as()], ..say!("{}", "") }))
    }

    /// With this cause in the place of any other, so that it says why only once.
    pub(crate) fn with(self, cause: Cause) -> Self {
        Self { cause, ..self }
    }

    pub(crate) fn because(self, cause: Text) -> Self {
        self.with(Cause::Found(Joint::Because, cause))
    }

    pub(crate) fn probably_because(self, cause: Text) -> Self {
        self.with(Cause::Found(Joint::Probably, cause))
    }

    /// Adds a remark to its last clause.
    pub(crate) fn extended(mut self, extend: impl FnOnce(Text) -> Text) -> Self {
        let last = match &mut self.cause {
            Cause::Own(_, text) | Cause::Found(_, text) => text,
            Cause::Unstated | Cause::Stated => &mut self.symptom,
        };
        *last = extend(last.clone());
        self
    }

    /// All its parts as one sentence.
    pub fn sentence(&self) -> Text {
        let known =
            self.cause.clause().map_or_else(|| self.symptom.clone(), |(joint, cause)| joint.join(&self.symptom, cause));
        let doubt = self.is_unexplained.then(|| Confidence::Low.text());
        [self.before(), self.others.clone(), doubt].into_iter().flatten().fold(known, |all, it| say!("{}; {}", all, it))
    }

    /// The clause about its trigger.
    pub fn before(&self) -> Option<Text> {
        self.trigger.as_ref().map(|it| say!("before that, {}", it))
    }

    pub fn told(&self, lang: Lang) -> String {
        self.sentence().told(lang)
    }

    pub fn english(&self) -> String {
        self.sentence().english()
    }

    pub(crate) fn texts_mut(&mut self) -> impl Iterator<Item = &mut Text> {
        let cause = if let Cause::Own(_, text) | Cause::Found(_, text) = &mut self.cause { Some(text) } else { None };
        [Some(&mut self.symptom), cause, self.trigger.as_mut(), self.others.as_mut()].into_iter().flatten()
    }
}

impl Told for Summary {
    fn told_as(&self) -> Arg {
        Arg::Text(self.sentence())
    }
}

impl Told for &Summary {
    fn told_as(&self) -> Arg {
        (*self).told_as()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn better_cause_replaces_the_quoted_error() {
        let summary = Summary::quoting(say!("{}", "osd.1 does not start"), &"exit status 1");
        assert_eq!(summary.english(), "osd.1 does not start: exit status 1");
        let explained = summary.probably_because(say!("{}", "it is slow")).because(say!("{}", "its disk is gone"));
        assert_eq!(explained.english(), "osd.1 does not start, because its disk is gone");
    }
}
