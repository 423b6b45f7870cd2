messages:
- id: kubernetes-api-could-not-find-requested-resource
  says: 'The Kubernetes API could not find {group}/{kind} for requested resource'
  lasts: true
  means: 'the definition (CRD) of {kind} is not in the cluster yet, so Argo CD applies nothing of this application'
  cure: 'Install the operator that provides the CRD first: put it into an earlier sync wave, or an application of its own. SkipDryRunOnMissingResource=true in the sync options of that object helps if both come together.'
  seen: 'The Kubernetes API could not find ceph.rook.io/CephCluster for requested resource rook-ceph/rook-ceph. Make sure the "CephCluster" CRD is installed on the destination cluster.'
  source: https://github.com/argoproj/argo-cd/blob/0017d06856f067f1072c0a7dba931340ddc6fc38/util/argo/argo.go
- id: kubernetes-application-referencing-project-does-not-exist
  says: 'Application referencing project {project} which does not exist'
  lasts: true
  means: 'the application belongs to the Argo CD project {project}, which does not exist'
  cure: 'Create AppProject {project} in the namespace of Argo CD, or set spec.project of the Application to default.'
  run:
  - {changes: 'kubectl -n <namespace> patch applications.argoproj.io <application> --type merge -p ''{"spec":{"project":"default"}}''', if: 'to move it to the default project', hazard: loosen-security}
  seen: 'InvalidSpecError: Application referencing project storage which does not exist'
  source: https://github.com/argoproj/argo-cd/blob/0017d06856f067f1072c0a7dba931340ddc6fc38/util/argo/argo.go
- id: kubernetes-building-typed-value-field-not-declared-schema
  says: 'error building typed value from {...}field not declared in schema'
  lasts: true
  means: 'Argo CD is older than this Kubernetes and does not know a field that the cluster has in its objects'
  cure: Upgrade Argo CD to a version built for this Kubernetes. Until then remove managedFieldsManagers from ignoreDifferences, or turn off server-side apply for this application. The objects themselves are healthy. Review the diff before the next sync, which overwrites the fields that are no longer ignored.
  seen: 'Failed to compare desired state to live state: failed to calculate diff: error calculating structured merge diff: error building typed value from live resource: .status.terminatingReplicas: field not declared in schema'
  source: https://github.com/argoproj/argo-cd/blob/0042531276f5fa25fde0ef5e980e43344d145a95/docs/faq.md
- id: kubernetes-cluster-level-can-not-managed-when-namespaced
  says: 'cluster level {kind} "{name}" can not be managed when in namespaced mode'
  lasts: true
  means: Argo CD may manage only namespaced objects here, and {kind} {name} is cluster-scoped
  cure: Rook cannot be installed without such objects. Set clusterResources to true in the Secret of the cluster in Argo CD, or let an administrator apply crds.yaml, common.yaml and the StorageClasses. Take them from the Rook version that the application installs.
  run:
  - {changes: 'kubectl -n <namespace of Argo CD> patch secret <secret of the cluster> --type merge -p ''{"stringData":{"clusterResources":"true"}}''', if: 'if Argo CD may manage the whole cluster', hazard: loosen-security}
  seen: 'cluster level CustomResourceDefinition "cephclusters.ceph.rook.io" can not be managed when in namespaced mode'
  source: https://github.com/argoproj/argo-cd/blob/00f25e40a74e1706eb9fc3674d3c5dd160c0328b/gitops-engine/pkg/cache/cluster.go
- id: kubernetes-cross-namespace-references-not-allowed-cannot-access
  says: 'cross-namespace references are not allowed: cannot access {kind} {where}'
  lasts: true
  means: 'this Flux does not let an object use {kind} {where} of another namespace'
  cure: Create the {kind} in the namespace of the object that references it. Or remove --no-cross-namespace-refs=true from the Flux controllers, if the cluster is not shared.
  seen: 'cross-namespace references are not allowed: cannot access HelmRepository flux-system/rook-release'
  source: https://github.com/fluxcd/helm-controller/blob/v1.6.3/internal/acl/acl.go
- id: kubernetes-dependency-not-ready
  says: 'dependency ''{dependency}'' is not ready'
  weak: true
  means: 'Flux waits for {dependency}, on which this object depends'
  cure: 'Check the status of {dependency}: the reason is there. This object continues automatically.'
  seen: 'dependency ''flux-system/rook-ceph-operator'' is not ready'
  source: https://github.com/fluxcd/helm-controller/blob/v1.6.3/internal/controller/helmrelease_controller.go
- id: kubernetes-dependency-revision-not-up-date
  says: 'dependency ''{dependency}'' revision is not up to date'
  weak: true
  means: 'Flux applies {dependency} first, which has not reached the newest commit yet'
  cure: 'That clears on its own. If it persists, {dependency} is what fails: read its status.'
  seen: 'dependency ''rook-ceph/rook-ceph-operator'' revision is not up to date'
  source: https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go
- id: kubernetes-do-not-match-any-allowed-destinations-project
  says: 'do not match any of the allowed destinations in project ''{project}'''
  lasts: true
  means: 'the Argo CD project {project} does not allow the cluster or namespace of this application'
  cure: 'Add the server and the namespace of the message to spec.destinations of AppProject {project}, or move the Application to a project that has them.'
  run:
  - {changes: 'kubectl -n <namespace> edit appproject {project}', if: 'in the namespace of Argo CD', hazard: loosen-security}
  seen: 'InvalidSpecError: application destination server ''https://kubernetes.default.svc'' and namespace ''rook-ceph'' do not match any of the allowed destinations in project ''apps'''
  source: https://github.com/argoproj/argo-cd/blob/0017d06856f067f1072c0a7dba931340ddc6fc38/util/argo/argo.go
- id: kubernetes-exceeded-maximum-retries-cannot-remediate-failed
  says: 'exceeded maximum retries: cannot remediate failed release'
  lasts: true
  means: Flux has exhausted its retries for this HelmRelease
  cure: 'Check the Released condition for what failed last, and fix that. Then let Flux start over with "flux reconcile helmrelease NAME --reset". For the Rook charts set a spec.timeout of 15m, since Ceph starts slowly. If the release holds data, first turn its remediation off (retries: 0, remediateLastFailure: false), or Flux uninstalls it or rolls it back when it fails again.'
  run:
  - {changes: 'kubectl -n <namespace> patch helmreleases.helm.toolkit.fluxcd.io <name> --type merge -p ''{"spec":{"timeout":"15m"}}''', if: 'for a chart of Rook with a shorter timeout, unless Git holds this HelmRelease'}
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --reset', if: 'after the repair, with remediation off if the release holds data'}
  seen: 'exceeded maximum retries: cannot remediate failed release'
  source: https://github.com/fluxcd/helm-controller/blob/v1.6.3/internal/reconcile/atomic_release.go
- id: kubernetes-failed-fetch-helm-repository-index
  says: 'failed to fetch Helm repository index'
  weak: true
  means: Flux cannot read the chart index of this Helm repository; the rest of the message says why
  cure: Correct the address of the HelmRepository (for Rook https://charts.rook.io/release), its secretRef, or the proxy and DNS of source-controller. What is installed keeps running.
  run:
  - {changes: 'kubectl -n <namespace> edit helmrepositories.source.toolkit.fluxcd.io <name>', if: 'to correct url or secretRef, unless Git holds this HelmRepository'}
  seen: 'failed to fetch Helm repository index: failed to cache index to temporary file: Get "https://charts.rook.io/release/index.yaml": dial tcp: lookup charts.rook.io: i/o timeout'
  source: https://github.com/fluxcd/source-controller/blob/v1.9.1/internal/controller/helmrepository_controller.go
- id: kubernetes-failed-install-after-attempt
  says: 'Failed to install after {count} attempt(s)'
  lasts: true
  means: 'Flux tried to install this Helm release {count} times and has given up'
  cure: 'Read the Released condition of the HelmRelease, which keeps the last error, and fix it. Then let Flux start over with "flux reconcile helmrelease NAME --reset --force". If the release holds data, first turn its remediation off (retries: 0, remediateLastFailure: false), or Flux uninstalls it or rolls it back when it fails again.'
  run:
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --reset --force', if: 'after the repair, with remediation off if the release holds data'}
  seen: 'Failed to install after 4 attempt(s)'
  source: https://github.com/fluxcd/helm-controller/blob/v1.6.3/internal/reconcile/atomic_release.go
- id: kubernetes-failed-upgrade-after-attempt
  says: 'Failed to upgrade after {count} attempt(s)'
  lasts: true
  means: 'Flux tried to upgrade this Helm release {count} times and has given up'
  cure: 'Read the Released condition of the HelmRelease, which keeps the last error, and fix it. Then let Flux start over with "flux reconcile helmrelease NAME --reset --force". If the release holds data, first turn its remediation off (retries: 0, remediateLastFailure: false), or Flux uninstalls it or rolls it back when it fails again.'
  run:
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --reset --force', if: 'after the repair, with remediation off if the release holds data'}
  seen: 'Failed to upgrade after 4 attempt(s)'
  source: https://github.com/fluxcd/helm-controller/blob/v1.6.3/internal/reconcile/atomic_release.go
- id: kubernetes-failed-verify-sops-data-integrity
  says: 'failed to verify sops data integrity'
  lasts: true
  means: 'an encrypted file was changed without SOPS, so Flux does not trust it'
  cure: 'Take the last good version of the file from Git, and make the change again with "sops FILE". Secrets that are in the cluster already stay as they are.'
  seen: 'decryption failed for ''rook-ceph-config'': failed to verify sops data integrity: expected mac ''A1'', got ''B2'''
  source: https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/decryptor/decryptor.go
- id: kubernetes-helm-repos-not-permitted-project
  says: 'helm repos {repos} are not permitted in project ''{project}'''
  lasts: true
  means: the chart depends on charts from {repos}, which the Argo CD project {project} does not allow
  cure: Add {repos} to sourceRepos of AppProject {project}. The operator chart of Rook pulls one from https://ceph.github.io/ceph-csi-operator when it is built from Git; the published chart includes it.
  run:
  - {changes: 'kubectl -n <namespace> edit appproject {project}', if: 'in the namespace of Argo CD', hazard: loosen-security}
  seen: 'helm repos https://ceph.github.io/ceph-csi-operator are not permitted in project ''storage'''
  source: https://github.com/argoproj/argo-cd/blob/0001e1f327ec9d8085c1361ec769d48ea66b244e/reposerver/repository/repository.go
- id: kubernetes-kustomization-path-not-found
  says: 'kustomization path not found'
  lasts: true
  means: the directory that spec.path of the Flux Kustomization specifies is not in the repository
  cure: Find the directory and branch that hold these manifests now, and check with "flux diff kustomization" that none is missing there. Nothing is deleted meanwhile.
  risky:
    loses: 'with prune: true, Flux deletes every object that the new directory lacks, including PVCs and pools, so disable prune first'
    advice: Correct spec.path (it is relative to the root of the repository), or the branch of the GitRepository.
  run:
  - {changes: 'kubectl -n <namespace> edit kustomizations.kustomize.toolkit.fluxcd.io <name>', if: 'if the new directory has all objects or prune is off, to correct spec.path, unless Git holds this Kustomization, too'}
  seen: 'kustomization path not found: stat /tmp/kustomization-1834/clusters/prod/storage: no such file or directory'
  source: https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go
- id: kubernetes-mapping-key-already-defined-line
  says: 'mapping key "{key}" already defined at line'
  releases: 'rook >=1.18.5, rook <1.18.6'
  lasts: true
  means: the Rook 1.18.5 charts write the label {key} twice, which Flux, Kustomize and other strict parsers refuse
  cure: Use the charts of Rook 1.18.6 or later. The cluster itself is not touched, since nothing was applied.
  seen: 'Helm upgrade failed: error while running post render on files: yaml: unmarshal errors: line 30: mapping key "operator" already defined at line 28'
  source: https://github.com/rook/rook/commit/ca6a2cbff
- id: kubernetes-missing-target-release-rollback-cannot-remediate
  says: 'missing target release for rollback: cannot remediate failed release'
  lasts: true
  means: the upgrade of this HelmRelease failed, and the earlier release that Flux would roll back to is no longer stored
  cure: Check the Released condition for why the upgrade failed, and fix that. Then let Flux retry with "flux reconcile helmrelease NAME --force".
  run:
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --force', if: 'after the repair'}
  seen: 'missing target release for rollback: cannot remediate failed release'
  source: https://github.com/fluxcd/helm-controller/blob/v1.6.3/internal/reconcile/atomic_release.go
- id: kubernetes-namespace-not-managed
  says: 'namespace "{namespace}" for {kind} "{name}" is not managed'
  lasts: true
  means: Argo CD was configured to manage certain namespaces of this cluster only, and {namespace} is not one of them
  cure: 'Add {namespace} to the namespaces in the Secret of the cluster in Argo CD, or empty that list to let it manage all. {kind} {name} is left as it is until then.'
  run:
  - {changes: 'argocd cluster set <cluster> --namespace <namespaces so far> --namespace {namespace}', if: 'with all namespaces that it shall manage', hazard: loosen-security}
  seen: 'ComparisonError: failed to get cluster info: namespace "rook-ceph" for CephCluster "rook-ceph" is not managed'
  source: https://github.com/argoproj/argo-cd/blob/00f25e40a74e1706eb9fc3674d3c5dd160c0328b/gitops-engine/pkg/cache/cluster.go
- id: kubernetes-namespaces-not-found
  says: 'namespaces "{namespace}" not found'
  lasts: true
  means: the namespace {namespace} does not exist, so nothing can be created in it
  cure: 'Create it, or let the tool do so: --create-namespace for Helm, CreateNamespace=true in syncOptions of Argo CD, createNamespace: true under spec.install of a HelmRelease. If it existed before, find out who deleted it: all PVCs in it are gone too.'
  run:
  - {changes: 'kubectl create namespace {namespace}', if: 'if the name is right'}
  seen: 'Error from server (NotFound): error when creating "cluster.yaml": namespaces "rook-ceph" not found'
  source: https://github.com/argoproj/argo-cd/blob/0e1fc50cd7c676466984807283c9f942560be4dc/gitops-engine/pkg/utils/kube/resource_ops.go
- id: kubernetes-no-chart-version-matching-found
  says: 'no ''{chart}'' chart with version matching ''{version}'' found'
  lasts: true
  means: the Helm repository has no version {version} of the chart {chart}
  cure: Correct the version in the HelmRelease, never to one older than is installed, and for Rook at most one minor version newer. Rook writes it with a v, and preview versions may be in another repository.
  run:
  - {changes: 'kubectl -n <namespace> edit helmreleases.helm.toolkit.fluxcd.io <name>', if: 'to correct spec.chart.spec.version, unless Git holds this HelmRelease'}
  seen: 'chart pull error: failed to get chart version for remote reference: no ''rook-ceph'' chart with version matching ''1.18.99'' found'
  source: https://github.com/fluxcd/source-controller/blob/v1.9.1/internal/helm/repository/chart_repository.go
- id: kubernetes-no-matching-service-account-found-destination-server
  says: 'no matching service account found for destination server {server} and namespace {namespace}'
  lasts: true
  means: Argo CD is set to impersonate a service account here, and the project names none for namespace {namespace} on {server}
  cure: Add server, namespace and a service account to destinationServiceAccounts of the AppProject. For Rook this account needs permission to create CRDs, ClusterRoles and StorageClasses.
  run:
  - {changes: 'kubectl -n <namespace of Argo CD> edit appproject <project>', if: 'to add an entry to destinationServiceAccounts', hazard: loosen-security}
  seen: 'no matching service account found for destination server https://kubernetes.default.svc and namespace rook-ceph'
  source: https://github.com/argoproj/argo-cd/blob/master/controller/sync.go
- id: kubernetes-not-permitted-project
  says:
  - 'is not permitted in project {project}'
  - 'is not permitted in project ''{project}'''
  lasts: true
  means: 'the Argo CD project {project} does not allow this kind of object, namespace or repository'
  cure: 'Add what the message names to AppProject {project}: clusterResourceWhitelist for objects without a namespace (StorageClass, CRD, ClusterRole), destinations for namespaces, sourceRepos for repositories.'
  run:
  - {changes: 'kubectl -n <namespace> edit appproject {project}', if: 'in the namespace of Argo CD', hazard: loosen-security}
  seen:
  - 'resource storage.k8s.io:StorageClass is not permitted in project storage'
  - 'application repo https://charts.rook.io/release is not permitted in project ''storage'''
  source:
  - https://github.com/argoproj/argo-cd/blob/master/controller/sync.go
  - https://github.com/argoproj/argo-cd/blob/0017d06856f067f1072c0a7dba931340ddc6fc38/util/argo/argo.go
- id: kubernetes-oci-url-scheme-cannot-used-default-helmrepository
  says: '''oci'' URL scheme cannot be used with ''default'' HelmRepository type'
  lasts: true
  means: the address of this HelmRepository begins with oci://, and its type does not match
  cure: 'Set spec.type: oci on the HelmRepository, or use an OCIRepository for the chart.'
  run:
  - {changes: 'kubectl -n <namespace> patch helmrepositories.source.toolkit.fluxcd.io <name> --type merge -p ''{"spec":{"type":"oci"}}''', if: 'unless Git holds this HelmRepository'}
  seen: '''oci'' URL scheme cannot be used with ''default'' HelmRepository type'
  source: https://github.com/fluxcd/source-controller/blob/v1.9.1/internal/controller/helmrepository_controller.go
- id: kubernetes-part-applications
  says: 'is part of applications {first} and {second}'
  lasts: true
  means: two Argo CD applications, {first} and {second}, contain the same object and overwrite each other
  cure: Disable prune for both applications, and decide which of them keeps the object.
  risky:
    loses: an application that prunes deletes the object, and a PVC or pool its data with it, so keep prune off until only the other one tracks it
    advice: Then remove the object from the other application.
  run:
  - {changes: 'argocd app set <application> --auto-prune=false', if: 'before the object is removed from one, for each of the two'}
  seen: 'SharedResourceWarning: StorageClass/rook-ceph-block is part of applications argocd/rook and argocd/cluster-base'
  source: https://github.com/argoproj/argo-cd/blob/0070a1438641041da0a2919af69eb81280c6a7ca/controller/state.go
- id: kubernetes-post-build-failed
  says: 'post build failed for ''{...}/{name}'':'
  lasts: true
  means: Flux substitutes its variables into the manifests, and {name} contains shell or Ceph variables that it cannot replace
  cure: 'Annotate {name} with kustomize.toolkit.fluxcd.io/substitute: disabled, or double the dollar sign of what should stay literal. If a variable of yours is really missing, add it to postBuild.substitute.'
  seen: 'post build failed for ''ConfigMap.v1.[noGrp]/toolbox-script'': variable substitution failed'
  source: https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go
- id: kubernetes-skipping-auto-sync-failed-previous-attempt
  says: 'Skipping auto-sync: failed previous sync attempt to'
  means: Argo CD failed to apply this commit, and does not retry the same one automatically
  cure: Read the message of the last sync and fix its cause. Then sync by hand, or push a new commit. A limit for retries in syncPolicy.retry helps where objects must wait for each other, as those of Rook do for its CRDs.
  run:
  - {changes: 'argocd app sync <application>', if: 'after the repair'}
  seen: 'Skipping auto-sync: failed previous sync attempt to [1f2e3d4] and will not retry for [1f2e3d4]'
  source: https://github.com/argoproj/argo-cd/blob/001c2272222aa353df6a80715fea402207f596e7/controller/appcontroller.go
- id: kubernetes-sops-encrypted-configuring-decryption-required
  says: 'is SOPS encrypted, configuring decryption is required'
  lasts: true
  means: a Secret in the repository is encrypted, and the Flux Kustomization is not configured to decrypt it
  cure: 'Add spec.decryption with provider: sops and a secretRef to the Secret with the private key to that Kustomization; every Kustomization needs its own.'
  run:
  - {changes: 'kubectl -n <namespace> patch kustomizations.kustomize.toolkit.fluxcd.io <name> --type merge -p ''{"spec":{"decryption":{"provider":"sops","secretRef":{"name":"<secret>"}}}}''', if: 'unless Git holds this Kustomization, too'}
  seen: 'Secret/rook-ceph/s3-keys is SOPS encrypted, configuring decryption is required for this secret to be reconciled'
  source: https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go
- id: kubernetes-source-artifact-not-found-retrying
  says: 'Source artifact not found, retrying'
  means: 'Flux has not fetched the source of these manifests: the repository or bucket cannot be read'
  cure: 'Check the GitRepository, OCIRepository or HelmRepository that sourceRef specifies: its message shows whether the authentication, the branch or the network is wrong.'
  seen: 'Source artifact not found, retrying in 30s'
  source: https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go
- id: kubernetes-timeout-waiting-cephcluster-status
  says: 'timeout waiting for: [CephCluster/{where}/{name} status:'
  lasts: true
  means: 'Flux waits for the CephCluster {name} to be ready, and that took longer than its timeout'
  cure: 'First check what the CephCluster itself reports: if it is still being created, Flux retries. Set spec.timeout of the Kustomization to 15m or more, and judge the cluster by status.ceph.health in healthCheckExprs.'
  run:
  - {changes: 'kubectl -n <namespace> patch kustomizations.kustomize.toolkit.fluxcd.io <kustomization> --type merge -p ''{"spec":{"timeout":"15m"}}''', if: 'unless Git holds this Kustomization, too'}
  seen: 'health check failed after 5m0s: timeout waiting for: [CephCluster/rook-ceph/rook-ceph status: ''InProgress'']'
  source: https://github.com/buroa/k8s-gitops/blob/main/kubernetes/apps/rook-ceph/rook-ceph/ks.yaml
