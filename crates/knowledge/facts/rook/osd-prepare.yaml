messages:
- id: rook-aborting-osd-provisioning-after-waiting-more
  says: 'aborting OSD provisioning after waiting more than'
  means: for 20 minutes no prepare job finished and no OSD could be updated, so the operator starts over
  cure: Bring OSDs that are down back and let the placement groups recover; the update then continues. If a prepare pod is Pending or hangs, fix that one.
  look: ['Pods {ns} app=rook-ceph-osd-prepare', 'Pods {ns} app=rook-ceph-osd']
  seen: 'aborting OSD provisioning after waiting more than 20 minutes for OSDs to finish processing'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/status.go
- id: rook-ceph-volume-raw-list
  says: '+ ceph-volume raw list'
  in: [hangs]
  lasts: true
  means: ceph-volume waits for a block device that does not respond, usually a mapped RBD volume of a pod on this node, which waits for the very OSDs that are down
  cure: Cordon the nodes of these OSDs, and stop the pods with RBD volumes there. The data of the OSDs is intact. Upgrade Rook to 1.16.4 or later, where ceph-volume skips such devices. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: a restart stops all pods of the node, so move its applications away, and check that the mons keep quorum and the PGs stay active without it
    advice: If the volumes stay mapped, restart these nodes one at a time; the OSDs then start. Uncordon the nodes afterwards.
  run:
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'one node at a time, if the mons keep quorum without it', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.4', if: 'on Rook 1.16 before 1.16.4, without Helm'}
  seen: '+ ceph-volume raw list /dev/sdb'
  source: https://github.com/rook/rook/pull/15377
- id: rook-device-bluestore-signature
  says: Device {device} has bluestore signature
  lasts: true
  means: '{device} holds an OSD already, of this cluster or of a former one'
  cure: 'Find out whose it is: `ceph-volume raw list` in the prepare pod shows the fsid of its cluster. If it is this one, keep the disk and restart the operator, which starts the OSD again.'
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it belongs to a former cluster that nobody needs, wipe the disk as Rook's teardown guide says, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the disk belongs to this cluster'}
  - {reads: 'ceph-volume raw list {device}', on: 'the node of the disk', if: 'to read the fsid on the disk, in a container of Ceph that sees the disks'}
  seen: 'RuntimeError: Device /dev/sdb has bluestore signature.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: rook-failed-create-enough-required-devices
  says: 'failed to create enough required devices, required:'
  weak: true
  means: ceph-volume would create fewer OSDs than spec.storage specifies on this node; its lines above say why
  cure: 'Correct spec.storage of the CephCluster: if the metadataDevice is full, name a larger one or fewer disks for it; if a disk is too small for osdsPerDevice, lower that. Then restart the operator. Any other reason is in the lines above that start with -->.'
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  possible_fields: ['CephCluster spec.storage']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: [], actual: []'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-failed-destroy-osd-exit-status-1
  says: 'failed to destroy osd.{id}.: exit status 1'
  in: [rook-ceph-osd-prepare]
  releases: 'rook >=1.12.4, rook <1.13.2'
  lasts: true
  means: osd.{id} is to be recreated with another store, and the prepare job of this Rook version queries Ceph before it has written the settings to reach it
  cure: 'Check that all PGs are active+clean and that no pool has a single replica. Then upgrade Rook to 1.13.2 or later: the job wipes and recreates osd.{id} automatically. Do not wipe it by hand, or start another OSD replacement before that. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.2', if: 'if Rook may wipe osd.{id}, on Rook 1.13, without Helm'}
  seen: 'failed to destroy OSD 3.: failed to destroy osd.3.: exit status 1'
  source: https://github.com/rook/rook/commit/1b09e3678
- id: rook-failed-provision-osd
  says: 'failed to provision OSD(s) on {kind} {name}.'
  weak: true
  means: the prepare job for {name} failed; the text after it is what ceph-volume reported
  cure: 'Check the disk that the prepare job for {name} names: whether LVM, multipath or a mount holds it, and whether it has old data. After I/O errors replace it or remove it from spec.storage. Then restart the operator, which starts the job again.'
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If nobody needs its content, free the disk and wipe it.
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after the repair'}
  seen: 'E | op-osd: failed to provision OSD(s) on node worker-1. &{OSDs:[] Status:failed PvcBackedOSD:false Message:failed to configure devices: failed to initialize osd}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/status.go
- id: rook-failed-read-signature-input-output-error
  says: 'failed to read signature from "{device}"{...}input/output error'
  lasts: true
  means: the disk {device} cannot be read, not even its first sector, so Rook creates no OSD on it
  cure: Look for errors of {device} in the kernel log of the node, and check its cable and controller. Replace the disk if it holds no OSD.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: If it holds an OSD of this cluster, remove that one first, when all PGs are active+clean without it.
  run:
  - {reads: 'dmesg -T | grep {device}', on: '{node}'}
  - {reads: 'smartctl -a /dev/{device}', on: '{node}'}
  seen: 'skipping device "sdb", failed to get OSD information. failed to read signature from "sdb". read /dev/sdb: input/output error'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-failed-wipefs
  says: 'failed to wipefs on "{device}"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters']
  lasts: true
  means: '{device} carries an OSD of another Ceph cluster and is to be wiped, but something on the node still holds it'
  cure: Check on the node with lsblk what is on {device}, and whether the other cluster still uses it. If so, switch wipeDevicesFromOtherClusters off at once.
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If nobody needs its data, unmount it, deactivate its volume group, or close its encryption. The next Job rook-ceph-osd-prepare then wipes it.
  run:
  - {reads: 'lsblk -o NAME,TYPE,FSTYPE,MOUNTPOINT', on: '{node}'}
  seen: 'failed to wipe devices from other clusters: failed to wipefs on "/dev/sdb": wipefs: error: /dev/sdb: probing initialization failed: Device or resource busy'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-get-create-auth-key-client-bootstrap-osd
  says: 'failed to get or create auth key for client.bootstrap-osd'
  means: 'the prepare job got no key from the mons: it cannot reach them from this node, or they have no quorum'
  cure: 'Bring the mons back to quorum if they have none. If they have quorum, open ports 3300 and 6789 from this node to them: make its firewall, MTU and CNI interface match those of the nodes that work. Then restart the operator.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the node reaches the mons'}
  seen: 'failed to configure devices: failed to generate osd keyring: failed to get or create auth key for client.bootstrap-osd: failed get-or-create-key client.bootstrap-osd: exit status 1'
  source: https://github.com/rook/rook/issues/13471
- id: rook-bootstrap-osd-has-other-caps
  says: 'failed to get or create auth key for client.bootstrap-osd: failed get-or-create-key client.bootstrap-osd: exit status 22'
  lasts: true
  means: the caps of client.bootstrap-osd differ from those that the prepare job requests, so the mons refuse its key
  cure: Give client.bootstrap-osd only the cap mon "allow profile bootstrap-osd". Then restart the operator.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.bootstrap-osd | grep caps'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.bootstrap-osd mon "allow profile bootstrap-osd"', if: 'if it has other caps'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: then}
  seen: 'failed to configure devices: failed to generate osd keyring: failed to get or create auth key for client.bootstrap-osd: failed get-or-create-key client.bootstrap-osd: exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/init.go
- id: rook-initializing-pool
  says: 'initializing pool "{pool}"'
  in: [rook-ceph-operator]
  if: ['Ceph health.checks.PG_AVAILABILITY']
  releases: 'rook >=1.7.5, rook <1.10.5'
  lasts: true
  means: placement groups are not active, so the command that prepares the pool {pool} hangs, and Rook before 1.10.5 waits for it without a timeout
  cure: Get all placement groups active first, by bringing back OSDs that are down, or adding the first ones. The pool is then set up automatically; if it is not within a few minutes, restart the operator.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if all placement groups are active and the pool is not set up within minutes'}
  seen: 'I | ceph-block-pool-controller: initializing pool "replicapool"'
  source: https://github.com/rook/rook/commit/aa41742c8
- id: rook-loop-device-not-picked
  says: 'loop device "{device}" is not picked by'
  means: Rook accepts loop devices only by name, never by useAllDevices or a filter
  cure: 'For tests only, and if {device} was created for Ceph: add its path to spec.storage.nodes[].devices, and set ROOK_CEPH_ALLOW_LOOP_DEVICES to "true" in the ConfigMap rook-ceph-operator-config.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_ALLOW_LOOP_DEVICES":"true"}}''', if: 'only for a test cluster'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'then, to name the device in spec.storage.nodes', hazard: new-osds}
  seen: 'I | cephosd: loop device "loop0" is not picked by `deviceFilter`. please specify the exact device name (e.g. /dev/loop0) in `devices` field instead'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-no-instance-osd-running-ceph-cluster-incomplete
  says: 'no instance of osd.{id} is running on ceph cluster "{fsid}" (incomplete prepare'
  means: the disk holds a partial osd.{id}, but its creation was interrupted, so it has no identity in this cluster
  cure: Confirm with "ceph osd tree" and "ceph osd safe-to-destroy osd.{id}" that nothing lives on it.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: Only then wipe the disk as Rook's teardown guide says and restart the operator, which recreates the OSD.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{id}'}
  seen: 'skipping since no instance of osd.4 is running on ceph cluster "1c0de000-0000-4000-8000-000000000001" (incomplete prepare? consider wiping the disks)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-oomkilled-in-osd-prepare
  says: 'OOMKilled'
  in: [rook-ceph-osd-prepare]
  weak: true
  lasts: true
  means: the job that creates OSDs needs more memory than its limit allows; large disks need more
  cure: 'Remove the memory limit of prepareosd from spec.resources of the CephCluster, as newer charts do, or raise it to 1Gi or more. Then restart the operator, which starts the job again.'
  look: ['CephCluster spec.resources.prepareosd']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"prepareosd":{"limits":{"memory":null}}}}}'''}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/issues/10477
- id: rook-osd-cluster-update-createosdsloop
  says: 'osd.(*Cluster).updateAndCreateOSDsLoop('
  in: [rook-ceph-operator]
  releases: 'rook <1.13.2'
  weak: true
  means: the API server refused to let it watch the ConfigMaps of the prepare jobs, and this Rook version panics on that
  cure: The operator restarts automatically. If it exits at the same place each time, check whether the API server is overloaded and whether the Role of the operator allows "watch" on configmaps. Rook 1.13.2 and later report the error instead.
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/osd.(*Cluster).updateAndCreateOSDsLoop(0xc000a1e000, 0xc0010c3a40)'
  source: https://github.com/rook/rook/commit/4505a4f8e
- id: rook-osd-prepared-device-but-ceph-volume
  says: 'an OSD was prepared on device "{device}", but ceph-volume does not report it'
  releases: 'rook >=1.20.4'
  means: the new OSD on {device} is written, but ceph-volume cannot list it, so Rook cannot start it yet
  cure: Let the job try again. If it persists, make sure that udev runs on the node (/run/udev/data is not empty). On Ceph 20.2.0 or 20.2.1 set spec.cephVersion.image to 20.2.5 or later, which lists devices again where udev data is late.
  seen: 'failed to configure devices: an OSD was prepared on device "/dev/sdb", but ceph-volume does not report it'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-osd-running-different-ceph-cluster
  says:
  - 'osd{id}: "{uuid}" running on a different ceph cluster "{fsid}"'
  - 'osd.{id}: "{uuid}" belonging to a different ceph cluster "{fsid}"'
  means: a disk of this node holds an OSD of another Ceph cluster, with the fsid {fsid}
  cure: 'Compare {fsid} with the fsid of this cluster. If the Secret rook-ceph-mon was lost and recreated, the disk holds your data: restore the former Secret as the disaster recovery guide says, but only if the present cluster has no OSDs with data, as they would no longer start.'
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it belongs to a former cluster that nobody needs, wipe the disk as Rook's teardown guide says, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the former Secret is restored or the disk is empty'}
  seen:
  - 'skipping osd3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" running on a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  - 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: rook-regex-failed-device-filter
  says: 'regex failed on device "{device}" and filter "{filter}"'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: the device filter {filter} in spec.storage is not a regular expression, so it selects no disk
  cure: 'Write it as a regular expression, such as ^sd[b-d]$, and test it against the names that "lsblk" shows on all nodes. It must match only disks meant for Ceph: the prepare jobs then start again, and overwrite each match without a filesystem.'
  possible_fields: ['CephCluster spec.storage.deviceFilter', 'CephCluster spec.storage.nodes.*.deviceFilter']
  run:
  - {reads: 'lsblk', on: '{node}'}
  seen: 'E | cephosd: regex failed on device "sdb" and filter "*". error parsing regexp: missing argument to repetition operator: `*`'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-task-ceph-volume-blocked-more-than-seconds
  says: 'task ceph-volume:{pid} blocked for more than {seconds} seconds'
  means: ceph-volume reads all disks of the node to find its OSD's disk, and hangs on a mapped RBD volume that needs this same OSD
  cure: Keep pods with RBD volumes off the node (cordon it) until its OSDs run. The data is intact, but only a restart of the node ends the hang. Rook 1.20.2 and later skip RBD volumes when they search for a renamed disk.
  risky:
    interrupts: a restart stops all pods of the node, so move its applications away, and check that the mons keep quorum and the PGs stay active without it
    advice: Restart the node.
  run:
  - {changes: 'kubectl cordon {node}', if: 'before the restart'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that, if the mons keep quorum without the node', hazard: stop-io}
  - {changes: 'kubectl uncordon {node}', if: 'when its OSDs run'}
  seen: 'INFO: task ceph-volume:12345 blocked for more than 120 seconds.'
  source: https://github.com/rook/rook/commit/da07f0c47
- id: rook-unable-find-any-lv-zapping-osd
  says: 'Unable to find any LV for zapping OSD'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: ceph-volume failed to create an OSD and found nothing to roll back; the reason is above this line
  cure: 'Read the first line with "stderr" or "Traceback" above: usually an LVM program is missing on the node, the disk is held by another process, or the metadataDevice is full.'
  seen: 'RuntimeError: Unable to find any LV for zapping OSD: 0'
  source: https://github.com/rook/rook/issues/14120
- id: rook-unsupported-disktype-raid
  says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.devices.*.name has md']
  lasts: true
  means: Rook does not accept software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one
  cure: 'Name individual empty disks instead: Ceph keeps the replicas itself. A partition or a logical volume on a single disk can be a metadataDevice.'
  risky:
    loses: dismantling an array destroys all that it holds, so copy what is needed first
    advice: To use the disks of the array, dismantle it.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/clusterd/disk.go
- id: rook-unsupported-disktype-raid-rook-takes-no-software
  says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.nodes.*.devices.*.name has md']
  lasts: true
  means: Rook does not accept software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one
  cure: 'Name individual empty disks instead: Ceph keeps the replicas itself. A partition or a logical volume on a single disk can be a metadataDevice.'
  risky:
    loses: dismantling an array destroys all that it holds, so copy what is needed first
    advice: To use the disks of the array, dismantle it.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/clusterd/disk.go
- id: rook-unsupported-disktype-raid-rook-takes-no-software-md
  says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.config.metadataDevice has md']
  lasts: true
  means: Rook does not accept software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one
  cure: 'Name individual empty disks instead: Ceph keeps the replicas itself. A partition or a logical volume on a single disk can be a metadataDevice.'
  risky:
    loses: dismantling an array destroys all that it holds, so copy what is needed first
    advice: To use the disks of the array, dismantle it.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/clusterd/disk.go
- id: rook-unsupported-disktype-raid-rook-takes-no-software-md-device
  says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.nodes.*.config.metadataDevice has md']
  lasts: true
  means: Rook does not accept software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one
  cure: 'Name individual empty disks instead: Ceph keeps the replicas itself. A partition or a logical volume on a single disk can be a metadataDevice.'
  risky:
    loses: dismantling an array destroys all that it holds, so copy what is needed first
    advice: To use the disks of the array, dismantle it.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/clusterd/disk.go
- id: rook-unsupported-disktype-raid-rook-takes-no-software-md-device-osd-metadata
  says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.deviceFilter has md']
  lasts: true
  means: Rook does not accept software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one
  cure: 'Name individual empty disks instead: Ceph keeps the replicas itself. A partition or a logical volume on a single disk can be a metadataDevice.'
  risky:
    loses: dismantling an array destroys all that it holds, so copy what is needed first
    advice: To use the disks of the array, dismantle it.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/clusterd/disk.go
