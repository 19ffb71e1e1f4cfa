apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
  annotations:
    example.com/owner: shop
    gardener.cloud/operation: reconcile
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: creds
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  purpose: development
  kubernetes: {version: 1.33.4}
  maintenance: {timeWindow: {begin: 220000+0000, end: 230000+0000}, autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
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
