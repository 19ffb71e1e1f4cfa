apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {name: datacenter}
  credentialsBindingName: datacenter
  region: north
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.35.4}
  provider:
    type: local
    workers:
    - name: main
      minimum: 1
      maximum: 3
      machine:
        type: g2-medium
        image: {name: linux, version: 5.2.0}
