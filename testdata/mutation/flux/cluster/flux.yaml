apiVersion: v1
kind: ConfigMap
metadata: {name: variables, namespace: flux-system}
data:
  VERSION: 1.32.9
  MAXIMUM: "4"
  UNUSED: text
  DOMAIN: shop.example # harmless
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: garden, namespace: flux-system}
spec:
  interval: 10m # harmless
  path: ./garden
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild:
    substituteFrom: [{kind: ConfigMap, name: variables}]
    substitute:
      VERSION: 1.33.4
  patches:
  - target:
      kind: Shoot
      name: web
    patch: |
      - op: replace
        path: /spec/purpose
        value: development
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec: {path: ./apps, sourceRef: {kind: GitRepository, name: flux-system},
  postBuild: {substituteFrom: [{kind: ConfigMap, name: variables}]}}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: api, namespace: flux-system}
spec:
  interval: 10m # harmless
  chart: {spec: {chart: ./chart, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system}}}
  values:
    name: api
    version: 1.33.4
    maximum: 5
    purpos: testing
    sleeps: false
    bedtime: 0 20 * * 1
