use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::rook::failures::CONFLICT;
use crate::cluster::rook::operator::{OPERATOR, operator_log, restart};
use crate::facts::{Facts, Gap, Log, LogLine, Select, View};
use crate::lang::Words;
use crate::objects::rook::{
    CephClient, FilesystemMirror, Phased, RadosNamespace, RbdMirror, StoreUser, SubvolumeGroup,
};
use crate::say;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A Rook resource is not Ready, and the operator does not retry it.
    ///
    /// # What it looks at
    /// Rook resources that are not Ready and that the operator does not revisit: its log shows that it saw them while
    /// it was still starting, or that its final update, the Ready phase, was not written because something else had
    /// changed the resource. Only the kinds for which the log shows this are read.
    ///
    /// # Why it matters
    /// Nothing fails, and nothing happens: there is no mirror daemon, or a deployment tool waits forever for a resource
    /// that already exists.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephrbdmirrors,cephfilesystemmirrors,cephblockpoolradosnamespaces,cephclients`, twice, a
    /// few minutes apart.
    ///
    /// # Fix
    /// Restart the operator: it reconciles every resource again. `kubectl rookdoctor fix OPR016` does that.
    ///
    /// # References
    /// Rook: pull request 12247 (mirror daemons, fixed in 1.11.7), issue 16641 (RADOS namespaces, fixed in 1.18.8).
    "OPR016" "resource-forgotten" Opr,
    needs: [Discovery, OperatorPods, Logs, Objects],
    breaks: Reconciles,
    cures: RestartOperator,
}

/// Meanings of a controller's last log lines.
const LAST_WORDS: &[(&str, Words)] = &[
    ("skipping reconcile since operator is still initializing", || {
        say!("it was still initializing when it saw the resource, and never retried")
    }),
    (CONFLICT, || say!("its final status, Ready, was not written, as something else had just modified the resource")),
];

/// How the resources of a controller are read.
type Read = for<'s> fn(&Facts<'s>, &str) -> Result<Vec<Waiting<'s>>, Gap>;

/// The controllers that leave it at one try, by the name that their lines begin with.
const CONTROLLERS: &[(&str, Read)] = &[
    ("ceph-rbd-mirror-controller", waiting::<RbdMirror>),
    ("ceph-filesystem-mirror-controller", waiting::<FilesystemMirror>),
    ("blockpool-rados-namespace-controller", waiting::<RadosNamespace>),
    ("ceph-fs-subvolumegroup-controller", waiting::<SubvolumeGroup>),
    ("ceph-client-controller", waiting::<CephClient>),
    ("ceph-object-store-user-controller", waiting::<StoreUser>),
];

/// A resource that is not Ready.
struct Waiting<'s> {
    object: ObjectRef,
    phase: &'s str,
    made: Option<Timestamp>,
}

fn waiting<'s, T: View + Phased>(facts: &Facts<'s>, ns: &str) -> Result<Vec<Waiting<'s>>, Gap> {
    let all: &[T] = facts.list(Some(ns), Select::all())?;
    let open = all.iter().filter(|it| ["", "Progressing"].contains(&it.phase()));
    let open = open.filter(|it| it.metadata().deletion_timestamp.is_none());
    let made = |it: &T| it.metadata().creation_timestamp;
    Ok(open
        .map(|it| Waiting { object: ObjectRef::of::<T>(it.metadata()), phase: it.phase(), made: made(it) })
        .collect())
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let Some((pod, log)) = operator_log(facts)? else { return Ok(Answered::passed()) };
    let last = last_words(log);
    let suspects = CONTROLLERS.iter().filter_map(|(controller, read)| {
        let line = *last.get(controller)?;
        let (_, means) = LAST_WORDS.iter().find(|(words, _)| line.text.contains(words))?;
        older(facts, line.at, time::RECONCILE).then_some((read, line, means))
    });
    let read = facts.each(suspects, |facts, (read, ..)| read(facts, ns))?;
    let findings = read.seen.into_iter().flat_map(|((_, line, means), waiting)| {
        let concerned = waiting.into_iter().filter(|it| it.made <= line.at && is_meant(line, &it.object));
        concerned.map(|it| {
            finding(facts, it, means).since(line.at).evidence([Evidence::log(&pod.ns, &pod.name, OPERATOR, line)])
        })
    });
    Ok(Answered::judged(findings.collect()).blind(read.blind))
}

/// The newest line of each controller.
fn last_words(log: &Log) -> BTreeMap<&str, &LogLine> {
    log.lines.iter().filter_map(|line| Some((line.text.split_once(" | ")?.1.split_once(": ")?.0, line))).collect()
}

/// Whether a line is about this resource: it names it, or none at all.
fn is_meant(line: &LogLine, object: &ObjectRef) -> bool {
    !line.text.contains('"') || line.text.contains(&format!("{}\"", object.name))
}

fn finding(facts: &Facts<'_>, waiting: Waiting<'_>, means: &Words) -> Finding {
    let ObjectRef { kind, name, .. } = &waiting.object;
    let summary = match waiting.phase {
        "" => say!("the operator is not acting on {} {}: {}", kind, name, means()),
        phase => say!("{} {} stays {}, though the operator is done with it: {}", kind, name, phase, means()),
    };
    let ns = facts.cluster().map_or("", |cluster| cluster.operator_ns.as_str());
    let remedy = Remedy::proved(say!(
        "restart the operator, which then reconciles every resource again. The latest Rook patch version retries automatically"
    ))
    .step(restart(ns))
    .auto();
    let status = Evidence::field(
        &waiting.object,
        "status.phase",
        if waiting.phase.is_empty() { "absent" } else { waiting.phase },
    );
    Finding::warning(waiting.object, summary, remedy).evidence([status])
}
