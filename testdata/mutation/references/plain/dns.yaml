apiVersion: v1
kind: Secret
metadata:
  name: dns
  namespace: garden-shop
stringData: {token: original}
