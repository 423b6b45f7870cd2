messages:
- id: rook-all-ip-address-not-same-type
  says: 'all ip address are not of same type'
  lasts: true
  means: the external addresses in the CephCluster or CephObjectStore mix IPv4 and IPv6, and one service accepts only one family
  cure: 'Write addresses of one family into spec.monitoring.externalMgrEndpoints of the CephCluster and spec.gateway.externalRgwEndpoints of the CephObjectStore.'
  possible_fields: ['CephCluster spec.monitoring.externalMgrEndpoints', 'CephObjectStore/{store} spec.gateway.externalRgwEndpoints']
  seen: 'failed to create external metrics endpoint: all ip address are not of same type [192.168.1.10 fd00::10]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/network.go
- id: rook-auth-caps-command-failed
  says: '''auth caps {user}'' command failed'
  lasts: true
  means: the script could not change the caps of the Ceph user {user}
  cure: Run it with the admin key of the Ceph cluster (--ceph-conf and --keyring), where "ceph status" works. If the text after it says that a capability is unknown, upgrade Ceph or use the script from a Rook version that matches it.
  seen: 'Execution Failed: ''auth caps client.csi-rbd-node'' command failed. Error: access denied'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-cannot-find-monitoring-endpoint-prometheus-module
  says: 'can''t find monitoring_endpoint, prometheus module might not be enabled'
  means: the mgr module prometheus is off on the external Ceph cluster, so the script finds no address for metrics
  cure: Run "ceph mgr module enable prometheus" on the Ceph side and rerun the script, or give it --skip-monitoring-endpoint.
  run:
  - {changes: 'ceph mgr module enable prometheus', on: 'external-ceph'}
  seen: 'Execution Failed: can''t find monitoring_endpoint, prometheus module might not be enabled, enable the module by running ''ceph mgr module enable prometheus'''
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-cluster-name-not-found-set-flag
  says: 'k8s_cluster_name not found, please set the ''--k8s-cluster-name'' flag'
  lasts: true
  means: the script is asked to update users that belong to one Kubernetes cluster, and does not know which
  cure: Rerun create-external-cluster-resources.py with --upgrade and pass the same --k8s-cluster-name as when the users were created; "ceph auth ls" shows it at the end of their names.
  seen: 'Execution Failed: k8s_cluster_name not found, please set the ''--k8s-cluster-name'' flag'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-create-update-mgr-endpoint-ports-0-port
  says: 'failed to create or update mgr endpoint{...}ports[0].port: Invalid value: 0'
  lasts: true
  means: 'the CephCluster of the external cluster names addresses of mgrs, but no port for their metrics'
  cure: 'Set spec.monitoring.externalMgrPrometheusPort of the CephCluster to 9283, or to the port on which the prometheus module of the external cluster answers.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"externalMgrPrometheusPort":9283}}}''', if: 'unless the external cluster uses another port'}
  fix: ['CephCluster spec.monitoring.externalMgrPrometheusPort = 9283']
  seen: 'failed to configure external metrics endpoint: failed to create or update mgr endpoint: failed to create endpoint "rook-ceph-mgr-external". Endpoints "rook-ceph-mgr-external" is invalid: subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive'
  source: https://github.com/rook/rook/issues/13088
- id: rook-created-either-external-provisioner-csi-ceph
  says:
  - 'created either by the external provisioner ''{...}.csi.ceph.com'''
  - 'csi.ceph.com not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_DISABLE_DRIVER = true']
  releases: 'rook <1.18'
  lasts: true
  means: 'ROOK_CSI_DISABLE_DRIVER is true in the settings of the operator, so Rook starts no CSI driver, and no other one serves these volumes'
  cure: Set ROOK_CSI_DISABLE_DRIVER to "false" in the ConfigMap rook-ceph-operator-config. If CSI is to be installed separately from Rook, install it with the same driver name.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_DISABLE_DRIVER":"false"}}''', if: 'unless CSI is installed apart from Rook'}
  seen:
  - 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.rbd.csi.ceph.com'' or manually by the system administrator.'
  - 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/blob/v1.17.9/pkg/operator/ceph/csi/controller.go
- id: rook-datadirhostpath-must-specified
  says: 'dataDirHostPath must be specified'
  means: the CephCluster of the external cluster names no directory in which Rook keeps its settings
  cure: Set spec.dataDirHostPath of the CephCluster to /var/lib/rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dataDirHostPath":"/var/lib/rook"}}'''}
  fix: ['CephCluster spec.dataDirHostPath = /var/lib/rook']
  seen: 'failed to configure external ceph cluster: dataDirHostPath must be specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster_external.go
- id: rook-does-not-match-data-pools-list
  says: 'doesn''t match from the data-pools list'
  lasts: true
  means: 'the pool given with --cephfs-data-pool-name is not one of the data pools of that filesystem'
  cure: Pass one of the pools that the message lists, or leave --cephfs-data-pool-name out; the script then uses the first one.
  seen: 'Execution Failed: Provided data-pool-name: ''myfs-data1'', doesn''t match from the data-pools list: [''myfs-data0'']'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-endpointslice-discovery-invalid-ipv4-address
  says: 'EndpointSlice.discovery.k8s.io "{slice}" is invalid: {...}IPv4 address'
  in: [rook-ceph-operator, cephcluster, cephobjectstore]
  releases: 'rook >=1.18.0, rook <1.19.0'
  lasts: true
  means: Rook 1.18 always writes the addresses of an external cluster as IPv4, but these are IPv6
  cure: 'Upgrade Rook to 1.19 or later. Until then leave out the IPv6 address: monitoring.externalMgrEndpoints of the CephCluster is only for metrics and may be empty. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  look: ['CephCluster spec.monitoring.externalMgrEndpoints']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"externalMgrEndpoints":null}}}''', if: 'until the upgrade, without metrics of the external cluster'}
  seen: 'EndpointSlice.discovery.k8s.io "rook-ceph-mgr-external" is invalid: endpoints[0].addresses[0]: Invalid value: "fd00::15": must be a valid IPv4 address'
  source: https://github.com/rook/rook/pull/16792
- id: rook-error-eacces-access
  says: 'Error EACCES: access'
  if: ['CephCluster spec.external.enable = true']
  means: the operator uses a restricted user of the external Ceph cluster, which may not create or change anything there
  cure: Create pools on the Ceph side, and use the StorageClasses of the import script (ceph-rbd, cephfs).
  risky:
    loses: Helm deletes the objects that leave the values, and with an admin key Rook then deletes their pools
    advice: Only in the Helm release of the external cluster, and only with a restricted user, empty cephBlockPools, cephFileSystems and cephObjectStores in the values, as in values-external.yaml.
  seen: 'failed to create pool "ceph-blockpool".: failed to create replicated crush rule "ceph-blockpool": failed to create crush rule ceph-blockpool. Error EACCES: access denied: exit status 13'
  source: 'https://github.com/rook/rook/issues/13088'
- id: rook-error-eacces-access-denied
  says: 'Error EACCES: access denied'
  means: the Ceph user of the operator may not create or change this, as is the case for the restricted user of an external cluster
  cure: In a local cluster restore the caps of client.admin. For an external cluster create pools on the Ceph side, and use the StorageClasses of the import script (ceph-rbd, cephfs).
  risky:
    loses: Helm deletes the objects that leave the values, and with an admin key Rook then deletes their pools
    advice: Only for an external cluster with a restricted user, empty cephBlockPools, cephFileSystems and cephObjectStores in the chart values, as in values-external.yaml.
  seen: 'failed to create pool "ceph-blockpool".: failed to create replicated crush rule "ceph-blockpool": failed to create crush rule ceph-blockpool. Error EACCES: access denied: exit status 13'
  source: https://github.com/rook/rook/issues/13088
- id: rook-exit-status-13
  says: 'exit status 13'
  in: [rook-ceph-operator, cephblockpool, cephfilesystem, cephobjectstore]
  weak: true
  means: Ceph refused a command, because the user of the operator may not run it, as is the case for the restricted user of an external cluster
  cure: 'External cluster: create pools, filesystems and users on the Ceph side. Do not just import the admin key: Rook would then change or delete the pools there that objects here name. Local cluster: the admin key changed; put the one that the monitors know into the Secret rook-ceph-mon.'
  risky:
    loses: if the operator has or gets an admin key, deleting such an object also deletes the pool, filesystem or user of that name in Ceph
    advice: Only for an external cluster that keeps its restricted user, delete the objects here that never became ready.
  seen: 'failed to create pool "replicapool": failed to create replicated crush rule "replicapool": failed to create crush rule replicapool: exit status 13'
  source: https://github.com/rook/rook/issues/6431
- id: rook-external-cluster-ceph-version-major-higher
  says: 'external cluster ceph version is a major version higher'
  weak: true
  means: the external Ceph cluster runs a newer major version than the operator's Ceph binaries, which can then fail in odd ways
  cure: Upgrade Rook to a version that supports the Ceph version of the provider, and set spec.cephVersion.image of the external CephCluster, if it has one, to the same version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephCluster spec.cephVersion.image']
  seen: 'external cluster ceph version is a major version higher "20.2.1-0 tentacle" than the local cluster "19.2.3-0 squid", consider upgrading'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/version/version.go
- id: rook-external-rados-namespace-deletion-not-supported
  says: 'external rados namespace deletion is not supported'
  weak: true
  means: the rados namespace is in an external cluster, where Rook deletes nothing
  cure: 'Nothing is lost: the rados namespace and its images stay on the external cluster.'
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: If nobody needs its images any more, remove them and then the namespace there, with rbd namespace remove.
  seen: 'external rados namespace deletion is not supported, delete it manually'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/radosnamespace/controller.go
- id: rook-external-subvolume-group-deletion-not-supported
  says: 'external subvolume group deletion is not supported, delete it manually'
  means: the group is on an external Ceph cluster, where Rook deletes nothing
  cure: The Kubernetes object goes away automatically. The group and its volumes stay on the Ceph side.
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: Delete the group there only if no cluster uses its volumes.
  seen: 'external subvolume group deletion is not supported, delete it manually'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/subvolumegroup/controller.go
- id: rook-external-subvolume-group-deletion-not-supported-before-1-19
  says: 'external subvolume group "{group}" deletion is not supported'
  releases: 'rook <1.19'
  weak: true
  means: the group is on an external Ceph cluster, where Rook deletes nothing
  cure: The Kubernetes object goes away automatically. The group and its volumes stay on the Ceph side.
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: Delete the group there only if no cluster uses its volumes.
  seen: 'external subvolume group "rook-ceph/csi" deletion is not supported, delete it manually'
  source: https://github.com/rook/rook/blob/v1.17.9/pkg/operator/ceph/file/subvolumegroup/controller.go
- id: rook-failed-create-client-crash-ceph-keyring
  says: 'failed to create "client.crash" ceph keyring'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: Rook wants to create a key for the crash collector in the external Ceph cluster, and its user may not create keys there
  cure: 'Set spec.crashCollector.disable of the CephCluster to true; an external cluster collects its crashes itself.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"crashCollector":{"disable":true}}}'''}
  fix: ['CephCluster spec.crashCollector.disable = true']
  seen: 'failed to configure external ceph cluster: failed to create crash collector kubernetes secret: failed to create "client.crash" ceph keyring: failed get-or-create-key client.crash: exit status 13'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/cluster-external.yaml
- id: rook-failed-find-rgw-admin-ops-secret
  says: 'failed to find {key_name} "{key}" for rgw admin ops in secret "{secret}"'
  lasts: true
  means: 'the Secret {secret} with the keys for the external object store has no entry {key}'
  cure: 'Run create-external-cluster-resources.py on the external cluster with --rgw-endpoint, and import its output again; or write accessKey and secretKey of the user rgw-admin-ops-user into the Secret.'
  run:
  - {changes: 'kubectl -n {ns} patch secret {secret} --type merge -p ''{"stringData":{"accessKey":"<access-key>","secretKey":"<secret-key>"}}''', if: 'with the keys of the user rgw-admin-ops-user'}
  seen: 'failed to find accessKey "accessKey" for rgw admin ops in secret "rgw-admin-ops-user"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/admin.go
- id: rook-failed-get-address-type-ip
  says: 'failed to get the address type for ip address "{address}"'
  if: ['CephCluster spec.monitoring.externalMgrEndpoints']
  lasts: true
  means: '{address} in spec.monitoring.externalMgrEndpoints of the CephCluster is not an IP address'
  cure: 'Write the IP addresses of the managers of the external cluster into spec.monitoring.externalMgrEndpoints, not their names.'
  field: 'CephCluster spec.monitoring.externalMgrEndpoints'
  seen: 'failed to get the addressType: failed to get the address type for ip address "ceph1.example.com": ParseAddr("ceph1.example.com"): unexpected character'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/network.go
- id: rook-failed-get-ceph-status-operator-does-not-reach
  says: 'failed to get ceph status.'
  if: ['CephCluster spec.external.enable = true']
  weak: true
  means: the operator cannot reach the monitors of the external Ceph cluster, or they reject its user
  cure: 'Make sure that the addresses in the ConfigMap rook-ceph-mon-endpoints are still those of the external monitors, and allow traffic on ports 3300 and 6789 from the pods to the monitors, also in the firewall of their hosts. If only the nodes reach them, give the pods a route, or set hostNetwork in the operator''s Deployment (useOperatorHostNetwork in the chart). If an address or the key changed, correct it in that ConfigMap, or in ceph-secret of the Secret rook-ceph-mon: the import script overwrites neither.'
  risky:
    interrupts: moving the CSI plugins to the host network hangs all volumes that are mounted, so unmount them first
    advice: If the CSI plugins are on the pod network and cannot reach the monitors either, move them to the host network (CSI_ENABLE_HOST_NETWORK up to Rook 1.19).
  possible_fields: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'if the key changed'}
  - {reads: 'kubectl rookdoctor diagnose'}
  seen: 'E | ceph-cluster-controller: failed to get ceph status. failed to get status. . timed out: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/external-cluster/external-cluster.md
- id: rook-failed-get-external-mon-quorum-status
  says: 'failed to get external mon quorum status'
  means: the operator can reach none of the mons that the ConfigMap rook-ceph-mon-endpoints lists, or its user may not query them
  cure: 'Open ports 3300 and 6789 from the pods to the mons of the provider. If all mons moved, correct the addresses in ConfigMap rook-ceph-mon-endpoints to those of "ceph mon dump". "Permission denied": put the right key into ceph-secret of the Secret rook-ceph-mon, which the import script does not overwrite.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'if this CephCluster is the external one, and all mons moved'}
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'if this CephCluster is the external one, and permission is denied, with the right key'}
  seen: 'failed to check mon health. failed to get external mon quorum status: mon quorum status failed: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-failed-list-watchers-cephfs-subvolumename
  says: 'failed to list watchers for cephfs subvolumeName'
  if: ['CephCluster spec.external.enable = true']
  releases: 'rook >=1.15.0, rook <1.15.4'
  means: a node is tainted as out of service, and the Ceph user of this external cluster may not query the MDS for its clients, so Rook cannot fence the lost node
  cure: Run create-external-cluster-resources.py of Rook 1.15.3 or later with --upgrade on the external cluster, which adds that cap. Rook 1.15.4 and later no longer fence nodes. In any case, confirm that the lost node is off before its volumes are used elsewhere.
  run:
  - {changes: 'python3 create-external-cluster-resources.py --upgrade', on: 'external-ceph', if: 'with the script of Rook 1.15.3 or later', hazard: loosen-security}
  seen: 'E | ceph-cluster-controller: failed to handle node failure. failed to fence cephFS volumes: failed to list watchers for cephfs subvolumeName csi-vol-0d8a. exit status 13'
  source: https://github.com/rook/rook/pull/14722
- id: rook-failed-list-watchers-pool-imagename
  says: 'failed to list watchers for pool/imageName'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: the user of the external cluster may not query which nodes use an RBD image, so volumes of a lost node are not released
  cure: Run create-external-cluster-resources.py of Rook 1.12.5 or later with --upgrade on the external cluster; it gives client.healthchecker the cap "profile rbd-read-only".
  run:
  - {changes: 'python3 create-external-cluster-resources.py --upgrade', on: 'external-ceph', if: 'with the script of Rook 1.12.5 or later', hazard: loosen-security}
  seen: 'failed to fence rbd volumes: failed to list watchers for pool/imageName replicapool/csi-vol-1: exit status 1'
  source: https://github.com/rook/rook/pull/12941
- id: rook-failed-list-watchers-pool-imagename-rook-asks-external
  says: 'failed to list watchers for pool/imageName'
  if: ['CephCluster spec.external.enable = true']
  releases: 'rook >=1.12.0, rook <1.12.8'
  lasts: true
  means: this Rook version queries an external cluster as client.admin which nodes use a volume, and it has no key for that user
  cure: Upgrade Rook to 1.12.8 or later, and run its create-external-cluster-resources.py with --upgrade on the external cluster, which gives client.healthchecker the cap "profile rbd-read-only". Until then confirm that the lost node is off before its volumes are used elsewhere. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: all Ceph clients at that address are cut off, so check that only the lost node uses it
    advice: If you cannot confirm that, fence the node by hand with "ceph osd blocklist add".
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.12.8', if: 'on Rook 1.12, without Helm'}
  - {changes: 'python3 create-external-cluster-resources.py --upgrade', on: 'external-ceph', if: 'then, with the script of that version', hazard: loosen-security}
  - {disrupts: 'ceph osd blocklist add <address of the node> <seconds>', on: 'external-ceph', if: 'until then, only for the lost node, with a time that outlasts the repair (else one hour)', hazard: stop-io}
  seen: 'failed to fence rbd volumes: failed to list watchers for pool/imageName replicapool/csi-vol-1: exit status 1'
  source: https://github.com/rook/rook/commit/ef4dd76df
- id: rook-filesystem-provided-not-found-fs-list
  says: 'Filesystem provided, ''{fs}'', is not found in the fs-list'
  lasts: true
  means: 'the external Ceph cluster has no filesystem {fs}'
  cure: 'Give the script a name that "ceph fs ls" shows with --cephfs-filesystem-name.'
  run:
  - {reads: 'ceph fs ls', on: 'external-ceph', if: 'for the right name'}
  seen: 'Execution Failed: Filesystem provided, ''myfs'', is not found in the fs-list: [''cephfs'']'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-flag-rbd-data-pool-name-contains
  says: 'flag as the rbd data pool name contains ''.'' or ''_'''
  means: the name of the pool has a dot or an underscore, which Kubernetes object names cannot have
  cure: Rerun create-external-cluster-resources.py with --alias-rbd-data-pool-name and a name without dots or underscores.
  seen: 'please set the ''--alias-rbd-data-pool-name'' flag as the rbd data pool name contains ''.'' or ''_'''
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-get-controller-publish-secret
  says: 'failed to get controller publish secret from k8s: failed to get secret "{secret}"'
  releases: 'rook >=1.19'
  lasts: true
  means: the CSI driver needs the Secret {secret} to detach a volume, and it does not exist, usually since this external cluster was imported with differently named Secrets
  cure: Create a Secret {secret} in the same namespace with userID and userKey of the provisioner Secret that the StorageClass names. Waiting volumes are then detached automatically. Rook 1.19.8 and 1.20.2 name the right Secret in StorageClasses that are reimported.
  look: ['StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name']
  run:
  - {changes: 'kubectl -n {ns} get secret <provisioner secret> -o json | jq ''.metadata={"name":"{secret}"}'' | kubectl -n {ns} create -f -', if: 'with the provisioner Secret of the StorageClass'}
  seen: 'rpc error: code = Unknown desc = failed to get controller publish secret from k8s: failed to get secret "rook-csi-rbd-provisioner" in namespace "rook-ceph" information: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/rook/rook/issues/16956
- id: rook-higher-than-external-cluster-version
  says: 'is higher than the external cluster version'
  releases: 'rook <1.20.5'
  means: the Ceph image of this external CephCluster is newer than what the provider runs; or, if the line names the same version twice, this Rook version mistakes another build of it for a newer one
  cure: Set spec.cephVersion.image of the external CephCluster, never of a local one, to the exact image that the provider runs. For the same version in different builds Rook 1.20.5 or later is enough.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'only if this CephCluster is the external one, with the image that the provider runs'}
  seen: 'local cluster ceph version "19.2.3-0 squid" is higher than the external cluster version "19.2.3-0 squid", this must never happen'
  source: https://github.com/rook/rook/commit/058cdc234
- id: rook-ignore-external-mon-ids-cluster-spec-running
  says: 'ignore external mon IDs in cluster spec: cluster is running in {mode} mode'
  weak: true
  lasts: true
  means: spec.mon.externalMonIDs has no effect in a cluster of this kind, and Rook ignores the mons that it names
  cure: 'Remove spec.mon.externalMonIDs from the CephCluster. Mons outside Kubernetes can join only a cluster that Rook runs itself and that is not stretched.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"externalMonIDs":null}}}'''}
  fix: ['CephCluster no spec.mon.externalMonIDs']
  seen: 'ignore external mon IDs in cluster spec: cluster is running in stretch mode'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
- id: rook-invalid-create-external-mode-enabled-cannot-mon
  says: 'invalid create : external mode enabled cannot have mon,dashboard,monitoring,network'
  releases: 'rook <1.13'
  means: the CephCluster is external, and has settings that only a local cluster can have; Rook up to 1.12 rejects it then
  cure: Leave only spec.external, crashCollector, healthCheck and cephVersion in it, as cluster-external.yaml has them. If it has mons and OSDs of its own, remove nothing, and set spec.external.enable to false.
  seen: 'admission webhook "cephcluster-wh-rook-ceph-admission-controller-rook-ceph.rook.io" denied the request: invalid create : external mode enabled cannot have mon,dashboard,monitoring,network,disruptionManagement,storage fields in CR'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/apis/ceph.rook.io/v1/cluster.go
- id: rook-invalid-user-health-checker-key
  says: 'invalid user health checker key for user "{user}"'
  means: the key ceph-secret in the Secret rook-ceph-mon is not the plain key of {user}
  cure: 'On the Ceph side read the key with "ceph auth get-key {user}" and put it, nothing else, into ceph-secret of the Secret rook-ceph-mon. Then restart the operator.'
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'if this CephCluster is the external one, with what ceph auth get-key {user} prints on the Ceph side'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'failed to configure external ceph cluster: invalid user health checker key for user "client.healthchecker"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster_external.go
- id: rook-ip-enter-addresses-all-ceph-mgrs
  says: 'to IP failed. Please enter the IP addresses of all the ceph-mgrs'
  means: the script cannot resolve the hostname of a mgr to an address
  cure: Rerun create-external-cluster-resources.py with --monitoring-endpoint and the addresses of all mgrs, separated by commas.
  seen: 'Conversion of host: pve1 to IP failed. Please enter the IP addresses of all the ceph-mgrs with the ''--monitoring-endpoint'' flag'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-mandatory-flag-not-found-set-cluster-name
  says: 'mandatory flag not found, please set the ''--k8s-cluster-name'' flag'
  lasts: true
  means: the script is asked to create users for this cluster only (--restricted-auth-permission), and needs a name to tell them apart
  cure: Rerun create-external-cluster-resources.py with --k8s-cluster-name and a name of your own for this Kubernetes cluster, in addition to the pool or filesystem that it may use.
  seen: 'Execution Failed: mandatory flag not found, please set the ''--k8s-cluster-name'' flag'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-missing-configuration-cluster-id
  says: 'missing configuration for cluster ID "{id}"'
  if: ['CephCluster spec.external.enable = true', 'ConfigMap/rook-ceph-operator-config data.ROOK_USE_CSI_OPERATOR = true']
  releases: 'rook >=1.15.0, rook <1.17.0'
  lasts: true
  means: the CSI operator is switched on, and these Rook versions do not tell it where an external Ceph cluster is
  cure: Upgrade Rook to 1.17 or later. Pending PVCs are then provisioned automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: 'Until the upgrade you can set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config, but only while no volume is mounted: this Rook leaves the drivers of the CSI operator running beside its own.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'unless Rook is upgraded to 1.17, and if no volume is mounted with ceph-fuse or rbd-nbd, only while no volume is mounted'}
  seen: 'rpc error: code = InvalidArgument desc = failed to fetch monitor list using clusterID (rook-ceph-external): missing configuration for cluster ID "rook-ceph-external"'
  source: https://github.com/rook/rook/commit/8ffb80f3d
- id: rook-mon-quorum-status-failed
  says: 'mon quorum status failed'
  if: ['CephCluster spec.external.enable = true']
  weak: true
  means: the monitors of the external cluster do not answer the operator, or reject the user that was imported
  cure: Test ports 3300 and 6789 of the addresses in the ConfigMap rook-ceph-mon-endpoints from the nodes of Kubernetes. If the ports are open, run create-external-cluster-resources.py on the Ceph cluster again, and reimport its output. Keep all flags of the first run.
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {reads: 'nc -zv -w 5 <address> 3300', on: 'a node of Kubernetes', if: 'for each of these addresses'}
  seen: 'failed to configure external ceph cluster: mon quorum status failed: exit status 1'
  source: https://github.com/rook/rook/issues/14445
- id: rook-must-never-happen
  says: 'this must never happen'
  in: [rook-ceph-operator]
  weak: true
  means: the Ceph image in the CephCluster is newer than the external Ceph cluster
  cure: Set spec.cephVersion.image of the external CephCluster to the version that the provider runs, or upgrade the provider first.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'only if this CephCluster is the external one, with the version that the provider runs'}
  seen: 'local cluster ceph version "19.2.1-0 squid" is higher than the external cluster version "18.2.4-0 reef", this must never happen'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/version/version.go
- id: rook-no-external-ip-found-exported-service
  says:
  - 'no external IP found in the exported service "{service}"'
  - 'no status conditions available in the exported service "{service}"'
  lasts: true
  means: no controller handles exported services, so {service} has no address for other clusters
  cure: 'Fix the multi-cluster service controller (Submariner with Globalnet): its pods must run, and the ServiceExport must have the condition Valid.'
  risky:
    interrupts: daemons that have exported addresses already depend on them, and other clusters lose access
    advice: Only for a new cluster that no other cluster must reach, switch off spec.network.multiClusterService.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"multiClusterService":{"enabled":false}}}}''', if: 'only if no mon has an exported address yet, and no other cluster must reach the mons'}
  seen:
  - 'failed to export service "rook-ceph-mon-a": no external IP found in the exported service "rook-ceph-mon-a.rook-ceph.svc.clusterset.local"'
  - 'failed to export service "rook-ceph-mon-a": no status conditions available in the exported service "rook-ceph-mon-a.rook-ceph.svc.clusterset.local"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/service.go
- id: rook-no-monitoring-endpoint-found
  says: 'No ''monitoring-endpoint'' found'
  lasts: true
  means: the external Ceph cluster does not report where its metrics are
  cure: 'Enable the module with ceph mgr module enable prometheus in the external cluster and run the script again; or give the addresses of the mgrs with --monitoring-endpoint, or leave monitoring out with --skip-monitoring-endpoint.'
  run:
  - {changes: 'ceph mgr module enable prometheus', on: 'external-ceph'}
  seen: 'Execution Failed: No ''monitoring-endpoint'' found'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-not-able-call-admin-ops-api
  says: 'not able to call admin-ops api'
  means: the object gateway did not answer within 30 seconds when the script queried it
  cure: Make sure that the gateway runs and that this host reaches its port, then run the script again. A gateway that was just created needs a minute.
  seen: 'invalid endpoint:, not able to call admin-ops api10.20.0.5:80'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-not-part-external-cluster-monitor-quorum-removing
  says: 'is not part of the external cluster monitor quorum, removing it'
  weak: true
  means: a monitor of the external cluster is down, and Rook has removed its address from the list that new volumes use
  cure: Bring that monitor back in the external cluster; Rook adds it back automatically.
  seen: 'I | op-mon: monitor "c" is not part of the external cluster monitor quorum, removing it'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-not-proper-endpoint
  says: 'Not a proper endpoint: {endpoint}'
  lasts: true
  means: 'the address {endpoint} lacks its port'
  cure: 'Give the address as host and port without a scheme, for example 10.20.0.5:8080, or [fd00::5]:8080 for IPv6.'
  seen: 'Execution Failed: Not a proper endpoint: 10.20.0.5'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-populate-environment-variable
  says: 'Please populate the environment variable {variable}'
  lasts: true
  means: 'the script import-external-cluster.sh does not see the value {variable} from the Ceph side'
  cure: Run create-external-cluster-resources.py with --format bash on the Ceph side, paste all its export lines into the shell, and start the import there with ". import-external-cluster.sh". Use both scripts from the running Rook version.
  seen: 'Please populate the environment variable ROOK_EXTERNAL_FSID'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/import-external-cluster.sh
- id: rook-provide-all-topology-flags-pools-failure-domain
  says: 'provide all the topology flags --topology-pools, --topology-failure-domain-label, --topology-failure-domain-values'
  lasts: true
  means: 'the script got only some of the three flags for topology'
  cure: Rerun create-external-cluster-resources.py with all three, with as many pools as values, in the same order; or leave all of them out.
  seen: 'Execution Failed: provide all the topology flags --topology-pools, --topology-failure-domain-label, --topology-failure-domain-values'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-provided-pool-does-not-exist
  says: 'The provided pool, ''{pool}'', does not exist'
  means: the pool {pool} given to the script does not exist on the external Ceph cluster
  cure: Create the pool there ("ceph osd pool create {pool}", then "rbd pool init {pool}"), or give the script the right --rbd-data-pool-name.
  run:
  - {changes: 'ceph osd pool create {pool} && rbd pool init {pool}', on: 'external-ceph', if: 'if the name is right'}
  seen: 'Execution Failed: The provided pool, ''replicapool'', does not exist'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-provided-rados-namespace-contains-upper-case
  says: 'The provided rados Namespace, ''{name}'', contains upper case'
  lasts: true
  means: the rados namespace {name} has uppercase letters, which Kubernetes object names cannot have
  cure: Create a rados namespace in lowercase on the Ceph side ("rbd namespace create") and give its name to the script with --rados-namespace.
  run:
  - {changes: 'rbd namespace create <pool>/<name>', on: 'external-ceph', if: 'with a name in small letters'}
  seen: 'The provided rados Namespace, ''TenantA'', contains upper case'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-provided-rados-namespace-not-found-pool
  says: 'The provided rados Namespace, ''{name}'', is not found in the pool'
  lasts: true
  means: 'the pool of the external Ceph cluster has no rados namespace {name}'
  cure: Create it first with "rbd namespace create <pool>/{name}" on the Ceph side, or correct --rados-namespace, and rerun the script.
  run:
  - {changes: 'rbd namespace create <pool>/{name}', on: 'external-ceph', if: 'if the name is right'}
  seen: 'The provided rados Namespace, ''tenant-a'', is not found in the pool ''replicapool'''
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-provided-rbd-data-pool-name-does-not-exist
  says: 'Provided rbd_data_pool name, {pool}, does not exist'
  lasts: true
  means: 'with --rbd-metadata-ec-pool-name, --rbd-data-pool-name must name an erasure-coded pool, and the external cluster has none called {pool}'
  cure: 'Give the name of the erasure-coded pool with --rbd-data-pool-name. If {pool} is a replicated pool, leave --rbd-metadata-ec-pool-name out.'
  seen: 'Execution Failed: Provided rbd_data_pool name, replicapool, does not exist'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-provided-rbd-ec-metadata-pool-name
  says: 'Provided rbd_ec_metadata_pool name, {pool}, does not exist'
  lasts: true
  means: '--rbd-metadata-ec-pool-name must name a replicated pool, and the external cluster has none called {pool}'
  cure: Create a replicated pool for the metadata in the external cluster, give it the application rbd, and pass its name. The erasure-coded pool itself goes in --rbd-data-pool-name.
  seen: 'Execution Failed: Provided rbd_ec_metadata_pool name, rbd-meta, does not exist'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-provided-rgw-endpoint-invalid-http-status-code
  says: 'The provided rgw endpoint, ''{endpoint}'', is invalid with http status code'
  lasts: true
  means: the gateway {endpoint} answers, but rejects the admin user that the script created for Rook
  cure: Give the script the gateway of this same Ceph cluster with --rgw-endpoint, and with multisite its --rgw-realm-name, --rgw-zonegroup-name and --rgw-zone-name, so that the user is created where the gateway looks for it. Upgrade Ceph if it does not support the cap info=read.
  seen: 'The provided rgw endpoint, ''10.0.0.5:8080'', is invalid with http status code: 403'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-provided-topology-pools-different-length
  says: 'The provided topology pools, {...}are of different length'
  lasts: true
  means: 'not every topology pool has its own failure domain value'
  cure: Give as many names with --topology-pools as values with --topology-failure-domain-values, in the same order and comma-separated without spaces.
  seen: 'Execution Failed: The provided topology pools, ''[''p1'', ''p2'', ''p3'']'', and topology failure domain, ''[''a'', ''b'']'',are of different length, ''3'' and ''2'' respctively'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/external-cluster/topology-for-external-mode.md
- id: rook-providing-both-rook-external-admin-secret-user
  says: 'Providing both ROOK_EXTERNAL_ADMIN_SECRET and ROOK_EXTERNAL_USER_SECRET is not supported'
  means: both kinds of keys are set in the shell that runs import-external-cluster.sh
  cure: Unset one of the two variables, usually ROOK_EXTERNAL_ADMIN_SECRET, and rerun the script.
  run:
  - {changes: 'unset ROOK_EXTERNAL_ADMIN_SECRET', if: 'in the shell of the import'}
  seen: 'Providing both ROOK_EXTERNAL_ADMIN_SECRET and ROOK_EXTERNAL_USER_SECRET is not supported, choose one only.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/import-external-cluster.sh
- id: rook-quorum-status-command-failed
  says: '''quorum_status'' command failed'
  means: 'the script cannot talk to the monitors of the external Ceph cluster'
  cure: 'Run it on a host of that cluster where ceph status works, or inside cephadm shell. Elsewhere pass --ceph-conf and --keyring with copies of ceph.conf and of the admin''s keyring.'
  seen: 'Execution Failed: ''quorum_status'' command failed.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-rgw-admin-ops-user-not-found
  says: '"rgw-admin-ops-user" not found'
  lasts: true
  means: 'the object store is external, and the Secret rgw-admin-ops-user with the keys of the user that manages it was never imported'
  cure: Run create-external-cluster-resources.py on the external Ceph cluster again, now with --rgw-endpoint, and import its output with import-external-cluster.sh. That creates the Secret, and the operator then continues automatically. Keep all flags of the first run.
  run:
  - {changes: 'python3 create-external-cluster-resources.py <former flags> --rgw-endpoint <address>:<port> --format bash', on: 'external-ceph', if: 'with the flags of the first time'}
  seen: 'failed to check for object buckets. failed to get admin ops API context: failed to create or retrieve rgw admin ops user: Secret "rgw-admin-ops-user" not found'
  source: https://github.com/rook/rook/issues/14211
- id: rook-secret-rook-ceph-exporter-keyring
  says: 'secret "rook-ceph-exporter-keyring" not'
  if: ['CephCluster spec.external.enable = true']
  releases: 'rook >=1.12.0, rook <1.16.0'
  lasts: true
  means: Rook before 1.16 creates no key for the exporter when the Ceph cluster is an external one, but starts the exporter anyway
  cure: 'Set spec.monitoring.metricsDisabled of the CephCluster to true: the external cluster provides its own metrics.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"metricsDisabled":true}}}'''}
  fix: ['CephCluster spec.monitoring.metricsDisabled = true']
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-exporter-keyring" : secret "rook-ceph-exporter-keyring" not found'
  source: 'https://github.com/rook/rook/issues/14275'
- id: rook-unable-connect-endpoint-failed-error
  says: 'unable to connect to endpoint: {endpoint}, failed error'
  lasts: true
  means: the script cannot reach {endpoint}, given for metrics or for the object gateway
  cure: 'Try "curl" on {endpoint} from the machine of the script. Give it the address of the active mgr with --monitoring-endpoint and port 9283, or of a gateway with --rgw-endpoint as address and port; or leave both out for block and file storage alone (--skip-monitoring-endpoint).'
  run:
  - {reads: 'curl -sS -m 10 {endpoint}', on: 'the machine of the script', if: 'on the machine of the script'}
  seen: 'Execution Failed: unable to connect to endpoint: 172.17.0.7:9283, failed error: connection refused'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-unsupported-external-ceph-version
  says:
  - 'unsupported external ceph version "{version} {name}"'
  - 'unsupported ceph version "{version} {name}", need at least'
  means: the external Ceph cluster runs {version}, which is too old for this Rook version
  cure: Upgrade Ceph on the provider side. A new installation can use an older Rook version that still supports it.
  seen:
  - 'failed to validate ceph version between external and local: unsupported external ceph version "14.2.22-0 nautilus", need at least octopus'
  - 'failed to validate ceph version between external and local: unsupported ceph version "14.2.22-0 nautilus", need at least octopus, delete your cluster CR and create a new one with a correct ceph version'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/version/version.go
  - https://github.com/rook/rook/blob/v1.9.13/pkg/operator/ceph/version/version.go
- id: rook-v2-address-type-not-present-port-enable
  says: '''v2'' address type not present, and ''v2-port-enable'' flag is provided'
  lasts: true
  means: the script is asked to use port 3300, and the mons of the external Ceph cluster do not listen there
  cure: Run "ceph mon enable-msgr2" on the Ceph side and rerun the script, or leave out --v2-port-enable.
  run:
  - {changes: 'ceph mon enable-msgr2', on: 'external-ceph'}
  seen: 'Execution Failed: ''v2'' address type not present, and ''v2-port-enable'' flag is provided'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/create-external-cluster-resources.py
- id: rook-waiting-connection-info-external-cluster
  says:
  - 'waiting for connection info of the external cluster'
  - 'waiting for the csi connection info of the external cluster'
  means: the Secret rook-ceph-mon or the ConfigMap rook-ceph-mon-endpoints is missing in the namespace of the external CephCluster
  cure: Run import-external-cluster.sh again with NAMESPACE set to the namespace of the CephCluster and the values that create-external-cluster-resources.py printed on the Ceph side. The operator then connects within a minute.
  seen:
  - 'waiting for connection info of the external cluster. retrying in 1m0s.'
  - 'I | op-mon: waiting for the csi connection info of the external cluster. retrying in 1m0s.'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/cluster_info.go
  - https://github.com/rook/rook/blob/v1.7.11/pkg/operator/ceph/cluster/mon/config.go
- id: rook-waiting-radosnamespace-get-created
  says: 'waiting for radosNamespace to get created'
  releases: 'rook <1.20.4'
  weak: true
  means: import-external-cluster.sh waits for the rados namespace before it has created the Secret that the operator uses to reach the cluster, and gives up after 20 seconds
  cure: 'Use import-external-cluster.sh of Rook 1.20.4 or later, and run it with the same variables: it creates the Secrets first. Nothing is changed on the external cluster.'
  seen: 'waiting for radosNamespace to get created'
  source: https://github.com/rook/rook/commit/56153b344
- id: rook-waiting-subvolumegroup-get-created
  says: 'waiting for subVolumeGroup to get created'
  releases: 'rook >=1.18.7, rook <1.20.4'
  weak: true
  means: import-external-cluster.sh waits for the subvolume group before it has created the Secret that the operator uses to reach the cluster, and gives up after 20 seconds
  cure: 'Use import-external-cluster.sh of Rook 1.20.4 or later, and run it with the same variables: it creates the Secrets first. Nothing is changed on the external cluster.'
  seen: 'waiting for subVolumeGroup to get created'
  source: https://github.com/rook/rook/commit/56153b344
- id: rook-we-validating-calling-adminops-api-through-rgw
  says: 'We are validating by calling the adminops api through rgw-endpoint'
  lasts: true
  means: the gateway behind --rgw-endpoint belongs to a different Ceph cluster than the one from which the script runs
  cure: Give the address of a gateway of this Ceph cluster. If it is the right one, make sure that no proxy or load balancer in front of it leads elsewhere.
  run:
  - {reads: 'ceph orch ps --daemon-type rgw', on: 'external-ceph', if: 'if cephadm runs it, for its gateways'}
  seen: 'The provided rgw Endpoint, ''10.20.0.5:80'', is invalid. We are validating by calling the adminops api through rgw-endpoint and validating the cluster_id '''' is equal to the ceph cluster fsid ''6357d39c'''
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/external/create-external-cluster-resources.py
- id: rook-x509-certificate-signed-unknown-authority
  says: 'x509: certificate signed by unknown authority'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  if: ['Object spec.gateway.sslCertificateRef', 'Object spec.gateway.externalRgwEndpoints']
  releases: 'rook <1.14.12'
  lasts: true
  means: the external gateway has a different certificate than the one that was imported, and this Rook version trusts only that one and not the public CAs
  cure: Put the new certificate, or better that of its CA, into the Secret {value}. Rook 1.14.12, 1.15.5 and later also trust the public CAs.
  run:
  - {changes: 'kubectl -n {ns} create secret generic {value} --from-file=cert=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for an Opaque Secret, with the certificate in a file'}
  seen: 'failed to get user "rgw-admin-ops-user": Get "https://s3.example.com:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/7bb72a017
- id: rook-x509-certificate-signed-unknown-authority-external-gateway-another
  says: 'x509: certificate signed by unknown authority'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  if: ['Object spec.gateway.sslCertificateRef', 'Object spec.gateway.externalRgwEndpoints']
  releases: 'rook >=1.15.0, rook <1.15.5'
  lasts: true
  means: the external gateway has a different certificate than the one that was imported, and this Rook version trusts only that one and not the public CAs
  cure: Put the new certificate, or better that of its CA, into the Secret {value}. Rook 1.14.12, 1.15.5 and later also trust the public CAs.
  run:
  - {changes: 'kubectl -n {ns} create secret generic {value} --from-file=cert=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for an Opaque Secret, with the certificate in a file'}
  seen: 'failed to get user "rgw-admin-ops-user": Get "https://s3.example.com:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/7bb72a017
