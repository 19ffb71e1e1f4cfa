apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web}
spec:
  cloudProfile: {name: example}
  credentialBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networkng: {type: calico}
  networking: {type: calico}
  provider:
    type: example
    workers: [{name: main, minimum: 1, maximum: 3, machine: {type: small}}]
