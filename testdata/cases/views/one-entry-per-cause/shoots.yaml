apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s1, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: creds
  region: eu-1
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.4}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-1a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}]}
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-1a], volume: {type: gp3, size: 50Gi}, machine: {type: m1.large, image: {name: gardenlinux, version: 1.3.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s2, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: creds
  region: eu-2
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.4}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-2a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}]}
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-2a], volume: {type: gp3, size: 50Gi}, machine: {type: m2.large, image: {name: gardenlinux, version: 1.2.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s3, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: creds
  region: eu-3
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.4}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-3a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}]}
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-3a], volume: {type: gp3, size: 50Gi}, machine: {type: m3.large, image: {name: gardenlinux, version: 1.1.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s4, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: creds
  region: eu-1
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.4}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-1a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}]}
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-1a], volume: {type: gp3, size: 50Gi}, machine: {type: m4.large, image: {name: gardenlinux, version: 1.4.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s5, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: creds
  region: eu-2
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.4}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-2a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}]}
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-2a], volume: {type: gp3, size: 50Gi}, machine: {type: m5.large, image: {name: gardenlinux, version: 1.3.0}}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: s6, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: creds
  region: eu-3
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.4}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-3a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}]}
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-3a], volume: {type: gp3, size: 50Gi}, machine: {type: m6.large, image: {name: gardenlinux, version: 1.2.0}}}
