//! The short form of a summary. It is written beside the summary, so that no sentence has to be cut.

use super::{Arg, Text};

/// Prints the first of its two arguments. No other text has this template.
pub(super) const WITH_HEADLINE: &str = "{00}";

impl Text {
    /// The same text, with the words that stand for it at the top of a screen.
    pub fn with_headline(self, headline: Self) -> Self {
        Self { template: WITH_HEADLINE, args: vec![Arg::Text(self), Arg::Text(headline)] }
    }

    /// With those words, at any depth.
    pub fn headline(&self) -> Self {
        match &self.args[..] {
            [_, Arg::Text(short)] if self.template == WITH_HEADLINE => short.headline(),
            args => Self { template: self.template, args: args.iter().map(Arg::headline).collect() },
        }
    }
}

impl Arg {
    fn headline(&self) -> Self {
        match self {
            Self::Text(text) => Self::Text(text.headline()),
            Self::List(items, join) => Self::List(items.iter().map(Self::headline).collect(), *join),
            Self::Plain(_) | Self::Phrase(_) | Self::Cites(_) => self.clone(),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::say;

    #[test]
    fn headline_replaces_only_its_part() {
        let text = say!("{}; {}", say!("{} ({})", "a", "b").with_headline(say!("{}", "a")), "c");
        assert_eq!([text.english(), text.headline().english()], ["a (b); c", "a; c"]);
    }
}
