about: The address at which an OSD gives no answer is in none of the macvlan networks.
base: healthy-multus-kubeovn
happens:
- osd_down: [1]
- log: {pod: rook-ceph-osd-0-skqgf5np2h-57k5p, container: osd, ends: "-1 osd.0 812 heartbeat_check: no reply from 10.16.1.4:6802 osd.1 ever on either front or back"}
expect:
  finds:
  - {code: OSD007, says: [open ports 6800 to 7568]}
