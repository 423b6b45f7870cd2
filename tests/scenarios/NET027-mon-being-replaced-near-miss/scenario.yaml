about: mon.c does not answer the probe, because the operator has stopped it since the pods were listed.
base: healthy-classic-podnet
happens:
- mon_down: [c]
- log:
    pod: rook-ceph-operator-bckfdbzfs-6v7rf
    container: rook-ceph-operator
    ends: |
      2024-07-09T07:52:21.182443242Z 2024-07-09 07:52:21.182443 I | op-k8sutil: updating deployment "rook-ceph-mon-c" after verifying it is safe to stop
write:
  rookdoctor/exec/rook-ceph/rook-ceph-osd-0-qlk7gwxt5-q5htf/log-collector/inspect_network.stdout: |
    {"interfaces": [{"name": "eth0", "mtu": 1500, "addresses": ["10.244.1.93"]}], "ways": [{"to": "10.244.1.86 3300", "from": "10.244.1.93", "error": ""}, {"to": "10.244.1.86 9", "from": "10.244.1.93", "error": "refused"}, {"to": "10.244.2.79 3300", "from": "10.244.1.93", "error": ""}, {"to": "10.244.2.79 9", "from": "10.244.1.93", "error": "refused"}, {"to": "10.244.3.79 3300", "from": "10.244.1.93", "error": "timeout"}, {"to": "10.244.3.79 9", "from": "10.244.1.93", "error": "refused"}]}
  rookdoctor/exec/rook-ceph/rook-ceph-osd-1-wd25qnswm7-4sbff/log-collector/inspect_network.stdout: |
    {"interfaces": [{"name": "eth0", "mtu": 1500, "addresses": ["10.244.2.93"]}], "ways": [{"to": "10.244.1.86 3300", "from": "10.244.2.93", "error": ""}, {"to": "10.244.1.86 9", "from": "10.244.2.93", "error": "refused"}, {"to": "10.244.2.79 3300", "from": "10.244.2.93", "error": ""}, {"to": "10.244.2.79 9", "from": "10.244.2.93", "error": "refused"}, {"to": "10.244.3.79 3300", "from": "10.244.2.93", "error": "timeout"}, {"to": "10.244.3.79 9", "from": "10.244.2.93", "error": "refused"}]}
  rookdoctor/exec/rook-ceph/rook-ceph-osd-2-q5chrfdz7-c54r5/log-collector/inspect_network.stdout: |
    {"interfaces": [{"name": "eth0", "mtu": 1500, "addresses": ["10.244.3.93"]}], "ways": [{"to": "10.244.1.86 3300", "from": "10.244.3.93", "error": ""}, {"to": "10.244.1.86 9", "from": "10.244.3.93", "error": "refused"}, {"to": "10.244.2.79 3300", "from": "10.244.3.93", "error": ""}, {"to": "10.244.2.79 9", "from": "10.244.3.93", "error": "refused"}, {"to": "10.244.3.79 3300", "from": "10.244.3.93", "error": ""}, {"to": "10.244.3.79 9", "from": "10.244.3.93", "error": "refused"}]}
expect:
  silent: [NET027]
