about: Heartbeats are slow over a cluster network of its own, which a cluster on the host network can do without.
base: healthy-hostnet-120
happens:
- health:
    warn:
      OSD_SLOW_PING_TIME_BACK: ["Slow OSD heartbeats on back (longest 9100.100ms)", "Slow OSD heartbeats on back from osd.0 [] to osd.1 [] 9100.100 msec"]
patch:
- path: namespaces/storage/ceph.rook.io/cephclusters.yaml
  name: larch-ceph
  set: {/spec/network/addressRanges: {public: [192.168.60.0/24], cluster: [192.168.61.0/24]}}
expect:
  finds:
  - {code: OSD009, says: [If the cluster network (192.168.61.0/24) stays unreliable, config rm global cluster_network, "The next step can cause an outage: changing the network"]}
