apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: reserved, namespace: garden-dev}
spec:
  cloudProfile: {name: example}
  credentialsBindingName: account
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16, pods: 245.0.0.0/12, services: 244.1.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 99, zones: [eu-a], machine: {type: small, image: {name: os, version: 1.0.0}}}
