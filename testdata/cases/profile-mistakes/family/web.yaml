apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: creds
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  kubernetes: {version: 1.34.3}
  provider:
    type: aws
    workers:
    - {name: main, minimum: 0, maximum: 3, zones: [eu-a], machine: {type: m5.xlarge, image: {name: linux, version: 1.0.0}}}
