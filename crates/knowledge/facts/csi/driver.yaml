messages:
- id: csi-because-unknown-namespace-cache
  says: 'because of unknown namespace for the cache'
  lasts: true
  means: the operator of the CSI drivers does not watch the namespace in which this object is
  cure: Add the namespace of the Driver resources to the variable WATCH_NAMESPACE of the Deployment ceph-csi-controller-manager, after a comma. With the chart rook-ceph it is ceph-csi-operator.controllerManager.manager.env.watchNamespace.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/ceph-csi-controller-manager -c manager WATCH_NAMESPACE=<namespace>', if: 'without Helm, with the namespace of the Driver resources and those that it lists now'}
  seen: '"error": "unable to get: rook-ceph-system/rook-ceph-system.rbd.csi.ceph.com because of unknown namespace for the cache"'
  source: https://github.com/rook/rook/issues/17091
- id: csi-bind-address-already-use
  says: 'bind: address already in use'
  in: [csi-, rook-ceph., ceph-csi]
  means: another process on the node is using the port of this CSI container, often a second CSI pod on the host network
  cure: 'Give the drivers different ports: metricsPort in spec.liveness of each Driver, or turn liveness off. For port 9070 set controllerPlugin.hostNetwork: false, or in Rook 1.19 and earlier another CSIADDONS_PORT. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins. Keep the host network if pods cannot reach Ceph without it.'
  risky:
    interrupts: changing or removing node plugins hangs the ceph-fuse and rbd-nbd mounts that they serve, so stop the pods that use those first
    advice: Remove the old csi-* DaemonSets if both layouts run.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_LIVENESS":"false"}}''', if: 'for a port of liveness, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"liveness":null}}''', if: 'for a port of liveness, from Rook 1.20, unless ceph-fuse or rbd-nbd is in use', hazard: stop-io}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSIADDONS_PORT":"<port>"}}''', if: 'for port 9070, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"controllerPlugin":{"hostNetwork":false}}}''', if: 'for port 9070, from Rook 1.20, if pods reach Ceph without the host network', hazard: stop-io}
  - {reads: 'ss -ltnp', on: '{node}'}
  seen: 'failed to listen on address 192.0.2.11:9081: listen tcp 192.0.2.11:9081: bind: address already in use'
  source: https://github.com/rook/rook/issues/16473
- id: csi-code-deadlineexceeded-context-deadline-exceeded
  says: 'code = DeadlineExceeded desc = context deadline exceeded'
  in: [csi-, rook-ceph., ceph-csi]
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, so every request that touches them hangs'
  cure: Bring back the OSDs that hold the inactive placement groups; the request is retried automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/ceph/ceph-csi/issues/2104
- id: csi-code-unavailable-error-reading-server-eof
  says: 'code = Unavailable desc = error reading from server: EOF'
  weak: true
  means: 'the driver container exited while handling this request: it crashed or hit its memory limit'
  cure: 'If the driver container in the same pod was OOMKilled, raise its memory limit; after a panic upgrade ceph-csi with Rook. The request is retried automatically. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-ctrlplugin'
  - 'Pods {operator_ns} app={operator_ns}.cephfs.csi.ceph.com-ctrlplugin'
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Unavailable desc = error reading from server: EOF'
  source: https://github.com/ceph/ceph-csi/issues/3935
- id: csi-configmap-ceph-config-not-found
  says: 'configmap "ceph-config" not found'
  lasts: true
  means: the pods of ceph-csi need ConfigMap ceph-config with a ceph.conf, which its manifests do not include
  cure: Apply examples/ceph-conf.yaml of ceph-csi in the namespace of these pods; they start automatically.
  run:
  - {changes: 'kubectl -n {object_ns} apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/examples/ceph-conf.yaml', if: 'in the running ceph-csi version'}
  seen: 'MountVolume.SetUp failed for volume "ceph-config" : configmap "ceph-config" not found'
  source: 'https://github.com/ceph/ceph-csi/issues/3285'
- id: csi-connecting-failed-rados-ret-110-connection
  says:
  - 'connecting failed: rados: ret=-110, Connection'
  - 'map failed: (110) Connection timed out'
  - 'mount error 110'
  if: ['CephCluster spec.network.provider = multus', 'Ceph no health.checks.PG_AVAILABILITY']
  releases: 'rook >=1.16'
  lasts: true
  refuted_by: ['hop connects to osd']
  means: the Ceph daemons are reached through a Multus network, to which this node itself has no route
  cure: 'Give every node an address on the public network of Multus, or a route to the addresses of its pods: volumes are mounted by the node, not by a pod. With macvlan the node needs a macvlan interface of its own, since it does not reach pods through the master interface. Give the nodes free addresses outside the range that the pods get.'
  look: ['CephCluster spec.network.selectors.public', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip route get <public address of an osd>', on: '{node}', if: 'to see whether the node has a way there'}
  seen:
  - 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  - 'rbd: sysfs write failed rbd: map failed: (110) Connection timed out'
  - 'mount error 110 = Connection timed out'
  source:
  - 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go'
  - https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/network-providers.md
  - https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/network-providers.md
- id: csi-context-deadline-exceeded-osd-full-ceph
  says: 'desc = context deadline exceeded'
  in: ['csi-', 'rook-ceph.', 'ceph-csi']
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: an OSD is full, so Ceph accepts no more writes, and every request of the CSI driver that writes hangs
  cure: Free up space first, by adding OSDs or deleting data that nobody needs. The request is retried automatically; if it persists, restart the provisioner pods, which drops the old one.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when there is room'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: 'https://github.com/ceph/ceph-csi/issues/2104'
- id: csi-could-not-insert-ceph
  says: could not insert 'ceph'
  lasts: true
  means: the container cannot load the kernel module ceph on this node; its modprobe is often older than the modules of the node
  cure: Load the module on the node itself with "modprobe ceph", and write ceph into /etc/modules-load.d/ceph.conf, so that it is loaded at every boot. Then delete the node plugin pod. If modprobe fails there too, reinstall the package linux-modules of the running kernel, or sign the module for Secure Boot. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded, unless ceph-fuse is in use'}
  seen: 'modprobe failed (an error (exit status 1) occurred while running modprobe args: [ceph]): "modprobe: ERROR: could not insert ''ceph'': Exec format error\n"'
  source: https://github.com/canonical/microk8s/issues/4362
- id: csi-driver-name-length-should-less-than-63
  says: 'driver name length should be less than 63 chars'
  lasts: true
  means: 'the name of the CSI driver is too long: it begins with the namespace of the operator'
  cure: 'Only if no driver of this operator has volumes, which keep its name, set a shorter prefix for all of them: CSI_DRIVER_NAME_PREFIX in ConfigMap rook-ceph-operator-config. From Rook 1.20 shorten the name of this Driver alone. Write the new name as provisioner into the StorageClasses.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_DRIVER_NAME_PREFIX']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_DRIVER_NAME_PREFIX":"<prefix>"}}''', if: 'up to Rook 1.19, if no driver of this operator has a volume'}
  seen: 'driver name length should be less than 63 chars'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/util.go'
- id: csi-failed-read-config-file-rados-ret-22
  says: 'failed to read config file "{file}": rados: ret=-22'
  lasts: true
  means: the ceph.conf that the CSI pods are given has an error in it, so they cannot reach any Ceph cluster
  cure: 'Correct the ConfigMap csi-ceph-conf-override (without Rook: ceph-config). Then restart the Rook operator, which gives the CSI pods the new file.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when it is corrected'}
  seen: 'failed to read config file "/etc/ceph/ceph.conf": rados: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- id: csi-fuse-unknown-option-o-nonempty
  says: 'fuse: unknown option(s): `-o nonempty'
  lasts: true
  means: ceph-csi passes ceph-fuse an option that it no longer supports as of Ceph 19.2.2
  cure: 'Update ceph-csi to 3.15 or later (Rook 1.18 ships it). Until then set mounter: kernel in the StorageClass for new volumes, if the nodes have kernel 4.17 or later. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['Node status.nodeInfo.kernelVersion', 'StorageClass/{storageclass} parameters.mounter']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'until the update, if all nodes have kernel 4.17, with kernel as mounter'}
  seen: 'ceph-fuse[50877]: starting ceph client fuse: unknown option(s): `-o nonempty'' ceph-fuse[50877]: fuse failed to start'
  source: https://github.com/ceph/ceph-csi/pull/5460
- id: csi-lost-connection-unix-csi
  says:
  - 'Lost connection to unix:///csi/'
  - 'Lost connection to CSI driver, exiting'
  weak: true
  means: the driver container in the same pod exited or stopped answering
  cure: 'Fix what terminates the container csi-rbdplugin or csi-cephfsplugin: after OOMKilled raise its memory limit. The sidecar restarts automatically. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  seen:
  - 'Lost connection to unix:///csi/csi-provisioner.sock.'
  - 'Lost connection to CSI driver, exiting'
  source:
  - https://github.com/rook/rook/issues/13482
  - https://github.com/kubernetes-csi/csi-lib-utils/blob/v0.24.0/connection/connection.go
- id: csi-module-ceph-not-found
  says:
  - 'Module ceph not found in'
  - 'running modprobe args: [ceph]'
  if: ['Node status.nodeInfo.osImage has NixOS']
  lasts: true
  means: NixOS keeps its kernel modules in a different directory from the one that the CSI plugin sees
  cure: Mount /run/current-system/kernel-modules/lib/modules and /nix of the host into the plugin, by CSI_CEPHFS_PLUGIN_VOLUME and CSI_CEPHFS_PLUGIN_VOLUME_MOUNT in ConfigMap rook-ceph-operator-config, from Rook 1.20 by nodePlugin.volumes of the Driver. The pods restart automatically. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_VOLUME', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_VOLUME_MOUNT', 'Driver/{operator_ns}.cephfs.csi.ceph.com spec.nodePlugin.volumes']
  seen:
  - 'modprobe: FATAL: Module ceph not found in directory /lib/modules/5.15.0-1060-kvm'
  - 'rpc error: code = Internal desc = an error (exit status 1) occurred while running modprobe args: [ceph]'
  source: 'https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/Prerequisites/prerequisites.md'
- id: csi-occurred-while-running-modprobe-args-ceph
  says: 'occurred while running modprobe args: [ceph]'
  lasts: true
  means: 'the CSI plugin cannot load the kernel module ceph on this node: the kernel lacks it, the node hides it (k3d, strict snaps), or it is built in, which ceph-csi before 3.10.2 does not see'
  cure: Run "modprobe ceph" on the node itself. If that works, add ceph to /etc/modules-load.d, so that it is loaded at every boot. If the module does not exist, install the package with the extra kernel modules (linux-modules-extra on Ubuntu) or another kernel. If it is built in, update ceph-csi. Drain the node before you boot another kernel. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'if the module does not exist, on Ubuntu'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = an error (exit status 1) occurred while running modprobe args: [ceph]'
  source: https://github.com/ceph/ceph-csi/issues/4376
- id: csi-oomkilled-rook-before-1
  says: 'OOMKilled'
  in: [rook-ceph.]
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE']
  releases: 'rook >=1.18.0, rook <1.18.8'
  lasts: true
  means: 'Rook before 1.18.8 gives the CSI controller pods the limits that were meant for the node plugins, and the other way round'
  cure: Upgrade Rook to 1.18.8 or later. Until then raise the memory limits in both CSI_*_PLUGIN_RESOURCE and CSI_*_PROVISIONER_RESOURCE in the ConfigMap rook-ceph-operator-config. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_RBD_PROVISIONER_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PROVISIONER_RESOURCE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  seen: 'OOMKilled'
  source: https://github.com/rook/rook/commit/23840defd
- id: csi-panic-runtime-error
  says: 'desc = panic runtime error'
  means: the CSI driver hit an internal error while handling this request; it keeps running, and the request is retried
  cure: 'Upgrade ceph-csi to the newest patch release. If that does not help, read what follows "panic occurred" in the log of the container csi-rbdplugin or csi-cephfsplugin: the first line with ceph-csi/internal names the location, for a bug report. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = panic runtime error: invalid memory address or nil pointer dereference'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-common/utils.go
- id: csi-ret-28-no-space-left-device
  says: 'ret=-28, No space left on device'
  refuted_by: ['Ceph health.status = HEALTH_OK']
  lasts: true
  means: 'Ceph accepts no more data: the pool or an OSD under it is full'
  cure: Check what is full with "ceph df" and "ceph health detail". Add OSDs; never remove images by hand. The request is retried automatically.
  risky:
    loses: deleting a PVC deletes its data, so back up what may still be needed
    advice: You can also free space by deleting PVCs that nobody needs.
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-28, No space left on device'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst'
- id: csi-slow-grpc-call
  says: 'Slow GRPC call {method} ('
  weak: true
  means: a Kubernetes request ({method}) hangs in the driver, usually because Ceph does not answer
  cure: Look for inactive placement groups, a missing MDS or a network fault between the CSI pods and Ceph. When Ceph answers, the request completes on its own.
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-mds']
  seen: 'Slow GRPC call /csi.v1.Controller/CreateVolume (3m0s)'
  source: https://github.com/ceph/ceph-csi/pull/4847
- id: csi-slow-grpc-call-9m
  says: 'Slow GRPC call {method} (9m'
  releases: 'rook >=1.20'
  lasts: true
  means: a request ({method}) hung for 10 minutes, usually because Ceph did not answer, and since ceph-csi 3.17 the driver then exits
  cure: 'Get Ceph responding first: look for inactive placement groups, a missing MDS or a network fault. The driver then stays up on its own. If one volume hangs permanently and disrupts the others on its node, start the driver with --feature-gates=SlowGRPCRestart=false until it is fixed. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-mds']
  seen: 'Slow GRPC call /csi.v1.Node/NodeStageVolume (9m30s)'
  source: https://github.com/ceph/ceph-csi/pull/6286
- id: csi-spec-read-affinity-crush-location-labels
  says: 'spec.readAffinity.crushLocationLabels'
  lasts: true
  means: readAffinity is enabled in the CephCluster without crushLocationLabels, which Rook 1.18.0 does not fill in, so the CSI drivers cannot connect to Ceph
  cure: Write labels such as kubernetes.io/hostname and topology.kubernetes.io/zone into spec.csi.readAffinity.crushLocationLabels of the CephCluster, or disable readAffinity there. Later versions of Rook fill them in.
  look: ['CephCluster spec.csi.readAffinity']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type json -p ''[{"op":"add","path":"/spec/csi/readAffinity/crushLocationLabels","value":["kubernetes.io/hostname","topology.kubernetes.io/zone"]}]'''}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}''', if: 'or to do without it'}
  seen: 'CephConnection.csi.ceph.io "rook-ceph" is invalid: spec.readAffinity.crushLocationLabels: Required value'
  source: 'https://github.com/rook/rook/issues/16365'
- id: csi-spec-template-priorityclassname-invalid-value
  says: 'spec.template.spec.priorityClassName: Invalid value: "{class}"'
  lasts: true
  means: the settings name a priority class "{class}", which is not a valid name in Kubernetes
  cure: 'Correct CSI_PLUGIN_PRIORITY_CLASSNAME and CSI_PROVISIONER_PRIORITY_CLASSNAME in ConfigMap rook-ceph-operator-config, or priorityClassNames of the CephCluster. A value such as <nil> comes from a template that was given no value: write "" or leave the key out. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look:
  - 'ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_PRIORITY_CLASSNAME'
  - 'ConfigMap/rook-ceph-operator-config data.CSI_PROVISIONER_PRIORITY_CLASSNAME'
  possible_fields: ['CephCluster spec.priorityClassNames']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PLUGIN_PRIORITY_CLASSNAME":null}}''', if: 'if the node plugins have it, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PROVISIONER_PRIORITY_CLASSNAME":null}}''', if: 'if the provisioners have it'}
  seen: 'failed to start csi-rbdplugin daemonset: DaemonSet.apps "csi-rbdplugin" is invalid: spec.template.spec.priorityClassName: Invalid value: "<nil>": a DNS-1123 subdomain must consist of lower case alphanumeric characters'
  source: 'https://github.com/rook/rook/issues/6169'
- id: csi-spec-template-tolerations-invalid-value
  says: 'spec.template.spec.tolerations[{number}].{field}: Invalid value'
  lasts: true
  means: 'a toleration in the settings is not in the format Kubernetes expects: its {field} is wrong'
  cure: 'Write key and value separately, not as key=value, and quote true and numbers; with operator: Exists there is no value. The toleration is set in placement of the CephCluster, in CSI_PLUGIN_TOLERATIONS, CSI_PROVISIONER_TOLERATIONS or DISCOVER_TOLERATIONS, or from Rook 1.20 in the Driver. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for the daemons of Ceph'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'for the discovery, and for CSI up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'for CSI from Rook 1.20', hazard: stop-io}
  seen: 'failed to create rook-discover daemon set. DaemonSet.apps "rook-discover" is invalid: spec.template.spec.tolerations[0].key: Invalid value: "node.ocs.openshift.io/storage=true": name part must consist of alphanumeric characters'
  source: 'https://github.com/rook/rook/issues/3697'
- id: csi-unmarshal-failed-raw-buffer-response
  says: 'unmarshal failed ({...}), raw buffer response'
  lasts: true
  means: config.json, the list of Ceph clusters of the CSI driver, is not valid JSON or not in the format the driver expects
  cure: If Rook manages the driver, restart rook-ceph-operator, which writes the list again. If you wrote the ConfigMap yourself, make it a list of objects with clusterID and monitors, and check it with jq; one extra comma breaks it.
  possible_fields: ['ConfigMap/ceph-csi-config data.config\.json']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook manages the driver'}
  seen: 'unmarshal failed (invalid character ''}'' looking for beginning of object key string), raw buffer response: [{"clusterID": "a", }]'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- id: csi-wrong-peer-want-got
  says:
  - 'wrong peer, want {wanted}, got {got}'
  - 'bad peer addr/nonce, want {wanted}, got {got}'
  lasts: true
  means: 'the kernel client of this node finds a different daemon at address {wanted} than the one it expects: the address was given to another daemon, or something translates addresses along the path'
  cure: 'Ignore isolated lines just after a daemon restarted. If they persist, this node gets no new cluster maps: open ports 3300 and 6789 from it to all monitors, and allow no NAT or load balancer between clients and Ceph. A mount from before a rebuild of the cluster is only cleared by rebooting the node. Drain the node before you reboot it.'
  seen:
  - 'libceph: wrong peer, want (1)10.244.3.17:6801/123456, got (1)10.244.3.17:6801/654321'
  - 'libceph: bad peer addr/nonce, want (2)10.244.3.17:6800/123456, got (2)10.244.3.17:6800/654321'
  source:
  - 'https://github.com/torvalds/linux/blob/v6.12/net/ceph/messenger_v1.c'
  - 'https://github.com/torvalds/linux/blob/v6.12/net/ceph/messenger_v2.c'
