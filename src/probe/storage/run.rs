//! Takes the steps for one StorageClass, up to the first that fails. It writes only objects with the probe's label.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::objects::{CONTAINER, Class, Plan, SIZES};
use super::{Status, StepResult};
use crate::check::Text;
use crate::clean;
use crate::diagnosis::ask;
use crate::facts::inspect::{MARK, compact};
use crate::facts::live::{Live, Write, Written};
use crate::facts::{Answer, Cluster, Fact, Kind, Source, Why, kinds};
use crate::objects::kube::Meta;
use crate::say;
use crate::why::events::warnings;

const POLL: Duration = Duration::from_millis(500);
/// The kubelet resizes a mounted filesystem at the pod's next sync, at most this much later.
const KUBELET_SYNC: Duration = Duration::from_secs(90);
/// A pipeline hides that a program is missing, and two missing checksums are equal.
const REQUIRE: &str =
    r#"for it in yes head dd cksum; do command -v $it >/dev/null || { echo "$it: not found" >&2; exit 127; }; done"#;
const WRITE: &str = r#"yes "$1" | head -c 1048576 | dd of=/data/probe bs=1M iflag=fullblock conv=fsync status=none"#;
/// Direct I/O bypasses the page cache.
const READ: &str = r#"[ "$(dd if=/data/probe bs=1M iflag=direct status=none | cksum)" = "$(yes "$1" | head -c 1048576 | cksum)" ] || { echo the data differs from what was written >&2; exit 1; }"#;

/// The end of a step that has not passed.
type Stopped = (Status, Text);

pub struct Run<'r> {
    pub live: &'r Live,
    pub cluster: &'r Cluster,
    pub plan: &'r Plan,
    pub class: &'r Class,
    pub every_node: bool,
    /// The time limit of each wait.
    pub limit: Duration,
    pub progress: &'r (dyn Fn(&str) + Sync),
}

/// The results so far.
struct Steps<'r> {
    run: &'r Run<'r>,
    results: Vec<StepResult>,
}

impl Steps<'_> {
    /// `None` if the probe of this class ends here.
    async fn take(
        &mut self,
        step: &'static str,
        node: Option<&str>,
        work: impl Future<Output = Result<(), Stopped>>,
    ) -> Option<()> {
        (self.run.progress)(&format!("{}: {step} {}", self.run.class.name, node.unwrap_or_default()));
        let started = Instant::now();
        let (status, message) = work.await.err().map_or((Status::Passed, None), |(status, why)| (status, Some(why)));
        let seconds = (started.elapsed().as_secs_f64() * 10.0).round() / 10.0;
        self.results.push(StepResult { step, node: node.map(str::to_owned), status, seconds, message });
        (status == Status::Passed).then_some(())
    }

    fn skip(&mut self, step: &'static str, why: Text) {
        self.results.push(StepResult { step, node: None, status: Status::Skipped, seconds: 0.0, message: Some(why) });
    }
}

impl Run<'_> {
    pub async fn steps(&self) -> Vec<StepResult> {
        let mut steps = Steps { run: self, results: Vec::new() };
        match self.class {
            Class { is_retained: true, .. } => {
                steps.skip("provision", say!("its volumes or buckets are retained, so the probe could not clean up"))
            }
            Class { is_bucket: true, .. } => drop(self.bucket(&mut steps).await),
            _ => drop(self.volume(&mut steps).await),
        }
        steps.results
    }

    /// The node of each pod; `None` leaves it to the scheduler.
    fn nodes(&self) -> Vec<Option<&str>> {
        match self.every_node && !self.class.nodes.is_empty() {
            true => self.class.nodes.iter().map(|node| Some(node.as_str())).collect(),
            false => vec![None],
        }
    }

    async fn volume(&self, steps: &mut Steps<'_>) -> Option<()> {
        let (Self { plan, class, .. }, nodes) = (self, self.nodes());
        let name = &plan.name(class);
        steps.take("provision", None, self.provision(plan.request(class), name, nodes[0])).await?;
        steps.take("mount", nodes[0], self.until_phase(kinds::POD, name, "Running")).await?;
        steps.take("write", nodes[0], self.shell(name, WRITE)).await?;
        steps.take("read", nodes[0], self.shell(name, READ)).await?;
        for &node in &nodes[1..] {
            steps.take("mount", node, self.start_on(name, node)).await?;
            steps.take("read", node, self.shell(name, READ)).await?;
        }
        match class.can_expand {
            true => steps.take("expand", None, self.expand(name)).await?,
            false => steps.skip("expand", say!("allowVolumeExpansion is not set")),
        }
        let restored = &format!("{name}-restored");
        if class.snapshot_class.is_some() {
            let snapshot = async {
                self.create(plan.snapshot(class)).await?;
                self.until(kinds::VOLUME_SNAPSHOT, name, self.limit, |it| it["status"]["readyToUse"] == true).await
            };
            steps.take("snapshot", None, snapshot).await?;
            let restore = async {
                self.provision(plan.restored(class, restored), restored, nodes[0]).await?;
                self.until_phase(kinds::POD, restored, "Running").await?;
                self.shell(restored, READ).await
            };
            steps.take("restore", None, restore).await?;
        } else {
            steps.skip("snapshot", say!("no VolumeSnapshotClass with deletionPolicy Delete was found for it"));
        }
        let delete = async {
            if class.snapshot_class.is_some() {
                self.delete_volume(restored).await?;
                self.delete(kinds::VOLUME_SNAPSHOT, name).await?;
            }
            self.delete_volume(name).await
        };
        steps.take("delete", None, delete).await
    }

    async fn bucket(&self, steps: &mut Steps<'_>) -> Option<()> {
        let (name, script) = (&self.plan.name(self.class), compact(include_str!("s3.py")));
        let provision = async {
            self.create(self.plan.request(self.class)).await?;
            self.until_phase(kinds::BUCKET_CLAIM, name, "Bound").await
        };
        steps.take("provision", None, provision).await?;
        for node in self.nodes() {
            steps.take("start", node, self.start_on(name, node)).await?;
            for (step, method) in [("put", "PUT"), ("get", "GET"), ("remove", "DELETE")] {
                steps.take(step, node, self.exec(name, &["python3", "-I", "-c", &script, method])).await?;
            }
        }
        steps.take("delete", None, self.delete(kinds::BUCKET_CLAIM, name)).await
    }

    /// Creates the pod at once, as a PVC may wait for its first consumer.
    async fn provision(&self, pvc: (Kind, Value), name: &str, node: Option<&str>) -> Result<(), Stopped> {
        self.create(pvc).await?;
        self.create(self.plan.pod(self.class, name, node)).await?;
        self.until_phase(kinds::CLAIM, name, "Bound").await
    }

    async fn start_on(&self, name: &str, node: Option<&str>) -> Result<(), Stopped> {
        self.delete(kinds::POD, name).await?;
        self.create(self.plan.pod(self.class, name, node)).await?;
        self.until_phase(kinds::POD, name, "Running").await
    }

    async fn expand(&self, name: &str) -> Result<(), Stopped> {
        let operations = &json!([{"op": "replace", "path": "/spec/resources/requests/storage", "value": SIZES[1]}]);
        self.write(&Write::Patch { kind: kinds::CLAIM, ns: &self.plan.ns, name, operations }).await?;
        self.until(kinds::CLAIM, name, self.limit + KUBELET_SYNC, |it| it["status"]["capacity"]["storage"] == SIZES[1])
            .await
    }

    /// The PersistentVolume goes only when the driver has deleted the data.
    async fn delete_volume(&self, name: &str) -> Result<(), Stopped> {
        let pvc = self.read(kinds::CLAIM, name).await?;
        self.delete(kinds::POD, name).await?;
        self.delete(kinds::CLAIM, name).await?;
        let Some(volume) = pvc["spec"]["volumeName"].as_str() else { return Ok(()) };
        self.until(kinds::PERSISTENT_VOLUME, volume, self.limit, Value::is_null).await
    }

    async fn delete(&self, kind: Kind, name: &str) -> Result<(), Stopped> {
        let object = self.read(kind, name).await?;
        let Some(uid) = object["metadata"]["uid"].as_str() else { return Ok(()) };
        self.write(&Write::Delete { kind, ns: &self.plan.ns, name, uid, version: "" }).await?;
        self.until(kind, name, self.limit, Value::is_null).await
    }

    async fn create(&self, (kind, object): (Kind, Value)) -> Result<(), Stopped> {
        self.write(&Write::Create { kind, ns: &self.plan.ns, object: &object }).await
    }

    async fn write(&self, write: &Write<'_>) -> Result<(), Stopped> {
        self.live.write(write, false).await.map(drop).map_err(stopped(Status::Unknown))
    }

    /// Null if it does not exist.
    async fn read(&self, kind: Kind, name: &str) -> Result<Value, Stopped> {
        let ns = if kind.namespaced { self.plan.ns.clone() } else { String::new() };
        match self
            .live
            .fetch(&Fact::Whole { kind, ns, name: name.to_owned() })
            .await
            .map_err(stopped(Status::Unknown))?
            .answer
        {
            Answer::Objects(mut objects) => Ok(objects.pop().unwrap_or_default()),
            _ => Err(stopped(Status::Unknown)("the answer is not an object")),
        }
    }

    async fn until_phase(&self, kind: Kind, name: &str, phase: &str) -> Result<(), Stopped> {
        self.until(kind, name, self.limit, |it| it["status"]["phase"] == phase).await
    }

    /// Fails with the object's last warning.
    async fn until(
        &self,
        kind: Kind,
        name: &str,
        limit: Duration,
        holds: impl Fn(&Value) -> bool,
    ) -> Result<(), Stopped> {
        let started = Instant::now();
        while !holds(&self.read(kind, name).await?) {
            if started.elapsed() >= limit {
                let object = Meta { namespace: self.plan.ns.clone(), name: name.to_owned(), ..Meta::default() };
                let last = ask(&self.live.fresh(), self.cluster, KUBELET_SYNC, |facts| {
                    Ok(warnings(facts, kind.kind, &object)?.last().map(|it| it.message.clone()))
                })
                .await;
                return Err(match last {
                    Ok(Some(message))
                        if kind == kinds::POD && is_missing_program(&message) && message.contains("sleep") =>
                    {
                        self.missing_program(&message)
                    }
                    Ok(Some(message)) => stopped(Status::Failed)(message),
                    _ => (Status::Failed, say!("timed out waiting for {} {}", kind.kind, name)),
                });
            }
            sleep(POLL).await;
        }
        Ok(())
    }

    async fn shell(&self, pod: &str, script: &str) -> Result<(), Stopped> {
        self.exec(pod, &["sh", "-c", &format!("{REQUIRE}; {script}"), "sh"]).await
    }

    /// The probe's mark is the data.
    async fn exec(&self, pod: &str, program: &[&str]) -> Result<(), Stopped> {
        let command: Vec<String> =
            [program, &[&self.plan.mark, MARK, "storage"]].concat().into_iter().map(str::to_owned).collect();
        match self.live.look_inside((&self.plan.ns, pod, CONTAINER), &command, self.limit).await {
            Ok(_) => Ok(()),
            Err(Why::Failed { rc, stderr }) if matches!(rc, 126 | 127) || is_missing_program(&stderr) => {
                Err(self.missing_program(&stderr))
            }
            Err(Why::Unreachable(error)) if is_missing_program(&error) => Err(self.missing_program(&error)),
            Err(why @ (Why::Failed { .. } | Why::Timeout)) => Err(stopped(Status::Failed)(why)),
            Err(why) => Err(stopped(Status::Unknown)(why)),
        }
    }

    fn missing_program(&self, error: &str) -> Stopped {
        (Status::Unknown, say!("not verified, as a program is missing in {}: {}", self.plan.image, clean::quote(error)))
    }
}

/// The error of runc or crun.
fn is_missing_program(error: &str) -> bool {
    error.contains("executable file") && error.contains("not found")
}

fn stopped<E: ToString>(status: Status) -> impl Fn(E) -> Stopped {
    move |error| (status, say!("{}", clean::quote(&error.to_string())))
}

/// The API server's objection to an object, without creating it.
pub async fn dry_run(live: &Live, ns: &str, (kind, object): &(Kind, Value)) -> Option<Written> {
    live.write(&Write::Create { kind: *kind, ns, object }, true).await.err()
}
