# Within a step the first match wins, so specific patterns come before general ones.
failures:
- id: multus-sandbox-multus-socket
  step: sandbox
  says: ['multus.sock', 'Daemon not reachable over socketfile', 'CmdAdd (shim): timed out waiting for the condition']
  name: multus-socket
  means: the Multus daemon of the node does not respond
  cure: restart the Multus pod of that node
  lacks: [Multus]
  seen: 'CheckAPIReadyNow: Daemon not reachable over socketfile: Get "http://dummy/healthz": dial unix /run/multus/multus.sock: connect: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/docs/thick-plugin.md
- id: multus-sandbox-kube-ovn-socket
  step: sandbox
  says: ['kube-ovn-daemon.sock']
  name: kube-ovn-socket
  means: kube-ovn-cni of the node does not respond
  cure: restart the kube-ovn-cni pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l app=kube-ovn-cni --field-selector spec.nodeName={node}'}
  lacks: [KubeOvnCni]
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/cmd/cni/cni.go
- id: multus-sandbox-nad-missing
  step: sandbox
  says: ['cannot find a network-attachment-definition']
  name: nad-missing
  means: the NetworkAttachmentDefinition does not exist
  cure: create it, or correct its name and namespace where the pods request it
  run:
  - {changes: 'kubectl -n {nad_ns} apply -f <file>', if: 'from its manifest or a backup'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if a selector of the cluster is wrong'}
  lacks: [Attachment]
  seen: 'error getting delegates: cannot find a network-attachment-definition (backup-net) in namespace (rook-ceph)'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-sandbox-multus-plugin
  step: sandbox
  says: ['failed to find plugin "multus']
  name: multus-plugin
  means: the Multus pod of the node did not install its plugin
  cure: restart the Multus pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  lacks: [Multus]
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): failed to find plugin "multus" in path [/var/lib/rancher/k3s/3ccf8a82/bin]'
  source: https://github.com/k3s-io/k3s/issues/10929
- id: multus-sandbox-whereabouts-full
  step: sandbox
  says: ['Could not allocate IP in range']
  name: whereabouts-full
  means: the range of whereabouts has no free address
  cure: free the allocations of pods that are gone, or raise range_end within the same block, over addresses that no node or other machine has
  risky:
    interrupts: running pods and the routes of the nodes keep the old mask and may not reach the new addresses, so route those first
    advice: If the whole block is in use, widen the range
  seen: 'error at storage engine: Could not allocate IP in range: ip: 192.168.20.10 / - 192.168.20.20 / range: 192.168.20.0/24 / excludeRanges: []'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/allocate/allocate.go
- id: multus-sandbox-host-local-full
  step: sandbox
  says: ['no IP addresses available in range set']
  name: host-local-full
  means: host-local has no free address on the node
  cure: delete the files of containers that are gone under /var/lib/cni/networks, or move pods to other nodes
  seen: 'failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/allocator.go
- id: multus-sandbox-master-missing
  step: sandbox
  says: ['failed to lookup master {...}not found']
  name: master-missing
  means: the node lacks the interface that the NetworkAttachmentDefinition names as master
  cure: give the node a link of that name, without renaming one that is in use, or correct master if no node has that name
  seen: 'plugin type="ipvlan" failed (add): failed to lookup master "eth1": Link not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/424
- id: multus-sandbox-plugin-missing
  step: sandbox
  says: ['failed to find plugin']
  name: plugin-missing
  means: the node lacks the binary of a CNI plugin
  cure: install it into the directory in the message
  seen: 'error adding container to network "public-net": failed to find plugin "macvlan" in path [/opt/cni/bin /opt/cni/bin]'
  source: https://github.com/containernetworking/cni/blob/v1.3.0/pkg/invoke/find.go
- id: multus-sandbox-link-busy
  step: sandbox
  says: ['device or resource busy']
  name: link-busy
  means: the interface is in a bridge, or has child interfaces of another type
  cure: set master of the NetworkAttachmentDefinition to the bridge if every node has it, or give it the type, macvlan or ipvlan, that running pods use on that interface
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if the new master or type works on every node'}
  lacks: []
  seen: 'plugin type="ipvlan" failed (add): failed to create ipvlan: device or resource busy'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/ipvlan/ipvlan.go
- id: multus-sandbox-range-exhausted
  step: sandbox
  says: [NoAvailableAddress]
  name: range-exhausted
  means: the Kube-OVN Subnet has no free address
  cure: delete the IP objects of pods that are gone for good
  risky:
    interrupts: after a change of cidrBlock the pods of the Subnet may have no network until they are recreated, so plan a downtime
    advice: If all addresses are in use, widen cidrBlock of the Subnet
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'to widen cidrBlock', hazard: stop-io}
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'only for a pod that no longer exists'}
  lacks: [Addresses]
  seen: E0217 13:16:00.1 1 pod.go:1659] NoAvailableAddress
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/ipam.go
- id: multus-sandbox-no-address
  step: sandbox
  says: ['no address allocated']
  name: no-address
  weak: true
  means: kube-ovn-controller assigned no address
  cure: restart kube-ovn-controller, which then reprocesses every pod
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  lacks: [Addresses, KubeOvnController, OvnCentral, NetworkRights]
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; request ip return 500 no address allocated to pod rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv provider ovn, please see kube-ovn-controller logs to find errors'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/handler.go
- id: multus-sandbox-calico-unauthorized
  step: sandbox
  says: ['connection is unauthorized: Unauthorized']
  name: calico-unauthorized
  means: 'the token of Calico''s plugin expired'
  cure: restart the calico-node pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'}
  lacks: [PodNetwork]
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized'
  source: https://github.com/projectcalico/calico/issues/5712
- id: multus-sandbox-unauthorized
  step: sandbox
  says: [Unauthorized]
  name: unauthorized
  means: the token of Multus expired
  cure: restart the Multus pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  lacks: [Multus]
  seen: 'Multus: [default/web-0/a476]: error getting pod: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/852
- id: multus-sandbox-default-network-not-ready
  step: sandbox
  says: ['readinessindicatorfile']
  name: default-network-not-ready
  means: the default network of the node is not up yet
  cure: bring the pod of the default network on that node to Ready; Multus then continues automatically
  lacks: [Multus, PodNetwork]
  seen: 'have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/multus/cni/net.d/10-ovn-kubernetes.conf. pollimmediate error: timed out waiting for the condition'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-sandbox-api-unreachable
  step: sandbox
  says: ['i/o timeout', 'no route to host']
  name: api-unreachable
  means: the node cannot reach the API server's Service address
  cure: restart kube-proxy of that node, or the agent of the network plugin that replaces it
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'with kube-proxy'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if Cilium replaces it'}
  lacks: [ServiceAddresses, PodNetwork, KubeOvnCni]
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/plugin/plugin.go
- id: multus-multus-start-text-file-busy
  step: multus-start
  says: ['Text file busy']
  means: the plugin binary is running, and cp cannot replace it
  cure: remove the busy file on the host, then delete the Multus pod there, whose init container copies a fresh one; leave other nodes alone. For a permanent fix, move the DaemonSet to Multus v4.2.3 or later, which replaces the file by a rename
  run:
  - {changes: 'kubectl debug node/{node} -it --profile=sysadmin --image=busybox -- rm /host{file}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {object}'}
  - {reads: 'kubectl -n {object_ns} rollout status daemonset {owner} --timeout=5m'}
  seen: 'cp: cannot create regular file ''/host/opt/cni/bin/multus-shim'': Text file busy'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1221
- id: multus-multus-start-daemon-set
  step: multus-start
  says: ['executable file not found', 'cannot stat ''/usr/src/']
  name: daemon-set
  means: the image has no such file, so manifest and image are from different versions
  cure: 'give the init container the command that the manifest of the image''s release has'
  seen: 'exec: "cp": executable file not found in $PATH: unknown'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1103
- id: multus-multus-start-no-space-left-device
  step: multus-start
  says: ['no space left on device', 'permission denied', 'operation not permitted']
  means: the init container cannot write to the host
  cure: free disk space there, or correct the write permissions of the plugin directory, then delete the pod to skip its back-off
  run:
  - {reads: 'kubectl debug node/{node} -it --image=busybox -- df -h /host /host/opt'}
  - {reads: 'kubectl debug node/{node} -it --image=busybox -- ls -la /host/opt/cni/bin'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {object}', if: 'when it can write'}
  seen: 'failed to copy file multus-shim: cannot write data to temp file "/host/opt/cni/bin/multus-shim.temp": write /host/opt/cni/bin/multus-shim.temp1893216547: no space left on device'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/cmdutils/utils.go
- id: multus-multus-start-read-only-file-system
  step: multus-start
  says: ['read-only file system', 'temp file', 'no such file or directory']
  name: daemon-set
  means: the plugin directory is absent or read-only on the host
  cure: check there which one the container runtime uses (bin_dir of containerd, plugin_dirs of CRI-O), and set the hostPath of the DaemonSet to that if all nodes use it
  run:
  - {reads: 'kubectl debug node/{node} -it --image=busybox -- grep -rE ''bin_dir|plugin_dirs'' /host/etc/containerd /host/etc/crio'}
  seen: 'failed to copy file multus-shim: cannot create temp file "multus-shim.temp" in "/host/opt/cni/bin": open /host/opt/cni/bin/multus-shim.temp1893216547: read-only file system'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/cmdutils/utils.go
- id: multus-multus-start-type
  step: multus-start
  says: ['--type']
  name: daemon-set
  means: '--type of the init container is missing or invalid'
  cure: set it to thin or thick, matching your Multus
  seen: '--type is missing or --type has invalid value'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/install_multus/main.go
