apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
spec: [
