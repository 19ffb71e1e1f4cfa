apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: one, namespace: garden-x}
spec:
  cloudProfile: {name: example}
  region: europe
  kubernetes: {version: 1.34.2}
  credentialsBindingName: cloud
  networking:
    type: calico
  provider:
    type: example
    workers:
    - {name: one-a, minimum: 1, maximum: 2, machine: {type: gone}}
    - {name: one-b, minimum: 1, maximum: 2, machine: {type: lost}}
