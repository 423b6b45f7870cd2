//! What a read is good for.

use super::Effect;

/// The use of a read, decided when the command is built.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Purpose {
    /// It can be pasted as it is, and shows more than a diagnosis.
    Test,
    /// This tool's `probe`.
    Probe,
}

impl Purpose {
    pub(super) fn of(effect: Effect, text: &str) -> Option<Self> {
        match text.strip_prefix("kubectl rookdoctor") {
            _ if effect != Effect::Reads || text.contains(['<', '>']) => None,
            Some(" probe") => Some(Self::Probe),
            Some(arguments) if !arguments.starts_with(" top ") => None,
            _ => Some(Self::Test),
        }
    }
}
