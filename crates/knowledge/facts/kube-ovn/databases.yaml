messages:
- id: kube-ovn-advances-commit-index-but-last-log
  says: 'advances commit index to {commit} but last log index is'
  means: the database file of this ovn-central is damaged, as after a full disk or a power failure
  cure: Save /etc/origin/ovn of all control-plane nodes. Check with "kubectl ko nb status" (and sb) that the other members are healthy and have a leader. If none is healthy, keep every old file and find your last backup.
  risky:
    loses: the file may hold the only good copy of the OVN database, so save /etc/origin/ovn of all control-plane nodes first, and never do this on the last healthy member
    advice: 'If the others are healthy and have a leader, kick this member ("kubectl ko nb kick", or sb), move its database file in /etc/origin/ovn aside and delete its ovn-central pod: it copies the data from the others.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'only if it does not recover and the other members are healthy, with nb or sb matching the file', hazard: lower-redundancy}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'after that'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: 'ovsdb-server: ovsdb error: error reading record 2739 from OVN_Northbound log: record 2739 advances commit index to 6308 but last log index is 6307'
  source: https://github.com/kubeovn/kube-ovn/wiki/OVN-DB-%E6%81%A2%E5%A4%8D
- id: kube-ovn-already-encap-ip-type-cannot-duplicate
  says: 'already has encap ip ''{ip}'' and type ''{type}'', cannot duplicate on'
  means: 'an old entry of a node with address {ip} is still in the OVN database, so this node cannot register its tunnels'
  cure: 'Restart Deployment kube-ovn-controller: it removes entries of nodes that no longer exist.'
  risky:
    interrupts: deleting the chassis of a running node cuts off its pods until it registers again, so compare with the annotation ovn.kubernetes.io/chassis of every node
    advice: If the entry stays and no running node has its id, delete that chassis with ovn-sbctl chassis-del.
  look: ['Node metadata.annotations.ovn\.kubernetes\.io/chassis']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {disrupts: 'kubectl ko sbctl chassis-del <chassis>', if: 'if the entry stays and no running node has its id', hazard: stop-io}
  - {reads: 'kubectl -n kube-system exec deploy/ovn-central -- ovn-sbctl --no-leader-only show'}
  seen: "chassis|WARN|'6c58cfeb' already has encap ip '10.0.0.21' and type 'geneve', cannot duplicate on '99f2a1c0'"
  source: https://github.com/ovn-org/ovn/blob/v26.03.2/controller/chassis.c
- id: kube-ovn-attempts-truncate-log-entries-but-commit-index
  says: 'attempts to truncate log from {from} to {to} entries, but commit index is already'
  means: the database file of this ovn-central is damaged, as after a power failure of the control plane
  cure: 'Wait for the start script: it saves the file and joins the other members again. If all members are damaged, save /etc/origin/ovn of all control-plane nodes.'
  risky:
    loses: a restore keeps only the northbound file of the first node in NODE_IPS, drops the southbound database and restarts ovs-ovn on all nodes, which interrupts the pod network; save /etc/origin/ovn of all control-plane nodes first
    advice: Only if all members are damaged, run kubectl ko nb restore.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'if all members are damaged, first on every control-plane node'}
  - {destroys: 'kubectl ko nb restore', if: 'only if all members are damaged, with /etc/origin/ovn of each saved', hazard: stop-io}
  seen: 'ovsdb-tool: /etc/ovn/ovnnb_db.db: record 175 attempts to truncate log from 1873 to 1839 entries, but commit index is already 1872'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- id: kube-ovn-cache-inconsistent-row-uuid
  says: 'cache inconsistent: row with uuid'
  means: the copy of the OVN database in kube-ovn-controller was corrupted while it was being read, and the controller may hang
  cure: Restart Deployment kube-ovn-controller if pods wait for an address. Upgrade to the latest patch of your minor version; later ones give up and restart on their own.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if pods wait for an address'}
  seen: 'libovsdb: cache inconsistent: row with uuid 9b596796-d378-4047-a47e-86ed44c311fe does not exist'
  source: https://github.com/kubeovn/kube-ovn/pull/7467
- id: kube-ovn-cannot-rejoin-cluster-raft-header-file-without
  says: 'cannot rejoin cluster from raft header file {file} without a remote address'
  lasts: true
  means: the database file of the only ovn-central is gone, and no other member has a copy, so it starts with an empty database
  cure: Restore the last backup of the northbound database if you have one. Otherwise restart Deployment kube-ovn-controller, which recreates subnets and ports from the objects in Kubernetes. Do not restart ovs-ovn before that is done.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if there is no backup to restore'}
  seen: cannot rejoin cluster from raft header file /etc/ovn/ovnnb_db.hdr without a remote address
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/start-db.sh
- id: kube-ovn-chassis-not-found-node
  says: 'chassis {chassis} not found for node {node_name}'
  in: [kube-ovn-controller]
  means: 'node {node_name} is not registered in the southbound database of OVN under the identity that its annotation names: its Open vSwitch is not running, or was reinitialized'
  cure: Check that the ovs-ovn pod of node {node_name} is Ready. If it is, delete the kube-ovn-cni pod there, which writes the current identity into the annotation ovn.kubernetes.io/chassis.
  look: ['Pods kube-system app=ovs', 'Node/{node_name} metadata.annotations.ovn\.kubernetes\.io/chassis']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node_name}', if: 'if ovs-ovn of that node is Ready'}
  - {reads: 'kubectl ko sbctl show'}
  seen: 'chassis 6c6d9f5e-4f4e-4d6a-9a39-1b0f0a6a0c11 not found for node node-3'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/node.go
- id: kube-ovn-chassis-not-registered-node-will-try-again
  says: 'chassis not registered for node {node_name}, will try again later'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.12.19'
  lasts: true
  means: node {node_name} has not registered in the southbound database of OVN, and this version of kube-ovn-controller does not start without it
  cure: 'Start the ovs-ovn pod of node {node_name}, which registers it. If the node stays down, remove the annotation ovn.kubernetes.io/chassis from it: the controller then skips it, and kube-ovn-cni writes the annotation again when the node is back. Versions from 1.12.19 start without it.'
  look: ['Pods kube-system app=ovs']
  run:
  - {changes: 'kubectl annotate node {node_name} ovn.kubernetes.io/chassis-', if: 'if the node stays away'}
  seen: '"failed to initialize node chassis" err="chassis not registered for node node-3, will try again later"'
  source: https://github.com/kubeovn/kube-ovn/pull/4246
- id: kube-ovn-checkovnisalive-not-alive
  says: 'CheckOvnIsAlive: {component} is not alive'
  means: the process {component} of this ovn-central pod is not running
  cure: 'Check the end of the log of {component} in /var/log/ovn on this node: a full disk, a damaged database file or too little memory. The pod restarts automatically.'
  run:
  - {reads: 'df -h /etc/origin/ovn; tail -n 20 /var/log/ovn/ovsdb-server-?b.log /var/log/ovn/ovn-northd.log', on: '{node}'}
  seen: 'ovn.go:210] CheckOvnIsAlive: ovn-northd is not alive'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovn_leader_checker/ovn.go
- id: kube-ovn-cluster-found-continue-clean-bootstrap
  says: 'cluster found; continue with clean bootstrap'
  lasts: true
  means: this ovn-central found neither its database file nor another member, and started with an empty database
  cure: Save /etc/origin/ovn of all control-plane nodes. Check whether another member still has the old data, and if so let this one join it. Otherwise restart Deployment kube-ovn-controller, which recreates subnets and ports from the objects in Kubernetes. Do not restart ovs-ovn before that is done.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if no other member has the old data'}
  seen: 'no reachable OVN_Northbound cluster found; continue with clean bootstrap'
  source: 'https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/start-db.sh'
- id: kube-ovn-cluster-found-retrying-live-id-lookup
  says: 'cluster found, retrying live cluster ID lookup'
  means: 'this ovn-central starts without its database file, and no other member answers yet from which it could copy the data'
  cure: 'Bring another ovn-central pod to Ready immediately; this one then joins it automatically. If none has a database any more, save /etc/origin/ovn of all control-plane nodes first: after seven attempts this pod starts with an empty database.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'if no member has a database any more, at once on every control-plane node'}
  seen: 'no reachable nb cluster found, retrying live cluster ID lookup (3/7)'
  source: 'https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/start-db.sh'
- id: kube-ovn-clustered-database-server-disconnected-cluster
  says: 'clustered database server is disconnected from cluster'
  means: this member of the OVN database has lost contact with the majority of its peers
  cure: Bring at least two of three ovn-central pods to Ready and check ports 6643 and 6644 between the control-plane nodes. With two members both must be up. Do not change the number of members while there is no leader.
  look: ['Pods kube-system app=ovn-central']
  seen: 'ovsdb_cs|INFO|tcp:10.0.0.11:6642: clustered database server is disconnected from cluster; trying another server'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/lib/ovsdb-cs.c
- id: kube-ovn-conflicting-live-cluster-ids
  says: 'conflicting live cluster IDs {one} and {other} for'
  lasts: true
  means: 'the members of ovn-central have split into two clusters, {one} and {other}, and this one does not know which to join'
  cure: Save /etc/origin/ovn of all control-plane nodes first. Check with cluster/status on every member which cluster has the majority and the ports of your pods.
  risky:
    loses: the file may hold the only good copy of the OVN database, so save /etc/origin/ovn of all control-plane nodes first, and never do this on the last healthy member
    advice: If one cluster has both, move the database file of each other member aside and delete its pod, so that it joins.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'first, on every control-plane node'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: 'a node of ovn-central', if: 'only on the node of the member outside the majority'}
  - {disrupts: 'kubectl -n kube-system delete pod <ovn-central pod of that node>', if: 'then'}
  - {reads: 'for pod in $(kubectl -n kube-system get pod -l app=ovn-central -o name); do echo $pod; kubectl -n kube-system exec $pod -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound; done'}
  seen: 'conflicting live cluster IDs 2b98c1aa-0000-4000-8000-000000000001 and b8e6d2bb-0000-4000-8000-000000000002 for nb'
  source: https://github.com/kubeovn/kube-ovn/pull/7112
- id: kube-ovn-database-model-contains-table-does-not-exist
  says: 'database model contains a model for table {table} that does not exist in schema'
  in: [kube-ovn-c]
  lasts: true
  means: the database of OVN or Open vSwitch is still at an older version than this program and lacks the table {table}
  cure: 'Let ovn-central and ovs-ovn run the same version as the rest of Kube-OVN: check the images of their pods, and first delete those of ovn-central that still have the old one, one at a time.'
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: Then delete the ovs-ovn pods that still have the old image.
  look:
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <name>', if: 'first each pod of ovn-central with the old image, one at a time'}
  - {disrupts: 'kubectl -n {object_ns} delete pod -l app=ovs --field-selector spec.nodeName=<node>', if: 'then each such pod of ovs-ovn, one node at a time', hazard: stop-io}
  seen: 'failed to create vswitch client: database model contains a model for table Flow_Sample_Collector_Set that does not exist in schema'
  source: https://github.com/kubeovn/kube-ovn/pull/6614
- id: kube-ovn-db-write-failed-no-space-left-device
  says: '{file}.db: write failed (No space left on device)'
  means: the disk with the OVN database is full on the node of the ovn-central leader, so no pod gets an address
  cure: 'Free space on the file system of /etc/origin/ovn of that node, from logs and unused images: leave the databases of OVN and etcd and the dataDirHostPath of Rook there. Then delete its ovn-central pod, which does not recover on its own.'
  risky:
    loses: the file may hold the only good copy of the OVN database, so save /etc/origin/ovn of all control-plane nodes first, and never do this on the last healthy member
    advice: 'If the pod does not start, its file is damaged: move it aside while the other members are healthy, and the pod copies it again.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'once the disk has room'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'if it does not start and the other members are healthy, before the pod is deleted again'}
  - {reads: 'df -h /etc/origin/ovn', on: '{node}'}
  seen: 'ovsdb_log|WARN|/etc/ovn/ovnnb_db.db: write failed (No space left on device)'
  source: https://github.com/kubeovn/kube-ovn/issues/1968
- id: kube-ovn-details-inconsistent-data
  says: '"details":"inconsistent data"'
  means: the members of the OVN database have disagreed since a hard stop of the control plane
  cure: 'Save /etc/origin/ovn of all control-plane nodes, and check the state of each member with "kubectl ko nb dbstatus". Do not restart ovs-ovn: running pods keep their network until then.'
  risky:
    loses: a restore keeps only the northbound file of the first node in NODE_IPS, drops the southbound database and restarts ovs-ovn on all nodes, which interrupts the pod network; save /etc/origin/ovn of all control-plane nodes first
    advice: Let a single bad member rejoin while the others have a leader. Only if the majority is bad, run kubectl ko nb restore.
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'first, on every control-plane node'}
  - {destroys: 'kubectl ko nb restore', if: 'only if the majority of the members is bad, once all are saved', hazard: stop-io}
  - {changes: 'kubectl -n kube-system exec deploy/ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  seen: '{"details":"inconsistent data","error":"ovsdb error"}'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- id: kube-ovn-detected-database-corruption-file-try-fix
  says: 'detected database corruption for file {file}, try to fix it'
  means: 'the database file {file} of this ovn-central is damaged, as after a power failure or a full disk; it repairs the file or takes a copy from the other members'
  cure: Wait until the pod is Ready. If it fails again, check with "kubectl ko nb status" (sb for the southbound database) that the other members are healthy.
  risky:
    loses: the file may hold the only good copy of the OVN database, so save /etc/origin/ovn of all control-plane nodes first, and never do this on the last healthy member
    advice: 'If the others are healthy and have a leader, kick this member ("kubectl ko nb kick", or sb), move its database file in /etc/origin/ovn aside and delete its ovn-central pod: it copies the data from the others.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'only if it does not recover and the other members are healthy, with nb or sb matching the file', hazard: lower-redundancy}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'after that'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: detected database corruption for file /etc/ovn/ovnnb_db.db, try to fix it.
  source: https://github.com/kubeovn/docs/blob/41854e40cd0fdd722697a9f626fdc35d93c570f2/docs/ops/recover-db.en.md
- id: kube-ovn-endpoint-not-leader
  says: 'endpoint is not leader'
  in: [kube-ovn-controller]
  means: no ovn-central pod is leader of the OVN database, or the client reaches only followers
  cure: Bring back ovn-central pods until a majority is up, two of three. If a majority is up and none is leader, restart them one at a time.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod <pod of ovn-central>', if: 'if a majority is up and none leads, one after the other'}
  seen: 'failed to connect to tcp:[192.168.143.17]:6641: endpoint is not leader'
  source: https://github.com/kubeovn/kube-ovn/issues/2621
- id: kube-ovn-exhausting-all-attempts
  says: 'exhausting all attempts'
  in: [kube-ovn-controller]
  lasts: true
  means: a node is missing from the southbound database of OVN, or is listed there twice, so kube-ovn-controller does not finish its network
  cure: Look for the node in the list of chassis (kubectl ko sbctl show), and compare with its address and its annotation ovn.kubernetes.io/chassis.
  risky:
    interrupts: a restart of ovs-ovn, or deleting the chassis in use, cuts off the pods of the node for a moment, so do one node at a time
    advice: If the node is missing, delete its ovs-ovn pod, which registers it. If it is listed twice, delete the entry with the wrong address with kubectl ko sbctl chassis-del first.
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl ko sbctl chassis-del <chassis>', if: 'if the node stands there twice, for the entry with the wrong address', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName=<node>', if: 'if it is missing (its pods lose their network for a moment)', hazard: stop-io}
  - {reads: 'kubectl ko sbctl show'}
  seen: 'error syncing node "node-3": exhausting all attempts, requeuing'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/node.go
- id: kube-ovn-failed-connect-northd-leader
  says: 'failed to connect to northd leader {address}, err'
  in: ['ovn-central']
  weak: true
  means: 'the ovn-central pod on {address}, which turns the settings of the network into flows, cannot be reached'
  cure: Check whether node {address} and its ovn-central pod are running; another one takes over after a few attempts. If both are running, open TCP ports 6641 to 6644 between the control-plane nodes.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'for port in 6641 6642 6643 6644; do nc -zv -w 3 {address} $port; done', on: '{node}'}
  seen: 'failed to connect to northd leader 192.168.10.11, err: dial tcp 192.168.10.11:6643: i/o timeout'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovn_leader_checker/ovn.go
- id: kube-ovn-failed-create-ovn-nb-client
  says: 'failed to create ovn nb client'
  means: kube-ovn-controller finds no OVN northbound database at start
  cure: 'Bring ovn-central to Ready and check that Service ovn-nb has an endpoint; port 6641 must be open between the control-plane nodes. If ENABLE_SSL was changed in only some parts, set it back there: all must have the same value. The controller then starts automatically.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'failed to create ovn nb client: failed to connect to tcp:[10.0.0.1]:6641'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/controller.go
- id: kube-ovn-failed-create-port-signal-alarm-clock
  says: 'failed to create port {port}: signal: alarm clock'
  restart_cures: true
  means: 'the northbound database of OVN no longer accepts changes: every ovn-nbctl of kube-ovn-controller times out'
  cure: 'First check that the nodes of ovn-central have disk space: its pods may look healthy and still not write, for example after their disk was full. Then restart them, one at a time. Waiting pods then get their addresses automatically.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'df -h /etc/origin/ovn', on: 'a node of ovn-central', if: 'first, on each node of ovn-central'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'once all have room'}
  seen: 'failed to create port postgres-0.apps: signal: alarm clock, "2022-06-01T13:15:56Z|00001|fatal_signal|WARN|terminating with signal 14 (Alarm clock)"'
  source: https://github.com/kubeovn/kube-ovn/issues/1573
- id: kube-ovn-failed-get-id-db-file
  says: 'failed to get {...}id from db file {file}'
  in: [ovn-central]
  lasts: true
  means: 'the database file {file} of this ovn-central is damaged so badly that it no longer says which member it is'
  cure: Save /etc/origin/ovn of all control-plane nodes. Check with "kubectl ko nb status" (and sb) that the other members are healthy and have a leader. If none is healthy, keep every old file and find your last backup.
  risky:
    loses: the file may hold the only good copy of the OVN database, so save /etc/origin/ovn of all control-plane nodes first, and never do this on the last healthy member
    advice: 'If the others are healthy and have a leader, kick this member ("kubectl ko nb kick", or sb), move its database file in /etc/origin/ovn aside and delete its ovn-central pod: it copies the data from the others.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'only if it does not recover and the other members are healthy, with nb or sb matching the file', hazard: lower-redundancy}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'after that'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: failed to get sid from db file /etc/ovn/ovnsb_db.db
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-db.sh
- id: kube-ovn-failed-patch-labels-pod
  says: 'failed to patch labels for pod'
  in: [ovn-central]
  means: ovn-central is not allowed to mark its leader, so Services ovn-nb, ovn-sb and ovn-northd stay without an endpoint
  cure: 'Read the end of the line: forbidden means that ClusterRole system:ovn-ovs is missing or too old, so apply only that role and its binding from the installed version. Do not run install.sh again: it resets your settings and deletes pods. A timeout means that the API server does not answer; it recovers on its own.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> --reuse-values', if: 'for "forbidden", with Helm and the chart and version that are installed'}
  seen: 'ovn.go:530] failed to patch labels for pod kube-system/ovn-central-5c: pods "ovn-central-5c" is forbidden'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovn_leader_checker/ovn.go
- id: kube-ovn-failed-query-leader-info-ovsdb-server-database
  says: 'failed to query leader info from ovsdb-server {address} for database'
  in: ['ovn-central']
  weak: true
  means: 'the OVN database on control-plane node {address} does not answer'
  cure: Bring the ovn-central pod on {address} to Ready, and open TCP ports 6641 to 6644 between the control-plane nodes.
  risky:
    interrupts: a change of the members can cost the databases their quorum and restarts ovs-ovn on all nodes, so run "kubectl ko nb backup" first and change one node at a time
    advice: If that node is gone for good, kick it from both databases, then remove it from the list of control-plane nodes of Kube-OVN.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'for port in 6641 6642 6643 6644; do nc -zv -w 3 {address} $port; done', on: '{node}'}
  seen: 'failed to query leader info from ovsdb-server 192.168.10.12 for database OVN_Northbound: timeout'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovn_leader_checker/ovn.go
- id: kube-ovn-failed-rejoin-cluster-server-id
  says: 'failed to rejoin {db} cluster {cluster_id} with server ID'
  lasts: true
  means: 'this ovn-central lost its database file and could not be set up as a member of {db} again'
  cure: Check the line above for the error from ovsdb-tool, and whether "kubectl ko nb status" (or sb) lists an old server with the address of this node.
  risky:
    interrupts: kicking a healthy member can cost the databases their quorum, so check the ID twice, and that the others have a leader
    advice: Kick the old server ("kubectl ko nb kick", or sb), and delete the pod.
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'for the old server at the address of this node, in {db}', hazard: lower-redundancy}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: failed to rejoin OVN_Northbound cluster 32ca07fb-739b-4257-b510-12fa18e7cce8 with server ID 1b9a5d76-e69b-410c-8085-39943d0cd38c
  source: https://github.com/kubeovn/kube-ovn/pull/7112
- id: kube-ovn-failed-resolve-kubernetes-service-address-fqdn
  says: 'failed to resolve Kubernetes service address {service} to a FQDN'
  in: [ovn-central]
  lasts: true
  means: the members of ovn-central are named by services ({service}), and the DNS that this pod queries does not resolve them yet
  cure: Check that the cluster DNS runs without Kube-OVN, on the host network or on another plugin, since pods of Kube-OVN have no network before ovn-central runs.
  risky:
    interrupts: the change restarts ovn-central and ovs-ovn on all nodes, so save /etc/origin/ovn first, and name the same nodes as before
    advice: Otherwise put the addresses of the control-plane nodes into NODE_IPS again (MASTER_NODES of chart v1, masterNodes of chart v2).
  look: ['Pods kube-system k8s-app=kube-dns']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ''MASTER_NODES=<addresses joined by \,>''', if: 'to go back to addresses, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ''masterNodes={<addresses>}''', if: 'with chart v2', hazard: stop-io}
  seen: ERROR! failed to resolve Kubernetes service address ovn-central-0.kube-system.svc to a FQDN
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/start-db.sh
- id: kube-ovn-found-another-leader
  says: 'found another {db} leader at {address} for'
  means: 'two ovn-central pods both claim to lead the {db} database, so this one restarts'
  cure: 'Let it restart once. If it recurs, compare cluster/status of all ovn-central pods: a member with a different Cluster ID was started empty. Check which side has the ports of your pods.'
  risky:
    loses: the file may hold the only good copy of the OVN database, so save /etc/origin/ovn of all control-plane nodes first, and never do this on the last healthy member
    advice: On the empty member move the database file in /etc/origin/ovn aside and delete its pod.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: 'a node of ovn-central', if: 'if it comes back, only on the node of the member that was started empty, once all are saved'}
  - {disrupts: 'kubectl -n kube-system delete pod <ovn-central pod of that node>', if: 'after that'}
  - {reads: 'for pod in $(kubectl -n kube-system get pod -l app=ovn-central -o name); do echo $pod; kubectl -n kube-system exec $pod -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound; done'}
  seen: 'found another ovn-nb leader at 10.0.0.12 for 3 consecutive observations, exiting process to restart'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovn_leader_checker/ovn.go
- id: kube-ovn-host-ip-not-env-node-ips
  says: 'host ip {ip} not in env NODE_IPS'
  means: 'ovn-central runs on node {ip}, which is not in its list of control-plane nodes'
  cure: 'The databases are on the nodes that NODE_IPS lists, so give exactly those the label kube-ovn/role=master. Do not put this node into the list in their place: OVN would start with empty databases. Do not run install.sh again: it deletes every pod that is not on the host network.'
  look: ['Deployment/ovn-central spec.replicas']
  run:
  - {changes: 'kubectl label node <listed node> kube-ovn/role=master --overwrite', if: 'for each node whose address NODE_IPS lists'}
  seen: 'ERROR! host ip 10.0.0.14 not in env NODE_IPS 10.0.0.11,10.0.0.12,10.0.0.13'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-db.sh
- id: kube-ovn-illegal-instruction-core-dumped
  says: 'Illegal instruction{...}core dumped'
  in: [ovn-central, ovs-ovn, kube-ovn]
  lasts: true
  means: 'the processor of this node, or the CPU type of its virtual machine, is older than the image of Kube-OVN is built for (SSE 4.2 and popcnt)'
  cure: 'For a virtual machine set its CPU type to host (host-passthrough), then drain and restart it, one at a time. An old processor needs another image: check whether this node has to be in the cluster.'
  risky:
    interrupts: another image restarts ovn-central and ovs-ovn on all nodes, so run "kubectl ko nb backup" first and use a maintenance window
    advice: Use the image of the installed version with the suffix -amd64-legacy, which exists since Kube-OVN 1.13; older versions have -no-avx512 for processors that lack only AVX-512.
  look: ['Object spec.containers.*.image']
  run:
  - {reads: 'grep -owE ''sse4_2|popcnt|avx512f'' /proc/cpuinfo | sort -u', on: '{node}'}
  seen: '/kube-ovn/start-db.sh: line 121:    27 Illegal instruction     (core dumped) ovsdb-tool create $config_db /usr/share/openvswitch/local-config.ovsschema'
  source: https://github.com/kubeovn/kube-ovn/issues/2706
- id: kube-ovn-mismatch-northd-version
  says: 'mismatch with northd version'
  means: ovn-controller on this node and ovn-northd run different versions; the node changes nothing in its flows until they match
  cure: 'Finish the upgrade: all ovn-central and ovs-ovn pods must run the same image.'
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: With update strategy OnDelete delete the old ovs-ovn pods, and wait each time until Ceph is healthy again.
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if the pod of this node has the old image, one node at a time and with Ceph healthy', hazard: stop-io}
  seen: 'main|WARN|controller version - 24.03.1-20.33.0-72.6 mismatch with northd version - 25.03.1-20.41.0-79.2'
  source: https://github.com/ovn-org/ovn/blob/v26.03.2/controller/ovn-controller.c
- id: kube-ovn-misrouted-message-addressed-but-we-re
  says: 'misrouted message (addressed to {old} but we''re {new})'
  means: 'the databases of ovn-central still list server {old}, which was rebuilt and now is {new}'
  cure: List the members with cluster/status. If no leader exists, save /etc/origin/ovn of all control-plane nodes before you change a database file.
  risky:
    interrupts: kicking a healthy member can cost the databases their quorum, so check the ID twice, and that the others have a leader
    advice: Remove the old entry with cluster/kick on the leader.
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick {old}', if: 'in the database that lists {old}', hazard: lower-redundancy}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: "syntax error: Parsing raft vote_request RPC failed: misrouted message (addressed to e85f but we're 5b4b)"
  source: https://github.com/kubeovn/kube-ovn/issues/5669
- id: kube-ovn-missing-while-raft-header-file-exists
  says: 'is missing, while raft header file {file} exists'
  means: this ovn-central lost its database and rebuilds it from {file}; if that file is stale or empty, it fails repeatedly
  cure: Wait until the pod is Ready; if it fails, check that the other members are healthy. Versions 1.15.21 and those after 1.16.2 recover automatically.
  risky:
    loses: without a healthy member this one starts with an empty database, so save /etc/origin/ovn of all control-plane nodes first
    advice: 'If the other members are healthy, move {file} (on the host in /etc/origin/ovn) aside and delete the pod: it rejoins.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/$(basename {file}) ~/', on: '{node}', if: 'if the pod does not get Ready while the other members are healthy'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'after that'}
  seen: 'db file /etc/ovn/ovnnb_db.db is missing, while raft header file /etc/ovn/ovnnb_db.hdr exists.'
  source: https://github.com/kubeovn/kube-ovn/issues/7110
- id: kube-ovn-network-not-ready-after-ping-gateway
  says:
  - '{iface} network not ready after {count} ping to gateway'
  - '{iface} network not ready after {count} ping, gw'
  restart_cures: true
  means: 'the gateway does not answer yet, because ovn-controller on this node has not finished or has no connection to the OVN database'
  cure: After a reboot wait up to 200 attempts. Then check that Service ovn-sb has an endpoint and that the ovs-ovn pod of this node is Ready.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If only this node is affected, delete its ovs-ovn pod.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it lasts and only this node is hit (its pods lose their network for a moment)', hazard: stop-io}
  seen:
  - 'ovn0 network not ready after 42 ping to gateway 100.64.0.1 '
  - '100.64.0.5 network not ready after 9 ping, gw 100.64.0.1'
  source:
  - https://github.com/kubeovn/kube-ovn/issues/4730
  - https://github.com/kubeovn/kube-ovn/blob/v1.12.35/pkg/daemon/ovs.go
- id: kube-ovn-no-address-allocated-pod-provider-see
  says: 'no address allocated to pod {pod_ns}/{pod} provider {provider}, please see'
  weak: true
  means: 'kube-ovn-controller has given pod {pod} no address'
  cure: 'Delete the pod {pod_ns}/{pod} if kube-ovn-controller is Ready now: the new one gets an address. If it waits too, restart Deployment kube-ovn-controller, which allocates missing addresses when it starts. If that fails, check whether the subnet has free addresses (v4availableIPs) and Service ovn-nb an endpoint.'
  look: ['Pods kube-system app=kube-ovn-controller', 'Subnet/{subnet} status.v4availableIPs']
  run:
  - {disrupts: 'kubectl -n {pod_ns} delete pod {pod}', if: 'if kube-ovn-controller is Ready now'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if the new pod waits too'}
  seen: 'RPC failed; request ip return 500 no address allocated to pod rook-ceph/rook-ceph-mon-a-5c provider ovn, please see kube-ovn-controller logs to find errors'
  source: https://github.com/kubeovn/kube-ovn/issues/5125
- id: kube-ovn-no-chassis-found-hostname
  says:
  - 'no chassis found for hostname "{node_name}"'
  - 'no chassis found for hostname: {node_name}'
  means: node {node_name} is not registered in the southbound database of OVN, so its pods cannot reach any other node
  cure: Check that the ovs-ovn pod of {node_name} is Ready and reaches Service ovn-sb (TCP port 6642). It registers the node when it starts.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If only this node is affected, delete its ovs-ovn pod.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node_name}', if: 'if only this node is hit', hazard: stop-io}
  seen:
  - 'no chassis found for hostname "worker-3"'
  - 'no chassis found for hostname: worker-3'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/pinger/ovn.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.13.15/pkg/pinger/ovn.go
- id: kube-ovn-not-found-logical-router
  says: 'not found logical router "{router}"'
  means: 'the router of VPC {router} is missing from the OVN database: the VPC was deleted before its subnets, or the database was rebuilt'
  cure: Restart Deployment kube-ovn-controller, which creates missing routers at startup. If Vpc {router} was deleted, recreate it first.
  look: ['Vpc/{router} metadata.name']
  run:
  - {changes: 'kubectl apply -f <file of the vpc>', if: 'first, if Vpc {router} was deleted'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once the Vpc exists'}
  seen: 'not found logical router "ovn-cluster"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovs/ovn-nb-logical_router.go
- id: kube-ovn-not-found-logical-router-nat-type
  says: 'not found logical router {router} nat ''type'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.15.15'
  lasts: true
  means: the NAT rule to be deleted is gone from the OVN database already, and this version then never finishes the deletion
  cure: Upgrade to 1.15.15 or later. Until then make sure that the OvnFip, OvnDnatRule or OvnSnatRule has a deletionTimestamp, and remove the finalizer from that one object; its OvnEip is freed after it.
  run:
  - {changes: 'kubectl patch <kind of the rule> <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only for the one rule that has a deletionTimestamp', hazard: irreversible}
  seen: 'failed to delete fip eip-static, not found logical router ovn-cluster nat ''type dnat_and_snat external ip 10.91.64.5 logical ip 172.16.128.134'''
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- id: kube-ovn-not-found-logical-switch
  says: 'not found logical switch "{switch}"'
  means: 'kube-ovn-controller no longer sees switch {switch} in its copy of the OVN database, so new pods get no network'
  cure: 'Restart Deployment kube-ovn-controller: it reads the database again, and pods follow. If you run 1.16.4 to 1.16.7, upgrade: these lose the copy whenever the database changes its leader, about once an hour.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  seen: 'ovn-nb-logical_switch.go:416] not found logical switch "ovn-default"'
  source: https://github.com/kubeovn/kube-ovn/issues/7519
- id: kube-ovn-oomkilled-before-1-12-27
  says: 'OOMKilled'
  in: ['ovn-central']
  releases: 'kube-ovn >=1.12.0, kube-ovn <1.12.27'
  means: the databases of OVN need more memory than ovn-central is allowed; this version never forgets a MAC address that its routers have learned, so they grow without limit
  cure: Raise ovn-central.limits.memory in the chart, so that it runs again. Then let the routers forget old addresses with the command below, and upgrade Kube-OVN to 1.12.27 or later, which sets this automatically. Running pods keep their network meanwhile.
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovn-central.limits.memory=<more>', if: 'with the chart'}
  - {disrupts: 'kubectl -n kube-system set resources deployment ovn-central -c ovn-central --limits=memory=<more>', if: 'without Helm'}
  - {changes: 'kubectl ko nbctl set logical_router ovn-cluster options:mac_binding_age_threshold=300', if: 'once ovn-central runs again'}
  seen: 'container ovn-central: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/4608
- id: kube-ovn-oomkilled-in-ovn-central
  says: 'OOMKilled'
  in: [ovn-central]
  means: the memory limit of ovn-central (4Gi by default) is too small for the OVN databases of this cluster
  cure: Raise ovn-central.limits.memory (chart v1) or central.resources (chart v2). The pods restart one at a time; running pods keep their network meanwhile.
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovn-central.limits.memory=<more>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set central.resources.limits.memory=<more>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system set resources deployment ovn-central -c ovn-central --limits=memory=<more>', if: 'without Helm'}
  seen: 'container ovn-central: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/1380
- id: kube-ovn-ovn-database-connection-after-attempts
  says: 'OVN database connection {...} after {count} attempts'
  means: kube-ovn-controller cannot reach the OVN databases and exits
  cure: 'Fix ovn-central first: its pods must be Ready, and Services ovn-nb and ovn-sb must each have one endpoint. The controller then starts automatically.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'OVN database connection timeout after 5 attempts'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/controller.go
- id: kube-ovn-ovn-database-echo
  says: 'OVN database echo {...} ({count}/{most})'
  weak: true
  means: kube-ovn-controller gets no answer from the OVN databases and will restart itself after a few more attempts
  cure: 'Check the ovn-central pods and their CPU limit; Services ovn-nb and ovn-sb must each have one endpoint.'
  look:
  - 'Pods kube-system app=ovn-central'
  - 'Deployment/ovn-central spec.template.spec.containers.*.resources.limits'
  seen: 'OVN database echo timeout (3/11) after 60s'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/controller.go
- id: kube-ovn-ovn-db-file-corrupted-archive
  says:
  - 'ovn db file {file} is corrupted, archive it'
  - 'ovn db file {file} is corrupted, mv it away'
  means: 'the database file {file} of this ovn-central pod cannot be read, as after a power loss, and was set aside'
  cure: 'If the other ovn-central pods run, wait: this one joins them and copies the data. If it was the only one, the database is empty now: restart Deployment kube-ovn-controller, which writes subnets and pods into it again. Check the disk of the node.'
  look: ['Pods kube-system app=ovn-central', 'Deployment/ovn-central spec.replicas']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if it was the only member'}
  seen:
  - 'ovn db file /etc/ovn/ovnnb_db.db is corrupted, archive it.'
  - 'ovn db file /etc/ovn/ovnsb_db.db is corrupted, mv it away.'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-db.sh
  - https://github.com/kubeovn/kube-ovn/blob/v1.14.41/dist/images/start-db.sh
- id: kube-ovn-ovn-db-file-exists-more-than-120s
  says: 'ovn db file {file} exists for more than 120s'
  lasts: true
  means: this ovn-central tried for two minutes to join the database cluster without success, and now starts over
  cure: If this repeats, check that the control-plane nodes reach each other on ports 6643 and 6644. Then check whether "kubectl ko nb status" (and sb) still lists an old server at the address of this node.
  risky:
    interrupts: kicking a healthy member can cost the databases their quorum, so check the ID twice, and that the others have a leader
    advice: If an old server is listed, kick that one.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'if an old server stands at the address of this node', hazard: lower-redundancy}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: ovn db file /etc/ovn/ovnnb_db.db exists for more than 120s, remove it.
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-db.sh
- id: kube-ovn-ovn-monitor-failed-reconnect-db-socket-finally
  says: 'ovn-monitor failed to reconnect db socket finally'
  means: 'kube-ovn-monitor runs on a node where no ovn-central pod runs, and finds no database there'
  cure: 'Bring the ovn-central pod of that node to Ready. The pod only collects metrics: the network of the other pods does not depend on it.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'worker-1: ovn-monitor failed to reconnect db socket finally'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovnmonitor/exporter.go
- id: kube-ovn-ovn-nbctl-command-error-ms
  says: 'ovn-nbctl command error: ovn-nbctl {...} in {ms>50000}ms'
  weak: true
  means: 'the northbound database of OVN does not answer in time'
  cure: 'Check ovn-central: its pods, the disk under them, and whether its members agree on a leader. If they run and have free space, restart it.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'if its pods run and their disks have room'}
  - {reads: 'kubectl ko nb status'}
  seen: 'ovn-nbctl command error: ovn-nbctl --timeout=60 --no-wait --may-exist lsp-add ovn-default web-0.apps in 60013ms'
  source: https://github.com/kubeovn/kube-ovn/issues/1573
- id: kube-ovn-ovn-service-host-unbound-variable
  says: 'OVN_{db}_SERVICE_HOST: unbound variable'
  lasts: true
  means: 'Service ovn-nb or ovn-sb, by which this pod finds the OVN databases, was missing when it started'
  cure: If one of them is missing, create only that Service, from the chart or manifest of the installed version; do not run install.sh again. They must have their own address, not clusterIP None. Then delete this pod, so that the new one finds them.
  look: ['Service/ovn-nb spec.clusterIP', 'Service/ovn-sb spec.clusterIP']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> --reuse-values', if: 'if one is missing, with Helm'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once both have an address'}
  seen: '/kube-ovn/start-ovs.sh: line 128: OVN_SB_SERVICE_HOST: unbound variable'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-ovs.sh
- id: kube-ovn-ovs-db-inactivity-timeout-value-should-greater
  says: OVS DB inactivity timeout value should be greater than reconnect timeout value
  lasts: true
  means: kube-ovn-controller is told to give up on the OVN database sooner than it may take to connect to it, and rejects that
  cure: 'Set --ovsdb-inactivity-timeout of Deployment kube-ovn-controller above --ovsdb-con-timeout, or remove both: the defaults work.'
  possible_fields: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set func.OVSDB_CON_TIMEOUT=3 --set func.OVSDB_INACTIVITY_TIMEOUT=10', if: 'with chart v1, for the defaults'}
  seen: '"failed to parse config" err="OVS DB inactivity timeout value should be greater than reconnect timeout value"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/config.go
- id: kube-ovn-pkg-controller-gc-chassis
  says: 'kube-ovn/pkg/controller.(*Controller).gcChassis'
  releases: 'kube-ovn <1.15.14'
  means: the southbound database of OVN did not answer for a moment, and this version of kube-ovn-controller exits because of that
  cure: Check that all pods of ovn-central run and have a leader; kube-ovn-controller then starts automatically. Version 1.15.14 and later keep running instead.
  look: ['Pods kube-system app=ovn-central']
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).gcChassis(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/6835
- id: kube-ovn-pkg-ovs-ovnnbclient-batch-list
  says: 'kube-ovn/pkg/ovs.(*OVNNbClient).batchListLogicalRouterStaticRoutesForDelete'
  releases: 'kube-ovn <1.14.0'
  lasts: true
  means: OVN holds a static route without a policy, and this version of kube-ovn-controller exits because of it
  cure: 'Upgrade Kube-OVN to 1.14.0 or later. Until then give the route its policy with "kubectl ko nbctl set logical_router_static_route UUID policy=dst-ip".'
  run:
  - {changes: 'kubectl ko nbctl set logical_router_static_route <uuid> policy=dst-ip', if: 'until the upgrade, for the route without a policy'}
  - {reads: 'kubectl ko nbctl --columns=_uuid,ip_prefix,policy list logical_router_static_route'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/ovs.(*OVNNbClient).batchListLogicalRouterStaticRoutesForDelete.func1(0xc000b10f00)'
  source: https://github.com/kubeovn/kube-ovn/pull/5199
- id: kube-ovn-ports-not-exist-ovn-sb-bindings
  says:
  - 'ports not exist in ovn-sb-bindings'
  - 'port {...} not exist in sb-bindings'
  restart_cures: true
  means: ports of pods on this node are not bound in the OVN database, so these pods have no network
  cure: Check that the ovs-ovn pod of this node reaches ovn-sb (port 6642). If all nodes are affected, fix ovn-central.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If only this node is affected, delete its ovs-ovn pod.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if only this node is hit (its pods lose their network for a moment)', hazard: stop-io}
  seen:
  - '2 ports not exist in ovn-sb-bindings: web-0.default, web-1.default'
  - '2 port [db-0.shop web-1.shop] not exist in sb-bindings'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/pinger/ovn.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.12.35/pkg/pinger/ovn.go
- id: kube-ovn-set-contains-duplicate
  says: 'set contains duplicate'
  in: [kube-ovn-controller]
  lasts: true
  means: the same routing policy appears three times or more in the OVN database, and kube-ovn-controller fails to clean that up
  cure: Find the policy that is listed more than once, and note its priority, match and action.
  risky:
    interrupts: traffic between nodes and pods may stop until kube-ovn-controller has recreated the policy, so restart it right afterwards
    advice: Delete the policy with its priority and match.
  run:
  - {disrupts: 'kubectl ko nbctl lr-policy-del ovn-cluster <priority> ''<match>''', if: 'for the policy that is listed more than once (traffic may pause)', hazard: stop-io}
  - {reads: 'kubectl ko nbctl lr-policy-list ovn-cluster'}
  seen: '"failed to sync node routes" err="transact failed: constraint violation: set contains duplicate"'
  source: https://github.com/kubeovn/kube-ovn/pull/6849
- id: kube-ovn-sh-line-unbound-variable
  says: 'sh: line {line}: {variable}: unbound variable'
  in: ['kube-ovn', 'ovs-ovn', 'ovn-central', 'cni-server', 'openvswitch', 'install-cni']
  weak: true
  lasts: true
  means: 'a script of the image needs the variable {variable}, which the manifest of this pod does not set: they are from different versions'
  cure: 'Bring manifest and image to the same version: finish the upgrade, with the chart or the image (global.images.kubeovn.tag) of the newer of the two. Keep all your values, and skip no minor version.'
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, apply the install.sh of that version.
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, if the chart is older than the image', hazard: downgrade}
  seen: '/kube-ovn/start-controller.sh: line 7: KUBE_OVN_PORT: unbound variable'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-controller.sh
- id: kube-ovn-starting-election-timeout
  says: 'starting election (timeout)'
  in: [ovn-central, ovsdb-server]
  weak: true
  means: this member heard nothing from the leader of the OVN database for a second or more
  cure: 'Ignore isolated lines. If it repeats, the leader is starved: give ovn-central more CPU, or raise the timer with cluster/change-election-timer. Check whether the disk under /etc/origin/ovn is slow.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ovn-central.limits.cpu=<more>', if: 'if it repeats, with chart v1'}
  - {changes: 'kubectl -n kube-system exec <leading pod> -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/change-election-timer OVN_Southbound <milliseconds>', if: 'or in the leader, at most twice the present time'}
  - {reads: 'kubectl -n kube-system exec deploy/ovn-central -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound'}
  seen: 'raft|INFO|term 25612: starting election (timeout)'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/ovsdb/raft.c
- id: kube-ovn-stuck-joining-state
  says: 'stuck in joining state'
  means: this member of ovn-central never joined the database cluster, since the members it contacts are gone or do not know it
  cure: Check that the other ovn-central pods are Ready and that ports 6643 and 6644 are open between the control-plane nodes.
  risky:
    interrupts: kicking a healthy member can cost the databases their quorum, so check the ID twice, and that the others have a leader
    advice: Remove members that no longer exist with cluster/kick on the leader, then delete this pod.
  run:
  - {disrupts: 'kubectl ko nb kick <server id>', if: 'for a member that no longer exists', hazard: lower-redundancy}
  - {disrupts: 'kubectl ko sb kick <server id>', if: 'and, with its id in the southbound database', hazard: lower-redundancy}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'then, while the others have a leader'}
  seen: 'sb health check failed: stuck in joining state'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/ovn-healthcheck.sh
- id: kube-ovn-transaction-causes-multiple-rows-table-identical
  says: 'Transaction causes multiple rows in "{table}" table to have identical values'
  means: a client of the OVN database tries to add a row that already exists in table {table}; its view of the database is stale
  cure: 'Restart Deployment kube-ovn-controller so that it reads the database again; missing addresses are then allocated. If the message comes from ovn-controller, two nodes claim the same name or address: look for a replaced node in the list of chassis.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'unless the message comes from ovn-controller'}
  - {reads: 'kubectl ko sbctl show'}
  seen: 'constraint violation: Transaction causes multiple rows in "Port_Group" table to have identical values (node_worker1) for index on column "name".'
  source: https://github.com/kubeovn/kube-ovn/issues/7497
- id: kube-ovn-wrong-cluster-expected
  says: 'wrong cluster {theirs} (expected {ours})'
  means: 'a member of ovn-central was started with an empty database and formed a cluster of its own ({theirs})'
  cure: Save /etc/origin/ovn of all control-plane nodes first. Check with cluster/status on every member which cluster has the majority and the ports of your pods.
  risky:
    loses: the file may hold the only good copy of the OVN database, so save /etc/origin/ovn of all control-plane nodes first, and never do this on the last healthy member
    advice: If one cluster has both, move the database file of each other member aside and delete its pod, so that it joins.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'first, on every control-plane node'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: 'a node of ovn-central', if: 'only on the node of the member outside the majority'}
  - {disrupts: 'kubectl -n kube-system delete pod <ovn-central pod of that node>', if: 'then'}
  - {reads: 'for pod in $(kubectl -n kube-system get pod -l app=ovn-central -o name); do echo $pod; kubectl -n kube-system exec $pod -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound; done'}
  seen: 'syntax error: Parsing raft append_request RPC failed: wrong cluster 2b98 (expected b8e6)'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/ovsdb/raft-rpc.c
