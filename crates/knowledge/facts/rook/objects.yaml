objects:
- id: rook-object-secret-rook-ceph-config
  object: Secret rook-ceph-config
  made_by: 'the Rook operator, after the first mon runs'
  needed_by: 'all Ceph daemons, which read the addresses of the mons from it'
  cure: Restart the operator; it recreates the Secret once the mons have quorum.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/config/store.go
- id: rook-object-secret-rook-ceph-mons-keyring
  object: Secret rook-ceph-mons-keyring
  made_by: 'the Rook operator, from the Secret rook-ceph-mon'
  needed_by: 'the mon pods'
  cure: Restart the operator; it recreates the Secret from rook-ceph-mon, which must exist.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-object-secret-rook-ceph-admin-keyring
  object: Secret rook-ceph-admin-keyring
  made_by: 'the Rook operator, from the Secret rook-ceph-mon'
  needed_by: 'encrypted OSDs, the cmd-proxy of the mgr and other pods that need the admin key'
  cure: Restart the operator; it recreates the Secret from rook-ceph-mon, which must exist.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/config/keyring/admin.go
- id: rook-object-secret-rook-ceph-mgr-keyring
  object: 'Secret rook-ceph-mgr-*-keyring'
  made_by: 'the Rook operator, before it makes the mgr'
  needed_by: 'the pod of that mgr'
  cure: Restart the operator; it fetches the key from the mons again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/config.go
- id: rook-object-secret-rook-ceph-mds-keyring
  object: 'Secret rook-ceph-mds-*-keyring'
  made_by: 'the Rook operator, for each CephFilesystem'
  needed_by: 'the pods of its metadata servers'
  cure: Restart the operator; it recreates the Secret as soon as Ceph is not in HEALTH_ERR.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/mds/config.go
- id: rook-object-secret-rook-ceph-rgw-keyring
  object: 'Secret rook-ceph-rgw-*-keyring'
  made_by: 'the Rook operator, for each CephObjectStore'
  needed_by: 'the pods of its gateways'
  cure: Restart the operator; it recreates the Secret as soon as Ceph is not in HEALTH_ERR.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-object-secret-rook-ceph-crash-collector-keyring
  object: Secret rook-ceph-crash-collector-keyring
  made_by: 'the Rook operator, once the mons have quorum'
  needed_by: 'the crash collector pods'
  cure: 'No manual action: it is created with the first quorum. If it does not appear, bring the mons to quorum: give Pending ones a node each, and open ports 3300 and 6789 between the nodes.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/nodedaemon/crash.go
- id: rook-object-secret-rook-ceph-exporter-keyring
  object: Secret rook-ceph-exporter-keyring
  made_by: 'the Rook operator, once the mons have quorum'
  needed_by: 'the pods rook-ceph-exporter'
  cure: 'No manual action: it is created with the first quorum. If it does not appear, bring the mons to quorum: give Pending ones a node each, and open ports 3300 and 6789 between the nodes.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/nodedaemon/exporter.go
- id: rook-object-secret-rook-csi-rbd
  object: 'Secret rook-csi-rbd-*'
  made_by: 'the Rook operator once the mons have quorum, unless spec.csi.skipUserCreation is true; for an external cluster import-external-cluster.sh'
  needed_by: 'StorageClasses and the CSI pods for RBD volumes'
  cure: 'Local cluster: restart the operator and make sure that the mons have quorum. External cluster: run import-external-cluster.sh again. The names in the StorageClass must match, including the namespace.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/secrets.go
- id: rook-object-secret-rook-csi-cephfs
  object: 'Secret rook-csi-cephfs-*'
  made_by: 'the Rook operator once the mons have quorum, unless spec.csi.skipUserCreation is true; for an external cluster import-external-cluster.sh'
  needed_by: 'StorageClasses and the CSI pods for CephFS volumes'
  cure: 'Local cluster: restart the operator and make sure that the mons have quorum. External cluster: run import-external-cluster.sh again. The names in the StorageClass must match, including the namespace.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/secrets.go
- id: rook-object-configmap-rook-config-override
  object: ConfigMap rook-config-override
  made_by: 'the Rook operator, empty, for settings of the administrator'
  needed_by: 'all Ceph daemons, which mount it as part of ceph.conf'
  cure: Restart the operator; it creates an empty one. Put custom settings back under the key config, with a trailing newline. Restart the daemons that need them one at a time, each when Ceph is healthy again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/utils.go
- id: rook-object-configmap-rook-ceph-pdbstatemap
  object: ConfigMap rook-ceph-pdbstatemap
  made_by: 'the Rook operator'
  needed_by: 'the operator itself, to remember which failure domain is being drained'
  cure: No manual action; the operator recreates it.
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-object-secret-rook-ceph-dashboard-password
  object: Secret rook-ceph-dashboard-password
  made_by: 'the Rook operator, when spec.dashboard.enabled is true'
  needed_by: 'people who log in to the dashboard as admin'
  cure: Restart the operator; it creates a new password and sets it in Ceph.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/dashboard.go
- id: rook-object-secret-rgw-admin-ops-user
  object: Secret rgw-admin-ops-user
  made_by: 'import-external-cluster.sh, if an RGW endpoint was given on the Ceph side'
  needed_by: 'the operator, to make users and buckets on an external object store'
  cure: 'Run create-external-cluster-resources.py again with --rgw-endpoint on the Ceph side, then import-external-cluster.sh with its output.'
  run:
  - {changes: 'python3 create-external-cluster-resources.py <former flags> --rgw-endpoint <address>:<port> --format bash', on: 'external-ceph', if: 'with the flags of the first time'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/import-external-cluster.sh
- id: rook-object-secret-rook-ceph-object-user
  object: 'Secret rook-ceph-object-user-*'
  made_by: 'the Rook operator, for each CephObjectStoreUser'
  needed_by: 'applications that use the object store'
  cure: 'Bring the CephObjectStoreUser to the phase Ready: correct its spec.store, or get the gateways of that object store to run; its status names any other reason. The Secret then appears in its namespace.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-object-service-rook-ceph-mon
  object: 'Service rook-ceph-mon-*'
  made_by: 'the Rook operator, one per mon, unless the mons use the host network'
  needed_by: 'all clients, whose list of mons holds the address of this Service'
  cure: Do not create it by hand with a new address. Restart the operator; if the address changed, the mon is unreachable for the others, and Rook must replace it while the rest has quorum.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/service.go
- id: rook-object-service-rook-ceph-mgr-dashboard
  object: Service rook-ceph-mgr-dashboard
  made_by: 'the Rook operator, when spec.dashboard.enabled is true'
  needed_by: 'the dashboard and Ingresses in front of it'
  cure: Set spec.dashboard.enabled of the CephCluster to true; the Service follows automatically.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"enabled":true}}}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/dashboard.go
- id: rook-object-service-rook-ceph-rgw
  object: 'Service rook-ceph-rgw-*'
  made_by: 'the Rook operator, for each CephObjectStore'
  needed_by: 'applications and the operator itself, to reach the object store'
  cure: Bring the mons to quorum and the OSDs up, and correct any field that the status of the CephObjectStore names. The Service appears as soon as Ceph is healthy enough for the operator to work on it.
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-object-serviceaccount-rook-ceph-system
  object: ServiceAccount rook-ceph-system
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the Rook operator'
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster with their installed version and present values. The pods then appear automatically.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-rook-ceph-osd
  object: ServiceAccount rook-ceph-osd
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the OSD pods and their prepare jobs'
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster with their installed version and present values. The pods then appear automatically.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-rook-ceph-mgr
  object: ServiceAccount rook-ceph-mgr
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the mgr pods'
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster with their installed version and present values. The pods then appear automatically.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-rook-ceph-cmd-reporter
  object: ServiceAccount rook-ceph-cmd-reporter
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the version job and the tests of Multus networks'
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster with their installed version and present values. The pods then appear automatically.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-rook-ceph-default
  object: ServiceAccount rook-ceph-default
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'mons, metadata servers and most other Ceph pods'
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster with their installed version and present values. The pods then appear automatically.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-rook-ceph-rgw
  object: ServiceAccount rook-ceph-rgw
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the gateways of object stores'
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster with their installed version and present values. The pods then appear automatically.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-rook-ceph-purge-osd
  object: ServiceAccount rook-ceph-purge-osd
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the job that removes an OSD'
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster with their installed version and present values. The pods then appear automatically.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-objectstorage-provisioner
  object: ServiceAccount objectstorage-provisioner
  made_by: 'common.yaml or the chart rook-ceph'
  needed_by: 'the Ceph COSI driver'
  cure: Apply common.yaml of the running Rook version, or upgrade the chart rook-ceph with its installed version and present values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-serviceaccount-rook-csi-sa
  object: 'ServiceAccount rook-csi-*-sa'
  made_by: 'common.yaml or the chart rook-ceph, in Rook releases before 1.20'
  needed_by: 'the CSI pods that the Rook operator runs itself (csi-rbdplugin, csi-cephfsplugin)'
  cure: Apply common.yaml of the running Rook version, or upgrade the chart rook-ceph with its installed version and present values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/common.yaml
- id: rook-object-customresourcedefinition-ceph-rook-io
  object: 'CustomResourceDefinition *.ceph.rook.io'
  made_by: 'crds.yaml, or the chart rook-ceph with crds.enabled'
  needed_by: 'the Rook operator, which does not start without any one of them'
  cure: Apply crds.yaml of the running Rook version. If CRDs were deleted together with their objects, first read "Restoring CRDs After Deletion" in the disaster recovery guide.
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'if the CRDs were never there, or as a step of "Restoring CRDs After Deletion"'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/crds.yaml
- id: rook-object-customresourcedefinition-csi-ceph-io
  object: 'CustomResourceDefinition *.csi.ceph.io'
  made_by: 'csi-operator.yaml, or the chart rook-ceph with its subchart'
  needed_by: 'the Rook operator since 1.18 and the ceph-csi-operator'
  cure: Apply csi-operator.yaml of the running Rook version, then restart the Rook operator.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml | sed -e ''s/namespace: rook-ceph$/namespace: {operator_ns}/'' -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' | kubectl apply --server-side -f -', if: 'without Helm', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRDs are there'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-object-customresourcedefinition-objectbucket-io
  object: 'CustomResourceDefinition *.objectbucket.io'
  made_by: 'crds.yaml, or the chart rook-ceph'
  needed_by: 'the Rook operator, to serve bucket claims'
  cure: Apply crds.yaml of the running Rook version, then restart the operator.
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/crds.yaml
- id: rook-object-customresourcedefinition-servicemonitors-monitoring-coreos-com
  object: CustomResourceDefinition servicemonitors.monitoring.coreos.com
  made_by: 'the Prometheus operator'
  needed_by: 'a CephCluster with spec.monitoring.enabled true, and charts with monitoring on'
  cure: 'Install the Prometheus operator, or set monitoring.enabled to false; then restart the Rook operator.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''', if: 'if the Prometheus operator is not to be installed'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after either'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Monitoring/ceph-monitoring.md
- id: rook-object-clusterrole-rook-ceph
  object: 'ClusterRole rook-ceph-*'
  made_by: 'common.yaml or the Rook charts'
  needed_by: 'the operator and its pods, for their rights'
  cure: Apply common.yaml of the running Rook version, or upgrade the charts with their installed version and present values.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-object-storageclass-ceph-bucket
  object: StorageClass ceph-bucket
  made_by: 'the chart rook-ceph-cluster'
  needed_by: 'claims that ask for this class'
  cure: Set storageClass.enabled to true below cephObjectStores in the values of the chart rook-ceph-cluster; keep the whole list, as Helm deletes a store that it lacks. Clusters created from the example manifests call this class rook-ceph-bucket; an OBC must use the name that exists.
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- id: rook-object-secret-rook-ceph-osd-encryption-key
  object: 'Secret rook-ceph-osd-encryption-key-*'
  made_by: 'the Rook operator, when it makes an encrypted OSD on a PVC'
  needed_by: 'the OSD, whose disk cannot be read without it'
  cure: 'Put the Secret back from a backup, with its key dmcrypt-key. Nothing else opens the disk: without a backup the data of this OSD is lost, so first make sure that it has full replicas on other OSDs. Do not delete the PVC or the OSD before that.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/k8s.go
- id: rook-object-configmap-rook-ceph-rgw-mime-types
  object: 'ConfigMap rook-ceph-rgw-*-mime-types'
  made_by: 'the Rook operator, for each CephObjectStore'
  needed_by: 'the gateways of that object store, which start only with it'
  cure: Restart the operator; it recreates the ConfigMap for each CephObjectStore.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/mime.go
- id: rook-object-secret-rook-ceph-client
  object: 'Secret rook-ceph-client-*'
  made_by: 'the Rook operator, for each CephClient'
  needed_by: 'applications that reach Ceph with the key of that CephClient'
  cure: 'Restart the operator; it writes the key of the CephClient into the Secret again. If no CephClient of that name exists, create it first, with the present caps if Ceph has that user: Rook replaces them.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/client/controller.go
- id: rook-object-secret-pool-peer-token
  object: 'Secret pool-peer-token-*'
  made_by: 'the Rook operator, for each CephBlockPool with mirroring'
  needed_by: 'the other cluster, which copies from this pool with it'
  cure: Set spec.mirroring.enabled of the CephBlockPool to true, with a mode; the operator then creates the Secret. On the other cluster create a Secret with its token and pool and name it in spec.mirroring.peers.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}''', if: 'if the pool shall mirror single images'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/mirror_peer.go
