messages:
- id: multus-7445-connect-connection-refused
  says: ':7445: connect: connection refused'
  lasts: true
  means: KubePrism, through which pods on Talos reach the Kubernetes API at port 7445 of their own node, is not running on this node
  cure: Set machine.features.kubePrism.enabled to true and port to 7445 in the machine configuration of every node; clusters whose configuration was created before Talos 1.6 do not have it. Or give the network plugin the real address of the API server (k8sServiceHost and k8sServicePort of Cilium).
  run:
  - {disrupts: 'talosctl -n {node} patch machineconfig --patch ''{"machine":{"features":{"kubePrism":{"enabled":true,"port":7445}}}}''', if: 'to switch KubePrism on, and likewise for every node'}
  - {reads: 'talosctl -n {node} get kubeprismstatuses'}
  seen: 'Get "https://127.0.0.1:7445/api/v1/namespaces/kube-system": dial tcp 127.0.0.1:7445: connect: connection refused'
  source: https://github.com/siderolabs/talos/issues/10598
- id: multus-add-watch-cni-config-no-space-left
  says: 'failed to add watch on "{dir}" for cni config: no space left on device'
  lasts: true
  means: this node has exhausted its inotify watches (fs.inotify.max_user_watches), so Multus cannot watch its directory and exits
  cure: Raise fs.inotify.max_user_watches on the node, for example to 1048576, in /etc/sysctl.d, so that it persists. The Multus pod then starts automatically.
  run:
  - {changes: 'echo fs.inotify.max_user_watches=1048576 > /etc/sysctl.d/99-inotify-watches.conf && sysctl -p /etc/sysctl.d/99-inotify-watches.conf', on: '{node}', if: 'if the limit is lower now'}
  seen: 'failed to create the configuration manager for the primary CNI plugin: failed to add watch on "/host/etc/cni/net.d" for cni config: no space left on device'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-add-watch-cni-config-no-such-file
  says: 'failed to add watch on "{dir}" for cni config: no such file or directory'
  means: the directory {dir}, where Multus should find the default network, does not exist in its container
  cure: Set multusAutoconfigDir in ConfigMap multus-daemon-config to the directory where the default network writes its configuration, as the container sees it, and mount that directory in DaemonSet kube-multus-ds. On k3s it is under /var/lib/rancher/k3s/agent/etc/cni.
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json', 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'failed to add watch on "/host/etc/cni/net.d" for cni config: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-add-watch-readinessindicator-no-such-file-directory
  says: 'failed to add watch on "{dir}" for readinessIndicator: no such file or directory'
  means: the directory {dir} of the file by which Multus recognises a ready default network (readinessindicatorfile) does not exist on this node
  cure: Bring the pod of the default network on this node to Running. If it is running, set readinessindicatorfile in ConfigMap multus-daemon-config to a file that it really writes, or remove the setting; then restart the Multus pods.
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'when that is corrected, to restart every Multus pod'}
  seen: 'failed to add watch on "/host/run/multus/cni/net.d" for readinessIndicator: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-cached-result-decoding-version-network-config
  says: 'cached result: decoding version from network config: unexpected end of JSON input'
  lasts: true
  means: the node went down while recording the network of this pod, which left an empty file, and so the pod cannot be torn down
  cure: 'Delete the empty files in /var/lib/cni/results of the node (and in /var/lib/cni/flannel, if it exists): find /var/lib/cni -type f -size 0 lists them. The pod then terminates on its own.'
  run:
  - {changes: 'find /var/lib/cni/results -type f -size 0 -print -delete', on: '{node}'}
  - {changes: 'find /var/lib/cni/flannel -type f -size 0 -print -delete', on: '{node}', if: 'if that directory exists'}
  seen: 'error killing pod: failed to "KillPodSandbox" with KillPodSandboxError: "rpc error: code = Unknown desc = failed to destroy network for sandbox \"4285\": failed to get network \"cbr0\" cached result: decoding version from network config: unexpected end of JSON input"'
  source: https://github.com/containerd/containerd/issues/8197
- id: multus-cannot-create-regular-file-text-busy
  says: 'cannot create regular file {...}: Text file busy'
  in: [kube-multus-ds, multus, install-multus-binary, rke2-multus]
  means: the init container overwrites the Multus binary with cp while the container runtime is running that same file, as it does after a reboot
  cure: Give DaemonSet kube-multus-ds the image of Multus 4.2.3 or later, and its init container install-multus-binary the command from that manifest (install_multus -d /host/opt/cni/bin -t thick), which swaps the file safely. Until then delete /opt/cni/bin/multus-shim on the node; the next attempt of the init container then works.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.initContainers.*.command']
  run:
  - {changes: 'rm -f /opt/cni/bin/multus-shim', on: '{node}'}
  seen: "cp: cannot create regular file '/host/opt/cni/bin/multus-shim': Text file busy"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1221
- id: multus-cannot-stat-usr-src-multus-cni-bin
  says: "cannot stat '/usr/src/multus-cni/bin/passthru'"
  means: the manifest is newer than the image on this node, which has no passthru binary
  cure: Pin the image of DaemonSet kube-multus-ds to the release of the manifest; the init container then works.
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.image'
  - 'DaemonSet/kube-multus-ds spec.template.spec.initContainers.*.command'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: "cp: cannot stat '/usr/src/multus-cni/bin/passthru': No such file or directory"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1422
- id: multus-client-pods-not-yet-running
  says: 'client pods are not yet ''Running'''
  means: Multus cannot give the Rook test pods an interface or an address in the Ceph networks
  cure: 'Fix the network of the test pods multus-validation-test-client-...: usually the range of the NetworkAttachmentDefinition is too small for all daemons (about ten addresses for each node), its master interface is missing on a node, or Multus is not running there.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config', 'Pods {ns} app=multus-validation-test-client']
  seen: 'multus validation test timed out: all 128 client pods are not yet ''Running'': found 96'
  source: https://github.com/rook/rook/issues/12491
- id: multus-create-container-timeout
  says: 'create container timeout'
  means: CRI-O timed out waiting for the container to be created on this node, usually because its disk or its CPUs are overloaded
  cure: 'Wait a few minutes: the kubelet retries. If it persists, check the load and the system disk of the node, especially where OSDs share that disk, and move pods away from it.'
  run:
  - {reads: 'uptime; grep -H . /proc/pressure/cpu /proc/pressure/io', on: '{node}'}
  seen: 'Error: create container timeout'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/oci/runtime_oci.go
- id: multus-create-network-namespace-sandbox-no-space-left
  says: 'failed to create network namespace for sandbox {...}: no space left on device'
  lasts: true
  means: 'the node has no room for the network of another pod: its small file system /run is full, or the kernel has reached user.max_net_namespaces'
  cure: Check /run on the node with df -h and df -i, and find what fills it, usually files of a daemon or networks of dead pods under /run/netns. If it has room, raise user.max_net_namespaces with sysctl.
  run:
  - {changes: 'sysctl -w user.max_net_namespaces=<higher number>', on: '{node}', if: 'if /run has room, until the next boot'}
  - {reads: 'df -h /run; df -i /run; grep -H . /proc/sys/user/max_*_namespaces', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create network namespace for sandbox "3f0a": failed to setup netns: failed to create namespace: no space left on device'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/sandbox_run.go
- id: multus-create-pod-sandbox-pull-image
  says: 'Failed to create pod sandbox: rpc error: {...}desc = failed to pull image "{image}"'
  means: the node cannot pull the small "pause" image {image} that every pod needs
  cure: Let the node reach its registry, or set a sandbox image that it can reach in the configuration of containerd (sandbox under pinned_images). In a cluster without internet access load it on every node.
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {changes: 'ctr -n k8s.io images import <archive of {image}>', on: '{node}', if: 'without internet, and likewise on every node'}
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if you set another sandbox image in the configuration'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to pull image "registry.k8s.io/pause:3.10.1": failed to pull and unpack image'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/sandbox_run.go
- id: multus-delegate-cni-version-while-top-level
  says: 'delegate cni version is {delegate} while top level cni version is'
  lasts: true
  means: 'the default network is configured for CNI version {delegate}, older than the one that Multus is set to'
  cure: 'Set cniVersion in daemon-config.json of ConfigMap multus-daemon-config to the version of the default network (usually 0.3.1), then restart the kube-multus-ds pods.'
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'when that is corrected, to restart every Multus pod'}
  seen: 'failed to load the primary CNI configuration as a multus delegate with error ''delegate cni version is 0.3.1 while top level cni version is 1.0.0'''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/generator.go
- id: multus-error-adding-container-network
  says: 'error adding container to network "{network}"'
  weak: true
  means: the plugin of network {network} failed; its reason follows this text
  cure: 'Read what follows the last colon and check the NetworkAttachmentDefinition {network}: type, master, ipam. Waiting pods are retried automatically after the fix.'
  seen: 'error adding container to network "public-net"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- id: multus-error-adding-pod-cni-network
  says: 'error adding pod {pod} to CNI network "{network}"'
  weak: true
  means: the plugin of network {network} failed; its reason follows this text
  cure: 'Read what follows the last colon: it names the plugin that failed and why. Waiting pods are retried automatically after the fix.'
  seen: 'failed to create pod network sandbox k8s_rook-ceph-osd-1(3f0a): error adding pod rook-ceph_rook-ceph-osd-1 to CNI network "multus-cni-network"'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/vendor/github.com/cri-o/ocicni/pkg/ocicni/ocicni.go
- id: multus-error-setting-networks-status-pod-already-deleted
  says: 'error setting the networks status, pod was already deleted'
  releases: 'multus <4.2'
  means: the pod was deleted while its network was being created
  cure: 'Nothing to do: the kubelet drops the sandbox automatically. If it happens with pods that still exist, check whether someone keeps deleting and recreating them.'
  seen: 'error setting the networks status, pod was already deleted: SetNetworkStatus: failed to query the pod web-0 in out of cluster comm'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/5892d705d
- id: multus-error-waiting-pod-get-https-api-namespaces
  says: 'error waiting for pod: Get "https://{api}/api/v1/namespaces'
  means: 'Multus on this node cannot reach the Kubernetes API at {api}'
  cure: Restart the Multus pod, which writes its kubeconfig again, if {api} is an old address. Otherwise fix kube-proxy (or its replacement), firewall or proxy variables of this node. Waiting pods start automatically.
  look: ['Service/default/kubernetes spec.clusterIP', 'Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if {api} is an old address'}
  seen: 'error waiting for pod: Get "https://10.96.0.1:443/api/v1/namespaces/default/pods/web-0?timeout=1m0s": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- id: multus-exec-cp-executable-file-not-found
  says: 'exec: "cp": executable file not found'
  means: the Multus 4 image has no shell tools, but the init container of the older manifest calls cp
  cure: 'Use the DaemonSet manifest of the same version as the image, keeping your CNI paths and limits: its init container calls /install_multus (thin) or install_multus -t thick. Pin the image to a version instead of stable or latest, so that image and manifest no longer drift apart.'
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.image'
  - 'DaemonSet/kube-multus-ds spec.template.spec.initContainers.*.command'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'exec: "cp": executable file not found in $PATH: unknown'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1103
- id: multus-expected-pod-uid-but-got-kube-api
  says: 'expected pod UID "{old}" but got "{new}" from Kube API'
  means: the pod was replaced by one of the same name while its network was being created; the kubelet is still working on the old one
  cure: 'Wait two minutes: the kubelet drops the old sandbox automatically. If the message persists, delete the pod once more and restart the Multus pod of the node.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if the message stays after two minutes'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'and with it'}
  seen: 'Multus: [rook-ceph/rook-ceph-mon-a-0/1111]: expected pod UID "1111" but got "2222" from Kube API'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- id: multus-failed-complete-ceph-network-canary-job
  says: 'failed to complete ceph "{network}" network canary job'
  means: 'the pod with which Rook tests the {network} network did not come up: its interface could not be created, or no node would take it'
  cure: Fix what keeps the pod of Job rook-ceph-network-{network}-canary from getting a node or its interface.
  risky:
    interrupts: Rook then goes on to restart daemons, which stay down if the network is broken or the ranges are wrong, so check first that other pods get addresses in them
    advice: If the network cannot be tested, write its ranges into spec.network.addressRanges.{network} of the CephCluster; Rook then skips the test.
  look: ['Pods {ns} app=rook-ceph-network-canary', 'CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the network cannot be tested, to write spec.network.addressRanges.{network}', hazard: stop-io}
  seen: 'failed to discover network CIDRs for multus: failed to complete ceph "public" network canary job'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/network.go
- id: multus-failed-connect-ovsdb
  says: failed to connect to ovsdb
  means: 'the ovs plugin finds no Open vSwitch on this node: it is not running, or its socket is elsewhere'
  cure: 'Start Open vSwitch on the node: with Kube-OVN its pod ovs-ovn, otherwise service openvswitch-switch, never both. If it is running, set socket_file in /etc/cni/net.d/ovs.d/ovs.conf to its db.sock, for example unix:/run/openvswitch/db.sock.'
  look: ['Pods kube-system app=ovs']
  run:
  - {changes: 'systemctl enable --now openvswitch-switch', on: '{node}', if: 'if no DaemonSet provides Open vSwitch for the node, on Debian and Ubuntu'}
  - {reads: 'ls -l /run/openvswitch/db.sock; cat /etc/cni/net.d/ovs.d/ovs.conf', on: '{node}'}
  seen: '"ovs": error in getting result from AddNetwork: failed to connect to ovsdb error: Invalid socket file'
  source: https://github.com/k8snetworkplumbingwg/ovs-cni/issues/119
- id: multus-failed-delete-no-ip-ranges-specified
  says: 'failed (delete): no IP ranges specified'
  releases: 'multus >=4.2.1, multus <=4.3.0'
  lasts: true
  means: this version of Multus loses the ranges of the default network when it removes a pod from it, so the address of the pod is not released, and the node runs out of addresses
  cure: Upgrade Multus to a version after 4.3.0, or downgrade to 4.1.4. On a node that has run out, drain it, delete the files of pods that are gone in /var/lib/cni/networks, and uncordon it.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the node has run out, when Ceph can spare it'}
  - {changes: 'rm /var/lib/cni/networks/<network>/<address>', on: '{node}', if: 'then for each address that no pod of the node has'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: 'conflistDel: error in getting result from DelNetworkList: plugin type="ptp" failed (delete): no IP ranges specified'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/1521
- id: multus-failed-destroy-network-sandbox
  says:
  - 'failed to destroy network for sandbox'
  - 'error removing pod {pod} from CNI network "{network}"'
  weak: true
  means: the network plugin could not clean up after a pod that is being removed, so the pod is stuck in Terminating
  cure: Fix the network daemon that the rest of the line names; the kubelet then retries and the pod goes away on its own.
  seen:
  - 'failed to destroy network for sandbox "5f2c"'
  - 'network teardown failed for pod sandbox k8s_web-0(3f0a): error removing pod default_web-0 from CNI network "multus-cni-network"'
  source:
  - https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/sandbox_stop.go
  - https://github.com/cri-o/cri-o/blob/v1.36.3/vendor/github.com/cri-o/ocicni/pkg/ocicni/ocicni.go
- id: multus-failed-find-any-pem-data-certificate-input
  says: 'failed to find any PEM data in certificate input'
  in: [kube-multus, multus]
  restart_cures: true
  means: Multus was restarted in the seconds in which its node certificate was being replaced, and gives up on the half-changed file
  cure: Delete the Multus pod of the node once; it reads the new certificate at the next start. If it keeps failing, remove multus-client-current.pem in the directory certDir on that node and delete the pod again; a new certificate is requested.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm <certificate folder>/multus-client-current.pem', on: '{node}', if: 'if it goes on failing, before the pod is deleted again'}
  seen: 'failed to initialize the certificate manager: could not convert data from "/etc/cni/multus/certs/multus-client-current.pem" into cert/key pair: tls: failed to find any PEM data in certificate input'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/1482
- id: multus-failed-find-network-info-sandbox
  says: 'failed to find network info for sandbox'
  means: 'the default network of this node gave the pod an interface but no address for eth0'
  cure: 'Check the first file in /etc/cni/net.d of the node: its plugin must have an ipam section, and with Multus its clusterNetwork or first delegate must be the cluster network. Correct it, then delete the pod.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once the first file is corrected'}
  - {reads: 'ls /etc/cni/net.d; grep -HE ''ipam|clusterNetwork'' /etc/cni/net.d/*.conf*', on: '{node}'}
  seen: 'failed to setup network for sandbox "3f0a": failed to find network info for sandbox "3f0a"'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/sandbox_run.go
- id: multus-failed-find-network-info-sandbox-in-4-2
  says: 'failed to find network info for sandbox'
  releases: 'multus =4.2.0'
  means: Multus 4.2.0 does not find a new pod immediately and then returns no address, which containerd rejects
  cure: 'Wait a minute: the kubelet retries. Upgrade Multus to 4.2.1 or later, since this comes back with pods that start fast or in large numbers.'
  seen: 'failed to setup network for sandbox "3f0a": failed to find network info for sandbox "3f0a"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/ccfd8f5fe
- id: multus-failed-find-plugin-path
  says: 'failed to find plugin "{plugin}" in path'
  means: the CNI plugin {plugin} is not installed in the plugin directory of this node
  cure: Install the missing reference plugin (containernetworking/plugins) in /opt/cni/bin of the nodes that lack it, in the version of the others, ideally with a DaemonSet so that new nodes have it; whereabouts, sriov, ovs and the default network install theirs with their own DaemonSets. On k3s and Talos make sure that Multus mounts the directory which the runtime really uses.
  run:
  - {changes: 'curl -fsSL https://github.com/containernetworking/plugins/releases/download/<release>/cni-plugins-linux-<arch>-<release>.tgz | tar -xz -C /opt/cni/bin ./{plugin}', on: '{node}', if: 'for a reference plugin, in the same version as on the other nodes'}
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}', if: 'if it is whereabouts, which its pod copies when it starts'}
  seen: 'error adding container to network "public-net": failed to find plugin "macvlan" in path [/opt/cni/bin /opt/cni/bin]'
  source: https://github.com/containernetworking/cni/blob/v1.3.0/pkg/invoke/find.go
- id: multus-failed-find-plugin-path-talos-brings-only
  says: 'failed to find plugin "{plugin}" in path'
  if: ['Node status.nodeInfo.osImage has Talos']
  lasts: true
  means: Talos ships only a few CNI plugins itself, and {plugin} is not among them
  cure: Add an init container with the image ghcr.io/siderolabs/install-cni (command /install-cni.sh, directory /opt/cni/bin of the node mounted at /host/opt/cni/bin) to DaemonSet kube-multus-ds. Waiting pods start automatically.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.initContainers.*.image']
  seen: 'error adding container to network "macvlan-static": failed to find plugin "macvlan" in path [/opt/cni/bin]'
  source: https://github.com/siderolabs/talos/discussions/7583
- id: multus-failed-pin-namespaces-no-space-left-device
  says: 'failed to pin namespaces {...}: No space left on device'
  lasts: true
  means: 'the node has no room for the namespaces of another pod: its small file system /run is full, or the kernel has reached a limit such as user.max_net_namespaces'
  cure: Check /run on the node with df -h and df -i, and find what fills it. If it has room, compare the limits under /proc/sys/user with the number of pods and raise them with sysctl.
  run:
  - {changes: 'sysctl -w user.max_net_namespaces=<higher number>', on: '{node}', if: 'if /run has room, until the next boot'}
  - {reads: 'df -h /run; df -i /run; grep -H . /proc/sys/user/max_*_namespaces', on: '{node}'}
  seen: 'failed to pin namespaces [uts ipc net]: [pinns:e]: Failed to unshare namespaces: No space left on device'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/config/nsmgr/nsmgr_linux.go
- id: multus-find-plugin-path-var-lib-rancher-k3s
  says: 'failed to find plugin "{plugin}" in path [/var/lib/rancher/k3s/'
  lasts: true
  means: older versions of k3s keep their plugins in a directory that changes with every upgrade, and {plugin} is not in the one that is used now
  cure: 'Let Multus and whereabouts install into a stable directory: binDir /var/lib/rancher/k3s/data/cni on k3s from October 2024 on, /var/lib/rancher/k3s/data/current/bin before. Then restart their pods, which copy the plugins again.'
  look: ['Node status.nodeInfo.kubeletVersion']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'without a chart, to correct the host path of cnibin for Multus'}
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts', if: 'and for whereabouts'}
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): failed to find plugin "multus" in path [/var/lib/rancher/k3s/3ccf8a82/bin]'
  source: 'https://github.com/k3s-io/k3s/issues/10929'
- id: multus-fork-exec-no-such-file-directory
  says: 'fork/exec {plugin}: no such file or directory'
  lasts: true
  means: '{plugin} is missing on the node, or it is there but needs a C library that this system does not have'
  cure: 'If the file is missing, delete the pod of the network plugin on {node}, which installs it. If it is there, it was built for another system: use the image or the static build of the plugin that matches the node.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the network plugin on {node}>', if: 'if the file is missing'}
  - {reads: 'ls -l /opt/cni/bin; file /opt/cni/bin/*', on: '{node}'}
  seen: 'failed to setup network for sandbox "0a1b": fork/exec /opt/cni/bin/multus-shim: no such file or directory'
  source: https://github.com/containernetworking/cni/blob/v1.3.0/pkg/invoke/raw_exec.go
- id: multus-fork-exec-permission-denied
  says: 'fork/exec {plugin}: permission denied'
  lasts: true
  means: 'the node may not run the network plugin {plugin}: the file is not executable, its file system is mounted noexec, or SELinux forbids it'
  cure: Check the file and its mount on {node}. Delete the pod of the network plugin that installs it, which copies it again; if the file system is mounted noexec, mount it without that option. On Talos use 1.14.0 or later, since its betas had this bug.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the network plugin on {node}>', if: 'to have the file copied again'}
  - {changes: 'mount -o remount,exec <mount point>', on: '{node}', if: 'if the file system is mounted noexec, until the next boot', hazard: loosen-security}
  - {reads: 'ls -lZ /opt/cni/bin; findmnt -T /opt/cni/bin', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "0a1b": fork/exec /opt/cni/bin/multus-shim: permission denied'
  source: https://github.com/siderolabs/talos/issues/13944
- id: multus-fork-exec-text-file-busy
  says: 'fork/exec {plugin}: text file busy'
  weak: true
  means: the network plugin {plugin} was just being replaced on the node when a pod needed it
  cure: 'The kubelet retries automatically. If it persists, the pod that installs the plugin keeps restarting: fix that one first.'
  seen: 'failed to setup network for sandbox "0a1b": fork/exec /opt/cni/bin/calico: text file busy'
  source: https://github.com/kubeovn/kube-ovn/pull/7035
- id: multus-getkubernetesdelegate-failed-get-resourceclient
  says: 'getKubernetesDelegate: failed to get a ResourceClient instance'
  lasts: true
  means: 'Multus cannot ask the kubelet which NICs it assigned to the pod: the socket in /var/lib/kubelet/pod-resources is not in its container'
  cure: Mount the kubelet directory at /var/lib/kubelet in DaemonSet kube-multus-ds, as the thick manifest does. Where the kubelet uses a different directory (k0s, MicroK8s), set that as the host path.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  seen: 'getKubernetesDelegate: failed to get a ResourceClient instance: getKubeletClient: error getting grpc client'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go'
- id: multus-getpodresources-failed-list-pod-resources
  says: 'getPodResources: failed to list pod resources'
  means: the kubelet of this node does not tell Multus which devices it assigned to the pod
  cure: Restart the kubelet on the node. If it persists, stop the kubelet, remove /var/lib/kubelet/pod-resources/kubelet.sock and start it again; running pods stay up meanwhile.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  - {disrupts: 'systemctl stop kubelet && rm -f /var/lib/kubelet/pod-resources/kubelet.sock && systemctl start kubelet', on: '{node}', if: 'if it goes on'}
  seen: 'getPodResources: failed to list pod resources, &{0xc000398000}.Get(_) = _, rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/717
- id: multus-host-device-lstat-sys-bus-pci-devices
  says: 'error with host device: lstat /sys/bus/pci/devices/{pci}:'
  lasts: true
  means: the NIC at PCI address {pci}, which this pod got before the node rebooted, is at a different address now
  cure: Delete the pod, so that the kubelet gives it a NIC that exists. If new pods get the old one too, delete the SR-IOV device plugin pod of this node first, which then rescans the NICs.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'if new pods get the old device too, before you delete them again'}
  seen: 'error adding container to network "data-net": error with host device: lstat /sys/bus/pci/devices/0000:00:15.0: no such file or directory'
  source: 'https://github.com/kubernetes/kubernetes/issues/107928'
- id: multus-invalid-network-config-name
  says: 'invalid network config name: {name}'
  in: ['kube-multus', 'multus', 'rke2-multus']
  means: 'the default network of this node is called {name}, and Multus accepts only letters, digits, dots, hyphens and underscores in such a name'
  cure: 'Find where "name" in the configuration of the default network (the file in /etc/cni/net.d) is set: in the ConfigMap or chart of that network. Check whether it uses host-local.'
  risky:
    interrupts: host-local records addresses under the name of the network, and after a change hands out those of running pods again, so drain each node first
    advice: Change the name there, then restart the pods of that network and those of Multus.
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'once the default network has written the new name, to restart every Multus pod'}
  seen: 'error loading CNI conflist file /host/etc/cni/net.d/10-net.conflist: invalid network config name: /k8s:net'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-kubernetes-csi-mount-input-output-error
  says: 'kubernetes.io~csi/{volume}/mount: input/output error'
  lasts: true
  means: 'the mount of volume {volume} failed on this node: Ceph was unreachable for too long, or has blocklisted the address of the node'
  cure: Restore Ceph to health and fix the network of this node first. Then delete all pods on this node that use the volume, so that it is remounted; if that hangs, drain and reboot the node. Writes that had not reached Ceph are lost.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Ceph and the network are healthy, together with all other pods of the node that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if that hangs, before the node is rebooted'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'Error: failed to generate container "3f0a" spec: failed to generate spec: failed to stat "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount": stat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: input/output error'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/opts/spec_linux_opts.go
- id: multus-load-netconf-unexpected-end-json-input
  says: 'Multus: failed to load netconf: unexpected end of JSON input'
  releases: 'multus <4.0'
  lasts: true
  means: a hard reboot truncated the file in which Multus recorded the network of this pod, so the pod cannot be cleaned up
  cure: Delete the empty files under /var/lib/cni/multus on the node; the pod then terminates on its own, and a new one starts. Its old addresses stay allocated in host-local until their files under /var/lib/cni/networks are removed, too.
  run:
  - {changes: 'find /var/lib/cni/multus -type f -size 0 -print -delete', on: '{node}'}
  seen: 'Error deleting rook-ceph_rook-ceph-osd-0 from network multus/multus-cni-network: Multus: failed to load netconf: unexpected end of JSON input'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/948
- id: multus-netplugin-failed-but-error-parsing-diagnostic
  says: 'netplugin failed but error parsing its diagnostic message'
  means: the network plugin on this node crashed or printed something that is not a valid result; its file may be damaged or for a different CPU architecture
  cure: Let the pod that installs the plugin write it again (restart the pod of the default network or of Multus on this node). If only one node is affected, compare the size of the file in /opt/cni/bin with that of a healthy node.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if the plugin is Multus'}
  - {disrupts: 'kubectl -n <namespace> delete pod <its pod on {node}>', if: 'if it is that of the default network'}
  - {reads: 'ls -l /opt/cni/bin', on: '{node}'}
  seen: 'netplugin failed but error parsing its diagnostic message "": unexpected end of JSON input'
  source: https://github.com/containernetworking/cni/blob/v1.3.0/pkg/invoke/raw_exec.go
- id: multus-no-type-perhaps-supposed-conflist
  says: 'no ''type''; perhaps this is supposed to be a .conflist?'
  lasts: true
  means: a file of the node that a network comes from contains a list of plugins, but its name ends in .conf
  cure: Rename the file to .conflist. If the network has its own NetworkAttachmentDefinition, write the configuration into its spec.config instead and remove the file.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'mv -n <file>.conf <file>.conflist', on: '{node}', if: 'with the file that the message names'}
  seen: 'error loading CNI config file /etc/cni/multus/net.d/20-storage.conf: no ''type''; perhaps this is supposed to be a .conflist?'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-no-web-server-network-info
  says: no web server network info
  means: the first test pod of Rook runs without the Multus interfaces that it requested
  cure: 'Check that a Multus pod is running on its node and that 00-multus.conf is the first file in /etc/cni/net.d there: with another file before it, pods start with their ordinary network only. With Cilium set cni.exclusive to false. Then clean up the test and start it again.'
  look: ['Pods kube-system app=multus', 'ConfigMap/cilium-config data.cni-exclusive']
  run:
  - {changes: 'kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- rook multus validation cleanup --namespace {object_ns}', if: 'once Multus is in charge, before the test is started again'}
  - {reads: 'ls /etc/cni/net.d', on: '{node}'}
  seen: 'continuing: no web server network info: pod has no network status yet: cannot find network status'
  source: https://github.com/rook/rook/issues/12491
- id: multus-number-ready-host-checkers
  says: 'number of ''Ready'' host checkers'
  lasts: true
  means: the nodes cannot reach the pods in the Ceph public network, or those pods cannot reply to them; volumes would not mount
  cure: 'Give every node that has none an interface with an unused address in that network (a macvlan "shim" on the same NIC, since macvlan never talks to its own host) and a route to the pod range over it. Add a route back to the node range under ipam.routes of the NetworkAttachmentDefinition. With IPv6 use Rook 1.19.9, 1.20.4 or later: older tools fail there in any case.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link add public-shim link <master interface> type macvlan mode bridge && ip addr add <address of the node with length> dev public-shim && ip link set public-shim up', on: 'every node', if: 'if the node has no interface in that network, with an unused address, until its next boot'}
  - {changes: 'ip route add <range of the pods> dev public-shim', on: 'each node', if: 'and there'}
  seen: 'RESULT: multus validation test failed: multus validation test timed out: number of ''Ready'' host checkers [0] is not the number expected [3]'
  source: https://github.com/rook/rook/pull/18141
- id: multus-oomkilled
  says: 'OOMKilled'
  in: [kube-multus, multus, rke2-multus]
  means: the memory limit of Multus (50Mi by default) is too small for the plugins that it runs, especially after a reboot when all pods make requests at once
  cure: Raise the memory limit of container kube-multus to at least 256Mi in the manifest, chart or operator that created the DaemonSet. Waiting pods start automatically as soon as Multus stays up.
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi --requests=memory=64Mi', if: 'if its limit is below 512Mi and no chart or operator owns the DaemonSet (restarts every Multus pod)'}
  seen: 'container kube-multus: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/1383
- id: multus-pkg-netutils-delete-defaultgwresult-routes
  says: 'pkg/netutils.deleteDefaultGWResultRoutes'
  releases: 'multus <4.1'
  lasts: true
  means: a network has several default routes, and this version crashes when a pod moves its default route away from it
  cure: Keep one default route in the network, or upgrade Multus to 4.1.0 or later.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'gopkg.in/k8snetworkplumbingwg/multus-cni.v4/pkg/netutils.deleteDefaultGWResultRoutes(0xc0003a2000, 0x2, 0x2)'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/da704f8f6
- id: multus-prevent-recursive-config-load
  says: 'to prevent recursive config load'
  in: [kube-multus, multus]
  means: Multus is configured to use its own file 00-multus.conf as the default network
  cure: 'Remove multusMasterCNI from daemon-config.json, or set it to the file of the real default network (10-calico.conflist, 05-cilium.conflist, 01-kube-ovn.conflist), and restart the Multus pods.'
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'when that is corrected, to restart every Multus pod'}
  seen: 'cannot specify /host/etc/cni/net.d/00-multus.conf to prevent recursive config load'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-reading-container-probably-exited-json-message-eof
  says: 'error reading container (probably exited) json message: EOF'
  weak: true
  means: the helper process conmon, with which CRI-O creates this container, exited immediately
  cure: 'Look on the node with journalctl for messages from conmon and the kernel at that time. Usually the node is short of memory or of PIDs, or conmon and runc were replaced by an update: then restart crio.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'if conmon or runc were exchanged by an update'}
  - {reads: 'journalctl --since -1h | grep -iE ''conmon|out of memory|fork'' | tail -n 40', on: '{node}'}
  seen: 'Error: error reading container (probably exited) json message: EOF'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/internal/oci/runtime_oci.go
- id: multus-relabel-failed-read-only-file-system
  says: 'relabel "{path}" with "{label}" failed: {...}read-only file system'
  lasts: true
  means: the file system of the volume has become read-only on this node, usually after Ceph was unreachable, so containerd cannot set its SELinux labels
  cure: 'Bring Ceph back to health first. Then delete all pods on this node that use the volume, so that it is remounted. If the volume should be read-only, set readOnly: true on persistentVolumeClaim in the pod: then nothing is labelled.'
  possible_fields: ['Object spec.volumes.*.persistentVolumeClaim']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Ceph is healthy, together with all other pods of the node that use the volume'}
  seen: 'Error: failed to generate container "3f0a" spec: failed to generate spec: relabel "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount" with "system_u:object_r:container_file_t:s0:c1,c2" failed: lsetxattr /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: read-only file system'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/opts/spec_linux_opts.go
- id: multus-relabel-failed-read-only-file-volume-become-node
  says: 'relabel failed {path}: {...}read-only file system'
  lasts: true
  means: the file system of the volume has become read-only on this node, usually after Ceph was unreachable, so CRI-O cannot set its SELinux labels
  cure: 'Bring Ceph back to health first. Then delete all pods on this node that use the volume, so that it is remounted. If the volume should be read-only, set readOnly: true on persistentVolumeClaim in the pod: then nothing is labelled.'
  possible_fields: ['Object spec.volumes.*.persistentVolumeClaim']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Ceph is healthy, together with all other pods of the node that use the volume'}
  seen: 'Error: relabel failed /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: lsetxattr(label=system_u:object_r:container_file_t:s0:c1,c2) /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: read-only file system'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/server/label_linux.go
- id: multus-remove-volatile-sandbox-root-directory-device
  says: 'failed to remove volatile sandbox root directory {...}: device or resource busy'
  lasts: true
  means: another container on the node still has files of the pod mounted, so the pod cannot terminate
  cure: 'Look for pods on the node that mount / or /run of the host without mountPropagation: HostToContainer (agents for logs, metrics or security), correct them and restart them. Leave the CSI node plugins alone. The pod then terminates on its own.'
  seen: 'failed to remove volatile sandbox root directory "/run/containerd/io.containerd.grpc.v1.cri/sandboxes/3f0a": unlinkat /run/containerd/io.containerd.grpc.v1.cri/sandboxes/3f0a/shm: device or resource busy'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/podsandbox/sandbox_delete.go
- id: multus-sandbox-container-not-running
  says:
  - 'sandbox container "{id}" is not running'
  - 'no running task found: task {id} not found'
  restart_cures: true
  means: the small "pause" process of this pod has exited, usually because it was killed for lack of memory or the container runtime was restarted, so its containers cannot start
  cure: Delete the pod if the kubelet does not create a new sandbox within a few minutes. If many pods of the node report this, look for a lack of memory there.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if no new sandbox comes within some minutes'}
  - {reads: 'dmesg -T | grep -i ''killed process''', on: '{node}'}
  seen:
  - 'Error: sandbox container "3f0a" is not running'
  - 'failed to create containerd task: failed to get sandbox container task: no running task found: task 0f2c7f not found: not found'
  source:
  - https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/container_create.go
  - https://github.com/containerd/containerd/blob/v2.3.4/client/container.go
- id: multus-savescratchnetconf-failed-no-space-left-device
  says: 'saveScratchNetConf: failed to {...}: no space left on device'
  lasts: true
  means: the disk of this node with /var/lib/cni is full, so Multus cannot record the networks of new pods
  cure: 'Free space on the system disk of this node: old logs and unused images first. Leave /var/lib/rook and /var/lib/cni alone, since they hold data of running pods. Waiting pods start automatically.'
  run:
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the old journal is not needed'}
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if unused images can be pulled again'}
  - {reads: 'df -h /var/lib/cni; df -i /var/lib/cni', on: '{node}'}
  seen: 'error saving the delegates: saveDelegates: error in saving the delegates : saveScratchNetConf: failed to write container data in the path("/var/lib/cni/multus/3f0a"): open /var/lib/cni/multus/3f0a: no space left on device'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- id: multus-savescratchnetconf-failed-read-only-file-system
  says: 'saveScratchNetConf: failed to {...}: read-only file system'
  lasts: true
  means: 'Multus may not write to /var/lib/cni on this node: the disk has become read-only, usually after an error, or the directory is not writable on this system'
  cure: Look for system disk errors in the kernel log of the node (dmesg). If there are any, drain the node, with Ceph in noout, copy /var/lib/rook (it may hold the data of a monitor), and repair or replace the disk. Otherwise set cniDir in the configuration of Multus to a directory that is writable on all nodes.
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {reads: 'findmnt -T /var/lib/cni; dmesg -T | grep -iE ''i/o error|read-only''', on: '{node}'}
  seen: 'saveScratchNetConf: failed to write container data in the path("/var/lib/cni/multus/3f0a"): open /var/lib/cni/multus/3f0a: read-only file system'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- id: multus-server-shutdown-before-cni-plugin-ready
  says: 'server shutdown before CNI plugin was ready'
  means: 'CRI-O on this node was restarted while the pod waited for the network plugin, which had not started'
  cure: Bring the pod of the default network on this node to Running. The kubelet then retries the waiting pods automatically.
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = server shutdown before CNI plugin was ready: No CNI configuration file'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/server/sandbox_network.go
- id: multus-table-incompatible-use-nft-tool
  says: 'table `{table}'' is incompatible, use ''nft'' tool'
  lasts: true
  means: 'the iptables of the network plugin cannot read the rules in table {table} of this node, which nft or a newer iptables wrote'
  cure: 'Put rules of your own into an nftables table with another name, not into {table}. If you have none, upgrade the network plugin: old versions mistake a missing chain for this error.'
  seen: 'running [/usr/sbin/iptables -t nat -S --wait]: exit status 1: iptables v1.8.4 (nf_tables): table `nat'' is incompatible, use ''nft'' tool.'
  source: 'https://github.com/coreos/go-iptables/issues/96'
- id: multus-unable-apply-caps-operation-not-permitted
  says: 'unable to apply caps: operation not permitted'
  lasts: true
  means: the container requests a capability that this system never grants; on Talos that is SYS_MODULE, to load kernel modules
  cure: Remove SYS_MODULE from its capabilities. For Cilium set securityContext.capabilities.ciliumAgent and cleanCiliumState of the chart to the lists in the Talos guide, cgroup.autoMount.enabled to false and cgroup.hostRoot to /sys/fs/cgroup.
  possible_fields: ['Object spec.containers.*.securityContext.capabilities.add']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values -f <file with the values of the talos guide>', if: 'for Cilium, with only the capabilities and cgroup values in the file, not ipam.mode or kubeProxyReplacement'}
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: error during container init: unable to apply caps: operation not permitted'
  source: https://github.com/siderolabs/talos/issues/11352
- id: multus-unable-find-any-ipv4-address-networks-interfaces
  says: 'unable to find any IPv4 address in networks ''{networks}'' interfaces'
  if: ['CephCluster spec.network.provider = multus']
  means: 'the Ceph pod has no address in {networks}, the range that Ceph is configured to use: the pod lacks its Multus interface or the range is wrong'
  cure: Delete the pod, so that Multus creates its interface, if its annotation network-status lacks it. Otherwise compare the range of the NetworkAttachmentDefinition with {networks}, and roll back a change that was not meant.
  risky:
    interrupts: daemons without an address in these ranges do not start, so keep the old range in the list, and let both ranges reach each other
    advice: If the range changed on purpose, add it to spec.network.addressRanges of the CephCluster.
  look:
  - 'Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/network-status'
  - 'CephCluster spec.network.addressRanges'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod {pod}', if: 'if network-status lacks the interface'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the range changed on purpose, to add it to spec.network.addressRanges', hazard: stop-io}
  seen: "unable to find any IPv4 address in networks '192.168.20.0/24' interfaces ''"
  source: https://github.com/rook/rook/issues/12670
- id: multus-unable-find-any-ipv6-address-networks
  says: 'unable to find any IPv6 address in networks ''{networks}'''
  if: ['CephCluster spec.network.provider = multus']
  lasts: true
  means: the CephCluster requests IPv6, and the Multus network gave this pod no IPv6 address in {networks}
  cure: If its annotation network-status lacks the whole interface, delete the pod, so that Multus creates it. If the cluster ran on IPv4, roll back the change to IPv6. Otherwise compare the IPv6 range of the NetworkAttachmentDefinition with {networks}.
  risky:
    interrupts: daemons without an address in these ranges do not start, so keep the ranges that running daemons use in the list
    advice: If it has no IPv6 range, give it one, and add the same to spec.network.addressRanges of the CephCluster.
  look: ['CephCluster spec.network.addressRanges', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod {pod}', if: 'if network-status lacks the whole interface'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if the network has no range of IPv6'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'and to add the same to spec.network.addressRanges', hazard: stop-io}
  seen: 'unable to find any IPv6 address in networks ''fd00:20::/64'' interfaces '''''
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/network-providers.md
- id: multus-unsupported-cni-result-version
  says: 'unsupported CNI result version'
  means: the plugin responds in a CNI version that Multus or the container runtime does not support yet
  cure: 'Lower cniVersion in the configuration of that network to 1.0.0 or 0.3.1, or upgrade Multus and the container runtime.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'unsupported CNI result version "1.1.0"'
  source: https://github.com/containernetworking/cni/blob/v1.3.0/pkg/types/internal/create.go
- id: multus-user-system-serviceaccount-multus-cannot-api-group
  says: 'User "system:serviceaccount:{sa_ns}:multus" cannot {...} in API group'
  means: the ClusterRoleBinding multus does not give the service account in namespace {sa_ns} its permissions, often because two installations fight over it
  cure: Apply only ClusterRole and ClusterRoleBinding multus from the manifest or chart of the installed Multus, and add service account multus of {sa_ns} to the subjects of the binding. If that is reverted, look for a second installation (RKE2, operator, chart).
  risky:
    loses: uninstalling Multus can delete its CRD and with it every NetworkAttachmentDefinition, so save them first
    advice: Remove one of the two installations but keep the CRD, then apply the other again.
  run:
  - {changes: 'kubectl apply -f <those objects from the manifest of the installed multus>', if: 'if permissions are missing'}
  - {changes: 'kubectl patch clusterrolebinding multus --type json -p ''[{"op":"replace","path":"/subjects/0/namespace","value":"{sa_ns}"}]''', if: 'if the Multus in {sa_ns} is the one to keep', hazard: loosen-security}
  seen: 'error waiting for pod: pods "web-0" is forbidden: User "system:serviceaccount:kube-system:multus" cannot get resource "pods" in API group "" in the namespace "default"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1256
- id: multus-validateifname-interface-name-already-exists
  says: 'validateIfName: interface name {iface} already exists'
  means: interface {iface} is still in the network of the pod, left from an attempt that was interrupted
  cure: Delete the pod so that it gets a new sandbox. If it happens repeatedly, give each network of the pod its own interface name in the annotation.
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'validateIfName: interface name net1 already exists'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
