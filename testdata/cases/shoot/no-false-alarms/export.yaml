apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-dev
  finalizers: [gardener]
  annotations: {gardener.cloud/operation: rotate-ca-complete}
spec:
  cloudProfile: {name: example}
  region: eu
  seedName: seed
  kubernetes: {version: 1.30.1}
  provider: {type: example}
status:
  lastOperation: {type: Reconcile, state: Succeeded}
