//! The tests of a request's hops, each made from the pod that makes the request. The checks report from them.

pub(crate) mod connect;
mod endpoints;
pub(crate) mod faults;
pub(crate) mod gateway;
pub(crate) mod requester;
pub(crate) mod secret;
pub(crate) mod volume;

use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    Passed,
    Unknown,
    InProgress,
    Failed,
}
