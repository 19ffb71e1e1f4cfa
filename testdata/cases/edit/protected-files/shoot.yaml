apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {name: example}
  credentialsBindingName: cloud
  Region: north
  kubernetes: {version: 1.35.1}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: example
    workers:
    - name: main
      minimum: 1
      maximum: 2
      machine: {type: small, image: {name: linux, version: 7.3.0}}
