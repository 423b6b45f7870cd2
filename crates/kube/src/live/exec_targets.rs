//! Where Ceph commands can run, and the command line that each place needs.

use crate::facts::Cluster;

/// `$@` is the command. The keyring of a monitor holds the administrator's key beside its own.
pub const IN_MON: &str =
    r#"unset CEPH_ARGS; exec "$@" -n client.admin -k /etc/ceph/keyring-store/keyring -m "$ROOK_CEPH_MON_HOST""#;
/// The user of an external cluster is the section of the operator's configuration. `$1` is its path.
const IN_OPERATOR_EXTERNAL: &str =
    r#"conf="$1"; shift; exec "$@" --conf="$conf" -n "$(sed -n 's/^\[\(client\..*\)\]$/\1/p' "$conf" | head -n 1)""#;
const IN_TOOLBOX_EXTERNAL: &str = r#"exec "$@" ${ROOK_CEPH_USERNAME:+-n "$ROOK_CEPH_USERNAME"}"#;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExecTarget {
    Toolbox,
    Operator,
    Mon,
    Mgr,
}

impl ExecTarget {
    pub const ALL: [Self; 4] = [Self::Toolbox, Self::Operator, Self::Mon, Self::Mgr];

    pub fn word(self) -> &'static str {
        match self {
            Self::Toolbox => "toolbox",
            Self::Operator => "operator",
            Self::Mon => "mon",
            Self::Mgr => "mgr",
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Self::Toolbox => "app in (rook-ceph-tools,rook-ceph-tools-operator-image)",
            Self::Operator => "app=rook-ceph-operator",
            Self::Mon => "app=rook-ceph-mon",
            Self::Mgr => "app=rook-ceph-mgr",
        }
    }

    pub fn namespace(self, cluster: &Cluster) -> &str {
        if self == Self::Operator { &cluster.operator_ns } else { &cluster.ns }
    }

    pub fn container(self, pod: &str) -> &'static str {
        match self {
            Self::Toolbox if pod.starts_with("rook-ceph-tools-operator-image") => "rook-ceph-tools-operator-image",
            Self::Toolbox => "rook-ceph-tools",
            Self::Operator => "rook-ceph-operator",
            Self::Mon => "mon",
            Self::Mgr => "cmd-proxy",
        }
    }

    /// The full command line: `ceph` and its flags, in any wrapper that this rung needs.
    pub fn command(self, cluster: &Cluster, ceph: Vec<String>) -> Vec<String> {
        let conf = format!("/var/lib/rook/{0}/{0}.config", cluster.ns);
        let shell = |script: &str, argument: Option<String>| {
            let shell = ["sh", "-c", script, "ceph"].map(str::to_owned).into_iter();
            shell.chain(argument).chain(ceph.iter().cloned()).collect()
        };
        match (self, cluster.external) {
            (Self::Toolbox, false) | (Self::Mgr, _) => ceph,
            (Self::Toolbox, true) => shell(IN_TOOLBOX_EXTERNAL, None),
            (Self::Operator, false) => ceph.into_iter().chain([format!("--conf={conf}")]).collect(),
            (Self::Operator, true) => shell(IN_OPERATOR_EXTERNAL, Some(conf)),
            (Self::Mon, _) => shell(IN_MON, None),
        }
    }
}

pub(super) const TIMEOUT: &str = "timeout";

/// `timeout 20 ceph osd tree --connect-timeout 10 --format json`: with no active mgr, or no quorum, a command
/// without limits hangs in the container forever.
pub(super) fn ceph(words: &[&str], form: &str, connect: u32, limit: u32) -> Vec<String> {
    let (connect, limit) = (connect.to_string(), limit.to_string());
    let ends = ["--connect-timeout", &connect, "--format", form];
    [&[TIMEOUT, &limit, "ceph"], words, &ends].concat().into_iter().map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::super::ceph_exec::JSON;
    use super::*;

    fn cluster(external: bool) -> Cluster {
        Cluster { ns: "rook".into(), name: "rook".into(), operator_ns: "op".into(), external, without_rook: false }
    }

    #[test]
    fn each_rung_has_its_command_line() {
        let line =
            |target: ExecTarget, external| target.command(&cluster(external), ceph(&["osd", "tree"], JSON, 10, 20));
        let plain = "timeout 20 ceph osd tree --connect-timeout 10 --format json";
        assert_eq!(line(ExecTarget::Toolbox, false).join(" "), plain);
        assert_eq!(
            line(ExecTarget::Operator, false).join(" "),
            format!("{plain} --conf=/var/lib/rook/rook/rook.config")
        );
        let mon = line(ExecTarget::Mon, false);
        assert_eq!(&mon[..4], ["sh", "-c", IN_MON, "ceph"]);
        assert_eq!(mon[4..].join(" "), plain);
        assert_eq!(line(ExecTarget::Operator, true)[4..6], ["/var/lib/rook/rook/rook.config", "timeout"]);
    }
}
