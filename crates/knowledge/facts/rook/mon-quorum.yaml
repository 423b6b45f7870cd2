messages:
- id: rook-cannot-reduce-mon-quorum-size-2-1
  says: 'cannot reduce mon quorum size from 2 to 1'
  means: spec.mon.count went down to 1 while two mons run, and Rook does not remove the second-to-last mon
  cure: Set spec.mon.count of the CephCluster to 3, or keep the two mons until a third node is there.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":3}}}''', if: 'with a node for each of three mons'}
  seen: 'cannot reduce mon quorum size from 2 to 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-check-mon-quorum-wait-exceeded-max-retry
  says: 'failed to check mon quorum {mon}: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  means: 'mon {mon} alone forms no quorum within five minutes: in a new cluster it has usually found the data of a former one below dataDirHostPath, otherwise the operator cannot reach it'
  cure: 'Open ports 3300 and 6789 from the operator to the mon. If the log of init-mon-fs says "already exists" in a cluster that never worked, the node has the data of a former cluster: find out whether that is still needed. Never touch the mon directories of a cluster that holds data.'
  risky:
    loses: the mon directories hold the maps and keys without which the OSDs of that cluster cannot be used, so move them and do not delete them
    advice: Only if this cluster never worked and the former one is abandoned, move the old mon directories in dataDirHostPath (/var/lib/rook) aside on every node, then delete the mon pod.
  run:
  - {destroys: 'mv -n mon-{mon} mon-{mon}.former', on: 'the node of the mon', if: 'only if this cluster never worked and the former one is given up, on the monitor''s node, below dataDirHostPath'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}', if: 'after the directory was moved'}
  seen: 'failed to start ceph monitors: failed to start mon pods: failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/issues/6922
- id: rook-exceeded-max-retry-count-waiting-monitors-reach
  says: 'exceeded max retry count waiting for monitors to reach quorum'
  if: ['CephCluster spec.mon.floatingMon.name', 'Service/rook-ceph-mon-{value} spec.selector.app = rook-ceph-mon']
  releases: 'rook >=1.20.0, rook <1.20.4'
  means: the Service of the floating mon {value} points to no pod in this Rook version, so the other mons cannot reach it
  cure: 'Upgrade Rook to 1.20.4 or later, which corrects the selector of the Service. The two other mons keep quorum as long as both run: restart no node meanwhile. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.4', if: 'on Rook 1.20, without Helm'}
  seen: 'failed to check mon quorum a: failed to wait for mon quorum: exceeded max retry count waiting for monitors to reach quorum'
  source: https://github.com/rook/rook/commit/f37609944
- id: rook-fail-over-mon-due-change-path
  says: 'fail over mon "{mon}" due to change in mon path'
  releases: 'rook >=1.12.8, rook <1.12.10'
  lasts: true
  means: this Rook version wrongly detects on each check that mon {mon} changed between a directory of the node and a volume, and endlessly replaces one monitor after another
  cure: 'Stop the replacements at once: set spec.healthCheck.daemonHealth.mon.disabled of the CephCluster to true. Then upgrade Rook to 1.12.10 or later and set it back. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"disabled":true}}}}}''', if: 'at once, though no lost monitor is replaced from then on'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.12.10', if: 'on Rook 1.12, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"disabled":false}}}}}''', if: 'after the upgrade'}
  seen: 'I | op-mon: fail over mon "f" due to change in mon path'
  source: https://github.com/rook/rook/issues/13343
- id: rook-failed-get-ceph-status
  says: 'failed to get ceph status'
  weak: true
  means: the operator cannot reach the mons, or they have no quorum
  cure: 'Bring back the nodes or disks of mons that are not Ready. If enough mons run, open ports 3300 and 6789 from the operator to them. External cluster: if the hosts reach the mons and pods do not, give the pods a route, or set hostNetwork in the operator''s Deployment (useOperatorHostNetwork in the chart).'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {reads: 'kubectl rookdoctor diagnose'}
  seen: 'failed to get ceph status. failed to get status. . timed out: exit status 1'
  source: https://github.com/rook/rook/issues/8649
- id: rook-failed-get-mon-quorum-status
  says: 'failed to get mon quorum status'
  weak: true
  means: the operator gets no answer from the mons
  cure: 'Count the mon pods that are ready: with fewer than half plus one there is no quorum, so bring their nodes back. If enough run, fix the path from the operator to them (pod network, NetworkPolicy, ports 3300 and 6789).'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'failed to check mon health. failed to get mon quorum status: mon quorum status failed: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-failover-mon-unsuccessful-cleaning-up-replacement
  says: 'failover of mon "{mon}" unsuccessful, cleaning up replacement mon "{new}"'
  means: the new mon {new} did not join the quorum in time, so Rook removes it again and keeps the lost mon {mon}
  cure: Open ports 3300 and 6789 between the nodes of the mons, or fix what kept the pod of mon {new} from starting. Rook retries automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'failover of mon "c" unsuccessful, cleaning up replacement mon "d"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-get-pool-details-peer-cluster-unmarshal-raw
  says: 'failed to get pool details from peer cluster "{peer}": unmarshal failed raw buffer response'
  releases: 'rook <1.10.7'
  lasts: true
  means: debug messages of the Ceph client are in the response of the peer {peer}, and Rook before 1.10.7 cannot read it, so volumes are not found after a failover
  cure: 'Remove the debug settings for all clients in the peer cluster {peer}: those under global and client in its "ceph config dump". Rook 1.10.7 and later keep messages and response separate.'
  run:
  - {changes: 'ceph config rm <section> <option>', on: 'the peer cluster', if: 'in the peer cluster, for each debug option under global and client'}
  seen: 'failed to get pool details from peer cluster "rook-ceph-b": unmarshal failed raw buffer response 2022-11-30T10:00:00.000+0000 7f1 1 -- start'
  source: https://github.com/rook/rook/commit/4f3cd1d03
- id: rook-mon-count-cannot-even-must-odd-support
  says: 'mon count {count} cannot be even, must be odd to support a healthy quorum'
  lasts: true
  means: spec.mon.count of the CephCluster is {count}, and Rook before 1.7 accepts only odd numbers
  cure: 'Set spec.mon.count to an odd number, such as 3 or 5.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":3}}}''', if: 'with three or four nodes'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":5}}}''', if: 'with five or more, if five are wanted'}
  seen: 'mon count 4 cannot be even, must be odd to support a healthy quorum'
  source: https://github.com/rook/rook/blob/v1.6.11/pkg/operator/ceph/cluster/cluster.go
- id: rook-mon-not-found-ceph-map-failover
  says: 'mon {mon} NOT found in ceph mon map, failover'
  means: Rook has monitor {mon} in its list, but the monitors themselves do not know it, usually because someone removed it by hand or restored an older monmap
  cure: Rook starts a new monitor in its place automatically. If this line still appears after an hour and the new pod is Pending, add or uncordon a node, or loosen spec.placement.mon of the CephCluster. If the pod runs but does not join, open ports 3300 and 6789 between the nodes.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'W | op-mon: mon c NOT found in ceph mon map, failover'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-mon-not-found-quorum-assigned-node
  says: 'mon "{mon}" NOT found in quorum and its assigned node "{name}" is not found, failing over immediately'
  releases: 'rook >=1.18'
  means: 'the node {name} of mon {mon} was deleted from Kubernetes, so Rook replaces the mon on another node at once'
  cure: Let Rook finish; it needs a node without a mon that spec.placement.mon allows. Replace nodes one at a time, and continue only when all mons are in quorum again.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'W | op-mon: mon "b" NOT found in quorum and its assigned node "worker-2" is not found, failing over immediately'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-mon-not-found-quorum-health-timeout-0
  says: 'mon "{mon}" NOT found in quorum and health timeout is 0, mon will never fail over'
  means: the timeout for lost mons is set to 0, which turns off their replacement
  cure: Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s, and remove ROOK_MON_OUT_TIMEOUT from the operator if it is set to 0 there; then restart the operator. If it was turned off for a maintenance, wait until that is over.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}'''}
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_MON_OUT_TIMEOUT-', if: 'if ROOK_MON_OUT_TIMEOUT is 0 in the Deployment of the operator'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'mon "a" NOT found in quorum and health timeout is 0, mon will never fail over'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-mon-not-found-quorum-timeout-exceeded-will
  says: 'mon "{mon}" NOT found in quorum and timeout exceeded, mon will be failed over'
  means: mon {mon} was out of the quorum for longer than the timeout, so Rook now puts a new mon in its place
  cure: Let the replacement finish. If it repeats and the pod of the new mon is Pending, add or uncordon a node, or loosen spec.placement.mon of the CephCluster. If the pod runs but does not join, open ports 3300 and 6789 between the nodes.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'W | op-mon: mon "c" NOT found in quorum and timeout exceeded, mon will be failed over'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-mon-not-found-quorum-waiting
  says: 'mon "{mon}" not found in quorum, waiting for'
  if: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout']
  weak: true
  means: mon {mon} has left the quorum, and Rook waits {value} for it before it creates another one, as spec.healthCheck.daemonHealth.mon.timeout says
  cure: Bring back the pod of mon {mon} or its node; a mon that returns in time keeps its data. Otherwise Rook replaces it automatically, if a free node is available.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'W | op-mon: mon "c" not found in quorum, waiting for timeout (599 seconds left) before failover'
  source: 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go'
- id: rook-mon-not-found-quorum-waiting-timeout
  says: 'mon "{mon}" not found in quorum, waiting for timeout'
  weak: true
  means: mon {mon} has left the quorum, and Rook waits 10 minutes for it before it creates another one
  cure: Bring back the pod of mon {mon} or its node; a mon that returns in time keeps its data. Otherwise Rook replaces it automatically, if a free node is available.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'W | op-mon: mon "c" not found in quorum, waiting for timeout (599 seconds left) before failover'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-mon-not-source-truth-but-quorum-removing
  says: 'mon "{mon}" not in source of truth but in quorum, removing'
  weak: true
  means: mon {mon} works, but the ConfigMap rook-ceph-mon-endpoints does not list it, so Rook removes it
  cure: 'After a replacement of mons this is normal. If healthy mons vanish one after the other, a backup or a GitOps tool put an old rook-ceph-mon-endpoints back: scale the operator to 0, keep the tool away from that ConfigMap, and write the mons of "ceph mon dump" into its key data, and their present nodes into mapping, or Rook can move them away from their data.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0', if: 'if healthy mons vanish one after the other'}
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'then, to write the mons of the monmap into data, and their nodes into mapping'}
  - {changes: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'afterwards'}
  seen: 'W | op-mon: mon "d" not in source of truth but in quorum, removing'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-mon-not-source-truth-not-quorum
  says: 'mon "{mon}" not in source of truth and not in quorum, not enough mons to remove now'
  lasts: true
  means: 'the monitors still count {mon} as one of them, but Rook does not know it and it does not run, so they lose their quorum earlier than they should'
  cure: 'Make sure that all other monitors are in quorum and that no pod or host runs monitor {mon} any more, then remove it from the monmap. If it runs outside Kubernetes on purpose, start it and name it in spec.mon.externalMonIDs.'
  possible_fields: ['CephCluster spec.mon.externalMonIDs']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon remove {mon}', if: 'only if all other monitors are in quorum and {mon} runs nowhere', hazard: lower-redundancy}
  seen: 'W | op-mon: mon "x" not in source of truth and not in quorum, not enough mons to remove now (wanted: 3, current: 3)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-monitor-failover-disabled
  says: 'monitor failover is disabled'
  in: [rook-ceph-operator]
  lasts: true
  means: the timeout for lost mons is 0 in the CephCluster, which turns off their replacement
  cure: Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s. Until then bring lost mons back yourself. If it was turned off for a maintenance, wait until that is over.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}'''}
  fix: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 600s']
  seen: 'W | op-mon: monitor failover is disabled'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-not-found-quorum-health-timeout-0-mon
  says: 'NOT found in quorum and health timeout is 0, mon will never fail over'
  if: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 0s']
  means: the timeout for lost mons is 0 in the CephCluster, which turns off their replacement
  cure: Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s. Until then bring lost mons back yourself. If it was turned off for a maintenance, wait until that is over.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}'''}
  fix: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 600s']
  seen: 'mon "a" NOT found in quorum and health timeout is 0, mon will never fail over'
  source: 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go'
- id: rook-not-found-quorum-mon-will-never-fail
  says: 'NOT found in quorum and health timeout is 0, mon will never fail'
  if: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 0']
  means: the timeout for lost mons is 0 in the CephCluster, which turns off their replacement
  cure: Set spec.healthCheck.daemonHealth.mon.timeout of the CephCluster to 600s. Until then bring lost mons back yourself. If it was turned off for a maintenance, wait until that is over.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"healthCheck":{"daemonHealth":{"mon":{"timeout":"600s"}}}}}'''}
  fix: ['CephCluster spec.healthCheck.daemonHealth.mon.timeout = 600s']
  seen: 'mon "a" NOT found in quorum and health timeout is 0, mon will never fail over'
  source: 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go'
- id: rook-set-rook-user-defined-ceph-config-options
  says: 'failed to set Rook and/or user-defined Ceph config options before starting mons'
  weak: true
  means: the monitors that exist do not answer the operator, usually because too few of them run for a quorum
  cure: Bring back the nodes or pods of the missing monitors first. Rook then sets the options automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'W | op-mon: failed to set Rook and/or user-defined Ceph config options before starting mons; will retry after starting mons. failed to apply default Ceph configurations: failed to set all keys: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-should-failover-mon-immediately
  says: shouldFailoverMonImmediately
  releases: rook >=1.18.0, rook <1.18.3
  lasts: true
  means: Rook 1.18.0 to 1.18.2 crashes when it checks mons that are on PVCs
  cure: Upgrade Rook to 1.18.3 or later. The mons themselves keep working meanwhile, but none is replaced if it fails. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.3', if: 'on Rook 1.18, without Helm'}
  seen: github.com/rook/rook/pkg/operator/ceph/cluster/mon.(*Cluster).shouldFailoverMonImmediately(0xc0006a8000)
  source: https://github.com/rook/rook/commit/d399615bdc6fadcd191feff3a5ec10fb9c31ecca
- id: rook-there-extra-mon-deployment-not-needed
  says: 'there is an extra mon deployment that is not needed and not in quorum'
  releases: 'rook >=1.15.2, rook <1.15.4'
  weak: true
  means: while Rook 1.15.2 and 1.15.3 replace a mon they may also remove a healthy one, and the mons can lose their quorum as a result
  cure: Upgrade Rook to 1.15.4 or later. If the quorum is lost already, stop the operator, and try to bring the missing mons back. Do not delete any mon directory or PVC. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: all other mons are removed with their data, so choose the one that is most up to date, and copy the mon directories first
    advice: If they cannot be brought back, restore the quorum from a healthy mon with kubectl rook-ceph mons restore-quorum.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.4', if: 'on Rook 1.15, without Helm'}
  seen: 'I | op-mon: there is an extra mon deployment that is not needed and not in quorum'
  source: https://github.com/rook/rook/pull/14805
