messages:
- id: rook-access-denied-does-your-client-key-mgr
  says: 'access denied: does your client key have mgr caps?'
  in: [rook-ceph-crashcollector-pruner]
  releases: 'rook >=1.12.5, rook <1.12.7'
  lasts: true
  means: this Rook version gives client.crash too few caps for the job that deletes old crash reports
  cure: Upgrade Rook to 1.12.7 or later, which restores the caps. Storage is not affected; only old crash reports stay. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.12.7', if: 'on Rook 1.12, without Helm'}
  seen: 'Error EACCES: access denied: does your client key have mgr caps? See http://docs.ceph.com/en/latest/mgr/administrator/#client-authentication'
  source: https://github.com/rook/rook/commit/a421143dd
- id: rook-cannot-resource-servicemonitors-api-group-monitoring
  says: 'cannot {verb} resource "servicemonitors" in API group "monitoring.coreos.com"'
  lasts: true
  means: monitoring is on in the CephCluster, but the operator was installed without permission to manage ServiceMonitors
  cure: 'Helm: set monitoring.enabled to true in the values of the chart rook-ceph, the one of the operator, and upgrade it. Manifests: apply deploy/examples/monitoring/rbac.yaml of the running Rook version. Or set spec.monitoring.enabled of the CephCluster to false. The operator then continues automatically. Keep the chart version and all other values.'
  run:
  - {disrupts: 'helm upgrade rook-ceph rook-release/rook-ceph -n {operator_ns} --version {rook} --reuse-values --set monitoring.enabled=true', if: 'with Helm', hazard: loosen-security}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/monitoring/rbac.yaml', if: 'without Helm, if operator and cluster lie in the namespace rook-ceph', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''', if: 'instead, without monitoring'}
  seen: 'failed to enable service monitor: failed to retrieve servicemonitor. servicemonitors.monitoring.coreos.com "rook-ceph-mgr" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get resource "servicemonitors" in API group "monitoring.coreos.com" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/issues/9398
- id: rook-did-not-free-ports-requested-exporter-uses-network
  says: 'didn''t have free ports for the requested pod ports'
  if: ['Object metadata.labels.app = rook-ceph-exporter']
  lasts: true
  means: the exporter uses the host network, and another program of this node already has its port, by default 9926
  cure: 'Set spec.monitoring.exporter.port of the CephCluster to a free port (Rook 1.19.3 or later), or spec.monitoring.exporter.hostNetwork to false. Only metrics are missing until then.'
  look: ['CephCluster spec.monitoring.exporter']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"exporter":{"port":<port>}}}}''', if: 'from Rook 1.19.3 on, with a free port'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"exporter":{"hostNetwork":false}}}}''', if: 'instead'}
  seen: '0/3 nodes are available: 1 node(s) didn''t have free ports for the requested pod ports'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-did-not-match-pod-node-affinity-selector
  says: 'didn''t match Pod''s node affinity/selector'
  in: [rook-ceph-exporter]
  releases: 'rook <1.18.10'
  lasts: true
  means: the node of this pod was deleted while the operator was not running, and this Rook version then leaves the pod behind
  cure: Nothing is missing in storage. Check whether the node in the nodeSelector of its Deployment is gone for good, and delete that Deployment. Rook 1.18.10 and 1.19.3 do so automatically.
  look: ['Object spec.nodeSelector']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete {workload}', if: 'if that node is gone for good'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/commit/0b8ed6574
- id: rook-did-not-match-pod-node-affinity-selector-in-exporter
  says: 'didn''t match Pod''s node affinity/selector'
  in: [rook-ceph-exporter]
  releases: 'rook >=1.19.0, rook <1.19.3'
  lasts: true
  means: the node of this pod was deleted while the operator was not running, and this Rook version then leaves the pod behind
  cure: Nothing is missing in storage. Check whether the node in the nodeSelector of its Deployment is gone for good, and delete that Deployment. Rook 1.18.10 and 1.19.3 do so automatically.
  look: ['Object spec.nodeSelector']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete {workload}', if: 'if that node is gone for good'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/commit/0b8ed6574
- id: rook-enable-service-monitor-prometheus-may-need-installed
  says: 'failed to enable service monitor, prometheus may need to be installed'
  means: spec.monitoring.enabled is true, but the Prometheus operator with its CRD ServiceMonitor is not installed
  cure: Install the Prometheus operator and restart the Rook operator, or set spec.monitoring.enabled of the CephCluster to false. Storage itself is not affected by this.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the Prometheus operator is installed'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''', if: 'instead'}
  seen: 'failed to enable service monitor, prometheus may need to be installed. failed to retrieve servicemonitor'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/mgr.go
- id: rook-label-key-kubernetes-hostname-does-not-exist
  says: 'label key "kubernetes.io/hostname" does not exist on node "{name}"'
  lasts: true
  means: 'the node {name} lacks the label kubernetes.io/hostname, by which Rook places its daemons'
  cure: 'Give the node the label with the name that it had before; ceph osd tree shows it if OSDs are there. Another name would move the OSDs in the CRUSH map.'
  run:
  - {changes: 'kubectl label node {name} kubernetes.io/hostname=<host name>', if: 'with the name that it had before'}
  seen: 'ceph exporter reconcile failed on op "unchanged": label key "kubernetes.io/hostname" does not exist on node "worker-3"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/nodedaemon/exporter.go
- id: rook-mountvolume-setup-failed-volume-ceph-conf-dir
  says: 'MountVolume.SetUp failed for volume "ceph-conf-dir"'
  in: [rook-ceph-exporter]
  releases: 'rook >=1.11.0, rook <1.11.2'
  lasts: true
  means: this Rook version mounts a directory of the node into the exporter that exists only where a daemon has kept its data in dataDirHostPath
  cure: Create the directory {ns} below dataDirHostPath (/var/lib/rook/{ns}) on {node}; the exporter then starts. Rook 1.11.2 and later do not need it. Only metrics are missing meanwhile.
  run:
  - {changes: 'mkdir -p /var/lib/rook/{ns}', on: '{node}'}
  seen: 'MountVolume.SetUp failed for volume "ceph-conf-dir" : hostPath type check failed: /var/lib/rook/rook-ceph is not a directory'
  source: https://github.com/rook/rook/commit/1a000673a
- id: rook-no-matches-kind-servicemonitor-version-cephcluster-without-prometheus
  says:
  - 'no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  - 'the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)'
  if: ['CephCluster spec.monitoring.enabled = true']
  releases: 'rook <1.17.3'
  lasts: true
  means: monitoring is on in the CephCluster without the Prometheus operator being installed, and these Rook versions create no OSD until that is resolved
  cure: 'Set spec.monitoring.enabled of the CephCluster to false; set it to true again once the Prometheus operator is installed.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}'''}
  fix: ['CephCluster spec.monitoring.enabled = false']
  seen:
  - 'failed to enable service monitor: service monitor could not be enabled: failed to retrieve servicemonitor. no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  - 'failed to enable service monitor: service monitor could not be enabled: the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)'
  source:
  - 'https://github.com/rook/rook/commit/3e3a76976'
  - 'https://github.com/sapcc/helm-charts/pull/12651'
- id: rook-no-matches-kind-servicemonitor-version-monitoring
  says: 'no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  means: spec.monitoring.enabled is true, but the Prometheus operator with its CRD ServiceMonitor is not installed
  cure: Install the Prometheus operator, or set spec.monitoring.enabled of the CephCluster to false (chart rook-ceph-cluster, monitoring.enabled). Before Rook 1.17.3 no OSD is created until this is fixed. Restart the operator afterwards.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''', if: 'if the Prometheus operator is not to be installed'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after either'}
  seen: 'failed to enable service monitor: service monitor could not be enabled: failed to retrieve servicemonitor. no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  source: https://github.com/rook/rook/commit/3e3a76976
- id: rook-oomkilled-in-exporter
  says: 'OOMKilled'
  in: [rook-ceph-exporter, rook-ceph-crashcollector]
  weak: true
  lasts: true
  means: this monitoring helper needs more memory than its limit allows; storage is not affected by it
  cure: 'Raise the limits.memory of exporter or crashcollector in spec.resources of the CephCluster to 128Mi or more.'
  look: ['CephCluster spec.resources.exporter', 'CephCluster spec.resources.crashcollector']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"exporter":{"limits":{"memory":"128Mi"}}}}}''', if: 'for the exporter, if its limit is lower'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"crashcollector":{"limits":{"memory":"128Mi"}}}}}''', if: 'for the crash collector, if its limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-skip-mon-health-check-floating
  says: 'skip mon health check since floating mon'
  weak: true
  means: 'spec.mon.floatingMon of the CephCluster is set, and then Rook replaces no monitor that fails'
  cure: 'Bring the node of a lost monitor back yourself, as Rook will not start another one. Two of the three monitors must run.'
  look: ['Pods {ns} mon_cluster={ns}']
  seen: 'I | ceph-cluster-controller: skip mon health check since floating mon "mon" is configured'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/monitoring.go
- id: rook-untolerated-taint
  says: 'had untolerated taint'
  in: [rook-ceph-crashcollector-pruner]
  releases: 'rook <1.16.2'
  means: this Rook version does not give the tolerations of spec.placement.all to the job that prunes old crash reports; storage does not need it
  cure: Upgrade Rook to 1.16.2 or later. Until then set spec.crashCollector.daysToRetain of the CephCluster to 0, so that the job is not started. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.2', if: 'on Rook 1.16, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"crashCollector":{"daysToRetain":0}}}''', if: 'until the upgrade'}
  seen: '0/5 nodes are available: 5 node(s) had untolerated taint {node-role.kubernetes.io/storage: }.'
  source: https://github.com/rook/rook/pull/15258
