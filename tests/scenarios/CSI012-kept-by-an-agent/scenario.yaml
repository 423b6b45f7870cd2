about: a database moved to another node; on the first an agent that sees the disks of the host keeps the mount of its volume
base: healthy-classic-podnet
happens:
- wait: {pod: postgres-0, since: 40m}
- event: {about: Pod/apps/postgres-0, reason: FailedAttachVolume, since: 40m, from: attachdetach-controller,
    message: "Multi-Attach error for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" Volume is already exclusively attached to one node and can't be attached to another"}
patch:
  - path: namespaces/apps/core/pods.yaml
    name: postgres-0
    merge: {spec: {nodeName: birch-w3}}
add:
  - path: namespaces/kube-system/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: disk-metrics-k2v7x, namespace: kube-system, creationTimestamp: "2024-07-08T07:00:00Z", ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: disk-metrics, controller: true, uid: 0d1}]}
        spec: {nodeName: birch-w1, containers: [{name: agent, image: "example.org/agent:1", volumeMounts: [{name: host, mountPath: /host, readOnly: true}]}], volumes: [{name: host, hostPath: {path: /}}]}
        status: {phase: Running, podIP: 10.244.1.200, conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: agent, ready: true, restartCount: 0, image: "example.org/agent:1", imageID: "", state: {running: {startedAt: "2024-07-08T07:00:10Z"}}}]}
expect:
  finds:
    - {code: CSI012, severity: warning, says: ["which is still attached to birch-w1, though no pod there uses it", "most likely it is held by Pod kube-system/disk-metrics-k2v7x", "HostToContainer"]}
  roots: [CSI012]
