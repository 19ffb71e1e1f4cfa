apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: a, namespace: garden-x}
spec:
  cloudProfile: {name: aws}
  region: eu-west-1
  kubernetes: {version: 1.33.1}
  credentialsBindingName: cloud
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: aws
    infrastructureConfig:
      apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vpc: {cidr: 10.250.0.0/16}
        zones: [{name: eu-west-1a, workers: 10.250.0.0/19}]
    workers:
    - name: one
      minimum: 1
      maximum: 2
      zones: [eu-west-1a]
      volume: {type: gp3, size: 50Gi}
      machine:
        type: m5.large
        image: {name: gardenlinux, version: 1592.1.0}
