//! The guard in the cluster: a Deployment that runs `guard`, and the least that it may do.

use std::time::Duration;

use serde_json::{Value, json};

use super::{Manifest, Wanted, account, binding, config_map_role, namespace, plain, pod, policy};
use crate::check::Check;
use crate::fix::reach::Reach;
use crate::guard::book;
use crate::guard::policy::{Hours, Policy};
use crate::rbac::manifests::{Subject, granting};
use crate::rbac::table;

/// All its objects.
const NAME: &str = "rookdoctor-guard";
/// On two nodes, since the network of one may be what is broken. The Lease lets one work at a time.
const REPLICAS: u32 = 2;

/// The guard's scope and settings.
#[derive(Clone, Debug)]
pub struct Guarded {
    pub checks: Vec<&'static Check>,
    pub policy: Policy,
    pub dry_run: bool,
}

/// All objects, each after what it needs.
pub fn objects(wanted: &Wanted, guarded: &Guarded) -> Vec<Manifest> {
    let (into, ns) = (&wanted.into, &wanted.places.cluster);
    let subject = Subject::ServiceAccount { ns: into.clone(), name: NAME.into() };
    let reaches: Vec<_> = guarded.checks.iter().filter_map(|check| check.cures.map(Reach::of)).collect();
    let permissions = table::guard(&wanted.places, &reaches, guarded.dry_run);
    let mut all: Vec<Manifest> = wanted.create_namespace.then(|| plain(namespace(wanted))).into_iter().collect();
    all.push(plain(account(&metadata(into, NAME))));
    all.extend(granting(NAME, "guard", &permissions, &[subject]).into_iter().map(plain));
    if !guarded.dry_run {
        all.extend(journal(into, ns));
    }
    all.push(policy::policy(wanted, &metadata(into, NAME)));
    all.push(deployment(wanted, guarded));
    all
}

/// The journal, and the permission to write it.
fn journal(into: &str, ns: &str) -> [Manifest; 3] {
    let metadata = metadata(ns, &format!("{NAME}-journal"));
    let about =
        "The journal: what was done, for `fix history`. Empty here, so that applying it again takes nothing away.";
    [
        plain(config_map_role(&metadata, book::NAME)),
        plain(binding(&metadata, into, NAME)),
        Manifest { about: vec![about.into()], object: book::empty(ns) },
    ]
}

fn metadata(ns: &str, name: &str) -> Value {
    json!({"name": name, "namespace": ns,
        "labels": {"app.kubernetes.io/name": "rookdoctor", "app.kubernetes.io/component": "guard"}})
}

fn deployment(wanted: &Wanted, guarded: &Guarded) -> Manifest {
    let metadata = metadata(&wanted.into, NAME);
    let selector = json!({"matchLabels": metadata["labels"]});
    let mut pod = pod::pod(wanted, NAME, &args(wanted, guarded));
    pod["restartPolicy"] = "Always".into();
    // A step that is under way ends first.
    pod["terminationGracePeriodSeconds"] = 60.into();
    pod["affinity"] = json!({"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [
        {"weight": 100, "podAffinityTerm": {"labelSelector": selector, "topologyKey": "kubernetes.io/hostname"}}]}});
    let object = json!({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata,
        "spec": {"replicas": REPLICAS, "selector": selector,
            "template": {"metadata": {"labels": metadata["labels"]}, "spec": pod}}});
    let about = "Two pods, on two nodes if there are: the network of one may be what is broken. A Lease lets one work at a \
                 time. The policy is in the args.";
    Manifest { about: vec![about.into()], object }
}

fn args(wanted: &Wanted, guarded: &Guarded) -> Vec<String> {
    let Policy { after, every, per_day, hours } = guarded.policy;
    let codes: Vec<&str> = guarded.checks.iter().map(|check| check.code).collect();
    let mut args = vec!["guard".to_owned(), format!("--allow={}", codes.join(","))];
    args.extend(guarded.dry_run.then(|| "--dry-run".to_owned()));
    args.extend([
        format!("--after={}", time(after)),
        format!("--every={}", time(every)),
        format!("--per-day={per_day}"),
    ]);
    args.extend((hours != Hours::ALL_DAY).then(|| format!("--hours={hours}")));
    args.push(format!("--namespace={}", wanted.places.cluster));
    if wanted.places.operator != wanted.places.cluster {
        args.push(format!("--operator-namespace={}", wanted.places.operator));
    }
    args.extend(wanted.push.as_ref().map(|gateway| format!("--push={}", gateway.address())));
    // No fix rests on the log of an application.
    args.push("--no-app-logs".into());
    args.extend(
        (!guarded.checks.iter().any(|check| check.cures.map(Reach::of).is_some_and(|it| it.asks_ceph())))
            .then(|| "--no-exec".into()),
    );
    args
}

/// As flags take it.
fn time(time: Duration) -> String {
    match time.as_secs() {
        seconds if seconds > 0 && seconds.is_multiple_of(60) => format!("{}m", seconds / 60),
        seconds => format!("{seconds}s"),
    }
}
