- title: A version and its use
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/web: {spec.kubernetes.version: 1.34.7}
  apply: succeeds
  unconfirmed: true

- title: A version and its use with Flux
  mode: flux
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/web: {spec.kubernetes.version: 1.34.7}
  apply: fails
  report: 'change/dry-run-order'
  answers:
    Shoot/web: 'Error from server (Forbidden): spec.kubernetes.version: Unsupported value: "1.34.7"'

- title: A version and a misspelled binding
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/api: {spec.kubernetes.version: 1.34.7, spec.credentialsBindingName: clod}
  apply: fails
  needsDryRun: true
  answers:
    Shoot/api: 'Error from server (Forbidden): credentialsbinding.security.gardener.cloud "clod" not found'

- title: A version and a missing Secret
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/web: {spec.kubernetes.version: 1.34.7, spec.resources: [{name: extra, resourceRef: {apiVersion: v1, kind: Secret, name: absent}}]}
  apply: fails
  needsDryRun: true

- title: A version and a missing Seed
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/api: {spec.kubernetes.version: 1.34.7, spec.seedName: absent}
  apply: fails
  needsDryRun: true

- title: A version and a forbidden toleration
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/web: {spec.kubernetes.version: 1.34.7, spec.tolerations: [{key: gpu}]}
  apply: fails
  needsDryRun: true
  answers:
    Shoot/web: 'Error from server (Forbidden): [spec.kubernetes.version: Unsupported value: "1.34.7", spec.tolerations[0]: Forbidden: not allowed]'

- title: A version and an exceeded quota
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/web: {spec.kubernetes.version: 1.34.7, spec.provider.workers.0.maximum: 7}
  apply: fails
  needsDryRun: true

- title: A machine type and its use
  change:
    CloudProfile/PROJECT: {spec.machineTypes.1.name: big}
    Shoot/web: {spec.provider.workers.0.machine.type: big}
  apply: succeeds
  unconfirmed: true

- title: A machine type and its use under a quota
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    CloudProfile/PROJECT: {spec.machineTypes.1.name: big}
    Shoot/web: {spec.provider.workers.0.machine.type: big}
  apply: succeeds
  unconfirmed: true

- title: A volume type and its use under a quota
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    CloudProfile/PROJECT: {spec.volumeTypes.1.name: fast}
    Shoot/web: {spec.provider.workers.0.volume.type: fast}
  apply: succeeds
  unconfirmed: true

- title: A machine type becomes usable
  base:
    CloudProfile/PROJECT: {spec.machineTypes.1.name: big, spec.machineTypes.1.usable: false}
  change:
    CloudProfile/PROJECT: {spec.machineTypes.1.usable: true}
    Shoot/web: {spec.provider.workers.0.machine.type: big}
  apply: succeeds
  unconfirmed: true

- title: An image version and its use
  change:
    CloudProfile/PROJECT: {spec.machineImages.0.versions.1.version: 2.1.0}
    Shoot/web: {spec.provider.workers.0.machine.image.version: 2.1.0}
  apply: succeeds
  unconfirmed: true

- title: A region and its use
  change:
    CloudProfile/PROJECT: {spec.regions.1: {name: south, zones: [{name: south-a}]}}
    Shoot/api: {spec.region: south, spec.provider.workers.0.zones: [south-a]}
  apply: succeeds
  unconfirmed: true

- title: A zone and a version for one Shoot
  change:
    CloudProfile/PROJECT: {spec.regions.0.zones.1.name: north-b, spec.kubernetes.versions.2.version: 1.34.7}
    Shoot/api: {spec.kubernetes.version: 1.34.7, spec.provider.workers.0.zones: [north-b]}
  apply: succeeds
  unconfirmed: true

- title: A higher node limit and its use
  base:
    CloudProfile/PROJECT: {spec.limits.maxNodesTotal: 4}
  change:
    CloudProfile/PROJECT: {spec.limits.maxNodesTotal: 9}
    Shoot/web: {spec.provider.workers.0.minimum: 6, spec.provider.workers.0.maximum: 8}
  apply: succeeds
  unconfirmed: true

- title: A lower node limit and a smaller pool
  base:
    Shoot/web: {spec.provider.workers.0.minimum: 6, spec.provider.workers.0.maximum: 8}
  change:
    CloudProfile/PROJECT: {spec.limits.maxNodesTotal: 4}
    Shoot/web: {spec.provider.workers.0.minimum: 3}
  apply: succeeds
  unconfirmed: true

- title: A profile and its first Shoot
  change:
    CloudProfile/PROJECT-next: {}
    Shoot/api: {spec.cloudProfile.name: PROJECT-next}
  apply: succeeds
  unconfirmed: true

- title: A profile and its first child
  change:
    CloudProfile/PROJECT-next: {}
    NamespacedCloudProfile/child: {spec.parent.name: PROJECT-next}
  apply: succeeds
  unconfirmed: true
  answers:
    NamespacedCloudProfile/child: 'Error from server (Forbidden): there is no parent CloudProfile'

- title: A version and its extension in a child
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.7}
    NamespacedCloudProfile/child: {spec.kubernetes.versions: [{version: 1.34.7, expirationDate: "2099-01-01T00:00:00Z"}]}
  apply: succeeds
  unconfirmed: true

- title: A version and its last users
  base:
    Shoot/api: {}
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions: [{version: 1.35.4}]}
    Shoot/web: {spec.kubernetes.version: 1.35.4}
    Shoot/api: {spec.kubernetes.version: 1.35.4}
  apply: succeeds
  unconfirmed: true
  answers:
    CloudProfile/PROJECT: "Error from server (Forbidden): 2 errors occurred:\n\t* shoot garden-PROJECT/web runs 1.34.6\n\t* shoot garden-PROJECT/api runs 1.34.6\n"

- title: A version and one of its users
  base:
    Shoot/api: {}
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions: [{version: 1.35.4}]}
    Shoot/web: {spec.kubernetes.version: 1.35.4}
  apply: fails

- title: A version and its last user with Flux
  mode: flux
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions: [{version: 1.35.4}]}
    Shoot/web: {spec.kubernetes.version: 1.35.4}
  apply: fails
  report: 'change/dry-run-order'

- title: A version and the child that extends it
  base:
    CloudProfile/PROJECT: {spec.kubernetes.versions.2.version: 1.34.5}
    NamespacedCloudProfile/child: {spec.kubernetes.versions: [{version: 1.34.5, expirationDate: "2099-01-01T00:00:00Z"}]}
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions: [{version: 1.35.4}, {version: 1.34.6}]}
    NamespacedCloudProfile/child: {spec.kubernetes.versions: []}
  apply: succeeds
  unconfirmed: true

- title: A removed version and its first user
  change:
    CloudProfile/PROJECT: {spec.kubernetes.versions: [{version: 1.34.6}]}
    Shoot/api: {spec.kubernetes.version: 1.35.4}
  apply: fails

- title: A Secret, a binding and a Shoot
  change:
    Secret/account: {}
    CredentialsBinding/account: {credentialsRef.name: account}
    Shoot/api: {spec.credentialsBindingName: account}
  apply: succeeds
  unconfirmed: true
  answers:
    Shoot/api: 'Error from server (Forbidden): credentialsbinding.security.gardener.cloud "account" not found'
    CredentialsBinding/account: 'Error from server (Forbidden): secrets "account" not found'

- title: A Secret, a binding and a Shoot with Flux
  mode: flux
  change:
    Secret/account: {}
    CredentialsBinding/account: {credentialsRef.name: account}
    Shoot/api: {spec.credentialsBindingName: account}
  apply: fails
  report: 'change/dry-run-order'
  answers:
    Shoot/api: 'Error from server (Forbidden): credentialsbinding.security.gardener.cloud "account" not found'
    CredentialsBinding/account: 'Error from server (Forbidden): secrets "account" not found'

- title: A binding and a Shoot without the Secret
  change:
    CredentialsBinding/account: {credentialsRef.name: account}
    Shoot/api: {spec.credentialsBindingName: account}
  apply: fails
  needsDryRun: true

- title: A Secret with the name of a missing binding
  change:
    Secret/account: {}
    Shoot/api: {spec.credentialsBindingName: account, spec.resources: [{name: extra, resourceRef: {apiVersion: v1, kind: Secret, name: account}}]}
  apply: fails
  needsDryRun: true
  answers:
    Shoot/api: 'Error from server (Forbidden): credentialsbinding.security.gardener.cloud "account" not found'

- title: A Secret in the wrong namespace
  change:
    Secret/PROJECT: {metadata.namespace: default}
    Shoot/web: {spec.resources: [{name: extra, resourceRef: {apiVersion: v1, kind: Secret, name: PROJECT}}]}
  apply: fails
  needsDryRun: true
  answers:
    Shoot/web: 'Error from server (Forbidden): secrets "PROJECT" not found'

- title: A binding of another provider and its Shoot
  change:
    CredentialsBinding/account: {provider.type: other}
    Shoot/api: {spec.credentialsBindingName: account}
  apply: fails

- title: A new binding hides a missing Secret
  change:
    CredentialsBinding/account: {}
    Shoot/api: {spec.credentialsBindingName: account, spec.resources: [{name: extra, resourceRef: {apiVersion: v1, kind: Secret, name: absent}}]}
  apply: fails
  unconfirmed: true
  needsDryRun: true

- title: A ConfigMap and its use
  change:
    ConfigMap/extra: {}
    Shoot/web: {spec.resources: [{name: extra, resourceRef: {apiVersion: v1, kind: ConfigMap, name: extra}}]}
  apply: succeeds
  unconfirmed: true

- title: A ConfigMap instead of a Secret
  change:
    ConfigMap/extra: {}
    Shoot/web: {spec.resources: [{name: extra, resourceRef: {apiVersion: v1, kind: Secret, name: extra}}]}
  apply: fails
  needsDryRun: true

- title: A removed Secret and its first user
  base:
    Secret/extra: {}
  change:
    Secret/extra: null
    Shoot/api: {spec.resources: [{name: extra, resourceRef: {apiVersion: v1, kind: Secret, name: extra}}]}
  apply: fails
  answers: {}

- title: An ExposureClass and its use
  change:
    ExposureClass/PROJECT: {}
    Shoot/api: {spec.exposureClassName: PROJECT}
  apply: succeeds
  unconfirmed: true

- title: A registration and its use
  change:
    ControllerRegistration/PROJECT: {}
    Shoot/web: {spec.extensions: [{type: audit-PROJECT}]}
  apply: succeeds
  unconfirmed: true
  answers:
    Shoot/web: 'Error from server (Forbidden): no controller for spec.extensions[0].type ("audit-PROJECT")'

- title: A registration for one of two extensions
  change:
    ControllerRegistration/PROJECT: {}
    Shoot/web: {spec.extensions: [{type: audit-PROJECT}, {type: absent}]}
  apply: fails

- title: An allowed toleration and its use
  change:
    Project/PROJECT: {spec.tolerations.whitelist: [{key: gpu}]}
    Shoot/web: {spec.tolerations: [{key: gpu}]}
  apply: succeeds
  unconfirmed: true

- title: One of two tolerations is allowed
  change:
    Project/PROJECT: {spec.tolerations.whitelist: [{key: gpu}]}
    Shoot/web: {spec.tolerations: [{key: gpu}, {key: spot}]}
  apply: fails
  needsDryRun: true
  answers:
    Shoot/web: 'Error from server (Forbidden): [spec.tolerations[0]: Forbidden: not allowed spec.tolerations[1]: Forbidden: not allowed]'

- title: A project and its first Shoot
  change:
    Namespace/garden-PROJECT-b: {}
    Project/PROJECT-b: {spec.namespace: garden-PROJECT-b}
    CredentialsBinding/account: {metadata.namespace: garden-PROJECT-b}
    Shoot/api: {metadata.namespace: garden-PROJECT-b, spec.credentialsBindingName: account}
  apply: succeeds
  unconfirmed: true

- title: A Project for an existing namespace
  base:
    Namespace/garden-PROJECT-b: {}
    CredentialsBinding/account: {metadata.namespace: garden-PROJECT-b}
  change:
    Project/PROJECT-b: {spec.namespace: garden-PROJECT-b}
    Shoot/api: {metadata.namespace: garden-PROJECT-b, spec.credentialsBindingName: account}
  apply: succeeds
  unconfirmed: true

- title: A project and a misspelled namespace
  change:
    Namespace/garden-PROJECT-b: {}
    Project/PROJECT-b: {spec.namespace: garden-PROJECT-b}
    Shoot/api: {metadata.namespace: garden-PROJECT-c}
  apply: fails
  needsDryRun: true

- title: Two Shoots exceed a quota together
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
    Shoot/api: {}
  change:
    Shoot/web: {spec.provider.workers.0.maximum: 4}
    Shoot/api: {spec.provider.workers.0.maximum: 4}
  apply: fails
  unconfirmed: true
  needsDryRun: true
  report: 'may exceed Quota'
  answers: {}

- title: Two Shoots grow without a quota
  base:
    Shoot/api: {}
  change:
    Shoot/web: {spec.provider.workers.0.maximum: 4}
    Shoot/api: {spec.provider.workers.0.maximum: 4}
  apply: succeeds
  report: '✓ Passed'
  answers: {}

- title: One of two Shoots under a quota grows
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
    Shoot/api: {}
  change:
    Shoot/web: {spec.provider.workers.0.maximum: 4}
    Shoot/api: {metadata.labels.team: shop}
  apply: succeeds
  report: '✓ Passed'

- title: Two new Shoots under a limit whose usage is unknown
  base:
    ResourceQuota/shoots: {}
  change:
    Shoot/api: {}
    Shoot/docs: {}
  apply: succeeds
  unconfirmed: true
  report: 'may exceed ResourceQuota'
  answers: {}

- title: A higher quota and its use
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    Quota/trial: {spec.metrics.cpu: "20"}
    Shoot/web: {spec.provider.workers.0.maximum: 7}
  apply: succeeds
  unconfirmed: true
  answers:
    Shoot/web: 'Error from server (Forbidden): the quota has no cpu left'

- title: A quota changes for another resource
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    Quota/trial: {spec.metrics.memory: 900Gi}
    Shoot/web: {spec.provider.workers.0.maximum: 7}
  apply: fails
  needsDryRun: true
  answers:
    Shoot/web: 'Error from server (Forbidden): the quota has no cpu left'

- title: A binding drops its quota for a larger pool
  base:
    Quota/trial: {}
    CredentialsBinding/cloud: {quotas: [{name: trial, namespace: garden-PROJECT}]}
  change:
    CredentialsBinding/cloud: {quotas: []}
    Shoot/web: {spec.provider.workers.0.maximum: 7}
  apply: fails
  needsDryRun: true

- title: Two Shoots with one domain
  change:
    Shoot/api: {spec.dns.domain: PROJECT.example.org}
    Shoot/docs: {spec.dns.domain: PROJECT.example.org}
  apply: fails
