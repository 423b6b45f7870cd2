messages:
- id: kubernetes-24-too-many-open-files
  says: '(24) Too many open files'
  if: ['Node status.nodeInfo.containerRuntimeVersion has containerd://2']
  lasts: true
  means: containerd 2 gives its containers the limit of 1024 open files that systemd sets, where older versions gave a million
  cure: Set LimitNOFILE=1048576 for containerd on every node (systemctl edit containerd), restart containerd, then restart the Ceph pods one at a time. Do not write infinity. Wait after each pod until all PGs are active+clean.
  run:
  - {changes: 'mkdir -p /etc/systemd/system/containerd.service.d && printf ''[Service]\nLimitNOFILE=1048576\n'' > /etc/systemd/system/containerd.service.d/nofile.conf', on: '{node}'}
  - {disrupts: 'systemctl daemon-reload && systemctl restart containerd', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, one pod of Ceph after the other'}
  seen: 'bdev(0x55d0 /var/lib/ceph/osd/ceph-3/block) open open got: (24) Too many open files'
  source: https://github.com/moby/moby/issues/51485
- id: kubernetes-back-off-restarting-failed-container
  says: 'Back-off restarting failed container'
  weak: true
  means: the container keeps exiting; its own log says why
  cure: 'Fix the first error in the log of the previous run: correct the setting or file that it names, or bring up the service that the container cannot reach. After OOMKilled raise its memory limit. The kubelet restarts it automatically.'
  seen: 'Back-off restarting failed container osd in pod rook-ceph-osd-0-1_rook-ceph(1)'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_manager.go
- id: kubernetes-bpf-prog-query-cgroup-device-failed
  says: 'bpf_prog_query(BPF_CGROUP_DEVICE) failed'
  lasts: true
  means: 'the kernel of the node lacks or forbids the BPF programs by which containers get their devices with cgroup v2'
  cure: '"function not implemented" or "invalid argument": boot a kernel with CONFIG_BPF_SYSCALL and CONFIG_CGROUP_BPF. "operation not permitted": the node is itself a container; run it privileged or as a virtual machine. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  seen: 'error during container init: error setting cgroup config for procHooks process: bpf_prog_query(BPF_CGROUP_DEVICE) failed: function not implemented'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/vendor/github.com/opencontainers/cgroups/devices/ebpf_linux.go
- id: kubernetes-but-not-shared-mount
  says: 'but it is not a shared mount'
  means: the kubelet directory is not mounted so that mounts propagate to other containers
  cure: Run "mount --make-rshared /" on the node and have it run at every boot. If the kubelet itself runs in a container, mount its directory with the option rshared.
  run:
  - {changes: 'mount --make-rshared /', on: '{node}'}
  seen: 'Error: failed to generate container "1" spec: failed to generate spec: path "/var/lib/kubelet/pods" is mounted on "/" but it is not a shared mount'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/opts/spec_linux_opts.go
- id: kubernetes-but-not-shared-slave-mount
  says: 'but it is not a shared or slave mount'
  means: a host directory is mounted so that new mounts do not propagate to this container
  cure: Run "mount --make-rshared /" on the node and have it run at every boot.
  run:
  - {changes: 'mount --make-rshared /', on: '{node}'}
  seen: 'failed to generate spec: path "/sys" is mounted on "/sys" but it is not a shared or slave mount'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/opts/spec_linux_opts.go
- id: kubernetes-cannot-decrease-memory-limit-bytes-current-usage
  says: 'cannot decrease memory limit to {limit} bytes: current usage is {usage} bytes'
  lasts: true
  means: the memory limit of a running container is being lowered to {limit} bytes, and the container already uses {usage}
  cure: 'Choose a limit above what the container uses, or delete the pod, so that it starts with the new one. For an OSD lower osd_memory_target first and wait until its memory has gone down.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} config set osd_memory_target <bytes>', if: 'for an OSD, first, in the running daemon, as its memory request overrides ceph config set'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'or, to start it with the new limit'}
  seen: 'cannot decrease memory limit to 2147483648 bytes: current usage is 3221225472 bytes'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/server/container_update_resources_linux.go
- id: kubernetes-cannot-enter-cgroupv2-domain-controllers
  says: 'cannot enter cgroupv2 "{path}" with domain controllers'
  lasts: true
  means: processes run in cgroup {path} itself, where only child cgroups are allowed, so containers cannot get limits below it
  cure: 'That comes from kubelet and container runtime using different cgroup drivers, or from a node that is itself a container without a cgroup namespace. Drain the node, set cgroupDriver: systemd for the kubelet and SystemdCgroup = true for containerd, then reboot it.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'before the cgroup drivers are changed, while all PGs are active+clean'}
  - {reads: 'grep cgroupDriver /var/lib/kubelet/config.yaml; grep SystemdCgroup /etc/containerd/config.toml', on: '{node}'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: cannot enter cgroupv2 "/sys/fs/cgroup/kubepods" with domain controllers -- it is in an invalid state'
  source: https://github.com/opencontainers/cgroups/blob/v0.0.8/fs2/create.go
- id: kubernetes-cannot-mount-path-does-not-exist-will
  says: 'cannot mount {path}: path does not exist and will cause issues as a directory'
  lasts: true
  means: the host file {path} that the pod mounts does not exist on this node, and CRI-O is told not to create a directory in its place
  cure: 'Create the file on the node, or give the hostPath volume the type File, so that the pod waits for it.'
  seen: 'cannot mount /etc/hostname: path does not exist and will cause issues as a directory'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/server/container_create_linux.go
- id: kubernetes-cannot-mounted-because-inside-proc
  says: 'cannot be mounted because it is inside /proc'
  lasts: true
  means: the pod mounts a file or directory below /proc of the container, which runc forbids, since it could be used to break out
  cure: Mount it at another path, for example /host/proc, and tell the program to look there. Only the files of lxcfs (/proc/cpuinfo, /proc/meminfo and the like) may are there.
  seen: 'error mounting "/run/data" to rootfs at "/proc/data": check proc-safety of /proc/data mount: "/proc/data" cannot be mounted because it is inside /proc'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/rootfs_linux.go
- id: kubernetes-cannot-open-cgroup-openat2-sys-fs-no-such
  says: 'can''t open cgroup: openat2 /sys/fs/cgroup/{...}: no such file or directory'
  lasts: true
  means: runc 1.4.0 no longer finds the cgroup of a container whose program has moved to another one, so every probe and every "kubectl exec" in it fails
  cure: Upgrade runc to 1.4.1 or later, or go back to 1.3 (1.3.5 or later). k3s 1.34.3 and its sibling releases ship runc 1.4.0; use a later patch release. The daemon in the container runs, only its probes fail.
  run:
  - {reads: 'runc --version', on: '{node}'}
  seen: 'Startup probe errored: rpc error: code = Unknown desc = failed to exec in container: OCI runtime exec failed: exec failed: unable to start container process: can''t open cgroup: openat2 /sys/fs/cgroup/kubepods.slice/cri-1.scope: no such file or directory'
  source: https://github.com/opencontainers/runc/issues/5089
- id: kubernetes-cannot-set-memory-limit-lower-than-current
  says: 'cannot set the memory limit lower than its current usage'
  lasts: true
  means: the new memory limit is below what the container already uses
  cure: 'Choose a higher limit. For Ceph daemons set it in spec.resources of the CephCluster, which restarts them one by one with the new limit.'
  look: ['Object spec.containers.*.resources.limits.memory']
  possible_fields: ['CephCluster spec.resources']
  seen: 'error updating container: cannot set the memory limit lower than its current usage: Device or resource busy'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/src/libcrun/cgroup-resources.c
- id: kubernetes-cannot-set-spec-hostusers-false
  says: 'can''t set `spec.hostUsers: false`,'
  lasts: true
  means: 'the pod requests its own user namespace (hostUsers: false), which the container runtime of this node cannot provide'
  cure: 'Remove hostUsers: false from the pod template. Or upgrade the nodes: it needs containerd 2.0 or CRI-O 1.25, runc 1.2 or crun 1.9, and Linux 6.3. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node', hazard: loosen-security}
  seen: 'Failed to create pod sandbox: can''t set `spec.hostUsers: false`, RuntimeClass handler "runc" does not support user namespaces'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/userns/userns_manager.go
- id: kubernetes-cannot-setuid-unmapped-uid-user-namespace
  says: 'cannot setuid to unmapped uid {uid} in user namespace'
  lasts: true
  means: 'the container is set to run as user {uid}, which the node does not have: the pod has its own user namespace (hostUsers: false), or the node itself is an unprivileged container'
  cure: Choose a user below 65536 in runAsUser. If the node is a container (LXC, Proxmox, rootless), give it a larger UID range in /etc/subuid and /etc/subgid, or run the node as a virtual machine; Ceph and CSI need that anyway.
  seen: 'runc create failed: unable to start container process: error during container init: cannot setuid to unmapped uid 1000660000 in user namespace'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/init_linux.go
- id: kubernetes-cannot-start-container-stopped
  says: 'cannot start a container that has stopped'
  means: runc 1.3.1 to 1.3.4 and 1.4.0 sometimes mistake a container that is just being created for a dead one
  cure: Upgrade runc on the node to 1.3.5, 1.4.1 or later. Until then delete the pod if it does not start on its own.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until runc is upgraded, if the pod does not recover'}
  - {reads: 'runc --version', on: '{node}'}
  seen: 'Error: failed to start containerd task "osd": cannot start a container that has stopped: unknown'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/CHANGELOG.md
- id: kubernetes-cgroup-namespaces-not-enabled-kernel
  says: 'cgroup namespaces aren''t enabled in the kernel'
  lasts: true
  means: 'the kernel of this node was built without cgroup namespaces, which containers here need'
  cure: Install the standard kernel of the distribution (4.6 or later), or build yours with CONFIG_CGROUPS and CONFIG_NAMESPACES. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'runc create failed: cgroup namespaces aren''t enabled in the kernel'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/configs/validate/validator.go
- id: kubernetes-cgroup-some-missing-controllers
  says: 'cgroup [{...}] has some missing controllers:'
  lasts: true
  means: the kernel of this node does not offer the cgroups that the kubelet needs
  cure: 'Enable them at boot: on a Raspberry Pi add cgroup_enable=cpuset cgroup_enable=memory cgroup_memory=1 to the kernel command line and reboot. If the node itself is a container, its host must delegate these controllers. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  run:
  - {reads: 'cat /sys/fs/cgroup/cgroup.controllers', on: '{node}'}
  seen: '"Failed to start ContainerManager" err="invalid configuration: cgroup [\"kubepods\"] has some missing controllers: cpuset, memory"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/cgroup_v2_manager_linux.go
- id: kubernetes-cgroups-cgroup-mountpoint-does-not-exist
  says: 'cgroups: cgroup mountpoint does not exist'
  lasts: true
  means: the node runs with cgroup v2 only, and its containerd is too old to support it
  cure: Upgrade containerd to 1.4 or later. If that must wait, boot the node with systemd.unified_cgroup_hierarchy=0, which brings cgroup v1 back. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'failed to create containerd task: cgroups: cgroup mountpoint does not exist: unknown'
  source: https://github.com/kubernetes/minikube/issues/11310
- id: kubernetes-cgroups-hybrid-mode-not-supported-drop-all
  says: 'cgroups in hybrid mode not supported, drop all controllers from cgroupv2'
  lasts: true
  means: this node uses both versions of cgroups at once, which crun does not support
  cure: 'Boot the node with version 2 only: add systemd.unified_cgroup_hierarchy=1 to the kernel command line and reboot. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  run:
  - {reads: 'stat -fc %T /sys/fs/cgroup/', on: '{node}', note: 'cgroup2fs is version 2'}
  seen: 'container create failed: cgroups in hybrid mode not supported, drop all controllers from cgroupv2'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/src/libcrun/cgroup.c
- id: kubernetes-chdir-cwd-set-config-json-permission-denied
  says: 'chdir to cwd ("{dir}") set in config.json failed: permission denied'
  lasts: true
  means: 'the user of the container may not enter its working directory {dir}'
  cure: Set runAsUser to the user for which the image was created, or workingDir to a directory that everyone can enter. If {dir} is on a volume, fsGroup helps.
  seen: 'runc create failed: unable to start container process: error during container init: chdir to cwd ("/home/app") set in config.json failed: permission denied'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/init_linux.go
- id: kubernetes-container-create-failed-mknod-not-directory
  says: 'container create failed: mknod `{path}`: Not a directory'
  lasts: true
  means: crun 1.4 on this node cannot pass raw block volumes to a container
  cure: Update crun on the node to 1.5 or later, or let CRI-O use runc. OSDs on PVCs then start automatically; their disks are intact.
  run:
  - {reads: 'crun --version', on: '{node}'}
  seen: 'rpc error: code = Unknown desc = container create failed: mknod `/set1-data-0xyz12`: Not a directory'
  source: https://github.com/containers/crun/issues/917
- id: kubernetes-container-init-oom-killed
  says: 'container init was OOM-killed'
  lasts: true
  means: 'the memory limit of the container is so small that it cannot even start'
  cure: 'Raise or remove the limit at the source: spec.resources of the CephCluster, or the settings of the CSI drivers. Look for a missing unit, such as 512 instead of 512Mi.'
  possible_fields: ['CephCluster spec.resources']
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?)'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/process_linux.go
- id: kubernetes-container-runtime-did-not-kill-pod-within
  says: 'Container runtime did not kill the pod within specified grace period'
  weak: true
  lasts: true
  means: a process of this pod did not exit in time when it was killed, as happens when it waits for a volume that no longer answers
  cure: 'Check whether Ceph serves the volume (ceph status, OSDs that are down, a full pool) and fix that first: the process then exits on its own. Only if the volume cannot come back, drain the node and reboot it.'
  run:
  - {reads: 'ps -eo pid,stat,wchan:32,args | grep " D"', on: '{node}'}
  seen: 'Container runtime did not kill the pod within specified grace period.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/pod_workers.go
- id: kubernetes-container-runtime-down
  says: 'container runtime is down'
  means: 'the container runtime (containerd or CRI-O) of this node does not answer its kubelet'
  cure: 'On the node, check "systemctl status containerd" (or crio) and the end of its journal: a full disk, or a hanging volume of a pod, is the most frequent reason. Restarting the runtime does not stop running containers.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'with containerd'}
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'with CRI-O'}
  - {reads: 'journalctl -u containerd -u crio -n 50 --no-pager; df -h /var/lib', on: '{node}'}
  seen: 'KubeletNotReady container runtime is down'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/runtime.go
- id: kubernetes-containerd-sock-connect
  says: '/containerd.sock: connect:'
  lasts: true
  means: containerd is not running on the node, so the kubelet can neither start nor see pods there
  cure: 'Start it on {node} and read its last log lines if it exits again: usually a wrong line in /etc/containerd/config.toml after an upgrade, or a full disk. The Ceph containers keep running while it is down; do not reboot more than one node at a time.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if containerd is a service of its own, unlike on k3s and RKE2'}
  - {reads: 'journalctl -u containerd -n 50 --no-pager; df -h /var/lib/containerd', on: '{node}'}
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"'
  source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
- id: kubernetes-cpu-cfs-quota-us-invalid-argument
  says: 'cpu.cfs_quota_us: invalid argument'
  lasts: true
  means: the CPU limit of the container is higher than that of the enclosing cgroup, as when the node is itself a container with few CPUs (minikube, kind, LXC)
  cure: Lower the CPU limit of the pod below the number of CPUs that the node really has, or give the node more CPUs. In a CephCluster the limits are set under spec.resources.
  look: ['Node status.allocatable.cpu', 'Object spec.containers.*.resources.limits.cpu']
  possible_fields: ['CephCluster spec.resources']
  seen: 'Error: failed to start container "app": Error response from daemon: OCI runtime create failed: container_linux.go:367: starting container process caused: process_linux.go:495: container init caused: process_linux.go:458: setting cgroup config for procHooks process caused: failed to write "3200000": write /sys/fs/cgroup/cpu,cpuacct/kubepods/burstable/pod5f93/app/cpu.cfs_quota_us: invalid argument: unknown'
  source: https://github.com/d2iq-archive/dcos-kubernetes-quickstart/issues/101
- id: kubernetes-cpu-weight-no-such-file-directory
  says: '/cpu.weight: no such file or directory'
  lasts: true
  means: 'the node cannot distribute CPU time among its pods: with cgroup v2 the cpu controller stays off as long as a process with real-time priority runs outside the root group'
  cure: Stop what runs with real-time priority on the node, usually rtkit-daemon, and restart the node; /sys/fs/cgroup/cgroup.subtree_control must then list cpu. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {changes: 'systemctl mask --now rtkit-daemon', on: '{node}', if: 'if rtkit-daemon is the one, before the node is restarted'}
  - {reads: 'ps -eLo pid,cls,rtprio,comm | grep -E '' (FF|RR) ''; cat /sys/fs/cgroup/cgroup.subtree_control', on: '{node}'}
  seen: 'cgroup manager.Set failed: openat2 /sys/fs/cgroup/kubepods.slice/cpu.weight: no such file or directory'
  source: https://github.com/rancher/rke2/issues/5923
- id: kubernetes-create-new-os-thread-already-errno-11
  says: 'failed to create new OS thread (have {count} already; errno=11)'
  weak: true
  means: this pod or its node has reached its limit of processes, so the program cannot start any more threads
  cure: 'Raise podPidsLimit of the kubelet (or pids_limit of CRI-O, 1024 in older versions). On the node compare "sysctl kernel.pid_max kernel.threads-max" with the number of threads. Do not set a limit where there is none (-1): it applies to all pods, also OSDs.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after raising a podPidsLimit that was already set in the configuration of the kubelet'}
  - {reads: 'sysctl kernel.pid_max kernel.threads-max; ps -eL --no-headers | wc -l', on: '{node}'}
  seen: 'runtime: failed to create new OS thread (have 5 already; errno=11)'
  source: https://github.com/golang/go/blob/go1.26.8/src/runtime/os_linux.go
- id: kubernetes-cri-o-configured-cgroupfs-cgroup-manager
  says: 'cri-o configured with cgroupfs cgroup manager, but received systemd slice as parent'
  means: kubelet and CRI-O manage cgroups in different ways
  cure: 'Set cgroup_manager = "systemd" in the configuration of CRI-O, as in the kubelet (cgroupDriver: systemd), and restart it. Drain the node first.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'after setting cgroup_manager, on the drained node'}
  seen: 'cri-o configured with cgroupfs cgroup manager, but received systemd slice as parent: kubepods.slice'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/config/cgmgr/cgroupfs_linux.go
- id: kubernetes-cri-o-configured-systemd-cgroup-manager
  says: 'cri-o configured with systemd cgroup manager, but did not receive slice as parent'
  lasts: true
  means: CRI-O leaves cgroups to systemd, but the kubelet of this node creates them itself
  cure: 'Set cgroupDriver: systemd in the configuration of the kubelet, then restart the kubelet. Drain the node first.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting cgroupDriver to systemd in /var/lib/kubelet/config.yaml'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = cri-o configured with systemd cgroup manager, but did not receive slice as parent: /kubepods/besteffort/pod1'
  source: https://github.com/nestybox/sysbox/issues/567
- id: kubernetes-crio-sock-connect
  says: '/crio.sock: connect:'
  lasts: true
  means: CRI-O is not running on the node, so the kubelet can neither start nor see pods there
  cure: 'Start it on {node} and read its last log lines if it exits again: usually damaged storage after a power cut (crio wipe, then a reboot of the drained node) or a wrong file in /etc/crio/crio.conf.d.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}'}
  - {reads: 'journalctl -u crio -n 50 --no-pager; df -h /var/lib/containers', on: '{node}'}
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/run/crio/crio.sock: connect: no such file or directory"'
  source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
- id: kubernetes-default-runtime-set-but-no-entry-table
  says: 'default_runtime set to "{runtime}", but no runtime entry table'
  lasts: true
  means: CRI-O does not start on this node, since its configuration names the runtime {runtime} and does not define it
  cure: Add a table [crio.runtime.runtimes.{runtime}] to a file below /etc/crio/crio.conf.d, or set default_runtime to the one that newer versions ship (crun). Then start crio and the kubelet.
  run:
  - {disrupts: 'systemctl restart crio kubelet', on: '{node}', if: 'after the correction'}
  - {reads: 'grep -rn runtime /etc/crio/crio.conf /etc/crio/crio.conf.d', on: '{node}'}
  seen: 'validating runtime config: runtime validation: default_runtime set to "runc", but no runtime entry table [crio.runtime.runtimes.runc] was found'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/pkg/config/config.go
- id: kubernetes-dev-null-permission-denied
  says: '/dev/null: permission denied'
  weak: true
  means: 'the container lost its access to devices for a moment: old versions of runc remove it while the kubelet changes the CPUs of the container (cpuManagerPolicy static)'
  cure: Upgrade runc to 1.0.0 or later. Until then restart the pod.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until runc is upgraded, if the pod does not recover'}
  - {reads: 'runc --version', on: '{node}'}
  seen: '/usr/local/bin/start.sh: line 3: /dev/null: Permission denied'
  source: https://github.com/kubernetes/kubernetes/issues/95296
- id: kubernetes-error-creating-systemd-unit-got
  says: 'error creating systemd unit `{unit}`: got `{result}`'
  weak: true
  means: 'systemd on this node refused to set up the container (result: {result})'
  cure: Delete the pod, so that it is retried. If all pods of the node are affected, check the journal of systemd, run "systemctl daemon-reexec", and as a last resort drain and reboot the node.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {changes: 'systemctl daemon-reexec', on: '{node}', if: 'if all pods of the node have it'}
  - {reads: 'journalctl -b _PID=1 -n 50', on: '{node}'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: error creating systemd unit `cri-containerd-1f2e.scope`: got `failed`'
  source: https://github.com/opencontainers/cgroups/blob/v0.0.8/systemd/common.go
- id: kubernetes-error-reserving-pod-name
  says: 'error reserving pod name {name}'
  means: CRI-O is still busy with an earlier attempt to create this pod, usually because the network plugin or the disk of the node is slow
  cure: 'Wait: the kubelet tries again every few minutes. If it persists, check the pod of the network plugin on this node and the load on its disk, then restart crio; running containers are not affected.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'if it persists although network plugin and disk are healthy'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = error reserving pod name k8s_rook-ceph-osd-3_rook-ceph_0 for id 7c03: name is reserved'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/lib/container_server.go
- id: kubernetes-error-running-hook
  says: 'error running {hook} hook #{number}'
  lasts: true
  means: a program that this node calls for every container (an OCI hook, such as those for GPUs) failed
  cure: The message that follows names the program. Fix or remove its package on the node; with CRI-O its file is in /usr/share/containers/oci/hooks.d.
  run:
  - {reads: 'ls /usr/share/containers/oci/hooks.d /etc/containers/oci/hooks.d', on: '{node}'}
  seen: 'runc create failed: unable to start container process: error during container init: error running createContainer hook #0: exit status 1, stdout: , stderr: driver not loaded'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/configs/config.go
- id: kubernetes-error-setting-rlimit-type-operation-not-permitted
  says: 'error setting rlimit type {type}: operation not permitted'
  lasts: true
  means: the container is set to get a higher limit (type 7 is the number of open files) than the container runtime of this node can grant
  cure: Raise LimitNOFILE of containerd or crio on the node above the value that its configuration requests for containers (default_ulimits, base_runtime_spec), then restart it. On a node inside another container raise the limit of that one.
  run:
  - {disrupts: 'systemctl edit containerd && systemctl restart containerd', on: '{node}', if: 'to raise LimitNOFILE of containerd (or crio)'}
  seen: 'unable to start container process: error during container init: error setting rlimits for ready process: error setting rlimit type 7: operation not permitted: unknown'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/init_linux.go
- id: kubernetes-exec-permission-denied
  says: 'exec: "{program}": permission denied'
  lasts: true
  means: the entrypoint {program} of the container is not executable, or it is on a volume that is mounted noexec
  cure: Make the file executable (chmod +x before the image is built, defaultMode 0755 for a ConfigMap or Secret), or start it through its shell.
  seen: 'runc create failed: unable to start container process: exec: "/scripts/start.sh": permission denied'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/init_linux.go
- id: kubernetes-expected-cgroupspath-format
  says: 'expected cgroupsPath to be of format'
  lasts: true
  means: the kubelet manages cgroups itself (cgroupfs), but the container runtime of this node expects systemd to do it
  cure: 'Set cgroupDriver: systemd in the configuration of the kubelet on this node, and restart it. Drain the node first, since all its pods restart.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting cgroupDriver to systemd in /var/lib/kubelet/config.yaml'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: 'OCI runtime create failed: expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups, got "/kubepods/burstable/pod1/2" instead: unknown'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/specconv/spec_linux.go
- id: kubernetes-failed-create-container-loggers
  says: 'failed to create container loggers'
  means: 'containerd cannot write the log of this container on the node: the directory of the pod below /var/log/pods was deleted, or its disk is full or read-only'
  cure: Free space on the disk with /var/log, or make it writable again. Then delete the pod, so that its directory is recreated, and keep clean-up jobs away from /var/log/pods.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when /var/log can be written again'}
  - {reads: 'df -h /var/log/pods; findmnt -T /var/log/pods', on: '{node}'}
  seen: 'failed to create container loggers: failed to start container stdout logger: failed to create and open log file: open /var/log/pods/rook-ceph_csi-1/driver/0.log: no such file or directory'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/container_start.go
- id: kubernetes-failed-create-containerd-task
  says: 'failed to create containerd task'
  weak: true
  means: the container runtime could not start the process; the rest of the message says why
  cure: 'Read the end of the message: a missing program, a missing host directory or a denied permission.'
  seen: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/container_start.go
- id: kubernetes-failed-create-pod-sandbox-error-code
  says: 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded'
  weak: true
  means: the container runtime could not set up the pod within its time limit, usually because the network plugin of the node hangs
  cure: 'Get the pods of the network plugin (and of Multus) on this node to run: delete one that hangs, and raise the memory limit of one that was OOMKilled. If they are healthy, take load off the disk of the node. The kubelet retries automatically.'
  look: ['Pods kube-system app=multus']
  seen: 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/k3s-io/k3s/issues/497
- id: kubernetes-failed-find-runtime-handler-list
  says: 'failed to find runtime handler {handler} from runtime list'
  lasts: true
  means: the pod requests the runtime {handler} (RuntimeClass), which CRI-O on this node does not know
  cure: Install {handler} on the node and define it under crio.runtime.runtimes in /etc/crio/crio.conf.d, or remove runtimeClassName from the pod. Pods of Rook and of the CSI drivers need none.
  look: ['Object spec.runtimeClassName']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"runtimeClassName":null}}}}''', if: 'if a workload of your own does without that runtime', hazard: loosen-security}
  - {reads: 'crio status config | grep -A3 "crio.runtime.runtimes"', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to find runtime handler kata from runtime list map[crun:0xc000 runc:0xc001]'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/oci/oci.go
- id: kubernetes-failed-generate-spec-not-device-node
  says:
  - 'failed to generate spec: not a device node'
  - 'get device path: {...}error: not a device node'
  lasts: true
  means: after a restart of the node the container gets an empty file instead of the device of its raw block volume
  cure: 'Scale the workload down until its VolumeAttachment for this node is gone, then up again, so that the disk is mapped again. Scaling to 0 stops all replicas, and deletes the PVCs of a StatefulSet with whenScaled: Delete, so set that to Retain first.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'if all replicas may stop, and it is no StatefulSet with whenScaled set to Delete'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its VolumeAttachment is gone'}
  seen:
  - 'Error: failed to generate container "1" spec: failed to generate spec: not a device node'
  - 'Error: failed to generate container "1" spec: failed to generate spec: get device path: "/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/publish/pvc-1/2" containerPath: "/dev/disk-0" error: not a device node'
  source:
  - https://github.com/containerd/containerd/issues/8682
  - https://github.com/containerd/containerd/issues/9857
- id: kubernetes-failed-remove-netns-unlinkat-device-resource-busy
  says: 'failed to remove netns: unlinkat {path}: device or resource busy'
  lasts: true
  means: another container on the node still has the network namespace of the pod mounted, so the pod cannot terminate
  cure: 'Look for pods on the node that mount / or /run of the host without mountPropagation: HostToContainer (agents for logs, metrics or security), correct them and restart them. The pod then terminates on its own.'
  run:
  - {reads: 'grep -l netns /proc/[0-9]*/mountinfo', on: '{node}'}
  seen: 'failed to remove network namespace for sandbox "4ab1": failed to remove netns: unlinkat /var/run/netns/cni-1f2e: device or resource busy'
  source: https://github.com/containerd/containerd/blob/v2.3.4/pkg/netns/netns_linux.go
- id: kubernetes-failed-reserve-container-name
  says: 'failed to reserve container name'
  means: an earlier attempt to create this container still hangs in containerd, usually because the disk of the node is slow
  cure: 'Restart containerd on the node if it does not clear on its own. Load on the system disk of the node is the usual reason: check whether an OSD shares it.'
  risky:
    loses: replacing a disk loses what has no other copy, so wait until "ceph osd safe-to-destroy" accepts its OSD, and never replace two at a time
    advice: To move such an OSD, add one on another disk, then mark the old one out and remove it.
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if it does not clear on its own'}
  seen: 'Error: failed to reserve container name "osd_rook-ceph-osd-0_rook-ceph_1_0": name is reserved for "2"'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/container_create.go
- id: kubernetes-failed-reserve-sandbox-name
  says: 'failed to reserve sandbox name "{name}"'
  means: containerd is still busy with an earlier attempt to create this pod, usually because the network plugin or the disk of the node is slow
  cure: 'Wait: the kubelet retries every few minutes. If it persists, check the pod of the network plugin on this node and at the load of its disk, then restart containerd; running containers keep running.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if it persists although network plugin and disk are healthy'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to reserve sandbox name "rook-ceph-osd-3_rook-ceph_0": name "rook-ceph-osd-3_rook-ceph_0" is reserved for "7c03"'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/restart.go
- id: kubernetes-final-child-pid-pipe-eof
  says:
  - 'final child''s PID from pipe: EOF'
  - 'pid from pipe caused'
  weak: true
  means: 'the kernel of this node killed the container before it started: it had no memory for it, or it allows no further namespaces'
  cure: Raise the memory limit of the pod if it is below 20 MB. Look on the node for "page allocation failure" in the kernel log and at "sysctl user.max_user_namespaces" (0 on some hardened systems). A reboot helps for a while; upgrade the kernel. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {reads: 'dmesg -T | grep "page allocation failure"; sysctl user.max_user_namespaces', on: '{node}'}
  seen:
  - 'runc create failed: unable to start container process: can''t get final child''s PID from pipe: EOF: unknown'
  - 'OCI runtime create failed: container_linux.go:349: starting container process caused "process_linux.go:319: getting the final child''s pid from pipe caused \"EOF\"": unknown'
  source:
  - https://github.com/opencontainers/runc/issues/4905
  - https://github.com/awslabs/amazon-eks-ami/issues/592
- id: kubernetes-huge-pages-limits-specified-but-hugetlb-cgroup
  says: 'huge pages limits are specified but hugetlb cgroup controller is missing'
  lasts: true
  means: the pod requests huge pages, and the kernel of the node has no cgroup controller for them
  cure: Boot a kernel with CONFIG_CGROUP_HUGETLB, or remove the hugepages limits from the pod. Set tolerate_missing_hugetlb_controller = true in the configuration of containerd only if the limit need not be enforced. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  seen: 'failed to generate spec: huge pages limits are specified but hugetlb cgroup controller is missing. Please set tolerate_missing_hugetlb_controller to `true` to ignore this error'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/opts/spec_linux_opts.go
- id: kubernetes-idmap-mounts-specified-but-oci-runtime
  says: 'idmap mounts specified but OCI runtime does not support them'
  lasts: true
  means: 'the pod runs in its own user namespace (hostUsers: false), for which the runc or crun of this node is too old'
  cure: 'Upgrade runc to 1.2 or crun to 1.9 or later on the node, or remove hostUsers: false from the pod template.'
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node', hazard: loosen-security}
  - {reads: 'runc --version; crun --version', on: '{node}'}
  seen: 'idmap mounts specified but OCI runtime does not support them. Perhaps the OCI runtime is too old'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/server/container_create_linux.go
- id: kubernetes-kernel-version-does-not-support-recursive-read
  says: 'kernel version "{version}" does not support recursive read-only mounts'
  lasts: true
  means: 'the pod requests recursive read-only mounts (recursiveReadOnly: Enabled), which need kernel 5.12, and this node runs {version}'
  cure: 'Set recursiveReadOnly: IfPossible in the volumeMounts of the pod, or upgrade the kernel of the node. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  look: ['Node status.nodeInfo.kernelVersion']
  possible_fields: ['Object spec.containers.*.volumeMounts.*.recursiveReadOnly']
  seen: 'kernel version "5.10.0" does not support recursive read-only mounts'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/pkg/config/config_linux.go
- id: kubernetes-kubelet-configured-not-run-host-using-cgroup
  says:
  - 'kubelet is configured to not run on a host using cgroup v1'
  - 'configured to not run on a host using cgroup v1'
  lasts: true
  means: 'the node still uses cgroup v1, on which the kubelet no longer starts by default since Kubernetes 1.35'
  cure: 'Boot the node with cgroup v2 (systemd.unified_cgroup_hierarchy=1 on the kernel command line, or a newer system). To get the node back immediately, set failCgroupV1: false in the kubelet configuration and restart the kubelet. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting failCgroupV1 to false in the configuration of the kubelet'}
  seen:
  - '"command failed" err="failed to run Kubelet: kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is in maintenance mode"'
  - '"command failed" err="failed to validate kubelet configuration, error: kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is unsupported and will be removed in a future release"'
  source:
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/container_manager_linux.go
  - https://github.com/kubernetes/kubelet/blob/v0.36.3/config/v1beta1/types.go
- id: kubernetes-listen-tcp-bind-permission-denied
  says: 'listen tcp {address}: bind: permission denied'
  lasts: true
  means: the program tries to bind the port in {address}, and ports below 1024 are not open to programs that do not run as root
  cure: 'Let it listen on a higher port, and point targetPort of its Service there. Or set the sysctl net.ipv4.ip_unprivileged_port_start to "0" in securityContext.sysctls of the pod; containerd 2 does that by default.'
  seen: 'listen tcp :80: bind: permission denied'
  source: https://github.com/containerd/containerd/blob/v2.3.4/docs/containerd-2.0.md
- id: kubernetes-mkdir-sys-fs-cgroup-memory-cannot-allocate
  says: 'mkdir /sys/fs/cgroup/memory/{path}: cannot allocate memory'
  if: ['Node status.nodeInfo.kernelVersion has 3.10.']
  lasts: true
  means: the kernel of this node ({value}) leaks a bit of memory with every container that exits, until it can create no further cgroup
  cure: Drain the node and reboot it, which helps for some days or weeks. For a permanent fix, install a newer kernel (4.19 or later), or add cgroup.memory=nokmem to its kernel command line if it is that of RHEL or CentOS 7.8 or later.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'unable to ensure pod container exists: failed to create container for [kubepods besteffort podbfea] : mkdir /sys/fs/cgroup/memory/kubepods/besteffort/podbfea: cannot allocate memory'
  source: https://github.com/kubernetes/kubernetes/issues/96701
- id: kubernetes-namespace-path-lstat-proc-ns
  says: 'namespace path: lstat /proc/{pid}/ns/'
  restart_cures: true
  means: the small "pause" process of this pod has exited, so its containers cannot join it
  cure: Delete the pod if the kubelet does not create a new sandbox within a few minutes. If many pods of the node report this, look for a lack of memory there.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if no new sandbox comes within some minutes'}
  seen: 'runc create failed: unable to start container process: namespace path: lstat /proc/0/ns/ipc: no such file or directory: unknown'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/container_linux.go
- id: kubernetes-no-runtime-configured
  says: 'no runtime for "{handler}" is configured'
  means: the pod requests container runtime {handler}, which the node does not have
  cure: 'Set up {handler} in containerd on this node, or remove runtimeClassName from the pod.'
  look: ['Object spec.runtimeClassName']
  seen: 'Failed to create pod sandbox: no runtime for "nvidia" is configured'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/config/config.go
- id: kubernetes-not-enough-memory-allocate-entries-fdtab
  says: 'Not enough memory to allocate {count>100000000} entries for fdtab'
  lasts: true
  means: containerd on this node allows every container {count} open files (LimitNOFILE=infinity), and programs that iterate over all of them hang or run out of memory
  cure: Set LimitNOFILE=1048576 for containerd on every node (systemctl edit containerd), restart containerd, then restart the pods. Ceph daemons hang on the same limit whenever they start another program. Restart Ceph pods one at a time, while all PGs are active+clean. Restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node.
  run:
  - {changes: 'mkdir -p /etc/systemd/system/containerd.service.d && printf ''[Service]\nLimitNOFILE=1048576\n'' > /etc/systemd/system/containerd.service.d/nofile.conf', on: '{node}'}
  - {disrupts: 'systemctl daemon-reload && systemctl restart containerd', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, one pod after the other'}
  seen: '[ALERT] (1) : Not enough memory to allocate 1073741816 entries for fdtab!'
  source: https://github.com/rook/rook/issues/10110
- id: kubernetes-nri-runpodsandbox-failed
  says: 'NRI RunPodSandbox failed'
  lasts: true
  means: 'a plugin of the container runtime on this node (NRI) refused the pod or did not answer'
  cure: Restart the pod of that plugin on this node, or remove the plugin; resource managers and device injectors are such plugins. The end of the message gives the reason.
  run:
  - {reads: 'ls /opt/nri/plugins /etc/nri/conf.d', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = NRI RunPodSandbox failed: context deadline exceeded'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/sandbox_run.go
- id: kubernetes-open-dev-pts-0-operation-not-permitted
  says: 'open /dev/pts/0: operation not permitted'
  if: ['Node status.nodeInfo.containerRuntimeVersion has containerd']
  means: runc 1.1.3 loses the device rules of running containers whenever systemd reloads its configuration or the kubelet pins CPUs
  cure: Upgrade runc to 1.1.4 or later (containerd.io 1.6.8 or later ships it). Until then a restart of the pod restores the permissions.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until runc is upgraded, if the pod does not recover'}
  - {reads: 'runc --version', on: '{node}'}
  seen: 'exec failed: unable to start container process: open /dev/pts/0: operation not permitted: unknown'
  source: https://github.com/containerd/containerd/issues/7219
- id: kubernetes-path-exists-but-not-executable
  says: 'the path `{program}` exists but it is not executable'
  lasts: true
  means: the entrypoint {program} of the container lacks execute permission
  cure: 'Run chmod +x on it before the image is built, set defaultMode: 0755 if it comes from a ConfigMap or Secret, or start it through its shell.'
  seen: 'container create failed: the path `/scripts/start.sh` exists but it is not executable: Operation not permitted'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/src/libcrun/utils.c
- id: kubernetes-pleg-last-seen-active
  says: 'pleg was last seen active'
  means: the container runtime of the node responds too slowly, so the kubelet reports the node as not ready
  cure: Restart the container runtime of the node. Load on its system disk and a hanging Ceph mount are the usual reasons. If processes still hang in state D while all PGs are active+clean, drain the node and reboot it.
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'with containerd'}
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'with CRI-O'}
  - {reads: 'ps -eo pid,stat,wchan:32,args | awk ''$2 ~ /^D/''', on: '{node}'}
  seen: 'PLEG is not healthy: pleg was last seen active 3m20s ago; threshold is 3m0s'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/pleg/generic.go
- id: kubernetes-privileged-container-configured-device-path-already
  says: 'privileged container was configured with a device container path that already exists on the host'
  lasts: true
  means: a privileged pod expects its raw volume at a path (devicePath) that exists on the node already, so it would get the wrong disk
  cure: 'Change devicePath in volumeDevices to a path that no node has, such as /dev/xvda-data, and start the pod again.'
  possible_fields: ['Object spec.containers.*.volumeDevices']
  seen: 'Error: privileged container was configured with a device container path that already exists on the host'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/factory/container/device_linux.go
- id: kubernetes-requested-but-cdi-support-explicitly-disabled
  says: 'requested but CDI support is explicitly disabled'
  lasts: true
  means: the pod requests a device through the Container Device Interface, which is disabled in the configuration of containerd on this node
  cure: 'Set enable_cdi = true in the CRI section of /etc/containerd/config.toml and restart containerd.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after setting enable_cdi'}
  seen: 'CDI devices (vendor.com/device=0) requested but CDI support is explicitly disabled'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/container_create_linux.go
- id: kubernetes-requested-cgroup-controller-not-available
  says: 'the requested cgroup controller `{controller}` is not available'
  lasts: true
  means: the kernel or systemd of this node does not offer the cgroup controller {controller}, which enforces the pod's limits
  cure: Check /sys/fs/cgroup/cgroup.controllers. If {controller} is missing, enable it on the kernel command line (on a Raspberry Pi cgroup_enable={controller}) and restart the node. If it is there, have systemd delegate it with Delegate=yes for the container runtime. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {reads: 'cat /sys/fs/cgroup/cgroup.controllers /proc/cmdline', on: '{node}'}
  seen: 'container create failed: the requested cgroup controller `cpuset` is not available'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/src/libcrun/cgroup-resources.c
- id: kubernetes-runtime-handler-does-not-support-recursive-read
  says: 'runtime handler does not support recursive read-only mounts'
  lasts: true
  means: 'the pod requests recursive read-only mounts (recursiveReadOnly: Enabled), which the container runtime of this node cannot do'
  cure: 'Set recursiveReadOnly: IfPossible in the volumeMounts of the pod, or upgrade runc to 1.1 (crun to 1.4) and the kernel to 5.12 or later on this node. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  look: ['Node status.nodeInfo.kernelVersion']
  possible_fields: ['Object spec.containers.*.volumeMounts.*.recursiveReadOnly']
  seen: 'runtime handler does not support recursive read-only mounts (hostPath="/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount")'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/opts/spec_linux_opts.go
- id: kubernetes-set-memory-limit-too-low-should-least
  says: 'set memory limit {bytes} too low; should be at least {least} bytes'
  lasts: true
  means: 'the memory limit of a container is {bytes} bytes, less than CRI-O accepts'
  cure: 'Correct resources.limits.memory of the container: 128Mi is 128 MiB, while 128m is a fraction of a byte and 128 is 128 bytes.'
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to correct its limit in spec.resources'}
  - {disrupts: 'kubectl -n {object_ns} set resources {workload} -c <container> --limits=memory=<size>', if: 'for a workload of your own'}
  seen: 'failed to create pod network sandbox: set memory limit 4194304 too low; should be at least 12582912 bytes'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/config/cgmgr/cgmgr_linux.go
- id: kubernetes-set-propagation-invalid-argument
  says: 'set propagation for `{path}`: Invalid argument'
  lasts: true
  means: crun 1.29 fails on mounts that are shared with the node, such as those of the CSI drivers, if the kernel is older than 5.12
  cure: Upgrade crun to 1.29.1 or later, or the kernel to 5.12 or later. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'crun --version', on: '{node}'}
  seen: 'Error: container create failed: set propagation for `/var/lib/kubelet/pods`: Invalid argument'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/NEWS
- id: kubernetes-special-device-does-not-exist
  says: 'special device {path} does not exist'
  lasts: true
  means: the kubelet considers the volume mounted on this node, but that mount is gone, usually after a restart of the node or of its container runtime
  cure: 'Scale the application down until no pod on this node uses the volume and its VolumeAttachment is gone, then up again. If it persists, restart the kubelet of the node. Scaling to 0 stops all replicas, and deletes the PVCs of a StatefulSet with whenScaled: Delete, so set that to Retain first.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'if all replicas may stop, and it is no StatefulSet with whenScaled set to Delete'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its VolumeAttachment is gone'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it stays'}
  seen: 'mount: /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: special device /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount/0001-0009-rook-ceph-2 does not exist.'
  source: https://github.com/rook/rook/issues/9436
- id: kubernetes-specified-but-not-allowed-devices
  says: 'is specified but is not in allowed_devices'
  lasts: true
  means: 'an annotation of the pod asks CRI-O for a device of the node that its configuration does not allow'
  cure: Add the device to allowed_devices in /etc/crio/crio.conf.d on the nodes where the pod may run and restart CRI-O, or remove the annotation io.kubernetes.cri-o.Devices from the pod.
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'after adding the device to allowed_devices'}
  seen: 'device /dev/fuse is specified but is not in allowed_devices'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/config/device/device_linux.go
- id: kubernetes-sys-fs-cgroup-no-space-left-device
  says: '/sys/fs/cgroup/{path}: no space left on device'
  means: the kernel of the node cannot create another cgroup, since removed ones are still held or the limit is reached; the disk is not full
  cure: Drain the node and reboot it, which frees them. Then upgrade its kernel, or find what leaves cgroups behind, usually failing cron jobs and probes; on cgroup v2 see cgroup.max.descendants of the parent directory.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: mkdir /sys/fs/cgroup/memory/kubepods/burstable/pod0a1b: no space left on device'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/process_linux.go
- id: kubernetes-timeout-waiting-systemd-create
  says: 'Timeout waiting for systemd to create {unit}'
  lasts: true
  means: systemd on this node no longer responds, so no container can start
  cure: 'Run "systemctl daemon-reexec" on the node. If that hangs, too, drain the node and reboot it. Look first for Ceph volumes that hang there, since their processes also hold up the reboot.'
  run:
  - {changes: 'systemctl daemon-reexec', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if that hangs, too, before the reboot'}
  - {reads: 'systemctl list-jobs; ps -eo pid,stat,args | grep " D"', on: '{node}'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: Timeout waiting for systemd to create cri-containerd-1f2e.scope'
  source: https://github.com/opencontainers/cgroups/blob/v0.0.8/systemd/common.go
- id: kubernetes-ttrpc-closed
  says: 'ttrpc: closed'
  in: [FailedCreatePodSandBox, Failed, pod, rook, csi]
  weak: true
  means: the containerd shim for this pod exited immediately, usually because it was killed for lack of memory or does not match the version of containerd
  cure: Look on the node for "oom-kill" in the kernel log. If all pods there fail, install containerd and containerd-shim of the same version and restart containerd; for nodes that run inside Docker upgrade Docker. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {reads: 'dmesg -T | grep -i oom-kill', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to start sandbox container task "05db48": ttrpc: closed: unknown'
  source: https://github.com/k3s-io/k3s/issues/1940
- id: kubernetes-unable-set-memory-limit-current-usage
  says: 'unable to set memory limit to {limit} (current usage:'
  lasts: true
  means: 'the memory limit of the container ({limit} bytes) is less than it takes to start it'
  cure: Raise resources.limits.memory of the container at its source; for Rook daemons that is spec.resources of the CephCluster. A number without a unit means bytes, and "m" means a thousandth of one.
  look: ['Object spec.containers.*.resources.limits.memory']
  possible_fields: ['CephCluster spec.resources']
  seen: 'runc create failed: unable to start container process: error during container init: unable to set memory limit to 1048576 (current usage: 3411968, peak usage: 3964928)'
  source: https://github.com/opencontainers/cgroups/blob/v0.0.8/fs/memory.go
- id: kubernetes-unknown-service-runtime-v-runtimeservice
  says: 'unknown service runtime.v{version}.RuntimeService'
  lasts: true
  means: 'the kubelet of this node finds no usable container runtime: containerd has its CRI plugin disabled, or is too old for this kubelet'
  cure: 'Remove cri from disabled_plugins in /etc/containerd/config.toml and restart containerd. Kubernetes 1.26 and later needs containerd 1.6 or newer.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after removing cri from disabled_plugins'}
  - {reads: 'containerd --version; grep disabled_plugins /etc/containerd/config.toml', on: '{node}'}
  seen: 'failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "unix:///run/containerd/containerd.sock": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService'
  source: https://github.com/containerd/containerd/issues/14121
- id: kubernetes-unknown-version-specified
  says: 'unknown version specified'
  lasts: true
  means: crun before 1.14.3 rejects every container that a newer CRI-O describes with a later version of the OCI spec
  cure: 'Upgrade crun on the node to 1.14.3 or later. Ubuntu 24.04 ships an older one: use the package from CRI-O or from the crun releases.'
  run:
  - {reads: 'crun --version', on: '{node}'}
  seen: 'Error: container create failed: unknown version specified'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/NEWS
- id: kubernetes-unsafe-procfs-detected
  says: 'unsafe procfs detected'
  lasts: true
  means: this node is itself a container, and newer versions of runc do not accept the /proc that its host exposes to it
  cure: 'Upgrade the program that runs the node: Sysbox to 0.7 or later, LXC and Proxmox to a version that supports the stricter runc (1.2.8, 1.3.3 and later). A virtual machine as node does not have this problem. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: error during container init: open sysctl net.ipv4.ip_unprivileged_port_start file: unsafe procfs detected: openat2 /proc/./sys/net/ipv4/ip_unprivileged_port_start: invalid cross-device link'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/vendor/github.com/cyphar/filepath-securejoin/pathrs-lite/internal/procfs/procfs_linux.go
- id: kubernetes-update-proc-self-oom-score-adj-permission
  says: 'failed to update /proc/self/oom_score_adj: Permission denied'
  lasts: true
  means: 'this node is itself an unprivileged container, so the runtime may not protect containers from the OOM killer as Kubernetes asks'
  cure: 'Set restrict_oom_score_adj = true in the CRI section of the containerd configuration of the node and restart containerd; or run the node as a virtual machine or with CAP_SYS_RESOURCE.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after setting restrict_oom_score_adj'}
  seen: 'runc create failed: unable to start container process: nsexec[2188]: failed to update /proc/self/oom_score_adj: Permission denied'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/nsenter/nsexec.c
- id: kubernetes-user-namespaces-not-enabled-kernel
  says: 'user namespaces aren''t enabled in the kernel'
  lasts: true
  means: 'the pod requests its own user namespace (hostUsers: false), and the kernel of this node has user namespaces disabled'
  cure: 'Remove hostUsers: false from the pod, as the Rook and CSI pods need the host user namespace. For others raise user.max_user_namespaces on the node.'
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node', hazard: loosen-security}
  - {reads: 'sysctl user.max_user_namespaces', on: '{node}'}
  seen: 'runc create failed: user namespaces aren''t enabled in the kernel'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/configs/validate/validator.go
- id: kubernetes-user-namespaces-not-supported-runtime
  says: 'user namespaces is not supported by the runtime'
  lasts: true
  means: 'the pod requests its own user namespace (hostUsers: false), which the container runtime of this node is too old for'
  cure: 'Remove hostUsers: false from the pod template, or upgrade the nodes to containerd 2.0 or CRI-O 1.25 or later. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node', hazard: loosen-security}
  seen: 'Failed to create pod sandbox: user namespaces is not supported by the runtime'
  source: https://github.com/kubernetes/enhancements/blob/master/keps/sig-node/127-user-namespaces/README.md
- id: kubernetes-writing-file-devices-allow-operation-not-permitted
  says: 'writing file `devices.allow`: Operation not permitted'
  lasts: true
  means: version 1.18 of crun on this node has a bug with cgroup version 1, so containers do not start or do not reach their devices
  cure: Install crun 1.19.1 or later on the node, or downgrade to 1.17; with CRI-O it is in /usr/libexec/crio. Then delete the waiting pods.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after crun was replaced'}
  seen: 'Error: container create failed: writing file `devices.allow`: Operation not permitted'
  source: https://github.com/containers/crun/issues/1599
- id: kubernetes-you-remove-container-able-reuse-name
  says: 'You have to remove that container to be able to reuse that name'
  lasts: true
  means: 'CRI-O on this node still keeps an old container of the same name, as after a crash'
  cure: Remove the old container with crictl on the node; the message gives its id.
  risky:
    interrupts: a wipe removes all containers and images of the node, including its monitors, OSDs and CSI node plugins, so drain it first, while all PGs are active+clean
    advice: If crictl does not know the container, stop the kubelet and CRI-O, run "crio wipe -f" and start both again. Volumes and disks of Ceph are not touched.
  run:
  - {disrupts: 'crictl rm -f <id>', on: '{node}', if: 'with the id of the old container in the message'}
  seen: 'Error: error creating container storage: the container name "k8s_osd_rook-ceph-osd-0_rook-ceph_1_0" is already in use by 5d3f. You have to remove that container to be able to reuse that name: that name is already in use'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/vendor/go.podman.io/storage/containers.go
- id: kubernetes-you-trying-mount-directory-onto-file
  says: 'Are you trying to mount a directory onto a file'
  lasts: true
  means: a directory is mounted where the container has a file, or the other way round, usually because a host path was created as an empty directory
  cure: Check the path in the message on the node. If it is an empty directory where a file belongs, remove it and put the file there; correct hostPath, subPath or mountPath of the pod at its source.
  seen: 'error mounting "/var/lib/kubelet/pods/1/volume-subpaths/config/app/0" to rootfs at "/etc/app.conf": not a directory: unknown: Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/libcontainer/rootfs_linux.go
