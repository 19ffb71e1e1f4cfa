apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: creds
  region: eu
  purpose: evaluation
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes:
    version: 1.33.4
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 9
      zones: [eu-a]
      machine: {type: large, image: {name: linux, version: 1.0.0}}
