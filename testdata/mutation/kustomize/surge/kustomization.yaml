apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: Shoot}
  patch: |
    - op: add
      path: /spec/provider/workers/0/maxSurge
      value: 2
