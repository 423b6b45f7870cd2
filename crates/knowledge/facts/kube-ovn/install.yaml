messages:
- id: kube-ovn-annotation-static-ip-conflict-crd
  says: 'annotation static-ip {ip} is conflict with ip crd {name}'
  lasts: true
  means: 'the fixed address {ip} belongs to another pod, as the IP object {name} says'
  cure: Check whether the pod of IP {name} still exists. If it does, choose another address. If it is gone for good, delete the IP object; then the new pod gets the address.
  run:
  - {changes: 'kubectl delete ips.kubeovn.io {name}', if: 'only if its pod is gone for good'}
  seen: 'admission webhook "validating-kube-ovn" denied the request: annotation static-ip 10.16.0.9 is conflict with ip crd db-0.shop, ip 10.16.0.9'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/webhook/static_ip.go
- id: kube-ovn-error-parsing-actions-syntax
  says: 'error parsing actions "{...}": Syntax error at'
  lasts: true
  means: 'ovn-northd is newer than ovn-controller of this node, which does not understand its flows: the upgrade of Kube-OVN stopped halfway'
  cure: 'Finish the upgrade: all ovn-central and ovs-ovn pods must run the same image.'
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: With update strategy OnDelete delete the old ovs-ovn pods, and wait each time until Ceph is healthy again.
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if the pod of this node has the old image, one node at a time and with Ceph healthy', hazard: stop-io}
  seen: 'lflow|WARN|error parsing actions "reg1 = ct_nw_dst(); next;": Syntax error at `ct_nw_dst'' expecting field name.'
  source: 'https://github.com/kubeovn/kube-ovn/issues/4795'
- id: kube-ovn-error-parsing-column-row-table
  says: 'error parsing column {column} in row {row} in table {table}:'
  lasts: true
  means: 'the OVN database is newer than the program that reads it on this node: the upgrade of Kube-OVN stopped halfway'
  cure: 'Finish the upgrade: all ovn-central and ovs-ovn pods must run the same image.'
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: With update strategy OnDelete delete the old ovs-ovn pods, and wait each time until Ceph is healthy again.
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if the pod of this node has the old image, one node at a time and with Ceph healthy', hazard: stop-io}
  seen: 'ovsdb_idl|WARN|error parsing column type in row fb759a65-4917-47b5-bac6-b83c2b340123 in table DHCPv6_Options: constraint violation: domain is not one of the allowed values ([ipv6, mac, str])'
  source: 'https://github.com/kubeovn/kube-ovn/issues/4795'
- id: kube-ovn-failed-create-veth-operation-not-supported
  says:
  - failed to create veth for operation not supported
  - 'failed to make veth pair: operation not supported'
  lasts: true
  means: the kernel of this node has no module veth, usually because the kernel was upgraded and its old modules removed before the reboot
  cure: 'Reboot the node if its running kernel (uname -r) has no directory below /lib/modules any more: drain it first and set noout if it has OSDs. Otherwise install the package with the extra modules of the kernel and run "modprobe veth".'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe veth', on: '{node}'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'if the running kernel has no directory in /lib/modules, once noout is set and the node is drained'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen:
  - 'configure nic eth0 for pod web-0/default failed: failed to create veth for operation not supported'
  - 'plugin type="bridge" failed (add): failed to make veth pair: operation not supported'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
  - https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/link_linux.go
- id: kube-ovn-get-ip-crd-ips-kubeovn-not-found
  says: 'failed to get ip crd for {ip}, ips.kubeovn.io "{record}" not found'
  lasts: true
  means: 'the IP object {record} was never created: kube-ovn-controller gave the pod the address {ip}, failed to record it, and does not try again for a pod that is marked as allocated'
  cure: 'Delete the pending pod: its owner creates a new one, which gets an address and a record. Kube-OVN 1.11.2 and later create the missing object themselves.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'request ip return 500 failed to get ip crd for 10.16.1.92, ips.kubeovn.io "web-7d9c.apps" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/2472
- id: kube-ovn-invalid-provider-length
  says: 'invalid provider length {count} for provider'
  means: the webhook of Harvester accepts only subnets whose provider is one of its own VM networks
  cure: Set spec.provider of the Subnet to NAME.NAMESPACE.ovn of a VM network of type overlay. If it rejects Subnet join or ovn-default, upgrade Harvester to 1.6.0 or later.
  possible_fields: ['Subnet/{subnet} spec.provider']
  seen: 'failed to create node subnet "join": admission webhook "validator.harvester-system.harvester-network-webhook" denied the request: Internal error occurred: invalid provider length 1 for provider ovn'
  source: https://github.com/harvester/network-controller-harvester/pull/196
- id: kube-ovn-ippool-not-found
  says:
  - 'ippool "{pool}" not found'
  - 'ippool.kubeovn.io "{pool}" not found'
  means: the pod requests IPPool {pool}, which does not exist
  cure: 'Create IPPool {pool} with a range of the right Subnet, or correct annotation ovn.kubernetes.io/ip_pool in the pod template.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_pool']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create IPPool {pool}'}
  seen:
  - 'admission webhook "pod-ip-validating.kube-ovn.io" denied the request: ippool "storage" not found'
  - 'failed to get ippool web: ippool.kubeovn.io "web" not found'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/webhook/static_ip.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go
- id: kube-ovn-no-nodes-found-label-check-your
  says: 'No nodes found with label ''{label}''. Please check your'
  lasts: true
  means: 'the chart of Kube-OVN finds no control-plane node with label {label}, so it installs nothing'
  cure: Put that label on the control-plane nodes, or name the one that they have in MASTER_NODES_LABEL (chart v1) or masterNodesLabels (chart v2). With MASTER_NODES, a list of their addresses, no label is needed. If Kube-OVN already runs, select exactly the nodes in NODE_IPS of ovn-central.
  run:
  - {changes: 'kubectl label node <node> <label>', if: 'for each control-plane node (if Kube-OVN runs, only those in NODE_IPS of ovn-central), with the label as key=value'}
  seen: 'error calling include: No nodes found with label ''kube-ovn/role=master''. Please check your MASTER_NODES_LABEL configuration or ensure master nodes are properly labeled.'
  source: https://github.com/kubeovn/kube-ovn/pull/5504
- id: kube-ovn-no-nodes-found-label-node-role-kubernetes
  says: 'No nodes found with label ''node-role.kubernetes.io/control-plane''. Please check your'
  lasts: true
  means: 'the chart of Kube-OVN before 1.15.18 finds the label node-role.kubernetes.io/control-plane only if it has no value, but k3s and RKE2 give it the value true'
  cure: Write MASTER_NODES_LABEL as node-role.kubernetes.io/control-plane=true, or name the addresses of the control-plane nodes in MASTER_NODES. If Kube-OVN already runs, select exactly the nodes in NODE_IPS of ovn-central. The chart of 1.15.18 and later accepts the label with any value.
  run:
  - {disrupts: 'helm -n kube-system upgrade --install kube-ovn kubeovn/kube-ovn --version <release> -f <your values> --set MASTER_NODES_LABEL=node-role.kubernetes.io/control-plane=true', if: 'with your other values, for a new installation or if the label selects exactly the nodes of ovn-central'}
  seen: 'error calling include: No nodes found with label ''node-role.kubernetes.io/control-plane''. Please check your MASTER_NODES_LABEL configuration or ensure master nodes are properly labeled.'
  source: https://github.com/kubeovn/kube-ovn/pull/6479
- id: kube-ovn-no-permission-watch-resource
  says: 'no permission to watch resource'
  in: [kube-ovn-controller]
  means: ClusterRole system:ovn or a CRD is older than the image of kube-ovn-controller
  cure: 'Apply the CRDs and ClusterRole system:ovn of the version of the image, or upgrade the chart to that version with all your values. Do not run install.sh again: it resets your settings and deletes pods. The controller then starts automatically.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, to take the chart that belongs to the image'}
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <kube-ovn version> | kubectl apply --server-side --force-conflicts -f -', if: 'and with chart v2, for the CRDs'}
  seen: 'failed to check permission: no permission to watch resource vpc-dnses, '
  source: https://github.com/kubeovn/kube-ovn/pull/880
- id: kube-ovn-read-chassis-file-open-etc-openvswitch-system
  says: 'read chassis file failed, open /etc/openvswitch/system-id.conf'
  lasts: true
  means: the file with the identity of the node (system-id.conf) is gone. With IPsec kube-ovn-cni deletes it, where the chart mounts one directory for its keys and for that file
  cure: Check whether IPsec is on and keeps its keys in the directory of that file. ovs-ovn recreates the file when it starts.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: Delete the ovs-ovn pod of {node}. Before other nodes follow, give the keys of IPsec a directory of their own (OVN_IPSEC_KEY_DIR of the chart).
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is healthy, one node at a time (its pods lose their network for a moment)', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set OVN_IPSEC_KEY_DIR=/etc/origin/ovs_ipsec_keys', if: 'with chart v1, before other nodes follow', hazard: stop-io}
  seen: 'read chassis file failed, open /etc/openvswitch/system-id.conf: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/issues/5599
- id: kube-ovn-refusing-switch-ovn-central-mode-place
  says: 'Refusing to switch OVN_CENTRAL_MODE in place'
  lasts: true
  means: 'the values of the chart would start ovn-central with an empty database, so the chart refuses'
  cure: Set OVN_CENTRAL_MODE back to what it was.
  risky:
    loses: the steps in the message uninstall Kube-OVN, which takes the pod network down and deletes its Subnets and addresses; save the database and all kubeovn.io objects first
    advice: To change the mode, plan a downtime and follow the steps in the message.
  run:
  - {reads: 'helm -n kube-system get values kube-ovn --all | grep OVN_CENTRAL_MODE', if: 'to see the former OVN_CENTRAL_MODE'}
  - {changes: 'kubectl ko nb backup', if: 'before a change that is meant'}
  seen: 'Refusing to switch OVN_CENTRAL_MODE in place from raft (hostPath) to single (PVC). The new render would start ovn-central against an empty PVC and lose live OVN state.'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/charts/kube-ovn/templates/central-deploy.yaml
- id: kube-ovn-server-could-not-find-requested-resource-get
  says: 'the server could not find the requested resource (get {resource}.kubeovn.io)'
  in: [kube-ovn-controller, kube-ovn-cni, cni-server]
  lasts: true
  means: the cluster lacks the definition (CRD) of {resource}.kubeovn.io, for which this version of Kube-OVN waits at startup
  cure: Apply the CRDs of the running version, since Helm leaves them as they are on an upgrade. Kube-OVN then continues automatically; delete its pod if it does not. From 1.16.2 on it does without bgp-confs and evpn-confs.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <kube-ovn version> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values', if: 'with chart v1'}
  seen: 'E0515 10:02:11.000000 1 reflector.go:204] "Failed to watch" err="failed to list *v1.BgpConf: the server could not find the requested resource (get bgp-confs.kubeovn.io)"'
  source: https://github.com/kubeovn/kube-ovn/issues/6726
- id: kube-ovn-unknown-flag
  says: 'unknown flag: --'
  in: [kube-ovn, cni-server]
  means: the manifest or chart of Kube-OVN is from a different version than the image, which does not recognize this flag
  cure: 'Bring manifest and image to the same version: finish the upgrade, with the chart or the image (global.images.kubeovn.tag) of the newer of the two. Keep all your values, and skip no minor version.'
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, apply the install.sh of that version.
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, if the chart is older than the image', hazard: downgrade}
  seen: 'unknown flag: --ls-ct-skip-dst-lport-ips '
  source: https://github.com/kubeovn/kube-ovn/issues/3708
- id: kube-ovn-user-system-serviceaccount-ovn-ovs-cannot-list
  says: 'User "system:serviceaccount:{sa_ns}:ovn-ovs" cannot list resource "endpointslices"'
  lasts: true
  means: ClusterRole system:ovn-ovs of Kube-OVN lacks the permission to list EndpointSlices, as in 1.14.0 to 1.14.2
  cure: Add list on endpointslices of discovery.k8s.io to ClusterRole system:ovn-ovs. The role of Kube-OVN 1.14.3 and later has it.
  run:
  - {disrupts: 'kubectl patch clusterrole system:ovn-ovs --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["discovery.k8s.io"],"resources":["endpointslices"],"verbs":["list"]}}]''', if: 'until the upgrade', hazard: loosen-security}
  seen: 'endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:kube-system:ovn-ovs" cannot list resource "endpointslices" in API group "discovery.k8s.io" in the namespace "kube-system"'
  source: https://github.com/kubeovn/kube-ovn/pull/5488
- id: kube-ovn-yaml-parse-kube-ovn-v2-templates-controller
  says: 'YAML parse error on kube-ovn-v2/templates/controller/controller-deployment.yaml'
  lasts: true
  means: 'the chart kube-ovn-v2 before 1.15.9 puts the variables of controller.extraEnv in the wrong column, so Helm cannot read the result'
  cure: Leave controller.extraEnv empty, and set the variables after the installation with "kubectl set env"; the next Helm upgrade may revert them. Or, from 1.14 or 1.15, upgrade Kube-OVN to the latest patch release of 1.15.
  run:
  - {disrupts: 'kubectl -n kube-system set env deployment/kube-ovn-controller -c kube-ovn-controller <name>=<value>', if: 'after an installation with controller.extraEnv empty'}
  seen: 'YAML parse error on kube-ovn-v2/templates/controller/controller-deployment.yaml: error converting YAML to JSON: yaml: line 187: did not find expected key'
  source: https://github.com/kubeovn/kube-ovn/pull/6575
