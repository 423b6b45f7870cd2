messages:
- id: ceph-3300-socket-closed-con-state-banner
  says: ':3300 socket closed (con state V1_BANNER)'
  lasts: true
  means: 'the kernel of this node speaks the old protocol to port 3300 of the monitors, where only the newer one (msgr2) is understood'
  cure: If all nodes run Linux 5.11 or newer, add the mount option ms_mode=prefer-crc (with encryption ms_mode=secure) to spec.csi.cephfs.kernelMountOptions of the CephCluster; older kernels cannot mount with it. For manual mounts port 6789 works without it.
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'without encryption, if all nodes run Linux 5.11 or newer (append any options that are set already, after a comma)'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=secure"}}}}''', if: 'with encryption, if all nodes run Linux 5.11 or newer (append any options that are set already, after a comma)'}
  seen: 'libceph: mon0 (1)172.30.129.111:3300 socket closed (con state V1_BANNER)'
  source: https://github.com/rook/rook/issues/8464
- id: ceph-3300-socket-closed-con-state-connecting
  says: ':3300 socket closed (con state CONNECTING)'
  lasts: true
  means: the kernel of this node is older than 5.11 and does not support the protocol (msgr2) that port 3300 of the monitors requires
  cure: Upgrade the kernel of the nodes to 5.11 or newer, one drained node at a time, each when all PGs are active+clean. Until then run the pod on a node with such a kernel.
  risky:
    interrupts: the Ceph daemons restart, all traffic goes unencrypted, and clients that require encryption can lose access, so check those first
    advice: If that is impossible, remove requireMsgr2, encryption and compression from spec.network.connections of the CephCluster, so that volumes are mounted through port 6789.
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.network.connections']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"requireMsgr2":false,"encryption":{"enabled":false},"compression":{"enabled":false}}}}}''', if: 'if the kernel cannot be upgraded, and traffic may go unencrypted'}
  seen: 'libceph: mon0 172.17.0.1:3300 socket closed (con state CONNECTING)'
  source: https://github.com/rook/rook/issues/8464
- id: ceph-bad-crc-data
  says: 'bad crc in data'
  weak: true
  means: a message arrived damaged, as a NIC or memory alters data, or a client changed it while it was sent
  cure: See which address the line names. One node in all lines means a faulty NIC, cable or memory there. If only RBD clients are named, it is harmless; the data is sent again.
  seen: 'bad crc in data 3778274503 != exp 23848918 from v1:192.168.116.63:0/930384616'
  source: https://github.com/rook/rook/issues/16167
- id: ceph-bind-address-already-use
  says: 'bind: Address already in use'
  in: [rook-ceph-exporter]
  lasts: true
  means: 'another program on the node uses the port of ceph-exporter (9926), which is shared on the host network'
  cure: Give this exporter another port in spec.monitoring.exporter of the CephCluster. Stop the other program, usually the exporter of a second Ceph cluster, only if nobody needs it. Only metrics are missing.
  run:
  - {reads: 'ss -ltnp | grep 9926', on: '{node}'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"exporter":{"port":9927}}}}''', if: 'if the other program has to stay, and 9927 is free'}
  seen: 'Error: bind: Address already in use [system:98]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/exporter/web_server.cc
- id: ceph-bind-unix-domain-socket-13-permission-denied
  says: 'failed to bind the UNIX domain socket to ''{path}'': (13) Permission denied'
  in: ['rook-ceph']
  lasts: true
  means: the daemon may not write its admin socket on the host, usually because SELinux forbids it; a probe that queries it, if there is one, then kills the daemon
  cure: 'With SELinux set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" for the operator. Without it look at the exporter directory under dataDirHostPath on {node}: the user ceph (167) must be able to write there.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'with SELinux', hazard: loosen-security}
  - {changes: 'chown 167:167 /var/lib/rook/exporter', on: '{node}', if: 'without it, if the directory has another owner'}
  - {reads: 'getenforce; ls -ldnZ /var/lib/rook/exporter', on: '{node}'}
  seen: 'AdminSocketConfigObs::init: failed: AdminSocket::bind_and_listen: failed to bind the UNIX domain socket to ''/run/ceph/ceph-mon.a.asok'': (13) Permission denied'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/admin_socket.cc
- id: ceph-bind-unix-domain-socket-17-file-exists
  says: 'failed to bind the UNIX domain socket to ''{path}'': (17) File exists'
  in: [rook-ceph-osd]
  weak: true
  means: 'another daemon of the same name still runs on this node and answers at {path}'
  cure: Look for a second pod or a container that did not exit. With "crictl ps" on {node} its container can be found and stopped. Never let two OSDs run on one disk.
  run:
  - {reads: 'crictl ps --name osd', on: '{node}'}
  - {disrupts: 'crictl stop <container>', on: '{node}', if: 'for the older of two containers of osd.{osd}'}
  seen: 'AdminSocketConfigObs::init: failed: AdminSocket::bind_and_listen: failed to bind the UNIX domain socket to ''/run/ceph/ceph-osd.0.asok'': (17) File exists'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/admin_socket.cc
- id: ceph-bind-unix-domain-socket-2-no-such
  says: 'failed to bind the UNIX domain socket to ''{path}'': (2) No such file or directory'
  in: [rook-ceph]
  weak: true
  means: the directory for {path} is not there, so the daemon has no socket for commands and metrics
  cure: Check with "kubectl describe pod" whether the volume ceph-daemons-sock-dir is mounted, and whether the exporter directory exists under dataDirHostPath on {node}. Deleting the pod recreates it.
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'if Ceph can spare this daemon for a moment'}
  seen: 'AdminSocketConfigObs::init: failed: AdminSocket::bind_and_listen: failed to bind the UNIX domain socket to ''/run/ceph/ceph-osd.0.asok'': (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/admin_socket.cc
- id: ceph-cannot-identify-monitors-contact
  says: 'cannot identify monitors to contact'
  means: the program was given no address of a mon that it can use; ceph.conf has no mon_host, or a name in it does not resolve
  cure: Restart the toolbox, if it is one, as it writes ceph.conf at startup. In other pods compare mon_host with Secret rook-ceph-config.
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment rook-ceph-tools', if: 'if it is the toolbox'}
  seen: 'monclient: get_monmap_and_config cannot identify monitors to contact'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonClient.cc
- id: ceph-connect-claims-not-wrong-node
  says: 'connect claims to be {real} not {expected} - wrong node!'
  weak: true
  means: the daemon at {expected} identifies itself as {real}, because the network rewrites addresses or the pod has a new one
  cure: Restart the daemon behind {expected}, if its pod or node changed its address and Ceph can spare it (ok-to-stop). If it comes back, exclude only traffic to the pod and Service networks from masquerading (ip-masq-agent, the CNI or the firewall of the nodes), on one node first. Keep the other rules.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'if the daemon behind that address has got a new one, and Ceph can spare it'}
  seen: '_process_connection connect claims to be 10.2.20.16:6790/0 not 10.3.0.210:6790/0 - wrong node!'
  source: https://github.com/rook/rook/issues/586
- id: ceph-currently-waiting-sub-ops
  says: 'currently waiting for sub ops'
  weak: true
  means: a write waits for the other replicas, so the slow one is not the reporting OSD but one of its peers, or the network to it
  cure: Compare the latency of all OSDs, and see which one is in the set of most slow requests. Check its disk first, then the network of its node.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [WRN] : slow request osd_op(client.4152.0:77 2.1a) initiated 2025-03-01T08:00:00.000000+0000 currently waiting for sub ops'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-osd.rst
- id: ceph-failed-ceph-assert-addr-mons-count-0
  says: 'FAILED ceph_assert(addr_mons.count(a) == 0)'
  means: two mons are listed with the same address, so every Ceph program stops when it reads the list
  cure: Compare the key data of ConfigMap rook-ceph-mon-endpoints with the mon pods and the monmap, to find the mon that no longer exists. Its entry must be removed.
  risky:
    interrupts: Rook removes a mon that is missing from this list, which can cost the quorum, so save the ConfigMap first
    advice: Stop the operator, remove only that mon from the key data, and start the operator again.
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0', if: 'when you know which of the two mons no longer exists'}
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', hazard: stop-io, if: 'when the operator has stopped, to remove only that mon'}
  - {changes: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'when the mon that no longer exists is taken out'}
  seen: '/ceph-19.2.2/src/mon/MonMap.h: 224: FAILED ceph_assert(addr_mons.count(a) == 0)'
  source: https://github.com/rook/rook/issues/16067
- id: ceph-failed-pick-cluster-address
  says: 'Failed to pick cluster address'
  in: [rook-ceph-osd]
  means: the daemon has no address in the cluster network that Ceph is told to use
  cure: Compare the addresses of the pod with spec.network.addressRanges.cluster, and with cluster_network in rook-config-override. If daemons on other nodes run, fix the interface or network attachment of this node.
  risky:
    interrupts: Rook does not support network changes in a running cluster, and daemons without an address in the new network do not start, so check the addresses on every node first
    advice: If the setting is wrong for all nodes, correct spec.network.addressRanges.cluster, and remove cluster_network from rook-config-override.
  look: ['CephCluster spec.network.addressRanges.cluster', 'Setting cluster_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.network.addressRanges.cluster is wrong for all nodes', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has a cluster_network that is wrong for all nodes', hazard: stop-io}
  seen: 'debug 2026-08-03T14:28:18.158+0000 7f236496e540 -1 Failed to pick cluster address.'
  source: https://github.com/rook/rook/issues/11642
- id: ceph-failed-pick-public-address
  says: 'Failed to pick public address'
  in: [rook-ceph]
  means: the daemon has no address in the public network that Ceph is told to use
  cure: Compare the addresses of the pod with spec.network.addressRanges.public, and with public_network in rook-config-override. If daemons on other nodes run, fix the interface or network attachment of this node.
  risky:
    interrupts: Rook does not support network changes in a running cluster, and daemons without an address in the new network do not start, so check the addresses on every node first
    advice: If the setting is wrong for all nodes, correct spec.network.addressRanges.public, and remove public_network from rook-config-override.
  look: ['CephCluster spec.network.addressRanges.public', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.network.addressRanges.public is wrong for all nodes', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has a public_network that is wrong for all nodes', hazard: stop-io}
  seen: 'debug 2026-08-03T14:28:18.158+0000 7f236496e540 -1 Failed to pick public address.'
  source: https://github.com/rook/rook/issues/12670
- id: ceph-handle-probe-ignoring-fsid
  says: 'handle_probe ignoring fsid {theirs} != {ours}'
  in: [rook-ceph-mon]
  lasts: true
  means: a mon of another cluster ({theirs}) talks to this one, as it has its address or was started from the directory of a former cluster
  cure: Compare fsid in Secret rook-ceph-mon with the id in the line, and find the mon that belongs to the other cluster. Stop it only if that cluster is gone, or keeps its quorum without it.
  risky:
    loses: dataDirHostPath also holds the mon stores of this cluster, so copy it first
    advice: If the former cluster was deleted for good, move only the directory of that mon away.
  run:
  - {disrupts: 'kubectl -n <namespace> scale deployment <its-mon> --replicas=0', if: 'for the mon of the other cluster, if that cluster is gone or keeps its quorum without it', hazard: lower-redundancy}
  seen: 'mon.a@0(probing) e3 handle_probe ignoring fsid 2e220e3f-e216-40b2-910d-b8f43d3606af != 3b3d279c-05ec-42e2-ab6e-28adcbfc3ce5'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: ceph-healthy-false-internal-heartbeat-failed
  says: 'is_healthy false -- internal heartbeat failed'
  in: [rook-ceph-osd]
  means: the worker threads of this OSD hang, usually on a stalled disk or for lack of CPU, so it does not report itself as up
  cure: Look in the kernel log of {node} for errors and resets of its disk, and replace the disk if there are any. If there are none, see whether the CPU limit of the OSD throttles it, or whether other load keeps the disk busy. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  look: ['CephCluster spec.resources.osd']
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  seen: 'osd.2 1216 is_healthy false -- internal heartbeat failed'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-healthy-false-only-up-peers
  says: 'is_healthy false -- only {up}/{all} up peers'
  in: [rook-ceph-osd]
  means: this OSD reaches only {up} of {all} neighbours, so it does not report itself as up; its network is down
  cure: Fix the network path from the node of this OSD to the other OSDs, TCP ports 6800 to 7568 on both Ceph networks. Compare with an OSD on another node; if all report the same, the cluster network itself is down.
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  seen: 'osd.2 1216 is_healthy false -- only 0/4 up peers (less than 33%)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-heartbeat-check-no-reply-back
  says: 'heartbeat_check: no reply from {addr} {osd} since back'
  in: [rook-ceph-osd]
  means: an OSD that was reachable no longer answers, since its node or one of the two networks failed
  cure: 'Bring back {osd} or its host. If it runs, fix the network between the two hosts: the older of the two times in the line names it, back for the cluster network and front for the public one.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'osd.0 412 heartbeat_check: no reply from 10.1.2.3:6804 osd.5 since back 2026-02-09T14:25:07.212716+0000 front 2026-02-09T14:25:27.212716+0000'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/troubleshooting/troubleshooting-osd.rst
- id: ceph-heartbeat-check-no-reply-ever-either-front
  says: 'heartbeat_check: no reply from {addr} {osd} ever on either front or back'
  in: [rook-ceph-osd]
  means: this OSD has never reached that one, so the network between their nodes does not work for the ports of OSDs
  cure: Open TCP ports 6800 to 7568 between the hosts. Or correct the container network or the network attachment, if there is one, on the host of {osd}. If many OSDs cannot reach the same one, look at that host; if this OSD cannot reach any, look at its own.
  run:
  - {changes: 'firewall-cmd --add-port=6800-7568/tcp && firewall-cmd --permanent --add-port=6800-7568/tcp', on: 'each node with OSDs', if: 'if firewalld closes them'}
  seen: 'osd.0 6629 heartbeat_check: no reply from 192.168.249.44:6800 osd.2 ever on either front or back, first ping sent 2026-02-09T14:25:07.212716+0000'
  source: https://github.com/rook/rook/issues/11642
- id: ceph-hit-suicide-timeout
  says: hit suicide timeout
  lasts: true
  means: a request inside the daemon hung for minutes, so it aborted; for an OSD the disk, its controller or the node is at fault
  cure: Look at the kernel log of {node} for resets and I/O errors, and compare the latency of this OSD with the others. Drain and reboot the node if its disk hangs. If it recurs, replace the disk once all PGs are active+clean without it.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: ceph_abort_msg("hit suicide timeout")
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/HeartbeatMap.cc
- id: ceph-lease-timeout-calling-new-election
  says: 'lease_timeout -- calling new election'
  in: [rook-ceph-mon]
  weak: true
  means: this mon did not hear from the leader mon in time, so a new one is elected; the disk or network of the leader is too slow
  cure: See which mon is the leader, and reduce the load on the disk that holds its dataDirHostPath (a dedicated SSD is best), or fix its network. A single election is harmless.
  seen: 'mon.c@2(peon).paxos(paxos active c 1051189..1051804) lease_timeout -- calling new election'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Paxos.cc
- id: ceph-marked-down-but-still-running
  says: 'marked {osd} down, but it is still running'
  means: an OSD runs but its peers cannot reach it, usually because the cluster network of its node is down
  cure: Fix the cluster network of the host that holds {osd} (interface, VLAN, network attachment, MTU). The OSD rejoins automatically.
  seen: 'cluster [WRN] Monitor daemon marked osd.2 down, but it is still running'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-mon-msgr2-not-enabled
  says: 'MON_MSGR2_NOT_ENABLED'
  means: a mon is listed with its old v1 address only, so that nothing can talk to it over msgr2
  cure: Enable msgr2 on the mons; they then listen on port 3300 as well. Encryption and compression of the network need this.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon enable-msgr2'}
  seen: '[WRN] MON_MSGR2_NOT_ENABLED: 1 monitors have not enabled msgr2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-mons-probably-laggy
  says: 'mons are probably laggy'
  in: [rook-ceph-mon]
  weak: true
  means: 'the lease of the leader mon reached this mon too late: the clocks of their nodes differ, or the leader, its disk or the network is slow'
  cure: 'Compare the clocks of the mon nodes first and synchronize them (chrony). If they agree, look for a stalled disk or CPU on the node of the leader, or for a virtual machine that was paused.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'mon.c@2(peon).paxos(paxos updating c 1005..1751) lease_expire from mon.0 v2:10.43.1.5:3300/0 is 12.467528 seconds in the past; mons are probably laggy (or possibly clocks are too skewed)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Paxos.cc
- id: ceph-no-public-addr-network-specified-not-present
  says: 'no public_addr or public_network specified, and {mon} not present in monmap'
  in: [rook-ceph-mon]
  lasts: true
  means: '{mon} was removed from the monmap, but it still starts from its old directory'
  cure: 'If the others have quorum, delete the Deployment of this mon if ConfigMap rook-ceph-mon-endpoints does not list it; if it does, Rook replaces it after 10 minutes. Without a quorum change nothing and follow the disaster recovery guide.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete {workload}', if: 'if the others have quorum and the ConfigMap does not list it', hazard: lower-redundancy}
  seen: 'no public_addr or public_network specified, and mon.d not present in monmap or ceph.conf'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_mon.cc
- id: ceph-reporters-different-after
  says: 'reporters from different {kind} after {seconds}'
  weak: true
  means: 'several neighbours heard nothing from an OSD for {seconds} seconds, so it was marked down: its node, its disk or the network between them hangs'
  cure: See whether the pod of the OSD runs. If it does, look at the load of its node and the latency of its disk, and for lost packets between the nodes. If it comes back on its own and the line is rare, ignore it.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'log_channel(cluster) log [INF] : osd.3 failed (root=default,host=node2) (2 reporters from different host after 21.003 >= grace 20.000)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-tick-checking-mon-new-map
  says: 'tick checking mon for new map'
  in: [rook-ceph-osd]
  means: the OSD runs, but the mons have not let it into the cluster yet, so it counts as down; addresses that differ from what its peers expect are the usual reason
  cure: Unset the flag noup if the lines around it name it and the maintenance is over. With IPv6 or dual stack compare spec.network.ipFamily and dualStack of the CephCluster with what the nodes have. After an upgrade compare require_osd_release in "ceph osd dump" with the release of the OSDs.
  risky:
    interrupts: Rook does not support network changes in a running cluster, and daemons without an address in the new network do not start, so check the addresses on every node first
    advice: If ipFamily or dualStack fits no node, correct it, and restart the OSDs one at a time.
  look: ['CephCluster spec.network.ipFamily', 'CephCluster spec.network.dualStack']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noup', if: 'if the flag is set, and the maintenance is over'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.network.ipFamily or dualStack do not fit the nodes', hazard: stop-io}
  seen: 'debug 2026-02-20T11:55:18.407+0000 7f207ea7b700  1 osd.2 1216 tick checking mon for new map'
  source: https://github.com/rook/rook/issues/10548
- id: ceph-unable-bind-any-port-range
  says: 'unable to bind to {addr} on any port in range'
  means: the daemon cannot listen on its address; the address is not on this node any more, or other processes use all its ports
  cure: 'Restart the daemon if the line ends with "Cannot assign requested address": its address has changed. With "Address already in use" find what uses the ports 6800 to 7568 of the host, such as daemons of an older cluster, and stop it if nobody needs it.'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'after "Cannot assign requested address"'}
  - {reads: 'ss -ltnp ''sport >= :6800 and sport <= :7568''', on: '{node}', if: 'after "Address already in use"'}
  seen: 'Processor -- bind unable to bind to v2:10.98.0.34:7300/1 on any port in range 6800-7300: (99) Cannot assign requested address'
  source: https://github.com/rook/rook/issues/3992
- id: ceph-unable-bind-monitor-v2
  says: 'bind unable to bind to v2:{addr}/{...}Cannot assign requested address'
  in: [rook-ceph-mon]
  means: 'the mon is known by {addr}, which it does not have any more: the network settings were changed on the running cluster (such as host networking), or its host got another address'
  cure: Revert the change to spec.network.provider in the CephCluster, if there was one and no mon has moved to the new network yet, or give the node its former address, if that is free. Otherwise let Rook fail over the mons one by one while the others have quorum. If all mons lost their addresses, do not delete them; follow the disaster recovery guide.
  look: ['CephCluster spec.network.provider', 'ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.network.provider was changed and no mon has moved to the new network yet, to revert that', hazard: stop-io}
  seen: 'Processor -- bind unable to bind to v2:10.0.0.7:3300/0: (99) Cannot assign requested address'
  source: https://github.com/rook/rook/issues/6206
- id: ceph-unable-find-any-ipv6-address-networks
  says: 'unable to find any IPv6 address in networks'
  means: the daemon has no IPv6 address in the network that Ceph is told to use, so it cannot start
  cure: Compare the addresses of the pod with spec.network.ipFamily and spec.network.addressRanges of the CephCluster. If daemons on other nodes run, give this node its IPv6 address in that network.
  risky:
    interrupts: Rook does not support network changes in a running cluster, and daemons without an address in the new network do not start, so check the addresses on every node first
    advice: If the settings fit no node, set ipFamily to the family that the pods really have, and addressRanges to their range.
  look: ['CephCluster spec.network.ipFamily', 'CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: stop-io, if: 'if ipFamily or addressRanges fits no node'}
  seen: 'unable to find any IPv6 address in networks ''fd00:20::/64'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- id: ceph-unable-parse-network
  says: 'unable to parse network: {network}'
  lasts: true
  means: 'the network {network} in the settings lacks its prefix length, such as /24'
  cure: Write it in the form 10.0.0.0/24, with a range that holds the present addresses of all daemons, in spec.network.addressRanges of the CephCluster, or in public_network and cluster_network of the ConfigMap rook-config-override, wherever it is set. Then delete the pods of the daemons that do not start.
  look: ['CephCluster spec.network.addressRanges', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it stands in spec.network.addressRanges', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it', hazard: stop-io}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then, for each daemon that does not start'}
  seen: 'unable to parse network: 10.99.0.0'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/common/pick_address.cc
- id: ceph-unable-parse-network-in-rook-ceph
  says: 'unable to parse network: {network}'
  in: [rook-ceph]
  lasts: true
  means: '{network} is not a network that Ceph can parse'
  cure: Write the address and prefix length, such as 10.0.0.0/24, under network.addressRanges of the CephCluster, or where public_network and cluster_network were set by hand. Several are separated by commas. They must hold the present addresses of all daemons.
  look: ['CephCluster spec.network.addressRanges', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it stands in spec.network.addressRanges', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global public_network <cidr>', if: 'if it was set by hand in Ceph (or cluster_network), with a range that holds all daemons'}
  seen: 'unable to parse network: 10.0.0.0'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/pick_address.cc
- id: ceph-unrecognized-ms-type
  says: 'unrecognized ms_type ''{type}'''
  lasts: true
  means: ms_type is set to {type}, a network transport that this Ceph version no longer has
  cure: Remove ms_type from the ConfigMap rook-config-override, spec.cephConfig of the CephCluster and "ceph config". Ceph uses async+posix by default. Then delete the pods that do not start.
  look: ['Setting ms_type']
  possible_fields: ['CephCluster spec.cephConfig.*.ms_type', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> ms_type', if: 'with the section in which it is set, mostly global'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when it is gone everywhere, for each daemon that does not start'}
  seen: 'unrecognized ms_type ''simple'''
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/msg/Messenger.cc
- id: ceph-using-msgr-protocol
  says: 'is using msgr V1 protocol'
  lasts: true
  means: 'the address is marked as one for protocol v2, and what answers there speaks the old v1, as port 6789 does'
  cure: 'See which ports the addresses have: 3300 is for v2 and 6789 for v1. Correct only the port of an address that was written by hand, as in the ConfigMap rook-ceph-mon-endpoints or for an external cluster; save it first, and remove no mon from it. Enable v2 on the monitors (ceph mon enable-msgr2).'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'if an address there has the wrong port', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon enable-msgr2', if: 'if the monitors do not listen on 3300'}
  seen: '_handle_peer_banner peer v2:10.0.0.11:6789/0 is using msgr V1 protocol'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/msg/async/ProtocolV2.cc
- id: ceph-wrong-client-addr
  says: 'had wrong client addr ('
  in: [rook-ceph-osd]
  means: Ceph has a different address for this OSD than its actual one, usually because a second instance of the same OSD runs on a host that was presumed dead
  cure: Look for two instances of the same OSD. Stop the one on the host that came back, and let only one write to the disk; never start an OSD by hand alongside its managed instance.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <old-pod>', if: 'for the second pod of this OSD, on the node that came back'}
  seen: 'log_channel(cluster) log [ERR] : map e4312 had wrong client addr ([v2:10.1.0.7:6800/12,v1:10.1.0.7:6801/12] != my [v2:10.1.0.9:6800/9,v1:10.1.0.9:6801/9])'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-wrongly-marked-me
  says: 'wrongly marked me'
  in: ['rook-ceph-osd']
  if: ['Ceph health.checks.OSD_SLOW_PING_TIME_FRONT']
  lasts: true
  means: the network between the OSDs is slow or loses packets, so its neighbours considered this OSD dead
  cure: Check with "ceph health detail" which pairs of OSDs have slow pings, and look for what their nodes share, such as a cable, a switch or a bond. Check that the MTU is the same along the whole path.
  seen: 'log_channel(cluster) log [WRN] : Monitor daemon marked osd.3 down, but it is still running; map e512 wrongly marked me down at e511'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst'
- id: ceph-wrongly-marked-me-down
  says: 'wrongly marked me down'
  means: an OSD runs but the others did not hear from it in time, because of the network, a slow disk or an overloaded node
  cure: If it happens once, ignore it. If it continues, check packet loss and MTU of the network between the nodes, then the load and the disk of the node that the OSD runs on.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'cluster [DBG] map e58850 wrongly marked me down at e58849'
  source: https://github.com/canonical/hotsos/issues/303
- id: ceph-wrongly-marked-me-down-network-between-osds
  says: 'wrongly marked me down'
  in: [rook-ceph-osd]
  if: ['Ceph health.checks.OSD_SLOW_PING_TIME_BACK']
  lasts: true
  means: the network between the OSDs is slow or loses packets, so its neighbours considered this OSD dead
  cure: Check with "ceph health detail" which pairs of OSDs have slow pings, and look for what their nodes share, such as a cable, a switch or a bond. Check that the MTU is the same along the whole path.
  seen: 'log_channel(cluster) log [WRN] : Monitor daemon marked osd.3 down, but it is still running; map e512 wrongly marked me down at e511'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
