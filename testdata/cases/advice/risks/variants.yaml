apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: azure}
spec:
  type: azure
  kubernetes:
    versions:
    - {version: 1.35.7, classification: supported}
    - {version: 1.34.9, classification: supported}
  regions:
  - name: westeurope
    zones:
    - {name: '1'}
  machineTypes:
  - {name: Standard_A4_v2, cpu: '4', gpu: '0', memory: 16Gi}
  - {name: Standard_DC4s_v3, cpu: '4', gpu: '0', memory: 16Gi}
  machineImages:
  - name: linux
    versions:
    # next version
    - {version: 1.2.3-gen1, classification: supported}
    - {version: 1.2.3-gen2, classification: preview}
  volumeTypes:
  - {name: Standard_LRS, class: standard}
  providerConfig:
    apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    countFaultDomains:
    - {region: westeurope, count: 2}
    countUpdateDomains:
    - {region: westeurope, count: 5}
    machineImages:
    - name: linux
      versions:
      # next mapping
      - {version: 1.2.3-gen1, urn: 'example:linux:gen1:1.2.3'}
      - {version: 1.2.3-gen2, urn: 'example:linux:gen2:1.2.3'}
---
apiVersion: core.gardener.cloud/v1beta1
kind: Shoot
metadata: {name: web, namespace: garden-shop}
spec:
  cloudProfile: {kind: CloudProfile, name: azure}
  credentialsBindingName: account
  region: westeurope
  networking: {type: calico, nodes: 10.250.0.0/16}
  kubernetes: {version: 1.35.7}
  maintenance:
    autoUpdate: {kubernetesVersion: true, machineImageVersion: true}
  provider:
    type: azure
    infrastructureConfig:
      apiVersion: azure.provider.extensions.gardener.cloud/v1alpha1
      kind: InfrastructureConfig
      networks:
        vnet: {cidr: 10.250.0.0/16}
        workers: 10.250.0.0/16
      zoned: true
    workers:
    - name: main
      minimum: 2
      maximum: 4
      zones: ['1']
      machine:
        type: Standard_A4_v2
        image: {name: linux, version: 1.2.3-gen1}
      volume: {type: Standard_LRS, size: 50Gi}
