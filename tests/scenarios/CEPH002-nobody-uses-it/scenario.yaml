about: Nothing in Kubernetes says what the pool is for.
base: healthy-classic-podnet
happens:
- health:
    warn:
      POOL_APP_NOT_ENABLED: ["1 pool(s) do not have an application enabled", "application not enabled on pool 'kube'", "use 'ceph osd pool application enable <pool-name> <app-name>', where <app-name> is 'cephfs', 'rbd', 'rgw', or freeform for custom applications."]
expect:
  finds:
  - {code: CEPH002, says: ['application enable kube rbd']}
  - code: CEPH002
    id: CEPH002/CephCluster/rook-ceph/rook-ceph#kube
    says:
    - nothing here shows what it is for
