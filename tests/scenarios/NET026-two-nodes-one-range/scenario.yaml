about: Cilium gave a new node the pod range of another one, whose OSDs are not heard since.
base: healthy-classic-podnet
happens:
- osd_down: [1, 4]
write:
  cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/ciliumnodes.cilium.io.yaml: |
    {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: ciliumnodes.cilium.io}, spec: {group: cilium.io, names: {kind: CiliumNode, plural: ciliumnodes}, scope: Cluster, versions: [{name: v2, served: true, storage: true}]}}
  cluster-scoped-resources/cilium.io/ciliumnodes/birch-w2.yaml: |
    {apiVersion: cilium.io/v2, kind: CiliumNode, metadata: {name: birch-w2, creationTimestamp: "2024-06-18T07:50:00Z"}, spec: {ipam: {podCIDRs: [10.0.2.0/24]}}}
  cluster-scoped-resources/cilium.io/ciliumnodes/birch-w3.yaml: |
    {apiVersion: cilium.io/v2, kind: CiliumNode, metadata: {name: birch-w3, creationTimestamp: "2024-07-09T06:50:00Z"}, spec: {ipam: {pools: {allocated: [{pool: default, cidrs: [10.0.2.0/24]}]}}}}
expect:
  finds:
  - {code: NET026, id: NET026/CiliumNode/birch-w3, severity: critical, says: ["birch-w3 got pod range 10.0.2.0/24 from Cilium, which birch-w2 already has", "rollout restart deployment cilium-operator"]}
  below: {OSD007: NET026}
