apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shoots}
spec:
  patches:
  - patch: |
      apiVersion: core.gardener.cloud/v1beta1
      kind: Shoot
      metadata: {name: web}
      spec: {region: reg-2}
