messages:
- id: kube-ovn-alert-certificate-expired
  says: 'alert certificate expired'
  in: [ovn, ovs, kube-ovn]
  means: the certificates of the OVN databases have expired, so no part of Kube-OVN can talk to them
  cure: 'Save Secret kube-ovn-tls, and create new certificates with generate-ssl.sh for this version. Do not restart ovs-ovn yet: running pods keep their network until then.'
  risky:
    interrupts: new certificates come from a new CA, so parts with the old ones lose the databases until they restart, and pods lose their network while ovs-ovn does; save any old Secret, and restart ovs-ovn last, one node at a time
    advice: Write them into the Secret, then restart ovn-central, kube-ovn-controller and ovs-ovn.
  run:
  - {destroys: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem --dry-run=client -o yaml | kubectl apply -f -', if: 'once the old Secret is saved, with the files that generate-ssl.sh creates'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'after that'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once ovn-central is Ready'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName=<node>', if: 'last, one node after the other', hazard: stop-io}
  seen: 'stream_ssl|WARN|SSL_accept: error:14094415:SSL routines:ssl3_read_bytes:sslv3 alert certificate expired'
  source: https://github.com/canonical/hotsos/issues/428
- id: kube-ovn-failed-load-client-certificates
  says: 'failed to load client certificates from {path}'
  in: [ovn, ovs, kube-ovn]
  means: 'SSL is enabled for Kube-OVN, and its certificates are missing: the Secret kube-ovn-tls does not exist or is empty'
  cure: Restore Secret kube-ovn-tls in kube-system from a backup, or from /var/run/tls of a Kube-OVN pod that still has the files. All pods of Kube-OVN must have the same value of ENABLE_SSL.
  risky:
    interrupts: new certificates come from a new CA, so parts with the old ones lose the databases until they restart, and pods lose their network while ovs-ovn does; save any old Secret, and restart ovs-ovn last, one node at a time
    advice: 'Otherwise create new ones: upgrade the chart with ENABLE_SSL (v1) or enableSsl (v2) true, or run generate-ssl.sh for this version. Then restart ovn-central, kube-ovn-controller and ovs-ovn.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.ENABLE_SSL=true', if: 'if the old certificates are gone, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set networking.enableSsl=true', if: 'if the old certificates are gone, with chart v2', hazard: stop-io}
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem', if: 'with the old files, or else those that generate-ssl.sh creates', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'then'}
  seen: 'stream_ssl|ERR|failed to load client certificates from /var/run/tls/cacert: error:80000002:system library::No such file or directory'
  source: https://github.com/harvester/harvester/issues/9997
- id: kube-ovn-ovs-system-id-not-set-empty
  says: 'ovs system-id is not set or is empty'
  means: Open vSwitch of this node has no identity, since its database was recreated or its pod has not finished starting
  cure: 'Wait until the ovs-ovn pod of that node has started: it sets the identity.'
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If it persists, delete that pod, then that of kube-ovn-cni.
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is healthy, one node at a time (its pods lose their network for a moment)', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once ovs-ovn is Ready'}
  seen: 'ovs system-id is not set or is empty'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ipsec.go
- id: kube-ovn-secret-kube-ovn-tls-not-found
  says: 'secret "kube-ovn-tls" not found'
  means: SSL is enabled for Kube-OVN, but the secret with its certificates does not exist
  cure: Restore Secret kube-ovn-tls in kube-system from a backup, or from /var/run/tls of a Kube-OVN pod that still has the files. All pods of Kube-OVN must have the same value of ENABLE_SSL.
  risky:
    interrupts: new certificates come from a new CA, so parts with the old ones lose the databases until they restart, and pods lose their network while ovs-ovn does; save any old Secret, and restart ovs-ovn last, one node at a time
    advice: 'Otherwise create new ones: upgrade the chart with ENABLE_SSL (v1) or enableSsl (v2) true, or run generate-ssl.sh for this version. Then restart ovn-central, kube-ovn-controller and ovs-ovn.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.ENABLE_SSL=true', if: 'if the old certificates are gone, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set networking.enableSsl=true', if: 'if the old certificates are gone, with chart v2', hazard: stop-io}
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem', if: 'with the old files, or else those that generate-ssl.sh creates', hazard: stop-io}
  seen: 'MountVolume.SetUp failed for volume "kube-ovn-tls" : secret "kube-ovn-tls" not found'
  source: https://github.com/harvester/harvester/issues/9997
- id: kube-ovn-tls-file-missing-empty
  says: 'kube-ovn TLS file {file} is missing or empty'
  means: 'the databases of OVN are set to use TLS, and {file} is not in the pod: the secret kube-ovn-tls lacks that key'
  cure: Complete the secret kube-ovn-tls (cacert, cert, key) with the files of this cluster, not with new ones, then restart the pod.
  run:
  - {destroys: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem --dry-run=client -o yaml | kubectl apply -f -', if: 'once the old Secret is saved, with the files that generate-ssl.sh created for this cluster'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after that'}
  seen: 'kube-ovn TLS file /var/run/tls/cert is missing or empty'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/kube-ovn-tls-reload.sh
- id: kube-ovn-tls-handshake-timeout
  says: 'TLS handshake timeout'
  if: ['Node status.nodeInfo.kernelVersion has 4.18.0-372.9.1.el8', 'DaemonSet/ovs-ovn metadata.name']
  lasts: true
  means: 'kernel {value} of this node breaks TCP connections that go through Open vSwitch'
  cure: 'Upgrade the kernel of all nodes to 4.18.0-372.13.1.el8_6 or later and reboot them one at a time: set noout and drain each node first.'
  seen: 'Get "https://10.96.0.1:443/version": net/http: TLS handshake timeout'
  source: https://github.com/kubeovn/kube-ovn/issues/1647
- id: kube-ovn-tls-min-version-must-less-than-equal
  says: 'TLS_MIN_VERSION ({low}) must be less than or equal to TLS_MAX_VERSION ({high})'
  means: 'the lowest allowed TLS version of the OVN databases, {low}, is above the highest, {high}'
  cure: 'Correct TLS_MIN_VERSION and TLS_MAX_VERSION in the settings of Kube-OVN, or leave both out.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.TLS_MIN_VERSION= --set networking.TLS_MAX_VERSION=', if: 'with chart v1, to leave both out'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set networking.tlsMinVersion= --set networking.tlsMaxVersion=', if: 'with chart v2'}
  seen: 'TLS_MIN_VERSION (TLS13) must be less than or equal to TLS_MAX_VERSION (TLS12)'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/ovn-db-ssl-options.sh
- id: kube-ovn-unsupported-tls-cipher-suite
  says: 'unsupported TLS cipher suite: {suite}'
  lasts: true
  means: the settings of Kube-OVN name the cipher {suite}, which it does not recognize by this name
  cure: Write the Go cipher names into TLS_CIPHER_SUITES (chart v1, install.sh) or tlsCipherSuites (chart v2), such as TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, or leave it empty.
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, change the setting in the workloads of Kube-OVN, or run install.sh again with it.
  run:
  - {reads: 'helm -n kube-system get values kube-ovn -o yaml > kube-ovn-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f kube-ovn-values.yaml', if: 'with the corrected file'}
  seen: 'invalid cipher suite ECDHE-RSA-AES256-GCM-SHA384: unsupported TLS cipher suite: ECDHE-RSA-AES256-GCM-SHA384'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/metrics/server.go
- id: kube-ovn-unsupported-tls-version
  says: 'unsupported TLS version: {version}'
  lasts: true
  means: the settings of Kube-OVN name the TLS version {version}, which it does not support
  cure: 'Set TLS_MIN_VERSION and TLS_MAX_VERSION (chart v1, install.sh) or tlsMinVersion and tlsMaxVersion (chart v2) to TLS12 or TLS13, or leave them empty.'
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, change the setting in the workloads of Kube-OVN, or run install.sh again with it.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.TLS_MIN_VERSION=TLS12 --set networking.TLS_MAX_VERSION=TLS13', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set networking.tlsMinVersion=TLS12 --set networking.tlsMaxVersion=TLS13', if: 'with chart v2'}
  seen: 'unsupported TLS version: 1.4'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/metrics/server.go
