apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  kubernetes:
    versions: [{version: 1.34.3}]
  machineImages:
  - name: linux
    versions:
    - {version: 1.0.0}
  machineTypes:
  - {name: large, cpu: "4", gpu: "0", memory: 16Gi}
  regions: [{name: eu}, {name: us}, {name: ap}]
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: linux
      versions:
      - {version: 1.0.0, regions: [{name: eu, ami: ami-a1}, {name: us, ami: ami-a2}]}
