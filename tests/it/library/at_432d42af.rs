//! The rest of the library at commit 432d42af, listed from that commit's rustdoc JSON: the hidden types, and the items that
//! c5555211 did not have.

use super::*;

#[rustfmt::skip]
mod calls;
#[rustfmt::skip]
mod paths;
#[rustfmt::skip]
mod types;
