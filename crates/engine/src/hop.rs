//! The hops of a request: which follow a subject, and their tests, each made from the pod that makes the request.

pub(crate) mod attachment;
pub(crate) mod caps;
pub(crate) mod cluster_id;
pub(crate) mod connect;
mod endpoints;
pub(crate) mod external;
pub(crate) mod faults;
pub(crate) mod gateway;
pub(crate) mod host;
pub(crate) mod leader;
pub(crate) mod next;
mod path;
pub(crate) mod port;
pub mod records;
pub(crate) mod requester;
pub(crate) mod secret;
mod set_by;
pub(crate) mod volume;

use serde::Serialize;

pub(crate) use self::next::next;
pub use self::path::{Hops, hops};
pub(crate) use self::path::{follow, path};
pub(crate) use self::set_by::set_by;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    Passed,
    Unknown,
    InProgress,
    Failed,
}
