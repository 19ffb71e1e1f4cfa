apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: own, namespace: garden-dev}
spec:
  cloudProfile: {name: openstack}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16}
  provider:
    type: openstack
    infrastructureConfig:
      apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      floatingPoolName: public
      networks: {id: 11111111-aaaa-4bbb-8ccc-dddddddddddd, router: {id: 22222222-aaaa-4bbb-8ccc-dddddddddddd}, subnetId: 33333333-aaaa-4bbb-8ccc-dddddddddddd, shareNetworkId: 44444444-aaaa-4bbb-8ccc-dddddddddddd}
    controlPlaneConfig: {apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig, loadBalancerProvider: amphora, storage: {csiManila: {enabled: true}}, cloudControllerManager: {internalLoadBalancer: true}}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: dual, namespace: garden-dev}
spec:
  cloudProfile: {name: openstack}
  credentialsBindingName: cloud
  region: eu
  kubernetes: {version: 1.34.2}
  networking: {type: calico, nodes: 10.250.0.0/16, ipFamilies: [IPv4, IPv6]}
  provider:
    type: openstack
    infrastructureConfig:
      apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      floatingPoolName: public
      networks: {id: 11111111-aaaa-4bbb-8ccc-dddddddddddd, router: {id: 22222222-aaaa-4bbb-8ccc-dddddddddddd}, subnetId: 33333333-aaaa-4bbb-8ccc-dddddddddddd, ipv6: {nodeSubnetId: 55555555-aaaa-4bbb-8ccc-dddddddddddd, podCIDR: 'fd12:1::/56', serviceCIDR: 'fd12:2::/112'}}
    controlPlaneConfig: {apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1, kind: ControlPlaneConfig, loadBalancerProvider: amphora}
    workers:
    - {name: pool, minimum: 1, maximum: 2, zones: ["eu-a"], machine: {type: small}, volume: {type: disk, size: 50Gi}}
