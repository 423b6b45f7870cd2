about: the monitors of a new cluster run, and none ever reached another, as behind firewalls of the nodes
base: healthy-classic-podnet
happens:
- never_quorum: [a, b, c]
expect:
  verdict: "critical"
  finds:
    - {"code": "MON014", "severity": "critical", "says": ["3 of 3 monitors are running and responding, but none can reach enough others"]}
  below: {"MON001": "MON014"}
  roots: ["MON014"]
