apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: example}
  credentialsBindingName: account
  purpose: production
  region: eu
  networking: {type: calico, nodes: 10.250.0.0/16}
  maintenance:
    autoUpdate: {kubernetesVersion: false, machineImageVersion: false}
    timeWindow: {begin: 100000+0000, end: 110000+0000}
  kubernetes:
    version: 1.33.5
    kubeAPIServer:
      structuredAuthentication: {configMapName: login}
      serviceAccountConfig:
        issuer: https://tokens.example.org
  provider:
    type: example
    workers:
    - name: main
      minimum: 3
      maximum: 9
      maxSurge: 3
      zones: [eu-a, eu-b, eu-c]
      machine:
        type: large
        image: {name: gardenlinux, version: 1877.8.0}
  monitoring:
    alerting:
      emailReceivers: [ops@example.org]
  extensions:
  - type: acl
    providerConfig:
      rule:
        action: ALLOW
        type: remote_ip
        cidrs: [192.0.2.0/24, 198.51.100.0/25]
