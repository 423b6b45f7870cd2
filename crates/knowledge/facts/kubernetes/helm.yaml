messages:
- id: kubernetes-another-operation-install-upgrade-rollback-progress
  says: 'another operation (install/upgrade/rollback) is in progress'
  lasts: true
  means: an earlier Helm run of this release was interrupted, and its state still says that it is in progress
  cure: Make sure that nobody is running Helm for this release now. Then save and delete only the newest Secret sh.helm.release.v1 with status pending, and repeat the upgrade. Never uninstall the Rook charts for that.
  risky:
    loses: a rollback deletes the objects that the older revision lacks, such as pools, and can downgrade Rook or Ceph, so compare both with "helm get manifest" first
    advice: Alternatively, roll back to the last good revision with "helm rollback".
  run:
  - {destroys: 'helm -n <namespace> rollback <release> <last good revision>', if: 'if nobody runs Helm for it now, and that revision has the same pools, stores and versions'}
  - {reads: 'helm list -A --pending'}
  seen: 'Helm upgrade failed for release rook-ceph/rook-ceph with chart rook-ceph@v1.18.2: another operation (install/upgrade/rollback) is in progress'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/action.go
- id: kubernetes-cannot-overwrite-table-non
  says: 'cannot overwrite table with non table for {key}'
  lasts: true
  means: the chart expects a map of settings at {key}, and the values give a scalar, which Helm ignores
  cure: Compare {key} with values.yaml of the exact version of the chart, and indent your settings as there. A line with nothing after the colon is a scalar, too.
  run:
  - {reads: 'helm show values rook-release/rook-ceph-cluster'}
  seen: 'coalesce.go:286: warning: cannot overwrite table with non table for rook-ceph-cluster.cephClusterSpec.dashboard (map[enabled:true ssl:true])'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/chart/common/util/coalesce.go
- id: kubernetes-cannot-use-server-side-apply-force-replace
  says: 'cannot use server-side apply and force replace together'
  lasts: true
  means: Helm 4 applies server-side by default, which rules out --force-replace (formerly --force)
  cure: 'Leave --force-replace out: it overwrites whole objects, together with what the Rook operator has written into them. To overwrite fields owned by others use --force-conflicts.'
  seen: 'UPGRADE FAILED: invalid operation: cannot use server-side apply and force replace together'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/kube/client.go
- id: kubernetes-chart-matching-not-found-index
  says: 'chart "{chart}" matching {version} not found in {repo} index'
  lasts: true
  means: the local chart index of {repo} has no {chart} of version {version}
  cure: 'Refresh the index with "helm repo update". If it is still missing, see which versions there are: those of Rook begin with v, as v1.18.0.'
  run:
  - {changes: 'helm repo update'}
  - {reads: 'helm search repo {chart} --versions | head'}
  seen: 'INSTALLATION FAILED: chart "rook-ceph" matching 1.99 not found in rook-release index. (try ''helm repo update''): no chart version found for rook-ceph-1.99'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/downloader/chart_downloader.go
- id: kubernetes-chart-requires-kubeversion-incompatible-kubernetes
  says: 'chart requires kubeVersion: {wanted} which is incompatible with Kubernetes {version}'
  lasts: true
  means: this version of the chart does not support Kubernetes {version}
  cure: Upgrade Kubernetes, or use an older version of the chart whose notes list yours. Where the version has a suffix (-gke, +rke2) that the chart does not expect, a newer patch of the chart usually helps. Never go below the version of the chart that is installed.
  seen: 'Error: UPGRADE FAILED: chart requires kubeVersion: >=1.30.0 which is incompatible with Kubernetes v1.28.9'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/action.go
- id: kubernetes-cluster-unreachable
  says: 'kubernetes cluster unreachable'
  weak: true
  means: Helm cannot reach the API server
  cure: 'The end of the message says where it looked. If that is localhost:8080, set KUBECONFIG (K3s: /etc/rancher/k3s/k3s.yaml, RKE2: /etc/rancher/rke2/rke2.yaml). Otherwise check whether the control plane runs.'
  run:
  - {changes: 'export KUBECONFIG=/etc/rancher/k3s/k3s.yaml', if: 'on K3s'}
  - {changes: 'export KUBECONFIG=/etc/rancher/rke2/rke2.yaml', if: 'on RKE2'}
  - {reads: 'kubectl config view --minify'}
  seen: 'Error: INSTALLATION FAILED: kubernetes cluster unreachable: Get "http://localhost:8080/version": dial tcp 127.0.0.1:8080: connect: connection refused'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/kube/client.go
- id: kubernetes-conflict-occurred-while-applying-object
  says: 'conflict occurred while applying object'
  unless: 'with "rook"'
  lasts: true
  means: 'Helm 4 finds a field that another program has changed since, and does not overwrite it'
  cure: The end of the message names program and field. If a manual change owns it, revert that or upgrade with --force-conflicts. If an operator or autoscaler sets it, remove the field from your values; for objects of Rook compare both values first, since the chart then wins.
  run:
  - {disrupts: 'helm -n <namespace> upgrade <release> <chart> --version <version> -f <values> --force-conflicts', if: 'if the value of the chart shall win, with the version and all values of the upgrade that failed'}
  seen: 'UPGRADE FAILED: conflict occurred while applying object rook-ceph/rook-ceph ceph.rook.io/v1, Kind=CephCluster: Apply failed with 1 conflict: conflict with "kubectl-edit" using ceph.rook.io/v1: .spec.mon.count'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/kube/client.go
- id: kubernetes-corrupted-release-record-you-must-manually-delete
  says: 'corrupted release record. You must manually delete the resources'
  lasts: true
  means: 'what Helm has stored of this release can no longer be read, so Helm does not know what belongs to it'
  cure: Nothing was deleted. Check with "helm history" whether there is an earlier revision, and what it contains. Leave CRDs, PVCs and objects of ceph.rook.io alone while the data is needed.
  risky:
    loses: uninstalling deletes the objects of the release, for Rook the CephCluster and its pools, so copy their data first
    advice: To remove the release, roll it back to the earlier revision and then uninstall it.
  run:
  - {disrupts: 'helm -n <namespace> rollback <release> <revision>', if: 'if the release is to be removed, and there is an earlier revision', hazard: downgrade}
  - {reads: 'helm -n <namespace> history <release>', if: 'to list the revisions'}
  seen: 'Error: uninstallation completed with 1 error(s): corrupted release record. You must manually delete the resources: YAML parse error'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/uninstall.go
- id: kubernetes-current-release-manifest-contains-removed-kubernetes
  says: 'current release manifest contains removed kubernetes api(s)'
  lasts: true
  means: the release that Helm installed last contains objects of a version that Kubernetes has removed since, as PodSecurityPolicy in older charts of Rook
  cure: 'Rewrite the stored release with the Helm plugin mapkubeapis, then upgrade again. Do not uninstall the release for that: with the chart of Rook the definitions (CRDs) and the cluster could be deleted.'
  run:
  - {changes: 'helm mapkubeapis <release> --namespace <namespace>', if: 'with the plugin mapkubeapis'}
  seen: 'UPGRADE FAILED: current release manifest contains removed kubernetes api(s) for this kubernetes version and it is therefore unable to build the kubernetes objects for performing the diff. error from kubernetes: resource mapping not found'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/upgrade.go
- id: kubernetes-destination-table-ignoring-non-value
  says: 'destination for {key} is a table. Ignoring non-table value'
  lasts: true
  means: the chart expects a map of settings at {key}, and the values give a scalar, which Helm ignores
  cure: 'Compare {key} with values.yaml of the exact version of the chart: such settings often became maps in a newer version. Your setting has no effect until then.'
  run:
  - {reads: 'helm show values rook-release/rook-ceph'}
  seen: 'coalesce.go:289: warning: destination for rook-ceph.csi.csiAddons is a table. Ignoring non-table value (true)'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/chart/common/util/coalesce.go
- id: kubernetes-find-previously-successful-release-when-attempting
  says: 'unable to find a previously successful release when attempting to rollback'
  lasts: true
  means: the upgrade by Helm failed, and there is no good release to roll back to
  cure: 'Nothing was rolled back: the cluster is as the failed upgrade left it. Fix what the first part of the message names, and upgrade again without --atomic or --rollback-on-failure.'
  seen: 'UPGRADE FAILED: unable to find a previously successful release when attempting to rollback. original upgrade error: context deadline exceeded'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/upgrade.go
- id: kubernetes-found-chart-yaml-but-missing-charts-directory
  says: 'found in Chart.yaml, but missing in charts/ directory:'
  lasts: true
  means: the chart is installed from source, and its dependencies were not fetched yet
  cure: Run "helm dependency build" in the chart directory, or install the published chart from https://charts.rook.io/release, which includes them.
  run:
  - {changes: 'helm dependency build', if: 'in the chart directory'}
  seen: 'INSTALLATION FAILED: an error occurred while checking for chart dependencies. You may need to run ''helm dependency build'' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: library, ceph-csi-operator'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/install.go
- id: kubernetes-invalid-required-value
  says: '{kind}.{group}.{domain} "{name}" is invalid: {...}Required value'
  unless: '.k8s.io "'
  means: 'the API server rejects the {kind} that a program writes: its definition (CRD) in {group}.{domain} requires a field that the program leaves out, so the two are probably of different versions'
  cure: Apply the CRDs of the running version of that program; Helm does not upgrade those in the crds directory of a chart. Never delete a CRD, as all its objects are deleted with it. If you wrote the object yourself, correct the field.
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the CRDs of the running version'}
  - {reads: 'kubectl explain {kind} --recursive'}
  seen: 'error at storage engine: OverlappingRangeIPReservation.whereabouts.cni.cncf.io "192.168.20.12" is invalid: spec.containerid: Required value'
  source: https://helm.sh/docs/chart_best_practices/custom_resource_definitions/
- id: kubernetes-invalid-status-unsupported-value
  says: '{kind}.{group}.{domain} "{name}" is invalid: status.{...}Unsupported value'
  unless: '.k8s.io "'
  means: 'the API server rejects the status that a program writes into a {kind}: its definition (CRD) in {group}.{domain} does not know the value, so the two are probably of different versions'
  cure: Apply the CRDs of the running version of that program; Helm does not upgrade those in the crds directory of a chart. Never delete a CRD, as all its objects are deleted with it. If you wrote the object yourself, correct the field.
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the CRDs of the running version'}
  - {reads: 'kubectl explain {kind} --recursive'}
  seen: 'Backup.velero.io "daily" is invalid: status.phase: Unsupported value: "Finalizing": supported values: "New", "InProgress", "Completed"'
  source: https://helm.sh/docs/chart_best_practices/custom_resource_definitions/
- id: kubernetes-looks-like-not-valid-chart-repository-cannot-reached
  says: 'looks like "{url}" is not a valid chart repository or cannot be reached'
  lasts: true
  means: there is no index of Helm charts at {url}, or this machine cannot reach it
  cure: The Rook charts are at https://charts.rook.io/release. The end of the message says whether the address is wrong (404) or the path is blocked (proxy, firewall, certificate). An address that begins with oci:// is not added as a repository, but passed to "helm install".
  run:
  - {changes: 'helm repo add rook-release https://charts.rook.io/release'}
  seen: 'Error: looks like "https://charts.rook.io" is not a valid chart repository or cannot be reached: failed to fetch https://charts.rook.io/index.yaml : 404 Not Found'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/cmd/repo_add.go
- id: kubernetes-name-still-use
  says: 'a name that is still in use'
  lasts: true
  means: 'a Helm release of this name already exists in the namespace, perhaps a failed one or one that was uninstalled with its history kept'
  cure: 'See "helm list -a": upgrade that release instead of installing it, with its version and all its values ("helm get values"). If it belongs to something else, choose another name.'
  risky:
    loses: uninstalling deletes the objects of the release, for Rook the CephCluster and its pools, so copy their data first
    advice: Only if it is a failed first attempt that holds no data, uninstall it and install again.
  run:
  - {disrupts: 'helm -n <namespace> upgrade <release> <chart> --version <version> -f <values>', if: 'for the release that exists, with its version and all its values'}
  seen: 'Error: INSTALLATION FAILED: cannot re-use a name that is still in use'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/install.go
- id: kubernetes-namespace-exists-cannot-imported-into-current
  says: '{kind} "{name}" in namespace "{where}" exists and cannot be imported into the current release'
  lasts: true
  means: '{kind} {name} was created by hand or by another release, so Helm does not touch it'
  cure: 'Check that no other release owns it, and that "helm template" renders the same settings: Helm overwrites what it adopts, and deletes it on uninstall. Only then label it app.kubernetes.io/managed-by=Helm and annotate it with meta.helm.sh/release-name and meta.helm.sh/release-namespace. Do not delete Ceph objects to get around this.'
  run:
  - {changes: 'kubectl -n {where} label {kind} {name} --overwrite app.kubernetes.io/managed-by=Helm'}
  - {changes: 'kubectl -n {where} annotate {kind} {name} --overwrite meta.helm.sh/release-name=<release> meta.helm.sh/release-namespace=<its namespace>', if: 'with the release that should own it, if no other does and the chart renders the same settings'}
  seen: 'INSTALLATION FAILED: Unable to continue with install: ServiceAccount "rook-ceph-osd" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/validate.go
- id: kubernetes-namespace-exists-cannot-imported-into-made-hand-another
  says: '{kind} "{name}" in namespace "" exists and cannot be imported into the current release'
  lasts: true
  means: '{kind} {name} was created by hand or by another release, so Helm does not touch it'
  cure: 'Check that no other release owns it, and that "helm template" renders the same settings: Helm overwrites what it adopts, and deletes it on uninstall. Only then label it app.kubernetes.io/managed-by=Helm and annotate it with meta.helm.sh/release-name and meta.helm.sh/release-namespace. Do not delete Ceph objects to get around this.'
  run:
  - {changes: 'kubectl label {kind} {name} --overwrite app.kubernetes.io/managed-by=Helm'}
  - {changes: 'kubectl annotate {kind} {name} --overwrite meta.helm.sh/release-name=<release> meta.helm.sh/release-namespace=<its namespace>', if: 'with the release that should own it, if no other does and the chart renders the same settings'}
  seen: 'INSTALLATION FAILED: Unable to continue with install: ClusterRole "rook-ceph-system" in namespace "" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/validate.go
- id: kubernetes-nil-pointer-evaluating-interface
  says: 'nil pointer evaluating interface'
  weak: true
  lasts: true
  means: the Helm chart reads a setting inside a map that is missing or empty in the values
  cure: 'The message names file, line and setting. Restore the map from values.yaml of the exact version of the chart; a key with nothing after its colon empties the whole map. With --reuse-values new maps are missing: use --reset-then-reuse-values.'
  run:
  - {disrupts: 'helm -n <namespace> upgrade <release> <chart> --version <version> --reset-then-reuse-values', if: 'in place of --reuse-values'}
  seen: 'UPGRADE FAILED: template: rook-ceph/templates/deployment.yaml:120:24: executing "rook-ceph/templates/deployment.yaml" at <.Values.csi.csiAddons.enabled>: nil pointer evaluating interface {}.enabled'
  source: https://github.com/golang/go/blob/go1.26.8/src/text/template/exec.go
- id: kubernetes-no-deployed-releases
  says: 'has no deployed releases'
  lasts: true
  means: 'the first installation of this Helm release failed, so there is nothing that Helm could upgrade'
  cure: Fix what made the installation fail ("helm history"), then run "helm upgrade --install" with the same version and all its values. If it still refuses, save and delete the Secrets sh.helm.release.v1 of this release, which hold those values; the objects in the cluster stay.
  run:
  - {disrupts: 'helm -n <namespace> upgrade --install <release> <chart> --version <version> -f <values>', if: 'after the repair, with the same version and all its values'}
  - {reads: 'helm list -A --failed'}
  seen: 'UPGRADE FAILED: "rook-ceph" has no deployed releases'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/storage/driver/driver.go
- id: kubernetes-resource-not-ready-status-message
  says: 'resource {kind}/{namespace}/{name} not ready. status: {status}, message:'
  weak: true
  means: 'Helm waits for {kind} {name}, which was not ready in time'
  cure: See what holds up {kind} {name} itself; Helm has applied everything already. For the Rook charts install without --wait, since Ceph takes longer.
  seen: 'UPGRADE FAILED: resource Deployment/rook-ceph/rook-ceph-operator not ready. status: InProgress, message: Available: 0/1'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/kube/statuswait.go
- id: kubernetes-retrieve-complete-list-server-apis-stale
  says: 'unable to retrieve the complete list of server APIs: {group}: stale GroupVersion discovery'
  lasts: true
  means: the service behind the API {group} does not respond, so programs that need the list of all APIs, such as Helm and operators, fail
  cure: 'See which APIService is not Available, and bring the pods behind it back, often metrics-server or an adapter. If that software is gone, delete the APIService.'
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if the software behind it is gone'}
  seen: 'unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1'
  source: https://github.com/kubernetes/client-go/blob/v0.35.3/discovery/discovery_client.go
- id: kubernetes-rolled-back-due-being-set
  says: 'has been rolled back due to {flag} being set'
  weak: true
  means: the upgrade by Helm was not ready in time or failed, and --{flag} rolled it back
  cure: Rook charts are only half rolled back that way, since the operator keeps working on Ceph at its own pace. Upgrade without --{flag} and --wait, and follow the status of the CephCluster. The end of the message says what failed.
  seen: 'UPGRADE FAILED: release rook-ceph-cluster failed, and has been rolled back due to atomic being set: timed out waiting for the condition'
  source: https://github.com/helm/helm/blob/v3.19.5/pkg/action/upgrade.go
- id: kubernetes-server-orphaned-api-service
  says: 'the kubernetes server has an orphaned API service'
  lasts: true
  means: an extension of the API server (APIService) is registered whose program does not respond
  cure: 'Find the one that is not Available. Start its program again (often metrics-server or an adapter), or delete the APIService if the program was removed.'
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if its program was removed'}
  seen: 'level=WARN msg="the kubernetes server has an orphaned API service" error="unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1"'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/action.go
- id: kubernetes-too-long-1048576-bytes
  says: 'Too long: {...} 1048576 bytes'
  lasts: true
  means: 'a Secret or ConfigMap is larger than 1 MiB, which Kubernetes does not store; for a Helm release that means a chart with too many or too large files'
  cure: Exclude large files (dashboards, archives, the directory .git) from the chart with .helmignore, or split the chart. For other objects split the content, or put it into a volume.
  seen: 'Secret "sh.helm.release.v1.storage.v3" is invalid: data: Too long: may not be more than 1048576 bytes'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/validation/field/errors.go
- id: kubernetes-unable-build-kubernetes-objects-current-release
  says: 'unable to build kubernetes objects from current release manifest'
  lasts: true
  means: the release that Helm installed last contains objects of a kind or version that the cluster no longer knows, usually after an upgrade of Kubernetes
  cure: Rewrite the stored release with the Helm plugin mapkubeapis, then upgrade again. If the definition (CRD) of another program is missing, as for ServiceMonitor, reinstall it for the duration of the upgrade.
  run:
  - {changes: 'helm mapkubeapis <release> --namespace <namespace>', if: 'with the plugin mapkubeapis'}
  seen: 'UPGRADE FAILED: unable to build kubernetes objects from current release manifest …'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/upgrade.go
- id: kubernetes-uninstall-release-not-loaded-not-found
  says: 'uninstall: Release not loaded: {release}: release: not found'
  lasts: true
  means: 'Helm knows no release {release} in this namespace'
  cure: Look for the release in all namespaces, and check what it contains ("helm get manifest").
  risky:
    loses: uninstalling deletes the objects of the release, for Rook the CephCluster and its pools, so copy their data first
    advice: To uninstall it, specify its namespace with --namespace. For Rook charts follow the order of Rook's teardown page.
  run:
  - {reads: 'helm list -A -a'}
  seen: 'Error: uninstall: Release not loaded: rook-ceph: release: not found'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/uninstall.go
- id: kubernetes-uninstalled-due-being-set
  says: 'has been uninstalled due to {flag} being set'
  weak: true
  means: 'the installation by Helm was not ready in time or failed, and --{flag} removed it again'
  cure: First check whether a CephCluster is left that is being deleted, and whether /var/lib/rook of the nodes belongs to a cluster that is still needed. Install the Rook charts without --{flag} and --wait, since Ceph needs longer than Helm waits.
  risky:
    loses: emptying /var/lib/rook destroys the mon stores of any cluster that used it, so keep a copy
    advice: Before a new cluster is created, the old CephCluster must be gone and /var/lib/rook of the nodes empty.
  seen: 'INSTALLATION FAILED: release rook-ceph-cluster failed, and has been uninstalled due to atomic being set: context deadline exceeded'
  source: https://github.com/helm/helm/blob/v3.19.5/pkg/action/install.go
- id: kubernetes-updates-statefulset-spec-fields-other
  says: 'updates to statefulset spec for fields other than'
  lasts: true
  means: an upgrade wants to change a field of a StatefulSet that is immutable, usually the size or labels of its volumes
  cure: 'Revert the change if it renames a volumeClaimTemplate or alters the selector: the pods would get empty volumes, or not be adopted. Otherwise delete only the StatefulSet and keep its pods with --cascade=orphan, then run the upgrade again. Expand volumes in the PVCs themselves.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete statefulset <name> --cascade=orphan', if: 'with the StatefulSet of the message, if its selector and the names of its volumeClaimTemplates stay the same'}
  seen: 'StatefulSet.apps "prometheus" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'
  source: https://github.com/helm/helm/issues/7998
- id: kubernetes-upgrade-hooks-failed
  says: '-upgrade hooks failed:'
  weak: true
  means: 'a job that the chart runs before or after an upgrade failed, so Helm stopped there'
  cure: Read the log of that job's pod; if it is gone, run the upgrade again and watch the pods of the namespace. Then fix what the log reports and upgrade again.
  seen: 'Error: UPGRADE FAILED: pre-upgrade hooks failed: job failed: BackoffLimitExceeded'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/action/upgrade.go
- id: kubernetes-values-do-not-meet-specifications-schema
  says: 'values don''t meet the specifications of the schema'
  lasts: true
  means: a value that was given to the Helm chart has a name or type that this version of the chart does not accept
  cure: Correct what the lines below the message name; compare with values.yaml of the exact version of the chart.
  run:
  - {reads: 'helm show values <chart> --version <version>', if: 'for the values that this version knows'}
  seen: 'INSTALLATION FAILED: values don''t meet the specifications of the schema(s) in the following chart(s):'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/chart/common/util/values.go
- id: kubernetes-yaml-parse-error
  says: 'YAML parse error on {file}'
  lasts: true
  means: 'a value that was given to the chart breaks the file {file}: the wrong indentation, or text where a list or map belongs'
  cure: Run "helm template" with the same values and --debug, and look at the line that the message names. Compare your values with values.yaml of that version of the chart.
  run:
  - {reads: 'helm template <release> <chart> -f <values> --debug', if: 'with the same values'}
  seen: 'Error: YAML parse error on rook-ceph-cluster/templates/cephcluster.yaml: error converting YAML to JSON: yaml: line 42: did not find expected key'
  source: https://github.com/helm/helm/blob/v4.2.4/pkg/release/v1/util/manifest_sorter.go
