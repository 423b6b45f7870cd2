about: An ingress controller took the port of the object gateway on every node; the gateway was restarted and finds no node.
base: healthy-hostnet-120
happens:
- unschedulable: {pod: rook-ceph-rgw-s3-a-*, since: 40m 3s,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 node(s) didn't have free ports for the requested pod ports. preemption: 0/4 nodes are available: 1 Preemption is not helpful for scheduling, 3 No preemption victims found for incoming pod."}
add:
  - path: namespaces/ingress-nginx/apps/daemonsets.yaml
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: ingress-nginx-controller, namespace: ingress-nginx, uid: 11111111-0000-4000-8000-000000000001, creationTimestamp: "2026-10-20T10:00:00Z"}
        spec:
          selector: {matchLabels: {app.kubernetes.io/name: ingress-nginx}}
          template:
            metadata: {labels: {app.kubernetes.io/name: ingress-nginx}}
            spec: {hostNetwork: true, containers: [{name: controller, image: "registry.k8s.io/ingress-nginx/controller:v1.13.2", ports: [{containerPort: 8080, hostPort: 8080, protocol: TCP}]}]}
        status: {desiredNumberScheduled: 3, numberReady: 3, currentNumberScheduled: 3, observedGeneration: 1}
  - path: namespaces/ingress-nginx/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: ingress-nginx-controller-aaaaa, namespace: ingress-nginx, creationTimestamp: "2026-10-20T10:00:00Z", labels: {app.kubernetes.io/name: ingress-nginx}, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: ingress-nginx-controller, uid: 11111111-0000-4000-8000-000000000001, controller: true}]}
        spec: {nodeName: larch1, hostNetwork: true, containers: [{name: controller, image: "registry.k8s.io/ingress-nginx/controller:v1.13.2", ports: [{containerPort: 8080, hostPort: 8080, protocol: TCP}]}]}
        status: {phase: Running, podIP: 192.168.60.12, conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: controller, ready: true, restartCount: 0, state: {running: {startedAt: "2026-10-20T10:00:05Z"}}}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: ingress-nginx-controller-bbbbb, namespace: ingress-nginx, creationTimestamp: "2026-10-20T10:00:00Z", labels: {app.kubernetes.io/name: ingress-nginx}, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: ingress-nginx-controller, uid: 11111111-0000-4000-8000-000000000001, controller: true}]}
        spec: {nodeName: larch2, hostNetwork: true, containers: [{name: controller, image: "registry.k8s.io/ingress-nginx/controller:v1.13.2", ports: [{containerPort: 8080, hostPort: 8080, protocol: TCP}]}]}
        status: {phase: Running, podIP: 192.168.60.13, conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: controller, ready: true, restartCount: 0, state: {running: {startedAt: "2026-10-20T10:00:05Z"}}}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: ingress-nginx-controller-ccccc, namespace: ingress-nginx, creationTimestamp: "2026-10-20T10:00:00Z", labels: {app.kubernetes.io/name: ingress-nginx}, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: ingress-nginx-controller, uid: 11111111-0000-4000-8000-000000000001, controller: true}]}
        spec: {nodeName: larch3, hostNetwork: true, containers: [{name: controller, image: "registry.k8s.io/ingress-nginx/controller:v1.13.2", ports: [{containerPort: 8080, hostPort: 8080, protocol: TCP}]}]}
        status: {phase: Running, podIP: 192.168.60.14, conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: controller, ready: true, restartCount: 0, state: {running: {startedAt: "2026-10-20T10:00:05Z"}}}]}
expect:
  finds:
    - code: CSI005
      severity: critical
      says: ["edit daemonset ingress-nginx-controller", "port 8080", ingress-nginx-controller, rook-ceph-rgw-s3-a, "didn't have free ports"]
  roots: [CSI005]
  below: {NODE008: CSI005}
