resources: [batch.yaml]
patches:
- target: {kind: Shoot}
  patch: |
    - {op: replace, path: /spec/kubernetes/version, value: 1.33.7}
