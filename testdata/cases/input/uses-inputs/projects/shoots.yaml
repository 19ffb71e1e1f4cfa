apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: through, namespace: garden-x}
spec:
  cloudProfile: {kind: NamespacedCloudProfile, name: mine}
  region: eu-west-1
  kubernetes: {version: "1.33.4"}
  credentialsBindingName: cloud
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones: [{name: a, workers: 10.250.0.0/19}]
    workers:
      - name: old
        zones: [a]
        minimum: 1
        maximum: 3
        machine: {type: m5.large, image: {name: gardenlinux, version: "1443.5.0"}}
        volume: {type: gp3, size: 50Gi}
      - name: own
        zones: [a]
        minimum: 1
        maximum: 3
        machine: {type: x1.large, image: {name: gardenlinux, version: "2000.1.0"}}
        volume: {type: gp3, size: 50Gi}
        kubernetes: {version: "1.32.9"}
      - name: shadow
        zones: [a]
        minimum: 1
        maximum: 3
        machine: {type: m5.xlarge, image: {name: gardenlinux}}
        volume: {type: gp3, size: 50Gi}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: direct, namespace: garden-y}
spec:
  cloudProfileName: example
  region: eu-west-1
  kubernetes: {version: "1.34"}
  credentialsBindingName: cloud
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones: [{name: a, workers: 10.250.0.0/19}]
    workers:
      - name: a
        zones: [a]
        volume: {type: gp3, size: 50Gi}
        minimum: 1
        maximum: 3
        machine: {type: m5.large, image: {name: gardenlinux, version: "1592.9.0"}}
      - name: b
        zones: [a]
        volume: {type: gp3, size: 50Gi}
        minimum: 1
        maximum: 3
        machine: {type: m5.huge, image: {name: gardenlinux, version: "1592.9.0"}}
---
apiVersion: v1
kind: List
items: []
---
apiVersion: v1
kind: List
items:
  - apiVersion: core.gardener.cloud/v1beta1
    kind: Shoot
    metadata: {name: s-1, namespace: garden-z}
    spec: &spec
      cloudProfile: {name: example}
      region: eu-west-1
      kubernetes: {version: "1.33.5"}
      credentialsBindingName: cloud
      networking: {type: calico, nodes: 10.250.0.0/16}
      provider:
        type: aws
        infrastructureConfig:
          apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
          kind: InfrastructureConfig
          networks:
            vpc: {cidr: 10.250.0.0/16}
            zones: [{name: a, workers: 10.250.0.0/19}]
        workers: [{name: w, zones: [a], volume: {type: gp3, size: 50Gi}, minimum: 1, maximum: 1, machine: {type: m5.large, image: {name: gardenlinux, version: "1592.8.0"}}}]
  - {apiVersion: core.gardener.cloud/v1beta1, kind: Shoot, metadata: {name: s-2, namespace: garden-z}, spec: *spec}
  - {apiVersion: core.gardener.cloud/v1beta1, kind: Shoot, metadata: {name: s-3, namespace: garden-z}, spec: *spec}
  - apiVersion: core.gardener.cloud/v1beta1
    kind: Shoot
    metadata: {name: lost, namespace: garden-z}
    spec: {cloudProfile: {kind: NamespacedCloudProfile, name: mine}, region: eu-west-1, kubernetes: {version: "1.33.5"}, provider: {type: aws}}
