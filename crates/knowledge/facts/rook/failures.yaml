# Within a step the first match wins, so specific patterns come before general ones.
failures:
- id: rook-disk-search-stumbles
  step: disk-search
  says: ['KeyError: ''osd_id''']
  name: stumbles
  means: 'the search for its disk aborts (KeyError: ''osd_id'') at an entry of ceph-volume raw list that is not an OSD'
  cure: 'do not replace the OSD, as its disk is intact: the log lists its device under its osd_id. Set ROOK_BLOCK_PATH of the Deployment to that device until your Rook version skips such entries'
  run:
  - {disrupts: 'kubectl -n {ns} patch deployment rook-ceph-osd-{osd} -p ''{"spec":{"template":{"spec":{"initContainers":[{"name":"activate","env":[{"name":"ROOK_BLOCK_PATH","value":"<device>"}]}]}}}}''', if: 'with the disk that has this OSD'}
  lacks: []
  alone: true
  seen: 'KeyError: ''osd_id'''
  source: https://github.com/rook/rook/issues/17983
- id: rook-disk-search-unreadable
  step: disk-search
  says: ['failed to read label for {...}Input/output error']
  name: unreadable
  means: reading the label of its device fails with an I/O error
  cure: 'look at the disk on the host (dmesg, lsblk, pvs). If it came back under another name, LVM still uses the old one: deactivate its volume group and activate it again (vgchange -an, vgchange -ay), or drain and reboot the node. Only a disk that is dead has to be replaced'
  run:
  - {disrupts: 'vgchange -an <volume group> && vgchange -ay <volume group>', on: '{node}', if: 'if the disk came back under another name, and the volume group holds only this OSD'}
  - {reads: 'dmesg -T | grep -i error', on: '{node}'}
  - {reads: 'lsblk', on: '{node}'}
  - {reads: 'pvs', on: '{node}'}
  lacks: []
  alone: true
  seen: 'stderr: failed to read label for /dev/vg/lv: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/bluestore_tool.cc
- id: rook-disk-search-unlisted
  step: disk-search
  says: ['no disk found with OSD ID']
  name: unlisted
  means: its disk no longer has the name in ROOK_BLOCK_PATH, as disk names can change at a reboot, and the search over all disks of the node (ceph-volume raw list) lists no OSD at all
  cure: 'do not replace the OSD, as its disk may be intact: check each disk of the node separately (ceph-volume raw list /dev/sdX). Upgrade Rook to 1.20.4 or later, which does so, or set ROOK_BLOCK_PATH of the Deployment to the disk that you find. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook'
  run:
  - {disrupts: 'kubectl -n {ns} patch deployment rook-ceph-osd-{osd} -p ''{"spec":{"template":{"spec":{"initContainers":[{"name":"activate","env":[{"name":"ROOK_BLOCK_PATH","value":"<device>"}]}]}}}}''', if: 'with the disk that has this OSD'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.4', if: 'instead, on Rook 1.20 before 1.20.4, without Helm'}
  - {reads: 'lsblk -f', on: '{node}'}
  lacks: []
  alone: true
  seen: no disk found with OSD ID 3
  source: https://github.com/rook/rook/pull/17882
- id: rook-upgrade-health
  step: upgrade
  says: ['refusing to upgrade']
  name: health
  means: Ceph is in HEALTH_ERR, and Rook does not upgrade such a cluster
  cure: fix what causes HEALTH_ERR; do not set skipUpgradeChecks instead
  seen: ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-upgrade-version
  step: upgrade
  says: ['does not meet the minimum version']
  name: version
  means: this Ceph is too old for this Rook version
  cure: set an image of a version that this Rook supports, not older than the one that runs, and at most two major versions newer
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with a version that this Rook supports, not older than the one that runs'}
  seen: 'failed the ceph version check: the version does not meet the minimum version "19.2.0-0 squid"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/version/version.go
- id: rook-upgrade-allowunsupported-must-set
  step: upgrade
  says: ['allowUnsupported must be set']
  name: version
  means: this Rook version does not support this Ceph
  cure: set an image of a version that this Rook supports and that is not older than the one that runs, or upgrade Rook first. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with a version that this Rook supports, not older than the one that runs'}
  seen: 'failed the ceph version check: allowUnsupported must be set to true to run with this version "19.2.1-0 squid"'
  source: https://github.com/rook/rook/issues/15630
- id: rook-upgrade-image
  step: upgrade
  says: ['ceph version job']
  name: image
  weak: true
  means: the version of the new image could not be read
  cure: 'get the job rook-ceph-detect-version to finish: set spec.cephVersion.image to a Ceph image that can be pulled and is not older than any daemon runs, loosen spec.placement.mon if its pod is Pending, or fix the pod network of its node'
  seen: 'failed the ceph version check: ceph version job returned failure with retcode 127. stdout: . stderr: ceph: command not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-upgrade-quorum
  step: upgrade
  says: ['waiting for monitors to reach quorum']
  name: quorum
  means: the monitors do not reach a quorum
  cure: bring the monitors back first
  seen: 'failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/commit/f37609944
- id: rook-upgrade-daemon
  step: upgrade
  says: ['failed to check if deployment']
  name: daemon
  weak: true
  means: Ceph does not let the next daemon be stopped, or the last one is not back
  cure: check the daemon that the error names, and which daemons of its type are down
  seen: 'failed to check if deployment "rook-ceph-osd-5" can be updated. max retries exceeded, last err: deployment rook-ceph-osd-5 cannot be stopped. exit status 16'
  source: https://github.com/rook/rook/blob/v1.3.11/pkg/operator/ceph/cluster/mon/util.go
- id: rook-operator-start-no-matches-kind
  step: operator-start
  says: ['no matches for kind', 'could not find the requested resource']
  means: the CRDs are older than it
  cure: 'apply the CRDs of the operator''s own version'
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'unless Helm manages the CRDs'}
  lacks: [OperatorMay]
  seen: 'no matches for kind "CephNVMeOFGateway" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/commit/90d5d297e
- id: rook-operator-start-forbidden
  step: operator-start
  says: ['is forbidden']
  means: it lacks a permission
  cure: apply the common resources (RBAC) of the operator's own version, with your namespaces in them
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  lacks: [OperatorMay]
  seen: 'configmaps "rook-ceph-operator-config" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get resource "configmaps" in API group "" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/common.yaml
- id: rook-operator-start-i-o-timeout
  step: operator-start
  says: ['i/o timeout', 'no route to host', 'connection refused', 'context deadline exceeded']
  means: it cannot reach the API server
  cure: fix the path from its node to the API server's Service address
  lacks: [NodeUp, PodReached]
  seen: 'Get "https://10.96.0.1:443/version": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/blob/v1.20.6/cmd/rook/rook/rook.go
- id: rook-operator-start-panic
  step: operator-start
  says: ['panic:', 'fatal error:', '[signal SIG']
  weak: true
  means: it panics
  cure: look for the first lines of the panic among Rook's issues, and use the newest patch release of the same minor version
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:<release>', if: 'with the newest patch release of {rook}, after its crds.yaml and common.yaml'}
  lacks: []
  seen: 'fatal error: concurrent map read and map write'
  source: https://github.com/rook/rook/commit/bf6c295d0
- id: rook-gateway-certificate-non-existent-secret-key
  step: gateway-certificate
  says: ['non-existent secret key']
  means: its TLS Secret lacks a key, and a gateway cannot start
  cure: 'add what is missing: type kubernetes.io/tls needs tls.crt and tls.key, Opaque needs cert with both'
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for the type kubernetes.io/tls'}
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=cert=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for the type Opaque, with certificate and key in one file'}
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-rgw-cert" : references non-existent secret key: cert'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/secret/secret.go
- id: rook-gateway-certificate-not-found
  step: gateway-certificate
  says: ['not found']
  means: its TLS Secret does not exist, and a gateway cannot start
  cure: create the Secret, or name the right one in spec.gateway.sslCertificateRef
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file>', if: 'with the certificate and its key in files'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'instead, if the name is wrong'}
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-rgw-cert" : secret "tls" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-gateway-certificate-expired-not-yet-valid
  step: gateway-certificate
  says: ['has expired or is not yet valid']
  means: its certificate has expired or is not yet valid
  cure: put a new certificate into the Secret and restart the gateways; if it is new already, check the clocks
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'without cert-manager, for a Secret of the type kubernetes.io/tls'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'when the Secret has the new certificate'}
  seen: 'x509: certificate has expired or is not yet valid: current time 2026-01-02T03:04:05Z is after 2025-12-31T00:00:00Z'
  source: https://github.com/golang/go/blob/go1.26.8/src/crypto/x509/verify.go
- id: rook-gateway-certificate-signed-unknown-authority
  step: gateway-certificate
  says: ['signed by unknown authority']
  means: the operator does not trust the CA of its certificate, so it creates no users or buckets
  cure: add the CA to the certificate in its Secret; the operator does not read spec.gateway.caBundleRef
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<chain file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for a Secret of the type kubernetes.io/tls, with certificate and CA in one file'}
  serves: true
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-gateway-certificate-valid
  step: gateway-certificate
  says: ['is valid for']
  means: its certificate lacks the name that the operator calls, so no users or buckets are created
  cure: add the Service's name to the certificate, or set spec.hosting.advertiseEndpoint together with all names that clients use in spec.hosting.dnsNames, as other names then fail
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"hosting":{"advertiseEndpoint":{"dnsName":"<host>","port":443,"useTls":true}}}}''', if: 'from Rook 1.15 on, with a name that the certificate has, if securePort is 443 and clients use no other name that spec.hosting.dnsNames lacks'}
  serves: true
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user": x509: certificate is valid for s3.example.org, not rook-ceph-rgw-my-store.rook-ceph.svc'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/object-storage.md
- id: rook-gateway-certificate-no-tls-certificates-found
  step: gateway-certificate
  says: ['no TLS certificates found']
  means: it has a securePort and names no certificate
  cure: name the Secret of the certificate in spec.gateway.sslCertificateRef
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'with the Secret of the certificate'}
  seen: 'failed to start rgw pods: failed to create rgw deployment: no TLS certificates found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-gateway-certificate-ssl-handshake-failed
  step: gateway-certificate
  says: ['ssl handshake failed']
  means: 'clients reject the certificate that its gateway serves: usually it has expired, and a gateway does not reload it from its Secret'
  cure: restart the gateways, if the Secret has a new certificate already; they read it only when they start. Otherwise renew it in the Secret first
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'without cert-manager, for a Secret of the type kubernetes.io/tls'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'when the Secret has the new certificate'}
  serves: true
  seen: 'ssl handshake failed: http request (SSL routines)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: rook-gateway-certificate-x509
  step: gateway-certificate
  says: ['x509:']
  means: the operator rejects its certificate
  cure: replace the certificate
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'without cert-manager, for a Secret of the type kubernetes.io/tls'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'when the Secret has the new certificate'}
  serves: true
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443": x509: certificate relies on legacy Common Name field, use SANs instead'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/util/x509metrics/server_cert_deprecations.go
- id: rook-reconcile-waiting-monitors-reach-quorum
  step: reconcile
  says: ['waiting for monitors to reach quorum']
  weak: true
  means: the operator waits for monitors that it cannot reach or that do not form a quorum
  cure: 'bring the monitors back to a quorum, and open ports 3300 and 6789 from the operator''s pod to them'
  seen: 'failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/commit/f37609944
- id: rook-reconcile-failed-discover-network-cidrs
  step: reconcile
  says: ['failed to discover network CIDRs']
  weak: true
  means: 'the storage networks could not be read: a NAD, its selector or the canary job'
  cure: correct spec.network.selectors of the CephCluster, or name the networks in spec.network.addressRanges, but keep a running cluster on the networks that its daemons use now
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'without moving a running cluster to other networks', hazard: stop-io}
  seen: failed to discover network CIDRs for multus, please correct any possible errors in the CephCluster spec.network.selectors
  source: https://github.com/rook/rook/commit/0a538bfc3
- id: rook-reconcile-must-end-trailing-newline
  step: reconcile
  says: ['must end with a trailing newline']
  means: the ConfigMap rook-config-override needs a newline at its end
  cure: end its key config with a newline
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override'}
  seen: 'invalid configmap "rook-config-override": config data must end with a trailing newline'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-reconcile-refusing-upgrade
  step: reconcile
  says: ['refusing to upgrade']
  means: Ceph is not healthy, and Rook does not upgrade an unhealthy cluster
  cure: fix what causes HEALTH_ERR; do not set skipUpgradeChecks instead
  seen: ceph status in namespace rook-ceph is not healthy, refusing to upgrade
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-reconcile-ceph-version-job
  step: reconcile
  says: ['ceph version job']
  weak: true
  means: 'the job that queries the image for its version did not finish: image, scheduling or network'
  cure: set an image that the nodes can pull, and that is not older than any daemon runs, in spec.cephVersion.image, and loosen spec.placement.mon if the job is Pending
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed the ceph version check: failed to complete ceph version job: context canceled'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-reconcile-failed-ceph-version-check
  step: reconcile
  says: ['failed the ceph version check']
  weak: true
  means: 'the image''s version could not be read or is not supported'
  cure: set an image of a version that this Rook supports and that is not older than the one that runs, or upgrade Rook first. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with a version that this Rook supports, not older than the one that runs'}
  seen: 'failed the ceph version check: failed to detect ceph image version: failed to extract ceph version: failed to parse version from: ""'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-reconcile-no-matches-kind
  step: reconcile
  says: ['no matches for kind']
  means: the CRDs are older than the operator
  cure: 'apply the CRDs of the operator''s own version'
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'unless Helm manages the CRDs'}
  seen: 'failed to get informer from cache: no matches for kind "CephObjectStoreAccount" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: rook-reconcile-forbidden
  step: reconcile
  says: ['is forbidden']
  means: 'the operator''s service account lacks a permission, often after an upgrade'
  cure: apply the common resources (RBAC) of the operator's own version, with your namespaces in them
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  seen: 'failed to save command output to ConfigMap. failed to determine if ConfigMap rook-ceph-detect-version is preexisting. configmaps "rook-ceph-detect-version" is forbidden: User "system:serviceaccount:storage:rook-ceph-cmd-reporter" cannot get resource "configmaps" in API group "" in the namespace "storage"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/util/cmdreporter.go
- id: rook-reconcile-no-such-host
  step: reconcile
  says: ['no such host']
  means: 'a name does not resolve: the cluster''s DNS, or the object store''s Service'
  cure: correct the name, or bring the DNS pods of the cluster back
  seen: 'failed to create object store deployments: Get "http://rook-ceph-rgw-my-store.rook-ceph.svc:80/admin/user?format=json": dial tcp: lookup rook-ceph-rgw-my-store.rook-ceph.svc on 8.8.8.8:53: no such host'
  source: https://github.com/rook/rook/issues/14954
- id: rook-reconcile-server-misbehaving
  step: reconcile
  says: ['server misbehaving']
  means: 'a name does not resolve: the cluster''s DNS'
  cure: bring the DNS pods of the cluster back
  seen: 'dial tcp: lookup rook-ceph-rgw-my-store.rook-ceph.svc on 10.96.0.10:53: server misbehaving'
  source: https://github.com/golang/go/blob/go1.26.8/src/net/dnsclient_unix.go
- id: rook-reconcile-failed-schedule
  step: reconcile
  says: ['failed to schedule']
  weak: true
  means: there is no node for a pod
  cure: 'add a node, or loosen spec.placement of the CephCluster for that daemon only: with a wider placement for OSDs Rook can take the empty disks of more nodes'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to loosen spec.placement'}
  seen: 'failed to schedule monitor: failed to schedule canary pod(s)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-reconcile-timed-out
  step: reconcile
  says: ['timed out']
  weak: true
  means: a Ceph command got no answer
  cure: 'bring back what does not answer: the quorum, the mgr, or inactive placement groups'
  seen: 'failed to update OSD deployment "rook-ceph-osd-3": timed out waiting on deployment "rook-ceph-osd-3"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/deployment.go
- id: rook-reconcile-context-deadline-exceeded
  step: reconcile
  says: ['context deadline exceeded']
  weak: true
  means: a request got no answer in time
  cure: bring back what the error names, or open the path to it from the operator's pod
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". context deadline exceeded'
  source: https://github.com/golang/go/blob/go1.26.8/src/context/context.go
