apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: demo}
spec:
  type: example
  machineCapabilities:
  - {name: architecture, values: [amd64, arm64]}
  - {name: bootMode, values: [uefi, bios]}
  kubernetes:
    versions:
    - {version: 1.33.2, classification: supported}
    - {version: 1.33.1, classification: deprecated, expirationDate: "2027-01-15T23:59:59Z"}
  machineImages:
  - name: gardenlinux
    versions:
    - version: 2.1.0
      classification: supported
      capabilityFlavors:
      - {architecture: [amd64], bootMode: [uefi]}
      - {architecture: [amd64], bootMode: [bios]}
      - {architecture: [arm64], bootMode: [uefi]}
    - version: 2.0.0
      classification: deprecated
      expirationDate: "2027-03-20T23:59:59Z"
      capabilityFlavors:
      - {architecture: [amd64], bootMode: [uefi]}
      - {architecture: [amd64], bootMode: [bios]}
      - {architecture: [arm64], bootMode: [uefi]}
  machineTypes:
  - {name: m5.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {architecture: [amd64]}}
  - {name: m4.large, cpu: "2", gpu: "0", memory: 8Gi, capabilities: {architecture: [amd64], bootMode: [bios]}}
  regions:
  - name: eu-1
    zones: [{name: eu-1a}, {name: eu-1b, unavailableMachineTypes: [m4.large]}, {name: eu-1c}]
  - name: us-1
    zones: [{name: us-1a}, {name: us-1b}]
---
apiVersion: core.gardener.cloud/v1beta1
kind: Project
metadata: {name: shop}
spec:
  namespace: garden-shop
  owner: {apiGroup: rbac.authorization.k8s.io, kind: Group, name: shop-admins}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
  annotations: {gardener.cloud/created-by: deployer@example.com}
spec:
  cloudProfile: {name: demo}
  credentialsBindingName: demo
  region: eu-1
  kubernetes: {version: 1.33.1}
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 2
      machine:
        type: m5.large
        image: {name: gardenlinux, version: 2.0.0}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: api
  namespace: garden-shop
spec:
  cloudProfile: {name: demo}
  credentialsBindingName: demo
  region: eu-1
  kubernetes: {version: 1.33.1}
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    autoUpdate: {kubernetesVersion: true, machineImageVersion: false}
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 2
      machine:
        type: m5.large
        image: {name: gardenlinux, version: 2.1.0}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-lab
spec:
  cloudProfile: {name: demo}
  credentialsBindingName: demo
  region: eu-1
  kubernetes: {version: 1.33.1}
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 2
      machine:
        type: m4.large
        image: {name: gardenlinux, version: 2.1.0}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: idle
  namespace: garden-lab
spec:
  cloudProfile: {name: demo}
  credentialsBindingName: demo
  region: eu-1
  kubernetes: {version: 1.33.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 2
      machine:
        type: m5.large
        image: {name: gardenlinux, version: 2.1.0}
