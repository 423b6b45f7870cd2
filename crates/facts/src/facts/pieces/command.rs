//! The command that a reporter typed after a prompt. It identifies the output that follows, its namespace, and whether it
//! is complete.

use crate::facts::{Kind, kinds};
use crate::signs::Signs;

/// A command line that was understood.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Command {
    pub asked: PastedCommand,
    /// `-n`
    pub ns: Option<String>,
    /// `-A`
    pub is_everywhere: bool,
    /// Nothing chooses among what there is: no name, no selector, no `grep`.
    pub is_whole: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum PastedCommand {
    /// `kubectl get`, the kinds that are known.
    Get(Vec<Kind>),
    Describe(Option<Kind>),
    Logs {
        /// `deploy/rook-ceph-operator` or the name of a pod.
        of: String,
        container: String,
        previous: bool,
    },
    /// Arguments after `ceph`, without flags.
    Ceph(String),
    #[default]
    Other,
}

const PROGRAMS: [&str; 6] = ["kubectl", "oc", "k", "kubecolor", "ceph", "kubectl.exe"];
const VERBS: [&str; 12] =
    ["get", "describe", "logs", "log", "exec", "rsh", "rook-ceph", "top", "apply", "delete", "edit", "rollout"];
/// Prefixes allowed between a prompt and the program.
const BEFORE: [&str; 4] = ["sudo", "time", "watch", "oc"];
/// Programs that only show their input.
const SHOWS: [&str; 4] = ["less", "more", "cat", "tee"];
/// Flags that take the next word.
const VALUED: [&str; 18] = [
    "-n",
    "--namespace",
    "-l",
    "--selector",
    "--field-selector",
    "-o",
    "--output",
    "-c",
    "--container",
    "--context",
    "--kubeconfig",
    "--tail",
    "--since",
    "--since-time",
    "--sort-by",
    "-L",
    "--operator-namespace",
    "--cluster",
];
/// Words that follow `ceph` in commands that print something about a cluster.
const OF_CEPH: [&str; 22] = [
    "status",
    "health",
    "detail",
    "osd",
    "tree",
    "df",
    "versions",
    "mon",
    "dump",
    "quorum_status",
    "fs",
    "pool",
    "ls",
    "metadata",
    "crash",
    "time-sync-status",
    "crush",
    "rule",
    "mgr",
    "pg",
    "stat",
    "module",
];

impl Command {
    /// The command of a line, if it is one: behind a prompt, or alone.
    pub fn of(line: &str) -> Option<Self> {
        // Most lines of a long text have no program.
        static SIGNS: Signs = Signs::new(&["kube", "ceph", "oc", "k "]);
        SIGNS.are_in(line).then_some(())?;
        let line = line.trim().trim_matches('`').trim_end_matches(':').trim();
        let (line, is_marked) = line.strip_prefix('$').map_or((line, false), |rest| (rest.trim_start(), true));
        let words: Vec<&str> = line.split_whitespace().collect();
        let is_program = |word: &&str| PROGRAMS.contains(&word.rsplit('/').next().unwrap_or(word));
        let at = words.iter().position(is_program)?;
        let (before, rest) = words.split_at(at);
        let prompts = before.iter().rposition(|word| is_prompt(word));
        let typed = &before[prompts.map_or(0, |at| at + 1)..];
        let is_typed = typed.iter().all(|word| BEFORE.contains(word) || word.contains('='));
        // Some shells put the directory behind the mark.
        let is_fancy = before.first().is_some_and(|word| ["➜", "❯", "λ"].contains(word));
        if !is_typed && !is_fancy {
            return None;
        }
        let command = Self::parse(rest)?;
        (is_marked || prompts.is_some() || is_fancy || reads_like_one(rest)).then_some(command)
    }

    /// The first command in backquotes within a sentence: what is named there comes next.
    pub fn named_in(line: &str) -> Option<Self> {
        line.split('`').skip(1).step_by(2).find_map(Self::of)
    }

    fn parse(words: &[&str]) -> Option<Self> {
        let (program, rest) = words.split_first()?;
        let end = rest.iter().position(|word| word.starts_with('|') || *word == "&&" || *word == ";");
        let (rest, after) = rest.split_at(end.unwrap_or(rest.len()));
        let is_shown = after.split(|word| *word == "|").filter_map(|part| part.first());
        let is_whole = is_shown.into_iter().all(|tool| SHOWS.contains(tool));
        let command = if program.ends_with("ceph") { Self::ceph(rest) } else { Self::kubectl(rest)? };
        Some(Self { is_whole: command.is_whole && is_whole, ..command })
    }

    fn ceph(words: &[&str]) -> Self {
        let is_short = words.contains(&"-s");
        let flags = |word: &&&str| !word.starts_with('-') && !["json", "json-pretty", "plain"].contains(*word);
        let words: Vec<&str> = words.iter().filter(flags).copied().collect();
        let words = if is_short { "status".to_owned() } else { words.join(" ") };
        Self { asked: PastedCommand::Ceph(words), is_whole: true, ..Self::default() }
    }

    fn kubectl(words: &[&str]) -> Option<Self> {
        let (mut plain, mut command) = (Vec::new(), Self { is_whole: true, ..Self::default() });
        let (mut container, mut previous) = (String::new(), false);
        let mut rest = words.iter().copied();
        let mut inner = None;
        while let Some(word) = rest.next() {
            let (flag, value) = match word.split_once('=') {
                Some((flag, value)) if word.starts_with('-') => (flag, Some(value)),
                _ if VALUED.contains(&word) => (word, rest.next()),
                _ => (word, None),
            };
            match flag {
                "--" => {
                    inner = Some(rest.by_ref().collect::<Vec<_>>());
                }
                "-n" | "--namespace" => command.ns = value.map(str::to_owned),
                "-A" | "--all-namespaces" => command.is_everywhere = true,
                "-l" | "--selector" | "--field-selector" => command.is_whole = false,
                "-c" | "--container" => container = value.unwrap_or_default().to_owned(),
                "-p" | "--previous" => previous = true,
                _ if flag.starts_with("-n") && flag.len() > 2 && !flag.starts_with("--") => {
                    command.ns = Some(flag[2..].to_owned());
                }
                _ if flag.starts_with('-') || flag.starts_with('>') => {}
                // Ceph's own command may follow without a `--`.
                "ceph" if plain.first().is_some_and(|verb| ["exec", "rsh", "rook-ceph"].contains(verb)) => {
                    inner = Some(std::iter::once("ceph").chain(rest.by_ref()).collect());
                }
                _ => plain.push(flag),
            }
        }
        let (verb, names) = plain.split_first()?;
        VERBS.contains(verb).then_some(())?;
        let of = names.first().copied().unwrap_or_default();
        command.asked = match (*verb, inner) {
            (_, Some(inner)) => {
                let at = inner.iter().position(|word| *word == "ceph");
                at.map_or(PastedCommand::Other, |at| Self::ceph(&inner[at + 1..]).asked)
            }
            ("get", _) => {
                command.is_whole &= names.len() == 1 && !of.contains('/');
                PastedCommand::Get(of.split(',').flat_map(kinds_of).collect())
            }
            ("describe", _) => PastedCommand::Describe(kinds_of(of.split('/').next().unwrap_or(of)).first().copied()),
            ("logs" | "log", _) => {
                let container =
                    if container.is_empty() { names.get(1).copied().unwrap_or_default() } else { &container };
                PastedCommand::Logs { of: of.to_owned(), container: container.to_owned(), previous }
            }
            _ => PastedCommand::Other,
        };
        Some(command)
    }

    /// The queried kind, if there is only one.
    pub fn kind(&self) -> Option<Kind> {
        match &self.asked {
            PastedCommand::Get(kinds) => kinds.first().copied().filter(|_| kinds.len() == 1),
            PastedCommand::Describe(kind) => *kind,
            _ => None,
        }
    }

    /// Whether all objects of this kind were queried, in its namespace or in all.
    pub fn lists(&self, kind: Kind) -> bool {
        self.is_whole && matches!(&self.asked, PastedCommand::Get(kinds) if kinds.contains(&kind))
    }
}

/// `$`, `#`, `~]#`, `host:~$`, `C:\>`
fn is_prompt(word: &str) -> bool {
    word.ends_with(['$', '#', '>', '%', '❯', '➜'])
}

/// Whether text without a prompt is a command rather than the start of a sentence.
fn reads_like_one(words: &[&str]) -> bool {
    let Some((program, rest)) = words.split_first() else { return false };
    let end = rest.iter().position(|word| *word == "|").unwrap_or(rest.len());
    let plain: Vec<&&str> = rest[..end].iter().filter(|word| !word.starts_with('-')).collect();
    if program.ends_with("ceph") {
        let known = |word: &&&str| OF_CEPH.contains(*word) || word.starts_with("json");
        return !rest.is_empty() && plain.iter().all(known);
    }
    plain.len() <= 6 && !words.last().is_some_and(|word| word.ends_with(['.', ',', '?', '!']))
}

/// The kinds that a word of `kubectl get` means; none of those that nothing is read of.
fn kinds_of(word: &str) -> Vec<Kind> {
    let word = word.to_lowercase();
    let short: &[(&str, &[Kind])] = &[
        ("all", &[kinds::POD, kinds::DEPLOYMENT, kinds::DAEMON_SET, kinds::REPLICA_SET, kinds::JOB, kinds::SERVICE]),
        ("po", &[kinds::POD]),
        ("no", &[kinds::NODE]),
        ("ns", &[kinds::NAMESPACE]),
        ("ev", &[kinds::EVENT]),
        ("cm", &[kinds::CONFIG_MAP]),
        ("svc", &[kinds::SERVICE]),
        ("pv", &[kinds::PERSISTENT_VOLUME]),
        ("pvc", &[kinds::CLAIM]),
        ("deploy", &[kinds::DEPLOYMENT]),
        ("ds", &[kinds::DAEMON_SET]),
        ("rs", &[kinds::REPLICA_SET]),
        ("sc", &[kinds::STORAGE_CLASS]),
        ("pdb", &[kinds::DISRUPTION_BUDGET]),
        ("netpol", &[kinds::NETWORK_POLICY]),
        ("crd", &[kinds::DEFINITION]),
        ("crds", &[kinds::DEFINITION]),
        ("net-attach-def", &[kinds::NETWORK_ATTACHMENT]),
        ("nad", &[kinds::NETWORK_ATTACHMENT]),
    ];
    if let Some((_, kinds)) = short.iter().find(|(name, _)| *name == word) {
        return kinds.to_vec();
    }
    let is_it = |kind: &&Kind| {
        let name = word.split('.').next().unwrap_or(&word);
        (name == kind.plural || name == kind.kind.to_lowercase())
            && word
                .split_once('.')
                .is_none_or(|(_, group)| kind.group.starts_with(group) || group.ends_with(kind.group))
    };
    kinds::ALL.iter().filter(is_it).take(1).copied().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn get(kind: Kind, ns: Option<&str>, is_whole: bool) -> Command {
        Command { asked: PastedCommand::Get(vec![kind]), ns: ns.map(str::to_owned), is_whole, is_everywhere: false }
    }

    fn ceph(words: &str, ns: Option<&str>) -> Command {
        Command {
            asked: PastedCommand::Ceph(words.into()),
            ns: ns.map(str::to_owned),
            is_whole: true,
            is_everywhere: false,
        }
    }

    #[test]
    fn commands_are_found_behind_any_prompt() {
        let rook = Some("rook-ceph");
        for (line, command) in [
            ("$ kubectl -n rook-ceph get pods", get(kinds::POD, rook, true)),
            ("[root@x ~]# kubectl get po -n rook-ceph -o wide", get(kinds::POD, rook, true)),
            ("user@host:~/rook$ kubectl get pods --namespace=rook-ceph | grep osd", get(kinds::POD, rook, false)),
            ("➜  ~ kubectl get pod -nrook-ceph rook-ceph-mon-a-1-2 -o yaml", get(kinds::POD, rook, false)),
            ("PS C:\\> kubectl get nodes", get(kinds::NODE, None, true)),
            ("kubectl get cephcluster -n rook-ceph -oyaml", get(kinds::CEPH_CLUSTER, rook, true)),
            ("# oc get pods -l app=rook-ceph-osd -n rook-ceph | less", get(kinds::POD, rook, false)),
            ("bash-5.1$ ceph status", ceph("status", None)),
            ("sh-5.1$ ceph -s -f json-pretty", ceph("status", None)),
            ("ceph health detail", ceph("health detail", None)),
            ("$ kubectl -n rook-ceph exec -it deploy/rook-ceph-tools -- ceph osd tree", ceph("osd tree", rook)),
            ("$ kubectl rook-ceph ceph osd df", ceph("osd df", None)),
        ] {
            assert_eq!(Command::of(line), Some(command), "{line}");
        }
        let logs = Command::of("$ kubectl logs -n rook-ceph deploy/rook-ceph-operator --previous --tail=100").unwrap();
        let of = "deploy/rook-ceph-operator".to_owned();
        assert_eq!(logs.asked, PastedCommand::Logs { of, container: String::new(), previous: true });
    }

    #[test]
    fn sentences_are_no_commands() {
        for line in [
            "ceph status shows that one OSD is down",
            "I ran kubectl get pods and saw this",
            "The output of ceph osd tree is below",
            "kubectl is of version 1.31",
            "# Ceph status",
            "",
        ] {
            assert_eq!(Command::of(line), None, "{line}");
        }
        assert_eq!(Command::named_in("Output of `ceph -s`:"), Some(ceph("status", None)));
    }
}
