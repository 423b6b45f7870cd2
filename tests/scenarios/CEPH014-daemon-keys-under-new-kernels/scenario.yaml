about: The daemon keys are old, and every node runs Linux 7.0, so the client keys may follow.
base: healthy-hostnet-120
happens:
- health:
    err:
      AUTH_INSECURE_SERVICE_KEY_TYPE: ["1 auth service entities with insecure key types", "entity osd.0 using insecure key type: aes"]
patch:
- {path: cluster-scoped-resources/core/nodes/larch-cp1.yaml, name: larch-cp1, set: {/status/nodeInfo/kernelVersion: 7.0.3}}
- {path: cluster-scoped-resources/core/nodes/larch1.yaml, name: larch1, set: {/status/nodeInfo/kernelVersion: 7.0.3}}
- {path: cluster-scoped-resources/core/nodes/larch2.yaml, name: larch2, set: {/status/nodeInfo/kernelVersion: 7.0.3}}
- {path: cluster-scoped-resources/core/nodes/larch3.yaml, name: larch3, set: {/status/nodeInfo/kernelVersion: 7.0.3}}
expect:
  finds:
  - {code: CEPH014, says: [rotate the daemon keys, client keys], never: [Keep the CSI keys, is older than]}
