//! Creates the pods for `--create`, and removes everything with their label.
//!
//! The ConfigMap owns the pods. The first probe to create it has the namespace to itself, and once it is gone Kubernetes
//! removes any remaining pods.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::future::{join_all, try_join_all};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::{LABEL, OWNER, Wanted};
use crate::exit::Exit;
use crate::facts::live::{Live, Permission, Write, Written};
use crate::facts::{Answer, Fact, Kind, Select, Source, Why, kinds};
use crate::objects::kube::Pod;

const POLL: Duration = Duration::from_secs(1);
/// Time allowed for a deletion to complete.
const GOING: Duration = Duration::from_secs(60);

const OURS: [Kind; 2] = [kinds::POD, kinds::CONFIG_MAP];

/// The further kinds of `--storage`.
pub(crate) const STORAGE: [Kind; 3] = [kinds::VOLUME_SNAPSHOT, kinds::CLAIM, kinds::BUCKET_CLAIM];

/// Permissions of `--storage` on these kinds.
pub(crate) fn storage_permissions(ns: &str, kinds: impl IntoIterator<Item = Kind>) -> BTreeSet<Permission> {
    let of = |kind: Kind| {
        let verbs = ["get", "list", "create", "delete"].into_iter().chain((kind == kinds::CLAIM).then_some("patch"));
        verbs.map(move |verb| permission(verb, kind, ns))
    };
    kinds.into_iter().flat_map(of).collect()
}

/// The kinds that a probe may have left. One that is not installed, or that this user may not list, has nothing of theirs.
async fn created_kinds(live: &Live, ns: &str) -> Vec<Kind> {
    let mut all = OURS.to_vec();
    for kind in STORAGE {
        match there(live, kind, ns, None).await {
            Err(Why::Forbidden(_)) => {}
            Err(_) if kind.is_custom() => {}
            _ => all.push(kind),
        }
    }
    all
}

/// Permissions needed in addition to exec in these pods.
pub fn permissions(ns: &str) -> Vec<Permission> {
    OURS.into_iter().flat_map(|kind| ["list", "create", "delete"].map(|verb| permission(verb, kind, ns))).collect()
}

fn permission(verb: &'static str, kind: Kind, ns: &str) -> Permission {
    Permission { verb, group: kind.group.to_owned(), plural: kind.plural.to_owned(), part: "", ns: ns.to_owned() }
}

fn create<'w>(kind: Kind, ns: &'w str, object: &'w Value) -> Write<'w> {
    Write::Create { kind, ns, object }
}

/// The server's dry-run error for each object; nothing for those it accepts.
pub async fn dry_run(live: &Live, wanted: &Wanted) -> Vec<String> {
    let all = [(kinds::CONFIG_MAP, &wanted.owner)].into_iter().chain(wanted.pods.iter().map(|pod| (kinds::POD, pod)));
    let mut refused = Vec::new();
    for (kind, object) in all {
        if let Err(why) = live.write(&create(kind, &wanted.ns, object), true).await {
            refused.push(format!("{} {}: {why}", kind.kind, object["metadata"]["name"].as_str().unwrap_or_default()));
        }
    }
    refused
}

/// Makes the owner, then its pods.
///
/// An owner that is there already is another's, and so are its pods: then nothing was applied.
pub async fn make(live: &Live, wanted: &Wanted) -> Result<(), (Exit, String)> {
    let owner = live.write(&create(kinds::CONFIG_MAP, &wanted.ns, &wanted.owner), false).await;
    let owner = owner.map_err(|why| match why {
        Written::Conflict(_) => {
            let why = format!(
                "another probe is under way in {}, or one was killed: `kubectl rookdoctor probe --clean` takes away what \
                 it left",
                wanted.ns
            );
            (Exit::FixNotApplied, why)
        }
        why => (Exit::Unknown, format!("the pods could not be created: {why}")),
    })?;
    let owner = json!([{"apiVersion": "v1", "kind": "ConfigMap", "name": OWNER, "uid": owner["metadata"]["uid"]}]);
    let owned = wanted.pods.iter().cloned().map(|mut pod| {
        pod["metadata"]["ownerReferences"] = owner.clone();
        pod
    });
    try_join_all(owned.map(|pod| make_pod(live, &wanted.ns, pod))).await.map(drop)
}

async fn make_pod(live: &Live, ns: &str, pod: Value) -> Result<Value, (Exit, String)> {
    let made = live.write(&create(kinds::POD, ns, &pod), false).await;
    made.map_err(|why| (Exit::Unknown, format!("the pods could not be created: {why}")))
}

/// The pods as they are when all are Ready, or when the time is over.
pub async fn ready(live: &Live, wanted: &Wanted, at_most: Duration) -> Result<Vec<Pod>, Why> {
    let end = Instant::now() + at_most;
    loop {
        let pods = there(live, kinds::POD, &wanted.ns, Some(&wanted.mark)).await?;
        let parsed = pods.into_iter().map(|mut pod| {
            kinds::strip_nulls(&mut pod);
            serde_json::from_value(pod).map_err(|error| Why::Malformed(error.to_string()))
        });
        let pods = parsed.collect::<Result<Vec<Pod>, Why>>()?;
        let is_over = |pod: &Pod| pod.is_ready() || ["Failed", "Succeeded"].contains(&pod.status.phase.as_str());
        if (pods.len() >= wanted.pods.len() && pods.iter().all(is_over)) || Instant::now() >= end {
            return Ok(pods);
        }
        sleep(POLL).await;
    }
}

/// Objects created by one probe; without its mark, by any probe.
async fn there(live: &Live, kind: Kind, ns: &str, mark: Option<&str>) -> Result<Vec<Value>, Why> {
    let select = Select::label(mark.map_or_else(|| LABEL.to_owned(), |mark| format!("{LABEL}={mark}")));
    match live.fetch(&Fact::List { kind, ns: Some(ns.to_owned()), select }).await?.answer {
        Answer::Objects(objects) => Ok(objects),
        _ => Err(Why::Malformed("a list was asked for".into())),
    }
}

/// Whatever has the label, as `Kind name`.
pub async fn left(live: &Live, ns: &str) -> Result<Vec<String>, Why> {
    let mut names = Vec::new();
    for kind in created_kinds(live, ns).await {
        let objects = there(live, kind, ns, None).await?;
        names.extend(
            objects.iter().filter_map(|it| Some(format!("{} {}", kind.kind, it["metadata"]["name"].as_str()?))),
        );
    }
    Ok(names)
}

/// Removes the objects of one probe, or of all, and returns when none are left. Requests in flight when the program was
/// interrupted may complete a moment later, so it polls until it finds nothing.
pub async fn clean(live: &Live, ns: &str, mark: Option<&str>) -> Result<(), String> {
    let end = Instant::now() + GOING;
    loop {
        let refused = match sweep(live, ns, mark).await {
            Ok(0) => return Ok(()),
            Ok(_) => None,
            Err(why) => Some(why),
        };
        let is_final = matches!(&refused, Some(Written::Refused(Why::Forbidden(_)) | Written::Denied(_)));
        if is_final || Instant::now() >= end {
            let why = refused.map(|why| format!(": {why}")).unwrap_or_default();
            return Err(format!("could not delete everything that the probe created in {ns}{why}"));
        }
        sleep(if refused.is_none() { POLL / 4 } else { POLL }).await;
    }
}

/// Deletes what is there, and says how much that was.
async fn sweep(live: &Live, ns: &str, mark: Option<&str>) -> Result<usize, Written> {
    let mut going = Vec::new();
    for kind in created_kinds(live, ns).await {
        let objects = there(live, kind, ns, mark).await.map_err(Written::Refused)?;
        going.extend(objects.into_iter().map(|object| delete(live, kind, ns, object)));
    }
    let count = going.len();
    for went in join_all(going).await {
        match went {
            Ok(_) | Err(Written::Gone | Written::Conflict(_)) => {}
            Err(why) => return Err(why),
        }
    }
    Ok(count)
}

async fn delete(live: &Live, kind: Kind, ns: &str, object: Value) -> Result<Value, Written> {
    let text = |key: &str| object["metadata"][key].as_str().unwrap_or_default();
    live.write(&Write::Delete { kind, ns, name: text("name"), uid: text("uid"), version: "" }, false).await
}
