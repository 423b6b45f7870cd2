//! The mounts of Ceph volumes on a node, and how each answers statfs. No file on a volume is opened.

use crate::facts::inspect::node::Space;
use crate::facts::inspect::{compact, script};

pub(super) fn script() -> String {
    format!("fuse='{}'\n{}", compact(include_str!("fuse_requests.py")), compact(include_str!("mounts.sh")))
}

/// A volume as one pod has it mounted.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Mount {
    pub pod_uid: String,
    /// The name of the PersistentVolume.
    pub volume: String,
    pub is_read_only: bool,
    pub state: MountState,
}

#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum MountState {
    Responds(Space),
    /// The error, as the C library words it.
    Fails(String),
    /// No answer within three seconds.
    Hangs,
    /// It answers, but its client has waited for this OSD for at least three seconds.
    WaitsForOsd(i64),
}

impl Mount {
    pub(in crate::facts) fn parse_all(output: &[u8]) -> Result<Vec<Self>, String> {
        let text = script::complete(output)?;
        let mount = |line: &str| {
            let ["mount", pod, volume, mode, client] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
            let prefix = format!("stat {pod} {volume} ");
            let state = match text.lines().find_map(|line| line.strip_prefix(&prefix)) {
                _ if mode == "failed" => MountState::Fails("Read-only file system".to_owned()),
                None => MountState::Hangs,
                // It was unmounted meanwhile.
                Some(answer) if answer.ends_with("No such file or directory") => return None,
                Some(answer) => Space::parse(&Vec::from_iter(answer.split(' ')))
                    .map_or(MountState::Fails(answer.rsplit(": ").next()?.to_owned()), MountState::Responds),
            };
            let stuck = format!("stuck {client} osd");
            let awaited = text.lines().find_map(|line| line.strip_prefix(&stuck)?.parse().ok());
            let state =
                awaited.filter(|_| matches!(state, MountState::Responds(_))).map_or(state, MountState::WaitsForOsd);
            Some(Self { pod_uid: pod.to_owned(), volume: volume.to_owned(), is_read_only: mode == "ro", state })
        };
        Ok(text.lines().filter_map(mount).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stuck_request_belongs_to_the_mount_of_its_client() {
        let output = b"stuck client12 osd3\nmount p a rw client1\nmount p b rw client12\nstat p a 1 1 1 0 0\nstat p b 1 1 1 0 0\nend";
        let states: Vec<MountState> = Mount::parse_all(output).unwrap().into_iter().map(|it| it.state).collect();
        assert!(matches!(states[..], [MountState::Responds(_), MountState::WaitsForOsd(3)]), "{states:?}");
    }

    #[test]
    fn a_stuck_request_does_not_hide_that_the_mount_hangs() {
        let mounts = Mount::parse_all(b"stuck a osd3\nmount p a rw a\nend").unwrap();
        assert!(matches!(mounts[0].state, MountState::Hangs));
    }

    #[test]
    fn each_mount_gets_its_own_answer() {
        let output = "mount p a rw -\nmount p b rw -\nmount p c rw -\nmount p d rw -\nstat p b stat: cannot read '/x': Permission denied\nstat p a 4096 10 5 0 0\nstat p d stat: '/y': No such file or directory\n";
        assert!(Mount::parse_all(output.as_bytes()).is_err());
        let states: Vec<MountState> =
            Mount::parse_all(format!("{output}end\n").as_bytes()).unwrap().into_iter().map(|it| it.state).collect();
        assert!(
            matches!(&states[..], [MountState::Responds(Space { available: 20480, inodes: 0, .. }), MountState::Fails(error), MountState::Hangs] if error == "Permission denied"),
            "{states:?}"
        );
    }
}
