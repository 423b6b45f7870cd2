messages:
- id: multus-cannot-identify-node-name-multus
  says: 'cannot identify node name from MULTUS_NODE_NAME'
  lasts: true
  means: 'the DaemonSet of Multus lacks the variable MULTUS_NODE_NAME, since only its image was upgraded'
  cure: 'Add env MULTUS_NODE_NAME with fieldRef spec.nodeName to container kube-multus, and compare the rest with the manifest of the version that the image has. Do not apply that manifest unchanged: it resets your CNI paths, limits and daemon-config.json.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <manifest of the multus release>', if: 'without a chart, with the image pinned to that version and your paths, limits and settings copied into the file'}
  seen: 'F1223 10:00:00.000000 7 main.go:95] cannot identify node name from MULTUS_NODE_NAME env variables'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/kubeconfig_generator/main.go
- id: multus-certificate-not-signed-last-cert-store
  says: 'certificate was not signed, last cert store err'
  means: nothing approved the certificate request of this node, so Multus with per-node certificates cannot reach the API
  cure: 'Approve the pending certificate requests of multus ("kubectl certificate approve"), or set perNodeCertificate.enabled: false in ConfigMap multus-daemon-config; then restart the Multus pod.'
  run:
  - {changes: 'kubectl certificate approve <request>', if: 'for each pending request that is from Multus', hazard: loosen-security}
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'or, to switch perNodeCertificate off', hazard: loosen-security}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'certificate was not signed, last cert store err: <nil> err: timed out waiting for the condition'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/kubeconfig.go
- id: multus-cni-bin-dir-not-found
  says: 'cni-bin-dir is not found'
  lasts: true
  means: the CNI plugin directory that the DaemonSet of Multus mounts does not exist on this node
  cure: 'If Multus runs on other nodes, create the directory on this one. Otherwise point the volume cnibin of the DaemonSet to the directory that the container runtime uses: usually /opt/cni/bin, /var/lib/rancher/k3s/data/cni on k3s, /var/snap/microk8s/current/opt/cni/bin on MicroK8s.'
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {reads: 'grep -rn "bin_dir" /etc/containerd /var/lib/rancher/*/agent/etc/containerd 2>/dev/null', on: '{node}'}
  seen: 'Failed to verify options: cni-bin-dir is not found: stat /host/opt/cni/bin: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-cni-request-failed-status-400
  says: 'CNI request failed with status 400'
  weak: true
  means: the network daemon of this node reported that it could not set up the pod's network; the reason follows this text
  cure: 'Read the part after the last ERRORED or networking: it names the plugin and its reason. Fix that; waiting pods are retried automatically.'
  seen: 'plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): CNI request failed with status 400'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/docs/thick-plugin.md
- id: multus-cni-version-mandatory-parameter-when-multus-config
  says: "the CNI version is a mandatory parameter when the '-multus-config-file=auto' option is used"
  means: cniVersion is missing in daemon-config.json of Multus
  cure: 'Add "cniVersion": "0.3.1" to daemon-config.json in ConfigMap multus-daemon-config and restart the Multus pods.'
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'when that is corrected, to restart every Multus pod'}
  seen: "the CNI version is a mandatory parameter when the '-multus-config-file=auto' option is used"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-connection-limit-must-greater-than-0-got
  says: 'connection limit must be greater than 0, got {limit}'
  lasts: true
  means: 'connectionLimit of the Multus daemon is {limit}, and it does not start with less than 1'
  cure: Remove connectionLimit from ConfigMap multus-daemon-config, which means no limit, or set it to 1 or more. Then restart the DaemonSet of Multus.
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'when that is corrected, to restart every Multus pod'}
  seen: 'failed start the multus thick-plugin listener: connection limit must be greater than 0, got 0'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-could-not-extract-cni-command-args-missing
  says: 'could not extract the CNI command args: missing CNI_'
  releases: 'multus <4.3.0'
  lasts: true
  means: the container runtime calls Multus for its status or for a cleanup, as CNI 1.1 provides, and the thick plugin of this version expects a pod with every call
  cure: 'Upgrade Multus to 4.3.0 or later, daemon and shim together. Or set cniVersion in the configuration of Multus to 1.0.0, so that the runtime does not make these calls.'
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'with cniVersion at 1.0.0 or lower, to restart every Multus pod'}
  seen: 'CNI request failed with status 400: could not extract the CNI command args: missing CNI_CONTAINERID'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/ec08b5fa8bd42ff7de388e7c6a06ec48afde5f6d
- id: multus-could-not-extract-kubernetes-runtime-args
  says: 'could not extract the kubernetes runtime args'
  releases: 'multus >=4.2.0, multus <4.3.0'
  lasts: true
  means: the container runtime asks Multus whether the network is healthy, which it does with cniVersion 1.1.0, and the daemon of this version handles only requests about pods, so the node may stay NotReady
  cure: 'Set cniVersion in ConfigMap multus-daemon-config to 1.0.0 or lower and restart the DaemonSet of Multus, or upgrade it to 4.3.0 or later.'
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'with cniVersion at 1.0.0 or lower, to restart every Multus pod'}
  seen: 'CNI request failed with status 400: ''could not extract the kubernetes runtime args: invalid CNI_ARG '''''''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/ec08b5fa8
- id: multus-daemon-not-reachable-over-socketfile
  says: 'Daemon not reachable over socketfile'
  means: the Multus daemon of this node does not respond, so no pod there gets a network
  cure: 'Check the Multus pod on {node}: if it was killed for memory, raise its limit; if it waits for the main network plugin, fix that one first. Then delete the pod.'
  look: ['Pods kube-system app=multus']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi', if: 'if it was killed for memory and its limit is below 512Mi (restarts every Multus pod)'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'otherwise, once the main network plugin runs'}
  seen: 'CmdStatus (shim): CheckAPIReadyNow: Daemon not reachable over socketfile: dial unix /run/multus/multus.sock: connect: connection refused'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/api/api.go
- id: multus-delete-cmddel-shim-send-cni-request
  says: 'failed (delete): CmdDel (shim): failed to send CNI request'
  overrides: [multus-send-cni-request-post-http-dummy]
  means: the Multus daemon of this node does not respond, so pods there cannot terminate
  cure: 'Bring the kube-multus-ds pod of this node to Running; the pods then terminate on their own. If Multus was removed on purpose, its file /etc/cni/net.d/00-multus.conf is still on the node: delete it there, and the default network takes over.'
  look: ['Pods kube-system app=multus']
  run:
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'only if Multus was removed on purpose'}
  seen: 'failed to destroy network for sandbox "0fa1e6c6a9c1": plugin type="multus-shim" name="multus-cni-network" failed (delete): CmdDel (shim): failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: connection refused'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1146
- id: multus-error-exit-code-1
  says: Error exit code 1
  in: [kube-multus]
  releases: multus =4.3.0
  weak: true
  means: the daemon of Multus 4.3.0 exits silently at startup on some clusters where 4.2 runs
  cure: 'Roll the image of the Multus DaemonSet back to v4.2.4-thick, in the container and in its init container. Before you try 4.3 again, check that daemon-config.json is valid and mounted: the daemon reads it before it can log.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n kube-system set image daemonset/kube-multus-ds kube-multus=ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.4-thick install-multus-binary=ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.4-thick', if: 'to go back (restarts every Multus pod)', hazard: downgrade}
  seen: Error exit code 1
  source: https://github.com/gavinmcfall/home-ops/pull/2424
- id: multus-error-getting-node-name-pernodecertificate
  says: 'error getting node name for perNodeCertificate'
  means: the DaemonSet of Multus lacks the variable MULTUS_NODE_NAME that per-node certificates need
  cure: 'Add env MULTUS_NODE_NAME with fieldRef spec.nodeName to container kube-multus of DaemonSet kube-multus-ds, as in the manifest of the release.'
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.env.*.name']
  seen: 'error getting node name for perNodeCertificate, please check manifest to have MULTUS_NODE_NAME'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/kubeconfig.go
- id: multus-error-getting-pod-unauthorized
  says: 'error getting pod: Unauthorized'
  restart_cures: true
  means: the token in multus.kubeconfig on this node has expired; Multus 3 as thin plugin writes it only when its pod starts
  cure: 'Restart the Multus pod of the node: it writes a new kubeconfig, and waiting pods start automatically. Upgrade to Multus 4, which renews the file. If Multus was removed on purpose, delete /etc/cni/net.d/00-multus.conf on every node.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'only if Multus was removed on purpose, and likewise on every node'}
  seen: 'Multus: [default/web-0/a476]: error getting pod: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/852
- id: multus-error-waiting-pod-not-found
  says: 'error waiting for pod: pod "{pod}" not found'
  releases: 'multus >=4.1.0, multus <4.2.0'
  restart_cures: true
  means: the Multus daemon looks for the pod in its own cache, which lags behind or has lost its connection to the API server
  cure: 'Wait two minutes: the kubelet retries. If all new pods of the node fail this way, delete the Multus pod there. Versions from 4.2.0 query the API server before they give up.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if all new pods of the node still fail after two minutes'}
  seen: 'Multus: [default/web-0/2f0c]: error waiting for pod: pod "web-0" not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/fb03b0f75
- id: multus-error-waiting-pod-unauthorized
  says: 'error waiting for pod: Unauthorized'
  restart_cures: true
  means: the token in multus.kubeconfig on this node has expired or belongs to a deleted service account
  cure: 'Restart the Multus pod of the node: it writes a new kubeconfig, and waiting pods start automatically. To fix it permanently, use Multus 4 without --skip-config-watch, which renews the file whenever the token changes. If Multus was removed on purpose, delete /etc/cni/net.d/00-multus.conf on every node.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm /etc/cni/net.d/00-multus.conf', on: '{node}', if: 'only if Multus was removed on purpose, and likewise on every node'}
  seen: 'Multus: [rook-ceph/rook-ceph-osd-1-5c/3f0a]: error waiting for pod: Unauthorized'
  source: https://github.com/kubernetes-sigs/kubespray/issues/12002
- id: multus-failed-configure-pernodecertificate-enabled-true
  says: 'failed to configure PerNodeCertificate: enabled: true'
  means: perNodeCertificate is enabled in the configuration of Multus, but bootstrapKubeconfig or certDir is missing there
  cure: 'Set both under perNodeCertificate in ConfigMap multus-daemon-config, as the manifest of the release does, or set enabled to false; then restart the Multus pods.'
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'when that is corrected, to restart every Multus pod'}
  seen: 'failed to configure PerNodeCertificate: enabled: true, BootstrapKubeconfig: "", CertDir: "/etc/cni/multus/certs"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/server.go
- id: multus-failed-copy-user-provided-configuration
  says: 'failed to copy the user provided configuration {file}'
  lasts: true
  means: multusConfigFile of the Multus daemon names {file}, which it cannot read or cannot copy into the CNI directory
  cure: 'Mount {file} into the container kube-multus, or set multusConfigFile to auto in ConfigMap multus-daemon-config: Multus then writes the file itself.'
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json', 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'failed to copy the user provided configuration /tmp/multus-conf/00-multus.conf: failed to open (READ only) file /tmp/multus-conf/00-multus.conf'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-failed-get-context-cluster-kube-config
  says: 'failed to get context for in-cluster kube config'
  overrides: [kubernetes-open-var-run-secrets-kubernetes-serviceaccount-token]
  means: a network of type multus is called by Multus itself, and that second Multus runs on the host, where no service account token exists
  cure: 'Find the NetworkAttachmentDefinition whose spec.config has type multus or multus-shim and give it the plugin that creates the interface (macvlan, ipvlan). If no pod references one, clusterNetwork in /etc/cni/net.d/00-multus.conf points to a file of type multus: remove that file and restart the Multus pod.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'grep -H clusterNetwork /etc/cni/net.d/00-multus.conf', on: '{node}'}
  seen: 'Multus: error getting k8s client: GetK8sClient: failed to get context for in-cluster kube config: open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1326
- id: multus-failed-get-context-kubeconfig-stat
  says: 'failed to get context for the kubeconfig {file}: stat'
  means: 'the file {file} does not exist on the node: Multus wrote it to a different directory than its configuration specifies'
  cure: Set --multus-kubeconfig-file-host (thin) to the path of the file on the host. On k3s that is /var/lib/rancher/k3s/agent/etc/cni/net.d/multus.d/multus.kubeconfig, matching the host path of volume cni. Then restart the Multus pods.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.args', 'DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  seen: 'Multus: error getting k8s client: GetK8sClient: failed to get context for the kubeconfig /etc/cni/net.d/multus.d/multus.kubeconfig: stat /etc/cni/net.d/multus.d/multus.kubeconfig: no such file or directory'
  source: https://github.com/bitnami/charts/issues/30606
- id: multus-failed-load-bootstrap-kubeconfig
  says: 'failed to load bootstrap kubeconfig {file}'
  lasts: true
  means: the Multus daemon is set to get a certificate of its own for this node (perNodeCertificate) and does not find {file}, which it uses to request it
  cure: 'Mount the file at {file} in the container kube-multus, or correct bootstrapKubeconfig in ConfigMap multus-daemon-config. Without perNodeCertificate Multus uses its service account.'
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json', 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'failed to load bootstrap kubeconfig /var/lib/kubelet/kubeconfig: stat /var/lib/kubelet/kubeconfig: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/kubeconfig.go
- id: multus-failed-persist-multus-configuration
  says: 'failed to persist the multus configuration:'
  in: ['kube-multus', 'multus', 'rke2-multus']
  means: 'the Multus daemon cannot write its file 00-multus.conf into the CNI directory of this node: the directory is missing, full or read-only'
  cure: 'Compare cniConfigDir in ConfigMap multus-daemon-config with the mounts of DaemonSet kube-multus-ds: both must point to the directory that the container runtime of the node reads (/etc/cni/net.d, on k3s a different one). Then check free space and SELinux on the node.'
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json', 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  run:
  - {reads: 'df -h /etc/cni/net.d; ls -ldZ /etc/cni/net.d', on: '{node}'}
  seen: 'failed to persist the multus configuration: open /host/etc/cni/net.d/00-multus.conf: permission denied'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-failed-prepare-cni-socket-communicating-shim
  says: 'failed to prepare the cni-socket for communicating with the shim'
  means: Multus cannot create the directory of its socket on this node
  cure: Let the Multus container run privileged and mount the host path /run at the parent of socketDir (by default /host/run). On hosts with SELinux look for a denial.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.securityContext', 'DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'failed to prepare the cni-socket for communicating with the shim: failed to create pod info socket directory /host/run/multus: permission denied'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-failed-run-multus-daemon-root
  says: failed to run multus-daemon with root
  lasts: true
  means: the Multus daemon was started as an ordinary user, and it needs root
  cure: 'Give container kube-multus of DaemonSet kube-multus-ds securityContext privileged: true without runAsUser and runAsNonRoot, as in the manifest of the release. If a policy mutates the pod, exempt its namespace.'
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.securityContext', 'DaemonSet/kube-multus-ds spec.template.spec.securityContext']
  seen: 'failed to run multus-daemon with root: <nil>, now running in uid: 1000'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-flag-provided-but-not-defined-cni-version
  says: 'flag provided but not defined: -cni-version'
  means: the image is thick Multus, but the DaemonSet starts it with the arguments of the thin one
  cure: 'Use image and manifest of the same kind and version: multus-daemonset-thick.yml with the tag that ends in -thick, or multus-daemonset.yml with the plain tag. Copy your CNI paths, limits and settings into the manifest first: applying it resets them.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl apply -f <multus-daemonset-thick.yml of the release>', if: 'for thick Multus, with the image pinned to that version and your paths, limits and settings copied into the file'}
  - {disrupts: 'kubectl apply -f <multus-daemonset.yml of the release>', if: 'or for thin Multus, likewise'}
  seen: 'flag provided but not defined: -cni-version'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1129
- id: multus-found-statfs-var-run-netns-no-such
  says: 'found: failed to Statfs "/var/run/netns/{netns}": no such file or directory'
  lasts: true
  means: the Multus daemon does not see the network namespaces of new pods, since this system keeps them in a directory other than /run/netns, as Talos does
  cure: In DaemonSet kube-multus-ds set the host path of volume host-run-netns to /var/run/netns (on Talos) and keep mountPropagation HostToContainer. Waiting pods start automatically.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  seen: 'cannot set "" interface name to "eth0": validateIfName: no net namespace /var/run/netns/cni-e05e22ed found: failed to Statfs "/var/run/netns/cni-e05e22ed": no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1260
- id: multus-host-must-url-port-pair-https
  says: 'host must be a URL or a host:port pair: "https://['
  lasts: true
  means: the kubeconfig that Multus wrote on the node has an IPv4 address in brackets, which programs built with a newer Go reject
  cure: Upgrade Multus to 4.2.3 or later, which writes the address without brackets. Until then roll back to the image that ran before, and restart the DaemonSet so that all its parts come from one version.
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  seen: 'Multus: GetK8sClient: failed to get context for the kubeconfig: host must be a URL or a host:port pair: "https://[10.43.0.1]:443"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-netplugin-failed-no-error-message-signal-killed
  says: 'netplugin failed with no error message: signal: killed'
  means: the kernel killed the CNI plugin while it ran; with thick Multus it counts against the 50Mi limit of the Multus pod
  cure: 'Raise the memory limit of container kube-multus to at least 256Mi. If Multus is not installed or thin, the node itself is short of memory: look for the pod that uses it.'
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi', if: 'with thick Multus, if its limit is below 512Mi (restarts every Multus pod)'}
  - {reads: 'dmesg -T | grep -i ''killed process''', on: '{node}'}
  seen: 'error adding container to network "k8s-pod-network": netplugin failed with no error message: signal: killed'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1144
- id: multus-no-configuration-provided-try-setting-kubernetes
  says: 'no configuration has been provided, try setting KUBERNETES_MASTER'
  in: [kube-multus, multus]
  restart_cures: true
  means: the file multus.kubeconfig on this node is empty or truncated, as after a hard reboot
  cure: Delete the Multus pod of this node; it writes the file again, and waiting pods start automatically.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  seen: 'GetK8sClient: failed to get context for the kubeconfig /etc/cni/net.d/multus.d/multus.kubeconfig: invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/pull/663
- id: multus-plugin-type-multus-name-cni-network-add
  says: 'plugin type="multus" name="multus-cni-network" failed (add){...}error waiting for pod: Unauthorized'
  lasts: true
  means: 'the token in the kubeconfig of Multus on this node is no longer valid: it expired, or Multus was removed and left its files behind'
  cure: If Multus is still wanted, delete its pod on this node, which writes a new token. If it was removed, delete 00-multus.conf and the directory multus.d under /etc/cni/net.d on every node; waiting pods then start with the default network.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {changes: 'rm -r /etc/cni/net.d/00-multus.conf /etc/cni/net.d/multus.d', on: '{node}', if: 'only if Multus was removed on purpose, and likewise on every node'}
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): Multus: [rook-ceph/rook-ceph-osd-0/abc]: error waiting for pod: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1429
- id: multus-readiness-indicator-file-gone-restart-multus-daemon
  says: 'readiness indicator file is gone. restart multus-daemon'
  means: the default network removed its configuration from this node, and Multus restarts until it is back
  cure: Bring the pod of the default network (Calico, Cilium, Flannel, Kube-OVN) on this node back to Running. Multus then recovers on its own.
  seen: '2026-01-10T08:00:00Z [verbose] readiness indicator file is gone. restart multus-daemon'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-rollout-not-making-progress-last-change
  says: '" rollout is not making progress - last change'
  weak: true
  means: pods of the DaemonSet or Deployment that the message names do not become Ready, so OpenShift reports its network as degraded
  cure: 'List the pods of the namespace in the message and fix those that are not Running; the condition clears automatically. Do not change the DaemonSet: the network operator reverts it.'
  seen: 'DaemonSet "openshift-multus/multus" rollout is not making progress - last change 2026-01-10T08:00:00Z'
  source: https://github.com/openshift/cluster-network-operator/pull/911
- id: multus-runtime-binary-not-installed
  says: 'runtime "{runtime}" binary not installed "{binary}"'
  lasts: true
  means: 'the program {binary}, with which containerd starts containers, is not on this node: containerd was updated only in part, or its configuration still names a runtime that its version no longer has'
  cure: 'Drain the node when Ceph can spare it, save /etc/containerd/config.toml, and reinstall the whole containerd package in the same version. If {binary} is the one of runc v1, set runtime_type to io.containerd.runc.v2 in that file: containerd 2 has no other. Then restart containerd.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'once the package or runtime_type is corrected'}
  - {reads: 'grep -n runtime_type /etc/containerd/config.toml', on: '{node}'}
  seen: 'failed to create containerd task: failed to start shim: failed to resolve runtime path: runtime "io.containerd.runc.v1" binary not installed "containerd-shim-runc-v1": file does not exist: unknown'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/runtime/v2/shim_manager.go
- id: multus-send-cni-request-post-http-dummy
  says: 'failed to send CNI request: Post "http://dummy/cni"'
  restart_cures: true
  means: the Multus daemon on this node does not respond on its socket, so no pod there gets a network
  cure: Delete the kube-multus-ds pod of this node, so that it creates a new socket. If it restarts with OOMKilled, raise its memory limit to 256Mi or more in DaemonSet kube-multus-ds. Waiting pods start automatically.
  look: ['Pods kube-system app=multus']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'unless that pod has only just started'}
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi', if: 'if it restarts with OOMKilled and its limit is below 512Mi (restarts every Multus pod)'}
  seen: 'plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: connection refused'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1165
- id: multus-serviceaccount-ca-crt-not-found
  says: 'serviceaccount/ca.crt not found'
  means: no service account token is mounted into the Multus pod, so it cannot write its kubeconfig
  cure: Set automountServiceAccountToken to true in the pod template of the Multus DaemonSet (or in the values of its chart); the pods restart automatically.
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"automountServiceAccountToken":true}}}}''', if: 'if no chart owns the DaemonSet (restarts every Multus pod)', hazard: loosen-security}
  seen: 'failed to create multus kubeconfig: file /var/run/secrets/kubernetes.io/serviceaccount/ca.crt not found: stat /var/run/secrets/kubernetes.io/serviceaccount/ca.crt: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-sock-connect-no-such-file-directory
  says: 'multus.sock: connect: no such file or directory'
  restart_cures: true
  means: the Multus daemon of this node is not running, or puts its socket in a different directory than the shim expects
  cure: Bring the kube-multus-ds pod of this node to Running (see its last state and its init container). If it runs, compare socketDir in ConfigMap multus-daemon-config with the host path /run of the DaemonSet. Waiting pods start automatically.
  look: ['Pods kube-system app=multus']
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  seen: 'CheckAPIReadyNow: Daemon not reachable over socketfile: Get "http://dummy/healthz": dial unix /run/multus/multus.sock: connect: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/docs/thick-plugin.md
- id: multus-startmultusdaemon-failed-load
  says: 'startMultusDaemon failed to load the'
  in: [kube-multus, multus]
  means: the file daemon-config.json from ConfigMap multus-daemon-config is missing or not valid JSON
  cure: 'Correct daemon-config.json in ConfigMap multus-daemon-config (compare it with the manifest of the release), then restart the Multus pods.'
  field: 'ConfigMap/multus-daemon-config data.daemon-config\.json'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'when that is corrected, to restart every Multus pod'}
  seen: "startMultusDaemon failed to load the multus configuration: failed to unmarshall the daemon configuration: invalid character '}'"
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-still-waiting-readinessindicatorfile
  says: 'still waiting for readinessindicatorfile @'
  means: the default network of this node has not written its file yet, and Multus waits for it before it serves pods
  cure: 'Fix the pod of the default network on this node first (kube-ovn-cni, calico-node, cilium, kube-flannel); Multus then continues automatically. If that pod is Running, the path is wrong: set readinessindicatorfile (thick) or --readiness-indicator-file (thin) to a file that the default network really writes.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'if the pod of the default network runs, with thick Multus'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'after that'}
  seen: 'have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/multus/cni/net.d/10-ovn-kubernetes.conf. pollimmediate error: timed out waiting for the condition'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/multus-daemon/main.go
- id: multus-unable-rotate-token-failed-read-file
  says: 'Unable to rotate token: failed to read token file'
  in: [kube-multus, multus]
  overrides: [kubernetes-open-var-run-secrets-kubernetes-serviceaccount-token]
  means: Multus looked for its token while it was working in the file system of the host; it keeps the old one and retries
  cure: 'Ignore single lines. If pods on this node fail with Unauthorized, delete its Multus pod.'
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'if pods on this node fail with Unauthorized'}
  seen: 'token_source.go:180] Unable to rotate token: failed to read token file "/var/run/secrets/kubernetes.io/serviceaccount/token": open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1414
- id: multus-unknown-fs-magic
  says: 'unknown FS magic on "{file}"'
  lasts: true
  means: a network daemon on this node does not see the network namespaces of new pods, since /run/netns is mounted into its container without propagation
  cure: 'Find the pod that prints this: Multus, the DHCP daemon or the default network. Give its mount of /run/netns mountPropagation: HostToContainer in the DaemonSet, as the current thick manifest of Multus does. On Talos the host path is /var/run/netns.'
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPropagation']
  seen: 'failed to open netns "/var/run/netns/cni-1111": unknown FS magic on "/var/run/netns/cni-1111": 1021994'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/pull/802'
- id: multus-usr-src-multus-cni-bin-generate-kubeconfig
  says: '/usr/src/multus-cni/bin/generate-kubeconfig'
  means: the manifest of Multus 3.9 calls a program that the image behind the floating tag thick or latest no longer has
  cure: Pin the image to the version of the manifest instead of thick, stable, latest or snapshot. Or apply the manifest of a current version with its image pinned (for example v4.2.3-thick), after copying your CNI paths, limits and settings into it.
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <manifest of the multus release>', if: 'without a chart, with the image pinned to that version and your paths, limits and settings copied into the file'}
  seen: 'exec: "/usr/src/multus-cni/bin/generate-kubeconfig": stat /usr/src/multus-cni/bin/generate-kubeconfig: no such file or directory: unknown'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/918
- id: multus-x509-certificate-signed-unknown-authority
  says: 'x509: certificate signed by unknown authority'
  in: [Multus, multus, kube-multus]
  restart_cures: true
  means: the certificate authority of the cluster was renewed, and the kubeconfig of Multus on this node still holds the old one
  cure: Restart the Multus pods one node at a time; each writes its kubeconfig again, and waiting pods start automatically.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'for the other nodes, one after the other'}
  seen: 'Multus: [drone/web-0]: error getting pod: Get https://10.53.0.1:443/api/v1/namespaces/drone/pods/web-0?timeout=1m0s: x509: certificate signed by unknown authority'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/743
