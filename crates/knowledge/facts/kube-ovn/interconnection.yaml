messages:
- id: kube-ovn-create-log-file-open-var-kube-ovn
  says: 'failed to create log file: open /var/log/kube-ovn/{file}: no such file or directory'
  lasts: true
  means: the manifest does not mount /var/log/kube-ovn, into which this version writes its log {file}, as with the manifest of kube-ovn-speaker before 1.14.16
  cure: Mount the host directory /var/log/kube-ovn (type DirectoryOrCreate) at the same path in the DaemonSet.
  possible_fields: ['DaemonSet/kube-ovn-speaker spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'failed to create log file: open /var/log/kube-ovn/kube-ovn-speaker.log: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/pull/5959
- id: kube-ovn-found-another-leader-exiting-process-restart
  says: 'found another {db} leader at {address}, exiting process to restart'
  in: [ovn-central, ovn-ic]
  releases: 'kube-ovn >=1.14.21, kube-ovn <1.15.22'
  means: two members both briefly claimed to lead the {db} database, as happens during a leader change, and this version restarts the pod immediately because of that
  cure: 'Isolated restarts are harmless. If they persist, find out why the leader changes so often: slow disks under /etc/origin/ovn, lack of CPU, or a bad network between the control-plane nodes. Versions 1.15.22 and 1.16.3 wait for a few checks before they restart.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: 'found another ovn-nb leader at 192.168.10.12, exiting process to restart'
  source: https://github.com/kubeovn/kube-ovn/pull/7145
- id: kube-ovn-found-another-leader-exiting-process-restart-in-ovn-central
  says: 'found another {db} leader at {address}, exiting process to restart'
  in: [ovn-central, ovn-ic]
  releases: 'kube-ovn >=1.16.0, kube-ovn <1.16.3'
  means: two members both briefly claimed to lead the {db} database, as happens during a leader change, and this version restarts the pod immediately because of that
  cure: 'Isolated restarts are harmless. If they persist, find out why the leader changes so often: slow disks under /etc/origin/ovn, lack of CPU, or a bad network between the control-plane nodes. Versions 1.15.22 and 1.16.3 wait for a few checks before they restart.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: 'found another ovn-nb leader at 192.168.10.12, exiting process to restart'
  source: https://github.com/kubeovn/kube-ovn/pull/7145
- id: kube-ovn-node-name-must-specified
  says: '--node-name must be specified'
  in: [kube-ovn-speaker]
  lasts: true
  means: the manifest of kube-ovn-speaker is older than the image, which needs the name of its node
  cure: Add the variable NODE_NAME with valueFrom.fieldRef.fieldPath spec.nodeName to DaemonSet kube-ovn-speaker.
  possible_fields: ['DaemonSet/kube-ovn-speaker spec.template.spec.containers.*.env.*.name']
  seen: '"failed to parse config" err="missing required flags: --node-name must be specified (usually via NODE_NAME env from downward API)"'
  source: https://github.com/kubeovn/kube-ovn/pull/6669
- id: kube-ovn-two-same-name-chassises-one-db-insane
  says: 'two same-name chassises in one db is insane'
  lasts: true
  means: 'two clusters that OVN connects have the same name (az-name)'
  cure: Give the cluster that joined later another az-name in its ConfigMap ovn-ic-config; leave the name of the first.
  risky:
    interrupts: clean-ic-az-db.sh deletes all gateways and routes of a name, also of a cluster that still has it, which cuts the traffic between the clusters
    advice: If no cluster has the old name any more, remove its entry from the shared database with clean-ic-az-db.sh of Kube-OVN.
  look: ['ConfigMap/ovn-ic-config data.az-name']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-ic-config --type merge -p ''{"data":{"az-name":"<name>"}}''', if: 'in the cluster that joined later', hazard: stop-io}
  seen: 'two same-name chassises in one db is insane'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovs/ovn-ic-sbctl.go
