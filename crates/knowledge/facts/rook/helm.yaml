messages:
- id: rook-conflicts-rook-using
  says: 'conflicts with "rook" using'
  means: Helm 4 and the operator both claim the same fields of an object, so Helm refuses to write them
  cure: Set the named fields in the chart values to what the object has now. If the conflict remains, run the upgrade with --force-conflicts (in Flux or Argo CD turn on forcing of conflicts), which overwrites these fields with the chart values.
  seen: 'conflict occurred while applying object rook-ceph/rook-ceph ceph.rook.io/v1, Kind=CephCluster: Apply failed with 4 conflicts: conflicts with "rook" using ceph.rook.io/v1'
  source: https://github.com/rook/rook/issues/17439
- id: rook-mapping-key-tolerations-already-defined
  says: 'mapping key "tolerations" already defined'
  lasts: true
  means: 'the chart rook-ceph 1.13.0 writes the tolerations of the operator twice when you set some, and Flux or Kustomize do not accept that'
  cure: Use the chart 1.13.1 or later. Or leave tolerations out of its values. Storage keeps running meanwhile.
  seen: 'error while running post render on files: yaml: unmarshal errors: line 32: mapping key "tolerations" already defined at line 25'
  source: https://github.com/rook/rook/issues/13416
- id: rook-no-matches-kind-version-policy-v1beta1
  says: 'no matches for kind "{kind}" in version "policy/v1beta1"'
  releases: 'kubernetes >=1.25'
  lasts: true
  means: 'the last Helm release, or a manifest, has a {kind} in the version policy/v1beta1, which Kubernetes 1.25 removed'
  cure: 'Helm: run the plugin mapkubeapis on the release, then the upgrade again. Manifests: use those of a Rook version that supports this Kubernetes version. In future upgrade Rook before Kubernetes. On an existing cluster keep your settings, and go one minor version of Rook at a time. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.'
  run:
  - {changes: 'helm plugin install https://github.com/helm/helm-mapkubeapis', if: 'with Helm, if the plugin is missing'}
  - {changes: 'helm mapkubeapis <release> -n <namespace>', if: 'with Helm, for the release that fails (usually rook-ceph)'}
  seen: 'UPGRADE FAILED: unable to build kubernetes objects from current release manifest: resource mapping not found for name: "00-rook-privileged" namespace: "" from "": no matches for kind "PodSecurityPolicy" in version "policy/v1beta1"'
  source: https://github.com/rook/rook/issues/10826
- id: rook-server-could-not-find-requested-resource-post
  says: the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)
  lasts: true
  means: monitoring is switched on in the CephCluster, but the Prometheus operator is not installed
  cure: Install the Prometheus operator with its CRDs, or set spec.monitoring.enabled to false. Rook before 1.17.3 creates no OSDs until then; later versions continue without metrics.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"enabled":false}}}''', if: 'if the Prometheus operator is not to be installed'}
  seen: 'failed to enable service monitor: service monitor could not be enabled: the server could not find the requested resource (post servicemonitors.monitoring.coreos.com)'
  source: https://github.com/sapcc/helm-charts/pull/12651
