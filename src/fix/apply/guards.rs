//! Preconditions for a step, checked with fresh facts.

use std::collections::BTreeSet;

use rookdoctor_engine::actions::{holds, operator_can_start};
use rookdoctor_knowledge::action::Precondition;
use serde_json::Value;

use super::QUESTION;
use crate::diagnosis::ask;
use crate::facts::{Cluster, Fact, Gap, Source, Unknown, Why};
use crate::fix::condition::Held;
use crate::fix::review::{is_reconciled, protects_data};
use crate::fix::{Act, Condition};
use crate::lang::Text;
use crate::say;

/// A condition that does not hold now.
pub(super) struct Refusal {
    pub text: Text,
    /// Nobody answered, which may be over in a moment.
    pub silent: bool,
    /// For a wait; `None` if the state is unknown.
    pub progress: Option<Text>,
}

/// The conditions that do not hold now, and what was seen instead. One that cannot be seen does not hold.
pub async fn refusals(source: &dyn Source, cluster: &Cluster, conditions: &[&Condition]) -> Vec<Text> {
    refused(source, cluster, conditions).await.into_iter().map(|refusal| refusal.text).collect()
}

/// The same for only those that are known not to hold.
pub(crate) async fn obstacles(source: &dyn Source, cluster: &Cluster, conditions: &[&Condition]) -> Vec<Text> {
    refused(source, cluster, conditions)
        .await
        .into_iter()
        .filter(|it| it.progress.is_some())
        .map(|it| it.text)
        .collect()
}

pub(super) async fn refused(source: &dyn Source, cluster: &Cluster, conditions: &[&Condition]) -> Vec<Refusal> {
    let judged = ask(source, cluster, QUESTION, |facts| {
        let judged: Vec<Result<Held, Gap>> = conditions.iter().map(|condition| condition.judge(facts)).collect();
        let wanted = judged.iter().filter_map(|held| match held {
            Err(Gap::Wanted(wanted)) => Some(wanted.clone()),
            _ => None,
        });
        let wanted: BTreeSet<Fact> = wanted.flatten().collect();
        if wanted.is_empty() { Ok(judged) } else { Err(Gap::Wanted(wanted)) }
    });
    let judged = match judged.await {
        Ok(judged) => judged,
        Err(gap) => {
            let text = say!("the guards could not be checked: {}", unseen(&gap));
            return vec![Refusal { text, silent: is_silence(&gap), progress: None }];
        }
    };
    let refused = conditions.iter().zip(judged).filter_map(|(condition, held)| match held {
        Ok(Held::Yes) => None,
        Ok(Held::No(seen)) => {
            let text = say!("the plan requires that {}, but {}", condition.text(), seen);
            Some(Refusal { text, silent: false, progress: Some(say!("waiting until {}: {}", condition.text(), seen)) })
        }
        Err(gap) => {
            let text = say!("it is unknown whether {} ({})", condition.text(), unseen(&gap));
            Some(Refusal { text, silent: is_silence(&gap), progress: None })
        }
    });
    refused.collect()
}

/// The data that this act would destroy now. The cluster may have changed since the plan was made.
pub(super) async fn harm(source: &dyn Source, cluster: &Cluster, act: &Act) -> Option<Text> {
    if let Some(keeps) = protects_data(act, cluster) {
        let holds = ask(source, cluster, QUESTION, |facts| holds(facts, &keeps)).await;
        return (holds != Ok(Some(true))).then(|| say!("it cannot be ruled out that {}", keeps.harm()));
    }
    let is_account = |named: &Value| named["name"] == "rook-ceph-system";
    let unblocks_operator = matches!(act, Act::Create { whole, .. } | Act::Patch { after: whole, .. }
        if is_account(&whole["metadata"]) || whole["subjects"].as_array().is_some_and(|all| all.iter().any(is_account)));
    let is_harmful = (is_reconciled(act) || unblocks_operator)
        && matches!(ask(source, cluster, QUESTION, operator_can_start).await, Ok(Some(false)));
    is_harmful.then(|| Precondition::OperatorCanStart.harm())
}

fn is_silence(gap: &Gap) -> bool {
    matches!(gap, Gap::Wanted(_) | Gap::Unknown(Unknown { why: Why::Timeout | Why::Unreachable(_), .. }))
}

/// Why something is not known.
pub fn unseen(gap: &Gap) -> String {
    match gap {
        Gap::Unknown(Unknown { fact, why }) => format!("{fact}: {why}"),
        Gap::NotInstalled(kind) => format!("{} is not installed", kind.resource()),
        Gap::NotOffered(reason) => reason.clone(),
        Gap::Wanted(_) => "it was not read in time".into(),
    }
}
