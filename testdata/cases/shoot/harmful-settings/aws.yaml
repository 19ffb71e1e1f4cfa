apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: volumes, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-a, workers: 10.250.0.0/28, public: 10.250.1.0/24, internal: 10.250.2.0/24}, {name: eu-b, workers: 10.250.0.16/28, public: 10.250.3.0/24, internal: 10.250.4.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}, dataVolumes: [{name: logs, type: st1, size: 500Gi}, {name: db, type: gp3, size: 50Gi}], providerConfig: {apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1, kind: WorkerConfig, volume: {throughput: 300}, dataVolumes: [{name: db, throughput: 300}, {name: logs, throughput: 300}]}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: zone, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-a, workers: 10.250.0.0/28, public: 10.250.1.0/24, internal: 10.250.2.0/24}, {name: eu-b, workers: 10.250.0.16/28, public: 10.250.3.0/24, internal: 10.250.4.0/24}]}
    workers:
    - {name: main, minimum: 29, maximum: 99, zones: [eu-a, eu-b], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-zones, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-a, workers: 10.250.0.0/28, public: 10.250.1.0/24, internal: 10.250.2.0/24}, {name: eu-b, workers: 10.250.0.16/28, public: 10.250.3.0/24, internal: 10.250.4.0/24}]}
    workers:
    - {name: main, minimum: 28, maximum: 99, zones: [eu-a, eu-b], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
