about: After all control planes booted together the file of the northbound database is corrupt on the member that led, and no member leads.
base: healthy-multus-kubeovn
happens:
- crash: {pod: ovn-central-45flfzq9nw-7t24c, since: 15m 30s, restarts: 6}
patch:
  - {path: namespaces/kube-system/core/pods.yaml, name: ovn-central-45flfzq9nw-7t24c, merge: {metadata: {labels: {ovn-nb-leader: null}}}}
write:
  namespaces/kube-system/pods/ovn-central-45flfzq9nw-7t24c/ovn-central/ovn-central/logs/current.log: |
    2026-02-17T13:19:39.000000000Z  * ovn-northd is not running
    2026-02-17T13:19:39.100000000Z  * ovnnb_db is not running
    2026-02-17T13:19:39.200000000Z  * ovnsb_db is not running
    2026-02-17T13:19:39.300000000Z ovsdb-tool: /etc/ovn/ovnnb_db.db: record 175 attempts to truncate log from 1873 to 1839 entries, but commit index is already 1872
    2026-02-17T13:19:39.400000000Z backup /etc/ovn/ovnnb_db.db to /etc/ovn/ovnnb_db.db.backup-1771334379-d612f5
    2026-02-17T13:19:39.500000000Z detected database corruption for file /etc/ovn/ovnnb_db.db, try to fix it.
    2026-02-17T13:19:39.600000000Z ovsdb-tool: /etc/ovn/ovnnb_db.db: record 175 attempts to truncate log from 1873 to 1839 entries, but commit index is already 1872
  namespaces/kube-system/pods/ovn-central-45flfzq9nw-7t24c/ovn-central/ovn-central/logs/previous.log: |
    2026-02-17T13:14:39.000000000Z  * ovn-northd is not running
expect:
  finds:
    - code: OVN011
      id: "OVN011/Deployment/kube-system/ovn-central#database"
      severity: critical
      reason: kube-ovn-attempts-truncate-log-entries-but-commit-index
      says: ["found its file corrupt", "attempts to truncate log"]
  roots: [OVN011]
  below: {OVN001: OVN011}
