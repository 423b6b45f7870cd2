about: the store of mon.b is damaged, and the CNI's agent is down on the same node
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mon-b-qq6px74qmw-4kdnj, since: 32m}
- crash: {pod: calico-node-pnngr, since: 32m, restarts: 7}
patch:
- path: namespaces/kube-system/apps/daemonsets.yaml
  name: calico-node
  set: {/status/numberReady: 3}
write: {namespaces/rook-ceph/pods/rook-ceph-mon-b-qq6px74qmw-4kdnj/mon/mon/logs/previous.log: 'debug 2024-07-09T07:49:14.100+0000 7f1 -1 rocksdb: Corruption: block checksum mismatch in /var/lib/ceph/mon/ceph-b/store.db/000123.sst

    debug 2024-07-09T07:49:14.101+0000 7f1 -1 error opening mon data directory at ''/var/lib/ceph/mon/ceph-b'': (22) Invalid argument

    '}
expect:
  roots: [MON004, NODE007]
