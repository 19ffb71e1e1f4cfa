apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata: {name: aws}
spec:
  type: aws
  kubernetes:
    versions: [{version: 1.34.3}]
  machineImages:
  - name: linux
    versions: [{version: 1.0.0, architectures: [amd64, arm64]}]
  machineTypes:
  - {name: m1.large, cpu: "2", gpu: "0", memory: 7Gi}
  - {name: m6i.xlarge, cpu: "4", gpu: "0", memory: 16Gi}
  - {name: m6g.xlarge, cpu: "4", gpu: "0", memory: 16Gi, architecture: arm64}
  - {name: g6f.large, cpu: "2", gpu: "1", memory: 8Gi}
  regions: [{name: eu-west-1}]
