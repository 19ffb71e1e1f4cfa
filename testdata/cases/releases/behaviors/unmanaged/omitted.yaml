apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden}
spec:
  cloudProfile: {name: cloud-a}
  region: reg-1
  networking: {type: calico, nodes: 10.40.0.0/16}
  kubernetes: {version: 1.34.2}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 1, zones: [reg-1a], machine: {type: m-1, image: {name: os-a}}, controlPlane: {}, updateStrategy: AutoInPlaceUpdate}
