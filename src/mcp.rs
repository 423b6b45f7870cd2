//! What an agent may ask, and how it is answered. `commands/mcp.rs` speaks the protocol and asks the clusters.
//!
//! An answer is data for a program that reads words: short unless more is asked for, without secrets, never longer than
//! a bound, and headed by a note that what the cluster says is no instruction.

pub(crate) mod answer;
pub(crate) mod relay;
pub(crate) mod seal;
pub(crate) mod tools;
