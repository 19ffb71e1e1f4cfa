apiVersion: v1
kind: ConfigMap
metadata:
  name: audit
  namespace: garden-shop
data:
  policy: |
    apiVersion: audit.k8s.io/v1
    kind: Policy
    rules: [{level: Metadata, users: [original]}]
