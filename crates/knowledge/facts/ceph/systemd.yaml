# Ceph's units on plain hosts.
messages:
- id: ceph-unit-start-limit
  says:
  - 'ceph-{unit}.service: Start request repeated too quickly'
  - "ceph-{unit}.service: Failed with result 'start-limit-hit'"
  means: ceph-{unit} has hit its start limit, so systemd no longer starts it
  cure: 'Fix what its journal shows before the first failure. Then clear the limit with "systemctl reset-failed", and start the unit.'
  run:
  - {reads: 'journalctl -n 200 -u ceph-{unit}.service', on: 'its host'}
  - {changes: 'systemctl reset-failed ceph-{unit}.service', on: 'its host', if: 'once the cause is fixed'}
  - {changes: 'systemctl start ceph-{unit}.service', on: 'its host', if: 'after that'}
  seen:
  - 'systemd[1]: ceph-osd@4.service: Start request repeated too quickly.'
  - "systemd[1]: ceph-mon@a.service: Failed with result 'start-limit-hit'."
  source: https://github.com/ceph/ceph/blob/v20.2.4/systemd/ceph-osd@.service.in
- id: ceph-unit-oom-kill
  says: "ceph-{unit}.service: Failed with result 'oom-kill'"
  overrides: [ceph-unit-start-limit]
  means: the kernel killed ceph-{unit} for lack of memory
  cure: 'Leave the Ceph daemons of that host more memory than their targets add up to, for example by moving guests away. If systemd has given up, run "systemctl reset-failed" and start the unit.'
  run:
  - {reads: 'free -h', on: 'its host'}
  seen: "systemd[1]: ceph-osd@4.service: Failed with result 'oom-kill'."
  source: https://github.com/systemd/systemd/blob/v257/src/core/service.c
