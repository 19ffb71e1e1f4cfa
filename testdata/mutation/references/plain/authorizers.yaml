apiVersion: v1
kind: ConfigMap
metadata:
  name: authorizers
  namespace: garden-shop
data:
  config.yaml: |
    apiVersion: apiserver.config.k8s.io/v1beta1
    kind: AuthorizationConfiguration
    authorizers: [{type: Webhook, name: original}]
