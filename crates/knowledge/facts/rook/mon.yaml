messages:
- id: rook-both-mons-node-evicting-mon
  says: 'Both mons "{mon}" and "{other}" are on node "{name}". Evicting mon'
  means: the mons {mon} and {other} run on the same node {name}, which would take both down with it, so Rook moves one of them
  cure: 'Let Rook finish. If the mon comes back to {name} or stays Pending, there is no other node for it: add one, or let spec.placement.mon of the CephCluster allow more nodes.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'Both mons "b" and "a" are on node "worker-1". Evicting mon "b"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-cannot-start-3-mons-node-when-allowmultiplepernode
  says: 'cannot start 3 mons on {nodes} node(s) when allowMultiplePerNode is false'
  if: ['CephCluster no spec.mon.count']
  lasts: true
  means: 'spec.mon.count of the CephCluster is not set, so Rook wants 3 monitors on 3 nodes, and there are only {nodes}'
  cure: Bring missing nodes back, or add nodes until there are three. For a new cluster on one or two nodes set spec.mon.count of the CephCluster to 1. The operator then continues automatically.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":1}}}''', if: 'for a new cluster on one or two nodes'}
  seen: 'failed to perform validation before cluster creation: cannot start 3 mons on 1 node(s) when allowMultiplePerNode is false'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-cannot-start-mons-node-when-allowmultiplepernode
  says: 'cannot start {count} mons on {nodes} node(s) when allowMultiplePerNode is false'
  means: spec.mon.count is {count}, but the Kubernetes cluster has only {nodes} nodes, and each mon needs its own node
  cure: 'Bring missing nodes back or add some. For a new cluster on one or two nodes set spec.mon.count of the CephCluster to 1. Set spec.mon.allowMultiplePerNode to true only for tests: losing that node then loses the quorum.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":1}}}''', if: 'for a new cluster on one or two nodes'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"allowMultiplePerNode":true}}}''', if: 'only for a test cluster'}
  seen: 'failed to perform validation before cluster creation: cannot start 3 mons on 1 node(s) when allowMultiplePerNode is false'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-cat-host-etc-hostname-no-such-file
  says: 'cat: /host/etc/hostname: No such file or directory'
  in: [rook-ceph-mon]
  releases: 'rook >=1.20.0, rook <1.20.3'
  means: this Rook version reads the name of the node from /etc/hostname before it starts the floating mon, and this node has no such file
  cure: Upgrade Rook to 1.20.3 or later, which gets the name from Kubernetes. Until then write the name of the node into /etc/hostname there; the mon then starts automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'sh -c ''test -e /etc/hostname || echo {node} > /etc/hostname''', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.3', if: 'on Rook 1.20, without Helm'}
  seen: 'cat: /host/etc/hostname: No such file or directory'
  source: https://github.com/rook/rook/commit/c49ef5f07
- id: rook-ceph-mon-host-not-set-empty
  says: 'ROOK_CEPH_MON_HOST is not set or is empty string'
  means: 'the Secret rook-ceph-config does not name any mon'
  cure: 'Restart the operator; it writes the addresses of the mons there once they have quorum. For an external cluster import its mons again first.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'rookcmd: ROOK_CEPH_MON_HOST is not set or is empty string'
  source: https://github.com/rook/rook/blob/v1.20.6/cmd/rook/ceph/config.go
- id: rook-ceph-mon-invalid-not-valid-range
  says: '"rook-ceph-mon-{mon}" is invalid{...}is not in the valid range'
  overrides: [kubernetes-not-valid-range-ips]
  lasts: true
  means: the mons were created in a Kubernetes cluster with a different Service IP range, and mon.{mon} wants its old address back
  cure: 'Only if the new Kubernetes cluster runs nothing else, give it the old range (--service-cluster-ip-range). Do not change the range of a cluster in use: its Services, including DNS, would have to be recreated.'
  risky:
    loses: a mistake in the monmap can make the mons unusable, so keep copies of the mon directories first
    advice: 'Otherwise the monmap must get new addresses: with the operator stopped, follow the guide for adopting an existing Ceph cluster in a new Kubernetes cluster.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  seen: 'Service "rook-ceph-mon-a" is invalid: spec.clusterIPs: Invalid value: ["10.43.1.2"]: failed to allocate IP 10.43.1.2: the provided IP (10.43.1.2) is not in the valid range. The range of valid IPs is 10.96.0.0/12'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/disaster-recovery.md
- id: rook-ceph-mon-invalid-provided-ip-already
  says: '"rook-ceph-mon-{mon}" is invalid{...}provided IP is already allocated'
  lasts: true
  means: 'the Service of mon.{mon} is gone, a mon keeps its address for life, and another Service has taken that address meanwhile'
  cure: Find the Service that has this address, save it to a file, and ask its owner whether it can get another one. Do not change the address in the ConfigMap rook-ceph-mon-endpoints instead.
  risky:
    interrupts: its clients are cut off until it is recreated, and a LoadBalancer can lose its external address
    advice: Delete that Service, and recreate it without clusterIP. Rook then creates the Service of the mon with its old address.
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {reads: 'kubectl -n <namespace> get service <service> -o yaml > <service>.yaml', if: 'for the Service that has taken the address'}
  - {disrupts: 'kubectl -n <namespace> delete service <service>', if: 'then, if it is not another mon''s and may be down for a moment, to recreate it without clusterIP', hazard: stop-io}
  seen: 'failed to create service for mon a: failed to create service rook-ceph-mon-a. Service "rook-ceph-mon-a" is invalid: spec.clusterIPs: Invalid value: ["10.96.1.2"]: failed to allocate IP 10.96.1.2: provided IP is already allocated'
  source: https://github.com/rook/rook/pull/6658
- id: rook-ceph-secret-empty
  says: 'ceph secret is empty'
  lasts: true
  means: the Secret rook-ceph-mon does not hold the key of the Ceph user that Rook uses
  cure: Write the key to ceph-secret of the Secret rook-ceph-mon. For an external cluster it is the key of the user in ceph-username, which ceph auth get-key prints; run the import script again if other entries are missing too.
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'with the key of the user in ceph-username'}
  seen: 'the cluster identity was not established: ceph secret is empty'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/info.go
- id: rook-ceph-username-empty
  says: 'ceph username is empty'
  lasts: true
  means: the Secret rook-ceph-mon does not name the Ceph user that Rook uses
  cure: Write client.admin to ceph-username of the Secret rook-ceph-mon, or for an external cluster the user whose key is in ceph-secret, usually client.healthchecker.
  look: ['CephCluster spec.external.enable']
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-username":"client.admin"}}''', if: 'for a cluster that Rook runs'}
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-username":"<user>"}}''', if: 'for an external one, with the user of the key'}
  seen: 'the cluster identity was not established: ceph username is empty'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/info.go
- id: rook-cluster-fsid-empty
  says: 'cluster fsid is empty'
  lasts: true
  means: 'the Secret rook-ceph-mon has no fsid, so Rook does not know which Ceph cluster is meant'
  cure: Write the fsid back to the key fsid of the Secret rook-ceph-mon, without a trailing newline. For a cluster that Rook runs, it is in rook-ceph.config under dataDirHostPath of a node; for an external one, ceph fsid prints it.
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"fsid":"<fsid>"}}''', if: 'with the fsid of the cluster'}
  - {reads: 'grep fsid /var/lib/rook/{ns}/{ns}.config', on: 'the node of a mon', if: 'if dataDirHostPath is /var/lib/rook'}
  seen: 'the cluster identity was not established: cluster fsid is empty'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/info.go
- id: rook-configuring-pool-size-1-disabled-default
  says: 'configuring pool size as 1 is disabled by default'
  means: the pool is set to keep a single replica, which Ceph forbids unless it is told that this is intended
  cure: Set replicated.size of the pool to 3. That needs three failure domains with room for its data.
  risky:
    loses: with one replica the loss of any OSD loses data
    advice: Only for a test cluster set replicated.requireSafeReplicaSize to false instead.
  field: 'CephBlockPool/{pool} spec.replicated.size'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated.size', 'CephObjectStore/{store} spec.dataPool.replicated.size']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool, if three failure domains have room for its data'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"requireSafeReplicaSize":false}}}''', if: 'instead, only if its data may be lost'}
  seen: 'Error EPERM: configuring pool size as 1 is disabled by default.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: rook-deployment-rook-ceph-osd-cannot-stopped-exit
  says: 'deployment rook-ceph-osd-{id} cannot be stopped{...}exit status 16'
  lasts: true
  means: 'Ceph does not let osd.{id} stop for its update: data would be unavailable, since a pool keeps a single replica there (size 1), or other replicas are missing'
  cure: Give a pool with a single replica a second one on another OSD; if replicas are missing, wait for the recovery. The update then continues automatically. Check first that a second failure domain has room for the pool.
  risky:
    interrupts: Rook then restarts all daemons without asking Ceph, so any pool that lacks replicas stops meanwhile
    advice: Only if the single replica is the sole cause and all PGs are active+clean, you can set spec.skipUpgradeChecks of the CephCluster to true until the upgrade is finished.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":2}}}''', if: 'for a CephBlockPool with a single replica, if a second failure domain has room for it'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', if: 'instead, only if all PGs are active+clean and the pool may stand still meanwhile'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'after the upgrade'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd ok-to-stop {id}'}
  seen: 'failed to check if deployment "rook-ceph-osd-5" can be updated. max retries exceeded, last err: deployment rook-ceph-osd-5 cannot be stopped. exit status 16'
  source: https://github.com/rook/rook/blob/v1.3.11/pkg/operator/ceph/cluster/mon/util.go
- id: rook-exec-timeout-waiting-process
  says: 'exec timeout waiting for process {command} to'
  if: ['Setting paxos_propose_interval > 5']
  lasts: true
  means: the monitors batch changes for {value} seconds before they commit them (paxos_propose_interval), so commands take longer than the operator waits
  cure: Remove paxos_propose_interval with "ceph config rm" from the sections that "ceph config dump" shows, and from spec.cephConfig of the CephCluster if it is there; the default is 1 second. The operator then continues automatically.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'first, if it stands in spec.cephConfig'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global paxos_propose_interval'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon paxos_propose_interval'}
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: 'https://ceph.io/geen-categorie/ceph-paxos-propose-interval/'
- id: rook-failed-assign-pods-mons-schedule
  says: 'failed to assign pods to mons: failed to schedule mons'
  weak: true
  means: 'there are not enough nodes for the mons: each needs one of its own with no taint that blocks it'
  cure: 'Add a node, or tolerate the taint of a free one in spec.placement.mon of the CephCluster. Only for a new test cluster set spec.mon.count: 1 or spec.mon.allowMultiplePerNode: true.'
  look: ['Pods {ns} mon_canary=true', 'CephCluster spec.mon.count']
  possible_fields: ['CephCluster spec.placement.mon']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"allowMultiplePerNode":true}}}''', if: 'only for a test cluster'}
  seen: 'failed to start ceph monitors: failed to assign pods to mons: failed to schedule mons'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-failed-fetch-pvc-mon
  says: 'failed to fetch pvc for mon "{pvc}"'
  releases: 'rook >=1.12'
  lasts: true
  means: the PVC {pvc}, which holds the data of a monitor, is gone
  cure: Do not delete any other PVC. If the other monitors have quorum, scale the Deployment {pvc} to 0; Rook replaces this monitor with a new one after about 10 minutes.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment {pvc} --replicas=0', if: 'only if the other monitors have quorum'}
  seen: 'failed to fetch pvc for mon "rook-ceph-mon-a": persistentvolumeclaims "rook-ceph-mon-a" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-failed-fetch-pvc-mon-spec-volumeclaimtemplate-added
  says: 'failed to fetch pvc for mon "{pvc}"'
  if: ['CephCluster spec.mon.volumeClaimTemplate']
  releases: 'rook <1.12'
  lasts: true
  means: spec.mon.volumeClaimTemplate was added while the monitors keep their data on their nodes, and this Rook version looks for volumes that never existed
  cure: 'If the Deployments of the monitors keep their data in a hostPath, remove spec.mon.volumeClaimTemplate from the CephCluster again; the monitors are intact. Rook 1.12 and later move them to volumes one at a time. If they use PVCs, leave the template: this one has lost its PVC.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"volumeClaimTemplate":null}}}''', if: 'only if no monitor has its data on a PVC'}
  seen: 'failed to fetch pvc for mon "rook-ceph-mon-a": persistentvolumeclaims "rook-ceph-mon-a" not found'
  source: https://github.com/rook/rook/blob/v1.11.11/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-failed-get-floating-mon-configmap-not-found
  says: 'failed to get floating mon configmap "{map}"{...}not found'
  lasts: true
  means: 'spec.mon.floatingMon.configmapName of the CephCluster names the ConfigMap {map}, which does not exist'
  cure: 'Create the ConfigMap {map} in the namespace of the CephCluster, with DRBD_RESOURCE_NAME, DRBD_DEVICE_NAME, DRBD_CONF_PATH, DRBD_DIR_PATH and DRBD_UTILS_IMAGE.'
  run:
  - {changes: 'kubectl -n {ns} create configmap {map} --from-env-file=<file>', if: 'with the five DRBD_ variables in a file'}
  seen: 'failed to build floating mon template params: failed to get floating mon configmap "floating-mon": configmaps "floating-mon" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/spec.go
- id: rook-failed-place-new-mon-node
  says: 'failed to place new mon on a node'
  if: ['CephCluster spec.mon.count > 3']
  lasts: true
  means: 'spec.mon.count is {value}, and each monitor needs a node of its own; no free one is left for the new monitor'
  cure: Bring the node of the lost monitor back, or add a node. With three storage nodes keep spec.mon.count at 3, not 5; the operator then removes the surplus monitors automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":3}}}''', if: 'with three storage nodes'}
  seen: 'op-mon: failed to failover mon "d". failed to place new mon on a node: failed to schedule mons'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-failed-read-ceph-secret-file
  says: 'failed to read ceph secret file from'
  lasts: true
  means: the Job was created from an example of an older version, and does not mount the Secret rook-ceph-mon as this Rook image expects
  cure: Use osd-purge.yaml from the running Rook version, and check that the OSDs that you enter there are the right ones, and are down.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then recreate the Job, which purges these OSDs.
  run:
  - {changes: 'kubectl -n {ns} delete job rook-ceph-purge-osd', if: 'if the Job is rook-ceph-purge-osd'}
  - {reads: 'curl -fsSL -o osd-purge-{rook}.yaml https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/osd-purge.yaml'}
  seen: 'failed to read ceph secret file from "/var/lib/rook-ceph-mon/secret.keyring": open /var/lib/rook-ceph-mon/secret.keyring: no such file or directory'
  source: https://github.com/rook/rook/blob/v1.20.6/cmd/rook/ceph/osd.go
- id: rook-failed-read-existing-maxmonid
  says:
  - 'failed to read existing maxMonId'
  - 'invalid max mon id'
  lasts: true
  means: maxMonId in the ConfigMap rook-ceph-mon-endpoints is not a number, and Rook needs it to name new monitors
  cure: 'Set data.maxMonId of the ConfigMap rook-ceph-mon-endpoints to the number of the highest monitor that ever ran: 0 for a, 1 for b, 2 for c. Change nothing else there.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.maxMonId', 'ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} patch configmap rook-ceph-mon-endpoints --type merge -p ''{"data":{"maxMonId":"<number>"}}''', if: 'with the number of the highest monitor that ever ran'}
  seen:
  - 'failed to commit maxMonId after starting mon "d": failed to read existing maxMonId: strconv.Atoi: parsing "": invalid syntax'
  - 'E | ceph-spec: invalid max mon id "c". strconv.Atoi: parsing "c": invalid syntax'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/cluster_info.go
- id: rook-failed-schedule-canary-pod
  says:
  - 'failed to schedule canary pod(s)'
  - 'canary pod scheduling failed retries'
  means: no node accepts the canary pod of a new mon within 150 seconds, because of taints, node selectors, anti-affinity, lack of memory or an unbound volume
  cure: Add the missing toleration or node label in spec.placement.mon of the CephCluster, lower spec.resources.mon, or provide one more free node; the event FailedScheduling of the pod rook-ceph-mon-*-canary says which. The operator retries automatically. The running mons get the change too, so lower only requests, never limits, and exclude none of their nodes.
  look: ['Pods {ns} mon_canary=true']
  possible_fields: ['CephCluster spec.placement.mon', 'CephCluster spec.resources.mon']
  seen:
  - 'failed to schedule monitor: failed to schedule canary pod(s)'
  - 'sched-mon: canary pod scheduling failed retries'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
  - https://github.com/rook/rook/blob/v1.7.11/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-failed-schedule-canary-pod-spec-mon-zones
  says: 'failed to schedule canary pod(s)'
  if: ['CephCluster spec.mon.zones.*.name']
  lasts: true
  means: 'spec.mon.zones binds each monitor to a zone, and one zone has no free node for it'
  cure: 'Compare the label in spec.mon.failureDomainLabel of the nodes with the names in spec.mon.zones, and correct whichever is wrong. Each zone needs a node that spec.placement.mon allows. Do not change a zone label that a node already has: PVs, pods and OSDs may depend on it.'
  look: ['Pods {ns} mon_canary=true']
  possible_fields: ['CephCluster spec.mon.zones.*.name']
  run:
  - {changes: 'kubectl label node <node> <failure domain label>=<zone>', if: 'if a node lacks its zone'}
  seen: 'failed to schedule monitor: failed to schedule canary pod(s)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-hostname-label-missing-node
  says: 'hostname label "{label}" is missing for node "{name}"'
  lasts: true
  means: the node {name} lacks the label {label}, by which Rook ties monitors and OSDs to their nodes, so their pods cannot be scheduled there
  cure: Give the node the label again, with the value that the nodeSelector of its OSD Deployments has. Another value would create a new host in the CRUSH map and move data.
  run:
  - {changes: 'kubectl label node {name} {label}=<value>', if: 'with the value in the nodeSelector of its OSDs'}
  seen: 'W | op-k8sutil: hostname label "kubernetes.io/hostname" is missing for node "worker-2". Fallback to node name'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-hostname-not-found-node
  says: 'hostname not found on the node'
  in: [rook-ceph-operator, cephcluster]
  lasts: true
  means: 'a node lacks the label kubernetes.io/hostname, by which Rook pins mons and OSDs to nodes'
  cure: Set the label kubernetes.io/hostname of that node to its host name, the same as before if OSDs are on it. The kubelet sets it when the node registers, so check what removed it.
  run:
  - {changes: 'kubectl label node <node> kubernetes.io/hostname=<host name>', if: 'for the node that lacks it, with the name that it had before'}
  seen: 'failed to get node info for node "worker-1": hostname not found on the node'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-ignoring-invalid-monitor
  says: 'ignoring invalid monitor {mon}'
  lasts: true
  means: 'the entry {mon} in the list of mons is not written as name=address:port, and Rook leaves it out'
  cure: 'Correct the key data in the ConfigMap rook-ceph-mon-endpoints: a=10.96.1.2:6789,b=10.96.1.3:6789 with a comma between two mons and no spaces or line breaks. List every mon, with the address that it has now.'
  field: 'ConfigMap/{ns}/rook-ceph-mon-endpoints data.data'
  seen: 'ignoring invalid monitor 10.96.1.2:6789'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/cluster_info.go
- id: rook-invalid-ip-parsed-mon-endpoint
  says: 'invalid IP parsed from mon endpoint: {endpoint}'
  weak: true
  means: 'the monitor {endpoint} is given by its host name, and Rook needs an IP address there'
  cure: 'Write the IP address of the monitor instead of its name under data in the ConfigMap rook-ceph-mon-endpoints.'
  possible_fields: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  seen: 'W | op-mon: invalid IP parsed from mon endpoint: ceph1.example.com:6789'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-invalid-json-mon-mapping
  says: 'invalid JSON in mon mapping'
  if: ['CephCluster no spec.external.enable']
  lasts: true
  means: the entry mapping of the ConfigMap rook-ceph-mon-endpoints is corrupt, so Rook does not know on which nodes the monitors have their data, and may start them elsewhere
  cure: 'Scale the operator to 0 first. Write mapping as valid JSON again: below node, one entry for each monitor letter, with Name, Hostname and Address of the node that the node selector of its Deployment names. Then start the operator again.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.mapping']
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0'}
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints'}
  - {changes: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'when mapping is valid again'}
  seen: 'E | ceph-spec: invalid JSON in mon mapping. unexpected end of JSON input'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/cluster_info.go
- id: rook-invalid-update-datadirhostpath-change-not-allowed
  says: 'invalid update: DataDirHostPath change from "{old}" to "{new}" is not allowed'
  releases: 'rook <1.13'
  means: 'dataDirHostPath of a running cluster cannot be changed: the data of its monitors is in {old}'
  cure: 'Set spec.dataDirHostPath of the CephCluster back to {old}.'
  seen: 'invalid update: DataDirHostPath change from "/var/lib/rook" to "/data/rook" is not allowed'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/cluster.go
- id: rook-mon-cmd-maybe-osd-create-fail-22
  says: 'mon_cmd_maybe_osd_create fail: ''(22) Invalid argument'''
  in: [rook-ceph-osd]
  lasts: true
  means: 'the mons reject the CRUSH location of this OSD, as two of its names are the same: two topology labels of its node have the same value, as rack and room, or a zone or region is called default, like the root'
  cure: Find the topology label whose value is used twice or is default, and check what else selects nodes by it. For a CephCluster without data, default can also be freed by setting crushRoot in spec.storage.config to another name.
  risky:
    interrupts: pods and PVs that require the old value can no longer be scheduled, and OSDs that change their location move data
    advice: Change the labels so that each value stands for one location only, and none is default. Then restart the operator.
  look: ['Node metadata.labels.topology\.kubernetes\.io/zone', 'Node metadata.labels.topology\.kubernetes\.io/region']
  run:
  - {changes: 'kubectl label node {node} <label>=<new value> --overwrite', if: 'for the label whose value is used twice or is default, if no pod or PV requires that value'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"config":{"crushRoot":"ceph-root"}}}}''', if: 'instead, only for a cluster without data'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: '-1 osd.0 0 mon_cmd_maybe_osd_create fail: ''(22) Invalid argument'': (22) Invalid argument'
  source: https://github.com/rook/rook/issues/4993
- id: rook-mon-status-2-1-timed-out
  says: 'mon_status 2>&1{...}timed out'
  in: [rook-ceph-mon]
  weak: true
  lasts: true
  means: the mon is too busy to answer its probe; this happens where containerd sets no limit for open files (LimitNOFILE=infinity), and each Ceph command then takes minutes
  cure: If the limit of containerd is infinity, add LimitNOFILE=1048576 to /etc/systemd/system/containerd.service.d/override.conf, run "systemctl daemon-reload" and "systemctl restart containerd", then restart the mon of that node. Do one node at a time, and wait for full quorum in between. If the limit is right already, check whether the disk or the CPU of this node is overloaded.
  run:
  - {changes: 'mkdir -p /etc/systemd/system/containerd.service.d && printf ''\n[Service]\nLimitNOFILE=1048576\n'' >> /etc/systemd/system/containerd.service.d/override.conf', on: '{node}', if: 'if the limit is infinity'}
  - {disrupts: 'systemctl daemon-reload && systemctl restart containerd', on: '{node}', if: 'after that'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment rook-ceph-mon-{mon}', if: 'then, for one mon after the other'}
  - {reads: 'systemctl show containerd -p LimitNOFILE', on: '{node}'}
  seen: 'Liveness probe failed: command "env -i sh -c \noutp=\"$(ceph --admin-daemon /run/ceph/ceph-mon.b.asok mon_status 2>&1)\"\nrc=$?\nfi\n" timed out'
  source: https://github.com/rook/rook/issues/14470
- id: rook-not-enough-monitors-would-available
  says: 'not enough monitors would be available'
  if: ['CephCluster spec.mon.count = 1']
  means: 'the cluster has a single monitor, so none is left while it restarts'
  cure: Accept the short pause on a cluster with one node; the operator restarts the monitor anyway. With three nodes or more set spec.mon.count to 3, so that two always remain.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":3}}}''', if: 'with three nodes or more'}
  seen: 'Error EBUSY: not enough monitors would be available (a) after stopping mons [a]'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-not-enough-monitors-would-available-after-stopping
  says: 'not enough monitors would be available {...} after stopping mons'
  lasts: true
  refuted_by: ['Pods {ns} app=rook-ceph-mon ready']
  means: a mon is down already, so the operator stops no other one for its update, and keeps waiting
  cure: 'Bring the missing mon back first: uncordon or repair its node, or let the operator replace it. If the mon is down because it needs the pending change itself (memory, placement), write the change into its Deployment by hand. Do not set skipUpgradeChecks: stopping a second mon loses the quorum.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'kubectl uncordon <node of the mon>', if: 'if its node is cordoned and the maintenance is over'}
  - {disrupts: 'kubectl -n {ns} edit deployment rook-ceph-mon-<missing mon>', if: 'if the missing mon needs the change that waits'}
  seen: 'retrying after 1m0s, last error: deployment rook-ceph-mon-b cannot be stopped. . Error EBUSY: not enough monitors would be available (b) after stopping mons [a]: exit status 16'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: rook-not-expected-create-new-cluster-info-did
  says: 'not expected to create new cluster info and did not find existing secret'
  means: the Secret rook-ceph-mon is missing in the namespace of the CephCluster, and without it nothing can talk to the mons
  cure: 'New cluster: wait, the Secret comes with the first mon. Existing cluster: put the Secret back from a backup, or build it again from the keyring files below dataDirHostPath as the disaster recovery guide says, before the operator starts fresh mons. Scale the operator to 0 until then.'
  seen: 'failed to populate cluster info: not expected to create new cluster info and did not find existing secret'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/cluster_info.go
- id: rook-place-new-mon-node-schedule-mons
  says: 'failed to place new mon on a node: failed to schedule mons'
  weak: true
  means: 'no node can take a new mon in place of the one that is lost: each node has one already, or spec.placement.mon forbids the rest'
  cure: Bring the node of the lost mon back, or add a node that spec.placement.mon of the CephCluster allows and whose taints are tolerated. The operator then replaces the mon automatically; until then no further mon may fail.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'op-mon: failed to failover mon "a". failed to place new mon on a node: failed to schedule mons'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-pod-unbound-immediate-persistentvolumeclaims-storageclass-not-made
  says: 'pod has unbound immediate PersistentVolumeClaims'
  in: [rook-ceph-mon]
  if: ['CephCluster spec.mon.volumeClaimTemplate.spec.storageClassName']
  lasts: true
  means: the StorageClass {value} has not created the volume for the monitor
  cure: 'Create the StorageClass {value} if it is missing, or get its provisioner to run; if it has none, create a PersistentVolume for each monitor. The PVC''s events name any other reason. Monitors cannot live on storage of the same Ceph cluster. If another class is intended, change spec.mon.volumeClaimTemplate, then delete only the PVC that is Pending and was never bound: it keeps its class.'
  look: ['StorageClass/{value} provisioner']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"volumeClaimTemplate":{"spec":{"storageClassName":"<class>"}}}}}''', if: 'if another class is meant'}
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/pvc-cluster.md
- id: rook-signal-interrupt
  says: 'signal: interrupt'
  in: ['rook-ceph-operator', 'ceph']
  if: ['Setting paxos_propose_interval > 5']
  lasts: true
  means: the monitors batch changes for {value} seconds before they commit them (paxos_propose_interval), so commands take longer than the operator waits
  cure: Remove paxos_propose_interval with "ceph config rm" from the sections that "ceph config dump" shows, and from spec.cephConfig of the CephCluster if it is there; the default is 1 second. The operator then continues automatically.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'first, if it stands in spec.cephConfig'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global paxos_propose_interval'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm mon paxos_propose_interval'}
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: 'https://ceph.io/geen-categorie/ceph-paxos-propose-interval/'
- id: rook-spec-mon-count-body-should-less
  says: 'spec.mon.count in body should be less than or equal to 9'
  lasts: true
  means: spec.mon.count of the CephCluster requests more than 9 mons
  cure: 'Set spec.mon.count to 3 or 5; more mons make the quorum slower, not safer.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.mon.count: Invalid value: 11: spec.mon.count in body should be less than or equal to 9'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-unrecognized-config-option
  says: 'unrecognized config option ''{option}'''
  lasts: true
  means: this Ceph version has no option {option}, because the name is misspelt or the option was removed
  cure: 'Correct or remove {option} where it is set: spec.cephConfig of the CephCluster, or the script that calls "ceph config set".'
  possible_fields: ['CephCluster spec.cephConfig']
  seen: 'Error EINVAL: unrecognized config option ''osd_pool_default_sice'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/ConfigMonitor.cc
- id: rook-volume-node-affinity-conflict-monitor-lies-zone
  says: 'had volume node affinity conflict'
  in: [rook-ceph-mon]
  if: ['CephCluster spec.mon.volumeClaimTemplate']
  means: the volume of this monitor is on a node or in a zone that is down, and its pod cannot start anywhere else
  cure: Bring that node back, or a node in that zone. If it stays down, the operator replaces the monitor after 10 minutes, provided that the others have quorum. Do not delete the PVC meanwhile.
  look: ['PersistentVolume/{pv} spec.nodeAffinity']
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
- id: rook-where-path-changed-hostpath-pvc
  says: 'where path has changed from hostPath to pvc'
  weak: true
  means: 'spec.mon.volumeClaimTemplate was added to the CephCluster, so Rook replaces its monitors one by one with new ones on volumes'
  cure: Wait until each monitor has been replaced. If a new one stays Pending, check whether the StorageClass of the template provisions volumes; it must not come from this Ceph cluster itself.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'I | op-mon: skipping update for mon "rook-ceph-mon-a" where path has changed from hostPath to pvc'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-you-may-need-use-rook-config-override
  says: 'you may need to use the rook-config-override ConfigMap. output: {...}timed out'
  means: 'the first monitor runs, but does not answer the operator, so no setting can be written to Ceph'
  cure: 'Open ports 3300 and 6789 from the pod of the operator to the monitor: check the pod network between their nodes, NetworkPolicies and firewalls. The operator then continues automatically.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {reads: 'kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- curl -sS -m 5 telnet://<address>:3300', if: 'with the address of the monitor, which must answer with ceph v2'}
  seen: 'failed to set ceph config in the centralized mon configuration database; you may need to use the rook-config-override ConfigMap. output: timed out'
  source: https://github.com/rook/rook/issues/7769
- id: rook-zones-must-less-than-equal-count
  says: 'zones must be less than or equal to count'
  lasts: true
  means: 'spec.mon.zones of the CephCluster lists more zones than spec.mon.count allows mons'
  cure: 'Make spec.mon.count equal to the number of zones, and odd: 3 or 5. With an even number of zones, add one, or remove one that has no mon.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.mon: Invalid value: "object": zones must be less than or equal to count'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
