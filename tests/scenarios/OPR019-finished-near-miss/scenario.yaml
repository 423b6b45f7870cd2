about: Someone has kept a copy of the ConfigMap of work that is finished.
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    objects:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: rookdoctor-work-copy, namespace: rook-ceph}, data: {version: "1"}}
expect:
  silent: [OPR019]
