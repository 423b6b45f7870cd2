about: the cluster enforces PodSecurityPolicies, and the service account of the monitors may use none that fits; no monitor was ever made
base: healthy-classic-podnet
happens:
- event: {about: ReplicaSet/rook-ceph/rook-ceph-mon-a-canary-7c9f8d6b5, reason: FailedCreate, since: 31m 31s, last: 2m 31s, count: 17, from: controller,
    message: "Error creating: pods \"rook-ceph-mon-a-canary-7c9f8d6b5-\" is forbidden: PodSecurityPolicy: unable to admit pod: []"}
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      metadata: {creationTimestamp: "2024-07-09T07:20:00Z"}
      status: {phase: Progressing, state: Creating, message: Configuring Ceph Mons, ceph: null, conditions: [{type: Progressing, status: "True", reason: ClusterProgressing, message: Configuring Ceph Mons, lastTransitionTime: "2024-07-09T07:21:00Z"}]}
delete:
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-crashcollector-birch-w1}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-crashcollector-birch-w2}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-crashcollector-birch-w3}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-exporter-birch-w1}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-exporter-birch-w2}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-exporter-birch-w3}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mds-shared-a}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mds-shared-b}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mgr-a}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mgr-b}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mon-a}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mon-b}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-mon-c}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-0}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-1}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-2}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-3}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-4}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-osd-5}
  - {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-rgw-objects-a}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-crashcollector-birch-w1-cxtp2c2tx-xmm26}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-crashcollector-birch-w2-l626tsnwph-qq2gm}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-crashcollector-birch-w3-bvtfjv86vp-4d68c}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-exporter-birch-w1-zh6wz7z9x6-l2rv9}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-exporter-birch-w2-wr7ltjfwhp-75tdq}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-exporter-birch-w3-vlq964nhtb-5v2t8}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mds-shared-a-dsfq6qpmk8-7hq6c}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mds-shared-b-5lbblcxqqz-6lv9g}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-a-bkkbjsh6kd-tjxl2}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-b-6pl6dvcqrx-xwmc5}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-a-wt489lnbzf-ql2g7}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-b-qq6px74qmw-4kdnj}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-c-jxwfw4xbq2-f79nl}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-0-qlk7gwxt5-q5htf}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-1-wd25qnswm7-4sbff}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-2-q5chrfdz7-c54r5}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-gl4446jg5h-4g5lg}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-4-fdmw5hdgr-tq4tq}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-dx55gg29t6-ltrtg}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-prepare-birch-w1-6bp9w}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-prepare-birch-w2-jmns8}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-prepare-birch-w3-jld5x}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-crashcollector-birch-w1-cxtp2c2tx}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-crashcollector-birch-w2-l626tsnwph}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-crashcollector-birch-w3-bvtfjv86vp}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-exporter-birch-w1-zh6wz7z9x6}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-exporter-birch-w2-wr7ltjfwhp}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-exporter-birch-w3-vlq964nhtb}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-mds-shared-a-dsfq6qpmk8}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-mds-shared-b-5lbblcxqqz}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-mgr-a-bkkbjsh6kd}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-mgr-b-6pl6dvcqrx}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-mon-a-wt489lnbzf}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-mon-b-qq6px74qmw}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-mon-c-jxwfw4xbq2}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-osd-0-qlk7gwxt5}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-osd-1-wd25qnswm7}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-osd-2-q5chrfdz7}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-osd-3-gl4446jg5h}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-osd-4-fdmw5hdgr}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-osd-5-dx55gg29t6}
  - {path: namespaces/rook-ceph/apps/replicasets.yaml, name: rook-ceph-rgw-objects-a-z694sd9zxt}
  - {path: namespaces/rook-ceph/batch/jobs.yaml, name: rook-ceph-osd-prepare-birch-w1}
  - {path: namespaces/rook-ceph/batch/jobs.yaml, name: rook-ceph-osd-prepare-birch-w2}
  - {path: namespaces/rook-ceph/batch/jobs.yaml, name: rook-ceph-osd-prepare-birch-w3}
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-exporter}
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mgr}
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mgr-dashboard}
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-a}
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-b}
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-mon-c}
  - {path: namespaces/rook-ceph/core/services.yaml, name: rook-ceph-rgw-objects}
add:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    objects:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: rook-ceph-mon-a-canary, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:21:00Z", labels: {app: rook-ceph-mon, rook_cluster: rook-ceph, mon_canary: "true"}}
        spec: {replicas: 1, selector: {matchLabels: {app: rook-ceph-mon, mon: a}}, template: {metadata: {labels: {app: rook-ceph-mon, mon: a}}, spec: {containers: [{name: mon, image: "quay.io/ceph/ceph:v18.2.2"}]}}}
        status: {observedGeneration: 1, unavailableReplicas: 1, conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: 'pods "rook-ceph-mon-a-canary-7c9f8d6b5-" is forbidden: PodSecurityPolicy: unable to admit pod: []', lastTransitionTime: "2024-07-09T07:21:00Z"}]}
  - path: namespaces/rook-ceph/apps/replicasets.yaml
    objects:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: rook-ceph-mon-a-canary-7c9f8d6b5, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:21:00Z", ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: rook-ceph-mon-a-canary, uid: 0c2, controller: true}]}
        spec: {replicas: 1}
        status: {replicas: 0}
expect:
  finds:
    - {code: MON003, severity: warning, reason: kubernetes-podsecuritypolicy-unable-admit-pod, says: [has created none of the 3 monitors after 32 min]}
    - {code: NODE013, reason: kubernetes-podsecuritypolicy-unable-admit-pod}
  roots: [NODE013]
  below: {MON003: NODE013, CEPH009: MON003}
