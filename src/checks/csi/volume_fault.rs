//! What it means for a volume that an application cannot use files on it, and what mends it.

pub(super) use super::fault::Fault;
use super::settings::Change;
use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::objects::kube::{Claim, CsiDriver, PersistentVolume, Pod, VolumeMount};
use crate::say;
use crate::shell::quoted;
use crate::state::State;

/// What is known of the volume of a container that cannot use it.
pub(super) struct Use<'s> {
    pub pod: &'s Pod,
    pub container: &'s str,
    pub mount: &'s VolumeMount,
    pub claim: &'s Claim,
    pub volume: Option<&'s PersistentVolume>,
    pub driver: Option<&'s CsiDriver>,
    /// How the driver is told to give all volumes to the groups of their pods.
    pub policy: Option<Change>,
}

/// Why files cannot be used, where more than the pod and its volume has told.
pub(super) struct Reason {
    pub why: Text,
    pub remedy: Remedy,
    pub evidence: Vec<Evidence>,
    /// Others that suffer from it.
    pub also: Vec<ObjectRef>,
    pub lacks: Option<&'static [State]>,
}

impl Reason {
    pub fn new(why: Text, remedy: Remedy, evidence: Vec<Evidence>) -> Self {
        Self { why, remedy, evidence, also: Vec::new(), lacks: Some(&[]) }
    }
}

impl Fault {
    /// What can be behind it; nothing where the pod's own settings are.
    pub fn lacks(self, at: &Use<'_>) -> Option<&'static [State]> {
        match self {
            Self::CutOff | Self::Damaged => None,
            Self::ReadOnly if !at.is_told_to_read() => None,
            _ => Some(&[]),
        }
    }

    /// Whether the pod's own settings are such that this comes of the volume.
    pub fn is_of_volume(self, at: &Use<'_>) -> bool {
        let may_not_write = at.user().is_some_and(|user| user != 0) && at.pod.spec.security_context.fs_group.is_none();
        self != Self::Unopened || may_not_write
    }

    /// None where nothing but a dead mount or a limit of the file system can be behind it, and none was found.
    pub fn told(self, at: &Use<'_>) -> Option<(Text, Remedy)> {
        Some(match self {
            Self::LostAndFound => (
                say!("it wants an empty folder, and a new ext4 file system has lost+found at its top"),
                at.with_folder(say!(
                    "Give the container a folder within the volume (subPath), so that it sees nothing else. Leave lost+found: the file system needs it"
                )),
            ),
            Self::NotEmpty => (
                say!("it wants an empty folder, and something lies there already"),
                at.with_folder(say!(
                    "See what lies in the volume. If it is left from a first start that was cut off, or from another application, give this one a folder of its own within the volume (subPath): nothing has to be deleted"
                )),
            ),
            Self::OpenToGroup => (
                say!(
                    "it refuses files that its group may read, and the kubelet opens them for the fsGroup of the pod at every mount"
                ),
                at.patched(
                    say!(
                        "Set fsGroupChangePolicy to OnRootMismatch, so that files keep their mode, and set the mode of the data folder back once, with chmod 0700 in an init container. The folder has to be one within the volume, not its top"
                    ),
                    r#"{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}"#,
                ),
            ),
            Self::OtherOwner => (
                say!("the files belong to another user than the one that it runs as"),
                at.described(say!(
                    "Let the pod run as the user who owns the files (runAsUser), as it did before. Or give the files to its present user once, with an init container that runs chown -R as root"
                )),
            ),
            Self::Full => at.full(),
            Self::ReadOnly if at.is_told_to_read() => (
                say!("the pod itself asks for the volume read-only"),
                at.described(say!(
                    "Take readOnly out of the volumeMounts and volumes of the pod template, if the application is to write there"
                )),
            ),
            Self::ReadOnly => (
                say!("the file system went read-only, as it does after a write that failed"),
                at.remounted(say!(
                    "See that Ceph serves all data again, then delete the pod: a new one gets the volume checked and mounted anew. A restart of the container alone keeps the mount as it is"
                )),
            ),
            Self::CutOff => (
                say!(
                    "the mount of its node is dead: Ceph has shut that client out, or the process that served the mount has ended"
                ),
                at.remounted(say!(
                    "Delete the pod and all others on that node that use the volume: a new pod then mounts it anew. A restart of the container alone keeps the dead mount"
                )),
            ),
            Self::Damaged => (
                say!("the file system of the volume reports errors"),
                at.described(say!(
                    "See first that Ceph serves all data again: an error may be no more than a read that failed. If it stays, stop the application, take a snapshot of the volume, and start it again: the kubelet checks an ext4 file system at the mount. One of type xfs needs xfs_repair"
                )),
            ),
            Self::Locked => (
                say!("another process still holds the lock of its files"),
                at.described(say!(
                    "Let the old pod end before a new one starts: strategy type Recreate for a Deployment, and one replica for each volume. If no other pod uses the claim, the lock goes with the node that held it"
                )),
            ),
            Self::OtherMount => (
                say!("it links or moves files from one mount to another, and each claim and each subPath is a mount of its own"),
                at.described(say!(
                    "Mount the claim once, without subPath, and let the program use folders within it. Where there are two claims, it has to copy"
                )),
            ),
            Self::Denied | Self::Unopened => at.denied(),
            Self::SubPath | Self::TooLarge | Self::Links | Self::Wide | Self::Unsupported => return None,
        })
    }
}

impl Use<'_> {
    /// `rook-ceph.rbd.csi.ceph.com`; empty if the volume cannot be seen.
    pub fn driver_name(&self) -> &str {
        self.volume.map_or("", |volume| volume.spec.csi.driver.as_str())
    }

    /// Whether the pod's own specification keeps it from writing.
    pub fn is_told_to_read(&self) -> bool {
        let volume = self.pod.spec.volumes.iter().find(|volume| volume.name == self.mount.name);
        self.mount.read_only || volume.is_some_and(|volume| volume.persistent_volume_claim.read_only)
    }

    /// Whom its processes belong to, if the image does not decide that.
    fn user(&self) -> Option<i64> {
        let container = self.pod.containers().find(|(container, _)| container.name == self.container);
        let own = container.and_then(|(container, _)| container.security_context.run_as_user);
        own.or(self.pod.spec.security_context.run_as_user)
    }

    fn denied(&self) -> (Text, Remedy) {
        if self.user() == Some(0) {
            return (
                say!("even root may not use the files: SELinux, or a mount by another user, keeps it from them"),
                self.described(say!(
                    "Look for denials of SELinux on the node. If two pods share the volume, give both the same seLinuxOptions"
                )),
            );
        }
        let Some(group) = self.pod.spec.security_context.fs_group else {
            return (
                say!("its user may not write there: a new volume belongs to root, and the pod has no fsGroup"),
                self.patched(
                    say!(
                        "Set fsGroup in the securityContext of the pod template: the kubelet then opens the volume for that group, and all processes of the pod belong to it"
                    ),
                    &format!(r#"{{"securityContext":{{"fsGroup":{}}}}}"#, self.user().unwrap_or(1000)),
                ),
            );
        };
        match (self.without_group(), &self.policy) {
            (Some(why), Some(Change { place, commands })) => {
                let remedy = Remedy::proved(say!(
                    "Set {} to File, so that the driver applies fsGroup to all volumes. Then delete the pod: its volume is mounted anew",
                    place.clone()
                ));
                (
                    say!("its user may not write there: fsGroup {} of the pod is not applied, because {}", group, why),
                    commands.iter().fold(remedy, |remedy, command| remedy.command(command)),
                )
            }
            _ => (
                say!("probably the files belong to another user, who alone may use them"),
                self.described(say!(
                    "Give the files to the user of the pod once, with an init container that runs chown -R as root, or let the pod run as the user who owns them (runAsUser)"
                )),
            ),
        }
    }

    /// Why the kubelet does not give the files to the pod's group.
    fn without_group(&self) -> Option<Text> {
        let (driver, volume) = (self.driver?, self.volume?);
        let name = &driver.metadata.name;
        match driver.spec.fs_group_policy.as_str() {
            "None" => Some(say!("the CSIDriver {} has fsGroupPolicy None", name)),
            "File" => None,
            _ if self.claim.spec.access_modes.iter().any(|mode| mode != "ReadWriteOnce") => Some(say!(
                "several pods may write to the volume, and the fsGroupPolicy of the CSIDriver {} leaves such volumes out",
                name
            )),
            _ if volume.spec.csi.fs_type.is_empty() => Some(say!(
                "the volume names no type of file system, and the fsGroupPolicy of the CSIDriver {} leaves such volumes out",
                name
            )),
            _ => None,
        }
    }

    /// What is asked for, and what the claim has.
    fn sizes(&self) -> (&str, &str) {
        let asked = self.claim.spec.resources.requests.get("storage").and_then(|size| size.as_str());
        let has = self.claim.status.capacity.get("storage").and_then(|size| size.as_str());
        (asked.unwrap_or_default(), has.unwrap_or_default())
    }

    /// Whether somebody has asked for more, and it has not come yet.
    pub fn is_to_grow(&self) -> bool {
        let (asked, has) = self.sizes();
        !has.is_empty() && asked != has
    }

    fn full(&self) -> (Text, Remedy) {
        let (ns, name) = (&self.claim.metadata.namespace, &self.claim.metadata.name);
        let (asked, has) = self.sizes();
        if self.is_to_grow() {
            return (
                say!("its volume is full: it has {}, and was not yet made larger to the {} that are asked for", has, asked),
                self.remounted(say!(
                    "See why the claim does not grow. If only its file system is left to grow, that happens when a new pod mounts the volume: delete the pod"
                )),
            );
        }
        let remedy = Remedy::proved(say!(
            "Make the claim larger: its file system grows with it, if the StorageClass allows that. It can never be made smaller again"
        ));
        let remedy = match doubled(asked) {
            Some(size) => {
                let patch = format!(r#"{{"spec":{{"resources":{{"requests":{{"storage":"{size}"}}}}}}}}"#);
                remedy.command(format!("kubectl -n {ns} patch pvc {name} -p {}", quoted(&patch)))
            }
            None => remedy.command(format!("kubectl -n {ns} edit pvc {name}")),
        };
        let why = if has.is_empty() { say!("its volume is full") } else { say!("its volume of {} is full", has) };
        (why, remedy)
    }

    fn described(&self, summary: Text) -> Remedy {
        let metadata = &self.pod.metadata;
        Remedy::proved(summary).command(match self.pod.workload() {
            Some((kind, name)) => format!("kubectl -n {} edit {} {name}", metadata.namespace, kind.to_lowercase()),
            None => format!("kubectl -n {} describe pod {}", metadata.namespace, metadata.name),
        })
    }

    fn remounted(&self, summary: Text) -> Remedy {
        let metadata = &self.pod.metadata;
        Remedy::proved(summary).command(format!("kubectl -n {} delete pod {}", metadata.namespace, metadata.name))
    }

    fn with_folder(&self, summary: Text) -> Remedy {
        let (container, mount) = (self.container, self.mount);
        let mounts = format!(r#"[{{"name":"{}","mountPath":"{}","subPath":"data"}}]"#, mount.name, mount.mount_path);
        self.patched(summary, &format!(r#"{{"containers":[{{"name":"{container}","volumeMounts":{mounts}}}]}}"#))
    }

    /// A change of the pod's template, where its workload has one.
    fn patched(&self, summary: Text, spec: &str) -> Remedy {
        let ns = &self.pod.metadata.namespace;
        match self.pod.workload() {
            Some((kind @ ("Deployment" | "StatefulSet" | "DaemonSet"), name)) => {
                let patch = quoted(&format!(r#"{{"spec":{{"template":{{"spec":{spec}}}}}}}"#));
                Remedy::proved(summary)
                    .command(format!("kubectl -n {ns} patch {} {name} -p {patch}", kind.to_lowercase()))
            }
            _ => self.described(summary),
        }
    }
}

/// `10Gi` becomes `20Gi`.
fn doubled(size: &str) -> Option<String> {
    let (number, unit) = size.split_at(size.find(|c: char| !c.is_ascii_digit()).unwrap_or(size.len()));
    let is_whole = unit.chars().all(|c| c.is_ascii_alphabetic());
    Some(format!("{}{unit}", number.parse::<u64>().ok().filter(|_| is_whole)?.checked_mul(2)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_size_is_doubled_in_its_own_unit() {
        assert_eq!(doubled("10Gi").as_deref(), Some("20Gi"));
        assert_eq!(doubled("1.5Ti"), None);
    }
}
