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
  kubernetes: {version: 1.33.4}
  maintenance: {autoUpdate: {kubernetesVersion: false, machineImageVersion: false}}
  provider:
    type: example
    workers:
    - {name: defaults, minimum: 3, maximum: 6, zones: [eu-a, eu-b, eu-c], machine: {type: large}}
    - {name: two, minimum: 3, maximum: 6, maxSurge: 2, zones: [eu-a, eu-b, eu-c], machine: {type: small}}
    - {name: enough, minimum: 3, maximum: 6, maxSurge: 3, zones: [eu-a, eu-b, eu-c], machine: {type: small}}
    - {name: percent, minimum: 3, maximum: 6, maxSurge: 10%, zones: [eu-a, eu-b, eu-c], machine: {type: small}}
    - {name: unavailable, minimum: 3, maximum: 6, maxUnavailable: 3, zones: [eu-a, eu-b, eu-c], machine: {type: small}}
    - {name: rounded, minimum: 3, maximum: 6, maxUnavailable: 10%, zones: [eu-a, eu-b, eu-c], machine: {type: small}}
    - {name: small, minimum: 1, maximum: 2, zones: [eu-a, eu-b, eu-c], machine: {type: small}}
    - {name: single, minimum: 1, maximum: 1, zones: [eu-a, eu-b, eu-c], machine: {type: small}}
