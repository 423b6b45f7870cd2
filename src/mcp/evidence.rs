//! The tools that return raw evidence: objects, Events, logs, Ceph's answers and changes.

use std::cmp::Reverse;

use anyhow::{Context, bail};
use futures::future::join_all;
use jiff::Timestamp;
use rookdoctor_engine::recent_changes;
use serde::Deserialize;
use serde_json::{Value, json};

use super::paging::{page, split};
use super::tools::Arguments;
use crate::capture::single::Reader;
use crate::clean::{clean, telling};
use crate::diagnosis::{Scope, ask, ask_each};
use crate::facts::{Cluster, Kind, Why, kinds};
use crate::objects::kube::Event;
use crate::why::target::Target;

const LINE_LENGTH: usize = 4096;

/// A page, and why items may be missing.
fn answer(items: Vec<Value>, unread: &[impl ToString], arguments: &Arguments) -> Value {
    let mut answer = page(items, arguments);
    answer["notSeen"] = unread.iter().take(5).map(|it| clean(&it.to_string(), 200)).collect();
    answer
}

fn kind(word: &str) -> anyhow::Result<Kind> {
    let word = word.to_lowercase();
    let word = [("cm", "configmaps"), ("svc", "services"), ("pdb", "poddisruptionbudgets")]
        .iter()
        .find(|it| it.0 == word)
        .map_or(&*word, |it| it.1);
    if let Some(Target::Object(kind)) = Target::parse(word) {
        return Ok(kind);
    }
    let mut all = kinds::ALL.iter().chain(kinds::ON_DEMAND).copied();
    all.find(|it| it.plural == word || it.kind.eq_ignore_ascii_case(word) || it.resource() == word).with_context(|| {
        format!("{word} cannot be read: only the kinds that storage depends on can, and never Secrets")
    })
}

pub(crate) async fn objects(reader: &Reader<'_>, arguments: &Arguments) -> anyhow::Result<Value> {
    let Arguments { namespace, name, .. } = arguments;
    let (mut objects, unread) = reader.objects(kind(&arguments.kind)?, namespace.as_deref(), name.as_deref()).await?;
    let Some(name) = name else { return Ok(answer(objects.iter().map(row).collect(), &unread, arguments)) };
    let mut object = objects.pop().with_context(|| format!("{} {name} does not exist", arguments.kind))?;
    // Who wrote when is worth keeping. The lists of fields are most of the object.
    let managers = object.pointer_mut("/metadata/managedFields").and_then(Value::as_array_mut);
    managers.into_iter().flatten().filter_map(Value::as_object_mut).for_each(|it| drop(it.remove("fieldsV1")));
    Ok(answer(split("", object), &unread, arguments))
}

fn row(object: &Value) -> Value {
    const COLUMNS: [&str; 8] = [
        "/metadata/namespace",
        "/metadata/name",
        "/metadata/creationTimestamp",
        "/metadata/deletionTimestamp",
        "/spec/nodeName",
        "/spec/replicas",
        "/status/readyReplicas",
        "/status/phase",
    ];
    let cells = COLUMNS.iter().filter_map(|path| Some((path.rsplit('/').next()?, object.pointer(path)?.clone())));
    let ready = object["status"]["conditions"].as_array().into_iter().flatten().find(|it| it["type"] == "Ready");
    let containers =
        ["initContainerStatuses", "containerStatuses"].iter().filter_map(|it| object["status"][it].as_array());
    let failing = containers.flatten().find(|it| it["ready"] != true).into_iter();
    let failing = failing.flat_map(|it| [("state", it["state"].clone()), ("restartCount", it["restartCount"].clone())]);
    cells.chain(ready.map(|it| ("ready", it["status"].clone()))).chain(failing).collect()
}

pub(crate) async fn events(reader: &Reader<'_>, arguments: &Arguments) -> anyhow::Result<Value> {
    let (objects, mut unread) = reader.objects(kinds::EVENT, arguments.namespace.as_deref(), None).await?;
    let kind = if arguments.kind.is_empty() { "" } else { kind(&arguments.kind)?.kind };
    let mut events = Vec::new();
    for mut object in objects {
        object.as_object_mut().into_iter().for_each(|fields| fields.retain(|_, it| !it.is_null()));
        match Event::deserialize(&object) {
            Ok(event) => events.push((event, object)),
            Err(error) => unread.push(Why::Malformed(error.to_string())),
        }
    }
    events.retain(|(Event { involved_object: about, .. }, _)| {
        (kind.is_empty() || about.kind.eq_ignore_ascii_case(kind))
            && arguments.name.as_ref().is_none_or(|it| about.name == *it)
    });
    events.sort_by_key(|(it, _)| Reverse(it.last_seen()));
    let items = events.iter().map(|(it, object)| {
        json!({"object": format!("{} {}", it.involved_object.kind, it.involved_object.name), "namespace": it.metadata.namespace,
            "type": object["type"], "reason": it.reason, "message": it.message, "count": object["count"],
            "first": it.first_seen(), "last": it.last_seen()})
    });
    Ok(answer(items.collect(), &unread, arguments))
}

pub(crate) async fn logs(reader: &Reader<'_>, arguments: &Arguments) -> anyhow::Result<Value> {
    let (ns, pod) = (arguments.namespace.as_deref().unwrap_or_default(), &arguments.pod);
    let containers: Vec<String> = match &arguments.container {
        Some(container) => vec![container.clone()],
        None => {
            let object = reader.objects(kinds::POD, Some(ns), Some(pod)).await?.0.pop();
            let object = object.with_context(|| format!("pod {ns}/{pod} does not exist"))?;
            let all = ["initContainers", "containers"].iter().filter_map(|it| object["spec"][it].as_array()).flatten();
            all.filter_map(|it| Some(it["name"].as_str()?.to_owned())).collect()
        }
    };
    let logs = join_all(containers.iter().map(|it| reader.log(ns, pod, it, arguments.previous))).await;
    let unread: Vec<&anyhow::Error> = logs.iter().filter_map(|it| it.as_ref().err()).collect();
    if let Some(error) = unread.last().filter(|_| unread.len() == logs.len()) {
        bail!("{error}");
    }
    let mut lines: Vec<(&String, &str)> = Vec::new();
    for (container, log) in containers.iter().zip(&logs) {
        lines.extend(log.iter().flat_map(|it| it.lines()).map(|line| (container, line)));
    }
    lines.sort_by_cached_key(|(_, line)| line.split(' ').next()?.parse::<Timestamp>().ok());
    let items = lines.iter().rev().map(|(container, line)| {
        format!("[{container}] {}", telling(&clean(line, 16 * LINE_LENGTH), LINE_LENGTH)).into()
    });
    Ok(answer(items.collect(), &unread, arguments))
}

pub(crate) async fn ceph(reader: &Reader<'_>, scope: &Scope, arguments: &Arguments) -> anyhow::Result<Value> {
    let output = reader.ceph(&cluster(reader, scope).await?.ns, arguments.command.trim_start_matches("ceph ")).await?;
    Ok(page(split("", output), arguments))
}

pub(crate) async fn changes(reader: &Reader<'_>, scope: &Scope, arguments: &Arguments) -> anyhow::Result<Value> {
    let read = ask(reader.source, &cluster(reader, scope).await?, scope.timeout, recent_changes).await;
    let (changes, unread) = read.ok().context("the changes could not be read in time")?;
    let unread: Vec<String> = unread.iter().map(|it| format!("{}: {}", it.fact, it.why)).collect();
    Ok(answer(changes.iter().map(|it| json!({"at": it.at, "what": it.what.english()})).collect(), &unread, arguments))
}

async fn cluster(reader: &Reader<'_>, scope: &Scope) -> anyhow::Result<Cluster> {
    match &ask_each(reader.source, scope, |_| Ok(())).await[..] {
        [(Some(cluster), _)] => Ok(cluster.clone()),
        [] | [_] => bail!("no CephCluster was seen; diagnose says why"),
        _ => bail!("there are several CephClusters: give the namespace of one"),
    }
}
