apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: root, namespace: argocd}
spec:
  project: default # harmless
  destination: {name: in-cluster, namespace: argocd}
  source:
    path: root
    helm:
      valuesObject:
        version: 1.33.4
      parameters:
      - {name: clusters.api.purpose, value: development}
