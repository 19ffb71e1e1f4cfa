apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-dev}
spec:
  cloudProfile: {name: demo}
  region: eu
  credentialsBindingName: cb
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.33.1}
  maintenance:
    timeWindow: {begin: 120000+0000, end: 130000+0000}
  provider:
    type: example
    workers:
    - name: a
      minimum: 1
      maximum: 2
      machine:
        type: small
        image: {name: gardenlinux}
