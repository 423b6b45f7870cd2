about: All ten addresses of the public network are given out, so the operator's canary job gets none and no reconcile passes.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-network-public-canary-7hx2k, reason: FailedCreatePodSandBox, since: 24s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:\"9d1\" Netns:\"/run/netns/x\" IfName:\"eth0\": error configuring pod [rook-ceph/rook-ceph-network-public-canary-7hx2k] networking: [rook-ceph/rook-ceph-network-public-canary-7hx2k/16d9:public-net]: error adding container to network \"public-net\": plugin type=\"macvlan\" failed (add): error at storage engine: Could not allocate IP in range: ip: 192.168.140.10 / - 192.168.140.22 / range: 192.168.140.0/24 / excludeRanges: [192.168.140.18/31 192.168.140.20/32]'"}
- event: {about: CephCluster/rook-ceph/rook-ceph, reason: ReconcileFailed, since: 29m 44s, last: 1m 14s, count: 3, from: controller,
    message: "failed to reconcile CephCluster \"rook-ceph/rook-ceph\". failed to reconcile cluster \"rook-ceph\": failed to configure local ceph cluster: failed to discover network CIDRs for multus, please correct any possible errors in the CephCluster spec.network.selectors, or use CephCluster spec.network.addressRanges to manually specify which network ranges to use for public/cluster networks: failed to complete ceph \"public\" network canary job: failed to run CmdReporter rook-ceph-network-public-canary successfully. failed waiting for results ConfigMap rook-ceph-network-public-canary. timed out waiting for results ConfigMap"}
patch:
  - path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
    name: public-net
    set:
      /spec/config: '{"cniVersion": "0.3.1", "type": "macvlan", "master": "ens224", "mode": "bridge", "ipam": {"type": "whereabouts", "range": "192.168.140.0/24", "range_start": "192.168.140.10", "range_end": "192.168.140.22", "exclude": ["192.168.140.18/31", "192.168.140.20/32"]}}'
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata:
          name: rook-ceph-network-public-canary-7hx2k
          namespace: rook-ceph
          creationTimestamp: "2026-02-17T13:08:00Z"
          labels: {app: rook-ceph-network-canary, job-name: rook-ceph-network-public-canary}
          annotations: {k8s.v1.cni.cncf.io/networks: '[{"name":"public-net","namespace":"rook-ceph","interface":"public"}]'}
          ownerReferences: [{apiVersion: batch/v1, kind: Job, name: rook-ceph-network-public-canary, controller: true, uid: 0c1}]
        spec: {nodeName: elm-02, containers: [{name: cmd-reporter, image: "quay.io/ceph/ceph:v19.2.3"}]}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: "True"}], containerStatuses: [{name: cmd-reporter, ready: false, restartCount: 0, image: "quay.io/ceph/ceph:v19.2.3", imageID: "", state: {waiting: {reason: PodInitializing}}}]}
expect:
  finds:
    - code: NET009
      id: NET009/NetworkAttachmentDefinition/rook-ceph/public-net
      severity: critical
      says: ["the IP range of network rook-ceph/public-net has no free address", "10 of the 10 addresses from 192.168.140.10 to 192.168.140.22", "10 Ceph daemons need an address each"]
    - {code: NET017, id: "NET017/CephCluster/rook-ceph/rook-ceph#canary", severity: warning, reason: nad-range-exhausted, says: ["range of the public network", "the canary job"]}
  roots: [NET009]
  below: {NET017: NET009, OPR004: NET017}
  silent: [NET015, NET023]
