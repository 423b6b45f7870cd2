//! The remedies that have healed a real cluster. `tests/lab/gameday --tested` writes `tested.json` from its results.

use std::sync::LazyLock;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::diagnosis::Placed;

#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Tested {
    pub rook: String,
    pub ceph: String,
    pub kubernetes: String,
}

/// One fault of the game day that its remedy healed.
#[derive(Deserialize)]
pub(crate) struct Healed {
    code: String,
    /// The id of the cause.
    reason: String,
    /// The remedy's summary as it was printed.
    pub remedy: String,
    #[serde(flatten)]
    pub versions: Tested,
}

static ALL: LazyLock<Vec<Healed>> =
    LazyLock::new(|| serde_json::from_str(include_str!("tested.json")).unwrap_or_default());

pub(crate) fn of_check(code: &str) -> impl Iterator<Item = &'static Healed> {
    ALL.iter().filter(move |healed| healed.code == code)
}

/// A remedy counts as tested if it has the same cause and the same wording, apart from names. Rewording it removes the mark.
pub(super) fn of(placed: &Placed) -> Option<Tested> {
    let reason = placed.finding.explanation.reason.as_ref()?;
    let own = crate::diagnosis::owners::without_note(&placed.finding.remedy.summary);
    let is_it = |healed: &&Healed| healed.reason == reason.id && fits(own.template, &healed.remedy);
    of_check(placed.check.code).find(is_it).map(|healed| healed.versions.clone())
}

fn fits(template: &str, text: &str) -> bool {
    let mut rest = Some(text);
    for part in template.split("{}") {
        rest = rest.and_then(|rest| Some(rest.split_once(part)?.1));
    }
    rest.is_some() && template.contains(char::is_alphabetic)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_of_the_game_day_parse() {
        serde_json::from_str::<Vec<Healed>>(include_str!("tested.json")).unwrap();
    }

    #[test]
    fn only_the_same_wording_fits() {
        assert!(fits("uncordon {} now", "uncordon w1 now"));
        assert!(!fits("cordon {} later", "uncordon w1 now") && !fits("{}", "anything"));
    }
}
