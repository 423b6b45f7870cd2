about: An OSD runs, and the others get no answer at its address in a macvlan network.
base: healthy-multus-kubeovn
happens:
- osd_down: [1]
- log: {pod: rook-ceph-osd-0-skqgf5np2h-57k5p, container: osd, ends: "-1 osd.0 812 heartbeat_check: no reply from 192.168.140.16:6802 osd.1 ever on either front or back"}
expect:
  finds:
  - {code: OSD007, says: [on the macvlan network rook-ceph/public-net, promiscuous mode, ip -s link show ens224]}
