apiVersion: v1
kind: Secret
metadata:
  name: cloud
  namespace: garden-shop
stringData: {token: original}
