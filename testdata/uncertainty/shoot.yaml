apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: NamespacedCloudProfile, name: custom}
  credentialsBindingName: creds
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  kubernetes: {version: 1.33.1}
  provider:
    type: local
    workers:
    - name: blue
      minimum: 1
      maximum: 2
      machine: {type: small, architecture: amd64, image: {name: linux, version: 1.0.0}}
