about: An OSD does not come back from a restart, for a step before its start has said nothing for minutes.
base: healthy-classic-podnet
happens:
- osd_down: [0]
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-0-qlk7gwxt5-q5htf
  set:
    /status/phase: Pending
    /status/initContainerStatuses/0/ready: false
    /status/initContainerStatuses/0/state: {running: {startedAt: '2024-07-09T07:33:00Z'}}
    /status/initContainerStatuses/1/ready: false
    /status/initContainerStatuses/1/state: {waiting: {reason: PodInitializing}}
    /status/initContainerStatuses/2/ready: false
    /status/initContainerStatuses/2/state: {waiting: {reason: PodInitializing}}
    /status/containerStatuses/0/ready: false
    /status/containerStatuses/0/state: {waiting: {reason: PodInitializing}}
    /status/conditions/1/status: 'False'
    /status/conditions/1/lastTransitionTime: '2024-07-09T07:33:00Z'
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-0-qlk7gwxt5-q5htf/activate/activate/logs/current.log: |
    2024-07-09T07:33:01.000000000Z + cryptsetup luksOpen /dev/sdb osd-0
expect:
  finds:
  - {code: OSD007, reason: init-container-hangs, says: ["its container activate is hung: it has logged nothing for", "can cause an outage: all daemons on the node stop"]}
