//! The harm that a command can do. A printed command that has a hazard is commented out, and a plan of `fix` must be accepted.

mod safeguards;

use serde_json::Value;

pub use self::safeguards::{Safeguard, of_field};
use crate::lang::Text;
use crate::operation::{CephChange, Edit, Operation, Target};
use crate::say;

/// From the worst to the mildest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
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

/// A value that a command would replace.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Replaced<'o> {
    Field(&'o Target, &'o [String]),
    Ceph(&'o CephChange),
    /// The pod template that a rollback restores. It is known only if that is safe.
    Template(&'o Target),
}

/// Looks up a current value: null if it is not set, `None` if it is not known.
pub type Current<'c> = &'c dyn Fn(Replaced<'_>) -> Option<Value>;

/// The worst hazard of a command that changes something.
pub(crate) fn of_command(operations: &[Operation], current: Current<'_>) -> Option<Hazard> {
    match operations {
        [] => Some(Hazard::Unlisted),
        _ => operations.iter().filter_map(|it| of_operation(it, current)).min(),
    }
}

fn of_operation(operation: &Operation, current: Current<'_>) -> Option<Hazard> {
    let of_edit = |target: &Target, edit: &Edit| {
        let fields = edit.fields().into_iter();
        fields.filter_map(|(path, new)| of_field(&path, current(Replaced::Field(target, &path)).as_ref(), new)).min()
    };
    match operation {
        Operation::Ceph(change) => of_ceph(change, current(Replaced::Ceph(change)).as_ref()),
        Operation::Edit(target, Edit::Scale(0)) => is_daemon(&target.name).then_some(Hazard::LowerRedundancy),
        Operation::Edit(_, Edit::Untaint { key, .. }) => key.ends_with("/out-of-service").then_some(Hazard::Unfence),
        Operation::Edit(target, Edit::Container { patch, .. }) if patch.get("image").is_some() => {
            is_daemon(&target.name).then_some(Hazard::Downgrade)
        }
        Operation::Edit(target, edit) => of_edit(target, edit),
        Operation::Recreate(target, patch) => of_edit(target, &Edit::Merge(patch.clone())),
        Operation::RollBack(target) => {
            (is_daemon(&target.name) && current(Replaced::Template(target)).is_none()).then_some(Hazard::Downgrade)
        }
        Operation::Create(_, object) => object.get("roleRef").map(|_| Hazard::LoosenSecurity),
        Operation::Restart(_) => None,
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
    match change {
        Flag { set, flag, .. } => (*set && flag.split(',').any(|it| BLOCKING.contains(&it))).then_some(Hazard::StopIo),
        Ratio { name, value } => of(format!("{name}_ratio"), Some(value)),
        Pool { field, value, .. } => of(format!("pool.{field}"), Some(value)),
        Config { name, value, .. } => of(name.clone(), value.as_deref()),
        Caps { .. } => Some(Hazard::LoosenSecurity),
        Unblock { .. } => Some(Hazard::Unfence),
        ArchiveCrash(_) | CreateSubvolumeGroup { .. } => Some(Hazard::Irreversible),
        Quota { .. } | Application { .. } | MarkIn(_) | Joinable(_) | FailMgr => None,
    }
}

#[cfg(test)]
mod tests {
    use super::Hazard::*;
    use crate::shell::Command;

    #[test]
    fn hazard_depends_on_the_direction() {
        let patch = |json: &str| format!("kubectl -n a patch cephcluster c --type merge -p '{{\"spec\":{json}}}'");
        for (command, current, hazard) in [
            ("ceph osd pool set p size 2".to_owned(), "3", Some(LowerRedundancy)),
            ("ceph osd pool set p size 3".to_owned(), "2", None),
            ("ceph osd pool set p target_size_bytes 0".to_owned(), "2", None),
            ("ceph osd set-full-ratio 0.97".to_owned(), "0.95", Some(FillOsds)),
            ("ceph osd set-full-ratio 0.95".to_owned(), "0.1", None),
            ("ceph config set global auth_client_required none".to_owned(), "cephx", Some(LoosenSecurity)),
            ("ceph config set global auth_client_required cephx".to_owned(), "none", None),
            ("ceph config rm global ms_cluster_mode".to_owned(), "secure", Some(LoosenSecurity)),
            (patch(r#"{"mon":{"allowMultiplePerNode":true}}"#), "false", Some(LowerRedundancy)),
            (patch(r#"{"mon":{"allowMultiplePerNode":false}}"#), "true", None),
            (patch(r#"{"cleanupPolicy":{"confirmation":""}}"#), "yes-really-destroy-data", None),
        ] {
            let compared = Command::changes(&command).compared_with(&|_| Some(current.into()));
            assert_eq!(compared.hazard(), hazard, "{command}");
        }
    }

    #[test]
    fn write_that_is_not_understood_is_a_comment() {
        for command in ["kubectl -n a scale deployment -l app=rook-ceph-osd --replicas=0", "ceph balancer mode upmap"] {
            assert_eq!(Command::changes(command).line(), format!("# this is not known to be safe: {command}"));
        }
    }
}
