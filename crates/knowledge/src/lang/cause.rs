//! The part of a sentence that states its cause. It is marked, so it need not be parsed out of the text.

use super::headline::WITH_HEADLINE;
use super::{Arg, Text, Told};

/// Prints its argument and nothing else. No other text has this template.
const CAUSE: &str = "{0}";

/// Marks an argument of a summary as the cause or the bare error: a better explanation replaces it.
pub fn cause(clause: &impl Told) -> Text {
    Text { template: CAUSE, args: vec![clause.told_as()] }
}

impl Text {
    /// The clause that is marked as the cause, at any depth.
    pub fn cause_mut(&mut self) -> Option<&mut Self> {
        if self.template == CAUSE {
            return Some(self);
        }
        self.args.iter_mut().find_map(|arg| if let Arg::Text(text) = arg { text.cause_mut() } else { None })
    }

    /// This text and all that are nested in it.
    pub fn parts(&self) -> Vec<&Self> {
        fn of(arg: &Arg) -> Vec<&Text> {
            match arg {
                Arg::Text(text) => text.parts(),
                Arg::List(items, _) => items.iter().flat_map(of).collect(),
                Arg::Plain(_) | Arg::Phrase(_) => Vec::new(),
            }
        }
        match &self.args[..] {
            [whole, _] if self.template == WITH_HEADLINE => of(whole),
            args => [self].into_iter().chain(args.iter().flat_map(of)).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::say;

    #[test]
    fn only_the_marked_clause_is_replaced() {
        let mut marked = say!("{}; {}", say!("{}: {}", "a", cause(&"exit status 1")), "b");
        assert_eq!(marked.english(), "a: exit status 1; b");
        *marked.cause_mut().unwrap() = say!("{}", "c");
        assert_eq!(marked.english(), "a: c; b");
        assert!(say!("{}: {}", "a", say!("{}", "b")).cause_mut().is_none());
    }
}
