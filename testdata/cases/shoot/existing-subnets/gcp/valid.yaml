apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: own, namespace: garden-dev}
spec:
  cloudProfile: {name: gcp}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: gcp
    infrastructureConfig:
      apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {name: shared}, subnetWorkers: {name: nodes}}
    controlPlaneConfig: {apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig, zone: eu-a}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: dual, namespace: garden-dev}
spec:
  cloudProfile: {name: gcp}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16, ipFamilies: [IPv4, IPv6]}
  provider:
    type: gcp
    infrastructureConfig:
      apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {name: shared}, subnetWorkers: {name: nodes, podSecondaryRangeName: pods}, subnetServices: {name: services}}
    controlPlaneConfig: {apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig, zone: eu-a}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: managed, namespace: garden-dev}
spec:
  cloudProfile: {name: gcp}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: gcp
    infrastructureConfig:
      apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {workers: 10.250.0.0/16}
    controlPlaneConfig: {apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig, zone: eu-a}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
