faults:
- id: encrypted-host-osds-migrated-without-end
  releases: 'rook >=1.16.0'
  if: ['CephCluster spec.storage.migration.confirmation = yes-really-migrate-osds', 'Deployment/rook-ceph-osd-0 metadata.labels.encrypted = true', 'Deployment/rook-ceph-osd-0 no metadata.labels.ceph\.rook\.io/DeviceSet']
  is_broken: true
  explains: [CEPH004, OPR004]
  means: the operator endlessly wipes and recreates one encrypted OSD after another, as the migration is confirmed and Rook looks for their encryption only in storageClassDeviceSets, which OSDs on host disks do not have
  cure: Remove spec.storage.migration.confirmation from the CephCluster at once, and wait until all placement groups are active+clean. No version up to 1.20.6 fixes it; confirm a migration only in clusters whose OSDs all are on PersistentVolumeClaims.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"migration":{"confirmation":null}}}}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/migrate.go
- id: osds-migrated-by-old-confirmation
  releases: 'rook >=1.16.0, rook <1.16.2'
  if: ['CephCluster spec.storage.store.updateStore = yes-really-update-store', 'CephCluster no spec.storage.store.type', 'CephCluster no spec.storage.migration.confirmation']
  is_broken: true
  explains: [CEPH004, OPR004]
  means: the operator endlessly wipes and recreates one OSD after another, as updateStore is still confirmed and the store type is empty, which this version treats as a change
  cure: Remove spec.storage.store.updateStore from the CephCluster. Rook 1.16.2 and later treat an empty store type as bluestore.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"store":{"updateStore":null}}}}'''}
  source: https://github.com/rook/rook/pull/15242
- id: device-set-name-twice
  releases: 'rook >=1.13.0, rook <1.13.9'
  if: ['CephCluster spec.storage.storageClassDeviceSets.*.name twice']
  means: 'two storageClassDeviceSets have the same name, so the operator mixes up the volumes and settings of their OSDs'
  cure: 'If the set that was added last has no OSDs yet, remove it or give it a name of its own. Never rename a set that has OSDs: they belong to the old name. Rook 1.13.9 and later change no OSD as long as a name appears twice.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'only if the set that was added last has no OSDs yet'}
  source: https://github.com/rook/rook/pull/14002
- id: device-set-name-twice-1-14
  releases: 'rook >=1.14.0, rook <1.14.1'
  if: ['CephCluster spec.storage.storageClassDeviceSets.*.name twice']
  means: 'two storageClassDeviceSets have the same name, so the operator mixes up the volumes and settings of their OSDs'
  cure: 'If the set that was added last has no OSDs yet, remove it or give it a name of its own. Never rename a set that has OSDs: they belong to the old name. Rook 1.14.1 and later change no OSD as long as a name appears twice.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'only if the set that was added last has no OSDs yet'}
  source: https://github.com/rook/rook/pull/14002
- id: osd-sidecar-first
  releases: 'rook >=1.13.0, rook <1.18.10'
  if: ['Deployment/rook-ceph-osd-0 spec.template.spec.containers.0.name != osd']
  explains: [OPR004]
  means: 'the operator cannot update the OSDs, as it reads their settings from the first container of the Deployment, and something has put another one before the container osd'
  cure: Upgrade Rook to 1.18.10 or later, which looks for the container by its name. Until then exempt the namespace from the webhook that changes the Deployments, or let it add its container at the end. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.10', if: 'on Rook 1.18, without Helm'}
  source: https://github.com/rook/rook/pull/16969
- id: osd-sidecar-first-1-19
  releases: 'rook >=1.19.0, rook <1.19.1'
  if: ['Deployment/rook-ceph-osd-0 spec.template.spec.containers.0.name != osd']
  explains: [OPR004]
  means: 'the operator cannot update the OSDs, as it reads their settings from the first container of the Deployment, and something has put another one before the container osd'
  cure: Upgrade Rook to 1.19.1 or later, which looks for the container by its name. Until then exempt the namespace from the webhook that changes the Deployments, or let it add its container at the end. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.1', if: 'on Rook 1.19, without Helm'}
  source: https://github.com/rook/rook/pull/16969
- id: own-osd-budget-crashes-operator
  releases: 'rook >=1.16.6'
  if: ['PodDisruptionBudget/rook-ceph-osd spec has minAvailable']
  explains: [OPR002]
  means: the operator crashes whenever an OSD stops or starts, as a PodDisruptionBudget that you created is called rook-ceph-osd and has minAvailable, where Rook expects maxUnavailable
  cure: Set maxUnavailable to 1 in place of minAvailable, or create your PodDisruptionBudget under another name and then delete this one. No version up to 1.20.6 fixes it.
  run:
  - {changes: 'kubectl -n {ns} patch poddisruptionbudget rook-ceph-osd --type merge -p ''{"spec":{"minAvailable":null,"maxUnavailable":<number>}}''', if: 'with 1, unless every pool keeps serving with more OSDs away', hazard: lower-redundancy}
  source: https://github.com/rook/rook/issues/16251
- id: osd-without-data-blocks-drain
  releases: 'rook >=1.13.0, rook <1.13.4'
  if: ['CephCluster spec.disruptionManagement.managePodBudgets', 'Ceph pgmap.pgs_by_state.0.state_name = active+clean', 'Ceph no pgmap.pgs_by_state.1', 'PodDisruptionBudget/rook-ceph-osd spec.maxUnavailable = 1', 'PodDisruptionBudget/rook-ceph-osd status.expectedPods', 'PodDisruptionBudget/rook-ceph-osd no status.disruptionsAllowed']
  explains: [NODE011]
  means: no other OSD can be evicted and a drain hangs, as an OSD is down whose loss harms no data, and this version does not treat that as a drain
  cure: Upgrade Rook to 1.13.4 or later. Until then let the OSD that is down start again, for which its node must be uncordoned. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If its disk is dead, remove the OSD as Rook describes.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.4', if: 'on Rook 1.13, without Helm'}
  source: https://github.com/rook/rook/issues/12375
- id: dead-osd-blocks-drains
  releases: 'rook >=1.13.4, rook <1.16.6'
  if: ['CephCluster spec.disruptionManagement.managePodBudgets', 'Ceph pgmap.pgs_by_state.0.state_name = active+clean', 'Ceph no pgmap.pgs_by_state.1', 'ConfigMap/rook-ceph-pdbstatemap data.draining-failure-domain']
  explains: [NODE011]
  means: 'as long as one OSD is down, only its own failure domain can be drained, although all placement groups are active+clean'
  cure: Upgrade Rook to 1.16.6 or later, which lets one healthy OSD go in that state. Until then start the OSD again. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If its disk is dead, remove the OSD as Rook describes.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.6', if: 'on Rook 1.16, without Helm'}
  source: https://github.com/rook/rook/commit/fa77b4db20f887e048001d2834fc6ceefbcc392b
- id: pg-health-timeout-ignored
  releases: 'rook >=1.16.6'
  if: ['CephCluster spec.disruptionManagement.pgHealthCheckTimeout > 0', 'CephCluster spec.disruptionManagement.managePodBudgets', 'Ceph no health.checks.OSD_DOWN', 'ConfigMap/rook-ceph-pdbstatemap data.draining-failure-domain']
  explains: [NODE011]
  means: the next node cannot be drained until all placement groups are active+clean, as Rook no longer reads pgHealthCheckTimeout
  cure: 'Wait for the placement groups; do not force the drain. Remove spec.disruptionManagement.pgHealthCheckTimeout from the CephCluster, as it does nothing since Rook 1.16.6. If a state of placement groups is harmless to you, add it to pgHealthyRegex there. Never allow degraded, undersized, recovering or backfilling: the next drain could then stop I/O.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"disruptionManagement":{"pgHealthCheckTimeout":null}}}'''}
  source: https://github.com/rook/rook/commit/fa77b4db20f887e048001d2834fc6ceefbcc392b
- id: failover-removes-healthy-mon
  releases: 'rook >=1.15.2, rook <1.15.4'
  if: ['CephCluster no spec.external.enable', 'CephCluster no spec.healthCheck.daemonHealth.mon.disabled', 'Ceph health.checks.MON_DOWN']
  means: 'when the operator replaces the monitor that is down, it removes a healthy one as well, which can cost the quorum'
  cure: Upgrade Rook to 1.15.4 or later before that happens, ten minutes after the monitor went down. Or set spec.healthCheck.daemonHealth.mon.disabled of the CephCluster to true until the upgrade, and bring the monitor back. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"disabled":true}}}}}''', if: 'at once, unless you upgrade now (no lost monitor is replaced from then on)'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.4', if: 'on Rook 1.15, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"disabled":false}}}}}''', if: 'after the upgrade'}
  source: https://github.com/rook/rook/pull/14805
- id: mons-on-claims-not-removed
  releases: 'rook >=1.13.0, rook <1.14.3'
  if: ['CephCluster spec.mon.volumeClaimTemplate', 'CephCluster spec.mon.count = 3', 'CephCluster no spec.network.hostNetwork', 'CephCluster no spec.network.provider', 'CephCluster no spec.mon.stretchCluster', 'Ceph monmap.num_mons = 5']
  means: five monitors keep running although three are requested, as this version removes none that is on a PersistentVolumeClaim
  cure: 'Upgrade Rook to 1.14.3 or later, which removes them one by one. Until then leave them, or set spec.mon.count back to 5: five monitors do no harm. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.3', if: 'on Rook 1.14, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":5}}}''', if: 'instead, to keep five'}
  source: https://github.com/rook/rook/pull/14106
- id: mon-ipv6-address-without-brackets
  releases: 'rook >=1.14.3, rook <1.14.5'
  if: ['CephCluster spec.network.ipFamily = IPv6', 'CephCluster no spec.network.hostNetwork', 'CephCluster no spec.network.provider', 'ConfigMap/rook-ceph-mon-endpoints data.data has :3300']
  explains: [MON001, MON004, MON012]
  means: monitors crash when they start, as this version writes the port 3300 after their IPv6 address without brackets
  cure: Upgrade Rook to 1.14.5 or later. No setting of the CephCluster works around it; do not delete any monitor or its data meanwhile. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.5', if: 'on Rook 1.14, without Helm'}
  source: https://github.com/rook/rook/commit/ccafc2b7159a67c7a734f9dda2c62d143d2c0efa
- id: mon-zone-label-ignored
  releases: 'rook >=1.13.0, rook <1.14.11'
  if: ['CephCluster spec.mon.failureDomainLabel', 'CephCluster spec.mon.zones', 'CephCluster no spec.mon.stretchCluster.failureDomainLabel']
  explains: [OPR004, MON004]
  means: the operator cannot create a monitor in its zone, as it ignores spec.mon.failureDomainLabel and looks for nodes with an empty label
  cure: 'Upgrade Rook to 1.14.11 or later. Until then, if the label is topology.kubernetes.io/zone, remove spec.mon.failureDomainLabel from the CephCluster: it is the default. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.11', if: 'on Rook 1.14, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"failureDomainLabel":null}}}''', if: 'until then, if the label is topology.kubernetes.io/zone'}
  source: https://github.com/rook/rook/pull/14636
- id: mon-zone-label-ignored-1-15
  releases: 'rook >=1.15.0, rook <1.15.1'
  if: ['CephCluster spec.mon.failureDomainLabel', 'CephCluster spec.mon.zones', 'CephCluster no spec.mon.stretchCluster.failureDomainLabel']
  explains: [OPR004, MON004]
  means: the operator cannot create a monitor in its zone, as it ignores spec.mon.failureDomainLabel and looks for nodes with an empty label
  cure: 'Upgrade Rook to 1.15.1 or later. Until then, if the label is topology.kubernetes.io/zone, remove spec.mon.failureDomainLabel from the CephCluster: it is the default. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.1', if: 'on Rook 1.15, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"failureDomainLabel":null}}}''', if: 'until then, if the label is topology.kubernetes.io/zone'}
  source: https://github.com/rook/rook/pull/14636
- id: floating-mon-service-empty
  releases: 'rook >=1.20.0, rook <1.20.4'
  if: ['CephCluster spec.mon.floatingMon.name = c', 'Service/rook-ceph-mon-c spec.selector.app = rook-ceph-mon']
  explains: [MON002]
  means: nothing can reach the floating monitor c, as its Service looks for pods with the label app=rook-ceph-mon, and its pod has another one
  cure: Upgrade Rook to 1.20.4 or later, which corrects the Service. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.4', if: 'on Rook 1.20, without Helm'}
  source: https://github.com/rook/rook/pull/18097
- id: exporter-service-deleted
  releases: 'rook >=1.13.0, rook <1.13.4, ceph >=18.0.0'
  if: ['CephCluster spec.monitoring.enabled', 'CephCluster no spec.monitoring.metricsDisabled', 'CephCluster no spec.external.enable', 'Service/rook-ceph-exporter no metadata.name']
  is_broken: true
  means: 'Prometheus gets no performance counters of the daemons, as the operator deletes the Service rook-ceph-exporter whenever it looks at a node without Ceph pods'
  cure: 'Upgrade Rook to 1.13.4 or later. Until then create a Service and a ServiceMonitor with other names for the pods with the label app=rook-ceph-exporter: the operator leaves those alone. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.4', if: 'on Rook 1.13, without Helm'}
  source: https://github.com/rook/rook/pull/13653
- id: external-metrics-ipv6
  releases: 'rook >=1.13.0, rook <1.18.3'
  if: ['CephCluster spec.external.enable', 'CephCluster spec.monitoring.enabled', 'CephCluster spec.monitoring.externalMgrEndpoints.*.ip has :']
  explains: [OPR004, EXT001]
  means: 'the operator cannot set up the metrics of the external cluster, as it cuts the IPv6 address of the active manager off at its first colon'
  cure: Upgrade Rook to 1.18.3 or later. Until then set spec.monitoring.enabled of the CephCluster to false, so that the rest is set up. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}'''}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.3', if: 'on Rook 1.18, without Helm'}
  source: https://github.com/rook/rook/pull/16468
- id: ec-storage-class-pools-swapped
  if: ['StorageClass/rook-ceph-block parameters.dataPool has -metadata']
  explains: [CSI010]
  means: no volume of the StorageClass rook-ceph-block can be created, as the chart of Rook 1.14.0 and 1.14.1 mixed up its pool and dataPool
  cure: Delete the StorageClass, as its parameters cannot be changed, and let the chart rook-ceph-cluster 1.14.2 or later recreate it. Existing volumes are not affected by that. Keep your values and the running Ceph image in that upgrade.
  run:
  - {reads: 'kubectl get storageclass rook-ceph-block -o yaml > rook-ceph-block.yaml'}
  - {changes: 'kubectl delete storageclass rook-ceph-block', if: 'just before the chart is upgraded'}
  source: https://github.com/rook/rook/pull/14088
- id: old-webhook-left
  releases: 'rook >=1.13.0'
  if: ['ValidatingWebhookConfiguration/rook-ceph-webhook webhooks']
  explains: [ACC006, OPR004]
  means: changes of the CephCluster, of pools and of object stores are rejected, as the webhook of Rook 1.12 is still registered and nothing has answered it since Rook 1.13
  cure: 'Delete the ValidatingWebhookConfiguration rook-ceph-webhook and the Service rook-ceph-admission-controller. No data and no daemon depends on them.'
  run:
  - {changes: 'kubectl delete validatingwebhookconfiguration rook-ceph-webhook', hazard: loosen-security}
  - {changes: 'kubectl -n {operator_ns} delete service rook-ceph-admission-controller'}
  source: https://github.com/rook/rook/pull/11532
- id: cleanup-leaves-host-folder
  releases: 'rook >=1.14.1, rook <1.14.11'
  if: ['CephCluster spec.cleanupPolicy.confirmation = yes-really-destroy-data']
  means: 'the files of the monitors stay on the hosts when this CephCluster is deleted, so the monitors of a new cluster will not start there: the cleanup of this version is not given dataDirHostPath'
  cure: If you want to delete the cluster for good, upgrade Rook to 1.14.11 or later first. If not, remove spec.cleanupPolicy.confirmation from the CephCluster now. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cleanupPolicy":{"confirmation":""}}}''', if: 'if the cluster shall live'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.11', if: 'otherwise first, on Rook 1.14, without Helm'}
  source: https://github.com/rook/rook/pull/14631
- id: cleanup-leaves-host-folder-1-15
  releases: 'rook >=1.15.0, rook <1.15.1'
  if: ['CephCluster spec.cleanupPolicy.confirmation = yes-really-destroy-data']
  means: 'the files of the monitors stay on the hosts when this CephCluster is deleted, so the monitors of a new cluster will not start there: the cleanup of this version is not given dataDirHostPath'
  cure: If you want to delete the cluster for good, upgrade Rook to 1.15.1 or later first. If not, remove spec.cleanupPolicy.confirmation from the CephCluster now. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cleanupPolicy":{"confirmation":""}}}''', if: 'if the cluster shall live'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.1', if: 'otherwise first, on Rook 1.15, without Helm'}
  source: https://github.com/rook/rook/pull/14631
- id: quick-cleanup-leaves-labels
  releases: 'rook >=1.13.0, rook <1.17.6, ceph >=19.0.0'
  if: ['CephCluster spec.cleanupPolicy.confirmation = yes-really-destroy-data', 'CephCluster spec.cleanupPolicy.sanitizeDisks.method = quick']
  means: a new cluster will not accept the disks after this CephCluster is deleted, as the quick cleanup wipes only their first 10 MB, and Ceph keeps copies of its label further on
  cure: If you want to delete the cluster for good, upgrade Rook to 1.17.6 or later first, or set spec.cleanupPolicy.sanitizeDisks.method to complete, which takes long. If not, remove spec.cleanupPolicy.confirmation from the CephCluster now. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cleanupPolicy":{"confirmation":""}}}''', if: 'if the cluster shall live'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.6', if: 'otherwise first, on Rook 1.17, without Helm'}
  source: https://github.com/rook/rook/pull/15666
- id: external-metrics-unlabelled
  releases: 'rook >=1.18.0, rook <1.18.5'
  if: ['CephCluster spec.external.enable', 'EndpointSlice/rook-ceph-mgr-external endpoints', 'EndpointSlice/rook-ceph-mgr-external no metadata.labels.kubernetes\.io/service-name']
  is_broken: true
  means: Prometheus gets no metrics of the external cluster, as the EndpointSlice of the Service rook-ceph-mgr-external lacks the label kubernetes.io/service-name
  cure: Upgrade Rook to 1.18.5 or later. Until then set the label by hand; the operator leaves it as it is until it recreates the EndpointSlice. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} label endpointslice rook-ceph-mgr-external kubernetes.io/service-name=rook-ceph-mgr-external'}
  source: https://github.com/rook/rook/issues/16607
- id: external-metrics-twice
  if: ['CephCluster spec.external.enable', 'EndpointSlice/rook-ceph-mgr-external endpoints.*.addresses.* twice']
  is_broken: true
  means: one address of the external managers appears twice in the EndpointSlice rook-ceph-mgr-external, so kube-state-metrics exports duplicate series
  cure: Leave only the address of the active manager in spec.monitoring.externalMgrEndpoints of the CephCluster; Rook follows when another one becomes active. Rook 1.20.3 and later omit duplicate addresses.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  source: https://github.com/rook/rook/issues/17761
- id: osds-migrated-without-end
  releases: 'rook >=1.16.0, rook <1.16.2'
  if: ['CephCluster spec.storage.migration.confirmation', 'CephCluster no spec.storage.store.type']
  is_broken: true
  explains: [CEPH004, OPR004]
  means: the operator endlessly wipes and recreates one OSD after another, as the migration is confirmed and the store type is empty, which this version treats as a change
  cure: Set spec.storage.store.type of the CephCluster to bluestore, and remove spec.storage.migration.confirmation. Rook 1.16.2 and later migrate only where the type really differs.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"store":{"type":"bluestore"},"migration":{"confirmation":null}}}}'''}
  source: https://github.com/rook/rook/pull/15242
- id: external-cluster-without-client-profile
  releases: 'rook >=1.16.0, rook <1.17.0'
  if: ['CephCluster spec.external.enable', 'ConfigMap/rook-ceph-operator-config data.ROOK_USE_CSI_OPERATOR = true', 'ClientProfile/{ns} no metadata.name']
  is_broken: true
  explains: [CSI009]
  means: the CSI drivers know no monitors of the external cluster, as Rook before 1.17 creates no CephConnection and no ClientProfile for it when the CSI operator is on
  cure: Upgrade Rook to 1.17 or later. Pending PVCs are then provisioned automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: 'Until the upgrade you can set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config, but only while no volume is mounted: this Rook leaves the drivers of the CSI operator running beside its own.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'unless you upgrade, and if neither ceph-fuse nor rbd-nbd is in use (all CSI pods are replaced), only while no volume is mounted'}
  source: https://github.com/rook/rook/pull/15529
