apiVersion: v1
kind: ConfigMap
metadata: {name: logs, namespace: garden-shop}
data:
  output.conf: |
    HTTP_Passwd first-value
