objects:

# ConfigMaps
- id: csi-object-configmap-ceph-csi-config
  object: ConfigMap ceph-csi-config
  made_by: the ceph-csi-operator, from the ClientProfiles in its namespace
  needed_by: every CSI pod in the layout of the ceph-csi-operator
  cure: 'Restart the Deployment ceph-csi-controller-manager, which writes it again. If it does not come back, no ClientProfile is valid: restart rook-ceph-operator.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/ceph-csi-controller-manager'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if it stays away'}
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/clientprofile_controller.go
- id: csi-object-configmap-rook-ceph-csi-config
  object: ConfigMap rook-ceph-csi-config
  made_by: rook-ceph-operator, up to Rook 1.19
  needed_by: every CSI pod in the classic layout (csi-rbdplugin, csi-cephfsplugin and their provisioners)
  cure: Restart rook-ceph-operator, which writes it again with the monitors of each CephCluster.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/cluster_config.go
- id: csi-object-configmap-rook-ceph-operator-config
  object: ConfigMap rook-ceph-operator-config
  made_by: the Helm chart rook-ceph, or operator.yaml
  needed_by: rook-ceph-operator, which reads its settings there
  cure: 'Run helm upgrade for the chart rook-ceph with the installed version and values; do not uninstall it. Without Helm apply only this ConfigMap from operator.yaml of your version, with your own settings put in first: the operator acts on it immediately.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: csi-object-configmap-rook-csi-operator-image-set-configmap
  object: ConfigMap rook-csi-operator-image-set-configmap
  made_by: the Helm chart rook-ceph or operator.yaml since Rook 1.20, rook-ceph-operator in 1.18 and 1.19
  needed_by: the ceph-csi-operator, which reads the images of the CSI pods there
  cure: Upgrade the chart rook-ceph, or apply this ConfigMap from operator.yaml of your version. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: csi-object-configmap-rook-ceph-csi-kms-config
  object: ConfigMap rook-ceph-csi-kms-config
  made_by: 'you: nothing creates it'
  needed_by: every CSI pod when encryption is turned on
  cure: Create it in the namespace of the operator with the key config.json and one entry for each encryptionKMSID, with the settings that existing volumes were created with. Turn encryption off only if no volume is encrypted.
  run:
  - {changes: 'kubectl -n {operator_ns} create configmap rook-ceph-csi-kms-config --from-file=config.json=<file>', if: 'with an entry for each encryptionKMSID in the file'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_ENCRYPTION":"false"}}''', if: 'or if no volume is encrypted, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"encryption":null}}''', if: 'the same from Rook 1.20', hazard: stop-io}
  source: https://github.com/rook/rook/issues/11454
- id: csi-object-configmap-csi-kms-connection-details
  object: ConfigMap csi-kms-connection-details
  made_by: 'you: nothing creates it'
  needed_by: volumes with encryptionKMSID, if no key store file is mounted in the CSI pods
  cure: Create it in the namespace of the CSI pods with one key for each encryptionKMSID.
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-object-configmap-ceph-csi-encryption-kms-config
  object: ConfigMap ceph-csi-encryption-kms-config
  made_by: the chart of ceph-csi, or you with kms-config.yaml of its manifests
  needed_by: every pod of drivers that were installed without Rook, encryption or not
  cure: Create it next to ceph-csi-config, empty if no volume is encrypted. The pods then start automatically.
  run:
  - {changes: 'kubectl -n {object_ns} create configmap ceph-csi-encryption-kms-config --from-literal=''config.json={ }''', if: 'if no volume is encrypted'}
  source: https://github.com/ceph/ceph-csi/issues/834
- id: csi-object-configmap-ceph-config
  object: ConfigMap ceph-config
  made_by: the chart of ceph-csi, or you with ceph-conf.yaml of its manifests
  needed_by: every pod of drivers that were installed without Rook, as their /etc/ceph
  cure: Apply ceph-conf.yaml of the running ceph-csi version, in the namespace of the drivers. The pods then start automatically.
  run:
  - {changes: 'kubectl -n {object_ns} apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/examples/ceph-conf.yaml', if: 'in the running ceph-csi version'}
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/deploy/ceph-conf.yaml
- id: csi-object-configmap-rook-ceph-csi-mapping-config
  object: ConfigMap rook-ceph-csi-mapping-config
  made_by: rook-ceph-operator, up to Rook 1.19
  needed_by: CSI provisioners of the classic layout, for mirrored volumes
  cure: Restart rook-ceph-operator, which writes it again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/spec.go

# Secrets
- id: csi-object-secret-rook-csi-rbd-provisioner
  object: Secret rook-csi-rbd-provisioner
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: creating, deleting and enlarging RBD volumes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/secrets.go
- id: csi-object-secret-rook-csi-rbd-node
  object: Secret rook-csi-rbd-node
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: mounting RBD volumes on nodes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/secrets.go
- id: csi-object-secret-rook-csi-cephfs-provisioner
  object: Secret rook-csi-cephfs-provisioner
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: creating, deleting and enlarging CephFS volumes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/secrets.go
- id: csi-object-secret-rook-csi-cephfs-node
  object: Secret rook-csi-cephfs-node
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: mounting CephFS volumes on nodes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/secrets.go

# Accounts and rights
- id: csi-object-serviceaccount-ctrlplugin-sa
  object: 'ServiceAccount *-ctrlplugin-sa'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: 'the controller pods of the CSI drivers (*-ctrlplugin)'
  cure: 'Install the chart ceph-csi-drivers with Rook''s values in the namespace of the operator, or apply csi-operator.yaml of your version. The pods then start automatically. Carry over your own driver names and CSI settings. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: csi-object-serviceaccount-nodeplugin-sa
  object: 'ServiceAccount *-nodeplugin-sa'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: 'the node pods of the CSI drivers (*-nodeplugin)'
  cure: 'Install the chart ceph-csi-drivers with Rook''s values in the namespace of the operator, or apply csi-operator.yaml of your version. The pods then start automatically. Carry over your own driver names and CSI settings. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: csi-object-serviceaccount-ceph-csi-controller-manager
  object: ServiceAccount ceph-csi-controller-manager
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the ceph-csi-operator itself
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your version. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-serviceaccount-rook-csi-provisioner-sa
  object: 'ServiceAccount rook-csi-*-provisioner-sa'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the provisioner pods of the classic layout
  cure: Apply common.yaml of your version, or upgrade the chart rook-ceph. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- id: csi-object-serviceaccount-rook-csi-plugin-sa
  object: 'ServiceAccount rook-csi-*-plugin-sa'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the node plugin pods of the classic layout
  cure: Apply common.yaml of your version, or upgrade the chart rook-ceph. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- id: csi-object-clusterrole-ctrlplugin-cr
  object: 'ClusterRole *-ctrlplugin-cr'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: the rights of provisioner, attacher, resizer and snapshotter
  cure: 'Install the chart ceph-csi-drivers with Rook''s values, or apply csi-operator.yaml of your version; then restart the controller pods. Carry over your own driver names and CSI settings. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-clusterrole-nodeplugin-cr
  object: 'ClusterRole *-nodeplugin-cr'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: the rights of the node plugins
  cure: 'Install the chart ceph-csi-drivers with Rook''s values, or apply csi-operator.yaml of your version. Carry over your own driver names and CSI settings. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-clusterrole-ceph-csi-manager-role
  object: ClusterRole ceph-csi-manager-role
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the rights of the ceph-csi-operator
  cure: Upgrade the chart rook-ceph, or apply csi-operator.yaml of your version. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-clusterrole-external-provisioner-runner
  object: 'ClusterRole *-external-provisioner-runner'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the rights of provisioner, attacher, resizer and snapshotter in the classic layout
  cure: Apply common.yaml of your version, or upgrade the chart rook-ceph; then restart the provisioner pods. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'after that'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- id: csi-object-clusterrole-csi-nodeplugin
  object: 'ClusterRole *-csi-nodeplugin'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the rights of the node plugins in the classic layout
  cure: Apply common.yaml of your version, or upgrade the chart rook-ceph. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- id: csi-object-securitycontextconstraints-rook-ceph-csi
  object: SecurityContextConstraints rook-ceph-csi
  made_by: operator-openshift.yaml or the Helm chart
  needed_by: the CSI pods on OpenShift, which need host paths and privileged containers
  cure: 'Apply operator-openshift.yaml of your version, or install the chart ceph-csi-drivers with openshift turned on; compare its users with the ServiceAccounts of the CSI pods. Take only the SecurityContextConstraints from that file: the rest resets the operator and its settings.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator-openshift.yaml

# Definitions of custom resources
- id: csi-object-customresourcedefinition-drivers-csi-ceph-io
  object: CustomResourceDefinition drivers.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the ceph-csi-operator, which deploys a CSI driver for each Driver
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your version. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-customresourcedefinition-operatorconfigs-csi-ceph-io
  object: CustomResourceDefinition operatorconfigs.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the ceph-csi-operator, for the defaults of all drivers
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your version. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-customresourcedefinition-cephconnections-csi-ceph-io
  object: CustomResourceDefinition cephconnections.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: rook-ceph-operator, which writes the monitor addresses there
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your version; then restart rook-ceph-operator. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRD is there'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-customresourcedefinition-clientprofiles-csi-ceph-io
  object: CustomResourceDefinition clientprofiles.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: rook-ceph-operator, which writes a clusterID for the CSI drivers there
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your version; then restart rook-ceph-operator. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRD is there'}
  source: https://github.com/rook/rook/issues/18094
- id: csi-object-customresourcedefinition-clientprofilemappings-csi-ceph-io
  object: CustomResourceDefinition clientprofilemappings.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: mirrored volumes, to map the numbers of pools and clusters
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your version. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: csi-object-customresourcedefinition-volumesnapshot-snapshot-storage-k8s-io
  object: 'CustomResourceDefinition volumesnapshot*.snapshot.storage.k8s.io'
  made_by: the Kubernetes distribution, or you from kubernetes-csi/external-snapshotter; Rook does not bring it
  needed_by: the container csi-snapshotter and every VolumeSnapshot
  cure: Apply client/config/crd of kubernetes-csi/external-snapshotter in the version of csi-snapshotter, and deploy/kubernetes/snapshot-controller if the cluster has no snapshot-controller.
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the version of the image csi-snapshotter'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'after that, if the cluster has no snapshot-controller'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md
- id: csi-object-customresourcedefinition-volumegroupsnapshot-groupsnapshot-storage-k8s-io
  object: 'CustomResourceDefinition volumegroupsnapshot*.groupsnapshot.storage.k8s.io'
  made_by: the Kubernetes distribution, or you from kubernetes-csi/external-snapshotter; Rook does not bring it
  needed_by: the container csi-snapshotter when snapshots of volume groups are turned on
  cure: 'Apply client/config/crd of kubernetes-csi/external-snapshotter, or set snapshotPolicy: volumeSnapshot (Rook 1.19 and earlier: CSI_ENABLE_VOLUME_GROUP_SNAPSHOT "false").'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the version of the image csi-snapshotter'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_VOLUME_GROUP_SNAPSHOT":"false"}}''', if: 'or without group snapshots, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"snapshotPolicy":"volumeSnapshot"}}''', if: 'the same from Rook 1.20'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-volume-group-snapshot.md
- id: csi-object-customresourcedefinition-csiaddonsnodes-csiaddons-openshift-io
  object: CustomResourceDefinition csiaddonsnodes.csiaddons.openshift.io
  made_by: you, with the CSI-Addons controller
  needed_by: the container csi-addons in the CSI pods
  cure: 'Install the CSI-Addons controller and its CRDs, or disable the container with deployCsiAddons: false (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS "false"). A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/crds.yaml', if: 'in the version of the containers csi-addons'}
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/rbac.yaml -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/setup-controller.yaml', if: 'then, if there is no controller'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'or without CSI-Addons, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"deployCsiAddons":false}}''', if: 'the same from Rook 1.20', hazard: stop-io}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-drivers.md
- id: csi-object-customresourcedefinition-networkfences-csiaddons-openshift-io
  object: CustomResourceDefinition networkfences.csiaddons.openshift.io
  made_by: you, with the CSI-Addons controller
  needed_by: fencing of lost nodes
  cure: Install the CSI-Addons controller and its CRDs.
  run:
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/crds.yaml', if: 'in the version of the containers csi-addons'}
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/rbac.yaml -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/setup-controller.yaml', if: 'then, if there is no controller'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-drivers.md
- id: csi-object-customresourcedefinition-volumereplication-replication-storage-openshift-io
  object: 'CustomResourceDefinition volumereplication*.replication.storage.openshift.io'
  made_by: you, with the CSI-Addons controller
  needed_by: moving mirrored volumes between sites
  cure: Install the CSI-Addons controller and its CRDs.
  run:
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/crds.yaml', if: 'in the version of the containers csi-addons'}
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/rbac.yaml -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/setup-controller.yaml', if: 'then, if there is no controller'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-drivers.md

# Drivers and classes
- id: csi-object-csidriver-rbd-csi-ceph-com
  object: 'CSIDriver *.rbd.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name; rook-ceph-operator in the classic layout
  needed_by: attaching and mounting RBD volumes
  cure: 'Check whether the Driver exists; if not, install the chart ceph-csi-drivers or apply the Drivers in operator.yaml (Rook 1.19 and earlier: set ROOK_CSI_ENABLE_RBD "true"). Add only the missing Driver, and keep the names and settings of the others.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_RBD":"true"}}''', if: 'up to Rook 1.19'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/driver_controller.go
- id: csi-object-csidriver-cephfs-csi-ceph-com
  object: 'CSIDriver *.cephfs.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name; rook-ceph-operator in the classic layout
  needed_by: attaching and mounting CephFS volumes
  cure: 'Check whether the Driver exists; if not, install the chart ceph-csi-drivers or apply the Drivers in operator.yaml (Rook 1.19 and earlier: set ROOK_CSI_ENABLE_CEPHFS "true"). Add only the missing Driver, and keep the names and settings of the others.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_CEPHFS":"true"}}''', if: 'up to Rook 1.19'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/driver_controller.go
- id: csi-object-csidriver-nfs-csi-ceph-com
  object: 'CSIDriver *.nfs.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name; rook-ceph-operator in the classic layout
  needed_by: attaching and mounting NFS volumes; off by default
  cure: 'Apply deploy/examples/csi/nfs/driver.yaml, or set drivers.nfs.enabled: true in the chart ceph-csi-drivers (Rook 1.19 and earlier: ROOK_CSI_ENABLE_NFS "true"). With Helm keep the installed version and your other values.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_NFS":"true"}}''', if: 'up to Rook 1.19'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/nfs/driver.yaml', if: 'from Rook 1.20, in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Ceph-CSI/csi-configuration.md
- id: csi-object-csidriver-nvmeof-csi-ceph-com
  object: 'CSIDriver *.nvmeof.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name
  needed_by: attaching and mounting NVMe-oF volumes; off by default
  cure: 'Apply deploy/examples/csi/nvmeof/driver.yaml, or set drivers.nvmeof.enabled: true in the chart ceph-csi-drivers. With Helm keep the installed version and your other values.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/nvmeof/driver.yaml', if: 'from Rook 1.20, in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml
- id: csi-object-operatorconfig-ceph-csi-operator-config
  object: OperatorConfig ceph-csi-operator-config
  made_by: the Helm chart ceph-csi-drivers or operator.yaml since Rook 1.20, rook-ceph-operator in 1.18 and 1.19
  needed_by: the ceph-csi-operator, for the defaults of all drivers
  cure: 'Install the chart ceph-csi-drivers with Rook''s values, or apply this object from operator.yaml of your version. Carry over your own driver names and CSI settings. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: csi-object-storageclass-rook-ceph-block
  object: StorageClass rook-ceph-block
  made_by: you, from deploy/examples/csi/rbd/storageclass.yaml
  needed_by: claims that name it
  cure: Apply the example after setting clusterID, the namespaces of the secrets and the provisioner prefix to your namespaces. The Helm chart calls its class ceph-block. If you have a pool, name it in the class and leave out the CephBlockPool of the example, which overwrites one of the same name.
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/rbd/storageclass.yaml > rook-ceph-block.yaml'}
  - {changes: 'kubectl create -f rook-ceph-block.yaml', if: 'with your namespaces in the file, and without its CephBlockPool if you have a pool'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/rbd/storageclass.yaml
- id: csi-object-storageclass-rook-cephfs
  object: StorageClass rook-cephfs
  made_by: you, from deploy/examples/csi/cephfs/storageclass.yaml
  needed_by: claims that name it
  cure: Apply the example after setting clusterID, fsName, pool and the namespaces to yours. The Helm chart calls its class ceph-filesystem.
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/cephfs/storageclass.yaml > rook-cephfs.yaml'}
  - {changes: 'kubectl create -f rook-cephfs.yaml', if: 'with your clusterID, fsName, pool and namespaces in the file'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/cephfs/storageclass.yaml
- id: csi-object-storageclass-ceph-block
  object: StorageClass ceph-block
  made_by: 'the Helm chart rook-ceph-cluster (cephBlockPools[].storageClass)'
  needed_by: claims that name it
  cure: 'Set cephBlockPools[].storageClass.enabled: true in your complete values file of the chart rook-ceph-cluster, and upgrade it with the installed version. Do not use --set: that replaces the list, and Helm deletes the pools that are missing from it.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- id: csi-object-storageclass-ceph-filesystem
  object: StorageClass ceph-filesystem
  made_by: 'the Helm chart rook-ceph-cluster (cephFileSystems[].storageClass)'
  needed_by: claims that name it
  cure: 'Set cephFileSystems[].storageClass.enabled: true in your complete values file of the chart rook-ceph-cluster, and upgrade it with the installed version. Do not use --set: that replaces the list, and Helm deletes the filesystems that are missing from it.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- id: csi-object-volumesnapshotclass-csi-rbdplugin-snapclass
  object: VolumeSnapshotClass csi-rbdplugin-snapclass
  made_by: you, from deploy/examples/csi/rbd/snapshotclass.yaml
  needed_by: snapshots of RBD volumes
  cure: 'Apply the example after setting driver, clusterID and the namespace of the secret to yours. In the Helm chart rook-ceph-cluster set cephBlockPoolsVolumeSnapshotClass.enabled: true. With Helm keep the installed version and your other values.'
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/rbd/snapshotclass.yaml > snapshotclass.yaml'}
  - {changes: 'kubectl create -f snapshotclass.yaml', if: 'with your driver, clusterID and namespace in the file'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/rbd/snapshotclass.yaml
- id: csi-object-volumesnapshotclass-csi-cephfsplugin-snapclass
  object: VolumeSnapshotClass csi-cephfsplugin-snapclass
  made_by: you, from deploy/examples/csi/cephfs/snapshotclass.yaml
  needed_by: snapshots of CephFS volumes
  cure: 'Apply the example after setting driver, clusterID and the namespace of the secret to yours. In the Helm chart rook-ceph-cluster set cephFileSystemVolumeSnapshotClass.enabled: true. With Helm keep the installed version and your other values.'
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/cephfs/snapshotclass.yaml > snapshotclass.yaml'}
  - {changes: 'kubectl create -f snapshotclass.yaml', if: 'with your driver, clusterID and namespace in the file'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/cephfs/snapshotclass.yaml
