# Within a step the first match wins, so specific patterns come before general ones.
failures:
- id: kube-ovn-ovn-database-disk-full
  step: ovn-database
  says: ['No space left on device']
  name: disk-full
  means: has no space on its disk
  cure: free space on the file system of /etc/origin/ovn of that node from logs and unused images, not from the data of OVN, etcd or Rook, then delete its ovn-central pod, which does not recover on its own
  run:
  - {reads: 'df -h /etc/origin/ovn', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'when it has space'}
  seen: 'ovsdb_log|WARN|/etc/ovn/ovnnb_db.db: write failed (No space left on device)'
  source: https://github.com/kubeovn/kube-ovn/issues/1968
- id: kube-ovn-ovn-database-not-env-node-ips
  step: ovn-database
  says: ['not in env NODE_IPS']
  means: runs on a node that NODE_IPS does not list
  cure: 'the databases are on the nodes that NODE_IPS lists, so give exactly those the label kube-ovn/role=master. Do not put this node into the list in their place: OVN would start with empty databases'
  run:
  - {changes: 'kubectl label node <listed node> kube-ovn/role=master --overwrite', if: 'for each node whose address NODE_IPS lists'}
  seen: ERROR! host ip 10.0.0.14 not in env NODE_IPS 10.0.0.11,10.0.0.12,10.0.0.13
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-db.sh
- id: kube-ovn-ovn-database-inconsistent-data
  step: ovn-database
  says: ['inconsistent data']
  means: holds inconsistent data
  cure: check the state of each member, and save /etc/origin/ovn of all control-plane nodes
  risky:
    loses: a member that rejoins drops its copy of the database, and a restore drops all but one and restarts ovs-ovn on all nodes, so save the files first
    advice: Let one whose state is not ok rejoin while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: '{"details":"inconsistent data","error":"ovsdb error"}'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- id: kube-ovn-ovn-database-failed-fix-database-file
  step: ovn-database
  says: ['failed to fix database file']
  means: found its file corrupt and could not repair it
  cure: check the state of each member, and save /etc/origin/ovn of all control-plane nodes
  risky:
    loses: a member that rejoins drops its copy of the database, and a restore drops all but one and restarts ovs-ovn on all nodes, so save the files first
    advice: Let one whose state is not ok rejoin while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: failed to fix database file /etc/ovn/ovnnb_db.db, rebuild it.
  source: https://github.com/kubeovn/kube-ovn/blob/v1.14.41/dist/images/start-db.sh
- id: kube-ovn-ovn-database-attempts-truncate-log
  step: ovn-database
  says: ['attempts to truncate log from', 'detected database corruption for file', 'is corrupted, mv it away', 'is corrupted, archive it', 'failed to get server ID from db file']
  means: found its file corrupt
  cure: check the state of each member, and save /etc/origin/ovn of all control-plane nodes
  risky:
    loses: a member that rejoins drops its copy of the database, and a restore drops all but one and restarts ovs-ovn on all nodes, so save the files first
    advice: Let one whose state is not ok rejoin while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: 'ovsdb-tool: /etc/ovn/ovnnb_db.db: record 175 attempts to truncate log from 1873 to 1839 entries, but commit index is already 1872'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- id: kube-ovn-ovn-database-stuck-joining-state
  step: ovn-database
  says: ['stuck in joining state']
  means: is stuck while it joins the others
  cure: check the state of each member, and save /etc/origin/ovn of all control-plane nodes
  risky:
    loses: a member that rejoins drops its copy of the database, and a restore drops all but one and restarts ovs-ovn on all nodes, so save the files first
    advice: Let one whose state is not ok rejoin while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: 'sb health check failed: stuck in joining state'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/dist/images/ovn-healthcheck.sh
