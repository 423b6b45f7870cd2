# Forms in which people paste output into bug reports, with other names. What is right is model-labelled.
# codes: of all warning and critical findings. says, never: text of the verbose report.
bluestore-slow: {codes: [OSD010], never: ["monitor's disk"]}
cephcluster-table-message: {codes: [OPR004], says: [empty subnet from network attachment definition]}
csi-log-operation-exists: {codes: [NODE019], says: [an earlier request for the same volume still hangs]}
blank-lines-and-bold: {codes: [NODE017], says: [csi-rbdplugin-x7k2q is not Ready, lines 2-7]}
dashboard-text: {codes: [CEPH001], says: [MGR_MODULE_ERROR, MON_DISK_LOW, HEALTH_ERR]}
empty-default-namespace: {codes: []}
events-alone: {codes: [NODE019], says: [probably because the node plugin of this driver does not run]}
health-detail: {codes: [CEPH001], exit: 2, says: [MON_DISK_LOW, OSD_DOWN, PG_AVAILABILITY, rook-ceph · HEALTH_WARN]}
health-inside-a-line: {codes: [CEPH001], says: [MON_CLOCK_SKEW]}
indented-in-a-list: {codes: [OSD008], says: [osd.3]}
mgr-module-failed: {codes: [CEPH010], says: [MGR_MODULE_ERROR], never: [OSD_NO_SORTBITWISE, 20.2.2]}
multus-log: {codes: [NODE019], says: [there is no default network configuration]}
no-break-spaces: {codes: [OSD008]}
operator-log-error: {codes: [NODE019], says: [no nodes available for mon placement]}
osd-log-without-prompt: {codes: [NODE019], says: [the database of the OSD is damaged]}
osd-tree-down: {codes: [OSD007], says: [osd.2 is down and out on oak-3]}
pods-through-grep: {codes: [NODE017], says: [logs rook-ceph-osd-0-6c7d9b8f5-t4w2z --all-containers]}
rook-ceph-plugin-health: {codes: [CEPH001], says: [mon.a has 9% avail]}
status-cut-after-health: {codes: [CEPH013], never: [cannot query Ceph]}
table-between-rulers: {codes: []}
health-in-the-operator-log: {codes: [CEPH001], says: [MON_CLOCK_SKEW, OSD_DOWN]}
health-in-a-sentence: {codes: [CEPH001], never: [FRAGMENTATION]}
kernel-log: {codes: [NODE019], says: [socket closed]}
plugin-health-ok: {codes: [], says: [HEALTH_OK]}
harmless-log: {codes: []}
unknown-error: {codes: [NODE019], says: [cause not established, the widget is jammed]}
pod-just-created: {codes: []}
question-about-health: {codes: []}
none-failed: {codes: []}
plugin-pod-pending: {codes: [NODE019], says: [rook-ceph-osd-3]}
helm-key-twice: {codes: [NODE019], says: ['probable cause: the Ceph image is set twice'], never: [cause not established]}
wrapped-message: {codes: [NODE019], says: [Delete the StorageClass shared-fs]}
image-older-than-mons: {codes: [NODE019], says: [older than the 20.2.4]}
pgs-on-one-osd: {codes: [CEPH006, OPR004], exit: 2, says: [only on osd.0], never: [Bring the OSDs]}
rook-status: {codes: [CEPH001], exit: 2, says: [all OSDs of one host are down], never: [lastChanged]}
process-in-state-d: {codes: [NODE019], says: [lvs hangs]}
one-host-down: {codes: [CEPH001], says: [one host and a monitor], never: ['CEPH001 OSD_DOWN', 'CEPH001 MON_DOWN']}
cr-line-ends: {codes: [NODE019], says: [csi-plugin logs an error, holder pod]}
systemd-start-limit: {codes: [NODE019], says: [systemctl reset-failed ceph-mon@oak-1], never: [grep, kubectl -n]}
osd-backtrace: {codes: [NODE019], says: [store of the OSD is damaged, safe-to-destroy]}
osd-backtrace-bad-alloc: {codes: [NODE019], says: ['probable cause: the daemon could not allocate memory']}
question-about-quorum: {codes: []}
pvecm-versions-differ: {codes: [EXT006], exit: 2, says: ['config_versions: 6 and 7'], never: [probably removed]}
corosync-on-ceph-network: {codes: [EXT006], says: [no link outside]}
corosync-fallback-on-ceph-network: {codes: []}
corosync-active-on-ceph-network: {codes: [EXT006], says: [active link]}
corosync-priority-off-ceph-network: {codes: []}
corosync-listed-node: {codes: [EXT006], exit: 2, says: [no quorum on node3]}
pvecm-split-brain: {codes: [EXT006], exit: 2, says: [split brain]}
pvecm-expected-lowered: {codes: [EXT006], says: [membership lacks]}
corosync-not-running: {codes: [EXT006], exit: 2, says: [not running]}
corosync-repeated-losses: {codes: [EXT006], says: [5 losses]}
corosync-rejected-packet: {codes: [EXT006], never: [reinstall]}
corosync-nodes-left: {codes: [EXT006], says: [membership lacks]}
corosync-before-and-after-edit: {codes: []}
# Output of corosync 3.1.7 on three machines of the lab.
corosync-healthy: {codes: [], exit: 3}
corosync-cold-start: {codes: [EXT006], exit: 2, says: [no other node since it started], never: [pvecm expected, pod]}
corosync-link-down: {codes: [EXT006], exit: 1, says: [link 1 to node3]}
corosync-config-version: {codes: [EXT006], exit: 2, says: [its config_version differs]}
corosync-removed-node: {codes: [EXT006], says: [node3 was probably removed]}
prepare-disk-with-filesystem: {codes: [OSD003], says: [skips disk sdb]}
prepare-only-system-disks: {codes: [], never: [skips disk]}
prepare-foreign-osd: {codes: [NODE019], says: [another Ceph cluster]}
prepare-own-osd: {codes: [OSD003], says: [own OSDs], never: [wipe]}
second-pod-has-the-error: {codes: [NODE017], says: [Stale file handle]}
mon-status-moved: {codes: [MON001], exit: 2, says: [lacks the present address of mon.b]}
mon-status-electing: {codes: [MON001], exit: 2, says: [clock skew]}
mon-status-other-fsid: {codes: [MON001], says: [different fsids]}
mon-status-in-quorum: {codes: [], says: [mon_status of mon.b]}
ip-address-no-carrier: {codes: [NET027, OSD007], says: [ens19 on elm2 has no carrier]}
ip-route-spare-port: {codes: [OSD007], never: [has no carrier]}
bold-inside-a-message: {codes: [NODE019], says: [probable cause]}
counters-of-zero: {codes: [], never: [contains an error]}
counter-above-zero: {codes: [NODE019], says: [failed=3]}
old-error-while-healthy: {codes: [], says: [a day or more]}
old-error-while-failing: {codes: [NODE017, NODE019], says: [failed to get node info], never: [a day or more]}
oom-without-limit: {codes: [NODE009], says: [node ran out of memory], never: [probably because the MDS]}
oom-with-limit: {codes: [NODE009], never: [node ran out of memory]}
output-gives-another-reason: {codes: [NODE019], says: [reports something new], never: [probably because]}
network-pod-gets-no-fix-for-rook: {codes: [NODE017, NODE019], says: [read-only], never: [dataDirHostPath]}
kube-ovn-in-its-own-namespace: {codes: [NODE017], says: [-n sdn rollout restart], never: [-n kube-system]}
mon-status-failed-over: {codes: [MON001], says: [it was removed]}
mon-status-one-outside: {codes: [MON001], says: [mon.c is out of quorum]}
empty-error-in-json: {codes: []}
indented-after-no-carrier: {codes: [NET027, OSD007], says: [osd.1 is down]}
prepare-error-beside-skipped-disk: {codes: [NODE019], says: [something else went wrong], never: [skips disk]}
tree-and-start-limit: {codes: [OSD007], says: ["on pve-b, probably because ceph-osd@1 has hit its start limit", reset-failed], never: [not established]}
harmless-phrase-in-a-failed-mount: {codes: [NODE019], says: [ms_mode], never: [patch cephcluster rook-ceph]}
sandbox-error-names-its-pod: {codes: [NODE019], says: [cause not established, Delete the pod shop/till-6d9c7b5f4-k2x8q], never: [delete pod rook-ceph, probable cause]}
multus-error-names-its-namespace: {codes: [NODE019], says: [-n shop apply], never: [-n rook-ceph apply]}
events-without-header: {codes: [NODE019], says: [the fixed address that the pod requests is held]}
indented-fence-on-one-line: {codes: [NODE019], says: [the CNI plugin ipvlan is not installed]}
journal-without-mon-config: {codes: [NODE019], says: [cannot reach the mons], never: [kubectl -n, no steps are known]}
removable-disk-called-small: {codes: [OSD003], says: [the kernel marks it as removable]}
removable-disk-listed-twice: {codes: [OSD003], says: [the kernel marks it as removable]}
small-disk-is-not-removable: {codes: [OSD003], says: [Insufficient space], never: [the kernel marks it]}
removable-disk-on-its-host: {codes: [OSD003], says: [the kernel marks it as removable]}
removable-disk-only-on-another-host: {codes: [OSD003], says: [Insufficient space], never: [the kernel marks it]}
removable-disk-on-another-host: {codes: [OSD003], says: [Insufficient space], never: [the kernel marks it]}
error-within-a-sentence: {codes: [NODE019], says: [bad magic number]}
system-disk-is-skipped: {codes: []}
csi-liveness-port: {codes: [NODE019], says: [port of this CSI container], never: [ROOK_OPERATOR_METRICS]}
port-of-an-unknown-program: {codes: [NODE019], never: [ROOK_OPERATOR_METRICS, the operator is set]}
start-limit-after-its-cause: {codes: [NODE019], says: ["▲ probable cause: this host has no address in 10.9.0.0/24"], never: [this pod]}
event-replaced-by-a-later-one: {codes: [NODE019], says: [is not valid JSON], never: [does not exist]}
flux-message-in-a-table: {codes: [NODE019], says: [created by hand or by another release, label clusterrolebinding rook-ceph-global]}
csi-user-without-osd-cap: {codes: [CSI026], says: [client.csi-cephfs-node has no osd cap]}
csi-user-with-its-caps: {codes: []}
event-followed-by-its-symptom: {codes: [NODE019], says: [Module rbd not found], never: [cause not established]}
csi-user-with-wrapped-caps: {codes: []}
plain-ceph-csi-port: {codes: [NODE019], says: [port of this CSI container, where ceph-csi was installed from], never: [-n rook-ceph, rook-ceph-operator, patch drivers, get cephclusters]}
plain-ceph-csi-port-and-osd-down: {codes: [CEPH001, NODE019], says: [where ceph-csi was installed from, osd.2], never: [-n rook-ceph, rook-ceph-operator, rook-ceph-tools, patch drivers, get cephclusters]}
plain-ceph-csi-pgs-inactive: {codes: [CEPH001, NODE019], exit: 2, says: [8 pgs inactive], never: ["└─ ✖ PG_AVAILABILITY", -n rook-ceph, rook-ceph-operator, rook-ceph-tools]}
plain-ceph-csi-node-down: {codes: [NODE001], says: [node w1 is not Ready]}
