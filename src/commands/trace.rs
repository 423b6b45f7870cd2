//! `trace`: a volume from the pod to the disks, or who suffers when something goes.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Instant;

use serde::Serialize;

use super::opening::{Target, block_on, open, target};
use super::progress::Progress;
use super::question::Question;
use crate::check::Severity;
use crate::clean::{SENTENCE, clean};
use crate::cli::Cli;
use crate::exit::{Exit, Failed};
use crate::lang::Lang;
use crate::lookup;
use crate::preflight::node;
use crate::report::hops::{Hop, hops};
use crate::report::{ApiVersion, Report};
use crate::screen::Screen;
use crate::trace::human::{loss, volumes};
use crate::trace::{Hit, Loss, Part, State, Trace, Volume, Wanted, trace, wants};
use crate::why::human::why;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'t> {
    api_version: ApiVersion,
    kind: &'static str,
    about: &'t str,
    exit_code: u8,
    /// Volumes that were followed, the worst first.
    volumes: Vec<Followed<'t>>,
    /// The impact if it goes away; null when tracing volumes.
    loss: Option<Lost<'t>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Followed<'t> {
    /// `namespace/name` of the CephCluster.
    cluster: Option<String>,
    claim: &'t str,
    state: &'static str,
    pods: &'t [String],
    links: Vec<Step<'t>>,
    /// The tests of its request, while that waits.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    hops: Vec<Hop>,
    /// Ids of findings, from the root cause down to that about the first broken link.
    because: Vec<&'t str>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Step<'t> {
    part: Part,
    name: &'t str,
    state: &'static str,
    /// Of one that is not healthy: critical where the volume cannot be used for it.
    severity: Option<Severity>,
    said: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Lost<'t> {
    cluster: Option<String>,
    what: &'t str,
    down: bool,
    certain: bool,
    ends_quorum: bool,
    volumes: &'t [Hit],
    /// Those that would be below min_size.
    pools: &'t [String],
    /// Ceph's messages about I/O that hangs already.
    hanging: &'t [String],
    /// What else speaks against taking the node down.
    objections: Vec<String>,
    pods_there: &'t [String],
    blind: Vec<String>,
}

pub(super) fn run(cli: &Cli, typed: &str, screen: &Screen) -> Result<Exit, Failed> {
    let wanted = Wanted::new(typed, cli.source.namespace.as_deref());
    let mut question = Question::of(cli)?;
    question.lang = cli.output.language(screen);
    let target = target(cli)?;
    let (reports, seen) = block_on(screen, |progress| read(target, question, wanted.clone(), progress))?;
    let look = cli.output.look(screen);
    if seen.is_empty() {
        // No CephCluster was seen: the report says why.
        let document = Document::new(typed, Exit::Unknown, None);
        let page = |_: &Document<'_>| {
            reports
                .iter()
                .map(|report| why(crate::page::Page::new(look.width), report, &wanted.unseen(), look))
                .collect()
        };
        super::print(screen, cli.output.output, &document, page)?;
        return Ok(Exit::Unknown);
    }
    let (report, trace) = chosen(&seen).ok_or_else(|| nothing(typed, &seen))?;
    let exit = exit(trace);
    let document = Document::new(typed, exit, Some((report, trace)));
    let page = |_: &Document<'_>| match trace {
        Trace::Volumes(all) => volumes(report, all, look),
        Trace::Loss(lost) => loss(report, lost, look),
        Trace::Bare(_) | Trace::Nothing { .. } => String::new(),
    };
    super::print(screen, cli.output.output, &document, page)?;
    Ok(exit)
}

/// As `-o json` prints it.
pub(super) async fn json(
    target: Target,
    question: Question,
    typed: &str,
    ns: Option<&str>,
) -> Result<serde_json::Value, Failed> {
    let (_, seen) = read(target, question, Wanted::new(typed, ns), Progress::hidden()).await?;
    if seen.is_empty() {
        return Err(Failed::unseen(anyhow::anyhow!("no CephCluster was seen; diagnose says why")));
    }
    let (report, trace) = chosen(&seen).ok_or_else(|| nothing(typed, &seen))?;
    Ok(serde_json::to_value(Document::new(typed, exit(trace), Some((report, trace))))?)
}

/// All reports, and those of a CephCluster with their trace.
async fn read(
    target: Target,
    mut question: Question,
    wanted: Wanted,
    progress: Progress,
) -> Result<(Vec<Report>, Vec<(Report, Trace)>), Failed> {
    let also = wanted.clone();
    question.scope.also.push(Arc::new(move |facts| wants(facts, &also)));
    let started = Instant::now();
    let opened = open(target, question.scope.timeout).await?;
    let asked = question.ask(&opened, started, &progress).await?;
    let traces = asked.diagnoses.iter().zip(&asked.reports).map(|(diagnosis, report)| {
        diagnosis.cluster.as_ref()?;
        let mut trace = trace(&diagnosis.facts(), &wanted).ok()?;
        if let Trace::Loss(loss) = &mut trace
            && !loss.nodes.is_empty()
        {
            let answer = node::readiness(diagnosis, report, &loss.nodes);
            let objections = answer.reasons.into_iter().filter(|it| it.severity > Severity::Info);
            loss.objections = objections.map(|it| (it.severity, it.summary)).collect();
            loss.blind.extend(answer.blind.into_iter().take(1));
        }
        Some(trace)
    });
    let mut seen: Vec<(Report, Trace)> =
        asked.reports.iter().cloned().zip(traces).filter_map(|(report, trace)| Some((report, trace?))).collect();
    for (report, trace) in &mut seen {
        if let Trace::Volumes(volumes) = trace {
            for volume in volumes.iter_mut() {
                volume.add_findings(report);
                volume.add_concerns(&report.concerns);
            }
            volumes.sort_by_key(|volume| std::cmp::Reverse(volume.state()));
        }
    }
    Ok((asked.reports, seen))
}

/// Of several CephClusters the one that holds the volume, else the first that found something.
fn chosen(seen: &[(Report, Trace)]) -> Option<&(Report, Trace)> {
    let finds = |(_, trace): &&(Report, Trace)| matches!(trace, Trace::Volumes(_) | Trace::Loss(_));
    let holds = |(_, trace): &&(Report, Trace)| match trace {
        Trace::Volumes(volumes) => volumes.iter().any(|volume| volume.is_here),
        Trace::Loss(loss) => !loss.volumes.is_empty(),
        Trace::Bare(_) | Trace::Nothing { .. } => false,
    };
    // A node may carry several clusters.
    let impact = |(_, trace): &&(Report, Trace)| if let Trace::Loss(loss) = trace { loss.state() } else { State::Well };
    let worst = seen.iter().rev().max_by_key(impact).filter(|it| impact(it) > State::Unknown);
    worst.or_else(|| seen.iter().find(holds)).or_else(|| seen.iter().find(finds))
}

fn nothing(typed: &str, seen: &[(Report, Trace)]) -> Failed {
    let bare = seen.iter().find_map(|(_, trace)| if let Trace::Bare(pod) = trace { Some(pod) } else { None });
    if let Some(pod) = bare {
        return Failed::unseen(anyhow::anyhow!(
            "the pod {pod} mounts no PersistentVolumeClaim: there is nothing to follow"
        ));
    }
    let (mut names, mut reason) = (BTreeSet::new(), None);
    for (_, trace) in seen {
        if let Trace::Nothing { near, blind: gaps } = trace {
            names.extend(near.iter().cloned());
            reason = reason.or(gaps.as_ref());
        }
    }
    let hint = lookup::hint(&Vec::from_iter(names));
    Failed::unseen(match reason {
        Some(reason) => anyhow::anyhow!(
            "nothing was seen that is called \"{typed}\", but not everything could be looked at: {}{hint}",
            reason.english()
        ),
        None => anyhow::anyhow!("no pod, PVC, volume, OSD, node or pool is called \"{typed}\"{hint}"),
    })
}

fn exit(trace: &Trace) -> Exit {
    let of_state = |state: State| match state {
        State::Well => Exit::Healthy,
        State::Unknown => Exit::Unknown,
        State::NotWell(Severity::Critical) => Exit::Critical,
        State::NotWell(_) => Exit::Warning,
    };
    match trace {
        Trace::Volumes(volumes) => Exit::worst(volumes.iter().map(|it| of_state(it.state()))),
        Trace::Loss(loss) => of_state(loss.state()),
        Trace::Bare(_) | Trace::Nothing { .. } => Exit::Unknown,
    }
}

impl<'t> Document<'t> {
    fn new(about: &'t str, exit: Exit, seen: Option<(&'t Report, &'t Trace)>) -> Self {
        let (volumes, loss) = match seen {
            Some((report, Trace::Volumes(volumes))) => {
                (volumes.iter().map(|volume| Followed::new(report, volume)).collect(), None)
            }
            Some((report, Trace::Loss(loss))) => (Vec::new(), Some(Lost::new(report, loss))),
            _ => (Vec::new(), None),
        };
        Self { api_version: ApiVersion::V1, kind: "Trace", about, exit_code: exit.code(), volumes, loss }
    }
}

impl<'t> Followed<'t> {
    fn new(report: &'t Report, volume: &'t Volume) -> Self {
        let way = volume.answer(report).map(|answer| answer.way).unwrap_or_default();
        let links = volume.links.iter().map(|link| Step {
            part: link.part,
            name: &link.name,
            state: link.state.word(),
            severity: if let State::NotWell(severity) = link.state { Some(severity) } else { None },
            said: link.told(Lang::English),
        });
        Self {
            cluster: report.cluster_name(),
            claim: &volume.name,
            state: volume.state().word(),
            pods: &volume.pods,
            links: links.collect(),
            hops: hops(volume.route.as_ref(), Lang::English),
            because: way.into_iter().map(|finding| finding.id.as_str()).collect(),
        }
    }
}

impl<'t> Lost<'t> {
    fn new(report: &Report, loss: &'t Loss) -> Self {
        Self {
            cluster: report.cluster_name(),
            what: &loss.what,
            down: loss.is_down,
            certain: loss.is_certain,
            ends_quorum: loss.ends_quorum,
            volumes: &loss.volumes,
            pools: &loss.pools,
            hanging: &loss.hanging,
            objections: loss.objections.iter().map(|(_, it)| clean(&it.english(), SENTENCE)).collect(),
            pods_there: &loss.pods_there,
            blind: loss.blind.iter().map(|why| clean(&why.english(), SENTENCE)).collect(),
        }
    }
}
