apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop, uid: uid-web}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    autoUpdate: {kubernetesVersion: true, machineImageVersion: true}
  provider:
    type: example
    workers:
    - name: modern
      minimum: 1
      maximum: 2
      zones: [eu-a]
      machine: {type: modern, architecture: amd64, image: {name: linux, version: 1.0.0}}
    - name: classic
      minimum: 1
      maximum: 2
      zones: [eu-a]
      machine: {type: classic, architecture: amd64, image: {name: linux, version: 1.0.0}}
    - name: arm
      minimum: 1
      maximum: 2
      zones: [eu-a]
      machine: {type: arm, architecture: arm64, image: {name: linux, version: 1.0.0}}
