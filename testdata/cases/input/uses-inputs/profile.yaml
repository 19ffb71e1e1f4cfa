apiVersion: core.gardener.cloud/v1beta1
kind: CloudProfile
metadata:
  name: example
spec:
  type: example
  regions:
    - name: eu-west-1
      zones: [{name: a}, {name: b}]
  kubernetes:
    versions:
      - {version: "1.34.1"}
      - {version: "1.33.5", classification: supported}
      - {version: "1.33.4", classification: deprecated}
      - {version: "1.32.9", classification: supported}
  machineImages:
    - name: gardenlinux
      updateStrategy: minor
      versions:
        - {version: "1592.9.0", cri: [{name: containerd}], architectures: [amd64]}
        - {version: "1592.8.0", cri: [{name: containerd}], architectures: [amd64], classification: deprecated}
        - {version: "1443.5.0", cri: [{name: containerd}], architectures: [amd64], classification: deprecated}
    - name: ubuntu
      updateStrategy: major
      versions:
        - {version: "22.4.1", cri: [{name: containerd}], architectures: [amd64]}
  machineTypes:
    - {name: m5.large, cpu: "2", gpu: "0", memory: 8Gi}
    - {name: m5.xlarge, cpu: "4", gpu: "0", memory: 16Gi}
    - {name: m5.2xlarge, cpu: "8", gpu: "0", memory: 32Gi}
  volumeTypes:
    - {name: gp3, class: standard}
    - {name: io1, class: premium}
