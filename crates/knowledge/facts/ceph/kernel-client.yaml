messages:
- id: ceph-bad-crc-signature
  says: '{address} bad crc/signature'
  weak: true
  means: a message between this node and the Ceph daemon at {address} arrived damaged; a NIC, its offloading or memory alters data
  cure: See whether one node appears in all such lines. Drain it, as its link may go down. Then turn off checksum offloading of its NIC (ethtool -K) as a test, update its firmware, and test its memory.
  run:
  - {disrupts: 'ethtool -K <interface> rx off tx off', on: '{node}', if: 'for a trial, if this node stands in all such lines (its link may go down for a moment)', hazard: stop-io}
  seen: 'libceph: osd3 (1)10.0.0.13:6801 bad crc/signature'
  source: https://github.com/torvalds/linux/blob/v6.12/net/ceph/messenger_v1.c
- id: ceph-libceph-bad-fsid-got
  says: 'libceph: bad fsid, had {old} got {new}'
  lasts: true
  means: 'the kernel of this node still has volumes of the former cluster {old}, whose address now belongs to another one'
  cure: 'Drain and reboot the node if the former cluster is gone for good: its volumes can no longer be unmounted in the normal way.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the former cluster is gone for good'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'libceph: bad fsid, had 3b3d279c-05ec-42e2-ab6e-28adcbfc3ce5 got 2e220e3f-e216-40b2-910d-b8f43d3606af'
  source: https://github.com/ceph/ceph-container/pull/318
- id: ceph-libceph-connect-error
  says: 'libceph: connect {address} error -{code}'
  weak: true
  means: this node has no route to the Ceph daemon at {address} (kernel error {code})
  cure: Fix the route or interface of this node to that network; with 113 a firewall or a dead host is in the path. Volumes on the node recover on their own when the route is back.
  run:
  - {reads: 'ip route get <address>', on: '{node}', if: 'with the address of the line, without its port'}
  seen: 'libceph: connect (1)10.10.100.10:6789 error -101'
  source: https://github.com/torvalds/linux/blob/v6.12/net/ceph/messenger.c
- id: ceph-libceph-osd-socket-closed-con-state
  says: 'libceph: osd{id} {address} socket closed (con state'
  unless: 'con state OPEN'
  weak: true
  refuted_by: ['hop connects to osd']
  means: 'this node reaches the monitors but not the OSD at {address}: it is down, or a firewall lets only the ports of the monitors through'
  cure: Open TCP ports 6800 to 7568 from all nodes to all nodes with OSDs, also to those of an external cluster. If the OSD was only restarted, the line stops on its own.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  seen: 'libceph: osd583 (1)10.106.20.41:6971 socket closed (con state V1_BANNER)'
  source: https://github.com/ceph/ceph-csi/issues/1047
- id: ceph-libceph-secret-too-big
  says: 'libceph: secret too big'
  lasts: true
  means: the kernel of this node does not support the newer key type aes256k, so it cannot mount volumes with such a key
  cure: Upgrade the nodes to Linux 7.0, one drained node at a time, each when all PGs are active+clean. Until then the CSI keys must be of type aes, which takes a key rotation.
  risky:
    interrupts: Rook deletes the prior keys beyond keepPriorKeyCountMax, and volumes that were mounted with them lose access, so set it above priorKeyCount in status.cephx.csi
    advice: 'In the same edit, set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to allow aes in allowedCiphers, and set keyType aes, keyRotationPolicy KeyGeneration, a higher keyGeneration and keepPriorKeyCountMax above priorKeyCount in status.cephx.csi', hazard: stop-io}
  seen: 'libceph: secret too big 32'
  source: https://github.com/torvalds/linux/blob/v6.12/net/ceph/crypto.c
- id: ceph-mount-adding-secret-key-invalid
  says: 'adding ceph secret key to kernel failed: Invalid argument'
  lasts: true
  means: the kernel of this node does not support the newer key type aes256k, so it cannot mount volumes with such a key
  cure: Upgrade the nodes to Linux 7.0, one drained node at a time, each when all PGs are active+clean. Until then the CSI keys must be of type aes, which takes a key rotation.
  risky:
    interrupts: Rook deletes the prior keys beyond keepPriorKeyCountMax, and volumes that were mounted with them lose access, so set it above priorKeyCount in status.cephx.csi
    advice: 'In the same edit, set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to allow aes in allowedCiphers, and set keyType aes, keyRotationPolicy KeyGeneration, a higher keyGeneration and keepPriorKeyCountMax above priorKeyCount in status.cephx.csi', hazard: stop-io}
  seen: 'adding ceph secret key to kernel failed: Invalid argument'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/secret.c
- id: ceph-session-lost-hunting-new-mon
  says: 'session lost, hunting for new mon'
  weak: true
  means: 'the kernel of the node lost its connection to a mon and tries the next one'
  cure: 'Nothing is wrong if "session established" follows at once, as after a restart of a mon. If it comes back every half minute, look at the network between this node and the ports 3300 and 6789 of the mons, and whether they have a quorum.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'libceph: mon0 (1)10.0.0.1:6789 session lost, hunting for new mon'
  source: https://github.com/torvalds/linux/blob/v6.12/net/ceph/mon_client.c
