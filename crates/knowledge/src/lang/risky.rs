//! Advice that can lose data, or cut off what works. Its warning is part of the same text, so no output has one without the
//! other.

use super::{Arg, Text};
use crate::say;

impl Text {
    /// Appends advice, after what it can lose and how to keep a copy.
    pub fn then_losing(self, loss: Self, advice: Self) -> Self {
        say!("{}. The next step can lose data: {}. {}", self, loss, advice)
    }

    /// Appends advice, after what it can interrupt and how to avoid that.
    pub fn then_interrupting(self, outage: Self, advice: Self) -> Self {
        say!("{}. The next step can cause an outage: {}. {}", self, outage, advice)
    }

    /// Removes such advice at any depth, and tells whether there was any.
    pub fn remove_risky(&mut self) -> bool {
        let is_risky = [Self::then_losing, Self::then_interrupting]
            .iter()
            .any(|append| append(say!(""), say!(""), say!("")).template == self.template);
        if is_risky && let Some(Arg::Text(cure)) = self.args.first() {
            *self = cure.clone();
            self.remove_risky();
            return true;
        }
        self.args
            .iter_mut()
            .filter_map(|arg| if let Arg::Text(text) = arg { Some(text.remove_risky()) } else { None })
            .max()
            == Some(true)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn risky_advice_follows_its_warning_and_is_removed_with_it() {
        let mut text = say!("{}; {}", say!("{}", "a").then_losing(say!("{}", "b"), say!("{}", "c")), "d");
        assert_eq!(text.english(), "a. The next step can lose data: b. c; d");
        assert!(text.remove_risky() && !text.remove_risky());
        assert_eq!(text.english(), "a; d");
    }
}
