apiVersion: v1
kind: Secret
metadata:
  name: hook
  namespace: garden-shop
stringData: {token: original}
