messages:
- id: kubernetes-53-connect-invalid-argument
  says: ']:53: connect: invalid argument'
  in: [coredns, CoreDNS, kube-dns]
  lasts: true
  means: the nodes have a name server with a link-local address (fe80::), which pods cannot reach
  cure: Set a name server with an ordinary address in /etc/resolv.conf of the nodes, or in the forward line of the Corefile (ConfigMap coredns). Then restart the CoreDNS pods one at a time.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'when the Corefile or the nodes name an ordinary address'}
  seen: '[ERROR] plugin/errors: 2 quay.io. A: dial udp [fe80::1%eth0]:53: connect: invalid argument'
  source: https://github.com/coredns/coredns/pull/6635
- id: kubernetes-access-requested-resource-not-authorized
  says: 'access to the requested resource is not authorized'
  lasts: true
  means: 'quay.io or another registry refuses this image without credentials: it is private, was renamed or deleted'
  cure: 'Check name and tag in the registry. For a private image add a pull Secret to the ServiceAccount of the pod.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'initializing source docker://quay.io/acme/ceph:v19: reading manifest v19 in quay.io/acme/ceph: unauthorized: access to the requested resource is not authorized'
  source: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
- id: kubernetes-attachment-point-already-use
  says: 'Attachment point {device} is already in use'
  means: 'the EBS CSI driver chose device name {device}, which another disk of the node already has'
  cure: 'Update the EBS CSI driver to 1.22.0 or later. Until then delete the pod, so that it lands on another node in the zone.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until the driver is updated'}
  seen: 'InvalidParameterValue: Invalid value ''/dev/xvdb'' for unixDevice. Attachment point /dev/xvdb is already in use'
  source: https://github.com/kubermatic/kubeone/pull/2859
- id: kubernetes-cancel-pulling-image-because-no-progress
  says: 'cancel pulling image {image} because of no progress in {time}'
  means: the registry sent no data for image {image} for {time}, so containerd gave up
  cure: 'It is retried automatically. If that never succeeds, the path to the registry is broken for large downloads (proxy, firewall, MTU): pull the image by hand on the node to see it. Where it is only slow, raise image_pull_progress_timeout in the CRI section of /etc/containerd/config.toml, or use a registry nearby.'
  run:
  - {changes: 'crictl pull {image}', on: '{node}'}
  seen: 'cancel pulling image quay.io/ceph/ceph:v19.2.3 because of no progress in 5m0s'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/images/image_pull.go
- id: kubernetes-cannot-evict-pod-would-violate-disruption-budget
  says: 'Cannot evict pod as it would violate the pod''s disruption budget'
  weak: true
  means: 'the pod must not stop now: data or quorum would be lost with it'
  cure: Wait until "ceph status" shows all placement groups active+clean, and drain one failure domain at a time. Rook opens the budget again automatically. Do not delete the budget.
  seen: 'error when evicting pods/"web-0" -n "shop" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/eviction.go
- id: kubernetes-containerd-no-space-left-device
  says: '/containerd/{path}: no space left on device'
  lasts: true
  means: 'the disk of this node with the container images and the files of containers is full'
  cure: 'Free space there: remove unused images ("crictl rmi --prune") and old logs, or make the file system larger; "df -i" shows whether only the inodes ran out. Do not delete anything under /var/lib/rook.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": failed to extract layer sha256:1: mount callback failed on /var/lib/containerd/tmpmounts/containerd-mount2: write /var/lib/containerd/tmpmounts/containerd-mount2/usr/bin/ceph-osd: no space left on device: unknown'
  source: https://github.com/rancher/k3os/issues/55
- id: kubernetes-containerd-snapshotter-overlayfs-snapshots-no-such
  says: 'io.containerd.snapshotter.v1.overlayfs/snapshots/{path}: no such file or directory'
  lasts: true
  means: containerd of the node lists a layer of the image whose files are gone, after a crash or a manual cleanup
  cure: 'Remove the image on {node} with crictl rmi, then delete the pod: the image is pulled again.'
  risky:
    loses: images that were loaded by hand are lost, so export them first
    advice: If many images are affected, drain the node and empty /var/lib/containerd while kubelet and containerd are stopped. Never touch /var/lib/rook.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'with the image of the container'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after that'}
  seen: 'failed to create containerd task: failed to create shim task: failed to mount rootfs component: readlink /var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/412/fs: no such file or directory'
  source: https://github.com/containerd/containerd/blob/v2.3.4/cmd/containerd-shim-runc-v2/runc/container.go
- id: kubernetes-content-https-not-found
  says: 'content at https://{where} not found'
  lasts: true
  means: 'the registry knows the image, but a part of it is missing there, as in a mirror or cache that was copied only in part or cleaned up'
  cure: Copy the image into the registry again, with all platforms, for example with "skopeo copy --all". Or remove the mirror from the configuration of containerd, so that it queries the original registry.
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'to copy the whole image'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": failed to copy: httpReadSeeker: failed open: content at https://mirror.example.com/v2/ceph/ceph/manifests/sha256:1a2b?ns=quay.io not found: not found'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/docker/resolver.go
- id: kubernetes-could-not-parse-image-name
  says: 'couldn''t parse image name'
  lasts: true
  means: 'the image name is malformed: it has capital letters, a space, a tag without a name or two tags'
  cure: 'Correct it at the source: spec.cephVersion.image of the CephCluster, or repository and tag in the values of the chart, which are joined by a colon. Never choose an older version of Ceph or Rook than the one that runs.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph, with no older version than the one that runs'}
  seen: 'Failed to apply default image tag "quay.io/ceph/Ceph:v19.2.3": couldn''t parse image name "quay.io/ceph/Ceph:v19.2.3": invalid reference format: repository name (ceph/Ceph) must be lowercase'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/util/parsers/parsers.go
- id: kubernetes-creating-pod-sandbox-name-layer-not-known
  says: 'error creating pod sandbox with name "{name}": layer not known'
  lasts: true
  means: 'the image store of CRI-O on this node was damaged, as by a power loss'
  cure: Drain the node, stop kubelet and crio, and move only the directory /var/lib/containers/storage/overlay-images aside; then reboot. CRI-O pulls the images again. Leave /var/lib/rook and the disks of OSDs alone.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl stop kubelet crio && mv /var/lib/containers/storage/overlay-images /var/lib/containers/storage/overlay-images.damaged && systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = error creating pod sandbox with name "k8s_rook-ceph-osd-3_rook-ceph_0": layer not known'
  source: https://github.com/cri-o/cri-o/issues/4285
- id: kubernetes-creating-read-write-layer-id
  says: 'creating read-write layer with ID'
  lasts: true
  means: 'the store of CRI-O on this node lacks a part of an image, as after a power loss or a change of its storage driver'
  cure: Drain the node, stop kubelet and crio and reboot.
  risky:
    loses: images that were loaded by hand are lost, so export them first
    advice: 'If it persists, run "crio wipe -f" before crio and kubelet start: it deletes images and containers only. Leave /var/lib/rook and the disks of OSDs alone.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl stop kubelet crio && systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'error creating read-write layer with ID "7c03": Stat /var/lib/containers/storage/overlay/1f2e: no such file or directory'
  source: https://github.com/cri-o/cri-o/issues/3768
- id: kubernetes-data-volume-lost
  says: 'Data on the volume is lost!'
  lasts: true
  means: the PersistentVolume of this PVC was deleted; Kubernetes reports the data as lost, but the image is often still in Ceph
  cure: 'Delete nothing more, and keep the PVC. Look for the image or subvolume in Ceph, then recreate the PersistentVolume with the same name, volumeHandle and attributes from a backup, with persistentVolumeReclaimPolicy: Retain and the uid of this PVC in claimRef. The PVC then binds again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls <pool>', if: 'to find the image of an RBD volume'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls <file system> csi', if: 'to find the subvolume of a CephFS volume'}
  - {changes: 'kubectl create -f <file>', if: 'with the PersistentVolume from a backup, with policy Retain and the uid of this PVC in claimRef'}
  seen: 'Bound claim has lost its PersistentVolume. Data on the volume is lost!'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: kubernetes-denied-requested-access-resource
  says: 'denied: requested access to the resource is denied'
  lasts: true
  means: 'the registry does not show this image to this node: its name is wrong, or it is private and the credentials are missing'
  cure: 'Check the name letter by letter. For a private image add a pull Secret to imagePullSecrets of the ServiceAccount of the pod; for the CSI images of Rook to the ServiceAccounts of CSI too.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'Failed to pull image "docker.io/acme/ceph:v19": denied: requested access to the resource is denied'
  source: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
- id: kubernetes-did-not-resolve-alias
  says: 'did not resolve to an alias and no'
  means: the name of the image lacks its registry, which CRI-O needs
  cure: Put the registry before the name at the source and keep the tag, for example docker.io/rook/ceph or quay.io/ceph/ceph.
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<tag>"}}}''', if: 'if it is the image of Ceph, with the same tag'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:{rook}', if: 'if it is the image of Rook, without Helm'}
  seen: 'short-name "rook/ceph:v1.18.2" did not resolve to an alias and no unqualified-search registries are defined in "/etc/containers/registries.conf"'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/vendor/go.podman.io/image/v5/pkg/shortnames/shortnames.go
- id: kubernetes-do-request-dial-tcp-connect-connection-refused
  says: 'failed to do request: {method} "{url}": dial tcp {address}: connect: connection refused'
  lasts: true
  means: 'nothing answers at {address}, where this node looks for the registry of the image'
  cure: 'Check whether the registry is running, and whether name and port are right: a mirror set for the container runtime (hosts.toml, registries.yaml) or a proxy may send the node to the wrong address.'
  run:
  - {reads: 'grep -rsE ''^server|\[host\.'' /etc/containerd/certs.d --include=hosts.toml', on: '{node}'}
  seen: 'failed to pull and unpack image "registry.local/ceph/ceph:v19": failed to resolve reference "registry.local/ceph/ceph:v19": failed to do request: Head "https://registry.local/v2/ceph/ceph/manifests/v19": dial tcp 10.0.0.5:443: connect: connection refused'
  source: https://github.com/containerd/containerd/blob/v2.3.4/docs/hosts.md
- id: kubernetes-does-not-support-d-type-if-backing
  says: 'does not support d_type. If the backing filesystem is xfs, please reformat with ftype=1'
  lasts: true
  means: 'the disk with the container images was formatted in an old way (XFS with ftype=0), on which containers cannot run'
  cure: /var/lib/containerd needs XFS with ftype=1, or ext4. Check what else is on its disk, often the system and /var/lib/rook, and find an empty disk or partition for it.
  risky:
    loses: formatting erases the device, so never use one that holds the system, /var/lib/rook or an OSD
    advice: Drain the node, stop kubelet and containerd, format the empty device with "mkfs.xfs -n ftype=1" and mount it there. The images are pulled again.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'before the file system is replaced, while all PGs are active+clean'}
  - {reads: 'xfs_info /var/lib/containerd | grep ftype', on: '{node}'}
  seen: 'failed to create snapshotter: /var/lib/containerd/io.containerd.snapshotter.v1.overlayfs does not support d_type. If the backing filesystem is xfs, please reformat with ftype=1 to enable d_type support'
  source: https://github.com/containerd/containerd/blob/v2.3.4/plugins/snapshots/overlay/overlay.go
- id: kubernetes-does-not-support-idmap-mounts-host-configure
  says: 'doesn''t support idmap mounts on this host, configure `slow_chown`'
  lasts: true
  means: 'the pod requests its own user namespace (hostUsers: false), and the image store of this node cannot map its IDs'
  cure: 'Remove hostUsers: false from the pod template. Or upgrade the node to Linux 5.19 or later with the overlayfs snapshotter; slow_chown = true works everywhere, but copies each image. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node', hazard: loosen-security}
  seen: 'Failed to create pod sandbox: snapshotter "overlayfs" doesn''t support idmap mounts on this host, configure `slow_chown` to allow a slower and expensive fallback'
  source: https://github.com/containerd/containerd/blob/v2.3.4/client/snapshotter_opts_unix.go
- id: kubernetes-error-creating-overlay-mount-merged-invalid-argument
  says: 'error creating overlay mount to {path}/merged: invalid argument'
  lasts: true
  means: the kernel of this node does not know an option with which CRI-O mounts its images, usually metacopy=on, as on CentOS 7 and Ubuntu 18.04
  cure: Remove metacopy=on from mountopt in /etc/containers/storage.conf on the node and restart crio; or install a kernel of 4.19 or later. The pods then start automatically. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'after removing metacopy=on from mountopt'}
  - {reads: 'grep mountopt /etc/containers/storage.conf', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to mount container: error creating overlay mount to /var/lib/containers/storage/overlay/f9b1/merged: invalid argument'
  source: https://github.com/cri-o/cri-o/issues/4832
- id: kubernetes-error-reopening-dev-null-inside-container
  says: 'error reopening /dev/null inside container'
  lasts: true
  means: 'runc 1.1.3 or 1.1.4 on this node does not find the devices of the node in /dev/char, as when the node is itself a container'
  cure: Update runc on the node to 1.1.5 or later (it comes with containerd or its own package). The pod then starts automatically.
  seen: 'failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error reopening /dev/null inside container: open /dev/null: operation not permitted: unknown'
  source: https://github.com/opencontainers/runc/pull/3620
- id: kubernetes-exec-container-process-format-error
  says: 'exec container process `{program}`: Exec format error'
  lasts: true
  means: the image is built for a different CPU architecture than that of this node (amd64 and arm64 mixed up), or {program} is a script without its shebang line
  cure: Use a multi-arch image, as the official images of Rook and Ceph are, and copy it into your own registry with all platforms ("skopeo copy --all"). Or pin the pod to nodes of the right kind.
  look: ['Node status.nodeInfo.architecture']
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'if your registry has it for one processor only'}
  seen: 'exec container process `/usr/local/bin/rook`: Exec format error'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/src/libcrun/container.c
- id: kubernetes-exec-container-process-missing-dynamic-library-no-such
  says: 'exec container process (missing dynamic library?) `{program}`: No such file or directory'
  lasts: true
  means: 'the image has {program}, but not the loader or interpreter that it needs, as when a program was built for another Linux'
  cure: Use the official image again. In an image of your own, build the program statically or on the same base. Never choose an older version of Ceph or Rook than the one that runs.
  seen: 'exec container process (missing dynamic library?) `/entrypoint.sh`: No such file or directory'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/src/libcrun/container.c
- id: kubernetes-exec-user-process-caused-format-error
  says: exec user process caused{...}exec format error
  means: the image was built for a different CPU architecture than that of this node
  cure: Use an image that is built for this architecture, of no older version than the one that runs. Or keep the pod off these nodes by its placement, but not if they hold mons or OSDs, which cannot move. The placement of a Ceph daemon is in spec.placement of the CephCluster.
  look: ['Node status.nodeInfo.architecture']
  possible_fields: ['CephCluster spec.placement']
  seen: 'standard_init_linux.go:207: exec user process caused "exec format error"'
  source: https://github.com/ceph/ceph-csi/issues/253
- id: kubernetes-executable-file-not-found
  says: 'executable file `{program}` not found'
  weak: true
  lasts: true
  means: the image of the container does not contain the program {program}
  cure: Look for the wrong image or a wrong command. For Ceph daemons spec.cephVersion.image of the CephCluster must be an image of quay.io/ceph/ceph or one built from it. Never choose an older version of Ceph or Rook than the one that runs.
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<tag>"}}}''', if: 'if spec.cephVersion.image is no image of Ceph, with the version that the daemons run'}
  seen: 'container create failed: executable file `ceph-mon` not found in $PATH: No such file or directory'
  source: https://github.com/containers/crun/blob/ba38286f7d232be8087dbd393315bb05018da68c/src/libcrun/utils.c
- id: kubernetes-exec-stat-no-such-file
  says: 'exec: "{program}": stat {...}: no such file or directory'
  lasts: true
  means: 'the image lacks {program}, which the manifest starts'
  cure: Use a manifest and an image of the same version, and pin the image to it. Never choose an older version of Ceph or Rook than the one that runs.
  look: ['Object spec.containers.*.image']
  seen: 'unable to start container process: exec: "/entrypoint.sh": stat /entrypoint.sh: no such file or directory'
  source: https://github.com/opencontainers/runc/blob/v1.2.0/libcontainer/standard_init_linux.go
- id: kubernetes-executable-file-not-found-path
  says: 'executable file not found in $PATH'
  weak: true
  means: the image does not have the program that the container is set to run
  cure: 'Use the image that belongs to this version: an operator image in place of a Ceph image, or the reverse, is the usual mistake. Never choose an older version of Ceph or Rook than the one that runs.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<tag>"}}}''', if: 'if spec.cephVersion.image is no image of Ceph, with the version that the daemons run'}
  seen: 'exec: "ceph-mgr": executable file not found in $PATH'
  source: https://github.com/golang/go/blob/go1.26.8/src/os/exec/lp_unix.go
- id: kubernetes-failed-allocate-ip-provided-already-allocated
  says: 'failed to allocate IP {ip}: provided IP is already allocated'
  lasts: true
  means: a service requests the fixed address {ip}, which another service has
  cure: 'Remove clusterIP from the manifest, unless this is the service of a monitor: monitors are known by their address. In that case find the other service that has it, and who uses it.'
  risky:
    interrupts: clients of the other service lose their connections when its address changes, so never do this to another monitor or the cluster DNS
    advice: To free the address for a monitor, save the other service and recreate it without clusterIP and clusterIPs.
  run:
  - {reads: 'kubectl -n <namespace> get service <other service> -o yaml > service.yaml', if: 'if a monitor needs the address, to save the other service'}
  - {disrupts: 'kubectl replace --force -f service.yaml', if: 'then, with clusterIP and clusterIPs taken out of the file', hazard: stop-io}
  seen: 'Service "web" is invalid: spec.clusterIPs: Invalid value: []string{"10.43.0.10"}: failed to allocate IP 10.43.0.10: provided IP is already allocated'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/ipallocator/interfaces.go
- id: kubernetes-failed-fetch-anonymous-token-401-unauthorized
  says: failed to fetch anonymous token{...}401 Unauthorized
  means: 'the registry requires authentication, and this pod sent no credentials: it has no pull secret'
  cure: Create a docker-registry Secret with the credentials in the namespace and list it in imagePullSecrets of the ServiceAccount that the pod uses; the pods of ceph-csi-operator have their own, ceph-csi-*-sa. Or write the credentials into the containerd configuration of every node. Then delete the pod.
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://registry.corp.example/service/token: 401 Unauthorized'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/docker/authorizer.go
- id: kubernetes-failed-fetch-oauth-token-401-unauthorized
  says: failed to fetch oauth token{...}401 Unauthorized
  means: the registry rejects the credentials in the pull secret
  cure: Correct user and password in the docker-registry Secret that imagePullSecrets specifies, then delete the pod. Tokens of cloud registries expire after hours and must be renewed by their helper.
  look: ['Object spec.imagePullSecrets.*.name']
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password> --dry-run=client -o yaml | kubectl apply -f -', if: 'with a valid login'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'if imagePullSecrets does not name it yet'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then'}
  seen: 'failed to authorize: failed to fetch oauth token: unexpected status from GET request to https://registry.corp.example/service/token: 401 Unauthorized'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/docker/authorizer.go
- id: kubernetes-failed-garbage-collect-required-amount-images
  says: 'Failed to garbage collect required amount of images'
  means: the disk with the container images is nearly full, and no unused images are left to delete
  cure: Remove unused images and old logs from this disk, or make it larger. Delete nothing by hand under /var/lib/kubelet, where volumes are mounted, or /var/lib/rook, which holds the mon data.
  run:
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: 'Failed to garbage collect required amount of images. Attempted to free 5000000000 bytes, but only found 0 bytes eligible to free.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/images/image_gc_manager.go
- id: kubernetes-failed-generate-spec-no-command-specified
  says: 'failed to generate spec: no command specified'
  lasts: true
  means: 'neither the pod nor its image says which program to start'
  cure: 'Set command of the container. If the image should have an entrypoint, it was built or pushed wrongly: pull the original again.'
  seen: 'Error: failed to generate container "5f0a" spec: failed to generate spec: no command specified'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/opts/spec_opts.go
- id: kubernetes-failed-get-reader-content-store
  says: 'failed to get reader from content store'
  lasts: true
  means: the store of containerd on this node has lost a part of the image, usually after a power loss
  cure: Delete the image on the node ("crictl rmi"), restart containerd and let it be pulled again.
  risky:
    loses: images that were loaded by hand are lost, so export them first
    advice: If that does not help, drain the node and empty /var/lib/containerd while kubelet and containerd are stopped. Never touch /var/lib/rook.
  run:
  - {disrupts: 'crictl rmi <image> && systemctl restart containerd', on: '{node}', if: 'with the image of the message'}
  seen: 'failed to extract layer sha256:7da916cc: failed to get reader from content store: blob sha256:9e2fb2be expected at /var/lib/containerd/io.containerd.content.v1.content/blobs/sha256/9e2fb2be: blob not found: not found'
  source: https://github.com/containerd/containerd/issues/12302
- id: kubernetes-failed-get-sandbox-image
  says: 'failed to get sandbox image'
  means: the node cannot pull the small "pause" image that every pod needs
  cure: Let the node reach its registry, or set a sandbox image that it can reach in the configuration of containerd (sandbox or sandbox_image). In a cluster without internet access load it on every node.
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to get sandbox image "registry.k8s.io/pause:3.10": failed to pull image'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/podsandbox/sandbox_run.go
- id: kubernetes-failed-mount-rootfs-component-invalid-argument
  says: 'failed to mount rootfs component{...}: invalid argument'
  lasts: true
  means: the file system under /var/lib/containerd on this node cannot hold image layers (overlayfs), usually ZFS with an older kernel
  cure: Look for overlayfs in the kernel log of the node. With ZFS, use a newer kernel and OpenZFS 2.2 or later, or put /var/lib/containerd on ext4 or XFS. Until then containerd works with snapshotter = "native" in its config.toml, which needs more disk. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'dmesg -T | grep overlayfs; findmnt -T /var/lib/containerd', on: '{node}'}
  seen: 'failed to create containerd task: failed to create shim task: failed to mount rootfs component: invalid argument: unknown'
  source: https://github.com/kubeedge/kubeedge/issues/5088
- id: kubernetes-failed-pull-unpack-image-context-canceled
  says: 'failed to pull and unpack image "{image}": {...}context canceled'
  means: 'the download of {image} stalled for minutes, so containerd gave up: the path to the registry is very slow or drops'
  cure: The kubelet retries automatically. If it never gets through, pull the image from a mirror nearer to the cluster, check proxy and MTU of the node, or raise image_pull_progress_timeout in the configuration of containerd.
  run:
  - {changes: 'crictl pull {image}', on: '{node}', if: 'to see where the download stops'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": rpc error: code = Canceled desc = failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": context canceled'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/images/image_pull.go
- id: kubernetes-failed-resolve-reference-not-found
  says: 'failed to resolve reference "{image}": {...}not found'
  weak: true
  means: 'image {image} does not exist in the registry, or a mirror does not have it'
  cure: 'Correct name and tag at the source: spec.cephVersion.image of the CephCluster, the operator''s chart, or the CSI images. With a mirror copy the image there first. Never choose an older version of Ceph or Rook than the one that runs.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph, with no older version than the one that runs'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=<image>', if: 'if it is the image of Rook, with no older version than the one that ran', hazard: downgrade}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.33": failed to resolve reference "quay.io/ceph/ceph:v19.2.33": quay.io/ceph/ceph:v19.2.33: not found'
  source: https://github.com/containerd/containerd/blob/v2.3.4/client/pull.go
- id: kubernetes-failed-size-validation
  says: 'failed size validation: {got} != {wanted}'
  lasts: true
  means: the download of the image is cut short, usually in a proxy or mirror between this node and the registry
  cure: Clear the copy in the proxy or mirror, or bypass it as a test. If large images fail everywhere, check timeouts of the proxy and at the MTU of the node.
  seen: 'failed to pull image "docker.io/rook/ceph:v1.18.2": failed commit on ref "layer-sha256:a413": "layer-sha256:a413" failed size validation: 10068781 != 9333267'
  source: https://github.com/containerd/containerd/issues/2306
- id: kubernetes-fatal-glibc-error-cpu-does-not-support
  says: 'Fatal glibc error: CPU does not support {level}'
  means: the CPU of this node lacks the instructions {level} that the image is built for, usually because the virtual machine exposes an emulated CPU
  cure: 'Set the CPU type of the virtual machine to host (libvirt: host-passthrough) or to a model with {level}, then drain the node and power it off and on; a reboot from inside is not enough. On old hardware without {level} keep these pods off the node, or stay with images of an older base. Never go back to an older Ceph once a daemon has run the newer one.'
  run:
  - {changes: 'qm set <vm id> --cpu host', on: 'the Proxmox host', if: 'on Proxmox, then drain the node and power it off and on'}
  seen: 'Fatal glibc error: CPU does not support x86-64-v2'
  source: https://github.com/kubevirt/containerized-data-importer/issues/2652
- id: kubernetes-find-user-no-matching-entries-passwd-file
  says: 'unable to find user {user}: no matching entries in passwd file'
  lasts: true
  means: the container is set to run as {user}, a name that this image does not know
  cure: Use the image that belongs to the manifest or chart, or set runAsUser to the numeric UID. Never choose an older version of Ceph or Rook than the one that runs.
  seen: 'failed to create containerd container: mount callback failed: unable to find user ceph: no matching entries in passwd file'
  source: https://github.com/moby/sys/blob/user/v0.4.1/user/user.go
- id: kubernetes-iops-volume-size-ratio-too-high-maximum
  says: 'Iops to volume size ratio of {ratio} is too high; maximum is {most}'
  means: 'the volume is too small for the requested IOPS: at most {most} per GiB are allowed'
  cure: Request a larger volume in the PVC template, or fewer iops in a new StorageClass (its parameters cannot be changed). A PVC that is still Pending holds no data and may be deleted, so that it is recreated.
  look: ['StorageClass/{storageclass} parameters']
  seen: 'Encountered ''InvalidParameterValue'' error from AmazonEC2: "Iops to volume size ratio of 750.000000 is too high; maximum is 500"'
  source: https://github.com/rocicorp/mono/pull/4410
- id: kubernetes-kubelet-disk-pressure
  says: 'kubelet has disk pressure'
  means: 'the disk of the node with images and logs is nearly full'
  cure: Remove unused images and old logs from this disk, or make it larger. Delete nothing by hand under /var/lib/kubelet, where volumes are mounted, or /var/lib/rook, which holds the mon data.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: 'kubelet has disk pressure'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/nodestatus/setters.go
- id: kubernetes-kubelet-may-retrying-requests-timing-out-cri
  says: 'kubelet may be retrying requests that are timing out in CRI-O due to system load'
  weak: true
  means: CRI-O needs longer for one step than the kubelet waits; the text after "stage" names it, usually a slow network plugin, disk or image
  cure: 'Fix what the stage names: for "sandbox network creation" the network plugin, for "container volume configuration" a volume with very many files (fsGroupChangePolicy: OnRootMismatch helps), otherwise the disk of the node.'
  run:
  - {reads: 'journalctl -u crio -n 100', on: '{node}'}
  seen: 'Error: kubelet may be retrying requests that are timing out in CRI-O due to system load. Currently at stage container volume configuration: context deadline exceeded'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/server/utils.go
- id: kubernetes-manifest-list-index-references-blobs-manifests
  says: 'manifest list/index references to blobs and/or manifests are missing in your target registry'
  lasts: true
  means: the image was pushed for one CPU architecture, while its index lists several
  cure: Copy it whole with "skopeo copy --all", or push only the one with "--platform linux/amd64". That is what a private registry for Rook and CSI images needs when nodes are of different architectures.
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'to copy the whole image'}
  seen: 'ctr: failed to push: manifest list/index references to blobs and/or manifests are missing in your target registry: content digest sha256:1: not found'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/handlers.go
- id: kubernetes-manifest-unknown
  says: 'manifest unknown'
  weak: true
  means: the image has no such tag in the registry
  cure: 'Correct the tag at the source: spec.cephVersion.image of the CephCluster, the operator''s chart, or the CSI images. Tags of Ceph and Rook look like vX.Y.Z. Never choose an older version than the one that runs.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph, with no older version than the one that runs'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=<image>', if: 'if it is the image of Rook, with no older version than the one that ran', hazard: downgrade}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.33": reading manifest v19.2.33 in quay.io/ceph/ceph: manifest unknown'
  source: https://github.com/docker/distribution/blob/v2.8.3/registry/api/errcode/register.go
- id: kubernetes-media-type-no-longer-supported-containerd
  says: 'media type "{type}" is no longer supported since containerd'
  lasts: true
  means: the image is stored in a format so old that containerd of this node no longer accepts it
  cure: Use a newer tag of the image, or copy it to a registry of your own in the current format, for example with "skopeo copy --format v2s2".
  run:
  - {changes: 'skopeo copy --format v2s2 docker://<image> docker://<image in your registry>', if: 'to copy it in the current format'}
  seen: 'media type "application/vnd.docker.distribution.manifest.v1+prettyjws" is no longer supported since containerd v2.0, please rebuild the image as "application/vnd.docker.distribution.manifest.v2+json" or "application/vnd.oci.image.manifest.v1+json"'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/docker/resolver.go
- id: kubernetes-metadata-labels-invalid-value-must-no-more
  says: 'metadata.labels: Invalid value: "{label}": must be no more than 63 {unit}'
  lasts: true
  means: the label "{label}" is built from the names of other objects, and they are too long together
  cure: Shorten the longest of these names where you chose it. For OSDs on PVCs that is the name of a new device set in spec.storage.storageClassDeviceSets, to which Rook adds up to ten characters; keep the names of device sets that have OSDs already.
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.name']
  seen: 'failed to create pvc "" for device set "ocs-deviceset-a": PersistentVolumeClaim "ocs-deviceset-a-sdqk8" is invalid: metadata.labels: Invalid value: "ocs-deviceset-ibmc-vpc-block-metro-retain-general-purpose-1-data-0": must be no more than 63 characters'
  source: https://github.com/IBM/ibm-satellite-storage/pull/194
- id: kubernetes-mirrors-cannot-set-when-config-path-provided
  says: '`mirrors` cannot be set when `config_path` is provided'
  lasts: true
  means: the configuration of containerd defines registry mirrors in two ways, so containerd starts without its CRI plugin
  cure: 'Save a copy of /etc/containerd/config.toml. Move registry.mirrors and registry.configs.*.tls from it into hosts.toml files under the directory of config_path, and restart containerd. Keep registry.configs.*.auth: it holds the registry credentials.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after correcting /etc/containerd/config.toml'}
  seen: 'level=warning msg="failed to load plugin io.containerd.grpc.v1.cri" error="invalid plugin config: `mirrors` cannot be set when `config_path` is provided"'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/config/config.go
- id: kubernetes-missing-parent-bucket-not-found
  says: 'missing parent "{layer}" bucket: not found'
  lasts: true
  means: containerd lists the image as pulled but lacks its unpacked layers, since the node was interrupted or containerd was given another snapshotter
  cure: 'Remove the image on this node under all its names (ctr -n k8s.io images ls, then ctr -n k8s.io images rm NAME) and let the kubelet pull it again. For the sandbox image pull it by hand: crictl pull.'
  run:
  - {changes: 'ctr -n k8s.io images rm <names>', on: '{node}', if: 'with all names of the image'}
  - {changes: 'crictl pull <image>', on: '{node}', if: 'then, if it is the sandbox image'}
  seen: 'failed to create containerd container: failed to create snapshot: missing parent "k8s.io/9/sha256:e17133b79956ad6f" bucket: not found'
  source: https://github.com/containerd/containerd/issues/3671
- id: kubernetes-mount-callback-failed
  says: 'mount callback failed on {path}'
  weak: true
  means: containerd could not unpack the image on this node; the rest of the message says why
  cure: 'Check the end of the message: "no space left" means a full disk, "input/output error" a broken one, and "operation not permitted" that another program (antivirus, SELinux, a container around the node) forbids it.'
  seen: 'failed to extract layer sha256:3b1c: mount callback failed on /var/lib/containerd/tmpmounts/containerd-mount2210: open /var/lib/containerd/tmpmounts/containerd-mount2210/usr/bin/ceph: input/output error'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/mount/temp.go
- id: kubernetes-no-image-found-index-architecture
  says: 'no image found in image index for architecture "{arch}"'
  lasts: true
  means: the image does not exist for {arch}, the CPU architecture of this node
  cure: Use an image that is built for this architecture, of no older version than the one that runs. Or keep the pod off these nodes by its placement, but not if they hold mons or OSDs, which cannot move. The placement of a Ceph daemon is in spec.placement of the CephCluster.
  look: ['Node status.nodeInfo.architecture']
  possible_fields: ['CephCluster spec.placement']
  seen: 'choosing image instance: no image found in image index for architecture "arm64", variant "v8", OS "linux"'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/storage/image.go
- id: kubernetes-no-match-platform-manifest
  says: 'no match for platform in manifest'
  means: the image does not exist for the CPU architecture of this node
  cure: Use an image that is built for this architecture, of no older version than the one that runs. Or keep the pod off these nodes by its placement, but not if they hold mons or OSDs, which cannot move. The placement of a Ceph daemon is in spec.placement of the CephCluster.
  look: ['Node status.nodeInfo.architecture']
  possible_fields: ['CephCluster spec.placement']
  seen: 'failed to pull and unpack image "example.com/ceph:v19": no match for platform in manifest: not found'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/images/image.go
- id: kubernetes-no-policy-json-file-found-any-following
  says: 'no policy.json file found at any of the following'
  lasts: true
  means: the node has no image policy (policy.json), without which CRI-O accepts no images
  cure: Install the package containers-common, which provides /etc/containers/policy.json, and restart CRI-O.
  run:
  - {disrupts: 'dnf install containers-common && systemctl restart crio', on: '{node}', if: 'on RHEL and its kin'}
  seen: 'no policy.json file found at any of the following: "/etc/containers/policy.json"'
  source: https://github.com/containers/image/blob/v5.36.2/signature/policy_config.go
- id: kubernetes-no-processor-media-type
  says: 'no processor for media-type'
  lasts: true
  means: the container runtime of the node does not support the compression of this image, usually zstd or an encrypted layer
  cure: Upgrade containerd on the node (1.5 or later reads zstd). For an encrypted image set up its decoder there. Otherwise push the image again with gzip layers.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'failed to extract layer sha256:0a1b: failed to get stream processor for application/vnd.oci.image.layer.v1.tar+zstd: no processor for media-type: unknown'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/diff/stream.go
- id: kubernetes-no-volume-plugin-matched
  says: 'no volume plugin matched'
  lasts: true
  means: 'Kubernetes no longer supports this kind of volume: the in-tree drivers for RBD and CephFS were removed in version 1.31, and FlexVolumes of Rook before'
  cure: The data is still in Ceph. Set the reclaim policy of the old PersistentVolume to Retain, and stop the pods that use it. The image or path then needs a PersistentVolume of the CSI driver.
  risky:
    loses: an image that is mounted through both volumes gets corrupted, so check that no node still maps it, and take a snapshot
    advice: 'Create that PersistentVolume (staticVolume: "true") with persistentVolumeReclaimPolicy: Retain, and a PVC for it. The tool persistent-volume-migrator of Ceph does it for many.'
  seen: 'failed to get Plugin from volumeSpec for volume "pv-old" err=no volume plugin matched'
  source: https://github.com/kubernetes/kubernetes/pull/124546
- id: kubernetes-node-low-resource-ephemeral-storage
  says: 'The node was low on resource: ephemeral-storage'
  in: [rook-ceph-]
  lasts: true
  means: the system disk of the node, which holds container images, logs and usually also /var/lib/rook, is nearly full
  cure: Remove unused images ("crictl rmi --prune") and old logs; delete nothing in the mon and OSD directories of /var/lib/rook. Limit the Ceph logs with spec.logCollector.maxLogSize of the CephCluster, and make the disk larger if it happens again.
  look: ['CephCluster spec.logCollector']
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"logCollector":{"maxLogSize":"<size>"}}}''', if: 'if the logs of Ceph fill it'}
  - {reads: 'du -xhd1 /var/lib /var/log /var/lib/rook', on: '{node}'}
  seen: 'The node was low on resource: ephemeral-storage. Threshold quantity: 10Gi, available: 9Gi.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: kubernetes-not-present-pull-policy-never
  says: 'is not present with pull policy of Never'
  means: the image is not on this node, and the pull policy forbids pulling it
  cure: 'Load the image on the node, or set imagePullPolicy: IfNotPresent at the source (spec.cephVersion.imagePullPolicy of the CephCluster).'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"imagePullPolicy":"IfNotPresent"}}}''', if: 'if it is the image of Ceph'}
  seen: 'Container image "quay.io/ceph/ceph:v19.2.3" is not present with pull policy of Never'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/images/image_manager.go
- id: kubernetes-not-valid-range-ips
  says: 'is not in the valid range. The range of valid IPs is {range}'
  lasts: true
  means: a service requests a fixed address outside of {range}, the range of this Kubernetes for services, as when it was restored from another cluster
  cure: 'For most services remove clusterIP and clusterIPs, and Kubernetes chooses an address. The services rook-ceph-mon-* must keep theirs, as the monitors know each other by them: since Kubernetes 1.33 add the old range as a ServiceCIDR, if it overlaps neither pods nor nodes. Do not replace the range of a cluster that is in use.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'echo ''{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{"name":"former-services"},"spec":{"cidrs":["<old range>"]}}'' | kubectl create -f -', if: 'for the monitors, from Kubernetes 1.33, if the range overlaps neither pods nor nodes'}
  seen: 'Service "web" is invalid: spec.clusterIPs: Invalid value: []string{"10.43.1.2"}: failed to allocate IP 10.43.1.2: the provided IP (10.43.1.2) is not in the valid range. The range of valid IPs is 10.96.0.0/12'
  source: https://github.com/castai/kvisor/pull/560
- id: kubernetes-number-layers-diffids-do-not-match
  says: 'number of layers and diffIDs don''t match: {layers} != {ids}'
  lasts: true
  means: 'the image is broken in its registry: it lists {layers} layers in one place and {ids} in another'
  cure: Copy the image into your registry again ("skopeo copy --all"), or use the original address. The node itself is healthy.
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'to copy the whole image'}
  seen: 'failed to pull and unpack image "registry.example.com/ceph/ceph:v19": number of layers and diffIDs don''t match: 5 != 6'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/unpack/unpacker.go
- id: kubernetes-object-being-deleted-already-exists
  says: 'object is being deleted: {resource} "{name}" already exists'
  means: the old {name} is still being deleted, and a new one can be created only when it is gone
  cure: 'Check metadata.finalizers of the old object: they name which controller has to clean up first. If it holds data that is needed, copy that before you start the controller or stop the pods that use it, as the deletion then finishes. Do not remove the finalizers by hand. When it is gone, create the object again.'
  seen: 'object is being deleted: persistentvolumeclaims "data-0" already exists'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/registry/generic/registry/store.go
- id: kubernetes-object-being-deleted-ceph-rook-already-exists
  says: 'object is being deleted: {resource}.ceph.rook.io "{name}" already exists'
  means: the old {name} is still being deleted, which the Rook operator must finish before a new one can be created
  cure: 'If the data is still needed, do not start the operator or remove the finalizer, and read Rook''s page on restoring deleted resources first. Otherwise check that the operator is running, and what is blocking the deletion: the status of the old object and the operator log name pools, volumes or buckets that still exist.'
  look: ['Pods {operator_ns} app=rook-ceph-operator']
  seen: 'object is being deleted: cephclusters.ceph.rook.io "rook-ceph" already exists'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/registry/generic/registry/store.go
- id: kubernetes-parent-snapshot-does-not-exist-not-found
  says: 'parent snapshot {id} does not exist: not found'
  means: containerd before 2.0 cleaned up a part of the image while it was being pulled a second time after an interruption
  cure: Wait for the kubelet's next attempt, which usually succeeds. If it persists, delete the image on the node (crictl rmi IMAGE) and let it be pulled again, or restart containerd. Version 2.0 no longer has the bug.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'if it goes on'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19": failed to prepare extraction snapshot "extract-795119289-7389 sha256:9281": parent snapshot sha256:0b16 does not exist: not found'
  source: https://github.com/containerd/containerd/issues/3787
- id: kubernetes-pod-updates-may-not-change-fields-other
  says: 'pod updates may not change fields other than'
  lasts: true
  means: a running pod cannot be changed, apart from its images and a few other fields
  cure: 'Change what creates the pod: the Deployment or StatefulSet, and for Rook pods the CephCluster, CephFilesystem or CephObjectStore. A pod without an owner must be recreated: first save its manifest, and what is in its emptyDir and ephemeral volumes.'
  look: ['Object metadata.ownerReferences.*.kind']
  seen: 'The Pod "rook-ceph-tools" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-provided-port-already-allocated
  says: 'provided port is already allocated'
  lasts: true
  means: a service requests a node port that another service has
  cure: 'Choose another nodePort for the service, or remove the field so that Kubernetes chooses one.'
  seen: 'Service "rook-ceph-mgr-dashboard-external" is invalid: spec.ports[0].nodePort: Invalid value: 30700: provided port is already allocated'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/portallocator/allocator.go
- id: kubernetes-provided-port-not-valid-range
  says: 'provided port is not in the valid range'
  lasts: true
  means: a service requests a node port outside the range that the API server allows (30000 to 32767 by default)
  cure: 'Set nodePort to a number in that range, or remove the field so that Kubernetes chooses one.'
  seen: 'spec.ports[0].nodePort: Invalid value: 8443: provided port is not in the valid range. The range of valid ports is 30000-32767'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/portallocator/allocator.go
- id: kubernetes-pull-access-denied
  says: 'pull access denied'
  means: the registry requires authentication for this image, or the image does not exist there
  cure: Create a docker-registry Secret with the credentials and list it in imagePullSecrets of the ServiceAccount that the pod uses, or in the values of the chart. If the image is public, correct its name.
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/docker/resolver.go
- id: kubernetes-pull-qps-exceeded
  says: 'pull QPS exceeded'
  means: the kubelet pulls fewer images per second than pods need at the moment
  cure: Wait; it is retried. Raise registryPullQPS of the kubelet if it lasts.
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": pull QPS exceeded'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/images/helpers.go
- id: kubernetes-reports-content-size-zero
  says: 'which reports content size of zero'
  lasts: true
  means: a part of the image is empty, in the registry or mirror that was queried or in the store of containerd on this node, usually after a power loss
  cure: Delete the image on the node ("crictl rmi") and let it be pulled again. If all nodes report this, push the image to your registry again.
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'with the image of the message'}
  seen: 'failed to pull and unpack image "registry.example.com/ceph:v19": unable to fetch descriptor (sha256:1) which reports content size of zero: invalid argument'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/handlers.go
- id: kubernetes-running-image-rejected-policy
  says: 'Running image {image} is rejected by policy'
  lasts: true
  means: the image policy of this node (policy.json) forbids {image}
  cure: 'Allow its registry in /etc/containers/policy.json on all nodes; on OpenShift in allowedRegistries of image.config.openshift.io/cluster. Then start the pod again. Only add to a list that exists: a new one blocks all other registries. Otherwise look in blockedRegistries.'
  run:
  - {changes: 'kubectl edit image.config.openshift.io/cluster', if: 'on OpenShift, if allowedRegistries exists, to add the registry to it', hazard: loosen-security}
  - {reads: 'cat /etc/containers/policy.json', on: '{node}'}
  seen: 'SignatureValidationFailed: Source image rejected: Running image docker://quay.io/ceph/ceph:v19.2.3 is rejected by policy.'
  source: https://github.com/containers/image/blob/v5.36.2/signature/policy_eval_simple.go
- id: kubernetes-server-gave-http-response-https-client
  says: 'server gave HTTP response to HTTPS client'
  means: the registry speaks HTTP, but the container runtime of the node expects HTTPS
  cure: Give the registry a certificate, or set it up as a plain HTTP mirror in the configuration of the container runtime (hosts.toml, registries.yaml of k3s and RKE2) on every node.
  seen: 'Failed to pull image "192.0.2.10:5000/ceph:v19": http: server gave HTTP response to HTTPS client'
  source: https://github.com/containerd/containerd/blob/v2.3.4/docs/hosts.md
- id: kubernetes-short-name-mode-enforcing-but-image-returns
  says: 'short name mode is enforcing, but image name {image} returns ambiguous list'
  lasts: true
  means: 'the image {image} is named without its registry, and CRI-O does not guess between several'
  cure: Write the full name, such as docker.io/library/{image}. For many workloads, list only one registry in unqualified-search-registries of /etc/containers/registries.conf, or set short_name_mode = "disabled" in the configuration of CRI-O.
  run:
  - {disrupts: 'kubectl -n {object_ns} set image {workload} <container>=<registry>/{image}', if: 'for a workload of your own'}
  seen: 'Failed to inspect image "": rpc error: code = Unknown desc = short name mode is enforcing, but image name busybox:1.36 returns ambiguous list'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/storage/image.go
- id: kubernetes-signature-required-but-no-exists
  says:
  - 'A signature was required, but no signature exists'
  - 'SignatureValidationFailed'
  lasts: true
  means: the policy of this node allows only signed images, and this one is not signed
  cure: 'Allow the registry of the image in /etc/containers/policy.json on the nodes (OpenShift: an ImagePolicy or the MachineConfig that writes the file), or sign a copy of the image in your own registry.'
  run:
  - {reads: 'cat /etc/containers/policy.json', on: '{node}'}
  seen:
  - 'Source image rejected: A signature was required, but no signature exists'
  - 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": SignatureValidationFailed: Source image rejected: A signature was required, but no signature exists'
  source:
  - https://github.com/cri-o/cri-o/blob/v1.36.3/vendor/go.podman.io/image/v5/signature/policy_eval_signedby.go
  - https://github.com/cri-o/cri-o/blob/v1.36.3/internal/storage/image.go
- id: kubernetes-storing-blob-file-no-space-left-device
  says: 'storing blob to file "{path}": {...}no space left on device'
  lasts: true
  means: 'the disk on which CRI-O unpacks images ({path}) is full'
  cure: 'Free space on that file system of the node, usually /var/tmp or /var/lib/containers: "crictl rmi --prune" removes unused images. An image of Ceph needs about 2 GB while it is pulled. Do not delete anything under /var/lib/rook.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {reads: 'df -h /var/tmp /var/lib/containers', on: '{node}'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": copying system image from manifest list: writing blob: storing blob to file "/var/tmp/storage1234/1": write /var/tmp/storage1234/1: no space left on device'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/vendor/go.podman.io/image/v5/storage/storage_dest.go
- id: kubernetes-tls-first-record-does-not-look-like
  says: 'tls: first record does not look like a TLS handshake'
  lasts: true
  means: the program speaks HTTPS to an address that answers in plain HTTP, usually a wrong proxy or registry mirror
  cure: 'Correct the address: http:// for a plain proxy in HTTPS_PROXY too, and the right port of the mirror. On nodes it is in the configuration of the container runtime (hosts.toml, registries.yaml).'
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": failed to do request: Head "https://mirror.example.com:5000/v2/ceph/ceph/manifests/v19.2.3": tls: first record does not look like a TLS handshake'
  source: https://github.com/golang/go/blob/go1.26.8/src/crypto/tls/conn.go
- id: kubernetes-toomanyrequests
  says:
  - 'toomanyrequests:'
  - 'unexpected status from {method} request to {url}: 429 Too Many Requests'
  means: the registry limits how many images this address may pull
  cure: 'Wait a few hours, or log in: add an image pull secret to the ServiceAccounts of the namespace. Preferably pull through a mirror of your own, which the container runtime of each node must be configured for.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen:
  - 'Failed to pull image "docker.io/rook/ceph:v1.18.2": toomanyrequests: You have reached your pull rate limit.'
  - 'failed to copy: httpReadSeeker: failed open: unexpected status from GET request to https://registry-1.docker.io/v2/rook/ceph/manifests/sha256:1: 429 Too Many Requests'
  source:
  - https://github.com/rook/rook/issues/7213
  - https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/errors/errors.go
- id: kubernetes-unable-retrieve-some-image-pull-secrets
  says: 'Unable to retrieve some image pull secrets'
  weak: true
  means: the pod references an image pull secret that does not exist in its namespace
  cure: Create the Secret in the namespace of the pod, as secrets of other namespaces are not visible; or remove its name from imagePullSecrets. Public images are pulled anyway.
  look: ['Object spec.imagePullSecrets.*.name']
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'under the name that the pod asks for'}
  seen: 'Unable to retrieve some image pull secrets (regcred); attempting to pull the image may not succeed.'
  source: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
- id: kubernetes-unauthorized-authentication-required
  says: 'unauthorized: authentication required'
  means: the registry refuses the pull without valid credentials
  cure: Renew the pull secret and list it in imagePullSecrets of the ServiceAccount that the pod uses.
  look: ['Object spec.imagePullSecrets.*.name']
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password> --dry-run=client -o yaml | kubectl apply -f -', if: 'with a valid login'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'if imagePullSecrets does not name it yet'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then'}
  seen: 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  source: https://github.com/docker/distribution/blob/v2.8.3/registry/api/errcode/register.go
- id: kubernetes-unexpected-commit-digest-expected
  says: 'unexpected commit digest {got}, expected {wanted}'
  lasts: true
  means: the registry, or a proxy in front of it, returned something other than the image, such as a login or error page
  cure: Fetch the URL of the image with curl from the node and see what comes back. Let the node through the proxy without authentication, or clear the broken copy in the mirror.
  seen: 'failed commit on ref "manifest-sha256:1": unexpected commit digest sha256:2, expected sha256:1: failed precondition'
  source: https://github.com/containerd/containerd/blob/v2.3.4/plugins/content/local/writer.go
- id: kubernetes-unexpected-status-request-403-forbidden
  says: 'unexpected status from {method} request to {url}: 403 Forbidden'
  means: 'the registry knows the caller but forbids this image, or it blocks the address of the cluster'
  cure: Give the user of the pull secret permission to read the repository. For a public registry that blocks your country or network, pull through a mirror that the container runtime of each node is configured for.
  look: ['Object spec.imagePullSecrets.*.name']
  seen: 'failed to resolve reference "registry.example.com/ceph:v19": unexpected status from HEAD request to https://registry.example.com/v2/ceph/manifests/v19: 403 Forbidden'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/errors/errors.go
- id: kubernetes-unexpected-status-request-50
  says: 'unexpected status from {method} request to {url}: 50{code}'
  means: the registry itself is failing at the moment
  cure: Wait; the pull is retried. See the status page of the registry, or the pods and the disk of your own. A mirror keeps the cluster independent of it.
  seen: 'failed to resolve reference "quay.io/ceph/ceph:v19.2.3": unexpected status from HEAD request to https://quay.io/v2/ceph/ceph/manifests/v19.2.3: 502 Bad Gateway'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/remotes/errors/errors.go
- id: kubernetes-wrong-diff-id
  says: 'wrong diff id'
  means: what was unpacked from the image differs from what its publisher packed, so it was corrupted on this node or in transit
  cure: 'Delete the image on the node ("crictl rmi") and let it be pulled again. If it comes back on this node only, test its memory and disk; if on all, push the image again.'
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'with the image of the message'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": failed to extract layer sha256:1: wrong diff id calculated on extraction "sha256:2"'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/unpack/unpacker.go
