messages:
- id: rook-attempt-determine-ceph-version-current-cluster-image
  says: 'attempt to determine ceph version for the current cluster image timed out'
  means: the CephCluster has not yet recorded the version of its current image, because its version job has not finished
  cure: Get the Job rook-ceph-detect-version to finish. If the image is not pulled, correct spec.cephVersion.image of the CephCluster. If the pod is Pending, correct spec.placement.mon, which this Job uses too. If it is stuck in ContainerCreating, fix the pod network of its node. Fix any other fault in the status of the CephCluster; this controller then continues automatically. Never set an image older than "ceph versions" shows, or a placement that excludes the nodes of the mons.
  look: ['Pods {ns} app=rook-ceph-detect-version', 'CephCluster spec.cephVersion.image']
  seen: 'ceph version not found for image "quay.io/ceph/ceph:v19.2.1" used by cluster "rook-ceph" in namespace "rook-ceph". attempt to determine ceph version for the current cluster image timed out'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-cephclusters-ceph-rook-1-resource-instances
  says: 'cephclusters.ceph.rook.io has 1 resource instances'
  means: the namespace was deleted while its CephCluster still existed, and only a running Rook operator can tear it down in order
  cure: The data is still on the disks. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: the pools, filesystems and object stores are deleted with their data, and spec.cleanupPolicy may wipe the disks, so back up what is needed first
    advice: If the deletion is wanted, make sure that the operator and its permissions still exist, install them again if not, and delete pools, filesystems and object stores before the CephCluster. Remove finalizers by hand only as the last resort.
  seen: 'Some resources are remaining: cephblockpools.ceph.rook.io has 1 resource instances, cephclusters.ceph.rook.io has 1 resource instances'
  source: https://github.com/rook/rook/issues/12218
- id: rook-datadirhostpath-immutable
  says: 'DataDirHostPath is immutable'
  lasts: true
  means: a change of spec.dataDirHostPath was sent, and that field is immutable for the life of a CephCluster
  cure: Set spec.dataDirHostPath back to the value of the running cluster in the manifest, chart values or GitOps source.
  look: ['CephCluster spec.dataDirHostPath']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.dataDirHostPath: Invalid value: "string": DataDirHostPath is immutable'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-failed-set-keys
  says: 'failed to set keys [{...}]'
  in: [rook-ceph-operator, cephcluster]
  unless: 'trying to remove them first'
  lasts: true
  means: 'spec.cephConfig of the CephCluster has options that Ceph does not accept: a misspelt name, a value of the wrong type, or an option that only ceph.conf may set'
  cure: Correct or remove the options between the brackets in spec.cephConfig ("ceph config help NAME" shows the right ones). Options that mons cannot store go into the ConfigMap rook-config-override.
  field: 'CephCluster spec.cephConfig'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config help <option>', if: 'to see what an option takes'}
  seen: 'failed to set ceph config for target: global: failed to set keys [osd_pool_default_sice]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/config/monstore.go
- id: rook-fulfil-mount-request-open-run-containerd-log
  says: 'failed to fulfil mount request: open /run/containerd/{...}/log: no such file or directory'
  in: [rook-ceph]
  if: ['CephCluster no spec.dataDirHostPath']
  lasts: true
  means: spec.dataDirHostPath of the CephCluster is missing, so the directories of its pods have no base path and containerd cannot find them
  cure: If the cluster ran before, set spec.dataDirHostPath to its former path, where the mon directories are; with another one the mons start empty. For a new cluster set /var/lib/rook, or another path if another cluster uses that one on these nodes. Once the field has a value, that cannot change.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dataDirHostPath":"/var/lib/rook"}}''', if: 'if /var/lib/rook is its former path, or the cluster is new and no other one uses that path on these nodes'}
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: error during container init: failed to fulfil mount request: open /run/containerd/io.containerd.runtime.v2.task/k8s.io/mon/rook-ceph/log: no such file or directory'
  source: https://github.com/rook/rook/issues/15231
- id: rook-keys-must-valid-ceph-health-check-codes
  says: 'keys must be valid Ceph health check codes'
  lasts: true
  means: a key of muteHealthWarning in the CephCluster is not a Ceph warning code
  cure: Write the code as "ceph health detail" shows it, in uppercase with underscores, such as POOL_NO_REDUNDANCY.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.muteHealthWarning: Invalid value: "object": keys must be valid Ceph health check codes'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-more-than-one-cephcluster-found-namespace
  says:
  - 'more than one CephCluster found in the namespace "{namespace}"'
  - 'found more than one ceph cluster in namespace "{namespace}"'
  lasts: true
  means: the namespace {namespace} holds several CephClusters, and Rook reconciles none of them until one is left
  cure: 'Find out which CephCluster is the real one: the Secret rook-ceph-mon names it as its owner. Keep that one. A second cluster needs a namespace of its own.'
  risky:
    loses: deleting the wrong CephCluster removes the daemons and their keys, and a cleanup policy wipes disks, so back up the Secrets, and check that cleanupPolicy.confirmation is empty in both
    advice: Then stop the operator, whose cleanup can hit the real cluster. Remove the finalizers of the other CephCluster, which owns no daemons, delete it, and start the operator again. Delete no pool or volume for this.
  seen:
  - 'E | ceph-nodedaemon-controller: more than one CephCluster found in the namespace "rook-ceph", choosing the first one "rook-ceph"'
  - 'found more than one ceph cluster in namespace "rook-ceph". not reconciling. only one ceph cluster per namespace.'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/nodedaemon/reconcile.go
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/predicate.go
- id: rook-must-not-contain-dots
  says: 'must not contain dots'
  in: [rook-ceph-operator, cephcluster]
  releases: 'rook <1.10.8'
  lasts: true
  means: the name of a device set has a dot, and volume names cannot have one
  cure: Remove the dot from the name of the entry in spec.storage.storageClassDeviceSets, if it has no OSDs yet, or upgrade Rook to 1.10.8 or later, which writes a dash instead. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.name']
  seen: 'failed to run osd provisioning job: Job.batch "rook-ceph-osd-prepare-1a2b" is invalid: spec.template.spec.volumes[5].name: Invalid value: "set1.0-data-0abc": must not contain dots'
  source: https://github.com/rook/rook/commit/4a70d3489
- id: rook-no-devices-matched-storage-settings-node
  says: 'no devices matched the storage settings for this node'
  if: ['CephCluster no spec.storage.useAllDevices', 'CephCluster no spec.storage.deviceFilter', 'CephCluster no spec.storage.devicePathFilter', 'CephCluster no spec.storage.devices', 'CephCluster no spec.storage.nodes']
  lasts: true
  means: 'spec.storage of the CephCluster selects no disks at all'
  cure: Name the disks in spec.storage, by devices, deviceFilter or devicePathFilter. Set useAllDevices to true only if every empty disk of the nodes may be used. The operator then continues automatically.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name the disks', hazard: new-osds}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"useAllDevices":true}}}''', if: 'instead, if every empty disk of the nodes may be used'}
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-no-matches-kind-version
  says: 'no matches for kind "{kind}" in version'
  in: [rook-ceph-operator, cephcluster]
  if: ['Deployment/rook-ceph-operator spec.template.spec.containers.*.image has rook/ceph:master']
  lasts: true
  means: the operator runs the image master, which is under development and newer than the installed CRDs; the chart rook-ceph 1.17.0 specifies it by mistake
  cure: If the chart rook-ceph has version 1.17.0, upgrade it to 1.17.1, which specifies a released version again. Otherwise set image.tag in its values to the chart version. Do that only if master has not changed the cluster yet, as Rook supports no downgrade. It restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {disrupts: 'helm upgrade rook-ceph rook-release/rook-ceph -n {operator_ns} --version <release> --reuse-values --set image.tag=<release>', if: 'with the chart version, or v1.17.1 if that is 1.17.0', hazard: downgrade}
  seen: 'no matches for kind "CephNVMeOFGateway" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/commit/90d5d297e
- id: rook-only-one-cluster-cr-per-namespace-supported
  says: 'only one cluster cr per namespace is supported'
  means: the namespace holds two CephClusters, and Rook serves only the first
  cure: 'Find out which CephCluster is the real one: the Secret rook-ceph-mon names it as its owner. Keep that one. A second cluster needs a namespace of its own.'
  risky:
    loses: deleting the wrong CephCluster removes the daemons and their keys, and a cleanup policy wipes disks, so back up the Secrets, and check that cleanupPolicy.confirmation is empty in both
    advice: Then stop the operator, whose cleanup can hit the real cluster. Remove the finalizers of the other CephCluster, which owns no daemons, delete it, and start the operator again. Delete no pool or volume for this.
  seen: 'skipping deletion of CephCluster "rook-ceph/test". CephCluster CR "rook-ceph" already exists in this namespace. only one cluster cr per namespace is supported.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-perform-validation-before-cluster-creation-context
  says: 'failed to perform validation before cluster creation{...}context canceled'
  releases: 'rook <1.18.3'
  restart_cures: true
  means: the CephCluster was changed while the operator was reconciling it, and this Rook version then checks it with a request that is already cancelled
  cure: Restart the operator. Rook 1.18.3 and later no longer have this bug.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'failed to perform validation before cluster creation: failed to validate kms connection details: failed to fetch kms token secret "rook-vault-token": context canceled'
  source: https://github.com/rook/rook/commit/1ff7604f8
- id: rook-pod-memory-limit-mb-below-request
  says: 'pod memory limit {limit}mb below the pod memory request {request}mb'
  lasts: true
  means: a daemon has a memory limit of {limit} MB and a larger request of {request} MB in the CephCluster, which Kubernetes rejects
  cure: 'Set limits.memory in spec.resources of the CephCluster to at least requests.memory. Chart values that set only one of the two keep the default of the other.'
  look: ['CephCluster spec.resources.*.limits.memory']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"<daemon>":{"limits":{"memory":"{request}Mi"}}}}}''', if: 'with the daemon concerned'}
  seen: 'User has specified a pod memory limit 512mb below the pod memory request 1024mb in the cluster CR.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/spec.go
- id: rook-probe-exception-getting-2-no-such-file
  says: 'probe failed: {...}exception getting command descriptions: [Errno 2] No such file'
  in: ['rook-ceph']
  if: ['CephCluster spec.healthCheck.livenessProbe.*.probe']
  lasts: true
  means: the probe queries the daemon before it has opened its socket, as a custom probe in the CephCluster leaves it no time to start
  cure: Set initialDelaySeconds, periodSeconds and failureThreshold in every probe that spec.healthCheck.livenessProbe of the CephCluster changes (45 seconds for OSDs), since some Rook versions use 0 for fields that are left out; or remove your probe.
  field: 'CephCluster spec.healthCheck.livenessProbe'
  seen: 'Liveness probe failed: admin_socket: exception getting command descriptions: [Errno 2] No such file or directory'
  source: 'https://github.com/rook/rook/issues/7842'
- id: rook-secret-missing-key
  says: 'secret "{secret}" is missing key "{key}"'
  in: [rook-ceph-operator, cephcluster]
  lasts: true
  means: 'spec.cephConfigFromSecret names the entry {key} of the Secret {secret}, which is not there'
  cure: 'Add the entry {key} to the Secret, or correct key in spec.cephConfigFromSecret of the CephCluster.'
  possible_fields: ['CephCluster spec.cephConfigFromSecret']
  run:
  - {changes: 'kubectl -n {ns} patch secret {secret} --type merge -p ''{"stringData":{"{key}":"<value>"}}''', if: 'with the value'}
  seen: 'failed to set Ceph config from secrets: secret "ceph-settings" is missing key "rgw_key"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-spec-cephimage-field-not-declared-schema
  says:
  - '.spec.cephImage: field not declared in schema'
  - 'unknown field "spec.cephImage"'
  lasts: true
  means: cephImage is under cephClusterSpec in the values of the chart rook-ceph-cluster, so it lands in the CephCluster, which has no such field
  cure: Move cephImage to the top level of the chart values, next to cephClusterSpec, and remove cephVersion from cephClusterSpec. Its tag must not be older than the Ceph version that runs.
  seen:
  - 'failed to create typed patch object (rook-ceph/rook-ceph; ceph.rook.io/v1, Kind=CephCluster): .spec.cephImage: field not declared in schema'
  - 'CephCluster in version "v1" cannot be handled as a CephCluster: strict decoding error: unknown field "spec.cephImage"'
  source: https://github.com/rook/rook/issues/17039
- id: rook-spec-datadirhostpath-body-should-match
  says: 'spec.dataDirHostPath in body should match'
  lasts: true
  means: 'spec.dataDirHostPath of the CephCluster does not begin with a slash'
  cure: Set spec.dataDirHostPath to an absolute path, usually /var/lib/rook. An existing cluster must keep its path, and a new one needs a path that no other cluster uses.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.dataDirHostPath: Invalid value: "var/lib/rook": spec.dataDirHostPath in body should match ''^/(\S+)'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-spec-logcollector-periodicity-body-should-match
  says: 'spec.logCollector.periodicity in body should match'
  lasts: true
  means: spec.logCollector.periodicity of the CephCluster is not a period that Rook supports
  cure: 'Set spec.logCollector.periodicity to hourly, daily, weekly or monthly.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.logCollector.periodicity: Invalid value: "12h": spec.logCollector.periodicity in body should match ''^$|^(hourly|daily|weekly|monthly|1h|24h|1d)$'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-unknown-field-spec-drivegroups
  says: 'unknown field "spec.driveGroups"'
  lasts: true
  means: the CephCluster requests drive groups, which Rook no longer has since 1.6
  cure: 'Name the disks in spec.storage instead: nodes with devices, deviceFilter or devicePathFilter. Existing OSDs keep running. Rook takes every empty disk that a filter matches, so keep it narrow.'
  seen: 'strict decoding error: unknown field "spec.driveGroups"'
  source: https://github.com/rook/rook/commit/efa7d66d4
