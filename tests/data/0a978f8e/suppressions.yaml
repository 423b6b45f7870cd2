apiVersion: rookdoctor.dev/v1
kind: Suppressions
items:
- code: NODE011
  object: Node/agate-3
  reason: drained for new disks
  by: ann
  expires: never
