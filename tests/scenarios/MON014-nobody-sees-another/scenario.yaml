about: all monitors run and answer on their sockets, and none sees another
base: healthy-classic-podnet
happens:
- no_quorum: [a, b, c]
expect:
  verdict: "critical"
  finds:
    - {"code": "MON014", "severity": "critical", "says": ["3 of 3 monitors are running and responding, but none can reach enough others (mon.a probing, mon.b probing, mon.c probing)"]}
  below: {"MON001": "MON014"}
  roots: ["MON014"]
