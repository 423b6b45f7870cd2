//! Printed commands in shell syntax: their declarations, argument quoting, and pointing `kubectl` at the right cluster.

use std::fmt;

pub use crate::action::command::{
    Command, Effect, Install, Platform, Purpose, Recorded, RunsOn, as_pasted, lines, lines_in,
};
pub use crate::quoting::quoted;

/// The flags by which kubectl finds the cluster, each after a space; nothing where kubectl finds it without.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Aim(String);

impl fmt::Display for Aim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Aim {
    /// Of flags and their values.
    pub fn new<'a>(flags: impl IntoIterator<Item = (&'a str, String)>) -> Self {
        Self(flags.into_iter().map(|(flag, value)| format!(" {flag} {}", quoted(&value))).collect())
    }

    /// Inserts these flags after every `kubectl` and `helm` that a shell would run. Helm fails on a flag it lacks, which is
    /// better than changing the wrong cluster.
    pub fn aimed(&self, text: &str) -> String {
        if self.0.is_empty() {
            return text.to_owned();
        }
        let told = with_flags(text, "kubectl", &self.0);
        with_flags(&told, "helm", &self.0.replace(" --context ", " --kube-context "))
    }
}

/// Plugins that take kubectl's flags. kubectl finds one only by the word that follows it at once.
const PLUGINS: &[&str] = &[" rookdoctor", " rook-ceph"];

fn with_flags(text: &str, program: &str, flags: &str) -> String {
    let mut told = String::with_capacity(text.len() + 2 * flags.len());
    let mut rest = text;
    while let Some(at) = rest.find(&format!("{program} ")) {
        let (before, after) = rest.split_at(at + program.len());
        let begins = rest[..at].chars().next_back().or_else(|| told.chars().next_back());
        told.push_str(before);
        rest = after;
        if begins.is_some_and(|before| before.is_alphanumeric() || "-_./=".contains(before)) {
            continue;
        }
        if let Some(plugin) = PLUGINS.iter().find(|plugin| rest.starts_with(**plugin)) {
            told.push_str(plugin);
            rest = &rest[plugin.len()..];
        }
        told.push_str(flags);
    }
    told + rest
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
            ("echo owner=helm name=a", "echo owner=helm name=a".into()),
            ("/usr/bin/old-kubectl get pods", "/usr/bin/old-kubectl get pods".into()),
            (r#"{"kubectl.kubernetes.io/restartedAt":""}"#, r#"{"kubectl.kubernetes.io/restartedAt":""}"#.into()),
        ] {
            assert_eq!(aim.aimed(text), told);
            assert_eq!(Aim::default().aimed(text), text);
        }
    }
}
