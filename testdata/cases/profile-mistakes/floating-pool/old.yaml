apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: openstack}
spec:
  type: openstack
  kubernetes:
    versions: [{version: 1.34.3}]
  machineImages:
  - name: linux
    versions:
    - {version: 1.0.0}
  machineTypes:
  - {name: large, cpu: "4", gpu: "0", memory: 16Gi}
  regions: [{name: eu, zones: [{name: eu-a}]}]
  providerConfig:
    apiVersion: openstack.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    keystoneURL: https://identity.example.com/v3
    constraints:
      floatingPools: [{name: fip-new}, {name: fip-old}]
      loadBalancerProviders: [{name: amphora}]
    machineImages:
    - name: linux
      versions:
      - {version: 1.0.0, image: linux-1}
