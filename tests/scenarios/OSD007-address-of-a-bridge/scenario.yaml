about: After a reboot an OSD on the host network is known by the address of a container bridge, where no other OSD reaches it.
base: healthy-hostnet-120
happens:
- osd_down: [3]
- answer: {to: osd dump, set: {/osds/3/public_addrs/addrvec/0/addr: "172.17.0.1:6808"}}
expect:
  finds:
  - {code: OSD007, says: ["osd.3 172.17.0.1", "192.168.60.0/24", "The next step can cause an outage: an OSD whose node has no address", "# when the operator has taken it up: kubectl -n storage rollout restart deployment rook-ceph-osd-3"]}
