# The fields of Flux's resources up to Flux 2.9, in the notation of rook-fields.yaml.
# No field of `spec` itself is required: a parent Kustomization often patches in defaults.
HelmRelease:
  chart:
    metadata: any
    spec:
      chart: string
      version: string
      interval: string
      reconcileStrategy: one of ChartVersion|Revision
      sourceRef: {apiVersion: string, kind: one of HelmRepository|GitRepository|Bucket, name: string, namespace: string}
      valuesFiles: [string]
      ignoreMissingValuesFiles: boolean
      verify: any
  chartRef: {apiVersion: string, kind: one of OCIRepository|HelmChart|ExternalArtifact, name: string, namespace: string}
  commonMetadata: &metadata {annotations: any, labels: any}
  dependsOn: &dependsOn [{name: string, namespace: string, readyExpr: string, (required): name}]
  driftDetection: {ignore: [any], mode: one of enabled|warn|disabled}
  healthCheckExprs: [any]
  install:
    crds: &crds one of Skip|Create|CreateReplace
    createNamespace: boolean
    disableHooks: boolean
    disableOpenAPIValidation: boolean
    disableSchemaValidation: boolean
    disableTakeOwnership: boolean
    disableWait: boolean
    disableWaitForJobs: boolean
    remediation: {ignoreTestFailures: boolean, remediateLastFailure: boolean, retries: integer}
    replace: boolean
    serverSideApply: boolean
    skipCRDs: boolean
    strategy: &strategy {name: one of RemediateOnFailure|RetryOnFailure, retryInterval: string}
    timeout: string
  interval: string
  kubeConfig: any
  maxHistory: integer
  persistentClient: boolean
  postRenderStrategy: string
  postRenderers: [any]
  releaseName: string
  rollback:
    cleanupOnFail: boolean
    disableHooks: boolean
    disableWait: boolean
    disableWaitForJobs: boolean
    force: boolean
    recreate: boolean
    serverSideApply: string
    timeout: string
  serviceAccountName: string
  storageNamespace: string
  suspend: boolean
  targetNamespace: string
  test: any
  timeout: string
  uninstall: {deletionPropagation: string, disableHooks: boolean, disableWait: boolean, keepHistory: boolean, timeout: string}
  upgrade:
    chartNameChangeStrategy: string
    cleanupOnFail: boolean
    crds: *crds
    disableHooks: boolean
    disableOpenAPIValidation: boolean
    disableSchemaValidation: boolean
    disableTakeOwnership: boolean
    disableWait: boolean
    disableWaitForJobs: boolean
    force: boolean
    preserveValues: boolean
    remediation: {ignoreTestFailures: boolean, remediateLastFailure: boolean, retries: integer, strategy: one of rollback|uninstall}
    serverSideApply: string
    strategy: *strategy
    timeout: string
  values: any
  valuesFrom:
  - kind: one of Secret|ConfigMap
    name: string
    literal: boolean
    optional: boolean
    targetPath: string
    valuesKey: string
    (required): kind name
  waitStrategy: any
Kustomization:
  buildMetadata: [string]
  commonMetadata: *metadata
  components: [string]
  decryption: {provider: string, secretRef: &name {name: string}, serviceAccountName: string}
  deletionPolicy: string
  dependsOn: *dependsOn
  force: boolean
  healthCheckExprs: [any]
  healthChecks: [{apiVersion: string, kind: string, name: string, namespace: string, (required): kind name}]
  ignore: [any]
  ignoreMissingComponents: boolean
  images: [any]
  interval: string
  kubeConfig: any
  namePrefix: string
  nameSuffix: string
  patches: [{patch: string, target: any, (required): patch}]
  path: string
  postBuild:
    substitute: {"*": string}
    substituteFrom: [{kind: one of Secret|ConfigMap, name: string, optional: boolean, (required): kind name}]
    substituteStrategy: string
  prune: boolean
  retryInterval: string
  serviceAccountName: string
  sourceRef: {apiVersion: string, kind: one of GitRepository|OCIRepository|Bucket|ExternalArtifact, name: string, namespace: string}
  suspend: boolean
  targetNamespace: string
  timeout: string
  wait: boolean
OCIRepository:
  certSecretRef: *name
  ignore: string
  insecure: boolean
  interval: string
  layerSelector: {mediaType: string, operation: one of extract|copy}
  provider: string
  proxySecretRef: *name
  ref: {digest: string, semver: string, semverFilter: string, tag: string}
  secretRef: *name
  serviceAccountName: string
  suspend: boolean
  timeout: string
  url: string
  verify: any
HelmRepository:
  accessFrom: any
  certSecretRef: *name
  insecure: boolean
  interval: string
  passCredentials: boolean
  provider: string
  secretRef: *name
  suspend: boolean
  timeout: string
  type: one of default|oci
  url: string
