messages:
- id: rook-443-i-o-timeout
  says: ':443: i/o timeout'
  in: [watch-active]
  if: ['NetworkPolicy/rook-ceph-mgr spec.egress']
  lasts: true
  means: the NetworkPolicy rook-ceph-mgr limits what the mgr may reach, and that leaves out the Kubernetes API server
  cure: Remove both egress and the entry Egress of policyTypes from the NetworkPolicy rook-ceph-mgr, as the example of Rook 1.20.2 and later does. If that entry stays, the mgr reaches nothing.
  run:
  - {changes: 'kubectl -n {ns} edit networkpolicy rook-ceph-mgr', if: 'to take out both egress and the entry Egress of policyTypes', hazard: loosen-security}
  seen: 'Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-mon-endpoints": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/pull/17827
- id: rook-cannot-configure-mgr-module-configured-other-cluster
  says: 'cannot configure mgr module "{module}" that is configured with other cluster settings'
  means: spec.mgr.modules lists {module}, which has a setting of its own in the CephCluster
  cure: Remove {module} from spec.mgr.modules; turn the dashboard on with spec.dashboard.enabled and prometheus with spec.monitoring.
  field: 'CephCluster spec.mgr.modules'
  seen: 'cannot configure mgr module "dashboard" that is configured with other cluster settings'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/mgr.go
- id: rook-cannot-more-than-2-mgrs
  says: 'cannot have more than 2 mgrs'
  lasts: true
  means: spec.mgr.count of the CephCluster is above 2, the most that this Rook version accepts
  cure: 'Set spec.mgr.count to 1 or 2.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mgr":{"count":2}}}'''}
  seen: 'failed to start ceph mgr: cannot have more than 2 mgrs'
  source: https://github.com/rook/rook/blob/v1.5.12/pkg/operator/ceph/cluster/mgr/mgr.go
- id: rook-cannot-update-active-mgr-pod
  says: 'cannot update the active mgr pod "{pod}"'
  releases: 'rook <1.13.9'
  restart_cures: true
  means: the API server rejected the new label once, and this Rook version does not try again, so the Services of the dashboard and the metrics point to a mgr that is not active
  cure: Delete the pod {pod}; its sidecar then sets the label again. Rook 1.13.9, 1.14.4 and later retry automatically.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod {pod}'}
  seen: 'I | op-mgr: cannot update the active mgr pod "rook-ceph-mgr-b-7c87bd47d8-rtzl6". err=Operation cannot be fulfilled on pods "rook-ceph-mgr-b-7c87bd47d8-rtzl6": the object has been modified'
  source: https://github.com/rook/rook/issues/13601
- id: rook-cannot-update-active-mgr-pod-before-1-14-4
  says: 'cannot update the active mgr pod "{pod}"'
  releases: 'rook >=1.14.0, rook <1.14.4'
  restart_cures: true
  means: the API server rejected the new label once, and this Rook version does not try again, so the Services of the dashboard and the metrics point to a mgr that is not active
  cure: Delete the pod {pod}; its sidecar then sets the label again. Rook 1.13.9, 1.14.4 and later retry automatically.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod {pod}'}
  seen: 'I | op-mgr: cannot update the active mgr pod "rook-ceph-mgr-b-7c87bd47d8-rtzl6". err=Operation cannot be fulfilled on pods "rook-ceph-mgr-b-7c87bd47d8-rtzl6": the object has been modified'
  source: https://github.com/rook/rook/issues/13601
- id: rook-ceph-mgr-cannot-patch-resource-cephclusters
  says: 'rook-ceph-mgr" cannot patch resource "cephclusters"'
  releases: 'rook <1.10.11'
  lasts: true
  means: 'the command "ceph orch" changes the CephCluster through the mgr, and the Role of the mgr does not allow it in the manifests of Rook before 1.10.11'
  cure: Add the verb patch for ceph.rook.io to the Role rook-ceph-mgr in the namespace {ns}; Rook 1.10.11 and later have it. Changing the CephCluster itself with kubectl works at any time.
  run:
  - {changes: 'kubectl -n {ns} patch role rook-ceph-mgr --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["ceph.rook.io"],"resources":["cephclusters"],"verbs":["patch"]}}]''', hazard: loosen-security}
  seen: 'cephclusters.ceph.rook.io "rook-ceph" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-mgr" cannot patch resource "cephclusters" in API group "ceph.rook.io"'
  source: https://github.com/rook/rook/commit/84296a997
- id: rook-ceph-mgr-cannot-resource
  says: 'rook-ceph-mgr" cannot {verb} resource'
  in: [rook-ceph-mgr]
  releases: 'rook <1.19.4'
  lasts: true
  means: the manifest common-second-cluster.yaml of these Rook versions omits the Role rook-ceph-mgr, so the mgr of a second cluster has no permissions
  cure: For a second cluster create the Role rook-ceph-mgr as common-second-cluster.yaml of Rook 1.19.4 has it. In the first cluster apply common.yaml of the running Rook version. Fill in your namespaces in either file.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/v1.19.4/deploy/examples/common-second-cluster.yaml | sed -e ''s/[a-z-]* # namespace:operator/{operator_ns}/'' -e ''s/[a-z-]* # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'on Rook 1.19, without Helm, for a second cluster', hazard: loosen-security}
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  seen: 'pods "rook-ceph-mgr-a-1" is forbidden: User "system:serviceaccount:rook-ceph-secondary:rook-ceph-mgr" cannot get resource "pods" in API group "" in the namespace "rook-ceph-secondary"'
  source: https://github.com/rook/rook/issues/17323
- id: rook-ceph-standby-manager-does-not-process-requests
  says: 'Ceph standby manager does not process requests'
  in: [rook-ceph-mgr]
  releases: 'rook >=1.11.0, rook <1.11.1'
  lasts: true
  means: 'Rook 1.11.0 marks the standby mgr as not ready on purpose, so that no request goes to it'
  cure: 'Nothing is broken: the other mgr serves. Upgrade Rook to 1.11.1 or later, where both are ready and alerts about it stop. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.11.1', if: 'on Rook 1.11, without Helm'}
  seen: 'Readiness probe failed: Ceph standby manager does not process requests.'
  source: https://github.com/rook/rook/issues/11791
- id: rook-did-not-match-pod-anti-affinity-rules
  says: 'didn''t match pod anti-affinity rules'
  in: [rook-ceph-mgr]
  overrides: [kubernetes-did-not-match-pod-node-affinity-selector]
  lasts: true
  means: 'each mgr needs a node of its own, and there are fewer free nodes than spec.mgr.count wants'
  cure: 'Set spec.mgr.count to 1 if there is only one node for it; Ceph works with one mgr. On a test cluster set spec.mgr.allowMultiplePerNode to true instead.'
  look: ['CephCluster spec.mgr.count']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mgr":{"count":1}}}''', if: 'if there is only one node for it'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mgr":{"allowMultiplePerNode":true}}}''', if: 'instead, on a test cluster'}
  seen: '0/1 nodes are available: 1 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/spec.go
- id: rook-disabling-rook-mgr-module-ceph
  says: 'disabling the rook mgr module for Ceph'
  weak: true
  means: the mgr module rook crashes or leaks memory in Ceph 20.2.2 to 20.2.4, so the operator has switched it off
  cure: 'Storage does not need the module. Upgrade Ceph beyond 20.2.4 if you want to see hosts and services in the dashboard.'
  seen: 'I | op-mgr: disabling the rook mgr module for Ceph 20.2.4-0 tentacle'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/mgr.go
- id: rook-execute-post-actions-after-all-ceph-monitors
  says: 'failed to execute post actions after all the ceph monitors started{...}failed to set keys [mgr/'
  releases: 'rook <1.17.0'
  lasts: true
  means: spec.cephConfig sets options of mgr modules, which Ceph knows only once a mgr runs, and this Rook version sets them before it starts the first one
  cure: Remove the options that begin with mgr/ from spec.cephConfig of the CephCluster, and put them back once the mgr runs. Rook 1.17 and later set them after the mgr starts.
  field: 'CephCluster spec.cephConfig.mgr'
  seen: 'failed to create cluster: failed to execute post actions after all the ceph monitors started: : failed to set ceph config for target: mgr: failed to set keys [mgr/balancer/active mgr/balancer/mode]'
  source: https://github.com/rook/rook/issues/15559
- id: rook-failed-complete-command-set-dashboard-creds
  says: 'failed to complete command for set dashboard creds'
  releases: 'rook <1.11.5'
  lasts: true
  means: Ceph took longer than the timeout to store the dashboard password, and this Rook version does not try a second time
  cure: 'Write the password of the Secret rook-ceph-dashboard-password to a file in the toolbox and run "ceph dashboard ac-user-create admin -i FILE administrator". Rook 1.11.5 and later try several times.'
  run:
  - {changes: 'kubectl -n {ns} get secret rook-ceph-dashboard-password -o jsonpath=''{.data.password}'' | base64 -d | kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph dashboard ac-user-create admin -i - administrator'}
  seen: 'failed to set login credentials for the ceph dashboard: failed to set login creds on mgr: failed to complete command for set dashboard creds: context deadline exceeded'
  source: https://github.com/rook/rook/issues/12113
- id: rook-failed-create-self-signed-cert-ceph-dashboard
  says: 'failed to create a self signed cert for the ceph dashboard'
  weak: true
  means: 'the mgr did not answer in time when its dashboard was to get a certificate'
  cure: Storage is not affected by this. Make sure that a mgr is active, then restart the operator; Rook 1.19.6 and later retry automatically. If TLS terminates at your Ingress, set spec.dashboard.ssl of the CephCluster to false.
  look: ['Pods {ns} app=rook-ceph-mgr']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when a mgr is active'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dashboard":{"ssl":false}}}''', if: 'instead, if TLS terminates at your Ingress'}
  seen: 'failed to initialize dashboard: failed to create a self signed cert for the ceph dashboard: failed to create self signed cert on mgr: context deadline exceeded'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/dashboard.go
- id: rook-failed-disable-mgr-module
  says: 'failed to disable mgr module "{module}"'
  means: spec.mgr.modules turns {module} off, but Ceph always keeps it on
  cure: Remove {module} from spec.mgr.modules of the CephCluster. To stop the autoscaler of PGs, set pg_autoscale_mode to off in the parameters of each pool instead.
  field: 'CephCluster spec.mgr.modules'
  seen: 'failed modules: "mgr module(s) from the spec". failed to disable mgr module "pg_autoscaler": failed to enable mgr module "pg_autoscaler": exit status 22'
  source: https://github.com/rook/rook/issues/13577
- id: rook-failed-enable-mgr-module-exit-status-2
  says: 'failed to enable mgr module "{module}"{...}exit status 2'
  lasts: true
  means: the module {module} is not in this Ceph version, or the manager cannot load it
  cure: Check the list of modules. If {module} is not there, remove it from spec.mgr.modules of the CephCluster. If it is there and cannot be loaded, use an official image quay.io/ceph/ceph, which has what it needs. Never set an image older than the Ceph version that runs.
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module ls'}
  seen: 'failed to configure mgr module(s): failed to enable mgr module "zabbix" even after 5 retries: failed to enable mgr module "zabbix": exit status 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mgr.go
- id: rook-failed-set-login-credentials-ceph
  says:
  - 'failed to set login credentials for the ceph'
  - 'failed to create a self signed cert for the ceph'
  if: ['Ceph no mgrmap.available']
  means: 'no mgr is active, so the dashboard cannot be set up'
  cure: Bring a mgr up first. If its pod is Pending, free a node or loosen spec.placement.mgr of the CephCluster; if OOMKilled, raise spec.resources.mgr.limits.memory; if the image is not pulled, correct spec.cephVersion.image. The operator then continues automatically. Never set an image older than the Ceph version that runs.
  look: ['Pods {ns} app=rook-ceph-mgr']
  seen:
  - 'failed modules: "dashboard". failed to initialize dashboard: failed to set login credentials for the ceph dashboard: failed to set login creds on mgr'
  - 'failed to initialize dashboard: failed to create a self signed cert for the ceph dashboard: failed to create self signed cert on mgr: context deadline exceeded'
  source:
  - 'https://github.com/rook/rook/issues/12113'
  - 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/dashboard.go'
- id: rook-failed-set-login-credentials-ceph-dashboard
  says: 'failed to set login credentials for the ceph dashboard'
  weak: true
  means: 'the command that sets the dashboard password failed or timed out, so the dashboard may not accept the password in the Secret rook-ceph-dashboard-password'
  cure: Storage is not affected by this. Make sure that a mgr is active and the OSDs are up, then restart the operator, which sets the password again. If the login still fails, delete the Secret rook-ceph-dashboard-password first.
  look: ['Pods {ns} app=rook-ceph-mgr']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when a mgr is active and the OSDs are up'}
  - {changes: 'kubectl -n {ns} delete secret rook-ceph-dashboard-password', if: 'if the login still fails, before another restart'}
  seen: 'failed modules: "dashboard". failed to initialize dashboard: failed to set login credentials for the ceph dashboard: failed to set login creds on mgr'
  source: https://github.com/rook/rook/issues/12113
- id: rook-failed-set-require-min-compat-client
  says: 'failed to set set-require-min-compat-client to "{release}"'
  lasts: true
  means: 'the balancer mode needs clients of Ceph {release} or later, and older ones are connected'
  cure: Check which versions the clients have; usually they are old kernels that mount volumes. Update those nodes, or set balancerMode of the module balancer in spec.mgr.modules to upmap. Drain and update one node at a time, and wait for active+clean PGs in between.
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph features'}
  seen: 'failed to set minimum compatibility client: failed to set set-require-min-compat-client to "reef": exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mgr.go
- id: rook-failed-start-ceph-mgr
  says: 'failed to start ceph mgr'
  weak: true
  means: the mgr did not come up, and no OSD is created until it does
  cure: Get the mgr rook-ceph-mgr-a ready. If its pod is Pending, free a node or loosen spec.placement.mgr of the CephCluster; if OOMKilled, raise spec.resources.mgr.limits.memory; if the image is not pulled, correct spec.cephVersion.image. The operator then continues. Never set an image older than the Ceph version that runs.
  look: ['Pods {ns} app=rook-ceph-mgr']
  seen: 'failed to create cluster: failed to start ceph mgr: failed to enable mgr services'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-found-but-skipping-reconcile-ceph-module-mgr-failed
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.MGR_MODULE_ERROR']
  releases: 'rook <1.16.5'
  means: a module of the mgr has failed, and this Rook version creates and changes nothing while Ceph reports any error
  cure: Restart the mgr with ceph mgr fail; if the module fails again, ceph crash ls and the mgr log show why. Since Rook 1.16.5 such an error no longer holds up the rest.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MGR_MODULE_ERROR":{"ERROR" "Module ''devicehealth'' has failed"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-mgr-modules-recently-crashed
  says: 'mgr modules have recently crashed'
  if: ['Ceph mgrmap.modules has rook']
  releases: 'ceph >=20.2.2, ceph <20.2.5'
  lasts: true
  means: the mgr module rook of Ceph 20.2.2 to 20.2.4 crashes repeatedly
  cure: 'Set name: rook with enabled: false in spec.mgr.modules of the CephCluster; Rook does so itself since 1.19.10 and 1.20.6. Then archive the reports, which clears the warning.'
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'when the module is off, and if all new reports are of it', hazard: irreversible}
  seen: 'RECENT_MGR_MODULE_CRASH: 6071 mgr modules have recently crashed'
  source: https://github.com/joryirving/home-ops/pull/9311
- id: rook-module-cannot-configured-because-requires-least-ceph
  says: module "{module}" cannot be configured because it requires at least Ceph version
  lasts: true
  means: the mgr module {module} in spec.mgr.modules needs a newer Ceph version than the one running
  cure: Remove {module} from spec.mgr.modules of the CephCluster, or upgrade Ceph to the version that the message names.
  field: 'CephCluster spec.mgr.modules'
  seen: 'failed to configure mgr module: module "pg_autoscaler" cannot be configured because it requires at least Ceph version "19.2.0-0 squid"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/mgr.go
- id: rook-module-rook-failed
  says: 'Module ''rook'' has failed'
  means: the mgr module rook, which shows Kubernetes data in the dashboard and is not needed, has crashed; Ceph 20.2.2 to 20.2.4 are known for it
  cure: 'Set name: rook with enabled: false in spec.mgr.modules of the CephCluster; removing the entry leaves the module on. Rook 1.19.10 and 1.20.6 turn it off automatically for these Ceph versions.'
  possible_fields: ['CephCluster spec.mgr.modules']
  seen: 'MGR_MODULE_ERROR: Module ''rook'' has failed: ''NoneType'' object has no attribute ''items'''
  source: https://github.com/rook/rook/commit/8a15dd486
- id: rook-module-rook-failed-httpsconnectionpool
  says: 'Module ''rook'' has failed: HTTPSConnectionPool'
  restart_cures: true
  means: the mgr module rook cannot reach the Kubernetes API, or no longer trusts its certificate since that was renewed
  cure: 'Restart the mgr, which then reads the current certificate. Storage is not affected, and the module is not needed: to get rid of it, set rook to enabled false in spec.mgr.modules of the CephCluster.'
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deploy -l app=rook-ceph-mgr'}
  seen: 'MGR_MODULE_ERROR: Module ''rook'' has failed: HTTPSConnectionPool(host=''172.16.0.1'', port=443): Max retries exceeded with url: /api/v1/namespaces/rook-ceph/pods'
  source: https://github.com/rook/rook/issues/14386
- id: rook-module-rook-failed-pv-name
  says: 'Module ''rook'' has failed{...}pv_name'
  lasts: true
  means: 'someone gave Ceph an OSD specification with "ceph orch", which the mgr module rook cannot carry out'
  cure: 'Manage OSDs only with spec.storage of the CephCluster. Turn the module off: name: rook with enabled: false in spec.mgr.modules. Only some pages of the dashboard need it.'
  possible_fields: ['CephCluster spec.mgr.modules']
  seen: 'MGR_MODULE_ERROR: Module ''rook'' has failed: (''pv_name'',)'
  source: https://github.com/rook/rook/issues/13600
- id: rook-name-not-specified-mgr-module-configuration
  says: 'name not specified for the mgr module configuration'
  lasts: true
  means: 'an entry of spec.mgr.modules of the CephCluster has no name'
  cure: 'Give each entry of spec.mgr.modules a name, for instance name: balancer with enabled: true, or remove the empty one.'
  field: 'CephCluster spec.mgr.modules'
  seen: 'failed to start ceph mgr: failed to configure mgr modules: name not specified for the mgr module configuration'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/mgr.go
- id: rook-not-healthy-refusing-upgrade-either
  says: 'not healthy, refusing to upgrade. Either'
  if: ['Ceph health.checks.MGR_MODULE_ERROR']
  means: a module of the mgr has failed, which Ceph counts as HEALTH_ERR, and Rook starts no upgrade in that state; the data is not affected
  cure: Let another mgr take over with "ceph mgr fail"; the error usually clears, and the upgrade starts. If it comes back, disable the module that "ceph health detail" names, in spec.mgr.modules.
  possible_fields: ['CephCluster spec.mgr.modules']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-password-not-found-secret
  says: 'password not found in secret'
  means: 'the Secret rook-ceph-dashboard-password has no entry password, so the dashboard cannot be set up'
  cure: Add the entry password to the Secret. Or delete the Secret; the operator then creates a new one with a new password.
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-dashboard-password --type merge -p ''{"stringData":{"password":"<password>"}}''', if: 'with a password of your own'}
  - {changes: 'kubectl -n {ns} delete secret rook-ceph-dashboard-password', if: 'instead, for a new one from the operator'}
  seen: 'failed to generate a password for the ceph dashboard: password not found in secret'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/dashboard.go
- id: rook-required-upmap-read-balancer-modes
  says: is required for upmap-read or read balancer modes
  lasts: true
  means: the balancer mode in spec.mgr.modules exists only since Ceph 19
  cure: Set balancerMode of the module balancer to upmap in the CephCluster, or upgrade Ceph to 19 first.
  field: 'CephCluster spec.mgr.modules'
  seen: minimum ceph v19 (Squid) is required for upmap-read or read balancer modes
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mgr.go
- id: rook-restarting-mgr-module-dashboard
  says: 'restarting the mgr module: dashboard'
  if: ['CephCluster spec.dashboard.ssl = true']
  releases: 'rook <1.14.9'
  weak: true
  means: with SSL this Rook version restarts the dashboard each time it reconciles the cluster, and the active mgr may change as a result
  cure: Upgrade Rook to 1.14.9 or later, which restarts it only after a change. Storage is not affected meanwhile. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.9', if: 'on Rook 1.14, without Helm'}
  seen: 'I | op-mgr: restarting the mgr module: dashboard'
  source: https://github.com/rook/rook/commit/6ce616bf9
- id: rook-skipping-reconcile-mgr-labeled
  says: 'Skipping reconcile of mgr "{mgr}" labeled with'
  means: someone put the label ceph.rook.io/do-not-reconcile on the Deployment of mgr {mgr}, so the operator leaves it as it is
  cure: Remove the label when the manual repair is over; the operator then updates the Deployment.
  run:
  - {changes: 'kubectl -n {ns} label deployment rook-ceph-mgr-{mgr} ceph.rook.io/do-not-reconcile-', if: 'when the repair by hand is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'W | op-mgr: Skipping reconcile of mgr "a" labeled with "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mgr/mgr.go
- id: rook-spec-mgr-count-body-should-less
  says: 'spec.mgr.count in body should be less than or equal to'
  lasts: true
  means: more mgrs are requested than Rook allows
  cure: Set spec.mgr.count of the CephCluster to 2. Only one mgr is active at a time, and one more is enough as a standby.
  seen: 'The CephCluster "rook-ceph" is invalid: spec.mgr.count: Invalid value: 6: spec.mgr.count in body should be less than or equal to 5'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-unable-get-active-mgr
  says: 'unable to get active mgr'
  in: [rook-ceph-mgr]
  restart_cures: true
  means: the manager's sidecar cannot determine which manager is active, so the Services of dashboard and metrics may point to the wrong one or to none
  cure: 'Let the monitors answer first: check whether more than half of them run. Then delete this manager pod if the message persists.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if the monitors answer and the message goes on'}
  seen: 'failed to reconcile services. unable to get active mgr: failed to get mgr stat: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/cmd/rook/ceph/mgr.go
- id: rook-username-account-blocked
  says: 'for username "{user}" so the account was blocked'
  lasts: true
  means: the password of {user} was wrong too often, and Ceph locked this dashboard account
  cure: Unlock the account with the command below. The password that Rook set for admin is in the Secret rook-ceph-dashboard-password. If it happens again, a program still logs in with an old password.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard ac-user-enable {user}', if: 'if the wrong passwords came from your own people or programs', hazard: loosen-security}
  seen: 'Maximum number of unsuccessful log-in attempts (10) reached for username "admin" so the account was blocked. An administrator will need to re-enable the account'
  source: https://github.com/rook/rook/issues/13829
- id: rook-wh-rook-ceph-admission-controller-x509-certificate
  says: '-wh-rook-ceph-admission-controller{...}x509: certificate has expired'
  releases: 'rook <1.13'
  restart_cures: true
  means: the operator still serves the webhook with the old certificate, although cert-manager renewed it long ago
  cure: Restart the operator, which then reads the new certificate. To get rid of it, set ROOK_DISABLE_ADMISSION_CONTROLLER to "true" in the ConfigMap rook-ceph-operator-config.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'failed calling webhook "cephcluster-wh-rook-ceph-admission-controller-rook-ceph.rook.io": failed to call webhook: Post "https://rook-ceph-admission-controller.rook-ceph.svc:443/validate": x509: certificate has expired or is not yet valid'
  source: https://github.com/rook/rook/issues/10719
