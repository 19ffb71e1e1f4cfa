apiVersion: v1
kind: Secret
metadata:
  name: unused
  namespace: garden-shop
stringData: {token: original}
