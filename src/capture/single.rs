//! Reads one thing, mostly one that `capture --all` holds, from a cluster or a bundle, with the same limits and redaction.

mod named;
mod pods;

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{anyhow, bail, ensure};
use futures::future::join_all;
use rookdoctor_facts::withhold::{Scrubber, Withheld};
use serde_json::Value;

use super::collected::ceph_file;
use super::events::{self, Relevance};
use super::read::{Got, Read};
use super::{Plan, ceph, scope};
use crate::diagnosis::Scope;
use crate::facts::bundle::{Bundle, log_path};
use crate::facts::live::{Line, Live};
use crate::facts::{Answer, CephCommand, Fact, Kind, Select, Source, Why, kinds};
use crate::redact;

/// The default of `capture --since`.
const LOG_AGE: Duration = Duration::from_secs(24 * 3600);

pub(crate) struct Reader<'r> {
    /// It withholds and redacts by itself.
    pub source: &'r dyn Source,
    pub scrubber: &'r Scrubber,
    pub live: Option<&'r Live>,
    pub bundle: Option<&'r Bundle>,
}

/// The Ceph commands, without `ceph`.
pub(crate) fn ceph_commands() -> Vec<String> {
    let more = ceph::MORE.iter().filter(|it| !it.plain).map(|it| it.line.to_owned());
    CephCommand::ALL.iter().map(ToString::to_string).chain(more).chain(named::commands()).collect()
}

impl Reader<'_> {
    /// One object or all of a kind, and why some may be missing.
    pub async fn objects(
        &self,
        kind: Kind,
        ns: Option<&str>,
        name: Option<&str>,
    ) -> anyhow::Result<(Vec<Value>, Vec<Why>)> {
        let ns = ns.filter(|_| kind.namespaced);
        ns.into_iter().chain(name).try_for_each(check_name)?;
        let is_limited =
            scope::WITHIN.contains(&kind) || kinds::ON_DEMAND.contains(&kind) || kinds::UNCHECKED.contains(&kind);
        let is_limited = is_limited && kind.namespaced && (kind, ns) != (kinds::LEASE, Some("kube-node-lease"));
        if kind == kinds::POD && ns.is_some() && self.check_namespace(ns.unwrap_or_default()).await.is_err() {
            let (pods, mut unread) = self.read(kind, ns, name).await?;
            ensure!(
                name.is_none() || pods.iter().all(|it| pods::volumes(it).is_some()),
                "this pod of an application has no PVC"
            );
            let kept = Vec::from_iter(pods.iter().filter_map(pods::volumes));
            let withheld = pods.len() - kept.len();
            let why = format!("{withheld} pods are withheld, as they have no PVC and are not known to belong to Rook");
            unread.extend((withheld > 0).then_some(Why::NotOffered(why)));
            return Ok((kept, unread));
        }
        match ns {
            Some(ns) if is_limited => self.check_namespace(ns).await?,
            None if kind.namespaced && (is_limited || name.is_some()) => {
                return self.everywhere(kind, name, is_limited).await;
            }
            _ => {}
        }
        self.read(kind, ns, name).await
    }

    /// In all namespaces; a limited kind only in those where Rook, CSI or the network run.
    async fn everywhere(
        &self,
        kind: Kind,
        name: Option<&str>,
        is_limited: bool,
    ) -> anyhow::Result<(Vec<Value>, Vec<Why>)> {
        let (mut objects, mut unread) = (Vec::new(), Vec::new());
        let namespaces =
            if is_limited { self.system_namespaces().await.into_iter().map(Some).collect() } else { vec![None] };
        for read in join_all(namespaces.iter().map(|ns| self.read(kind, ns.as_deref(), None))).await {
            let (more, flaws) = read.unwrap_or_else(|error| (Vec::new(), vec![Why::NotOffered(error.to_string())]));
            objects.extend(more.into_iter().filter(|it| name.is_none_or(|name| it["metadata"]["name"] == name)));
            unread.extend(flaws);
        }
        let only = format!("only {} were read", Vec::from_iter(namespaces.into_iter().flatten()).join(", "));
        unread.extend(is_limited.then_some(Why::NotOffered(only)));
        Ok((objects, unread))
    }

    async fn system_namespaces(&self) -> BTreeSet<String> {
        let lists = [kinds::CEPH_CLUSTER, kinds::DEPLOYMENT, kinds::DAEMON_SET].map(|kind| self.read(kind, None, None));
        let mut all = BTreeSet::from(["kube-system".to_owned()]);
        for (at, list) in join_all(lists).await.into_iter().enumerate() {
            let objects = list.unwrap_or_default().0.into_iter().filter(|it| at == 0 || scope::is_system_workload(it));
            all.extend(objects.filter_map(|it| Some(it["metadata"]["namespace"].as_str()?.to_owned())));
        }
        all
    }

    async fn read(&self, kind: Kind, ns: Option<&str>, name: Option<&str>) -> anyhow::Result<(Vec<Value>, Vec<Why>)> {
        let fact = match name {
            Some(name) => Fact::Whole { kind, ns: ns.unwrap_or_default().into(), name: name.into() },
            None => Fact::List { kind, ns: ns.map(str::to_owned), select: Select::all() },
        };
        let hint = |why: &Why| {
            if kind.is_custom() && why.to_string().contains("404") { "; its CRD is not installed" } else { "" }
        };
        let mut reading = self.source.fetch(&fact).await.map_err(|why| anyhow!("{fact}: {why}{}", hint(&why)))?;
        let Answer::Objects(mut objects) = reading.answer else { bail!("{fact}: the answer has no objects") };
        if kind == kinds::EVENT {
            let (relevance, all) = (self.relevance(ns).await, objects.len());
            objects = objects.into_iter().filter_map(|it| relevance.kept(it)).collect();
            let withheld = all - objects.len();
            let why =
                format!("{withheld} Events are withheld, as they are not known to concern storage or the network");
            reading.flaws.extend((withheld > 0).then_some(Why::NotOffered(why)));
        }
        let trimmed = objects.into_iter().map(|object| serde_json::from_str(&Line::new(object).json));
        Ok((trimmed.collect::<Result<_, _>>()?, reading.flaws))
    }

    async fn relevance(&self, ns: Option<&str>) -> Relevance {
        let lists = join_all(events::KINDS.map(|kind| self.seen(kind, ns))).await;
        let mut relevance = Relevance::new();
        for (kind, objects) in events::KINDS.into_iter().zip(lists) {
            objects.iter().for_each(|it| relevance.add(kind, it));
        }
        relevance
    }

    /// The objects of a kind; none if they cannot be read.
    async fn seen(&self, kind: Kind, ns: Option<&str>) -> Vec<Value> {
        let read = self.source.fetch(&Fact::List { kind, ns: ns.map(str::to_owned), select: Select::all() }).await;
        if let Ok(Answer::Objects(objects)) = read.map(|it| it.answer) { objects } else { Vec::new() }
    }

    pub async fn log(&self, ns: &str, pod: &str, container: &str, previous: bool) -> anyhow::Result<String> {
        [ns, pod, container].into_iter().try_for_each(check_name)?;
        self.check_namespace(ns).await?;
        // A pod that cannot be read is judged by its name.
        let object = self.read(kinds::POD, Some(ns), Some(pod)).await.ok().and_then(|(mut all, _)| all.pop());
        let object = object.unwrap_or_else(|| serde_json::json!({"metadata": {"namespace": ns, "name": pod}}));
        match scope::log_of(&object, ns, container, previous) {
            fact @ Fact::Log { .. } => {
                let name = if previous { "previous" } else { "current" };
                self.text(&Read::Fact(fact), &format!("{}/{name}.log", log_path(ns, pod, container))).await
            }
            fact => match self.source.fetch(&fact).await.map_err(|why| anyhow!("{fact}: {why}"))?.answer {
                Answer::Text(text) => Ok(String::from_utf8_lossy(&text).into_owned()),
                _ => bail!("{fact}: the answer is not text"),
            },
        }
    }

    /// The answer to one of [`ceph_commands`].
    pub async fn ceph(&self, ns: &str, line: &str, name: Option<&str>) -> anyhow::Result<Value> {
        if let Some(command) = named::Command::find(line) {
            let words = command.words(name)?;
            let live = self.live.ok_or_else(|| anyhow!("ceph {line} is in no bundle: it needs the live cluster"))?;
            let text = live.ceph_answer(ns, &words, command.needs_mgr, false).await;
            let text = text.map_err(|why| anyhow!("ceph {}: {why}", words.join(" ")))?;
            let text = self.scrubber.file(false, &text).unwrap_or(text);
            let text = String::from_utf8_lossy(&redact::text(text)).into_owned();
            return Ok(serde_json::from_str(&text).unwrap_or_else(|_| text.lines().collect()));
        }
        ensure!(name.is_none(), "ceph {line} takes no name; use search");
        let of_checks = CephCommand::ALL.iter().find(|it| it.to_string() == line);
        let read = match (of_checks, ceph::MORE.iter().find(|it| !it.plain && it.line == line)) {
            (Some(&command), _) => Read::Fact(Fact::Ceph { ns: ns.into(), command }),
            (None, Some(command)) => Read::Ask { ns: ns.into(), command },
            (None, None) => {
                bail!(
                    "{line:?} is not in the list of commands: see this tool's schema. Those with NAME take it in `name`"
                )
            }
        };
        let (_, name, directory) = ceph_file(&read).unwrap_or_default();
        let text = self.text(&read, &format!("ceph/namespaces/{ns}/{directory}/{name}")).await?;
        Ok(serde_json::from_str(&text).unwrap_or_else(|_| text.lines().collect()))
    }

    /// `path` is its place in a bundle.
    async fn text(&self, read: &Read, path: &str) -> anyhow::Result<String> {
        let file = self.bundle.and_then(|it| it.tree().file(path).or(it.tree().file(&format!("{path}-pretty"))));
        let bounds = Plan::new(Scope::default(), true, LOG_AGE).logs;
        let text = match (self.live, file, read) {
            (Some(live), ..) => {
                read.perform(live, bounds).await.map(|it| if let Got::Text(text) = it { text } else { Vec::new() })
            }
            (_, Some(file), _) => file.bytes().map(Vec::from).map_err(Why::Malformed),
            (.., Read::Fact(fact)) => self
                .source
                .fetch(fact)
                .await
                .map(|it| if let Answer::Text(text) = it.answer { text } else { Vec::new() }),
            _ => Err(Why::NotCaptured),
        };
        let text = text.map_err(|why| anyhow!("{}: {why}", read.describe()))?;
        let text = if let Read::Fact(fact) = read { Withheld::default().output(fact, text) } else { text };
        let text = self.scrubber.file(path.ends_with(".log"), &text).unwrap_or(text);
        Ok(String::from_utf8_lossy(&redact::file(path, text)).into_owned())
    }

    /// A capture has pods, ConfigMaps and logs only where Rook, CSI or the network run.
    pub async fn check_namespace(&self, ns: &str) -> anyhow::Result<()> {
        let has_one = async |kind| {
            self.seen(kind, Some(ns))
                .await
                .iter()
                .any(|it| kind == kinds::CEPH_CLUSTER || scope::is_system_workload(it))
        };
        let is_system = ns == "kube-system"
            || has_one(kinds::CEPH_CLUSTER).await
            || join_all([has_one(kinds::DEPLOYMENT), has_one(kinds::DAEMON_SET)]).await.contains(&true);
        ensure!(
            is_system,
            "no part of Rook, CSI or the network was seen in the namespace {ns}; for an application use why, trace or events"
        );
        Ok(())
    }
}

/// A name becomes part of a URL or of a path.
fn check_name(name: &str) -> anyhow::Result<()> {
    let is_plain = name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "-._:".contains(c));
    ensure!(is_plain, "{name:?} is not a valid name");
    Ok(())
}
