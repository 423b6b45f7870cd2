about: whereabouts gave two OSDs the same address in the public network.
base: healthy-multus-kubeovn
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-1-798wnjcq9l-p6fwv
  set:
    /metadata/annotations/k8s.v1.cni.cncf.io~1network-status: '[{"name": "kube-ovn", "interface": "eth0", "ips": ["10.16.1.4"], "default": true}, {"name": "rook-ceph/public-net", "interface": "net1", "ips": ["192.168.140.17"]}, {"name": "rook-ceph/cluster-net", "interface": "net2", "ips": ["192.168.141.11"]}]'
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty: |
    {"epoch": 1766, "fsid": "44bc342c-df7f-4dbb-9f25-ed91de35453e", "flags_set": ["pglog_hardlimit", "purged_snapdirs", "recovery_deletes", "sortbitwise"], "osds": [{"osd": 0, "up": 1, "in": 1, "state": ["exists", "up"], "public_addrs": {"addrvec": [{"type": "v2", "addr": "192.168.140.15:6800", "nonce": 1}]}, "cluster_addrs": {"addrvec": [{"type": "v2", "addr": "192.168.141.10:6800", "nonce": 1}]}}, {"osd": 1, "up": 1, "in": 1, "state": ["exists", "up"], "public_addrs": {"addrvec": [{"type": "v2", "addr": "192.168.140.17:6800", "nonce": 1}]}, "cluster_addrs": {"addrvec": [{"type": "v2", "addr": "192.168.141.11:6800", "nonce": 1}]}}, {"osd": 2, "up": 1, "in": 1, "state": ["exists", "up"], "public_addrs": {"addrvec": [{"type": "v2", "addr": "192.168.140.17:6800", "nonce": 1}]}, "cluster_addrs": {"addrvec": [{"type": "v2", "addr": "192.168.141.12:6800", "nonce": 1}]}}]}
expect:
  finds:
  - code: NET024
    id: "NET024/NetworkAttachmentDefinition/rook-ceph/public-net#192.168.140.17"
    severity: critical
    says: ["two pods have the same address 192.168.140.17", "rook-ceph-osd-1-798wnjcq9l-p6fwv on elm-02", "delete pod rook-ceph-osd-1-798wnjcq9l-p6fwv"]
  roots: [NET024]
