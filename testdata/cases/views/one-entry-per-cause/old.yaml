apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  kubernetes: {versions: [{version: 1.33.4}]}
  machineImages:
  - name: gardenlinux
    versions:
    - {version: 1.4.0}
    - {version: 1.3.0}
    - {version: 1.2.0}
    - {version: 1.1.0}
  machineTypes:
  - {name: m1.large, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: m2.large, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: m3.large, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: m4.large, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: m5.large, cpu: "2", gpu: "0", memory: 8Gi}
  - {name: m6.large, cpu: "2", gpu: "0", memory: 8Gi}
  volumeTypes: [{name: gp3, class: standard}]
  regions:
  - {name: eu-1, zones: [{name: eu-1a}]}
  - {name: eu-2, zones: [{name: eu-2a}]}
  - {name: eu-3, zones: [{name: eu-3a}]}
  - {name: us-1, zones: [{name: us-1a}]}
  - {name: us-2, zones: [{name: us-2a}]}
  providerConfig:
    apiVersion: aws.provider.extensions.gardener.cloud/v1alpha1
    kind: CloudProfileConfig
    machineImages:
    - name: gardenlinux
      versions:
      - version: 1.4.0
        regions: [{name: eu-1, ami: ami-40}, {name: eu-2, ami: ami-41}, {name: eu-3, ami: ami-42}, {name: us-1, ami: ami-43}, {name: us-2, ami: ami-44}]
      - version: 1.3.0
        regions: [{name: eu-1, ami: ami-30}, {name: eu-2, ami: ami-31}, {name: eu-3, ami: ami-32}, {name: us-1, ami: ami-33}, {name: us-2, ami: ami-34}]
      - version: 1.2.0
        regions: [{name: eu-1, ami: ami-20}, {name: eu-2, ami: ami-21}, {name: eu-3, ami: ami-22}, {name: us-1, ami: ami-23}, {name: us-2, ami: ami-24}]
      - version: 1.1.0
        regions: [{name: eu-1, ami: ami-10}, {name: eu-2, ami: ami-11}, {name: eu-3, ami: ami-12}, {name: us-1, ami: ami-13}, {name: us-2, ami: ami-14}]
