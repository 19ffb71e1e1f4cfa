apiVersion: core.gardener.cloud/v1beta1
kind: Greenhouse
metadata: {name: a}
