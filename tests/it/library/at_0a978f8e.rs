//! The items of the library at commit 0a978f8e that the earlier commits leave open, listed from that commit's rustdoc JSON. It
//! includes those that only `rookdoctor_knowledge`, `rookdoctor_facts`, `rookdoctor_engine` and `rookdoctor_kube` export.

use std::error::Error;
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::str::FromStr;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::*;

macro_rules! implements {
    ($it:ty: $($traits:tt)+) => {{
        fn check<T: $($traits)+>() {}
        check::<$it>();
    }};
}

#[rustfmt::skip]
mod calls;
#[rustfmt::skip]
mod paths;
#[rustfmt::skip]
mod types;

/// An implementation with only the methods that were required.
struct OwnState;

impl rookdoctor_knowledge::action::State for OwnState {
    fn holds(&self, _: &rookdoctor_knowledge::action::Precondition) -> Option<bool> {
        any()
    }
    fn current(&self, _: &shell::Command, _: rookdoctor_knowledge::hazard::Replaced<'_>) -> Option<Value> {
        any()
    }
    fn has_blank_disks(&self) -> bool {
        any()
    }
}

/// Functions with a type parameter, each for one type, and the constants of traits.
fn by_hand() {
    use facts::tables::{FromRow, PodRow, VolumeRow};
    use objects::kube::{Meta, PersistentVolume, Pod};
    use rookdoctor_engine::subject::Subject;
    use rookdoctor_engine::usage::owners::Pvs;

    let _: Subject = Subject::of::<Pod>(any::<&Meta>());
    let _: Pvs = Pvs::new(any::<Vec<Option<&PersistentVolume>>>(), any::<&[VolumeRow]>());
    let _: facts::Kind = <Pod as facts::View>::KIND;
    let _: facts::Kind = <PodRow as FromRow>::KIND;
}
