//! Printed commands in shell syntax: their declarations, argument quoting, and pointing `kubectl` at the right cluster.

use std::fmt;
use std::sync::LazyLock;

use regex::Regex;

pub use crate::action::command::{
    Command, Effect, Install, Platform, Purpose, Recorded, RunsOn, as_pasted, lines, lines_in,
};
pub use crate::quoting::quoted;

/// The flags by which kubectl finds the cluster, each after a space; nothing where kubectl finds it without.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Aim(Vec<Flag>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Flag {
    name: String,
    /// In shell syntax.
    value: Option<String>,
}

impl fmt::Display for Aim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.flags_of("kubectl"))
    }
}

/// The programs that reach a cluster through a kubeconfig, and their commands that do. Any other word after them is prose.
const PROGRAMS: [(&str, &str); 5] = [
    ("kubectl", KUBECTL),
    ("oc", KUBECTL),
    ("helm", "diff get history install list mapkubeapis rollback status test uninstall upgrade"),
    ("flux", "diff get reconcile resume suspend"),
    ("calicoctl", "apply datastore delete get ipam"),
];
const KUBECTL: &str = "adm annotate api-resources api-versions apply attach auth autoscale certificate cluster-info config \
    cordon cp create debug delete describe diff drain edit events exec expose get ko label logs patch port-forward proxy \
    replace rollout run scale set taint top uncordon version wait";
/// Plugins that take kubectl's flags. kubectl finds one only by the word that follows it at once.
const PLUGINS: [&str; 2] = ["rookdoctor", "rook-ceph"];
/// The commands and flags of this program that read no cluster.
const OFFLINE: &str = "checks completion examples explain schema serve suppress --alone --bundle --example";
/// Helm has no flag for basic authentication: its own `--username` and `--password` go to a chart repository.
const HELM_FLAGS: [(&str, &str); 10] = [
    ("--as", "--kube-as-user"),
    ("--as-group", "--kube-as-group"),
    ("--certificate-authority", "--kube-ca-file"),
    ("--context", "--kube-context"),
    ("--insecure-skip-tls-verify", "--kube-insecure-skip-tls-verify"),
    ("--password", "--kube-password"),
    ("--server", "--kube-apiserver"),
    ("--tls-server-name", "--kube-tls-server-name"),
    ("--token", "--kube-token"),
    ("--username", "--kube-username"),
];

/// `kubectl create rolebinding`, whose own `--user` would get the role.
const BINDING: &str = "binding";

/// A program's name, or JSON in quotes, which is data.
static PROGRAM: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let names = PROGRAMS.map(|(name, _)| name).join("|");
    Regex::new(&format!(r#"'\[?\{{"(?:[^'\n]|'\\'')*'|(?:^|\x1b\[[0-9;]*m|[^A-Za-z0-9_./=-])({names})"#)).ok()
});
/// The next word, also on the next line of a wrapped and painted paragraph.
static WORD: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r"^[ \n\x1b](?:\[[0-9;]*m|[ \n\x1b│])*([a-z-][A-Za-z=-]*)").ok());

impl Aim {
    pub const NONE: Self = Self(Vec::new());

    /// Of flags and their values.
    pub fn new<'a>(flags: impl IntoIterator<Item = (&'a str, String)>) -> Self {
        Self(flags.into_iter().map(|(name, value)| Flag { name: name.into(), value: Some(quoted(&value)) }).collect())
    }

    /// Adds a flag that has no value.
    pub fn add_switch(&mut self, name: &str) {
        self.0.push(Flag { name: name.into(), value: None });
    }

    /// Adds a flag whose value must not be printed. The shell takes it from this variable, and fails if that is not set.
    pub fn add_secret(&mut self, name: &str, variable: &str) {
        self.0.push(Flag { name: name.into(), value: Some(format!("\"${{{variable}:?}}\"")) });
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The same for a text that is escaped already, such as HTML.
    pub fn escaped(&self, escape: impl Fn(&str) -> String) -> Self {
        Self(self.0.iter().map(|it| Flag { name: it.name.clone(), value: it.value.as_deref().map(&escape) }).collect())
    }

    /// Inserts these flags into every command in the text that lacks them. A program fails on a flag that it does not have,
    /// which is better than changing the wrong cluster.
    pub fn aimed(&self, text: &str) -> String {
        let Some(programs) = (!self.is_empty()).then(|| PROGRAM.as_ref()).flatten() else { return text.to_owned() };
        let (mut aimed, mut end) = (String::with_capacity(text.len()), 0);
        for program in programs.captures_iter(text).filter_map(|it| it.get(1)) {
            if let Some(at) = self.place(program.as_str(), &text[program.end()..]) {
                let command = text[program.end()..].split(['\n', '&', '|']).next().unwrap_or_default();
                let binds = ["create rolebinding", "create clusterrolebinding"].iter().any(|it| command.contains(it));
                aimed.extend([
                    &text[end..program.end() + at],
                    &self.flags_of(if binds { BINDING } else { program.as_str() }),
                ]);
                end = program.end() + at;
            }
        }
        aimed + &text[end..]
    }

    /// Where the flags belong in the text that follows a program's name.
    fn place(&self, program: &str, rest: &str) -> Option<usize> {
        let is_in = |list: &str, word: &str| list.split(' ').any(|it| it == word);
        let is_aimed = |word: &str| {
            self.0.iter().map(|it| it.name.as_str()).chain(["--context"]).any(|it| flag_of(program, it) == word)
        };
        let (word, end) = next_word(rest)?;
        if program == "kubectl" && PLUGINS.contains(&word) {
            let next = next_word(&rest[end..]).map_or("", |(it, _)| it);
            let mut flags = rest[end..].split(['\n', '`', ';', '|', '<']).take(1).flat_map(|it| it.split(' '));
            let is_offline = is_in(OFFLINE, next) || flags.any(|it| it.starts_with("--") && is_in(OFFLINE, it));
            return (!is_aimed(next) && !is_offline).then_some(end);
        }
        let is_command = PROGRAMS.iter().any(|(name, commands)| *name == program && is_in(commands, word));
        (is_command || (word.len() > 1 && word.starts_with('-') && !is_aimed(word))).then_some(0)
    }

    fn flags_of(&self, program: &str) -> String {
        let words = self.0.iter().flat_map(|it| [Some(flag_of(program, &it.name)), it.value.as_deref()]).flatten();
        words.flat_map(|word| [" ", word]).collect()
    }
}

/// The word, and where it ends.
fn next_word(text: &str) -> Option<(&str, usize)> {
    let word = WORD.as_ref()?.captures(text)?.get(1)?;
    Some((word.as_str(), word.end()))
}

/// A program's name for a flag of kubectl.
fn flag_of<'f>(program: &str, flag: &'f str) -> &'f str {
    if program == BINDING && flag == "--user" {
        return "--kubeconfig-user";
    }
    HELM_FLAGS.iter().find(|(name, _)| program == "helm" && *name == flag).map_or(flag, |(_, own)| own)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_quoted_for_the_shell() {
        assert_eq!(quoted("kube-rbd.1"), "kube-rbd.1");
        assert_eq!(quoted("a b'; rm"), r"'a b'\''; rm'");
    }

    #[test]
    fn every_command_reaches_the_named_cluster() {
        let aim = Aim::new([("--kubeconfig", "/home/me/my config".into()), ("--context", "prod".into())]);
        let flags = "--kubeconfig '/home/me/my config' --context prod";
        for (text, told) in [
            ("kubectl get pods", format!("kubectl {flags} get pods")),
            (
                "for p in $(kubectl get pods -o name); do kubectl delete $p; done",
                format!("for p in $(kubectl {flags} get pods -o name); do kubectl {flags} delete $p; done"),
            ),
            ("echo '{}' | kubectl create -f -", format!("echo '{{}}' | kubectl {flags} create -f -")),
            ("# later:\nkubectl get nodes", format!("# later:\nkubectl {flags} get nodes")),
            ("kubectl rookdoctor fix OVN007", format!("kubectl rookdoctor {flags} fix OVN007")),
            ("kubectl rook-ceph -n a restore-deleted", format!("kubectl rook-ceph {flags} -n a restore-deleted")),
            ("helm upgrade a", "helm --kubeconfig '/home/me/my config' --kube-context prod upgrade a".into()),
            ("flux -n a reconcile hr a", format!("flux {flags} -n a reconcile hr a")),
            ("run `kubectl rookdoctor`", format!("run `kubectl rookdoctor {flags}`")),
            ("\x1b[36mkubectl\x1b[0m\n  \x1b[36mget pv", format!("\x1b[36mkubectl {flags}\x1b[0m\n  \x1b[36mget pv")),
            ("运行kubectl get pv", format!("运行kubectl {flags} get pv")),
            ("see what kubectl reports", "see what kubectl reports".into()),
            ("kubectl rookdoctor explain MON001", "kubectl rookdoctor explain MON001".into()),
            ("kubectl rookdoctor diagnose --example a", "kubectl rookdoctor diagnose --example a".into()),
            (
                r#"kubectl patch job a -p '{"args":["kubectl get pv"]}'"#,
                format!(r#"kubectl {flags} patch job a -p '{{"args":["kubectl get pv"]}}'"#),
            ),
            ("echo owner=helm name=a", "echo owner=helm name=a".into()),
            ("/usr/bin/old-kubectl get pods", "/usr/bin/old-kubectl get pods".into()),
            (r#"{"kubectl.kubernetes.io/restartedAt":""}"#, r#"{"kubectl.kubernetes.io/restartedAt":""}"#.into()),
        ] {
            assert_eq!(aim.aimed(text), told);
            assert_eq!(aim.aimed(&told), told);
            assert_eq!(Aim::default().aimed(text), text);
        }
    }

    #[test]
    fn flag_with_another_meaning_makes_the_command_fail() {
        let aim = Aim::new([("--user", "ann".to_owned()), ("--username", "bob".to_owned())]);
        assert_eq!(
            aim.aimed("kubectl create rolebinding a"),
            "kubectl --kubeconfig-user ann --username bob create rolebinding a"
        );
        assert_eq!(aim.aimed("helm upgrade a"), "helm --user ann --kube-username bob upgrade a");
    }
}
