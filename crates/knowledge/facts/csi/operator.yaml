messages:
- id: csi-ceph-name-cannot-empty
  says: 'csi.ceph.io {...}''.name'' cannot be empty'
  lasts: true
  means: 'a reference to another object has no name'
  cure: 'Write the name into the field that the message gives: a ConfigMap in spec.imageSet and spec.encryption.configMapName, a CephConnection in spec.cephConnectionRef. Or leave out spec.imageSet or spec.encryption entirely.'
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.imageSet: Invalid value: "object": ''.name'' cannot be empty'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-desired-name-already-use-different-csi-driver
  says: 'Desired name already in use by a different CSI Driver'
  means: a CSIDriver of this name exists already and belongs to another installation, such as the ceph-csi Helm chart
  cure: Remove the other installation if nothing uses it. Otherwise give this Driver a name with a prefix, <namespace>.rbd.csi.ceph.com, and use that as provisioner of its StorageClasses. Delete a leftover CSIDriver only when no such driver runs; the operator recreates it.
  run:
  - {changes: 'kubectl delete csidriver <name>', if: 'only if it is left over and no such driver runs'}
  seen: 'Desired name already in use by a different CSI Driver {"controller": "driver", "Driver": {"name":"cephfs.csi.ceph.com"}}'
  source: https://github.com/ceph/ceph-csi-operator/issues/599
- id: csi-driver-csi-ceph-not-found
  says: 'Driver.csi.ceph.io "{driver}" not found'
  releases: 'rook >=1.20'
  refuted_by: ['Driver/rbd.csi.ceph.com no metadata.name']
  means: 'Driver {driver} was removed: the chart ceph-csi-drivers names its drivers without the operator''s namespace as a prefix'
  cure: Check first that no PersistentVolume names the drivers that run now, as renaming removes those. Set drivers.rbd.name and drivers.cephfs.name in the values of the chart ceph-csi-drivers to the provisioners of your StorageClasses, such as rook-ceph.rbd.csi.ceph.com, and upgrade the chart. Volumes attach again automatically.
  run:
  - {disrupts: 'helm -n {operator_ns} upgrade ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator --version <version> --reuse-values --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'if no volume uses the present names, with the provisioners of your StorageClasses and the version of the chart that is installed', hazard: stop-io}
  seen: 'CSI Driver reconciliation failed {"controller": "driver", "error": "Driver.csi.ceph.io \"rook-ceph.rbd.csi.ceph.com\" not found"}'
  source: 'https://github.com/rook/rook/issues/17651'
- id: csi-either-maxlogsize-periodicity-must-set
  says: 'Either maxLogSize or periodicity must be set'
  lasts: true
  means: log.rotation of the Driver or OperatorConfig does not specify when log files are rotated
  cure: 'Set periodicity: daily or maxLogSize: 500M there, or remove the rotation section. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"log":{"rotation":{"periodicity":"daily"}}}}''', if: 'in a Driver', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"log":{"rotation":{"periodicity":"daily"}}}}}''', if: 'in the OperatorConfig', hazard: stop-io}
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.log.rotation: Invalid value: "object": Either maxLogSize or periodicity must be set'
  source: 'https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go'
- id: csi-enablemetadata-body-must-type-boolean-null
  says: 'enableMetadata in body must be of type boolean: "null"'
  means: the chart ceph-csi-drivers writes enableMetadata without a value, which the CSI operator rejects
  cure: 'Set enableMetadata: false for the operator configuration and for each driver in the values of the chart, or use a newer chart. Then install again.'
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.enableMetadata: Invalid value: "null": spec.enableMetadata in body must be of type boolean: "null"'
  source: https://github.com/ceph/ceph-csi-operator/issues/473
- id: csi-failed-loading-cephconnection
  says: 'Failed loading CephConnection'
  means: the ClientProfile names a CephConnection that does not exist
  cure: Restart rook-ceph-operator, which writes the CephConnection of each CephCluster once its monitors have quorum. For a ClientProfile of your own correct spec.cephConnectionRef.name.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {changes: 'kubectl -n {operator_ns} patch clientprofiles.csi.ceph.io <name> --type merge -p ''{"spec":{"cephConnectionRef":{"name":"<connection>"}}}''', if: 'for a ClientProfile of your own'}
  seen: 'Failed loading CephConnection {"controller": "clientprofile"}'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/clientprofile_controller.go
- id: csi-failed-parse-cluster-info-list-under
  says: 'Failed to parse cluster info list under'
  lasts: true
  means: config.json in ConfigMap ceph-csi-config is not valid JSON, as after a manual edit, so the operator cannot add any cluster to it
  cure: Save ConfigMap ceph-csi-config, and correct the JSON in config.json. Put entries of your own into ClientProfiles.
  risky:
    interrupts: without this ConfigMap no volume is created or mounted, and entries that are in no ClientProfile do not come back
    advice: If you cannot correct it, delete it and restart ceph-csi-controller-manager, which writes it again from the ClientProfiles.
  run:
  - {reads: 'kubectl -n {operator_ns} get configmap ceph-csi-config -o yaml > ceph-csi-config.yaml'}
  - {changes: 'kubectl -n {operator_ns} delete configmap ceph-csi-config', if: 'when the copy is saved and entries of your own are in ClientProfiles', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment ceph-csi-controller-manager', if: 'then at once'}
  seen: 'Failed to parse cluster info list under "config.json" key {"controller": "clientprofile"}'
  source: 'https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/clientprofile_controller.go'
- id: csi-failed-parse-owner-ref-annotation-csi-driver
  says: 'Failed to parse owner ref annotation on CSI Driver'
  lasts: true
  means: the annotation by which the operator recognizes its CSIDriver was changed by hand
  cure: Delete that CSIDriver, and restart ceph-csi-controller-manager, which writes it again. Mounted volumes stay mounted; only new mounts wait until it is back.
  run:
  - {changes: 'kubectl delete csidriver <name>', if: 'for the CSIDriver of this Driver'}
  seen: 'Failed to parse owner ref annotation on CSI Driver'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/driver_controller.go
- id: csi-image-set-config-map
  says: 'image set config map'
  means: the ConfigMap with the CSI images, named by OperatorConfig or Driver, does not exist
  cure: 'Create ConfigMap rook-csi-operator-image-set-configmap: it is in operator.yaml of Rook 1.20, the chart rook-ceph creates it too. Or remove imageSet from the OperatorConfig to use the default images. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"imageSet":null}}}''', if: 'to use the default images instead, if the nodes can pull them and they are no older than those that run', hazard: stop-io}
  seen: 'Unable to load operator config specified image set config map'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/driver_controller.go
- id: csi-invalid-driver-name
  says: 'invalid driver name {driver}'
  lasts: true
  means: 'the Driver resource is called {driver}, but its name must end in rbd.csi.ceph.com, cephfs.csi.ceph.com or another kind that the operator knows'
  cure: Recreate the Driver under a valid name, such as rook-ceph.rbd.csi.ceph.com, and delete the wrong one. StorageClasses name it as provisioner.
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io {driver} -o yaml > driver.yaml'}
  - {changes: 'kubectl create -f driver.yaml', if: 'with a valid name in the file'}
  - {disrupts: 'kubectl -n {operator_ns} delete drivers.csi.ceph.io {driver}', if: 'after that'}
  seen: 'invalid driver name rook-ceph.rdb.csi.ceph.com'
  source: 'https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/driver_controller.go'
- id: csi-missing-spec-ceph-connection-ref-name
  says: 'missing .spec.cephConnectionRef.name'
  means: 'the ClientProfile does not say which CephConnection it uses'
  cure: Set spec.cephConnectionRef.name of the ClientProfile to a CephConnection in the same namespace. If Rook created the ClientProfile, restart rook-ceph-operator, which writes it again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook created the ClientProfile'}
  - {changes: 'kubectl -n {operator_ns} patch clientprofiles.csi.ceph.io <name> --type merge -p ''{"spec":{"cephConnectionRef":{"name":"<connection>"}}}''', if: 'for one of your own'}
  seen: 'Invalid ClientProfile, missing .spec.cephConnectionRef.name'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/clientprofile_controller.go
- id: csi-no-matches-kind-version-csi-ceph
  says: 'no matches for kind "{kind}" in version "csi.ceph.io/'
  means: the definitions (CRDs) of the CSI operator are missing or older than Rook expects
  cure: 'Apply csi-operator.yaml of your Rook version, or let the Helm chart rook-ceph install them (csi.installCsiOperator: true); then restart rook-ceph-operator. With Helm keep the installed version and your other values.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRDs are there'}
  seen: 'no matches for kind "ClientProfile" in version "csi.ceph.io/v1alpha1"'
  source: https://github.com/rook/rook/issues/18094
- id: csi-not-found-list-registered-csi-rook-use-operator
  says: 'not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_USE_CSI_OPERATOR = true']
  releases: 'rook >=1.16.0, rook <1.16.2'
  lasts: true
  means: with ROOK_USE_CSI_OPERATOR Rook 1.16.0 and 1.16.1 name the drivers after a different namespace than the volumes do, if operator and cluster have separate namespaces
  cure: Upgrade Rook to 1.16.2 or later, which names them after the namespace of the operator again. Do not rename the driver in existing volumes. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['PersistentVolume/{pv} spec.csi.driver']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.9', if: 'on Rook 1.16, without Helm'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/commit/6c1bb750e
- id: csi-oomkilled
  says: 'OOMKilled'
  in: ['ceph-csi-controller-manager']
  means: the ceph-csi-operator needs more memory than its limit allows
  cure: Raise the memory limit of its container manager, also in the chart or manifest that installs it. Running drivers keep working meanwhile.
  look: ['Deployment/ceph-csi-controller-manager spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set resources deployment ceph-csi-controller-manager -c manager --limits=memory=512Mi', if: 'if the limit is lower than that'}
  - {disrupts: 'kubectl -n {operator_ns} set resources deployment ceph-csi-controller-manager -c manager --limits=memory=<more>', if: 'otherwise'}
  seen: 'manager terminated: OOMKilled (exit code 137)'
  source: https://github.com/rook/rook/issues/16962
- id: csi-operator-namespace-must-set
  says: 'OPERATOR_NAMESPACE must be set'
  lasts: true
  means: the CSI operator was not given its own namespace
  cure: Set the variable OPERATOR_NAMESPACE of its Deployment to the namespace where it runs, or apply csi-operator.yaml of your Rook version again.
  run:
  - {disrupts: 'kubectl -n {object_ns} set env deployment/ceph-csi-controller-manager -c manager OPERATOR_NAMESPACE={object_ns}'}
  seen: 'manager requires namespace to be registered for controllers to reconcile {"error": "OPERATOR_NAMESPACE must be set"}'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/utils/core.go
- id: csi-resources-invalid-value-null
  says: 'resources.{container}: Invalid value: "null"'
  releases: 'rook >=1.20'
  lasts: true
  means: the chart ceph-csi-drivers writes an empty value for {container}, a sidecar whose resources are not set in the values, and the API server rejects the Driver
  cure: 'Set every sidecar that you give no resources to {} in the values of the chart: addons, liveness, logRotator and omapGenerator. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.controllerPlugin.resources.addons: Invalid value: "null": must be of type object'
  source: https://github.com/rwlove/home-ops/pull/12299
- id: csi-spec-template-volumes-name-duplicate-value
  says: 'spec.template.spec.volumes[{number}].name: Duplicate value: "{volume}"'
  lasts: true
  means: the settings add volume {volume}, but the operator mounts one of that name itself, and Kubernetes allows a name only once
  cure: 'Upgrade Rook with its ceph-csi-operator: in later versions your volume replaces the built-in one, as NixOS needs for lib-modules. Or give your volume another name, if both should exist. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to rename your volume, up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'to rename your volume, from Rook 1.20', hazard: stop-io}
  seen: 'DaemonSet.apps "rook-ceph.rbd.csi.ceph.com-nodeplugin" is invalid: spec.template.spec.volumes[14].name: Duplicate value: "lib-modules"'
  source: 'https://github.com/ceph/ceph-csi-operator/issues/308'
- id: csi-unknown-unit-i
  says: 'unknown unit ''i'''
  lasts: true
  means: maxLogSize of the CSI logs has a unit that logrotate does not know, so the logs grow without limit
  cure: Write it with a single letter, such as 500M instead of 500Mi, in spec.log.rotation.maxLogSize of the Driver or in the OperatorConfig. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"log":{"rotation":{"maxLogSize":"500M"}}}}''', if: 'if it stands in a Driver', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"log":{"rotation":{"maxLogSize":"500M"}}}}}''', if: 'if it stands in the OperatorConfig', hazard: stop-io}
  seen: 'error: found error in /csi-logs/*.log , skipping /logrotate-config/csi:8 unknown unit ''i'''
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-yaml-parse-error-ceph-csi-drivers-templates
  says: 'YAML parse error on ceph-csi-drivers/templates/'
  releases: 'rook >=1.20'
  lasts: true
  means: 'the first versions of the chart ceph-csi-drivers write some values with wrong indentation: resources under operatorConfig.driverSpecDefaults, and topology'
  cure: 'Upgrade the chart ceph-csi-drivers to the newest version that fits your CSI operator. Until then set the resources under drivers.rbd and drivers.cephfs instead of operatorConfig. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  seen: 'Error: YAML parse error on ceph-csi-drivers/templates/operatorConfig.yaml: error converting YAML to JSON: yaml: line 40: did not find expected key'
  source: https://github.com/ceph/ceph-csi-operator/issues/497
