messages:
- id: csi-cannot-list-resource-csinodes
  says: 'cannot list resource "csinodes"'
  lasts: true
  means: the sidecar wants to read the CSINodes, which its ClusterRole does not allow, and handles no volume until it can
  cure: 'Allow get, list and watch on csinodes (storage.k8s.io) and nodes in the ClusterRole of the ServiceAccount in the message: apply common.yaml of the running Rook version, or use a ceph-csi chart newer than 3.12.1. The PVCs continue automatically.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation', hazard: loosen-security}
  seen: 'failed to list *v1.CSINode: csinodes.storage.k8s.io is forbidden: User "system:serviceaccount:ceph-csi-rbd:ceph-csi-rbd-provisioner" cannot list resource "csinodes" in API group "storage.k8s.io" at the cluster scope'
  source: 'https://github.com/ceph/ceph-csi/issues/4800'
- id: csi-error-looking-up-service-account-serviceaccount
  says: 'error looking up service account {where}/{account}: serviceaccount'
  refuted_by: ['ServiceAccount/{where}/{account} metadata.name']
  means: 'ServiceAccount {account}, which the pods need, does not exist in namespace {where}'
  cure: For names with ctrlplugin-sa or nodeplugin-sa install the Helm chart ceph-csi-drivers with Rook's values (Rook 1.20), or apply csi-operator.yaml. For names with rook-csi- or rook-ceph- apply common.yaml of your version or upgrade the chart rook-ceph or rook-ceph-cluster. The pods then start automatically. With Helm keep the installed version and your other values. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'without Helm, in the namespace rook-ceph, for rook-csi- and rook-ceph-'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same for ctrlplugin-sa and nodeplugin-sa'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  - {changes: 'kubectl -n {where} create serviceaccount {account}', if: 'if it was deleted, and its RoleBindings are still there'}
  seen: 'Error creating: pods "csi-rbdplugin-provisioner-6ffb4b774-" is forbidden: error looking up service account rook-ceph/rook-csi-rbd-provisioner-sa: serviceaccount "rook-csi-rbd-provisioner-sa" not found'
  source: https://github.com/rook/rook/issues/17644
- id: csi-failed-get-node-information-nodes-forbidden
  says: 'failed to get node "{node_name}" information: nodes{...}is forbidden'
  lasts: true
  means: 'the CSI driver reads the labels of its node when it starts, and its ClusterRole does not allow that'
  cure: Allow get on nodes in the ClusterRole of the ServiceAccount in the message. For standalone ceph-csi use a chart newer than 3.10.0; with Rook apply common.yaml of the running version. The pod starts automatically.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation', hazard: loosen-security}
  seen: 'failed to get node "worker-1" information: nodes "worker-1" is forbidden: User "system:serviceaccount:ceph-csi-rbd:ceph-csi-rbd-provisioner" cannot get resource "nodes" in API group "" at the cluster scope'
  source: 'https://github.com/ceph/ceph-csi/issues/4306'
- id: csi-failed-get-target-node-nodes-forbidden
  says: 'failed to get target node: nodes "{node_name}" is forbidden'
  lasts: true
  means: 'the provisioner is not allowed to read nodes, as it must for a StorageClass with volumeBindingMode: WaitForFirstConsumer'
  cure: 'Allow get on nodes in the ClusterRole of the provisioner: apply common.yaml of the newest patch release of Rook, or upgrade its chart (1.10.11 lacks this permission for CephFS). The PVC is retried automatically.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/<release>/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm, for the newest patch release of {rook}'}
  - {changes: 'kubectl edit clusterrole <role of the provisioner>', if: 'or to add the permission by hand', hazard: loosen-security}
  seen: 'error syncing claim "1": failed to get target node: nodes "worker-1" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot get resource "nodes" in API group "" at the cluster scope'
  source: 'https://github.com/rook/rook/issues/11694'
- id: csi-invalid-parameters-forbidden-updates
  says: '"{class}" is invalid: parameters: Forbidden: updates to parameters are forbidden'
  if: ['CephCluster no spec', 'StorageClass/{class} provisioner has csi.ceph.com', 'StorageClass/{class} no parameters.csi\.storage\.k8s\.io/controller-publish-secret-name']
  lasts: true
  means: 'the charts of ceph-csi want to add a secret for attaching to the StorageClass {class} since 3.15.1, and a StorageClass cannot be changed'
  cure: Delete the StorageClass {class} and upgrade the chart again, which recreates it; existing volumes and PVCs are not touched.
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl delete storageclass {class}', if: 'right before the chart is upgraded again'}
  seen: 'cannot patch "csi-rbd-sc" with kind StorageClass: StorageClass.storage.k8s.io "csi-rbd-sc" is invalid: parameters: Forbidden: updates to parameters are forbidden.'
  source: https://github.com/ceph/ceph-csi/issues/5767
- id: csi-service-account-restriction-does-not-match-pod
  says: 'service account restriction does not match pod''s service account'
  lasts: true
  means: the image or subvolume of this volume lists the ServiceAccounts that may mount it, and the pod's is not among them
  cure: 'Run the pod with an allowed ServiceAccount, or add its own to the list: for RBD with "rbd image-meta set" under .rbd.csi.ceph.com/serviceaccount, for CephFS with "ceph fs subvolume metadata set" under .cephfs.csi.ceph.com/serviceaccount. The volume must then be reattached.'
  look: ['Object spec.serviceAccountName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd image-meta get {pool}/<rbd image> .rbd.csi.ceph.com/serviceaccount', if: 'for RBD, to see who is allowed'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd image-meta set {pool}/<rbd image> .rbd.csi.ceph.com/serviceaccount <accounts>', if: 'if the pod shall be allowed too, with the whole list', hazard: loosen-security}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume metadata get <filesystem> <subvolume> .cephfs.csi.ceph.com/serviceaccount --group_name csi', if: 'for CephFS, to see who is allowed'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume metadata set <filesystem> <subvolume> .cephfs.csi.ceph.com/serviceaccount <accounts> --group_name csi', if: 'if the pod shall be allowed too, with the whole list', hazard: loosen-security}
  seen: 'rpc error: code = PermissionDenied desc = volume 0001-0009-rook-ceph-0000000000000002-1 service account restriction does not match pod''s service account'
  source: https://github.com/ceph/ceph-csi/blob/21289c89cb6b3894638a649ccb2510dec9c22ede/internal/util/validate.go
- id: csi-write-ceph-configuration-file-open-etc-conf
  says: 'failed to write ceph configuration file (open /etc/ceph/ceph.conf: permission denied)'
  lasts: true
  means: 'OpenShift runs this CSI pod under a policy (SCC) that does not let it run as root'
  cure: 'Apply the SecurityContextConstraints of your Rook version again (operator-openshift.yaml), with the ServiceAccounts of the CSI pods in users. Check which SCC the pod got: a broader one of your own with a higher priority may have taken its place. Then delete the pod. Take only the SecurityContextConstraints from that file: the rest resets the operator and its settings.'
  look: ['Object metadata.annotations.openshift\.io/scc', 'Object spec.serviceAccountName']
  run:
  - {changes: 'kubectl edit scc rook-ceph-csi', if: 'to add the ServiceAccounts of the CSI pods to users', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod>', if: 'after that'}
  seen: 'F1129 20:31:08.211363 1 driver.go:110] failed to write ceph configuration file (open /etc/ceph/ceph.conf: permission denied)'
  source: https://github.com/rook/rook/issues/9001
