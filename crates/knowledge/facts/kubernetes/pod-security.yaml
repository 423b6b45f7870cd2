messages:
- id: kubernetes-apparmor-config-provided-but-not-supported
  says: 'apparmor: config provided but apparmor not supported'
  lasts: true
  means: the pod requests an AppArmor profile, and the kernel of this node runs without AppArmor
  cure: Boot the node with AppArmor (apparmor=1 security=apparmor), or remove the profile from the pod. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {reads: 'cat /sys/module/apparmor/parameters/enabled', on: '{node}'}
  seen: 'unable to apply profile: apparmor: config provided but apparmor not supported'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/apparmor/apparmor.go
- id: kubernetes-apparmor-profile-not-found
  says: 'apparmor profile not found {profile}'
  lasts: true
  means: the pod requests the AppArmor profile {profile}, which is not loaded on this node
  cure: Load the profile on every node where the pod may run (apparmor_parser), or remove it from the security context at the source.
  run:
  - {changes: 'apparmor_parser -r <file>', on: '{node}', if: 'with the file of the profile'}
  seen: 'Error: failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found k8s-apparmor-example-allow-write'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/sputil/apparmor_linux.go
- id: kubernetes-attr-exec-invalid-argument
  says: 'attr/exec: invalid argument'
  lasts: true
  means: another security module comes before AppArmor in the kernel of this node, so that containers cannot get their AppArmor profile
  cure: Boot the node with security=apparmor, or with AppArmor as the first major module in lsm=. Then start the pods again. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {reads: 'cat /sys/kernel/security/lsm /proc/cmdline', on: '{node}'}
  seen: 'apparmor failed to apply profile: write /proc/self/attr/exec: invalid argument: unknown'
  source: https://github.com/docker/for-linux/issues/1199
- id: kubernetes-cannot-enforce-apparmor-not-enabled-host
  says: 'Cannot enforce AppArmor: AppArmor is not enabled on the host'
  lasts: true
  means: the pod requests an AppArmor profile, and this node runs without AppArmor
  cure: Remove the AppArmor profile from the pod (securityContext.appArmorProfile or the annotation container.apparmor.security.beta.kubernetes.io), or let it run only on nodes that have AppArmor.
  look: ['Object spec.securityContext.appArmorProfile']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if a workload of your own may run without the profile', hazard: loosen-security}
  seen: 'Cannot enforce AppArmor: AppArmor is not enabled on the host'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/security/apparmor/validate.go
- id: kubernetes-cannot-set-blockownerdeletion-if-ownerreference
  says: 'cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  lasts: true
  means: the ServiceAccount of the operator lacks permission to update finalizers, which OpenShift and some other clusters require of the owner of objects
  cure: Apply the roles of your Rook version again (common.yaml and csi-operator.yaml, or the charts). If it persists, allow the verb update on the resource <kind>/finalizers of the owner in the ClusterRole of the operator. Keep the installed version and all its values.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'for an account of Rook or CSI, without Helm, in the namespace rook-ceph', hazard: loosen-security}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'and, if the ceph-csi-operator was installed there from this file unchanged', hazard: loosen-security}
  seen: 'deployments.apps "rook-ceph.rbd.csi.ceph.com-ctrlplugin" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on: , <nil>'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/gc/gc_admission.go
- id: kubernetes-cannot-set-blockownerdeletion-if-ownerreference-in-mgr
  says: 'cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  in: [rook-ceph-mgr]
  releases: 'rook <1.18.9'
  lasts: true
  means: this cluster checks who may own what, as OpenShift does, and the container watch-active of the Ceph manager lacks a permission for that, so the services of the manager keep pointing to the wrong pod
  cure: Upgrade Rook to 1.18.9 or later with its roles. Until then add cephclusters/finalizers with the verb update to the Role rook-ceph-mgr. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch role rook-ceph-mgr --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["ceph.rook.io"],"resources":["cephclusters/finalizers"],"verbs":["update"]}}]''', hazard: loosen-security}
  seen: 'services "rook-ceph-mgr" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  source: https://github.com/rook/rook/commit/54594126e
- id: kubernetes-cannot-verify-user-non-root
  says: 'cannot verify user is non-root'
  means: the security context forbids root, and the image specifies its user as a name instead of a number
  cure: Set runAsUser to the numeric UID of that user at the source.
  seen: 'Error: container has runAsNonRoot and image has non-numeric user (ceph), cannot verify user is non-root'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/security_context_others.go
- id: kubernetes-config-provided-apparmor-profile-not-loaded
  says: 'config provided AppArmor profile "{profile}" not loaded'
  lasts: true
  means: the pod or CRI-O requests the AppArmor profile {profile}, which is not loaded on this node
  cure: 'Load the profile on every node with apparmor_parser, or remove it from appArmorProfile of the pod. If it is crio-default, restart CRI-O, which loads it again.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'if it is crio-default'}
  - {changes: 'apparmor_parser -r <file>', on: '{node}', if: 'else, with the file of the profile'}
  seen: 'Error: config provided AppArmor profile "storage-strict" not loaded'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/config/apparmor/apparmor_linux.go
- id: kubernetes-config-provided-but-seccomp-not-supported
  says: 'config provided but seccomp not supported'
  lasts: true
  means: runc on this node was built without seccomp, which the pod requests
  cure: Install runc from the distribution or from its releases page, which both have it. Until then remove seccompProfile from the pod.
  run:
  - {reads: 'runc --version', on: '{node}'}
  seen: 'runc create failed: unable to start container process: seccomp: config provided but seccomp not supported'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/seccomp/seccomp_unsupported.go
- id: kubernetes-container-runasnonroot-image-will-run-root
  says: 'container has runAsNonRoot and image will run as root'
  means: the security context forbids root, but the image starts as root
  cure: 'Set runAsUser to a number other than 0 at the source (chart value or custom resource), or remove runAsNonRoot. Rook''s own pods have the right values: look for a policy that mutates pods.'
  look: ['Object spec.securityContext']
  seen: 'Error: container has runAsNonRoot and image will run as root (pod: "rook-ceph-tools_rook-ceph", container: rook-ceph-tools)'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/security_context_others.go
- id: kubernetes-container-runasuser-breaks-non-root-policy
  says: 'container''s runAsUser breaks non-root policy'
  means: the pod requests user 0 while its security context forbids root
  cure: Remove runAsNonRoot or set a different runAsUser at the source. If Rook created the pod, look for a policy that mutates pods and exclude its namespace.
  seen: 'Error: container''s runAsUser breaks non-root policy (pod: "rook-ceph-osd-0_rook-ceph", container: activate)'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/security_context_others.go
- id: kubernetes-disk-resource-already-being-used
  says: 'The disk resource ''{disk}'' is already being used by'
  means: 'Google Cloud still has the disk attached to another instance'
  cure: Check which node it is and whether a pod there still uses the disk. If not, wait a few minutes for the detach. Treat a node as lost only when it is known to be powered off.
  risky:
    loses: a node that still runs can corrupt the volumes that are taken from it, so make sure that it is powered off
    advice: If the node is dead, taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute. Detach by hand only when nothing there uses the disk.
  run:
  - {destroys: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if the other node is dead and powered off'}
  seen: 'AttachVolume.Attach failed for volume "pvc-bef35f1d-f729-11e8-8637-42010a8e0004" : GCE 200 - RESOURCE_IN_USE_BY_ANOTHER_RESOURCE: The disk resource ''projects/openshift-ci-infra/zones/us-east1-c/disks/kubernetes-dynamic-pvc-1'' is already being used by ''projects/openshift-ci-infra/zones/us-east1-c/instances/origin-ci-ig-n-cdgz'''
  source: https://github.com/openshift/release/issues/7550
- id: kubernetes-error-loading-seccomp-filter-errno-524
  says: 'error loading seccomp filter: errno 524'
  lasts: true
  means: 'the kernel of this node has no room left for compiled filters (net.core.bpf_jit_limit), so no further container starts'
  cure: 'Raise net.core.bpf_jit_limit on the node, to 528482304 if it is lower, in a file under /etc/sysctl.d. At the next opportunity drain it, upgrade its kernel and reboot: some kernels leak this memory.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'echo ''net.core.bpf_jit_limit=528482304'' > /etc/sysctl.d/90-bpf-jit.conf && sysctl -p /etc/sysctl.d/90-bpf-jit.conf', on: '{node}', if: 'if it is lower than that'}
  seen: 'runc create failed: unable to start container process: error during container init: unable to init seccomp: error loading seccomp filter into kernel: error loading seccomp filter: errno 524: unknown'
  source: https://github.com/awslabs/amazon-eks-ami/issues/1179
- id: kubernetes-error-reserving-ctr-name
  says: 'error reserving ctr name'
  means: CRI-O is still busy with an earlier attempt to create this container, usually because it gives every file of a large volume its SELinux label
  cure: 'Wait, if the volume has many files. To avoid it, give the pod a fixed seLinuxOptions.level and its PVC the access mode ReadWriteOncePod: Kubernetes then mounts the whole volume with the label, if the CSIDriver has seLinuxMount: true. If the volume is small, the disk of the node is too slow. That is for new PVCs: do not recreate one that holds data.'
  look: ['Object spec.securityContext.seLinuxOptions']
  seen: 'Error: Kubelet may be retrying requests that are timing out in CRI-O due to system load: context deadline exceeded: error reserving ctr name k8s_app_app-0_default_1_0 for id 2: name is reserved'
  source: https://github.com/cri-o/cri-o/issues/6185
- id: kubernetes-forbidden-sysctl-not-allowed-host-enabled
  says: 'forbidden sysctl: "{sysctl}" not allowed with host {namespace} enabled'
  lasts: true
  means: 'the pod shares the {namespace} namespace of its node, so it may not set {sysctl} for itself'
  cure: Remove {sysctl} from securityContext.sysctls of the pod. Set it in /etc/sysctl.d only if the whole node needs it, as it then also applies to Ceph, and try it on one node first. Ceph daemons are such pods when spec.network.provider is host.
  possible_fields: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'echo ''{sysctl}=<value>'' >> /etc/sysctl.d/90-pods.conf && sysctl -p /etc/sysctl.d/90-pods.conf', on: '{node}', if: 'if the node needs the value'}
  seen: 'SysctlForbidden: forbidden sysctl: "net.core.somaxconn" not allowed with host net enabled'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/sysctl/allowlist.go
- id: kubernetes-forbidden-sysctl-not-allowlisted
  says:
  - 'forbidden sysctl: "{sysctl}" not allowlisted'
  - 'forbidden sysctl: "{sysctl}"'
  lasts: true
  means: 'the pod sets the sysctl {sysctl}, which the kubelet of this node does not allow'
  cure: 'Remove {sysctl} from securityContext.sysctls of the pod. If the program needs it, add it to allowedUnsafeSysctls in the kubelet configuration of the nodes where the pod may run, restart the kubelet there, and delete the failed pod.'
  look: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to take {sysctl} out of a workload of your own'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'or, after adding it to allowedUnsafeSysctls of the kubelet', hazard: loosen-security}
  seen:
  - 'forbidden sysctl: "net.core.somaxconn" not allowlisted'
  - 'SysctlForbidden: forbidden sysctl: "net.core.somaxconn" not allowlisted'
  source:
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/sysctl/allowlist.go
  - https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/
- id: kubernetes-fs-may-detach-mounts-sysctl-expected-1
  says: 'fs.may_detach_mounts sysctl: expected 1'
  lasts: true
  means: 'the kernel of this node (RHEL or CentOS 7) keeps mounts busy in other containers, so volumes and containers cannot be removed'
  cure: Run "sysctl -w fs.may_detach_mounts=1" on the node and write the line into a file under /etc/sysctl.d. What hangs now clears after a reboot of the node. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {changes: 'echo ''fs.may_detach_mounts=1'' > /etc/sysctl.d/90-detach-mounts.conf && sysctl -p /etc/sysctl.d/90-detach-mounts.conf', on: '{node}'}
  seen: 'fs.may_detach_mounts sysctl: expected 1, got 0; this may result in "device or resource busy" errors while stopping or removing containers'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/config/node/sysctl_linux.go
- id: kubernetes-fsgroup-invalid-value-not-allowed-group
  says: 'fsGroup: Invalid value: {...}: {group} is not an allowed group'
  unless: 'hostPath volumes are not allowed'
  lasts: true
  means: the pod requests the group {group} for its volumes, which OpenShift does not allow in its namespace
  cure: 'Remove fsGroup from the securityContext of the pod: OpenShift then picks a group from the namespace, and the files of the Ceph volume are assigned to it. If it must be {group}, let the service account use the SCC nonroot-v2 or anyuid.'
  look: ['Namespace/{object_ns} metadata.annotations.openshift\.io/sa\.scc\.supplemental-groups']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroup":null}}}}}''', if: 'for a workload of your own'}
  - {changes: 'oc adm policy add-scc-to-user nonroot-v2 -z <account> -n {object_ns}', if: 'if it must be group {group}', hazard: loosen-security}
  seen: 'pods "app-0" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": .spec.securityContext.fsGroup: Invalid value: []int64{2000}: 2000 is not an allowed group]'
  source: https://github.com/openshift/apiserver-library-go/blob/1ca7e512e7489c766ec98db88dd9a37e0df8f6ab/pkg/securitycontextconstraints/group/mustrunas.go
- id: kubernetes-get-apparmor-parser-version-exec-executable-file
  says: 'get apparmor_parser version: exec: "apparmor_parser": executable file not found in $PATH'
  lasts: true
  means: the kernel of this node has AppArmor enabled, but the program apparmor_parser is not installed there
  cure: Install the package apparmor (apparmor-parser on SUSE) on the node; or disable AppArmor with apparmor=0 in the kernel command line and reboot. disable_apparmor in the configuration of containerd did not help in 1.6. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {changes: 'apt-get install apparmor', on: '{node}', if: 'on Debian or Ubuntu'}
  - {changes: 'zypper install apparmor-parser', on: '{node}', if: 'on SUSE'}
  seen: 'Error: failed to create containerd container: get apparmor_parser version: exec: "apparmor_parser": executable file not found in $PATH'
  source: https://github.com/containerd/containerd/issues/7547
- id: kubernetes-ip-unprivileged-port-start-file-reopen-fd
  says: 'ip_unprivileged_port_start file: reopen fd {fd}: permission denied'
  lasts: true
  means: 'this node runs inside an LXC container (Proxmox, LXD, Incus), whose AppArmor profile forbids what runc does since its security patch of November 2025'
  cure: 'Update LXC or Incus and its profiles on the host, then restart the node. Until then set lxc.apparmor.profile: unconfined for it, or stay on containerd.io with runc 1.2.5. A virtual machine does not have this problem, and suits Ceph better. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'runc create failed: unable to start container process: error during container init: open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd 8: permission denied: unknown'
  source: https://github.com/opencontainers/runc/issues/4972
- id: kubernetes-keycreate-invalid-argument
  says: 'keycreate: invalid argument'
  lasts: true
  means: the pod requests an SELinux type (such as spc_t) that the policy of this node does not know, or the node has no SELinux policy at all
  cure: Check seLinuxOptions.type in the pod, and remove it or set one that the node's OS knows, at the source of the pod (chart or operator). On Flatcar and Bottlerocket the types have different names than on Red Hat systems.
  look: ['Object spec.containers.*.securityContext.seLinuxOptions', 'Node status.nodeInfo.osImage']
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: OCI runtime create failed: container_linux.go:370: starting container process caused: process_linux.go:459: container init caused: failed to set /proc/self/attr/keycreate on procfs: write /proc/self/attr/keycreate: invalid argument: unknown'
  source: https://github.com/bottlerocket-os/bottlerocket/issues/1221
- id: kubernetes-keycreate-permission-denied
  says: 'keycreate: permission denied'
  lasts: true
  means: the SELinux policy on this node is older than its container runtime, or the runtime starts containers without SELinux labels
  cure: Update the package container-selinux on the node, and let containerd label its containers (enable_selinux = true in its configuration). Restart the container runtime afterwards. With labels enforced, Ceph pods need ROOK_HOSTPATH_REQUIRES_PRIVILEGED set to true for the operator first.
  run:
  - {disrupts: 'dnf upgrade container-selinux && systemctl restart containerd', on: '{node}', if: 'on RHEL and its kin with containerd, after setting enable_selinux'}
  seen: 'OCI runtime create failed: container_linux.go:349: starting container process caused "process_linux.go:449: container init caused "write /proc/self/attr/keycreate: permission denied"": unknown'
  source: https://github.com/moby/moby/issues/39109
- id: kubernetes-pods-helper-pod-forbidden-violates-podsecurity
  says: 'pods "helper-pod-{pod}" is forbidden: violates PodSecurity'
  overrides: [kubernetes-violates-podsecurity]
  means: 'the namespace of local-path-provisioner does not allow host paths, which its helper pods need'
  cure: Label that namespace (local-path-storage, with k3s kube-system) with pod-security.kubernetes.io/enforce=privileged. On Talos this is needed from the start. The PVC is retried automatically.
  run:
  - {changes: 'kubectl label --overwrite namespace local-path-storage pod-security.kubernetes.io/enforce=privileged', if: 'where the provisioner runs in local-path-storage'}
  - {changes: 'kubectl label --overwrite namespace kube-system pod-security.kubernetes.io/enforce=privileged', if: 'on k3s'}
  seen: 'failed to create volume pvc-1: pods "helper-pod-create-pvc-1" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volume "data")'
  source: https://github.com/rancher/local-path-provisioner/issues/283
- id: kubernetes-podsecuritypolicy-unable-admit-pod
  says: 'PodSecurityPolicy: unable to admit pod'
  means: no PodSecurityPolicy that the service account of this pod may use allows what the pod requests
  cure: 'Bind the ClusterRole psp:rook to the service account of the pod: Rook''s own are rook-ceph-system, rook-ceph-default, rook-ceph-osd, rook-ceph-mgr and rook-ceph-cmd-reporter. With Helm set pspEnable to true. Kubernetes 1.25 and later has no such policies.'
  run:
  - {changes: 'kubectl -n {object_ns} create rolebinding <account>-psp --clusterrole=psp:rook --serviceaccount={object_ns}:<account>', if: 'for each service account whose pods are refused', hazard: loosen-security}
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-w6tjrhd4fn-" is forbidden: PodSecurityPolicy: unable to admit pod: [spec.volumes[2]: Invalid value: "hostPath": hostPath volumes are not allowed to be used]'
  source: https://github.com/rook/rook/issues/14379
- id: kubernetes-pthread-create-failed-operation-not-permitted
  says: 'pthread_create failed: Operation not permitted'
  lasts: true
  means: 'the container runtime of this node is older than the image: its seccomp filter forbids the clone3 syscall, with which newer programs start threads'
  cure: Upgrade containerd, runc and libseccomp of the node (Docker to 20.10.10 or later). Until then set seccompProfile of the pod to Unconfined. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'runtime/cgo: pthread_create failed: Operation not permitted'
  source: https://github.com/containers/skopeo/issues/1501
- id: kubernetes-relabel-failed-input-output-error
  says: 'relabel failed {path}: {...}input/output error'
  means: 'the file system of a volume fails when CRI-O gives its files their SELinux label'
  cure: First check whether Ceph is healthy and the node reaches the OSDs. Then delete the pod, so that the volume is mounted again; if the error persists, check the unmounted file system read-only ("e2fsck -n" or "xfs_repair -n").
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when Ceph is healthy and the node reaches the OSDs'}
  - {reads: 'dmesg -T | tail -50', on: '{node}'}
  seen: 'Error: relabel failed /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: lsetxattr /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount/data: input/output error'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/server/label_linux.go
- id: kubernetes-runasuser-invalid-value-must-ranges
  says: 'runAsUser: Invalid value: {user}: must be in the ranges: [{low}, {high}]'
  unless: 'hostPath volumes are not allowed'
  lasts: true
  means: the pod requests user {user}, and OpenShift allows its namespace only the users {low} to {high}
  cure: 'Remove runAsUser and fsGroup from the pod: OpenShift sets both, and the files of a Ceph volume are assigned to this group. If the program needs user {user}, let its service account use the SCC nonroot-v2 (anyuid for root).'
  possible_fields: ['Object spec.securityContext']
  run:
  - {changes: 'oc adm policy add-scc-to-user nonroot-v2 -z <account> -n {object_ns}', if: 'if the program needs user {user}', hazard: loosen-security}
  seen: 'pods "app-0" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": .containers[0].runAsUser: Invalid value: 1000: must be in the ranges: [1000660000, 1000669999]]'
  source: https://github.com/openshift/apiserver-library-go/blob/322dfebbf3c632f40b4d0f8103b6c1e74bfcfb6d/pkg/securitycontextconstraints/user/mustrunasrange.go
- id: kubernetes-runc-did-not-terminate-successfully-exit-status
  says: 'runc did not terminate successfully: exit status 127'
  lasts: true
  means: runc does not start on this node, since the library libseccomp there is missing or older than runc requires, as on CentOS 7
  cure: Run "runc --version" on the node, which reports what is missing. Update libseccomp there to 2.5 or later, or install runc from the upstream release, which includes the library. The pods then start automatically.
  run:
  - {reads: 'runc --version', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: unable to retrieve OCI runtime error (open /run/containerd/io.containerd.runtime.v2.task/k8s.io/a72b/log.json: no such file or directory): runc did not terminate successfully: exit status 127: unknown'
  source: https://github.com/easzlab/kubeasz/issues/1181
- id: kubernetes-seccomp-not-enabled-cannot-run-custom-profile
  says: 'seccomp is not enabled, cannot run with custom profile'
  lasts: true
  means: the pod requests a seccomp profile, and the kernel of this node has no seccomp
  cure: Boot a kernel with CONFIG_SECCOMP_FILTER, or set seccompProfile of the pod to Unconfined. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {reads: 'grep SECCOMP /boot/config-$(uname -r)', on: '{node}'}
  seen: 'Error: seccomp is not enabled, cannot run with custom profile'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/config/seccomp/seccomp.go
- id: kubernetes-selinux-label-specified-config-but-disabled-not-supported
  says: 'selinux label is specified in config, but selinux is disabled or not supported'
  lasts: true
  means: the container runtime gives containers SELinux labels, and SELinux is disabled in the kernel of this node
  cure: Enable SELinux on the node and restart it; permissive is enough. Or set enable_selinux = false in the configuration of containerd and restart containerd. All nodes should match. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {reads: 'getenforce; cat /proc/cmdline', on: '{node}'}
  seen: 'runc create failed: selinux label is specified in config, but selinux is disabled or not supported: unknown'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/configs/validate/validator.go
- id: kubernetes-selinuxchangepolicy-conflicts-pod-uses-same-volume
  says: 'SELinuxChangePolicy "{policy}" conflicts with pod {other} that uses the same volume'
  weak: true
  lasts: true
  means: this pod and {other} use the same volume, and one has its files labelled one by one and the other by a mount option, which are mutually exclusive on one node
  cure: 'Set the same spec.securityContext.seLinuxChangePolicy in both pods; Recursive works with every volume.'
  look: ['Object spec.securityContext.seLinuxChangePolicy']
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxChangePolicy":"Recursive"}}}}}''', if: 'for the workloads of both pods'}
  seen: 'SELinuxChangePolicy "Recursive" conflicts with pod web-2 that uses the same volume as this pod with SELinuxChangePolicy "MountOption". If both pods land on the same node, only one of them may access the volume.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/selinuxwarning/cache/conflict.go
- id: kubernetes-selinuxlabel-conflicts-another-pod-uses-same-volume
  says: 'SELinuxLabel"{label}" conflicts with another pod that uses the same volume'
  weak: true
  lasts: true
  means: a pod in another namespace uses the same volume with a different SELinux label, and on one node only one of them may read it
  cure: 'Find the other pod by the volumeHandle of the volume. Give both the same seLinuxOptions.level, or set seLinuxChangePolicy: Recursive in both, or keep them on different nodes.'
  look: ['Object spec.securityContext.seLinuxOptions.level']
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxOptions":{"level":"<level>"}}}}}}''', if: 'for the workloads of both pods, with the same level'}
  seen: 'SELinuxLabel"system_u:object_r:container_file_t:s0:c1,c2" conflicts with another pod that uses the same volume as this pod with a different SELinuxLabel. If both pods land on the same node, only one of them may access the volume.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/selinuxwarning/cache/conflict.go
- id: kubernetes-selinuxlabel-conflicts-pod-uses-same-volume
  says: 'SELinuxLabel "{label}" conflicts with pod {other} that uses the same volume'
  weak: true
  lasts: true
  means: 'this pod and {other} use the same volume with different SELinux labels, and on one node only one of them may read it'
  cure: 'Give both pods the same spec.securityContext.seLinuxOptions.level. If they must differ, set seLinuxChangePolicy: Recursive in both, or keep them on different nodes.'
  look: ['Object spec.securityContext.seLinuxOptions.level']
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxOptions":{"level":"<level>"}}}}}}''', if: 'for the workloads of both pods, with the same level'}
  seen: 'SELinuxLabel "system_u:object_r:container_file_t:s0:c1,c2" conflicts with pod web-2 that uses the same volume as this pod with SELinuxLabel "system_u:object_r:container_file_t:s0:c3,c4". If both pods land on the same node, only one of them may access the volume.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/selinuxwarning/cache/conflict.go
- id: kubernetes-sysctl-not-allowed-host-network-namespace
  says: 'sysctl "{sysctl}" not allowed in host network namespace'
  lasts: true
  means: the pod uses the host network and may not change {sysctl}, which would change the node itself
  cure: Remove {sysctl} from securityContext.sysctls of the pod. If no pod requests it, it is set in default_sysctls of CRI-O. If the node needs the value, set it in /etc/sysctl.d.
  possible_fields: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'echo ''{sysctl}=<value>'' >> /etc/sysctl.d/90-pods.conf && sysctl -p /etc/sysctl.d/90-pods.conf', on: '{node}', if: 'if the node needs the value'}
  seen: 'runc create failed: sysctl "net.core.somaxconn" not allowed in host network namespace'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/configs/validate/validator.go
- id: kubernetes-sysctl-not-separate-kernel-namespace
  says: 'sysctl "{sysctl}" is not in a separate kernel namespace'
  lasts: true
  means: '{sysctl} applies to the whole node, so a container cannot set it for itself'
  cure: Remove it from securityContext.sysctls of the pod. Set it in /etc/sysctl.d only if the whole node needs it, as it then also applies to Ceph, and never lower a limit such as fs.aio-max-nr or kernel.pid_max.
  possible_fields: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'echo ''{sysctl}=<value>'' >> /etc/sysctl.d/90-pods.conf && sysctl -p /etc/sysctl.d/90-pods.conf', on: '{node}', if: 'if the node needs the value'}
  seen: 'runc create failed: sysctl "fs.aio-max-nr" is not in a separate kernel namespace'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/configs/validate/validator.go
- id: kubernetes-unable-apply-apparmor-profile
  says: 'unable to apply apparmor profile'
  lasts: true
  means: the AppArmor profile of this container is not loaded on the node, or AppArmor is only partly enabled there
  cure: Install apparmor-parser (package apparmor) on the node and restart its container runtime, which then loads its profile. If AppArmor is not wanted, turn it off in the kernel command line (apparmor=0) and reboot. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {disrupts: 'apt-get install apparmor && systemctl restart containerd', on: '{node}', if: 'on Debian or Ubuntu with containerd'}
  - {disrupts: 'zypper install apparmor-parser && systemctl restart containerd', on: '{node}', if: 'on SUSE with containerd'}
  seen: 'unable to start container process: error during container init: unable to apply apparmor profile: apparmor failed to apply profile: write /proc/thread-self/attr/apparmor/exec: no such file or directory'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/apparmor/apparmor_linux.go
- id: kubernetes-unable-signal-init-permission-denied
  says: 'unable to signal init: permission denied'
  lasts: true
  means: AppArmor on this node prevents runc from stopping containers, as on Ubuntu 24.04 with containerd before 1.7.16, so the pod stays in Terminating
  cure: Update containerd on the node to 1.7.16, 1.6.32 or later and restart it; pods that are created afterwards can be stopped. To stop the old ones now, disable the AppArmor profile of runc with the commands below; they run on the node.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {changes: 'ln -s /etc/apparmor.d/runc /etc/apparmor.d/disable/ && apparmor_parser -R /etc/apparmor.d/runc', on: '{node}', if: 'to stop the old pods now, at the price of the AppArmor profile of runc', hazard: loosen-security}
  seen: 'error killing pod: [failed to "KillContainer" for "app" with KillContainerError: "rpc error: code = Unknown desc = failed to kill container \"12aff\": unknown error after kill: runc did not terminate successfully: exit status 1: unable to signal init: permission denied'
  source: https://github.com/opencontainers/runc/issues/4281
- id: kubernetes-unable-validate-against-any-security-context
  says: 'unable to validate against any security context constraint'
  means: OpenShift does not allow the ServiceAccount of this pod to use host paths or privileged containers
  cure: Apply the SecurityContextConstraints of operator-openshift.yaml of your version and compare their users with the ServiceAccount and namespace of the pod.
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with only the SecurityContextConstraints of operator-openshift.yaml in the file', hazard: loosen-security}
  - {changes: 'kubectl edit scc rook-ceph rook-ceph-csi', if: 'if their users lack the ServiceAccount of the pod', hazard: loosen-security}
  seen: 'pods "rook-ceph-mon-a-1" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": Forbidden: not usable by user or serviceaccount]'
  source: https://github.com/rook/rook/issues/3541
- id: kubernetes-violates-podsecurity
  says: 'violates PodSecurity "{level}"'
  means: 'the namespace enforces Pod Security level {level}, but storage pods need host paths and privileged containers'
  cure: Label the namespace of Rook and of the CSI pods with pod-security.kubernetes.io/enforce=privileged. On Talos and other strict systems this is needed from the start. The pods start automatically.
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl label --overwrite namespace {object_ns} pod-security.kubernetes.io/enforce=privileged', if: 'if the pod is one of Rook or of a CSI driver'}
  - {changes: 'kubectl label --overwrite namespace {operator_ns} pod-security.kubernetes.io/enforce=privileged', if: 'if the CSI pods run in another namespace'}
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-1" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volumes "rook-ceph-log")'
  source: https://github.com/rook/rook/issues/11755
- id: kubernetes-violates-podsecurity-restricted
  says: 'violates PodSecurity "restricted:{version}": allowPrivilegeEscalation != false'
  unless: 'restricted volume type'
  lasts: true
  means: the namespace allows only pods that drop all privileges, and this one does not declare that it does
  cure: 'Set in its securityContext allowPrivilegeEscalation: false, runAsNonRoot: true, capabilities.drop: [ALL] and seccompProfile.type: RuntimeDefault; Ceph volumes work with that. Add fsGroup, so that the program may write. A namespace of Rook or CSI itself needs the level privileged instead.'
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  possible_fields: ['Object spec.securityContext']
  run:
  - {changes: 'kubectl label --overwrite namespace {object_ns} pod-security.kubernetes.io/enforce=privileged', if: 'only for a namespace of Rook or CSI'}
  seen: 'Error creating: pods "app-0" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "app" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities'
  source: https://github.com/kubernetes/pod-security-admission/blob/v0.36.2/policy/registry.go
- id: kubernetes-volume-modification-rate-exceeded
  says: 'VolumeModificationRateExceeded'
  lasts: true
  means: AWS lets a volume be modified only once every six hours
  cure: 'Wait until six hours have passed since the last change of this volume: the resizer retries automatically. If it is the volume of an OSD, restart the OSDs then, one by one, so that they pick up the new size.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod -l app=rook-ceph-osd,ceph.rook.io/pvc={claim}', if: 'when the volume of an OSD has grown, while all PGs are active+clean'}
  seen: 'api error VolumeModificationRateExceeded: You''ve reached the maximum modification rate per volume limit. Wait at least 6 hours between modifications per EBS volume.'
  source: https://github.com/openshift/runbooks/pull/247
- id: kubernetes-would-violate-podsecurity
  says: 'would violate PodSecurity "{level}"'
  weak: true
  means: the namespace warns of pods above Pod Security level {level}; it rejects them only if its label pod-security.kubernetes.io/enforce says so, too
  cure: Check the labels of the namespace. Where Rook or CSI drivers run, set enforce, warn and audit to privileged, which also stops the warnings.
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl label --overwrite namespace {object_ns} pod-security.kubernetes.io/enforce=privileged pod-security.kubernetes.io/warn=privileged pod-security.kubernetes.io/audit=privileged', if: 'if Rook or CSI drivers run in it'}
  seen: 'Warning: would violate PodSecurity "restricted:latest": privileged (container "osd" must not set securityContext.privileged=true)'
  source: https://github.com/kubernetes/pod-security-admission/blob/v0.36.2/admission/admission.go
