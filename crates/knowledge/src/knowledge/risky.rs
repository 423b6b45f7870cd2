//! The `risky` of a fact: a step after its cure that can lose data, or cut off what works.

use serde::Deserialize;
use serde_json::Value;

use super::{Sentence, Words};
use crate::lang::Text;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Risky {
    loses: Option<Sentence>,
    interrupts: Option<Sentence>,
    advice: Sentence,
}

impl Risky {
    pub fn parse(value: Value) -> Result<Self, String> {
        let risky = Self::deserialize(value).map_err(|error| format!("`risky`: {error}"))?;
        let has_one_warning = risky.loses.is_some() != risky.interrupts.is_some();
        has_one_warning.then_some(risky).ok_or_else(|| "`risky` needs either `loses` or `interrupts`".to_owned())
    }

    pub fn sentences(&self) -> impl Iterator<Item = &Sentence> {
        self.loses.iter().chain(&self.interrupts).chain([&self.advice])
    }

    pub fn after(&'static self, cure: Text, words: &Words) -> Text {
        let advice = self.advice.text(words);
        match (&self.loses, &self.interrupts) {
            (Some(loses), _) => cure.then_losing(loses.text(words), advice),
            (_, Some(interrupts)) => cure.then_interrupting(interrupts.text(words), advice),
            (None, None) => cure,
        }
    }
}
