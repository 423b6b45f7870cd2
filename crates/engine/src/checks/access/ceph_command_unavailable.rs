use jiff::Timestamp;

use crate::action::CephShell;
use crate::activity::Replaced;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::age::ago;
use crate::cluster::ceph::health::refuses_key;
use crate::cluster::mon::{Quorum, existed, quorum};
use crate::facts::{Cluster, Facts, Gap, NO_WEBSOCKETS, Settled, Unknown, Why, optional};
use crate::say;
use crate::shell::{Command, Effect};
use crate::time;

check! {
    /// # What it finds
    /// Ceph cannot be queried from the toolbox, the operator, a mon or the mgr.
    ///
    /// # What it looks at
    /// Whether `ceph status` succeeded through any step of the fallback chain: toolbox, operator, a monitor pod, the
    /// mgr's proxy. It reports how the last one failed. A bundle that contains no Ceph output is not a fault.
    ///
    /// # Why it matters
    /// Ceph's own view (health, placement groups, OSDs) is then unknown, and the CephCluster's status is only as fresh
    /// as the operator's last success. `timed out` on two of the steps means that no monitor with a quorum responds; no
    /// toolbox helps in that case.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> exec deploy/rook-ceph-tools -- ceph status --connect-timeout 5`. With Multus networks, a mgr
    /// command run by hand in the operator or the toolbox can hang, as neither pod is attached to them: Rook itself
    /// then runs it in the mgr's sidecar. If the cluster is lost every time the monitors restart, check whether
    /// `spec.dataDirHostPath` is set in the CephCluster at all: `kubectl -n <ns> get cephcluster -o
    /// jsonpath='{..spec.dataDirHostPath}'`.
    ///
    /// # Fix
    /// Fix the findings above this one. If there are none: deploy the toolbox, or allow `get` and `create` on
    /// `pods/exec`. With `--no-exec` Ceph is not queried, and its health comes from the CephCluster's own status.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-toolbox; Troubleshooting/ceph-common-issues, "Cluster failing to service requests".
    "ACC005" "ceph-command-unavailable" Access,
    needs: [Discovery, CephClusters, CephStatus, MonPods, MonSockets, Nodes, OperatorPods, Logs],
    breaks: CephAnswers,
    about_sight: true,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let status = match facts.ceph_status() {
        Err(Gap::NotOffered(reason)) if Why::NotOffered(reason.clone()) == Why::no_commands() => {
            return not_asked(facts);
        }
        status => status.settled()?,
    };
    Ok(match status {
        Ok(_) => Answered::passed(),
        Err(unknown) => match decode(&unknown.why) {
            Some(_) if is_timeout(&unknown.why) && has_quorum(facts)? => {
                let why = say!("the command timed out, although the mons have quorum");
                let fix = say!(
                    "run it again. If it still times out, check the load on the node it ran on, and that node's network to the mons"
                );
                // A client that has picked the mon that the operator is replacing waits for it.
                let severity = if Replaced::read(facts)?.has_mon() { Severity::Info } else { severity(facts)? };
                Answered::judged(vec![finding(cluster, severity, &unknown, why, fix)])
            }
            Some((why, fix)) => Answered::judged(vec![finding(cluster, severity(facts)?, &unknown, why, fix)]),
            None => Answered::passed().blind([unknown]),
        },
    })
}

fn is_timeout(why: &Why) -> bool {
    matches!(why, Why::Timeout) || matches!(why, Why::Failed { stderr, .. } if stderr.contains("timed out"))
}

/// Whether a mon says so on its admin socket.
fn has_quorum(facts: &Facts<'_>) -> Result<bool, Gap> {
    Ok(!facts.cluster()?.external && matches!(optional(quorum(facts))?, Some(Quorum::Holds { .. })))
}

/// Someone chose not to query: reports the fallback data and its age.
fn not_asked(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let object = ObjectRef::cluster(facts.cluster()?);
    let status = &facts.ceph_cluster()?.status.ceph;
    let Ok(checked) = status.last_checked.parse::<Timestamp>() else { return Ok(Answered::passed()) };
    let summary = say!("Ceph was not queried: the operator last saw {}, {} ago", status.health, ago(facts, checked));
    let remedy =
        Remedy::advice(say!("run it without --no-exec to query Ceph directly, with permission to exec into its pods"));
    let seen = Evidence::field(&object, "status.ceph.lastChecked", &status.last_checked);
    Ok(Answered::judged(vec![Finding::new(Severity::Info, object, summary, remedy).evidence([seen])]))
}

/// There is nothing to query before the first quorum, which takes a new cluster a few minutes.
fn severity(facts: &Facts<'_>) -> Result<Severity, Gap> {
    let Ok(object) = facts.ceph_cluster().settled()? else { return Ok(Severity::Warning) };
    let starts = !existed(object) && time::is_within(facts, object.metadata.creation_timestamp, time::STAGE);
    Ok(if starts { Severity::Info } else { Severity::Warning })
}

fn finding(cluster: &Cluster, severity: Severity, unknown: &Unknown, why: Text, fix: Text) -> Finding {
    let summary = Summary::quoting(say!("cannot query Ceph"), &why);
    let toolbox = CephShell::Toolbox { ns: cluster.ns.clone() };
    let remedy =
        Remedy::advice(fix).step(Command::ceph_tool(Effect::Reads, toolbox, "ceph status --connect-timeout 5", ""));
    let remedy = match &unknown.why {
        Why::Unreachable(why) if why.contains(NO_WEBSOCKETS) => Remedy::proved(remedy.summary),
        _ => remedy,
    };
    Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy).evidence([Evidence::unknown(unknown)])
}

/// Why, and what to do; none if no command was tried.
fn decode(why: &Why) -> Option<(Text, Text)> {
    let quorum = || {
        (
            say!("the command timed out, as it does when the monitors have no quorum"),
            say!("restore monitor quorum; commands then work again automatically"),
        )
    };
    Some(match why {
        Why::NotCaptured | Why::Part | Why::OverBudget | Why::NotOffered(_) | Why::Deadline => return None,
        Why::Timeout => quorum(),
        why if is_timeout(why) => quorum(),
        why if refuses_key(why) => (
            say!("the monitors reject the key that was used"),
            say!("compare the keyring in the pod with `ceph auth get client.admin`"),
        ),
        Why::Failed { stderr, .. } if stderr.contains("conf_read_file") || stderr.contains("ObjectNotFound") => {
            (say!("the pod has no Ceph configuration or keyring"), say!("query from another pod: deploy the toolbox"))
        }
        Why::Failed { .. } => {
            (say!("the command failed"), say!("read the error; deploy the toolbox if no pod can run `ceph`"))
        }
        Why::Forbidden(_) => (
            say!("exec into pods is not permitted"),
            say!("allow `get` and `create` on `pods/exec` in the cluster's namespace, or run with --no-exec"),
        ),
        Why::Unreachable(why) if why.contains(NO_WEBSOCKETS) => (
            say!("a proxy in front of the API server refuses WebSockets"),
            say!("have the proxy forward the headers Upgrade and Connection, or connect to the API server directly"),
        ),
        Why::Unreachable(_) => {
            (say!("no pod could run the command"), say!("bring up a toolbox, operator or monitor pod"))
        }
        Why::Malformed(_) => {
            (say!("the response is not Ceph output"), say!("run it manually and check what comes before the JSON"))
        }
    })
}

#[cfg(test)]
mod tests {
    use super::decode;
    use crate::facts::Why;

    #[test]
    fn what_was_never_asked_is_no_fault() {
        assert_eq!(decode(&Why::NotCaptured), None);
        assert_eq!(decode(&Why::OverBudget), None);
        assert_eq!(decode(&Why::Deadline), None, "our own haste says nothing of Ceph");
        let failed =
            Why::Failed { rc: 1, stderr: "[errno 110] RADOS timed out (error connecting to the cluster)".into() };
        assert_eq!(decode(&failed), decode(&Why::Timeout));
    }
}
