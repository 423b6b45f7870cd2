# Ceph's units on plain hosts.
messages:
- id: ceph-unit-start-limit
  says:
  - 'ceph-{unit}.service: Start request repeated too quickly'
  - "ceph-{unit}.service: Failed with result 'start-limit-hit'"
  follows: true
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
- id: ceph-unit-no-address-in-network
  says:
  - 'ceph-{daemon}[{...}]: {...}unable to find any IPv4 address in networks ''{range}'''
  - 'ceph-{daemon}[{...}]: {...}unable to find any IPv6 address in networks ''{range}'''
  overrides: [rook-unable-find-any-ipv4-address-networks]
  lasts: true
  means: this host has no address in {range}, a network that Ceph is configured to use
  cure: 'Bring up the interface of that network, and give it its address. Change public_network or cluster_network only if no other daemon runs in {range}. If systemd has given up, run "systemctl reset-failed" and start the unit.'
  run:
  - {reads: 'ip -br address', on: 'its host'}
  seen:
  - 'ceph-osd[812]: -1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  - 'ceph-osd[812]: -1 unable to find any IPv6 address in networks ''fd00:20::/64'' interfaces '''''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/pick_address.cc
- id: ceph-pveceph-configured-monitors
  says: 'Could not connect to ceph cluster despite configured monitors'
  lasts: true
  means: /etc/pve/ceph.conf names mons, and they have no quorum or no longer exist
  cure: 'Start the mons that mon_host names, until more than half of them run and reach each other. Keep that file and the stores of the mons if the cluster has ever held data. Only if it has not, they are left from an earlier attempt, and can be removed.'
  run:
  - {reads: 'grep mon /etc/pve/ceph.conf', on: 'that host'}
  - {reads: 'systemctl list-units --all "ceph-mon@*"', on: 'each host with a mon'}
  seen: 'Could not connect to ceph cluster despite configured monitors'
  source: https://github.com/proxmox/pve-manager/blob/master/PVE/API2/Ceph/MON.pm
