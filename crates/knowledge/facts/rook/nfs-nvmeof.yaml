messages:
- id: rook-ceph-built-pool-cannot-erasure-coded
  says: 'ceph built-in pool "{pool}" cannot be erasure coded'
  means: the CephBlockPool {pool} represents .mgr, .nfs or .rgw.root, which Ceph needs as replicated pools
  cure: Use replicated with size 3 instead of erasureCoded.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <name> --type merge -p ''{"spec":{"erasureCoded":null,"replicated":{"size":3}}}''', if: 'with the name of its CephBlockPool'}
  seen: 'invalid CephBlockPool spec: ceph built-in pool "builtin-mgr" cannot be erasure coded'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/pool.go
- id: rook-cluster-listrbdpv
  says: 'cluster.listRBDPV('
  in: [rook-ceph-operator]
  releases: 'rook <1.12.1'
  lasts: true
  means: it wants to fence a node that is tainted as out of service, and this version expects every PersistentVolume to be a CSI volume, which NFS and local volumes are not
  cure: 'Keep the lost node powered off: Rook does not fence it, so it could still write to its volumes. Upgrade Rook to 1.12.1 or later. Until then remove the taint node.kubernetes.io/out-of-service from the node once its pods run elsewhere, or set ROOK_WATCH_FOR_NODE_FAILURE to false; the operator then runs at once. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_WATCH_FOR_NODE_FAILURE":"false"}}''', if: 'until the upgrade, if Rook need not fence lost nodes'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.12.1', if: 'on Rook 1.12, without Helm'}
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster.listRBDPV(0xc001ce2000, {0xc001ba6340, 0x1, 0x0?})'
  source: https://github.com/rook/rook/issues/12558
- id: rook-create-initial-rados-config-object-signal-interrupt
  says: 'failed to create initial rados config object: signal: interrupt'
  lasts: true
  means: the pool .nfs, which keeps the settings of the NFS servers, did not answer in time, usually because its placement groups are not active
  cure: Bring OSDs up until all placement groups are active; each failure domain of the pool needs one. The operator then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'failed to update ceph nfs "my-nfs": failed to create RADOS config object: failed to create initial rados config object: signal: interrupt'
  source: https://github.com/rook/nfs/issues/51
- id: rook-error-opening-pool-nvmeof
  says: 'error opening pool ''.nvmeof'''
  means: 'the NVMe-oF gateway keeps its state in the pool .nvmeof, and that pool does not exist yet'
  cure: 'Create a CephBlockPool with spec.name: .nvmeof, and wait until it is Ready. The gateway then starts automatically.'
  seen: 'rados.ObjectNotFound: [errno 2] RADOS object not found (error opening pool ''.nvmeof'')'
  source: https://github.com/red-hat-storage/ocs-operator/pull/4134
- id: rook-failed-enabling-ceph-fs
  says: 'failed enabling ceph fs "{fs}"'
  means: Ceph refuses to create the filesystem {fs} from its pools, usually because its first data pool is already tagged for another use, such as NFS or RBD
  cure: 'Give a new CephFilesystem pools of its own, which no RBD or NFS uses ("ceph osd pool ls detail" shows the tag). Do not change the tag of a pool that holds data of another kind. If the pools hold the files of a former {fs}, keep their names and follow the CephFS recovery guide: other pools give an empty filesystem.'
  possible_fields: ['CephFilesystem/{fs} spec.dataPools.*.name']
  seen: 'failed to create filesystem "myfs": failed enabling ceph fs "myfs": exit status 22'
  source: https://github.com/rook/rook/issues/9336
- id: rook-failed-pr-set-flusher-eperm
  says: Failed to PR_SET_IO_FLUSHER with EPERM
  lasts: true
  means: the NFS server of this Ceph image requests a permission that its pod does not have
  cure: Upgrade Rook to 1.16.7 or later, which tells the server to continue without it. Until then set allow_set_io_flusher_fail = true in the NFS_CORE_PARAM block of its configuration. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.7', if: 'on Rook 1.16 before 1.16.7, without Helm'}
  seen: ganesha.nfsd-1[main] main :NFS STARTUP :FATAL :Failed to PR_SET_IO_FLUSHER with EPERM. Take a look at config option allow_set_io_flusher_fail to see if you should allow it
  source: https://github.com/rook/rook/pull/15652
- id: rook-failed-start-message-bus-drop-capabilities
  says: 'Failed to start message bus: Failed to drop capabilities'
  in: [rook-ceph-nfs]
  releases: 'rook <1.12.2'
  lasts: true
  means: the D-Bus container of the NFS server runs as root in this Rook version, and its program refuses that
  cure: Upgrade Rook to 1.12.2 or later, which runs it as the user dbus. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.12.2', if: 'on Rook 1.12, without Helm'}
  seen: 'Failed to start message bus: Failed to drop capabilities: Operation not permitted'
  source: https://github.com/rook/rook/commit/320b112cc
- id: rook-ganesha-rados-grace-executable-file-not-found
  says: '"ganesha-rados-grace": executable file not found'
  lasts: true
  means: the Ceph image in use holds no NFS server
  cure: Use an official image quay.io/ceph/ceph for the architecture of the node, or set spec.server.image of the CephNFS to an image with nfs-ganesha. Never set an image older than the Ceph version that runs.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} patch cephnfs <name> --type merge -p ''{"spec":{"server":{"image":"<image>"}}}''', if: 'with an image that has nfs-ganesha'}
  seen: 'failed to add "a" to grace db: exec: "ganesha-rados-grace": executable file not found in $PATH'
  source: https://github.com/rook/rook/issues/13417
- id: rook-gateway-group-name-required
  says: 'gateway group name is required'
  lasts: true
  means: 'the CephNVMeOFGateway names no group'
  cure: 'Set spec.group of the CephNVMeOFGateway; all its gateways share the group, and the StorageClass names it, too.'
  run:
  - {changes: 'kubectl -n {ns} patch cephnvmeofgateway <name> --type merge -p ''{"spec":{"group":"<group>"}}''', if: 'with a name for the group'}
  seen: 'invalid nvmeof gateway: gateway group name is required'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/nvmeof/controller.go
- id: rook-get-nvme-image-ceph-config-mgr-cephadm
  says: 'failed to get NVMe-oF image from ceph config (mgr/cephadm/container_image_nvmeof)'
  lasts: true
  means: the CephNVMeOFGateway names no image, and Ceph does not report its own to the operator
  cure: Set spec.image of the CephNVMeOFGateway to an image of quay.io/ceph/nvmeof that matches the Ceph version.
  run:
  - {changes: 'kubectl -n {ns} patch cephnvmeofgateway <name> --type merge -p ''{"spec":{"image":"quay.io/ceph/nvmeof:<release>"}}''', if: 'with a version that matches Ceph'}
  seen: 'failed to make deployment for "a": failed to get NVMe-oF image from ceph config (mgr/cephadm/container_image_nvmeof): failed to get config setting "mgr/cephadm/container_image_nvmeof" for user "mgr": exit status 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/nvmeof/spec.go
- id: rook-invalid-configuration-pool-name-required
  says: 'invalid configuration: pool name is required'
  lasts: true
  means: 'the CephNVMeOFGateway does not say in which pool it keeps its state'
  cure: 'Write the name of a replicated CephBlockPool to spec.pool of the CephNVMeOFGateway.'
  run:
  - {changes: 'kubectl -n {ns} patch cephnvmeofgateway <name> --type merge -p ''{"spec":{"pool":"<pool>"}}''', if: 'with a replicated pool'}
  seen: 'failed to reconcile CephNVMeOFGateway "rook-ceph/gw". invalid configuration: pool name is required'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Block-Storage-RBD/nvme-of.md
- id: rook-kerberos-enabled-volumesource-but-no-source
  says: 'Kerberos is enabled with {part} from a VolumeSource, but no source is specified'
  means: spec.security.kerberos of the CephNFS has an empty volumeSource for its {part}
  cure: Name the ConfigMap or Secret with the {part} under volumeSource of the CephNFS.
  possible_fields: ['Object spec.security.kerberos']
  seen: 'failed to validate security spec for CephNFS "rook-ceph/my-nfs": Kerberos is enabled with keytab from a VolumeSource, but no source is specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/nfs.go
- id: rook-least-one-active-server-required
  says: 'at least one active server required'
  lasts: true
  means: 'spec.server.active of the CephNFS is 0 or missing'
  cure: 'Set spec.server.active of the CephNFS to 1 or more. If servers run already, use their number: a lower one removes some.'
  run:
  - {changes: 'kubectl -n {ns} patch cephnfs <name> --type merge -p ''{"spec":{"server":{"active":1}}}''', if: 'with the name of the CephNFS, unless several of its servers run now'}
  seen: 'invalid ceph nfs "my-nfs" arguments: at least one active server required'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/nfs/nfs.go
- id: rook-nvme-gateway-image-not-specified-cr
  says: 'NVMe-oF gateway image not specified in the CR'
  lasts: true
  means: the NVMe-oF gateway names no image, and the Ceph cluster has no default
  cure: 'Set spec.image of the CephNVMeOFGateway to an image quay.io/ceph/nvmeof.'
  run:
  - {changes: 'kubectl -n {ns} patch cephnvmeofgateway <name> --type merge -p ''{"spec":{"image":"quay.io/ceph/nvmeof:<release>"}}''', if: 'with a gateway version'}
  seen: 'NVMe-oF gateway image not specified in the CR and ceph config key mgr/cephadm/container_image_nvmeof is empty'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/nvmeof/spec.go
- id: rook-pull-access-denied
  says:
  - 'pull access denied'
  - 'unauthorized: authentication required'
  - 'no basic auth credentials'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/rook-ceph-default no imagePullSecrets']
  releases: 'rook >=1.14'
  lasts: true
  means: the registry requires authentication, and the ServiceAccount rook-ceph-default, with which Rook runs this pod, names no pull secret
  cure: Add the pull secret to imagePullSecrets of the ServiceAccount rook-ceph-default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must be in the same namespace. Then delete the waiting pods.
  run:
  - {changes: 'kubectl -n {ns} patch serviceaccount rook-ceph-default --type json -p ''[{"op":"add","path":"/imagePullSecrets","value":[{"name":"<secret>"}]}]''', if: 'with the pull secret, and likewise for the other accounts of Rook that have no imagePullSecrets yet'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after that'}
  seen:
  - 'Failed to pull image "registry.example.com/ceph:v19": pull access denied, repository does not exist or may require authorization'
  - 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  - 'Failed to pull image "registry.example.com/ceph:v19": no basic auth credentials'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/Prerequisites/authenticated-registry.md
- id: rook-pull-access-denied-registry-wants-login
  says:
  - 'pull access denied'
  - 'unauthorized: authentication required'
  - 'no basic auth credentials'
  in: [rook-ceph-mon, rook-ceph-mds, rook-ceph-crashcollector, rook-ceph-exporter, rook-ceph-nfs, rook-ceph-detect-version]
  if: ['ServiceAccount/default no imagePullSecrets']
  releases: 'rook <1.14'
  lasts: true
  means: the registry requires authentication, and the ServiceAccount default, with which Rook runs this pod, names no pull secret
  cure: Add the pull secret to imagePullSecrets of the ServiceAccount default and of all others that begin with rook-; with Helm set imagePullSecrets in the values of both charts. The Secret must be in the same namespace. Then delete the waiting pods.
  run:
  - {changes: 'kubectl -n {ns} patch serviceaccount default --type json -p ''[{"op":"add","path":"/imagePullSecrets","value":[{"name":"<secret>"}]}]''', if: 'with the pull secret, and likewise for the other accounts of Rook that have no imagePullSecrets yet'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after that'}
  seen:
  - 'Failed to pull image "registry.example.com/ceph:v19": pull access denied, repository does not exist or may require authorization'
  - 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  - 'Failed to pull image "registry.example.com/ceph:v19": no basic auth credentials'
  source: https://github.com/rook/rook/issues/12786
- id: rook-sidecar-enabled-additional-file-containing-duplicate
  says: 'sidecar is enabled with additional file containing duplicate subPath "{path}"'
  lasts: true
  means: 'two additional files of the SSSD sidecar have the same subPath {path}'
  cure: 'Give each entry under spec.security.sssd.sidecar.additionalFiles of the CephNFS a subPath of its own, or put both files into one ConfigMap.'
  possible_fields: ['Object spec.security.sssd.sidecar']
  seen: 'System Security Services Daemon (SSSD) sidecar is enabled with additional file containing duplicate subPath "ca-certs"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/nfs.go
- id: rook-sidecar-enabled-config-volumesource-but-no-source
  says: 'sidecar is enabled with config from a VolumeSource, but no source is specified'
  lasts: true
  means: the CephNFS wants an SSSD sidecar with a custom file, but does not say where the file is
  cure: 'Name a ConfigMap, a Secret or another volume under spec.security.sssd.sidecar.sssdConfigFile.volumeSource, with the file sssd.conf in it and mode 0600; or remove sssdConfigFile.'
  possible_fields: ['Object spec.security.sssd.sidecar']
  seen: 'failed to validate security spec for CephNFS "rook-ceph/my-nfs": System Security Services Daemon (SSSD) sidecar is enabled with config from a VolumeSource, but no source is specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/nfs.go
- id: rook-skipping-reconcile-nfs-daemon-label
  says: 'skipping reconcile of nfs daemon "{nfs}" with label'
  means: someone put the label ceph.rook.io/do-not-reconcile on the Deployment of an NFS server, so the operator leaves it as it is
  cure: Remove the label when the manual repair is over; the operator then updates the Deployment.
  run:
  - {changes: 'kubectl -n {ns} label deployment -l app=rook-ceph-nfs ceph.rook.io/do-not-reconcile-', if: 'when the repair by hand is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'W | ceph-nfs-controller: skipping reconcile of nfs daemon "a" with label "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/nfs/nfs.go
- id: rook-system-security-services-daemon-sssd-enabled
  says: 'System Security Services Daemon (SSSD) is enabled, but no runtime option is specified'
  means: spec.security.sssd of the CephNFS lacks sidecar, so Rook does not know how to run SSSD
  cure: Add spec.security.sssd.sidecar with an image to the CephNFS, or remove spec.security.sssd.
  run:
  - {changes: 'kubectl -n {ns} patch cephnfs <name> --type merge -p ''{"spec":{"security":{"sssd":{"sidecar":{"image":"<image>"}}}}}''', if: 'with an image that has sssd'}
  - {changes: 'kubectl -n {ns} patch cephnfs <name> --type merge -p ''{"spec":{"security":{"sssd":null}}}''', if: 'instead, without SSSD'}
  seen: 'failed to validate security spec for CephNFS "rook-ceph/my-nfs": System Security Services Daemon (SSSD) is enabled, but no runtime option is specified; supported: [runInSidecar]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/nfs.go
- id: rook-system-security-services-daemon-sssd-sidecar-enabled
  says: 'System Security Services Daemon (SSSD) sidecar is enabled, but no image is specified'
  lasts: true
  means: 'spec.security.sssd.sidecar of the CephNFS names no image'
  cure: 'Set spec.security.sssd.sidecar.image of the CephNFS to an image that has sssd in it, or remove spec.security.sssd.'
  run:
  - {changes: 'kubectl -n {ns} patch cephnfs <name> --type merge -p ''{"spec":{"security":{"sssd":{"sidecar":{"image":"<image>"}}}}}''', if: 'with an image that has sssd'}
  - {changes: 'kubectl -n {ns} patch cephnfs <name> --type merge -p ''{"spec":{"security":{"sssd":null}}}''', if: 'instead, without SSSD'}
  seen: 'failed to validate ceph nfs "files" arguments: System Security Services Daemon (SSSD) sidecar is enabled, but no image is specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/nfs.go
- id: rook-unable-find-keyring-var-lib-ceph-radosgw
  says: 'unable to find a keyring on /var/lib/ceph/radosgw/'
  in: [rook-ceph-nfs]
  releases: 'rook <1.11.2'
  lasts: true
  means: the NFS server is set to export a bucket, and these Rook versions give it no settings for the object gateway
  cure: Upgrade Rook to 1.11.2 or later. Until then delete the export of the bucket ("ceph nfs export rm"), so that the server starts again and serves its CephFS exports. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.11.2', if: 'on Rook 1.11, without Helm'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export rm <nfs cluster> <pseudo path>', if: 'until the upgrade, for the export of the bucket'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export ls <nfs cluster> --detailed', if: 'to find that export'}
  seen: 'auth: unable to find a keyring on /var/lib/ceph/radosgw/ceph-demouser/keyring: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/11592
- id: rook-unable-validate-against-any-security-context-in-nvmeof
  says: 'unable to validate against any security context constraint'
  in: [rook-ceph-nvmeof]
  releases: 'rook <1.20.0'
  lasts: true
  means: the SecurityContextConstraints rook-ceph of this Rook version do not permit what the NVMe-oF gateway needs on OpenShift
  cure: Upgrade Rook and its SecurityContextConstraints to 1.20 or later. Or add SYS_ADMIN to allowedCapabilities there, and the service account rook-ceph-nvmeof to users. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl edit securitycontextconstraints rook-ceph', if: 'until the upgrade, to add the capability and the account', hazard: loosen-security}
  seen: 'Error creating: pods "rook-ceph-nvmeof-gw-a-5b6959d889-" is forbidden: unable to validate against any security context constraint: [provider "anyuid": Forbidden]'
  source: https://github.com/rook/rook/pull/17503
- id: rook-unknown-token-rados-cluster
  says: 'Unknown token (''rados_cluster'')'
  releases: 'rook <1.15.9'
  lasts: true
  means: this NFS-Ganesha does not accept single-quoted values, and this Rook version writes its settings that way, so the server does not keep its state in the cluster
  cure: Upgrade Rook to 1.15.9, 1.16.4 or later. The operator then restarts the NFS servers with settings that they can read; clients reconnect automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.9', if: 'on Rook 1.15, without Helm'}
  seen: 'ganesha.nfsd-2[main] config_errs_to_log :CONFIG :WARN :Config File (/etc/ganesha/ganesha.conf:13): Unknown token (''rados_cluster'')'
  source: https://github.com/rook/rook/pull/15393
- id: rook-unknown-token-rados-cluster-before-1-16-4
  says: 'Unknown token (''rados_cluster'')'
  releases: 'rook >=1.16.0, rook <1.16.4'
  lasts: true
  means: this NFS-Ganesha does not accept single-quoted values, and this Rook version writes its settings that way, so the server does not keep its state in the cluster
  cure: Upgrade Rook to 1.16.4 or later. The operator then restarts the NFS servers with settings that they can read; clients reconnect automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.4', if: 'on Rook 1.16, without Helm'}
  seen: 'ganesha.nfsd-2[main] config_errs_to_log :CONFIG :WARN :Config File (/etc/ganesha/ganesha.conf:13): Unknown token (''rados_cluster'')'
  source: https://github.com/rook/rook/pull/15393
