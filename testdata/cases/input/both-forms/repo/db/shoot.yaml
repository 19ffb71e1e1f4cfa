apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: db, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.32.9}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [eu-a], machine: {type: small, image: {name: linux, version: 1.0.0}}}
