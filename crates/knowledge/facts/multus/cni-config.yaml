messages:
- id: multus-cni-conf-dir-not-found
  says: 'cni-conf-dir is not found'
  lasts: true
  means: the CNI configuration directory that Multus is configured to use does not exist in its container
  cure: Make --cni-conf-dir and the mount path of volume cni point to the same directory. On k3s its host path is /var/lib/rancher/k3s/agent/etc/cni/net.d.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.args', 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'cni-conf-dir is not found: stat /host/etc/cni/net.d: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-cni-plugin-not-initialized
  says: 'cni plugin not initialized'
  means: there is no CNI configuration file in /etc/cni/net.d of this node, so the node stays NotReady
  cure: Bring the pod of the default network (calico-node, cilium, kube-flannel, kube-ovn-cni) on this node to Running; it writes the file, and the node becomes Ready automatically. If no such pod exists there, check tolerations and nodeSelector of its DaemonSet.
  run:
  - {disrupts: 'kubectl delete pod -A -l ''k8s-app in (calico-node,cilium,canal)'' --field-selector spec.nodeName={node}', if: 'if the pod of Calico or Cilium runs, so that it writes the file again'}
  - {disrupts: 'kubectl delete pod -A -l ''app in (flannel,kube-ovn-cni)'' --field-selector spec.nodeName={node}', if: 'the same for Flannel or Kube-OVN'}
  seen: 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/server/status.go
- id: multus-conf-file-not-found
  says: multus-conf-file is not found
  lasts: true
  means: Multus is configured to use a ready-made configuration (--multus-conf-file), and that file is not in its pod
  cure: Set --multus-conf-file=auto in the arguments of the DaemonSet, so that Multus writes the configuration itself. Or mount the ConfigMap with the file at that path.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.args']
  seen: 'multus-conf-file is not found: stat /tmp/multus-conf/00-multus.conf: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-could-not-find-plugin-configuration
  says: 'could not find a plugin configuration in {dir}'
  means: Multus waits for the configuration of the main network of the cluster in {dir}, and none has appeared
  cure: Fix the pod of the main network (Calico, Cilium, Flannel, Kube-OVN) on this node first; install one only if the cluster has none. If it writes to another directory, as on K3s and RKE2, mount that directory into the Multus pod.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  seen: 'failed to find the primary CNI plugin: could not find a plugin configuration in /host/etc/cni/net.d'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/generator.go
- id: multus-default-gateway-cache-not-supported-version-1
  says: 'default gateway in cache: {...}not supported version: 1.1.0'
  releases: 'multus <4.2.4'
  lasts: true
  means: the pod moves its default route to another network, whose cniVersion is 1.1.0, which this version does not know
  cure: 'Set cniVersion in the NetworkAttachmentDefinition to 1.0.0, or upgrade Multus to 4.2.4 or later.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error deleting default gateway in cache: not supported version: 1.1.0'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/e091897b4
- id: multus-error-adding-container-network-multus-cni
  says: 'error adding container to network "multus-cni-network"'
  overrides: [multus-validateifname-interface-name-already-exists]
  lasts: true
  means: 'Multus calls itself: on {node} it mistook its own configuration for that of the cluster network, as 00-multus.conf was the first file when it started'
  cure: 'On {node} delete /etc/cni/net.d/00-multus.conf, then delete the Multus pod of that node: it finds the configuration of the real network and rewrites its own. Waiting pods get their network automatically. To keep it from recurring, specify that file in the arguments of Multus (--multus-master-cni-file-name).'
  run:
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'if the file of the real network lies beside it'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'ls /etc/cni/net.d', on: '{node}'}
  seen: 'error adding container to network "multus-cni-network": [rook-ceph/x/1:public-net]: error adding container to network "public-net"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1089
- id: multus-error-parsing-configuration-missing-type
  says: 'error parsing configuration: missing ''type'''
  lasts: true
  means: the configuration of a network does not specify which CNI plugin creates it
  cure: 'Add "type" (macvlan, ipvlan, bridge or another one) to spec.config of the NetworkAttachmentDefinition. In a list of plugins each needs its own.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error parsing configuration: missing ''type'''
  source: https://github.com/containerd/containerd/blob/v2.3.4/vendor/github.com/containernetworking/cni/libcni/conf.go
- id: multus-error-parsing-configuration-unexpected-end-json
  says: 'error parsing configuration{...}unexpected end of JSON input'
  lasts: true
  means: a file in /etc/cni/net.d of the node was truncated while it was being written, usually by a crash or a full disk
  cure: Free space on the disk of the node if it is full. Move the file that the message names out of /etc/cni/net.d, then delete the pod of the network plugin on that node, which rewrites it. Many plugins leave an existing file as it is, so a restart alone does not help.
  run:
  - {changes: 'mv /etc/cni/net.d/<file> /var/tmp/', on: '{node}', if: 'with the file that the message names'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the network plugin on {node}>', if: 'after that'}
  - {reads: 'ls -l /etc/cni/net.d; df -h /etc', on: '{node}'}
  seen: 'failed to load CNI config list file /etc/cni/net.d/01-kube-ovn.conflist: error parsing configuration: unexpected end of JSON input: invalid cni config'
  source: https://github.com/kubeovn/kube-ovn/pull/7035
- id: multus-failed-create-new-watcher
  says: failed to create new watcher for
  in: [kube-multus, multus, rke2-multus]
  lasts: true
  means: this node has exhausted its inotify instances, so Multus cannot watch the network configuration and exits
  cure: Raise fs.inotify.max_user_instances, to at least 8192, in a file under /etc/sysctl.d on the node and load it with "sysctl -p FILE"; then delete the Multus pod.
  run:
  - {changes: 'echo fs.inotify.max_user_instances=8192 > /etc/sysctl.d/99-inotify-instances.conf && sysctl -p /etc/sysctl.d/99-inotify-instances.conf', on: '{node}', if: 'if the limit is lower now'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after that'}
  seen: 'failed to create new watcher for "/host/etc/cni/net.d": too many open files'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-failed-delete-server-socket-required-cni-conf
  says: 'failed (delete){...}server_socket is required in cni.conf'
  releases: 'multus >=4.2.1, multus <=4.3.0'
  lasts: true
  means: this version of Multus loses a part of the Kube-OVN configuration when it removes a pod from the network, so pod teardown fails and its port stays on the node
  cure: Upgrade Multus to a version after 4.3.0, or downgrade to 4.1.4. Pods that are stuck in Terminating go away after a few retries, and Kube-OVN removes their ports later.
  seen: 'conflistDel: error in getting result from DelNetworkList: plugin type="kube-ovn" failed (delete): Invalid Configuration; server_socket is required in cni.conf, &{NetConf:{CNIVersion:0.3.1 Name:kube-ovn Type:kube-ovn'
  source: https://github.com/kubeovn/kube-ovn/issues/5448
- id: multus-failed-get-clusternetwork-namespace
  says: 'failed to get clusterNetwork /{file} in namespace'
  means: 'Multus cannot load /{file}, the configuration of the default network on this node: the file is missing or broken'
  cure: Bring the pod of the default network (Calico, Cilium, Flannel, Kube-OVN) on this node to Running; it writes the file. If it now writes a file with a different name, restart the Multus pod of this node, so that it picks up the new one. Waiting pods start automatically.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if the default network runs and now writes a file of another name'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'Multus: [rook-ceph/rook-ceph-osd-1-5c/3f0a]: failed to get clusterNetwork/defaultNetworks: GetDefaultNetworks: failed to get clusterNetwork /host/etc/cni/net.d/05-cilium.conflist in namespace kube-system'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-failed-read-cluster-primary-cni-config-open
  says: 'failed to read the cluster primary CNI config {file}: open'
  means: the configuration of the default network, {file}, has disappeared from this node
  cure: 'Restart the pod of the default network on this node so that it writes the file again, then the Multus pod. If the default network was changed, restart all Multus pods: they keep the name they found at startup.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the default network on {node}>', if: 'first'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once that pod runs again'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'if the default network was changed, to restart every Multus pod'}
  seen: 'failed to read the cluster primary CNI config /host/etc/cni/net.d/10-calico.conflist: open /host/etc/cni/net.d/10-calico.conflist: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-failed-unmarshall-primary-cni-config
  says: 'failed to unmarshall primary CNI config:'
  restart_cures: true
  means: 'the configuration of the default network on this node was empty or half written when Multus read it, and Multus then leaves its own file 00-multus.conf empty'
  cure: 'Bring the pod of the default network on this node to Running, then delete the Multus pod of this node: it writes 00-multus.conf again. Waiting pods start automatically.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once the pod of the default network runs on this node'}
  seen: 'failed to access the primary CNI configuration from /host/etc/cni/net.d/10-calico.conflist: failed to unmarshall primary CNI config: unexpected end of JSON input'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-incompatible-cni-versions
  says: 'incompatible CNI versions'
  means: cniVersion in the network configuration is newer than the installed plugin understands
  cure: Install newer reference plugins on every node (1.0 and later support CNI 1.0.0), or lower cniVersion in the NetworkAttachmentDefinition to 0.3.1.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'incompatible CNI versions; config is "1.0.0", plugin supports ["0.1.0" "0.2.0" "0.3.0" "0.3.1" "0.4.0"]'
  source: https://github.com/containernetworking/cni/blob/v1.3.0/pkg/version/reconcile.go
- id: multus-loadnetconf-least-one-delegate
  says: 'LoadNetConf: at least one delegate'
  restart_cures: true
  means: the configuration of Multus on this node names no default network
  cure: Restart the Multus pod of this node after the pod of the default network is Running; it writes 00-multus.conf again. If you wrote the file yourself, add delegates or clusterNetwork.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once the pod of the default network runs on this node'}
  seen: 'error loading netconf: LoadNetConf: at least one delegate/clusterNetwork must be specified'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/types/conf.go
- id: multus-network-type-not-found
  says: 'network type not found in {file}'
  lasts: true
  means: '{file} in /etc/cni/net.d contains a list of plugins, but its name ends in .conf, which stands for a single plugin'
  cure: Rename the file so that it ends in .conflist, or delete it if another file there configures the same network. The container runtime reads the directory again automatically.
  run:
  - {changes: 'mv -n {file} {file}list', on: '{node}', if: 'unless another file there configures the same network'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'failed to load cni during init, please check CRI plugin status before setting up network for pods: cni config load failed: network type not found in /etc/cni/net.d/10-custom.conf: invalid cni config'
  source: https://github.com/containerd/go-cni/blob/v1.1.13/opts.go
- id: multus-no-cni-configuration-file-your-network-provider
  says: 'No CNI configuration file in {dir}. Has your network provider started?'
  means: there is no CNI configuration file in {dir} of this node, so the node stays NotReady
  cure: 'Bring the pod of the default network on this node to Running; it writes the file. If the pod is running, it writes to a directory other than {dir}: compare its host path with network_dir of CRI-O.'
  run:
  - {disrupts: 'kubectl delete pod -A -l ''k8s-app in (calico-node,cilium,canal)'' --field-selector spec.nodeName={node}', if: 'if the pod of Calico or Cilium runs, so that it writes the file again'}
  - {disrupts: 'kubectl delete pod -A -l ''app in (flannel,kube-ovn-cni)'' --field-selector spec.nodeName={node}', if: 'the same for Flannel or Kube-OVN'}
  seen: 'NetworkPluginNotReady message:Network plugin returns error: No CNI configuration file in /etc/cni/net.d/. Has your network provider started?'
  source: https://github.com/openshift/multus-cni/issues/22
- id: multus-primary-cni-configuration-does-not-feature-network
  says: 'the primary CNI Configuration does not feature the network name'
  means: 'the configuration of the main network in /etc/cni/net.d has no name, which Multus needs'
  cure: 'Add "name" to that file, or let the main network write it again by restarting its pod on the node.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the main network on {node}>', if: 'to have the file written again'}
  seen: 'could not override the network name: the primary CNI Configuration does not feature the network name: map[cniVersion:0.3.1 plugins:[]]'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/generator.go
