---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {name: aws}
  credentialsBindingName: account
  region: eu-west-1
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones:
        - {name: eu-west-1c, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}
    workers:
    - name: main
      minimum: 1
      maximum: 2
      zones: [eu-west-1c]
      volume: {type: gp3, size: 50Gi}
      machine: {type: m5.2xlarge, image: {name: gardenlinux, version: 1877.9.0}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: data, namespace: garden-shop}
spec:
  cloudProfile: {name: aws}
  credentialsBindingName: account
  region: eu-west-2
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones:
        - {name: eu-west-2c, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}
    workers:
    - name: main
      minimum: 1
      maximum: 2
      zones: [eu-west-2c]
      volume: {type: gp3, size: 50Gi}
      machine: {type: m5.2xlarge, image: {name: gardenlinux, version: 1877.9.0}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: arm, namespace: garden-shop}
spec:
  cloudProfile: {name: aws}
  credentialsBindingName: account
  region: eu-west-1
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones:
        - {name: eu-west-1c, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}
    workers:
    - name: main
      minimum: 1
      maximum: 2
      zones: [eu-west-1c]
      volume: {type: gp3, size: 50Gi}
      machine: {type: m6g.2xlarge, image: {name: gardenlinux, version: 1877.9.0}}
