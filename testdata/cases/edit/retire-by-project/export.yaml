apiVersion: v1
kind: List
items:
- apiVersion: core.gardener.cloud/v1beta1
  kind: Project
  metadata: {name: shop}
  spec:
    namespace: garden-store
    owner: {apiGroup: rbac.authorization.k8s.io, kind: User, name: shop-owner@example.com}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: web
    namespace: garden-store
    annotations: {gardener.cloud/created-by: shop-ci@example.com}
  spec:
    cloudProfile: {name: demo}
    credentialsBindingName: cloud
    region: eu
    networking: {type: calico, nodes: 10.250.0.0/16}
    kubernetes: {version: 1.33.5}
    maintenance:
      autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
    provider:
      type: example
      workers:
      - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: gardenlinux, version: 1877.1.0}}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: etl
    namespace: garden-data
  spec:
    cloudProfile: {name: demo}
    credentialsBindingName: cloud
    region: eu
    networking: {type: calico, nodes: 10.250.0.0/16}
    kubernetes: {version: 1.33.4}
    maintenance:
      autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
    provider:
      type: example
      workers:
      - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: gardenlinux, version: 1877.1.0}}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: batch
    namespace: garden-store
  spec:
    cloudProfile: {name: demo}
    credentialsBindingName: cloud
    region: eu
    networking: {type: calico, nodes: 10.250.0.0/16}
    kubernetes: {version: 1.33.4}
    maintenance:
      autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
    provider:
      type: example
      workers:
      - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: gardenlinux, version: 1877.1.0}}}
- apiVersion: core.gardener.cloud/v1beta1
  kind: Shoot
  metadata:
    name: new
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
