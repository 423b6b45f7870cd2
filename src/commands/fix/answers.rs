//! Assigns each `--set` to one finding. An answer may mean something else for each, and nobody has seen a finding that appears later.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::anyhow;
use clap::ValueEnum;

use crate::clean::{self, clean};
use crate::diagnosis::Placed;
use crate::exit::Failed;
use crate::fix::hazard::Accept;
use crate::lang::{Text, listed};
use crate::operation::{Answers, choice};
use crate::say;

#[derive(Default)]
pub(super) struct Assigned {
    by_finding: BTreeMap<String, Answers>,
    /// A note for each answer that fits several findings, and is not used.
    pub ambiguous: Vec<Text>,
}

impl Assigned {
    /// A name may begin with a finding's id or its check's code: `OSD011:maintenance`.
    pub fn new(set: &[(String, String)], findings: &[&Placed]) -> Self {
        let mut assigned = Self::default();
        for (key, value) in set {
            let (owner, name) = key.rsplit_once(':').unwrap_or(("", key));
            let fitting = findings.iter().filter(|it| owner.is_empty() || it.check.code.eq_ignore_ascii_case(owner));
            let ids: Vec<&str> =
                if owner.contains('/') { vec![owner] } else { fitting.map(|it| it.id.as_str()).collect() };
            match ids[..] {
                [] => {}
                [id] => {
                    let answer = assigned.by_finding.entry(id.to_owned()).or_default().entry(name.to_owned()).or_default();
                    *answer = if name == "accept" && !answer.is_empty() { format!("{answer},{value}") } else { value.clone() };
                }
                _ => assigned.ambiguous.push(say!(
                    "--set {} is not used, because an answer belongs to one finding: write --set ID:{}={}, where ID is one of {}",
                    key, name, value, listed(ids)
                )),
            }
        }
        assigned
    }

    pub fn of(&self, finding: &Placed) -> Answers {
        self.by_finding.get(&finding.id).cloned().unwrap_or_default()
    }
}

/// The hazards that `accept=` names.
pub(super) fn accepted(answers: &Answers) -> Result<BTreeSet<Accept>, Failed> {
    let parse = |name: &str| {
        Accept::from_str(name.trim(), false).map_err(|_| {
            let all: Vec<String> = Accept::value_variants().iter().map(|it| it.name()).collect();
            Failed::usage(anyhow!("--set accept={name} is not valid: use {}", all.join(", ")))
        })
    };
    answers.get("accept").into_iter().flat_map(|names| names.split(',')).map(parse).collect()
}

/// An error unless each name in `choice=` is that of a step. A number could come to mean another.
pub(super) fn check_choice(placed: &Placed, answers: &Answers) -> Result<(), Failed> {
    let names = choice::names(placed);
    let mut given = answers.get("choice").into_iter().flat_map(|it| it.split(',')).map(str::trim);
    let Some(unknown) = given.find(|it| !names.iter().any(|name| name == it)) else { return Ok(()) };
    let expected = match &names[..] {
        [] => format!("the fix of {} has no choices", placed.id),
        names => format!("choose by name: {}", names.join(" or ")),
    };
    Err(Failed::usage(anyhow!("--set choice={unknown} is not valid here; {}", clean(&expected, clean::SENTENCE))))
}
