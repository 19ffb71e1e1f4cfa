apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata:
  name: web
  namespace: garden-shop
spec:
  cloudProfile: {kind: CloudProfile, name: aws}
  credentialsBindingName: creds
  region: eu-west-1
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.32.9}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones:
        - {name: eu-west-1a, workers: 10.250.0.0/19, public: 10.250.32.0/20, internal: 10.250.48.0/20}
    workers:
    - name: main
      minimum: 1
      maximum: 2
      zones: [eu-west-1a]
      volume: {type: gp3, size: 50Gi}
      machine:
        type: m5.large
        image: {name: gardenlinux, version: 2.0.0}
