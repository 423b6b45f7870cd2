//! Pods and their containers.

use std::collections::BTreeMap;

use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;
use serde_json::Value;

use super::{Condition, Meta, Taint, condition};

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Pod {
    pub metadata: Meta,
    pub spec: PodSpec,
    pub status: PodStatus,
}

impl Pod {
    /// The workload that it belongs to, as kind and name.
    pub fn workload(&self) -> Option<(&str, &str)> {
        let owner = self.metadata.controller()?;
        Some(match owner.name.rsplit_once('-') {
            // A ReplicaSet is named after its Deployment and a hash.
            Some((name, _)) if owner.kind == "ReplicaSet" => ("Deployment", name),
            _ => (&owner.kind, &owner.name),
        })
    }

    /// `owner@node`: what names a pod from run to run, as its own name changes with each restart.
    pub fn stable_name(&self) -> String {
        let owner = self.workload().map_or(self.metadata.name.as_str(), |(_, name)| name);
        if self.spec.node_name.is_empty() { owner.to_owned() } else { format!("{owner}@{}", self.spec.node_name) }
    }

    /// Names of the PVCs it mounts, including ephemeral ones.
    pub fn claims(&self) -> impl Iterator<Item = String> {
        self.spec.volumes.iter().filter_map(|volume| self.claim_of(volume))
    }

    /// The PVC behind a volume of it.
    pub fn claim_of(&self, volume: &Volume) -> Option<String> {
        match volume.persistent_volume_claim.claim_name.as_str() {
            "" if volume.ephemeral.is_some() => Some(format!("{}-{}", self.metadata.name, volume.name)),
            "" => None,
            name => Some(name.to_owned()),
        }
    }

    pub fn is_ready(&self) -> bool {
        condition(&self.status.conditions, "Ready").is_some_and(|ready| ready.status == "True")
    }

    /// Since when it is Ready, if it is.
    pub fn ready_since(&self) -> Option<Timestamp> {
        let ready = condition(&self.status.conditions, "Ready").filter(|ready| ready.status == "True")?;
        ready.last_transition_time.or(self.metadata.creation_timestamp)
    }

    /// Since when it is not Ready: from the condition, or from its creation if the kubelet wrote none.
    pub fn unready_since(&self) -> Option<Timestamp> {
        let ready = condition(&self.status.conditions, "Ready");
        ready.and_then(|ready| ready.last_transition_time).or(self.metadata.creation_timestamp)
    }

    /// Whether its sandbox is up, by the condition of Kubernetes 1.29 and later, else by its address. A pod that has
    /// completed had one.
    pub fn has_sandbox(&self) -> bool {
        let condition = condition(&self.status.conditions, "PodReadyToStartContainers");
        self.status.phase == "Succeeded"
            || condition.map_or(!self.status.pod_ip.is_empty(), |condition| condition.status == "True")
    }

    /// After a reboot a pod keeps the phase Running, while the kubelet mounts its volumes again.
    pub fn is_restarting_after_boot(&self) -> bool {
        let lacks_sandbox =
            condition(&self.status.conditions, "PodReadyToStartContainers").map(|it| it.status == "False");
        let is_lost =
            || self.statuses().any(|it| it.state.terminated.as_ref().is_some_and(|end| end.reason == "Unknown"));
        self.status.phase == "Running"
            && self.statuses().all(|it| it.state.running.is_none())
            && lacks_sandbox.unwrap_or_else(is_lost)
    }

    /// Whether the kubelet may still be mounting its volumes.
    pub fn is_starting(&self) -> bool {
        self.status.phase == "Pending" || self.is_restarting_after_boot()
    }

    /// Whether it has the Secret as a volume or in its variables.
    pub fn uses_secret(&self, name: &str) -> bool {
        let sources =
            self.spec.containers.iter().flat_map(|it| it.env.iter().map(|it| &it.value_from).chain(&it.env_from));
        sources.flat_map(|it| &it.secret_ref).any(|it| it.name == name)
            || self.spec.volumes.iter().any(|it| it.secret.secret_name == name)
    }

    /// The volume that is mounted at the longest path which a line of the container's log names something in.
    pub fn volume_named(&self, container: &str, line: &str) -> Option<&Volume> {
        let container = self.container(container)?;
        let mounts =
            paths(line).flat_map(|path| container.volume_mounts.iter().filter(move |it| lies_in(path, &it.mount_path)));
        let mount = mounts.max_by_key(|mount| mount.mount_path.len())?;
        self.spec.volumes.iter().find(|volume| volume.name == mount.name)
    }

    /// The init container or container of this name.
    pub fn container(&self, name: &str) -> Option<&Container> {
        self.spec.init_containers.iter().chain(&self.spec.containers).find(|it| it.name == name)
    }

    /// Init containers and containers, each with its status if the kubelet has reported one.
    pub fn containers(&self) -> impl Iterator<Item = (&Container, Option<&ContainerStatus>)> {
        let status = |name: &str| self.statuses().find(|status| status.name == name);
        let containers = self.spec.init_containers.iter().chain(&self.spec.containers);
        containers.map(move |container| (container, status(&container.name)))
    }

    /// Statuses of init containers and containers.
    pub fn statuses(&self) -> impl Iterator<Item = &ContainerStatus> {
        self.status.init_container_statuses.iter().chain(&self.status.container_statuses)
    }
}

/// The absolute paths that a line names.
pub fn paths(line: &str) -> impl Iterator<Item = &str> {
    line.split(|c: char| c.is_whitespace() || "'\"`,;()=[]".contains(c)).filter(|word| word.starts_with('/'))
}

/// Whether a path is the given directory or inside it; a path taken from a line may end with a colon.
pub fn lies_in(path: &str, directory: &str) -> bool {
    let rest = path.strip_prefix(directory.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest == "." || rest.starts_with(['/', ':']))
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct PodSpec {
    pub node_name: String,
    pub host_network: bool,
    #[serde(rename = "hostPID")]
    pub host_pid: bool,
    pub dns_policy: String,
    pub containers: Vec<Container>,
    pub init_containers: Vec<Container>,
    pub node_selector: BTreeMap<String, String>,
    pub affinity: Value,
    pub tolerations: Vec<Toleration>,
    pub volumes: Vec<Volume>,
    pub service_account_name: String,
    pub priority_class_name: String,
    pub priority: i64,
    pub termination_grace_period_seconds: Option<i64>,
    pub security_context: PodSecurity,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct PodSecurity {
    pub run_as_user: Option<i64>,
    pub fs_group: Option<i64>,
    pub fs_group_change_policy: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Container {
    pub name: String,
    pub image: String,
    pub command: Vec<String>,
    pub args: Vec<String>,
    pub ports: Vec<Port>,
    pub env: Vec<EnvVar>,
    pub env_from: Vec<SecretUse>,
    pub volume_mounts: Vec<VolumeMount>,
    pub security_context: ContainerSecurity,
    pub resources: Resources,
    pub readiness_probe: Option<Value>,
    pub liveness_probe: Option<Value>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ContainerSecurity {
    pub run_as_user: Option<i64>,
    pub read_only_root_filesystem: bool,
    pub privileged: bool,
}

impl Container {
    /// The value of `--flag=value` or `--flag value` among command and arguments.
    pub fn flag(&self, flag: &str) -> Option<&str> {
        let words: Vec<&str> = self.command.iter().chain(&self.args).map(String::as_str).collect();
        words.iter().enumerate().find_map(|(at, word)| {
            let rest = word.strip_prefix(flag)?;
            match rest.strip_prefix('=') {
                Some(value) => Some(value),
                None if rest.is_empty() => words.get(at + 1).copied(),
                None => None,
            }
        })
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Port {
    pub name: String,
    pub container_port: u16,
    pub host_port: u16,
    pub protocol: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct EnvVar {
    pub name: String,
    pub value: String,
    pub value_from: SecretUse,
}

/// The source of variables, if it is a Secret.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct SecretUse {
    #[serde(alias = "secretKeyRef")]
    pub secret_ref: Option<Box<NameRef>>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Resources {
    pub limits: BTreeMap<String, Value>,
    pub requests: BTreeMap<String, Value>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Toleration {
    pub key: String,
    pub operator: String,
    pub value: String,
    pub effect: String,
}

impl Toleration {
    pub fn covers(&self, taint: &Taint) -> bool {
        let key = self.key.is_empty() || self.key == taint.key;
        let value = self.operator == "Exists" || self.value == taint.value;
        key && value && (self.effect.is_empty() || self.effect == taint.effect)
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Volume {
    pub name: String,
    pub host_path: Option<HostPath>,
    pub config_map: Option<NameRef>,
    pub secret: SecretSource,
    pub persistent_volume_claim: ClaimSource,
    /// Holds the template of a PVC.
    pub ephemeral: Option<Value>,
}

/// The name of a Secret that is mounted; what is in it is never read.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct SecretSource {
    pub secret_name: String,
}

/// Where a container sees a volume.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct VolumeMount {
    pub name: String,
    pub mount_path: String,
    pub read_only: bool,
    /// Whether the container sees mounts of the host that come and go.
    pub mount_propagation: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ClaimSource {
    pub claim_name: String,
    pub read_only: bool,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct PodIp {
    pub ip: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct HostPath {
    pub path: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct NameRef {
    pub name: String,
    pub namespace: String,
    pub kind: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct PodStatus {
    pub phase: String,
    pub reason: String,
    pub message: String,
    pub start_time: Option<Timestamp>,
    #[serde(rename = "podIP")]
    pub pod_ip: String,
    /// Of each family that it has.
    #[serde(rename = "podIPs")]
    pub pod_ips: Vec<PodIp>,
    pub conditions: Vec<Condition>,
    pub container_statuses: Vec<ContainerStatus>,
    pub init_container_statuses: Vec<ContainerStatus>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ContainerStatus {
    #[serde(rename = "containerID")]
    pub container_id: String,
    pub name: String,
    pub ready: bool,
    pub started: bool,
    pub restart_count: u32,
    pub image: String,
    /// The running image, by digest: `quay.io/ceph/ceph@sha256:…`.
    #[serde(rename = "imageID")]
    pub image_id: String,
    pub state: State,
    pub last_state: State,
}

impl ContainerStatus {
    /// The last end of this container: of the present state if it is terminated, else of the one before.
    pub fn terminated(&self) -> Option<&Terminated> {
        self.state.terminated.as_ref().or(self.last_state.terminated.as_ref())
    }

    /// Started again moments ago, and not time after time: so it is after a boot or one failed probe.
    pub fn is_back(&self, now: Timestamp) -> bool {
        const OFTEN: u32 = 4;
        const MARGIN: SignedDuration = SignedDuration::from_secs(15);
        let started = self.state.running.as_ref().and_then(|running| running.started_at);
        let Some(runs_for) = started.map(|started| now.duration_since(started)) else { return false };
        // It has yet to get further than the start that failed.
        let failed_after = self.last_state.terminated.as_ref().and_then(Terminated::failed_start);
        let fails_again = self.restart_count > 1 && failed_after.is_some_and(|ran| runs_for < ran + MARGIN);
        let moments = runs_for < SignedDuration::from_mins(2);
        !self.ready && (1..OFTEN).contains(&self.restart_count) && moments && !fails_again
    }

    /// It ended before, and is not on its way back.
    pub fn is_down_again(&self, now: Timestamp) -> bool {
        !self.ready && self.restart_count > 0 && !self.is_back(now)
    }

    /// The reason it waits for, `CrashLoopBackOff` or `ImagePullBackOff`.
    pub fn waiting_reason(&self) -> &str {
        self.state.waiting.as_ref().map_or("", |waiting| waiting.reason.as_str())
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct State {
    pub waiting: Option<Waiting>,
    pub running: Option<Running>,
    pub terminated: Option<Terminated>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct Waiting {
    pub reason: String,
    pub message: String,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Running {
    pub started_at: Option<Timestamp>,
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Terminated {
    pub exit_code: i32,
    pub signal: i32,
    pub reason: String,
    pub message: String,
    pub started_at: Option<Timestamp>,
    pub finished_at: Option<Timestamp>,
}

/// The reason of a container that the runtime has seen killed for memory, also as the status of its pod.
pub const OOM_KILLED: &str = "OOMKilled";

impl Terminated {
    pub fn is_oom_killed(&self) -> bool {
        self.reason == OOM_KILLED
    }

    /// The kernel sends that for memory, and the kubelet after a failed probe.
    pub fn got_sigkill(&self) -> bool {
        self.exit_code == 137
    }

    /// How long it ran, if it exited with an error of its own within a minute. Higher codes are those of a signal or a reboot.
    fn failed_start(&self) -> Option<SignedDuration> {
        let ran = self.finished_at?.duration_since(self.started_at?);
        ((1..128).contains(&self.exit_code) && ran < SignedDuration::from_mins(1)).then_some(ran)
    }
}
