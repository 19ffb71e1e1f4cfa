# The input of `recorder maintain`. `oneOf` stands for one of its values, and null omits a field or
# an item. fleets.go adds the versions. The forecast starts on 2027-01-01.
profile:
  apiVersion: core.gardener.cloud/v1beta1
  kind: CloudProfile
  metadata: {name: parent}
  spec:
    type: example
    machineImages: [{name: os, updateStrategy: &strategy {oneOf: [null, patch, minor, major]}}]
    machineTypes:
    - {name: old, cpu: "8", gpu: "0", memory: 32Gi, architecture: amd64}
    - {name: new, cpu: "8", gpu: "0", memory: 32Gi, architecture: amd64}
    - {name: arm, cpu: "8", gpu: "0", memory: 32Gi, architecture: arm64}
    regions: [{name: eu, zones: [{name: a}]}]
# The paths that are set in a profile with capabilities.
capabilities:
  spec.machineCapabilities: [{name: architecture, values: [amd64, arm64]}, {name: boot, values: [uefi, bios]}]
  spec.machineTypes.0.capabilities: {architecture: [amd64], boot: [bios]}
  spec.machineTypes.1.capabilities: {architecture: [amd64], boot: {oneOf: [null, [uefi]]}}
  spec.machineTypes.2.capabilities: {architecture: [arm64]}
imageVersion:
  architectures: {oneOf: [[amd64], [amd64, arm64], [amd64, arm64]]}
  capabilityFlavors:
  - {architecture: [amd64], boot: {oneOf: [null, null, [uefi], [bios]]}}
  - oneOf: [null, {architecture: [arm64]}, {architecture: [arm64], boot: [uefi]}]
  cri: [{name: containerd, containerRuntimes: {oneOf: [null, [{type: gvisor}], [{type: gvisor}]]}}]
  inPlaceUpdates: {supported: {oneOf: [true, true, true, false]}, minVersionForUpdate: {oneOf: [null, 1.0.0, 1.0.0, 1.1.0]}}
# A profile uses either of these two forms.
classification:
  classification: {oneOf: [null, null, preview, supported, deprecated, deprecated]}
  expirationDate:
    oneOf: [null, null, &past "2026-12-01T00:00:00Z", &first "2027-02-01T00:00:00Z", &second "2027-03-01T00:00:00Z", &third "2027-04-01T00:00:00Z"]
lifecycle:
  lifecycle:
    oneOf:
    - null
    - [{classification: preview}]
    - [{classification: preview}, {classification: supported, startTime: &future {oneOf: [*first, *second, *third]}}]
    - [{classification: {oneOf: [preview, supported, deprecated]}, startTime: *future}]
    - [{classification: deprecated}, {classification: expired, startTime: *past}]
    - &expiring [{classification: deprecated}, {classification: expired, startTime: *future}]
    - *expiring
    - [{classification: supported}, {classification: deprecated, startTime: *first}, {classification: expired, startTime: *third}]
child:
  apiVersion: core.gardener.cloud/v1beta1
  kind: NamespacedCloudProfile
  metadata: {name: child, namespace: garden}
  spec:
    parent: {kind: CloudProfile, name: parent}
    machineImages: [{name: os, updateStrategy: *strategy}]
override:
  oneOf: [{expirationDate: *future}, {expirationDate: *third}, {lifecycle: *expiring}]
bindings:
- apiVersion: core.gardener.cloud/v1beta1
  kind: SecretBinding
  metadata: {name: legacy, namespace: garden}
  provider: {type: example}
  secretRef: {name: account, namespace: garden}
  quotas: &quotas {oneOf: [null, null, [{name: trial, namespace: garden}]]}
- apiVersion: security.gardener.cloud/v1alpha1
  kind: CredentialsBinding
  metadata: {name: cloud, namespace: garden}
  provider: {type: example}
  credentialsRef: &secret {apiVersion: v1, kind: Secret, name: {oneOf: [account, account, other]}, namespace: garden}
  quotas: *quotas
- apiVersion: security.gardener.cloud/v1alpha1
  kind: CredentialsBinding
  metadata: {name: {oneOf: [backup, spare]}, namespace: {oneOf: [garden, garden, garden-other]}}
  provider: {type: example}
  credentialsRef: *secret
  quotas: *quotas
shoot:
  apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata: {namespace: garden}
  spec:
    cloudProfile: {oneOf: [{kind: CloudProfile, name: parent}, {kind: NamespacedCloudProfile, name: child}]}
    credentialsBindingName: cloud
    region: eu
    seedName: seed
    networking: {type: calico, nodes: 10.250.0.0/16}
    maintenance:
      timeWindow: {begin: 000000+0000, end: 020000+0000}
      autoUpdate: {kubernetesVersion: &flag {oneOf: [true, false]}, machineImageVersion: *flag}
    provider: {type: example}
pool:
  minimum: 1
  maximum: 3
  zones: [a]
  machine:
    oneOf: [{type: old, architecture: amd64}, {type: new, architecture: amd64}, {type: arm, architecture: arm64}]
  cri: {name: containerd, containerRuntimes: {oneOf: [null, null, null, [{type: gvisor}]]}}
  updateStrategy: {oneOf: [null, null, null, AutoInPlaceUpdate, ManualInPlaceUpdate]}
# Every other Shoot gets each of these, if it is valid there. fleets.go adds random fields too.
settings:
- {spec.secretBindingName: [legacy], spec.credentialsBindingName: [null]}
- {spec.secretBindingName: [""]}
- {spec.cloudProfileName: [parent]}
- {spec.addons: [{kubernetesDashboard: {enabled: true}}, {nginxIngress: {enabled: false}}]}
- {spec.kubernetes.kubeScheduler.kubeMaxPDVols: ["20"]}
- {spec.kubernetes.kubeAPIServer.enableAnonymousAuthentication: [false]}
- {spec.kubernetes.kubeAPIServer.watchCacheSizes.default: [100]}
- {spec.dns: [{domain: app.example.org, providers: [{type: example, primary: true, secretName: dns}]}]}
