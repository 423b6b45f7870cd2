//! Whether a remedy does something or only sends to look.

use crate::check::Remedy;
use crate::facts::{CephCommand, kinds};

/// Words of a command, at the place of its verb, that change nothing.
const LOOKS: &[&str] = &[
    "get",
    "describe",
    "logs",
    "top",
    "events",
    "explain",
    "api-resources",
    "version",
    "status",
    "history",
    "can-i",
    "cluster-info",
    "config",
    "wait",
];
const OF_CEPH: &[&str] = &[
    "-s",
    "status",
    "health",
    "df",
    "tree",
    "ls",
    "dump",
    "detail",
    "get",
    "stat",
    "info",
    "show",
    "versions",
    "perf",
    "last",
    "list",
    "time-sync-status",
    "quorum_status",
    "ps",
    "metadata",
    "blocked-by",
    "dump_stuck",
    "fsid",
    "list-inconsistent-obj",
    "ls-new",
    "ok-to-stop",
    "safe-to-destroy",
];
/// Words that make a command of Ceph act, whatever else it says: `health mute`, `config set`.
const ACTS_OF_CEPH: &[&str] = &["set", "mute", "unmute", "rm"];

/// The short names of kinds that are read.
const SHORT: &[&str] = &["cm", "crd", "deploy", "ds", "net-attach-def", "ns", "pdb", "pv", "pvc", "sc", "svc"];

/// Programs that only look, run in a pod or on a host.
const LOOKERS: &[&str] = &[
    "cat",
    "chronyc",
    "curl",
    "date",
    "df",
    "dig",
    "dmesg",
    "findmnt",
    "getent",
    "grep",
    "iostat",
    "ip",
    "journalctl",
    "ls",
    "lsblk",
    "nc",
    "nslookup",
    "ping",
    "ps",
    "ss",
    "stat",
    "timedatectl",
    "uname",
];

/// Whether every command of a remedy only looks; one without commands is only words.
pub fn only_looks(remedy: &Remedy) -> bool {
    remedy.commands.iter().all(|command| looks(command))
}

/// Whether a remedy has a command that acts, now or as a remark for later: `# when that is repaired: kubectl …`.
pub fn has_cure(remedy: &Remedy) -> bool {
    let later = |command: &str| Some(command.strip_prefix("# ")?.split_once(": ")?.1.to_owned());
    !only_looks(remedy) || remedy.commands.iter().filter_map(|command| later(command)).any(|command| !looks(&command))
}

/// Whether a command only shows what the program reads itself: logs, events, objects of the kinds that it knows, the answers of
/// Ceph that it asks for. To save a copy is no such look, and neither is to see whether a cure has worked.
pub fn shows_what_is_read(command: &str) -> bool {
    let (when, command) = command.strip_prefix("# ").and_then(|it| it.split_once(": ")).unwrap_or(("", command));
    if when.contains("has worked") || command.contains(" > ") || !looks(command) {
        return false;
    }
    let words = command.split(" | ").next().unwrap_or_default().split_whitespace();
    let words: Vec<&str> = words.take_while(|word| *word != "#").filter(|word| !word.starts_with("--conf=")).collect();
    if let Some(at) = words.iter().rposition(|word| *word == "ceph") {
        // Which crash to open, and which PG, the reader chooses from these lists.
        let is_list = |asked: &&CephCommand| ![CephCommand::CrashLs, CephCommand::PgDumpBrief].contains(asked);
        return CephCommand::ALL.iter().filter(is_list).any(|asked| asked.words() == &words[at + 1..]);
    }
    let is_read = |named: &str| {
        let named = named.split(['/', '.']).next().unwrap_or_default();
        SHORT.contains(&named) || kinds::ALL.iter().any(|it| it.plural == named || it.kind.eq_ignore_ascii_case(named))
    };
    match words[..] {
        ["kubectl", "-n", _, verb, what, ..] | ["kubectl", verb, what, ..] => {
            ["logs", "events"].contains(&verb) || (["get", "describe"].contains(&verb) && what.split(',').all(is_read))
        }
        _ => false,
    }
}

pub(super) fn looks(command: &str) -> bool {
    command.starts_with('#') || (command.split(" && ").all(looks_first) && !acts_on_output(command))
}

/// `… | kubectl apply -f -`, `… | xargs kubectl delete`
fn acts_on_output(command: &str) -> bool {
    let is_kubectl = |next: &&str| next.starts_with("kubectl ") || next.starts_with("xargs ");
    command
        .split(" | ")
        .skip(1)
        .filter(is_kubectl)
        .any(|next| !looks_first(&next[next.find("kubectl ").unwrap_or(0)..]))
}

fn looks_first(command: &str) -> bool {
    // What is only asked for an argument does not count.
    let words = command.split("$(").next().unwrap_or_default().split_whitespace();
    // Nor does a remark behind it.
    let words: Vec<&str> = words.take_while(|word| *word != "#").collect();
    if let Some(at) = words.iter().position(|word| ["ceph", "rbd", "rados", "radosgw-admin"].contains(word)) {
        return words[at..].iter().any(|word| OF_CEPH.contains(word))
            && !words[at..].iter().any(|word| ACTS_OF_CEPH.contains(word));
    }
    // `kubectl exec pod -- program`, or the program alone.
    let inner = words.iter().position(|word| *word == "--").map_or(&words[..], |at| &words[at + 1..]);
    match inner.first() {
        Some(program) if program.starts_with("ov") => inner
            .iter()
            .any(|word| ["show", "list", "get"].contains(word) || word.ends_with("/status") || word.ends_with("/show")),
        Some(program) if LOOKERS.contains(program) => {
            !inner.iter().any(|word| ["set", "add", "del", "makestep", "--rotate"].contains(word))
        }
        Some(&"kubectl" | &"helm") => words.iter().any(|word| LOOKS.contains(word)),
        Some(_) => false,
        None => true,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::say;

    #[test]
    fn a_remedy_that_acts_does_not_only_look() {
        for (commands, only) in [
            (&["kubectl -n a get pods", "kubectl -n a logs b"][..], true),
            (&["kubectl -n a exec deploy/rook-ceph-tools -- ceph osd tree"], true),
            (&["kubectl -n a exec deploy/rook-ceph-tools -- ceph osd unset noout"], false),
            (&["kubectl -n a get pods", "kubectl -n a delete pod b"], false),
            (&["kubectl -n a rollout restart deploy/b"], false),
            (&["kubectl -n a exec b -- ovn-appctl -t /run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound"], true),
            (&["kubectl -n a exec b -- ovn-appctl -t /run/ovn/ovnnb_db.ctl cluster/kick OVN_Northbound x"], false),
            (&["kubectl -n a exec b -- rm /run/x"], false),
            (&["lsblk -f /dev/sdb  # on a"], true),
            (&["kubectl -n a exec b -- ceph health mute X 1w"], false),
            (&["curl -sSf https://example.org/crds.yaml | kubectl apply -f -"], false),
            (&["kubectl get pods -o name | xargs kubectl describe | grep Node"], true),
            (&["# later: kubectl -n a delete pod b"], true),
            (&["kubectl scale deploy a --replicas=$(kubectl get nodes -o name | grep -c .)"], false),
            (&["chronyc makestep  # on a"], false),
            (&["kubectl -n a exec b -- ceph osd safe-to-destroy 1", "kubectl wait --for=delete pod/a"], true),
            (&["kubectl get cm a -o yaml > a.yaml && kubectl patch cm a -p '{}'"], false),
            (&["systemctl restart a  # see the status of ceph"], false),
            (&[], true),
        ] {
            let remedy = commands.iter().fold(Remedy::guided(say!("x")), |remedy, run| remedy.command(*run));
            assert_eq!(only_looks(&remedy), only, "{commands:?}");
        }
    }

    #[test]
    fn only_what_no_api_shows_is_left_to_the_reader() {
        for (command, is_read) in [
            ("kubectl -n a logs deploy/b --previous", true),
            ("# if it hangs: kubectl describe node a", true),
            ("kubectl get pv,storageclass -o yaml | grep pool", true),
            ("kubectl -n a exec deploy/rook-ceph-tools -- ceph osd tree", true),
            ("kubectl -n a exec deploy/rook-ceph-tools -- ceph pg 1.0 query", false),
            ("kubectl -n a get secret b", false),
            ("kubectl get storageclass a -o yaml > a.yaml", false),
            ("kubectl get pods -o name | xargs kubectl delete", false),
            ("# it has worked when they run: kubectl get pods", false),
            ("dmesg  # on a", false),
        ] {
            assert_eq!(shows_what_is_read(command), is_read, "{command}");
        }
    }

    #[test]
    fn a_cure_may_have_to_wait() {
        let later = |command: &str| Remedy::guided(say!("x")).later("when it is back", command);
        assert!(has_cure(&later("kubectl uncordon a")) && !has_cure(&later("kubectl get nodes")));
    }
}
