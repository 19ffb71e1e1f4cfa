apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: first, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/22}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: vpc-1}, zones: [{name: eu-a, workers: 10.250.0.0/24, public: 10.250.1.0/24, internal: 10.250.2.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: copy, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/22}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: vpc-1}, zones: [{name: eu-a, workers: 10.250.0.0/24, public: 10.250.1.0/24, internal: 10.250.2.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-apart, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.4.0/22}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: vpc-1}, zones: [{name: eu-a, workers: 10.250.4.0/24, public: 10.250.5.0/24, internal: 10.250.6.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-other, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/22}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: vpc-2}, zones: [{name: eu-a, workers: 10.250.0.0/24, public: 10.250.1.0/24, internal: 10.250.2.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: wide, namespace: garden-dev}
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
      networks: {vpc: {id: vpc-2}, zones: [{name: eu-a, workers: 10.250.4.0/24, public: 10.250.5.0/24, internal: 10.250.6.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-own, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/22}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {cidr: 10.250.0.0/16}, zones: [{name: eu-a, workers: 10.250.0.0/24, public: 10.250.1.0/24, internal: 10.250.2.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-hint, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/22}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: <vpc-id>}, zones: [{name: eu-a, workers: 10.250.0.0/24, public: 10.250.1.0/24, internal: 10.250.2.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: ok-hint-2, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/22}
  kubernetes: {version: 1.34.2}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks: {vpc: {id: <vpc-id>}, zones: [{name: eu-a, workers: 10.250.0.0/24, public: 10.250.1.0/24, internal: 10.250.2.0/24}]}
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}, volume: {type: gp3, size: 50Gi}}
