//! `probe --storage`: uses each StorageClass as an application would, and times each step.

pub mod human;
pub mod objects;
pub mod run;

use serde::Serialize;

use crate::check::Text;
use crate::exit::Exit;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Status {
    Passed,
    /// The StorageClass does not offer it.
    Skipped,
    /// The probe itself could not run, as without a permission.
    Unknown,
    Failed,
}

#[derive(Debug, Serialize)]
pub struct StepResult {
    pub step: &'static str,
    pub node: Option<String>,
    pub status: Status,
    pub seconds: f64,
    /// The reason, unless it has passed.
    pub message: Option<Text>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClassResult {
    pub storage_class: String,
    pub steps: Vec<StepResult>,
    /// The diagnosis of the step that failed.
    pub cause: Option<Text>,
    pub remedy: Option<Text>,
}

impl ClassResult {
    pub fn has(&self, status: Status) -> bool {
        self.steps.iter().any(|step| step.status == status)
    }
}

pub fn exit(results: &[ClassResult]) -> Exit {
    let any = |status| results.iter().any(|it| it.has(status));
    if any(Status::Failed) {
        Exit::Critical
    } else if any(Status::Unknown) || !any(Status::Passed) {
        Exit::Unknown
    } else {
        Exit::Healthy
    }
}
