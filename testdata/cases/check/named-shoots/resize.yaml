apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: api, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.9
  provider:
    type: example
    workers:
    - name: main
      minimum: 2
      maximum: 5
      zones: [eu-a]
      machine: {type: large, architecture: amd64, image: {name: linux, version: 2.0.0}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: db, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.9
  provider:
    type: example
    workers:
    - name: main
      minimum: 2
      maximum: 5
      zones: [eu-a]
      machine: {type: large, architecture: amd64, image: {name: linux, version: 2.0.0}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: jobs, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.9
  provider:
    type: example
    workers:
    - name: main
      minimum: 2
      maximum: 5
      zones: [eu-a]
      machine: {type: large, architecture: amd64, image: {name: linux, version: 2.0.0}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  kubernetes:
    version: 1.33.9
  provider:
    type: example
    workers:
    - name: main
      minimum: 2
      maximum: 5
      zones: [eu-a]
      machine: {type: large, architecture: amd64, image: {name: linux, version: 2.0.0}}
