apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: garden, namespace: argocd}
spec:
  project: default # harmless
  destination: {name: garden, namespace: garden-shop}
  source:
    repoURL: https://git.example/acme/garden.git # harmless
    path: garden
    kustomize:
      patches:
      - target:
          kind: Shoot
          name: web
        patch: |
          - op: replace
            path: /spec/purpose
            value: development
---
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: clusters, namespace: argocd}
spec:
  generators: [{git: {files: [{path: clusters/*/config.yaml}]}}]
  template:
    metadata: {name: "{{path.basename}}"}
    spec:
      destination: {name: garden, namespace: garden-shop}
      source:
        path: chart
        helm:
          valuesObject:
            name: "{{path.basename}}"
            version: "{{version}}"
            maximum: 4
            purpos: testing
            sleeps: false
            bedtime: 0 20 * * 1
          parameters:
          - {name: maximum, value: "5"}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: cache, namespace: argocd}
spec:
  destination: {name: shop}
  source:
    chart: redis # harmless
    targetRevision: 7.0.0 # harmless
    helm:
      valuesObject:
        replicas: 2 # harmless
