//! A program written against the library at commit c5555211, listed from that commit's rustdoc JSON. It is compiled, and never
//! run. If it stops compiling, change the library back: these files are not edited.

#![allow(dead_code, unused_imports, clippy::all)]

mod at_0a978f8e;
mod at_432d42af;
mod at_53c01b3d;
#[rustfmt::skip]
mod calls;
#[rustfmt::skip]
mod paths;
#[rustfmt::skip]
mod types;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use jiff::Timestamp;
use rookdoctor::*;
use serde_json::Value;

fn any<T>() -> T {
    unreachable!()
}

/// A source with only the methods that were required.
struct OwnSource;

impl facts::Source for OwnSource {
    fn fetch<'a>(&'a self, _: &'a facts::Fact) -> futures::future::BoxFuture<'a, Result<facts::Reading, facts::Why>> {
        any()
    }
    fn now(&self) -> Timestamp {
        any()
    }
    fn cost(&self) -> facts::Cost {
        any()
    }
    fn server_version(&self) -> Option<String> {
        any()
    }
}
