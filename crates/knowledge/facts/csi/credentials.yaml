messages:
- id: csi-claim-reference-does-not-exists-volume-proceeding
  says: 'claim reference does not exists in volume: {volume}, proceeding to delete without secrets'
  lasts: true
  means: volume {volume} no longer records which PVC it belonged to, and names no secret for its deletion, so the driver is asked to delete it without one
  cure: If you still need the data, set its reclaim policy to Retain first. Otherwise its deletion needs the name of the provisioner secret.
  risky:
    loses: the pending deletion then removes the volume in Ceph, so set the reclaim policy of its PersistentVolume to Retain first if the data is needed
    advice: 'To let the deletion proceed, give the volume the annotations volume.kubernetes.io/provisioner-deletion-secret-name and volume.kubernetes.io/provisioner-deletion-secret-namespace (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster).'
  look: ['PersistentVolume/{volume} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if you still need the data'}
  - {destroys: 'kubectl annotate pv {volume} --overwrite volume.kubernetes.io/provisioner-deletion-secret-name=<secret> volume.kubernetes.io/provisioner-deletion-secret-namespace={ns}', if: 'only if its data may go, as the deletion then goes on'}
  seen: 'claim reference does not exists in volume: pvc-1, proceeding to delete without secrets.'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-connecting-failed-rados-ret-13
  says: 'connecting failed: rados: ret=-13'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: 'the key in the CSI secret is not the one that Ceph has for this user'
  cure: Run create-external-cluster-resources.py on the external cluster again and import its output, which rewrites the CSI secrets. Then delete the CSI pod. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts. Run the script with the flags of the first import.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {changes: 'python3 create-external-cluster-resources.py --rbd-data-pool-name <pool> --namespace {ns} --format bash', on: 'external-ceph', if: 'with the flags of the first import'}
  - {changes: '. import-external-cluster.sh', if: 'here, after pasting what that prints'}
  - {changes: 'kubectl -n <namespace> patch secret <name> -p ''{"stringData":{"userKey":"<key>"}}''', if: 'if the import says that the secret exists, and leaves it'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then, if a PVC is pending'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'or if a mount waits, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go'
- id: csi-connecting-failed-rados-ret-13-key-csi-secret
  says: 'connecting failed: rados: ret=-13, Permission denied'
  if: ['CephCluster no spec']
  means: the key in the CSI secret is not the one that Ceph has for this user
  cure: Write userID (without the prefix client.) and userKey into the Secret that the StorageClass names, as "ceph auth get" prints them. Then restart the pods of the driver. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name'
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  run:
  - {reads: 'ceph auth get client.<csi user>', on: 'a host of Ceph', if: 'for the key and the caps of the user'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"<user>","userKey":"<key>"}}''', if: 'with that key'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, for the pod of the driver that fails, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- id: csi-connecting-failed-rados-ret-13-permission-denied
  says: 'connecting failed: rados: ret=-13, Permission denied'
  means: the key in the CSI secret is not the one that Ceph has for this user
  cure: Restart rook-ceph-operator, which rewrites the rook-csi-* secrets, then delete the CSI pod. For an external cluster run the import script again. A secret of your own needs the key from "ceph auth get-key". Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the StorageClass names Rook''s secrets'}
  - {changes: 'kubectl -n <namespace> patch secret <name> -p ''{"stringData":{"userKey":"<key>"}}''', if: 'for a secret of your own'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then, if a PVC is pending'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'or if a mount waits, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- id: csi-connecting-failed-rados-ret-22-invalid-argument
  says: 'connecting failed: rados: ret=-22, Invalid argument'
  lasts: true
  means: 'this version of ceph-csi cannot read the key of its Ceph user: the key has the newer type aes256k, or was not copied in full'
  cure: For keys of type aes256k use ceph-csi 3.17.1 or later (Rook 1.20.7) and kernel 7.0 on all nodes. Until then the CSI keys must be of type aes; before you rotate them, check which generations mounted volumes still use. A secret of your own needs exactly what "ceph auth get-key" prints. Change kernels on one drained node at a time, and wait until Ceph is healthy in between.
  risky:
    interrupts: a rotation deletes the keys of mounted volumes, unless keepPriorKeyCountMax covers every generation that is still in use (at least 1)
    advice: 'To go back to aes, set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration, a keyGeneration that is one higher, and that keepPriorKeyCountMax.'
  look: ['CephCluster spec.security.cephx.csi', 'ConfigMap/rook-csi-operator-image-set-configmap data.plugin']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"allowedCiphers":["aes","aes256k"],"csi":{"keyType":"aes","keyRotationPolicy":"KeyGeneration","keyGeneration":<generation>,"keepPriorKeyCountMax":<count>}}}}}''', if: 'if ceph-csi or a kernel is too old for aes256k, with a generation that is one higher, and a count that covers all generations in use (at least 1)'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userKey":"<key>"}}''', if: 'for a secret of your own, with what ceph auth get-key prints'}
  seen: 'rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph-csi/issues/6493
- id: csi-connecting-rados-ret-1-operation-ceph-refuses-user
  says: 'connecting failed: rados: ret=-1, Operation not permitted'
  if: ['CephCluster no spec']
  means: 'Ceph refuses the user named in the CSI secret: wrong name, wrong key or insufficient caps'
  cure: Write userID (without the prefix client.) and userKey into the Secret that the StorageClass names, as "ceph auth get" prints them, and give the user the caps that ceph-csi documents. Then restart the pods of the driver. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts. Repeat the caps that the user has, as "ceph auth caps" replaces all, and never change those of client.admin.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name'
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  run:
  - {reads: 'ceph auth get client.<csi user>', on: 'a host of Ceph', if: 'for the key and the caps of the user'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"<user>","userKey":"<key>"}}''', if: 'with that key'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, for the pod of the driver that fails, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'failed to get connection: connecting failed: rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/docs/capabilities.md
- id: csi-connecting-rados-ret-1-operation-not-permitted
  says: 'connecting failed: rados: ret=-1, Operation not permitted'
  means: 'Ceph refuses the user named in the CSI secret: wrong name, wrong key or insufficient caps'
  cure: Write the user without the prefix client. (admin, not client.admin), with the key from "ceph auth get", not encoded twice. Give it the caps that ceph-csi documents. Rook's own secrets are rook-csi-rbd-provisioner and rook-csi-cephfs-provisioner; name them in the StorageClass. Repeat the caps that the user has, as "ceph auth caps" replaces all, and never change those of client.admin.
  look: ['StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the key and the caps of the user'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"<user>","userKey":"<key>"}}''', if: 'for a secret of your own'}
  seen: 'rpc error: code = InvalidArgument desc = failed to get connection: connecting failed: rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/issues/4563
- id: csi-could-not-find-entity-name-client
  says: 'couldn''t find entity name: client.client.{user}'
  lasts: true
  means: 'a client of Ceph, usually the CSI driver, authenticates as client.client.{user}: the user in its secret already has the client. prefix, which is added again'
  cure: Write only {user} into userID of the CSI secret that the StorageClass names. The volume is retried automatically.
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"{user}"}}''', if: 'for the secret that the StorageClass names'}
  seen: 'cephx server client.client.kubernetes: couldn''t find entity name: client.client.kubernetes'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxServiceHandler.cc'
- id: csi-create-rbd-image-ret-1-operation-not-permitted
  says: 'failed to create rbd image: rbd: ret=-1, Operation not permitted'
  lasts: true
  means: 'the Ceph user of the provisioner may not write to this pool, or not to the RADOS namespace that is used in it'
  cure: 'Give the user osd "profile rbd pool=<pool>" with "ceph auth caps", which replaces all caps at once; add namespace=<name> if it works in a RADOS namespace. In a custom configuration radosNamespace must be set under rbd: ceph-csi 3.10 and later ignore it anywhere else. Then restart the provisioner pods.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.clusterID']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd pool={pool}''', if: 'repeating the other caps that it has'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'after that'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-1, Operation not permitted'
  source: 'https://github.com/ceph/ceph-csi/issues/4388'
- id: csi-error-getting-secret-namespace-secrets
  says: 'error getting secret {secret} in namespace {where}: secrets'
  refuted_by: ['hop Secret {where} {secret}']
  means: 'the StorageClass names secret {secret} in namespace {where}, which does not exist'
  cure: 'Recreate the StorageClass with the name and namespace of a Secret that exists: Rook keeps rook-csi-rbd-provisioner, rook-csi-rbd-node and their CephFS counterparts in the namespace of the CephCluster. An existing PersistentVolume keeps the wrong name, so for these create the Secret {secret} as a copy of the right one. If Rook''s own are missing, the CephCluster is not ready yet. Pending deletions then go on, so first set the reclaim policy of Released volumes to Retain if their data is needed.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the right name and namespace in the file'}
  - {changes: 'kubectl -n {ns} get secret <right-secret> -o json | jq ''{apiVersion, kind, type, data, metadata: {"name": "{secret}"}}'' | kubectl -n {where} create -f -', if: 'for volumes that exist, with the Secret that they should name', hazard: loosen-security}
  seen: 'failed to provision volume with StorageClass "ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-error-resolving-value-invalid-tokens
  says: 'error resolving value {...}: invalid tokens: ['
  lasts: true
  means: a secret parameter of the class has a placeholder that cannot be filled, such as an annotation that the PVC lacks
  cure: Delete the class and recreate it with plain names of the secret and of its namespace in the parameters csi.storage.k8s.io/...-secret-name and -secret-namespace. Existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with plain names in secret-name and secret-namespace'}
  seen: 'failed to provision volume with StorageClass "block": error resolving value "${pvc.annotations[''team'']}": invalid tokens: ["pvc.annotations[''team'']"]'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-failed-blocklist-client
  says: 'failed to blocklist client'
  means: a dead client still owns the exclusive lock of the image, and this Ceph user is not allowed to blocklist it
  cure: Give the user of the node plugin mon "profile rbd"; plain "allow r" is not enough. Repeat the caps that the user has, as "ceph auth caps" replaces all, and never change those of client.admin.
  risky:
    loses: the owner of a lock loses its unwritten data if it is still alive, so make sure that it is dead
    advice: Until the user has these caps, remove the old lock with "rbd lock rm".
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of the user of the node plugin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'repeating the other caps that it has'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock ls {pool}/<rbd image>', if: 'until then, to see who owns the lock'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock rm {pool}/<rbd image> ''<lock id>'' <locker>', if: 'if that owner is dead for certain', hazard: unfence}
  seen: 'rbd: rbd0: failed to blocklist client3363889: -13'
  source: https://github.com/ceph/ceph-csi/issues/5150
- id: csi-failed-find-secret-namespace-error-secrets
  says: 'failed to find the secret {secret} in the namespace {where} with error: secrets'
  lasts: true
  refuted_by: ['hop Secret {where} {secret}']
  means: the volume needs the Ceph credentials from secret {secret} in namespace {where}, which does not exist
  cure: If {where} is the namespace of the CephCluster, restart rook-ceph-operator, which rewrites the rook-csi-* secrets. If the cluster has moved to another namespace, copy the secret from there into {where}, since a volume keeps the names it was created with. Correct the StorageClass for new volumes.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if {where} is the namespace of the CephCluster'}
  - {changes: 'kubectl -n {where} create secret generic {secret} --from-literal=userID=<user> --from-literal=userKey=<key>', if: 'if the cluster has moved, with the values of the secret in {ns}'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : fetching NodeStageSecretRef rook-ceph/rook-csi-rbd-node failed: kubernetes.io/csi: failed to find the secret rook-csi-rbd-node in the namespace rook-ceph with error: secrets "rook-csi-rbd-node" not found'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_util.go
- id: csi-failed-get-storageclass-proceeding-delete-without
  says: 'failed to get storageclass: {class}, proceeding to delete without secrets'
  overrides: [kubernetes-storageclass-storage-not-found]
  lasts: true
  means: 'StorageClass {class} was deleted before its volumes, and with it the name of the secret that deletes them'
  cure: If you still need the data, set the reclaim policy of the volumes to Retain first. Their deletion goes on as soon as StorageClass {class} exists again.
  risky:
    loses: the pending deletion then removes the volume in Ceph, so set the reclaim policy of its PersistentVolume to Retain first if the data is needed
    advice: To let the deletion proceed, recreate StorageClass {class} as it was.
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for each volume whose data you still need, before the class is recreated'}
  seen: 'failed to get storageclass: rook-ceph-block, proceeding to delete without secrets. storageclass.storage.k8s.io "rook-ceph-block" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-failed-provision-volume-provided-secret-empty
  says: 'failed to provision volume{...}provided secret is empty'
  means: the StorageClass names no secret for provisioning, or that secret has no data
  cure: 'Recreate the StorageClass with csi.storage.k8s.io/provisioner-secret-name and -namespace (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner in the namespace of the CephCluster). The waiting PVC is retried automatically.'
  look: ['StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with provisioner-secret-name and -namespace in the file'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/issues/783
- id: csi-fetching-nodestagesecretref-failed-secrets-not-found
  says:
  - 'fetching NodeStageSecretRef {secret} failed: secrets {...}not found'
  - 'fetching NodePublishSecretRef {secret} failed: secrets {...}not found'
  - 'failed to load secret "{secret}": secrets {...}not found'
  lasts: true
  means: the volume was created with the Secret {secret} (namespace/name), which is gone
  cure: 'The data is intact. Restart the Rook operator first: it rewrites the Secrets in the namespace of the CephCluster (external Ceph cluster: run its import script again). If this one is elsewhere, create it with exactly this namespace and name, and copy userID and userKey from the Secret that Rook keeps now: a volume never changes the name of its Secret.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external'}
  - {changes: 'kubectl -n <namespace> create secret generic <name> --from-literal=userID=<user> --from-literal=userKey=<key>', if: 'if {secret} is none that Rook writes, with the values of the Secret that it keeps now'}
  seen:
  - 'MountVolume.MountDevice failed for volume "pvc-1" : fetching NodeStageSecretRef rook-ceph/rook-csi-rbd-node failed: secrets "rook-csi-rbd-node" not found'
  - 'MountVolume.SetUp failed for volume "pvc-1" : fetching NodePublishSecretRef rook-ceph/rook-csi-rbd-node failed: secrets "rook-csi-rbd-node" not found'
  - 'AttachVolume.Attach failed for volume "pvc-1" : failed to load secret "rook-ceph/rook-csi-rbd-provisioner": secrets "rook-csi-rbd-provisioner" not found'
  source:
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_attacher.go
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go
  - https://github.com/kubernetes-csi/external-attacher/blob/v4.12.0/pkg/controller/csi_handler.go
- id: csi-id-client
  says:
  - '--id client.{user}'
  - '-o name=client.{user},secret'
  overrides: [csi-mount-error-13-permission-denied]
  lasts: true
  means: the CSI secret has the Ceph user as client.{user}, and ceph-csi prepends client. again
  cure: Write only {user} into userID of the secret (adminID in those of old CephFS drivers), without a line break at its end. The volume is retried automatically.
  look: ['PersistentVolume/{pv} spec.csi.nodeStageSecretRef']
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p ''{"stringData":{"userID":"{user}"}}''', if: 'for the secret that the StorageClass names'}
  seen:
  - 'an error (exit status 1) occurred while running rbd args: [--id client.admin -m 192.0.2.5:6789 --keyfile=***stripped*** map kube/csi-vol-1 --device-type krbd]'
  - 'an error (exit status 32) occurred while running mount args: [-t ceph 192.0.2.5:6789:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/cephfs.csi.ceph.com/3/globalmount -o name=client.admin,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=cephfs,_netdev] stderr: mount error 13 = Permission denied'
  source: 'https://github.com/ceph/ceph-csi/issues/996'
- id: csi-missing-id-field-secrets
  says: 'missing ID field ''{field}'' in secrets'
  means: 'the CSI secret has no key {field}'
  cure: 'Name the secrets that Rook writes in the StorageClass: rook-csi-rbd-provisioner and rook-csi-rbd-node, or rook-csi-cephfs-provisioner and rook-csi-cephfs-node. In a secret of your own add {field} with the Ceph user without "client.". Older ceph-csi wants adminID and adminKey for CephFS; give both pairs.'
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name'
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"{field}":"<user>"}}''', if: 'for a secret of your own'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'or with the secrets of Rook in the file'}
  seen: 'rpc error: code = InvalidArgument desc = failed to get admin credentials from node stage secrets: missing ID field ''adminID'' in secrets'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/credentials.go
- id: csi-missing-id-field-userid-secrets
  says: 'missing ID field ''userID'' in secrets'
  if: ['Object spec.fenceState']
  releases: 'ceph-csi =3.10.0'
  lasts: true
  means: ceph-csi 3.10.0 looks for userID and userKey in the Secret when it fences CephFS clients, and the Secret for that has adminID and adminKey
  cure: Upgrade ceph-csi to 3.10.1 or later (Rook 1.13.1). Until then make sure that the dead node stays powered off. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: a blocklist entry cuts off every Ceph client at that address, so make sure that the node is down and that no other node shares the address
    advice: Then lock it out by hand with "ceph osd blocklist add <address> <seconds>", for a time that outlasts the repair.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist add <address> <seconds>', if: 'once it is certain that the node is down, with a time that outlasts the repair (else one hour)', hazard: stop-io}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'rpc error: code = InvalidArgument desc = missing ID field ''userID'' in secrets'
  source: https://github.com/ceph/ceph-csi/commit/51faa2ad7
- id: csi-missing-key-field-secrets
  says: 'missing key field ''{field}'' in secrets'
  means: 'the CSI secret has no value under {field}'
  cure: Put the key of the Ceph user ("ceph auth get-key") under {field}. If Rook wrote the secret, restart rook-ceph-operator, which writes it again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook wrote the secret'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"{field}":"<key>"}}''', if: 'for a secret of your own, with what ceph auth get-key prints'}
  seen: 'rpc error: code = Internal desc = missing key field ''userKey'' in secrets'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/credentials.go
- id: csi-mountvolume-provided-secret-empty
  says: 'MountVolume{...}provided secret is empty'
  means: the volume names no secret for mounting, since its StorageClass had none when the volume was created
  cure: 'Recreate the StorageClass with csi.storage.k8s.io/node-stage-secret-name and -namespace (Rook: rook-csi-rbd-node or rook-csi-cephfs-node). An existing PersistentVolume needs spec.csi.nodeStageSecretRef, which cannot be added in place: first set its reclaim policy to Retain, and save it and its PVC as YAML.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  look: ['PersistentVolume/{pv} spec.csi.nodeStageSecretRef']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with node-stage-secret-name and -namespace in the file'}
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if the volume holds data, before its object is recreated'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- id: csi-not-valid-namespace-name
  says: '"{namespace}" is not a valid namespace name'
  unless: 'resolved to'
  means: the class looks for its secret in namespace "{namespace}", which is not a valid namespace name
  cure: Delete the class and recreate it with the namespace of the CephCluster in the parameters csi.storage.k8s.io/...-secret-namespace. Existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with {ns} in every secret-namespace'}
  seen: 'failed to provision volume with StorageClass "block": "rook_ceph" is not a valid namespace name'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-not-valid-secret-name
  says: 'which is not a valid secret name'
  lasts: true
  means: a class names its secret with a placeholder, which does not expand to a valid name here
  cure: 'Recreate the StorageClass or VolumeSnapshotClass with the plain name of the secret, as Rook''s examples have it: rook-csi-rbd-provisioner and rook-csi-rbd-node, for CephFS rook-csi-cephfs-provisioner and rook-csi-cephfs-node.'
  look: ['StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass has the placeholder, with the plain name of the secret'}
  seen: '"${pvc.annotations[''team'']}" resolved to "" which is not a valid secret name'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-not-valid-secret-name-class-names-no-possible
  says: '"{secret}" is not a valid secret name'
  unless: 'resolved to'
  lasts: true
  means: the class names a secret "{secret}", which is not a valid Secret name
  cure: Delete the class and recreate it with plain names of the secret and of its namespace in the parameters csi.storage.k8s.io/...-secret-name and -secret-namespace. Existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with plain names in secret-name and secret-namespace'}
  seen: 'failed to provision volume with StorageClass "block": "Rook_CSI" is not a valid secret name'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-open-etc-ceph-keyring-read-only-file
  says: 'open /etc/ceph/keyring: read-only file system'
  lasts: true
  means: the ConfigMap that is mounted at /etc/ceph has no key named keyring, so the driver tries to create this file and is denied
  cure: Add the key keyring with an empty value to ConfigMap ceph-config, next to ceph.conf; the pods start with it on their next attempt.
  run:
  - {changes: 'kubectl -n {object_ns} patch configmap ceph-config --type merge -p ''{"data":{"keyring":""}}'''}
  seen: 'F0307 04:14:48.391716 2616501 cephcsi.go:242] failed to write ceph configuration file (open /etc/ceph/keyring: read-only file system)'
  source: https://github.com/ceph/ceph-csi/issues/6252
- id: csi-provided-secret-empty
  says: 'provided secret is empty'
  weak: true
  means: the StorageClass or volume names no secret for this step, or the secret has no data
  cure: Add the missing pair csi.storage.k8s.io/...-secret-name and -secret-namespace (provisioner, controller-expand, node-stage) to the StorageClass by recreating it. Existing volumes keep what their PersistentVolume says in spec.csi. Pending deletions then go on, so first set the reclaim policy of Released volumes to Retain if their data is needed.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the missing pair of secret-name and secret-namespace in the file'}
  seen: 'GRPC error: rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/issues/783
- id: csi-rbd-failed-add-secret-kernel
  says: 'rbd: failed to add secret ''{user}'' to kernel'
  lasts: true
  means: the kernel of this node does not support the key type of {user} (usually the newer aes256k)
  cure: Upgrade the nodes to Linux 7.0 or a kernel with the backport (Talos 1.14). Until then the CSI keys must be of type aes; before you rotate them, check which generations mounted volumes still use. Change kernels on one drained node at a time, and wait until Ceph is healthy in between.
  risky:
    interrupts: a rotation deletes the keys of mounted volumes, unless keepPriorKeyCountMax covers every generation that is still in use (at least 1)
    advice: 'To go back to aes, set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration, a keyGeneration that is one higher, and that keepPriorKeyCountMax.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"allowedCiphers":["aes","aes256k"],"csi":{"keyType":"aes","keyRotationPolicy":"KeyGeneration","keyGeneration":<generation>,"keepPriorKeyCountMax":<count>}}}}}''', if: 'until all nodes have such a kernel, with a generation that is one higher, and a count that covers all generations in use (at least 1)'}
  seen: 'rbd: failed to add secret ''csi-rbd-node.2'' to kernel rbd: map failed: (524) Unknown error 524'
  source: https://github.com/siderolabs/talos/issues/14385
- id: csi-rbd-map-failed-13-permission-denied
  says: 'rbd: map failed: (13) Permission denied'
  means: the Ceph user of the node plugin lacks caps, often the cap needed to blocklist the dead owner of an exclusive lock
  cure: Give the user mon "profile rbd" and osd "profile rbd". Rook's own user client.csi-rbd-node has them. If the kernel log says "failed to blocklist client", only images with the feature exclusive-lock are affected. Repeat the caps that the user has, as "ceph auth caps" replaces all, and never change those of client.admin.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of the user of the node plugin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'if it lacks them, repeating the other caps that it has'}
  seen: 'rbd: sysfs write failed rbd: map failed: (13) Permission denied'
  source: https://github.com/ceph/ceph-csi/issues/5150
- id: csi-rejected-us-non-allowable-root
  says: 'rejected us (non-allowable root ''{path}'')'
  lasts: true
  means: 'the Ceph user may not mount {path}: its MDS caps are limited to another directory'
  cure: Add mds "allow rw path=/volumes/csi", or "allow rw", to the caps of the user in the message. Repeat the caps and paths that it has, as "ceph auth caps" replaces all. Rook's own user client.csi-cephfs-node has them.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''allow r'' mgr ''allow rw'' mds ''allow rw path=/volumes/csi'' osd ''allow rw tag cephfs *=*''', if: 'repeating the other caps and paths that it has'}
  seen: 'client.6071113 mds.0 rejected us (non-allowable root ''/volumes/csi/csi-vol-1'')'
  source: 'https://github.com/rook/rook/issues/4494'
- id: csi-resolved-not-valid-namespace-name
  says: '"{template}" resolved to "{namespace}" which is not a valid namespace name'
  means: a class takes the namespace of its secret from the placeholder {template}, which expands to "{namespace}" here, an invalid name
  cure: Recreate the class with a fixed namespace, which for Rook is that of the CephCluster. Existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with {ns} in place of the placeholder'}
  seen: '"${pvc.namespace}_csi" resolved to "shop_csi" which is not a valid namespace name'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-secrets-specified-both
  says: 'secrets specified, Both must be specified'
  lasts: true
  means: 'the StorageClass gives only the name or only the namespace of a CSI secret'
  cure: Recreate the StorageClass with both parameters of the pair, csi.storage.k8s.io/...-secret-name and ...-secret-namespace.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with both secret-name and secret-namespace in the file'}
  seen: 'failed to get name and namespace template from params: either name and namespace for Provisioner secrets specified, Both must be specified'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-secrets-specified-parameters-both-csi
  says: 'secrets specified in parameters with both "csi" and'
  means: 'the class names the same secret twice, with the old parameters csi...SecretName and the new ones csi.storage.k8s.io/...-secret-name'
  cure: Delete the class and recreate it with the csi.storage.k8s.io/ parameters alone. Existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with the csi.storage.k8s.io/ parameters alone'}
  seen: 'failed to get name and namespace template from params: Provisioner secrets specified in parameters with both "csi" and "csi.storage.k8s.io/" keys'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-secrets-specified-parameters-but-value-either
  says: 'secrets specified in parameters but value of either namespace or name is empty'
  lasts: true
  means: 'the class has a parameter for a secret whose value is empty'
  cure: Delete the class and recreate it with plain names of the secret and of its namespace in the parameters csi.storage.k8s.io/...-secret-name and -secret-namespace. Existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with plain names in secret-name and secret-namespace'}
  seen: 'failed to get name and namespace template from params: Provisioner secrets specified in parameters but value of either namespace or name is empty'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
