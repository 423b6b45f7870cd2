//! Losing facts may turn answers into unknown; it never turns a finding into a pass, nor a pass into a finding.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::Timestamp;
use rookdoctor::check::{Activity, Answered, Check, Confidence, Finding, Place};
use rookdoctor::diagnosis::{Diagnosis, Placed, Status, ask, id};
use rookdoctor::facts::archive::Tree;
use rookdoctor::facts::bundle::Bundle;
use rookdoctor::facts::{Answer, Cost, Fact, Facts, Gap, Reading, Source, Why, kinds, query};
use serde_json::{Value, json};

use crate::engine::Refusing;
use crate::fixes::capture;
use crate::scenarios::diagnosis;
use crate::{real, support};

#[derive(Clone, Copy, Debug)]
enum Loss {
    NotCaptured,
    Forbidden,
    Unreachable,
    Timeout,
    Malformed,
}

const LOSSES: [Loss; 5] = [Loss::NotCaptured, Loss::Forbidden, Loss::Unreachable, Loss::Timeout, Loss::Malformed];

/// A source that withholds, refuses, delays or mangles a share of its facts, the same ones for the same seed.
struct Faulty {
    inner: Arc<Bundle>,
    seed: u64,
    /// Of a hundred facts, so many are lost.
    share: u64,
    /// Delay some forever, so that the deadline ends the run.
    hangs: bool,
    /// If set, no other fact is lost.
    only: Option<BTreeSet<Fact>>,
    /// If not set, the seed chooses one for each fact.
    loss: Option<Loss>,
    read: Mutex<BTreeSet<Fact>>,
    lost: Mutex<BTreeSet<Fact>>,
}

impl Faulty {
    fn new(inner: impl Into<Arc<Bundle>>, seed: u64, share: u64) -> Self {
        let (read, lost) = Default::default();
        Self { inner: inner.into(), seed, share, hangs: false, only: None, loss: None, read, lost }
    }

    fn without(inner: impl Into<Arc<Bundle>>, fact: Fact, loss: Loss) -> Self {
        Self { only: Some([fact].into()), loss: Some(loss), ..Self::new(inner, 0, 100) }
    }
}

/// What bundles of older versions and other tools lack, and have to be diagnosed without: see `docs/limits.md`.
fn is_optional(fact: &Fact) -> bool {
    match fact {
        _ if rookdoctor::checks::csi::volume_unusable::ready_pods::is_of_sample(fact) => true,
        Fact::Socket { command, .. } => query::command(command, "").is_some(),
        Fact::List { kind, .. } => {
            *kind == kinds::VOLUME_SNAPSHOT || (kind.group.contains("ceph") && *kind != kinds::CEPH_CLUSTER)
        }
        Fact::Object { kind, .. } => *kind == kinds::NAMESPACE,
        Fact::Log { container, .. } => ["provision", "csi-provisioner"].contains(&container.as_str()),
        fact => matches!(fact, Fact::Inspect { .. } | Fact::FileErrors { .. } | Fact::SecretNames { .. }),
    }
}

impl Source for Faulty {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        let mut hasher = DefaultHasher::new();
        (self.seed, fact).hash(&mut hasher);
        let lot = hasher.finish();
        if lot % 100 >= self.share || self.only.as_ref().is_some_and(|only| !only.contains(fact)) {
            self.read.lock().unwrap().insert(fact.clone());
            return self.inner.fetch(fact);
        }
        self.lost.lock().unwrap().insert(fact.clone());
        async move {
            match self.loss.unwrap_or(LOSSES[(lot / 100 % 5) as usize]) {
                Loss::NotCaptured if !is_optional(fact) => Err(Why::NotCaptured),
                Loss::NotCaptured | Loss::Forbidden => Err(Why::Forbidden("not for you".into())),
                Loss::Unreachable => Err(Why::Unreachable("connection reset".into())),
                Loss::Timeout if self.hangs => futures::future::pending().await,
                Loss::Timeout => Err(Why::Timeout),
                Loss::Malformed => Ok(mangled(fact)),
            }
        }
        .boxed()
    }
    fn now(&self) -> Timestamp {
        self.inner.now()
    }
    fn cost(&self) -> Cost {
        self.inner.cost()
    }
    fn server_version(&self) -> Option<String> {
        self.inner.server_version()
    }
}

/// An answer that is not what it should be; each is recognised as malformed.
fn mangled(fact: &Fact) -> Reading {
    match fact {
        Fact::List { .. } | Fact::Object { .. } => Answer::Objects(vec![json!({"metadata": "not a map"})]),
        Fact::Ceph { .. } | Fact::Socket { .. } | Fact::Inspect { .. } => Answer::Text(b"\n{\"truncat".to_vec()),
        _ => Answer::Objects(vec![json!("nonsense")]),
    }
    .into()
}

/// Whether the complete diagnosis has a fault of this object or daemon too. A symptom may stand in for a cause that was lost,
/// but must not claim another one, except from the failed object's own error.
fn was_explained(finding: &Finding, whole: &Diagnosis) -> bool {
    let mut known = whole.findings.iter().map(|it| &it.finding).filter(|it| it.severity >= finding.severity);
    (finding.explanation.confidence == Confidence::Low || finding.detail.as_deref() == Some("status"))
        && known.any(|known| {
            finding.objects.first().is_some_and(|it| it.kind != "CephCluster" && known.objects.contains(it))
                || finding.at.iter().any(|it| matches!(it, Place::Daemon(_)) && known.at.contains(it))
        })
}

/// The ids of a check's findings, before the engine drops those that others cover.
fn own_ids(source: &dyn Source, whole: &Diagnosis, check: &Check) -> BTreeSet<String> {
    let Some(cluster) = &whole.cluster else { return BTreeSet::new() };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    match runtime.block_on(ask(source, cluster, Duration::from_secs(30), check.run)) {
        Ok(Answered::Judged { findings, .. }) => findings.iter().map(|it| id(check, it)).collect(),
        _ => BTreeSet::new(),
    }
}

/// The findings of a diagnosis that share an object or a daemon with this one.
fn about_the_same<'d>(own: &'d Finding, diagnosis: &'d Diagnosis) -> impl Iterator<Item = &'d Finding> {
    diagnosis.findings.iter().map(|it| &it.finding).filter(|other| {
        own.objects.iter().any(|it| it.kind != "CephCluster" && other.objects.contains(it))
            || own.at.iter().any(|it| matches!(it, Place::Daemon(_)) && other.at.contains(it))
    })
}

fn is_recovering(finding: &Finding) -> bool {
    finding.activity == Activity::Recovering
}

/// Whether a finding that only repeats a status has given way to another about the same object.
fn is_replaced(finding: &Finding, lossy: &Diagnosis) -> bool {
    (is_recovering(finding) || finding.detail.as_deref() == Some("status"))
        && about_the_same(finding, lossy).any(|it| it.severity >= finding.severity)
}

/// Whether a new finding was there all along, covered by another; or its object has joined or left those in progress, since
/// what cannot be read excuses no error.
fn was_reported(Placed { id, check, finding, .. }: &Placed, source: &Faulty, whole: &Diagnosis) -> bool {
    about_the_same(finding, whole).any(|it| is_recovering(it) || is_recovering(finding))
        || own_ids(&*source.inner, whole, check).contains(id)
}

/// The cluster, check and lost fact of each answer that changes on purpose: see `docs/limits.md`.
const FALLBACKS: &[(&str, &str, &str)] = &[
    // A paste has no CephCluster to show that the cluster is new.
    ("no-device-mapper", "CEPH006", "API discovery"),
    ("no-node-selected", "CEPH006", "API discovery"),
    ("CEPH006-being-made-near-miss", "CEPH006", "API discovery"),
    ("CEPH006-being-made-near-miss", "CEPH006", "cephclusters"),
    ("combined-two-minutes-old-near-miss", "CEPH012", "cephclusters"),
    // There the mons' Deployments stand in for it.
    ("ACC003-nothing-but-crds", "OPR001", "API discovery"),
    ("ACC003-nothing-but-crds", "OPR001", "cephclusters"),
    // Earlier captures lack the PVC and PV of a pod that has only just begun to wait.
    ("CSI011-waits-after-a-change", "CSI011", "PersistentVolumeClaim "),
    ("CSI011-waits-after-a-change", "CSI011", "PersistentVolume "),
    // Earlier roles and captures lack them. The report lists the VolumeSnapshots as not verified.
    ("CSI030-snapshot-missing", "CSI030", "volumesnapshotcontents"),
    // Earlier captures lack them, so the check does not apply, and gives that reason.
    ("NET028-sandbox-hangs-without-an-event", "NET028", "clusterrolebindings"),
    // The roles of earlier versions cannot read Jobs, so the PVC is reported after its deadline.
    ("finished-job-holds-claim", "CSI020", "Job export"),
    // Users are listed across namespaces only where the role allows it. ACC002 reports the denied read.
    ("object-user-in-app-namespace", "OPR017", "cephobjectstoreusers"),
    // Downgraded mons may not answer, so the CephCluster's status stands in.
    ("IMG010-stale-status-near-miss", "IMG010", "ceph versions"),
    // The failure was observed, and what accounts for it cannot be read.
    ("NET027-mon-being-replaced-near-miss", "NET027", "log of rook-ceph/rook-ceph-operator"),
    ("CSI003-node-plugin-unhealthy-near-miss", "NODE017", "nodes"),
    ("OSD005-made-and-not-listed", "OSD007", "deployments"),
    ("pdb-blocks-drain", "CSI028", "nodes"),
    ("cordoned-node-has-another-hostname", "CSI028", "nodes"),
    ("cordoned-node-has-another-hostname", "CSI028", "Node "),
    ("OPR014-errors-repeated-near-miss", "OPR014", "API discovery"),
    ("OPR014-errors-repeated-near-miss", "OPR014", "objectbucketclaims"),
    // The mons' admin sockets stand in, and were read during an election.
    ("rollout-between-daemons", "MON001", "ceph status"),
    ("rollout-between-daemons", "MON002", "ceph status"),
];

/// Reads that show the first sign of a fault and that older bundles lack: see `docs/limits.md`.
const UNRECORDED: &[(&str, &str)] = &[
    ("CEPH020", "log of rook-ceph/rook-ceph-rgw"),
    ("NET027", "pods (status.phase=Pending"),
    ("NODE001", "leases"),
    ("NODE020", "ceph osd perf"),
    ("NODE020", "ceph osd tree"),
    ("NODE020", "log of rook-ceph/rook-ceph-rgw"),
];

fn falls_back(name: &str, check: &Check, source: &Faulty) -> bool {
    let is_lost = |fact: &str| source.lost.lock().unwrap().iter().any(|it| it.to_string().starts_with(fact));
    let is_older = matches!(source.loss, Some(Loss::NotCaptured)) && real::names().any(|it| it == name);
    FALLBACKS.iter().any(|&(cluster, code, fact)| (cluster, code) == (name, check.code) && is_lost(fact))
        || (is_older && UNRECORDED.iter().any(|&(code, fact)| code == check.code && is_lost(fact)))
}

fn compare(name: &str, source: &Faulty, whole: &Diagnosis, lossy: &Diagnosis) -> Vec<String> {
    let seed = source.seed;
    let pairs = whole.outcomes.iter().zip(&lossy.outcomes).filter(|(outcome, _)| !outcome.check.about_sight);
    let wrong = pairs.filter(|(before, after)| match before.status {
        Status::Found => {
            !matches!(after.status, Status::Found | Status::Unknown)
                && !whole
                    .findings
                    .iter()
                    .filter(|it| it.check == before.check)
                    .all(|it| is_replaced(&it.finding, lossy))
        }
        Status::Passed | Status::NotApplicable => lossy.findings.iter().any(|it| {
            it.check == after.check && !was_explained(&it.finding, whole) && !was_reported(it, source, whole)
        }),
        Status::Unknown => false,
    });
    wrong
        .filter(|(before, _)| !falls_back(name, before.check, source))
        .map(|(before, after)| {
            let code = before.check.code;
            let found = lossy.findings.iter().find(|placed| placed.check.code == code);
            let found = found.map(|placed| placed.finding.summary.english()).unwrap_or_default();
            format!("{name} seed {seed}: {code} was {:?}, is {:?} {found}{}", before.status, after.status, after.why())
        })
        .collect()
}

/// The answers that change, with the fewest lost facts that it takes.
fn changed_answers(name: &str, seed: u64, share: u64) -> Vec<String> {
    let tree = support::cluster(name);
    let run = |only| {
        let source = Faulty { only, ..Faulty::new(support::bundle(tree.clone()), seed, share) };
        (compare(name, &source, diagnosis(name), &support::run(&source)), source.lost.into_inner().unwrap())
    };
    let (wrong, mut lost) = run(None);
    if wrong.is_empty() {
        return wrong;
    }
    for fact in lost.clone() {
        lost.remove(&fact);
        if run(Some(lost.clone())).0.len() < wrong.len() {
            lost.insert(fact);
        }
    }
    wrong.into_iter().chain(lost.iter().map(|fact| format!("    without {fact}"))).collect()
}

/// Of a hundred facts, so many are lost.
const SHARES: [u64; 5] = [3, 6, 12, 20, 40];

#[test]
fn lost_facts_never_change_an_answer() {
    let work = support::one_in(60, 0, support::clusters());
    let wrong = support::in_parallel(&work, |&name| {
        // The seeds rotate with the sample. The name is in them so that a new scenario changes no other's.
        let at = name.bytes().map(usize::from).sum::<usize>() + support::sample();
        // Few facts lost finds wrong turns within a check, many lost finds wrong turns between them.
        let every = support::IS_NIGHTLY;
        let rounds = (0..SHARES.len()).filter(|round| every || *round == at % SHARES.len());
        rounds.flat_map(|round| changed_answers(name, (1_000 * round + at) as u64, SHARES[round])).collect::<Vec<_>>()
    });
    let wrong = wrong.concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The status of a check that runs alone, which takes a fraction of the time of a diagnosis.
fn status_alone(source: &dyn Source, whole: &Diagnosis, check: &Check) -> Status {
    let Some(cluster) = &whole.cluster else { return Status::Unknown };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let run = |facts: &Facts<'_>| Ok(((check.run)(facts)?, facts.flaws()));
    match runtime.block_on(ask(source, cluster, Duration::from_secs(30), run)) {
        Ok((Answered::Judged { findings, .. }, _)) if !findings.is_empty() => Status::Found,
        Ok((Answered::Judged { blind, .. }, _)) if !blind.is_empty() => Status::Unknown,
        Ok((_, flaws)) if !flaws.is_empty() => Status::Unknown,
        Err(Gap::Unknown(_)) => Status::Unknown,
        _ => Status::Passed,
    }
}

/// The answers that change when one fact is lost, of the checks that fire and of the one that the cluster is named for.
fn changed_by_one_fact(name: &str, tree: Tree, losses: &[Loss]) -> Vec<String> {
    let bundle = Arc::new(support::bundle(tree));
    let whole = &support::run(&*bundle);
    let outcomes = whole.outcomes.iter().filter(|it| it.status == Status::Found || name.starts_with(it.check.code));
    let mut wrong = Vec::new();
    for check in outcomes.map(|it| it.check).filter(|it| !it.about_sight) {
        let complete = Faulty::new(Arc::clone(&bundle), 0, 0);
        let before = status_alone(&complete, whole, check);
        for fact in complete.read.into_inner().unwrap() {
            for &loss in losses {
                let source = Faulty::without(Arc::clone(&bundle), fact.clone(), loss);
                if ![before, Status::Unknown].contains(&status_alone(&source, whole, check)) {
                    let changed = compare(name, &source, whole, &support::run(&source));
                    wrong.extend(changed.into_iter().map(|it| format!("{it}\n    without {fact}: {loss:?}")));
                }
            }
        }
    }
    wrong
}

/// Among many lost facts, one usually makes the check unknown and so hides what another does.
#[test]
fn no_single_lost_fact_changes_an_answer() {
    let work = support::one_in(60, 30, support::clusters());
    let losses = [Loss::NotCaptured, Loss::Forbidden];
    let wrong = support::in_parallel(&work, |name| changed_by_one_fact(name, support::cluster(name), &losses)).concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_single_lost_fact_changes_the_answer_of_a_real_capture() {
    let work = support::one_in(30, 0, real::names());
    let losses = [Loss::Timeout, Loss::NotCaptured, Loss::Forbidden];
    let wrong = support::in_parallel(&work, |name| changed_by_one_fact(name, capture(name), &losses)).concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// An older bundle may lack these reads, but the rest of it already shows a sign of the fault.
#[test]
fn a_sign_of_a_fault_is_unknown_in_a_capture_without_the_read_that_decides() {
    let cases = [
        ("disk-slow-before-warning", "NODE020", "inspection of osd-sample"),
        ("node-off-and-still-ready", "NODE001", "inspection of mounts"),
        ("object-user-in-app-namespace", "OPR017", "cephclusters.ceph.rook.io in default"),
        ("osd-restarted-every-minute", "NODE016", "events (reason=Started)"),
        ("s3-unsigned-header", "CEPH024", "log of default/uploader"),
        ("s3-unsigned-header", "CEPH024", "pods (status.podIP="),
    ];
    for (name, code, fact) in cases {
        let omit = move |it: &Fact| it.to_string().starts_with(fact).then_some(Why::NotCaptured);
        let lossy = support::run(&Refusing::of(capture(name), omit));
        let outcome = lossy.outcomes.iter().find(|it| it.check.code == code).unwrap();
        assert_eq!(outcome.status, Status::Unknown, "{code} in {name} without {fact}");
    }
}

#[test]
fn a_late_lease_is_unknown_where_the_node_may_not_be_inspected() {
    let deny =
        |it: &Fact| it.to_string().starts_with("inspection of mounts").then(|| Why::NotOffered("not for you".into()));
    let lossy = support::run(&Refusing::of(capture("node-off-and-still-ready"), deny));
    assert_eq!(lossy.outcomes.iter().find(|it| it.check.code == "NODE001").unwrap().status, Status::Unknown);
}

#[test]
fn a_slow_osd_is_unknown_where_it_may_not_be_sampled() {
    let deny = |it: &Fact| {
        it.to_string().starts_with("inspection of osd-sample").then(|| Why::NotOffered("not for you".into()))
    };
    let lossy = support::run(&Refusing::of(capture("disk-slow-before-warning"), deny));
    assert_eq!(lossy.outcomes.iter().find(|it| it.check.code == "NODE020").unwrap().status, Status::Unknown);
}

#[test]
fn a_client_that_still_reads_gets_a_note_without_its_log() {
    let mut tree = capture("s3-unsigned-header");
    let is_gateway_log = |path: &str| path.contains("/rgw/logs/");
    let (path, log) = tree.below("namespaces/rook-ceph/pods/").find(|(path, _)| is_gateway_log(path)).unwrap();
    let (path, mut log) = (path.to_owned(), log.bytes().unwrap().to_vec());
    log.extend(b"2027-01-01T16:18:03.395954262Z beast: - 10.244.3.11 - photos [-] \"GET - -\" 200\n");
    tree.write(&path, log);
    for (why, status) in [(Why::Forbidden("not for you".into()), Status::Found), (Why::Timeout, Status::Unknown)] {
        let deny = |it: &Fact| it.to_string().starts_with("log of default/uploader").then(|| why.clone());
        let lossy = support::run(&Refusing::of(tree.clone(), deny));
        assert_eq!(lossy.outcomes.iter().find(|it| it.check.code == "CEPH024").unwrap().status, status, "{why}");
    }
}

#[test]
fn a_masked_storage_class_is_neither_missing_nor_of_another_driver() {
    let cases = [
        (capture("cephfs-pvc-filled-up"), "CSI024", "default/core/persistentvolumeclaims"),
        (capture("osd-frozen"), "NODE020", "default/core/persistentvolumeclaims"),
        (capture("driver-without-snapshotter"), "CSI017", "default/core/persistentvolumeclaims"),
        (support::cluster("OSD012-no-such-class"), "OSD012", "rook-ceph/core/persistentvolumeclaims"),
        (support::cluster("CEPH018-store-and-class"), "CEPH018", "apps/objectbucket.io/objectbucketclaims"),
    ];
    let class = regex::Regex::new(r#"(storageClassName"?: ?)"?[a-z][\w.-]*"?"#).unwrap();
    for (mut tree, code, file) in cases {
        let path = format!("namespaces/{file}.yaml");
        let text = String::from_utf8_lossy(&tree.file(&path).unwrap().bytes().unwrap()).into_owned();
        tree.write(&path, class.replace_all(&text, r#"$1"***HIDDEN***""#).into_owned().into_bytes());
        let masked = support::run(&support::bundle(tree));
        let outcome = masked.outcomes.iter().find(|it| it.check.code == code).unwrap();
        assert_eq!(outcome.status, Status::Unknown, "{code}");
        assert!(outcome.why().contains("StorageClass was redacted"), "{code}{}", outcome.why());
    }
}

#[test]
fn a_timeout_of_the_api_server_does_not_show_that_a_node_is_down() {
    let bundle = Arc::new(support::bundle(capture("node-off-and-still-ready")));
    let complete = Faulty::new(Arc::clone(&bundle), 0, 0);
    support::run(&complete);
    let fact = complete.read.into_inner().unwrap().into_iter().find(|it| it.to_string() == "daemonsets.apps").unwrap();
    let lossy = support::run(&Faulty::without(bundle, fact, Loss::Timeout));
    assert_eq!(lossy.outcomes.iter().find(|it| it.check.code == "NODE001").unwrap().status, Status::Unknown);
}

#[test]
fn a_node_that_cannot_be_tested_does_not_hide_the_clock_of_another() {
    let deny = |it: &Fact| (it.to_string() == "daemonsets.apps").then_some(Why::Timeout);
    let lossy = support::run(&Refusing::new("NODE004-beside-a-late-lease", deny));
    assert_eq!(lossy.outcomes.iter().find(|it| it.check.code == "NODE001").unwrap().status, Status::Unknown);
    assert!(lossy.findings.iter().any(|it| it.id == "NODE004/Node/birch-cp1"));
}

#[test]
fn an_unreadable_prepare_pod_does_not_hide_a_lost_mon_store() {
    let deny = |it: &Fact| it.to_string().starts_with("Pod rook-ceph-osd-prepare").then_some(Why::Timeout);
    let lossy = support::run(&Refusing::new("OSD013-monitors-lost-their-store-and-a-job-hangs", deny));
    assert!(lossy.findings.iter().any(|it| it.finding.summary.english().contains("the monitors lost their store")));
}

#[test]
fn a_malformed_object_is_not_one_without_fields() {
    let store = Fact::Whole { kind: kinds::OBJECT_STORE, ns: "rook-ceph".into(), name: "objects".into() };
    let bundle = support::bundle(support::cluster("CEPH023-only-swift-near-miss"));
    let lossy = support::run(&Faulty::without(bundle, store, Loss::Malformed));
    assert_eq!(lossy.outcomes.iter().find(|it| it.check.code == "CEPH023").unwrap().status, Status::Unknown);
}

#[test]
fn a_waiting_snapshot_is_unknown_in_a_capture_without_its_pvc() {
    let omit =
        |it: &Fact| it.to_string().starts_with("PersistentVolumeClaim data-postgres-0").then_some(Why::NotCaptured);
    let lossy = support::run(&Refusing::new("CSI017-driver-without-snapshotter", omit));
    assert_eq!(lossy.outcomes.iter().find(|it| it.check.code == "CSI017").unwrap().status, Status::Unknown);
}

#[test]
fn a_denied_log_does_not_hide_the_status_of_its_pod() {
    let deny = |it: &Fact| matches!(it, Fact::Log { previous: true, .. }).then(|| Why::Forbidden("not for you".into()));
    let lossy = support::run(&Refusing::new("MON004-back-after-a-boot-near-miss", deny));
    assert_eq!(BTreeSet::from_iter(lossy.findings.iter().map(|it| it.check.code)), ["ACC002", "CSI028"].into());
}

#[test]
fn a_check_is_unknown_without_the_read_that_decides() {
    let cases = [
        ("CSI010-new-pvc-of-a-denied-provisioner", "CSI010", "log of rook-ceph/csi-"),
        ("CSI012-two-workloads", "CSI011", "PersistentVolumeClaim data-postgres-0"),
        ("CSI017-driver-without-snapshotter", "CSI017", "storageclasses"),
        ("CSI017-nobody-looks", "CSI017", "VolumeSnapshot nightly-1"),
        ("CSI020-pvc-lost", "CSI020", "persistentvolumeclaims (metadata.name"),
        ("CSI024-dead-mount-that-nobody-noticed", "CSI024", "pods in apps"),
        ("CSI024-unready-with-errors", "CSI024", "PersistentVolumeClaim "),
        ("NET020-bucket-client", "NET020", "networkpolicies"),
        ("NET020-bucket-client-served-near-miss", "NET020", "log of rook-ceph/rook-ceph-rgw"),
        ("NODE011-taint-without-a-name", "NODE011", "Node birch-w2"),
        ("NODE017-job-without-pods", "NODE017", "jobs.batch"),
        ("OPR001-operator-down-near-miss", "OPR001", "Deployment rook-ceph-operator"),
        ("OPR008-pool-force-deleted", "OPR008", "ceph osd pool ls"),
        ("OSD002-killed-before-it-had-a-number", "OSD013", "ceph osd dump"),
        ("OSD002-search-hangs-at-a-floppy", "OSD002", "log of rook-ceph/rook-ceph-osd-prepare"),
        ("OSD013-job-is-starting-near-miss", "OSD013", "Pod rook-ceph-osd-prepare"),
        ("OVN001-one-replica-restarts-near-miss", "OVN001", "Pod ovn-central"),
    ];
    for (name, code, fact) in cases {
        let deny = move |it: &Fact| it.to_string().starts_with(fact).then(|| Why::Forbidden("not for you".into()));
        let lossy = support::run(&Refusing::new(name, deny));
        let outcome = lossy.outcomes.iter().find(|it| it.check.code == code).unwrap();
        assert_eq!(outcome.status, Status::Unknown, "{code} in {name} without {fact}");
    }
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn a_source_that_hangs_is_cut_off_by_the_deadline() {
    for (at, example) in rookdoctor::examples::ALL.iter().enumerate() {
        let whole = diagnosis(example.name);
        let inner = support::bundle(support::base(example.name));
        let source = Faulty { hangs: true, ..Faulty::new(inner, at as u64, 20) };
        let lossy = support::run_within(&source, Duration::from_secs(1));
        let wrong = compare(example.name, &source, whole, &lossy);
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}

/// A source whose responses are well-formed but full of unexpected values, deterministic for a given seed.
struct Hostile {
    inner: Bundle,
    seed: u64,
}

impl Hostile {
    /// The lot of the next value of a fact.
    fn lot(&self, fact: &Fact, at: &mut u64) -> usize {
        *at += 1;
        let mut hasher = DefaultHasher::new();
        (self.seed, fact, *at).hash(&mut hasher);
        hasher.finish() as usize
    }

    /// Sets all numbers, or all times, to one value, or replaces a fraction of all values. One malformed object makes a
    /// list unknown, so the fraction is small.
    fn spoil(&self, fact: &Fact, at: &mut u64, value: &mut Value) {
        let numbers = [json!(0), json!(i32::MAX), json!(u32::MAX), json!(u64::MAX), json!(i64::MAX), json!(-1)];
        let times = [json!(Timestamp::MIN), json!(Timestamp::MAX)];
        let is_time = |text: &str| text.parse::<Timestamp>().is_ok();
        let (kind, lot) = (self.seed as usize % 12, self.lot(fact, at));
        let (hit, which) = (kind >= 8 && lot.is_multiple_of(100), lot / 100);
        match value {
            Value::Number(_) if kind < 6 => *value = numbers[kind].clone(),
            Value::String(text) if (6..8).contains(&kind) && is_time(text) => *value = times[kind - 6].clone(),
            Value::Number(_) if hit => *value = numbers[which % numbers.len()].clone(),
            Value::String(text) if hit && is_time(text) => *value = times[which % times.len()].clone(),
            Value::String(text) if hit => {
                let odd: String = text.char_indices().map(|(at, c)| if at % 5 == 2 { 'é' } else { c }).collect();
                let texts = [String::new(), odd, format!("{text}{text}"), "-".into(), "9".repeat(30)];
                *value = json!(texts[which % texts.len()]);
            }
            Value::Array(items) if hit => items.clear(),
            Value::Array(items) => items.iter_mut().for_each(|item| self.spoil(fact, at, item)),
            Value::Object(fields) => fields.values_mut().for_each(|field| self.spoil(fact, at, field)),
            _ => {}
        }
    }
}

impl Source for Hostile {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        async move {
            let mut reading = self.inner.fetch(fact).await?;
            let mut at = 0;
            match &mut reading.answer {
                Answer::Objects(objects) => objects.iter_mut().for_each(|object| self.spoil(fact, &mut at, object)),
                Answer::Rows(table) => {
                    table.cells.iter_mut().flatten().for_each(|cell| self.spoil(fact, &mut at, cell));
                }
                Answer::Text(text) => {
                    // A log is no JSON; its lines are.
                    let whole = serde_json::from_slice::<Value>(text);
                    let is_log = whole.is_err();
                    let lines = || String::from_utf8_lossy(text).lines().map(|line| json!(line)).collect();
                    let mut value = whole.unwrap_or_else(|_| Value::Array(lines()));
                    self.spoil(fact, &mut at, &mut value);
                    let lines = value.as_array().filter(|_| is_log);
                    let lines =
                        lines.map(|lines| lines.iter().filter_map(Value::as_str).collect::<Vec<_>>().join("\n"));
                    *text = lines.unwrap_or_else(|| value.to_string()).into_bytes();
                }
                Answer::Kinds(_) => {}
            }
            Ok(reading)
        }
        .boxed()
    }
    fn now(&self) -> Timestamp {
        self.inner.now()
    }
    fn cost(&self) -> Cost {
        self.inner.cost()
    }
    fn server_version(&self) -> Option<String> {
        self.inner.server_version()
    }
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn no_value_makes_a_check_panic() {
    let work: Vec<(u64, &str)> = (0..).zip(support::one_in(24, 0, support::clusters())).collect();
    support::in_parallel(&work, |&(seed, name)| {
        support::run(&Hostile { inner: support::bundle(support::cluster(name)), seed });
    });
}
