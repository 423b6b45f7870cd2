//! Diagnoses and fixes for a volume whose files an application cannot use.

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::checks::csi::edit;
use crate::checks::csi::volume_files_slow::{on_root_mismatch, patch_template};
use crate::cluster::csi::fault::Fault;
use crate::cluster::kube::pods::delete;
use crate::cluster::kube::quantity::doubled;
use crate::cure::workloads::node_plugin::Change;
use crate::objects::kube::{Claim, CsiDriver, PersistentVolume, Pod, VolumeMount};
use crate::products::ceph_csi::family;
use crate::state::State;
use crate::{say, time};

/// Details of a volume that a container cannot use.
pub(crate) struct Use<'s> {
    pub pod: &'s Pod,
    pub container: &'s str,
    pub mount: &'s VolumeMount,
    pub claim: &'s Claim,
    pub volume: Option<&'s PersistentVolume>,
    pub driver: Option<&'s CsiDriver>,
    /// The change that makes the driver assign all volumes to their pods' groups.
    pub policy: Option<Change>,
}

/// The reason files are unusable, based on more than the pod and its volume.
pub(crate) struct Reason {
    pub why: Text,
    pub remedy: Remedy,
    pub evidence: Vec<Evidence>,
    /// Others that suffer from it.
    pub also: Vec<ObjectRef>,
    pub lacks: Option<&'static [State]>,
    /// Nothing that was read confirms it.
    pub is_inferred: bool,
}

impl Reason {
    pub fn new(why: Text, remedy: Remedy, evidence: Vec<Evidence>) -> Self {
        Self { why, remedy, evidence, also: Vec::new(), lacks: Some(&[]), is_inferred: false }
    }

    pub fn inferred(why: Text, remedy: Remedy) -> Self {
        Self { is_inferred: true, ..Self::new(why, remedy, Vec::new()) }
    }
}

impl Fault {
    /// Whether the pod's own settings are such that this comes of the volume.
    pub fn is_of_volume(self, at: &Use<'_>) -> bool {
        let may_not_write = at.user().is_some_and(|user| user != 0) && at.pod.spec.security_context.fs_group.is_none();
        self != Self::Unopened || may_not_write
    }

    /// The reason according to the pod and its volume. `None` if only a dead mount or a CephFS limit can be the cause.
    pub fn reason(self, at: &Use<'_>) -> Option<Reason> {
        let failure = self.failure()?;
        let (why, fix, lacks) = (failure.why(), failure.cure(), failure.lacks.as_deref());
        let (why, remedy) = match self {
            Self::ReadOnly if at.is_told_to_read() => {
                let remedy = at.edited(say!(
                    "Remove readOnly from the pod template's volumeMounts and volumes, if the application should write there"
                ));
                return Some(Reason::new(say!("the pod itself requests the volume read-only"), remedy, Vec::new()));
            }
            Self::Wide | Self::Unsupported if family(at.driver_name()) != Some("cephfs") => return None,
            Self::Full => at.full(why, fix),
            Self::Denied | Self::Unopened => return Some(Reason { lacks, ..at.denied(why, fix) }),
            Self::LostAndFound => (why, at.with_directory(fix)),
            Self::NotEmpty => {
                // A subPath hides what the volume holds, and the application starts empty.
                let mut remedy = at.with_directory(fix);
                for step in remedy.steps.iter_mut() {
                    *step = step.clone().or_when("if the application needs none of the files there");
                }
                (why, remedy)
            }
            Self::OpenToGroup => (why, at.patched(fix, &on_root_mismatch())),
            Self::ReadOnly | Self::CutOff => (why, Remedy::proved(fix).step(delete(at.pod).remounting())),
            Self::OtherOwner | Self::Damaged | Self::Locked | Self::OtherMount => (why, at.edited(fix)),
            _ => (why, Remedy::proved(fix)),
        };
        Some(Reason { lacks, ..Reason::new(why, remedy, Vec::new()) })
    }
}

impl Use<'_> {
    /// `rook-ceph.rbd.csi.ceph.com`; empty if the volume cannot be seen.
    pub fn driver_name(&self) -> &str {
        self.volume.map_or("", |volume| volume.spec.csi.driver.as_str())
    }

    pub fn attribute(&self, key: &str) -> Option<&str> {
        self.volume?.spec.csi.volume_attributes.get(key).map(String::as_str)
    }

    /// Whether the pod's own specification keeps it from writing.
    pub fn is_told_to_read(&self) -> bool {
        let volume = self.pod.spec.volumes.iter().find(|volume| volume.name == self.mount.name);
        self.mount.read_only || volume.is_some_and(|volume| volume.persistent_volume_claim.read_only)
    }

    /// Whom its processes belong to, if the image does not decide that.
    fn user(&self) -> Option<i64> {
        let own = self.pod.container(self.container).and_then(|container| container.security_context.run_as_user);
        own.or(self.pod.spec.security_context.run_as_user)
    }

    /// Whether it does not run as root, and the kubelet gives it no access to the files.
    pub fn lacks_group(&self) -> bool {
        let has_none = self.pod.spec.security_context.fs_group.is_none()
            || self.without_group().is_some()
            || self.is_older_than_policy();
        has_none && self.user().is_some_and(|it| it != 0)
    }

    /// The kubelet applies fsGroup only when it mounts a volume.
    fn is_older_than_policy(&self) -> bool {
        self.driver.zip(self.pod.status.start_time).is_some_and(|(CsiDriver { metadata, .. }, started)| {
            let written = metadata.written_by(&["f:spec", "f:fsGroupPolicy"]).and_then(|it| it.time);
            written.max(metadata.creation_timestamp) > Some(started)
        })
    }

    /// Whether the running container was Ready for a while. Then its spec does not explain a failure.
    pub(crate) fn has_worked(&self) -> bool {
        let status = self.pod.statuses().find(|it| it.name == self.container && !it.ready);
        let started = status.and_then(|it| it.state.running.as_ref()?.started_at);
        started.zip(self.pod.unready_since()).is_some_and(|(from, to)| to.duration_since(from) > time::FIRST_RETRIES)
    }

    /// `why` and `cure` are for a pod without fsGroup.
    fn denied(&self, why: Text, fix: Text) -> Reason {
        let read = |why, remedy| Reason::new(why, remedy, Vec::new());
        if self.has_worked() {
            let fix =
                say!("find out whether someone has changed the owner of the files, or Ceph has evicted this client");
            return read(say!("access is denied, although this container was Ready before"), Remedy::guided(fix));
        }
        if self.user() == Some(0) {
            return read(
                say!("even root cannot access the files: SELinux, or a mount by another user, blocks it"),
                self.edited(say!(
                    "Look for SELinux denials on the node. If two pods share the volume, give both the same seLinuxOptions"
                )),
            );
        }
        let Some(group) = self.pod.spec.security_context.fs_group else {
            let spec = json!({"securityContext": {"fsGroup": self.user().unwrap_or(1000)}});
            return read(why, self.patched(fix, &spec));
        };
        match (self.without_group(), &self.policy) {
            (Some(why), Some(Change { place, commands })) => {
                let remedy = Remedy::proved(say!(
                    "Set {} to File, so that the driver applies fsGroup to all volumes. Then delete the pod: its volume is remounted. Any other pod with an fsGroup then changes the group of its volumes' files too, at its next mount",
                    place.clone()
                ));
                read(
                    say!("its user cannot write there: the pod's fsGroup {} is not applied, because {}", group, why),
                    remedy.steps(commands.iter().cloned()).steps((!commands.is_empty()).then(|| delete(self.pod).remounting().after_that())),
                )
            }
            (None, _) if self.is_older_than_policy() => Reason::inferred(
                say!("its user cannot write there, probably as the volume was mounted before the fsGroupPolicy of its driver changed"),
                Remedy::proved(say!("delete the pod: its volume is remounted, and given to its fsGroup. If the new pod is denied too, the files belong to another user")).step(delete(self.pod).remounting()),
            ),
            _ => Reason::inferred(
                say!("the files probably belong to another user, and only that user can access them"),
                self.edited(say!(
                    "Change the files' owner to the pod's user once, with an init container that runs chown -R as root, or run the pod as the user that owns them (runAsUser). Do not change the owner if other workloads use these files"
                )),
            ),
        }
    }

    /// Why the kubelet does not give the files to the pod's group.
    fn without_group(&self) -> Option<Text> {
        let (driver, volume) = (self.driver?, self.volume?);
        let name = &driver.metadata.name;
        match driver.spec.fs_group_policy.as_str() {
            "None" => Some(say!("CSIDriver {} has fsGroupPolicy None", name)),
            "File" => None,
            _ if self.claim.spec.access_modes.iter().any(|mode| mode != "ReadWriteOnce") => Some(say!(
                "several pods may write to the volume, and the fsGroupPolicy of CSIDriver {} excludes such volumes",
                name
            )),
            _ if volume.spec.csi.fs_type.is_empty() => Some(say!(
                "the volume specifies no filesystem type, and the fsGroupPolicy of CSIDriver {} excludes such volumes",
                name
            )),
            _ => None,
        }
    }

    /// The PVC's requested and actual sizes.
    fn sizes(&self) -> (&str, &str) {
        let asked = self.claim.spec.resources.requests.get("storage").and_then(|size| size.as_str());
        let has = self.claim.status.capacity.get("storage").and_then(|size| size.as_str());
        (asked.unwrap_or_default(), has.unwrap_or_default())
    }

    /// Whether a requested expansion is still pending.
    pub fn is_to_grow(&self) -> bool {
        let (asked, has) = self.sizes();
        !has.is_empty() && asked != has
    }

    fn full(&self, why: Text, fix: Text) -> (Text, Remedy) {
        let (ns, name) = (&self.claim.metadata.namespace, &self.claim.metadata.name);
        let (asked, has) = self.sizes();
        if self.is_to_grow() {
            return (
                say!("its volume is full: it has {}, and has not yet been expanded to the requested {}", has, asked),
                Remedy::proved(say!(
                    "Fix what keeps the PVC from expanding. If only the filesystem resize is pending, that happens when a new pod mounts the volume: delete the pod"
                ))
                .step(delete(self.pod).remounting().when("when only the filesystem resize is pending")),
            );
        }
        let remedy = Remedy::proved(fix);
        let remedy = match doubled(asked) {
            Some(size) => {
                let patch = json!({"spec": {"resources": {"requests": {"storage": size}}}});
                remedy.step(Mutation::patch(Object::new("pvc", ns, name), patch).into())
            }
            None => remedy.step(edit("pvc", ns, name)),
        };
        (if has.is_empty() { why } else { say!("its {} volume is full", has) }, remedy)
    }

    /// The template of a Job cannot be changed.
    fn edited(&self, summary: Text) -> Remedy {
        let (ns, owner) = (&self.pod.metadata.namespace, self.pod.workload().filter(|(kind, _)| *kind != "Job"));
        Remedy::proved(summary).steps(owner.map(|(kind, name)| edit(kind, ns, name)))
    }

    fn with_directory(&self, summary: Text) -> Remedy {
        let (container, mount) = (self.container, self.mount);
        let mount = json!({"name": mount.name, "mountPath": mount.mount_path, "subPath": "data"});
        self.patched(summary, &json!({"containers": [{"name": container, "volumeMounts": [mount]}]}))
    }

    /// A change of the pod's template, where its workload has one.
    fn patched(&self, summary: Text, spec: &Value) -> Remedy {
        match patch_template(self.pod, spec, &[self.claim]) {
            Some(patch) => Remedy::proved(summary).step(patch),
            None => self.edited(summary),
        }
    }
}
