apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {config.kubernetes.io/local-config: "true"}}
data:
  purpose: development
  unused: text
