# What spec of Rook's custom resources may hold. Made by .ci/rook-fields, which says how.
# A field that came later has the first release of each minor one that knows it; -1.21 is the first without it.
releases: [v1.13, v1.21]
CephBlockPool.ceph.rook.io:
  application 1.14.0: string
  compressionMode: "one of |aggressive|force|none|passive"
  crushRoot: string
  deviceClass: string
  enableCrushUpdates 1.15.0: boolean
  enableRBDStats: boolean
  erasureCoded: &erasureCoded
    algorithm: string
    codingChunks: integer
    crushNumFailureDomains 1.20.4: integer
    crushOSDsPerFailureDomain 1.20.4: integer
    dataChunks: integer
    stripeUnit 1.20.0: quantity
    (required): codingChunks dataChunks
  failureDomain: string
  mirroring: &mirroring
    enabled: boolean
    mode: string
    peers: {secretNames: [string]}
    snapshotSchedules: &snapshotSchedules [{interval: string, path: string, startTime: string}]
  name: "one of .mgr|.nfs|.nvmeof|.rgw.root|device_health_metrics"
  parameters: {"*": string}
  quotas: &quotas {maxBytes: integer, maxObjects: integer, maxSize: string}
  replicated: &replicated
    hybridStorage:
      primaryDeviceClass: string
      secondaryDeviceClass: string
      (required): primaryDeviceClass secondaryDeviceClass
    replicasPerFailureDomain: integer
    requireSafeReplicaSize: boolean
    size: integer
    subFailureDomain: string
    targetSizeRatio: number
    (required): size
  statusCheck: &statusCheck
    mirror: &mirror {disabled: boolean, interval: string, timeout: string}
CephBlockPoolRadosNamespace.ceph.rook.io:
  blockPoolName: string
  clusterID 1.18.0: string
  mirroring 1.16.0:
    mode: "one of |image|pool"
    remoteNamespace: string
    snapshotSchedules: *snapshotSchedules
    (required): mode
  name: string
  (required): blockPoolName
CephBucketNotification.ceph.rook.io:
  events:
    - "one of s3:LifecycleExpiration:*|s3:LifecycleExpiration:Delete|s3:LifecycleExpiration:DeleteMarkerCreated|s3:LifecycleTransition|s3:ObjectCreated:*|s3:ObjectCreated:CompleteMultipartUpload|s3:ObjectCreated:Copy|s3:ObjectCreated:Post|s3:ObjectCreated:Put|s3:ObjectLifecycle:Expiration:AbortMultipartUpload|s3:ObjectLifecycle:Expiration:Current|s3:ObjectLifecycle:Expiration:DeleteMarker|s3:ObjectLifecycle:Expiration:NonCurrent|s3:ObjectLifecycle:Transition:Current|s3:ObjectLifecycle:Transition:NonCurrent|s3:ObjectRemoved:*|s3:ObjectRemoved:Delete|s3:ObjectRemoved:DeleteMarkerCreated|s3:ObjectRestore:*|s3:ObjectRestore:Completed|s3:ObjectRestore:Delete|s3:ObjectRestore:Post|s3:ObjectSynced:*|s3:ObjectSynced:Create|s3:ObjectSynced:Delete|s3:ObjectSynced:DeletionMarkerCreated|s3:Replication:*|s3:Replication:Create|s3:Replication:Delete|s3:Replication:DeletionMarkerCreated"
  filter:
    keyFilters: [{name: "one of prefix|regex|suffix", value: string, (required): name value}]
    metadataFilters: &metadataFilters [{name: string, value: string, (required): name value}]
    tagFilters: *metadataFilters
  topic: string
  (required): topic
CephBucketTopic.ceph.rook.io:
  endpoint:
    amqp:
      ackLevel: "one of broker|none|routable|routeable"
      disableVerifySSL: boolean
      exchange: string
      uri: string
      (required): exchange uri
    http: {disableVerifySSL: boolean, sendCloudEvents: boolean, uri: string, (required): uri}
    kafka:
      PasswordSecretRef 1.17.0 -1.21: &PasswordSecretRef {key: string, name: string, optional: boolean, (required): key}
      UserSecretRef 1.17.0 -1.21: *PasswordSecretRef
      ackLevel: "one of broker|none"
      disableVerifySSL: boolean
      mechanism 1.17.0: "one of GSSAPI|OAUTHBEARER|PLAIN|SCRAM-SHA-256|SCRAM-SHA-512"
      passwordSecretRef 1.17.2: *PasswordSecretRef
      uri: string
      useSSL: boolean
      userSecretRef 1.17.2: *PasswordSecretRef
      (required): uri
  objectStoreName: string
  objectStoreNamespace: string
  opaqueData: string
  persistent: boolean
  (required): endpoint objectStoreName objectStoreNamespace
CephCOSIDriver.ceph.rook.io:
  deploymentStrategy: "one of Always|Auto|Never"
  image: string
  objectProvisionerImage: string
  placement: &placement
    nodeAffinity: &nodeAffinity
      preferredDuringSchedulingIgnoredDuringExecution:
        - preference: &preference
            matchExpressions: &matchExpressions [{key: string, operator: string, values: [string], (required): key operator}]
            matchFields: *matchExpressions
          weight: integer
          (required): preference weight
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - *preference
        (required): nodeSelectorTerms
    podAffinity: &podAffinity
      preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm: &podAffinityTerm
            labelSelector: &labelSelector
              matchExpressions: *matchExpressions
              matchLabels: {"*": string}
            matchLabelKeys 1.14.0: [string]
            mismatchLabelKeys 1.14.0: [string]
            namespaceSelector: *labelSelector
            namespaces: [string]
            topologyKey: string
            (required): topologyKey
          weight: integer
          (required): podAffinityTerm weight
      requiredDuringSchedulingIgnoredDuringExecution:
        - *podAffinityTerm
    podAntiAffinity: *podAffinity
    tolerations: &tolerations
      - effect: string
        key: string
        operator: string
        tolerationSeconds: integer
        value: string
    topologySpreadConstraints: &topologySpreadConstraints
      - labelSelector: *labelSelector
        matchLabelKeys: [string]
        maxSkew: integer
        minDomains: integer
        nodeAffinityPolicy: string
        nodeTaintsPolicy: string
        topologyKey: string
        whenUnsatisfiable: string
        (required): maxSkew topologyKey whenUnsatisfiable
  resources: &resources
    claims: [{name: string, request 1.15.0: string, (required): name}]
    limits: {"*": quantity}
    requests: {"*": quantity}
CephClient.ceph.rook.io:
  caps: {"*": string}
  name: string
  removeSecret 1.17.6: boolean
  secretName 1.17.6: string
  security 1.18.0:
    cephx: &cephx
      keyGeneration: integer
      keyRotationPolicy: "one of |Disabled|KeyGeneration"
      keyType 1.19.9 1.20.5: "one of aes|aes256k"
  (required): caps
CephCluster.ceph.rook.io:
  annotations: {"*": {"*": string}}
  cephConfig: {"*": {"*": string}}
  cephConfigFromSecret 1.17.1:
    "*": &each
      "*": *PasswordSecretRef
  cephVersion:
    allowUnsupported: boolean
    image: string
    imagePullPolicy: "one of |Always|IfNotPresent|Never"
  cleanupPolicy:
    allowUninstallWithVolumes: boolean
    confirmation: "one of |yes-really-destroy-data"
    sanitizeDisks: {dataSource: "one of random|zero", iteration: integer, method: "one of complete|quick"}
    wipeDevicesFromOtherClusters 1.17.5: boolean
  continueUpgradeAfterChecksEvenIfNotHealthy: boolean
  crashCollector: {daysToRetain: integer, disable: boolean}
  csi:
    cephfs: {fuseMountOptions: string, kernelMountOptions: string}
    readAffinity: {crushLocationLabels: [string], enabled: boolean}
    skipUserCreation 1.17.6: boolean
  dashboard:
    enabled: boolean
    port: integer
    prometheusEndpoint: string
    prometheusEndpointSSLVerify: boolean
    ssl: boolean
    urlPrefix: string
  dataDirHostPath: string
  disruptionManagement:
    machineDisruptionBudgetNamespace: string
    manageMachineDisruptionBudgets: boolean
    managePodBudgets: boolean
    osdMaintenanceTimeout: integer
    pgHealthCheckTimeout: integer
    pgHealthyRegex: string
  external: {enable: boolean}
  healthCheck:
    daemonHealth:
      mon: *mirror
      osd: *mirror
      status: *mirror
    livenessProbe: &livenessProbe
      "*": &each22
        disabled: boolean
        probe:
          exec: {command: [string]}
          failureThreshold: integer
          grpc: {port: integer, service: string, (required): port}
          httpGet:
            host: string
            httpHeaders: *metadataFilters
            path: string
            port: quantity
            scheme: string
            (required): port
          initialDelaySeconds: integer
          periodSeconds: integer
          successThreshold: integer
          tcpSocket: {host: string, port: quantity, (required): port}
          terminationGracePeriodSeconds: integer
          timeoutSeconds: integer
    muteHealthWarning 1.19.10 1.20.2: {"*": {policy: "one of mute|unmute", (required): policy}}
    startupProbe: *livenessProbe
  labels: {"*": {"*": string}}
  logCollector:
    enabled: boolean
    maxLogSize: quantity
    periodicity: "one of |1d|1h|24h|daily|hourly|monthly|weekly"
  mgr:
    allowMultiplePerNode: boolean
    count: integer
    hostNetwork 1.18.7: boolean
    modules:
      - enabled: boolean
        name: string
        settings 1.14.5: {balancerMode: "one of |crush-compat|read|upmap|upmap-read"}
  mon:
    allowMultiplePerNode: boolean
    count: integer
    externalMonIDs 1.17.0: [string]
    failureDomainLabel: string
    floatingMon 1.20.0: {configmapName: string, name: string, (required): configmapName name}
    stretchCluster:
      failureDomainLabel: string
      subFailureDomain: string
      zones: &zones
        - arbiter: boolean
          name: string
          volumeClaimTemplate: &volumeClaimTemplate
            apiVersion -1.21: string
            kind -1.21: string
            metadata:
              annotations: {"*": string}
              finalizers: [string]
              labels: {"*": string}
              name: string
              namespace: string
            spec:
              accessModes: [string]
              dataSource: &dataSource {apiGroup: string, kind: string, name: string, (required): kind name}
              dataSourceRef: &dataSourceRef {apiGroup: string, kind: string, name: string, namespace: string, (required): kind name}
              resources:
                claims -1.21:
                  - &claims {name: string, (required): name}
                limits: {"*": quantity}
                requests: {"*": quantity}
              selector: *labelSelector
              storageClassName: string
              volumeAttributesClassName 1.14.0: string
              volumeMode: string
              volumeName: string
            status -1.21:
              accessModes: [string]
              allocatedResourceStatuses: {"*": string}
              allocatedResources: {"*": quantity}
              capacity: {"*": quantity}
              conditions:
                - lastProbeTime: string
                  lastTransitionTime: string
                  message: string
                  reason: string
                  status: string
                  type: string
                  (required): status type
              phase: string
    volumeClaimTemplate: *volumeClaimTemplate
    zones: *zones
  monitoring:
    enabled: boolean
    exporter 1.15.2:
      hostNetwork 1.16.9 1.17.6: boolean
      perfCountersPrioLimit: integer
      port 1.19.3: integer
      statsPeriodSeconds: integer
    externalMgrEndpoints:
      - hostname: string
        ip: string
        nodeName: string
        targetRef:
          apiVersion: string
          fieldPath: string
          kind: string
          name: string
          namespace: string
          resourceVersion: string
          uid: string
        (required): ip
    externalMgrPrometheusPort: integer
    interval: string
    metricsDisabled: boolean
    port: integer
  network:
    addressRanges: {cluster: [string], public: [string]}
    connections: {compression: {enabled: boolean}, encryption: {enabled: boolean}, requireMsgr2: boolean}
    dualStack: boolean
    hostNetwork: boolean
    ipFamily: "one of IPv4|IPv6"
    multiClusterService: {clusterID: string, enabled: boolean}
    provider: "one of |host|multus"
    selectors: {"*": string}
  placement:
    "*": *placement
  priorityClassNames: {"*": string}
  removeOSDsIfOutAndSafeToRemove: boolean
  resources:
    "*": *resources
  security:
    cephx 1.18.0:
      allowedCiphers 1.19.9 1.20.5: ["one of aes|aes256k"]
      csi:
        keepPriorKeyCountMax: integer
        keyGeneration: integer
        keyRotationPolicy: "one of |Disabled|KeyGeneration"
        keyType 1.19.9 1.20.5: "one of aes|aes256k"
      daemon: *cephx
      rbdMirrorPeer: *cephx
    keyRotation: &keyRotation {enabled: boolean, schedule: string}
    kms: &kms {connectionDetails: {"*": string}, tokenSecretName: string}
  skipUpgradeChecks: boolean
  storage:
    allowDeviceClassUpdate 1.15.0: boolean
    allowOsdCrushWeightUpdate 1.15.0: boolean
    backfillFullRatio 1.14.5: number
    config: {"*": string}
    deviceFilter: string
    devicePathFilter: string
    devices: &devices [{config: {"*": string}, fullpath: string, name: string}]
    flappingRestartIntervalHours: integer
    fullRatio 1.14.5: number
    migration 1.16.0: {confirmation: "one of |yes-really-migrate-osds"}
    nearFullRatio 1.14.5: number
    nodes:
      - config: {"*": string}
        deviceFilter: string
        devicePathFilter: string
        devices: *devices
        name: string
        resources: *resources
        useAllDevices: boolean
        volumeClaimTemplates: &volumeClaimTemplates
          - *volumeClaimTemplate
    onlyApplyOSDPlacement: boolean
    osdMaxUpdatesInParallel 1.18.7: integer
    scheduleAlways 1.15.5: boolean
    storageClassDeviceSets:
      - config: {"*": string}
        count: integer
        encrypted: boolean
        name: string
        placement: *placement
        portable: boolean
        preparePlacement: *placement
        resources: *resources
        schedulerName: string
        tuneDeviceClass: boolean
        tuneFastDeviceClass: boolean
        volumeClaimTemplates: *volumeClaimTemplates
        (required): count name volumeClaimTemplates
    store: {type: "one of bluestore|bluestore-rdr", updateStore: "one of |yes-really-update-store"}
    useAllDevices: boolean
    useAllNodes: boolean
    volumeClaimTemplates: *volumeClaimTemplates
  upgradeOSDRequiresHealthyPGs 1.14.1: boolean
  waitTimeoutForHealthyOSDInMinutes: integer
CephConnection.csi.ceph.io 1.15.0:
  monitors: [string]
  rbdMirrorDaemonCount: integer
  readAffinity: {crushLocationLabels: [string]}
  (required): monitors
CephFilesystem.ceph.rook.io:
  dataPools:
    - application 1.14.0: string
      compressionMode: "one of |aggressive|force|none|passive"
      crushRoot: string
      deviceClass: string
      enableCrushUpdates 1.15.0: boolean
      enableRBDStats: boolean
      erasureCoded: *erasureCoded
      failureDomain: string
      mirroring: *mirroring
      name: string
      parameters: {"*": string}
      quotas: *quotas
      replicated: *replicated
      statusCheck: *statusCheck
  metadataPool:
    application 1.14.0: string
    compressionMode: "one of |aggressive|force|none|passive"
    crushRoot: string
    deviceClass: string
    enableCrushUpdates 1.15.0: boolean
    enableRBDStats: boolean
    erasureCoded: *erasureCoded
    failureDomain: string
    mirroring: *mirroring
    name 1.15.7: string
    parameters: {"*": string}
    quotas: *quotas
    replicated: *replicated
    statusCheck: *statusCheck
  metadataServer:
    activeCount: integer
    activeStandby: boolean
    annotations: {"*": string}
    cacheMemoryLimitFactor 1.18.5: number
    cacheMemoryRequestFactor 1.18.5: number
    labels: {"*": string}
    livenessProbe: *each22
    placement: *placement
    priorityClassName: string
    resources: *resources
    startupProbe: *each22
    (required): activeCount
  mirroring:
    enabled: boolean
    peers: {secretNames: [string]}
    snapshotRetention: [{duration: string, path: string}]
    snapshotSchedules: *snapshotSchedules
  preserveFilesystemOnDelete: boolean
  preservePoolNames 1.15.7: boolean
  preservePoolsOnDelete: boolean
  statusCheck: *statusCheck
  (required): dataPools metadataPool metadataServer
CephFilesystemMirror.ceph.rook.io:
  annotations: {"*": string}
  labels: {"*": string}
  placement: *placement
  priorityClassName: string
  resources: *resources
CephFilesystemSubVolumeGroup.ceph.rook.io:
  clusterID 1.18.0: string
  csiMetadataRadosNamespace 1.19.5: string
  dataPoolName 1.14.1: string
  filesystemName: string
  name: string
  pinning: {distributed: integer, export: integer, random: number}
  quota 1.14.1: quantity
  (required): filesystemName
CephNFS.ceph.rook.io:
  rados: {namespace: string, pool: string}
  security:
    kerberos:
      configFiles: &configFiles
        volumeSource: &volumeSource
          configMap: &configMap
            defaultMode: integer
            items: &items [{key: string, mode: integer, path: string, (required): key path}]
            name: string
            optional: boolean
          emptyDir: &emptyDir {medium: string, sizeLimit: quantity}
          hostPath: &hostPath {path: string, type: string, (required): path}
          persistentVolumeClaim: &persistentVolumeClaim {claimName: string, readOnly: boolean, (required): claimName}
          projected:
            defaultMode: integer
            sources:
              - clusterTrustBundle 1.14.0: &clusterTrustBundle
                  labelSelector: *labelSelector
                  name: string
                  optional: boolean
                  path: string
                  signerName: string
                  (required): path
                configMap: &configMap40
                  items: *items
                  name: string
                  optional: boolean
                downwardAPI: &downwardAPI
                  items: &items42
                    - fieldRef: {apiVersion: string, fieldPath: string, (required): fieldPath}
                      mode: integer
                      path: string
                      resourceFieldRef: {containerName: string, divisor: quantity, resource: string, (required): resource}
                      (required): path
                podCertificate 1.19.0: &podCertificate
                  certificateChainPath: string
                  credentialBundlePath: string
                  keyPath: string
                  keyType: string
                  maxExpirationSeconds: integer
                  signerName: string
                  userAnnotations 1.19.1: {"*": string}
                  (required): keyType signerName
                secret: *configMap40
                serviceAccountToken: &serviceAccountToken {audience: string, expirationSeconds: integer, path: string, (required): path}
          secret: &secret
            defaultMode: integer
            items: *items
            optional: boolean
            secretName: string
      domainName: string
      keytabFile: *configFiles
      principalName: string
    sssd:
      sidecar:
        additionalFiles:
          - subPath: string
            volumeSource: *volumeSource
            (required): subPath volumeSource
        debugLevel: integer
        image: string
        resources: *resources
        sssdConfigFile: *configFiles
        (required): image
  server:
    active: integer
    annotations: {"*": string}
    hostNetwork: boolean
    image 1.18.10 1.19.1: string
    imagePullPolicy 1.18.10 1.19.1: "one of |Always|IfNotPresent|Never"
    labels: {"*": string}
    livenessProbe: *each22
    logLevel: string
    placement: *placement
    port 1.20.3: integer
    priorityClassName: string
    resources: *resources
    (required): active
  (required): server
CephNVMeOFGateway.ceph.rook.io 1.19.0:
  annotations: {"*": string}
  configMapRef: string
  group: string
  hostNetwork: boolean
  image: string
  instances: integer
  labels: {"*": string}
  livenessProbe: *each22
  nvmeofConfig: {"*": {"*": string}}
  placement:
    nodeAffinity: *nodeAffinity
    podAffinity: &podAffinity46
      preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm: &podAffinityTerm47
            labelSelector: *labelSelector
            matchLabelKeys: [string]
            mismatchLabelKeys: [string]
            namespaceSelector: *labelSelector
            namespaces: [string]
            topologyKey: string
            (required): topologyKey
          weight: integer
          (required): podAffinityTerm weight
      requiredDuringSchedulingIgnoredDuringExecution:
        - *podAffinityTerm47
    podAntiAffinity: *podAffinity46
    tolerations: *tolerations
    topologySpreadConstraints: *topologySpreadConstraints
  pool -1.21: string
  ports: {discoveryPort: integer, gatewayPort: integer, ioPort: integer, monitorPort: integer}
  priorityClassName: string
  resources: &resources48
    claims: [{name: string, request: string, (required): name}]
    limits: {"*": quantity}
    requests: {"*": quantity}
  (required): group instances
CephObjectRealm.ceph.rook.io: {defaultRealm 1.17.8: boolean, pull: {endpoint: string}}
CephObjectStore.ceph.rook.io:
  allowUsersInNamespaces: [string]
  auth 1.15.0:
    keystone:
      acceptedRoles: [string]
      implicitTenants: string
      revocationInterval: integer
      serviceUserSecretName: string
      tokenCacheSize: integer
      url: string
      (required): acceptedRoles serviceUserSecretName url
  dataPool: &dataPool
    application 1.14.0: string
    compressionMode: "one of |aggressive|force|none|passive"
    crushRoot: string
    deviceClass: string
    enableCrushUpdates 1.15.0: boolean
    enableRBDStats: boolean
    erasureCoded: *erasureCoded
    failureDomain: string
    mirroring: *mirroring
    parameters: {"*": string}
    quotas: *quotas
    replicated: *replicated
    statusCheck: *statusCheck
  defaultRealm 1.17.8: boolean
  gateway:
    additionalVolumeMounts 1.15.1:
      - subPath: string
        volumeSource:
          configMap: *configMap
          emptyDir: *emptyDir
          hostPath: *hostPath
          persistentVolumeClaim: *persistentVolumeClaim
          projected:
            defaultMode: integer
            sources:
              - clusterTrustBundle: *clusterTrustBundle
                configMap: *configMap40
                downwardAPI: *downwardAPI
                podCertificate 1.19.0: *podCertificate
                secret: *configMap40
                serviceAccountToken: *serviceAccountToken
          secret: *secret
        (required): subPath volumeSource
    annotations: {"*": string}
    caBundleRef: string
    dashboardEnabled: boolean
    disableMultisiteSyncTraffic: boolean
    externalRgwEndpoints: [{hostname: string, ip: string}]
    hostNetwork: boolean
    instances: integer
    labels: {"*": string}
    opsLogSidecar 1.16.0:
      resources: *resources48
    placement: *placement
    port: integer
    priorityClassName: string
    readAffinity 1.17.0: {type: "one of balance|default|localize", (required): type}
    resources: *resources
    rgwCommandFlags 1.16.0: {"*": string}
    rgwConfig 1.16.0: {"*": string}
    rgwConfigFromSecret 1.16.5: *each
    securePort: integer
    service: {annotations: {"*": string}, labels 1.19.4: {"*": string}}
    sslCertificateRef: string
  healthCheck:
    readinessProbe: *each22
    startupProbe: *each22
  hosting 1.14.0:
    advertiseEndpoint 1.15.0: {dnsName: string, port: integer, useTls: boolean, (required): dnsName port useTls}
    dnsNames: [string]
  metadataPool: *dataPool
  preservePoolsOnDelete: boolean
  protocols 1.15.0:
    enableAPIs 1.16.0: ["one of admin|iam|notifications|s3|s3website|sts|swift|swift_auth"]
    s3: {authUseKeystone: boolean, enabled: boolean}
    swift: {accountInUrl: boolean, urlPrefix: string, versioningEnabled: boolean}
  security:
    cipherSuites 1.20.0: [string]
    ciphers 1.20.0: [string]
    keyRotation: *keyRotation
    kms: *kms
    s3: *kms
    sslOptions 1.20.0:
      defaultWorkarounds: boolean
      noCompression: boolean
      singleDiffieHellmanUse: boolean
      sslv2: boolean
      sslv3: boolean
      tlsv1_0: boolean
      tlsv1_1: boolean
      tlsv1_2: boolean
    tlsGroups 1.20.0: [string]
  sharedPools 1.14.0: &sharedPools
    dataPoolName: string
    metadataPoolName: string
    poolPlacements 1.15.5:
      - dataNonECPoolName: string
        dataPoolName: string
        default: boolean
        metadataPoolName: string
        name: string
        storageClasses: [{dataPoolName: string, name: string, (required): dataPoolName name}]
        (required): dataPoolName metadataPoolName name
    preserveRadosNamespaceDataOnDelete: boolean
  zone: *claims
CephObjectStoreAccount.ceph.rook.io 1.20.0:
  accountID: string
  name: string
  rootUser: {displayName: string, skipCreate: boolean}
  store: string
  (required): store
CephObjectStoreUser.ceph.rook.io:
  accountRef 1.20.0: *claims
  capabilities:
    accounts 1.21.0: "one of *|read|read, write|write"
    amz-cache: "one of *|read|read, write|write"
    bilog: "one of *|read|read, write|write"
    bucket: "one of *|read|read, write|write"
    buckets: "one of *|read|read, write|write"
    datalog: "one of *|read|read, write|write"
    info: "one of *|read|read, write|write"
    mdlog: "one of *|read|read, write|write"
    metadata: "one of *|read|read, write|write"
    oidc-provider: "one of *|read|read, write|write"
    ratelimit: "one of *|read|read, write|write"
    roles: "one of *|read|read, write|write"
    usage: "one of *|read|read, write|write"
    user: "one of *|read|read, write|write"
    user-policy: "one of *|read|read, write|write"
    userInfoWithoutKeys 1.21.0: "one of *|read|read, write|write"
    users: "one of *|read|read, write|write"
    zone: "one of *|read|read, write|write"
  clusterNamespace: string
  displayName: string
  keys 1.17.0:
    - accessKeyRef: *PasswordSecretRef
      secretKeyRef: *PasswordSecretRef
  opMask 1.19.2: ["one of delete|read|write"]
  quotas: {maxBuckets: integer, maxObjects: integer, maxSize: quantity}
  store: string
CephObjectZone.ceph.rook.io:
  customEndpoints: [string]
  dataPool: *dataPool
  metadataPool: *dataPool
  preservePoolsOnDelete: boolean
  sharedPools 1.14.0: *sharedPools
  zoneGroup: string
  (required): zoneGroup
CephObjectZoneGroup.ceph.rook.io: {realm: string, (required): realm}
CephRBDMirror.ceph.rook.io:
  annotations: {"*": string}
  count: integer
  labels: {"*": string}
  peers: {secretNames: [string]}
  placement: *placement
  priorityClassName: string
  resources: *resources
  (required): count
ClientProfile.csi.ceph.io 1.15.0:
  cephConnectionRef: {name: string}
  cephFs:
    cephCsiSecrets 1.18.0: &cephCsiSecrets {controllerPublishSecret: {name: string, namespace: string}}
    fuseMountOptions: {"*": string}
    kernelMountOptions: {"*": string}
    radosNamespace 1.18.0: string
    subVolumeGroup: string
  nfs: {}
  nvmeof 1.19.3:
    cephCsiSecrets: *cephCsiSecrets
    radosNamespace: string
  rbd:
    cephCsiSecrets 1.18.0: *cephCsiSecrets
    radosNamespace: string
  (required): cephConnectionRef
ClientProfileMapping.csi.ceph.io 1.15.0:
  mappings:
    - {blockPoolIdMapping: [[string]], localClientProfile: string, remoteClientProfile: string}
Driver.csi.ceph.io 1.15.0: &Driver
  attachRequired: boolean
  cephFsClientType: "one of autodetect|kernel"
  clusterName: string
  controllerPlugin:
    affinity: &affinity
      nodeAffinity: *nodeAffinity
      podAffinity: *podAffinity46
      podAntiAffinity: *podAffinity46
    annotations: {"*": string}
    containerExtraArgs 1.20.0: {"*": [string]}
    deploymentStrategy 1.16.3: &deploymentStrategy {rollingUpdate: {maxSurge: quantity, maxUnavailable: quantity}, type: string}
    hostNetwork 1.18.0: boolean
    imagePullPolicy: string
    labels: {"*": string}
    priorityClassName: string
    privileged: boolean
    replicas: integer
    resources:
      addons: &addons
        claims: [{name: string, request 1.18.0: string, (required): name}]
        limits: {"*": quantity}
        requests: {"*": quantity}
      attacher: *addons
      liveness: *addons
      logRotator: *addons
      omapGenerator: *addons
      plugin: *addons
      provisioner: *addons
      resizer: *addons
      snapshotter: *addons
    serviceAccountName: string
    tolerations: *tolerations
    volumes: &volumes
      - mount:
          mountPath: string
          mountPropagation: string
          name: string
          readOnly: boolean
          recursiveReadOnly: string
          subPath: string
          subPathExpr: string
          (required): mountPath name
        volume:
          awsElasticBlockStore:
            fsType: string
            partition: integer
            readOnly: boolean
            volumeID: string
            (required): volumeID
          azureDisk:
            cachingMode: string
            diskName: string
            diskURI: string
            fsType: string
            kind: string
            readOnly: boolean
            (required): diskName diskURI
          azureFile:
            readOnly: boolean
            secretName: string
            shareName: string
            (required): secretName shareName
          cephfs:
            monitors: [string]
            path: string
            readOnly: boolean
            secretFile: string
            secretRef: {name: string}
            user: string
            (required): monitors
          cinder:
            fsType: string
            readOnly: boolean
            secretRef: {name: string}
            volumeID: string
            (required): volumeID
          configMap: *configMap
          csi:
            driver: string
            fsType: string
            nodePublishSecretRef: {name: string}
            readOnly: boolean
            volumeAttributes: {"*": string}
            (required): driver
          downwardAPI:
            defaultMode: integer
            items: *items42
          emptyDir: *emptyDir
          ephemeral:
            volumeClaimTemplate:
              metadata: {}
              spec:
                accessModes: [string]
                dataSource: *dataSource
                dataSourceRef: *dataSourceRef
                resources: {limits: {"*": quantity}, requests: {"*": quantity}}
                selector: *labelSelector
                storageClassName: string
                volumeAttributesClassName: string
                volumeMode: string
                volumeName: string
              (required): spec
          fc: {fsType: string, lun: integer, readOnly: boolean, targetWWNs: [string], wwids: [string]}
          flexVolume:
            driver: string
            fsType: string
            options: {"*": string}
            readOnly: boolean
            secretRef: {name: string}
            (required): driver
          flocker: {datasetName: string, datasetUUID: string}
          gcePersistentDisk:
            fsType: string
            partition: integer
            pdName: string
            readOnly: boolean
            (required): pdName
          gitRepo: {directory: string, repository: string, revision: string, (required): repository}
          glusterfs: {endpoints: string, path: string, readOnly: boolean, (required): endpoints path}
          hostPath: *hostPath
          image 1.18.0: {pullPolicy: string, reference: string}
          iscsi:
            chapAuthDiscovery: boolean
            chapAuthSession: boolean
            fsType: string
            initiatorName: string
            iqn: string
            iscsiInterface: string
            lun: integer
            portals: [string]
            readOnly: boolean
            secretRef: {name: string}
            targetPortal: string
            (required): iqn lun targetPortal
          name: string
          nfs: {path: string, readOnly: boolean, server: string, (required): path server}
          persistentVolumeClaim: *persistentVolumeClaim
          photonPersistentDisk: {fsType: string, pdID: string, (required): pdID}
          portworxVolume: {fsType: string, readOnly: boolean, volumeID: string, (required): volumeID}
          projected:
            defaultMode: integer
            sources:
              - clusterTrustBundle: *clusterTrustBundle
                configMap: *configMap40
                downwardAPI: *downwardAPI
                podCertificate 1.18.3: *podCertificate
                secret: *configMap40
                serviceAccountToken: *serviceAccountToken
          quobyte:
            group: string
            readOnly: boolean
            registry: string
            tenant: string
            user: string
            volume: string
            (required): registry volume
          rbd:
            fsType: string
            image: string
            keyring: string
            monitors: [string]
            pool: string
            readOnly: boolean
            secretRef: {name: string}
            user: string
            (required): image monitors
          scaleIO:
            fsType: string
            gateway: string
            protectionDomain: string
            readOnly: boolean
            secretRef: {name: string}
            sslEnabled: boolean
            storageMode: string
            storagePool: string
            system: string
            volumeName: string
            (required): gateway secretRef system
          secret: *secret
          storageos:
            fsType: string
            readOnly: boolean
            secretRef: {name: string}
            volumeName: string
            volumeNamespace: string
          vsphereVolume:
            fsType: string
            storagePolicyID: string
            storagePolicyName: string
            volumePath: string
            (required): volumePath
          (required): name
  deployCsiAddons: boolean
  enableFencing 1.18.0: boolean
  enableMetadata: boolean
  encryption: {configMapName: {name: string}}
  fsGroupPolicy: string
  fuseMountOptions: {"*": string}
  generateOMapInfo: boolean
  grpcTimeout: integer
  imageSet: {name: string}
  kernelMountOptions: {"*": string}
  leaderElection: {leaseDuration: integer, renewDeadline: integer, retryPeriod: integer}
  liveness: {metricsPort: integer}
  log:
    rotation:
      logHostPath: string
      maxFiles: integer
      maxLogSize: quantity
      periodicity: "one of daily|hourly|monthly|weekly"
    verbosity: integer
  nodePlugin:
    EnableSeLinuxHostMount -1.21: boolean
    affinity: *affinity
    annotations: {"*": string}
    containerExtraArgs 1.20.0: {"*": [string]}
    enableSeLinuxHostMount 1.18.0: boolean
    imagePullPolicy: string
    kubeletDirPath: string
    labels: {"*": string}
    priorityClassName: string
    resources:
      addons: *addons
      liveness: *addons
      logRotator: *addons
      plugin: *addons
      registrar: *addons
    serviceAccountName: string
    tolerations: *tolerations
    topology: {domainLabels: [string]}
    updateStrategy: *deploymentStrategy
    volumes: *volumes
  snapshotPolicy: "one of none|volumeGroupSnapshot|volumeSnapshot"
ObjectBucket.objectbucket.io:
  additionalState: {"*": any}
  authentication: {}
  claimRef: {"*": any}
  endpoint:
    additionalConfig: {"*": any}
    bucketHost: string
    bucketName: string
    bucketPort: integer
    region: string
    subRegion: string
  reclaimPolicy: string
  storageClassName: string
ObjectBucketClaim.objectbucket.io:
  additionalConfig: {"*": any}
  bucketName: string
  generateBucketName: string
  objectBucketName: string
  storageClassName: string
OperatorConfig.csi.ceph.io 1.15.0:
  driverSpecDefaults: *Driver
  log: {verbosity: integer}
