//! `probe --storage`: plans, asks, probes, diagnoses what failed, and cleans up.

use std::time::Duration;

use anyhow::anyhow;
use futures::{StreamExt, stream};
use serde_json::{Value, json};

use super::create::Session;
use super::one;
use crate::check::{Confidence, ObjectRef, Severity};
use crate::cli::{DryRun, Format};
use crate::commands::opening::{Opened, or_interrupt, or_terminate, scope};
use crate::commands::print;
use crate::commands::progress::Progress;
use crate::diagnosis::{Diagnosis, Scope, ask_each, diagnose};
use crate::exit::{Exit, Failed};
use crate::facts::live::Resource;
use crate::facts::{Cluster, kinds};
use crate::fix::propose::roots;
use crate::probe::pods;
use crate::probe::storage::objects::Plan;
use crate::probe::storage::run::{Run, dry_run};
use crate::probe::storage::{ClassResult, Status, exit, human};
use crate::report::ApiVersion;
use crate::{checks, say};

const CLASSES_AT_ONCE: usize = 8;
/// A diagnosis has its own time: `--timeout` is that of a step.
const DIAGNOSIS: Duration = Duration::from_secs(60);

impl Session<'_> {
    pub(super) async fn storage(&self, opened: &Opened, only: Option<&str>) -> Result<Exit, Failed> {
        let (cluster, plan) = or_interrupt(self.storage_plan(opened, only)).await?;
        let used = plan.classes.iter().filter(|it| !it.is_retained);
        let objects: Vec<_> =
            used.clone().flat_map(|it| [plan.request(it), plan.pod(it, &plan.name(it), None)]).collect();
        let format = self.cli.output.output;
        if format == Format::Human || self.flags.dry_run.is_some() {
            let list = json!({"apiVersion": "v1", "kind": "List", "items": objects.iter().map(|(_, it)| it).collect::<Vec<_>>()});
            print(self.screen, format, &list, |_| human::plan(&plan, self.lang, self.screen.width))?;
        }
        let snapshots = used.filter(|it| it.snapshot_class.is_some()).map(|_| kinds::VOLUME_SNAPSHOT);
        let permissions = pods::storage_permissions(&plan.ns, objects.iter().map(|(kind, _)| *kind).chain(snapshots));
        let mut refusals = self.denied(permissions).await?;
        for object in objects.iter().filter(|_| self.flags.dry_run == Some(DryRun::Server)) {
            refusals.extend(dry_run(self.live, &plan.ns, object).await.map(|why| say!("{}", why.to_string())));
        }
        if let Some(exit) = self.early_exit(refusals).await? {
            return Ok(exit);
        }
        let progress = Progress::start(self.screen);
        let results = or_terminate(async { Ok(self.probe_classes(&cluster, &plan, &progress).await) }).await;
        progress.say("cleaning up");
        self.clean_up(&plan.ns, &plan.mark, &progress).await;
        let results = results?;
        let document = json!({"apiVersion": ApiVersion::V1, "kind": "StorageProbe", "exitCode": exit(&results).code(), "items": results});
        print(self.screen, format, &document, |_| human::results(&results, self.lang, self.screen.width))?;
        Ok(exit(&results))
    }

    async fn storage_plan(&self, opened: &Opened, only: Option<&str>) -> Result<(Cluster, Plan), Failed> {
        let scope = opened.scoped(Scope { timeout: DIAGNOSIS, ..scope(&self.cli.source) });
        let mark = format!("{:08x}", getrandom::u32()?);
        let (cluster, mut plan) = one(ask_each(opened.source(), &scope, |facts| Plan::new(facts, &mark)).await)?;
        let names: Vec<&str> = plan.classes.iter().map(|it| it.name.as_str()).collect();
        if names.is_empty() {
            return Err(Failed::unseen(anyhow!("no StorageClass uses the Ceph cluster in {}", cluster.ns)));
        }
        if let Some(name) = only.filter(|name| !names.contains(name)) {
            return Err(Failed::usage(anyhow!(
                "{name:?} is not a StorageClass of this Ceph cluster: use one of {}",
                names.join(", ")
            )));
        }
        plan.classes.retain(|it| only.is_none_or(|name| it.name == name));
        let resource = Resource {
            plural: "volumesnapshotclasses".into(),
            namespaced: false,
            ..self.live.resource(kinds::VOLUME_SNAPSHOT).await
        };
        let lines = self.live.lines(&resource, None).await.into_iter().flat_map(|it| it.lines);
        let snapshot_classes: Vec<Value> = lines.filter_map(|line| serde_json::from_str(&line.json).ok()).collect();
        for class in &mut plan.classes {
            if let Some(node) = &self.flags.node {
                if !class.nodes.contains(node) {
                    return Err(Failed::usage(anyhow!(
                        "{node:?} is not a Ready node with the driver of {}: use one of {}",
                        class.name,
                        class.nodes.join(", ")
                    )));
                }
                class.nodes = vec![node.clone()];
            }
            let fits = |it: &&Value| {
                it["driver"] == class.driver
                    && it["deletionPolicy"] == "Delete"
                    && it["parameters"]["clusterID"].as_str() == class.cluster_id.as_deref()
            };
            class.snapshot_class =
                snapshot_classes.iter().find(fits).and_then(|it| it["metadata"]["name"].as_str()).map(str::to_owned);
        }
        Ok((cluster, plan))
    }

    async fn probe_classes(&self, cluster: &Cluster, plan: &Plan, progress: &Progress) -> Vec<ClassResult> {
        let (live, every_node, limit) =
            (self.live, self.flags.every_node || self.flags.node.is_some(), self.cli.source.timeout);
        let runs = stream::iter(&plan.classes).map(|class| async move {
            let steps = Run { live, cluster, plan, class, every_node, limit, progress: &|text| progress.say(text) }
                .steps()
                .await;
            ClassResult { storage_class: class.name.clone(), steps, cause: None, remedy: None }
        });
        let mut results: Vec<ClassResult> = runs.buffered(CLASSES_AT_ONCE).collect().await;
        if results.iter().any(|it| it.has(Status::Failed)) {
            progress.say("diagnosing");
            let mut scope = scope(&self.cli.source);
            (scope.namespace, scope.timeout, scope.apart) = (Some(cluster.ns.clone()), DIAGNOSIS, true);
            for diagnosis in diagnose(&live.fresh(), checks::ALL, &scope, &|_, _| {}).await {
                let failed = results.iter_mut().zip(&plan.classes).filter(|(it, _)| it.has(Status::Failed));
                failed.for_each(|(result, class)| explain(result, &plan.name(class), &diagnosis));
            }
        }
        results
    }
}

/// Adds the root cause above a finding about the class or the probe's objects.
fn explain(result: &mut ClassResult, name: &str, diagnosis: &Diagnosis) {
    let is_ours = |it: &ObjectRef| {
        it.name.trim_end_matches("-restored") == name
            || (it.kind == kinds::STORAGE_CLASS.kind && it.name == result.storage_class)
    };
    let about = diagnosis
        .findings
        .iter()
        .filter(|it| it.finding.severity > Severity::Info && it.finding.objects.iter().any(is_ours));
    let Some(found) = about.min_by_key(|it| it.causes.len()) else { return };
    let above = roots(diagnosis, found);
    let root = diagnosis.findings.iter().find(|it| above.first() == Some(&it.id.as_str())).unwrap_or(found);
    if root.finding.explanation.confidence > Confidence::Low {
        result.cause = Some(say!("{} ({})", root.finding.summary, root.check.code));
        result.remedy = Some(root.finding.remedy.summary.clone());
    }
}
