apiVersion: rookdoctor.dev/v1
kind: Diagnosis
generatedAt: "2027-01-03T02:07:42.668580128Z"
observedAt: "2025-09-03T20:08:12Z"
tool:
  version: "0.1.0"
exitCode: 1
failOn: warning
context: null
cluster:
  context: null
  namespace: rook-ceph
  name: rook-ceph
  operatorNamespace: rook-ceph
  fsid: 31974462-3169-4d93-955d-e853e72395f7
  external: false
  rookVersion: v1.18.4
  cephVersion: "19.2.3"
  kubernetesVersion: v1.33.3
  source: bundle
vitals:
  from: ceph
  at: "2025-09-03T20:08:12Z"
  silent: false
  health: HEALTH_WARN
  mons:
    count: 2
    of: 3
  osds:
    count: 6
    of: 6
  maintenance: false
  usedPercent: 34
  uncleanPgsPercent: 0
recording: null
verdict: warning
degraded:
  states:
  - code: MON002
    summary: mon.c is out of quorum
  inProgress: the drain of agate-3
  since: "2025-09-03T18:03:52Z"
  waitsFor:
  - agate-3 uncordoned
  - all mons in quorum
rootCauses:
- NODE011/Node/agate-3
findings:
- id: NODE011/Node/agate-3
  code: NODE011
  name: drain-blocked
  area: NODE
  page: kubectl rookdoctor explain NODE011
  severity: warning
  activity: current
  since: "2025-09-03T18:03:52Z"
  sinceIsLowerBound: false
  summary: node agate-3 is cordoned, and there is no other node for mon.c
  confidence: high
  reason:
    id: drain-blocked
    source: kubectl rookdoctor explain NODE011
  alternatives: []
  ruledOut: []
  recentChanges: []
  objects:
  - apiVersion: v1
    kind: Node
    namespace: null
    name: agate-3
  at:
  - node:agate-3
  evidence:
  - from: Node agate-3
    field: spec.unschedulable
    at: "2025-09-03T18:03:52Z"
    excerpt: "true"
  - from: Node agate-3
    field: metadata.managedFields
    at: "2025-09-03T18:03:52Z"
    excerpt: set by kubectl-cordon
  - from: Pod rook-ceph/rook-ceph-mon-c-n7dqvjxhd-j6xk8
    field: status.conditions[PodScheduled]
    at: "2025-09-03T20:01:17Z"
    excerpt: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules. preemption: 0/4 nodes are available: 2 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling."
  causes: []
  consequences:
  - MON006/Deployment/rook-ceph/rook-ceph-mon-c
  unexplained: false
  notRuledOut: []
  remedy:
    summary: ask whoever cordoned agate-3; if no maintenance is in progress, uncordon it
    commands:
    - kubectl uncordon agate-3
    steps:
    - command: kubectl uncordon agate-3
      effect: changes
      runsOn: workstation
      host: null
      precondition: null
      note: null
    fix: guided
    canApply: true
  suppressed: null
  expiredSuppression: null
- id: MON002/Deployment/rook-ceph/rook-ceph-mon-c
  code: MON002
  name: mon-out-of-quorum
  area: MON
  page: kubectl rookdoctor explain MON002
  severity: warning
  activity: current
  since: null
  sinceIsLowerBound: false
  summary: "mon.c is out of quorum; 2 of 3 are in (mon.a, mon.b): losing one more takes the cluster down"
  confidence: high
  reason:
    id: drain-blocked
    source: kubectl rookdoctor explain MON002
  alternatives: []
  ruledOut: []
  recentChanges: []
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    namespace: rook-ceph
    name: rook-ceph-mon-c
  at:
  - daemon:mon.c
  evidence:
  - from: ceph health detail
    field: null
    at: null
    excerpt: "MON_DOWN: mon.c (rank 2) addr [v2:10.96.28.150:3300/0,v1:10.96.28.150:6789/0] is down (out of quorum)"
  - from: Pod rook-ceph/rook-ceph-mon-c-n7dqvjxhd-j6xk8
    field: on no node
    at: null
    excerpt: Pending 0/2
  - from: log of rook-ceph/rook-ceph-operator-tcqhqhtm4x-56pg9/rook-ceph-operator
    field: null
    at: "2025-09-03T20:07:42.676677895Z"
    excerpt: "2025-09-03 20:07:42.676677 W | op-mon: mon \"c\" not found in quorum, waiting for timeout (240 seconds left) before failover"
  causes:
  - finding: MON006/Deployment/rook-ceph/rook-ceph-mon-c
    because: "it needs a running monitor: daemon mon.c"
  consequences: []
  unexplained: false
  notRuledOut: []
  remedy:
    summary: "bring the mon.c pod (or its node) back: it rejoins automatically. After its timeout Rook creates a new monitor instead, which needs a free node; do not delete any monitor manually"
    commands: []
    steps: []
    fix: advice
    canApply: false
  suppressed: null
  expiredSuppression: null
- id: MON006/Deployment/rook-ceph/rook-ceph-mon-c
  code: MON006
  name: mon-unschedulable
  area: MON
  page: kubectl rookdoctor explain MON006
  severity: warning
  activity: current
  since: "2025-09-03T20:01:17Z"
  sinceIsLowerBound: false
  summary: "mon.c cannot be scheduled: agate-3 is cordoned and other nodes have a monitor"
  confidence: high
  reason:
    id: drain-blocked
    source: kubectl rookdoctor explain MON006
  alternatives: []
  ruledOut: []
  recentChanges: []
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    namespace: rook-ceph
    name: rook-ceph-mon-c
  at:
  - node:agate-3
  - daemon:mon.c
  evidence:
  - from: Deployment rook-ceph/rook-ceph-mon-c
    field: pod status.conditions[PodScheduled]
    at: null
    excerpt: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 1 node(s) were unschedulable, 2 node(s) didn't match pod anti-affinity rules. preemption: 0/4 nodes are available: 2 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling."
  - from: Pod rook-ceph/rook-ceph-mon-c-n7dqvjxhd-j6xk8
    field: on no node
    at: null
    excerpt: Pending 0/2
  causes:
  - finding: NODE011/Node/agate-3
    because: "it needs a schedulable node: node agate-3"
  consequences:
  - MON002/Deployment/rook-ceph/rook-ceph-mon-c
  unexplained: false
  notRuledOut: []
  remedy:
    summary: "ask whoever cordoned agate-3 whether maintenance is in progress; if not, uncordon it: the scheduler places the monitor within seconds (do not delete the monitor and do not set allowMultiplePerNode)"
    commands:
    - kubectl uncordon agate-3
    steps:
    - command: kubectl uncordon agate-3
      effect: changes
      runsOn: workstation
      host: null
      precondition: null
      note: null
    fix: guided
    canApply: true
  suppressed: null
  expiredSuppression: null
checks:
- code: ACC001
  name: api-unreachable
  status: passed
  reason: null
  blind: []
- code: ACC002
  name: permission-missing
  status: passed
  reason: null
  blind: []
- code: ACC003
  name: rook-not-installed
  status: passed
  reason: null
  blind: []
- code: ACC004
  name: cephcluster-missing
  status: passed
  reason: null
  blind: []
- code: ACC005
  name: ceph-command-unavailable
  status: passed
  reason: null
  blind: []
- code: ACC006
  name: webhook-dead
  status: passed
  reason: null
  blind: []
- code: NODE001
  name: node-not-ready
  status: passed
  reason: null
  blind: []
- code: NODE002
  name: node-pressure
  status: passed
  reason: null
  blind: []
- code: NODE003
  name: node-rebooted
  status: passed
  reason: null
  blind: []
- code: NODE004
  name: node-clock-skew
  status: passed
  reason: null
  blind: []
- code: NODE005
  name: kernel-too-old
  status: passed
  reason: null
  blind: []
- code: NODE006
  name: cluster-dns-failing
  status: passed
  reason: null
  blind: []
- code: NODE007
  name: cni-not-ready
  status: passed
  reason: null
  blind: []
- code: NODE008
  name: daemon-unschedulable
  status: passed
  reason: null
  blind: []
- code: NODE009
  name: memory-limit-too-small
  status: passed
  reason: null
  blind: []
- code: NODE010
  name: image-pull-failing
  status: passed
  reason: null
  blind: []
- code: NODE011
  name: drain-blocked
  status: found
  reason: null
  blind: []
- code: NODE012
  name: host-limits
  status: passed
  reason: null
  blind: []
- code: NODE013
  name: pods-not-created
  status: passed
  reason: null
  blind: []
- code: NODE014
  name: service-proxy-down
  status: passed
  reason: null
  blind: []
- code: NODE015
  name: needed-object-missing
  status: passed
  reason: null
  blind: []
- code: NODE016
  name: restarts-repeatedly
  status: passed
  reason: null
  blind: []
- code: NODE017
  name: pod-failing
  status: passed
  reason: null
  blind: []
- code: NODE018
  name: daemon-volume-failing
  status: passed
  reason: null
  blind: []
- code: NODE019
  name: pasted-error
  status: not-applicable
  reason: no error message was pasted
  blind: []
- code: NODE020
  name: daemon-unresponsive
  status: passed
  reason: null
  blind: []
- code: NET001
  name: multus-missing
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET002
  name: multus-init-crash
  status: not-applicable
  reason: there are no Multus pods
  blind: []
- code: NET003
  name: multus-daemon-down
  status: not-applicable
  reason: there are no Multus pods
  blind: []
- code: NET004
  name: multus-unauthorized
  status: not-applicable
  reason: there are no Multus pods
  blind: []
- code: NET005
  name: nad-missing
  status: not-applicable
  reason: network-attachment-definitions.k8s.cni.cncf.io is not installed
  blind: []
- code: NET006
  name: nad-invalid
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET007
  name: nad-default-route
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET008
  name: nad-gateway
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET009
  name: nad-range-exhausted
  status: passed
  reason: null
  blind: []
- code: NET010
  name: nad-overlaps-cluster-network
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET011
  name: nad-networks-overlap
  status: not-applicable
  reason: the cluster does not use two NADs for its public and cluster networks
  blind: []
- code: NET012
  name: nad-host-local-shared
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET013
  name: nad-master-missing
  status: passed
  reason: null
  blind: []
- code: NET014
  name: cni-plugin-missing
  status: passed
  reason: null
  blind: []
- code: NET015
  name: address-leak
  status: not-applicable
  reason: whereabouts assigns no addresses on the cluster's storage networks
  blind: []
- code: NET016
  name: attachment-missing
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET017
  name: address-range-mismatch
  status: not-applicable
  reason: the daemons are on the pod network, whose ranges Rook does not set
  blind: []
- code: NET018
  name: host-off-public-network
  status: not-applicable
  reason: the public network is not a NetworkAttachmentDefinition
  blind: []
- code: NET019
  name: holder-pods-left
  status: passed
  reason: null
  blind: []
- code: NET020
  name: network-policy-blocks
  status: passed
  reason: null
  blind: []
- code: NET021
  name: mtu-mismatch
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET022
  name: cni-start-order
  status: not-applicable
  reason: there is no Multus DaemonSet
  blind: []
- code: NET023
  name: sandbox-failing
  status: passed
  reason: null
  blind: []
- code: NET024
  name: address-given-twice
  status: not-applicable
  reason: the cluster's network provider is not Multus
  blind: []
- code: NET025
  name: pod-address-wrong
  status: passed
  reason: null
  blind: []
- code: NET026
  name: node-cut-off
  status: passed
  reason: null
  blind: []
- code: NET027
  name: network-path-broken
  status: passed
  reason: null
  blind: []
- code: OVN001
  name: ovn-central-down
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN002
  name: ovs-ovn-unhealthy
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN003
  name: kube-ovn-cni-unhealthy
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN004
  name: kube-ovn-controller-unhealthy
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN005
  name: pinger-failing
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN006
  name: vpc-nat-gateway-failing
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN007
  name: stale-after-reboot
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN008
  name: subnet-exhausted
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN009
  name: subnet-conflict
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN010
  name: not-hardened
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN011
  name: ovn-database-broken
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN012
  name: provider-network-not-ready
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN013
  name: stale-chassis
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN014
  name: ovs-ovn-outdated
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OVN015
  name: attachment-without-subnet
  status: not-applicable
  reason: subnets.kubeovn.io is not installed
  blind: []
- code: OPR001
  name: operator-down
  status: passed
  reason: null
  blind: []
- code: OPR002
  name: operator-crashing
  status: passed
  reason: null
  blind: []
- code: OPR003
  name: operator-cannot-reach-mons
  status: passed
  reason: null
  blind: []
- code: OPR004
  name: reconcile-failing
  status: passed
  reason: null
  blind: []
- code: OPR005
  name: reconcile-stalled
  status: passed
  reason: null
  blind: []
- code: OPR006
  name: do-not-reconcile-left
  status: passed
  reason: null
  blind: []
- code: OPR007
  name: operator-config-ignored
  status: passed
  reason: null
  blind: []
- code: OPR008
  name: deletion-blocked
  status: passed
  reason: null
  blind: []
- code: OPR009
  name: version-unsupported
  status: passed
  reason: null
  blind: []
- code: OPR010
  name: detect-version-failing
  status: passed
  reason: null
  blind: []
- code: OPR011
  name: namespace-not-watched
  status: passed
  reason: null
  blind: []
- code: OPR012
  name: operator-rights-or-crds-stale
  status: passed
  reason: null
  blind: []
- code: OPR013
  name: two-operators
  status: passed
  reason: null
  blind: []
- code: OPR014
  name: errors-repeated
  status: passed
  reason: null
  blind: []
- code: OPR015
  name: guard-stopped
  status: passed
  reason: null
  blind: []
- code: OPR016
  name: resource-forgotten
  status: passed
  reason: null
  blind: []
- code: OPR017
  name: reference-dangling
  status: passed
  reason: null
  blind: []
- code: OPR018
  name: ceph-option-unknown
  status: passed
  reason: null
  blind: []
- code: MON001
  name: quorum-lost
  status: passed
  reason: null
  blind: []
- code: MON002
  name: mon-out-of-quorum
  status: found
  reason: null
  blind: []
- code: MON003
  name: mons-start-slowly
  status: passed
  reason: null
  blind: []
- code: MON004
  name: mon-not-running
  status: passed
  reason: null
  blind: []
- code: MON005
  name: mon-stale-store
  status: passed
  reason: null
  blind: []
- code: MON006
  name: mon-unschedulable
  status: found
  reason: null
  blind: []
- code: MON007
  name: mon-endpoints-mismatch
  status: passed
  reason: null
  blind: []
- code: MON008
  name: mon-count-unsafe
  status: passed
  reason: null
  blind: []
- code: MON009
  name: mon-disk-low
  status: passed
  reason: null
  blind: []
- code: MON010
  name: mon-network-changed
  status: passed
  reason: null
  blind: []
- code: MON011
  name: mon-bind-address
  status: passed
  reason: null
  blind: []
- code: MON012
  name: all-mons-down
  status: passed
  reason: null
  blind: []
- code: MON013
  name: mon-failover-off
  status: passed
  reason: null
  blind: []
- code: MON014
  name: mon-netsplit
  status: passed
  reason: null
  blind: []
- code: OSD001
  name: osds-not-deployed
  status: passed
  reason: null
  blind: []
- code: OSD002
  name: osd-prepare-failed
  status: passed
  reason: null
  blind: []
- code: OSD003
  name: device-skipped
  status: passed
  reason: null
  blind: []
- code: OSD004
  name: storage-selection-empty
  status: passed
  reason: null
  blind: []
- code: OSD005
  name: osd-missing
  status: passed
  reason: null
  blind: []
- code: OSD006
  name: osd-crashing
  status: passed
  reason: null
  blind: []
- code: OSD007
  name: osd-down
  status: passed
  reason: null
  blind: []
- code: OSD008
  name: osd-capacity
  status: passed
  reason: null
  blind: []
- code: OSD009
  name: osd-slow-heartbeat
  status: passed
  reason: null
  blind: []
- code: OSD010
  name: osd-slow-ops
  status: passed
  reason: null
  blind: []
- code: OSD011
  name: osd-flags-left
  status: passed
  reason: null
  blind: []
- code: OSD012
  name: osd-pvc-pending
  status: not-applicable
  reason: the CephCluster has no device sets
  blind: []
- code: OSD013
  name: osd-phantom
  status: passed
  reason: null
  blind: []
- code: OSD014
  name: osd-restarted-needlessly
  status: passed
  reason: null
  blind: []
- code: OSD016
  name: encryption-key-unavailable
  status: passed
  reason: null
  blind: []
- code: OSD017
  name: osd-unheard
  status: passed
  reason: null
  blind: []
- code: OSD018
  name: osd-without-data
  status: passed
  reason: null
  blind: []
- code: OSD019
  name: osd-not-enlarged
  status: passed
  reason: null
  blind: []
- code: CEPH001
  name: health-code
  status: passed
  reason: null
  blind: []
- code: CEPH002
  name: pool-application-missing
  status: passed
  reason: null
  blind: []
- code: CEPH003
  name: pgs-unavailable
  status: passed
  reason: null
  blind: []
- code: CEPH004
  name: pgs-degraded
  status: passed
  reason: null
  blind: []
- code: CEPH005
  name: pgs-damaged
  status: passed
  reason: null
  blind: []
- code: CEPH006
  name: pool-unplaceable
  status: passed
  reason: null
  blind: []
- code: CEPH007
  name: pool-full
  status: passed
  reason: null
  blind: []
- code: CEPH008
  name: pg-count
  status: passed
  reason: null
  blind: []
- code: CEPH009
  name: mgr-down
  status: passed
  reason: null
  blind: []
- code: CEPH010
  name: mgr-module-error
  status: passed
  reason: null
  blind: []
- code: CEPH011
  name: mds-down
  status: passed
  reason: null
  blind: []
- code: CEPH012
  name: rgw-down
  status: not-applicable
  reason: Rook runs no object store gateway
  blind: []
- code: CEPH013
  name: recent-crash
  status: passed
  reason: null
  blind: []
- code: CEPH014
  name: insecure-auth
  status: passed
  reason: null
  blind: []
- code: CEPH015
  name: warning-muted
  status: passed
  reason: null
  blind: []
- code: CEPH016
  name: mirroring-unhealthy
  status: not-applicable
  reason: nothing is mirrored
  blind: []
- code: CEPH017
  name: gateway-down
  status: passed
  reason: null
  blind: []
- code: CEPH018
  name: bucket-claim-pending
  status: passed
  reason: null
  blind: []
- code: CEPH019
  name: rgw-certificate-invalid
  status: not-applicable
  reason: no object store uses TLS
  blind: []
- code: CEPH020
  name: bucket-claimed-twice
  status: passed
  reason: null
  blind: []
- code: CEPH021
  name: dashboard-unreachable
  status: passed
  reason: null
  blind: []
- code: CEPH022
  name: bucket-quota-reached
  status: not-applicable
  reason: no OBC has a quota that can be compared
  blind: []
- code: CEPH023
  name: endpoint-unreachable
  status: not-applicable
  reason: no S3 endpoint was tried
  blind: []
- code: CEPH024
  name: object-user-denied
  status: not-applicable
  reason: no S3 user was inspected
  blind: []
- code: CEPH025
  name: latent-risk
  status: passed
  reason: null
  blind: []
- code: CSI001
  name: driver-missing
  status: passed
  reason: null
  blind: []
- code: CSI002
  name: controller-unhealthy
  status: passed
  reason: null
  blind: []
- code: CSI003
  name: node-plugin-unhealthy
  status: passed
  reason: null
  blind: []
- code: CSI004
  name: csi-addons-port-conflict
  status: passed
  reason: null
  blind: []
- code: CSI005
  name: host-port-conflict
  status: passed
  reason: null
  blind: []
- code: CSI006
  name: driver-not-registered
  status: passed
  reason: null
  blind: []
- code: CSI007
  name: driver-name-mismatch
  status: passed
  reason: null
  blind: []
- code: CSI008
  name: secret-reference-broken
  status: passed
  reason: null
  blind: []
- code: CSI009
  name: cluster-config-stale
  status: passed
  reason: null
  blind: []
- code: CSI010
  name: provisioning-failing
  status: passed
  reason: null
  blind: []
- code: CSI011
  name: mount-failing
  status: passed
  reason: null
  blind: []
- code: CSI012
  name: volume-stuck-attached
  status: passed
  reason: null
  blind: []
- code: CSI013
  name: client-fenced
  status: passed
  reason: null
  blind: []
- code: CSI014
  name: csi-addons-node-failed
  status: not-applicable
  reason: csiaddonsnodes.csiaddons.openshift.io is not installed
  blind: []
- code: CSI015
  name: sidecar-mismatch
  status: passed
  reason: null
  blind: []
- code: CSI016
  name: backend-missing
  status: passed
  reason: null
  blind: []
- code: CSI017
  name: snapshot-support-missing
  status: passed
  reason: null
  blind: []
- code: CSI018
  name: two-layouts
  status: passed
  reason: null
  blind: []
- code: CSI019
  name: csi-operator-down
  status: passed
  reason: null
  blind: []
- code: CSI020
  name: volume-operation-failing
  status: passed
  reason: null
  blind: []
- code: CSI021
  name: volume-files-slow
  status: passed
  reason: null
  blind: []
- code: CSI022
  name: plugin-off-host-network
  status: passed
  reason: null
  blind: []
- code: CSI023
  name: snapshot-failing
  status: passed
  reason: null
  blind: []
- code: CSI024
  name: volume-unusable
  status: passed
  reason: null
  blind: []
- code: CSI025
  name: client-refused
  status: passed
  reason: null
  blind: []
- code: CSI026
  name: provisioner-caps-missing
  status: passed
  reason: null
  blind: []
- code: CSI027
  name: mount-hangs
  status: not-applicable
  reason: no volume is mounted, or a node's mounts cannot be inspected
  blind: []
- code: CSI028
  name: operation-pending
  status: passed
  reason: null
  blind: []
- code: IMG001
  name: ceph-versions-mixed
  status: passed
  reason: null
  blind: []
- code: IMG002
  name: rook-versions-mixed
  status: passed
  reason: null
  blind: []
- code: IMG003
  name: image-overridden
  status: passed
  reason: null
  blind: []
- code: IMG004
  name: upgrade-blocked
  status: passed
  reason: null
  blind: []
- code: IMG005
  name: known-bad-version
  status: passed
  reason: null
  blind: []
- code: IMG006
  name: toolbox-stale
  status: passed
  reason: null
  blind: []
- code: IMG007
  name: moving-tag
  status: passed
  reason: null
  blind: []
- code: IMG008
  name: chart-not-applied
  status: passed
  reason: null
  blind: []
- code: IMG009
  name: release-fault
  status: passed
  reason: null
  blind: []
- code: IMG010
  name: ceph-downgraded
  status: passed
  reason: null
  blind: []
- code: EXT001
  name: external-not-connected
  status: not-applicable
  reason: the cluster is not external
  blind: []
- code: EXT002
  name: external-unreachable
  status: not-applicable
  reason: the cluster is not external
  blind: []
- code: EXT003
  name: external-credentials-wrong
  status: not-applicable
  reason: the cluster is not external
  blind: []
- code: EXT004
  name: external-endpoints-stale
  status: not-applicable
  reason: the cluster is not external
  blind: []
- code: EXT005
  name: provider-needs
  status: not-applicable
  reason: the cluster is not external
  blind: []
- code: EXT006
  name: corosync
  status: not-applicable
  reason: no output of corosync was pasted
  blind: []
unknowns: []
suppressions:
  unused: []
  unread: []
overviews: []
timeline: null
stats:
  durationMs: 155
  requests: 119
  retries: 0
  bytes: 571357
  rounds: 6
  execRung: null
