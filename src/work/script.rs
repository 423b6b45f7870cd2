//! The steps of planned work as commands, and as a script that keeps no state in the cluster.

use serde_json::json;

use super::gate::Gate;
use super::task::{Osd, Task, Workload};
use super::{Proposal, Step};
use crate::clean::sentence;
use crate::cluster::rook::operator::DO_NOT_RECONCILE;
use crate::cure::commands::ceph_command;
use crate::facts::Cluster;
use crate::facts::live::IN_MON;
use crate::fix::Condition;
use crate::shell::quoted;

pub(crate) fn script(plan: &Proposal, cluster: &Cluster) -> String {
    let comment = |text: String| format!("# {}", sentence(text));
    let mut lines = vec!["#!/usr/bin/env bash".to_owned(), comment(plan.does.english())];
    lines.push(
        "# Made from the cluster as it was then. Read it before you run it: if it stops, nothing is restored.".into(),
    );
    lines.extend(
        plan.notes.iter().chain(plan.risks.iter().map(|(_, it)| it)).map(|it| comment(format!("! {}", it.english()))),
    );
    lines.push("set -euo pipefail".into());
    lines.extend(ceph_function(&cluster.ns));
    for (at, step) in plan.steps.iter().enumerate() {
        lines.extend([String::new(), comment(format!("{}. {}", at + 1, step.task.text().english()))]);
        lines.extend(commands(step, cluster));
    }
    lines.join("\n") + "\n"
}

/// It runs in a mon, as the operator is stopped for some steps and there may be no toolbox.
fn ceph_function(ns: &str) -> [String; 5] {
    let running = "-l app=rook-ceph-mon,mon_canary!=true --field-selector status.phase=Running";
    [
        "ceph() {".into(),
        "  local mon".into(),
        format!("  mon=$(kubectl -n {ns} get pod {running} -o name | sed -n 1p)"),
        format!(
            "  kubectl -n {ns} exec \"$mon\" -c mon -- sh -c {} ceph ceph --connect-timeout=15 \"$@\"",
            quoted(IN_MON)
        ),
        "}".into(),
    ]
}

fn words(all: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    Vec::from_iter(all.into_iter().map(|it| quoted(it.as_ref()))).join(" ")
}

fn ask(text: String) -> String {
    format!("read -rp {}", quoted(&format!("{}, then press Enter ", sentence(text))))
}

fn object(workload: &Workload) -> String {
    format!(
        "-n {} {}",
        quoted(&workload.namespace),
        quoted(&format!("{}/{}", workload.kind().kind.to_lowercase(), workload.name))
    )
}

fn is_same(osd: &Osd, cluster: &Cluster) -> String {
    format!(
        "{} | grep {} >/dev/null",
        ceph_command(cluster, &format!("osd info {} -f json", osd.id)),
        quoted(&osd.uuid)
    )
}

fn if_same(osd: &Osd, cluster: &Cluster, words: &str) -> [String; 2] {
    [is_same(osd, cluster), ceph_command(cluster, words)]
}

/// They call a plain `ceph`, as those for an external cluster do.
pub(crate) fn commands(Step { task, guard }: &Step, cluster: &Cluster) -> Vec<String> {
    let cluster = &Cluster { external: true, ..cluster.clone() };
    let (ns, ceph) = (&cluster.ns, |words: String| ceph_command(cluster, &words));
    let verb = |set: &bool| if *set { "set" } else { "unset" };
    let own = match task {
        Task::Wait { until } => wait(until, cluster),
        Task::Noout { osds, set } => {
            vec![ceph(format!("osd {}-group noout {}", verb(set), words(osds.iter().map(|id| format!("osd.{id}")))))]
        }
        Task::ClusterNoout { set } => vec![ceph(format!("osd {} noout", verb(set)))],
        Task::HoldMons { mons, hold } => {
            let names = words(mons.iter().map(|it| format!("rook-ceph-mon-{it}")));
            vec![format!(
                "kubectl -n {ns} label deployment {names} {DO_NOT_RECONCILE}{}",
                if *hold { "=true" } else { "-" }
            )]
        }
        Task::Cordon { nodes, cordon } => {
            vec![format!("kubectl {}cordon {}", if *cordon { "" } else { "un" }, words(nodes))]
        }
        Task::Drain { nodes } => {
            vec![format!("kubectl drain {} --ignore-daemonsets --delete-emptydir-data", words(nodes))]
        }
        Task::Scale { workloads, stop } => workloads
            .iter()
            .map(|it| format!("kubectl scale {} --replicas={}", object(it), if *stop { 0 } else { it.replicas }))
            .collect(),
        Task::ScaleOsds { osds, stop } => Vec::from_iter(osds.iter().flat_map(|it| {
            let scale = format!("kubectl -n {ns} scale deployment {} --replicas={}", it.deployment(), u8::from(!stop));
            [is_same(it, cluster), scale].into_iter().chain(
                stop.then(|| format!("kubectl -n {ns} wait pod -l ceph-osd-id={} --for=delete --timeout=5m", it.id)),
            )
        })),
        Task::Weight { osds, empty } => {
            let weight = |it: &Osd| if *empty { 0.0 } else { it.crush_weight };
            osds.iter()
                .flat_map(|it| if_same(it, cluster, &format!("osd crush reweight osd.{} {}", it.id, weight(it))))
                .collect()
        }
        Task::Deselect { list, old, new, restore, .. } => {
            let (path, [from, to]) =
                (format!("/spec/storage/{}", list.key()), if *restore { [new, old] } else { [old, new] });
            let patch =
                json!([{"op": "test", "path": path, "value": from}, {"op": "replace", "path": path, "value": to}]);
            vec![format!(
                "kubectl -n {ns} patch cephcluster {} --type=json -p {}",
                cluster.name,
                quoted(&patch.to_string())
            )]
        }
        Task::Purge { osds } => Vec::from_iter(osds.iter().flat_map(|it| {
            if_same(it, cluster, &format!("osd purge osd.{}", it.id))
                .into_iter()
                .chain([format!("kubectl -n {ns} delete deployment {}", it.deployment())])
        })),
        Task::RemoveCrushHosts { hosts } => {
            hosts.iter().map(|it| ceph(format!("osd crush rm {}", quoted(it)))).collect()
        }
        Task::DeleteNode { name, .. } => vec![format!("kubectl delete node {}", quoted(name))],
        Task::Reboot { .. } | Task::PowerCycle | Task::Wipe { .. } | Task::Commit { .. } => {
            [task.instructions(ns), vec![ask(task.text().english())]].concat()
        }
    };
    guard.iter().flat_map(|it| wait(it, cluster)).chain(own).collect()
}

/// A gate that a shell cannot check is a question.
fn wait(gate: &Gate, cluster: &Cluster) -> Vec<String> {
    let until = |command: String| format!("until {command}; do sleep 5; done");
    let of =
        |conditions: &[Condition]| Vec::from_iter(conditions.iter().filter_map(|it| it.command(cluster)).map(until));
    let without =
        |code: &str| until(format!("{} | grep -Evz '{code}' >/dev/null", ceph_command(cluster, "health detail")));
    match gate {
        Gate::Healthy => {
            [vec![without("MON_DOWN")], of(&[Condition::OsdsUp { osds: Vec::new() }, Condition::PgsClean])].concat()
        }
        Gate::Quorum => vec![without("MON_CLOCK_SKEW")],
        Gate::QuorumWithout { mons } => of(&[Condition::Quorum { without: mons.clone() }]),
        Gate::MayStop { nodes } => vec![until(format!(
            "kubectl rookdoctor preflight --node {} --fail-on critical --quiet",
            quoted(&nodes.join(","))
        ))],
        // An eviction waits for its budget.
        Gate::BudgetsOpen => Vec::new(),
        Gate::PodsRemoved { node } => {
            let selector = quoted(&format!("spec.nodeName={node}"));
            vec![until(format!("pods=$(kubectl get pods -A --field-selector {selector} -o name) && [ -z \"$pods\" ]"))]
        }
        Gate::NodesReady { nodes } => {
            vec![format!("kubectl wait node {} --for=condition=Ready --timeout=30m", words(nodes))]
        }
        Gate::SafeToDestroy { osds } => {
            vec![until(ceph_command(
                cluster,
                &format!("osd safe-to-destroy {}", words(osds.iter().map(|it| it.id.to_string()))),
            ))]
        }
        Gate::Running { workloads } => {
            workloads.iter().map(|it| format!("kubectl rollout status {} --timeout=30m", object(it))).collect()
        }
        Gate::All { gates } => gates.iter().flat_map(|it| wait(it, cluster)).collect(),
        other => vec![ask(format!("wait until {}", other.text().english()))],
    }
}
