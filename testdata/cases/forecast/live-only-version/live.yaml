apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: example}
spec:
  type: example
  kubernetes:
    versions: [{version: 1.33.4}, {version: 1.32.10}, {version: 1.32.9}]
  machineImages: [{name: os, versions: [{version: 1.1.0}, {version: 1.0.0}]}]
  machineTypes: [{name: large, cpu: "2", gpu: "0", memory: 8Gi}]
  regions: [{name: eu, zones: [{name: eu-a}, {name: eu-b}]}]
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: creds
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  kubernetes: {version: 1.32.10}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-a], machine: {type: large, image: {name: os, version: 1.0.0}}}
