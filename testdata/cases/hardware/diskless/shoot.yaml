apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-dev}
spec:
  cloudProfile: {name: openstack}
  credentialsBindingName: account
  region: north
  kubernetes: {version: 1.34.3}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: openstack
    workers:
    - {name: bare, minimum: 1, maximum: 2, zones: [a], machine: {type: diskless}}
    - {name: volume, minimum: 1, maximum: 2, zones: [a], machine: {type: diskless}, volume: {type: ssd, size: 50Gi}}
    - {name: local, minimum: 1, maximum: 2, zones: [a], machine: {type: local}}
    - {name: storage, minimum: 1, maximum: 2, zones: [a], machine: {type: networked}}
