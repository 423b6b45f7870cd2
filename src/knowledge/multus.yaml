product: multus
messages:

# Thick Multus: the shim on the node and the daemon behind it
- says: 'failed to send CNI request: Post "http://dummy/cni"'
  restart_cures: true
  means: the Multus daemon on this node does not answer on its socket, so no pod there gets a network
  cure: Delete the kube-multus-ds pod of this node, so that it makes a new socket. If it restarts with OOMKilled, raise its memory limit to 256Mi or more in DaemonSet kube-multus-ds. Waiting pods follow by themselves.
  look: ['Pods kube-system app=multus']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'unless that pod has only just started'}
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi', if: 'if it restarts with OOMKilled (restarts every Multus pod)'}
  seen: 'plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: connection refused'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1165
- says: 'multus.sock: connect: no such file or directory'
  restart_cures: true
  means: the Multus daemon of this node is not running, or puts its socket in another folder than the shim expects
  cure: 'Bring the kube-multus-ds pod of this node to Running (see its last state and its init container). If it runs, compare socketDir in ConfigMap multus-daemon-config with the host path /run of the DaemonSet. Waiting pods follow by themselves.'
  look: ['Pods kube-system app=multus', 'ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'if the Multus pod runs and socketDir does not fit its mount of /run'}
  seen: 'CheckAPIReadyNow: Daemon not reachable over socketfile: Get "http://dummy/healthz": dial unix /run/multus/multus.sock: connect: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/thick-plugin.md
- says: 'cannot create regular file {...}: Text file busy'
  in: [kube-multus-ds, multus, install-multus-binary, rke2-multus]
  means: the init container overwrites the Multus binary with cp while the container runtime is running that very file, as it does after a reboot
  cure: 'Replace the command of init container install-multus-binary in DaemonSet kube-multus-ds by the one of the Multus 4.2.3 manifest (install_multus -d /host/opt/cni/bin -t thick), which swaps the file safely. Until then delete /opt/cni/bin/multus-shim on the node; the next try of the init container then works.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.initContainers.*.command']
  run:
  - {changes: 'rm -f /opt/cni/bin/multus-shim', on: '{node}'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'for good, to give install-multus-binary the command of the 4.2.3 manifest'}
  seen: "cp: cannot create regular file '/host/opt/cni/bin/multus-shim': Text file busy"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1221
- says: 'exec: "cp": executable file not found'
  means: the image of Multus 4 has no shell tools, but the init container of the older manifest calls cp
  cure: 'Take the DaemonSet manifest of the same release as the image: its init container calls /install_multus (thin) or install_multus -t thick. Pin the image to a release instead of stable or latest, so that image and manifest no longer drift apart.'
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.image'
  - 'DaemonSet/kube-multus-ds spec.template.spec.initContainers.*.command'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'exec: "cp": executable file not found in $PATH: unknown'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1103
- says: 'failed to get context for in-cluster kube config'
  means: a network of type multus is called by Multus itself, and that second Multus runs on the host, where no service account token exists
  cure: 'Find the NetworkAttachmentDefinition whose spec.config has type multus or multus-shim and give it the plugin that makes the interface (macvlan, ipvlan). If no pod names one, clusterNetwork in /etc/cni/net.d/00-multus.conf points to a file of type multus: remove that file and restart the Multus pod.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if its spec.config has type multus or multus-shim'}
  - {reads: 'grep -H clusterNetwork /etc/cni/net.d/00-multus.conf', on: '{node}'}
  seen: 'Multus: error getting k8s client: GetK8sClient: failed to get context for in-cluster kube config: open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1326
- says: 'delegate cni version is {delegate} while top level cni version is'
  means: 'the default network is configured for CNI version {delegate}, older than the one that Multus is set to'
  cure: 'Set cniVersion in daemon-config.json of ConfigMap multus-daemon-config to the version of the default network (usually 0.3.1), then restart the kube-multus-ds pods.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  seen: 'failed to load the primary CNI configuration as a multus delegate with error ''delegate cni version is 0.3.1 while top level cni version is 1.0.0'''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/generator.go
- says: 'failed to find the cluster master CNI plugin'
  means: no configuration of a default network lies in /etc/cni/net.d of this node, so the Multus daemon has nothing to delegate to
  cure: 'Bring the pod of the default network (Calico, Cilium, Flannel, Kube-OVN) on this node to Running; it writes the file. If it runs, set multusAutoconfigDir in ConfigMap multus-daemon-config to the folder that it writes to (k3s uses another one). The Multus pod then recovers at its next restart.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'if the pod of the default network runs and writes to another folder'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'failed to create the configuration manager for the primary CNI plugin: failed to find the cluster master CNI plugin: could not find a plugin configuration in /host/etc/cni/net.d'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/manager.go
- says: 'cannot find valid master CNI config in'
  means: no configuration of a default network lies in /etc/cni/net.d of this node, so thin Multus cannot write its own
  cure: 'Bring the pod of the default network on this node to Running; it writes the file. If it runs, point --multus-autoconfig-dir and the host path of volume cni in DaemonSet kube-multus-ds to the folder it writes to, then restart the Multus pods.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if the pod of the default network runs and writes to another folder'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'failed to create multus config: cannot find valid master CNI config in "/host/etc/cni/net.d"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: 'Multus cni version is "{wanted}" while master plugin cni version is'
  means: the argument --cni-version of Multus differs from the cniVersion of the default network
  cure: 'Remove --cni-version from the arguments of DaemonSet kube-multus-ds; Multus then takes the version of the default network by itself.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'failed to create multus config: Multus cni version is "0.3.1" while master plugin cni version is "1.0.0"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: 'still waiting for readinessindicatorfile @'
  means: the default network of this node has not written its file yet, and Multus waits for it before it serves pods
  cure: 'Cure the pod of the default network on this node first (kube-ovn-cni, calico-node, cilium, kube-flannel); Multus then goes on by itself. If that pod is Running, the path is wrong: set readinessindicatorfile (thick) or --readiness-indicator-file (thin) to a file that the default network really writes.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'if the pod of the default network runs, with thick Multus'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/multus/cni/net.d/10-ovn-kubernetes.conf. pollimmediate error: timed out waiting for the condition'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- says: 'readiness indicator file is gone. restart multus-daemon'
  means: the default network removed its configuration from this node, and Multus restarts until it is back
  cure: Bring the pod of the default network (Calico, Cilium, Flannel, Kube-OVN) on this node back to Running. Multus then comes back by itself.
  seen: '2026-01-10T08:00:00Z [verbose] readiness indicator file is gone. restart multus-daemon'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/manager.go
- says: 'failed to find any PEM data in certificate input'
  in: [kube-multus, multus]
  restart_cures: true
  means: Multus was restarted in the seconds in which its node certificate was being replaced, and gives up on the half-changed file
  cure: 'Delete the Multus pod of the node once; it reads the new certificate at the next start. If it goes on failing, remove multus-client-current.pem in the folder certDir on that node and delete the pod again; a new certificate is requested.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm <certificate folder>/multus-client-current.pem', on: '{node}', if: 'if it goes on failing, before the pod is deleted again'}
  seen: 'failed to initialize the certificate manager: could not convert data from "/etc/cni/multus/certs/multus-client-current.pem" into cert/key pair: tls: failed to find any PEM data in certificate input'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/1482
- says: 'certificate was not signed, last cert store err'
  means: nobody approved the certificate request of this node, so Multus with per-node certificates cannot reach the API
  cure: 'Approve the pending certificate requests of multus ("kubectl certificate approve"), or set perNodeCertificate.enabled: false in ConfigMap multus-daemon-config; then restart the Multus pod.'
  run:
  - {changes: 'kubectl certificate approve <request>', if: 'for each pending request that is from Multus'}
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'or, to switch perNodeCertificate off'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'certificate was not signed, last cert store err: <nil> err: timed out waiting for the condition'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/kubeconfig.go
- says: 'error getting node name for perNodeCertificate'
  means: the DaemonSet of Multus lacks the variable MULTUS_NODE_NAME that per-node certificates need
  cure: 'Add env MULTUS_NODE_NAME with fieldRef spec.nodeName to container kube-multus of DaemonSet kube-multus-ds, as in the manifest of the release.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'error getting node name for perNodeCertificate, please check manifest to have MULTUS_NODE_NAME'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/kubeconfig.go
- says: 'OOMKilled'
  in: [kube-multus, multus, rke2-multus]
  means: the memory limit of Multus (50Mi by default) is too small for the plugins that it runs, most of all after a reboot when all pods ask at once
  cure: 'Raise the memory limit of container kube-multus to at least 256Mi in the manifest, chart or operator that made the DaemonSet. Waiting pods follow by themselves as soon as Multus stays up.'
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi --requests=memory=64Mi', if: 'if no chart or operator owns the DaemonSet (restarts every Multus pod)'}
  seen: 'container kube-multus: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/1383
- says: 'netplugin failed with no error message: signal: killed'
  means: the kernel killed the CNI plugin while it ran; with thick Multus it counts against the 50Mi limit of the Multus pod
  cure: 'Raise the memory limit of container kube-multus to at least 256Mi. If Multus is not installed or thin, the node itself is short of memory: look for the pod that takes it.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi', if: 'with thick Multus (restarts every Multus pod)'}
  - {reads: 'dmesg -T | grep -i ''killed process''', on: '{node}'}
  seen: 'error adding container to network "k8s-pod-network": netplugin failed with no error message: signal: killed'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1144
- says: 'flag provided but not defined: -cni-version'
  means: the image is thick Multus, but the DaemonSet starts it with the arguments of the thin one
  cure: 'Take image and manifest of the same kind and release: multus-daemonset-thick.yml with the tag that ends in -thick, or multus-daemonset.yml with the plain tag.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl apply -f <multus-daemonset-thick.yml of the release>', if: 'for thick Multus, with the image in the file pinned to that release'}
  - {disrupts: 'kubectl apply -f <multus-daemonset.yml of the release>', if: 'or for thin Multus, likewise'}
  seen: 'flag provided but not defined: -cni-version'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1129
- says: Error exit code 1
  in: [kube-multus]
  releases: multus =4.3.0
  weak: true
  means: the daemon of Multus 4.3.0 ends at its start without a word on some clusters where 4.2 runs
  cure: 'Set the image of the Multus DaemonSet back to v4.2.4-thick, in the container and in its init container. Before you try 4.3 again, check that daemon-config.json is valid and mounted: the daemon reads it before it can log.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n kube-system set image daemonset/kube-multus-ds kube-multus=ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.4-thick install-multus-binary=ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.4-thick', if: 'to go back (restarts every Multus pod)'}
  seen: Error exit code 1
  source: https://github.com/gavinmcfall/home-ops/pull/2424
- says: '/usr/src/multus-cni/bin/generate-kubeconfig'
  means: the manifest of Multus 3.9 calls a program that the image behind the moving tag thick or latest no longer has
  cure: 'Apply the manifest of the current release, and pin its image to a release (for example v4.2.3-thick) instead of thick, stable, latest or snapshot.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <manifest of the multus release>', if: 'without a chart, with the image in the file pinned to that release'}
  seen: 'exec: "/usr/src/multus-cni/bin/generate-kubeconfig": stat /usr/src/multus-cni/bin/generate-kubeconfig: no such file or directory: unknown'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/918
- says: "cannot stat '/usr/src/multus-cni/bin/passthru'"
  means: the manifest is newer than the image on this node, which has no program passthru
  cure: 'Pin the image of DaemonSet kube-multus-ds to the release of the manifest, or set imagePullPolicy to Always for a moving tag; the init container then works.'
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.image'
  - 'DaemonSet/kube-multus-ds spec.template.spec.initContainers.*.command'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: "cp: cannot stat '/usr/src/multus-cni/bin/passthru': No such file or directory"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1422
- says: 'startMultusDaemon failed to load the'
  in: [kube-multus, multus]
  means: the file daemon-config.json from ConfigMap multus-daemon-config is missing or no valid JSON
  cure: 'Correct daemon-config.json in ConfigMap multus-daemon-config (compare it with the manifest of the release), then restart the Multus pods.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  seen: "startMultusDaemon failed to load the multus configuration: failed to unmarshall the daemon configuration: invalid character '}'"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- says: "the CNI version is a mandatory parameter when the '-multus-config-file=auto' option is used"
  means: cniVersion is missing in daemon-config.json of Multus
  cure: 'Add "cniVersion": "0.3.1" to daemon-config.json in ConfigMap multus-daemon-config and restart the Multus pods.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  seen: "the CNI version is a mandatory parameter when the '-multus-config-file=auto' option is used"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- says: 'failed to prepare the cni-socket for communicating with the shim'
  means: Multus cannot make the folder of its socket on this node
  cure: Let the Multus container run privileged and mount the host path /run at the parent of socketDir (by default /host/run). On hosts with SELinux look for a denial.
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.securityContext'
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'failed to prepare the cni-socket for communicating with the shim: failed to create pod info socket directory /host/run/multus: permission denied'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- says: 'failed to read the cluster primary CNI config {file}: open'
  means: 'the configuration of the default network, {file}, has vanished from this node'
  cure: 'Restart the pod of the default network on this node so that it writes the file again, then the Multus pod. If the default network was changed, restart all Multus pods: they keep the name they found at their start.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the default network on {node}>', if: 'first'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once that pod runs again'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'if the default network was changed, to restart every Multus pod'}
  seen: 'failed to read the cluster primary CNI config /host/etc/cni/net.d/10-calico.conflist: open /host/etc/cni/net.d/10-calico.conflist: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/manager.go
- says: 'to prevent recursive config load'
  in: [kube-multus, multus]
  means: Multus is told to use its own file 00-multus.conf as the default network
  cure: 'Remove multusMasterCNI from daemon-config.json, or set it to the file of the real default network (10-calico.conflist, 05-cilium.conflist, 01-kube-ovn.conflist), and restart the Multus pods.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  seen: 'cannot specify /host/etc/cni/net.d/00-multus.conf to prevent recursive config load'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/manager.go
- says: 'CNI request failed with status 400'
  weak: true
  means: the network daemon of this node answered that it could not make the network of the pod; the reason stands behind this text
  cure: 'Read the part behind the last ERRORED or networking: it names the plugin and its reason. Cure that; waiting pods are retried by themselves.'
  seen: 'plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): CNI request failed with status 400'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/thick-plugin.md

# Multus and the Kubernetes API
- says: 'error waiting for pod: Unauthorized'
  restart_cures: true
  means: the token in multus.kubeconfig on this node has expired or belongs to a deleted service account
  cure: 'Restart the Multus pod of the node: it writes a new kubeconfig, and waiting pods follow by themselves. To end it for good, use Multus 4 without --skip-config-watch, which renews the file whenever the token changes. If Multus was removed on purpose, delete /etc/cni/net.d/00-multus.conf on every node.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'only if Multus was removed on purpose, and likewise on every node'}
  seen: 'Multus: [rook-ceph/rook-ceph-osd-1-5c/3f0a]: error waiting for pod: Unauthorized'
  source: https://github.com/kubernetes-sigs/kubespray/issues/12002
- says: 'error getting pod: Unauthorized'
  restart_cures: true
  means: the token in multus.kubeconfig on this node has expired; Multus 3 as thin plugin writes it only when its pod starts
  cure: 'Restart the Multus pod of the node: it writes a new kubeconfig, and waiting pods follow by themselves. Upgrade to Multus 4, which renews the file. If Multus was removed on purpose, delete /etc/cni/net.d/00-multus.conf on every node.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'only if Multus was removed on purpose, and likewise on every node'}
  seen: 'Multus: [default/web-0/a476]: error getting pod: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/852
- says: 'User "system:serviceaccount:{sa_ns}:multus" cannot {...} in API group'
  means: the ClusterRoleBinding multus does not give the service account in namespace {sa_ns} its rights, often because two installations fight over it
  cure: 'Apply the manifest or chart of the installed Multus once more and set subjects[0].namespace of ClusterRoleBinding multus to {sa_ns}. If a second installation (RKE2, operator, chart) sets it back, remove one of the two.'
  run:
  - {changes: 'kubectl apply -f <manifest of the installed multus>', if: 'if rights are missing'}
  - {changes: 'kubectl patch clusterrolebinding multus --type json -p ''[{"op":"replace","path":"/subjects/0/namespace","value":"{sa_ns}"}]''', if: 'if the Multus in {sa_ns} is the one to keep'}
  seen: 'error waiting for pod: pods "web-0" is forbidden: User "system:serviceaccount:kube-system:multus" cannot get resource "pods" in API group "" in the namespace "default"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1256
- says: 'failed to get context for the kubeconfig {file}: stat'
  means: 'the file {file} does not exist on the node: Multus wrote it to another folder than its configuration names'
  cure: 'Set --multus-kubeconfig-file-host (thin) to the place where the file lies on the host. On k3s that is /var/lib/rancher/k3s/agent/etc/cni/net.d/multus.d/multus.kubeconfig, matching the host path of volume cni. Then restart the Multus pods.'
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.args'
  - 'DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'Multus: error getting k8s client: GetK8sClient: failed to get context for the kubeconfig /etc/cni/net.d/multus.d/multus.kubeconfig: stat /etc/cni/net.d/multus.d/multus.kubeconfig: no such file or directory'
  source: https://github.com/bitnami/charts/issues/30606
- says: 'no configuration has been provided, try setting KUBERNETES_MASTER'
  in: [kube-multus, multus]
  restart_cures: true
  means: the file multus.kubeconfig on this node is empty or cut off, as after a hard reboot
  cure: Delete the Multus pod of this node; it writes the file again, and waiting pods follow by themselves.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  seen: 'GetK8sClient: failed to get context for the kubeconfig /etc/cni/net.d/multus.d/multus.kubeconfig: invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/663
- says: 'serviceaccount/ca.crt not found'
  means: no service account token is mounted into the Multus pod, so it cannot write its kubeconfig
  cure: 'Set automountServiceAccountToken to true in the pod template of the Multus DaemonSet (or in the values of its chart); the pods restart by themselves.'
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}''', if: 'if no chart owns the DaemonSet (restarts every Multus pod)'}
  seen: 'failed to create multus kubeconfig: file /var/run/secrets/kubernetes.io/serviceaccount/ca.crt not found: stat /var/run/secrets/kubernetes.io/serviceaccount/ca.crt: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: 'expected pod UID "{old}" but got "{new}" from Kube API'
  means: the pod was replaced by one of the same name while its network was being made; the kubelet still works on the old one
  cure: 'Wait two minutes: the kubelet drops the old sandbox by itself. If the message stays, delete the pod once more and restart the Multus pod of the node.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if the message stays after two minutes'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'and with it'}
  seen: 'Multus: [rook-ceph/rook-ceph-mon-a-0/1111]: expected pod UID "1111" but got "2222" from Kube API'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/multus/multus.go
- says: 'Unable to rotate token: failed to read token file'
  in: [kube-multus, multus]
  means: Multus looked for its token while it was working in the file system of the host; it keeps the old one and tries again
  cure: 'Ignore single lines. If pods on this node fail with Unauthorized, delete its Multus pod.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if pods on this node fail with Unauthorized'}
  seen: 'token_source.go:180] Unable to rotate token: failed to read token file "/var/run/secrets/kubernetes.io/serviceaccount/token": open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1414
- says: 'error waiting for pod: Get "https://{api}/api/v1/namespaces'
  means: 'Multus on this node cannot reach the Kubernetes API at {api}'
  cure: Restart the Multus pod, which writes its kubeconfig again, if {api} is an old address. Otherwise repair kube-proxy (or its replacement), firewall or proxy variables of this node. Waiting pods follow by themselves.
  look: ['Service/default/kubernetes spec.clusterIP', 'Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if {api} is an old address'}
  seen: 'error waiting for pod: Get "https://10.96.0.1:443/api/v1/namespaces/default/pods/web-0?timeout=1m0s": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/multus/multus.go
- says: 'x509: certificate signed by unknown authority'
  in: [Multus, multus, kube-multus]
  restart_cures: true
  means: the certificate authority of the cluster was renewed, and the kubeconfig of Multus on this node still holds the old one
  cure: Restart the Multus pods one node after the other; each writes its kubeconfig again, and waiting pods follow by themselves.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'for the other nodes, one after the other'}
  seen: 'Multus: [drone/web-0]: error getting pod: Get https://10.53.0.1:443/api/v1/namespaces/drone/pods/web-0?timeout=1m0s: x509: certificate signed by unknown authority'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/743
- says: 'error setting the networks status'
  means: Multus made the network but could not write the annotation network-status to the pod
  cure: Give ClusterRole multus the right to update pods and pods/status, by applying the manifest of the release again. If it has it, an admission webhook refuses the change. The kubelet then tries again.
  run:
  - {changes: 'kubectl apply -f <manifest of the installed multus>', if: 'if ClusterRole multus lacks the right'}
  seen: 'Multus: [rook-ceph/rook-ceph-osd-0-5c/11]: error setting the networks status: SetNetworkStatus: failed to update the pod'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/multus/multus.go
- says: 'no matches for kind "NetworkAttachmentDefinition"'
  means: the CRD of NetworkAttachmentDefinition is not installed, so Multus was not installed or was removed
  cure: Install Multus with its whole manifest or chart; it brings the CRD network-attachment-definitions.k8s.cni.cncf.io. Then create the networks again.
  seen: 'unable to recognize "nad.yaml": no matches for kind "NetworkAttachmentDefinition" in version "k8s.cni.cncf.io/v1"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml

# Network attachment definitions and the annotation of the pod
- says: 'cannot find a network-attachment-definition ({nad}) in namespace ({nad_ns})'
  means: 'NetworkAttachmentDefinition {nad} does not exist in namespace {nad_ns}'
  cure: 'Create it there, or name the right namespace: in the CephCluster under spec.network.selectors (public and cluster) as namespace/name, in a plain pod in annotation k8s.v1.cni.cncf.io/networks. Pods that wait are retried by themselves.'
  look: ['CephCluster spec.network.selectors']
  run:
  - {changes: 'kubectl -n {nad_ns} apply -f <file>', if: 'from its manifest or a backup'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if a selector of the cluster is wrong'}
  seen: 'cannot find a network-attachment-definition (public-net) in namespace (rook-ceph): network-attachment-definitions.k8s.cni.cncf.io "public-net" not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'namespace isolation enabled, annotation violates permission, pod is in namespace {pod_ns}'
  means: namespace isolation is on in Multus, and pods of {pod_ns} may not use a network of another namespace
  cure: 'Create the NetworkAttachmentDefinition in {pod_ns} and name it there, or add the namespace of the network to the global namespaces of Multus (--global-namespaces, or globalNamespaces in daemon-config.json) and restart its pods.'
  run:
  - {changes: 'kubectl -n {pod_ns} apply -f <file>', if: 'to create the network beside the pod'}
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'or, to add its namespace to globalNamespaces of thick Multus'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'after that change, to restart every Multus pod'}
  seen: 'GetNetworkDelegates: namespace isolation enabled, annotation violates permission, pod is in namespace rook-ceph but refers to target namespace default'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'parsePodNetworkObjectName: Failed to parse: one or more items did not match comma-delimited format'
  means: the annotation k8s.v1.cni.cncf.io/networks holds a name with capitals, blanks or other signs that Multus refuses
  cure: 'Write the value as namespace/name@interface in lower case, several of them separated by a comma. In Rook the value comes from spec.network.selectors of the CephCluster; correct it there.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'parsePodNetworkObjectName: Failed to parse: one or more items did not match comma-delimited format (must consist of lower case alphanumeric characters). Must start and end with an alphanumeric character), mismatch @ ''Public_Net'''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'Failed to parse interface name: must be less than 15 chars'
  means: the interface name behind the @ in annotation k8s.v1.cni.cncf.io/networks is too long or holds a forbidden sign
  cure: 'Shorten the interface name to at most 14 letters and digits in the annotation of the pod template.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'parsePodNetworkObjectName: Failed to parse interface name: must be less than 15 chars and not contain ''/'' or spaces. interface name ''storage-network0'''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'GetCNIConfig: err in GetCNIConfigFromFile: No networks found in'
  means: the NetworkAttachmentDefinition has an empty spec.config, and no file of that name lies on the node either
  cure: 'Write the whole CNI configuration as JSON into spec.config of the NetworkAttachmentDefinition, or put a file with this name into /etc/cni/multus/net.d on every node.'
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'GetNetworkDelegates: failed getting the delegate: GetCNIConfig: err in GetCNIConfigFromFile: No networks found in /etc/cni/multus/net.d'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1072
- says: 'LoadDelegateNetConf: error unmarshalling delegate config'
  means: spec.config of the NetworkAttachmentDefinition is not valid JSON
  cure: 'Take the text of spec.config, check it with a JSON tool (missing comma, comma before a closing bracket, single quotes) and apply the NetworkAttachmentDefinition again. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'LoadDelegateNetConf: error unmarshalling delegate config: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/types/conf.go
- says: 'LoadDelegateNetConfList: delegate must have the'
  means: spec.config of the NetworkAttachmentDefinition names no plugin
  cure: 'Add the field type (macvlan, ipvlan, bridge, kube-ovn) to spec.config, or, in a list, to every entry of plugins.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'LoadDelegateNetConfList: delegate must have the ''type'' or ''plugin'' field'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/types/conf.go
- says: 'validateIfName: interface name {iface} already exists'
  means: interface {iface} is still in the network of the pod, left from an attempt that broke off
  cure: 'Delete the pod so that it gets a new sandbox. If it happens again and again, give each network of the pod its own interface name in the annotation.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'validateIfName: interface name net1 already exists'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/multus/multus.go
- says: 'getNetDelegate: cannot find network:'
  means: a network that the configuration of Multus names exists neither as NetworkAttachmentDefinition nor as file on the node
  cure: 'Create it in the namespace of Multus (kube-system), or correct clusterNetwork and defaultNetworks in the configuration of Multus and restart its pods.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system apply -f <file>', if: 'to create the network'}
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'or, to correct clusterNetwork and defaultNetworks of thick Multus'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'after that change, to restart every Multus pod'}
  seen: 'getNetDelegate: cannot find network: storage-net '
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'failed to parse pod Network Attachment Selection Annotation JSON format'
  means: the annotation k8s.v1.cni.cncf.io/networks begins like JSON but is not valid
  cure: 'Correct the annotation in the pod template: a list such as [{"name":"public-net","namespace":"rook-ceph"}], or the short form namespace/name. In Rook it comes from spec.network.selectors of the CephCluster.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'parsePodNetworkAnnotation: failed to parse pod Network Attachment Selection Annotation JSON format: invalid character'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'LoadNetConf: at least one delegate'
  restart_cures: true
  means: the configuration of Multus on this node names no default network
  cure: Restart the Multus pod of this node after the pod of the default network is Running; it writes 00-multus.conf again. If you wrote the file yourself, add delegates or clusterNetwork.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once the pod of the default network runs on this node'}
  seen: 'error loading netconf: LoadNetConf: at least one delegate/clusterNetwork must be specified'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/types/conf.go
- says: 'missing network name'
  means: spec.config of the NetworkAttachmentDefinition has no field name, which newer plugins need
  cure: 'Add "name" (for example the name of the NetworkAttachmentDefinition) to the JSON in spec.config. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="macvlan" failed (add): missing network name'
  source: https://github.com/containernetworking/cni/blob/main/pkg/skel/skel.go
- says: 'incompatible CNI versions'
  means: cniVersion in the network configuration is newer than the installed plugin understands
  cure: 'Install newer reference plugins on every node (1.0 and later know CNI 1.0.0), or lower cniVersion in the NetworkAttachmentDefinition to 0.3.1.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to lower cniVersion instead of upgrading'}
  seen: 'incompatible CNI versions; config is "1.0.0", plugin supports ["0.1.0" "0.2.0" "0.3.0" "0.3.1" "0.4.0"]'
  source: https://github.com/containernetworking/cni/blob/main/pkg/version/reconcile.go
- says: 'unsupported CNI result version'
  means: the plugin answers in a CNI version that Multus or the container runtime does not know yet
  cure: 'Lower cniVersion in the configuration of that network to 1.0.0 or 0.3.1, or upgrade Multus and the container runtime.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to lower cniVersion instead of upgrading'}
  seen: 'unsupported CNI result version "1.1.0"'
  source: https://github.com/containernetworking/cni/blob/main/pkg/types/internal/create.go
- says: 'multus does not support ECMP for default-route'
  means: the annotation of the pod gives two default gateways of one address family for an interface
  cure: 'Leave one gateway per address family in default-route of annotation k8s.v1.cni.cncf.io/networks. Ceph pods need no default route through the storage network.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'multus does not support ECMP for default-route'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/types/conf.go

# Plugins that Multus calls
- says: 'failed to find plugin "{plugin}" in path'
  means: the CNI plugin {plugin} is not installed in the plugin folder of this node
  cure: 'Install the reference plugins (containernetworking/plugins) in /opt/cni/bin of every node, best by a DaemonSet so that new nodes have them; whereabouts, sriov, ovs and the default network bring theirs by their own DaemonSets. On k3s and Talos make sure that Multus mounts the folder which the runtime really uses.'
  run:
  - {changes: 'curl -fsSL https://github.com/containernetworking/plugins/releases/download/<release>/cni-plugins-linux-<arch>-<release>.tgz | tar -xz -C /opt/cni/bin ./{plugin}', on: '{node}', if: 'for a reference plugin, in the release of the other nodes'}
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}', if: 'if it is whereabouts, which its pod copies when it starts'}
  seen: 'error adding container to network "public-net": failed to find plugin "macvlan" in path [/opt/cni/bin /opt/cni/bin]'
  source: https://github.com/containernetworking/cni/blob/main/pkg/invoke/find.go
- says: 'failed to lookup master "{master}": Link not found'
  means: 'the node has no network interface {master}, which the NetworkAttachmentDefinition names as master'
  cure: 'Give the storage interface the same name {master} on every node (netplan, udev or a bond), or set master in spec.config of the NetworkAttachmentDefinition to the name the nodes have. Keep the pods off nodes without that interface.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link property add dev <interface> altname {master}', on: '{node}', if: 'if the node has the card under another name, until its next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if no node has that name, to correct master in spec.config'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'plugin type="ipvlan" failed (add): failed to lookup master "eth1": Link not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/424
- says: 'plugin type="macvlan"{...}failed (add): Link not found'
  means: the node has no network interface with the name that master in the NetworkAttachmentDefinition gives
  cure: Correct master in spec.config of the NetworkAttachmentDefinition to an interface of this node, or give the storage interface the same name on every node; waiting pods are retried by themselves.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if no node has that name, to correct master in spec.config'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'error adding container to network "public-net": plugin type="macvlan" name="public-net" failed (add): Link not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/581
- says: 'failed to create macvlan: device or resource busy'
  means: the master interface is already used in another way, as port of a bridge or bond, or as master of ipvlan interfaces
  cure: 'Name the bridge or bond itself as master in the NetworkAttachmentDefinition instead of its member, and never use macvlan and ipvlan on the same master. The change holds for pods that are made afterwards.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to name the bridge or bond as master in spec.config'}
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'plugin type="macvlan" failed (add): failed to create macvlan: device or resource busy'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/macvlan/macvlan.go
- says: 'invalid MTU {mtu}, must be [0, master MTU({most})]'
  means: 'the NetworkAttachmentDefinition asks for MTU {mtu}, but the master interface of this node has only {most}'
  cure: 'Set the MTU of the master interface to {mtu} on this node and on the switch, as on the others, or lower mtu in spec.config to {most}. All nodes of the storage network need the same value.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link set dev <master interface> mtu {mtu}', on: '{node}', if: 'if the switch and the other nodes carry {mtu}, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to lower mtu to {most} for all nodes'}
  seen: 'plugin type="macvlan" failed (add): invalid MTU 9000, must be [0, master MTU(1500)]'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/macvlan/macvlan.go
- says: 'no default route interface found'
  means: the NetworkAttachmentDefinition names no master interface, and the node has no default route to choose one by
  cure: 'Write the name of the storage interface as master into spec.config of the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="macvlan" failed (add): no default route interface found'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/macvlan/macvlan.go
- says: 'error dialing DHCP daemon'
  means: the NetworkAttachmentDefinition takes addresses by DHCP, but the DHCP daemon of the CNI plugins does not run on this node
  cure: 'Run the daemon (/opt/cni/bin/dhcp daemon) on every node, as a DaemonSet or a systemd service, and remove a stale /run/cni/dhcp.sock. For Ceph change ipam to whereabouts: its addresses do not depend on leases.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'rm -f /run/cni/dhcp.sock', on: '{node}', if: 'if a socket is left and no DHCP daemon runs, before you start one'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to change ipam to whereabouts'}
  seen: 'error dialing DHCP daemon: dial unix /run/cni/dhcp.sock: connect: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/dhcp/main.go
- says: 'failed to create ipvlan: device or resource busy'
  means: the master interface is already in use as port of a bridge or bond, or as master of macvlan interfaces
  cure: 'Name the bridge or bond itself as master in the NetworkAttachmentDefinition, and use either macvlan or ipvlan on one master, never both. The change holds for pods that are made afterwards.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to name the bridge or bond as master in spec.config'}
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'plugin type="ipvlan" failed (add): failed to create ipvlan: device or resource busy'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/ipvlan/ipvlan.go
- says: 'unknown macvlan mode'
  means: mode in the NetworkAttachmentDefinition is none that macvlan knows
  cure: 'Set mode in spec.config to bridge; private, vepa and passthru keep Ceph pods of one node from talking to each other.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="macvlan" failed (add): unknown macvlan mode: "l2"'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/macvlan/macvlan.go
- says: 'unknown ipvlan mode'
  means: mode in the NetworkAttachmentDefinition is none that ipvlan knows
  cure: 'Set mode in spec.config to l2 (the usual one), l3 or l3s.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="ipvlan" failed (add): unknown ipvlan mode: "bridge"'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/ipvlan/ipvlan.go
- says: '"{bridge}" already has an IP address different from'
  means: 'bridge {bridge} of this node still has the address of an older pod range'
  cure: 'Empty the node (with Ceph in noout), delete bridge {bridge} with ip link delete, and let the pods come back: the plugin recreates it. A reboot does the same. It happens when a node is joined again or two networks share one bridge name.'
  look: ['Node spec.podCIDRs']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'if the node has OSDs'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'to empty the node'}
  - {disrupts: 'ip link delete {bridge}', on: '{node}', if: 'once it is empty'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'once its OSDs are up again'}
  seen: 'plugin type="bridge" failed (add): failed to set bridge addr: "cni0" already has an IP address different from 10.244.2.1/24'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go
- says: '"{bridge}" already exists but is not a bridge'
  means: 'the node has an interface {bridge} of another kind, so the bridge plugin cannot use it'
  cure: 'Set bridge in spec.config of the NetworkAttachmentDefinition to the name of a real Linux bridge. For an Open vSwitch bridge use the plugin ovs.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'failed to create bridge "br0": "br0" already exists but is not a bridge'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go
- says: 'failed to add IP addr {...}: permission denied'
  means: IPv6 is switched off in the kernel of this node (disable_ipv6=1), but the network gives the pod an IPv6 address
  cure: 'Set net.ipv6.conf.all.disable_ipv6 and net.ipv6.conf.default.disable_ipv6 to 0 on the node and remove ipv6.disable=1 from its kernel command line, or take the IPv6 range out of the network. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to take the IPv6 range out'}
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'failed to add IP addr {1 {{fd00:20::5 ffffffffffffffff0000000000000000}} fd00:20::1} to "net1": permission denied'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ipam/ipam_linux.go
- says: "failed to add route '{...}: file exists"
  means: the route in the NetworkAttachmentDefinition already exists in the pod, mostly a second default route
  cure: 'Remove the route 0.0.0.0/0 from routes in the ipam part of the storage network; keep only the route to the range of the hosts. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: "failed to add route '{0.0.0.0 00000000} via 192.168.20.1 dev net1 metric 0 (Scope: 0, Table: 0)': file exists"
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ipam/ipam_linux.go
- says: "failed to add route '{...}: network is unreachable"
  means: the gateway of a route in the NetworkAttachmentDefinition does not lie in the range that the pod gets
  cure: 'Set gw of that route, or gateway in ipam, to an address inside range, or leave gw out for a directly connected network.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: "failed to add route '{10.0.0.0 ffffff00} via 192.168.30.1 dev net1 metric 0 (Scope: 0, Table: 0)': network is unreachable"
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ipam/ipam_linux.go
- says: 'in DADFAILED state'
  means: another machine in this network already uses the IPv6 address that the pod was given
  cure: 'Exclude the addresses of other machines from the range (exclude in whereabouts), and never use one host-local range on several nodes. Delete the pod so that it gets another address.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once the address is excluded'}
  seen: 'link net1 has address fd00:20::5 in DADFAILED state'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/addr_linux.go
- says: 'failed to find host device'
  means: the network card that the NetworkAttachmentDefinition moves into the pod is not on this node, or another pod has it
  cure: 'Correct device, hwaddr or pciBusID in spec.config of the NetworkAttachmentDefinition to a card of this node. One card serves one pod only: for several Ceph daemons per node use macvlan or SR-IOV.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'plugin type="host-device" failed (add): failed to find host device: failed to find "ens2f1": Link not found'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/host-device/host-device.go
- says: 'VF pci addr is required'
  means: the pod got no virtual function, since the NetworkAttachmentDefinition and the SR-IOV device plugin do not belong together
  cure: 'Set annotation k8s.v1.cni.cncf.io/resourceName of the NetworkAttachmentDefinition to a resource that the node offers, and request that resource in the pod.'
  look:
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} metadata.annotations.k8s\.v1\.cni\.cncf\.io/resourceName'
  - 'Node status.allocatable'
  run:
  - {changes: 'kubectl -n {nad_ns} annotate network-attachment-definitions {nad} k8s.v1.cni.cncf.io/resourceName=<resource> --overwrite', if: 'with a resource that the node offers'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): VF pci addr is required'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/config/config.go
- says: 'Sysctl {sysctl} is not allowed. Only the following sysctls are allowed'
  means: 'the plugin tuning may not set {sysctl} on this node'
  cure: 'Remove {sysctl} from the tuning part of the NetworkAttachmentDefinition, or add it to /etc/cni/tuning/allowlist.conf on every node.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'Sysctl net.core.somaxconn is not allowed. Only the following sysctls are allowed: [^net.ipv4.conf.IFNAME.arp_filter$]'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/meta/tuning/tuning.go
- says: 'no more tries'
  in: [dhcp, FailedCreatePodSandBox, rook]
  means: no DHCP server answered in the storage network
  cure: Set ipam of the NetworkAttachmentDefinition to whereabouts, whose addresses do not depend on leases. To keep DHCP, correct VLAN and cabling of the master interface, and let the switch pass more than one MAC (port security, VMware promiscuous mode).
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to change ipam to whereabouts'}
  seen: 'error calling DHCP.Allocate: no more tries'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/dhcp/lease.go
- says: 'neither iptables nor ip6tables is usable'
  means: the plugin portmap finds no working iptables on this node
  cure: 'Install iptables on the node or load the modules ip_tables and nf_tables; nodes after an upgrade of the system often changed to nftables only. Waiting pods are retried by themselves.'
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'modprobe -a ip_tables nf_tables', on: '{node}', if: 'if iptables is installed'}
  - {reads: 'iptables --version', on: '{node}'}
  seen: 'plugin type="portmap" failed (add): neither iptables nor ip6tables is usable'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/meta/portmap/portmap_iptables.go
- says: 'error adding container to network "{network}"'
  weak: true
  means: 'the plugin of network {network} failed; its reason stands behind this text'
  cure: 'Read what follows the last colon and look at the NetworkAttachmentDefinition {network}: type, master, ipam. Waiting pods are retried by themselves after the cure.'
  seen: 'error adding container to network "public-net"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/multus/multus.go
- says: 'failed to find plugin "flannel" in path'
  means: the plugin flannel is not in the plugin folder of this node; the reference plugins no longer contain it since release 1.0
  cure: 'Restart the kube-flannel pod of this node: its init container install-cni-plugin copies the file. On k3s the plugins are links into /var/lib/rancher/k3s/data, which thick Multus does not see: mount that folder into its pods too, or use thin Multus.'
  look: ['Pods kube-flannel app=flannel']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'on k3s with thick Multus, to mount /var/lib/rancher/k3s/data'}
  seen: 'plugin type="flannel" failed (add): failed to find plugin "flannel" in path [/opt/cni/bin]'
  source: https://github.com/ryan4yin/k8s-gitops/issues/10
- says: 'bridge port in error state'
  means: the interface of the pod on the bridge did not come up within three seconds
  cure: 'Wait: the kubelet tries again, and the pod comes up after some tries. If every pod of this node takes minutes, look at the load of the node.'
  seen: 'plugin type="flannel" failed (add): failed to delegate add: bridge port in error state: lower-layer-down'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go

# Addresses from host-local
- says: 'no IP addresses available in range set'
  means: all addresses of the host-local range are marked as taken on this node, often by files that an unclean reboot left behind
  cure: 'On the node compare the files in /var/lib/cni/networks/<network> with the addresses of running pods, and delete only the files whose pod is gone. If all are in use, widen the range (Flannel and bridge: the pod CIDR of the node). For networks shared by nodes use whereabouts.'
  look: ['Node spec.podCIDRs']
  run:
  - {changes: 'rm /var/lib/cni/networks/<network>/<address>', on: '{node}', if: 'for each address that no pod of the node has'}
  - {reads: 'ls /var/lib/cni/networks/*', on: '{node}'}
  seen: 'failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/allocator.go
- says: '{ip} has been allocated to {id}, duplicate allocation is not allowed'
  means: 'host-local still holds address {ip} for this sandbox, because an earlier attempt to make it broke off without cleaning up'
  cure: 'Delete the pod so that it gets a new sandbox. If the message stays, delete the file /var/lib/cni/networks/<network>/{ip} on the node after making sure that no running pod has this address.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {changes: 'rm /var/lib/cni/networks/<network>/{ip}', on: '{node}', if: 'if the message stays and no running pod has the address'}
  seen: 'failed to allocate for range 0: 10.244.1.7 has been allocated to 5f2c, duplicate allocation is not allowed'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/allocator.go
- says: 'requested IP address {ip} is not available in range set'
  means: 'another pod on this node already has the fixed address {ip}'
  cure: 'Choose another address in annotation k8s.v1.cni.cncf.io/networks. If no running pod has it, delete the file /var/lib/cni/networks/<network>/{ip} on the node.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'rm /var/lib/cni/networks/<network>/{ip}', on: '{node}', if: 'if no pod of the node has it'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'otherwise, to choose another address'}
  seen: 'failed to allocate for range 0: requested IP address 192.168.20.9 is not available in range set 192.168.20.1-192.168.20.20'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/allocator.go
- says: 'Network has host bits set'
  means: subnet in the ipam part of the network is the address of a host, not of a network
  cure: 'Write the first address of the block into subnet, for example 192.168.20.0/24 instead of 192.168.20.5/24.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'invalid range set 0: Network has host bits set. For a subnet mask of length 24 the network address is 192.168.20.0'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/range.go
- says: 'no IP ranges specified'
  means: the ipam part of the NetworkAttachmentDefinition has neither ranges nor subnet
  cure: 'Add subnet (or ranges) to ipam in spec.config. For a storage network of several nodes use whereabouts instead of host-local, else two pods get the same address.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="host-local" failed (add): no IP ranges specified'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/config.go

# Addresses from whereabouts
- says: 'Could not allocate IP in range'
  means: the whereabouts range is full, or full of addresses of pods that no longer exist
  cure: Delete allocations of pods that no longer exist from spec.allocations of the IPPool, with their OverlappingRangeIPReservations, or widen the range in the NetworkAttachmentDefinition. Each OSD needs one address per network. The reconciler frees leaks only once a day by default (ConfigMap whereabouts-config).
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to widen range or range_end in spec.config'}
  - {changes: 'kubectl -n <namespace> patch ippools.whereabouts.cni.cncf.io <pool> --type json -p ''[{"op":"remove","path":"/spec/allocations/<key>"}]''', if: 'for an allocation whose pod is gone'}
  - {changes: 'kubectl -n <namespace> delete overlappingrangeipreservations.whereabouts.cni.cncf.io <address>', if: 'and its reservation'}
  seen: 'error at storage engine: Could not allocate IP in range: ip: 192.168.20.10 / - 192.168.20.20 / range: 192.168.20.0/24 / excludeRanges: []'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/allocate/allocate.go
- says: '/24 / excludeRanges: [{net}/24'
  means: exclude of this network holds {net}/24, which is the whole range, so no address is left
  cure: Write single addresses in exclude of the NetworkAttachmentDefinition with /32 instead of /24. Waiting pods are tried again by themselves.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'Could not allocate IP in range: ip: 192.168.140.10 / - 192.168.140.200 / range: 192.168.140.0/24 / excludeRanges: [192.168.140.1/24 192.168.140.2/24]'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/allocate/allocate.go
- says: 'time limit exceeded while waiting to become leader'
  means: 'whereabouts does not get the one lock of the cluster: too many pods ask for an address at once, or the API server no longer takes its token'
  cure: 'Wait some minutes: the kubelet tries again, and the pods come up one after another. If it goes on, restart the DaemonSet whereabouts: it writes its kubeconfig on the nodes again, with a new token (0.9 and later renew it by themselves). For large clusters set node_slice_size in the NetworkAttachmentDefinition (whereabouts 0.9 or later), so that each node has its own lock.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset whereabouts', if: 'if it goes on after some minutes, to restart every whereabouts pod'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'in a large cluster, to set node_slice_size'}
  seen: 'error at storage engine: time limit exceeded while waiting to become leader'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/storage/kubernetes/ipam.go
- says: 'you have not configured the storage engine'
  means: whereabouts finds no kubeconfig, because its DaemonSet did not write the files on this node
  cure: 'Bring the whereabouts pod of this node to Running; it writes whereabouts.conf and whereabouts.kubeconfig. On k3s name the real place with configuration_path in ipam of the NetworkAttachmentDefinition.'
  look: ['Pods kube-system app=whereabouts', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if whereabouts.conf lies elsewhere, as on k3s, to set configuration_path'}
  seen: "you have not configured the storage engine (looks like you're using an invalid `kubernetes.kubeconfig` parameter in your config)"
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'error adding container to network "{network}": {...}config file not found'
  means: 'whereabouts finds its whereabouts.conf in none of the folders where it looks, so network {network} has no addresses; so it is on k3s and RKE2, which keep the CNI files elsewhere'
  cure: 'Set configuration_path in ipam of NetworkAttachmentDefinition {network} to the real whereabouts.conf (k3s: /var/lib/rancher/k3s/agent/etc/cni/net.d/whereabouts.d/whereabouts.conf). If that file is missing, bring the whereabouts pod of the node to Running, which writes it.'
  look: ['Pods kube-system app=whereabouts', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if whereabouts.conf lies elsewhere, as on k3s, to set configuration_path'}
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): [apps/media/1:lan]: error adding container to network "lan": config file not found'
  source: https://github.com/k3s-io/k3s/issues/10545
- says: 'error opening flat configuration file @ {path} with'
  means: 'whereabouts may not read its file {path} on this node'
  cure: Delete the whereabouts pod of this node, so that it writes {path} again; waiting pods are retried by themselves. If it stays so, look at owner, mode and SELinux label of the file.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}'}
  - {reads: 'ls -lZ {path}', on: '{node}'}
  seen: 'error opening flat configuration file @ /etc/cni/net.d/whereabouts.d/whereabouts.conf with: open /etc/cni/net.d/whereabouts.d/whereabouts.conf: permission denied'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'LoadIPAMConfig Flatfile ({path}) - JSON Parsing Error'
  means: 'the file {path} of whereabouts on this node is empty or broken, as after a sudden power loss'
  cure: Delete the whereabouts pod of this node, so that it writes {path} again; waiting pods are retried by themselves.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}'}
  seen: 'LoadIPAMConfig Flatfile (/etc/cni/net.d/whereabouts.d/whereabouts.conf) - JSON Parsing Error: unexpected end of JSON input / bytes: '
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'invalid CIDR in exclude list {entry}:'
  means: 'exclude in the NetworkAttachmentDefinition holds {entry}, which is no address block'
  cure: 'Write {entry} in exclude of the NetworkAttachmentDefinition as a block: a single address ends in /32. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'invalid CIDR in exclude list 192.168.20.300/32: invalid CIDR address: 192.168.20.300/32'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'couldn''t parse gateway IP: {gateway}'
  means: 'gateway in the ipam part of the NetworkAttachmentDefinition is {gateway}, which is no address'
  cure: Correct gateway in ipam to a plain address without a mask, or remove it; a storage network needs none.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'couldn''t parse gateway IP: 192.168.20.1/24'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'whereabouts.d/whereabouts.kubeconfig: no such file or directory'
  means: the whereabouts pod has not written its kubeconfig on this node, or to another folder than the plugin reads
  cure: 'Bring the whereabouts pod of this node to Running. On k3s set the host path of volume cni-net-dir in DaemonSet whereabouts to the real CNI folder and configuration_path in ipam to the whereabouts.conf in it.'
  look: ['Pods kube-system app=whereabouts', 'DaemonSet/whereabouts spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts', if: 'on k3s, to correct the host path of cni-net-dir'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'and there, to set configuration_path'}
  seen: 'failed to create Kubernetes IPAM manager: open /etc/cni/net.d/whereabouts.d/whereabouts.kubeconfig: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/storage/kubernetes/ipam.go
- says: "invalid CIDR (do you have the 'range' parameter set for Whereabouts?)"
  means: the ipam part of the NetworkAttachmentDefinition has no valid range
  cure: 'Set ipam.range in spec.config to an address block such as 192.168.20.0/24, or 192.168.20.10-192.168.20.99/24 for a part of it.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: "invalid CIDR (do you have the 'range' parameter set for Whereabouts?) '': invalid CIDR address: "
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'User "system:serviceaccount:{sa_ns}:whereabouts" cannot'
  means: ClusterRole whereabouts-cni lacks a right that this release of whereabouts needs, or is not bound to namespace {sa_ns}
  cure: 'Apply the manifest or chart of the installed release again, not only its image: it brings ClusterRole whereabouts-cni (ippools, overlappingrangeipreservations, nodeslicepools, leases).'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <manifest of the installed whereabouts>', if: 'without a chart'}
  seen: 'leases.coordination.k8s.io "whereabouts" is forbidden: User "system:serviceaccount:kube-system:whereabouts" cannot get resource "leases"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- says: 'the server could not find the requested resource (get ippools.whereabouts.cni.cncf.io'
  means: the CRDs of whereabouts (IPPool and others) are not installed
  cure: Apply the three CRDs of whereabouts (ippools, overlappingrangeipreservations, nodeslicepools) from doc/crds of the installed release. Waiting pods are retried by themselves.
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_ippools.yaml', if: 'with the release of whereabouts that runs'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'likewise'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml', if: 'likewise, if that release has node slices'}
  seen: 'error at storage engine: k8s get error: the server could not find the requested resource (get ippools.whereabouts.cni.cncf.io 192.168.20.0-24)'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/storage/kubernetes/ipam.go
- says: 'k8s get OverlappingRangeIPReservation error'
  means: whereabouts cannot read its address reservations from the Kubernetes API
  cure: 'Check the reason at the end of the line: forbidden means that ClusterRole whereabouts-cni is too old, "not find the requested resource" that the CRD is missing, a timeout that the API server is slow.'
  seen: 'error at storage engine: k8s get OverlappingRangeIPReservation error: context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/storage/kubernetes/ipam.go
- says: 'no allocated node slice for node'
  means: the network gives every node a slice of addresses (node_slice_size), and whereabouts finds none under the name of this host
  cure: 'See whether the NodeSlicePool lists this node. If it does, the host calls itself by another name than its Node: upgrade whereabouts to 0.9.4 or later, or write the name of the Node into /etc/cni/net.d/whereabouts.d/nodename on the host. If not, run the node slice controller (node-slice-controller.yaml), and give the range a free slice for each node. Pods follow by themselves.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'echo {node} > /etc/cni/net.d/whereabouts.d/nodename', on: '{node}', if: 'if the NodeSlicePool lists this node'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/node-slice-controller.yaml', if: 'if there is no node slice controller'}
  seen: 'error at storage engine: no allocated node slice for node'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/storage/kubernetes/ipam.go
- says: 'failed to update the reservation list: the server rejected our request due to an error in our request'
  means: the IPPool and the reservations of whereabouts no longer match, after several pods asked for addresses at once
  cure: 'Compare OverlappingRangeIPReservations with spec.allocations of the IPPool. Delete only reservations whose podref names a pod that no longer exists; the reconciler then goes on.'
  run:
  - {changes: 'kubectl -n <namespace> delete overlappingrangeipreservations.whereabouts.cni.cncf.io <address>', if: 'only for a reservation whose podref names a pod that is gone'}
  seen: 'failed to update the reservation list: the server rejected our request due to an error in our request'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/issues/712
- says: 'error determining cron expression'
  means: the schedule in ConfigMap whereabouts-config is missing or not valid, so lost addresses are never freed
  cure: 'Set cron-expression in ConfigMap whereabouts-config to a valid schedule, such as "*/10 * * * *" for every ten minutes. The change is read by itself.'
  look: ['ConfigMap/whereabouts-config data.cron-expression']
  run:
  - {changes: 'kubectl -n kube-system patch configmap whereabouts-config --type merge -p ''{"data":{"cron-expression":"*/10 * * * *"}}'''}
  seen: 'error determining cron expression from "/cron-schedule/config": could not get flatipam config'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/reconciler/config.go
- says: 'net mask is too short, subnet {subnet} has no usable IP addresses'
  means: 'the range {subnet} in the NetworkAttachmentDefinition is too small to hold a pod'
  cure: 'Write a larger block into range. Each mon, mgr, MDS and RGW needs one address, each OSD one per network, and Rook one more while it tests the network.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'net mask is too short, subnet 192.168.20.4/32 has no usable IP addresses, it is too small'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/iphelpers/iphelpers.go
- says: 'found IPAM conf mismatch for network-attachment-definitions with same network name'
  means: two NetworkAttachmentDefinitions with the same network_name have different ranges
  cure: 'Give them the same range, exclude and node_slice_size, or different names in network_name.'
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'for one of the two definitions'}
  seen: 'found IPAM conf mismatch for network-attachment-definitions with same network name'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/node-controller/controller.go
- says: 'error at storage engine'
  weak: true
  means: whereabouts could not get an address for the pod; the reason stands behind this text
  cure: 'Read what follows: a full range, a missing right or a slow API server. Look at the IPPool and at the whereabouts pod of the node.'
  look: ['Pods kube-system app=whereabouts']
  seen: 'error at storage engine: context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/cmd/whereabouts.go

# Rook's own test of the storage networks
- says: 'failed to complete ceph "{network}" network canary job'
  means: 'the pod with which Rook tests the {network} network did not come up: its interface could not be made, or no node would take it'
  cure: 'Cure what keeps the pod of Job rook-ceph-network-{network}-canary from getting a node or its interface. If the network cannot be tested, write its ranges into spec.network.addressRanges.{network} of the CephCluster; Rook then skips the test.'
  look: ['Pods {ns} app=rook-ceph-network-canary', 'CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the network cannot be tested, to write spec.network.addressRanges.{network}'}
  seen: 'failed to discover network CIDRs for multus: failed to complete ceph "public" network canary job'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/controller/network.go
- says: 'failed to find ceph "{network}" network status in canary status annotation'
  means: 'the test pod of Rook started without its {network} interface, since Multus was not in charge on that node when the pod was made'
  cure: 'Check that 00-multus.conf is the first file in /etc/cni/net.d of the node (with Cilium set cni.exclusive to false) and that the Multus pod there is Running; then restart the Rook operator.'
  look: ['Pods kube-system app=multus', 'ConfigMap/cilium-config data.cni-exclusive']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'once Multus runs and its file is the first on the node'}
  - {reads: 'ls /etc/cni/net.d', on: '{node}'}
  seen: 'failed to find ceph "public" network status in canary status annotation'
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/controller/network.go
- says: 'unable to find any IPv4 address in networks ''{networks}'' interfaces'
  if: ['CephCluster spec.network.provider = multus']
  means: 'the Ceph pod has no address in {networks}, the range that Ceph is told to use: the pod lacks its Multus interface or the range is wrong'
  cure: Delete the pod, so that Multus makes its interface, if its annotation network-status lacks it. If the range changed, correct spec.network.addressRanges of the CephCluster.
  look:
  - 'Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/network-status'
  - 'CephCluster spec.network.addressRanges'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod {pod}', if: 'if network-status lacks the interface'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the range changed, to correct spec.network.addressRanges'}
  seen: "unable to find any IPv4 address in networks '192.168.20.0/24' interfaces ''"
  source: https://github.com/rook/rook/issues/12670
- says: 'empty subnet from network attachment definition'
  releases: 'rook <1.12.4'
  means: this release of Rook finds no range in the NetworkAttachmentDefinition, since it does not look into a list of plugins
  cure: 'Upgrade Rook to 1.12.4 or later, which finds the range by a test pod. Until then write a single plugin with its ipam into spec.config instead of a list under plugins.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'failed to generate network settings: empty subnet from network attachment definition "default/public-net"'
  source: https://github.com/rook/rook/issues/12445

# The container runtime finds no network
- says: 'cni plugin not initialized'
  means: no file of a network plugin lies in /etc/cni/net.d of this node, so the node stays NotReady
  cure: 'Bring the pod of the default network (calico-node, cilium, kube-flannel, kube-ovn-cni) on this node to Running; it writes the file, and the node gets Ready by itself. If no such pod exists there, look at tolerations and nodeSelector of its DaemonSet.'
  run:
  - {disrupts: 'kubectl delete pod -A -l ''k8s-app in (calico-node,cilium,canal)'' --field-selector spec.nodeName={node}', if: 'if the pod of Calico or Cilium runs, so that it writes the file again'}
  - {disrupts: 'kubectl delete pod -A -l ''app in (flannel,kube-ovn-cni)'' --field-selector spec.nodeName={node}', if: 'the same for Flannel or Kube-OVN'}
  seen: 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/status.go
- says: 'No CNI configuration file in {dir}. Has your network provider started?'
  means: 'no file of a network plugin lies in {dir} of this node, so the node stays NotReady'
  cure: 'Bring the pod of the default network on this node to Running; it writes the file. If the pod runs, it writes to another folder than {dir}: compare its host path with network_dir of CRI-O.'
  run:
  - {disrupts: 'kubectl delete pod -A -l ''k8s-app in (calico-node,cilium,canal)'' --field-selector spec.nodeName={node}', if: 'if the pod of Calico or Cilium runs, so that it writes the file again'}
  - {disrupts: 'kubectl delete pod -A -l ''app in (flannel,kube-ovn-cni)'' --field-selector spec.nodeName={node}', if: 'the same for Flannel or Kube-OVN'}
  seen: 'NetworkPluginNotReady message:Network plugin returns error: No CNI configuration file in /etc/cni/net.d/. Has your network provider started?'
  source: https://github.com/openshift/multus-cni/issues/22
- says: 'netplugin failed but error parsing its diagnostic message'
  means: the network plugin on this node crashed or printed something that is no answer; its file may be damaged or for another processor
  cure: 'Let the pod that installs the plugin write it again (restart the pod of the default network or of Multus on this node). If only one node is hit, compare the size of the file in /opt/cni/bin with that of a healthy node.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if the plugin is Multus'}
  - {disrupts: 'kubectl -n <namespace> delete pod <its pod on {node}>', if: 'if it is that of the default network'}
  - {reads: 'ls -l /opt/cni/bin', on: '{node}'}
  seen: 'netplugin failed but error parsing its diagnostic message "": unexpected end of JSON input'
  source: https://github.com/containernetworking/cni/blob/main/pkg/invoke/raw_exec.go
- says: 'failed to destroy network for sandbox'
  weak: true
  means: the network plugin could not clean up after a pod that is being removed, so the pod hangs in Terminating
  cure: 'Cure the network daemon that the rest of the line names; the kubelet then tries again and the pod goes by itself.'
  seen: 'failed to destroy network for sandbox "5f2c"'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/sandbox_stop.go

# Calico and Canal
- says: 'error getting ClusterInformation: connection is unauthorized'
  means: the token that Calico uses on this node has expired, or another network plugin left its files there
  cure: 'Restart the calico-node pod of this node; it writes a new token, and waiting pods follow by themselves. If that does not help, look whether ServiceAccount calico-cni-plugin has a deletionTimestamp: remove its finalizer tigera.io/cni-protector, and the operator makes it anew. If Calico was replaced by another network, delete 10-calico.conflist and calico-kubeconfig in /etc/cni/net.d of every node.'
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'}
  - {changes: 'kubectl -n calico-system edit serviceaccount calico-cni-plugin', if: 'if that does not help and the service account has a deletionTimestamp, to remove the finalizer tigera.io/cni-protector'}
  - {changes: 'rm /etc/cni/net.d/10-calico.conflist /etc/cni/net.d/calico-kubeconfig', on: '{node}', if: 'only if Calico was replaced by another network, and likewise on every node'}
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized'
  source: https://github.com/projectcalico/calico/issues/5712
- says: 'error getting ClusterInformation: Get "{url}"'
  means: the Calico plugin on this node cannot reach the Kubernetes API
  cure: 'Look at the reason at the end: for x509 restart the calico-node pods, which write the new certificate; for timeout or "no route to host" check kube-proxy and the firewall of this node. Waiting pods follow by themselves.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'for x509, node by node'}
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/plugin/plugin.go
- says: 'check that the calico/node container is running and has mounted /var/lib/calico/'
  means: calico-node has not started on this node yet, or does not run there at all
  cure: 'Bring the calico-node pod of this node to Running and cure what it complains about. Waiting pods follow by themselves. If Calico was removed, delete 10-calico.conflist in /etc/cni/net.d of the node.'
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  run:
  - {changes: 'rm /etc/cni/net.d/10-calico.conflist', on: '{node}', if: 'only if Calico was removed'}
  seen: 'plugin type="calico" failed (add): stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/plugin/plugin.go
- says: 'Calico is currently not ready to process requests'
  means: an upgrade or migration of Calico locked its data and has not unlocked it
  cure: 'Finish the upgrade. If none runs any more, set datastoreReady in ClusterInformation default to true (calicoctl datastore migrate unlock). Waiting pods follow by themselves.'
  run:
  - {changes: 'calicoctl datastore migrate unlock', if: 'only if no upgrade or migration runs any more'}
  seen: 'plugin type="calico" failed (add): Calico is currently not ready to process requests'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/plugin/plugin.go
- says: 'No more free affine blocks and strict affinity enabled'
  means: the address blocks that Calico gave to this node are full, and it may not borrow from other nodes
  cure: 'Add an IPPool or widen the existing one, or set strictAffinity in IPAMConfig default to false. Free lost addresses with calicoctl ipam check and calicoctl ipam release.'
  run:
  - {changes: 'calicoctl apply -f <file with the new pool>', if: 'to add a pool'}
  - {changes: 'kubectl patch ipamconfigs.crd.projectcalico.org default --type merge -p ''{"spec":{"strictAffinity":false}}''', if: 'or, to let nodes borrow addresses (not with Windows nodes)'}
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked'}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'failed to request IPv4 addresses: Assigned 0 out of 1 requested IPv4 addresses; No more free affine blocks and strict affinity enabled'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'no configured Calico pools for node'
  means: no enabled IPPool of Calico covers this node
  cure: 'Create an IPPool whose nodeSelector matches the node (all() for every node), or set disabled to false in the existing one. Waiting pods follow by themselves.'
  run:
  - {changes: 'kubectl edit ippools.crd.projectcalico.org <pool>', if: 'to correct nodeSelector or disabled of a pool'}
  - {changes: 'calicoctl apply -f <file with the new pool>', if: 'or, to add a pool'}
  seen: 'failed to request IPv4 addresses: no configured Calico pools for node worker-3 '
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'host must be a URL or a host:port pair: "https://['
  lasts: true
  means: 'the kubeconfig that Multus wrote on the node has an IPv4 address in brackets, which programs built with a newer Go refuse'
  cure: 'Upgrade Multus to 4.2.3 or later, which writes the address without brackets. Until then go back to the image that ran before, and restart the DaemonSet so that all its parts come from one release.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  seen: 'Multus: GetK8sClient: failed to get context for the kubeconfig: host must be a URL or a host:port pair: "https://[10.43.0.1]:443"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: 'error parsing configuration{...}unexpected end of JSON input'
  lasts: true
  means: 'a file in /etc/cni/net.d of the node was cut off while it was written, mostly by a crash or a full disk'
  cure: 'Free space on the disk of the node if it is full. Move the file that the message names out of /etc/cni/net.d, then delete the pod of the network plugin on that node, which writes it anew. Many plugins leave an existing file as it is, so a restart alone does not help.'
  run:
  - {changes: 'mv /etc/cni/net.d/<file> /var/tmp/', on: '{node}', if: 'with the file that the message names'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the network plugin on {node}>', if: 'then'}
  - {reads: 'ls -l /etc/cni/net.d; df -h /etc', on: '{node}'}
  seen: 'failed to load CNI config list file /etc/cni/net.d/01-kube-ovn.conflist: error parsing configuration list: unexpected end of JSON input: invalid cni config'
  source: https://github.com/kubeovn/kube-ovn/pull/7035
- says: 'already exists for an interface other than'
  means: 'a dead pod left its interface with the same address on the node, so Calico cannot give the address to the new pod'
  cure: 'Find the interface that the end of the message names. If no running pod on {node} has that address, delete the interface with "ip link delete"; the pod then starts by itself. If a running pod has it, the address was given twice: delete the newer pod and run "calicoctl ipam check".'
  run:
  - {disrupts: 'ip link delete <interface>', on: '{node}', if: 'if no running pod of the node has that address'}
  - {reads: 'calicoctl ipam check', if: 'if one has it, after the newer pod is deleted'}
  - {reads: 'ip route | grep cali', on: '{node}'}
  seen: 'plugin type="calico" failed (add): error adding host side routes for interface: cali0a1b2c3d, error: route (Ifindex: 51, Dst: 10.244.3.17/32, Scope: link) already exists for an interface other than ''cali0a1b2c3d'': route (Ifindex: 12, Dst: 10.244.3.17/32, Scope: link, Iface: cali9f8e7d6c)'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/dataplane/linux/dataplane_linux.go
- says: 'resource does not exist: ClusterInformation(default)'
  lasts: true
  means: 'Calico finds none of its data, since its definitions were applied anew or the CNI plugin looks in another datastore than calico-node'
  cure: 'See that calico-node runs: it writes the object at its start, so restart one of its pods. If it stays, compare the datastore and the kubeconfig in /etc/cni/net.d/10-calico.conflist with those of calico-node.'
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'}
  - {reads: 'grep -E ''datastore_type|kubeconfig'' /etc/cni/net.d/10-calico.conflist', on: '{node}'}
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: resource does not exist: ClusterInformation(default) with error: clusterinformations.crd.projectcalico.org "default" not found'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/errors/errors.go
- says: 'fork/exec {plugin}: permission denied'
  lasts: true
  means: 'the node may not run the network plugin {plugin}: the file is not executable, its file system is mounted noexec, or SELinux forbids it'
  cure: 'Look at the file and its mount on {node}. Delete the pod of the network plugin that installs it, which copies it anew; if the file system is mounted noexec, mount it without that option. On Talos take 1.14.0 or later, since its betas had this fault.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the network plugin on {node}>', if: 'to have the file copied anew'}
  - {changes: 'mount -o remount,exec <mount point>', on: '{node}', if: 'if the file system is mounted noexec, until the next boot'}
  - {reads: 'ls -lZ /opt/cni/bin; findmnt -T /opt/cni/bin', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "0a1b": fork/exec /opt/cni/bin/multus-shim: permission denied'
  source: https://github.com/siderolabs/talos/issues/13944
- says: 'cannot identify node name from MULTUS_NODE_NAME'
  lasts: true
  means: 'the DaemonSet of Multus lacks the variable MULTUS_NODE_NAME, since only its image was upgraded'
  cure: 'Apply the whole manifest (or chart) of the Multus release that the image has, not only the new image.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <manifest of the multus release>', if: 'without a chart, with the image in the file pinned to that release'}
  seen: 'F1223 10:00:00.000000 7 main.go:95] cannot identify node name from MULTUS_NODE_NAME env variables'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/kubeconfig_generator/main.go
- says: 'cni-bin-dir is not found'
  lasts: true
  means: 'the folder for network plugins that the DaemonSet of Multus mounts is not there on this node'
  cure: 'Point the volume cnibin of the DaemonSet to the folder that the container runtime of this node uses: /opt/cni/bin mostly, /var/lib/rancher/k3s/data/cni on k3s, /var/snap/microk8s/current/opt/cni/bin on MicroK8s.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  - {reads: 'grep -rn "bin_dir" /etc/containerd /var/lib/rancher/*/agent/etc/containerd 2>/dev/null', on: '{node}'}
  seen: 'Failed to verify options: cni-bin-dir is not found: stat /host/opt/cni/bin: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: 'Daemon not reachable over socketfile'
  means: 'the Multus daemon of this node does not answer, so no pod there gets a network'
  cure: 'Look at the Multus pod on {node}: if it was killed for memory, raise its limit; if it waits for the main network plugin, repair that one first. Then delete the pod.'
  look: ['Pods kube-system app=multus']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi', if: 'if it was killed for memory (restarts every Multus pod)'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'otherwise, once the main network plugin runs'}
  seen: 'CmdStatus (shim): CheckAPIReadyNow: Daemon not reachable over socketfile: dial unix /run/multus/multus.sock: connect: connection refused'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/api/api.go
- says: 'Network {network} too small to allocate from'
  lasts: true
  means: 'the subnet {network} of the NetworkAttachmentDefinition has no room for pods'
  cure: 'Give ipam a subnet of /29 or larger for IPv4, one that the other ends of the network also use, then delete the waiting pods.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it is corrected'}
  seen: 'plugin type="macvlan" name="public-net" failed (add): invalid range set 0: Network 192.168.20.8/31 too small to allocate from'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/range.go
- says: 'RangeStart {address} not in network {network}'
  lasts: true
  means: 'rangeStart of the NetworkAttachmentDefinition lies outside its subnet {network}'
  cure: 'Correct rangeStart or subnet under ipam, so that one contains the other, then delete the waiting pods.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it is corrected'}
  seen: 'invalid range set 0: RangeStart 192.168.21.10 not in network 192.168.20.0/24'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/range.go
- says: 'env var for WHEREABOUTS_NAMESPACE not set'
  lasts: true
  means: 'the node slice controller of Whereabouts lacks the variable WHEREABOUTS_NAMESPACE, so pods on networks with node_slice_size get no address'
  cure: 'Apply the whole manifest or chart of the Whereabouts release that runs, which sets the variable.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <node-slice-controller.yaml of the release that runs>', if: 'without a chart'}
  seen: 'env var for WHEREABOUTS_NAMESPACE not set'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/cmd/nodeslicecontroller/node_slice_controller.go
- says: 'does not support more than 1 address per family'
  lasts: true
  means: 'the NetworkAttachmentDefinition asks for two addresses of one kind, which its old cniVersion does not know'
  cure: 'Set cniVersion of the NetworkAttachmentDefinition to 0.3.1 or later, then delete the waiting pods.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it is corrected'}
  seen: 'plugin type="macvlan" failed (add): CNI version 0.2.0 does not support more than 1 address per family'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/config.go
- says: 'fork/exec {plugin}: text file busy'
  weak: true
  means: 'the network plugin {plugin} was just being replaced on the node when a pod wanted it'
  cure: 'The kubelet tries again by itself. If it lasts, the pod that installs the plugin starts again and again: repair that one first.'
  seen: 'failed to setup network for sandbox "0a1b": fork/exec /opt/cni/bin/calico: text file busy'
  source: https://github.com/kubeovn/kube-ovn/pull/7035
- says: 'fork/exec {plugin}: no such file or directory'
  lasts: true
  means: '{plugin} is missing on the node, or it is there but needs a C library that this system does not have'
  cure: 'If the file is missing, delete the pod of the network plugin on {node}, which installs it. If it is there, it was built for another system: take the image or the static build of the plugin that fits the node.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the network plugin on {node}>', if: 'if the file is missing'}
  - {reads: 'ls -l /opt/cni/bin; file /opt/cni/bin/*', on: '{node}'}
  seen: 'failed to setup network for sandbox "0a1b": fork/exec /opt/cni/bin/multus-shim: no such file or directory'
  source: https://github.com/containernetworking/cni/blob/main/pkg/invoke/raw_exec.go
- says: 'reCreateVxlan'
  in: [flannel, kube-flannel, k3s]
  means: 'Flannel 0.27.4 to 0.28.4 crashes on nodes without IPv6 when their network interface is taken away and made again'
  cure: 'Upgrade Flannel to 0.28.5 or later; with k3s and RKE2 take their newest patch release. Until then keep the interface in place, for instance by not restarting the network service of the node.'
  seen: 'panic: runtime error: index out of range [0] with length 0 github.com/flannel-io/flannel/pkg/backend/vxlan.(*network).reCreateVxlan(0xc000512000)'
  source: https://github.com/flannel-io/flannel/issues/2433
- says: 'network type not found in {file}'
  lasts: true
  means: '{file} in /etc/cni/net.d holds a list of plugins, but its name ends in .conf, which stands for a single plugin'
  cure: 'Rename the file so that it ends in .conflist, or delete it if another file there configures the same network. The container runtime reads the folder again by itself.'
  run:
  - {changes: 'mv -n {file} {file}list', on: '{node}', if: 'unless another file there configures the same network'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'failed to load cni during init, please check CRI plugin status before setting up network for pods: cni config load failed: network type not found in /etc/cni/net.d/10-custom.conf: invalid cni config'
  source: https://github.com/containerd/go-cni/blob/main/opts.go
- says: 'cannot allocate new block due to per host block limit'
  means: this node has as many Calico address blocks as maxBlocksPerHost allows (20 where it is not set), and all are full
  cure: 'Raise maxBlocksPerHost in IPAMConfig default; without it (or with 0) the limit is 20 blocks. Free leaked addresses with "calicoctl ipam check" first. With a blockSize of /30 to /32 twenty blocks are few addresses: use /26 in a new IPPool.'
  run:
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked'}
  - {changes: 'kubectl edit ipamconfigs.crd.projectcalico.org default', if: 'if the blocks are really full, to raise maxBlocksPerHost'}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'failed to request IPv4 addresses: cannot allocate new block due to per host block limit'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'BGP not established with'
  in: [calico-node, calico, canal, Unhealthy]
  means: 'calico-node cannot exchange routes with other nodes: port 179 is closed, or Calico took the address of a wrong interface'
  cure: Open TCP port 179 between the nodes. If the annotation projectcalico.org/IPv4Address of a node is a wrong address, set nodeAddressAutodetectionV4 in Installation default (or IP_AUTODETECTION_METHOD of calico-node) to the right interface.
  look: ['Node metadata.annotations.projectcalico\.org/IPv4Address']
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'if the address is wrong, with the Tigera operator'}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP_AUTODETECTION_METHOD=interface=<interface>', if: 'if it is wrong, without the operator (restarts every calico-node pod)'}
  - {reads: 'nc -zv -w 3 <address of another node> 179', on: '{node}', if: 'to try the port'}
  seen: 'calico/node is not ready: BIRD is not ready: BGP not established with 192.168.10.172 '
  source: https://github.com/projectcalico/calico/issues/6546
- says: 'unable to connect to BIRDv4 socket'
  means: the route daemon of Calico on this node has not started, mostly since calico-node waits for something else
  cure: 'Read the first error in the log of the calico-node pod of this node, not the probe: it often has no valid node address or cannot reach the API. If the cluster uses VXLAN or eBPF without BGP, remove -bird-ready from the probe.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset calico-node', if: 'only with VXLAN or eBPF without BGP, and without the Tigera operator, to remove -bird-ready'}
  seen: 'calico/node is not ready: BIRD is not ready: Error querying BIRD: unable to connect to BIRDv4 socket: dial unix /var/run/calico/bird.ctl: connect: connection refused'
  source: https://github.com/projectcalico/calico/issues/8929
- says: "Couldn't autodetect an IPv4 address"
  means: Calico finds no interface that matches its rule for the address of the node
  cure: 'Set nodeAddressAutodetectionV4 in Installation default (operator) or IP_AUTODETECTION_METHOD of DaemonSet calico-node to a rule that fits all nodes, such as kubernetes: NodeInternalIP or interface=eth.*.'
  look: ['Node status.addresses']
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'with the Tigera operator, to set nodeAddressAutodetectionV4'}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip', if: 'without it (restarts every calico-node pod)'}
  seen: "Couldn't autodetect an IPv4 address. If auto-detecting, choose a different autodetection method."
  source: https://github.com/projectcalico/calico/blob/master/node/pkg/lifecycle/startup/startup.go
- says: "Calico node '{other}' is already using the IPv4 address {address}."
  means: 'two nodes claim {address}: Calico detected a shared address (a virtual IP or bridge), or node {other} was renamed'
  cure: 'Delete the Calico node object of a node that no longer exists. Else make the detection of addresses skip the shared interface (skip-interface, or kubernetes: NodeInternalIP) and restart calico-node.'
  look: ['Node/{other} status.addresses']
  run:
  - {disrupts: 'calicoctl delete node {other}', if: 'only if the machine {other} no longer exists'}
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'otherwise, with the Tigera operator, to set nodeAddressAutodetectionV4'}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip', if: 'or without it (restarts every calico-node pod)'}
  seen: "Calico node 'worker-1' is already using the IPv4 address 10.0.0.5."
  source: https://github.com/projectcalico/calico/blob/master/node/pkg/lifecycle/startup/startup.go
- says: 'Kernel and userspace incompatible: settype'
  means: the program ipset in the image of the network (Calico, Kube-OVN, kube-router) is older than the kernel of this node
  cure: 'Upgrade Kube-OVN (1.12.5 or later) or Calico (3.27.4 or later). If it stays, reboot this node, which clears the sets that a newer program made.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'ipset v7.11: Kernel and userspace incompatible: settype hash:ip with revision 6 not supported by userspace.'
  source: https://github.com/projectcalico/calico/issues/8372
- says: 'felix is not ready'
  means: Felix, the part of calico-node that sets routes and rules, has not finished its start on this node
  cure: 'Ignore it in the first minute. If it stays, read the first error in the log of this calico-node pod: forbidden or "not find the requested resource" means that only the image was upgraded, so apply the whole manifest; timeout means kube-proxy or port 5473 of Typha.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'if only the image was upgraded, without the Tigera operator'}
  seen: 'Readiness probe failed: calico/node is not ready: felix is not ready: readiness probe reporting 503'
  source: https://github.com/projectcalico/calico/issues/4605
- says: 'Felix is not live'
  means: Felix, the part of calico-node that sets routes and rules, hangs or cannot start, so the kubelet restarts the pod
  cure: 'Read the first error in the previous log of this calico-node pod. After an upgrade apply the whole manifest, since ClusterRole calico-node needs new rights. If nothing is reported, raise the CPU request of calico-node.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'if only the image was upgraded, without the Tigera operator'}
  seen: 'Liveness probe failed: calico/node is not ready: Felix is not live: liveness probe reporting 503'
  source: https://github.com/projectcalico/calico/issues/4605
- says: 'Hit error connecting to datastore - retry'
  means: calico-node cannot reach the Kubernetes API through its service address, mostly since kube-proxy does not work on this node
  cure: 'Bring kube-proxy (or its replacement) on this node to Running and cure what it complains about; Calico needs it. If it is well, check that the firewall lets the node reach the API server on port 6443. calico-node goes on by itself.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {reads: 'nc -zv -w 3 <address of the api server> 6443', on: '{node}', if: 'to try the port'}
  seen: 'startup/startup.go 458: Hit error connecting to datastore - retry error=Get "https://10.96.0.1:443/api/v1/nodes/foo": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/issues/3092
- says: 'Failed to connect to Typha'
  means: calico-node on this node does not reach Typha, through which it gets its data
  cure: 'Open TCP port 5473 between all nodes. If the port is open and all nodes are hit, restart Deployment calico-typha. Single lines are harmless as long as another Typha answers.'
  look: ['Pods calico-system k8s-app=calico-typha', 'Pods kube-system k8s-app=calico-typha']
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart deployment calico-typha', if: 'if the port is open and all nodes are hit'}
  - {reads: 'nc -zv -w 3 <address of a node with typha> 5473', on: '{node}', if: 'to try the port'}
  seen: 'confd/sync_client.go 192: Failed to connect to typha endpoint 10.0.0.166:5473.  Will try another if available... error=dial tcp 10.0.0.166:5473: i/o timeout'
  source: https://github.com/projectcalico/calico/issues/8404
- says: 'Typha discovery enabled but discovery failed'
  means: calico-node cannot ask the Kubernetes API where Typha runs, or Typha is not installed
  cure: 'Read the end of the line: a timeout means that kube-proxy does not work on this node; not found means that Service calico-typha is missing, so apply the whole manifest again.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'kubectl apply -f <calico manifest that was installed>', if: 'if Service calico-typha is missing, without the Tigera operator'}
  seen: 'status-reporter/startsyncerclient.go 49: Typha discovery enabled but discovery failed. error=Get "https://172.20.0.1:443/api/v1/namespaces/calico-system/endpoints/calico-typha": dial tcp 172.20.0.1:443: connect: connection timed out'
  source: https://github.com/projectcalico/calico/issues/10538
- says: 'IPPool {pool} is not within the platform''s configured pod network'
  means: 'the range {pool} in Installation default lies outside the pod range of the cluster, so the Tigera operator installs and changes nothing'
  cure: 'Set spec.calicoNetwork.ipPools[0].cidr of Installation default to the pod range of the cluster (podSubnet in ConfigMap kubeadm-config) or a part of it; the operator then goes on by itself. Where pods already use {pool}, plan it: they all get new addresses.'
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'only if no pod uses {pool} yet, or the change of all their addresses is planned'}
  seen: 'Could not resolve CalicoNetwork IPPool and kubeadm configuration: IPPool 192.168.0.0/16 is not within the platform''s configured pod network CIDR(s) [10.244.0.0/16]'
  source: https://github.com/tigera/operator/issues/1512
- says: 'no podCidr for node'
  means: 'this node has no pod range, which Calico and Canal need when host-local gives the addresses'
  cure: 'Start kube-controller-manager with --allocate-node-cidrs=true and the right --cluster-cidr. If its range is used up, choose a larger one or a smaller share per node. Waiting pods follow by themselves.'
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'plugin type="calico" failed (add): no podCidr for node worker-3'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/k8s/k8s.go

# Cilium
- says: 'unable to connect to Cilium'
  means: the Cilium agent of this node is not running, or does not answer for 30 seconds
  cure: 'Bring the cilium pod of this node to Ready and cure what it complains about; waiting pods follow by themselves. After a reboot wait until it has started.'
  look: ['Pods kube-system k8s-app=cilium']
  seen: 'plugin type="cilium-cni" failed (add): unable to connect to Cilium agent: failed to create cilium agent client after 30.000000 seconds timeout: Get "http://localhost/v1/config": dial unix /var/run/cilium/cilium.sock: connect: no such file or directory'
  source: https://github.com/cilium/cilium/issues/40345
- says: 'postIpamFailure {...}range is full'
  means: the addresses that Cilium has for pods of this node are used up
  cure: 'Compare the number of pods on the node with its range (podCIDRs in CiliumNode). Widen ipam.operator.clusterPoolIPv4PodCIDRList or its mask size for new nodes, or move pods away. If few pods run, restart the cilium pod of the node: it frees lost addresses.'
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if few pods run on the node'}
  seen: 'unable to allocate IP via local cilium agent: [POST /ipam][502] postIpamFailure range is full'
  source: https://github.com/cilium/cilium/issues/18331
- says: 'IP ipv4:{ip} is already in use'
  means: 'Cilium on this node still has an endpoint with address {ip}, which another plugin or another network now gives out again'
  cure: 'Restart the cilium pod of this node so that it drops endpoints of vanished pods, then delete the waiting pod. With Cilium chained behind Kube-OVN or Calico the address must be unique in the whole cluster, also over several VPCs.'
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Cilium is Ready again'}
  seen: 'Creation of endpoint failed due to invalid data: IP ipv4:10.17.239.232 is already in use'
  source: https://github.com/cilium/cilium/issues/37459
- says: 'Cilium API client timeout exceeded'
  means: the Cilium agent of this node is too busy to make the network of the pod in time
  cure: 'Look at CPU limit and restarts of the cilium pod of this node; raise its resources, or restart it if it hangs. Waiting pods follow by themselves.'
  look: ['Pods kube-system k8s-app=cilium', 'DaemonSet/cilium spec.template.spec.containers.*.resources']
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if the agent hangs'}
  seen: 'Unable to create endpoint: Cilium API client timeout exceeded'
  source: https://github.com/cilium/cilium/issues/16038
- says: '.cilium_bak'
  means: Cilium renames the files of all other network plugins, so Multus is switched off and new pods get no storage interface
  cure: 'Set cni.exclusive to false in the values of the Cilium chart (ConfigMap cilium-config, cni-exclusive), restart Cilium, then the Multus pods. Delete the Ceph pods that came up without their second interface, one after the other.'
  look: ['ConfigMap/cilium-config data.cni-exclusive']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set cni.exclusive=false', if: 'with Helm'}
  - {changes: 'kubectl -n kube-system patch configmap cilium-config --type merge -p ''{"data":{"cni-exclusive":"false"}}''', if: 'without Helm'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset cilium', if: 'then, to restart every Cilium pod'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'once Cilium is Ready, to restart every Multus pod'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then for each Ceph pod without its second interface, one at a time'}
  seen: '-rw-------. 1 root root 506 Oct 17 15:41 00-multus.conf.cilium_bak'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/972
- says: 'putEndpointIdTooManyRequests'
  means: the Cilium agent of this node is flooded with new pods, or hangs, as 1.17 can
  cure: 'After a reboot wait some minutes: the kubelet tries again. If pods still wait after ten minutes, delete the cilium pod of this node; they then start. Upgrade Cilium 1.17 to 1.18 or later, which no longer hangs.'
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if pods still wait after ten minutes'}
  seen: 'plugin type="cilium-cni" failed (add): unable to create endpoint: [PUT /endpoint/{id}][429] putEndpointIdTooManyRequests'
  source: https://github.com/deckhouse/deckhouse/issues/21647
- says: 'unable to determine direct routing device'
  means: the Cilium agent cannot tell which interface of this node leads to the other nodes, since there are several or a bridge
  cure: 'Name the interface in the values of the Cilium chart: devices, and nodePort.directRoutingDevice. All nodes need a matching name; a pattern such as eth+ is allowed in devices. Then restart DaemonSet cilium.'
  look: ['ConfigMap/cilium-config data.devices', 'ConfigMap/cilium-config data.direct-routing-device']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set devices=<interface> --set nodePort.directRoutingDevice=<interface>', if: 'with the interface between the nodes'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset cilium', if: 'then, to restart every Cilium pod'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'level=fatal msg="unable to run agent: failed to start: daemon creation failed: unable to determine direct routing device. Use --direct-routing-device to specify it" subsys=daemon'
  source: https://github.com/cozystack/cozystack/issues/1985
- says: 'Still waiting for Cilium Operator to register the following CRDs'
  means: cilium-operator has not installed the CRDs that this release of Cilium needs, so the agents do not start
  cure: 'Bring Deployment cilium-operator to Running with the same release as the agents. If it runs, read the first error in its log: it must reach the API server and be allowed to change CRDs. The agents then go on by themselves.'
  look: ['Pods kube-system name=cilium-operator', 'Deployment/cilium-operator spec.template.spec.containers.*.image']
  seen: 'level=info msg="Still waiting for Cilium Operator to register the following CRDs: [crd:ciliumnodes.cilium.io]" subsys=k8s'
  source: https://github.com/rancher/rke2/issues/4053

# Flannel
- says: 'open /run/flannel/subnet.env: no such file or directory'
  means: 'Flannel does not run on this node, so its plugin does not know the range of the node; or Flannel was removed, and its old configuration file is still there'
  cure: 'Bring the kube-flannel pod of this node to Running; it writes the file, and waiting pods follow by themselves. If Flannel was removed, delete 10-flannel.conflist in /etc/cni/net.d. With thick Multus mount the host path /run/flannel into its pod.'
  look: ['Pods kube-flannel app=flannel']
  run:
  - {changes: 'rm /etc/cni/net.d/10-flannel.conflist', on: '{node}', if: 'only if Flannel was removed'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if Flannel runs, with thick Multus, to mount /run/flannel'}
  seen: 'plugin type="flannel" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'
  source: https://github.com/flannel-io/flannel/issues/2232
- says: 'node "{node_name}" pod cidr not assigned'
  means: 'node {node_name} has no pod range, since kube-controller-manager does not hand them out or has none left'
  cure: 'Start kube-controller-manager with --allocate-node-cidrs=true and --cluster-cidr equal to Network of Flannel (kubeadm: networking.podSubnet). If the range is used up, choose a larger one or a smaller share per node. Flannel then starts by itself.'
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'Error registering network: failed to acquire lease: node "worker-2" pod cidr not assigned'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/subnet/kube/kube.go
- says: 'specified in the flannel net config doesn''t contain'
  means: the field Network in the configuration of Flannel is not the pod range of the cluster
  cure: 'Set Network in net-conf.json of ConfigMap kube-flannel-cfg to the cluster CIDR of kube-controller-manager, then restart the kube-flannel pods.'
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json', 'Node spec.podCIDRs']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg'}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'then, to restart every Flannel pod'}
  seen: 'subnet "10.244.0.0/16" specified in the flannel net config doesn''t contain "10.42.0.0/24" PodCIDR of the "worker-1" node'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/subnet/kube/kube.go
- says: 'Failed to check br_netfilter'
  means: the kernel module br_netfilter is not loaded on this node
  cure: 'Load it with modprobe br_netfilter and write br_netfilter into /etc/modules-load.d/k8s.conf, so that it is there after a reboot. Flannel then starts by itself.'
  run:
  - {changes: 'modprobe br_netfilter && echo br_netfilter >> /etc/modules-load.d/k8s.conf', on: '{node}'}
  seen: 'Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory'
  source: https://github.com/flannel-io/flannel/blob/master/main.go
- says: 'Failed to find any valid interface to use'
  in: [kube-flannel, flannel]
  means: Flannel finds no interface that matches its arguments --iface or --iface-regex on this node
  cure: 'Correct --iface in the arguments of DaemonSet kube-flannel-ds, or remove it so that Flannel takes the interface of the default route; the node needs a default route then.'
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  - {reads: 'ip -br addr; ip route show default', on: '{node}'}
  seen: 'Failed to find any valid interface to use: failed to get default interface: unable to find default route'
  source: https://github.com/flannel-io/flannel/blob/master/main.go

# OVN-Kubernetes, Antrea, Weave
- says: 'failed to get pod annotation: timed out waiting for annotations'
  means: the control plane of OVN-Kubernetes has not given the pod an address yet
  cure: 'Look at the ovnkube-control-plane (or ovnkube-master) pods and at the log of ovnkube-controller on this node for the name of the pod: no free address in the range of the node, or a database without leader. The kubelet tries again by itself.'
  look: ['Pods openshift-ovn-kubernetes app=ovnkube-control-plane', 'Pods openshift-ovn-kubernetes app=ovnkube-node']
  seen: '[default/web-0 ad79dd3c] failed to get pod annotation: timed out waiting for annotations: context deadline exceeded'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/issues/3859
- says: 'ovn-cni-server.sock: connect'
  means: ovnkube-node does not run on this node
  cure: 'Bring the ovnkube-node pod of this node to Ready and cure what it complains about; waiting pods follow by themselves.'
  look: ['Pods openshift-ovn-kubernetes app=ovnkube-node', 'Pods ovn-kubernetes app=ovnkube-node']
  seen: 'failed to send CNI request: Post "http://dummy/": dial unix /var/run/ovn-kubernetes/cni/ovn-cni-server.sock: connect: connection refused'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/cni/types.go
- says: 'dial unix /var/run/antrea/cni.sock'
  means: antrea-agent does not run on this node, or Antrea was removed and left its configuration
  cure: 'Bring the antrea-agent pod of this node to Ready; waiting pods follow by themselves. If another network is meant to serve the node, delete 10-antrea.conflist in /etc/cni/net.d.'
  look: ['Pods kube-system component=antrea-agent']
  run:
  - {changes: 'rm /etc/cni/net.d/10-antrea.conflist', on: '{node}', if: 'only if another network is meant to serve the node'}
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /var/run/antrea/cni.sock: connect: no such file or directory"'
  source: https://github.com/antrea-io/antrea/issues/832
- says: 'ovsdb-server.pid: pidfile check failed (No such process), aborting'
  restart_cures: true
  means: Open vSwitch was killed on this node and finds its old process file, so it does not start again
  cure: 'Delete the pod (antrea-agent or ovs-ovn) of this node instead of waiting for restarts of its container. Then look why it was killed: mostly memory.'
  run:
  - {disrupts: 'kubectl delete pod -A -l component=antrea-agent --field-selector spec.nodeName={node}', if: 'with Antrea'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'with Kube-OVN'}
  - {reads: 'dmesg -T | grep -i ''killed process''', on: '{node}'}
  seen: 'ovsdb-server: /var/run/openvswitch/ovsdb-server.pid: pidfile check failed (No such process), aborting'
  source: https://github.com/antrea-io/antrea/issues/870
- says: 'unable to allocate IP address: Post "http://127.0.0.1:6784'
  means: Weave does not run on this node
  cure: 'Bring the weave-net pod of this node to Running; waiting pods follow by themselves. Weave is no longer maintained: plan to move to another network.'
  look: ['Pods kube-system name=weave-net']
  seen: 'plugin type="weave-net" failed (add): unable to allocate IP address: Post "http://127.0.0.1:6784/ip/5f2c": dial tcp 127.0.0.1:6784: connect: connection refused'
  source: https://github.com/weaveworks/weave/blob/master/plugin/net/cni.go
- says: 'waiting for OVS port binding'
  means: ovn-controller of this node has not set the flows of the pod in time, because it is overloaded or has lost the OVN database
  cure: 'After a reboot wait some minutes: the kubelet tries again. If only this node is hit, delete its ovnkube-node pod; if all are, look at the pods with the OVN databases (ovnkube-control-plane or ovnkube-master).'
  look: ['Pods openshift-ovn-kubernetes app=ovnkube-control-plane', 'Pods openshift-ovn-kubernetes app=ovnkube-node']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=ovnkube-node --field-selector spec.nodeName={node}', if: 'if it lasts and only this node is hit'}
  seen: 'failed to configure pod interface: timed out waiting for OVS port binding (ovn-installed) for 0a:58:0a:f4:01:0d [10.244.1.13/24]'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/issues/3115
- says: '" rollout is not making progress - last change'
  weak: true
  means: pods of the DaemonSet or Deployment that the message names do not get Ready, so OpenShift calls its network degraded
  cure: 'List the pods of the namespace in the message and cure those that are not Running; the condition goes by itself. Do not change the DaemonSet: the network operator sets it back.'
  seen: 'DaemonSet "openshift-multus/multus" rollout is not making progress - last change 2026-01-10T08:00:00Z'
  source: https://github.com/openshift/cluster-network-operator/pull/911
- says: 'Spec.PodCIDR is empty for Node'
  means: the node has no pod range, since kube-controller-manager does not hand them out, so antrea-agent does not start
  cure: 'Start kube-controller-manager with --allocate-node-cidrs=true and --cluster-cidr, or switch NodeIPAM on in the configuration of antrea-controller. The agents then start by themselves.'
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'Spec.PodCIDR is empty for Node "worker-2"'
  source: https://github.com/antrea-io/antrea/blob/main/pkg/agent/agent.go
- says: 'Not connected yet'
  in: [antrea-agent]
  means: the container antrea-ovs beside antrea-agent does not run, so the agent has no Open vSwitch
  cure: 'Read the log of container antrea-ovs of this pod: "failed to lock file" means that another Open vSwitch runs on the node; stop and disable its service, then delete the pod.'
  run:
  - {disrupts: 'systemctl disable --now <its service>', on: '{node}', if: 'if antrea-ovs says "failed to lock file" and nothing else needs the Open vSwitch of the host'}
  - {disrupts: 'kubectl delete pod -A -l component=antrea-agent --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'systemctl list-units ''openvswitch*'' ''ovs*''', on: '{node}'}
  seen: 'I0418 23:22:15.443925    3356 ovs_client.go:89] Not connected yet, will try again in 2s'
  source: https://github.com/antrea-io/antrea/issues/6028

# The interfaces that the plugins make
- says: 'unknown FS magic on "{file}"'
  lasts: true
  means: 'a network daemon on this node does not see the networks of new pods, since /run/netns is mounted into its container without propagation'
  cure: 'Find the pod that prints this: Multus, the DHCP daemon or the default network. Give its mount of /run/netns mountPropagation: HostToContainer in the DaemonSet, as the current thick manifest of Multus has it. On Talos the host path is /var/run/netns.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if it is Multus that prints this, to set mountPropagation'}
  - {disrupts: 'kubectl -n <namespace> edit daemonset <name>', if: 'if it is another daemon'}
  seen: 'failed to open netns "/var/run/netns/cni-1111": unknown FS magic on "/var/run/netns/cni-1111": 1021994'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/pull/802'
- says: 'failed to create macvlan: cannot assign requested address'
  lasts: true
  means: 'the MAC address that the annotation gives the pod belongs to no single card: its first byte is odd, which marks multicast'
  cure: 'Choose a MAC whose first byte is 02, 06, 0a or 0e, in the field mac of annotation k8s.v1.cni.cncf.io/networks, or leave mac out.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'plugin type="macvlan" failed (add): failed to create macvlan: cannot assign requested address'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/issues/1378'
- says: 'failed to create macvlan: operation not supported'
  lasts: true
  means: 'the kernel of this node has no module macvlan'
  cure: 'Load it with "modprobe macvlan" and write macvlan into /etc/modules-load.d/cni.conf. If it is not found, install the package with the extra modules of the kernel, such as linux-modules-extra on Ubuntu.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe macvlan && echo macvlan >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'plugin type="macvlan" failed (add): failed to create macvlan: operation not supported'
  source: 'https://github.com/containernetworking/plugins/blob/main/plugins/main/macvlan/macvlan.go'
- says: 'failed to create ipvlan: operation not supported'
  lasts: true
  means: 'the kernel of this node has no module ipvlan'
  cure: 'Load it with "modprobe ipvlan" and write ipvlan into /etc/modules-load.d/cni.conf. If it is not found, install the package with the extra modules of the kernel, such as linux-modules-extra on Ubuntu.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ipvlan && echo ipvlan >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'plugin type="ipvlan" failed (add): failed to create ipvlan: operation not supported'
  source: 'https://github.com/containernetworking/plugins/blob/main/plugins/main/ipvlan/ipvlan.go'
- says: 'failed to create vlan: file exists'
  lasts: true
  means: 'this VLAN id is in use on the master interface already, by the host or by another pod, and one interface carries each id once'
  cure: 'Let the host have the VLAN interface, such as eth1.20, and change the NetworkAttachmentDefinition to type macvlan with that interface as master. All pods of a node can then share it.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'once every node has the VLAN interface'}
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'plugin type="vlan" failed (add): failed to create vlan: file exists'
  source: 'https://github.com/containernetworking/plugins/blob/main/plugins/main/vlan/vlan.go'
- says: 'failed to set "{iface}" UP: network is down'
  lasts: true
  means: 'the master interface of this network is down on the node'
  cure: 'Set it up on the node with ip link set, and in the network configuration of the host, so that it comes up at boot. Then look at cable, switch port and bond.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link set dev <master interface> up', on: '{node}', if: 'with the master of the network, until the next boot'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'plugin type="vlan" failed (add): failed to set "net1" UP: network is down'
  source: 'https://github.com/containernetworking/plugins/blob/main/pkg/ipam/ipam_linux.go'
- says: 'failed to connect "{veth}" to bridge {bridge}: exchange full'
  lasts: true
  means: 'bridge {bridge} of this node has as many ports as the kernel allows, about 1000'
  cure: 'Lower maxPods of the kubelet of this node below 1000, and move pods to other nodes.'
  look: ['Node status.capacity.pods']
  seen: 'plugin type="bridge" failed (add): failed to connect "veth1f2e" to bridge cni0: exchange full'
  source: 'https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go'
- says: 'can''t initialize iptables table `{table}'': Table does not exist'
  lasts: true
  means: 'the kernel of this node has no module for the iptables table {table}, which the network of the pods needs'
  cure: 'Load ip_tables and iptable_{table} with modprobe, and write both into /etc/modules-load.d/cni.conf. If they are not found, reboot the node after an update of its kernel, or install the extra modules. Systems without these modules need a release of the network plugin that uses nftables.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe -a ip_tables iptable_{table} && printf ''%s\n'' ip_tables iptable_{table} >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'iptables v1.8.3 (legacy): can''t initialize iptables table `nat'': Table does not exist (do you need to insmod?)'
  source: 'https://github.com/flannel-io/flannel/issues/1306'
- says: 'table `{table}'' is incompatible, use ''nft'' tool'
  lasts: true
  means: 'the iptables of the network plugin cannot read the rules in table {table} of this node, which nft or a newer iptables wrote'
  cure: 'Put rules of your own into an nftables table with another name, not into {table}. If you have none, upgrade the network plugin: old releases take a missing chain for this fault.'
  seen: 'running [/usr/sbin/iptables -t nat -S --wait]: exit status 1: iptables v1.8.4 (nf_tables): table `nat'' is incompatible, use ''nft'' tool.'
  source: 'https://github.com/coreos/go-iptables/issues/96'
- says: 'IPAM plugin returned missing IP config'
  lasts: true
  means: 'the address plugin of this network answered without an address'
  cure: 'Compare the part ipam in spec.config of the NetworkAttachmentDefinition with its manual. With ipam of type kube-ovn a Subnet must have the same provider, written NAME.NAMESPACE.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="macvlan" failed (add): IPAM plugin returned missing IP config'
  source: 'https://github.com/containernetworking/plugins/blob/main/plugins/main/macvlan/macvlan.go'

# Network cards that are given to pods
- says: 'error with host device: lstat /sys/bus/pci/devices/{pci}:'
  lasts: true
  means: 'the card at PCI address {pci}, which this pod got before the node rebooted, is at another address now'
  cure: 'Delete the pod, so that the kubelet gives it a card that exists. If new pods get the old one too, delete the SR-IOV device plugin pod of this node first, which then looks for the cards anew.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'if new pods get the old device too, before you delete them again'}
  seen: 'error adding container to network "data-net": error with host device: lstat /sys/bus/pci/devices/0000:00:15.0: no such file or directory'
  source: 'https://github.com/kubernetes/kubernetes/issues/107928'
- says: 'while adding custom device "{device}": no such file or directory'
  lasts: true
  means: 'device {device}, which this pod got before the node rebooted, has another number now'
  cure: 'Delete the pod, so that the kubelet gives it a card that exists. If new pods get the old one too, delete the SR-IOV device plugin pod of this node first, which then looks for the cards anew.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'if new pods get the old device too, before you delete them again'}
  seen: 'error gathering device information while adding custom device "/dev/vfio/100": no such file or directory'
  source: 'https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/451'
- says: 'pci address {pci} is already allocated'
  means: 'the virtual function {pci} is still in the network of another pod on this node, which has not ended'
  cure: 'Wait until pods that terminate on this node are gone; the new one is then tried again. If none is left, the file /var/lib/cni/sriov/pci/{pci} on the node names the network that holds it: end what still runs in it, or reboot the node.'
  run:
  - {reads: 'cat /var/lib/cni/sriov/pci/{pci}', on: '{node}'}
  seen: 'SRIOV-CNI failed to load netconf: pci address 0000:3b:02.1 is already allocated'
  source: 'https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/config/config.go'
- says: 'getKubernetesDelegate: failed to get a ResourceClient instance'
  lasts: true
  means: 'Multus cannot ask the kubelet which cards it gave to the pod: the socket in /var/lib/kubelet/pod-resources is not in its container'
  cure: 'Mount the folder of the kubelet at /var/lib/kubelet in DaemonSet kube-multus-ds, as the thick manifest has it. Where the kubelet uses another folder (k0s, MicroK8s), give that as host path.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'getKubernetesDelegate: failed to get a ResourceClient instance: getKubeletClient: error getting grpc client'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go'
- says: 'tryLoadK8sPodDefaultNetwork: failed getting the delegate'
  lasts: true
  means: 'annotation v1.multus-cni.io/default-network of the pod names a NetworkAttachmentDefinition that Multus cannot load'
  cure: 'Write the annotation as namespace/name: without a namespace Multus looks in its own, mostly kube-system. The reason stands behind this text.'
  look: ['Object metadata.annotations.v1\.multus-cni\.io/default-network']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'unless an operator owns it'}
  seen: 'tryLoadK8sPodDefaultNetwork: failed getting the delegate: getKubernetesDelegate: cannot find a network-attachment-definition'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go'

# OVN-Kubernetes, as OpenShift has it
- says: 'MTU ({mtu}) of network interface {iface} is too small for specified overlay MTU ({needed})'
  lasts: true
  means: 'interface {iface} of this node has MTU {mtu}, but the pod network needs {needed}, so ovnkube-node does not start'
  cure: 'Set the MTU of {iface} to at least {needed} on this node, as on the others, and on the switch. If the physical network cannot carry that, lower the MTU of the cluster network by the migration that OpenShift documents.'
  run:
  - {changes: 'ip link set dev {iface} mtu {needed}', on: '{node}', if: 'if the switch carries it, until the next boot'}
  seen: 'MTU (1400) of network interface ens3 is too small for specified overlay MTU (1458)'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/node/default_node_network_controller.go'
- says: 'subnet address pool exhausted'
  lasts: true
  means: 'all addresses that OVN-Kubernetes has for pods of this node or network are given out'
  cure: 'Move pods to nodes with fewer pods. The share of a node (hostPrefix) is fixed when the cluster is installed, so keep maxPods of the kubelet below it.'
  look: ['Node status.capacity.pods']
  seen: 'failed to allocate new IPs for worker-1: subnet address pool exhausted'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/allocator/ip/allocator.go'
- says: 'error allocating network for node {node_name}, network name {network}: no subnets available'
  lasts: true
  means: 'the pod range of the cluster has no share left for node {node_name}'
  cure: 'Widen cidr in spec.clusterNetwork of Network.config.openshift.io cluster: its mask may be made smaller with the same hostPrefix. Delete Node objects of machines that no longer exist, which free their shares.'
  run:
  - {changes: 'kubectl edit network.config.openshift.io cluster', if: 'to widen cidr, which cannot be taken back'}
  - {disrupts: 'kubectl delete node <name>', if: 'only for a machine that no longer exists'}
  seen: 'error allocating network for node worker-9, network name default: no subnets available'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/clustermanager/node/node_allocator.go'
- says: 'failed to find kubelet cgroup path'
  lasts: true
  means: 'OVN-Kubernetes looks for the cgroup kubelet.service on this node and finds none: the kubelet runs under another name there, or /sys/fs/cgroup of the host is not in the container'
  cure: 'Let the kubelet run as systemd unit kubelet.service. Where it is part of another program (k3s, RKE2), switch off network segmentation of OVN-Kubernetes, which alone needs the cgroup.'
  seen: 'failed to start default node network controller: failed to find kubelet cgroup path: %!w(<nil>)'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/node/udn_isolation.go'
- says: 'host/network `<nil>'' not found'
  lasts: true
  means: 'a Service has internalTrafficPolicy: Local, for which this release of OVN-Kubernetes writes a wrong rule, so ovnkube-node does not start'
  cure: 'Set internalTrafficPolicy of that Service to Cluster; --dport in the message tells its port. ovnkube-node then starts by itself.'
  run:
  - {changes: 'kubectl -n <namespace> patch service <name> --type merge -p ''{"spec":{"internalTrafficPolicy":"Cluster"}}''', if: 'for the Service with that port'}
  seen: '-A OVN-KUBE-ITP -p TCP -d <nil> --dport 110 -j MARK: exit status 2: iptables v1.8.7 (nf_tables): host/network `<nil>'' not found'
  source: 'https://github.com/okd-project/okd/issues/1760'

# Plugins that moved
- says: 'failed to find plugin "{plugin}" in path [/var/lib/rancher/k3s/'
  lasts: true
  means: 'older releases of k3s keep their plugins in a folder that changes with every upgrade, and {plugin} is not in the one that is used now'
  cure: 'Let Multus and whereabouts install into a folder that stays: binDir /var/lib/rancher/k3s/data/cni on k3s from October 2024 on, /var/lib/rancher/k3s/data/current/bin before. Then restart their pods, which copy the plugins again.'
  look: ['Node status.nodeInfo.kubeletVersion']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'without a chart, to correct the host path of cnibin for Multus'}
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts', if: 'and for whereabouts'}
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): failed to find plugin "multus" in path [/var/lib/rancher/k3s/3ccf8a82/bin]'
  source: 'https://github.com/k3s-io/k3s/issues/10929'

# Calico and its operator: objects that they refuse, and what an upgrade leaves half done
- says: 'spec.kubernetesProvider: Unsupported value: "{provider}"'
  lasts: true
  means: 'the Tigera operator is newer than its definition (CRD) of Installation, which does not know provider {provider}; Helm does not upgrade CRDs'
  cure: Apply the CRDs of the new Calico release, with its version (such as v3.29.1; helm list shows it) in place of <version>. The operator then goes on by itself.
  look: ['Deployment/tigera-operator/tigera-operator spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/projectcalico/calico/<release>/manifests/operator-crds.yaml', if: 'with the new release of Calico, such as v3.29.1'}
  seen: 'Installation.operator.tigera.io "default" is invalid: spec.kubernetesProvider: Unsupported value: "RKE2": supported values: "", "EKS", "GKE", "AKS", "OpenShift", "DockerEnterprise"'
  source: https://github.com/projectcalico/calico/issues/6880
- says: 'could not find the requested resource (post Tiers.crd.projectcalico.org)'
  lasts: true
  means: 'Calico 3.29 or later runs with the definitions (CRDs) of an older release, as Helm does not upgrade them'
  cure: Apply the CRDs of the new release, with its version in place of <version>, then let the pods of Calico start again.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/projectcalico/calico/<release>/manifests/operator-crds.yaml', if: 'with the new release of Calico'}
  seen: 'Failed to initialize datastore error=resource does not exist: Tier(default) with error: the server could not find the requested resource (post Tiers.crd.projectcalico.org)'
  source: https://github.com/projectcalico/calico/issues/9520
- says: 'could not find the requested resource ({verb} {kind}.crd.projectcalico.org)'
  lasts: true
  means: 'the definition (CRD) of {kind} that this release of Calico needs is missing, as Helm does not upgrade CRDs'
  cure: Apply the CRDs of the release that runs, with its version in place of <version>. The pods of Calico then start by themselves.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/projectcalico/calico/<release>/manifests/operator-crds.yaml', if: 'with the release of Calico that runs'}
  seen: 'Failed to perform list of current data during resync error=the server could not find the requested resource (get BGPFilters.crd.projectcalico.org)'
  source: https://github.com/projectcalico/calico/issues/7030
- says: 'Unable to create token for CNI kubeconfig error=Post "{url}"'
  means: 'the start of Calico on this node cannot reach the Kubernetes API through its service address, as kube-proxy does not work there'
  cure: 'Repair kube-proxy of this node first: its log, and the address of the API server in its kubeconfig. The container install-cni then succeeds by itself.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {reads: 'nc -zv -w 3 <address of the api server> 6443', on: '{node}', if: 'to try the port'}
  seen: 'cni-installer/<nil> <nil>: Unable to create token for CNI kubeconfig error=Post "https://10.96.0.1:443/api/v1/namespaces/kube-system/serviceaccounts/calico-node/token": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/issues/6278
- says: 'Unable to create token for CNI kubeconfig error=serviceaccounts'
  lasts: true
  means: 'the image of Calico is newer than its manifest, which does not give it the right to make a token for its plugin'
  cure: 'Apply the whole manifest of the release that runs, not only its image: it has ServiceAccount calico-cni-plugin and the right to create serviceaccounts/token.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'with the release that runs'}
  seen: 'Unable to create token for CNI kubeconfig error=serviceaccounts "calico-node" is forbidden: User "system:serviceaccount:kube-system:calico-node" cannot create resource "serviceaccounts/token" in API group "" in the namespace "kube-system"'
  source: https://github.com/projectcalico/calico/issues/7584
- says: 'Unable to create token for CNI kubeconfig error=Unauthorized'
  lasts: true
  means: 'the API server refuses the service account token of calico-node: the signing key was replaced, or API servers have different ones'
  cure: 'Compare --service-account-key-file, --service-account-signing-key-file and --service-account-issuer on all control-plane nodes: they must agree (kubeadm: sa.pub and sa.key). Then delete the calico-node pods, which get new tokens.'
  run:
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub', on: 'a control-plane node', if: 'with kubeadm, to compare on all control-plane nodes'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'once keys and flags agree, node by node'}
  seen: 'cni-installer/<nil> <nil>: Unable to create token for CNI kubeconfig error=Unauthorized'
  source: https://github.com/projectcalico/calico/issues/8368
- says: 'there are incompatible nft rules in the table'
  lasts: true
  means: 'Calico works with iptables, but kube-proxy or another program writes nftables rules into the same table of this node'
  cure: 'Let both use the same: with kube-proxy in mode nftables set spec.calicoNetwork.linuxDataplane of Installation default to Nftables (Calico 3.29 or later; without operator nftablesMode: Enabled in FelixConfiguration). Otherwise set kube-proxy back to iptables and reboot the node.'
  run:
  - {changes: 'kubectl patch installations.operator.tigera.io default --type merge -p ''{"spec":{"calicoNetwork":{"linuxDataplane":"Nftables"}}}''', if: 'with kube-proxy in mode nftables and the Tigera operator (restarts every calico-node pod)'}
  - {changes: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"nftablesMode":"Enabled"}}''', if: 'with that mode, without the operator'}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'or, to set kube-proxy back to iptables before the node is rebooted'}
  seen: 'felix/table.go 857: iptables-save failed because there are incompatible nft rules in the table.  Remove the nft rules to continue. ipVersion=0x4 table="filter"'
  source: https://github.com/projectcalico/calico/issues/8025
- says: 'Couldn''t load match `{module}'''
  lasts: true
  means: 'the kernel of this node has no module for the iptables match {module}, which the rules of the pod network need'
  cure: 'Load it with "modprobe xt_{module}" on the node, and for good in /etc/modules-load.d. Minimal kernels need the package with extra modules (kernel-modules-extra, linux-modules-extra).'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe xt_{module} && echo xt_{module} >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'errorOutput="iptables-restore v1.8.4 (legacy): Couldn''t load match `set'':No such file or directory\n\nError occurred at line: 8"'
  source: https://github.com/projectcalico/calico/issues/7028
- says: 'limit of {count} blocks reached for this node'
  lasts: true
  means: 'this node has {count} address blocks of Calico, as many as the limit allows, and all are full'
  cure: 'Run "calicoctl ipam check --show-problem-ips" first: addresses of pods that are gone fill blocks, too. Then raise maxBlocksPerHost in IPAMConfig default (20 if it is not set).'
  run:
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked'}
  - {changes: 'kubectl edit ipamconfigs.crd.projectcalico.org default', if: 'if the blocks are really full, to raise maxBlocksPerHost'}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'Assigned 0 out of 1 requested IPv4 addresses; Need to allocate an IPAM block but could not - limit of 20 blocks reached for this node'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'No IPs available in pools: [{pool}'
  lasts: true
  means: 'all addresses of the Calico pool {pool} are given out'
  cure: 'Run "calicoctl ipam check --show-problem-ips", and free the addresses that it calls leaked. If they are all in use, create another IPPool; pods take from every enabled pool that fits their node.'
  run:
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked'}
  - {changes: 'calicoctl apply -f <file with another pool>', if: 'if all are in use'}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'Assigned 0 out of 1 requested IPv4 addresses; No IPs available in pools: [192.168.0.0/24]'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'the given pool ({pool}) does not exist, or is not enabled'
  lasts: true
  means: 'the pod or its namespace asks for addresses from Calico pool {pool}, which does not exist or is disabled'
  cure: 'Correct the annotation cni.projectcalico.org/ipv4pools (or ipv6pools) of the pod template or the namespace, or create and enable that IPPool.'
  look:
  - 'Object metadata.annotations.cni\.projectcalico\.org/ipv4pools'
  - 'Namespace/{object_ns} metadata.annotations.cni\.projectcalico\.org/ipv4pools'
  run:
  - {changes: 'kubectl edit namespace {object_ns}', if: 'if the annotation of the namespace is wrong'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if that of the pod is wrong'}
  - {changes: 'kubectl patch ippools.crd.projectcalico.org <name of the pool> --type merge -p ''{"spec":{"disabled":false}}''', if: 'if the pool is only disabled and shall be used'}
  seen: 'plugin type="calico" failed (add): the given pool (10.50.0.0/16) does not exist, or is not enabled'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'provided IP address is not in a configured pool'
  lasts: true
  means: 'the fixed address in annotation cni.projectcalico.org/ipAddrs of the pod lies in no IPPool of Calico'
  cure: 'Choose an address from an IPPool in the pod template, or create an IPPool that has the address. An address from outside needs cni.projectcalico.org/ipAddrsNoIpam, which must be allowed first.'
  look: ['Object metadata.annotations.cni\.projectcalico\.org/ipAddrs']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to choose an address from a pool'}
  seen: 'plugin type="calico" failed (add): The provided IP address is not in a configured pool'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'Max retries hit - excessive concurrent IPAM requests'
  restart_cures: true
  means: 'so many pods ask Calico for an address at once that this request lost every time'
  cure: 'Wait: the kubelet tries again, and it ends when the rush is over. If it lasts, run "calicoctl ipam check", and use a smaller blockSize (/26) so that nodes do not share blocks.'
  seen: 'plugin type="calico" failed (add): Max retries hit - excessive concurrent IPAM requests'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'found no writeable directory, exiting'
  in: [calico, canal, install-cni]
  lasts: true
  means: 'Calico may not write its plugins to this node, as the folder is read-only or SELinux forbids it'
  cure: 'On systems with a read-only /opt set the folder for plugins that the container runtime uses, in DaemonSet calico-node and in containerd (bin_dir). With SELinux the container install-cni must be privileged.'
  look: ['Object spec.volumes.*.hostPath.path']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'without the Tigera operator'}
  - {reads: 'findmnt -T /opt/cni/bin', on: '{node}'}
  seen: 'cni-installer/<nil> <nil>: found no writeable directory, exiting'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/install/install.go
- says: 'Configured MTU is larger than detected host interface MTU hostMTU={host} mtu={mtu}'
  lasts: true
  means: 'Calico is told to use MTU {mtu} for pods, but it finds only {host} on the interfaces of this node, so large packets get lost'
  cure: 'Give the interface that joins the nodes its MTU ({mtu} plus 50 for VXLAN, 20 for IPIP), or remove mtu from spec.calicoNetwork of Installation default, so that Calico measures it. If it looks at a wrong interface, set mtuIfacePattern in FelixConfiguration default. Pods take the new value when they start again.'
  run:
  - {changes: 'ip link set dev <interface> mtu <{mtu} plus the tunnel header>', on: '{node}', if: 'if the switch carries it, until the next boot'}
  - {changes: 'kubectl patch installations.operator.tigera.io default --type merge -p ''{"spec":{"calicoNetwork":{"mtu":null}}}''', if: 'or, to let Calico measure it'}
  - {changes: 'kubectl edit felixconfigurations.crd.projectcalico.org default', if: 'if it looks at a wrong interface, to set mtuIfacePattern'}
  - {reads: 'ip link', on: '{node}'}
  seen: 'felix/int_dataplane.go 1513: Configured MTU is larger than detected host interface MTU hostMTU=1460 mtu=8000'
  source: https://github.com/projectcalico/calico/issues/12530
- says: 'couldn''t reuse pinned map at ''{map}'': parameter mismatch'
  lasts: true
  means: 'the eBPF table {map} on this node was made by another release of the pod network or with another size, and the new one cannot use it'
  cure: 'Drain the node and reboot it: the tables are made anew. With Calico set the bpfMapSize fields back in FelixConfiguration if they were changed just before.'
  run:
  - {changes: 'kubectl edit felixconfigurations.crd.projectcalico.org default', if: 'with Calico, if a bpfMapSize field was changed just before'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'otherwise, when Ceph can spare the node'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'once it is empty'}
  - {changes: 'kubectl uncordon {node}', if: 'once it is back'}
  seen: 'libbpf: couldn''t reuse pinned map at ''/sys/fs/bpf/tc/globals/cali_v4_ct3'': parameter mismatch'
  source: https://github.com/projectcalico/calico/issues/9651
- says: 'Cannot update an IP pool not owned by the operator'
  lasts: true
  means: 'Installation default lists an address pool that somebody else made, so the Tigera operator does not touch it'
  cure: 'Remove that pool from spec.calicoNetwork.ipPools of Installation default and manage it as IPPool, or let both have the same settings.'
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default'}
  seen: 'TigeraStatus ippools Degraded: Cannot update an IP pool not owned by the operator'
  source: https://github.com/tigera/operator/blob/master/pkg/controller/ippool/pool_controller.go
- says: 'waiting for enabled IP pools to be created'
  lasts: true
  means: 'Calico has no enabled address pool, so the Tigera operator does not install its network'
  cure: 'Add a pool to spec.calicoNetwork.ipPools of Installation default, with the pod range of the cluster as cidr; or create an IPPool, or enable the one that exists.'
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default'}
  seen: 'TigeraStatus calico Degraded: waiting for enabled IP pools to be created'
  source: https://github.com/tigera/operator/blob/master/pkg/controller/installation/core_controller.go
- says: 'IP pool size is too small. It must be equal to or greater than the block size'
  lasts: true
  means: 'an address pool in Installation default is smaller than one block, so the Tigera operator changes nothing'
  cure: 'Set blockSize of the pool to a larger number than the mask of its cidr: a /24 pool needs blockSize 26 or more.'
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default'}
  seen: 'IP pool size is too small. It must be equal to or greater than the block size'
  source: https://github.com/tigera/operator/blob/master/pkg/controller/ippool/validation.go
- says: 'no more than one node address autodetection method can be specified per-family'
  lasts: true
  means: 'Installation default names two ways to find the address of a node, so the Tigera operator changes nothing'
  cure: 'Leave one method in spec.calicoNetwork.nodeAddressAutodetectionV4. Where firstFound stands by default, set it to null beside the new one.'
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default'}
  seen: 'no more than one node address autodetection method can be specified per-family'
  source: https://github.com/tigera/operator/blob/master/pkg/controller/installation/validation.go
- says: 'Existing Calico installation can not be managed by Tigera Operator'
  lasts: true
  means: 'the Tigera operator was installed beside an older Calico that has a setting it cannot take over'
  cure: 'The error behind the message names the setting: change it in DaemonSet calico-node or the ConfigMap calico-config, and the operator tries again every 15 seconds. Without a wish to migrate remove the operator; the older Calico goes on.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset calico-node', if: 'if the setting is in the DaemonSet'}
  - {changes: 'kubectl -n kube-system edit configmap calico-config', if: 'if it is in the ConfigMap'}
  seen: 'MigrationError: Existing Calico installation can not be managed by Tigera Operator as it is configured in a way that Operator does not currently support. Please update your existing Calico install config'
  source: https://github.com/projectcalico/calico/issues/6980
- says: 'detected existing canal installation'
  lasts: true
  means: 'the Tigera operator was installed on a cluster that runs Canal, which it cannot take over'
  cure: 'Remove the Tigera operator if Canal shall stay. To change to Calico follow its guide for the migration from Flannel, node by node, with Ceph in noout.'
  seen: 'Error checking for existing installation: detected existing canal installation'
  source: https://github.com/tigera/operator/blob/master/pkg/controller/migration/convert/components.go
- says: 'IPPool({pool}) CIDR overlaps with IPPool({other})'
  lasts: true
  means: 'the Calico pools {pool} and {other} share addresses, which is refused'
  cure: 'Give pool {pool} a range that no other pool has. To replace {other}, disable it first and delete it when no pod uses it any more.'
  run:
  - {changes: 'calicoctl apply -f <file of pool {pool}>', if: 'with a range that no other pool has'}
  - {changes: 'kubectl patch ippools.crd.projectcalico.org {other} --type merge -p ''{"spec":{"disabled":true}}''', if: 'if {other} shall be replaced, once another enabled pool can serve new pods'}
  seen: 'error with field IPPool.Spec.CIDR = ''10.10.0.0/16'' (IPPool(storage) CIDR overlaps with IPPool(default-ipv4-ippool) CIDR 10.0.0.0/8)'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/clientv3/ippool.go
- says: 'Waiting for Tigera API server to be ready'
  weak: true
  means: 'the API server of Calico is not ready, and the Tigera operator waits for it'
  cure: 'If object APIServer default does not exist, create it: newer releases of the operator need it. If the pods of calico-apiserver do not run, make room on a node or correct their image. If they run but APIService v3.projectcalico.org is not available, let the Kubernetes API server reach them.'
  look: ['Pods calico-apiserver k8s-app=calico-apiserver', 'Pods calico-system k8s-app=calico-apiserver']
  run:
  - {changes: 'echo ''{"apiVersion":"operator.tigera.io/v1","kind":"APIServer","metadata":{"name":"default"},"spec":{}}'' | kubectl create -f -', if: 'if APIServer default does not exist'}
  seen: 'TigeraStatus tiers Degraded: Waiting for Tigera API server to be ready'
  source: https://github.com/rancher/rke2/issues/11229
- says: 'Kubernetes cluster does not serve MutatingAdmissionPolicy'
  weak: true
  means: 'this release of Calico wants policies for admission that Kubernetes has since 1.32'
  cure: 'Upgrade Kubernetes to 1.32 or later, or use a release of Calico that supports yours. Pods keep their network meanwhile.'
  seen: 'Kubernetes cluster does not serve MutatingAdmissionPolicy (requires v1.32+); policy defaulting will not be available'
  source: https://github.com/tigera/operator/blob/master/pkg/controller/installation/core_controller.go

# Cilium: settings that exclude each other, kernels, and systems that give containers fewer rights
- says: 'Timed out waiting for pre-existing resources to be received'
  in: [cilium]
  weak: true
  means: 'the Cilium agent of this node did not get all policies and nodes from the API server within three minutes, and starts again'
  cure: 'If it comes up at the second try, upgrade Cilium: 1.16 up to 1.17.2 deadlock at the start over policies of layer 7. If it never does, look for missing CRDs or rights in its log (cannot list, could not find); in a large cluster raise k8s-sync-timeout in ConfigMap cilium-config.'
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image', 'ConfigMap/cilium-config data.k8s-sync-timeout']
  run:
  - {changes: 'kubectl -n kube-system edit configmap cilium-config', if: 'in a large cluster, to raise k8s-sync-timeout'}
  seen: 'level=fatal msg="Timed out waiting for pre-existing resources to be received; exiting" subsys=k8s-watcher'
  source: https://github.com/cilium/cilium/issues/35080
- says: 'required IPv4 PodCIDR not available'
  lasts: true
  means: 'no range of pod addresses is left for this node, so its Cilium agent does not start'
  cure: 'Compare the size of the pod range with the number of nodes: a /21 with /24 for each node is enough for eight. With ipam mode cluster-pool add another range to clusterPoolIPv4PodCIDRList and restart cilium-operator; never change the ranges that are there. With mode kubernetes kube-controller-manager hands them out.'
  look:
  - 'ConfigMap/cilium-config data.cluster-pool-ipv4-cidr'
  - 'ConfigMap/cilium-config data.cluster-pool-ipv4-mask-size'
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set ''ipam.operator.clusterPoolIPv4PodCIDRList={<present ranges>,<new range>}''', if: 'with mode cluster-pool, the present ranges first and unchanged'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment cilium-operator', if: 'then'}
  seen: 'level=warning msg="Waiting for k8s node information" error="required IPv4 PodCIDR not available" subsys=daemon'
  source: https://github.com/canonical/k8s-snap/issues/1762
- says: 'native routing cidr must be configured with option'
  lasts: true
  means: 'Cilium shall send packets without a tunnel but is not told which range it reaches in that way, so its agents do not start'
  cure: 'Set ipv4NativeRoutingCIDR of the chart to the pod range of the cluster, or routingMode back to tunnel.'
  look: ['ConfigMap/cilium-config data.routing-mode']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set ipv4NativeRoutingCIDR=<pod range>', if: 'with the pod range of the cluster'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set routingMode=tunnel', if: 'or, to go back to tunnels'}
  seen: 'level=fatal msg="Error while creating daemon" error="invalid daemon configuration: native routing cidr must be configured with option --ipv4-native-routing-cidr in combination with --enable-ipv4-masquerade --tunnel=disabled --ipam=cluster-pool --enable-ipv4=true" subsys=daemon'
  source: https://github.com/cilium/cilium/issues/28656
- says: 'auto-direct-node-routes cannot be used with tunneling'
  lasts: true
  means: 'Cilium is told to use tunnels and direct routes at once, which exclude each other, so its agents do not start'
  cure: 'Set autoDirectNodeRoutes of the chart to false, or routingMode to native if all nodes lie in one network without a router between them.'
  look: ['ConfigMap/cilium-config data.routing-mode']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set autoDirectNodeRoutes=false', if: 'to keep the tunnels'}
  seen: 'level=fatal msg="auto-direct-node-routes cannot be used with tunneling. Packets must be routed through the tunnel device."'
  source: https://github.com/cilium/cilium/blob/main/daemon/cmd/daemon_main.go
- says: 'Unable to contact k8s api-server'
  in: [cilium]
  means: 'Cilium cannot reach the Kubernetes API; without kube-proxy it cannot use the service address before it runs itself'
  cure: 'With kubeProxyReplacement set k8sServiceHost and k8sServicePort of the chart to a real address of the API server (on Talos localhost and 7445). With kube-proxy repair that first.'
  look: ['ConfigMap/cilium-config data.kube-proxy-replacement', 'Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set k8sServiceHost=<address of the api server> --set k8sServicePort=<port>', if: 'without kube-proxy'}
  seen: 'level=error msg="Unable to contact k8s api-server" error="Get \"https://10.96.0.1:443/api/v1/namespaces/kube-system\": dial tcp 10.96.0.1:443: i/o timeout" ipAddr="https://10.96.0.1:443" subsys=k8s'
  source: https://docs.cilium.io/en/stable/installation/kind/
- says: 'unable to apply caps: operation not permitted'
  lasts: true
  means: 'the container asks for a right that this system gives to nobody; on Talos that is SYS_MODULE, to load kernel modules'
  cure: 'Take SYS_MODULE out of its capabilities. For Cilium set securityContext.capabilities.ciliumAgent and cleanCiliumState of the chart to the lists in the Talos guide, cgroup.autoMount.enabled to false and cgroup.hostRoot to /sys/fs/cgroup.'
  look: ['Object spec.containers.*.securityContext.capabilities.add']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values -f <file with the values of the talos guide>', if: 'for Cilium'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod, to take SYS_MODULE out'}
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: error during container init: unable to apply caps: operation not permitted'
  source: https://github.com/siderolabs/talos/issues/11352
- says: 'nsenter: failed to execute {path}/cilium-mount: Permission denied'
  lasts: true
  means: 'this node runs no programs from {path} on behalf of the host, as on Talos or with SELinux, so Cilium cannot mount its control group'
  cure: 'Set cgroup.autoMount.enabled of the chart to false and cgroup.hostRoot to /sys/fs/cgroup, where these systems have it already.'
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set cgroup.autoMount.enabled=false --set cgroup.hostRoot=/sys/fs/cgroup', if: 'with Helm (restarts every Cilium pod)'}
  seen: 'nsenter: failed to execute /opt/cni/bin/cilium-mount: Permission denied'
  source: https://github.com/siderolabs/talos/issues/5948
- says: 'nsenter: reassociate to namespace ''ns/{kind}'' failed: Operation not permitted'
  lasts: true
  means: 'the container may not enter the {kind} namespace of the host, as CRI-O gives fewer rights by default than containerd'
  cure: 'Upgrade Cilium to 1.12 or later, whose container mount-cgroup asks for SYS_CHROOT by itself, or set securityContext.privileged of the chart to true.'
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  seen: 'nsenter: reassociate to namespace ''ns/mnt'' failed: Operation not permitted'
  source: https://github.com/cilium/cilium/issues/20150
- says: 'program {program}: load program:'
  in: [cilium]
  lasts: true
  means: 'the kernel of this node refuses the program {program} of this Cilium release, so pods have no network'
  cure: 'Go back to the Cilium release that worked. Cilium 1.18 is made for kernel 5.10 or later: on RHEL 8 (4.18) it fails with bpf.masquerade, so stay with 1.17 there. Upgrade the kernel first, one node at a time, and Cilium after it.'
  look: ['Node status.nodeInfo.kernelVersion', 'DaemonSet/cilium spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system rollback cilium <revision that worked>', if: 'with Helm (restarts every Cilium pod)'}
  - {disrupts: 'kubectl -n kube-system rollout undo daemonset cilium', if: 'without Helm, if the upgrade was the last change'}
  seen: 'Verifier error: program tail_nodeport_nat_egress_ipv4: load program: permission denied: 1074: (71) r1 = *(u8 *)(r2 +23): R2 invalid mem access ''inv'''
  source: https://github.com/cilium/cilium/issues/41996
- says: 'REG INVARIANTS VIOLATION'
  lasts: true
  means: 'the kernel of this node (6.18) judges the programs of Cilium wrongly, and connections of pods fail at random'
  cure: 'Boot a kernel of another line, such as 6.12, on the nodes, or go back to the release of Talos or Cilium that worked (Cilium 1.18.6). Watch for "verifier bug" in the kernel log to see that it is gone.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'verifier bug: REG INVARIANTS VIOLATION (false_reg1): range bounds violation'
  source: https://github.com/cilium/cilium/issues/44216
- says: 'mkdir /sys/fs/bpf/cilium/devices/{device}: operation not permitted'
  lasts: true
  means: 'the interface {device} has a dot in its name, which Cilium 1.15.4 cannot handle, so pods of this node lose their network'
  cure: 'Go back to Cilium 1.15.3 or on to 1.15.5 or later.'
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  seen: 'creating bpffs link dir for device bond0.713: mkdir /sys/fs/bpf/cilium/devices/bond0.713: operation not permitted'
  source: https://github.com/cilium/cilium/issues/32095

# Flannel and the reference plugins
- says: 'failed to set interface {iface} to UP state: address already in use'
  lasts: true
  means: 'another tunnel on this node already uses the UDP port of {iface}, mostly one that a former network (Cilium, Calico or an older Flannel) left behind'
  cure: 'List the tunnels on the node with "ip -d link show type vxlan" and delete the one of the network that no longer runs ("ip link delete NAME"), or reboot the node. If both networks shall stay, give one of them another port (Port in net-conf.json of Flannel).'
  run:
  - {disrupts: 'ip link delete <interface>', on: '{node}', if: 'for the tunnel of the network that no longer runs'}
  - {reads: 'ip -d link show type vxlan', on: '{node}'}
  seen: 'Error registering network: failed to set interface flannel.1 to UP state: address already in use'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/backend/vxlan/device.go
- says: 'has incompatible addresses. Remove additional addresses and try again'
  lasts: true
  means: 'the tunnel interface of Flannel on this node has a second address, left by a former range or set by another tool, and this old release gives up over it'
  cure: 'Delete the interface on the node ("ip link delete flannel.1") and then the Flannel pod there: it makes it anew, and pods of the node are cut off for some seconds. Flannel 0.14 and later remove the address by themselves.'
  run:
  - {disrupts: 'ip link delete flannel.1', on: '{node}', if: 'if the pods of the node may be cut off for some seconds'}
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}', if: 'right after it'}
  seen: 'Error registering network: failed to configure interface flannel.1: failed to ensure address of interface flannel.1: link has incompatible addresses. Remove additional addresses and try again.'
  source: https://github.com/flannel-io/flannel/issues/1060
- says: 'your PublicIP differs from interface IP'
  lasts: true
  means: 'Flannel shall route without tunnels (host-gw), but this node has another address outside than on its interface, as behind NAT'
  cure: 'Use Type vxlan or wireguard in net-conf.json of Flannel, or set --public-ip to the address of the interface if all nodes lie in one network. Then restart the Flannel pods one node at a time.'
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'to change the Type of the backend'}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'then, one node at a time'}
  seen: 'Error registering network: your PublicIP differs from interface IP, meaning that probably you''re on a NAT, which is not supported by host-gw backend'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/backend/hostgw/hostgw.go
- says: 'could not create wireguard interface'
  lasts: true
  means: 'the kernel of this node has no module wireguard, which Flannel is told to use for its tunnels'
  cure: 'Load it with "modprobe wireguard" (kernel 5.6 or later has it, older systems need a package), for good in /etc/modules-load.d. Otherwise use backend vxlan on all nodes.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe wireguard && echo wireguard >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'Error registering network: could not create wireguard interface: operation not supported'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/backend/wireguard/device.go
- says: 'Address already assigned in block'
  lasts: true
  means: 'the fixed address that the pod asks for still belongs to another pod in the books of Calico, mostly to one that a power failure cut off'
  cure: 'Run "calicoctl ipam show --ip=ADDRESS": if the pod it names is gone, free the address with "calicoctl ipam release --ip=ADDRESS". The waiting pod follows by itself.'
  look: ['Object metadata.annotations.cni\.projectcalico\.org/ipAddrs']
  run:
  - {reads: 'calicoctl ipam show --ip=<address>', if: 'to see whose the address is'}
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'only if that pod is gone'}
  seen: 'resource already exists: 90.0.0.1: Address already assigned in block'
  source: https://github.com/projectcalico/calico/issues/11358
- says: '"master" field is required. It specifies the host interface name'
  lasts: true
  means: 'the NetworkAttachmentDefinition makes a VLAN but does not say on which interface of the node'
  cure: 'Add master with the name of the interface to spec.config, and vlanId with the number. The VLAN interface itself need not exist on the node.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="vlan" failed (add): "master" field is required. It specifies the host interface name to create the VLAN for'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/vlan/vlan.go
- says: 'invalid VLAN ID {id} (must be between'
  lasts: true
  means: 'the NetworkAttachmentDefinition has VLAN number {id}, which does not exist'
  cure: 'Set vlanId (vlan for type bridge) in spec.config to the number that the switch uses, between 1 and 4094.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'invalid VLAN ID 4097 (must be between 0 and 4095 inclusive)'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/vlan/vlan.go

# Calico: annotations and settings that exclude the pod
- says: 'is in IP pool "{pool}", which is not allowed for use'
  lasts: true
  means: 'the address that the pod asks for lies in the Calico pool {pool}, which is kept for another use, such as load balancers'
  cure: 'Choose an address from a pool whose allowedUses holds Workload, or add Workload to allowedUses of IPPool {pool}.'
  look: ['Object metadata.annotations.cni\.projectcalico\.org/ipAddrs']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to choose another address'}
  - {changes: 'kubectl edit ippools.crd.projectcalico.org {pool}', if: 'or, to add Workload to allowedUses'}
  seen: 'IP address 10.50.0.7 is in IP pool "lb-pool", which is not allowed for use "Workload" (allowedUses: [LoadBalancer])'
  source: https://github.com/projectcalico/calico/blob/master/libcalico-go/lib/ipam/ipam.go
- says: 'requested feature is not enabled: ip_addrs_no_ipam'
  lasts: true
  means: 'the pod has the annotation cni.projectcalico.org/ipAddrsNoIpam, which Calico does not allow by default'
  cure: 'Use cni.projectcalico.org/ipAddrs with an address from an IPPool instead. To allow the other one set feature_control.ip_addrs_no_ipam to true in the CNI configuration of Calico.'
  look: ['Object metadata.annotations.cni\.projectcalico\.org/ipAddrsNoIpam']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to use ipAddrs instead'}
  seen: 'plugin type="calico" failed (add): requested feature is not enabled: ip_addrs_no_ipam'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/k8s/k8s.go
- says: 'usePodCidr found but there is no IPv4 CIDR configured'
  lasts: true
  means: 'Calico takes the addresses of pods from the range of the node, and this node has none for IPv4'
  cure: 'Give the cluster an IPv4 pod range (--cluster-cidr and --allocate-node-cidrs=true of kube-controller-manager), or use usePodCidrIPv6 in a cluster with IPv6 only.'
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'plugin type="calico" failed (add): usePodCidr found but there is no IPv4 CIDR configured'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/k8s/k8s.go
- says: 'Unable to modify IP pools while Calico API server is unavailable'
  lasts: true
  means: 'the address pools in Installation default were changed, but the API server of Calico, through which the Tigera operator writes them, is not ready'
  cure: 'Bring the pods in namespace calico-apiserver to Ready. If object APIServer default does not exist, create it. Pods keep their addresses meanwhile.'
  look: ['Pods calico-apiserver k8s-app=calico-apiserver', 'Pods calico-system k8s-app=calico-apiserver']
  run:
  - {changes: 'echo ''{"apiVersion":"operator.tigera.io/v1","kind":"APIServer","metadata":{"name":"default"},"spec":{}}'' | kubectl create -f -', if: 'if APIServer default does not exist'}
  seen: 'TigeraStatus ippools Degraded: Unable to modify IP pools while Calico API server is unavailable'
  source: https://github.com/tigera/operator/blob/master/pkg/controller/ippool/pool_controller.go
- says: 'flannel config not found in etcd store'
  lasts: true
  means: 'Flannel reads its configuration from etcd and finds none there, or one that was written with the old API of etcd'
  cure: 'Write it again with the new API: ETCDCTL_API=3 etcdctl put /coreos.com/network/config and the same JSON as before (Network must be the pod range). Or start Flannel with --kube-subnet-mgr, which needs no etcd.'
  run:
  - {changes: 'ETCDCTL_API=3 etcdctl put /coreos.com/network/config ''<the same json as before>''', on: 'a control-plane node', if: 'with the endpoints and certificates that Flannel uses'}
  seen: 'Couldn''t fetch network config: flannel config not found in etcd store. Did you create your config using etcdv3 API?'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/subnet/etcd/registry.go
- says: 'missing {family} address on n.Spec.PodCIDRs'
  lasts: true
  means: 'Flannel shall carry {family}, but this node has no pod range of that family'
  cure: 'Give kube-controller-manager both ranges in --cluster-cidr (IPv4,IPv6); nodes that exist keep their old range and must join again. Otherwise set EnableIPv6 to false in net-conf.json of Flannel.'
  look: ['Node spec.podCIDRs', 'ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'if pods need no IPv6, to set EnableIPv6 to false'}
  seen: 'Error registering network: failed to acquire lease: missing IPv6 address on n.Spec.PodCIDRs'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/subnet/kube/kube.go
- says: 'invalid characters detected in the given network name'
  lasts: true
  means: 'the name of the network in the configuration of Calico has signs that it does not allow'
  cure: 'Use only letters a to z, digits and the signs _ . - in the field name of 10-calico.conflist (ConfigMap calico-config), or of spec.config in the NetworkAttachmentDefinition that calls Calico.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap calico-config', if: 'if the name is in the configuration of Calico'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if it is in a definition that calls Calico'}
  seen: 'plugin type="calico" failed (add): invalid characters detected in the given network name. Only letters a-z, numbers 0-9, and symbols _.- are supported'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/internal/pkg/utils/utils.go
- says: 'Could not fetch rule set generation id: Invalid argument'
  lasts: true
  means: 'iptables needs the kernel module nf_tables, and the running kernel does not have it'
  cure: 'Reboot the node if its kernel was updated since it started: the modules of the running kernel are gone then. Otherwise load nf_tables, or let iptables-legacy be used on this node.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe nf_tables', on: '{node}'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'plugin type="portmap" failed (add): running [/usr/sbin/iptables -t nat -C CNI-HOSTPORT-DNAT --wait]: exit status 3: iptables v1.8.10 (nf_tables): Could not fetch rule set generation id: Invalid argument'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/ipmasq_iptables_linux.go
- says: 'Could not fetch rule set generation id: Permission denied'
  lasts: true
  means: 'the container runs iptables without the capability NET_ADMIN'
  cure: 'Give the container the capability NET_ADMIN (securityContext.capabilities.add), or privileged: true, and let it run as root. The Pod Security level of the namespace must allow that.'
  look: ['Object spec.containers.*.securityContext']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'unless a chart or an operator owns it'}
  seen: 'iptables v1.8.11 (nf_tables): Could not fetch rule set generation id: Permission denied (you must be root)'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/ipmasq_iptables_linux.go
- says: 'container veth name provided ({iface}) already exists'
  restart_cures: true
  means: 'the network namespace of the pod still has {iface} from an earlier try that was not cleaned up'
  cure: 'Delete the pod; a new one gets a network namespace of its own. If it fails again, restart the container runtime on {node}; running containers go on.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if the new pod fails too, with containerd'}
  seen: 'plugin type="bridge" failed (add): container veth name provided (eth0) already exists'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/link_linux.go
- says: 'container veth name ("{iface}") peer provided'
  restart_cures: true
  means: 'the network namespace of the pod still has {iface} from an earlier try that was not cleaned up'
  cure: 'Delete the pod; a new one gets a network namespace of its own. If it fails again, restart the container runtime on {node}; running containers go on.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if the new pod fails too, with containerd'}
  seen: 'plugin type="bridge" failed (add): container veth name ("eth0") peer provided ("veth3f1c02ab") already exists'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/link_linux.go
- says: 'Another app is currently holding the xtables lock'
  weak: true
  means: 'another program holds the lock of iptables for long, mostly kube-proxy with very many Services or a firewall that rewrites its rules all the time'
  cure: 'It is tried again, so a single message is harmless. If pods wait long for their network, stop the program that rewrites rules, or let kube-proxy use the mode nftables.'
  seen: 'running [/usr/sbin/iptables -t nat -N CNI-DN-0a1 --wait]: exit status 4: Another app is currently holding the xtables lock. Perhaps you want to use the -w option?'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/ipmasq_iptables_linux.go
- says: 'failed to enable IPv6 for interface "{iface}"'
  lasts: true
  means: 'the network gives {iface} an IPv6 address, but IPv6 is switched off on the node'
  cure: 'Remove the IPv6 range from the NetworkAttachmentDefinition or the pod network. Or switch IPv6 on: boot the node without ipv6.disable=1 and set net.ipv6.conf.all.disable_ipv6=0.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to remove the IPv6 range'}
  - {reads: 'cat /proc/cmdline; sysctl net.ipv6.conf.all.disable_ipv6', on: '{node}'}
  seen: 'failed to enable IPv6 for interface "net1" (net/ipv6/conf/net1/disable_ipv6=): open /proc/sys/net/ipv6/conf/net1/disable_ipv6: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ipam/ipam_linux.go
- says: 'link {iface} still has tentative addresses after'
  lasts: true
  means: 'the node could not finish the check whether the IPv6 address of {iface} is free, mostly because the network sends its own packets back'
  cure: 'Look for a loop or a mirror port on the switch, for bond members that repeat multicast, and for a second host with the same address. With addresses that are surely unique, set net.ipv6.conf.default.accept_dad=0 by the plugin tuning.'
  seen: 'failed to settle addresses for "net1": link net1 still has tentative addresses after 10 seconds'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/addr_linux.go
- says: 'must be called as chained plugin'
  lasts: true
  means: 'the network uses a helper such as portmap, bandwidth or firewall alone, but such a plugin only adds to what another one made'
  cure: 'Write the configuration as a list: "plugins": [ first the plugin that makes the interface (bridge, macvlan), then the helper ].'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error adding container to network "web": plugin type="portmap" failed (add): must be called as chained plugin'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/meta/portmap/main.go
- says: 'IPAM config missing ''ipam'' key'
  lasts: true
  means: 'the configuration of the network does not say where its addresses come from'
  cure: 'Add "ipam" inside the plugin that makes the interface, not beside it; for example {"type": "whereabouts", "range": "192.168.20.0/24"}.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error adding container to network "storage": plugin type="macvlan" failed (add): IPAM config missing ''ipam'' key'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/config.go
- says: 'the ''ip'' field is expected to be in CIDR notation, got: ''{ip}'''
  lasts: true
  means: 'the pod asks for the address {ip} without the length of its network'
  cure: 'Write it with the length in the annotation k8s.v1.cni.cncf.io/networks, such as {ip}/24.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'plugin type="static" failed (add): the ''ip'' field is expected to be in CIDR notation, got: ''192.168.20.7'''
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/static/main.go
- says: 'RangeStart {ip} not in network {net}'
  lasts: true
  means: 'rangeStart of the network is {ip}, which lies outside of its subnet {net}'
  cure: 'Correct rangeStart, rangeEnd or subnet in the NetworkAttachmentDefinition. New pods use it at once.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="host-local" failed (add): invalid range set 0: RangeStart 192.168.30.10 not in network 192.168.20.0/24'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/range.go
- says: 'RangeEnd {ip} not in network {net}'
  lasts: true
  means: 'rangeEnd of the network is {ip}, which lies outside of its subnet {net}'
  cure: 'Correct rangeStart, rangeEnd or subnet in the NetworkAttachmentDefinition. New pods use it at once.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="host-local" failed (add): invalid range set 0: RangeEnd 192.168.21.250 not in network 192.168.20.0/24'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/range.go
- says: 'failed to locate iptables:'
  lasts: true
  means: 'the network masks addresses (ipMasq), and iptables is not installed on the node'
  cure: 'Install iptables on the node. On systems that only have nftables, set "ipMasqBackend": "nftables" in the bridge configuration, with CNI plugins 1.6 or later.'
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install iptables', on: '{node}', if: 'on Debian and Ubuntu'}
  - {changes: 'dnf install iptables-nft', on: '{node}', if: 'on RHEL 9 and its kin'}
  seen: 'plugin type="bridge" failed (add): failed to locate iptables: exec: "iptables": executable file not found in $PATH'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/ipmasq_iptables_linux.go
- says: 'the VF {pci} does not have a interface name or a dpdk driver'
  lasts: true
  means: 'no driver is bound to the virtual function {pci}, or it still belongs to another pod'
  cure: 'See whether {pci} has a network interface on the node. If it has no driver, bind iavf, mlx5_core or vfio-pci to it, as deviceType of the SriovNetworkNodePolicy says; if a dead pod holds it, restart the SR-IOV device plugin of the node.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'if a dead pod holds it'}
  - {reads: 'lspci -k -s {pci}', on: '{node}'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): the VF 0000:3b:02.1 does not have a interface name or a dpdk driver'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/config/config.go
- says: 'OOMKilled'
  in: [whereabouts]
  means: 'the memory limit of whereabouts is too small for this cluster: up to release 0.9.3 every node reads all pods and all address pools'
  cure: 'Raise the memory limit of DaemonSet whereabouts to 512Mi or more. Release 0.9.4 and later read them once in the cluster only. Until it runs, addresses of deleted pods stay taken.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset whereabouts --limits=memory=512Mi', if: 'if no chart owns the DaemonSet (restarts every whereabouts pod)'}
  seen: 'container whereabouts: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/5f17aebc
- says: 'only interested in networks whose IPAM type is ''whereabouts''. This one was: {type}'
  in: [whereabouts-controller]
  weak: true
  lasts: true
  means: 'a network of another kind ({type}) stops the node slice controller of whereabouts up to release 0.9.3, so that no node gets its part of the range'
  cure: 'Upgrade whereabouts to 0.9.4 or later, which passes over such networks. Until then, leave node_slice_size out of the networks that use whereabouts.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'until the upgrade, for each network with node_slice_size'}
  seen: 'error syncing ''default/storage'': only interested in networks whose IPAM type is ''whereabouts''. This one was: host-local, requeuing'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/5448379c
- says: '{file}: error parsing configuration list: unexpected end of JSON input'
  lasts: true
  means: 'the file {file} on the node is cut off, as happens when the node lost power while the network plugin wrote it'
  cure: 'Delete the file on the node and restart the pod of the network plugin there, which writes it anew. Running pods keep their network.'
  run:
  - {changes: 'rm {file}', on: '{node}', if: 'if {file} is the file that is cut off'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the network plugin on {node}>', if: 'then'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'cni config load failed: failed to load CNI config list file /etc/cni/net.d/01-kube-ovn.conflist: error parsing configuration list: unexpected end of JSON input: invalid cni config: failed to load cni config'
  source: https://github.com/kubeovn/kube-ovn/pull/7035
- says: 'error parsing configuration: missing ''type'''
  lasts: true
  means: 'the configuration of a network does not say which CNI plugin makes it'
  cure: 'Add "type" (macvlan, ipvlan, bridge or another one) to spec.config of the NetworkAttachmentDefinition. In a list of plugins each needs its own.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error parsing configuration: missing ''type'''
  source: https://github.com/containerd/containerd/blob/main/vendor/github.com/containernetworking/cni/libcni/conf.go
- says: 'unable to set up nftables rules for port mappings: {...}Operation not supported'
  lasts: true
  means: 'the plugin portmap in release 1.6.0 writes a rule for nftables that many kernels refuse'
  cure: 'Install release 1.6.1 or later of the CNI plugins on the node (file portmap in its plugin folder); or set backend: iptables for portmap in the configuration of the network.'
  seen: 'plugin type="portmap" failed (add): unable to set up nftables rules for port mappings: /dev/stdin:13:1-182: Error: Could not process rule: Operation not supported'
  source: https://github.com/containernetworking/plugins/issues/1115
- says: 'failed to open iptables: exec: "iptables": executable file not found'
  lasts: true
  means: 'a pod wants a host port, and the program iptables, with which the plugin portmap opens it, is not installed on this node'
  cure: 'Install iptables (or iptables-nft, xtables-nft) on the node; the pod then starts by itself. Until then each try takes one more address of the node, so stop the pod if that lasts.'
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install iptables', on: '{node}', if: 'on Debian and Ubuntu'}
  - {changes: 'dnf install iptables-nft', on: '{node}', if: 'on RHEL 9 and its kin'}
  seen: 'plugin type="portmap" failed (add): failed to open iptables: exec: "iptables": executable file not found in $PATH'
  source: https://github.com/rancher/rke2-docs/blob/main/docs/known_issues.md
- says: 'Failed to auto-detect host MTU - no interfaces matched the MTU interface pattern'
  in: [calico, canal]
  weak: true
  lasts: true
  means: 'Calico does not know the names of the network cards of this node, so it guesses an MTU of 1460, which is too large in a VPN and too small for jumbo frames'
  cure: 'Set mtuIfacePattern in FelixConfiguration default to a pattern that fits the cards (for example ^((en|wl|ww|sl|ib)[opsx].*|eth.*|bond.*)), or set the MTU by hand: spec.calicoNetwork.mtu of Installation default, or veth_mtu in ConfigMap calico-config. Pods take it when they are made again.'
  run:
  - {changes: 'kubectl edit felixconfigurations.crd.projectcalico.org default', if: 'to set mtuIfacePattern'}
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'or, to set spec.calicoNetwork.mtu with the Tigera operator'}
  - {changes: 'kubectl -n kube-system edit configmap calico-config', if: 'or, to set veth_mtu without it'}
  - {reads: 'ip link', on: '{node}'}
  seen: 'Failed to auto-detect host MTU - no interfaces matched the MTU interface pattern. To use auto-MTU, set mtuIfacePattern to match your host''s interfaces'
  source: https://github.com/projectcalico/calico/blob/master/felix/dataplane/linux/int_dataplane.go
- says: 'Invalid value for --kube-proxy-replacement: {value}'
  lasts: true
  means: 'this release of Cilium does not know the value {value} of kubeProxyReplacement: 1.13 and earlier want strict, partial or disabled, 1.14 and later true or false'
  cure: 'Set kubeProxyReplacement in the values of the Cilium chart to the word that this release knows: strict corresponds to true, disabled and partial to false. Then let the chart be applied again.'
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set kubeProxyReplacement=<word>', if: 'with the word that this release knows'}
  seen: 'level=fatal msg="failed to start: daemon creation failed: unable to initialize kube-proxy replacement options: Invalid value for --kube-proxy-replacement: true" subsys=daemon'
  source: https://github.com/metal-stack/gardener-extension-provider-metal/issues/399
- says: 'kubeProxyReplacement must be explicitly set to a valid value'
  lasts: true
  means: 'the chart of this release of Cilium wants another word for kubeProxyReplacement than the values have (or than it derives from upgradeCompatibility)'
  cure: 'Set kubeProxyReplacement to one of the words in the message. Where kube-proxy runs, that is false (disabled before 1.14). Where none runs it must be true (strict before 1.14), else no Service works.'
  look: ['ConfigMap/cilium-config data.kube-proxy-replacement', 'DaemonSet/kube-proxy status.numberReady']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f <your values> --set kubeProxyReplacement=<word>', if: 'with one of the words in the message'}
  seen: 'execution error at (cilium/templates/cilium-configmap.yaml:71:5): kubeProxyReplacement must be explicitly set to a valid value (true or false) to continue.'
  source: https://github.com/cilium/cilium/issues/27344
- says: 'creating device cilium_vxlan: operation not supported'
  lasts: true
  means: 'the kernel of this node has no module vxlan, with which Cilium links the nodes'
  cure: 'Install the package with the further kernel modules (linux-modules-extra-... on Ubuntu, also for the Raspberry Pi) and run "modprobe vxlan" on the node. Cilium goes on by itself.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe vxlan', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r) && modprobe vxlan', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'setting up vxlan device: creating vxlan device: creating device cilium_vxlan: operation not supported, maybe kernel module for vxlan is not available?'
  source: https://github.com/cilium/cilium/pull/31413
- says: 'Error registering network: operation not supported'
  lasts: true
  means: 'the kernel of this node has no module vxlan, with which Flannel links the nodes'
  cure: 'Install the package with the further kernel modules (linux-modules-extra-... on Ubuntu, also for the Raspberry Pi) or an ordinary kernel of the distribution, and run "modprobe vxlan" on the node. Flannel goes on by itself.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe vxlan', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r) && modprobe vxlan', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'main.go:384] Error registering network: operation not supported'
  source: https://github.com/flannel-io/flannel/issues/441
- says: ':7445: connect: connection refused'
  lasts: true
  means: 'KubePrism, the way by which pods on Talos reach the Kubernetes API at port 7445 of their own node, does not run on this node'
  cure: 'Set machine.features.kubePrism.enabled to true and port to 7445 in the machine configuration of every node; clusters whose configuration was made before Talos 1.6 do not have it. Or give the network plugin the real address of the API server (k8sServiceHost and k8sServicePort of Cilium).'
  run:
  - {disrupts: 'talosctl -n {node} patch machineconfig --patch ''{"machine":{"features":{"kubePrism":{"enabled":true,"port":7445}}}}''', if: 'to switch KubePrism on, and likewise for every node'}
  - {reads: 'talosctl -n {node} get kubeprismstatuses'}
  seen: 'Get "https://127.0.0.1:7445/api/v1/namespaces/kube-system": dial tcp 127.0.0.1:7445: connect: connection refused'
  source: https://github.com/siderolabs/talos/issues/10598
- says: 'Replacing qdisc for {device} failed: operation not supported'
  lasts: true
  means: 'the kernel of this node lacks what Cilium needs to hang its programs on {device} (sch_ingress, cls_bpf), as slim kernels for virtual machines do'
  cure: 'Boot the node with the full kernel of its distribution: on Ubuntu linux-image-generic in place of linux-image-kvm. Then restart the Cilium pod of the node.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'apt-get install linux-image-generic', on: '{node}', if: 'on Ubuntu, before the node is drained and booted with it'}
  seen: 'level=error msg="Error while rewriting endpoint BPF program" error="Failed to replace Qdisc for cilium_host: netlink: Replacing qdisc for cilium_host failed: operation not supported"'
  source: https://github.com/cilium/cilium/issues/14753
- says: 'registering network: operation not supported'
  if: ['Node status.nodeInfo.kernelVersion has raspi']
  lasts: true
  means: 'Ubuntu keeps the module vxlan, with which Flannel links the nodes, in an extra package on the Raspberry Pi'
  cure: 'Install linux-modules-extra-raspi on every such node and restart it.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'apt-get install linux-modules-extra-raspi', on: '{node}'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then, when Ceph can spare the node and it is drained'}
  seen: 'E0816 09:27:54.402647       1 main.go:330] Error registering network: operation not supported'
  source: https://github.com/flannel-io/flannel/issues/1747
- says: 'node {node_name} does not have an IPv6 address'
  lasts: true
  means: 'IPv6 is switched on in Cilium, but the Node object {node_name} has no IPv6 address, without which newer releases do not start'
  cure: 'Start the kubelet of the node with both addresses: --node-ip=IPV4,IPV6. If the cluster has no IPv6, set ipv6.enabled of Cilium to false.'
  look: ['Node/{node_name} status.addresses', 'ConfigMap/cilium-config data.enable-ipv6']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set ipv6.enabled=false', if: 'if the cluster has no IPv6'}
  seen: 'level=error msg="unable to connect to get node spec from apiserver" error="node node-1 does not have an IPv6 address" subsys=daemon'
  source: https://github.com/cilium/cilium/issues/37817
- says: 'Can''t find library for match `{match}'
  lasts: true
  means: 'the node has a firewall rule with match {match}, which the iptables of the pod network cannot read, and it gives up over it'
  cure: 'Find the rules with "-m {match}" on the node and what writes them, write them another way, and restart the node or delete them by hand. Then restart the pod.'
  run:
  - {reads: 'iptables-save | grep -e ''-m {match}''', on: '{node}'}
  seen: 'failed to install iptables rules: unable to run ''iptables -t filter -S'' iptables command: exit status 1 stderr="Can''t find library for match `iface''\n"'
  source: https://github.com/cilium/cilium/issues/22546
- says: 'cached result: decoding version from network config: unexpected end of JSON input'
  lasts: true
  means: 'the node was cut off while it noted the network of this pod, which left an empty file, and so the pod cannot be taken down'
  cure: 'Delete the empty files in /var/lib/cni/results of the node (and in /var/lib/cni/flannel, if it exists): find /var/lib/cni -type f -size 0 lists them. The pod then ends by itself.'
  run:
  - {changes: 'find /var/lib/cni/results -type f -size 0 -print -delete', on: '{node}'}
  - {changes: 'find /var/lib/cni/flannel -type f -size 0 -print -delete', on: '{node}', if: 'if that folder exists'}
  seen: 'error killing pod: failed to "KillPodSandbox" with KillPodSandboxError: "rpc error: code = Unknown desc = failed to destroy network for sandbox \"4285\": failed to get network \"cbr0\" cached result: decoding version from network config: unexpected end of JSON input"'
  source: https://github.com/containerd/containerd/issues/8197
- says: 'OverlappingRangeIPReservation.whereabouts.cni.cncf.io "{ip}" {...}invalid: [spec.range: Required value'
  lasts: true
  means: 'the definition (CRD) of OverlappingRangeIPReservation in this cluster is a faulty one, as some releases of the NVIDIA network operator bring it, and wants fields that whereabouts does not have'
  cure: 'Apply the CRD file of your whereabouts release (doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml in its repository) over it.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'with the release of whereabouts that runs'}
  seen: 'error at storage engine: OverlappingRangeIPReservation.whereabouts.cni.cncf.io "10.0.0.1" is invalid: [spec.range: Required value, spec.allocations: Required value]'
  source: https://github.com/Mellanox/network-operator/issues/1685
- says: 'range set {first} overlaps with {second}'
  lasts: true
  means: 'the configuration of the network gives the same addresses in two ranges of host-local'
  cure: 'Correct ipam in the NetworkAttachmentDefinition or in the file in /etc/cni/net.d of the node: give either subnet or ranges, not both, and no address twice.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if the ranges are those of this definition'}
  seen: 'failed to setup network for sandbox "4c1": range set 0 overlaps with 1'
  source: https://github.com/containerd/containerd/issues/2804
- says: 'the ''address'' field is expected to be in CIDR notation, got: ''{address}'''
  means: 'the NetworkAttachmentDefinition gives the fixed address {address} without the length of its network'
  cure: 'Write the address with its prefix in ipam.addresses, for example 192.168.20.5/24.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error adding container to network "storage": the ''address'' field is expected to be in CIDR notation, got: ''192.168.20.5'''
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/static/main.go
- says: 'requested ip {ip} is subnet''s gateway'
  means: 'the pod asks for address {ip}, which the network definition reserves for its gateway'
  cure: 'Ask for another address in the annotation of the pod, or correct gateway in the ipam part of the NetworkAttachmentDefinition.'
  look:
  - 'Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks'
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to ask for another address'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to correct gateway'}
  seen: 'error adding container to network "storage": failed to allocate for range 0: requested ip 192.168.20.1 is subnet''s gateway'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/allocator.go
- says: 'chained master failure. PrevResult lacks a single named interface'
  means: 'the ipvlan network has no master, and the plugin before it in the list did not make exactly one interface to build on'
  cure: 'Name the interface of the host in master of the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error adding container to network "storage": chained master failure. PrevResult lacks a single named interface'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/ipvlan/ipvlan.go
- says: 'no net directory under pci device {pci}'
  lasts: true
  means: 'the device {pci} that the pod shall get has no network interface at the moment: it is bound to another driver, such as vfio-pci, or already in another pod'
  cure: 'See which driver holds the device. Bind it to its network driver again, or take a resource whose devices are meant for the kernel.'
  run:
  - {reads: 'lspci -k -s {pci}', on: '{node}'}
  seen: 'failed to find host device: no net directory under pci device 0000:3b:02.1'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/host-device/host-device.go
- says: 'DHCP option Subnet Mask not found in DHCPACK'
  means: 'the DHCP server of this network answers without a subnet mask, so the pod cannot use the address'
  cure: 'Let the DHCP server send option 1 (subnet mask) for this network, or use whereabouts instead of dhcp as ipam.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to use whereabouts instead of dhcp'}
  seen: 'error adding container to network "storage": error calling DHCP.Allocate: DHCP option Subnet Mask not found in DHCPACK'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/dhcp/lease.go
- says: 'cannot set hairpin mode and promiscuous mode at the same time'
  means: 'the bridge network has both hairpinMode and promiscMode, which exclude each other'
  cure: 'Take one of the two out of the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="bridge" name="storage" failed (add): cannot set hairpin mode and promiscuous mode at the same time'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go
- says: 'cannot use IPAM when DisableContainerInterface flag is set'
  means: 'the bridge network shall leave the interface of the pod switched off (disableContainerInterface), and yet give it an address'
  cure: 'Remove disableContainerInterface from the NetworkAttachmentDefinition if pods need addresses, as those of Ceph do; else remove ipam.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="bridge" name="storage" failed (add): cannot use IPAM when DisableContainerInterface flag is set'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go
- says: 'Could not find node with node name'
  in: ['whereabouts']
  means: 'whereabouts was not told the name of its node, or a wrong one, so addresses of deleted pods are never freed'
  cure: 'In the DaemonSet of whereabouts take NODENAME from spec.nodeName (fieldRef), as its manifest has it.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts'}
  seen: 'could not create the pod networks controller: Could not find node with node name ''''.: resource name may not be empty'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/controlloop/pod.go
- says: 'could not find a plugin configuration in {dir}'
  means: 'Multus waits for the configuration of the main network of the cluster in {dir}, and none came'
  cure: 'Install or repair the main network (Calico, Cilium, Flannel, Kube-OVN) first. If it writes to another directory, as on K3s and RKE2, mount that directory into the Multus pod.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if the main network runs and writes to another directory'}
  seen: 'failed to find the primary CNI plugin: could not find a plugin configuration in /host/etc/cni/net.d'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/generator.go
- says: 'the primary CNI Configuration does not feature the network name'
  means: 'the configuration of the main network in /etc/cni/net.d has no name, which Multus needs'
  cure: 'Add "name" to that file, or let the main network write it again by restarting its pod on the node.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the main network on {node}>', if: 'to have the file written again'}
  seen: 'could not override the network name: the primary CNI Configuration does not feature the network name: map[cniVersion:0.3.1 plugins:[]]'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/generator.go
- says: 'LoadDelegateNetConfList: a plugin delegate must have the ''type'' field'
  means: 'the first plugin in the list of a NetworkAttachmentDefinition has no type'
  cure: 'Give every entry of "plugins" its "type", such as macvlan or bridge.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'Multus: [rook-ceph/rook-ceph-osd-0]: error loading k8s delegates k8s args: LoadDelegateNetConfList: a plugin delegate must have the ''type'' field'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/types/conf.go
- says: 'time out while waiting to acquire exclusive lock on [{file}]'
  means: 'an earlier start or stop of a pod with the same SR-IOV device still hangs and holds the lock {file}'
  cure: 'Wait until the other pod is gone. If none is left with this device, end the hanging process sriov on the node.'
  run:
  - {disrupts: 'kill <process id>', on: '{node}', if: 'only if no pod with this device is left'}
  - {reads: 'pgrep -a sriov', on: '{node}'}
  seen: 'cmdDel() error obtaining lock for device [0000:3b:02.1]: time out while waiting to acquire exclusive lock on [/var/lib/cni/sriov/pci/vfs/0000:3b:02.1]'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/utils/pci_allocator.go
- says: 'LoadConf(): vlan id {id} invalid: value must be in the range'
  means: 'the SR-IOV network asks for VLAN {id}, and only 0 to 4094 exist'
  cure: 'Correct vlan in the SriovNetwork or the NetworkAttachmentDefinition. A definition that an SriovNetwork made is changed only there.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork made the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): vlan id 4095 invalid: value must be in the range 0-4094'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/config/config.go
- says: 'cilium-local:0": context deadline exceeded'
  restart_cures: true
  means: 'the Cilium agent of this node no longer answers requests for new pods, though running pods still have their network'
  cure: 'Delete the Cilium pod of this node; it starts anew and the waiting pods follow. If it comes back, upgrade Cilium.'
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}'}
  seen: 'Unable to create endpoint: Put "http://localhost/v1/endpoint/cilium-local:0": context deadline exceeded'
  source: https://github.com/cilium/cilium/issues/22826
- says: 'could not find a plugin configuration in {dir}'
  if: ['Node status.nodeInfo.kubeletVersion has +k3s']
  lasts: true
  means: 'K3s keeps the configuration of the network in /var/lib/rancher/k3s/agent/etc/cni/net.d, and Multus looks in another folder of the node'
  cure: 'Install Multus with the folders of K3s: confDir /var/lib/rancher/k3s/agent/etc/cni/net.d and binDir /var/lib/rancher/k3s/data/cni (before October 2024 /var/lib/rancher/k3s/data/current/bin).'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'without a chart, to correct the host paths of cni and cnibin'}
  - {reads: 'ls /var/lib/rancher/k3s/agent/etc/cni/net.d', on: '{node}'}
  seen: 'failed to find the primary CNI plugin: could not find a plugin configuration in /host/etc/cni/net.d'
  source: https://docs.k3s.io/networking/multus-ipams
- says: 'error adding container to network "multus-cni-network"'
  lasts: true
  means: 'Multus calls itself: on {node} it took its own configuration for that of the network of the cluster, as 00-multus.conf was the first file when it started'
  cure: 'On {node} delete /etc/cni/net.d/00-multus.conf, then delete the Multus pod of that node: it finds the configuration of the real network and writes its own anew. Pods that wait get their network by themselves. To keep it from coming back name that file in the arguments of Multus (--multus-master-cni-file-name).'
  run:
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'if the file of the real network lies beside it'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'ls /etc/cni/net.d', on: '{node}'}
  seen: 'error adding container to network "multus-cni-network": [rook-ceph/x/1:public-net]: error adding container to network "public-net"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1089
- says: 'no allocated node slice for node'
  if: ['Node metadata.name has .']
  lasts: true
  means: 'this node is called {value}, but whereabouts before 0.9.4 looks for the slice under the short host name'
  cure: 'Upgrade whereabouts to 0.9.4 or later together with its DaemonSet manifest, which writes the full name of the node to the host.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'echo {node} > /etc/cni/net.d/whereabouts.d/nodename', on: '{node}', if: 'until the upgrade'}
  seen: 'error at storage engine: no allocated node slice for node'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/f424ee5543768db8f3ae204471bc606b7227e4fb
- says: 'timeout contacting kube-api, failed to patch node "{node_name}"'
  means: 'flannel could not write its address to Node {node_name}: the API server does not answer, or the ClusterRole flannel may not patch nodes/status'
  cure: 'Read the error at the end of the line. For "forbidden", apply the manifest or chart of this flannel release again. Otherwise make the address of the Service kubernetes reachable from this node, which kube-proxy does.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'for "forbidden", without a chart'}
  seen: 'timeout contacting kube-api, failed to patch node "worker-1". Error: context deadline exceeded'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/subnet/kube/kube.go
- says: 'error waiting for nodeController to sync state'
  means: 'flannel could not read the list of nodes within its time limit: the API server is unreachable or overloaded, or the cluster has some thousand nodes and flannel is older than 0.27.1'
  cure: 'Check that this node reaches the API server. With more than 5000 nodes upgrade flannel to 0.27.1 or later, or raise EVENT_QUEUE_DEPTH of container kube-flannel above the number of nodes.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n kube-flannel set env daemonset/kube-flannel-ds -c kube-flannel EVENT_QUEUE_DEPTH=<more than the number of nodes>', if: 'with more than 5000 nodes (restarts every Flannel pod)'}
  seen: 'Failed to create SubnetManager: error waiting for nodeController to sync state: context deadline exceeded'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/subnet/kube/kube.go
- says: 'failed to find IPv6 address for interface {iface}'
  in: ['kube-flannel', 'flannel']
  lasts: true
  means: 'flannel runs with EnableIPv6, but interface {iface} of this node has no global IPv6 address'
  cure: 'Give {iface} an IPv6 address, or choose another interface with --iface. If pods need no IPv6, set EnableIPv6 to false in net-conf.json of ConfigMap kube-flannel-cfg, and restart flannel.'
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'to choose another interface with --iface'}
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'or, if pods need no IPv6'}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'after that change, to restart every Flannel pod'}
  - {reads: 'ip -6 -br addr', on: '{node}'}
  seen: 'Failed to find any valid interface to use: failed to find IPv6 address for interface eth0'
  source: https://github.com/flannel-io/flannel/blob/master/pkg/ipmatch/match.go
- says: 'flushHostIPUpdates'
  in: ['calico', 'canal']
  restart_cures: true
  means: 'felix crashes while the address of a node changes, as Calico before 3.28.3 and Calico 3.29.0 do'
  cure: 'calico-node starts again by itself. Upgrade Calico to 3.28.3, 3.29.1 or later.'
  look: ['Object spec.containers.*.image']
  seen: 'github.com/projectcalico/calico/felix/calc.(*EventSequencer).flushHostIPUpdates(0xc0005a2000)'
  source: https://github.com/projectcalico/calico/pull/9466
- says: 'failed to create host netlink handle: protocol not supported'
  lasts: true
  means: 'the kernel of this node has no XFRM, which Calico 3.27.3, 3.28.0 and older ask for although they do not need it'
  cure: 'Upgrade Calico to 3.27.4, 3.28.1 or later. Until then load the kernel module xfrm_user on the node, if its kernel has it.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe xfrm_user', on: '{node}'}
  seen: 'plugin type="calico" failed (add): failed to create host netlink handle: protocol not supported'
  source: https://github.com/projectcalico/calico/pull/8710
- says: 'loadbalancer.poolContains'
  in: ['calico', 'canal']
  lasts: true
  means: 'calico-kube-controllers meets an allocated address that cannot be read, and Calico before 3.32 crashes on that'
  cure: 'Upgrade Calico to 3.32 or later, which pass over that address.'
  look: ['Object spec.containers.*.image']
  seen: 'github.com/projectcalico/calico/kube-controllers/pkg/controllers/loadbalancer.poolContains({0xc0006a21b0, 0x0})'
  source: https://github.com/projectcalico/calico/pull/11212
- says: 'recalculateRoutesForDirtyCIDRs'
  in: ['calico', 'canal']
  lasts: true
  means: 'Calico before 3.27 crashes with the eBPF dataplane and IPv6 as soon as it meets an IPv4 route'
  cure: 'Upgrade Calico to 3.27 or later, or switch off IPv6 in felix (ipv6Support false in FelixConfiguration default) if no pod has an IPv6 address.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"ipv6Support":false}}''', if: 'only if no pod has an IPv6 address'}
  seen: 'github.com/projectcalico/calico/felix/dataplane/linux.(*bpfRouteManager).recalculateRoutesForDirtyCIDRs(0xc000a4e000)'
  source: https://github.com/projectcalico/calico/commit/f2188250676f75ca29a90de0459b31a3beec9e7b
- says: 'could not extract the CNI command args: missing CNI_'
  releases: 'multus <4.3.0'
  lasts: true
  means: 'the container runtime asks Multus for its state or for a cleanup, as CNI 1.1 provides, and the thick plugin of this release expects a pod with every call'
  cure: 'Upgrade Multus to 4.3.0 or later, daemon and shim together. Or set cniVersion in the configuration of Multus to 1.0.0, so that the runtime does not make these calls.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'with cniVersion at 1.0.0 or lower, to restart every Multus pod'}
  seen: 'CNI request failed with status 400: could not extract the CNI command args: missing CNI_CONTAINERID'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/ec08b5fa8bd42ff7de388e7c6a06ec48afde5f6d
- says: 'timed out waiting for endpoint status file ''{file}'''
  means: 'felix did not report in time that the rules of the new pod are in place, for which the CNI configuration of Calico waits (policy_setup_timeout_seconds)'
  cure: 'Bring the calico-node pod of {node} to Ready. If it is, check that endpointStatusPathPrefix in FelixConfiguration default is not empty and names the folder of the message.'
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  run:
  - {changes: 'kubectl edit felixconfigurations.crd.projectcalico.org default', if: 'if calico-node is Ready, to correct endpointStatusPathPrefix'}
  seen: 'timed out waiting for endpoint status file ''/var/run/calico/endpoint-status/k8s-web'': context deadline exceeded'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/wait/wait.go
- says: 'runtime config DeviceID {device} not found or unsupported'
  means: 'the device plugin gave the pod the device {device}, which no longer exists on the node, as after a new count of virtual functions'
  cure: 'Restart the SR-IOV device plugin on {node}, so that it reads the devices again, and delete the pod.'
  look: ['Node status.allocatable']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'first'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it runs again'}
  seen: 'failed to load netconf: runtime config DeviceID 0000:03:02.1 not found or unsupported'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/host-device/host-device.go
- says: 'interface needs to be set for ingress policy'
  lasts: true
  means: 'the CNI configuration has an ingressPolicy for plugin firewall, but no plugin bridge before it'
  cure: 'Put the plugin bridge first in the list of the NetworkAttachmentDefinition, or take ingressPolicy out.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'interface needs to be set for ingress policy "same-bridge", make sure to chain "firewall" plugin with "bridge"'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/meta/firewall/ingresspolicy.go
- says: 'backend was requested but configuration contains'
  lasts: true
  means: 'the plugin portmap is set to nftables or iptables, but has options that only the other one knows'
  cure: 'Take the options out that the line names, or take out "backend", so that the plugin chooses by itself.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if portmap is part of this definition'}
  seen: 'nftables backend was requested but configuration contains iptables-specific options [markMasqBit]'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/meta/portmap/main.go
- says: 'BPF masquerade requires NodePort'
  in: ['cilium']
  lasts: true
  means: 'bpf.masquerade is on while kubeProxyReplacement is off; newer releases of Cilium refuse to start with that instead of using iptables'
  cure: 'Set bpf.masquerade to false in the values of the chart, which is the smaller change. Or set kubeProxyReplacement to true with k8sServiceHost and k8sServicePort, and remove kube-proxy only when all cilium pods are Ready.'
  look: ['ConfigMap/cilium-config data.enable-bpf-masquerade', 'ConfigMap/cilium-config data.kube-proxy-replacement']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set bpf.masquerade=false', if: 'as the smaller change'}
  seen: 'level=fatal msg="failed to start: daemon creation failed: BPF masquerade requires NodePort (--enable-node-port=\"true\")"'
  source: https://github.com/cilium/cilium/issues/30609
- says: 'minimal supported kernel version is {wanted}; kernel version that is running is: {kernel}'
  in: ['cilium']
  lasts: true
  means: 'the kernel {kernel} of this node is too old for this release of Cilium, which needs {wanted}'
  cure: 'Upgrade the kernel of the node, or go back to the last release of Cilium that ran. Upgrade no other node before that.'
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system rollback cilium <revision that worked>', if: 'to go back (restarts every Cilium pod)'}
  seen: 'level=fatal msg="kernel version: NOT OK: minimal supported kernel version is >=5.10.0; kernel version that is running is: 5.4.0"'
  source: https://docs.cilium.io/en/latest/operations/system_requirements/
- says: 'netkit devices need kernel'
  in: ['cilium']
  lasts: true
  means: 'bpf.datapathMode is netkit, but the kernel of this node is older than 6.7 or was built without CONFIG_NETKIT'
  cure: 'Set bpf.datapathMode to veth in the values of the chart, or upgrade the kernel of all nodes first.'
  look: ['Node status.nodeInfo.kernelVersion', 'ConfigMap/cilium-config data.datapath-mode']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set bpf.datapathMode=veth', if: 'unless the kernels are upgraded first'}
  seen: 'level=fatal msg="netkit devices need kernel 6.7.0 or newer and CONFIG_NETKIT"'
  source: https://docs.cilium.io/en/latest/operations/system_requirements/
- says: 'No IPs available in pools: ['
  if: ['ConfigMap/multus-daemon-config data.daemon-config\.json has .conflist']
  releases: 'multus <=4.3.0'
  lasts: true
  means: 'Multus of this release loses a part of the Calico configuration that clusterNetwork names as a .conflist file, so deleted pods do not give their addresses back'
  cure: 'Let calico-kube-controllers run: it frees such addresses after 15 minutes. "calicoctl ipam check" counts them. Upgrade Multus to a release after 4.3.0.'
  look: ['Pods calico-system k8s-app=calico-kube-controllers', 'Pods kube-system k8s-app=calico-kube-controllers']
  run:
  - {reads: 'calicoctl ipam check'}
  seen: 'plugin type="calico" failed (add): failed to request IPv4 addresses: No IPs available in pools: [10.42.0.0/16]'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/6597fa65f546b05317e890990d338818e7662b27
- says: 'failed to set vf {vf} vlan{...}: operation not supported'
  lasts: true
  means: the card behind this network cannot set a VLAN on its virtual functions, as no InfiniBand card can
  cure: 'Look at the physical card with "ip link show" on the node. If it says link/infiniband, use the plugin ib-sriov (SriovIbNetwork of the SR-IOV operator) instead of sriov. If it is Ethernet, try "ip link set NAME vf 0 vlan 0" there: if that fails too, the card needs another driver or firmware.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link set <card> vf 0 vlan 0', on: '{node}', if: 'if the card is Ethernet and no pod uses its function 0'}
  - {reads: 'ip link show', on: '{node}'}
  seen: 'error adding container to network "sriov-net": SRIOV-CNI failed to configure VF "failed to set vf 2 vlan configuration - id 0, qos 0 and proto 802.1q: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/issues/208
- says: 'failed to set vf {vf} link state to {state} operation not supported'
  lasts: true
  means: the NetworkAttachmentDefinition fixes the link state of the virtual function, which the driver of this card cannot do
  cure: Remove link_state from spec.config of the NetworkAttachmentDefinition (linkState in the SriovNetwork), then delete the waiting pod.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <operator-namespace> patch sriovnetworks.sriovnetwork.openshift.io {nad} --type merge -p ''{"spec":{"linkState":null}}''', if: 'if an SriovNetwork made the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'SRIOV-CNI failed to configure VF "failed to set vf 28 link state to 1: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/issues/119
- says: 'failed to set vf {vf} min_tx_rate to {low} Mbps: max_tx_rate to'
  lasts: true
  means: the card refuses the limits for speed that the NetworkAttachmentDefinition gives to its virtual function
  cure: 'Let min_tx_rate be no higher than max_tx_rate, and both no higher than the speed of the card. Many cards and drivers have no lower limit at all: then remove min_tx_rate.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork made the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to configure VF "failed to set vf 1 min_tx_rate to 100 Mbps: max_tx_rate to 200 Mbps: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/docs/configuration-reference.md
- says: 'failed to get VF information: "lstat /sys/bus/pci/devices/{pci}/physfn'
  lasts: true
  means: 'the device plugin gave the pod the device {pci}, which is no virtual function: it is a whole card, or the card of a virtual machine'
  cure: On hardware let the selectors of the device plugin match virtual functions only (their own device ID, driver and pfNames), and see that sriov_numvfs is above 0 after a reboot. In a virtual machine use the plugin host-device instead of sriov.
  run:
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'on hardware, to correct the selectors'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'in a virtual machine, to use host-device'}
  - {reads: 'grep -H . /sys/class/net/*/device/sriov_numvfs', on: '{node}'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): failed to get VF information: "lstat /sys/bus/pci/devices/0000:41:00.0/physfn/net: no such file or directory"'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/352
- says: 'LoadConf(): non-zero vlan id must be configured to set vlan'
  lasts: true
  means: the SR-IOV network sets a VLAN priority or protocol but no VLAN number
  cure: Add vlan with a number from 1 to 4094 to the NetworkAttachmentDefinition, or remove vlanQoS and vlanProto.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork made the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): non-zero vlan id must be configured to set vlan QoS to a non-zero value'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/config/config.go
- says: 'sriov_numvfs: cannot allocate memory'
  lasts: true
  means: 'the node has no room for virtual functions in its PCI address space: SR-IOV is switched off in the BIOS, or the BIOS keeps that space too small'
  cure: 'Switch on SR-IOV (and "Above 4G decoding" or "MMIO above 4G") in the BIOS of the node. If it is on, add pci=realloc to the kernel arguments and reboot the node.'
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'lastSyncError: write /sys/bus/pci/devices/0000:3b:00.1/sriov_numvfs: cannot allocate memory'
  source: https://github.com/openshift/openshift-docs/pull/32619
- says: 'sriov_numvfs: no space left on device'
  lasts: true
  means: the network card has no interrupts left for virtual functions, since its drivers took them all for the many processors of this node
  cure: If you need no RDMA on this card, add irdma to the blacklist of kernel modules and reboot the node. Otherwise ask for fewer virtual functions, or take a newer driver of the card.
  run:
  - {changes: 'echo ''blacklist irdma'' > /etc/modprobe.d/blacklist-irdma.conf', on: '{node}', if: 'if you need no RDMA on this card, before the node is drained and rebooted'}
  - {disrupts: 'kubectl -n <namespace> edit sriovnetworknodepolicies.sriovnetwork.openshift.io <policy>', if: 'otherwise, with the SR-IOV operator (it drains the nodes), to lower numVfs'}
  seen: 'lastSyncError: write /sys/bus/pci/devices/0000:3b:00.0/sriov_numvfs: no space left on device'
  source: https://github.com/openshift/sriov-network-operator/pull/1185
- says: 'cannot config SRIOV device: NumVfs ({wanted}) is larger than TotalVfs ({most})'
  lasts: true
  means: 'a SriovNetworkNodePolicy asks for {wanted} virtual functions, and the card of this node has only {most}'
  cure: 'Lower numVfs in the policy to {most} or less. If {most} is 0, switch on SR-IOV in the BIOS of the node and in the firmware of the card.'
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"numVfs":{most}}}''', if: 'if {most} is above 0 (the operator drains the nodes of the policy)'}
  seen: 'cannot config SRIOV device: NumVfs (64) is larger than TotalVfs (8)'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-operator/pull/304
- says: 'VF {iface} GUID is not valid'
  lasts: true
  means: 'the virtual function {iface} of the InfiniBand card has no GUID yet, without which it cannot join the network'
  cure: 'Give it one on the node ("ip link set PF vf N node_guid ..." and port_guid, then bind its driver anew), or let ib-kubernetes or the SR-IOV operator do it. A fixed guid in the NetworkAttachmentDefinition works for a single pod.'
  run:
  - {changes: 'ip link set <card> vf <number> node_guid <guid>', on: '{node}', if: 'with a GUID that is unique in the fabric'}
  - {changes: 'ip link set <card> vf <number> port_guid <guid>', on: '{node}', if: 'and, before its driver is bound anew'}
  seen: 'infiniBand SRI-OV CNI failed to configure VF "VF ib4 GUID is not valid"'
  source: https://github.com/k8snetworkplumbingwg/ib-sriov-cni/issues/66
- says: RDMA subsystem namespace awareness mode is set to shared
  lasts: true
  means: this node shares its RDMA devices among all containers, and the network wants to move one into the pod
  cure: 'Write "options ib_core netns_mode=0" into a file below /etc/modprobe.d of the node, drain it and reboot it; the mode cannot change while containers run. Or set rdmaIsolation to false in the network.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'echo ''options ib_core netns_mode=0'' >> /etc/modprobe.d/ib_core.conf', on: '{node}', if: 'to isolate RDMA, before the node is drained and rebooted'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to set rdmaIsolation to false'}
  seen: RDMA subsystem namespace awareness mode is set to shared, expecting it to be set to exclusive
  source: https://github.com/k8snetworkplumbingwg/rdma-cni/blob/master/README.md
- says: 'dhcp.sock: bind: address already in use'
  lasts: true
  means: the DHCP daemon of the CNI plugins finds its own socket file from before a hard shutdown of this node, and ends over it
  cure: 'Remove /run/cni/dhcp.sock on the node while the daemon is down; its pod then starts, and waiting pods follow. In RKE2 this comes back after each hard shutdown while the init container of its DHCP DaemonSet cleans the wrong folder: upgrade RKE2.'
  run:
  - {changes: 'rm -f /run/cni/dhcp.sock', on: '{node}', if: 'while the DHCP daemon is down'}
  seen: 'Error getting listener: listen unix /run/cni/dhcp.sock: bind: address already in use'
  source: https://github.com/rancher/rke2/issues/10423
- says: 'found: failed to Statfs "/var/run/netns/{netns}": no such file or directory'
  lasts: true
  means: the Multus daemon does not see the networks of new pods, since this system keeps them in another folder than /run/netns, as Talos does
  cure: In DaemonSet kube-multus-ds set the host path of volume host-run-netns to /var/run/netns (on Talos) and keep mountPropagation HostToContainer. Waiting pods follow by themselves.
  look: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'cannot set "" interface name to "eth0": validateIfName: no net namespace /var/run/netns/cni-e05e22ed found: failed to Statfs "/var/run/netns/cni-e05e22ed": no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1260
- says: 'failed to make veth pair: operation not supported'
  lasts: true
  means: the kernel of this node has no module veth, mostly since the kernel was upgraded and its old modules removed before the reboot
  cure: 'Reboot the node if its running kernel (uname -r) has no folder below /lib/modules any more: drain it first and set noout if it has OSDs. Otherwise install the package with the extra modules of the kernel and run "modprobe veth".'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe veth', on: '{node}'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'if the running kernel has no folder in /lib/modules, once noout is set and the node is drained'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'plugin type="bridge" failed (add): failed to make veth pair: operation not supported'
  source: https://github.com/containernetworking/plugins/blob/main/pkg/ip/link_linux.go
- says: 'could not add "{bridge}": operation not supported'
  lasts: true
  means: 'the kernel of this node has no module bridge, so the bridge {bridge} cannot be made'
  cure: 'Run "modprobe bridge" on the node. If the module is not found, reboot into the installed kernel (drain the node first) or install the package with its extra modules.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe bridge', on: '{node}'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'failed to create bridge "cni0": could not add "cni0": operation not supported'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go
- says: 'adding link: operation not supported'
  lasts: true
  means: the pod has a limit for its bandwidth, and the kernel of this node has no module ifb, with which the plugin bandwidth sets it
  cure: 'Run "modprobe ifb" on the node and add ifb to a file below /etc/modules-load.d. Or remove the annotations kubernetes.io/ingress-bandwidth and egress-bandwidth from the pod.'
  run:
  - {changes: 'modprobe ifb && echo ifb >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'plugin type="bandwidth" failed (add): adding link: operation not supported'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/meta/bandwidth/ifb_creator.go
- says: 'plugin type="bandwidth" failed (add): create qdisc: no such file or directory'
  lasts: true
  means: the pod has a limit for its bandwidth, and the kernel of this node has no module sch_tbf, which keeps to it
  cure: 'Run "modprobe sch_tbf" on the node; install the package with the extra modules of the kernel if it is not found. Or remove the bandwidth annotations from the pod.'
  run:
  - {changes: 'modprobe sch_tbf', on: '{node}'}
  seen: 'plugin type="bandwidth" failed (add): create qdisc: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/meta/bandwidth/ifb_creator.go
- says: 'failed to find bridge {bridge}'
  lasts: true
  means: 'the Open vSwitch that the plugin ovs asks on this node has no bridge {bridge}, which the NetworkAttachmentDefinition names'
  cure: 'Create it on every node ("ovs-vsctl add-br {bridge}"); the plugin makes no bridges. If it is there, a second Open vSwitch runs on the node: set socket_file in /etc/cni/net.d/ovs.d/ovs.conf to the database that has the bridge.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ovs-vsctl add-br {bridge}', on: '{node}', if: 'if no Open vSwitch of the node has it, and likewise on every node'}
  - {reads: 'ovs-vsctl list-br', on: '{node}'}
  seen: 'error adding container to network "work-network": failed to find bridge ovs-br1'
  source: https://github.com/k8snetworkplumbingwg/ovs-cni/issues/223
- says: failed to connect to ovsdb
  means: 'the plugin ovs finds no Open vSwitch on this node: it does not run, or its socket lies elsewhere'
  cure: 'Start Open vSwitch on the node (service openvswitch-switch, or the pods ovs-ovn of Kube-OVN). If it runs, set socket_file in /etc/cni/net.d/ovs.d/ovs.conf to its db.sock, for example unix:/run/openvswitch/db.sock.'
  look: ['Pods kube-system app=ovs']
  run:
  - {changes: 'systemctl enable --now openvswitch-switch', on: '{node}', if: 'without Kube-OVN, on Debian and Ubuntu'}
  - {reads: 'ls -l /run/openvswitch/db.sock; cat /etc/cni/net.d/ovs.d/ovs.conf', on: '{node}'}
  seen: '"ovs": error in getting result from AddNetwork: failed to connect to ovsdb error: Invalid socket file'
  source: https://github.com/k8snetworkplumbingwg/ovs-cni/issues/119
- says: 'failed to confirm that link ({link}) exists'
  lasts: true
  means: 'the bond network wants to join the interface {link}, which the pod does not have yet'
  cure: In annotation k8s.v1.cni.cncf.io/networks name the networks of the single interfaces first and the bond last, and write their interface names (net1, net2) under links of the bond. Set linksInContainer to true.
  look:
  - 'Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks'
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions <name of the bond network>', if: 'to correct links and linksInContainer'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to put the bond last, unless an operator owns it'}
  seen: 'failed to retrieve link objects from configuration file (&{}), error: failed to confirm that link (net1) exists, error: Link not found'
  source: https://github.com/k8snetworkplumbingwg/bond-cni/blob/master/README.md
- says: failed to run multus-daemon with root
  lasts: true
  means: the Multus daemon was started as an ordinary user, and it needs root
  cure: 'Give container kube-multus of DaemonSet kube-multus-ds securityContext privileged: true without runAsUser and runAsNonRoot, as in the manifest of the release. If a policy changes the pod, exempt its namespace.'
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.securityContext'
  - 'DaemonSet/kube-multus-ds spec.template.spec.securityContext'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'failed to run multus-daemon with root: <nil>, now running in uid: 1000'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- says: failed to create new watcher for
  in: [kube-multus, multus, rke2-multus]
  lasts: true
  means: this node has used up its inotify instances, so Multus cannot watch the configuration of the network and ends
  cure: 'Set fs.inotify.max_user_instances=8192 in a file below /etc/sysctl.d on the node and run "sysctl --system"; then delete the Multus pod.'
  run:
  - {changes: 'echo fs.inotify.max_user_instances=8192 > /etc/sysctl.d/99-inotify-instances.conf && sysctl -p /etc/sysctl.d/99-inotify-instances.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'failed to create new watcher for "/host/etc/cni/net.d": too many open files'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/server/config/manager.go
- says: 'cannot get cniVersion in master CNI config file "{file}"'
  lasts: true
  means: 'the configuration of the default network on this node, {file}, has no cniVersion, which Multus needs'
  cure: 'Add "cniVersion": "0.3.1" to {file} through whatever writes it (the ConfigMap or chart of the default network), then delete the Multus pod of the node. If the file belongs to a network that was removed, delete the file.'
  run:
  - {changes: 'rm /etc/cni/net.d/<file>', on: '{node}', if: 'if the file belongs to a network that was removed'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once the file has a cniVersion or is gone'}
  seen: 'failed to create multus config: cannot get cniVersion in master CNI config file "/host/etc/cni/net.d/10-flannel.conflist": <nil>'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: multus-conf-file is not found
  lasts: true
  means: Multus is told to use a ready-made configuration (--multus-conf-file), and that file is not in its pod
  cure: Set --multus-conf-file=auto in the arguments of the DaemonSet, so that Multus writes the configuration itself. Or mount the ConfigMap with the file at that path.
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'multus-conf-file is not found: stat /tmp/multus-conf/00-multus.conf: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: more than one default network is specified
  lasts: true
  means: annotation v1.multus-cni.io/default-network of the pod names several networks, and only one can be the default
  cure: Leave one network in v1.multus-cni.io/default-network of the pod template, and write the others into k8s.v1.cni.cncf.io/networks.
  look: ['Object metadata.annotations.v1\.multus-cni\.io/default-network']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'unless an operator owns it'}
  seen: 'tryLoadK8sPodDefaultNetwork: more than one default network is specified: net-a,net-b'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'getPodResources: failed to list pod resources'
  means: the kubelet of this node does not tell Multus which devices it gave to the pod
  cure: Restart the kubelet on the node. If it goes on, stop the kubelet, remove /var/lib/kubelet/pod-resources/kubelet.sock and start it again; running pods stay up meanwhile.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  - {disrupts: 'systemctl stop kubelet && rm -f /var/lib/kubelet/pod-resources/kubelet.sock && systemctl start kubelet', on: '{node}', if: 'if it goes on'}
  seen: 'getPodResources: failed to list pod resources, &{0xc000398000}.Get(_) = _, rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/717
- says: 'no ''type''; perhaps this is supposed to be a .conflist?'
  lasts: true
  means: a file of the node that a network comes from holds a list of plugins, but its name ends in .conf
  cure: Rename the file to .conflist. If the network has its own NetworkAttachmentDefinition, write the configuration into its spec.config instead and remove the file.
  run:
  - {changes: 'mv -n <file>.conf <file>.conflist', on: '{node}', if: 'with the file that the message names'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to write the configuration into spec.config'}
  seen: 'error loading CNI config file /etc/cni/multus/net.d/20-storage.conf: no ''type''; perhaps this is supposed to be a .conflist?'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'number of ''Ready'' host checkers'
  lasts: true
  means: the nodes cannot reach the pods in the public network of Ceph, or those pods cannot answer them; volumes would not mount
  cure: 'Give every node an interface in that network (a macvlan "shim" on the same card, since macvlan never talks to its own host) and a route to the range of the pods over it. Add a route back to the range of the nodes under ipam.routes of the NetworkAttachmentDefinition. With IPv6 use Rook 1.19.9, 1.20.4 or later: older tools fail there in any case.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link add public-shim link <master interface> type macvlan mode bridge && ip addr add <address of the node with length> dev public-shim && ip link set public-shim up', on: 'every node', if: 'until its next boot'}
  - {changes: 'ip route add <range of the pods> dev public-shim', on: 'each node', if: 'and there'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to add the route back under ipam.routes'}
  seen: 'RESULT: multus validation test failed: multus validation test timed out: number of ''Ready'' host checkers [0] is not the number expected [3]'
  source: https://github.com/rook/rook/pull/18141
- says: 'number of ''Ready'' clients'
  lasts: true
  means: pods in the Multus networks for Ceph do not all reach each other, mostly since a switch, a hypervisor or a firewall drops the packets between nodes
  cure: If only the clients on the node of the web server get ready, allow promiscuous mode, forged transmits and several MAC addresses per port on switches and hypervisors, and open the firewall between the nodes. If those too fail, look at range and VLAN of the NetworkAttachmentDefinition. Do not install a CephCluster before the test succeeds.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'multus validation test failed: multus validation test timed out: number of ''Ready'' clients [9] is not the number expected [27]'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/multus/validation.go
- says: 'host checker pods are not yet ''Running'''
  lasts: true
  means: the Multus test of Rook may not start pods in the network of the host, which its checks need
  cure: 'Give the test a service account that may do so: apply deploy/examples/multus-validation-test-openshift.yaml of Rook on OpenShift and add --service-account=multus-validation-test. Elsewhere set the label pod-security.kubernetes.io/enforce=privileged on the namespace.'
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl apply -f deploy/examples/multus-validation-test-openshift.yaml', if: 'on OpenShift, in the source of Rook'}
  - {changes: 'kubectl label namespace {object_ns} pod-security.kubernetes.io/enforce=privileged --overwrite', if: 'elsewhere, to allow privileged pods in the namespace'}
  seen: 'multus validation test timed out: all 3 host checker pods are not yet ''Running'': found 0'
  source: https://github.com/rook/rook/pull/14230
- says: 'client pods are not yet ''Running'''
  means: Multus cannot give the test pods of Rook an interface or an address in the networks for Ceph
  cure: 'Repair the network of the test pods multus-validation-test-client-...: mostly the range of the NetworkAttachmentDefinition is too small for all daemons (about ten addresses for each node), its master interface is missing on a node, or Multus does not run there.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config', 'Pods {ns} app=multus-validation-test-client']
  seen: 'multus validation test timed out: all 128 client pods are not yet ''Running'': found 96'
  source: https://github.com/rook/rook/issues/12491
- says: 'image pull daemonset for node type "{type}" expects zero scheduled pods'
  lasts: true
  means: 'no node fits the placement that the configuration of the Multus test gives for {type}'
  cure: 'Correct nodeSelector and tolerations of nodeTypes.{type} in the configuration of the test: labels must be those of the storage nodes, and each of their taints needs a toleration.'
  seen: 'expected number of image pull pods not yet ready: image pull daemonset for node type "storage-nodes" expects zero scheduled pods'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/multus/resources.go
- says: 'node types must not overlap: node type "{one}" has overlap with node type "{other}"'
  lasts: true
  means: 'a node belongs to both {one} and {other} in the configuration of the Multus test'
  cure: Choose nodeSelector and tolerations of the two types so that each node fits only one of them.
  seen: 'node types must not overlap: node type "storage" has overlap with node type "worker"'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/multus/resources.go
- says: 'failed to create validation test config object{...}already exists'
  means: an earlier Multus test of Rook left its objects in this namespace
  cure: 'Run "rook multus validation cleanup" with the same --namespace in the operator pod, wait until its pods are gone, and start the test again.'
  run:
  - {changes: 'kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- rook multus validation cleanup --namespace {object_ns}', if: 'with the namespace of the test'}
  seen: 'failed to create validation test config object [&ConfigMap{...}]: configmaps "multus-validation-test-owner" already exists'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/multus/resources.go
- says: unhealthy spiderpool-agent backend
  means: the spiderpool-agent of this node does not answer, and it gives out the addresses
  cure: Bring the spiderpool-agent pod of this node to Running. Waiting pods follow by themselves.
  look:
  - 'Pods kube-system app.kubernetes.io/component=spiderpool-agent'
  - 'Pods spiderpool app.kubernetes.io/component=spiderpool-agent'
  seen: 'error adding container to network "macvlan": unhealthy spiderpool-agent backend, failed to check: dial unix /var/run/spidernet/spiderpool.sock: connect: connection refused'
  source: https://github.com/spidernet-io/spiderpool/blob/main/cmd/spiderpool/cmd/command_add.go
- says: 'spiderpool IP allocation error{...}all IP addresses used'
  lasts: true
  means: all addresses of the SpiderIPPools that this pod may use are given out
  cure: Add addresses to spec.ips of the pool, or name a second pool for the network. If ALLOCATED-IP-COUNT is far above the number of pods, restart spiderpool-controller, which frees the addresses of pods that are gone.
  run:
  - {changes: 'kubectl edit spiderippools.spiderpool.spidernet.io <pool>', if: 'to add addresses to spec.ips'}
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment spiderpool-controller', if: 'if far more addresses are allocated than pods exist'}
  seen: 'spiderpool IP allocation error: [POST /ipam/ip][500] postIpamIpFailure  failed to allocate IP addresses in standard mode: failed to allocate any IPv4 IP address to eth0 from IPPools [storage-v4]: all IP addresses used out'
  source: https://github.com/spidernet-io/spiderpool/issues/1034
- says: 'unmatched {what} affinity of IPPool {pool}'
  lasts: true
  means: 'the SpiderIPPool {pool} is kept for other {what}s than the one of this pod, and no other pool is left'
  cure: 'Widen the affinity in the spec of SpiderIPPool {pool}, or name a pool that fits in annotation ipam.spidernet.io/ippools of the pod template.'
  run:
  - {changes: 'kubectl edit spiderippools.spiderpool.spidernet.io {pool}', if: 'to widen the affinity'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'or, to name another pool'}
  seen: 'no IPPool available, all IPv4 IPPools [storage-v4] of net1 filtered out: unmatched Node affinity of IPPool storage-v4'
  source: https://github.com/spidernet-io/spiderpool/blob/main/pkg/ipam/allocate.go
- says: 'with an conflicting ip {ip}'
  lasts: true
  means: 'another machine in the network already uses {ip}, the address that Spiderpool gave to the pod'
  cure: Add the addresses that other machines use to spec.excludeIPs of the SpiderIPPool; the pod then gets another one. The MAC address at the end of the message tells which machine it is.
  run:
  - {changes: 'kubectl edit spiderippools.spiderpool.spidernet.io <pool>', if: 'to add {ip} to spec.excludeIPs'}
  seen: 'ip conflict: pod''s interface net1 with an conflicting ip 10.6.0.21, 10.6.0.21 is located at 00:50:56:b4:0d:fe'
  source: https://github.com/spidernet-io/spiderpool/blob/main/pkg/networking/networking/ipam_detection.go
- says: 'failed calling webhook "spidersubnet.spiderpool.spidernet.io"{...}could not find the requested resource'
  lasts: true
  means: the feature SpiderSubnet is switched off in Spiderpool, and a SpiderSubnet was to be created
  cure: Set enableSpiderSubnet to true in ConfigMap spiderpool-conf and restart spiderpool-agent and spiderpool-controller. Or use a SpiderIPPool instead.
  run:
  - {changes: 'kubectl -n <namespace> edit configmap spiderpool-conf', if: 'to set enableSpiderSubnet'}
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment/spiderpool-controller daemonset/spiderpool-agent', if: 'then, to restart all their pods'}
  seen: 'Internal error occurred: failed calling webhook "spidersubnet.spiderpool.spidernet.io": the server could not find the requested resource'
  source: https://github.com/spidernet-io/spiderpool/blob/main/docs/usage/faq.md
- says: in overlay mode, it detects that the current interface is first interface named
  lasts: true
  means: the plugin coordinator of Spiderpool is set to mode overlay, but the network is the first one of the pod
  cure: Set mode of the plugin coordinator to auto (or underlay) in the SpiderMultusConfig or NetworkAttachmentDefinition.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit spidermultusconfigs.spiderpool.spidernet.io {nad}', if: 'if a SpiderMultusConfig made the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: when creating interface eth0 in overlay mode, it detects that the current interface is first interface named eth0, this plugin should not work for it. please modify in the CNI configuration
  source: https://github.com/spidernet-io/spiderpool/blob/main/cmd/coordinator/cmd/utils.go
- says: 'invalid range start IP: {start}'
  lasts: true
  means: 'the range of a whereabouts network begins with {start}, which is no address'
  cure: Write range as one network (192.168.200.0/24), or as first address, hyphen, last address and length without blanks (192.168.200.10-192.168.200.90/24).
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="whereabouts" failed (add): invalid range start IP: 192.168.200'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'failed to find plugin "{plugin}" in path'
  if: ['Node status.nodeInfo.osImage has Talos']
  lasts: true
  means: 'Talos brings only a few CNI plugins itself, and {plugin} is not among them'
  cure: Add an init container with the image ghcr.io/siderolabs/install-cni (command /install-cni.sh, folder /opt/cni/bin of the node mounted at /host/opt/cni/bin) to DaemonSet kube-multus-ds. Waiting pods follow by themselves.
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'error adding container to network "macvlan-static": failed to find plugin "macvlan" in path [/opt/cni/bin]'
  source: https://github.com/siderolabs/talos/discussions/7583
- says: 'error reading cached NetConf in {dir} with name'
  lasts: true
  means: the SR-IOV network of this pod was never finished, and the plugin sriov before 2.6.1 fails for ever when it shall clean up after it
  cure: Upgrade the plugin sriov (image of DaemonSet kube-sriov-cni-ds, or the SR-IOV operator) to 2.6.1 or later; the pod then ends by itself. Look in its older events why the network could not be made.
  seen: 'delegateDel: error invoking DelegateDel - "sriov": error in getting result from DelNetwork: error reading cached NetConf in /var/lib/cni/sriov with name 0e1d5bd3d2cd-net1'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/issues/119
- says: 'unable to find any IPv6 address in networks ''{networks}'''
  if: ['CephCluster spec.network.provider = multus']
  lasts: true
  means: 'the CephCluster asks for IPv6, and the Multus network gave this pod no IPv6 address in {networks}'
  cure: Give the NetworkAttachmentDefinition a range of IPv6, and write the same into spec.network.addressRanges of the CephCluster. If its annotation network-status lacks the whole interface, delete the pod, so that Multus makes it.
  look: ['CephCluster spec.network.addressRanges', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod {pod}', if: 'if network-status lacks the whole interface'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if the network has no range of IPv6'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'and to write the same into spec.network.addressRanges'}
  seen: 'unable to find any IPv6 address in networks ''fd00:20::/64'' interfaces '''''
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/network-providers.md
- says: 'failed to create vlan: operation not supported'
  lasts: true
  means: the kernel of this node has no module 8021q, which VLAN interfaces need
  cure: 'Load it with "modprobe 8021q" and write 8021q into /etc/modules-load.d/cni.conf. If it is not found, install the package with the extra modules of the kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe 8021q && echo 8021q >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'plugin type="vlan" failed (add): failed to create vlan: operation not supported'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/vlan/vlan.go
- says: 'failed to set vf {vf} trust flag to {state} operation not supported'
  lasts: true
  means: the SR-IOV network wants a trusted virtual function, which the driver of this card does not know
  cure: Remove trust from spec.config of the NetworkAttachmentDefinition (trust in the SriovNetwork), or take a newer driver of the card.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork made the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to configure VF "failed to set vf 3 trust flag to on: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/sriov/sriov.go
- says: The requested MTU for bond is bigger than that of the
  lasts: true
  means: the bond network asks for larger packets than its single interfaces carry
  cure: Lower mtu in the NetworkAttachmentDefinition of the bond to that of its interfaces, or raise theirs first (physical card, then virtual functions, then bond).
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: invalid MTU (9000). The requested MTU for bond is bigger than that of the slave link (net1), slave MTU (1500)
  source: https://github.com/k8snetworkplumbingwg/bond-cni/blob/master/bond/bond.go
- says: 'image pull pods are not yet ''Running'''
  means: the nodes cannot get or start the image nginx-unprivileged, with which the Multus test of Rook works
  cure: Copy the image into a registry that the nodes reach and name it with --nginx-image (nginxImage in the configuration of the test). This is no fault of Multus.
  seen: 'multus validation test timed out: all 3 image pull pods are not yet ''Running'': found 0'
  source: https://github.com/rook/rook/blob/master/pkg/daemon/multus/validation.go
- says: no web server network info
  means: the first test pod of Rook runs without the Multus interfaces that it asked for
  cure: 'See that a Multus pod runs on its node and that 00-multus.conf is the first file in /etc/cni/net.d there: with another file before it, pods start with their ordinary network only. With Cilium set cni.exclusive to false. Then clean up the test and start it again.'
  look: ['Pods kube-system app=multus', 'ConfigMap/cilium-config data.cni-exclusive']
  run:
  - {changes: 'kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- rook multus validation cleanup --namespace {object_ns}', if: 'once Multus is in charge, before the test is started again'}
  - {reads: 'ls /etc/cni/net.d', on: '{node}'}
  seen: 'continuing: no web server network info: pod has no network status yet: cannot find network status'
  source: https://github.com/rook/rook/issues/12491
- says: '''s mac address wanted: {wanted} but got:'
  lasts: true
  means: systemd or NetworkManager on this node gives the tunnel interface of Flannel another MAC address as soon as it is made, so other nodes send into the void
  cure: 'Create /etc/systemd/network/50-flannel.link on every node with "[Match] OriginalName=flannel*" and "[Link] MACAddressPolicy=none", and exclude flannel* in NetworkManager (unmanaged-devices). Then restart the kube-flannel pod of the node (k3s itself on k3s).'
  run:
  - {changes: 'printf ''[Match]\nOriginalName=flannel*\n[Link]\nMACAddressPolicy=none\n'' > /etc/systemd/network/50-flannel.link', on: '{node}'}
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}', if: 'once NetworkManager leaves flannel* alone too (not on k3s)'}
  seen: 'Error registering network: failed to configure interface flannel.1: flannel.1''s mac address wanted: 36:49:83:64:e0:11, but got: 7e:fa:35:d0:2a:d0'
  source: https://github.com/flannel-io/flannel/issues/1795
- says: 'Error registering network: operation not permitted'
  lasts: true
  means: Flannel may not create its tunnel interface on this node
  cure: Give container kube-flannel of DaemonSet kube-flannel-ds the capabilities NET_ADMIN and NET_RAW, as in the manifest of the release, and set the label pod-security.kubernetes.io/enforce=privileged on its namespace.
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.securityContext']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  - {changes: 'kubectl label namespace kube-flannel pod-security.kubernetes.io/enforce=privileged --overwrite', if: 'to allow privileged pods in its namespace'}
  seen: 'E0112 08:00:00.000000       1 main.go:335] Error registering network: operation not permitted'
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md
- says: failed to read net conf
  in: [kube-flannel]
  lasts: true
  means: the file net-conf.json, which tells Flannel the range of the pods, is not in its pod
  cure: Create ConfigMap kube-flannel-cfg with the key net-conf.json (apply the manifest of Flannel again with your pod range as Network), and see that the DaemonSet mounts it at /etc/kube-flannel.
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart'}
  seen: 'Failed to create SubnetManager: failed to read net conf: open /etc/kube-flannel/net-conf.json: no such file or directory'
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md
- says: error parsing subnet config
  in: [kube-flannel]
  lasts: true
  means: net-conf.json in ConfigMap kube-flannel-cfg is no valid JSON, so Flannel does not start
  cure: Correct net-conf.json in that ConfigMap (commas, quotes, a Network such as 10.244.0.0/16), then restart DaemonSet kube-flannel-ds.
  look: ['ConfigMap/{object_ns}/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n {object_ns} edit configmap kube-flannel-cfg'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart daemonset kube-flannel-ds', if: 'then, to restart every Flannel pod'}
  seen: 'Failed to create SubnetManager: error parsing subnet config: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md
- says: 'no IPv4 addresses found for interface {iface}, retrying'
  means: 'interface {iface}, over which Flannel links the nodes, has lost its address on this node'
  cure: 'Give {iface} its address back (DHCP lease, netplan or NetworkManager, a cable); Flannel then makes its tunnel again by itself.'
  run:
  - {reads: 'ip addr show dev {iface}', on: '{node}'}
  seen: no IPv4 addresses found for interface eth0, retrying
  source: https://github.com/flannel-io/flannel/blob/master/pkg/backend/vxlan/vxlan.go
- says: 'Insufficient openshift.io/{resource}'
  means: 'no node has a free virtual function {resource} of the SR-IOV operator for this pod'
  cure: 'Look under Allocatable of the nodes. If it is 0, the SriovNetworkNodePolicy matches no card there, or the node still applies it (syncStatus of its SriovNetworkNodeState). If all are in use, raise numVfs of the policy: the operator drains the nodes for that, so set noout first.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'if all are in use, first'}
  - {disrupts: 'kubectl -n <namespace> edit sriovnetworknodepolicies.sriovnetwork.openshift.io <policy>', if: 'to raise numVfs or correct nicSelector (the operator drains the nodes)'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'once all OSDs are up again'}
  seen: '0/3 nodes are available: 3 Insufficient openshift.io/storagevfs. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-operator/issues/1028
- says: 'no devices in device pool, skipping creating resource server for {resource}'
  lasts: true
  means: 'the SR-IOV device plugin finds no device on this node that fits the selectors of {resource}'
  cure: 'Compare the selectors of {resource} (vendors, devices, drivers, pfNames) with "lspci -nn" on the node: virtual functions have a device ID of their own. If the node has none after a reboot, create them again (sriov_numvfs) and delete the device plugin pod.'
  look: ['Node status.allocatable']
  run:
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'if the selectors do not fit'}
  - {disrupts: 'echo <number> > /sys/class/net/<card>/device/sriov_numvfs', on: '{node}', if: 'if the card has no virtual functions, until the next boot'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'then'}
  - {reads: 'lspci -nn | grep -iE ''ethernet|infiniband''', on: '{node}'}
  seen: 'I1213 01:31:24.494599  256982 manager.go:116] no devices in device pool, skipping creating resource server for intel_sriov_netdevice'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/189
- says: 'failed to find OVN bridge-mapping for network: "{network}"'
  lasts: true
  means: 'the pod wants the physical network {network}, which OVN-Kubernetes on this node is not told how to reach'
  cure: 'Map {network} to a bridge on every node: with a NodeNetworkConfigurationPolicy under desiredState.ovn.bridge-mappings (localnet: {network}), which OpenShift keeps over reboots. The name must be the one in the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a NodeNetworkConfigurationPolicy that maps {network} to a bridge'}
  seen: 'CNI request failed with status 400: failed bridge mapping validation: failed to find OVN bridge-mapping for network: "storage"'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/cni/cni.go
- says: 'error retrieving pod spec for ''{pod}'': Unauthorized'
  means: the API server refuses the service account token of Flannel on this node, since its signing key was replaced or differs between the API servers
  cure: Delete the kube-flannel pod, so that it gets a new token. If that fails too, make sa.key and sa.pub (the flags --service-account-key-file) the same on all control-plane nodes and restart their API servers; look at the clocks as well.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}'}
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub && date -u', on: 'a control-plane node', if: 'if that fails too, with kubeadm, to compare on all control-plane nodes'}
  seen: 'Failed to create SubnetManager: error retrieving pod spec for ''kube-flannel/kube-flannel-ds-6s6vr'': Unauthorized'
  source: https://github.com/flannel-io/flannel/issues/1797
- says: 'error retrieving pod spec for {...}i/o timeout'
  means: Flannel cannot reach the Kubernetes API through its service address, mostly since kube-proxy does not work on this node
  cure: Bring the kube-proxy pod of this node to Running and look for a firewall between the node and port 6443 of the control plane. Flannel then starts by itself. Without kube-proxy set KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT in DaemonSet kube-flannel-ds to the real address.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n kube-flannel set env daemonset/kube-flannel-ds -c kube-flannel KUBERNETES_SERVICE_HOST=<address of the api server> KUBERNETES_SERVICE_PORT=<port>', if: 'without kube-proxy (restarts every Flannel pod)'}
  seen: 'Failed to create SubnetManager: error retrieving pod spec for ''kube-system/kube-flannel-ds-d47s4'': Get "https://10.96.0.1:443/api/v1/namespaces/kube-system/pods/kube-flannel-ds-d47s4": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/flannel-io/flannel/issues/1409
- says: 'error retrieving pod spec for {...}forbidden'
  lasts: true
  means: ClusterRole flannel is missing or bound to a service account in another namespace than that of Flannel
  cure: Apply the manifest of Flannel again, and see that its ClusterRoleBinding names the namespace in which DaemonSet kube-flannel-ds runs.
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart'}
  seen: 'Failed to create SubnetManager: error retrieving pod spec for ''kube-flannel/kube-flannel-ds-abc'': pods "kube-flannel-ds-abc" is forbidden: User "system:serviceaccount:kube-flannel:flannel" cannot get resource "pods" in API group "" in the namespace "kube-flannel"'
  source: https://github.com/flannel-io/flannel/issues/671
- says: 'Multus: failed to load netconf: unexpected end of JSON input'
  releases: 'multus <4.0'
  lasts: true
  means: a hard reboot cut off the file in which Multus noted the network of this pod, so the pod cannot be cleaned up
  cure: Delete the empty files below /var/lib/cni/multus on the node; the pod then ends by itself, and a new one starts. Its old addresses stay taken in host-local until their files below /var/lib/cni/networks are removed, too.
  run:
  - {changes: 'find /var/lib/cni/multus -type f -size 0 -print -delete', on: '{node}'}
  seen: 'Error deleting rook-ceph_rook-ceph-osd-0 from network multus/multus-cni-network: Multus: failed to load netconf: unexpected end of JSON input'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/948
- says: no matching auto-created IPPool candidate
  means: spiderpool-controller has not made the pool that this pod shall get from its SpiderSubnet
  cure: Read the log of spiderpool-controller. It needs Kubernetes 1.21 or later for SpiderSubnet; on older clusters name a SpiderIPPool in the annotation of the pod instead.
  look:
  - 'Pods kube-system app.kubernetes.io/component=spiderpool-controller'
  - 'Pods spiderpool app.kubernetes.io/component=spiderpool-controller'
  seen: 'failed to get IPPool candidates from Subnet: no matching auto-created IPPool candidate with matchLables'
  source: https://github.com/spidernet-io/spiderpool/blob/main/docs/usage/faq.md
- says: 'error adding container to network {...}gateway {gateway} is unreachable'
  means: 'Spiderpool tests the gateway {gateway} before it starts a pod, and nobody answers there'
  cure: Correct spec.gateway of the SpiderIPPool, or VLAN and cabling of the master interface on this node. If the network of Ceph has no gateway, remove it from the pool or set enableGatewayDetection to false in ConfigMap spiderpool-conf.
  run:
  - {changes: 'kubectl edit spiderippools.spiderpool.spidernet.io <pool>', if: 'to correct or remove spec.gateway'}
  - {changes: 'kubectl -n <namespace> edit configmap spiderpool-conf', if: 'or, if the network has no gateway, to set enableGatewayDetection to false'}
  seen: 'error adding container to network "storage": gateway 10.6.0.1 is unreachable'
  source: https://github.com/spidernet-io/spiderpool/blob/main/pkg/networking/networking/ipam_detection.go
- says: failed to implicitly generate the kubeconfig
  in: [whereabouts]
  lasts: true
  means: the whereabouts pod has no service account token, so it cannot ask the Kubernetes API
  cure: See that DaemonSet whereabouts names serviceAccountName whereabouts and that neither it nor the service account sets automountServiceAccountToken to false. Then delete the pod.
  look:
  - 'DaemonSet/whereabouts spec.template.spec.serviceAccountName'
  - 'DaemonSet/whereabouts spec.template.spec.automountServiceAccountToken'
  run:
  - {disrupts: 'kubectl -n kube-system patch daemonset whereabouts --type merge -p ''{"spec":{"template":{"spec":{"serviceAccountName":"whereabouts","automountServiceAccountToken":true}}}}''', if: 'if the DaemonSet is wrong (restarts every whereabouts pod)'}
  - {changes: 'kubectl -n kube-system patch serviceaccount whereabouts --type merge -p ''{"automountServiceAccountToken":true}''', if: 'if the service account forbids the token'}
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'could not create the pod networks controller: failed to implicitly generate the kubeconfig: open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/cmd/controlloop/controlloop.go
- says: ipam type dhcp is not supported
  lasts: true
  means: the network runs over InfiniBand, whose plugin cannot take addresses by DHCP
  cure: Use whereabouts (or host-local with a range for each node) under ipam of the NetworkAttachmentDefinition.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="ib-sriov" failed (add): ipam type dhcp is not supported'
  source: https://github.com/k8snetworkplumbingwg/ib-sriov-cni/blob/master/README.md
- says: 'LoadConf(): invalid link_state value: {value}'
  lasts: true
  means: 'link_state in the SR-IOV network is {value}, and only auto, enable and disable exist'
  cure: Set link_state in the NetworkAttachmentDefinition (linkState in the SriovNetwork) to auto, enable or disable.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork made the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): invalid link_state value: up'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/master/pkg/config/config.go
- says: bonding requires at least two links, we have
  lasts: true
  means: the bond network names fewer than two interfaces
  cure: Write two or more entries under links in the NetworkAttachmentDefinition of the bond, such as net1 and net2, and give the pod as many single networks before the bond.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'failed to retrieve link objects from configuration file (bond-net1), error: bonding requires at least two links, we have 1'
  source: https://github.com/k8snetworkplumbingwg/bond-cni/blob/master/bond/bond.go
- says: 'insecure permissions on pod info socket directory {dir}'
  lasts: true
  means: 'the folder {dir}, over which pods get their network from OVN-Kubernetes, is open to others than root, so ovnkube-node does not start'
  cure: 'Run "chmod 700 {dir}" as root on the node, or remove the folder; ovnkube-node makes it again at its next start.'
  run:
  - {changes: 'chmod 700 {dir}', on: '{node}'}
  seen: 'insecure permissions on pod info socket directory /var/run/ovn-kubernetes/cni: -rwxr-xr-x'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/cni/cniserver_linux.go
- says: 'Insufficient intel.com/{resource}'
  means: 'no node has a free device {resource} for this pod; with SR-IOV that is a virtual function of an Intel card'
  cure: Look under Allocatable of the nodes. If it is 0, the virtual functions are gone since a reboot (sriov_numvfs) or do not fit the selectors in ConfigMap sriovdp-config; correct that and delete the device plugin pod. If all are in use, make more of them.
  run:
  - {disrupts: 'echo <number> > /sys/class/net/<card>/device/sriov_numvfs', on: 'that node', if: 'if the virtual functions are gone, on each such node until its next boot'}
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'if the selectors do not fit'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod of that node>', if: 'then'}
  seen: '0/1 nodes are available: 1 Insufficient intel.com/intel_sriov_netdevice.'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/189
- says: 'Insufficient mellanox.com/{resource}'
  means: 'no node has a free virtual function {resource} of a Mellanox card for this pod'
  cure: Look under Allocatable of the nodes. If it is 0, the virtual functions are gone since a reboot (sriov_numvfs) or do not fit the selectors in ConfigMap sriovdp-config; correct that and delete the device plugin pod. If all are in use, make more of them.
  run:
  - {disrupts: 'echo <number> > /sys/class/net/<card>/device/sriov_numvfs', on: 'that node', if: 'if the virtual functions are gone, on each such node until its next boot'}
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'if the selectors do not fit'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod of that node>', if: 'then'}
  seen: '0/2 nodes are available: 2 Insufficient mellanox.com/mlnx_sriov.'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/565
- says: 'failed (delete): CmdDel (shim): failed to send CNI request'
  means: the Multus daemon of this node does not answer, so pods there cannot end
  cure: 'Bring the kube-multus-ds pod of this node to Running; the pods then end by themselves. If Multus was removed on purpose, its file /etc/cni/net.d/00-multus.conf is still on the node: delete it there, and the default network takes over.'
  look: ['Pods kube-system app=multus']
  run:
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'only if Multus was removed on purpose'}
  seen: 'failed to destroy network for sandbox "0fa1e6c6a9c1": plugin type="multus-shim" name="multus-cni-network" failed (delete): CmdDel (shim): failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: connection refused'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1146
- says: 'plugin type="multus" name="multus-cni-network" failed (add){...}error waiting for pod: Unauthorized'
  lasts: true
  means: 'the token in the kubeconfig of Multus on this node is no longer valid: it expired, or Multus was removed and left its files behind'
  cure: If Multus is still wanted, delete its pod on this node, which writes a new token. If it was removed, delete 00-multus.conf and the folder multus.d below /etc/cni/net.d on every node; waiting pods then start with the default network.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm -r /etc/cni/net.d/00-multus.conf /etc/cni/net.d/multus.d', on: '{node}', if: 'only if Multus was removed on purpose, and likewise on every node'}
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): Multus: [rook-ceph/rook-ceph-osd-0/abc]: error waiting for pod: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1429
- says: 'failed to find network info for sandbox'
  releases: 'multus =4.2.0'
  means: 'Multus 4.2.0 does not find a new pod at once and then answers without any address, which containerd refuses'
  cure: 'Wait a minute: the kubelet tries again. Upgrade Multus to 4.2.1 or later, since this comes back with pods that start fast or in great number.'
  seen: 'failed to setup network for sandbox "3f0a": failed to find network info for sandbox "3f0a"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/ccfd8f5fe
- says: 'failed to find network info for sandbox'
  means: 'the default network of this node gave the pod an interface but no address for eth0'
  cure: 'Look at the first file in /etc/cni/net.d of the node: its plugin must have an ipam part, and with Multus its clusterNetwork or first delegate must be the network of the cluster. Correct it, then delete the pod.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once the first file is corrected'}
  - {reads: 'ls /etc/cni/net.d; grep -HE ''ipam|clusterNetwork'' /etc/cni/net.d/*.conf*', on: '{node}'}
  seen: 'failed to setup network for sandbox "3f0a": failed to find network info for sandbox "3f0a"'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/sandbox_run.go
- says: 'could not extract the kubernetes runtime args'
  releases: 'multus >=4.2.0, multus <4.3.0'
  lasts: true
  means: 'the container runtime asks Multus whether the network is well, which it does with cniVersion 1.1.0, and the daemon of this release answers only questions about pods, so the node may stay NotReady'
  cure: 'Set cniVersion in ConfigMap multus-daemon-config to 1.0.0 or lower and restart the DaemonSet of Multus, or upgrade it to 4.3.0 or later.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'with cniVersion at 1.0.0 or lower, to restart every Multus pod'}
  seen: 'CNI request failed with status 400: ''could not extract the kubernetes runtime args: invalid CNI_ARG '''''''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/ec08b5fa8
- says: 'error waiting for pod: pod "{pod}" not found'
  releases: 'multus >=4.1.0, multus <4.2.0'
  restart_cures: true
  means: 'the Multus daemon looks for the pod in its own list, which lags behind or has lost its connection to the API server'
  cure: 'Wait two minutes: the kubelet tries again. If all new pods of the node fail so, delete the Multus pod there. Releases from 4.2.0 ask the API server before they give up.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if all new pods of the node still fail after two minutes'}
  seen: 'Multus: [default/web-0/2f0c]: error waiting for pod: pod "web-0" not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/fb03b0f75
- says: 'error setting the networks status, pod was already deleted'
  releases: 'multus <4.2'
  means: 'the pod was deleted while its network was being made'
  cure: 'Nothing to do: the kubelet drops the sandbox by itself. If it comes with pods that still exist, see whether somebody deletes and creates them again and again.'
  seen: 'error setting the networks status, pod was already deleted: SetNetworkStatus: failed to query the pod web-0 in out of cluster comm'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/5892d705d
- says: 'No networks found in /etc/cni/multus/net.d'
  if: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.command has multus-daemon']
  releases: 'multus >=4.0.0, multus <4.2.1'
  lasts: true
  means: 'the NetworkAttachmentDefinition is empty, so its configuration is a file on the node, and the manifest of this release does not show that folder to the Multus daemon'
  cure: 'Mount the host folder /etc/cni/multus/net.d at the same path in the container kube-multus of the DaemonSet, as the manifest of 4.2.1 does, or write the configuration into spec.config of the definition.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'GetNetworkDelegates: failed getting the delegate: GetCNIConfig: err in GetCNIConfigFromFile: No networks found in /etc/cni/multus/net.d'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/19f9283db
- says: 'wrong routes format: <nil>'
  releases: 'multus <4.1'
  lasts: true
  means: 'the pod moves its default route to another network (default-route in its annotation), and this release stumbles when no other route is left'
  cure: 'Upgrade Multus to 4.1.0 or later. Until then, take default-route out of the annotation k8s.v1.cni.cncf.io/networks and set the route in the network itself.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'error setting default gateway in cache: addDefaultGWCacheBytes: wrong routes format: <nil>'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/5fe124932
- says: 'default gateway in cache: {...}not supported version: 1.1.0'
  releases: 'multus <4.2.4'
  lasts: true
  means: 'the pod moves its default route to another network, whose cniVersion is 1.1.0, which this release does not know'
  cure: 'Set cniVersion in the NetworkAttachmentDefinition to 1.0.0, or upgrade Multus to 4.2.4 or later.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error deleting default gateway in cache: not supported version: 1.1.0'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/e091897b4
- says: 'pkg/netutils.deleteDefaultGWResultRoutes'
  releases: 'multus <4.1'
  lasts: true
  means: 'a network has several default routes, and this release crashes when a pod moves its default route away from it'
  cure: 'Leave one default route in the network, or upgrade Multus to 4.1.0 or later.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'gopkg.in/k8snetworkplumbingwg/multus-cni.v4/pkg/netutils.deleteDefaultGWResultRoutes(0xc0003a2000, 0x2, 0x2)'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/da704f8f6
- says: 'connection limit must be greater than 0, got {limit}'
  lasts: true
  means: 'connectionLimit of the Multus daemon is {limit}, and it does not start with less than 1'
  cure: 'Take connectionLimit out of ConfigMap multus-daemon-config, which means no limit, or set it to 1 or more. Then restart the DaemonSet of Multus.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  seen: 'failed start the multus thick-plugin listener: connection limit must be greater than 0, got 0'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- says: 'failed to copy the user provided configuration {file}'
  lasts: true
  means: 'multusConfigFile of the Multus daemon names {file}, which it cannot read or cannot copy into the folder of the network plugins'
  cure: 'Mount {file} into the container kube-multus, or set multusConfigFile to auto in ConfigMap multus-daemon-config: Multus then writes the file itself.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'to set multusConfigFile to auto'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'or, to mount the file'}
  seen: 'failed to copy the user provided configuration /tmp/multus-conf/00-multus.conf: failed to open (READ only) file /tmp/multus-conf/00-multus.conf'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- says: 'failed to load bootstrap kubeconfig {file}'
  lasts: true
  means: 'the Multus daemon shall get a certificate of its own for this node (perNodeCertificate) and does not find {file}, with which it asks for that'
  cure: 'Mount the file at {file} in the container kube-multus, or correct bootstrapKubeconfig in ConfigMap multus-daemon-config. Without perNodeCertificate Multus uses its service account.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'to correct bootstrapKubeconfig'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'or, to mount the file'}
  seen: 'failed to load bootstrap kubeconfig /var/lib/kubelet/kubeconfig: stat /var/lib/kubelet/kubeconfig: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/kubeconfig.go
- says: 'cni-conf-dir is not found'
  lasts: true
  means: 'the folder for the configuration of network plugins that Multus is told to use does not exist in its container'
  cure: 'Let --cni-conf-dir and the mount path of volume cni name the same folder. On k3s its host path is /var/lib/rancher/k3s/agent/etc/cni/net.d.'
  look:
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.args'
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  seen: 'cni-conf-dir is not found: stat /host/etc/cni/net.d: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/thin_entrypoint/main.go
- says: 'parsePodNetworkAnnotation: failed to mac'
  lasts: true
  means: 'the annotation k8s.v1.cni.cncf.io/networks of the pod holds a MAC address that is none'
  cure: 'Correct mac in the annotation of the pod template: six pairs of hexadecimal digits with colons, such as 02:23:45:67:89:01.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'parsePodNetworkAnnotation: failed to mac: address 02:23:45: invalid MAC address'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- says: 'podref: Required value'
  lasts: true
  means: 'an IPPool of whereabouts still holds addresses that a very old release gave out without the name of their pod, and its definition (CRD) has wanted that name since 0.8.0'
  cure: 'Look in spec.allocations of the IPPool for entries without podref. Find the pod by its container id and write podref as NAMESPACE/NAME. Delete an entry only if no pod has that address any more.'
  run:
  - {changes: 'kubectl -n <namespace> edit ippools.whereabouts.cni.cncf.io <pool>', if: 'to write podref, or to remove an entry whose address no pod has'}
  seen: 'IPPool.whereabouts.cni.cncf.io "192.168.20.0-24" is invalid: spec.allocations.17.podref: Required value'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/c06227d4
- says: 'pod ref missing for Allocations'
  in: [whereabouts, ip-]
  means: 'an IPPool of whereabouts holds an address without the name of its pod, so the reconciler never frees it'
  cure: 'Look in spec.allocations of the IPPool for the entry without podref. If no pod has that address (annotation k8s.v1.cni.cncf.io/network-status), delete the entry; otherwise write podref as NAMESPACE/NAME.'
  run:
  - {changes: 'kubectl -n <namespace> edit ippools.whereabouts.cni.cncf.io <pool>', if: 'to write podref, or to remove an entry whose address no pod has'}
  seen: 'pod ref missing for Allocations: IP: 192.168.20.17 is reserved for pod: '
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/reconciler/iploop.go
- says: 'could not parse exclude range, err'
  lasts: true
  means: 'exclude in the ipam part of the NetworkAttachmentDefinition holds something that is neither an address nor a range'
  cure: 'Correct exclude: each entry is an address such as 192.168.20.5 or a range such as 192.168.20.0/28, not FROM-TO. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error at storage engine: could not parse exclude range, err: "invalid CIDR address: 192.168.20.1-192.168.20.9"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/allocate/allocate.go
- says: 'whereabouts/pkg/allocate.skipExcludedSubnets'
  lasts: true
  means: 'exclude in the ipam part of the NetworkAttachmentDefinition holds something that is no range, and whereabouts before 0.6.3 crashes over that'
  cure: 'Write each entry of exclude as a range, a single address with /32, and upgrade whereabouts to 0.6.3 or later.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'github.com/k8snetworkplumbingwg/whereabouts/pkg/allocate.skipExcludedSubnets({0xc00012a000, 0x10, 0x10}, {0xc0000b4018, 0x1, 0x1})'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/e29384d0
- says: 'invalid range start for CIDR {cidr}: {ip}'
  lasts: true
  means: 'range in the ipam part of the NetworkAttachmentDefinition begins with {ip}, which does not lie in {cidr}'
  cure: 'Correct range: in FIRST-LAST/MASK both addresses must lie in one network.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'invalid range start for CIDR 192.168.20.0/24: 192.168.2.10'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/config/config.go
- says: 'netCIDR is not a valid network address'
  lasts: true
  means: 'the network gives each node a share of its addresses (node_slice_size), and its range does not begin with the address of a network'
  cure: 'Write range in the NetworkAttachmentDefinition with the first address of the network, such as 10.8.0.0/16 in place of 10.8.0.1/16.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'netCIDR is not a valid network address'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/iphelpers/iphelpers.go
- says: 'subnetMaskSize must be greater or equal than netMaskSize'
  lasts: true
  means: 'the share of a node (node_slice_size) is larger than the whole range of the network'
  cure: 'Choose a node_slice_size with a greater number than the mask of range: with a range of /16, /24 gives 256 nodes 256 addresses each.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'subnetMaskSize must be greater or equal than netMaskSize'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/iphelpers/iphelpers.go
- says: 'pkg/node-controller.checkIpamConfMatch'
  lasts: true
  means: 'a NetworkAttachmentDefinition uses whereabouts without a range, and the node slice controller before 0.9.1 crashes over that'
  cure: 'Give the definition a range, or delete it if nobody uses it. Upgrade whereabouts to 0.9.1 or later.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'for the definition without a range'}
  seen: 'github.com/k8snetworkplumbingwg/whereabouts/pkg/node-controller.checkIpamConfMatch(...)'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/c903949f
- says: 'error at storage engine: {...}Unauthorized'
  restart_cures: true
  means: 'the token in whereabouts.kubeconfig on this node is no longer valid; releases before 0.9.3 do not renew it, or write the old one again'
  cure: 'Delete the whereabouts pod of this node: it writes the file anew, and waiting pods follow by themselves. Upgrade whereabouts to 0.9.3 or later.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=whereabouts --field-selector spec.nodeName={node}'}
  seen: 'error at storage engine: k8s get error: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/7e5e0a7c
- says: 'failed to retrieve all IP pools: {...}context deadline exceeded'
  in: [whereabouts, ip-]
  means: 'the reconciler of whereabouts does not get all IPPools in its time, so it frees no addresses of dead pods, and the range fills up'
  cure: 'Upgrade whereabouts to 0.8.0 or later, which gives each request 30 seconds and not the whole run. If it stays, see why the API server is slow.'
  seen: 'failed to create the reconcile looper: failed to retrieve all IP pools: context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/61df92c1
- says: 'failed to get pod to verify allocation: {...}is forbidden'
  lasts: true
  means: 'whereabouts looks since 0.9.2 whether a new pod has taken the name of a deleted one, and its ClusterRole does not let it read pods, so no address is freed'
  cure: 'Apply the manifest of the installed whereabouts once more: its ClusterRole whereabouts-cni needs the verb get on pods.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <manifest of the installed whereabouts>', if: 'without a chart'}
  seen: 'failed to get pod to verify allocation: pods "web-0" is forbidden: User "system:serviceaccount:kube-system:whereabouts" cannot get resource "pods" in API group "" in the namespace "default"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/313ddf01
- says: 'failed to get clusterNetwork /{file} in namespace'
  means: 'Multus cannot load /{file}, the configuration of the default network on this node: the file is missing or broken'
  cure: 'Bring the pod of the default network (Calico, Cilium, Flannel, Kube-OVN) on this node to Running; it writes the file. If it now writes a file of another name, restart the Multus pod of this node, so that it takes the new one. Waiting pods follow by themselves.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if the default network runs and now writes a file of another name'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'Multus: [rook-ceph/rook-ceph-osd-1-5c/3f0a]: failed to get clusterNetwork/defaultNetworks: GetDefaultNetworks: failed to get clusterNetwork /host/etc/cni/net.d/05-cilium.conflist in namespace kube-system'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- says: 'k8s args: failed to parse IP address "{ip}"'
  means: 'the annotation k8s.v1.cni.cncf.io/networks of the pod asks for the address {ip}, which is none'
  cure: 'Correct ips in that annotation of the pod template: a list of addresses such as ["192.168.20.9/24"].'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'Multus: [apps/web-0/11]: error loading k8s delegates k8s args: failed to parse IP address "192.168.20.300"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- says: 'k8s args: failed to parse CIDR "{ip}"'
  means: 'the annotation k8s.v1.cni.cncf.io/networks of the pod asks for {ip}, which is no address with the length of its network'
  cure: 'Correct ips in that annotation of the pod template: a list of addresses such as ["192.168.20.9/24"].'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'Multus: [apps/web-0/11]: error loading k8s delegates k8s args: failed to parse CIDR "192.168.20.9/33": invalid CIDR address: 192.168.20.9/33'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- says: 'parsePodNetworkObjectName: Invalid network object (failed at ''/'')'
  means: 'a network in the annotation k8s.v1.cni.cncf.io/networks has more than one slash in its name'
  cure: 'Write it as namespace/name, several of them separated by a comma. For Ceph pods correct spec.network.selectors of the CephCluster, for others the pod template.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'parsePodNetworkAnnotation: parsePodNetworkObjectName: Invalid network object (failed at ''/'')'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- says: 'parsePodNetworkObjectName: Invalid network object (failed at ''@'')'
  means: 'a network in the annotation k8s.v1.cni.cncf.io/networks names more than one interface behind an @'
  cure: 'Write it as namespace/name@interface with a single @. For Ceph pods correct spec.network.selectors of the CephCluster, for others the pod template.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'parsePodNetworkAnnotation: parsePodNetworkObjectName: Invalid network object (failed at ''@'')'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- says: 'saveScratchNetConf: failed to {...}: no space left on device'
  lasts: true
  means: 'the disk of this node with /var/lib/cni is full, so Multus cannot note the networks of new pods'
  cure: 'Free space on the system disk of this node: old logs and unused images first. Leave /var/lib/rook and /var/lib/cni alone, since they hold data of running pods. Waiting pods follow by themselves.'
  run:
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the old journal is not needed'}
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if unused images can be pulled again'}
  - {reads: 'df -h /var/lib/cni; df -i /var/lib/cni', on: '{node}'}
  seen: 'error saving the delegates: saveDelegates: error in saving the delegates : saveScratchNetConf: failed to write container data in the path("/var/lib/cni/multus/3f0a"): open /var/lib/cni/multus/3f0a: no space left on device'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- says: 'saveScratchNetConf: failed to {...}: read-only file system'
  lasts: true
  means: 'Multus may not write to /var/lib/cni on this node: the disk has become read-only, mostly after an error, or the folder is not writable on this system'
  cure: 'Look for errors of the system disk in the kernel log of the node (dmesg). If there are some, empty the node, with Ceph in noout, and repair or replace the disk. Otherwise set cniDir in the configuration of Multus to a folder that can be written.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'if the disk has no errors, to set cniDir of thick Multus'}
  - {reads: 'findmnt -T /var/lib/cni; dmesg -T | grep -iE ''i/o error|read-only''', on: '{node}'}
  seen: 'saveScratchNetConf: failed to write container data in the path("/var/lib/cni/multus/3f0a"): open /var/lib/cni/multus/3f0a: read-only file system'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- says: 'error setting default gateway: network is unreachable'
  means: 'default-route in the annotation of the pod names a gateway that does not lie in the range of that network'
  cure: 'Set default-route in annotation k8s.v1.cni.cncf.io/networks to an address in the range of the NetworkAttachmentDefinition, or remove it. Ceph pods need no default route through the storage network.'
  look:
  - 'Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks'
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'Multus: [rook-ceph/web-0/11]: error setting default gateway: network is unreachable'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- says: 'failed to persist the multus configuration:'
  in: ['kube-multus', 'multus', 'rke2-multus']
  means: 'the Multus daemon cannot write its file 00-multus.conf into the CNI folder of this node: the folder is not there, full or read-only'
  cure: 'Compare cniConfigDir in ConfigMap multus-daemon-config with the mounts of DaemonSet kube-multus-ds: both must name the folder that the container runtime of the node reads (/etc/cni/net.d, on k3s another one). Then look at free space and SELinux on the node.'
  look:
  - 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  - 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'if cniConfigDir is wrong'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if the mount is wrong'}
  - {reads: 'df -h /etc/cni/net.d; ls -ldZ /etc/cni/net.d', on: '{node}'}
  seen: 'failed to persist the multus configuration: open /host/etc/cni/net.d/00-multus.conf: permission denied'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- says: 'failed to unmarshall primary CNI config:'
  restart_cures: true
  means: 'the configuration of the default network on this node was empty or half written when Multus read it, and Multus then leaves its own file 00-multus.conf empty'
  cure: 'Bring the pod of the default network on this node to Running, then delete the Multus pod of this node: it writes 00-multus.conf again. Waiting pods follow by themselves.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once the pod of the default network runs on this node'}
  seen: 'failed to access the primary CNI configuration from /host/etc/cni/net.d/10-calico.conflist: failed to unmarshall primary CNI config: unexpected end of JSON input'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- says: 'failed to add watch on "{dir}" for cni config: no space left on device'
  lasts: true
  means: 'this node has used up its inotify watches (fs.inotify.max_user_watches), so Multus cannot watch its folder and ends'
  cure: 'Raise fs.inotify.max_user_watches on the node, for example to 1048576, in /etc/sysctl.d, so that it lasts. The Multus pod then starts by itself.'
  run:
  - {changes: 'echo fs.inotify.max_user_watches=1048576 > /etc/sysctl.d/99-inotify-watches.conf && sysctl -p /etc/sysctl.d/99-inotify-watches.conf', on: '{node}'}
  seen: 'failed to create the configuration manager for the primary CNI plugin: failed to add watch on "/host/etc/cni/net.d" for cni config: no space left on device'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- says: 'failed to add watch on "{dir}" for cni config: no such file or directory'
  means: 'the folder {dir}, where Multus shall find the default network, does not exist in its container'
  cure: 'Set multusAutoconfigDir in ConfigMap multus-daemon-config to the folder where the default network writes its configuration, as the container sees it, and mount that folder in DaemonSet kube-multus-ds. On k3s it lies below /var/lib/rancher/k3s/agent/etc/cni.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'to correct multusAutoconfigDir'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'to mount that folder'}
  seen: 'failed to add watch on "/host/etc/cni/net.d" for cni config: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- says: 'failed to add watch on "{dir}" for readinessIndicator: no such file or directory'
  means: 'the folder {dir} of the file by which Multus recognises a ready default network (readinessindicatorfile) does not exist on this node'
  cure: 'Bring the pod of the default network on this node to Running. If it runs, set readinessindicatorfile in ConfigMap multus-daemon-config to a file that it really writes, or remove the setting; then restart the Multus pods.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'if the pod of the default network runs'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  seen: 'failed to add watch on "/host/run/multus/cni/net.d" for readinessIndicator: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- says: 'failed to configure PerNodeCertificate: enabled: true'
  means: 'perNodeCertificate is switched on in the configuration of Multus, but bootstrapKubeconfig or certDir is missing there'
  cure: 'Set both under perNodeCertificate in ConfigMap multus-daemon-config, as the manifest of the release does, or set enabled to false; then restart the Multus pods.'
  look: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  seen: 'failed to configure PerNodeCertificate: enabled: true, BootstrapKubeconfig: "", CertDir: "/etc/cni/multus/certs"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/server.go
- says: 'invalid network config name: {name}'
  in: ['kube-multus', 'multus', 'rke2-multus']
  means: 'the default network of this node is called {name}, and Multus accepts only letters, digits, dots, hyphens and underscores in such a name'
  cure: 'Change "name" in the configuration of the default network (the file in /etc/cni/net.d) where it is set: in the ConfigMap or chart of that network. Then restart its pods and those of Multus.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'once the default network has written the new name, to restart every Multus pod'}
  seen: 'error loading CNI conflist file /host/etc/cni/net.d/10-net.conflist: invalid network config name: /k8s:net'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- says: 'parsePodNetworkAnnotation: failed to validate infiniband GUID'
  means: 'the annotation k8s.v1.cni.cncf.io/networks holds an InfiniBand GUID that is none'
  cure: 'Write infiniband-guid in the annotation of the pod template as eight pairs of digits with colons, such as c2:11:22:33:44:55:66:77, or remove it.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'parsePodNetworkAnnotation: failed to validate infiniband GUID: address c2:11:22: invalid MAC address'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- says: 'invalid CIDR {block}: invalid CIDR address'
  means: 'the pod shall get an address from {block}, as range in the NetworkAttachmentDefinition or ips in the annotation of the pod says, and that is no address with the length of its network'
  cure: 'Write range as a block such as 192.168.20.0/24, and ips as addresses such as 192.168.20.9/24. Waiting pods are retried by themselves.'
  look:
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  - 'Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks'
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if {block} is the range of the network'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if it stands in the annotation'}
  seen: 'plugin type="macvlan" name="public-net" failed (add): invalid CIDR 192.168.20.9: invalid CIDR address: 192.168.20.9'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- says: 'Go struct field IPAMConfigAlias.{field} of type {type}'
  means: 'the field {field} in the ipam part of the NetworkAttachmentDefinition has the wrong form: whereabouts wants {type}'
  cure: 'Correct it in spec.config: []string is a list of texts, such as "exclude": ["192.168.20.1/32"]; string is one text in quotes; int is a number and bool is true or false, both without quotes. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'LoadIPAMConfig - JSON Parsing Error: json: cannot unmarshal string into Go struct field IPAMConfigAlias.exclude of type []string / bytes: {'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/types/types.go
- says: 'IPPool.whereabouts.cni.cncf.io "{pool}" is invalid: metadata.name'
  means: 'network_name in the ipam part of the NetworkAttachmentDefinition has signs that Kubernetes refuses, since whereabouts names its IPPool {pool} after it'
  cure: 'Write network_name with lower case letters, digits and hyphens only. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error at storage engine: k8s create error: IPPool.whereabouts.cni.cncf.io "Storage_Net-192.168.20.0-24" is invalid: metadata.name: Invalid value: "Storage_Net-192.168.20.0-24"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- says: 'nodeslicepools.whereabouts.cni.cncf.io "{pool}" not found'
  means: 'the network gives each node a slice of addresses (node_slice_size), but nobody has made the NodeSlicePool {pool} yet'
  cure: 'Run the node slice controller of whereabouts (node-slice-controller.yaml); it makes the pool from the NetworkAttachmentDefinition. If it runs, its log says what hinders it. To do without slices, remove node_slice_size from the ipam part.'
  look: ['Pods kube-system app=whereabouts-controller']
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/node-slice-controller.yaml', if: 'if there is no node slice controller'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to remove node_slice_size'}
  seen: 'error getting node slice kube-system/public-net nodeslicepools.whereabouts.cni.cncf.io "public-net" not found'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- says: 'no IP ranges in whereabouts config: {nad}'
  means: 'the NetworkAttachmentDefinition {nad} uses whereabouts but names no range, so no node gets addresses for it'
  cure: 'Add range to the ipam part of {nad}, such as 192.168.20.0/24.'
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'with namespace and name of {nad}'}
  seen: 'Ignoring net-attach-def with no IP ranges ''rook-ceph/public-net'': no IP ranges in whereabouts config: rook-ceph/public-net'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/types/types.go
- says: 'failed to get network-attachment-definition for iface {nad}:'
  in: ['whereabouts']
  weak: true
  means: 'the NetworkAttachmentDefinition {nad} was deleted before its pods, so whereabouts cannot free their addresses at once'
  cure: 'Wait for the reconciler of whereabouts, which frees the addresses of pods that are gone at its next run (ConfigMap whereabouts-config). Next time delete the pods first.'
  look: ['ConfigMap/whereabouts-config data.cron-expression']
  seen: 'failed to get network-attachment-definition for iface rook-ceph/public-net: network-attachment-definition.k8s.cni.cncf.io "public-net" not found'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/controlloop/pod.go
- says: 'plugin type="vlan"{...}failed (add): Link not found'
  means: 'the node has no network interface with the name that master in the NetworkAttachmentDefinition gives for its VLAN'
  cure: 'Correct master in spec.config of the NetworkAttachmentDefinition to an interface of this node, or give the storage interface the same name on every node; waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'if no node has that name, to correct master in spec.config'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'error adding container to network "public-net": plugin type="vlan" name="public-net" failed (add): Link not found'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/vlan/vlan.go
- says: 'plugin type="macvlan"{...}failed to set "{iface}" UP: address already in use'
  means: 'another interface on the same master already has the MAC address that this pod asks for'
  cure: 'Remove mac from the annotation k8s.v1.cni.cncf.io/networks of the pod template, or give each pod its own: a Deployment with several replicas and a fixed MAC can run only one pod per node.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'plugin type="macvlan" name="public-net" failed (add): failed to set "net1" UP: address already in use'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- says: 'plugin type="ipvlan"{...}failed to add IP addr {...}: address already in use'
  means: 'another pod on this node already has the same address on the same master interface'
  cure: 'Give each address out only once: use whereabouts with one range for all networks on this master, instead of host-local or static in several NetworkAttachmentDefinitions. Then delete the pod, so that it gets another address.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once no address is given out twice'}
  seen: 'plugin type="ipvlan" name="public-net" failed (add): failed to add IP addr {Interface:0xc000 Address:{IP:192.168.20.9 Mask:ffffff00} Gateway:<nil>} to "net1": address already in use'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- says: 'failed to allocate all requested IPs: {ip}'
  means: 'the pod asks for the fixed address {ip}, which lies in no range of this host-local network'
  cure: 'Choose an address between rangeStart and rangeEnd of the NetworkAttachmentDefinition in annotation k8s.v1.cni.cncf.io/networks, or widen the range.'
  look:
  - 'Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks'
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to choose another address'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to widen the range'}
  seen: 'plugin type="macvlan" failed (add): failed to allocate all requested IPs: 192.168.20.99'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/main.go
- says: 'an entry in the ''ips'' field is NOT in CIDR notation, got: ''{ip}'''
  means: 'the pod asks for the address {ip} without the length of its network, which the address plugin static needs'
  cure: 'Write the address in annotation k8s.v1.cni.cncf.io/networks with its length, such as {ip}/24.'
  look: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.network.selectors'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'plugin type="macvlan" failed (add): an entry in the ''ips'' field is NOT in CIDR notation, got: ''192.168.20.9'''
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/static/main.go
- says: 'plugin type="tuning"{...}Required prevResult missing'
  means: 'the network consists of the plugin tuning alone, which only changes an interface that another plugin made'
  cure: 'Write spec.config of the NetworkAttachmentDefinition as a list: "plugins": [ first the plugin that makes the interface (macvlan, bridge), then tuning ].'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="tuning" name="public-net" failed (add): Required prevResult missing'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- says: 'plugin type="tuning"{...}open /proc/sys/{path}: no such file or directory'
  means: 'the NetworkAttachmentDefinition sets the kernel setting {path}, which the kernel of this node does not have'
  cure: 'Correct its name under sysctl in the tuning part of spec.config (dots instead of slashes, IFNAME for the name of the interface), or remove it. Settings for IPv6 exist only where the node has IPv6 switched on.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="tuning" name="public-net" failed (add): open /proc/sys/net/ipv4/conf/net1/arp_filte: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- says: 'invalid net sysctl key: "{key}"'
  means: 'the plugin tuning shall set the kernel setting {key}, and it may change only those below net'
  cure: 'Take it out of sysctl in the NetworkAttachmentDefinition, and set it on the node in /etc/sysctl.d.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="tuning" failed (add): invalid net sysctl key: "kernel/shmmax"'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- says: 'duplicated sysctl keys are not allowed'
  means: 'the tuning part of the NetworkAttachmentDefinition names the same kernel setting twice'
  cure: 'Remove one of the two entries under sysctl in spec.config. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="tuning" failed (add): duplicated sysctl keys are not allowed'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- says: 'Failed to add default route to {gateway}: network is unreachable'
  means: 'the plugin sbr shall route through {gateway}, which does not lie in the range that the pod gets in this network'
  cure: 'Correct gateway in the ipam part of the NetworkAttachmentDefinition (or gateways of the sbr part) to an address inside the range.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="sbr" failed (add): Failed to add default route to 192.168.30.1: network is unreachable'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/sbr/main.go
- says: 'No IP addresses supplied on interface: {iface}'
  means: 'the plugin sbr finds no address on {iface}, since the plugin before it in the list has no ipam part'
  cure: 'Add ipam (whereabouts) to the first plugin in spec.config of the NetworkAttachmentDefinition, or remove sbr.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="sbr" failed (add): No IP addresses supplied on interface: net1'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/sbr/main.go
- says: 'failed to move "{device}" to tempNS: invalid argument'
  means: 'the NetworkAttachmentDefinition shall move {device} into the pod, but the kernel never moves a bond or a bridge away from the host'
  cure: 'Use macvlan or ipvlan with master {device} instead of host-device. Several Ceph daemons of a node can then share it, too.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="host-device" failed (add): failed to move link failed to move "bond0" to tempNS: invalid argument'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/host-device/host-device.go
- says: 'specify either "device", "hwaddr", "kernelpath" or "pciBusID"'
  means: 'the NetworkAttachmentDefinition of type host-device names no card, and the pod got none from a device plugin'
  cure: 'Set device in spec.config to an interface of the nodes. Where a device plugin hands out the cards, set annotation k8s.v1.cni.cncf.io/resourceName of the NetworkAttachmentDefinition and request that resource in the pod.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to set device'}
  - {changes: 'kubectl -n {nad_ns} annotate network-attachment-definitions {nad} k8s.v1.cni.cncf.io/resourceName=<resource> --overwrite', if: 'or, with a device plugin'}
  seen: 'plugin type="host-device" failed (add): specify either "device", "hwaddr", "kernelpath" or "pciBusID"'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/host-device/host-device.go
- says: 'could not add IP address {ip} to "{bridge}": permission denied'
  means: 'IPv6 is switched off in the kernel of this node, but bridge {bridge} shall get the IPv6 address {ip}'
  cure: 'Set net.ipv6.conf.all.disable_ipv6 and net.ipv6.conf.default.disable_ipv6 to 0 on the node, or take the IPv6 range out of the network. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to take the IPv6 range out'}
  seen: 'plugin type="bridge" failed (add): failed to set bridge addr: could not add IP address fd00:244::1/64 to "cni0": permission denied'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- says: 'failed to setup vlan tag on interface "{iface}": operation not supported'
  means: 'the NetworkAttachmentDefinition puts pods on a VLAN of the bridge, and the kernel of this node cannot filter VLANs on bridges'
  cure: 'Use a kernel with CONFIG_BRIDGE_VLAN_FILTERING, as the usual distributions have it. Or make a VLAN interface on the node and name it as master of a macvlan network instead.'
  look: ['Node status.nodeInfo.kernelVersion', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'once every node has a VLAN interface, to change to macvlan'}
  seen: 'plugin type="bridge" failed (add): failed to setup vlan tag on interface "veth1a2b": operation not supported'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- says: 'failed to enable forwarding: open /proc/sys/{path}: read-only file system'
  means: 'the network plugin may not change kernel settings here: the node is itself a container, or the network daemon that calls the plugin does not run privileged'
  cure: 'Run the container of the node, or the daemon (kube-multus-ds), privileged, as its manifest does. Or set net.ipv4.ip_forward to 1 on the host and isGateway to false in the network.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.securityContext']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if the Multus daemon is not privileged'}
  - {changes: 'sysctl -w net.ipv4.ip_forward=1', on: '{node}', if: 'or, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'and with that, to set isGateway to false'}
  seen: 'plugin type="bridge" failed (add): failed to enable forwarding: open /proc/sys/net/ipv4/ip_forward: read-only file system'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- says: 'invalid range set {number}: mixed address families'
  means: 'one list in ranges of the NetworkAttachmentDefinition holds both IPv4 and IPv6 blocks'
  cure: 'Give each family its own list: "ranges": [[{"subnet": "192.168.20.0/24"}], [{"subnet": "fd00:20::/64"}]].'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="macvlan" failed (add): invalid range set 0: mixed address families'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range_set.go
- says: 'invalid range set {number}: empty range set'
  means: 'ranges of the NetworkAttachmentDefinition holds an empty list'
  cure: 'Write a block into it, such as [{"subnet": "192.168.20.0/24"}], or remove the empty brackets.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="macvlan" failed (add): invalid range set 1: empty range set'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range_set.go
- says: 'invalid range set {number}: subnets {one} and {other} overlap'
  means: 'two blocks of the NetworkAttachmentDefinition, {one} and {other}, share addresses'
  cure: 'Leave one of the two in ranges, or limit them by rangeStart and rangeEnd, so that each address belongs to one only.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="macvlan" failed (add): invalid range set 0: subnets 192.168.20.1-192.168.20.99 and 192.168.20.50-192.168.20.200 overlap'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range_set.go
- says: 'container interface {iface} has no veth peer'
  means: 'the network limits the bandwidth of {iface}, and the plugin bandwidth can do so only with interfaces of the bridge kind, not with macvlan or ipvlan'
  cure: 'Take bandwidth out of the plugins in spec.config of the NetworkAttachmentDefinition. Ceph has its own limits for recovery, and switches can limit a port.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="bandwidth" failed (add): container interface net1 has no veth peer: interface "net1" was not a veth interface'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/main.go
- says: 'if rate is set, burst must also be set'
  means: 'the plugin bandwidth of the network is given a speed (ingressRate or egressRate) without the burst that belongs to it'
  cure: 'Add ingressBurst or egressBurst beside it in spec.config, or remove the limit.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="bandwidth" failed (add): if rate is set, burst must also be set'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/main.go
- says: 'if burst is set, rate must also be set'
  means: 'the plugin bandwidth of the network is given a burst without the speed (ingressRate or egressRate) that belongs to it'
  cure: 'Add ingressRate or egressRate beside it in spec.config, or remove the limit.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="bandwidth" failed (add): if burst is set, rate must also be set'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/main.go
- says: 'missing prevResult from earlier plugin'
  means: 'the network consists of the plugin firewall alone, which only adds rules for an interface that another plugin made'
  cure: 'Write the configuration as a list: "plugins": [ first the plugin that makes the interface (bridge, ptp), then firewall ]. A storage network of macvlan needs no firewall.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="firewall" failed (add): missing prevResult from earlier plugin'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/firewall/firewall.go
- says: 'failed to create network namespace for sandbox {...}: no space left on device'
  lasts: true
  means: 'the node has no room for the network of another pod: its small file system /run is full, or the kernel has reached user.max_net_namespaces'
  cure: 'Look at /run on the node with df -h and df -i, and find what fills it, mostly files of a daemon or networks of dead pods below /run/netns. If it has room, raise user.max_net_namespaces with sysctl.'
  run:
  - {changes: 'sysctl -w user.max_net_namespaces=<higher number>', on: '{node}', if: 'if /run has room, until the next boot'}
  - {reads: 'df -h /run; df -i /run; grep -H . /proc/sys/user/max_*_namespaces', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create network namespace for sandbox "3f0a": failed to setup netns: failed to create namespace: no space left on device'
  source: https://github.com/containerd/containerd/blob/release/2.3/internal/cri/server/sandbox_run.go
- says: 'failed to pin namespaces {...}: No space left on device'
  lasts: true
  means: 'the node has no room for the namespaces of another pod: its small file system /run is full, or the kernel has reached a limit such as user.max_net_namespaces'
  cure: 'Look at /run on the node with df -h and df -i, and find what fills it. If it has room, compare the limits below /proc/sys/user with the number of pods and raise them with sysctl.'
  run:
  - {changes: 'sysctl -w user.max_net_namespaces=<higher number>', on: '{node}', if: 'if /run has room, until the next boot'}
  - {reads: 'df -h /run; df -i /run; grep -H . /proc/sys/user/max_*_namespaces', on: '{node}'}
  seen: 'failed to pin namespaces [uts ipc net]: [pinns:e]: Failed to unshare namespaces: No space left on device'
  source: https://github.com/cri-o/cri-o/blob/release-1.36/internal/config/nsmgr/nsmgr_linux.go
- says: 'server shutdown before CNI plugin was ready'
  means: 'CRI-O on this node was restarted while the pod waited for the network plugin, which had not started'
  cure: 'Bring the pod of the default network on this node to Running. The kubelet then tries the waiting pods again by itself.'
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = server shutdown before CNI plugin was ready: No CNI configuration file'
  source: https://github.com/cri-o/cri-o/blob/release-1.36/server/sandbox_network.go
- says: 'create container timeout'
  means: 'CRI-O waited in vain for the container to be made on this node, mostly because its disk or its processors are overloaded'
  cure: 'Wait some minutes: the kubelet tries again. If it goes on, look at the load and the system disk of the node, above all where OSDs share that disk, and move pods away from it.'
  run:
  - {reads: 'uptime; grep -H . /proc/pressure/cpu /proc/pressure/io', on: '{node}'}
  seen: 'Error: create container timeout'
  source: https://github.com/cri-o/cri-o/blob/release-1.36/internal/oci/runtime_oci.go
- says: 'error reading container (probably exited) json message: EOF'
  weak: true
  means: 'the helper process conmon, by which CRI-O makes this container, ended at once'
  cure: 'Look on the node with journalctl for lines of conmon and of the kernel at that time. Mostly the node is short of memory or of process numbers, or conmon and runc were exchanged by an update: then restart crio.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'if conmon or runc were exchanged by an update'}
  - {reads: 'journalctl --since -1h | grep -iE ''conmon|out of memory|fork'' | tail -n 40', on: '{node}'}
  seen: 'Error: error reading container (probably exited) json message: EOF'
  source: https://github.com/cri-o/cri-o/blob/release-1.36/internal/oci/runtime_oci.go
- says: 'runtime "{runtime}" binary not installed "{binary}"'
  lasts: true
  means: 'the program {binary}, with which containerd starts containers, is not on this node: containerd was updated only in part, or its configuration still names a runtime that its release no longer has'
  cure: 'Install the whole package of containerd again on the node. If {binary} is the one of runc v1, set runtime_type to io.containerd.runc.v2 in /etc/containerd/config.toml: containerd 2 has no other. Then restart containerd.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'once the package or runtime_type is corrected'}
  - {reads: 'grep -n runtime_type /etc/containerd/config.toml', on: '{node}'}
  seen: 'failed to create containerd task: failed to start shim: failed to resolve runtime path: runtime "io.containerd.runc.v1" binary not installed "containerd-shim-runc-v1": file does not exist: unknown'
  source: https://github.com/containerd/containerd/blob/release/2.3/core/runtime/v2/shim_manager.go
- says: 'sandbox container "{id}" is not running'
  restart_cures: true
  means: 'the small "pause" process of this pod has ended, mostly since it was killed for want of memory or the container runtime was restarted, so its containers cannot start'
  cure: 'Delete the pod if the kubelet does not make a new sandbox within some minutes. If many pods of the node say so, look for a lack of memory there.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if no new sandbox comes within some minutes'}
  - {reads: 'dmesg -T | grep -i ''killed process''', on: '{node}'}
  seen: 'Error: sandbox container "3f0a" is not running'
  source: https://github.com/containerd/containerd/blob/release/2.3/internal/cri/server/container_create.go
- says: 'resource is unreasonably small (< 1kbit)'
  means: 'an annotation of the pod limits its bandwidth to less than 1 kbit/s (kubernetes.io/ingress-bandwidth or egress-bandwidth)'
  cure: 'Write the unit, such as 100M for 100 Mbit/s. For Ceph pods the annotation comes from spec.annotations of the CephCluster.'
  look:
  - 'Object metadata.annotations.kubernetes\.io/ingress-bandwidth'
  - 'Object metadata.annotations.kubernetes\.io/egress-bandwidth'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a pod of Ceph, under spec.annotations'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for another pod'}
  seen: 'failed to setup network for sandbox "3f0a": get cni namespace options: reading pod bandwidth annotations: resource is unreasonably small (< 1kbit)'
  source: https://github.com/containerd/containerd/blob/release/2.3/internal/cri/bandwidth/utils.go
- says: 'kubernetes.io~csi/{volume}/mount: input/output error'
  lasts: true
  means: 'the mount of volume {volume} broke off on this node: Ceph was out of reach for too long, or has blocked the address of the node'
  cure: 'Bring Ceph to health and the network of this node in order first. Then delete all pods on this node that use the volume, so that it is mounted anew; if that hangs, drain and reboot the node. The data in Ceph is whole.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Ceph and the network are well, together with all other pods of the node that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if that hangs, before the node is rebooted'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'Error: failed to generate container "3f0a" spec: failed to generate spec: failed to stat "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount": stat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: input/output error'
  source: https://github.com/containerd/containerd/blob/release/2.3/internal/cri/opts/spec_linux_opts.go
- says: 'relabel "{path}" with "{label}" failed: {...}read-only file system'
  lasts: true
  means: 'the file system of the volume has become read-only on this node, mostly after Ceph was out of reach, so containerd cannot set its SELinux labels'
  cure: 'Bring Ceph to health first. Then delete all pods on this node that use the volume, so that it is mounted anew. If the volume shall be read-only, set readOnly: true at persistentVolumeClaim in the pod: then nothing is labelled.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Ceph is well, together with all other pods of the node that use the volume'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the volume shall be read-only, to set readOnly'}
  seen: 'Error: failed to generate container "3f0a" spec: failed to generate spec: relabel "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount" with "system_u:object_r:container_file_t:s0:c1,c2" failed: lsetxattr /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: read-only file system'
  source: https://github.com/containerd/containerd/blob/release/2.3/internal/cri/opts/spec_linux_opts.go
- says: 'relabel failed {path}: {...}read-only file system'
  lasts: true
  means: 'the file system of the volume has become read-only on this node, mostly after Ceph was out of reach, so CRI-O cannot set its SELinux labels'
  cure: 'Bring Ceph to health first. Then delete all pods on this node that use the volume, so that it is mounted anew. If the volume shall be read-only, set readOnly: true at persistentVolumeClaim in the pod: then nothing is labelled.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Ceph is well, together with all other pods of the node that use the volume'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the volume shall be read-only, to set readOnly'}
  seen: 'Error: relabel failed /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: lsetxattr(label=system_u:object_r:container_file_t:s0:c1,c2) /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: read-only file system'
  source: https://github.com/cri-o/cri-o/blob/release-1.36/server/label_linux.go
- says: 'failed to read MTU file: open /var/lib/calico/mtu: no such file or directory'
  means: 'calico-node has not noted the packet size (MTU) for this node yet, since it has not started here'
  cure: 'Bring the calico-node pod of this node to Running; it writes the file. If it runs, see that it mounts /var/lib/calico of the host. Waiting pods follow by themselves.'
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  seen: 'plugin type="calico" failed (add): failed to read MTU file: open /var/lib/calico/mtu: no such file or directory'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/cni-plugin/pkg/plugin/plugin.go
- says: 'failed to get IPv6 addresses for host side of the'
  means: 'Calico gives the pod an IPv6 address, and IPv6 is switched off in the kernel of this node'
  cure: 'Set net.ipv6.conf.all.disable_ipv6 and net.ipv6.conf.default.disable_ipv6 to 0 on the node and remove ipv6.disable=1 from its kernel command line. Or set assign_ipv6 to false in the CNI configuration of Calico, or remove the IPv6 pool from Installation default.'
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'or, to remove the IPv6 pool with the Tigera operator'}
  - {changes: 'kubectl -n kube-system edit configmap calico-config', if: 'or, to set assign_ipv6 to false without it'}
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'plugin type="calico" failed (add): failed to get IPv6 addresses for host side of the veth pair'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/cni-plugin/pkg/dataplane/linux/dataplane_linux.go
- says: 'Couldn''t autodetect an IPv6 address'
  means: 'Calico shall use IPv6 on this node and finds no interface with an IPv6 address that matches its rule'
  cure: 'Give the node an IPv6 address, or set nodeAddressAutodetectionV6 in Installation default (IP6_AUTODETECTION_METHOD of DaemonSet calico-node) to a rule that fits all nodes. Without IPv6 in the cluster set IP6 to none there.'
  look: ['Node status.addresses']
  run:
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'with the Tigera operator, to set nodeAddressAutodetectionV6'}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP6_AUTODETECTION_METHOD=<rule>', if: 'without it (restarts every calico-node pod)'}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP6=none', if: 'or there, if the cluster has no IPv6'}
  - {reads: 'ip -6 -br addr', on: '{node}'}
  seen: '[WARNING][8] startup/startup.go: Couldn''t autodetect an IPv6 address. If auto-detecting, choose a different autodetection method.'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Calico node ''{other}'' is already using the IPv6 address {address}.'
  means: 'two nodes claim {address}: Calico detected a shared address (a virtual IP or bridge), or node {other} was renamed'
  cure: 'Delete the Calico node object of a node that no longer exists. Else make the detection of addresses skip the shared interface (skip-interface, or kubernetes: NodeInternalIP) and restart calico-node.'
  look: ['Node/{other} status.addresses']
  run:
  - {disrupts: 'calicoctl delete node {other}', if: 'only if the machine {other} no longer exists'}
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'otherwise, with the Tigera operator, to set nodeAddressAutodetectionV6'}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP6_AUTODETECTION_METHOD=kubernetes-internal-ip', if: 'or without it (restarts every calico-node pod)'}
  seen: 'Calico node ''node-b'' is already using the IPv6 address fd00::5.'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'no IPv4 or IPv6 addresses configured or detected, required for Calico networking'
  means: 'the search for addresses is switched off for both IPv4 and IPv6 (IP and IP6 are none), and Calico needs one address for this node'
  cure: 'Set IP (or IP6, in an IPv6 cluster) to autodetect in the environment of DaemonSet calico-node. Only with CALICO_NETWORKING_BACKEND=none does it work without.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node IP=autodetect', if: 'with IPv4 (restarts every calico-node pod)'}
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node IP6=autodetect', if: 'in an IPv6 cluster instead'}
  seen: 'no IPv4 or IPv6 addresses configured or detected, required for Calico networking'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Connection to the datastore is unauthorized'
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: 'the API server refuses calico-node: its ClusterRole is older than its image, or the token of its service account is no longer valid'
  cure: 'Read error= at the end of the line. For "forbidden" apply the whole manifest or chart of the installed release again, not only its image. For "Unauthorized" delete the calico-node pod, which gets a new token.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'for "forbidden", without a chart'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'for "Unauthorized"'}
  seen: '[WARNING][8] startup/startup.go: Connection to the datastore is unauthorized error=connection is unauthorized: nodes "foo" is forbidden'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Invalid IP autodetection method: {method}'
  means: 'the rule by which Calico finds the address of a node is {method}, which it does not know'
  cure: 'Set IP_AUTODETECTION_METHOD of DaemonSet calico-node to first-found, kubernetes-internal-ip, interface=..., skip-interface=..., cidr=... or can-reach=....'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node IP_AUTODETECTION_METHOD=<rule>', if: 'with a rule that fits all nodes (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/autodetection_methods.go: Invalid IP autodetection method: eth0'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/autodetection/autodetection_methods.go
- says: 'Environment does not contain a valid IPv{version} address: {name}={value}'
  means: 'the variable {name} of calico-node is {value}, which is no IPv{version} address'
  cure: 'Set {name} in DaemonSet calico-node to autodetect. A fixed address there would be the same for all nodes.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node {name}=autodetect', if: 'as it restarts every calico-node pod, when you are ready'}
  seen: '[WARNING][8] startup/startup.go: Environment does not contain a valid IPv4 address: IP=eth0'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Invalid blocksize {size} for version {version}'
  means: 'Calico shall hand its addresses to nodes in blocks of /{size}, and only /20 to /32 (IPv6: /116 to /128) are allowed'
  cure: 'Correct CALICO_IPV4POOL_BLOCK_SIZE or CALICO_IPV6POOL_BLOCK_SIZE in DaemonSet calico-node, or remove it: /26 and /122 are the defaults.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node CALICO_IPV{version}POOL_BLOCK_SIZE-', if: 'to take the default (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Invalid blocksize 16 for version 4'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'The AS number specified in the environment (AS={number}) is not valid'
  means: 'the variable AS of calico-node is {number}, which is no number of a BGP network'
  cure: 'Correct AS in DaemonSet calico-node to a number such as 64512, or remove it and set the number in BGPConfiguration default.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node AS=<number>', if: 'with the right number (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: The AS number specified in the environment (AS=sixty) is not valid'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Invalid configuration with NO_DEFAULT_POOLS defined and CALICO_IPV4POOL_CIDR'
  means: 'calico-node is told to make no address pools (NO_DEFAULT_POOLS) and yet given the range of one, which exclude each other'
  cure: 'Remove CALICO_IPV4POOL_CIDR and CALICO_IPV6POOL_CIDR from DaemonSet calico-node if you make the IPPools yourself, else NO_DEFAULT_POOLS.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node CALICO_IPV4POOL_CIDR- CALICO_IPV6POOL_CIDR-', if: 'if you make the IPPools yourself (restarts every calico-node pod)'}
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node NO_DEFAULT_POOLS-', if: 'otherwise'}
  seen: '[ERROR][8] startup/startup.go: Invalid configuration with NO_DEFAULT_POOLS defined and CALICO_IPV4POOL_CIDR or CALICO_IPV6POOL_CIDR defined.'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Invalid CIDR specified in {name} ''{range}'''
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: 'the variable {name} of calico-node, the range of the pods, is {range}, which is no address block of that family'
  cure: 'Write the pod range of the cluster there, such as 10.244.0.0/16: it is the value of --cluster-cidr of kube-controller-manager.'
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node {name}=<pod range>', if: 'with the pod range of the whole cluster (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Invalid CIDR specified in CALICO_IPV4POOL_CIDR ''10.244.0.0'''
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Unrecognized IPIP mode specified in CALICO_IPV4POOL_IPIP ''{mode}'''
  means: 'the variable CALICO_IPV4POOL_IPIP of calico-node is {mode}, and only Always, CrossSubnet and Never exist'
  cure: 'Correct it in DaemonSet calico-node. Where routers between the nodes do not know the pods, Always is safe.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node CALICO_IPV4POOL_IPIP=<mode>', if: 'with Always, CrossSubnet or Never (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Unrecognized IPIP mode specified in CALICO_IPV4POOL_IPIP ''on'''
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Unrecognized VXLAN mode specified in {name} ''{mode}'''
  means: 'the variable {name} of calico-node is {mode}, and only Always, CrossSubnet and Never exist'
  cure: 'Correct it in DaemonSet calico-node. Only one of VXLAN and IPIP may be on for a pool.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node {name}=<mode>', if: 'with Always, CrossSubnet or Never (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Unrecognized VXLAN mode specified in CALICO_IPV4POOL_VXLAN ''true'''
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Invalid node selector ''{...}'' for version'
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: 'the variable CALICO_IPV4POOL_NODE_SELECTOR or CALICO_IPV6POOL_NODE_SELECTOR of calico-node cannot be read'
  cure: 'Write it in the language of Calico, such as all() or zone == ''a'', and not as a list of Kubernetes labels.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'without the Tigera operator'}
  seen: '[ERROR][8] startup/startup.go: Invalid node selector ''zone=a'' for version 4: unexpected characters'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/lifecycle/startup/startup.go
- says: 'Failed to write CNI plugin kubeconfig file'
  means: 'calico-node may not write calico-kubeconfig into the CNI folder of this node, and the token that lies there expires after some hours'
  cure: 'See error= at the end of the line, and let DaemonSet calico-node mount the CNI folder of the host (cni-net-dir) without readOnly. Then delete the calico-node pod of this node, which writes the file at its start.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if cni-net-dir is mounted readOnly, without the Tigera operator'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'once the folder can be written'}
  seen: '[ERROR][60] cni-config-monitor/token_watch.go: Failed to write CNI plugin kubeconfig file error=open /host/etc/cni/net.d/calico-kubeconfig: read-only file system'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/node/pkg/cni/token_watch.go
- says: 'CNI config is not valid JSON:'
  means: 'cni_network_config in ConfigMap calico-config, from which Calico makes the network configuration of each node, is no valid JSON'
  cure: 'Compare it with the manifest of the installed release: a comma is missing or too many after a change by hand. Then delete the calico-node pods that do not start.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap calico-config'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'then, for each node where it does not start'}
  seen: '[FATAL][1] cni-installer/install.go: CNI config is not valid JSON: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/cni-plugin/pkg/install/install.go
- says: 'ipAddrs is not compatible with configured IPAM: {ipam}'
  means: 'the annotation cni.projectcalico.org/ipAddrs asks for a fixed address, which works only with calico-ipam, and this cluster uses {ipam}'
  cure: 'Remove the annotation from the pod template. Reach the pod by a Service instead of a fixed address.'
  look: ['Object metadata.annotations.cni\.projectcalico\.org/ipAddrs']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"metadata":{"annotations":{"cni.projectcalico.org/ipAddrs":null}}}}}''', if: 'unless an operator owns it (its pods are made anew)'}
  seen: 'plugin type="calico" failed (add): ipAddrs is not compatible with configured IPAM: host-local'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/cni-plugin/pkg/k8s/k8s.go
- says: 'error parsing ipFamilies: {...}'
  means: 'the annotation cni.projectcalico.org/ipFamilies of the pod or its namespace holds something else than IPv4 and IPv6'
  cure: 'Write it as ["IPv4"], ["IPv6"] or ["IPv4","IPv6"], with these capitals.'
  look:
  - 'Object metadata.annotations.cni\.projectcalico\.org/ipFamilies'
  - 'Namespace/{object_ns} metadata.annotations.cni\.projectcalico\.org/ipFamilies'
  run:
  - {changes: 'kubectl edit namespace {object_ns}', if: 'if the annotation of the namespace is wrong'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if that of the pod is wrong'}
  seen: 'plugin type="calico" failed (add): error parsing ipFamilies: ["ipv4"]'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/cni-plugin/pkg/k8s/k8s.go
- says: 'Failed to find interface to use that matches the interfaces and/or regexes provided'
  means: 'Flannel finds no interface on this node that matches its arguments --iface, --iface-regex or --iface-can-reach'
  cure: 'Add another --iface with the name that this node uses to DaemonSet kube-flannel-ds: Flannel takes the first that exists. Or remove the arguments, so that it takes the interface of the default route.'
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'main.go:369] Failed to find interface to use that matches the interfaces and/or regexes provided'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/main.go
- says: 'failed to get default interface: unable to find default route'
  lasts: true
  means: 'this node has no default route, by which Flannel chooses its interface'
  cure: 'Set the gateway in the network configuration of the node (netplan, NetworkManager). In a network without gateway add --iface with the interface between the nodes to DaemonSet kube-flannel-ds.'
  run:
  - {changes: 'ip route add default via <gateway>', on: '{node}', if: 'if the network has a gateway, until the next boot'}
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'if it has none, to add --iface'}
  seen: 'Failed to find any valid interface to use: failed to get default interface: unable to find default route'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/ipmatch/match.go
- says: 'failed to find IPv4 address for interface {iface}'
  in: ['kube-flannel', 'flannel']
  means: 'interface {iface}, which Flannel shall use on this node, has no IPv4 address'
  cure: 'Give {iface} its address again in the network configuration of the node. If the address belongs to a bridge or bond above it, name that one by --iface in DaemonSet kube-flannel-ds.'
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'if the address belongs to a bridge or bond, to name it by --iface'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'Could not find valid interface matching eth1: failed to find IPv4 address for interface eth1'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/ipmatch/match.go
- says: 'v6 default route interface {other} must be the same with v4 default route interface {iface}'
  lasts: true
  means: 'the default routes for IPv4 and IPv6 leave this node over different interfaces ({iface} and {other}), and Flannel with both families can use only one'
  cure: 'Name the interface that has addresses of both families by --iface in DaemonSet kube-flannel-ds, or give the node both routes over the same interface.'
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'if one interface has addresses of both families, to name it by --iface'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'Failed to find any valid interface to use: v6 default route interface eth1 must be the same with v4 default route interface eth0'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/ipmatch/match.go
- says: 'Error fetching backend: unknown backend type: {type}'
  means: 'Backend in the configuration of Flannel is of type {type}, which this release does not have'
  cure: 'Set Type under Backend in net-conf.json of ConfigMap kube-flannel-cfg to vxlan (the usual one), host-gw or wireguard. Then restart the kube-flannel pods.'
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg'}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'then, to restart every Flannel pod, which may interrupt the pod network'}
  seen: 'main.go:376] Error fetching backend: unknown backend type: vlxan'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/manager.go
- says: 'UDP backend is not supported on this architecture'
  means: 'Flannel is set to its old way by UDP, which exists only on amd64'
  cure: 'Set Type under Backend in net-conf.json of ConfigMap kube-flannel-cfg to vxlan, for all nodes at once, and restart the kube-flannel pods. The pod network is interrupted meanwhile.'
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg'}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'then, to restart every Flannel pod, which may interrupt the pod network'}
  seen: 'Error fetching backend: UDP backend is not supported on this architecture'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/udp/udp.go
- says: 'no nftables support:'
  in: ['kube-flannel', 'flannel']
  means: 'Flannel shall write its rules by nftables (EnableNFTables), and this node has no nft or a kernel without it'
  cure: 'Load the module nf_tables on the node and make it load at boot. If its kernel has none, set EnableNFTables to false in net-conf.json of ConfigMap kube-flannel-cfg and restart the kube-flannel pods.'
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'modprobe nf_tables && echo nf_tables >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'if the kernel has none, to set EnableNFTables to false'}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'after that change, to restart every Flannel pod'}
  seen: 'no nftables support: could not run nftables command'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/trafficmngr/nftables/nftables.go
- says: 'env variables POD_NAME and POD_NAMESPACE must be set'
  in: ['kube-flannel', 'flannel']
  means: 'the DaemonSet of Flannel does not tell its pods their own names, by which they find their node'
  cure: 'Apply the manifest of the installed release again: it sets POD_NAME and POD_NAMESPACE by fieldRef.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart'}
  seen: 'Failed to create SubnetManager: env variables POD_NAME and POD_NAMESPACE must be set'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/kube/kube.go
- says: 'tunnel was deprecated in v1.14 and has been removed in v1.15'
  means: 'the values of the Cilium chart still set tunnel, which releases from 1.15 on refuse'
  cure: 'Instead of tunnel: vxlan or geneve write routingMode: tunnel and tunnelProtocol with that word; instead of tunnel: disabled write routingMode: native. Keep the way that the cluster has now, else pods lose each other during the upgrade.'
  look: ['ConfigMap/cilium-config data.routing-mode', 'ConfigMap/cilium-config data.tunnel']
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file'}
  seen: 'execution error at (cilium/templates/validate.yaml:41:5): tunnel was deprecated in v1.14 and has been removed in v1.15. For details please refer to https://docs.cilium.io/en/v1.15/operations/upgrade/#helm-options'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/validate.yaml
- says: 'and has been removed in v{release}. For details please refer to https://docs.cilium.io'
  unless: 'tunnel was deprecated'
  means: 'the values of the Cilium chart set something that releases from {release} on no longer have'
  cure: 'Take the option that the message names out of the values, and write the one that its page names instead. Cilium goes on running in its old release until then.'
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file'}
  seen: 'remoteNodeIdentity was deprecated in v1.15 and has been removed in v1.16. For details please refer to https://docs.cilium.io/en/v1.16/operations/upgrade/#helm-options'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/validate.yaml
- says: 'NativeRoutingCIDR must be set when routingMode is native'
  means: 'Cilium shall send packets without a tunnel, and the values of its chart do not say which range is reached that way'
  cure: 'Set ipv4NativeRoutingCIDR (and ipv6NativeRoutingCIDR, if IPv6 is on) to the range of the pods. Where routers do not know the pods, use routingMode: tunnel.'
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file'}
  seen: 'execution error at (cilium/templates/cilium-configmap.yaml:547:12): ipv4NativeRoutingCIDR must be set when routingMode is native'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/cilium-configmap.yaml
- says: 'Both k8sServiceHostRef and k8sServiceHost are set'
  means: 'the values of the Cilium chart name the address of the Kubernetes API in two ways, which exclude each other'
  cure: 'Keep k8sServiceHost and remove k8sServiceHostRef, or the other way round.'
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file'}
  seen: 'execution error at (cilium/templates/validate.yaml:55:5): Both k8sServiceHostRef and k8sServiceHost are set. Please set only one of them.'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/validate.yaml
- says: 'Failed to create pod sandbox: rpc error: {...}desc = failed to pull image "{image}"'
  means: 'the node cannot fetch the small "pause" image {image} that every pod needs'
  cure: 'Let the node reach its registry, or set a sandbox image that it can reach in the configuration of containerd (sandbox below pinned_images). In a cluster without internet load it on every node.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {changes: 'ctr -n k8s.io images import <archive of {image}>', on: '{node}', if: 'without internet, and likewise on every node'}
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if you set another sandbox image in the configuration'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to pull image "registry.k8s.io/pause:3.10.1": failed to pull and unpack image'
  source: https://github.com/containerd/containerd/blob/release/2.3/internal/cri/server/sandbox_run.go
- says: 'failed to remove volatile sandbox root directory {...}: device or resource busy'
  lasts: true
  means: 'another container on the node still has files of the pod mounted, so the pod cannot end'
  cure: 'Look for pods on the node that mount / or /run of the host without mountPropagation: HostToContainer (agents for logs, metrics or security), correct them and restart them. The pod then ends by itself.'
  run:
  - {disrupts: 'kubectl -n <namespace> edit daemonset <name>', if: 'for the agent that mounts / or /run, to set mountPropagation'}
  seen: 'failed to remove volatile sandbox root directory "/run/containerd/io.containerd.grpc.v1.cri/sandboxes/3f0a": unlinkat /run/containerd/io.containerd.grpc.v1.cri/sandboxes/3f0a/shm: device or resource busy'
  source: https://github.com/containerd/containerd/blob/release/2.3/internal/cri/server/podsandbox/sandbox_delete.go
- says: 'error adding pod {pod} to CNI network "{network}"'
  weak: true
  means: 'the plugin of network {network} failed; its reason stands behind this text'
  cure: 'Read what follows the last colon: it names the plugin that failed and why. Waiting pods are retried by themselves after the cure.'
  seen: 'failed to create pod network sandbox k8s_rook-ceph-osd-1(3f0a): error adding pod rook-ceph_rook-ceph-osd-1 to CNI network "multus-cni-network"'
  source: https://github.com/cri-o/cri-o/blob/release-1.36/vendor/github.com/cri-o/ocicni/pkg/ocicni/ocicni.go
- says: 'error removing pod {pod} from CNI network "{network}"'
  weak: true
  means: 'the network plugin could not clean up after a pod that is being removed, so the pod hangs in Terminating'
  cure: 'Cure the network daemon that the rest of the line names; the kubelet then tries again and the pod goes by itself.'
  seen: 'network teardown failed for pod sandbox k8s_web-0(3f0a): error removing pod default_web-0 from CNI network "multus-cni-network"'
  source: https://github.com/cri-o/cri-o/blob/release-1.36/vendor/github.com/cri-o/ocicni/pkg/ocicni/ocicni.go
- says: 'MarkMask doesn''t cover bits that are used (unconditionally) by eBPF mode'
  means: 'iptablesMarkMask in FelixConfiguration is too small for the eBPF mode of Calico, so calico-node ends at its start'
  cure: 'Remove iptablesMarkMask (and nftablesMarkMask) from FelixConfiguration default: the default fits. The line names the bits that it needs as RequiredBPFBits, if another program claims some.'
  run:
  - {changes: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"iptablesMarkMask":null,"nftablesMarkMask":null}}''', if: 'unless another program claims some of the default bits'}
  seen: '[PANIC][62] felix/driver.go 104: IptablesMarkMask/NftablesMarkMask doesn''t cover bits that are used (unconditionally) by eBPF mode. MarkMask=0xff00'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/felix/dataplane/driver.go
- says: 'Not enough mark bits available'
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: 'iptablesMarkMask in FelixConfiguration leaves Calico too few bits to mark packets, so calico-node ends at its start'
  cure: 'Remove iptablesMarkMask (and nftablesMarkMask) from FelixConfiguration default, or widen it: the default is 0xffff0000.'
  run:
  - {changes: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"iptablesMarkMask":null,"nftablesMarkMask":null}}''', if: 'unless another program claims some of the default bits'}
  seen: '[PANIC][62] felix/driver.go 146: Not enough mark bits available. MarkMask=0x10000'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/felix/dataplane/driver.go
- says: 'BPF dataplane mode enabled but not supported by the kernel'
  lasts: true
  means: 'Calico is set to its eBPF mode, which the kernel of this node is too old for; without kube-proxy pods here reach no Service'
  cure: 'Bring the kernel of this node to the release that the end of the line asks for, or a later one. Until then keep pods off the node, or switch the whole cluster back: linuxDataplane: Iptables in Installation default, with kube-proxy running again.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'to keep new pods off the node'}
  - {changes: 'kubectl patch installations.operator.tigera.io default --type merge -p ''{"spec":{"calicoNetwork":{"linuxDataplane":"Iptables"}}}''', if: 'or, once kube-proxy runs again (restarts every calico-node pod)'}
  seen: '[ERROR][62] felix/daemon.go 376: BPF dataplane mode enabled but not supported by the kernel.  Disabling BPF mode. error=kernel is too old (have: 4.15.0 but want at least: 5.3.0)'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/felix/daemon/daemon.go
- says: 'Failed to program iptables, giving up after retries'
  weak: true
  means: 'calico-node cannot write its firewall rules on this node and restarts; the reason stands in the lines before'
  cure: 'Look in the log of the last run for the output of iptables-restore. Mostly a kernel module is missing after an update of the kernel, which a reboot cures, or rules of another program stand in the way.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'if the kernel was updated since the boot, when Ceph can spare the node and it is drained'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: '[PANIC][62] felix/table.go 1112: Failed to program iptables, giving up after retries error=exit status 1 ipVersion=0x4 table="filter"'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/felix/iptables/table.go
- says: 'Failed to update IP sets after multiple retries'
  weak: true
  means: 'calico-node cannot write its lists of addresses (ipset) on this node and restarts; the reason stands in the lines before'
  cure: 'Look in the log of the last run for the output of ipset. After an update of the kernel reboot the node; if the kernel is newer than Calico knows, upgrade Calico.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'if the kernel was updated since the boot, when Ceph can spare the node and it is drained'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: '[PANIC][62] felix/ipsets.go 448: Failed to update IP sets after multiple retries. family="inet"'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/felix/ipsets/ipsets.go
- says: 'if any Felix-Typha TLS config parameters are specified, they _all_ must be'
  means: 'calico-node has only some of the settings for its encrypted way to Typha, and it needs all of them'
  cure: 'Set FELIX_TYPHAKEYFILE, FELIX_TYPHACERTFILE, FELIX_TYPHACAFILE and FELIX_TYPHACN in DaemonSet calico-node, or none of them. The Tigera operator sets them all by itself.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'without the Tigera operator'}
  seen: 'if any Felix-Typha TLS config parameters are specified, they _all_ must be - except that either TyphaCN or TyphaURISAN may be left unset'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/felix/config/config_params.go
- says: 'Invalid controller ''{controller}'' provided'
  means: 'ENABLED_CONTROLLERS of calico-kube-controllers names {controller}, which does not exist'
  cure: 'Set it in Deployment calico-kube-controllers to node, which frees the addresses of deleted nodes, or apply the manifest of the release again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env deployment/calico-kube-controllers ENABLED_CONTROLLERS=node', if: 'if Calico keeps its data in Kubernetes, not in etcd'}
  - {disrupts: 'kubectl -n {object_ns} edit deployment calico-kube-controllers', if: 'with etcd, to correct only that name'}
  seen: '[FATAL][1] runconfig.go 676: Invalid controller ''nodes'' provided.'
  source: https://github.com/projectcalico/calico/blob/release-v3.32/kube-controllers/pkg/config/runconfig.go

- says: 'net.(*IPNet).Contains(0x0'
  lasts: true
  means: 'whereabouts crashes, as an entry under exclude of the NetworkAttachmentDefinition is an address without a mask'
  cure: 'Write every entry of exclude in the NetworkAttachmentDefinition with its mask, a single address as 192.0.2.53/32; or upgrade whereabouts to 0.6.2 or later, which takes both. Waiting pods then start by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'netplugin failed: "panic: runtime error: invalid memory address or nil pointer dereference\ngoroutine 51 [running]:\nnet.(*IPNet).Contains(0x0, {0xc0003c4a60, 0x10, 0x10})"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/issues/364
- says: 'an empty namespace may not be set when a resource name is provided'
  in: ['whereabouts']
  lasts: true
  releases: 'whereabouts >=0.6, whereabouts <0.9.0'
  means: 'this release of whereabouts asks for its lock without a namespace when it cleans up after a deleted pod; it never gets the lock, and addresses that pods of this node leave behind stay taken'
  cure: 'Upgrade whereabouts to 0.9.0 or later with its whole manifest. Until then let the reconciler run more often, which frees such addresses: set cron-expression in ConfigMap whereabouts-config to "*/10 * * * *" (0.6.3 and later).'
  look: ['ConfigMap/whereabouts-config data.cron-expression']
  run:
  - {changes: 'kubectl -n kube-system patch configmap whereabouts-config --type merge -p ''{"data":{"cron-expression":"*/10 * * * *"}}''', if: 'until the upgrade, with 0.6.3 or later'}
  seen: 'E0612 09:14:03.120000 1 leaderelection.go:332] error retrieving resource lock /whereabouts: an empty namespace may not be set when a resource name is provided'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/2dd0c8fa
- says: 'OverlappingRangeIPReservation.whereabouts.cni.cncf.io "{ip}" is invalid: metadata.name'
  lasts: true
  releases: 'whereabouts <0.6.1'
  means: 'the pod shall get an IPv6 address that ends in two colons, and this release of whereabouts makes a name of it that Kubernetes refuses'
  cure: 'Upgrade whereabouts to 0.6.1 or later. Until then let the range in the NetworkAttachmentDefinition begin one address later, so that this address is not given out: set range_start to an address that ends in a digit, such as fd00:10::1. Waiting pods are retried by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'error at storage engine: OverlappingRangeIPReservation.whereabouts.cni.cncf.io "fd00-10--" is invalid: metadata.name: Invalid value: "fd00-10--"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/4507ef70
- says: 'source: line {line}: lib.sh: not found'
  in: ['whereabouts']
  lasts: true
  means: 'the start script of whereabouts 0.9.0 does not find its second file lib.sh, so the pod ends at once and this node gets neither the plugin nor its kubeconfig'
  cure: 'Upgrade whereabouts to 0.9.1 or later. Until then set the variable PATH to "/:/usr/sbin:/usr/bin:/sbin:/bin" (env) for container whereabouts of its DaemonSet, or go back to 0.8.0. Pods that have their addresses already keep them.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c whereabouts PATH=/:/usr/sbin:/usr/bin:/sbin:/bin', if: 'until the upgrade (restarts every whereabouts pod)'}
  seen: '/bin/sh: source: line 12: lib.sh: not found'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/3977939b
- says: 'main.cronExpressionFromFlatFile'
  in: ['whereabouts']
  lasts: true
  releases: 'whereabouts >=0.6, whereabouts <0.6.2'
  means: 'whereabouts finds its whereabouts.conf in none of the folders where it looks, and this release crashes over that, so addresses of deleted pods stay taken'
  cure: 'Let the volume cni-net-dir of DaemonSet whereabouts be mounted at /host/etc/cni/net.d, where the pod writes and looks for whereabouts.d/whereabouts.conf; on k3s and RKE2 only the path on the host differs. Then upgrade whereabouts to 0.6.2 or later, which says what is missing.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.volumeMounts.*.mountPath']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts'}
  seen: 'panic: runtime error: invalid memory address or nil pointer dereference goroutine 1 [running]: main.cronExpressionFromFlatFile()'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/b8407eab
- says: 'mapping key "app" already defined'
  in: ['whereabouts']
  lasts: true
  means: 'the chart of whereabouts 0.9.0 writes the label app twice, which Flux and other tools that read the result strictly refuse'
  cure: 'Take the chart 0.9.1 or later, or install whereabouts from the manifests in doc/crds of its release.'
  seen: 'error while running post render on files: yaml: unmarshal errors: line 14: mapping key "app" already defined at line 8'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/issues/591
- says: 'VF pci addr is required'
  in: ['rook-ceph-network']
  means: 'the pod by which Rook learns the range of an SR-IOV network asks for no virtual function'
  cure: 'Write the ranges of both storage networks into spec.network.addressRanges of the CephCluster (public and cluster, as lists of CIDRs). Rook then needs no such pod, and goes on by itself.'
  look: ['CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): VF pci addr is required'
  source: https://github.com/rook/rook/issues/13245
- says: 'failed (delete){...}server_socket is required in cni.conf'
  lasts: true
  releases: 'multus >=4.2.1, multus <=4.3.0'
  means: 'this release of Multus loses a part of the Kube-OVN configuration when it takes a pod out of the network, so the end of the pod fails and its port stays on the node'
  cure: 'Upgrade Multus to a release after 4.3.0, or go back to 4.1.4. Pods that hang in Terminating end by themselves after some tries, and Kube-OVN removes their ports later.'
  seen: 'conflistDel: error in getting result from DelNetworkList: plugin type="kube-ovn" failed (delete): Invalid Configuration; server_socket is required in cni.conf, &{NetConf:{CNIVersion:0.3.1 Name:kube-ovn Type:kube-ovn'
  source: https://github.com/kubeovn/kube-ovn/issues/5448
- says: 'plugin type="calico" failed (delete): invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER'
  lasts: true
  releases: 'multus >=4.2.1, multus <=4.3.0'
  means: 'this release of Multus loses a part of the Calico configuration when it takes a pod out of the network, so the address of the pod is not given back'
  cure: 'Upgrade Multus to a release after 4.3.0, or go back to 4.1.4. Keep calico-kube-controllers running: it frees addresses of Calico''s own IPAM after 15 minutes. With host-local the addresses stay taken: their files lie in /var/lib/cni/networks/k8s-pod-network of the node.'
  look: ['Pods calico-system k8s-app=calico-kube-controllers', 'Pods kube-system k8s-app=calico-kube-controllers']
  seen: 'conflistDel: error in getting result from DelNetworkList: plugin type="calico" failed (delete): invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1449
- says: 'failed (delete): no IP ranges specified'
  lasts: true
  releases: 'multus >=4.2.1, multus <=4.3.0'
  means: 'this release of Multus loses the ranges of the default network when it takes a pod out of it, so the address of the pod is not given back, and the node runs out of addresses'
  cure: 'Upgrade Multus to a release after 4.3.0, or go back to 4.1.4. On a node that has run out, drain it, delete the files of pods that are gone in /var/lib/cni/networks, and uncordon it.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the node has run out, when Ceph can spare it'}
  - {changes: 'rm /var/lib/cni/networks/<network>/<address>', on: '{node}', if: 'then for each address that no pod of the node has'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: 'conflistDel: error in getting result from DelNetworkList: plugin type="ptp" failed (delete): no IP ranges specified'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/1521
- says: 'plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  releases: 'calico <3.30.7'
  means: 'many pods of this node end at once, as after a drain or a reboot, and this release of Calico counts the time in which they wait for each other as a failure'
  cure: 'Wait: the kubelet tries again, and the pods end one after the other. Drain fewer pods at once, and upgrade Calico to 3.30.7 or later.'
  seen: 'failed to destroy network for sandbox "8f2c": plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  source: https://github.com/projectcalico/calico/pull/11824
- says: 'plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  releases: 'calico >=3.31.0, calico <3.31.5'
  means: 'many pods of this node end at once, as after a drain or a reboot, and this release of Calico counts the time in which they wait for each other as a failure'
  cure: 'Wait: the kubelet tries again, and the pods end one after the other. Drain fewer pods at once, and upgrade Calico to 3.31.5 or later.'
  seen: 'failed to destroy network for sandbox "8f2c": plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  source: https://github.com/projectcalico/calico/pull/11824
- says: 'dial tcp {address}: connect: operation not permitted'
  if: ['ConfigMap/cilium-config data.kube-proxy-replacement = true']
  weak: true
  means: 'no pod is ready behind the Service with the address {address}, which Cilium answers in this way'
  cure: 'Find the Service with this address, and bring the pods behind it back. Nothing is wrong with rights or policies. Cilium 1.19.4 and later say "no route to host" instead.'
  seen: 'Get "https://10.96.12.7:443/api": dial tcp 10.96.12.7:443: connect: operation not permitted'
  source: https://github.com/cilium/cilium/issues/45184
failures:
- step: sandbox
  says: ['multus.sock', 'Daemon not reachable over socketfile']
  name: multus-socket
  means: the Multus daemon of the node does not answer
  cure: restart the Multus pod of that node
  lacks: [Multus]
  seen: 'CheckAPIReadyNow: Daemon not reachable over socketfile: Get "http://dummy/healthz": dial unix /run/multus/multus.sock: connect: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/thick-plugin.md
- step: sandbox
  says: ['kube-ovn-daemon.sock']
  name: kube-ovn-socket
  means: kube-ovn-cni of the node does not answer
  cure: restart the kube-ovn-cni pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l app=kube-ovn-cni --field-selector spec.nodeName={node}'}
  lacks: [KubeOvnCni]
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused'
  source: https://github.com/kubeovn/kube-ovn/blob/master/cmd/cni/cni.go
- step: sandbox
  says: ['cannot find a network-attachment-definition']
  name: nad-missing
  means: the NetworkAttachmentDefinition does not exist
  cure: create it, or correct its name and namespace where the pods ask for it
  run:
  - {changes: 'kubectl -n {nad_ns} apply -f <file>', if: 'from its manifest or a backup'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if a selector of the cluster is wrong'}
  lacks: [Attachment]
  seen: 'error getting delegates: cannot find a network-attachment-definition (backup-net) in namespace (rook-ceph)'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/k8sclient/k8sclient.go
- step: sandbox
  says: ['failed to find plugin "multus']
  name: multus-plugin
  means: the Multus pod of the node did not install its plugin
  cure: restart the Multus pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  lacks: [Multus]
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): failed to find plugin "multus" in path [/var/lib/rancher/k3s/3ccf8a82/bin]'
  source: https://github.com/k3s-io/k3s/issues/10929
- step: sandbox
  says: ['Could not allocate IP in range']
  name: whereabouts-full
  means: the range of whereabouts has no free address
  cure: free the allocations of pods that are gone, or widen the range
  seen: 'error at storage engine: Could not allocate IP in range: ip: 192.168.20.10 / - 192.168.20.20 / range: 192.168.20.0/24 / excludeRanges: []'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/pkg/allocate/allocate.go
- step: sandbox
  says: ['no IP addresses available in range set']
  name: host-local-full
  means: host-local has no free address on the node
  cure: delete the files of containers that are gone below /var/lib/cni/networks, or widen the range
  seen: 'failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/ipam/host-local/backend/allocator/allocator.go
- step: sandbox
  says: ['failed to lookup master {...}not found']
  name: master-missing
  means: the node lacks the interface that the NetworkAttachmentDefinition names as master
  cure: give the node a link of that name, or correct master
  seen: 'plugin type="ipvlan" failed (add): failed to lookup master "eth1": Link not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/424
- step: sandbox
  says: ['failed to find plugin']
  name: plugin-missing
  means: the node lacks the binary of a CNI plugin
  cure: install it into the directory of the message
  seen: 'error adding container to network "public-net": failed to find plugin "macvlan" in path [/opt/cni/bin /opt/cni/bin]'
  source: https://github.com/containernetworking/cni/blob/main/pkg/invoke/find.go
- step: sandbox
  says: ['device or resource busy']
  name: link-busy
  means: the interface is in a bridge, or has child interfaces of another type
  cure: set master of the NetworkAttachmentDefinition to the bridge, or use one type, macvlan or ipvlan, for all networks of that interface
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  lacks: []
  seen: 'plugin type="ipvlan" failed (add): failed to create ipvlan: device or resource busy'
  source: https://github.com/containernetworking/plugins/blob/main/plugins/main/ipvlan/ipvlan.go
- step: sandbox
  says: [NoAvailableAddress]
  name: range-exhausted
  means: the Kube-OVN Subnet has no free address
  cure: widen cidrBlock of the Subnet, or delete the IP objects of pods that no longer exist
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'to widen cidrBlock'}
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'only for a pod that no longer exists'}
  lacks: [Addresses]
  seen: E0217 13:16:00.1 1 pod.go:1659] NoAvailableAddress
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ipam/ipam.go
- step: sandbox
  says: ['no address allocated']
  name: no-address
  means: kube-ovn-controller gave no address
  cure: restart kube-ovn-controller, which then looks at every pod again
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  lacks: [Addresses, KubeOvnController]
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; request ip return 500 no address allocated to pod rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv provider ovn, please see kube-ovn-controller logs to find errors'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/handler.go
- step: sandbox
  says: ['connection is unauthorized: Unauthorized']
  name: calico-unauthorized
  means: 'the token of Calico''s plugin expired'
  cure: restart the calico-node pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'}
  lacks: [PodNetwork]
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized'
  source: https://github.com/projectcalico/calico/issues/5712
- step: sandbox
  says: [Unauthorized]
  name: unauthorized
  means: the token of Multus expired
  cure: restart the Multus pod of that node
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  lacks: [Multus]
  seen: 'Multus: [default/web-0/a476]: error getting pod: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/852
- step: sandbox
  says: ['readinessindicatorfile']
  name: default-network-not-ready
  means: the default network of the node is not up yet
  cure: bring the pod of the default network on that node to Ready; Multus then goes on by itself
  lacks: [Multus, PodNetwork]
  seen: 'have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/multus/cni/net.d/10-ovn-kubernetes.conf. pollimmediate error: timed out waiting for the condition'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/multus-daemon/main.go
- step: sandbox
  says: ['i/o timeout', 'no route to host']
  name: api-unreachable
  means: 'the node does not reach the API server''s Service address'
  cure: restart kube-proxy of that node, or the agent of the network plugin that replaces it
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'with kube-proxy'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if Cilium replaces it'}
  lacks: [ServiceAddresses, PodNetwork, KubeOvnCni]
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/blob/master/cni-plugin/pkg/plugin/plugin.go
- step: multus-start
  says: ['Text file busy']
  means: the file of the plugin is being run, and cp cannot replace it
  cure: remove the busy file on the host, then delete the Multus pod there, whose init container copies a fresh one; leave other nodes alone. For good, move the DaemonSet to Multus v4.2.3 or later, which replaces the file by a rename
  run:
  - {changes: 'kubectl debug node/{node} -it --profile=sysadmin --image=busybox -- rm /host{file}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {object}'}
  - {reads: 'kubectl -n {object_ns} rollout status daemonset {owner} --timeout=5m'}
  seen: 'cp: cannot create regular file ''/host/opt/cni/bin/multus-shim'': Text file busy'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1221
- step: multus-start
  says: ['executable file not found', 'cannot stat ''/usr/src/']
  name: daemon-set
  means: the image has no such file, so manifest and image are of different versions
  cure: 'give the init container the command that the manifest of the image''s release has'
  seen: 'exec: "cp": executable file not found in $PATH: unknown'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1103
- step: multus-start
  says: ['no space left on device', 'permission denied', 'operation not permitted']
  means: the init container cannot write on the host
  cure: free disk space there, or correct the write permissions of the directory for plugins, then delete the pod to skip its back-off
  run:
  - {reads: 'kubectl debug node/{node} -it --image=busybox -- df -h /host /host/opt'}
  - {reads: 'kubectl debug node/{node} -it --image=busybox -- ls -la /host/opt/cni/bin'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {object}', if: 'when it can write'}
  seen: 'failed to copy file multus-shim: cannot write data to temp file "/host/opt/cni/bin/multus-shim.temp": write /host/opt/cni/bin/multus-shim.temp1893216547: no space left on device'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/cmdutils/utils.go
- step: multus-start
  says: ['read-only file system', 'temp file', 'no such file or directory']
  name: daemon-set
  means: the directory for plugins is absent or read-only on the host
  cure: see there which one the container runtime uses (bin_dir of containerd, plugin_dirs of CRI-O), and set the hostPath of the DaemonSet to that
  run:
  - {reads: 'kubectl debug node/{node} -it --image=busybox -- grep -rE ''bin_dir|plugin_dirs'' /host/etc/containerd /host/etc/crio'}
  seen: 'failed to copy file multus-shim: cannot create temp file "multus-shim.temp" in "/host/opt/cni/bin": open /host/opt/cni/bin/multus-shim.temp1893216547: read-only file system'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/pkg/cmdutils/utils.go
- step: multus-start
  says: ['--type']
  name: daemon-set
  means: '--type of the init container is missing or invalid'
  cure: set it to thin or thick, as Multus is
  seen: '--type is missing or --type has invalid value'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/cmd/install_multus/main.go
objects:
- object: CustomResourceDefinition network-attachment-definitions.k8s.cni.cncf.io
  made_by: the manifest or chart of Multus
  needed_by: Multus, and Rook when spec.network.provider of the CephCluster is multus
  cure: 'Install Multus with its whole manifest; then create the NetworkAttachmentDefinitions again.'
  run:
  - {changes: 'kubectl apply -f <manifest of multus>', if: 'without a chart'}
  - {changes: 'kubectl apply -f <file with the networks>', if: 'then'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- object: ConfigMap multus-daemon-config
  made_by: the manifest multus-daemonset-thick.yml
  needed_by: the Multus daemon, which mounts it as daemon-config.json
  cure: 'Apply the thick manifest of the installed release again; the pods of kube-multus-ds then start by themselves.'
  run:
  - {disrupts: 'kubectl apply -f <multus-daemonset-thick.yml that was installed>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- object: ConfigMap multus-cni-config
  made_by: the manifest multus-daemonset.yml
  needed_by: thin Multus, which mounts it also when it writes its configuration by itself
  cure: 'Apply the thin manifest of the installed release again; the pods of kube-multus-ds then start by themselves.'
  run:
  - {disrupts: 'kubectl apply -f <multus-daemonset.yml that was installed>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset.yml
- object: ServiceAccount multus
  made_by: the manifest or chart of Multus
  needed_by: DaemonSet kube-multus-ds; its token is written into multus.kubeconfig on every node
  cure: 'Apply the manifest of the installed release again and restart the Multus pods, so that they write the new token to the nodes.'
  run:
  - {changes: 'kubectl apply -f <manifest of the installed multus>', if: 'without a chart'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- object: ClusterRole multus
  made_by: the manifest or chart of Multus
  needed_by: Multus, to read pods and NetworkAttachmentDefinitions and to write the annotation network-status
  cure: 'Apply the manifest of the installed release again; nothing has to be restarted.'
  run:
  - {changes: 'kubectl apply -f <manifest of the installed multus>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- object: ClusterRoleBinding multus
  made_by: the manifest or chart of Multus
  needed_by: Multus; without it every new pod fails with "is forbidden"
  cure: 'Apply the manifest again and check that its subject names the namespace in which Multus runs.'
  run:
  - {changes: 'kubectl apply -f <manifest of the installed multus>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1256
- object: CustomResourceDefinition ippools.whereabouts.cni.cncf.io
  made_by: the manifests in doc/crds or the chart of whereabouts
  needed_by: whereabouts, which keeps the given addresses in it
  cure: 'Apply doc/crds/whereabouts.cni.cncf.io_ippools.yaml of the installed release. Never delete it while pods run: all addresses would be given out a second time.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_ippools.yaml', if: 'with the release of whereabouts that runs'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/whereabouts.cni.cncf.io_ippools.yaml
- object: CustomResourceDefinition overlappingrangeipreservations.whereabouts.cni.cncf.io
  made_by: the manifests in doc/crds or the chart of whereabouts
  needed_by: whereabouts, to keep one address from being given out by two ranges
  cure: 'Apply doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml of the installed release.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'with the release of whereabouts that runs'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml
- object: CustomResourceDefinition nodeslicepools.whereabouts.cni.cncf.io
  made_by: the manifests in doc/crds or the chart of whereabouts, from 0.9 on
  needed_by: whereabouts, when a network sets node_slice_size
  cure: 'Apply doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml of the installed release.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml', if: 'with the release of whereabouts that runs'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml
- object: ConfigMap whereabouts-config
  made_by: the manifest or chart of whereabouts
  needed_by: the reconciler of whereabouts, which frees lost addresses on the schedule in its key cron-expression
  cure: 'Apply the manifest of the installed release again; the pods that wait for it then start by themselves.'
  run:
  - {changes: 'kubectl apply -f <manifest of the installed whereabouts>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- object: ServiceAccount whereabouts
  made_by: the manifest or chart of whereabouts
  needed_by: DaemonSet whereabouts; its token is written into whereabouts.kubeconfig on every node
  cure: 'Apply the manifest of the installed release again and restart DaemonSet whereabouts.'
  run:
  - {changes: 'kubectl apply -f <manifest of the installed whereabouts>', if: 'without a chart'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset whereabouts', if: 'then, to restart every whereabouts pod'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- object: ClusterRole whereabouts-cni
  made_by: the manifest or chart of whereabouts
  needed_by: whereabouts, to keep addresses, to read pods and to hold its lock (leases)
  cure: 'Apply the manifest of the installed release again; nothing has to be restarted.'
  run:
  - {changes: 'kubectl apply -f <manifest of the installed whereabouts>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- object: ConfigMap kube-flannel-cfg
  made_by: the manifest or chart of Flannel
  needed_by: DaemonSet kube-flannel-ds, for the range of the cluster and the kind of tunnel
  cure: 'Apply the manifest of Flannel again with Network set to the pod range of the cluster.'
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart'}
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/kube-flannel.yml
- object: ServiceAccount flannel
  made_by: the manifest or chart of Flannel, in namespace kube-flannel
  needed_by: DaemonSet kube-flannel-ds
  cure: 'Apply the manifest of Flannel again.'
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart'}
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/kube-flannel.yml
- object: ClusterRole flannel
  made_by: the manifest or chart of Flannel
  needed_by: Flannel, to read the pod ranges of the nodes
  cure: 'Apply the manifest of Flannel again; its ClusterRoleBinding must name the namespace in which Flannel runs.'
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart'}
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/kube-flannel.yml
- object: ConfigMap calico-config
  made_by: the manifest calico.yaml (not where the Tigera operator installs Calico)
  needed_by: DaemonSet calico-node, for the kind of network and the configuration of the plugin
  cure: 'Apply calico.yaml of the installed release again.'
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'with the release that runs'}
  source: https://github.com/projectcalico/calico/blob/master/manifests/calico.yaml
- object: ServiceAccount calico-node
  made_by: the manifest calico.yaml or the Tigera operator
  needed_by: DaemonSet calico-node
  cure: Apply calico.yaml of the installed release again; with the operator, restart Deployment tigera-operator, which recreates it.
  run:
  - {disrupts: 'kubectl -n tigera-operator rollout restart deployment tigera-operator', if: 'with the Tigera operator'}
  - {changes: 'kubectl apply -f <calico.yaml of the installed release with your settings>', if: 'without it'}
  source: https://github.com/projectcalico/calico/blob/master/manifests/calico.yaml
- object: ServiceAccount calico-cni-plugin
  made_by: the manifest calico.yaml or the Tigera operator
  needed_by: the Calico plugin on every node; calico-node writes its token to the node
  cure: 'Apply the whole calico.yaml of the installed release, not only new images, then restart DaemonSet calico-node.'
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'with the release that runs'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset calico-node', if: 'then, to restart every calico-node pod'}
  source: https://github.com/projectcalico/calico/blob/master/manifests/calico.yaml
- object: ClusterRole calico-cni-plugin
  made_by: the manifest calico.yaml or the Tigera operator
  needed_by: the Calico plugin on every node, to read pods and to give out addresses
  cure: 'Apply the whole calico.yaml of the installed release, not only new images.'
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'with the release that runs'}
  source: https://github.com/projectcalico/calico/blob/master/manifests/calico.yaml
- object: ConfigMap cilium-config
  made_by: the chart of Cilium
  needed_by: the Cilium agent on every node
  cure: 'Run helm upgrade of the Cilium chart with the values of the cluster again.'
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values', if: 'with the release that runs'}
  source: https://github.com/cilium/cilium/blob/main/install/kubernetes/cilium/values.yaml

settings:
- setting: resources
  of: DaemonSet kube-multus-ds
  value: 'the manifest deployments/multus-daemonset-thick.yml, container kube-multus; its default limit of 50Mi is too small, use at least 256Mi'
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi --requests=memory=64Mi'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- setting: tolerations
  of: DaemonSet kube-multus-ds
  value: 'spec.template.spec.tolerations in the manifest of Multus; by default it accepts every taint NoSchedule and NoExecute'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- setting: image
  of: DaemonSet kube-multus-ds
  value: 'the image of both containers in the manifest of Multus; replace snapshot, stable or latest by a release, with -thick at its end for the thick one, and take the manifest of the same release'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- setting: args
  of: DaemonSet kube-multus-ds
  value: 'thin Multus: the arguments of container kube-multus; thick Multus has none, there the keys of daemon-config.json in ConfigMap multus-daemon-config count, and the pods must be restarted'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/docs/thick-plugin.md
- setting: hostPath
  of: DaemonSet kube-multus-ds
  value: 'volumes cni (/etc/cni/net.d) and cnibin (/opt/cni/bin) in the manifest of Multus; both must be the folders that the container runtime uses, and thick Multus mounts the second one at the same path'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- setting: env
  of: DaemonSet kube-multus-ds
  value: 'env of container kube-multus in the manifest of Multus; MULTUS_NODE_NAME must be the field spec.nodeName'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/master/deployments/multus-daemonset-thick.yml
- setting: resources
  of: DaemonSet rke2-multus*
  value: 'HelmChartConfig rke2-multus in kube-system, spec.valuesContent; a change of the DaemonSet itself is undone by RKE2'
  source: https://github.com/rancher/rke2-charts/blob/main/charts/rke2-multus/rke2-multus/v4.0.2-build2023081107/values.yaml
- setting: resources
  of: DaemonSet whereabouts
  value: 'doc/crds/daemonset-install.yaml of whereabouts, or resources in the values of its chart; the memory limit is 200Mi in the manifest and 50Mi in the chart'
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset whereabouts -c whereabouts --limits=memory=512Mi'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- setting: tolerations
  of: DaemonSet whereabouts
  value: 'doc/crds/daemonset-install.yaml of whereabouts, or tolerations in the values of its chart; by default it accepts every taint NoSchedule, but not NoExecute'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- setting: hostPath
  of: DaemonSet whereabouts
  value: 'volumes cnibin and cni-net-dir in doc/crds/daemonset-install.yaml, or cniConf in the values of the chart; both must be the folders that the container runtime uses'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- setting: resources
  of: Deployment whereabouts-reconciler
  value: 'doc/crds/reconciler-deployment.yaml of whereabouts; default limits are 100m and 50Mi, and replicas must stay 1'
  run:
  - {disrupts: 'kubectl -n kube-system set resources deployment whereabouts-reconciler --limits=memory=200Mi'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/reconciler-deployment.yaml
- setting: image
  of: DaemonSet whereabouts
  value: 'image in doc/crds/daemonset-install.yaml of whereabouts (replace latest by a release), or image.tag in the values of its chart'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/doc/crds/daemonset-install.yaml
- setting: priorityClassName
  of: DaemonSet whereabouts
  value: 'priorityClassName in the values of the chart of whereabouts; the manifest sets none'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/master/deployment/whereabouts-chart/values.yaml
- setting: resources
  of: DaemonSet calico-node
  value: 'with the Tigera operator spec.calicoNodeDaemonSet.spec.template.spec.containers of Installation default; else the manifest calico.yaml'
  source: https://github.com/projectcalico/calico/blob/master/charts/projectcalico.org.v3/templates/operator.tigera.io_installations.yaml
- setting: tolerations
  of: DaemonSet calico-node
  value: 'with the Tigera operator spec.calicoNodeDaemonSet.spec.template.spec.tolerations of Installation default; else the manifest calico.yaml'
  source: https://github.com/projectcalico/calico/blob/master/charts/projectcalico.org.v3/templates/operator.tigera.io_installations.yaml
- setting: env
  of: DaemonSet calico-node
  value: 'with the Tigera operator the fields below spec.calicoNetwork of Installation default (a change of the DaemonSet is undone); else env of container calico-node in the manifest calico.yaml'
  source: https://github.com/projectcalico/calico/issues/6546
- setting: resources
  of: DaemonSet kube-flannel-ds
  value: 'flannel.resources in the values of the chart, or the manifest kube-flannel.yml'
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/master/chart/kube-flannel/values.yaml
- setting: tolerations
  of: DaemonSet kube-flannel-ds
  value: 'flannel.tolerations in the values of the chart, or the manifest kube-flannel.yml, which accepts NoSchedule but not NoExecute'
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/master/chart/kube-flannel/values.yaml
- setting: args
  of: DaemonSet kube-flannel-ds
  value: 'flannel.args in the values of the chart, or args of container kube-flannel in the manifest; --iface names the interface for the tunnels'
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/master/chart/kube-flannel/values.yaml
- setting: hostPath
  of: DaemonSet kube-flannel-ds
  value: 'flannel.cniBinDir and flannel.cniConfDir in the values of the chart, or the volumes in the manifest; both must be the folders that the container runtime uses'
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/master/chart/kube-flannel/values.yaml

faults:
- fault: whereabouts-definition-too-old
  releases: 'whereabouts >=0.9.0'
  if: ['CustomResourceDefinition/ippools.whereabouts.cni.cncf.io spec.versions.*.schema.openAPIV3Schema.properties.spec.properties.allocations.additionalProperties.properties.podref', 'CustomResourceDefinition/ippools.whereabouts.cni.cncf.io no spec.versions.*.schema.openAPIV3Schema.properties.spec.properties.allocations.additionalProperties.properties.ifname']
  explains: [NET015]
  means: 'the definition of IPPool is older than whereabouts itself and drops the name of the interface, so a pod that gets a new sandbox, as after a reboot, takes another address and does not give the old one back'
  cure: 'Apply the definitions (CRDs) of the release that runs; Helm does not renew them on an upgrade. No address is lost by that. What is left over already is freed by the daily clean-up of whereabouts.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_ippools.yaml', if: 'with the release of whereabouts that runs, such as v0.9.4'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'likewise'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/80b7d628
- fault: calico-host-local-addresses-kept
  releases: 'multus >=4.2.1, multus <=4.3.0'
  if: ['ConfigMap/multus-daemon-config data.daemon-config\.json has "auto"', 'ConfigMap/calico-config data.cni_network_config has "host-local"']
  explains: [NET023]
  means: 'this release of Multus loses a part of Calico''s configuration when a pod is deleted, so its address is never given back, and each node runs out of addresses after some time'
  cure: 'Upgrade Multus to a release after 4.3.0, or go back to 4.1.4, which does not have the fault. On a node that has run out, drain it, delete the files in /var/lib/cni/networks/k8s-pod-network whose pods are gone, and uncordon it.'
  run:
  - {disrupts: 'kubectl drain <node> --ignore-daemonsets --delete-emptydir-data', if: 'for a node that has run out, when Ceph can spare it'}
  - {changes: 'rm /var/lib/cni/networks/k8s-pod-network/<address>', on: 'that node', if: 'then on that node, for each address that none of its pods has'}
  - {changes: 'kubectl uncordon <node>', if: 'then'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1449
- fault: canal-addresses-kept
  releases: 'multus >=4.2.1, multus <=4.3.0'
  if: ['ConfigMap/multus-daemon-config data.daemon-config\.json has "auto"', 'ConfigMap/canal-config data.cni_network_config has "host-local"']
  explains: [NET023]
  means: 'this release of Multus loses a part of Canal''s configuration when a pod is deleted, so its address is never given back, and each node runs out of addresses after some time'
  cure: 'Upgrade Multus to a release after 4.3.0, or go back to 4.1.4, which does not have the fault. On a node that has run out, drain it, delete the files in /var/lib/cni/networks/k8s-pod-network whose pods are gone, and uncordon it.'
  run:
  - {disrupts: 'kubectl drain <node> --ignore-daemonsets --delete-emptydir-data', if: 'for a node that has run out, when Ceph can spare it'}
  - {changes: 'rm /var/lib/cni/networks/k8s-pod-network/<address>', on: 'that node', if: 'then on that node, for each address that none of its pods has'}
  - {changes: 'kubectl uncordon <node>', if: 'then'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1449
normal:
- 'Warning: GetPod for [{pod}] resulted in pod not found during CNI ADD'
- 'CmdAdd: Warning: pod [{pod}] not found, exiting with empty CNI result'
- 'warning: expected pod UID {...} but got {...} from Kube API'
- 'Multus: GetPod failed: {...}, but continue to delete'
- 'Multus: failed to get the cached delegates file: {...}, cannot properly delete'
- 'skipping un-related event'
- 'CA ({...}) or SA token ({...}) changed - recreating kubeconfig'
- 'Failed to find allocation for container ID'
- 'OnStoppedLeading() called'
- 'k8s pool initialized'
- 'discarding ErrDumpInterrupted'
- 'cannot find a network-attachment-definition (k8s-pod-network) in namespace (kube-system)'
- 'cannot find a network-attachment-definition (cbr0) in namespace (kube-system)'
- 'pod deleted before sandbox {...} operation began'
