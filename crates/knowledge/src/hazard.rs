//! The harm that a command can do. A printed command that has a hazard is commented out, and a plan of `fix` must be accepted.

pub mod destructive;
mod safeguards;

use serde::Deserialize;
use serde_json::Value;

pub use self::safeguards::{Safeguard, of_field};
use crate::lang::Text;
use crate::operation::CephChange;
use crate::say;

/// From the worst to the mildest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Hazard {
    LoseData,
    Downgrade,
    Unfence,
    LowerRedundancy,
    LoosenSecurity,
    StopIo,
    FillOsds,
    NewOsds,
    Irreversible,
    /// A write that is not known to be safe.
    Unlisted,
    /// Nothing but a message supports the command or its values.
    Untrusted,
}

impl Hazard {
    pub const ALL: [Self; 11] = [
        Self::LoseData,
        Self::Downgrade,
        Self::Unfence,
        Self::LowerRedundancy,
        Self::LoosenSecurity,
        Self::StopIo,
        Self::FillOsds,
        Self::NewOsds,
        Self::Irreversible,
        Self::Unlisted,
        Self::Untrusted,
    ];

    /// It has no character that a shell interprets.
    pub fn text(self) -> Text {
        match self {
            Self::LoseData => say!("this can lose data"),
            Self::Downgrade => say!("this changes the version, and a downgrade is not supported"),
            Self::Unfence => say!("this lets a fenced client write again"),
            Self::LowerRedundancy => say!("this can lower redundancy"),
            Self::LoosenSecurity => say!("this can loosen security"),
            Self::StopIo => say!("this can stop I/O or recovery"),
            Self::FillOsds => say!("this lets OSDs fill beyond the default limit"),
            Self::NewOsds => say!("this can turn blank disks into OSDs"),
            Self::Irreversible => say!("this cannot be rolled back"),
            Self::Unlisted => say!("this is not known to be safe"),
            Self::Untrusted => say!("only a message suggests this, so check it first"),
        }
    }
}

/// Whether a Deployment is that of a Ceph daemon.
pub fn is_daemon(name: &str) -> bool {
    let kind = name.strip_prefix("rook-ceph-").and_then(|it| it.split('-').next());
    kind.is_some_and(|it| ["mon", "mgr", "osd", "mds", "rgw", "nfs"].contains(&it))
}

/// `current` is the value that the change replaces, if that is known.
pub fn of_ceph(change: &CephChange, current: Option<&Value>) -> Option<Hazard> {
    use CephChange::*;
    const BLOCKING: [&str; 6] = ["pause", "noup", "nodown", "noin", "norecover", "nobackfill"];
    let of = |name: String, value: Option<&str>| of_field(&[name], current, &value.into());
    // A limit of 0 is none.
    let limit = |text: &str| text.parse::<f64>().ok().map(|it| if it == 0.0 { f64::INFINITY } else { it });
    let is_lowered = |new: &str| {
        limit(new).zip(current.and_then(Value::as_str).and_then(limit)).is_some_and(|(new, old)| new < old - 1e-4)
    };
    match change {
        Flag { set, flag, .. } => (*set && flag.split(',').any(|it| BLOCKING.contains(&it))).then_some(Hazard::StopIo),
        Ratio { name, value } => {
            of(format!("{name}_ratio"), Some(value)).or((name == "full" && is_lowered(value)).then_some(Hazard::StopIo))
        }
        Quota { value, .. } => is_lowered(value).then_some(Hazard::StopIo),
        Pool { field, value, .. } => of(format!("pool.{field}"), Some(value)),
        Config { name, value, .. } => of(name.clone(), value.as_deref()),
        Caps { .. } => Some(Hazard::LoosenSecurity),
        Unblock { .. } => Some(Hazard::Unfence),
        ArchiveCrash(_) | CreateSubvolumeGroup { .. } => Some(Hazard::Irreversible),
        Application { .. } | MarkIn(_) | Joinable(_) | FailMgr => None,
    }
}
