//! From facts to a diagnosis: the checks answer, causes are found among their findings, and what is left is ranked.

mod alike;
mod answer;
mod asked;
mod clusters;
mod covered;
mod culprit;
pub mod decisions;
mod explain;
mod hosts;
pub mod owners;
mod planned;
mod rank;
mod rounds;

mod scrub;
mod stated;
mod without_kubernetes;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use futures::future::{join, join_all};
use jiff::Timestamp;

use crate::actions;
use crate::causes;
use crate::check::{Check, Confidence, Finding, FixKind, Place, Severity};
use crate::checks::osd::osd_crashing::replacement;
use crate::configuration::{Comparison, Configuration};
use crate::degraded::{Degraded, degraded};
use crate::facts::pieces::Pieces;
use crate::facts::{Cluster, Fact, Facts, Gap, Source, Store, Unknown, Why};
use crate::impact::{Impact, impact};
use crate::knowledge;
use crate::objects::rook::CephCluster;
use crate::overview::{Listing, Overview};
use crate::products::version::parse_version;
use crate::reading::{self, Analysis};
use crate::redact;
use crate::verified::{Verified, verified};
use crate::vitals::{Vitals, vitals};

pub use crate::check::outcome::{Outcome, Placed, Status};
pub(crate) use rank::below;
pub(crate) use rounds::ahead;
pub use rounds::{Progress, ask, ask_each};

/// Extra reads for callers that report more about a cluster than its findings, through [`Diagnosis::facts`].
pub type Also = Arc<dyn Fn(&Facts<'_>) -> BTreeSet<Fact> + Send + Sync>;

/// The target and time limit of a diagnosis.
#[derive(Clone)]
pub struct Scope {
    /// Only CephClusters of this namespace.
    pub namespace: Option<String>,
    /// Where to look for CephClusters if all namespaces are forbidden.
    pub fallback_namespace: String,
    pub operator_namespace: Option<String>,
    pub cluster_name: Option<String>,
    pub timeout: Duration,
    /// Tables to build alongside the findings.
    pub overviews: Vec<&'static Overview>,
    /// Extra facts to read along with those the checks need, and to keep.
    pub also: Vec<Also>,
    /// Whether what is wrong alike in many places is one finding each, as a fix needs it.
    pub apart: bool,
    /// Whether only what is written is judged: then nothing is read of what programs say about it.
    pub as_written: bool,
}

impl Default for Scope {
    fn default() -> Self {
        Self {
            namespace: None,
            fallback_namespace: "rook-ceph".into(),
            operator_namespace: None,
            cluster_name: None,
            timeout: Duration::from_secs(60),
            overviews: Vec::new(),
            also: Vec::new(),
            apart: false,
            as_written: false,
        }
    }
}

/// Everything known about one cluster after the last round.
#[derive(Debug)]
pub struct Diagnosis {
    pub cluster: Option<Cluster>,
    pub object: Option<CephCluster>,
    /// Without a cluster: those that are there and that the scope's name left out, as `namespace/name`.
    pub left_out: Vec<String>,
    pub operator_version: Option<String>,
    /// None without a cluster.
    pub vitals: Option<Vitals>,
    pub impact: Option<Impact>,
    pub outcomes: Vec<Outcome>,
    pub findings: Vec<Placed>,
    /// Root causes, best first, as indices into `findings`.
    pub roots: Vec<usize>,
    /// The requested tables that this cluster has; no rows if one could not be read.
    pub overviews: Vec<(&'static Overview, Listing)>,
    pub rounds: u32,
    /// The cluster's list of accepted findings, verbatim; `None` if it has none.
    pub suppressions: Result<Option<String>, Why>,
    pub basis: Basis,
}

/// Everything read for a diagnosis, and when; empty unless a caller needs it to report more ([`Scope::also`]).
#[derive(Clone, Default)]
pub struct Basis {
    store: Arc<Store>,
    now: Timestamp,
    namespace: Option<String>,
    /// Always kept. It is here because [`Diagnosis`] can get no new field.
    degraded: Degraded,
    verified: Verified,
    /// Without a search for causes, `low` is only the default confidence.
    is_searched: bool,
    is_without_kubernetes: bool,
}

impl fmt::Debug for Basis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "read at {}", self.now)
    }
}

impl Diagnosis {
    /// The underlying facts, for callers that requested extra reads to report more.
    pub fn facts(&self) -> Facts<'_> {
        let Basis { store, now, namespace, .. } = &self.basis;
        Facts::new(store, self.cluster.as_ref(), *now, namespace.as_deref())
    }

    /// The state of the mons, OSDs and PGs, which counts even without a finding.
    pub fn degraded(&self) -> &Degraded {
        &self.basis.degraded
    }

    /// The kinds of things that were all seen to be current.
    pub fn verified(&self) -> Verified {
        self.basis.verified
    }

    /// Whether the input is of a Ceph cluster on plain hosts.
    pub fn is_without_kubernetes(&self) -> bool {
        self.basis.is_without_kubernetes
    }

    /// A warning or critical finding that no other warning or critical finding explains.
    pub fn is_root(&self, at: usize) -> bool {
        self.roots.contains(&at)
    }

    /// Whether a search has left the cause of this fault not established.
    pub fn is_unexplained(&self, at: usize) -> bool {
        let Finding { severity, explanation, .. } = &self.findings[at].finding;
        self.basis.is_searched && *severity > Severity::Info && explanation.confidence == Confidence::Low
    }

    /// All findings below this one, each once.
    pub fn below(&self, at: usize) -> BTreeSet<usize> {
        below(&self.findings, at)
    }
}

/// Diagnoses every CephCluster that the scope selects, over one shared store.
pub async fn diagnose(
    source: &dyn Source,
    checks: &[&'static Check],
    scope: &Scope,
    progress: Progress<'_>,
) -> Vec<Diagnosis> {
    diagnose_since(source, None, checks, scope, progress).await
}

/// As [`diagnose`]. Each difference in configuration from the baseline, an earlier capture of the cluster, counts as a change.
pub async fn diagnose_since(
    source: &dyn Source,
    baseline: Option<&dyn Source>,
    checks: &[&'static Check],
    scope: &Scope,
    progress: Progress<'_>,
) -> Vec<Diagnosis> {
    knowledge::prepare();
    if let Some(bundle) = source.recorded() {
        bundle.prepare();
    }
    let mut reader = rounds::Reader::new(source, scope.timeout, progress);
    let (namespace, clusters) = clusters::discover(&mut reader, scope).await;
    source.clusters(&clusters);
    let views: Vec<Option<&Cluster>> =
        if clusters.is_empty() { vec![None] } else { clusters.iter().map(Some).collect() };
    // These belong to no check: a user who cannot read them is not missing data, and nothing is hidden.
    let decided: Vec<_> = clusters.iter().map(|cluster| reader.fetch(decisions::fact(cluster))).collect();
    let compared = clusters.iter().map(|cluster| async move {
        let [old, new] = [baseline?, source].map(|it| Configuration::read(it, cluster, scope.timeout));
        let (old, new) = join(old, new).await;
        old.is_of_same_cluster(&new).then(|| old.compare(&new))
    });
    let beside = join(join_all(decided), join_all(compared.collect::<Vec<_>>()));
    let ((decided, compared), ()) =
        join(beside, rounds::read_all(&mut reader, &views, &namespace, checks, scope)).await;
    let mut compared = compared.into_iter();
    let fragment = source.recorded().and_then(|bundle| bundle.fragment()).filter(|_| !scope.as_written);
    for cluster in views.iter().filter(|_| fragment.is_some()) {
        // The search for the causes of what a fragment states has reads of its own.
        let search = |facts: &Facts<'_>| {
            let (_, findings) = observe(facts, checks, fragment);
            let wanted = reading::wants(facts, &findings, &mut vec![None; findings.len()]);
            if wanted.is_empty() { Ok(()) } else { Err(Gap::Wanted(wanted)) }
        };
        let _: Result<(), Gap> = rounds::answered(&mut reader, *cluster, namespace.as_deref(), search).await;
    }
    let mut decided = decided.into_iter().map(|(_, answer)| decisions::text(answer));
    // It is large, and most have no use for it.
    let kept = |basis: &Basis| if scope.also.is_empty() { Basis::default() } else { basis.clone() };
    let basis = Basis { store: Arc::new(reader.store), now: source.now(), namespace, ..Basis::default() };
    let conclude_one = |cluster: &Option<&Cluster>| {
        let facts = Facts::new(&basis.store, *cluster, basis.now, basis.namespace.as_deref());
        let overviews = scope.overviews.iter().filter_map(|overview| listing(&facts, overview));
        let suppressions = decided.next().filter(|_| !facts.is_without_kubernetes()).unwrap_or(Ok(None));
        let diagnosis = conclude(&facts, *cluster, checks, scope, fragment, compared.next().flatten().as_ref());
        Diagnosis {
            overviews: overviews.collect(),
            suppressions,
            rounds: reader.rounds,
            basis: Basis {
                degraded: diagnosis.basis.degraded,
                verified: diagnosis.basis.verified,
                is_searched: !scope.as_written,
                is_without_kubernetes: facts.is_without_kubernetes(),
                ..kept(&basis)
            },
            ..diagnosis
        }
    };
    views.iter().map(conclude_one).collect()
}

/// The rows of an overview; none if this cluster has no such thing.
fn listing(facts: &Facts<'_>, overview: &'static Overview) -> Option<(&'static Overview, Listing)> {
    facts.cluster().ok()?;
    let gaps = match (overview.run)(facts) {
        Ok(listing) => return Some((overview, listing)),
        Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) => return None,
        Err(Gap::Unknown(unknown)) => vec![unknown],
        Err(Gap::Wanted(wanted)) => wanted.into_iter().map(|fact| Unknown { fact, why: Why::OverBudget }).collect(),
    };
    Some((overview, Listing { rows: Vec::new(), blind: gaps }))
}

/// The answers of the checks, and what a fragment states beyond them.
fn observe(
    facts: &Facts<'_>,
    checks: &[&'static Check],
    fragment: Option<&Pieces>,
) -> (Vec<Outcome>, Vec<(&'static Check, Finding)>) {
    let mut outcomes = Vec::new();
    let mut findings = Vec::new();
    let answers = facts.in_parallel(checks, |facts, check| answer::answer(facts, check));
    for (check, (outcome, found)) in checks.iter().zip(answers) {
        outcomes.push(outcome);
        findings.extend(found.into_iter().map(|finding| (*check, finding)));
    }
    for at in covered::indices(&findings, checks).into_iter().rev() {
        let (check, _) = findings.remove(at);
        let is_silent = findings.iter().all(|(other, _)| *other != check);
        outcomes.iter_mut().filter(|it| is_silent && it.check == check).for_each(answer::without_findings);
    }
    if let Some(pieces) = fragment {
        stated::add(facts, pieces, &mut outcomes, &mut findings);
    }
    if facts.is_without_kubernetes() {
        without_kubernetes::drop_gaps(&mut outcomes);
    }
    (outcomes, findings)
}

/// The pipeline, once everything is read. `docs/architecture.md` describes its stages.
fn conclude(
    facts: &Facts<'_>,
    cluster: Option<&Cluster>,
    checks: &[&'static Check],
    scope: &Scope,
    fragment: Option<&Pieces>,
    baseline: Option<&Comparison>,
) -> Diagnosis {
    let operator_version = operator_version(facts, cluster);

    let (outcomes, findings) = observe(facts, checks, fragment);
    let (mut findings, mut analyses) = search(facts, findings, scope);
    let keys = alike::keys(&findings);
    link(facts, &mut findings, &outcomes, &analyses);
    explain::roots(facts, &mut findings, &mut analyses, baseline);
    let mut findings = alike::incidents(findings, &keys, &analyses, scope.apart);
    planned::demote(facts, &mut findings, |findings| impact(facts, checks, findings));
    present(facts, &mut findings, &outcomes, scope, operator_version.as_deref());
    let impact = impact(facts, checks, &findings).filter(|_| !scope.as_written);
    let roots = rank::rank(&mut findings, impact.as_ref());

    let degraded = degraded(facts, &outcomes, &findings);
    let object = facts.ceph_clusters().ok().and_then(|all| {
        let cluster = cluster?;
        all.iter().find(|object| object.metadata.namespace == cluster.ns && object.metadata.name == cluster.name)
    });
    let seen = facts.ceph_clusters().unwrap_or_default().iter().filter(|_| cluster.is_none());
    Diagnosis {
        cluster: cluster.cloned(),
        left_out: seen.map(|object| format!("{}/{}", object.metadata.namespace, object.metadata.name)).collect(),
        object: object.cloned(),
        operator_version,
        vitals: cluster.map(|_| vitals(facts, object)),
        impact,
        basis: Basis { verified: verified(facts, &outcomes, &findings, &degraded), degraded, ..Basis::default() },
        outcomes,
        findings,
        roots,
        overviews: Vec::new(),
        rounds: 0,
        suppressions: Ok(None),
    }
}

/// The candidates for the cause of each finding.
fn search(
    facts: &Facts<'_>,
    findings: Vec<(&'static Check, Finding)>,
    scope: &Scope,
) -> (Vec<Placed>, explain::Analyses) {
    let analyses = match scope.as_written {
        true => findings.iter().map(|(check, finding)| Analysis::of_check(check, finding)).collect(),
        false => reading::analyze(facts, &findings),
    };
    place(findings, analyses)
}

fn link(facts: &Facts<'_>, findings: &mut [Placed], outcomes: &[Outcome], analyses: &explain::Analyses) {
    let lead = |placed: &Placed| {
        let best = analyses.get(&placed.id)?.best();
        Some(causes::Lead { evidence: best.cited(facts, &placed.finding), is_specific: best.is_specific() })
    };
    let leads: Vec<causes::Lead> = findings.iter().map(|placed| lead(placed).unwrap_or_default()).collect();
    causes::link_with(facts, findings, outcomes, &leads);
}

/// Fits the remedies to this cluster and checks their actions, states the doubts, and redacts.
fn present(facts: &Facts<'_>, findings: &mut [Placed], outcomes: &[Outcome], scope: &Scope, rook: Option<&str>) {
    for Placed { finding: Finding { remedy, .. }, .. } in findings.iter_mut() {
        if !scope.as_written {
            reading::drop_redundant_steps(facts, remedy);
        }
        actions::choose_shell(facts, remedy);
    }
    if !scope.as_written {
        explain::doubts(findings, outcomes);
    }
    let owners = owners::Owners::new(facts, rook.and_then(parse_version));
    for Placed { check, finding, not_ruled_out, .. } in findings.iter_mut() {
        if facts.is_without_kubernetes() || (facts.is_without_rook() && check.area.is_of_ceph()) {
            without_kubernetes::adapt(finding);
            not_ruled_out.clear();
        } else if finding.severity > Severity::Info {
            hosts::adapt(facts, finding);
        }
        if finding.explanation.confidence > crate::check::Confidence::Low {
            culprit::name(facts, &mut finding.remedy, finding.explanation.confidence);
        }
        replacement::amend_wait(facts, finding);
        // From here on, nothing reads the text of a remedy.
        actions::check(facts, &mut finding.remedy);
        if finding.severity > Severity::Info && !facts.is_without_kubernetes() {
            owners.annotate(&mut finding.remedy);
        }
        // A remedy with no command is not guided.
        if finding.remedy.fix == FixKind::Guided && finding.remedy.steps.is_empty() {
            finding.remedy.fix = FixKind::Advice;
        }
        // Logs and messages were redacted when they were read. Evidence also quotes fields, such as arguments and settings.
        finding.evidence.iter_mut().for_each(|it| redact::string(&mut it.excerpt));
    }
    scrub::findings(facts, findings);
}

/// The tag of the operator's image.
fn operator_version(facts: &Facts<'_>, cluster: Option<&Cluster>) -> Option<String> {
    let ns = &cluster?.operator_ns;
    let operator = facts.operators().ok()?.iter().find(|operator| operator.metadata.namespace == *ns)?;
    operator.image_tag().map(str::to_owned)
}

/// Assigns each finding its id; a duplicate id is the same fault reported twice, and the worse one is kept.
fn place(findings: Vec<(&'static Check, Finding)>, analyses: Vec<Analysis>) -> (Vec<Placed>, explain::Analyses) {
    let mut by_id = explain::Analyses::new();
    let mut placed: BTreeMap<String, Placed> = BTreeMap::new();
    let mut order = Vec::new();
    for ((check, finding), analysis) in findings.into_iter().zip(analyses) {
        let id = id(check, &finding);
        let worse = placed.get(&id).is_none_or(|other| other.finding.severity < finding.severity);
        if worse {
            if !placed.contains_key(&id) {
                order.push(id.clone());
            }
            let new =
                Placed { id: id.clone(), check, finding, causes: vec![], consequences: vec![], not_ruled_out: vec![] };
            by_id.insert(id.clone(), analysis);
            placed.insert(id, new);
        }
    }
    (order.iter().filter_map(|id| placed.remove(id)).collect(), by_id)
}

/// `CODE/Kind/[ns/]name[#detail]`
pub fn id(check: &Check, finding: &Finding) -> String {
    let mut id = check.code.to_owned();
    if let Some(object) = finding.objects.first() {
        let name = object.stable.as_deref().unwrap_or(&object.name);
        let ns = if object.namespace.is_empty() { String::new() } else { format!("{}/", object.namespace) };
        id.push_str(&format!("/{}/{ns}{name}", object.kind));
    }
    if let Some(detail) = &finding.detail {
        id.push_str(&format!("#{detail}"));
    }
    id
}

/// The places of a finding as reports write them.
pub fn places(finding: &Finding) -> Vec<String> {
    finding.at.iter().map(Place::to_string).collect()
}
