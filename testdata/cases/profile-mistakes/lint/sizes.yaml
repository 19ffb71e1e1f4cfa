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
  - {name: a, cpu: "4", gpu: "0", memory: 16Ti}
  - {name: b, cpu: "400", gpu: "0", memory: 16Gi}
  - {name: c, cpu: "4m", gpu: "0", memory: 16Gi}
  - {name: d, cpu: "4", gpu: "100", memory: 16Gi}
  - {name: e, cpu: "4", gpu: "0", memory: 16384}
  - {name: retired, cpu: "4", gpu: "0", memory: 1Mi, usable: false}
  - {name: t3.nano, cpu: "2", gpu: "0", memory: 512Mi}
  - {name: u-24tb1.metal, cpu: "448", gpu: "0", memory: 24Ti}
  - {name: signed, cpu: "4", gpu: "0", memory: "+16"}
  regions: [{name: eu}]
