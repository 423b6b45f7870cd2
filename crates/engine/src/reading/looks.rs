//! Whether a remedy does something or only sends to look.

use crate::check::Remedy;
use crate::facts::{CephCommand, kinds};
use crate::shell::Command;

/// The short names of kinds that are read.
const SHORT: &[&str] = &["cm", "crd", "deploy", "ds", "net-attach-def", "ns", "pdb", "pv", "pvc", "sc", "svc"];

/// Whether a remedy changes nothing now: each step reads, or has a precondition.
pub fn only_looks(remedy: &Remedy) -> bool {
    !remedy.steps.iter().any(Command::acts_now)
}

/// Whether a remedy has a step that changes something, now or when its precondition holds.
pub fn has_cure(remedy: &Remedy) -> bool {
    !remedy.steps.iter().all(Command::only_reads)
}

/// For remedy tests: whether a line only shows what the program already reads, such as logs, events, objects of known
/// kinds, and the Ceph output it queries. Saving a copy or verifying a fix does not count.
pub fn shows_what_is_read(line: &str) -> bool {
    let (when, command) = line.strip_prefix("# ").and_then(|it| it.split_once(": ")).unwrap_or(("", line));
    let is_used_further = [" > ", " && ", "| kubectl ", "| xargs "].iter().any(|next| command.contains(next));
    if when.contains("has worked") || is_used_further {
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::say;

    #[test]
    fn the_declaration_decides_and_not_the_text() {
        for (step, expected) in [
            (Command::reads("kubectl delete pod a --dry-run=server"), (true, false)),
            (Command::changes("ceph auth caps a mon 'allow get'"), (false, true)),
            (Command::disrupts("systemctl restart a").on("w1"), (false, true)),
            (Command::changes("kubectl uncordon a").when("when it is back"), (true, true)),
            (Command::undeclared("kubectl get pods"), (false, true)),
        ] {
            let remedy = Remedy::guided(say!("x")).step(step);
            assert_eq!((only_looks(&remedy), has_cure(&remedy)), expected, "{:?}", remedy.steps);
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
}
