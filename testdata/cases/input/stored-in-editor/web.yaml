apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: new, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: demo}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 2, machine: {type: large, image: {name: linux, version: 1.0.0}}}
