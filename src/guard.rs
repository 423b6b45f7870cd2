//! Fixes explicitly allowed faults unattended, using the plans, guards, journal and verification of `fix`.
//!
//! [`watch`](mod@watch) follows the cluster and reports when a fault has persisted long enough. Then a full [`look`]
//! decides whether to fix it, [`policy`] whether that is allowed now, and [`work`] applies the fix, holding the Lease that
//! locks out other fixes. Actions are recorded in the [`book`], an in-cluster journal; [`past`] works out what they mean
//! for the next fix. [`metrics`] reports the status.

pub mod book;
mod look;
pub mod metrics;
mod past;
pub mod policy;
pub mod watch;
mod work;

use anyhow::bail;
use jiff::Timestamp;
use serde::Serialize;

use crate::check::Check;
use crate::fix::reach::Reach;
use crate::lookup;

/// The guard's reports, one line each.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Told {
    pub at: Timestamp,
    pub what: Word,
    /// The finding that it is about.
    pub finding: Option<String>,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Word {
    /// It has begun to look.
    Watching,
    /// Something cannot be seen, so that nothing is known of it.
    Blind,
    /// A fault was found; it must persist for a while.
    Found,
    /// The fault cleared by itself.
    Gone,
    /// It would be fixed, but something blocks that for now.
    Waits,
    /// It is left to a person.
    Left,
    /// It would have been fixed, were this no dry run.
    Would,
    /// It is being fixed.
    Fixing,
    Fixed,
    /// A fix did not help: no more run until someone has investigated.
    Stopped,
}

impl Word {
    pub fn word(self) -> &'static str {
        match self {
            Self::Watching => "watching",
            Self::Blind => "blind",
            Self::Found => "found",
            Self::Gone => "gone",
            Self::Waits => "waits",
            Self::Left => "left",
            Self::Would => "would",
            Self::Fixing => "fixing",
            Self::Fixed => "fixed",
            Self::Stopped => "stopped",
        }
    }
}

/// The checks with these codes or names, if their fixes may run unattended.
pub fn allowed(names: &[String]) -> anyhow::Result<Vec<&'static Check>> {
    let mut checks: Vec<&'static Check> = Vec::new();
    for name in names.iter().map(|name| name.trim()).filter(|name| !name.is_empty()) {
        let check = lookup::check(name)?;
        match check.cures.map(Reach::of) {
            None => bail!("{} has no fix that a program could make; see `kubectl rookdoctor explain {0}`", check.code),
            Some(Reach::Attended(why)) => bail!("the fix of {} needs a person who watches: {why}", check.code),
            Some(_) if checks.contains(&check) => {}
            Some(_) => checks.push(check),
        }
    }
    if checks.is_empty() {
        bail!("no check is allowed to be fixed");
    }
    Ok(checks)
}
