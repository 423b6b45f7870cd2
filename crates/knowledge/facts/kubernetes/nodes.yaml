messages:
- id: kubernetes-activate-service-org-freedesktop-systemd1-timed-out
  says: 'Failed to activate service ''org.freedesktop.systemd1'': timed out'
  lasts: true
  means: 'systemd of this node hangs, and without it no container can start or stop there'
  cure: 'Drain the node as far as possible and reboot it. Then update systemd: older versions get stuck on thousands of dead pod scopes ("systemctl list-units --all | wc -l" shows them).'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'OCI runtime create failed: unable to apply cgroup configuration: Failed to activate service ''org.freedesktop.systemd1'': timed out (service_start_timeout=25000ms)'
  source: https://github.com/systemd/systemd/issues/34237
- id: kubernetes-cannot-allocate-unhealthy-devices-unexpected
  says:
  - 'cannot allocate unhealthy devices {resource}, which is unexpected'
  - 'no healthy devices present; cannot allocate unhealthy devices {resource}'
  means: 'the node was restarted, and the kubelet started this pod before the device plugin for {resource} was there'
  cure: Bring the device plugin of the node to Ready. A Deployment or DaemonSet creates a new pod automatically; delete the failed ones, and a pod without a controller must be recreated.
  look: ['Node status.allocatable']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the device plugin of the node is Ready'}
  seen:
  - 'Pod was rejected: Allocate failed due to no healthy devices present; cannot allocate unhealthy devices openshift.io/storagenics, which is unexpected'
  - 'Pod was rejected: Allocate failed due to no healthy devices present; cannot allocate unhealthy devices openshift.io/sriov_net, which is unexpected'
  source: https://github.com/kubernetes/kubernetes/issues/125579
- id: kubernetes-container-could-not-located-when-pod
  says: 'The container could not be located when the pod was'
  weak: true
  means: the container was gone when the kubelet checked it, usually after a crash or restart of its node, so it is unknown how it exited
  cure: The exit code 137 here only means "unknown". Check when and why the node restarted. Terminated pods with the status ContainerStatusUnknown can be deleted, and their ephemeral volumes go with them.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if the pod has terminated'}
  - {reads: 'journalctl -b -1 -n 50 --no-pager', on: '{node}'}
  seen: 'The container could not be located when the pod was deleted.  The container used to be Running'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go
- id: kubernetes-controller-down-will-reset-csts
  says: 'controller is down; will reset: CSTS='
  lasts: true
  means: an NVMe disk of the node stopped responding to the kernel, which resets it
  cure: Update the firmware of the disk, and check whether it gets too hot or loses power. If it came with a power-saving state, boot with nvme_core.default_ps_max_latency_us=0 pcie_aspm=off. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  risky:
    loses: replacing a disk loses what has no other copy, so wait until "ceph osd safe-to-destroy" accepts its OSD, and never replace two at a time
    advice: If it persists, mark its OSD out, wait until all PGs are active+clean, and replace the disk.
  run:
  - {reads: 'dmesg -T | grep -i nvme; nvme list', on: '{node}'}
  seen: 'nvme nvme1: controller is down; will reset: CSTS=0xffffffff, PCI_STATUS=0xffff'
  source: https://github.com/torvalds/linux/blob/v6.12/drivers/nvme/host/pci.c
- id: kubernetes-could-not-find-key
  says: 'couldn''t find key {key} in {kind} {where}/{name}'
  means: '{kind} {name} has no key {key}, which the container needs as an environment variable'
  cure: 'Add the key, or restart the operator if Rook created this object: it writes what is missing.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook created the object'}
  - {changes: 'kubectl -n {where} edit {kind} {name}', if: 'else, to add the key'}
  seen: 'Error: couldn''t find key mon_host in Secret rook-ceph/rook-ceph-config'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go
- id: rook-mon-identity-lacks-key
  says:
  - 'couldn''t find key {key} in Secret {where}/rook-ceph-mon'
  - 'couldn''t find key {key} in ConfigMap {where}/rook-ceph-mon-endpoints'
  unless: '/rook-ceph-mons-'
  overrides: [kubernetes-could-not-find-key]
  lasts: true
  means: 'key {key} is missing from Secret rook-ceph-mon or ConfigMap rook-ceph-mon-endpoints, by which Rook finds its cluster'
  cure: Stop the operator, and do not restart it without that key, as it may start a new cluster. Restore the key from a backup, or as Rook's disaster recovery guide describes.
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=0'}
  - {changes: 'kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=1', if: 'when the key is restored'}
  seen:
  - 'Error: couldn''t find key fsid in Secret rook-ceph/rook-ceph-mon'
  - 'Error: couldn''t find key data in ConfigMap rook-ceph/rook-ceph-mon-endpoints'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/disaster-recovery.md
- id: kubernetes-critical-medium-error-dev
  says: 'critical medium error, dev {device}'
  lasts: true
  means: 'the disk {device} of this node has sectors that it can no longer read'
  cure: 'The disk is failing: find out what is on it. If it is an OSD, mark it out and wait until all PGs are active+clean; if it is the system or a monitor, back that up immediately.'
  risky:
    loses: replacing a disk loses what has no other copy, so wait until "ceph osd safe-to-destroy" accepts its OSD, and never replace two at a time
    advice: Then replace the disk.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out <id>', if: 'if an OSD lies on it', hazard: lower-redundancy}
  - {reads: 'smartctl -a /dev/{device}', on: '{node}'}
  seen: 'blk_update_request: critical medium error, dev sdb, sector 123456 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0'
  source: https://github.com/canonical/hotsos/blob/v1.1.14/hotsos/defs/scenarios/kernel/disk_failure.yaml
- id: kubernetes-error-making-pod-data-directories
  says: 'error making pod data directories'
  means: the kubelet cannot write under its own directory
  cure: Remove unused images and old logs from the disk of the kubelet, or fix that disk if it is read-only or damaged. Delete nothing by hand under /var/lib/kubelet, where volumes are mounted, or /var/lib/rook, which holds the mon data.
  run:
  - {reads: 'df -h /var/lib/kubelet; findmnt -T /var/lib/kubelet', on: '{node}'}
  seen: 'error making pod data directories …'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet.go
- id: kubernetes-exec-format-error
  says: 'exec {program}: exec format error'
  means: '{program} was built for a different CPU architecture than that of this node'
  cure: 'Use an image that is built for this architecture, of no older version than the one that runs. Or keep the pod off these nodes by its placement, but not if they hold mons or OSDs, which cannot move. If the architecture is right, the file was damaged: delete the image on the node and let it be pulled again. The placement of a Ceph daemon is in spec.placement of the CephCluster.'
  look: ['Node status.nodeInfo.architecture']
  possible_fields: ['CephCluster spec.placement']
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'if the image is built for this processor'}
  seen: 'exec /usr/local/bin/rook: exec format error'
  source: https://github.com/rook/rook/issues/1696
- id: kubernetes-expected-capacity-reservation
  says: 'Expected capacity >= reservation'
  lasts: true
  means: 'more is reserved for the system on this node (kubeReserved, systemReserved) than the node has'
  cure: Lower kubeReserved, systemReserved and evictionHard in the kubelet configuration of this node, and restart the kubelet. Look for a missing unit, too.
  look: ['Node status.capacity']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after lowering the reservations'}
  seen: 'Resource "memory" has a reservation of {{21474836480 0} {<nil>} 20Gi BinarySI} but capacity of {{8323129344 0} {<nil>} 8128056Ki BinarySI}. Expected capacity >= reservation.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/node_container_manager_linux.go
- id: kubernetes-ext4-fs-error-device
  says: 'EXT4-fs error (device {device})'
  lasts: true
  means: the ext4 file system on {device} of the node is damaged, usually by a failing disk or a lost connection to it
  cure: If {device} is an rbd device, fix Ceph first, then stop the pods that use the volume and take a snapshot of it. If it is a disk of the node, check its health, back it up and drain the node. "e2fsck -n" shows the damage and changes nothing.
  risky:
    loses: a repair can drop files, so take a snapshot or a copy first
    advice: Then run fsck on the unmounted device. For a disk of the node, boot it from another medium.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'for a disk of the node, before fsck, while all PGs are active+clean'}
  - {reads: 'dmesg -T | grep -E "EXT4-fs|I/O error"; lsblk', on: '{node}'}
  seen: 'EXT4-fs error (device rbd3): ext4_find_entry:1455: inode #2: comm postgres: reading directory lblock 0'
  source: https://github.com/kubernetes/node-problem-detector/blob/06c4b903acbdf4739f12326d183c142766c86f8e/config/kernel-monitor.json
- id: kubernetes-failed-command-read-fpdma-queued
  says: 'failed command: READ FPDMA QUEUED'
  lasts: true
  means: a SATA disk of the node fails to read, because of bad sectors, a loose cable or lack of power
  cure: 'Check the disk with smartctl: pending or reallocated sectors mean that it is failing; CRC errors mean the cable.'
  risky:
    loses: replacing a disk loses what has no other copy, so wait until "ceph osd safe-to-destroy" accepts its OSD, and never replace two at a time
    advice: If the disk is failing, mark its OSD out, wait until all PGs are active+clean, and replace it.
  run:
  - {reads: 'dmesg -T | grep -E "ata[0-9]"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the disk on that port'}
  seen: 'ata3.00: failed command: READ FPDMA QUEUED'
  source: https://github.com/torvalds/linux/blob/v6.12/drivers/ata/libata-eh.c
- id: kubernetes-failed-parse-kubelet-flag-unknown
  says: 'failed to parse kubelet flag: unknown flag: {flag}'
  lasts: true
  means: the kubelet service still passes {flag}, which this version no longer knows
  cure: Remove {flag} from /var/lib/kubelet/kubeadm-flags.env or from the unit file of the kubelet, and restart it. The flag --pod-infra-container-image was removed in Kubernetes 1.35.
  run:
  - {reads: 'grep -rn -e ''{flag}'' /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/systemd/system/kubelet.service.d', on: '{node}'}
  - {disrupts: 'systemctl daemon-reload && systemctl restart kubelet', on: '{node}', if: 'after taking it out there'}
  seen: '"command failed" err="failed to parse kubelet flag: unknown flag: --pod-infra-container-image"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/cmd/kubelet/app/server.go
- id: kubernetes-failed-sync-cache
  says: 'failed to sync {kind} cache'
  weak: true
  means: the kubelet does not get ConfigMaps or Secrets from the API server in time
  cure: 'Wait a minute: after a start it is normal. If it persists, check the path from this node to the API server.'
  seen: 'MountVolume.SetUp failed for volume "config" : failed to sync configmap cache: timed out waiting for the condition'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/util/manager/watch_based_manager.go
- id: kubernetes-failed-validate-kubelet-configuration-error
  says: 'failed to validate kubelet configuration, error:'
  lasts: true
  means: the configuration file of the kubelet has a value that it rejects, so it does not start; the message names the field
  cure: Correct the field in the file that "path:" names, usually /var/lib/kubelet/config.yaml, and restart the kubelet. On kubeadm clusters correct ConfigMap kubelet-config too, or the next upgrade brings it back.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after correcting the file'}
  seen: '"command failed" err="failed to validate kubelet configuration, error: invalid configuration: imageGCLowThresholdPercent (--image-gc-low-threshold) 90 must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) 85, path: &TypeMeta{Kind:,APIVersion:,}"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/cmd/kubelet/app/server.go
- id: kubernetes-fsnotify-watcher-too-many-open-files
  says: 'fsnotify watcher: too many open files'
  means: the node has exhausted its inotify instances (fs.inotify.max_user_instances, often 128)
  cure: Raise fs.inotify.max_user_instances to 8192 and fs.inotify.max_user_watches to 524288 on the node, where they are lower, in a file under /etc/sysctl.d, and load it with "sysctl -p". Then delete the pods that keep crashing, one at a time.
  run:
  - {changes: 'printf ''fs.inotify.max_user_instances=8192\nfs.inotify.max_user_watches=524288\n'' > /etc/sysctl.d/90-inotify.conf && sysctl -p /etc/sysctl.d/90-inotify.conf', on: '{node}', if: 'if neither value is higher already'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <failing pod>', if: 'after that, for a pod that keeps crashing'}
  seen: 'failed to create fsnotify watcher: too many open files'
  source: 'https://github.com/k0sproject/k0s/issues/8113'
- id: kubernetes-grpc-received-message-larger-than-max
  says: 'grpc: received message larger than max'
  means: one list is longer than gRPC allows, usually because thousands of exited containers or pods are left on the node
  cure: 'Delete terminated pods and the jobs that leave them, and remove dead containers on the node with crictl. Then restart the kubelet. If a CSI sidecar reports it, the driver''s list of snapshots or volumes is too long: look for what creates so many.'
  run:
  - {disrupts: 'crictl ps -a -q --state exited | xargs -r crictl rm', on: '{node}', if: 'if exited containers pile up (their logs go with them)'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after that'}
  seen: '"PLEG: Unable to retrieve pods" err="rpc error: code = ResourceExhausted desc = grpc: received message larger than max (16777269 vs. 16777216)"'
  source: https://github.com/grpc/grpc-go/blob/v1.82.1/rpc_util.go
- id: kubernetes-hostpath-type-check-failed-not-directory
  says: 'hostPath type check failed: {path} is not a directory'
  means: the host directory {path} does not exist on this node
  cure: If it is under a kubelet directory, find the one that the kubelets really use (--root-dir), and do not just create it. Otherwise create the directory, or correct the path in the custom resource.
  risky:
    interrupts: the setting restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, and nodes with another kubelet directory can no longer mount volumes
    advice: If all nodes use the same directory, set it in nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"<directory>"}}''', if: 'if the kubelets of all nodes use that directory, up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"<directory>"}}}}''', if: 'the same from Rook 1.20', hazard: stop-io}
  - {changes: 'mkdir -p {path}', on: '{node}', if: 'only for a directory that does not belong to the kubelet'}
  seen: 'MountVolume.SetUp failed for volume "registration-dir" : hostPath type check failed: /var/lib/kubelet/plugins_registry/ is not a directory'
  source: https://github.com/rook/rook/issues/4133
- id: kubernetes-hostpath-type-check-var-lib-kubelet-not-directory
  says: 'hostPath type check failed: /var/lib/kubelet/{folder} is not a directory'
  if: ['Node metadata.labels.* has microk8s-']
  lasts: true
  means: this is MicroK8s, whose kubelet does not use /var/lib/kubelet, and the pod was not configured for that
  cure: 'Set the kubelet directory to /var/snap/microk8s/common/var/lib/kubelet for the CSI drivers: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. Do not just create the directory: the pods would start, but no volume would be mounted.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/snap/microk8s/common/var/lib/kubelet"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/snap/microk8s/common/var/lib/kubelet"}}}}''', if: 'from Rook 1.20'}
  seen: 'MountVolume.SetUp failed for volume "registration-dir" : hostPath type check failed: /var/lib/kubelet/plugins_registry/ is not a directory'
  source: https://github.com/rook/rook/issues/6772
- id: kubernetes-http2-client-connection-lost
  says: 'http2: client connection lost'
  weak: true
  means: the API server vanished in the middle of a request, as when its node or the load balancer in front of it fails
  cure: The program retries automatically. If it repeats, check the control plane and at the load balancer. Ceph and mounted volumes do not depend on it.
  look: ['Pods kube-system component=kube-apiserver']
  seen: 'Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-mon-endpoints": http2: client connection lost'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/net/util.go
- id: kubernetes-i-o-error-dev-sector
  says: 'I/O error, dev {device}, sector'
  weak: true
  means: 'the kernel of this node could not read or write the disk {device}'
  cure: For a volume (rbd) check the health of Ceph and the blocklist. For a disk of the node check its SMART data, cable and controller.
  risky:
    loses: replacing a disk loses what has no other copy, so wait until "ceph osd safe-to-destroy" accepts its OSD, and never replace two at a time
    advice: If the errors grow, back up what is on the disk or mark its OSD out, then replace it.
  run:
  - {reads: 'dmesg -T | grep {device}', on: '{node}'}
  seen: 'blk_update_request: I/O error, dev rbd2, sector 33928 op 0x0:(READ) flags 0x3000 phys_seg 1 prio class 0'
  source: https://github.com/ceph/ceph-csi/issues/5439
- id: kubernetes-invalid-kernel-flag-expected-value-actual
  says: 'invalid kernel flag: {flag}, expected value: {wanted}, actual value: {actual}'
  lasts: true
  means: the kubelet is set to enforce its kernel settings (protectKernelDefaults), and {flag} of this node is {actual} instead of {wanted}
  cure: Set {flag} on the node in a file under /etc/sysctl.d, load that file with "sysctl -p" and restart the kubelet. RKE2 with a CIS profile ships such a file (rke2-cis-sysctl.conf) that must be copied there by hand.
  run:
  - {changes: 'echo ''{flag}={wanted}'' >> /etc/sysctl.d/90-kubelet.conf && sysctl -p /etc/sysctl.d/90-kubelet.conf', on: '{node}'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'then (on RKE2 rke2-server or rke2-agent)'}
  seen: '"Failed to start ContainerManager" err="[invalid kernel flag: vm/overcommit_memory, expected value: 1, actual value: 0]"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/container_manager_linux.go
- id: kubernetes-kubelet-stopped-posting-node-status
  says: 'Kubelet stopped posting node status'
  means: 'the kubelet of this node no longer reports: the node is off or hangs, its kubelet has exited, or its connection to the API server is cut'
  cure: Check whether the node is up and responds. If so, read the log of its kubelet ("journalctl -u kubelet") and restart it; otherwise start the node. Pods there are replaced after five minutes, volumes only when the node is known to be off.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the node answers'}
  - {reads: 'journalctl -u kubelet -n 50 --no-pager', on: '{node}'}
  seen: 'Kubelet stopped posting node status.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/nodelifecycle/node_lifecycle_controller.go
- id: kubernetes-liveness-probe-failed
  says: 'Liveness probe failed'
  weak: true
  means: the daemon did not respond to its probe in time, so the kubelet restarts it
  cure: If the log of the container shows an error before the restart, fix that first. If the node or its disks are overloaded, take load off them or give the daemon more CPU. If it is only slow, raise timeoutSeconds or failureThreshold of its probe in spec.healthCheck.livenessProbe of the CephCluster.
  possible_fields: ['CephCluster spec.healthCheck.livenessProbe']
  seen: 'Liveness probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/prober/prober.go
- id: kubernetes-mkdir-read-only-file-system
  says: 'mkdir {path}: read-only file system'
  means: '{path} is on a read-only part of the node''s system, as on Talos, Flatcar or Bottlerocket'
  cure: 'If the directory was writable before, the disk of the node has errors: check its kernel log. A new cluster needs a writable directory, such as spec.dataDirHostPath: /var/lib/rook in the CephCluster. Never change that for a cluster whose monitors have run: their stores are in the old directory.'
  look: ['CephCluster spec.dataDirHostPath']
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|read-only"', on: '{node}'}
  seen: 'error while creating mount source path "/rook": mkdir /rook: read-only file system'
  source: https://github.com/fluent/fluent-operator/issues/1530
- id: kubernetes-neighbor-table-overflow
  says: 'neighbor table overflow'
  lasts: true
  means: this node has more neighbours than its table holds (net.ipv4.neigh.default.gc_thresh3), so connections fail at random
  cure: Raise net.ipv4.neigh.default.gc_thresh1, 2 and 3 on all nodes, for example to 8192, 32768 and 65536, in a file under /etc/sysctl.d; for IPv6 the same names under net.ipv6. Keep values that are already higher.
  run:
  - {changes: 'printf ''net.ipv4.neigh.default.gc_thresh1=8192\nnet.ipv4.neigh.default.gc_thresh2=32768\nnet.ipv4.neigh.default.gc_thresh3=65536\n'' > /etc/sysctl.d/90-neighbours.conf && sysctl -p /etc/sysctl.d/90-neighbours.conf', on: '{node}', if: 'if the present values are lower'}
  seen: 'neighbour: arp_cache: neighbor table overflow!'
  source: https://github.com/hashicorp/serf/issues/263
- id: kubernetes-node-did-not-enough-resource
  says: 'Node didn''t have enough resource: {resource}'
  means: the pod was bound to the node although its requests no longer fit, often after a restart of the kubelet
  cure: Delete the failed pod; its owner creates a new one. If it fails again, lower the requests or free the node.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Pod was rejected: Node didn''t have enough resource: cpu, requested: 2000, used: 3100, capacity: 4000'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/lifecycle/predicate.go
- id: kubernetes-node-low-resource-memory
  says: 'The node was low on resource: memory'
  in: [rook-ceph-mon, rook-ceph-osd, rook-ceph-mgr, rook-ceph-mds, rook-ceph-rgw]
  if: ['CephCluster no spec.priorityClassNames']
  lasts: true
  means: the node ran out of memory, and the kubelet evicted a Ceph daemon, since priorityClassNames of the CephCluster is empty and Ceph has no higher priority than any other pod
  cure: 'Set spec.priorityClassNames of the CephCluster: system-node-critical for mon and osd, system-cluster-critical for mgr. Give the daemons memory requests in spec.resources, and find on the node what uses memory without a limit.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"priorityClassNames":{"mon":"system-node-critical","osd":"system-node-critical","mgr":"system-cluster-critical"}}}''', if: 'when all PGs are active+clean (monitors, managers and OSDs restart one after the other)'}
  seen: 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 80Mi. Container osd was using 3Gi, request is 0, has larger consumption of memory.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: kubernetes-node-password-rejected-duplicate-hostname
  says: 'Node password rejected, duplicate hostname'
  lasts: true
  means: the node joined k3s or RKE2 under a name that is taken, or was reinstalled and lost its password
  cure: If two machines have this name, give one of them another (node-name in its configuration). If the machine was reinstalled, delete its old password Secret; the agent then registers automatically. Never rename the one with mons, OSDs or local volumes, which are bound to its name.
  run:
  - {changes: 'kubectl -n kube-system delete secret {node}.node-password.k3s', if: 'if the machine was reinstalled, on k3s', hazard: loosen-security}
  - {changes: 'kubectl -n kube-system delete secret {node}.node-password.rke2', if: 'the same on RKE2', hazard: loosen-security}
  seen: 'Node password rejected, duplicate hostname or contents of ''/etc/rancher/node/password'' may not match server node-passwd entry, try enabling a unique node name with the --with-node-id flag'
  source: https://docs.k3s.io/architecture
- id: kubernetes-node-rebooted-boot-id
  says: 'Node {node_name} has been rebooted, boot id: {boot}'
  weak: true
  means: 'node {node_name} was restarted, and all its pods with it'
  cure: Wait until its pods and OSDs are back. If nobody restarted it, read the end of the previous boot's log (power, kernel panic, watchdog), and set noout before you work on it.
  run:
  - {reads: 'journalctl -b -1 -n 100', on: '{node_name}'}
  seen: 'Node worker-1 has been rebooted, boot id: 5a7e6f1c-0b3e-4a52-9c43-2f6b4f1f6f7e'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_node_status.go
- id: kubernetes-not-allowed-modify-labels
  says: 'is not allowed to modify labels'
  lasts: true
  means: the kubelet of the node was configured to set a label that only administrators may set, so it cannot register the node
  cure: Remove the label from --node-labels of the kubelet (labels under node-role.kubernetes.io/ and node-restriction.kubernetes.io/ are rejected), restart the kubelet, and set the label with kubectl label node.
  run:
  - {disrupts: 'systemctl daemon-reload && systemctl restart kubelet', on: '{node}', if: 'after taking the label out of --node-labels'}
  - {changes: 'kubectl label node {node} <label>=<value>', if: 'after that'}
  seen: '"Unable to register node with API server" err="nodes \"worker-1\" is forbidden: is not allowed to modify labels: node-role.kubernetes.io/storage" node="worker-1"'
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
- id: kubernetes-not-enough-cpus-available-satisfy-request
  says: 'not enough cpus available to satisfy request'
  lasts: true
  means: 'the kubelet gives whole CPUs to guaranteed pods (cpuManagerPolicy static), and this node has too few free ones left'
  cure: 'Move a pod with whole CPUs to another node. Or give the containers of this one a fraction of a CPU, or limits above their requests, so that they share CPUs.'
  seen: 'Pod was rejected: Allocate failed due to not enough cpus available to satisfy request: requested=4, available=2, which is unexpected'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/cpumanager/cpu_assignment.go
- id: kubernetes-object-not-registered
  says: 'object "{where}"/"{name}" not registered'
  weak: true
  means: the kubelet does not watch {name} yet, as in the first seconds after its start or while the pod is being deleted
  cure: Wait a minute. If it persists, restart the kubelet of the node.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it lasts longer than a minute'}
  seen: 'MountVolume.SetUp failed for volume "kube-api-access-1" : object "rook-ceph"/"kube-root-ca.crt" not registered'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/util/manager/watch_based_manager.go
- id: kubernetes-open-etc-resolv-conf-no-such-file
  says: 'open /etc/resolv.conf: no such file or directory'
  lasts: true
  means: 'the node has no file /etc/resolv.conf, or it is a link to a file that is gone, so the kubelet cannot start pods there'
  cure: Write /etc/resolv.conf on the node with at least one line "nameserver ADDRESS", or start the service that creates it (NetworkManager, systemd-resolved). The pods then start automatically.
  run:
  - {changes: 'systemctl enable --now systemd-resolved', on: '{node}', if: 'if it is a link to a file of systemd-resolved'}
  - {changes: 'echo ''nameserver <address>'' > /etc/resolv.conf', on: '{node}', if: 'if it is missing'}
  - {reads: 'ls -l /etc/resolv.conf', on: '{node}'}
  seen: 'Failed to generate sandbox config for pod "kube-scheduler-n1_kube-system(39f9)": open /etc/resolv.conf: no such file or directory'
  source: https://github.com/kubernetes/kubernetes/issues/103110
- id: kubernetes-pod-active-node-longer-than-specified-deadline
  says: 'Pod was active on the node longer than the specified deadline'
  lasts: true
  means: the pod was terminated because it ran longer than its activeDeadlineSeconds
  cure: Raise or remove activeDeadlineSeconds at its source, if it still had work to do. Otherwise check what it waited for, usually a volume or an image.
  look: ['Object spec.activeDeadlineSeconds']
  seen: 'DeadlineExceeded: Pod was active on the node longer than the specified deadline'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/active_deadline.go
- id: kubernetes-pod-rejected-node-shutting-down
  says: 'Pod was rejected as the node is shutting down'
  means: the node is shutting down, so it accepts no new pods
  cure: Wait until the node is back, then delete what remains of the pod. If the node is up and still reports this, restart its kubelet.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the node is back'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the node is up and still reports this'}
  seen: 'Pod was rejected as the node is shutting down.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/nodeshutdown/nodeshutdown_manager.go
- id: kubernetes-predicate-failed
  says: 'Predicate {name} failed'
  means: the pod was bound to the node by name, but the node rejects it ({name})
  cure: 'Delete the failed pod; its owner creates a new one. If it comes back, free what the predicate names on the node: ports, resources or labels.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Pod was rejected: Predicate NodePorts failed …'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/lifecycle/predicate.go
- id: kubernetes-preempted-order-admit-critical-pod
  says:
  - 'Preempted in order to admit critical pod'
  - 'Pod was preempted by Kubelet to accommodate a critical pod'
  lasts: true
  means: the kubelet preempted this pod to make room for one with a higher priority
  cure: 'Give the Ceph daemons a high priority with spec.priorityClassNames of the CephCluster (system-node-critical for mon and osd, system-cluster-critical for mgr), and free memory or CPU on the node.'
  look: ['CephCluster spec.priorityClassNames']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"priorityClassNames":{"mon":"system-node-critical","osd":"system-node-critical","mgr":"system-cluster-critical"}}}''', if: 'if it is a daemon of Ceph (they restart one by one)'}
  seen:
  - 'Preempted in order to admit critical pod'
  - 'Pod was preempted by Kubelet to accommodate a critical pod.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/preemption/preemption.go
- id: kubernetes-pthread-create-failed-resource-temporarily
  says: 'pthread_create failed: Resource temporarily unavailable'
  lasts: true
  means: this container or its node has reached its limit of processes and threads
  cure: 'Raise the limit: podPidsLimit in the kubelet configuration, pids_limit in that of CRI-O, TasksMax of the runtime in systemd, or kernel.pid_max and kernel.threads-max of the node. If one program keeps creating threads, restart that one. Do not set a limit where there is none (-1): it applies to all pods, also OSDs.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after raising a podPidsLimit that was already set in the configuration of the kubelet'}
  - {reads: 'sysctl kernel.pid_max kernel.threads-max; ps -eo nlwp,pid,comm --sort=-nlwp | head', on: '{node}'}
  seen: 'runtime/cgo: pthread_create failed: Resource temporarily unavailable'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/pidlimit.go
- id: kubernetes-registerplugin-error-dial-failed-socket
  says: 'RegisterPlugin error -- dial failed at socket {socket},'
  means: the kubelet sees socket {socket} of a CSI driver, but nothing responds there
  cure: Check why the node plugin pod of this driver on the node does not respond; it recreates the socket when it starts. If the driver was removed, delete the leftover socket on the node.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts on its node, so move the pods that use them first
    advice: Delete that node plugin pod.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'for the node plugin of this driver on the node'}
  - {changes: 'rm {socket}', on: '{node}', if: 'only if the driver was removed'}
  seen: 'RegisterPlugin error -- dial failed at socket /var/lib/kubelet/plugins_registry/rook-ceph.rbd.csi.ceph.com-reg.sock, err: context deadline exceeded'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/pluginmanager/operationexecutor/operation_generator.go
- id: kubernetes-registerplugin-get-plugin-info-using-getinfo-socket
  says: 'RegisterPlugin error -- failed to get plugin info using RPC GetInfo at socket {socket}'
  means: socket {socket} of a CSI driver is there, but its registrar does not respond, as after a crash of the node plugin
  cure: Check why the node plugin pod of this driver on the node does not respond; it registers the driver again when it starts. If the driver was removed from the cluster, delete the leftover socket on the node.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts on its node, so move the pods that use them first
    advice: Delete that node plugin pod.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'for the node plugin of this driver on the node'}
  - {changes: 'rm {socket}', on: '{node}', if: 'only if the driver was removed'}
  seen: 'RegisterPlugin error -- failed to get plugin info using RPC GetInfo at socket /var/lib/kubelet/plugins_registry/rook-ceph.rbd.csi.ceph.com-reg.sock, err: rpc error: code = Unavailable'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/pluginmanager/operationexecutor/operation_generator.go
- id: kubernetes-requested-number-devices-unavailable
  says: 'requested number of devices unavailable for {resource}. Requested'
  means: all devices {resource} of the node were in use or not advertised yet when the pod arrived, as happens after a restart of the node or of the device plugin
  cure: Delete the failed pod; its controller creates a new one, which is scheduled again. If that fails, too, check whether the device plugin runs on the node and how many {resource} the node has.
  look: ['Node status.allocatable']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the device plugin of the node is Ready'}
  seen: 'Pod was rejected: Allocate failed due to requested number of devices unavailable for nvidia.com/gpu. Requested: 1, Available: 0, which is unexpected'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/devicemanager/manager.go
- id: kubernetes-resources-cannot-allocated-topology-locality
  says: 'Resources cannot be allocated with Topology locality'
  lasts: true
  means: the kubelet requires all resources of this pod on one NUMA node (topologyManagerPolicy), and none has enough left
  cure: 'Request fewer CPUs or less memory for this pod, or set topologyManagerPolicy: best-effort in the kubelet configuration. Delete the failed pod afterwards.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Resources cannot be allocated with Topology locality'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/topologymanager/topology_manager.go
- id: kubernetes-running-swap-not-supported
  says: 'running with swap on is not supported'
  means: the kubelet does not start because the node has swap
  cure: 'Turn swap off (swapoff -a and its line in /etc/fstab), or set failSwapOn: false in the kubelet configuration. Run swapoff only if the free memory can hold what is swapped out.'
  run:
  - {changes: 'swapoff -a', on: '{node}', if: 'if the memory of the node can hold what is swapped out'}
  - {changes: 'vi /etc/fstab', on: '{node}', if: 'to keep it off, take the line of the swap out'}
  - {reads: 'free -h', on: '{node}'}
  seen: 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/container_manager_linux.go
- id: kubernetes-services-not-yet-read-least-once-cannot-construct
  says: 'services have not yet been read at least once, cannot construct envvars'
  means: the kubelet of this node has not read the list of services since its start, so it cannot reach the API server properly
  cure: 'Wait two minutes after a reboot. If it persists, restart the kubelet of the node (or k3s, rke2, k0s) once the API server responds. An API server that is older than the kubelet causes it as well: upgrade the control plane first.'
  look: ['Node status.nodeInfo.kubeletVersion']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it stays although the API server answers'}
  seen: 'Error: services have not yet been read at least once, cannot construct envvars'
  source: https://github.com/k0sproject/k0s/issues/6071
- id: kubernetes-skipping-creation-osds-nodes-node-not-ready
  says: 'skipping creation of OSDs on nodes [{...}]: node is not ready'
  means: the nodes are not Ready, and Rook creates and updates OSDs only on nodes that are
  cure: 'Bring the nodes back first: check their kubelet, container runtime and network plugin. Rook continues automatically at its next reconcile; restart rook-ceph-operator if you do not want to wait.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the nodes are Ready, in order not to wait'}
  seen: 'op-k8sutil: skipping creation of OSDs on nodes [node-a]: node is not ready'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: kubernetes-smt-alignment-requested-cpus-not-multiple-per
  says: 'SMT Alignment Error: requested {count} cpus not multiple cpus per core = {threads}'
  lasts: true
  means: the kubelet of this node allocates whole cores only (full-pcpus-only), which are {threads} CPUs each, and the pod requests {count}
  cure: Request a multiple of {threads} CPUs, for Ceph daemons in spec.resources of the CephCluster. Or request a fraction such as 1500m, which does not pin the pod to cores. Delete the failed pod afterwards.
  look: ['Object spec.containers.*.resources.requests.cpu']
  possible_fields: ['CephCluster spec.resources']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when that is corrected, to remove the failed pod'}
  seen: 'SMTAlignmentError: SMT Alignment Error: requested 3 cpus not multiple cpus per core = 2'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/cm/cpumanager/policy_static.go
- id: kubernetes-startup-probe-failed
  says: 'Startup probe failed'
  weak: true
  means: the daemon did not become ready in the time that its probe allows
  cure: 'If the log of the container shows an error, fix that first: a longer probe does not fix it. If the daemon is only slow, raise failureThreshold of its probe in spec.healthCheck.startupProbe of the CephCluster.'
  possible_fields: ['CephCluster spec.healthCheck.startupProbe']
  seen: 'Startup probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/prober/prober.go
- id: kubernetes-system-oom-encountered-victim-process
  says: 'System OOM encountered, victim process: {process}'
  lasts: true
  means: 'this node ran out of memory altogether, and its kernel killed {process}'
  cure: 'Give the applications on the node memory limits above what they use, and leave the rest to the system and Ceph. An OSD alone uses 4 GiB or more, and far more in recovery: do not give Ceph daemons or CSI node plugins tight limits.'
  seen: 'System OOM encountered, victim process: ceph-osd, pid: 60867'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/oom/oom_watcher_linux.go
- id: kubernetes-terminated-response-imminent-node-shutdown
  says: 'terminated in response to imminent node shutdown'
  means: 'the node was shut down, and this is what remains of a pod that ran there'
  cure: Delete the pod; its Deployment has created another. If the node was not meant to go down, find out why it did.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'Pod was terminated in response to imminent node shutdown.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/nodeshutdown/nodeshutdown_manager.go
- id: kubernetes-too-many-open-files
  says: 'too many open files'
  weak: true
  means: the program has reached its open file limit, or the node has exhausted its inotify instances (fs.inotify.max_user_instances, often 128)
  cure: Raise fs.inotify.max_user_instances to 8192 and fs.inotify.max_user_watches to 524288 on the node, where they are lower, in a file under /etc/sysctl.d, and load it with "sysctl -p". Then delete the pods that keep crashing, one at a time.
  run:
  - {changes: 'printf ''fs.inotify.max_user_instances=8192\nfs.inotify.max_user_watches=524288\n'' > /etc/sysctl.d/90-inotify.conf && sysctl -p /etc/sysctl.d/90-inotify.conf', on: '{node}', if: 'if neither value is higher already'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <failing pod>', if: 'after that, for a pod that keeps crashing'}
  seen: 'accept tcp [::]:8080: accept4: too many open files'
  source: https://github.com/k0sproject/k0s/issues/8113
- id: kubernetes-too-many-pods-in-csi
  says: 'Too many pods'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  overrides: [kubernetes-did-not-match-pod-node-affinity-selector]
  lasts: true
  means: the node has reached its maximum number of pods, so that no slot is left for this pod of the CSI drivers
  cure: Move another pod off the node, or raise maxPods of the kubelet.
  risky:
    interrupts: the change restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use them first
    advice: 'To keep it from recurring, give the node plugins priority: priorityClassName system-node-critical under nodePlugin of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_PRIORITY_CLASSNAME).'
  look: ['Node status.capacity.pods', 'Object spec.priorityClassName']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PLUGIN_PRIORITY_CLASSNAME":"system-node-critical"}}''', if: 'up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"nodePlugin":{"priorityClassName":"system-node-critical"}}}''', if: 'from Rook 1.20', hazard: stop-io}
  seen: '0/3 nodes are available: 1 Too many pods, 2 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: kubernetes-unable-ensure-pod-container-exists
  says: 'unable to ensure pod container exists'
  means: the kubelet cannot create the cgroup of the pod
  cure: 'Restart the kubelet. If it persists, drain the node and reboot it: old kernels leak cgroups. On a new node set the same cgroup driver (systemd) for kubelet and container runtime.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if it stays, while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'unable to ensure pod container exists: failed to create container for [kubepods burstable pod1] : no space left on device'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet.go
- id: kubernetes-unsigned-module-loading-restricted
  says: 'unsigned module loading is restricted'
  lasts: true
  means: 'the node started with Secure Boot, so its kernel loads only modules with a signature that it trusts'
  cure: Use the kernel and modules of the distribution, which are signed, or sign your own module and enrol its key with "mokutil --import"; otherwise disable Secure Boot in the firmware of the node. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  seen: 'Lockdown: modprobe: unsigned module loading is restricted; see man kernel_lockdown.7'
  source: https://man7.org/linux/man-pages/man7/kernel_lockdown.7.html
- id: kubernetes-var-lib-kubelet-no-space-left-device
  says: '/var/lib/kubelet/{path}: no space left on device'
  lasts: true
  means: 'the disk of this node on which the kubelet keeps its pods is full, or has no free inodes'
  cure: Remove unused images (crictl rmi --prune) and old logs in /var/log. Waiting pods then start automatically. Delete nothing by hand under /var/lib/kubelet, where volumes are mounted, or /var/lib/rook, which holds the mon data.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: 'MountVolume.SetUp failed for volume "rook-config-override" : write /var/lib/kubelet/pods/1f2e/volumes/kubernetes.io~projected/rook-config-override/..2024_01_01/config: no space left on device'
  source: https://github.com/kubernetes/kubernetes/issues/65965
- id: kubernetes-watchdog-bug-soft-lockup
  says: 'watchdog: BUG: soft lockup'
  means: a CPU of the node was stuck in the kernel for many seconds, so everything on it stalled
  cure: 'On a virtual machine the host is overloaded or paused it: give it dedicated CPUs, and take no memory snapshots of it. On a physical machine update kernel and firmware. Monitors and OSDs there drop out until it ends. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  run:
  - {reads: 'dmesg -T | grep -A30 "soft lockup" | head -40', on: '{node}'}
  seen: 'watchdog: BUG: soft lockup - CPU#3 stuck for 26s! [tp_osd_tp:12345]'
  source: https://github.com/torvalds/linux/blob/v6.12/kernel/watchdog.c
- id: kubernetes-xfs-shutting-down-filesystem
  says: 'XFS ({device}): {...}Shutting down filesystem'
  lasts: true
  means: the kernel hit errors on the file system of {device} and shut it down, so every access fails
  cure: 'Bring the disk or volume behind it back to health. Then scale the pods that use it down until it is unmounted, and up again: XFS repairs itself from its log. Scaling to 0 stops all replicas, and deletes the PVCs of a StatefulSet with whenScaled: Delete, so set that to Retain first.'
  risky:
    loses: a repair can drop files, so take a snapshot or a copy first
    advice: Run xfs_repair only if the mount then fails, and never with -L first.
  run:
  - {disrupts: 'kubectl -n <namespace> scale <workload> --replicas=0', if: 'for a volume, when its storage is healthy, unless it is a StatefulSet with whenScaled set to Delete'}
  - {changes: 'kubectl -n <namespace> scale <workload> --replicas=<former number>', if: 'when it is detached'}
  - {reads: 'dmesg -T | grep -iE "xfs|i/o error|rbd"', on: '{node}'}
  seen: 'XFS (rbd1): Log I/O Error Detected. Shutting down filesystem'
  source: https://github.com/kubernetes/node-problem-detector/blob/06c4b903acbdf4739f12326d183c142766c86f8e/config/kernel-monitor.json
