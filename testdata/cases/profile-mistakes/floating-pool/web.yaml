apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: openstack}
  credentialsBindingName: creds
  networking: {type: calico, nodes: 10.250.0.0/16}
  region: eu
  kubernetes: {version: 1.34.3}
  provider:
    type: openstack
    infrastructureConfig:
      apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      floatingPoolName: fip-old
      networks: {workers: 10.250.0.0/16}
    controlPlaneConfig:
      apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1
      kind: ControlPlaneConfig
      loadBalancerProvider: amphora
    workers:
    - {name: main, minimum: 0, maximum: 3, zones: [eu-a], machine: {type: large, image: {name: linux, version: 1.0.0}}}
