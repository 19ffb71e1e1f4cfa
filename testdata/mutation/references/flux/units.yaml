apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: garden, namespace: flux-system}
spec:
  interval: 10m
  path: ./garden
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: plain, namespace: flux-system}
spec:
  interval: 10m
  path: ./plain
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: generated, namespace: flux-system}
spec:
  interval: 10m
  path: ./generated
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: project, namespace: flux-system}
spec:
  interval: 10m
  targetNamespace: garden-shop
  chart:
    spec: {chart: chart, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: flux-system}}
