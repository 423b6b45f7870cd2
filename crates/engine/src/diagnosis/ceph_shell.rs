//! Commands of Ceph in remedies, run where they work: many clusters have no toolbox, and an operator may be down.

use crate::check::Remedy;
use crate::checks::common::commands::{ceph_command, data_command};
use crate::checks::common::operator::{OPERATOR, operator};
use crate::checks::img::toolbox_stale::{TOOLBOX, toolbox};
use crate::facts::{Cluster, Facts, Gap};
use crate::objects::kube::Deployment;
use crate::shell::RunsOn;

const PROGRAMS: &[&str] = &["ceph", "rados", "rbd", "radosgw-admin"];
/// Command terminators within a line: a pipe, a redirect, the next command.
const ENDS: &[&str] = &[" | ", " > ", " && ", "; "];

/// Knowledge names the toolbox, and checks the operator. Where it is not known which of them runs, it stays so.
pub(super) fn adapt(facts: &Facts<'_>, remedy: &mut Remedy) {
    let Ok(cluster) = facts.cluster() else { return };
    let adapted = match (runs(toolbox(facts)), runs(operator(facts))) {
        // The user of a toolbox may change nothing in an external Ceph.
        _ if cluster.external => out_of_toolbox,
        (Some(false), Some(true)) => out_of_toolbox,
        (Some(true), Some(false)) => into_toolbox,
        _ => return,
    };
    remedy.edit_steps(|steps| {
        for step in steps.iter_mut().filter(|step| step.runs_on == RunsOn::Workstation) {
            if let Some(adapted) = adapted(facts, cluster, &step.text) {
                step.text = adapted;
            }
            if cluster.external && is_bare(&step.text) {
                step.runs_on = RunsOn::ExternalCeph;
            }
        }
    });
}

/// Whether a command calls a program of Ceph directly, and not in a pod.
fn is_bare(command: &str) -> bool {
    command.split_once(' ').is_some_and(|(program, _)| PROGRAMS.contains(&program))
}

fn runs(deployment: Result<Option<&Deployment>, Gap>) -> Option<bool> {
    Some(deployment.ok()?.is_some_and(|deployment| deployment.status.ready_replicas > 0))
}

fn exec(ns: &str, deployment: &str) -> String {
    format!("kubectl -n {ns} exec deploy/{deployment} -- ")
}

fn out_of_toolbox(facts: &Facts<'_>, cluster: &Cluster, command: &str) -> Option<String> {
    let (before, rest) = command.split_once(&exec(&cluster.ns, TOOLBOX))?;
    let (words, after) = rest.split_at(end(rest));
    let moved = match words.split_once(' ')? {
        ("ceph", words) => ceph_command(cluster, words),
        (program, _) if PROGRAMS.contains(&program) => data_command(facts, words).ok()?,
        _ => return None,
    };
    Some(format!("{before}{moved}{after}"))
}

fn into_toolbox(_: &Facts<'_>, cluster: &Cluster, command: &str) -> Option<String> {
    let Cluster { ns, operator_ns, .. } = cluster;
    let conf = format!(" --conf=/var/lib/rook/{ns}/{ns}.config");
    let moved = || command.replace(&exec(operator_ns, OPERATOR), &exec(ns, TOOLBOX)).replace(&conf, "");
    command.contains(&conf).then(moved)
}

/// End of the first command on a line. Quoted text is part of the command.
fn end(line: &str) -> usize {
    let mut quote = None;
    for (at, c) in line.char_indices() {
        match quote {
            Some(open) => quote = quote.filter(|_| c != open),
            None if c == '\'' || c == '"' => quote = Some(c),
            None if ENDS.iter().any(|end| line[at..].starts_with(end)) => return at,
            None => {}
        }
    }
    line.len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::Store;
    use crate::shell::Command;

    const IN_TOOLBOX: &str = "kubectl -n a exec deploy/rook-ceph-tools -- ceph auth caps x mon 'r; w' | grep x";

    fn cluster(external: bool) -> Cluster {
        Cluster { ns: "a".into(), name: "a".into(), operator_ns: "b".into(), external, without_rook: false }
    }

    #[test]
    fn a_command_moves_with_what_stands_around_it() {
        let (store, cluster) = (Store::default(), cluster(false));
        let facts = Facts::new(&store, Some(&cluster), jiff::Timestamp::UNIX_EPOCH, None);
        let moved = out_of_toolbox(&facts, &cluster, IN_TOOLBOX).unwrap();
        assert_eq!(
            moved,
            "kubectl -n b exec deploy/rook-ceph-operator -- ceph auth caps x mon 'r; w' --conf=/var/lib/rook/a/a.config | grep x"
        );
        assert_eq!(into_toolbox(&facts, &cluster, &moved).unwrap(), IN_TOOLBOX);
        assert_eq!(out_of_toolbox(&facts, &cluster, "kubectl -n a exec deploy/rook-ceph-tools -- cat /x"), None);
    }

    #[test]
    fn an_external_ceph_is_asked_where_it_runs() {
        let (store, cluster) = (Store::default(), cluster(true));
        let facts = Facts::new(&store, Some(&cluster), jiff::Timestamp::UNIX_EPOCH, None);
        let mut remedy = Remedy::guided(crate::say!("x")).step(Command::changes(IN_TOOLBOX));
        adapt(&facts, &mut remedy);
        assert_eq!(
            remedy.commands,
            ["# this can loosen security: ceph auth caps x mon 'r; w' | grep x  # on the external Ceph cluster"]
        );
    }
}
