apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: creds
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  kubernetes: {}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  provider:
    type: example
    workers:
    - name: main
      minimum: 3
      maximum: 9
      machine: {type: small, image: {name: os, version: "1.0.0"}}
      zones: [eu-a]
    - name: batch
      minimum: 12
      maximum: 15
      machine: {type: large, image: {name: os, version: "1.0.0"}}
      zones: [eu-a]
