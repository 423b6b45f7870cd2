about: Somebody set the CRUSH weight of an OSD to 0, to change its disk, and nobody gave it back.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-*, merge: {metadata: {creationTimestamp: '2024-07-08T08:03:31Z'}}}
happens:
- answer: {to: osd tree, set: {/nodes/2/crush_weight: 0}}
- answer: {to: osd df, set: {/nodes/1/crush_weight: 0, /nodes/1/pgs: 0, /nodes/1/utilization: 0.1}}
expect:
  finds:
  - {code: OSD018, severity: warning, says: [its CRUSH weight is 0, "# if it is not being drained: ", osd crush reweight osd.3]}
