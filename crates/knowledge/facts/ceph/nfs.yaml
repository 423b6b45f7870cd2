messages:
- id: ceph-cannot-set-permissions-operation-not-permitted
  says: 'cannot set permissions: Operation not permitted'
  lasts: true
  means: the filesystem that holds dataDirHostPath or the PVC does not let a daemon change the permissions of its own files, as NFS, CIFS or VM shared folders do
  cure: In a new cluster, put dataDirHostPath (or the PVC of the mons) on a local filesystem such as ext4 or XFS. Do not change the path once a mon has data.
  risky:
    loses: the mons find no store in a new dataDirHostPath or PVC, and the cluster is lost with all of them, so copy their directories first and move one mon at a time
    advice: 'In a cluster with data, keep the path: mount a local filesystem there node by node, and let Rook fail over each mon while the others have quorum.'
  look: ['CephCluster spec.dataDirHostPath']
  seen: 'what():  filesystem error: cannot set permissions: Operation not permitted [/var/lib/ceph/mon/ceph-a/store.db]'
  source: https://github.com/ceph/ceph-container/issues/2142
- id: ceph-chown-changing-ownership-operation-not-permitted
  says: 'chown: changing ownership of ''{path}'': Operation not permitted'
  in: [rook-ceph]
  lasts: true
  means: 'the container cannot chown {path} to the user ceph: the directory is on NFS or another network file system, or the pod lacks permission to do it'
  cure: Check that dataDirHostPath is on a local disk; do not change the path once a mon has data. If it is local, set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the environment of the operator (chart rook-ceph, hostpathRequiresPrivileged), as OpenShift and SELinux need it, and look for a policy that drops capabilities from the pods.
  risky:
    loses: the mons find no store in a new dataDirHostPath or PVC, and the cluster is lost with all of them, so copy their directories first and move one mon at a time
    advice: 'In a cluster with data, keep the path: mount a local filesystem there node by node, and let Rook fail over each mon while the others have quorum.'
  look: ['CephCluster spec.dataDirHostPath']
  run:
  - {reads: 'df -T /var/lib/rook', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'if it is local', hazard: loosen-security}
  seen: 'chown: changing ownership of ''/var/log/ceph'': Operation not permitted'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/spec.go
- id: ceph-client-session-duplicated-uuid-denied
  says: 'client session with duplicated session uuid ''{uuid}'' denied'
  means: a client, usually an NFS server, connects with the identity {uuid} of one that the MDS still knows
  cure: Make sure that no two NFS servers run under the same name. After a crash the old session expires within five minutes, and the new server then gets in.
  seen: 'log_channel(cluster) log [WRN] : client session with duplicated session uuid ''ganesha-my-nfs.a-0001'' denied (client.5417 10.4.0.7:0/17)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mds/Server.cc
- id: ceph-cluster-membership-check-failed-2
  says: 'Cluster membership check failed: -2'
  in: [rook-ceph-nfs]
  lasts: true
  means: this NFS server is not in the list of servers that is kept in the pool .nfs
  cure: 'Restart the operator, which adds the server to the list again. With a pool of your own in spec.rados make sure that it is replicated: the list cannot be kept in an erasure coded pool.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'nfs-ganesha-1[main] rados_cluster_init :CLIENT ID :EVENT :Cluster membership check failed: -2'
  source: https://github.com/rook/rook/issues/6482
- id: ceph-error-enoent-cluster-does-not-exist
  says: 'Error ENOENT: Cluster ''{nfs}'' does not exist'
  lasts: true
  means: 'there is no CephNFS named {nfs}'
  cure: 'Use a name that `ceph nfs cluster ls` shows. If it shows none although a CephNFS is there, let Rook answer for it: enable the module rook of the manager and run `ceph orch set backend rook`. Do not do so with Ceph 20.2.2 to 20.2.4, where that module crashes.'
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs cluster ls'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph orch set backend rook', if: 'when the module runs'}
  seen: 'Error ENOENT: Cluster ''my-nfs'' does not exist'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/nfs/export.py
- id: ceph-error-enoent-path-does-not-exist
  says: 'Error ENOENT: path {path} does not exist'
  lasts: true
  means: the directory {path}, which is to be exported over NFS, does not exist in the filesystem
  cure: Give the path from the root of the filesystem. For the volume of a PVC it is what `ceph fs subvolume getpath` prints; an empty directory of your own is created by mounting the filesystem.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume getpath {filesystem} <subvolume> --group_name csi', if: 'for the path of a volume'}
  seen: 'Error ENOENT: path /exports/data does not exist'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/nfs/export.py
- id: ceph-error-opening-pool-nfs
  says: 'error opening pool ''.nfs'''
  lasts: true
  means: 'the pool .nfs, where Ceph keeps the NFS exports, is not there yet'
  cure: 'Create a CephNFS: Rook creates the pool with it. Without one, only the NFS page of the dashboard is affected.'
  seen: 'rados.ObjectNotFound: [errno 2] RADOS object not found (error opening pool ''.nfs'')'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/nfs/export.py
- id: ceph-export-fsal-user-id
  says: 'export FSAL user_id must be ''{user}'''
  lasts: true
  means: the export was copied from elsewhere and names a user that does not match its new ID
  cure: 'Remove user_id from the fsal section of the export, then apply it again: Ceph creates the user {user} itself.'
  seen: 'Error EINVAL: export FSAL user_id must be ''nfs.my-nfs.1'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/nfs/export.py
- id: ceph-failed-connect-cluster
  says: 'Failed to connect to cluster: -{code}'
  in: [rook-ceph-nfs]
  lasts: true
  means: this NFS server cannot connect to the Ceph cluster (error {code}); with 13 its key is rejected, with 110 no monitor answers
  cure: Restart the operator if the code is 13 or 2, which rewrites the server's key and configuration. With 110 bring the monitors into quorum and open ports 3300 and 6789 to them.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the code is 13 or 2'}
  seen: 'nfs-ganesha-1[main] rados_cluster_init :CLIENT ID :EVENT :Failed to connect to cluster: -13'
  source: https://github.com/nfs-ganesha/nfs-ganesha/blob/V6.5/src/SAL/recovery/recovery_rados_cluster.c
- id: ceph-ganesha-nfsd-executable-file-not-found
  says: '"ganesha.nfsd": executable file not found'
  means: the Ceph image in use holds no NFS server
  cure: Use the official image quay.io/ceph/ceph of the running version, for the architecture of the node, or set spec.server.image of the CephNFS to an image with nfs-ganesha.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if the image is not the official one, with the running version'}
  seen: 'exec: "ganesha.nfsd": executable file not found in $PATH: unknown'
  source: https://github.com/rook/rook/issues/7671
- id: ceph-manual-restart-nfs-pods-required
  says: 'Manual restart of NFS Pods required'
  means: 'the change is saved, but Rook does not restart the NFS servers for it'
  cure: 'Restart the Deployments of the CephNFS at a time when its clients can wait for a minute.'
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-nfs', if: 'when the clients can wait for a minute', hazard: stop-io}
  seen: 'NFS-Ganesha Config Added Successfully (Manual Restart of NFS Pods required)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/nfs/utils.py
- id: ceph-noorchestrator-no-orchestrator-configured
  says: 'NoOrchestrator: No orchestrator configured'
  in: [rook-ceph-mgr]
  lasts: true
  means: a page of the dashboard (NFS, for example) calls the orchestrator module, and the module rook is not switched on
  cure: 'Switch the module rook on in the CephCluster (spec.mgr.modules: name rook, enabled true), and make it the orchestrator with "ceph orch set backend rook". Do not do so with Ceph 20.2.2 to 20.2.4, where that module crashes. Then archive the reports with "ceph crash archive-all".'
  look: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'unless Ceph is 20.2.2 to 20.2.4'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph orch set backend rook', if: 'when the module rook runs'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'then', hazard: irreversible}
  seen: 'orchestrator._interface.NoOrchestrator: No orchestrator configured (try `ceph orch set backend`)'
  source: https://github.com/rook/rook/issues/11316
- id: ceph-rados-cluster-grace-enforcing-ret
  says: 'rados_cluster_grace_enforcing: ret=-'
  in: [rook-ceph-nfs]
  weak: true
  means: 'this NFS server waits until all others of its list are there, so clients cannot open files yet'
  cure: Bring back the other pods of this CephNFS. If one was removed for good, remove it from the list with "ganesha-rados-grace --pool .nfs --ns NAME remove ID", run in the pod of an NFS server.
  look: ['Pods {ns} app=rook-ceph-nfs']
  run:
  - {changes: 'kubectl -n {ns} exec <nfs-pod> -c nfs-ganesha -- ganesha-rados-grace --pool .nfs --ns <cephnfs> remove <id>', if: 'if a server was removed for good'}
  seen: 'nfs-ganesha-1[main] rados_cluster_grace_enforcing :CLIENT ID :EVENT :rados_cluster_grace_enforcing: ret=-45'
  source: https://github.com/nfs-ganesha/nfs-ganesha/issues/591
- id: ceph-unable-mount-ceph-cluster
  says: 'Unable to mount Ceph cluster for {path}'
  in: [rook-ceph-nfs]
  lasts: true
  means: the directory {path} of an NFS export does not exist in the filesystem, or the user of the export may not mount it
  cure: Bring the CephFS to the active state. Then see whether the directory exists and whether the user of the export is still there ("ceph nfs export info", "ceph auth ls"). If one of them is gone, delete the export and create it again with the same clients, squash and access type, as a new one is open to all; the files stay.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export info <cephnfs> <pseudo-path>', if: 'to see the directory and user of the export'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export rm <cephnfs> <pseudo-path>', if: 'if one of them is gone (the files stay)', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export create cephfs --cluster-id <cephnfs> --pseudo-path <pseudo-path> --fsname {filesystem} --path {path}', if: 'then, when the directory exists, adding the --client_addr, --squash and --readonly that it had'}
  seen: 'nfs-ganesha-1[main] create_export :FSAL :CRIT :Unable to mount Ceph cluster for /volumes/csi/x : Permission denied'
  source: https://github.com/nfs-ganesha/nfs-ganesha/blob/V6.5/src/FSAL/FSAL_CEPH/main.c
- id: ceph-unable-mount-rgw-cluster
  says: 'Unable to mount RGW cluster for'
  in: [rook-ceph-nfs]
  lasts: true
  means: the NFS server cannot open the object store behind an export, usually because its user or bucket was deleted
  cure: Save the export ("ceph nfs export info"), delete it ("ceph nfs export rm") and create it again with a user that exists, and the same clients, squash and access type, as a new one is open to all. One such export keeps the whole NFS server from starting.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export rm <cephnfs> <pseudo-path>', if: 'for that export (the objects stay)', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export create rgw --cluster-id <cephnfs> --pseudo-path <pseudo-path> --bucket <bucket> --user-id <user>', if: 'after that, adding the --client_addr, --squash and --readonly that it had'}
  seen: 'nfs-ganesha-1[main] rgw_fsal_create_export :FSAL :CRIT :Unable to mount RGW cluster for /bkt4exp.'
  source: https://github.com/rook/rook/issues/11592
