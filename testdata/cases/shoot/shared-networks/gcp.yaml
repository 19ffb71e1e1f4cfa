apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: first, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: one
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: gcp
    infrastructureConfig:
      apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {name: shared, cloudRouter: {name: router}}, workers: 10.250.0.0/16}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: copy, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: one
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: gcp
    infrastructureConfig:
      apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {name: shared, cloudRouter: {name: router}}, workers: 10.250.0.0/16}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-account, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: two
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: gcp
    infrastructureConfig:
      apiVersion: gcp.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {name: shared, cloudRouter: {name: router}}, workers: 10.250.0.0/16}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
