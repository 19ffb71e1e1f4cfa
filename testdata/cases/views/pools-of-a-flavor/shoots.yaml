apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  region: south
  kubernetes: {version: 1.35.2}
  provider:
    type: aws
    workers:
    - {name: main, minimum: 1, maximum: 2, zones: [a], machine: {type: small, image: {name: linux, version: 2.0.0}}}
    - {name: defaulted, minimum: 1, maximum: 2, zones: [a], machine: {type: small}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: train, namespace: garden-ml}
spec:
  cloudProfile: {kind: NamespacedCloudProfile, name: ml}
  region: north
  kubernetes: {version: 1.35.2}
  provider:
    type: aws
    workers:
    - {name: inherited, minimum: 1, maximum: 2, zones: [a], machine: {type: small, image: {name: linux, version: 2.0.0}}}
    - {name: own-type, minimum: 1, maximum: 2, zones: [a], machine: {type: old, image: {name: linux, version: 2.0.0}}}
    - {name: own-image, minimum: 1, maximum: 2, zones: [a], machine: {type: old, image: {name: custom, version: 1.0.0}}}
