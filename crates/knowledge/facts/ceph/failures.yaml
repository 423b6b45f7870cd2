# Within a step the first match wins, so specific patterns come before general ones.
failures:
- id: ceph-osd-start-oomkilled
  step: osd-start
  says: ['OOMKilled']
  means: it was OOM-killed
  cure: 'raise the OSD''s memory limit in spec.resources of the CephCluster, or free memory on its node'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"osd":{"limits":{"memory":"8Gi"}}}}}''', if: 'if the limit is lower, and no device set has its own'}
  lacks: [PodLives]
  seen: OOMKilled
  source: https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/
- id: ceph-osd-start-enospc-bluestore
  step: osd-start
  says: ['ENOSPC from bluestore', 'No space left on device']
  means: its disk is completely full
  cure: 'add space first: grow the disk or PVC of the OSD, then restart it; delete nothing on the disk'
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its disk or PVC has grown'}
  lacks: [Space]
  seen: ' ** ERROR: osd init failed: (28) No space left on device'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-start-no-key-available-passphrase
  step: osd-start
  says: ['No key available with this passphrase']
  means: its encrypted device does not open with the key that Rook has
  cure: 'find the right key, or the data is lost: the Secret or the key management service was restored or rotated'
  lacks: [Key]
  alone: true
  seen: No key available with this passphrase.
  source: https://github.com/rook/rook/pull/11338
- id: ceph-osd-start-failed-read-label-dev
  step: osd-start
  says: ['failed to read label for /dev/ceph-']
  means: its logical volume is not active on the node, as it may be after a reboot
  cure: activate the logical volumes on the node (vgchange -ay), then delete the pod; make sure that lvm2 does so at every boot (its services, and the filters in lvm.conf). Only if vgs does not show the volume group there, its disk is missing
  run:
  - {changes: 'vgchange -ay', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the volumes are active'}
  lacks: []
  seen: 'stderr: failed to read label for /dev/ceph-839de169-4203-4156-811e-931a05741e95/osd-block-cec8622b-290f-49fd-84fa-29420d025686: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/5027
- id: ceph-osd-start-no-disk-found-osd
  step: osd-start
  says: ['no disk found with OSD ID', 'with osd_fsid', 'failed to read label for']
  name: missing
  means: the OSD's disk is gone, or was renamed, wiped or reused
  cure: look for the disk on the host (lsblk, ceph-volume lvm list, ceph-volume raw list); if it is gone for good, replace the OSD following Rook's procedure once all PGs are active+clean without it
  run:
  - {reads: 'lsblk -f', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk is back'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-{osd} --replicas=0', if: 'if it is gone for good'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'then, so that Ceph copies its data elsewhere', hazard: lower-redundancy}
  lacks: []
  alone: true
  seen: no disk found with OSD ID 3
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/spec.go
- id: ceph-osd-start-my-id
  step: osd-start
  says: ['!= my id']
  means: its disk holds another OSD
  cure: find out which device belongs to which OSD (ceph-volume raw list on the host) before anything else
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {reads: 'ceph-volume raw list', on: '{node}', if: 'where ceph-volume is installed'}
  lacks: []
  alone: true
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 OSD id 3 != my id 4
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-start-mkfs-failed-17-file
  step: osd-start
  says: ['mkfs failed, (17) File exists', '_read_fsid unparsable uuid']
  means: its directory holds leftovers from an earlier installation
  cure: find out which cluster the directory of that OSD under dataDirHostPath belongs to; leave the directories of the monitors alone
  risky:
    loses: the directory may hold the data of an OSD of an earlier cluster, so move it away instead of deleting it
    advice: If no cluster needs it, clear only the directory of that OSD, then restart the operator
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the directory is cleaned'}
  lacks: []
  alone: true
  seen: bluestore(/var/lib/rook/osd17) mkfs failed, (17) File exists
  source: https://github.com/rook/rook/issues/928
- id: ceph-osd-start-lock-fsid-failed
  step: osd-start
  says: ['_lock_fsid failed to lock']
  means: another process still holds its disk
  cure: kill the old ceph-osd process of this OSD on its node (pgrep -af ceph-osd, then kill the older of the two with the same --id and --fsid), or drain and reboot the node. It belongs to a deleted pod, or to a container that the runtime lost at its restart. The new pod then starts automatically
  run:
  - {reads: 'ps -o pid,lstart,args -C ceph-osd', on: '{node}'}
  - {disrupts: 'kill <pid>', on: '{node}', if: 'for the older of two processes of osd.{osd} with the same --fsid'}
  lacks: []
  alone: true
  seen: bluestore(/var/lib/ceph/osd/ceph-1) _lock_fsid failed to lock /var/lib/ceph/osd/ceph-1/fsid (is another ceph-osd still running?)(11) Resource temporarily unavailable
  source: https://github.com/rook/rook/issues/7943
- id: ceph-osd-start-unable-find-any-ipv4
  step: osd-start
  says: ['unable to find any IPv4 address in networks', 'unable to find any IPv6 address in networks']
  means: its pod has no address on the storage network
  cure: compare the addresses of the pod with public_network and cluster_network, and with the network attachments
  lacks: [Attached, Multus, StorageNetwork]
  seen: 'unable to find any IPv6 address in networks ''fd00:20::/64'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- id: ceph-osd-start-unable-obtain-rotating-service
  step: osd-start
  says: ['unable to obtain rotating service keys']
  means: 'it gets no service keys: its clock is wrong, or the monitors do not answer'
  cure: 'compare the clock of its node with the monitors'', then look at the monitors'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  lacks: [Clock, MonClock, Quorum]
  seen: osd.3 0 unable to obtain rotating service keys; retrying
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-osd-start-handle-auth-bad-method
  step: osd-start
  says: ['handle_auth_bad_method', 'init authentication failed', 'monclient: keyring not found', 'osd init failed: (1) Operation not permitted']
  means: the monitors reject its key
  cure: compare the key in the OSD's directory with the one from `ceph auth get`; a restart of its pod fetches the key again, unless this image cannot read keys of a newer Ceph
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'if the keys differ'}
  lacks: [OsdMap]
  seen: ' ** ERROR: osd init failed: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-start-authenticate-timed-out
  step: osd-start
  says: ['authenticate timed out']
  means: the monitors do not answer it
  cure: fix the network from node to monitors (ports 3300 and 6789)
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  lacks: [Quorum, PodReached, StorageNetwork]
  seen: 'monclient(hunting): authenticate timed out after 300'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-osd-start-rocksdb-options
  step: osd-start
  says: ['load rocksdb options failed', 'rocksdb: Invalid argument: Could not find option']
  means: RocksDB rejects one of its options
  cure: correct bluestore_rocksdb_options or bluestore_rocksdb_options_annex in Ceph's configuration; leave its disk alone
  lacks: []
  seen: 'rocksdb: do_open load rocksdb options failed'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/kv/RocksDBStore.cc
- id: ceph-osd-start-input-output-error
  step: osd-start
  says: ['Input/output error']
  name: unreadable
  means: its disk fails to read or write
  cure: look at the disk on the host (kernel log, SMART); if it is dead, replace the OSD following Rook's procedure once its data is safe
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]"', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-{osd} --replicas=0', if: 'if the disk is dead'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'then, so that Ceph copies its data elsewhere', hazard: lower-redundancy}
  lacks: []
  alone: true
  seen: ' ** ERROR: osd init failed: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-start-corruption
  step: osd-start
  says: ['Corruption:']
  means: its database is damaged
  cure: leave the OSD down and its disk untouched while the other replicas recover
  risky:
    loses: the disk may hold the last replica of some data, so wait until `ceph osd safe-to-destroy` agrees, or copy it first
    advice: Then recreate the OSD; repair it only if its data has no other replica
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-{osd} --replicas=0', if: 'if every PG is active without it'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{osd}', if: 'then, so that Ceph copies its data elsewhere', hazard: lower-redundancy}
  lacks: []
  alone: true
  seen: 'Corruption: error in middle of record'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-mon.rst
- id: ceph-osd-start-startup-probe-failed
  step: osd-start
  says: ['Startup probe failed']
  weak: true
  means: the kubelet keeps killing it, as its startup probe fails
  cure: 'Let the startup probe wait longer: failureThreshold 720 gives an OSD two hours to start, the default since Rook 1.9.3. The change makes Rook restart all OSDs. Do not delete the pod afterwards, as its startup would start over'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if all OSDs may restart, to raise failureThreshold in spec.healthCheck.startupProbe.osd'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"startupProbe":{"osd":{"probe":{"initialDelaySeconds":10,"periodSeconds":10,"timeoutSeconds":5,"failureThreshold":720}}}}}}''', if: 'or without an editor, if all OSDs may restart, which Rook does after this change'}
  seen: 'Startup probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/prober/prober.go
- id: ceph-osd-start-admin-socket-invalid-command
  step: osd-start
  says: ['admin_socket: invalid command']
  means: the kubelet keeps killing it, as its liveness probe fails while it is still starting
  cure: 'check in its log that it is still starting, as replaying its log can take long, and that spec.healthCheck.startupProbe.osd of the CephCluster is not disabled: that probe holds the liveness probe back'
  risky:
    interrupts: each change of a probe makes Rook restart all OSDs, and an OSD in mid-startup starts over, so check first that the PGs can spare another OSD
    advice: If it never finishes, disable the liveness probe of the OSDs until they have started, then enable it again
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it never finishes starting, and all OSDs may restart, to disable spec.healthCheck.livenessProbe.osd'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"livenessProbe":{"osd":{"disabled":true}}}}}''', if: 'or without an editor, if all OSDs may restart, which Rook does after this change'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"livenessProbe":{"osd":{"disabled":false}}}}}''', if: 'when all OSDs are up and the PGs are clean, as this restarts them again'}
  seen: 'Liveness probe failed: no valid command found; 10 closest matches: 0 1 2 abort assert config diff admin_socket: invalid command'
  source: https://github.com/rook/rook/issues/9283
- id: ceph-osd-start-liveness-probe-failed
  step: osd-start
  says: ['Liveness probe failed']
  weak: true
  means: the kubelet keeps killing it, as its liveness probe fails
  cure: 'find out why it does not answer: read its log from before the last restart, and look for a stalled disk or a CPU limit that throttles it'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'kubectl rookdoctor diagnose'}
  seen: 'Liveness probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/prober/prober.go
- id: ceph-osd-ports-6-0-16
  step: osd-ports
  says: ['6.0.16-', '6.0.17-', '6.0.18-']
  means: lets several sockets of an OSD have the same port, so replies get lost
  cure: 'Drain and boot one node at a time with another kernel, and wait until its OSDs and monitor are back and the PGs have recovered: go back to the kernel before the last update, or on to a later version. Linux 6.0.16 to 6.0.18 have this bug. No OSD has to be recreated'
  run:
  - {disrupts: 'rpm-ostree rollback --reboot', on: 'each node with this kernel', if: 'with CoreOS, for one drained node at a time, when Ceph has recovered from the last'}
  seen: '6.0.18-300.fc37.x86_64'
  source: https://github.com/coreos/fedora-coreos-tracker/issues/1393
- id: ceph-gateway-start-failed-use-ssl-certificate
  step: gateway-start
  says: ['failed to use ssl_certificate=', 'failed to add ssl_private_key=', 'no ssl_certificate configured for ssl', 'ssl_private_key was not found']
  means: a gateway cannot use its certificate, and does not start
  cure: check that certificate and key match and are complete
  seen: 'failed to use ssl_certificate=/etc/ceph/private/rgw-cert.pem as a private key: no start line (PEM routines)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-osd-prepare-binary-lvm-does-not-exist
  step: osd-prepare
  says: ['binary "lvm" does not exist on the host']
  means: lvm2 is not installed on the host
  cure: install the package lvm2 on the host, then delete the job and restart the operator
  seen: 'failed to configure devices: failed to initialize osd: binary "lvm" does not exist on the host, make sure lvm2 package is installed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: ceph-osd-prepare-failed-eagain-try-increasing
  step: osd-prepare
  says: ['failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr']
  means: the host's fs.aio-max-nr is exhausted
  cure: raise fs.aio-max-nr on the host (sysctl), then delete the job and restart the operator
  seen: 'stderr: _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-osd-prepare-osd-prepared-device
  step: osd-prepare
  says: ['an OSD was prepared on device']
  means: a device was prepared and ceph-volume does not report it
  cure: look at the device on the host, and check whether `ceph osd tree` lists an OSD for it
  risky:
    loses: wiping erases all that is on the device, so check its serial number and copy what is needed first
    advice: Wipe it only if nothing on it is needed
  seen: 'failed to configure devices: an OSD was prepared on device "/dev/sdb", but ceph-volume does not report it'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: ceph-osd-prepare-different-ceph-cluster
  step: osd-prepare
  says: ['a different ceph cluster']
  means: its device holds an OSD of another Ceph cluster
  cure: find out whether that cluster (fsid in the log) still exists, or is this one before a reinstall; if its data is needed, use another device
  risky:
    loses: wiping erases all that is on the device, so check its serial number and copy what is needed first
    advice: Wipe the device only if that cluster is really gone
  seen: 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: ceph-osd-prepare-incomplete-prepare-consider-wiping
  step: osd-prepare
  says: ['(incomplete prepare? consider wiping the disks)']
  means: its device was only partly prepared
  cure: check whether an OSD ever ran on the device; Rook can prepare it again only when it is empty
  risky:
    loses: wiping erases all that is on the device, so check its serial number and copy what is needed first
    advice: If no OSD ever ran on it, wipe the device, then delete the job and restart the operator
  seen: 'skipping since no instance of osd.4 is running on ceph cluster "1c0de000-0000-4000-8000-000000000001" (incomplete prepare? consider wiping the disks)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: ceph-osd-prepare-failed-run-ceph-volume
  step: osd-prepare
  says: ['failed to run ceph-volume']
  weak: true
  means: ceph-volume failed
  cure: fix what ceph-volume reports, then delete the job and restart the operator
  seen: 'failed to configure devices: failed to initialize devices: failed to run ceph-volume. command ''ceph-volume --log-path /tmp/ceph-log raw prepare --bluestore --data /dev/sde'' failed: (5) Input/output error: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/volume.go
- id: ceph-osd-prepare-authenticate-timed-out
  step: osd-prepare
  says: ['authenticate timed out']
  means: the monitors did not answer
  cure: fix the network from this node to the monitors; the job runs again
  seen: 'monclient(hunting): authenticate timed out after 300'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-device-choice-lvm-detected
  step: device-choice
  says: ['LVM detected', 'extents) on vgs']
  means: LVM is using the disk
  cure: check with lvs what its volume group holds, or choose another disk
  risky:
    loses: removing a volume group deletes all its volumes, which may be OSDs or the system, so copy what is needed first
    advice: Remove the volume group if nothing in it is needed
  seen: 'I | cephosd: skipping device "sdb": ["LVM detected", "Insufficient space (<10 extents) on vgs"].'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-device-choice-id-bus
  step: device-choice
  says: ['id_bus']
  means: ceph-volume rejects the disk's bus, like USB since Ceph 18.2.4
  cure: 'add a udev rule with ENV{ID_BUS}="scsi" for this disk on that node'
  seen: 'cephosd: skipping device "sda": ["id_bus"].'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-device-choice-5gb
  step: device-choice
  says: ['<5GB']
  means: it is too small
  cure: remove it from the list
  seen: 'I | cephosd: skipping device "sdd": ["Insufficient space (<5GB)"].'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-device-choice-read-only
  step: device-choice
  says: ['read-only', 'removable', 'locked', 'Device type']
  means: this kind of device cannot be used
  cure: remove it from the list
  seen: 'cephosd: skipping device "dm-8": ["Device type is not acceptable. It should be raw device or partition"].'
  source: https://github.com/rook/rook/issues/15861
- id: ceph-device-choice-gpt-partition-table-damaged
  step: device-choice
  says: ['GPT partition table is damaged', 'Invalid partition data!']
  means: only its beginning was wiped, and the copy of the partition table at its end is left
  cure: check whether anything on the disk is still needed, or choose another disk
  risky:
    loses: wiping erases all that is on the device, so check its serial number and copy what is needed first
    advice: Run sgdisk --zap-all if nothing on the disk is needed
  seen: 'Caution: invalid main GPT header, but valid backup; regenerating main header from backup! Invalid partition data!'
  source: https://github.com/rook/rook/issues/5365
- id: ceph-device-choice-encrypted-osd-partition
  step: device-choice
  says: ['encrypted OSD on partition']
  means: an encrypted OSD needs a whole disk
  cure: name an empty whole disk, or, if its new OSDs may be unencrypted, set encryptedDevice to false for that node alone
  seen: 'I | cephosd: partition "sdb1" is not picked because encrypted OSD on partition is not allowed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: ceph-device-choice-used-ceph-disk
  step: device-choice
  says: ['Used by ceph-disk']
  means: that word makes ceph-volume treat it as a ceph-disk disk
  cure: check that the partition is empty and that no older OSD uses it, for example as its journal
  risky:
    loses: Rook then overwrites the partition, so copy what is needed first
    advice: Give the partition a label without the word ceph (sgdisk --change-name), and name its new path in spec.storage
  seen: 'I | cephosd: skipping device "sdb5": ["Used by ceph-disk"].'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-device-choice-parent-bluestore-device-label
  step: device-choice
  says: ['Parent has BlueStore device label', 'Failed to determine if']
  means: it may hold data of a running OSD
  cure: do not wipe it before you know whose disk it is
  seen: 'skipping device "sdb2": ["Parent has BlueStore device label"].'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: ceph-device-choice-blue-store
  step: device-choice
  says: [BlueStore, 'GPT', 'Has partitions', FileSystem]
  means: Rook uses only empty devices
  cure: check what is on it and whether an OSD of any cluster uses it, or choose an empty disk
  risky:
    loses: wiping erases all that is on the device, so check its serial number and copy what is needed first
    advice: If nothing on it is needed, wipe it (an SSD with blkdiscard; other disks with sgdisk --zap-all and dd over 200 KiB each at 0, 1, 10, 100 and 1000 GiB, where BlueStore keeps its labels)
  seen: 'I | cephosd: skipping device "sdb": ["Has BlueStore device label"].'
  source: https://github.com/rook/rook/issues/9646
- id: ceph-mon-start-store
  step: mon-start
  says: ['Corruption:', 'block checksum mismatch']
  name: store
  means: its store is damaged
  cure: 'leave its data alone: while the others hold the quorum Rook replaces it with a monitor that copies theirs. Check the disk of its node'
  seen: 'Corruption: error in middle of record'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-mon.rst
- id: ceph-mon-start-input-output-error
  step: mon-start
  says: ['Input/output error']
  name: store
  means: its disk is failing
  cure: while the others hold the quorum Rook can replace it with a monitor on another node; replace the disk only after that. Without quorum leave its data alone and copy the disk first, as it may hold the last good store
  seen: 'error opening mon data directory at ''/var/lib/ceph/mon/ceph-a'': (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_mon.cc
- id: ceph-mon-start-bind
  step: mon-start
  says: ['unable to bind to{...}Address already in use']
  name: bind
  means: another process holds its port on the node
  cure: find the process that holds port 3300 or 6789 on its node; stop it only if nobody needs it, as it may be a monitor of another cluster; do not delete any monitor
  run:
  - {reads: 'ss -ltnp ''sport = :3300 or sport = :6789''', on: '{node}'}
  - {disrupts: 'kill <pid>', on: '{node}', if: 'if nobody needs that process', hazard: stop-io}
  seen: 'Processor -- bind unable to bind to v2:192.168.60.13:3300/0: (98) Address already in use'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/msg/async/AsyncMessenger.cc
- id: ceph-mon-start-unable-bind-cannot-assign-requested
  step: mon-start
  says: ['unable to bind to{...}Cannot assign requested address']
  name: bind
  means: its address is not on any interface of the pod
  cure: 'give its pod back the address that the monitor is known by: restore the earlier network setting of the CephCluster, or the earlier address of the node; do not delete any monitor'
  seen: 'Processor -- bind unable to bind to v2:10.96.29.108:3300/0: (99) Cannot assign requested address'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/msg/async/AsyncMessenger.cc
- id: ceph-mon-start-unable-bind
  step: mon-start
  says: ['unable to bind to', 'unable to bind monitor to']
  name: bind
  weak: true
  means: it cannot bind its address
  cure: give its pod the address that the monitor is known by, and see what holds ports 3300 and 6789 on its node; stop that only if nobody needs it, as it may be a monitor of another cluster; do not delete any monitor
  seen: unable to bind monitor to [v2:10.0.0.7:3300/0,v1:10.0.0.7:6789/0]
  source: https://github.com/rook/rook/issues/6206
- id: ceph-mon-placement-persistent-volume-claim
  step: mon-placement
  says: [PersistentVolumeClaim]
  means: its volume is not bound
  cure: 'fix what keeps its PVC from being bound: the StorageClass in spec.mon.volumeClaimTemplate must exist and provide volumes; do not delete any monitor'
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/pvc-cluster.md
- id: ceph-mon-placement-volume-node-affinity
  step: mon-placement
  says: ['volume node affinity']
  means: its volume is on another node
  cure: let it run on the node or in the zone of its volume again; if that is gone for good, Rook fails it over while the others hold the quorum. Do not delete any monitor
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
- id: ceph-mon-placement-insufficient
  step: mon-placement
  says: [Insufficient]
  means: too little CPU or memory is free
  cure: make room on a node that can run it, or lower the requests in spec.resources.mon of the CephCluster; do not delete any monitor
  seen: '0/3 nodes are available: 3 Insufficient memory.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- id: ceph-mon-placement-anti-affinity
  step: mon-placement
  says: ['anti-affinity']
  means: other nodes have a monitor
  cure: provide a node without a monitor that spec.placement allows; do not delete any monitor
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
