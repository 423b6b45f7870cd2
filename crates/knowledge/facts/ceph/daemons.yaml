messages:
- id: ceph-cannot-send-after-transport-endpoint-shutdown
  says: 'Cannot send after transport endpoint shutdown'
  weak: true
  means: Ceph has put this client on its blocklist, so nothing that it sends is accepted
  cure: Find out why; a node that was fenced or an evicted client is listed there. Make sure that no other node has taken over its volumes. Then restart the pod, unless it is a CSI node plugin, or drain and reboot the node, which gives it a new address entry. Remove an entry by hand only after the node was rebooted.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'if only this client is listed, and the pod is no CSI node plugin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist rm <address>', if: 'only after its node was rebooted'}
  seen: '(108) Cannot send after transport endpoint shutdown'
  source: https://github.com/ceph/ceph-csi/issues/6142
- id: ceph-cannot-start-new-thread
  says: 'can''t start new thread'
  in: ['rook-ceph']
  lasts: true
  means: 'the host does not let this program start more threads: its PID limit is reached, or its container runtime is too old for the Ceph image'
  cure: If the pod has run before with the same image, raise podPidsLimit of the kubelet on {node}, if one is set. If the fault came with a new image, drain {node} when Ceph can spare it, and upgrade its container runtime and libseccomp.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'RuntimeError: can''t start new thread'
  source: https://github.com/podman-container-tools/podman/issues/11862
- id: ceph-cannot-start-new-thread-docker-node-forbids
  says: 'can''t start new thread'
  in: ['rook-ceph']
  if: ['Node status.nodeInfo.containerRuntimeVersion has docker']
  lasts: true
  means: Docker on this node ({value}) blocks the system call with which newer Ceph images start threads, as versions before 20.10.10 do
  cure: Drain {node} when Ceph can spare it, and upgrade Docker, runc and libseccomp there. If Docker is newer already, raise the number of processes that a pod may have (podPidsLimit of the kubelet), if a limit is set.
  seen: 'RuntimeError: can''t start new thread'
  source: https://github.com/moby/moby/issues/42680
- id: ceph-caught-signal-illegal-instruction
  says: 'Caught signal (Illegal instruction)'
  lasts: true
  means: 'the processor of this node, or the CPU type of the virtual machine, lacks instructions that the Ceph image uses'
  cure: Drain the node when Ceph can spare it, set the CPU type of its virtual machine to host, and power it off and on. On old or small hardware use an image that was built for it, in a version no older than any daemon has run, or place the daemon on another node.
  run:
  - {reads: 'grep -m1 "model name" /proc/cpuinfo', on: '{node}'}
  seen: '*** Caught signal (Illegal instruction) ** in thread 7f4b6c1fd700 thread_name:ceph-osd'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/global/signal_handler.cc
- id: ceph-changing-ownership-permission-denied
  says: 'changing ownership of ''{path}'': Permission denied'
  in: [rook-ceph]
  means: SELinux on the host prevents the daemon from writing to its directory there
  cure: Set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged), so that Ceph pods may write there. The pods are recreated automatically. A new installation on OpenShift should use operator-openshift.yaml, which has it.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux (the pods of Ceph restart and run privileged)', hazard: loosen-security}
  - {reads: 'getenforce', on: '{node}'}
  seen: 'chown: changing ownership of ''/var/lib/ceph/mon/ceph-a'': Permission denied'
  source: https://github.com/rook/rook/issues/3485
- id: ceph-chown-changing-ownership-read-only-file-system
  says: 'chown: changing ownership of ''{path}'': Read-only file system'
  in: [rook-ceph]
  lasts: true
  means: the file system with {path} is read-only, usually because the kernel found an error on its disk and stopped writing to it
  cure: 'Look in the kernel log of {node} for the error, and copy dataDirHostPath to another disk while it can be read: it may hold the store of a mon. Check with lsblk whether an OSD shares the disk.'
  risky:
    loses: a repair can discard damaged files, including the store of a mon, so keep that copy and check that the other mons have quorum
    advice: Drain the node, and repair the file system with fsck or xfs_repair while it is not mounted, or replace its disk.
  run:
  - {reads: 'dmesg -T | grep -iE "remount|read-only|i/o error"', on: '{node}'}
  seen: 'chown: changing ownership of ''/var/lib/ceph/osd/ceph-1'': Read-only file system'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/spec.go
- id: ceph-chown-invalid-user-ceph
  says: 'chown: invalid user: ''ceph:ceph'''
  in: [rook-ceph]
  lasts: true
  means: 'the image in spec.cephVersion.image has no user ceph, so it is not a full Ceph image'
  cure: Set spec.cephVersion.image of the CephCluster to quay.io/ceph/ceph in the newest version that its daemons run ("ceph versions"), never an older one, or build your own image on top of that one.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the newest version that the daemons run and never an older one'}
  seen: 'chown: invalid user: ''ceph:ceph'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/spec.go
- id: ceph-configuration-option-may-not-modified-runtime
  says: 'Configuration option ''{option}'' may not be modified at runtime'
  lasts: true
  means: '{option} takes effect only when a daemon starts, so it cannot be changed in a running one'
  cure: Set it with `ceph config set` or under spec.cephConfig of the CephCluster, then restart the daemons it is for, one at a time, and let Ceph recover in between.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set <section> {option} <value>', if: 'with the daemons that it is for, such as osd'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, for one daemon after the other, letting Ceph recover in between'}
  seen: 'Configuration option ''osd_op_num_shards'' may not be modified at runtime'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/config.cc
- id: ceph-daemon-metric-collector-dump-asok-metrics
  says: DaemonMetricCollector::dump_asok_metrics
  releases: ceph <18.0.0
  lasts: true
  means: ceph-exporter of Ceph 17 is unfinished and crashes, and this Rook version starts it anyway
  cure: Upgrade Rook, one minor version at a time, to the newest 1.11 release or later, which starts the exporter only with Ceph 18; or upgrade Ceph to 18 if this Rook version supports it. No data is affected. Archive the crash reports afterwards. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'after the upgrade', hazard: irreversible}
  seen: '"(DaemonMetricCollector::dump_asok_metrics()+0x4e4) [0x5655544a3e04]",'
  source: https://github.com/rook/rook/issues/11831
- id: ceph-degraded-try-again-later
  says: 'are degraded; try again later'
  weak: true
  means: the balancer waits, since it moves no data while replicas are missing
  cure: Bring all PGs to active+clean; the balancer then continues automatically. Until then full OSDs are not relieved.
  seen: '"optimize_result": "Some objects (0.012345) are degraded; try again later"'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/balancer.rst
- id: ceph-expected-clone-missing
  says: ': expected clone {clone} {count} missing'
  lasts: true
  means: a snapshot of an object is listed, and its data is gone; the current data of the volume is not affected
  cure: Find the snapshot that the line names, and copy from it what can still be read. "ceph pg repair" does not bring the data back.
  risky:
    loses: the snapshot is gone for good, and ceph-objectstore-tool changes the store directly, so export the PG with it first
    advice: Delete the snapshot if nobody needs it. If the scrub error persists, stop the OSDs of the PG one at a time and remove the entry with ceph-objectstore-tool, remove-clone-metadata.
  seen: 'scrub 2.1a 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head : expected clone 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:1b 1 missing'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/man/8/ceph-objectstore-tool.rst
- id: ceph-failed-open-pid-file
  says: 'failed to open pid file ''{file}'''
  lasts: true
  means: pid_file is set to {file}, and the container has no such directory or may not write there
  cure: Remove pid_file from the ConfigMap rook-config-override; daemons in containers need none. Then delete the pods that do not start.
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when it is removed, for one such daemon after the other'}
  seen: 'open: failed to open pid file ''/var/run/ceph/osd/0.pid'': (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/global/pidfile.cc
- id: ceph-feature-set-mismatch-my-server-missing
  says: 'feature set mismatch, my {mine} < server''s {theirs}, missing {missing}'
  lasts: true
  means: the kernel of this node is too old for what Ceph requires of its clients (missing feature {missing})
  cure: Drain the node when Ceph can spare it, and upgrade its kernel; 4.5 or newer suffices for 400000000000000. Until then run its pods on other nodes.
  risky:
    interrupts: much of the data of all pools moves, which slows all clients and can fill OSDs, so start only with a healthy cluster that has room
    advice: If that is impossible, "ceph osd crush tunables hammer" lets such kernels in again.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush tunables hammer', if: 'if the kernel cannot be upgraded, and the cluster is healthy and has room (much data moves)', hazard: fill-osds}
  seen: 'libceph: mon2 10.0.0.3:6789 feature set mismatch, my 106b84a842a42 < server''s 40106b84a842a42, missing 400000000000000'
  source: https://github.com/canonical/lxd/issues/3716
- id: ceph-filesystem-argument-required-when-there-more
  says: 'filesystem argument is required when there is more than one file system'
  releases: 'ceph >=17.2.7'
  lasts: true
  means: 'the command for scheduled snapshots does not name the filesystem, and the cluster has several'
  cure: 'Add --fs and the name of the filesystem to the "ceph fs snap-schedule" command, also in your scripts.'
  seen: 'Error EINVAL: filesystem argument is required when there is more than one file system'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/reef.rst
- id: ceph-got-signal-terminated
  says: got signal Terminated
  weak: true
  means: 'the kubelet killed the daemon: its liveness probe failed, or its pod was deleted, moved or changed'
  cure: If its liveness probe failed, make sure the daemon can reach the mons and has enough CPU. Rook before 1.14.12 and 1.15.4 also kills MDS daemons whose mons answer slowly; upgrade it.
  seen: mds.podstorage-a *** got signal Terminated ***
  source: https://github.com/rook/rook/issues/14399
- id: ceph-image-group
  says: 'image is in a group - not'
  lasts: true
  means: the image belongs to a group, such as one that was created for a snapshot of several volumes, and cannot be deleted before it leaves the group
  cure: Find the group with "rbd group ls", and the VolumeGroupSnapshot or group replication that owns it. If nothing owns it, take the image out with "rbd group image rm".
  risky:
    loses: this deletes the snapshots or mirrored copies of all volumes in the group, so check what else is in it
    advice: Delete the VolumeGroupSnapshot or the group replication if nobody needs it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd group ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd group image rm {pool}/<group> {pool}/<rbd image>', if: 'for a group that is left over (the image stays)'}
  seen: 'librbd::api::Trash: move: image is in a group - not moving to trash'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/squid.rst
- id: ceph-no-valid-command-found-closest-matches
  says: 'no valid command found; {count} closest matches:'
  weak: true
  means: a command does not exist in the running Ceph version, usually because the toolbox or operator is newer than the cluster
  cure: Compare "ceph versions" with the image of the toolbox, and finish the upgrade of the cluster or use a toolbox of the same version.
  seen: 'no valid command found; 10 closest matches:'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/ceph_argparse.py
- id: ceph-old-style-section-name-found
  says: 'old-style section name(s) found: {section}'
  weak: true
  means: 'the ConfigMap rook-config-override has a section [{section}], which Ceph ignores, so its settings have no effect'
  cure: Check that the settings are still wanted, as they have had no effect so far. Put a dot between type and name of the daemon, as in [osd.0], then delete the pods that should pick them up, one at a time, and let Ceph recover in between.
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when it is corrected, for one such daemon after the other'}
  seen: 'ERROR! old-style section name(s) found: osd0. Please use the new style section names that include a period.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/config.cc
- id: ceph-parse-error-expected-line-position
  says: 'parse error: expected {...} in line {line} at position'
  lasts: true
  means: 'ceph.conf has a line {line} which Ceph cannot read, usually because the last line of the custom settings has no newline'
  cure: 'Correct the text in the ConfigMap rook-config-override (with Helm configOverride in the values of rook-ceph-cluster): one setting per line, and a newline after the last. Then delete the pods that crash. Do not restart any running daemon before that, or it crashes the same way.'
  field: 'ConfigMap/{ns}/rook-config-override data.config'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the text is correct, for each pod that crashes'}
  seen: "global_init: error reading config file. parse error: expected '<empty_line>' in line 10 at position 21"
  source: https://github.com/gavinmcfall/home-ops/pull/1950
- id: ceph-parse-error-setting
  says: 'parse error setting "{option}" to "{value}"'
  lasts: true
  means: ceph.conf gives {option} the value {value}, which Ceph cannot read, so the default applies
  cure: Correct {option} in the ConfigMap rook-config-override, or remove it there; numbers take no unit, sizes as 4294967296. Then restart the daemons, one at a time, and let Ceph recover in between.
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'when it is corrected, for one daemon after the other, letting Ceph recover in between'}
  seen: 'parse error setting "osd_max_backfills" to "many"'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/config.cc
- id: ceph-permission-denied-var-lib-ceph-crash
  says: 'Permission denied: ''/var/lib/ceph/crash'''
  in: [rook-ceph-crashcollector]
  lasts: true
  means: SELinux denies the crash collector access to its directory on the node
  cure: Set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged). Ceph itself works without the collector; only crash reports are missing.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux (the pods of Ceph restart and run privileged)', hazard: loosen-security}
  - {reads: 'getenforce', on: '{node}'}
  seen: 'OSError: [Errno 13] Permission denied: ''/var/lib/ceph/crash'''
  source: https://github.com/rook/rook/issues/5031
- id: ceph-pthread-create-failed-error-1
  says: 'pthread_create failed with error 1'
  unless: 'failed with error 11'
  lasts: true
  means: the container runtime or kernel of this node is too old for the new Ceph image and prevents it from starting threads
  cure: Drain {node}, and upgrade Docker to 20.10.10, containerd or libseccomp there, or its whole system (Ubuntu 18.04 is too old).
  risky:
    interrupts: a mon or OSD that has run a newer major version does not start with an older one, so check "ceph versions" first
    advice: Until then set spec.cephVersion.image back to v17.2.7 or v18.2.2, whose images are older, if you upgraded from there and no daemon has run a newer major version.
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.2"}}}''', if: 'if you come from Ceph 18.2.2 or an earlier 18, and no daemon has run 19'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.7"}}}''', if: 'if you come from Ceph 17, and no daemon has run 18'}
  seen: 'Thread::try_create(): pthread_create failed with error 1'
  source: https://github.com/ceph/ceph/pull/56932
- id: ceph-pthread-create-failed-error-11
  says: pthread_create failed with error 11
  lasts: true
  means: 'the daemon cannot start another thread: the PID limit of its container, unit or host is reached'
  cure: If podPidsLimit of the kubelet or pids_limit of CRI-O is set on {node}, raise it and restart that service; do not set one where there is none. If the whole node is at its limit, look for what starts so many threads and at kernel.pid_max.
  run:
  - {reads: 'cat /proc/sys/kernel/pid_max; ps -eLf | wc -l', on: '{node}'}
  seen: 'Thread::try_create(): pthread_create failed with error 11'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/Thread.cc
- id: ceph-pull-image-quay-ceph-v17-2-9
  says: 'Failed to pull image "quay.io/ceph/ceph:v17.2.9'
  means: 'Ceph 17.2.9 was published without container images'
  cure: 'Set spec.cephVersion.image of the CephCluster to v17.2.8, or upgrade to 18.2 if this Rook version supports it. If a daemon runs a newer version ("ceph versions"), set that one: never an older one.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v17.2.8"}}}''', if: 'if no daemon runs a newer version, to the last Ceph 17 that has an image'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v17.2.9": rpc error: code = NotFound desc = failed to pull and unpack image "quay.io/ceph/ceph:v17.2.9": not found'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/quincy.rst
- id: ceph-pull-image-quay-ceph-v18-2-3
  says: 'Failed to pull image "quay.io/ceph/ceph:v18.2.3'
  means: Ceph 18.2.3 was never released; its number was skipped in favor of 18.2.4
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.7 or a newer 18.2. If a daemon runs a newer version ("ceph versions"), set that one: never an older one.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'if no daemon runs a newer version'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v18.2.3": rpc error: code = NotFound desc = failed to pull and unpack image "quay.io/ceph/ceph:v18.2.3": not found'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/reef.rst
- id: ceph-snapshot-pending-clones
  says: 'snapshot ''{snapshot}'' has pending clones'
  means: 'a volume is still being copied from snapshot {snapshot}, so it cannot be deleted yet'
  cure: Wait until the copy is finished. If it stalls, check its state with "ceph fs clone status"; a clone that nobody needs can be canceled with "ceph fs clone cancel".
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <clone> --group_name csi', if: 'if it stands still'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone cancel {filesystem} <clone> --group_name csi', if: 'if nobody needs the clone'}
  seen: 'Error EAGAIN: snapshot ''csi-snap-1f2e'' has pending clones'
  source: https://github.com/ceph/ceph-csi/issues/1761
- id: ceph-too-many-objects-misplaced
  says: 'Too many objects ({share} > {limit}) are misplaced'
  weak: true
  means: the balancer waits, as more data is already in flight than it may move at once
  cure: Wait until the PGs are active+clean; this is not a fault. If it has to go faster, raise target_max_misplaced_ratio of the mgr.
  look: ['Setting target_max_misplaced_ratio']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr target_max_misplaced_ratio 0.07', if: 'if it has to go faster, and it is lower'}
  seen: '"optimize_result": "Too many objects (0.071234 > 0.050000) are misplaced; try again later"'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/balancer.rst
- id: ceph-unable-open-config-file-search-list
  says: 'unable to open config file from search list {file}'
  lasts: true
  means: 'the container has no {file}: the volume that should provide it is empty or is not mounted there'
  cure: Use "kubectl describe pod" to find the volume for /etc/ceph and the ConfigMap rook-config-override that it comes from. If it is gone, create it with the settings that it had; if it had none, create it empty or restart the operator, which recreates it. Then delete the pod.
  run:
  - {changes: 'kubectl -n {ns} create configmap rook-config-override --from-literal=config=', if: 'if the ConfigMap is gone and had no settings'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'after that'}
  seen: 'global_init: unable to open config file from search list /etc/ceph/ceph.conf'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/global/global_init.cc
- id: ceph-xfs-superblock-unknown-compatible-features
  says: 'XFS ({device}): Superblock has unknown {kind} compatible features'
  lasts: true
  means: the kernel of this host is older than the mkfs.xfs that formatted the volume, and does not support its XFS features
  cure: Run the pod on a node with a newer kernel, or drain this one when Ceph can spare it and upgrade its kernel. For new volumes set csi.storage.k8s.io/fstype to ext4, or mkfsOptions such as "-m reflink=0", in the StorageClass.
  look: ['Node status.nodeInfo.kernelVersion', 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/fstype']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with fstype ext4 in the file'}
  seen: 'XFS (rbd0): Superblock has unknown read-only compatible features (0x4) enabled.'
  source: https://github.com/ceph/ceph-csi/issues/966
