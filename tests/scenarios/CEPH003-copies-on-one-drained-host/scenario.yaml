about: A pool whose failure domain is the OSD has two copies on the one host that is drained.
base: healthy-classic-podnet
happens:
- osd_down: [2, 5]
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg inactive", "pg 2.1f is stuck inactive for 20m, current state undersized+degraded+peered, last acting [1]"]}}
- answer: {to: osd crush rule dump, set: {/1/steps/1/type: osd}}
patch:
- {path: cluster-scoped-resources/core/nodes/birch-w3.yaml, name: birch-w3, merge: {spec: {unschedulable: true}}}
expect:
  finds: [{code: CEPH003, says: ["is osd, not host", kubectl uncordon birch-w3]}]
