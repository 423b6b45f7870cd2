product: rook
messages:
- says: 'timeout waiting for no standbys'
  lasts: true
  means: 'the operator waits until Ceph has no standby MDS at all before it upgrades this filesystem, and standbys of other filesystems stay'
  cure: 'Scale the Deployments of the standby MDS of the other filesystems to 0 until this one is upgraded, then back to 1 (the operator does that, too). Rook 1.15 and later count only the standbys of the filesystem itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status', 'kubectl -n {ns} get deployments -l app=rook-ceph-mds']
  seen: 'failed to create filesystem "media": failed to stop mdses: timeout waiting for no standbys: timed out waiting for the condition'
  source: https://github.com/rook/rook/issues/14945
- says: 'InvalidLocationConstraint'
  lasts: true
  means: 'the StorageClass of the bucket asks for a region that the object store does not have'
  cure: 'Make the StorageClass again without the parameter region, or with the name of the zone group of the store (us-east-1 also stands for the default). Then make the waiting ObjectBucketClaims again.'
  run: ['kubectl get storageclass -o custom-columns=NAME:.metadata.name,REGION:.parameters.region']
  seen: 'error provisioning bucket: error creating bucket "x": InvalidLocationConstraint: The specified location-constraint is not valid'
  source: https://github.com/rook/rook/issues/9486
- says: 'Device {device} already exists'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the encrypted disk of this OSD was opened before and not closed: {device} is still there on the node, so it cannot be opened again'
  cure: 'Close the old mapping {device} on {node}, then delete the failed job and restart the operator. Rebooting the node closes it, too, and Rook 1.10.7 and later do it themselves. The data is whole: purge and wipe nothing.'
  run: ['dmsetup remove {device}  # on {node}, after dmsetup info says that nobody has it open']
  seen: 'exec: Command "cryptsetup" output: "Device set1-data-2mv4hd-block-dmcrypt already exists.\nCommand failed with code -5 (device already exists or device is busy)."'
  source: https://github.com/rook/rook/pull/11387
- says: 'results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap'
  weak: true
  means: the pod of the Job rook-ceph-detect-version never ran to its end within 15 minutes, so Rook does not know the Ceph release of the image
  cure: 'See why that pod does not run. Image not pulled: correct spec.cephVersion.image of the CephCluster. Pending: correct spec.placement.mon, which this Job uses too. Stuck in ContainerCreating: repair the pod network of its node. The operator then tries again by itself.'
  run: ['kubectl -n {ns} describe pod -l app=rook-ceph-detect-version']
  seen: 'failed the ceph version check: failed to complete ceph version job: failed to run CmdReporter rook-ceph-detect-version successfully. failed waiting for results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- says: 'failed to delete existing results ConfigMap {map}.'
  means: the garbage collector of Kubernetes does not delete the ConfigMap {map} of an earlier job, and the next job must wait for that
  cure: 'Repair the garbage collector: the log of kube-controller-manager names the CRD whose conversion webhook does not answer; bring that webhook back, or delete the CRD if nobody needs it. To go on at once, remove the finalizers of the ConfigMap {map}; that helps only once.'
  run: ['kubectl -n {ns} get configmap {map} -o yaml', 'kubectl -n kube-system logs -l component=kube-controller-manager --tail=50']
  seen: 'failed to complete ceph version job: failed to run CmdReporter ceph-file-controller-detect-version successfully. failed to delete existing results ConfigMap ceph-file-controller-detect-version. gave up waiting after 20 retries'
  source: https://github.com/rook/rook/issues/11150
- says: 'failed to complete ceph version job'
  weak: true
  means: the Job rook-ceph-detect-version, which asks the Ceph image for its release, did not finish
  cure: 'Look at the pod of that Job: it cannot be scheduled, cannot pull spec.cephVersion.image, or gets no network. Repair that; the operator starts the Job again.'
  run: ['kubectl -n {ns} describe pod -l app=rook-ceph-detect-version']
  seen: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed the ceph version check: failed to complete ceph version job: context canceled'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- says: 'ceph version job returned failure with retcode'
  means: the image in spec.cephVersion.image started, but "ceph --version" fails in it, so it is no Ceph image or one for another processor type
  cure: Set spec.cephVersion.image of the CephCluster to an official quay.io/ceph/ceph image that exists for the processor type of the nodes.
  run: ['kubectl -n {ns} get cephcluster -o jsonpath=''{.items[*].spec.cephVersion.image}''']
  seen: 'failed the ceph version check: ceph version job returned failure with retcode 127. stdout: . stderr: ceph: command not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- says: 'the version does not meet the minimum version "{min} {name}"'
  means: the Ceph image of the CephCluster is older than this release of Rook accepts
  cure: 'Set spec.cephVersion.image to a Ceph release of at least {min}. If the running daemons are older, first go back to the former Rook release, upgrade Ceph there, then upgrade Rook. Rook 1.13 to 1.15 needs Ceph 17.2, 1.16 to 1.18 needs 18.2, 1.19 and later needs 19.2.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion.image} {.status.version.version}''']
  seen: 'failed the ceph version check: the version does not meet the minimum version "19.2.0-0 squid"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/version/version.go
- says: 'allowUnsupported must be set to true to run with this version "{version} {name}"'
  means: the Ceph image is of a major release that this Rook release does not support yet
  cure: 'Upgrade the Rook operator first: Ceph 19 needs Rook 1.15 or later, Ceph 20 needs Rook 1.18.8 or later. Or set spec.cephVersion.image back to a supported release, if no daemon runs the new one yet. Use allowUnsupported only on test clusters.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'failed the ceph version check: allowUnsupported must be set to true to run with this version "19.2.1-0 squid"'
  source: https://github.com/rook/rook/issues/15630
- says: 'is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks'
  means: Ceph reports HEALTH_ERR or does not answer, and Rook starts no upgrade of Ceph in that state
  cure: Repair what "ceph health detail" names; HEALTH_WARN is good enough. Then the upgrade starts by itself. Set spec.skipUpgradeChecks to true only if the error has nothing to do with mons, OSDs or placement groups, and set it back afterwards.
  run: ['# only if the error has nothing to do with mons, OSDs or placement groups: kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', '# after the upgrade: kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.status.ceph.details}''']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'is lower than the running cluster version {running} {name}, downgrading is not supported'
  means: spec.cephVersion.image names an older Ceph release than the one that runs, and Ceph cannot go back to an older major release
  cure: Set spec.cephVersion.image of the CephCluster back to the release that runs at once, since Rook only warns and goes on to start the old one. Look for a chart, GitOps or image-update tool that wrote the old tag.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.status.ceph.versions.overall}''']
  seen: 'image spec version 18.2.4-0 reef is lower than the running cluster version 19.2.1-0 squid, downgrading is not supported'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'waiting for ceph monitors upgrade to finish. current version:'
  means: mons still run the old Ceph release, and filesystems, object stores and mirrors are upgraded only after the mons
  cure: Wait while the mons are being replaced. If it lasts more than half an hour, see which mon deployment still has the old image and why its pod does not become ready; the other controllers go on by themselves.
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-mon -o custom-columns=NAME:.metadata.name,IMAGE:.spec.template.spec.containers[0].image,READY:.status.readyReplicas']
  seen: 'waiting for ceph monitors upgrade to finish. current version: 18.2.4-0 reef. expected version: 19.2.1-0 squid. will reconcile again in 1m0s'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- says: 'waiting for ceph monitors upgrade to finish.'
  if: ['Ceph health.checks.MON_DOWN']
  means: 'a monitor is down, so the operator does not go on with the upgrade of the others'
  cure: 'Bring the missing monitor back first: see why its pod does not run, or uncordon its node. The upgrade then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'waiting for ceph monitors upgrade to finish. current version: 18.2.4-0 reef. expected version: 19.2.1-0 squid. will reconcile again in 1m0s'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go'
- says: 'attempt to determine ceph version for the current cluster image timed out'
  means: the CephCluster has not yet recorded the release of its current image, because its version job has not finished
  cure: Look at the status message of the CephCluster and at the Job rook-ceph-detect-version, and repair what stops them; this controller goes on by itself afterwards.
  run: ['kubectl -n {ns} get job,pod -l app=rook-ceph-detect-version']
  seen: 'ceph version not found for image "quay.io/ceph/ceph:v19.2.1" used by cluster "rook-ceph" in namespace "rook-ceph". attempt to determine ceph version for the current cluster image timed out'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- says: 'upgrade orchestration completed but somehow we still have more than one Ceph version running'
  means: the upgrade ended, but some daemons still run the former Ceph release
  cure: Remove the label ceph.rook.io/do-not-reconcile from the deployments that still have the old image, or repair their pods, then restart the operator.
  run: ['kubectl -n {ns} get deploy -l rook_cluster={ns} -L ceph-version,ceph.rook.io/do-not-reconcile']
  seen: 'upgrade orchestration completed but somehow we still have more than one Ceph version running. map[ceph version 18.2.4 (abc) reef (stable):1 ceph version 19.2.1 (def) squid (stable):9]:'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
# Mons: placement, quorum, failover
- says: 'cannot start {count} mons on {nodes} node(s) when allowMultiplePerNode is false'
  means: spec.mon.count is {count}, but the Kubernetes cluster has only {nodes} nodes, and each mon needs its own node
  cure: 'Bring missing nodes back or add some. For a new cluster on one or two nodes set spec.mon.count of the CephCluster to 1. Set spec.mon.allowMultiplePerNode to true only for tests: losing that node then loses the quorum.'
  run: ['kubectl get nodes']
  seen: 'failed to perform validation before cluster creation: cannot start 3 mons on 1 node(s) when allowMultiplePerNode is false'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'monitors on the same host with host networking and allowMultiplePerNode is'
  means: spec.mon.allowMultiplePerNode is true together with host networking, and two mons of one node would need the same port
  cure: Set spec.mon.allowMultiplePerNode of the CephCluster to false and provide a node for each mon, or set spec.mon.count to 1.
  seen: 'refusing to deploy 3 monitors on the same host with host networking and allowMultiplePerNode is true. only one monitor per node is allowed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to schedule canary pod(s)'
  means: no node accepts the trial pod of a new mon within 150 seconds, because of taints, node selectors, anti-affinity, lack of memory or an unbound volume
  cure: Add the missing toleration or node label in spec.placement.mon of the CephCluster, lower spec.resources.mon, or provide one more free node; the event FailedScheduling of the pod rook-ceph-mon-*-canary says which. The operator tries again by itself.
  run: ['kubectl -n {ns} get events --field-selector reason=FailedScheduling', 'kubectl -n {ns} get pod -l mon_canary=true -o wide']
  seen: 'failed to schedule monitor: failed to schedule canary pod(s)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to place new mon on a node: failed to schedule mons'
  weak: true
  means: 'no node can take a new mon instead of the one that is lost: each node has one already, or spec.placement.mon forbids the rest'
  cure: 'Bring the node of the lost mon back, or add a node that spec.placement.mon of the CephCluster allows and its taints let in. The operator then replaces the mon by itself; until then no further mon may fail.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide', 'kubectl get nodes']
  seen: 'op-mon: failed to failover mon "a". failed to place new mon on a node: failed to schedule mons'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'configuring pool size as 1 is disabled by default'
  means: the pool shall keep a single copy, which Ceph forbids unless it is told that this is meant
  cure: 'Set replicated.size of the pool to 3. Only for a test cluster whose data may be lost set replicated.requireSafeReplicaSize to false instead.'
  run: ['kubectl -n {ns} get cephblockpools,cephfilesystems,cephobjectstores -o yaml']
  seen: 'Error EPERM: configuring pool size as 1 is disabled by default.'
  source: https://github.com/ceph/ceph/blob/main/src/mon/OSDMonitor.cc
- says: 'failed to assign pods to mons: failed to schedule mons'
  weak: true
  means: 'there are not enough nodes for the mons: each needs one of its own that has no taint against it'
  cure: 'Add a node, or tolerate the taint of a free one in spec.placement.mon of the CephCluster. For a test set spec.mon.count: 1 or spec.mon.allowMultiplePerNode: true.'
  run: ['kubectl -n {ns} get pod -l mon_canary=true -o wide', 'kubectl get nodes']
  seen: 'failed to start ceph monitors: failed to assign pods to mons: failed to schedule mons'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'A zone is not available to assign a new mon'
  means: every zone in spec.mon.zones or spec.mon.stretchCluster.zones already has its mons, so the new mon finds no zone
  cure: Bring back the zone that is down, or add a zone to the CephCluster; give its nodes the label named in failureDomainLabel.
  run: ['kubectl get nodes -L topology.kubernetes.io/zone']
  seen: 'failed to start new mon: zone not available: A zone is not available to assign a new mon'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to check mon quorum {mon}: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  means: 'mon {mon} alone forms no quorum within five minutes: in a new cluster it has mostly found the data of a former one below dataDirHostPath, else the operator cannot reach it'
  cure: 'Remove the old mon folders from dataDirHostPath (/var/lib/rook) on every node by moving them aside, if this cluster never worked, the former one is given up, and the log of init-mon-fs says "already exists"; then delete the mon pod. Otherwise open ports 3300 and 6789 from the operator to the mon.'
  run: ['# only if this cluster never worked and the former one is given up, on the monitor''s node, below dataDirHostPath: mv -n mon-{mon} mon-{mon}.former', 'kubectl -n {ns} logs deploy/rook-ceph-mon-{mon} -c init-mon-fs', 'kubectl -n {ns} get svc -l app=rook-ceph-mon']
  seen: 'failed to start ceph monitors: failed to start mon pods: failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/issues/6922
- says: 'already exists and is not empty: monitor may already exist'
  weak: true
  means: the folder of this mon holds a store already; that is usual after a restart, and in a new cluster it is left over from a former one
  cure: 'Remove the old mon folders from dataDirHostPath (/var/lib/rook) on every node by moving them aside, if this cluster never worked and the former one is given up; then delete the mon pod. If the data is still wanted, restore the Secret rook-ceph-mon of that time.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o jsonpath=''{.data.fsid}'' | base64 -d']
  seen: 'debug -1 ''/var/lib/ceph/mon/ceph-a'' already exists and is not empty: monitor may already exist'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_mon.cc
- says: 'failed to check mon quorum {...}: exceeded max retry count waiting for monitors to reach quorum'
  means: the mon pods run, but the operator sees no quorum of them within five minutes
  cure: 'Open ports 3300 and 6789 from the operator to the mons in pod network, NetworkPolicy and firewall: "curl <address of the mon>:3300" from its pod must print "ceph v2". If it does, correct the addresses in ConfigMap rook-ceph-mon-endpoints to those of the mon Services.'
  run: ['kubectl -n {ns} get svc -l app=rook-ceph-mon', 'kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o jsonpath=''{.data.data}''']
  seen: 'failed to start mon pods: failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'The keyring does not match the existing keyring in'
  means: the node still has the mon data of a former cluster under dataDirHostPath, with the keys of that cluster
  cure: 'Prove first that the former cluster is given up: its fsid in the Secret rook-ceph-mon is gone and no OSD disk of it is still needed. Then move the mon folders below dataDirHostPath away on each node and let the mon pods restart. If the data is still wanted, restore the former Secret rook-ceph-mon instead.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o jsonpath=''{.data.fsid}'' | base64 -d']
  seen: 'The keyring does not match the existing keyring in /var/lib/rook/mon-a/data/keyring. You may need to delete the contents of dataDirHostPath on the host from a previous deployment.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'mon "{mon}" not found in quorum, waiting for timeout'
  weak: true
  means: mon {mon} has left the quorum, and Rook waits 10 minutes for it before it makes another one
  cure: Bring back the pod of mon {mon} or its node; a mon that returns in time keeps its data. Otherwise Rook replaces it by itself, if a free node is there.
  run: ['kubectl -n {ns} get pod -l mon={mon} -o wide']
  seen: 'W | op-mon: mon "c" not found in quorum, waiting for timeout (599 seconds left) before failover'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'mon "{mon}" not found in quorum, waiting for'
  weak: true
  if: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout']
  means: 'mon {mon} has left the quorum, and Rook waits {value} for it before it makes another one, as spec.healthCheck.daemonHealth.mon.timeout says'
  cure: 'Bring back the pod of mon {mon} or its node; a mon that returns in time keeps its data. Otherwise Rook replaces it by itself, if a free node is there.'
  run: ['kubectl -n {ns} get pod -l mon={mon} -o wide']
  seen: 'W | op-mon: mon "c" not found in quorum, waiting for timeout (599 seconds left) before failover'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go'
- says: 'mon "{mon}" NOT found in quorum and timeout exceeded, mon will be failed over'
  means: mon {mon} was out of the quorum for longer than the time limit, so Rook now puts a new mon in its place
  cure: 'Let the replacement finish. If it repeats, see why the pod of the new mon does not start or join: too few schedulable nodes, or blocked ports 3300 and 6789 between the nodes.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon -o wide']
  seen: 'W | op-mon: mon "c" NOT found in quorum and timeout exceeded, mon will be failed over'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'mon "{mon}" NOT found in quorum after timeout. Mon pod is not scheduled'
  means: the pod of mon {mon} is Pending, mostly because its node is drained, cordoned or gone, and Rook waits once more before it replaces the mon
  cure: Uncordon or repair the node of mon {mon}. If the node will not return, wait for the replacement or delete the Node object, which lets Rook replace the mon at once from 1.18 on.
  run: ['kubectl -n {ns} describe pod -l mon={mon}', 'kubectl get nodes']
  seen: 'mon "b" NOT found in quorum after timeout. Mon pod is not scheduled. Retrying with a timeout of 600.00 seconds before failover'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'mon "{mon}" NOT found in quorum and health timeout is 0, mon will never fail over'
  means: the time limit for lost mons is set to 0, which turns off their replacement
  cure: Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s, and remove ROOK_MON_OUT_TIMEOUT from the operator if it is set to 0 there; then restart the operator.
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''']
  seen: 'mon "a" NOT found in quorum and health timeout is 0, mon will never fail over'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'NOT found in quorum and health timeout is 0, mon will never fail over'
  if: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 0s']
  means: 'the time limit for lost mons is 0 in the CephCluster, which turns off their replacement'
  cure: 'Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s. Until then bring lost mons back yourself.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''']
  fix: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 600s']
  seen: 'mon "a" NOT found in quorum and health timeout is 0, mon will never fail over'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go'
- says: 'NOT found in quorum and health timeout is 0, mon will never fail'
  if: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 0']
  means: 'the time limit for lost mons is 0 in the CephCluster, which turns off their replacement'
  cure: 'Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s. Until then bring lost mons back yourself.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''']
  fix: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 600s']
  seen: 'mon "a" NOT found in quorum and health timeout is 0, mon will never fail over'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go'
- says: 'failover of mon "{mon}" unsuccessful, cleaning up replacement mon "{new}"'
  means: the new mon {new} did not join the quorum in time, so Rook takes it back and keeps the lost mon {mon}
  cure: Open ports 3300 and 6789 between the nodes of the mons, or repair what kept the pod of mon {new} from starting. Rook tries again by itself.
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon -o wide', 'kubectl -n {ns} get events --field-selector type=Warning']
  seen: 'failover of mon "c" unsuccessful, cleaning up replacement mon "d"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'skipping mon health check since mons are labeled with'
  means: a mon Deployment has the label ceph.rook.io/do-not-reconcile, and as long as one has it, Rook watches and replaces no mon at all
  cure: Remove the label from the mon Deployments once the maintenance is over.
  run: ['kubectl -n {ns} label deploy -l app=rook-ceph-mon ceph.rook.io/do-not-reconcile-']
  seen: 'skipping mon health check since mons are labeled with ceph.rook.io/do-not-reconcile: [b]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'cannot reduce mon quorum size from 2 to 1'
  means: spec.mon.count went down to 1 while two mons run, and Rook does not take the last but one mon away
  cure: Set spec.mon.count of the CephCluster to 3, or keep the two mons until a third node is there.
  seen: 'cannot reduce mon quorum size from 2 to 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'failed to get mon quorum status'
  weak: true
  means: the operator gets no answer from the mons
  cure: 'Count the mon pods that are ready: with fewer than half plus one there is no quorum, so bring their nodes back. If enough run, repair the path from the operator to them (pod network, NetworkPolicy, ports 3300 and 6789).'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon -o wide']
  seen: 'failed to check mon health. failed to get mon quorum status: mon quorum status failed: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'expecting exactly three zones for the stretch cluster'
  means: spec.mon.stretchCluster.zones does not have three entries, two for data and one for the arbiter
  cure: List exactly three zones there and mark one of them with arbiter true; it needs no OSDs.
  seen: 'failed to perform validation before cluster creation: expecting exactly three zones for the stretch cluster, but found 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'expecting to find exactly one arbiter zone'
  means: none or several entries of spec.mon.stretchCluster.zones have arbiter true
  cure: Set arbiter to true for one zone only, the one without OSDs.
  seen: 'failed to perform validation before cluster creation: expecting to find exactly one arbiter zone, but found 0'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'invalid number of mons {count} for a stretch cluster'
  means: spec.mon.count is {count}, but a stretch cluster runs with 5 mons or, for tests, with 3
  cure: Set spec.mon.count of the CephCluster to 5.
  fix: ['CephCluster spec.mon.count = 5']
  seen: 'failed to perform validation before cluster creation: invalid number of mons 4 for a stretch cluster, expecting 5 (recommended) or 3 (minimal)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'cannot configure stretch cluster with more than 2 failure domains'
  means: OSDs were found in more than two zones, so a node with disks stands in the arbiter zone or has a wrong zone label
  cure: Take the nodes of the arbiter zone out of spec.storage, or correct their label topology.kubernetes.io/zone, before OSDs are made there.
  run: ['kubectl get nodes -L topology.kubernetes.io/zone', 'kubectl -n {ns} get pod -l app=rook-ceph-osd -o wide']
  seen: 'failed to configure stretch cluster: cannot configure stretch cluster with more than 2 failure domains, and found 3 of type "zone"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to find any IP on node {name}'
  means: the Node object {name} lists no address, and a mon on the host network needs one
  cure: Set the address of the node with --node-ip of its kubelet, or repair the cloud controller that should write it; then the mon is made by itself.
  run: ['kubectl get node {name} -o jsonpath=''{.status.addresses}''']
  seen: 'failed to get node info for node "worker-1": failed to find any IP on node worker-1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/node.go
# OSDs: which devices the prepare job takes, and which it leaves
- says: 'skipping OSD configuration as no devices matched the storage settings for this node'
  means: the prepare job found no device on this node that spec.storage selects and that is empty
  cure: Correct devices, deviceFilter or useAllDevices in spec.storage of the CephCluster, or give the node an empty disk, then restart the operator. The lines "skipping device" above name the reason for each disk. Clear a disk only after you proved that it holds nothing of value.
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=-1 | grep skipping']
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'skipping device "{device}" because it contains a filesystem "ceph_bluestore"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} already holds an OSD, of this cluster or of a former one
  cure: 'Nothing to do if that OSD runs. If not, compare the fsid of the disk (ceph-volume raw list) with the one of this cluster: the same fsid means that Rook brings the OSD back once its keys are there; another fsid means a former cluster, whose disk you may clear only if nobody needs its data.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-osd -o wide']
  seen: 'I | cephosd: skipping device "sdc" because it contains a filesystem "ceph_bluestore"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'skipping device "{device}" because it contains a filesystem "LVM2_member"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is a physical volume of LVM, perhaps of an OSD made by an old release
  cure: 'See with "lvs" on the node who uses its volume group. To use a logical volume for an OSD, name it in spec.storage.nodes[].devices as /dev/vg/lv. Free the disk only if the volume group is empty.'
  seen: 'I | cephosd: skipping device "sde3" because it contains a filesystem "LVM2_member"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'skipping device "{device}" because it contains a filesystem "mpath_member"'
  in: [rook-ceph-osd-prepare]
  means: multipath on the node has taken the disk {device} as one of its paths, although the disk itself may be empty
  cure: 'For a local disk add it to the blacklist in /etc/multipath.conf of the node, run "multipath -f" for its map, and restart the operator. For a real multipath disk name /dev/mapper/... in spec.storage, or use it by a PVC.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | cephosd: skipping device "sdb" because it contains a filesystem "mpath_member"'
  source: https://github.com/rook/rook/issues/11409
- says: 'skipping device "{device}" because it contains a filesystem "{fs}"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} has a {fs} filesystem, and Rook takes only empty disks
  cure: If the disk is the one you meant for Ceph and its content is proved worthless, remove its signatures on the node, then restart the operator. Otherwise give the node another, empty disk. For a disk of the system this line is normal.
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | cephosd: skipping device "sda1" because it contains a filesystem "ext4"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'skipping device "{device}": ["Has BlueStore device label"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} still has the label of a former OSD at its beginning
  cure: 'Read the label with "ceph-bluestore-tool show-label": with the fsid of this cluster the OSD is to be brought back, not cleared. With another fsid, prove that the former cluster is given up, clear the disk as the teardown guide of Rook says, then restart the operator.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | cephosd: skipping device "sdb": ["Has BlueStore device label"].'
  source: https://github.com/rook/rook/issues/9646
- says: 'skipping device "{device}": ["Insufficient space (<5GB)'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is smaller than 5 GB, the least that an OSD takes
  cure: Give the node a larger disk; or, for a small disk that is not meant for Ceph, ignore the line.
  seen: 'I | cephosd: skipping device "sdd": ["Insufficient space (<5GB)"].'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'skipping device "{device}": ["LVM detected"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} belongs to a volume group of LVM
  cure: 'See with "lvs" on the node who uses it. A group named ceph-* is an OSD, perhaps of a former cluster: compare its fsid before anything else. To put an OSD on a logical volume, name /dev/vg/lv in spec.storage.nodes[].devices.'
  seen: 'I | cephosd: skipping device "sdb": ["LVM detected", "Insufficient space (<10 extents) on vgs"].'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'skipping device "{device}": ["locked"'
  in: [rook-ceph-osd-prepare]
  means: another program on the node holds the disk {device} open, mostly LVM, multipath or leftover mappings of a former OSD
  cure: 'See with "lsblk" and "dmsetup ls" on the node who holds it. Take local disks out of multipath; remove mappings only if they belong to a cluster that is given up, or restart the node, which frees them too. Then restart the operator.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | cephosd: skipping device "sdb": ["locked"].'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'skipping device "{device}": ["Used by ceph-disk"'
  in: [rook-ceph-osd-prepare]
  means: the partition {device} has the word ceph in its label, which ceph-volume takes for an old OSD
  cure: Give the partition another label on the node (PARTLABEL without ceph), and correct its path in spec.storage where that names the label. Then restart the operator.
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | cephosd: skipping device "sdb5": ["Used by ceph-disk"].'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'skipping device "{device}" that does not match the device filter/list'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is free, but neither the devices nor the filters in spec.storage name it
  cure: 'To use it, add its name to spec.storage.nodes[].devices or widen deviceFilter. deviceFilter sees only the short name (sdb), devicePathFilter the paths below /dev; prefer /dev/disk/by-id, since short names change at a restart of the node.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'I | cephosd: skipping device "zd0" that does not match the device filter/list ([{^sd. 1 false true}]). <nil>'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'skipping device "{device}" that does not match the device filter'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.deviceFilter', 'CephCluster no spec.storage.nodes']
  means: 'the disk {device} is free, but deviceFilter "{value}" does not fit its name'
  cure: 'To use it, widen spec.storage.deviceFilter of the CephCluster; it is a regular expression for short names such as sdb. Use devicePathFilter for paths below /dev/disk, which stay the same after a restart of the node.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'I | cephosd: skipping device "zd0" that does not match the device filter/list ([{^sd. 1 false true}]). <nil>'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go'
- says: 'skipping device "{device}" until the admin specifies it can be used by an osd'
  in: [rook-ceph-osd-prepare]
  means: spec.storage selects no device at all on this node
  cure: Set spec.storage.useAllDevices to true, or name devices or a deviceFilter for this node in the CephCluster.
  seen: 'I | cephosd: skipping device "sdb" until the admin specifies it can be used by an osd'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'logical volume "{device}" is not picked by'
  means: Rook takes logical volumes only by name, never by useAllDevices or a filter
  cure: Add the logical volume as /dev/vg/lv to spec.storage.nodes[].devices of the CephCluster.
  seen: 'I | cephosd: logical volume "/dev/mapper/vg0-ceph" is not picked by `useAllDevices: true`. please specify the exact device name (e.g. /dev/vg/lv) in `devices` field instead'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'loop device "{device}" is not picked by'
  means: Rook takes loop devices only by name, never by useAllDevices or a filter
  cure: Add the device as /dev/loop0 to spec.storage.nodes[].devices, and set ROOK_CEPH_ALLOW_LOOP_DEVICES to "true" in the ConfigMap rook-ceph-operator-config. For tests only.
  seen: 'I | cephosd: loop device "loop0" is not picked by `deviceFilter`. please specify the exact device name (e.g. /dev/loop0) in `devices` field instead'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'is not picked because encrypted OSD on partition is not allowed'
  means: encryptedDevice is on, and Rook encrypts whole disks only, not partitions
  cure: Give the node a whole disk for Ceph, or set encryptedDevice to "false" in spec.storage.config.
  seen: 'I | cephosd: partition "sdb1" is not picked because encrypted OSD on partition is not allowed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'is not picked because encrypted OSD on LV is not allowed'
  means: encryptedDevice is on, and Rook makes no encrypted OSD on a logical volume
  cure: Give the node a whole disk for Ceph, or set encryptedDevice to "false" for it in spec.storage.
  seen: 'I | cephosd: logical volume "/dev/vg0/ceph" is not picked because encrypted OSD on LV is not allowed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'is not picked because osdsPerDevice > 1 on LV is not supported'
  means: osdsPerDevice is more than 1, which works on whole disks only, not on a logical volume
  cure: Remove osdsPerDevice for that device in spec.storage, or make one logical volume per OSD and name each.
  seen: 'I | cephosd: logical volume "/dev/vg0/ceph" is not picked because osdsPerDevice > 1 on LV is not supported'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'skipping device "{device}" with mountpoint'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is mounted on the node, so it is in use
  cure: Nothing to do for a disk of the system. If the disk is meant for Ceph, remove its mount from the node (also in /etc/fstab), prove that its content is worthless, clear it, then restart the operator.
  seen: 'I | cephosd: skipping device "sda2" with mountpoint "boot"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'binary "lvm" does not exist on the host, make sure lvm2 package is installed'
  means: the package lvm2 is missing on the node, and this kind of OSD needs it
  cure: Install lvm2 on the node, or avoid LVM by leaving out metadataDevice, osdsPerDevice above 1 and encryptedDevice. The prepare job is then started again by a restart of the operator.
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to configure devices: failed to initialize osd: binary "lvm" does not exist on the host, make sure lvm2 package is installed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'try increasing /proc/sys/fs/aio-max-nr'
  means: the kernel setting fs.aio-max-nr of the node is too small for its number of OSDs
  cure: 'Set fs.aio-max-nr to 1048576 on each node, for good in /etc/sysctl.d. The OSD or its prepare job then starts at the next try.'
  seen: 'stderr: _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'osd{id}: "{uuid}" running on a different ceph cluster "{fsid}"'
  means: a disk of this node holds an OSD of another Ceph cluster, with the fsid {fsid}
  cure: Compare {fsid} with the fsid of this cluster. If the Secret rook-ceph-mon was lost and recreated, restore the former one and the OSD comes back. If it is a former cluster that nobody needs, clear the disk as the teardown guide says and restart the operator.
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o jsonpath=''{.data.fsid}'' | base64 -d']
  seen: 'skipping osd3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" running on a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'osd.{id}: "{uuid}" belonging to a different ceph cluster "{fsid}"'
  means: a disk of this node holds an OSD of another Ceph cluster, with the fsid {fsid}
  cure: Compare {fsid} with the fsid of this cluster. If the Secret rook-ceph-mon was lost and recreated, restore the former one and the OSD comes back. If it is a former cluster that nobody needs, clear the disk as the teardown guide says and restart the operator.
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o jsonpath=''{.data.fsid}'' | base64 -d']
  seen: 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'no instance of osd.{id} is running on ceph cluster "{fsid}" (incomplete prepare'
  means: the disk carries the beginnings of osd.{id}, but its making was broken off, so it has no identity in this cluster
  cure: Prove with "ceph osd tree" and "ceph osd safe-to-destroy osd.{id}" that nothing lives on it. Only then clear the disk as the teardown guide of Rook says and restart the operator, which recreates the OSD.
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'skipping since no instance of osd.4 is running on ceph cluster "1c0de000-0000-4000-8000-000000000001" (incomplete prepare? consider wiping the disks)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'mkfs failed with error (17) File exists'
  means: the folder of this OSD below dataDirHostPath still holds the data of a former cluster
  cure: 'Make sure that the former cluster is given up, then move the old content of dataDirHostPath away on this node; the next try of the pod succeeds. Leave the folders of mons that run now alone.'
  seen: '-1 OSD::mkfs: ObjectStore::mkfs failed with error (17) File exists'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'Command failed with exit code -11: /usr/bin/ceph-osd'
  means: the program ceph-osd itself crashes while it writes the new OSD; known for Ceph 18.2.4 on ARM processors
  cure: 'On ARM nodes set spec.cephVersion.image to another release than v18.2.4, for instance v18.2.2 or Ceph 19, if no daemon runs a newer one. On other processors test the memory of the node and give the prepare job more with spec.resources.prepareosd.'
  run: ['kubectl get nodes -L kubernetes.io/arch']
  seen: 'RuntimeError: Command failed with exit code -11: /usr/bin/ceph-osd --cluster ceph --osd-objectstore bluestore --mkfs -i 0'
  source: https://github.com/rook/rook/issues/14502
- says: 'failed with exit code -11: /usr/bin/ceph-osd'
  if: ['Node status.nodeInfo.architecture = arm64']
  releases: 'ceph =18.2.4'
  means: 'ceph-osd of Ceph 18.2.4 crashes on ARM processors while it writes a new OSD'
  cure: 'Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer, then restart the operator. The disk is well.'
  run: ['kubectl get nodes -L kubernetes.io/arch']
  seen: 'RuntimeError: Command failed with exit code -11: /usr/bin/ceph-osd --cluster ceph --osd-objectstore bluestore --mkfs -i 0'
  source: 'https://github.com/rook/rook/issues/14502'
- says: 'Command failed with exit code 250: /usr/bin/ceph-osd'
  weak: true
  means: ceph-osd could not write the new OSD to the disk, mostly because the disk is not empty or held by another program
  cure: 'Read the lines just above: "Device or resource busy" means that LVM, multipath or a mount holds the disk; old labels mean a former cluster. Free the disk or, once its content is proved worthless, clear it; then restart the operator.'
  seen: 'RuntimeError: Command failed with exit code 250: /usr/bin/ceph-osd --cluster ceph --osd-objectstore bluestore --mkfs -i 2'
  source: https://github.com/rook/rook/issues/11676
- says: 'an OSD was prepared on device "{device}", but ceph-volume does not report it'
  releases: 'rook >=1.20.4'
  means: the new OSD on {device} is written, but ceph-volume cannot list it, so Rook cannot start it yet
  cure: 'Let the job try again. If it stays so, make sure that udev runs on the node (/run/udev/data is not empty) and set spec.cephVersion.image to Ceph 20.2.2 or later, which lists devices again where udev data are late.'
  seen: 'failed to configure devices: an OSD was prepared on device "/dev/sdb", but ceph-volume does not report it'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'no disk found with OSD ID'
  weak: true
  in: [rook-ceph-osd]
  means: the disk of this OSD is not under the name that Rook noted, or is gone from this node
  cure: 'If the pod starts afterwards, all is well: it found the disk under another name. If not, see with "lsblk" on the node whether the disk is there. Missing: check cable, controller or the attached volume. Present, with Ceph 20.2 and Rook before 1.20.4: upgrade Rook, whose search fails there beside disks with an old partition table.'
  seen: 'no disk found with OSD ID 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/spec.go
- says: no disk found with OSD ID
  in: [rook-ceph-osd]
  releases: ceph >=20.2.0, rook <1.20.4
  means: 'the disk is gone from this node, or no longer has the device name that Rook noted; then the search of Ceph 20.2 (ceph-volume raw list) finds none beside a disk with a tiny partition'
  cure: Upgrade Rook to v1.20.4 or later, which searches each device by itself; the disks are whole. If "lsblk" on the node does not show the disk, check cable, controller or the attached volume instead.
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o wide']
  seen: no disk found with OSD ID 3
  source: https://github.com/rook/rook/pull/17882
- says: 'no devices to scan for OSD'
  in: [rook-ceph-osd]
  means: the node shows no local disk at all to the pod of this OSD
  cure: Attach the disk of this OSD to the node again, or repair its controller or driver ("lsblk" shows no disk), then delete the pod.
  seen: 'no devices to scan for OSD 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/spec.go
- says: 'failed to get latest cephx lockbox key for OSD'
  in: [rook-ceph-osd]
  weak: true
  means: the mons did not answer when the OSD asked for its newest key, so it goes on with the key on its disk
  cure: Bring the mons back to quorum first; the OSD then starts by itself.
  seen: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/spec.go
- says: 'OSD daemon exited with code 0, possibly due to OSD flapping'
  means: the other OSDs reported this one as down again and again, so it stopped itself and its pod now sleeps for hours
  cure: 'Repair the network of this node first: packet loss, MTU or a blocked cluster network. Then delete the pod of the OSD; it does not start again before the sleep is over. spec.storage.flappingRestartIntervalHours sets the length.'
  run: ['kubectl -n {ns} delete pod {object}']
  seen: 'OSD daemon exited with code 0, possibly due to OSD flapping. The OSD pod will sleep for 24 hours. Restart the pod manually once the flapping issue is fixed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/spec.go
- says: 'failed to get or create auth key for client.bootstrap-osd'
  means: 'the prepare job got no key from the mons: it does not reach them from this node, or they have no quorum'
  cure: 'Bring the mons back to quorum if they have none. If they have, open ports 3300 and 6789 from this node to them: repair the interface that the CNI chose, the firewall or the MTU. Then restart the operator.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-osd-prepare -o wide', 'kubectl -n {ns} get svc -l app=rook-ceph-mon']
  seen: 'failed to configure devices: failed to generate osd keyring: failed to get or create auth key for client.bootstrap-osd: failed get-or-create-key client.bootstrap-osd: exit status 1'
  source: https://github.com/rook/rook/issues/13471
- says: 'failed to provision OSD(s) on {kind} {name}.'
  weak: true
  means: the prepare job for {name} failed; the text after it is what ceph-volume said
  cure: Read the last lines of the pod rook-ceph-osd-prepare-* for {name}; they name the disk and the reason. After the repair restart the operator, which starts the job again.
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=50', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'E | op-osd: failed to provision OSD(s) on node worker-1. &{OSDs:[] Status:failed PvcBackedOSD:false Message:failed to configure devices: failed to initialize osd}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/status.go
- says: 'failures encountered while running osds on nodes in namespace'
  weak: true
  means: some OSDs could not be made or updated; the lines after it name each
  cure: Treat the first error that follows the colon; the operator tries all of them again after a while.
  seen: '2 failures encountered while running osds on nodes in namespace "rook-ceph". failed to update OSD 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'aborting OSD provisioning after waiting more than'
  means: for 20 minutes no prepare job ended and no OSD could be updated, so the operator starts over
  cure: Bring OSDs that are down back and let the placement groups recover; the update then goes on. If a prepare pod is Pending or hangs, repair that one.
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-osd-prepare -o wide', 'kubectl -n {ns} get pod -l app=rook-ceph-osd']
  seen: 'aborting OSD provisioning after waiting more than 20 minutes for OSDs to finish processing'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/status.go
- says: 'no valid nodes available to run osds on nodes in namespace'
  means: no node passes the storage selection; the names in spec.storage.nodes, the node placement or taints exclude them all
  cure: 'Write each name in spec.storage.nodes exactly like the label kubernetes.io/hostname of the node, which can differ from the node name. Check spec.placement.osd and taints; nodes that are NotReady or cordoned do not count. Ignore the line if all OSDs are on PVCs.'
  run: ['kubectl get nodes -L kubernetes.io/hostname']
  seen: 'W | op-osd: no valid nodes available to run osds on nodes in namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/create.go
- says: 'failed to find matching kubernetes node for "{name}"'
  means: spec.storage.nodes names {name}, but no Kubernetes node has that value in its hostname label
  cure: Set the name in spec.storage.nodes to the value of the label kubernetes.io/hostname of the node, not to its IP address or full domain name.
  run: ['kubectl get nodes -L kubernetes.io/hostname']
  seen: 'failed to find matching kubernetes node for "10.0.0.7". Check the CephCluster''s config and confirm each ''name'' field in spec.storage.nodes matches their "kubernetes.io/hostname" label'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'node "{name}" did not resolve'
  weak: true
  means: the node {name} of spec.storage.nodes is not known, not ready or excluded by placement, so it gets no OSD
  cure: Bring the node back, or correct its name in spec.storage.nodes to the value of its label kubernetes.io/hostname.
  run: ['kubectl get nodes -L kubernetes.io/hostname']
  seen: 'W | op-osd: node "worker-9" did not resolve'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/create.go
- says: 'skipping creation of OSDs on nodes [{...}]: node is unschedulable'
  means: the nodes are cordoned, and Rook makes no OSDs on cordoned nodes
  cure: Uncordon the nodes once the maintenance is over; the operator goes on by itself. Set spec.storage.scheduleAlways to true only if OSDs must come up on cordoned nodes as well.
  run: ['kubectl get nodes']
  seen: 'skipping creation of OSDs on nodes [worker-1 worker-2]: node is unschedulable'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'NODES in the cluster CR will be IGNORED unless useAllNodes is FALSE'
  means: spec.storage.useAllNodes is true, so the list spec.storage.nodes has no effect, its devices included
  cure: Set spec.storage.useAllNodes to false to use the list, or remove the list.
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"useAllNodes":false}}}''']
  seen: 'useAllNodes is TRUE, but nodes are specified. NODES in the cluster CR will be IGNORED unless useAllNodes is FALSE.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/create.go
- says: 'useAllNodes is set to false and no nodes, storageClassDevicesets or volumeSources are specified'
  means: spec.storage selects nothing, neither nodes nor device sets, so there will be no OSD
  cure: Set spec.storage.useAllNodes to true, or list nodes with their devices, or add a storageClassDeviceSet to the CephCluster.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'useAllNodes is set to false and no nodes, storageClassDevicesets or volumeSources are specified, no OSD pods are going to be created'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'user has specified valid nodes for storage, but dataDirHostPath is empty'
  means: spec.dataDirHostPath of the CephCluster is empty, and OSDs on disks of nodes need it
  cure: Set spec.dataDirHostPath of the CephCluster to /var/lib/rook. The mons need a restart afterwards, one after the other, so that they too keep their data there.
  seen: 'failed to provision OSDs on nodes. user has specified valid nodes for storage, but dataDirHostPath is empty. user must set CephCluster dataDirHostPath'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/create.go
- says: 'device set "{set}" name is duplicated, OSDs cannot be configured'
  means: two entries of spec.storage.storageClassDeviceSets have the name {set}
  cure: Give the newer entry another name in the CephCluster. Keep the name of the one whose PVCs exist, since their names come from it.
  run: ['kubectl -n {ns} get pvc -L ceph.rook.io/DeviceSet']
  seen: 'device set "set1" name is duplicated, OSDs cannot be configured'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'for storageClassDeviceSet "{set}". no volumeClaimTemplate is specified'
  means: the device set {set} has no volumeClaimTemplates, so Rook cannot ask for its volumes
  cure: Add volumeClaimTemplates with metadata.name data, volumeMode Block, a size and a storageClassName to the device set {set} of the CephCluster.
  seen: 'failed to provision OSDs on PVC for storageClassDeviceSet "set1". no volumeClaimTemplate is specified. user must specify a volumeClaimTemplate'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/deviceSet.go
- says: 'for storageClassDeviceSet "{set}". missing the data template'
  means: no volumeClaimTemplate of the device set {set} has the name data
  cure: Name the template of the main volume data; metadata and wal are the only other names that Rook knows.
  seen: 'failed to create OSD provisioner for storageClassDeviceSet "set1". missing the data template'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/create.go
- says: 'cannot expand PVC "{pvc}". storage class "{class}" does not allow expansion'
  means: the storage of a device set was raised, but the StorageClass {class} forbids larger volumes
  cure: Set allowVolumeExpansion to true in the StorageClass {class}, if its driver can do it; else put the old size back into the device set and add new volumes instead.
  run: ['kubectl patch storageclass {class} -p ''{"allowVolumeExpansion":true}''']
  seen: 'cannot expand PVC "set1-data-0abcde". storage class "local-block" does not allow expansion'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/pvc.go
- says: 'ignoring request to shrink PVC "{pvc}"'
  means: the size in the device set is smaller than the volume that exists, and volumes never shrink
  cure: Set the size in volumeClaimTemplates of the device set back to the size of the PVC {pvc} or more.
  seen: 'ignoring request to shrink PVC "set1-data-0abcde" size from 100Gi to 50Gi, only expansion is allowed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/pvc.go
- says: 'topology conflict detected in new cluster: invalid topology: "{label}" value "{value}" appears under both'
  releases: 'rook >=1.18'
  means: the node label {label} has the value {value} in two different parent zones, which would give a wrong CRUSH map
  cure: 'Give each rack, row or zone its own value on the nodes, for example zone-a-rack1 instead of rack1 in each zone. The operator then goes on. ROOK_SKIP_OSD_TOPOLOGY_CHECK=true in the operator''s environment skips the test.'
  run: ['kubectl get nodes --show-labels']
  seen: 'skipping osd reconcile until topology node labels are corrected: topology conflict detected in new cluster: invalid topology: "topology.rook.io/rack" value "rack1" appears under both "zone-a" and "zone-b"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/topology/topology.go
- says: 'invalid topology: value "{value}" appears under both'
  releases: 'rook >=1.18'
  means: two different topology labels of the nodes have the same value {value}, and names in the CRUSH map must be unique
  cure: 'Change one of the two labels on the nodes, for example the zone to {value}-zone. Keep labels that running OSDs already use. The operator then goes on.'
  run: ['kubectl get nodes --show-labels']
  seen: 'topology conflict detected in new cluster: invalid topology: value "dc1" appears under both "topology.kubernetes.io/zone" and "topology.rook.io/datacenter"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/topology/topology.go
- says: 'OSD {id} is not ok-to-stop. will try updating it again later'
  means: stopping osd.{id} now would make data unavailable, so its update waits
  cure: 'Bring OSDs that are down back and wait until the placement groups are active+clean; then it goes on by itself. If a pool has size 1 or min_size equal to its size, no OSD is ever ok to stop: correct the pool.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-osd', 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.status.ceph.details}''']
  seen: 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'is not ok-to-stop. will try updating it again later'
  if: ['Ceph health.checks.POOL_NO_REDUNDANCY']
  lasts: true
  means: 'a pool keeps a single copy of its data, so no OSD can be stopped without making some of it unavailable'
  cure: 'Set replicated.size of that pool to 3 (2 at least) and wait until all placement groups are active+clean; the update then goes on. If the data may be away for a moment, set spec.skipUpgradeChecks to true until the update is done.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go'
- says: 'is not ok-to-stop. will try updating it again'
  if: ['Ceph health.checks.OSD_DOWN', 'Ceph no health.checks.POOL_NO_REDUNDANCY']
  means: 'an OSD is down already, and if another one stopped now, some data would have too few copies'
  cure: 'Bring the OSD that is down back first, or let Ceph restore its copies elsewhere. The update goes on by itself when all placement groups are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree down', 'kubectl -n {ns} get pods -l app=rook-ceph-osd -o wide']
  seen: 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go'
- says: 'PGs are not healthy to update OSDs, will try updating it again later'
  means: spec.upgradeOSDRequiresHealthyPGs is true, and some placement groups are not clean yet
  cure: Wait for the recovery, or repair what holds it up; the update goes on by itself. Set spec.upgradeOSDRequiresHealthyPGs to false to let the usual ok-to-stop test decide.
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'Skipping update for OSD {id} since labeled with'
  means: the Deployment of osd.{id} has the label ceph.rook.io/do-not-reconcile, so no upgrade reaches it
  cure: Remove the label once the maintenance of osd.{id} is over.
  run: ['kubectl -n {ns} label deploy rook-ceph-osd-{id} ceph.rook.io/do-not-reconcile-']
  seen: 'Skipping update for OSD 3 since labeled with ceph.rook.io/do-not-reconcile'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'not updating OSD {id} on node "{name}". node no longer exists in the storage spec'
  means: osd.{id} runs on {name}, but spec.storage no longer selects that node, so Rook neither updates nor removes the OSD
  cure: Put {name} back into spec.storage.nodes, or remove the OSD for good by the documented steps after its data have moved away.
  seen: 'not updating OSD 3 on node "worker-1". node no longer exists in the storage spec. if the user wishes to remove OSDs from the node, they must do so manually.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'did a user modify the deployment and remove the label?'
  means: an OSD Deployment lacks the label ceph-osd-id, by which Rook knows it
  cure: Put the label ceph-osd-id with the number of the OSD back on that Deployment, or delete a Deployment that only copies the label app=rook-ceph-osd.
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-osd -L ceph-osd-id']
  seen: 'failed to parse label "ceph-osd-id" on deployment "rook-ceph-osd-3". did a user modify the deployment and remove the label?'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'failed to start migration due to unhealthy PGs'
  means: a change of store type or encryption replaces OSDs one by one, and that starts only while all placement groups are clean
  cure: Repair the placement groups first; the migration then starts by itself. Remove spec.storage.migration.confirmation to call it off.
  seen: 'failed to start OSD migration: failed to start migration due to unhealthy PGs'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'failed to set kek as an environment variable'
  weak: true
  in: [rook-ceph-osd-prepare]
  means: the prepare job did not get the encryption key of this OSD from the key store
  cure: 'The text after it says why. Check the Secret in spec.security.kms.tokenSecretName, the address and certificates in connectionDetails, and that pods of this namespace reach the key store.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms}''']
  seen: 'failed to set kek as an environment variable: failed to retrieve key encryption key from "vault" kms'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'failed to validate kms configuration (missing token in spec)'
  means: encryption with a key store is on, but spec.security.kms.tokenSecretName is empty
  cure: Create a Secret with the token of the key store in the namespace {ns} and name it in spec.security.kms.tokenSecretName; or set VAULT_AUTH_METHOD to kubernetes in connectionDetails.
  seen: 'failed to validate kms connection details: failed to validate kms configuration (missing token in spec)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kms.go
- says: 'failed to fetch kms token secret "{secret}"'
  means: the Secret {secret} with the token of the key store does not exist in the namespace of the CephCluster
  cure: Create the Secret {secret} with the key token in the namespace {ns}, or correct spec.security.kms.tokenSecretName. The operator then goes on by itself.
  run: ['# with a token of the key store in a file: kubectl -n {ns} create secret generic {secret} --from-file=token=<file>']
  seen: 'failed to fetch kms token secret "rook-vault-token": secrets "rook-vault-token" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kms.go
- says: 'is your distro built with LUKS1 as a default?'
  means: the disk was encrypted in the old format LUKS1, which cannot hold the label that Rook needs
  cure: Set spec.cephVersion.image to an official Ceph image, whose cryptsetup makes LUKS2 by default. The Ceph release must not be older than the one that runs.
  seen: 'failed to set subsystem "ceph_fsid=abc" and label "pvc_name=set1" to encrypted device "/dev/xvdb". is your distro built with LUKS1 as a default?.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/encryption.go
- says: 'metadata device {device} is not found'
  means: the metadataDevice {device} of spec.storage does not exist on this node
  cure: Name the metadataDevice per node in spec.storage.nodes[].config, as a path below /dev/disk/by-id that exists on that node; then restart the operator.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'failed to configure devices: failed to initialize osd: metadata device nvme1n1 is not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'metadata device {vg}/{lv} is not found'
  unless: 'metadata device /'
  means: the metadataDevice {vg}/{lv} is written without /dev/, and Rook finds a logical volume only by its whole path
  cure: Write metadataDevice as /dev/{vg}/{lv} in spec.storage of the CephCluster. The operator then runs the prepare jobs again; where it does not, restart it.
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'failed to configure devices: failed to initialize osd: metadata device fast/db-1 is not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'has more than 1 osdsPerDevice value set'
  means: two disks share one metadataDevice, but have different values of osdsPerDevice
  cure: Give all disks that share a metadataDevice the same osdsPerDevice in spec.storage, or another metadataDevice.
  seen: 'metadataDevice (nvme0n1) has more than 1 osdsPerDevice value set: 1 != 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'since encryption is not supported on partitions with a `metadataDevice` or `osdsPerDevice > 1`'
  means: encryptedDevice is on and the disk is a partition, which does not go together with metadataDevice or osdsPerDevice
  cure: Use a whole disk, or leave out encryption for this disk in spec.storage.
  seen: 'skipping partition "sdb1" for lvm mode since encryption is not supported on partitions with a `metadataDevice` or `osdsPerDevice > 1`'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'can not be specified as metadataDevice in the global OSD configuration'
  means: metadataDevice is a partition, and Rook takes partitions for that only per device
  cure: 'Name a whole disk as metadataDevice, or move the setting to spec.storage.nodes[].devices[].config of the one device that shall use the partition.'
  seen: 'Partition device /dev/nvme0n1p3 can not be specified as metadataDevice in the global OSD configuration or in the node level OSD configuration'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'has both CR device class "{class}" and node label "{label}" set'
  means: the device class of this node is set twice, as {class} in spec.storage and as {label} in the node label osd.rook.io/device-class
  cure: Remove one of the two; the operator then goes on by itself.
  run: ['kubectl get nodes -L osd.rook.io/device-class', 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'node "worker-1" has both CR device class "ssd" and node label "nvme" set; remove one to resolve the conflict'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'failed to read k8s kms secret "{key}" key "{secret}" (not found or empty)'
  means: the Secret {secret} with the access to the key store lacks the entry {key}, or it is empty
  cure: Put the value under exactly the name {key} into the Secret {secret} in the namespace of the CephCluster; for Vault that is the token itself.
  run: ['kubectl -n {ns} describe secret {secret}']
  seen: 'failed to validate kms connection details: failed to read k8s kms secret "token" key "rook-vault-token" (not found or empty)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kms.go
- says: 'failed to validate kms provider connection details (provider "{provider}" not supported)'
  means: KMS_PROVIDER in spec.security.kms.connectionDetails is {provider}, which Rook does not know
  cure: Set KMS_PROVIDER to vault, ibmkeyprotect, kmip or azure-kv, in small letters.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms}''']
  seen: 'failed to validate kms connection details: failed to validate kms provider connection details (provider "hashicorp" not supported)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kms.go
- says: 'failed to find TLS connection key "{key}" for "{option}" in k8s secret "{secret}"'
  means: the Secret {secret} that {option} names has no entry {key}, or it is empty
  cure: Put the certificate or key of Vault under the name {key} into the Secret {secret}, in the namespace of the CephCluster.
  run: ['kubectl -n {ns} describe secret {secret}']
  seen: 'failed to validate vault connection details: failed to find TLS connection key "cert" for "VAULT_CACERT" in k8s secret "vault-ca-cert"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/vault.go
- says: 'secrets engine with mount path "{path}" not found'
  means: Vault has no secrets engine at {path}, the path that VAULT_BACKEND_PATH names
  cure: 'Enable a kv engine there ("vault secrets enable -path={path} kv"), or correct VAULT_BACKEND_PATH in spec.security.kms.connectionDetails. Do not change the path once encrypted OSDs exist, since their keys lie below it.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms}''']
  seen: 'failed to get backend version: secrets engine with mount path "rook/" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/vault_api.go
- says: 'osd.{id} is NOT ok to destroy, retrying'
  means: the job that removes osd.{id} waits, because some of its data have no other full copy yet
  cure: Wait while the data move away; the job then goes on by itself. If the numbers stand still, too few hosts or too little room are left for the copies; add OSDs. Do not set --force-osd-removal as long as placement groups are not clean.
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{id}', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg stat']
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/remove.go
- says: 'osd.{id} is healthy. It cannot be removed unless it is ''down'''
  means: the job that removes osd.{id} does nothing, because that OSD still runs
  cure: 'Scale its Deployment to 0 and start the job again. Make sure before that osd.{id} is the one you mean.'
  run: ['kubectl -n {ns} scale deploy/rook-ceph-osd-{id} --replicas=0']
  seen: 'I | cephosd: osd.3 is healthy. It cannot be removed unless it is ''down'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/remove.go
# The CephCluster and the operator itself
- says: 'skipping orchestration for cluster object "{name}" in namespace "{namespace}" because its cleanup policy is set'
  means: spec.cleanupPolicy.confirmation says yes-really-destroy-data, so Rook does no work for this cluster any more and waits for its deletion
  cure: 'If the cluster shall live, clear that field at once: a deletion of the CephCluster would now wipe all its disks.'
  run: ['kubectl -n {namespace} patch cephcluster {name} --type merge -p ''{"spec":{"cleanupPolicy":{"confirmation":""}}}''']
  seen: 'skipping orchestration for cluster object "rook-ceph" in namespace "rook-ceph" because its cleanup policy is set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'skipping reconcile of CephCluster "{name}" since label'
  means: the CephCluster has the label ceph.rook.io/do-not-reconcile, so changes of its spec and upgrades have no effect
  cure: Remove the label once the maintenance is over.
  run: ['kubectl -n {ns} label cephcluster {name} ceph.rook.io/do-not-reconcile-']
  seen: 'skipping reconcile of CephCluster "rook-ceph" since label "ceph.rook.io/do-not-reconcile" is set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'Skipping reconcile because label "{label}" is set on the CephCluster'
  means: the CephCluster has the label {label}, so changes of its spec and upgrades have no effect
  cure: Remove the label once the maintenance is over.
  run: ['kubectl -n {ns} label cephcluster {cluster} {label}-']
  seen: 'Skipping reconcile because label "ceph.rook.io/do-not-reconcile" is set on the CephCluster'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'only one cluster cr per namespace is supported'
  means: the namespace holds two CephClusters, and Rook serves only the first
  cure: Keep only the CephCluster that owns the running mons; deleting the other one does not touch its daemons. Make a second cluster in a namespace of its own.
  run: ['kubectl -n {ns} get cephcluster']
  seen: 'skipping deletion of CephCluster "rook-ceph/test". CephCluster CR "rook-ceph" already exists in this namespace. only one cluster cr per namespace is supported.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'must not be used, conflicts with "{path}" internal path'
  means: spec.dataDirHostPath is {path}, a folder that the containers need for themselves
  cure: Recreate the CephCluster with spec.dataDirHostPath /var/lib/rook; the field cannot be changed later, and nothing was deployed yet.
  seen: 'dataDirHostPath (given: "/etc/ceph") must not be used, conflicts with "/etc/ceph" internal path'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'DataDirHostPath is immutable'
  lasts: true
  means: a change of spec.dataDirHostPath was sent, and that field is fixed for the life of a CephCluster
  cure: Set spec.dataDirHostPath back to the value of the running cluster in the manifest, chart values or GitOps source.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.dataDirHostPath}''']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.dataDirHostPath: Invalid value: "string": DataDirHostPath is immutable'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'found but skipping reconcile since ceph health is'
  means: Ceph reports HEALTH_ERR, and until that is over Rook changes no pools, filesystems, object stores or clients
  cure: Repair the codes with severity HEALTH_ERR that the line names; all waiting objects are then handled by themselves. A single entry "error" means that the operator does not reach the mons.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.status.ceph.details}''']
  seen: '"ceph-block-pool-controller": CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{Health:HEALTH_ERR Details:map[OSD_FULL:{Severity:HEALTH_ERR Message:1 full osd(s)}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'not expected to create new cluster info and did not find existing secret'
  means: the Secret rook-ceph-mon is missing in the namespace of the CephCluster, and without it nothing can talk to the mons
  cure: 'New cluster: wait, the Secret comes with the first mon. Existing cluster: put the Secret back from a backup, or build it again from the keyring files below dataDirHostPath as the disaster recovery guide says, before the operator starts fresh mons.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon']
  seen: 'failed to populate cluster info: not expected to create new cluster info and did not find existing secret'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/cluster_info.go
- says: 'failed to find either the cluster admin key or the username'
  means: the Secret rook-ceph-mon has neither the keys ceph-username and ceph-secret nor admin-secret
  cure: 'Add ceph-username (client.admin) and ceph-secret (its key, as "ceph auth get-key client.admin" in a mon pod prints it) to the Secret rook-ceph-mon.'
  run: ['kubectl -n {ns} describe secret rook-ceph-mon']
  seen: 'failed to load cluster info: failed to find either the cluster admin key or the username'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/cluster_info.go
- says: 'config data must end with a trailing newline'
  releases: 'rook >=1.20.2'
  means: the key config of the ConfigMap rook-config-override does not end with a line break
  cure: Write the value of the key config as a block (config with a vertical bar, then the lines) or add an empty last line. The operator then goes on by itself.
  run: ['kubectl -n {ns} edit configmap rook-config-override']
  seen: 'invalid configmap "rook-config-override": config data must end with a trailing newline'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/utils.go
- says: 'failed to get ceph status'
  weak: true
  means: the operator does not reach the mons, or they have no quorum
  cure: 'Bring back the nodes or disks of mons that are not Ready. If enough mons run, open ports 3300 and 6789 from the operator to them. External cluster: if the hosts reach the mons and pods do not, set ROOK_ENFORCE_HOST_NETWORK: "true" in ConfigMap rook-ceph-operator-config, or give the pods a route.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon -o wide']
  seen: 'failed to get ceph status. failed to get status. . timed out: exit status 1'
  source: https://github.com/rook/rook/issues/8649
- says: 'exec timeout waiting for process {command} to return'
  weak: true
  means: 'a {command} command of the operator got no answer within its time limit, which is 15 seconds if nothing else is set'
  cure: 'See whether Ceph is well: mons without quorum or inactive placement groups make it hang. If the nodes also show full CPUs, their containerd has LimitNOFILE=infinity: set it to 1048576 and restart containerd and the mons. If Ceph is only slow, raise ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to 60.'
  run: ['kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"60"}}''']
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/util/exec/exec.go
- says: 'exec timeout waiting for process {command} to'
  if: ['Setting paxos_propose_interval > 5']
  lasts: true
  means: 'the monitors gather changes for {value} seconds before they carry them out (paxos_propose_interval), so commands take longer than the operator waits'
  cure: 'Remove paxos_propose_interval with "ceph config rm" from the sections that "ceph config dump" shows, and from spec.cephConfig of the CephCluster if it stands there; the default is 1 second. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump', 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephConfig}''']
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: 'https://ceph.io/geen-categorie/ceph-paxos-propose-interval/'
- says: 'exec timeout waiting for process {command}'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS < 15', 'Ceph no health.checks.PG_AVAILABILITY']
  means: 'ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS is {value}, so the operator gives up its Ceph commands sooner than after the usual 15 seconds'
  cure: 'Set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "15". The operator then tries again by itself.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS = 15']
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: 'https://github.com/rook/rook/pull/7995'
- says: 'waiting for process radosgw-admin to return'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the pools of the object store do not answer, because some placement groups are not active'
  cure: 'Get all placement groups active first, by bringing back OSDs that are down, or by adding the first ones. The object store then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/util/exec/exec.go'
- says: 'no matches for kind "{kind}" in version "csi.ceph.io/v1"'
  releases: 'rook >=1.18'
  means: the CRDs of the ceph-csi-operator are missing or older than this Rook release needs
  cure: 'Manifests: apply csi-operator.yaml of the Rook release that runs. Helm: update the chart rook-ceph with its subchart ceph-csi-operator enabled. Then restart the operator.'
  run: ['kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to create/update cephConnection: failed to get ceph connection CR: no matches for kind "CephConnection" in version "csi.ceph.io/v1"'
  source: https://github.com/rook/rook/issues/16721
- says: 'no matches for kind "{kind}" in version "ceph.rook.io/v1"'
  means: the CRD of {kind} is missing or older than the operator
  cure: Apply crds.yaml of the Rook release that runs. With Helm, set crds.enabled to true in the chart rook-ceph or apply the file by hand. Then restart the operator.
  run: ['kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to get informer from cache: no matches for kind "CephObjectStoreAccount" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Upgrade/rook-upgrade.md
- says: 'failed to wait for ceph-cluster-controller caches to sync kind source: *v1.Node'
  releases: 'rook >=1.19.2, rook <1.20.2'
  means: on clusters with hundreds of nodes the operator of these releases handles every node at its start and runs out of time
  cure: Upgrade Rook to 1.19.8 or 1.20.2 or later. Until then go back to the last 1.18 release, if Ceph and Kubernetes allow it.
  seen: 'failed to wait for ceph-cluster-controller caches to sync kind source: *v1.Node: timed out waiting for cache to be synced for Kind *v1.Node'
  source: https://github.com/rook/rook/issues/17804
- says: 'caches to sync: timed out waiting for cache to be synced'
  in: [rook-ceph-operator]
  weak: true
  means: the operator cannot list a kind of object, because its CRD is missing, its rights do not cover it, or the API server is too slow
  cure: Apply crds.yaml and common.yaml of the Rook release that runs, then restart the operator.
  run: ['kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', 'kubectl get crd | grep ceph.rook.io']
  seen: 'failed to wait for ceph-nfs-controller caches to sync: timed out waiting for cache to be synced for Kind *v1.CephNFS'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Upgrade/rook-upgrade.md
- says: 'no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  means: spec.monitoring.enabled is true, but the Prometheus operator with its CRD ServiceMonitor is not installed
  cure: Install the Prometheus operator, or set spec.monitoring.enabled of the CephCluster to false (chart rook-ceph-cluster, monitoring.enabled). Before Rook 1.17.3 no OSD is made until this is repaired. Restart the operator afterwards.
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''']
  seen: 'failed to enable service monitor: service monitor could not be enabled: failed to retrieve servicemonitor. no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  source: https://github.com/rook/rook/commit/3e3a76976
- says: 'no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  if: ['CephCluster spec.monitoring.enabled = true']
  releases: 'rook <1.17.3'
  lasts: true
  means: 'monitoring is on in the CephCluster without the Prometheus operator being installed, and these Rook releases make no OSD until that is settled'
  cure: 'Set spec.monitoring.enabled of the CephCluster to false; set it to true again once the Prometheus operator is installed.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''']
  fix: ['CephCluster spec.monitoring.enabled = false']
  seen: 'failed to enable service monitor: service monitor could not be enabled: failed to retrieve servicemonitor. no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  source: 'https://github.com/rook/rook/commit/3e3a76976'
- says: 'failed to enable service monitor, prometheus may need to be installed'
  means: spec.monitoring.enabled is true, but the Prometheus operator with its CRD ServiceMonitor is not installed
  cure: Install the Prometheus operator and restart the Rook operator, or set spec.monitoring.enabled of the CephCluster to false. Storage itself is not touched by this.
  run: ['kubectl get crd servicemonitors.monitoring.coreos.com']
  seen: 'failed to enable service monitor, prometheus may need to be installed. failed to retrieve servicemonitor'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/mgr.go
- says: 'violates PodSecurity "{level}"'
  in: [rook-ceph, csi-]
  lasts: true
  means: the namespace allows only pods of the level {level}, but Ceph daemons need disks and folders of the node
  cure: Set the label pod-security.kubernetes.io/enforce of the namespace to privileged, at the source that makes the namespace (GitOps, Talos). Pending pods are then made by themselves within minutes.
  run: ['kubectl label namespace {ns} pod-security.kubernetes.io/enforce=privileged --overwrite']
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-8446bdcb58-d4gbn" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volumes "rook-ceph-log")'
  source: https://github.com/rook/rook/issues/11755
- says: 'waiting for csi volume attachments in cluster "{name}" to be cleaned up'
  means: the CephCluster is being deleted, but PersistentVolumes of this cluster still exist
  cure: 'Delete the PVCs that use its StorageClasses, then the PersistentVolumes; the deletion then goes on. If the volumes hold wanted data, stop here: the cluster still runs, and the disaster recovery guide shows how to bring a deleted CephCluster back.'
  run: ['kubectl get pv -o custom-columns=NAME:.metadata.name,DRIVER:.spec.csi.driver,CLAIM:.spec.claimRef.name,CLUSTER:.spec.csi.volumeAttributes.clusterID']
  seen: 'failed to clean up CephCluster "rook-ceph/rook-ceph": failed to check if volumes exist for CephCluster in namespace "rook-ceph": waiting for csi volume attachments in cluster "rook-ceph" to be cleaned up'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'cephclusters.ceph.rook.io has 1 resource instances'
  means: the namespace was deleted while its CephCluster still existed, and only a running Rook operator can take that apart in order
  cure: 'If the deletion was a mistake, stop here and follow "Restoring CRDs After Deletion" of the disaster recovery guide; the data is still on the disks. If it is wanted, make sure that the operator and its rights still exist, install them again if not, and delete pools, filesystems and object stores before the CephCluster. Take finalizers away by hand only when no data is needed any more.'
  run: ['kubectl -n {ns} get cephclusters,cephblockpools,cephfilesystems,cephobjectstores', 'kubectl get pod -A -l app=rook-ceph-operator']
  seen: 'Some resources are remaining: cephblockpools.ceph.rook.io has 1 resource instances, cephclusters.ceph.rook.io has 1 resource instances'
  source: https://github.com/rook/rook/issues/12218
- says: 'finalizers remaining: {...}ceph.rook.io in'
  means: objects of Rook in this namespace wait for the operator, which must release each before the namespace can go
  cure: See whether the operator runs and what it logs about these objects; the lines "will not be deleted until" name what must go first. Take finalizers away by hand only when no data is needed any more.
  run: ['kubectl get pod -A -l app=rook-ceph-operator', 'kubectl -n {ns} get cephclusters,cephblockpools,cephfilesystems,cephobjectstores,cephobjectstoreusers']
  seen: 'Some content in the namespace has finalizers remaining: cephblockpool.ceph.rook.io in 1 resource instances'
  source: https://github.com/rook/rook/issues/12218
- says: '{kind} "{name}" will not be deleted until all dependents are removed'
  means: the {kind} {name} was deleted, but the objects named after the colon still need it
  cure: 'If the deletion is wanted, delete those objects first; it then ends by itself. If it was a mistake, nothing is lost yet: follow "Restoring CRDs After Deletion" of the disaster recovery guide.'
  run: ['# if it was a mistake, with the plugin rook-ceph and the kind in lower case and plural: kubectl rook-ceph --operator-namespace {operator_ns} -n {ns} restore-deleted <kinds> {object}', 'kubectl -n {ns} get cephblockpools,cephfilesystems,cephobjectstores,cephobjectstoreusers,cephnfses,cephclients']
  seen: 'CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: CephBlockPool: [replicapool], CephFilesystem: [myfs]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/reporting/reporting.go
- says: 'Panic: runtime error'
  in: [rook-ceph-operator]
  weak: true
  means: a fault in the program of the Rook operator, mostly met with an odd or half-empty field of an object
  cure: Upgrade Rook to the newest patch release of its line. Until then undo the last change of the object whose controller stands in the lines before.
  run: ['# with the newest patch release of {rook}, after its crds.yaml and common.yaml: kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:<release>']
  seen: 'E | ceph-spec: Panic: runtime error: invalid memory address or nil pointer dereference'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'gave up waiting for deployment "{deployment}" to update'
  weak: true
  means: the new pod of {deployment} did not become ready in time, so the operator stops here and tries again later
  cure: 'See why the pod of {deployment} is not ready: its events name a lack of memory or room, an image that cannot be pulled, or a crash. The reconcile goes on once it is ready.'
  run: ['kubectl -n {ns} describe deploy {deployment}', 'kubectl -n {ns} get events --field-selector type=Warning']
  seen: 'failed to start ceph mgr: gave up waiting for deployment "rook-ceph-mgr-a" to update because "ProgressDeadlineExceeded"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/deployment.go
- says: 'timed out waiting on deployment "{deployment}"'
  weak: true
  means: the new pod of {deployment} did not become ready in time after an update
  cure: 'See why the pod of {deployment} is not ready: its events name a lack of memory or room, an image that cannot be pulled, or a crash.'
  run: ['kubectl -n {ns} describe deploy {deployment}']
  seen: 'failed to update OSD deployment "rook-ceph-osd-3": timed out waiting on deployment "rook-ceph-osd-3"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/deployment.go
- says: 'progress deadline exceeded on deployment "{deployment}"'
  weak: true
  means: Kubernetes gave up the update of {deployment}, because its new pod did not become ready
  cure: 'See why the pod of {deployment} is not ready: its events name a lack of memory or room, an image that cannot be pulled, or a crash.'
  run: ['kubectl -n {ns} describe deploy {deployment}']
  seen: 'failed to update OSD deployment "rook-ceph-osd-3": progress deadline exceeded on deployment "rook-ceph-osd-3"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/deployment.go
- says: 'failed to start ceph mgr'
  weak: true
  means: the mgr did not come up, and no OSD is made before it does
  cure: See the events of the pod rook-ceph-mgr-a and repair what keeps it from being ready; the operator then goes on.
  run: ['kubectl -n {ns} describe pod -l app=rook-ceph-mgr']
  seen: 'failed to create cluster: failed to start ceph mgr: failed to enable mgr services'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'cannot configure mgr module "{module}" that is configured with other cluster settings'
  means: spec.mgr.modules lists {module}, which has a setting of its own in the CephCluster
  cure: Remove {module} from spec.mgr.modules; turn the dashboard on with spec.dashboard.enabled and prometheus with spec.monitoring.
  seen: 'cannot configure mgr module "dashboard" that is configured with other cluster settings'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/mgr.go
- says: 'failed to disable mgr module "{module}"'
  means: spec.mgr.modules turns {module} off, but Ceph always keeps it on
  cure: Remove {module} from spec.mgr.modules of the CephCluster. To stop the autoscaler of PGs, set pg_autoscale_mode to off in the parameters of each pool instead.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mgr.modules}''']
  seen: 'failed modules: "mgr module(s) from the spec". failed to disable mgr module "pg_autoscaler": failed to enable mgr module "pg_autoscaler": exit status 22'
  source: https://github.com/rook/rook/issues/13577
- says: 'Module ''rook'' has failed'
  means: the mgr module rook, which shows Kubernetes data in the dashboard and is not needed, has crashed; Ceph 20.2.2 to 20.2.4 are known for it
  cure: Remove rook from spec.mgr.modules of the CephCluster, or set it to enabled false there. Rook 1.19.10 and 1.20.6 turn it off by themselves for these Ceph releases.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mgr.modules}''']
  seen: 'MGR_MODULE_ERROR: Module ''rook'' has failed: ''NoneType'' object has no attribute ''items'''
  source: https://github.com/rook/rook/commit/8a15dd486
- says: 'found more than one ceph cluster in namespace "{namespace}"'
  means: the namespace {namespace} holds several CephClusters, and Rook works on none of them until one is left
  cure: Delete the second CephCluster, the one without daemons of its own. Keep the one that the Secret rook-ceph-mon names as its owner. A second cluster needs a namespace of its own.
  run: ['kubectl -n {namespace} get cephcluster', 'kubectl -n {namespace} get secret rook-ceph-mon -o jsonpath=''{.metadata.ownerReferences}''']
  seen: 'found more than one ceph cluster in namespace "rook-ceph". not reconciling. only one ceph cluster per namespace.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/predicate.go
# Networks: host, Multus, address ranges
- says: 'failed to discover network CIDRs for multus'
  means: the test pods that should tell Rook the address ranges of the Multus networks failed
  cure: 'Correct spec.network.selectors: each must name an existing NetworkAttachmentDefinition as namespace/name. Or leave the test out by writing the ranges into spec.network.addressRanges.public and .cluster of the CephCluster.'
  run: ['kubectl get network-attachment-definitions -A', 'kubectl -n {ns} describe pod -l app=rook-ceph-network-canary']
  seen: 'failed to discover network CIDRs for multus, please correct any possible errors in the CephCluster spec.network.selectors, or use CephCluster spec.network.addressRanges to manually specify which network ranges to use'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/network.go
- says: 'network canary job did not return network status'
  means: Multus put no network status on the test pod, so the additional network was not attached
  cure: 'Make sure that Multus runs on all nodes and that its configuration is the first file in /etc/cni/net.d. Or write the ranges into spec.network.addressRanges of the CephCluster.'
  run: ['kubectl get pods -A -o wide | grep -i multus', 'kubectl get network-attachment-definitions -A']
  seen: 'ceph "public" network canary job did not return network status'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/network.go
- says: 'results ConfigMap rook-ceph-network-{net}-canary. timed out waiting for results ConfigMap'
  means: the test pod for the {net} network did not run, mostly because Multus cannot attach the network or no node accepts the pod
  cure: Correct the NetworkAttachmentDefinition (master interface, IPAM) if the pod rook-ceph-network-{net}-canary hangs in ContainerCreating, or placement and taints if it is Pending. Or write the ranges into spec.network.addressRanges of the CephCluster, which skips the test.
  run: ['kubectl -n {ns} describe pod -l app=rook-ceph-network-canary']
  seen: 'failed to complete ceph "cluster" network canary job: failed to run CmdReporter rook-ceph-network-cluster-canary successfully. failed waiting for results ConfigMap rook-ceph-network-cluster-canary. timed out waiting for results ConfigMap'
  source: https://github.com/rook/rook/issues/13138
- says: 'at least one network selector must be specified when using'
  means: spec.network.provider is multus, but spec.network.selectors is empty
  cure: Set spec.network.selectors.public, and cluster if wanted, to the namespace/name of a NetworkAttachmentDefinition; or set the provider to "" for the usual pod network.
  run: ['kubectl get network-attachment-definitions -A']
  seen: 'failed to validate network spec for cluster in namespace "rook-ceph": at least one network selector must be specified when using the "multus" network provider'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/network.go
- says: 'selections, which is not supported'
  means: a value in spec.network.selectors names several networks, but Ceph takes one per selector
  cure: Leave one NetworkAttachmentDefinition in spec.network.selectors.public and one in .cluster.
  seen: '"public" network selector "rook-ceph/a,rook-ceph/b" has multiple (2) selections, which is not supported'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/network.go
- says: 'invalid update: network provider change from'
  means: spec.network.provider was changed on a running cluster, which Rook refuses, since daemons would no longer find each other
  cure: Set spec.network.provider of the CephCluster back to its former value. A running cluster can only be moved to the provider host and back from it.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.network}''']
  seen: 'invalid update: network provider change from "" to "multus" is not allowed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/network.go
- says: 'network provider must be disabled (reverted to empty string) before a new provider is enabled'
  means: spec.network.provider was changed from one provider to another in a single step
  cure: Put the former value back. If the change is really wanted, set the provider to "" first and wait until the cluster is healthy, then set the new one.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.network.provider: Invalid value: "string": network provider must be disabled (reverted to empty string) before a new provider is enabled'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'the legacy hostNetwork setting'
  means: spec.network.hostNetwork is true beside a provider, and the two exclude each other
  cure: Remove spec.network.hostNetwork from the CephCluster; the provider host does the same.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.network}''']
  fix: ['CephCluster no spec.network.hostNetwork']
  seen: 'the legacy hostNetwork setting is only valid with the default network provider ("") and not with ''"host"'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/network.go
- says: 'network ranges can only be specified for'
  means: spec.network.addressRanges is set, but the provider is neither host nor multus
  cure: Remove spec.network.addressRanges, or set spec.network.provider to host or multus when the cluster is made.
  seen: 'network ranges can only be specified for "host" and "multus" network providers'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/network.go
- says: 'address range can only be specified for multus if there is a'
  means: spec.network.addressRanges names a range for a network that spec.network.selectors does not select
  cure: Add the matching entry (public or cluster) to spec.network.selectors, or remove that range.
  seen: 'cluster address range can only be specified for multus if there is a cluster network selection'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/network.go
- says: 'network ranges are invalid:'
  means: an entry of spec.network.addressRanges is not a network in CIDR form
  cure: Write each range as network and prefix length, like 192.168.20.0/24, in spec.network.addressRanges.
  seen: 'failed to validate network spec: 1 network ranges are invalid: ["192.168.20.5"]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/network.go
- says: 'unable to find any IPv4 address in networks ''{range}'''
  means: this pod has no address in {range}, the network that Ceph is told to use
  cure: 'Set spec.network.addressRanges of the CephCluster to the network that the nodes or the Multus interface really have, and correct a wrong public_network in rook-config-override or "ceph config dump". Then delete the pod.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.network}''']
  seen: '-1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- says: 'host network is {state} for the cluster but mon "{mon}" is'
  weak: true
  means: the network setting of the CephCluster changed, and mon {mon} still has an address of the old kind
  cure: Let Rook replace the mons one after the other, which takes some minutes each; keep a free node for it. Do not restart several mons at once.
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon -o wide']
  seen: 'host network is enabled for the cluster but mon "a" is not running on host IP address'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
# External clusters
- says: 'waiting for connection info of the external cluster'
  means: the Secret rook-ceph-mon or the ConfigMap rook-ceph-mon-endpoints is missing in the namespace of the external CephCluster
  cure: Run import-external-cluster.sh again with NAMESPACE set to the namespace of the CephCluster and the values that create-external-cluster-resources.py printed on the Ceph side. The operator then connects within a minute.
  run: ['kubectl -n {ns} get secret rook-ceph-mon', 'kubectl -n {ns} get configmap rook-ceph-mon-endpoints']
  seen: 'waiting for connection info of the external cluster. retrying in 1m0s.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/cluster_info.go
- says: 'invalid user health checker key for user "{user}"'
  means: the key ceph-secret in the Secret rook-ceph-mon is not the plain key of {user}
  cure: 'On the Ceph side read the key with "ceph auth get-key {user}" and put it, nothing else, into ceph-secret of the Secret rook-ceph-mon. Then restart the operator.'
  run: ['kubectl -n {ns} describe secret rook-ceph-mon']
  seen: 'failed to configure external ceph cluster: invalid user health checker key for user "client.healthchecker"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster_external.go
- says: 'unsupported external ceph version "{version} {name}"'
  means: the external Ceph cluster runs {version}, which is too old for this Rook release
  cure: Upgrade Ceph on the provider side, or use an older Rook release that still supports it.
  seen: 'failed to validate ceph version between external and local: unsupported external ceph version "14.2.22-0 nautilus", need at least octopus'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/version/version.go
- says: 'unsupported ceph version {version} {name}, need at least {least}'
  lasts: true
  means: 'Ceph {version} ({name}) is too old for this release of Rook, which needs {least} or later'
  cure: 'Upgrade Ceph to {least} or a later release first: of an external cluster on the side of the provider, else by spec.cephVersion.image. Or go back to a release of Rook that still supports {name}. Delete nothing, whatever the message says.'
  seen: 'failed to validate ceph version between external and local: unsupported ceph version 17.2.7-0 quincy, need at least reef, delete your cluster CR and create a new one with a correct ceph version'
  source: https://github.com/rook/rook/blob/release-1.18/pkg/operator/ceph/cluster/version.go
- says: 'this must never happen'
  in: [rook-ceph-operator]
  weak: true
  means: the Ceph image in the CephCluster is newer than the external Ceph cluster
  cure: Set spec.cephVersion.image of the external CephCluster to the release that the provider runs, or upgrade the provider first.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion.image}''']
  seen: 'local cluster ceph version "19.2.1-0 squid" is higher than the external cluster version "18.2.4-0 reef", this must never happen'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/version/version.go
- says: 'failed to get external mon quorum status'
  means: the operator reaches none of the mons that the ConfigMap rook-ceph-mon-endpoints lists, or its user may not ask them
  cure: 'Open ports 3300 and 6789 from the pods to the mons of the provider. If all mons moved, correct the addresses in ConfigMap rook-ceph-mon-endpoints to those of "ceph mon dump". "Permission denied": put the right key into ceph-secret of the Secret rook-ceph-mon, which the import script does not overwrite.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o jsonpath=''{.data.data}''']
  seen: 'failed to check mon health. failed to get external mon quorum status: mon quorum status failed: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'Error EACCES: access denied'
  means: the Ceph user of the operator may not make or change this; so it is with the restricted user of an external cluster
  cure: 'Empty cephBlockPools, cephFileSystems and cephObjectStores in the chart values (as in values-external.yaml) if the Ceph cluster is external. Make pools on the Ceph side, and use the StorageClasses of the import script (ceph-rbd, cephfs). In a local cluster restore the caps of client.admin.'
  run: ['kubectl -n {ns} get cephblockpools,cephfilesystems,cephobjectstores', 'kubectl get storageclass']
  seen: 'failed to create pool "ceph-blockpool".: failed to create replicated crush rule "ceph-blockpool": failed to create crush rule ceph-blockpool. Error EACCES: access denied: exit status 13'
  source: https://github.com/rook/rook/issues/13088
- says: 'Error EACCES: access'
  if: ['CephCluster spec.external.enable = true']
  means: 'the operator works with a restricted user of the external Ceph cluster, which may make and change nothing there'
  cure: 'Empty cephBlockPools, cephFileSystems and cephObjectStores in the chart values, as in values-external.yaml. Make pools on the Ceph side, and use the StorageClasses of the import script (ceph-rbd, cephfs).'
  run: ['kubectl -n {ns} get cephblockpools,cephfilesystems,cephobjectstores', 'kubectl get storageclass']
  seen: 'failed to create pool "ceph-blockpool".: failed to create replicated crush rule "ceph-blockpool": failed to create crush rule ceph-blockpool. Error EACCES: access denied: exit status 13'
  source: 'https://github.com/rook/rook/issues/13088'
- says: 'failed to set pg_num_min on pool "{pool}" to {...}specified pg_num_min {least} > pg_num {now}'
  means: 'pool {pool} has {now} placement groups (pg_num), and Rook asks for at least {least}'
  cure: 'Run "ceph osd pool set {pool} pg_num {least}"; the operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} pg_num {least}']
  seen: 'failed to create metadata pools: failed to set pg_num_min on pool ".rgw.root" to "8": failed to set pool property "pg_num_min" on pool ".rgw.root". . Error EINVAL: specified pg_num_min 8 > pg_num 1: exit status 22'
  source: https://github.com/rook/rook/issues/16162
- says: '''pgp_num'' must be greater than 0 and lower or equal than ''pg_num'''
  means: 'the pool would be made with more pgp_num than pg_num, as osd_pool_default_pgp_num is set and osd_pool_default_pg_num is not'
  cure: 'Set osd_pool_default_pg_num and osd_pool_default_pgp_num to the same number, or remove both ("ceph config rm global osd_pool_default_pgp_num", and from ConfigMap rook-config-override). The operator then makes the pool by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump', 'kubectl -n {ns} get configmap rook-config-override -o yaml']
  seen: 'failed to create replicated pool us-east-1.rgw.control. . Error ERANGE: ''pgp_num'' must be greater than 0 and lower or equal than ''pg_num'', which in this case is 1: exit status 34'
  source: https://github.com/rook/rook/issues/11956
- says: 'failed to commit RGW configuration period changes{...}exit status 22'
  means: a metadata pool of the object store has fewer than 8 placement groups, so the gateway commands cannot set its minimum
  cure: 'Set parameters pg_num "8" and pg_num_min "8" in each CephBlockPool that serves as shared metadata pool, and raise .rgw.root with "ceph osd pool set .rgw.root pg_num 8". The operator tries again by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'failed to commit RGW configuration period changes%!(EXTRA []string=[]): exit status 22'
  source: https://github.com/rook/rook/issues/16103
- says: 'failed to save command output to ConfigMap{...}i/o timeout'
  means: 'the pod of this job gets no answer from the Kubernetes API, so its result is lost: a NetworkPolicy, or the network of its node, is in the way'
  cure: 'Allow egress to the Kubernetes API (and DNS) in the NetworkPolicy that selects the pods of this namespace, or delete the policy. If no policy is there, repair kube-proxy or the network plugin of the node. The job tries again by itself.'
  run: ['kubectl -n {ns} get networkpolicies -o yaml']
  seen: 'rookcmd: failed to save command output to ConfigMap. failed to determine if ConfigMap rook-ceph-detect-version is preexisting. Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-detect-version": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/util/cmdreporter.go
- says: 'failed to save command output to ConfigMap{...}is forbidden'
  means: the ServiceAccount rook-ceph-cmd-reporter may not write ConfigMaps here, so the result of the job is lost
  cure: 'Apply common.yaml of the release of Rook that runs, with the namespace of this CephCluster in it, or upgrade the chart rook-ceph-cluster: it makes Role and RoleBinding rook-ceph-cmd-reporter.'
  run: ['kubectl -n {ns} get rolebindings rook-ceph-cmd-reporter -o yaml']
  seen: 'failed to save command output to ConfigMap. failed to determine if ConfigMap rook-ceph-detect-version is preexisting. configmaps "rook-ceph-detect-version" is forbidden: User "system:serviceaccount:storage:rook-ceph-cmd-reporter" cannot get resource "configmaps" in API group "" in the namespace "storage"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/util/cmdreporter.go
- says: 'exit status 13'
  in: [rook-ceph-operator, cephblockpool, cephfilesystem, cephobjectstore]
  weak: true
  means: Ceph refused a command, because the user of the operator may not give it; so it is with the restricted user of an external cluster
  cure: 'External cluster: make pools, filesystems and users on the Ceph side and delete the objects here that should make them; or import the admin key instead of client.healthchecker. Local cluster: the admin key changed; see the entries on keys.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o jsonpath=''{.data.ceph-username}'' | base64 -d']
  seen: 'failed to create pool "replicapool": failed to create replicated crush rule "replicapool": failed to create crush rule replicapool: exit status 13'
  source: https://github.com/rook/rook/issues/6431
- says: 'can''t find monitoring_endpoint, prometheus module might not be enabled'
  means: the mgr module prometheus is off on the external Ceph cluster, so the script finds no address for metrics
  cure: 'Run "ceph mgr module enable prometheus" on the Ceph side and start the script again, or give it --skip-monitoring-endpoint.'
  seen: 'Execution Failed: can''t find monitoring_endpoint, prometheus module might not be enabled, enable the module by running ''ceph mgr module enable prometheus'''
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'to IP failed. Please enter the IP addresses of all the ceph-mgrs'
  means: the script cannot turn the host name of a mgr into an address
  cure: Start create-external-cluster-resources.py again with --monitoring-endpoint and the addresses of all mgrs, separated by commas.
  seen: 'Conversion of host: pve1 to IP failed. Please enter the IP addresses of all the ceph-mgrs with the ''--monitoring-endpoint'' flag'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'The provided pool, ''{pool}'', does not exist'
  means: the pool {pool} given to the script does not exist on the external Ceph cluster
  cure: 'Make the pool there ("ceph osd pool create {pool}", then "rbd pool init {pool}"), or give the script the right --rbd-data-pool-name.'
  seen: 'Execution Failed: The provided pool, ''replicapool'', does not exist'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'flag as the rbd data pool name contains ''.'' or ''_'''
  means: the name of the pool has a dot or an underscore, which names of Kubernetes objects cannot have
  cure: Start create-external-cluster-resources.py again with --alias-rbd-data-pool-name and a name without dot and underscore.
  seen: 'please set the ''--alias-rbd-data-pool-name'' flag as the rbd data pool name contains ''.'' or ''_'''
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'Providing both ROOK_EXTERNAL_ADMIN_SECRET and ROOK_EXTERNAL_USER_SECRET is not supported'
  means: both kinds of keys are set in the shell that runs import-external-cluster.sh
  cure: Unset one of the two variables, as a rule ROOK_EXTERNAL_ADMIN_SECRET, and start the script again.
  seen: 'Providing both ROOK_EXTERNAL_ADMIN_SECRET and ROOK_EXTERNAL_USER_SECRET is not supported, choose one only.'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/import-external-cluster.sh
- says: 'external subvolume group deletion is not supported, delete it manually'
  means: the group lies on an external Ceph cluster, where Rook deletes nothing
  cure: The Kubernetes object goes away by itself. Delete the group on the Ceph side only after its volumes are proved unused.
  seen: 'external subvolume group deletion is not supported, delete it manually'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/subvolumegroup/controller.go
# Pools, filesystems, clients
- says: 'pool "{pool}" cannot be deleted because it is not empty or has dependents'
  means: the CephBlockPool {pool} is being deleted, but images of volumes still lie in it
  cure: 'Delete the PVCs and snapshots that use the pool; the deletion then ends. Images that no PersistentVolume names any more show up in "rbd ls {pool}" and "rbd trash ls {pool}"; delete those by hand only after checking each.'
  run: ['kubectl get pv -o custom-columns=NAME:.metadata.name,POOL:.spec.csi.volumeAttributes.pool,IMAGE:.spec.csi.volumeAttributes.imageName']
  seen: 'failed to delete pool "replicapool". : pool "replicapool" cannot be deleted because it is not empty or has dependents'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/controller.go
- says: 'mirroring must be disabled in all radosnamespaces in the pool'
  means: mirroring was turned off for the pool while one of its CephBlockPoolRadosNamespaces still mirrors
  cure: Remove spec.mirroring from the CephBlockPoolRadosNamespaces of this pool first, then from the pool.
  run: ['kubectl -n {ns} get cephblockpoolradosnamespaces']
  seen: 'mirroring must be disabled in all radosnamespaces in the pool before disabling mirroring in the pool'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/controller.go
- says: 'unrecognized failure domain'
  means: failureDomain of the pool is a word that the CRUSH map does not know as a kind of place
  cure: Set failureDomain to osd, host, rack, zone or another kind that "ceph osd crush dump" lists under types.
  run: ['kubectl -n {ns} get cephblockpools -o custom-columns=NAME:.metadata.name,DOMAIN:.spec.failureDomain']
  seen: 'invalid pool CR "replicapool" spec: unrecognized failure domain node'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'requireSafeReplicaSize is true, must be false'
  means: the pool has replicated.size 1, and that is refused while requireSafeReplicaSize is true
  cure: Set replicated.size to 3. Only for data that may be lost, set replicated.requireSafeReplicaSize to false instead.
  seen: 'invalid pool CR "replicapool" spec: error pool size is 1 and requireSafeReplicaSize is true, must be false'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'must be a factor of the replica count'
  means: replicated.size of the pool cannot be divided by replicasPerFailureDomain
  cure: Choose both so that the division is even, for example size 4 with replicasPerFailureDomain 2.
  seen: 'error replicasPerFailureDomain is 2 must be a factor of the replica count 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'pools in a stretch cluster must have replication size 4'
  means: a pool of a stretch cluster has another replicated.size than 4, two copies per zone
  cure: Set replicated.size of the pool to 4.
  seen: 'invalid pool CR "replicapool" spec: pools in a stretch cluster must have replication size 4'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'erasure coded pools are not supported in stretch clusters'
  means: the pool has erasureCoded settings in a stretch cluster, which knows replicated pools only
  cure: Use replicated with size 4 instead of erasureCoded.
  seen: 'invalid pool CR "ecpool" spec: erasure coded pools are not supported in stretch clusters'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'both replication and erasure code settings cannot be specified'
  means: the pool has replicated and erasureCoded settings at once
  cure: Remove one of the two. A pool that exists cannot change from one kind to the other; make a new pool for that.
  seen: 'invalid pool CR "replicapool" spec: both replication and erasure code settings cannot be specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'no osds available for the device class "{class}"'
  means: the pool asks for OSDs of the device class {class}, and there are none
  cure: Correct deviceClass of the pool to one that "ceph osd crush class ls" shows, or set deviceClass {class} for some disks in spec.storage of the CephCluster.
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-osd -L device-class']
  seen: 'failed to validate primary device class "nvme": no osds available for the device class "nvme"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'cannot create subvolume group'
  means: the CephFilesystem that the CephFilesystemSubVolumeGroup names does not exist or is not ready
  cure: Correct spec.filesystemName by recreating the group (the field is fixed), or repair the CephFilesystem; the group then comes by itself.
  run: ['kubectl -n {ns} get cephfilesystems,cephfilesystemsubvolumegroups']
  seen: 'failed to fetch ceph filesystem "myfs", cannot create subvolume group "group-a"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/subvolumegroup/controller.go
- says: 'failed to fetch ceph blockpool "{pool}", cannot create rados namespace'
  means: the CephBlockPool {pool} that the CephBlockPoolRadosNamespace names does not exist or is not ready
  cure: Make the CephBlockPool {pool}, or recreate the rados namespace with the right spec.blockPoolName, which cannot be changed later.
  run: ['kubectl -n {ns} get cephblockpools,cephblockpoolradosnamespaces']
  seen: 'failed to fetch ceph blockpool "replicapool", cannot create rados namespace "ns-a"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/radosnamespace/controller.go
- says: 'is disabled for block pool "{pool}", cannot enable mirroring for radosnamespace'
  means: a CephBlockPoolRadosNamespace wants mirroring, but its pool {pool} has it off
  cure: Set spec.mirroring.enabled of the CephBlockPool {pool} to true.
  run: ['kubectl -n {ns} get cephblockpool {pool} -o jsonpath=''{.spec.mirroring}''']
  seen: 'mirroring is disabled for block pool "replicapool", cannot enable mirroring for radosnamespace "ns-a"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/radosnamespace/controller.go
- says: 'MetadataServer.ActiveCount must be at least 1'
  means: spec.metadataServer.activeCount of the CephFilesystem is 0 or missing
  cure: Set spec.metadataServer.activeCount to 1.
  seen: 'invalid object filesystem "myfs" arguments: MetadataServer.ActiveCount must be at least 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/filesystem.go
- says: 'at least one data pool must be specified'
  means: spec.dataPools of the CephFilesystem is empty
  cure: Add at least one pool to spec.dataPools; the first should be replicated.
  seen: 'failed to create filesystem "myfs": at least one data pool must be specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/filesystem.go
- says: 'duplicate pool names in the data pool spec'
  means: two entries of spec.dataPools of the CephFilesystem have the same name
  cure: Give each data pool its own name; do not rename pools that hold data, since a new name means a new pool.
  seen: 'invalid object filesystem "myfs" arguments: duplicate pool names in the data pool spec'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/filesystem.go
- says: 'failed enabling ceph fs "{fs}"'
  if: ['Object spec.dataPools.0.erasureCoded.dataChunks']
  means: 'the first data pool of {fs} is erasure coded, and Ceph takes only a replicated one as the default pool of a filesystem'
  cure: 'Put a replicated pool first in spec.dataPools, and keep the erasure coded one second. Name that one as pool in the StorageClass; without a name of its own it is then called {fs}-data1.'
  run: ['# with OSDs on three hosts or more: kubectl -n {ns} patch cephfilesystem {fs} --type json -p ''[{"op":"add","path":"/spec/dataPools/0","value":{"name":"default","replicated":{"size":3}}}]''']
  seen: 'failed to create filesystem "myfs": failed enabling ceph fs "myfs": exit status 22'
  source: https://github.com/rook/rook/issues/9244
- says: 'failed enabling ceph fs "{fs}"'
  means: Ceph refuses to make the filesystem {fs} from its pools, mostly because its first data pool is already marked for another use, such as NFS or RBD
  cure: Give the CephFilesystem pools of its own, which no RBD or NFS uses ("ceph osd pool ls detail" shows the mark). Do not change the mark of a pool that holds data of another kind.
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls', '# to give its pools other names: kubectl -n {ns} edit cephfilesystem {fs}']
  seen: 'failed to create filesystem "myfs": failed enabling ceph fs "myfs": exit status 22'
  source: https://github.com/rook/rook/issues/9336
- says: 'ignoring reserved name "{name}"'
  means: the CephClient is called {name}, a user that Ceph or Rook needs itself
  cure: Make the CephClient under another name.
  seen: 'failed to validate client "admin" arguments: ignoring reserved name "admin"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/client/controller.go
- says: 'failed to validate rbd-mirror bootstrap peer secret "{secret}" data'
  means: the Secret {secret} named in the pool lacks the key token or pool that mirroring needs
  cure: Take the token from the Secret that status.info.rbdMirrorBootstrapPeerSecretName of the pool on the other cluster names, and put it with the key pool into {secret}.
  run: ['kubectl -n {ns} describe secret {secret}']
  seen: 'failed to validate rbd-mirror bootstrap peer secret "peer-a" data: key "token" not found in secret "peer-a" data'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/peers.go
- says: 'contains images or snapshots and cannot be deleted'
  means: the pool or rados namespace is being deleted, but volumes or snapshots still lie in it
  cure: 'Delete the PVCs, snapshots and PersistentVolumes that use it; the deletion then ends by itself. To keep the data, leave them: nothing is removed as long as they exist.'
  run: ['kubectl get pv -o custom-columns=NAME:.metadata.name,POOL:.spec.csi.volumeAttributes.pool,CLUSTER:.spec.csi.volumeAttributes.clusterID']
  seen: 'pool "replicapool" contains images or snapshots and cannot be deleted'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/pool.go
- says: pool "{pool}" contains images/snapshots
  means: the pool {pool} is being deleted, but RBD images or snapshots still lie in it, so Rook keeps it
  cure: 'Delete what still uses the pool {pool}: VolumeSnapshots, PVCs and released PersistentVolumes, then images that are left ("rbd rm", "rbd trash purge"). Rook then deletes the pool by itself. To keep the data, leave it as it is: nothing is removed.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls -l {pool}', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}', 'kubectl get pv']
  seen: 'failed to delete pool "replicapool": failed to check if pool "replicapool" has rbd images: pool "replicapool" contains images/snapshots'
  source: https://github.com/rook/rook/issues/6002
- says: 'failed to create crush rule {rule}: exit status 22'
  means: 'Ceph refuses the CRUSH rule {rule}: no OSD has the deviceClass of the pool, or the cluster does not know its failureDomain'
  cure: Correct deviceClass (hdd, ssd, nvme) in the spec of the pool to a class that "ceph osd crush class ls" shows, and failureDomain to one that "ceph osd tree" has, such as host. Rook then creates the pool by itself.
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush class ls', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'failed to create replicated crush rule "shared-replicated": failed to create crush rule shared-replicated: exit status 22'
  source: https://github.com/ceph/ceph/blob/main/src/crush/CrushWrapper.cc
- says: 'failed to create crush rule {rule}: exit status 2'
  means: Ceph refuses the CRUSH rule {rule}, because the crushRoot of the pool does not exist
  cure: Correct crushRoot in the spec of the pool to a root that "ceph osd tree" shows, mostly default, or remove it. Rook then creates the pool by itself.
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'failed to create crush rule replicapool: exit status 2'
  source: https://github.com/ceph/ceph/blob/main/src/crush/CrushWrapper.cc
- says: 'failed to delete ceph filesystem subvolume group "{group}", remove the subvolumes first'
  means: the CephFilesystemSubVolumeGroup {group} is being deleted, but volumes still lie in it
  cure: Delete the PVCs and snapshots of CephFS that use this group; the deletion then ends by itself.
  run: ['kubectl get pv -o custom-columns=NAME:.metadata.name,FS:.spec.csi.volumeAttributes.fsName,CLUSTER:.spec.csi.volumeAttributes.clusterID']
  seen: 'failed to delete ceph filesystem subvolume group "group-a", remove the subvolumes first: exit status 39'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/subvolumegroup/controller.go
- says: 'unrecognized crush root {root}'
  means: crushRoot of the pool is {root}, and the CRUSH map has no such root
  cure: 'Correct crushRoot, or leave it out to use the root default. "ceph osd crush tree" lists the roots; a root of your own must be made with Ceph commands in the toolbox first.'
  run: ['kubectl -n {ns} get cephblockpools -o custom-columns=NAME:.metadata.name,ROOT:.spec.crushRoot']
  seen: 'invalid pool CR "replicapool" spec: unrecognized crush root ssd'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'either of erasurecoded or replicated fields should be set'
  means: the pool has neither replicated.size nor erasureCoded settings
  cure: Set replicated.size of the pool to 3, or give dataChunks and codingChunks under erasureCoded.
  seen: 'invalid pool spec: either of erasurecoded or replicated fields should be set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/pool.go
- says: 'both erasurecoded and replicated fields cannot be set at the same time'
  means: the pool has replicated.size and erasureCoded settings at once
  cure: Remove one of the two. A pool that exists cannot change from one kind to the other; make a new pool for that.
  seen: 'invalid pool spec: both erasurecoded and replicated fields cannot be set at the same time'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/pool.go
- says: 'ceph built-in pool "{pool}" cannot be erasure coded'
  means: the CephBlockPool {pool} stands for .mgr, .nfs or .rgw.root, which Ceph needs as replicated pools
  cure: Use replicated with size 3 instead of erasureCoded.
  seen: 'invalid CephBlockPool spec: ceph built-in pool "builtin-mgr" cannot be erasure coded'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/pool.go
- says: 'schedule interval cannot be empty if start time is specified'
  means: an entry of mirroring.snapshotSchedules has startTime but no interval
  cure: Add an interval such as 24h to that entry.
  seen: 'invalid pool CR "replicapool" spec: schedule interval cannot be empty if start time is specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
# Object stores, their users and bucket claims
- says: 'could not find CephObjectStore "{store}" referenced by CephObjectStoreUser'
  means: spec.store of the CephObjectStoreUser names {store}, and no such CephObjectStore exists in that namespace
  cure: 'Correct spec.store. If the store lies in another namespace, set spec.clusterNamespace of the user and list the namespace of the user in spec.allowUsersInNamespaces of the store.'
  run: ['kubectl get cephobjectstores -A']
  seen: 'could not find CephObjectStore "my-store" referenced by CephObjectStoreUser "app/my-user"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'failed to create object user "rgw-admin-ops-user"'
  means: the operator cannot make its own user in the object store, so no users and buckets can be made
  cure: 'The text after it decides. "still initializing": wait. A timeout: placement groups of the store''s pools are not active, repair Ceph. "period does not have zone": the multisite settings are incomplete; set the zone, zone group and realm objects right.'
  run: ['kubectl -n {ns} get cephobjectstores,cephobjectzones,cephobjectzonegroups,cephobjectrealms']
  seen: 'failed to create or retrieve rgw admin ops user: failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store"'
  source: https://github.com/rook/rook/issues/12024
- says: 'failed to commit RGW configuration period changes{...}signal: interrupt'
  means: Ceph answered too slowly for the last step in making the object store
  cure: 'Bring all placement groups to active+clean. If they are, set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "60". The operator then tries again by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg stat']
  seen: 'failed to commit config changes after creating multisite config for CephObjectStore "rook-ceph/my-store": failed to commit RGW configuration period changes: signal: interrupt'
  source: https://github.com/rook/rook/issues/12024
- says: failed to commit RGW configuration period changes{...}exit status 2
  means: the realm of an earlier object store of the same name is left over in pool .rgw.root, and its period names a zone that no longer exists
  cure: Give the CephObjectStore another name. To keep the name, compare master_zone in "radosgw-admin period get" with "radosgw-admin zone list" and correct the zonegroup, or delete the realm that is left over once no bucket in it is needed.
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period get', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list']
  seen: 'failed to commit RGW configuration period changes%!(EXTRA []string=[]): exit status 2'
  source: https://github.com/rook/rook/issues/12024
- says: 'failed to get secret "{secret}" containing TLS certificate defined in'
  means: spec.gateway.sslCertificateRef of the CephObjectStore names the Secret {secret}, which does not exist
  cure: Make the Secret {secret} in the namespace of the store, with type kubernetes.io/tls or with the key cert, or correct spec.gateway.sslCertificateRef.
  run: ['kubectl -n {ns} get secret {secret}']
  seen: 'failed to get secret "rgw-tls" containing TLS certificate defined in "my-store": secrets "rgw-tls" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'failed to get TLS certificate from secret, token is "{type}" but key "{key}" does not exist'
  means: the Secret with the certificate of the object store has the type {type} but lacks the key {key}
  cure: Put the certificate and its private key together under the key cert of an Opaque Secret, or make a Secret of the type kubernetes.io/tls with tls.crt and tls.key.
  run: ['kubectl -n {ns} get cephobjectstores -o custom-columns=NAME:.metadata.name,SECRET:.spec.gateway.sslCertificateRef']
  seen: 'failed to get TLS certificate from secret, token is "Opaque" but key "cert" does not exist'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'failed to get TLS certificate from secret, unknown secret type "{type}"'
  means: the Secret in spec.gateway.sslCertificateRef has the type {type}, which Rook does not read
  cure: Recreate the Secret with the type kubernetes.io/tls or Opaque.
  seen: 'failed to get TLS certificate from secret, unknown secret type "kubernetes.io/dockerconfigjson"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'x509: certificate is valid for {...}, not rook-ceph-rgw-{service}'
  means: the certificate of the object store lacks the name of its Service, by which the operator calls it
  cure: 'Issue the certificate with rook-ceph-rgw-{service} among its names (SAN) too; or set spec.hosting.advertiseEndpoint to a name that the certificate has (Rook 1.15 or later).'
  run: ['# when its Secret has the new certificate: kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw']
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user": x509: certificate is valid for s3.example.org, not rook-ceph-rgw-my-store.rook-ceph.svc'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/object-storage.md
- says: 'is not ready yet (phase'
  in: [rook-ceph-operator]
  weak: true
  means: the CephObjectStore waits for its CephObjectZone, which is not set up yet
  cure: Look at the status of the CephObjectZone, its zone group and its realm, in this order, and repair the first that is not ready.
  run: ['kubectl -n {ns} get cephobjectzones,cephobjectzonegroups,cephobjectrealms']
  seen: 'CephObjectZone "zone-a" is not ready yet (phase "Failure"). waiting for it to be configured'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/controller.go
- says: 'object store cannot be configured until shared pools exist'
  means: spec.sharedPools of the CephObjectStore names a pool that does not exist
  cure: Make a CephBlockPool with that name and spec.application rgw, or correct spec.sharedPools before the store is in use.
  run: ['kubectl -n {ns} get cephblockpools', 'kubectl -n {ns} get cephobjectstores -o custom-columns=NAME:.metadata.name,POOLS:.spec.sharedPools']
  seen: 'object store cannot be configured until shared pools exist: sharedPool do not exist: rgw-meta'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'are mutually exclusive. Only one of them can be set'
  in: [rook-ceph-operator]
  means: the CephObjectStore has a pool of its own and a shared pool for the same purpose
  cure: Remove either metadataPool and dataPool or sharedPools from the spec; keep the kind that already holds data.
  seen: 'invalidObjStorePoolConfig: object store dataPool and sharedPools.dataPool=rgw-data are mutually exclusive. Only one of them can be set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'spec.gateway.instances must be set to at least 1'
  means: spec.gateway.instances of the CephObjectStore is 0 or missing, so the store has no gateway to answer
  cure: Set spec.gateway.instances to 1 or more.
  seen: 'W | ceph-object-controller: spec.gateway.instances must be set to at least 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'all peer zones must be deleted, or a peer zone must be manually set as the master zone'
  means: the object store that is being deleted is the master zone, and other zones still copy from it
  cure: Make another zone the master after it has all data, or delete the other zones first; the deletion then goes on.
  run: ['kubectl -n {ns} get cephobjectzones']
  seen: 'all peer zones must be deleted, or a peer zone must be manually set as the master zone after that peer has all necessary data synched to it'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/dependents.go
- says: '"msg"="unsupported provisioner"'
  in: [rook-ceph-operator]
  means: the StorageClass of an ObjectBucketClaim names a provisioner that this operator does not serve
  cure: Recreate the StorageClass with the provisioner {ns}.ceph.rook.io/bucket, or the one in the line "launched watching for provisioner" of the operator; ROOK_OBC_WATCH_OPERATOR_NAMESPACE decides which. Classes of other products are ignored rightly.
  run: ['kubectl get storageclass -o custom-columns=NAME:.metadata.name,PROVISIONER:.provisioner']
  seen: 'controller.go:223]  "msg"="unsupported provisioner" "key"="metrics/backups" "got"="ceph.rook.io/bucket"'
  source: https://github.com/rook/rook/issues/5675
- says: 'OBC config "{key}" is not allowed'
  releases: 'rook >=1.17'
  means: the ObjectBucketClaim uses {key}, which administrators must allow first since Rook 1.17
  cure: 'Add {key} to ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS in the ConfigMap rook-ceph-operator-config (default maxObjects,maxSize), if users may set it; or remove {key} from the claim.'
  run: ['kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS":"maxObjects,maxSize,{key}"}}''']
  seen: 'error provisioning bucket: failed to process additionalConfig: OBC config "bucketPolicy" is not allowed'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/util.go
- says: 'cephObjectStore not found'
  means: the StorageClass of the bucket claim names a CephObjectStore that does not exist
  cure: Recreate the StorageClass with objectStoreName and objectStoreNamespace of an existing CephObjectStore; these parameters cannot be changed.
  run: ['kubectl get cephobjectstores -A', 'kubectl get storageclass -o yaml']
  seen: 'error provisioning bucket: failed to set admin ops api client: cephObjectStore not found: cephobjectstores.ceph.rook.io "my-store" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/util.go
- says: 'failed to list buckets in CephObjectStore'
  means: the CephObjectStore is being deleted, but its gateway does not tell whether buckets are left
  cure: Bring the pods rook-ceph-rgw-* back, so that the operator can look for buckets; the deletion then goes on or names the buckets that hold it.
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-rgw']
  seen: 'failed to get dependents of CephObjectStore "rook-ceph/my-store": failed to list buckets in CephObjectStore "rook-ceph/my-store"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/dependents.go
- says: 'displayName "{...}" is not IAM-compatible'
  means: the CephObjectStoreUser belongs to an account, and its display name has characters that accounts forbid
  cure: Set spec.displayName to letters, digits and + = , . @ - _ without spaces.
  seen: 'displayName "my user" is not IAM-compatible (must match [\w+=,.@-]+) when accountRef is set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'referenced CephObjectStoreAccount "{account}" not found'
  means: spec.accountRef of the CephObjectStoreUser names {account}, which does not exist
  cure: Make the CephObjectStoreAccount {account}; the user then follows by itself. accountRef cannot be changed later, so for another account recreate the user.
  run: ['kubectl -n {ns} get cephobjectstoreaccounts']
  seen: 'referenced CephObjectStoreAccount "team-a" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'object store name cannot be longer than 38 characters'
  means: the name of the CephObjectStore is too long for the objects that Rook derives from it
  cure: Make the CephObjectStore under a name of at most 38 characters; with the chart rook-ceph-cluster set cephObjectStores[].name.
  seen: 'invalid object store "a-very-long-name-of-an-object-store-in-test" arguments: object store name cannot be longer than 38 characters'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/object.go
- says: 'either of port or securePort fields should be not be zero'
  means: the CephObjectStore has neither spec.gateway.port nor securePort, so its gateways would not listen anywhere
  cure: Set spec.gateway.port to 80, or securePort to 443 together with sslCertificateRef.
  seen: 'invalid create: either of port or securePort fields should be not be zero'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/object.go
- says: 'does not allow creating users namespace "{namespace}"'
  means: the CephObjectStoreUser lives in {namespace}, which spec.allowUsersInNamespaces of its store does not list
  cure: Add {namespace} to spec.allowUsersInNamespaces of the CephObjectStore; the user follows by itself.
  run: ['kubectl get cephobjectstores -A -o custom-columns=NAME:.metadata.name,ALLOWED:.spec.allowUsersInNamespaces']
  seen: 'object store "my-store" does not allow creating users namespace "app", the namespace must first be added to allowUsersInNamespaces'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'NoSuchBucket'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  weak: true
  means: 'the object store has no bucket of this name: it was deleted there, or the gateway takes the host name by which it is called for a bucket'
  cure: 'See with "radosgw-admin bucket list" whether the bucket still exists. If it does, remove rgw_dns_name where it is set: rook-config-override, spec.cephConfig or spec.gateway.rgwConfig. Since Rook 1.15 host names of your own belong into spec.hosting.dnsNames of the CephObjectStore.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket list', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump']
  seen: 'error provisioning bucket: Provision: can''t create ceph user: failed to get ceph user "ceph-user-x1": NoSuchBucket tx000001-0061ea-3a6490-my-store'
  source: https://github.com/rook/rook/issues/15084
- says: 'NoSuchBucket'
  in: ['objectbucketclaim', 'cephobjectstore', 'rook-ceph-operator']
  if: ['Setting rgw_dns_name']
  lasts: true
  means: 'rgw_dns_name is set to another name than the one by which the operator calls the gateway, so the gateway takes that host name for a bucket'
  cure: 'Remove rgw_dns_name from "ceph config dump" (ceph config rm), rook-config-override and spec.cephConfig, and restart the gateways and the operator. Since Rook 1.15 list own host names in spec.hosting.dnsNames of the CephObjectStore, which keeps the name of the Service valid.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump', 'kubectl -n {ns} get configmap rook-config-override -o jsonpath=''{.data.config}''']
  seen: 'error provisioning bucket: Provision: can''t create ceph user: failed to get ceph user "ceph-user-x1": NoSuchBucket tx000001-0061ea-3a6490-my-store'
  source: 'https://github.com/rook/rook/issues/15084'
- says: 'NoSuchBucket'
  in: ['cephobjectstore', 'objectbucketclaim', 'rook-ceph-operator']
  if: ['ConfigMap/rook-config-override data.config has rgw_dns_name']
  lasts: true
  means: 'rgw_dns_name is set to another name than the one by which the operator calls the gateway, so the gateway takes that host name for a bucket'
  cure: 'Remove rgw_dns_name from "ceph config dump" (ceph config rm), rook-config-override and spec.cephConfig, and restart the gateways and the operator. Since Rook 1.15 list own host names in spec.hosting.dnsNames of the CephObjectStore, which keeps the name of the Service valid.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump', 'kubectl -n {ns} get configmap rook-config-override -o jsonpath=''{.data.config}''']
  seen: 'error provisioning bucket: Provision: can''t create ceph user: failed to get ceph user "ceph-user-x1": NoSuchBucket tx000001-0061ea-3a6490-my-store'
  source: 'https://github.com/rook/rook/issues/15084'
- says: 'CR store pools are missing: {...}'
  means: the CephObjectStore names no pools of its own, and the pools that it should take over do not exist
  cure: Add metadataPool and dataPool to its spec, or sharedPools with pools that exist.
  run: ['kubectl -n {ns} get cephobjectstores -o yaml']
  seen: 'object store pools configuration failed: CR store pools are missing: [my-store.rgw.control my-store.rgw.meta]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'realm pull failed for reason'
  means: this cluster could not fetch the realm from the other one, because the endpoint or the keys in its Secret are not right
  cure: 'Try "curl" on spec.pull.endpoint of the CephObjectRealm from the operator pod: it must be a gateway of the master zone, and its certificate must be trusted here. If it answers, copy the Secret <realm>-keys from the master cluster again, and see there with "radosgw-admin user list" that <realm>-system-user exists.'
  run: ['kubectl -n {ns} get cephobjectrealms -o custom-columns=NAME:.metadata.name,ENDPOINT:.spec.pull.endpoint', 'kubectl -n {ns} get secret']
  seen: 'realm pull failed for reason: . request failed: (2202) Unknown error 2202: exit status 154'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-multisite.md
- says: 'failed to find key "{key}" in secret "{secret}" data. user likely created or modified the secret manually'
  means: the Secret {secret} with the keys of a realm lacks the entry {key}
  cure: 'Put access-key and secret-key of the system user of the master zone into {secret}. On the master cluster they stand in the Secret <realm>-keys, or in "radosgw-admin user info --uid=<realm>-system-user".'
  run: ['kubectl -n {ns} describe secret {secret}']
  seen: 'failed to find key "access-key" in secret "realm-a-keys" data. user likely created or modified the secret manually and should add the missing key back into the secret'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'failed to validate vault kv version, only v2 is supported'
  means: spec.security.kms of the CephObjectStore asks for version 1 of the kv engine, which the gateway cannot use
  cure: Set VAULT_BACKEND to v2 in spec.security.kms.connectionDetails and give the store an engine of version 2 in Vault.
  seen: 'failed to validate vault kv version, only v2 is supported'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'vault secret engine is not transit'
  means: spec.security.s3 of the CephObjectStore names another engine of Vault than transit, the only one for SSE-S3
  cure: Set VAULT_SECRET_ENGINE to transit in spec.security.s3.connectionDetails and enable that engine in Vault.
  seen: 'vault secret engine is not transit'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'object store name mismatch between topic and bucket'
  means: a bucket notification joins a bucket of one object store with a CephBucketTopic of another
  cure: Set objectStoreName and objectStoreNamespace of the CephBucketTopic to the store that the StorageClass of the bucket claim names.
  run: ['kubectl get cephbuckettopics -A', 'kubectl get storageclass -o yaml']
  seen: 'object store name mismatch between topic and bucket. "rook-ceph/my-store" != "rook-ceph/other"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/notification/controller.go
- says: 'no ARN in topic. CephBucketTopic "{topic}" was not provisioned yet'
  means: a bucket notification uses the CephBucketTopic {topic}, which the object store has not accepted yet
  cure: Correct endpoint or object store of the CephBucketTopic {topic}, as its status says; the notification then follows by itself.
  run: ['kubectl get cephbuckettopics -A']
  seen: 'no ARN in topic. CephBucketTopic "app/my-topic" was not provisioned yet'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/topic/provisioner.go
- says: 'Ceph COSI Driver namespace must be same as operator'
  means: the CephCOSIDriver was made in another namespace than the one of the Rook operator
  cure: Delete it and make it in the namespace {operator_ns}.
  run: ['kubectl get cephcosidrivers -A']
  seen: 'failed to reconcile CephCOSIDriver "app/ceph-cosi-driver". Ceph COSI Driver namespace must be same as operator'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/cosi/controller.go
- says: 'more than one instance of CephCOSIDriver found'
  means: there are several CephCOSIDrivers in the Kubernetes cluster, and Rook serves only a single one
  cure: Keep the one in the namespace of the operator and delete the others.
  run: ['kubectl get cephcosidrivers -A']
  seen: 'more than one instance of CephCOSIDriver found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/cosi/controller.go
# NFS
- says: 'System Security Services Daemon (SSSD) is enabled, but no runtime option is specified'
  means: spec.security.sssd of the CephNFS lacks sidecar, so Rook does not know how to run SSSD
  cure: Add spec.security.sssd.sidecar with an image to the CephNFS, or remove spec.security.sssd.
  seen: 'failed to validate security spec for CephNFS "rook-ceph/my-nfs": System Security Services Daemon (SSSD) is enabled, but no runtime option is specified; supported: [runInSidecar]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/nfs.go
- says: 'Kerberos is enabled with {part} from a VolumeSource, but no source is specified'
  means: spec.security.kerberos of the CephNFS has an empty volumeSource for its {part}
  cure: Name the ConfigMap or Secret with the {part} under volumeSource of the CephNFS.
  seen: 'failed to validate security spec for CephNFS "rook-ceph/my-nfs": Kerberos is enabled with keytab from a VolumeSource, but no source is specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/nfs.go
# Drains and disruption budgets
- says: 'OSD(s) {...} are down and PGs are not clean'
  means: OSDs are down and data are not yet fully copied, so Rook lets no other failure domain be drained
  cure: Bring the OSDs named there back, or wait until Ceph has copied their data; the budgets rook-ceph-osd-* then go away by themselves and the next drain succeeds.
  run: ['kubectl -n {ns} get pdb', 'kubectl -n {ns} get pod -l app=rook-ceph-osd']
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'OSDs are up but PGs are not clean from previous drain event'
  means: the drained node is back, but Ceph still brings its data up to date, and until then no other node may be drained
  cure: 'Wait for active+clean; then the next drain succeeds. If it never comes, see which placement groups hang: a state like "scrubbing" or "remapped" that counts as unclean can be allowed in spec.disruptionManagement.pgHealthyRegex.'
  run: ['kubectl -n {ns} get configmap rook-ceph-pdbstatemap -o yaml']
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfilling Count:5}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'but no node drain is detected'
  weak: true
  means: an OSD is down although its node is neither cordoned nor gone, so its pod or disk has a fault
  cure: See why the pod of that OSD is not ready, and repair it before any node is drained.
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-osd -o wide']
  seen: 'osd "rook-ceph-osd-3" is down on node "worker-1" but no node drain is detected'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'failed to get the topology location label "{label}" in OSD deployment "{deployment}"'
  means: pools spread their copies by a kind of place that the OSD {deployment} has no label for, so Rook manages no disruption budgets
  cure: Give the nodes the topology label that failureDomain of the pools asks for (for example topology.kubernetes.io/zone), then restart the operator; or set failureDomain back to host.
  run: ['kubectl -n {ns} get cephblockpools -o custom-columns=NAME:.metadata.name,DOMAIN:.spec.failureDomain', 'kubectl get nodes -L topology.kubernetes.io/zone']
  seen: 'failed to get the topology location label "topology-location-zone" in OSD deployment "rook-ceph-osd-0"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'error when evicting pods/"rook-ceph-mon-'
  means: one mon is already missing, and the budget rook-ceph-mon-pdb allows no second
  cure: Bring the missing mon back first, or let Rook replace it (10 to 20 minutes, needs a free node); the drain then goes on by itself.
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon -o wide', 'kubectl -n {ns} get pdb rook-ceph-mon-pdb']
  seen: 'error when evicting pods/"rook-ceph-mon-e-f96ff7588-nnwm9" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/issues/13168
- says: 'error when evicting pods/"rook-ceph-osd-'
  means: OSDs in another failure domain are down or still recover, so the budget of Rook allows no drain here
  cure: 'Wait until the placement groups are active+clean and all OSDs of other hosts are up; the drain then goes on by itself. Drain one failure domain at a time.'
  run: ['kubectl -n {ns} get pdb', 'kubectl -n {ns} get pod -l app=rook-ceph-osd -o wide']
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
# CSI drivers as Rook installs them, and the Helm charts
- says: 'serviceaccount "{account}-ctrlplugin-sa" not found'
  releases: 'rook >=1.20'
  means: since Rook 1.20 the drivers and their ServiceAccounts come from a chart of their own, ceph-csi-drivers, and it is not installed
  cure: 'Helm: install the chart ceph-csi-drivers in the namespace of the operator, with the values file that Rook ships for it. Manifests: apply csi-operator.yaml of this Rook release. The pods then appear within minutes; mounted volumes are not touched.'
  run: ['helm repo add ceph-csi-operator https://ceph.github.io/ceph-csi-operator', 'helm upgrade --install ceph-csi-drivers ceph-csi-operator/ceph-csi-drivers -n {operator_ns} -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/charts/ceph-csi-drivers/values.yaml']
  seen: 'Error creating: pods "rook-ceph.rbd.csi.ceph.com-ctrlplugin-7c9d-" is forbidden: error looking up service account rook-ceph/rbd-ctrlplugin-sa: serviceaccount "rbd-ctrlplugin-sa" not found'
  source: https://github.com/rook/rook/issues/17644
- says: 'serviceaccount "{account}-nodeplugin-sa" not found'
  releases: 'rook >=1.20'
  means: since Rook 1.20 the drivers and their ServiceAccounts come from a chart of their own, ceph-csi-drivers, and it is not installed
  cure: 'Helm: install the chart ceph-csi-drivers in the namespace of the operator, with the values file that Rook ships for it. Manifests: apply csi-operator.yaml of this Rook release. The pods then appear within minutes.'
  run: ['helm repo add ceph-csi-operator https://ceph.github.io/ceph-csi-operator', 'helm upgrade --install ceph-csi-drivers ceph-csi-operator/ceph-csi-drivers -n {operator_ns} -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/charts/ceph-csi-drivers/values.yaml']
  seen: 'Error creating: pods "rook-ceph.cephfs.csi.ceph.com-nodeplugin-" is forbidden: error looking up service account rook-ceph/cephfs-nodeplugin-sa: serviceaccount "cephfs-nodeplugin-sa" not found'
  source: https://github.com/rook/rook/issues/18081
- says: 'conflicts with "rook" using'
  means: Helm 4 and the operator both claim the same fields of an object, so Helm refuses to write them
  cure: Run the upgrade again with --force-conflicts, or set the named fields in the chart values to what the object has now. In Flux or Argo CD turn on forcing of conflicts for this release.
  seen: 'conflict occurred while applying object rook-ceph/rook-ceph ceph.rook.io/v1, Kind=CephCluster: Apply failed with 4 conflicts: conflicts with "rook" using ceph.rook.io/v1'
  source: https://github.com/rook/rook/issues/17439
- says: 'spec.cephVersion.imagePullPolicy in body must be of type string'
  releases: 'rook >=1.19, rook <1.19.1'
  means: the chart rook-ceph-cluster 1.19.0 writes an empty imagePullPolicy, which server-side apply refuses
  cure: Use the chart 1.19.1 or later, or set cephImage.imagePullPolicy in its values to IfNotPresent.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.cephVersion.imagePullPolicy: Invalid value: "null": spec.cephVersion.imagePullPolicy in body must be of type string: "null"'
  source: https://github.com/rook/rook/issues/16947
- says: 'driver already exists with prefix "{old}", cannot use prefix "{new}"'
  means: CSI_DRIVER_NAME_PREFIX was changed from {old} to {new}, but volumes and StorageClasses carry the old driver name
  cure: Set CSI_DRIVER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config back to {old}.
  run: ['kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_DRIVER_NAME_PREFIX":"{old}"}}''']
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_DRIVER_NAME_PREFIX = {old}']
  seen: 'rbd driver already exists with prefix "rook-ceph", cannot use prefix "storage"'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/spec.go
- says: 'driver name prefix "{prefix}." should not end with a dot'
  means: CSI_DRIVER_NAME_PREFIX ends with a dot, and Rook adds one itself
  cure: Remove the last dot from CSI_DRIVER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config.
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_DRIVER_NAME_PREFIX = {prefix}']
  seen: 'driver name prefix "rook-ceph." should not end with a dot'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/csi.go
- says: 'failed to retrieve "{map}" configmap'
  weak: true
  in: [rook-ceph-operator]
  means: the ConfigMap {map} is missing in the namespace of the operator
  cure: Make the ConfigMap; for rook-ceph-operator-config an empty one is enough, since the operator only needs it to exist.
  run: ['kubectl -n {operator_ns} create configmap {map}']
  seen: 'failed to retrieve "rook-ceph-operator-config" configmap. configmaps "rook-ceph-operator-config" not found'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-common-issues.md
- says: 'configmap "rook-ceph-csi-config" not found'
  means: the ConfigMap rook-ceph-csi-config, which tells the CSI pods where the mons are, was not made yet or was deleted
  cure: Restart the operator; it makes the ConfigMap as soon as it handles a CephCluster. If it stays away, repair the CephCluster first. The CSI pods then start by themselves.
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'MountVolume.SetUp failed for volume "ceph-csi-config": configmap "rook-ceph-csi-config" not found'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/spec.go
# Keys (cephx) and their rotation
- says: 'RADOS permission denied (error connecting to the cluster)'
  in: [rook-ceph-tools]
  means: the toolbox still uses the former admin key, which Rook has replaced since
  cure: Restart the toolbox; newer manifests of it notice a new key by themselves.
  run: ['kubectl -n {ns} rollout restart deploy/rook-ceph-tools']
  seen: '[errno 13] RADOS permission denied (error connecting to the cluster)'
  source: https://github.com/rook/rook/issues/18205
- says: '[errno 13] RADOS permission denied'
  in: [rook-ceph-operator]
  lasts: true
  means: the mons refuse the admin key of the operator, because they do not allow its cipher or know another key
  cure: 'If spec.security.cephx.allowedCiphers of the CephCluster is only aes256k, set it to aes and aes256k and daemon.keyType to aes until the mons have restarted, then remove keyType. Otherwise ceph-secret in the Secret rook-ceph-mon is not the key that the mons hold for client.admin: put the right one there.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.cephx}''']
  seen: 'failed to get ceph status. failed to get status. . [errno 13] RADOS permission denied (error connecting to the cluster): exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'failed to recover from prior admin cephx key rotation'
  releases: 'rook >=1.18'
  means: a change of the admin key was broken off, and the operator can use neither the old nor the new key
  cure: Upgrade to Rook 1.19.10, 1.20.6 or later, which repair several such cases. If it stays, read the valid key in a mon pod (ceph -n mon. -k /etc/ceph/keyring-store/keyring -m $ROOK_CEPH_MON_HOST auth get client.admin) and compare it with ceph-secret in the Secret rook-ceph-mon.
  seen: 'failed to recover from prior admin cephx key rotation: failed to list ceph auth using admin rotator client'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'keyGeneration cannot be decreased'
  means: a smaller keyGeneration was sent for spec.security.cephx than the object already has
  cure: Set keyGeneration in the manifest or chart values to the value of the running object, or higher to make new keys.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.cephx}''']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.security.cephx.daemon.keyGeneration: Invalid value: "integer": keyGeneration cannot be decreased'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'keyGeneration cannot be removed once set'
  means: the manifest no longer has keyGeneration in spec.security.cephx, although the object was given one before
  cure: Put keyGeneration back into the manifest or chart values with the value of the running object; to stop rotations set keyRotationPolicy to Disabled.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.cephx}''']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.security.cephx.daemon: Invalid value: "object": keyGeneration cannot be removed once set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'AUTH_INSECURE_SERVICE_KEY_TYPE'
  means: Ceph daemons still have keys of the old type aes, which new Ceph releases report as an error (CVE-2025-30156)
  cure: 'First let all daemons run the new Ceph release. Then set spec.security.cephx.daemon to keyRotationPolicy KeyGeneration and keyGeneration one higher than in status.cephx. Needs Rook 1.19.9 or 1.20.5. Leave csi.keyType at aes until all nodes run Linux 7.0.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.status.cephx}''']
  seen: 'AUTH_INSECURE_SERVICE_KEY_TYPE: 7 auth service entities with insecure key types'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'does not support key type "{type}"; change the requested keyType or upgrade Ceph'
  means: keyType {type} is set in spec.security.cephx, but the running Ceph release knows only keys of the type aes
  cure: Remove keyType from spec.security.cephx of the CephCluster, or upgrade Ceph to 19.2.6 or 20.2.4 first.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.cephx} {.status.version.version}''']
  seen: 'ceph version 19.2.3-0 squid does not support key type "aes256k"; change the requested keyType or upgrade Ceph'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/config/keyring/cephx.go
# Rights and container images
- says: 'User "system:serviceaccount:{namespace}:rook-ceph-{account}" cannot'
  means: the rights of rook-ceph-{account} are older than the operator, or name another namespace
  cure: Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. Then restart the operator.
  run: ['kubectl auth can-i --list --as=system:serviceaccount:{namespace}:rook-ceph-{account} -n {ns}']
  seen: 'deployments.apps is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot list resource "deployments" in API group "apps" at the cluster scope'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Upgrade/rook-upgrade.md
- says: 'didn''t have free ports for the requested pod ports'
  releases: 'rook >=1.11.0, rook <1.11.1'
  means: 'Rook 1.11.0 declares port 6800 for every OSD, so on the host network only one of them fits on a node'
  cure: 'Upgrade Rook to 1.11.1 or newer: it no longer declares the port, and the OSDs start by themselves.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: '0/4 nodes are available: 1 node(s) didn''t have free ports for the requested pod ports'
  source: https://github.com/rook/rook/issues/11792
- says: 'unable to validate against any security context constraint'
  in: [rook-ceph, csi-]
  lasts: true
  means: 'OpenShift does not allow these pods, because no SecurityContextConstraints (SCC) of Rook permit host folders, the host network or devices in this namespace'
  cure: Apply the SecurityContextConstraints from operator-openshift.yaml of Rook with the right namespaces; the Helm charts bring them on OpenShift. The pods then appear by themselves.
  run: ['kubectl get securitycontextconstraints']
  seen: 'Error creating: pods "csi-cephfsplugin-provisioner-5b6959d889-" is forbidden: unable to validate against any security context constraint: [spec.volumes[1]: Invalid value: "hostPath"]'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Getting-Started/ceph-openshift.md
- says: 'flag provided but not defined: -'
  in: [csi-, rook-ceph.]
  weak: true
  means: the CSI image is older than the operator that starts it, and does not know a new option
  cure: Remove own images (ROOK_CSI_CEPH_IMAGE and its neighbours) from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook takes the release that fits.
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'flag provided but not defined: -enable-read-affinity'
  source: https://github.com/red-hat-storage/ocs-operator/pull/1915
- says: 'flag provided but not defined: -enable-volume-group-snapshots'
  in: [csi-, rook-ceph.]
  means: the CRDs of VolumeGroupSnapshot are still the old v1alpha1, so Rook gives csi-snapshotter a flag that release 8.2 no longer knows
  cure: Install the v1beta1 CRDs of external-snapshotter 8.2 in place of the old ones (groupsnapshot.storage.k8s.io); delete the old ones first if no group snapshot exists. Until then set ROOK_CSI_SNAPSHOTTER_IMAGE in ConfigMap rook-ceph-operator-config to registry.k8s.io/sig-storage/csi-snapshotter:v8.1.1.
  run: ['kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_SNAPSHOTTER_IMAGE":"registry.k8s.io/sig-storage/csi-snapshotter:v8.1.1"}}''', 'kubectl get volumegroupsnapshots,volumegroupsnapshotcontents -A', 'kubectl get crd volumegroupsnapshots.groupsnapshot.storage.k8s.io -o jsonpath=''{.spec.versions[*].name}''']
  seen: 'flag provided but not defined: -enable-volume-group-snapshots'
  source: https://github.com/rook/rook/issues/15219

# What Rook refuses in its resources
- says: 'error pool size is {size} and requireSafeReplicaSize is true, must be false'
  means: 'the pool shall keep {size} copy, and requireSafeReplicaSize forbids that'
  cure: 'Set replicated.size of the pool to 3. Only for a test cluster whose data may be lost set replicated.requireSafeReplicaSize to false instead.'
  run: ['kubectl -n {ns} get cephblockpools,cephfilesystems,cephobjectstores -o yaml']
  seen: 'invalid pool CR "replicapool" spec: error pool size is 1 and requireSafeReplicaSize is true, must be false'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/pool/validate.go
- says: 'failure and subfailure domain{...}cannot be identical'
  means: failureDomain and replicated.subFailureDomain of the pool name the same level
  cure: 'Set subFailureDomain to a level below failureDomain, such as host below zone, or remove it.'
  run: ['kubectl -n {ns} get cephblockpools,cephfilesystems,cephobjectstores -o yaml']
  seen: 'invalid pool CR "replicapool" spec: failure and subfailure domain cannot be identical'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/pool/validate.go
- says: 'mirroring is disabled for block pool "{pool}"'
  means: 'a CephBlockPoolRadosNamespace asks for mirroring, and its CephBlockPool {pool} has none'
  cure: 'Set spec.mirroring.enabled to true, with a mode, in CephBlockPool {pool}, or remove spec.mirroring from the RADOS namespace.'
  run: ['kubectl -n {ns} get cephblockpool {pool} -o yaml']
  seen: 'mirroring is disabled for block pool "replicapool", cannot enable mirroring for radosnamespace "replicapool/team-a"'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/pool/radosnamespace/controller.go
- says: 'at least one data pool is required'
  means: the CephFilesystem names no data pool
  cure: 'Add a pool to spec.dataPools of the CephFilesystem, with a name and replicated.size 3.'
  run: ['kubectl -n {ns} get cephfilesystems -o yaml']
  seen: 'invalid object filesystem "myfs" arguments: at least one data pool is required'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/ceph/client/filesystem.go
- says: 'dataDirHostPath (given: "{path}") must not be used'
  means: 'dataDirHostPath of the CephCluster is {path}, a folder that Ceph needs for itself inside its containers'
  cure: 'Set spec.dataDirHostPath to /var/lib/rook for a new cluster. A cluster that already has monitors keeps its folder: moving them means to copy their data.'
  run: ['kubectl -n {ns} get cephcluster -o yaml']
  seen: 'dataDirHostPath (given: "/var/lib/ceph") must not be used, conflicts with "/var/lib/ceph" internal path'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/cluster.go
- says: 'dataDirHostPath must be specified'
  means: the CephCluster of the external cluster names no folder in which Rook keeps its settings
  cure: Set spec.dataDirHostPath of the CephCluster to /var/lib/rook.
  run: ['kubectl -n {ns} get cephcluster -o yaml']
  fix: ['CephCluster spec.dataDirHostPath = /var/lib/rook']
  seen: 'failed to configure external ceph cluster: dataDirHostPath must be specified'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/cluster_external.go
- says: 'At least one of Port or SecurePort should be non-zero'
  means: the gateway of the CephObjectStore has no port
  cure: 'Set spec.gateway.port to 80 in the CephObjectStore, or securePort to 443 together with sslCertificateRef.'
  run: ['kubectl -n {ns} get cephobjectstores -o yaml']
  seen: 'At least one of Port or SecurePort should be non-zero'
  source: https://github.com/rook/rook/blob/master/pkg/apis/ceph.rook.io/v1/object.go
- says: 'OBC config "{field}" is not allowed'
  means: 'the ObjectBucketClaim sets {field} in additionalConfig, which the operator does not let users set'
  cure: 'Add {field} to ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS in ConfigMap rook-ceph-operator-config (chart: obcAllowAdditionalConfigFields), or remove it from the claim.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'OBC config "bucketPolicy" is not allowed'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/object/bucket/util.go
- says: 'failed to validate kms config "{field}". cannot be empty'
  means: 'spec.security.kms.connectionDetails of the CephCluster lacks {field}'
  cure: 'Add {field} to spec.security.kms.connectionDetails of the CephCluster. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get cephcluster -o yaml']
  seen: 'failed to validate kms connection details: failed to validate kms config "VAULT_ADDR". cannot be empty'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/ceph/osd/kms/kms.go

- says: 'skipping device "{device}": [{...}"Has GPT headers"'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: the disk {device} still has a partition table, so no OSD is made on it
  cure: 'Make sure first that nobody needs what is on the disk: `lsblk -f` and `wipefs -n` on the node show it. Only if it is empty or given up, remove the table with sgdisk --zap-all, then restart the operator.'
  run: ['lsblk -f /dev/{device}  # on {node}', 'wipefs -n /dev/{device}  # on {node}']
  seen: 'cephosd: skipping device "sdb": ["Has GPT headers"].'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- says: 'skipping device "{device}": ["Device type is not acceptable'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: '{device} is no plain disk or partition but a mapped one, such as an opened LUKS volume, and ceph-volume takes no such device'
  cure: Name the disk below it in spec.storage of the CephCluster. For encryption set encryptedDevice to "true" in its config instead of making the LUKS volume yourself; Rook then makes it, which erases the disk.
  run: ['lsblk  # on {node}']
  seen: 'cephosd: skipping device "dm-8": ["Device type is not acceptable. It should be raw device or partition"].'
  source: https://github.com/rook/rook/issues/15861
- says: fast devices were passed, but none are available
  lasts: true
  means: the metadataDevice of this node has no room for another OSD, or holds something that ceph-volume did not make
  cure: Look at the free space of its volume group with `vgs` on the node. Name another metadataDevice for the new disk, or leave it out, in spec.storage of the CephCluster. Do not clear the device while other OSDs keep their database on it.
  run: ['vgs; lvs -o lv_name,vg_name,lv_size,lv_tags  # on {node}']
  seen: 'exec: --> 1 fast devices were passed, but none are available'
  source: https://github.com/rook/rook/issues/8726
- says: was requested for block_db_size, but only
  lasts: true
  means: databaseSizeMB is larger than the share of the metadataDevice that each OSD can get
  cure: Lower databaseSizeMB in spec.storage of the CephCluster to the size that the message offers, or leave it out; then restart the operator. OSDs that exist keep theirs.
  seen: 'exec: --> 60.00 GB was requested for block_db_size, but only 37.25 GB can be fulfilled'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/devices/lvm/batch.py
- says: 'has insufficient free space ({have} extents): {need} required'
  lasts: true
  means: the volume group has {have} extents left, and the new OSD needs {need}
  cure: 'If the two numbers are almost equal, it is a rounding fault of older Ceph releases: use a newer image. Otherwise lower databaseSizeMB, or give the new disk another metadataDevice. Delete no logical volume that an OSD uses.'
  run: ['vgs; lvs  # on {node}']
  seen: 'stderr: Volume group "ceph-6a7578eb-fe6c-46b1-97e7-d841a6019817" has insufficient free space (238460 extents): 238467 required.'
  source: https://github.com/rook/rook/issues/6881
- says: '{device} is a partition, please pass LVs or raw block devices'
  lasts: true
  means: '{device} is a partition, which cannot be combined with a metadataDevice or with several OSDs on one device'
  cure: Take metadataDevice and osdsPerDevice out of the config of this partition in spec.storage of the CephCluster, or give the OSD a whole disk. Then restart the operator.
  seen: 'RuntimeError: /dev/nvme0n1p2 is a partition, please pass LVs or raw block devices'
  source: https://github.com/rook/rook/issues/14503
- says: 'Unable to proceed with non-existing device: {device}'
  lasts: true
  means: '{device} does not exist on the node: the disk is gone, has another name since a reboot, or its logical volume is not active'
  cure: 'See with lsblk on the node what the disk is called now. Name disks by /dev/disk/by-id in spec.storage of the CephCluster, as these names stay. For a logical volume run vgchange -ay. The data is whole: wipe nothing.'
  run: ['lsblk -o NAME,SIZE,SERIAL,FSTYPE  # on {node}']
  seen: 'RuntimeError: Unable to proceed with non-existing device: /dev/sdd'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- says: Device {device} has bluestore signature
  lasts: true
  means: '{device} holds an OSD already, of this cluster or of a former one'
  cure: 'Find out whose it is: `ceph-volume raw list` in the prepare pod shows the fsid of its cluster. If it is this one, keep the disk and restart the operator, which starts the OSD again. Clear it only if that cluster is given up for good.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fsid']
  seen: 'RuntimeError: Device /dev/sdb has bluestore signature.'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- says: Device {device} has partitions.
  lasts: true
  means: '{device} is to become an OSD as a whole, but has partitions'
  cure: Look with lsblk -f on the node what these partitions hold. If they are needed, name a free partition or another disk in spec.storage of the CephCluster. Remove them only when nobody needs them.
  run: ['lsblk -f  # on {node}']
  seen: 'RuntimeError: Device /dev/sdb has partitions.'
  source: https://github.com/ceph/ceph/blob/main/src/ceph-volume/ceph_volume/util/device.py
- says: 'failed to create enough required devices, required:'
  weak: true
  means: ceph-volume would make fewer OSDs than spec.storage asks for on this node; its lines above say why
  cure: Read the lines that start with --> above this one. Mostly the metadataDevice is full, or the disk is too small for osdsPerDevice. Correct spec.storage of the CephCluster and restart the operator.
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare --tail=200']
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: [], actual: []'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'wrong db device for {data}, required: {want}, actual:'
  lasts: true
  means: ceph-volume does not take the metadataDevice {want} for the disk {data}, as it knows it by another name
  cure: Name the metadataDevice as the message shows it after "actual", for multipath as /dev/mapper/..., in spec.storage of the CephCluster. Rook 1.19.2 and later handle multipath disks by themselves.
  seen: 'wrong db device for /dev/sda, required: /dev/dm-3, actual: /dev/mapper/mpatha'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'failed to read label for /dev/ceph-{vg}/{lv}: (2) No such file or directory'
  lasts: true
  means: the logical volume of this OSD is not active on the node, mostly because LVM did not start it after a reboot
  cure: 'Run vgchange -ay on the node, then delete the pod of the OSD. To make it last, install the package lvm2 on the host, and see that neither a filter nor a devices file in /etc/lvm hides the disk. The data is whole: purge nothing.'
  run: ['vgchange -ay ceph-{vg}  # on {node}']
  seen: 'stderr: failed to read label for /dev/ceph-839de169-4203-4156-811e-931a05741e95/osd-block-cec8622b-290f-49fd-84fa-29420d025686: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/5027
- says: /dev/ceph-{vg}/osd-block-{...}does not exist
  lasts: true
  means: the logical volume of this OSD is not active on the node, mostly because LVM did not start it after a reboot
  cure: 'Run vgchange -ay on the node, then delete the pod of the OSD. To make it last, install the package lvm2 on the host, and see that neither a filter nor a devices file in /etc/lvm hides the disk. The data is whole: purge nothing.'
  run: ['vgchange -ay ceph-{vg}  # on {node}']
  seen: 'error: "/dev/ceph-839de169-4203-4156-811e-931a05741e95/osd-block-cec8622b-290f-49fd-84fa-29420d025686" does not exist'
  source: https://github.com/rook/rook/issues/5027
- says: 'EndpointSlice.discovery.k8s.io "{slice}" is invalid: {...}IPv4 address'
  in: [rook-ceph-operator, cephcluster, cephobjectstore]
  lasts: true
  releases: 'rook >=1.18.0, rook <1.19.0'
  means: 'Rook 1.18 writes the addresses of an external cluster always as IPv4, but these are IPv6'
  cure: 'Upgrade Rook to 1.19 or later. Until then leave out the IPv6 address: monitoring.externalMgrEndpoints of the CephCluster is only for metrics and may be empty.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.monitoring}''']
  seen: 'EndpointSlice.discovery.k8s.io "rook-ceph-mgr-external" is invalid: endpoints[0].addresses[0]: Invalid value: "fd00::15": must be a valid IPv4 address'
  source: https://github.com/rook/rook/pull/16792
- says: 'secret "rook-ceph-exporter-keyring" not found'
  lasts: true
  means: 'the Secret with the key of ceph-exporter does not exist, so its pods do not start; only metrics are missing'
  cure: 'Restart the operator, which writes the key again. With an external Ceph cluster set spec.monitoring.metricsDisabled of the CephCluster to true instead, since that cluster brings its own metrics.'
  run: ['# if the cluster is local: kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', '# if it is external: kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"metricsDisabled":true}}}''']
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-exporter-keyring" : secret "rook-ceph-exporter-keyring" not found'
  source: https://github.com/rook/rook/issues/14275
- says: 'secret "rook-ceph-exporter-keyring" not'
  if: ['CephCluster spec.external.enable = true']
  releases: 'rook >=1.12.0, rook <1.16.0'
  lasts: true
  means: 'Rook before 1.16 makes no key for the exporter when the Ceph cluster is an external one, but starts the exporter all the same'
  cure: 'Set spec.monitoring.metricsDisabled of the CephCluster to true: the external cluster brings its own metrics.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.external.enable}''']
  fix: ['CephCluster spec.monitoring.metricsDisabled = true']
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-exporter-keyring" : secret "rook-ceph-exporter-keyring" not found'
  source: 'https://github.com/rook/rook/issues/14275'
- says: ceph-username is required for osd
  releases: rook <1.14.3
  lasts: true
  means: this release of Rook starts OSDs of the old LVM kind on PVCs with a wrong command, so that expanding them fails
  cure: 'Upgrade Rook to 1.13.9, 1.14.3 or later, which leave out that step. The data is whole: do not purge the OSD.'
  seen: 'rook error: ceph-username is required for osd'
  source: https://github.com/rook/rook/pull/14100
- says: pool "{pool}" type is not defined as replicated or erasure coded
  lasts: true
  means: the pool {pool} is neither replicated nor erasure coded in the resource that makes it
  cure: Set replicated.size, or erasureCoded, in its spec. For a CephObjectStore fill in both metadataPool and dataPool, or use sharedPools; Rook before 1.15.3 needs them even if the pools exist.
  seen: 'failed to create metadata pools: failed to create pool "test1.rgw.control": pool "test1.rgw.control" type is not defined as replicated or erasure coded'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/pool.go
- says: GetProbeWithDefaults(
  releases: rook <1.17.7
  lasts: true
  means: a startupProbe or livenessProbe in the CephFilesystem makes this release of Rook crash
  cure: Upgrade Rook to 1.17.7 or later. Until then take startupProbe out of spec.metadataServer of the CephFilesystem.
  run: ['kubectl -n {ns} get cephfilesystem -o yaml']
  seen: github.com/rook/rook/pkg/operator/ceph/config.GetProbeWithDefaults(0x0, 0xc000b4e000)
  source: https://github.com/rook/rook/commit/51e9ddc3f5f3f13e7c28a24f7acbc051b896856e
- says: shouldFailoverMonImmediately
  releases: rook >=1.18.0, rook <1.18.3
  lasts: true
  means: Rook 1.18.0 to 1.18.2 crashes when it checks mons that lie on PVCs
  cure: Upgrade Rook to 1.18.3 or later. The mons themselves go on working meanwhile, but none is replaced if it fails.
  seen: github.com/rook/rook/pkg/operator/ceph/cluster/mon.(*Cluster).shouldFailoverMonImmediately(0xc0006a8000)
  source: https://github.com/rook/rook/commit/d399615bdc6fadcd191feff3a5ec10fb9c31ecca
- says: 'Readiness probe failed: HTTP probe failed with statuscode: 404'
  in: [rook-ceph-rgw]
  releases: rook <1.11
  lasts: true
  means: Rook before 1.11 asks the gateway for a page of the Swift protocol, which this object store does not offer
  cure: Upgrade Rook to 1.11 or later, which probes in another way. Until then set spec.healthCheck.readinessProbe.disabled of the CephObjectStore to true.
  seen: 'Readiness probe failed: HTTP probe failed with statuscode: 404'
  source: https://github.com/rook/rook/issues/11286
- says: the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)
  lasts: true
  means: monitoring is switched on in the CephCluster, but the Prometheus operator is not installed
  cure: Install the Prometheus operator with its CRDs, or set spec.monitoring.enabled to false. Rook before 1.17.3 makes no OSDs until then; later releases go on without metrics.
  run: ['kubectl get crd servicemonitors.monitoring.coreos.com']
  seen: 'failed to enable service monitor: service monitor could not be enabled: the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)'
  source: https://github.com/sapcc/helm-charts/pull/12651
- says: 'the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)'
  if: ['CephCluster spec.monitoring.enabled = true']
  releases: 'rook <1.17.3'
  lasts: true
  means: 'monitoring is on in the CephCluster without the Prometheus operator being installed, and these Rook releases make no OSD until that is settled'
  cure: 'Set spec.monitoring.enabled of the CephCluster to false; set it to true again once the Prometheus operator is installed.'
  run: ['kubectl get crd servicemonitors.monitoring.coreos.com']
  fix: ['CephCluster spec.monitoring.enabled = false']
  seen: 'failed to enable service monitor: service monitor could not be enabled: the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)'
  source: 'https://github.com/sapcc/helm-charts/pull/12651'
- says: already exists in RGW but is not managed by this CR
  lasts: true
  means: the object store already has an account with this ID, which someone else made
  cure: 'Choose another accountID in the spec of the CephObjectStoreAccount, or leave it out so that Rook makes one. Do not delete the account that exists: its users and buckets belong to it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin account list']
  seen: account ID "RGW12345678901234567" already exists in RGW but is not managed by this CR; refusing to adopt a foreign account
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/account/controller.go
- says: module "{module}" cannot be configured because it requires at least Ceph version
  lasts: true
  means: the mgr module {module} in spec.mgr.modules needs a newer Ceph release than the one that runs
  cure: Take {module} out of spec.mgr.modules of the CephCluster, or upgrade Ceph to the release that the message names.
  seen: 'failed to configure mgr module: module "pg_autoscaler" cannot be configured because it requires at least Ceph version "19.2.0-0 squid"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/mgr.go
- says: is required for upmap-read or read balancer modes
  lasts: true
  means: the balancer mode in spec.mgr.modules exists only since Ceph 19
  cure: Set balancerMode of the module balancer to upmap in the CephCluster, or upgrade Ceph to 19 first.
  seen: minimum ceph v19 (Squid) is required for upmap-read or read balancer modes
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mgr.go
- says: error pool size is {size} and replicasPerFailureDomain is {per}, size must be greater
  lasts: true
  means: all {size} copies of the pool would lie in one failure domain
  cure: Set replicated.size of the pool to a multiple of replicasPerFailureDomain, for instance 4 with 2 in each domain, or take replicasPerFailureDomain out.
  seen: 'invalid pool CR "replicapool" spec: error pool size is 2 and replicasPerFailureDomain is 2, size must be greater'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: unrecognized mirroring mode "{mode}"
  lasts: true
  means: '{mode} is no mirroring mode that Rook knows'
  cure: Set spec.mirroring.mode of the CephBlockPool to image, or to pool for images with journals.
  seen: unrecognized mirroring mode "snapshot". only 'image and 'pool' are supported
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: does not support mirroring mode {mode}, minimum ceph version required is
  lasts: true
  means: the mirroring mode {mode} needs a newer Ceph release than the one that runs
  cure: Set spec.mirroring.mode of the CephBlockPool to image, or upgrade Ceph first to the release that the message names.
  seen: ceph version "19.2.3-0 squid" does not support mirroring mode init-only, minimum ceph version required is "20.2.0-0 tentacle"
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mirror.go
- says: erasurecoded.{part} needs minimum value of {least}
  lasts: true
  means: the erasure coded pool has fewer {part} than the {least} that it needs
  cure: Set dataChunks to 2 or more and codingChunks to 1 or more in erasureCoded of the pool. There must be an OSD host for each chunk.
  seen: 'invalid pool spec: erasurecoded.codingchunks needs minimum value of 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/pool.go
- says: 'invalidObjStorePoolConfig: placement with name {name} must be marked as default'
  lasts: true
  means: the placement {name} of the object store must be the default one, and is not marked so
  cure: 'Set default: true at the placement {name} in spec.sharedPools.poolPlacements of the CephObjectStore, or call it something else.'
  seen: 'invalidObjStorePoolConfig: placement with name default must be marked as default'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/shared_pools.go
- says: 'invalidObjStorePoolConfig: only one placement can be set as default'
  lasts: true
  means: several placements of the object store are marked as the default
  cure: 'Leave default: true at one entry of spec.sharedPools.poolPlacements of the CephObjectStore only.'
  seen: 'invalidObjStorePoolConfig: only one placement can be set as default'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/shared_pools.go
- says: CaBundle secret should be 'Opaque' type
  lasts: true
  means: the Secret in spec.gateway.caBundleRef of the CephObjectStore has another type than Opaque
  cure: Create a Secret of type Opaque (`kubectl create secret generic`) with the certificates under the key cabundle, and name it there. The type of a Secret cannot be changed.
  seen: CaBundle secret should be 'Opaque' type
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: failed to get vault authentication token for kubernetes authentication
  lasts: true
  means: Vault refuses the service account with which Rook logs in
  cure: See that VAULT_AUTH_KUBERNETES_ROLE of spec.security.kms exists in Vault, and that this role names the service accounts rook-ceph-system and rook-ceph-osd and their namespace. The keys in Vault are untouched.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms}''']
  seen: 'failed to get vault authentication token for kubernetes authentication (missing Service Account?): 403 permission denied'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/vault_api.go
- says: failed to lookup "{key}" key in secret bootstrap peer
  lasts: true
  means: the Secret with the token of the other cluster lacks the key {key}
  cure: 'Take the token from the other cluster: the status of its pool or filesystem names the Secret that holds it. Create the Secret here with the keys pool and token, and name it in spec.mirroring.peers.secretNames.'
  seen: failed to lookup "token" key in secret bootstrap peer (missing or empty)
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/mirror_peer.go
- says: '"ganesha-rados-grace": executable file not found'
  lasts: true
  means: the Ceph image in use holds no NFS server
  cure: Use an official image quay.io/ceph/ceph for the architecture of the node, or set spec.server.image of the CephNFS to an image with nfs-ganesha.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion.image}''']
  seen: 'failed to add "a" to grace db: exec: "ganesha-rados-grace": executable file not found in $PATH'
  source: https://github.com/rook/rook/issues/13417
- says: Failed to PR_SET_IO_FLUSHER with EPERM
  lasts: true
  means: the NFS server of this Ceph image asks for a right that its pod does not have
  cure: Upgrade Rook to 1.16.7 or later, which tells the server to go on without it. Until then use a Ceph image with NFS-Ganesha 5, or allow_set_io_flusher_fail = true in the NFS_CORE_PARAM block of its configuration.
  seen: ganesha.nfsd-1[main] main :NFS STARTUP :FATAL :Failed to PR_SET_IO_FLUSHER with EPERM. Take a look at config option allow_set_io_flusher_fail to see if you should allow it
  source: https://github.com/rook/rook/pull/15652
- says: 'radosgw-admin {...}failed with code -1: signal: interrupt'
  means: 'radosgw-admin took longer than the operator waits for it, which is 15 seconds if nothing else is set'
  cure: 'See with "ceph status" whether Ceph is well, and whether the pod of the operator reaches mons and OSDs (ports 3300, 6789 and 6800 to 7568). If Ceph is only slow, set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "60". The operator then tries again by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph status', 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"60"}}''']
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: https://github.com/rook/rook/issues/10268
- says: 'radosgw-admin {...}signal: interrupt'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the pools of the object store do not answer, because some placement groups are not active'
  cure: 'Get all placement groups active first, by bringing back OSDs that are down, or by adding the first ones. The object store then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: 'https://github.com/rook/rook/issues/10268'
- says: 'radosgw-admin {...}: signal: interrupt'
  if: ['Ceph no osdmap.num_up_osds']
  means: 'no OSD is up, so the pools of the object store do not answer'
  cure: 'See with "ceph osd tree" whether the OSDs are down or none was made yet; the logs of the pods rook-ceph-osd-prepare tell why a disk got none. The object store goes on by itself once they are up.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=60']
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: 'https://github.com/rook/rook/issues/10268'
- says: 'signal: interrupt'
  in: ['rook-ceph-operator', 'ceph']
  if: ['Setting paxos_propose_interval > 5']
  lasts: true
  means: 'the monitors gather changes for {value} seconds before they carry them out (paxos_propose_interval), so commands take longer than the operator waits'
  cure: 'Remove paxos_propose_interval with "ceph config rm" from the sections that "ceph config dump" shows, and from spec.cephConfig of the CephCluster if it stands there; the default is 1 second. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump', 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephConfig}''']
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: 'https://ceph.io/geen-categorie/ceph-paxos-propose-interval/'
- says: ': signal: interrupt'
  in: ['rook-ceph-operator', 'ceph']
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS < 15', 'Ceph no health.checks.PG_AVAILABILITY']
  means: 'ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS is {value}, so the operator gives up its Ceph commands sooner than after the usual 15 seconds'
  cure: 'Set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "15". The operator then tries again by itself.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS = 15']
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: 'https://github.com/rook/rook/pull/7995'
- says: cephx key rotation is indicated but must wait for CephCluster
  means: new keys for this resource wait until the CephCluster itself is reconciled
  cure: See in the status of the CephCluster what holds it up, and repair that; the keys then rotate by themselves. The old keys work until then.
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.status.phase} {.status.message}''']
  seen: cephx key rotation is indicated but must wait for CephCluster in namespace "rook-ceph" to process
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/config/keyring/cephx.go
# What people met, and what cured it
- says: 'error creating empty object store in {path}: (5) Input/output error'
  in: [rook-ceph-osd-prepare, rook-ceph-operator, cephcluster]
  lasts: true
  means: 'a disk of this node fails when it is written, and the prepare job ends there, so the healthy disks of the node get no OSD either'
  cure: 'Find the disk: it is the device in the line "ceph-volume raw prepare" or "ln -s" before the error, and the kernel log of the node names it, too. Take it out of spec.storage of the CephCluster (name the good disks, or narrow deviceFilter) or replace it, then restart the operator.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=200', 'dmesg | grep -i "i/o error"  # on {node}', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: '-1  ** ERROR: error creating empty object store in /var/lib/ceph/osd/ceph-4/: (5) Input/output error'
  source: https://github.com/rook/rook/issues/7449
- says: 'error creating empty object store in {path}: (16) Device or resource busy'
  in: [rook-ceph-osd-prepare, rook-ceph-operator, cephcluster]
  lasts: true
  means: 'another program holds the disk open that the new OSD shall take: LVM, multipath, a leftover mapping, or an OSD that runs on it already'
  cure: 'See with lsblk on the node what lies on the disk. If a running OSD has it, two PersistentVolumes or two entries of spec.storage name the same disk: remove the second one. Otherwise take the disk out of multipath or LVM, then restart the operator. Clear nothing that holds data.'
  run: ['lsblk -o NAME,TYPE,FSTYPE,MOUNTPOINT  # on {node}', 'kubectl get pv -o custom-columns=NAME:.metadata.name,PATH:.spec.local.path,CLAIM:.spec.claimRef.name']
  seen: '-1  ** ERROR: error creating empty object store in /var/lib/ceph/osd/ceph-1/: (16) Device or resource busy'
  source: https://github.com/rook/rook/issues/13724
- says: 'command returned non-zero exit status: 127'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'ceph-volume wants to run an LVM program on the node itself, and the node does not have it'
  cure: 'Install lvm2 on the node. If its system cannot have it, leave out metadataDevice, encryptedDevice and osdsPerDevice above 1 in spec.storage: OSDs without them need no LVM. Then restart the operator.'
  run: ['command -v vgcreate lvcreate  # on {node}', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'RuntimeError: command returned non-zero exit status: 127'
  source: https://github.com/rook/rook/issues/12284
- says: 'Unable to retrieve dmcrypt secret'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the OSD does not get the key of its encrypted disk: the mons do not answer, or its lockbox key was rotated and the logical volume still carries the old one'
  cure: 'See that the mons have quorum. If the log says "permission denied", put the key that "ceph auth get-key client.osd-lockbox.UUID" prints into the tag ceph.cephx_lockbox_secret of the logical volume of this OSD (lvchange --deltag the old one, --addtag the new one), then delete its pod. The data is whole: purge and wipe nothing.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth ls | grep osd-lockbox', 'lvs -o lv_path,lv_tags | grep ceph.osd_id  # on {node}']
  seen: 'RuntimeError: Unable to retrieve dmcrypt secret'
  source: https://github.com/rook/rook/issues/18282
- says: 'Failed to open key file.'
  in: [rook-ceph-osd]
  releases: 'rook <1.14'
  lasts: true
  means: 'Rook before 1.14 removes the key file after it opened the encrypted data volume, so the volume with the database of this OSD cannot be opened'
  cure: 'Upgrade Rook to 1.14 or later, which keeps the file. The data is whole: do not purge the OSD.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o wide']
  seen: 'Failed to open key file.'
  source: https://github.com/rook/rook/pull/13830
- says: 'encrypted disk "{disk}" is part of a different ceph cluster "{fsid}"'
  lasts: true
  means: 'the disk {disk} holds an encrypted OSD of another Ceph cluster, with the fsid {fsid}'
  cure: 'Compare {fsid} with the fsid of this cluster. If the Secret rook-ceph-mon was lost and made anew, restore the former one and the OSD comes back. If that cluster is given up for good, clear the disk as the teardown guide says, then restart the operator.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o jsonpath=''{.data.fsid}'' | base64 -d']
  seen: 'E | cephosd: encrypted disk "/dev/sdb" is part of a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/encryption.go
- says: 'partition metadataDevice {device} can only be used by one data device'
  lasts: true
  means: 'several disks of this node shall keep their database on the one partition {device}'
  cure: 'Give each disk a partition of its own: set metadataDevice in spec.storage.nodes[].devices[].config per disk. Or name the whole device, which ceph-volume then divides. OSDs that exist keep theirs.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'W | cephosd: partition metadataDevice /dev/nvme0n1p3 can only be used by one data device'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'gave up waiting for batch job {job} to be deleted'
  in: [rook-ceph-operator]
  lasts: true
  means: 'the former job {job} does not go away, mostly because its pod hangs on a node that does not answer, and so no new one starts'
  cure: 'Bring the node of that pod back. If it is gone for good, delete its Node object or force the deletion of the pod; the operator then starts the job again. The disks are not touched by this.'
  run: ['kubectl -n {ns} get pods -l job-name={job} -o wide', 'kubectl -n {ns} delete pods -l job-name={job} --force --grace-period=0']
  seen: 'W | op-k8sutil: gave up waiting for batch job rook-ceph-osd-prepare-worker-1 to be deleted'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/job.go
- says: 'hostname not found on the node'
  in: [rook-ceph-operator, cephcluster]
  lasts: true
  means: 'a node lacks the label kubernetes.io/hostname, by which Rook pins mons and OSDs to nodes'
  cure: 'Set the label kubernetes.io/hostname of that node to its host name, the same as before if OSDs lie on it. The kubelet sets it when the node registers, so see what removed it.'
  run: ['kubectl get nodes -L kubernetes.io/hostname']
  seen: 'failed to get node info for node "worker-1": hostname not found on the node'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'mon "{mon}" NOT found in quorum and its assigned node "{name}" is not found, failing over immediately'
  releases: 'rook >=1.18'
  means: 'the node {name} of mon {mon} was deleted from Kubernetes, so Rook replaces the mon on another node at once'
  cure: 'Let Rook finish; it needs a node without a mon that spec.placement.mon allows. Replace nodes one at a time, and go on only when all mons are in quorum again.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide', 'kubectl get nodes']
  seen: 'W | op-mon: mon "b" NOT found in quorum and its assigned node "worker-2" is not found, failing over immediately'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'mon "{mon}" not in source of truth but in quorum, removing'
  weak: true
  means: 'mon {mon} works, but the ConfigMap rook-ceph-mon-endpoints does not list it, so Rook takes it away'
  cure: 'After a replacement of mons this is normal. If healthy mons vanish one after the other, a backup or a GitOps tool put an old rook-ceph-mon-endpoints back: scale the operator to 0, keep the tool away from that ConfigMap, and write the mons of "ceph mon dump" into it.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o jsonpath=''{.data.data}''', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon dump']
  seen: 'W | op-mon: mon "d" not in source of truth but in quorum, removing'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'monitor failover is disabled'
  in: [rook-ceph-operator]
  lasts: true
  means: 'the time limit for lost mons is 0 in the CephCluster, which turns off their replacement'
  cure: 'Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s. Until then bring lost mons back yourself.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}''']
  fix: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 600s']
  seen: 'W | op-mon: monitor failover is disabled'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'failed to find two failure domains "{domain}" in the CRUSH map'
  lasts: true
  means: 'a stretch cluster needs OSDs in both data zones, and at least one of them has none'
  cure: 'Make OSDs in both zones that are not the arbiter: see the prepare pods of their nodes, and give these nodes the label that spec.mon.stretchCluster.failureDomainLabel names. The operator then goes on by itself.'
  run: ['kubectl get nodes -L topology.kubernetes.io/zone', 'kubectl -n {ns} get pods -l app=rook-ceph-osd -o wide', 'kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=50']
  seen: 'failed to configure stretch arbiter: failed to find two failure domains "zone" in the CRUSH map: context deadline exceeded'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to wait for .mgr pool to be created before setting the stretch tiebreaker'
  lasts: true
  means: 'a stretch cluster starts only after the mgr has made its pool .mgr, and the mgr cannot make it yet'
  cure: 'See that a mgr is active and that both data zones have OSDs that are up, with at least two in each, since the pool keeps two copies per zone. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph status']
  seen: 'failed to configure stretch arbiter: failed to wait for .mgr pool to be created before setting the stretch tiebreaker: context deadline exceeded'
  source: https://github.com/rook/rook/issues/12356
- says: 'failed to set keys [{...}]'
  in: [rook-ceph-operator, cephcluster]
  unless: 'trying to remove them first'
  lasts: true
  means: 'spec.cephConfig of the CephCluster has options that Ceph does not take: a misspelt name, a value of the wrong kind, or an option that only ceph.conf may set'
  cure: 'Correct or remove the options between the brackets in spec.cephConfig ("ceph config help NAME" knows the right ones). Options that mons cannot keep go into the ConfigMap rook-config-override.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephConfig}''']
  seen: 'failed to set ceph config for target: global: failed to set keys [osd_pool_default_sice]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/config/monstore.go
- says: 'unrecognized config option ''{option}'''
  lasts: true
  means: 'Ceph of this release knows no option {option}, because the name is misspelt or the option was removed'
  cure: 'Correct or remove {option} where it is set: spec.cephConfig of the CephCluster, or the script that calls "ceph config set".'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config help {option}']
  seen: 'Error EINVAL: unrecognized config option ''osd_pool_default_sice'''
  source: https://github.com/ceph/ceph/blob/main/src/mon/ConfigMonitor.cc
- says: 'in module "{module}" from secret "{secret}"{...}is missing key "{key}"'
  lasts: true
  means: 'spec.cephConfigFromSecret asks for the entry {key} of the Secret {secret}, which is not there'
  cure: 'Put the value under exactly the name {key} into the Secret {secret} in the namespace {ns}, or correct spec.cephConfigFromSecret of the CephCluster.'
  run: ['kubectl -n {ns} describe secret {secret}']
  seen: 'failed to get value for key "rgw_keystone_admin_password" in module "global" from secret "keystone": secret "keystone" is missing key "password"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'pod memory limit {limit}mb below the pod memory request {request}mb'
  lasts: true
  means: 'a daemon has a memory limit of {limit} MB and a larger request of {request} MB in the CephCluster, which Kubernetes refuses'
  cure: 'Set limits.memory in spec.resources of the CephCluster to at least requests.memory. Chart values that set only one of the two keep the default of the other.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  seen: 'User has specified a pod memory limit 512mb below the pod memory request 1024mb in the cluster CR.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/spec.go
# Upgrades, charts and GitOps tools
- says: '"{class}" is invalid: parameters: Forbidden: updates to parameters are forbidden'
  lasts: true
  means: 'the chart gives the StorageClass {class} other parameters than it has, as Rook 1.18 added some, and Kubernetes never changes them'
  cure: 'Delete the StorageClass {class} and run the upgrade again, which makes it anew. Volumes that exist are not touched; only new claims wait meanwhile. Or take the new parameters (controller-publish-secret-name and -namespace) out of the chart values.'
  run: ['kubectl get storageclass {class} -o yaml > {class}.yaml', 'kubectl delete storageclass {class}']
  seen: 'cannot patch "ceph-filesystem" with kind StorageClass: StorageClass.storage.k8s.io "ceph-filesystem" is invalid: parameters: Forbidden: updates to parameters are forbidden.'
  source: https://github.com/rook/rook/issues/16362
- says: 'updates to {field} are forbidden'
  unless: 'parameters: Forbidden'
  lasts: true
  means: 'the field {field} of an object was changed that Kubernetes fixes when the object is made'
  cure: 'For a StorageClass: save it, delete it and make it again with the new value; volumes that exist are not touched. To change reclaimPolicy of volumes that exist, patch persistentVolumeReclaimPolicy of each PersistentVolume.'
  run: ['# with the new manifest of a StorageClass: kubectl replace --force -f <file>']
  seen: 'The StorageClass "rook-cephfs" is invalid: reclaimPolicy: Forbidden: updates to reclaimPolicy are forbidden.'
  source: https://github.com/rook/rook/issues/16155
- says: 'mapping key "cephVersion" already defined'
  lasts: true
  means: 'the Ceph image is set twice: since Rook 1.19 the chart rook-ceph-cluster writes cephVersion from its value cephImage, and the values also have it below cephClusterSpec'
  cure: 'Move the image to cephImage.repository and cephImage.tag in the chart values, and remove cephVersion from cephClusterSpec. Set the tag to the release that runs: the default of the chart can be a newer major release, and Ceph cannot go back.'
  run: ['kubectl -n {ns} get cephcluster -o jsonpath=''{.items[*].spec.cephVersion.image}''']
  seen: 'error while running post render on files: yaml: unmarshal errors: line 24: mapping key "cephVersion" already defined at line 14'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph-cluster/templates/cephcluster.yaml
- says: 'no matches for kind "{kind}" in version "policy/v1beta1"'
  lasts: true
  means: 'the last Helm release, or a manifest, has a {kind} in the version policy/v1beta1, which Kubernetes 1.25 removed'
  cure: 'Helm: run the plugin mapkubeapis on the release, then the upgrade again. Manifests: take those of a Rook release that supports this Kubernetes release. In future upgrade Rook before Kubernetes.'
  run: ['helm plugin install https://github.com/helm/helm-mapkubeapis', 'helm mapkubeapis rook-ceph -n {operator_ns}']
  seen: 'UPGRADE FAILED: unable to build kubernetes objects from current release manifest: resource mapping not found for name: "00-rook-privileged" namespace: "" from "": no matches for kind "PodSecurityPolicy" in version "policy/v1beta1"'
  source: https://github.com/rook/rook/issues/10826
- says: '{kind} "{name}" in namespace "{...}" exists and cannot be imported into the current release'
  lasts: true
  means: 'the {kind} {name} was made without Helm or by another release, and Helm does not take over what it did not make'
  cure: 'If this release shall own it from now on, give it the label app.kubernetes.io/managed-by=Helm and the annotations meta.helm.sh/release-name and release-namespace, then run the upgrade again. Do not delete a CephCluster, a pool or a CRD for this: their data would go, too.'
  run: ['helm list -A', 'kubectl get {kind} {name} -A --show-labels']
  seen: 'Unable to continue with update: ClusterRole "rook-ceph-system" in namespace "" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/allenporter/k8s-gitops/issues/432
- says: 'failed calling webhook "{kind}-wh-rook-ceph-admission-controller'
  releases: 'rook >=1.13'
  lasts: true
  means: 'Rook 1.13 no longer has an admission webhook, but the configuration of the old one is still there, so the API server calls nobody and refuses changes'
  cure: 'Delete the ValidatingWebhookConfiguration rook-ceph-webhook and the Service rook-ceph-admission-controller. No data and no daemon depends on them.'
  run: ['kubectl delete validatingwebhookconfiguration rook-ceph-webhook', 'kubectl -n {operator_ns} delete service rook-ceph-admission-controller']
  seen: 'Internal error occurred: failed calling webhook "cephcluster-wh-rook-ceph-admission-controller-rook-ceph.rook.io": failed to call webhook: Post "https://rook-ceph-admission-controller.rook-ceph.svc:443/validate": connect: connection refused'
  source: https://github.com/rook/rook/issues/14116
- says: '-wh-rook-ceph-admission-controller{...}x509: certificate has expired'
  releases: 'rook <1.13'
  restart_cures: true
  means: 'the operator still answers as webhook with the old certificate, although cert-manager has renewed it long ago'
  cure: 'Restart the operator, which then reads the new certificate. To be rid of it, set ROOK_DISABLE_ADMISSION_CONTROLLER to "true" in the ConfigMap rook-ceph-operator-config.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed calling webhook "cephcluster-wh-rook-ceph-admission-controller-rook-ceph.rook.io": failed to call webhook: Post "https://rook-ceph-admission-controller.rook-ceph.svc:443/validate": x509: certificate has expired or is not yet valid'
  source: https://github.com/rook/rook/issues/10719
- says: 'operator or cluster ceph version does not support ceph auth rotate'
  lasts: true
  means: 'the CephCluster asks for new cephx keys, and the running Ceph release has no command to rotate them'
  cure: 'Set keyRotationPolicy in spec.security.cephx of the CephCluster to Disabled, or upgrade Ceph first to 19.2.3, 20.2 or later. The old keys go on working.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.cephx} {.status.version.version}''']
  seen: 'failed to rotate cephx key for mgr daemon "a": failed auth rotate mgr.a. operator or cluster ceph version does not support ceph auth rotate: exit status 22'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/auth.go
- says: 'timeout waiting for number active mds daemons for filesystem "{fs}"'
  lasts: true
  means: 'the filesystem {fs} does not reach the number of active MDS that the operator waits for, so its upgrade stops here'
  cure: 'See in "ceph fs status" which rank is not active. Start the MDS pods that are down; if a rank hangs in stopping or replay, let clients unmount or wait until it is done. The operator then goes on by itself. Do not fail the last active MDS.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status {fs}', 'kubectl -n {ns} get pods -l app=rook-ceph-mds']
  seen: 'failed to upgrade MDS cluster for filesystem "myfs": failed waiting for active ranks to be 1: timeout waiting for number active mds daemons for filesystem "myfs" to become "1"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'Error: MDS ID not present in MDS map'
  in: [rook-ceph-mds]
  weak: true
  means: 'Ceph does not count this MDS among its own, because its messages do not reach the mons in time, so the probe restarts it'
  cure: 'If it happens again after the restart, see the log of the MDS and the mons: packet loss between their nodes, too little CPU for the MDS, or mons without quorum. Raise spec.metadataServer.resources of the CephFilesystem if it is starved.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs dump', 'kubectl -n {ns} get pods -l app=rook-ceph-mds -o wide']
  seen: 'Liveness probe failed: Error: MDS ID not present in MDS map'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/mds/livenessprobe.sh
- says: 'failed to set login credentials for the ceph dashboard'
  weak: true
  means: 'the mgr did not answer in time, so the dashboard does not know the password of the Secret rook-ceph-dashboard-password'
  cure: 'Storage is not touched by this. See that a mgr is active and the OSDs are up, then restart the operator, which sets the password again. If the login still fails, delete the Secret rook-ceph-dashboard-password first.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed modules: "dashboard". failed to initialize dashboard: failed to set login credentials for the ceph dashboard: failed to set login creds on mgr'
  source: https://github.com/rook/rook/issues/12113
- says: 'failed to set login credentials for the ceph'
  if: ['Ceph no mgrmap.available']
  means: 'no mgr is active, so the dashboard cannot be set up'
  cure: 'Bring a mgr up first: the events and the last log of the pods rook-ceph-mgr-* tell why none runs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr', 'kubectl -n {ns} get events --field-selector type=Warning']
  seen: 'failed modules: "dashboard". failed to initialize dashboard: failed to set login credentials for the ceph dashboard: failed to set login creds on mgr'
  source: 'https://github.com/rook/rook/issues/12113'
- says: 'failed to create a self signed cert for the ceph dashboard'
  weak: true
  means: 'the mgr did not answer in time when its dashboard was to get a certificate'
  cure: 'Storage is not touched by this. See that a mgr is active, then restart the operator; Rook 1.19.6 and later try again by themselves. If TLS ends at your Ingress, set spec.dashboard.ssl of the CephCluster to false.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to initialize dashboard: failed to create a self signed cert for the ceph dashboard: failed to create self signed cert on mgr: context deadline exceeded'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/dashboard.go
- says: 'failed to create a self signed cert for the ceph'
  if: ['Ceph no mgrmap.available']
  means: 'no mgr is active, so the dashboard cannot be set up'
  cure: 'Bring a mgr up first: the events and the last log of the pods rook-ceph-mgr-* tell why none runs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr', 'kubectl -n {ns} get events --field-selector type=Warning']
  seen: 'failed to initialize dashboard: failed to create a self signed cert for the ceph dashboard: failed to create self signed cert on mgr: context deadline exceeded'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/dashboard.go'
# Buckets, gateways, NFS and mirrors
- says: 'bucket "{bucket}" already exists and is owned by "{owner}" for different OBC'
  lasts: true
  means: 'two ObjectBucketClaims ask for the same bucket {bucket}, and it belongs to the first, whose user is {owner}'
  cure: 'Give the second claim a bucketName of its own, or generateBucketName. To share one bucket, make a StorageClass with the parameter bucketName set to {bucket} and let the second claim use that class without a bucketName. Do not delete the first claim: its bucket could go with it.'
  run: ['kubectl get objectbucketclaims -A -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name,BUCKET:.spec.bucketName,PHASE:.status.phase']
  seen: 'error provisioning bucket: bucket "backups" already exists and is owned by "obc-app-backups-1c0de000" for different OBC'
  source: https://github.com/rook/rook/commit/b39e81329
- says: 'provisioner returned empty object bucket'
  lasts: true
  means: 'the StorageClass of the ObjectBucketClaim has the parameter bucketName, so it shares a bucket that must exist, and that bucket does not'
  cure: 'Make that bucket in the object store first. Or, if each claim shall get a bucket of its own, use a StorageClass without the parameter bucketName. The claim then binds by itself.'
  run: ['kubectl get storageclass -o custom-columns=NAME:.metadata.name,BUCKET:.parameters.bucketName,STORE:.parameters.objectStoreName']
  seen: 'error syncing ''app/backups'': provisioner returned empty object bucket, requeuing'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/provisioner.go
- says: 'expected either bucketName or generateBucketName defined'
  lasts: true
  means: 'the ObjectBucketClaim names no bucket'
  cure: 'Add generateBucketName (the beginning of a random name) or bucketName to the spec of the ObjectBucketClaim.'
  run: ['kubectl get objectbucketclaims -A']
  seen: 'error composing bucket name: expected either bucketName or generateBucketName defined'
  source: https://github.com/kube-object-storage/lib-bucket-provisioner/blob/master/pkg/provisioner/helpers.go
- says: 'obc "{claim}" {field} has changed compared to ob'
  lasts: true
  means: '{field} of the ObjectBucketClaim {claim} was changed after its bucket was made, and that is fixed'
  cure: 'Put the former value of {field} back into the claim, its chart or its GitOps source; it stands in the ObjectBucket. For another bucket or class make a new claim and copy the data. Deleting the old claim can delete its bucket.'
  run: ['kubectl get objectbuckets -o custom-columns=NAME:.metadata.name,BUCKET:.spec.endpoint.bucketName,CLASS:.spec.storageClassName,POLICY:.spec.reclaimPolicy']
  seen: 'obc "backups" bucketName has changed compared to ob "obc-app-backups"'
  source: https://github.com/kube-object-storage/lib-bucket-provisioner/blob/master/pkg/provisioner/resourcehandlers.go
- says: 'Ceph object user "{user}" not found'
  lasts: true
  means: 'additionalConfig.bucketOwner of the ObjectBucketClaim names the user {user}, which the object store does not have'
  cure: 'Make the user with a CephObjectStoreUser first, or remove bucketOwner from the claim, so that Rook makes a user for it.'
  run: ['kubectl get cephobjectstoreusers -A', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user list']
  seen: 'unable to get user "team-a" creds: Ceph object user "team-a" not found: NoSuchUser'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/rgw-handlers.go
- says: 'ObjectBucketClaim "{claim}" did not create the bucket yet'
  weak: true
  means: 'a bucket notification waits for the bucket of the ObjectBucketClaim {claim}, which is not bound yet'
  cure: 'See why the claim {claim} is not Bound: its StorageClass, or the object store behind it. The notification then follows by itself.'
  run: ['kubectl get objectbucketclaims -A']
  seen: 'ObjectBucketClaim "app/backups" did not create the bucket yet'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/notification/controller.go
- says: 's3 user uid="{user}" have following buckets'
  lasts: true
  means: 'the user {user} of the object store is being deleted, but still owns buckets'
  cure: 'Decide about the buckets first: link them to another user ("radosgw-admin bucket link"), or delete them if their data are no longer needed. The deletion then ends by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket list --uid={user}']
  seen: 's3 user uid="my-user" have following buckets "[ "photos" ]": exit status 17'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user.go
- says: 'HTTP code 500 suggests an RGW misconfiguration'
  lasts: true
  means: 'the gateway runs, but answers its own health check with an error, as one of its settings is wrong'
  cure: 'Undo the last change of gateway settings: spec.gateway.rgwConfig and spec.hosting of the CephObjectStore, client.rgw in "ceph config dump", rook-config-override. The log of the gateway names the setting. Then delete the pod.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-rgw -c rgw --tail=50', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump']
  seen: 'Startup probe failed: FAIL: HTTP code 500 suggests an RGW misconfiguration.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw-probe.sh
- says: 'RGW health check failed with error code: 7.'
  in: [rook-ceph-rgw]
  weak: true
  means: 'the gateway does not listen on its port yet, mostly because the pools of the object store do not answer'
  cure: 'Bring all placement groups of the pools *.rgw.* and .rgw.root to active; the gateway then starts by itself. If they are active, the last lines of its log say what it waits for.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg stat', 'kubectl -n {ns} logs -l app=rook-ceph-rgw -c rgw --tail=50']
  seen: 'Startup probe failed: RGW health check failed with error code: 7. the RGW likely cannot be reached by clients'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw-probe.sh
- says: 'RGW health check failed with error code: 7'
  in: ['rook-ceph-rgw']
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the gateway does not start, because some placement groups are not active'
  cure: 'Get all placement groups active first; "ceph health detail" names the OSDs that are missing. The gateway then starts by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'Startup probe failed: RGW health check failed with error code: 7. the RGW likely cannot be reached by clients'
  source: 'https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw-probe.sh'
- says: 'unable to lookup secret for object store "{store}" rgwConfigFromSecret'
  lasts: true
  means: 'spec.gateway.rgwConfigFromSecret of the object store {store} names a Secret or a key that does not exist'
  cure: 'Make the Secret with that key in the namespace of the object store, or correct spec.gateway.rgwConfigFromSecret. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get cephobjectstores -o yaml', 'kubectl -n {ns} get secrets']
  seen: 'unable to lookup secret for object store "rook-ceph/my-store" rgwConfigFromSecret "rgw_keystone_admin_password": key "password" not found in secret "keystone"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'Cannot find keystone secret'
  lasts: true
  means: 'the CephObjectStore shall ask Keystone for its users, and the Secret with the access to Keystone is missing'
  cure: 'Make the Secret that spec.auth.keystone.serviceUserSecretName names, in the namespace of the store, with OS_USERNAME, OS_PASSWORD, OS_PROJECT_NAME and the domains.'
  run: ['kubectl -n {ns} get cephobjectstores -o jsonpath=''{.items[*].spec.auth}''']
  seen: 'failed to create object store deployments: Cannot find keystone secret'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'The user domain name does not match the project domain name'
  lasts: true
  means: 'the Secret for Keystone names different domains for user and project, and the gateway knows only one'
  cure: 'Use a service user whose project lies in its own domain, and write the same value into OS_USER_DOMAIN_NAME and OS_PROJECT_DOMAIN_NAME of that Secret.'
  seen: 'The user domain name does not match the project domain name.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'failed to create initial rados config object: signal: interrupt'
  lasts: true
  means: 'the pool .nfs, which keeps the settings of the NFS servers, did not answer in time, mostly because its placement groups are not active'
  cure: 'Bring OSDs up until all placement groups are active; each failure domain of the pool needs one. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd stat', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg ls-by-pool .nfs']
  seen: 'failed to update ceph nfs "my-nfs": failed to create RADOS config object: failed to create initial rados config object: signal: interrupt'
  source: https://github.com/rook/nfs/issues/51
- says: 'at least one active server required'
  lasts: true
  means: 'spec.server.active of the CephNFS is 0 or missing'
  cure: 'Set spec.server.active of the CephNFS to 1 or more.'
  run: ['kubectl -n {ns} get cephnfses']
  seen: 'invalid ceph nfs "my-nfs" arguments: at least one active server required'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/nfs/nfs.go
- says: 'NVMe-oF gateway image not specified in the CR'
  lasts: true
  means: 'the NVMe-oF gateway names no image, and the Ceph cluster knows no default'
  cure: 'Set spec.image of the CephNVMeOFGateway to an image quay.io/ceph/nvmeof.'
  seen: 'NVMe-oF gateway image not specified in the CR and ceph config key mgr/cephadm/container_image_nvmeof is empty'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/nvmeof/spec.go
- says: 'failed to add rbd-mirror peer token for pool "{pool}"{...}signal: interrupt'
  lasts: true
  means: 'this cluster does not reach the mons of the other one, whose addresses stand in the token, so pool {pool} gets no peer'
  cure: 'Decode the token and try its mon_host addresses from the pod of the operator, ports 3300 and 6789. Addresses of a pod network reach only their own cluster: both CephClusters need the host network or joined service networks (Submariner). All OSDs must be reachable, too.'
  run: ['kubectl -n {ns} get cephblockpool {pool} -o jsonpath=''{.spec.mirroring.peers.secretNames}''']
  seen: 'failed to import bootstrap peer token: failed to add rbd-mirror peer token for pool "replicapool". : signal: interrupt'
  source: https://github.com/rook/rook/issues/15899
- says: 'rbd: mirroring is not enabled on remote peer'
  lasts: true
  means: 'the pool of the same name on the other cluster does not exist or has no mirroring'
  cure: 'Turn on spec.mirroring in the CephBlockPool of the same name on the other cluster; RBD mirrors only between pools of equal name. The operator then adds the peer by itself.'
  run: ['kubectl -n {ns} get cephblockpools -o custom-columns=NAME:.metadata.name,MIRRORING:.spec.mirroring.enabled,MODE:.spec.mirroring.mode']
  seen: 'rbd: mirroring is not enabled on remote peer'
  source: https://github.com/ceph/ceph/blob/main/src/tools/rbd/action/MirrorPool.cc
- says: 'cannot import token for local cluster'
  lasts: true
  means: 'the bootstrap token in the Secret is that of this cluster itself, not of the other one'
  cure: 'Take the token from the Secret that status.info.rbdMirrorBootstrapPeerSecretName of the pool on the OTHER cluster names, and put it here under the key token.'
  run: ['kubectl -n {ns} get cephblockpools -o yaml']
  seen: 'librbd::api::Mirror: peer_bootstrap_import: cannot import token for local cluster'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'rbd: failed to import peer bootstrap token'
  weak: true
  means: 'the other cluster cannot be added as a mirror, mostly since it has no pool of the same name or the token is no longer valid'
  cure: 'Give both pools the same name and turn on mirroring in both. If they match, copy the token from the other cluster again, as it changes when keys are rotated there.'
  run: ['kubectl -n {ns} get cephblockpools -o yaml']
  seen: 'failed to add rbd-mirror peer token for pool "replicapool". rbd: failed to import peer bootstrap token: exit status 22'
  source: https://github.com/ceph/ceph/pull/63841
- says: 'Please manually disable mirroring for each image'
  lasts: true
  means: 'mirroring is to be turned off for a pool or rados namespace in which single images still mirror'
  cure: 'Turn it off for each image first ("rbd mirror image disable POOL/IMAGE"), or delete the VolumeReplications that turned it on. Rook then turns it off for the pool. Do so on the primary side, so that no image is lost.'
  run: ['kubectl get volumereplications -A', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status --verbose POOL']
  seen: 'there are images in the pool "replicapool". Please manually disable mirroring for each image'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/controller.go
- says: 'failed to validate pool spec unknown compression mode "{mode}"'
  lasts: true
  means: 'compression_mode of the pool is {mode}, which Ceph does not know'
  cure: 'Set compression_mode in parameters of the pool to none, passive, aggressive or force.'
  seen: 'invalid pool CR "replicapool" spec: failed to validate pool spec unknown compression mode "zstd"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'maxSize quota incorrectly formatted for pool "{pool}"'
  lasts: true
  means: 'quotas.maxSize of the pool {pool} is no size that Rook can read'
  cure: 'Write it as a number with a unit, for instance 10Gi or 500G, in quotas.maxSize of the pool.'
  run: ['kubectl -n {ns} get cephblockpools,cephfilesystems,cephobjectstores -o yaml']
  seen: 'maxSize quota incorrectly formatted for pool "replicapool", valid units include k, M, G, T, P, E, Ki, Mi, Gi, Ti, Pi, Ei'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/pool.go
- says: 'only one pinning type can be set at a time'
  lasts: true
  means: 'spec.pinning of the CephFilesystemSubVolumeGroup has several of export, distributed and random'
  cure: 'Leave one of the three in spec.pinning.'
  run: ['kubectl -n {ns} get cephfilesystemsubvolumegroups -o yaml']
  seen: 'failed to pin filesystem subvolume group "csi": only one pinning type can be set at a time'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/subvolumegroup.go
- says: 'The provided pool, '''', does not exist'
  releases: 'rook <1.16.3'
  lasts: true
  means: 'the script of this Rook release wants an RBD pool even if only CephFS or object storage is to be used'
  cure: 'Take create-external-cluster-resources.py of Rook 1.16.3 or later, which does without, or give it any RBD pool with --rbd-data-pool-name.'
  seen: 'Execution Failed: The provided pool, '''', does not exist'
  source: https://github.com/rook/rook/issues/15886
- says: '''v2'' address type not present, and ''v2-port-enable'' flag is provided'
  lasts: true
  means: 'the script shall use port 3300, and the mons of the external Ceph cluster do not listen there'
  cure: 'Run "ceph mon enable-msgr2" on the Ceph side and start the script again, or leave out --v2-port-enable.'
  seen: 'Execution Failed: ''v2'' address type not present, and ''v2-port-enable'' flag is provided'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'Filesystem provided, ''{fs}'', is not found in the fs-list'
  lasts: true
  means: 'the external Ceph cluster has no filesystem {fs}'
  cure: 'Give the script a name that "ceph fs ls" shows with --cephfs-filesystem-name.'
  seen: 'Execution Failed: Filesystem provided, ''myfs'', is not found in the fs-list: [''cephfs'']'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
# More that people met
- says: 'failed to unmarshal osd dump response: invalid character ''i'''
  lasts: true
  means: 'Ceph writes the word inf where a number belongs (read_balance of a pool), so the operator cannot read the list of OSDs'
  cure: 'Find the pool with inf in "ceph osd dump --format json". Mostly none of its placement groups is served: bring its OSDs up, and set a primary affinity of 0 back to 1. The operator then goes on by itself; the data are not touched.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'op-osd: failed to check OSD Dump. failed to get osd dump: failed to unmarshal osd dump response: invalid character ''i'' looking for beginning of value'
  source: https://github.com/rook/rook/issues/17614
- says: 'CephObjectRealm.ceph.rook.io "{realm}" not found'
  lasts: true
  means: 'spec.realm of a CephObjectZoneGroup names the CephObjectRealm {realm}, which does not exist in its namespace'
  cure: 'Make the CephObjectRealm {realm} first, or correct spec.realm. Realm, zone group, zone and object store must lie in one namespace; each follows by itself.'
  run: ['kubectl get cephobjectrealms,cephobjectzonegroups,cephobjectzones -A']
  seen: 'failed to reconcile CephObjectZoneGroup "rook-ceph/zonegroup-a". CephObjectRealm.ceph.rook.io "realm-a" not found'
  source: https://github.com/rook/rook/issues/13548
- says: 'CephObjectZoneGroup.ceph.rook.io "{group}" not found'
  lasts: true
  means: 'spec.zoneGroup of a CephObjectZone names the CephObjectZoneGroup {group}, which does not exist in its namespace'
  cure: 'Make the CephObjectZoneGroup {group}, or correct spec.zoneGroup. If it was deleted before its zones, make it again so that they can be cleaned up. The zone then follows by itself.'
  run: ['kubectl get cephobjectrealms,cephobjectzonegroups,cephobjectzones -A']
  seen: 'failed to reconcile CephObjectZone "rook-ceph/zone-b". CephObjectZoneGroup.ceph.rook.io "zonegroup-a" not found'
  source: https://github.com/rook/rook/issues/13548
- says: 'rook-ceph-rgw-{...}x509: certificate signed by unknown authority'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  lasts: true
  means: 'the operator does not trust the certificate of the object store, because its Secret lacks the CA that signed it'
  cure: 'Put the whole chain with the CA into the certificate in the Secret that spec.gateway.sslCertificateRef names (tls.crt, or the key cert of an Opaque Secret); the operator trusts what stands there. Only for tests add the key insecureSkipVerify with the value true.'
  run: ['kubectl -n {ns} get cephobjectstores -o custom-columns=NAME:.metadata.name,SECRET:.spec.gateway.sslCertificateRef']
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- says: 'rook-ceph-rgw-{...}x509: certificate has expired'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  lasts: true
  means: 'the certificate of the object store has run out, so the operator and all clients refuse to talk to it'
  cure: 'Renew the certificate in the Secret that spec.gateway.sslCertificateRef of the CephObjectStore names, then restart the gateways, which read it only when they start. With cert-manager see why the Certificate is not Ready.'
  run: ['kubectl -n {ns} get cephobjectstores -o custom-columns=NAME:.metadata.name,SECRET:.spec.gateway.sslCertificateRef', 'kubectl -n {ns} rollout restart deploy -l app=rook-ceph-rgw']
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate has expired or is not yet valid'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'Module ''rook'' has failed: HTTPSConnectionPool'
  restart_cures: true
  means: 'the mgr module rook does not reach the Kubernetes API, or no longer trusts its certificate since that was renewed'
  cure: 'Restart the mgr, which then reads the present certificate. Storage is not touched, and the module is not needed: to be rid of it, set rook to enabled false in spec.mgr.modules of the CephCluster.'
  run: ['kubectl -n {ns} rollout restart deploy -l app=rook-ceph-mgr']
  seen: 'MGR_MODULE_ERROR: Module ''rook'' has failed: HTTPSConnectionPool(host=''172.16.0.1'', port=443): Max retries exceeded with url: /api/v1/namespaces/rook-ceph/pods'
  source: https://github.com/rook/rook/issues/14386
- says: 'IndexError: list index out of range'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'ceph-volume crashes on a logical volume where it expects a whole disk, mostly one that is a metadataDevice or is to be encrypted'
  cure: 'Use a whole disk or a partition as metadataDevice, and leave out encryptedDevice for OSDs on logical volumes, in spec.storage. Then restart the operator.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'IndexError: list index out of range'
  source: https://github.com/rook/rook/issues/10782
- says: ': {field} is immutable'
  unless: 'field is immutable'
  lasts: true
  means: '{field} of a Rook object was changed, and it is fixed once the object exists'
  cure: 'Put the former value of {field} back into the manifest, the chart values or the GitOps source. For another value make a new object under another name. Do not delete the old one for that: what it describes can go with it.'
  seen: 'CephBlockPoolRadosNamespace.ceph.rook.io "team-a" is invalid: spec.blockPoolName: Invalid value: "string": blockPoolName is immutable'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'zones must be less than or equal to count'
  lasts: true
  means: 'spec.mon.zones of the CephCluster lists more zones than spec.mon.count allows mons'
  cure: 'Set spec.mon.count to at least the number of zones, and to an odd number, such as 3.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mon}''']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.mon: Invalid value: "object": zones must be less than or equal to count'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'hosting.dnsNames is not a valid DNS-1123 subdomain'
  lasts: true
  means: 'an entry of spec.hosting.dnsNames of the CephObjectStore is no plain host name'
  cure: 'Write each as a host name in small letters, without https://, port, path or a leading "*.": the gateway serves buckets below these names anyway.'
  run: ['kubectl -n {ns} get cephobjectstores -o jsonpath=''{.items[*].spec.hosting}''']
  seen: 'one or more hosting.dnsNames is not a valid DNS-1123 subdomain: [a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/object.go
- says: 'failed to resolve DNS for "{host}"'
  in: [rook-ceph-operator, cephcluster]
  unless: 'Trying again'
  lasts: true
  means: 'spec.network.multiClusterService is on, and the exported name {host} of a mon is not known to the cluster DNS'
  cure: 'Repair the service that joins the clusters (Submariner with Lighthouse, or another one for ServiceExports): its DNS must answer for clusterset.local in this cluster. Or set multiClusterService.enabled to false if no other cluster uses these mons.'
  run: ['kubectl get serviceexports -A', 'kubectl -n kube-system get configmap coredns -o yaml']
  seen: 'failed to export service "rook-ceph-mon-a": failed to resolve DNS for "c1.rook-ceph-mon-a.rook-ceph.svc.clusterset.local". no such host'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/service.go
# Keys, memory and the import of external clusters
- says: 'key encryption key is empty'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the key store answers, but has no key for the volume of this OSD'
  cure: 'See in the key store whether the entry with the name of the PVC is there, and whether the path in spec.security.kms.connectionDetails is the one from when the OSD was made. Restore the entry from a backup of the key store: without the key the data of this OSD cannot be read. Do not delete the PVC.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms.connectionDetails}''']
  seen: 'rookcmd: key encryption key is empty'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/encryption.go
- says: 'running the "{daemon}" daemon(s) with {have}MB of ram, but at least {need}MB is recommended'
  weak: true
  means: 'the memory limit of {daemon} is {have} MB, and Ceph needs {need} MB'
  cure: 'Raise limits.memory for {daemon} to at least {need}Mi in spec.resources of the CephCluster, or in the resources of its filesystem or object store. With less it is killed under load.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  seen: 'W | ceph-spec: running the "osd" daemon(s) with 1024MB of ram, but at least 2048MB is recommended'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/spec.go
- says: 'mirroring must be enabled to configure snapshot scheduling'
  lasts: true
  means: 'the pool has snapshotSchedules, but its mirroring is off, so no snapshots are made'
  cure: 'Set spec.mirroring.enabled of the CephBlockPool to true, with mode image, or remove snapshotSchedules.'
  run: ['kubectl -n {ns} get cephblockpools -o yaml']
  seen: 'mirroring must be enabled to configure snapshot scheduling'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'Please populate the environment variable {variable}'
  lasts: true
  means: 'the script import-external-cluster.sh does not see the value {variable} from the Ceph side'
  cure: 'Run create-external-cluster-resources.py with --format bash on the Ceph side, paste all its export lines into the shell, and start the import there with ". import-external-cluster.sh". Take both scripts from the Rook release that runs.'
  seen: 'Please populate the environment variable ROOK_EXTERNAL_FSID'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/import-external-cluster.sh
- says: 'cannot {verb} resource "servicemonitors" in API group "monitoring.coreos.com"'
  lasts: true
  means: 'monitoring is on in the CephCluster, but the operator was installed without the right to handle ServiceMonitors'
  cure: 'Helm: set monitoring.enabled to true in the values of the chart rook-ceph, the one of the operator, and upgrade it. Manifests: apply deploy/examples/monitoring/rbac.yaml of the Rook release that runs. Or set spec.monitoring.enabled of the CephCluster to false. The operator then goes on by itself.'
  run: ['kubectl auth can-i create servicemonitors.monitoring.coreos.com -n {ns} --as system:serviceaccount:{operator_ns}:rook-ceph-system']
  seen: 'failed to enable service monitor: failed to retrieve servicemonitor. servicemonitors.monitoring.coreos.com "rook-ceph-mgr" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get resource "servicemonitors" in API group "monitoring.coreos.com" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/issues/9398
- says: 'cannot {verb} resource "prometheusrules" in API group "monitoring.coreos.com"'
  in: [rook-ceph-operator, cephcluster]
  lasts: true
  releases: 'rook <1.9'
  means: 'the operator shall make Prometheus rules, and its role does not allow that'
  cure: 'Apply deploy/examples/monitoring/rbac.yaml of the Rook release that runs. Since Rook 1.9 the chart rook-ceph-cluster makes the rules instead (monitoring.createPrometheusRules), and the operator no longer needs this right.'
  seen: 'prometheus rule could not be deployed: prometheusrules.monitoring.coreos.com is forbidden: User "system:serviceaccount:ceph:rook-ceph-system" cannot create resource "prometheusrules" in API group "monitoring.coreos.com" in the namespace "ceph"'
  source: https://github.com/rook/rook/pull/4659
- says: 'error looking up service account {where}/rook-ceph-{account}: serviceaccount'
  lasts: true
  means: 'the CephCluster lies in the namespace {where}, and nobody made the ServiceAccounts of Rook there'
  cure: 'Make the accounts and roles in {where}: with common-second-cluster.yaml of the Rook release that runs, after you put in the namespaces of cluster and operator, or by installing the chart rook-ceph-cluster there. The jobs and pods then start by themselves.'
  run: ['kubectl -n {where} get serviceaccounts']
  seen: 'Error creating: pods "rook-ceph-detect-version-" is forbidden: error looking up service account rook-ceph-mirror/rook-ceph-cmd-reporter: serviceaccount "rook-ceph-cmd-reporter" not found'
  source: https://github.com/rook/rook/issues/7226
- says: 'failed to list {kind}: Unauthorized'
  in: [rook-, csi-]
  means: 'the API server no longer accepts the token of this pod, because the keys or certificates of Kubernetes were renewed after it started'
  cure: 'Restart the pods of Rook and of the CSI drivers, the operator first; they then get a new token. If old Secrets of the type service-account-token exist, delete those of the Rook accounts before, so that Kubernetes makes new ones. Storage that is mounted goes on.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator', 'kubectl -n {operator_ns} get secrets --field-selector type=kubernetes.io/service-account-token']
  seen: 'W0613 08:01:10.1 reflector.go:539] failed to list *v1.Node: Unauthorized'
  source: https://github.com/rook/rook/issues/2775
- says: 'failed to get pod. Unauthorized'
  in: [rook-]
  lasts: true
  means: 'the API server no longer accepts the token of the ServiceAccount, because the keys or certificates of Kubernetes were renewed'
  cure: 'Delete the Secrets of the type service-account-token that belong to the Rook accounts, then restart the operator: Kubernetes makes new ones with valid tokens.'
  run: ['kubectl -n {operator_ns} get secrets --field-selector type=kubernetes.io/service-account-token', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to run operator. failed to get pod. Unauthorized'
  source: https://github.com/rook/rook/issues/2775
- says: 'RBAC: clusterrole.rbac.authorization.k8s.io "{role}" not found'
  lasts: true
  means: 'a binding gives out the ClusterRole {role}, which does not exist: an upgrade removed it, or only a part of the manifests was applied'
  cure: 'Apply common.yaml of the Rook release that runs, or upgrade the Helm release of Rook again, so that roles and bindings fit together. A binding that only old releases needed (psp in its name) may be deleted.'
  run: ['kubectl get clusterrolebindings,rolebindings -A -o wide | grep {role}']
  seen: 'servicemonitors.monitoring.coreos.com "rook-ceph-mgr" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get it: RBAC: clusterrole.rbac.authorization.k8s.io "rook-ceph-system-psp-user" not found'
  source: https://github.com/rook/rook/issues/6255
- says: 'cannot patch resource "volumesnapshotcontents'
  in: [csi-]
  lasts: true
  releases: 'rook <1.8.4'
  means: 'the snapshot sidecar patches VolumeSnapshotContents, and the roles of Rook before 1.8.4 do not allow it'
  cure: 'Upgrade Rook to 1.8.4 or later together with its common.yaml or chart, or add the verb patch for volumesnapshotcontents to the ClusterRoles of the CSI provisioners.'
  seen: 'volumesnapshotcontents.snapshot.storage.k8s.io "snapcontent-1" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot patch resource "volumesnapshotcontents" in API group "snapshot.storage.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/3e4edc0f1
- says: 'cannot create resource "serviceaccounts/token"'
  in: [csi-]
  lasts: true
  releases: 'rook <1.9.6'
  means: 'since Kubernetes 1.24 the CSI driver must ask for the token of a tenant itself, and the roles of Rook before 1.9.6 do not allow it'
  cure: 'Upgrade Rook to 1.9.6 or later together with its common.yaml or chart, which bring the right to create serviceaccounts/token.'
  seen: 'serviceaccounts "ceph-csi-vault-sa" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "serviceaccounts/token" in API group "" in the namespace "tenant"'
  source: https://github.com/rook/rook/commit/623c5159d
- says: 'cephfs-provisioner-sa" cannot {verb} resource "nodes"'
  lasts: true
  releases: 'rook <1.10.12'
  means: 'a StorageClass with WaitForFirstConsumer makes the CephFS provisioner look up nodes, and the roles of Rook before 1.10.12 do not allow it'
  cure: 'Upgrade Rook to 1.10.12 or later together with its common.yaml or chart. Until then use a StorageClass for CephFS with volumeBindingMode Immediate.'
  seen: 'failed to list *v1.Node: nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/rook/rook/issues/11694
- says: 'rook-ceph-purge-osd" cannot {verb} resource "persistentvolumeclaims"'
  lasts: true
  releases: 'rook <1.7.5'
  means: 'the job that removes OSDs may not touch PVCs in Rook before 1.7.5, so the PVC of the removed OSD stays'
  cure: 'Upgrade Rook to 1.7.5 or later together with its common.yaml. The OSD itself is removed; delete its PVC by hand, after "ceph osd tree" no longer shows the OSD.'
  seen: 'persistentvolumeclaims "set1-data-0abc" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-purge-osd" cannot get resource "persistentvolumeclaims" in API group "" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/commit/515001893
- says: 'rook-ceph-system" cannot {verb} resource "network-attachment-definitions"'
  lasts: true
  means: 'the operator may read NetworkAttachmentDefinitions only in its own namespace or not at all, so the Multus networks of the CephCluster are hidden from it'
  cure: 'Apply common.yaml of the Rook release that runs, or upgrade its chart; since Rook 1.5.9 the right holds for all namespaces. Or put the NetworkAttachmentDefinitions into the namespace of the CephCluster.'
  seen: 'network-attachment-definitions.k8s.cni.cncf.io "public-net" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get resource "network-attachment-definitions" in API group "k8s.cni.cncf.io" in the namespace "default"'
  source: https://github.com/rook/rook/commit/f3a75216a
- says: 'cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  in: [rook-ceph-mgr]
  lasts: true
  releases: 'rook <1.18.9'
  means: 'this Kubernetes cluster checks owner references strictly (as OpenShift does), and the role of the mgr lacks cephclusters/finalizers in Rook before 1.18.9'
  cure: 'Upgrade Rook to 1.18.9 or later together with its common.yaml or chart. Until then add cephclusters/finalizers with the verb update to the Role rook-ceph-mgr. The services of the active mgr follow again afterwards.'
  seen: 'failed to reconcile services: services "rook-ceph-mgr" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on: , <nil>'
  source: https://github.com/rook/rook/commit/4f7ead07c
- says: 'cannot create resource "tokenreviews" in API group "authentication.k8s.io"'
  in: [csi-, rook-ceph.]
  lasts: true
  releases: 'rook <1.17'
  means: 'the sidecar csi-addons checks who calls it, and the roles of this Rook release do not allow it to ask the API server'
  cure: 'Upgrade Rook to 1.17 or later together with its common.yaml or chart, or take the csi-addons image that this Rook release ships.'
  seen: 'tokenreviews.authentication.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "tokenreviews" in API group "authentication.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/7ccd0cba1
- says: 'rook-ceph-mgr" cannot {verb} resource'
  in: [rook-ceph-mgr]
  lasts: true
  releases: 'rook <1.19.4'
  means: 'the manifest common-second-cluster.yaml of these Rook releases forgets the Role rook-ceph-mgr, so the mgr of a second cluster has no rights'
  cure: 'Apply common-second-cluster.yaml of Rook 1.19.4 or later with the namespaces of this cluster put in. In the first cluster apply common.yaml of the Rook release that runs.'
  run: ['kubectl -n {ns} get role,rolebinding rook-ceph-mgr']
  seen: 'pods "rook-ceph-mgr-a-1" is forbidden: User "system:serviceaccount:rook-ceph-secondary:rook-ceph-mgr" cannot get resource "pods" in API group "" in the namespace "rook-ceph-secondary"'
  source: https://github.com/rook/rook/issues/17323
- says: 'watching the current namespace "{watched}" for Ceph CRs'
  in: [rook-ceph-operator]
  weak: true
  means: 'the operator serves only its own namespace {watched}, so it leaves a CephCluster and its pools in any other namespace alone'
  cure: 'Set ROOK_CURRENT_NAMESPACE_ONLY to "false" in the ConfigMap rook-ceph-operator-config (chart rook-ceph: currentNamespaceOnly), and restart the operator. Or make the CephCluster in the namespace {watched}.'
  run: ['kubectl get cephclusters -A', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | operator: watching the current namespace "rook-ceph" for Ceph CRs'
  source: https://github.com/rook/rook/issues/4667
- says: 'ImplicitTenantSetting can only be ''swift'', ''s3'', ''true'' or ''false'', not "{value}"'
  lasts: true
  means: 'spec.auth.keystone.implicitTenants of the CephObjectStore is {value}, which the gateway does not know'
  cure: 'Set spec.auth.keystone.implicitTenants of the CephObjectStore to swift, s3, true or false.'
  seen: 'failed to create object store: ImplicitTenantSetting can only be ''swift'', ''s3'', ''true'' or ''false'', not "yes"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'OS_AUTHTYPE {type} is not supported'
  lasts: true
  means: 'the Secret with the access to Keystone asks for the login {type}, and the gateway knows only passwords'
  cure: 'Set OS_AUTH_TYPE to password in the Secret that spec.auth.keystone.serviceUserSecretName of the CephObjectStore names, together with OS_USERNAME and OS_PASSWORD of a service user.'
  seen: 'OS_AUTHTYPE v3applicationcredential is not supported. Only OS_AUTH_TYPE password is supported!'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'OS_IDENTITY_API_VERSION {version} is not supported'
  lasts: true
  means: 'the Secret with the access to Keystone names version {version} of its API, and the gateway speaks only version 3'
  cure: 'Set OS_IDENTITY_API_VERSION to 3 in the Secret that spec.auth.keystone.serviceUserSecretName of the CephObjectStore names, and let spec.auth.keystone.url end without /v2.0.'
  seen: 'OS_IDENTITY_API_VERSION 2.0 is not supported! Only OS_IDENTITY_API_VERSION 3 is supported!'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'Missing or empty OS_{key}'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: 'the Secret with the access to Keystone lacks the entry OS_{key}, or it is empty'
  cure: 'Put OS_{key} into the Secret that spec.auth.keystone.serviceUserSecretName of the CephObjectStore names. It needs OS_USERNAME, OS_PASSWORD, OS_PROJECT_NAME, OS_USER_DOMAIN_NAME and OS_PROJECT_DOMAIN_NAME.'
  seen: 'failed to create object store "media": Missing or empty OS_PROJECT_NAME'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'Forcefully disabled S3 as the swift prefix is given as a slash'
  in: [rook-ceph-operator]
  lasts: true
  means: 'spec.protocols.swift.urlPrefix of the CephObjectStore is /, which leaves no room for S3, so the gateway turns S3 off'
  cure: 'Set spec.protocols.swift.urlPrefix to another word, such as swift, if S3 clients and bucket claims shall work, too.'
  seen: 'W | ceph-object-controller: Forcefully disabled S3 as the swift prefix is given as a slash /. Ignoring any S3 options (including Enabled=true)!'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'System Security Services Daemon (SSSD) sidecar is enabled, but no image is specified'
  lasts: true
  means: 'spec.security.sssd.sidecar of the CephNFS names no image'
  cure: 'Set spec.security.sssd.sidecar.image of the CephNFS to an image that has sssd in it, or remove spec.security.sssd.'
  seen: 'failed to validate ceph nfs "files" arguments: System Security Services Daemon (SSSD) sidecar is enabled, but no image is specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/nfs.go
- says: 'has more than 1 databaseSizeMB value set'
  lasts: true
  means: 'two disks share one metadataDevice, but have different values of databaseSizeMB'
  cure: 'Give all disks that share a metadataDevice the same databaseSizeMB in spec.storage of the CephCluster, or leave it out, so that they share it evenly.'
  seen: 'failed to initialize osd: metadataDevice (/dev/nvme0n1) has more than 1 databaseSizeMB value set: 20480 != 40960'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'regex failed on device "{device}" and filter "{filter}"'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'the device filter {filter} in spec.storage is no regular expression, so it selects no disk'
  cure: 'Write it as a regular expression: .* instead of *, ^sd[b-d]$ instead of sd[b-d]*, and test it against the names that "lsblk" shows. The operator then starts the prepare jobs again.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'E | cephosd: regex failed on device "sdb" and filter "*". error parsing regexp: missing argument to repetition operator: `*`'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'minimum ceph version to support multi cluster service is "{least} {name}"'
  lasts: true
  means: 'spec.network.multiClusterService is on, and the running Ceph release is older than {least}, which it needs'
  cure: 'Set spec.network.multiClusterService.enabled of the CephCluster to false; it can be switched on again after an upgrade to Ceph {least}.'
  fix: ['CephCluster spec.network.multiClusterService.enabled = false']
  seen: 'failed to perform validation before cluster creation: minimum ceph version to support multi cluster service is "17.2.6-0 quincy", but is running 17.2.5-0 quincy'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'name not specified for the mgr module configuration'
  lasts: true
  means: 'an entry of spec.mgr.modules of the CephCluster has no name'
  cure: 'Give each entry of spec.mgr.modules a name, for instance name: balancer with enabled: true, or remove the empty one.'
  seen: 'failed to start ceph mgr: failed to configure mgr modules: name not specified for the mgr module configuration'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/mgr.go
- says: 'rook-ceph-osd-prepare-{...}must be no more than 63 {unit}'
  lasts: true
  means: 'the name of a device set, with what Rook adds to it, is longer than the 63 characters that Kubernetes allows'
  cure: 'Choose a shorter name for the entry of spec.storage.storageClassDeviceSets, at most about 40 characters. Rename only a set that has no OSDs yet: for another name Rook makes new PVCs.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'Job.batch "rook-ceph-osd-prepare-1a2b" is invalid: spec.template.spec.volumes[10].name: Invalid value: "ocs-deviceset-local-volume-storageclass-of-the-large-disks-0-data-0abc": must be no more than 63 characters'
  source: https://github.com/rook/rook/commit/6f5cc9b01
- says: 'must not contain dots'
  in: [rook-ceph-operator, cephcluster]
  lasts: true
  releases: 'rook <1.10.8'
  means: 'the name of a device set has a dot, and names of volumes cannot have one'
  cure: 'Take the dot out of the name of the entry in spec.storage.storageClassDeviceSets, if it has no OSDs yet, or upgrade Rook to 1.10.8 or later, which writes a dash instead.'
  seen: 'failed to run osd provisioning job: Job.batch "rook-ceph-osd-prepare-1a2b" is invalid: spec.template.spec.volumes[5].name: Invalid value: "set1.0-data-0abc": must not contain dots'
  source: https://github.com/rook/rook/commit/4a70d3489
- says: 'cannot unmarshal number {number} into Go struct field {...}gid of type int'
  lasts: true
  releases: 'rook <1.16.7'
  means: 'Ceph gave an MDS a number that is larger than this Rook release can read, so the operator cannot read the status of the cluster'
  cure: 'Upgrade Rook to 1.16.7 or later. Until then restart the MDS pods one after the other: they get new numbers, which may be small enough.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mds']
  seen: 'failed to get status: failed to unmarshal status response: json: cannot unmarshal number 18446744073709551 into Go struct field .fsmap.by_rank.gid of type int'
  source: https://github.com/rook/rook/commit/5b27189ac
- says: 'Failed to start message bus: Failed to drop capabilities'
  in: [rook-ceph-nfs]
  lasts: true
  releases: 'rook <1.12.2'
  means: 'the D-Bus container of the NFS server runs as root in this Rook release, and its program refuses that'
  cure: 'Upgrade Rook to 1.12.2 or later, which runs it as the user dbus.'
  seen: 'Failed to start message bus: Failed to drop capabilities: Operation not permitted'
  source: https://github.com/rook/rook/commit/320b112cc
- says: 'unable to find a keyring on /var/lib/ceph/radosgw/'
  in: [rook-ceph-nfs]
  lasts: true
  releases: 'rook <1.11.2'
  means: 'the NFS server shall export a bucket, and these Rook releases give it no settings for the object gateway'
  cure: 'Upgrade Rook to 1.11.2 or later. Until then delete the export of the bucket ("ceph nfs export rm"), so that the server starts again and serves its CephFS exports.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs cluster ls']
  seen: 'auth: unable to find a keyring on /var/lib/ceph/radosgw/ceph-demouser/keyring: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/11592
- says: 'no TLS certificates found'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: 'the CephObjectStore has a securePort, but names no certificate for it'
  cure: 'Name a Secret with the certificate in spec.gateway.sslCertificateRef of the CephObjectStore, or remove securePort and let port answer without TLS. On OpenShift the annotation service.beta.openshift.io/serving-cert-secret-name in spec.gateway.service makes one.'
  run: ['kubectl -n {ns} get cephobjectstore -o jsonpath=''{.items[*].spec.gateway}''']
  seen: 'failed to start rgw pods: failed to create rgw deployment: no TLS certificates found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'failed to get Kubernetes secrets referring the TLS certificates: secrets "{secret}" not found'
  lasts: true
  means: 'spec.gateway of the CephObjectStore names the Secret {secret} (sslCertificateRef or caBundleRef), and it does not exist in the namespace of the store'
  cure: 'Make the Secret {secret} there, see why cert-manager has not issued it yet, or remove the field from spec.gateway. The operator tries again by itself.'
  run: ['kubectl -n {ns} get secret {secret}', 'kubectl -n {ns} get certificates']
  seen: 'failed to start rgw pods: failed to create rgw deployment: failed to get Kubernetes secrets referring the TLS certificates: secrets "some-secret" not found'
  source: https://github.com/rook/rook/issues/15713
- says: 'the encrypted disk is not from a ceph cluster'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'an encrypted disk of this node was not made by Ceph on a PVC, so Rook leaves it alone'
  cure: 'Nothing to do for an encrypted disk of the system. If the disk shall become an OSD, prove that its content is worthless, remove its LUKS header on the node, then restart the operator.'
  seen: 'E | cephosd: ceph_fsid not found in the LUKS header, the encrypted disk is not from a ceph cluster'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'secret "{secret}" is already owned by'
  lasts: true
  means: 'the Secret {secret} belongs to another object already, so Rook does not write the keys of this CephClient into it'
  cure: 'Give each CephClient a secretName of its own, and none that another object uses. A Secret that somebody made by hand may be deleted once nobody reads it; Rook then makes it anew.'
  run: ['kubectl -n {ns} get cephclients -o custom-columns=NAME:.metadata.name,SECRET:.spec.secretName']
  seen: 'failed to create or update client "glance": secret "rook-ceph/openstack-keys" is already owned by CephClient "cinder"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/secret.go
- says: 'all ip address are not of same type'
  lasts: true
  means: 'the external addresses in the CephCluster or CephObjectStore mix IPv4 and IPv6, and one service takes only one kind'
  cure: 'Write addresses of one family into spec.monitoring.externalMgrEndpoints of the CephCluster and spec.gateway.externalRgwEndpoints of the CephObjectStore.'
  seen: 'failed to create external metrics endpoint: all ip address are not of same type [192.168.1.10 fd00::10]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/network.go
- says: 'ciphers requires at least one TLS version of 1.2 or below'
  lasts: true
  means: 'spec.gateway of the CephObjectStore sets ciphers, which exist only up to TLS 1.2, but allows only TLS 1.3'
  cure: 'Set the ciphers of TLS 1.3 in cipherSuites instead of ciphers, or allow TLS 1.2 again in sslOptions.'
  seen: 'invalid object store "media" arguments: ciphers requires at least one TLS version of 1.2 or below to be enabled in sslOptions'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/object.go
- says: 'gateway group name is required'
  lasts: true
  means: 'the CephNVMeOFGateway names no group'
  cure: 'Set spec.group of the CephNVMeOFGateway; all its gateways share the group, and the StorageClass names it, too.'
  seen: 'invalid nvmeof gateway: gateway group name is required'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/nvmeof/controller.go
- says: 'hosting.advertiseEndpoint.dnsName "{name}" must be a valid DNS-1123 subdomain'
  lasts: true
  means: 'spec.hosting.advertiseEndpoint.dnsName of the CephObjectStore is {name}, which is no plain host name'
  cure: 'Write a host name in small letters without https://, port, path or wildcard into spec.hosting.advertiseEndpoint.dnsName; the port has a field of its own.'
  seen: 'invalid object store "media" arguments: hosting.advertiseEndpoint.dnsName "https://s3.example.com" must be a valid DNS-1123 subdomain: [a lowercase RFC 1123 subdomain must consist of lower case]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/object.go
- says: 'invalid OBC provisioner name prefix "{prefix}"'
  lasts: true
  means: 'ROOK_OBC_PROVISIONER_NAME_PREFIX is {prefix}, and the name of a provisioner cannot begin so'
  cure: 'Set ROOK_OBC_PROVISIONER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config to small letters, digits and dashes, or remove it. StorageClasses of buckets must name the same provisioner.'
  seen: 'failed to start bucket provisioner: invalid OBC provisioner name prefix "My_Prefix". [a lowercase RFC 1123 subdomain must consist of lower case]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'failed to get secret value from CephBucketTopic "{topic}" .spec.endpoint.kafka.'
  lasts: true
  means: 'the CephBucketTopic {topic} names a Secret or a key in it for the login to Kafka that does not exist'
  cure: 'Make the Secret with that key in the namespace of the topic, or correct userSecretRef and passwordSecretRef in spec.endpoint.kafka. The topic is made by itself afterwards.'
  seen: 'failed to get secret value from CephBucketTopic "apps/uploads" .spec.endpoint.kafka.passwordSecretRef "&SecretKeySelector{Key:password}"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/topic/provisioner.go
- says: 'does not support mirroring in rados namespace "{namespace}" with --remote-namespace flag'
  lasts: true
  means: 'the rados namespace {namespace} shall mirror to one of another name, which Ceph can do only since release 20'
  cure: 'Remove spec.mirroring.remoteNamespace from the CephBlockPoolRadosNamespace and use the same name on both clusters, or upgrade both to Ceph 20.'
  seen: 'ceph version "19.2.3-0 squid" does not support mirroring in rados namespace "replicapool/tenant-a" with --remote-namespace flag, supported version are v20 and above.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mirror.go
- says: 'stretchCluster zones must be equal to 3'
  lasts: true
  means: 'spec.mon.stretchCluster.zones does not have three entries: two for data and one for the arbiter'
  cure: 'List exactly three zones there and mark one of them with arbiter: true. A cluster with three full zones is no stretch cluster: use spec.mon.zones for it.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.mon: Invalid value: "object": stretchCluster zones must be equal to 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'crushNumFailureDomains and crushOSDsPerFailureDomain must be specified together'
  lasts: true
  means: 'erasureCoded of the pool has only one of two fields that belong together'
  cure: 'Set both crushNumFailureDomains and crushOSDsPerFailureDomain, so that their product is at least dataChunks plus codingChunks, or remove both.'
  seen: 'CephBlockPool.ceph.rook.io "ec-pool" is invalid: spec.erasureCoded: Invalid value: "object": crushNumFailureDomains and crushOSDsPerFailureDomain must be specified together'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'defaultRealm must not be true when zone.name is set'
  lasts: true
  means: 'the CephObjectStore belongs to a CephObjectZone, whose realm stands there, and asks for a default realm of its own at once'
  cure: 'Remove defaultRealm from the spec of the CephObjectStore, or remove zone, if the store does not take part in multisite.'
  seen: 'CephObjectStore.ceph.rook.io "media" is invalid: spec: Invalid value: "object": defaultRealm must not be true when zone.name is set (multisite configuration)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'spec.network.provider: Unsupported value: "{value}"'
  lasts: true
  means: 'spec.network.provider of the CephCluster is {value}, and Rook knows only host and multus'
  cure: 'Set spec.network.provider to host or multus, or remove it for the ordinary pod network.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.network.provider: Unsupported value: "hostNetwork": supported values: "", "host", "multus"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'spec.network.ipFamily: Unsupported value: "{value}"'
  lasts: true
  means: 'spec.network.ipFamily of the CephCluster is {value}, and it must be a single family'
  cure: 'Set spec.network.ipFamily to IPv4 or IPv6. For both at once set spec.network.dualStack to true.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.network.ipFamily: Unsupported value: "DualStack": supported values: "IPv4", "IPv6"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'spec.cleanupPolicy.confirmation in body should match'
  lasts: true
  means: 'spec.cleanupPolicy.confirmation of the CephCluster has another word than the one that Rook takes'
  cure: 'Leave spec.cleanupPolicy.confirmation empty for a cluster that lives. Only to destroy all its data with its deletion write yes-really-destroy-data.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.cleanupPolicy.confirmation: Invalid value: "yes": spec.cleanupPolicy.confirmation in body should match ''^$|^yes-really-destroy-data$'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'spec.mon.count in body should be less than or equal to 9'
  lasts: true
  means: 'spec.mon.count of the CephCluster asks for more than 9 mons'
  cure: 'Set spec.mon.count to 3 or 5; more mons make the quorum slower, not safer.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.mon.count: Invalid value: 11: spec.mon.count in body should be less than or equal to 9'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'spec.logCollector.periodicity in body should match'
  lasts: true
  means: 'spec.logCollector.periodicity of the CephCluster is no period that Rook knows'
  cure: 'Set spec.logCollector.periodicity to hourly, daily, weekly or monthly.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.logCollector.periodicity: Invalid value: "12h": spec.logCollector.periodicity in body should match ''^$|^(hourly|daily|weekly|monthly|1h|24h|1d)$'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'failed to parse "{...}" for "CSI_{setting}"'
  in: [rook-ceph-operator]
  lasts: true
  releases: 'rook <1.20'
  means: 'CSI_{setting} in the settings of the operator is not the YAML that it must be, so the CSI pods start without it'
  cure: 'Write CSI_{setting} in the ConfigMap rook-ceph-operator-config as a block: a vertical bar after the key, then the list as it stands in a pod. In the chart values give a list, not a text with a bar.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'W | ceph-csi: failed to parse "|\n - name: lib-modules" for "CSI_RBD_PLUGIN_VOLUME". json: cannot unmarshal string into Go value of type []v1.Volume'
  source: https://github.com/rook/rook/commit/e0ad2f978
- says: 'failed to get device info for "{device}": exit status 2'
  in: [rook-ceph-osd-prepare]
  lasts: true
  releases: 'rook <1.9.3'
  means: 'the partition table at the beginning of {device} is damaged, and the prepare job of these Rook releases ends on the first disk that it cannot read'
  cure: 'Upgrade Rook to 1.9.3 or later, which goes on with the other disks. Look at the disk with "sgdisk --print" and "ceph-volume raw list": a running OSD stays as it is. Only a disk that is proved to hold nothing may be cleared with "sgdisk --zap-all".'
  seen: 'C | rookcmd: failed to configure devices: failed to get device already provisioned by ceph-volume raw: failed to get device info for "/dev/sdb": exit status 2'
  source: https://github.com/rook/rook/issues/9948
- says: 'Invalid partition data!'
  in: [rook-ceph-osd-prepare, rook-discover]
  lasts: true
  means: 'a disk of this node has the remains of a partition table: its beginning was overwritten, but the copy at its end is still there'
  cure: 'Find the disk with "sgdisk --print" on the node. If it shall become an OSD and is proved to hold nothing of value, run "sgdisk --zap-all" on it, which clears both copies, and restart the operator; "dd" or "wipefs" at the beginning are not enough.'
  run: ['lsblk -f  # on {node}']
  seen: 'Caution: invalid main GPT header, but valid backup; regenerating main header from backup! Invalid partition data!'
  source: https://github.com/rook/rook/issues/5365
- says: 'unable to update_crush_location: (22) Invalid argument'
  in: [rook-ceph-osd]
  lasts: true
  means: 'two places of this OSD have one name in the CRUSH map: two topology labels of its node have the same value, as rack and room, or a zone or region is called default, like the root'
  cure: 'Change the topology labels of the nodes so that each value stands for one place only, and none is default. If the labels cannot change and the cluster has no data yet, set crushRoot in spec.storage.config of the CephCluster to another name, such as ceph-root. Then restart the operator.'
  run: ['kubectl get nodes -L topology.kubernetes.io/region,topology.kubernetes.io/zone', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush tree']
  seen: '-1 osd.0 0 init unable to update_crush_location: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/17778
- says: 'mon_cmd_maybe_osd_create fail: ''(22) Invalid argument'''
  in: [rook-ceph-osd]
  lasts: true
  means: 'the mons refuse the place of this OSD, as two of its names are one: two topology labels of its node have the same value, as rack and room, or a zone or region is called default, like the root'
  cure: 'Change the topology labels of the nodes so that each value stands for one place only, and none is default, or set crushRoot in spec.storage.config of a CephCluster without data to another name. Then restart the operator.'
  run: ['kubectl get nodes -L topology.kubernetes.io/region,topology.kubernetes.io/zone']
  seen: '-1 osd.0 0 mon_cmd_maybe_osd_create fail: ''(22) Invalid argument'': (22) Invalid argument'
  source: https://github.com/rook/rook/issues/4993
- says: 'does not parse, keeping original crush_location'
  in: [rook-ceph-osd]
  lasts: true
  means: 'a topology label of the node is empty, so the OSD cannot read its place and stands under a wrong host in the CRUSH map'
  cure: 'Give the empty label of the node a value, or remove it, then restart the operator. Rook 1.17.7 and later leave out empty labels. Data may move when the OSD gets its right place.'
  run: ['kubectl get nodes -L topology.kubernetes.io/region,topology.kubernetes.io/zone,topology.rook.io/rack']
  seen: '-1 warning: crush_location ''root=default host=worker-1 zone='' does not parse, keeping original crush_location {{host=rook-ceph-osd-0,root=default}}'
  source: https://github.com/rook/rook/issues/6612
- says: 'cp: cannot create special file ''{path}'': Operation not permitted'
  in: [rook-ceph-osd]
  lasts: true
  means: 'this container may not make device files, as the container runtime does not grant MKNOD by itself (CRI-O, OpenShift)'
  cure: 'Upgrade Rook to 1.7.8 or later, which asks for that right. If it stays, set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" for the operator (chart rook-ceph: hostpathRequiresPrivileged).'
  seen: 'cp: cannot create special file ''/mnt/set1-data-0f6v8j'': Operation not permitted'
  source: https://github.com/rook/rook/issues/9156
- says: 'cp: cannot create special file ''{path}'': File exists'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'rook <1.5.7'
  means: 'the device file of this OSD is left from its last start, and Rook before 1.5.7 does not write over it'
  cure: 'Upgrade Rook to 1.5.7 or later. Until then delete the file block in the folder of this OSD below dataDirHostPath on the node, which is only a pointer to the disk; the data are whole.'
  seen: 'cp: cannot create special file ''/var/lib/ceph/osd/ceph-0/block'': File exists'
  source: https://github.com/rook/rook/issues/6957
- says: 'Liveness probe failed: no valid command found; 10 closest matches'
  in: [rook-ceph]
  lasts: true
  means: 'the daemon still starts when its liveness probe begins, so Kubernetes kills it before it is ready, again and again'
  cure: 'Upgrade Rook to 1.8.2 or later, which waits with a startup probe. If it is so with a newer release, raise failureThreshold of the daemon in spec.healthCheck.startupProbe of the CephCluster, for an MDS in spec.metadataServer.startupProbe of the CephFilesystem.'
  seen: 'Liveness probe failed: no valid command found; 10 closest matches: 0 1 2 abort assert config diff admin_socket: invalid command'
  source: https://github.com/rook/rook/issues/9283
- says: 'probe failed: {...}exception getting command descriptions: [Errno 2] No such file or directory'
  in: [rook-ceph]
  weak: true
  means: 'the daemon has not opened its socket when the probe asks: it still starts, or it has ended'
  cure: 'Ignore it if it comes once after a start. If it goes on, the log of the daemon, also of its last run, says what holds it up. A probe of your own in spec.healthCheck of the CephCluster needs enough initialDelaySeconds and failureThreshold.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.healthCheck}''']
  seen: 'Liveness probe failed: admin_socket: exception getting command descriptions: [Errno 2] No such file or directory'
  source: https://github.com/rook/rook/issues/7842
- says: 'probe failed: {...}exception getting command descriptions: [Errno 2] No such file'
  in: ['rook-ceph']
  if: ['CephCluster spec.healthCheck.livenessProbe.*.probe']
  lasts: true
  means: 'the probe asks the daemon before it has opened its socket, as a probe of your own in the CephCluster leaves it no time to start'
  cure: 'Set initialDelaySeconds, periodSeconds and failureThreshold in every probe that spec.healthCheck.livenessProbe of the CephCluster changes (45 seconds for OSDs), since some releases of Rook take 0 for fields that are left out; or remove your probe.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.healthCheck}''']
  seen: 'Liveness probe failed: admin_socket: exception getting command descriptions: [Errno 2] No such file or directory'
  source: 'https://github.com/rook/rook/issues/7842'
- says: 'mon_status 2>&1{...}timed out'
  in: [rook-ceph-mon]
  weak: true
  lasts: true
  means: 'the mon is too busy to answer its probe; so it is where containerd sets no limit for open files (LimitNOFILE=infinity), and each command of Ceph then takes minutes'
  cure: 'On each node write LimitNOFILE=1048576 into /etc/systemd/system/containerd.service.d/override.conf, run "systemctl daemon-reload" and "systemctl restart containerd", then restart the mons one after the other. If the limit is right already, see whether the disk or the CPU of this node is overloaded.'
  run: ['systemctl show containerd -p LimitNOFILE  # on {node}']
  seen: 'Liveness probe failed: command "env -i sh -c \noutp=\"$(ceph --admin-daemon /run/ceph/ceph-mon.b.asok mon_status 2>&1)\"\nrc=$?\nfi\n" timed out'
  source: https://github.com/rook/rook/issues/14470
- says: ':9283/{...}connect: connection refused'
  weak: true
  in: [rook-ceph-mgr]
  lasts: true
  releases: 'rook <1.7.4'
  means: 'the probe asks the mgr at the address of its pod, and the mgr listens on another network (a public network of its own, or IPv6)'
  cure: 'Upgrade Rook to 1.7.4 or later, which asks the mgr in another way. Until then set spec.healthCheck.livenessProbe.mgr.disabled of the CephCluster to true.'
  seen: 'Liveness probe failed: Get "http://10.0.1.5:9283/": dial tcp 10.0.1.5:9283: connect: connection refused'
  source: https://github.com/rook/rook/issues/8510
- says: 'unable to get monitor info from DNS SRV with service name: ceph-mon'
  in: [rook-ceph-mgr]
  lasts: true
  releases: 'rook <1.12.9'
  means: 'the dashboard starts radosgw-admin in the mgr pod, which does not know the mons there in these Rook releases, so its pages on the object gateway fail'
  cure: 'Upgrade Rook to 1.12.9 or later. The object store itself works; only these pages of the dashboard show an error 500.'
  seen: '[dashboard ERROR exception] Internal Server Error: unable to get monitor info from DNS SRV with service name: ceph-mon'
  source: https://github.com/rook/rook/issues/13255
- says: 'Vault is sealed'
  in: [rook-ceph]
  lasts: true
  means: 'Vault was started again and not unsealed, so nobody gets the keys of the encrypted OSDs'
  cure: 'Unseal Vault ("vault operator unseal" with its key shares), or set up auto-unseal. The pods of the OSDs then start by themselves; the data are whole.'
  seen: 'failed to get secret in vault: Error making API request. URL: GET https://vault.default:8200/v1/rook/set1-data-0 Code: 503. Errors: * Vault is sealed'
  source: https://github.com/rook/rook/pull/7193
- says: 'Not found: "vaultssekms'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: 'spec.security.kms of the CephObjectStore uses the Kubernetes login of Vault, which Rook does not support for gateways'
  cure: 'Set VAULT_AUTH_METHOD to token in spec.security.kms.connectionDetails of the CephObjectStore, and name a Secret with a token of Vault in spec.security.kms.tokenSecretName.'
  seen: 'Deployment.apps "rook-ceph-rgw-media-a" is invalid: spec.template.spec.initContainers[1].volumeMounts[2].name: Not found: "vaultssekms"'
  source: https://github.com/rook/rook/issues/15954
- says: 'realm pull failed for reason{...}(22) Invalid argument'
  lasts: true
  means: 'the access key of the realm has a slash or plus in it, as Rook before 1.20.2 made them, and the gateway of the master zone refuses a request that is signed with it'
  cure: 'On the master cluster give the system user of the realm a new key without such characters ("radosgw-admin key create"), and write it into the Secret of the realm on both clusters, the one called <realm>-keys. Rook 1.20.2 and later make good keys for new realms.'
  run: ['kubectl -n {ns} get secrets | grep -- -keys']
  seen: 'failed to reconcile: realm pull failed for reason: request failed: (22) Invalid argument: exit status 22'
  source: https://github.com/rook/rook/commit/573e2f81e
- says: 'metadata sync failed to read sync status: (2) No such file or directory'
  lasts: true
  means: 'the second zone took part in the realm before it knew its system user, refused the first news of the master zone, and never asks again by itself'
  cure: 'On the cluster of the second zone run "radosgw-admin period pull" with the endpoint and keys of the master zone, then restart the gateways there. Data that are in the master zone are copied afterwards.'
  run: ['kubectl -n {ns} rollout restart deploy -l app=rook-ceph-rgw']
  seen: 'metadata sync failed to read sync status: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/17797
- says: 'failed to run CmdReporter rook-ceph-csi-detect-version'
  releases: 'rook <1.16'
  means: 'the operator could not learn the release of the CSI image, so it made no CSI pods, and it does not try again by itself'
  cure: 'See why the Job rook-ceph-csi-detect-version failed (image not pulled, no node for it, a webhook that did not answer), repair that, then restart the operator.'
  run: ['kubectl -n {operator_ns} get job,pod -l app=rook-ceph-csi-detect-version', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'E | ceph-csi: invalid csi version. failed to run CmdReporter rook-ceph-csi-detect-version successfully. failed to run job.'
  source: https://github.com/rook/rook/issues/6291
- says: 'cannot detect the pod name{...}Please provide it using the downward API'
  lasts: true
  means: 'the Deployment of the operator lacks the variables POD_NAME and POD_NAMESPACE, mostly as its manifest is older or was written by hand'
  cure: 'Apply operator.yaml of the Rook release that runs, or install the chart rook-ceph; both set POD_NAME and POD_NAMESPACE from metadata.name and metadata.namespace.'
  seen: 'failed to run operator: cannot detect the pod name. Please provide it using the downward API in the manifest file'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/pod.go
- says: 'not enough monitors would be available {...} after stopping mons'
  lasts: true
  means: 'a mon is down already, so the operator stops no other one for its update, and it waits on and on'
  cure: 'Bring the missing mon back first: uncordon or repair its node, or let the operator replace it. If the mon is down because it needs the very change that waits (memory, placement), write the change into its Deployment by hand, or set spec.skipUpgradeChecks of the CephCluster to true until all mons are up.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'retrying after 1m0s, last error: deployment rook-ceph-mon-b cannot be stopped. . Error EBUSY: not enough monitors would be available (b) after stopping mons [a]: exit status 16'
  source: https://github.com/ceph/ceph/blob/main/src/mon/Monitor.cc
- says: 'one or more filesystems is currently degraded'
  lasts: true
  means: 'a CephFS is degraded, and the operator updates its MDS only while all filesystems are whole; if the MDS needs that very update (more memory), both wait for each other'
  cure: 'See with "ceph fs status" which rank is missing and why its pod fails. If it is killed for lack of memory, raise the memory limit in the Deployment rook-ceph-mds-* itself, besides spec.metadataServer.resources of the CephFilesystem. Or set spec.skipUpgradeChecks of the CephCluster to true until the MDS is up.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status', 'kubectl -n {ns} get pods -l app=rook-ceph-mds']
  seen: 'retrying after 15s, last error: deployment rook-ceph-mds-cephfs-a cannot be stopped. . Error EBUSY: one or more filesystems is currently degraded: exit status 16'
  source: https://github.com/ceph/ceph/blob/main/src/mon/MDSMonitor.cc
- says: 'will not override erasure code profile {profile}'
  lasts: true
  means: 'an erasure code profile {profile} with other settings exists already, of this pool or of a former one, and Ceph does not write over it'
  cure: 'If no pool uses the profile ("ceph osd pool ls detail"), remove it with "ceph osd erasure-code-profile rm {profile}"; the operator then goes on. If a pool has it, put the former erasureCoded settings back, as they are fixed for its life. Rook 1.19.3 and later remove the profile with its pool.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd erasure-code-profile get {profile}']
  seen: 'failed to create erasure code profile: Error EPERM: will not override erasure code profile ec-pool_ecprofile because the existing profile is different'
  source: https://github.com/rook/rook/commit/b88648d10
- says: 'cannot unmarshal number {number} into Go struct field stepSpec.rules.steps.num of type uint'
  lasts: true
  releases: 'rook <1.15.2'
  means: 'somebody made a CRUSH rule with a negative number in a step, which is allowed, but these Rook releases cannot read it, so no pool is handled'
  cure: 'Upgrade Rook to 1.15.2 or later. The rule may stay as it is.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule dump']
  seen: 'invalid pool CR "replicapool" spec: failed to get crush map: failed to unmarshal crush map: json: cannot unmarshal number -1 into Go struct field stepSpec.rules.steps.num of type uint'
  source: https://github.com/rook/rook/issues/14685
- says: 'failed to list *v1.Ceph{kind}: {...}ReadString: expects'
  in: [rook-ceph-operator]
  lasts: true
  means: 'a field of some Ceph{kind} has another shape than the operator can read, mostly as lines are indented wrongly (nodes below config in spec.storage), so it sees none of them'
  cure: 'Correct the field that the message names last in the manifest or chart values: spec.storage.config takes only plain words and numbers in quotes, and nodes stands beside it, not below. Apply the CRDs of the Rook release that runs, which refuse such mistakes at once.'
  run: ['kubectl get cephclusters -A -o yaml']
  seen: 'Failed to watch *v1.CephCluster: failed to list *v1.CephCluster: v1.CephClusterList.Items: []v1.CephCluster: v1.StorageScopeSpec.Config: ReadString: expects " or n, but found [, error found in #10 byte'
  source: https://github.com/rook/rook/issues/8314
- says: 'failed to list *v1.Ceph{kind}: json: cannot unmarshal'
  in: [rook-ceph-operator]
  lasts: true
  means: 'a field of some Ceph{kind} has another shape than the operator can read, so it sees none of them'
  cure: 'The words after "Go struct field" name the field and what it must be: correct it in the manifest or chart values. Apply the CRDs of the Rook release that runs, which refuse such mistakes at once.'
  run: ['kubectl get cephclusters -A -o yaml']
  seen: 'Failed to watch *v1.CephCluster: failed to list *v1.CephCluster: json: cannot unmarshal array into Go struct field StorageScopeSpec.items.spec.storage.config of type string'
  source: https://github.com/rook/rook/issues/8314
- says: 'failed to fulfil mount request: open /run/containerd/{...}/log: no such file or directory'
  in: [rook-ceph]
  if: ['CephCluster no spec.dataDirHostPath']
  lasts: true
  means: 'spec.dataDirHostPath of the CephCluster is missing, so the folders of its pods begin nowhere and containerd does not find them'
  cure: 'Set spec.dataDirHostPath to /var/lib/rook. The field cannot change later: while the cluster has no mon and no OSD yet, delete the CephCluster and make it again with the field.'
  run: ['kubectl -n {ns} get cephcluster -o jsonpath=''{.items[*].spec.dataDirHostPath}''']
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: error during container init: failed to fulfil mount request: open /run/containerd/io.containerd.runtime.v2.task/k8s.io/mon/rook-ceph/log: no such file or directory'
  source: https://github.com/rook/rook/issues/15231
- says: 'listen unix /var/lib/cosi/cosi.sock: bind: address already in use'
  means: 'the COSI driver was started again in the same pod, and the socket of its first start is still there'
  cure: 'Delete the pod ceph-cosi-driver-*; the new one starts with an empty folder.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/ceph-cosi-driver']
  seen: '"Exiting on error" err="Failed to start server: listen unix /var/lib/cosi/cosi.sock: bind: address already in use"'
  source: https://github.com/rook/rook/issues/16208
- says: 'cephFS SubVolumeGroup name is not available in the pod environment variables'
  lasts: true
  releases: 'rook <1.14.5'
  means: 'the job that cleans a CephFilesystemSubVolumeGroup gets no name in these Rook releases, if the group has none in its spec'
  cure: 'Upgrade Rook to 1.14.5 or later, or delete the subvolumes yourself after their PersistentVolumes are gone; the group then goes away.'
  seen: 'failed to clean up cephFS subVolumeGroup: cephFS SubVolumeGroup name is not available in the pod environment variables'
  source: https://github.com/rook/rook/commit/33ce8f0c8
- says: 'update secret is not supported for the "{kms}" KMS'
  lasts: true
  means: 'spec.security.keyRotation of the CephCluster is on, and Rook cannot change keys in {kms}, only in Vault and in Kubernetes Secrets'
  cure: 'Set spec.security.keyRotation.enabled of the CephCluster to false. The OSDs go on with their present keys.'
  fix: ['CephCluster spec.security.keyRotation.enabled = false']
  seen: 'failed to rotate key encryption key: update secret is not supported for the "kmip" KMS'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kms.go
- says: 'OOMKilled'
  weak: true
  in: [rook-ceph-operator]
  lasts: true
  means: 'the operator needs more memory than its limit allows, mostly at its start, when it handles all objects at once'
  cure: 'Raise resources.limits.memory in the values of the chart rook-ceph, to 512Mi at least, and to 1Gi with many pools, buckets and nodes; without Helm in the Deployment rook-ceph-operator. Storage goes on meanwhile.'
  run: ['# if its limit is lower: kubectl -n {operator_ns} set resources deployment rook-ceph-operator -c rook-ceph-operator --limits=memory=1Gi', 'kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].resources}''']
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/issues/8149
- says: 'OOMKilled'
  weak: true
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'the job that makes OSDs needs more memory than its limit allows; large disks take more'
  cure: 'Remove the memory limit of prepareosd from spec.resources of the CephCluster, as newer charts do, or raise it to 1Gi or more. Then restart the operator, which starts the job again.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources.prepareosd}''', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/issues/10477
- says: 'OOMKilled'
  weak: true
  in: [rook-ceph-rgw]
  lasts: true
  if: ['Object metadata.labels.rook_object_store']
  means: 'the gateway of the object store needs more memory than its limit allows; many clients at once take the most'
  cure: 'Raise limits.memory in spec.gateway.resources of the CephObjectStore to 2Gi or more, or spread the load with more spec.gateway.instances.'
  run: ['# if its limit is lower: kubectl -n {ns} patch cephobjectstore {value} --type merge -p ''{"spec":{"gateway":{"resources":{"limits":{"memory":"2Gi"}}}}}''', 'kubectl -n {ns} get cephobjectstore -o jsonpath=''{.items[*].spec.gateway.resources}''']
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- says: 'OOMKilled'
  weak: true
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway of the object store needs more memory than its limit allows; many clients at once take the most'
  cure: 'Raise limits.memory in spec.gateway.resources of the CephObjectStore to 2Gi or more, or spread the load with more spec.gateway.instances.'
  run: ['kubectl -n {ns} get cephobjectstore -o jsonpath=''{.items[*].spec.gateway.resources}''']
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- says: 'OOMKilled'
  weak: true
  in: [rook-ceph-exporter, rook-ceph-crashcollector]
  lasts: true
  means: 'this helper of the monitoring needs more memory than its limit allows; storage is not touched by it'
  cure: 'Raise the limits.memory of exporter or crashcollector in spec.resources of the CephCluster to 128Mi or more.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'mandatory flag not found, please set the ''--k8s-cluster-name'' flag'
  lasts: true
  means: 'the script shall make users for this cluster only (--restricted-auth-permission), and needs a name to tell them apart'
  cure: 'Start create-external-cluster-resources.py again with --k8s-cluster-name and a name of your own for this Kubernetes cluster, besides the pool or filesystem that it may use.'
  seen: 'Execution Failed: mandatory flag not found, please set the ''--k8s-cluster-name'' flag'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'unable to connect to endpoint: {endpoint}, failed error'
  lasts: true
  means: 'the script does not reach {endpoint}, given for metrics or for the object gateway'
  cure: 'Try "curl" on {endpoint} from the machine of the script. Give it the address of the active mgr with --monitoring-endpoint and port 9283, or of a gateway with --rgw-endpoint as address and port; or leave both out for block and file storage alone (--skip-monitoring-endpoint).'
  seen: 'Execution Failed: unable to connect to endpoint: 172.17.0.7:9283, failed error: connection refused'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'The provided rgw endpoint, ''{endpoint}'', is invalid with http status code'
  lasts: true
  means: 'the gateway {endpoint} answers, but refuses the admin user that the script made for Rook'
  cure: 'Give the script the gateway of this very Ceph cluster with --rgw-endpoint, and with multisite its --rgw-realm-name, --rgw-zonegroup-name and --rgw-zone-name, so that the user is made where the gateway looks for it. Upgrade Ceph if it does not know the right info=read.'
  seen: 'The provided rgw endpoint, ''10.0.0.5:8080'', is invalid with http status code: 403'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'provide all the topology flags --topology-pools, --topology-failure-domain-label, --topology-failure-domain-values'
  lasts: true
  means: 'the script got only some of the three flags for topology'
  cure: 'Start create-external-cluster-resources.py again with all three, with as many pools as values, in the same order; or leave all of them out.'
  seen: 'Execution Failed: provide all the topology flags --topology-pools, --topology-failure-domain-label, --topology-failure-domain-values'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'unable to bind monitor to {...}:3300]:3300'
  in: [rook-ceph-mon]
  lasts: true
  releases: 'rook <1.14.5'
  means: 'these Rook releases join IPv6 address and port of the mon without brackets when requireMsgr2 is on, so the port becomes a part of the address'
  cure: 'Upgrade Rook to 1.14.5 or later. Until then set spec.network.connections.requireMsgr2 of the CephCluster to false while the cluster is made.'
  seen: 'unable to bind monitor to [v2:[fd07:aaaa:bbbb:cccc::12:3300]:3300/0]'
  source: https://github.com/rook/rook/issues/11858
- says: 'empty monitor list for cluster ID'
  releases: 'rook >=1.11.2, rook <1.11.3'
  means: 'this Rook release loses the IPv6 addresses of the mons when it writes the settings of the CSI driver for requireMsgr2'
  cure: 'Upgrade Rook to 1.11.3 or later, which writes the list of mons anew. No volume is touched.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-csi-config -o yaml']
  seen: 'rpc error: code = InvalidArgument desc = empty monitor list for cluster ID (rook-ceph) in config'
  source: https://github.com/rook/rook/issues/11977
- says: 'nodes are available: {count} node(s) didn''t match Pod''s node affinity/selector.'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'no node fits the placement of this job: Rook joins the placement of the device set with spec.placement.all and osd, and one node must fulfil all of it at once'
  cure: 'Set onlyApplyOSDPlacement to true in spec.storage of the CephCluster, so that only the placement of the device set counts, or take the conditions that exclude each other out of spec.placement.all, osd and prepareosd. Then restart the operator.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-osd-prepare -o jsonpath=''{.items[0].spec.affinity}''', 'kubectl get nodes --show-labels']
  seen: '0/6 nodes are available: 6 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/issues/7176
- says: 'unknown field "x-kubernetes-validations"'
  lasts: true
  means: 'this Kubernetes release is too old for the CRDs of this Rook release, which hold rules that Kubernetes knows since 1.25'
  cure: 'Upgrade Kubernetes first, one minor release at a time, or take the last Rook release that supports it: the prerequisites in its documentation name the least Kubernetes release. Do not force the CRDs in with --validate=false.'
  seen: 'error validating "crds.yaml": ValidationError(CustomResourceDefinition.spec.versions[0].schema): unknown field "x-kubernetes-validations" in io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/crds.yaml
- says: 'endpoint address {ip} is not allowed'
  lasts: true
  means: 'OpenShift lets only accounts with a special right write addresses of pods into a Service by hand, and the operator lacks it'
  cure: 'Apply common.yaml of the Rook release that runs (or upgrade its chart), which gives the operator endpointslices/restricted. Then restart the operator.'
  seen: 'endpointslices.discovery.k8s.io "rook-ceph-active-mons" is forbidden: endpoint address 10.128.2.15 is not allowed'
  source: https://github.com/rook/rook/commit/e7dbab351
- says: 'listen tcp {address}: bind: address already in use'
  in: [rook-ceph-operator]
  lasts: true
  means: 'the operator shall listen on {address}, and another program on its host network has that port'
  cure: 'Set ROOK_OPERATOR_METRICS_BIND_ADDRESS in the ConfigMap rook-ceph-operator-config to "0" (no metrics) or to another port, then restart the operator. Or take hostNetwork out of its Deployment.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.hostNetwork}''']
  seen: 'gave up to run the operator manager: failed to start metrics server: failed to create listener: listen tcp :8080: bind: address already in use'
  source: https://github.com/rook/rook/commit/74a79b24b
- says: 'secrets "{realm}-keys" already exists'
  lasts: true
  releases: 'rook <1.8'
  means: 'making the realm was broken off after its keys were written, and these Rook releases stop at the Secret {realm}-keys that they find'
  cure: 'Upgrade Rook to 1.8 or later, which goes on from there. Until then delete the Secret {realm}-keys, if the realm does not exist yet ("radosgw-admin realm list"); the operator makes both anew.'
  seen: 'failed to create keys of realm: secrets "my-realm-keys" already exists'
  source: https://github.com/rook/rook/issues/8954
- says: 'Please run the command on master zone'
  lasts: true
  means: 'this object store is a second zone, and users and buckets can be made only in the master zone'
  cure: 'Make users and bucket claims on the cluster of the master zone; they are copied to the second one. If the operator itself says so, upgrade Rook to 1.8 or later.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin sync status']
  seen: 'Please run the command on master zone. Performing this operation on non-master zone leads to inconsistent metadata between zones'
  source: https://github.com/rook/rook/issues/8671
- says: 'ibm key protect "{variable}" environment variable is not set'
  lasts: true
  means: 'the keys of encrypted OSDs shall lie in IBM Key Protect, and {variable} is missing in the Secret for it'
  cure: 'Put {variable} into the Secret that spec.security.kms.tokenSecretName of the CephCluster names, and IBM_KP_SERVICE_INSTANCE_ID into connectionDetails.'
  seen: 'failed to init ibm key protect: ibm key protect "IBM_KP_SERVICE_API_KEY" environment variable is not set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/ibm_key_protect.go
- says: 'azure cert secret name is not provided in the connection details'
  lasts: true
  means: 'the keys of encrypted OSDs shall lie in Azure Key Vault, and no Secret with the certificate for the login is named'
  cure: 'Set AZURE_CERT_SECRET_NAME in spec.security.kms.connectionDetails of the CephCluster to a Secret in its namespace that holds the client certificate.'
  seen: 'failed to init azure key vault: azure cert secret name is not provided in the connection details'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/azure.go
- says: 'failed to validate TLS connection details. "{wrong}" is not supported. use "{right}" instead'
  lasts: true
  means: 'spec.security.kms.connectionDetails names a folder of certificates with {wrong}, which a pod does not have'
  cure: 'Put the CA certificate into a Secret under the key cert, in the namespace of the CephCluster, and name that Secret in {right} instead of {wrong}.'
  seen: 'failed to validate TLS connection details. "VAULT_CAPATH" is not supported. use "VAULT_CACERT" instead'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/vault.go
- says: 'tokenSecretName must not be set when VAULT_AUTH_METHOD is agent'
  lasts: true
  means: 'spec.security.s3 of the CephObjectStore uses an agent for the login to Vault and names a token at once'
  cure: 'Remove tokenSecretName from spec.security.s3 of the CephObjectStore, or set VAULT_AUTH_METHOD to token there.'
  seen: 'tokenSecretName must not be set when VAULT_AUTH_METHOD is agent for SSE-S3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'invalidObjStorePoolConfig: invalid placement {name}: placement names must be unique'
  lasts: true
  means: 'two entries of spec.sharedPools.poolPlacements of the CephObjectStore are called {name}'
  cure: 'Give each placement a name of its own. Keep the name of the one that holds data.'
  seen: 'invalidObjStorePoolConfig: invalid placement default-placement: placement names must be unique'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/shared_pools.go
- says: 'sharedPool do not exist: {...}'
  lasts: true
  means: 'spec.sharedPools of the CephObjectStore names a pool that Ceph does not have yet'
  cure: 'Make a CephBlockPool with the name that the message gives and application rgw, wait until it is Ready, or correct the name in spec.sharedPools. The store then follows by itself.'
  run: ['kubectl -n {ns} get cephblockpools']
  seen: 'object store cannot be configured until shared pools exist: sharedPool do not exist: pool rgw-data for placement fast'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'unrecognized crush sub domain {name}'
  lasts: true
  means: 'replicated.subFailureDomain of the pool is {name}, a kind of place that the CRUSH map does not know'
  cure: 'Set subFailureDomain to host, rack or another kind that "ceph osd crush dump" lists under types, below the failureDomain of the pool.'
  seen: 'invalid pool CR "replicapool" spec: unrecognized crush sub domain server'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/validate.go
- says: 'validate pinning type failed'
  lasts: true
  means: 'spec.pinning of the CephFilesystemSubVolumeGroup has a number that Ceph does not take'
  cure: 'Set export to -1 or the number of an active MDS rank, distributed to 0 or 1, or random to a part between 0.0 and 1.0, and only one of the three.'
  seen: 'validate pinning type failed, Random: value 5.00 is not between 0.0 and 1.0 (inclusive)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/subvolumegroup.go
- says: 'only one pinning type should be set'
  lasts: true
  means: 'spec.pinning of the CephFilesystemSubVolumeGroup has none or several of export, distributed and random'
  cure: 'Leave exactly one of the three in spec.pinning, or remove pinning.'
  seen: 'CephFilesystemSubVolumeGroup.ceph.rook.io "group-a" is invalid: spec.pinning: Invalid value: "object": only one pinning type should be set'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'rbd-mirror count must be at least one'
  lasts: true
  means: 'spec.count of the CephRBDMirror is 0, so nothing would copy the images'
  cure: 'Set spec.count of the CephRBDMirror to 1. To stop mirroring, turn it off in the pools and delete the CephRBDMirror.'
  seen: 'invalid rbd-mirror CR "my-rbd-mirror" spec: rbd-mirror count must be at least one'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/rbd/config.go
- says: 'failed to process YAML node affinity input'
  lasts: true
  means: 'a node affinity in the settings of the operator is written in a form that it cannot read'
  cure: 'Write it in the ConfigMap rook-ceph-operator-config as one line, like role=storage-node; storage=rook, ceph, or as the YAML of a nodeAffinity with requiredDuringSchedulingIgnoredDuringExecution. Then restart the operator.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'failed to parse node affinity: failed to process YAML node affinity input: error unmarshaling JSON'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'is missing a topic inside ARN'
  lasts: true
  means: 'the object store answered with an address for the CephBucketTopic that names no topic, so notifications cannot use it'
  cure: 'Delete the CephBucketTopic and make it again; its notifications follow. If it repeats, upgrade Ceph to the newest patch release of its line.'
  seen: 'CephBucketTopic "uploads" is missing a topic inside ARN "arn:aws:sns:my-store::"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/notification/provisioner.go
- says: 'invalid op-mask specified for user "{user}"'
  lasts: true
  means: 'spec.opMask of the CephObjectStoreUser {user} has a word that the gateway does not know'
  cure: 'List only read, write and delete in spec.opMask; leave the field out to allow all three.'
  seen: 'invalid op-mask specified for user "apps/reader"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'external cluster ceph version is a major version higher'
  weak: true
  means: 'the external Ceph cluster runs a newer major release than the programs of the operator, which can then fail in odd ways'
  cure: 'Upgrade Rook to a release that supports the Ceph release of the provider, and set spec.cephVersion.image of the external CephCluster, if it has one, to the same release.'
  seen: 'external cluster ceph version is a major version higher "20.2.1-0 tentacle" than the local cluster "19.2.3-0 squid", consider upgrading'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/version/version.go
- says: '.spec.cephImage: field not declared in schema'
  lasts: true
  means: 'cephImage stands below cephClusterSpec in the values of the chart rook-ceph-cluster, so it lands in the CephCluster, which has no such field'
  cure: 'Move cephImage to the top level of the chart values, beside cephClusterSpec, and take cephVersion out of cephClusterSpec.'
  seen: 'failed to create typed patch object (rook-ceph/rook-ceph; ceph.rook.io/v1, Kind=CephCluster): .spec.cephImage: field not declared in schema'
  source: https://github.com/rook/rook/issues/17039
- says: 'unknown field "spec.cephImage"'
  lasts: true
  means: 'cephImage stands below cephClusterSpec in the values of the chart rook-ceph-cluster, so it lands in the CephCluster, which has no such field'
  cure: 'Move cephImage to the top level of the chart values, beside cephClusterSpec, and take cephVersion out of cephClusterSpec.'
  seen: 'CephCluster in version "v1" cannot be handled as a CephCluster: strict decoding error: unknown field "spec.cephImage"'
  source: https://github.com/rook/rook/issues/17039
- says: 'cephobjectstore-ingress.yaml{...}nil pointer evaluating interface {}.Namespace'
  lasts: true
  means: 'the chart rook-ceph-cluster 1.12.9 has a mistake in its template for the Ingress of an object store'
  cure: 'Use the chart 1.12.10 or later, or set ingress.enabled of the cephObjectStores in its values to false and make the Ingress yourself.'
  seen: 'Error: template: rook-ceph-cluster/templates/cephobjectstore-ingress.yaml:8:24: executing "rook-ceph-cluster/templates/cephobjectstore-ingress.yaml" at <.Release.Namespace>: nil pointer evaluating interface {}.Namespace'
  source: https://github.com/rook/rook/issues/13317
- says: 'unknown field "spec.storage.directories"'
  lasts: true
  means: 'the CephCluster asks for OSDs in folders, which Rook no longer makes since 1.3'
  cure: 'Remove directories from spec.storage and give the nodes empty disks or partitions instead, or volumes by a storageClassDeviceSet. OSDs that still lie in folders must be replaced one after the other with an older Rook release first.'
  seen: 'strict decoding error: unknown field "spec.storage.directories"'
  source: https://github.com/rook/rook/commit/227d2d527
- says: 'unknown field "spec.gateway.allNodes"'
  lasts: true
  means: 'the manifest of the CephObjectStore is of an old Rook release; a gateway on every node no longer exists'
  cure: 'Remove allNodes from spec.gateway and set instances to the number of gateways, with spec.gateway.placement for the nodes that shall have them.'
  seen: 'strict decoding error: unknown field "spec.gateway.allNodes"'
  source: https://github.com/rook/rook/commit/93b244861
- says: 'unknown field "spec.gateway.type"'
  lasts: true
  means: 'the manifest of the CephObjectStore is of an old Rook release; the field type never had an effect and is gone'
  cure: 'Remove type from spec.gateway of the CephObjectStore.'
  seen: 'strict decoding error: unknown field "spec.gateway.type"'
  source: https://github.com/rook/rook/commit/c2adbdd8a
- says: 'unknown field "spec.rbdMirroring"'
  lasts: true
  means: 'the manifest of the CephCluster is of an old Rook release; since 1.4 the mirror daemons have a resource of their own'
  cure: 'Remove rbdMirroring from the CephCluster and make a CephRBDMirror with spec.count instead.'
  seen: 'strict decoding error: unknown field "spec.rbdMirroring"'
  source: https://github.com/rook/rook/commit/c1b8a7aa9
- says: 'unknown field "spec.driveGroups"'
  lasts: true
  means: 'the CephCluster asks for drive groups, which Rook no longer has since 1.6'
  cure: 'Name the disks in spec.storage instead: nodes with devices, deviceFilter or devicePathFilter. OSDs that exist go on.'
  seen: 'strict decoding error: unknown field "spec.driveGroups"'
  source: https://github.com/rook/rook/commit/efa7d66d4
- says: 'failed to JSON unmarshal configured devices ("")'
  in: [rook-ceph-osd-prepare]
  lasts: true
  releases: 'rook <1.6.5'
  means: 'spec.storage selects no disk for this node, and the prepare job of these Rook releases fails on that instead of ending quietly'
  cure: 'Upgrade Rook to 1.6.5 or later, or name disks for this node in spec.storage (devices, deviceFilter or useAllDevices).'
  seen: 'failed to parse device list (""): failed to JSON unmarshal configured devices (""): unexpected end of JSON input'
  source: https://github.com/rook/rook/issues/6315
- says: 'error creating empty object store in {path}: (11) Resource temporarily unavailable'
  in: [rook-ceph-osd-prepare, rook-ceph-operator, cephcluster]
  means: 'another program had the disk locked at the moment when the new OSD was written, such as udev or a second prepare job'
  cure: 'Let the job try again, which mostly helps. If it repeats, see with "lsblk" and "fuser" on the node who holds the disk, and that no two entries of spec.storage or PersistentVolumes mean the same disk.'
  seen: '** ERROR: error creating empty object store in /var/lib/ceph/osd/ceph-2/: (11) Resource temporarily unavailable'
  source: https://github.com/rook/rook/pull/4879
- says: 'specified rule {rule} doesn''t exist'
  lasts: true
  means: 'the pool shall use the CRUSH rule {rule}, which Ceph does not have: it was deleted, or never made as no OSD fits it'
  cure: 'See "ceph osd crush rule ls". If no OSD exists yet, wait for the first; else correct deviceClass, failureDomain and crushRoot of the pool, from which Rook makes the rule, and restart the operator.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule ls']
  seen: 'Error ENOENT: specified rule replicapool doesn''t exist'
  source: https://github.com/rook/rook/issues/1185
- says: 'unable to parse addrs in'
  in: [rook-ceph]
  lasts: true
  means: 'the list of mon addresses that this program got cannot be read: it was written by hand with a mistake, or the Ceph image is too old for addresses in brackets'
  cure: 'Take mon_host out of the ConfigMap rook-config-override and of spec.cephConfig, since Rook writes it itself. If it stands in neither, set spec.cephVersion.image to a Ceph release that this Rook release supports.'
  run: ['kubectl -n {ns} get configmap rook-config-override -o yaml']
  seen: 'server name not found: [v2:172.22.253.93:3300 (Name or service not known) unable to parse addrs in ''[v2:172.22.253.93:3300,v1:172.22.253.93:6789]'''
  source: https://github.com/rook/rook/issues/2873
- says: 'spec.mon.count in body should be greater than or equal to 1'
  lasts: true
  releases: 'rook >=1.6.0, rook <1.6.2'
  means: 'the CRDs of these Rook releases want a mon in every CephCluster, and an external cluster has none'
  cure: 'Apply crds.yaml of Rook 1.6.2 or later, which allows 0.'
  seen: 'failed to add finalizer "cephcluster.ceph.rook.io" on "test-external": CephCluster.ceph.rook.io "test-external" is invalid: spec.mon.count: Invalid value: 0: spec.mon.count in body should be greater than or equal to 1'
  source: https://github.com/rook/rook/commit/15a12577f
- says: 'metadata.resourceVersion: Invalid value: 0x0: must be specified for an update'
  in: [rook-ceph-operator]
  lasts: true
  releases: 'rook <1.2.7'
  means: 'these Rook releases cannot update the Prometheus rules that they made before'
  cure: 'Upgrade Rook to 1.2.7 or later. Until then delete the PrometheusRule prometheus-ceph-rules; the operator makes it anew.'
  seen: 'PrometheusRule.monitoring.coreos.com "prometheus-ceph-rules" is invalid: metadata.resourceVersion: Invalid value: 0x0: must be specified for an update'
  source: https://github.com/rook/rook/commit/430e4dc0f
- says: 'NoSuchKey'
  in: [rook-ceph-operator, objectbucketclaim]
  lasts: true
  releases: 'rook <1.8.4'
  means: 'the bucket of a claim that is being deleted is gone already, and newer Ceph releases say so in another word than these Rook releases expect'
  cure: 'Upgrade Rook to 1.8.4 or later, which then lets the claim go. Until then make an empty bucket of the same name, owned by the user of the claim.'
  seen: 'error deleting bucket "photos": NoSuchKey'
  source: https://github.com/rook/rook/issues/9494
- says: 'Unable to find any LV for zapping OSD'
  in: [rook-ceph-osd-prepare]
  weak: true
  means: 'ceph-volume failed to make an OSD and found nothing to take back; the reason stands above this line'
  cure: 'Read the first line with "stderr" or "Traceback" above: mostly a program of LVM is missing on the node, the disk is held by somebody, or the metadataDevice is full. The disk was not changed.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=-1 | grep -B5 -i -m3 ''stderr\|traceback''']
  seen: 'RuntimeError: Unable to find any LV for zapping OSD: 0'
  source: https://github.com/rook/rook/issues/14120
- says: 'skipping device "{device}": failed to detect if there is already an osd'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'ceph-volume could not read the disk {device}, so Rook does not dare to make an OSD on it'
  cure: 'Read the lines of ceph-volume above it, then test the disk on the node with "dd if=/dev/{device} of=/dev/null bs=1M count=100" and "dmesg". Replace a disk that gives errors; for any other reason restart the operator once it is mended.'
  seen: 'I | cephosd: skipping device "sdb": failed to detect if there is already an osd. failed to retrieve ceph-volume raw list results: failed ceph-volume call: exit status 1.'
  source: https://github.com/rook/rook/pull/9746
- says: 'Use of an EC pool for the default data pool is discouraged'
  lasts: true
  means: 'the first data pool of the CephFilesystem is erasure coded, and Ceph wants a replicated one there for its small entries'
  cure: 'Put a replicated pool first in spec.dataPools and the erasure coded one second, as deploy/examples/filesystem-ec.yaml does, and name the second in the StorageClass (pool). A pool that was made already for this may be deleted if it is empty.'
  seen: 'Error EINVAL: pool ''myfs-data0'' (id ''11'') is an erasure-coded pool. Use of an EC pool for the default data pool is discouraged; see the online CephFS documentation for more information. Use --force to override.'
  source: https://github.com/rook/rook/issues/8210
- says: 'has a non-CephFS application enabled'
  lasts: true
  means: 'the CephFilesystem shall use a pool that is marked for another use, such as RBD or RGW'
  cure: 'Give the CephFilesystem pools of its own: choose names in spec.dataPools that no CephBlockPool has. Only for an empty pool that nothing uses take the mark away with "ceph osd pool application disable".'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'Error EINVAL: pool ''myfs-data0'' (id ''5'') has a non-CephFS application enabled.'
  source: https://github.com/ceph/ceph/blob/main/src/mon/FSCommands.cc
- says: 'Creation of multiple filesystems is disabled'
  lasts: true
  means: 'there is a CephFilesystem already, and this Ceph cluster allows only one, as releases before 16 do by themselves'
  cure: 'Delete the other filesystem if it was made by mistake and is proved empty. To have both, run "ceph fs flag set enable_multiple true", best with Ceph 16 or later, where several filesystems are stable.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls']
  seen: 'Error EINVAL: Creation of multiple filesystems is disabled.  To enable this experimental feature, use ''ceph fs flag set enable_multiple true'''
  source: https://github.com/rook/rook/commit/7c5a86cb8
- says: 'exists but cap {cap} does not match'
  lasts: true
  means: 'the Ceph user exists already with other rights, so it is not made anew'
  cure: 'External cluster: start create-external-cluster-resources.py of the Rook release that runs with --upgrade and the former --run-as-user, which gives the users their new rights. For a user of your own set the rights with "ceph auth caps".'
  seen: 'Error EINVAL: key for client.csi-rbd-node exists but cap osd does not match'
  source: https://github.com/rook/rook/issues/9589
- says: 'capability parse failed, stopped at'
  in: [rook-ceph-operator, cephclient]
  lasts: true
  means: 'spec.caps of a CephClient is written in a way that Ceph cannot read; the words after "stopped at" show where'
  cure: 'Correct spec.caps: each entry is one text, with a comma between its rights, like osd: profile rbd pool=volumes, profile rbd-read-only pool=images. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get cephclients -o yaml']
  seen: 'failed to create or update client "glance": Error EINVAL: osd capability parse failed, stopped at ''rbd pool=images'' of ''profle rbd pool=images'''
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/ceph-client-crd.md
- says: 'is not a valid LUKS device'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk that this encrypted OSD opens has no encryption header: it is another disk than before, or somebody cleared it'
  cure: 'Do not purge the OSD yet. See on the node with "lsblk -f" which disk is crypto_LUKS, and that the PersistentVolume of the OSD points to it, best by /dev/disk/by-id. Only if the disk was really cleared, replace the OSD by the documented steps.'
  run: ['kubectl get pv -o custom-columns=NAME:.metadata.name,PATH:.spec.local.path,CLAIM:.spec.claimRef.name']
  seen: 'Device /var/lib/ceph/osd/ceph-1/block-tmp is not a valid LUKS device.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/open-encrypted-block.sh
- says: 'No key available with this passphrase'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the key of this encrypted OSD is not the one that its disk was encrypted with: its Secret or the entry in the key store was made anew or changed'
  cure: 'Put the former key back from a backup: into the Secret rook-ceph-osd-encryption-key-<PVC> under dmcrypt-key, or into the key store. Without it the data of this OSD cannot be read; then replace the OSD, once its data have full copies elsewhere.'
  run: ['kubectl -n {ns} get secrets | grep rook-ceph-osd-encryption-key']
  seen: 'No key available with this passphrase. Command failed with code -2 (no permission or bad passphrase).'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/k8s.go
- says: 'gave up waiting for {pods} pods to be terminated'
  lasts: true
  means: 'pods of {pods} do not end, mostly because the node that they run on does not answer, and the operator waits for that'
  cure: 'Bring the node back. If it is off for good, give it the taint node.kubernetes.io/out-of-service=nodeshutdown:NoExecute or delete its Node object; the pods then go, and the operator goes on.'
  run: ['kubectl -n {ns} get pods -o wide | grep Terminating', 'kubectl get nodes']
  seen: 'error deleting canary deployment rook-ceph-mon-a-canary. gave up waiting for rook-ceph-mon-a-canary pods to be terminated'
  source: https://github.com/rook/rook/issues/4251
- says: 'nodes are available: {count} node(s) didn''t match Pod''s node affinity/selector.'
  in: [rook-ceph-osd-0, rook-ceph-osd-1, rook-ceph-osd-2, rook-ceph-osd-3, rook-ceph-osd-4, rook-ceph-osd-5, rook-ceph-osd-6, rook-ceph-osd-7, rook-ceph-osd-8, rook-ceph-osd-9]
  lasts: true
  means: 'this OSD belongs to the disk of one node and is bound to its host name, and no node has that name any more, or spec.placement.osd no longer allows it'
  cure: 'Bring the node back under its old label kubernetes.io/hostname; its disks hold the OSD. If the disks moved to a node with a new name, restart the operator with the new node in spec.storage: the prepare job finds the OSD there and binds it anew. If the disks are lost, remove the OSD by the documented steps.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-osd -o custom-columns=NAME:.metadata.name,NODE:.spec.template.spec.nodeSelector', 'kubectl get nodes -L kubernetes.io/hostname']
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/issues/14437
- says: 'didn''t find available persistent volumes to bind'
  in: [rook-ceph-osd-prepare, rook-ceph-mon]
  lasts: true
  means: 'the PVC of this mon or OSD finds no local volume: the PersistentVolumes are for other nodes, of another size or mode, or all taken'
  cure: 'Make a PersistentVolume for each, with the real path and the kubernetes.io/hostname of a node, the storageClassName of the device set, at least its size, and volumeMode Block for OSDs (Filesystem for mons). A volume that is Released needs its disk cleared and its claimRef removed first, if nobody needs the data.'
  run: ['kubectl get pv -o custom-columns=NAME:.metadata.name,STATUS:.status.phase,CLASS:.spec.storageClassName,MODE:.spec.volumeMode,SIZE:.spec.capacity.storage']
  seen: '0/4 nodes are available: 4 node(s) didn''t find available persistent volumes to bind.'
  source: https://github.com/rook/rook/issues/10947
- says: 'hostname "{host}" parsed from endpoint "{endpoint}" is not a valid DNS-1123 subdomain'
  lasts: true
  means: 'the object store is reached by {endpoint}, whose host name cannot be read'
  cure: 'Write a plain host name or an address into spec.hosting.advertiseEndpoint.dnsName or spec.gateway.externalRgwEndpoints of the CephObjectStore, with small letters, digits, dots and dashes only.'
  seen: 'hostname "s3_internal.example.com" parsed from endpoint "s3_internal.example.com:443" is not a valid DNS-1123 subdomain: [a lowercase RFC 1123 subdomain]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'The provided rados Namespace, ''{name}'', is not found in the pool'
  lasts: true
  means: 'the pool of the external Ceph cluster has no rados namespace {name}'
  cure: 'Make it first with "rbd namespace create <pool>/{name}" on the Ceph side, or correct --rados-namespace, and start the script again.'
  seen: 'The provided rados Namespace, ''tenant-a'', is not found in the pool ''replicapool'''
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'k8s_cluster_name not found, please set the ''--k8s-cluster-name'' flag'
  lasts: true
  means: 'the script shall renew users that belong to one Kubernetes cluster, and does not know which'
  cure: 'Start create-external-cluster-resources.py with --upgrade again and give the same --k8s-cluster-name as when the users were made; "ceph auth ls" shows it as the end of their names.'
  seen: 'Execution Failed: k8s_cluster_name not found, please set the ''--k8s-cluster-name'' flag'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: '''auth caps {user}'' command failed'
  lasts: true
  means: 'the script could not change the rights of the Ceph user {user}'
  cure: 'Run it with the admin key of the Ceph cluster (--ceph-conf and --keyring), where "ceph status" works. If the text after it says that a capability is unknown, upgrade Ceph or take the script of the Rook release that fits it.'
  seen: 'Execution Failed: ''auth caps client.csi-rbd-node'' command failed. Error: access denied'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'The provided rados Namespace, ''{name}'', contains upper case'
  lasts: true
  means: 'the rados namespace {name} has large letters, which names of Kubernetes objects cannot have'
  cure: 'Make a rados namespace in small letters on the Ceph side ("rbd namespace create") and give its name to the script with --rados-namespace.'
  seen: 'The provided rados Namespace, ''TenantA'', contains upper case'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/create-external-cluster-resources.py
- says: 'object store shared {kind} pool is immutable'
  lasts: true
  means: 'spec.sharedPools of a CephObjectStore was changed, and the {kind} pool of a store is fixed once it exists'
  cure: 'Put the former name back into the manifest, the chart values or the GitOps source. For another pool add a placement to spec.sharedPools.poolPlacements, or make a new store and copy the buckets.'
  seen: 'CephObjectStore.ceph.rook.io "media" is invalid: spec.sharedPools.dataPoolName: Invalid value: "string": object store shared data pool is immutable'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'keys must be valid Ceph health check codes'
  lasts: true
  means: 'a key of muteHealthWarning in the CephCluster is no code of a Ceph warning'
  cure: 'Write the code as "ceph health detail" shows it, in large letters with underscores, such as POOL_NO_REDUNDANCY.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.muteHealthWarning: Invalid value: "object": keys must be valid Ceph health check codes'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'spec.name: Unsupported value: "{name}": supported values: ".rgw.root"'
  lasts: true
  means: 'spec.name of the CephBlockPool is {name}, but this field is only for the pools that Ceph makes itself'
  cure: 'Remove spec.name, and give the pool its name in metadata.name.'
  seen: 'CephBlockPool.ceph.rook.io "replicapool" is invalid: spec.name: Unsupported value: "replicapool": supported values: ".rgw.root", ".nfs", ".mgr", ".nvmeof"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'activeCount in body should be greater than or equal to 1'
  lasts: true
  means: 'spec.metadataServer.activeCount of the CephFilesystem is 0, and a filesystem needs at least one MDS'
  cure: 'Set spec.metadataServer.activeCount to 1. To stop a filesystem for a while, scale the Deployments of its MDS to 0 instead.'
  seen: 'CephFilesystem.ceph.rook.io "myfs" is invalid: spec.metadataServer.activeCount: Invalid value: 0: spec.metadataServer.activeCount in body should be greater than or equal to 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'quotas.maxSize in body should match'
  lasts: true
  means: 'quotas.maxSize of the pool is no size that Rook can read'
  cure: 'Write it as a number with a unit of one or two letters, like 10Gi or 500G, without B and without a space.'
  seen: 'CephBlockPool.ceph.rook.io "replicapool" is invalid: spec.quotas.maxSize: Invalid value: "10GB": spec.quotas.maxSize in body should match ''^[0-9]+[\.]?[0-9]*([KMGTPE]i|[kMGTPE])?$'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'spec.dataDirHostPath in body should match'
  lasts: true
  means: 'spec.dataDirHostPath of the CephCluster does not begin with a slash'
  cure: 'Set spec.dataDirHostPath to a whole path, mostly /var/lib/rook.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.dataDirHostPath: Invalid value: "var/lib/rook": spec.dataDirHostPath in body should match ''^/(\S+)'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'Waiting for a snapshot {snapshot} to be created by the CSI driver'
  weak: true
  releases: 'rook >=1.20'
  means: 'the driver runs without its snapshot sidecar: since Rook 1.20 the chart ceph-csi-drivers leaves it out unless snapshotPolicy is set'
  cure: 'If the snapshot does not get ready within minutes, set drivers.rbd.snapshotPolicy (or drivers.cephfs.snapshotPolicy) in the values of the chart ceph-csi-drivers to volumeSnapshot and upgrade it. Waiting snapshots then go on.'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io -o custom-columns=NAME:.metadata.name,POLICY:.spec.snapshotPolicy']
  seen: 'Normal CreatingSnapshot snapshot-controller Waiting for a snapshot default/rbd-pvc-snapshot to be created by the CSI driver.'
  source: https://github.com/rook/rook/issues/18156
- says: '_check_main_bdev_label not all labels read properly'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'ceph >=19.2.0, ceph <19.2.3'
  means: 'the disk of this OSD was enlarged past a place where Ceph keeps a copy of its label, and Ceph before 19.2.3 does not write the new copy'
  cure: 'Upgrade Ceph to 19.2.3 or later, which writes the copies that are missing. The data is whole: do not wipe the disk.'
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) _check_main_bdev_label not all labels read properly'
  source: https://github.com/ceph/ceph/pull/61671
- says: 'failed to add pool "{pool}" to file system "{fs}". (exit status 22)'
  lasts: true
  releases: 'rook <1.12.2, ceph >=18.0.0'
  means: 'Ceph since Reef refuses to add a data pool that the filesystem already has, and Rook before 1.12.2 takes that for an error'
  cure: 'Upgrade Rook to 1.12.2 or later. The filesystem itself works meanwhile, only changes to the CephFilesystem are not carried out.'
  seen: 'failed to add pool "myfs-replicated" to file system "myfs". (exit status 22): exit status 22'
  source: https://github.com/rook/rook/issues/12673
- says: 'mon.wereMonEndpointsUpdated('
  in: [rook-ceph-operator]
  lasts: true
  releases: 'rook >=1.8.4, rook <1.8.5'
  means: 'Rook 1.8.4 crashes whenever the addresses of the mons are written anew'
  cure: 'Upgrade Rook to 1.8.5 or later.'
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/mon.wereMonEndpointsUpdated(0xc000eb8b10, 0xc000da37d0, 0x17)'
  source: https://github.com/rook/rook/issues/9714
- says: 'zone not found on mon "{mon}"'
  lasts: true
  means: 'spec.mon.zones or spec.mon.stretchCluster was added to a cluster that already had mons, and Rook gives a zone only to new mons'
  cure: 'Take spec.mon.zones or spec.mon.stretchCluster out of the CephCluster again, and set mon.count back to what it was. The operator then goes on. Rook cannot turn an existing cluster into a stretch cluster; make a new one for that.'
  run: ['kubectl -n {ns} get cephcluster -o jsonpath=''{.items[0].spec.mon}''']
  seen: 'failed to start ceph monitors: failed to init mon config: zone not available: zone not found on mon "a"'
  source: https://github.com/rook/rook/issues/10773
- says: 'fatal error: concurrent map'
  in: [rook-ceph-operator]
  releases: 'rook <1.19'
  means: 'the Rook operator ended itself over a known fault, in which two of its checks write to the same list'
  cure: 'It starts again by itself and goes on; Ceph is not touched. Upgrade Rook to 1.19 or later if it happens often.'
  seen: 'fatal error: concurrent map read and map write'
  source: https://github.com/rook/rook/commit/bf6c295d0
- says: 'clusterdisruption-controller: {...}failed to get node "{name}"{...}not found'
  in: [rook-ceph-operator]
  releases: 'rook <1.17.7'
  lasts: true
  means: 'an OSD still belongs to the node {name}, which no longer exists, and this release of Rook stops adjusting the disruption budgets of all OSDs over that'
  cure: 'Upgrade Rook to 1.17.7 or later. Or remove the OSDs of {name} once Ceph reports that they are safe to destroy.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} get pdb']
  seen: 'clusterdisruption-controller: failed to get OSD status: failed to get node "worker-9": failed to get node "worker-9": Node "worker-9" not found'
  source: https://github.com/rook/rook/issues/16086
- says: 'an account with this ID or name already exists in RGW'
  lasts: true
  means: 'the object store already has an account with the ID or the name that this CephObjectStoreAccount wants'
  cure: 'Give the CephObjectStoreAccount another name. Delete the old account only if no user, role or bucket belongs to it any more.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin account list']
  seen: 'failed to create account with ID "RGW12345678901234567" and name "team-a": an account with this ID or name already exists in RGW; ensure no conflicting account exists'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/account/controller.go
- says: 'only one of --data-devices, --data-device-filter and --data-device-path-filter can be specified'
  lasts: true
  means: 'the CephCluster selects the disks of this node in two ways at once'
  cure: 'Keep only one of devices, deviceFilter and devicePathFilter for the node in spec.storage. Existing OSDs stay as they are.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'Error: only one of --data-devices, --data-device-filter and --data-device-path-filter can be specified'
  source: https://github.com/rook/rook/blob/release-1.20/cmd/rook/ceph/osd.go
- says: 'failed to list images/snapshots in pool {pool}: failed to get pool stats: exit status 2'
  releases: 'rook <1.17.8'
  means: 'the pool {pool} is already gone from Ceph, and this release of Rook still looks into it before it lets its CephBlockPool go'
  cure: 'See with "ceph osd pool ls" that the pool is really gone. Then upgrade Rook to 1.17.8 or later, which lets the CephBlockPool go by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls']
  seen: 'failed to reconcile CephBlockPool "rook-ceph/builtin-rgw-root". failed to list images/snapshots in pool .rgw.root: failed to get pool stats: exit status 2'
  source: https://github.com/rook/rook/issues/16328
- says: 'failed to sanitize osd {id}. {...}No udev data could be retrieved'
  releases: 'rook <1.17.8'
  means: 'the cleanup job of this Rook release cannot ask udev of the node, so the disk of the deleted osd.{id} stays as it was'
  cure: 'Upgrade Rook to 1.17.8 or later before you delete the next cluster. If the disk is to be used again, make sure that nobody needs the old cluster, then clean it by hand as Rook''s teardown guide tells.'
  seen: 'E | cleanup: failed to sanitize osd 0. -->  RuntimeError: No udev data could be retrieved for /dev/mapper/ceph--e8-osd--block--7b. exit status 1'
  source: https://github.com/rook/rook/issues/16292
- says: 'unable to create log: open {path}: permission denied'
  lasts: true
  means: 'the node does not let this container write its log {path}, mostly because SELinux is on and the container is not privileged'
  cure: 'Set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the Deployment of the Rook operator (hostpathRequiresPrivileged in the chart rook-ceph); operator-openshift.yaml has it. Or switch spec.logCollector of the CephCluster off.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o yaml']
  seen: 'log: exiting because of error: log: unable to create log: open /var/lib/rook/cephcsi/log/rbd-provisioner/csi-rbdplugin.log: permission denied'
  source: https://github.com/rook/rook/issues/14400
- says: 'waiting for CSI config map to be created'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = false', 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = false']
  releases: 'rook >=1.14.2, rook <1.14.3'
  means: 'the CSI drivers are switched off, and Rook 1.14.2 then never makes the ConfigMap rook-ceph-csi-config that it waits for'
  cure: 'Upgrade Rook to 1.14.3 or later. Until then switch one CSI driver on with ROOK_CSI_ENABLE_RBD in the ConfigMap rook-ceph-operator-config.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'failed to save mons: failed to update csi cluster config: waiting for CSI config map to be created: configmaps "rook-ceph-csi-config" not found'
  source: https://github.com/rook/rook/pull/14125
- says: 'had untolerated taint'
  in: [rook-ceph-crashcollector-pruner]
  releases: 'rook <1.16.2'
  means: 'this release of Rook does not give the tolerations of spec.placement.all to the job that tidies up old crash reports; storage does not need it'
  cure: 'Upgrade Rook to 1.16.2 or later. Until then set spec.crashCollector.daysToRetain of the CephCluster to 0, so that the job is not started.'
  run: ['kubectl -n {ns} get cronjobs']
  seen: '0/5 nodes are available: 5 node(s) had untolerated taint {node-role.kubernetes.io/storage: }.'
  source: https://github.com/rook/rook/pull/15258
- says: 'failed to copy connection config to /etc/ceph. failed to write'
  releases: 'rook <1.10.8'
  restart_cures: true
  means: 'the file ceph.conf of this pod was written once without the right to change it, and this release of Rook wants to write it again'
  cure: 'Delete this pod; the new one starts with a fresh folder. Rook 1.10.8 and later do not have this fault.'
  seen: 'failed to copy connection config to /etc/ceph. failed to write "/etc/ceph/ceph.conf": open /etc/ceph/ceph.conf: permission denied'
  source: https://github.com/rook/rook/pull/11399
- says: 'status.endpoints.{field}: Invalid value: "null"'
  lasts: true
  means: 'the CRDs of Rook are already of a newer release than the operator, which cannot note the state of the object store in them'
  cure: 'Upgrade the operator to the release of the CRDs. The object store itself goes on.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'CephObjectStore.ceph.rook.io "my-store" is invalid: status.endpoints.insecure: Invalid value: "null": status.endpoints.insecure in body must be of type array: "null"'
  source: https://github.com/rook/rook/pull/11283
- says: 'cephobjectstore-ingress.yaml: error converting YAML to JSON'
  releases: 'rook <1.17.3'
  lasts: true
  means: 'the host name for the Ingress of the object store begins with "*", which this release of the chart writes without quotes'
  cure: 'Upgrade the chart rook-ceph-cluster to 1.17.3 or later. Until then take the wildcard host out of cephObjectStores in the values, and make that Ingress by hand.'
  seen: 'YAML parse error on rook-ceph-cluster/templates/cephobjectstore-ingress.yaml: error converting YAML to JSON: yaml: line 21: did not find expected alphabetic or numeric character'
  source: https://github.com/rook/rook/pull/15908
- says: ':443: i/o timeout'
  in: [watch-active]
  if: ['NetworkPolicy/rook-ceph-mgr spec.egress']
  lasts: true
  means: 'the NetworkPolicy rook-ceph-mgr limits what the mgr may reach, and that leaves out the API server of Kubernetes'
  cure: 'Take egress out of the NetworkPolicy rook-ceph-mgr, as the example of Rook 1.20.2 and later does.'
  run: ['kubectl -n {ns} get networkpolicy rook-ceph-mgr -o yaml']
  seen: 'Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-mon-endpoints": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/pull/17827
- says: 'unable to validate against any security context constraint'
  in: [rook-ceph-nvmeof]
  releases: 'rook <1.20.0'
  lasts: true
  means: 'the SecurityContextConstraints rook-ceph of this Rook release do not permit what the NVMe-oF gateway needs on OpenShift'
  cure: 'Upgrade Rook and its SecurityContextConstraints to 1.20 or later. Or add SYS_ADMIN to allowedCapabilities there, and the service account rook-ceph-nvmeof to users.'
  run: ['kubectl get securitycontextconstraints rook-ceph -o yaml']
  seen: 'Error creating: pods "rook-ceph-nvmeof-gw-a-5b6959d889-" is forbidden: unable to validate against any security context constraint: [provider "anyuid": Forbidden]'
  source: https://github.com/rook/rook/pull/17503
- says: 'timed out waiting for PVC size to be updated'
  means: 'the volume of an OSD did not grow to its new size in time, so the OSD still works with the old one'
  cure: 'Wait until the PVC shows the new size in status.capacity; its events tell what holds it up. Then delete the pod of its OSD, one at a time while all PGs are active+clean; it grows at its start.'
  run: ['kubectl -n {ns} get pvc -l ceph.rook.io/DeviceSet']
  seen: 'W | op-osd: timed out waiting for PVC size to be updated, osds may need to be restarted manually after resize'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/deviceSet.go
- says: '"{operator}" is not a valid node selector operator'
  lasts: true
  means: 'spec.placement has a nodeAffinity with the operator {operator}, which Kubernetes does not know'
  cure: 'Write In, NotIn, Exists, DoesNotExist, Gt or Lt there, with this very spelling.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  seen: 'failed to check if node node1 meets affinity terms. regarding as not match. "in" is not a valid node selector operator'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'CephObjectZone "{zone}" is not ready'
  means: 'the object store waits for its zone, and the CephObjectZone {zone} has not reached the phase Ready'
  cure: 'See why the CephObjectZone is not Ready; its events name the cause, mostly a missing pool, zone group or realm. The object store follows by itself.'
  run: ['kubectl -n {ns} describe cephobjectzone {zone}']
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". CephObjectZone "zone-a" is not ready'
  source: https://github.com/rook/rook/pull/17101
- says: 'referenced CephObjectStoreAccount "{account}" is not ready'
  means: 'the user belongs to the account {account}, which the object store has not made yet'
  cure: 'See why the CephObjectStoreAccount is not Ready; its events name the cause. The user follows within seconds.'
  run: ['kubectl -n {ns} describe cephobjectstoreaccount {account}']
  seen: 'referenced CephObjectStoreAccount "team-a" is not ready'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'on CephObjectStoreUser does not match store "{store}" on referenced CephObjectStoreAccount "{account}"'
  lasts: true
  means: 'the user and its account {account} name different object stores, and an account is valid in its own store only'
  cure: 'Set spec.store of the CephObjectStoreUser to {store}, or refer to an account of its own store.'
  seen: 'store "store-b" on CephObjectStoreUser does not match store "store-a" on referenced CephObjectStoreAccount "team-a"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'failed to find {key_name} "{key}" for rgw admin ops in secret "{secret}"'
  lasts: true
  means: 'the Secret {secret} with the keys for the external object store has no entry {key}'
  cure: 'Run create-external-cluster-resources.py on the external cluster with --rgw-endpoint, and import its output again; or write accessKey and secretKey of the user rgw-admin-ops-user into the Secret.'
  run: ['kubectl -n {ns} get secret {secret} -o jsonpath=''{.data}'' | jq keys']
  seen: 'failed to find accessKey "accessKey" for rgw admin ops in secret "rgw-admin-ops-user"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/admin.go
- says: 'password not found in secret'
  means: 'the Secret rook-ceph-dashboard-password has no entry password, so the dashboard cannot be set up'
  cure: 'Add the entry password to the Secret. Or delete the Secret; the operator then makes a new one with a new password.'
  run: ['kubectl -n {ns} get secret rook-ceph-dashboard-password -o jsonpath=''{.data}'' | jq keys']
  seen: 'failed to generate a password for the ceph dashboard: password not found in secret'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/dashboard.go
- says: 'securePort value of {port} must be between 0 and 65535'
  lasts: true
  means: 'spec.gateway.securePort of the object store is {port}, and there is no such port'
  cure: 'Set spec.gateway.securePort to the port for TLS, mostly 443, or take it out.'
  seen: 'invalid object store "my-store": securePort value of 70000 must be between 0 and 65535'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/object.go
- says: 'parsed from endpoint "{endpoint}" has invalid colon (:) placement'
  lasts: true
  means: 'the address {endpoint} has a colon at its end or the protocol twice, so no host name can be read from it'
  cure: 'Write the address as https://host:port, or as the bare host name, in spec of the CephObjectStore or its zone.'
  seen: 'host "http:" parsed from endpoint "https://http://s3.example.com" has invalid colon (:) placement'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'invalid placement StorageClass "{class}": "{name}" name is reserved'
  lasts: true
  means: 'a placement of the object store names a storage class {class}, and that one always exists already'
  cure: 'Give the storage class in spec.sharedPools.poolPlacements another name; the pools of the placement itself serve {name}.'
  seen: 'invalidObjStorePoolConfig: invalid placement fast: invalid placement StorageClass "STANDARD": "STANDARD" name is reserved'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/shared_pools.go
- says: 'port value is greater than 65535 for {setting}.'
  lasts: true
  means: '{setting} in the settings of the Rook operator is no port number'
  cure: 'Correct {setting} in the ConfigMap rook-ceph-operator-config, or take it out for the default.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: '90800 port value is greater than 65535 for CSI_RBD_LIVENESS_METRICS_PORT.'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/util.go
- says: 'refusing to failover arbiter mon "{mon}" on a stretched cluster'
  releases: 'rook <1.15.6'
  lasts: true
  means: 'this release of Rook does not replace the arbiter monitor {mon} of a stretch cluster when its node is lost'
  cure: 'Bring the node of mon {mon} back, or upgrade Rook to 1.15.6 or later, which replaces it in the same zone. Until then no other monitor may fail.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'E | op-mon: failed to failover mon "e". refusing to failover arbiter mon "e" on a stretched cluster'
  source: https://github.com/rook/rook/pull/14981
- says: 'osds per device should be greater than 0'
  lasts: true
  means: 'osdsPerDevice is 0 or negative in spec.storage, so no OSD can be made on that disk'
  cure: 'Set osdsPerDevice to "1", or take it out, in spec.storage of the CephCluster.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'failed to parse device list: osds per device should be greater than 0 (0)'
  source: https://github.com/rook/rook/blob/release-1.20/cmd/rook/ceph/osd.go
- says: 'Skipping reconcile of mgr "{mgr}" labeled with'
  means: 'somebody put the label ceph.rook.io/do-not-reconcile on the Deployment of mgr {mgr}, so the operator leaves it as it is'
  cure: 'Take the label away when the repair by hand is over; the operator then updates the Deployment.'
  run: ['kubectl -n {ns} label deploy rook-ceph-mgr-{mgr} ceph.rook.io/do-not-reconcile-']
  seen: 'W | op-mgr: Skipping reconcile of mgr "a" labeled with "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/mgr.go
- says: 'skipping reconcile for mds daemon "{mds}" with'
  means: 'somebody put the label ceph.rook.io/do-not-reconcile on the Deployment of MDS {mds}, so the operator leaves it as it is'
  cure: 'Take the label away when the repair by hand is over; the operator then updates the Deployment.'
  run: ['kubectl -n {ns} label deploy rook-ceph-mds-{mds} ceph.rook.io/do-not-reconcile-']
  seen: 'W | ceph-file-controller: skipping reconcile for mds daemon "myfs-a" with "ceph.rook.io/do-not-reconcile" label'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/mds/mds.go
- says: 'no devices matched the storage settings for this node'
  if: ['CephCluster no spec.storage.useAllDevices', 'CephCluster no spec.storage.deviceFilter', 'CephCluster no spec.storage.devicePathFilter', 'CephCluster no spec.storage.devices', 'CephCluster no spec.storage.nodes']
  lasts: true
  means: 'spec.storage of the CephCluster selects no disks at all'
  cure: 'Name the disks in spec.storage, by devices, deviceFilter or devicePathFilter. Set useAllDevices to true only if every empty disk of the nodes may be used. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'no devices matched the storage settings for this'
  if: ['CephCluster spec.storage.deviceFilter', 'CephCluster no spec.storage.nodes']
  lasts: true
  means: 'no empty disk of this node has a name that fits deviceFilter "{value}"'
  cure: 'Compare the names that "lsblk" shows on the node with spec.storage.deviceFilter; it is a regular expression for short names such as sdb. Use devicePathFilter for paths below /dev/disk. The lines "skipping device" above tell why a fitting disk was left out.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=-1 | grep -i "skipping device"']
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'as no devices matched the storage settings for this node'
  if: ['CephCluster spec.storage.devicePathFilter', 'CephCluster no spec.storage.nodes']
  lasts: true
  means: 'no empty disk of this node has a path that fits devicePathFilter "{value}"'
  cure: 'Compare the links below /dev/disk on the node with spec.storage.devicePathFilter; it is a regular expression for the whole path. The lines "skipping device" above tell why a fitting disk was left out.'
  run: ['ls -l /dev/disk/by-id /dev/disk/by-path  # on {node}']
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'as no devices matched the storage settings'
  if: ['CephCluster spec.storage.useAllDevices = true', 'CephCluster no spec.storage.deviceFilter', 'CephCluster no spec.storage.nodes']
  means: 'every disk of this node has partitions, a filesystem or an OSD already, and Rook takes only empty ones'
  cure: 'Nothing to do if all OSDs of the node run. For a new disk see the lines "skipping device" above, which name what is on it. Clear a disk only after you proved that it holds nothing of value.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=-1 | grep -i "skipping device"', 'lsblk -f  # on {node}']
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'not healthy, refusing to upgrade. Either'
  if: ['Ceph health.checks.MGR_MODULE_ERROR']
  means: 'a module of the mgr has failed, which Ceph counts as HEALTH_ERR, and Rook starts no upgrade in that state; the data is not concerned'
  cure: 'Let another mgr take over with "ceph mgr fail"; the error mostly clears, and the upgrade starts. If it comes back, disable the module that "ceph health detail" names, in spec.mgr.modules.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so Ceph accepts no more writes, and Rook starts no upgrade in that state'
  cure: 'Make room first, by more OSDs or by deleting data that nobody needs; the upgrade starts afterwards. Do not force it now.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'refusing to upgrade. Either fix the health'
  if: ['Ceph health.checks.PG_DAMAGED']
  lasts: true
  means: 'copies of some objects differ from each other (PG_DAMAGED), and Rook starts no upgrade in that state'
  cure: 'See with "ceph health detail" which placement groups are inconsistent, and in the log of their OSDs whether a disk fails. Replace a failing disk first, then repair each group with "ceph pg repair". The upgrade starts when they are clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'refusing to upgrade. Either fix the'
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: 'a filesystem has no running MDS, which Ceph counts as HEALTH_ERR, and Rook starts no upgrade in that state'
  cure: 'Get the MDS pods to run first; their events and logs name the cause. If the filesystem was given up on purpose, remove its CephFilesystem properly. The upgrade starts afterwards.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mds', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'refusing to upgrade. Either fix'
  if: ['Ceph health.checks.OBJECT_UNFOUND']
  lasts: true
  means: 'Ceph misses the newest copy of some objects (OBJECT_UNFOUND), mostly because an OSD that has it is down, and Rook starts no upgrade in that state'
  cure: 'Bring back every OSD that was up lately, one of them has the copies. Give no object up as lost, and remove no OSD, before all disks were tried.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree down']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'didn''t match pod anti-affinity rules'
  in: [rook-ceph-rgw]
  if: ['CephCluster spec.network.provider = host']
  lasts: true
  means: 'gateways on the host network need a node each, since they all use the same port, and there are fewer free nodes than gateways'
  cure: 'Lower spec.gateway.instances of the CephObjectStore to the number of nodes that may run it, or set spec.gateway.hostNetwork to false there.'
  run: ['kubectl -n {ns} get cephobjectstore -o custom-columns=NAME:.metadata.name,INSTANCES:.spec.gateway.instances']
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'didn''t match pod anti-affinity rules'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'each mgr needs a node of its own, and there are fewer free nodes than spec.mgr.count wants'
  cure: 'Set spec.mgr.count to 1 if there is only one node for it; Ceph works with one mgr. On a test cluster set spec.mgr.allowMultiplePerNode to true instead.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mgr}''']
  seen: '0/1 nodes are available: 1 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/spec.go
- says: 'pod has unbound immediate PersistentVolumeClaims'
  in: [rook-ceph-mon]
  if: ['CephCluster spec.mon.volumeClaimTemplate.spec.storageClassName']
  lasts: true
  means: 'the StorageClass {value} has not made the volume for the monitor'
  cure: 'See that the StorageClass {value} exists and can make volumes; the events of the claim name the reason. Monitors cannot live on storage of the same Ceph cluster. Change spec.mon.volumeClaimTemplate if another class is meant.'
  run: ['kubectl get storageclass', 'kubectl -n {ns} describe pvc -l app=rook-ceph-mon']
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/pvc-cluster.md
- says: 'pod has unbound immediate PersistentVolumeClaims'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'the volume for a new OSD has not been made, because the StorageClass of its device set does not exist, or has no free block volume of that size'
  cure: 'Correct storageClassName in spec.storage.storageClassDeviceSets; the examples name gp2 or gp3, which only AWS has. For local disks make a PersistentVolume with volumeMode Block for each, at least as large as the claim.'
  run: ['kubectl get storageclass,pv', 'kubectl -n {ns} describe pvc -l ceph.rook.io/DeviceSet']
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/pvc-cluster.md
- says: 'had volume node affinity conflict'
  in: [rook-ceph-mon]
  if: ['CephCluster spec.mon.volumeClaimTemplate']
  means: 'the volume of this monitor lies on a node or in a zone that is down, and its pod cannot start anywhere else'
  cure: 'Bring that node back, or a node in that zone. If it stays away, the operator replaces the monitor after 10 minutes, provided that the others have quorum. Do not delete the claim meanwhile.'
  run: ['kubectl get nodes', 'kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
- says: 'had volume node affinity conflict'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD is bound to a node or a zone where no node is free for it'
  cure: 'Bring back or uncordon the node of the disk, or add a node in its zone; the OSD then starts with all its data. Keep the claim and the PersistentVolume.'
  run: ['kubectl get nodes', 'kubectl get pv -o custom-columns=NAME:.metadata.name,CLAIM:.spec.claimRef.name,NODES:.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values']
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/pvc-cluster.md
- says: 'Module rbd not found in directory /lib/modules/{kernel}'
  if: ['Node status.nodeInfo.kernelVersion has rpi']
  lasts: true
  means: 'the kernel {kernel} of Raspberry Pi OS was built without the module rbd, which maps volumes of Ceph'
  cure: 'Update the kernel of {node} and try "modprobe rbd" there. If it is still missing, install Debian or Ubuntu for the Raspberry Pi, whose kernels have it. CephFS and the object store need no rbd.'
  run: ['modprobe rbd  # on {node}']
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/6.6.31+rpt-rpi-v8'
  source: https://github.com/raspberrypi/linux/issues/6224
- says: 'no match for platform in manifest'
  if: ['Node status.nodeInfo.architecture = arm']
  lasts: true
  means: '{node} runs a 32-bit system, and there are no images of Ceph and Rook for 32-bit ARM'
  cure: 'Install the 64-bit system on {node}, which a Raspberry Pi 3 and later can run. Until then keep the pods off it with spec.placement.'
  run: ['kubectl get nodes -L kubernetes.io/arch']
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": no match for platform in manifest: not found'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Getting-Started/Prerequisites/prerequisites.md
- says: 'update_crush_location: (22) Invalid argument'
  in: [rook-ceph-osd]
  if: ['Node metadata.labels.topology\.kubernetes\.io/zone = default']
  lasts: true
  means: '{node} has the zone "default", and the root of the CRUSH map has that name already'
  cure: 'Give the zone of the nodes another name (label topology.kubernetes.io/zone), if nothing else depends on it. Or set crushRoot under spec.storage.config of a new cluster to another name than "default". Then restart the operator.'
  run: ['kubectl get nodes -L topology.kubernetes.io/region,topology.kubernetes.io/zone']
  seen: 'osd.0 0 init unable to update_crush_location: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/17778
- says: 'to update_crush_location: (22) Invalid argument'
  in: [rook-ceph-osd]
  if: ['Node metadata.labels.topology\.kubernetes\.io/region = default']
  lasts: true
  means: '{node} has the region "default", and the root of the CRUSH map has that name already'
  cure: 'Give the region of the nodes another name (label topology.kubernetes.io/region), if nothing else depends on it. Or set crushRoot under spec.storage.config of a new cluster to another name than "default". Then restart the operator.'
  run: ['kubectl get nodes -L topology.kubernetes.io/region,topology.kubernetes.io/zone']
  seen: 'osd.0 0 init unable to update_crush_location: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/4993
- says: 'not enough monitors would be available'
  if: ['CephCluster spec.mon.count = 1']
  means: 'the cluster has a single monitor, so none is left while it restarts'
  cure: 'Accept the short pause on a cluster with one node; the operator restarts the monitor all the same. With three nodes or more set spec.mon.count to 3, so that two always remain.'
  run: ['kubectl get nodes']
  seen: 'Error EBUSY: not enough monitors would be available (a) after stopping mons [a]'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'failed to get ceph status.'
  if: ['CephCluster spec.external.enable = true']
  means: 'the operator does not reach the monitors of the external Ceph cluster, or they refuse its user'
  cure: 'See that the addresses in the ConfigMap rook-ceph-mon-endpoints are still those of the external monitors, and that pods reach them on ports 3300 and 6789: if only the nodes do, give the pods a route, or let operator and CSI use the host network (ROOK_ENFORCE_HOST_NETWORK, CSI_ENABLE_HOST_NETWORK). If an address or the key changed, correct it there, or in ceph-secret of the Secret rook-ceph-mon: the import script overwrites neither.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o jsonpath=''{.data.data}''']
  seen: 'E | ceph-cluster-controller: failed to get ceph status. failed to get status. . timed out: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/external-cluster/external-cluster.md
- says: 'failed to place new mon on a node'
  if: ['CephCluster spec.network.provider = host']
  releases: 'rook >=1.17.6'
  lasts: true
  means: 'with host networking a new monitor needs another node than the lost one, and no other node is free for it'
  cure: 'Bring the node of the lost monitor back, and it joins again by itself. Or add a node that spec.placement.mon allows. Until then no further monitor may fail.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide', 'kubectl get nodes']
  seen: 'E | op-mon: failed to failover mon "a". failed to place new mon on a node: failed to schedule mons'
  source: https://github.com/rook/rook/pull/16056
- says: 'Insufficient cpu'
  in: [rook-ceph-mon, rook-ceph-mgr, rook-ceph-osd, rook-ceph-mds, rook-ceph-rgw]
  if: ['Object spec.containers.*.resources.requests.cpu']
  lasts: true
  means: 'this daemon asks for {value} CPU, and no allowed node has so much left; the chart rook-ceph-cluster sets such requests for all daemons'
  cure: 'Lower requests.cpu of the daemon in spec.resources of the CephCluster, or in the metadataServer or gateway section of its filesystem or object store. What counts are requests, not the real load. Or add a node.'
  run: ['kubectl describe nodes | grep -A8 "Allocated resources"']
  seen: '0/3 nodes are available: 3 Insufficient cpu.'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph-cluster/values.yaml
- says: 'Insufficient memory'
  in: [rook-ceph-mon, rook-ceph-mgr, rook-ceph-osd, rook-ceph-mds, rook-ceph-rgw]
  if: ['Object spec.containers.*.resources.requests.memory']
  lasts: true
  means: 'this daemon asks for {value} of memory, and no allowed node has so much left; the chart rook-ceph-cluster sets such requests for all daemons'
  cure: 'Free memory on the nodes or add one. Or lower requests.memory of the daemon in spec.resources of the CephCluster, or in the section of its filesystem or object store; leave its limit alone, and do not go below 2Gi for an OSD.'
  run: ['kubectl describe nodes | grep -A8 "Allocated resources"']
  seen: '0/3 nodes are available: 3 Insufficient memory.'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph-cluster/values.yaml
- says: 'Module rbd not found in directory'
  if: ['Node status.nodeInfo.osImage has Container-Optimized']
  lasts: true
  means: 'the Container-Optimized OS of Google on {node} has no module rbd, which maps volumes of Ceph'
  cure: 'Use a node pool with the image type Ubuntu (ubuntu_containerd) for all nodes that mount RBD volumes. CephFS is an alternative only if its module loads there.'
  run: ['kubectl get nodes -o wide']
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.10.147+'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Getting-Started/Prerequisites/prerequisites.md
- says: 'failed to create crush rule {rule}: exit status 22'
  if: ['Ceph no osdmap.num_osds']
  releases: 'rook >=1.9.0'
  means: 'the cluster has no OSD yet, so Ceph does not know the place or the device class that the pool asks for'
  cure: 'See why no disk became an OSD; the logs of the pods rook-ceph-osd-prepare name the reason for each disk. The pool follows by itself.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare -c provision --tail=60']
  seen: 'failed to create object pools: failed to create metadata pools: failed to create pool "my-store.rgw.control": failed to create replicated crush rule "my-store.rgw.control": failed to create crush rule my-store.rgw.control: exit status 22'
  source: https://github.com/rook/rook/issues/11333
- says: 'failed to commit RGW configuration period'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the pools of the object store do not answer, because some placement groups are not active'
  cure: 'Get all placement groups active first, by bringing back OSDs that are down, or by adding the first ones. The object store then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'failed to commit config changes after creating multisite config for CephObjectStore "rook-ceph/my-store": failed to commit RGW configuration period changes%!(EXTRA []string=[]): signal: interrupt'
  source: https://github.com/rook/rook/issues/12024
- says: 'failed to create object user "rgw-admin-ops-user".'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the pools of the object store do not answer, because some placement groups are not active'
  cure: 'Get all placement groups active first, by bringing back OSDs that are down, or by adding the first ones. The object store then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'failed to create or retrieve rgw admin ops user: failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store": failed to create s3 user. : signal: interrupt'
  source: https://github.com/rook/rook/issues/14860
- says: 'timeout waiting for number active mds daemons'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'no MDS can become active, because some placement groups of its pools are not active'
  cure: 'Get all placement groups active first, by bringing back OSDs that are down. The filesystem then goes on by itself; do not delete its MDS or pools.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to create filesystem "myfs": timeout waiting for number active mds daemons for filesystem "myfs": timed out waiting for the condition'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/troubleshooting.rst
- says: 'OOMKilled'
  in: [rook-ceph-osd-]
  if: ['Setting osd_memory_target', 'Object metadata.labels.app = rook-ceph-osd']
  lasts: true
  means: 'osd_memory_target is fixed to {value} bytes in the settings of Ceph, and if that is near or above the memory limit of the pod, the OSD does not keep to the limit'
  cure: 'Take the setting out, also from spec.cephConfig and the ConfigMap rook-config-override; each OSD then plans with what spec.resources.osd gives it. Or raise spec.resources.osd.limits.memory well above it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config dump', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd osd_memory_target']
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'finalizers remaining: {...}ceph.rook.io'
  if: ['Deployment/rook-ceph-operator no spec.replicas']
  means: 'the Rook operator is scaled to 0, and only it can release these objects'
  cure: 'Scale the operator to 1 again and wait; it cleans up each object and then removes its finalizer. Do not remove finalizers by hand while the data may still be needed.'
  run: ['kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=1']
  seen: 'Some content in the namespace has finalizers remaining: cephblockpool.ceph.rook.io in 1 resource instances, cephcluster.ceph.rook.io in 1 resource instances'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/ceph-teardown.md
- says: 'failed to list watchers for pool/imageName'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: 'the user of the external cluster may not ask which nodes use an RBD image, so volumes of a lost node are not released'
  cure: 'Run create-external-cluster-resources.py of Rook 1.12.5 or later with --upgrade on the external cluster; it gives client.healthchecker the right "profile rbd-read-only".'
  run: ['python3 create-external-cluster-resources.py --upgrade  # on the external cluster']
  seen: 'failed to fence rbd volumes: failed to list watchers for pool/imageName replicapool/csi-vol-1: exit status 1'
  source: https://github.com/rook/rook/pull/12941
- says: 'pool {pool}/{namespace} contains {images} images and {snapshots} snapshots'
  lasts: true
  means: 'the rados namespace {namespace} shall be deleted, and it still holds {images} images and {snapshots} snapshots'
  cure: 'Delete the volumes and snapshots in Kubernetes that use it, if nobody needs them; the namespace then goes by itself. "rbd ls" shows what is left.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}/{namespace}']
  seen: 'pool replicapool/tenant-a contains 4 images and 1 snapshots'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/radosnamespace.go
- says: 'failed to verify the new key in the KMS, the fetched key is not the same as the new key'
  lasts: true
  means: 'the key store did not keep the new key of an encrypted OSD, so the rotation was stopped; the disk still opens with the old key'
  cure: 'See whether the key store is writable for Rook, and whether a replica or a cache answers with old values. Delete no key there. The job tries again at its next time.'
  run: ['kubectl -n {ns} get cronjobs']
  seen: 'failed to verify the new key in the KMS, the fetched key is not the same as the new key'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/key_rotation.go
- says: 'the secret "{secret}" is empty, cannot rotate the key'
  lasts: true
  means: 'the key store has an empty entry {secret} for an encrypted OSD'
  cure: 'Do not stop or restart this OSD now, since its disk cannot be opened again without the key. Restore the entry from a backup of the key store first.'
  seen: 'the secret "rook-ceph-osd-encryption-key-set1-data-0" is empty, cannot rotate the key'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/key_rotation.go
- says: 'encryption passphrase is empty in env var'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'the prepare job got no key for the encrypted disk of an OSD, so it cannot open it'
  cure: 'See that the Secret rook-ceph-osd-encryption-key-* of its claim exists, or that the key store answers. Restore the key from a backup if it is gone; the data cannot be read without it.'
  run: ['kubectl -n {ns} get secrets | grep osd-encryption-key']
  seen: 'encryption passphrase is empty in env var "CEPH_VOLUME_DMCRYPT_SECRET"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'secret "{secret}" is missing key "{key}"'
  in: [rook-ceph-operator, cephcluster]
  lasts: true
  means: 'spec.cephConfigFromSecret names the entry {key} of the Secret {secret}, which is not there'
  cure: 'Add the entry {key} to the Secret, or correct key in spec.cephConfigFromSecret of the CephCluster.'
  run: ['kubectl -n {ns} get secret {secret} -o jsonpath=''{.data}'' | jq keys']
  seen: 'failed to set Ceph config from secrets: secret "ceph-settings" is missing key "rgw_key"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'failed to lookup ''data'' secret field (empty)'
  lasts: true
  means: 'the Secret with the token of the second cluster is empty, so no mirror can be set up'
  cure: 'Copy token and pool from the bootstrap Secret of the other cluster into it; the status of the CephBlockPool or CephFilesystem there names that Secret.'
  run: ['kubectl -n {ns} get cephblockpool -o jsonpath=''{.items[*].status.info}''']
  seen: 'failed to validate rbd-mirror bootstrap peer secret "site-b" data: failed to lookup ''data'' secret field (empty)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/mirror_peer.go
- says: 'missing zone name for the stretch cluster'
  lasts: true
  means: 'a zone under spec.mon.stretchCluster.zones has no name'
  cure: 'Give each of the three zones the name that its nodes carry in the label named by failureDomainLabel.'
  run: ['kubectl get nodes -L topology.kubernetes.io/zone', 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mon}''']
  seen: 'failed to perform validation before cluster creation: missing zone name for the stretch cluster'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'duplicate pool name "{pool}" in the data pool spec'
  lasts: true
  means: 'two entries of spec.dataPools have the name {pool}, and Rook would make only one pool of them'
  cure: 'Give each data pool of the CephFilesystem its own name. Leave the name of the pool that already holds data as it is.'
  run: ['kubectl -n {ns} get cephfilesystem -o jsonpath=''{.items[*].spec.dataPools}''']
  seen: 'E | ceph-file-controller: duplicate pool name "data0" in the data pool spec'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/filesystem.go
- says: 'hosting.advertiseEndpoint.port {port} must be between 1 and 65535'
  lasts: true
  means: 'spec.hosting.advertiseEndpoint of the object store has no valid port'
  cure: 'Write the port there at which clients reach the object store, mostly 443 with useTls true or 80 without.'
  run: ['kubectl -n {ns} get cephobjectstore -o jsonpath=''{.items[*].spec.hosting}''']
  seen: 'hosting.advertiseEndpoint.port 0 must be between 1 and 65535'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/object.go
- says: 'rgwConfigFromSecret value "{option}"='
  lasts: true
  means: 'the option {option} in spec.gateway.rgwConfigFromSecret of the object store lacks the name of its Secret or the key in it'
  cure: 'Write both name and key for {option}, or take it out.'
  run: ['kubectl -n {ns} get cephobjectstore -o jsonpath=''{.items[*].spec.gateway.rgwConfigFromSecret}''']
  seen: 'invalid object store "rook-ceph/my-store" rgwConfigFromSecret value "rgw_keystone_admin_password"={LocalObjectReference:{Name:} Key:pw Optional:<nil>}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- says: 'skipping reconcile of nfs daemon "{nfs}" with label'
  means: 'somebody put the label ceph.rook.io/do-not-reconcile on the Deployment of an NFS server, so the operator leaves it as it is'
  cure: 'Take the label away when the repair by hand is over; the operator then updates the Deployment.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-nfs -L ceph.rook.io/do-not-reconcile']
  seen: 'W | ceph-nfs-controller: skipping reconcile of nfs daemon "a" with label "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/nfs/nfs.go
- says: 'skipping reconcile of rgw'
  means: 'somebody put the label ceph.rook.io/do-not-reconcile on the Deployment of the object store, so the operator leaves it as it is'
  cure: 'Take the label away when the repair by hand is over; the operator then updates the Deployment.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-rgw -L ceph.rook.io/do-not-reconcile']
  seen: 'W | ceph-object-controller: skipping reconcile of rgw deployment with label "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'skipping RBD mirror reconcile since RBD mirror daemons are labeled with'
  means: 'somebody put the label ceph.rook.io/do-not-reconcile on the Deployment of the RBD mirror, so the operator leaves it as it is'
  cure: 'Take the label away when the repair by hand is over; the operator then updates the Deployment.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-rbd-mirror -L ceph.rook.io/do-not-reconcile']
  seen: 'W | ceph-rbd-mirror-controller: skipping RBD mirror reconcile since RBD mirror daemons are labeled with ceph.rook.io/do-not-reconcile: [a]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/rbd/mirror.go
- says: 'run image [] must be specified'
  lasts: true
  means: spec.cephVersion.image of the CephCluster is empty, so the operator does not know which Ceph to run
  cure: Set spec.cephVersion.image to the image that the daemons run now. In the chart rook-ceph-cluster it is cephClusterSpec.cephVersion.image, or cephImage, which the chart turns into that field; in the CephCluster itself cephImage does not exist and is dropped.
  run: ["kubectl -n {ns} get pods -l app=rook-ceph-mon -o jsonpath='{..containers[0].image}'", 'kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'failed the ceph version check: failed to complete ceph version job: rook image [docker.io/rook/ceph:v1.19.0] and run image [] must be specified'
  source: https://github.com/rook/rook/blob/master/pkg/operator/k8sutil/cmdreporter/cmdreporter.go
- says: 'not updating OSD {id} on node "{name}". node no longer exists in the storage spec'
  if: ['Node/{name} spec.taints']
  lasts: true
  means: '{name} carries a taint, and Rook takes a node with any taint that the OSDs do not tolerate, even PreferNoSchedule, for unfit: osd.{id} is not updated'
  cure: 'Remove the taint from {name}, once what set it is finished; the operator then updates osd.{id}. If the taint is there for good, add a toleration for it to spec.placement.osd or spec.placement.all of the CephCluster.'
  run: ["kubectl get node {name} -o jsonpath='{.spec.taints}'"]
  seen: 'not updating OSD 3 on node "worker-1". node no longer exists in the storage spec. if the user wishes to remove OSDs from the node, they must do so manually.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'deployment rook-ceph-osd-{id} cannot be stopped{...}exit status 16'
  lasts: true
  means: 'Ceph does not let osd.{id} stop for its update: data would be out of reach, since a pool keeps a single copy there (size 1), or other copies are missing'
  cure: 'Give that pool a second copy on another OSD, or delete it if nobody needs it; if copies are missing, wait for the recovery. To go on at once, set spec.skipUpgradeChecks of the CephCluster to true until the upgrade is through: the pool then stands still while osd.{id} restarts.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd ok-to-stop {id}']
  seen: 'failed to check if deployment "rook-ceph-osd-5" can be updated. max retries exceeded, last err: deployment rook-ceph-osd-5 cannot be stopped. exit status 16'
  source: https://github.com/rook/rook/blob/release-1.3/pkg/operator/ceph/cluster/mon/util.go
- says: 'radosgw-admin {...} output: Failed to unmarshal json'
  lasts: true
  means: 'radosgw-admin prints warnings beside its answer, and this release of Rook cannot read the two together'
  cure: 'Update Rook to the newest patch release, which reads the answer alone. Realms, zone groups and zones that wait are then made by themselves.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o wide']
  seen: 'failed to create ceph zone group: failed to parse `radosgw-admin period get` output: Failed to unmarshal json: invalid character ''p'' looking for beginning of value'
  source: https://github.com/rook/rook/issues/7318
- says: 'exception getting command descriptions: [Errno 2] No such file'
  in: ['rook-ceph-mon', 'rook-ceph-mgr', 'rook-ceph-osd', 'rook-ceph-mds']
  if: ['CephCluster spec.healthCheck.livenessProbe.*.probe']
  releases: 'rook >=1.5.8, rook <1.6.4'
  lasts: true
  means: 'the livenessProbe that the CephCluster sets kills the daemon: it begins before the daemon has opened its socket, or asks at the socket of another one, as this release of Rook gives all daemons the question of the first'
  cure: 'Remove the probe from spec.healthCheck.livenessProbe of the CephCluster; Rook''s own then holds again. From Rook 1.6.4 on each daemon is asked at its own socket; set initialDelaySeconds, such as 60, if you need a probe of your own there.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.healthCheck}''']
  seen: 'Liveness probe failed: admin_socket: exception getting command descriptions: [Errno 2] No such file or directory'
  source: https://github.com/rook/rook/issues/7842
- says: 'configuring new device "/dev/sd{disk}{number>1}"'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.useAllDevices = true']
  releases: 'rook >=1.6.0, rook <1.6.8'
  weak: true
  means: 'Rook makes an OSD on a partition that nobody may have made: the kernel takes data of an OSD for an Atari partition table, and the new OSD on such a phantom overwrites the old one'
  cure: 'Stop the operator and look with "lsblk" whether an OSD uses the whole disk; its partitions are then phantoms. Update Rook to 1.6.8 or later before the operator starts again. Then remove the OSDs of one damaged disk at a time, and wait for active+clean before the next.'
  run: ['kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=0', 'lsblk  # on {node}']
  seen: '2021-05-21 07:50:26.816743 I | cephosd: configuring new device "/dev/sdb2"'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md
- says: '"rgw-admin-ops-user" not found'
  lasts: true
  means: 'the object store is external, and the Secret rgw-admin-ops-user with the keys of the user that manages it was never imported'
  cure: 'Run create-external-cluster-resources.py on the external Ceph cluster again, now with --rgw-endpoint, and import its output with import-external-cluster.sh. That makes the Secret, and the operator then goes on by itself.'
  run: ['kubectl -n {ns} get secret rgw-admin-ops-user']
  seen: 'failed to check for object buckets. failed to get admin ops API context: failed to create or retrieve rgw admin ops user: Secret "rgw-admin-ops-user" not found'
  source: https://github.com/rook/rook/issues/14211
- says: 'failed to list vault system mounts'
  lasts: true
  means: 'Vault does not show its secrets engines to Rook, which asks for them to learn the version of the engine'
  cure: 'Write VAULT_BACKEND (v1 or v2, as the engine is) to connectionDetails of the CephCluster; Rook then does not ask. Or let the policy of the token read sys/mounts. If the message speaks of a connection instead of a permission, make VAULT_ADDR reachable from the operator.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath="{.spec.security}"']
  seen: 'failed to validate kms connection details: failed to get backend version: failed to list vault system mounts: Error making API request.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/vault_api.go
- says: 'failed to find connection details "{option}"'
  lasts: true
  means: '{option} is missing from the connectionDetails of the KMS, and Rook cannot reach Vault without it'
  cure: 'Add {option} to spec.security.kms.connectionDetails of the CephCluster, for example https://vault.vault.svc:8200 for VAULT_ADDR.'
  seen: 'failed to validate vault connection details: failed to find connection details "VAULT_ADDR"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/vault.go
- says: 'failed to find TLS connection details k8s secret "{secret}"'
  lasts: true
  means: 'the connectionDetails of the KMS name the Secret {secret} for TLS to Vault, and it is not in the namespace of the cluster'
  cure: 'Create the Secret {secret} in the namespace {ns}, with the certificate under the key cert, or the private key under the key key. VAULT_CACERT, VAULT_CLIENT_CERT and VAULT_CLIENT_KEY take names of Secrets, not paths of files.'
  run: ['kubectl -n {ns} get secret {secret}']
  seen: 'failed to validate vault connection details: failed to find TLS connection details k8s secret "vault-ca-cert": secrets "vault-ca-cert" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/vault.go
- says: 'invalid X509 key pair:'
  in: [rook-ceph-]
  lasts: true
  means: 'the client certificate and the private key for the KMIP server do not belong together, or one of them is no PEM'
  cure: 'Write a certificate and its own private key, both as PEM, to CLIENT_CERT and CLIENT_KEY of the Secret that spec.security.kms.tokenSecretName of the CephCluster names.'
  seen: 'failed to init kmip: invalid X509 key pair: tls: private key does not match public key'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kmip.go
- says: 'failed to get pool details from peer cluster "{peer}"'
  lasts: true
  means: 'the peer cluster has no pool of the same name, or its monitors are out of reach from here'
  cure: 'Mirroring joins pools of the same name only. Create the pool with this name in the peer cluster {peer} too. If it exists there, open ports 3300 and 6789 of the peer''s monitors to the operator of this cluster.'
  run: ['kubectl -n {ns} get cephblockpool']
  seen: 'failed to get peer pool ID mappings for the pool "mirroredpool": failed to get pool details from peer cluster "rook-ceph": exit status 2'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Block-Storage-RBD/rbd-mirroring.md
- says: 'failed to decode bootstrap peer token'
  lasts: true
  means: 'the token in the Secret of the mirroring peer is damaged, or was encoded to base64 once too often'
  cure: 'Take the token from the Secret in the peer cluster anew and decode it once; what remains begins with eyJ. Create the Secret here from it with kubectl create secret generic --from-literal, which encodes it again by itself.'
  run: ['kubectl -n {ns} get cephblockpool -o jsonpath="{.items[*].status.info.rbdMirrorBootstrapPeerSecretName}"']
  seen: 'failed to get peer pool ID mappings for the pool "mirroredpool": failed to decode bootstrap peer token: illegal base64 data at input byte 4'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- says: 'failed to fetch kubernetes secret "{secret}" bootstrap peer'
  lasts: true
  means: 'the pool names the Secret {secret} as its mirroring peer, and there is none in the namespace of the cluster'
  cure: 'Create the Secret {secret} in the namespace {ns} with the keys token and pool, from the bootstrap Secret of the peer cluster; or take the name out of spec.mirroring.peers.secretNames.'
  run: ['kubectl -n {ns} get secret {secret}']
  seen: 'failed to add ceph rbd mirror peer: failed to fetch kubernetes secret "rbd-primary-site-secret" bootstrap peer: secrets "rbd-primary-site-secret" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/peers.go
- says: 'failed to fetch kubernetes secret "{secret}" fs-mirror bootstrap peer'
  lasts: true
  means: 'the filesystem names the Secret {secret} as its mirroring peer, and there is none in the namespace of the cluster'
  cure: 'Create the Secret {secret} in the namespace {ns} with the token of the peer cluster under the key token; or take the name out of spec.mirroring.peers.secretNames of the CephFilesystem.'
  run: ['kubectl -n {ns} get secret {secret}']
  seen: 'failed to create cephfs-mirror bootstrap peer for filesystem "myfs".: failed to fetch kubernetes secret "fs-peer" fs-mirror bootstrap peer: secrets "fs-peer" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/controller.go
- says: 'failed to create temporary token file for pool "{pool}"'
  releases: 'rook <1.20.4'
  lasts: true
  means: 'this release of Rook writes the token of the mirroring peer to /tmp, and the operator''s /tmp cannot be written'
  cure: 'Mount an emptyDir at /tmp in the Deployment rook-ceph-operator, or let its root filesystem be written. Since Rook 1.20.4 it is enough to set TMPDIR to a directory that can be written.'
  seen: 'failed to import bootstrap peer token: failed to create temporary token file for pool "mirroredpool": open /tmp/rbd-mirror-token-123: read-only file system'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mirror.go
- says: 'no caps specified'
  lasts: true
  means: 'the CephClient has no capabilities, or one of them has no value'
  cure: 'Write to spec.caps of the CephClient what the client may do, for example mon: "profile rbd" and osd: "profile rbd pool=replicapool", and remove entries without a value.'
  run: ['kubectl -n {ns} get cephclient -o yaml']
  seen: 'failed to reconcile CephClient "rook-ceph/app". failed to validate client "app" arguments: no caps specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/client/controller.go
- says: 'failed to parse {field} quota: failed to parse "{value}" as a quantity'
  lasts: true
  means: '{field} of the ObjectBucketClaim is {value}, and Kubernetes does not know such a quantity'
  cure: 'Write {field} in spec.additionalConfig of the claim as a number, with a unit such as Gi or G if need be: 10Gi, not 10GB.'
  seen: 'error provisioning bucket: failed to process additionalConfig: failed to parse maxSize quota: failed to parse "10GB" as a quantity: quantities must match the regular expression'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/util.go
- says: 'URI schema "{scheme}" no in [{...}]'
  lasts: true
  means: 'the address in the CephBucketTopic begins with {scheme}, which does not fit the kind of its endpoint'
  cure: 'Begin spec.endpoint.*.uri of the CephBucketTopic with the scheme of that endpoint: http:// or https:// for http, amqp:// or amqps:// for amqp, kafka:// for kafka.'
  seen: 'failed to reconcile CephBucketTopic "app/my-topic". invalid CephBucketTopic "app/my-topic": URI schema "tcp" no in [kafka]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/topic.go
- says: 'multiple endpoint specs'
  lasts: true
  means: 'the CephBucketTopic has more than one endpoint, and a topic can have only one'
  cure: 'Keep one of http, amqp and kafka under spec.endpoint of the CephBucketTopic, and create another CephBucketTopic for each of the others.'
  seen: 'failed to reconcile CephBucketTopic "app/my-topic". invalid CephBucketTopic "app/my-topic": multiple endpoint specs'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/topic.go
- says: 'missing endpoint spec'
  lasts: true
  means: 'the CephBucketTopic does not say where the notifications shall go'
  cure: 'Write one of http, amqp and kafka, each with its uri, under spec.endpoint of the CephBucketTopic.'
  seen: 'failed to reconcile CephBucketTopic "app/my-topic". invalid CephBucketTopic "app/my-topic": missing endpoint spec'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/topic.go
- says: 'failed to provision CephBucketTopic "{topic}"'
  releases: 'rook <1.20.4'
  if: ['Object spec.endpoint.amqp.ackLevel = routeable']
  lasts: true
  means: 'the topic asks for the acknowledgement "routeable", the only spelling that this release of Rook allows, and the gateway knows only "routable"'
  cure: 'Set spec.endpoint.amqp.ackLevel of the CephBucketTopic to broker, which waits for the broker itself. Since Rook 1.20.4 routable can be used.'
  seen: 'topic creation failed for CephBucketTopic "app/my-topic": failed to provision CephBucketTopic "app/my-topic": operation error SNS: CreateTopic'
  source: https://github.com/rook/rook/issues/18132
- says: 'ceph zone group "{group}" not found'
  weak: true
  means: 'the CephObjectZoneGroup {group} exists, but Ceph does not have that zone group yet'
  cure: 'Wait a minute; Rook tries again by itself. If the message stays, the events of the CephObjectZoneGroup {group} tell why it was not made in Ceph.'
  run: ['kubectl -n {ns} describe cephobjectzonegroup {group}']
  seen: 'failed to reconcile CephObjectZone "rook-ceph/zone-a". ceph zone group "zonegroup-a" not found: exit status 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/zone/controller.go
- says: 'ceph realm "{realm}" not found'
  weak: true
  means: 'the CephObjectRealm {realm} exists, but Ceph does not have that realm yet'
  cure: 'Wait a minute; Rook tries again by itself. If the message stays, the events of the CephObjectRealm {realm} tell why it was not created or pulled.'
  run: ['kubectl -n {ns} describe cephobjectrealm {realm}']
  seen: 'failed to reconcile CephObjectZoneGroup "rook-ceph/zonegroup-a". ceph realm "realm-a" not found: exit status 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/zonegroup/controller.go
- says: 'failed to create or update mgr endpoint{...}ports[0].port: Invalid value: 0'
  lasts: true
  means: 'the CephCluster of the external cluster names addresses of mgrs, but no port for their metrics'
  cure: 'Set spec.monitoring.externalMgrPrometheusPort of the CephCluster to 9283, or to the port on which the prometheus module of the external cluster answers.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath="{.spec.monitoring}"']
  fix: ['CephCluster spec.monitoring.externalMgrPrometheusPort = 9283']
  seen: 'failed to configure external metrics endpoint: failed to create or update mgr endpoint: failed to create endpoint "rook-ceph-mgr-external". Endpoints "rook-ceph-mgr-external" is invalid: subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive'
  source: https://github.com/rook/rook/issues/13088
- says: 'failed waiting for active ranks to be 1'
  means: 'the filesystem has several active MDSes, and for the upgrade Rook leaves only one, but the others did not stop in time'
  cure: 'Wait; Rook tries again, and ranks in up:stopping first hand their clients and their cache over. If one stays there for long, see the log of its MDS pod, and whether the metadata pool answers. Do not delete MDS pods meanwhile.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "myfs": failed waiting for active ranks to be 1: max command retries exceeded'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/mds/mds.go
- says: 'failed to get mds id from rank 0'
  means: 'the filesystem has no active MDS, and Rook updates MDSes only while one serves it'
  cure: 'Bring an MDS up first: see why the rook-ceph-mds pods do not run, and whether ceph fs status shows the filesystem as failed. If someone took it down, ceph fs set NAME joinable true lets the MDSes join again. The upgrade then goes on by itself.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mds', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "myfs": failed to get mds id from rank 0: failed to get mds gid from rank 0'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/mds/mds.go
- says: 'USER should make sure the Ceph fs max_mds property is set to {count}'
  means: 'Ceph did not take the number of active MDSes that Rook wanted to set after the update'
  cure: 'Set it by hand once the filesystem is healthy: ceph fs set NAME max_mds {count}. Until then fewer MDSes serve it, which is slower but does no harm.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'for filesystem "myfs", USER should make sure the Ceph fs max_mds property is set to 2. exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/mds/mds.go
- says: 'number of active mds ranks is not as desired'
  means: 'Rook wants to remove MDSes that are too many, but the filesystem does not have the wanted number of active ones, and would stand still'
  cure: 'Bring the filesystem back to health first; Rook removes the superfluous MDSes at its next turn. Do not delete their Deployments by hand before.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'number of active mds ranks is not as desired. it is potentially unsafe to continue with extraneous mds deletion, so stopping. USER should delete undesired mds daemons once filesystem myfs is healthy.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/mds/mds.go
- says: 'ROOK_CEPH_COMMANDS_TIMEOUT is "{value}" but it should be >= 1'
  weak: true
  lasts: true
  means: 'ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS is {value}, which is no whole number of seconds, and Rook takes 15 instead'
  cure: 'Write only digits to ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config, for example "60" and not "60s".'
  run: ['kubectl -n {operator_ns} get cm rook-ceph-operator-config -o yaml']
  seen: 'ROOK_CEPH_COMMANDS_TIMEOUT is "60s" but it should be >= 1, set the default value 15'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'ROOK_CEPH_ALLOW_LOOP_DEVICES is set to an invalid value'
  lasts: true
  means: 'ROOK_CEPH_ALLOW_LOOP_DEVICES is neither true nor false, so Rook leaves loop devices alone'
  cure: 'Set ROOK_CEPH_ALLOW_LOOP_DEVICES to "true" in the ConfigMap rook-ceph-operator-config if this is a test cluster whose OSDs shall use loop devices.'
  run: ['kubectl -n {operator_ns} get cm rook-ceph-operator-config -o yaml']
  seen: 'ROOK_CEPH_ALLOW_LOOP_DEVICES is set to an invalid value yes, set the default value false'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'failed to check if osd {id} is safe to destroy'
  means: 'Ceph cannot say yet whether the data of osd.{id} stands elsewhere too, and Rook does not remove the OSD before'
  cure: 'Wait until all PGs are active+clean; the removal then goes on by itself. If recovery does not move, it lacks OSDs or space: add them. Force the removal only when the disk is lost for good and ceph pg dump_stuck shows no PG without a copy.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg dump_stuck']
  seen: 'failed to check if osd 3 is safe to destroy, retrying in 1m. failed to get safe-to-destroy status: exit status 11'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/remove.go
- says: 'in body must be of type string: "{type}"'
  unless: 'of type string: "null"'
  lasts: true
  means: 'a value that must be text stands there without quotes, so YAML reads it as {type}'
  cure: 'Put the value into quotes, as "2" or "true". All values under storage.config, storage.nodes[].config, devices[].config and cephConfig must be quoted.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.config.osdsPerDevice: Invalid value: "integer": spec.storage.config.osdsPerDevice in body must be of type string: "integer"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'spec.storage.{ratio}Ratio in body should be less than or equal to 1'
  lasts: true
  means: 'the ratio of used space is given in percent, and Ceph counts it from 0 to 1'
  cure: 'Write spec.storage.{ratio}Ratio as a fraction: 0.85 for 85 percent. Keep nearFullRatio below backfillFullRatio, and that below fullRatio.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.nearFullRatio: Invalid value: 85: spec.storage.nearFullRatio in body should be less than or equal to 1'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'addressRanges.{net} in body should match'
  lasts: true
  means: 'the range of the Ceph network is no network in CIDR notation'
  cure: 'Write each entry under spec.network.addressRanges as network and length of the prefix, for example 10.20.0.0/16, and not as a single address.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.network.addressRanges.public[0]: Invalid value: "10.20.0.0": spec.network.addressRanges.public[0] in body should match ''^[0-9a-fA-F:.]{2,}\/[0-9]{1,3}$'''
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/network-providers.md
- says: 'spec.storage.migration.confirmation in body should match'
  lasts: true
  means: 'the migration of the OSDs is confirmed with other words than Rook expects'
  cure: 'Write exactly yes-really-migrate-osds to spec.storage.migration.confirmation. Rook then makes the OSDs anew, one after the other, and each time waits until all PGs are active+clean; so begin only with a healthy cluster that can do without one OSD.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.migration.confirmation: Invalid value: "yes": spec.storage.migration.confirmation in body should match ''^$|^yes-really-migrate-osds$'''
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/ceph-osd-mgmt.md
- says: 'spec.mgr.count in body should be less than or equal to'
  lasts: true
  means: 'more mgrs are wanted than Rook allows'
  cure: 'Set spec.mgr.count of the CephCluster to 2. Only one mgr works at a time, and one more is enough as a reserve.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.mgr.count: Invalid value: 6: spec.mgr.count in body should be less than or equal to 5'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'spec.capabilities.{kind}: Unsupported value'
  lasts: true
  means: 'the permissions of the CephObjectStoreUser are not written as Rook expects them'
  cure: 'Write each entry under spec.capabilities as "read", "write", "read, write" with a blank after the comma, or "*".'
  seen: 'The CephObjectStoreUser "app" is invalid: spec.capabilities.buckets: Unsupported value: "read,write": supported values: "*", "read", "write", "read, write"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-user-crd.md
- says: 'spec.storage.store.type: Unsupported value'
  lasts: true
  means: 'the CephCluster asks for a kind of OSD store that Rook does not know, as filestore was'
  cure: 'Set spec.storage.store.type to bluestore, or remove it: bluestore is what Rook takes by itself.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.store.type: Unsupported value: "filestore": supported values: "bluestore", "bluestore-rdr", ""'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'failed to get required osdInfo'
  releases: 'rook <1.18.10'
  lasts: true
  means: 'another container stands before the container osd in the pods of the OSDs, as a webhook adds it, and this release of Rook reads the wrong one'
  cure: 'Update Rook to 1.18.10, or 1.19.1, or newer, which looks the container up by its name. Until then keep that webhook out of the namespace, for example with the label istio-injection=disabled, and let it add no more containers.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-osd -o custom-columns=NAME:.metadata.name,CONTAINERS:.spec.template.spec.containers[*].name']
  seen: 'failed to update OSD 0. failed to extract OSD info from existing deployment "rook-ceph-osd-0". failed to get required osdInfo. {ID:0 Cluster: UUID: DevicePartUUID: DeviceClass: BlockPath:}'
  source: https://github.com/rook/rook/issues/15291
- says: 'failed to get storage class for {kind} "{claim}"'
  lasts: true
  means: 'the StorageClass of the bucket claim is gone, and Rook needs it to make the bucket as well as to delete it'
  cure: 'Create the StorageClass again with the same name, provisioner and parameters. The claim {claim} then goes on by itself; delete the StorageClass only after its claims.'
  run: ['kubectl get obc -A', 'kubectl get storageclass']
  seen: 'failed to get storage class for OB "obc-app-photos". storageclasses.storage.k8s.io "rook-ceph-delete-bucket" not found'
  source: https://github.com/rook/rook/issues/9204
- says: 'RGW REST API failed {method}, SSL error'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'the dashboard does not trust the certificate of the object gateway'
  cure: 'If the certificate is signed by your own authority, tell the dashboard not to check it, with the command below. The object store itself is not concerned.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard set-rgw-api-ssl-verify False']
  seen: '[dashboard ERROR rest_client] RGW REST API failed GET, SSL error (url=https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/metadata/user).'
  source: https://github.com/rook/rook/issues/15336
- says: 'found but skipping reconcile since ceph health is'
  releases: 'rook <1.16.5'
  if: ['Ceph health.checks.MGR_MODULE_ERROR']
  means: 'a module of the mgr has failed, and this release of Rook creates and changes nothing while Ceph reports any error'
  cure: 'Start the mgr anew with ceph mgr fail; if the module fails again, ceph crash ls and the log of the mgr tell why. Since Rook 1.16.5 such an error no longer holds up the rest.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MGR_MODULE_ERROR":{"ERROR" "Module ''devicehealth'' has failed"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: 'scrubbing found copies of objects that differ, and Rook creates and changes nothing while Ceph reports an error'
  cure: 'See with ceph health detail which PGs are inconsistent, and let Ceph repair them one by one: ceph pg repair ID. If errors come back on the same OSD, its disk is failing and should be replaced. Rook then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["PG_DAMAGED":{"ERROR" "Possible data damage: 1 pg inconsistent"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so Ceph takes no more data, and Rook creates and changes nothing meanwhile'
  cure: 'Add OSDs, or delete volumes, snapshots or buckets that nobody needs. To be able to delete at all, raise the limit a little for the time being with ceph osd set-full-ratio 0.97, and take that back afterwards.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["OSD_FULL":{"ERROR" "1 full osd(s)"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'Provided rbd_data_pool name, {pool}, does not exist'
  lasts: true
  means: 'with --rbd-metadata-ec-pool-name, --rbd-data-pool-name must name an erasure-coded pool, and the external cluster has none called {pool}'
  cure: 'Give the name of the erasure-coded pool with --rbd-data-pool-name. If {pool} is a replicated pool, leave --rbd-metadata-ec-pool-name out.'
  run: ['ceph osd pool ls detail']
  seen: 'Execution Failed: Provided rbd_data_pool name, replicapool, does not exist'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: 'Provided rbd_ec_metadata_pool name, {pool}, does not exist'
  lasts: true
  means: '--rbd-metadata-ec-pool-name must name a replicated pool, and the external cluster has none called {pool}'
  cure: 'Create a replicated pool for the metadata in the external cluster, give it the application rbd, and pass its name. The erasure-coded pool itself belongs to --rbd-data-pool-name.'
  run: ['ceph osd pool ls detail']
  seen: 'Execution Failed: Provided rbd_ec_metadata_pool name, rbd-meta, does not exist'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: 'doesn''t match from the data-pools list'
  lasts: true
  means: 'the pool given with --cephfs-data-pool-name is not one of the data pools of that filesystem'
  cure: 'Give one of the pools that the message lists, or leave --cephfs-data-pool-name out; the script then takes the first one.'
  run: ['ceph fs ls']
  seen: 'Execution Failed: Provided data-pool-name: ''myfs-data1'', doesn''t match from the data-pools list: [''myfs-data0'']'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: 'No ''monitoring-endpoint'' found'
  lasts: true
  means: 'the external Ceph cluster does not tell where its metrics are'
  cure: 'Enable the module with ceph mgr module enable prometheus in the external cluster and run the script again; or give the addresses of the mgrs with --monitoring-endpoint, or leave monitoring out with --skip-monitoring-endpoint.'
  run: ['ceph mgr services']
  seen: 'Execution Failed: No ''monitoring-endpoint'' found'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: 'Not a proper endpoint: {endpoint}'
  lasts: true
  means: 'the address {endpoint} lacks its port'
  cure: 'Give the address as host and port without a scheme, for example 10.20.0.5:8080, or [fd00::5]:8080 for IPv6.'
  seen: 'Execution Failed: Not a proper endpoint: 10.20.0.5'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: 'We are validating by calling the adminops api through rgw-endpoint'
  lasts: true
  means: 'the gateway behind --rgw-endpoint belongs to another Ceph cluster than the one from which the script runs'
  cure: 'Give the address of a gateway of this Ceph cluster. If it is the right one, see that no proxy or load balancer in front of it leads elsewhere.'
  run: ['ceph fsid', 'ceph orch ps --daemon-type rgw']
  seen: 'The provided rgw Endpoint, ''10.20.0.5:80'', is invalid. We are validating by calling the adminops api through rgw-endpoint and validating the cluster_id '''' is equal to the ceph cluster fsid ''6357d39c'''
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: 'not able to call admin-ops api'
  means: 'the object gateway did not answer within 30 seconds when the script asked it'
  cure: 'See that the gateway runs and that this host reaches its port, then run the script again. A gateway that was just created needs a minute.'
  run: ['ceph status']
  seen: 'invalid endpoint:, not able to call admin-ops api10.20.0.5:80'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: 'The provided topology pools, {...}are of different length'
  lasts: true
  means: 'not every topology pool has its own failure domain value'
  cure: 'Give as many names with --topology-pools as values with --topology-failure-domain-values, in the same order and with commas without blanks.'
  seen: 'Execution Failed: The provided topology pools, ''[''p1'', ''p2'', ''p3'']'', and topology failure domain, ''[''a'', ''b'']'',are of different length, ''3'' and ''2'' respctively'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/external-cluster/topology-for-external-mode.md
- says: '''quorum_status'' command failed'
  means: 'the script cannot talk to the monitors of the external Ceph cluster'
  cure: 'Run it on a host of that cluster where ceph status works, or inside cephadm shell. Elsewhere pass --ceph-conf and --keyring with copies of ceph.conf and of the admin''s keyring.'
  run: ['ceph status']
  seen: 'Execution Failed: ''quorum_status'' command failed.'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/create-external-cluster-resources.py
- says: '"rook-ceph-mon-{mon}" is invalid{...}provided IP is already allocated'
  lasts: true
  means: 'the Service of mon.{mon} is gone, a mon keeps its address for life, and another Service has taken that address meanwhile'
  cure: 'Find the Service with this address and delete it; made again, it gets another one. Rook then creates the Service of the mon with its old address. Do not change the address in the ConfigMap rook-ceph-mon-endpoints instead.'
  run: ['kubectl get svc -A -o wide']
  seen: 'failed to create service for mon a: failed to create service rook-ceph-mon-a. Service "rook-ceph-mon-a" is invalid: spec.clusterIPs: Invalid value: ["10.96.1.2"]: failed to allocate IP 10.96.1.2: provided IP is already allocated'
  source: https://github.com/rook/rook/pull/6658
- says: '"rook-ceph-mon-{mon}" is invalid{...}is not in the valid range'
  lasts: true
  means: 'the mons were made in a Kubernetes cluster with another range of Service addresses, and mon.{mon} wants its old address back'
  cure: 'Set up Kubernetes with the old range (--service-cluster-ip-range), which is the simplest. Else the monmap must get new addresses: with the operator stopped, follow the guide to adopt an existing Ceph cluster in a new Kubernetes cluster, and keep copies of the mon directories first.'
  run: ['kubectl -n {ns} get cm rook-ceph-mon-endpoints -o jsonpath="{.data.data}"']
  seen: 'Service "rook-ceph-mon-a" is invalid: spec.clusterIPs: Invalid value: ["10.43.1.2"]: failed to allocate IP 10.43.1.2: the provided IP (10.43.1.2) is not in the valid range. The range of valid IPs is 10.96.0.0/12'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/disaster-recovery.md
- says: 'cluster fsid is empty'
  lasts: true
  means: 'the Secret rook-ceph-mon has no fsid, so Rook does not know which Ceph cluster is meant'
  cure: 'Write the fsid back to the key fsid of the Secret rook-ceph-mon, without a line break at its end. For a cluster that Rook runs, it stands in rook-ceph.config under dataDirHostPath of a node; for an external one, ceph fsid tells it.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o jsonpath="{.data.fsid}"']
  seen: 'the cluster identity was not established: cluster fsid is empty'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/info.go
- says: 'ceph secret is empty'
  lasts: true
  means: 'the Secret rook-ceph-mon does not hold the key of the Ceph user with which Rook works'
  cure: 'Write the key to ceph-secret of the Secret rook-ceph-mon. For an external cluster it is the key of the user in ceph-username, which ceph auth get-key tells; run the import script again if other entries are missing too.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o yaml']
  seen: 'the cluster identity was not established: ceph secret is empty'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/info.go
- says: 'ceph username is empty'
  lasts: true
  means: 'the Secret rook-ceph-mon does not name the Ceph user with which Rook works'
  cure: 'Write client.admin to ceph-username of the Secret rook-ceph-mon, or for an external cluster the user whose key stands in ceph-secret, mostly client.healthchecker.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon -o yaml']
  seen: 'the cluster identity was not established: ceph username is empty'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/info.go
- says: 'failed to get mon secret. skip cluster cleanup. remove finalizer'
  lasts: true
  means: 'the Secret rook-ceph-mon was already gone when the CephCluster was deleted, so Rook could not tell its disks from others and cleaned nothing'
  cure: 'The CephCluster itself is removed. Directories under dataDirHostPath and the disks of the old cluster stay as they are; before a new cluster uses these nodes, clean them by hand as the teardown guide says, and only after making sure that nobody needs that data.'
  seen: 'failed to get mon secret. skip cluster cleanup. remove finalizer. failed to get cluster info: not expected to create new cluster info and did not find existing secret'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'no owner founf on secret "{secret}"'
  lasts: true
  means: 'the Secret for the key of the CephClient was there before, made by someone else, and Rook does not overwrite it'
  cure: 'If nobody needs what the Secret {secret} holds, delete it, and Rook makes it anew. Else keep it, and create the CephClient with another name in spec.secretName.'
  run: ['kubectl -n {ns} get cephclient -o yaml']
  seen: 'failed to create or update client "app": no owner founf on secret "rook-ceph/app-ceph-key"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/secret.go
- says: 'Topology conflict detected, but skipping failure since OSDs already exist'
  lasts: true
  means: 'two places of the topology have the same name, and CRUSH cannot tell them apart, so copies may share one rack or zone'
  cure: 'Give each rack, row or zone a name of its own in the topology labels of the nodes, for example rack1-zone-a. Moving OSDs to another place moves data, so change one node after the other and wait for active+clean each time.'
  run: ['kubectl get nodes --show-labels', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'Topology conflict detected, but skipping failure since OSDs already exist. invalid topology: "topology.rook.io/rack" value "r1" appears under both "zone-a" and "zone-b"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'ignore external mon IDs in cluster spec: cluster is running in {mode} mode'
  weak: true
  lasts: true
  means: 'spec.mon.externalMonIDs has no effect in a cluster of this kind, and Rook leaves the mons that it names out'
  cure: 'Remove spec.mon.externalMonIDs from the CephCluster. Mons outside Kubernetes can join only a cluster that Rook runs itself and that is not stretched.'
  fix: ['CephCluster no spec.mon.externalMonIDs']
  seen: 'ignore external mon IDs in cluster spec: cluster is running in stretch mode'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
- says: 'cannot unmarshal affinity:'
  lasts: true
  means: 'a node affinity in the settings of the operator is written as YAML or JSON, but is no node affinity'
  cure: 'Write it as labels, for example "role=storage-node; storage=rook,ceph", or as the object that stands under nodeAffinity in a pod, beginning with requiredDuringSchedulingIgnoredDuringExecution.'
  run: ['kubectl -n {operator_ns} get cm rook-ceph-operator-config -o yaml']
  seen: 'failed to parse DISCOVER_AGENT_NODE_AFFINITY. cannot unmarshal affinity: json: cannot unmarshal string into Go value of type v1.NodeAffinity'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'invalid label key: {key} err:'
  lasts: true
  means: '{key} in a node affinity of the operator is no name that a label can have'
  cure: 'Write the affinity as LABEL=VALUE,VALUE; LABEL=VALUE without quotes inside, for example "role=storage-node; topology.kubernetes.io/zone=a,b".'
  run: ['kubectl -n {operator_ns} get cm rook-ceph-operator-config -o yaml']
  seen: 'failed to parse DISCOVER_AGENT_NODE_AFFINITY. invalid label key: role: err: [name part must consist of alphanumeric characters]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'failed to create exported service "{service}"'
  lasts: true
  means: 'spec.network.multiClusterService is on, and this Kubernetes cluster has nothing that exports Services to other clusters'
  cure: 'Install an implementation of the Multi-Cluster Services API, such as Submariner with Globalnet; or set spec.network.multiClusterService.enabled of the CephCluster to false if no other cluster shall reach this Ceph.'
  run: ['kubectl get crd serviceexports.multicluster.x-k8s.io']
  seen: 'failed to export service "rook-ceph-mon-a": failed to create exported service "rook-ceph-mon-a": the server could not find the requested resource (post serviceexports.multicluster.x-k8s.io)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/service.go
- says: 'bucket notification label mismatch. ignoring key "{key}" value "{value}"'
  lasts: true
  means: 'the label on the bucket claim that asks for notifications names the notification only once, and Rook wants the same name in its key and its value'
  cure: 'Write the label as bucket-notification-NAME: NAME, with the name of the CephBucketNotification in both places.'
  seen: 'bucket notification label mismatch. ignoring key "bucket-notification-uploads" value "true"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-notifications.md
- says: 'CephBucketNotification "{notification}" not provisioned yet'
  lasts: true
  means: 'the bucket claim asks for the notification {notification}, and there is no CephBucketNotification of this name in its namespace'
  cure: 'Create the CephBucketNotification in the namespace of the claim, or correct the label bucket-notification-NAME of the claim.'
  run: ['kubectl get cephbucketnotification -A']
  seen: 'failed to reconcile. CephBucketNotification "app/uploads" not provisioned yet: cephbucketnotifications.ceph.rook.io "uploads" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/notification/obc_label_controller.go
- says: 'failed to retrieve CephBucketTopic "{topic}"'
  lasts: true
  means: 'the CephBucketNotification sends to the topic {topic}, and there is no such CephBucketTopic'
  cure: 'Create the CephBucketTopic in the same namespace as the CephBucketNotification, or correct spec.topic there.'
  run: ['kubectl get cephbuckettopic -A']
  seen: 'topic "app/my-topic" not provisioned yet: failed to retrieve CephBucketTopic "app/my-topic": cephbuckettopics.ceph.rook.io "my-topic" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/topic/provisioner.go
- says: 'failed to unmarshal lifecycle configuration for bucket "{bucket}"'
  lasts: true
  means: 'bucketLifecycle of the ObjectBucketClaim is no valid JSON for a lifecycle'
  cure: 'Write it as one JSON object with the key Rules, as aws s3api put-bucket-lifecycle-configuration takes it: names in capital letters, ID, Status, Prefix or Filter, and numbers without quotes.'
  seen: 'failed to set bucket lifecycle: failed to unmarshal lifecycle configuration for bucket "photos": invalid character ''R'' looking for beginning of object key string'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/provisioner.go
- says: 'failed to parse insecure tls bool option'
  lasts: true
  means: 'insecureSkipVerify in the Secret with the certificate of the object store is neither true nor false'
  cure: 'Set the key insecureSkipVerify of that Secret to true or false without a line break, or remove it; Rook then checks the certificate.'
  seen: 'failed to fetch CA cert to establish TLS connection with object store "rook-ceph/my-store": failed to parse insecure tls bool option: strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'failed to fetch TLS certificate from "{path}"'
  lasts: true
  means: 'the object store asks OpenShift for its certificate by an annotation, and the operator has no authority file of OpenShift at {path}'
  cure: 'On other distributions remove service.beta.openshift.io/serving-cert-secret-name from spec.gateway.service.annotations of the CephObjectStore, and name a Secret with a certificate in spec.gateway.sslCertificateRef.'
  seen: 'failed to fetch TLS certificate from "/var/run/secrets/kubernetes.io/serviceaccount/service-ca.crt": open /var/run/secrets/kubernetes.io/serviceaccount/service-ca.crt: no such file or directory'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'sidecar is enabled with config from a VolumeSource, but no source is specified'
  lasts: true
  means: 'the CephNFS wants an SSSD sidecar with a file of its own, but does not say where the file lies'
  cure: 'Name a ConfigMap, a Secret or another volume under spec.security.sssd.sidecar.sssdConfigFile.volumeSource, with the file sssd.conf in it and mode 0600; or remove sssdConfigFile.'
  seen: 'failed to validate security spec for CephNFS "rook-ceph/my-nfs": System Security Services Daemon (SSSD) sidecar is enabled with config from a VolumeSource, but no source is specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/nfs.go
- says: 'sidecar is enabled with additional file containing duplicate subPath "{path}"'
  lasts: true
  means: 'two additional files of the SSSD sidecar have the same subPath {path}'
  cure: 'Give each entry under spec.security.sssd.sidecar.additionalFiles of the CephNFS a subPath of its own, or put both files into one ConfigMap.'
  seen: 'System Security Services Daemon (SSSD) sidecar is enabled with additional file containing duplicate subPath "ca-certs"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/nfs.go
- says: 'failed to extract ceph version'
  weak: true
  lasts: true
  means: 'the image in spec.cephVersion.image does not answer ceph --version as Ceph does, so it is no Ceph image or a private build'
  cure: 'Set spec.cephVersion.image of the CephCluster to a release image, for example quay.io/ceph/ceph:v19.2.3, and not to the image of Rook, of the CSI driver or of the toolbox.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath="{.spec.cephVersion.image}"']
  seen: 'failed the ceph version check: failed to detect ceph image version: failed to extract ceph version: failed to parse version from: ""'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- says: 'found but skipping reconcile since ceph health is'
  releases: 'rook <1.19.9'
  if: ['Ceph health.checks.AUTH_INSECURE_SERVICE_KEY_TYPE']
  lasts: true
  means: 'this Ceph release reports the older keys of its daemons as an error, and this release of Rook creates and changes nothing while there is one'
  cure: 'Update Rook to 1.19.9 or newer; it goes on in spite of this error and can renew the keys. Then follow its guide for CVE-2025-30156, which says in which order.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["AUTH_INSECURE_SERVICE_KEY_TYPE":{"ERROR" "12 auth service entities with insecure key types"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'found but skipping reconcile since ceph health is'
  releases: 'rook >=1.20.0, rook <1.20.5'
  if: ['Ceph health.checks.AUTH_INSECURE_SERVICE_KEY_TYPE']
  lasts: true
  means: 'this Ceph release reports the older keys of its daemons as an error, and this release of Rook creates and changes nothing while there is one'
  cure: 'Update Rook to 1.20.5 or newer; it goes on in spite of this error and can renew the keys. Then follow its guide for CVE-2025-30156, which says in which order.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["AUTH_INSECURE_SERVICE_KEY_TYPE":{"ERROR" "12 auth service entities with insecure key types"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'is not ok-to-stop. will try updating it again later'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'someone set the flag norecover, so Ceph does not make the missing copies anew, and no OSD may stop before'
  cure: 'Take the flag back with ceph osd unset norecover. Once the PGs are active+clean, the OSDs are updated by themselves.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover']
  seen: 'OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'is not ok-to-stop. will try updating it again later'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'someone set the flag nobackfill, so Ceph does not fill OSDs with the missing copies, and no OSD may stop before'
  cure: 'Take the flag back with ceph osd unset nobackfill. Once the PGs are active+clean, the OSDs are updated by themselves.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill']
  seen: 'OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: 'scrubbing found copies that differ, and spec.upgradeOSDRequiresHealthyPGs lets no OSD be updated before all PGs are clean'
  cure: 'Let Ceph repair the inconsistent PGs that ceph health detail names: ceph pg repair ID. The update then goes on by itself. If errors come back on one OSD, replace its disk.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'invalid OSD ID: {id}'
  in: [rook-ceph-purge-osd]
  lasts: true
  means: 'the Job that removes OSDs got {id} instead of a number'
  cure: 'Replace <OSD-IDs> in osd-purge.yaml by the numbers of the OSDs, for example 3 or 3,5 without osd. and without blanks. Delete the old Job before you create it again.'
  run: ['kubectl -n {ns} delete job rook-ceph-purge-osd']
  seen: 'invalid OSD ID: <OSD-IDs>. strconv.Atoi: parsing "<OSD-IDs>": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/osd-purge.yaml
- says: 'failed to get osd status for osd {id}'
  lasts: true
  means: 'Ceph has no osd.{id} any more, so there is nothing left to remove'
  cure: 'See with ceph osd tree whether the number is right. If osd.{id} is gone there, but its Deployment still stands, delete the Deployment rook-ceph-osd-{id}.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} get deploy rook-ceph-osd-{id}']
  seen: 'failed to get osd status for osd 7: not found osd.7 in OSDDump'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/remove.go
- says: 'failed to read ceph secret file from'
  lasts: true
  means: 'the Job was made from an example of an older release, and does not mount the Secret rook-ceph-mon as this image of Rook expects it'
  cure: 'Take osd-purge.yaml from the release of Rook that runs, enter the OSDs there, and create the Job anew.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o wide']
  seen: 'failed to read ceph secret file from "/var/lib/rook-ceph-mon/secret.keyring": open /var/lib/rook-ceph-mon/secret.keyring: no such file or directory'
  source: https://github.com/rook/rook/blob/release-1.20/cmd/rook/ceph/osd.go
- says: 'failed to parse "{net}" network selector "{selector}"'
  lasts: true
  means: '{selector} under spec.network.selectors of the CephCluster does not name a NetworkAttachmentDefinition'
  cure: 'Write NAMESPACE/NAME of the NetworkAttachmentDefinition, for example rook-ceph/public-net, in small letters and without blanks.'
  run: ['kubectl get network-attachment-definitions -A']
  seen: 'ceph public network selector provided for multus is invalid: failed to parse "public" network selector "rook-ceph/public_net": parsePodNetworkObjectText'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/network-providers.md
- says: 'failed to set property "{property}" to pool "{pool}" to "{value}"'
  lasts: true
  means: 'spec.parameters of the pool sets {property} to {value}, and Ceph does not take that'
  cure: 'Correct spec.parameters of the pool. It takes the names that ceph osd pool set knows, such as pg_num, compression_mode or target_size_ratio, each with its value in quotes.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool get {pool} all']
  seen: 'failed to set property "compresion_mode" to pool "replicapool" to "aggressive". failed to set pool property "compresion_mode" on pool "replicapool". : exit status 22'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/pool.go
- says: 'Invalid interval ({interval})'
  lasts: true
  means: 'the schedule for mirror snapshots says {interval}, and Ceph takes only whole numbers of minutes, hours or days'
  cure: 'Write the interval as 30m, 12h or 1d under spec.mirroring.snapshotSchedules of the pool.'
  seen: 'failed to enable snapshot scheduling for pool "mirroredpool": Error EINVAL: Invalid interval (1w)'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- says: 'Invalid start time {time}:'
  lasts: true
  means: 'the schedule for snapshots begins at {time}, and Ceph cannot read that as a time of day'
  cure: 'Write startTime in ISO 8601 with its offset, for example 14:00:00-05:00, in quotes.'
  seen: 'failed to enable snapshot scheduling for pool "mirroredpool": Error EINVAL: Invalid start time 2pm: Invalid isoformat string'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- says: 'failed to create key "{key}" for user "{user}"{...}KeyExists'
  lasts: true
  means: 'another user of the object store already has the access key {key}'
  cure: 'Put another access key into the Secret that spec.keys of the CephObjectStoreUser names, or take this key from the other user first. Each access key can belong to one user only.'
  run: ['kubectl -n {ns} get cephobjectstoreuser -o yaml']
  seen: 'failed to reconcile keys for user "app": failed to create key "APPKEY1" for user "app": KeyExists tx0000 my-store'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/object-storage.md
- says: 'failed to generate UserKeySpec for "{user}"'
  lasts: true
  means: 'a Secret or a key in it, which spec.keys of the CephObjectStoreUser names for its credentials, is missing'
  cure: 'Create the Secret in the namespace of the CephObjectStoreUser with both the access key and the secret key, under the names that accessKeyRef and secretKeyRef give.'
  run: ['kubectl -n {object_ns} get cephobjectstoreuser {user} -o jsonpath="{.spec.keys}"']
  seen: 'failed to generate UserKeySpec for "app": failed to get secret "rook-ceph/app-keys": Secret "app-keys" not found'
  source: https://github.com/rook/rook/pull/16038
- says: 'ROOK_CEPH_MON_HOST is not set or is empty string'
  means: 'the Secret rook-ceph-config does not name any mon'
  cure: 'Restart the operator; it writes the addresses of the mons there once they have quorum. For an external cluster import its mons again first.'
  run: ['kubectl -n {ns} get secret rook-ceph-config -o jsonpath="{.data.mon_host}"', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'rookcmd: ROOK_CEPH_MON_HOST is not set or is empty string'
  source: https://github.com/rook/rook/blob/release-1.20/cmd/rook/ceph/config.go
- says: 'rook operator namespace is not provided. expose it via downward API'
  lasts: true
  means: 'the Deployment of the operator lacks the variable POD_NAMESPACE, as it was written by hand or shortened'
  cure: 'Take the Deployment from operator.yaml of your release, or install the chart rook-ceph; both set POD_NAMESPACE and POD_NAME from the pod itself.'
  seen: 'rookcmd: rook operator namespace is not provided. expose it via downward API in the rook operator manifest file using environment variable "POD_NAMESPACE"'
  source: https://github.com/rook/rook/blob/release-1.20/cmd/rook/ceph/operator.go
- says: 'lookup rook-ceph-rgw-{store} on {server}: no such host'
  if: ['Deployment/rook-ceph-operator spec.template.spec.hostNetwork', 'Deployment/rook-ceph-operator spec.template.spec.dnsPolicy = ClusterFirst']
  lasts: true
  means: 'the operator runs on the host network and asks the DNS of the node, which does not know the Services of the cluster'
  cure: 'Set dnsPolicy of the Deployment rook-ceph-operator to ClusterFirstWithHostNet; the chart does that since Rook 1.16.6. Or take hostNetwork away from the operator, if it need not reach a Ceph outside.'
  run: ['kubectl -n {operator_ns} patch deploy rook-ceph-operator -p ''{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirstWithHostNet"}}}}''']
  seen: 'failed to create object store deployments: Get "http://rook-ceph-rgw-my-store.rook-ceph.svc:80/admin/user?format=json": dial tcp: lookup rook-ceph-rgw-my-store.rook-ceph.svc on 8.8.8.8:53: no such host'
  source: https://github.com/rook/rook/issues/14954
- says: 'radosgw-admin {what} get failed with code 0'
  releases: 'rook <1.12.9'
  if: ['CephCluster spec.network.provider = multus']
  lasts: true
  means: 'with Multus this release of Rook runs radosgw-admin in a pod, loses its exit code there, and takes what does not exist yet for a failure'
  cure: 'Update Rook to 1.12.9 or newer; realms, zone groups and zones are then made by themselves.'
  seen: 'failed to create ceph realm: radosgw-admin realm get failed with code 0: command terminated with exit code 2'
  source: https://github.com/rook/rook/issues/12833
- says: '"rook-ceph-tools" is invalid{...}image: Required value'
  releases: 'rook =1.18.3'
  lasts: true
  means: 'the chart rook-ceph-cluster 1.18.3 leaves the image of the toolbox empty'
  cure: 'Update to 1.18.4 or newer, or give toolbox.image in your values, for example quay.io/ceph/ceph:v19.2.3.'
  seen: 'UPGRADE FAILED: cannot patch "rook-ceph-tools" with kind Deployment: Deployment.apps "rook-ceph-tools" is invalid: spec.template.spec.containers[0].image: Required value'
  source: https://github.com/rook/rook/blob/v1.18.4/deploy/charts/rook-ceph-cluster/templates/deployment.yaml
- says: 'ignoring invalid monitor {mon}'
  lasts: true
  means: 'the entry {mon} in the list of mons is not written as name=address:port, and Rook leaves it out'
  cure: 'Correct the key data in the ConfigMap rook-ceph-mon-endpoints: a=10.96.1.2:6789,b=10.96.1.3:6789 with a comma between two mons and neither blanks nor line breaks.'
  run: ['kubectl -n {ns} get cm rook-ceph-mon-endpoints -o jsonpath="{.data.data}"']
  seen: 'ignoring invalid monitor 10.96.1.2:6789'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/cluster_info.go
- says: 'failed to create "client.crash" ceph keyring'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: 'Rook wants to make a key for the crash collector in the external Ceph cluster, and its user may not create keys there'
  cure: 'Set spec.crashCollector.disable of the CephCluster to true; an external cluster collects its crashes itself.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"crashCollector":{"disable":true}}}''']
  fix: ['CephCluster spec.crashCollector.disable = true']
  seen: 'failed to configure external ceph cluster: failed to create crash collector kubernetes secret: failed to create "client.crash" ceph keyring: failed get-or-create-key client.crash: exit status 13'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/external/cluster-external.yaml
- says: 'failed to find valid VolumeSource for PVC "{pvc}"'
  lasts: true
  means: 'an OSD lies on the claim {pvc}, and no entry of spec.storage.storageClassDeviceSets covers that claim any more'
  cure: 'Put the device set back into the CephCluster under its old name and with its old count; Rook then cares for the OSD again. If the OSD shall go, purge it first, as the guide for OSD management says, and shorten the device sets afterwards.'
  run: ['kubectl -n {ns} get pvc {pvc} --show-labels']
  seen: 'failed to update OSD 3. failed to generate config for OSD 3 on PVC "set1-data-0q9fjw": failed to find valid VolumeSource for PVC "set1-data-0q9fjw"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'osd {id} is not assigned to a node, cannot detect topology affinity'
  means: 'the pod of osd.{id} waits for a node, so Rook cannot see in which zone it belongs'
  cure: 'See in the events of the pod what it lacks, mostly a volume that only another zone can reach, or free memory. Rook fills the zone in at its next turn.'
  run: ['kubectl -n {ns} describe pod -l ceph-osd-id={id}']
  seen: 'failed to get topology affinity for osd 3. osd 3 is not assigned to a node, cannot detect topology affinity'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'node selector not found on deployment for osd with pvc "{pvc}"'
  means: 'neither an OSD nor a pod that prepares one runs on the claim {pvc}, so Rook does not know its node'
  cure: 'Restart the operator; it runs the Job rook-ceph-osd-prepare for this claim again. If that pod stays pending, its events tell why.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator', 'kubectl -n {ns} get pod -l ceph.rook.io/pvc={pvc}']
  seen: 'failed to get crushHostname of non-portable PVC "set1-data-0q9fjw": node selector not found on deployment for osd with pvc "set1-data-0q9fjw"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'failed to wipefs on "{device}"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters']
  lasts: true
  means: '{device} carries an OSD of another Ceph cluster and shall be wiped, but something on the node still holds it'
  cure: 'Be sure first that nobody needs the data of that other cluster. Then see on the node with lsblk what lies on {device}, and unmount it, deactivate its volume group, or close its encryption. The next Job rook-ceph-osd-prepare goes on by itself.'
  seen: 'failed to wipe devices from other clusters: failed to wipefs on "/dev/sdb": wipefs: error: /dev/sdb: probing initialization failed: Device or resource busy'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'spec.events[{index}]: Unsupported value'
  lasts: true
  means: 'the CephBucketNotification asks for an event that Rook does not know'
  cure: 'Write events in full, with the ending: s3:ObjectCreated:* and s3:ObjectRemoved:*, or one of the others that the message lists.'
  seen: 'The CephBucketNotification "uploads" is invalid: spec.events[0]: Unsupported value: "s3:ObjectCreated": supported values: "s3:ObjectCreated:*", "s3:ObjectCreated:Put"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-notifications.md
- says: 'invalid configuration: pool name is required'
  lasts: true
  means: 'the CephNVMeOFGateway does not say in which pool it keeps its state'
  cure: 'Write the name of a replicated CephBlockPool to spec.pool of the CephNVMeOFGateway.'
  seen: 'failed to reconcile CephNVMeOFGateway "rook-ceph/gw". invalid configuration: pool name is required'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Block-Storage-RBD/nvme-of.md
- says: 'spec.mirroring.mode: Unsupported value'
  lasts: true
  means: 'the CephBlockPool asks for a kind of mirroring that Rook does not know'
  cure: 'Set spec.mirroring.mode to image, where each volume is mirrored as asked for, or to pool, where all volumes with journaling are. Volume replication with snapshots needs image.'
  seen: 'The CephBlockPool "replicapool" is invalid: spec.mirroring.mode: Unsupported value: "snapshot": supported values: "pool", "image", "init-only"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- says: 'failed to put secret "{key}" in kms'
  lasts: true
  means: 'Vault did not take the key of a new encrypted OSD, mostly since the token expired or its policy does not let it write'
  cure: 'See with vault token lookup whether the token in the Secret that spec.security.kms.tokenSecretName names still lives; if not, put a new one there. Its policy needs create, read, update, delete and list on VAULT_BACKEND_PATH/*. The OSD is then prepared at the next turn.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath="{.spec.security.kms}"']
  seen: 'failed to store secret. failed to put secret "rook-ceph-osd-encryption-key-set1-data-0abc" in kms: Error making API request.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/key-management-system.md
- says: 'failed to get secret "{key}" in kms'
  lasts: true
  means: 'before Rook stores the key of a new encrypted OSD it looks whether Vault has one already, and Vault does not let it look'
  cure: 'Renew the token in the Secret that spec.security.kms.tokenSecretName names, if vault token lookup calls it expired, and let its policy read, list and write VAULT_BACKEND_PATH/*. If the message speaks of a connection, make VAULT_ADDR reachable from the operator.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath="{.spec.security.kms}"']
  seen: 'failed to store secret. failed to get secret "rook-ceph-osd-encryption-key-set1-data-0abc" in kms: Error making API request.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kms.go
- says: 'failed to get secret from vault'
  lasts: true
  means: 'Vault does not hand out the key of an encrypted OSD, so its disk cannot be opened'
  cure: 'Renew the token in the Secret that spec.security.kms.tokenSecretName names, and let its policy read VAULT_BACKEND_PATH/*. If the key itself is missing in Vault, restore it from a backup of Vault: without it the data of this OSD is lost, so neither wipe the disk nor make a new key.'
  run: ['# if the token has expired, with a new one in a file: kubectl -n {ns} create secret generic <tokenSecretName> --from-file=token=<file> --dry-run=client -o yaml | kubectl apply -f -', 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath="{.spec.security.kms}"']
  seen: 'failed to retrieve key encryption key from "vault" kms: failed to get secret from vault: Error making API request.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kms.go
- says: 'failed to setup azure client cert authentication'
  lasts: true
  means: 'Rook cannot sign in to the Azure Key Vault, as the Secret with the client certificate is missing or does not hold it as expected'
  cure: 'Create the Secret that AZURE_CERT_SECRET_NAME in spec.security.kms.connectionDetails names, in the namespace {ns}, with the certificate and its private key in one file under the key CLIENT_CERT.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath="{.spec.security.kms}"']
  seen: 'failed to init azure key vault: failed to setup azure client cert authentication: failed to fetch tls k8s secret "azure-client-cert": secrets "azure-client-cert" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/azure.go
- says: 'node types must not overlap: node type "{type}" has overlap with node type "{other}"'
  lasts: true
  means: 'the configuration of the Multus validation test puts one node into both types {type} and {other}'
  cure: 'Change placement.nodeSelector or the tolerations under nodeTypes in the configuration of the test, so that each node fits one type only.'
  run: ['kubectl get nodes --show-labels']
  seen: 'node types must not overlap: node type "osd" has overlap with node type "worker"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/multus/resources.go
- says: 'image pull daemonset for node type "{type}" expects zero scheduled pods'
  lasts: true
  means: 'no node fits the type {type} in the configuration of the Multus validation test'
  cure: 'Correct placement.nodeSelector of this type, or add tolerations for the taints of its nodes; or remove the type.'
  run: ['kubectl get nodes --show-labels']
  seen: 'expected number of image pull pods not yet ready: image pull daemonset for node type "osd" expects zero scheduled pods'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/multus/resources.go
- says: 'could not find {osd} with {...}fsid'
  in: [rook-ceph-osd]
  if: ['Object metadata.labels.ceph\.rook\.io/pvc']
  releases: 'rook >=1.6.0, rook <1.6.8'
  lasts: true
  means: 'these releases of Rook do not mount /dev of the node into OSDs on claims, and one that lies on a logical volume does not find it then'
  cure: 'Update Rook to 1.6.8 or later. The disk is whole: wipe and replace nothing. Until then scale the operator to 0, and give the Deployment of the OSD the hostPath volume /dev, mounted at /dev in all its containers.'
  run: ['kubectl -n {ns} get deployment -l app=rook-ceph-osd -o wide']
  seen: 'RuntimeError: could not find osd.0 with osd_fsid 1ea4333d-f1c4-4e2f-8c25-7461efaaa4b0'
  source: https://github.com/rook/rook/issues/8264
# Settings that old releases refuse
- says: 'refuse to run the pod with {has}mb of ram, provide at least {min}mb'
  lasts: true
  means: 'the CephCluster asks for memory and sets no limit of at least {min} MB, and this release of Rook then makes none of these pods'
  cure: 'Set the memory limit (resources, limits, memory) of this daemon in spec.resources of the CephCluster to {min}Mi or more, or take its memory request out. Without a limit the operator counts 0. It then goes on by itself.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'failed to start the mons. refuse to run the pod with 0mb of ram, provide at least 1024mb.'
  source: https://github.com/rook/rook/issues/3564
- says: 'Cannot create multiple filesystems'
  lasts: true
  means: 'it is the second CephFilesystem, and this release of Rook makes only one unless it is told otherwise'
  cure: 'Set ROOK_ALLOW_MULTIPLE_FILESYSTEMS to true in the Deployment of the operator: Ceph before Pacific calls several filesystems experimental. Or use the filesystem that is there, and delete the CephFilesystem that was never made.'
  run: ['kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_ALLOW_MULTIPLE_FILESYSTEMS=true']
  seen: 'failed to create file system projects: Cannot create multiple filesystems. Enable ROOK_ALLOW_MULTIPLE_FILESYSTEMS env variable to create more than one'
  source: https://github.com/rook/rook/issues/2902
- says: 'partition and ceph version is too old, you need at least ceph "{release}'
  lasts: true
  means: 'Rook makes OSDs on partitions only with Ceph {release} or later, and the image of this cluster is older'
  cure: 'Set spec.cephVersion.image of the CephCluster to a release of Ceph from {release} on: the operator updates all daemons and then uses the partitions. Or give it whole disks.'
  run: ['# with a release that this Rook supports: kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''']
  seen: 'skipping device "nvme0n1p3" because it is a partition and ceph version is too old, you need at least ceph "14.2.8-0 nautilus"'
  source: https://github.com/rook/rook/issues/4963
- says: 'The plain HTTP request was sent to HTTPS port'
  lasts: true
  means: 'Rook speaks plain HTTP with the gateway, and its port answers HTTPS only'
  cure: 'Tell Rook that the port is one of HTTPS: in the CephObjectStore set gateway.securePort to it in place of gateway.port, and gateway.sslCertificateRef to a Secret with the certificate (cert) of the gateway or of its CA. Buckets and users are then made by themselves.'
  run: ['kubectl -n {ns} edit cephobjectstore {object}']
  seen: 'failed to unmarshal radosgw http response. <html><head><title>400 The plain HTTP request was sent to HTTPS port</title></head>'
  source: https://github.com/rook/rook/issues/16550
- says: 'Host network is not allowed to be used'
  lasts: true
  means: 'the SecurityContextConstraints that Rook has on OpenShift forbid the host network, which the CephCluster asks for'
  cure: 'Set allowHostNetwork and allowHostPorts to true in the SecurityContextConstraints rook-ceph, which the Helm chart writes with useOperatorHostNetwork: true. The pods then appear by themselves.'
  run: ['kubectl patch securitycontextconstraints rook-ceph --type merge -p ''{"allowHostNetwork":true,"allowHostPorts":true}''']
  seen: 'pods "rook-ceph-mgr-a-" is forbidden: unable to validate against any security context constraint: [provider "rook-ceph": .spec.securityContext.hostNetwork: Invalid value: true: Host network is not allowed to be used]'
  source: https://github.com/rook/rook/issues/15981

- says: 'http://{host}:443/'
  lasts: true
  means: 'Rook speaks plain HTTP with port 443 of the object store, which expects HTTPS'
  cure: 'In the CephObjectStore name the port as gateway.securePort: 443 in place of gateway.port, and give gateway.sslCertificateRef a Secret with the certificate of its CA. Rook speaks HTTPS only with the port in securePort; hosting.advertiseEndpoint.useTls alone is not enough.'
  run: ['kubectl -n {ns} get cephobjectstore -o yaml']
  seen: 'failed to get user "app": Get "http://s3.example.com:443/admin/user?format=json&uid=app": EOF'
  source: https://github.com/rook/rook/issues/17454
- says: 'found failure domains that have different weights'
  lasts: true
  means: 'the two data zones of the stretch cluster have different amounts of disk space, and stretch mode starts only when they are equal'
  cure: 'Compare the weights of the zones with "ceph osd tree", and bring back missing OSDs or add disks to the smaller zone. With Rook 1.20 and Ceph 20.2.2 or later a difference of up to 10 percent is accepted. The operator then turns on stretch mode by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'op-mon: found failure domains that have different weights (4096 vs 2048)'
  source: https://github.com/rook/rook/issues/17206
- says: 'failed to check if account exists{...}AccessDenied'
  lasts: true
  releases: 'rook >=1.20'
  means: 'the user rgw-admin-ops-user was made by Rook before 1.20, and has no right to manage accounts'
  cure: 'Give the user the missing right once with radosgw-admin, as below; its keys stay. The account is then made by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin caps add --uid=rgw-admin-ops-user --caps="accounts=*"']
  seen: 'failed to reconcile CephObjectStoreAccount "rook-ceph/team". failed to check if account exists: AccessDenied tx00000 my-store'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/admin.go
- says: 'lsblk: {device}: not a block device'
  in: ['activate']
  lasts: true
  releases: 'rook >=1.14.0, rook <1.14.8'
  means: 'the disk of this OSD got another name when the node restarted, and this release of Rook gives up when the old name {device} is gone'
  cure: 'Delete the Deployment of this OSD and restart the operator: it makes the Deployment anew with the present name of the disk. Rook 1.14.8 and later find the disk by its content. The data is whole: purge and wipe nothing.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'stderr: lsblk: /dev/sdb: not a block device'
  source: https://github.com/rook/rook/issues/13564
- says: 'insufficient standby MDS daemons available'
  means: 'a filesystem wants a spare MDS and has none: its pod does not run, or activeStandby is false and Rook before 1.19.5 lets Ceph wait for one all the same'
  cure: 'See why the pod of the second MDS does not run. If activeStandby: false of the CephFilesystem is meant, upgrade Rook to 1.19.5 or later, or set standby_count_wanted of the filesystem to 0. The files can be reached all the time.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mds -o wide', '# if no spare MDS is wanted: kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs set <filesystem> standby_count_wanted 0']
  seen: 'HEALTH_WARN insufficient standby MDS daemons available'
  source: https://github.com/rook/rook/issues/17372
- says: 'error opening pool ''.nvmeof'''
  means: 'the NVMe-oF gateway keeps its state in the pool .nvmeof, and that pool does not exist yet'
  cure: 'Create a CephBlockPool with spec.name: .nvmeof, and wait until it is Ready. The gateway then starts by itself.'
  run: ['kubectl -n {ns} get cephblockpool']
  seen: 'rados.ObjectNotFound: [errno 2] RADOS object not found (error opening pool ''.nvmeof'')'
  source: https://github.com/red-hat-storage/ocs-operator/pull/4134
- says: '.spec.security.cephx.{field}: field not declared in schema'
  lasts: true
  means: 'the CustomResourceDefinitions of Rook in this cluster are older than the chart, and do not know {field} yet'
  cure: 'Upgrade the chart rook-ceph first and let it bring its CRDs (crds.enabled: true), or apply crds.yaml of the new release. Then sync the chart rook-ceph-cluster again.'
  run: ['kubectl get crd cephclusters.ceph.rook.io -o yaml | grep -n keyType']
  seen: 'error building typed value from config resource: .spec.security.cephx.csi.keyType: field not declared in schema'
  source: https://github.com/mmalyska/home-ops/pull/5145
- says: 'cephx server {entity}: unexpected key: req.key='
  lasts: true
  means: '{entity} shows a key that the mons do not know, mostly the one from before a rotation'
  cure: 'Restart the pod of this client; a toolbox keeps the old key until then. If that does not help, compare the Secret it uses with "ceph auth get-key", asked in a mon pod, and correct the Secret. For client.admin these are rook-ceph-mon and rook-ceph-admin-keyring.'
  run: ['kubectl -n {ns} get cephcluster -o jsonpath=''{.items[*].status.cephx}''']
  seen: 'cephx server client.admin:  unexpected key: req.key=8d1f1c2b7e0a55aa expected_key=1f2e3d4c5b6a7988'
  source: https://github.com/rook/rook/issues/18240
- says: 'sharedPool does not exist: pool {pool} for placement {placement}'
  means: 'the object store shall keep the index of a placement in the pool {pool}, which Ceph does not have'
  cure: 'Create a CephBlockPool {pool}, or correct metadataPoolName of this placement in spec.sharedPools.poolPlacements. The object store then goes on by itself.'
  run: ['kubectl -n {ns} get cephblockpool']
  seen: 'failed to configure object store: sharedPool does not exist: pool fast-meta for placement fast'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'invalid placement StorageClass "{class}": name must be unique'
  lasts: true
  means: 'a placement of the object store lists the storage class {class} twice'
  cure: 'Give each entry of storageClasses in spec.sharedPools.poolPlacements a name of its own.'
  seen: 'invalidObjStorePoolConfig: invalid placement fast: invalid placement StorageClass "COLD": name must be unique'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/shared_pools.go
- says: 'failed to delete account "{account}", manual cleanup may be required'
  lasts: true
  means: 'the account {account} still has users or buckets, and Ceph deletes only empty accounts'
  cure: 'Save what is still needed, then delete the users and buckets of the account. Only if all of it may go, set the annotation rook.io/force-deletion: "true" on the CephObjectStoreAccount: this deletes the account with all its buckets and objects.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user list --account-id={account}']
  seen: 'failed to delete account "RGW12345678901234567", manual cleanup may be required if the account contains S3 resources: BucketNotEmpty'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/account/controller.go
- says: 'deployment for the last migrated OSD with ID - {id} is not found'
  lasts: true
  means: 'osd.{id} was taken apart for its migration and has not come back, and until then Rook migrates no other OSD'
  cure: 'See in the log of the prepare job of its node or claim why the disk was not set up again, and mend that. Its data is on the other OSDs meanwhile, so remove none of them. Rook goes on once osd.{id} runs.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare --tail=100', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'op-osd: deployment for the last migrated OSD with ID - 3 is not found.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/migrate.go
- says: 'failed to parse value "{value}" for "ROOK_ENFORCE_HOST_NETWORK"'
  lasts: true
  means: 'ROOK_ENFORCE_HOST_NETWORK is "{value}", which is neither true nor false, so the pods stay on the pod network'
  cure: 'Set ROOK_ENFORCE_HOST_NETWORK in the ConfigMap rook-ceph-operator-config to "true" or "false" (enforceHostNetwork in the chart rook-ceph), and restart the operator.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'failed to parse value "yes" for "ROOK_ENFORCE_HOST_NETWORK". assuming false value'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'RGW REST API failed {method}, connection error (url={scheme}://{host}:{port}/{...}Name or service not known'
  means: 'the dashboard calls the gateway by the name {host}, mostly that of its node, and the DNS of the cluster does not know this name'
  cure: 'Let the DNS of the cluster answer for {host}, for example with a hosts entry in the ConfigMap coredns. Only the object pages of the dashboard need this; buckets work without it.'
  run: ['kubectl -n kube-system get configmap coredns -o yaml']
  seen: '[dashboard ERROR rest_client] RGW REST API failed GET, connection error (url=https://node05:443/admin/metadata/user?myself): [errno: -2] Name or service not known'
  source: https://github.com/rook/rook/issues/15336
- says: 'rbd: map failed: (12) Cannot allocate memory'
  if: ['CephCluster spec.security.cephx.csi.keyType = aes256k']
  lasts: true
  means: 'the keys of CSI are of the type aes256k, as spec.security.cephx.csi.keyType says, and the kernel of this node cannot use them'
  cure: 'Set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher. Go back to aes256k once all nodes have kernel 7.0 or later. Volumes that are mounted go on.'
  run: ['kubectl get nodes -o wide']
  seen: 'rbd: sysfs write failed rbd: map failed: (12) Cannot allocate memory'
  source: https://github.com/ceph/ceph-csi/pull/6487
- says: 'didn''t have free ports for the requested pod ports'
  if: ['Object metadata.labels.app = rook-ceph-exporter']
  lasts: true
  means: 'the exporter uses the network of the host, and another program of this node already has its port, by default 9926'
  cure: 'Set spec.monitoring.exporter.port of the CephCluster to a free port (Rook 1.19.3 or later), or spec.monitoring.exporter.hostNetwork to false. Only metrics are missing until then.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-exporter -o wide']
  seen: '0/3 nodes are available: 1 node(s) didn''t have free ports for the requested pod ports'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- says: 'radosnamespace.(*ReconcileCephBlockPoolRadosNamespace)'
  releases: 'rook >=1.17.0, rook <1.18.7'
  means: 'this release of Rook crashes over a rados namespace whose pool was only just made, and then does not try again'
  cure: 'Restart the operator: the pool has its status by now, so the rados namespace is made. Rook 1.17.9 and 1.18.7 no longer have this fault.'
  run: ['kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', 'kubectl -n {ns} get cephblockpoolradosnamespace']
  seen: 'github.com/rook/rook/pkg/operator/ceph/pool/radosnamespace.(*ReconcileCephBlockPoolRadosNamespace).reconcile(0xc000a1e280)'
  source: https://github.com/rook/rook/commit/ec242d5ee
- says: 'Module ''rook'' has failed{...}pv_name'
  lasts: true
  means: 'someone gave Ceph an OSD specification with "ceph orch", which the mgr module rook cannot carry out'
  cure: 'Manage OSDs only with spec.storage of the CephCluster. Turn the module off: name: rook with enabled: false in spec.mgr.modules. Only some pages of the dashboard need it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph orch ls']
  seen: 'MGR_MODULE_ERROR: Module ''rook'' has failed: (''pv_name'',)'
  source: https://github.com/rook/rook/issues/13600
- says: 'mgr modules have recently crashed'
  if: ['Ceph mgrmap.modules has rook']
  lasts: true
  releases: 'ceph >=20.2.2, ceph <20.2.5'
  means: 'the mgr module rook of Ceph 20.2.2 to 20.2.4 crashes again and again'
  cure: 'Upgrade Rook to 1.20.6 or 1.19.10, which turn this module off, or set name: rook with enabled: false in spec.mgr.modules of the CephCluster. Then archive the reports, which clears the warning.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all']
  seen: 'RECENT_MGR_MODULE_CRASH: 6071 mgr modules have recently crashed'
  source: https://github.com/joryirving/home-ops/pull/9311
- says: 'previously migrated OSD is not recreated yet, deferring migration'
  lasts: true
  means: 'the OSD that was migrated last has not come back, and until then Rook migrates no other one'
  cure: 'See in the log of the prepare jobs why its disk was not set up again, and mend that. Its data is on the other OSDs meanwhile, so remove none of them. Rook then goes on by itself.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare --tail=100', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'op-osd: previously migrated OSD is not recreated yet, deferring migration of the next OSD'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/osd/osd.go
- says: 'OSD {id} and OSD {other} on host "{host}" report the same physical device(s) "{device}"'
  lasts: true
  means: 'osd.{id} and osd.{other} share the disk {device}, and Rook replaces only an OSD that has a disk of its own'
  cure: 'Remove the annotation osd.rook.io/replace. Remove all OSDs of this disk one after the other instead, as the guide for OSD management says, and wait each time until all placement groups are active+clean. Then change the disk.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} annotate deployment rook-ceph-osd-{id} osd.rook.io/replace-']
  seen: 'OSD 3 and OSD 4 on host "node1" report the same physical device(s) "sdb"; replacement requires an OSD that owns its whole data device (osdsPerDevice > 1 is not supported)'
  source: https://github.com/rook/rook/blob/master/design/ceph/osd-replacement.md
- says: 'OSD {id} is PVC-backed{...}replacement supports host-based OSDs only'
  lasts: true
  means: 'osd.{id} lies on a PersistentVolumeClaim, and the annotation osd.rook.io/replace works only for OSDs on disks of a node'
  cure: 'Remove the annotation. Remove the OSD as the guide for OSDs on a PVC says; Rook then makes a new claim and a new OSD. Wait until all placement groups are active+clean before you delete the old claim.'
  run: ['kubectl -n {ns} annotate deployment rook-ceph-osd-{id} osd.rook.io/replace-']
  seen: 'OSD 2 is PVC-backed (label "ceph.rook.io/pvc" present); replacement supports host-based OSDs only'
  source: https://github.com/rook/rook/blob/master/design/ceph/osd-replacement.md
- says: 'annotation "{key}" value "{value}" does not match the deployment''s OSD id (expected "{expected}")'
  lasts: true
  means: 'the annotation {key} names another OSD than the one whose Deployment has it, so Rook replaces none'
  cure: 'Make sure which OSD you mean. Then set the annotation on the Deployment of that OSD to the expected value, which ends with its own number.'
  run: ['kubectl -n {ns} get deployment -l app=rook-ceph-osd -o custom-columns=NAME:.metadata.name,REPLACE:.metadata.annotations.osd\.rook\.io/replace']
  seen: 'annotation "osd.rook.io/replace" value "yes-really-replace-osd-3" does not match the deployment''s OSD id (expected "yes-really-replace-osd-4")'
  source: https://github.com/rook/rook/blob/master/design/ceph/osd-replacement.md
- says: 'no blank device available yet, waiting for the disk(s) to be swapped'
  lasts: true
  means: 'an OSD was taken out for its replacement, and Rook finds no empty new disk on this node yet'
  cure: 'Put the new disk in. If it is there, see whether spec.storage selects it and whether it is really empty: Rook leaves a disk with partitions or an old filesystem alone. Clear it only when nobody needs its content.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare --tail=200 | grep "skipping device"']
  seen: 'cephosd: no blank device available yet, waiting for the disk(s) to be swapped to replace destroyed osd(s) [3]'
  source: https://github.com/rook/rook/blob/master/design/ceph/osd-replacement.md
- says: 'failed to provision replacement for destroyed osd.{id} on device "{device}"'
  lasts: true
  means: 'the new disk {device} could not be set up for osd.{id}, mostly because it is faulty itself'
  cure: 'Read the error that follows in this line, test the disk, and put in another one if it is faulty. Rook takes the good disk as a new OSD, perhaps with another number, and Ceph moves the data there by itself; nothing is lost.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-osd-prepare --tail=200', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'failed to provision replacement for destroyed osd.3 on device "/dev/sdb", skipping. the destroyed slot may not have survived the failure. exit status 1'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/ceph/osd/replace.go
- says: 'stripeUnit "{unit}" cannot be represented as a byte stripe'
  lasts: true
  means: 'erasureCoded.stripeUnit of the pool is "{unit}", which is no whole number of bytes'
  cure: 'Give erasureCoded.stripeUnit as a whole number of bytes, for example 4Ki or 16Ki.'
  seen: 'erasure-coded stripeUnit "100m" cannot be represented as a byte stripe for Ceph'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/ceph/client/erasure-code-profile.go
- says: 'skipping creation of OSDs on nodes [{...}]: placement settings do not match'
  lasts: true
  means: 'these nodes have a taint that spec.placement of the CephCluster does not tolerate, or lack a label it asks for, so Rook neither makes nor updates OSDs there'
  cure: 'Compare the taints and labels of the nodes with spec.placement.all and spec.placement.osd. Tolerate the taint there, or remove it: tools that upgrade the nodes set one and wait for HEALTH_OK to take it away. OSDs that run go on.'
  run: ['kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints[*].key', 'kubectl -n {ns} get cephcluster -o jsonpath=''{.items[*].spec.placement}''']
  seen: 'op-k8sutil: skipping creation of OSDs on nodes [node1 node2]: placement settings do not match'
  source: https://github.com/axeII/home-ops/issues/3866
- says: 'data PVC not available (possibly waiting for copy trigger)'
  weak: true
  releases: 'rook >=1.20'
  means: 'VolSync waits for a snapshot of the volume, and since Rook 1.20 the chart ceph-csi-drivers runs the RBD driver without its snapshot sidecar unless told otherwise'
  cure: 'Set drivers.rbd.snapshotPolicy: volumeSnapshot in the values of the chart ceph-csi-drivers and upgrade it. Then delete the VolumeSnapshots named volsync-*-src that have no status; VolSync makes them again.'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io -o custom-columns=NAME:.metadata.name,POLICY:.spec.snapshotPolicy', 'kubectl get volumesnapshots -A']
  seen: 'data PVC not available (possibly waiting for copy trigger)'
  source: https://github.com/bo0tzz/clusterfuck/pull/409
- says: 'Waiting for a snapshot {snapshot} to be created by the CSI driver'
  if: ['Driver/rook-ceph.rbd.csi.ceph.com no spec.snapshotPolicy', 'Object spec.volumeSnapshotClassName has block']
  lasts: true
  means: 'the Driver rook-ceph.rbd.csi.ceph.com has no snapshotPolicy, so it runs without its snapshot sidecar and no block volume gets a snapshot'
  cure: 'Set drivers.rbd.snapshotPolicy: volumeSnapshot in the values of the chart ceph-csi-drivers and upgrade it. Snapshots that still have no status after some minutes can be deleted and made again.'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io -o custom-columns=NAME:.metadata.name,POLICY:.spec.snapshotPolicy']
  seen: 'Waiting for a snapshot default/volsync-app-src to be created by the CSI driver.'
  source: https://github.com/mchestr/home-cluster/pull/5699
- says: 'Waiting for a snapshot {snapshot} to be created by the CSI driver'
  if: ['Driver/rook-ceph.rbd.csi.ceph.com spec.snapshotPolicy = none', 'Object spec.volumeSnapshotClassName has block']
  lasts: true
  means: 'the Driver rook-ceph.rbd.csi.ceph.com has no snapshotPolicy, so it runs without its snapshot sidecar and no block volume gets a snapshot'
  cure: 'Set drivers.rbd.snapshotPolicy: volumeSnapshot in the values of the chart ceph-csi-drivers and upgrade it. Snapshots that still have no status after some minutes can be deleted and made again.'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io -o custom-columns=NAME:.metadata.name,POLICY:.spec.snapshotPolicy']
  seen: 'Waiting for a snapshot default/volsync-app-src to be created by the CSI driver.'
  source: https://github.com/davealtena/homelab/pull/1621
- says: 'failed to get controller publish secret from k8s: failed to get secret "{secret}"'
  lasts: true
  releases: 'rook >=1.19'
  means: 'the CSI driver needs the Secret {secret} to detach a volume, and it does not exist, mostly as this external cluster was imported with Secrets of other names'
  cure: 'Make a Secret {secret} in the same namespace with userID and userKey of the provisioner Secret that the StorageClass names. Waiting volumes are then detached by themselves. Rook 1.19.8 and 1.20.2 name the right Secret in StorageClasses that are imported anew.'
  run: ['kubectl -n {ns} get secrets | grep csi', 'kubectl get storageclass -o yaml | grep secret-name', 'kubectl get volumeattachments']
  seen: 'rpc error: code = Unknown desc = failed to get controller publish secret from k8s: failed to get secret "rook-csi-rbd-provisioner" in namespace "rook-ceph" information: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/rook/rook/issues/16956
- says: 'rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  lasts: true
  releases: 'rook >=1.12, rook <1.15.4'
  means: 'Ceph has blocked the address of this node; after a taint out-of-service this release of Rook sometimes fences the wrong node'
  cure: 'See whether a NetworkFence names this node although it is not the one that failed. Restart the node, so that nothing old writes any more, then set spec.fenceState: Unfenced there. Upgrade to Rook 1.15.4 or 1.14.12, which fence no more, or set ROOK_WATCH_FOR_NODE_FAILURE to "false".'
  run: ['kubectl get networkfences.csiaddons.openshift.io -o yaml', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls']
  seen: 'rbd: sysfs write failed rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/rook/rook/issues/14832
- says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.MON_DISK_CRIT']
  lasts: true
  means: 'the disk below the data of a monitor is almost full, so Rook creates and changes nothing meanwhile'
  cure: 'Make room on the node of that monitor below dataDirHostPath (/var/lib/rook): old logs, crash reports and container images. Never delete files in the folder store.db. If store.db itself has grown to many GB, bring the PGs to active+clean first; it shrinks afterwards.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MON_DISK_CRIT":{"ERROR" "mons a are very low on available space"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.MON_DISK_CRIT']
  lasts: true
  means: 'the disk below the data of a monitor is almost full, and Rook starts no upgrade in that state'
  cure: 'Make room on the node of that monitor below dataDirHostPath (/var/lib/rook): old logs, crash reports and container images. Never delete files in the folder store.db. If store.db itself has grown to many GB, bring the PGs to active+clean first; it shrinks afterwards.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has metadata']
  lasts: true
  means: 'the metadata of a filesystem is damaged at one place, so Rook creates and changes nothing meanwhile'
  cure: 'See which directories are named, and copy their files elsewhere as far as they can be read. Then let Ceph repair them with a scrub. Do not reset the journal before there is a backup of it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MDS_DAMAGE":{"ERROR" "1 MDSs report damaged metadata"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has metadata']
  lasts: true
  means: 'the metadata of a filesystem is damaged at one place, and Rook starts no upgrade in that state'
  cure: 'See which directories are named, and copy their files elsewhere as far as they can be read. Then let Ceph repair them with a scrub. Do not reset the journal before there is a backup of it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.PG_RECOVERY_FULL']
  lasts: true
  means: 'Ceph cannot finish a recovery, as the OSDs that it needs are full, so Rook creates and changes nothing meanwhile'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. Take out no OSD meanwhile.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["PG_RECOVERY_FULL":{"ERROR" "Full OSDs blocking recovery: 3 pgs recovery_toofull"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.PG_RECOVERY_FULL']
  lasts: true
  means: 'Ceph cannot finish a recovery, as the OSDs that it needs are full, and Rook starts no upgrade in that state'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. Take out no OSD meanwhile.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.OSD_OUT_OF_ORDER_FULL']
  lasts: true
  means: 'the limits nearfull, backfillfull and full are not in ascending order, so Rook creates and changes nothing meanwhile'
  cure: 'Set spec.storage.nearFullRatio, backfillFullRatio and fullRatio of the CephCluster to rising values, for example 0.85, 0.90 and 0.95, and set the same with ceph osd set-nearfull-ratio, set-backfillfull-ratio and set-full-ratio.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd dump | grep ratio']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["OSD_OUT_OF_ORDER_FULL":{"ERROR" "full ratio(s) out of order"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.OSD_OUT_OF_ORDER_FULL']
  lasts: true
  means: 'the limits nearfull, backfillfull and full are not in ascending order, and Rook starts no upgrade in that state'
  cure: 'Set spec.storage.nearFullRatio, backfillFullRatio and fullRatio of the CephCluster to rising values, for example 0.85, 0.90 and 0.95, and set the same with ceph osd set-nearfull-ratio, set-backfillfull-ratio and set-full-ratio.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd dump | grep ratio']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.DAEMON_OLD_VERSION.severity = HEALTH_ERR']
  lasts: true
  means: 'daemons of more than two Ceph releases run side by side since an earlier upgrade, and Rook starts no upgrade in that state'
  cure: 'Let the upgrade that began earlier come to its end: see which daemons still run an old release, and repair or restart their pods. Set spec.skipUpgradeChecks to true until all are alike if nothing else is wrong, and take that back afterwards.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph versions']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'someone set the flag norecover, so the PGs never become clean, and no OSD is updated before they are'
  cure: 'Take the flag back with ceph osd unset norecover, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'someone set the flag nobackfill, so the PGs never become clean, and no OSD is updated before they are'
  cure: 'Take the flag back with ceph osd unset nobackfill, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norebalance']
  lasts: true
  means: 'someone set the flag norebalance, so the PGs never become clean, and no OSD is updated before they are'
  cure: 'Take the flag back with ceph osd unset norebalance, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norebalance']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'Ceph cannot place the missing copies, as the OSDs meant for them are too full, and no OSD is updated before all PGs are clean'
  cure: 'Add OSDs in that failure domain, or delete volumes, snapshots or buckets that nobody needs. Ceph then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'someone set the flag norecover, so the PGs never become clean, and Rook allows no next drain before they are'
  cure: 'Take the flag back with ceph osd unset norecover, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover']
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'someone set the flag nobackfill, so the PGs never become clean, and Rook allows no next drain before they are'
  cure: 'Take the flag back with ceph osd unset nobackfill, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill']
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norebalance']
  lasts: true
  means: 'someone set the flag norebalance, so the PGs never become clean, and Rook allows no next drain before they are'
  cure: 'Take the flag back with ceph osd unset norebalance, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norebalance']
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'Ceph cannot place the missing copies, as the OSDs meant for them are too full, and Rook allows no next drain before all PGs are clean'
  cure: 'Add OSDs in that failure domain, or delete volumes, snapshots or buckets that nobody needs. Ceph then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'someone set the flag norecover, so the PGs never become clean, and Rook allows no drain here before they are'
  cure: 'Take the flag back with ceph osd unset norecover, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover']
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'someone set the flag nobackfill, so the PGs never become clean, and Rook allows no drain here before they are'
  cure: 'Take the flag back with ceph osd unset nobackfill, and wait until all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill']
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'Ceph cannot place the missing copies, as the OSDs meant for them are too full, and Rook allows no drain here before all PGs are clean'
  cure: 'Add OSDs in that failure domain, or delete volumes, snapshots or buckets that nobody needs. Ceph then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: 'scrubbing found copies that differ, which do not count as clean, and Rook allows no next drain before all PGs are clean'
  cure: 'Let Ceph repair the inconsistent PGs that ceph health detail names: ceph pg repair ID. Rook then allows the drain by itself. If errors come back on one OSD, replace its disk.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: 'scrubbing found copies that differ, which do not count as clean, and Rook allows no drain here before all PGs are clean'
  cure: 'Let Ceph repair the inconsistent PGs that ceph health detail names: ceph pg repair ID. Rook then allows the drain by itself. If errors come back on one OSD, replace its disk.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSD_DOWN']
  means: 'an OSD is down, so its PGs lack a copy, and spec.upgradeOSDRequiresHealthyPGs lets no OSD be updated before'
  cure: 'Bring the OSD back that ceph health detail names: see the log of its pod and the state of its node. If its disk is broken, remove the OSD, and let Ceph copy the data.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} get pods -l app=rook-ceph-osd -o wide']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'is not ok-to-stop. will try updating it again later'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'Ceph cannot place missing copies, as the OSDs meant for them are too full, and the copies that are left may not stop'
  cure: 'Add OSDs in that failure domain, or delete volumes, snapshots or buckets that nobody needs. Ceph then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'failed to create replicated pool {pool}. {...}exit status 34'
  lasts: true
  means: 'with the pool {pool} each OSD would hold more placement groups than mon_max_pg_per_osd allows'
  cure: 'Delete pools that nobody needs, or add OSDs. If the OSDs have memory to spare, raise mon_max_pg_per_osd in spec.cephConfig.global of the CephCluster, for example to "500". The operator then makes the pool by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status']
  seen: 'failed to create pool "store.rgw.log": failed to create replicated pool store.rgw.log. : exit status 34'
  source: https://github.com/canonical/microceph/issues/393
- says: 'failed to create EC pool {pool}. {...}exit status 34'
  lasts: true
  means: 'with the pool {pool} each OSD would hold more placement groups than mon_max_pg_per_osd allows'
  cure: 'Delete pools that nobody needs, or add OSDs. If the OSDs have memory to spare, raise mon_max_pg_per_osd in spec.cephConfig.global of the CephCluster, for example to "500". The operator then makes the pool by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status']
  seen: 'failed to create pool "store.rgw.log": failed to create EC pool store.rgw.log. : exit status 34'
  source: https://github.com/canonical/microceph/issues/393
- says: 'failed to create replicated pool {pool}. {...}exit status 34'
  if: ['Ceph osdmap.num_in_osds < 3']
  lasts: true
  means: 'only {value} OSDs are in the cluster, and with the pool {pool} each would hold more placement groups than mon_max_pg_per_osd allows'
  cure: 'Bring the missing OSDs up and in first: see which OSD pods do not run, or why the prepare jobs made no more OSDs. The operator then makes the pool by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} get pods -l app=rook-ceph-osd-prepare']
  seen: 'failed to create pool "store.rgw.log": failed to create replicated pool store.rgw.log. : exit status 34'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/pool.go
- says: 'failed to resize subvolume group "{group}" in filesystem "{fs}"{...}exit status 22'
  lasts: true
  means: 'the new quota of the group {group} is smaller than the data that lies in it'
  cure: 'Set spec.quota of the CephFilesystemSubVolumeGroup above the bytes_used that the command shows, or delete volumes that nobody needs first. The data is not touched.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolumegroup info {fs} {group}']
  seen: 'failed to create subvolume group "csi" in filesystem "myfs": failed to resize subvolume group "csi" in filesystem "myfs". : exit status 22'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/operations/group.py
- says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: 'no MDS serves the filesystem {fs}, so no folder can be made in it'
  cure: 'Get the pods rook-ceph-mds-{fs} to run: see their events and logs. The group is then made by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mds', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status {fs}']
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/subvolumegroup.go
- says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph health.checks.FS_DEGRADED']
  means: 'the filesystem {fs} is still starting: one of its ranks has no active MDS'
  cure: 'See the state of the ranks. In replay, resolve or rejoin wait some minutes; if a rank is failed, get one more MDS pod to run. The group is then made by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status {fs}']
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/subvolumegroup.go
- says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph no mgrmap.available']
  means: 'no manager is active, and the groups of {fs} are made by a module of the manager'
  cure: 'Get a pod rook-ceph-mgr to run: see its events and the log of its last run. The group is then made by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr']
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/subvolumegroup.go
- says: 'failed to create subvolume group "{group}" in filesystem "{fs}"'
  if: ['Ceph health.checks.OSD_FULL']
  means: 'an OSD is full, so nothing can be written to the filesystem {fs}'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. The group is then made by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'failed to create or update ceph filesystem subvolume group "csi": failed to create subvolume group "csi" in filesystem "myfs". : exit status 110'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/subvolumegroup.go
- says: 'failed to enable mgr module "{module}"{...}exit status 2'
  lasts: true
  means: 'the module {module} is not in this Ceph release, or the manager cannot load it'
  cure: 'See the list of modules. If {module} is not there, take it out of spec.mgr.modules of the CephCluster. If it is there and cannot be loaded, use an official image quay.io/ceph/ceph, which has what it needs.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module ls']
  seen: 'failed to configure mgr module(s): failed to enable mgr module "zabbix" even after 5 retries: failed to enable mgr module "zabbix": exit status 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mgr.go
- says: 'failed to set set-require-min-compat-client to "{release}"'
  lasts: true
  means: 'the balancer mode needs clients of Ceph {release} or later, and older ones are connected'
  cure: 'See which releases the clients have; mostly they are old kernels that mount volumes. Update those nodes, or set balancerMode of the module balancer in spec.mgr.modules to upmap.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features']
  seen: 'failed to set minimum compatibility client: failed to set set-require-min-compat-client to "reef": exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mgr.go
- says: 'failed to disable mirroring for pool "{pool}"{...}exit status 16'
  lasts: true
  means: 'another cluster is still a mirror peer of the pool {pool}: its mirror daemon enters itself again'
  cure: 'Switch off mirroring of {pool} on the other cluster first, or stop its CephRBDMirror. Then remove the peers that are left here; the operator goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool info {pool}']
  seen: 'failed to disable mirroring for pool "replicapool". : exit status 16'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'failed to create client "{client}"{...}exit status 22'
  lasts: true
  means: 'Ceph does not understand the rights that spec.caps gives the user {client}'
  cure: 'Correct spec.caps of the CephClient: one line each for mon, mgr, osd and mds, for example osd: "profile rbd pool=replicapool". The operator then makes the user by itself.'
  run: ['kubectl -n {object_ns} get cephclient {client} -o jsonpath=''{.spec.caps}''']
  seen: 'failed to create or update client "app": failed to create client "app": failed get-or-create-key client.app: exit status 22'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/client/controller.go
- says: 'client "{client}" exists, failed to update client caps{...}exit status 22'
  lasts: true
  means: 'Ceph does not understand the new rights that spec.caps gives the user {client}; it keeps the old ones'
  cure: 'Correct spec.caps of the CephClient: one line each for mon, mgr, osd and mds, for example osd: "profile rbd pool=replicapool". The operator then makes the user by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.{client}']
  seen: 'failed to create or update client "app": client "app" exists, failed to update client caps: failed to update caps for "client.app": exit status 22'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/client/controller.go
- says: 'external rados namespace deletion is not supported'
  weak: true
  means: 'the rados namespace lies in an external cluster, where Rook deletes nothing'
  cure: 'Nothing is lost. If nobody needs its images any more, remove it on the external cluster with rbd namespace remove.'
  seen: 'external rados namespace deletion is not supported, delete it manually'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/radosnamespace/controller.go
- says: 'ceph zone "{zone}" not found'
  means: 'the zone {zone} does not exist in Ceph yet, so no gateway can serve it'
  cure: 'See why the CephObjectZone {zone} is not Ready; its event names the reason. If spec.zone.name of the CephObjectStore is misspelt, make the store again with the right name.'
  run: ['kubectl -n {ns} describe cephobjectzone {zone}']
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". ceph zone "zone-a" not found: exit status 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/controller.go
- says: 'failed to find zone for object-store "{store}"'
  lasts: true
  means: 'the CephObjectZone of the store {store} does not exist in Kubernetes; mostly it was deleted too early'
  cure: 'Create the CephObjectZone again with the name that stands in spec.zone.name of the CephObjectStore. What exists in Ceph is taken over, and nothing is overwritten. Always delete the store first, and then zone, zone group and realm.'
  run: ['kubectl -n {ns} get cephobjectstores,cephobjectzones,cephobjectzonegroups,cephobjectrealms']
  seen: 'failed to find zone for object-store "my-store": cephobjectzones.ceph.rook.io "a" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'failed to find zone group for object-store "{store}"'
  lasts: true
  means: 'the CephObjectZoneGroup of the store {store} does not exist in Kubernetes; mostly it was deleted too early'
  cure: 'Create the CephObjectZoneGroup again with the name that stands in spec.zoneGroup of the CephObjectZone. What exists in Ceph is taken over, and nothing is overwritten. Always delete the store first, and then zone, zone group and realm.'
  run: ['kubectl -n {ns} get cephobjectstores,cephobjectzones,cephobjectzonegroups,cephobjectrealms']
  seen: 'failed to find zone group for object-store "my-store": cephobjectzonegroups.ceph.rook.io "a" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'failed to find realm for object-store "{store}"'
  lasts: true
  means: 'the CephObjectRealm of the store {store} does not exist in Kubernetes; mostly it was deleted too early'
  cure: 'Create the CephObjectRealm again with the name that stands in spec.realm of the CephObjectZoneGroup. What exists in Ceph is taken over, and nothing is overwritten. Always delete the store first, and then zone, zone group and realm.'
  run: ['kubectl -n {ns} get cephobjectstores,cephobjectzones,cephobjectzonegroups,cephobjectrealms']
  seen: 'failed to find realm for object-store "my-store": cephobjectrealms.ceph.rook.io "a" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'no external IP found in the exported service "{service}"'
  lasts: true
  means: 'no controller takes care of exported services, so {service} has no address for other clusters'
  cure: 'Repair the multi-cluster service controller (Submariner with Globalnet): its pods must run, and the ServiceExport must have the condition Valid. Or switch off spec.network.multiClusterService if the mons need not be reached from other clusters.'
  run: ['kubectl -n {ns} get serviceexports -o yaml', 'kubectl -n submariner-operator get pods']
  seen: 'failed to export service "rook-ceph-mon-a": no external IP found in the exported service "rook-ceph-mon-a.rook-ceph.svc.clusterset.local"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/service.go
- says: 'no status conditions available in the exported service "{service}"'
  lasts: true
  means: 'no controller takes care of exported services, so {service} has no address for other clusters'
  cure: 'Repair the multi-cluster service controller (Submariner with Globalnet): its pods must run, and the ServiceExport must have the condition Valid. Or switch off spec.network.multiClusterService if the mons need not be reached from other clusters.'
  run: ['kubectl -n {ns} get serviceexports -o yaml', 'kubectl -n submariner-operator get pods']
  seen: 'failed to export service "rook-ceph-mon-a": no status conditions available in the exported service "rook-ceph-mon-a.rook-ceph.svc.clusterset.local"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/service.go
- says: 'no pods found with selector "rook-ceph-mgr"'
  if: ['CephCluster spec.network.provider = multus']
  means: 'with Multus the operator runs its rbd and radosgw-admin commands in the manager pod, and there is none'
  cure: 'Get a pod rook-ceph-mgr to run; the events of its Deployment say what is missing. Everything else then goes on by itself.'
  run: ['kubectl -n {ns} describe deploy -l app=rook-ceph-mgr']
  seen: 'failed to create object pools: failed to run radosgw-admin: no pods found with selector "rook-ceph-mgr"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/util/exec/exec_pod.go
- says: 'stretch mode failed to be enabled{...}exit status 22'
  lasts: true
  means: 'Ceph does not accept the places of mons and OSDs for a stretch cluster: it wants OSDs in exactly two zones, and a zone for each mon'
  cure: 'Compare the OSD tree with spec.mon.stretchCluster.zones of the CephCluster: both data zones must be there with about the same weight, and no third one may hold OSDs. Correct the labels of the nodes, and restart the OSD pods that stand in a wrong place.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon dump']
  seen: 'failed to configure stretch arbiter: stretch mode failed to be enabled. : exit status 22'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mon.go
- says: 'failed to create erasure code profile for pool "{pool}"{...}exit status 22'
  if: ['Object spec.erasureCoded.algorithm != jerasure', 'Object spec.erasureCoded.algorithm != isa']
  lasts: true
  releases: 'rook >=1.18'
  means: 'Ceph wants more settings for the algorithm {value} than Rook can give'
  cure: 'Set spec.erasureCoded.algorithm of the pool to isa or jerasure, or leave it out. No data is in the pool yet.'
  seen: 'failed to create erasure code profile for pool "ec-pool": failed to set ec-profile: exit status 22'
  source: https://github.com/rook/rook/commit/d7f08693e
- says: 'failed to delete pool "{pool}"{...}exit status 16'
  lasts: true
  means: 'a filesystem or a cache tier still uses the pool {pool}'
  cure: 'See which filesystem names {pool}. Keep the pool while that filesystem has files in it. Once they were moved, take the pool out with ceph fs rm_data_pool; the deletion then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls']
  seen: 'failed to delete pool "myfs-data1". : exit status 16'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/pool.go
- says: 'label key "kubernetes.io/hostname" does not exist on node "{name}"'
  lasts: true
  means: 'the node {name} lacks the label kubernetes.io/hostname, by which Rook places its daemons'
  cure: 'Give the node the label with the name that it had before; ceph osd tree shows it if OSDs are there. Another name would move the OSDs in the CRUSH map.'
  run: ['kubectl get nodes -L kubernetes.io/hostname', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'ceph exporter reconcile failed on op "unchanged": label key "kubernetes.io/hostname" does not exist on node "worker-3"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/nodedaemon/exporter.go
- says: 'could not find node "{name}" by hostname label'
  lasts: true
  means: 'OSDs belong to the node {name}, which is not in Kubernetes any more or has another name now'
  cure: 'If the node only got a new name, set its label kubernetes.io/hostname back to {name}. If it is gone for good, wait until Ceph has copied the data, and then remove its OSDs with the job rook-ceph-purge-osd.'
  run: ['kubectl get nodes -L kubernetes.io/hostname']
  seen: 'failed to get OSD info: could not get the node for topology labels: could not find node "worker-3" by hostname label'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'invalid discovered protocol version {version} expected'
  lasts: true
  means: 'the KMIP server speaks only the protocol {version}, and Rook needs 1.4'
  cure: 'Switch on KMIP 1.4 in the server, or use one that has it.'
  seen: 'failed to discover: invalid discovered protocol version 1.2 expected 1.4'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kmip.go
- says: 'unexpected result status "{status}" expected success'
  lasts: true
  means: 'the KMIP server refuses to make, give or delete the key of an OSD'
  cure: 'The reason stands at the end of the line and in the log of the KMIP server: mostly the client certificate of Rook has no right for keys. Give it that right; the disk and its data stay as they are.'
  seen: 'failed to get secret in kms: unexpected result status "OperationFailed" expected success "Success",result reason "PermissionDenied"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kmip.go
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.AUTH_INSECURE_SERVICE_KEY_TYPE']
  lasts: true
  means: 'the monitors run the new Ceph release already, which calls the old keys of the daemons an error, and so Rook does not upgrade the rest'
  cure: 'If ceph health detail names no other error, set spec.skipUpgradeChecks of the CephCluster to true until ceph versions shows a single release, and then back to false. Only then renew the keys: set spec.security.cephx.daemon.keyRotationPolicy to KeyGeneration and keyGeneration to 2. Leave keyType aes for csi as long as a node has a kernel older than 7.0.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph versions']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/Tanguille/cluster/pull/4614
- says: 'for username "{user}" so the account was blocked'
  lasts: true
  means: 'the password of {user} was wrong too often, and Ceph locked this account of the dashboard'
  cure: 'Let the account in again with the command below. The password that Rook set for admin stands in the Secret rook-ceph-dashboard-password. If it happens again, a program still logs in with an old password.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard ac-user-enable {user}', 'kubectl -n {ns} get secret rook-ceph-dashboard-password -o jsonpath=''{.data.password}'' | base64 -d']
  seen: 'Maximum number of unsuccessful log-in attempts (10) reached for username "admin" so the account was blocked. An administrator will need to re-enable the account'
  source: https://github.com/rook/rook/issues/13829
- says: 'skipping reconcile since ceph health is {...}failed to get status'
  means: 'the operator gets no answer from the monitors, and creates and changes nothing without it'
  cure: 'Bring more than half of the monitors back: see which of their pods do not run, and why. If all run, repair the way from the operator to their ports 3300 and 6789. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{Health:HEALTH_ERR Details:map[error:{Severity:Urgent Message:failed to get status. . timed out: exit status 1}]}'
  source: https://github.com/rook/rook/issues/13843
- says: 'waiting for process radosgw-admin to return'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the settings of the object store cannot be written, and the command hangs'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/util/exec/exec.go
- says: 'waiting for process rbd to return'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the pool takes no writes, and the command rbd hangs'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'exec timeout waiting for process rbd to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/util/exec/exec.go
- says: 'failed to create object user "rgw-admin-ops-user"'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the user of the operator cannot be written to the object store'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'failed to create or retrieve rgw admin ops user: failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store": failed to create s3 user. : signal: interrupt'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/admin.go
- says: 'failed to commit RGW configuration period'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the settings of the object store cannot be written'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'failed to commit RGW configuration period changes%!(EXTRA []string=[]): signal: interrupt'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/admin.go
- says: 'waiting for process rbd to return'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  lasts: true
  means: 'some placement groups are not active, so the command rbd hangs at the first object in them'
  cure: 'Bring the missing OSDs back, until ceph status shows no inactive PGs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg dump_stuck inactive', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'exec timeout waiting for process rbd to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/util/exec/exec.go
- says: 'waiting for process rbd to return'
  if: ['Ceph no osdmap.num_up_osds']
  lasts: true
  means: 'no OSD is up, so the command rbd hangs'
  cure: 'Get the OSDs to run first: see the logs of the prepare jobs and of the OSD pods. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l ''app in (rook-ceph-osd,rook-ceph-osd-prepare)''']
  seen: 'exec timeout waiting for process rbd to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/util/exec/exec.go
- says: 'timeout waiting for number active mds daemons'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so no MDS can write its journal and become active'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'failed to create filesystem "myfs": timeout waiting for number active mds daemons for filesystem "myfs" to become 1: timed out waiting for the condition'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'timeout waiting for number active mds daemons'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has daemon']
  lasts: true
  means: 'a rank of the filesystem is marked damaged, and no MDS takes it over'
  cure: 'See the log of the last MDS that held the rank for the reason. Make a backup of the journal with cephfs-journal-tool journal export before anything is repaired, and follow the recovery guide of CephFS for that reason.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'failed to create filesystem "myfs": timeout waiting for number active mds daemons for filesystem "myfs" to become 1: timed out waiting for the condition'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- says: 'unable to find any IPv4 address in networks ''{range}'''
  if: ['ConfigMap/rook-config-override data.config has public']
  lasts: true
  means: 'the ConfigMap rook-config-override sets the public network to {range}, where this pod has no address'
  cure: 'Take public_network and cluster_network out of rook-config-override, and restart the operator. If Ceph shall really use a network of its own, set spec.network.provider to host or multus and spec.network.addressRanges of the CephCluster instead.'
  run: ['kubectl -n {ns} get configmap rook-config-override -o yaml']
  seen: '-1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- says: 'unable to find any IPv4 address in networks ''{range}'''
  if: ['CephCluster spec.network.addressRanges.public.*']
  lasts: true
  means: 'spec.network.addressRanges names {value}, and this pod has no address there'
  cure: 'Compare that range with the addresses of the nodes (provider host) or of the NetworkAttachmentDefinition (provider multus), and correct spec.network.addressRanges.public. Each node that runs Ceph daemons needs an address in it.'
  run: ['kubectl get nodes -o wide']
  seen: '-1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.POOL_NO_REDUNDANCY']
  lasts: true
  means: 'a pool keeps only one copy of its data, and part of it lies on osd.{id} alone, which is down'
  cure: 'Start osd.{id} again, if its disk still works: scale its Deployment to 1. Then set replicated.size of the pools to 3, wait for active+clean, and start the removal anew. If the disk is dead, this data is lost; only a backup brings it back.'
  run: ['kubectl -n {ns} scale deploy/rook-ceph-osd-{id} --replicas=1', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/issues/12122
- says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'someone set the flag norecover, so the data of osd.{id} is copied nowhere else'
  cure: 'Take the flag back with ceph osd unset norecover. The job goes on by itself once all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover']
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/remove.go
- says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'someone set the flag nobackfill, so the data of osd.{id} is copied nowhere else'
  cure: 'Take the flag back with ceph osd unset nobackfill. The job goes on by itself once all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill']
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/remove.go
- says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'the other OSDs are too full to take the data of osd.{id}'
  cure: 'Add OSDs before this one goes: put in the new disk first. The job goes on by itself once all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/remove.go
- says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'OSDs are down, and the flag norecover that someone set keeps Ceph from copying their data, so Rook lets no other node be drained'
  cure: 'Bring the OSDs back, and take the flag back with ceph osd unset norecover. The next drain succeeds once all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover']
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'OSDs are down, and the flag nobackfill that someone set keeps Ceph from copying their data, so Rook lets no other node be drained'
  cure: 'Bring the OSDs back, and take the flag back with ceph osd unset nobackfill. The next drain succeeds once all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill']
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'OSDs are down, and the others are too full to take their data, so Rook lets no other node be drained'
  cure: 'Bring the OSDs that are down back. If they are lost, add new ones before anything else.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.POOL_NO_REDUNDANCY']
  lasts: true
  means: 'OSDs are down that hold the only copy of some data, so the cluster never becomes clean without them'
  cure: 'Bring exactly these OSDs back. Then set replicated.size of the pools with one copy to 3, or every drain stops their volumes.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- says: 'failed to start migration due to unhealthy PGs'
  if: ['Ceph health.checks.OSD_DOWN']
  lasts: true
  means: 'an OSD is down, and Rook rebuilds no OSD on new settings while a copy is missing'
  cure: 'Bring the OSD back that ceph health detail names, or remove it if its disk is dead. The migration starts by itself once all PGs are active+clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'failed to start migration due to unhealthy PGs: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/migrate.go
- says: 'failed to start migration due to unhealthy PGs'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'the OSDs are too full to finish the last move of data, and Rook rebuilds no further OSD before'
  cure: 'Add OSDs in that failure domain, or delete volumes, snapshots or buckets that nobody needs. Ceph then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'failed to start migration due to unhealthy PGs: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/migrate.go
- says: 'failed to schedule canary pod(s)'
  if: ['CephCluster spec.mon.stretchCluster.zones.*.name']
  lasts: true
  means: 'each zone of the stretch cluster must give its monitors nodes of their own, and one zone has none that is free'
  cure: 'Compare the zone label of the nodes with spec.mon.stretchCluster.zones. Each zone with data needs two nodes that the monitors may use, the arbiter zone one. Correct the labels, or let the monitors onto tainted nodes with tolerations in spec.placement.mon and in spec.placement.arbiter.'
  run: ['kubectl get nodes -L topology.kubernetes.io/zone', 'kubectl -n {ns} get events --field-selector reason=FailedScheduling']
  seen: 'failed to schedule monitor: failed to schedule canary pod(s)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to schedule canary pod(s)'
  if: ['CephCluster spec.mon.zones.*.name']
  lasts: true
  means: 'spec.mon.zones binds each monitor to a zone, and one zone has no free node for it'
  cure: 'Compare the label in spec.mon.failureDomainLabel of the nodes with the names in spec.mon.zones, and correct whichever is wrong. Each zone needs a node that spec.placement.mon allows.'
  run: ['kubectl get nodes -L topology.kubernetes.io/zone', 'kubectl -n {ns} get events --field-selector reason=FailedScheduling']
  seen: 'failed to schedule monitor: failed to schedule canary pod(s)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'didn''t match Pod''s node affinity/selector'
  in: [rook-ceph-exporter]
  lasts: true
  releases: 'rook <1.18.10'
  means: 'the node of this pod was deleted while the operator did not run, and this release of Rook forgets the pod then'
  cure: 'Nothing is missing in storage. See whether the node in the nodeSelector of its Deployment is gone for good, and delete that Deployment. Rook 1.18.10 and 1.19.3 do so by themselves.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-exporter -o custom-columns=NAME:.metadata.name,NODE:.spec.template.spec.nodeSelector']
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/commit/0b8ed6574
- says: 'didn''t match Pod''s node affinity/selector'
  in: [rook-ceph-exporter]
  lasts: true
  releases: 'rook >=1.19.0, rook <1.19.3'
  means: 'the node of this pod was deleted while the operator did not run, and this release of Rook forgets the pod then'
  cure: 'Nothing is missing in storage. See whether the node in the nodeSelector of its Deployment is gone for good, and delete that Deployment. Rook 1.18.10 and 1.19.3 do so by themselves.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-exporter -o custom-columns=NAME:.metadata.name,NODE:.spec.template.spec.nodeSelector']
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/commit/0b8ed6574
- says: 'pull access denied'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/rook-ceph-default no imagePullSecrets']
  lasts: true
  releases: 'rook >=1.14'
  means: 'the registry wants a login, and the ServiceAccount rook-ceph-default, with which Rook runs this pod, names no pull secret'
  cure: 'Add the pull secret to imagePullSecrets of the ServiceAccount rook-ceph-default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must lie in the same namespace. Then delete the waiting pods.'
  run: ['kubectl -n {ns} get serviceaccounts -o custom-columns=NAME:.metadata.name,SECRETS:.imagePullSecrets']
  seen: 'Failed to pull image "registry.example.com/ceph:v19": pull access denied, repository does not exist or may require authorization'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Getting-Started/Prerequisites/authenticated-registry.md
- says: 'pull access denied'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/default no imagePullSecrets']
  lasts: true
  releases: 'rook <1.14'
  means: 'the registry wants a login, and the ServiceAccount default, with which Rook runs this pod, names no pull secret'
  cure: 'Add the pull secret to imagePullSecrets of the ServiceAccount default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must lie in the same namespace. Then delete the waiting pods.'
  run: ['kubectl -n {ns} get serviceaccounts -o custom-columns=NAME:.metadata.name,SECRETS:.imagePullSecrets']
  seen: 'Failed to pull image "registry.example.com/ceph:v19": pull access denied, repository does not exist or may require authorization'
  source: https://github.com/rook/rook/issues/12786
- says: 'unauthorized: authentication required'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/rook-ceph-default no imagePullSecrets']
  lasts: true
  releases: 'rook >=1.14'
  means: 'the registry wants a login, and the ServiceAccount rook-ceph-default, with which Rook runs this pod, names no pull secret'
  cure: 'Add the pull secret to imagePullSecrets of the ServiceAccount rook-ceph-default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must lie in the same namespace. Then delete the waiting pods.'
  run: ['kubectl -n {ns} get serviceaccounts -o custom-columns=NAME:.metadata.name,SECRETS:.imagePullSecrets']
  seen: 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Getting-Started/Prerequisites/authenticated-registry.md
- says: 'unauthorized: authentication required'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/default no imagePullSecrets']
  lasts: true
  releases: 'rook <1.14'
  means: 'the registry wants a login, and the ServiceAccount default, with which Rook runs this pod, names no pull secret'
  cure: 'Add the pull secret to imagePullSecrets of the ServiceAccount default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must lie in the same namespace. Then delete the waiting pods.'
  run: ['kubectl -n {ns} get serviceaccounts -o custom-columns=NAME:.metadata.name,SECRETS:.imagePullSecrets']
  seen: 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  source: https://github.com/rook/rook/issues/12786
- says: 'no basic auth credentials'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/rook-ceph-default no imagePullSecrets']
  lasts: true
  releases: 'rook >=1.14'
  means: 'the registry wants a login, and the ServiceAccount rook-ceph-default, with which Rook runs this pod, names no pull secret'
  cure: 'Add the pull secret to imagePullSecrets of the ServiceAccount rook-ceph-default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must lie in the same namespace. Then delete the waiting pods.'
  run: ['kubectl -n {ns} get serviceaccounts -o custom-columns=NAME:.metadata.name,SECRETS:.imagePullSecrets']
  seen: 'Failed to pull image "registry.example.com/ceph:v19": no basic auth credentials'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Getting-Started/Prerequisites/authenticated-registry.md
- says: 'no basic auth credentials'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/default no imagePullSecrets']
  lasts: true
  releases: 'rook <1.14'
  means: 'the registry wants a login, and the ServiceAccount default, with which Rook runs this pod, names no pull secret'
  cure: 'Add the pull secret to imagePullSecrets of the ServiceAccount default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must lie in the same namespace. Then delete the waiting pods.'
  run: ['kubectl -n {ns} get serviceaccounts -o custom-columns=NAME:.metadata.name,SECRETS:.imagePullSecrets']
  seen: 'Failed to pull image "registry.example.com/ceph:v19": no basic auth credentials'
  source: https://github.com/rook/rook/issues/12786
- says: 'mon quorum status failed'
  if: ['CephCluster spec.external.enable = true']
  means: 'the monitors of the external cluster do not answer the operator, or refuse the user that was imported'
  cure: 'Reach ports 3300 and 6789 of the addresses in the ConfigMap rook-ceph-mon-endpoints from the nodes of Kubernetes. If the ports are open, run create-external-cluster-resources.py on the Ceph cluster again, and import what it prints anew.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o jsonpath=''{.data.data}''']
  seen: 'failed to configure external ceph cluster: mon quorum status failed: exit status 1'
  source: https://github.com/rook/rook/issues/14445
- says: 'no valid nodes available to run osds on nodes in namespace'
  if: ['CephCluster spec.placement.osd.nodeAffinity', 'CephCluster spec.storage.useAllNodes = true']
  lasts: true
  means: 'no node that is ready fulfils the nodeAffinity in spec.placement.osd'
  cure: 'Compare its labels with those of the nodes, and give the storage nodes the label that is missing. If they have taints, spec.placement.osd needs tolerations as well. Then restart the operator.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement.osd}''', 'kubectl get nodes --show-labels']
  seen: 'W | op-osd: no valid nodes available to run osds on nodes in namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'no valid nodes available to run osds on nodes in namespace'
  if: ['CephCluster spec.placement.all.nodeAffinity', 'CephCluster no spec.placement.osd', 'CephCluster spec.storage.useAllNodes = true']
  lasts: true
  means: 'no node that is ready fulfils the nodeAffinity in spec.placement.all'
  cure: 'Compare its labels with those of the nodes, and give the storage nodes the label that is missing. If they have taints, spec.placement.all needs tolerations as well. Then restart the operator.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement.all}''', 'kubectl get nodes --show-labels']
  seen: 'W | op-osd: no valid nodes available to run osds on nodes in namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'failed to create enough required devices, required:'
  if: ['CephCluster spec.storage.config.osdsPerDevice > 1', 'CephCluster spec.storage.config.metadataDevice']
  lasts: true
  releases: 'rook <1.13.4'
  means: 'osdsPerDevice is {value} together with a metadataDevice, and this release of Rook then counts the OSDs wrongly and gives up'
  cure: 'Upgrade Rook to 1.13.4 or later. Nothing is wrong with the disks, and they need not be wiped.'
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: /dev/sda, actual: [{/dev/sda} {/dev/sda}]'
  source: https://github.com/rook/rook/issues/13637
- says: 'failed to create enough required devices, required:'
  if: ['CephCluster spec.storage.nodes.*.config.osdsPerDevice > 1', 'CephCluster spec.storage.nodes.*.config.metadataDevice']
  lasts: true
  releases: 'rook <1.13.4'
  means: 'osdsPerDevice is {value} together with a metadataDevice, and this release of Rook then counts the OSDs wrongly and gives up'
  cure: 'Upgrade Rook to 1.13.4 or later. Nothing is wrong with the disks, and they need not be wiped.'
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: /dev/sda, actual: [{/dev/sda} {/dev/sda}]'
  source: https://github.com/rook/rook/issues/13637
- says: 'failed to discover endpoint IP (is empty)'
  lasts: true
  means: 'the StorageClass of the bucket names an endpoint that is not of the form host:port'
  cure: 'Make the StorageClass again with endpoint as host:port without http://, or leave endpoint out and name objectStoreName and objectStoreNamespace. Buckets that exist already stay.'
  run: ['kubectl get storageclass -o custom-columns=NAME:.metadata.name,ENDPOINT:.parameters.endpoint']
  seen: 'error provisioning bucket: failed to set admin ops api client: failed to discover endpoint IP (is empty)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/provisioner.go
- says: 'failed to discover endpoint port (is empty)'
  lasts: true
  means: 'the StorageClass of the bucket names an endpoint that is not of the form host:port'
  cure: 'Make the StorageClass again with endpoint as host:port without http://, or leave endpoint out and name objectStoreName and objectStoreNamespace. Buckets that exist already stay.'
  run: ['kubectl get storageclass -o custom-columns=NAME:.metadata.name,ENDPOINT:.parameters.endpoint']
  seen: 'error provisioning bucket: failed to set admin ops api client: failed to discover endpoint port (is empty)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/provisioner.go
- says: 'no keys set for user "{user}"'
  lasts: true
  means: 'someone removed all keys of the user {user} in the object store, and the CephObjectStoreUser names none'
  cure: 'Make a key with the command below; the operator then writes it to the Secret of the user. The buckets of {user} stay.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key create --uid={user} --key-type=s3 --gen-access-key --gen-secret']
  seen: 'failed to create/update object store user "app": no keys set for user "app"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'unable to get active mgr'
  in: [rook-ceph-mgr]
  restart_cures: true
  means: 'the helper beside the manager does not learn which manager is active, so the Services of dashboard and metrics may lead to the wrong one or to none'
  cure: 'Let the monitors answer first: see whether more than half of them run. Then delete this manager pod if the message goes on.'
  run: ['kubectl -n {ns} get pods -l mgr_role=active']
  seen: 'failed to reconcile services. unable to get active mgr: failed to get mgr stat: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/cmd/rook/ceph/mgr.go
- says: 'you may need to use the rook-config-override ConfigMap. output: {...}timed out'
  means: 'the first monitor runs, but does not answer the operator, so no setting can be written to Ceph'
  cure: 'Open ports 3300 and 6789 from the pod of the operator to the monitor: see the pod network between their nodes, NetworkPolicies and firewalls. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide', 'kubectl -n {operator_ns} get pods -l app=rook-ceph-operator -o wide']
  seen: 'failed to set ceph config in the centralized mon configuration database; you may need to use the rook-config-override ConfigMap. output: timed out'
  source: https://github.com/rook/rook/issues/7769
- says: 'failed to initialize pool "{pool}" for RBD use'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the first entries of the new pool {pool} cannot be written'
  cure: 'Make room first: add OSDs, or delete volumes, snapshots or buckets that nobody needs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'failed to configure pool "replicapool": failed to initialize pool "replicapool" for RBD use. : signal: interrupt'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/controller.go
- says: 'failed to initialize pool "{pool}" for RBD use'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  lasts: true
  means: 'placement groups of the new pool {pool} are not active: too few OSDs are up to hold its copies'
  cure: 'The pool needs as many hosts with OSDs as replicated.size says, or another failureDomain. Bring missing OSDs back, or lower failureDomain to osd on a test cluster. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg dump_stuck inactive']
  seen: 'failed to configure pool "replicapool": failed to initialize pool "replicapool" for RBD use. : signal: interrupt'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/controller.go
- says: 'failed to initialize pool "{pool}" for RBD use'
  if: ['Ceph no osdmap.num_up_osds']
  lasts: true
  means: 'no OSD is up, so the new pool {pool} cannot hold anything yet'
  cure: 'Get the OSDs to run first: see the logs of the prepare jobs and of the OSD pods. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l ''app in (rook-ceph-osd,rook-ceph-osd-prepare)''']
  seen: 'failed to configure pool "replicapool": failed to initialize pool "replicapool" for RBD use. : signal: interrupt'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/pool/controller.go
- says: 'connecting failed: rados: ret=-13'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.3'
  means: 'the import script of Rook 1.18.0 to 1.18.2 wrote the key of another user into the Secrets of the CSI drivers when it ran a second time'
  cure: 'Take import-external-cluster.sh of Rook 1.18.3 or later, and run it once more with the same variables. Volumes that are mounted are not touched; waiting claims then go on by themselves.'
  run: ['kubectl -n {ns} get secret rook-csi-rbd-provisioner -o jsonpath=''{.data.userID}'' | base64 -d']
  seen: 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/rook/rook/commit/2169a3e78
- says: 'connecting failed: rados: ret=-22'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.3'
  means: 'the import script of Rook 1.18.0 to 1.18.2 wrote a name instead of the key into a Secret of the CSI drivers when it ran a second time'
  cure: 'Take import-external-cluster.sh of Rook 1.18.3 or later, and run it once more with the same variables. Volumes that are mounted are not touched; waiting claims then go on by themselves.'
  run: ['kubectl -n {ns} get secret rook-csi-rbd-provisioner -o jsonpath=''{.data.userID}'' | base64 -d']
  seen: 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-22, Invalid argument'
  source: https://github.com/rook/rook/commit/4ab4cdc0d
- says: 'cancelling the host cleanup job'
  lasts: true
  means: 'the operator was started anew while the cluster was being deleted, so the jobs that clean the nodes never ran'
  cure: 'Nothing was wiped: the OSD disks and dataDirHostPath still hold the old cluster. If it is really given up, clean both by hand on each node as the teardown guide of Rook says, before a new cluster is made there.'
  run: ['kubectl -n {ns} get jobs -l app=rook-ceph-cleanup']
  seen: 'cancelling the host cleanup job. context canceled'
  source: https://github.com/rook/rook/issues/16216
- says: 'failed to place new mon on a node'
  if: ['CephCluster spec.mon.count > 3']
  lasts: true
  means: 'spec.mon.count is {value}, and each monitor needs a node of its own; no free one is left for the new monitor'
  cure: 'Bring the node of the lost monitor back, or add a node. With three storage nodes keep spec.mon.count at 3, not 5; the operator then takes the surplus monitors away by itself.'
  run: ['kubectl get nodes', 'kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'op-mon: failed to failover mon "d". failed to place new mon on a node: failed to schedule mons'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'waiting for csi volume attachments in cluster "{name}" to be cleaned up'
  if: ['CephCluster spec.cleanupPolicy.confirmation']
  lasts: true
  means: 'volumes of the cluster still exist, and as soon as they are gone, Rook wipes the disks, as spec.cleanupPolicy tells it'
  cure: 'If any data is still wanted, scale the operator to 0 at once and leave the volumes alone: the cluster goes on without it. Then take the confirmation out of spec.cleanupPolicy, make a backup, and follow "Restoring CRDs After Deletion" of the disaster recovery guide. Only if nothing is wanted, delete the pods and claims that use the volumes; the deletion then goes on by itself.'
  run: ['kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=0', 'kubectl get pv']
  seen: 'waiting for csi volume attachments in cluster "rook-ceph" to be cleaned up'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has daemon']
  lasts: true
  means: 'a rank of a filesystem is marked damaged and out of service, so Rook creates and changes nothing meanwhile'
  cure: 'See the log of the last MDS that held the rank for the reason. Make a backup of the journal with cephfs-journal-tool journal export before anything is repaired, and follow the recovery guide of CephFS for that reason.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MDS_DAMAGE":{"ERROR" "1 mds daemon damaged"}]}'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/controller_utils.go
- says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has daemon']
  lasts: true
  means: 'a rank of a filesystem is marked damaged and out of service, and Rook starts no upgrade in that state'
  cure: 'See the log of the last MDS that held the rank for the reason. Make a backup of the journal with cephfs-journal-tool journal export before anything is repaired, and follow the recovery guide of CephFS for that reason.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'cluster.listRBDPV('
  in: [rook-ceph-operator]
  releases: 'rook <1.12.1'
  lasts: true
  means: 'it wants to fence a node that is tainted as out of service, and this release expects every PersistentVolume to be one of CSI, which those of NFS or local disks are not'
  cure: 'Upgrade Rook to 1.12.1 or later. Until then take the taint node.kubernetes.io/out-of-service off the node once its pods run elsewhere, or set ROOK_WATCH_FOR_NODE_FAILURE to false; the operator then runs at once. Volumes and data are not touched.'
  run: ['kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints[*].key', 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_WATCH_FOR_NODE_FAILURE":"false"}}''']
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster.listRBDPV(0xc001ce2000, {0xc001ba6340, 0x1, 0x0?})'
  source: https://github.com/rook/rook/issues/12558
- says: 'mirrorChecker).CheckMirroringHealth('
  lasts: true
  releases: 'rook <1.16.8'
  means: 'Ceph gave no mirroring status for a moment, as while OSDs restart, and this release of Rook crashes on that'
  cure: 'Upgrade Rook to 1.16.8, 1.17.5 or later. Until then set spec.statusCheck.mirror.disabled of the mirrored CephBlockPools to true: the mirroring itself goes on, only its status is no longer read.'
  run: ['kubectl -n {ns} get cephblockpool -o custom-columns=NAME:.metadata.name,MIRRORED:.spec.mirroring.enabled']
  seen: 'github.com/rook/rook/pkg/daemon/ceph/client.(*mirrorChecker).CheckMirroringHealth(0xc002802e40)'
  source: https://github.com/rook/rook/pull/15677
- says: 'mirrorChecker).CheckMirroringHealth('
  lasts: true
  releases: 'rook >=1.17.0, rook <1.17.5'
  means: 'Ceph gave no mirroring status for a moment, as while OSDs restart, and this release of Rook crashes on that'
  cure: 'Upgrade Rook to 1.16.8, 1.17.5 or later. Until then set spec.statusCheck.mirror.disabled of the mirrored CephBlockPools to true: the mirroring itself goes on, only its status is no longer read.'
  run: ['kubectl -n {ns} get cephblockpool -o custom-columns=NAME:.metadata.name,MIRRORED:.spec.mirroring.enabled']
  seen: 'github.com/rook/rook/pkg/daemon/ceph/client.(*mirrorChecker).CheckMirroringHealth(0xc002802e40)'
  source: https://github.com/rook/rook/pull/15677
- says: 'mon.GetFailureDomainLabel('
  lasts: true
  releases: 'rook >=1.13.0, rook <1.14.11'
  means: 'spec.mon of the CephCluster has zones and a failureDomainLabel, and this release of Rook looks for that label in stretchCluster, which does not exist here'
  cure: 'Remove failureDomainLabel from spec.mon, if the nodes have the label topology.kubernetes.io/zone, which Rook takes by itself. For another label upgrade Rook to 1.14.11, 1.15.1 or later.'
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/mon.GetFailureDomainLabel(...)'
  source: https://github.com/rook/rook/commit/1c45677f5
- says: 'mon.GetFailureDomainLabel('
  lasts: true
  releases: 'rook =1.15.0'
  means: 'spec.mon of the CephCluster has zones and a failureDomainLabel, and this release of Rook looks for that label in stretchCluster, which does not exist here'
  cure: 'Remove failureDomainLabel from spec.mon, if the nodes have the label topology.kubernetes.io/zone, which Rook takes by itself. For another label upgrade Rook to 1.14.11, 1.15.1 or later.'
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/mon.GetFailureDomainLabel(...)'
  source: https://github.com/rook/rook/commit/1c45677f5
- says: 'successfully blocklisted client IP "{ip}" in pool "{pool}"'
  releases: 'rook >=1.17.5, rook <1.18.3'
  means: 'the job that empties {pool} shut out the whole address {ip} instead of a single client, so other volumes of that node lose the cluster for 20 minutes, and so does the job if it runs there'
  cure: 'Wait 20 minutes, or take the entries of {ip} out with ceph osd blocklist rm. Then restart the pods whose volumes still give errors. Rook 1.17.9, 1.18.3 and later shut out only the client in question.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls']
  seen: 'I | cleanup: successfully blocklisted client IP "10.0.1.5" in pool "replicapool" in namespace "tenant-a"'
  source: https://github.com/rook/rook/commit/23e7390f8
- says: 'failed to generate UserKeySpec for "{user}": failed to get secret value: failed to get secret "{secret}"'
  lasts: true
  releases: 'rook >=1.17.0, rook <1.17.6'
  means: 'the Secret {secret}, which spec.keys of the CephObjectStoreUser names, does not exist, and these releases of Rook want it even to delete the user'
  cure: 'If the user is to be deleted, make the Secret again with any values under the names in spec.keys; the deletion then goes on. If the user stays, give the Secret its right keys. Rook 1.17.6 and later delete a user without it.'
  seen: 'failed to generate UserKeySpec for "app": failed to get secret value: failed to get secret "rook-ceph/app-keys": Secret "app-keys" not found'
  source: https://github.com/rook/rook/commit/02323205b
- says: 'network provider must be disabled (reverted to empty string) before a new provider is enabled'
  if: ['CephCluster no spec.network.provider']
  lasts: true
  releases: 'rook >=1.13.0, rook <1.17.3'
  means: 'spec.network.provider of the CephCluster stands there with an empty value, and the CRD of these Rook releases refuses every change from that'
  cure: 'Remove the field spec.network.provider altogether, save, and then set it to host. Or upgrade Rook with its CRDs to 1.17.3 or later, which allow it in one step. The operator replaces all mons one after the other for that change.'
  seen: 'spec.network.provider: Invalid value: "string": network provider must be disabled (reverted to empty string) before a new provider is enabled'
  source: https://github.com/rook/rook/commit/922f5f0b8
- says: 'unknown field "spec.endpoint.kafka.{part}SecretRef"'
  lasts: true
  releases: 'rook >=1.17.0, rook <1.17.2'
  means: 'the CRD of Rook 1.17.0 and 1.17.1 has this field of the CephBucketTopic with a capital letter'
  cure: 'Upgrade Rook with its CRDs to 1.17.2 or later. Until then write UserSecretRef and PasswordSecretRef.'
  seen: 'CephBucketTopic in version "v1" cannot be handled as a CephBucketTopic: strict decoding error: unknown field "spec.endpoint.kafka.userSecretRef"'
  source: https://github.com/rook/rook/commit/e0ff72faf
- says: 'unknown field "spec.endpoint.kafka.{part}SecretRef"'
  lasts: true
  releases: 'rook >=1.17.2'
  means: 'since Rook 1.17.2 this field of the CephBucketTopic begins with a small letter'
  cure: 'Write userSecretRef and passwordSecretRef in spec.endpoint.kafka. If they stand there so already, apply crds.yaml of the Rook release that runs.'
  seen: 'CephBucketTopic in version "v1" cannot be handled as a CephBucketTopic: strict decoding error: unknown field "spec.endpoint.kafka.UserSecretRef"'
  source: https://github.com/rook/rook/commit/e0ff72faf
- says: 'failed to lock volume ID {...}rados: ret=-1, Operation not permitted'
  lasts: true
  releases: 'rook <1.17.2'
  means: 'the CephFS volume is encrypted, and the driver may not set the lock that it needs for that in the metadata pool'
  cure: 'Upgrade Rook to 1.17.2 or later, which gives the user of the driver that right. Until then give it by hand; the operator may take it back when it restarts. Volumes without encryption are not concerned.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.csi-cephfs-node mon ''allow r'' mgr ''allow rw'' osd ''allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*'' mds ''allow rw''']
  seen: 'MountVolume.MountDevice failed for volume "pvc-4642810a": rpc error: code = Internal desc = Failed to lock volume ID 0001-0009-rook-ceph-0000000000000001-d71d2949: rados: ret=-1, Operation not permitted'
  source: https://github.com/rook/rook/issues/15283
- says: 'failed to set pool "{pool}" status to "Ready"'
  lasts: true
  releases: 'rook <1.16.7'
  means: 'the API server did not take the status at that moment, and this release of Rook does not write it again, so the pool {pool} never counts as ready'
  cure: 'Restart the operator, which then writes the status anew. The pool itself is made and works. Rook 1.16.7 and later try again by themselves.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'W | ceph-block-pool-controller: failed to set pool "replicapool" status to "Ready". failed to update object "rook-ceph/replicapool" status: context deadline exceeded'
  source: https://github.com/rook/rook/commit/5949c189a
- says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['PodDisruptionBudget/rook-ceph-osd no status.disruptionsAllowed', 'Ceph no health.checks.PG_DEGRADED', 'Ceph no health.checks.PG_AVAILABILITY']
  lasts: true
  releases: 'rook <1.16.7'
  means: 'an OSD is down for good, and this release of Rook counts it as the one that may be away, although its data was long restored elsewhere'
  cure: 'Bring that OSD back, or remove it from the cluster if its disk is dead and ceph osd safe-to-destroy agrees; the drain then goes on. Rook 1.16.7 and later allow the drain in this case.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree down', 'kubectl -n {ns} get pdb']
  seen: 'error when evicting pods/"rook-ceph-osd-3-5d8f7c6b9-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/issues/15341
- says: 'failed to execute post actions after all the ceph monitors started{...}failed to set keys [mgr/'
  lasts: true
  releases: 'rook <1.17.0'
  means: 'spec.cephConfig sets options of mgr modules, which Ceph knows only once a mgr runs, and this release of Rook sets them before it starts the first one'
  cure: 'Take the options that begin with mgr/ out of spec.cephConfig of the CephCluster, and put them back once the mgr runs. Rook 1.17 and later set them after the start of the mgr.'
  seen: 'failed to create cluster: failed to execute post actions after all the ceph monitors started: : failed to set ceph config for target: mgr: failed to set keys [mgr/balancer/active mgr/balancer/mode]'
  source: https://github.com/rook/rook/issues/15559
- says: 'missing configuration for cluster ID "{id}"'
  if: ['CephCluster spec.external.enable = true', 'ConfigMap/rook-ceph-operator-config data.ROOK_USE_CSI_OPERATOR = true']
  lasts: true
  releases: 'rook >=1.15.0, rook <1.17.0'
  means: 'the CSI operator is switched on, and these releases of Rook do not tell it where an external Ceph cluster is'
  cure: 'Set ROOK_USE_CSI_OPERATOR in the ConfigMap rook-ceph-operator-config to "false", or upgrade Rook to 1.17 or later. Waiting PVCs are then served by themselves.'
  seen: 'rpc error: code = InvalidArgument desc = failed to fetch monitor list using clusterID (rook-ceph-external): missing configuration for cluster ID "rook-ceph-external"'
  source: https://github.com/rook/rook/commit/8ffb80f3d
- says: 'didn''t have free ports for the requested pod ports'
  if: ['Object metadata.labels.app has plugin-provisioner']
  lasts: true
  releases: 'rook <1.20.0'
  means: 'this controller pod of the CSI driver is on the host network, and another CSI pod of the node already has its port for CSI-Addons'
  cure: 'Give the pods different ports with CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT in the ConfigMap rook-ceph-operator-config, which Rook 1.16.5 and later know. Or set CSI_ENABLE_CSIADDONS to "false" if nothing needs it.'
  seen: '0/3 nodes are available: 3 node(s) didn''t have free ports for the requested pod ports.'
  source: https://github.com/rook/rook/issues/15432
- says: ':9070: bind: address already in use'
  in: [csi-rbdplugin-provisioner, csi-cephfsplugin-provisioner]
  lasts: true
  releases: 'rook >=1.16.5, rook <1.20.0'
  means: 'the CSI pods are on the host network, and those on one node all want port 9070 for CSI-Addons as long as nobody sets another one'
  cure: 'Set CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT in the ConfigMap rook-ceph-operator-config to two other free ports, such as "9071" and "9072".'
  seen: 'failed to listen on port: listen tcp 192.168.1.11:9070: bind: address already in use'
  source: https://github.com/rook/rook/pull/15433
- says: 'failed to provision volume with StorageClass "{class}": error getting secret {secret} in namespace rook-ceph: secrets'
  if: ['StorageClass/{class} parameters.clusterID != rook-ceph', 'StorageClass/{class} parameters.dataPool']
  lasts: true
  means: 'the chart rook-ceph-cluster before 1.15.9 and 1.16.4 writes the namespace rook-ceph into the StorageClass {class} of an erasure coded pool, and this cluster is in {value}'
  cure: 'Delete the StorageClass {class}, as its parameters cannot change, and upgrade the chart to 1.15.9, 1.16.4 or later, which makes it anew. No volume is lost by that; waiting PVCs then go on.'
  seen: 'failed to provision volume with StorageClass "ceph-ec": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/rook/rook/commit/cf67cc26d
- says: 'Unknown token (''rados_cluster'')'
  lasts: true
  releases: 'rook <1.15.9'
  means: 'this NFS-Ganesha takes no words in single quotes, and this release of Rook writes its settings so, so the server does not keep its state in the cluster'
  cure: 'Upgrade Rook to 1.15.9, 1.16.4 or later. The operator then restarts the NFS servers with settings that they can read; clients come back by themselves.'
  seen: 'ganesha.nfsd-2[main] config_errs_to_log :CONFIG :WARN :Config File (/etc/ganesha/ganesha.conf:13): Unknown token (''rados_cluster'')'
  source: https://github.com/rook/rook/pull/15393
- says: 'Unknown token (''rados_cluster'')'
  lasts: true
  releases: 'rook >=1.16.0, rook <1.16.4'
  means: 'this NFS-Ganesha takes no words in single quotes, and this release of Rook writes its settings so, so the server does not keep its state in the cluster'
  cure: 'Upgrade Rook to 1.15.9, 1.16.4 or later. The operator then restarts the NFS servers with settings that they can read; clients come back by themselves.'
  seen: 'ganesha.nfsd-2[main] config_errs_to_log :CONFIG :WARN :Config File (/etc/ganesha/ganesha.conf:13): Unknown token (''rados_cluster'')'
  source: https://github.com/rook/rook/pull/15393
- says: 'cannot {verb} resource "volumegroupreplication{kind}" in API group "replication.storage.openshift.io"'
  lasts: true
  releases: 'rook <1.17.0'
  means: 'the sidecar csi-omap-generator of this CSI image also looks for replications of volume groups, and the roles of Rook before 1.17 do not allow it'
  cure: 'Upgrade Rook to 1.17 or later with its roles. Until then remove ROOK_CSI_CEPH_IMAGE, if it names a newer image than the one of this release; or allow get, list and watch on these resources in the ClusterRole rbd-external-provisioner-runner.'
  seen: 'volumegroupreplicationcontents.replication.storage.openshift.io is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot list resource "volumegroupreplicationcontents" in API group "replication.storage.openshift.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/7a934393a
- says: 'to update storeType from "{store}" to ""'
  lasts: true
  releases: 'rook >=1.16.0, rook <1.16.2'
  means: 'a migration of OSDs is allowed in the CephCluster, and this release of Rook takes the empty spec.storage.store.type for another kind of OSD, so it rebuilds one healthy OSD after the other without end'
  cure: 'Set spec.storage.store.type of the CephCluster to {store} at once; that ends it. Then wait until all placement groups are active+clean. Rook 1.16.2 and later take an empty type for bluestore.'
  fix: ['CephCluster spec.storage.store.type = {store}']
  seen: 'I | op-osd: migration is required for OSD.3 to update storeType from "bluestore" to ""'
  source: https://github.com/rook/rook/commit/e44dd3ad7
- says: 'flag provided but not defined: -feature-gate'
  in: [csi-, rook-ceph.]
  lasts: true
  releases: 'rook =1.16.0'
  means: 'Rook 1.16.0 gives the snapshot sidecar a misspelt option as soon as the CRDs of VolumeGroupSnapshot are installed, so the controller pods of the CSI drivers do not start'
  cure: 'Upgrade Rook to 1.16.1 or later. Volumes that are mounted go on working meanwhile.'
  seen: 'flag provided but not defined: -feature-gate'
  source: https://github.com/rook/rook/commit/463d9fb42
- says: 'csiaddonsnodes.csiaddons.openshift.io "{name}" is forbidden: cannot set an ownerRef on a resource you can''t delete'
  lasts: true
  releases: 'rook <1.16.0'
  means: 'this Kubernetes cluster checks owner references strictly, as OpenShift does, and the roles of this Rook release do not let the CSI-Addons sidecar delete its own CSIAddonsNode'
  cure: 'Upgrade Rook to 1.16 or later with its roles. Until then add the verb delete for csiaddonsnodes to the Roles rbd-csi-nodeplugin, rbd-external-provisioner-cfg and cephfs-external-provisioner-cfg.'
  seen: 'csiaddonsnodes.csiaddons.openshift.io "node-a-rook-ceph-daemonset-csi-rbdplugin" is forbidden: cannot set an ownerRef on a resource you can''t delete: , <nil>'
  source: https://github.com/rook/rook/commit/b34c0b916
- says: 'csiaddonsnodes.csiaddons.openshift.io "{name}" is forbidden: cannot set blockOwnerDeletion'
  lasts: true
  releases: 'rook <1.16.0'
  means: 'this Kubernetes cluster checks owner references strictly, as OpenShift does, and the roles of this Rook release do not let the CSI-Addons sidecar tie its CSIAddonsNode to the Deployment or DaemonSet'
  cure: 'Upgrade Rook to 1.16 or later with its roles. Until then add the verb update for deployments/finalizers and daemonsets/finalizers (group apps) to the Roles rbd-csi-nodeplugin, rbd-external-provisioner-cfg and cephfs-external-provisioner-cfg.'
  seen: 'csiaddonsnodes.csiaddons.openshift.io "node-a-rook-ceph-daemonset-csi-rbdplugin" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on: , <nil>'
  source: https://github.com/rook/rook/commit/158891a37
- says: 'COSI user "cosi"'
  unless: 'creating COSI user'
  weak: true
  releases: 'rook >=1.13.0, rook <1.15.7'
  means: 'this release of Rook makes a user for the COSI driver in every object store, even where nobody uses COSI, and the gateway does not answer that yet'
  cure: 'Wait some minutes after the store was made: the operator tries again by itself. If it stays, the text behind it tells what the gateway lacks. Rook 1.15.7 and later no longer make this user.'
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to get COSI user "cosi": Get "http://rook-ceph-rgw-my-store.rook-ceph.svc:80/admin/user": connect: connection refused'
  source: https://github.com/rook/rook/commit/fc08e87d4
- says: 'failed to provision volume with StorageClass "{class}"{...}ret=-95, Operation not supported'
  if: ['StorageClass/{class} parameters.dataPool has -metadata']
  lasts: true
  means: 'the chart rook-ceph-cluster 1.14.0 and 1.14.1 confuses the two pools in the StorageClass {class}: the erasure coded one stands where the replicated one belongs'
  cure: 'Delete the StorageClass {class}, then upgrade the chart to 1.14.2 or later, which makes it anew with the right pools. Deleting a StorageClass touches no volume.'
  seen: 'failed to provision volume with StorageClass "ceph-ec": rpc error: code = Internal desc = rados: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/commit/bbfa4f21a
- says: 'x509: certificate signed by unknown authority'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  if: ['Object spec.gateway.sslCertificateRef', 'Object spec.gateway.externalRgwEndpoints']
  lasts: true
  releases: 'rook <1.14.12'
  means: 'the external gateway has another certificate than the one that was imported, and this release of Rook trusts only that one and not the public authorities'
  cure: 'Put the new certificate, or better that of its authority, into the Secret {value}. Rook 1.14.12, 1.15.5 and later also trust the public authorities.'
  seen: 'failed to get user "rgw-admin-ops-user": Get "https://s3.example.com:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/7bb72a017
- says: 'x509: certificate signed by unknown authority'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  if: ['Object spec.gateway.sslCertificateRef', 'Object spec.gateway.externalRgwEndpoints']
  lasts: true
  releases: 'rook >=1.15.0, rook <1.15.5'
  means: 'the external gateway has another certificate than the one that was imported, and this release of Rook trusts only that one and not the public authorities'
  cure: 'Put the new certificate, or better that of its authority, into the Secret {value}. Rook 1.14.12, 1.15.5 and later also trust the public authorities.'
  seen: 'failed to get user "rgw-admin-ops-user": Get "https://s3.example.com:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/7bb72a017
- says: 'No udev data could be retrieved'
  in: [rook-ceph-osd]
  unless: 'failed to sanitize'
  if: ['Object spec.initContainers.*.name = activate']
  lasts: true
  releases: 'rook <1.14.12'
  means: 'this Ceph release asks udev of the node about its disks, and this release of Rook does not let the pod of the OSD reach it'
  cure: 'Upgrade Rook to 1.14.12, 1.15.5 or later; the OSD then starts. Its data is whole: neither purge the OSD nor wipe the disk.'
  seen: 'RuntimeError: No udev data could be retrieved for /sys/block/sdb'
  source: https://github.com/rook/rook/pull/14901
- says: 'No udev data could be retrieved'
  in: [rook-ceph-osd]
  unless: 'failed to sanitize'
  if: ['Object spec.initContainers.*.name = activate']
  lasts: true
  releases: 'rook >=1.15.0, rook <1.15.5'
  means: 'this Ceph release asks udev of the node about its disks, and this release of Rook does not let the pod of the OSD reach it'
  cure: 'Upgrade Rook to 1.14.12, 1.15.5 or later; the OSD then starts. Its data is whole: neither purge the OSD nor wipe the disk.'
  seen: 'RuntimeError: No udev data could be retrieved for /sys/block/sdb'
  source: https://github.com/rook/rook/pull/14901
- says: 'failed to delete ConfigMap osd-replace-config; it does not exist'
  lasts: true
  releases: 'rook >=1.15.0, rook <1.15.4'
  means: 'spec.storage.store.updateStore is still set after all OSDs were rebuilt, and this release of Rook stops over a note of that work that is gone'
  cure: 'Remove updateStore from spec.storage.store of the CephCluster; the operator then goes on. Rook 1.15.4 and later do not stop there.'
  fix: ['CephCluster no spec.storage.store.updateStore']
  seen: 'failed to create cluster: failed to start ceph osds: failed to delete the "osd-replace-config" configmap: failed to delete ConfigMap osd-replace-config; it does not exist. configmaps "osd-replace-config" not found'
  source: https://github.com/rook/rook/commit/8dd237b46
- says: 'Liveness probe failed'
  in: [rook-ceph-mds]
  unless: 'not present in MDS map'
  if: ['Object spec.containers.*.livenessProbe.exec.command.* = timeout']
  releases: 'rook <1.14.12'
  means: 'the probe asks the mons, and this release of Rook ends a healthy MDS when they answer too slowly, as while the node of a mon is down'
  cure: 'Upgrade Rook to 1.14.12, 1.15.4 or later. Until then set spec.metadataServer.livenessProbe.disabled of the CephFilesystem to true before you drain a node.'
  seen: 'Liveness probe failed: monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2,1]'
  source: https://github.com/rook/rook/issues/14665
- says: 'Liveness probe failed'
  in: [rook-ceph-mds]
  unless: 'not present in MDS map'
  if: ['Object spec.containers.*.livenessProbe.exec.command.* = timeout']
  releases: 'rook >=1.15.0, rook <1.15.4'
  means: 'the probe asks the mons, and this release of Rook ends a healthy MDS when they answer too slowly, as while the node of a mon is down'
  cure: 'Upgrade Rook to 1.14.12, 1.15.4 or later. Until then set spec.metadataServer.livenessProbe.disabled of the CephFilesystem to true before you drain a node.'
  seen: 'Liveness probe failed: monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2,1]'
  source: https://github.com/rook/rook/issues/14665
- says: 'there is an extra mon deployment that is not needed and not in quorum'
  weak: true
  releases: 'rook >=1.15.2, rook <1.15.4'
  means: 'while Rook 1.15.2 and 1.15.3 replace a mon they may also remove a healthy one, and the mons can lose their quorum by that'
  cure: 'Upgrade Rook to 1.15.4 or later. If the quorum is lost already, stop the operator and restore it from a healthy mon with kubectl rook-ceph mons restore-quorum; delete no folder or PVC of a mon before.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'I | op-mon: there is an extra mon deployment that is not needed and not in quorum'
  source: https://github.com/rook/rook/pull/14805
- says: 'CephObjectZone{...}spec.metadataPool: Required value'
  lasts: true
  releases: 'rook <1.15.3'
  means: 'the CRD of this Rook release wants metadataPool and dataPool in a CephObjectZone even if it takes existing pools through sharedPools'
  cure: 'Upgrade Rook with its CRDs to 1.15.3 or later. Until then let the zone have pools of its own.'
  seen: 'CephObjectZone.ceph.rook.io "zone-a" is invalid: [spec.dataPool: Required value, spec.metadataPool: Required value]'
  source: https://github.com/rook/rook/commit/76fa77679
- says: 'failed to list watchers for cephfs subvolumeName'
  if: ['CephCluster spec.external.enable = true']
  releases: 'rook >=1.15.0, rook <1.15.4'
  means: 'a node is tainted as out of service, and the Ceph user of this external cluster may not ask the MDS for its clients, so Rook cannot shut the lost node out'
  cure: 'Run create-external-cluster-resources.py of Rook 1.15.3 or later with --upgrade on the external cluster, which adds that right. Rook 1.15.4 and later no longer shut nodes out. Prove in any case that the lost node is off before its volumes are used elsewhere.'
  seen: 'E | ceph-cluster-controller: failed to handle node failure. failed to fence cephFS volumes: failed to list watchers for cephfs subvolumeName csi-vol-0d8a. exit status 13'
  source: https://github.com/rook/rook/pull/14722
- says: 'csi-cephfs-provisioner-sa" cannot {verb} resource "csinodes"'
  lasts: true
  releases: 'rook <1.15.0'
  means: 'the provisioner image is newer than this release of Rook and looks up nodes, which the roles of this release do not allow for CephFS'
  cure: 'Remove ROOK_CSI_PROVISIONER_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook takes the image that fits. Or upgrade Rook to 1.15 or later with its roles.'
  seen: 'csinodes.storage.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot list resource "csinodes" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/1efe3b6ee
- says: 'spec.storage.storageClassDeviceSets[{index}].name: Too long'
  lasts: true
  releases: 'rook >=1.14.3, rook <1.14.7'
  means: 'the CRDs of these Rook releases allow only 40 characters for the name of a device set, also for sets that exist with a longer one'
  cure: 'Upgrade Rook with its CRDs to 1.14.7 or later, which took that limit back. Rename no device set that has OSDs: for another name Rook makes new PVCs.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.storage.storageClassDeviceSets[0].name: Too long: may not be longer than 40'
  source: https://github.com/rook/rook/commit/e8aeb0d26
- says: 'the OSD PVC name requested is "{pvc}"'
  lasts: true
  releases: 'rook >=1.14.3, rook <1.14.7'
  means: 'the name {pvc} has more than 62 characters, and these Rook releases then no longer look after OSDs that already run with such a name'
  cure: 'Upgrade Rook to 1.14.7 or later, which took that limit back. Rename no device set that has OSDs: for another name Rook makes new PVCs. For a new device set choose a shorter name.'
  seen: 'failed to provision PVC for device set "set1" index 0. the OSD PVC name requested is "ocs-deviceset-a-very-long-local-volume-storageclass-0-data-12345" (length 64) is too long and must be less than 63 characters'
  source: https://github.com/rook/rook/commit/6f5cc9b01
- says: 'failed to remove key slot "{slot}" of encrypted device "{device}"'
  lasts: true
  releases: 'rook >=1.12.0, rook <1.14.8'
  means: 'an earlier change of the encryption key was broken off, and this release of Rook wants to tidy up after it with a key that the disk does not know'
  cure: 'Upgrade Rook to 1.14.8 or later, which takes the right key. The OSD goes on with its present key: leave the disk and the Secret of its key as they are.'
  seen: 'failed to remove key slot "1" of encrypted device "/dev/sdb": exit status 2'
  source: https://github.com/rook/rook/commit/b8b7af349
- says: 'for changed deviceClass ("{root}~{class}"'
  weak: true
  releases: 'rook <1.14.6'
  means: 'this release of Rook reads the root of the CRUSH map as part of the device class, takes the class for changed, and moves the pool to a second rule'
  cure: 'Wait until all placement groups are active+clean again, if some move. The second rule places the data as the first one did, unless that was made by hand. Rook 1.14.6 and later no longer do this.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'I | cephclient: creating a new crush rule for changed deviceClass ("default~hdd"-->"hdd") on crush rule "replicapool"'
  source: https://github.com/rook/rook/commit/41116be91
- says: 'creating a new crush rule for changed'
  if: ['CephCluster spec.mon.stretchCluster']
  lasts: true
  releases: 'rook <1.14.9'
  means: 'this release of Rook gives a pool of the stretch cluster a CRUSH rule of its own, although all pools there must have the same'
  cure: 'Compare crush_rule of the pools in ceph osd pool ls detail. Set a pool that differs back with ceph osd pool set POOL crush_rule RULE before a zone fails. Rook 1.14.9 and later leave these rules alone.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'I | cephclient: creating a new crush rule for changed deviceClass ("default"-->"ssd") on crush rule "default_stretch_cluster_rule"'
  source: https://github.com/rook/rook/commit/b92bbba67
- says: 'cannot update the active mgr pod "{pod}"'
  restart_cures: true
  releases: 'rook <1.13.9'
  means: 'the API server refused the new label once, and this release of Rook does not try again, so the Services of the dashboard and the metrics lead to a mgr that is not active'
  cure: 'Delete the pod {pod}; its sidecar then sets the label anew. Rook 1.13.9, 1.14.4 and later try again by themselves.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr -L mgr_role']
  seen: 'I | op-mgr: cannot update the active mgr pod "rook-ceph-mgr-b-7c87bd47d8-rtzl6". err=Operation cannot be fulfilled on pods "rook-ceph-mgr-b-7c87bd47d8-rtzl6": the object has been modified'
  source: https://github.com/rook/rook/issues/13601
- says: 'cannot update the active mgr pod "{pod}"'
  restart_cures: true
  releases: 'rook >=1.14.0, rook <1.14.4'
  means: 'the API server refused the new label once, and this release of Rook does not try again, so the Services of the dashboard and the metrics lead to a mgr that is not active'
  cure: 'Delete the pod {pod}; its sidecar then sets the label anew. Rook 1.13.9, 1.14.4 and later try again by themselves.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr -L mgr_role']
  seen: 'I | op-mgr: cannot update the active mgr pod "rook-ceph-mgr-b-7c87bd47d8-rtzl6". err=Operation cannot be fulfilled on pods "rook-ceph-mgr-b-7c87bd47d8-rtzl6": the object has been modified'
  source: https://github.com/rook/rook/issues/13601
- says: 'failed to set zone config'
  if: ['CephCluster spec.network.provider = multus']
  lasts: true
  releases: 'rook >=1.14.0, rook <1.17.7'
  means: 'with Multus this release of Rook starts radosgw-admin in the pod of the mgr, and the file with the settings of the shared pools lies in the pod of the operator'
  cure: 'Upgrade Rook to 1.17.7 or later; the object store is then made. Until then give a new store pools of its own (metadataPool and dataPool) in place of sharedPools.'
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to configure rados namespaces for zone: failed to set zone config: command terminated with exit code 2'
  source: https://github.com/rook/rook/issues/16101
- says: 'FAILED ceph_assert(addr_mons.count(a) == 0)'
  if: ['CephCluster spec.network.provider = host']
  lasts: true
  releases: 'rook <1.17.6'
  means: 'this release of Rook replaced a mon by one on the same node, which with the host network has the same address, and every Ceph program stops when it reads two mons at one address'
  cure: 'Stop the operator, take the mon that no longer runs out of the key data of the ConfigMap rook-ceph-mon-endpoints, and start the operator again. Rook 1.17.6 and later wait for another node; so let Ceph have one more node than mons.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o yaml', 'kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: '/ceph-18.2.4/src/mon/MonMap.h: 221: FAILED ceph_assert(addr_mons.count(a) == 0)'
  source: https://github.com/rook/rook/pull/16056
- says: 'failed to move image "{image}" to trash in cephblockpool'
  weak: true
  releases: 'rook >=1.14.1, rook <1.17.5'
  means: 'a pod or a node still has the image {image} open, and this release of Rook does not cut it off, although the deletion was forced'
  cure: 'See with rbd status who has {image} open, and stop that pod or unmap the volume on its node; the job then goes on. Rook 1.17.5 and later cut such clients off.'
  seen: 'E | cleanup: failed to move image "csi-vol-0d8a" to trash in cephblockpool "replicapool" in rados namespace "tenant-a": exit status 16'
  source: https://github.com/rook/rook/commit/c1f54b1c4
- says: '[[: not found'
  in: [rook-ceph-mds]
  lasts: true
  releases: 'rook <1.17.7'
  means: 'the shell sh of this Ceph image is not bash, which the probe of this Rook release needs, so healthy MDS are restarted again and again'
  cure: 'Upgrade Rook to 1.17.7 or later, or set spec.cephVersion.image to the official quay.io/ceph/ceph image of the same release.'
  seen: 'Liveness probe failed: sh: 27: [[: not found'
  source: https://github.com/rook/rook/commit/7e3f4dd4e
- says: 'failed to create object user "rgw-admin-ops-user"{...}signal: interrupt'
  if: ['Ceph no health.checks.PG_AVAILABILITY', 'Ceph osdmap.num_up_osds']
  lasts: true
  releases: 'rook <1.17.7'
  means: 'making this user takes some gateways about two minutes, and this release of Rook gives up after 15 seconds'
  cure: 'Set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "300" until the user is made; the operator tries again by itself. Rook 1.17.7 and later wait up to ten minutes for it.'
  seen: 'failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store": failed to create s3 user. . : signal: interrupt'
  source: https://github.com/rook/rook/pull/16203
- says: 'unable to validate against any security context constraint'
  in: [rook-ceph-tools]
  lasts: true
  releases: 'rook <1.15.6'
  means: 'the toolbox of this chart runs under the ServiceAccount default, to which OpenShift allows nothing special'
  cure: 'Upgrade the chart rook-ceph-cluster to 1.15.6 or later, or set serviceAccountName of the Deployment rook-ceph-tools to rook-ceph-default. Only the toolbox is missing until then.'
  seen: 'Error creating: pods "rook-ceph-tools-6f8c7d9b5-" is forbidden: unable to validate against any security context constraint'
  source: https://github.com/rook/rook/commit/8750b7077
- says: 'task lvs:{pid} blocked for more than'
  lasts: true
  means: 'lvs reads a Ceph volume that is mapped on this node, and that volume waits for an OSD whose start waits for lvs'
  cure: 'Start the other OSDs of the cluster first; the volume may then answer. If it does not, reboot the node, since such a process cannot be killed. Rook 1.16.4 and later keep lvs away from such volumes, but only for OSDs on logical volumes.'
  seen: 'kernel: INFO: task lvs:12345 blocked for more than 120 seconds.'
  source: https://github.com/rook/rook/pull/15377
- says: 'Failed to pull image "{...}cephcsi/cephcsi:3.{version}"'
  lasts: true
  means: 'the tag lacks its first letter: the images of the CSI driver are called v3.{version}; the examples of Rook 1.15.2 to 1.15.4 have that mistake'
  cure: 'Write v3.{version} in ROOK_CSI_CEPH_IMAGE in the ConfigMap rook-ceph-operator-config, or remove that setting, so that Rook chooses the image that fits.'
  seen: 'Failed to pull image "quay.io/cephcsi/cephcsi:3.12.2": rpc error: code = NotFound desc = failed to pull and unpack image'
  source: https://github.com/rook/rook/commit/55441ee40
- says: 'Either ''--upgrade'' or ''--rbd-data-pool-name <pool_name>'' should be specified'
  lasts: true
  releases: 'rook <1.16.3'
  means: 'the script of this Rook release wants an RBD pool even if only CephFS or object storage is to be used'
  cure: 'Take create-external-cluster-resources.py of Rook 1.16.3 or later, which does without, or give it any RBD pool with --rbd-data-pool-name.'
  seen: 'Execution Failed: Either ''--upgrade'' or ''--rbd-data-pool-name <pool_name>'' should be specified'
  source: https://github.com/rook/rook/commit/6cf97fd32
- says: 'no matches for kind "{kind}" in version'
  in: [rook-ceph-operator, cephcluster]
  if: ['Deployment/rook-ceph-operator spec.template.spec.containers.*.image has rook/ceph:master']
  lasts: true
  means: 'the operator runs the image master, which is under development and newer than the installed CRDs; the chart rook-ceph 1.17.0 asks for it by mistake'
  cure: 'Upgrade the chart rook-ceph to 1.17.1 or later, which asks for a release again, or set image.tag in its values to the release of the chart.'
  seen: 'no matches for kind "CephNVMeOFGateway" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/commit/90d5d297e
- says: 'starting Rook {version} with arguments'
  in: [rook-ceph-operator]
  if: ['Deployment/rook-ceph-operator spec.template.spec.containers.*.image has rook/ceph:master']
  weak: true
  lasts: true
  means: 'the operator is a build of the image master, which is under development and does not fit the roles and CRDs of a release; the chart rook-ceph 1.17.0 asks for it by mistake'
  cure: 'Upgrade the chart rook-ceph to 1.17.1 or later, which asks for a release again, or set image.tag in its values to the release of the chart.'
  seen: 'I | rookcmd: starting Rook v1.17.0-alpha.0.312.g8c6c1c1a2 with arguments ''/usr/local/bin/rook ceph operator'''
  source: https://github.com/rook/rook/commit/90d5d297e
- says: 'failed to create erasure code profile for pool "{pool}"{...}exit status 1'
  unless: 'exit status 1{more}'
  if: ['Object spec.erasureCoded.algorithm']
  lasts: true
  releases: 'rook >=1.17.8'
  means: 'the pool {pool} has another erasure code profile than its CephBlockPool or object store asks for, mostly since Rook before 1.17.8 ignored the algorithm, which is {value} there, and Ceph refuses the change'
  cure: 'Look up the plugin of the profile, and write that one as algorithm, or leave algorithm out. Never force another plugin on the profile: the data of the pool could no longer be read.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd erasure-code-profile get {pool}_ecprofile']
  seen: 'failed to create pool "ec-pool": failed to create erasure code profile for pool "ec-pool": failed to set ec-profile: exit status 1'
  source: https://github.com/rook/rook/commit/18e119dc3
- says: 'CaBundle secret should be ''Opaque'' type'
  if: ['Object spec.gateway.caBundleRef']
  lasts: true
  releases: 'rook <1.16.3'
  means: 'the Secret {value} in spec.gateway.caBundleRef is missing or not of type Opaque; this release of Rook says the same for both'
  cure: 'Make the Secret {value} with kubectl create secret generic in the namespace of the object store, with the certificates under the key cabundle. One of another type must be deleted first.'
  run: ['kubectl -n {ns} get secret {value}']
  seen: 'failed to create object store deployments: CaBundle secret should be ''Opaque'' type'
  source: https://github.com/rook/rook/commit/6935dfdc4
- says: 'Module ''devicehealth'' has failed'
  if: ['CephCluster spec.mon.stretchCluster']
  releases: 'rook <1.16.5, ceph >=19.0.0'
  means: 'in a new stretch cluster this release of Rook turns on the stretch mode before the pool .mgr exists, and the module fails over that'
  cure: 'Let another mgr take over, since a failed module does not start again by itself; the operator goes on once the error is gone. Rook 1.16.5 and later wait for the pool first.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail']
  seen: '[ERR] MGR_MODULE_ERROR: Module ''devicehealth'' has failed: disk I/O error'
  source: https://github.com/rook/rook/pull/15470
- says: 'failed to get csiaddonsNode object: failed to get pod{...}cannot get resource "pods"'
  lasts: true
  releases: 'rook >=1.16.0, rook <1.18'
  means: 'the roles of the CSI drivers are older than this release of Rook, whose CSI-Addons sidecar looks up its own pod when it starts'
  cure: 'Apply common.yaml of the Rook release that runs. With the Helm chart rook-ceph set csi.csiAddons.enabled to true instead, which brings the roles along.'
  seen: 'Failed to create csiaddonsnode: failed to get csiaddonsNode object: failed to get pod: pods "csi-rbdplugin-provisioner-5d4f7b-x2x9k" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot get resource "pods" in API group "" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/commit/501e0ea0a
- says: 'restarting the mgr module: dashboard'
  if: ['CephCluster spec.dashboard.ssl = true']
  weak: true
  releases: 'rook <1.14.9'
  means: 'with SSL this release of Rook starts the dashboard anew each time it goes over the cluster, and the active mgr may change by that'
  cure: 'Upgrade Rook to 1.14.9 or later, which restarts it only after a change. Storage is not touched meanwhile.'
  seen: 'I | op-mgr: restarting the mgr module: dashboard'
  source: https://github.com/rook/rook/commit/6ce616bf9
- says: 'is not ok-to-stop. will try updating it again later'
  if: ['CephCluster spec.storage.nodes.0.name', 'CephCluster no spec.storage.nodes.1.name', 'CephCluster no spec.storage.useAllNodes', 'CephCluster no spec.storage.storageClassDeviceSets']
  lasts: true
  releases: 'rook >=1.16.4'
  means: 'all OSDs are on the node {value}, so some data is always away while one of them restarts, and since Rook 1.16.4 the update waits there, too'
  cure: 'Set spec.skipUpgradeChecks of the CephCluster to true until the update is through. The volumes stand still for a moment while each OSD restarts.'
  seen: 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/commit/e068e156c
- says: 'waiting for CSI config map to be created'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_DISABLE_DRIVER = true']
  releases: 'rook >=1.14.0, rook <1.14.3'
  lasts: true
  means: 'the CSI drivers are switched off by ROOK_CSI_DISABLE_DRIVER, and this release then never makes the ConfigMap rook-ceph-csi-config that it waits for before the monitors'
  cure: 'Set ROOK_CSI_DISABLE_DRIVER to "false" in the ConfigMap rook-ceph-operator-config, at least until the cluster stands, or upgrade Rook to 1.14.3 or later. The operator then goes on by itself.'
  run: ['kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_DISABLE_DRIVER":"false"}}''']
  seen: 'failed to save mons: failed to update csi cluster config: waiting for CSI config map to be created: configmaps "rook-ceph-csi-config" not found'
  source: https://github.com/rook/rook/issues/14123
- says: 'failed to fetch current csi config map: configmaps "rook-ceph-csi-config" not found'
  if: ['ConfigMap/rook-ceph-operator-config no metadata.name']
  releases: 'rook >=1.8.0, rook <1.8.3'
  lasts: true
  means: 'the ConfigMap rook-ceph-operator-config does not exist, and without it this release neither makes rook-ceph-csi-config nor deploys the CSI drivers'
  cure: 'Create the ConfigMap rook-ceph-operator-config, from operator.yaml of the installed release or empty, then restart the operator. Rook 1.8.3 and later does without it.'
  run: ['kubectl -n {operator_ns} create configmap rook-ceph-operator-config', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to update csi cluster config: failed to fetch current csi config map: configmaps "rook-ceph-csi-config" not found'
  source: https://github.com/rook/rook/issues/9602
- says: 'MDS_ALL_DOWN'
  if: ['Object spec.metadataServer.startupProbe.probe']
  releases: 'rook >=1.12.0, rook <1.17.7'
  lasts: true
  means: 'the CephFilesystem has a startupProbe of its own, at which this Rook release stops before it makes the MDS'
  cure: 'Take startupProbe out of spec.metadataServer of the CephFilesystem, or upgrade Rook to 1.17.7 or later. The operator then makes the MDS pods by itself.'
  run: ['kubectl -n {ns} patch cephfilesystem {object} --type json -p ''[{"op":"remove","path":"/spec/metadataServer/startupProbe"}]''']
  seen: 'MDS_ALL_DOWN: fs shared is offline because no MDS is active for it'
  source: https://github.com/rook/rook/issues/16063
- says: '+ ceph-volume raw list'
  in: [hangs]
  lasts: true
  means: 'ceph-volume waits for a block device that gives no answer, mostly a mapped RBD volume of a pod on this node, which waits for the very OSDs that are down'
  cure: 'Restart the nodes of these OSDs one after the other: that frees them of mapped volumes, and the OSDs then start with their data. Upgrade Rook to 1.16.4 or later, where ceph-volume passes over such devices.'
  run: ['# one node at a time: systemctl reboot  # on {node}', 'kubectl get volumeattachments -o wide']
  seen: '+ ceph-volume raw list /dev/sdb'
  source: https://github.com/rook/rook/pull/15377
- says: 'pool "{pool}" cannot be deleted because it is not empty or has dependents'
  releases: 'rook >=1.17.0, rook <1.17.8'
  lasts: true
  means: 'the pool {pool} still holds images of volumes, or it no longer exists in Ceph, which this Rook release takes for the same'
  cure: 'See with "ceph osd pool ls" whether {pool} is there. If it is not, no data is left: upgrade Rook to 1.17.8 or later, or take the finalizer off the CephBlockPool. If it is, delete the PVCs and snapshots that use it; the deletion then ends.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls', 'kubectl get pv -o custom-columns=NAME:.metadata.name,POOL:.spec.csi.volumeAttributes.pool,IMAGE:.spec.csi.volumeAttributes.imageName']
  seen: 'failed to delete pool "archive". : pool "archive" cannot be deleted because it is not empty or has dependents'
  source: https://github.com/rook/rook/issues/16328
- says: 'subvolumegroup.(*ReconcileCephFilesystemSubVolumeGroup)'
  releases: 'rook <1.18.8'
  means: 'this release of Rook crashes over a subvolume group whose filesystem was only just made, and then does not try again'
  cure: 'Restart the operator: the filesystem has its status by now, so the subvolume group is made. Rook 1.18.8 and newer wait for the filesystem.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'github.com/rook/rook/pkg/operator/ceph/file/subvolumegroup.(*ReconcileCephFilesystemSubVolumeGroup).reconcile(0xc000a1e000, {{{0xc0012a4f60, 0x9}, {0xc0012a4f50, 0x3}}})'
  source: https://github.com/rook/rook/commit/fb7226698
- says: 'PGs are not clean from previous drain event{...}StateName:active+clean+snaptrim'
  releases: 'rook <1.18.8'
  means: 'Ceph is only tidying up after deleted snapshots, which this release of Rook takes for damage, so it allows no next drain'
  cure: 'The data is complete. Upgrade Rook to 1.18.8 or later, or set spec.disruptionManagement.pgHealthyRegex of the CephCluster as below; the next drain then succeeds.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"disruptionManagement":{"pgHealthyRegex":"^active([+](clean|deep|scrubbing|snaptrim|snaptrim_wait))+$"}}}''']
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+clean Count:120} {StateName:active+clean+snaptrim_wait Count:9}]"'
  source: https://github.com/rook/rook/commit/c0eb34815
- says: 'PGs are not healthy to update OSDs{...}StateName:active+clean+snaptrim'
  releases: 'rook <1.18.8'
  means: 'Ceph is only tidying up after deleted snapshots, which this release of Rook takes for damage, so it updates no OSD meanwhile'
  cure: 'The data is complete. Upgrade Rook to 1.18.8 or later, or set spec.disruptionManagement.pgHealthyRegex of the CephCluster as below; the update then goes on.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"disruptionManagement":{"pgHealthyRegex":"^active([+](clean|deep|scrubbing|snaptrim|snaptrim_wait))+$"}}}''']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+clean Count:120} {StateName:active+clean+snaptrim Count:9}]"'
  source: https://github.com/rook/rook/commit/c0eb34815
- says: 'path.type: Unsupported value: "Prefix"'
  releases: 'rook >=1.18.0, rook <1.18.8'
  means: 'the chart rook-ceph-cluster of this release writes the path type Prefix, which only an Ingress has and an HTTPRoute has not'
  cure: 'Set host.pathType of the route in the values of the chart to PathPrefix, or use the chart 1.18.8 or later.'
  seen: 'HTTPRoute.gateway.networking.k8s.io "rook-ceph-dashboard" is invalid: spec.rules[0].matches[0].path.type: Unsupported value: "Prefix": supported values: "Exact", "PathPrefix", "RegularExpression"'
  source: https://github.com/rook/rook/commit/adad69fb2
- says: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.18.5, rook <1.18.10'
  restart_cures: true
  means: 'the mons did not answer when the OSD asked for its newest key, and this release of Rook then empties the key file of the OSD, so that it cannot log in'
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key anew. The data is whole: do not purge the OSD. Rook 1.18.10 and 1.19.2 keep the file.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon']
  seen: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/d69ffdfd2
- says: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.19.0, rook <1.19.2'
  restart_cures: true
  means: 'the mons did not answer when the OSD asked for its newest key, and this release of Rook then empties the key file of the OSD, so that it cannot log in'
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key anew. The data is whole: do not purge the OSD. Rook 1.18.10 and 1.19.2 keep the file.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon']
  seen: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/d69ffdfd2
- says: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.18.5, rook <1.18.10'
  restart_cures: true
  means: 'the mons did not answer when the encrypted OSD asked for its key, and this release of Rook then empties the file lockbox.keyring, so that the disk cannot be unlocked'
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key anew. The data is whole: do not purge the OSD. Rook 1.18.10 and 1.19.3 keep the file.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon']
  seen: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/931006fb9
- says: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.19.0, rook <1.19.3'
  restart_cures: true
  means: 'the mons did not answer when the encrypted OSD asked for its key, and this release of Rook then empties the file lockbox.keyring, so that the disk cannot be unlocked'
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key anew. The data is whole: do not purge the OSD. Rook 1.18.10 and 1.19.3 keep the file.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon']
  seen: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/931006fb9
- says: 'RADOS timed out (error connecting to the cluster)'
  in: [cephx-keyring-update]
  releases: 'rook >=1.18.0, rook <1.18.5'
  means: 'the mons do not answer, and in this release of Rook no OSD starts before they do'
  cure: 'Bring the mons back to quorum first; the OSDs then start by themselves. Rook 1.18.5 and later start them with the key that they have.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon']
  seen: '[errno 110] RADOS timed out (error connecting to the cluster)'
  source: https://github.com/rook/rook/commit/d9d31fe52
- says: 'as metadataDevice for device /dev/dm-'
  releases: 'rook <1.19.2'
  means: 'the new OSD shall lie on a multipath disk and have a metadata device, and this release of Rook hands ceph-volume a name of the disk that it does not know'
  cure: 'Upgrade Rook to 1.19.2 or later. Until then leave out metadataDevice for this disk in spec.storage of the CephCluster; without it the OSD is made.'
  seen: 'using /dev/nvme0n1 as metadataDevice for device /dev/dm-0 and let ceph-volume lvm batch decide how to create volumes'
  source: https://github.com/rook/rook/issues/17057
- says: 'failed to enable mirroring type "{mode}" for pool "{pool}"'
  if: ['Object spec.erasureCoded.dataChunks > 0']
  means: 'the pool {pool} is erasure coded, and Ceph mirrors only replicated pools'
  cure: 'Remove spec.mirroring from the CephBlockPool {pool}. Images that only keep their data there are mirrored with the replicated pool in which they are listed. Rook 1.19.3 and later ignore the setting.'
  seen: 'failed to enable mirroring type "image" for pool "ec-data". rbd: mirror mode set failed: (95) Operation not supported: exit status 95'
  source: https://github.com/rook/rook/commit/9f932d477
- says: 'failed to get object context'
  if: ['Object metadata.deletionTimestamp']
  releases: 'rook <1.19.3'
  means: 'the object store shall be deleted, but its realm, zone group or zone is gone already, and this release of Rook then stops'
  cure: 'Upgrade Rook to 1.19.3 or later, which deletes it all the same. Or make the missing CephObjectRealm, CephObjectZoneGroup or CephObjectZone again until the object store is gone.'
  run: ['kubectl -n {ns} get cephobjectrealm,cephobjectzonegroup,cephobjectzone']
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to get object context: failed to get realm/zone group/zone for object store "rook-ceph/my-store"'
  source: https://github.com/rook/rook/commit/b47d2c2f7
- says: 'failed to get admin ops API context'
  if: ['Object metadata.deletionTimestamp']
  releases: 'rook <1.19.3'
  means: 'the object store shall be deleted, and this release of Rook first wants to ask it for buckets, which fails when its pools do not exist'
  cure: 'Upgrade Rook to 1.19.3 or later, which deletes a store without pools. If the pools exist, get their placement groups active; Rook then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls']
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to get admin ops API context: failed to create or retrieve rgw admin ops user'
  source: https://github.com/rook/rook/commit/a7f176b36
- says: 'error when evicting pods/"rook-ceph-rgw-{store}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-rgw-{store} status.expectedPods = 1']
  releases: 'rook <1.19.7'
  means: 'the object store {store} had several gateways before and now has one, and this release of Rook leaves the old budget, which forbids to stop it'
  cure: 'Delete the PodDisruptionBudget rook-ceph-rgw-{store}; the drain then goes on, and the gateway starts on another node. Rook 1.19.7 and 1.20.1 delete it by themselves.'
  run: ['kubectl -n {ns} delete pdb rook-ceph-rgw-{store}']
  seen: 'error when evicting pods/"rook-ceph-rgw-my-store-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- says: 'error when evicting pods/"rook-ceph-rgw-{store}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-rgw-{store} status.expectedPods = 1']
  releases: 'rook >=1.20.0, rook <1.20.1'
  means: 'the object store {store} had several gateways before and now has one, and this release of Rook leaves the old budget, which forbids to stop it'
  cure: 'Delete the PodDisruptionBudget rook-ceph-rgw-{store}; the drain then goes on, and the gateway starts on another node. Rook 1.19.7 and 1.20.1 delete it by themselves.'
  run: ['kubectl -n {ns} delete pdb rook-ceph-rgw-{store}']
  seen: 'error when evicting pods/"rook-ceph-rgw-my-store-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- says: 'error when evicting pods/"rook-ceph-mds-{fs}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-mds-{fs} status.expectedPods = 1']
  releases: 'rook <1.19.7'
  means: 'the filesystem {fs} had several MDS before and now has one, and this release of Rook leaves the old budget, which forbids to stop it'
  cure: 'Delete the PodDisruptionBudget rook-ceph-mds-{fs}; the drain then goes on, and the MDS starts on another node. Rook 1.19.7 and 1.20.1 delete it by themselves.'
  run: ['kubectl -n {ns} delete pdb rook-ceph-mds-{fs}']
  seen: 'error when evicting pods/"rook-ceph-mds-myfs-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- says: 'error when evicting pods/"rook-ceph-mds-{fs}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-mds-{fs} status.expectedPods = 1']
  releases: 'rook >=1.20.0, rook <1.20.1'
  means: 'the filesystem {fs} had several MDS before and now has one, and this release of Rook leaves the old budget, which forbids to stop it'
  cure: 'Delete the PodDisruptionBudget rook-ceph-mds-{fs}; the drain then goes on, and the MDS starts on another node. Rook 1.19.7 and 1.20.1 delete it by themselves.'
  run: ['kubectl -n {ns} delete pdb rook-ceph-mds-{fs}']
  seen: 'error when evicting pods/"rook-ceph-mds-myfs-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- says: 'could not find node "{name}" hostname label'
  releases: 'rook <1.19.7'
  means: 'no node is called {name}; if {name} is only the label kubernetes.io/hostname of a node, this release of Rook looks for it in a wrong way'
  cure: 'If the node was removed for good, take it out of spec.storage.nodes. If its hostname label differs from its name, upgrade Rook to 1.19.7, 1.20.1 or later.'
  run: ['kubectl get nodes -L kubernetes.io/hostname']
  seen: 'could not get the node for topology labels: could not find node "worker-1" hostname label: unable to parse requirement: <nil>: Invalid value'
  source: https://github.com/rook/rook/commit/d9357dbfd
- says: 'could not find node "{name}" hostname label'
  releases: 'rook >=1.20.0, rook <1.20.1'
  means: 'no node is called {name}; if {name} is only the label kubernetes.io/hostname of a node, this release of Rook looks for it in a wrong way'
  cure: 'If the node was removed for good, take it out of spec.storage.nodes. If its hostname label differs from its name, upgrade Rook to 1.19.7, 1.20.1 or later.'
  run: ['kubectl get nodes -L kubernetes.io/hostname']
  seen: 'could not get the node for topology labels: could not find node "worker-1" hostname label: unable to parse requirement: <nil>: Invalid value'
  source: https://github.com/rook/rook/commit/d9357dbfd
- says: 'exceeded max retry count waiting for monitors to reach quorum'
  if: ['CephCluster spec.mon.floatingMon.name', 'Service/rook-ceph-mon-{value} spec.selector.app = rook-ceph-mon']
  releases: 'rook >=1.20.0, rook <1.20.4'
  means: 'the Service of the floating mon {value} leads to no pod in this release of Rook, so the other mons do not reach it'
  cure: 'Upgrade Rook to 1.20.4 or later, which corrects the selector of the Service. The two other mons keep quorum as long as both run: restart no node meanwhile.'
  run: ['kubectl -n {ns} get service,endpointslice | grep rook-ceph-mon']
  seen: 'failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/commit/f37609944
- says: 'is higher than the external cluster version'
  releases: 'rook <1.20.5'
  means: 'the Ceph image of this external CephCluster is newer than what the provider runs; or, if the line names the same release twice, this release of Rook takes another build of it for a newer one'
  cure: 'Set spec.cephVersion.image to the very image that the provider runs. For the same release in different builds Rook 1.20.5 or later is enough. Volumes that are mounted are not touched.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion.image}''']
  seen: 'local cluster ceph version "19.2.3-0 squid" is higher than the external cluster version "19.2.3-0 squid", this must never happen'
  source: https://github.com/rook/rook/commit/058cdc234
- says: 'no osds available for the device class "{class}"'
  if: ['CephCluster spec.storage.allowDeviceClassUpdate = true']
  releases: 'rook <1.19.6'
  means: 'allowDeviceClassUpdate is on, and this release of Rook then puts OSDs back into the class of their disk if their own class stands at a single device in spec.storage'
  cure: 'Upgrade Rook to 1.19.6 or later. Or set allowDeviceClassUpdate to false, then give each OSD its class back with "ceph osd crush rm-device-class" and "ceph osd crush set-device-class {class}". Data moves then.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'failed to create pool: no osds available for the device class "nvme"'
  source: https://github.com/rook/rook/issues/16834
- says: 'connecting failed: rados: ret=-110'
  if: ['CephCluster spec.network.connections.requireMsgr2 = true', 'CephConnection/{ns} spec.monitors has :6789']
  releases: 'rook >=1.18.0, rook <1.18.5'
  means: 'requireMsgr2 is on, so the mons listen only on port 3300, and this release of Rook tells the CSI drivers the old port 6789'
  cure: 'Upgrade Rook to 1.18.5 or later. Until then correct the port in spec.monitors of the CephConnection in {ns}, or set requireMsgr2 to false. Waiting claims go on by themselves.'
  run: ['kubectl -n {ns} get cephconnections.csi.ceph.io -o jsonpath=''{.items[*].spec.monitors}''']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/commit/76a7132c5
- says: 'connecting failed: rados: ret=-110'
  if: ['CephCluster spec.network.connections.encryption.enabled = true', 'CephConnection/{ns} spec.monitors has :6789']
  releases: 'rook >=1.18.0, rook <1.18.5'
  means: 'the network of Ceph is encrypted, so the mons listen only on port 3300, and this release of Rook tells the CSI drivers the old port 6789'
  cure: 'Upgrade Rook to 1.18.5 or later. Until then correct the port in spec.monitors of the CephConnection in {ns}. Waiting claims go on by themselves.'
  run: ['kubectl -n {ns} get cephconnections.csi.ceph.io -o jsonpath=''{.items[*].spec.monitors}''']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/commit/76a7132c5
- says: 'skipping device "{device}" because it contains a filesystem "crypto_LUKS"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters = true']
  releases: 'rook >=1.18.0, rook <1.18.3'
  means: 'wipeDevicesFromOtherClusters is on, but this release of Rook does not recognize encrypted OSDs of a former cluster, such as that on {device}'
  cure: 'See in the header of the disk (below, on the node) which cluster it belongs to. If that cluster is gone for good, upgrade Rook to 1.18.3 or later, which then wipes the disk by itself.'
  run: ['cryptsetup luksDump /dev/{device} | grep ceph_fsid']
  seen: 'skipping device "sdb" because it contains a filesystem "crypto_LUKS"'
  source: https://github.com/rook/rook/commit/ec271bdde
- says: 'belonging to a different ceph cluster "{fsid}" since not a desired device'
  means: 'the disk has an OSD of another cluster ({fsid}), and spec.storage does not name it, or, before Rook 1.19.3, names it as a logical volume by another path'
  cure: 'If cluster {fsid} is gone for good and this one shall have the disk, name it in spec.storage of the CephCluster as this line does, or upgrade Rook to 1.19.3 or later. Otherwise leave it: the data on it may be needed.'
  seen: 'skip wiping OSD 3 device "/dev/rhel/ceph-data" belonging to a different ceph cluster "1a2b3c4d-0000-4000-8000-1a2b3c4d5e6f" since not a desired device'
  source: https://github.com/rook/rook/commit/475fc7c7a
- says: 'didn''t match Pod''s node affinity/selector'
  in: [rook-ceph-osd-prepare]
  if: ['Object spec.nodeSelector.kubernetes\.io/hostname']
  releases: 'rook <1.19'
  means: 'the node {value} of this job was removed from the cluster, and this release of Rook leaves the job behind'
  cure: 'If {value} is gone for good, delete the job; no data belongs to it. If the node is there, give it back its label kubernetes.io/hostname. Rook 1.19 and later delete it by themselves.'
  run: ['kubectl -n {ns} get jobs -l app=rook-ceph-osd-prepare -o custom-columns=NAME:.metadata.name,NODE:.spec.template.spec.nodeSelector']
  seen: '0/5 nodes are available: 5 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/commit/82a7edc26
- says: 'user.(*ReconcileObjectStoreUser).generateCephUserSecret'
  means: 'the user has no key in the object store any more, and this release of Rook crashes over that and does not try again'
  cure: 'Make a key for the user with the command below (its name is that of the CephObjectStoreUser), then restart the operator, which writes it to the Secret. The buckets stay.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key create --uid=<user> --key-type=s3 --gen-access-key --gen-secret', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'github.com/rook/rook/pkg/operator/ceph/object/user.(*ReconcileObjectStoreUser).generateCephUserSecret(0xc000a1e000, 0xc0012a4f60, 0xc0012a4f50)'
  source: https://github.com/rook/rook/commit/7f2a68fa9
- says: 'failed to get, create, or update auth key for {user}'
  releases: 'rook <1.19.10'
  means: 'the operator could neither make the Ceph user {user} nor change its rights, and this release of Rook shows the error of the first attempt, not the one that matters'
  cure: 'See with the command below whether {user} exists. If the mons answer, restart the operator to let it try again; Rook 1.19.10 and 1.20.6 show the true error.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get {user}']
  seen: 'failed to generate keyring: failed to get, create, or update auth key for client.crash: exit status 22'
  source: https://github.com/rook/rook/commit/d150d02be
- says: 'failed to get, create, or update auth key for {user}'
  releases: 'rook >=1.20.0, rook <1.20.6'
  means: 'the operator could neither make the Ceph user {user} nor change its rights, and this release of Rook shows the error of the first attempt, not the one that matters'
  cure: 'See with the command below whether {user} exists. If the mons answer, restart the operator to let it try again; Rook 1.19.10 and 1.20.6 show the true error.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get {user}']
  seen: 'failed to generate keyring: failed to get, create, or update auth key for client.crash: exit status 22'
  source: https://github.com/rook/rook/commit/d150d02be
- says: 'error occurred waiting for deployments to be updated{...}context canceled'
  releases: 'rook <1.18.10'
  restart_cures: true
  means: 'the CephCluster was changed while OSDs were updated, and this release of Rook goes on waiting for up to 20 minutes before it takes up the change'
  cure: 'Wait, or restart the operator, which begins anew at once. The OSDs are not touched by that. Rook 1.18.10 and 1.19.1 stop waiting by themselves.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'error occurred waiting for deployments to be updated. retrying after 2s. failed to list deployments: context canceled'
  source: https://github.com/rook/rook/commit/33046734b
- says: 'error occurred waiting for deployments to be updated{...}context canceled'
  releases: 'rook >=1.19.0, rook <1.19.1'
  restart_cures: true
  means: 'the CephCluster was changed while OSDs were updated, and this release of Rook goes on waiting for up to 20 minutes before it takes up the change'
  cure: 'Wait, or restart the operator, which begins anew at once. The OSDs are not touched by that. Rook 1.18.10 and 1.19.1 stop waiting by themselves.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'error occurred waiting for deployments to be updated. retrying after 2s. failed to list deployments: context canceled'
  source: https://github.com/rook/rook/commit/33046734b
- says: 'specified rule {rule} doesn''t exist'
  releases: 'rook >=1.20'
  lasts: true
  means: 'the CRUSH rule {rule} does not exist; since 1.20 Rook deletes rules that no pool uses when it starts, also those that you made yourself'
  cure: 'Make the rule {rule} again and give it to the pool at once. To keep rules that wait for a pool, set ROOK_DELETE_UNUSED_CRUSH_RULES: "false" in the ConfigMap rook-ceph-operator-config first.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rule ls']
  seen: 'Error ENOENT: specified rule by-rack doesn''t exist'
  source: https://github.com/rook/rook/commit/24a35e4e7
- says: 'task ceph-volume:{pid} blocked for more than {seconds} seconds'
  means: 'ceph-volume reads all disks of the node to find that of its OSD, and hangs at a mapped RBD volume that needs this very OSD'
  cure: 'Restart the node, and keep pods with RBD volumes off it (cordon it) until its OSDs run. The data is whole. Rook 1.20.2 and later leave RBD volumes out when they search a renamed disk.'
  run: ['kubectl cordon {node}']
  seen: 'INFO: task ceph-volume:12345 blocked for more than 120 seconds.'
  source: https://github.com/rook/rook/commit/da07f0c47
- says: 'an account with this ID or name already exists in RGW'
  releases: 'rook >=1.20.0, rook <1.20.3'
  means: 'a CephObjectStoreAccount of this name existed before, and this release of Rook leaves the account in the object store when its object is deleted'
  cure: 'Look which users belong to the old account. If there are none, remove it with "radosgw-admin account rm"; Rook then makes the new one. Rook 1.20.3 and later remove it by themselves.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin account list']
  seen: 'failed to create account with ID "RGW12345678901234567" and name "team-a": an account with this ID or name already exists in RGW; ensure no conflicting account exists'
  source: https://github.com/rook/rook/commit/cca7020f0
- says: 'curl: (3)'
  in: [multus-validation-test-host-checker, readiness-check-web-server]
  releases: 'rook <1.19.9'
  means: 'the public network has IPv6 addresses, which the network test of this release of Rook writes in a wrong way for its host check'
  cure: 'The network need not be wrong. Run the test with the image of Rook 1.19.9, 1.20.4 or later.'
  seen: 'Readiness probe failed: curl: (3) URL rejected: Port number was not a decimal number between 0 and 65535'
  source: https://github.com/rook/rook/commit/62e05a464
- says: 'curl: (3)'
  in: [multus-validation-test-host-checker, readiness-check-web-server]
  releases: 'rook >=1.20.0, rook <1.20.4'
  means: 'the public network has IPv6 addresses, which the network test of this release of Rook writes in a wrong way for its host check'
  cure: 'The network need not be wrong. Run the test with the image of Rook 1.19.9, 1.20.4 or later.'
  seen: 'Readiness probe failed: curl: (3) URL rejected: Port number was not a decimal number between 0 and 65535'
  source: https://github.com/rook/rook/commit/62e05a464
- says: 'failed to perform validation before cluster creation{...}context canceled'
  releases: 'rook <1.18.3'
  restart_cures: true
  means: 'the CephCluster was changed while the operator worked on it, and this release of Rook then checks it with a request that is cancelled already'
  cure: 'Restart the operator. Rook 1.18.3 and later no longer have this fault.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to perform validation before cluster creation: failed to validate kms connection details: failed to fetch kms token secret "rook-vault-token": context canceled'
  source: https://github.com/rook/rook/commit/1ff7604f8
- says: 'waiting for radosNamespace to get created'
  releases: 'rook <1.20.4'
  weak: true
  means: 'import-external-cluster.sh waits for the rados namespace before it has made the Secret by which the operator reaches the cluster, and gives up after 20 seconds'
  cure: 'Take import-external-cluster.sh of Rook 1.20.4 or later, and run it with the same variables: it makes the Secrets first. Nothing is changed on the external cluster.'
  seen: 'waiting for radosNamespace to get created'
  source: https://github.com/rook/rook/commit/56153b344
- says: 'waiting for subVolumeGroup to get created'
  releases: 'rook >=1.18.7, rook <1.20.4'
  weak: true
  means: 'import-external-cluster.sh waits for the subvolume group before it has made the Secret by which the operator reaches the cluster, and gives up after 20 seconds'
  cure: 'Take import-external-cluster.sh of Rook 1.20.4 or later, and run it with the same variables: it makes the Secrets first. Nothing is changed on the external cluster.'
  seen: 'waiting for subVolumeGroup to get created'
  source: https://github.com/rook/rook/commit/56153b344
- says: 'didn''t match pod anti-affinity rules'
  in: [rook-ceph.rbd.csi.ceph.com-ctrlplugin, rook-ceph.cephfs.csi.ceph.com-ctrlplugin]
  releases: 'rook >=1.18.0, rook <1.18.3'
  lasts: true
  means: 'the CSI controller is being updated, and this release of Rook starts the new pod before an old one stops, for which there is no free node'
  cure: 'Upgrade Rook to 1.18.3 or later. Until then set CSI_PROVISIONER_REPLICAS: "1" in the ConfigMap rook-ceph-operator-config, so that a node gets free. Mounted volumes are not touched.'
  run: ['kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PROVISIONER_REPLICAS":"1"}}''']
  seen: '0/2 nodes are available: 2 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/rook/rook/commit/333082c39
- says: 'failed to set ceph blockpool rados namespace "{name}" status to {...}the object has been modified'
  releases: 'rook <1.18.8'
  restart_cures: true
  means: 'something else changed the CephBlockPoolRadosNamespace {name} at the same moment, and this release of Rook then does not write its state a second time'
  cure: 'Restart the operator: it writes the state anew. The rados namespace itself exists. Rook 1.18.8 and later try again by themselves.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to set ceph blockpool rados namespace "rook-ceph/ns-a" status to "Ready". Operation cannot be fulfilled on cephblockpoolradosnamespaces.ceph.rook.io "ns-a": the object has been modified; please apply your changes to the latest version and try again'
  source: https://github.com/rook/rook/commit/c8ee7305d
- says: 'failed to set ceph filesystem subvolume group "{name}" status to {...}the object has been modified'
  releases: 'rook <1.18.8'
  restart_cures: true
  means: 'something else changed the CephFilesystemSubVolumeGroup {name} at the same moment, and this release of Rook then does not write its state a second time'
  cure: 'Restart the operator: it writes the state anew. The subvolume group itself exists. Rook 1.18.8 and later try again by themselves.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to set ceph filesystem subvolume group "rook-ceph/group-a" status to "Ready". Operation cannot be fulfilled on cephfilesystemsubvolumegroups.ceph.rook.io "group-a": the object has been modified; please apply your changes to the latest version and try again'
  source: https://github.com/rook/rook/commit/e9d5efb3e
- says: 'Request to Vault failed with error'
  if: ['Object spec.gateway.caBundleRef']
  releases: 'rook =1.19.0, ceph >=20.0.0'
  means: 'Rook 1.19.0 gives the gateway the certificates of {value} in a file that it must not read, so it trusts no server that needs them'
  cure: 'Upgrade Rook to 1.19.1 or later, and let it restart the gateways. The objects are whole; never delete the keys.'
  seen: 'ERROR: Request to Vault failed with error -5'
  source: https://github.com/rook/rook/commit/5e3f7f8bc
- says: 'osd.{id}: "{uuid}" belonging to a different ceph cluster "{fsid}"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters = true']
  releases: 'rook >=1.18.0, rook <1.18.11'
  means: 'wipeDevicesFromOtherClusters is on, but OSDs of newer Ceph releases keep their label at several places of the disk, and this release of Rook clears only the first'
  cure: 'Make sure that the cluster {fsid} is gone for good. Then upgrade Rook to 1.18.11, 1.19.4 or later, which clears all of them and makes the OSD anew.'
  seen: 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/pull/17225
- says: 'osd.{id}: "{uuid}" belonging to a different ceph cluster "{fsid}"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters = true']
  releases: 'rook >=1.19.0, rook <1.19.4'
  means: 'wipeDevicesFromOtherClusters is on, but OSDs of newer Ceph releases keep their label at several places of the disk, and this release of Rook clears only the first'
  cure: 'Make sure that the cluster {fsid} is gone for good. Then upgrade Rook to 1.18.11, 1.19.4 or later, which clears all of them and makes the OSD anew.'
  seen: 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/pull/17225
- says: 'cat: /host/etc/hostname: No such file or directory'
  in: [rook-ceph-mon]
  releases: 'rook >=1.20.0, rook <1.20.3'
  means: 'this release of Rook reads the name of the node from /etc/hostname before it starts the floating mon, and this node has no such file'
  cure: 'Upgrade Rook to 1.20.3 or later, which takes the name from Kubernetes. Until then write the name of the node into /etc/hostname there; the mon then starts by itself.'
  run: ['kubectl get node {node}']
  seen: 'cat: /host/etc/hostname: No such file or directory'
  source: https://github.com/rook/rook/commit/c49ef5f07
- says: 'Driver "{name}" in namespace "{...}" exists and cannot be imported into the current release'
  means: 'the operator made the Driver {name} before Rook 1.20, and the chart ceph-csi-drivers does not take over what it did not make'
  cure: 'Mark the Driver for Helm with the two commands below, then install the chart again. Do not delete it: the pods that mount volumes belong to it. Rook 1.19.5 and later mark it before the upgrade.'
  run: ['kubectl -n {operator_ns} label drivers.csi.ceph.io {name} app.kubernetes.io/managed-by=Helm --overwrite', 'kubectl -n {operator_ns} annotate drivers.csi.ceph.io {name} meta.helm.sh/release-name=ceph-csi-drivers meta.helm.sh/release-namespace={operator_ns} --overwrite']
  seen: 'Error: INSTALLATION FAILED: Unable to continue with install: Driver "rook-ceph.rbd.csi.ceph.com" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Upgrade/rook-upgrade.md
- says: 'OperatorConfig "{name}" in namespace "{...}" exists and cannot be imported into the current release'
  means: 'the operator made the OperatorConfig {name} before Rook 1.20, and the chart ceph-csi-drivers does not take over what it did not make'
  cure: 'Mark the OperatorConfig for Helm with the two commands below, then install the chart again. Rook 1.19.5 and later mark it before the upgrade.'
  run: ['kubectl -n {operator_ns} label operatorconfigs.csi.ceph.io {name} app.kubernetes.io/managed-by=Helm --overwrite', 'kubectl -n {operator_ns} annotate operatorconfigs.csi.ceph.io {name} meta.helm.sh/release-name=ceph-csi-drivers meta.helm.sh/release-namespace={operator_ns} --overwrite']
  seen: 'Error: INSTALLATION FAILED: Unable to continue with install: OperatorConfig "ceph-csi-operator-config" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Upgrade/rook-upgrade.md
- says: 'pool placement {kind} pool is immutable'
  releases: 'rook >=1.19.3'
  means: 'a placement under sharedPools.poolPlacements names another {kind} pool than before, and the buckets that it has lie in the old one'
  cure: 'Put the old pool back. For new buckets add a placement of its own with the other pools, and name that in the StorageClass or when the bucket is made.'
  seen: 'CephObjectStore.ceph.rook.io "my-store" is invalid: spec.sharedPools.poolPlacements[0].dataPoolName: Invalid value: "string": pool placement data pool is immutable'
  source: https://github.com/rook/rook/commit/845293c3c
- says: 'zone pool field "{field}" is being remapped from "{pool}" which still contains data'
  releases: 'rook >=1.19.3'
  means: 'another pool was set for the object store, but the former one, {pool}, still has data for {field}, so Rook leaves this part where it is'
  cure: 'Put the former pool back under sharedPools, so that all parts lie together. To use other pools, make a new object store with them and copy the buckets. Do not delete {pool}.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph df']
  seen: 'zone pool field "log_pool" is being remapped from "my-store.rgw.log" which still contains data'
  source: https://github.com/rook/rook/commit/845293c3c
- says: 'no ceph crash to silence'
  if: ['Ceph health.checks.RECENT_CRASH']
  means: 'the OSD was removed, but this release of Rook overlooks its crash reports, so the warning about them stays for two weeks'
  cure: 'See with the first command whether only the removed OSD is named, then archive the reports with the second. Nothing else is wrong.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all']
  seen: 'I | cephosd: no ceph crash to silence'
  source: https://github.com/rook/rook/commit/1630ad104
- says: 'referenced CephObjectStoreAccount "{account}" has no account ID yet'
  releases: 'rook >=1.20'
  means: 'the account {account} is still being made, and the user has to wait for it'
  cure: 'Wait a minute. If it stays, the events of the CephObjectStoreAccount {account} tell why the object store does not make it.'
  run: ['kubectl -n {object_ns} describe cephobjectstoreaccount {account}']
  seen: 'referenced CephObjectStoreAccount "team-a" has no account ID yet'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'OSD container not found in deployment'
  means: 'someone or a webhook renamed or took away the container osd of an OSD Deployment, so Rook does not recognize the OSD'
  cure: 'Give the container in the named Deployment the name osd again. Keep webhooks that rewrite pods out of the namespace of the cluster. The data is whole: do not purge the OSD.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-osd -o custom-columns=NAME:.metadata.name,CONTAINERS:.spec.template.spec.containers[*].name']
  seen: 'failed to find OSD container in deployment "rook-ceph-osd-3": OSD container not found in deployment'
  source: https://github.com/rook/rook/commit/1ff6f7031
- says: 'Both mons "{mon}" and "{other}" are on node "{name}". Evicting mon'
  means: 'the mons {mon} and {other} run on the same node {name}, which would take both along, so Rook moves one of them'
  cure: 'Let Rook finish. If the mon comes back to {name} or stays Pending, there is no other node for it: add one, or let spec.placement.mon of the CephCluster allow more nodes.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon -o wide']
  seen: 'Both mons "b" and "a" are on node "worker-1". Evicting mon "b"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'failed to delete osd encryption keys for CephCluster "{name}" from kms; deletion will continue'
  means: 'the key store did not answer when the CephCluster {name} was deleted, so the keys of its encrypted OSDs are still there'
  cure: 'Nothing waits for this. Once nobody needs the data of {name} any more, remove the keys of its OSDs from the key store by hand.'
  seen: 'failed to delete osd encryption keys for CephCluster "rook-ceph" from kms; deletion will continue. failed to delete key encryption key for OSD'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'continuing to remove filesystem CR even though removal failed'
  means: 'Ceph did not remove the filesystem, and Rook deleted only its CephFilesystem, so the data and pools are still there'
  cure: 'If the data is needed, make the CephFilesystem again with the same name and pools; Rook takes the filesystem over. Otherwise the rest of the line tells what holds Ceph back.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls']
  seen: 'continuing to remove filesystem CR even though removal failed. failed to delete ceph fs myfs: exit status 22'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/filesystem.go
- says: 'lsblk: {device}: not a block device'
  in: [activate]
  lasts: true
  releases: 'rook <1.13.10'
  means: 'the disk of this OSD got another name when the node restarted, and this release of Rook gives up when the old name {device} is gone'
  cure: 'Delete the Deployment of this OSD and restart the operator: it makes the Deployment anew with the present name of the disk. Rook 1.13.10 and later find the disk by its content. The data is whole: purge and wipe nothing.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'stderr: lsblk: /dev/sdb: not a block device'
  source: https://github.com/rook/rook/pull/14374
- says: 'failed to unmarshal cephfs mds output. <nil>'
  lasts: true
  releases: 'rook >=1.13.1, rook <1.13.5'
  means: 'no client has this CephFS volume open any more, and this release of Rook takes that for an error when it fences a lost node'
  cure: 'Upgrade Rook to 1.13.5 or later. The volume itself needs no fence, since nothing writes to it.'
  run: ['kubectl get networkfences.csiaddons.openshift.io']
  seen: 'failed to fence cephFS volumes: failed to unmarshal cephfs mds  output. <nil>'
  source: https://github.com/rook/rook/commit/3a5eb389e
- says: 'failed to add blocklist range "{ip}:0/32"'
  lasts: true
  releases: 'rook >=1.12.0, rook <1.12.3'
  means: 'this release of Rook writes the address of the lost node with a port into the NetworkFence, so Ceph refuses it and the node is not locked out'
  cure: 'Correct spec.cidrs of the NetworkFence: {ip}/32, without :0. Its volumes are then released for other nodes. Rook 1.12.3 and later write the address right.'
  run: ['kubectl get networkfences.csiaddons.openshift.io -o yaml']
  seen: 'failed to add blocklist range "10.63.0.5:0/32": failed to blocklist IP "10.63.0.5:0/32": exit status 22'
  source: https://github.com/rook/rook/commit/eb304a507
- says: 'failed to create ceph "zonegroup"'
  lasts: true
  releases: 'rook >=1.13.0, rook <1.13.4'
  means: 'this release of Rook looks for the zone group outside of its realm, does not find it there, and fails when it makes it a second time'
  cure: 'Upgrade Rook to 1.13.4 or later. The zone group and its buckets are whole; delete neither. Gateways that run go on, only changes to the CephObjectStore wait.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'failed create ceph multisite for object-store ["my-store"]: failed to create ceph "zonegroup" "--rgw-zonegroup=my-store", for reason "request zonegroup create failed: (17) File exists"'
  source: https://github.com/rook/rook/commit/2cc5682a3
- says: 'osd.(*Cluster).updateAndCreateOSDsLoop('
  in: [rook-ceph-operator]
  weak: true
  releases: 'rook <1.13.2'
  means: 'the API server refused to let it watch the ConfigMaps of the prepare jobs, and this release of Rook panics at that'
  cure: 'The operator starts again by itself. If it ends at the same place each time, see whether the API server is overloaded and whether the Role of the operator allows "watch" on configmaps. Rook 1.13.2 and later report the error instead.'
  run: ['kubectl -n {ns} auth can-i watch configmaps --as system:serviceaccount:{operator_ns}:rook-ceph-system']
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/osd.(*Cluster).updateAndCreateOSDsLoop(0xc000a1e000, 0xc0010c3a40)'
  source: https://github.com/rook/rook/commit/4505a4f8e
- says: 'failed to destroy osd.{id}.: exit status 1'
  in: [rook-ceph-osd-prepare]
  lasts: true
  releases: 'rook >=1.12.4, rook <1.13.2'
  means: 'osd.{id} is to be made anew with another store, and the prepare job of this Rook release asks Ceph before it has written the settings to reach it'
  cure: 'Upgrade Rook to 1.13.2 or later: the job then goes on by itself. Nothing on the disk of osd.{id} was changed so far; do not wipe it by hand. Start no further OSD replacement before.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage.store}''']
  seen: 'failed to destroy OSD 3.: failed to destroy osd.3.: exit status 1'
  source: https://github.com/rook/rook/commit/1b09e3678
- says: 'fail over mon "{mon}" due to change in mon path'
  lasts: true
  releases: 'rook >=1.12.8, rook <1.12.10'
  means: 'this release of Rook wrongly sees at each check that mon {mon} changed between a folder of the node and a volume, and replaces one monitor after the other without end'
  cure: 'Stop the replacing at once: set spec.healthCheck.daemonHealth.mon.disabled of the CephCluster to true. Then upgrade Rook to 1.12.10 or later and set it back.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon']
  seen: 'I | op-mon: fail over mon "f" due to change in mon path'
  source: https://github.com/rook/rook/issues/13343
- says: 'failed to complete command for set dashboard creds'
  lasts: true
  releases: 'rook <1.11.5'
  means: 'Ceph needed longer than the time limit to store the password of the dashboard, and this release of Rook does not try a second time'
  cure: 'Write the password of the Secret rook-ceph-dashboard-password to a file in the toolbox and run "ceph dashboard ac-user-create admin -i FILE administrator". Rook 1.11.5 and later try several times.'
  run: ['kubectl -n {ns} get secret rook-ceph-dashboard-password -o jsonpath=''{.data.password}'' | base64 -d']
  seen: 'failed to set login credentials for the ceph dashboard: failed to set login creds on mgr: failed to complete command for set dashboard creds: context deadline exceeded'
  source: https://github.com/rook/rook/issues/12113
- says: 'failed to discover network CIDRs for multus'
  if: ['CephCluster spec.placement.all', 'CephCluster no spec.placement.osd']
  lasts: true
  releases: 'rook >=1.12.4, rook <1.12.8'
  means: 'the job that looks up the ranges of the Multus networks ignores spec.placement.all in this release of Rook, so it finds no node or one without these networks'
  cure: 'Copy spec.placement.all of the CephCluster to spec.placement.osd, or write the ranges to spec.network.addressRanges; the job is then not needed. Rook 1.12.8 and later heed both.'
  run: ['kubectl -n {ns} get pods | grep canary']
  seen: 'failed to discover network CIDRs for multus, please correct any possible errors in the CephCluster spec.network.selectors'
  source: https://github.com/rook/rook/commit/0a538bfc3
- says: 'failed to list watchers for pool/imageName'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  releases: 'rook >=1.12.0, rook <1.12.8'
  means: 'this release of Rook asks an external cluster as client.admin which nodes use a volume, and it has no key for that user'
  cure: 'Upgrade Rook to 1.12.8 or later, and run its create-external-cluster-resources.py with --upgrade on the external cluster, which gives client.healthchecker the right "profile rbd-read-only". Until then lock out the lost node by hand with "ceph osd blocklist add".'
  run: ['ceph auth get client.healthchecker  # on the external cluster']
  seen: 'failed to fence rbd volumes: failed to list watchers for pool/imageName replicapool/csi-vol-1: exit status 1'
  source: https://github.com/rook/rook/commit/ef4dd76df
- says: 'failed to create assimilateConf temp dir for'
  lasts: true
  releases: 'rook >=1.10.2, rook <1.12.6'
  means: 'the container of the operator has no folder /tmp to write to, and this release of Rook wants to put the settings for Ceph there'
  cure: 'Mount an emptyDir at /tmp in the Deployment rook-ceph-operator, or take readOnlyRootFilesystem out of it. Rook 1.12.6 and later use /var/lib/rook, which is always there.'
  run: ['kubectl -n {operator_ns} edit deploy rook-ceph-operator']
  seen: 'failed to create assimilateConf temp dir for  global.: open /tmp/2183: read-only file system'
  source: https://github.com/rook/rook/commit/5359c4f4f
- says: 'cannot unmarshal bool into Go struct field zoneGroupType.is_master'
  lasts: true
  releases: 'rook <1.13'
  means: 'newer releases of Ceph answer in another form whether a zone group is the master, and Rook before 1.13 cannot read it'
  cure: 'Upgrade Rook to 1.13 or later. The gateways that run and their buckets are not touched; only changes to the CephObjectStore wait.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'failed to parse master zone id: failed to unmarshal json: json: cannot unmarshal bool into Go struct field zoneGroupType.is_master of type string'
  source: https://github.com/rook/rook/commit/80244fa6b
- says: 'cannot unmarshal string into Go struct field zoneGroupType.is_master'
  lasts: true
  releases: 'rook >=1.13'
  means: 'this release of Rook can read only the answer of newer Ceph releases about the master zone group, and the Ceph that runs is older'
  cure: 'Upgrade Ceph to the newest 17.2 or 18.2 release: set spec.cephVersion.image of the CephCluster. The gateways that run and their buckets are not touched meanwhile.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph versions']
  seen: 'failed to parse master zone id: failed to unmarshal json: json: cannot unmarshal string into Go struct field zoneGroupType.is_master of type bool'
  source: https://github.com/rook/rook/commit/80244fa6b
- says: 'failed to find the encrypted block device for "{device}", not opened?'
  in: [rook-ceph-osd-prepare]
  lasts: true
  releases: 'rook >=1.8.2, rook <1.10.7'
  means: 'the encrypted disk of an OSD without Deployment is closed, and the prepare job of this Rook release does not open it to read what it is'
  cure: 'Upgrade Rook to 1.10.8 or later: its prepare job opens the disk with the stored key and brings the OSD back. The data is whole: wipe nothing, and keep the Secrets rook-ceph-osd-encryption-key-*.'
  run: ['kubectl -n {ns} get secrets | grep encryption-key']
  seen: 'failed to find the encrypted block device for "/mnt/set1-data-0abc", not opened?'
  source: https://github.com/rook/rook/commit/bde286ef4
- says: 'failed to get config setting "rgw_rados_pool_pg_num_min"'
  lasts: true
  releases: 'rook <1.10.7, ceph >=17.2.2'
  means: 'this release of Ceph no longer has the setting by which Rook keeps the small pools of an object store small, so each of them gets 32 placement groups instead of 8'
  cure: 'Upgrade Rook to 1.10.12 or later. If a pool is refused with "exceeds max" meanwhile, raise mon_max_pg_per_osd a little or add OSDs; lower pg_num of the pools to 8 afterwards.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'failed to adjust the PG count for rgw metadata pools. using the general default. failed to get config setting "rgw_rados_pool_pg_num_min" for user "mon.": exit status 2'
  source: https://github.com/rook/rook/issues/11366
- says: 'failed to get config setting "rgw_rados_pool_pg_num_min"'
  lasts: true
  releases: 'rook <1.10.12, ceph >=16.2.11, ceph <17.0.0'
  means: 'this release of Ceph no longer has the setting by which Rook keeps the small pools of an object store small, so each of them gets 32 placement groups instead of 8'
  cure: 'Upgrade Rook to 1.10.12 or later. If a pool is refused with "exceeds max" meanwhile, raise mon_max_pg_per_osd a little or add OSDs; lower pg_num of the pools to 8 afterwards.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls detail']
  seen: 'failed to adjust the PG count for rgw metadata pools. using the general default. failed to get config setting "rgw_rados_pool_pg_num_min" for user "mon.": exit status 2'
  source: https://github.com/rook/rook/issues/11366
- says: 'rook-ceph-mgr" cannot patch resource "cephclusters"'
  lasts: true
  releases: 'rook <1.10.11'
  means: 'the command "ceph orch" changes the CephCluster through the mgr, and the Role of the mgr does not allow it in the manifests of Rook before 1.10.11'
  cure: 'Add the verb patch for ceph.rook.io to the Role rook-ceph-mgr in the namespace {ns}, or apply common.yaml of Rook 1.10.11 or later. Changing the CephCluster itself with kubectl works at any time.'
  run: ['kubectl -n {ns} edit role rook-ceph-mgr']
  seen: 'cephclusters.ceph.rook.io "rook-ceph" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-mgr" cannot patch resource "cephclusters" in API group "ceph.rook.io"'
  source: https://github.com/rook/rook/commit/84296a997
- says: 'osd.{id} is NOT be ok to destroy, retrying'
  lasts: true
  releases: 'rook <1.10.4'
  means: 'the removal job of this Rook release waits until osd.{id} is empty, but marks it "out" only afterwards, so its data never moves away'
  cure: 'Mark it by hand: "ceph osd out osd.{id}". The data then moves to the other OSDs, and the job goes on by itself. Do not set --force-osd-removal as long as placement groups are not clean.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{id}', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg stat']
  seen: 'W | cephosd: osd.3 is NOT be ok to destroy, retrying in 1m until success'
  source: https://github.com/rook/rook/commit/77f9e0d5b
- says: 'waiting for ceph monitors upgrade to finish.'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  releases: 'rook <1.9.9'
  means: 'the external cluster runs another Ceph release than spec.cephVersion.image names, and this release of Rook waits for an upgrade that it does not do there'
  cure: 'Set spec.cephVersion.image of the CephCluster to the release that the external cluster runs; the controllers then go on. Rook 1.9.9 and later do not compare them for external clusters.'
  run: ['ceph versions  # on the external cluster']
  seen: 'waiting for ceph monitors upgrade to finish. current version: 16.2.7-0 pacific. expected version: 16.2.9-0 pacific. will reconcile again in 1m0s'
  source: https://github.com/rook/rook/commit/9639b60fc
- says: 'no matches for kind "CronJob" in version "batch/v1beta1"'
  lasts: true
  releases: 'rook <1.9.10'
  means: 'Rook before 1.9.10 wants to delete a job of the old version batch/v1beta1, which Kubernetes 1.25 no longer knows, and stops setting up the crash collectors there'
  cure: 'Upgrade Rook to 1.9.10 or later. Storage is not touched; only reports of crashes are missing.'
  run: ['kubectl version']
  seen: 'failed to delete CronJob v1Beta1 "rook-ceph-crashcollector-pruner": no matches for kind "CronJob" in version "batch/v1beta1"'
  source: https://github.com/rook/rook/commit/538025111
- says: 'mgr.(*Cluster).updateServiceSelectors('
  lasts: true
  releases: 'rook >=1.8.3, rook <1.9.8'
  means: 'a Service with the label app=rook-ceph-mgr has no selector, and this release of Rook panics when it wants to point it to the active mgr'
  cure: 'Find the Service without selector, and take the label app off it or give it the selector app: rook-ceph-mgr. Rook 1.9.8 and later cope with it.'
  run: ['kubectl -n {ns} get svc -l app=rook-ceph-mgr -o custom-columns=NAME:.metadata.name,SELECTOR:.spec.selector']
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/mgr.(*Cluster).updateServiceSelectors(0xc0005a2000, {0xc000b2e1f8, 0x1})'
  source: https://github.com/rook/rook/commit/b8dac76d1
- says: 'listen tcp :9443: bind: address already in use'
  in: [rook-ceph-operator]
  lasts: true
  releases: 'rook <1.13'
  means: 'the operator runs in the network of its node, where another program has port 9443, which its webhook needs'
  cure: 'Set the variable ROOK_DISABLE_ADMISSION_CONTROLLER of the Deployment rook-ceph-operator to "true" (in the chart disableAdmissionController), or let the operator run on another node or without host network. Since Rook 1.13 there is no webhook.'
  run: ['kubectl -n {operator_ns} set env deploy/rook-ceph-operator ROOK_DISABLE_ADMISSION_CONTROLLER=true']
  seen: 'failed to run operator: gave up to run the operator manager: failed to run the controller-runtime manager: listen tcp :9443: bind: address already in use'
  source: https://github.com/rook/rook/commit/94f0c0dc2
- says: 'secrets "csi-rbd-{kind}" not found'
  lasts: true
  means: 'the StorageClass from the import script of Rook 1.9.6 or 1.9.7 names the Secret csi-rbd-{kind}, and its real name begins with "rook-"'
  cure: 'Make the StorageClass again with rook-csi-rbd-provisioner and rook-csi-rbd-node as names of its secrets. Volumes that exist keep the old names: for them copy each Secret to the name without "rook-".'
  run: ['kubectl get storageclass -o yaml | grep secret-name', 'kubectl -n {ns} get secrets | grep csi']
  seen: 'failed to provision volume with StorageClass "ceph-rbd": error getting secret csi-rbd-provisioner in namespace rook-ceph-external: secrets "csi-rbd-provisioner" not found'
  source: https://github.com/rook/rook/commit/25265bc9c
- says: 'secrets "csi-cephfs-{kind}" not found'
  lasts: true
  means: 'the StorageClass from the import script of Rook 1.9.6 or 1.9.7 names the Secret csi-cephfs-{kind}, and its real name begins with "rook-"'
  cure: 'Make the StorageClass again with rook-csi-cephfs-provisioner and rook-csi-cephfs-node as names of its secrets. Volumes that exist keep the old names: for them copy each Secret to the name without "rook-".'
  run: ['kubectl get storageclass -o yaml | grep secret-name', 'kubectl -n {ns} get secrets | grep csi']
  seen: 'failed to provision volume with StorageClass "ceph-cephfs": error getting secret csi-cephfs-provisioner in namespace rook-ceph-external: secrets "csi-cephfs-provisioner" not found'
  source: https://github.com/rook/rook/commit/25265bc9c
- says: 'Unable to find expected configuration key: "fsid" from section "global"'
  in: [rook-ceph-osd, activate]
  lasts: true
  releases: 'rook <1.9.5'
  means: 'ceph-volume of newer Ceph releases wants to read the fsid of the cluster in ceph.conf before it opens an encrypted disk, and Rook before 1.9.5 does not write it there'
  cure: 'Add a section [global] with "fsid = ..." to config in the ConfigMap rook-config-override, then delete the pods of the OSDs one by one. Rook 1.9.5 and later write it themselves. The data is whole: wipe nothing.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fsid', 'kubectl -n {ns} edit configmap rook-config-override']
  seen: 'ceph_volume.exceptions.ConfigurationKeyError: Unable to find expected configuration key: "fsid" from section "global"'
  source: https://github.com/rook/rook/issues/10375
- says: 'failed to deactivate volume group for lv "{lv}"'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'rook <1.9.6'
  means: 'this old kind of OSD lies on LVM in a PVC, and Rook before 1.9.6 does not let LVM see its disk, then ends without starting the OSD'
  cure: 'Upgrade Rook to 1.9.6 or later. The data is whole: purge and wipe nothing.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'failed to deactivate volume group for lv "/dev/ceph-a8ae9f01/osd-block-058f4926". output: Volume group "ceph-a8ae9f01" not found. exit status 5'
  source: https://github.com/rook/rook/commit/1bcb88457
- says: 'failed to list subvolumegroups in filesystem "{fs}": exit status 2'
  lasts: true
  releases: 'rook >=1.9.6, rook <1.10.13'
  means: 'Ceph has no filesystem {fs}, and this release of Rook does not delete a CephFilesystem whose volumes it cannot list'
  cure: 'Make sure that "ceph fs ls" does not show {fs}: then nothing can be lost, and you may remove the finalizer of the CephFilesystem. Rook 1.10.13, 1.11.1 and later do it themselves.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls', 'kubectl -n {ns} edit cephfilesystem {fs}']
  seen: 'failed to get dependents of CephFilesystem "rook-ceph/myfs": failed to get Ceph subvolume groups containing subvolumes: failed to list subvolumegroups in filesystem "myfs": exit status 2'
  source: https://github.com/rook/rook/commit/46c2bef9b
- says: 'failed to list subvolumegroups in filesystem "{fs}": exit status 2'
  lasts: true
  releases: 'rook >=1.11.0, rook <1.11.1'
  means: 'Ceph has no filesystem {fs}, and this release of Rook does not delete a CephFilesystem whose volumes it cannot list'
  cure: 'Make sure that "ceph fs ls" does not show {fs}: then nothing can be lost, and you may remove the finalizer of the CephFilesystem. Rook 1.10.13, 1.11.1 and later do it themselves.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls', 'kubectl -n {ns} edit cephfilesystem {fs}']
  seen: 'failed to get dependents of CephFilesystem "rook-ceph/myfs": failed to get Ceph subvolume groups containing subvolumes: failed to list subvolumegroups in filesystem "myfs": exit status 2'
  source: https://github.com/rook/rook/commit/46c2bef9b
- says: 'failed to down filesystem "{fs}"'
  lasts: true
  releases: 'rook <1.8.6'
  means: 'the filesystem {fs} was never made or is damaged, and Rook before 1.8.6 does not delete the CephFilesystem as long as Ceph cannot stop it'
  cure: 'If "ceph fs ls" does not show {fs}, remove the finalizer of the CephFilesystem; nothing can be lost then. If it is there and its data is needed, do not delete it, and repair the MDS first.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls']
  seen: 'failed to delete filesystem "myfs". : failed to down filesystem "myfs": exit status 2'
  source: https://github.com/rook/rook/commit/1f8f71b39
- says: 'Container osd failed startup probe'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'rook >=1.8.2, rook <1.8.10'
  means: 'this release of Rook gives an OSD only 90 seconds to start, and kills it while it still repairs or reads its database'
  cure: 'Set spec.healthCheck.startupProbe.osd.probe.failureThreshold of the CephCluster to 720, which is two hours. Rook 1.8.10, 1.9.3 and later do so by themselves. Do not delete the pod: it would begin again.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'Container osd failed startup probe, will be restarted'
  source: https://github.com/rook/rook/commit/28e721d87
- says: 'Container osd failed startup probe'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'rook >=1.9.0, rook <1.9.3'
  means: 'this release of Rook gives an OSD only 90 seconds to start, and kills it while it still repairs or reads its database'
  cure: 'Set spec.healthCheck.startupProbe.osd.probe.failureThreshold of the CephCluster to 720, which is two hours. Rook 1.8.10, 1.9.3 and later do so by themselves. Do not delete the pod: it would begin again.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'Container osd failed startup probe, will be restarted'
  source: https://github.com/rook/rook/commit/28e721d87
- says: 'unknown command "/rook/rook" for "rook"'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'rook >=1.8.0, rook <1.8.10'
  means: 'this release of Rook starts OSDs that lie on LVM in a PVC with a wrong command'
  cure: 'Upgrade Rook to 1.8.10, or 1.9.4 or later; the OSDs then start by themselves. The data is whole: purge and wipe nothing.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'rook error: unknown command "/rook/rook" for "rook"'
  source: https://github.com/rook/rook/commit/f79de7d69
- says: 'unknown command "/rook/rook" for "rook"'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'rook >=1.9.0, rook <1.9.4'
  means: 'this release of Rook starts OSDs that lie on LVM in a PVC with a wrong command'
  cure: 'Upgrade Rook to 1.8.10, or 1.9.4 or later; the OSDs then start by themselves. The data is whole: purge and wipe nothing.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'rook error: unknown command "/rook/rook" for "rook"'
  source: https://github.com/rook/rook/commit/f79de7d69
- says: 'stopping monitoring of ceph status'
  in: [rook-ceph-operator]
  if: ['CephCluster no spec.healthCheck.daemonHealth.status.disabled']
  restart_cures: true
  releases: 'rook >=1.8.0, rook <1.8.8'
  means: 'the operator stopped its health checks when its settings changed, and this release does not begin them again, so the status stands still and failed monitors are not replaced'
  cure: 'Restart the operator after each change of its settings. Rook 1.8.8 and later begin again by themselves.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | ceph-cluster-controller: stopping monitoring of ceph status'
  source: https://github.com/rook/rook/issues/9911
- says: 'rook-csi-rbd-provisioner-sa" cannot watch resource "nodes"'
  lasts: true
  releases: 'rook >=1.10.2, rook <1.10.13'
  means: 'common.yaml and the chart of this Rook release have the verb "watch" misspelt with a quotation mark, so the RBD provisioner may not watch nodes'
  cure: 'Correct the verb for nodes in the ClusterRole rbd-external-provisioner-runner to watch, then delete the provisioner pods. Or apply common.yaml of Rook 1.10.13, 1.11.2 or later.'
  run: ['kubectl edit clusterrole rbd-external-provisioner-runner']
  seen: 'failed to watch *v1.Node: nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot watch resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/rook/rook/commit/bd857cc5c
- says: 'rook-csi-rbd-provisioner-sa" cannot watch resource "nodes"'
  lasts: true
  releases: 'rook >=1.11.0, rook <1.11.2'
  means: 'common.yaml and the chart of this Rook release have the verb "watch" misspelt with a quotation mark, so the RBD provisioner may not watch nodes'
  cure: 'Correct the verb for nodes in the ClusterRole rbd-external-provisioner-runner to watch, then delete the provisioner pods. Or apply common.yaml of Rook 1.10.13, 1.11.2 or later.'
  run: ['kubectl edit clusterrole rbd-external-provisioner-runner']
  seen: 'failed to watch *v1.Node: nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot watch resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/rook/rook/commit/bd857cc5c
- says: 'failed to get pool details from peer cluster "{peer}": unmarshal failed raw buffer response'
  lasts: true
  releases: 'rook <1.10.7'
  means: 'debug messages of the Ceph client stand in the answer of the peer {peer}, and Rook before 1.10.7 cannot read it, so volumes are not found after a failover'
  cure: 'Remove the debug settings for all clients in the peer cluster {peer}: those under global and client in its "ceph config dump". Rook 1.10.7 and later keep messages and answer apart.'
  run: ['ceph config dump | grep debug  # in the peer cluster']
  seen: 'failed to get pool details from peer cluster "rook-ceph-b": unmarshal failed raw buffer response 2022-11-30T10:00:00.000+0000 7f1 1 -- start'
  source: https://github.com/rook/rook/commit/4f3cd1d03
- says: 'MountVolume.SetUp failed for volume "ceph-conf-dir"'
  in: [rook-ceph-exporter]
  lasts: true
  releases: 'rook >=1.11.0, rook <1.11.2'
  means: 'this release of Rook mounts a folder of the node into the exporter that exists only where a daemon has kept its data in dataDirHostPath'
  cure: 'Make the folder {ns} below dataDirHostPath (/var/lib/rook/{ns}) on {node}; the exporter then starts. Rook 1.11.2 and later do not need it. Only metrics are missing meanwhile.'
  run: ['mkdir -p /var/lib/rook/{ns}  # on {node}']
  seen: 'MountVolume.SetUp failed for volume "ceph-conf-dir" : hostPath type check failed: /var/lib/rook/rook-ceph is not a directory'
  source: https://github.com/rook/rook/commit/1a000673a
- says: 'failed to set kek as an environment variable'
  in: [rook-ceph-osd-prepare]
  if: ['CephCluster no spec.security.kms.connectionDetails']
  lasts: true
  releases: 'rook <1.8.9'
  means: 'a variable of the node image looks like a setting of a key store (its name begins for example with IBM_), and this release of Rook then asks for a key although nothing is to be encrypted'
  cure: 'Upgrade Rook to 1.8.9 or later. Its prepare jobs then ask for keys only where encryption is on, and go on by themselves.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security}''']
  seen: 'failed to set kek as an environment variable: failed to get kms config'
  source: https://github.com/rook/rook/commit/6bc782715
- says: 'binary "lvm" does not exist on the host'
  if: ['Node status.nodeInfo.osImage has NixOS']
  lasts: true
  releases: 'rook <1.8.9'
  means: 'the node runs NixOS, and Rook before 1.8.9 does not look for programs in /run/current-system/sw, where NixOS has them'
  cure: 'Upgrade Rook to 1.8.9 or later, and have lvm2 among the packages of the system. Or make a link to lvm in /usr/sbin of the node.'
  run: ['ls -l /run/current-system/sw/bin/lvm  # on {node}']
  seen: 'failed to initialize osd: binary "lvm" does not exist on the host, make sure lvm2 package is installed'
  source: https://github.com/rook/rook/commit/352df4e62
- says: 'failed to list vault system mounts'
  if: ['CephCluster spec.security.kms.connectionDetails.VAULT_NAMESPACE']
  lasts: true
  releases: 'rook <1.8.5'
  means: 'your Vault has namespaces, and Rook before 1.8.5 asks for the version of the secrets engine outside of VAULT_NAMESPACE'
  cure: 'Write VAULT_BACKEND (v1 or v2, as the engine is) to connectionDetails of the CephCluster; Rook then does not ask. Rook 1.8.5 and later ask in the right namespace.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'failed to validate kms connection details: failed to get backend version: failed to list vault system mounts: Error making API request.'
  source: https://github.com/rook/rook/commit/23832c8cc
- says: 'run image [] must be specified'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  releases: 'rook <1.8.6'
  means: 'Rook before 1.8.6 wants to look up the Ceph release of an external object store in the image of the CephCluster, which an external cluster does not need to name'
  cure: 'Set spec.cephVersion.image of the CephCluster to the image of the release that the external cluster runs; the CephObjectStore is then set up. Rook 1.8.6 and later ask the monitors.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'failed to detect running and desired ceph version: Rook image [rook/ceph:v1.8.5] and run image [] must be specified'
  source: https://github.com/rook/rook/commit/856b14e60
- says: 'failed to create sub volume group "{group}"'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  releases: 'rook >=1.8.2, rook <1.8.4'
  means: 'Rook before 1.8.4 wants to make the subvolume group in the external cluster, and its user may not do that there'
  cure: 'Make the group on the external cluster with "ceph fs subvolumegroup create", and upgrade Rook to 1.8.4 or later, which then only writes its settings for CSI.'
  run: ['ceph fs subvolumegroup ls <filesystem>  # on the external cluster']
  seen: 'failed to create sub volume group "myfs". : exit status 13'
  source: https://github.com/rook/rook/issues/9551
- says: 'failed to get ceph cluster in namespace "{space}": cephclusters.ceph.rook.io "{again}" not found'
  in: [rook-ceph-osd]
  lasts: true
  releases: 'rook >=1.8.0, rook <1.8.3'
  means: 'the CephCluster has another name than its namespace {space}, and this release of Rook looks for it by the name of the namespace when it fetches the key of an encrypted OSD'
  cure: 'Upgrade Rook to 1.8.3 or later. Do not rename or delete the CephCluster. The data is whole, and the keys are in the key store.'
  run: ['kubectl get cephclusters -A']
  seen: 'rookcmd: failed to get ceph cluster in namespace "rook-ceph": cephclusters.ceph.rook.io "rook-ceph" not found'
  source: https://github.com/rook/rook/commit/0a54db935
- says: 'inventory: skipping device "{device}". exit status 2'
  in: [rook-discover]
  lasts: true
  releases: 'rook >=1.8.0, rook <1.8.2'
  means: 'this release of Rook runs the discover pods without root rights, so they cannot read any disk'
  cure: 'Upgrade Rook to 1.8.2 or later. OSDs that run are not touched, and disks named in spec.storage are found without these pods, too.'
  run: ['kubectl -n {operator_ns} get ds rook-discover']
  seen: '2021-12-22 10:11:20.146452 W | inventory: skipping device "sda". exit status 2'
  source: https://github.com/rook/rook/issues/9483
- says: 'This command needs to be executed with sudo or as root'
  in: [cluster-cleanup-job]
  lasts: true
  releases: 'rook >=1.8.0, rook <1.8.1'
  means: 'Rook 1.8.0 runs the jobs that clean the disks of a deleted cluster without root rights, which ceph-volume demands'
  cure: 'Upgrade Rook to 1.8.1 or later, if the disks are really to be cleaned; the jobs then do it. Otherwise delete the jobs: the disks are still as they were.'
  run: ['kubectl -n {ns} get jobs -l app=rook-ceph-cleanup']
  seen: 'exec: -->  SuperUserError: This command needs to be executed with sudo or as root'
  source: https://github.com/rook/rook/issues/9375
- says: 'mkdir /var/lib/rook: permission denied'
  in: [rook-ceph-mgr, watch-active]
  lasts: true
  releases: 'rook >=1.8.0, rook <1.8.1'
  means: 'Rook 1.8.0 runs the container watch-active of the mgr without the right to write its settings'
  cure: 'Upgrade Rook to 1.8.1 or later. Until then set spec.mgr.count of the CephCluster to 1: a single mgr has no such container.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'failed to create keyring directory for /var/lib/rook/rook-ceph/client.admin.keyring: mkdir /var/lib/rook: permission denied'
  source: https://github.com/rook/rook/issues/9385
- says: 'failed to set owner reference to prometheus rule'
  if: ['CephCluster spec.monitoring.rulesNamespace']
  lasts: true
  releases: 'rook <1.8.9'
  means: 'the Prometheus rules are to lie in another namespace ({value}) than the CephCluster, and Rook before 1.8.9 wants to tie them to it, which Kubernetes does not allow'
  cure: 'Take rulesNamespace out of spec.monitoring of the CephCluster, or upgrade Rook to 1.8.9 or later. Storage is not touched.'
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  seen: 'failed to set owner reference to prometheus rule "prometheus-ceph-rules": cross-namespace owner references are disallowed'
  source: https://github.com/rook/rook/commit/778daef68
- says: 'missing configuration for cluster ID "{id}"'
  if: ['ConfigMap/rook-ceph-csi-config data.csi-cluster-config-json = []']
  lasts: true
  releases: 'rook <1.8.8'
  means: 'the CSI driver was switched on after the cluster was made, and Rook before 1.8.8 then does not write the addresses of the monitors for it'
  cure: 'Restart the operator: it writes the addresses at its start. The volumes are then made and mounted by themselves.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to fetch monitor list using clusterID (rook-ceph): missing configuration for cluster ID "rook-ceph"'
  source: https://github.com/rook/rook/commit/8bce38fad
- says: 'unable to validate against any security context constraint'
  in: [csi-rbdplugin-holder, csi-cephfsplugin-holder]
  lasts: true
  releases: 'rook <1.9.11'
  means: 'this release of Rook runs the holder pods of the CSI driver with the ServiceAccount default, which OpenShift does not let use the host'
  cure: 'Upgrade Rook to 1.10.1 or later. Until then allow the ServiceAccount default of the namespace {operator_ns} to use the SCC rook-ceph-csi, and take it back afterwards.'
  run: ['oc -n {operator_ns} adm policy add-scc-to-user rook-ceph-csi -z default']
  seen: 'Error creating: pods "csi-rbdplugin-holder-rook-ceph-" is forbidden: unable to validate against any security context constraint: [provider restricted]'
  source: https://github.com/rook/rook/commit/32943b64e
- says: 'unable to validate against any security context constraint'
  in: [csi-rbdplugin-holder, csi-cephfsplugin-holder]
  lasts: true
  releases: 'rook >=1.10.0, rook <1.10.1'
  means: 'this release of Rook runs the holder pods of the CSI driver with the ServiceAccount default, which OpenShift does not let use the host'
  cure: 'Upgrade Rook to 1.10.1 or later. Until then allow the ServiceAccount default of the namespace {operator_ns} to use the SCC rook-ceph-csi, and take it back afterwards.'
  run: ['oc -n {operator_ns} adm policy add-scc-to-user rook-ceph-csi -z default']
  seen: 'Error creating: pods "csi-rbdplugin-holder-rook-ceph-" is forbidden: unable to validate against any security context constraint: [provider restricted]'
  source: https://github.com/rook/rook/commit/32943b64e
- says: '.csi.ceph.com/.net.ns'
  lasts: true
  releases: 'rook >=1.9.2, rook <1.10.0'
  means: 'with Multus this release of Rook writes a wrong path of the network for volumes in subvolume groups and RADOS namespaces, so they cannot be mounted'
  cure: 'Write the name of the namespace of the CephCluster before ".net.ns" in each netNamespaceFilePath of the ConfigMap rook-ceph-csi-config, as it stands in the entry of the cluster itself. Rook 1.13.4 and later write it right.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-csi-config -o yaml']
  seen: 'rbd: map failed with error failed to get stat for /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/.net.ns stat /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/.net.ns: no such file or directory'
  source: https://github.com/rook/rook/commit/e596f31cf
- says: 'Ceph standby manager does not process requests'
  in: [rook-ceph-mgr]
  lasts: true
  releases: 'rook >=1.11.0, rook <1.11.1'
  means: 'Rook 1.11.0 marks the standby mgr as not ready on purpose, so that no request goes to it'
  cure: 'Nothing is broken: the other mgr serves. Upgrade Rook to 1.11.1 or later, where both are ready and alerts about it end.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mgr']
  seen: 'Readiness probe failed: Ceph standby manager does not process requests.'
  source: https://github.com/rook/rook/issues/11791
- says: 'activeCount in body should be less than or equal to 10'
  lasts: true
  releases: 'rook <1.13.2'
  means: 'the definitions (CRDs) of Rook before 1.13.2 allow at most 10 active MDS for a filesystem'
  cure: 'Set spec.metadataServer.activeCount of the CephFilesystem to 10 or less, or upgrade Rook with its crds.yaml to 1.13.2 or later, which allow 50.'
  seen: 'CephFilesystem.ceph.rook.io "myfs" is invalid: spec.metadataServer.activeCount: Invalid value: 12: spec.metadataServer.activeCount in body should be less than or equal to 10'
  source: https://github.com/rook/rook/commit/3c6d13996
- says: 'rook-csi-rbd-plugin-sa" cannot list resource "volumeattachments"'
  lasts: true
  releases: 'rook <1.10'
  means: 'after a restart the RBD plugin looks for volumes mounted with rbd-nbd to mount them again, and the roles of Rook before 1.10 do not allow it'
  cure: 'Add the verb list for volumeattachments to the ClusterRole rbd-csi-nodeplugin, or upgrade Rook to 1.10 or later with its common.yaml or chart. Pods whose rbd-nbd volume hangs must then be started again.'
  run: ['kubectl edit clusterrole rbd-csi-nodeplugin']
  seen: 'volumeattachments.storage.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-plugin-sa" cannot list resource "volumeattachments" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/02b9f199d
- says: 'ceph-rbd-mirror-controller: skipping reconcile since operator is still initializing'
  in: [rook-ceph-operator]
  lasts: true
  releases: 'rook <1.11.7'
  means: 'the CephRBDMirror was looked at before the cluster was ready, and Rook before 1.11.7 does not come back to it, so no mirroring daemon is started'
  cure: 'Wait until the CephCluster is Ready, then change something in spec of the CephRBDMirror, for example add an annotation under spec.annotations. Rook 1.11.7 and later try again by themselves.'
  run: ['kubectl -n {ns} get cephrbdmirrors,pods -l app=rook-ceph-rbd-mirror']
  seen: 'I | ceph-rbd-mirror-controller: skipping reconcile since operator is still initializing'
  source: https://github.com/rook/rook/commit/287752313
- says: 'client.(*CephToolCommand).run('
  in: [rook-ceph-operator]
  if: ['CephCluster spec.network.provider = multus']
  lasts: true
  releases: 'rook <1.10.2'
  means: 'with Multus a command of Ceph only printed a warning, and Rook before 1.10.2 takes that for an error that it does not have, and panics'
  cure: 'Upgrade Rook to 1.10.2 or later. Volumes and data are not touched; the daemons run on without the operator.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'github.com/rook/rook/pkg/daemon/ceph/client.(*CephToolCommand).run(0xc0015f7a10)'
  source: https://github.com/rook/rook/issues/10812
- says: 'failed to resolve DNS for ".rook-ceph-'
  if: ['CephCluster no spec.network.multiClusterService.clusterID']
  lasts: true
  releases: 'rook >=1.11.4'
  means: 'the name that other clusters use for a monitor or OSD begins with the ID of this cluster, and spec.network.multiClusterService.clusterID is empty'
  cure: 'Set spec.network.multiClusterService.clusterID of the CephCluster to the name by which Submariner, or the service that joins the clusters, knows this cluster.'
  run: ['kubectl get clusters.submariner.io -A']
  seen: 'W | op-k8sutil: failed to resolve DNS for ".rook-ceph-mon-a.rook-ceph.svc.clusterset.local". Trying again...'
  source: https://github.com/rook/rook/commit/9e8e85d68
- says: 'capabilities.add: Invalid value: "MKNOD": capability may not be added'
  lasts: true
  releases: 'rook >=1.7.8, rook <1.8.1'
  means: 'the PodSecurityPolicy of Rook before 1.8.1 does not allow its own prepare jobs to make device files'
  cure: 'Add MKNOD to spec.allowedCapabilities of the PodSecurityPolicy 00-rook-privileged; the prepare jobs then start. Rook 1.8.1 and later have it there.'
  run: ['kubectl edit psp 00-rook-privileged']
  seen: 'Error creating: pods "rook-ceph-osd-prepare-worker-1-" is forbidden: PodSecurityPolicy: unable to admit pod: [spec.containers[0].securityContext.capabilities.add: Invalid value: "MKNOD": capability may not be added]'
  source: https://github.com/rook/rook/commit/bae6351a3
- says: 'error creating bucket "{bucket}"{...}x509:'
  lasts: true
  releases: 'rook <1.10.3'
  means: 'the operator does not trust the certificate of the object store, and when it makes a bucket it ignores insecureSkipVerify in this release'
  cure: 'Append the certificate of the issuing CA to tls.crt (or cert) of the Secret in spec.gateway.sslCertificateRef; the claim is then filled by itself. Or upgrade Rook to 1.10.3 or later, which heeds insecureSkipVerify.'
  run: ['kubectl -n {ns} get cephobjectstores -o custom-columns=NAME:.metadata.name,SECRET:.spec.gateway.sslCertificateRef']
  seen: 'error provisioning bucket: error creating bucket "photos": RequestError: send request failed caused by: Put "https://rook-ceph-rgw-my-store.rook-ceph.svc/photos": x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/d605ba4cf
- says: 'failed to provisioning CephBucketNotification "{notification}"{...}x509:'
  lasts: true
  releases: 'rook <1.10.11'
  means: 'the operator does not trust the certificate of the object store, and when it sets up notifications it ignores insecureSkipVerify in this release'
  cure: 'Append the certificate of the issuing CA to tls.crt (or cert) of the Secret in spec.gateway.sslCertificateRef. Or upgrade Rook to 1.10.11 or later, which heeds insecureSkipVerify.'
  run: ['kubectl -n {ns} get cephobjectstores -o custom-columns=NAME:.metadata.name,SECRET:.spec.gateway.sslCertificateRef']
  seen: 'failed to provisioning CephBucketNotification "rook-ceph/my-notification" for bucket "photos": RequestError: send request failed caused by: Put "https://rook-ceph-rgw-my-store.rook-ceph.svc/photos?notification=": x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/c0c4c3033
- says: 'skipping device "{device}" because it contains a filesystem "mpath_member"'
  in: [rook-ceph-osd-prepare]
  if: ['CephCluster spec.storage.storageClassDeviceSets']
  lasts: true
  releases: 'rook <1.10.8'
  means: 'Rook before 1.10.8 takes no multipath disk for an OSD, not even where a PVC offers it'
  cure: 'Upgrade Rook to 1.10.8 or later, which takes multipath disks that come by a PVC. Do not wipe the disk: multipath writes nothing on it.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o jsonpath=''{.spec.template.spec.containers[0].image}''']
  seen: 'I | cephosd: skipping device "/mnt/set1-data-0abc" because it contains a filesystem "mpath_member"'
  source: https://github.com/rook/rook/issues/11409
- says: 'mapping key "tolerations" already defined'
  lasts: true
  means: 'the chart rook-ceph 1.13.0 writes the tolerations of the operator twice when you set some, and Flux or Kustomize do not accept that'
  cure: 'Use the chart 1.13.1 or later. Or leave tolerations out of its values. Storage runs on meanwhile.'
  run: ['helm -n {operator_ns} list']
  seen: 'error while running post render on files: yaml: unmarshal errors: line 32: mapping key "tolerations" already defined at line 25'
  source: https://github.com/rook/rook/issues/13416
- says: 'initializing pool "{pool}"'
  in: [rook-ceph-operator]
  if: ['Ceph health.checks.PG_AVAILABILITY']
  lasts: true
  releases: 'rook >=1.7.5, rook <1.10.5'
  means: 'placement groups are not active, so the command that prepares the pool {pool} hangs, and Rook before 1.10.5 waits for it without a time limit'
  cure: 'Get all placement groups active first, by bringing back OSDs that are down, or adding the first ones. The pool is then set up by itself; if it is not within some minutes, restart the operator.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | ceph-block-pool-controller: initializing pool "replicapool"'
  source: https://github.com/rook/rook/commit/aa41742c8
- says: 'failed to renew lease {lease}: timed out waiting for the condition'
  in: [csi-rbdplugin-provisioner, csi-cephfsplugin-provisioner]
  lasts: true
  releases: 'rook <1.9.8'
  means: 'the API server answers slowly, and Rook before 1.9.8 gives the CSI provisioner only seconds to renew its lease, after which it ends itself'
  cure: 'Find out why the API server or etcd is slow: the disk of etcd, load, or the network. Rook 1.9.8 and later wait for almost two minutes, which bridges short pauses.'
  run: ['kubectl get --raw "/readyz?verbose"']
  seen: 'leaderelection.go:283] failed to renew lease rook-ceph/rook-ceph-rbd-csi-ceph-com: timed out waiting for the condition'
  source: https://github.com/rook/rook/commit/5e92a30a7
- says: 'access denied: does your client key have mgr caps?'
  in: [rook-ceph-crashcollector-pruner]
  lasts: true
  releases: 'rook >=1.12.5, rook <1.12.7'
  means: 'this release of Rook gives client.crash too few rights for the job that deletes old crash reports'
  cure: 'Upgrade Rook to 1.12.7 or later, which gives the rights back. Storage is not touched; only old crash reports stay.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.crash']
  seen: 'Error EACCES: access denied: does your client key have mgr caps? See http://docs.ceph.com/en/latest/mgr/administrator/#client-authentication'
  source: https://github.com/rook/rook/commit/a421143dd
- says: 'failed to create enough required devices, required: []'
  if: ['CephCluster spec.storage.config.metadataDevice']
  lasts: true
  means: 'no device was fit for an OSD with the metadata device {value}: ceph-volume makes such OSDs on whole disks only, not on logical volumes or partitions'
  cure: 'Name whole empty disks in spec.storage of the CephCluster, or take metadataDevice out of its config. Then delete the prepare jobs and restart the operator.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''', 'kubectl -n {ns} delete jobs -l app=rook-ceph-osd-prepare', 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator']
  seen: 'failed to configure devices: failed to initialize osd: failed to create enough required devices, required: [], actual: []'
  source: https://github.com/rook/rook/issues/10747
- says: 'failed to load config data from "rook-config-override": key-value delimiter not found'
  lasts: true
  means: 'a line in the ConfigMap rook-config-override is no setting of the form "name = value", so the operator cannot write its ceph.conf and sets up nothing more'
  cure: 'Correct that line in data.config of the ConfigMap rook-config-override: section names stand in square brackets, settings have an equals sign, comments begin with #. The operator then goes on by itself.'
  run: ['kubectl -n {ns} get configmap rook-config-override -o jsonpath=''{.data.config}''', 'kubectl -n {ns} edit configmap rook-config-override']
  seen: 'failed to merge global config with "rook-config-override": failed to load config data from "rook-config-override": key-value delimiter not found: osd_pool_default_size 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/config.go
- says: 'failed to load config data from "rook-config-override": unclosed section'
  lasts: true
  means: 'the name of a section in the ConfigMap rook-config-override lacks its closing bracket, so the operator cannot write its ceph.conf and sets up nothing more'
  cure: 'Close the bracket in data.config of the ConfigMap rook-config-override, as in "[global]". The operator then goes on by itself.'
  run: ['kubectl -n {ns} edit configmap rook-config-override']
  seen: 'failed to load config data from "rook-config-override": unclosed section: [global'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/config.go
- says: 'failed to load config data from "rook-config-override"'
  weak: true
  means: 'the text in the ConfigMap rook-config-override is no valid ceph.conf, so the operator cannot write its own and sets up nothing more'
  cure: 'Correct data.config of the ConfigMap rook-config-override; the end of the message says what is wrong there. Take out what you do not need: most settings belong in spec.cephConfig of the CephCluster.'
  run: ['kubectl -n {ns} edit configmap rook-config-override']
  seen: 'failed to merge global config with "rook-config-override": failed to load config data from "rook-config-override": empty key name: = 3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/config.go
- says: 'num mds ranks (max_mds) to {count}: exit status 1'
  weak: true
  means: 'Ceph lets nobody change the number of active MDS while an MDS reports a health warning, and the operator must change it in each update'
  cure: 'Clear the MDS warnings that "ceph health detail" shows; the operator then goes on by itself. If the update itself is to mend them, set max_mds to 1 by hand once, with --yes-i-really-mean-it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_TRIM']
  lasts: true
  means: 'Ceph lets nobody change the number of active MDS while an MDS reports a health warning, and the operator must change it in each update'
  cure: 'Clear the MDS warnings that "ceph health detail" shows; the operator then goes on by itself. If the update itself is to mend them, set max_mds to 1 by hand once, with --yes-i-really-mean-it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_CACHE_OVERSIZED']
  lasts: true
  means: 'Ceph lets nobody change the number of active MDS while an MDS reports a health warning, and the operator must change it in each update'
  cure: 'Clear the MDS warnings that "ceph health detail" shows; the operator then goes on by itself. If the update itself is to mend them, set max_mds to 1 by hand once, with --yes-i-really-mean-it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_CLIENT_RECALL']
  lasts: true
  means: 'Ceph lets nobody change the number of active MDS while an MDS reports a health warning, and the operator must change it in each update'
  cure: 'Clear the MDS warnings that "ceph health detail" shows; the operator then goes on by itself. If the update itself is to mend them, set max_mds to 1 by hand once, with --yes-i-really-mean-it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_CLIENT_LATE_RELEASE']
  lasts: true
  means: 'Ceph lets nobody change the number of active MDS while an MDS reports a health warning, and the operator must change it in each update'
  cure: 'Clear the MDS warnings that "ceph health detail" shows; the operator then goes on by itself. If the update itself is to mend them, set max_mds to 1 by hand once, with --yes-i-really-mean-it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'num mds ranks (max_mds) to {count}: exit status 1'
  if: ['Ceph health.checks.MDS_SLOW_METADATA_IO']
  lasts: true
  means: 'Ceph lets nobody change the number of active MDS while an MDS reports a health warning, and the operator must change it in each update'
  cure: 'Clear the MDS warnings that "ceph health detail" shows; the operator then goes on by itself. If the update itself is to mend them, set max_mds to 1 by hand once, with --yes-i-really-mean-it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to upgrade MDS cluster for filesystem "media": failed setting active mds count to 1: failed to set filesystem media num mds ranks (max_mds) to 1: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'failed to fail mds {gid}: exit status 1'
  if: ['Ceph health.checks.MDS_TRIM']
  lasts: true
  means: 'Ceph lets nobody stop an MDS whose journal or cache has grown too large, because the next MDS would need very long to take over'
  cure: 'Wait until the warnings MDS_TRIM and MDS_CACHE_OVERSIZED are gone, which needs a running MDS with enough memory and a metadata pool without inactive PGs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'failed to fail mds agent in up:standby-replay state: failed to fail MDS "media-b" for filesystem "media" in up:standby-replay state: failed to fail mds 4123: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'failed to fail mds {gid}: exit status 1'
  if: ['Ceph health.checks.MDS_CACHE_OVERSIZED']
  lasts: true
  means: 'Ceph lets nobody stop an MDS whose journal or cache has grown too large, because the next MDS would need very long to take over'
  cure: 'Wait until the warnings MDS_TRIM and MDS_CACHE_OVERSIZED are gone, which needs a running MDS with enough memory and a metadata pool without inactive PGs. The operator then goes on by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'failed to fail mds agent in up:standby-replay state: failed to fail MDS "media-b" for filesystem "media" in up:standby-replay state: failed to fail mds 4123: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem.go
- says: 'max retries exceeded, last err: mds {mds} is {state}, bad state'
  means: 'the updated MDS {mds} has not become active in time: it is still in the state {state}, in which it reads its journal or waits for its clients'
  cure: 'Leave it alone while its log moves on, and do not restart it: that begins anew. If it is killed in this state, raise spec.metadataServer.resources of the CephFilesystem; if it stands still, look for inactive PGs of the metadata pool. The operator then goes on with the next MDS.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg dump_stuck inactive']
  seen: 'failed to check if rook-ceph-mds-media-a was ok to continue: max retries exceeded, last err: mds media-a is up:replay, bad state'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/status.go
- says: 'max retries exceeded, last err: mds {mds} not found in fsmap'
  means: 'the updated MDS {mds} has not reported to the monitors, and no other MDS stands by'
  cure: 'See why the pod of the MDS {mds} does not run or does not reach the monitors, and mend that; the operator then goes on. Afterwards keep a second MDS ready with spec.metadataServer.activeStandby of the CephFilesystem.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mds -o wide', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs status']
  seen: 'failed to check if rook-ceph-mds-media-a was ok to continue: max retries exceeded, last err: mds media-a not found in fsmap, this likely means mdss are transitioning between active and standby states'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/status.go
- says: 'preservePoolsOnDelete (currently set ''true'') has been deprecated'
  weak: true
  means: 'the CephFilesystem has preservePoolsOnDelete, which Rook takes as preserveFilesystemOnDelete: the filesystem and its pools stay in Ceph when the object is deleted'
  cure: 'If they shall stay, write preserveFilesystemOnDelete instead. If they shall go, take both fields out of the CephFilesystem before you delete it, and only when no volume needs its data any more.'
  seen: 'preservePoolsOnDelete (currently set ''true'') has been deprecated in favor of preserveFilesystemOnDelete (currently set ''false'') due to data loss concerns so Rook will assume preserveFilesystemOnDelete ''true'''
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/controller.go
- says: 'cephfs-mirror peer token for filesystem "{fs}"{...}failed to parse token'
  lasts: true
  means: 'the value token in the Secret of spec.mirroring.peers is no bootstrap token of a Ceph filesystem'
  cure: 'Read the token anew in the second cluster: it lies in the Secret that status.info.fsMirrorBootstrapPeerSecretName of its CephFilesystem names. Write it into the Secret here whole, and without a line break at its end.'
  run: ['kubectl -n {ns} get cephfilesystem {fs} -o jsonpath=''{.spec.mirroring.peers.secretNames}''']
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EINVAL: failed to parse token: exit status 22'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'cephfs-mirror peer token for filesystem "{fs}"{...}filesystem {again} is not mirrored'
  weak: true
  means: 'the mgr module mirroring does not know yet that {fs} is mirrored'
  cure: 'Wait a minute: the operator tries again. If the message stays, restart the active mgr, so that its module reads the list of filesystems anew.'
  run: ['kubectl -n {ns} rollout restart deploy -l app=rook-ceph-mgr']
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EINVAL: filesystem media is not mirrored: exit status 22'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'Source and destination cluster fsid and file-system name can''t be the same'
  lasts: true
  means: 'the bootstrap token of the mirror is that of this very filesystem, not that of the second cluster'
  cure: 'Put the token of the CephFilesystem in the second cluster into the Secret of spec.mirroring.peers. Each cluster gets the token of the other.'
  run: ['kubectl -n {ns} get cephfilesystems -o jsonpath=''{.items[*].spec.mirroring.peers.secretNames}''']
  seen: 'Error EINVAL: ''Source and destination cluster fsid and file-system name can''t be the same'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'file system is an active peer for file system: {remote}'
  lasts: true
  means: 'the filesystem {remote} of the second cluster already mirrors to this one, and CephFS mirrors in one direction only'
  cure: 'Decide which side is the source. On the other side take spec.mirroring.peers out of the CephFilesystem and remove the peer with "ceph fs snapshot mirror peer_remove".'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror daemon status']
  seen: 'Error EINVAL: file system is an active peer for file system: media'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'cephfs-mirror peer token for filesystem "{fs}"{...}already an active peer'
  lasts: true
  means: 'the filesystem in the second cluster bears the mark of another source that mirrors to it'
  cure: 'Remove the peer on the side that mirrors no longer, with "ceph fs snapshot mirror peer_remove". If that cluster does not exist any more, remove the attribute ceph.mirror.info from the root folder of the target filesystem (setfattr -x).'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror daemon status']
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EEXIST: already an active peer: exit status 17'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'cephfs-mirror peer token for filesystem "{fs}"{...}failed to add peer'
  weak: true
  means: 'the mgr does not reach the monitors of the second cluster, or they refuse the key in the bootstrap token'
  cure: 'Open the ports 3300 and 6789 of the monitors there, and 6800 to 7568 for MDS and OSDs, to the nodes of this cluster. Monitors in the pod network of the other cluster cannot be reached: that cluster needs host networking or Multus. If the key was rotated, take over the new token.'
  run: ['kubectl -n {ns} logs -l app=rook-ceph-mgr -c mgr --tail=50']
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EINVAL: failed to add peer: exit status 22'
  source: https://github.com/ceph/ceph/blob/main/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- says: 'snapshot schedule retention {...}already exists{...}Retention spec {...}is invalid'
  lasts: true
  means: 'Ceph does not understand the duration in spec.mirroring.snapshotRetention of the CephFilesystem, so no old snapshot is ever deleted; the words "already exists" mislead'
  cure: 'Write the duration as a number directly followed by its unit, such as 24h or 7d, without a space. Compare the result with "ceph fs snap-schedule status".'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snap-schedule status /']
  seen: 'snapshot schedule retention h 24 already exists for filesystem "media" on path "/". . Error ENOENT: Retention spec h 24 is invalid'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem_mirror.go
- says: 'snapshot schedule retention {...}already exists{...}No schedule found for {path}'
  lasts: true
  means: 'spec.mirroring.snapshotRetention of the CephFilesystem names the path {path}, which has no snapshot schedule'
  cure: 'Give both lists, snapshotSchedules and snapshotRetention, the same path.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snap-schedule status /']
  seen: 'snapshot schedule retention 24h already exists for filesystem "media" on path "/volumes". . Error ENOENT: No schedule found for /volumes'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem_mirror.go
- says: 'snapshot schedule retention {...}already exists{...}is already present with value'
  weak: true
  means: 'the schedule already has a number of snapshots to keep for this unit; Rook does not replace it, so a changed duration in snapshotRetention has no effect'
  cure: 'Nothing to do if the number was not changed. Else remove the old one with "ceph fs snap-schedule retention remove"; the operator then sets the new one.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snap-schedule status /']
  seen: 'snapshot schedule retention 48h already exists for filesystem "media" on path "/". . Error ENOENT: Retention for h is already present with value24. Please remove first'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/filesystem_mirror.go
- says: 'failed to disallow pre-{release} osds and enable all new'
  if: ['Ceph health.checks.OSD_UPGRADE_FINISHED']
  lasts: true
  means: 'Ceph refuses to lift the OSDs to the features of {release}: a monitor that was down during the upgrade, or an OSD that is up, still counts as the old release'
  cure: 'Bring all monitors into quorum, and remove those from the monmap that are gone for good; Ceph notes the new release only with all of them. The operator then tries again by itself. Do not go back to an older Ceph meanwhile.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph versions', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon dump']
  seen: 'failed to enable new osd functionality. failed to disallow pre-squid osds and enable all new squid-only functionality: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/upgrade.go
- says: 'failed to set new mon tiebreaker "{mon}": exit status 22'
  lasts: true
  means: 'Ceph refuses the monitor {mon} as arbiter, because it has no location or lies in the same zone as a data monitor'
  cure: 'See with "ceph mon dump" where {mon} lies. Correct the zones in spec.mon.stretchCluster of the CephCluster and the topology label of its node: the arbiter needs a third zone of its own. Let the operator place that monitor anew.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon dump', 'kubectl get nodes -L topology.kubernetes.io/zone']
  seen: 'failed to set new mon tiebreaker: failed to set new mon tiebreaker "f": exit status 22'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/mon.go
- says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.devices.*.name has md']
  lasts: true
  means: 'Rook takes no software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one'
  cure: 'Name the single disks instead: Ceph keeps the copies itself. A partition or a logical volume on a single disk can be a metadataDevice. Take an existing array apart only when nothing needs its data.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/clusterd/disk.go
- says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.nodes.*.devices.*.name has md']
  lasts: true
  means: 'Rook takes no software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one'
  cure: 'Name the single disks instead: Ceph keeps the copies itself. A partition or a logical volume on a single disk can be a metadataDevice. Take an existing array apart only when nothing needs its data.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/clusterd/disk.go
- says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.config.metadataDevice has md']
  lasts: true
  means: 'Rook takes no software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one'
  cure: 'Name the single disks instead: Ceph keeps the copies itself. A partition or a logical volume on a single disk can be a metadataDevice. Take an existing array apart only when nothing needs its data.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/clusterd/disk.go
- says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.nodes.*.config.metadataDevice has md']
  lasts: true
  means: 'Rook takes no software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one'
  cure: 'Name the single disks instead: Ceph keeps the copies itself. A partition or a logical volume on a single disk can be a metadataDevice. Take an existing array apart only when nothing needs its data.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/clusterd/disk.go
- says: 'unsupported diskType raid'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.deviceFilter has md']
  lasts: true
  means: 'Rook takes no software RAID (md device) for an OSD or its metadata, and {value} in spec.storage names one'
  cure: 'Name the single disks instead: Ceph keeps the copies itself. A partition or a logical volume on a single disk can be a metadataDevice. Take an existing array apart only when nothing needs its data.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage}''']
  seen: 'W | inventory: skipping device "md0". unsupported diskType raid1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/clusterd/disk.go
- says: '`ceph-volume osd prepare` doesn''t support multiple OSDs per device'
  weak: true
  means: 'the metadataDevice is a partition, and with one Rook makes a single OSD per disk, whatever osdsPerDevice says'
  cure: 'Remove osdsPerDevice for this node in spec.storage of the CephCluster. If you need several OSDs per disk, name a whole disk as metadataDevice.'
  seen: 'W | cephosd: `ceph-volume osd prepare` doesn''t support multiple OSDs per device'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/volume.go
- says: 'failed to open encrypted device "{device}": exit status 2'
  lasts: true
  means: 'the key that Rook has for this encrypted OSD does not open its disk: the disk was encrypted with another one'
  cure: 'Never wipe the disk if it may hold data. Look for the right key: in an older version of the entry in the key management service, or in a backup of the Secret rook-ceph-osd-encryption-key-* of its PVC. If the disk comes from a cluster that is gone, clean it and restart the operator.'
  run: ['kubectl -n {ns} get secrets | grep osd-encryption-key']
  seen: 'failed to open encrypted block device "/mnt/set1-data-0abcde" on "/dev/mapper/set1-data-0abcde-block-dmcrypt": failed to open encrypted device "/mnt/set1-data-0abcde": exit status 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/encryption.go
- says: 'failed to open encrypted device "{device}": exit status 5'
  lasts: true
  means: 'the disk of this encrypted OSD is still open on the node from an earlier start'
  cure: 'Make sure that no other pod of this OSD runs, then close the mapping on the node with "cryptsetup luksClose", or reboot the node. The data is whole.'
  run: ['dmsetup ls  # on {node}']
  seen: 'failed to open encrypted device "/mnt/set1-data-0abcde": exit status 5'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/encryption.go
- says: 'replace osd: changing blank device "{device}" device class "{new}" to destroyed OSD device class "{old}"'
  weak: true
  means: 'the new disk {device} is of the class {new}, but the OSD keeps the class {old} of the disk that it replaces, and so stays in the pools of that class'
  cure: 'If that is not wanted, set the class of the OSD anew with "ceph osd crush rm-device-class" and "ceph osd crush set-device-class". Its data then moves.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree']
  seen: 'replace osd: changing blank device "sdd" device class "ssd" to destroyed OSD device class "hdd" for osd.4'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/ceph/osd/replace.go
- says: 'failed to get storageClass "{class}". {...}not found'
  lasts: true
  means: 'the StorageClass {class} of a claim that Rook should enlarge does not exist any more'
  cure: 'Make the StorageClass {class} again with the same provisioner and with allowVolumeExpansion true; its volumes were not touched. The operator then enlarges the claim at its next run.'
  run: ['kubectl get storageclass', 'kubectl -n {ns} get pvc']
  seen: 'E | op-k8sutil: failed to get storageClass "fast-local". storageclasses.storage.k8s.io "fast-local" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/pvc.go
- says: 'hostname label "{label}" is missing for node "{name}"'
  lasts: true
  means: 'the node {name} lacks the label {label}, by which Rook ties monitors and OSDs to their nodes, so their pods find no place there'
  cure: 'Give the node the label again, with the value that the nodeSelector of its OSD Deployments has. Another value would make a new host in the CRUSH map and move data.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-osd -o custom-columns=NAME:.metadata.name,NODE:.spec.template.spec.nodeSelector', 'kubectl get nodes -L kubernetes.io/hostname']
  seen: 'W | op-k8sutil: hostname label "kubernetes.io/hostname" is missing for node "worker-2". Fallback to node name'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/node.go
- says: 'failed to parse log level "{level}". defaulting to'
  weak: true
  means: 'ROOK_LOG_LEVEL is {level}, which is no log level, so the operator logs at the level INFO'
  cure: 'Set ROOK_LOG_LEVEL in the ConfigMap rook-ceph-operator-config (in the chart: logLevel) to ERROR, WARNING, INFO or DEBUG, in capital letters.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o jsonpath=''{.data.ROOK_LOG_LEVEL}''']
  seen: 'failed to parse log level "WARN". defaulting to "INFO". couldn''t parse log level WARN'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/util/logging.go
- says: 'failed to delete snapshot "{snapshot}" of image "{image}" in cephblockpool "{pool}": exit status 16'
  lasts: true
  means: 'the forced clean-up of the pool {pool} cannot delete the snapshot {snapshot} of the image {image}: it is protected, because other images were cloned from it'
  cure: 'See with "rbd children" which images hang on it. When nobody needs these any more, delete them and take the protection away with "rbd snap unprotect"; then delete the failed clean-up job, and the operator starts it again.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd children {pool}/{image}@{snapshot}', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls {pool}/{image}']
  seen: 'failed to delete snapshot "base" of image "golden" in cephblockpool "replicapool": exit status 16'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/client/image.go
- says: 'read timeout {seconds} is too big'
  lasts: true
  means: 'READ_TIMEOUT or WRITE_TIMEOUT of the KMIP server is {seconds}, and Rook takes at most 255 seconds'
  cure: 'Lower the value in spec.security.kms.connectionDetails of the CephCluster, or leave it out: 10 seconds are the default.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms.connectionDetails}''']
  seen: 'failed to init kmip: read timeout 300 is too big'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/kmip.go
- says: 'CephObjectZone.ceph.rook.io "{zone}" not found'
  lasts: true
  means: 'spec.zone.name of a CephObjectStore names the CephObjectZone {zone}, which does not exist in its namespace'
  cure: 'Make the CephObjectZone {zone} in the namespace of the object store. If the name is misspelt, make the CephObjectStore again with the right one. A store that stands alone needs no spec.zone.'
  run: ['kubectl get cephobjectrealms,cephobjectzonegroups,cephobjectzones -A']
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". CephObjectZone.ceph.rook.io "zone-a" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/controller.go
- says: 'AccessKey and SecretKey are missing'
  lasts: true
  means: 'the user of the object store that the operator works with has no access key any more'
  cure: 'Give it a new one with "radosgw-admin key create"; the operator finds it at its next run.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user info --uid=rgw-admin-ops-user', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key create --uid=rgw-admin-ops-user --key-type=s3 --gen-access-key --gen-secret']
  seen: 'failed to create object user "rgw-admin-ops-user". error code 2 for object store "my-store": AccessKey and SecretKey are missing'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user.go
- says: 'No other zone in realm "{realm}" can commit to the period or pull the realm until'
  lasts: true
  means: 'the last object store of the master zone was deleted, and without its gateways no other zone of the realm {realm} gets changes: new users, buckets and settings fail there'
  cure: 'Make a CephObjectStore in that zone again. If the zone is to go for good, first make another zone the master ("radosgw-admin zone modify --master --default", then "period update --commit").'
  run: ['kubectl get cephobjectzones,cephobjectstores -A']
  seen: 'WARNING: No other zone in realm "realm-a" can commit to the period or pull the realm until you create another object-store in zone "zone-a"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'skipping realm/pool deletion: multisite context not available'
  weak: true
  means: 'the CephObjectZone, its zone group or realm was deleted before the object store, so Rook could not clean up in Ceph: pools, zone and realm are still there'
  cure: 'If the data is to stay, leave it so. If nobody needs it any more, remove zone, zone group and realm with radosgw-admin, and then the pools of the zone. Next time delete the CephObjectStore first.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin realm list', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls']
  seen: 'skipping realm/pool deletion: multisite context not available (zone/zonegroup/realm CRDs may already be deleted)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- says: 'can''t set RGW read affinity for ceph version below v20'
  weak: true
  means: 'spec.gateway.readAffinity of the CephObjectStore needs Ceph 20, so the gateways still read from the primary OSD only'
  cure: 'Remove spec.gateway.readAffinity, or upgrade Ceph to release 20 (Tentacle); it then works by itself.'
  seen: 'can''t set RGW read affinity for ceph version below v20 (tentacle)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'zone config "{zone}" contains unknown pool "{field}"'
  weak: true
  means: 'this release of Ceph has a pool {field} in its zones that this release of Rook does not know, so Rook does not lay it into the shared pools'
  cure: 'The object store works. Upgrade Rook to a release that supports this Ceph release; it then moves the entry. Do not delete the pool.'
  seen: 'zone config "my-store" contains unknown pool "restore_pool"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/objectstore.go
- says: 'VAULT_BACKEND is not set, assuming the only supported version 2'
  weak: true
  means: 'the object store encrypts with Vault and takes for granted that the secrets engine is of version 2, since VAULT_BACKEND is not set'
  cure: 'Set VAULT_BACKEND to v2 in spec.security.kms.connectionDetails of the CephObjectStore. If the engine is of version 1, upgrade it first with "vault kv enable-versioning": gateways cannot read keys from version 1.'
  seen: 'VAULT_BACKEND is not set, assuming the only supported version 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- says: 'malformed BucketHost "{host}"'
  lasts: true
  means: 'the ObjectBucket of a claim from before Rook 1.11 does not say to which object store it belongs, and its address {host} does not tell either'
  cure: 'Add objectStoreName and objectStoreNamespace to spec.additionalState of the ObjectBucket, as newer ones have them. The bucket itself is whole.'
  run: ['kubectl get objectbuckets -o custom-columns=NAME:.metadata.name,HOST:.spec.endpoint.bucketHost,STATE:.spec.additionalState']
  seen: 'malformed BucketHost "s3.example.com": malformed domain name "s3.example.com"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/bucket/util.go
- says: 'failed to get NVMe-oF image from ceph config (mgr/cephadm/container_image_nvmeof)'
  lasts: true
  means: 'the CephNVMeOFGateway names no image, and Ceph does not tell the operator its own'
  cure: 'Set spec.image of the CephNVMeOFGateway to an image of quay.io/ceph/nvmeof that fits the Ceph release.'
  run: ['kubectl -n {ns} get cephnvmeofgateways -o yaml']
  seen: 'failed to make deployment for "a": failed to get NVMe-oF image from ceph config (mgr/cephadm/container_image_nvmeof): failed to get config setting "mgr/cephadm/container_image_nvmeof" for user "mgr": exit status 2'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/nvmeof/spec.go
- says: 'invalid CephObjectZone CR "{zone}": missing zonegroup'
  lasts: true
  means: 'spec.zoneGroup of the CephObjectZone {zone} is empty'
  cure: 'Write the name of a CephObjectZoneGroup of the same namespace into spec.zoneGroup.'
  run: ['kubectl -n {ns} get cephobjectzonegroups']
  seen: 'failed to reconcile CephObjectZone "rook-ceph/zone-a". invalid CephObjectZone CR "zone-a": missing zonegroup'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/zone/controller.go
- says: 'namespace not authorized'
  lasts: true
  means: 'the role of Vault that Rook or ceph-csi uses does not admit service accounts of this namespace'
  cure: 'Add the namespace of the pod to bound_service_account_namespaces of that role in Vault; for the encryption of OSDs it is the one of the CephCluster.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms.connectionDetails}''', 'vault read auth/kubernetes/role/ROLE']
  seen: 'failed to get vault authentication token for kubernetes authentication (missing Service Account?): Error making API request. Code: 403. Errors: * namespace not authorized'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/key-management-system.md
- says: 'no handler for route "{path}"'
  lasts: true
  means: 'Vault has no secrets engine at the path where the keys are to lie: it was never enabled there, was disabled, or VAULT_BACKEND_PATH is misspelt'
  cure: 'See with "vault secrets list" where the keys of this cluster lie, and set VAULT_BACKEND_PATH to that. Only for a new cluster enable an engine with "vault secrets enable -path=rook kv". Never disable an engine that holds keys: the disks can then not be opened any more.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.kms.connectionDetails}''', 'vault secrets list']
  seen: 'Error making API request. URL: GET https://vault:8200/v1/rook/data/x Code: 404. Errors: * no handler for route "rook/data/x". route entry not found.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/key-management-system.md
- says: 'failed to set lifecycle configuration for bucket "{bucket}"{...}MalformedXML'
  lasts: true
  means: 'the object store does not accept the rules in spec.additionalConfig.bucketLifecycle of the claim'
  cure: 'Correct them: each rule needs an ID of its own, a Status, a Filter or Prefix, and at least one action with a number of days above 0. Transitions may only name storage classes that the object store has.'
  run: ['kubectl get objectbucketclaims -A -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name,LIFECYCLE:.spec.additionalConfig.bucketLifecycle']
  seen: 'failed to set lifecycle configuration for bucket "logs": operation error S3: PutBucketLifecycleConfiguration, https response error StatusCode: 400, api error MalformedXML: UnknownError'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim.md
- says: 'failed to set lifecycle configuration for bucket "{bucket}"{...}InvalidRequest'
  lasts: true
  means: 'the object store does not accept the rules in spec.additionalConfig.bucketLifecycle of the claim'
  cure: 'Correct them: each rule needs an ID of its own, a Status, a Filter or Prefix, and at least one action with a number of days above 0. Transitions may only name storage classes that the object store has.'
  run: ['kubectl get objectbucketclaims -A -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name,LIFECYCLE:.spec.additionalConfig.bucketLifecycle']
  seen: 'failed to set lifecycle configuration for bucket "logs": operation error S3: PutBucketLifecycleConfiguration, https response error StatusCode: 400, api error InvalidRequest: UnknownError'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim.md
- says: 'failed to set lifecycle configuration for bucket "{bucket}"{...}InvalidArgument'
  lasts: true
  means: 'the object store does not accept the rules in spec.additionalConfig.bucketLifecycle of the claim'
  cure: 'Correct them: each rule needs an ID of its own, a Status, a Filter or Prefix, and at least one action with a number of days above 0. Transitions may only name storage classes that the object store has.'
  run: ['kubectl get objectbucketclaims -A -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name,LIFECYCLE:.spec.additionalConfig.bucketLifecycle']
  seen: 'failed to set lifecycle configuration for bucket "logs": operation error S3: PutBucketLifecycleConfiguration, https response error StatusCode: 400, api error InvalidArgument: UnknownError'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim.md
- says: 'failed to update ceph object user "{user}" capabilities{...}InvalidCapability'
  lasts: true
  means: 'spec.capabilities of the CephObjectStoreUser {user} has one that this release of Ceph does not know'
  cure: 'Take the newest ones out of spec.capabilities, or upgrade Ceph. The documentation of radosgw for your Ceph release lists those that it has.'
  run: ['kubectl get cephobjectstoreusers -A -o custom-columns=NAME:.metadata.name,CAPS:.spec.capabilities']
  seen: 'failed to create/update object store user "app": failed to update ceph object user "app" capabilities: InvalidCapability tx00000a1b2 my-store'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- says: 'failed to create default NFS pool "{pool}"{...}exit status 34'
  lasts: true
  means: 'with the pool {pool} each OSD would hold more placement groups than mon_max_pg_per_osd allows'
  cure: 'Delete pools that nobody needs, or add OSDs. If the OSDs have memory to spare, raise mon_max_pg_per_osd in spec.cephConfig.global of the CephCluster, for example to "500". The operator then makes the pool by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status']
  seen: 'failed to configure nfs pool ".nfs": failed to create default NFS pool ".nfs". : exit status 34'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/nfs/nfs.go
- says: 'validation test config is invalid: {...}osdsPerNode must be set in at least one config'
  means: 'no node type in the config file of the network test has osdsPerNode, and the test needs it to know how many pods it must start'
  cure: 'Set osdsPerNode to the number of OSDs on a node, in at least one entry of nodeTypes.'
  run: ['kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- rook multus validation config dedicated-storage-nodes']
  seen: 'validation test config is invalid: osdsPerNode must be set in at least one config'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/multus/config.go
- says: 'validation test config is invalid: {...}at least one of publicNetwork and clusterNetwork must be specified'
  means: 'the network test was not told which network to test'
  cure: 'Name the NetworkAttachmentDefinition as NAMESPACE/NAME with --public-network or --cluster-network, or in the config file: the same that spec.network.selectors of the CephCluster is to get.'
  run: ['kubectl get network-attachment-definitions -A']
  seen: 'validation test config is invalid: at least one of publicNetwork and clusterNetwork must be specified'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/multus/config.go
- says: 'network seems flaky; the time since clients started becoming ready'
  weak: true
  means: 'in the network test the pods got ready far apart, which shows that the Multus network loses packets or is too slow for Ceph'
  cure: 'Run the test again when the network is quiet. If the message comes back, look at switches, MTU and bandwidth of that network before you put a CephCluster on it.'
  seen: 'network seems flaky; the time since clients started becoming ready until now is greater than 30s'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/multus/validation.go
- says: 'invalid create : external mode enabled cannot have mon,dashboard,monitoring,network'
  releases: 'rook <1.13'
  means: 'the CephCluster is external, and has settings that only a cluster of its own can have; Rook up to 1.12 refuses it then'
  cure: 'Leave only spec.external, crashCollector, healthCheck and cephVersion in it, as cluster-external.yaml has them.'
  seen: 'admission webhook "cephcluster-wh-rook-ceph-admission-controller-rook-ceph.rook.io" denied the request: invalid create : external mode enabled cannot have mon,dashboard,monitoring,network,disruptionManagement,storage fields in CR'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/cluster.go
- says: 'invalid update: DataDirHostPath change from "{old}" to "{new}" is not allowed'
  releases: 'rook <1.13'
  means: 'dataDirHostPath of a running cluster cannot be changed: the data of its monitors lies in {old}'
  cure: 'Set spec.dataDirHostPath of the CephCluster back to {old}.'
  seen: 'invalid update: DataDirHostPath change from "/var/lib/rook" to "/data/rook" is not allowed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/cluster.go
- says: 'invalid update: StorageClassDeviceSet "{set}" encryption change from'
  releases: 'rook <1.13'
  means: 'the OSDs of the device set {set} exist, and an OSD cannot be encrypted or decrypted afterwards'
  cure: 'Set encrypted of {set} back. To change over, add a second device set with the other value, let Ceph fill it, and then remove the OSDs of {set} one after the other, each when all PGs are active+clean.'
  seen: 'invalid update: StorageClassDeviceSet "set1" encryption change from false to true is not allowed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/cluster.go
- says: 'invalid update: HostNetwork change from'
  releases: 'rook <1.10'
  means: 'Rook up to 1.9 cannot change hostNetwork of a running cluster: its monitors would get other addresses'
  cure: 'Set spec.network of the CephCluster back. To change the network, upgrade Rook first.'
  seen: 'invalid update: HostNetwork change from "false" to "true" is not allowed'
  source: https://github.com/rook/rook/blob/v1.9.13/pkg/apis/ceph.rook.io/v1/cluster.go
- says: 'invalid update: Provider change from'
  releases: 'rook <1.10'
  means: 'Rook up to 1.9 cannot change the network provider of a running cluster'
  cure: 'Set spec.network.provider of the CephCluster back. To change the network, upgrade Rook first.'
  seen: 'invalid update: Provider change from "" to "host" is not allowed'
  source: https://github.com/rook/rook/blob/v1.9.13/pkg/apis/ceph.rook.io/v1/cluster.go
- says: 'invalid update: pool name cannot be changed'
  releases: 'rook <1.13'
  means: 'spec.name of an existing CephBlockPool was changed, and Rook renames no pool'
  cure: 'Set spec.name back. For another name make a new CephBlockPool and move the volumes.'
  seen: 'admission webhook denied the request: invalid update: pool name cannot be changed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/pool.go
- says: 'invalid update: replicated field is set already'
  releases: 'rook <1.13'
  means: 'a pool cannot change between replication and erasure coding once it exists'
  cure: 'Set the CephBlockPool back to what it was. Make a new pool of the other kind with a StorageClass of its own, and copy the volumes there.'
  seen: 'invalid update: replicated field is set already in previous object. cannot be changed to use erasurecoded'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/pool.go
- says: 'invalid update: erasurecoded field is set already'
  releases: 'rook <1.13'
  means: 'a pool cannot change between replication and erasure coding once it exists'
  cure: 'Set the CephBlockPool back to what it was. Make a new pool of the other kind with a StorageClass of its own, and copy the volumes there.'
  seen: 'invalid update: erasurecoded field is set already in previous object. cannot be changed to use replicated'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/pool.go
- says: 'invalid update: blockpool name cannot be changed'
  releases: 'rook <1.13'
  means: 'spec.blockPoolName of an existing CephBlockPoolRadosNamespace was changed, and its images cannot follow into another pool'
  cure: 'Set it back. Make a second CephBlockPoolRadosNamespace for the other pool.'
  seen: 'invalid update: blockpool name cannot be changed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/radosnamespace.go
- says: 'invalid update: filesystem name cannot be changed'
  releases: 'rook <1.13'
  means: 'spec.filesystemName of an existing CephFilesystemSubVolumeGroup was changed, and its volumes cannot follow into another filesystem'
  cure: 'Set it back. Make a second CephFilesystemSubVolumeGroup for the other filesystem.'
  seen: 'invalid update: filesystem name cannot be changed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/subvolumegroup.go
- says: 'object store shared pools can only be specified if the metadata and data pools are not specified'
  lasts: true
  releases: 'rook >=1.14, rook <1.15'
  means: 'the CephObjectStore has sharedPools and also metadataPool or dataPool, and only one of the two ways can be used'
  cure: 'Remove metadataPool and dataPool from the spec if the store is new. A store that already keeps data in pools of its own must stay with them: remove sharedPools there.'
  seen: 'object store shared pools can only be specified if the metadata and data pools are not specified'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/object/objectstore.go
- says: 'pools do not exist: "{metadata}" and "{data}"'
  lasts: true
  releases: 'rook >=1.14, rook <1.15'
  means: 'the CephObjectStore is to use the shared pools {metadata} and {data}, and neither exists'
  cure: 'Make both as CephBlockPools with application rgw, or correct spec.sharedPools. The object store then follows by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls']
  seen: 'pools do not exist: "rgw-meta" and "rgw-data"'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/object/objectstore.go
- says: 'metadata pool does not exist: "{pool}"'
  lasts: true
  releases: 'rook >=1.14, rook <1.15'
  means: 'the CephObjectStore is to use the shared pool {pool}, which does not exist'
  cure: 'Make a CephBlockPool with that name and with application rgw, or correct spec.sharedPools. The object store then follows by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls']
  seen: 'metadata pool does not exist: "rgw-metadata"'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/object/objectstore.go
- says: 'data pool does not exist: "{pool}"'
  lasts: true
  releases: 'rook >=1.14, rook <1.15'
  means: 'the CephObjectStore is to use the shared pool {pool}, which does not exist'
  cure: 'Make a CephBlockPool with that name and with application rgw, or correct spec.sharedPools. The object store then follows by itself.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool ls']
  seen: 'data pool does not exist: "rgw-data"'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/object/objectstore.go
- says: 'rgw dns names are supported from ceph v18 onwards'
  lasts: true
  releases: 'rook >=1.14, rook <1.19'
  means: 'spec.hosting of the CephObjectStore has dnsNames, which need Ceph 18'
  cure: 'Upgrade Ceph to release 18 or later, or remove spec.hosting until then.'
  seen: 'failed to create object store deployments: rgw dns names are supported from ceph v18 onwards'
  source: https://github.com/rook/rook/blob/v1.17.9/pkg/operator/ceph/object/spec.go
- says: 'minimum ceph quincy is required for AWS-SSE:S3'
  lasts: true
  releases: 'rook <1.16'
  means: 'spec.security.s3 of the CephObjectStore asks for encryption by the gateway, which needs Ceph 17'
  cure: 'Upgrade Ceph to release 17 or later, or remove spec.security.s3.'
  seen: 'minimum ceph quincy is required for AWS-SSE:S3'
  source: https://github.com/rook/rook/blob/v1.15.9/pkg/operator/ceph/object/spec.go
- says: 'ApplyMultus: Can''t mix short and JSON form'
  lasts: true
  releases: 'rook <1.12'
  means: 'of spec.network.selectors in the CephCluster one is written as a name and the other as JSON'
  cure: 'Write both in the same way, best as NAMESPACE/NAME.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.network.selectors}''']
  seen: 'ApplyMultus: Can''t mix short and JSON form'
  source: https://github.com/rook/rook/blob/v1.11.11/pkg/operator/k8sutil/network.go
- says: 'skipping OSD replacement because pgs are not healthy'
  releases: 'rook >=1.12, rook <1.16'
  means: 'the OSDs are to be made anew one after the other for another store type, and the operator waits until all PGs are active+clean again'
  cure: 'Wait while Ceph recovers. If the number of unclean PGs does not fall, look for OSDs that are down or full. Never delete the next OSD by hand meanwhile.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph status']
  seen: 'skipping OSD replacement because pgs are not healthy. PG status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.15.9/pkg/operator/ceph/cluster/osd/replace.go
- says: 'external subvolume group "{group}" deletion is not supported'
  weak: true
  releases: 'rook <1.19'
  means: 'the group lies on an external Ceph cluster, where Rook deletes nothing'
  cure: 'The Kubernetes object goes away by itself. Delete the group on the Ceph side only after its volumes are proved unused.'
  seen: 'external subvolume group "rook-ceph/csi" deletion is not supported, delete it manually'
  source: https://github.com/rook/rook/blob/v1.17.9/pkg/operator/ceph/file/subvolumegroup/controller.go
- says: 'failed to read signature from "{device}"{...}input/output error'
  lasts: true
  means: 'the disk {device} cannot be read, not even its first sector, so Rook makes no OSD on it'
  cure: 'Look for errors of {device} in the kernel log of the node, check its cable and controller, and replace the disk. If it holds an OSD of this cluster, remove that one first, when all PGs are active+clean without it.'
  run: ['dmesg -T | grep {device}  # on {node}', 'smartctl -a /dev/{device}  # on {node}']
  seen: 'skipping device "sdb", failed to get OSD information. failed to read signature from "sdb". read /dev/sdb: input/output error'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'failed to activate volume group for lv "{lv}"'
  lasts: true
  means: 'the volume group under this OSD cannot be switched on: its disk is missing on the node, or a part of it is'
  cure: 'See with "pvs" and "vgs" on the node whether the disk is there and whole, and bring it back. Never make the volume group anew: that would lose the OSD. Delete the pod of the OSD afterwards, so that it starts again.'
  run: ['pvs; vgs; lvs  # on {node}']
  seen: 'failed to activate volume group for lv "/dev/ceph-data/osd0". output:   Volume group "ceph-data" not found: exit status 5'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/daemon.go
- says: 'cannot start 3 mons on {nodes} node(s) when allowMultiplePerNode is false'
  if: ['CephCluster no spec.mon.count']
  lasts: true
  means: 'spec.mon.count of the CephCluster is not set, so Rook wants 3 monitors on 3 nodes, and there are only {nodes}'
  cure: 'Set spec.mon.count of the CephCluster to 1, or add nodes until there are three. The operator then goes on by itself.'
  seen: 'failed to perform validation before cluster creation: cannot start 3 mons on 1 node(s) when allowMultiplePerNode is false'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'in module "{module}" from secret "{secret}": failed to get secret{...}not found'
  lasts: true
  means: 'spec.cephConfigFromSecret of the CephCluster names the Secret {secret}, which does not exist, and Rook does no work on the OSDs before it does'
  cure: 'Create the Secret {secret} in the namespace of the CephCluster, or correct its name in spec.cephConfigFromSecret.'
  run: ['kubectl -n {ns} get secrets']
  seen: 'failed to get value for key "rgw_keystone_admin_password" in module "global" from secret "keystone": failed to get secret "keystone": secrets "keystone" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'more than one CephCluster found in the namespace "{namespace}"'
  lasts: true
  means: 'the namespace {namespace} holds several CephClusters, and Rook works on none of them until one is left'
  cure: 'Delete the second CephCluster, the one without daemons of its own. Keep the one that the Secret rook-ceph-mon names as its owner. A second cluster needs a namespace of its own.'
  run: ['kubectl -n {namespace} get cephcluster', 'kubectl -n {namespace} get secret rook-ceph-mon -o jsonpath=''{.metadata.ownerReferences}''']
  seen: 'E | ceph-nodedaemon-controller: more than one CephCluster found in the namespace "rook-ceph", choosing the first one "rook-ceph"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/nodedaemon/reconcile.go
- says: 'failed to get hostname from node "{name}"'
  lasts: true
  means: 'a Ceph pod is still listed on the node {name}, which is not in Kubernetes any more, and that stops the deletion of the CephCluster'
  cure: 'Make sure that the machine {name} is off or gone. Then delete the pods that still name it, with --force, as no kubelet is left to confirm their end. The deletion goes on by itself.'
  run: ['kubectl -n {ns} get pods -o wide --field-selector spec.nodeName={name}']
  seen: 'failed to find valid ceph hosts in the cluster "rook-ceph": failed to get hostname from node "worker-3": nodes "worker-3" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cleanup.go
- says: 'ceph is not healthy but SkipUpgradeChecks is set, forcing upgrade'
  weak: true
  means: 'Ceph is upgraded although it reports errors, because spec.skipUpgradeChecks of the CephCluster is true'
  cure: 'Repair what "ceph health detail" names. Then set spec.skipUpgradeChecks back to false, so that the next upgrade waits for a healthy cluster.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.status.ceph.details}''']
  seen: 'W | ceph-cluster-controller: ceph is not healthy but SkipUpgradeChecks is set, forcing upgrade.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'unsupported ceph version detected: "{version} {name}", pursuing'
  weak: true
  means: 'spec.cephVersion.allowUnsupported is true, and this release of Rook was never tested with Ceph {version}'
  cure: 'Upgrade the Rook operator to a release that supports Ceph {version}, then set spec.cephVersion.allowUnsupported back to false.'
  seen: 'W | ceph-cluster-controller: unsupported ceph version detected: "21.0.0-0 umbrella", pursuing'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- says: 'for ROOK_DELETE_UNUSED_CRUSH_RULES, defaulting to true'
  weak: true
  means: 'ROOK_DELETE_UNUSED_CRUSH_RULES in the settings of the operator is neither true nor false, so Rook deletes the CRUSH rules that no pool uses'
  cure: 'Write "true" or "false" for ROOK_DELETE_UNUSED_CRUSH_RULES in the ConfigMap rook-ceph-operator-config. Make rules of your own that are gone once more.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'W | ceph-cluster-controller: invalid value "no" for ROOK_DELETE_UNUSED_CRUSH_RULES, defaulting to true. strconv.ParseBool: parsing "no": invalid syntax'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/cluster.go
- says: 'failed to fetch pvc for mon "{pvc}"'
  if: ['CephCluster spec.mon.volumeClaimTemplate']
  lasts: true
  releases: 'rook <1.12'
  means: 'spec.mon.volumeClaimTemplate was added while the monitors keep their data on their nodes, and this release of Rook looks for volumes that never existed'
  cure: 'Take spec.mon.volumeClaimTemplate out of the CephCluster again; the monitors are whole. Rook 1.12 and later move them to volumes one after the other.'
  seen: 'failed to fetch pvc for mon "rook-ceph-mon-a": persistentvolumeclaims "rook-ceph-mon-a" not found'
  source: https://github.com/rook/rook/blob/release-1.11/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to fetch pvc for mon "{pvc}"'
  lasts: true
  releases: 'rook >=1.12'
  means: 'the volume claim {pvc}, which holds the data of a monitor, is gone'
  cure: 'Delete no other claim. If the other monitors have quorum, scale the Deployment {pvc} to 0; Rook replaces this monitor with a new one after about 10 minutes.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon stat', 'kubectl -n {ns} get pvc -l app=rook-ceph-mon']
  seen: 'failed to fetch pvc for mon "rook-ceph-mon-a": persistentvolumeclaims "rook-ceph-mon-a" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to read existing maxMonId'
  lasts: true
  means: 'maxMonId in the ConfigMap rook-ceph-mon-endpoints is no number, and Rook needs it to name new monitors'
  cure: 'Set data.maxMonId of the ConfigMap rook-ceph-mon-endpoints to the number of the highest monitor that ever ran: 0 for a, 1 for b, 2 for c. Change nothing else there.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o yaml']
  seen: 'failed to commit maxMonId after starting mon "d": failed to read existing maxMonId: strconv.Atoi: parsing "": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'invalid max mon id'
  lasts: true
  means: 'maxMonId in the ConfigMap rook-ceph-mon-endpoints is no number, and Rook needs it to name new monitors'
  cure: 'Set data.maxMonId of the ConfigMap rook-ceph-mon-endpoints to the number of the highest monitor that ever ran: 0 for a, 1 for b, 2 for c. Change nothing else there.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o yaml']
  seen: 'E | ceph-spec: invalid max mon id "c". strconv.Atoi: parsing "c": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/cluster_info.go
- says: 'invalid JSON in mon mapping'
  if: ['CephCluster no spec.external.enable']
  lasts: true
  means: 'the entry mapping of the ConfigMap rook-ceph-mon-endpoints is damaged, so Rook does not know on which nodes the monitors have their data, and may start them elsewhere'
  cure: 'Scale the operator to 0 first. Write mapping as valid JSON again: below node, one entry for each monitor letter, with Name, Hostname and Address of the node that the node selector of its Deployment names. Then start the operator again.'
  run: ['kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=0', 'kubectl -n {ns} get deploy -l app=rook-ceph-mon -o custom-columns=NAME:.metadata.name,NODE:.spec.template.spec.nodeSelector', 'kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o yaml']
  seen: 'E | ceph-spec: invalid JSON in mon mapping. unexpected end of JSON input'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/cluster_info.go
- says: 'mon {mon} NOT found in ceph mon map, failover'
  means: 'Rook has monitor {mon} in its list, but the monitors themselves do not know it, mostly because somebody removed it by hand or restored an older monmap'
  cure: 'Rook starts a new monitor instead by itself. If this line still comes after an hour, see why the new monitor does not start.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon stat', 'kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'W | op-mon: mon c NOT found in ceph mon map, failover'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'mon "{mon}" not in source of truth and not in quorum, not enough mons to remove now'
  lasts: true
  means: 'the monitors still count {mon} as one of them, but Rook does not know it and it does not run, so they lose their quorum earlier than they should'
  cure: 'Make sure that all other monitors are in quorum and that no pod or host runs monitor {mon} any more, then remove it from the monmap. If it runs outside Kubernetes on purpose, start it and name it in spec.mon.externalMonIDs.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph quorum_status -f json-pretty', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon remove {mon}']
  seen: 'W | op-mon: mon "x" not in source of truth and not in quorum, not enough mons to remove now (wanted: 3, current: 3)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'failed to parse mon addr "{address}"'
  lasts: true
  means: 'the address {address} of a monitor has no port, or is an IPv6 address without brackets'
  cure: 'Write the entry data of the ConfigMap rook-ceph-mon-endpoints like a=10.0.0.1:6789 or a=[fd00::1]:6789. For an external cluster, import its connection data once more.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o yaml']
  seen: 'failed to persist expected mons in EndpointSlice: failed to parse mon addr "10.0.0.1": address 10.0.0.1: missing port in address'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'invalid IP parsed from mon endpoint: {endpoint}'
  weak: true
  means: 'the monitor {endpoint} is given by its host name, and Rook needs an IP address there'
  cure: 'Write the IP address of the monitor instead of its name under data in the ConfigMap rook-ceph-mon-endpoints.'
  run: ['kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o yaml']
  seen: 'W | op-mon: invalid IP parsed from mon endpoint: ceph1.example.com:6789'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to get floating mon configmap "{map}"{...}not found'
  lasts: true
  means: 'spec.mon.floatingMon.configMapName of the CephCluster names the ConfigMap {map}, which does not exist'
  cure: 'Create the ConfigMap {map} in the namespace of the CephCluster, with DRBD_RESOURCE_NAME, DRBD_DEVICE_NAME, DRBD_CONF_PATH, DRBD_DIR_PATH and DRBD_UTILS_IMAGE.'
  run: ['kubectl -n {ns} get configmaps']
  seen: 'failed to build floating mon template params: failed to get floating mon configmap "floating-mon": configmaps "floating-mon" not found'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/mon/spec.go
- says: 'Starting mon {mon} with host networking on a non-default port {port}.'
  lasts: true
  means: 'monitor {mon} still has port {port} from an old release of Rook, and encryption and msgr2 need the usual ports'
  cure: 'Before you set requireMsgr2 or encryption in spec.network.connections, replace this monitor: have one more node free for it and all monitors in quorum, scale the Deployment rook-ceph-mon-{mon} to 0, and wait until Rook has started a new one.'
  seen: 'W | op-mon: Starting mon a with host networking on a non-default port 6790. The mon must be failed over before enabling msgr2.'
  source: https://github.com/rook/rook/blob/release-1.10/pkg/operator/ceph/cluster/mon/spec.go
- says: 'skipping mon reconcile since mons are labeled with'
  lasts: true
  means: 'a mon Deployment has the label ceph.rook.io/do-not-reconcile, and in this release of Rook one such label keeps all monitors from being updated'
  cure: 'Remove the label from the mon Deployments once the maintenance is over.'
  run: ['kubectl -n {ns} label deploy -l app=rook-ceph-mon ceph.rook.io/do-not-reconcile-']
  seen: 'W | op-mon: skipping mon reconcile since mons are labeled with ceph.rook.io/do-not-reconcile: [a]'
  source: https://github.com/rook/rook/blob/release-1.18/pkg/operator/ceph/cluster/mon/mon.go
- says: 'stretch clusters minimum ceph version is "{least} {name}"'
  lasts: true
  means: 'spec.mon.stretchCluster needs at least Ceph {least}, and spec.cephVersion.image is older'
  cure: 'Set spec.cephVersion.image of the CephCluster to a newer release that this Rook release supports.'
  seen: 'stretch clusters minimum ceph version is "16.2.0-5 pacific", but is running 15.2.17-0 octopus'
  source: https://github.com/rook/rook/blob/release-1.12/pkg/operator/ceph/cluster/cluster.go
- says: 'mon count {count} cannot be even, must be odd to support a healthy quorum'
  lasts: true
  means: 'spec.mon.count of the CephCluster is {count}, and Rook before 1.7 takes only odd numbers'
  cure: 'Set spec.mon.count to an odd number, such as 3 or 5.'
  seen: 'mon count 4 cannot be even, must be odd to support a healthy quorum'
  source: https://github.com/rook/rook/blob/release-1.6/pkg/operator/ceph/cluster/cluster.go
- says: 'canary pod scheduling failed retries'
  means: 'no node accepts the trial pod of a new mon within 150 seconds, because of taints, node selectors, anti-affinity, lack of memory or an unbound volume'
  cure: 'Add the missing toleration or node label in spec.placement.mon of the CephCluster, lower spec.resources.mon, or provide one more free node; the event FailedScheduling of the pod rook-ceph-mon-*-canary says which. The operator tries again by itself.'
  run: ['kubectl -n {ns} get events --field-selector reason=FailedScheduling', 'kubectl -n {ns} get pod -l mon_canary=true -o wide']
  seen: 'sched-mon: canary pod scheduling failed retries'
  source: https://github.com/rook/rook/blob/release-1.7/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to find any internal IP on node {name}'
  means: 'the Node object {name} lists no address, and a mon on the host network needs one'
  cure: 'Set the address of the node with --node-ip of its kubelet, or repair the cloud controller that should write it; then the mon is made by itself.'
  run: ['kubectl get node {name} -o jsonpath=''{.status.addresses}''']
  seen: 'assignmon: couldn''t get node info for node "worker-1". failed to find any internal IP on node worker-1'
  source: https://github.com/rook/rook/blob/release-1.6/pkg/operator/ceph/cluster/mon/node.go
- says: 'specified network attachment definition for selector "{selector}" does not exist'
  lasts: true
  means: 'spec.network.selectors of the CephCluster names for {selector} a NetworkAttachmentDefinition that does not exist'
  cure: 'Create the NetworkAttachmentDefinition, or correct its name in spec.network.selectors. Write namespace/name if it lies outside the namespace of the CephCluster.'
  run: ['kubectl get network-attachment-definitions -A']
  seen: 'specified network attachment definition for selector "public" does not exist: network-attachment-definitions.k8s.cni.cncf.io "ceph-public" not found'
  source: https://github.com/rook/rook/blob/release-1.11/pkg/operator/ceph/cluster/cluster.go
- says: 'specified network attachment definition "{definition}" in namespace "{...}" for selector "{selector}" does not exist'
  lasts: true
  means: 'spec.network.selectors of the CephCluster names for {selector} a NetworkAttachmentDefinition that does not exist'
  cure: 'Create the NetworkAttachmentDefinition, or correct its name in spec.network.selectors. Write namespace/name if it lies outside the namespace of the CephCluster.'
  run: ['kubectl get network-attachment-definitions -A']
  seen: 'specified network attachment definition "ceph-public" in namespace "rook-ceph" for selector "public" does not exist: network-attachment-definitions.k8s.cni.cncf.io "ceph-public" not found'
  source: https://github.com/rook/rook/blob/release-1.11/pkg/operator/ceph/config/network.go
- says: 'both network selector values for public and cluster selector cannot be empty'
  lasts: true
  means: 'spec.network.provider is multus, but spec.network.selectors is empty'
  cure: 'Set spec.network.selectors.public, and cluster if wanted, to the namespace/name of a NetworkAttachmentDefinition; or set the provider to "" for the usual pod network.'
  run: ['kubectl get network-attachment-definitions -A']
  seen: 'failed to perform validation before cluster creation: both network selector values for public and cluster selector cannot be empty for multus provider'
  source: https://github.com/rook/rook/blob/release-1.11/pkg/operator/ceph/cluster/cluster.go
- says: 'failed getting CIDR for IP "{ip}": no info for ip'
  lasts: true
  means: 'the network plugin reported the address {ip} for the Ceph network, but the trial pod has no such address on that interface'
  cure: 'Write the address range of the network into spec.network.addressRanges.public (and cluster, if there is one) of the CephCluster; Rook then starts no trial pod.'
  run: ['kubectl get network-attachment-definitions -A']
  seen: 'failed to cross reference network "public" canary pod status annotation and internal ip results: failed getting CIDR for IP "192.168.20.5": no info for ip "192.168.20.5"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/network.go
- says: 'multus/csi pod networking is applied but the csi version "{version}" does not support it, need at least "{least}"'
  lasts: true
  means: 'the CSI image has release {version}, and with Multus or without host network Rook needs at least {least}'
  cure: 'Set ROOK_CSI_CEPH_IMAGE in the ConfigMap rook-ceph-operator-config to release {least} or later.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'multus/csi pod networking is applied but the csi version "v3.5.1" does not support it, need at least "v3.6.0"'
  source: https://github.com/rook/rook/blob/release-1.11/pkg/operator/ceph/csi/spec.go
- says: 'network compression requires Ceph Quincy (v17) or newer'
  weak: true
  means: 'spec.network.connections.compression is switched on, which Ceph can do since release 17, so the data go uncompressed'
  cure: 'Upgrade Ceph to 17 or later if you want the compression. Nothing is broken.'
  seen: 'W | ceph-cluster-controller: network compression requires Ceph Quincy (v17) or newer, skipping for current ceph "16.2.15-0 pacific"'
  source: https://github.com/rook/rook/blob/release-1.13/pkg/operator/ceph/cluster/cluster.go
- says: 'failed to get the address type for ip address "{address}"'
  if: ['CephCluster spec.monitoring.externalMgrEndpoints']
  lasts: true
  means: '{address} in spec.monitoring.externalMgrEndpoints of the CephCluster is no IP address'
  cure: 'Write the IP addresses of the managers of the external cluster into spec.monitoring.externalMgrEndpoints, not their names.'
  seen: 'failed to get the addressType: failed to get the address type for ip address "ceph1.example.com": ParseAddr("ceph1.example.com"): unexpected character'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/network.go
- says: 'found duplicate volume claim template "{template}" for device set "{set}"'
  lasts: true
  means: 'two volumeClaimTemplates of the device set {set} have the name {template}, and Rook makes a volume only for the first'
  cure: 'Give each template in spec.storage.storageClassDeviceSets a name of its own: data, metadata or wal. A template without a name counts as data.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage.storageClassDeviceSets}''']
  seen: 'found duplicate volume claim template "data" for device set "set1"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/deviceSet.go
- says: 'invalid PVC index "{...}" found for device set "{set}"'
  lasts: true
  means: 'a volume claim of the device set {set} has lost the number in its label ceph.rook.io/setIndex, so Rook cannot tell which OSD it belongs to'
  cure: 'Set the label ceph.rook.io/setIndex of that claim to the number that stands in its name before the random letters. Delete no claim: the data of an OSD lie there.'
  run: ['kubectl -n {ns} get pvc -l ceph.rook.io/DeviceSet={set} -L ceph.rook.io/setIndex']
  seen: 'invalid PVC index "" found for device set "set1"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/deviceSet.go
- says: 'invalid topology: label "{label}" has an empty value on node "{name}"'
  lasts: true
  means: 'the label {label} of the node {name} is empty, and Rook makes the first OSDs only when the topology labels of all nodes are sound'
  cure: 'Give the label a value, or remove it from the node. The operator then goes on by itself.'
  run: ['kubectl get node {name} --show-labels', 'kubectl label node {name} {label}-']
  seen: 'skipping osd reconcile until topology node labels are corrected: topology conflict detected in new cluster: invalid topology: label "topology.kubernetes.io/zone" has an empty value on node "worker-2"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/topology/topology.go
- says: 'Found duplicate location values with labels'
  weak: true
  means: 'a node has the same value in two of its topology labels, and Ceph gets only the narrower of the two'
  cure: 'If a pool has the missing one as its failureDomain, give the two labels different values, such as region eu and zone eu-1, before OSDs are made.'
  run: ['kubectl get nodes -L topology.kubernetes.io/region,topology.kubernetes.io/zone']
  seen: 'W | osd-topology: Found duplicate location values with labels: map[fsn1:[topology.kubernetes.io/zone topology.kubernetes.io/region]]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/topology/topology.go
- says: 'node name not found on the osd pod "{pod}"'
  means: 'the pod {pod} of this OSD has no node yet, so Rook does not know to which host the OSD belongs'
  cure: 'See in the events of the pod why it stays Pending: no node with room for it, a taint, or a volume that is not bound. Rook goes on when it runs.'
  run: ['kubectl -n {ns} describe pod {pod}']
  seen: 'failed to get crushHostname of non-portable PVC "set1-data-0abcde": node name not found on the osd pod "rook-ceph-osd-prepare-set1-data-0abcde-x7k2p"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/osd.go
- says: 'failed to convert OSD id "{id}" to integer'
  lasts: true
  means: 'the ConfigMap osd-migration-config, in which Rook notes the OSD that it moved last, has "{id}" instead of a number'
  cure: 'Set data.osdID of the ConfigMap osd-migration-config to the number of the OSD that was moved last. Wipe no disk meanwhile.'
  run: ['kubectl -n {ns} get configmap osd-migration-config -o yaml']
  seen: 'failed to get last migrated OSD ID: failed to convert OSD id "osd.3" to integer.: strconv.Atoi: parsing "osd.3": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/migrate.go
- says: 'skipping OSD replacement because pgs are not healthy'
  means: 'Rook moves the OSDs to the other store one by one, and starts with the next one only when all placement groups are active+clean'
  cure: 'Wait for the recovery, or repair what "ceph health detail" names. Remove or wipe no OSD by hand meanwhile.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health detail']
  seen: 'W | op-osd: skipping OSD replacement because pgs are not healthy. PG status: "cluster is not fully clean. PGs: [{StateName:active+clean Count:120} {StateName:active+undersized+degraded Count:9}]"'
  source: https://github.com/rook/rook/blob/release-1.15/pkg/operator/ceph/cluster/osd/replace.go
  weak: true
- says: 'OSD {id} does not exist in the osd tree'
  lasts: true
  means: 'the Deployment of osd.{id} asks for a replacement of its disk, but osd.{id} was removed from Ceph already'
  cure: 'Remove the annotation osd.rook.io/replace from the Deployment. Rook makes a new OSD on the new disk without it.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd tree', 'kubectl -n {ns} annotate deployment rook-ceph-osd-{id} osd.rook.io/replace-']
  seen: 'skipping OSD replacement request on deployment "rook-ceph-osd-3": OSD 3 does not exist in the osd tree'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/osd/replace.go
- says: 'osd.{id} is draining; not yet safe-to-destroy'
  means: 'Ceph copies the data of osd.{id} elsewhere before its disk is replaced, and has not finished'
  cure: 'Wait, and do not pull the disk yet. If the misplaced share does not fall for an hour, the other OSDs lack room or there are too few hosts: add disks, or cancel by removing the annotation osd.rook.io/replace.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df tree']
  seen: 'I | op-osd: osd.3 is draining; not yet safe-to-destroy, will re-check next tick'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/osd/replace_destroy.go
  weak: true
- says: 'crypto-close job for osd.{id} previously failed; recreating it on node "{name}"'
  lasts: true
  means: 'the encrypted device of osd.{id} cannot be closed on {name}, as something still uses it, and its disk is not replaced before that'
  cure: 'See in the log of the Job which mapping is busy, and end what holds it on the node. Do not pull the disk before the Deployment has the annotation that it is ready for the swap.'
  run: ['kubectl -n {ns} logs job/rook-ceph-osd-crypt-close-{id}', 'dmsetup info -c  # on {name}']
  seen: 'W | op-osd: crypto-close job for osd.3 previously failed; recreating it on node "worker-2"'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/osd/replace_destroy.go
- says: 'failed to check PGs status to update OSDs{...}error parsing regexp'
  if: ['CephCluster spec.disruptionManagement.pgHealthyRegex']
  lasts: true
  means: 'spec.disruptionManagement.pgHealthyRegex of the CephCluster is no valid regular expression, so Rook updates no OSD'
  cure: 'Correct spec.disruptionManagement.pgHealthyRegex, or take it out for the default. The update then goes on by itself.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.disruptionManagement.pgHealthyRegex}''']
  seen: 'W | op-osd: failed to check PGs status to update OSDs, will try updating it again later. error parsing regexp: missing closing ): `^(active\+clean`'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/update.go
- says: 'key rotation cron job "{job}"{...}spec.schedule: Invalid value'
  lasts: true
  means: 'spec.security.keyRotation.schedule of the CephCluster is no valid time table'
  cure: 'Write five fields, such as "0 3 * * 0", or a word such as "@weekly" into spec.security.keyRotation.schedule. The old keys of the disks work on.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.keyRotation}''']
  seen: 'failed to create or update key rotation cron job "rook-ceph-osd-key-rotation-0": CronJob.batch "rook-ceph-osd-key-rotation-0" is invalid: spec.schedule: Invalid value: "weekly": expected exactly 5 fields, found 1: [weekly]'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/key_rotation.go
- says: 'running osds on directory is not supported anymore, use devices instead'
  lasts: true
  means: 'spec.storage.directories of the CephCluster is set, and Rook makes OSDs only on disks, partitions or volumes now'
  cure: 'Take directories out of spec.storage and name empty disks there. OSDs in directories must be emptied and removed before that, one after the other.'
  seen: 'E | ceph-cluster-controller: running osds on directory is not supported anymore, use devices instead.'
  source: https://github.com/rook/rook/blob/release-1.5/pkg/operator/ceph/cluster/cluster.go
- says: 'cannot have more than 2 mgrs'
  lasts: true
  means: 'spec.mgr.count of the CephCluster is above 2, the most that this release of Rook takes'
  cure: 'Set spec.mgr.count to 1 or 2.'
  seen: 'failed to start ceph mgr: cannot have more than 2 mgrs'
  source: https://github.com/rook/rook/blob/release-1.5/pkg/operator/ceph/cluster/mgr/mgr.go
- says: 'failed to claim admin rotation lock'
  weak: true
  means: 'Rook is replacing the key of client.admin, and this second attempt has to wait for it'
  cure: 'Wait some minutes; Rook tries again by itself. If the line still comes after half an hour, restart the operator, which then finishes the replacement.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to rotate admin cephx key: failed to claim admin rotation lock'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cephx.go
- says: 'successful admin cephx key rotation requires the current cluster reconcile to restart'
  weak: true
  means: 'Rook has replaced keys and begins its work anew because of that; this is no fault'
  cure: 'Wait until the CephCluster is ready again. Start a toolbox pod anew if it still has the old key.'
  seen: 'failed to rotate admin cephx key: successful admin cephx key rotation requires the current cluster reconcile to restart'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cephx.go
- says: 'failed to create CSI client "{client}" key: failed get-or-create-key'
  if: ['CephCluster spec.security.cephx.csi.keyType = aes', 'CephCluster spec.security.cephx.allowedCiphers.0 = aes256k', 'CephCluster no spec.security.cephx.allowedCiphers.1']
  lasts: true
  means: 'the keys of CSI shall be of the type aes, and spec.security.cephx.allowedCiphers of the CephCluster allows only aes256k'
  cure: 'If the kernels of all nodes know aes256k (7.0 and later), set spec.security.cephx.csi.keyType to aes256k. Otherwise write aes and aes256k into allowedCiphers.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.security.cephx}''']
  seen: 'failed to create csi kubernetes secrets: failed to create csi rbd provisioner ceph keyring: failed to create CSI client "client.csi-rbd-provisioner.2" key: failed get-or-create-key client.csi-rbd-provisioner.2: exit status 22'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'failed get-or-create-key {entity}: exit status 22'
  if: ['Object spec.security.cephx.keyType = aes', 'CephCluster spec.security.cephx.allowedCiphers.0 = aes256k', 'CephCluster no spec.security.cephx.allowedCiphers.1']
  lasts: true
  means: 'this CephClient asks for a key of the type aes, and spec.security.cephx.allowedCiphers of the CephCluster allows only aes256k'
  cure: 'Take spec.security.cephx.keyType out of the CephClient if the program that uses the key knows aes256k. Otherwise add aes to allowedCiphers of the CephCluster.'
  seen: 'failed to create or update client "glance": failed to create client "glance": failed get-or-create-key client.glance: exit status 22'
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- says: 'unable to parse value for ''{setting}'
  lasts: true
  releases: 'rook <1.20'
  means: '{setting} in the settings of the operator is neither true nor false, so Rook sets up and updates no CSI driver'
  cure: 'Write "true" or "false", with the quotes, for {setting} in the ConfigMap rook-ceph-operator-config. An empty value is wrong, too.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'E | ceph-csi: failed to reconcile failed to configure ceph csi: failed to configure CSI parameters: unable to parse value for ''ROOK_CSI_ENABLE_RBD'': strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/csi.go
- says: 'failed to parse value for ''{setting}'''
  lasts: true
  releases: 'rook <1.20'
  means: '{setting} in the settings of the operator is neither true nor false, so Rook sets up and updates no CSI driver'
  cure: 'Write "true" or "false", with the quotes, for {setting} in the ConfigMap rook-ceph-operator-config. An empty value is wrong, too.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'E | ceph-csi: failed to reconcile failed to configure ceph csi: failed to configure CSI parameters: failed to parse value for ''CSI_ENABLE_HOST_NETWORK'': strconv.ParseBool: parsing "": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/csi.go
- says: 'failed to parse port value for "{setting}"'
  lasts: true
  releases: 'rook <1.20'
  means: '{setting} in the settings of the Rook operator is no port number'
  cure: 'Correct {setting} in the ConfigMap rook-ceph-operator-config, or take it out for the default.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'failed to configure CSI parameters: error getting CSI RBD liveness metrics port.: failed to parse port value for "CSI_RBD_LIVENESS_METRICS_PORT".: strconv.ParseUint: parsing "none": invalid syntax'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/util.go
- says: 'failed to parse CSI_{setting}. Defaulting to'
  weak: true
  means: 'CSI_{setting} in the settings of the operator has a value that Rook cannot read, so the default counts'
  cure: 'Write a whole number for it in the ConfigMap rook-ceph-operator-config, and for times a unit behind the number, such as 137s.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'E | ceph-csi: failed to parse CSI_LEADER_ELECTION_LEASE_DURATION. Defaulting to 2m17s. time: missing unit in duration "137"'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/csi.go
- says: 'failed to parse "- name{...}resource:'
  weak: true
  releases: 'rook <1.20'
  means: 'one of the settings CSI_*_RESOURCE of the operator is no valid YAML, so its containers run without requests and limits'
  cure: 'Correct its indentation in the ConfigMap rook-ceph-operator-config: a list of entries, each with name and resource, as operator.yaml of your release has it.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'W | ceph-csi: failed to parse "- name : csi-provisioner\n  resource:\n   requests:\n      memory: 128Mi\n    cpu: 100m\n". error converting YAML to JSON: yaml: line 5: did not find expected key'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/util.go
- says: 'failed to validate CSI parameters: missing csi'
  lasts: true
  means: 'one of the settings ROOK_CSI_*_IMAGE of the operator is empty, so Rook starts no CSI driver'
  cure: 'Remove the empty entry from the ConfigMap rook-ceph-operator-config and restart the operator. It then takes the image that fits its release.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'E | ceph-csi: failed to reconcile failed to configure ceph csi: failed to validate CSI parameters: missing csi registrar image'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/csi.go
- says: 'ceph CSI version job returned {code}'
  lasts: true
  means: 'the image in ROOK_CSI_CEPH_IMAGE starts, but cannot run cephcsi: it is another image, or one for another type of processor'
  cure: 'Set ROOK_CSI_CEPH_IMAGE in the ConfigMap rook-ceph-operator-config to a quay.io/cephcsi/cephcsi image that exists for the processors of the nodes.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'E | ceph-csi: failed to reconcile failed to configure ceph csi: invalid csi version: ceph CSI version job returned 1'
  source: https://github.com/rook/rook/blob/release-1.14/pkg/operator/ceph/csi/spec.go
- says: 'failed to parse csi cluster config'
  lasts: true
  means: 'the entry csi-cluster-config-json of the ConfigMap rook-ceph-csi-config is no valid JSON, mostly after it was edited by hand'
  cure: 'Correct the JSON. If nobody knows the right text, write [] there and restart the operator, which enters its clusters again. Volumes that are mounted go on meanwhile.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-csi-config -o yaml']
  seen: 'failed to parse current csi cluster config: failed to parse csi cluster config: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/csi/cluster_config.go
- says: 'failed to extract existing mapping data from the config map'
  lasts: true
  means: 'the entry csi-mapping-config-json of the ConfigMap rook-ceph-csi-mapping-config is no valid JSON, and Rook does not go on with CSI before it is'
  cure: 'Correct the JSON. If nobody knows the right text, write [] there and restart the operator, which enters the mirrored pools again.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-csi-mapping-config -o yaml']
  seen: 'failed to create pool ID mapping config map: failed to extract existing mapping data from the config map "rook-ceph-csi-mapping-config": failed to unmarshal peer cluster mapping config: unexpected end of JSON input'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/csi/peermap/config.go
- says: 'read affinity disabled for Ceph version v20.2.0'
  weak: true
  means: 'Ceph 20.2.0 can return damaged data when volumes are read from the nearest OSD, so Rook has switched that off'
  cure: 'Upgrade Ceph to 20.2.1 or later; Rook then switches read affinity on again by itself.'
  seen: 'W | ceph-csi: read affinity disabled for Ceph version v20.2.0'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/csi/ceph_connection.go
- says: 'timeout out deleting{...}network fence CR {fence}'
  lasts: true
  releases: 'rook <1.19'
  means: 'the node is back, but the CSI addons have not lifted its network fence, so Ceph still refuses its volumes'
  cure: 'Read the message in the status of the NetworkFence {fence}, and repair the csi-addons controller or the provisioner pod that it works through. Delete the NetworkFence only when it says Unfenced and Succeeded; otherwise the address stays blocked.'
  run: ['kubectl get networkfence {fence} -o yaml', 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls']
  seen: 'failed to delete rbd network fence for node "worker-2".: timeout out deleting the rbd network fence CR worker-2-rbd-rook-ceph: context deadline exceeded'
  source: https://github.com/rook/rook/blob/release-1.18/pkg/operator/ceph/cluster/watcher.go
- says: 'Blocking node IP [{address}]'
  lasts: true
  releases: 'rook <1.19'
  means: 'the node has the taint node.kubernetes.io/out-of-service, so Rook has blocked its address {address} in Ceph, and volumes fail there'
  cure: 'When the node has been switched off and on again completely, remove the taint; Rook then lifts the block. Never remove it while the node may still run with its old mounts.'
  run: ['kubectl get networkfences', 'kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints[*].key']
  seen: 'W | ceph-cluster-controller: Blocking node IP [10.0.0.12/32]'
  source: https://github.com/rook/rook/blob/release-1.18/pkg/operator/ceph/cluster/watcher.go
  if: ['Node spec.taints.*.key = node.kubernetes.io/out-of-service']
- says: 'waiting for volume attachments in cluster "{name}" to be cleaned up'
  means: 'the CephCluster is being deleted, but PersistentVolumes of this cluster still exist'
  cure: 'Delete the PVCs that use its StorageClasses, then the PersistentVolumes; the deletion then goes on. If the volumes hold wanted data, stop here: the cluster still runs, and the disaster recovery guide shows how to bring a deleted CephCluster back.'
  run: ['kubectl get pv -o custom-columns=NAME:.metadata.name,DRIVER:.spec.csi.driver,CLAIM:.spec.claimRef.name,CLUSTER:.spec.csi.volumeAttributes.clusterID']
  seen: 'failed to check if volumes exist. waiting for volume attachments in cluster "rook-ceph" to be cleaned up.'
  source: https://github.com/rook/rook/blob/release-1.7/pkg/operator/ceph/cluster/controller.go
- says: 'waiting for the csi connection info of the external cluster'
  means: 'the Secret rook-ceph-mon or the ConfigMap rook-ceph-mon-endpoints is missing in the namespace of the external CephCluster'
  cure: 'Run import-external-cluster.sh again with NAMESPACE set to the namespace of the CephCluster and the values that create-external-cluster-resources.py printed on the Ceph side. The operator then connects within a minute.'
  run: ['kubectl -n {ns} get secret rook-ceph-mon', 'kubectl -n {ns} get configmap rook-ceph-mon-endpoints']
  seen: 'I | op-mon: waiting for the csi connection info of the external cluster. retrying in 1m0s.'
  source: https://github.com/rook/rook/blob/release-1.7/pkg/operator/ceph/cluster/mon/config.go
- says: 'no volumeClaimTemplate specified for device set "{set}"'
  means: 'the device set {set} has no volumeClaimTemplates, so Rook cannot ask for its volumes'
  cure: 'Add volumeClaimTemplates with metadata.name data, volumeMode Block, a size and a storageClassName to the device set {set} of the CephCluster.'
  seen: 'cannot use device set "set1" for creating osds no volumeClaimTemplate specified for device set "set1"'
  source: https://github.com/rook/rook/blob/release-1.5/pkg/operator/ceph/cluster/osd/deviceSet.go
- says: 'unsupported ceph version "{version} {name}", need at least'
  means: 'the external Ceph cluster runs {version}, which is too old for this Rook release'
  cure: 'Upgrade Ceph on the provider side, or use an older Rook release that still supports it.'
  seen: 'failed to validate ceph version between external and local: unsupported ceph version "14.2.22-0 nautilus", need at least octopus, delete your cluster CR and create a new one with a correct ceph version'
  source: https://github.com/rook/rook/blob/release-1.9/pkg/operator/ceph/version/version.go
- says: 'error getting secret {secret} in namespace {where}: secrets'
  if: ['CephCluster spec.csi.skipUserCreation = true']
  lasts: true
  means: 'spec.csi.skipUserCreation of the CephCluster is true, so Rook makes no users and Secrets for CSI, and has deleted those that it made before'
  cure: 'Set spec.csi.skipUserCreation to false, and Rook makes them again. Or make users of your own, and write the names of their Secrets into the StorageClass.'
  run: ['kubectl -n {ns} get secrets']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/csi/secrets.go
- says: 'failed to find the secret {secret} in the namespace {where} with error: secrets'
  if: ['CephCluster spec.csi.skipUserCreation = true']
  lasts: true
  means: 'spec.csi.skipUserCreation of the CephCluster is true, so Rook makes no users and Secrets for CSI, and has deleted those that it made before'
  cure: 'Set spec.csi.skipUserCreation to false, and Rook makes them again. Or make users of your own, and write the names of their Secrets into the StorageClass.'
  run: ['kubectl -n {ns} get secrets']
  seen: 'fetching NodeStageSecretRef rook-ceph/rook-csi-rbd-node failed: kubernetes.io/csi: failed to find the secret rook-csi-rbd-node in the namespace rook-ceph with error: secrets "rook-csi-rbd-node" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/csi/secrets.go
- says: 'created either by the external provisioner ''{...}.csi.ceph.com'''
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_DISABLE_DRIVER = true']
  lasts: true
  releases: 'rook <1.18'
  means: 'ROOK_CSI_DISABLE_DRIVER is true in the settings of the operator, so Rook starts no CSI driver, and no other one serves these volumes'
  cure: 'Set ROOK_CSI_DISABLE_DRIVER to "false" in the ConfigMap rook-ceph-operator-config. If CSI is to be installed apart from Rook, install it with the same driver name.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.rbd.csi.ceph.com'' or manually by the system administrator.'
  source: https://github.com/rook/rook/blob/release-1.17/pkg/operator/ceph/csi/controller.go
- says: 'csi.ceph.com not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_DISABLE_DRIVER = true']
  lasts: true
  releases: 'rook <1.18'
  means: 'ROOK_CSI_DISABLE_DRIVER is true in the settings of the operator, so Rook starts no CSI driver, and no other one serves these volumes'
  cure: 'Set ROOK_CSI_DISABLE_DRIVER to "false" in the ConfigMap rook-ceph-operator-config. If CSI is to be installed apart from Rook, install it with the same driver name.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/blob/release-1.17/pkg/operator/ceph/csi/controller.go
- says: 'skip mon health check since floating mon'
  weak: true
  means: 'spec.mon.floatingMon of the CephCluster is set, and then Rook replaces no monitor that fails'
  cure: 'Bring the node of a lost monitor back yourself, as Rook will not start another one. Two of the three monitors must run.'
  run: ['kubectl -n {ns} get pods -l mon_cluster={ns} -o wide']
  seen: 'I | ceph-cluster-controller: skip mon health check since floating mon "mon" is configured'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/monitoring.go
- says: 'waiting for all OSD pods to be in running state'
  means: 'stretch mode is switched on only when the pods of all OSDs run, and one does not'
  cure: 'See which OSD pod does not run, and repair it, or remove that OSD for good. Rook then goes on by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-osd -o wide']
  seen: 'I | op-mon: waiting for all OSD pods to be in running state'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
  weak: true
- says: 'skipping stopping mon "{mon}" during failover, since with host networking a new mon cannot be started on the same node'
  weak: true
  means: 'with host network, the replacement of monitor {mon} needs a node that has no monitor yet'
  cure: 'Bring the node of monitor {mon} back, or provide one more node that spec.placement.mon of the CephCluster allows.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'I | op-mon: skipping stopping mon "b" during failover, since with host networking a new mon cannot be started on the same node'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'skipping starting deployment for mon "{mon}" since marked to skip reconcile'
  lasts: true
  means: 'somebody put the label ceph.rook.io/do-not-reconcile on the Deployment of monitor {mon}, so the operator leaves it as it is'
  cure: 'Take the label away when the repair by hand is over; the operator then updates the Deployment.'
  run: ['kubectl -n {ns} label deploy rook-ceph-mon-{mon} ceph.rook.io/do-not-reconcile-']
  seen: 'I | op-mon: skipping starting deployment for mon "a" since marked to skip reconcile'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'skipping migration of OSD.{id} labeled with'
  lasts: true
  means: 'the Deployment of osd.{id} has the label ceph.rook.io/do-not-reconcile, so it does not move to the new store or encryption'
  cure: 'Remove the label once the maintenance of osd.{id} is over.'
  run: ['kubectl -n {ns} label deploy rook-ceph-osd-{id} ceph.rook.io/do-not-reconcile-']
  seen: 'I | op-osd: skipping migration of OSD.3 labeled with "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/cluster/osd/osd.go
- says: 'where path has changed from hostPath to pvc'
  weak: true
  means: 'spec.mon.volumeClaimTemplate was added to the CephCluster, so Rook replaces its monitors one by one with new ones on volumes'
  cure: 'Wait until each monitor has been replaced. If a new one stays Pending, see whether the StorageClass of the template makes volumes; it must not come from this Ceph cluster itself.'
  run: ['kubectl -n {ns} get pvc -l app=rook-ceph-mon', 'kubectl -n {ns} get pods -l app=rook-ceph-mon']
  seen: 'I | op-mon: skipping update for mon "rook-ceph-mon-a" where path has changed from hostPath to pvc'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'is not part of the external cluster monitor quorum, removing it'
  weak: true
  means: 'a monitor of the external cluster is down, and Rook has taken its address from the list that new volumes use'
  cure: 'Bring that monitor back in the external cluster; Rook enters it again by itself.'
  seen: 'I | op-mon: monitor "c" is not part of the external cluster monitor quorum, removing it'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/health.go
- says: 'hotplug orchestration disabled'
  weak: true
  means: 'ROOK_DISABLE_DEVICE_HOTPLUG is true in the settings of the operator, so Rook does not notice new disks by itself'
  cure: 'Restart the operator after you have added disks. Or set ROOK_DISABLE_DEVICE_HOTPLUG to "false" in the ConfigMap rook-ceph-operator-config.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'I | ceph-cluster-controller: hotplug orchestration disabled'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/controller.go
- says: 'disabling the rook mgr module for Ceph'
  weak: true
  means: 'the mgr module rook crashes or loses memory in Ceph 20.2.2 to 20.2.4, so the operator has switched it off'
  cure: 'Storage does not need the module. Upgrade Ceph beyond 20.2.4 if you want to see hosts and services in the dashboard.'
  seen: 'I | op-mgr: disabling the rook mgr module for Ceph 20.2.4-0 tentacle'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/mgr.go
- says: 'disabling cephx key rotation because desired ceph image version'
  weak: true
  means: 'OSDs still run a Ceph release without keys of the type aes256k, and Rook replaces no keys before all of them are upgraded'
  cure: 'Wait until the upgrade of the OSDs is through; the operator then replaces the keys by itself.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-osd -L ceph-version']
  seen: 'I | ceph-cluster-controller: for cluster in namespace "rook-ceph", disabling cephx key rotation because desired ceph image version "20.2.4-0 tentacle" supports AES256K keys, but at least one OSD (low version "19.2.3-0 squid") does not'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- says: 'failed to load operator settings configmap.'
  weak: true
  means: 'the operator could not read its settings when it started, and ended'
  cure: 'See what stands behind this in the line. With "forbidden", apply common.yaml of this release of Rook, or the chart, once more. With a timeout, repair the way from the pods to the API server of Kubernetes.'
  seen: 'panic: failed to load operator settings configmap. Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-operator-config": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/operator.go
- says: 'failed to start metrics server: failed to create listener'
  in: ['rook-ceph-operator']
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_OPERATOR_METRICS_BIND_ADDRESS', 'Deployment/rook-ceph-operator spec.template.spec.hostNetwork = true']
  lasts: true
  means: 'another process on the node has the port for the metrics of the operator, which is {value} and lies on the host network'
  cure: 'Give ROOK_OPERATOR_METRICS_BIND_ADDRESS in the ConfigMap rook-ceph-operator-config another port, or set it to "0" to do without these metrics. Then restart the operator.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'gave up to run the operator manager: failed to run the controller-runtime manager: failed to start metrics server: failed to create listener: listen tcp :8080: bind: address already in use'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
- says: 'cannot save csi config due to missing env var "{variable}"'
  lasts: true
  means: 'the Deployment of the operator lacks the variable {variable}, so the addresses of the monitors do not reach CSI'
  cure: 'Apply operator.yaml of your release of Rook once more, or upgrade the chart, so that the Deployment gets all its variables.'
  run: ['kubectl -n {operator_ns} get deploy rook-ceph-operator -o yaml']
  seen: 'failed to update csi cluster config: cannot save csi config due to missing env var "POD_NAMESPACE"'
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/cluster_config.go
- says: 'resource requirement for "{setting}" will not be applied'
  weak: true
  means: 'one of the settings CSI_*_RESOURCE of the operator is no valid YAML, so its containers run without requests and limits'
  cure: 'Correct its indentation in the ConfigMap rook-ceph-operator-config: a list of entries, each with name and resource, as operator.yaml of your release has it.'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  seen: 'W | ceph-csi: resource requirement for "CSI_RBD_PROVISIONER_RESOURCE" will not be applied. error converting YAML to JSON: yaml: line 5: did not find expected key'
  source: https://github.com/rook/rook/blob/release-1.7/pkg/operator/ceph/csi/util.go
- says: 'Secret "rook-csi-{secret}" is invalid: type: Invalid value: "kubernetes.io/rook": field is immutable'
  lasts: true
  means: 'the Secret rook-csi-{secret} has another type than kubernetes.io/rook, as it was made by hand or by another tool, and Kubernetes lets nobody change the type'
  cure: 'Save the Secret rook-csi-{secret} to a file and delete it, but no other Secret. Then restart the operator, which makes it again. For an external cluster make it again yourself, with the same content and --type=kubernetes.io/rook.'
  run: ['kubectl -n {ns} get secret rook-csi-{secret} -o yaml > rook-csi-{secret}.yaml', 'kubectl -n {ns} delete secret rook-csi-{secret}', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  seen: 'failed to create csi kubernetes secrets: failed to update secret for rook-csi-rbd-provisioner: Secret "rook-csi-rbd-provisioner" is invalid: type: Invalid value: "kubernetes.io/rook": field is immutable'
  source: https://github.com/rook/rook/issues/5732
- says: 'arbiter not specified for the stretch cluster'
  lasts: true
  means: 'Rook has set up no monitor in the arbiter zone: none is assigned there, or its Deployment has the label ceph.rook.io/do-not-reconcile'
  cure: 'Remove that label when the maintenance is over. Otherwise compare the zones of the monitors with spec.mon.stretchCluster.zones, and give the arbiter zone a node that can take a monitor.'
  run: ['kubectl -n {ns} get deploy -l app=rook-ceph-mon -L ceph.rook.io/do-not-reconcile', 'kubectl -n {ns} get configmap rook-ceph-mon-endpoints -o jsonpath=''{.data.mapping}''']
  seen: 'failed to configure stretch arbiter: arbiter not specified for the stretch cluster'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'failed to set Rook and/or user-defined Ceph config options before starting mons'
  weak: true
  means: 'the monitors that exist do not answer the operator, mostly because too few of them run for a quorum'
  cure: 'Bring back the nodes or pods of the missing monitors first. Rook then sets the options by itself.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-mon -o wide']
  seen: 'W | op-mon: failed to set Rook and/or user-defined Ceph config options before starting mons; will retry after starting mons. failed to apply default Ceph configurations: failed to set all keys: exit status 1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- says: 'serviceaccount "{account}-ctrlplugin-sa" not found'
  if: ['ServiceAccount/rbd-ctrlplugin-sa metadata.name']
  releases: 'rook >=1.20'
  lasts: true
  means: 'the Driver resources still ask for ServiceAccounts of an earlier release ({account}-ctrlplugin-sa), and the chart ceph-csi-drivers has made others'
  cure: 'Set serviceAccountName of controllerPlugin and nodePlugin of each Driver to the names that exist (rbd-ctrlplugin-sa, rbd-nodeplugin-sa and so on), best in the values of the chart ceph-csi-drivers. The pods then appear within minutes; mounted volumes are not touched.'
  run: ['kubectl -n {operator_ns} get serviceaccounts', 'kubectl -n {operator_ns} get drivers.csi.ceph.io -o yaml']
  seen: 'Error creating: pods "rook-ceph.rbd.csi.ceph.com-nodeplugin-" is forbidden: error looking up service account rook-ceph/ceph-csi-rbd-ctrlplugin-sa: serviceaccount "ceph-csi-rbd-ctrlplugin-sa" not found'
  source: https://github.com/adampetrovic/home-ops/issues/2845
- says: 'serviceaccount "{account}-nodeplugin-sa" not found'
  if: ['ServiceAccount/rbd-nodeplugin-sa metadata.name']
  releases: 'rook >=1.20'
  lasts: true
  means: 'the Driver resources still ask for ServiceAccounts of an earlier release ({account}-nodeplugin-sa), and the chart ceph-csi-drivers has made others'
  cure: 'Set serviceAccountName of controllerPlugin and nodePlugin of each Driver to the names that exist (rbd-ctrlplugin-sa, rbd-nodeplugin-sa and so on), best in the values of the chart ceph-csi-drivers. The pods then appear within minutes; mounted volumes are not touched.'
  run: ['kubectl -n {operator_ns} get serviceaccounts', 'kubectl -n {operator_ns} get drivers.csi.ceph.io -o yaml']
  seen: 'Error creating: pods "rook-ceph.rbd.csi.ceph.com-nodeplugin-" is forbidden: error looking up service account rook-ceph/ceph-csi-rbd-nodeplugin-sa: serviceaccount "ceph-csi-rbd-nodeplugin-sa" not found'
  source: https://github.com/adampetrovic/home-ops/issues/2845

- says: 'failed to delete pool "{pool}": {...}contains images/snapshosts'
  if: ['CephBlockPool/{pool} metadata.deletionTimestamp']
  lasts: true
  means: 'somebody, or a tool such as Argo CD or Flux, has deleted the CephBlockPool {pool}, and Rook keeps it as long as images are in it'
  cure: 'Delete no image: they are volumes in use. A deletion cannot be taken back, so bring the resource back: the krew plugin rook-ceph does it with restore-deleted. By hand: save the CephBlockPool, scale the operator to 0, remove the finalizer from the resource so that it goes, create it again from the saved copy, and scale the operator back to 1. The pool in Ceph stays as it is.'
  run: ['kubectl rook-ceph --operator-namespace {operator_ns} -n {ns} restore-deleted cephblockpools {pool}']
  seen: 'ceph-block-pool-controller: failed to reconcile. failed to delete pool "replicapool". : failed to delete pool "replicapool": failed to check if pool "replicapool" has rbd images: pool "replicapool" contains images/snapshosts'
  source: https://github.com/rook/rook/issues/9937
- says: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  in: ['cephx-keyring-update']
  lasts: true
  restart_cures: true
  releases: 'rook >=1.19.0, rook <1.19.2'
  means: 'the monitors did not answer when the pod of the OSD started, and this release of Rook then empties the keyring of the OSD'
  cure: 'Delete the pod of this OSD now that the monitors answer: it then fetches its key again. Rook 1.19.2 and later keep the old key. The data is whole.'
  run: ['kubectl -n {ns} delete pod {object}']
  seen: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/pull/17052
- says: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  in: ['cephx-keyring-update']
  lasts: true
  restart_cures: true
  releases: 'rook >=1.18.5, rook <1.18.10'
  means: 'the monitors did not answer when the pod of the OSD started, and this release of Rook then empties the keyring of the OSD'
  cure: 'Delete the pod of this OSD now that the monitors answer: it then fetches its key again. Rook 1.18.10, 1.19.2 and later keep the old key. The data is whole.'
  run: ['kubectl -n {ns} delete pod {object}']
  seen: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/pull/17052
- says: 'available for clean up in the dataDirHostPath ""'
  lasts: true
  releases: 'rook >=1.14.1, rook <1.14.11'
  means: 'the cleanup job of this Rook release does not read where the data lies, so the folders of the deleted cluster stay on the nodes, and the mons of the next cluster will not start over them'
  cure: 'Make sure that nobody needs the deleted cluster. Then move its folders below dataDirHostPath (/var/lib/rook) away on each node before you create the next cluster. Rook 1.14.11 and later clean them up.'
  run: ['ls /var/lib/rook  # on each node of the deleted cluster']
  seen: '2024-09-12 08:11:02.101010 I | cleanup: no mon directories are available for clean up in the dataDirHostPath ""'
  source: https://github.com/rook/rook/commit/f71431277
- says: 'available for clean up in the dataDirHostPath ""'
  lasts: true
  releases: 'rook =1.15.0'
  means: 'the cleanup job of Rook 1.15.0 does not read where the data lies, so the folders of the deleted cluster stay on the nodes, and the mons of the next cluster will not start over them'
  cure: 'Make sure that nobody needs the deleted cluster. Then move its folders below dataDirHostPath (/var/lib/rook) away on each node before you create the next cluster. Rook 1.15.1 and later clean them up.'
  run: ['ls /var/lib/rook  # on each node of the deleted cluster']
  seen: '2024-09-12 08:11:02.101010 I | cleanup: no mon directories are available for clean up in the dataDirHostPath ""'
  source: https://github.com/rook/rook/commit/416172896
- says: 'failed to execute sanitization command for osd disk {...}No udev data could be retrieved'
  lasts: true
  releases: 'rook >=1.17.8, rook <1.19.0'
  means: 'the cleanup job of this Rook release cannot ask udev of the node if the OSDs lay on volumes (storageClassDeviceSets), and Ceph 20 needs that, so the disk stays as it was'
  cure: 'Upgrade Rook to 1.19 or later before you delete the next cluster. If the disk is to be used again, make sure first that nobody needs the deleted cluster, then clean it by hand as the teardown guide of Rook tells.'
  seen: 'E | cleanup: failed to execute sanitization command for osd disk "/dev/sdb". output: --> RuntimeError: No udev data could be retrieved for /dev/sdb, error: exit status 1'
  source: https://github.com/rook/rook/commit/743cad7ac
- says: 'spec.events[{index}]: Unsupported value: "s3:ObjectLifecycle:'
  lasts: true
  releases: 'rook <1.18.9'
  means: 'the object store can report events of lifecycle rules, but this Rook release does not let a CephBucketNotification ask for them'
  cure: 'Upgrade Rook to 1.18.9 or later, together with its CRDs. Until then leave these events out of spec.events of the CephBucketNotification; s3:ObjectRemoved:* and s3:ObjectCreated:* are allowed.'
  seen: 'The CephBucketNotification "uploads" is invalid: spec.events[0]: Unsupported value: "s3:ObjectLifecycle:Expiration:Current": supported values: "s3:ObjectCreated:*", "s3:ObjectCreated:Put"'
  source: https://github.com/rook/rook/commit/c103c72f0
- says: 'spec.events[{index}]: Unsupported value: "s3:ObjectSynced:'
  lasts: true
  releases: 'rook <1.18.9'
  means: 'the object store can report objects that came from another zone, but this Rook release does not let a CephBucketNotification ask for that'
  cure: 'Upgrade Rook to 1.18.9 or later, together with its CRDs. Until then leave these events out of spec.events of the CephBucketNotification.'
  seen: 'The CephBucketNotification "uploads" is invalid: spec.events[0]: Unsupported value: "s3:ObjectSynced:Create": supported values: "s3:ObjectCreated:*", "s3:ObjectCreated:Put"'
  source: https://github.com/rook/rook/commit/c103c72f0
- says: 'rbd: error opening /tmp/rbd-mirror-token-{file}'
  if: ['CephCluster spec.network.provider = multus']
  releases: 'rook <1.18'
  means: 'with Multus Rook before 1.18 writes the token of the peer in the operator''s pod and reads it in another one'
  cure: 'Upgrade Rook to 1.18 or later. Until then import the peer by hand in the toolbox: write the token of the peer''s Secret to a file and run "rbd mirror pool peer bootstrap import".'
  run: ['kubectl -n {ns} exec -it deploy/rook-ceph-tools -- rbd mirror pool peer bootstrap import --direction rx-tx {object} /tmp/token']
  seen: 'rbd: error opening /tmp/rbd-mirror-token-replicapool2653082916'
  source: https://github.com/rook/rook/pull/16096
- says: 'due to change in encryption settings from true to false in storageClassDeviceSet ""'
  lasts: true
  releases: 'rook >=1.16.0'
  means: 'the operator takes encrypted OSDs on disks of hosts for ones that must lose their encryption, so it wipes and makes them anew one after the other without end'
  cure: 'Take spec.storage.migration.confirmation and spec.storage.store.updateStore out of the CephCluster at once, and wait until all placement groups are active+clean. No release up to 1.20.6 mends it.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"migration":{"confirmation":null},"store":{"updateStore":null}}}}''']
  seen: 'I | op-osd: migration is required for OSD.3 due to change in encryption settings from true to false in storageClassDeviceSet ""'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/migrate.go
- says: 'failed to enable stretch cluster election strategy: exit status 22'
  lasts: true
  means: since Squid, Ceph refuses to set the election strategy of a cluster that is in stretch mode already, and this release of Rook sets it in every reconcile
  cure: Upgrade Rook to 1.20.7 or later, which leaves that step out. Until then Ceph serves as before, but no change of the CephCluster takes effect; do not switch stretch mode off for it.
  run: ['# with 1.20.7 or later, after its crds.yaml and common.yaml: kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:<release>']
  seen: 'failed to configure stretch mons: failed to enable stretch cluster: failed to enable stretch cluster election strategy: exit status 22'
  source: https://github.com/rook/rook/issues/18287
- says: 'exit status 22'
  in: ['rook-ceph-operator', 'cephcluster', 'cephblockpool', 'cephfilesystem', 'cephobjectstore']
  weak: true
  means: Ceph refuses the command of this step as invalid (EINVAL)
  cure: 'If it began with a change, correct the value that this step takes from the resource. If it began with an upgrade of Ceph, the new release no longer takes what this Rook sends: upgrade Rook to its newest patch release. The audit log of the monitors has the command; run by hand, it tells the reason.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph log last 50 debug audit', '# if it began with a change: kubectl -n {object_ns} edit {object_kind} {object}']
  seen: 'failed to set pool property "compression_mode" on pool "fast": exit status 22'
  source: https://github.com/ceph/ceph/blob/main/src/ceph.in
- says: 'exit status 2'
  in: ['cephcluster', 'cephblockpool', 'cephfilesystem', 'cephobjectstore']
  weak: true
  means: 'Ceph does not have what this step needs (ENOENT): a pool, a filesystem, a user or a rule'
  cure: Correct the name in the resource if it is wrong. If somebody removed that thing in Ceph, or the step that makes it has failed, make it again or repair that step; the operator tries again by itself.
  run: ['# if a name is wrong: kubectl -n {object_ns} edit {object_kind} {object}']
  seen: 'failed to get filesystem "projects": exit status 2'
  source: https://github.com/ceph/ceph/blob/main/src/ceph.in
failures:
- step: disk-search
  says: ['KeyError: ''osd_id''']
  name: stumbles
  means: 'the search for its disk breaks off (KeyError: ''osd_id'') at an entry of ceph-volume raw list that is no OSD'
  cure: 'do not replace the OSD, as its disk is whole: the log lists its device under its osd_id. Set ROOK_BLOCK_PATH of the Deployment to that device, or go back to Ceph 19.2.3 until your Rook release skips such entries'
  lacks: []
  alone: true
  run: ['# with the disk that has this OSD: kubectl -n {ns} patch deployment rook-ceph-osd-{osd} -p ''{"spec":{"template":{"spec":{"initContainers":[{"name":"activate","env":[{"name":"ROOK_BLOCK_PATH","value":"<device>"}]}]}}}}''']
  seen: 'KeyError: ''osd_id'''
  source: https://github.com/rook/rook/issues/17983
- step: disk-search
  says: ['failed to read label for {...}Input/output error']
  name: unreadable
  means: reading the label of its device fails with an I/O error
  cure: 'look at the disk on the host (dmesg, lsblk, pvs). If it came back under another name, LVM still uses the old one: deactivate its volume group and activate it again (vgchange -an, vgchange -ay), or reboot the node. Only a disk that is dead has to be replaced'
  lacks: []
  alone: true
  seen: 'stderr: failed to read label for /dev/vg/lv: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/os/bluestore/bluestore_tool.cc
- step: disk-search
  says: ['no disk found with OSD ID']
  name: unlisted
  means: its disk no longer has the name in ROOK_BLOCK_PATH, as disk names can change at a reboot, and the search over all disks of the node (ceph-volume raw list) lists no OSD at all
  cure: 'do not replace the OSD, as its disk may be intact: check each disk of the node separately (ceph-volume raw list /dev/sdX). Upgrade Rook to 1.20.4 or later, which does so, or set ROOK_BLOCK_PATH of the Deployment to the disk that you find'
  lacks: []
  alone: true
  run: ['# with the disk that has this OSD: kubectl -n {ns} patch deployment rook-ceph-osd-{osd} -p ''{"spec":{"template":{"spec":{"initContainers":[{"name":"activate","env":[{"name":"ROOK_BLOCK_PATH","value":"<device>"}]}]}}}}''']
  seen: no disk found with OSD ID 3
  source: https://github.com/rook/rook/pull/17882
- step: upgrade
  says: ['refusing to upgrade']
  name: health
  means: Ceph is in HEALTH_ERR, and Rook upgrades no such cluster
  cure: repair what is HEALTH_ERR; do not set skipUpgradeChecks instead
  seen: ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- step: upgrade
  says: ['does not meet the minimum version']
  name: version
  means: this Ceph is too old for this release of Rook
  cure: set an image of a release that this Rook supports
  seen: 'failed the ceph version check: the version does not meet the minimum version "19.2.0-0 squid"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/version/version.go
- step: upgrade
  says: ['allowUnsupported must be set']
  name: version
  means: this release of Rook does not know this Ceph
  cure: set an image of a release that this Rook supports, or upgrade Rook first
  seen: 'failed the ceph version check: allowUnsupported must be set to true to run with this version "19.2.1-0 squid"'
  source: https://github.com/rook/rook/issues/15630
- step: upgrade
  says: ['ceph version job']
  name: image
  means: the version of the new image could not be read
  cure: 'see why the job rook-ceph-detect-version does not end: image, placement or network'
  seen: 'failed the ceph version check: ceph version job returned failure with retcode 127. stdout: . stderr: ceph: command not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- step: upgrade
  says: ['waiting for monitors to reach quorum']
  name: quorum
  means: the monitors do not reach a quorum
  cure: bring the monitors back first
  seen: 'failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/commit/f37609944
- step: upgrade
  says: ['failed to check if deployment']
  name: daemon
  means: Ceph does not let the next daemon be stopped, or the last one is not back
  cure: see the daemon that the error names, and what of its kind is down
  seen: 'failed to check if deployment "rook-ceph-osd-5" can be updated. max retries exceeded, last err: deployment rook-ceph-osd-5 cannot be stopped. exit status 16'
  source: https://github.com/rook/rook/blob/release-1.3/pkg/operator/ceph/cluster/mon/util.go
- step: operator-start
  says: ['no matches for kind', 'could not find the requested resource']
  means: the CRDs are older than it
  cure: 'apply the CRDs of the operator''s own version'
  lacks: [OperatorMay]
  seen: 'no matches for kind "CephNVMeOFGateway" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/commit/90d5d297e
- step: operator-start
  says: ['is forbidden']
  means: it lacks a permission
  cure: 'apply the common resources (RBAC) of the operator''s own version'
  lacks: [OperatorMay]
  seen: 'configmaps "rook-ceph-operator-config" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get resource "configmaps" in API group "" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- step: operator-start
  says: ['i/o timeout', 'no route to host', 'connection refused', 'context deadline exceeded']
  means: it cannot reach the API server
  cure: 'repair the way from its node to the API server''s Service address'
  lacks: [NodeUp, PodReached]
  seen: 'Get "https://10.96.0.1:443/version": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/blob/release-1.20/cmd/rook/rook/rook.go
- step: operator-start
  says: ['panic:', 'fatal error:', '[signal SIG']
  means: it panics
  cure: 'look for the first lines of the panic among Rook''s issues, and use the newest patch release'
  lacks: []
  run: ['# with the newest patch release of {rook}, after its crds.yaml and common.yaml: kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:<release>']
  seen: 'fatal error: concurrent map read and map write'
  source: https://github.com/rook/rook/commit/bf6c295d0
- step: gateway-certificate
  says: ['non-existent secret key']
  means: its TLS Secret lacks a key, and a gateway cannot start
  cure: 'add what is missing: type kubernetes.io/tls needs tls.crt and tls.key, Opaque needs cert with both'
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-rgw-cert" : references non-existent secret key: cert'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/secret/secret.go
- step: gateway-certificate
  says: ['not found']
  means: its TLS Secret does not exist, and a gateway cannot start
  cure: create the Secret, or name the right one in spec.gateway.sslCertificateRef
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-rgw-cert" : secret "tls" not found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- step: gateway-certificate
  says: ['has expired or is not yet valid']
  means: its certificate has expired or is not yet valid
  cure: put a new certificate into the Secret and restart the gateways; if it is new already, look at the clocks
  seen: 'x509: certificate has expired or is not yet valid: current time 2026-01-02T03:04:05Z is after 2025-12-31T00:00:00Z'
  source: https://github.com/golang/go/blob/master/src/crypto/x509/verify.go
- step: gateway-certificate
  says: ['signed by unknown authority']
  means: the operator does not trust the CA of its certificate, so it creates no users or buckets
  cure: name the CA bundle in spec.gateway.caBundleRef, or add it to the Secret of the certificate
  serves: true
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- step: gateway-certificate
  says: ['is valid for']
  means: its certificate lacks the name that the operator calls, so no users or buckets are created
  cure: 'add the Service''s name to the certificate, or set spec.hosting.advertiseEndpoint'
  serves: true
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user": x509: certificate is valid for s3.example.org, not rook-ceph-rgw-my-store.rook-ceph.svc'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Object-Storage-RGW/object-storage.md
- step: gateway-certificate
  says: ['no TLS certificates found']
  means: it has a securePort and names no certificate
  cure: name the Secret of the certificate in spec.gateway.sslCertificateRef
  seen: 'failed to start rgw pods: failed to create rgw deployment: no TLS certificates found'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/spec.go
- step: gateway-certificate
  says: ['ssl handshake failed']
  means: 'clients refuse the certificate that its gateway serves: mostly it has expired, and a gateway does not reload it from its Secret'
  cure: restart the gateways, if the Secret has a new certificate already; they read it only when they start. Otherwise renew it in the Secret first
  serves: true
  seen: 'ssl handshake failed: http request (SSL routines)'
  source: https://github.com/ceph/ceph/blob/main/src/rgw/rgw_asio_frontend.cc
- step: gateway-certificate
  says: ['x509:']
  means: the operator refuses its certificate
  cure: replace the certificate
  serves: true
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443": x509: certificate relies on legacy Common Name field, use SANs instead'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/util/x509metrics/server_cert_deprecations.go
- step: reconcile
  says: ['waiting for monitors to reach quorum']
  means: the operator waits for monitors that it cannot reach or that do not form a quorum
  cure: 'bring the monitors back to a quorum, and open ports 3300 and 6789 from the operator''s pod to them'
  seen: 'failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/commit/f37609944
- step: reconcile
  says: ['failed to discover network CIDRs']
  means: 'the storage networks could not be read: a NAD, its selector or the canary job'
  cure: correct spec.network.selectors of the CephCluster, or name the networks in spec.network.addressRanges
  seen: failed to discover network CIDRs for multus, please correct any possible errors in the CephCluster spec.network.selectors
  source: https://github.com/rook/rook/commit/0a538bfc3
- step: reconcile
  says: ['must end with a trailing newline']
  means: the ConfigMap rook-config-override needs a newline at its end
  cure: end its key config with a newline
  seen: 'invalid configmap "rook-config-override": config data must end with a trailing newline'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/cluster.go
- step: reconcile
  says: ['refusing to upgrade']
  means: Ceph is not healthy, and Rook does not upgrade an unhealthy cluster
  cure: repair what is HEALTH_ERR; do not set skipUpgradeChecks instead
  seen: ceph status in namespace rook-ceph is not healthy, refusing to upgrade
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/version.go
- step: reconcile
  says: ['ceph version job']
  means: 'the job that asks the image for its version did not end: image, scheduling or network'
  cure: set an image that the nodes can pull in spec.cephVersion.image, and a placement that the job can meet
  seen: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed the ceph version check: failed to complete ceph version job: context canceled'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- step: reconcile
  says: ['failed the ceph version check']
  means: 'the image''s version could not be read or is not supported'
  cure: set an image of a release that this Rook supports
  seen: 'failed the ceph version check: failed to detect ceph image version: failed to extract ceph version: failed to parse version from: ""'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- step: reconcile
  says: ['no matches for kind']
  means: the CRDs are older than the operator
  cure: 'apply the CRDs of the operator''s own version'
  seen: 'failed to get informer from cache: no matches for kind "CephObjectStoreAccount" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Upgrade/rook-upgrade.md
- step: reconcile
  says: ['is forbidden']
  means: 'the operator''s service account lacks a permission, often after an upgrade'
  cure: 'apply the common resources (RBAC) of the operator''s own version'
  seen: 'failed to save command output to ConfigMap. failed to determine if ConfigMap rook-ceph-detect-version is preexisting. configmaps "rook-ceph-detect-version" is forbidden: User "system:serviceaccount:storage:rook-ceph-cmd-reporter" cannot get resource "configmaps" in API group "" in the namespace "storage"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/util/cmdreporter.go
- step: reconcile
  says: ['no such host']
  means: 'a name does not resolve: the cluster''s DNS, or the object store''s Service'
  cure: correct the name, or bring the DNS pods of the cluster back
  seen: 'failed to create object store deployments: Get "http://rook-ceph-rgw-my-store.rook-ceph.svc:80/admin/user?format=json": dial tcp: lookup rook-ceph-rgw-my-store.rook-ceph.svc on 8.8.8.8:53: no such host'
  source: https://github.com/rook/rook/issues/14954
- step: reconcile
  says: ['server misbehaving']
  means: 'a name does not resolve: the cluster''s DNS'
  cure: bring the DNS pods of the cluster back
  seen: 'dial tcp: lookup rook-ceph-rgw-my-store.rook-ceph.svc on 10.96.0.10:53: server misbehaving'
  source: https://github.com/golang/go/blob/master/src/net/dnsclient_unix.go
- step: reconcile
  says: ['failed to schedule']
  means: there is no node for a pod
  cure: add a node, or loosen spec.placement of the CephCluster
  seen: 'failed to schedule monitor: failed to schedule canary pod(s)'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- step: reconcile
  says: ['timed out']
  means: a Ceph command got no answer
  cure: 'bring back what does not answer: the quorum, the mgr, or inactive placement groups'
  seen: 'failed to update OSD deployment "rook-ceph-osd-3": timed out waiting on deployment "rook-ceph-osd-3"'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/k8sutil/deployment.go
- step: reconcile
  says: ['context deadline exceeded']
  means: a request got no answer in time
  cure: 'bring back what the error names, or open the way to it from the operator''s pod'
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". context deadline exceeded'
  source: https://github.com/golang/go/blob/master/src/context/context.go
objects:
- object: Secret rook-ceph-config
  made_by: 'the Rook operator, after the first mon runs'
  needed_by: 'all Ceph daemons, which read the addresses of the mons from it'
  cure: 'Restart the operator; it makes the Secret again once the mons have quorum.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/config/store.go
- object: Secret rook-ceph-mons-keyring
  made_by: 'the Rook operator, from the Secret rook-ceph-mon'
  needed_by: 'the mon pods'
  cure: 'Restart the operator; it makes the Secret again from rook-ceph-mon, which must exist.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/mon.go
- object: Secret rook-ceph-admin-keyring
  made_by: 'the Rook operator, from the Secret rook-ceph-mon'
  needed_by: 'encrypted OSDs, the cmd-proxy of the mgr and other pods that need the admin key'
  cure: 'Restart the operator; it makes the Secret again from rook-ceph-mon, which must exist.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/config/keyring/admin.go
- object: 'Secret rook-ceph-mgr-*-keyring'
  made_by: 'the Rook operator, before it makes the mgr'
  needed_by: 'the pod of that mgr'
  cure: 'Restart the operator; it asks the mons for the key again.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/config.go
- object: 'Secret rook-ceph-mds-*-keyring'
  made_by: 'the Rook operator, for each CephFilesystem'
  needed_by: 'the pods of its metadata servers'
  cure: 'Restart the operator; it makes the Secret again as soon as Ceph is not in HEALTH_ERR.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/file/mds/config.go
- object: 'Secret rook-ceph-rgw-*-keyring'
  made_by: 'the Rook operator, for each CephObjectStore'
  needed_by: 'the pods of its gateways'
  cure: 'Restart the operator; it makes the Secret again as soon as Ceph is not in HEALTH_ERR.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/config.go
- object: Secret rook-ceph-crash-collector-keyring
  made_by: 'the Rook operator, once the mons have quorum'
  needed_by: 'the crash collector pods'
  cure: 'Nothing by hand: it comes with the first quorum. If it stays away, see why the mons have none.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/nodedaemon/crash.go
- object: Secret rook-ceph-exporter-keyring
  made_by: 'the Rook operator, once the mons have quorum'
  needed_by: 'the pods rook-ceph-exporter'
  cure: 'Nothing by hand: it comes with the first quorum. If it stays away, see why the mons have none.'
  run: ['kubectl -n {ns} get pod -l app=rook-ceph-mon']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/nodedaemon/exporter.go
- object: 'Secret rook-csi-rbd-*'
  made_by: 'the Rook operator once the mons have quorum, unless spec.csi.skipUserCreation is true; for an external cluster import-external-cluster.sh'
  needed_by: 'StorageClasses and the CSI pods for RBD volumes'
  cure: 'Local cluster: restart the operator and see that the mons have quorum. External cluster: run import-external-cluster.sh again. The names in the StorageClass must match, also the namespace.'
  run: ['# unless the cluster is external: kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/csi/secrets.go
- object: 'Secret rook-csi-cephfs-*'
  made_by: 'the Rook operator once the mons have quorum, unless spec.csi.skipUserCreation is true; for an external cluster import-external-cluster.sh'
  needed_by: 'StorageClasses and the CSI pods for CephFS volumes'
  cure: 'Local cluster: restart the operator and see that the mons have quorum. External cluster: run import-external-cluster.sh again. The names in the StorageClass must match, also the namespace.'
  run: ['# unless the cluster is external: kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/csi/secrets.go
- object: ConfigMap rook-config-override
  made_by: 'the Rook operator, empty, for settings of the administrator'
  needed_by: 'all Ceph daemons, which mount it as part of ceph.conf'
  cure: 'Restart the operator; it makes an empty one. Put own settings back under the key config, with a line break at the end, and restart the daemons.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/utils.go
- object: ConfigMap rook-ceph-pdbstatemap
  made_by: 'the Rook operator'
  needed_by: 'the operator itself, to remember which failure domain is being drained'
  cure: 'Nothing by hand; the operator makes it again.'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- object: Secret rook-ceph-dashboard-password
  made_by: 'the Rook operator, when spec.dashboard.enabled is true'
  needed_by: 'people who log in to the dashboard as admin'
  cure: 'Restart the operator; it makes a new password and sets it in Ceph.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/dashboard.go
- object: Secret rgw-admin-ops-user
  made_by: 'import-external-cluster.sh, if an RGW endpoint was given on the Ceph side'
  needed_by: 'the operator, to make users and buckets on an external object store'
  cure: 'Run create-external-cluster-resources.py again with --rgw-endpoint on the Ceph side, then import-external-cluster.sh with its output.'
  run: ['kubectl -n {ns} get secret rgw-admin-ops-user']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/import-external-cluster.sh
- object: 'Secret rook-ceph-object-user-*'
  made_by: 'the Rook operator, for each CephObjectStoreUser'
  needed_by: 'applications that use the object store'
  cure: 'See the status of the CephObjectStoreUser; the Secret comes in its namespace once the phase is Ready.'
  run: ['kubectl get cephobjectstoreusers -A']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/user/controller.go
- object: 'Service rook-ceph-mon-*'
  made_by: 'the Rook operator, one per mon, unless the mons use the host network'
  needed_by: 'all clients, whose list of mons holds the address of this Service'
  cure: 'Do not make it by hand with a new address. Restart the operator; if the address changed, the mon is lost for the others, and Rook must replace it while the rest has quorum.'
  run: ['kubectl -n {ns} get svc -l app=rook-ceph-mon', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mon/service.go
- object: Service rook-ceph-mgr-dashboard
  made_by: 'the Rook operator, when spec.dashboard.enabled is true'
  needed_by: 'the dashboard and Ingresses in front of it'
  cure: 'Set spec.dashboard.enabled of the CephCluster to true; the Service follows by itself.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.dashboard}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/mgr/dashboard.go
- object: 'Service rook-ceph-rgw-*'
  made_by: 'the Rook operator, for each CephObjectStore'
  needed_by: 'applications and the operator itself, to reach the object store'
  cure: 'See the status of the CephObjectStore; the Service comes as soon as Ceph is healthy enough for the operator to work on it.'
  run: ['kubectl -n {ns} get cephobjectstores']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/rgw.go
- object: ServiceAccount rook-ceph-system
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the Rook operator'
  cure: 'Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. The pods then appear by themselves.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: ServiceAccount rook-ceph-osd
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the OSD pods and their prepare jobs'
  cure: 'Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. The pods then appear by themselves.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: ServiceAccount rook-ceph-mgr
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the mgr pods'
  cure: 'Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. The pods then appear by themselves.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: ServiceAccount rook-ceph-cmd-reporter
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the version job and the tests of Multus networks'
  cure: 'Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. The pods then appear by themselves.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: ServiceAccount rook-ceph-default
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'mons, metadata servers and most other Ceph pods'
  cure: 'Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. The pods then appear by themselves.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: ServiceAccount rook-ceph-rgw
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the gateways of object stores'
  cure: 'Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. The pods then appear by themselves.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: ServiceAccount rook-ceph-purge-osd
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the job that removes an OSD'
  cure: 'Apply common.yaml of the Rook release that runs, with the namespaces of this cluster put in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster. The pods then appear by themselves.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: ServiceAccount objectstorage-provisioner
  made_by: 'common.yaml or the chart rook-ceph'
  needed_by: 'the Ceph COSI driver'
  cure: 'Apply common.yaml of the Rook release that runs, or upgrade the chart rook-ceph.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: 'ServiceAccount rook-csi-*-sa'
  made_by: 'common.yaml or the chart rook-ceph, in Rook releases before 1.20'
  needed_by: 'the CSI pods that the Rook operator runs itself (csi-rbdplugin, csi-cephfsplugin)'
  cure: 'Apply common.yaml of the Rook release that runs, or upgrade the chart rook-ceph.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/common.yaml
- object: 'CustomResourceDefinition *.ceph.rook.io'
  made_by: 'crds.yaml, or the chart rook-ceph with crds.enabled'
  needed_by: 'the Rook operator, which does not start without any one of them'
  cure: 'Apply crds.yaml of the Rook release that runs. If CRDs were deleted together with their objects, first read "Restoring CRDs After Deletion" in the disaster recovery guide.'
  run: ['kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/crds.yaml
- object: 'CustomResourceDefinition *.csi.ceph.io'
  made_by: 'csi-operator.yaml, or the chart rook-ceph with its subchart'
  needed_by: 'the Rook operator since 1.18 and the ceph-csi-operator'
  cure: 'Apply csi-operator.yaml of the Rook release that runs, then restart the Rook operator.'
  run: ['kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- object: 'CustomResourceDefinition *.objectbucket.io'
  made_by: 'crds.yaml, or the chart rook-ceph'
  needed_by: 'the Rook operator, to serve bucket claims'
  cure: 'Apply crds.yaml of the Rook release that runs, then restart the operator.'
  run: ['kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/crds.yaml
- object: CustomResourceDefinition servicemonitors.monitoring.coreos.com
  made_by: 'the Prometheus operator'
  needed_by: 'a CephCluster with spec.monitoring.enabled true, and charts with monitoring on'
  cure: 'Install the Prometheus operator, or set monitoring.enabled to false; then restart the Rook operator.'
  run: ['kubectl get crd servicemonitors.monitoring.coreos.com']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Monitoring/ceph-monitoring.md
- object: 'ClusterRole rook-ceph-*'
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the operator and its pods, for their rights'
  cure: 'Apply common.yaml of the Rook release that runs, or upgrade the charts.'
  run: ['kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/common.yaml
- object: StorageClass ceph-bucket
  made_by: 'the chart rook-ceph-cluster'
  needed_by: 'claims that ask for this class'
  cure: 'Set storageClass.enabled to true below cephObjectStores in the values of the chart rook-ceph-cluster. Clusters made from the example manifests call this class rook-ceph-bucket; a claim must use the name that exists.'
  run: ['kubectl get storageclass']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph-cluster/values.yaml
- object: 'Secret rook-ceph-osd-encryption-key-*'
  made_by: 'the Rook operator, when it makes an encrypted OSD on a PVC'
  needed_by: 'the OSD, whose disk cannot be read without it'
  cure: 'Put the Secret back from a backup, with its key dmcrypt-key. Nothing else opens the disk: without a backup the data of this OSD are lost, so see first that they have full copies on other OSDs. Do not delete the PVC or the OSD before that.'
  run: ['kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd df']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/daemon/ceph/osd/kms/k8s.go
- object: 'ConfigMap rook-ceph-rgw-*-mime-types'
  made_by: 'the Rook operator, for each CephObjectStore'
  needed_by: 'the gateways of that object store, which start only with it'
  cure: 'Restart the operator; it makes the ConfigMap again for each CephObjectStore.'
  run: ['kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/object/mime.go
- object: 'Secret rook-ceph-client-*'
  made_by: 'the Rook operator, for each CephClient'
  needed_by: 'applications that reach Ceph with the key of that CephClient'
  cure: 'Restart the operator; it writes the key of the CephClient into the Secret again. If no CephClient of that name exists, make it first.'
  run: ['kubectl -n {ns} get cephclients', 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/client/controller.go
- object: 'Secret pool-peer-token-*'
  made_by: 'the Rook operator, for each CephBlockPool with mirroring'
  needed_by: 'the other cluster, which copies from this pool with it'
  cure: 'Set spec.mirroring.enabled of the CephBlockPool to true, with a mode; the operator then makes the Secret. On the other cluster make a Secret with its token and pool and name it in spec.mirroring.peers.'
  run: ['kubectl -n {ns} get cephblockpool -o jsonpath=''{.items[*].status.info}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/mirror_peer.go
settings:
# Ceph daemons that the CephCluster describes
- setting: tolerations
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.placement.mon.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: affinity
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.placement.mon.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: resources
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.resources.mon of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: priorityClassName
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.priorityClassNames.mon of the CephCluster, or spec.priorityClassNames.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.priorityClassNames}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: tolerations
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.placement.mgr.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: affinity
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.placement.mgr.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: resources
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.resources.mgr of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: priorityClassName
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.priorityClassNames.mgr of the CephCluster, or spec.priorityClassNames.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.priorityClassNames}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: tolerations
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.placement.osd.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: affinity
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.placement.osd.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: resources
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.resources.osd of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: priorityClassName
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.priorityClassNames.osd of the CephCluster, or spec.priorityClassNames.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.priorityClassNames}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: tolerations
  of: 'Job rook-ceph-osd-prepare-*'
  value: 'spec.placement.prepareosd.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: affinity
  of: 'Job rook-ceph-osd-prepare-*'
  value: 'spec.placement.prepareosd.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: resources
  of: 'Job rook-ceph-osd-prepare-*'
  value: 'spec.resources.prepareosd of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: tolerations
  of: Job rook-ceph-detect-version
  value: 'spec.placement.mon.tolerations of the CephCluster, or spec.placement.all.tolerations'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- setting: affinity
  of: Job rook-ceph-detect-version
  value: 'spec.placement.mon.nodeAffinity of the CephCluster, or spec.placement.all'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/controller/version.go
- setting: resources
  of: Job rook-ceph-detect-version
  value: 'spec.resources.cmd-reporter of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/keys.go
- setting: resources
  of: 'Deployment rook-ceph-crashcollector-*'
  value: 'spec.resources.crashcollector of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: resources
  of: 'Deployment rook-ceph-exporter-*'
  value: 'spec.resources.exporter of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: image
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: image
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: image
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: image
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: image
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: image
  of: Job rook-ceph-detect-version
  value: 'spec.cephVersion.image of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: replicas
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.mon.count of the CephCluster (one Deployment per mon, each with one pod)'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mon}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: replicas
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.mgr.count of the CephCluster (one Deployment per mgr, each with one pod)'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mgr}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: hostNetwork
  of: 'Deployment rook-ceph-*'
  value: 'spec.network.provider host of the CephCluster, or ROOK_ENFORCE_HOST_NETWORK in the ConfigMap rook-ceph-operator-config for all pods of Rook'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.network}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/network-providers.md
- setting: hostPath
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.dataDirHostPath of the CephCluster, fixed once the cluster exists'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.dataDirHostPath}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: ports
  of: Service rook-ceph-mgr-dashboard
  value: 'spec.dashboard.port of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.dashboard}''']
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- setting: ports
  of: 'Deployment rook-ceph-exporter-*'
  value: 'spec.monitoring.exporter.port of the CephCluster'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.monitoring}''']
  releases: 'rook >=1.19.3'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
# Filesystems, object stores, NFS, mirrors
- setting: tolerations
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.metadataServer.placement.tolerations of the CephFilesystem'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- setting: affinity
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.metadataServer.placement of the CephFilesystem'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- setting: resources
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.metadataServer.resources of the CephFilesystem'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- setting: replicas
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.metadataServer.activeCount of the CephFilesystem; one standby each comes on top'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- setting: tolerations
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.placement.tolerations of the CephObjectStore'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- setting: affinity
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.placement of the CephObjectStore'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- setting: resources
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.resources of the CephObjectStore'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- setting: replicas
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.instances of the CephObjectStore'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- setting: ports
  of: 'Service rook-ceph-rgw-*'
  value: 'spec.gateway.port and securePort of the CephObjectStore'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- setting: tolerations
  of: 'Deployment rook-ceph-nfs-*'
  value: 'spec.server.placement.tolerations of the CephNFS'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/ceph-nfs-crd.md
- setting: resources
  of: 'Deployment rook-ceph-nfs-*'
  value: 'spec.server.resources of the CephNFS'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/ceph-nfs-crd.md
- setting: replicas
  of: 'Deployment rook-ceph-nfs-*'
  value: 'spec.server.active of the CephNFS'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/ceph-nfs-crd.md
- setting: image
  of: 'Deployment rook-ceph-nfs-*'
  value: 'spec.server.image of the CephNFS, else spec.cephVersion.image of the CephCluster'
  releases: 'rook >=1.19.1'
  source: https://github.com/rook/rook/blob/release-1.20/pkg/apis/ceph.rook.io/v1/types.go
- setting: tolerations
  of: 'Deployment rook-ceph-rbd-mirror-*'
  value: 'spec.placement.tolerations of the CephRBDMirror'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Block-Storage/ceph-rbd-mirror-crd.md
# The operator and what it starts beside Ceph
- setting: image
  of: Deployment rook-ceph-operator
  value: 'image.repository and image.tag in the values of the chart rook-ceph, or the Deployment itself without Helm'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph/values.yaml
- setting: resources
  of: Deployment rook-ceph-operator
  value: 'resources in the values of the chart rook-ceph, or the Deployment itself without Helm'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph/values.yaml
- setting: tolerations
  of: Deployment rook-ceph-operator
  value: 'tolerations in the values of the chart rook-ceph, or the Deployment itself without Helm'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph/values.yaml
- setting: env
  of: Deployment rook-ceph-operator
  value: 'keys of the ConfigMap rook-ceph-operator-config, which win over variables of the same name in the Deployment'
  run: ['kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml']
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
- setting: tolerations
  of: DaemonSet rook-discover
  value: 'key DISCOVER_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
- setting: affinity
  of: DaemonSet rook-discover
  value: 'key DISCOVER_AGENT_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
- setting: resources
  of: DaemonSet rook-discover
  value: 'key DISCOVER_DAEMON_RESOURCES of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
- setting: priorityClassName
  of: DaemonSet rook-discover
  value: 'key DISCOVER_PRIORITY_CLASS_NAME of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
# CSI pods up to Rook 1.19: keys of the operator
- setting: tolerations
  of: 'DaemonSet csi-*plugin'
  value: 'key CSI_PLUGIN_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: affinity
  of: 'DaemonSet csi-*plugin'
  value: 'key CSI_PLUGIN_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: resources
  of: 'DaemonSet csi-*plugin'
  value: 'keys CSI_RBD_PLUGIN_RESOURCE and CSI_CEPHFS_PLUGIN_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: tolerations
  of: 'DaemonSet *-nodeplugin'
  value: 'key CSI_PLUGIN_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: affinity
  of: 'DaemonSet *-nodeplugin'
  value: 'key CSI_PLUGIN_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: resources
  of: 'DaemonSet *-nodeplugin'
  value: 'keys CSI_RBD_PLUGIN_RESOURCE and CSI_CEPHFS_PLUGIN_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: priorityClassName
  of: 'DaemonSet *-nodeplugin'
  value: 'key CSI_PLUGIN_PRIORITY_CLASSNAME of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: hostPath
  of: 'DaemonSet *-nodeplugin'
  value: 'key ROOK_CSI_KUBELET_DIR_PATH of the ConfigMap rook-ceph-operator-config, for a kubelet with another folder than /var/lib/kubelet'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: image
  of: 'DaemonSet *-nodeplugin'
  value: 'keys ROOK_CSI_CEPH_IMAGE and ROOK_CSI_REGISTRAR_IMAGE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: tolerations
  of: 'Deployment csi-*plugin-provisioner'
  value: 'key CSI_PROVISIONER_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: affinity
  of: 'Deployment csi-*plugin-provisioner'
  value: 'key CSI_PROVISIONER_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: resources
  of: 'Deployment csi-*plugin-provisioner'
  value: 'keys CSI_RBD_PROVISIONER_RESOURCE and CSI_CEPHFS_PROVISIONER_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: tolerations
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: affinity
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: resources
  of: 'Deployment *-ctrlplugin'
  value: 'keys CSI_RBD_PROVISIONER_RESOURCE and CSI_CEPHFS_PROVISIONER_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: priorityClassName
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_PRIORITY_CLASSNAME of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
- setting: replicas
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_REPLICAS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/release-1.19/deploy/examples/operator.yaml
# CSI pods since Rook 1.20: objects of the ceph-csi-operator
- setting: tolerations
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.tolerations of the Driver, or spec.driverSpecDefaults.nodePlugin.tolerations of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: affinity
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.affinity of the Driver, or spec.driverSpecDefaults.nodePlugin.affinity of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: resources
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.resources.plugin of the Driver, or spec.driverSpecDefaults.nodePlugin.resources.plugin of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: priorityClassName
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.priorityClassName of the Driver, or spec.driverSpecDefaults.nodePlugin.priorityClassName of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: hostPath
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.kubeletDirPath of the Driver, or spec.driverSpecDefaults.nodePlugin.kubeletDirPath of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: tolerations
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.tolerations of the Driver, or spec.driverSpecDefaults.controllerPlugin.tolerations of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: affinity
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.affinity of the Driver, or spec.driverSpecDefaults.controllerPlugin.affinity of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: resources
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.resources of the Driver, or spec.driverSpecDefaults.controllerPlugin.resources of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: priorityClassName
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.priorityClassName of the Driver, or spec.driverSpecDefaults.controllerPlugin.priorityClassName of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: replicas
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.replicas of the Driver, or spec.driverSpecDefaults.controllerPlugin.replicas of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: hostNetwork
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.hostNetwork of the Driver, or spec.driverSpecDefaults.controllerPlugin.hostNetwork of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
- setting: image
  of: 'DaemonSet *-nodeplugin'
  value: 'the ConfigMap rook-csi-operator-image-set-configmap; with Helm csi.cephcsi and its neighbours in the values of the chart rook-ceph'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
- setting: image
  of: 'Deployment *-ctrlplugin'
  value: 'the ConfigMap rook-csi-operator-image-set-configmap; with Helm csi.cephcsi and its neighbours in the values of the chart rook-ceph'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/operator.yaml
- setting: ports
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.liveness.metricsPort of the Driver'
  run: ['kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io']
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/examples/csi-operator.yaml
faults:
- fault: encrypted-host-osds-migrated-without-end
  releases: 'rook >=1.16.0'
  if: ['CephCluster spec.storage.migration.confirmation = yes-really-migrate-osds', 'Deployment/rook-ceph-osd-0 metadata.labels.encrypted = true', 'Deployment/rook-ceph-osd-0 no metadata.labels.ceph\.rook\.io/DeviceSet']
  is_broken: true
  explains: [CEPH004, OPR004]
  means: 'the operator wipes and makes anew one encrypted OSD after the other without end, as the migration is confirmed and Rook looks for their encryption only in storageClassDeviceSets, which OSDs on disks of hosts do not have'
  cure: 'Take spec.storage.migration.confirmation out of the CephCluster at once, and wait until all placement groups are active+clean. No release up to 1.20.6 mends it; confirm a migration only in clusters whose OSDs all lie on PersistentVolumeClaims.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"migration":{"confirmation":null}}}}''']
  source: https://github.com/rook/rook/blob/release-1.20/pkg/operator/ceph/cluster/osd/migrate.go
- fault: osds-migrated-by-old-confirmation
  releases: 'rook >=1.16.0, rook <1.16.2'
  if: ['CephCluster spec.storage.store.updateStore = yes-really-update-store', 'CephCluster no spec.storage.store.type', 'CephCluster no spec.storage.migration.confirmation']
  is_broken: true
  explains: [CEPH004, OPR004]
  means: 'the operator wipes and makes anew one OSD after the other without end, as updateStore is still confirmed and the store type is empty, which this release takes for a change'
  cure: 'Take spec.storage.store.updateStore out of the CephCluster. Rook 1.16.2 and later take an empty store type for bluestore.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"store":{"updateStore":null}}}}''']
  source: https://github.com/rook/rook/pull/15242
- fault: device-set-name-twice
  releases: 'rook >=1.13.0, rook <1.13.9'
  if: ['CephCluster spec.storage.storageClassDeviceSets.*.name twice']
  means: 'two storageClassDeviceSets have the same name, so the operator mixes up the volumes and settings of their OSDs'
  cure: 'If the set that was added last has no OSDs yet, take it out or give it a name of its own. Never rename a set that has OSDs: they belong to the old name. Rook 1.13.9 and later change no OSD as long as a name stands there twice.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage.storageClassDeviceSets[*].name}''']
  source: https://github.com/rook/rook/pull/14002
- fault: device-set-name-twice-1-14
  releases: 'rook >=1.14.0, rook <1.14.1'
  if: ['CephCluster spec.storage.storageClassDeviceSets.*.name twice']
  means: 'two storageClassDeviceSets have the same name, so the operator mixes up the volumes and settings of their OSDs'
  cure: 'If the set that was added last has no OSDs yet, take it out or give it a name of its own. Never rename a set that has OSDs: they belong to the old name. Rook 1.14.1 and later change no OSD as long as a name stands there twice.'
  run: ['kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.storage.storageClassDeviceSets[*].name}''']
  source: https://github.com/rook/rook/pull/14002
- fault: osd-sidecar-first
  releases: 'rook >=1.13.0, rook <1.18.10'
  if: ['Deployment/rook-ceph-osd-0 spec.template.spec.containers.0.name != osd']
  explains: [OPR004]
  means: 'the operator cannot update the OSDs, as it reads their settings from the first container of the Deployment, and something has put another one before the container osd'
  cure: 'Upgrade Rook to 1.18.10 or later, which looks for the container by its name. Until then exempt the namespace from the webhook that changes the Deployments, or let it add its container at the end.'
  run: ['kubectl -n {ns} get deploy rook-ceph-osd-0 -o jsonpath=''{.spec.template.spec.containers[*].name}''']
  source: https://github.com/rook/rook/pull/16969
- fault: osd-sidecar-first-1-19
  releases: 'rook >=1.19.0, rook <1.19.1'
  if: ['Deployment/rook-ceph-osd-0 spec.template.spec.containers.0.name != osd']
  explains: [OPR004]
  means: 'the operator cannot update the OSDs, as it reads their settings from the first container of the Deployment, and something has put another one before the container osd'
  cure: 'Upgrade Rook to 1.19.1 or later, which looks for the container by its name. Until then exempt the namespace from the webhook that changes the Deployments, or let it add its container at the end.'
  run: ['kubectl -n {ns} get deploy rook-ceph-osd-0 -o jsonpath=''{.spec.template.spec.containers[*].name}''']
  source: https://github.com/rook/rook/pull/16969
- fault: own-osd-budget-crashes-operator
  releases: 'rook >=1.16.6'
  if: ['PodDisruptionBudget/rook-ceph-osd spec has minAvailable']
  explains: [OPR002]
  means: 'the operator crashes whenever an OSD stops or starts, as a PodDisruptionBudget of your own is called rook-ceph-osd and has minAvailable, where Rook expects maxUnavailable'
  cure: 'Make your PodDisruptionBudget anew under another name, or with maxUnavailable in place of minAvailable. No release up to 1.20.6 mends it.'
  run: ['kubectl -n {ns} get poddisruptionbudget rook-ceph-osd -o yaml']
  source: https://github.com/rook/rook/issues/16251
- fault: osd-without-data-blocks-drain
  releases: 'rook >=1.13.0, rook <1.13.4'
  if: ['CephCluster spec.disruptionManagement.managePodBudgets', 'Ceph pgmap.pgs_by_state.0.state_name = active+clean', 'Ceph no pgmap.pgs_by_state.1', 'PodDisruptionBudget/rook-ceph-osd spec.maxUnavailable = 1', 'PodDisruptionBudget/rook-ceph-osd status.expectedPods', 'PodDisruptionBudget/rook-ceph-osd no status.disruptionsAllowed']
  explains: [NODE011]
  means: 'no other OSD can be evicted and a drain hangs, as an OSD is down whose loss harms no data, and this release sees no drain in that'
  cure: 'Upgrade Rook to 1.13.4 or later. Until then let the OSD that is down start again, for which its node must be uncordoned, or, if its disk is dead, remove it in the way that Rook describes.'
  source: https://github.com/rook/rook/issues/12375
- fault: dead-osd-blocks-drains
  releases: 'rook >=1.13.4, rook <1.16.6'
  if: ['CephCluster spec.disruptionManagement.managePodBudgets', 'Ceph pgmap.pgs_by_state.0.state_name = active+clean', 'Ceph no pgmap.pgs_by_state.1', 'ConfigMap/rook-ceph-pdbstatemap data.draining-failure-domain']
  explains: [NODE011]
  means: 'as long as one OSD is down, only its own failure domain can be drained, although all placement groups are active+clean'
  cure: 'Upgrade Rook to 1.16.6 or later, which lets one healthy OSD go in that state. Until then start the OSD again, or, if its disk is dead, remove it in the way that Rook describes.'
  run: ['kubectl -n {ns} get configmap rook-ceph-pdbstatemap -o yaml', 'kubectl -n {ns} get deploy -l app=rook-ceph-osd']
  source: https://github.com/rook/rook/commit/fa77b4db20f887e048001d2834fc6ceefbcc392b
- fault: pg-health-timeout-ignored
  releases: 'rook >=1.16.6'
  if: ['CephCluster spec.disruptionManagement.pgHealthCheckTimeout > 0', 'CephCluster spec.disruptionManagement.managePodBudgets', 'Ceph no health.checks.OSD_DOWN', 'ConfigMap/rook-ceph-pdbstatemap data.draining-failure-domain']
  explains: [NODE011]
  means: 'the next node cannot be drained before all placement groups are active+clean, as Rook no longer reads pgHealthCheckTimeout'
  cure: 'Wait for the placement groups; do not force the drain. Take spec.disruptionManagement.pgHealthCheckTimeout out of the CephCluster, as it does nothing since Rook 1.16.6. If a state of placement groups is harmless to you, add it to pgHealthyRegex there.'
  source: https://github.com/rook/rook/commit/fa77b4db20f887e048001d2834fc6ceefbcc392b
- fault: failover-removes-healthy-mon
  releases: 'rook >=1.15.2, rook <1.15.4'
  if: ['CephCluster no spec.external.enable', 'CephCluster no spec.healthCheck.daemonHealth.mon.disabled', 'Ceph health.checks.MON_DOWN']
  means: 'when the operator replaces the monitor that is down, it removes a healthy one as well, which can cost the quorum'
  cure: 'Upgrade Rook to 1.15.4 or later before it comes to that, ten minutes after the monitor went down. Or set spec.healthCheck.daemonHealth.mon.disabled of the CephCluster to true until the upgrade, and bring the monitor back.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"disabled":true}}}}}''']
  source: https://github.com/rook/rook/pull/14805
- fault: mons-on-claims-not-removed
  releases: 'rook >=1.13.0, rook <1.14.3'
  if: ['CephCluster spec.mon.volumeClaimTemplate', 'CephCluster spec.mon.count = 3', 'CephCluster no spec.network.hostNetwork', 'CephCluster no spec.network.provider', 'CephCluster no spec.mon.stretchCluster', 'Ceph monmap.num_mons = 5']
  means: 'five monitors go on running although three are asked for, as this release removes none that lies on a PersistentVolumeClaim'
  cure: 'Upgrade Rook to 1.14.3 or later, which removes them one by one. Until then leave them, or set spec.mon.count back to 5: five monitors do no harm.'
  source: https://github.com/rook/rook/pull/14106
- fault: mon-ipv6-address-without-brackets
  releases: 'rook >=1.14.3, rook <1.14.5'
  if: ['CephCluster spec.network.ipFamily = IPv6', 'CephCluster no spec.network.hostNetwork', 'CephCluster no spec.network.provider', 'ConfigMap/rook-ceph-mon-endpoints data.data has :3300']
  explains: [MON001, MON004, MON012]
  means: 'monitors crash when they start, as this release writes the port 3300 behind their IPv6 address without brackets'
  cure: 'Upgrade Rook to 1.14.5 or later. No setting of the CephCluster goes around it; delete no monitor and none of its data meanwhile.'
  source: https://github.com/rook/rook/commit/ccafc2b7159a67c7a734f9dda2c62d143d2c0efa
- fault: mon-zone-label-ignored
  releases: 'rook >=1.13.0, rook <1.14.11'
  if: ['CephCluster spec.mon.failureDomainLabel', 'CephCluster spec.mon.zones', 'CephCluster no spec.mon.stretchCluster.failureDomainLabel']
  explains: [OPR004, MON004]
  means: 'the operator can make no monitor in its zone, as it ignores spec.mon.failureDomainLabel and looks for nodes with an empty label'
  cure: 'Upgrade Rook to 1.14.11 or later. Until then, if the label is topology.kubernetes.io/zone, take spec.mon.failureDomainLabel out of the CephCluster: it is the default.'
  source: https://github.com/rook/rook/pull/14636
- fault: mon-zone-label-ignored-1-15
  releases: 'rook >=1.15.0, rook <1.15.1'
  if: ['CephCluster spec.mon.failureDomainLabel', 'CephCluster spec.mon.zones', 'CephCluster no spec.mon.stretchCluster.failureDomainLabel']
  explains: [OPR004, MON004]
  means: 'the operator can make no monitor in its zone, as it ignores spec.mon.failureDomainLabel and looks for nodes with an empty label'
  cure: 'Upgrade Rook to 1.15.1 or later. Until then, if the label is topology.kubernetes.io/zone, take spec.mon.failureDomainLabel out of the CephCluster: it is the default.'
  source: https://github.com/rook/rook/pull/14636
- fault: floating-mon-service-empty
  releases: 'rook >=1.20.0, rook <1.20.4'
  if: ['CephCluster spec.mon.floatingMon.name = c', 'Service/rook-ceph-mon-c spec.selector.app = rook-ceph-mon']
  explains: [MON002]
  means: 'nobody reaches the floating monitor c, as its Service looks for pods with the label app=rook-ceph-mon, and its pod has another one'
  cure: 'Upgrade Rook to 1.20.4 or later, which corrects the Service.'
  run: ['kubectl -n {ns} get pods -l app=rook-ceph-floating-mon --show-labels']
  source: https://github.com/rook/rook/pull/18097
- fault: exporter-service-deleted
  releases: 'rook >=1.13.0, rook <1.13.4, ceph >=18.0.0'
  if: ['CephCluster spec.monitoring.enabled', 'CephCluster no spec.monitoring.metricsDisabled', 'CephCluster no spec.external.enable', 'Service/rook-ceph-exporter no metadata.name']
  is_broken: true
  means: 'Prometheus gets no performance counters of the daemons, as the operator deletes the Service rook-ceph-exporter whenever it looks at a node without Ceph pods'
  cure: 'Upgrade Rook to 1.13.4 or later. Until then make a Service and a ServiceMonitor of other names for the pods with the label app=rook-ceph-exporter: the operator leaves those alone.'
  source: https://github.com/rook/rook/pull/13653
- fault: external-metrics-ipv6
  releases: 'rook >=1.13.0, rook <1.18.3'
  if: ['CephCluster spec.external.enable', 'CephCluster spec.monitoring.enabled', 'CephCluster spec.monitoring.externalMgrEndpoints.*.ip has :']
  explains: [OPR004, EXT001]
  means: 'the operator cannot set up the metrics of the external cluster, as it cuts the IPv6 address of the active manager off at its first colon'
  cure: 'Upgrade Rook to 1.18.3 or later. Until then set spec.monitoring.enabled of the CephCluster to false, so that the rest is set up.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''']
  source: https://github.com/rook/rook/pull/16468
- fault: ec-storage-class-pools-swapped
  if: ['StorageClass/rook-ceph-block parameters.dataPool has -metadata']
  explains: [CSI010]
  means: 'no volume of the StorageClass rook-ceph-block can be made, as the chart of Rook 1.14.0 and 1.14.1 mixed up its pool and dataPool'
  cure: 'Delete the StorageClass, as its parameters cannot be changed, and let the chart rook-ceph-cluster 1.14.2 or later make it anew. Volumes that exist are not touched by that.'
  run: ['kubectl get storageclass rook-ceph-block -o jsonpath=''{.parameters}''']
  source: https://github.com/rook/rook/pull/14088
- fault: old-webhook-left
  releases: 'rook >=1.13.0'
  if: ['ValidatingWebhookConfiguration/rook-ceph-webhook webhooks']
  explains: [ACC006, OPR004]
  means: 'changes of the CephCluster, of pools and of object stores are refused, as the webhook of Rook 1.12 is still registered and nobody answers it since Rook 1.13'
  cure: 'Delete the ValidatingWebhookConfiguration rook-ceph-webhook and the Service rook-ceph-admission-controller. No data and no daemon depends on them.'
  run: ['kubectl delete validatingwebhookconfiguration rook-ceph-webhook', 'kubectl -n {operator_ns} delete service rook-ceph-admission-controller']
  source: https://github.com/rook/rook/pull/11532
- fault: cleanup-leaves-host-folder
  releases: 'rook >=1.14.1, rook <1.14.11'
  if: ['CephCluster spec.cleanupPolicy.confirmation = yes-really-destroy-data']
  means: 'the files of the monitors stay on the hosts when this CephCluster is deleted, so the monitors of a new cluster will not start there: the cleanup of this release does not learn of dataDirHostPath'
  cure: 'If you want to delete the cluster for good, upgrade Rook to 1.14.11 or later first. If not, take spec.cleanupPolicy.confirmation out of the CephCluster now.'
  source: https://github.com/rook/rook/pull/14631
- fault: cleanup-leaves-host-folder-1-15
  releases: 'rook >=1.15.0, rook <1.15.1'
  if: ['CephCluster spec.cleanupPolicy.confirmation = yes-really-destroy-data']
  means: 'the files of the monitors stay on the hosts when this CephCluster is deleted, so the monitors of a new cluster will not start there: the cleanup of this release does not learn of dataDirHostPath'
  cure: 'If you want to delete the cluster for good, upgrade Rook to 1.15.1 or later first. If not, take spec.cleanupPolicy.confirmation out of the CephCluster now.'
  source: https://github.com/rook/rook/pull/14631
- fault: quick-cleanup-leaves-labels
  releases: 'rook >=1.13.0, rook <1.17.6, ceph >=19.0.0'
  if: ['CephCluster spec.cleanupPolicy.confirmation = yes-really-destroy-data', 'CephCluster spec.cleanupPolicy.sanitizeDisks.method = quick']
  means: 'a new cluster will not take the disks after this CephCluster is deleted, as the quick cleanup wipes only their first 10 MB, and Ceph keeps copies of its label further on'
  cure: 'If you want to delete the cluster for good, upgrade Rook to 1.17.6 or later first, or set spec.cleanupPolicy.sanitizeDisks.method to complete, which takes long. If not, take spec.cleanupPolicy.confirmation out of the CephCluster now.'
  source: https://github.com/rook/rook/pull/15666
- fault: external-metrics-unlabelled
  releases: 'rook >=1.18.0, rook <1.18.5'
  if: ['CephCluster spec.external.enable', 'EndpointSlice/rook-ceph-mgr-external endpoints', 'EndpointSlice/rook-ceph-mgr-external no metadata.labels.kubernetes\.io/service-name']
  is_broken: true
  means: Prometheus gets no metrics of the external cluster, as the EndpointSlice of the Service rook-ceph-mgr-external lacks the label kubernetes.io/service-name
  cure: Upgrade Rook to 1.18.5 or later. Until then set the label by hand; the operator leaves it as it is until it makes the EndpointSlice anew.
  run: ['kubectl -n {ns} label endpointslice rook-ceph-mgr-external kubernetes.io/service-name=rook-ceph-mgr-external']
  source: https://github.com/rook/rook/issues/16607
- fault: external-metrics-twice
  if: ['CephCluster spec.external.enable', 'EndpointSlice/rook-ceph-mgr-external endpoints.*.addresses.* twice']
  is_broken: true
  means: one address of the external managers stands twice in the EndpointSlice rook-ceph-mgr-external, so kube-state-metrics exports duplicate series
  cure: Leave only the address of the active manager in spec.monitoring.externalMgrEndpoints of the CephCluster; Rook follows when another one becomes active. Rook 1.20.3 and later leave double addresses out.
  run: ['kubectl -n {ns} edit cephcluster {cluster}']
  source: https://github.com/rook/rook/issues/17761
- fault: osds-migrated-without-end
  releases: 'rook >=1.16.0, rook <1.16.2'
  if: ['CephCluster spec.storage.migration.confirmation', 'CephCluster no spec.storage.store.type']
  is_broken: true
  explains: [CEPH004, OPR004]
  means: the operator wipes and makes anew one OSD after the other without end, as the migration is confirmed and the store type is empty, which this release takes for a change
  cure: 'Set spec.storage.store.type of the CephCluster to bluestore, and take spec.storage.migration.confirmation out. Rook 1.16.2 and later migrate only where the type really differs.'
  run: ['kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"store":{"type":"bluestore"},"migration":{"confirmation":null}}}}''']
  source: https://github.com/rook/rook/pull/15242
- fault: external-cluster-without-client-profile
  releases: 'rook >=1.16.0, rook <1.17.0'
  if: ['CephCluster spec.external.enable', 'ConfigMap/rook-ceph-operator-config data.ROOK_USE_CSI_OPERATOR = true', 'ClientProfile/{ns} no metadata.name']
  is_broken: true
  explains: [CSI009]
  means: the CSI drivers know no monitors of the external cluster, as Rook before 1.17 makes no CephConnection and no ClientProfile for it when the CSI operator is on
  cure: 'Upgrade Rook to 1.17, or set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config until then: Rook runs the drivers itself again.'
  run: ['kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''']
  source: https://github.com/rook/rook/pull/15529
normal:
- 'skipping device "{device}" because it contains a filesystem "vfat"'
- 'skipping device "{device}" because it contains a filesystem "swap"'
- 'skipping device "{device}" because it has child, considering the child instead'
- 'skipping device "{device}", detected an existing OSD'
- 'skipping reconcile since operator is still initializing'
- 'Error initializing cluster client: ObjectNotFound(''RADOS object not found (error calling conf_read_file)'
- 'this typically happens during the first cluster initialization'
- 'this likely means there is no cluster yet'
- 'this likely means there are no osds yet'
- 'clusterInfo not yet found, must be a new cluster'
- 'deployment "{deployment}" did not change, nothing to update'
- 'the object has been modified; please apply your changes to the latest version and try again'
- 'skipping osd checks for ok-to-stop'
- 'the cluster has fewer than 3 osds. not performing upgrade check'
- 'context cancelled, exiting reconcile'
- 'failed to find initial monitor {mon} in mon map'
- 'old lsblk can''t detect bluestore signature, so try to detect here'
- 'triggering a new reconcile to restart the mon daemons after mon cephx key rotation'
- 'Waited for {...} due to client-side throttling, not priority and fairness'
- 'there are no changes to commit for RGW configuration period'
- 'all OSDs are running on the same host, not performing upgrade check'
- 'the CRUSH map has no ''host'' entries so not performing ok-to-stop checks'
- 'Spec.CSI is nil for PV'
- 'replicated_rule is in use, not replaced'
- 'so no need to drop policy'
- 'external cluster ceph version is a minor version higher'
- 'compressionMode is DEPRECATED, use Parameters instead'
- 'use of peer secret names in CephRBDMirror is deprecated'
- 'primary admin user failed to list ceph auth - this is an expected condition'
- 'passing probe to avoid restarting MDS'
