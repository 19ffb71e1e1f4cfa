apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: own, namespace: garden-dev}
spec:
  cloudProfile: {name: alicloud}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: alicloud
    infrastructureConfig:
      apiVersion: alicloud.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: vpc-1}, nodesSecurityGroupID: sg-1, zones: [{name: eu-a, workersVSwitchID: vsw-1}]}
    controlPlaneConfig: {apiVersion: alicloud.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: moved, namespace: garden-dev}
spec:
  cloudProfile: {name: alicloud}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: alicloud
    infrastructureConfig:
      apiVersion: alicloud.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: vpc-1}, zones: [{name: eu-a, workersVSwitchID: vsw-1}]}
    controlPlaneConfig: {apiVersion: alicloud.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
