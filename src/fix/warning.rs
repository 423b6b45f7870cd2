//! What to read before confirming a plan. It is stored and printed as its text.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::check::Text;
use crate::say;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(from = "Text", into = "Text")]
#[schemars(with = "Text", inline)]
pub enum Warning {
    /// The confirmation of the plan is also the judgment of this condition.
    OnlyIf(Text),
    /// An owner reverts a change that is made in the cluster.
    Reverted(Text),
    /// The id of a root cause. To fix its symptom alone does not last.
    ComesFirst(String),
    Other(Text),
}

impl Warning {
    pub fn text(&self) -> Text {
        match self {
            Self::OnlyIf(condition) => say!("confirm this only if its condition holds: {}", condition),
            Self::ComesFirst(root) => say!("{} causes this: fix that first, and this may go away", root),
            Self::Reverted(text) | Self::Other(text) => text.clone(),
        }
    }
}

impl From<Text> for Warning {
    fn from(text: Text) -> Self {
        Self::Other(text)
    }
}

impl From<Warning> for Text {
    fn from(warning: Warning) -> Self {
        warning.text()
    }
}
