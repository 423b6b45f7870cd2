about: An OSD runs, and the others get no answer to their heartbeats.
base: healthy-classic-podnet
happens:
- osd_down: [0]
- log: {pod: rook-ceph-osd-1-wd25qnswm7-4sbff, container: osd, ends: "-1 osd.1 3175 heartbeat_check: no reply from 10.244.1.60:6806 osd.0 ever on either front or back, first ping sent 2024-07-09T07:35:21.000000+0000 (oldest deadline 2024-07-09T07:35:40.800000+0000)"}
expect:
  finds:
  - {code: OSD007, says: ["other OSDs get no reply to their heartbeats at 10.244.1.60:6806", "open ports 6800 to 7568", "# if the node runs firewalld: firewall-cmd"]}
