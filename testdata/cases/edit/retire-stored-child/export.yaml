apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: one
    namespace: garden-lab
  spec:
    cloudProfile: {name: demo}
    credentialsBindingName: cloud
    region: eu
    networking: {type: calico, nodes: 10.250.0.0/16}
    kubernetes: {version: 1.34.2}
    maintenance:
      autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
    provider:
      type: example
      workers:
      - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: gardenlinux, version: 1877.1.0}}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: two
    namespace: garden-lab
  spec:
    cloudProfile: {name: demo}
    credentialsBindingName: cloud
    region: eu
    networking: {type: calico, nodes: 10.250.0.0/16}
    kubernetes: {version: 1.34.2}
    maintenance:
      autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
    provider:
      type: example
      workers:
      - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: gardenlinux, version: 1877.1.0}}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: NamespacedCloudProfile
  metadata: {name: extended, namespace: garden-lab}
  spec:
    parent: {kind: CloudProfile, name: demo}
    kubernetes:
      versions:
      - {version: 1.33.4, expirationDate: "2027-01-15T00:00:00Z"}
