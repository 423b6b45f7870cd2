about: Rook added mon.d three minutes ago in the place of mon.c, which is lost; the new one is listed and not in the monmap yet
base: healthy-classic-podnet
happens:
- mon_down: [c]
- answer:
    to: status
    set:
      /fsmap/by_rank: [{filesystem_id: 1, rank: 0, name: shared-a, status: "up:active", gid: 159407}]
patch:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-mon-endpoints
    merge: {"data": {"data": "a=10.96.20.213:6789,b=10.96.26.68:6789,c=10.96.29.108:6789,d=10.96.31.9:6789", "maxMonId": "3", "outOfQuorum": "c"}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-mon-c
    merge: {"spec": {"replicas": 0}}
delete:
  - {"path": "namespaces/rook-ceph/core/pods.yaml", "name": "rook-ceph-mon-c-*"}
add:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    objects:
      - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "rook-ceph-mon-d", "namespace": "rook-ceph", "creationTimestamp": "2024-07-09T07:49:30Z", "labels": {"app": "rook-ceph-mon", "mon": "d", "ceph_daemon_id": "d", "rook_cluster": "rook-ceph"}}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "rook-ceph-mon", "mon": "d"}}, "template": {"metadata": {"labels": {"app": "rook-ceph-mon", "mon": "d"}}, "spec": {"containers": [{"name": "mon", "image": "quay.io/ceph/ceph:v18.2.2", "args": ["--fsid=ceb5ecd1-bede-4852-9d37-f36073941f6e", "--public-addr=10.96.31.9", "--public-bind-addr=$(ROOK_POD_IP)"]}]}}}, "status": {"replicas": 1}}
expect:
  silent: ["MON007", "MON010"]
  finds: [{code: MON004, severity: info, says: [Rook is failing over mon.c]}]
