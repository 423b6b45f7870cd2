# Captures of the lab: Kubernetes 1.34.3, Rook 1.20.6, Ceph 20.2.4, Multus 4.3.0. What was true is model-labelled.
healthy-after-install: {truth: 'Healthy, three minutes after the install.', roots: [], past: [OPR014]}
healthy-on-multus: {truth: 'Healthy, on Multus.', roots: [], past: [OPR014]}
two-mons-down-healed: {truth: Healthy seconds after the quorum came back., roots: []}
power-cycle-healed: {truth: Healthy seconds after a node came back., roots: []}
mon-store-corrupt-healed: {truth: Healthy after a crashing mon has synchronized again., roots: []}
wrong-image-tag-healed: {truth: Healthy after a mistyped image was corrected., roots: []}
noout-left: {truth: noout is set., roots: [OSD011], past: [OPR014]}
mon-store-corrupt: {truth: The store of mon.c is corrupt., roots: [MON004], confidence: medium, reason: ceph-mon-start-store, never: [device class ssd]}
pod-security: {truth: 'The namespace enforces the baseline level, so the pod of osd.0 is not created.', roots: [NODE013], past: [OPR014], says: [rook-ceph-osd-0]}
pool-size-4: {truth: replicapool has size 4 on three hosts. mon.c has been back for nine minutes., roots: [CEPH004], confidence: high, says: [size 4], never: [left the quorum]}
osd-scaled-0: {truth: The Deployment of osd.1 is scaled to 0., roots: [OSD007], past: [OPR014], confidence: high, says: [scaled to 0]}
network-just-repaired:
  truth: A route has just been restored, and Ceph still warns of slow heartbeats. A label was removed 19 minutes ago.
  roots: [OSD009]
  never: [do-not-reconcile, device class ssd]
range-exhausted: {truth: 'The cluster network has no free address for the new pod of osd.2.', roots: [NET009], never: [the next new pod]}
default-route: {truth: The public NAD has a default route to a gateway that forwards nothing., roots: [NET007], never: [osd metadata]}
shim-busy: {truth: "After a power cycle Multus' init container fails with Text file busy.", roots: [NET002]}
full-ratio-low: {truth: 'full_ratio is 0.002, and the OSDs are empty.', roots: [OSD008], confidence: high, says: [full_ratio is 0.002]}
taint-mon: {truth: 'node3 has the taint dedicated=gpu, so mon.c is Pending.', roots: [MON006], confidence: high, says: [dedicated=gpu], never: [labels]}
node-plugin-lacks-toleration: {truth: 'node2 has the taint workload=search, which an application tolerates and the node plugins do not.', roots: [CSI006], says: [workload=search]}
monitoring-enabled-without-rbac: {truth: 'Monitoring is enabled, and the operator has no Role for ServiceMonitors. Its last try is a minute old.', roots: [OPR012], says: [servicemonitors]}
multus-socket-gone: {truth: The socket of Multus is gone on node2., roots: [NET003], confidence: medium}
osd-device-zeroed: {truth: The first MiB of the disk of osd.2 was zeroed., roots: [OSD006], confidence: medium, reason: ceph-bdev-label-copy-damaged}
switch-port-mtu: {truth: A switch port drops large frames. The cluster is idle., roots: [OSD010], confidence: low, never: [osd_memory_target]}
kube-proxy-stopped: {truth: node3 has no Service routing., roots: [OSD007], confidence: medium, reason: init-container-cannot-reach-mons}
firewall-osd-ports:
  truth: node2 drops the ports of its OSD and the mgr. Unrelated, mon.c is scaled to 0 and awaits its failover.
  roots: [CEPH003, MON004]
  confidence: medium
  says: [osd.0 on node2]
  never: [are down, someone unknown]
wrong-image-tag:
  truth: The Ceph image is mistyped, and the node's own resolver does not answer. Unrelated, node2 has disk pressure.
  roots: [NODE010, NODE002]
  never: [CoreDNS, got no answer]
no-device-mapper:
  truth: The kernel has no device mapper. Unrelated, mgr modules crash, and old ciphers are allowed.
  roots: [OSD002, CEPH013, CEPH014]
  never: [placement groups of the new pool]
power-cycle: {truth: 'node2 is powered off, and its pods still show as Running.', roots: [NODE001], confidence: high, never: [although the pod is running]}
cni-binary-removed: {truth: 'node3 lacks the macvlan plugin, and the pod of osd.2 is 50 seconds old.', roots: [NET014], says: [macvlan]}
multus-oom: {truth: 'Multus on node2 is killed at its memory limit. The runtime reports Error, not OOMKilled.', roots: [NET003], confidence: medium, reason: killed-at-memory-limit}
# With ceph-csi 3.12.2 and the ceph-csi-operator 1.0.4.
healthy-with-volumes: {truth: 'Healthy, after several CSI faults. A pod writes to a CephFS volume.', roots: []}
csi-too-old: {truth: 'This ceph-csi wants adminID, which Rook no longer writes.', roots: [CSI008], says: [adminID], remedy: too old}
csi-wrong-pool: {truth: 'The StorageClass names a pool that does not exist. An earlier PVC of the same name failed for a wrong Secret.', roots: [CSI016], says: [replica-pool], never: [provisoner]}
csi-plugin-restarted: {truth: The CephFS node plugin was restarted under a FUSE mount., roots: [CSI024], confidence: high}
mgr-own-image: {truth: 'The mgr was given another image, without the label do-not-reconcile.', roots: [IMG003], confidence: high, remedy: restart the operator, never: [remove the label]}
# Upgrades: Rook 1.16.3 to 1.17.0, then Ceph 18.2.7 to 20.2.4.
upgrade-osd-stopping: {truth: 'The operator replaces osd.2. The new CSI plugin has ended a FUSE mount.', roots: [CSI024]}
upgrade-mds-replay: {truth: 'The operator has replaced an MDS, which replays its journal. The new CSI plugin has ended a FUSE mount.', roots: [CSI024]}
upgrade-mons: {truth: 'The operator replaces the mons, and its other controllers wait for that.', roots: [], degraded: true}
upgrade-osd-left-behind: {truth: 'osd.1 has the label do-not-reconcile. Ceph 20 rejects the old keys with HEALTH_ERR.', roots: [IMG001, CEPH014], never: [mons still run]}
ovs-stale-after-reboot: {truth: 'Kube-OVN 1.16.2. After a reboot of node2, ovn-controller there does not reach its bridge. Ceph did not answer in time.', roots: [OVN007, ACC005], confidence: high}
ovs-recreated: {truth: 'ovs-ovn on node2 was recreated ten minutes ago. A prepare job that waited for it has completed. Ceph did not answer in time.', roots: [ACC005], never: [cannot reach kube-ovn-cni]}
upgrade-osd-stopped-meanwhile: {truth: 'The operator stopped osd.1 after the pods were listed. The new CSI plugin has ended a FUSE mount.', roots: [CSI024]}
external-user-deleted: {truth: 'The user client.healthchecker was deleted in the external Ceph cluster.', roots: [EXT003], confidence: high}
node-mtu-inspected: {truth: 'eth1 of node2 has MTU 1400.', roots: [NET027], confidence: high, says: [eth1 on node2 has MTU 1400]}
dns-scaled-to-0-after-evictions: {truth: 'CoreDNS is scaled to 0. Evicted pods are left, one of them Completed.', roots: [NODE006], remedy: scale it back up}
upgrade-csi-image-missing: {truth: 'Rook 1.17.0 asks for a ceph-csi image that cannot be pulled. The sidecars of the provisioners crash without it.', roots: [NODE010], remedy: between the node and the registry, evidence: failed to pull}
csi-cluster-id-unknown: {truth: 'A StorageClass has the clusterID my-ceph. The CSI operator logged its usual error about WATCH_NAMESPACE at its start.', roots: [CSI009], remedy: recreate the StorageClass}
csi-attacher-permission: {truth: 'The ClusterRole of the CephFS controller lacks volumeattachments/status.', roots: [CSI011], confidence: high, remedy: add this permission to ClusterRole ceph-csi-cephfs-ctrlplugin-cr}
mon-port-taken-between-crashes: {truth: 'Another program listens on port 3300 of node2. The mon has just started for the third time.', roots: [MON011], says: [holds its port], never: [another address]}
node-out-of-service: {truth: 'node4 is dead and marked out of service, so its mon and OSD have new pods that are Pending.', roots: [NODE001], confidence: high, never: [starting]}
upgrade-version-job: {truth: 'The Ceph image was changed 20 seconds ago. The controller of the pool waits for the version job.', degraded: true, roots: [], past: [OPR004]}
upgrade-last-osd: {truth: 'The last OSD starts on Ceph 20, and the operator has yet to set require_osd_release. Ceph 20 rejects the old keys.', roots: [CEPH014], past: [CEPH001, CEPH004]}
osd-starting-after-uncordon: {truth: 'node1 was uncordoned a second ago, and the pod of osd.1 starts.', roots: [], degraded: true}
upgrade-mon-stopped-before-probe: {truth: 'The operator replaces the mons. It stopped mon.b after its log was read, and before the network was probed. Ceph 20 rejects the old keys.', roots: [CEPH014]}
kernel-firewalled: {truth: 'node4 drops what it sends to the OSDs, so its kernel mounts hang. The probe from there timed out.', roots: [CSI027], confidence: low, says: [node4], never: [not registered], remedy: test the path from node4}
kernel-firewalled-probed: {truth: 'As kernel-firewalled, and the probe from node4 has answered.', roots: [NET027], confidence: high, says: [firewall, node4]}
kernel-four-mount-errors: {truth: 'Four volumes on node4: journaling, corrupt XFS, corrupt ext4, a stale watcher. Heartbeats were slow before.', roots: [CSI011, CSI011, CSI011, CSI011, OSD009], says: [archive, journaling], never: [fsconfig]}
kernel-too-old-after-reboot: {truth: 'node4 has booted Linux 6.12, which cannot use aes256k keys. Its pods keep the phase Running.', roots: [CSI011, CSI011], says: [aes256k], never: [ms_mode, not registered, reports errors]}
node-off-and-still-ready: {truth: 'node4 lost power a minute ago, and is still Ready.', roots: [NODE001], never: [clock]}
five-consumer-faults: {truth: 'A bucket at its quota, a full PVC, a user of a missing store, an unserved bucket class, and a watcher on a deleted volume.', roots: [CEPH022, CSI024, CEPH018, OPR017, CSI020]}
osd-frozen: {truth: 'osd.0 is stopped with SIGSTOP.', roots: [NODE020], confidence: high, never: [firewall]}
pvc-before-its-filesystem: {truth: 'A PVC was tried once before its filesystem existed.', roots: [CSI010], says: [exists now]}
store-being-created: {truth: 'An object store and its OBC are a minute old. Ceph has refused pg_num_min twice, as the mgr is still creating the PGs.', roots: [], degraded: true}
osd-just-listed: {truth: 'A disk was added to the CephCluster six seconds ago, and the operator has not reconciled yet.', roots: [], past: [OSD005], degraded: true}
# Installed with Helm and Flux.
helm-rollback: {truth: 'The release was rolled back to an image that reports an older Ceph.', roots: [IMG010], confidence: high, remedy: cephImage.tag}
helm-mgr-memory: {truth: 'The values limit the mgr to 48Mi.', roots: [NODE009], confidence: high, remedy: cephClusterSpec.resources.mgr.limits.memory}
helm-image-tag: {truth: 'The values have a mistyped Ceph tag.', roots: [NODE010], remedy: roll back that change}
five-alerts: {truth: 'A pool at its quota, a failed filesystem, low full ratios, an OSD scaled to 0 and a taint on a mon. Prometheus has their alerts.', roots: [CEPH011, CEPH007, OSD008, MON006, OSD007]}
osd-frozen-behind-gateway: {truth: 'osd.2 was stopped with SIGSTOP 20 s ago. Ceph is HEALTH_OK, and uploads hang.', roots: [NODE020], confidence: high}
# Kube-OVN 1.16.2 with Multus. node4 is the virtual machine.
ovs-unschedulable:
  truth: node4 offers no ephemeral storage, so ovs-ovn and kube-ovn-cni are Pending, and the install waits.
  roots: [OVN002]
  reason: kubernetes-insufficient-ephemeral-storage
  says: [cannot be scheduled on node4]
node-booting:
  truth: node4 booted two minutes ago, and will return by itself. Its kubelet is too busy to serve logs.
  roots: []
  past: [MON002, MON004, CEPH004]
  degraded: true
osd-out-of-service:
  truth: The disk of the encrypted osd.2 died. The OSD was stopped and marked out, and node4 has a new disk, which no prepare job has seen yet. Unrelated, osd.1 was slow.
  roots: [CEPH004, OSD003, OSD004, OSD010]
  confidence: high
  says: [osd.2 is out of service]
  remedy: only if all PGs are active, purge the OSD
init-container-lost:
  truth: After a power cycle containerd has lost the exit of kube-ovn-cni's init container, so that pod cannot be deleted. ovs-ovn is new, and works. Unrelated, osd.1 was slow.
  roots: [OVN003, OSD010]
  says: [stuck in Terminating]
  remedy: FailedKillPod
  never: [is stale]
# A generated fault.
class-typo-after-operator-error:
  truth: imageFeatures of a StorageClass is misspelled, and a PVC is Pending. The operator's last error, about a bucket that works, is nine minutes old.
  roots: [CSI010]
  past: [OPR004]
  says: [layering → layerng]
restore-too-small: {truth: 'A PVC is smaller than the snapshot that it restores.', roots: [CSI010], says: [less space than its snapshot]}
placement-label-missing: {truth: 'The placement requires role=storage-node, so three Jobs have been unschedulable for 25 seconds.', roots: [NODE008], says: [storage-node]}
namespace-terminating: {truth: 'An OBC cannot be deleted, as its StorageClass was deleted first.', roots: [OPR014], says: [shop/invoices, shop-bucket]}
# Rook 1.16.3 and Ceph 18.2.7.
osd-restarted-every-minute: {truth: 'The field manager reloader restarts osd.0 every 45 seconds. It is up.', roots: [NODE016], says: [3 times, reloader]}
osd-restarted-twice: {truth: 'The same after the second restart.', roots: []}
rollout-election: {truth: 'The operator has replaced mon.a, and all three mons elect.', roots: [], degraded: true}
rollout-between-daemons: {truth: 'All daemons are up, and the operator has yet to restart the OSDs.', roots: [], degraded: true}
pdb-blocks-drain: {truth: 'node2 is drained, and a PodDisruptionBudget blocks the drain of node3.', roots: [], degraded: true}
mon-count-5: {truth: spec.mon.count went from 3 to 5 on three nodes., roots: [OPR004], says: ['spec.mon.count: 3 → 5'], remedy: roll back}
cure-blamed: {truth: 'An MDS crashed for an unknown reason, after a mistyped request of the mgr was corrected.', roots: [CEPH013], never: [was changed]}
cephconfig-cluster-network: {truth: 'spec.cephConfig.osd sets a wrong network, and the operator has not logged that edit.', roots: [OSD006], remedy: spec.cephConfig.osd}
mds-request-too-large: {truth: 'The CephFilesystem requests 48 CPUs, and Rook updates no MDS while it is down.', roots: [NODE008], says: ['requests.cpu: (unset) → 48'], never: [statusCheck]}
mds-label-after-outage: {truth: 'A label of the MDS is not valid. The filesystem was degraded minutes before. The last reconcile of the object store has failed too.', roots: [OPR004, OPR004], says: [hot storage], never: [degraded]}
reconciles-cancelled: {truth: 'A wrong placement was removed, which cancelled the reconciles that waited for their Jobs.', roots: [], degraded: true}
helm-mgr-affinity: {truth: The values require a label for the mgr that no node has., roots: [NODE008], says: [spec.placement.mgr.nodeAffinity], never: [osdMaintenanceTimeout]}
rgw-ca-bundle-missing: {truth: 'caBundleRef names a Secret that does not exist, of which Rook only warns.', roots: [OPR004], says: [corp-ca]}
only-gateway-starting: {truth: 'The only RGW pod was replaced, and the new one is not Ready yet.', roots: [], degraded: true}
mds-keyring-stale: {truth: 'The key of the MDS was rotated, and its Secret has the old one.', roots: [CEPH011], says: [different key], never: [no MDS to serve it]}
disk-throttled: {truth: 'The disk of osd.1 is slow. All OSDs have the same osd_memory_target.', roots: [NODE020], never: [osd_memory_target]}
disk-slow-before-warning: {truth: 'The disk of one OSD is throttled, and Ceph reports HEALTH_OK.', roots: [NODE020], says: [its disk is slow]}
orphaned-images: {truth: 'Images without a PV fill the quota of a pool. BlueStore still warns of an earlier slow disk.', roots: [CEPH007, OSD010], says: [no PV here names]}
# Faults from public reports, one after another on one cluster. Each has a file in tests/lab/faults.
rbd-driver-renamed: {truth: Helm values gave the RBD driver another name., roots: [CSI007], remedy: drivers.rbd.name}
bucket-owner-key-replaced: {truth: The Secret of an OBC has a revoked key., roots: [CEPH024], says: [gets 403], remedy: current key}
s3-unsigned-header: {truth: The uploader does not sign Content-Type. Rook is the development branch of 1.21., roots: [CEPH024], says: [unsigned], remedy: 20.2.5}
osd-disk-detached: {truth: The disk of osd.1 is gone. Three hosts cannot hold three replicas without it., roots: [OSD006], says: [the OSD's disk is gone], remedy: replace it once all are active}
rgw-dns-name-set: {truth: rgw_dns_name lacks the name of the Service., roots: [CEPH023], says: [rgw_dns_name is s3.example.com]}
csi-service-account-pruned: {truth: The ServiceAccount of the RBD controller was deleted., roots: [NODE013], says: [ctrlplugin-sa does not exist]}
cephfs-pvc-filled-up: {truth: A CephFS PVC is full., roots: [CSI024], says: [volume is full]}
override-names-host-subnets: {truth: public_network is the subnet of the nodes., roots: [OSD006], says: [10.77.0.0/24]}
cephfs-provisioner-old-caps: {truth: The provisioner may not write the metadata pool., roots: [CSI026], confidence: high}
rgw-saturated-by-backup: {truth: Slow uploads take all 16 request slots., roots: [CEPH023], says: [rgw_max_concurrent_requests]}
rgw-saturated-by-backup-healed: {truth: Healthy seconds after the last 503., roots: []}
namespace-enforces-baseline: {truth: 'Pod Security rejects the MDS. CEPH011 is a consequence, but is not linked.', roots: [NODE013, CEPH011], says: [baseline]}
retained-pvc-deleted: {truth: A new PVC names a Released PV., roots: [CSI010], reason: kubernetes-volume-already-bound-different-claim}
host-firewall-closes-mon-ports: {truth: 'node2 drops the mon ports. OSD010 is a consequence, but is not linked.', roots: [NET027, OSD010], says: [3300 on node2]}
bucket-provisioner-renamed: {truth: Helm values gave the bucket provisioner another name., roots: [CEPH018], says: [serves provisioner ceph.rook.io/bucket], remedy: keep the StorageClass}
mgr-keyring-outdated: {truth: The Secret of mgr.a has its old key., roots: [CEPH009], says: [different key]}
system-disk-crowds-mon: {truth: A file fills the disk of node1. The mon's log has the failed logins of the fault before., roots: [MON009], never: [mgr.a], remedy: free up space}
metadata-pool-untagged: {truth: The metadata pool has lost its tag., roots: [CSI010], says: [metadata=shared]}
block-pool-deleted-in-use: {truth: A CephBlockPool with images was deleted by mistake., roots: [OPR008], remedy: 'if it was a mistake, touch nothing'}
open-files-outgrow-mds-cache: {truth: A client has more open files than fit into the MDS cache., roots: [CEPH001], says: [many files open]}
mgr-affinity-matches-no-node: {truth: Helm values require a label that no node has., roots: [NODE008], says: [spec.placement.mgr.nodeAffinity]}
class-secret-user-prefixed: {truth: The userID in a Secret has the prefix "client."., roots: [CSI010], says: [team-ceph]}
obc-max-objects: {truth: A bucket has reached maxObjects., roots: [CEPH022], says: [maxObjects 10]}
gateway-port-changed: {truth: 'The gateway moved to port 8000, and its client uses 80.', roots: [CEPH023], says: [uploader, 'spec.gateway.port: 80 → 8000']}
gateway-port-changed-healed: {truth: 'Seconds after the port was set back. S3 works, and the operator still reconciles that edit.', roots: [], degraded: true}
gateway-port-in-old-pod: {truth: 'The operator was restarted after a change of the port, but not the client.', roots: [CEPH023], says: [uploader, port 8000], remedy: BUCKET_PORT}
advertised-host-mistyped: {truth: 'A first advertiseEndpoint, whose name does not exist, restarted the gateway a minute ago.', roots: [CEPH023], says: [s3-typo2, does not resolve], remedy: advertiseEndpoint}
advertised-host-in-old-obc: {truth: 'advertiseEndpoint has a new name, the old one is gone, and the OBC still has it.', roots: [CEPH023], says: ['s3-old.rook-ceph.svc:80', does not resolve], remedy: restart the operator}
advertised-host-in-old-pod: {truth: 'The operator was restarted after a change of advertiseEndpoint, but not the client.', roots: [CEPH023], says: [uploader, s3-new], remedy: BUCKET_HOST}
client-profile-removed: {truth: The ClientProfile was deleted. That of a subvolume group is left., roots: [CSI009], says: [ClientProfile rook-ceph does not exist], remedy: Keep the StorageClass}
worn-disk-slows-writes: {truth: The disk of osd.2 takes two writes a second., roots: [NODE020], says: [its disk is slow]}
finished-job-holds-claim: {truth: The pod of a finished Job keeps a deleted PVC., roots: [CSI020], says: [finished pods, export]}
object-user-in-app-namespace: {truth: A user in an application's namespace has no clusterNamespace., roots: [OPR017], remedy: clusterNamespace}
cephfs-class-with-discard: {truth: CephFS refuses the mount option discard., roots: [CSI011], reason: setting-rejected, says: [mountOptions], evidence: discard}
restored-volume-has-no-data: {truth: A restored PV names a subvolume that was deleted., roots: [CSI011], reason: volume-missing, evidence: does not exist}
rolling-update-on-rwo-volume: {truth: The old pod keeps the volume until the new one is Ready., roots: [CSI012], remedy: Recreate}
driver-without-snapshotter: {truth: The Driver has snapshotPolicy none., roots: [CSI017], remedy: snapshotPolicy}
second-claim-takes-the-bucket: {truth: A second OBC has taken the bucket., roots: [CEPH020], says: [staging], remedy: link the bucket back}
node-with-gateway-cut-off: {truth: 'node1 forwards nothing. It runs a mon, an OSD, the MDS and the gateway.', roots: [NET027], says: [node1]}
mon-on-slow-disk: {truth: The disk of mon.b takes one write a second., roots: [NODE020], says: [mon.b on node1 is slow]}
ip-forwarding-disabled: {truth: 'node2 does not forward. CEPH023 is a consequence, but is not linked.', roots: [NET027, CEPH023], reason: ip-forwarding-disabled}
storageclass-names-missing-filesystem: {truth: A StorageClass names a filesystem that does not exist., roots: [CSI016], says: [filesystem cephfs, does not exist]}
old-crash-report-not-archived: {truth: An OSD crashed once three hours ago., roots: [], past: [CEPH013]}
csi-controller-service-account-missing: {truth: The ServiceAccount of the RBD controller plugin is gone., roots: [NODE013], reason: service-account-deleted}
csi-secret-encoded-twice: {truth: 'The user and key in a Secret are encoded twice. Secrets are not read, so the cause is not named.', roots: [CSI010], never: [does not exist], evidence: 'ret=-2'}
mon-host-disk-low: {truth: A file fills the disk of node2., roots: [MON009], remedy: node2}
mgr-placement-requires-absent-label: {truth: Helm values require a label that no node has., roots: [NODE008], says: [storage-role]}
old-pv-lacks-expand-secret: {truth: The PV has no controllerExpandSecretRef., roots: [CSI020], remedy: controllerExpandSecretRef}
legacy-crush-tunables: {truth: The CRUSH map has the firefly tunables., roots: [CEPH001], says: [legacy tunables]}
operator-memory-limit-too-low: {truth: Helm values give the operator 32Mi., roots: [NODE009], says: [512Mi → 32Mi]}
rgw-dns-name-mismatch: {truth: rgw_dns_name is the short name of the Service., roots: [CEPH023], says: [rgw_dns_name is rook-ceph-rgw-store]}
mgr-module-bound-to-old-address: {truth: The prometheus module is bound to an old pod address., roots: [CEPH010], says: [mgr/prometheus/server_addr is 10.244.1.251]}
mgr-memory-limit-too-low: {truth: Helm values give the mgr 80Mi., roots: [NODE009], says: [1Gi → 80Mi]}
storageclass-wrong-cluster-id: {truth: A StorageClass has the clusterID default., roots: [CSI009], says: [clusterID default], evidence: default}
standby-mds-wanted-but-none: {truth: 'Ceph wants a standby MDS, and activeStandby is false. That is only a note.', roots: []}
more-mons-than-nodes: {truth: Helm values ask for five mons on three nodes., roots: [OPR004], says: [spec.mon.count is 5]}
pvc-without-class-and-no-default: {truth: 'A PVC names no StorageClass, and none is the default.', roots: [CSI010], says: [none is the default]}
mds-memory-limit-too-low: {truth: 'The MDS has a limit of 12Mi. The runtime reports no OOMKilled.', roots: [NODE009], says: [12Mi]}
csi-sidecar-registry-unreachable: {truth: Helm values name a mirror that does not resolve., roots: [NODE010], says: [mirror.lab.invalid]}
more-replicas-than-hosts: {truth: A pool has four replicas on three hosts., roots: [CEPH006], says: [needs 4 replicas]}
operator-crd-missing: {truth: 'A CRD is gone. The operator has just exited, and its pod does not show that yet.', roots: [OPR012], says: [cephfilesystemmirrors.ceph.rook.io], remedy: apply the CRDs for v1.20.6, lacks_data: true}
osd-up-but-left-out: {truth: osd.2 was marked out., roots: [OSD013], remedy: mark it in}
firewall-cuts-off-mon: {truth: 'node3 drops the mon ports. Its OSD was marked out and in before, and the history lacks the second change.', roots: [NET027, OSD010], never: [reweight], remedy: allow TCP 3300}
vm-stale-kernel-cephfs-mount: {truth: The MDS has evicted the kernel client of node4., roots: [CSI024], says: [blocklisted the client on node4], never: [fsGroup]}
vm-debug-mount-option: {truth: 'The kernel rejects the mount option debug. Its log also has an eviction that is over.', roots: [CSI011], reason: csi-mount-args-ceph-debug}
osd-init-killed-for-memory: {truth: 'The OSDs are limited to 12Mi. The kernel kills ceph-volume, and the script around it finds no disk.', roots: [NODE009], confidence: high, says: [12Mi], never: [no disk of its node]}
driver-priority-class-missing: {truth: 'Helm values give the RBD controller a PriorityClass that does not exist.', roots: [NODE013], says: [storage-critical], never: [priorityClassNames]}
phantom-osd: {truth: 'The id of osd.3 was allocated, and the OSD never created.', roots: [OSD005], confidence: high, says: [osd.3 has never been up], remedy: purge osd.3}
min-size-blocks-osd-rollout: {truth: 'A pool has min_size 3 and size 3, so no OSD is ok to stop.', roots: [IMG004], confidence: high, says: [min_size, store.rgw.buckets.non-ec]}
mon-table-files-fail-checksum: {truth: The .sst files of mon.b are damaged., roots: [MON004], says: [store], remedy: give mon.b a new store}
bucket-fills-the-osds: {truth: A bucket has filled all OSDs to 96 %., roots: [OSD008], confidence: high, says: [store.rgw.buckets.data]}
leftover-key-blocks-new-osd: {truth: 'The key of a removed osd.3 is left, so the new disk of node1 gets no id.', roots: [OSD002], confidence: high, says: [key of the removed osd.3], never: [lvs]}
reused-disk-has-lvm-label: {truth: The new disk of node3 has the label of an LVM physical volume., roots: [OSD003], confidence: high, says: [loop132, LVM2_member]}
vm-encrypted-osd-disk-swapped: {truth: The disk of an encrypted OSD was swapped for an empty one., roots: [OSD006], says: [the OSD's disk is gone], lacks_data: true}
taint-keeps-two-mons-off: {truth: 'One taint on two nodes keeps their mons off, so there is no quorum. Ceph still warned of the heartbeats of a removed OSD.', roots: [MON006], confidence: high, says: [dedicated=storage], lacks_data: true}
taint-evicts-a-node: {truth: A NoExecute taint has evicted every daemon of node3., roots: [NODE008], confidence: high, says: [dedicated=gpu]}
noup-left-on-a-host: {truth: 'noup is set on node2, so its OSD cannot boot again.', roots: [OSD011], says: [noup is set on node2]}
bootstrap-osd-has-other-caps: {truth: 'client.bootstrap-osd has read-only caps, so the new disk of node1 gets no id.', roots: [OSD002], says: [caps of client.bootstrap-osd differ], never: [no quorum], lacks_data: true}
device-class-set-twice: {truth: 'A label and the spec both set the device class of node3, so osd.2 is not updated.', roots: [OPR004], says: [set twice]}
rocksdb-option-misspelled: {truth: An option in bluestore_rocksdb_options_annex of osd.1 is misspelled. Its disk is healthy., roots: [OSD006], says: [max_backgroud_jobs], never: [disk fails]}
device-id-absent: {truth: 'A device of node1 is named by an ID that does not exist. The log still has the error about a node that has left the spec.', roots: [OSD005], says: [node1 has 1 of 2], never: [no Kubernetes node has that value]}
cordoned-node-has-another-hostname: {truth: 'node3, whose hostname label is host-3, was cordoned two minutes ago, and its mon waits. The operator has a namespace of its own.', roots: [], degraded: true}
mon-backend-marker-wrong: {truth: The file kv_backend of mon.c says leveldb., roots: [MON004]}
gateway-certificate-without-key: {truth: 'The certificate of the gateway has no private key. Its pod is 35 seconds old.', roots: [], degraded: true}
object-name-limit-lowered:
  truth: osd_max_object_name_len is 256, so uploads with long keys get 500. An edit of rook-config-override just before is unrelated.
  roots: [CEPH024]
  never: [probably because ConfigMap]
drivers-chart-not-installed: {truth: 'The chart ceph-csi-drivers is not installed, so the controller plugins have no ServiceAccounts.', roots: [NODE013], remedy: ceph-csi-drivers}
small-osd-full: {truth: 'The only OSD of node3 has a quarter of the size of the others, and their weight. It is full.', roots: [OSD008], says: [host node3 must hold a whole replica], remedy: add capacity to host node3}
cleanup-confirmed-without-mgr: {truth: 'cleanupPolicy.confirmation is set, and the Deployment of the mgr is deleted.', roots: [OPR006]}
install-before-first-mon: {truth: 'A first install, before the operator has created the Secret rook-ceph-mon.', roots: [], degraded: true}
no-node-selected: {truth: 'A new cluster has useAllNodes false and lists no node, so it has no OSDs.', roots: [OSD004], confidence: high, says: [useAllNodes], lacks_data: true}
operator-requests-too-much-cpu: {truth: The operator requests 500 CPUs in place of 10m. A PV has the mounter fuse., roots: [NODE008], says: ['500'], remedy: to 10m}
operator-image-missing-beside-fuse: {truth: The operator's new image does not exist. A PV has the mounter fuse., roots: [NODE010], says: [v1.20.66], lacks_data: true}
operator-image-missing-again: {truth: 'Helm has set an image that does not exist for the second time, which reuses its ReplicaSet.', roots: [NODE010], says: [v1.20.66], lacks_data: true}
mds-sent-to-tainted-node-again: {truth: 'The MDS is bound to a tainted node for the second time, and the operator''s log is gone.', roots: [NODE008], says: [dedicated-mds], remedy: toleration}
helm-release-failed: {truth: The last helm upgrade of rook-ceph-cluster was rejected by the CRD., roots: [IMG008], confidence: high, says: [rook-ceph-cluster, failed]}
operator-without-cluster-dns: {truth: 'The operator is on the host network with dnsPolicy ClusterFirst. The capture has a timeout, and does not show that it was the resolver''s.', roots: [CEPH023]}
orphan-image-keeps-pool: {truth: The image leftover has no PV and keeps the deleted pool old., roots: [OPR008], says: [leftover]}
provisioner-port-blocked: {truth: 'A firewall rule drops port 3300 for the CephFS provisioner, and a PVC is Pending.', roots: [NET027], confidence: high, says: [provisioner, '3300'], never: [pool init]}
subvolume-removed: {truth: The subvolume of the PVC new was removed., roots: [CSI029], confidence: high, says: [default/new]}
gateway-back-after-drain: {truth: 'Healthy. A quarter of an hour ago, during a rolling restart, the operator could not connect to the gateway.', roots: [], past: [OPR004]}
operator-cannot-reach-gateway: {truth: "A firewall rule in the operator's pod drops its connections to the gateway, and an OBC is Pending. Clients work.", roots: [CEPH023], confidence: high, says: [the operator on node1]}
osd-pod-cannot-reach-mons: {truth: 'A firewall rule in the pod of osd.1 drops port 3300, and the OSD is down.', roots: [NET027], confidence: high, says: [pod of osd.1, '3300']}
mon-pod-cannot-reach-peers: {truth: 'A firewall rule in the pod of mon.b rejects its connections to the other mons.', roots: [NET027], confidence: high, says: [pod of mon.b]}
snapshots-removed: {truth: 'The image of the snapshot block-a is in the trash. block-b and files-a were removed in Ceph.', roots: [CSI030, CSI030, CSI030], confidence: high, says: [default/block-a, trash]}
attach-fails-after-node-authorizer-race: {truth: 'After a drain the kubelet was once denied the PVC of a new pod. The attach then failed, as the CephFS controller did not answer, and succeeded 53 seconds before the capture. The pod still waits. No role is missing.', roots: [], degraded: true, never: [lacks a permission, apply the roles, Restore the roles]}
pool-size-refused: {truth: The new CephBlockPool single has size 1 and requireSafeReplicaSize., roots: [OPR004], confidence: medium, says: [requireSafeReplicaSize]}
subvolume-removed-snapshots-retained: {truth: The subvolume of the PVC new was removed with --retain-snapshots., roots: [CSI029], confidence: high, says: [default/new], remedy: VolumeSnapshots}
node-cannot-reach-mds: {truth: 'A firewall rule of node3 drops its connections to the only MDS, and a pod there cannot mount.', roots: [NET027], confidence: medium, says: [from node3]}
drain-evicts-the-only-mds: {truth: 'A drain of node1 has just moved the only MDS, which is taking its rank again. One inspection timed out.', roots: [], degraded: true}
drain-waits-for-its-budgets: {truth: 'The drain of node2 began 18 seconds ago, and waits for the daemons of the node before it.', roots: [], degraded: true}
attacher-waits-for-its-lease: {truth: 'After a drain the new CephFS controller waits for the Lease of the old one, and so a pod for its attachment. Both went on by themselves.', roots: [], degraded: true}
external-osd-ports-blocked: {truth: 'The host of an external Ceph drops the ports of its OSDs, and the PVC new is Pending.', roots: [NET027], confidence: high, says: [cannot connect to osd]}
node-plugin-restarts-after-a-boot: {truth: 'node1 booted eleven seconds ago, and its pods are starting.', roots: [], degraded: true}
csi-registrars-share-port: {truth: The OperatorConfig gives the registrars of both drivers the port 9809., roots: [CSI005], confidence: high, says: ['9809', OperatorConfig]}
whereabouts-range-leaked: {truth: Pods that are gone hold every free address of public-net., roots: [NET015], confidence: high, says: [public-net]}
nad-mtu-above-master: {truth: 'cluster-net has mtu 9000, and eth1 has 1500 on every node.', roots: [NET021], confidence: high, says: [cluster-net, '9000']}
host-shim-lost: {truth: The interface public-shim of node3 was deleted., roots: [NET027], confidence: high, says: [public-shim, node3]}
kube-ovn-subnet-full: {truth: 'The Job analytics/nightly holds all addresses of the Subnet backend, so the mgr gets none. Some inspections timed out.', roots: [OVN008], says: [backend, analytics/nightly], lacks_data: true}
ovn-master-label-moved: {truth: The label kube-ovn/role=master was moved from node1 to node2., roots: [OVN016], confidence: high, says: [kube-ovn/role, node1]}
whereabouts-duplicate-address: {truth: 'The record of osd.0 was removed, and whereabouts gave its address in cluster-net to osd.1.', roots: [NET024], confidence: high, says: [192.168.30.1]}
multus-memory: {truth: 'The memory limit of kube-multus-ds was set to 4Mi, in which runc cannot start it. Its log is empty.', roots: [NODE009], says: [4Mi], lacks_data: true}
subnet-all-excluded: {truth: 'excludeIps of infra-pods, the Subnet of rook-ceph, covers its whole range.', roots: [OVN008], says: [infra-pods, excludeIps]}
subnet-name-mistyped: {truth: 'The pods of the Deployment reports request the Subnet ovn-defualt.', roots: [OVN018], confidence: high, says: [ovn-defualt]}
tunnel-address-lost: {truth: 'br-phy of node2, where its tunnels end, has lost its address. A mon there does not answer.', roots: [NET027], confidence: high, says: [br-phy, node2], lacks_data: true}
multus-account-deleted: {truth: 'The ServiceAccount of Multus was deleted, and then its pods.', roots: [NODE013], confidence: high, says: [kube-system/multus]}
mounted-volume-osds-blocked: {truth: 'A firewall rule of node1 drops its connections to the OSDs. ceph-fuse buffers the writes, and answers statfs.', roots: [NET027], confidence: high, says: [from node1]}
# From the blind run, with ceph-csi 3.17.0.
rgw-cert-wrong-name: {truth: The certificate of the object store lacks the name of its Service., roots: [CEPH019], says: [TLS fails for object store store, lacks the name]}
osd-leaves-custom-root:
  truth: The CRUSH buckets were renamed, and osd.1 has restarted into the root default. All PGs are clean and remapped, and Ceph is HEALTH_OK.
  roots: [CEPH006]
  confidence: high
  says: [osd.1 is in CRUSH root default, takes root dc1]
  remedy: move host node2 into root dc1
claim-listed-twice: {truth: Two volumes of a pod name one PVC., roots: [CSI011], confidence: high, says: [data and config name the same PVC files]}
mon-store-of-old-cluster: {truth: mon.c has the store of another cluster., roots: [MON005], confidence: high, remedy: move that data aside, never: [talks to this one]}
namespace-names-gone-subnet: {truth: The namespace rook-ceph lists a Subnet that does not exist., roots: [OVN018], confidence: high, says: [Subnet net-b]}
ipam-subnet-provider-suffix: {truth: 'The provider of Subnet backup has the suffix .ovn, unlike that in the new NAD.', roots: [OVN015], says: [backup specifies backup.default.ovn]}
vpn-table-takes-public-network:
  truth: Table 52 of node2 diverts the public network; the capture has only the main table. The NAD public-net has lost its last newline.
  roots: [NET027]
  says: [node2]
  never: [was changed, roll back]
northd-not-working: {truth: ovn-northd is paused. Both databases have their leader., roots: [OVN001], remedy: resume it, never: [restore]}
attached-late-and-mount-fails:
  truth: The attacher was late, and has since attached the volume. The image tags are not what runs. ceph-csi 3.12.2 passes ceph-fuse the option nonempty, which it refuses. csi-provisioner ignores its flag Topology=false, and no node reports a topology.
  roots: [CSI011, CSI010]
  says: [passes ceph-fuse an option]
  never: [no csi-attacher]
