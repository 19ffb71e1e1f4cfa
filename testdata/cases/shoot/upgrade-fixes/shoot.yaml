apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-dev}
spec:
  cloudProfileName: example
  credentialsBindingName: cloud
  region: eu
  addons:
    nginxIngress:
      enabled: true
  dns:
    domain: web.example.com
    providers:
    - type: aws-route53
      secretName: dns # shared with staging
  kubernetes:
    version: 1.32.7
    kubeAPIServer:
      featureGates:
        APIListChunking: true
        APIServerTracing: false
    kubeControllerManager:
      podEvictionTimeout: 2m
  networking: {type: calico}
  provider:
    type: example
    workers:
    - {name: main, minimum: 1, maximum: 3, machine: {type: small}}
    - {name: pinned, minimum: 1, maximum: 3, machine: {type: small}, kubernetes: {version: 1.31.9}}
